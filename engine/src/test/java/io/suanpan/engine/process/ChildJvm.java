package io.suanpan.engine.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Starts a class of this JVM's class path in its own JVM, with the same Java, class path and module flags. */
public final class ChildJvm {
    /** File of flags that Maven names; null = another program runs the tests. */
    private static final String QUICK_START = System.getProperty("suanpan.test-flags");
    private static final String CLASS_PATH = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    /** Directory that {@code .ci/steps/class-archive} has made; null = none. */
    private static final String ARCHIVE = System.getenv("SUANPAN_CLASS_ARCHIVE");
    /** Classes that need the libraries of a node, and no other versions of them. */
    private static final String LIKE_A_NODE = "io\\.suanpan\\.(node|replication|journal)\\..*";

    private ChildJvm() {}

    /**
     * Prepares a child that reads nothing and whose standard error is this JVM's; both can be changed before it is started.
     * With {@code mvn test -Dquick}, it skips the test instead.
     *
     * @param options   of the child's JVM alone, its heap for example
     * @param main      class with a main method
     * @param arguments of that method
     * @return to be started
     */
    public static ProcessBuilder of(final List<String> options, final Class<?> main, final String... arguments) {
        if (Boolean.getBoolean("suanpan.quick")) {
            Assumptions.abort("the quick tests start no process");
        }
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(argument -> argument.startsWith("--")).forEach(command::add);
        if (QUICK_START != null) {
            command.add('@' + QUICK_START);
        }
        command.addAll(options);
        command.addAll(ARCHIVE != null && main.getName().matches(LIKE_A_NODE) ? fromArchive() : List.of("-cp", CLASS_PATH));
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
            .redirectInput(new File("/dev/null")).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /** The JVM uses an archive only if the class path begins with its jars. */
    private static List<String> fromArchive() {
        try {
            return List.of("-Djava.library.path=" + ARCHIVE + File.pathSeparator + System.getProperty("java.library.path"),
                "-XX:SharedArchiveFile=" + Path.of(ARCHIVE, "classes.jsa"),
                "-cp", Files.readString(Path.of(ARCHIVE, "class-path")).strip() + File.pathSeparator + CLASS_PATH);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

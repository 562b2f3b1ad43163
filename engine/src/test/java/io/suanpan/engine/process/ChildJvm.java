package io.suanpan.engine.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a class of this JVM's class path in its own JVM, with the same Java, class path and module flags. */
public final class ChildJvm {
    /** File of flags that Maven names; null = another program runs the tests. */
    private static final String QUICK_START = System.getProperty("suanpan.test-flags");
    private static final ClassArchive ARCHIVE = new ClassArchive(
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")), Boolean.getBoolean("suanpan.long"));

    private ChildJvm() {}

    /**
     * Prepares a child that reads nothing and whose standard error is this JVM's; both can be changed before it is started.
     *
     * @param options   of the child's JVM alone, its heap for example
     * @param main      class with a main method
     * @param arguments of that method
     * @return to be started
     */
    public static ProcessBuilder of(final List<String> options, final Class<?> main, final String... arguments) {
        final List<String> command = java();
        command.addAll(options);
        command.addAll(ARCHIVE.nextOptions());
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
            .redirectInput(new File("/dev/null")).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /** Returns the beginning of each child's command line. */
    static List<String> java() {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(argument -> argument.startsWith("--")).forEach(command::add);
        if (QUICK_START != null) {
            command.add('@' + QUICK_START);
        }
        return command;
    }
}

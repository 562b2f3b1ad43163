package io.suanpan.benchmarks.run;

import io.suanpan.node.Main;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Command line for another JVM like this one: the same Java, class path and options.
 */
public final class JavaCommand {
    /** Every access of the engine to its frames would be checked against bounds that {@code FrameCheck} has seen to. */
    public static final String NO_BOUNDS_CHECKS = "-Dagrona.disable.bounds.checks=true";

    /** Young generation in which the garbage of a load rarely causes a pause, which would count as the server's latency. */
    private static final List<String> OF_LOAD = List.of("-XX:NewSize=760m", "-XX:MaxNewSize=760m");

    private JavaCommand() {}

    /** Returns the command line of a JVM that only makes load. The nodes that it starts do not inherit its further options. */
    public static List<String> ofLoad() {
        final List<String> command = shipped();
        command.addAll(command.indexOf("-cp"), OF_LOAD);
        return command;
    }

    /** Whether this JVM was started by {@link #ofLoad}. */
    public static boolean isOfLoad() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().containsAll(OF_LOAD);
    }

    /** Returns the command line of a verb, with only the options that the launcher has given to this JVM. */
    public static List<String> shipped(final String... arguments) {
        return withFirst(List.of(), arguments);
    }

    /** Returns the launcher that has started this JVM, which gives each verb its own options; without one, {@link #shipped}. */
    public static List<String> launched() {
        final String launcher = System.getProperty("suanpan.launcher");
        return launcher == null ? shipped() : List.of(launcher);
    }

    /** As {@link #shipped}, with jars whose classes replace those of this build. */
    public static List<String> withFirst(final List<Path> jars, final String... arguments) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.removeAll(OF_LOAD);
        command.addAll(List.of("-cp", jars.stream().map(jar -> jar + File.pathSeparator).collect(Collectors.joining()) + classPath()));
        command.add(Main.class.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    /** Class path of this JVM. */
    public static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }
}

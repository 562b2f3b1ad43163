package io.suanpan.benchmarks.run;

import io.suanpan.node.Main;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Command line for another JVM like this one: the same Java, class path and options.
 */
public final class JavaCommand {
    /** Every access of the engine to its frames would be checked against bounds that {@code FrameCheck} has seen to. */
    public static final String NO_BOUNDS_CHECKS = "-Dagrona.disable.bounds.checks=true";

    private JavaCommand() {}

    /** Returns the command line of a verb, without the range checks of buffers. The caller may add more arguments. */
    public static List<String> of(final String... arguments) {
        final List<String> command = shipped(arguments);
        command.add(command.indexOf("-cp"), NO_BOUNDS_CHECKS);
        return command;
    }

    /** Returns the command line of a verb, with only the options that the launcher has given to this JVM. */
    public static List<String> shipped(final String... arguments) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        command.add(Main.class.getName());
        command.addAll(List.of(arguments));
        return command;
    }
}

package io.suanpan.benchmarks.released;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;

/** The build on the class path: this one, or a released one. Finds its classes by name, because they have moved between builds. */
final class Build {
    /**
     * End of a verb.
     *
     * @param exitCode of the verb
     * @param out      its standard output
     * @param err      its standard error
     */
    record Ended(int exitCode, String out, String err) {}

    private Build() {}

    /** Finds a class below {@code io.suanpan}, by the first of its names that this build has; null = it has none. */
    static Class<?> find(final String... names) {
        for (final String name : names) {
            try {
                return Class.forName("io.suanpan." + name);
            } catch (final ClassNotFoundException e) {
                // The next name.
            }
        }
        return null;
    }

    /** Runs a verb in this process, which saves the start of a JVM. */
    static Ended run(final String... args) throws ReflectiveOperationException {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final Object root = root(out, err);
        final int exitCode = (int) root.getClass().getMethod("run", String[].class).invoke(root, (Object) args);
        return new Ended(exitCode, out.toString(), err.toString());
    }

    /** Parser with all verbs. */
    static CommandLine commandLine() throws ReflectiveOperationException {
        final CommandLine line = new CommandLine(root(Writer.nullWriter(), Writer.nullWriter()));
        ServiceLoader.load(find("node.cli.Verb")).forEach(line::addSubcommand);
        return line;
    }

    /** Resolves each {@code ?--option=value} among the arguments of a verb: it stays only if this build has that option. */
    static String[] withKnownOptions(final String... args) throws ReflectiveOperationException {
        final List<String> known = new ArrayList<>();
        for (final String argument : args) {
            if (!argument.startsWith("?--")) {
                known.add(argument);
                continue;
            }
            CommandLine verb = commandLine();
            for (int i = 0; verb.getSubcommands().containsKey(args[i]); i++) {
                verb = verb.getSubcommands().get(args[i]);
            }
            if (verb.getCommandSpec().findOption(argument.substring(1, argument.indexOf('='))) != null) {
                known.add(argument.substring(1));
            }
        }
        return known.toArray(String[]::new);
    }

    /** Reads a file of settings. Returns why it is refused; null = it is accepted. */
    static String refusal(final Path settings) throws ReflectiveOperationException {
        try {
            find("node.config.NodeSettings").getMethod("read", Path.class).invoke(null, settings);
            return null;
        } catch (final InvocationTargetException e) {
            return e.getCause().toString();
        }
    }

    private static Object root(final Writer out, final Writer err) throws ReflectiveOperationException {
        final Class<?> terminal = find("node.cli.Terminal");
        return find("node.SuanpanCommand", "node.cli.SuanpanCommand").getConstructor(terminal, PrintWriter.class, PrintWriter.class)
            .newInstance(terminal.getField("NONE").get(null), new PrintWriter(out, true), new PrintWriter(err, true));
    }
}

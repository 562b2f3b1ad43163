package io.suanpan.node;

import io.suanpan.node.cli.BuildInfo;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.cli.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the man page and the shell completion of the package. Both come from the same declarations as {@code --help}. */
public final class Manual {
    private Manual() {}

    /**
     * Writes both files.
     *
     * @param args template of the man page, the man page, the completion script
     * @throws IOException if a file cannot be read or written
     */
    public static void main(final String[] args) throws IOException {
        final PrintWriter nobody = new PrintWriter(Writer.nullWriter());
        final CommandLine line = new SuanpanCommand(Terminal.ofProcess(), nobody, nobody).commandLine(SuanpanCommand.HELP);
        final StringBuilder verbs = new StringBuilder();
        line.getSubcommands().values().forEach(verb -> describe(verb.getCommandSpec(), verbs));
        Files.writeString(Path.of(args[1]),
            Files.readString(Path.of(args[0])).replace("@VERSION@", BuildInfo.load().version()).replace("@VERBS@\n", verbs));
        Files.writeString(Path.of(args[2]), AutoComplete.bash(line.getCommandName(), line));
    }

    private static void describe(final CommandSpec verb, final StringBuilder page) {
        page.append(".SS ").append(roff(verb.qualifiedName())).append(roff(verb.usageMessage().description()));
        for (final ArgSpec argument : verb.args().stream().sorted(Comparator.comparing(Manual::isRare)).toList()) {
            if (!argument.hidden() && !(argument instanceof OptionSpec option && option.usageHelp())) {
                page.append(".TP\n.B ").append(roff(label(argument))).append(roff(argument.description()));
                page.append(argument.required() ? "Required.\n" : "");
            }
        }
        for (final String paragraph : verb.usageMessage().footer()) {
            if (!paragraph.isBlank()) {
                page.append(".PP\n").append(roff(paragraph));
            }
        }
        verb.subcommands().values().forEach(below -> describe(below.getCommandSpec(), page));
    }

    private static boolean isRare(final ArgSpec argument) {
        return argument instanceof OptionSpec option && option.order() == Verb.RARE;
    }

    private static String label(final ArgSpec argument) {
        final String name = argument instanceof OptionSpec option ? String.join(", ", option.names()) : "";
        return argument.arity().max() == 0 ? name : name + ' ' + argument.paramLabel();
    }

    /** One line of text in which roff sees no commands. */
    private static String roff(final String... parts) {
        return "\\&" + String.join(" ", parts).replace("%n", " ").strip().replace("%%", "%").replace("\\", "\\e").replace("-", "\\-")
            + '\n';
    }
}

package io.suanpan.node;

import io.suanpan.backoffice.audit.AuditFailedException;
import io.suanpan.backoffice.export.BadSelectionException;
import io.suanpan.backoffice.export.ExportFailedException;
import io.suanpan.backoffice.past.PastFailedException;
import io.suanpan.backoffice.restore.DifferenceException;
import io.suanpan.engine.command.UnknownRulesException;
import io.suanpan.engine.state.StateException;
import io.suanpan.history.HistoryException;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.ExplainedException;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.queue.JournalFullException;
import io.suanpan.node.cli.BackupVerb;
import io.suanpan.node.cli.BuildInfo;
import io.suanpan.node.cli.ExecVerb;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.GrowVerb;
import io.suanpan.node.cli.HistoryVerb;
import io.suanpan.node.cli.Iso8583Verb;
import io.suanpan.node.cli.MigrateVerb;
import io.suanpan.node.cli.NodeUrl;
import io.suanpan.node.cli.PromoteVerb;
import io.suanpan.node.cli.RestoreVerb;
import io.suanpan.node.cli.ServeVerb;
import io.suanpan.node.cli.SnapshotVerb;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.cli.Tools;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.VersionVerb;
import io.suanpan.node.cli.books.AuditVerb;
import io.suanpan.node.cli.books.ExportVerb;
import io.suanpan.node.cli.books.StatementVerb;
import io.suanpan.node.cli.bridges.BridgesVerb;
import io.suanpan.node.cli.cluster.ClusterVerb;
import io.suanpan.node.cli.cluster.StandbyVerb;
import io.suanpan.node.cli.journal.JournalVerb;
import io.suanpan.node.cli.keys.KeysVerb;
import io.suanpan.node.cli.lists.AccountsVerb;
import io.suanpan.node.cli.lists.HoldsVerb;
import io.suanpan.node.cli.opening.ImportVerb;
import io.suanpan.node.cluster.NoAnswerException;
import io.suanpan.node.exec.BadLineException;
import io.suanpan.node.exec.ScriptFailedException;
import io.suanpan.replication.member.DamagedRecordingException;
import io.suanpan.replication.seed.SeedException;
import io.suanpan.settings.SettingsException;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Root of the command line. The node's own subcommands are classes in {@code subcommands}. Those of other modules are
 * services, on the class path or among the {@link Tools}.
 */
@Command(
    name = "suanpan",
    header = {
        "Pay an order, or start a node with its console at http://127.0.0.1:8711:",
        "  suanpan exec --data demo docs/examples/first-payment.ndjson",
        "  suanpan serve",
        ""},
    description = "Low-latency, in-memory, double-entry ledger for payments.",
    commandListHeading = "%nSubcommands:%n",
    footer = {"", "Exit codes: 0 success, 1 failure, 2 wrong usage or bad input."},
    subcommands = {
        ServeVerb.class,
        ExecVerb.class,
        ClusterVerb.class,
        KeysVerb.class,
        BackupVerb.class,
        RestoreVerb.class,
        VersionVerb.class,
        HelpCommand.class,
        ImportVerb.class,
        ExportVerb.class,
        StatementVerb.class,
        AuditVerb.class,
        HoldsVerb.class,
        AccountsVerb.class,
        BridgesVerb.class,
        SnapshotVerb.class,
        GrowVerb.class,
        JournalVerb.class,
        HistoryVerb.class,
        MigrateVerb.class,
        StandbyVerb.class,
        PromoteVerb.class,
        Iso8583Verb.class,
    })
public final class SuanpanCommand implements Terminal.Owner {
    static final String HELP = "help";

    /** Exceptions whose message tells the user which input is wrong. */
    private static final List<Class<?>> BAD_INPUTS = List.of(
        SettingsException.class, BadLineException.class, BadInputException.class, BadSelectionException.class);
    /** Exceptions whose message tells the user why the work has failed. */
    private static final List<Class<?>> FAILURES = List.of(
        IOException.class, UncheckedIOException.class, OpeningException.class, NoAnswerException.class, UnknownRulesException.class,
        DamagedJournalException.class, DirectoryInUseException.class, StateException.class, ScriptFailedException.class,
        AuditFailedException.class, PastFailedException.class, ExportFailedException.class, SeedException.class,
        ExplainedException.class, DifferenceException.class, DamagedRecordingException.class, JournalFullException.class,
        HistoryException.class);

    private final Terminal terminal;
    private final PrintWriter out;
    private final PrintWriter err;

    /**
     * Creates a command line.
     *
     * @param terminal reader of the output
     * @param out      receives results
     * @param err      receives messages
     */
    public SuanpanCommand(final Terminal terminal, final PrintWriter out, final PrintWriter err) {
        this.terminal = terminal;
        this.out = out;
        this.err = err;
    }

    /**
     * Runs one subcommand until it ends.
     *
     * @param args name and options of the subcommand
     * @return an {@link ExitCode}
     */
    public int run(final String... args) {
        try {
            return commandLine(args.length == 0 ? HELP : args[0]).execute(args);
        } catch (final Error e) { // picocli handles exceptions. After an Error, remaining threads must not keep the process alive
            final String cause = cause(e); // a library that cannot unpack itself on a full disk
            if (cause == null) {
                return onFault("suanpan", e);
            }
            err.println("suanpan: " + cause);
            return ExitCode.FAILED;
        }
    }

    /** Parser for a command line that begins with a word. If that word names a verb on the class path, it has no other verb. */
    CommandLine commandLine(final String first) {
        final Command root = SuanpanCommand.class.getAnnotation(Command.class);
        final Stream<Class<?>> added = ServiceLoader.load(Verb.class, Verb.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::type);
        final CommandLine line = Stream.concat(Stream.of(root.subcommands()), added)
            .filter(verb -> verb != HelpCommand.class && verb.getAnnotation(Command.class).name().equals(first)).findFirst()
            .map(verb -> new CommandLine(CommandSpec.wrapWithoutInspection(this).name(root.name())).addSubcommand(verb))
            .orElseGet(this::withAllVerbs);
        HelpPages.add(line);
        line.getCommandSpec().addOption(OptionSpec.builder("--version").versionHelp(true).description("Shows the version.").build())
            .versionProvider(() -> new String[] {"suanpan " + BuildInfo.load().text()});
        return line.registerConverter(URI.class, NodeUrl::parse)
            .setOut(out)
            .setErr(err)
            .setColorScheme(Help.defaultColorScheme(terminal.ansi()))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setParameterExceptionHandler(this::onUsageError)
            .setExecutionExceptionHandler(this::onFailure);
    }

    @Override
    public Terminal terminal() {
        return terminal;
    }

    /** Reading the options of all verbs takes a tenth of a node's start. */
    private CommandLine withAllVerbs() {
        final CommandLine line = new CommandLine(this);
        Tools.load(Verb.class).forEach(line::addSubcommand);
        return line;
    }

    private int onUsageError(final ParameterException error, final String[] args) {
        final CommandLine line = error.getCommandLine();
        err.println(nameOf(line) + ": " + error.getMessage());
        CommandLine.UnmatchedArgumentException.printSuggestions(error, err);
        err.println("Try '" + nameOf(line) + " --help'.");
        return ExitCode.USAGE;
    }

    private int onFailure(final Exception failure, final CommandLine line, final ParseResult parsed) {
        out.flush();
        final int failed = line.getCommand() instanceof Verb verb ? verb.failureCode(failure) : ExitCode.FAILED;
        if (failure instanceof VerbException end) {
            err.println(nameOf(line) + ": " + end.getMessage());
            return end.exitCode() == ExitCode.FAILED ? failed : end.exitCode();
        }
        final boolean isBadInput = BAD_INPUTS.stream().anyMatch(type -> type.isInstance(failure));
        final String cause = cause(failure);
        if (isBadInput || cause != null) {
            err.println(nameOf(line) + ": " + (isBadInput ? failure.getMessage() : cause));
            return isBadInput ? ExitCode.USAGE : failed;
        }
        onFault(nameOf(line), failure);
        return failed;
    }

    /** Message of a failure that a user can mend, also if a thread has passed it on in another exception; null = it is a defect. */
    private static String cause(final Throwable failure) {
        if (failure == null || FAILURES.stream().anyMatch(type -> type.isInstance(failure))) {
            return failure == null ? null : String.valueOf(failure.getMessage());
        }
        final String inner = cause(failure.getCause());
        final String own = failure.getMessage();
        return inner == null || own == null || own.endsWith(failure.getCause().toString()) ? inner : own.contains(inner) ? own
            : own + ": " + inner;
    }

    private int onFault(final String name, final Throwable fault) {
        err.println(name + ": internal error");
        fault.printStackTrace(err);
        return ExitCode.FAILED;
    }

    private static String nameOf(final CommandLine line) {
        return line.getCommandSpec().qualifiedName();
    }
}

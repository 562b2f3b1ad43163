package io.suanpan.node.cli;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Subcommand of the command line: a class with picocli's {@code @Command(name, description)}. {@link #call()} does the
 * work and returns an {@link ExitCode}. It throws {@link VerbException} for a fault that the user should read as one line;
 * the exceptions that {@code SuanpanCommand} lists end it in the same way. Any other exception is a defect and is printed
 * with its stack trace.
 */
public abstract class Verb implements Callable<Integer> {
    /** The {@code order} of an option that few users need. Help shows these options apart, after the others. */
    public static final int RARE = 1;

    /** Declaration of this subcommand, and its place in the command line. */
    @Spec
    protected CommandSpec spec;

    /** Asks for a subcommand. Verbs that have work of their own replace this. */
    @Override
    public Integer call() throws Exception {
        throw usage("name one of: " + String.join(", ", spec.subcommands().keySet()));
    }

    /** Exit code for a failure of the work. A check needs {@link ExitCode#FAILED} for what it finds. */
    public int failureCode(final Throwable failure) {
        return ExitCode.FAILED;
    }

    /** Receiver of results. */
    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Receiver of messages. */
    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Starts to show the progress of a task. */
    protected final ProgressReport progress(final String task) {
        return ProgressReport.onStandardError(task, isInteractive());
    }

    /** Whether a person reads the messages. */
    protected final boolean isInteractive() {
        return Terminal.of(spec).errInteractive();
    }

    /** Creates the exception for options that cannot be used like this. */
    protected final ParameterException usage(final String rule) {
        return new ParameterException(spec.commandLine(), rule);
    }

    /** Recovers the engine of a stopped standalone node, with snapshots. Null as settings file means the defaults. */
    final NodeEngine openStopped(final Path data, final Path config) {
        if (!JournaledParameters.hasJournal(data)) {
            throw VerbException.badInput(data + ": has no journal. Name a directory with --data, or a running node with --node");
        }
        try (ProgressReport progress = progress("recovering")) {
            final NodeSettings settings = NodeSettings.of(config);
            final Durability durability = settings.durability() == Durability.MEMORY ? Durability.DISK : settings.durability();
            return new EngineOpening(settings).keptIn(data, durability).takingSnapshots().sendingNoCommand().progress(progress).open();
        }
    }

    /** Refuses a data directory without a journal. */
    protected static void requireJournal(final Path data) {
        if (!JournaledParameters.hasJournal(data)) {
            throw VerbException.badInput(data + ": has no journal");
        }
    }
}

package io.suanpan.node.cli;

import io.suanpan.node.cluster.Deadline;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Option {@code --wait} of all subcommands that wait for running nodes, for {@code @Mixin}. */
public final class WaitOption {
    @Option(names = "--wait", order = Verb.RARE, paramLabel = "SECONDS",
        description = "How long to wait for answers from the nodes (default: ${DEFAULT-VALUE}).")
    private long seconds;

    /** Creates the option with a default time. */
    public WaitOption(final long seconds) {
        this.seconds = seconds;
    }

    /** Starts the time limit of a subcommand. */
    public Deadline start(final CommandSpec spec) {
        if (seconds < 0) {
            throw new ParameterException(spec.commandLine(), "--wait: must not be negative, is " + seconds);
        }
        return new Deadline(Duration.ofSeconds(seconds), spec.commandLine().getErr());
    }
}

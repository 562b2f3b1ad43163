package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.ClusterChange;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.replication.member.MemberAddress;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Subcommand that changes the list of members. */
abstract class ClusterChangeVerb extends Verb {
    private static final String STEPS = "The remaining members restart one at a time. The command first prints at which steps"
        + " payments pause. If it is interrupted, run it again. Exit code 1 if a step is not safe.";

    @Mixin
    private NodeOptions nodes;

    @Option(names = "--check", description = "Only check that the change is safe now, and print its steps.")
    private boolean isCheck;

    @Mixin
    private final WaitOption wait = new WaitOption(600);

    /** {@code suanpan cluster replace}: gives members other addresses. */
    @Command(name = "replace", description = "Replaces a member with one at another address.",
        footer = {"", "First stop the old machine. Seed the new one, and start it with the new cluster.members: it waits until "
            + "it may vote.",
            STEPS})
    static final class Replace extends ClusterChangeVerb {
        @Option(names = "--member", paramLabel = "ID", split = ",", required = true, description = "Id of the member, from 0.")
        private List<Integer> ids;

        @Option(names = "--with", paramLabel = "HOST:PORT", split = ",", required = true,
            description = "New address of the member, as in cluster.members.")
        private List<String> with;

        @Override
        UnaryOperator<List<MemberAddress>> change() {
            final List<MemberAddress> addresses = addresses("--with", with);
            if (Set.copyOf(ids).size() != ids.size() || ids.size() != addresses.size()) {
                throw usage("--member and --with: must name each member once, with one address");
            }
            return present -> {
                if (ids.stream().anyMatch(id -> id < 0 || id >= present.size())) {
                    throw usage("--member: must be 0 to " + (present.size() - 1));
                }
                return IntStream.range(0, present.size())
                    .mapToObj(id -> ids.contains(id) ? addresses.get(ids.indexOf(id)) : present.get(id))
                    .toList();
            };
        }
    }

    /** {@code suanpan cluster resize}: adds two members. */
    @Command(name = "resize", description = "Adds two members: from one to three, or from three to five.",
        footer = {"", "First seed the new members, and start them with the new cluster.members: they wait until they may vote.", STEPS})
    static final class Resize extends ClusterChangeVerb {
        @Option(names = "--members", paramLabel = "HOST:PORT", split = ",", required = true,
            description = "The new cluster.members: the current members, and then the new ones.")
        private List<String> members;

        @Override
        UnaryOperator<List<MemberAddress>> change() {
            final List<MemberAddress> addresses = addresses("--members", members);
            return present -> addresses;
        }
    }

    /** Function from the present list to the new one. */
    abstract UnaryOperator<List<MemberAddress>> change();

    final List<MemberAddress> addresses(final String option, final List<String> texts) {
        try {
            return MemberAddress.parse(String.join(",", texts), ClusterSettings.DEFAULT_BASE_PORT);
        } catch (final IllegalArgumentException e) {
            throw usage(option + ": " + e.getMessage());
        }
    }

    @Override
    public final Integer call() throws InterruptedException {
        final ClusterChange change = new ClusterChange(nodes.uris(), wait.start(spec), out());
        final String obstacle = change.plan(change());
        if (obstacle != null) {
            throw VerbException.failed("nothing was changed: " + obstacle, null);
        }
        if (!isCheck) {
            change.run();
        }
        return ExitCode.OK;
    }
}

package io.suanpan.engine;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.List;
import java.util.function.Consumer;

/**
 * Node in any role, as its ports and its server see it: commands, reads, status and history. By itself it is a standalone node;
 * members and standbys override the methods that tell their place in the cluster. Thread-safe. Only {@link #submit}, {@link #read},
 * {@link #lists} and the searches may wait.
 */
public class Node implements Submitter {
    /** Role of a node without a cluster. */
    public static final String STANDALONE = "standalone";

    /** Reason of a refusal while the node {@linkplain #mayHaveOldRules may have old rules}. */
    public static final String REPLAYING = "it still replays its log; nothing was applied. Send the request again, or to another member";

    private final LedgerHost host;
    private final SuanpanStatus status;
    private final String durability;

    /** Creates the node of an engine, which must live longer. */
    public Node(final Suanpan engine, final Durability durability) {
        this(engine.host(), durability.text());
    }

    protected Node(final LedgerHost host, final String durability) {
        this.host = host;
        this.status = new HostStatus(host);
        this.durability = durability;
    }

    /** Host of the node's ledger. */
    public final LedgerHost host() {
        return host;
    }

    /** Submits commands in the order of all commands. May wait for the disk, see {@link HistoryReader#submitAtOnce}. */
    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return host.submit(batch, handler);
    }

    /** Submits reads that this node answers alone. A member or standby may lag behind; a standalone node cannot. */
    public Submission read(final CommandBatch batch, final ResultHandler handler) {
        return isStandalone() ? submit(batch, handler) : host.read(batch, handler);
    }

    /** Makes lists for operators, see {@link LedgerHost#lists}. */
    public void lists(final Consumer<OperatorLists> user) {
        host.lists(user);
    }

    public SuanpanStatus status() {
        return status;
    }

    /** Highest sequence in an answer of this node. A member that forwards commands can be ahead of its own ledger. */
    public long answeredSequence() {
        return 0;
    }

    /** History of the ledger; null = it has none, or has not started. */
    public final RecordHistory history() {
        return host.history();
    }

    /** Finds the ids of the records with a reference, oldest first; null = the history has lost some. Needs a history. */
    public final List<Id128> search(final String reference) {
        return search(reference, CommandBatch.MAX_COMMANDS);
    }

    /** As {@link #search(String)}, for a number of records at most. */
    public final List<Id128> search(final String reference, final int most) {
        return history().references().find(reference, most);
    }

    /** Reference of the record with a timestamp; null = it has none. */
    public final String reference(final long timestamp) {
        final RecordHistory past = history();
        return past == null ? null : past.references().of(timestamp);
    }

    /** Failures that this node's answers survive, as named in replies and metrics. */
    public final String durability() {
        return durability;
    }

    /** One of {@code standalone}, {@code leader}, {@code follower}, {@code candidate} and {@code standby}. */
    public String role() {
        return STANDALONE;
    }

    /** Whether the node has no cluster. */
    public final boolean isStandalone() {
        return role().equals(STANDALONE);
    }

    /** Whether this node is the leader, as far as it knows. A standalone node is its own. */
    public final boolean leads() {
        return isStandalone() || role().equals("leader");
    }

    /** Whether clients may send commands here: the node leads, or forwards them to the leader. */
    public boolean takesCommands() {
        return leads();
    }

    /** HTTP address of the leader, such as {@code http://10.0.0.1:8711}; null = there is none, or its address is unknown. */
    public String leader() {
        return null;
    }

    /** Whether the node may still replay commands of earlier rules. Then a refusal by its rules can pass. */
    public boolean mayHaveOldRules() {
        return false;
    }

    /** Reason why this node has refused a batch as read-only. */
    public String readOnlyCause() {
        return host().lineage().isClosed() ? Resend.CLOSED : "the node is read-only, because a disk is almost full";
    }

    /** Reason why clients should not use this node now; null = commands need not wait, and its state is fresh enough. */
    public String obstacle() {
        return null;
    }
}

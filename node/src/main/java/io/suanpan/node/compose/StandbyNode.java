package io.suanpan.node.compose;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.standby.Standby;
import io.suanpan.replication.standby.StandbyContext;
import io.suanpan.standalone.compose.JournalTrim;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.config.DiskLimits;
import io.suanpan.standalone.watch.WatchedNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Running standby without its ports. It answers reads, and takes no commands. A full disk only makes it warn. */
public final class StandbyNode extends WatchedNode {
    /** Role of a standby, and the name of its durability. */
    public static final String ROLE = "standby";

    /** Time for which a look counts. The next one can wait for a disk that hangs. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(5);

    private final Standby standby;
    private final JournalTrim trim;
    private volatile Look last;
    private volatile boolean isUnknown;

    /** Status of the backup at some time. */
    record Look(BackupStatus status, long atNs) {
        boolean isStale(final long nowNs) {
            return nowNs - atNs > FRESH_NS;
        }

        /** The part of the status that is still known. */
        BackupStatus at(final long nowNs) {
            return !isStale(nowNs) ? status
                : new BackupStatus(status.source(), false, status.position(), -1, status.termPosition(), status.snapshot(),
                    status.failures(), status.lastFailure());
        }
    }

    private StandbyNode(final Standby standby, final StandbyContext context, final NodeSettings settings) {
        super(standby.host(), ROLE, context.ledger(), context.backup().directory(), new DiskLimits(settings.disk().warnBytes(), 0));
        this.standby = standby;
        this.last = new Look(standby.look(), System.nanoTime());
        trim = MemberNode.trim(settings, context.backup().directory(), "a standby", standby::journaled);
    }

    /**
     * Starts a standby.
     *
     * @param settings settings of ledger and journal; those of the ledger must equal the members'
     * @param backup   settings of the backup, with the directory
     * @throws OpeningException if the tables do not fit into memory
     */
    public static StandbyNode open(final NodeSettings settings, final BackupContext backup) {
        MemberNode.follow(settings.standbyThreads(), backup.network());
        return open(settings, new StandbyContext().backup(backup));
    }

    static StandbyNode open(final NodeSettings settings, final StandbyContext context) {
        final Path directory = context.backup().directory();
        final LedgerContext ledger = MemberNode.ledger(settings, directory);
        context.ledger(ledger).journal(settings.journal().closeAfterMs(settings.archiveAfterMs()))
            .history(MemberNode.history(settings, ledger, directory))
            .localReads(Math.max(1, settings.http().requests() / 2));
        return new StandbyNode(Standby.launch(context), context, settings);
    }

    /** The standby, open until this is closed. */
    public Standby standby() {
        return standby;
    }

    /** Archiving and deletion of old journal files. */
    public JournalTrim trim() {
        return trim;
    }

    /** Status of the backup at the last look. If that is too old, the backup is not live and its lag is unknown. Any thread. */
    public BackupStatus backup() {
        return last.at(System.nanoTime());
    }

    /** Notes whether too few members know this standby. They would pay again after its promotion, so it is not ready then. */
    public void unknown(final boolean value) {
        isUnknown = value;
    }

    @Override
    public void look(final long refusals) {
        last = new Look(standby.look(), System.nanoTime());
        super.look(refusals);
    }

    @Override
    public String role() {
        return ROLE;
    }

    @Override
    public String obstacle() {
        final Look look = last;
        if (look.isStale(System.nanoTime())) {
            return "it cannot measure its copy of the log. Check its disk and its network";
        }
        final BackupStatus status = look.status();
        if (status.live() && isUnknown) {
            return "too few members have noted it. Name all of them in --nodes, and set SUANPAN_KEY to a key with the role operate";
        }
        if (status.live()) {
            return standby.hasBegun() ? super.obstacle() : "it is loading its books, or waits for the members in --nodes to send them";
        }
        return "it receives nothing from the cluster" + (status.lastFailure() == null ? "" : "; see the node's log for the cause");
    }

    @Override
    public void close() {
        CloseHelper.closeAll(trim, standby, () -> LineageNote.writeAll(data(), host().lineage()));
    }
}

package io.suanpan.node.backup;

import io.suanpan.engine.state.StateException;
import io.suanpan.node.cluster.HistoryFetch;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.RosterKeeper;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.replication.seed.SeedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetch of a cluster's books by a member that lacks a purged part of the log. It makes a backup, and a seed from that, as an operator
 * would. The server's thread, before the member votes; any thread reads the progress.
 */
public final class MemberFetch {
    private static final Logger LOG = LoggerFactory.getLogger(MemberFetch.class);
    private static final long LOOK_MS = 50;
    private static final long AFTER_FAILURE_MS = 5_000;
    private static final long ASK_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long GIVE_UP_NS = TimeUnit.MINUTES.toNanos(2);
    /** The copy uses the spare ports of the member, so that the leader's messages to that member do not reach it. */
    private static final int SPARE_PORTS = MemberAddress.PORTS_IN_USE - 1;
    private static final int PERCENT = 100;
    private static final double MIB = 1 << 20;

    private final NodeSettings settings;
    private final FetchDirectory directory;

    private volatile String activity;
    private volatile double progress;
    private int attempts;
    private long tellNs = System.nanoTime();

    /** Request to end the process. */
    public interface Shutdown {
        /** Waits for it, at most for some milliseconds. Returns true if it has come. */
        boolean await(long ms) throws InterruptedException;
    }

    /** Prepares the fetch of a member, whose settings have its current lists. */
    public MemberFetch(final NodeSettings settings, final FetchDirectory directory) {
        this.settings = settings;
        this.directory = directory;
    }

    /** Reason why this member cannot fetch; null = none. */
    public String obstacle() throws IOException {
        if (settings.cluster().fetchBytesPerSecond() == 0) {
            return "cluster.fetch-bytes-per-second is 0";
        }
        if (!settings.cluster().checksMembers()) {
            return "cluster.checks-members is false";
        }
        return settings.cluster().httpAddresses().isEmpty() ? "cluster.http-addresses is not set" : directory.obstacle();
    }

    /** Current step; null = it does not run. */
    public String activity() {
        return activity;
    }

    /** Part of the history that has arrived, from 0 to 1. */
    public double progress() {
        return progress;
    }

    /**
     * Fetches until the directory has a seed, or the copy stalls, or a shutdown is requested. The next call continues.
     *
     * @param sources ids of running members, the leader last
     * @param roster  tells whether they still have a leader
     * @return true = it has a seed
     * @throws IOException if the disk is almost full, or fails
     */
    public boolean run(final List<Integer> sources, final RosterKeeper roster, final Shutdown shutdown)
        throws IOException, InterruptedException {
        LOG.info("The other members have purged a part of the log that this member lacks. It fetches their books");
        directory.create();
        directory.keepOnlyHistory();
        try {
            if (copy(sources, roster, shutdown)) {
                tell("checks what it has fetched");
                MemberSeed.seedLinked(directory.copy(), directory.seed(), settings.journal());
                LOG.info("This member has fetched the books. It votes when the leader admits it");
                return true;
            }
        } catch (final StateException e) {
            LOG.warn("The fetch begins again, because the cluster's books have changed: {}", e.getMessage());
            directory.delete();
            directory.create();
        } catch (final SeedException e) {
            LOG.warn("The fetch is repeated: {}", e.getMessage());
            shutdown.await(AFTER_FAILURE_MS);
        } finally {
            activity = null;
        }
        return false;
    }

    private boolean copy(final List<Integer> sources, final RosterKeeper roster, final Shutdown shutdown)
        throws IOException, InterruptedException {
        final List<MemberAddress> members = settings.cluster().members();
        final MemberAddress own = members.get(settings.cluster().member().memberId());
        // Without a leader, no member begins a new copy of the log. So every second attempt takes it only from followers.
        final List<Integer> logSources = attempts++ % 2 == 0 && sources.size() > 1 ? sources.subList(0, sources.size() - 1) : sources;
        final BackupContext context = settings.cluster().backup().members(logSources.stream().map(members::get).toList())
            .address(new MemberAddress(own.host(), own.basePort() + SPARE_PORTS)).directory(directory.copy())
            .bytesPerSecond(settings.cluster().fetchBytesPerSecond());
        final HistoryFetch history;
        try (ClusterCopy copy = new ClusterCopy(context,
            sources.stream().map(settings.cluster().httpAddresses()::get).map(URI::create).toList())) {
            if (!complete(copy, roster, shutdown)) {
                return false;
            }
            copy.noteBooks();
            history = copy.history();
        }
        final long snapshot = new ClusterFiles(directory.copy()).reached().snapshot(); // one may have arrived while the copy closed
        return snapshot == 0 || history.run(snapshot, 0);
    }

    private boolean complete(final ClusterCopy copy, final RosterKeeper roster, final Shutdown shutdown)
        throws IOException, InterruptedException {
        long copied = -1;
        long movedNs = System.nanoTime();
        long askedNs = movedNs - ASK_NS;
        while (!copy.isEnded() && !shutdown.await(LOOK_MS)) {
            if (System.nanoTime() - askedNs >= ASK_NS) {
                copy.hasLeader(roster.askForLeader());
                askedNs = System.nanoTime();
                if (roster.canCatchUp()) {
                    return false;
                }
            }
            final BackupStatus status = copy.look();
            copy.fetch();
            if (copy.isComplete()) {
                return true;
            }
            requireRoom();
            tell(copy, status);
            if (copy.copied() != copied) {
                copied = copy.copied();
                movedNs = System.nanoTime();
            } else if (System.nanoTime() - movedNs > GIVE_UP_NS) {
                LOG.warn("The fetch begins again, because nothing has arrived of {}", copy.missing());
                return false;
            }
        }
        return false;
    }

    private void requireRoom() throws IOException {
        if (Files.getFileStore(directory.copy()).getUsableSpace() < settings.disk().reserveBytes()) {
            throw new IOException("the disk has no room for the books of the other members in " + directory.copy()
                + ". Free some space, or move this member's own directory history to another disk, and start it again");
        }
    }

    private void tell(final ClusterCopy copy, final BackupStatus status) {
        final HistoryFetch history = copy.history();
        progress = history.progress();
        tell(String.format(Locale.ROOT, "fetches the books of the other members. It has %,.0f MiB of the snapshot, %d %% of the history,"
            + " and the log up to position %,d. It waits for %s", copy.snapshotBytes() / MIB, (int) (PERCENT * progress),
            status.position(), copy.missing()));
    }

    private void tell(final String step) {
        activity = "it " + step;
        if (System.nanoTime() - tellNs >= TELL_NS) {
            tellNs = System.nanoTime();
            LOG.info("This member {}", step);
        }
    }
}

package io.suanpan.node.backup;

import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.RosterKeeper;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** {@link BooksFetch} of a member. The server's thread, before the member votes; any thread reads the progress. */
public final class MemberFetch {
    private static final long ASK_NS = TimeUnit.SECONDS.toNanos(2);
    /** The copy uses the spare ports of the member, so that the leader's messages to that member do not reach it. */
    private static final int SPARE_PORTS = MemberAddress.PORTS_IN_USE - 1;

    private final NodeSettings settings;
    private final FetchDirectory directory;

    private long askedNs;
    private volatile BooksFetch running;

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

    /** The fetch that runs now; null = none. */
    public BooksFetch running() {
        return running;
    }

    /**
     * Fetches until the directory has a seed, or the copy stalls, or the member can catch up from the log. The next call continues.
     *
     * @param sources ids of members that have its books, as the roster has checked
     * @return true = it has a seed
     */
    public boolean run(final List<Integer> sources, final RosterKeeper roster, final BooksFetch.Stop shutdown)
        throws IOException, InterruptedException {
        final MemberAddress own = settings.cluster().members().get(settings.cluster().member().memberId());
        final BackupContext context = settings.cluster().backup().address(new MemberAddress(own.host(), own.basePort() + SPARE_PORTS))
            .bytesPerSecond(settings.cluster().fetchBytesPerSecond());
        askedNs = System.nanoTime() - ASK_NS;
        try (BooksFetch fetch = new BooksFetch(settings, context,
            sources.stream().map(settings.cluster().httpAddresses()::get).map(URI::create).toList(), directory, lineage -> {})) {
            running = fetch;
            return fetch.run(ms -> shutdown.await(ms) || canCatchUp(roster));
        } finally {
            running = null;
        }
    }

    private boolean canCatchUp(final RosterKeeper roster) {
        if (System.nanoTime() - askedNs < ASK_NS) {
            return false;
        }
        askedNs = System.nanoTime();
        return roster.canCatchUp();
    }
}

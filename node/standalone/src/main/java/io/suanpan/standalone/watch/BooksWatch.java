package io.suanpan.standalone.watch;

import io.suanpan.engine.host.BooksCheck;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.LineageNote;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the notes with the ledger's identity up to date, and logs restores and clients that must stop. Single thread. */
final class BooksWatch {
    private static final Logger LOG = LoggerFactory.getLogger(BooksWatch.class);
    private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);

    private final LedgerHost host;
    private final Path data;

    private Lineage noted = Lineage.NONE;
    private boolean wasClosed;
    private long toldMismatches;
    private long toldNs;

    /** Creates the watch of a node with a directory; null = it keeps nothing on disk. */
    BooksWatch(final LedgerHost host, final Path data) {
        this.host = host;
        this.data = data;
    }

    /** Looks at the ledger. While a node is not ready, it may replay restores of the past. */
    void look(final boolean isReady, final long nowNs) {
        final Lineage lineage = host.lineage();
        if (data != null && !lineage.equals(noted)) {
            noted = lineage;
            LineageNote.writeAll(data, lineage);
        }
        if (isReady && lineage.isClosed() != wasClosed) {
            wasClosed = lineage.isClosed();
            if (wasClosed) {
                LOG.warn("THE LEDGER IS READ-ONLY after recovery, and refuses payments. It ends at {}. Run suanpan restore status",
                    new BooksMark(0, lineage.keptSequence(), lineage.keptTimestamp()).describe());
            } else {
                LOG.info("An operator has opened the books");
            }
        }
        tellMismatches(host.booksCheck(), nowNs);
    }

    private void tellMismatches(final BooksCheck check, final long nowNs) {
        final long mismatches = check.count(BooksVerdict.FOREIGN) + check.count(BooksVerdict.GONE_BACK);
        if (mismatches > toldMismatches && (toldMismatches == 0 || nowNs - toldNs >= QUIET_NS)) {
            toldMismatches = mismatches;
            toldNs = nowNs;
            LOG.error("A CLIENT HAS STOPPED, because {}. See docs/operate/monitor.md, SuanpanBooksMismatch", check.newestLost() == null
                ? "it knows another ledger. Check this node's data directory"
                : "it has seen " + check.newestLost().describe() + ", which these books do not have");
        }
    }
}

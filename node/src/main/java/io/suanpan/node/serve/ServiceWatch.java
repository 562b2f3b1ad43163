package io.suanpan.node.serve;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.http.HttpDoor;
import io.suanpan.tcp.TcpDoor;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs changes of the service that clients get: read-only mode, overload and the book date. The node's main thread. */
final class ServiceWatch {
    private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);

    private final Consumer<String> warnings;
    private final Consumer<String> news;
    private boolean wasReadOnly;
    private int lastBookDate;
    private long toldRefusals;
    private long toldNs;

    ServiceWatch(final Consumer<String> warnings, final Consumer<String> news) {
        this.warnings = warnings;
        this.news = news;
    }

    /**
     * Looks at a node. Call it several times a second.
     *
     * @param fullDisk owner of a disk that is almost full, such as "member 1"; null = the node is not read-only
     * @param tcp      null = the node has no TCP port
     */
    void look(final String fullDisk, final SuanpanStatus status, final HttpDoor http, final TcpDoor tcp) {
        onDisk(fullDisk);
        onBookDate(status.ledger().bookDate());
        onRefusals(status.overloaded() + http.overloaded() + (tcp == null ? 0 : tcp.refused()), System.nanoTime());
    }

    void onDisk(final String fullDisk) {
        if (fullDisk != null && !wasReadOnly) {
            warnings.accept("THE NODE IS READ-ONLY and refuses payments: the disk of " + fullDisk + " has less free space than"
                + " node.reserve-free-bytes. Free some space; the node then continues automatically");
        } else if (fullDisk == null && wasReadOnly) {
            news.accept("The node accepts payments again");
        }
        wasReadOnly = fullDisk != null;
    }

    void onBookDate(final int bookDate) {
        if (bookDate != lastBookDate) {
            lastBookDate = bookDate;
            news.accept("The book date is " + LocalDate.ofEpochDay(bookDate));
        }
    }

    /** Warns at most once a minute. */
    void onRefusals(final long refusals, final long nowNs) {
        if (refusals > toldRefusals && (toldRefusals == 0 || nowNs - toldNs >= QUIET_NS)) {
            toldRefusals = refusals;
            toldNs = nowNs;
            warnings
                .accept("The node was overloaded in the last minute and refused requests. See docs/operate/monitor.md, SuanpanOverloaded");
        }
    }
}

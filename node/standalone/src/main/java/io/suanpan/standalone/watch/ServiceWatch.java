package io.suanpan.standalone.watch;

import io.suanpan.engine.command.RulesVersion;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs changes of the service that clients get: read-only mode, overload, the book date and the rules. Single thread. */
final class ServiceWatch {
    private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);

    private final Consumer<String> warnings;
    private final Consumer<String> news;
    private boolean wasReadOnly;
    private int lastBookDate;
    private RulesVersion lastRules = RulesVersion.NEWEST;
    private long toldRefusals;
    private long toldNs;

    ServiceWatch(final Consumer<String> warnings, final Consumer<String> news) {
        this.warnings = warnings;
        this.news = news;
    }

    /** Takes the owner of a disk that is almost full, such as "member 1"; null = the node is not read-only. */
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

    void onRules(final RulesVersion rules) {
        if (rules != lastRules) {
            lastRules = rules;
            news.accept("The ledger follows version " + rules.number() + " of the rules");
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

package io.suanpan.benchmarks.plan;

import static io.suanpan.benchmarks.plan.Section.Basis.ASSUMED;
import static io.suanpan.benchmarks.plan.Section.Basis.CALCULATED;
import static io.suanpan.benchmarks.plan.Section.Basis.EXTRAPOLATED;
import static io.suanpan.benchmarks.plan.Section.bytes;
import static io.suanpan.benchmarks.plan.Section.number;
import static io.suanpan.benchmarks.plan.Section.rate;
import static io.suanpan.benchmarks.plan.Section.time;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.LedgerContext;
import org.agrona.BitUtil;

/** Size of each machine of a plan. The sizes of records are those of docs/operate/plan.md. Immutable. */
final class Machine {
    static final double RESERVE = 1.25;

    private static final double HOUR_SECONDS = 3_600;
    private static final double GIB = 1 << 30;
    private static final double HEAP_SHARE = 0.6;
    /** Filters and cache of the history, changes during a snapshot, and requests of the ports, with default settings. */
    private static final double BUFFER_BYTES = 0.75 * GIB;
    private static final int RETAINED = 4_000_000;
    private static final int HOLDS = 1_000_000;
    private static final int JOURNAL_BYTES = 25;
    private static final int ENTRY_BYTES = 120;
    private static final int HISTORY_BYTES = 60;
    private static final int BLOCK_BYTES = 4_096;
    private static final int LOCAL_JOURNAL_DAYS = 7;
    private static final int SNAPSHOTS = 4;
    /** A member keeps its log since the older of two hourly snapshots. */
    private static final int LOG_HOURS = 2;
    /** About the default limit of a snapshot's rate. */
    private static final double SNAPSHOT_BYTES_A_SECOND = 1e9;

    private final Wish wish;
    private final Calibration calibration;
    private final Capacity capacity;
    private final Ageing ageing;
    private final int accounts;
    private final int holds;
    private final double tableBytes;
    private final double dailyTransfers;

    Machine(final Wish wish, final Calibration calibration, final Capacity capacity) {
        this.wish = wish;
        this.calibration = calibration;
        this.capacity = capacity;
        this.ageing = new Ageing(wish);
        this.accounts = (int) Math.ceil((double) wish.accounts() / capacity.leaders());
        this.holds = (int) Math.max(HOLDS, Math.ceil(capacity.holds() / capacity.leaders()));
        this.tableBytes = tableBytes(accounts, holds);
        this.dailyTransfers = wish.dailyPayments() * capacity.recordsAPayment();
    }

    private static double tableBytes(final int accounts, final int holds) {
        return (double) new LedgerContext().accounts(accounts).transfers(RETAINED).holds(holds).remembersAll(true).conclude().sizes()
            .bytes();
    }

    /** Value of {@code ledger.holds}. */
    int holds() {
        return holds;
    }

    long cores() {
        return powerOfTwo(calibration.cores() * capacity.load() / ceiling() / Capacity.USABLE + otherCores());
    }

    private double ceiling() {
        final Report run = calibration.port() == null ? calibration.engine() : calibration.port();
        return Calibration.ceiling(run) / capacity.work(run);
    }

    private int otherCores() {
        return wish.isCluster() ? 4 : 2;
    }

    long memoryGib() {
        return powerOfTwo(memoryBytes(wish.historyDays()) / GIB);
    }

    /** Memory that is needed some days after the start. */
    double memoryBytes(final double days) {
        return ((tableBytes + BUFFER_BYTES) / HEAP_SHARE + cacheBytes(days)) * RESERVE;
    }

    /** Payments of one leader. A crossing counts by its records. */
    private double dailyKeys() {
        return dailyTransfers / wish.recordsAnOrder();
    }

    private double cacheBytes(final double days) {
        return dailyKeys() * ageing.cachedDays(days) * Ageing.CACHE_BYTES;
    }

    private static long powerOfTwo(final double least) {
        return BitUtil.findNextPositivePowerOfTwo((long) Math.ceil(least));
    }

    /** Transfers that share a journal entry at the mean rate. */
    private double entryTransfers() {
        return Math.max(wish.legs(), dailyTransfers / Wish.DAY_SECONDS * capacity.fsyncUs() / 1e6);
    }

    private double dailyJournalBytes() {
        return dailyTransfers * (JOURNAL_BYTES + ENTRY_BYTES / entryTransfers());
    }

    private double historyBytesATransfer() {
        final double posting = calibration.engine().number("history_bytes_per_posting");
        if (posting > 0) {
            return posting;
        }
        final double order = calibration.engine().number("history_bytes_per_order");
        return order > 0 ? order / Calibration.legs(calibration.engine()) : HISTORY_BYTES;
    }

    double historyBytes() {
        return dailyHistoryBytes() * wish.historyDays();
    }

    private double dailyHistoryBytes() {
        return dailyTransfers * historyBytesATransfer() + dailyIndexBytes();
    }

    private double dailyIndexBytes() {
        return ageing.hasIndex() ? dailyKeys() * Ageing.INDEX_BYTES : 0;
    }

    private double logBytes() {
        return wish.isCluster() ? Math.min(dailyTransfers, capacity.load() * LOG_HOURS * HOUR_SECONDS) * CommandFrame.BYTES : 0;
    }

    double diskBytes() {
        return diskBytes(wish.forgets() ? Double.MAX_VALUE : wish.historyDays());
    }

    /** Disk that is needed some days after the start. */
    double diskBytes(final double days) {
        return RESERVE * (wish.historyAfter(days) * dailyHistoryBytes()
            + Math.min(days, LOCAL_JOURNAL_DAYS) * dailyJournalBytes() + SNAPSHOTS * tableBytes + logBytes());
    }

    /** Disk that one more day of history takes. */
    double dailyDiskBytes() {
        return RESERVE * dailyHistoryBytes();
    }

    /** Journals of all leaders, one copy. */
    double archiveBytes() {
        return dailyJournalBytes() * wish.keepDays() * capacity.leaders();
    }

    /** Time of the night for one leader's day. */
    double nightSeconds() {
        return wish.dailyPayments() / capacity.leaders() * Published.NIGHT_NS / 1e9 / cores();
    }

    /** Sizes one feed for one leader. */
    Feed feed() {
        final Report run = calibration.engine().number("feed_orders_per_s") > 0 ? calibration.engine() : Published.FEED;
        return new Feed(run, wish.payments() * capacity.recordsAPayment(),
            Math.max(0, tableBytes - tableBytes((int) run.number("accounts"), HOLDS)));
    }

    Section explainMachine() {
        final double fsyncs = Math.min(capacity.load() / wish.legs(), 1e6 / capacity.fsyncUs());
        final long written = JOURNAL_BYTES + Math.round(historyBytesATransfer()) + (wish.isCluster() ? CommandFrame.BYTES : JOURNAL_BYTES);
        return new Section("Each machine")
            .add("cores", Long.toString(cores()), EXTRAPOLATED, calibration.cores() + " measured cores × " + number(capacity.load()) + " / "
                + rate(ceiling()) + " at full speed / " + Capacity.USABLE + " + " + otherCores() + " for "
                + (wish.isCluster() ? "replication, " : "") + "snapshots and the system; rounded up to a power of two")
            .add("filters of old ids", bytes(cacheBytes(wish.historyDays())), CALCULATED, number(dailyKeys()) + " payments × "
                + Math.round(ageing.cachedDays(wish.historyDays())) + " days × " + Ageing.CACHE_BYTES + " bytes of page cache, for "
                + ageing.numbers())
            .add("open holds", number(holds), wish.openHolds() > 0 ? ASSUMED : CALCULATED, "For ledger.holds: " + number(wish.openHolds())
                + " authorizations that stay open for " + time(wish.holdSeconds() * 1e6) + " (--hold) × " + RESERVE
                + " / leaders, and at least "
                + number(HOLDS))
            .add("memory", memoryGib() + " GB", CALCULATED, "((" + bytes(tableBytes) + " of tables + " + bytes(BUFFER_BYTES)
                + " of buffers) / " + HEAP_SHARE + " for the heap's share + filters) × " + RESERVE + "; rounded up. The tables hold "
                + number(accounts) + " accounts, " + number(RETAINED) + " transfers and " + number(holds) + " open holds")
            .add("forced writes", number(fsyncs) + "/s", CALCULATED,
                "At most one for each payment, and one in " + time(capacity.fsyncUs()) + "; payments that wait share one")
            .add("disk writes", bytes(fsyncs * BLOCK_BYTES + capacity.load() * written) + "/s", CALCULATED,
                "Forced writes × 4 KiB + " + rate(capacity.load()) + " × " + written + " bytes; without snapshots")
            .add("network", bits(CommandFrame.BYTES * wish.members() + ResultFrame.BYTES), CALCULATED, rate(capacity.load()) + " × ("
                + CommandFrame.BYTES + " bytes in + " + ResultFrame.BYTES + " out + " + CommandFrame.BYTES + " × " + (wish.members() - 1)
                + " followers); without headers");
    }

    Section explainDisk() {
        return new Section("Disk")
            .add("payments a day", number(wish.dailyPayments()), ASSUMED,
                wish.daily() > 0 ? "From --daily" : "A tenth of the peak rate, all day; set your own number with --daily")
            .add("journal a day", bytes(dailyJournalBytes()), CALCULATED, number(dailyTransfers) + " transfers × (" + JOURNAL_BYTES
                + " bytes + " + ENTRY_BYTES + " bytes / " + number(entryTransfers()) + " transfers in a journal entry)")
            .add("history a day", bytes(dailyTransfers * historyBytesATransfer()), CALCULATED,
                number(dailyTransfers) + " transfers × " + number(historyBytesATransfer()) + " bytes, "
                    + (calibration.engine().hasOrders() ? "as measured with order numbers" : "with UUIDv7 ids and without references"))
            .add("history", bytes(historyBytes()), EXTRAPOLATED, "(History a day + " + bytes(dailyIndexBytes()) + " of index) × "
                + wish.history() + ". After that time, "
                + (wish.forgets() ? "a repeated order is paid again, and no order can be refunded" : "the node needs a larger disk"))
            .add("disk of a machine", bytes(diskBytes()), EXTRAPOLATED, "(History + " + LOCAL_JOURNAL_DAYS + " days of journal + "
                + SNAPSHOTS + " snapshots of at most " + bytes(tableBytes) + (wish.isCluster() ? " + " + bytes(logBytes()) + " of log" : "")
                + ") × " + RESERVE)
            .add("archive", bytes(archiveBytes()), CALCULATED,
                "Journal a day × " + Math.round(wish.keepDays()) + " days (--keep) × leaders; one copy, before compression");
    }

    Section explainOperation() {
        final double snapshotUs = 1e6 * tableBytes / SNAPSHOT_BYTES_A_SECOND;
        final double replayRate = Math.max(calibration.engine().number("replay_tps"), Calibration.ceiling(calibration.engine()));
        return new Section("Operation")
            .add("snapshot", time(snapshotUs), EXTRAPOLATED, "Tables / 1 GB/s, as on the project's machine. Payments continue meanwhile")
            .add("restart", time(snapshotUs + 1e6 * capacity.load() * HOUR_SECONDS / replayRate), EXTRAPOLATED,
                "Tables / 1 GB/s + one hour at the peak rate / " + rate(replayRate) + " of replay")
            .add("night", number(Math.ceil(nightSeconds() / 60)) + " min", EXTRAPOLATED, number(wish.dailyPayments() / capacity.leaders())
                + " payments a day of each leader × " + time(Published.NIGHT_NS / 1e3)
                + " of CPU time in Suanpan's own run of bench --night / "
                + cores() + " cores, if all stay busy. That needs a fast disk, and a bill in as many files")
            .add("second site", bits(CommandFrame.BYTES), CALCULATED, rate(capacity.load()) + " × " + CommandFrame.BYTES
                + " bytes, and one such machine as standby, for each leader"
                + (wish.isCluster() ? "; " + wish.members() + " machines to take over" : ". A standby needs a cluster"))
            .add("one more leader", "+" + wish.members() + (wish.isCluster() ? " machines" : " machine"), ASSUMED,
                "The client splits the owners over a set of clusters, whose number cannot change later. A payment between two "
                    + "of them is one global transaction on Seata");
    }

    private String bits(final int bytesATransfer) {
        return number(Math.ceil(capacity.load() * bytesATransfer * Byte.SIZE / 1e6)) + " Mbit/s";
    }
}

package io.suanpan.standalone.watch;

import io.suanpan.engine.Node;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.standalone.config.DayCutSchedule;
import io.suanpan.standalone.config.DiskLimits;
import java.nio.file.Path;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Running node of any role, with all that watches over it. One thread must open it, {@link #look} at it, and close it. */
@SuppressWarnings("this-escape") // ExpiryWatch only keeps the node, and status() is that of the base class
public abstract class WatchedNode extends Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedNode.class);
    private static final String WARMING = "it is warming up; the first command ends that";

    private final LedgerContext ledger;
    private final Path data;
    private final DiskWatch disk;
    private final ClockWatch clock;
    private final TableWatch tables;
    private final BooksWatch books;
    private final ExpiryWatch expiries = new ExpiryWatch(this);
    private final ServiceWatch service = new ServiceWatch(LOG::warn, LOG::info);
    /** Null = the node has no schedule. */
    private volatile DayCutWatch dayCut;
    private volatile String standstill;
    private volatile boolean isWarming;

    /**
     * Begins to watch a host, and closes its read-only gate while a disk is almost full.
     *
     * @param data directory of the node; null = it keeps nothing on disk
     */
    protected WatchedNode(
        final LedgerHost host, final String durability, final LedgerContext ledger, final Path data, final DiskLimits limits) {
        super(host, durability);
        this.ledger = ledger;
        this.data = data;
        this.clock = new ClockWatch(super.status(), LOG::warn);
        this.tables = new TableWatch(ledger.remembersAll(), LOG::warn);
        this.books = new BooksWatch(host, data);
        this.disk = data == null ? null : new DiskWatch(data, limits);
        if (disk != null) {
            disk.look();
            host.readOnly(disk::isBelowReserve);
        }
    }

    /**
     * Cuts the day automatically from now on. A standalone node makes the cuts that it has missed before this returns, so call it
     * before the node takes payments.
     *
     * @param schedule null = there is none
     */
    public final void cutDays(final DayCutSchedule schedule) {
        if (schedule != null) {
            LOG.info("The day is cut at {}", schedule);
            dayCut = new DayCutWatch(this, InstantSource.system(), schedule, this::sendsOwnCommands, LOG::warn);
            if (isStandalone()) {
                dayCut.lookAndWait();
            }
        }
    }

    private boolean sendsOwnCommands() {
        return leads() && isInService() && !host().lineage().isClosed();
    }

    /** Seconds since the oldest day-cut that the schedule asks for and that is not made; 0 = there is none. Any thread. */
    public final double dayCutLateS() {
        return dayCut == null ? 0 : dayCut.lateS();
    }

    /**
     * Does the periodic work, and logs changes. Call it several times a second.
     *
     * @param refusals requests that the ports have refused as overloaded
     */
    public void look(final long refusals) {
        if (disk != null) {
            disk.look();
        }
        final LedgerProgress.Reading reading = status().ledger();
        service.onDisk(fullDisk());
        service.onBookDate(reading.bookDate());
        service.onRefusals(status().overloaded() + refusals, System.nanoTime());
        clock.look();
        if (dayCut != null) {
            dayCut.look();
        }
        books.look(isInService(), System.nanoTime());
        tables.look(reading);
        if (isInService()) { // before that, a member replays commands of earlier rules
            service.onRules(reading.rules());
            if (sendsOwnCommands() && !isReadOnly()) {
                expiries.look(reading.sequence());
            }
        }
    }

    /** Notes which work does not move, so that the node is not ready; null = none. Any thread. */
    public void standstill(final String fault) {
        standstill = fault;
    }

    @Override
    public String obstacle() {
        final String fault = standstill;
        return fault == null && isWarming ? WARMING : fault;
    }

    /** Notes whether the node warms up. It does all its work meanwhile, but does not say that it is ready. */
    public void warming(final boolean value) {
        isWarming = value;
    }

    @Override
    public boolean mayHaveOldRules() {
        return !isStandalone() && !isInService();
    }

    /** Whether the node is ready, or only warms up. */
    public boolean isInService() {
        final String obstacle = obstacle();
        return obstacle == null || obstacle.equals(WARMING);
    }

    /** Owner of the almost full disk that makes this node read-only; null = it is not read-only. Any thread. */
    public String fullDisk() {
        return disk != null && disk.isBelowReserve() ? data.toString() : null;
    }

    /** Returns true if this node refuses payments although its books are open. Any thread. */
    public boolean isReadOnly() {
        return fullDisk() != null;
    }

    /** Capacity of the ledger, and its rules for remembering ids, read-only. */
    public final LedgerContext ledger() {
        return ledger;
    }

    /** Directory of the node; null = it keeps nothing on disk. */
    public final Path data() {
        return data;
    }

    /** Watch of the node's disk; null = it keeps nothing on disk. */
    public final DiskWatch disk() {
        return disk;
    }

    @Override
    public abstract void close();
}

package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;

/** Scenario {@code transfer}: money moves between two accounts at once. A payment with legs is a chain of such transfers. */
public final class Transfers implements Workload {
    private final Ids ids;
    private final Pairs pairs;
    private final Frames transfers;
    private final Frames linked;
    private final int legs;

    /**
     * The load of one driver.
     *
     * @param population who pays whom
     * @param kind       kind of the ids
     * @param seed       seed of the run and its phase
     * @param driver     number of the driver, from 0
     */
    public Transfers(final Population population, final IdKind kind, final long seed, final int driver) {
        this(population, kind, seed, driver, 1);
    }

    /** The load of one driver, with a number of legs in each payment. */
    public Transfers(final Population population, final IdKind kind, final long seed, final int driver, final int legs) {
        this.legs = legs;
        this.ids = new Ids(kind, seed, driver);
        this.pairs = new Pairs(population, new SplitMix(seed + driver));
        this.transfers = new Frames(Operation.TRANSFER, ids);
        this.linked = new Frames(Operation.TRANSFER, TransferFlags.LINKED, 0, ids);
    }

    @Override
    public int atOnce() {
        return legs;
    }

    @Override
    public int fill(final CommandBatch batch, final Flight flight, final int count) {
        ids.startBatch();
        final int payments = count / legs;
        for (int i = 0; i < payments; i++) {
            pairs.next();
            final int amount = pairs.amount(); // of all legs, because the Java client tells only one amount for a payment
            for (int leg = 1; leg < legs; leg++) {
                linked.addPosting(batch, pairs.debit(), pairs.credit(), amount);
                pairs.next();
            }
            transfers.addPosting(batch, pairs.debit(), pairs.credit(), amount);
        }
        return payments * legs;
    }
}

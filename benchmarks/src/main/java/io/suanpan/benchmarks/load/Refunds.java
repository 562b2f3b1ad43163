package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;

/** Refunds of random payments of the past, each for all that is left. For one driver. */
public final class Refunds implements Workload {
    private final SampledTransfers past;
    private final Frames refunds;
    private final Ids ids;
    private final SplitMix random;

    private int samples;

    /**
     * Prepares refunds.
     *
     * @param past    payments
     * @param kind    kind of the refunds' own ids
     * @param seed    seed of the run and its phase
     */
    public Refunds(final SampledTransfers past, final IdKind kind, final long seed) {
        this.past = past;
        this.ids = new Ids(kind, seed, Short.MAX_VALUE);
        this.refunds = new Frames(Operation.REFUND, ids);
        this.random = new SplitMix(seed);
    }

    /** Refunds only so many of the remembered payments from now on, the oldest ones. Call it while no driver runs. */
    public Refunds among(final int oldest) {
        samples = oldest;
        return this;
    }

    @Override
    public int fill(final CommandBatch batch, final Flight flight, final int count) {
        ids.startBatch();
        for (int i = 0; i < count; i++) {
            final int sample = random.below(samples);
            refunds.addReferring(batch, past.idLo(sample), past.idHi(sample));
        }
        return count;
    }
}

package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;

/** Engine that is measured, or a stand-in when a test checks the benchmark itself. */
public interface Target extends Submitter, AutoCloseable {
    /** Makes targets. */
    @FunctionalInterface
    interface Factory {
        /**
         * Opens a target.
         *
         * @param context settings of the engine
         * @return running target
         */
        Target open(SuanpanContext context);
    }

    /**
     * Opens an engine as a target.
     *
     * @param context settings of the engine
     * @return running target
     */
    static Target engine(final SuanpanContext context) {
        return of(Suanpan.open(context));
    }

    /**
     * Makes a target of an open engine.
     *
     * @param suanpan engine, which the target closes
     */
    static Target of(final Suanpan suanpan) {
        return new Target() {
            @Override
            public Submission submit(final CommandBatch batch, final ResultHandler handler) {
                return suanpan.submit(batch, handler);
            }

            @Override
            public SuanpanStatus status() {
                return suanpan.status();
            }

            @Override
            public LedgerMemory memory() {
                return suanpan.memory();
            }

            @Override
            public void close() {
                suanpan.close();
            }
        };
    }

    /** Entrance for the clients of the warm-up and the measurement. All other phases use the target itself. */
    default Submitter clients() {
        return this;
    }

    /** Counters of the engine. */
    SuanpanStatus status();

    /** Memory of the tables, in bytes. */
    LedgerMemory memory();

    /**
     * Called when the measured period begins or ends, so that a remote target can record its state.
     *
     * @param begins true = it begins; false = it ends
     */
    default void onMeasuring(final boolean begins) {
        // The engine runs in this process, which is already measured.
    }

    /** Use of the stages of another process since the last call. Call it while there is no load, which it would disturb. */
    default StageMeter.Use stages() {
        return StageMeter.Use.UNKNOWN;
    }

    @Override
    void close();
}

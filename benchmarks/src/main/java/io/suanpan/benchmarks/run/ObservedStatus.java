package io.suanpan.benchmarks.run;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.ring.LedgerProgress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;

/**
 * Status of a target that is not an engine in this process, as far as the benchmark can see it.
 *
 * @param running  tells whether it accepts commands
 * @param progress reads its sequence and its number of transfers
 */
public record ObservedStatus(BooleanSupplier running, Probe progress) implements SuanpanStatus {
    /** Asks a target for its progress. */
    @FunctionalInterface
    public interface Probe {
        /** Returns what is known; the rest is 0. */
        LedgerProgress.Reading read() throws IOException;
    }

    @Override
    public boolean isRunning() {
        return running.getAsBoolean();
    }

    /** Always null: faults arrive as unknown outcomes. */
    @Override
    public Throwable fault() {
        return null;
    }

    @Override
    public LedgerProgress.Reading ledger() {
        try {
            return progress.read();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.run.ObservedStatus;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;

/** Redis or PostgreSQL in the place of a node, with the same clients, payments and checks. */
public final class RivalTarget implements Target {
    private static final LedgerMemory ELSEWHERE = new LedgerMemory(0, 0, 0, 0);

    private final Rival rival;
    private final Callers callers;

    private RivalTarget(final Rival rival) {
        this.rival = rival;
        this.callers = new Callers(rival::connect);
    }

    /**
     * Starts the database that the settings name.
     *
     * @param settings settings of the run, with an empty directory
     */
    public static Target open(final RunSettings settings) {
        try {
            return new RivalTarget(settings.engine().equals(RunSettings.REDIS)
                ? new Redis(settings.directory(), settings.population().accounts()) : new Postgres(settings.directory()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return callers.submit(batch, handler);
    }

    @Override
    public SuanpanStatus status() {
        return new ObservedStatus(rival::isRunning, () -> LedgerProgress.Reading.of(0, 0, Math.toIntExact(rival.transfers())));
    }

    @Override
    public LedgerMemory memory() {
        return ELSEWHERE;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(callers, rival);
    }
}

package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.function.Supplier;

/** Engine in this process. */
public final class EngineTarget implements Target {
    private final StageMeter stages;
    private final Suanpan engine;

    /** Opens an engine with its log and history. */
    public EngineTarget(final RunSettings settings, final LogSource logs) {
        this(settings.engine(logs), settings.forceDelayNs());
    }

    EngineTarget(final SuanpanContext context, final long forceDelayNs) {
        this.stages = new StageMeter(context.commandLog(), forceDelayNs, System::nanoTime);
        this.engine = Suanpan.open(context.commandLog(stages));
    }

    Suanpan engine() {
        return engine;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return engine.submit(batch, handler);
    }

    @Override
    public boolean isRunning() {
        return engine.status().isRunning();
    }

    @Override
    public State state() {
        return new State(engine.status().digestSequence(), engine.status().transfers(), engine.status().digest());
    }

    @Override
    public LedgerMemory memory() {
        return engine.memory();
    }

    @Override
    public Supplier<StageMeter.Use> meterStages() {
        return stages.start();
    }

    @Override
    public void close() {
        engine.close();
    }
}

package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.GcPauses;
import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.log.Durability;

/**
 * Benchmark run. It opens the accounts, fills the tables, warms up, measures, and then checks that all results were
 * right. For one use, by one thread.
 */
public final class BenchRun {
    private final RunSettings settings;
    private final Target.Factory targets;
    private final LogSource logs;
    private final Progress progress;
    private final Report report;
    private final Audit audit;

    /**
     * Prepares a run.
     *
     * @param settings settings of the run
     * @param targets  opens the engine to measure
     * @param logs     opens its log
     * @param progress receives the progress
     */
    public BenchRun(
        final RunSettings settings, final Target.Factory targets, final LogSource logs, final Progress progress) {
        this.settings = settings;
        this.targets = targets;
        this.logs = logs;
        this.progress = progress;
        this.report = settings.report(settings.scenario().toString());
        this.audit = new Audit(report, settings.population(), settings.members() > 0 || settings.history() || settings.via() != null);
    }

    /**
     * Runs the benchmark.
     *
     * @return report, valid or not
     * @throws InterruptedException while waiting for the load
     */
    public Report run() throws InterruptedException {
        final long sequence = runLive();
        JournalFigures journal = JournalFigures.NONE;
        if (settings.durability() != Durability.MEMORY && !settings.isRival()) {
            final ReadBack back = ReadBack.of(settings, logs, progress, sequence);
            audit.checkJournal(back);
            journal = back.figures();
        }
        journal.addTo(report);
        if (settings.history()) {
            report.put("history_bytes_per_command", (double) RunHistory.bytes(settings.historyDirectory()) / sequence);
        }
        return report;
    }

    /** Does everything that needs the engine, and returns its last sequence. Then the engine and its tables are garbage. */
    private long runLive() throws InterruptedException {
        final SuanpanContext engine = settings.engine(logs);
        final StageMeter stages = new StageMeter(engine.commandLog(), settings.forceDelayNs(), System::nanoTime);
        try (GcPauses pauses = new GcPauses(); Target target = targets.open(engine.commandLog(stages))) {
            final Phases phases = new Phases(settings, target, audit, progress);
            phases.openAccounts();
            phases.fillTables();
            System.gc();
            final Surveyor surveyor = new Surveyor(settings, progress);
            final Yardsticks before = settings.yardsticks() ? surveyor.survey() : null;
            phases.warmUp(pauses); // after the yardsticks, whose code makes the compiler begin again
            if (settings.search() == null) {
                phases.measure(pauses, stages, settings.shape(), settings.seconds()).addTo(report);
            } else {
                phases.search(pauses, stages, report);
            }
            (settings.yardsticks() ? Yardsticks.sum(before, surveyor.survey()) : surveyor.glance()).addTo(report);
            phases.readBooks();
            report.put("warmup_seconds", phases.warmupSeconds()).put("steady", phases.steady());
            addMemory(target.memory());
            return target.status().digestSequence();
        }
    }

    private void addMemory(final LedgerMemory memory) {
        report.put("memory_bytes", memory.totalBytes() + (long) settings.ringCommands() * (CommandFrame.BYTES + ResultFrame.BYTES))
            .put("bytes_per_account", (double) memory.accountBytes() / settings.population().accounts())
            .put("bytes_per_transfer", (double) memory.transferBytes() / settings.retained());
    }
}

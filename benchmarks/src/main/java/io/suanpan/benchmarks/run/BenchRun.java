package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.log.Durability;
import java.io.IOException;

/** Benchmark run. It opens the accounts, fills the tables, warms up, measures, and then checks that all results were right. */
public final class BenchRun extends LoadRun {
    private BenchRun(final RunSettings settings, final Progress progress) {
        super(settings, progress, settings.scenario().toString(), settings.members() > 0 || settings.history() || settings.via() != null);
    }

    /** Runs the benchmark on the calling thread, and returns its report, valid or not. */
    public static Report run(final RunSettings settings, final Target.Factory targets, final LogSource logs, final Progress progress)
        throws IOException, InterruptedException {
        return new BenchRun(settings, progress).run(targets, logs);
    }

    private Report run(final Target.Factory targets, final LogSource logs) throws IOException, InterruptedException {
        final long sequence = runLive(targets.open(settings, logs));
        final ReadBack back = new ReadBack();
        if (settings.durability() != Durability.MEMORY && !settings.isRival()) {
            back.run(settings, logs, progress, sequence, audit);
        }
        back.addTo(report);
        if (settings.history()) {
            report.put("history_bytes_per_command", (double) HistoryFiles.bytes(settings.historyDirectory()) / sequence);
        }
        return report;
    }

    /** Does everything that needs the target, closes it, and returns its last sequence. Then its tables are garbage. */
    private long runLive(final Target target) throws IOException, InterruptedException {
        try (target) {
            final Phases phases = begin(target);
            final Yardsticks yardsticks = new Yardsticks(settings, progress);
            phases.fillTables();
            if (settings.yardsticks()) {
                yardsticks.measure();
            }
            phases.warmUp(report); // after the yardsticks, whose code makes the compiler begin again
            measure(phases);
            yardsticks.measure();
            yardsticks.addTo(report);
            phases.readBooks();
            target.check(report);

            final LedgerMemory memory = target.memory();
            report.put("memory_bytes", memory.totalBytes() + (long) settings.ringCommands() * (CommandFrame.BYTES + ResultFrame.BYTES))
                .put("bytes_per_account", (double) memory.accountBytes() / settings.population().accounts())
                .put("bytes_per_transfer", (double) memory.transferBytes() / settings.retained());
            return target.state().sequence();
        }
    }
}

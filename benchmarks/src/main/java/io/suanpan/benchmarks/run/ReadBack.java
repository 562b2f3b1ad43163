package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.log.CommandLog;

/** Reads the journal of a run into a new ledger, after the run. For one use. */
final class ReadBack {
    private static final int PROGRESS_MASK = 0xFFF;

    private long entries;
    private long commands;
    private long bytes;
    private double seconds = 1;

    /** Replays and audits the journal, which should end at a sequence. */
    void run(final RunSettings settings, final LogSource logs, final Progress progress, final long sequence, final Audit audit) {
        final Ledger ledger = new Ledger(settings.ledger());
        final LedgerReplay replay = new LedgerReplay(ledger);
        final long start = System.nanoTime();
        try (CommandLog log = logs.open(settings, (documents, last, readBytes, totalBytes) -> bytes = readBytes)) {
            log.replay(0, (frames, digestSequence, digest, bookDate) -> {
                replay.onEntry(frames, digestSequence, digest, bookDate);
                commands += frames.count();
                if ((++entries & PROGRESS_MASK) == 0) {
                    progress.onProgress("replaying the journal", (double) commands / sequence, "");
                }
            });
        } catch (final RuntimeException e) {
            audit.failReplay(e);
            return;
        }
        seconds = (System.nanoTime() - start) / 1e9;
        audit.checkJournal(commands, ledger.digest());
    }

    /** Adds the figures to a report; 0 if nothing was read. */
    void addTo(final Report report) {
        report.put("bytes_per_command", commands == 0 ? 0 : (double) bytes / commands).put("journal_entries", entries)
            .put("replay_tps", commands / seconds);
    }
}

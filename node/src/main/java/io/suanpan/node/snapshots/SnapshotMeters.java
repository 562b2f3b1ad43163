package io.suanpan.node.snapshots;

import io.suanpan.http.Meter;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotPhase;
import io.suanpan.standalone.compose.JournalTrim;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/** Metrics of snapshots. */
public final class SnapshotMeters {
    private static final double MS_PER_S = 1e3;

    private SnapshotMeters() {}

    /** Metrics of the archiving and deletion of journal files. */
    public static List<Meter> of(final JournalTrim trim) {
        return List.of(
            Meter.counter("suanpan_journal_archived_files_total", "Archived journal files.", trim::archived),
            Meter.gauge("suanpan_journal_archive_lag_seconds", "Age of the oldest command that the archive lacks; 0 = there is no archive.",
                () -> trim.lagMs() / MS_PER_S),
            Meter.gauge("suanpan_journal_archive_after_seconds", "The setting journal.archive-after; 0 = no bound, or no archive.",
                () -> trim.archiveAfterMs() / MS_PER_S),
            Meter.counter("suanpan_journal_trim_failures_total", "Failed attempts to archive or delete journal files.",
                trim::failures));
    }

    /** Metrics of a node's snapshots. */
    public static List<Meter> of(final Snapshotter snapshotter) {
        return List.of(
            Meter.counter("suanpan_snapshots_taken_total", "Snapshots taken.", () -> snapshotter.status().taken()),
            Meter.counter("suanpan_snapshots_gave_up_total", "Snapshots given up because the ledger changed too much meanwhile.",
                () -> snapshotter.status().gaveUp()),
            Meter.counter("suanpan_snapshots_failed_total", "Snapshots that could not be written.",
                () -> snapshotter.status().failed()),
            Meter.gauge("suanpan_snapshot_under_way", "1 while the node takes a snapshot.",
                () -> snapshotter.status().phase() == SnapshotPhase.ENDED ? 0 : 1),
            Meter.gauge("suanpan_snapshot_last_sequence", "Sequence of the last snapshot since the start; 0 = none.",
                () -> ofLast(snapshotter, last -> last.facts().sequence())),
            Meter.gauge("suanpan_snapshot_last_seconds", "Duration of the last snapshot since the start.",
                () -> ofLast(snapshotter, last -> last.tookMs() / MS_PER_S)),
            Meter.gauge("suanpan_snapshot_last_bytes", "Bytes of the last snapshot since the start.",
                () -> ofLast(snapshotter, SnapshotOutcome::bytes)));
    }

    /** Time of the newest snapshot, also of one from before the start: milliseconds since 1970; 0 = there is none. */
    public static LongSupplier newestMs(final Snapshotter snapshotter, final SnapshotCatalog catalog) {
        final long beforeMs = catalog.list().stream().filter(entry -> entry.fault() == null)
            .mapToLong(entry -> entry.header().facts().takenAtMs()).findFirst().orElse(0);
        return () -> Math.max(beforeMs, (long) ofLast(snapshotter, last -> last.facts().takenAtMs()));
    }

    private static double ofLast(final Snapshotter snapshotter, final ToDoubleFunction<SnapshotOutcome> figure) {
        final SnapshotOutcome last = snapshotter.status().lastTaken();
        return last == null ? 0 : figure.applyAsDouble(last);
    }
}

package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sort.SortedLines;

/** Receiver of the progress of a reconciliation. */
@FunctionalInterface
public interface ReconcileProgress extends SortedLines.Progress {
    /** Shows nothing. */
    ReconcileProgress NONE = (task, rows, part, whole) -> {};
}

package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sort.SortedLines;

/** Receiver of the progress of a reconciliation. */
@FunctionalInterface
public interface ReconcileProgress extends SortedLines.Progress {
    /** Shows nothing. */
    ReconcileProgress NONE = (task, rows, part, whole) -> {};

    /**
     * Reports the progress of a task.
     *
     * @param task  name of the task
     * @param rows  rows so far
     * @param part  completed part: bytes, or the same rows
     * @param whole size of the task, in the same unit as {@code part}
     */
    @Override
    void onProgress(String task, long rows, long part, long whole);
}

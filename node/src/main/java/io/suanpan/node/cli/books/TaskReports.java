package io.suanpan.node.cli.books;

import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.node.compose.ProgressReport;

/**
 * Progress of several tasks, one after the other, each as a {@link ProgressReport}. Reads the clock only every few
 * thousand rows.
 */
final class TaskReports implements ReconcileProgress, AutoCloseable {
    private static final long MASK = (1 << 12) - 1;

    private final boolean interactive;
    private String current = "";
    private ProgressReport report;

    TaskReports(final boolean interactive) {
        this.interactive = interactive;
    }

    @Override
    public void onProgress(final String task, final long rows, final long part, final long whole) {
        if ((rows & MASK) != 0) {
            return;
        }
        if (!task.equals(current)) {
            close();
            current = task;
            report = ProgressReport.ofRows(task, interactive);
        }
        report.onProgress(0, rows, part, whole);
    }

    @Override
    public void close() {
        end();
    }

    /** Ends the report of the current task, so that another one can have the terminal. */
    void end() {
        if (report != null) {
            report.close();
            report = null;
            current = "";
        }
    }
}

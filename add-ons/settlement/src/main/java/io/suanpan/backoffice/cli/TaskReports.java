package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.node.compose.ProgressReport;

/**
 * Progress of several tasks, one after the other, each as a {@link ProgressReport}. Reads the clock only every few
 * thousand rows.
 */
public final class TaskReports implements ReconcileProgress, AutoCloseable {
    private static final long STEP = 1 << 12;

    private final boolean interactive;
    private String current = "";
    private ProgressReport report;
    private long shownRows;

    public TaskReports(final boolean interactive) {
        this.interactive = interactive;
    }

    @Override
    public void onProgress(final String task, final long rows, final long part, final long whole) {
        if (Math.abs(rows - (task.equals(current) ? shownRows : 0)) < STEP) {
            return;
        }
        if (!task.equals(current)) {
            close();
            current = task;
            report = rows == part ? ProgressReport.ofThings(task, "rows", interactive) : ProgressReport.ofRows(task, interactive);
        }
        shownRows = rows;
        report.onProgress(0, rows, part, whole);
    }

    @Override
    public void close() {
        end();
    }

    /** Ends the report of the current task, so that another one can have the terminal. */
    public void end() {
        if (report != null) {
            report.close();
            report = null;
            current = "";
        }
    }
}

package io.suanpan.node.cli.opening;

import io.suanpan.client.ImportListener;
import io.suanpan.client.ImportReport;
import io.suanpan.input.file.BadInputException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.util.List;

/** Progress, faults and report of an import, for people or as lines of JSON. One thread. */
final class ImportOutput implements ImportListener, AutoCloseable {
    private final String file;
    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean isJson;
    private final boolean isInteractive;
    private ProgressReport progress;
    /** Null while the file is read. */
    private Step step;

    ImportOutput(final String file, final PrintWriter out, final PrintWriter err, final boolean isJson, final boolean isInteractive) {
        this.file = file;
        this.out = out;
        this.err = err;
        this.isJson = isJson;
        this.isInteractive = isInteractive;
        this.progress = ProgressReport.ofRows("checking", isInteractive);
    }

    void onRead(final long rows, final long bytes, final long totalBytes) {
        progress.onProgress(0, rows, bytes, totalBytes);
    }

    @Override
    public void onProgress(final Step now, final long done, final long all) {
        if (now != step) {
            step = now;
            progress.close();
            progress = ProgressReport.ofThings(now == Step.BOOKING ? "booking" : "comparing", "wallets", isInteractive);
        }
        progress.onProgress(0, done, done, all);
    }

    @Override
    public void onFault(final long line, final String text) {
        if (isJson) {
            out.println(new JsonBytes(256).startObject().name("line").plain(line).name("fault").escaped(text).endObject());
        } else {
            err.println(file + ": " + (line == 0 ? "" : place(line) + ": ") + text);
        }
    }

    @Override
    public String place(final long line) {
        return "line " + line;
    }

    @Override
    public void close() {
        progress.close();
    }

    void print(final ImportReport report, final boolean isDry, final List<String> ignored) {
        if (!isJson) {
            if (!ignored.isEmpty()) {
                err.println(file + ": ignored columns: " + String.join(", ", ignored.stream().map(BadInputException::quote).toList()));
            }
            out.println(report);
            return;
        }
        final String outcome = report.faults() > 0 ? "refused" : isDry ? "checked" : report.differences() > 0 ? "different" : "imported";
        final JsonBytes json = new JsonBytes(512).startObject().name("outcome").text(outcome).name("wallets").plain(report.wallets())
            .name("total").plain(report.total()).name("faults").plain(report.faults()).name("due").plain(report.due())
            .name("due_total").plain(report.dueTotal()).name("booked").plain(report.booked()).name("booked_total")
            .plain(report.bookedTotal()).name("equal").plain(report.equal()).name("moved").plain(report.moved())
            .name("kept").plain(report.kept()).name("differences").plain(report.differences()).name("ignored_columns").startArray();
        ignored.forEach(json::escaped);
        out.println(json.endArray().endObject());
    }
}

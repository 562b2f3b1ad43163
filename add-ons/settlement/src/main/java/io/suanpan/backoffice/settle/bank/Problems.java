package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.engine.file.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Problems of a run or of a bank's answer: their number, the first ones for the report, and all of them in a file if one is named. */
public final class Problems implements Closeable {
    private static final int SHOWN = 10;

    private final Path path;
    private final List<String> first = new ArrayList<>();
    private long count;
    private WholeFile file;
    private Sheet sheet;

    /** The file is created for the first problem; null = there is none. */
    public Problems(final Path path) {
        this.path = path;
    }

    public void add(final String subject, final String problem) throws IOException {
        if (count++ < SHOWN) {
            first.add(subject + ": " + problem);
        }
        if (path != null && file == null) {
            DurableFiles.createDirectories(path.toAbsolutePath().getParent());
            file = new WholeFile(path);
            sheet = SheetFormat.CSV.open(file.stream(), "problems", List.of("subject", "problem"));
        }
        if (sheet != null) {
            sheet.text(subject).text(problem).endRow();
        }
    }

    public long count() {
        return count;
    }

    public List<String> first() {
        return List.copyOf(first);
    }

    public void finish() throws IOException {
        if (file != null) {
            sheet.finish();
            file.complete();
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}

package io.suanpan.backoffice.reconcile;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.TotalRows;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Adds order numbers to postings, from a file of the gateway that maps transfers to numbers. Both sides are sorted by
 * transfer and read in parallel. The file may have more transfers than the export, and duplicate lines; two numbers for
 * one transfer are refused.
 */
final class KeyRegistry implements Closeable {
    private static final String TRANSFER = "transfer_id";
    private static final String NUMBER = "merchant_order_no";
    private static final char TAB = '\t';

    private final ReconcileSettings context;
    private final SortedLines postings;
    private final SortedLines lines;

    KeyRegistry(final ReconcileSettings context) {
        this.context = context;
        this.postings = context.sortedLines();
        this.lines = context.sortedLines();
    }

    /** Adds a posting that needs a number. */
    void add(final Id128 transferId, final Row row) throws IOException {
        postings.add(OrderNumber.hex(transferId) + TAB + row.line());
    }

    /** Reads the file and passes on every posting, with its number and key. */
    void join(final ReconcileProgress progress, final Partitions out) throws IOException {
        postings.sort("sorting our postings by transfer", progress);
        read(progress);
        lines.sort("sorting the registry", progress);
        String line = lines.next();
        for (String posting = postings.next(); posting != null; posting = postings.next()) {
            final String id = id(posting);
            while (line != null && id(line).compareTo(id) < 0) {
                line = nextLine(line);
            }
            final Row row = Row.ofLine(posting.substring(id.length() + 1));
            out.addOurs(line == null || !id(line).equals(id) ? unknown(row) : known(row, line));
        }
        while (line != null) {
            line = nextLine(line);
        }
    }

    private void read(final ReconcileProgress progress) throws IOException {
        try (InputFile text = InputFile.open(context.keys().registry())) {
            final CsvTable table = CsvTable.open(text, List.of(TRANSFER, NUMBER));
            final int transfer = table.column(TRANSFER);
            final int number = table.column(NUMBER);
            long rows = 0;
            for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord(), rows++) {
                if (TotalRows.isTotal(record, transfer)) {
                    continue;
                }
                final Id128 id = OrderNumber.ofText(table.cells(record).text(transfer));
                if (id == null) {
                    throw table.cells().bad(transfer, "must be the id of a transfer");
                }
                lines.add(OrderNumber.hex(id) + TAB + table.cells().requiredNumber(number));
                progress.onProgress("reading the registry", rows, text.bytes(), text.totalBytes());
            }
        }
    }

    private String nextLine(final String line) throws IOException {
        final String next = lines.next();
        if (next != null && id(next).equals(id(line)) && !next.equals(line)) {
            throw new BadInputException(context.keys().registry() + ": transfer " + OrderNumber.ofHex(id(line))
                + " has two numbers: " + line.substring(id(line).length() + 1) + " and " + next.substring(id(next).length() + 1));
        }
        return next;
    }

    private static String id(final String line) {
        return line.substring(0, line.indexOf(TAB));
    }

    private Row known(final Row row, final String line) {
        final String number = line.substring(line.indexOf(TAB) + 1);
        return row.withKey(context.keys().keyOf(number), number);
    }

    /** Row for a transfer that the registry does not have. Its key matches no number. */
    private static Row unknown(final Row row) {
        return row.withKey(Row.noKey(row.place()), "");
    }

    @Override
    public void close() throws IOException {
        try (lines) {
            postings.close();
        }
    }
}

package io.suanpan.backoffice.reconcile;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.export.PostingLine;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvRecords;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads one of our exports and selects the lines of the channel's account that a bill can contain. A debit of the
 * account is a payment; a refund or reversal to its credit is a refund. A hold is a pending payment, and a released
 * hold is a failed one. Settlements, costs, corrections and other codes are counted and skipped.
 */
final class OurExport {
    private static final int SEQUENCE = column("sequence");
    private static final int TIMESTAMP = column("timestamp");
    private static final int TRANSFER_ID = column("transfer_id");
    private static final int REFERENCE_ID = column("reference_id");
    private static final int KIND = column("kind");
    private static final int USER_DATA_128 = column("user_data_128");
    private static final int USER_DATA_64 = column("user_data_64");
    private static final int LEDGER = column("ledger");
    private static final int CODE = column("code");
    private static final int ACCOUNT_ID = column("account_id");
    private static final int SIDE = column("side");
    private static final int AMOUNT = column("amount");
    private static final int VERSION = column("version");
    private static final int REFERENCE = column("reference");
    private static final int SCOPE = column("scope");
    private static final int ORDER_NUMBER = column("order_number");
    private static final String DEBIT = "debit";
    private static final Map<String, OrderEvent.Kind> STEPS = Stream.of(OrderEvent.Kind.values())
        .collect(Collectors.toMap(OrderEvent.Kind::text, step -> step));

    private final ReconcileSettings context;
    private final Bill bill;
    private final Listener listener;
    private final Cells cells;
    private final InputFile text;
    private final boolean hasReferences;
    /** -1 = the export is of a release without orders. */
    private final int stepNumber;
    private final int orderCall;
    /** -1 = it is of a release without the facts of channels. */
    private final int orderStep;
    private long notCompared;

    /** Receiver of rows, each with the id of its transfer. */
    @FunctionalInterface
    interface Listener {
        void onRow(Id128 transferId, Row row) throws IOException;
    }

    private OurExport(final ReconcileSettings context, final Bill bill, final InputFile text, final List<String> header,
        final Listener listener) {
        this.context = context;
        this.bill = bill;
        this.listener = listener;
        this.text = text;
        this.cells = new Cells(text.name(), PostingLine.columns(header.size()));
        this.hasReferences = REFERENCE < header.size();
        this.stepNumber = header.indexOf("step_number");
        this.orderCall = header.indexOf("order_call");
        this.orderStep = header.indexOf("order_step");
        cells.requireHeader(1, header);
    }

    private static int column(final String name) {
        return PostingLine.COLUMNS.indexOf(name);
    }

    /** Reads an export to its end. Returns how many lines of the account were left out. */
    static long read(final ReconcileSettings context, final Bill bill, final Path file, final ReconcileProgress progress,
        final Listener listener)
        throws IOException {
        try (InputFile text = InputFile.open(file);
            CsvRecords records = CsvRecords.open(text, ',', '"', CommentStrategy.SKIP)) {
            if (!records.next()) {
                throw new BadInputException(text.name() + ": has no header" + text.reading());
            }
            final OurExport export = new OurExport(context, bill, text, records.record().getFields(), listener);
            export.readAll(records, progress);
            return export.notCompared;
        }
    }

    private void readAll(final CsvRecords records, final ReconcileProgress progress) throws IOException {
        for (long rows = 0; records.next(); rows++) {
            final CsvRecord record = records.record();
            cells.at(record.getStartingLineNumber(), record.getFields());
            if (cells.amount(ACCOUNT_ID, 0) == context.account()) {
                onLine();
            }
            progress.onProgress("reading our postings", rows, text.bytes(), text.totalBytes());
        }
    }

    private void onLine() throws IOException {
        if (cells.amount(LEDGER, 0) != context.ledger()) {
            throw cells.bad(LEDGER, "account " + context.account() + " must be in ledger " + context.ledger());
        }
        final OrderName order = orderCall < 0 || cells.text(ORDER_NUMBER).isEmpty() ? null
            : new OrderName(cells.text(SCOPE), cells.text(ORDER_NUMBER));
        final Id128 id = id(cells.text(TRANSFER_ID).isEmpty() ? REFERENCE_ID : TRANSFER_ID);
        final Row row = new Movement(id, kind(), cells.text(SIDE).equals(DEBIT), (int) cells.amount(CODE, 0), cells.amount(AMOUNT, 0),
            id(USER_DATA_128), id(USER_DATA_64).lo(), hasReferences ? cells.text(REFERENCE) : "",
            stepNumber < 0 ? "" : cells.text(stepNumber), cells.amount(TIMESTAMP, 0), cells.amount(SEQUENCE, 0), order,
            cells.amount(SEQUENCE, 0))
            .row(context, bill, cells.amount(VERSION, 0));
        if (row == null) {
            notCompared++;
        } else {
            listener.onRow(id, row);
        }
    }

    private String kind() {
        final boolean isOfDispute = orderCall >= 0 && cells.text(orderCall).contains(Movement.DISPUTE);
        final OrderEvent.Kind step = STEPS.getOrDefault(orderStep < 0 ? "" : cells.text(orderStep),
            isOfDispute ? OrderEvent.Kind.DISPUTE : null);
        return Movement.kind(PostingRole.ofStep(step, cells.text(KIND).equals("refund")), step, cells.text(KIND),
            cells.text(SIDE).equals(DEBIT));
    }

    private Id128 id(final int column) {
        final Id128 id = OrderNumber.ofText(cells.text(column));
        if (id == null) {
            throw cells.bad(column, "must be an id");
        }
        return id;
    }
}

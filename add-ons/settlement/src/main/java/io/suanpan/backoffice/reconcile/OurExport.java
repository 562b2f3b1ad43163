package io.suanpan.backoffice.reconcile;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.export.PostingLine;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.Cells;
import io.suanpan.backoffice.input.CsvRecords;
import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.postings.OrderName;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.reconcile.bill.Status;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.books.PostingRole;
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
    private final boolean usesReferences;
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
        this.usesReferences = context.keys().comparesReferences() && REFERENCE < header.size();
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
        final int code = (int) cells.amount(CODE, 0);
        final boolean debit = cells.text(SIDE).equals(DEBIT);
        final Kind kind = context.compared(kind(), debit, code, bill);
        if (kind == null) {
            notCompared++;
            return;
        }
        final Status status = kind.isDispute() ? Status.SUCCESS : status(kind(), debit);
        final Id128 carried = carried();
        final String key = carried.equals(Id128.ZERO) ? Row.noKey(cells.amount(VERSION, 0)) : OrderNumber.hex(carried);
        final String transferId = cells.text(TRANSFER_ID);
        final OrderName order = orderCall < 0 || cells.text(ORDER_NUMBER).isEmpty() ? null
            : new OrderName(cells.text(SCOPE), cells.text(ORDER_NUMBER));
        listener.onRow(carried, new Row(kind.letter() + key, status, cells.amount(AMOUNT, 0), reference(),
            transferId.isEmpty() ? cells.text(REFERENCE_ID) : transferId, cells.text(TIMESTAMP), cells.amount(SEQUENCE, 0),
            Movement.parts(context.keys(), kind, reference(), order), order != null));
    }

    /** Status of a movement of this kind and side; null = no bill contains such movements. */
    static Status status(final String kind, final boolean debit) {
        return switch (kind) {
            case "transfer", "capture" -> debit ? Status.SUCCESS : null;
            case "hold" -> debit ? Status.PENDING : null;
            case "release", "expiry" -> debit ? Status.FAILED : null;
            case "reverse" -> debit ? Status.FAILED : Status.SUCCESS;
            case "refund" -> debit ? null : Status.SUCCESS;
            case Movement.FAILED_REFUND -> debit ? Status.UNDONE : null;
            case Movement.UNDONE_SALE -> Status.UNDONE;
            default -> null;
        };
    }

    private Id128 carried() {
        return switch (context.keys().field()) {
            case USER_DATA_128 -> reference().isEmpty() ? id(USER_DATA_128) : OrderNumber.hash(reference());
            case USER_DATA_64 -> id(USER_DATA_64);
            case TRANSFER_ID, REGISTRY -> cells.text(TRANSFER_ID).isEmpty() ? id(REFERENCE_ID) : id(TRANSFER_ID);
        };
    }

    /** The number as the posting's reference has it; empty = the posting has none, or another number is compared. */
    private String reference() {
        return usesReferences ? Movement.number(kind(), cells.text(REFERENCE), stepNumber < 0 ? "" : cells.text(stepNumber), bill) : "";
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

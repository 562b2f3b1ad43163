package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.parts.Workers;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.BillRow;
import io.suanpan.input.bill.BillTotals;
import io.suanpan.input.bill.DateCheck;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * Compares our postings with a bill. Reads and checks both sides completely before it compares them. For one use.
 */
public final class Reconciliation {
    private static final int ROWS_A_REPORT = 1 << 12;

    private final ReconcileSettings context;
    private final ReconcileProgress progress;
    private final List<Match.Listener> listeners = new ArrayList<>();
    private final BillSums sums = new BillSums();
    /** Null = rows that belong to no order are only added up. */
    private CarryOver openItems;
    /** Null = the rows keep their numbers. */
    private ChannelNumbers numbers;
    private BillShare share = BillShare.ALL;
    private OrderControls controls = new OrderControls();
    private RepeatedRows repeats = new RepeatedRows(new long[0]);
    private BillTotals totals = new BillTotals(0, null, 0);
    /** Rows and bytes that the readers of the bill have reported, and the bytes of all its files. */
    private long rowsRead;
    private long bytesRead;
    private long bytesInAll;

    /**
     * Creates a reconciliation.
     *
     * @param context  settings
     * @param progress receives every row
     */
    public Reconciliation(final ReconcileSettings context, final ReconcileProgress progress) {
        this.context = context;
        this.progress = progress;
    }

    /** Also writes the differences, as a table with a header. The stream is not closed. */
    public Reconciliation differences(final OutputStream out, final SheetFormat format) throws IOException {
        listeners.add(new DifferenceFile(out, format));
        return this;
    }

    /**
     * Also writes corrections: one command in the text format per line. Nothing applies them.
     *
     * @param suspense account for unexplained amounts
     * @param out      receives the corrections; not closed
     */
    public Reconciliation corrections(final long suspense, final OutputStream out) {
        listeners.add(new CorrectionFile(context, suspense, out));
        return this;
    }

    /**
     * Also compares the differences with those of earlier dates.
     *
     * @param ofOrders  sees all rows
     * @param earlier   keeps repeats of earlier rows from matching
     * @param own       rows of the bill that no other cluster reconciles
     * @param ofChannel finds the steps of a bill that has only the channel's numbers; null = it has ours
     */
    public Reconciliation carryOver(final CarryOver carryOver, final OrderControls ofOrders, final RepeatedRows earlier,
        final BillShare own, final ChannelNumbers ofChannel) {
        listeners.add(carryOver);
        openItems = carryOver;
        controls = ofOrders;
        repeats = earlier;
        share = own;
        numbers = ofChannel;
        return this;
    }

    /**
     * Compares the CSV export of a book date with the files of a bill.
     *
     * @throws BadInputException if the export, the bill or the registry cannot be parsed
     */
    public Summary run(final Path export, final List<BillFile> files) throws IOException {
        final ExportFooter footer = ExportFooter.read(export);
        requireBookDate(export, footer);
        try (Partitions rows = new Partitions(context, null)) {
            return compare(rows, readOurs(export, files.get(0).format(), rows), footer.complete(), files);
        }
    }

    /**
     * Compares the statement of a closed book date with a bill. The settings must not have a registry.
     *
     * @param files none = that day has no bill
     */
    public Summary run(final Movement.Source statement, final Bill bill, final List<BillFile> files) throws IOException {
        try (Partitions rows = new Partitions(context, statement)) {
            final LongAdder leftOut = new LongAdder();
            statement.read(movement -> {
                final Row row = movement.row(context, bill, movement.sequence());
                if (row == null) {
                    leftOut.increment();
                    final Kind kind = context.kind(movement.kind(), movement.isDebit(), movement.code());
                    if (kind != null) {
                        sums.onPosting(kind, movement.isDebit() ? -movement.amount() : movement.amount());
                    }
                } else {
                    final Row own = movement.step().equals(Movement.PART) ? repeats.onPart(row) : row;
                    if (numbers != null && !movement.step().equals(Movement.PART) && own.moved() != 0) {
                        numbers.onOurs(own);
                    }
                    controls.onOurs(own);
                    rows.addOurs(sums.onOurs(own));
                }
            });
            return compare(rows, leftOut.sum(), true, files);
        }
    }

    private Summary compare(final Partitions rows, final long leftOut, final boolean isComplete, final List<BillFile> files)
        throws IOException {
        bytesInAll = files.stream().mapToLong(file -> file.path().toFile().length()).sum();
        Workers.run(files.size(), index -> new FileRows(rows).read(files.get(index)), file -> {
            sums.add(file.ownSums);
            totals = totals.plus(file.ownTotals);
        });
        if (!files.isEmpty()) {
            sums.onTotals(totals, files.get(0).format().decimals(Currencies.decimals(context.ledger()).orElse(0)));
        }
        if (openItems != null) {
            openItems.onSums(sums, controls);
        }
        final Set<Kind> covered = EnumSet.allOf(Kind.class);
        // With open items, a kind that the bill lacks confirms nothing.
        covered.removeIf(kind -> !BillFile.cover(files, kind) && (openItems == null || (kind != Kind.PAYMENT && kind != Kind.REFUND)));
        final Partitions.Counts counts = rows.match(covered::contains, controls, progress, match -> {
            for (final Match.Listener listener : listeners) {
                listener.onMatch(match);
            }
        });
        for (final Match.Listener listener : listeners) {
            listener.flush();
        }
        final Summary summary = new Summary(counts.tallies, isComplete, rows.ourRows() - counts.leftOut, totals, leftOut + counts.leftOut,
            counts.unsettled, sums);
        for (final Kind kind : Kind.values()) {
            if (kind.isOfOrder() && !summary.tally(MatchOutcome.EQUAL, kind).theirs().add(summary.open(kind)).equals(sums.theirs(kind))) {
                throw new IllegalStateException("the matches of the kind " + kind.text() + " do not add up to the bill's rows");
            }
        }
        return summary;
    }

    private void requireBookDate(final Path export, final ExportFooter footer) {
        final String wanted = context.bookDate() == null ? "" : context.bookDate().toString();
        if (!footer.bookDate().equals(wanted)) {
            throw new BadInputException(export + ": is of book date " + footer.bookDate() + ", not " + wanted);
        }
    }

    private long readOurs(final Path export, final Bill bill, final Partitions ours) throws IOException {
        if (context.keys().field() != KeyField.REGISTRY) {
            return OurExport.read(context, bill, export, progress, (id, row) -> ours.addOurs(row));
        }
        try (KeyRegistry registry = new KeyRegistry(context)) {
            final long leftOut = OurExport.read(context, bill, export, progress, registry::add);
            registry.join(progress, ours);
            return leftOut;
        }
    }

    private String number(final BillRow row, final InputFile text) {
        if (context.keys().byChannelNo() && row.channelNo().isEmpty()) {
            throw new BadInputException(text.name(), row.line(), "the channel's number is empty; match by the merchant's number");
        }
        return context.keys().byChannelNo() ? row.channelNo() : row.merchantNo();
    }

    private synchronized void onRead(final long moreBytes, final long moreInAll) {
        rowsRead += ROWS_A_REPORT;
        bytesRead += moreBytes;
        bytesInAll += moreInAll;
        progress.onProgress("reading the bill", rowsRead, bytesRead, bytesInAll);
    }

    /** Reader of one file of the bill, on a worker. */
    private final class FileRows {
        private final Partitions target;
        private final BillSums ownSums = new BillSums();
        /** Rows that wait for a lookup of their numbers, as the bill has them and as they are compared. */
        private final List<BillRow> waiting = new ArrayList<>();
        private final List<Row> untranslated = new ArrayList<>();
        private BillTotals ownTotals;
        private long count;
        private long ofOthers;
        private long reportedBytes;
        private long expectedBytes;

        FileRows(final Partitions target) {
            this.target = target;
        }

        FileRows read(final BillFile file) throws IOException {
            expectedBytes = file.path().toFile().length();
            try (InputFile text = file.format().open(file.path())) {
                final BillTotals all = DateCheck.read(file.format(), file.date(), text, row -> onRow(row, text));
                translate();
                ownTotals = new BillTotals(all.rows() - ofOthers, share.isFirst() ? all.fees() : null, all.ignored() + ofOthers);
            }
            return this;
        }

        private void onRow(final BillRow row, final InputFile text) {
            if (share.has(row)) {
                add(row, text);
            } else {
                ofOthers += row.kind().isOfOrder() ? 1 : 0;
                if (share.isFirst()) {
                    ownSums.onDue(row);
                }
            }
            if (++count % ROWS_A_REPORT == 0) {
                translate();
                onRead(text.bytes() - reportedBytes, text.totalBytes() - expectedBytes);
                reportedBytes = text.bytes();
                expectedBytes = text.totalBytes();
            }
        }

        /** The first rows of a file are all looked up, because they show whether the gateway has numbers of its own. */
        private void add(final BillRow row, final InputFile text) {
            if (!row.kind().isOfOrder()) {
                final boolean isItem = row.kind() == Kind.OTHER && row.amount() != 0 && openItems != null;
                add(row, isItem ? Row.of(row, Row.foreignKey(row.merchantNo() + ' ' + row.channelNo())) : null);
                return;
            }
            final Row keyed = Row.of(row, context.keys().keyOf(number(row, text)))
                .withParts(context.keys().comparesReferences() ? row.key() : KeyParts.NONE);
            if (numbers != null && (count < ROWS_A_REPORT || numbers.needsLookup(keyed))) {
                waiting.add(row);
                untranslated.add(keyed);
            } else {
                add(row, repeats.onTheirs(keyed));
            }
        }

        /** A refund that is a reversal in the books counts like a failed sale. */
        private void translate() {
            final List<Row> rows = waiting.isEmpty() ? List.of() : numbers.translate(untranslated);
            for (int i = 0; i < rows.size(); i++) {
                final BillRow row = waiting.get(i);
                add(rows.get(i).kind() == row.kind() ? row
                    : new BillRow(Kind.PAYMENT, Status.FAILED, row.amount(), row.merchantNo(), row.channelNo(), row.time(), row.line()),
                    repeats.onTheirs(rows.get(i)));
            }
            waiting.clear();
            untranslated.clear();
        }

        /** The row is null if only its sum counts. */
        private void add(final BillRow counted, final Row row) {
            ownSums.onRow(counted);
            if (row == null) {
                return;
            }
            if (openItems != null) {
                openItems.onRow(row);
            }
            controls.onTheirs(row);
            try {
                target.addTheirs(ownSums.onTheirs(row));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

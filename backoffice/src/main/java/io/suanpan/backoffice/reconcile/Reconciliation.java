package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.Currencies;
import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.BillRow;
import io.suanpan.backoffice.reconcile.bill.BillTotals;
import io.suanpan.backoffice.reconcile.bill.KeyParts;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.sheet.SheetFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares our postings with a bill. Reads and checks both sides completely before it compares them. For one use,
 * on one thread.
 */
public final class Reconciliation {
    private final ReconcileSettings context;
    private final ReconcileProgress progress;
    private final Map<Summary.Group, Summary.Tally> tallies = new HashMap<>();
    private final List<Match.Listener> listeners = new ArrayList<>();
    private final BillSums sums = new BillSums();
    /** Null = rows that belong to no order are only added up. */
    private CarryOver openItems;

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

    /** Also compares the differences with those of earlier dates. */
    public Reconciliation carryOver(final CarryOver carryOver) {
        listeners.add(carryOver);
        openItems = carryOver;
        return this;
    }

    /**
     * Compares an export with a bill.
     *
     * @param export   CSV export of the book date
     * @param bill     format of the bill
     * @param billFile file of the bill
     * @return result of the reconciliation
     * @throws IOException       if a file cannot be read or written
     * @throws BadInputException if the export, the bill or the registry cannot be parsed
     */
    public Summary run(final Path export, final Bill bill, final Path billFile) throws IOException {
        final ExportFooter footer = ExportFooter.read(export);
        requireBookDate(export, footer);
        try (SortedLines ours = context.sortedLines()) {
            return compare(ours, readOurs(export, bill, ours), footer.complete(), bill, billFile);
        }
    }

    /**
     * Compares the statement of a closed book date with a bill. The settings must not have a registry.
     *
     * @param billFile null = that day has no bill
     */
    public Summary run(final Movement.Source statement, final Bill bill, final Path billFile) throws IOException {
        try (SortedLines ours = context.sortedLines()) {
            final long[] leftOut = new long[1];
            statement.read(movement -> {
                final Row row = movement.row(context, bill);
                if (row == null) {
                    leftOut[0]++;
                    final Kind kind = context.kind(movement.kind(), movement.isDebit(), movement.code());
                    if (kind != null) {
                        sums.onPosting(kind, movement.isDebit() ? -movement.amount() : movement.amount());
                    }
                } else {
                    ours.add(row.line());
                }
            });
            return compare(ours, leftOut[0], true, bill, billFile);
        }
    }

    private Summary compare(final SortedLines ours, final long leftOut, final boolean isComplete, final Bill bill, final Path billFile)
        throws IOException {
        try (SortedLines theirs = context.sortedLines()) {
            ours.sort("sorting our postings", progress);
            final BillTotals totals = billFile == null ? new BillTotals(0, null, 0) : readTheirs(bill, billFile, theirs);
            sums.onTotals(totals, bill.decimals(Currencies.decimals(context.ledger()).orElse(0)));
            if (openItems != null) {
                openItems.onSums(sums);
            }
            theirs.sort("sorting the bill", progress);
            final Side ourSide = new Side(ours, true, context.keys().addLegs(), kind -> billFile == null || bill.covers(kind));
            final long unsettled = match(ourSide, ours, theirs);
            final Summary summary = new Summary(tallies, isComplete, ours.count() - ourSide.leftOut(), totals, leftOut + ourSide.leftOut(),
                unsettled, sums);
            for (final Kind kind : Kind.values()) {
                if (kind.isOfOrder()
                    && !summary.tally(MatchOutcome.EQUAL, kind).theirs().add(summary.open(kind)).equals(sums.theirs(kind))) {
                    throw new IllegalStateException("the matches of the kind " + kind.text() + " do not add up to the bill's rows");
                }
            }
            return summary;
        }
    }

    private void requireBookDate(final Path export, final ExportFooter footer) {
        final String wanted = context.bookDate() == null ? "" : context.bookDate().toString();
        if (!footer.bookDate().equals(wanted)) {
            throw new BadInputException(export + ": is of book date " + footer.bookDate() + ", not " + wanted);
        }
    }

    private long readOurs(final Path export, final Bill bill, final SortedLines ours) throws IOException {
        if (context.keys().field() != KeyField.REGISTRY) {
            return OurExport.read(context, bill, export, progress, (id, row) -> ours.add(row.line()));
        }
        try (KeyRegistry registry = new KeyRegistry(context)) {
            final long leftOut = OurExport.read(context, bill, export, progress, registry::add);
            registry.join(progress, ours);
            return leftOut;
        }
    }

    private BillTotals readTheirs(final Bill bill, final Path billFile, final SortedLines theirs) throws IOException {
        try (InputFile text = bill.open(billFile)) {
            return bill.read(text, row -> addTheirs(row, text, theirs));
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void addTheirs(final BillRow row, final InputFile text, final SortedLines theirs) {
        sums.onRow(row);
        try {
            if (row.kind().isOfOrder()) {
                theirs.add(Row.of(row, context.keys().keyOf(number(row, text)))
                    .withParts(context.keys().comparesReferences() ? row.key() : KeyParts.NONE).line());
            } else if (row.kind() == Kind.OTHER && row.amount() != 0 && openItems != null) {
                theirs.add(Row.of(row, Row.foreignKey(row.merchantNo() + ' ' + row.channelNo())).line());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        progress.onProgress("reading the bill", theirs.count(), text.bytes(), text.totalBytes());
    }

    private String number(final BillRow row, final InputFile text) {
        if (context.keys().byChannelNo() && row.channelNo().isEmpty()) {
            throw new BadInputException(text.name(), row.line(), "the channel's number is empty; match by the merchant's number");
        }
        return context.keys().byChannelNo() ? row.channelNo() : row.merchantNo();
    }

    /** Returns the number of unsettled holds. */
    private long match(final Side ourSide, final SortedLines ours, final SortedLines theirs) throws IOException {
        final long whole = ours.bytes() + theirs.bytes();
        final long rowBytes = whole / Math.max(1, ours.count() + theirs.count());
        final Side theirSide = new Side(theirs, false, false, kind -> true);
        final Matcher matcher = new Matcher(ourSide, theirSide, match -> {
            final Summary.Group group = new Summary.Group(match.outcome(), match.kind());
            tallies.put(group, tallies.getOrDefault(group, Summary.Tally.NONE).with(match));
            for (final Match.Listener listener : listeners) {
                listener.onMatch(match);
            }
            final long done = ourSide.rows() + theirSide.rows();
            progress.onProgress("matching", done, rowBytes * done, whole);
        });
        matcher.run();
        for (final Match.Listener listener : listeners) {
            listener.flush();
        }
        return matcher.unsettled();
    }
}

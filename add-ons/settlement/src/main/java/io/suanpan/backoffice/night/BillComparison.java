package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.BillFile;
import io.suanpan.backoffice.reconcile.BillShare;
import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.ChannelNumbers;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.PendingRows;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.Reconciliation;
import io.suanpan.backoffice.reconcile.RepeatedRows;
import io.suanpan.backoffice.reconcile.Summary;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.settle.stored.BilledSteps;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Comparison of one bill with the postings of its book date, and with the items of the date before. It writes the date's results. */
final class BillComparison implements CarryOver.Earlier {
    private static final int MOST_KEPT = 100_000;

    private final Books books;
    private final Channel channel;
    private final ChannelReconciliation reconciliation;
    private final ChannelResults results;
    private final List<Channel> siblings;
    private final LocalDate date;
    private final DayBill bill;
    private final String settings;
    private final ReconcileProgress progress;
    private final boolean skipsBills;
    /** The control total asks again. */
    private final Map<List<?>, Integer> standing = new HashMap<>();
    /** Lines of the date's {@link ChannelExceptions}. */
    private final Set<String> exceptions = Collections.synchronizedSet(new LinkedHashSet<>());

    /**
     * Prepares the first date that a reconciliation lacks.
     *
     * @param skipsBills true if an earlier run has had the channel before its present {@code first-date}
     */
    BillComparison(final Books books, final ChannelReconciliation reconciliation, final List<Channel> siblings, final DayBill bill,
        final String settings, final boolean skipsBills, final ReconcileProgress progress) {
        this.skipsBills = skipsBills;
        this.books = books;
        this.reconciliation = reconciliation;
        this.siblings = siblings;
        this.bill = bill;
        this.settings = settings;
        this.progress = progress;
        channel = reconciliation.channel();
        results = reconciliation.results();
        date = reconciliation.next();
    }

    /** Compares, and returns a line for people. Without {@code days}, it reads the account's statement. */
    String run(final DayPostings days) throws IOException {
        if (!books.since(0).isClosed(channel.account(), date)) { // asks the node that answers the statement
            throw new IOException("book date " + date + " is not closed on this node, or is before the first day-cut");
        }
        final NightDirectory directory = results.directory();
        final ItemFile.Origin origin = new ItemFile.Origin(bill.stamp(), bill.hash(), settings);
        try (WorkDirectory work = new WorkDirectory(directory.work()); ItemFile earlier = results.open(date.minusDays(1));
            ItemFile.Output open = new ItemFile.Output(results.items(date), origin)) {
            final ReconcileSettings matching = channel.settings(date, work.path());
            final ChannelTotal total = new ChannelTotal(books, channel, date);
            final PendingRows pending = new PendingRows();
            final RepeatedRows repeatedRows = RowFingerprints.before(directory, channel, date);
            final BookedNumbers booked = reconciliation.orders().numbers();
            final ChannelNumbers numbers = booked.areCompared() ? new ChannelNumbers(booked) : null;
            final CarryOver.Source before = readEarlier(earlier, numbers, item -> {
                pending.onEarlier(item);
                repeatedRows.onEarlier(item);
            });
            final CarryOver carryOver = new CarryOver(matching, channel.rules().booked(date), this, pending,
                () -> total.onEarlier(watched(before)), item -> {
                    total.onOpen(item);
                    if (!isOfSkippedBill(item)) {
                        open.add(item);
                    }
                });
            final List<BillFile> files = bill.distinct(origin.bill()).stream()
                .map(file -> new BillFile(format(), file, channel.isDated() ? date : null)).toList();
            final int misses = reconciliation.orders().keyed().misses();
            final DuplicatePayments repeats = new DuplicatePayments(channel, books, date);
            final ChannelRows rows = new ChannelRows(books, channel, siblings, date, days, repeats, total, skipsBills, progress);
            final BillShare share = channel.shops() == null ? BillShare.ALL : BillShare.read(channel.shops(), channel.cluster());
            final Summary summary = new Reconciliation(matching, progress).carryOver(carryOver, total.orders, repeatedRows, share, numbers)
                .run(rows, format(), files);
            requireWhole(files);
            total.require(summary.sums(), this);
            channel.rules().book(books, channel, date, summary.sums());
            new BillSheet(channel, directory, date).write(summary);
            writeExceptions(files, repeats, rows, reconciliation.orders().keyed().misses() > misses);
            NightDirectory.write(results.due(date), summary.sums().net() + "\n");
            RowFingerprints.write(directory, channel, date, repeatedRows);
            open.complete();
            return String.format(Locale.ROOT, "%s %s: reconciled. Rows in the bill: %,d, equal: %,d, arrived for earlier dates: %,d", date,
                channel.name(), summary.bill().rows(), summary.equal(), carryOver.arrived());
        }
    }

    @Override
    public int standing(final Kind kind, final KeyParts parts, final String number, final Id128 key, final long amount) {
        if (standing.size() == MOST_KEPT) {
            standing.clear();
        }
        return standing.computeIfAbsent(List.of(kind, parts, number, key, amount),
            _ -> reconciliation.orders().standing(kind, parts, number, key, amount, date));
    }

    /** Returns true if only the books have an item because its row is in a bill before {@code first-date}. */
    private boolean isOfSkippedBill(final OpenItem item) {
        if (!skipsBills || !item.isOnlyOurs() || item.posting() == null || !item.since().equals(date)) {
            return false;
        }
        final LocalDate row = BilledSteps.rowDate(books, Corrections.uuid(item.posting()));
        return row != null && row.isBefore(channel.firstDate());
    }

    /** Passes on the items of the date before, and returns them once more. They are translated, unless the numbers are null. */
    private CarryOver.Source readEarlier(final ItemFile earlier, final ChannelNumbers numbers, final Consumer<OpenItem> reader)
        throws IOException {
        if (numbers == null) {
            results.read(date.minusDays(1), reader);
            return () -> results.next(earlier);
        }
        try (ItemFile file = results.open(date.minusDays(1))) {
            numbers.readEarlier(() -> results.next(file), reader);
        }
        return numbers.inOrder(() -> results.next(earlier));
    }

    /** Next earlier item. A decided one stays for some time, so that a late row meets it. */
    private OpenItem watched(final CarryOver.Source earlier) throws IOException {
        OpenItem item = earlier.next();
        while (item != null && item.since().plusDays(Corrections.WATCHED_DAYS).isBefore(date)
            && new Corrections(books, channel).of(Corrections.uuid(item.id())).decides(item.owed())) {
            item = earlier.next();
        }
        return item;
    }

    private Bill format() {
        final Bill format = channel.format().bill(channel.money().currency());
        format.askAboutOtherCurrencies((order, hasOurAmount) -> {
            final boolean isOurs = !reconciliation.orders().payments(KeyParts.NONE, order).isEmpty()
                || reconciliation.orders().numbers().find(order) != null;
            if (isOurs && !hasOurAmount) {
                exceptions.add(ChannelExceptions.OTHER_CURRENCY + ' ' + order);
            }
            return isOurs;
        });
        return format;
    }

    /** A failed row is unknown if it can be that of a posting which the search has not reached. */
    private void writeExceptions(final List<BillFile> files, final DuplicatePayments repeats, final ChannelRows rows,
        final boolean hasUnknownFailures) throws IOException {
        if (files.stream().anyMatch(file -> file.format().isOpenEnded())) {
            exceptions.add(ChannelExceptions.NO_TOTALS);
        }
        if (files.stream().anyMatch(file -> file.format().hasForeignFees())) {
            exceptions.add(ChannelExceptions.FOREIGN_FEES);
        }
        if (hasUnknownFailures) {
            exceptions.add(ChannelExceptions.FAILED_ROWS);
        }
        repeats.found().forEach(reference -> exceptions.add(ChannelExceptions.REPEATS + ' ' + reference));
        if (repeats.hasGivenUp()) {
            exceptions.add(ChannelExceptions.REPEATS);
        }
        rows.unbilled(reconciliation.merchants()).forEach((code, amounts) -> exceptions.add(ChannelExceptions.UNBILLED + ' ' + code
            + amounts.entrySet().stream().map(held -> " " + held.getKey() + ' ' + held.getValue()).collect(Collectors.joining())));
        reconciliation.exceptions().write(date, exceptions);
    }

    private void requireWhole(final List<BillFile> files) throws IOException {
        if (!bill.isNoPart() && (!BillFile.cover(files, Kind.PAYMENT) || !BillFile.cover(files, Kind.REFUND))) {
            throw new BadInputException(files.getFirst().path() + ": has only payments or only refunds. Download the bill of type ALL");
        }
        for (final BillFile file : files) {
            if (file.format().isOpenEnded() && !endsWithLine(file.path()) && endsWithLine(billBefore())) {
                throw new BadInputException(file.path() + ": looks truncated: it has no totals, and ends within a line, unlike the bill "
                    + "before it. Download it again. If it is complete, add a line break at its end");
            }
        }
    }

    /** A file of the newest earlier bill that is still there; null = none is. */
    private Path billBefore() throws IOException {
        for (LocalDate day = date.minusDays(1); !day.isBefore(channel.firstDate()); day = day.minusDays(1)) {
            final List<Path> files = DayBill.of(channel, day).files();
            if (!files.isEmpty()) {
                return files.getFirst();
            }
        }
        return null;
    }

    private static boolean endsWithLine(final Path file) throws IOException {
        if (file == null) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Files.size(file) - 1);
            return in.read() == '\n';
        }
    }
}

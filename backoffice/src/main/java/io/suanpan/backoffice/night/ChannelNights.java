package io.suanpan.backoffice.night;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.Reconciliation;
import io.suanpan.backoffice.reconcile.Summary;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.Books;
import io.suanpan.client.Account;
import io.suanpan.engine.file.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Reconciliation of one channel, date after date. Each date begins with the items that the one before has left open. */
final class ChannelNights {
    private static final String NO_BILL = "none";

    private final Channel channel;
    private final Books books;
    private final NightDirectory directory;
    private final NightReport report;
    /** First date that is not reconciled. */
    private LocalDate next;
    private boolean isChecked;

    ChannelNights(final Channel channel, final Books books, final NightDirectory directory, final NightReport report) {
        this.channel = channel;
        this.books = books;
        this.directory = directory;
        this.report = report;
        next = channel.firstDate();
        while (Files.exists(file(next))) {
            next = next.plusDays(1);
        }
    }

    Channel channel() {
        return channel;
    }

    /** First date that is not reconciled. */
    LocalDate next() {
        return next;
    }

    /** Whether the results before {@link #next} are known to be those of the present bills. */
    boolean isChecked() {
        return isChecked;
    }

    /** Opens the items that are open now. */
    Backlog backlog() throws IOException {
        return new Backlog(books, directory, channel.account(), next.equals(channel.firstDate()) ? null : file(next.minusDays(1)));
    }

    /** Sums the chargebacks that were open at the end of a date, booked later or not. Each counts for all merchants of its order. */
    void addChargebacks(final LocalDate date, final Map<Long, Long> amounts) throws IOException {
        if (date.isBefore(channel.firstDate()) || !date.isBefore(next)) {
            return;
        }
        final BillOrders orders = new BillOrders(books, channel);
        try (ItemFile items = new ItemFile(file(date))) {
            items.origin();
            for (OpenItem item = items.next(); item != null; item = items.next()) {
                final long amount = item.kind() == Kind.CHARGEBACK ? -item.owed() : 0;
                if (amount > 0) {
                    orders.merchants(item.parts(), item.orderNo()).forEach(merchant -> amounts.merge(merchant, amount, Math::addExact));
                }
            }
        }
    }

    /**
     * Reconciles until a bill is missing.
     *
     * @param settled newest date to which changed settings do not apply any more
     */
    void reconcile(final LocalDate last, final LocalDate settled, final ReconcileProgress progress) throws IOException {
        final Account account = books.accounts(channel.account()).get(0);
        if (account == null || account.ledger() != channel.money().ledger()) {
            throw new BadInputException("account " + channel.account() + " must be open in ledger " + channel.money().ledger());
        }
        forgetOutdated(settled);
        isChecked = true;
        for (; !next.isAfter(last); next = next.plusDays(1)) {
            final Path bill = channel.bill().of(next);
            if (!Files.exists(bill) && !Files.exists(bill.resolveSibling(bill.getFileName() + "." + NO_BILL))) {
                report.add(NightReport.Outcome.WAITING, next + " " + channel.name() + ": waits for " + bill
                    + ". If that day has no bill, create the empty file " + bill.getFileName() + '.' + NO_BILL + " beside it");
                return;
            }
            compare(Files.exists(bill) ? bill : null, progress);
        }
    }

    /** Deletes the results from the first outdated or missing one on. Newest first, because the process can be killed. */
    private void forgetOutdated(final LocalDate settled) throws IOException {
        LocalDate outdated = channel.firstDate();
        while (outdated.isBefore(next) && !isOutdated(outdated, outdated.isAfter(settled))) {
            outdated = outdated.plusDays(1);
        }
        if (outdated.isBefore(next)) {
            report.add(NightReport.Outcome.DONE,
                outdated + " " + channel.name() + ": its bill or its settings have changed, so it is compared again");
        }
        next = outdated;
        for (LocalDate date = report.today(); !date.isBefore(outdated); date = date.minusDays(1)) {
            Files.deleteIfExists(file(date));
        }
    }

    /** A bill that was moved away has not changed. */
    private boolean isOutdated(final LocalDate date, final boolean settingsCount) throws IOException {
        final Path bill = channel.bill().of(date);
        if (!Files.exists(bill)) {
            return false;
        }
        try (ItemFile items = new ItemFile(file(date))) {
            final ItemFile.Origin origin = items.origin();
            return (!origin.stamp().equals(stamp(bill)) && !origin.bill().equals(hash(bill)))
                || (settingsCount && !origin.settings().equals(settings()));
        }
    }

    /** Null as bill = that day has none. */
    private void compare(final Path bill, final ReconcileProgress progress) throws IOException {
        final LocalDate date = next;
        if (!books.since(0).isClosed(channel.account(), date)) { // asks the node that answers the statement
            throw new IOException("book date " + date + " is not closed on this node, or is before the first day-cut");
        }
        final BillOrders orders = new BillOrders(books, channel);
        final ItemFile.Origin origin = new ItemFile.Origin(bill == null ? NO_BILL : stamp(bill), hash(bill), settings());
        try (WorkDirectory work = new WorkDirectory(directory.work()); Backlog earlier = backlog();
            ItemFile.Output open = new ItemFile.Output(file(date), origin)) {
            final ReconcileSettings settings = channel.settings(date, work.path());
            final CarryOver carryOver = new CarryOver(settings, channel.rules().booked(date), earlier, open::add)
                .knowing((parts, number, amount) -> orders.hasRefund(parts, number, amount, date));
            final Bill format = channel.format().bill(channel.money().currency(), channel.isDated() ? date : null);
            final Repeats repeats = new Repeats(channel, books, date);
            final Summary summary = new Reconciliation(settings, progress).carryOver(carryOver)
                .run(listener -> new AccountRows(books, channel.account()).movements(date, progress, repeats, listener), format, bill);
            if (bill != null && !(format.covers(Kind.PAYMENT) && format.covers(Kind.REFUND))) {
                throw new BadInputException(bill + ": has only payments or only refunds. Download the bill of type ALL");
            }
            if (format.isOpenEnded() && !endsWithLine(bill) && endsWithLine(billBefore(date))) {
                throw new BadInputException(bill + ": looks cut off: it has no totals, and ends within a line, unlike the bill before it. "
                    + "Download it again. If it is whole, add a line break at its end");
            }
            channel.rules().book(books, channel, date, summary.sums());
            new BillSheet(channel, directory, date).write(summary);
            new Doubts(channel, books, directory).write(date, format, repeats);
            open.complete();
            report.add(NightReport.Outcome.DONE,
                String.format(Locale.ROOT, "%s %s: reconciled. Rows in the bill: %,d, equal: %,d, arrived for earlier dates: %,d",
                    date, channel.name(), summary.bill().rows(), summary.equal(), carryOver.arrived()));
        }
    }

    /** Newest earlier bill that is still there; null = none is. */
    private Path billBefore(final LocalDate date) {
        return Stream.iterate(date.minusDays(1), day -> !day.isBefore(channel.firstDate()), day -> day.minusDays(1)).map(channel.bill()::of)
            .filter(Files::isRegularFile).findFirst().orElse(null);
    }

    private static boolean endsWithLine(final Path bill) throws IOException {
        if (bill == null) {
            return false;
        }
        try (InputStream in = Files.newInputStream(bill)) {
            in.skipNBytes(Files.size(bill) - 1);
            return in.read() == '\n';
        }
    }

    private Path file(final LocalDate date) {
        return directory.file(date, channel.name() + ".items.gz");
    }

    /** A restore counts as a change, because it can have lost what a bill has booked. */
    private String settings() throws IOException {
        return OrderNumber.hash(channel.essence() + books.epochNs() + hash(channel.format().map())).toString();
    }

    /** Size and time of a file, which show cheaply that it has not changed. */
    static String stamp(final Path bill) throws IOException {
        return Files.size(bill) + "@" + Files.getLastModifiedTime(bill);
    }

    private static String hash(final Path file) throws IOException {
        if (file == null) {
            return NO_BILL;
        }
        if (!Files.isRegularFile(file)) {
            throw new BadInputException(file + ": is not a file");
        }
        final MessageDigest digest = Sha256.start();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}

package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Account;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.Sha256;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Reconciliation of one channel, date by date. Each date begins with the open items of the date before. */
final class ChannelReconciliation {
    /** A bill that is later than this needs an operator. */
    private static final int PATIENCE_DAYS = 4;

    private final Channel channel;
    private final Books books;
    private final NightReport report;
    private final Merchants merchants;
    private final BillOrders orders;
    private final ChannelResults results;
    /** Items of the dates whose bills lack a file, or that have come from dates before the first. Empty = the bill is whole. */
    private final Map<LocalDate, Optional<Set<UUID>>> shown = new HashMap<>();
    private LocalDate next;
    private boolean isChecked;

    ChannelReconciliation(final Channel channel, final Books books, final NightDirectory directory, final NightReport report,
        final Merchants merchants) {
        this.channel = channel;
        this.books = books;
        this.report = report;
        this.merchants = merchants;
        orders = new BillOrders(books, channel, merchants);
        results = new ChannelResults(channel, directory);
        next = results.next();
    }

    Channel channel() {
        return channel;
    }

    /** First date that is not compared. */
    LocalDate next() {
        return next;
    }

    /** Returns true if the results before {@link #next} are known to be those of the present bills. */
    boolean isChecked() {
        return isChecked;
    }

    Merchants merchants() {
        return merchants;
    }

    BillOrders orders() {
        return orders;
    }

    ChannelResults results() {
        return results;
    }

    ChannelExceptions exceptions() {
        return new ChannelExceptions(channel, books, results.directory());
    }

    /** Passes on the items that were open at the end of a date, ended since or not. */
    void itemsOf(final LocalDate date, final Consumer<OpenItem> reader) throws IOException {
        if (date.isBefore(next)) {
            results.read(date, reader);
        }
    }

    /** Returns true if the results would show an item if it were open. A file that is gone denies no row. */
    boolean wouldShow(final UUID item, final LocalDate since) throws IOException {
        if (!shown.containsKey(since)) {
            final boolean isWhole = !since.isBefore(channel.firstDate()) && since.isBefore(next) && !hadNoPart(since);
            final Set<UUID> ids = new HashSet<>();
            if (!isWhole) {
                itemsOf(Collections.max(List.of(since, channel.firstDate())), each -> ids.add(Corrections.uuid(each.id())));
            }
            shown.put(since, isWhole ? Optional.empty() : Optional.of(ids));
        }
        return shown.get(since).map(ids -> ids.contains(item)).orElse(true);
    }

    /** Amounts that the bills of some dates leave the channel to pay. Dates that an earlier release has reconciled have none. */
    NavigableMap<LocalDate, Long> dues(final LocalDate first, final LocalDate last) throws IOException {
        final NavigableMap<LocalDate, Long> dues = new TreeMap<>();
        for (LocalDate date = first; !date.isAfter(last) && date.isBefore(next); date = date.plusDays(1)) {
            final String text = NightDirectory.read(results.due(date)).strip();
            if (text.matches("-?[0-9]{1,17}")) {
                dues.put(date, Long.valueOf(text));
            }
        }
        return dues;
    }

    /**
     * Compares the bills until one is missing.
     *
     * @param unconfirmed first date that the ledger does not know as reconciled
     * @param skipsBills  true if the ledger knows dates of the channel before its {@code first-date}
     * @param siblings    all channels with the same account
     */
    void reconcile(final LocalDate last, final LocalDate unconfirmed, final boolean skipsBills, final List<Channel> siblings,
        final DayPostings days,
        final ReconcileProgress progress) throws IOException {
        final Account account = books.accounts(channel.account()).getFirst();
        if (account == null || account.ledger() != channel.money().ledger()) {
            throw new BadInputException("account " + channel.account() + " must be open in ledger " + channel.money().ledger());
        }
        forgetOutdated(unconfirmed);
        isChecked = true;
        for (; !next.isAfter(last); next = next.plusDays(1)) {
            final DayBill bill = DayBill.of(channel, next);
            if (bill.missing() != null) {
                await(bill.missing(), next.isBefore(unconfirmed));
                return;
            }
            final BillComparison comparison = new BillComparison(books, this, siblings, bill, settings(), skipsBills, progress);
            try {
                report.add(NightReport.Outcome.DONE, comparison.run(days));
            } catch (final DayPostings.Unserved | ChannelTotal.Unexplained e) {
                report.add(NightReport.Outcome.DONE, next + " " + channel.name() + ": reads the account's statement: "
                    + (e instanceof DayPostings.Unserved ? e.getMessage() : "the cached postings do not pass the control total"));
                report.add(NightReport.Outcome.DONE, comparison.run(null));
            }
        }
    }

    static String hash(final Path file) throws IOException {
        if (file == null) {
            return DayBill.NONE;
        }
        if (!FileLookup.isRegularFile(file)) {
            throw new BadInputException(file + ": is not a file");
        }
        final MessageDigest digest = Sha256.start();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private boolean hadNoPart(final LocalDate date) throws IOException {
        final DayBill bill = DayBill.of(channel, date);
        try (ItemFile file = results.open(date)) {
            return file.origin().bill().equals(DayBill.NONE) || (bill.isNoPart() && bill.missing() == null);
        }
    }

    private void await(final Path missing, final boolean wasReconciled) {
        final String text = next + " " + channel.name() + ": waits for " + missing + (wasReconciled
            ? ". An earlier run has reconciled that date. Put back the file that it has read"
            : ". If that day has no bill, create the empty file " + missing.getFileName() + '.' + DayBill.NONE + " beside it");
        report.add(NightReport.Outcome.WAITING, text);
        if (wasReconciled || next.plusDays(PATIENCE_DAYS).isBefore(report.today())) {
            report.stop(NightStep.RECONCILED, next);
            report.task(text, report.command("night"));
        }
    }

    /** New settings apply to the dates whose money is not confirmed, and to the newest one if they can end its items. */
    private void forgetOutdated(final LocalDate unconfirmed) throws IOException {
        final String settings = settings();
        LocalDate date = channel.firstDate();
        while (date.isBefore(next) && !results.isOutdated(date,
            !date.isBefore(unconfirmed) || (date.equals(report.newest()) && results.hasItems(date)) ? settings : null)) {
            date = date.plusDays(1);
        }
        if (date.isBefore(next)) {
            report.add(NightReport.Outcome.DONE,
                date + " " + channel.name() + ": its bill or its settings have changed, so it is compared again");
        }
        next = date;
        results.forget(date, report.today());
    }

    /** A restore counts as a change, because it can have lost what a bill has booked. */
    private String settings() throws IOException {
        final String share = channel.shops() == null ? "" : channel.cluster() + hash(channel.shops());
        return OrderNumber.hash(channel.essence() + books.epochNs() + hash(channel.format().map()) + share).toString();
    }
}

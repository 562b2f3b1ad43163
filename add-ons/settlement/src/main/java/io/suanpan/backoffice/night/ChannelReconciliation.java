package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.reconcile.BillFile;
import io.suanpan.backoffice.reconcile.BillShare;
import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.reconcile.PendingRows;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.Reconciliation;
import io.suanpan.backoffice.reconcile.RepeatedRows;
import io.suanpan.backoffice.reconcile.Summary;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.KeyParts;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.AttributionNote;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Withholding.Held;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reconciliation of one channel, date by date. Each date begins with the open items of the date before. */
final class ChannelReconciliation {
    private final Channel channel;
    private final Books books;
    private final NightDirectory directory;
    private final NightReport report;
    private final Merchants merchants;
    private final List<ChannelReconciliation> all;
    private final BillOrders orders;
    private final RowCaptures captures;
    private final Corrections corrections;
    private final SuspenseNotes notes;
    /** First date that is not reconciled. */
    private LocalDate next;
    private LocalDate firstCompared = LocalDate.MAX;
    private boolean isChecked;
    /** Dates that a draft has passed without their whole bills, and those of them whose postings it has not read. */
    private final NavigableSet<LocalDate> lacking = new TreeSet<>();
    private final Set<LocalDate> unread = new HashSet<>();
    /** Items that have come from dates before the first; null = not read. */
    private Set<UUID> inherited;
    /** Items of the dates whose bills lack a file. */
    private final Map<LocalDate, Optional<Set<UUID>>> withoutFile = new HashMap<>();

    ChannelReconciliation(final Channel channel, final Books books, final NightDirectory directory, final NightReport report,
        final Merchants merchants, final List<ChannelReconciliation> all) {
        this.channel = channel;
        this.books = books;
        this.directory = directory;
        this.report = report;
        this.merchants = merchants;
        this.all = all;
        orders = new BillOrders(books, channel, merchants);
        captures = new RowCaptures(books, this);
        corrections = new Corrections(books, channel, directory);
        notes = new SuspenseNotes(books, channel, merchants.firstPlan());
        next = channel.firstDate();
        while (FileLookup.exists(file(next))) {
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

    /** First date that this run has compared; the last of all dates if there is none. */
    LocalDate firstCompared() {
        return firstCompared;
    }

    /** Whether the results before {@link #next} are known to be those of the present bills. */
    boolean isChecked() {
        return isChecked;
    }

    /** Takes the results as they are, for a list that compares nothing. */
    void trust() {
        isChecked = true;
    }

    /** First date whose whole bill is not compared. */
    LocalDate firstLacking() {
        return lacking.isEmpty() ? next : lacking.first();
    }

    /** Returns true if the postings of a date were compared, or are older than the plan. */
    boolean hasRead(final LocalDate date) {
        return date.isBefore(next) && !unread.contains(date);
    }

    /** Returns true if the whole bill of a date is compared. */
    boolean hasCompared(final LocalDate date) {
        return !date.isBefore(channel.firstDate()) && date.isBefore(next) && !lacking.contains(date);
    }

    /** Returns true if the results have all rows of the item of a claim, so that they would show it if it were open. */
    boolean hasCompared(final Held held) {
        if (held.since().isBefore(channel.firstDate()) && inherited().contains(held.item())) {
            return held.changed().isBefore(channel.firstDate()) || hasRows(held, held.changed());
        }
        return hasRows(held, held.since()) && hasRows(held, held.changed());
    }

    /** A file that is gone denies no row, so the results of its date must show the item. A claim without an amount needs no row. */
    private boolean hasRows(final Held held, final LocalDate date) {
        return hasCompared(date) && (held.owed() == 0
            || withoutFile.computeIfAbsent(date, this::itemsWithoutFile).map(ids -> ids.contains(held.item())).orElse(true));
    }

    /** Empty = the bill has all its files. */
    private Optional<Set<UUID>> itemsWithoutFile(final LocalDate date) {
        try {
            if (!DayBill.of(channel, date).isNoPart()) {
                return Optional.empty();
            }
            final Set<UUID> ids = new HashSet<>();
            itemsOf(date, item -> ids.add(Corrections.uuid(item.id())));
            return Optional.of(ids);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if a reconciled date was compared with no file at all. */
    boolean hadNoBill(final LocalDate date) throws IOException {
        if (!hasCompared(date)) {
            return false;
        }
        try (ItemFile items = new ItemFile(file(date))) {
            return items.origin().bill().equals(DayBill.NONE);
        }
    }

    private Set<UUID> inherited() {
        if (inherited == null) {
            final Set<UUID> ids = new HashSet<>();
            try {
                itemsOf(channel.firstDate(), item -> ids.add(Corrections.uuid(item.id())));
                corrections.entries().forEach(entry -> ids.add(Corrections.uuid(entry.item().id())));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            inherited = ids;
        }
        return inherited;
    }

    /** Opens the items that are open now. */
    OpenItemReader backlog() throws IOException {
        return new OpenItemReader(corrections, directory, channel, next.equals(channel.firstDate()) ? null : file(next.minusDays(1)));
    }

    Merchants merchants() {
        return merchants;
    }

    BillOrders orders() {
        return orders;
    }

    RowCaptures captures() {
        return captures;
    }

    Corrections corrections() {
        return corrections;
    }

    SuspenseNotes notes() {
        return notes;
    }

    /** Returns true if a channel of the plan has compared the date on which the item of a note began. */
    boolean knowsItemOf(final AttributionNote note) {
        return all.stream().anyMatch(each -> each.channel.account() == note.channel() && each.hasCompared(note.since()));
    }

    /** Null = the item has none. */
    ItemSale itemSale(final OpenItem item) {
        final ItemSale own = evidentSale(item);
        return own != null ? own : likelySale(item);
    }

    /** Sale of this channel to which an item belongs; null = there is none. */
    ItemSale evidentSale(final OpenItem item) {
        return ItemSale.of(books, orders, captures, channel.account(), item);
    }

    /** The only sale that a row can mean, if another channel has paid that; null = there is none. */
    ItemSale likelySale(final OpenItem item) {
        if (item.posting() != null || item.kind() == Kind.PAYMENT || item.kind().isSummed()) {
            return null;
        }
        final List<ItemSale> sales = orders.otherPayers(item.saleNo()).stream()
            .map(payer -> ItemSale.of(books, orders.paidBy(payer), captures, payer, item)).filter(Objects::nonNull).toList();
        return sales.stream().map(ItemSale::posting).distinct().count() == 1 ? sales.get(0) : null;
    }

    /** Corrected items of the reconciled dates that can still matter. Read the {@link #backlog} first. */
    List<Corrections.Entry> corrected() throws IOException {
        return corrections.entries().stream()
            .filter(entry -> entry.state() != Corrections.State.ENDED && entry.item().changed().isBefore(next)).toList();
    }

    /** Transfers that have charged items to merchants. Channels can share a suspense account, so those of all count. */
    Set<UUID> suspenseTransfers() throws IOException {
        final Set<UUID> ids = new HashSet<>();
        for (final ChannelReconciliation each : all) {
            each.corrections.entries().forEach(entry -> ids.addAll(entry.suspenseTransfers()));
        }
        return ids;
    }

    /** Returns true if any channel has made a transfer an item of its own. */
    boolean isContested(final Transfer transfer) {
        return all.stream().anyMatch(each -> each.corrections.isContested(transfer));
    }

    /** Passes on the items that were open at the end of a date, ended since or not. */
    void itemsOf(final LocalDate date, final Consumer<OpenItem> reader) throws IOException {
        if (date.isBefore(channel.firstDate()) || !date.isBefore(next)) {
            return;
        }
        try (ItemFile items = new ItemFile(file(date))) {
            items.origin();
            for (OpenItem item = items.next(); item != null; item = items.next()) {
                reader.accept(item);
            }
        }
    }

    /** Amounts that the bills of some dates leave the channel to pay. Dates that an earlier release has reconciled have none. */
    NavigableMap<LocalDate, Long> dues(final LocalDate first, final LocalDate last) throws IOException {
        final NavigableMap<LocalDate, Long> dues = new TreeMap<>();
        for (LocalDate date = first; !date.isAfter(last) && date.isBefore(next); date = date.plusDays(1)) {
            final String text = FileLookup.exists(dueFile(date)) ? Files.readString(dueFile(date)).strip() : "";
            if (text.matches("-?[0-9]{1,17}")) {
                dues.put(date, Long.valueOf(text));
            }
        }
        return dues;
    }

    /** Finds the items that an operator can clear, and takes their ids out of a set. */
    List<OpenItem> take(final Set<String> ids) throws IOException {
        final List<OpenItem> items = new ArrayList<>();
        try (OpenItemReader backlog = backlog()) {
            for (OpenItem item = backlog.next(); item != null; item = backlog.next()) {
                if (ids.remove(item.id().toString())) {
                    items.add(item);
                }
            }
        }
        for (final Corrections.Entry entry : corrected()) {
            if (ids.remove(entry.item().id().toString())) {
                final OpenItem rest = entry.rest(corrections.booked(List.of(entry.item())).get(0));
                items.add(rest.owed() == 0 || directory.isCleared(rest) ? entry.item() : rest);
            }
        }
        return items;
    }

    /**
     * Reconciles until a bill is missing. A draft goes on, with those files that it can read.
     *
     * @param settled newest date to which changed settings do not apply any more
     * @param hadBill tells whether the ledger has claims that rest on the bill of a date
     */
    void reconcile(final LocalDate last, final LocalDate settled, final DayPostings days, final ReconcileProgress progress,
        final Predicate<LocalDate> hadBill) throws IOException {
        final Account account = books.accounts(channel.account()).get(0);
        if (account == null || account.ledger() != channel.money().ledger()) {
            throw new BadInputException("account " + channel.account() + " must be open in ledger " + channel.money().ledger());
        }
        forgetOutdated(settled);
        isChecked = true;
        firstCompared = next;
        for (; !next.isAfter(last); next = next.plusDays(1)) {
            final DayBill bill = DayBill.of(channel, next);
            if (bill.missing() != null && !directory.isDraft()) {
                report.add(NightReport.Outcome.WAITING, next + " " + channel.name() + ": waits for " + bill.missing()
                    + (hadBill.test(next) ? ". An earlier run has found breaks on that date. Put back the file that it has read"
                        : ". If that day has no bill, create the empty file " + bill.missing().getFileName() + '.' + DayBill.NONE
                            + " beside it"));
                return;
            }
            if (directory.isDraft()) {
                draft(bill, days, progress);
            } else {
                compare(bill, days, progress);
            }
        }
    }

    private void draft(final DayBill bill, final DayPostings days, final ReconcileProgress progress) throws IOException {
        if (bill.missing() == null) {
            try {
                compare(bill, days, progress);
                return;
            } catch (final BadInputException e) {
                report.add(NightReport.Outcome.DONE, e.getMessage()); // a fault that is not the bill's comes again below
            }
        }
        lacking.add(next);
        final DayBill part = new DayBill(bill.files().stream().filter(this::isReadable).toList(), channel.bill().first().of(next), true);
        if (!part.files().isEmpty()) {
            compare(part, days, progress);
            return;
        }
        unread.add(next);
        try (OpenItemReader earlier = backlog();
            ItemFile.Output open = new ItemFile.Output(file(next), new ItemFile.Origin("-", "-", "-"))) {
            for (OpenItem item = earlier.next(); item != null; item = earlier.next()) {
                open.add(item);
            }
            open.complete();
        }
    }

    private boolean isReadable(final Path file) {
        final Bill format = format(next);
        try (InputFile text = format.open(file)) {
            format.read(text, row -> {});
            return true;
        } catch (final IOException | BadInputException e) {
            return false;
        }
    }

    private Bill format(final LocalDate date) {
        return channel.format().bill(channel.money().currency(), channel.isDated() ? date : null);
    }

    private void compare(final DayBill bill, final DayPostings days, final ReconcileProgress progress) throws IOException {
        try {
            compareOnce(bill, days, progress);
        } catch (final DayPostings.Unserved | ChannelTotal.Unexplained e) {
            report.add(NightReport.Outcome.DONE, next + " " + channel.name() + ": reads the account's statement: "
                + (e instanceof DayPostings.Unserved ? e.getMessage() : "the cached postings do not pass the control total"));
            compareOnce(bill, null, progress);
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
        for (LocalDate date = outdated; date.isBefore(report.today()); date = date.plusDays(1)) {
            noteCorrections(date);
        }
        corrections.doubtFrom(outdated);
        for (final Statement suspense : notes.statements()) {
            corrections.recover(suspense, outdated, all.stream().filter(each -> each.channel.account() == channel.account()).count() == 1);
        }
        corrections.save();
        directory.forgetProofs(channel.money().ledger(), outdated, report.today());
        for (LocalDate date = report.today(); !date.isBefore(outdated); date = date.minusDays(1)) {
            Files.deleteIfExists(file(date));
        }
    }

    /** A correction can be booked since the last run, and the next comparison may not find its item again. */
    private void noteCorrections(final LocalDate date) throws IOException {
        try (
            OpenItemReader items = new OpenItemReader(corrections, directory, channel, FileLookup.exists(file(date)) ? file(date) : null)) {
            for (OpenItem item = items.next(); item != null;) {
                item = items.next();
            }
        }
    }

    /** A bill that was moved away has not changed. */
    private boolean isOutdated(final LocalDate date, final boolean settingsCount) throws IOException {
        final DayBill bill = DayBill.of(channel, date);
        if (bill.files().isEmpty() || bill.missing() != null) {
            return false;
        }
        try (ItemFile items = new ItemFile(file(date))) {
            final ItemFile.Origin origin = items.origin();
            return (!origin.stamp().equals(bill.stamp()) && !origin.bill().equals(bill.hash()))
                || (settingsCount && !origin.settings().equals(settings()));
        }
    }

    private void compareOnce(final DayBill bill, final DayPostings days, final ReconcileProgress progress) throws IOException {
        final LocalDate date = next;
        if (!books.since(0).isClosed(channel.account(), date)) { // asks the node that answers the statement
            throw new IOException("book date " + date + " is not closed on this node, or is before the first day-cut");
        }
        final ItemFile.Origin origin = new ItemFile.Origin(bill.stamp(), bill.hash(), settings());
        try (WorkDirectory work = new WorkDirectory(directory.work()); OpenItemReader earlier = backlog();
            ItemFile.Output open = new ItemFile.Output(file(date), origin)) {
            final ReconcileSettings settings = channel.settings(date, work.path());
            final ChannelTotal total = new ChannelTotal(books, channel, date);
            final EarlierDates before = new EarlierDates(date);
            final PendingRows pending = new PendingRows();
            final RepeatedRows repeatedRows = RowFingerprints.before(directory, channel, date);
            itemsOf(date.minusDays(1), item -> {
                pending.onEarlier(item);
                repeatedRows.onEarlier(item);
            });
            final CarryOver carryOver = new CarryOver(settings, channel.rules().booked(date), () -> total.onEarlier(earlier.next()),
                item -> {
                    total.onOpen(item);
                    // The missing part of a bill can have what only the books have.
                    if (bill.missing() == null || item.since().isBefore(date) || !item.isOnlyOurs()) {
                        open.add(item);
                    }
                }).knowing(before).ending(pending);

            final List<BillFile> files = bill.distinct(origin.bill()).stream().map(file -> new BillFile(format(date), file)).toList();
            final int misses = orders.keyed().misses();
            final DuplicatePayments repeats = new DuplicatePayments(channel, books, date);
            final Summary summary = new Reconciliation(settings, progress).carryOver(carryOver).controlledBy(total.orders)
                .without(repeatedRows)
                .only(channel.shops() == null ? BillShare.ALL : BillShare.read(channel.shops(), channel.cluster()))
                .run(new ChannelRows(books, channel, date, days, repeats, total, progress), format(date), files);
            if (bill.missing() == null) {
                requireWhole(files, bill.isNoPart(), date);
            }
            total.require(summary.sums(), before);
            if (!directory.isDraft()) {
                channel.rules().book(books, channel, date, summary.sums());
            }
            new BillSheet(channel, directory, date).write(summary);
            new ChannelExceptions(channel, books, directory).write(date, files, repeats, orders.keyed().misses() > misses);
            NightDirectory.write(dueFile(date), summary.sums().net() + "\n");
            RowFingerprints.write(directory, channel, date, repeatedRows);
            corrections.save();
            open.complete();
            report.add(NightReport.Outcome.DONE,
                String.format(Locale.ROOT, "%s %s: reconciled. Rows in the bill: %,d, equal: %,d, arrived for earlier dates: %,d",
                    date, channel.name(), summary.bill().rows(), summary.equal(), carryOver.arrived()));
        }
    }

    private void requireWhole(final List<BillFile> files, final boolean isNoPart, final LocalDate date) throws IOException {
        if (!isNoPart && (!BillFile.cover(files, Kind.PAYMENT) || !BillFile.cover(files, Kind.REFUND))) {
            throw new BadInputException(files.get(0).path() + ": has only payments or only refunds. Download the bill of type ALL");
        }
        for (final BillFile file : files) {
            if (file.format().isOpenEnded() && !endsWithLine(file.path()) && endsWithLine(billBefore(date))) {
                throw new BadInputException(file.path() + ": looks truncated: it has no totals, and ends within a line, unlike the bill "
                    + "before it. Download it again. If it is complete, add a line break at its end");
            }
        }
    }

    /** A file of the newest earlier bill that is still there; null = none is. */
    private Path billBefore(final LocalDate date) throws IOException {
        for (LocalDate day = date.minusDays(1); !day.isBefore(channel.firstDate()); day = day.minusDays(1)) {
            final List<Path> files = DayBill.of(channel, day).files();
            if (!files.isEmpty()) {
                return files.get(0);
            }
        }
        return null;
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

    /** Name of the result of a date. */
    static String name(final Channel channel) {
        return channel.name() + ".items.gz";
    }

    private Path file(final LocalDate date) {
        return directory.file(date, name(channel));
    }

    private Path dueFile(final LocalDate date) {
        return directory.file(date, "due-" + channel.name() + ".txt");
    }

    /** A restore counts as a change, because it can have lost what a bill has booked. */
    private String settings() throws IOException {
        final String share = channel.shops() == null ? "" : channel.cluster() + hash(channel.shops());
        return OrderNumber.hash(channel.essence() + books.epochNs() + hash(channel.format().map()) + share).toString();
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

    /** Books and decisions before a date. */
    private final class EarlierDates implements CarryOver.Earlier {
        private static final int MOST_KEPT = 100_000;

        private final LocalDate date;
        /** The control total asks again. */
        private final Map<List<?>, Integer> answers = new HashMap<>();

        EarlierDates(final LocalDate date) {
            this.date = date;
        }

        @Override
        public int standing(final Kind kind, final KeyParts parts, final String number, final Id128 key, final long amount) {
            if (answers.size() == MOST_KEPT) {
                answers.clear();
            }
            return answers.computeIfAbsent(List.of(kind, parts, number, key, amount),
                any -> orders.standing(kind, parts, number, key, amount, date));
        }

        @Override
        public List<OpenItem> decided(final Id128 key) {
            return corrections.decided(key).stream().filter(item -> item.changed().isBefore(date)).toList();
        }
    }
}

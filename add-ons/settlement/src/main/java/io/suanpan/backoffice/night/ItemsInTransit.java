package io.suanpan.backoffice.night;

import io.suanpan.backoffice.night.PayoutTrail.Fact;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.PayoutNote;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.StatementLineId;
import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.client.StatementRow;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.input.camt.BankEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Items in transit: payments that only the bank or only the books have at the end of a book date. Each statement line is matched to one
 * payout or posting, or stays open. It reads only the last few days, so an older line explains nothing. For one use.
 */
final class ItemsInTransit {
    /** Most different amounts of other lines that are remembered. */
    private static final int MOST_AMOUNTS = 100_000;
    /** Days after which a note on a payout is no longer looked for. */
    private static final int NOTE_DAYS = 366;

    private final Bank bank;
    private final Books books;
    private final List<Long> mirrors;
    private final LocalDate first;
    private final LocalDate date;
    private final NightDirectory directory;
    /** Count of the lines that no payout has taken, by their amounts. */
    private final Map<Long, Integer> others = new HashMap<>();
    /** Count of the postings that belong to no payout, by their amounts. */
    private final Map<Long, Integer> postings = new HashMap<>();
    /** Amounts of other lines that a payout has, whose money the books still hold. */
    private final Set<Long> held = new HashSet<>();
    private final List<Long> remittances = new ArrayList<>();
    private final List<Long> awaited = new ArrayList<>();
    private BigInteger payouts = BigInteger.ZERO;
    /** Lines of statements up to the date, which an end-of-day run has booked after it. */
    private BigInteger charges = BigInteger.ZERO;
    private String gap;
    private String suspect;

    /**
     * Reads the statements and the books, and writes the lists of the payouts in transit and of the open lines.
     *
     * @param mirrors accounts from which settlements pay
     */
    ItemsInTransit(final Bank bank, final Books books, final List<Long> mirrors, final LocalDate date, final NightDirectory directory)
        throws IOException {
        this.bank = bank;
        this.books = books;
        this.mirrors = mirrors;
        this.first = date.minusDays(bank.transitDays());
        this.date = date;
        this.directory = directory;
        DurableFiles.createDirectories(openLines().getParent());
        try (WorkDirectory work = new WorkDirectory(directory.work());
            SortedLines records = new SortedLines(work.path(), ReconcileSettings.SORT_BYTES)) {
            readStatements(records);
            for (final long mirror : mirrors) {
                new AccountRows(books, mirror).read(first, date.plusDays(NOTE_DAYS), row -> onRow(row, mirror, records));
            }
            records.sort("sorting payouts", ReconcileProgress.NONE);
            listPayouts(records, takeLines(records));
        }
        listOpenLines();
    }

    /** Reason why payouts can be missing here; null = each statement continues the one before. */
    String gap() {
        return gap;
    }

    /** Sum of the payouts that the bank has made and the books still hold; negative = the books are ahead. */
    BigInteger payouts() {
        return payouts;
    }

    /** Open line that can be the debit of a payout whose money the books still hold; null = there is none. */
    String suspect() {
        return suspect;
    }

    Path openLines() {
        return directory.file(date, "open-lines-" + bank.money().ledger() + ".csv");
    }

    /** Returns true if the first postings after the date that repeat lines of the bank add up to an amount, with or without remittances. */
    boolean isBookedLater(final BigInteger amount) throws IOException {
        final Map<Long, Integer> lines = new HashMap<>(others);
        List<Long> late = remittances.stream().filter(remittance -> !take(lines, remittance)).toList();
        final BigInteger rest = amount.subtract(charges);
        if (addsUp(rest, new HashMap<>(lines))) {
            return true;
        }
        awaited.addAll(late);
        return !late.isEmpty() && addsUp(late.stream().map(BigInteger::valueOf).reduce(rest, BigInteger::add), lines);
    }

    /** Sum of the remittances that {@link #isBookedLater} has needed, and that no later statement has either. */
    long awaited() throws IOException {
        for (int days = 1; days <= bank.transitDays() && !awaited.isEmpty(); days++) {
            new BankDays(bank, books).read(date.plusDays(days), line -> awaited.remove(Long.valueOf(line.amount())));
        }
        return awaited.stream().mapToLong(Math::abs).sum();
    }

    private boolean addsUp(final BigInteger amount, final Map<Long, Integer> lines) throws IOException {
        final BigInteger[] rest = {amount};
        for (final long mirror : mirrors) {
            new AccountRows(books, mirror).read(date.plusDays(1), date.plusDays(bank.transitDays()), row -> {
                final long posted = posted(row, mirror);
                if (rest[0].signum() != 0 && payout(row, mirror) == null && !row.userData128().equals(BankRules.MARK)
                    && take(lines, posted)) {
                    rest[0] = rest[0].subtract(BigInteger.valueOf(posted));
                }
            });
        }
        return rest[0].signum() == 0;
    }

    private void readStatements(final SortedLines records) throws IOException {
        final Map<String, Long> closings = new HashMap<>();
        for (LocalDate day = first; !day.isAfter(date); day = day.plusDays(1)) {
            final LocalDate of = day;
            for (final Map.Entry<String, BankDays.Balance> account : new BankDays(bank, books).read(day, line -> onLine(line, of, records))
                .entrySet()) {
                final Long before = account.getValue() == null ? null : closings.put(account.getKey(), account.getValue().closing());
                if (before != null && before != account.getValue().opening()) {
                    gap = "a statement of " + account.getKey() + " before " + day + " is missing";
                }
            }
            BankBookings.credits(bank, directory, day).stream().filter(credit -> credit.byHand().isEmpty())
                .forEach(credit -> take(others, credit.amount()));
        }
    }

    private void onLine(final BankEntry line, final LocalDate day, final SortedLines records) {
        final PayoutNumber number = PayoutNumber.of(line);
        try {
            if (number != null && !number.isFile() && !isBookedCharge(line, day)) {
                records.add(PayoutTrail.record(number, Fact.LINE, line.amount()));
            } else if (!isBookedCharge(line, day)) {
                add(others, line.amount());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isBookedCharge(final BankEntry line, final LocalDate day) {
        return line.isCharge() && bank.rules() != null && bank.rules().charges() != 0 && !day.isBefore(bank.rules().from());
    }

    private void onRow(final StatementRow row, final long mirror, final SortedLines records) throws IOException {
        final PayoutNote note = PayoutNote.of(row);
        final PayoutNumber number = payout(row, mirror);
        final long posted = posted(row, mirror);
        final boolean isLater = row.bookDate().isAfter(date);
        if (note != null) {
            records.add(PayoutTrail.record(note.payout(), Fact.NOTE, row.timestampNs(), note.debitLine(), note.creditLine(), note.fee()));
        } else if (number != null && row.amount() > 0) {
            onStep(number, row, posted, records);
        } else if (row.userData128().equals(BankRules.MARK)) {
            charges = charges.add(BigInteger.valueOf(isLater && row.userData32() <= date.toEpochDay() ? posted : 0));
        } else if (!isLater && posted != 0) {
            add(postings, posted);
            // The bank's line for an older remittance can lie before these days.
            if (row.userData128().equals(BillRules.MARK) && row.bookDate().isAfter(first.plusDays(1))) {
                remittances.add(posted);
            }
        }
    }

    private void onStep(final PayoutNumber number, final StatementRow row, final long posted, final SortedLines records)
        throws IOException {
        if (row.bookDate().isAfter(date)) {
            if (posted != 0 && !row.bookDate().isAfter(date.plusDays(bank.transitDays()))) {
                records.add(PayoutTrail.record(number, Fact.POSTED_LATER, posted));
            }
            return;
        }
        if (row.kind().equals("capture") || row.kind().equals("release")) {
            records.add(PayoutTrail.record(number, Fact.END, 0));
        }
        records.add(row.kind().equals("hold") ? PayoutTrail.record(number, Fact.HOLD, row.amount())
            : PayoutTrail.record(number, Fact.POSTED, posted));
    }

    /** Lets each payout take its lines, and adds the rest to the others. Returns for each run the sum that only the books have paid. */
    private Map<LocalDate, Long> takeLines(final SortedLines records) throws IOException {
        final Map<Long, Long> unnamed = new HashMap<>();
        final Map<LocalDate, Long> ahead = new HashMap<>();
        PayoutTrail.read(records, trail -> {
            ahead.merge(trail.number.bookDate(),
                Math.min(0, trail.settle(date, (place, amount) -> unnamed.merge(place, amount, Long::sum))), Long::sum);
            trail.lines.forEach(amount -> add(others, amount));
        });
        unnamed.forEach((place, amount) -> {
            if (!StatementLineId.day(place).isBefore(first)) {
                take(others, amount);
            }
        });
        // That pass has taken the lines without a name, so the later ones ignore them.
        final Map<LocalDate, Long> heldOfRun = new HashMap<>();
        PayoutTrail.read(records, trail -> {
            if (trail.isHeld() && trail.settle(date, (_, _) -> {}) == 0) {
                heldOfRun.merge(trail.number.bookDate(), -trail.amount, Long::sum);
                if (others.containsKey(-trail.amount)) {
                    held.add(-trail.amount);
                }
            }
        });
        held.addAll(heldOfRun.values());
        return ahead;
    }

    /** A payout that the books have paid takes a line without a name, alone or with its whole run, unless a held payout has that amount. */
    private void listPayouts(final SortedLines records, final Map<LocalDate, Long> ahead) throws IOException {
        ahead.values().removeIf(sum -> sum == 0 || held.contains(sum) || !take(others, sum));
        NightDirectory.write(directory.file(date, "in-transit-" + bank.money().ledger() + ".csv"), List.of("payout_id", "amount"),
            sheet -> {
                PayoutTrail.read(records, trail -> {
                    final long amount = trail.settle(date, (_, _) -> {});
                    final boolean isTaken = amount < 0
                        && (ahead.containsKey(trail.number.bookDate()) || (!held.contains(amount) && take(others, amount)));
                    if (amount != 0 && !isTaken) {
                        payouts = payouts.add(BigInteger.valueOf(amount));
                        sheet.text(trail.number.toString()).amount(amount, bank.money().decimals()).endRow();
                    }
                });
            });
    }

    /** Lists the lines whose amounts neither a payout nor a posting has taken. Of equal amounts, those are the last. */
    private void listOpenLines() throws IOException {
        final Map<Long, Integer> open = new HashMap<>(others);
        postings.forEach((amount, count) -> open.computeIfPresent(amount, (same, lines) -> lines > count ? lines - count : null));
        NightDirectory.write(openLines(), List.of("day", "line", "amount", "end_to_end_id", "text"), sheet -> {
            for (LocalDate day = date; !day.isBefore(first) && !open.isEmpty(); day = day.minusDays(1)) {
                final List<BankEntry> lines = new ArrayList<>();
                new BankDays(bank, books).read(day, line -> {
                    if (take(open, line.amount())) {
                        lines.add(line);
                    }
                });
                for (final BankEntry line : lines) {
                    sheet.text(day.toString()).number(line.line()).amount(line.amount(), bank.money().decimals()).text(line.endToEndId())
                        .text(line.reference()).endRow();
                    if (held.contains(line.amount())) {
                        suspect = "no payout matches the debit of " + bank.money().text(-line.amount()) + " on " + day
                            + ", but one that is still open has this amount. Ask the bank, and decide that payout. See " + openLines();
                    }
                }
            }
        });
    }

    private static void add(final Map<Long, Integer> counts, final long amount) {
        if (amount != 0 && (counts.size() < MOST_AMOUNTS || counts.containsKey(amount))) {
            counts.merge(amount, 1, Integer::sum);
        }
    }

    /** Returns false if there is no such amount. */
    private static boolean take(final Map<Long, Integer> counts, final long amount) {
        final boolean isThere = counts.containsKey(amount);
        counts.computeIfPresent(amount, (same, count) -> count == 1 ? null : count - 1);
        return isThere;
    }

    private static PayoutNumber payout(final StatementRow row, final long mirror) {
        return PayoutNumber.ofStep(row.id(), row.debitAccountId() == mirror ? row.creditAccountId() : row.debitAccountId());
    }

    /** Amount by which a row raises the money in the bank. */
    static long posted(final StatementRow row, final long mirror) {
        return !PastBalances.isPosting(row) ? 0 : row.debitAccountId() == mirror ? row.amount() : -row.amount();
    }
}

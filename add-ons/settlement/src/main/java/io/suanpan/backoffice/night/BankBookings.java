package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.StatementRow;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.camt.BankEntry;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Books charges, interest and remittances from a bank's statements. Each kind and day is one transfer. If a statement or a bill is
 * replaced, the next transfer books the difference. For one run.
 */
final class BankBookings {
    private static final String INTEREST = "(interest)";

    private final Books books;
    private final Bank bank;
    private final BankRules rules;
    private final NightDirectory directory;
    private final List<ChannelReconciliation> channels;
    /** Transfers to the mirror that an operator has booked, and that no line has taken; null = not read. */
    private List<StatementRow> byHand;

    /**
     * Credit of a statement that the rules know.
     *
     * @param source name of a channel, or {@link #INTEREST}
     * @param first  first book date whose bill it pays
     * @param byHand id of the transfer by which an operator has booked it; empty = the end-of-day run has
     */
    record Credit(long amount, String source, LocalDate first, LocalDate last, String byHand) {}

    BankBookings(final Books books, final Bank bank, final NightDirectory directory, final List<ChannelReconciliation> all) {
        this.books = books;
        this.bank = bank;
        this.rules = bank.rules();
        this.directory = directory;
        this.channels = all.stream().filter(reconciliation -> rules.channels().contains(reconciliation.channel())).toList();
    }

    /** Reads the credits that an end-of-day run has found in the statements of a day. */
    static List<Credit> credits(final Bank bank, final NightDirectory directory, final LocalDate day) throws IOException {
        final Path file = file(bank, directory, day);
        try {
            return NightDirectory.read(file).lines().map(line -> line.split(" ", -1)).map(words -> new Credit(Long.parseLong(words[0]),
                words[1], LocalDate.parse(words[2]), LocalDate.parse(words[3]), words[4])).toList();
        } catch (final RuntimeException e) {
            throw new BadInputException(file + ": is damaged. Delete it, and the files proof-*.txt from that date on");
        }
    }

    /** Books what the ledger lacks of a day whose statements have all come. Call it for the oldest day first. */
    void book(final LocalDate day) throws IOException {
        final BankDays days = new BankDays(bank, books);
        if (day.isBefore(rules.from()) || days.missing(day) != null) {
            return;
        }
        final List<Credit> earlier = credits(bank, directory, day.minusDays(BankReconciliation.MOST_DAYS), day.minusDays(1));
        final List<Credit> expected = expected(day, earlier);
        final List<Credit> found = new ArrayList<>();
        final long[] charged = new long[1];
        days.read(day, line -> {
            if (line.isCharge()) {
                charged[0] -= line.amount();
            } else if (line.amount() > 0 && !namesPayout(line)) {
                take(line, day, expected).ifPresent(found::add);
            }
        });
        book("charges", "", day, rules.charges(), charged[0], rules.code());
        if (rules.interest() != 0 || !channels.isEmpty()) {
            bookCredits(day, found, earlier);
        }
    }

    /** Transfers to the mirror that an operator has booked on some dates. */
    private List<StatementRow> readByHand(final LocalDate first, final LocalDate last) throws IOException {
        final List<StatementRow> rows = new ArrayList<>();
        new AccountRows(books, rules.mirror()).read(first, last, row -> {
            if (row.debitAccountId() == rules.mirror() && row.kind().equals("transfer") && row.amount() > 0 && row.refunded() == 0
                && !row.userData128().equals(BankRules.MARK)) {
                rows.add(row);
            }
        });
        return rows;
    }

    /** A bank's own reference can look like the short id of a payout. */
    private boolean namesPayout(final BankEntry line) {
        final PayoutNumber number = PayoutNumber.of(line);
        return number != null && (number.isFile() || number.toString().length() == PayoutNumber.KEPT
            || books.record(number.holdId()).result() == Reason.OK);
    }

    /** A channel pays one bill, or several that follow each other. The oldest come first. */
    private List<Credit> expected(final LocalDate day, final List<Credit> earlier) throws IOException {
        final List<Credit> expected = new ArrayList<>();
        for (final ChannelReconciliation reconciliation : channels) {
            final NavigableMap<LocalDate, Long> bills = unpaid(reconciliation, day.minusDays(BankReconciliation.MOST_DAYS), day, earlier);
            for (final LocalDate first : bills.keySet()) {
                long sum = 0;
                for (LocalDate last = first; bills.containsKey(last); last = last.plusDays(1)) {
                    sum += bills.get(last);
                    expected.add(new Credit(sum, reconciliation.channel().name(), first, last, ""));
                }
            }
        }
        // An operator has booked the remittances of most bills before the rule.
        expected.sort(
            Comparator.comparing((final Credit credit) -> credit.last.plusDays(1).isBefore(rules.from())).thenComparing(Credit::last));
        // Money that has come stays booked, also if its bill is replaced.
        credits(bank, directory, day).stream()
            .filter(credit -> !credit.source.equals(INTEREST) || expected.stream().noneMatch(bill -> bill.amount == credit.amount))
            .toList().forEach(expected::add);
        return expected;
    }

    /** Dues of the bills of some dates that none of some credits has paid. */
    static NavigableMap<LocalDate, Long> unpaid(final ChannelReconciliation reconciliation, final LocalDate first, final LocalDate last,
        final List<Credit> credits) throws IOException {
        final NavigableMap<LocalDate, Long> bills = reconciliation.dues(first, last);
        for (final Credit credit : credits) {
            if (credit.source.equals(reconciliation.channel().name())
                && reconciliation.dues(credit.first, credit.last).values().stream().mapToLong(Long::longValue).sum() == credit.amount) {
                bills.subMap(credit.first, true, credit.last, true).clear();
            }
        }
        return bills;
    }

    /** The amount of a bill beats the bank's code. An amount that two channels owe is left to an operator. */
    private Optional<Credit> take(final BankEntry line, final LocalDate day, final List<Credit> expected) {
        final List<Credit> fitting = expected.stream().filter(credit -> credit.amount == line.amount()).toList();
        if (fitting.isEmpty() && line.isInterest() && rules.interest() != 0) {
            return Optional.of(new Credit(line.amount(), INTEREST, day, day, ""));
        }
        if (fitting.stream().map(Credit::source).distinct().count() != 1) {
            return Optional.empty();
        }
        final Credit paid = fitting.get(0);
        expected.remove(paid);
        expected.removeIf(other -> !paid.source.equals(INTEREST) && other.source.equals(paid.source) && !other.first.isAfter(paid.last)
            && !other.last.isBefore(paid.first));
        return Optional.of(paid);
    }

    private void bookCredits(final LocalDate day, final List<Credit> found, final List<Credit> earlier) throws IOException {
        final Map<String, Long> sums = new HashMap<>();
        final StringBuilder lines = new StringBuilder();
        for (final Credit credit : found) {
            final String id = takeByHand(credit, day, earlier);
            sums.merge(credit.source, id.isEmpty() ? -credit.amount : 0, Long::sum);
            lines.append(credit.amount + " " + credit.source + ' ' + credit.first + ' ' + credit.last + ' ' + id + '\n');
        }
        book("interest", "", day, rules.interest(), sums.getOrDefault(INTEREST, 0L), rules.code());
        for (final ChannelReconciliation each : channels) {
            final Channel channel = each.channel();
            final long sum = sums.getOrDefault(channel.name(), 0L);
            final String source = " " + channel.account();
            // Without all bills, as after a lost directory, the run cannot know that a remittance was wrong.
            if (hasBills(each, day) || sum < BillRules.Booked.read(books, series("remittance", source, day), rules.mirror()).sum()) {
                book("remittance", source, day, channel.account(), sum, channel.rules().code(Kind.REMITTANCE));
            }
        }
        NightDirectory.write(file(bank, directory, day), lines.toString());
    }

    /** Returns true if the dues of all bills are known that a channel can pay in time on a day. */
    private boolean hasBills(final ChannelReconciliation channel, final LocalDate day) throws IOException {
        final LocalDate first = Collections
            .max(List.of(channel.channel().firstDate(), day.minusDays(BankReconciliation.patienceDays(bank))));
        return channel.dues(first, day).size() > ChronoUnit.DAYS.between(first, day);
    }

    private String series(final String kind, final String source, final LocalDate day) {
        return "suanpan bank " + kind + ' ' + day + ' ' + rules.mirror() + source;
    }

    /** Returns the id of an operator's transfer for a credit; empty = there is none. It can be ahead of the bank, but not of the bill. */
    private String takeByHand(final Credit credit, final LocalDate day, final List<Credit> earlier) throws IOException {
        final LocalDate earliest = Collections.max(List.of(rules.from(), day.minusDays(bank.transitDays())));
        if (byHand == null) {
            byHand = readByHand(earliest, day.plusDays(2L * BankReconciliation.MOST_DAYS));
        }
        final LocalDate first = credit.source.equals(INTEREST) ? earliest : Collections.max(List.of(earliest, credit.first));
        final long account = rules.channels().stream().filter(channel -> channel.name().equals(credit.source)).map(Channel::account)
            .findAny().orElse(rules.interest());
        final StatementRow own = byHand.stream().filter(row -> row.creditAccountId() == account && row.amount() == credit.amount
            && !row.bookDate().isBefore(first) && earlier.stream().noneMatch(other -> other.byHand.equals(row.id().toString())))
            .findFirst().orElse(null);
        return byHand.remove(own) ? own.id().toString() : "";
    }

    /** Lets the transfers of a kind and day take an amount from the mirror. */
    private void book(final String kind, final String source, final LocalDate day, final long account, final long amount, final int code) {
        final long mirror = rules.mirror();
        if (account != 0) {
            BillRules.bookRest(books, series(kind, source, day), "the bank's " + kind + " of " + day, mirror, amount,
                rest -> Command.transfer().debitAccountId(rest > 0 ? account : mirror).creditAccountId(rest > 0 ? mirror : account)
                    .amount(Math.abs(rest)).ledger(bank.money().ledger()).code(code).userData128(BankRules.MARK)
                    .userData32((int) day.toEpochDay()));
        }
    }

    static List<Credit> credits(final Bank bank, final NightDirectory directory, final LocalDate first, final LocalDate last)
        throws IOException {
        final List<Credit> credits = new ArrayList<>();
        for (LocalDate day = first; !day.isAfter(last); day = day.plusDays(1)) {
            credits.addAll(credits(bank, directory, day));
        }
        return credits;
    }

    private static Path file(final Bank bank, final NightDirectory directory, final LocalDate day) {
        return directory.file(day, "credits-" + bank.money().ledger() + ".txt");
    }
}

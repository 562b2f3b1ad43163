package io.suanpan.backoffice.night;

import java.util.UUID;
import io.suanpan.backoffice.camt.BankEntry;
import io.suanpan.backoffice.settle.Books;
import io.suanpan.backoffice.settle.PayoutNumber;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Rule by which a night books the charges that a bank's statements have in lines of their own. Each day is one transfer.
 *
 * @param from    first day
 * @param account account of the costs
 */
record Charges(LocalDate from, long account, long mirror, int code) {

    /** {@code user_data_128} of these transfers. Their {@code user_data_32} is the epoch day of their statement. */
    static final UUID MARK = BillRules.id("suanpan bank charges");
    private static final int PORTION = 2_048;

    /** Books what the ledger lacks of a day whose statements have all come. */
    void book(final Books books, final Bank bank, final LocalDate day) throws IOException {
        final BankDays days = new BankDays(bank);
        if (day.isBefore(from) || days.missing(day) != null) {
            return;
        }
        final List<BankEntry> portion = new ArrayList<>();
        final long[] sum = new long[1];
        days.read(day, entry -> {
            if (entry.isCharge() && portion.add(entry) && portion.size() == PORTION) {
                sum[0] += take(books, portion);
            }
        });
        BillRules.bookRest(books, "suanpan bank charges " + day + ' ' + mirror, "the bank's charges of " + day, mirror,
            sum[0] + take(books, portion),
            rest -> Command.transfer().debitAccountId(rest > 0 ? account : mirror).creditAccountId(rest > 0 ? mirror : account)
                .amount(Math.abs(rest)).ledger(bank.money().ledger()).code(code).userData128(MARK).userData32((int) day.toEpochDay()));
    }

    /** Adds up lines, and forgets them. One that has the amount of a payout is that payout, whatever it calls itself. */
    private static long take(final Books books, final List<BankEntry> lines) {
        final List<BankEntry> named = lines.stream().filter(line -> PayoutNumber.of(line) != null).toList();
        final Iterator<Transfer> holds = books.records(named.stream().map(line -> PayoutNumber.of(line).holdId()).toList()).iterator();
        long sum = -lines.stream().mapToLong(BankEntry::amount).sum();
        for (final BankEntry line : named) {
            final Transfer hold = holds.next();
            sum += hold.result() == Reason.OK && hold.amount() == -line.amount() ? line.amount() : 0;
        }
        lines.clear();
        return sum;
    }
}

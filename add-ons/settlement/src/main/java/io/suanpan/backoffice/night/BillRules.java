package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.BillSums;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.input.bill.Kind;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.LongFunction;

/**
 * Rules by which an end-of-day run books the fees and remittances of a channel's bills. Each kind is one transfer. If a bill is replaced,
 * the next transfer books the difference.
 *
 * @param from     first book date whose bill is booked
 * @param accounts account on the other side of the channel's, for each kind that is booked
 * @param kinds    transfer codes of chargebacks, fees and remittances, whoever books them
 */
record BillRules(LocalDate from, Map<Kind, Long> accounts, SortedMap<Integer, Kind> kinds) {
    /** {@code user_data_128} of these transfers. They belong to an earlier bill, so they are not compared. */
    static final UUID MARK = id("suanpan bill");

    /** Amount with which the transfers of a series have credited an account, and the id for another one. */
    record Booked(long sum, UUID next) {
        static Booked read(final Books books, final String series, final long account) {
            final List<Transfer> all = books.series(attempt -> id(series + ' ' + attempt));
            return new Booked(all.stream().filter(each -> each.result() == Reason.OK)
                .mapToLong(each -> each.creditAccountId() == account ? each.amount() : -each.amount()).sum(),
                id(series + ' ' + all.size()));
        }
    }

    /** The settings that decide which rows match. */
    String essence() {
        return "BillRules[from=" + from + ", accounts=" + accounts + ", kinds=" + kinds + ']';
    }

    Set<Kind> booked(final LocalDate date) {
        return date.isBefore(from) ? Set.of() : accounts.keySet();
    }

    /** Books what the ledger lacks of a bill. */
    void book(final Books books, final Channel channel, final LocalDate date, final BillSums sums) {
        for (final Kind kind : booked(date)) {
            bookRest(books, "suanpan bill " + date + ' ' + channel.account() + ' ' + kind.letter(), "the " + kind.text() + " of " + date,
                channel.account(), sums.amount(kind), rest -> transfer(channel, kind, rest));
        }
    }

    /** Lets the transfers of a series credit an account with an amount in all. */
    static void bookRest(final Books books, final String series, final String what, final long account, final long amount,
        final LongFunction<Command> transfer) {
        final Booked booked = Booked.read(books, series, account);
        books.require(what, amount == booked.sum ? List.of() : List.of(transfer.apply(amount - booked.sum).id(booked.next)));
    }

    /** Transfer code that is booked for a kind. */
    int code(final Kind kind) {
        return kinds.keySet().stream().filter(each -> kinds.get(each) == kind).findFirst().orElseThrow();
    }

    private Command transfer(final Channel channel, final Kind kind, final long amount) {
        final long other = accounts.get(kind);
        return Command.transfer().debitAccountId(amount > 0 ? other : channel.account())
            .creditAccountId(amount > 0 ? channel.account() : other)
            .amount(Math.abs(amount)).ledger(channel.money().ledger()).code(code(kind)).userData128(MARK);
    }

    static UUID id(final String text) {
        return Corrections.uuid(OrderNumber.hash(text));
    }
}

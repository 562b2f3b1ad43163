package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transfers between merchants and the suspense account, by which they bear an item or get its money. Those of a decision have ids that
 * follow from the item. One that a person has booked is found by its amount, and counts for one item. For one review.
 */
final class Bearings {
    /** {@code user_data_128} of the transfers of decisions. */
    private static final UUID MARK = BillRules.id("suanpan decision");

    private final Books books;
    private final ChannelNights nights;
    /** Transfers of persons that count for no item yet, oldest first. */
    private final List<Transfer> unused = new ArrayList<>();
    private LocalDate readFrom = LocalDate.MAX;
    private Statement older;

    /**
     * Sum of the transfers of one account.
     *
     * @param amount negative = the account has got money
     * @param date   book date of the newest; null = there is none
     */
    record Sum(long amount, LocalDate date) {
        static final Sum NONE = new Sum(0, null);

        Sum plus(final Transfer transfer, final long account) {
            final long moved = transfer.result() == Reason.OK ? transfer.amount() - transfer.refunded() : 0;
            if (moved == 0 || (transfer.debitAccountId() != account && transfer.creditAccountId() != account)) {
                return this;
            }
            return new Sum(amount + (transfer.debitAccountId() == account ? moved : -moved),
                date == null || transfer.bookDate().isAfter(date) ? transfer.bookDate() : date);
        }
    }

    Bearings(final Books books, final ChannelNights nights) {
        this.books = books;
        this.nights = nights;
        older = nights.channel().suspense() == 0 ? null : Statement.of(nights.channel().suspense()).newestFirst();
    }

    /** Transfers that decisions have made. */
    static Sum decided(final Books books, final UUID item, final long account) {
        Sum sum = Sum.NONE;
        for (final Transfer transfer : series(books, item, account)) {
            sum = sum.plus(transfer, account);
        }
        return sum;
    }

    /** Next transfer of a decision, which takes an amount from an account; negative = gives it. */
    static Command transfer(final Books books, final Channel channel, final UUID item, final long account, final long amount) {
        return Command.transfer().id(id(item, account, series(books, item, account).size()))
            .debitAccountId(amount > 0 ? account : channel.suspense()).creditAccountId(amount > 0 ? channel.suspense() : account)
            .amount(Math.abs(amount)).ledger(channel.money().ledger()).code(channel.correctionCode()).userData128(MARK);
    }

    /** All transfers that are known to belong to an item. A person can book its correction against the merchant. */
    Sum known(final OpenItem item, final Corrections.Booked corrections, final long account) {
        final List<UUID> noted = nights.corrections().bearings(item);
        if (noted.isEmpty() && corrections.records().isEmpty()) {
            return Sum.NONE;
        }
        Sum sum = decided(books, Corrections.uuid(item.id()), account);
        for (final Transfer transfer : Stream.concat(corrections.records().stream(), books.records(noted).stream()).toList()) {
            sum = sum.plus(transfer, account);
        }
        return sum;
    }

    /** Finds an unused transfer that takes one of two amounts from an account; null = there is none. */
    Transfer find(final OpenItem item, final long account, final long amount, final long other) throws IOException {
        read(item.since());
        return unused.stream().filter(transfer -> !transfer.bookDate().isBefore(item.since())).filter(transfer -> {
            final long moved = Sum.NONE.plus(transfer, account).amount;
            return moved != 0 && (moved == amount || moved == other);
        }).findFirst().orElse(null);
    }

    /** Lets a transfer count for an item from now on. */
    void use(final OpenItem item, final Transfer transfer) {
        unused.remove(transfer);
        nights.corrections().onBorne(item, transfer.id());
    }

    private void read(final LocalDate first) throws IOException {
        if (older == null || readFrom.isBefore(first)) {
            return;
        }
        final Set<UUID> used = nights.bearings();
        while (older != null && !readFrom.isBefore(first)) {
            final Statement.Page page = books.read(older);
            final List<Transfer> found = new ArrayList<>();
            for (final StatementRow row : page == null ? List.<StatementRow>of() : page.rows()) {
                readFrom = Objects.requireNonNullElse(row.bookDate(), LocalDate.MIN);
                if (row.bookDate() != null && row.kind().equals("transfer") && row.refunded() == 0 && !row.userData128().equals(MARK)
                    && !used.contains(row.id()) && row.debitAccountId() != nights.channel().account()
                    && row.creditAccountId() != nights.channel().account()) {
                    found.add(row);
                }
            }
            Collections.reverse(found);
            unused.addAll(0, found);
            older = page == null ? null : page.next();
        }
    }

    private static List<Transfer> series(final Books books, final UUID item, final long account) {
        return IntStream.iterate(0, attempt -> attempt + 1).mapToObj(attempt -> books.record(id(item, account, attempt)))
            .takeWhile(record -> record.result() != Reason.NOT_FOUND).toList();
    }

    private static UUID id(final UUID item, final long account, final int attempt) {
        return BillRules.id("suanpan decision " + item + ' ' + account + ' ' + attempt);
    }
}

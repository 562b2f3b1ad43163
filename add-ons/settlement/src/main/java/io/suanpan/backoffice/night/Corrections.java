package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Corrections of a channel's items in the ledger: transfers between its account and the suspense account. The first one of an item has the
 * item's id, and each further id follows from the last. A decision is such a transfer, with its choice in the user data.
 *
 * <pre>{@code
 * user_data_128 = id of the item
 * user_data_64  = 0x5E7724 (24 bits) | 1 for merchant, 2 for us; release 0.7 has a hash there
 * user_data_32  = first epoch day of the item
 * }</pre>
 */
record Corrections(Books books, Channel channel) {
    /** Days for which a later row or a replaced bill can still open a decided item again. */
    static final int WATCHED_DAYS = 92;

    private static final int CHOICE_BITS = 40;

    /**
     * All corrections of one item.
     *
     * @param next    id for another one, and so the id of the item's break
     * @param records those that were done, oldest first
     */
    record History(long account, UUID next, List<Transfer> records) {
        /** Amount by which they have raised what the channel owes. */
        long amount() {
            return records.stream().mapToLong(each -> taken(each, account)).sum();
        }

        /** Returns true if the last decision has seen the item with this amount. */
        boolean decides(final long owed) {
            return !records.isEmpty() && choice(records.getLast()) != null && amount() == owed;
        }

        /** The same for release 0.7, in which a transfer of the merchant has ended a corrected item too. */
        boolean decidedFormerly(final long owed, final boolean hasTransfers) {
            return !records.isEmpty() && amount() == owed && (hasTransfers || records.stream().anyMatch(OwnCredits::isOfDecision));
        }

        /** Part of an item's amount that we have not taken upon ourselves. */
        long ofMerchants(final long owed, final boolean hasTransfers) {
            long all = 0;
            long ours = 0;
            long undecided = 0;
            for (final Transfer each : records) {
                all += taken(each, account);
                undecided += taken(each, account);
                if (OwnCredits.isOfDecision(each)) {
                    final boolean isOurs = choice(each) == Breaks.Choice.US || (choice(each) == null && !hasTransfers);
                    ours = isOurs ? ours + undecided : within(ours, all);
                    undecided = 0;
                }
            }
            return owed - within(ours, owed);
        }

        private static long within(final long amount, final long bound) {
            return Math.clamp(amount, Math.min(0, bound), Math.max(0, bound));
        }
    }

    /** Reads the corrections of some items. */
    List<History> of(final List<UUID> items) {
        final Iterator<Transfer> firsts = books.records(items).iterator();
        return items.stream().map(item -> follow(item, firsts.next())).toList();
    }

    History of(final UUID item) {
        return follow(item, books.record(item));
    }

    /** Amount that a transfer has taken from an account; negative = it has given it. */
    static long taken(final Transfer transfer, final long account) {
        final long moved = transfer.amount() - transfer.refunded();
        return (transfer.debitAccountId() == account ? moved : 0) - (transfer.creditAccountId() == account ? moved : 0);
    }

    /** Marks a transfer as part of a decision. */
    static Command mark(final Command transfer, final UUID item, final LocalDate since, final Breaks.Choice choice) {
        return transfer.userData128(item).userData64(word(choice)).userData32((int) since.toEpochDay());
    }

    /** Null = the transfer records none. */
    static Breaks.Choice choice(final Transfer transfer) {
        return Stream.of(Breaks.Choice.values()).filter(each -> transfer.userData64() == word(each)).findAny().orElse(null);
    }

    static UUID uuid(final Id128 id) {
        return new UUID(id.hi(), id.lo());
    }

    private History follow(final UUID item, final Transfer first) {
        final List<Transfer> records = new ArrayList<>();
        UUID id = item;
        for (Transfer each = first; each.result() != Reason.NOT_FOUND; each = books.record(id)) {
            if (each.result() == Reason.OK && (each.debitAccountId() == channel.account() || each.creditAccountId() == channel.account())) {
                records.add(each);
            }
            id = BillRules.id("suanpan correction after " + Id128.of(id));
        }
        return new History(channel.account(), id, records);
    }

    private static long word(final Breaks.Choice choice) {
        return OwnCredits.DECISION << CHOICE_BITS | switch (choice) {
            case MERCHANT -> 1;
            case US -> 2;
            case WAIT -> 3;
        };
    }
}

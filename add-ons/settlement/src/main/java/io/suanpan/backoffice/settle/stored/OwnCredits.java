package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Transfer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Confirmations in one chain with a posting of settlement or of the end-of-day run. Their ids follow from the posting's. */
public final class OwnCredits {
    /** First 24 bits of {@code user_data_64} in the transfers of a decision. */
    public static final long DECISION = 0x5E7724;
    private static final long CREDIT = 0x5E7726;
    private static final long LOAN = 0x5E772B;
    private static final long REPAYMENT = 0x5E772C;

    private OwnCredits() {}

    /** Commands that must directly follow a credit in its chain, so that it is available at once. None if the account lacks the flag. */
    public static List<Command> confirm(final Books books, final UUID posting, final long source, final long account, final long amount,
        final int code) {
        final Account found = books.accounts(account).getFirst();
        return found == null || !found.has(Flag.NEEDS_CONFIRMATION) ? List.of()
            : List.of(confirm(found, posting, source, amount).code(code));
    }

    /** The same for an account with the flag. */
    public static Command confirm(final Account account, final UUID posting, final long source, final long amount) {
        return Checkpoint.change(account, source, -amount).id(id(CREDIT, posting)).userData128(posting);
    }

    /** Chain in which a transfer from an account may take unconfirmed money. It leaves {@code unconfirmed} as it was. */
    public static List<Command> charge(final Books books, final UUID posting, final Command transfer, final long account, final long other,
        final long amount, final int code) {
        final Account found = books.accounts(account).getFirst();
        final long loan = found == null ? 0 : found.unconfirmed(); // all, because the available balance can be negative
        return amount == 0 || loan == 0 ? List.of(transfer)
            : lend(found, posting, other, loan, List.of(transfer)).stream().map(each -> each.equals(transfer) ? each : each.code(code))
                .toList();
    }

    /** Chain in which some debits may take an amount of unconfirmed money. */
    public static List<Command> lend(final Account account, final UUID posting, final long other, final long amount,
        final List<Command> debits) {
        if (amount == 0) {
            return debits;
        }
        final List<Command> chain = new ArrayList<>(List.of(Checkpoint.change(account, other, -amount).id(id(LOAN, posting))));
        chain.addAll(debits);
        chain.add(Checkpoint.change(account, other, amount).id(id(REPAYMENT, posting)));
        return chain;
    }

    /** Returns true if a row confirms the credit before it. */
    public static boolean isOfCredit(final Transfer row) {
        return row.id().getMostSignificantBits() >>> 40 == CREDIT;
    }

    /** Returns true if a row is one of two that cancel each other. */
    public static boolean isOfLoan(final Transfer row) {
        final long prefix = row.id().getMostSignificantBits() >>> 40;
        return prefix == LOAN || prefix == REPAYMENT;
    }

    /** Returns true if a transfer belongs to an operator's decision on a break. */
    public static boolean isOfDecision(final Transfer row) {
        return row.userData64() >>> 40 == DECISION;
    }

    private static UUID id(final long prefix, final UUID posting) {
        final UUID hash = UUID.nameUUIDFromBytes(posting.toString().getBytes(StandardCharsets.UTF_8));
        return new UUID(prefix << 40 | (hash.getMostSignificantBits() & -1L >>> 24), hash.getLeastSignificantBits());
    }
}

package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.books.Posting;
import java.util.function.LongToIntFunction;

/**
 * Checks each posting of a journal against the previous balances of the same accounts: versions rise by one, and each
 * balance changes exactly as the kind of posting requires. So its balances are the result of plain addition. Uses six
 * words per account.
 */
public final class BalanceChain {
    private static final int VERSION = 0;
    private static final int DEBITS_PENDING = 1;
    private static final int DEBITS_POSTED = 2;
    private static final int CREDITS_PENDING = 3;
    private static final int CREDITS_POSTED = 4;
    private static final int UNCONFIRMED = 5;
    private static final int WORDS = 6;

    private final LongToIntFunction ordinals;
    private final AccountWords last = new AccountWords(WORDS);
    private long pending;
    private long posted;

    /**
     * Creates a chain without postings.
     *
     * @param ordinals returns the rank of opening of an account id, from 1
     */
    public BalanceChain(final LongToIntFunction ordinals) {
        this.ordinals = ordinals;
    }

    /** Sets the initial balances of an account to those of a walk at this account. */
    public void start(final AccountWalk account) {
        put(account.ordinal(), account.balances());
    }

    /**
     * Checks the next posting.
     *
     * @param posting posting with the balances after it
     * @throws BrokenChainException if the balances do not follow from the previous ones
     */
    public void follow(final Posting posting) {
        final Balances debit = posting.debit();
        final Balances credit = posting.credit();
        final Balances debitBefore = step(posting, debit);
        final Balances creditBefore = step(posting, credit);
        pending = debit.debitsPending() - debitBefore.debitsPending();
        posted = debit.debitsPosted() - debitBefore.debitsPosted();
        final boolean oneSideEach = debit.creditsPending() == debitBefore.creditsPending()
            && debit.creditsPosted() == debitBefore.creditsPosted()
            && credit.debitsPending() == creditBefore.debitsPending()
            && credit.debitsPosted() == creditBefore.debitsPosted();
        final boolean equal = credit.creditsPending() - creditBefore.creditsPending() == pending
            && credit.creditsPosted() - creditBefore.creditsPosted() == posted;
        final Operation kind = posting.expired() ? null : posting.kind();
        final boolean unconfirmedFollows = debit.unconfirmed() - debitBefore.unconfirmed() == posting.debitUnconfirmedChange()
            && credit.unconfirmed() - creditBefore.unconfirmed() == posting.creditUnconfirmedChange()
            && BalanceChange.isRightForUnconfirmed(kind, true, posting.amount(), posted, posting.debitUnconfirmedChange())
            && BalanceChange.isRightForUnconfirmed(kind, false, posting.amount(), posted, posting.creditUnconfirmedChange());
        if (!oneSideEach || !equal || !unconfirmedFollows || !BalanceChange.isRight(kind, posting.amount(), pending, posted)) {
            throw broken(posting, "moved " + debitBefore + " and " + creditBefore);
        }
    }

    /** Change of the pending balances by the last posting, in minor units. */
    public long pending() {
        return pending;
    }

    /** Change of the posted balances by the last posting, in minor units. */
    public long posted() {
        return posted;
    }

    /**
     * Balances of an account after all postings so far; all are 0 if it has no postings.
     *
     * @param ordinal   rank of opening, from 1
     * @param accountId id of the same account
     */
    public Balances balances(final int ordinal, final long accountId) {
        final long[] words = last.page(ordinal);
        final int at = last.offset(ordinal);
        return new Balances(accountId, words[at + VERSION], words[at + DEBITS_PENDING], words[at + DEBITS_POSTED],
            words[at + CREDITS_PENDING], words[at + CREDITS_POSTED], words[at + UNCONFIRMED]);
    }

    private Balances step(final Posting posting, final Balances after) {
        final int ordinal = ordinals.applyAsInt(after.accountId());
        final Balances before = balances(ordinal, after.accountId());
        put(ordinal, after);
        if (after.version() != before.version() + 1) {
            throw broken(posting, "follows " + before);
        }
        return before;
    }

    private void put(final int ordinal, final Balances balances) {
        final long[] words = last.page(ordinal);
        final int at = last.offset(ordinal);
        words[at + VERSION] = balances.version();
        words[at + DEBITS_PENDING] = balances.debitsPending();
        words[at + DEBITS_POSTED] = balances.debitsPosted();
        words[at + CREDITS_PENDING] = balances.creditsPending();
        words[at + CREDITS_POSTED] = balances.creditsPosted();
        words[at + UNCONFIRMED] = balances.unconfirmed();
    }

    private static BrokenChainException broken(final Posting posting, final String how) {
        return new BrokenChainException("balances do not continue at sequence " + posting.sequence() + ": " + posting + " " + how);
    }
}

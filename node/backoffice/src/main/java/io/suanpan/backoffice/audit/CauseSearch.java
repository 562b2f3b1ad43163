package io.suanpan.backoffice.audit;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.RecordWalk;
import io.suanpan.engine.ledger.books.Posting;
import org.agrona.collections.LongArrayList;

/**
 * Search for the posting that made an account differ from its live state, during another replay of the journal. Two
 * cases are exact, in this order: the first posting that the live state remembers differently or not at all; and, if
 * the account once had the live balances, the posting after that. Otherwise the result is the last posting up to the
 * live version.
 */
final class CauseSearch {
    private final long accountId;
    private final LongArrayList sequences = new LongArrayList();
    private final LongArrayList amounts = new LongArrayList();
    private long oldest = Long.MAX_VALUE;
    private Balances live;
    private int next;
    private boolean stoodAtLive;
    private NamedPosting unlike;
    private NamedPosting afterLive;
    private NamedPosting last;

    CauseSearch(final long accountId) {
        this.accountId = accountId;
    }

    /** Remembers the account's data in the live state. */
    void remember(final Ledger state) {
        live = balances(state);
        final RecordWalk records = new RecordWalk(state);
        while (records.next()) {
            oldest = Math.min(oldest, records.sequence());
            if (records.debitAccountId() == accountId || records.creditAccountId() == accountId) {
                sequences.addLong(records.sequence());
                amounts.addLong(records.amount());
            }
        }
    }

    /** Remembers the state at the start of the replay. */
    void start(final Ledger replay) {
        stoodAtLive = live.equals(balances(replay));
    }

    void onPosting(final Posting posting) {
        final boolean debit = posting.debit().accountId() == accountId;
        if (!debit && posting.credit().accountId() != accountId) {
            return;
        }
        final Balances after = debit ? posting.debit() : posting.credit();
        if (unlike == null && !posting.expired() && posting.sequence() >= oldest) {
            compareRecord(posting, after.version());
        }
        if (stoodAtLive) {
            afterLive = NamedPosting.of(posting, after.version(), true, "the live state does not include this one");
        }
        stoodAtLive = after.equals(live);
        if (last == null || after.version() <= live.version()) {
            last = NamedPosting.of(posting, after.version(), false, "the last one up to the live version");
        }
    }

    private void compareRecord(final Posting posting, final long version) {
        if (next == sequences.size() || sequences.getLong(next) > posting.sequence()) {
            unlike = NamedPosting.of(posting, version, true, "the live state does not contain it");
        } else if (sequences.getLong(next) < posting.sequence()) {
            unlike = NamedPosting.of(posting, version, true,
                "before it the live state has a transfer at sequence " + sequences.getLong(next) + " that is not in the journal");
        } else if (amounts.getLong(next) != posting.amount()) {
            unlike = NamedPosting.of(posting, version, true, "in the live state it has the amount " + amounts.getLong(next));
        }
        next++;
    }

    /** The posting that was found; null = the journal has no posting of this account. */
    NamedPosting found() {
        return unlike != null ? unlike : afterLive != null ? afterLive : last;
    }

    private Balances balances(final Ledger ledger) {
        final AccountWalk walk = new AccountWalk(ledger);
        return walk.find(accountId) ? walk.balances() : new Balances(accountId, 0, 0, 0, 0, 0);
    }
}

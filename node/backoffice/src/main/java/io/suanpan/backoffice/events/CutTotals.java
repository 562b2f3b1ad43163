package io.suanpan.backoffice.events;

import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.TrialBalanceRecord;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerSums;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Trial balance at a day-cut inside the entry that a ledger has applied last. The ledger's own closings would not do, because one
 * entry can have more day-cuts than it remembers.
 */
final class CutTotals {
    private CutTotals() {}

    /**
     * Takes the sums as they are now, and subtracts what has followed the cut.
     *
     * @param later postings of the entry after the cut
     */
    static List<TrialBalanceRecord> of(final Ledger ledger, final int closedBookDate, final List<Movement> later) {
        final Map<Long, TrialBalanceRecord> rows = new LinkedHashMap<>();
        LedgerSums.ofGroupsOpenOn(ledger, closedBookDate).forEach(row -> rows.put(key(row.ledger(), row.code()), row));
        final AccountWalk account = new AccountWalk(ledger);
        for (final Movement movement : later) {
            final BigInteger pending = BigInteger.valueOf(movement.pending());
            final BigInteger posted = BigInteger.valueOf(movement.posted());
            account.find(movement.posting().debit().accountId());
            rows.computeIfPresent(key(account.ledger(), account.code()), (key, row) -> new TrialBalanceRecord(row.ledger(), row.code(),
                row.debitsPending().subtract(pending), row.debitsPosted().subtract(posted), row.creditsPending(), row.creditsPosted()));
            account.find(movement.posting().credit().accountId());
            rows.computeIfPresent(key(account.ledger(), account.code()), (key, row) -> new TrialBalanceRecord(row.ledger(), row.code(),
                row.debitsPending(), row.debitsPosted(), row.creditsPending().subtract(pending), row.creditsPosted().subtract(posted)));
        }
        return List.copyOf(rows.values());
    }

    private static long key(final int ledger, final int code) {
        return (long) ledger << Integer.SIZE | code;
    }
}

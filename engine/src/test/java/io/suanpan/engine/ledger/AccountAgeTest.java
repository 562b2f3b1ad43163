package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Result;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.OperatorLists.Accounts;
import io.suanpan.engine.ring.OperatorLists.MovedAccount;
import io.suanpan.engine.ring.OperatorLists.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Order of accounts whose last postings lie more than 2^32 records apart, when the account's links alone are ambiguous. */
class AccountAgeTest {
    private static final long RECORDS_OF_A_LINK = 1L << Integer.SIZE;
    private static final int IN_MEMORY = 4;

    private final SparseHistory history = new SparseHistory();
    private final BookRig rig = new BookRig(new LedgerContext().accounts(8).transfers(IN_MEMORY).holds(1));

    /** History with the records of the test, and empty ones wherever the test left out billions. */
    private static final class SparseHistory implements RecordHistory {
        private final Map<Long, long[]> rows = new HashMap<>();
        private final MapReferences references = new MapReferences();
        private long last;

        @Override
        public void append(
            final long ordinal, final int count, final long[] words, final int at, final long[] balances, final int balancesAt,
            final long[] unconfirmed, final int unconfirmedAt) {
            for (int i = 0; i < count; i++) {
                final long[] row = new long[ROW];
                System.arraycopy(words, at + i * RecordTable.ROW, row, 0, RecordTable.ROW);
                last = ordinal + i;
                rows.put(last, row);
            }
        }

        @Override
        public long find(final long idLo, final long idHi, final long[] row) {
            return 0;
        }

        @Override
        public boolean read(final long ordinal, final long[] row) {
            System.arraycopy(rows.getOrDefault(ordinal, new long[ROW]), 0, row, 0, ROW);
            return ordinal != durable();
        }

        @Override
        public void refresh(final long[] row) {
            // nothing changes
        }

        @Override
        public long after(final int account, final int side, final long timestamp) {
            return 0;
        }

        @Override
        public long written() {
            return last;
        }

        @Override
        public ReferenceLog references() {
            return references;
        }

        /** All records that the ledger has at its start. */
        @Override
        public long durable() {
            return Long.MAX_VALUE;
        }

        @Override
        public void fsync() {
            // is never late
        }

        @Override
        public void continueAfter(final long ordinal) {
            last = ordinal;
        }

        @Override
        public void beginAfter(final long ordinal) {
            throw new AssertionError("nothing is lost");
        }

        @Override
        public long lost() {
            return 0;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    /** Lets as many records pass as if the ledger had made them. */
    private void skipTo(final long ordinal) {
        final Ledger ledger = rig.ledger.ledger();
        ledger.books.records.restore(ordinal, 0);
        ledger.history(history);
    }

    private Result pay(final long debit, final long credit) {
        return rig.ok(rig.transfer(debit, credit, 5));
    }

    @Test
    void shouldKnowTheOldestAmongBillions() {
        for (long id = 1; id <= 4; id++) {
            rig.open(id, 0);
        }
        skipTo(0);
        for (int i = 0; i < IN_MEMORY; i++) {
            pay(4, 3);
        }
        final long first = pay(4, 1).timestamp();
        skipTo(RECORDS_OF_A_LINK + 1);
        final long second = pay(4, 2).timestamp();
        Result last = null;
        for (int i = 0; i < 2 * IN_MEMORY; i++) {
            last = pay(4, 3);
        }
        final List<Long> accounts = new ArrayList<>();
        final List<Long> times = new ArrayList<>();
        final OperatorLists lists = new OperatorLists(task -> task.accept(rig.ledger.ledger()), () -> history);
        Place next = Place.START;
        while (next != null) {
            final Accounts page = lists.accounts(0, BookRig.CODE, next, 1);
            for (final MovedAccount account : page.accounts()) {
                accounts.add(account.balances().accountId());
                times.add(account.movedAt());
            }
            next = page.next();
        }
        assertEquals(List.of(1L, 2L, 3L, 4L), accounts);
        assertEquals(List.of(first, second, last.timestamp(), last.timestamp()), times);
    }
}

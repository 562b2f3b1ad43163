package io.suanpan.engine.ledger;

import static io.suanpan.engine.ledger.books.HoldTable.CAPTURED;
import static io.suanpan.engine.ledger.books.HoldTable.EXPIRY;
import static io.suanpan.engine.ledger.books.HoldTable.REMAINING;
import static io.suanpan.engine.ledger.books.HoldTable.TOTAL;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.StateDigest;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTables;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * State of the books as tables and numbers, for a capture and for restoring it into new books. A restore does not trust
 * the data: it calculates the digest and the sums of ledgers and codes again from the tables.
 */
final class LedgerState {
    private static final int BALANCES = 4;
    private static final String RULES = "rules";
    private static final String LATE_HISTORY = "history.late";
    private static final String OLDER_RECORDS = "records.older";
    private static final LedgerTable[] TABLES = LedgerTable.values();
    private static final String[] SIZES = Stream.of(TABLES).map(table -> "sizes." + table.text()).toArray(String[]::new);

    private final Books books;
    private final Checkpoints checkpoints;
    private final Timeline timeline;
    private final boolean beganWithoutHistory;

    LedgerState(final Books books, final Checkpoints checkpoints, final Timeline timeline) {
        this.timeline = timeline;
        this.books = books;
        this.checkpoints = checkpoints;
        beganWithoutHistory = !books.retention.remembersAll();
    }

    /** The tables as they are now; when they grow, there are new ones. */
    StateTables tables() {
        final StateTables tables = new StateTables();
        // Tables that change completely in a short time are read first.
        tables.add(books.groups.state);
        tables.add(books.dates.state);
        tables.add(books.ids.state);
        tables.add(books.accounts.rowsState);
        tables.add(books.records.state);
        tables.add(books.records.balancesState);
        books.unconfirmed.addTo(tables);
        tables.add(books.postings.notes().state);
        tables.add(books.holds.state);
        tables.add(books.velocities.state);
        tables.add(books.accounts.detailsState);
        tables.add(books.accounts.limitsState);
        tables.add(books.closings.state);
        tables.add(books.accounts.indexState);
        books.feeRules.list(tables);
        books.names.addTo(tables);
        timeline.addTo(tables);
        books.nights.addTo(tables);
        return tables;
    }

    /** Gives empty books the rules and the sizes of a state. */
    void size(final StateScalars scalars) {
        books.rules(rules(scalars));
        books.names.size(scalars);
        books.nights.size(scalars);
        books.unconfirmed.size(scalars);
        if (scalars.getOrZero(LATE_HISTORY) != 0) {
            books.beginHistory();
        }
        books.feeRules.size(scalars);
        books.grow(TableRows.of(table -> (int) scalars.getOrZero(SIZES[table.ordinal()])));
    }

    /** Stores all numbers that are not in the tables. */
    void note(final StateScalars scalars) {
        books.accounts.note(scalars);
        books.groups.note(scalars);
        books.records.note(scalars);
        books.postings.notes().note(scalars);
        books.holds.slots.note(scalars);
        books.velocities.slots.note(scalars);
        books.closings.note(scalars);
        books.dates.note(scalars);
        books.retention.note(scalars);
        books.recordBooks.note(scalars);
        books.feeRules.note(scalars);
        books.names.note(scalars);
        books.nights.note(scalars);
        books.unconfirmed.note(scalars);
        checkpoints.note(scalars);
        timeline.note(scalars);
        if (beganWithoutHistory && books.retention.remembersAll()) {
            scalars.put(LATE_HISTORY, 1);
        }
        if (books.rules().has(RuleChange.ORDER_CALLS) && books.hasOlderRecords()) {
            scalars.put(OLDER_RECORDS, 1);
        }
        if (books.rules() != RulesVersion.V2) {
            scalars.put(RULES, books.rules().number());
        }
        for (int table = 0; table < SIZES.length; table++) {
            scalars.put(SIZES[table], books.sizes().of(TABLES[table]));
        }
    }

    /** Restores the books from the tables and the numbers, and checks them. */
    void restore(final StateScalars scalars) {
        books.rules(rules(scalars));
        books.hasOlderRecords(scalars.getOrZero(OLDER_RECORDS) != 0);
        books.accounts.restore(scalars);
        books.groups.restore(scalars);
        books.records.restore(scalars);
        books.postings.notes().restore(scalars);
        books.holds.slots.restore(scalars);
        books.velocities.slots.restore(scalars);
        books.closings.restore(scalars);
        books.dates.restore(scalars);
        books.retention.restore(scalars);
        books.recordBooks.restore(scalars);
        checkpoints.restore(scalars);
        timeline.restore(scalars);
        final BitSet live = books.holds.slots.used();
        books.expiries.restore(live);
        requireSums();
        books.restoreDigest(accountHashes() + recordHashes() + books.recordBooks.gone() + holdHashes(live) + velocityHashes()
            + books.closings.hashes() + books.feeRules.restore(scalars) + books.names.restore() + books.nights.restore());
    }

    private static RulesVersion rules(final StateScalars scalars) {
        final long number = scalars.getOrZero(RULES);
        return number == 0 ? RulesVersion.V2 : RulesVersion.of(number);
    }

    private long accountHashes() {
        final AccountTable accounts = books.accounts;
        long sum = 0;
        for (int ordinal = 1; ordinal <= accounts.size(); ordinal++) {
            final int row = AccountTable.rowOf(ordinal);
            sum += books.accountHash(row);
            sum += books.detailsHash(row);
        }
        return sum;
    }

    private long recordHashes() {
        final RecordTable records = books.records;
        return IntStream.range(0, records.size()).parallel().mapToLong(younger -> recordHash(records.rowOf(records.inserted() - younger)))
            .sum();
    }

    /** The slot of a live hold is no part of the digest. */
    private long recordHash(final int row) {
        final int at = books.records.at(row);
        if (!books.records.isLiveHold(at)) {
            return StateDigest.record(books.records.words, at);
        }
        final long[] record = Arrays.copyOfRange(books.records.words, at, at + RecordTable.ROW);
        record[RecordTable.HOLD_SLOT] = 0;
        return StateDigest.record(record, 0);
    }

    private long holdHashes(final BitSet live) {
        final RecordTable records = books.records;
        final long[] words = books.holds.words;
        long sum = 0;
        for (int slot = live.nextSetBit(0); slot >= 0; slot = live.nextSetBit(slot + 1)) {
            final int at = books.holds.at(slot);
            final int row = books.holds.record(slot);
            if (row < 0 || !records.hasRow(row) || !records.isLiveHold(records.at(row))) {
                throw new StateException("holds: slot " + slot + " refers to row " + row + ", which is not an open hold");
            }
            final int recordAt = records.at(row);
            sum += StateDigest.hold(records.words[recordAt + RecordTable.ID_LO], records.words[recordAt + RecordTable.ID_HI],
                words[at + REMAINING], words[at + EXPIRY], words[at + CAPTURED], words[at + TOTAL]);
            sum += records.isKept(row) ? recordHash(row) : 0;
        }
        return sum;
    }

    private long velocityHashes() {
        final BitSet used = books.velocities.slots.used();
        long sum = 0;
        for (int slot = used.nextSetBit(0); slot >= 0; slot = used.nextSetBit(slot + 1)) {
            sum += StateDigest.velocity(books.velocities.words, books.velocities.at(slot));
        }
        return sum;
    }

    private void requireSums() {
        final AccountTable accounts = books.accounts;
        final long[] sums = new long[books.groups.size() * BALANCES * 2];
        for (int ordinal = 1; ordinal <= accounts.size(); ordinal++) {
            final int row = AccountTable.rowOf(ordinal);
            final int group = accounts.group(row);
            if (group >= books.groups.size()) {
                throw new StateException("accounts: " + accounts.rows[row] + " refers to group " + group + ", which does not exist");
            }
            for (int i = 0; i < BALANCES; i++) {
                add(sums, (group * BALANCES + i) * 2, accounts.rows[row + AccountTable.DEBITS_PENDING + i]);
            }
        }
        for (int group = 0; group < books.groups.size(); group++) {
            final int at = books.groups.sums(group);
            for (int i = 0; i < BALANCES * 2; i++) {
                if (books.groups.words[at + i] != sums[group * BALANCES * 2 + i]) {
                    throw new StateException("groups: the sums of ledger " + Integer.toUnsignedString(books.groups.ledger(group))
                        + ", code " + books.groups.code(group) + " differ from those of their accounts");
                }
            }
        }
    }

    /** Adds a balance, which is never negative, to a sum of 128 bits. */
    private static void add(final long[] sums, final int at, final long balance) {
        sums[at] += balance;
        if (Long.compareUnsigned(sums[at], balance) < 0) {
            sums[at + 1]++;
        }
    }
}

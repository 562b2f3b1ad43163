package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.state.HeapLimit;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateTable;

/**
 * State of the ledger. Only this class, {@link RecordBooks}, {@link HoldBooks} and {@link VelocityBooks} change it. Each method makes one
 * change, updates the digest, and notes how to undo the change while a chain is open. The rules decide; the books do.
 */
public final class Books {
    private static final int BALANCES = 4;

    public final AccountTable accounts;
    public final GroupTable groups;
    public final BalanceCheck balanceCheck;
    public final RecordTable records;
    public final HoldTable holds;
    public final ExpiryQueue expiries;
    public final VelocityTable velocities;
    public final IdIndex ids;
    public final Retention retention;
    public final RecordBooks recordBooks;
    public final HoldBooks holdBooks;
    public final VelocityBooks velocityBooks;
    public final UnconfirmedBooks unconfirmed;
    public final FeeRules feeRules;
    public final NameBooks names;
    public final NightBooks nights;
    public final PostingFeed feed;
    public final BookDates dates;
    public final ClosingTable closings;
    public final Postings postings;
    public final FormatOneBooks formatOne;
    public final OldRows oldRows;
    private final StateDigest digest = new StateDigest();
    private final UndoLog undo = new UndoLog();
    private final long[] sumAtBegin = new long[UndoLog.MOST_OPEN];
    private final int[] unindexedAtBegin = new int[UndoLog.MOST_OPEN];
    private BookSizes withoutHistory;
    private BookSizes sizes;
    private TableRows tableRows;
    private RulesVersion rules = RulesVersion.NEWEST;
    private boolean hasOlderRecords;

    public Books(final BookSizes sizes, final BookSizes withoutHistory, final PostingListener listener) {
        this.sizes = sizes;
        this.withoutHistory = withoutHistory;
        this.tableRows = sizes.rows();
        accounts = new AccountTable(sizes.accounts(), undo);
        groups = new GroupTable(sizes.groups(), undo);
        balanceCheck = new BalanceCheck(groups);
        records = new RecordTable(sizes.recordRows(), sizes.holds());
        holds = new HoldTable(sizes.holds());
        expiries = new ExpiryQueue(holds, sizes.holds(), undo);
        velocities = new VelocityTable(sizes.velocities());
        ids = new IdIndex(records, undo, sizes.recordRows() + sizes.holds());
        retention = new Retention(sizes, records);
        oldRows = new OldRows(records, retention);
        dates = new BookDates(undo);
        closings = new ClosingTable(sizes.closings(), accounts, digest, undo);
        postings = new Postings(sizes, accounts, records, retention, undo);
        unconfirmed = new UnconfirmedBooks(accounts, records, undo);
        recordBooks = new RecordBooks(sizes, records, holds, ids, retention, unconfirmed, digest, undo);
        holdBooks = new HoldBooks(holds, expiries, records, recordBooks, digest, undo);
        velocityBooks = new VelocityBooks(velocities, digest, undo);
        feeRules = new FeeRules(digest, undo);
        names = new NameBooks(digest, undo);
        nights = new NightBooks(digest, undo);
        feed = new PostingFeed(accounts, records, feeRules, listener);
        formatOne = new FormatOneBooks(records, holds, retention, recordBooks);
    }

    /** Sizes of the tables. */
    public TableRows sizes() {
        return tableRows;
    }

    /**
     * Enlarges tables between two commands. A running capture is lost.
     *
     * @param wanted new sizes; a smaller one than now has no effect
     * @throws StateException if the heap is too small; nothing has changed
     */
    public void grow(final TableRows wanted) {
        final BookSizes larger = sizes.enlarged(wanted);
        final boolean awaitsHistory = retention.awaitsHistory();
        if (!larger.equals(sizes)) {
            final String obstacle = sizes.obstacle(wanted, HeapLimit.bytes());
            if (obstacle != null) {
                throw new StateException(obstacle);
            }
            enlarge(larger);
        }
        if (awaitsHistory) {
            withoutHistory = withoutHistory.enlarged(wanted);
            recordBooks.follow(withoutHistory);
        }
    }

    /** Makes the tables fit for a history, if they are not. The books go on forgetting, with the same results and digests. */
    public void prepareHistory() {
        if (!sizes.remembersAll()) {
            withoutHistory = sizes;
            enlarge(sizes.withHistory());
            recordBooks.follow(withoutHistory);
            formatOne.noteIdTimes();
        }
    }

    /** Lets books that began without a history remember every record from now on. */
    public void beginHistory() {
        prepareHistory();
        recordBooks.follow(sizes);
    }

    private void enlarge(final BookSizes larger) {
        undo.loseCapture();
        postings.index();
        final BookSizes before = sizes;
        sizes = larger;
        tableRows = larger.rows();
        if (larger.accounts() > before.accounts()) {
            accounts.enlarge(larger.accounts());
        }
        if (larger.groups() > before.groups()) {
            groups.enlarge(larger.groups());
        }
        if (larger.closings() > before.closings()) {
            closings.enlarge(larger.closings());
        }
        if (larger.velocities() > before.velocities()) {
            velocities.enlarge(larger.velocities());
        }
        if (larger.holds() > before.holds()) {
            holds.enlarge(larger.holds());
            expiries.enlarge(larger.holds());
        }
        if (larger.recordRows() > before.recordRows()) {
            retention.enlarge(larger.transfers());
            postings.enlarge(larger);
        }
        if (larger.recordRows() > before.recordRows() || larger.holds() > before.holds()) {
            recordBooks.enlarge(LargerRecords.of(records, larger.recordRows(), holds, larger.holds()));
            ids.enlarge(larger.recordRows() + larger.holds());
        }
    }

    public void capture(final StateCapture capture) {
        undo.capture(capture);
    }

    /** Gives a running capture the old words of a table that no chain undoes. */
    public void keep(final StateTable table, final int at, final int count) {
        undo.keep(table, at, count);
    }

    /** Sets the sum of the hashes of all records. */
    public void restoreDigest(final long sum) {
        digest.sum(sum);
    }

    /** Number of rows that statement reads have visited, which measures their cost. */
    public long visited() {
        return postings.visited();
    }

    public int bookDate() {
        return dates.current();
    }

    public long digest(final long sequence, final long timestamp) {
        return digest.of(sequence, timestamp, dates.current(), retention.forgottenUpTo(), rules);
    }

    /** Version of the rules that the books follow. */
    public RulesVersion rules() {
        return rules;
    }

    /** Sets the version of the rules. Never inside a chain, because it cannot be undone. */
    public void rules(final RulesVersion value) {
        if (value.has(RuleChange.HISTORY) != rules.has(RuleChange.HISTORY)) {
            recordBooks.follow(value.has(RuleChange.HISTORY) ? sizes : withoutHistory);
        }
        hasOlderRecords = hasOlderRecords() && records.inserted() > 0;
        rules = value;
    }

    /** Returns true if there can be records from before version 4. Among them, a declined attempt may have no record of its id. */
    public boolean hasOlderRecords() {
        return hasOlderRecords || !rules.has(RuleChange.ORDER_CALLS);
    }

    /** Restores {@link #hasOlderRecords()}. */
    public void hasOlderRecords(final boolean value) {
        hasOlderRecords = value;
    }

    // Accounts

    /** Adds a pair of ledger and code. */
    public int addGroup(final int ledger, final int code) {
        if (undo.isWanted()) {
            undo.push(UndoLog.GROUP_ADDED, 0);
        }
        return groups.add(ledger, code, dates.current());
    }

    /** Adds an account. The caller then writes all its words except the id, and calls {@link #accountOpened}. */
    public int openAccount(final long id) {
        final int row = accounts.add(id);
        if (undo.isWanted()) {
            undo.push(UndoLog.ACCOUNT_ADDED, row);
        }
        return row;
    }

    public void accountOpened(final int row) {
        unconfirmed.onFlags(row);
        groups.touch(accounts.group(row), dates.current());
        digest.enter(Mixing.mix(terms(row)));
        digest.enter(detailsHash(row));
    }

    /** Whether an account is inside the bounds of a key. */
    public boolean isInside(final int row, final Bounds bounds) {
        final int group = accounts.group(row);
        return bounds.allowsAccount(accounts.rows[row + AccountTable.ID], groups.ledger(group), groups.code(group));
    }

    /** Ledger of an account. */
    public int ledger(final int row) {
        return groups.ledger(accounts.group(row));
    }

    /** Book date of an account's opening; 0 = before all remembered day-cuts. */
    public int openedOn(final int row) {
        return dates.at(accounts.details[row + AccountTable.SEQUENCE]);
    }

    /** Applies one side of a posting: changes the balances and raises the version. */
    public void post(
        final int row, final long debitsPending, final long debitsPosted, final long creditsPending,
        final long creditsPosted) {
        final long[] rows = accounts.rows;
        touch(row);
        groups.move(accounts.group(row), debitsPending, debitsPosted, creditsPending, creditsPosted);
        move(row, debitsPosted != 0 ? Postings.DEBIT : Postings.CREDIT,
            StateDigest.ofMove(debitsPending, debitsPosted, creditsPending, creditsPosted),
            unconfirmed.count(row, creditsPosted - debitsPosted));
        rows[row + AccountTable.DEBITS_PENDING] += debitsPending;
        rows[row + AccountTable.DEBITS_POSTED] += debitsPosted;
        rows[row + AccountTable.CREDITS_PENDING] += creditsPending;
        rows[row + AccountTable.CREDITS_POSTED] += creditsPosted;
        rows[row + AccountTable.VERSION]++;
    }

    /** Applies both sides of a posting that changes only the posted balances, by an amount that is not negative. */
    public void transfer(final int debit, final int credit, final long amount) {
        transfer(debit, credit, amount, unconfirmed.count(debit, -amount), unconfirmed.count(credit, amount));
    }

    /**
     * The same for a command in no chain that knows the gains of its accounts. The credit is one, and cannot overflow.
     *
     * @param isPassedOn whether the debit account has gained the amount in this command; otherwise it has gained nothing
     */
    public void transfer(final int debit, final int credit, final long amount, final boolean isPassedOn) {
        transfer(debit, credit, amount, isPassedOn && accounts.needsConfirmation(debit) ? -amount : 0,
            accounts.needsConfirmation(credit) ? amount : 0);
    }

    private void transfer(final int debit, final int credit, final long amount, final long debitGain, final long creditGain) {
        touch(debit);
        move(debit, Postings.DEBIT, StateDigest.ofMove(0, amount, 0, 0), debitGain);
        add(debit, AccountTable.DEBITS_POSTED, amount);
        touch(credit);
        move(credit, Postings.CREDIT, StateDigest.ofMove(0, 0, 0, amount), creditGain);
        add(credit, AccountTable.CREDITS_POSTED, amount);
    }

    private void add(final int row, final int balance, final long amount) {
        groups.add(accounts.group(row), balance - AccountTable.DEBITS_PENDING, amount);
        accounts.rows[row + balance] += amount;
        accounts.rows[row + AccountTable.VERSION]++;
    }

    /** Lowers the unconfirmed balance of an account. What its chain has brought is confirmed first. */
    public void confirm(final int source, final int row, final long amount) {
        unconfirmed.count(row, -amount);
        changeUnconfirmed(source, row, -amount);
    }

    /** Raises the unconfirmed balance of an account, which needs confirmation from now on. */
    public void unconfirm(final int source, final int row, final long amount) {
        flag(row, AccountFlags.NEEDS_CONFIRMATION, true);
        unconfirmed.onFlags(row);
        changeUnconfirmed(source, row, amount);
    }

    private void changeUnconfirmed(final int source, final int row, final long change) {
        post(source, 0, 0, 0, 0);
        touch(row);
        move(row, Postings.CREDIT, StateDigest.ofMove(0, 0, 0, 0), change);
        accounts.rows[row + AccountTable.VERSION]++;
    }

    /** Changes the digest for one side of a posting, and the unconfirmed balance. The caller then changes the account's row. */
    private void move(final int row, final int side, final long ofMove, final long gain) {
        digest.accountMoved(terms(row), ofMove + StateDigest.ofUnconfirmed(gain));
        if (gain != 0) {
            unconfirmed.add(row, side, gain);
        }
    }

    /** Prepares a change of an account's balances. */
    private void touch(final int row) {
        if (undo.isWanted()) {
            undo.push(UndoLog.ACCOUNT_ROW, row, accounts.rowsState, row, AccountTable.ROW);
        }
        if (accounts.touchedOn(row) != dates.current()) {
            close(row);
        }
    }

    /** The group of an account that was touched or opened since the last cut was touched then, too. */
    private void close(final int row) {
        closings.close(row);
        accounts.touchedOn(row, dates.current());
        groups.touch(accounts.group(row), dates.current());
    }

    /** Sets or clears flags of an account. */
    public void flag(final int row, final int flags, final boolean on) {
        if (undo.isWanted()) {
            undo.push(UndoLog.ACCOUNT_ROW, row, accounts.rowsState, row, AccountTable.ROW);
        }
        digest.leave(Mixing.mix(terms(row)));
        accounts.flag(row, flags, on);
        digest.enter(Mixing.mix(terms(row)));
    }

    /** Changes one word of an account's details. */
    public void detail(final int row, final int word, final long value) {
        if (undo.isWanted()) {
            undo.pushWord(UndoLog.DETAIL_WORD, row + word, accounts.detailsState);
        }
        digest.leave(detailsHash(row));
        accounts.details[row + word] = value;
        digest.enter(detailsHash(row));
    }

    /** Sets or removes (0) the credit limit of an account. */
    public void creditLimit(final int row, final long limit) {
        if (undo.isWanted()) {
            undo.push(UndoLog.LIMIT, row, accounts.limitsState, AccountTable.place(row), 1);
        }
        digest.leave(detailsHash(row));
        accounts.creditLimit(row, limit);
        digest.enter(detailsHash(row));
    }

    /** Hash of the words of an account that postings never change. */
    public long detailsHash(final int row) {
        return StateDigest.accountDetails(accounts.rows[row], accounts.creditLimit(row), accounts.details, row);
    }

    /** Hash of the words of an account that postings change. */
    public long accountHash(final int row) {
        return Mixing.mix(terms(row));
    }

    /** The inner sum of the hash of an account's changing words. */
    private long terms(final int row) {
        return StateDigest.accountTerms(accounts.rows, row, groups.terms(accounts.group(row)), accounts.flags(row))
            + StateDigest.ofUnconfirmed(accounts.unconfirmed(row));
    }

    // Records

    /**
     * Enters a record into the index of ids and into the statements of both accounts. Call it after the posting, when
     * all words are written.
     */
    public void recordFilled(final int record, final long hash, final int debit, final int credit) {
        unconfirmed.fill(record, debit, credit);
        recordFilled(record, hash);
        postings.link(record, debit, credit);
        final int balances = records.balancesAt(record);
        System.arraycopy(accounts.rows, debit + AccountTable.DEBITS_PENDING, records.balances, balances, BALANCES);
        System.arraycopy(accounts.rows, credit + AccountTable.DEBITS_PENDING, records.balances, balances + BALANCES, BALANCES);
    }

    /** As {@link #recordFilled(int, long, int, int)}, for a record without accounts. */
    public void recordFilled(final int record, final long hash) {
        recordBooks.filled(record, hash);
        feed.onRecord(records.at(record));
    }

    // Chains

    /** Starts recording changes, so that they can be undone. Calls can be nested. */
    public void begin() {
        final int depth = undo.begin();
        sumAtBegin[depth] = digest.sum();
        recordBooks.begin(depth);
        unindexedAtBegin[depth] = postings.unindexed();
        feed.begin(depth);
    }

    /** Keeps the changes since {@link #begin}. */
    public void commit() {
        if (undo.end() == 0) {
            feed.commit();
        }
    }

    /** Undoes the changes since {@link #begin}. */
    public void rollback() {
        while (!undo.isEmpty()) {
            final long note = undo.pop();
            takeBack((int) (note >>> 32), (int) note);
        }
        final int depth = undo.end();
        digest.sum(sumAtBegin[depth]);
        recordBooks.rollback(depth);
        postings.restore(unindexedAtBegin[depth]);
        feed.rollback(depth);
    }

    private void takeBack(final int kind, final int record) {
        switch (kind) {
            case UndoLog.ACCOUNT_ROW -> takeBackAccount(record);
            case UndoLog.ACCOUNT_ADDED -> accounts.removeYoungest();
            case UndoLog.DETAIL_WORD -> accounts.details[record] = undo.pop();
            case UndoLog.LIMIT -> accounts.creditLimit(record, undo.pop());
            case UndoLog.GROUP_ADDED -> groups.removeYoungest();
            case UndoLog.RECORD_ROW -> undo.popInto(records.words, records.at(record), RecordTable.ROW);
            case UndoLog.INDEX_WORD -> ids.restore(record, undo.pop());
            case UndoLog.HOLD_ROW -> undo.popInto(holds.words, holds.at(record), HoldTable.ROW);
            case UndoLog.HOLD_TAKEN -> holds.slots.free(record);
            case UndoLog.HOLD_FREED -> holds.slots.take();
            case UndoLog.EXPIRY_ADDED -> expiries.remove(record);
            case UndoLog.EXPIRY_REMOVED -> expiries.link(record);
            case UndoLog.VELOCITY_ROW -> undo.popInto(velocities.words, velocities.at(record), VelocityTable.ROW);
            case UndoLog.VELOCITY_TAKEN -> velocities.slots.free(record);
            case UndoLog.VELOCITY_FREED -> velocities.slots.take();
            case UndoLog.CLOSING_ROW -> closings.takeBack(record);
            case UndoLog.GROUP_DAYS -> groups.takeBackDays(record);
            case UndoLog.GROUP_CLOSING -> groups.takeBackClosing(record);
            case UndoLog.RULE_ADDED -> feeRules.takeBack(record);
            case UndoLog.NAME -> names.takeBack();
            case UndoLog.NIGHT -> nights.takeBack();
            case UndoLog.UNCONFIRMED -> unconfirmed.takeBackAccount();
            case UndoLog.RECORD_UNCONFIRMED -> unconfirmed.takeBackRecord();
            case UndoLog.CUT -> dates.takeBack(record);
            case UndoLog.RECORD_BALANCES ->
                undo.popInto(records.balances, records.balancesAt(record), RecordTable.BALANCES);
            default -> throw new IllegalStateException("undo: unknown note " + kind);
        }
    }

    /** Restores an account, and corrects the sums of its group by the difference. */
    private void takeBackAccount(final int row) {
        final long[] rows = accounts.rows;
        final int group = accounts.group(row);
        final long debitsPending = rows[row + AccountTable.DEBITS_PENDING];
        final long debitsPosted = rows[row + AccountTable.DEBITS_POSTED];
        final long creditsPending = rows[row + AccountTable.CREDITS_PENDING];
        final long creditsPosted = rows[row + AccountTable.CREDITS_POSTED];
        undo.popInto(rows, row, AccountTable.ROW);
        groups.move(group,
            rows[row + AccountTable.DEBITS_PENDING] - debitsPending,
            rows[row + AccountTable.DEBITS_POSTED] - debitsPosted,
            rows[row + AccountTable.CREDITS_PENDING] - creditsPending,
            rows[row + AccountTable.CREDITS_POSTED] - creditsPosted);
    }
}

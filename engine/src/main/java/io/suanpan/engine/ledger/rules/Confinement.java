package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.OrderFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules for the commands of a key that has {@link Bounds}. They only answer yes or no. For other commands, every answer is yes.
 *
 * <p>A key <em>sees</em> its own records, those that a statement of one of its accounts shows, and those that concern no account, such as
 * tombstones. So the next key of a client can repeat what the one before has sent. A key <em>acts</em> on a record only if both accounts
 * are inside, and no operator has made it.
 */
public final class Confinement {
    private static final int CAPTURE = Operation.CAPTURE.number();
    private static final int INCREMENT = Operation.INCREMENT.number();
    private static final int REFUND = Operation.REFUND.number();
    private static final int GUARD = AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS;
    private static final int CLOSING = TransferFlags.CLOSING_DEBIT | TransferFlags.CLOSING_CREDIT;
    private static final long NO_BATCH = -1;

    private final Books books;
    private final AccountTable accounts;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final Lookahead lookahead;
    private final OpenBatch batch;
    private final Bounds bounds = new Bounds();
    /** Sequence of the last frame of the batch whose bounds were read. */
    private long readFor = NO_BATCH;
    /** Key of the current command; 0 = it has no bounds. */
    private int key;
    /** Bound of the last check that said no; null = none is to blame. */
    private Bound passed;
    /** True if the leg that is checked gives back a fee. */
    private boolean returnsFee;

    public Confinement(final Books books, final Idempotency idempotency, final Lookahead lookahead, final OpenBatch batch) {
        this.books = books;
        this.accounts = books.accounts;
        this.records = books.records;
        this.idempotency = idempotency;
        this.lookahead = lookahead;
        this.batch = batch;
    }

    /** Turns to a command of the open batch. */
    public void enter(final UnsafeBuffer buffer, final int offset) {
        key = 0;
        if (KeyFrames.isConfined(buffer, offset)) {
            confine(buffer, offset);
        }
    }

    private void confine(final UnsafeBuffer buffer, final int offset) {
        key = KeyFrames.author(buffer, offset);
        passed = null;
        final int end = batch.end(offset);
        final long last = CommandFrame.sequence(buffer, batch.entry().offset(end - 1));
        if (last != readFor) {
            bounds.read(batch.entry(), end);
            readFor = last;
        }
    }

    /** Turns to a batch of reads that is in no order of commands. */
    public void enterReads(final FrameWindow frames) {
        key = KeyFrames.isConfined(frames.buffer(), frames.offset(0)) ? KeyFrames.author(frames.buffer(), frames.offset(0)) : 0;
        if (key != 0) {
            bounds.read(frames, frames.count());
            passed = null;
            readFor = NO_BATCH;
        }
    }

    /** Returns true if the API key of the current command has restrictions. */
    public boolean isConfined() {
        return key != 0;
    }

    /** Returns true if the key may send a read, a command about an account, a transfer-like command with a new id, or a leg. */
    public boolean allows(final UnsafeBuffer buffer, final int offset) {
        return key == 0 || (!bounds.isNone() && isInside(buffer, offset));
    }

    /** As {@link #allows}, for a leg in a frame of its own. A fee can come back from an account without a guard. */
    boolean allowsLeg(final UnsafeBuffer frame, final boolean isFeeBack) {
        returnsFee = isFeeBack;
        final boolean isAllowed = allows(frame, 0);
        returnsFee = false;
        return isAllowed;
    }

    /** Number of the bound that a refused command has passed, from 1; 0 = none. */
    public int passed() {
        return passed == null ? 0 : passed.ordinal() + 1;
    }

    /** Returns true if the key may decide a dispute that an operator has opened or decided. */
    public boolean decidesForOperators() {
        return key == 0 || !books.rules().has(RuleChange.RIGHTS_FOR_FACTS) || keeps(Bound.CHANNEL_FACTS, bounds.has(Bound.CHANNEL_FACTS));
    }

    /** Returns true if the key may give back the fee of a dispute. */
    public boolean returnsDisputeFees() {
        return key == 0 || !books.rules().has(RuleChange.DISPUTE_FEE_NEEDS_RIGHT)
            || (lacks(Bound.NO_DISPUTES) && keeps(Bound.CHANNEL_FACTS, bounds.has(Bound.CHANNEL_FACTS)));
    }

    /** Returns true if a fact of the key may pass an overdraft constraint. */
    public boolean mayOverdraw() {
        return key == 0 || !bounds.has(Bound.GUARDED_ONLY);
    }

    /**
     * Returns true if the key names accounts but no scopes. No id or order number is its own then, so it learns of one only by a record
     * between its accounts.
     */
    public boolean hasNoNumbers() {
        return key != 0 && bounds.has(Bound.ACCOUNTS) && !bounds.has(Bound.SCOPES) && books.rules().has(RuleChange.NUMBERS_NEED_SCOPES);
    }

    /** Result of a lookup that has nothing to show. A key without numbers cannot tell a missing record from that of another. */
    public ResultCode unseen(final ResultCode code) {
        if (!hasNoNumbers()) {
            return code;
        }
        passed = Bound.ACCOUNTS;
        return ResultCode.OUT_OF_BOUNDS;
    }

    /** Returns true if a lookup by id shows a record of any table. */
    public boolean looksUp(final RecordTable table, final int at) {
        return sees(table, at) && (!hasNoNumbers() || table.debitOrdinal(at) != 0 || table.isDeclined(at));
    }

    /** Returns true if the key sees the figures of a decline between two accounts. */
    public boolean seesBoth(final long payer, final long payee) {
        return key == 0 || (hasId(payer) && hasId(payee));
    }

    /** Returns true if the key sees a record of any table. */
    public boolean sees(final RecordTable table, final int at) {
        if (key == 0 || RecordKeys.key(table, at) == key) {
            return true;
        }
        if (bounds.isNone()) {
            return false;
        }
        return table.debitOrdinal(at) != 0 ? isInStatement(table, at) : !table.isDeclined(at) || seesDecline(table, at);
    }

    /** Returns true if the key sees a record of the ledger's memory, or there is none. Only then may its id decide a command. */
    public boolean sees(final int record) {
        return key == 0 || record == IdIndex.NONE || (lacks(Bound.SCOPES) && sees(records, records.at(record)));
    }

    /** Returns true if the key may change a posting or a hold of any table. */
    public boolean actsOn(final RecordTable table, final int at) {
        return key == 0
            || (keeps(null, !RecordKeys.isOfOperator(table, at)) && passes(Bound.CODES, table.code(at)) && hasRow(table.debitRow(at))
                && hasRow(table.creditRow(at)));
    }

    /** Returns true if the key may name an account, which need not exist, in an order with a code and an amount. */
    public boolean allowsParty(final long id, final int code, final long amount) {
        return key == 0 || (hasId(id) && passes(Bound.CODES, code) && passes(Bound.MAX_AMOUNT, amount));
    }

    /** Returns true if the key may make a posting between two rows. */
    public boolean allowsPosting(final int debit, final int credit, final int code, final long amount) {
        return key == 0 || (passes(Bound.CODES, code) && hasRow(debit) && hasRow(credit) && allowsDebit(debit, 0, amount));
    }

    /** The same for a posting that gives back a fee. */
    public boolean allowsFeeBack(final int debit, final int credit, final int code, final long amount) {
        returnsFee = true;
        final boolean isAllowed = allowsPosting(debit, credit, code, amount);
        returnsFee = false;
        return isAllowed;
    }

    /** Returns true if the fees of a version of a rule are exempt from the restrictions, because these name the rule. */
    public boolean namesRule(final int rule) {
        return key != 0 && rule != FeeRules.NONE && bounds.has(Bound.RULES) && passes(Bound.RULES, books.feeRules.key(rule));
    }

    /** Returns true if the key may read a version of a fee rule. */
    public boolean seesRule(final int rule) {
        for (int line = 0; key != 0 && !bounds.has(Bound.RULES) && line < books.feeRules.lines(rule); line++) {
            final long account = books.feeRules.words[books.feeRules.lineAt(rule, line) + FeeLines.ACCOUNT];
            if (account != 0 && !hasId(account)) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if the key may read the sums of a group of accounts. */
    public boolean seesGroup(final int group) {
        return key == 0 || bounds.allowsGroup(books.groups.ledger(group), books.groups.code(group));
    }

    private boolean isInStatement(final RecordTable table, final int at) {
        return allowsTerms(table.ledger(at), table.code(at)) && (hasRow(table.debitRow(at)) || hasRow(table.creditRow(at)));
    }

    /** A decline can have the figures of either account. */
    private boolean seesDecline(final RecordTable table, final int at) {
        final long[] words = table.words;
        if (!Operations.isOnRecord(table.kind(at))) {
            return allowsTerms(table.ledger(at), table.code(at))
                && hasId(words[at + RecordTable.ASKED_DEBIT]) && hasId(words[at + RecordTable.ASKED_CREDIT]);
        }
        final int named = books.recordBooks.find(words[at + RecordTable.REFERENCE_LO], words[at + RecordTable.REFERENCE_HI]);
        if (named != IdIndex.NONE && records.debitOrdinal(records.at(named)) != 0) {
            return hasBoth(records.at(named));
        }
        final int reason = (int) words[at + RecordTable.REASON];
        return !hasNoNumbers() && (reason == ResultCode.HOLD_NOT_FOUND.number() || reason == ResultCode.ORIGINAL_NOT_FOUND.number());
    }

    private boolean hasBoth(final int at) {
        return passes(Bound.CODES, records.code(at)) && hasRow(records.debitRow(at)) && hasRow(records.creditRow(at));
    }

    private boolean isInside(final UnsafeBuffer buffer, final int offset) {
        final long id = CommandFrame.idLo(buffer, offset);
        if (Operation.namesRecord(CommandFrame.operation(buffer, offset)) && !lacks(Bound.SCOPES)) {
            return false;
        }
        return switch (Operation.ofNumber(CommandFrame.operation(buffer, offset))) {
            case TRANSFER, HOLD, PAY -> allowsRule(buffer, offset) && allowsPayment(buffer, offset);
            case CAPTURE, RELEASE, INCREMENT, REFUND, REVERSE -> allowsRule(buffer, offset) && allowsOnRecord(buffer, offset);
            case CONFIRM, UNCONFIRM -> allowsConfirmation(buffer, offset);
            case OPEN_ACCOUNT -> accounts.find(id) == AccountTable.NONE ? allowsOpening(buffer, offset) : hasId(id);
            case LOOKUP_ACCOUNT, BALANCES_AT -> hasId(id);
            case ACCOUNT_TRANSFERS, ACCOUNT_BALANCES -> hasId(id) && lacks(Bound.CODES) && lacks(Bound.SCOPES);
            case TRIAL_BALANCE -> lacks(Bound.ACCOUNTS);
            case LOOKUP_TRANSFER -> true;
            case LOOKUP_RULE -> passes(Bound.RULES, RuleNames.key(buffer, offset + RuleNames.NAME));
            case SET_NAME -> NameFrames.subject(buffer, offset) == Names.Subject.ACCOUNT && hasId(id);
            case LOOKUP_NAME -> NameFrames.subject(buffer, offset) == Names.Subject.ACCOUNT ? hasId(id)
                : passes(Bound.of(NameFrames.subject(buffer, offset)), NameFrames.number(buffer, offset));
            default -> Operations.isOnOrder(CommandFrame.operation(buffer, offset)) && allowsCall(buffer, offset);
        };
    }

    private boolean allowsCall(final UnsafeBuffer buffer, final int offset) {
        final Operation call = Operation.ofNumber(CommandFrame.operation(buffer, offset));
        if (call == Operation.FIND_ORDER) {
            return hasId(OrderFrames.channel(buffer, offset));
        }
        return allowsScope(buffer, offset + OrderFrames.SCOPE) && allowsRule(buffer, offset) && allowsChannel(buffer, offset)
            && (call != Operation.PAY_ORDER || allowsRulesOfPayees(buffer, offset)) && allowsFact(call, buffer, offset);
    }

    /** All shops share a channel's numbers, and one that takes a number keeps all others from booking its movement. */
    private boolean allowsChannel(final UnsafeBuffer buffer, final int offset) {
        final long channel = OrderFrames.channel(buffer, offset);
        return channel == 0 || (hasId(channel) && keeps(Bound.CHANNEL_FACTS, bounds.has(Bound.CHANNEL_FACTS)));
    }

    /** Returns true if the key may use the scope at an offset. */
    public boolean allowsScope(final UnsafeBuffer buffer, final int at) {
        return key == 0 || (passes(Bound.SCOPES, RuleNames.key(buffer, at)) && (buffer.getByte(at) != 0 || lacks(Bound.NEEDS_SCOPE)));
    }

    /** A payee without its own rule has that of the order. */
    private boolean allowsRulesOfPayees(final UnsafeBuffer buffer, final int call) {
        final boolean hasRule = CommandFrame.ruleKey(buffer, call) != 0;
        if ((CommandFrame.flags(buffer, call) & OrderFrames.HAS_PARTIES) == 0) {
            return hasRule || lacks(Bound.NEEDS_RULE);
        }
        final FrameWindow frames = batch.entry();
        boolean isAllowed = true;
        for (int i = batch.orderNumber(call); isAllowed && OrderCodec.extendsSame(frames, i, batch.index(call)); i++) {
            final int at = frames.offset(i);
            if (Extension.PARTY.isAt(buffer, at) && FrameMemory.getInt(buffer, at, OrderFrames.SIDE) == OrderFrames.PAYEE) {
                final long rule = FrameMemory.getLong(buffer, at, OrderFrames.OWN_RULE);
                isAllowed = rule == 0 ? hasRule || lacks(Bound.NEEDS_RULE) : passes(Bound.RULES, rule);
            }
        }
        return isAllowed;
    }

    /** A fact can overdraw any account. */
    private boolean allowsFact(final Operation call, final UnsafeBuffer buffer, final int offset) {
        final boolean isOfDispute = call == Operation.DISPUTE_ORDER || call == Operation.CLOSE_DISPUTE;
        final boolean isOfChannel = switch (call) {
            case FAIL_REFUND, FAIL_CAPTURE, FAIL_CANCELLATION, REVERSE_ORDER -> true;
            case CLOSE_DISPUTE -> OrderFrames.attempt(buffer, offset) > 1;
            default -> !isOfDispute && Field.BY_CHANNEL.lo(buffer, offset) != 0;
        };
        final boolean needsRight = isOfChannel || (isOfDispute && books.rules().has(RuleChange.DISPUTES_NEED_RIGHT))
            || (CommandFrame.flags(buffer, offset) & (OrderFrames.DESPITE_REFUNDS | OrderFrames.RETURN_FEE)) != 0;
        return (!isOfDispute || lacks(Bound.NO_DISPUTES))
            && (!(isOfChannel || call == Operation.DISPUTE_ORDER) || lacks(Bound.GUARDED_ONLY))
            && (!needsRight || keeps(Bound.CHANNEL_FACTS, bounds.has(Bound.CHANNEL_FACTS)));
    }

    private boolean allowsOpening(final UnsafeBuffer buffer, final int offset) {
        final int flags = CommandFrame.flags(buffer, offset);
        final boolean isGuarded = (flags & GUARD) != 0 && CommandFrame.creditLimit(buffer, offset) == 0;
        return allowsAccount(CommandFrame.idLo(buffer, offset), CommandFrame.ledger(buffer, offset), CommandFrame.code(buffer, offset))
            && ((isGuarded && (flags & AccountFlags.CLOSED) == 0) || lacks(Bound.GUARDED_ONLY))
            && (isGuarded || !bounds.has(Bound.SCOPES) || !books.rules().has(RuleChange.SHOPS_OPEN_GUARDED) || lacks(Bound.ACCOUNTS));
    }

    private boolean allowsRule(final UnsafeBuffer buffer, final int offset) {
        final long rule = CommandFrame.ruleKey(buffer, offset);
        return rule == 0 || passes(Bound.RULES, rule);
    }

    private boolean allowsPayment(final UnsafeBuffer buffer, final int offset) {
        final long debitId = CommandFrame.debitAccountId(buffer, offset);
        final long creditId = CommandFrame.creditAccountId(buffer, offset);
        final int debit = lookahead.debitRow(debitId);
        return allowsTerms(CommandFrame.ledger(buffer, offset), CommandFrame.code(buffer, offset))
            && has(debitId, debit) && has(creditId, lookahead.creditRow(creditId))
            && allowsDebit(debit, CommandFrame.flags(buffer, offset), CommandFrame.amount(buffer, offset));
    }

    private boolean allowsConfirmation(final UnsafeBuffer buffer, final int offset) {
        return keeps(Bound.CONFIRMATIONS, bounds.has(Bound.CONFIRMATIONS))
            && allowsTerms(CommandFrame.ledger(buffer, offset), CommandFrame.code(buffer, offset))
            && hasId(CommandFrame.debitAccountId(buffer, offset)) && hasId(CommandFrame.creditAccountId(buffer, offset))
            && passes(Bound.MAX_AMOUNT, CommandFrame.amount(buffer, offset));
    }

    private boolean allowsOnRecord(final UnsafeBuffer buffer, final int offset) {
        final int record = idempotency.known(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset),
            CommandFrame.timestamp(buffer, offset));
        if (record == IdIndex.NONE) {
            return true;
        }
        final int at = records.at(record);
        if (records.debitOrdinal(at) == 0) {
            return sees(records, at);
        }
        return actsOn(records, at) && (records.role(at) != Roles.DISPUTE_FEE || returnsDisputeFees())
            && allowsMove(CommandFrame.operation(buffer, offset), CommandFrame.amount(buffer, offset), at);
    }

    /** Checks what a command would move. If it does not fit its record, the other rules decline it. */
    private boolean allowsMove(final int operation, final long named, final int at) {
        if (records.isLiveHold(at) && operation != REFUND) {
            final long held = books.holds.remaining((int) records.words[at + RecordTable.HOLD_SLOT]);
            return allowsDebit(records.debitRow(at), records.flags(at),
                operation == INCREMENT ? held + named : operation == CAPTURE && named != CommandFrame.ALL ? named : held);
        }
        if (records.isPosting(at) && Operations.isOnOriginal(operation)) {
            final long left = Math.max(0, records.words[at + RecordTable.AMOUNT] - records.words[at + RecordTable.REFUNDED]);
            return allowsDebit(records.creditRow(at), 0, operation == REFUND && named != CommandFrame.ALL ? named : left);
        }
        return true;
    }

    /** A sum that has overflowed is negative, and so in no range. */
    private boolean allowsDebit(final int row, final int flags, final long amount) {
        final boolean isGuarded = row == AccountTable.NONE || accounts.has(row, GUARD)
            || (returnsFee && books.rules().has(RuleChange.RIGHTS_FOR_FACTS));
        return passes(Bound.MAX_AMOUNT, amount) && (((flags & CLOSING) == 0 && isGuarded) || lacks(Bound.GUARDED_ONLY));
    }

    private boolean allowsTerms(final int ledger, final int code) {
        return passes(Bound.LEDGERS, Integer.toUnsignedLong(ledger)) && passes(Bound.CODES, code);
    }

    private boolean hasId(final long id) {
        return has(id, accounts.find(id));
    }

    /** An account that does not exist is inside if its id is. */
    private boolean has(final long id, final int row) {
        return row == AccountTable.NONE ? passes(Bound.ACCOUNTS, id) : hasRow(row);
    }

    private boolean hasRow(final int row) {
        return allowsAccount(accounts.rows[row + AccountTable.ID], books.ledger(row), books.groups.code(accounts.group(row)));
    }

    private boolean allowsAccount(final long id, final int ledger, final int code) {
        return passes(Bound.ACCOUNTS, id) && passes(Bound.LEDGERS, Integer.toUnsignedLong(ledger)) && passes(Bound.ACCOUNT_CODES, code);
    }

    private boolean passes(final Bound kind, final long value) {
        return keeps(kind, bounds.allows(kind, value));
    }

    private boolean lacks(final Bound kind) {
        return keeps(kind, !bounds.has(kind));
    }

    private boolean keeps(final Bound kind, final boolean isKept) {
        if (!isKept) {
            passed = kind;
        }
        return isKept;
    }
}

package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.ledger.rules.PostingChecks;
import io.suanpan.engine.ledger.rules.VelocityRules;
import java.util.Arrays;

/**
 * All postings of one call, before any is made. It checks each account once, by its net change, so nothing needs to be undone. A fee
 * out of arriving money is then no debit for a freeze, a guard or a limit.
 */
final class PostingPlan {
    /** More than a call may make, so that the rules can count them afterwards. */
    private static final int ROOM = 3 * Payment.MAX_LEGS;

    /** Sums of the moves of one account. A sum that has passed 2^63-1 stays negative. */
    private static final class Change {
        int row;
        long debits;
        long credits;
        /** Credits that a hold has reserved, and debits that were allowed. So much of the debits needs no check. */
        long unchecked;
        int holds;
        /** True if the money is only reserved, so that credits pay for no debit. */
        boolean isPending;
        boolean isPayer;
        boolean isPayee;
        /** True if a capture debits it for a hold that has ended. */
        boolean paysLate;

        long netDebit() {
            return isPending ? debits : Math.max(0, Math.max(0, debits - credits) - unchecked);
        }

        long netCredit() {
            return isPending ? credits : Math.max(0, credits - debits);
        }

        int times() {
            return isPending ? holds : 1;
        }

        boolean isDebited() {
            return isPayer || netDebit() > 0;
        }

        boolean isCredited() {
            return isPayee || netCredit() > 0;
        }
    }

    private final Books books;
    private final AccountTable accounts;
    private final PostingChecks checks;
    private final VelocityRules velocities;
    private final Confinement confinement;
    private final Move[] moves = new Move[ROOM];
    private final Change[] changes = new Change[2 * ROOM];

    private int count;
    private int accountCount;
    private boolean isForced;
    private boolean passesClosed;
    /** Account and sum of the debits that a capture of ours has not reserved. */
    private int unreservedRow;
    private long unreserved;

    PostingPlan(final Books books, final PostingChecks checks, final VelocityRules velocities, final Confinement confinement) {
        this.books = books;
        this.accounts = books.accounts;
        this.checks = checks;
        this.velocities = velocities;
        this.confinement = confinement;
        Arrays.setAll(moves, index -> new Move());
        Arrays.setAll(changes, index -> new Change());
    }

    void clear() {
        count = 0;
        accountCount = 0;
        isForced = false;
        passesClosed = false;
        unreserved = 0;
    }

    /** Lets no freeze, guard or limit stop these moves. */
    void force() {
        isForced = true;
    }

    /** As {@link #force}, for what the channel has already done. No closed account stops that either. */
    void recordFact() {
        isForced = true;
        passesClosed = books.rules().has(RuleChange.FACTS_PASS_CLOSED_ACCOUNTS);
    }

    /** Returns true if an account is closed, and so would stop these moves. */
    boolean isShutOut(final int row) {
        return !passesClosed && accounts.has(row, AccountFlags.CLOSED);
    }

    /** Lets no freeze and no guard of an account stop a part of its debits. */
    void allowDebit(final int row, final long amount) {
        change(row).unchecked += amount;
    }

    /** Notes a capture's debit that must pass the payer's freeze, overdraft constraint and limit. There is only one such payer. */
    void requireDebitCheck(final int row, final long amount) {
        unreservedRow = row;
        unreserved += amount;
    }

    int count() {
        return count;
    }

    Move get(final int index) {
        return moves[index];
    }

    Move add(final Move.Kind kind, final int debit, final int credit, final long amount, final int role, final int code) {
        final Move move = moves[count++];
        move.kind = kind;
        move.debit = debit;
        move.credit = credit;
        move.amount = amount;
        move.role = role;
        move.code = code;
        move.payee = 0;
        move.leg = null;
        move.referenceLo = 0;
        move.referenceHi = 0;
        if (kind == Move.Kind.CAPTURE || kind == Move.Kind.LAST_CAPTURE) {
            change(credit).unchecked += amount;
        } else if (kind != Move.Kind.RELEASE && (kind != Move.Kind.INCREMENT || amount != 0)) {
            sum(move, change(debit), change(credit));
        }
        return move;
    }

    /** Adds a move that changes a hold or a posting. */
    Move add(final Move.Kind kind, final Leg leg, final long amount) {
        if ((kind == Move.Kind.CAPTURE || kind == Move.Kind.LAST_CAPTURE) && amount > leg.left) { // no hold has checked the excess
            change(leg.debit).debits = plus(change(leg.debit).debits, amount - leg.left);
            change(leg.credit).credits = plus(change(leg.credit).credits, amount - leg.left);
            change(leg.debit).paysLate |= leg.slot < 0;
        }
        final boolean isBack = kind == Move.Kind.REFUND || kind == Move.Kind.REVERSAL;
        final Move move = add(kind, isBack ? leg.credit : leg.debit, isBack ? leg.debit : leg.credit, amount, leg.role, leg.code);
        move.payee = leg.payee;
        move.leg = leg;
        move.referenceLo = leg.idLo;
        move.referenceHi = leg.idHi;
        return move;
    }

    /** Adds a move that gives the payee of a posting again what a record with an id has taken. */
    void restitute(final Leg leg, final long amount, final Leg deduction) {
        final Move move = add(Move.Kind.RESTITUTION, leg, amount);
        move.referenceLo = deduction.idLo;
        move.referenceHi = deduction.idHi;
    }

    /** Adds what is due of some postings. The sale comes first, because such moves are made last to first. */
    void giveBack(final Move.Kind kind, final Legs legs) {
        giveBack(kind, legs, Roles.SALE);
    }

    void giveBack(final Move.Kind kind, final Legs legs, final int firstRole) {
        for (int role = firstRole; role <= Roles.DISPUTE_FEE; role++) {
            for (int i = 0; i < legs.count(); i++) {
                if (legs.get(i).role == role && legs.get(i).due > 0) {
                    add(kind, legs.get(i), legs.get(i).due);
                }
            }
        }
    }

    /** Frees the holds that are open. */
    void release(final Legs holds) {
        for (int i = 0; i < holds.count(); i++) {
            if (holds.get(i).slot >= 0) {
                add(Move.Kind.RELEASE, holds.get(i), holds.get(i).left);
            }
        }
    }

    /** Returns true if a move changes a hold or a posting. */
    boolean changes(final Leg leg) {
        for (int i = 0; i < count; i++) {
            if (leg.equals(moves[i].leg)) {
                return true;
            }
        }
        return false;
    }

    /** Number of the moves of a kind. */
    int count(final Move.Kind kind) {
        int some = 0;
        for (int i = 0; i < count; i++) {
            some += moves[i].kind == kind ? 1 : 0;
        }
        return some;
    }

    /** Part of an account's net debit that its freeze or its guard refuses. */
    long lack(final int row) {
        final long debit = change(row).netDebit();
        return accounts.has(row, AccountFlags.DEBIT_FROZEN) ? debit
            : accounts.has(row, AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) ? Math.max(0, debit - Math.max(0, accounts.allowed(row)))
            : 0;
    }

    /**
     * Checks the moves of an event. Only payments and raises count for velocity limits. A capture debits only what is reserved, and fees.
     */
    ResultCode check(final OrderEvent.Kind event, final StoredOrder order) {
        final boolean mayDebit = event == OrderEvent.Kind.CAPTURE;
        ResultCode code = checkMoves(order);
        for (int i = 0; i < accountCount && code == ResultCode.OK && !isForced; i++) {
            code = checkFreezes(changes[i], mayDebit);
        }
        for (int i = 0; i < accountCount && code == ResultCode.OK; i++) {
            code = checkSums(changes[i]);
        }
        for (int i = 0; i < accountCount && code == ResultCode.OK && !isForced; i++) {
            final Change change = changes[i];
            code = change.isDebited() && !mayDebit ? checkDebit(change, event) : code;
            code = code == ResultCode.OK && change.isCredited() ? checks.checkCredit(change.row, change.netCredit()) : code;
        }
        for (int i = 0; i < accountCount && code == ResultCode.OK && !isForced; i++) {
            code = changes[i].isPayer ? velocities.check(changes[i].row, changes[i].netDebit(), changes[i].times()) : code;
        }
        if (code == ResultCode.OK && unreserved > 0) {
            code = checkUnreserved();
        }
        return code == ResultCode.OK && books.holds.slots.size() + count(Move.Kind.HOLD) > books.sizes().of(LedgerTable.HOLDS)
            ? ResultCode.HOLDS_EXHAUSTED : code;
    }

    /** Counts the debits of the payers for their velocity limits. Each hold counts, because each gives its count back. */
    void countDebits() {
        for (int i = 0; i < accountCount; i++) {
            if (changes[i].isPayer) {
                velocities.count(changes[i].row, changes[i].netDebit(), changes[i].times());
            } else if (changes[i].paysLate) {
                velocities.count(changes[i].row, 0, 1);
            }
        }
    }

    /** Only a step that gives a payment back can take unconfirmed money. */
    private ResultCode checkDebit(final Change change, final OrderEvent.Kind event) {
        final boolean spends = event == OrderEvent.Kind.PAYMENT || change.isPending;
        return spends ? checks.checkDebit(change.row, change.netDebit(), change.isPending)
            : checks.checkGuard(change.row, change.netDebit());
    }

    private ResultCode checkUnreserved() {
        if (accounts.has(unreservedRow, AccountFlags.DEBIT_FROZEN)) {
            return ResultCode.DEBIT_ACCOUNT_FROZEN;
        }
        final ResultCode code = checks.checkDebit(unreservedRow, unreserved, true);
        return code == ResultCode.OK ? velocities.check(unreservedRow, unreserved, 0) : code;
    }

    private ResultCode checkMoves(final StoredOrder order) {
        for (int i = 0; i < count; i++) {
            final Move move = moves[i];
            final boolean isFree = (Roles.isFee(move.role) || move.role == Roles.COVER) && confinement.namesRule(order.ruleOf(move.payee));
            if (!isFree && !isInside(move)) {
                return ResultCode.OUT_OF_BOUNDS;
            }
        }
        ResultCode code = ResultCode.OK;
        for (int i = 0; i < count && code == ResultCode.OK && !passesClosed; i++) {
            code = moves[i].kind == Move.Kind.RELEASE ? code : checks.checkClosed(moves[i].debit, moves[i].credit);
        }
        return code;
    }

    private boolean isInside(final Move move) {
        final boolean isFeeBack = move.role != Roles.SALE && (move.kind == Move.Kind.REFUND || move.kind == Move.Kind.REVERSAL);
        final long amount = move.kind == Move.Kind.INCREMENT ? move.leg.left + move.amount : move.amount;
        return isFeeBack ? confinement.allowsFeeBack(move.debit, move.credit, move.code, amount)
            : confinement.allowsPosting(move.debit, move.credit, move.code, amount);
    }

    private ResultCode checkFreezes(final Change change, final boolean mayDebit) {
        if (change.isDebited() && !mayDebit && accounts.has(change.row, AccountFlags.DEBIT_FROZEN)) {
            return ResultCode.DEBIT_ACCOUNT_FROZEN;
        }
        return change.isCredited() && accounts.has(change.row, AccountFlags.CREDIT_FROZEN) ? ResultCode.CREDIT_ACCOUNT_FROZEN
            : ResultCode.OK;
    }

    private ResultCode checkSums(final Change change) {
        final long[] rows = accounts.rows;
        if (plus(change.debits, rows[change.row + AccountTable.DEBITS_PENDING] + rows[change.row + AccountTable.DEBITS_POSTED]) < 0) {
            return ResultCode.OVERFLOWS_DEBITS;
        }
        return plus(change.credits, accounts.credited(change.row)) < 0 ? ResultCode.OVERFLOWS_CREDITS : ResultCode.OK;
    }

    private static void sum(final Move move, final Change debited, final Change credited) {
        final boolean isHold = move.kind == Move.Kind.HOLD;
        final boolean isPending = isHold || move.kind == Move.Kind.INCREMENT;
        final boolean isSale = move.role == Roles.SALE && (isPending || move.kind == Move.Kind.TRANSFER);
        debited.debits = plus(debited.debits, move.amount);
        debited.holds += isHold ? 1 : 0;
        debited.isPending = isPending;
        debited.isPayer |= isSale || isPending;
        credited.credits = plus(credited.credits, move.amount);
        credited.isPending = isPending;
        credited.isPayee |= isSale;
    }

    private static long plus(final long sum, final long amount) {
        return sum < 0 ? sum : sum + amount;
    }

    private Change change(final int row) {
        for (int i = 0; i < accountCount; i++) {
            if (changes[i].row == row) {
                return changes[i];
            }
        }
        final Change change = changes[accountCount++];
        change.row = row;
        change.debits = 0;
        change.credits = 0;
        change.unchecked = 0;
        change.holds = 0;
        change.isPending = false;
        change.isPayer = false;
        change.isPayee = false;
        change.paysLate = false;
        return change;
    }
}

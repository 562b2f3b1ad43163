package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;

/** Rules of {@code pay_order}. They fill the plan, and change nothing. The order of the guard clauses is the precedence of the results. */
final class PaymentRules {

    private final Books books;
    private final Confinement confinement;
    private final Call call;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeePlanner fees;
    private final OwnFees ownFees;
    private final FactRules facts;
    private final int[] payers = new int[OrderFrames.MOST_PAYERS];
    private final int[] payees = new int[OrderFrames.MOST_PAYEES];

    PaymentRules(final Books books, final Confinement confinement, final Call call, final StoredOrder order, final PostingPlan plan,
        final FeePlanner fees, final OwnFees ownFees, final FactRules facts) {
        this.ownFees = ownFees;
        this.facts = facts;
        this.books = books;
        this.confinement = confinement;
        this.call = call;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
    }

    /** Compares the call with the order that was made. */
    ResultCode compare() {
        if (order.opening.kind != call.step.kind) {
            return ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        if (!call.payers.matches(order.payers, false)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
        }
        if (!call.payees.matches(order.payees, false)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
        }
        if (call.has(OrderFrames.INCLUDES_FEES) ? call.step.asked - paidOnTop() != order.opening.amount
            : !call.payers.matches(order.payers, true) || !call.payees.matches(order.payees, true)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT;
        }
        if (!hasSameRules()) {
            return ResultCode.EXISTS_WITH_DIFFERENT_RULE;
        }
        if (call.timeoutS != order.timeoutS) {
            return ResultCode.EXISTS_WITH_DIFFERENT_TIMEOUT;
        }
        if (call.namedCode != 0 && call.namedCode != order.code) {
            return ResultCode.EXISTS_WITH_DIFFERENT_CODE;
        }
        return Arrays.equals(call.step.metadata, order.metadata) ? ResultCode.EXISTS : ResultCode.EXISTS_WITH_DIFFERENT_METADATA;
    }

    private boolean hasSameRules() {
        if (!call.hasOwnRules || !order.hasOwnRules) {
            return call.hasOwnRules == order.hasOwnRules && call.ruleKey == keyOf(order.rule);
        }
        boolean areSame = true;
        for (int i = 0; i < call.payees.count; i++) {
            areSame &= call.ruleKeyOf(i) == keyOf(order.ownRules[order.payees.indexOf(call.payees.accounts[i])]);
        }
        return areSame;
    }

    private long keyOf(final int rule) {
        return rule == FeeRules.NONE ? 0 : books.feeRules.key(rule);
    }

    /** Evaluates the next attempt. Gives the order its ledger and its rule. */
    ResultCode evaluate() {
        if (!isInside(call.payers) || !isInside(call.payees)) {
            return ResultCode.OUT_OF_BOUNDS;
        }
        if (call.hasAccountTwice) {
            return ResultCode.ACCOUNTS_MUST_BE_DIFFERENT;
        }
        order.ledger = 0;
        if (!find(call.payers, payers)) {
            return ResultCode.DEBIT_ACCOUNT_NOT_FOUND;
        }
        order.ledger = books.ledger(payers[0]);
        if (!find(call.payees, payees)) {
            return ResultCode.CREDIT_ACCOUNT_NOT_FOUND;
        }
        final ResultCode terms = takeRules();
        if (terms != ResultCode.OK) {
            return terms;
        }
        if (StoredOrder.dueNs(call.now, call.timeoutS) < 0) {
            return ResultCode.OVERFLOWS_TIMEOUT;
        }
        final ResultCode meaning = facts.checkMeaning();
        if (meaning != ResultCode.OK) {
            return meaning;
        }
        if (call.step.isTakenByChannel()) {
            plan.recordFact();
        }
        fixAmounts();
        final boolean isPaid = !call.has(OrderFrames.AUTHORIZE);
        planSale(isPaid ? Move.Kind.TRANSFER : Move.Kind.HOLD);
        final int parts = plan.count();
        if (!isPaid) {
            fees.reserve();
        }
        final int feePostings = order.hasOwnRules ? ownFees.mostPostings(call.payees.count) : fees.mostPostings(call.payees.count);
        if ((isPaid ? 0 : plan.count()) + parts + feePostings > StoredOrder.MOST_LEGS) { // no capture of all would fit
            return ResultCode.STEPS_EXHAUSTED;
        }
        if (isPaid && order.hasOwnRules) {
            ownFees.pay(call.payees);
        } else if (isPaid) {
            fees.pay(call.step.amount);
        }
        return plan.check(call.step.kind, order);
    }

    private ResultCode takeRules() {
        final int ofOrder = call.ruleKey == 0 ? FeeRules.NONE : books.feeRules.newest(call.ruleKey);
        order.hasOwnRules = call.hasOwnRules;
        order.rule = call.hasOwnRules ? FeeRules.NONE : ofOrder;
        if (call.ruleKey != 0 && ofOrder == FeeRules.NONE) {
            return ResultCode.RULE_NOT_FOUND;
        }
        final ResultCode ofPayees = call.hasOwnRules ? ownFees.takeRules(call) : ResultCode.OK;
        if (ofPayees != ResultCode.OK) {
            return ofPayees;
        }
        return isOfLedger(payers, call.payers.count) && isOfLedger(payees, call.payees.count) && fees.calculate(call.step.amount)
            ? ResultCode.OK : ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
    }

    private void fixAmounts() {
        final boolean includesFees = call.has(OrderFrames.INCLUDES_FEES);
        if (includesFees) {
            call.sell(fees.saleIn(payers[0], call.step.asked));
        }
        fees.calculate(call.step.amount);
        fees.fixOnTop(payers[0], includesFees ? call.step.asked - call.step.amount : FeePlanner.BY_RULE);
    }

    /** Fees on top that the attempt has paid or reserved. */
    private long paidOnTop() {
        final Legs legs = order.opening.kind == OrderEvent.Kind.PAYMENT ? order.legs : order.holds;
        long sum = 0;
        for (int i = 0; i < legs.count(); i++) {
            sum += legs.get(i).isOnTop ? legs.get(i).amount + legs.get(i).undone : 0;
        }
        return sum;
    }

    /** The first payer pays the first payee until one of them is done; the next one of that side continues. */
    private void planSale(final Move.Kind kind) {
        int payer = 0;
        int payee = 0;
        long paid = 0;
        long received = 0;
        while (payer < call.payers.count) {
            final long amount = Math.min(call.payers.amounts[payer] - paid, call.payees.amounts[payee] - received);
            plan.add(kind, payers[payer], payees[payee], amount, Roles.SALE, call.code()).payee = call.hasOwnRules ? payee + 1 : 0;
            paid += amount;
            received += amount;
            if (paid == call.payers.amounts[payer]) {
                payer++;
                paid = 0;
            }
            if (received == call.payees.amounts[payee]) {
                payee++;
                received = 0;
            }
        }
    }

    private boolean isInside(final Side side) {
        boolean isInside = true;
        for (int i = 0; i < side.count; i++) {
            isInside &= confinement.allowsParty(side.accounts[i], call.code(), call.step.amount);
        }
        return isInside;
    }

    private boolean find(final Side side, final int[] rows) {
        boolean areFound = true;
        for (int i = 0; i < side.count; i++) {
            rows[i] = books.accounts.find(side.accounts[i]);
            areFound &= rows[i] != AccountTable.NONE;
        }
        return areFound;
    }

    private boolean isOfLedger(final int[] rows, final int count) {
        boolean isOfLedger = true;
        for (int i = 0; i < count; i++) {
            isOfLedger &= books.ledger(rows[i]) == order.ledger;
        }
        return isOfLedger;
    }
}

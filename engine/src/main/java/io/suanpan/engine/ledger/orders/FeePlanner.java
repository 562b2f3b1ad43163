package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;

/** Adds an order's fees to a {@link PostingPlan} that has the moves of the sale. A fee of 0, or to its own payer, has no posting. */
final class FeePlanner {
    /** In place of an amount for the fees on top: the channel has named none. */
    static final long BY_RULE = -1;

    private final Books books;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeeAmounts fees;
    private final PayeeFees ofPayees;
    private final OwnFees own;
    private final Surcharges surcharges;
    /** Part of what each payee receives now that no fee has taken yet, by the rows of their accounts. */
    private final Side arriving = new Side();
    /** Part of all captures of each payee, also of this one, that no fee has taken. */
    private final Side kept = new Side();
    /** As {@link #left}, for all captures together. */
    private final long[] untaken = new long[Fee.MAX_FEES + 1];
    /** Of each fee, what the order has paid so far. */
    private final long[] paid = new long[Fee.MAX_FEES + 1];
    /** Of each fee, what this call adds; negative = the fee falls. */
    private final long[] dues = new long[Fee.MAX_FEES + 1];
    /** Part of the amount, and of each fee, that no share has taken yet. */
    private final long[] left = new long[Fee.MAX_FEES + 1];
    private final int[] receivers = new int[Fee.MAX_FEES + 1];

    private int count;
    /** True if {@link #ofPayees} has the dues of the fees that payees pay, in place of {@link #dues}. */
    private boolean isByPayee;

    FeePlanner(final Books books, final StoredOrder order, final PostingPlan plan, final FeeAmounts fees, final PayeeFees ofPayees,
        final OwnFees own, final Surcharges surcharges) {
        this.own = own;
        this.surcharges = surcharges;
        this.ofPayees = ofPayees;
        this.books = books;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
    }

    /** Calculates the fees of the order's rule for an amount. Returns false if one of its accounts has another ledger. */
    boolean calculate(final long amount) {
        count = order.rule == FeeRules.NONE ? 0 : fees.calculate(order.rule, amount, 0, 0);
        boolean isOfLedger = true;
        for (int fee = 1; fee <= count; fee++) {
            receivers[fee] = books.accounts.find(fees.receiver(fee));
            isOfLedger &= books.ledger(receivers[fee]) == order.ledger;
        }
        return isOfLedger;
    }

    /**
     * Fixes the calculated fees on top of a new attempt, for {@link #pay} or {@link #reserve}.
     *
     * @param onTop what the channel has taken for them, or {@link #BY_RULE}. They get it in their order, and the last one the rest
     */
    void fixOnTop(final int payer, final long onTop) {
        long rest = onTop;
        int last = 0;
        for (int fee = 1; fee <= count; fee++) {
            left[fee] = fees.isOnTop(fee) ? fees.amount(fee) : 0;
            if (onTop != BY_RULE && fees.isOnTop(fee) && receivers[fee] != payer) {
                left[fee] = Math.min(rest, left[fee]);
                rest -= left[fee];
                last = fee;
            }
        }
        if (last != 0) {
            left[last] += rest;
        }
    }

    /** Part of the sale in a payment or capture whose amount includes the calculated fees on top. It is at least 1, unless that is 0. */
    long saleIn(final int payer, final long total) {
        long low = Math.min(1, total);
        for (long high = total; low < high;) {
            final long middle = high - (high - low) / 2;
            calculate(order.captured() + middle);
            long rest = total - middle;
            for (int fee = 1; fee <= count && rest >= 0; fee++) {
                rest -= fees.isOnTop(fee) && receivers[fee] != payer ? Math.max(0, unpaid(fee)) : 0;
            }
            if (rest >= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Takes the calculated fees of a payment. */
    void pay(final long amount) {
        begin(amount);
        for (int fee = 1; fee <= count; fee++) {
            if (fees.isOnTop(fee)) {
                add(Move.Kind.TRANSFER, plan.get(0).debit, fee, left[fee]);
            } else {
                passOn(fee, fees.amount(fee));
            }
        }
    }

    /** Most postings of the calculated fees for one payment to some payees. */
    int mostPostings(final int payees) {
        int sum = 0;
        for (int fee = 1; fee <= count; fee++) {
            sum += isOfPayees(Roles.SALE + fee) ? payees : 1;
        }
        return sum;
    }

    /** Reserves the fees on top, so that no capture can fail for them. */
    void reserve() {
        for (int fee = 1; fee <= count; fee++) {
            add(Move.Kind.HOLD, plan.get(0).debit, fee, left[fee]);
        }
    }

    /**
     * Lets the order have paid exactly the fees of all its captures. So fixed parts, caps and bands count once for the order.
     *
     * @param onTop what the channel has taken for the fees on top, or {@link #BY_RULE}
     */
    void capture(final Move.Kind kind, final long amount, final boolean isByChannel, final long onTop) {
        if (order.hasOwnRules) {
            own.follow();
            return;
        }
        if (!books.rules().has(RuleChange.CAPTURES_PAY_SAME_FEE)) {
            captureByOlderRules(kind, amount);
            return;
        }
        findDues(amount, 0, isByChannel, onTop);
        begin(amount);
        for (int fee = 1; fee <= count; fee++) {
            returnFall(fee);
        }
        for (int fee = 1; fee <= count; fee++) {
            final Leg hold = fees.isOnTop(fee) && !surcharges.has(fee) ? order.holds.first(Roles.SALE + fee) : null;
            final long due = Math.max(0, dues[fee]);
            if (hold != null && hold.slot >= 0 && (due > 0 || kind == Move.Kind.LAST_CAPTURE)) {
                plan.add(kind, hold, due);
                plan.requireDebitCheck(hold.debit, isByChannel ? 0 : Math.max(0, due - hold.left));
            } else if (isByChannel && fees.isOnTop(fee)) {
                add(Move.Kind.TRANSFER, order.holds.get(0).debit, fee, due);
            }
            charge(fee, due);
        }
        if (surcharges.areFixed()) {
            surcharges.capture(kind, isByChannel, onTop);
        }
    }

    /** Brings the fees to those of an order whose sale has become smaller. */
    void followSale() {
        if (order.hasOwnRules) {
            own.follow();
            return;
        }
        findDues(0, 0, false, BY_RULE);
        planDues();
    }

    /** Reserves what the fees on top of a raised order need in addition. */
    void raise(final long amount) {
        calculate(amount);
        for (int fee = 1; fee <= count; fee++) {
            final Leg hold = order.holds.first(Roles.SALE + fee);
            if (hold == null && fees.isOnTop(fee)) {
                add(Move.Kind.HOLD, order.holds.get(0).debit, fee, fees.amount(fee));
            } else if (hold != null && hold.slot >= 0 && fees.amount(fee) > hold.amount + hold.raised) {
                plan.add(Move.Kind.INCREMENT, hold, fees.amount(fee) - hold.amount - hold.raised);
            }
        }
    }

    /** Sets what is due of the fees of an order with several captures. The dues of the sale are set. */
    void refund(final long amount) {
        findDues(0, amount, false, BY_RULE);
        final boolean isLast = order.refundedWithFees() + amount >= order.captured();
        for (int fee = 1; fee <= count; fee++) {
            if (fees.isKept(fee)) {
                continue;
            }
            final long ofOthers = isOfPayees(Roles.SALE + fee) ? amount - refundedBy(receivers[fee]) : amount;
            final long due = isLast ? order.legs.left(Roles.SALE + fee) : FeeAmounts.proportion(Math.max(0, -dues[fee]), ofOthers, amount);
            divide(fee, due - divide(fee, due, true), false);
        }
    }

    /** Returns true if a later call can need the sums of each payee. */
    boolean mayBeByPayee() {
        return order.hasOwnRules || ofPayees.mayApply();
    }

    /** Returns true if the fees of each payee follow from its own sums. */
    boolean areByPayee() {
        return ofPayees.areNeeded();
    }

    /** As {@link #refund}, if the fees {@link #areByPayee}. No account lacks anything afterwards. */
    void refundByPayee(final long amount) {
        findDues(0, amount, false, BY_RULE);
        for (int fee = 1; fee <= count; fee++) {
            for (int payee = 0; isOfEachPayee(fee) && payee < order.payees.count; payee++) {
                long rest = Math.max(0, -ofPayees.due(fee, payee));
                for (int i = order.legs.count() - 1; i >= 0; i--) {
                    final Leg leg = order.legs.get(i);
                    if (leg.role == Roles.SALE + fee && leg.debit == ofPayees.row(payee)) {
                        leg.due = Math.min(rest, leg.left);
                        rest -= leg.due;
                    }
                }
            }
            if (!fees.isKept(fee)) {
                divide(fee, Math.max(0, -dues[fee]), false);
            }
        }
    }

    /** Charges what is still owed after {@link #refundByPayee}, because older rules have divided it otherwise. It stops no refund. */
    void chargeArrears() {
        for (int fee = 1; fee <= count; fee++) {
            for (int payee = 0; isOfEachPayee(fee) && payee < order.payees.count; payee++) {
                chargeArrear(ofPayees.row(payee), fee, ofPayees.due(fee, payee));
            }
            if (fees.base(fee) != 0) {
                chargeArrear(receivers[fees.base(fee)], fee, dues[fee]);
            }
        }
    }

    /** Sum that the fees on top have beyond what the order keeps, once the plan has undone an amount that was refunded with fees. */
    long overpaid(final long undone) {
        calculate(order.captured());
        long sum = 0;
        for (int fee = 1; fee <= count; fee++) {
            long excess = order.legs.left(Roles.SALE + fee) - toKeep(fee, order.captured(), Math.max(0, order.refundedWithFees() - undone));
            for (int i = 0; i < plan.count(); i++) {
                excess += plan.get(i).role == Roles.SALE + fee ? plan.get(i).amount : 0;
            }
            sum += fees.isOnTop(fee) && !fees.isKept(fee) && excess > 1 ? excess : 0; // 1 is rounding
        }
        return sum;
    }

    /** Corrects the fees after the plan has undone a refund, which a later capture has counted on. The payers get and pay nothing. */
    void failRefund(final long amount) {
        for (int i = 0; i < plan.count(); i++) {
            if (Roles.isFee(plan.get(i).role)) {
                plan.get(i).leg.left += plan.get(i).amount;
            }
        }
        if (order.hasOwnRules) {
            own.follow();
            return;
        }
        findDues(0, -amount, false, BY_RULE);
        for (int fee = 1; fee <= count; fee++) {
            if (fees.isOnTop(fee) || fees.isKept(fee) || isToOwnPayer(fee)) {
                dues[fee] = 0;
            }
        }
        planDues();
    }

    /** Plans the dues of a call by which no money arrives. */
    private void planDues() {
        left[0] = 0;
        arriving.count = 0;
        for (int fee = 1; fee <= count; fee++) {
            returnFall(fee);
        }
        for (int fee = 1; fee <= count; fee++) {
            charge(fee, Math.max(0, dues[fee]));
        }
    }

    /**
     * Fills {@link #dues} for a call that adds to what is captured, or to what is refunded with fees. Version 5 ignores refunds.
     *
     * @param isByChannel whether fees on top can pass what is reserved for them
     * @param onTop       what they must add together, or {@link #BY_RULE}
     */
    private void findDues(final long moreCaptured, final long moreRefunded, final boolean isByChannel, final long onTop) {
        final long before = followsSums() ? order.refundedWithFees() : 0;
        calculate(order.captured());
        for (int fee = 1; fee <= count; fee++) {
            final long posted = followsSums() && !ofPayees.staysReturned(fee) ? order.legs.left(Roles.SALE + fee)
                : order.legs.amount(Roles.SALE + fee);
            paid[fee] = isToOwnPayer(fee) ? toKeep(fee, order.captured(), before) : posted;
        }
        final long captured = order.captured() + moreCaptured;
        final long refunded = Math.max(0, Math.min(captured, before + moreRefunded));
        calculate(captured);
        untaken[0] = captured - refunded;
        isByPayee = areByPayee();
        if (isByPayee) {
            ofPayees.sum();
        }
        final boolean ignoresRefunds = moreRefunded == 0 && (isByChannel || order.hasRefundOfChannelsAmount());
        long rest = onTop;
        for (int fee = 1; fee <= count; fee++) {
            if (isOfEachPayee(fee)) {
                untaken[fee] = ofPayees.divide(fee);
                dues[fee] = 0;
                continue;
            }
            if (surcharges.has(fee)) {
                dues[fee] = 0;
                continue;
            }
            final Leg hold = moreRefunded == 0 ? order.holds.first(Roles.SALE + fee) : null;
            long reserved = hold == null ? 0 : hold.left;
            long wanted = toKeep(fee, captured, refunded);
            if (isPaidOnTop(fee) && onTop != BY_RULE) {
                final long part = isLastOnTop(fee) ? rest : Math.min(rest, Math.max(0, unpaid(fee)));
                wanted = paid[fee] + part;
                rest -= part;
            } else if (isPaidOnTop(fee) && ignoresRefunds) { // the channel does not take again what it has paid back
                wanted = Math.max(Math.min(wanted, paid[fee]), paid[fee] + unpaid(fee));
            } else if (hold != null && hold.slot >= 0) {
                reserved += toTakeAgain(fee, hold, wanted - paid[fee] - reserved);
            }
            dues[fee] = total(fee, wanted, isByChannel ? Long.MAX_VALUE - paid[fee] : reserved, refunded > 0) - paid[fee];
        }
    }

    /** Part of what a fee on top lacks beyond its hold that was taken before, and has gone back. Rounding is no reason for a debit. */
    private long toTakeAgain(final int fee, final Leg hold, final long lack) {
        if (lack <= 1 || FeeAmounts.hasOnlyRates(books.feeRules, order.rule) || !books.rules().has(RuleChange.FEE_ON_TOP_FOLLOWS_SUMS)) {
            return 0;
        }
        final long taken = Math.max(hold.amount + hold.raised - hold.left, order.legs.amount(Roles.SALE + fee));
        return Math.max(0, Math.min(lack, taken - paid[fee]));
    }

    private boolean isPaidOnTop(final int fee) {
        return fees.isOnTop(fee) && !isToOwnPayer(fee);
    }

    private boolean isLastOnTop(final int fee) {
        for (int later = fee + 1; later <= count; later++) {
            if (isPaidOnTop(later)) {
                return false;
            }
        }
        return true;
    }

    /** Part of a calculated fee that no capture has paid, whatever refunds have returned. */
    private long unpaid(final int fee) {
        return fees.amount(fee) - order.legs.amount(Roles.SALE + fee);
    }

    private void chargeArrear(final int payer, final int fee, final long due) {
        final boolean isClosed = plan.isShutOut(payer) || plan.isShutOut(receivers[fee]);
        if (due > 0 && payer != receivers[fee] && !isClosed
            && order.holds.count() + order.legs.count() + plan.count() < StoredOrder.MOST_LEGS) {
            add(Move.Kind.TRANSFER, payer, fee, due);
            plan.allowDebit(payer, due);
        }
    }

    private boolean isOfEachPayee(final int fee) {
        return isByPayee && isOfPayees(Roles.SALE + fee);
    }

    private boolean followsSums() {
        return books.rules().has(RuleChange.FEES_FOLLOW_SUMS);
    }

    private long toKeep(final int fee, final long captured, final long refunded) {
        return fees.amount(fee) - (fees.isKept(fee) || refunded == 0 ? 0 : FeeAmounts.proportion(fees.amount(fee), refunded, captured));
    }

    private long refundedBy(final int payee) {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            sum += leg.role == Roles.SALE && leg.credit == payee ? leg.due : 0;
        }
        return sum;
    }

    /** Divides an amount among the postings of a fee, if wanted only those of payees that refund. Returns the part that they have. */
    private long divide(final int fee, final long amount, final boolean isOfRefunding) {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.weight = leg.role == Roles.SALE + fee && (!isOfRefunding || refundedBy(leg.debit) > 0) ? leg.left - leg.due : 0;
            sum += leg.weight;
        }
        order.legs.divide(Math.min(amount, sum));
        return Math.min(amount, sum);
    }

    private void charge(final int fee, final long due) {
        if (isOfEachPayee(fee)) {
            for (int payee = 0; payee < order.payees.count; payee++) {
                add(Move.Kind.TRANSFER, ofPayees.row(payee), fee, ofPayees.due(fee, payee));
            }
        } else if (fees.base(fee) != 0) {
            add(Move.Kind.TRANSFER, receivers[fees.base(fee)], fee, due);
        } else if (!fees.isOnTop(fee)) {
            takeFromPayees(fee, due);
        }
    }

    /** Such a fee has no posting, or not of all payees. */
    private boolean isToOwnPayer(final int fee) {
        if (fees.isOnTop(fee)) {
            return order.payers.accounts[0] == fees.receiver(fee);
        }
        return fees.base(fee) == 0 ? order.payees.indexOf(fees.receiver(fee)) >= 0 : receivers[fees.base(fee)] == receivers[fee];
    }

    /** Fee of all captures together. One on top is at most what was reserved for it, and a share what its base leaves. */
    private long total(final int fee, final long wanted, final long reserved, final boolean isRefunded) {
        if (fees.isOnTop(fee)) {
            untaken[fee] = isToOwnPayer(fee) ? wanted : Math.min(wanted, paid[fee] + reserved);
        } else if (isRefunded && fees.isKept(fee) && !fees.isKept(fees.base(fee))) {
            untaken[fee] = wanted;
        } else {
            untaken[fee] = Math.min(wanted, untaken[fees.base(fee)]);
            untaken[fees.base(fee)] -= untaken[fee];
        }
        return untaken[fee];
    }

    /** A larger amount has reached a cheaper band, or more payees share a fee. */
    private void returnFall(final int fee) {
        giveBack(fee, -dues[fee], AccountTable.NONE);
        for (int payee = 0; isOfEachPayee(fee) && payee < order.payees.count; payee++) {
            giveBack(fee, -ofPayees.due(fee, payee), ofPayees.row(payee));
        }
    }

    /** The newest postings go back first: those of one payer, or with {@link AccountTable#NONE} those of all. */
    private void giveBack(final int fee, final long amount, final int payer) {
        long rest = amount;
        for (int i = order.legs.count() - 1; i >= 0 && rest > 0; i--) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE + fee && leg.left > 0 && (payer == AccountTable.NONE || leg.debit == payer)) {
                plan.add(Move.Kind.REFUND, leg, Math.min(rest, leg.left));
                plan.force();
                rest -= Math.min(rest, leg.left);
            }
        }
    }

    /** The arriving money pays first. Payees share the rest by what the fees have left them, so that none pays more than it got. */
    private void takeFromPayees(final int fee, final long due) {
        long rest = Math.max(0, due - left[0]);
        passOn(fee, due);
        if (rest == 0) {
            return;
        }
        long whole = findKept();
        rest = Math.min(rest, whole);
        for (int i = 0; i < kept.count; i++) {
            final long share = FeeAmounts.proportion(kept.amounts[i], rest, whole);
            add(Move.Kind.TRANSFER, (int) kept.accounts[i], fee, share);
            whole -= kept.amounts[i];
            rest -= share;
        }
    }

    /** Fills {@link #kept} from the order's legs and the plan so far. Returns the sum. */
    private long findKept() {
        kept.count = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE) {
                kept.add(leg.credit, leg.amount);
            } else if (isOfPayees(leg.role)) {
                kept.add(leg.debit, followsSums() ? -leg.left : -leg.amount);
            }
        }
        for (int i = 0; i < plan.count(); i++) {
            final Move move = plan.get(i);
            final boolean counts = move.kind != Move.Kind.RESTITUTION
                && (move.role == Roles.SALE ? move.kind != Move.Kind.REFUND : isOfPayees(move.role));
            if (counts && move.kind == Move.Kind.TRANSFER) {
                kept.add(move.debit, -move.amount);
            } else if (counts) {
                kept.add(move.credit, move.amount);
            }
        }
        long sum = 0;
        for (int i = 0; i < kept.count; i++) {
            if (followsSums()) {
                kept.amounts[i] = Math.max(0, kept.amounts[i]);
            }
            sum += kept.amounts[i];
        }
        return sum;
    }

    private boolean isOfPayees(final int role) {
        return Roles.isFee(role) && fees.base(role - Roles.SALE) == 0 && !fees.isOnTop(role - Roles.SALE);
    }

    /** A capture pays no more than its own amount, and returns nothing. */
    private void captureByOlderRules(final Move.Kind kind, final long amount) {
        calculate(order.captured());
        for (int fee = 1; fee <= count; fee++) {
            paid[fee] = Math.max(fees.amount(fee), order.legs.amount(Roles.SALE + fee));
        }
        calculate(order.captured() + amount);
        begin(amount);
        for (int fee = 1; fee <= count; fee++) {
            final long due = Math.max(0, fees.amount(fee) - paid[fee]);
            final Leg hold = order.holds.first(Roles.SALE + fee);
            left[fee] = hold == null ? 0 : Math.min(due, hold.left);
            if (!fees.isOnTop(fee)) {
                passOn(fee, due);
            } else if (hold != null && hold.slot >= 0 && (left[fee] > 0 || kind == Move.Kind.LAST_CAPTURE)) {
                plan.add(kind, hold, left[fee]);
            }
        }
    }

    /** Lets covers give the receivers of fees what they lack to return them. Shares come first, because their cover can have one too. */
    void cover() {
        if (order.hasOwnRules) {
            own.cover();
            return;
        }
        calculate(0);
        for (int fee = count; fee >= 1; fee--) {
            long returned = 0;
            for (int i = 0; fees.cover(fee) != 0 && i < order.legs.count(); i++) {
                returned += order.legs.get(i).role == Roles.SALE + fee ? order.legs.get(i).due : 0;
            }
            final long lack = returned == 0 ? 0 : Math.min(returned, plan.lack(receivers[fee]));
            if (lack > 0) {
                plan.add(Move.Kind.TRANSFER, books.accounts.find(fees.cover(fee)), receivers[fee], lack, Roles.COVER, fees.code(fee));
            }
        }
    }

    /** Account of the first fee of the order's rule; 0 = there is none. */
    long firstReceiver() {
        if (order.hasOwnRules) {
            return own.firstReceiver();
        }
        calculate(0);
        return count == 0 ? 0 : fees.receiver(1);
    }

    /** Code of that fee for a {@linkplain Leg#payee payee}, or else of the order. */
    int firstCode(final int payee) {
        if (order.hasOwnRules) {
            return own.firstCode(payee);
        }
        return firstReceiver() == 0 ? order.code : fees.code(1);
    }

    private void begin(final long amount) {
        left[0] = amount;
        arriving.count = 0;
        for (int i = 0; i < plan.count(); i++) {
            arriving.add(plan.get(i).credit, plan.get(i).amount);
        }
    }

    /** Payees share a fee in proportion to what they have left. */
    private void passOn(final int fee, final long due) {
        final int base = fees.base(fee);
        long whole = left[base];
        long rest = Math.min(due, whole);
        left[fee] = rest;
        left[base] -= rest;
        if (base != 0) {
            add(Move.Kind.TRANSFER, receivers[base], fee, rest);
            return;
        }
        for (int i = 0; i < arriving.count; i++) {
            final long share = i == arriving.count - 1 ? rest : FeeAmounts.proportion(arriving.amounts[i], rest, whole);
            add(Move.Kind.TRANSFER, (int) arriving.accounts[i], fee, share);
            whole -= arriving.amounts[i];
            arriving.amounts[i] -= share;
            rest -= share;
        }
    }

    private void add(final Move.Kind kind, final int payer, final int fee, final long amount) {
        if (amount > 0 && payer != receivers[fee]) {
            plan.add(kind, payer, receivers[fee], amount, Roles.SALE + fee, fees.code(fee));
        }
    }
}

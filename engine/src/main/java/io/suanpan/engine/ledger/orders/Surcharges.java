package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.Legs;

/**
 * Takes and returns the fees on top of an order, and the shares of them. The payment or the holds have fixed their amounts, so each step
 * moves them in proportion to the parts of the first payer. A share follows its surcharge.
 */
final class Surcharges {
    private final Books books;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeeAmounts fees;
    /** Of each surcharge, what all captures have taken, with the one that is planned. */
    private final long[] taken = new long[Fee.MAX_FEES + 1];

    Surcharges(final Books books, final StoredOrder order, final PostingPlan plan, final FeeAmounts fees) {
        this.books = books;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
    }

    /** As {@link FeeAmounts#proportion}, but nothing is a part of nothing, and no part passes the whole. */
    static long part(final long amount, final long part, final long whole) {
        return whole <= 0 ? 0 : FeeAmounts.proportion(amount, Math.min(part, whole), whole);
    }

    /** Returns true under the rules that this class has. {@link FeePlanner} has the older ones. */
    boolean areFixed() {
        return books.rules().has(RuleChange.SURCHARGE_IS_FIXED);
    }

    /** Returns true if the order's rule has a fee on top. */
    boolean exist() {
        boolean exist = false;
        for (int fee = calculate(0); fee >= 1; fee--) {
            exist |= fees.isOnTop(fee);
        }
        return exist;
    }

    /** Returns true if this class moves a calculated fee. A surcharge to its own payer moves no money. */
    boolean has(final int fee) {
        return fees.isOnTop(root(fee)) && fees.receiver(root(fee)) != order.payers.accounts[0] && areFixed();
    }

    /** Part of the sale in a capture whose amount includes the surcharges. */
    long saleIn(final long total) {
        final long uncaptured = uncaptured();
        return uncaptured <= 0 ? total : total - part(untaken(), total, uncaptured + untaken());
    }

    /**
     * Adds the surcharges to the plan of a capture.
     *
     * @param onTop what the channel has taken for them, or {@link FeePlanner#BY_RULE}
     */
    void capture(final Move.Kind kind, final boolean isByChannel, final long onTop) {
        final int payer = order.firstPayer();
        long sale = 0;
        for (int i = 0; i < plan.count(); i++) {
            sale += plan.get(i).role == Roles.SALE && plan.get(i).debit == payer ? plan.get(i).amount : 0;
        }
        long rest = onTop;
        long whole = untaken();
        final int count = calculate(order.amount());
        for (int fee = 1; fee <= count; fee++) {
            final Leg hold = order.holds.first(Roles.SALE + fee);
            if (hold != null) {
                final long due = onTop == FeePlanner.BY_RULE ? part(untaken(hold), sale, uncaptured()) : part(rest, untaken(hold), whole);
                rest -= due;
                whole -= untaken(hold);
                take(kind, hold, isByChannel ? due : Math.min(due, hold.left));
            } else if (has(fee)) {
                taken[fee] = 0;
                passOn(fee);
            }
        }
    }

    /** Sets what a refund returns of the surcharges, after the dues of the sale. The last refund gets what rounding has left. */
    void refund() {
        final int payer = order.firstPayer();
        final long captured = order.legs.amountFrom(payer);
        long sale = 0;
        long left = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE && leg.debit == payer) {
                sale += leg.due;
                left += Math.max(0, leg.left);
            }
        }
        final long after = captured - Math.max(0, left - sale);
        final boolean endsOrder = order.legs.due(Roles.SALE) == order.legs.left(Roles.SALE); // older rules charged it for any payer
        final boolean isLast = ((sale > 0 && after == captured) || endsOrder) && order.hasOnlyRefundsWithFees();
        for (int fee = calculate(0); fee >= 1; fee--) {
            if (has(fee) && fees.isOnTop(fee) && !fees.isKept(fee)) {
                final long paid = order.legs.amount(Roles.SALE + fee);
                spread(fee, isLast ? paid : part(paid, after, captured) - part(paid, Math.max(0, after - sale), captured));
            }
        }
    }

    /** Sets what the shares return, after the dues of the surcharges. It rounds up, so that no receiver lacks anything. */
    void returnShares(final boolean alsoKept) {
        for (int fee = calculate(0); fee >= 1; fee--) {
            if (has(fee) && !fees.isOnTop(fee) && (alsoKept || !fees.isKept(fee))) {
                final long left = order.legs.left(Roles.SALE + fee);
                final long ofRoot = order.legs.left(Roles.SALE + root(fee));
                final long due = order.legs.due(Roles.SALE + root(fee));
                spread(fee, due == 0 ? 0 : left - part(left, ofRoot - due, ofRoot));
            }
        }
    }

    private void take(final Move.Kind kind, final Leg hold, final long amount) {
        taken[hold.role - Roles.SALE] = order.legs.amount(hold.role) + amount;
        if (hold.slot >= 0 && (amount > 0 || kind == Move.Kind.LAST_CAPTURE)) {
            plan.add(kind, hold, amount);
        } else if (amount > 0) {
            plan.add(Move.Kind.TRANSFER, hold.debit, hold.credit, amount, hold.role, hold.code);
        }
    }

    private void passOn(final int fee) {
        final long due = part(fees.amount(fee), taken[root(fee)], fees.amount(root(fee))) - order.legs.amount(Roles.SALE + fee);
        final long payer = fees.receiver(fees.base(fee));
        if (due > 0 && payer != fees.receiver(fee)) {
            plan.add(Move.Kind.TRANSFER, books.accounts.find(payer), books.accounts.find(fees.receiver(fee)), due, Roles.SALE + fee,
                fees.code(fee));
        }
    }

    /** Lets the postings of a fee return an amount, at most what is left of them. */
    private void spread(final int fee, final long amount) {
        final Legs legs = order.legs;
        for (int i = 0; i < legs.count(); i++) {
            final Leg leg = legs.get(i);
            leg.weight = 0;
            if (leg.role == Roles.SALE + fee) {
                leg.weight = leg.left;
                leg.due = 0;
            }
        }
        legs.divide(Math.min(amount, legs.left(Roles.SALE + fee)));
    }

    /** Part of the first payer's authorization that is not captured. */
    private long uncaptured() {
        final int payer = order.firstPayer();
        return order.holds.amountFrom(payer) - order.legs.amountFrom(payer);
    }

    private long untaken() {
        long sum = 0;
        for (int i = 0; i < order.holds.count(); i++) {
            sum += order.holds.get(i).role == Roles.SALE ? 0 : untaken(order.holds.get(i));
        }
        return sum;
    }

    private long untaken(final Leg hold) {
        return Math.max(0, hold.amount + hold.raised - order.legs.amount(hold.role));
    }

    private int root(final int fee) {
        int root = fee;
        while (fees.base(root) != 0) {
            root = fees.base(root);
        }
        return root;
    }

    private int calculate(final long amount) {
        return order.rule == FeeRules.NONE ? 0 : fees.calculate(order.rule, amount, 0, 0);
    }
}

package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.rules.FeeAmounts;

/** Amounts that the disputes of an order have taken from its payees, in the order of their postings. Reused. */
final class DisputedParts {
    private static final int ROOM = StoredOrder.MOST_DISPUTES * Payment.MAX_LEGS;

    private final OrderStep[] disputes = new OrderStep[ROOM];
    private final long[] payees = new long[ROOM];
    private final long[] amounts = new long[ROOM];
    private int count;

    void clear() {
        count = 0;
    }

    void add(final OrderStep dispute, final long payee, final long amount) {
        disputes[count] = dispute;
        payees[count] = payee;
        amounts[count++] = amount;
    }

    /** Adds up the open and the lost disputes of each party of a side. A win is divided as in {@link SaleDeductions#divide}. */
    void sum(final Side side, final long[] open, final long[] lost) {
        long won = 0;
        long whole = 0;
        for (int i = 0; i < count; i++) {
            final OrderStep dispute = disputes[i];
            if (i == 0 || !dispute.equals(disputes[i - 1])) {
                won = dispute.end == null ? 0 : dispute.end.won();
                whole = dispute.amount;
            }
            final long part = FeeAmounts.proportion(amounts[i], won, whole);
            won -= part;
            whole -= amounts[i];
            final int place = side.indexOf(payees[i]);
            if (place >= 0) {
                (dispute.end == null ? open : lost)[place] += amounts[i] - part;
            }
        }
    }
}

package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.sbe.OrderPartyRowEncoder;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Figures of each payee of an order, for the rows of its answers. Reused. */
final class PayeeRows {
    private final Books books;
    private final StoredOrder order;
    private final long[] raised = new long[Payment.MAX_LEGS];
    private final long[] reserved = new long[Payment.MAX_LEGS];
    private final long[] captured = new long[Payment.MAX_LEGS];
    /** Part of that which no refund or dispute has taken. */
    private final long[] left = new long[Payment.MAX_LEGS];
    private final long[] fee = new long[Payment.MAX_LEGS];
    private final long[] feeLeft = new long[Payment.MAX_LEGS];
    private final long[] disputeFees = new long[Payment.MAX_LEGS];
    private final long[] disputed = new long[Payment.MAX_LEGS];
    private final long[] chargedBack = new long[Payment.MAX_LEGS];
    private final long[][] sums = {raised, reserved, captured, left, fee, feeLeft, disputeFees, disputed, chargedBack};

    PayeeRows(final Books books, final StoredOrder order) {
        this.books = books;
        this.order = order;
    }

    /** Adds up the legs of the order as it was read last. */
    void sum() {
        for (final long[] sum : sums) {
            Arrays.fill(sum, 0, order.payees.count, 0);
        }
        captured[0] = order.capturedByIds;
        left[0] = order.capturedByIds;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            if (hold.role == Roles.SALE) {
                add(raised, hold.credit, hold.raised);
                add(reserved, hold.credit, hold.left);
            }
        }
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE) {
                add(captured, leg.credit, leg.amount);
                add(left, leg.credit, leg.left);
            } else if (leg.role == Roles.DISPUTE_FEE) {
                add(disputeFees, leg.debit, leg.left);
            } else if (leg.role == Roles.PASSED_ON || (leg.base == Roles.SALE && !leg.isOnTop)) {
                add(fee, leg.debit, leg.amount);
                add(feeLeft, leg.debit, leg.left);
            }
        }
        order.disputedParts.sum(order.payees, disputed, chargedBack);
    }

    /** Fills the row of a payee, by its place from 0. */
    void write(final int payee, final OrderPartyRowEncoder row) {
        row.side(OrderFrames.PAYEE).accountId(order.payees.accounts[payee]).amount(order.payees.amounts[payee] + raised[payee])
            .reserved(reserved[payee]).captured(captured[payee]).fee(fee[payee]).feeRefunded(fee[payee] - feeLeft[payee])
            .refunded(captured[payee] - left[payee] - disputed[payee] - chargedBack[payee])
            .disputed(disputed[payee]).chargedBack(chargedBack[payee]).kept(left[payee] - feeLeft[payee] - disputeFees[payee]);
        final int rule = order.hasOwnRules ? order.ownRules[payee] : FeeRules.NONE;
        if (rule != FeeRules.NONE) {
            row.ruleVersion(books.feeRules.version(rule));
            books.feeRules.name(rule, (UnsafeBuffer) row.buffer(), row.offset() + OrderPartyRowEncoder.ruleEncodingOffset());
        }
    }

    private void add(final long[] sum, final int row, final long amount) {
        final int payee = order.payees.indexOf(books.accounts.rows[row]);
        if (payee >= 0) {
            sum[payee] += amount;
        }
    }
}

package io.suanpan.analytics.tables;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.books.OrderPosting;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.ledger.orders.OrderView;
import java.util.Locale;

/** Value of the column {@code role}. For a call on an order, it is a {@link PostingRole} without its direction. */
enum Role {
    /** From a payer to a merchant, or back. */
    SALE,
    /** A merchant or a payer pays it. */
    FEE,
    /** The receiver of a fee passes it on. */
    FEE_SHARE,
    /** A dispute takes it, or gives it again. */
    DISPUTE,
    /** Fee of a dispute. */
    DISPUTE_FEE,
    /** Gives the receiver of a fee what it lacks for a refund. */
    COVER,
    /** Transfer of 0 in which settlement stores its state. It is no payment. */
    NOTE;

    final String text = name().toLowerCase(Locale.ROOT);

    /** Role of a posting that a call on an order has made. */
    static Role ofCall(final Posting posting, final OrderView order) {
        final OrderPosting call = posting.order();
        return switch (PostingRole.of(call.role(), call.step(), false)) { // a role here is the same in both directions
            case SALE, REFUND, FAILED_REFUND, FAILED_SALE -> SALE;
            case CHARGEBACK -> DISPUTE;
            case DISPUTE_FEE -> DISPUTE_FEE;
            case COVER -> COVER;
            case FEE, FEE_RETURN, FAILED_FEE_RETURN, PASSED_ON, NONE ->
                (call.step() == OrderEvent.Kind.REFUND_FAILED
                    && order.feeRoles().contains(OrderView.feeRole(call.role(), posting.userData32())))
                    || order.fees().contains(posting.id())
                    || order.fees().contains(posting.reference()) ? FEE : FEE_SHARE;
        };
    }
}

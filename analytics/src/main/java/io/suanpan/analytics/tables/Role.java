package io.suanpan.analytics.tables;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.OrderView;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.Roles;
import java.util.Locale;

/** Role of a posting or a hold in its payment. */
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
    COVER;

    final String text = name().toLowerCase(Locale.ROOT);

    /** Role of a posting that a call on an order has made. */
    static Role ofCall(final Posting posting, final OrderView order) {
        final Operation call = posting.order().call();
        return switch (posting.order().role()) {
            case Roles.SALE -> call == Operation.DISPUTE_ORDER || call == Operation.CLOSE_DISPUTE ? DISPUTE : SALE;
            case Roles.DISPUTE_FEE -> DISPUTE_FEE;
            case Roles.COVER -> COVER;
            default -> (call == Operation.FAIL_REFUND && order.feeRoles().contains(posting.order().role()))
                || order.fees().contains(posting.id()) || order.fees().contains(posting.reference()) ? FEE : FEE_SHARE;
        };
    }
}

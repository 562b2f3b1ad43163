package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.Legs;

/** Reader of the postings by which the disputes and refunds of an order have taken money from its sale. Reused. */
final class SaleDeductions {
    /** Postings of the event that was read last. */
    final Legs postings = new Legs();
    private final Books books;
    private final LegWalk walk;
    private final Call call;
    private final StoredOrder order;

    SaleDeductions(final Books books, final LegWalk walk, final Call call, final StoredOrder order) {
        this.books = books;
        this.walk = walk;
        this.call = call;
        this.order = order;
    }

    void read(final OrderStep event) {
        postings.clear();
        for (boolean isLeg = walk.start(event.idLo, event.idHi, call.now, null); isLeg; isLeg = walk.next()) {
            postings.add(books.records, walk.record(), books.records.role(walk.at()));
        }
    }

    /** Divides a won amount among the postings of a dispute, and adds the parts with a sign to what is due. */
    void divide(final long won, final long disputed, final int sign) {
        long rest = won;
        long whole = disputed;
        for (int i = 0; i < postings.count(); i++) {
            final Leg posting = postings.get(i);
            if (posting.role == Roles.SALE) {
                final long part = FeeAmounts.proportion(posting.amount, rest, whole);
                posting.due += sign * part;
                rest -= part;
                whole -= posting.amount;
            }
        }
    }

    /** Gives each posting of the order the weight of its amount, less what disputes have taken. */
    void subtractDisputes() {
        for (int i = 0; i < order.legs.count(); i++) {
            order.legs.get(i).weight = order.legs.get(i).amount;
        }
        for (int i = 0; i < order.stepCount; i++) {
            if (order.steps[i].kind == OrderEvent.Kind.DISPUTE && order.steps[i].isDone()) {
                subtract(order.steps[i]);
            }
        }
    }

    /** Lowers the weights of the sale by what a dispute, or a refund that has not failed, has taken. */
    void subtract(final OrderStep event) {
        read(event);
        divide(event.end == null ? 0 : event.end.won(), event.amount, 1);
        for (int i = 0; i < postings.count(); i++) {
            final Leg sale = postings.get(i).role == Roles.SALE ? originalOf(postings.get(i)) : null;
            if (sale != null) {
                sale.weight -= postings.get(i).amount - postings.get(i).due;
            }
        }
    }

    /** Posting of the order that another has taken from; null = it is forgotten. */
    Leg originalOf(final Leg deduction) {
        return order.legs.find(deduction.referenceLo, deduction.referenceHi);
    }
}

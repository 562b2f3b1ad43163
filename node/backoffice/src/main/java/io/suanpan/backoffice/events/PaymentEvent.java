package io.suanpan.backoffice.events;

import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.orders.OrderView;
import java.util.List;

/**
 * Command or entry that has moved or reserved money, with all its legs; or a confirmation.
 *
 * @param operation operation of its first command
 * @param isEntry   whether its legs were commands of their own
 * @param movements its legs in the order in which they were posted, and the holds that have expired between two of them
 */
public record PaymentEvent(long sequence, int index, Operation operation, Id128 id, boolean isEntry, List<Movement> movements,
    OrderView order, OrderEvent.Kind orderEvent, EventRequest request) implements BookEvent {

    /** Its own legs, in the order in which they were posted. A refund or reversal posts leg 1 last. */
    public List<Movement> legs() {
        return isEntry ? movements.stream().filter(movement -> !movement.posting().expired()).toList() : movements;
    }

    /** Leg 1, which has the id and the rule. */
    public Movement first() {
        return movements.get(movements.get(0).posting().id().equals(id) ? 0 : movements.size() - 1);
    }

    /** Returns true if a call on an order has made it. */
    public boolean isCall() {
        return Operations.isOnOrder(operation.number());
    }

    /** Returns true for a confirm or unconfirm, which has moved no money. */
    public boolean isConfirmation() {
        return Operations.isConfirmation(operation.number());
    }

    /** Amount of leg 1; of a call, that of all legs between payers and payees. */
    public long amount() {
        if (!isCall()) {
            return first().posting().amount();
        }
        long sum = 0;
        for (int i = 0; i < movements.size(); i++) {
            final Posting leg = movements.get(i).posting();
            sum += leg.order().role() == Roles.SALE ? leg.amount() : 0;
        }
        return sum;
    }

    /** As in the answer: a call has the time of its last posting. */
    @Override
    public long timestamp() {
        return (isCall() ? movements.get(movements.size() - 1) : first()).posting().timestamp();
    }

    @Override
    public int bookDate() {
        return first().posting().bookDate();
    }
}

package io.suanpan.benchmarks.tail;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;

/** One caller of an embedded node's client, which waits for each answer. */
public record EmbeddedClientLane(SuanpanClient client, Sales sales) implements Lane {
    @Override
    public void send(final Turn turn, final int call) {
        final Outcome outcome = client.execute(OrderCommand.pay(Long.toString(sales.number()), sales.customer(), sales.merchant(),
            Sales.AMOUNT).rule(LoadOrder.RULE).scope(Sales.SCOPE));
        if (outcome.status() == Outcome.Status.SUCCEEDED) {
            turn.onPaid(call);
        } else {
            turn.onFailure(outcome);
        }
    }

    @Override
    public boolean spinsUntilDue() {
        return true;
    }
}

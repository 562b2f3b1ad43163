package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Reason;
import io.suanpan.client.Rule;
import io.suanpan.client.Transfer;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.text.JsonBytes;
import java.util.List;

/**
 * Payments that only a channel's bill has, because the ledger has declined them, or a later attempt has replaced their authorization.
 * One is booked only if its decline tells its payee and its fees. For the others, the report names the call. For one review.
 */
final class ChannelPayments {
    private static final int MOST_TASKS = 100;
    /** Stands in a call for what only the gateway knows. It is no JSON, so the node refuses a call that still has it. */
    private static final String TERMS = "PAYEES_AND_RULE";

    private final Books books;
    private final Channel channel;
    private final BillOrders orders;
    private final NightReport report;
    private int tasks;

    ChannelPayments(final Books books, final ChannelReconciliation reconciliation, final NightReport report) {
        this.books = books;
        this.channel = reconciliation.channel();
        this.orders = reconciliation.orders().withUnpaid();
        this.report = report;
    }

    /** The only order that a paid row can mean, if all its attempts were declined; otherwise null. */
    BillOrders.Found declined(final OpenItem item) {
        if (!orders.payments(item.parts(), item.saleNo()).isEmpty()) {
            return null;
        }
        final List<String> scopes = scopes(item);
        final boolean isCertain = scopes.size() == 1 && (scopes.get(0) == null || scopes.get(0).equals(item.parts().scope()));
        final BillOrders.Found found = isCertain ? orders.read(scopes.get(0), item.saleNo()) : null;
        return found != null && isDeclined(found.order()) ? found : null;
    }

    /** Call that books the row of a {@link #declined} order; null = an operator must decide. */
    OrderCommand call(final OpenItem item, final BillOrders.Found found) {
        final OrderRecord order = found.order();
        if (!hasTerms(order) || order.nextAttempt() == 0 || item.ourAmount() != 0 || item.owed() != order.amount() || !hasSameFees(order)) {
            return null;
        }
        return OrderCommand.pay(found.number(), order.payer(), order.payee(), order.amount()).attempt(order.nextAttempt())
            .code(order.code()).byChannel().includesFees().withDefaults(null, order.rule());
    }

    /** Gives an operator the call for a paid row that the books lack, unless {@link #call} has one. */
    void advise(final OpenItem item) {
        final BillOrders.Found certain = tasks < MOST_TASKS ? declined(item) : null;
        if (tasks >= MOST_TASKS || (certain != null && call(item, certain) != null)) {
            return;
        }
        for (final String scope : scopes(item)) {
            final OrderRecord order = books.order(scope, item.saleNo());
            if (order != null && isDeclined(order) && order.payer() == channel.account() && order.nextAttempt() != 0) {
                task(item, "the ledger has declined", command(item.saleNo(), scope, order.nextAttempt(), item.owed(), order));
            } else if (order != null && isOvertaken(order)) {
                task(item, "has an authorization that a later attempt has replaced. It can be a second sale",
                    command(null, scope, 1, item.owed(), null));
            }
        }
    }

    /** Returns true if several attempts were made. A row does not say which one the channel has paid. */
    static boolean isOvertaken(final OrderRecord order) {
        return order.timeline().stream().filter(step -> step.result() == Reason.OK
            && (step.kind() == OrderEvent.Kind.AUTHORIZATION || step.kind() == OrderEvent.Kind.PAYMENT)).count() > 1;
    }

    /** Scopes in which the channel was the payer of the row's number, also of a decline. Null stands for no scope. */
    private List<String> scopes(final OpenItem item) {
        final KeyParts parts = item.parts();
        return !parts.scope().isEmpty() && !parts.isGuess() ? List.of(parts.scope())
            : books.search(item.saleNo()).stream().filter(each -> each.debitAccountId() == channel.account()).map(Transfer::scope)
                .distinct().toList();
    }

    private static boolean isDeclined(final OrderRecord order) {
        return order.state() == OrderState.DECLINED && order.timeline().stream().noneMatch(step -> step.result() == Reason.OK);
    }

    /** Only a decline that has kept its terms shows its parties. Of several attempts, the channel can have paid any. */
    private static boolean hasTerms(final OrderRecord order) {
        return order.timeline().size() == 1 && order.timeline().get(0).payee() != 0;
    }

    /** A call takes the newest version of its rule. A fee on top would take more from the channel than its row has. */
    private boolean hasSameFees(final OrderRecord order) {
        if (order.rule() == null) {
            return true;
        }
        final Rule newest = books.read(Rule.read(order.rule(), 0));
        return newest != null && newest.version() == order.ruleVersion() && newest.fees().stream().noneMatch(Fee::isOnTop);
    }

    private void task(final OpenItem item, final String why, final String command) {
        tasks++;
        report.task(item.since() + " " + channel.name() + ": the bill has paid order " + item.saleNo() + ", which " + why
            + ". If its payees have not got the money, book it with this call. With payees, give the amount without the "
            + "surcharge, and set includes_fees to false", command);
    }

    /** The number is null for a new order, and so is the order that was declined. */
    private String command(final String number, final String scope, final int attempt, final long amount, final OrderRecord declined) {
        final JsonBytes json = new JsonBytes(256).startObject().name("op").text("pay_order").name("number");
        if (number == null) {
            json.literal("NEW_NUMBER");
        } else {
            json.escaped(number);
        }
        if (scope != null) {
            json.name("scope").escaped(scope);
        }
        json.name("attempt").plain(attempt).name("by_channel").bool(true).name("amount").plain(amount).name("includes_fees").bool(true)
            .name("payer").unsigned(channel.account());
        if (declined != null) {
            json.name("code").plain(declined.code());
        }
        if (declined == null || !hasTerms(declined)) {
            return json.literal(TERMS).endObject().toString();
        }
        json.name("payee").unsigned(declined.payee());
        if (declined.rule() != null) {
            json.name("rule").escaped(declined.rule());
        }
        return json.endObject().toString();
    }
}

package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.NumberKind;
import io.suanpan.benchmarks.load.Order;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.Request;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import java.util.UUID;

/** Converts orders and their refunds into the requests that a gateway would send. Immutable. */
final class OrderRequests extends ClientRequests {
    private final OrderSettings settings;
    private final boolean hasNumbers;

    OrderRequests(final OrderSettings settings, final IdKind ids) {
        this.settings = settings;
        this.hasNumbers = ids == IdKind.NUMBERS;
    }

    @Override
    Request<Outcome> command(final CommandBatch batch, final int index) {
        if (CommandFrame.operation(batch.buffer(), index << CommandFrame.SHIFT) == Operation.OPEN_ACCOUNT.number()) {
            return super.command(batch, index);
        }
        final Order order = Order.of(batch, index);
        if (settings.isOrderCall()) {
            final NumberKind kind = settings.numbers();
            final String number = kind.number(order.id());
            final OrderCommand call = order.original() != null ? OrderCommand.refund(kind.number(order.original()), number)
                : OrderCommand.pay(number, order.customer(), order.merchant(), order.amount()).rule(Order.RULE);
            return kind.isScoped() ? call.scope(order.scope()) : call;
        }
        if (!settings.byRule()) {
            return byLegs(order);
        }
        final Command command = order.original() != null ? Command.refund(ledgerId(order.original())).proportionalFees()
            : Command.pay(Order.RULE).debitAccountId(order.customer()).creditAccountId(order.merchant()).amount(order.amount())
                .ledger(Population.LEDGER).code(Population.TRANSFER_CODE);
        return hasNumbers ? command.reference(Order.number(order.id())) : command.id(order.id());
    }

    /** Sets the fee rule of all orders. */
    Command rule() {
        return Order.clientRule(settings.legs());
    }

    /** Id under which the ledger has the first leg of an order. */
    UUID ledgerId(final UUID order) {
        return hasNumbers ? DerivedIds.of("entry", Order.number(order), 1) : order;
    }

    /** Sends each leg. A refund has the legs of its order, in the other direction. */
    private Payment byLegs(final Order order) {
        final Command[] legs = new Command[settings.legs()];
        legs[0] = leg(order, order.customer(), order.merchant()).amount(order.amount()).code(Population.TRANSFER_CODE);
        for (int fee = 1; fee < legs.length; fee++) {
            legs[fee] = leg(order, order.merchant(), Order.FEE_ACCOUNT).amount(Order.fee(fee, order.amount()))
                .code(Population.TRANSFER_CODE + fee);
        }
        return hasNumbers ? Payment.of(legs).reference(Order.number(order.id())) : Payment.of(legs).id(order.id());
    }

    private static Command leg(final Order order, final long from, final long to) {
        final boolean isBack = order.original() != null;
        return Command.transfer().debitAccountId(isBack ? to : from).creditAccountId(isBack ? from : to).ledger(Population.LEDGER);
    }
}

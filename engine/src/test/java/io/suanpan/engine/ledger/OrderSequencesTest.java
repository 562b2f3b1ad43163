package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.stream.Campaign;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every short sequence of calls on one order, checked by the model and the audit. A call that leaves no trace ends its sequence: what could
 * follow it is a shorter sequence. The digests prove that it has left none.
 */
@Tag(Campaign.SCALED)
final class OrderSequencesTest {

    private static final int LENGTH = Campaign.isOn() ? 5 : 3;
    private static final int ORDERS_A_LEDGER = 3_000;
    private static final int TIMEOUT_S = 100;
    /** The last one comes when the time of an authorization has run out. Account 2 has no money. */
    private static final List<Function<String, OrderCall>> CALLS = List.of(
        number -> pay(number, 1),
        number -> pay(number, 2),
        number -> pay(number, 1).attempt(2),
        number -> pay(number, 1).authorize(TIMEOUT_S),
        number -> pay(number, 1).authorize(TIMEOUT_S).attempt(2),
        number -> OrderCall.raise(number, "T-1", 1_500).timeout(TIMEOUT_S),
        OrderCall::fail,
        number -> OrderCall.capture(number, "C-1").amount(6_001).notFinal(),
        number -> OrderCall.capture(number, "C-2"),
        number -> OrderCall.refund(number, "R-1").amount(3_333),
        number -> OrderCall.refund(number, "R-1").attempt(2).payee(3),
        number -> OrderCall.refund(number, "R-2"),
        number -> OrderCall.failRefund(number, "R-1"),
        number -> OrderCall.failRefund(number, "R-2"),
        number -> OrderCall.dispute(number, "D-1").amount(5_000).fee(15, 0),
        number -> OrderCall.dispute(number, "D-2").despiteRefunds(),
        number -> OrderCall.winDispute(number, "D-1"),
        number -> OrderCall.loseDispute(number, "D-1"),
        number -> OrderCall.winDispute(number, "D-1").round(2).amount(2_000).returnFee(),
        number -> OrderCall.winDispute(number, "D-2"),
        OrderCall::cancel,
        OrderCall::read);

    private final Set<OrderState> reached = EnumSet.noneOf(OrderState.class);
    private OrderOracle oracle;
    private int orders;

    @Test
    void shouldFollowTheTableOfStates() {
        extend(List.of());
        oracle.requireSameState();

        assertEquals(EnumSet.allOf(OrderState.class), reached);
    }

    private void extend(final List<Integer> before) {
        for (int next = 0; next < CALLS.size(); next++) {
            final List<Integer> sequence = Stream.concat(before.stream(), Stream.of(next)).toList();
            if (run(sequence) && sequence.size() < LENGTH) {
                extend(sequence);
            }
        }
    }

    /** Returns true if the last call has changed the order. */
    private boolean run(final List<Integer> sequence) {
        if (orders++ % ORDERS_A_LEDGER == 0) {
            nextLedger();
        }
        final String number = sequence.toString();
        boolean hasChanged = false;
        long reserved = 0;
        for (final int index : sequence) {
            final OrderCall call = CALLS.get(index).apply(number);
            final boolean isLate = index == CALLS.size() - 1;
            oracle.rig().pass(isLate ? TIMEOUT_S + 1 : 0);
            final Result result = oracle.apply(orders % 2 == 0 ? call : call.scope("shop"));
            hasChanged = isLate ? reserved > 0 : !result.replayed() && (result.code() == ResultCode.OK || result.code().isTransient());
            if (result.order() != null) {
                reached.add(result.order().state());
                reserved = result.order().reserved();
            }
        }
        return hasChanged;
    }

    private void nextLedger() {
        if (oracle != null) {
            oracle.requireSameState();
        }
        System.out.println("sequences from " + orders);
        oracle = new OrderOracle(OrderOracle.withHistory().transfers(1 << 15), RulesVersion.NEWEST, orders);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("standard").fees(List.of(Fee.to(6, 2).withRatePpm(6_000),
            Fee.to(7, 2).withRatePpm(500_000).asShareOf(1), Fee.to(6, 2).withFixed(7).paidOnTop())).build()));
    }

    private static OrderCall pay(final String number, final long payer) {
        return OrderCall.pay(number, payer, 3, 10_000).rule("standard");
    }
}

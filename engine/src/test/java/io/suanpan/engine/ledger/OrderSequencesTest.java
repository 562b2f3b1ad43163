package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.stream.Campaign;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every short sequence of calls on one order, judged by the model and the audit. */
@Tag(Campaign.SCALED)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrderSequencesTest {
    private static final int LENGTH = Campaign.isOn() ? 5 : 3;
    private static final int ORDERS_A_LEDGER = 3_000;
    private static final int TIMEOUT_S = 100;
    /** The last one comes when the time of an authorization has run out. Account 2 has no money. */
    private static final List<Function<String, OrderCall>> CALLS = List.of(
        number -> pay(number, 1),
        number -> pay(number, 2),
        number -> pay(number, 1).attempt(2),
        number -> pay(number, 1).authorize(TIMEOUT_S),
        number -> OrderCall.capture(number, "C-1").amount(6_001).notFinal(),
        number -> OrderCall.capture(number, "C-2"),
        number -> OrderCall.refund(number, "R-1").amount(3_333),
        number -> OrderCall.refund(number, "R-2"),
        number -> OrderCall.dispute(number, "D-1").amount(5_000).fee(15, 0),
        number -> OrderCall.winDispute(number, "D-1"),
        number -> OrderCall.loseDispute(number, "D-1"),
        OrderCall::cancel,
        OrderCall::read);
    private static final int SEQUENCES = (int) Math.pow(CALLS.size(), LENGTH);

    private final Set<OrderState> reached = EnumSet.noneOf(OrderState.class);

    /** Each ledger is a test of its own, and says so. The usual limits for a test that hangs then apply. */
    @ParameterizedTest
    @MethodSource("firstSequences")
    void shouldFollowTheTableOfStates(final int first) {
        System.out.println("sequences from " + first + " of " + SEQUENCES);
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory().transfers(1 << 15), RulesVersion.NEWEST, first);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("standard").fees(List.of(Fee.to(6, 2).withRatePpm(6_000),
            Fee.to(7, 2).withRatePpm(500_000).asShareOf(1), Fee.to(6, 2).withFixed(7).paidOnTop())).build()));
        IntStream.range(first, Math.min(SEQUENCES, first + ORDERS_A_LEDGER)).forEach(sequence -> run(oracle, sequence));
        oracle.requireSameState();
    }

    @AfterAll
    void requireAllStates() {
        assertEquals(EnumSet.allOf(OrderState.class), reached);
    }

    static IntStream firstSequences() {
        return IntStream.iterate(0, first -> first < SEQUENCES, first -> first + ORDERS_A_LEDGER);
    }

    /** The digits of the order's number are its calls. */
    private void run(final OrderOracle oracle, final int sequence) {
        final String digits = Integer.toString(sequence, CALLS.size());
        final String number = "0".repeat(LENGTH - digits.length()) + digits;
        for (int i = 0; i < LENGTH; i++) {
            final int index = Character.digit(number.charAt(i), CALLS.size());
            final OrderCall call = CALLS.get(index).apply(number);
            oracle.rig().pass(index == CALLS.size() - 1 ? TIMEOUT_S + 1 : 0);
            final OrderRecord order = oracle.apply(sequence % 2 == 0 ? call : call.scope("shop")).order();
            if (order != null) {
                reached.add(order.state());
            }
        }
    }

    private static OrderCall pay(final String number, final long payer) {
        return OrderCall.pay(number, payer, 3, 10_000).rule("standard");
    }
}

package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.command.TransferRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Life of three orders with fees, in three steps. Between the steps, a test can move them to disk or change the leader. */
public final class OldOrders {
    private static final long CUSTOMER = 3;
    private static final long MERCHANT = 4;
    private static final long PLATFORM = 5;
    private static final long PARTNER = 6;
    private static final Command REVERSED = pay("ORDER-1");
    private static final Command REFUNDED = pay("ORDER-2");

    private final Function<List<Command>, List<Result>> ledger;
    private final List<Id128> captures = new ArrayList<>();

    /** Works with a ledger that answers one batch at a time. */
    public OldOrders(final Function<List<Command>, List<Result>> ledger) {
        this.ledger = ledger;
    }

    /** Opens accounts 1 to 6, and pays two orders. Then the rule changes, and a cart is captured in two parts. */
    public void pay() {
        for (long id = 1; id <= PARTNER; id++) {
            assertEquals(ResultCode.OK, send(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).code());
        }
        setRule(Fee.to(PLATFORM, 2).withRatePpm(6_000), Fee.to(PARTNER, 3).withRatePpm(200_000).asShareOf(1));
        assertEquals(List.of(10_000L, 60L, 12L), amounts(send(REVERSED)));
        assertEquals(List.of(10_000L, 60L, 12L), amounts(send(REFUNDED)));
        setRule(Fee.to(PLATFORM, 2).withFixed(99));
        send(OrderCall.pay("ORDER-3", List.of(new Party(CUSTOMER, 3_000)), List.of(new Party(MERCHANT, 1_000), new Party(PARTNER, 2_000)))
            .rule("standard").authorize(0).build());
        for (final long payee : List.of(MERCHANT, PARTNER)) {
            captures.add(send(OrderCall.capture("ORDER-3", "C" + payee).payee(payee).build()).id());
        }
    }

    /** Refunds each seller of the cart. Sends both payments again, reverses one, and refunds the other in two parts. */
    public void giveBack() {
        assertEquals(ResultCode.BELONGS_TO_ORDER, send(Command.of(Operation.REVERSE).id(52).reference(captures.get(0)).build()).code());
        assertEquals(ResultCode.BELONGS_TO_ORDER, send(Command.of(Operation.HOLD).merchantReference("ORDER-3").debitAccountId(CUSTOMER)
            .creditAccountId(MERCHANT).amount(1).ledger(156).code(1).build()).code());
        assertEquals(33, send(OrderCall.refund("ORDER-3", "R-1").payee(MERCHANT).build()).order().feeRefunded());
        assertEquals(99, send(OrderCall.refund("ORDER-3", "R-2").payee(PARTNER).build()).order().feeRefunded());
        final Command transfer = Command.of(Operation.TRANSFER).merchantReference("ORDER-2").debitAccountId(CUSTOMER)
            .creditAccountId(MERCHANT).amount(10_000).ledger(156).code(1).build();
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, send(transfer).code());
        final Result again = send(REFUNDED);
        assertEquals(ResultCode.EXISTS, again.code());
        assertEquals(1, again.details().ruleVersion());
        assertEquals(List.of(10_000L, 60L, 12L), amounts(again));
        assertEquals(ResultCode.OK, send(Command.of(Operation.REVERSE).id(50).reference(REVERSED.id()).build()).code());
        assertEquals(List.of(3_333L, 19L, 3L), amounts(send(refund(3_333, 1))));
        assertEquals(ResultCode.OK, send(refund(CommandFrame.ALL, 1).toBuilder().id(51).merchantReference("").build()).code());
    }

    /** Checks that nothing can be paid or given back again, and that all accounts are as before. */
    public void requireGivenBack() {
        assertEquals(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, send(refund(3_333, 2)).code());
        assertEquals(ResultCode.EXISTS, send(refund(3_333, 1)).code());
        assertEquals(ResultCode.EXISTS, send(REVERSED).code());
        assertEquals(List.of(10_000L, 60L, 12L), amounts(send(Command.of(Operation.LOOKUP_TRANSFER).id(REFUNDED.id()).build())));
        for (long id = CUSTOMER; id <= PARTNER; id++) {
            final Balances balances = send(Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).account().balances();
            assertEquals(balances.debitsPosted(), balances.creditsPosted(), "account " + id);
        }
    }

    private void setRule(final Fee... fees) {
        assertEquals(ResultCode.OK, send(Command.of(Operation.SET_RULE).rule("standard").fees(List.of(fees)).build()).code());
    }

    private Result send(final Command command) {
        return ledger.apply(List.of(command)).get(0);
    }

    private static List<Long> amounts(final Result result) {
        return result.details().legs().stream().map(TransferRecord::amount).toList();
    }

    private static Command pay(final String order) {
        return Command.of(Operation.PAY).merchantReference(order).rule("standard").debitAccountId(CUSTOMER).creditAccountId(MERCHANT)
            .amount(10_000).ledger(156).code(1).build();
    }

    private static Command refund(final long amount, final int attempt) {
        return Command.of(Operation.REFUND).merchantReference("BACK-1").attempt(attempt).reference(REFUNDED.id()).amount(amount)
            .flags(TransferFlags.PROPORTIONAL).build();
    }
}

package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders as a program that embeds the engine uses them. */
class OrderExampleTest {
    private final Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(16).transfers(1_024).holds(16)));

    @BeforeEach
    void open() {
        for (int id = 1; id <= 9; id++) {
            engine.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1)
                .flags(id == 1 || id == 9 ? 0 : AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).build());
        }
        final Fee half = Fee.to(4, 3).withRatePpm(500_000).asShareOf(1).withCover(9);
        engine.execute(
            Command.of(Operation.SET_RULE).rule("standard").fees(List.of(Fee.to(3, 2).withRatePpm(6_000).withMax(60), half)).build());
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private String send(final OrderCall call) {
        final Result result = engine.execute(call.build());
        return result.code().text() + ' ' + (result.order() == null ? "-" : result.order().state().text()) + ' '
            + LongStream.rangeClosed(1, 5)
                .mapToObj(id -> engine.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).account().balances())
                .map(sums -> sums.creditsPosted() - sums.debitsPosted()).toList();
    }

    @Test
    void shouldPayRefundDisputeAndCancel() {
        final OrderCall pay = OrderCall.pay("1001", 1, 2, 10_000).rule("standard").attempt(2).metadata(Map.of("item", "茶".repeat(90)));
        assertEquals("exceeds_credits declined [0, 0, 0, 0, 0]", send(OrderCall.pay("1001", 5, 2, 10_000)));
        assertEquals("ok paid [-10000, 9940, 30, 30, 0]", send(pay));
        assertEquals("ok partly_refunded [-6667, 6626, 20, 21, 0]", send(OrderCall.refund("1001", "R-1").amount(3_333)));
        assertEquals("exists partly_refunded [-6667, 6626, 20, 21, 0]", send(pay));
        assertEquals("ok disputed [0, -141, 120, 21, 0]", send(OrderCall.dispute("1001", "D-1").payer(1).fee(100, 0)));
        assertEquals("exceeds_original_amount disputed [0, -141, 120, 21, 0]", send(OrderCall.refund("1001", "R-2").amount(1)));
        assertEquals("ok partly_refunded [-6667, 6526, 120, 21, 0]", send(OrderCall.winDispute("1001", "D-1")));
        assertEquals("ok paid [-6667, 6526, 120, 0, 21]", send(OrderCall.pay("1001", 4, 5, 21).scope("withdrawals")));
        assertEquals("ok cancelled [0, 0, 0, 0, 21]", send(OrderCall.cancel("1001")));
        assertEquals("order_cancelled cancelled [0, 0, 0, 0, 21]", send(pay));

        final OrderRecord order = engine.execute(OrderCall.read("1001").build()).order();
        assertEquals(List.of("standard", Map.of("item", "茶".repeat(90)), 60L, 9_940L, List.of(new Party(2, 10_000))),
            List.of(order.rule(), order.metadata(), order.fee(), order.net(), order.payees()));
        assertEquals("[payment  10000, payment  10000, refund R-1 3333, dispute D-1 6667, dispute_won D-1 6667, cancellation 1001 6667]",
            order.timeline().stream().map(event -> event.kind().text() + ' ' + event.number() + ' ' + event.amount()).toList().toString());
    }

    @Test
    void shouldCapTheFeeOfAllCapturesAndPayees() {
        assertEquals("ok authorized [0, 0, 0, 0, 0]", send(OrderCall
            .pay("7", List.of(new Party(1, 20_000)), List.of(new Party(2, 15_000), new Party(5, 5_000))).rule("standard").authorize(0)));
        assertEquals("ok authorized [-8000, 5964, 24, 24, 1988]", send(OrderCall.capture("7", "C-1").amount(8_000).notFinal()));
        assertEquals("ok paid [-16000, 11955, 30, 30, 3985]", send(OrderCall.capture("7", "C-2").amount(8_000)));
        assertEquals("ok refunded [0, 0, 0, 0, 0]", send(OrderCall.refund("7", "R-1")));
    }

    @Test
    void shouldShareNoNumberWithPay() {
        final CommandBuilder pay = Command.of(Operation.PAY).rule("standard").debitAccountId(1).creditAccountId(2).amount(10_000)
            .ledger(156).code(1);
        engine.execute(pay.merchantReference("A").build());
        assertEquals("order_needs_ids paid [-10000, 9940, 30, 30, 0]", send(OrderCall.pay("A", 1, 2, 10_000).rule("standard")));
        assertEquals("order_needs_ids paid [-10000, 9940, 30, 30, 0]", send(OrderCall.cancel("A")));
        assertEquals("ok cancelled [-10000, 9940, 30, 30, 0]", send(OrderCall.cancel("B")));
        assertEquals(ResultCode.ALREADY_REVERSED, engine.execute(pay.merchantReference("B").build()).code());
        send(OrderCall.pay("C", 1, 2, 10_000).rule("standard"));
        assertEquals(ResultCode.BELONGS_TO_ORDER, engine.execute(pay.merchantReference("C").build()).code());
    }

    /** Orders between clusters roll back in this way, and then try again with other ids. */
    @Test
    void shouldNotCallAReversedEntryOfHoldsCancelled() {
        final Payment claim = Payment.of("A", 1,
            Command.of(Operation.HOLD).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build());
        engine.execute(claim);
        engine.execute(Command.of(Operation.REVERSE).id(1).reference(claim.id()).merchantReference("A").build());
        assertEquals("order_needs_ids expired [0, 0, 0, 0, 0]", send(OrderCall.cancel("A")));
    }

    @ParameterizedTest
    @CsvSource({"2, true, EXISTS_WITH_DIFFERENT_FLAGS", "2, false, EXISTS_WITH_DIFFERENT_FLAGS", "5, true, OK", "5, false, OK"})
    void shouldLetAHoldShareANumberOnlyForAnotherPayee(final long payee, final boolean isPaidFirst, final ResultCode second) {
        final Command pay = Command.of(Operation.TRANSFER).merchantReference("A").debitAccountId(1).creditAccountId(2).amount(5).ledger(156)
            .code(1).build();
        final Id128 hold = engine.execute(pay.as(Operation.HOLD).id(0).creditAccountId(payee).build()).id();
        final Command capture = Command.of(Operation.CAPTURE).merchantReference("A").reference(hold).amount(5).build();

        assertEquals(List.of(ResultCode.OK, second),
            engine.execute(isPaidFirst ? List.of(pay, capture) : List.of(capture, pay)).stream().map(Result::code).toList());
    }
}

package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.ThreadingMode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Payments with the merchant's own number: paid once, and found by it, whatever became of them. */
class SuanpanReferenceTest {
    private static final long CHANNEL = 1;
    private static final long WALLET = 2;
    private static final long MERCHANT = 3;

    private final MapHistory history = new MapHistory();
    private StubLog log = new StubLog();
    private Suanpan suanpan;

    @BeforeEach
    void open() {
        final SuanpanContext context = SuanpanTest.context(ThreadingMode.SHARED, log).history(history);
        MapHistory.configure(context.ledger(), 100);
        suanpan = Suanpan.open(context);
        suanpan.execute(List.of(SuanpanTest.account(CHANNEL), SuanpanTest.account(MERCHANT),
            Command.of(Operation.OPEN_ACCOUNT).id(WALLET).ledger(156).code(1).flags(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).build()));
    }

    @AfterEach
    void close() {
        suanpan.close();
    }

    private static CommandBuilder pay(final long from, final long to, final long amount) {
        return Command.of(Operation.TRANSFER).debitAccountId(from).creditAccountId(to).amount(amount).ledger(156).code(1);
    }

    private List<Id128> found(final String reference) {
        return history.references().find(reference, 100);
    }

    @Test
    void shouldPayAnOrderOnce() {
        final Command order = pay(CHANNEL, MERCHANT, 9_940).merchantReference("ORDER-1").build();
        assertEquals(ResultCode.OK, suanpan.execute(order).code());
        assertEquals(ResultCode.EXISTS, suanpan.execute(order).code());
        final Command other = pay(CHANNEL, MERCHANT, 9_941).merchantReference("ORDER-1").build();
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT, suanpan.execute(other).code());
        assertEquals(List.of(order.id()), found("ORDER-1"));
    }

    @Test
    void shouldPayWithTheNextAttemptAfterADecline() {
        final Command first = pay(WALLET, MERCHANT, 5).merchantReference("ORDER-1").build();
        assertEquals(ResultCode.EXCEEDS_CREDITS, suanpan.execute(first).code());
        suanpan.execute(pay(CHANNEL, WALLET, 5).id(7).build());
        assertEquals(ResultCode.ID_ALREADY_FAILED, suanpan.execute(first).code());
        final Command second = pay(WALLET, MERCHANT, 5).merchantReference("ORDER-1").attempt(2).build();
        assertEquals(ResultCode.OK, suanpan.execute(second).code());
        assertEquals(List.of(first.id(), second.id()), found("ORDER-1"), "the declined one too");
    }

    @Test
    void shouldAnswerOnlyTheCommandsOfABatch() {
        final List<Result> results = suanpan.execute(List.of(pay(CHANNEL, MERCHANT, 1).merchantReference("A").build(),
            pay(CHANNEL, MERCHANT, 2).id(8).build(), pay(CHANNEL, MERCHANT, 3).merchantReference("C").id(9).build()));
        assertEquals(List.of(1L, 2L, 3L), results.stream().map(Result::amount).toList());
        assertEquals(List.of(Id128.of(9)), found("C"));
        final long timestamp = results.get(2).timestamp();
        assertEquals("C", history.references().of(timestamp));
        assertEquals(timestamp, suanpan.execute(Command.of(Operation.LOOKUP_TRANSFER).id(9).build()).transfer().timestamp());
    }

    @Test
    void shouldGiveTheReferenceOfAPaymentToAllItsLegs() {
        final Payment payment = Payment.of("ORDER-1", 1, pay(CHANNEL, MERCHANT, 100).build(), pay(MERCHANT, CHANNEL, 1).build());
        assertEquals(ResultCode.OK, suanpan.execute(payment).code());
        assertEquals(ResultCode.EXISTS, suanpan.execute(payment).code());
        assertEquals(List.of(payment.id(), LegIds.leg(payment.id(), 2)), found("ORDER-1"));
        final Payment broken = Payment.of("ORDER-2", 1, pay(CHANNEL, MERCHANT, 100).build(), pay(WALLET, CHANNEL, 1).build());
        assertEquals(2, suanpan.execute(broken).brokenLeg());
        assertEquals(List.of(broken.id(), LegIds.leg(broken.id(), 2)), found("ORDER-2"), "the payment, and the leg that broke it");
    }

    @Test
    void shouldPayTheNextAttemptOfAPaymentOnlyIfALegOfTheOneBeforeWasDeclined() {
        final Command[] legs = {pay(CHANNEL, MERCHANT, 100).build(), pay(WALLET, CHANNEL, 1).build()};
        assertEquals(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, suanpan.execute(Payment.of("ORDER-1", 2, legs)).code(), "1 may arrive");
        assertEquals(ResultCode.EXCEEDS_CREDITS, suanpan.execute(Payment.of("ORDER-1", 1, legs)).code());
        suanpan.execute(pay(CHANNEL, WALLET, 5).id(7).build());
        assertEquals(ResultCode.OK, suanpan.execute(Payment.of("ORDER-1", 2, legs)).code());
        assertEquals(ResultCode.EXISTS, suanpan.execute(Payment.of("ORDER-1", 2, legs)).code());
        assertEquals(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, suanpan.execute(Payment.of("ORDER-1", 3, legs)).code());
        assertEquals(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, suanpan.execute(Payment.of("ORDER-1", 4, legs)).code());
    }

    /** A reference behind an open chain must not close it. */
    @Test
    void shouldNotPayAnOpenChain() {
        final Command open = pay(CHANNEL, MERCHANT, 5).merchantReference("ORDER-1").flags(TransferFlags.LINKED).build();
        assertEquals(ResultCode.LINKED_EVENT_CHAIN_OPEN, suanpan.execute(open).code());
        assertEquals(List.of(), found("ORDER-1"));
        assertEquals(ResultCode.OK, suanpan.execute(open.toBuilder().flags(0).build()).code());
    }

    @Test
    void shouldNameTheFaultOfAReference() {
        final CommandBuilder order = pay(CHANNEL, MERCHANT, 5).merchantReference("A\tB");
        assertEquals("merchantReference: must be 1 to 100 bytes of UTF-8 without control characters",
            assertThrows(IllegalArgumentException.class, order::build).getMessage());
    }

    @Test
    void shouldReplayReferences() {
        final Command order = pay(CHANNEL, MERCHANT, 5).merchantReference("ORDER-1").build();
        suanpan.execute(order);
        final long digest = suanpan.status().digest();
        suanpan.close();
        log = log.reopened();
        open();
        assertEquals(ResultCode.EXISTS, suanpan.execute(order).code());
        assertEquals(List.of(order.id()), found("ORDER-1"));
        assertEquals(true, digest != 0);
    }
}

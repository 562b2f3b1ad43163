package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.Reason;
import io.suanpan.client.Request;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Payments of the starter as the ledger's orders. The other sender has the calls of the HTTP port. */
class WalletOrdersTest extends WalletFixture {
    private final HikariDataSource pool = pool(h2());
    private final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    private Outbox outbox;

    @BeforeEach
    void openOutbox() {
        final AtomicLong nowMs = new AtomicLong();
        outbox = new Outbox(network.client, pool, new SuanpanProperties(), counters, () -> nowMs.addAndGet(Outbox.RETRY_MS));
        wallets = new LedgerWallets(network.client, outbox, counters);
        ledger.client().execute(Command.setRule("tenth", Fee.to(fees.accountId(), 2).ratePpm(100_000)));
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void shouldPayInThreeRequestsAsOneOrder() {
        commit(() -> pay("asks for the rules", 0));
        final AtomicInteger answers = new AtomicInteger();
        network.losesAnswer = () -> answers.incrementAndGet() < 0;
        commit(() -> wallets.debit("A", user, Amount.minor(10)));
        commit(() -> wallets.pay("B", user, share(shop, 9), share(fees, 1)));
        commit(() -> wallets.payByRule("C", user, shop, Amount.minor(10), "tenth"));
        assertEquals(9, answers.get());
        assertEquals(Reason.EXISTS, other(order("C", 10).rule("tenth")));
        for (final String number : List.of("A", "B", "C")) {
            assertEquals(1, ledger.client().execute(OrderRecord.read(number)).timeline().size());
            assertEquals("PAID, paid 10, refunded 0", state(number));
            assertEquals(Reason.OK, other(OrderCommand.refund(number, "R").amount(4)));
            assertEquals("PARTLY_REFUNDED, paid 10, refunded 4", state(number));
            wallets.cancelPayment(number);
            assertEquals("CANCELLED, paid 10, refunded 10", state(number));
        }
        assertMoney(100, 0);
    }

    @Test
    void shouldAnswerTheCommandsOfReleasedProgramsAsRepeats() {
        commit(() -> pay("A", 10));
        commit(() -> wallets.pay("B", user, share(shop, 9), share(fees, 1)));
        commit(() -> wallets.payByRule("C", user, shop, Amount.minor(10), "tenth"));
        assertEquals(Reason.EXISTS, other(leg(Command.transfer(), shop, 10).reference("A")));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_AMOUNT, other(leg(Command.transfer(), shop, 11).reference("A")));
        assertEquals(Reason.EXISTS, other(Payment.of(leg(Command.transfer(), shop, 9), leg(Command.transfer(), fees, 1)).reference("B")));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_FLAGS, other(Payment.of(leg(Command.transfer(), shop, 9)).reference("B")));
        assertEquals(Reason.EXISTS, other(leg(Command.pay("tenth"), shop, 10).reference("C")));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_RULE, other(leg(Command.pay("other"), shop, 10).reference("C")));
        assertMoney(70, 28);
    }

    @Test
    void shouldShowNoReversalForAGoodPaymentOrRefund() {
        commit(() -> pay("A", 10));
        commit(() -> wallets.refund("R", "A", user, share(shop, 4)));
        assertEquals(List.of("hold", "capture", "hold", "release", "refund"),
            ledger.client().execute(Statement.of(shop.accountId())).rows().stream().map(Transfer::kind).toList());
    }

    @Test
    void shouldCancelForEverInEachState() throws IOException {
        OutboxTest.rollBack(transaction, () -> pay("rolled back", 10));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("declined", 101));
        IntStream.range(0, 32).forEach(i -> assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("often declined", 101)));
        assertEquals(Optional.empty(), wallets.findPayment("declined"));
        other(order("authorized", 10).authorize(0));
        commit(() -> pay("paid", 10));
        commit(() -> {
            pay("committed", 10);
            assertThrows(IllegalStateException.class, () -> wallets.cancelPayment("paid"));
            network.delaysWrites = true;
        });
        assertThrows(OutcomeUnknownException.class, () -> pay("late", 10));
        network.delaysWrites = false;
        assertThrows(OutcomeUnknownException.class, () -> wallets.findPayment("committed"));
        for (final String number : List.of("new", "rolled back", "declined", "often declined", "authorized", "paid", "committed", "late")) {
            wallets.cancelPayment(number);
            wallets.cancelPayment(number);
        }
        network.deliverLate();
        for (final String number : List.of("new", "rolled back", "declined", "often declined", "authorized", "paid", "committed", "late")) {
            assertEquals(OrderState.CANCELLED, wallets.findPayment(number).orElseThrow().state(), number);
            assertEquals(Optional.empty(), wallets.resolvePayment(number));
            assertDeclined(Reason.ALREADY_REVERSED, () -> pay(number, 10));
            assertDeclined(Reason.ALREADY_REVERSED, () -> commit(() -> pay(number, 10)));
            assertEquals(Reason.ORDER_CANCELLED, other(order(number, 10)));
        }
        outbox.sweep();
        assertEquals(0, counters.outboxRows);
        assertMoney(100, 0);
    }

    @Test
    void shouldCancelNeitherATopUpNorMoneyThatIsGone() {
        assertThrows(IllegalStateException.class, () -> wallets.cancelPayment("first"));
        commit(() -> {
            wallets.credit("A", user, Amount.minor(5));
            wallets.pay("A", user, share(shop, 9), share(fees, 1));
        });
        assertEquals("PAID, paid 10, refunded 0", state("A"));
        assertThrows(IllegalStateException.class, () -> wallets.cancelPayment("A"));
        pay("B", 20);
        wallets.debit("payout", shop, Amount.minor(29));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.cancelPayment("B"));
        assertMoney(75, 0);
    }

    @Test
    void shouldRepeatAndRefundWhatAnotherSenderHasCaptured() {
        other(order("A", 50).rule("tenth").authorize(0));
        assertThrows(OutcomeUnknownException.class, () -> wallets.resolvePayment("A"));
        assertThrows(NumberReusedException.class, () -> wallets.payByRule("A", user, shop, Amount.minor(50), "tenth"));
        assertDeclined(Reason.ORIGINAL_NOT_FOUND, () -> commit(() -> wallets.refund("R", "A", user, share(shop, 0))));
        other(OrderCommand.capture("A", "1"));
        assertTrue(wallets.payByRule("A", user, shop, Amount.minor(50), "tenth").isRepeat());
        commit(() -> wallets.refundWithFees("R", "A", user, Amount.minor(20)));
        assertEquals(Reason.EXISTS, other(OrderCommand.refund("A", "R").amount(20)));
        assertTrue(wallets.findRefund("R", "A").isPresent());
        pay("B", 1);
        assertEquals(Optional.empty(), wallets.findRefund("R", "B"));
        assertMoney(69, 28);
    }

    @Test
    void shouldRefundANumberOnceWithRefundOrder() throws IOException {
        wallets.pay("A", user, share(shop, 50), share(fees, 50));
        final Share[] back = {share(fees, 5), share(shop, 5)};
        network.delaysWrites = true;
        assertThrows(OutcomeUnknownException.class, () -> wallets.refund("R", "A", user, back));
        network.delaysWrites = false;
        assertEquals(Optional.empty(), wallets.findRefund("R", "A"));
        other(OrderCommand.refund("A", "R").amount(10));
        network.deliverLate();
        commit(() -> assertTrue(wallets.refund("R", "A", user, back).isRepeat()));
        assertThrows(NumberReusedException.class, () -> wallets.refund("R", "A", user, share(shop, 1)));
        assertTrue(wallets.findRefund("R", "A").isPresent());
        commit(() -> wallets.refund("S", "A", user, back));
        other(OrderCommand.refund("A", "S").amount(10));
        assertMoney(20, 40);
    }

    @Test
    void shouldShareTheNumbersOfWithdrawalsAndTopUps() {
        commit(() -> wallets.freeze("W", user, Amount.minor(30)));
        commit(() -> wallets.takeFrozen("W", user, Amount.minor(30)));
        commit(() -> wallets.credit("C", user, Amount.minor(1)));
        assertEquals(Reason.EXISTS, other(OrderCommand.pay("W", user.frozenAccountId(), user.outside().accountId(), 30)));
        assertEquals(Reason.EXISTS, other(OrderCommand.pay("C", user.outside().accountId(), user.accountId(), 1)));
        assertMoney(71, 0);
    }

    @Test
    void shouldReserveAFeeOnTop() {
        ledger.client().execute(Command.setRule("top", Fee.to(fees.accountId(), 2).ratePpm(100_000).onTop()));
        assertEquals(user, assertThrows(WalletDeclinedException.class,
            () -> commit(() -> wallets.payByRule("A", user, shop, Amount.minor(100), "top"))).wallet());
        OutboxTest.rollBack(transaction, () -> wallets.payByRule("A", user, shop, Amount.minor(50), "top"));
        assertMoney(100, 0);
        commit(() -> assertEquals(45, wallets.payByRule("A", user, shop, Amount.minor(50), "top").balance()));
        commit(() -> {
            wallets.payByRule("B", user, shop, Amount.minor(40), "top");
            assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("C", 2));
            network.delaysWrites = true;
        });
        network.delaysWrites = false;
        outbox.sweep();
        assertMoney(1, 90);
        commit(() -> wallets.refundWithFees("R", "A", user, Amount.minor(20)));
        assertMoney(23, 70);
    }

    @Test
    void shouldUseNoAttemptsWhileARowIsStuck() {
        commit(() -> {
            pay("A", 60);
            ledger.advance(Duration.ofHours(2));
            other(order("B", 50));
        });
        IntStream.range(0, 40).forEach(i -> outbox.sweep());
        assertEquals(1, counters.stuckRows);
        wallets.cancelPayment("B");
        outbox.sweep();
        assertEquals(Reason.EXISTS, other(order("A", 60)));
        assertMoney(40, 60);
    }

    private void commit(final Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }

    private String state(final String number) {
        return wallets.findPayment(number).orElseThrow().toString();
    }

    private OrderCommand order(final String number, final long amount) {
        return OrderCommand.pay(number, user.accountId(), shop.accountId(), amount);
    }

    private Command leg(final Command command, final Wallet payee, final long amount) {
        return command.debitAccountId(user.accountId()).creditAccountId(payee.accountId()).amount(amount).ledger(156).code(1);
    }

    private Reason other(final Request<Outcome> call) {
        return ledger.client().execute(call).reason();
    }
}

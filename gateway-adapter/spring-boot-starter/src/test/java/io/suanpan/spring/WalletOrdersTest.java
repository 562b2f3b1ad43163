package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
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
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
    void shouldLetNoCommandWithIdsPayAnOrderAgain() {
        commit(() -> pay("A", 10));
        commit(() -> wallets.pay("B", user, share(shop, 9), share(fees, 1)));
        commit(() -> wallets.payByRule("C", user, shop, Amount.minor(10), "tenth"));
        for (final String number : List.of("A", "B", "C")) {
            other(leg(Command.transfer(), shop, 10).reference(number));
            other(Payment.of(leg(Command.transfer(), shop, 9), leg(Command.transfer(), fees, 1)).reference(number));
            other(leg(Command.pay("tenth"), shop, 10).reference(number));
            assertMoney(70, 28);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRepeatRefundAndCancelWhatIdsHavePaid(final boolean inTransaction) {
        final Consumer<Runnable> way = inTransaction ? this::commit : Runnable::run;
        payByIds("A", "transfer", leg(Command.transfer(), shop, 10));
        payByIds("B", "entry", leg(Command.transfer(), shop, 9), leg(Command.transfer(), fees, 1));
        payByIds("C", "entry", leg(Command.pay("tenth"), shop, 10));
        final Map<String, Supplier<Receipt>> payments = Map.of("A", () -> pay("A", 10),
            "B", () -> wallets.pay("B", user, share(shop, 9), share(fees, 1)),
            "C", () -> wallets.payByRule("C", user, shop, Amount.minor(10), "tenth"));
        payments.forEach((number, payment) -> {
            way.accept(() -> assertTrue(payment.get().isRepeat()));
            assertThrows(IllegalStateException.class, () -> way.accept(() -> wallets.execute(OrderCommand.dispute(number, "D"))));
            for (final boolean isRepeat : List.of(false, true)) {
                way.accept(() -> assertEquals(isRepeat, wallets.refund("R" + number, number, user, share(shop, 4)).isRepeat()));
            }
            assertTrue(wallets.findRefund("R" + number, number).isPresent());
            assertEquals("PARTLY_REFUNDED, paid 10, refunded 4", state(number));
            assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> way.accept(() -> wallets.refund("S", number, user, share(shop, 7))));
        });
        assertMoney(82, 16);
        way.accept(() -> wallets.refundAll("all", "A", user));
        payments.forEach((number, payment) -> {
            wallets.cancelPayment(number);
            final long version = wallets.balance(user).version();
            wallets.cancelPayment(number);
            assertEquals(version, wallets.balance(user).version());
            assertEquals("CANCELLED, paid 10, refunded 10", state(number));
            assertDeclined(Reason.ALREADY_REVERSED, () -> way.accept(() -> assertNotNull(payment.get())));
        });
        assertMoney(100, 0);
    }

    @Test
    void shouldMakeAnOrderOfANumberThatIdsHaveDeclined() {
        for (final String number : List.of("A", "B")) {
            List.of(1, 2).forEach(attempt -> other(leg(Command.transfer(), shop, 101).reference(number).attempt(attempt)));
        }
        pay("A", 10);
        commit(() -> pay("B", 10));
        for (final String number : List.of("A", "B")) {
            assertEquals(DerivedIds.of("entry", number, 3), pay(number, 10).id());
            assertEquals(10, wallets.execute(OrderCommand.dispute(number, "D")).disputed());
        }
    }

    @Test
    void shouldPayAndRefundWhatCanBeNoOrder() {
        final Share[] many = IntStream.range(0, 11).mapToObj(i -> share(wallets.open("m" + i, Wallet.MERCHANT, "CNY"), 2))
            .toArray(Share[]::new);
        ledger.client().execute(leg(Command.hold(), fees, 0).reference("held"));
        ledger.client().execute(leg(Command.hold(), fees, 0).reference("also held"));
        wallets.pay("many", user, many);
        pay("held", 1);
        commit(() -> {
            wallets.pay("also many", user, many);
            pay("also held", 1);
            pay("frozen", 1);
            ledger.client().execute(Command.freeze(user.accountId(), Command.Side.DEBIT));
        });
        ledger.client().execute(Command.unfreeze(user.accountId(), Command.Side.DEBIT));
        assertMoney(53, 3);
        wallets.refund("R", "many", user, many);
        wallets.cancelPayment("also many");
        assertThrows(IllegalStateException.class, () -> wallets.cancelPayment("held"));
        List.of("held", "also held", "frozen").forEach(number -> wallets.refund(number, number, user, share(shop, 1)));
        assertMoney(100, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeSharesAndRefundsOfZero(final boolean inTransaction) {
        final Consumer<Runnable> way = inTransaction ? this::commit : Runnable::run;
        for (final boolean isRepeat : List.of(false, true)) {
            for (final Supplier<Receipt> call : List.<Supplier<Receipt>>of(() -> pay("free", 0),
                () -> wallets.refund("free", "free", user, share(shop, 0)), () -> wallets.pay("A", user, share(fees, 0), share(shop, 9)),
                () -> wallets.refund("R", "A", user, share(fees, 0), share(shop, 4)),
                () -> wallets.refund("S", "A", user, share(shop, 0)))) {
                way.accept(() -> assertEquals(isRepeat, call.get().isRepeat()));
            }
        }
        assertThrows(NumberReusedException.class, () -> wallets.refund("S", "A", user, share(shop, 1)));
        assertMoney(95, 5);
    }

    @Test
    void shouldCountAPaymentOnceForALimit() {
        ledger.client().execute(Command.dayCut(LocalDate.of(2027, 1, 1)));
        ledger.client().execute(Command.setVelocity(user.accountId(), 20, 2));
        commit(() -> pay("A", 10));
        commit(() -> pay("B", 10));
        assertDeclined(Reason.EXCEEDS_VELOCITY_AMOUNT, () -> commit(() -> pay("C", 1)));
        assertEquals(Reason.OK, other(OrderCommand.dispute("B", "D")));
    }

    @Test
    void shouldFindAPaymentOfTheChannelAfterTheCancellation() {
        wallets.cancelPayment("A");
        wallets.execute(order("A", 10).byChannel());
        assertEquals("PAID, paid 10, refunded 0", state("A"));
        assertTrue(wallets.resolvePayment("A").isPresent());
        wallets.refund("R", "A", user, share(shop, 4));
        assertMoney(94, 6);
    }

    @Test
    void shouldShowNoReversalForAGoodPaymentOrRefund() {
        commit(() -> pay("A", 10));
        commit(() -> wallets.refund("R", "A", user, share(shop, 4)));
        assertEquals(List.of("hold", "release", "transfer", "hold", "release", "refund"),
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
        List.of("W", "C").forEach(number -> assertEquals(Reason.OK, other(OrderCommand.dispute(number, "D").dryRun())));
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

    /** Stores a payment as a starter without orders has made it. */
    private void payByIds(final String number, final String form, final Command... legs) {
        final UUID id = DerivedIds.of(form, number, 1);
        final List<Command> chain = new ArrayList<>(List.of(Attempts.marker(Movement.Kind.PAY.id(number, 1), id)));
        for (final Command leg : legs) {
            chain.add(leg.id(DerivedIds.leg(id, chain.size())).reference(number));
        }
        assertEquals(Reason.OK, other(Chain.of(chain)));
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

package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Movements as calls on orders, with and without a scope. */
class WalletCallsTest extends WalletFixture {
    private final HikariDataSource pool = pool(h2());
    private final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    private Outbox outbox;

    @BeforeEach
    void openOutbox() {
        final AtomicLong nowMs = new AtomicLong();
        outbox = new Outbox(network.client, pool, new SuanpanProperties(), counters, () -> nowMs.addAndGet(Outbox.RETRY_MS));
        ledger.client().execute(Command.setRule("tenth", Fee.to(fees.accountId(), 2).ratePpm(100_000)));
        ledger.client().execute(Command.setRule("free"));
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "店")
    void shouldRefundNothingInADisputeAndReserveExactlyAfterIt(final String scope) {
        use(scope);
        commit(() -> wallets.payByRule("A", user, shop, Amount.minor(100), "tenth"));
        commit(() -> wallets.execute(OrderCommand.dispute("A", "D")));
        assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> wallets.refundAll("R", "A", user));
        assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> commit(() -> wallets.refundAll("R", "A", user)));
        wallets.execute(OrderCommand.winDispute("A", "D").amount(50));
        commit(() -> {
            assertEquals(90, wallets.refundWithFees("R", "A", user, Amount.minor(40)).balance());
            ledger.assertAvailable(shop.accountId(), 4);
            ledger.assertAvailable(fees.accountId(), 6);
        });
        assertMoney(90, 4);
        final OrderEvent refund = wallets.findOrder("A").orElseThrow().timeline().get(3);
        assertEquals(List.of("R", refund.id()), List.of(refund.number(), wallets.findRefund("R", "A").orElseThrow()));

        ledger.client().execute(OrderCommand.failRefund("A", "R").scope(scope));
        outbox.deliverAll();
        outbox.sweep();
        assertDeclined(Reason.REFUND_FAILED, () -> wallets.refundWithFees("R", "A", user, Amount.minor(40)));
        assertEquals(Optional.empty(), wallets.findRefund("R", "A"));
        assertMoney(50, 40);

        wallets.execute(OrderCommand.refund("A", "R").amount(40).attempt(2));
        assertTrue(wallets.refundWithFees("R", "A", user, Amount.minor(40)).isRepeat());
        assertMoney(90, 4);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "店")
    void shouldGiveNoReceiptForAPaymentThatTheChannelHasReversed(final String scope) {
        use(scope);
        pay("A", 10);
        commit(() -> wallets.execute(OrderCommand.reverse("A", "part").amount(4)));
        assertTrue(pay("A", 10).isRepeat());
        assertEquals(6, wallets.findPayment("A").orElseThrow().paid());
        commit(() -> wallets.execute(OrderCommand.reverse("A", "rest")));
        assertDeclined(Reason.CAPTURE_FAILED, () -> pay("A", 10));
        assertDeclined(Reason.CAPTURE_FAILED, () -> commit(() -> pay("A", 10)));
        outbox.sweep();
        assertEquals(List.of(Optional.empty(), Optional.empty()), List.of(wallets.findPayment("A"), wallets.resolvePayment("A")));
        assertMoney(100, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldUnfreezeAWithdrawalThatHasComeBack(final boolean isCancelled) {
        use(null);
        wallets.freeze("W", user, Amount.minor(40));
        wallets.takeFrozen("W", user, Amount.minor(40));
        commit(() -> wallets.execute(isCancelled ? OrderCommand.cancel("W") : OrderCommand.reverse("W", "back")));
        wallets.unfreeze("W", user, Amount.minor(40));
        assertDeclined(Reason.ALREADY_REVERSED, () -> wallets.freeze("W", user, Amount.minor(40)));
        assertMoney(100, 0);
    }

    @Test
    void shouldRefuseACallWithTwoMeanings() {
        use("a");
        ledger.client().execute(Command.setRule("top", Fee.to(fees.accountId(), 2).ratePpm(100_000).onTop()));
        final Supplier<OrderCommand> sale = () -> OrderCommand.pay("A", 50).payer(user.accountId(), 40)
            .payer(user.outside().accountId(), 10).payee(shop.accountId(), 50).rule("top");
        wallets.execute(sale.get());
        assertThrows(NumberReusedException.class, () -> commit(() -> wallets.execute(sale.get().attempt(2))));
        final Supplier<OrderCommand> back = () -> OrderCommand.refund("A", "R").amount(8).byChannel();
        assertThrows(IllegalArgumentException.class, () -> wallets.execute(back.get().includesFees(false)));
        assertThrows(IllegalArgumentException.class, () -> commit(() -> wallets.execute(back.get().payer(user.accountId()))));
        assertMoney(55, 50);
        // Earlier rules have let such a row pass.
        new JdbcTemplate(pool).update("INSERT INTO suanpan_outbox (id, reservation, due_ms, movement) VALUES ('old', ?, 0, ?)",
            UUID.randomUUID().toString(), DeferredCalls.encode(back.get().payer(user.accountId()).scope("a")));
        outbox.sweep();
        assertMoney(64, 42);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "店")
    void shouldMoveOnceWhicheverAnswerIsLost(final String scope) {
        use(scope);
        for (int lost = 1; lost <= 20; lost++) {
            final String number = "A" + lost;
            for (final Runnable call : List.<Runnable>of(() -> wallets.pay(number, user, share(shop, 4), share(fees, 1)),
                () -> wallets.refund(number, number, user, share(shop, 1)),
                () -> wallets.refund("both " + number, number, user, share(shop, 1), share(fees, 1)))) {
                loseAnswer(lost);
                try {
                    commit(call);
                } catch (final OutcomeUnknownException e) {
                    // The caller repeats it.
                }
                loseAnswer(0);
                commit(call);
            }
            outbox.sweep();
            assertMoney(100 - 2L * lost, 2L * lost);
        }
        assertThrows(NumberReusedException.class, () -> wallets.refund("A1", "A2", user, share(shop, 1)));
    }

    @Test
    void shouldStopALateCallAndUseNoAttempts() throws IOException {
        use("a");
        IntStream.range(0, 33).forEach(i -> assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("A", 101)));
        OutboxTest.rollBack(transaction, () -> pay("A", 10));
        network.delaysWrites = true;
        assertThrows(OutcomeUnknownException.class, () -> pay("A", 10));
        network.delaysWrites = false;
        assertEquals(Optional.empty(), wallets.resolvePayment("A"));
        network.deliverLate();
        assertMoney(100, 0);
        ledger.client().execute(OrderCommand.pay("A", user.accountId(), shop.accountId(), 101).scope("a"));

        assertEquals(pay("A", 20).id(), wallets.resolvePayment("A").orElseThrow());
        assertEquals(2, wallets.findOrder("A").orElseThrow().attempt());
        assertMoney(80, 20);
    }

    @Test
    void shouldKeepScopesApartButPayNoEarlierNumberAgain() {
        use(null);
        commit(() -> {
            pay("OLD", 10);
            network.delaysWrites = true;
        });
        network.delaysWrites = false;
        for (final String scope : List.of("a", "b")) {
            use(scope);
            commit(() -> assertTrue(pay("OLD", 10).isRepeat()));
            assertTrue(wallets.credit("first", user, Amount.minor(100)).isRepeat());
            wallets.refund("R", "OLD", user, share(shop, 1));
            assertFalse(pay("NEW", 20).isRepeat());
        }
        wallets.cancelPayment("NEW");
        assertMoney(71, 29);
        wallets.credit("TOP", user, Amount.minor(1));
        assertEquals(Optional.empty(), wallets.findPayment("TOP"));
        assertThrows(IllegalStateException.class, () -> wallets.cancelPayment("TOP"));
        assertThrows(NumberReusedException.class, () -> pay("TOP", 1));
    }

    @Test
    void shouldKeepAFeeOnTopReservedWhileARowIsStuck() {
        use("a");
        ledger.client().execute(Command.setRule("top", Fee.to(fees.accountId(), 2).ratePpm(100_000).onTop()));
        OutboxTest.rollBack(transaction, () -> wallets.payByRule("A", user, shop, Amount.minor(90), "top"));
        assertMoney(100, 0);
        commit(() -> {
            wallets.payByRule("A", user, shop, Amount.minor(90), "top");
            ledger.client().execute(Command.freeze(shop.accountId(), Command.Side.BOTH));
        });
        outbox.sweep();
        assertEquals(1, counters.stuckRows);
        ledger.assertAvailable(user.accountId(), 1);
        ledger.client().execute(Command.unfreeze(shop.accountId(), Command.Side.BOTH));
        outbox.sweep();
        assertMoney(1, 90);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "店")
    void shouldMakeOneStepOfARefundInShares(final String scope) {
        use(scope);
        wallets.pay("A", user, share(shop, 90), share(fees, 10));
        commit(() -> wallets.refund("R", "A", user, share(fees, 1), share(shop, 30)));
        assertMoney(31, 60);
        assertTrue(wallets.refund("R", "A", user, share(fees, 1), share(shop, 30)).isRepeat());
        assertThrows(NumberReusedException.class, () -> wallets.refund("R", "A", user, share(fees, 2), share(shop, 29)));
        assertEquals(100, wallets.execute(OrderCommand.failRefund("A", "R")).kept());
        assertMoney(0, 90);
        assertEquals(73, wallets.execute(OrderCommand.dispute("A", "D").amount(20).fee(7, fees.accountId())).kept());
        assertEquals(72 - (1L << 39), wallets.execute(OrderCommand.dispute("A", "E").amount(1).fee(1L << 39, fees.accountId())).kept());
    }

    @Test
    void shouldMakeACallOnlyIfItsTransactionCommits() {
        use("店");
        final OrderCommand room = OrderCommand.pay("房", 60).payer(user.accountId(), 60).payee(shop.accountId(), 60).rule("tenth")
            .authorize(0).metadata(Map.of("guest", "李"));
        OutboxTest.rollBack(transaction, () -> {
            assertEquals(List.of(60L, 60L), List.of(wallets.execute(room).reserved(), wallets.execute(room).reserved()));
            ledger.assertAvailable(user.accountId(), 40);
            assertThrows(IllegalStateException.class, () -> wallets.execute(OrderCommand.capture("房", "C")));
            assertThrows(OutcomeUnknownException.class, () -> wallets.findOrder("房"));
        });
        assertEquals(Optional.empty(), wallets.findOrder("房"));
        commit(() -> wallets.execute(room));
        assertEquals(60, wallets.execute(room).reserved());
        commit(() -> assertEquals(1,
            assertThrows(WalletDeclinedException.class, () -> wallets.execute(OrderCommand.raise("房", "N", 41))).nextAttempt()));
        commit(() -> wallets.execute(OrderCommand.raise("房", "N", 40)));
        commit(() -> wallets.execute(OrderCommand.capture("房", "C")));
        assertMoney(0, 90);
        ledger.client().execute(OrderCommand.cancel("房").scope("店"));
        commit(() -> wallets.execute(OrderCommand.failCancellation("房"))); // delivers the row of the capture again
        commit(() -> {
            wallets.execute(OrderCommand.cancel("房").attempt(2));
            ledger.assertAvailable(shop.accountId(), 0);
            ledger.assertAvailable(fees.accountId(), 0);
        });
        assertMoney(100, 0);
    }

    @Test
    void shouldMakeACommittedCallOnceWhicheverAnswerIsLost() {
        use("a");
        for (int lost = 1; lost <= 12; lost++) {
            final OrderCommand call = OrderCommand.pay("A" + lost, user.accountId(), shop.accountId(), 1);
            loseAnswer(lost);
            try {
                commit(() -> wallets.execute(call));
            } catch (final OutcomeUnknownException e) {
                loseAnswer(0);
                outbox.sweep();
                ledger.assertAvailable(user.accountId(), 101L - lost);
                commit(() -> wallets.execute(call));
            }
            loseAnswer(0);
            outbox.sweep();
            assertMoney(100L - lost, lost);
        }
    }

    private void use(final String scope) {
        wallets = new LedgerWallets(network.client, outbox, counters, null, scope == null ? Scope.NONE : new Scope(scope, "free"));
    }

    private void commit(final Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }
}

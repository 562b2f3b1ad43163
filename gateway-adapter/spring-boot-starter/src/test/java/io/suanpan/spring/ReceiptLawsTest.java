package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderState;
import io.suanpan.client.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Two laws, for all pairs of some calls: success means that it happens, and a repeat moves nothing. */
class ReceiptLawsTest extends WalletFixture {
    private final HikariDataSource pool = pool(h2());
    private final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    private Outbox outbox;

    @BeforeEach
    void openOutbox() {
        final AtomicLong nowMs = new AtomicLong();
        outbox = new Outbox(network.client, pool, new SuanpanProperties(), counters, () -> nowMs.addAndGet(Outbox.RETRY_MS));
        ledger.client().execute(Command.setRule("free"));
        wallets.credit("more", user, Amount.minor(1_000_000));
        use(null);
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    /** Each call changes the user's money by its own amount. The first is committed, and not delivered when the second comes. */
    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "a")
    void shouldMoveTheMoneyOfBothCallsThatSucceedWithOneNumber(final String scope) {
        use(scope);
        final Map<Long, Consumer<String>> calls = new TreeMap<>(Map.of(-1L, n -> pay(n, 1),
            2L, n -> wallets.credit(n, user, Amount.minor(2)), -4L, n -> wallets.takeFrozen(n, user, Amount.minor(4)),
            -8L, n -> wallets.execute(order(n, 8)), 16L, n -> wallets.refund(n, "A" + n, user, share(shop, 16)),
            32L, n -> wallets.refundAll(n, "B" + n, user),
            64L, n -> wallets.execute(OrderCommand.refund("C" + n, n))));
        calls.forEach((one, first) -> calls.forEach((other, second) -> {
            for (final boolean isTogether : one.equals(other) ? List.<Boolean>of() : List.of(true, false)) {
                final String number = one + " " + other + " " + isTogether;
                Map.of("A", 16, "B", 32, "C", 64).forEach((payment, amount) -> pay(payment + number, amount));
                wallets.freeze(number, user, Amount.minor(4));
                final AtomicLong expected = new AtomicLong(money() + one);
                final Runnable next = () -> expected.addAndGet(succeeds(() -> second.accept(number)) ? other : 0);
                if (isTogether) {
                    commit(() -> {
                        first.accept(number);
                        next.run();
                    });
                } else {
                    commitWithoutDelivery(() -> first.accept(number));
                    commit(next);
                }
                assertDelivered(number);
                assertEquals(expected.get(), money(), number);
            }
        }));
    }

    @Test
    void shouldKeepTheNumberOfAStuckRefundUntilItsRowIsDeleted() {
        pay("A", 10);
        pay("B", 10);
        commit(() -> {
            wallets.refund("R", "A", user, share(shop, 1));
            ledger.client().execute(Command.freeze(user.accountId(), Command.Side.BOTH));
        });
        outbox.sweep();
        assertEquals(List.of(1L, 1), List.of(counters.stuckRows, outbox.deliverAll().size()));
        assertThrows(OutcomeUnknownException.class, () -> commit(() -> wallets.refund("R", "B", user, share(shop, 1))));
        new JdbcTemplate(pool).update("DELETE FROM suanpan_outbox WHERE problem IS NOT NULL");
        ledger.client().execute(Command.unfreeze(user.accountId(), Command.Side.BOTH));
        assertDelivered("R");
        ledger.assertBalance(shop.accountId(), 20);
    }

    /** The commit takes almost as long as a reservation lasts. */
    @Test
    void shouldMakeEachCommittedCallOnAnAuthorization() {
        final Map<String, Function<String, OrderCommand>> calls = new TreeMap<>(Map.of("capture", n -> OrderCommand.capture(n, "S"),
            "part", n -> OrderCommand.capture(n, "S").amount(3).notFinal(), "fact", n -> OrderCommand.capture(n, "S").byChannel(),
            "raise", n -> OrderCommand.raise(n, "S", 1), "extend", n -> OrderCommand.raise(n, "S", 0).timeout(9_000),
            "reverse", n -> OrderCommand.reverseAuthorization(n, "S").amount(1), "fail", OrderCommand::fail,
            "cancel", OrderCommand::cancel));
        // Timeout of the authorization, and that of an increment after ten minutes.
        final List<List<Integer>> safe = List.of(List.of(0, 0), List.of(4_300, 0), List.of(700, 3_700));
        final List<List<Integer>> all = new ArrayList<>(safe);
        all.addAll(List.of(List.of(700, 0), List.of(4_000, 0), List.of(0, 60), List.of(9_000, 60)));
        calls.forEach((name, call) -> all.forEach(timeouts -> {
            final String number = name + timeouts;
            wallets.execute(order(number, 10).authorize(timeouts.get(0)));
            ledger.advance(Duration.ofMinutes(10));
            wallets.execute(OrderCommand.raise(number, "more", 1).timeout(timeouts.get(1)));
            final AtomicLong expected = new AtomicLong(money());
            final boolean isDone = succeeds(() -> commit(() -> {
                expected.addAndGet(-wallets.execute(call.apply(number)).captured());
                ledger.advance(Duration.ofMinutes(59));
            }));
            assertDelivered(number);
            assertEquals(expected.get(), money(), number);
            assertEquals(safe.contains(timeouts) || List.of("fact", "cancel").contains(name), isDone, number);
            wallets.execute(call.apply(number)); // a repeat, or else the way that the refusal names
        }));
    }

    @Test
    void shouldEndACaptureThatALongerOutageHasLeftWhenItIsBookedAsAFact() {
        wallets.execute(order("A", 10).authorize(4_000));
        commitWithoutDelivery(() -> wallets.execute(OrderCommand.capture("A", "C")));
        ledger.advance(Duration.ofHours(2));
        outbox.sweep();
        assertEquals(1, counters.stuckRows);
        ledger.client().execute(OrderCommand.capture("A", "C").byChannel());
        assertDelivered("A");
        ledger.assertBalance(shop.accountId(), 10);
    }

    @Test
    void shouldKeepEachOrderWhenAScopeIsAdded() {
        List.of(1L, 2L).forEach(id -> ledger.client().execute(Command.openAccount(id).ledger(156).code(1)));
        final Map<String, Consumer<String>> ways = Map.of("pay", n -> pay(n, 10), "execute", n -> wallets.execute(order(n, 10)),
            "commit", n -> commit(() -> wallets.execute(order(n, 10))), "authorize", n -> wallets.execute(order(n, 10).authorize(0)),
            "no wallet", n -> wallets.execute(OrderCommand.pay(n, 1, 2, 10)));
        final long before = money();
        ways.forEach((number, way) -> way.accept(number));
        ledger.client().execute(order("released execute", 10));
        ledger.client().execute(OrderCommand.pay("foreign", 1, fees.accountId(), 10));
        wallets.cancelPayment("cancelled");
        wallets.execute(OrderCommand.cancel("cancelled by a call"));

        use("a");
        ways.forEach((number, way) -> way.accept(number));
        assertTrue(pay("released execute", 10).isRepeat());
        assertEquals(before - 40, money());
        wallets.refund("R", "execute", user, share(shop, 1));
        for (final String number : List.of("pay", "execute", "commit", "authorize", "no wallet", "released execute")) {
            assertTrue(wallets.findPayment(number).isPresent(), number);
            wallets.cancelPayment(number);
            assertEquals(OrderState.CANCELLED, wallets.findOrder(number).orElseThrow().state(), number);
        }
        List.of("cancelled", "cancelled by a call").forEach(number -> assertDeclined(Reason.ALREADY_REVERSED, () -> pay(number, 10)));
        assertMoney(before, 0);
        assertEquals(Optional.empty(), wallets.findPayment("foreign"));
        wallets.cancelPayment("foreign");
        ledger.assertBalance(fees.accountId(), 10);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "a")
    void shouldGiveNoReceiptForAWithdrawalThatHasComeBack(final String scope) {
        use(scope);
        final Map<String, Function<String, OrderCommand>> ways = Map.of("refund", n -> OrderCommand.refund(n, "S"),
            "fact", n -> OrderCommand.refund(n, "S").byChannel(), "part", n -> OrderCommand.refund(n, "S").amount(1),
            "reverse", n -> OrderCommand.reverse(n, "S"), "reverse a part", n -> OrderCommand.reverse(n, "S").amount(1),
            "dispute", n -> OrderCommand.dispute(n, "S"), "cancel", OrderCommand::cancel);
        ways.forEach((number, back) -> {
            final List<Runnable> steps = List.of(() -> wallets.freeze(number, user, Amount.minor(40)),
                () -> wallets.takeFrozen(number, user, Amount.minor(40)));
            steps.forEach(this::commit);
            steps.forEach(Runnable::run);
            assertEquals(Reason.OK, ledger.client().execute(back.apply(number)).reason(), number);
            for (final Runnable step : steps) {
                assertThrows(WalletDeclinedException.class, step::run, number);
                assertThrows(WalletDeclinedException.class, () -> commit(step), number);
            }
            assertFalse(wallets.unfreeze(number, user, Amount.minor(wallets.balance(user).frozen())).isRepeat());
            assertThrows(WalletDeclinedException.class, steps.get(1)::run, number);
        });
    }

    @Test
    void shouldGiveNoReceiptForAWithdrawalWhoseReturnIsCommitted() {
        for (final String number : List.of("freeze", "take")) {
            final Runnable freeze = () -> wallets.freeze(number, user, Amount.minor(40));
            final Runnable take = () -> wallets.takeFrozen(number, user, Amount.minor(40));
            List.of(freeze, take).forEach(this::commit);
            commitWithoutDelivery(() -> wallets.execute(OrderCommand.refund(number, "S").byChannel()));
            assertDeclined(Reason.ALREADY_REVERSED, () -> commit("take".equals(number) ? take : freeze));
        }
    }

    private static boolean succeeds(final Runnable call) {
        try {
            call.run();
            return true;
        } catch (final NumberReusedException | IllegalStateException e) {
            return false;
        }
    }

    private void assertDelivered(final String story) {
        outbox.sweep();
        assertEquals(0, counters.outboxRows, story);
    }

    private long money() {
        final WalletBalance now = wallets.balance(user);
        return now.balance() + now.frozen();
    }

    private OrderCommand order(final String number, final long amount) {
        return OrderCommand.pay(number, user.accountId(), shop.accountId(), amount);
    }

    private void use(final String scope) {
        wallets = new LedgerWallets(network.client, outbox, counters, null, scope == null ? Scope.NONE : new Scope(scope, "free"));
    }

    /** Commits rows whose caller does not learn of the commit, as in a crash. */
    private void commitWithoutDelivery(final Runnable work) {
        commit(() -> {
            work.run();
            TransactionSynchronizationManager.clearSynchronization();
            TransactionSynchronizationManager.initSynchronization();
        });
    }

    private void commit(final Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }
}

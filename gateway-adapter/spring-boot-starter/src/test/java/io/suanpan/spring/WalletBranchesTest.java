package io.suanpan.spring;

import static io.suanpan.spring.WalletFixture.assertDeclined;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Wallet calls as branches. The test is the coordinator, so it decides the order of tries, confirms and cancels. */
class WalletBranchesTest extends WalletFixture implements Coordinator {
    private final ThreadLocal<String> xid = new ThreadLocal<>();
    private final Map<String, List<String>> enlisted = new ConcurrentHashMap<>();
    private final List<String> rolledBack = new ArrayList<>();
    private volatile Runnable afterEnlisting = () -> {};
    private Participant participant;

    @BeforeEach
    void join() {
        waitUpTo(Duration.ZERO);
    }

    @AfterEach
    void assertNoHoldIsLeft() {
        for (final Account account : ledger.client().execute(Account.readAll(user.accountId(), user.frozenAccountId(), shop.accountId(),
            fees.accountId(), user.outside().accountId()))) {
            assertEquals(0, account.debitsPending());
        }
    }

    @Override
    public String current() {
        return xid.get();
    }

    @Override
    public void run(final String name, final Runnable work) {
        tryOnly(name, work);
        commit(name);
    }

    @Override
    public void enlist(final String resource, final String branch) {
        enlisted.computeIfAbsent(current(), key -> new ArrayList<>()).add(branch);
        afterEnlisting.run();
    }

    @Override
    public void rollBack(final String transaction) {
        rolledBack.add(transaction);
    }

    @Override
    public void serve(final String resource, final Participant value) {
        participant = value;
    }

    @Test
    void shouldMoveTheMoneyOfEachOperationOnlyAtACommit() {
        ledger.client().execute(Command.setRule("tenth", Fee.to(fees.accountId(), 2).ratePpm(100_000)));
        final List<Runnable> calls = List.of(() -> wallets.credit("C", user, Amount.minor(900)),
            () -> wallets.debit("D", user, Amount.minor(50)), () -> wallets.refund("RD", "D", user, Amount.minor(20)),
            () -> wallets.pay("订单", user, share(shop, 90), share(fees, 10)),
            () -> wallets.refund("R", "订单", user, share(shop, 30), share(fees, 3)), () -> wallets.refundAll("RA", "订单", user),
            () -> wallets.payByRule("P", user, shop, Amount.minor(200), "tenth"),
            () -> wallets.refundWithFees("RP", "P", user, Amount.minor(100)), () -> wallets.freeze("W", user, Amount.minor(70)),
            () -> wallets.takeFrozen("W", user, Amount.minor(40)), () -> wallets.unfreeze("W", user, Amount.minor(30)));
        final List<Long> balances = new ArrayList<>();
        for (final Runnable call : calls) {
            final String before = money();
            tryOnly("undone", call);
            cancel("undone");
            assertEquals(before, money());
            run("done", () -> {
                call.run();
                call.run();
            });
            final String after = money();
            run("repeat", call);
            call.run();
            assertEquals(after, money());
            balances.add(wallets.balance(user).balance());
        }
        assertEquals(List.of(1_000L, 950L, 970L, 870L, 903L, 970L, 770L, 870L, 800L, 800L, 830L), balances);
        assertMoney(830, 90);
        assertEquals(0, wallets.balance(user).frozen());
        assertEquals(List.of("unfreeze 30", "freeze -70", "refund 100", "pay -200"),
            wallets.statement(user, 0, 4).lines().stream().map(line -> line.operation() + " " + line.amount()).toList());
    }

    @Test
    void shouldHoldAndCaptureAlsoAfterAYearAndAFreeze() {
        final Receipt[] receipt = new Receipt[1];
        tryOnly("A", () -> receipt[0] = pay("1", 60));
        assertEquals(40, receipt[0].balance());
        ledger.assertBalance(user.accountId(), 100);
        ledger.advance(Duration.ofDays(366));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("2", 41));
        ledger.client().execute(Command.freeze(user.accountId(), Command.Side.BOTH));
        commit("A");
        assertEquals("capture", ledger.client().execute(Transfer.read(receipt[0].id())).kind());
        assertMoney(40, 60);
    }

    @Test
    void shouldRefuseATryAfterItsCancelOrConfirm() {
        for (final boolean commits : new boolean[] {false, true}) {
            afterEnlisting = commits ? () -> commit("A") : () -> cancel("A");
            assertTrue(
                assertThrows(IllegalStateException.class, () -> tryOnly("A", () -> pay("1", 60))).getMessage().contains("has ended"));
            assertMoney(100, 0);
        }
        afterEnlisting = () -> {};
        run("B", () -> assertFalse(pay("1", 60).isRepeat()));
        assertMoney(40, 60);
    }

    @Test
    void shouldNotLetALateTryOrCancelHarmTheNextTransaction() throws IOException {
        afterEnlisting = () -> network.delaysWrites = true;
        assertThrows(OutcomeUnknownException.class, () -> tryOnly("A", () -> pay("1", 30)));
        afterEnlisting = () -> {};
        network.delaysWrites = false;
        final String first = enlisted.get("A").get(0);
        cancel("A");
        network.deliverLate();
        assertMoney(100, 0);
        tryOnly("B", () -> pay("1", 30));
        participant.cancel(first);
        commit("B");
        assertMoney(70, 30);
    }

    @Test
    void shouldLetTransactionsWithOneNumberTakeTurns() {
        for (final long amount : new long[] {60, 30}) { // with and without money for a second hold
            cancel("B");
            afterEnlisting = () -> { // B overtakes A between its search and its try
                afterEnlisting = () -> {};
                tryOnly("B", () -> pay("1", amount));
                xid.set("A");
            };
            assertThrows(OutcomeUnknownException.class, () -> tryOnly("A", () -> pay("1", amount)));
        }
        assertThrows(OutcomeUnknownException.class, () -> tryOnly("C", () -> pay("1", 31)));
        assertThrows(OutcomeUnknownException.class, () -> wallets.resolvePayment("1"));
        assertThrows(IllegalStateException.class, () -> tryOnly("B", () -> pay("1", 31)));
        commit("A");
        ledger.assertAvailable(user.accountId(), 70);
        cancel("B");
        assertEquals(Optional.empty(), wallets.resolvePayment("1"));
        run("C", () -> assertFalse(pay("1", 31).isRepeat()));
        assertThrows(NumberReusedException.class, () -> tryOnly("D", () -> pay("1", 30)));
        assertMoney(69, 31);
    }

    @Test
    void shouldLetExactlyOneOfManyCommitsPay() throws Exception {
        waitUpTo(Duration.ofMinutes(5));
        final AtomicInteger first = new AtomicInteger();
        final AtomicInteger rollbacks = new AtomicInteger(3);
        concurrently(8, () -> {
            final String name = UUID.randomUUID().toString();
            final boolean[] isNew = new boolean[1];
            tryOnly(name, () -> isNew[0] = !pay("1", 60).isRepeat());
            if (rollbacks.getAndDecrement() > 0) {
                cancel(name);
            } else {
                first.addAndGet(isNew[0] ? 1 : 0);
                commit(name);
            }
            return null;
        });
        assertEquals(1, first.get());
        assertMoney(40, 60);
    }

    @Test
    void shouldLetRefundsAndWithdrawalsTakeTurns() {
        wallets.credit("more", shop, Amount.minor(100));
        pay("1", 30);
        pay("2", 30);
        wallets.freeze("W", user, Amount.minor(10));
        wallets.freeze("X", user, Amount.minor(10));
        tryOnly("A", () -> {
            wallets.refund("R", "1", user, share(shop, 20));
            wallets.takeFrozen("W", user, Amount.minor(10));
        });
        final Runnable second = () -> wallets.refund("S", "1", user, share(shop, 20));
        final Runnable back = () -> wallets.unfreeze("W", user, Amount.minor(10));
        for (final Runnable call : List.<Runnable>of(second, back, () -> wallets.refund("R", "2", user, share(shop, 20)))) {
            assertThrows(OutcomeUnknownException.class, () -> tryOnly("B", call));
        }
        commit("A");
        assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> tryOnly("B", second));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> tryOnly("B", back));
        commit("B");
        assertMoney(40, 140);
    }

    @Test
    void shouldLetATopUpAndAPaymentOfOneScopedOrderTakeTurns() {
        wallets = new LedgerWallets(network.client, null, counters, (WalletBranches) participant, new Scope("a", null));
        tryOnly("A", () -> {
            wallets.credit("1", user, Amount.minor(5));
            assertTrue(wallets.credit("1", user, Amount.minor(5)).isRepeat());
            assertThrows(IllegalStateException.class, () -> pay("1", 10));
        });
        assertThrows(OutcomeUnknownException.class, () -> tryOnly("B", () -> pay("1", 10)));
        commit("A");
        assertThrows(NumberReusedException.class, () -> tryOnly("B", () -> pay("1", 10)));
        assertMoney(105, 0);
    }

    @Test
    void shouldGiveNoReceiptForAFreezeThatABranchUnfreezes() {
        final Runnable freeze = () -> wallets.freeze("W", user, Amount.minor(10));
        run("A", freeze);
        tryOnly("B", () -> wallets.unfreeze("W", user, Amount.minor(10)));
        assertThrows(OutcomeUnknownException.class, freeze::run);
        assertThrows(OutcomeUnknownException.class, () -> tryOnly("C", freeze));
        commit("B");
        assertDeclined(Reason.ALREADY_REVERSED, () -> tryOnly("C", freeze));
        assertMoney(100, 0);
    }

    @Test
    void shouldMoveNothingForADeclineThatTheApplicationCommits() {
        tryOnly("A", () -> assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.pay("1", user, share(shop, 90), share(fees, 20))));
        wallets.credit("more", user, Amount.minor(10));
        commit("A");
        assertMoney(110, 0);
        run("B", () -> wallets.pay("1", user, share(shop, 90), share(fees, 20)));
        assertMoney(0, 90);
    }

    @Test
    void shouldPayOnceWithSendersOutsideGlobalTransactions() {
        run("A", () -> pay("later", 10));
        assertEquals(Reason.BELONGS_TO_ORDER, send("later", 1, 10).reason());
        tryOnly("B", () -> pay("between", 10));
        assertEquals(Reason.OK, send("between", 1, 10).reason());
        commit("B");
        tryOnly("C", () -> pay("undone", 10));
        cancel("C");
        assertEquals(Reason.OK, send("undone", 1, 10).reason());
        assertEquals(Reason.EXCEEDS_CREDITS, send("declined", 1, 1_000).reason());
        run("D", () -> pay("declined", 10));
        assertEquals(Reason.BELONGS_TO_ORDER, send("declined", 2, 10).reason());
        assertMoney(60, 40);
    }

    @Test
    void shouldKeepTheHoldWhileACommittedCallCannotBeMade() {
        pay("1", 50);
        tryOnly("A", () -> wallets.refund("R", "1", user, share(shop, 20)));
        ledger.client().execute(Command.freeze(shop.accountId(), Command.Side.DEBIT));
        assertTrue(assertThrows(IllegalStateException.class, () -> commit("A")).getMessage().contains("debit_account_frozen"));
        ledger.assertAvailable(shop.accountId(), 30);
        assertEquals(1, counters.stuckConfirms.sum());
        ledger.client().execute(Command.unfreeze(shop.accountId(), Command.Side.DEBIT));
        commit("A");

        tryOnly("B", () -> pay("2", 10));
        pay("2", 5);
        final String problem = assertThrows(IllegalStateException.class, () -> commit("B")).getMessage();
        ledger.client().execute(Command.reverse(UUID.fromString(problem.substring(problem.lastIndexOf(' ') + 1))).id(UUID.randomUUID()));
        commit("B");
        assertMoney(65, 35);
    }

    @Test
    void shouldPayOnceWhicheverAnswerIsLost() {
        for (int lost = 1; lost <= 30; lost++) {
            final String number = "order " + lost;
            loseAnswer(lost);
            tryOnly("A", () -> untilKnown(() -> wallets.pay(number, user, share(shop, 2), share(fees, 1))));
            untilKnown(() -> commit("A"));
            network.losesAnswer = () -> false;
            assertMoney(100 - 3L * lost, 2L * lost);
        }
        assertTrue(network.lost.get() > 5 && network.lost.get() < 30, "the loop must pass the last answer, and has lost " + network.lost);
    }

    @Test
    void shouldCancelWhenTheDatabaseTransactionRollsBack() {
        final TransactionTemplate local = new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource(h2())));
        run("A", () -> local.executeWithoutResult(status -> {
            pay("1", 10);
            status.setRollbackOnly();
        }));
        assertMoney(100, 0);
        assertEquals(List.of(), rolledBack);
        tryOnly("B", () -> local.executeWithoutResult(status -> {
            pay("1", 10);
            status.setRollbackOnly();
            network.delaysWrites = true;
        }));
        network.delaysWrites = false;
        assertEquals(List.of("B"), rolledBack);
        cancel("B");
        run("C", () -> local.executeWithoutResult(status -> pay("1", 10)));
        assertMoney(90, 10);
    }

    @Test
    void shouldRollBackGloballyWhenTheClientIsClosedBeforeTheDatabaseRollsBack() {
        final TransactionTemplate local = new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource(h2())));
        tryOnly("A", () -> local.executeWithoutResult(status -> {
            pay("1", 10);
            status.setRollbackOnly();
            network.client.close();
        }));
        assertEquals(List.of("A"), rolledBack);
        WalletBranches.serve(ledger.client(), this, WalletBranches.RESOURCE, Duration.ZERO, counters, movement -> {});
        cancel("A");
        ledger.assertAvailable(user.accountId(), 100);
    }

    @Test
    void shouldRaiseTheAlarmForAConfirmWhoseHoldIsGone() {
        run("paid", () -> pay("1", 10));
        run("declined", () -> assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("2", 100)));
        assertEquals(0, counters.lostConfirms.sum());
        tryOnly("A", () -> pay("3", 10));
        final String branch = enlisted.get("A").get(0);
        final String hold = branch.substring(0, branch.indexOf('\n'));
        ledger.client().execute(Command.release(UUID.fromString(hold)).id(UUID.randomUUID()));
        participant.confirm(branch);
        participant.confirm(branch.replace(hold, UUID.randomUUID().toString())); // as after a restore
        assertEquals(2, counters.lostConfirms.sum());
        assertMoney(90, 10);
    }

    @Test
    void shouldPayNothingThatASavepointHasRolledBack() {
        try (HikariDataSource pool = pool(h2())) {
            wallets = new LedgerWallets(network.client, new Outbox(network.client, pool, new SuanpanProperties(), counters, () -> 0),
                counters, (WalletBranches) participant);
            final TransactionTemplate nested = new TransactionTemplate(new DataSourceTransactionManager(pool));
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            run("A", () -> nested.executeWithoutResult(status -> {
                OutboxTest.rollBack(nested, () -> pay("undone", 1));
                OutboxTest.rollBack(nested, () -> pay("again", 2));
                assertFalse(pay("again", 2).isRepeat());
                nested.executeWithoutResult(inner -> pay("kept", 4));
                OutboxTest.rollBack(nested, () -> assertTrue(pay("kept", 4).isRepeat()));
            }));
            assertMoney(94, 6);
            assertEquals(0, counters.lostConfirms.sum());
            assertEquals(List.of(), new JdbcTemplate(pool).queryForList("SELECT id FROM suanpan_outbox"));
        }
    }

    @Test
    void shouldMakeAnOrderWithAFeeOnTop() {
        ledger.client().execute(Command.setRule("top", Fee.to(fees.accountId(), 2).fixed(5).onTop()));
        tryOnly("A", () -> wallets.payByRule("1", user, shop, Amount.minor(95), "top"));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("2", 1));
        assertThrows(OutcomeUnknownException.class, () -> wallets.findPayment("1"));
        assertThrows(OutcomeUnknownException.class, () -> wallets.cancelPayment("1"));
        commit("A");
        assertMoney(0, 95);
        assertEquals(OrderEvent.Kind.PAYMENT, ledger.client().execute(Transfer.read(wallets.resolvePayment("1").orElseThrow())).step());
        wallets.cancelPayment("1");
        run("B", () -> assertDeclined(Reason.ALREADY_REVERSED, () -> wallets.payByRule("1", user, shop, Amount.minor(95), "top")));
        assertMoney(100, 0);
    }

    private void waitUpTo(final Duration patience) {
        wallets = new LedgerWallets(network.client, null, counters,
            WalletBranches.serve(network.client, this, WalletBranches.RESOURCE, patience, counters, movement -> {}));
    }

    private void tryOnly(final String name, final Runnable work) {
        xid.set(name);
        try {
            work.run();
        } finally {
            xid.remove();
        }
    }

    /** Confirms each branch twice, as a coordinator may. */
    private void commit(final String name) {
        final List<String> branches = enlisted.getOrDefault(name, List.of());
        branches.forEach(participant::confirm);
        branches.forEach(participant::confirm);
        enlisted.remove(name);
    }

    private void cancel(final String name) {
        final List<String> branches = enlisted.getOrDefault(name, List.of());
        branches.forEach(participant::cancel);
        branches.forEach(participant::cancel);
        enlisted.remove(name);
    }

    private static void untilKnown(final Runnable call) {
        try {
            call.run();
        } catch (final OutcomeUnknownException e) {
            call.run();
        }
    }

    private Outcome send(final String number, final int attempt, final long amount) {
        return ledger.client().execute(Command.transfer().reference(number).attempt(attempt).debitAccountId(user.accountId())
            .creditAccountId(shop.accountId()).amount(amount).ledger(156).code(1));
    }

    private String money() {
        return List.of(user, shop, fees).stream().map(wallets::balance)
            .map(has -> has.balance() + "/" + has.available() + "/" + has.frozen())
            .toList().toString();
    }
}

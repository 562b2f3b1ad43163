package io.suanpan.tcp;

import static io.suanpan.tcp.Bank.CHANNEL;
import static io.suanpan.tcp.Bank.CNY;
import static io.suanpan.tcp.Bank.MERCHANT;
import static io.suanpan.tcp.Bank.WALLET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.Order;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Orders between two ledgers, with a coordinator in memory. Bob and Erin are in cluster 1, Alice and the shop in cluster 2. */
class ClustersTest {
    private static final long FEES = 40010001;
    private static final long FUNDS = 100_000;
    private static final long BRIDGE_TO_2 = 4_000_000_000_000_156_002L;

    private final Bank one = new Bank(20_000);
    private final Bank two = new Bank(20_000);
    private final List<SuanpanClient> clients = List.of(one.client, two.client);
    private final StubCoordinator coordinator = new StubCoordinator();
    private Clusters clusters;

    @BeforeEach
    void create() {
        Clusters.create(clients);
        clusters = Clusters.of(coordinator, clients).within(Duration.ofMinutes(1));
        for (final SuanpanClient client : clients) {
            client.execute(Command.openAccount(FEES).ledger(CNY).code(4001).debitsMustNotExceedCredits());
            client.execute(Command.setRule("standard", Fee.to(FEES, 2).ratePpm(6_000)));
            client.execute(Bank.pay(CHANNEL, WALLET, FUNDS).reference("funds"));
        }
    }

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    @Test
    void shouldRouteAsTheManualSays() throws IOException {
        final List<String[]> rows = Files.readAllLines(Path.of("../../docs/integrate/several-clusters.md")).stream()
            .filter(line -> line.matches("\\| `.*` \\| `[0-9a-f]{8}` \\|.*")).map(line -> line.split("[|` ]+", -1)).toList();
        assertEquals(5, rows.size());
        rows.forEach(row -> assertEquals(List.of(row[3], row[4], row[5]),
            IntStream.of(2, 3, 8).mapToObj(count -> Integer.toString(Clusters.route(row[1], count))).toList(), row[1]));
    }

    @Test
    void shouldRefuseAWrongList() {
        try (Bank three = new Bank(1_000); Bank four = new Bank(1_000)) {
            assertRefused("entry 1 of 2 in the list is cluster 2 of 2", () -> Clusters.of(coordinator, List.of(two.client, one.client)));
            assertRefused("is cluster 1 of 2", () -> Clusters.of(coordinator, List.of(one.client, two.client, three.client)));
            assertRefused("belongs to no set", () -> Clusters.of(coordinator, List.of(one.client, three.client)));
            assertRefused("is cluster 1 of 2", () -> Clusters.create(List.of(one.client, two.client, three.client)));
            assertRefused("the same cluster", () -> Clusters.create(List.of(three.client, three.client)));
            assertRefused("this is cluster 2 of 2", () -> Clusters.requireAlone(two.client));
            Clusters.requireAlone(three.client);
            Clusters.create(List.of(three.client, four.client));
            Clusters.create(List.of(three.client, four.client));
            assertRefused("another set", () -> Clusters.of(coordinator, List.of(one.client, four.client)));
        }
    }

    @Test
    void shouldPayAndRefundInsideAClusterWithoutTheCoordinator() {
        coordinator.isDown = true;
        assertEquals(Reason.EXCEEDS_CREDITS, reason(local("A", FUNDS + 1)));
        assertEquals(Reason.OK, reason(local("A", 10_000).rule("standard")));
        assertEquals(Reason.EXISTS, reason(local("A", 10_000).rule("standard")));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_AMOUNT, reason(local("A", 9_000).rule("standard")));
        assertEquals(Reason.OK, reason(refund("R", "A").amount(5_000)));
        assertEquals(Reason.EXISTS, reason(refund("R", "A").amount(5_000)));
        assertEquals(List.of(95_000L, 4_970L, 30L), balances(one));
        assertEquals(Outcome.Status.NOT_APPLIED, clusters.execute(crossing("B", 1)).status());
        assertEquals(0, coordinator.branches.get());
    }

    @Test
    void shouldPayOnceForANumberWhoeverSendsIt() {
        assertEquals(Reason.OK, reason(crossing("订单-1", 10_000).rule("standard")));
        assertEquals(Reason.EXISTS, reason(crossing("订单-1", 10_000).rule("standard")));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_FLAGS, reason(crossing("订单-1", 10_001).rule("standard")));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_FLAGS, reason(local("订单-1", 10_000)));
        assertEquals(Outcome.Status.DECLINED, one.client.execute(Bank.pay(WALLET, MERCHANT, 1).reference("订单-1")).status());
        one.client.execute(Bank.pay(WALLET, CHANNEL, 1_000).reference("plain"));
        assertEquals(Outcome.Status.DECLINED, clusters.execute(crossing("plain", 1_000)).status());
        assertEquals(Outcome.Status.DECLINED, clusters.execute(crossing("plain", 1_000)).status());
        assertEquals(List.of(89_000L, 0L, 0L), balances(one));
        assertEquals(List.of(FUNDS, 9_940L, 60L), balances(two));
        assertAtRest(10_000, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCoverAFeeThatItsReceiverHasWithdrawn(final boolean cancels) {
        two.client.execute(Command.setRule("agent", Fee.to(FEES, 2).ratePpm(10_000).coveredBy(WALLET)));
        assertEquals(Reason.OK, reason(crossing("A", 10_000).rule("agent")));
        two.client.execute(Bank.pay(FEES, CHANNEL, 70).reference("withdrawal"));
        if (cancels) {
            assertEquals(Reason.OK, clusters.cancel("A", 1).reason());
        } else {
            coordinator.tryOnly(() -> assertEquals(Reason.OK, reason(refund("R", "A")))).forEach(coordinator.participant::confirm);
        }

        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
        assertEquals(List.of(FUNDS - 70, 0L, 0L), balances(two));
        assertAtRest(10_000, 10_000);
    }

    @Test
    void shouldNameTheOrderOfWhichAClusterHasLostItsSide() {
        try (Bank restored = new Bank(1_000)) {
            final Account place = two.client.execute(Account.read(4_000_000_000_000_000_000L));
            restored.client.execute(Command.openAccount(place.id()).ledger(place.ledger()).code(place.code())
                .userData128(place.userData128()).userData64(place.userData64()).userData32(place.userData32()));
            final List<SuanpanClient> after = List.of(one.client, restored.client);
            assertEquals(Reason.OK, reason(crossing("lost", 700)));
            assertEquals(Reason.OK, Clusters.of(coordinator, after).execute(crossing("kept", 800)).reason());

            assertEquals(List.of("700 1 2"), BridgeReport.read(after).oneSided().stream()
                .map(side -> side.posting().amount() + " " + side.cluster() + ' ' + side.lacking()).toList());
        }
    }

    @Test
    void shouldLeaveNothingOfADeclineAndPayTheNumberLater() {
        final Outcome poor = clusters.execute(crossing("A", FUNDS + 1));
        assertEquals(List.of(Reason.EXCEEDS_CREDITS, FUNDS), List.of(poor.reason(), poor.available()));
        assertEquals(Reason.RULE_NOT_FOUND, reason(crossing("A", 1).rule("none")));
        two.client.execute(Command.freeze(MERCHANT, Command.Side.CREDIT));
        assertEquals(Reason.CREDIT_ACCOUNT_FROZEN, reason(crossing("A", 500)));
        // The application ignores the decline, and commits.
        coordinator.tryOnly(() -> assertEquals(Reason.CREDIT_ACCOUNT_FROZEN, reason(crossing("A", 500))))
            .forEach(coordinator.participant::confirm);
        assertAtRest(0, 0);
        two.client.execute(Command.unfreeze(MERCHANT, Command.Side.CREDIT));
        assertEquals(Reason.OK, reason(crossing("A", 600)));
        assertEquals(Reason.EXISTS, reason(crossing("A", 600)));
        assertEquals(Reason.OK, reason(refund("R", "A")));
        assertAtRest(600, 600);
    }

    @Test
    void shouldListAnOrderUnderWayAndFollowItsGlobalTransaction() {
        final List<String> undecided = coordinator.tryOnly(() -> {
            assertEquals(Reason.OK, reason(crossing("A", 700)));
            assertEquals(Reason.EXISTS, reason(crossing("A", 700)));
            assertEquals(Reason.OK, reason(local("B", 50).rule("standard")));
        });
        assertEquals(Outcome.Status.UNKNOWN, clusters.within(Duration.ZERO).execute(crossing("A", 700)).status());
        final BridgeReport.Pending pending = BridgeReport.read(clients).underWay().get(0);
        assertEquals(List.of(1, 2, 700L, false),
            List.of(pending.from(), pending.to(), pending.amount(), pending.isHalfPosted()));
        undecided.forEach(coordinator.participant::cancel);
        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
        assertAtRest(0, 0);

        final List<String> second = coordinator.tryOnly(() -> List.of(crossing("A", 700), local("B", 1_000).rule("standard"))
            .forEach(order -> assertEquals(Reason.OK, reason(order))));
        undecided.forEach(coordinator.participant::cancel);
        second.forEach(coordinator.participant::confirm);
        second.forEach(coordinator.participant::confirm);
        assertEquals(Reason.EXISTS, reason(local("B", 1_000).rule("standard")));
        assertEquals(List.of(98_300L, 994L, 6L), balances(one));
        assertAtRest(700, 0);
    }

    @Test
    void shouldRefuseATryAfterItsCancel() {
        coordinator.cancelsAtOnce = true;
        assertEquals(Outcome.Status.UNKNOWN, clusters.within(Duration.ZERO).execute(crossing("A", 700)).status());
        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
        coordinator.cancelsAtOnce = false;
        assertEquals(Reason.OK, reason(crossing("A", 700)));
        assertAtRest(700, 0);
    }

    @Test
    void shouldFailOneConfirmWhoseHoldsAreGone() {
        final String branch = coordinator.tryOnly(() -> reason(crossing("A", 500))).get(0);
        coordinator.participant.cancel(branch);
        final String lost = branch.replaceAll("\t[0-9a-f]{8}-", "\t00000000-"); // ids that no cluster knows, as after a restore
        assertRefused("a hold is gone", () -> coordinator.participant.confirm(lost));
        coordinator.participant.confirm(lost);
        assertAtRest(0, 0);
    }

    @Test
    void shouldFinishACommitThatALedgerHasDeclinedMeanwhile() {
        final String branch = coordinator.tryOnly(() -> reason(crossing("A", 10_000).rule("standard"))).get(0);
        two.client.execute(Command.freeze(FEES, Command.Side.CREDIT));
        assertRefused("cluster 2 declines it: credit_account_frozen", () -> coordinator.participant.confirm(branch));
        two.client.execute(Command.unfreeze(FEES, Command.Side.CREDIT));
        one.client.execute(Command.hold().debitAccountId(WALLET).creditAccountId(CHANNEL).ledger(CNY).code(1).id(77)
            .flags(Flag.CLOSING_DEBIT));
        assertRefused("cluster 1 declines it: debit_account_closed", () -> coordinator.participant.confirm(branch));
        final BridgeReport half = BridgeReport.read(clients);
        assertTrue(half.mirrors() && half.underWay().get(0).isHalfPosted());
        one.client.execute(Command.release(DerivedIds.of(77)).id(78));
        coordinator.participant.confirm(branch);
        assertEquals(Reason.OK, reason(refund("R", "A")));
        assertEquals(List.of(FUNDS, 0L, 0L), balances(two));
        assertAtRest(10_000, 10_000);
    }

    @Test
    void shouldNotReleaseThePayerWhenThePayeesClusterHasForgottenItsCapture() {
        final String branch = coordinator.tryOnly(() -> reason(crossing("A", 500))).get(0);
        one.client.execute(Command.hold().debitAccountId(WALLET).creditAccountId(CHANNEL).ledger(CNY).code(1).id(77)
            .flags(Flag.CLOSING_DEBIT));
        assertRefused("cluster 1 declines it", () -> coordinator.participant.confirm(branch));
        letTwoForget();
        assertRefused("may have forgotten its part", () -> coordinator.participant.confirm(branch));
        assertEquals(500, one.client.execute(Account.read(WALLET)).debitsPending());
    }

    @Test
    void shouldCompareABridgeWhoseRowsAreForgotten() {
        reason(crossing("A", 500));
        letTwoForget();
        assertAtRest(500, 0);
    }

    private void letTwoForget() {
        for (int round = 0; round < 5; round++) {
            final Batch batch = new Batch();
            for (int i = 1; i <= 5_000; i++) {
                batch.add(Bank.pay(CHANNEL, WALLET, 0).id(5_000L * round + i));
            }
            two.client.execute(batch);
        }
    }

    @Test
    void shouldRefundWithFeesAndNeverMoreThanWasPaid() {
        assertEquals(Reason.ORIGINAL_NOT_FOUND, reason(refund("R1", "A")));
        reason(crossing("A", 10_000).rule("standard"));
        coordinator.tryOnly(() -> reason(refund("R1", "A").amount(3_333))).forEach(coordinator.participant::cancel);
        assertEquals(Reason.OK, reason(refund("R1", "A").amount(3_333)));
        assertEquals(Reason.EXISTS, reason(refund("R1", "A").amount(3_333)));
        assertEquals(Reason.EXISTS_WITH_DIFFERENT_FLAGS, reason(refund("R1", "A").amount(1)));
        assertEquals(List.of(FUNDS, 9_940L - 3_333 + 19, 41L), balances(two));
        assertEquals(Reason.EXCEEDS_ORIGINAL_AMOUNT, reason(refund("R2", "A").amount(6_668)));
        assertEquals(Reason.ORIGINAL_NOT_FOUND, reason(Order.refund("R2", "A").payer("erin", MERCHANT)));
        assertEquals(Reason.OK, reason(refund("R2", "A")));
        assertEquals(Reason.EXISTS, reason(refund("R2", "A")));
        assertEquals(Reason.EXCEEDS_ORIGINAL_AMOUNT, reason(refund("R3", "A")));
        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
        assertEquals(List.of(FUNDS, 0L, 0L), balances(two));
        assertAtRest(10_000, 10_000);
    }

    @Test
    void shouldPayAndRefundSeveralPayees() {
        assertEquals(Reason.OK, reason(crossing("A", 900).payee("bob", FEES, 10).payee("alice", WALLET, 90)));
        assertEquals(Reason.OK, reason(refund("R1", "A").payee("alice", WALLET, 40).payee("bob", FEES, 4)));
        assertEquals(Reason.OK, reason(refund("R2", "A").payee("bob", FEES, 1)));
        assertEquals(List.of(FUNDS - 955, 0L, 5L), balances(one));
        assertEquals(List.of(FUNDS + 50, 900L, 0L), balances(two));
        assertEquals(Reason.OK, reason(refund("R3", "A")));
        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
        assertAtRest(990, 990);
    }

    @Test
    void shouldPayOnceAndMirrorExactlyWhileThreadsRace() {
        final int orders = 25;
        one.client.execute(Bank.pay(CHANNEL, WALLET, orders * 1_000).reference("more"));
        final CompletableFuture<Void> load = inThreads(thread -> IntStream.range(0, orders).forEach(i -> {
            assertEquals(Outcome.Status.SUCCEEDED, clusters.execute(crossing("A" + i, 1_000).rule("standard")).status());
            final Reason refunded = reason(refund("R" + thread + "-" + i, "A" + i).amount(400));
            assertTrue(refunded == Reason.OK || refunded == Reason.EXCEEDS_ORIGINAL_AMOUNT, refunded::toString);
        }));
        while (!load.isDone()) {
            assertTrue(BridgeReport.read(clients).mirrors());
        }
        load.join();
        assertAtRest(orders * 1_000, orders * 800);
        one.client.execute(Bank.pay(WALLET, BRIDGE_TO_2, 1).reference("by hand"));
        assertFalse(BridgeReport.read(clients).mirrors());
    }

    @Test
    void shouldReadACrossingAndItsRefunds() {
        assertEquals(Optional.empty(), clusters.readCrossing("A", 1));
        final List<String> undecided = coordinator.tryOnly(() -> reason(crossing("A", 900)));
        assertEquals("AUTHORIZED, paid 0, refunded 0", state("A"));
        assertEquals(Outcome.Status.UNKNOWN, clusters.within(Duration.ZERO).cancel("A", 1).status());
        undecided.forEach(coordinator.participant::cancel);
        assertEquals("DECLINED, paid 0, refunded 0", state("A"));
        reason(crossing("A", 900).payee("bob", FEES, 100));
        reason(crossing("B", 1));
        final List<String> refund = coordinator.tryOnly(() -> reason(refund("R", "A").payee("shop", MERCHANT, 50)));
        assertEquals("PAID, paid 1000, refunded 0", state("A"));
        assertThrows(UnansweredException.class, () -> clusters.findRefund("R", "A", 1));
        refund.forEach(coordinator.participant::confirm);
        assertEquals(Optional.of(clusters.execute(refund("S", "A").payee("bob", FEES, 5)).id()), clusters.findRefund("S", "A", 1));
        assertTrue(clusters.findRefund("R", "A", 1).isPresent());
        assertEquals(Optional.empty(), clusters.findRefund("R", "B", 1));
        assertEquals("PARTLY_REFUNDED, paid 1000, refunded 55", state("A"));
    }

    @Test
    void shouldCoverAWithdrawnFeeWhenItCancelsAPaymentInOneCluster() {
        one.client.execute(Command.setRule("agent", Fee.to(FEES, 2).ratePpm(10_000).coveredBy(CHANNEL)));
        assertEquals(Reason.OK, reason(local("A", 10_000).rule("agent")));
        one.client.execute(Bank.pay(FEES, CHANNEL, 70).reference("withdrawal"));

        assertEquals(Reason.OK, clusters.cancel("A", 1).reason());
        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
    }

    @Test
    void shouldCancelForEverInEachStateWithAllFees() {
        two.client.execute(Command.setRule("kept", Fee.to(FEES, 2).fixed(10).kept(), Fee.to(WALLET, 2).shareOf(1).fixed(3)));
        final List<String> numbers = List.of("new", "rolled back", "local", "local later", "paid", "part", "only fees", "nothing");
        final Function<String, Order> order = number -> number.startsWith("local") ? local(number, 1_000).rule("standard")
            : crossing(number, 1_000).rule("nothing".equals(number) ? "standard" : "kept");
        coordinator.tryOnly(() -> List.of("rolled back", "local later").forEach(number -> reason(order.apply(number))))
            .forEach(coordinator.participant::cancel);
        numbers.stream().skip(2).forEach(number -> assertEquals(Reason.OK, reason(order.apply(number))));
        List.of(refund("1", "part").amount(995), refund("2", "only fees"), refund("3", "nothing"))
            .forEach(refund -> assertEquals(Reason.OK, reason(refund)));
        two.client.execute(Command.freeze(FEES, Command.Side.DEBIT));
        assertEquals(Reason.DEBIT_ACCOUNT_FROZEN, clusters.cancel("only fees", 1).reason());
        two.client.execute(Command.unfreeze(FEES, Command.Side.DEBIT));
        assertRefused("call it outside", () -> coordinator.tryOnly(() -> clusters.cancel("paid", 1)));

        final List<String> undecided = coordinator.tryOnly(() -> reason(refund("4", "local").amount(1)));
        assertEquals(Outcome.Status.UNKNOWN, clusters.within(Duration.ZERO).cancel("local", 1).status());
        undecided.forEach(coordinator.participant::confirm);

        for (final String number : List.of("only fees", "part", "paid", "nothing", "local", "local later", "rolled back", "new")) {
            assertEquals(Reason.OK, clusters.cancel(number, 1).reason(), number);
            assertEquals(Reason.EXISTS, clusters.cancel(number, 1).reason(), number);
            assertEquals(Reason.ALREADY_REVERSED, reason(order.apply(number)), number);
        }
        assertEquals("CANCELLED, paid 1000, refunded 1000", state("part"));
        assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
        assertEquals(List.of(FUNDS, 0L, 0L), balances(two));
        assertAtRest(4_000, 4_000);
    }

    @Test
    void shouldLeaveNoMoneyMovedWhileCancellationsRace() {
        for (int i = 0; i < 40; i++) {
            final String number = "A" + i;
            if (i % 2 == 0) {
                coordinator.tryOnly(() -> reason(crossing(number, 1))).forEach(coordinator.participant::cancel);
            }
            if (i % 3 == 0) {
                reason(crossing(number, 1_000));
            }
            inThreads(thread -> {
                if (thread < 2) {
                    reason(thread == 0 ? crossing(number, 1_000) : refund("R" + number, number).amount(400));
                } else {
                    final Outcome outcome = clusters.cancel(number, 1);
                    assertEquals(Outcome.Status.SUCCEEDED, outcome.status(), outcome::toString);
                }
            }).join();
            assertEquals(List.of(FUNDS, 0L, 0L), balances(one));
            assertEquals(List.of(FUNDS, 0L, 0L), balances(two));
        }
    }

    private String state(final String number) {
        return clusters.readCrossing(number, 1).orElseThrow().toString();
    }

    private static CompletableFuture<Void> inThreads(final IntConsumer work) {
        return CompletableFuture.allOf(IntStream.range(0, 4)
            .mapToObj(thread -> CompletableFuture.runAsync(() -> work.accept(thread), task -> new Thread(task).start()))
            .toArray(CompletableFuture<?>[]::new));
    }

    private static Order crossing(final String number, final long amount) {
        return Order.payment(number).ledger(CNY).code(1).payer("bob", WALLET).payee("shop", MERCHANT, amount);
    }

    private static Order local(final String number, final long amount) {
        return Order.payment(number).ledger(CNY).code(1).payer("bob", WALLET).payee("erin", MERCHANT, amount);
    }

    private static Order refund(final String number, final String payment) {
        return Order.refund(number, payment).payer("bob", WALLET);
    }

    private Reason reason(final Order order) {
        final Outcome outcome = clusters.execute(order);
        assertTrue(outcome.reason() != null, outcome::toString);
        return outcome.reason();
    }

    /** Balances of wallet, merchant and fees. None of them may have a hold. */
    private static List<Long> balances(final Bank bank) {
        final List<Account> accounts = bank.client.execute(Account.readAll(WALLET, MERCHANT, FEES));
        accounts.forEach(account -> assertEquals(0, account.debitsPending() + account.creditsPending()));
        return accounts.stream().map(account -> account.creditsPosted() - account.debitsPosted()).toList();
    }

    private void assertAtRest(final long there, final long back) {
        final BridgeReport report = BridgeReport.read(clients);
        assertEquals(List.of(), report.underWay());
        assertEquals(List.of(there, there, back, back),
            report.flows().stream().flatMap(flow -> List.of(flow.sent(), flow.received()).stream()).toList());
    }

    private static void assertRefused(final String part, final Runnable call) {
        final String message = assertThrows(IllegalStateException.class, call::run).getMessage();
        assertTrue(message.contains(part), message);
    }
}

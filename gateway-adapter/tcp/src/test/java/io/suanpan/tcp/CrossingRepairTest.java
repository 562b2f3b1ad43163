package io.suanpan.tcp;

import static io.suanpan.tcp.Bank.CHANNEL;
import static io.suanpan.tcp.Bank.CNY;
import static io.suanpan.tcp.Bank.MERCHANT;
import static io.suanpan.tcp.Bank.WALLET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.Order;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.engine.StubNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator releases holds of a committed crossing. Bob is in cluster 1, Alice in cluster 2, and the shop in cluster 3. */
class CrossingRepairTest {
    private static final long FEES = 40010001;
    private static final UUID CLOSING = DerivedIds.of(77);

    private final StubCoordinator coordinator = new StubCoordinator();
    /** Requests of the application that pass before the interruption. */
    private final AtomicInteger countdown = new AtomicInteger(-1);
    private final List<Bank> banks = Stream.generate(this::bank).limit(3).toList();
    private final List<SuanpanClient> clients = banks.stream().map(bank -> bank.client).toList();
    /** The operator has ports of its own, because a request of the application waits on the thread of its port. */
    private final List<TcpDoor> doors = new ArrayList<>();
    private final List<SuanpanClient> operators = new ArrayList<>();
    private volatile Runnable interruption;
    private Coordinator.Participant participant;
    private Clusters clusters;
    private int numbers;

    /** Record in a cluster, from 0. */
    private record Hold(int cluster, UUID id) {}

    @BeforeEach
    void create() throws IOException {
        Clusters.create(clients);
        clusters = Clusters.of(coordinator, clients).within(Duration.ofMinutes(1));
        participant = coordinator.participant;
        for (final Bank bank : banks) {
            bank.client.execute(Command.openAccount(FEES).ledger(CNY).code(4001).debitsMustNotExceedCredits());
            bank.client.execute(Command.setRule("standard", Fee.to(FEES, 2).ratePpm(10_000)));
            final TcpDoor door = new TcpDoor(new TcpContext().port(0),
                new StubNode(bank.engine, "memory", bank.engine::submit, bank.engine.status()));
            doors.add(door);
            door.open();
            operators.add(SuanpanClient.connect("127.0.0.1:" + door.port()));
        }
        clients.get(0).execute(Bank.pay(CHANNEL, WALLET, 100_000_000).reference("funds"));
    }

    @AfterEach
    void close() {
        operators.forEach(SuanpanClient::close);
        doors.forEach(TcpDoor::close);
        banks.forEach(Bank::close);
    }

    @Test
    void shouldPayOnceWheneverAHoldIsReleased() {
        interruptEverywhere(number -> null, number -> clusters.execute(withFee(number)), -1_000, 0, 0, 990, 10);
        interruptEverywhere(number -> null, number -> clusters.execute(split(number)), -321, 1, 20, 200, 100);
    }

    @Test
    void shouldRefundOnceWheneverAHoldIsReleased() {
        interruptEverywhere(this::withFee, number -> clusters.execute(refund(number).amount(300)), 300, 0, 0, -297, -3);
        interruptEverywhere(this::split, number -> clusters.execute(refund(number).payee("alice", MERCHANT, 5).payee("shop", MERCHANT, 7)),
            12, 0, -5, -7, 0);
    }

    @Test
    void shouldCancelOnceWheneverAHoldIsReleased() {
        interruptEverywhere(this::withFee, number -> clusters.cancel(number, 1), 1_000, 0, 0, -990, -10);
    }

    @Test
    void shouldTakeAPaymentBackAsSoonAsItsPayeeHasTheMoney() {
        final String branch = halfPosted(withFee("A"));
        release(openHolds(branch));
        clients.get(2).execute(Bank.pay(MERCHANT, CHANNEL, 500).reference("payout"));
        assertFails(branch, "cluster 3 declines to undo its part: exceeds_credits");
        assertEquals(Reason.OK, clusters.execute(withFee("A")).reason());
        assertFails(branch, "NO MONEY HAS MOVED");
        assertFails(branch, "NO MONEY HAS MOVED");
        assertEquals(List.of(100_000_000L - 1_000, 0L, 0L, 490L, 10L), balancesAtRest());
    }

    @Test
    void shouldNotPostARefundWhoseHoldAPersonHasCaptured() {
        clusters.execute(withFee("A"));
        final String branch = halfPosted(refund("A").amount(300));
        final List<Hold> holds = openHolds(branch);
        operators.get(0).execute(Command.capture(holds.get(2).id).id(UUID.randomUUID()));
        release(holds.subList(0, 2));
        assertFails(branch, "cluster 1 declines it: hold_already_captured");
        assertEquals(List.of(100_000_000L - 700, 0L, 0L, 693L, 7L), balancesAtRest());
    }

    @Test
    void shouldNotRepeatARefundThatIsHalfPosted() {
        clusters.execute(withFee("A"));
        coordinator.tryOnly(() -> clusters.execute(refund("A").amount(300))).forEach(participant::cancel);
        final String branch = halfPosted(refund("A").amount(300));
        release(openHolds(branch));
        final Outcome early = clusters.within(Duration.ZERO).execute(refund("A").amount(300));
        assertTrue(early.status() == Outcome.Status.UNKNOWN && early.text().contains("is half posted"), early::toString);
        participant.confirm(branch);
        assertEquals(Reason.EXISTS, clusters.execute(refund("A").amount(300)).reason());
        assertEquals(List.of(100_000_000L - 700, 0L, 0L, 693L, 7L), balancesAtRest());
    }

    @Test
    void shouldNameARefundWhoseNextAttemptAnOlderClientHasTaken() {
        clusters.execute(withFee("A"));
        final String branch = halfPosted(refund("A").amount(300));
        final List<Hold> holds = openHolds(branch);
        release(holds);
        clients.get(0).execute(Command.hold().debitAccountId(WALLET).creditAccountId(CHANNEL).ledger(CNY).code(1)
            .id(DerivedIds.of("crossing attempt", holds.get(0).id.toString(), 1)));
        assertFails(branch, "another call has taken its number");
        assertFalse(BridgeReport.read(clients).mirrors());
    }

    /** Releases each hold, and all of them, before each request of a confirm. The call with its repeat must change the balances once. */
    private void interruptEverywhere(final Function<String, Order> before, final Function<String, Outcome> call, final long... changes) {
        for (int victim = -1, holds = 0; victim < holds; victim++) {
            boolean wasReached = true;
            for (int request = 0; wasReached; request++) {
                final String number = "N" + ++numbers;
                Stream.ofNullable(before.apply(number)).forEach(clusters::execute);
                final List<Long> expected = new ArrayList<>(balancesAtRest());
                IntStream.range(0, changes.length).forEach(i -> expected.set(i, expected.get(i) + changes[i]));
                final Interrupted first = new Interrupted(victim, request);
                coordinator.participant = first;
                final String place = "hold " + victim + " before request " + request;
                assertEquals(Outcome.Status.SUCCEEDED, call.apply(number).status(), place);
                assertEquals(first.failure, confirm(first.branch), place);
                assertTrue(first.failure.isEmpty() || first.failure.contains("NO MONEY HAS MOVED"), first.failure);
                assertEquals(Reason.EXISTS, call.apply(number).reason(), place);
                assertEquals(expected, balancesAtRest(), place);
                coordinator.participant = participant;
                holds = first.holds;
                wasReached = first.wasReached;
            }
        }
    }

    /** Branch that cluster 3 has posted, while the payer's account was closed. */
    private String halfPosted(final Order order) {
        final String branch = coordinator.tryOnly(() -> clusters.execute(order)).get(0);
        clients.get(0).execute(Command.hold().debitAccountId(WALLET).creditAccountId(CHANNEL).ledger(CNY).code(1).id(CLOSING)
            .flags(Flag.CLOSING_DEBIT));
        assertFails(branch, "cluster 1 declines it");
        release(List.of(new Hold(0, CLOSING)));
        return branch;
    }

    /** The claim, the turn of a refund, and the holds with the money, leg by leg. */
    private List<Hold> openHolds(final String branch) {
        final String[] head = branch.split("\n", -1)[0].split("\t", -1);
        final List<Hold> ids = new ArrayList<>();
        Stream.of(head[2], head[6]).filter(id -> !id.isEmpty()).forEach(id -> ids.add(new Hold(0, UUID.fromString(id))));
        IntStream.range(0, 3).forEach(cluster -> ids.add(new Hold(cluster, DerivedIds.of("crossing hold", head[3], cluster + 1))));
        return ids.stream().flatMap(hold -> {
            final Transfer record = operators.get(hold.cluster).execute(Transfer.read(hold.id));
            return Stream.concat(Stream.of(record), record.legs().stream()).filter(Transfer::isOpen)
                .map(leg -> new Hold(hold.cluster, leg.id()));
        }).distinct().toList();
    }

    private void release(final List<Hold> holds) {
        holds.forEach(hold -> operators.get(hold.cluster).execute(Command.release(hold.id).id(UUID.randomUUID())));
    }

    /** Text of the failure; empty if there is none. */
    private String confirm(final String branch) {
        try {
            participant.confirm(branch);
            return "";
        } catch (final IllegalStateException e) {
            return e.getMessage();
        }
    }

    private void assertFails(final String branch, final String part) {
        final String failure = confirm(branch);
        assertTrue(failure.contains(part), failure);
    }

    /** Bob's wallet, the merchants of the three clusters, and the fees of cluster 3. Nothing may be held, and the bridges must mirror. */
    private List<Long> balancesAtRest() {
        final BridgeReport report = BridgeReport.read(clients);
        assertTrue(report.mirrors() && report.underWay().isEmpty(), "the bridges differ, or an order is under way");
        final List<Account> accounts = new ArrayList<>(clients.get(0).execute(Account.readAll(WALLET, MERCHANT)));
        accounts.add(clients.get(1).execute(Account.read(MERCHANT)));
        accounts.addAll(clients.get(2).execute(Account.readAll(MERCHANT, FEES)));
        accounts.forEach(account -> assertEquals(0, account.debitsPending() + account.creditsPending()));
        return accounts.stream().map(account -> account.creditsPosted() - account.debitsPosted()).toList();
    }

    private Order withFee(final String number) {
        return Order.payment(number).ledger(CNY).code(1).payer("bob", WALLET).payee("shop", MERCHANT, 1_000).rule("standard");
    }

    private Order split(final String number) {
        return Order.payment(number).ledger(CNY).code(1).payer("bob", WALLET).payee("bob", MERCHANT, 1).payee("alice", MERCHANT, 20)
            .payee("shop", MERCHANT, 200).payee("shop", FEES, 100);
    }

    private static Order refund(final String payment) {
        return Order.refund("R" + payment, payment).payer("bob", WALLET);
    }

    private Bank bank() {
        return new Bank(engine -> (batch, handler) -> {
            if (countdown.getAndUpdate(left -> Math.max(-1, left - 1)) == 0) {
                interruption.run();
            }
            return engine.submit(batch, handler);
        }, new TcpContext());
    }

    /** Participant whose first confirm meets the operator. As Seata does, it keeps the failure from the caller. */
    private final class Interrupted implements Coordinator.Participant {
        /** Index of the hold to release; -1 = all. */
        private final int victim;
        private final int request;
        private String branch;
        private String failure;
        private int holds;
        private boolean wasReached;

        Interrupted(final int victim, final int request) {
            this.victim = victim;
            this.request = request;
        }

        @Override
        public void confirm(final String text) {
            if (branch != null) {
                participant.confirm(text);
                return;
            }
            branch = text;
            final List<Hold> open = openHolds(text);
            holds = open.size();
            interruption = () -> release(victim < 0 ? open : open.subList(victim, victim + 1));
            countdown.set(request);
            failure = CrossingRepairTest.this.confirm(text);
            wasReached = countdown.getAndSet(-1) < 0;
        }

        @Override
        public void cancel(final String text) {
            participant.cancel(text);
        }
    }
}

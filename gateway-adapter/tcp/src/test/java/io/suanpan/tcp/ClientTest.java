package io.suanpan.tcp;

import static io.suanpan.tcp.Bank.CHANNEL;
import static io.suanpan.tcp.Bank.MERCHANT;
import static io.suanpan.tcp.Bank.WALLET;
import static io.suanpan.tcp.Bank.pay;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Outcome.Status;
import io.suanpan.client.Payment;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Everyday work of a gateway with the Java client, and each of the four outcomes. */
class ClientTest {
    private static void assertOutcome(final Status status, final Reason reason, final Outcome outcome) {
        assertEquals(status, outcome.status(), outcome::toString);
        assertEquals(reason, outcome.reason(), outcome::toString);
    }

    @Test
    void shouldDoTheFiveEverydayCalls() {
        try (Bank bank = new Bank()) {
            final SuanpanClient client = bank.client;
            assertOutcome(Status.SUCCEEDED, Reason.OK, client.execute(pay(CHANNEL, WALLET, 20_000).id(5001)));

            final Payment order = Payment.of(pay(WALLET, MERCHANT, 10_000), pay(MERCHANT, CHANNEL, 60)).reference("ORDER-1");
            final Outcome paid = client.execute(order);
            assertOutcome(Status.SUCCEEDED, Reason.OK, paid);
            assertEquals(DerivedIds.of("entry", "ORDER-1", 1), paid.id());
            assertOutcome(Status.SUCCEEDED, Reason.EXISTS, client.execute(order));

            final Outcome declined = client.execute(Payment.of(pay(CHANNEL, MERCHANT, 1), pay(WALLET, MERCHANT, 30_000)).id(5003));
            assertOutcome(Status.DECLINED, Reason.EXCEEDS_CREDITS, declined);
            assertEquals(List.of(2L, 30_000L, 10_000L), List.of((long) declined.leg(), declined.amount(), declined.available()));

            assertEquals(3_000, client.execute(Command.refund(paid.id()).reference("REFUND-1").amount(3_000)).amount());
            final Outcome tooMuch = client.execute(Command.refund(paid.id()).id(5005).amount(7_001));
            assertOutcome(Status.DECLINED, Reason.EXCEEDS_ORIGINAL_AMOUNT, tooMuch);
            assertEquals(List.of(7_001L, 7_000L, 10_000L), List.of(tooMuch.amount(), tooMuch.available(), tooMuch.limit()));

            final UUID hold = client.execute(Command.hold().id(5006).debitAccountId(WALLET).creditAccountId(CHANNEL)
                .amount(5_000).ledger(Bank.CNY).code(11).timeoutS(86_400)).id();
            assertEquals(8_000, client.execute(Account.read(WALLET)).available().getAsLong());
            assertEquals(2_000, client.execute(Command.capture(hold).id(5007).amount(2_000).notFinal()).amount());
            assertOutcome(Status.SUCCEEDED, Reason.OK, client.execute(Command.release(hold).id(5008)));
            assertOutcome(Status.DECLINED, Reason.HOLD_ALREADY_RELEASED, client.execute(Command.capture(hold).id(5009)));

            final Account wallet = client.execute(Account.read(WALLET));
            assertEquals(List.of(12_000L, 0L, 23_000L, 11_000L),
                List.of(wallet.debitsPosted(), wallet.debitsPending(), wallet.creditsPosted(), wallet.available().getAsLong()));
            assertTrue(client.execute(Account.read(CHANNEL)).available().isEmpty());
            assertNull(client.execute(Account.read(77)));
        }
    }

    @Test
    void shouldReadAStatementPageByPage() {
        try (Bank bank = new Bank()) {
            final Batch payments = new Batch();
            IntStream.rangeClosed(1, 25).forEach(i -> payments.add(pay(CHANNEL, WALLET, i).id(i)));
            bank.client.execute(payments);
            final List<Long> expected = IntStream.rangeClosed(1, 25).mapToObj(i -> (long) i).collect(Collectors.toList());
            assertEquals(expected, amounts(bank.client, Statement.of(WALLET).limit(10)));
            Collections.reverse(expected);
            assertEquals(expected, amounts(bank.client, Statement.of(WALLET).limit(5).newestFirst()));
            final StatementRow newest = bank.client.execute(Statement.of(WALLET).newestFirst().limit(1)).rows().get(0);
            assertEquals(List.of("transfer", 325L, DerivedIds.of(25)), List.of(newest.kind(), newest.creditsPosted(), newest.id()));
            assertNull(bank.client.execute(Statement.of(77)));
        }
    }

    private static List<Long> amounts(final SuanpanClient client, final Statement first) {
        final List<Long> amounts = new ArrayList<>();
        for (Statement next = first; next != null;) {
            final Statement.Page page = client.execute(next);
            page.rows().forEach(row -> amounts.add(row.amount()));
            next = page.next();
        }
        return amounts;
    }

    /** The frames that reach the engine are those that its own encoder writes. */
    @Test
    void shouldSendTheFramesOfTheEngine() {
        final List<byte[]> seen = Collections.synchronizedList(new ArrayList<>());
        try (Bank bank = new Bank(engine -> (batch, handler) -> {
            final byte[] frames = new byte[batch.count() * CommandFrame.BYTES];
            batch.buffer().getBytes(0, frames);
            seen.add(frames);
            return engine.submit(batch, handler);
        }, new TcpContext())) {
            bank.client.execute(new Batch()
                .add(pay(CHANNEL, WALLET, 7).reference("A").userData64(1).userData32(2).userData128(new UUID(3, 4)))
                .add(Payment.of(pay(CHANNEL, WALLET, 8), pay(CHANNEL, MERCHANT, 9)).reference("中文").attempt(2))
                .add(Command.capture(new UUID(5, 6)).id(10).notFinal()));
        }
        final CommandBatch batch = new CommandBatch(6);
        final Id128 first = ReferenceIds.id("transfer", "A", 1);
        batch.transfer(Operation.TRANSFER).idHi(first.hi()).idLo(first.lo()).debitAccountId(CHANNEL).creditAccountId(WALLET)
            .amount(7).ledger(Bank.CNY).code(1).userData64(1).userData32(2).userData128Hi(3).userData128Lo(4);
        final Id128 previous = ReferenceIds.id(ReferenceIds.ENTRY, "中文", 1);
        batch.transfer(Operation.TRANSFER).debitAccountId(CHANNEL).creditAccountId(WALLET).amount(8).ledger(Bank.CNY).code(1)
            .referenceHi(previous.hi()).referenceLo(previous.lo());
        batch.transfer(Operation.TRANSFER).debitAccountId(CHANNEL).creditAccountId(MERCHANT).amount(9).ledger(Bank.CNY).code(1)
            .referenceHi(previous.hi()).referenceLo(previous.lo());
        final Id128 payment = ReferenceIds.id(ReferenceIds.ENTRY, "中文", 2);
        batch.payment(1, payment.hi(), payment.lo());
        batch.transfer(Operation.CAPTURE).idLo(10).referenceHi(5).referenceLo(6).amount(CommandFrame.ALL).flags(1 << 5);
        batch.reference(0, "A").reference(1, "中文");
        final byte[] expected = new byte[6 * CommandFrame.BYTES];
        batch.buffer().getBytes(0, expected);
        assertArrayEquals(expected, seen.get(seen.size() - 1));
    }

    @Test
    void shouldSayThatNothingWasAppliedWhenNoNodeWasReached() {
        try (SuanpanClient client = SuanpanClient.connect("127.0.0.1:1")) {
            final SuanpanClient hasty = client.within(Duration.ofMillis(50));
            assertOutcome(Status.NOT_APPLIED, null, hasty.execute(pay(CHANNEL, WALLET, 1).id(1)));
            assertThrows(UnansweredException.class, () -> hasty.execute(Account.read(1)));
        }
    }

    @Test
    void shouldSayThatTheOutcomeIsUnknownUntilANodeTells() {
        final AtomicInteger payments = new AtomicInteger();
        try (Bank bank = new Bank(engine -> (batch, handler) -> isPayment(batch) && payments.getAndIncrement() == 0
            ? Submission.ACCEPTED : engine.submit(batch, handler), new TcpContext().stopTimeoutMs(10))) {
            final Command payment = pay(CHANNEL, WALLET, 1).id(1);
            assertOutcome(Status.UNKNOWN, null, bank.client.within(Duration.ofMillis(100)).execute(payment));
            assertOutcome(Status.SUCCEEDED, Reason.OK, bank.client.execute(payment));
        }
    }

    private static boolean isPayment(final CommandBatch batch) {
        return CommandFrame.operation(batch.buffer(), 0) == Operation.TRANSFER.number();
    }

    /** The first attempt of each command is answered as unknown. */
    private static Submitter losingEachFirst(final Submitter engine) {
        final List<Long> seen = Collections.synchronizedList(new ArrayList<>());
        return (batch, handler) -> {
            final long id = CommandFrame.idLo(batch.buffer(), 0);
            if (!seen.contains(id)) {
                seen.add(id);
                handler.onUnknown(new IllegalStateException("lost"));
                return Submission.ACCEPTED;
            }
            return engine.submit(batch, handler);
        };
    }

    @Test
    void shouldNotCallACommandDeclinedWhileALostAttemptMayStillSucceed() {
        try (Bank bank = new Bank(ClientTest::losingEachFirst, new TcpContext())) {
            assertOutcome(Status.SUCCEEDED, Reason.OK, bank.client.execute(pay(CHANNEL, WALLET, 10).id(1)));
            assertOutcome(Status.DECLINED, Reason.EXCEEDS_CREDITS, bank.client.execute(pay(WALLET, CHANNEL, 11).id(2)));
            final Command refund = Command.refund(DerivedIds.of(1)).id(3).amount(11);
            assertOutcome(Status.UNKNOWN, Reason.EXCEEDS_ORIGINAL_AMOUNT, bank.client.execute(refund));
            assertOutcome(Status.DECLINED, Reason.EXCEEDS_ORIGINAL_AMOUNT, bank.client.execute(refund));
        }
    }

    @Test
    void shouldTellTheFirstReasonOfADeclinedId() {
        try (Bank bank = new Bank()) {
            final Command payment = pay(WALLET, MERCHANT, 5).reference("ORDER-1");
            bank.client.execute(payment);
            bank.client.execute(pay(CHANNEL, WALLET, 100).id(1));
            final Outcome again = bank.client.execute(payment);
            assertOutcome(Status.DECLINED, Reason.EXCEEDS_CREDITS, again);
            assertEquals(5, again.amount());
            assertOutcome(Status.SUCCEEDED, Reason.OK, bank.client.execute(payment.attempt(2)));
            assertOutcome(Status.DECLINED, Reason.PREVIOUS_ATTEMPT_NOT_DECLINED, bank.client.execute(payment.attempt(3)));
        }
    }

    @Test
    void shouldWaitWhenTheNodeIsOverloaded() {
        final AtomicInteger refusals = new AtomicInteger();
        try (Bank bank = new Bank(engine -> (batch, handler) -> isPayment(batch) && refusals.getAndIncrement() < 5
            ? Submission.OVERLOADED : engine.submit(batch, handler), new TcpContext())) {
            assertOutcome(Status.SUCCEEDED, Reason.OK, bank.client.execute(pay(CHANNEL, WALLET, 1).id(1)));
            refusals.set(Integer.MIN_VALUE);
            assertOutcome(Status.NOT_APPLIED, null, bank.client.within(Duration.ofMillis(100)).execute(pay(CHANNEL, WALLET, 1).id(2)));
        }
    }

    @Test
    void shouldNameTheFieldOfBadInput() {
        try (Bank bank = new Bank()) {
            final Command wrong = pay(CHANNEL, WALLET, 1).id(1).notFinal();
            assertTrue(assertThrows(IllegalArgumentException.class, () -> bank.client.execute(wrong)).getMessage().contains("flags"));
            assertThrows(IllegalArgumentException.class, () -> bank.client.execute(pay(CHANNEL, WALLET, 1)), "no id");
            assertThrows(IllegalArgumentException.class, () -> pay(CHANNEL, WALLET, -1));
        }
    }

    @Test
    void shouldServeManyThreadsAndFuturesOnOneConnection() {
        try (Bank bank = new Bank()) {
            final List<CompletableFuture<Outcome>> futures = IntStream.rangeClosed(1, 5_000).parallel()
                .mapToObj(i -> i % 2 == 0 ? bank.client.submit(pay(CHANNEL, WALLET, 1).id(i))
                    : CompletableFuture.completedFuture(bank.client.execute(pay(CHANNEL, WALLET, 1).id(i))))
                .collect(Collectors.toList());
            futures.forEach(future -> assertOutcome(Status.SUCCEEDED, Reason.OK, future.join()));
            assertEquals(5_000, bank.client.execute(Account.read(WALLET)).creditsPosted());
            assertEquals(1, bank.door.connections());
        }
    }

    /** A lone caller reads the connection itself, and must pass that on to the client's thread in every case. */
    @Test
    void shouldAnswerLoneCallersThatAreInterruptedOrHaveCompany() {
        try (Bank bank = new Bank()) {
            for (int i = 1; i < 3_000; i += 3) {
                assertOutcome(Status.SUCCEEDED, Reason.OK, bank.client.execute(pay(CHANNEL, WALLET, 1).id(i)));
                final Command other = pay(CHANNEL, WALLET, 1).id(i + 1);
                final CompletableFuture<Outcome> company = CompletableFuture.supplyAsync(() -> bank.client.execute(other));
                Thread.currentThread().interrupt();
                assertOutcome(Status.SUCCEEDED, Reason.OK, bank.client.execute(pay(CHANNEL, WALLET, 1).id(i + 2)));
                assertTrue(Thread.interrupted());
                assertOutcome(Status.SUCCEEDED, Reason.OK, company.join());
            }
            assertEquals(3_000, bank.client.execute(Account.read(WALLET)).creditsPosted());
        }
    }
}

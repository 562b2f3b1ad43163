package io.suanpan.spring;

import static io.suanpan.spring.WalletFixture.share;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Reason;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two instances on MariaDB go through import, shadow mode, the switch and back, while four threads pay. The threads keep their own
 * books, and repeat old calls at any instance.
 */
@Tag(Campaign.LONG)
class GoLiveUnderLoadTest extends GoLiveFixture {
    private static final int WALLETS = 1_200;
    private static final int BUSY = 8;
    private static final int OPENING = 300;
    private static final int FROZEN = 7;

    private final int callsPerStep = Campaign.size(20, 40);
    private final AtomicReferenceArray<Instance> instances = new AtomicReferenceArray<>(2);
    private final AtomicLongArray balances = new AtomicLongArray(BUSY + 1);
    private final AtomicLongArray frozen = new AtomicLongArray(BUSY + 1);
    private final AtomicInteger calls = new AtomicInteger();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean isLedgerDown = true;
    private volatile boolean isEnding;

    @Override
    String url() {
        return MariaDb.database();
    }

    @Test
    void shouldGoThroughImportShadowSwitchAndBackWithoutADifference() {
        jdbc.batchUpdate("INSERT INTO wallet (id, balance, frozen) VALUES (?, ?, ?)",
            IntStream.rangeClosed(1, WALLETS).mapToObj(id -> new Object[] {id, OPENING, FROZEN}).toList());
        network.losesAnswer = () -> isLedgerDown;
        instances.set(0, start("shadow"));
        instances.set(1, start("shadow"));
        final long seed = Seeds.next(GoLiveUnderLoadTest.class);
        for (int thread = 0; thread < 4; thread++) {
            final Random random = new Random(seed + thread);
            threads.add(CompletableFuture.runAsync(() -> load(random), task -> new Thread(task).start()));
        }
        try {
            goLive();
        } finally {
            isEnding = true;
            threads.forEach(CompletableFuture::join);
        }
        assertClean();
        for (int id = 1; id <= BUSY; id++) {
            assertBothSides(id, OPENING + balances.get(id), FROZEN + frozen.get(id));
        }
        assertBothSides(WALLETS, OPENING, FROZEN);
    }

    private void goLive() {
        pay();
        change(1, 11); // by an instance with the old code
        pay();
        isLedgerDown = false;
        final GoLiveReport imported = instances.get(0).goLive().importBalances();
        assertTrue(imported.isClean(), imported::toString);
        assertEquals(WALLETS, imported.wallets());

        isLedgerDown = true;
        pay();
        restart(0, "shadow");
        pay();
        assertTrue(jdbc.queryForObject("SELECT COUNT(*) FROM suanpan_bookings", Integer.class) > 0);
        isLedgerDown = false;
        assertClean();

        change(2, 1);
        final List<GoLiveReport.Difference> planted = instances.get(1).goLive().report().differences();
        assertEquals(List.of(wallet(2)), planted.stream().map(GoLiveReport.Difference::wallet).toList());
        assertEquals(1, planted.get(0).tableBalance() - planted.get(0).ledgerBalance());
        assertTrue(refusal("ledger").contains("differences: 1,"));
        instances.get(0).goLive().cure(wallet(2));

        for (final String mode : List.of("ledger", "shadow", "ledger")) {
            for (int instance = 0; instance < 2; instance++) { // after the first, the two have different settings
                restart(instance, mode);
                assertEquals(mode, instances.get(1 - instance).goLive().mode().text());
                pay();
                assertClean();
            }
        }
    }

    private void restart(final int instance, final String mode) {
        instances.getAndSet(instance, start(mode)).stop();
    }

    private void change(final int id, final long amount) {
        jdbc.update("UPDATE wallet SET balance = balance + ? WHERE id = ?", amount, id);
        balances.addAndGet(id, amount);
    }

    private void assertClean() {
        final GoLiveReport report = instances.get(0).goLive().report();
        assertTrue(report.isClean(), report::toString);
    }

    /** Waits for more calls. A thread ends if a call fails for any reason but a lack of money. */
    private void pay() {
        final int goal = calls.get() + callsPerStep;
        Await.until("the calls go on", () -> calls.get() >= goal || threads.stream().anyMatch(CompletableFuture::isDone));
        threads.forEach(thread -> thread.getNow(null));
    }

    private void load(final Random random) {
        final List<Call> made = new ArrayList<>();
        final List<Call> followUps = new ArrayList<>();
        while (!isEnding) {
            final WalletOperations wallets = instances.get(random.nextInt(2)).wallets();
            final int choice = random.nextInt(5);
            if (choice == 0 && !made.isEmpty()) {
                repeat(made.get(random.nextInt(made.size())), wallets, made);
            } else {
                final Call call = choice == 1 && !followUps.isEmpty() ? followUps.remove(random.nextInt(followUps.size())) : next(random);
                if (make(call, wallets, random.nextInt(6))) {
                    made.add(call);
                    followUps.addAll(call.followUps);
                }
            }
            calls.incrementAndGet();
            do { // on a busy machine, the load must not outrun the bookings
                LockSupport.parkNanos(12_000_000);
            } while (!isEnding && !isLedgerDown && jdbc.queryForObject("SELECT COUNT(*) FROM suanpan_bookings", Integer.class) > 40);
        }
    }

    private static void repeat(final Call call, final WalletOperations wallets, final List<Call> made) {
        if (call.followUps.stream().anyMatch(later -> later.unfreezes && made.contains(later))) {
            WalletFixture.assertDeclined(Reason.ALREADY_REVERSED, () -> call.operation.apply(wallets));
        } else {
            assertTrue(call.operation.apply(wallets).isRepeat());
        }
    }

    /** Makes a call: outside a transaction, in one that commits, or in one that rolls back. */
    private boolean make(final Call call, final WalletOperations wallets, final int how) {
        try {
            assertFalse((how < 2 ? call.operation.apply(wallets) : transaction.execute(status -> {
                if (how == 2) {
                    status.setRollbackOnly();
                }
                return call.operation.apply(wallets);
            })).isRepeat());
        } catch (final WalletDeclinedException e) {
            assertTrue(e.isInsufficientFunds(), e::toString);
            return false;
        }
        if (how != 2) {
            call.effect.run();
        }
        return how != 2;
    }

    private Call next(final Random random) {
        final String number = "单" + random.nextLong();
        final int from = 1 + random.nextInt(BUSY);
        final int to = 1 + (from + random.nextInt(BUSY - 1)) % BUSY;
        final long amount = 1L + random.nextInt(200);
        final Amount money = Amount.minor(amount);
        return switch (random.nextInt(4)) {
            case 0 -> new Call(wallets -> wallets.credit("C" + number, wallet(from), money), () -> balances.addAndGet(from, amount));
            case 1 -> new Call(wallets -> wallets.freeze(number, wallet(from), money), () -> freeze(from, amount), List.of(
                random.nextBoolean()
                    ? new Call(wallets -> wallets.unfreeze(number, wallet(from), money), () -> freeze(from, -amount), List.of(), true)
                    : new Call(wallets -> wallets.takeFrozen(number, wallet(from), money), () -> frozen.addAndGet(from, -amount))));
            default -> new Call(wallets -> wallets.pay(number, wallet(from), share(wallet(to), amount)), () -> move(from, to, amount),
                List.of(new Call(wallets -> wallets.refund("R" + number, number, wallet(from), share(wallet(to), amount)),
                    () -> move(to, from, amount))));
        };
    }

    private void move(final int from, final int to, final long amount) {
        balances.addAndGet(from, -amount);
        balances.addAndGet(to, amount);
    }

    private void freeze(final int id, final long amount) {
        balances.addAndGet(id, -amount);
        frozen.addAndGet(id, amount);
    }

    private record Call(Function<WalletOperations, Receipt> operation, Runnable effect, List<Call> followUps, boolean unfreezes) {
        Call(final Function<WalletOperations, Receipt> operation, final Runnable effect, final List<Call> followUps) {
            this(operation, effect, followUps, false);
        }

        Call(final Function<WalletOperations, Receipt> operation, final Runnable effect) {
            this(operation, effect, List.of());
        }
    }
}

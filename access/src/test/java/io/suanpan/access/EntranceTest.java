package io.suanpan.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.host.CommandSource;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.Submission;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entrance to a node whose disk answers only when the test lets it. Payment 1 has left memory. */
class EntranceTest {
    private static final long UNREADABLE = 3;

    private final Set<Thread> searching = ConcurrentHashMap.newKeySet();
    private final CountDownLatch disk = new CountDownLatch(1);
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private Suanpan engine;
    private Entrance entrance;
    private volatile boolean isSlow;
    private volatile boolean areOrdersOld;

    @BeforeEach
    void open() {
        final MapHistory records = new MapHistory();
        final RecordHistory slow = (RecordHistory) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {RecordHistory.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("mayHave")) {
                    return (long) arguments[0] == 1 || areOrdersOld;
                }
                if (isSlow && method.getName().equals("find") && ((long) arguments[0] == 1 || areOrdersOld)) {
                    searching.add(Thread.currentThread());
                    disk.await();
                }
                if (isSlow && method.getName().equals("find") && (long) arguments[0] == UNREADABLE) {
                    throw new IllegalStateException("the disk has failed");
                }
                return method.invoke(records, arguments);
            });
        final LedgerContext ledger = new LedgerContext().accounts(10).holds(10);
        MapHistory.configure(ledger, 10);
        engine = Suanpan.open(new SuanpanContext().ledger(ledger).history(slow));
        LongStream.of(1, 2).forEach(id -> engine.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()));
        LongStream.rangeClosed(1, 100).forEach(id -> engine.execute(pay(id)));
        entrance = Entrance.inOrder(new Node(engine, Durability.MEMORY));
        isSlow = true;
    }

    @AfterEach
    void close() {
        disk.countDown();
        engine.close();
    }

    private static Command pay(final long id) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build();
    }

    private static Command refund() {
        return Command.of(Operation.REFUND).id(500).reference(Id128.of(1)).amount(1).build();
    }

    private void send(final Entrance through, final String name, final Command... commands) {
        final CommandBatch batch = new CommandBatch(2 * commands.length);
        List.of(commands).forEach(command -> command.encode(batch));
        through.send(batch.references(List.of(commands)), new Entrance.Caller() {
            @Override
            public void onResults(final ResultBatch results) {
                heard.add(name + " " + results.result(0).code().text());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                heard.add(name + " unknown");
            }

            @Override
            public void onRefused(final Submission reason, final CommandBatch refused) {
                heard.add(name + " " + reason);
            }
        });
        batch.clear();
    }

    private void assertHeard(final String... answers) {
        Await.until(answers.length + " answers", () -> heard.size() >= answers.length);
        assertEquals(List.of(answers), heard);
    }

    @Test
    void shouldPayWhileARefundWaitsForTheDisk() {
        send(entrance, "refund", refund());
        send(entrance, "payment", pay(101));
        assertHeard("payment ok");
        disk.countDown();
        assertHeard("payment ok", "refund ok");
    }

    @Test
    void shouldKeepOnlyItsOwnConnectionBehindAnOldRetry() {
        send(entrance, "retry", pay(1), pay(101));
        send(entrance, "next", pay(101));
        send(Entrance.inOrder(new Node(engine, Durability.MEMORY)), "other", pay(102));
        assertHeard("other ok");
        disk.countDown();
        assertHeard("other ok", "retry exists", "next exists");
    }

    @Test
    void shouldSearchForSeveralBatchesAtOnceAndKeepTheirOrder() {
        send(entrance, "first", pay(1), pay(101));
        send(entrance, "second", pay(101), pay(1), pay(102));
        send(entrance, "quick", pay(102), pay(2));
        Await.until("two searches wait for the disk", () -> searching.size() == 2);
        assertEquals(List.of(), heard);

        disk.countDown();
        assertHeard("first exists", "second exists", "quick exists");
    }

    @Test
    void shouldPayNothingOfABatchWhoseSearchFailsAndGoOnBehindIt() {
        send(entrance, "first", pay(1));
        send(entrance, "failed", pay(101), pay(UNREADABLE));
        send(entrance, "last", pay(101));
        disk.countDown();

        Await.until("all answers", () -> heard.size() == 3);
        assertEquals(Set.of("first exists", "failed unknown", "last ok"), Set.copyOf(heard));
    }

    @Test
    void shouldSearchForAnOldOrderOnAnotherThreadAndKeepTheOrder() {
        final Command order = OrderCall.pay("1001", 1, 2, 5).scope("shop").build();
        engine.execute(order);
        LongStream.rangeClosed(101, 200).forEach(id -> engine.execute(pay(id)));
        areOrdersOld = true;

        send(entrance, "retry", order); // this thread would wait for the disk for ever
        final List<String> expected = new ArrayList<>(List.of("retry exists"));
        for (int id = 201; id < 250; id++) {
            send(entrance, Integer.toString(id), Command.of(Operation.LOOKUP_ACCOUNT).id(1).build());
            expected.add(id + " ok");
        }

        assertEquals(List.of(), heard);
        disk.countDown();
        assertHeard(expected.toArray(String[]::new));
    }

    /** A leader's ledger searches the history itself, so the record must be in the cache before the batch is in the log. */
    @Test
    void shouldReadAnOldOrderBeforeALeaderSendsItsRetry() {
        final Command order = OrderCall.pay("1001", 1, 2, 5).scope("shop").build();
        engine.execute(order);
        LongStream.rangeClosed(101, 200).forEach(id -> engine.execute(pay(id)));
        areOrdersOld = true;
        final LedgerHost host = new Node(engine, Durability.MEMORY).host();
        final CommandSource ring = host.source();
        host.source((CommandSource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {CommandSource.class},
            (proxy, method, arguments) -> {
                if (method.getName().equals("submit")) {
                    heard.add(disk.getCount() == 0 ? "in the log" : "too early");
                }
                return method.getName().equals("isOwnLedger") ? false : method.invoke(ring, arguments);
            }));

        send(entrance, "retry", order);
        disk.countDown();

        assertHeard("in the log", "retry exists");
    }

    @Test
    void shouldSearchNothingAtThePortOfAFollower() {
        final Command order = OrderCall.pay("1001", 1, 2, 5).scope("shop").build();
        engine.execute(order);
        LongStream.rangeClosed(101, 200).forEach(id -> engine.execute(pay(id)));
        areOrdersOld = true;
        new Node(engine, Durability.MEMORY).host().source((CommandSource) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {CommandSource.class},
            (proxy, method, arguments) -> method.getName().equals("submit") ? Submission.READ_ONLY : method.getName().equals("follows")));

        send(entrance, "retry", order);

        assertEquals(List.of("retry READ_ONLY"), List.copyOf(heard));
    }

    @Test
    void shouldTellALateRefusal() {
        send(entrance, "refund", refund());
        send(entrance, "retry", pay(1));
        send(entrance, "malformed", Command.of(Operation.LOOKUP_ACCOUNT).id(1).flags(1 << 15).build());
        disk.countDown();
        Await.until("all answers", () -> heard.size() == 3);
        assertEquals(Set.of("refund ok", "retry exists", "malformed MALFORMED"), Set.copyOf(heard));
        heard.clear();
        engine.close();
        send(entrance, "late", pay(1));
        assertHeard("late STOPPED");
    }
}

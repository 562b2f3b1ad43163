package io.suanpan.replication.chaos;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientContext;
import io.suanpan.replication.client.ClusterClientStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Client that sends at its own pace, whether or not it gets answers, and remembers everything. */
final class ChaosClient implements AutoCloseable {
    static final int ACCOUNTS = 10;
    static final int LEDGER = 156;

    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(8);
    private static final long LONG_DEADLINE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int MOST_COMMANDS = 8;

    private final SplittableRandom random;
    private final AeronSessions sessions;
    private final ClusterClient client;
    private final Thread thread;
    private final CommandBatch batch = new CommandBatch(ACCOUNTS);
    private final List<ChaosBatch> batches = new ArrayList<>();
    private final Queue<CommandBatch> ageing = new ConcurrentLinkedQueue<>();
    private final AtomicLong answered = new AtomicLong();
    /** Null = the client sends no orders. */
    private OrderStream orders;
    private long nextId;
    private volatile long periodNs = PERIOD_NS;
    private volatile boolean isToStop;
    private volatile long newestInvokedNs = System.nanoTime();

    ChaosClient(final int number, final SplittableRandom random, final ChaosCluster cluster) {
        this(number, random, cluster.sessions(), DEADLINE_NS);
    }

    /** A client that reaches the cluster in its own way, and waits for long before an outcome is unknown. */
    static ChaosClient patient(final int number, final SplittableRandom random, final AeronSessionContext way) {
        return new ChaosClient(number, random, way, LONG_DEADLINE_NS);
    }

    private ChaosClient(final int number, final SplittableRandom random, final AeronSessionContext way, final long deadlineNs) {
        this.random = random;
        this.nextId = 1 + ((long) number << 32);
        this.sessions = new AeronSessions(way);
        this.client = new ClusterClient(new ClusterClientContext().deadlineNs(deadlineNs), sessions);
        this.thread = new Thread(this::run, "test-chaos-client-" + number);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Starts a client that takes half of its batches from a stream of orders. */
    void start(final OrderStream stream) {
        orders = stream;
        slowDown(false);
        start();
    }

    /** Sets the pace of orders. On a slow machine, the full load grows the log faster than a cold member replays it. */
    void slowDown(final boolean isSlow) {
        periodNs = PERIOD_NS * (isSlow ? 100 : 5);
    }

    /** Lets all earlier records leave the members' memory, and waits for that. */
    void age() {
        ageing.addAll(OrderStream.ageing());
        Await.until("records leave the memory", ageing::isEmpty);
    }

    private void run() {
        while (!isToStop && answered.get() == 0) {
            openAccounts();
        }
        long dueNs = System.nanoTime();
        while (!isToStop) {
            if (!ageing.isEmpty() && submitAndWait(ageing.peek())) {
                ageing.remove();
                dueNs = System.nanoTime();
            }
            submitSomething();
            dueNs += periodNs;
            while (System.nanoTime() - dueNs < 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
        }
    }

    /** Account 1 may be overdrawn, the others may not: some transfers are declined. Waits: a cluster may take its time to start. */
    private void openAccounts() {
        batch.clear();
        for (int id = 1; id <= ACCOUNTS; id++) {
            batch.account(Operation.OPEN_ACCOUNT).accountId(id).ledger(LEDGER).code(1)
                .flags(id == 1 ? 0 : AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS);
        }
        submitAndWait(batch.copy());
    }

    /** Returns whether the batch got results. */
    private boolean submitAndWait(final CommandBatch commands) {
        final ChaosBatch sent = new ChaosBatch(commands, true, this::onResults);
        final boolean isAccepted = submit(sent);
        while (isAccepted && sent.calls() == 0) {
            LockSupport.parkNanos(PERIOD_NS);
        }
        return !sent.results().isEmpty();
    }

    private void submitSomething() {
        if (orders != null && random.nextBoolean()) {
            submit(new ChaosBatch(OrderStream.frames(orders.batch(RulesVersion.NEWEST)), false, this::onResults));
            return;
        }
        batch.clear();
        switch (random.nextInt(4)) {
            case 0 -> batch.lookup(Operation.LOOKUP_ACCOUNT).idLo(1 + random.nextInt(ACCOUNTS));
            case 1 -> {
                transfer(TransferFlags.LINKED);
                transfer(0);
            }
            default -> {
                for (int i = random.nextInt(MOST_COMMANDS); i >= 0; i--) {
                    transfer(0);
                }
            }
        }
        submit(new ChaosBatch(batch.copy(), true, this::onResults));
    }

    private void transfer(final int flags) {
        final int debit = random.nextInt(3) == 0 ? 1 : 1 + random.nextInt(ACCOUNTS);
        final int credit = 1 + (debit + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        batch.transfer(Operation.TRANSFER).idLo(nextId++).debitAccountId(debit).creditAccountId(credit)
            .amount(1 + random.nextInt(100)).ledger(LEDGER).code(1).flags(flags);
    }

    /** If there is no room, the load goes on without this batch: nothing was claimed. */
    private boolean submit(final ChaosBatch sent) {
        return client.submit(sent.commands, sent) == Submission.ACCEPTED && batches.add(sent);
    }

    private void onResults(final ChaosBatch done) {
        if (!done.ownsItsIds) {
            orders.onResults(done.results());
        }
        newestInvokedNs = done.invokedNs;
        answered.incrementAndGet();
    }

    /** Batches that were answered with results. */
    long answered() {
        return answered.get();
    }

    /** Submission time of the newest batch with results. */
    long newestInvokedNs() {
        return newestInvokedNs;
    }

    ClusterClientStatus status() {
        return client.status();
    }

    /** Stops sending, and waits for the batches in progress. */
    void stop() {
        isToStop = true;
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }

    /** The longest time without an answer that ended within a span. Only once stopped. */
    long silenceNs(final long fromNs, final long toNs) {
        long longest = 0;
        long last = 0;
        boolean hasLast = false;
        for (final ChaosBatch each : batches) {
            if (each.unknown() == null) {
                if (hasLast && each.answeredNs() - fromNs > 0 && each.answeredNs() - toNs <= 0) {
                    longest = Math.max(longest, each.answeredNs() - last);
                }
                last = each.answeredNs();
                hasLast = true;
            }
        }
        return longest;
    }

    /** Only once stopped. */
    List<ChaosBatch> batches() {
        return batches;
    }

    @Override
    public void close() {
        isToStop = true;
        client.close();
        sessions.close();
    }
}

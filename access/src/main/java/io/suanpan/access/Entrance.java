package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Entrance of event loops to a node. A batch that may need the history goes to a thread that can wait,
 * so that other clients need not. All other batches enter at once, and allocate nothing.
 */
public final class Entrance {
    /** Later batches may pass one that has only these. Their originals are often on disk, and nothing depends on them. */
    private static final int PASSABLE = 1 << Operation.REFUND.number() | 1 << Operation.REVERSE.number()
        | 1 << Operation.REFERENCE.number();

    /** Batches after which other connections get the reader's thread. */
    private static final int BATCHES_A_TURN = 16;

    /** Threads that search for one connection at once. Most old orders need the disk, which serves several reads in the time of one. */
    private static final int MOST_READERS = 4;

    private final Submitter target;
    private final HistoryReader reader;
    private final boolean keepsOrder;
    /** Batches behind one that needs the history. It guards itself, and the changes of the next fields. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    /** Whether a thread of the reader submits the waiting batches. */
    private volatile boolean isAway;
    private int readers;
    /** False if the last search has found nothing, so that one thread is enough. */
    private volatile boolean findsRecords;
    /** Completes when the last batch of the queue is submitted. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    /** Batch that may be submitted when one future is complete, and then completes the other. */
    private record Waiting(CommandBatch batch, Caller caller, CompletableFuture<Void> before, CompletableFuture<Void> done) {}

    /** Receiver of the answer to a batch, or of its refusal. Exactly one of its methods is called, once, on any thread. */
    public interface Caller extends ResultHandler {
        /**
         * Called if nothing of the batch was applied.
         *
         * @param reason not {@link Submission#ACCEPTED}
         * @param batch  valid only during this call
         */
        void onRefused(Submission reason, CommandBatch batch);
    }

    private Entrance(final Node node, final Submitter target, final boolean keepsOrder) {
        this.target = target;
        this.reader = node.host().reader();
        this.keepsOrder = keepsOrder;
    }

    /** Entrance for commands of independent requests. Thread-safe. */
    public static Entrance forCommands(final Node node) {
        return new Entrance(node, node, false);
    }

    /** Entrance for the commands of one connection, which keep their order, except that refunds and reversals can be passed. One thread. */
    public static Entrance inOrder(final Node node) {
        return new Entrance(node, node, true);
    }

    /** Entrance for commands that the key with a number sends again after a restore. Thread-safe. */
    public static Entrance forResending(final Node node, final int key) {
        return new Entrance(node, Resend.through(node, key), false);
    }

    /** Entrance for {@link Node#read}. Thread-safe. */
    public static Entrance forReads(final Node node) {
        return new Entrance(node, node::read, false);
    }

    /** Caller for the lookups of a search. It passes on only the records that the key may see. */
    public static Caller insideBounds(final Caller caller) {
        return new Caller() {
            @Override
            public void onResults(final ResultBatch results) {
                caller.onResults(results.without(ResultCode.OUT_OF_BOUNDS));
            }

            @Override
            public void onUnknown(final Throwable cause) {
                caller.onUnknown(cause);
            }

            @Override
            public void onRefused(final Submission reason, final CommandBatch batch) {
                caller.onRefused(reason, batch);
            }
        };
    }

    /** Sends a batch. You may reuse it when this method returns. */
    public void send(final CommandBatch batch, final Caller caller) {
        if (!isAway && submit(batch, caller, false)) {
            return;
        }
        final CommandBatch copy = batch.copy();
        if (!keepsOrder || (!isAway && isPassable(batch))) {
            submitAway(copy, caller);
        } else if (enqueue(copy, caller)) {
            beginTurn();
        }
    }

    private static boolean isPassable(final CommandBatch batch) {
        return (batch.operations() & ~PASSABLE) == 0;
    }

    private void submitAway(final CommandBatch batch, final Caller caller) {
        if (!reader.run(() -> submit(batch, caller, true))) {
            caller.onRefused(Submission.STOPPED, batch);
        }
    }

    /** Returns true if it needs a further thread. */
    private boolean enqueue(final CommandBatch batch, final Caller caller) {
        synchronized (waiting) {
            final Waiting one = new Waiting(batch, caller, last, new CompletableFuture<>());
            waiting.add(one);
            last = one.done;
            isAway = true;
            if (readers == 0) {
                findsRecords = true;
            } else if (readers == MOST_READERS || !findsRecords) {
                return false;
            }
            readers++;
            return true;
        }
    }

    /** Null = this thread ends. After the last one, the event loop submits again. */
    private Waiting takeNext() {
        synchronized (waiting) {
            if (!waiting.isEmpty() && (readers == 1 || findsRecords)) {
                return waiting.remove();
            }
            isAway = --readers > 0;
            return null;
        }
    }

    private void beginTurn() {
        if (!reader.run(this::submitWaiting)) {
            for (Waiting one = takeNext(); one != null; one = takeNext()) {
                one.done.complete(null);
                one.caller.onRefused(Submission.STOPPED, one.batch);
            }
        }
    }

    private void submitWaiting() {
        for (int i = 0; i < BATCHES_A_TURN; i++) {
            final Waiting one = takeNext();
            if (one == null) {
                return;
            }
            try {
                if (isPassable(one.batch)) {
                    submitInOrder(one, false);
                } else {
                    findsRecords = reader.searchBefore(one.batch, () -> submitInOrder(one, true));
                }
            } catch (final RuntimeException | Error e) { // as in submit
                if (!one.done.isDone()) {
                    one.before.join();
                    one.done.complete(null);
                    one.caller.onUnknown(e);
                }
            }
        }
        beginTurn();
    }

    /** The batches before it are with threads that run, so the wait ends. */
    private void submitInOrder(final Waiting one, final boolean mayWait) {
        one.before.join();
        try {
            if (!submit(one.batch, one.caller, mayWait)) {
                submitAway(one.batch, one.caller);
            }
        } finally {
            one.done.complete(null);
        }
    }

    /** Returns false if the batch needs the disk, and this thread may not wait for it. */
    private boolean submit(final CommandBatch batch, final Caller caller, final boolean mayWait) {
        final Submission submission;
        try {
            submission = mayWait ? target.submit(batch, caller) : reader.submitAtOnce(target, batch, caller);
        } catch (final RuntimeException | Error e) { // the history has failed, and the client waits for its answer
            caller.onUnknown(e);
            return true;
        }
        if (submission != null && submission != Submission.ACCEPTED) {
            caller.onRefused(submission, batch);
        }
        return submission != null;
    }
}

package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.past.PostingScan;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Requests for the postings of book dates, as in {@code docs/reference/protocol.md}. Threads of its own answer them, on at most half of
 * the cores. Thread-safe.
 */
final class PostingPages {
    /** The role of a key must allow it, because the postings are those of all accounts. */
    static final int OPERATIONS = 1 << Operation.TRIAL_BALANCE.number();

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int COUNT = 8;
    private static final int FIRST_DATE = 12;
    private static final int LAST_DATE = 16;
    private static final int MOST_WAITING = 256;

    private final Node node;
    private final ThreadPoolExecutor threads;
    /** Each ends with its thread, soon after the last request. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<PostingScan> scans = ThreadLocal.withInitial(PostingScan::new);

    PostingPages(final Node node) {
        this.node = node;
        final int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        threads = new ThreadPoolExecutor(count, count, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MOST_WAITING), task -> {
            final Thread thread = new Thread(task, "suanpan-postings");
            thread.setDaemon(true);
            return thread;
        });
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns true if a key may read whole ledgers. */
    static boolean allows(final AccessKey key) {
        return (key.role().operations() & OPERATIONS) != 0
            && Stream.of(Bound.ACCOUNTS, Bound.ACCOUNT_CODES, Bound.CODES, Bound.SCOPES).noneMatch(key.bounds()::has);
    }

    /** Says what is wrong with a request; null = nothing. */
    static String fault(final CommandBatch frames) {
        final UnsafeBuffer frame = frames.buffer();
        final int count = frame.getInt(COUNT, ORDER);
        final int firstDate = frame.getInt(FIRST_DATE, ORDER);
        final boolean isValid = count == 0 ? firstDate >= 0 && firstDate <= frame.getInt(LAST_DATE, ORDER)
            : count > 0 && count <= PostingScan.PAGE && frame.getLong(0, ORDER) > 0;
        return frames.count() == 1 && isValid ? null
            : "postings: must be one frame with two book dates in their order, or with a record from 1 and a count up to "
                + PostingScan.PAGE;
    }

    void answer(final CommandBatch frames, final AccessKey key, final Response reply) {
        if (!allows(key)) {
            reply.refuse(Wire.NOT_ALLOWED, key.explain(Refusal.OUT_OF_BOUNDS, 0));
            return;
        }
        final UnsafeBuffer frame = frames.copy().buffer();
        try {
            threads.execute(() -> answer(frame, key.bounds(), reply));
        } catch (final RejectedExecutionException e) {
            reply.refuse(Wire.OVERLOADED, "the node has no room for another read of postings");
        }
    }

    private void answer(final UnsafeBuffer frame, final Bounds bounds, final Response reply) {
        try {
            node.lists(lists -> {
                final byte[] body = read(lists.postings(scans.get()), frame, bounds);
                if (reply.takeMore(body.length)) {
                    reply.answer(0, body);
                } else {
                    reply.refuse(Wire.OVERLOADED, "the node has no memory for so many rows");
                }
            });
        } catch (final PostingScan.Missing e) {
            reply.refuse(Wire.BAD_INPUT, "postings: " + e.getMessage() + "; ask another node, or read statements");
        } catch (final RuntimeException | OutOfMemoryError e) { // the client waits for its answer
            reply.onUnknown(e);
        }
    }

    private static byte[] read(final PostingScan scan, final UnsafeBuffer frame, final Bounds bounds) {
        if (frame.getInt(COUNT, ORDER) > 0) {
            return scan.read(frame.getLong(0, ORDER), frame.getInt(COUNT, ORDER), bounds);
        }
        return ByteBuffer.allocate(3 * Long.BYTES).order(ORDER).putLong(scan.lastBefore(frame.getInt(FIRST_DATE, ORDER)) + 1)
            .putLong(scan.lastBefore(frame.getInt(LAST_DATE, ORDER) + 1L)).putLong(scan.bookDate()).array();
    }
}

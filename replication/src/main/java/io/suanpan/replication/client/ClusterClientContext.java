package io.suanpan.replication.client;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.settings.Context;
import io.suanpan.replication.driver.DriverClock;
import io.suanpan.replication.driver.MemberThreads;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.driver.RestingIdleStrategy;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Settings of a client, except those of its connection. Set them, then pass the context to {@link ClusterClient}; later
 * changes have no effect.
 */
public final class ClusterClientContext extends Context<ClusterClientContext> {
    private static final int MOST_MESSAGES = 1 << 16;

    Supplier<IdleStrategy> idleStrategy = () -> new RestingIdleStrategy(
        new BackoffIdleStrategy(100, 20, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(50)));
    /** Null = the client belongs to no member. */
    MemberThreads member;
    private int ringCommands = 1 << 16;
    private int messageCommands = 2_048;
    private int messagesInFlight = 128;
    private int pageRows = 1 << 15;
    private long claimTimeoutNs;
    private long deadlineNs = TimeUnit.SECONDS.toNanos(10);
    private boolean useInvoker;
    private NanoClock clock = () -> DriverClock.ofThisProcess().nanoClock().nanoTime();

    /**
     * Sets the most commands that may wait or be in flight. Further batches are refused as overloaded.
     *
     * @param value commands, a power of two of at least 8,190
     */
    public ClusterClientContext ringCommands(final int value) {
        require(Integer.bitCount(value) == 1 && value >= CommandBatch.MAX_COMMANDS,
            "ring_commands: must be a power of two of at least 8190, is ", value);
        ringCommands = value;
        return this;
    }

    public int ringCommands() {
        return ringCommands;
    }

    /**
     * Sets how many waiting commands may be combined into one message. A larger single batch is still one message.
     *
     * @param value commands, 1 to 8,190
     */
    public ClusterClientContext messageCommands(final int value) {
        require(value >= 1 && value <= CommandBatch.MAX_COMMANDS, "message_commands: must be 1 to 8190, is ", value);
        messageCommands = value;
        return this;
    }

    public int messageCommands() {
        return messageCommands;
    }

    /**
     * Sets the most messages in flight.
     *
     * @param value messages, a power of two up to 65,536
     */
    public ClusterClientContext messagesInFlight(final int value) {
        require(Integer.bitCount(value) == 1 && value > 0 && value <= MOST_MESSAGES,
            "messages_in_flight: must be a power of two up to 65536, is ", value);
        messagesInFlight = value;
        return this;
    }

    public int messagesInFlight() {
        return messagesInFlight;
    }

    /**
     * Sets the memory for the rows of page reads. It must not be smaller than the cluster's own; otherwise a batch with
     * many pages is answered as unknown.
     *
     * @param value rows, a power of two of at least 8,190
     */
    public ClusterClientContext pageRows(final int value) {
        require(Integer.bitCount(value) == 1 && value >= RowMemory.MAX_PAGE,
            "page_rows: must be a power of two of at least 8190, is ", value);
        pageRows = value;
        return this;
    }

    public int pageRows() {
        return pageRows;
    }

    /**
     * Sets how long a submitting thread waits for room before the batch is refused.
     *
     * @param value nanoseconds; 0, the default, = refuse at once
     */
    public ClusterClientContext claimTimeoutNs(final long value) {
        require(value >= 0, "claim_timeout: must not be negative, is ", value);
        claimTimeoutNs = value;
        return this;
    }

    public long claimTimeoutNs() {
        return claimTimeoutNs;
    }

    /**
     * Sets the deadline for an answer, measured from the creation of its message. After it, the batch is answered as
     * unknown. The cluster must remember ids for much longer than this, because the client may send a command again
     * until then.
     *
     * @param value nanoseconds
     */
    public ClusterClientContext deadlineNs(final long value) {
        require(value > 0, "deadline: must be above 0, is ", value);
        deadlineNs = value;
        return this;
    }

    public long deadlineNs() {
        return deadlineNs;
    }

    /**
     * Lets the caller do the client's work with {@link ClusterClient#doWork()}, instead of a thread of the client.
     *
     * @param value true = the caller does the work
     */
    public ClusterClientContext useInvoker(final boolean value) {
        useInvoker = value;
        return this;
    }

    public boolean useInvoker() {
        return useInvoker;
    }

    /**
     * Sets the clock for deadlines and pauses.
     *
     * @param value like {@link System#nanoTime()}; any thread reads it. The default excludes times in which this
     *              process was suspended, so that the client sends commands in flight again after a pause instead of
     *              giving them up
     */
    public ClusterClientContext clock(final NanoClock value) {
        clock = value;
        return this;
    }

    public NanoClock clock() {
        return clock;
    }

    /** Makes the client's thread one of a member's. */
    @Internal
    public ClusterClientContext among(final MemberThreads threads) {
        member = threads;
        idleStrategy = () -> threads.idle(Part.CLIENT);
        return this;
    }

    private static void require(final boolean holds, final String rule, final long value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + value);
        }
    }
}

package io.suanpan.replication.client;

import io.suanpan.engine.command.RowMemory;
import io.suanpan.replication.wire.EgressMessage;
import org.agrona.DirectBuffer;

/**
 * Collects the rows that arrive before a message's results. If a message was sent twice, two leaders may answer it, and
 * the parts of their answers may be mixed. Each application has its own first sequence, and the newest one wins.
 * Agent's thread only; allocates nothing.
 */
final class RowCollector {
    private final RowMemory rows;
    private final int capacity;
    private long correlationId;
    private long firstSequence;
    private long count;

    RowCollector(final int capacity) {
        this.rows = new RowMemory(capacity);
        this.capacity = capacity;
    }

    /** Rows of the message that is being answered, from the start of the memory. */
    RowMemory rows() {
        return rows;
    }

    void onRows(final EgressMessage message, final DirectBuffer buffer) {
        if (message.correlationId() != correlationId) {
            reset();
            correlationId = message.correlationId();
        }
        if (message.firstSequence() < firstSequence) {
            return;
        }
        if (message.firstSequence() > firstSequence) {
            firstSequence = message.firstSequence();
            count = 0;
        }
        if (count + message.count() <= capacity) {
            rows.buffer().putBytes((int) count * RowMemory.ROW_BYTES, buffer, message.framesOffset(),
                message.count() * RowMemory.ROW_BYTES);
        }
        count += message.count();
    }

    /** Whether all rows of an application have arrived. */
    boolean isComplete(final EgressMessage results, final int expected) {
        return expected == 0 || (correlationId == results.correlationId() && firstSequence == results.firstSequence() && count == expected);
    }

    /** Whether there were more rows than the memory can hold. */
    boolean isOverrun() {
        return count > capacity;
    }

    /** Removes everything, before a new session whose cluster may count differently. */
    void reset() {
        firstSequence = 0;
        count = 0;
    }
}

package io.suanpan.engine.metrics;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts of results by operation and result code. One thread counts, without allocation or atomic instructions; any thread reads. */
public final class ResultCounts {
    private static final int OPERATIONS = 32;
    private static final int CODES = 256;

    private final AtomicLongArray counts = new AtomicLongArray(OPERATIONS * CODES);

    /** Counts results, except those of dry runs. */
    public void add(final FrameWindow results) {
        final UnsafeBuffer buffer = results.buffer();
        final int count = results.count();
        for (int i = 0; i < count; i++) {
            final int offset = results.offset(i);
            final int index = ResultFrame.operation(buffer, offset) * CODES + ResultFrame.resultCode(buffer, offset);
            if ((ResultFrame.marks(buffer, offset) & ResultFrame.DRY_RUN) == 0) {
                counts.setOpaque(index, counts.getPlain(index) + 1);
            }
        }
    }

    /** Number of commands of an operation that had this result. */
    public long of(final Operation operation, final ResultCode code) {
        return counts.getOpaque(operation.number() * CODES + code.number());
    }
}

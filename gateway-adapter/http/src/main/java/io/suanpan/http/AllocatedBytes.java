package io.suanpan.http;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;

/** Bytes that all threads have allocated on the heap. A thread that has ended counts as it was seen last. Thread-safe. */
final class AllocatedBytes {
    private Map<Long, Long> seen = Map.of();
    private long total;

    synchronized double read() {
        if (ManagementFactory.getThreadMXBean() instanceof com.sun.management.ThreadMXBean threads) {
            final long[] ids = threads.getAllThreadIds();
            final long[] bytes = threads.getThreadAllocatedBytes(ids);
            final Map<Long, Long> now = new HashMap<>();
            for (int i = 0; i < ids.length; i++) {
                total += Math.max(0, bytes[i] - seen.getOrDefault(ids[i], 0L));
                now.put(ids[i], bytes[i]);
            }
            seen = now;
        }
        return (double) total;
    }
}

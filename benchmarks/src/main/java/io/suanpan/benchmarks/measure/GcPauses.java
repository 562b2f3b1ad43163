package io.suanpan.benchmarks.measure;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Counter of the garbage collector's pauses in this JVM. Concurrent cycles, which stop no thread, are not counted. Thread-safe. */
public final class GcPauses {
    private static final Queue<Long> PAUSES_MS = new ConcurrentLinkedQueue<>();

    static {
        for (final GarbageCollectorMXBean bean : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (!bean.getName().matches(".*(Cycles|Concurrent).*") && bean instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, unused) -> add(notification), null, null);
            }
        }
    }

    private GcPauses() {}

    /** Counts the pauses since the last call, in milliseconds. */
    public static LongSummaryStatistics take() {
        return Stream.generate(PAUSES_MS::poll).takeWhile(Objects::nonNull).mapToLong(Long::longValue).summaryStatistics();
    }

    private static void add(final Notification notification) {
        if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            PAUSES_MS.add(GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData()).getGcInfo().getDuration());
        }
    }
}

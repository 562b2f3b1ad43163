package io.suanpan.replication.driver;

import io.aeron.CncFileDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Counters of a media driver, in memory that stays readable as long as a thread holds one of them.
 *
 * <p>An Aeron client releases the memory of its counters when it closes, or when it ends after a fault. A later read of
 * such a counter crashes the JVM. So every counter that our threads read comes from here: this mapping of the same file
 * belongs to no client, and the garbage collector releases it. A counter whose owner has ended keeps its last value
 * until the driver reuses it.
 */
public final class DriverCounters {
    private final AtomicBuffer values;
    private final CountersReader all;

    /** Maps the counters of the media driver in a directory. The driver must be running. */
    public DriverCounters(final String aeronDirectory) {
        final MappedByteBuffer file = IoUtil.mapExistingFile(
            new File(aeronDirectory, CncFileDescriptor.CNC_FILE), CncFileDescriptor.CNC_FILE);
        final DirectBuffer layout = CncFileDescriptor.createMetaDataBuffer(file);
        this.values = CncFileDescriptor.createCountersValuesBuffer(file, layout);
        this.all = new CountersReader(CncFileDescriptor.createCountersMetaDataBuffer(file, layout), values);
    }

    /** Standbys and backups to which the driver sends a log now. Any thread. */
    public List<LogCopy> copies() {
        return LogCopy.of(all);
    }

    /**
     * The same counter in this memory. Any thread may read it at any time, also after Aeron has closed the original.
     */
    public AtomicCounter of(final AtomicCounter counter) {
        return new AtomicCounter(values, counter.id());
    }
}

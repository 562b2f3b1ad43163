package io.suanpan.replication.driver;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.status.PublisherPos;
import io.aeron.driver.status.ReceiverPos;
import io.aeron.driver.status.StreamCounter;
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
    private static final int STREAM_ID_AT = CountersReader.KEY_OFFSET + StreamCounter.STREAM_ID_OFFSET;
    private static final int SESSION_ID_AT = CountersReader.KEY_OFFSET + StreamCounter.SESSION_ID_OFFSET;
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();

    private final AtomicBuffer values;
    private final CountersReader all;

    /**
     * Stream of the log that a member records.
     *
     * @param received end of what it has put into the log as the leader, or received without a gap
     * @param written  end of what it has written
     */
    public record Recorded(long received, long written) {}

    /** Maps the counters of the media driver in a directory. The driver must be running. */
    public DriverCounters(final String aeronDirectory) {
        final MappedByteBuffer file = IoUtil.mapExistingFile(
            new File(aeronDirectory, CncFileDescriptor.CNC_FILE), CncFileDescriptor.CNC_FILE);
        final DirectBuffer layout = CncFileDescriptor.createMetaDataBuffer(file);
        this.values = CncFileDescriptor.createCountersValuesBuffer(file, layout);
        this.all = new CountersReader(CncFileDescriptor.createCountersMetaDataBuffer(file, layout), values);
    }

    /** Stream of the log that this member records now, not one that lingers; both positions are 0 if there is none. Any thread. */
    public Recorded log() {
        for (int id = 0; id <= all.maxCounterId() && all.getCounterState(id) != CountersReader.RECORD_UNUSED; id++) {
            if (all.getCounterState(id) == CountersReader.RECORD_ALLOCATED && isEndOfLog(id)) {
                final int recording = RecordingPos.findCounterIdBySession(all, key(id, SESSION_ID_AT), Aeron.NULL_VALUE);
                if (recording != CountersReader.NULL_COUNTER_ID) {
                    final long written = all.getCounterValue(recording);
                    return new Recorded(Math.max(written, endOf(key(id, SESSION_ID_AT))), written);
                }
            }
        }
        return new Recorded(0, 0);
    }

    /** A leader's streams for catch-ups have the session of its log. */
    private long endOf(final int session) {
        long end = 0;
        for (int id = 0; id <= all.maxCounterId() && all.getCounterState(id) != CountersReader.RECORD_UNUSED; id++) {
            if (all.getCounterState(id) == CountersReader.RECORD_ALLOCATED && isEndOfLog(id) && key(id, SESSION_ID_AT) == session) {
                end = Math.max(end, all.getCounterValue(id));
            }
        }
        return end;
    }

    private boolean isEndOfLog(final int id) {
        final int type = all.getCounterTypeId(id);
        return (type == PublisherPos.PUBLISHER_POS_TYPE_ID || type == ReceiverPos.RECEIVER_POS_TYPE_ID)
            && key(id, STREAM_ID_AT) == LOG_STREAM_ID;
    }

    private int key(final int id, final int at) {
        return all.metaDataBuffer().getInt(CountersReader.metaDataOffset(id) + at);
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

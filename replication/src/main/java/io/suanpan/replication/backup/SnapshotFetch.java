package io.suanpan.replication.backup;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.archive.codecs.RecordingSignal;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.suanpan.engine.background.BytePace;
import io.suanpan.replication.driver.LogCopy;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.driver.SocketWindow;
import io.suanpan.replication.errors.AeronErrors;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.seed.ContinuedLog;
import io.suanpan.replication.seed.SeedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;

/**
 * Copies one snapshot from the archive of a member, and begins an empty log after it, as Raft's InstallSnapshot does. An archive answers
 * also while the cluster has no leader. One thread.
 */
public final class SnapshotFetch implements AutoCloseable {
    private static final AeronErrors ERRORS = new AeronErrors("fetch of a snapshot");

    private final BackupContext context;
    private final OfferedSnapshot snapshot;
    private final CopyArchive local;
    private final AtomicLong bytes = new AtomicLong();
    private final List<Long> copied = new ArrayList<>();

    private AeronArchive archive;
    private RecordingLog terms;
    private long replicationId = Aeron.NULL_VALUE;
    private long recordingId;
    private boolean isSynced;
    private boolean hasEnded;

    private SnapshotFetch(final BackupContext context, final OfferedSnapshot snapshot) {
        this.context = context;
        this.snapshot = snapshot;
        local = new CopyArchive(context, ERRORS, ERRORS::onError);
    }

    /**
     * Begins the copy.
     *
     * @param context settings with the source as their only member, and a directory without a log
     */
    public static SnapshotFetch launch(final BackupContext context, final OfferedSnapshot snapshot) {
        final SnapshotFetch fetch = new SnapshotFetch(context.conclude(), snapshot);
        try {
            fetch.start();
            return fetch;
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietClose(fetch);
            throw e;
        }
    }

    private void start() {
        local.start(() -> local.parts.archive().idleStrategySupplier(
            () -> new SnapshotPace(local.parts.threads().idle(Part.ARCHIVE), new BytePace(context.bytesPerSecond()), bytes)));
        terms = new RecordingLog(local.clusterDirectory(), true);
        new ContinuedLog(context.directory(), snapshot.log()).begin(local.client, terms);
        archive = AeronArchive.connect(local.newClient().recordingSignalConsumer(this::onSignal));
    }

    /**
     * Does the next step, and returns true when the directory has the snapshot.
     *
     * @throws SeedException if the source has failed, or has deleted the snapshot
     */
    public boolean poll() {
        try {
            if (replicationId == Aeron.NULL_VALUE) {
                replicate(copied.isEmpty() ? snapshot.ledger() : snapshot.consensus());
            }
            archive.pollForRecordingSignals();
            if (hasEnded && !isSynced) {
                throw new SeedException("the snapshot of " + source().ingress() + " has ended early", null);
            }
            return hasEnded && archive.getStopPosition(recordingId) != AeronArchive.NULL_POSITION && onCopied();
        } catch (final AeronException e) {
            throw new SeedException("cannot copy the snapshot of " + source().ingress() + ": " + e.getMessage(), e);
        }
    }

    private MemberAddress source() {
        return context.members().getFirst();
    }

    private void replicate(final long sourceId) {
        isSynced = false;
        hasEnded = false;
        final String channel = new ChannelUriStringBuilder(LogCopy.channel(SocketWindow.granted(context.network().windowBytes())))
            .endpoint(context.address().catchUp()).build();
        replicationId = archive.replicate(sourceId, AeronArchive.Configuration.controlStreamId(),
            "aeron:udp?endpoint=" + source().archiveControl(),
            new ReplicationParams().replicationChannel(channel).replicationSessionId(BitUtil.generateRandomisedId()));
    }

    private void onSignal(final long controlSessionId, final long correlationId, final long recording, final long subscriptionId,
        final long position, final RecordingSignal signal) {
        if (correlationId == replicationId && signal == RecordingSignal.SYNC) {
            recordingId = recording;
            isSynced = true;
        } else if (correlationId == replicationId && signal == RecordingSignal.REPLICATE_END) {
            hasEnded = true;
        }
    }

    private boolean onCopied() {
        copied.add(recordingId);
        replicationId = Aeron.NULL_VALUE;
        if (copied.size() == 1) {
            return false;
        }
        new ContinuedLog(context.directory(), snapshot.log()).list(terms, copied.getFirst(), copied.getLast(), snapshot.timestamp());
        return true;
    }

    /** About the bytes that have arrived. */
    public long bytes() {
        return bytes.get();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(archive, terms, local);
    }
}

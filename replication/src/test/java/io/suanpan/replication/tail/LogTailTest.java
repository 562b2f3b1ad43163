package io.suanpan.replication.tail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.suanpan.engine.ring.Await;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.member.NetworkContext;
import io.suanpan.replication.recording.RecordedLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading of a copy that stops and continues. */
class LogTailTest {
    private static final int TERM_BYTES = 1 << 16;
    private static final int MTU_BYTES = 1_024;
    private static final int STREAM_ID = 7;

    @TempDir
    private Path directory;

    /** Only the first fragment of the message is there at first, as if the source had died. */
    @Test
    @SuppressWarnings("try") // driver and archive only have to run
    void shouldNotDropAMessageInWhichTheCopyHasStopped() {
        final MemberParts parts = new MemberParts(new ClusterMemberContext().directory(directory)
            .network(new NetworkContext().aeronDirectory(directory.resolve("aeron").toString())).conclude(), Throwable::printStackTrace,
            Throwable::printStackTrace);
        final List<Integer> lengths = new ArrayList<>();
        try (MediaDriver driver = MediaDriver.launch(parts.driver());
            Archive archive = Archive.launch(parts.archive().controlChannelEnabled(false)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel("aeron:ipc")));
            AeronArchive client = AeronArchive.connect(parts.withConnection(parts.archiveClient()));
            LogTail tail = new LogTail(client, new RecordedLog(0, 0), 0, (buffer, offset, length, header) -> lengths.add(length))) {
            record(client, 0, FrameDescriptor.BEGIN_FRAG_FLAG);
            final int[] steps = new int[1];
            Await.until("the replay has begun, has its image, and has read the fragment", () -> {
                steps[0] += tail.poll();
                return steps[0] >= 3;
            });
            record(client, MTU_BYTES, FrameDescriptor.END_FRAG_FLAG);
            Await.until("the whole copy is read", () -> tail.poll() == 0 && tail.position() == 2 * MTU_BYTES);
        }
        assertEquals(List.of(2 * (MTU_BYTES - DataHeaderFlyweight.HEADER_LENGTH)), lengths);
    }

    private static void record(final AeronArchive client, final int position, final byte flags) {
        final String channel = new ChannelUriStringBuilder("aeron:ipc").mtu(MTU_BYTES).initialPosition(position, 0, TERM_BYTES).build();
        try (ExclusivePublication publication = client.context().aeron().addExclusivePublication(channel, STREAM_ID)) {
            final String own = ChannelUri.addSessionId(channel, publication.sessionId());
            if (position == 0) {
                client.startRecording(own, STREAM_ID, SourceLocation.LOCAL, true);
            } else {
                client.extendRecording(0, own, STREAM_ID, SourceLocation.LOCAL, true);
            }
            final BufferClaim claim = new BufferClaim();
            Await.until("the archive listens", () -> publication.tryClaim(publication.maxPayloadLength(), claim) > 0);
            claim.flags(flags).commit();
            Await.until("the archive records", () -> RecordingPos.findCounterIdBySession(client.context().aeron().countersReader(),
                publication.sessionId(), client.archiveId()) >= 0);
        }
        Await.until("the recording has stopped", () -> client.getStopPosition(0) == position + MTU_BYTES);
    }
}

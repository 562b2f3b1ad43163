package io.suanpan.replication.tail;

import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.suanpan.replication.recording.RecordedLog;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Reads the log while it is being copied, by replaying the recording on this machine. If the copying stops, the replay
 * ends; it starts again behind the last whole message when there is more. One thread.
 */
public final class LogTail implements AutoCloseable {
    private static final int STREAM_ID = 2_002;
    private static final int FRAGMENTS_AT_ONCE = 64;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final AeronArchive archive;
    private final RecordedLog log;
    private final FragmentHandler handler;
    private final FragmentHandler onFragment = this::onFragment;
    private FragmentAssembler assembler;
    private Subscription subscription;
    private Image image;
    private long position;
    /** End of the last fragment, which can be within a message. */
    private long readPosition;
    private boolean isInMessage;
    private long nextLookNs = System.nanoTime();

    public LogTail(final AeronArchive archive, final RecordedLog log, final long position, final FragmentHandler handler) {
        this.archive = archive;
        this.log = log;
        this.position = position;
        this.readPosition = position;
        this.handler = handler;
    }

    /** Reads some of the new messages. */
    public int poll() {
        if (subscription == null) {
            return begin();
        }
        if (image == null) {
            image = subscription.imageCount() == 0 ? null : subscription.imageAtIndex(0);
            return image == null ? 0 : 1;
        }
        final int fragments = image.poll(onFragment, FRAGMENTS_AT_ONCE);
        readPosition = image.position();
        if (!isInMessage) {
            position = readPosition;
        }
        if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
            close();
        }
        return fragments;
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final long end = header.position(); // first, because the handler may change the header
        isInMessage = (header.flags() & FrameDescriptor.END_FRAG_FLAG) == 0;
        assembler.onFragment(buffer, offset, length, header);
        if (!isInMessage) {
            position = end;
        }
    }

    private int begin() {
        if (System.nanoTime() - nextLookNs < 0) {
            return 0;
        }
        nextLookNs = System.nanoTime() + LOOK_NS;
        if (log.end(archive) <= readPosition) {
            return 0;
        }
        assembler = new FragmentAssembler(handler);
        subscription = archive.replay(log.id(), position, Long.MAX_VALUE - position, "aeron:ipc", STREAM_ID);
        return 1;
    }

    /** Position up to which the log was read. */
    public long position() {
        return position;
    }

    public long readPosition() {
        return readPosition;
    }

    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
            subscription = null;
            image = null;
        }
    }
}

package io.suanpan.replication.service;

import io.aeron.Image;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.replication.wire.IngressMessage;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Passes the next messages of the log to some {@link Preparer}s, so that the ledger's thread does only what needs the ledger. It decides
 * nothing, so it may see messages that are never committed. The thread that polls the log owns it; it takes no lock.
 */
public final class LogPreview implements AutoCloseable {
    /** Several, so that their waits for the disk overlap. */
    private static final int PREPARERS = 8;
    /** Fewer frames take less time than waking a thread does, unless they need the disk. */
    private static final int LEAST_FRAMES = 64;
    /** The preparers then need at most about 3 % of the heap. */
    private static final long MOST_FRAMES = Runtime.getRuntime().maxMemory() >> 17;
    /** Bytes of log after the last old record in which it expects more. They take far longer to apply than one read of the disk. */
    private static final long EXPECTED_BYTES = 1 << 20;
    private static final int NONE = -1;

    private final Ledger ledger;
    private final LongPredicate isOfOwnPorts;
    private final BooleanSupplier answers;
    private final Preparer[] preparers = new Preparer[PREPARERS];
    /** Position after the message of each preparer. */
    private final long[] ends = new long[PREPARERS];
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder session = new SessionMessageHeaderDecoder();
    private final IngressMessage message = new IngressMessage();
    private final ControlledFragmentHandler onTermBuffer = this::onTermBuffer;

    private Image image;
    /** Buffer of the image that has the last message; null = none. */
    private UnsafeBuffer termBuffer;
    /** Position after that buffer. */
    private long termEnd;
    /** Position after the message that the ledger applies, or has applied last. */
    private long position;
    private long seenPosition;
    /** Preparer that gets the further fragments of a message. */
    private int open = NONE;
    private long recordsRead;
    private long expectedUpTo;

    /**
     * Begins to supply an applier. Its threads inherit the caller's cores.
     *
     * @param isOfOwnPorts tells the session of this node's own ports, which have read the old records of its messages
     * @param answers      tells whether this node answers messages. Otherwise it skips those of reads
     */
    public LogPreview(
        final CommandApplier applier, final HistoryReader reader, final LongPredicate isOfOwnPorts, final BooleanSupplier answers) {
        this.answers = answers;
        this.isOfOwnPorts = isOfOwnPorts;
        ledger = applier.ledger();
        Arrays.setAll(preparers, i -> new Preparer(reader));
        applier.prepared(this::take);
    }

    /** Notes the message that is applied next, and looks behind it. The header is not valid afterwards. */
    @SuppressWarnings("ReferenceEquality") // each term has an image of its own
    public void onNext(final Header header) {
        position = header.position();
        if (header.context() != image && header.context() instanceof final Image log) {
            image = log;
            seenPosition = 0;
            termEnd = 0;
            Arrays.fill(ends, 0);
        }
        if (image != null && position > termEnd) {
            termBuffer = null;
            image.controlledPoll(onTermBuffer, 1); // the caller is inside a poll of this buffer, and this one consumes nothing
            termEnd = ((position - 1) | (image.termBufferLength() - 1)) + 1;
        }
        poll();
    }

    /** Passes on the messages that have arrived since the last call. */
    public void poll() {
        if (termBuffer == null || image.isClosed()) {
            return;
        }
        if (ledger.recalls() != null && ledger.recalls().recordsRead() != recordsRead) {
            recordsRead = ledger.recalls().recordsRead();
            expectedUpTo = position + EXPECTED_BYTES;
        }
        final long polled = image.position();
        if (seenPosition < Math.max(polled, position)) {
            seenPosition = Math.max(polled, position);
            open = NONE;
        }
        while (seenPosition < termEnd) {
            final int offset = (int) seenPosition & (termBuffer.capacity() - 1);
            final int length = FrameDescriptor.frameLengthVolatile(termBuffer, offset);
            final long end = seenPosition + BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
            if (length <= 0 || (!FrameDescriptor.isPaddingFrame(termBuffer, offset) && !pass(offset, length, end))) {
                return;
            }
            seenPosition = end;
        }
    }

    /** Returns true if the log arrives on more than one stream. */
    public boolean hasBothStreams() {
        return image != null && image.activeTransportCount() > 1;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(preparers);
    }

    /** Preparer of the message that is applied next; null = it has none. */
    Preparer next() {
        for (int i = 0; i < PREPARERS; i++) {
            if (ends[i] == position) {
                return preparers[i];
            }
        }
        return null;
    }

    private ReceivedMessage take(final DirectBuffer buffer, final int offset, final int length) {
        final Preparer preparer = next();
        return preparer == null ? null : preparer.take(buffer, offset, length);
    }

    private ControlledFragmentHandler.Action onTermBuffer(final DirectBuffer buffer, final int offset, final int length,
        final Header header) {
        termBuffer = (UnsafeBuffer) buffer;
        return ControlledFragmentHandler.Action.ABORT;
    }

    /** Passes on one frame of the term buffer. Returns false if no preparer is free for it. */
    private boolean pass(final int frameOffset, final int frameLength, final long end) {
        final byte flags = FrameDescriptor.frameFlags(termBuffer, frameOffset);
        final int offset = frameOffset + DataHeaderFlyweight.HEADER_LENGTH;
        final int length = frameLength - DataHeaderFlyweight.HEADER_LENGTH;
        int skipped = 0;
        if ((flags & FrameDescriptor.BEGIN_FRAG_FLAG) != 0 && examine(termBuffer, offset, length)) {
            skipped = AeronCluster.SESSION_HEADER_LENGTH;
            open = claim();
            if (open == NONE) {
                return false;
            }
        }
        if (open != NONE) {
            preparers[open].append(termBuffer, offset + skipped, length - skipped);
            if ((flags & FrameDescriptor.END_FRAG_FLAG) != 0) {
                ends[open] = end;
                preparers[open].begin(ledger);
                open = NONE;
            }
        }
        return true;
    }

    /** Reads the beginning of a message. Returns true if it is worth preparing. */
    private boolean examine(final DirectBuffer buffer, final int offset, final int length) {
        if (length <= AeronCluster.SESSION_HEADER_LENGTH + IngressMessage.HEADER_BYTES
            || messageHeader.wrap(buffer, offset).templateId() != SessionMessageHeaderDecoder.TEMPLATE_ID) {
            return false;
        }
        final int frames = message.wrap(buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, IngressMessage.HEADER_BYTES).count();
        final boolean isCached = isOfOwnPorts.test(session.wrapAndApplyHeader(buffer, offset, messageHeader).clusterSessionId());
        return frames <= MOST_FRAMES && (frames >= LEAST_FRAMES || (position < expectedUpTo && !isCached))
            && (!message.hasReads() || answers.getAsBoolean());
    }

    private int claim() {
        for (int i = 0; i < PREPARERS; i++) {
            if (ends[i] < position && preparers[i].clear()) {
                return i;
            }
        }
        return NONE;
    }
}

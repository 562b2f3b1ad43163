package io.suanpan.replication.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.ImageControlledFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.replication.driver.DriverClock;
import io.suanpan.replication.wire.IngressMessage;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Read-ahead in real streams of Aeron, with fragments, padding and several term buffers. Results never show whether it works. */
class LogPreviewTest {
    private static final int TERM_BYTES = 256 << 10;
    private static final String CHANNEL = "aeron:ipc?mtu=1408|term-length=" + TERM_BYTES;
    private static final int LARGE = 64;
    private static final int BURST = 4;

    private final SplittableRandom random = new SplittableRandom(Seeds.next(LogPreviewTest.class));
    private final UnsafeBuffer sessionHeader = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
    private long sent;
    private long polled;
    private long lastPosition;

    @Test
    @SuppressWarnings("try") // the driver only runs
    void shouldPrepareEachLargeMessageThatWaitsAndConsumeNone(@TempDir final Path directory) {
        final String name = directory.resolve("aeron").toString();
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(sessionHeader, 0, new MessageHeaderEncoder());
        final DriverClock clock = DriverClock.ofThisProcess();
        try (MediaDriver driver = MediaDriver.launch(clock.driver().aeronDirectoryName(name).threadingMode(ThreadingMode.SHARED));
            Aeron aeron = Aeron.connect(clock.client(name, Throwable::printStackTrace));
            LogPreview preview = new HistoryMember(100, 0).preview()) {
            for (int stream = 1; stream <= 2; stream++) { // as for each leader
                try (Subscription subscription = aeron.addSubscription(CHANNEL, stream);
                    ExclusivePublication log = aeron.addExclusivePublication(CHANNEL, stream)) {
                    Await.until("the stream is open", subscription::isConnected);
                    follow(log, subscription.imageAtIndex(0), preview);
                }
            }
        }
    }

    private void follow(final ExclusivePublication log, final Image image, final LogPreview preview) {
        final ImageControlledFragmentAssembler messages = new ImageControlledFragmentAssembler(
            (buffer, offset, length, header) -> onMessage(preview, buffer, offset + AeronCluster.SESSION_HEADER_LENGTH,
                length - AeronCluster.SESSION_HEADER_LENGTH, header));
        final Command command = Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build();
        lastPosition = 0;
        while (log.position() < 4L * TERM_BYTES) {
            for (int i = 0; i < BURST; i++) {
                final int count = random.nextInt(4) == 0 ? random.nextInt(1, LARGE) : random.nextInt(LARGE, 2 * LARGE);
                final UnsafeBuffer message = Messages.of(++sent, List.of(Collections.nCopies(count, command)));
                Await.until("it is sent", () -> log.offer(sessionHeader, 0, sessionHeader.capacity(), message, 0, message.capacity()) > 0);
            }
            preview.poll();
            Await.until("all are polled",
                () -> image.controlledPoll(messages, Integer.MAX_VALUE) == 0 && image.position() == log.position());
            assertEquals(sent, polled, "messages that were as expected");
        }
    }

    /** Aeron catches what this throws, so it counts only the messages that pass. */
    private Action onMessage(final LogPreview preview, final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final boolean beginsTerm = lastPosition == 0 || (header.position() - 1) / TERM_BYTES != (lastPosition - 1) / TERM_BYTES;
        lastPosition = header.position();
        preview.onNext(header);
        final IngressMessage message = new IngressMessage().wrap(buffer, offset, length);
        assertEquals(polled + 1, message.correlationId());
        final Preparer preparer = preview.next();
        assertEquals(message.count() >= LARGE && !beginsTerm, preparer != null);
        if (preparer != null) {
            Await.until("it is prepared", preparer::isReady);
            assertNotNull(preparer.take(buffer, offset, length));
        }
        polled++;
        return Action.CONTINUE;
    }
}

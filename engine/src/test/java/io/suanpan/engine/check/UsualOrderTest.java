package io.suanpan.engine.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.wire.KeyFrames;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The short check of the usual order accepts no frame that the full check refuses. */
class UsualOrderTest {
    @ParameterizedTest
    @ValueSource(
        strings = {"", "s", "shop-12", "shop-123", "shop-1234", "0123456789012345678901234567890", "01234567890123456789012345678901"})
    void shouldAgreeWithTheFullCheckOnEveryValueOfEveryByte(final String scope) {
        final OrderCall call = OrderCall.pay("A-1" + scope, 1, 2, 3).rule("standard");
        final CommandBatch batch = OrderStream.frames(List.of((scope.isEmpty() ? call : call.scope(scope)).build()));
        final UnsafeBuffer buffer = batch.buffer();

        for (int at = 0; at < 2 * CommandFrame.BYTES; at++) {
            final int frame = at & -CommandFrame.BYTES;
            final byte right = buffer.getByte(at);
            assertTrue(OrderCheck.isUsual(header(buffer, frame), buffer, frame));
            for (int value = 0; value < 256; value++) {
                buffer.putByte(at, (byte) value);
                assertEquals(FrameCheck.firstFault(header(buffer, frame), buffer, frame),
                    FrameCheck.fault(buffer, frame, CommandFrame.BYTES),
                    "byte " + at + " is " + value);
            }
            buffer.putByte(at, right);
        }
    }

    private static long header(final UnsafeBuffer buffer, final int frame) {
        return KeyFrames.withoutKey(buffer.getLong(frame, ByteOrder.LITTLE_ENDIAN));
    }
}

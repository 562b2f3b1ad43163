package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.replication.lead.Pulse;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PulseCodecTest {
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void shouldReadWhatItWrites(final boolean hasJoined, final boolean isWritingSnapshot) {
        final Pulse pulse = new Pulse(1, hasJoined, isWritingSnapshot, 2, 3, 4, 5,
            List.of(Pulse.Link.NEW, new Pulse.Link(Pulse.Reach.SHORT, 6).after(50), Pulse.Link.NEW));
        final ByteBuffer packet = ByteBuffer.wrap(PulseCodec.answer(7, PulseCodec.QUESTION_BYTES, pulse));
        assertEquals(PulseCodec.answerBytes(3), packet.remaining());
        assertEquals(7, packet.getLong());
        assertEquals(pulse, PulseCodec.pulse(packet));
        final ByteBuffer padded = ByteBuffer.wrap(PulseCodec.answer(7, 1_408, pulse));
        assertEquals(1_408, padded.remaining());
        assertEquals(pulse, PulseCodec.pulse(padded.position(Long.BYTES)));
    }
}

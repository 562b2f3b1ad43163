package io.suanpan.engine.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of a reference reads whole words. It must still see each byte. */
class ReferenceTextTest {
    private static final Pattern VALID = Pattern.compile("\\P{Cntrl}+\\x00*");

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 31, 32, 126, 127, 128, 159, 255})
    void shouldCheckAByteAtEveryPlaceOfEveryLength(final int value) {
        final CommandBatch batch = new CommandBatch(2);
        batch.transfer(Operation.TRANSFER);
        batch.reference(0, "x");
        for (int length = 0; length <= ReferenceFrames.MAX_BYTES; length++) {
            for (int place = 0; place < ReferenceFrames.MAX_BYTES; place++) {
                final byte[] text = new byte[ReferenceFrames.MAX_BYTES];
                Arrays.fill(text, 0, length, (byte) ' ');
                text[place] = (byte) value;
                batch.buffer().putBytes(CommandFrame.BYTES + ReferenceFrames.TEXT, text);
                assertEquals(VALID.matcher(new String(text, StandardCharsets.ISO_8859_1)).matches(),
                    FrameCheck.fault(batch.buffer(), CommandFrame.BYTES, CommandFrame.BYTES) == null, "at " + place + " of " + length);
            }
        }
    }
}

package io.suanpan.engine.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Campaign;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ids that are hashed together are those of the JDK's SHA-256. The campaign runs until the compiler has made the vector loops. */
@Tag(Campaign.SCALED)
class ReferenceLanesTest {
    private static final int SLOT = 128;
    private static final Operation[] OPERATIONS = {Operation.PAY, Operation.TRANSFER, Operation.HOLD, Operation.CAPTURE, Operation.RELEASE,
        Operation.INCREMENT, Operation.REFUND, Operation.REVERSE};

    private final Random random = new Random(30);

    @ParameterizedTest
    @CsvSource({"true, 256", "true, 255", "true, 64", "true, 63", "true, 1", "false, 256"})
    void shouldGiveTheIdsOfEveryLengthOperationAndAttempt(final boolean usesLanes, final int size) {
        final ReferenceLanes lanes = new ReferenceLanes(usesLanes);
        final String[] texts = new String[size];
        for (int round = 0; round < Campaign.size(27, 108); round++) {
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[SLOT * size]);
            lanes.begin(buffer);
            for (int lane = 0; lane < size; lane++) {
                texts[lane] = text(1 + (round + lane) % ReferenceFrames.MAX_BYTES);
                buffer.putBytes(SLOT * lane + 1, texts[lane].getBytes(StandardCharsets.UTF_8));
                assertEquals(lane, lanes.add(SLOT * lane + 1));
            }
            for (final Operation operation : OPERATIONS) {
                lanes.choose(operation.number(), 1 + round % 9, size);
                for (int lane = 0; lane < size; lane++) {
                    lanes.calculate(lane);
                    assertEquals(ReferenceIds.id(operation.text(), texts[lane], 1 + round % 9), new Id128(lanes.hi(), lanes.lo()));
                }
            }
        }
    }

    /** A node hashes frames before it checks them. One that it refuses must not change the ids of the next order. */
    @Test
    void shouldKeepNothingOfAMalformedText() {
        final ReferenceHasher hasher = new ReferenceHasher();
        for (int round = 0; round < 2_000; round++) {
            final byte[] malformed = new byte[SLOT];
            random.nextBytes(malformed);
            malformed[random.nextInt(SLOT)] = 0;
            hasher.text(new UnsafeBuffer(malformed), 0);
            hasher.calculate(ReferenceHasher.ENTRY, 1);

            final String text = text(1 + random.nextInt(ReferenceFrames.MAX_BYTES));
            final Operation operation = OPERATIONS[random.nextInt(OPERATIONS.length)];
            final int attempt = 1 + random.nextInt(ReferenceIds.FOUND_ATTEMPTS + 1);
            hasher.text(new UnsafeBuffer(Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), SLOT)), 0);
            hasher.calculate(operation.number(), attempt);
            assertEquals(ReferenceIds.id(operation.text(), text, attempt), new Id128(hasher.hi, hasher.lo), text);
        }
    }

    /** Text with a number of bytes, some of which have their top bit set. */
    private String text(final int bytes) {
        final StringBuilder text = new StringBuilder();
        int left = bytes;
        while (left > 0) {
            final boolean isWide = left >= 3 && random.nextInt(4) == 0;
            text.append((char) (isWide ? '订' + random.nextInt(100) : ' ' + random.nextInt(95)));
            left -= isWide ? 3 : 1;
        }
        return text.toString();
    }
}

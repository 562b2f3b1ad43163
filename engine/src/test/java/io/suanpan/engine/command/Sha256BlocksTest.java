package io.suanpan.engine.command;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Sha256BlocksTest {
    @Test
    void shouldReadTheStateOfTheJdk() {
        final MessageDigest sha256 = ReferenceIds.sha256();
        final String provided = sha256.getProvider().getService("MessageDigest", "SHA-256").getClassName();
        final Sha256Blocks blocks = new Sha256Blocks(sha256);
        assertEquals(provided.startsWith("sun.security.provider.SHA2"), blocks.isDirect(), provided);
        assertEveryLength(blocks);
    }

    @Test
    void shouldCallDigestWithAnotherProvider() {
        final Sha256Blocks blocks = new Sha256Blocks(new OtherSha256());
        assertFalse(blocks.isDirect());
        assertEveryLength(blocks);
    }

    /** A byte in its buffer makes the JDK's hash behave like one that compresses its blocks later. */
    @Test
    void shouldCallDigestIfTheStateGivesAnotherResult() {
        final MessageDigest lagging = ReferenceIds.sha256();
        lagging.update((byte) 1);
        final Sha256Blocks blocks = new Sha256Blocks(lagging);
        assertFalse(blocks.isDirect());
        assertEveryLength(blocks);
    }

    private static void assertEveryLength(final Sha256Blocks blocks) {
        final Random random = new Random(30);
        for (int length = 0; length <= 2 * Sha256Blocks.BYTES; length++) {
            final int start = random.nextInt(16);
            final byte[] message = new byte[4 * Sha256Blocks.BYTES];
            random.nextBytes(message);
            Arrays.fill(message, start + length, message.length, (byte) 0);
            final byte[] before = message.clone();
            blocks.hash(message, start, length);
            final ByteBuffer expected = ByteBuffer.wrap(ReferenceIds.sha256().digest(Arrays.copyOfRange(before, start, start + length)));
            assertEquals(expected.getLong(), blocks.first, "length " + length);
            assertEquals(expected.getLong(), blocks.second, "length " + length);
            assertArrayEquals(before, message);
        }
    }

    private static final class OtherSha256 extends MessageDigest {
        private final MessageDigest inner = ReferenceIds.sha256();

        OtherSha256() {
            super("SHA-256");
        }

        @Override
        protected void engineUpdate(final byte input) {
            inner.update(input);
        }

        @Override
        protected void engineUpdate(final byte[] input, final int offset, final int length) {
            inner.update(input, offset, length);
        }

        @Override
        protected byte[] engineDigest() {
            return inner.digest();
        }

        @Override
        protected void engineReset() {
            inner.reset();
        }
    }
}

package io.suanpan.engine.command;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.agrona.UnsafeApi;

/**
 * SHA-256 of short messages, by the JDK's compression function. For one block, {@link MessageDigest#digest} takes longer to buffer, pad
 * and reset than to hash. So this class pads the message in place, passes whole blocks, and reads the state of the JDK's hash directly.
 * That state is no API: with a provider that lacks it, or gives another result this way, the class calls {@code digest}.
 *
 * <p>One thread; allocates nothing after construction.
 */
final class Sha256Blocks {
    /** Bytes of a block. */
    static final int BYTES = 64;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int STATE = 8;

    /** First two quarters of the last hash. */
    long first;
    long second;

    private final MessageDigest sha256;
    private final byte[] digest = new byte[STATE * Integer.BYTES];
    private final int[] firstState;
    /** Null = the provider does not show it. */
    private int[] state;

    /** Takes over a new SHA-256. */
    Sha256Blocks(final MessageDigest sha256) {
        this.sha256 = sha256;
        state = stateOf(sha256);
        firstState = state == null ? null : state.clone();
        if (!IntStream.of(1, BYTES, 2).allMatch(this::agrees)) {
            state = null;
            sha256.reset();
        }
    }

    /** Returns true if it reads the state of the JDK's hash. */
    boolean isDirect() {
        return state != null;
    }

    /** Hashes some bytes. Zeros must follow them, up to the end of the block that has room for 9 more bytes; they are zeros afterwards. */
    void hash(final byte[] message, final int start, final int length) {
        final int[] words = state;
        if (words == null) {
            digest(message, start, length);
            return;
        }
        final int padded = (length + Long.BYTES + BYTES) & -BYTES;
        message[start + length] = Byte.MIN_VALUE;
        WORDS.set(message, start + padded - Long.BYTES, (long) length * Byte.SIZE);
        System.arraycopy(firstState, 0, words, 0, STATE);
        sha256.update(message, start, padded);
        message[start + length] = 0;
        WORDS.set(message, start + padded - Long.BYTES, 0L);
        first = (long) words[0] << Integer.SIZE | Integer.toUnsignedLong(words[1]);
        second = (long) words[2] << Integer.SIZE | Integer.toUnsignedLong(words[3]);
    }

    private void digest(final byte[] message, final int start, final int length) {
        sha256.update(message, start, length);
        try {
            sha256.digest(digest, 0, digest.length);
        } catch (final DigestException e) {
            throw new IllegalStateException("a SHA-256 has " + digest.length + " bytes", e);
        }
        first = (long) WORDS.get(digest, 0);
        second = (long) WORDS.get(digest, Long.BYTES);
    }

    private boolean agrees(final int length) {
        final byte[] message = new byte[2 * BYTES];
        Arrays.fill(message, 0, length, (byte) length);
        hash(message, 0, length);
        final byte[] expected = ReferenceIds.sha256().digest(Arrays.copyOf(message, length));
        return first == (long) WORDS.get(expected, 0) && second == (long) WORDS.get(expected, Long.BYTES);
    }

    private static int[] stateOf(final MessageDigest sha256) {
        final Object provided = field(sha256, "java.security.MessageDigest$Delegate", "digestSpi");
        return field(provided, "sun.security.provider.SHA2", "state") instanceof int[] words && words.length == STATE ? words : null;
    }

    /** Object in a field that a class declares; null = the owner has no such field. */
    private static Object field(final Object owner, final String className, final String name) {
        try {
            final var field = Class.forName(className).getDeclaredField(name);
            return field.getDeclaringClass().isInstance(owner) && !field.getType().isPrimitive()
                ? UnsafeApi.getReference(owner, UnsafeApi.objectFieldOffset(field)) : null;
        } catch (final ReflectiveOperationException | SecurityException e) {
            return null;
        }
    }
}

package io.suanpan.engine.wire;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Bytes of the scope of an order. A UUID has four characters too many, so it stands as its 32 digits, with the highest bit set in the
 * first. No UTF-8 begins like that.
 */
public final class Scopes {
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final int UUID_LENGTH = 36;
    private static final int MARK = 0x80;

    private Scopes() {}

    /** Encodes a scope. Allocates. */
    public static byte[] bytes(final String scope) {
        if (scope.length() != UUID_LENGTH || !UUID.matcher(scope).matches()) {
            return scope.getBytes(StandardCharsets.UTF_8);
        }
        final byte[] digits = scope.replace("-", "").getBytes(StandardCharsets.US_ASCII);
        digits[0] = (byte) (digits[0] | MARK);
        return digits;
    }

    /** Decodes the scope at an offset; empty = there is none. Allocates. */
    public static String text(final UnsafeBuffer buffer, final int at) {
        if (!isUuid(buffer, at)) {
            return buffer.getStringWithoutLengthUtf8(at, ReferenceFrames.length(buffer, at, OrderFrames.SCOPE_BYTES));
        }
        return new StringBuilder(UUID_LENGTH).append((char) (buffer.getByte(at) & (MARK - 1)))
            .append(buffer.getStringWithoutLengthAscii(at + 1, OrderFrames.SCOPE_BYTES - 1))
            .insert(20, '-').insert(16, '-').insert(12, '-').insert(8, '-').toString();
    }

    /** Returns true if the scope at an offset is a UUID with a capital letter. */
    public static boolean hasCapitals(final UnsafeBuffer buffer, final int at) {
        if (!isUuid(buffer, at)) {
            return false;
        }
        for (int i = 0; i < OrderFrames.SCOPE_BYTES; i++) {
            if (Character.isUpperCase(buffer.getByte(at + i) & (MARK - 1))) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the scope at an offset is a UUID. */
    public static boolean isUuid(final UnsafeBuffer buffer, final int at) {
        boolean isUuid = buffer.getByte(at) < 0 && HexFormat.isHexDigit(buffer.getByte(at) & (MARK - 1));
        for (int i = 1; isUuid && i < OrderFrames.SCOPE_BYTES; i++) {
            isUuid = HexFormat.isHexDigit(buffer.getByte(at + i));
        }
        return isUuid;
    }
}

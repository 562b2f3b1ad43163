package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/** Scopes of orders in frames. A UUID has four characters too many, so a frame has its digits, with a mark in the first. */
final class Scopes {
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    /** No UTF-8 begins with a digit that has this bit. */
    private static final int UUID_MARK = 0x80;

    private Scopes() {}

    static boolean isUuid(final String text) {
        return text.length() > Layout.SCOPE_BYTES && UUID_TEXT.matcher(text).matches();
    }

    static void write(final String scope, final Message message, final int offset) {
        if (isUuid(scope)) {
            message.text(offset, scope.replace("-", ""));
            message.frames().put(offset, (byte) (scope.charAt(0) | UUID_MARK));
        } else {
            message.text(offset, scope);
        }
    }

    /** Null = there is none. */
    static String read(final ByteBuffer frame, final int offset) {
        final int first = frame.get(offset) & 0xFF;
        if (first >= UUID_MARK) {
            final String uuid = ((char) (first - UUID_MARK) + Layout.text(frame, offset + 1, Layout.SCOPE_BYTES - 1))
                .replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
            if (isUuid(uuid)) {
                return uuid;
            }
        }
        return Layout.text(frame, offset, Layout.SCOPE_BYTES);
    }
}

package io.suanpan.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Answer to one request, as a view on the input of a connection. Valid only while it is read. */
final class Answer {
    static final int RESULTS = 0;
    static final int BAD_INPUT = 1;
    static final int OVERLOADED = 2;
    static final int UNKNOWN = 5;
    static final int NOT_ALLOWED = 6;
    static final int READ_ONLY = 7;

    private ByteBuffer bytes;
    private int start;
    private int length;

    Answer wrap(final ByteBuffer input, final int offset, final int size) {
        bytes = input;
        start = offset;
        length = size;
        return this;
    }

    int status() {
        return bytes.getShort(start + 4);
    }

    long number() {
        return bytes.getLong(start + 8);
    }

    /** Text of an answer without results. */
    String text() {
        final byte[] text = new byte[length - Message.HEADER_BYTES];
        for (int i = 0; i < text.length; i++) {
            text[i] = bytes.get(start + Message.HEADER_BYTES + i);
        }
        return new String(text, StandardCharsets.UTF_8);
    }

    private int results() {
        return bytes.getShort(start + 6);
    }

    /** Start of a result frame. */
    int result(final int index) {
        if (index >= results()) {
            throw new IllegalStateException("the answer has only " + results() + " results");
        }
        return start + Message.HEADER_BYTES + index * Layout.RESULT_BYTES;
    }

    /** Start of a row of a page. */
    int row(final int index) {
        return start + Message.HEADER_BYTES + results() * Layout.RESULT_BYTES + index * Layout.ROW_BYTES;
    }

    Reason reason(final int index) {
        return Reason.ofNumber(unsignedShort(result(index) + Layout.RESULT_CODE));
    }

    long longAt(final int offset) {
        return bytes.getLong(offset);
    }

    int intAt(final int offset) {
        return bytes.getInt(offset);
    }

    int unsignedShort(final int offset) {
        return bytes.getShort(offset) & 0xFFFF;
    }

    int unsignedByte(final int offset) {
        return bytes.get(offset) & 0xFF;
    }

    /** Id whose low half is at an offset, with the high half behind it. */
    UUID id(final int offset) {
        return new UUID(longAt(offset + Long.BYTES), longAt(offset));
    }
}

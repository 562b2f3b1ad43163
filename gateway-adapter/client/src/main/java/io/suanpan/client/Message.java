package io.suanpan.client;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Bytes of one request. It can be sent more than once. */
final class Message {
    static final int HEADER_BYTES = 16;
    private static final int NUMBER = 8;
    private static final int HAS_REFERENCE = 1 << 6;
    private static final int REFERENCE_TEMPLATE = 6;
    private static final int REFERENCE_OPERATION = 18;
    private static final int MAX_REFERENCE_BYTES = 100;

    private final ByteBuffer bytes;
    private final List<String> references = new ArrayList<>();
    private final List<Integer> referenced = new ArrayList<>();
    private int count;

    Message(final Request<?> request) {
        final int frames = request.commands() + request.references();
        if (frames < 1 || frames > Layout.MAX_COMMANDS) {
            throw new IllegalArgumentException(
                "request: must have 1 to " + Layout.MAX_COMMANDS + " commands and references, has " + frames);
        }
        bytes = ByteBuffer.allocate(HEADER_BYTES + frames * Layout.COMMAND_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(0, bytes.capacity()).putInt(4, frames);
        request.write(this);
        for (int i = 0; i < references.size(); i++) {
            final int distance = count - referenced.get(i);
            final int offset = add(Layout.command(REFERENCE_TEMPLATE, REFERENCE_OPERATION));
            bytes.putShort(offset + Layout.FLAGS, (short) (distance << 1));
            bytes.position(offset + Layout.REFERENCE_TEXT);
            bytes.put(references.get(i).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Appends a command frame and returns its offset. */
    int add(final byte[] frame) {
        final int offset = HEADER_BYTES + count++ * Layout.COMMAND_BYTES;
        bytes.position(offset);
        bytes.put(frame);
        return offset;
    }

    /** Offset of the newest command frame. */
    int last() {
        return HEADER_BYTES + (count - 1) * Layout.COMMAND_BYTES;
    }

    /** Sets the id of a transfer-like command. */
    void id(final int offset, final long hi, final long lo) {
        bytes.putLong(offset + Layout.ID_LO, lo).putLong(offset + Layout.ID_HI, hi);
    }

    /** Sets the id of the attempt before. */
    void previous(final int offset, final UUID id) {
        bytes.putLong(offset + Layout.OTHER_LO, id.getLeastSignificantBits());
        bytes.putLong(offset + Layout.OTHER_HI, id.getMostSignificantBits());
    }

    void addFlags(final int offset, final int flags) {
        bytes.putShort(offset + Layout.FLAGS, (short) (bytes.getShort(offset + Layout.FLAGS) | flags));
    }

    /** Gives the last commands one reference. */
    void reference(final String text, final int commands) {
        if (text == null) {
            return;
        }
        references.add(text);
        referenced.add(count - commands);
        for (int i = 1; i <= commands; i++) {
            addFlags(HEADER_BYTES + (count - i) * Layout.COMMAND_BYTES, HAS_REFERENCE);
        }
    }

    static String checkedReference(final String text) {
        if (text.isEmpty() || text.getBytes(StandardCharsets.UTF_8).length > MAX_REFERENCE_BYTES) {
            throw new IllegalArgumentException("reference: must be 1 to " + MAX_REFERENCE_BYTES + " bytes of UTF-8");
        }
        return text;
    }

    /** The finished bytes, with the number that their answer will have. */
    byte[] bytes(final long number) {
        bytes.putLong(NUMBER, number);
        return bytes.array();
    }

    int length() {
        return bytes.capacity();
    }
}

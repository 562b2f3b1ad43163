package io.suanpan.client.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Bytes of one request. It can be sent more than once. */
public final class Message {
    public static final int HEADER_BYTES = 16;
    /** Option: the node answers a read from its own state. */
    public static final int LOCAL = 1;
    /** Option: the only frame is a reference to search for. */
    public static final int SEARCH = 2;
    /** Option: the answer has the references of its records. */
    public static final int REFERENCES = 4;
    /** Option: the answer is a text with the room in the tables. */
    public static final int ROOM = 16;
    /** Option: the answer says whether the node is ready, and its role. */
    public static final int HEALTH = 32;
    /** Option: the search is for the orders of an account. */
    public static final int ORDERS = 64;
    /** Option: it is for the postings of book dates. */
    public static final int POSTINGS = 128;

    private static final int OPTIONS = 6;
    private static final int NUMBER = 8;
    private static final int HAS_REFERENCE = 1 << 6;
    private static final ByteBuffer REFERENCE = Operation.REFERENCE.frame();

    private final ByteBuffer bytes;
    private final int options;
    private final int start;
    private int count;
    /** Index of the next reference or detail. They follow all commands. */
    private int attached;

    /** Begins a request. A search needs a least sequence; other reads with one are local; -1 = none. */
    public Message(final int commands, final int references, final int wanted, final long minSequence) {
        attached = commands;
        final int frames = attached + references;
        if (frames < 1 || frames > Layout.MAX_COMMANDS) {
            throw new IllegalArgumentException(
                "request: must have 1 to " + Layout.MAX_COMMANDS + " commands and references, has " + frames);
        }
        options = wanted & ~(minSequence < 0 ? LOCAL : 0);
        start = HEADER_BYTES + ((options & LOCAL) == 0 ? 0 : Long.BYTES);
        bytes = ByteBuffer.allocate(start + frames * Layout.COMMAND_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(0, bytes.capacity()).putInt(4, frames).putLong(HEADER_BYTES, minSequence); // or the first frame overwrites it
    }

    /** Appends a command frame and returns its offset. */
    public int add(final ByteBuffer frame) {
        return put(count++, frame);
    }

    /** Appends a command frame whose fields are all 0, and returns its offset in {@link #frames}. */
    public int add(final Operation operation) {
        final int offset = start + count++ * Layout.COMMAND_BYTES;
        operation.begin(bytes, offset);
        return offset;
    }

    public ByteBuffer frames() {
        return bytes;
    }

    /** Sets a text that {@link Layout#requireText} has accepted. */
    public void text(final int offset, final String text) {
        final byte[] to = bytes.array();
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c > Layout.LAST_ASCII) {
                final byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
                System.arraycopy(utf8, 0, to, offset, utf8.length);
                return;
            }
            to[offset + i] = (byte) c;
        }
    }

    private int put(final int index, final ByteBuffer frame) {
        final int offset = start + index * Layout.COMMAND_BYTES;
        System.arraycopy(frame.array(), frame.arrayOffset(), bytes.array(), offset, Layout.COMMAND_BYTES);
        return offset;
    }

    /** Offset of the newest command frame. */
    public int last() {
        return start + (count - 1) * Layout.COMMAND_BYTES;
    }

    /** Sets an id; the offset is that of the frame plus that of the field. */
    public void id(final int offset, final UUID id) {
        Layout.putId(bytes, offset, id);
    }

    /** Id of the command at an index. */
    public UUID id(final int index) {
        return Layout.id(bytes, start + index * Layout.COMMAND_BYTES + Layout.ID_LO);
    }

    public void addFlags(final int offset, final int flags) {
        bytes.putShort(offset + Layout.FLAGS, (short) (bytes.getShort(offset + Layout.FLAGS) | flags));
    }

    /** Gives the last commands one reference. */
    public void reference(final byte[] text, final int commands) {
        if (text == null) {
            return;
        }
        System.arraycopy(text, 0, bytes.array(), attach(REFERENCE, commands) + Layout.REFERENCE_TEXT, text.length);
        for (int i = 1; i <= commands; i++) {
            addFlags(start + (count - i) * Layout.COMMAND_BYTES, HAS_REFERENCE);
        }
    }

    /** Adds a frame behind all commands. It belongs to the first of the last commands. Returns its offset. */
    public int attach(final ByteBuffer frame, final int commands) {
        return link(put(attached, frame), commands);
    }

    /** Gives the last command an extension with a text, as for {@link #text}. */
    public void attach(final int template, final String text) {
        final int offset = start + attached * Layout.COMMAND_BYTES;
        Operation.REFERENCE.begin(bytes, offset).putChar(offset + Layout.TEMPLATE, (char) template);
        text(link(offset, 1) + Layout.REFERENCE_TEXT, text);
    }

    /** Gives the next frame behind the commands the distance to its command. */
    private int link(final int offset, final int commands) {
        bytes.putShort(offset + Layout.FLAGS, (short) ((attached++ - (count - commands)) << 1));
        return offset;
    }

    /** The finished bytes, with the number that their answer will have. */
    public byte[] bytes(final long number) {
        bytes.putChar(OPTIONS, (char) options).putLong(NUMBER, number);
        return bytes.array();
    }

    public int length() {
        return bytes.capacity();
    }
}

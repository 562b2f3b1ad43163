package io.suanpan.feed.format;

import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.collections.IntArrayList;

/** Events as lines of JSON, on their way to a receiver. Reusable. */
public final class Parcel {
    private static final int FULL_BYTES = 64 << 10;
    /** Each event begins with its id. */
    private static final int ID_OFFSET = "{\"id\":\"".length();

    final JsonBytes json = new JsonBytes(2 * FULL_BYTES);
    private final IntArrayList ends = new IntArrayList();

    /** Ends the event that was written last. */
    void end() {
        ends.addInt(json.newLine().length());
    }

    public boolean isFull() {
        return json.length() >= FULL_BYTES;
    }

    /** Number of events. */
    public int count() {
        return ends.size();
    }

    /** Copy of one event, without the end of its line. */
    public byte[] event(final int index) {
        return Arrays.copyOfRange(json.bytes(), start(index), ends.getInt(index) - 1);
    }

    /** Id of one event. */
    public String id(final int index) {
        final int from = start(index) + ID_OFFSET;
        int to = from;
        while (json.bytes()[to] != '"') {
            to++;
        }
        return new String(json.bytes(), from, to - from, StandardCharsets.US_ASCII);
    }

    /** Writes all lines. */
    public void writeTo(final OutputStream out) throws IOException {
        out.write(json.bytes(), 0, json.length());
    }

    public void clear() {
        json.clear();
        ends.clear();
    }

    private int start(final int index) {
        return index == 0 ? 0 : ends.getInt(index - 1);
    }
}

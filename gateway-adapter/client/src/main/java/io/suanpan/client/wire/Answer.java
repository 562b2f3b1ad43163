package io.suanpan.client.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Answer to one request, as a view on the input of a connection. Valid only while it is read. */
public final class Answer {
    public static final int RESULTS = 0;
    public static final int BAD_INPUT = 1;
    public static final int OVERLOADED = 2;
    public static final int NOT_READY = 3;
    public static final int STOPPED = 4;
    public static final int UNKNOWN = 5;
    public static final int NOT_ALLOWED = 6;
    public static final int READ_ONLY = 7;
    public static final int SAME_BOOKS = 8;
    public static final int OTHER_BOOKS = 9;
    /** Result code of a repeated command. */
    private static final int EXISTS = 3;

    private ByteBuffer bytes;
    private int start;
    private int length;
    /** Results whose rows are counted, and that count. So a batch is counted once. */
    private int counted;
    private int countedRows;

    public Answer wrap(final ByteBuffer input, final int offset, final int size) {
        bytes = input;
        start = offset;
        length = size;
        counted = 0;
        countedRows = 0;
        return this;
    }

    public int status() {
        return bytes.getShort(start + 4);
    }

    /** Returns true if the node has refused the request for now, or cannot tell its outcome. */
    public boolean isTemporary() {
        return status() > BAD_INPUT && status() != NOT_ALLOWED;
    }

    public long number() {
        return bytes.getLong(start + 8);
    }

    /** Text of an answer without results. */
    public String text() {
        return text(start + Message.HEADER_BYTES, length - Message.HEADER_BYTES);
    }

    /** All bytes behind the header. */
    public byte[] body() {
        return copy(start + Message.HEADER_BYTES, length - Message.HEADER_BYTES);
    }

    public int results() {
        return bytes.getChar(start + 6);
    }

    /** Sequence of the last result; 0 = there is none. */
    public long sequence() {
        return status() == RESULTS && results() > 0 ? bytes.getLong(result(results() - 1) + Layout.RESULT_SEQUENCE) : 0;
    }

    /** Index of the result with the highest sequence; -1 = there is none. Only a repeated command answers an earlier one. */
    public int newest() {
        int newest = status() == RESULTS ? results() - 1 : -1;
        for (int i = newest; i > 0 && code(i) == EXISTS; i--) {
            newest = sequence(i - 1) > sequence(newest) ? i - 1 : newest;
        }
        return newest;
    }

    public long sequence(final int index) {
        return bytes.getLong(result(index) + Layout.RESULT_SEQUENCE);
    }

    public long timestamp(final int index) {
        return bytes.getLong(result(index) + Layout.RESULT_TIMESTAMP);
    }

    /** Start of a result frame. */
    private int result(final int index) {
        if (index >= results()) {
            throw new IllegalStateException("the answer has only " + results() + " results");
        }
        return start + Message.HEADER_BYTES + index * Layout.RESULT_BYTES;
    }

    /** Start of a row, or of the references behind the last one. */
    private int row(final int index) {
        return start + Message.HEADER_BYTES + results() * Layout.RESULT_BYTES + index * Layout.ROW_BYTES;
    }

    public int code(final int index) {
        return bytes.getChar(result(index) + Layout.RESULT_CODE);
    }

    /** Copy of a result frame. */
    public ByteBuffer frame(final int index) {
        return Layout.wrap(frameBytes(index));
    }

    /** The same, without a buffer around it. */
    public byte[] frameBytes(final int index) {
        return copy(result(index), Layout.RESULT_BYTES);
    }

    /** Converts the rows of the only result, each with its reference. */
    public <T> List<T> page(final BiFunction<ByteBuffer, String, T> toRow) {
        final int count = rows(0);
        final List<String> references = references();
        final List<T> rows = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rows.add(toRow.apply(Layout.wrap(copy(row(i), Layout.ROW_BYTES)), references.get(1 + i)));
        }
        return rows;
    }

    /** Rows of one of several pages, without references. */
    public <T> List<T> page(final int index, final BiFunction<ByteBuffer, String, T> toRow) {
        final int count = rows(index);
        final int first = (int) bytes.getLong(result(index) + Layout.ROW_POSITION);
        final List<T> rows = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rows.add(toRow.apply(Layout.wrap(copy(row(first + i), Layout.ROW_BYTES)), null));
        }
        return rows;
    }

    /** Rows of the legs that the ledger has made of a command; null = the answer has none. */
    public byte[] legs(final int index) {
        final int frame = result(index);
        final int count = rows(index);
        final int first = bytes.getInt(frame + (bytes.getChar(frame + Layout.TEMPLATE) == Layout.OF_TRANSFER_RESULT ? 168 : 156));
        return count == 0 ? null : copy(row(first), count * Layout.ROW_BYTES);
    }

    /** Rows of an order. They follow those of the results before it; the result of a call has no room for their position. */
    public List<ByteBuffer> rowsOfOrder(final int index) {
        final int count = rows(index);
        if (count == 0) {
            return Collections.emptyList();
        }
        while (counted < index) {
            countedRows += rows(counted++);
        }
        while (counted > index) {
            countedRows -= rows(--counted);
        }
        final List<ByteBuffer> rows = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rows.add(Layout.wrap(copy(row(countedRows + i), Layout.ROW_BYTES)));
        }
        return rows;
    }

    /** Number in the last eight bytes. */
    public long lastLong() {
        return bytes.getLong(start + length - Long.BYTES);
    }

    /** Number in the eight bytes before those. */
    public long longBeforeLast() {
        return bytes.getLong(start + length - 2 * Long.BYTES);
    }

    public boolean omitsLegs(final int index) {
        return (bytes.get(result(index) + Layout.RESULT_MARKS) & Layout.LEGS_OMITTED) != 0;
    }

    private int rows(final int index) {
        final int frame = result(index);
        return bytes.getChar(frame + Layout.TEMPLATE) == Layout.OF_PAGE_RESULT
            ? bytes.getInt(frame + Layout.ROW_COUNT) : bytes.get(frame + Layout.RESULT_LEGS) & 0xFF;
    }

    /** Reference of each result, then of each row, and then the scope of each result; null = none. */
    public List<String> references() {
        return texts(0);
    }

    /** Scopes of the rows of the only result; null = none. */
    public List<String> scopesOfRows() {
        final List<String> texts = texts(rows(0));
        return texts.subList(texts.size() - rows(0), texts.size());
    }

    private List<String> texts(final int more) {
        final int rows = IntStream.range(0, results()).map(this::rows).sum();
        final List<String> texts = new ArrayList<>();
        for (int at = row(rows); texts.size() < 2 * results() + rows + more;) {
            final int size = at < start + length ? bytes.get(at) : 0;
            texts.add(size == 0 ? null : text(at + 1, size));
            at += 1 + size;
        }
        return texts;
    }

    private String text(final int offset, final int size) {
        return new String(copy(offset, size), StandardCharsets.UTF_8);
    }

    private byte[] copy(final int offset, final int size) {
        final byte[] copy = new byte[size];
        final int position = bytes.position();
        bytes.position(offset);
        bytes.get(copy).position(position);
        return copy;
    }
}

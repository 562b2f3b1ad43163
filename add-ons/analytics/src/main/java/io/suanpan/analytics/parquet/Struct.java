package io.suanpan.analytics.parquet;

import java.util.List;
import java.util.stream.IntStream;

/** Structure in Thrift's compact protocol. Its fields must come in the order of their numbers, at most 15 apart. */
final class Struct {
    private static final int TRUE = 1;
    private static final int INT = 5;
    private static final int LONG = 6;
    private static final int BINARY = 8;
    private static final int LIST = 9;
    private static final int STRUCT = 12;
    private static final int LONG_LIST = 15;

    private final Bytes bytes = new Bytes();
    private int lastField;

    Struct yes(final int field) {
        begin(field, TRUE);
        return this;
    }

    Struct int32(final int field, final int value) {
        begin(field, INT).signed(value);
        return this;
    }

    Struct int64(final int field, final long value) {
        begin(field, LONG).signed(value);
        return this;
    }

    Struct binary(final int field, final byte[] value) {
        begin(field, BINARY).unsigned(value.length).add(value, 0, value.length);
        return this;
    }

    Struct struct(final int field, final Struct value) {
        value.writeTo(begin(field, STRUCT));
        return this;
    }

    Struct structs(final int field, final List<Struct> values) {
        beginList(field, STRUCT, values.size());
        values.forEach(value -> value.writeTo(bytes));
        return this;
    }

    Struct ints(final int field, final int... values) {
        beginList(field, INT, values.length);
        IntStream.of(values).forEach(bytes::signed);
        return this;
    }

    Struct listOf(final int field, final byte[] value) {
        beginList(field, BINARY, 1);
        bytes.unsigned(value.length).add(value, 0, value.length);
        return this;
    }

    void writeTo(final Bytes target) {
        target.add(bytes.array, 0, bytes.length).fixed(0, 1);
    }

    private Bytes begin(final int field, final int type) {
        bytes.fixed((long) (field - lastField) << 4 | type, 1);
        lastField = field;
        return bytes;
    }

    private void beginList(final int field, final int type, final int size) {
        begin(field, LIST).fixed((long) Math.min(size, LONG_LIST) << 4 | type, 1);
        if (size >= LONG_LIST) {
            bytes.unsigned(size);
        }
    }
}

package io.suanpan.analytics.parquet;

/**
 * Types of columns, with the numbers that {@code parquet.thrift} gives their physical type, converted type and encoding. None has a
 * delta encoding: fastparquet reads large differences wrongly, without an error.
 */
public enum ColumnType {
    /** Signed integer of 64 bits. */
    NUMBER(2, 18, 0),
    /** Unsigned integer of 64 bits. */
    UNSIGNED(2, 14, 0),
    /** Microseconds since 1970, in UTC. */
    TIME(2, 10, 0),
    /** Any text. */
    TEXT(6, 0, 0),
    /** Text from a small set. */
    WORD(6, 0, 8),
    /** Integer of 38 digits. */
    SUM(7, 5, 0),
    /** True or false. */
    FLAG(0, 0, 0);

    static final int SUM_BYTES = 16;
    private static final int SUM_DIGITS = 38;
    private static final int OPTIONAL = 1;

    final int physical;
    final int encoding;
    private final int converted;

    ColumnType(final int physical, final int converted, final int encoding) {
        this.physical = physical;
        this.converted = converted;
        this.encoding = encoding;
    }

    /** Its {@code SchemaElement}. */
    Struct element(final byte[] name) {
        final Struct element = new Struct().int32(1, physical);
        if (this == SUM) {
            element.int32(2, SUM_BYTES);
        }
        element.int32(3, OPTIONAL).binary(4, name);
        return switch (this) {
            case FLAG -> element;
            case SUM -> element.int32(6, converted).int32(7, 0).int32(8, SUM_DIGITS);
            case TIME -> element.int32(6, converted)
                .struct(10, new Struct().struct(8, new Struct().yes(1).struct(2, new Struct().struct(2, new Struct()))));
            default -> element.int32(6, converted);
        };
    }
}

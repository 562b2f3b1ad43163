package io.suanpan.analytics.parquet;

import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;

/**
 * Types of a file's columns in the JSON that pandas looks for in the footer. Without it, pandas rounds the integers of a column
 * that has a null, and refuses a table that has a partition for nulls.
 */
final class PandasTypes {
    private PandasTypes() {}

    /** Describes a file; its partition can be null. */
    static String of(final Column[] columns, final String partition) {
        final StringJoiner described = new StringJoiner(",");
        for (final Column column : columns) {
            final String name = new String(column.name, StandardCharsets.UTF_8);
            described.add(switch (column.type) {
                case NUMBER -> describe(name, "int64", "Int64", "null");
                case UNSIGNED -> describe(name, "uint64", "UInt64", "null");
                case TIME -> describe(name, "datetimetz", "datetime64[us]", "{\"timezone\":\"UTC\"}");
                case TEXT, WORD -> describe(name, "unicode", "object", "null");
                case SUM -> describe(name, "decimal", "object", "null");
                case FLAG -> describe(name, "bool", "boolean", "null");
            });
        }
        if (partition != null) { // pyarrow looks for its type here, and fastparquet in partition_columns
            described.add(describe(partition, "unicode", "large_string[pyarrow]", "null"));
        }
        return "{\"index_columns\":[],\"column_indexes\":[],\"columns\":[" + described + "],\"partition_columns\":["
            + (partition == null ? "" : describe(partition, "unicode", "object", "null")) + "]}";
    }

    private static String describe(final String name, final String pandasType, final String numpyType, final String metadata) {
        return "{\"name\":\"" + name + "\",\"field_name\":\"" + name + "\",\"pandas_type\":\"" + pandasType + "\",\"numpy_type\":\""
            + numpyType + "\",\"metadata\":" + metadata + "}";
    }
}

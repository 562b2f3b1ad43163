package io.suanpan.analytics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.analytics.parquet.Column;
import io.suanpan.analytics.parquet.ColumnType;
import io.suanpan.analytics.parquet.ParquetFile;
import io.suanpan.analytics.tables.Duck;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random values of every type, as DuckDB reads them. */
class ParquetFileTest {
    private final Random random = new Random(Seeds.next(ParquetFileTest.class));

    @TempDir
    private Path home;

    @Test
    void shouldGiveBackEachValueAndFindItByTheBounds() throws IOException, SQLException {
        try (Duck duck = new Duck(home)) {
            for (final int rows : List.of(0, 1, 2, 65, 257, 258, 513, 2 + random.nextInt(3_000))) {
                for (final int nullPercent : List.of(0, 30, 100)) {
                    compare(duck, rows, nullPercent);
                }
            }
            compare(duck, (1 << 16) + 300, 1);
        }
    }

    private void compare(final Duck duck, final int rows, final int nullPercent) throws IOException, SQLException {
        final List<ColumnType> types = List.of(ColumnType.values());
        final ParquetFile file = new ParquetFile(types.stream().map(type -> new Column(type.name(), type)).toList(), "day");
        final List<String> expected = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            final StringJoiner line = new StringJoiner("|");
            for (int i = 0; i < types.size(); i++) {
                final long value = random.nextLong() >> (row / 600 % Long.SIZE);
                line.add(add(file.column(i), random.nextInt(100) < nullPercent ? null : types.get(i), value));
            }
            file.endRow();
            expected.add(line.toString());
        }
        final Path path = home.resolve(rows + "-" + nullPercent + ".parquet");
        file.write(path);
        final String from = " from read_parquet(" + Duck.literal(path) + ")";
        assertEquals(expected, duck.list(types.stream().map(type -> type == ColumnType.TIME ? "epoch_us(time)" : type.name())
            .map(column -> "coalesce(" + column + "::varchar, 'null')").collect(Collectors.joining(" || '|' || ", "select ", from)),
            row -> row.getString(1)));
        assertEquals(List.of("[Int64, UInt64, datetime64[us], object, object, object, boolean, large_string[pyarrow]] day"),
            duck.list("select '[' || array_to_string(decode(value) ->> '$.columns[*].numpy_type', ', ') || '] ' || (decode(value) ->> "
                + "'$.partition_columns[0].name') from parquet_kv_metadata(" + Duck.literal(path) + ") where key = 'pandas'",
                row -> row.getString(1)));
        assertEquals(List.of(), duck.list("select path_in_schema from parquet_metadata(" + Duck.literal(path)
            + ") where encodings like '%DELTA%'", row -> row.getString(1)), "fastparquet misreads these columns");
        if (rows > 0 && nullPercent < 100) {
            duck.run("create or replace table copied as" + from);
            for (final String column : List.of("NUMBER", "TEXT", "WORD")) {
                final String type = column.equals("NUMBER") ? "::bigint" : "";
                assertEquals(duck.list("select concat(min(" + column + "), max(" + column + ")) from copied", row -> row.getString(1)),
                    duck.list("select concat(min(stats_min_value" + type + "), max(stats_max_value" + type + ")) from parquet_metadata("
                        + Duck.literal(path) + ") where path_in_schema = '" + column + "'", row -> row.getString(1)));
            }
        }
    }

    private String add(final Column column, final ColumnType type, final long value) {
        if (type == null) {
            column.none();
            return "null";
        }
        final String text = "订单".substring(random.nextInt(3)) + value % 400;
        final BigInteger sum = BigInteger.valueOf(value).multiply(BigInteger.valueOf(random.nextLong()));
        switch (type) {
            case NUMBER, UNSIGNED -> column.number(value);
            case TIME -> column.number(value >>> 10);
            case TEXT, WORD -> column.text(text);
            case SUM -> column.sum(sum);
            case FLAG -> column.flag(value < 0);
        }
        return switch (type) {
            case NUMBER -> Long.toString(value);
            case UNSIGNED -> Long.toUnsignedString(value);
            case TIME -> Long.toString(value >>> 10);
            case TEXT, WORD -> text;
            case SUM -> sum.toString();
            case FLAG -> Boolean.toString(value < 0);
        };
    }
}

package io.suanpan.analytics.output;

import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.sql.Blob;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats of the result of a query. None keeps more than a few rows in memory. */
public enum ResultFormat {
    /** Aligned columns. */
    TABLE,
    /** RFC 4180. A text that a spreadsheet would run as a formula gets a tab before it. */
    CSV,
    /** Array of objects. */
    JSON,
    /** Workbook. */
    XLSX,
    /** CSV that a spreadsheet opens right. */
    SPREADSHEET;

    /** Number of rows of a result that is whole in memory. */
    public static final long UNCOUNTED = -1;

    private static final String FORMULA = "=+-@";

    /** Format that the name of a file asks for. */
    public static ResultFormat of(final String file) {
        return Stream.of(CSV, JSON, XLSX).filter(format -> file.toUpperCase(Locale.ROOT).endsWith('.' + format.name())).findFirst()
            .orElse(TABLE);
    }

    /**
     * Writes all rows.
     *
     * @param count number of rows that must come, or {@link #UNCOUNTED}
     * @param out   is flushed, and not closed
     */
    public void write(final ResultSet rows, final long count, final OutputStream out) throws SQLException, IOException {
        final ResultSetMetaData shape = rows.getMetaData();
        final List<String> columns = new ArrayList<>();
        final int[] types = new int[shape.getColumnCount()];
        for (int i = 0; i < types.length; i++) {
            columns.add(shape.getColumnLabel(i + 1));
            types[i] = shape.getColumnType(i + 1);
        }
        final Sheet sheet = switch (this) {
            case TABLE -> new TextTable(out, columns);
            case CSV -> SheetFormat.PLAIN.open(out, "result", columns.stream().map(this::text).toList());
            case JSON -> new JsonRows(out, columns);
            case XLSX -> SheetFormat.XLSX.open(out, "result", columns);
            case SPREADSHEET -> SheetFormat.CSV.open(out, "result", columns);
        };
        long written = 0;
        for (; rows.next(); written++) {
            for (int i = 0; i < types.length; i++) {
                add(sheet, types[i] == Types.TIMESTAMP ? rows.getObject(i + 1, LocalDateTime.class) : rows.getObject(i + 1));
            }
            sheet.endRow();
        }
        if (count != UNCOUNTED && written != count) {
            throw new SQLException("the result has ended after " + written + " of " + count + " rows");
        }
        sheet.finish();
    }

    private void add(final Sheet sheet, final Object value) throws SQLException, IOException {
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            sheet.number(new BigDecimal(number.toString()));
        } else if (value instanceof Boolean flag && sheet instanceof JsonRows json) {
            json.flag(flag);
        } else if (value instanceof OffsetDateTime time) {
            sheet.text(time.toInstant().toString());
        } else if (value instanceof Blob blob) {
            sheet.text(HexFormat.of().formatHex(blob.getBinaryStream().readAllBytes()));
        } else {
            sheet.text(value == null ? null : text(value.toString()));
        }
    }

    private String text(final String value) {
        final String visible = value.stripLeading();
        return this == CSV && !visible.isEmpty() && FORMULA.indexOf(visible.charAt(0)) >= 0 ? '\t' + value : value;
    }
}

package io.suanpan.analytics.output;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.suanpan.backoffice.sheet.Sheet;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Array with one object in each line. Integers are numbers up to 2^53 and strings beyond, as in the node's answers. */
final class JsonRows implements Sheet {
    private static final BigDecimal EXACT = BigDecimal.valueOf(1L << 53);

    private final Writer out;
    private final List<String> names;
    private final StringBuilder line = new StringBuilder("[\n{");
    private int column;
    private boolean isEmpty = true;

    JsonRows(final OutputStream out, final List<String> columns) {
        this.out = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        names = columns.stream().map(JsonRows::quoted).toList();
    }

    @Override
    public Sheet text(final String value) {
        return add(value == null ? "null" : quoted(value));
    }

    @Override
    public Sheet number(final BigDecimal value) {
        return add(value.scale() == 0 && value.abs().compareTo(EXACT) > 0 ? quoted(value.toString()) : value.toString());
    }

    void flag(final boolean value) {
        add(Boolean.toString(value));
    }

    @Override
    public void endRow() throws IOException {
        out.append(line).append('}');
        line.replace(0, line.length(), ",\n{");
        column = 0;
        isEmpty = false;
    }

    @Override
    public void finish() throws IOException {
        out.append(isEmpty ? "[]\n" : "\n]\n").flush();
    }

    private Sheet add(final String json) {
        line.append(column == 0 ? "" : ",").append(names.get(column++)).append(':').append(json);
        return this;
    }

    private static String quoted(final String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}

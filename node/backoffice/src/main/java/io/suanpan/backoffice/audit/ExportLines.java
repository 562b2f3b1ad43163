package io.suanpan.backoffice.audit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.backoffice.export.PostingLine;
import io.suanpan.engine.file.Sha256;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the lines of one export, CSV or NDJSON, exactly as {@code export} and {@code statement} of this or an earlier build
 * write them. Single thread.
 */
final class ExportLines {
    private static final List<String> COLUMNS = PostingLine.COLUMNS;
    private static final List<String> NUMBERS = List.of("sequence", "account_id", "amount", "debits_pending", "debits_posted",
        "credits_pending", "credits_posted", "version", "unconfirmed");
    private static final Pattern LINES = Pattern.compile("[ \"]lines\"?[=:](\\d{1,18})");
    private static final Pattern SHA_256 = Pattern.compile("[ \"]sha256\"?[=:]\"?([0-9a-f]{64})");

    private final InputStream in;
    private final String file;
    private final JsonFactory json = new JsonFactory();
    private final ByteArrayOutputStream raw = new ByteArrayOutputStream();
    private final MessageDigest sha256 = Sha256.start();
    private final String[] values = new String[COLUMNS.size()];
    private int csvColumns = COLUMNS.size();
    private long number;
    private long postings;
    private String fault;

    ExportLines(final InputStream in, final String file) {
        this.file = file;
        this.in = in;
    }

    /** Moves to the next posting line; false = the footer, or a {@link #fault}. */
    boolean next() throws IOException {
        while (fault == null) {
            final String line = read();
            if (line == null) {
                fault = "the file has no footer, so it is incomplete";
            } else if (line.startsWith("#footer") || line.startsWith("{\"footer\":")) {
                checkFooter(line);
                return false;
            } else {
                sha256.update(raw.toByteArray());
                if (number == 1 && isHeader(line)) {
                    csvColumns = line.split(",", -1).length;
                } else if (!isPassedOver(line) && parse(line)) {
                    postings++;
                    return true;
                }
            }
        }
        return false;
    }

    private String read() throws IOException {
        raw.reset();
        int next = in.read();
        while (next >= 0 && next != '\n') {
            if (raw.size() == InputLimits.LINE_CHARACTERS) {
                throw new BadInputException(file, number + 1, InputLimits.LINE_TOO_LONG);
            }
            raw.write(next);
            next = in.read();
        }
        if (next < 0 && raw.size() == 0) {
            return null;
        }
        number++;
        if (next >= 0) {
            raw.write(next);
        }
        return raw.toString(StandardCharsets.UTF_8).stripTrailing();
    }

    private static boolean isHeader(final String line) {
        final List<String> names = List.of(line.split(",", -1));
        return names.equals(PostingLine.columns(names.size()));
    }

    private static boolean isPassedOver(final String line) {
        return line.startsWith("#") || line.startsWith("{\"total\":");
    }

    private boolean parse(final String line) {
        Arrays.fill(values, "0"); // an export of a release has no unconfirmed balances
        final boolean whole = line.startsWith("{") ? parseJson(line) : parseCsv(line);
        final String why = !whole ? "it does not have the columns sequence, book_date, timestamp and so on"
            : NUMBERS.stream().filter(name -> !isNumber(text(name))).map(name -> name + " must be a whole number").findFirst().orElse(null);
        if (why != null) {
            fault = "this is not a line of an export: " + why + PostingLine.IF_CHANGED;
        }
        return why == null;
    }

    private boolean parseCsv(final String line) {
        int column = 0;
        int start = 0;
        boolean isQuoted = false;
        for (int i = 0; i <= line.length(); i++) {
            if (i < line.length() && line.charAt(i) == '"') {
                isQuoted = !isQuoted;
            } else if (i == line.length() || (line.charAt(i) == ',' && !isQuoted)) {
                if (column == values.length) {
                    return false;
                }
                values[column++] = line.substring(start, i);
                start = i + 1;
            }
        }
        return column == csvColumns && !isQuoted;
    }

    private boolean parseJson(final String line) {
        int column = 0;
        try (JsonParser parser = json.createParser(line)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                if (column == values.length || !parser.currentName().equals(COLUMNS.get(column))) {
                    return false;
                }
                parser.nextToken();
                values[column++] = parser.getText();
            }
            return column >= PostingLine.LEAST_COLUMNS;
        } catch (final IOException e) {
            return false;
        }
    }

    private static boolean isNumber(final String text) {
        try {
            Long.parseUnsignedLong(text);
            return true;
        } catch (final NumberFormatException e) {
            return false;
        }
    }

    private void checkFooter(final String line) throws IOException {
        final Matcher lines = LINES.matcher(line);
        final Matcher sum = SHA_256.matcher(line);
        if (!lines.find() || !sum.find()) {
            fault = "this is not a footer of an export";
        } else if (Long.parseLong(lines.group(1)) != postings) {
            fault = "the footer says " + lines.group(1) + " lines, but there are " + postings;
        } else if (!sum.group(1).equals(HexFormat.of().formatHex(sha256.digest()))) {
            fault = "the lines were changed: their SHA-256 differs from the one in the footer" + PostingLine.IF_CHANGED;
        } else {
            checkEnd();
        }
    }

    /** The footer's SHA-256 does not cover what stands behind it, so only blank lines may. */
    private void checkEnd() throws IOException {
        String line = "";
        while (line != null && line.isEmpty()) {
            line = read();
        }
        if (line != null) {
            fault = "this line stands behind the footer; name several exports as several files";
        }
    }

    /** Fault that ended the lines; null = they ended with a valid footer. */
    String fault() {
        return fault;
    }

    /** Number of the line in its file, from 1. */
    long number() {
        return number;
    }

    long sequence() {
        return number("sequence");
    }

    String text(final String column) {
        return values[COLUMNS.indexOf(column)];
    }

    /** A value that is known to be a number. */
    long number(final String column) {
        return Long.parseUnsignedLong(text(column));
    }
}

package io.suanpan.input.file;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Records of a CSV file, one after the other. Invalid CSV is refused with its line. Empty lines are skipped. */
public final class CsvRecords implements Closeable {
    /** Line that is added behind the text. The library takes an open quote as closed at the end; it then swallows this line. */
    private static final String END = "\uffff";
    private static final Pattern LINE = Pattern.compile("line (\\d+)");
    private static final String QUOTE_CURE = "; put the cell between quotes, and double each quote in it";

    private final String file;
    private final CsvReader<CsvRecord> reader;
    private final Iterator<CsvRecord> records;
    private final Ended text;
    private CsvRecord record;

    private CsvRecords(final String file, final Ended text, final CsvReader<CsvRecord> reader) {
        this.text = text;
        this.file = file;
        this.reader = reader;
        this.records = reader.iterator();
    }

    /**
     * Opens the records of a text.
     *
     * @param text      text, which is closed together with the records
     * @param separator separator of fields
     * @param quote     quotation mark around fields
     * @param comments  treatment of lines that begin with {@code #}
     * @return the records, which the caller must close
     */
    public static CsvRecords open(final InputFile text, final char separator, final char quote, final CommentStrategy comments) {
        final CsvRecordHandler handler = CsvRecordHandler.of(limits -> limits.maxFields(InputLimits.COLUMNS)
            .maxFieldSize(InputLimits.CELL_CHARACTERS).maxRecordSize(InputLimits.LINE_CHARACTERS));
        final Ended ended = new Ended(text.reader());
        return new CsvRecords(text.name(), ended, CsvReader.builder().fieldSeparator(separator).quoteCharacter(quote)
            .commentStrategy(comments).extraFieldStrategy(FieldMismatchStrategy.IGNORE).missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .trimWhitespacesAroundQuotes(true).maxBufferSize(2 * InputLimits.LINE_CHARACTERS).build(handler, ended));
    }

    /**
     * Moves to the next record.
     *
     * @return false = the end
     * @throws IOException       if it cannot be read
     * @throws BadInputException if the record is invalid
     */
    public boolean next() throws IOException {
        try {
            if (!records.hasNext()) {
                return false;
            }
            record = records.next();
            final String last = record.getField(record.getFieldCount() - 1);
            if (!last.endsWith(END) || records.hasNext()) {
                return true;
            }
            if (!last.equals(END)) {
                throw new BadInputException(file, record.getStartingLineNumber(),
                    "a quote is opened and never closed, so the file is incomplete or the quote belongs to the text" + QUOTE_CURE);
            }
            return false;
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        } catch (final CsvParseException e) {
            throw refusal(e);
        }
    }

    private BadInputException refusal(final CsvParseException fault) {
        if (fault.getCause() instanceof BadInputException known) {
            return known;
        }
        final Matcher line = LINE.matcher(fault.getMessage());
        final String cause = fault.getMessage();
        final String what;
        if (cause.contains("closing quote")) {
            what = "a quote is not closed, or text follows the closing quote" + QUOTE_CURE;
        } else if (cause.contains(" fields")) {
            what = InputLimits.TOO_MANY_COLUMNS;
        } else {
            what = String.format(Locale.ROOT, "a cell is longer than the limit of %,d characters, or the row than %,d; look for a quote"
                + " that is not closed", InputLimits.CELL_CHARACTERS, InputLimits.LINE_CHARACTERS);
        }
        return new BadInputException(file, line.find() ? Long.parseLong(line.group(1)) : 1, what);
    }

    /** Record to which {@link #next()} moved. */
    public CsvRecord record() {
        return record;
    }

    /** Returns true if the last line has its line end. Ask after the last record. */
    boolean hasLineEnd() {
        return text.last == '\n' || text.last == '\r';
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    /** Text with the line {@link #END} behind it. */
    private static final class Ended extends Reader {
        private final Reader text;
        private Reader end;
        private char last;

        Ended(final Reader text) {
            this.text = text;
        }

        @Override
        public int read(final char[] target, final int offset, final int length) throws IOException {
            if (end == null) {
                final int read = text.read(target, offset, length);
                if (read >= 0) {
                    last = read == 0 ? last : target[offset + read - 1];
                    return read;
                }
                end = new StringReader("\n" + END);
            }
            return end.read(target, offset, length);
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}

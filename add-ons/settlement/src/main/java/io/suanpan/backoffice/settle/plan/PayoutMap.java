package io.suanpan.backoffice.settle.plan;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.input.file.MapSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Form of a bank's own table of payouts, in CSV or xlsx. A cell is a text in which fields such as <code>{amount}</code> are replaced.
 *
 * @param titles  names of the columns; empty = the file has no header
 * @param before  cells of a row above the header; empty = none
 * @param after   cells of a last row; empty = none
 * @param essence the settings as a text
 */
public record PayoutMap(boolean isWorkbook, Charset charset, char delimiter, boolean hasDecimalComma, List<String> titles,
    List<String> cells,
    List<String> before, List<String> after, String essence) {
    private static final Pattern FIELD = Pattern.compile("\\{([^{}]*)}");
    private static final List<String> OF_FILE = List.of("file_id", "execution_date", "yyyymmdd", "currency", "remittance", "count", "total",
        "total_minor");
    private static final List<String> OF_PAYOUT = Stream.concat(OF_FILE.stream(),
        Stream.of("payout_id", "short_id", "row", "name", "bank_account", "bank", "amount", "amount_minor")).toList();

    static PayoutMap of(final MapSettings map) {
        map.allow("", List.of("type", "charset", "delimiter", "decimal-mark", "header", "row", "first-row", "last-row"));
        final PayoutMap form = new PayoutMap(map.choice("type", "csv", "xlsx").equals("xlsx"), map.charset("charset"),
            map.character("delimiter", ","),
            map.choice("decimal-mark", "point", "comma").equals("comma"), map.texts("header"), cells(map, "row", OF_PAYOUT),
            cells(map, "first-row", OF_FILE), cells(map, "last-row", OF_FILE), map.essence());
        map.require(
            Stream.of("{payout_id}", "{bank_account}", "{amount")
                .allMatch(form.cells.toString().replace("{short_id}", "{payout_id}")::contains),
            "row must have {payout_id} or {short_id}, {bank_account}, and {amount} or {amount_minor}");
        map.require(form.titles.isEmpty() ? !form.isWorkbook : form.titles.size() == form.cells.size(),
            "header must have a name for each cell of row");
        map.require(form.charset.canEncode() && form.canWrite(form.essence), "has characters that its charset cannot write");
        map.require(form.delimiter != '"' && form.delimiter != '#', "delimiter cannot be a quote or #");
        return form;
    }

    boolean canWrite(final String text) {
        return isWorkbook || charset.newEncoder().canEncode(text);
    }

    private static List<String> cells(final MapSettings map, final String setting, final List<String> known) {
        map.texts(setting).stream().flatMap(cell -> FIELD.matcher(cell).results())
            .forEach(field -> map.require(known.contains(field.group(1)),
                setting + ": " + field.group() + " is not known; the fields are " + String.join(", ", known)));
        return map.texts(setting);
    }

    /** Writer of one file. Its digest is that of the cells, because a workbook has the time of its making. */
    public static final class Rows {
        private final PayoutMap map;
        private final OutputStream out;
        private final MessageDigest digest;
        private final Map<String, Object> fields;
        private final CsvWriter csv;
        private Sheet sheet;

        /** The caller changes the fields from row to row. Amounts in major units are {@link BigDecimal}s. */
        public Rows(final PayoutMap map, final OutputStream out, final MessageDigest digest, final Map<String, Object> fields) {
            this.map = map;
            this.out = out;
            this.digest = digest;
            this.fields = fields;
            csv = CsvWriter.builder().fieldSeparator(map.delimiter).build(new OutputStreamWriter(out, map.charset.newEncoder()));
        }

        public void write(final List<String> cells) throws IOException {
            if (cells.isEmpty()) {
                return;
            }
            final List<String> texts = cells.stream().map(cell -> FIELD.matcher(cell)
                .replaceAll(field -> Matcher.quoteReplacement(text(fields.getOrDefault(field.group(1), field.group()))))).toList();
            digest.update((String.join("\t", texts) + '\n').getBytes(StandardCharsets.UTF_8));
            if (!map.isWorkbook) {
                csv.writeRecord(texts);
            } else if (sheet == null) {
                sheet = SheetFormat.XLSX.open(out, "payouts", texts);
            } else {
                for (int i = 0; i < cells.size(); i++) {
                    final Matcher field = FIELD.matcher(cells.get(i));
                    if (field.matches() && fields.get(field.group(1)) instanceof BigDecimal amount) {
                        sheet.number(amount);
                    } else {
                        sheet.text(texts.get(i));
                    }
                }
                sheet.endRow();
            }
        }

        public void finish() throws IOException {
            if (sheet != null) {
                sheet.finish();
            } else {
                csv.flush();
            }
        }

        private String text(final Object value) {
            return value instanceof BigDecimal amount ? amount.toPlainString().replace('.', map.hasDecimalComma ? ',' : '.')
                : value.toString();
        }
    }
}

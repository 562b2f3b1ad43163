package io.suanpan.backoffice.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.suanpan.engine.stream.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text stays text in every format of a table. */
class SheetTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', value = {
        "=1+1 | \">=1+1>\"", "+1 | \">+1>\"", "-1+1 | \">-1+1>\"", "@SUM(1) | \">@SUM(1)>\"", "' =1' | \"> =1>\"", "＝1 | \">＝1>\"",
        "2026112422001400000000000001 | \"2026112422001400000000000001>\"", "000123 | \"000123>\"", "1E5 | \"1E5>\"", "1-2 | \"1-2>\"",
        "MARCH1 | \"MARCH1>\"", "true | \"true>\"", "x;=1 | \"x;=1\"", "123 | 123", "ORDER-1 | ORDER-1", "订单-1 | 订单-1",
    })
    void shouldMarkTextsThatASpreadsheetWouldChange(final String text, final String marked) throws IOException {
        assertEquals("\uFEFFtext\r\n" + marked + "\r\n", Files.readString(write(SheetFormat.CSV, List.of(text))).replace('\t', '>'));
        assertEquals("text\r\n" + text + "\r\n", Files.readString(write(SheetFormat.PLAIN, List.of(text))));
    }

    @Test
    void shouldKeepEveryTextInAWorkbook() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(SheetTest.class));
        final List<String> parts = List.of("=", "1", "0", " ", "\t", "\n", "\r", "\"", "<", "&", "订", "😀", "\1", "_x0041_", "E", "'");
        final List<String> texts = Stream.generate(() -> random.ints(1 + random.nextInt(6), 0, parts.size()).mapToObj(parts::get)
            .collect(Collectors.joining())).limit(2_500).toList();
        assertEquals(texts, SheetCells.xlsx(write(SheetFormat.XLSX, texts), 1).stream().skip(1).map(row -> row.get(0)).toList());
    }

    @Test
    void shouldWriteTheSameCsvAsALibrary() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(SheetTest.class));
        final List<String> parts = List.of(",", "0", " ", "\t", "\n", "\r", "\"", "#", ";", "订", "😀");
        final ByteArrayOutputStream ours = new ByteArrayOutputStream();
        final StringWriter theirs = new StringWriter();
        final Sheet sheet = SheetFormat.PLAIN.open(ours, "table", List.of("a", "b", "c"));
        try (CsvWriter library = CsvWriter.builder().build(theirs).writeRecord("a", "b", "c")) {
            for (int i = 0; i < 2_000; i++) {
                final String text = random.ints(random.nextInt(4), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
                final long amount = i == 0 ? Long.MIN_VALUE : random.nextLong() >> random.nextInt(Long.SIZE);
                sheet.text(text).amount(amount, i % 5).text(text).endRow();
                library.writeRecord(text, BigDecimal.valueOf(amount, i % 5).toPlainString(), text);
            }
        }
        sheet.finish();
        assertEquals(theirs.toString(), ours.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldContinueAFullWorksheetAndKeepAllDigits() throws IOException {
        final Path file = home.resolve("book.xlsx");
        try (OutputStream out = Files.newOutputStream(file)) {
            final Sheet sheet = new XlsxSheet(out, "table", List.of("amount"), 3);
            sheet.amount(-12_345, 2).endRow();
            sheet.number(999_999_999_999_999L).endRow();
            sheet.number(Long.MAX_VALUE).endRow();
            sheet.finish();
        }
        assertEquals(List.of(List.of("amount"), List.of("n:-123.45"), List.of("n:999999999999999")), SheetCells.xlsx(file, 1));
        assertEquals(List.of(List.of("amount"), List.of("9223372036854775807")), SheetCells.xlsx(file, 2));
    }

    private Path write(final SheetFormat format, final List<String> texts) throws IOException {
        final Path file = home.resolve("table");
        try (OutputStream out = Files.newOutputStream(file)) {
            final Sheet sheet = format.open(out, "table", List.of("text"));
            for (final String text : texts) {
                sheet.text(text).endRow();
            }
            sheet.finish();
        }
        return file;
    }
}

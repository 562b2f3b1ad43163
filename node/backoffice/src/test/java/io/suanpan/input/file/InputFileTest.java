package io.suanpan.input.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives, charsets and limits of every reader. */
class InputFileTest {
    private static final String TEXT = "order,memo\nA1,茶叶\nA2,tea\n";
    private static final List<String> ROWS = List.of("A1 茶叶", "A2 tea");
    private static final byte[] BYTES = TEXT.getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path home;

    @Test
    void shouldReadArchivesOfWindowsAndMacOs() throws IOException {
        assertEquals(ROWS, rows(Archives.zip(BYTES, StandardCharsets.UTF_8, "账单/", "__MACOSX/账单/._a.csv", "账单/.DS_Store", "账单/a.csv")));
        assertEquals(ROWS, rows(Archives.zip(TEXT.getBytes(InputFile.CHINESE), InputFile.CHINESE, "账单\\Thumbs.db", "readme.txt",
            "账单\\明细(汇总).csv", "账单\\明细.CSV"), "GBK"));
        assertEquals(ROWS, rows(Archives.zip(BYTES, InputFile.CHINESE, "账单\\Thumbs.db", "readme.txt", "账单\\明细.CSV")));
        assertEquals(ROWS, rows(join(Archives.gzip(Arrays.copyOf(BYTES, 15)), Archives.gzip(Arrays.copyOfRange(BYTES, 15, BYTES.length)))));
    }

    @Test
    void shouldFindSeparatorHeaderAndRows() throws IOException {
        assertEquals(ROWS, rows(bytes("sep=;\r\nMy bill;\r\n;\r\n Memo ;ORDER\r\n茶叶;=\"A1\"\r\n;\r\n Memo ;ORDER\r\ntea;A2\t")));
        assertEquals(ROWS, rows(("\uFEFF" + TEXT.replace(',', '\t')).getBytes(StandardCharsets.UTF_16LE)));
    }

    /** The charset also holds for a letter far behind the start of a file. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "GBK", "windows-1252", "UTF-16LE"})
    void shouldReadByTheMarkOrInTheStatedCharset(final String stated) throws IOException {
        final String text = "order,memo\n" + "A1,tea\n".repeat(Unpacked.BUFFER_BYTES / 4) + "A2,Café Müller\n";
        final List<String> rows = rows(bytes(text));
        assertEquals("A2 Café Müller", rows.get(rows.size() - 1));
        assertEquals(rows, rows(text.getBytes(Charset.forName(stated)), stated));
        for (final String marked : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            assertEquals(rows, rows(("\uFEFF" + text).getBytes(Charset.forName(marked)), stated));
        }
        if (!stated.equals("UTF-8")) {
            final String message = assertThrows(BadInputException.class, () -> rows(text.getBytes(Charset.forName(stated)), "UTF-8"))
                .getMessage();
            assertTrue(message.contains("UTF-8") && message.contains("state its charset with --charset"), message);
        }
    }

    @Test
    void shouldReadGbkThatIsAlsoValidUtf8() throws IOException {
        assertEquals(List.of("A1 谢平"), rows("order,memo\nA1,谢平\n".getBytes(InputFile.CHINESE), "GBK"));
    }

    @Test
    void shouldKnowAnOverviewByItsNameInUtf8() throws IOException {
        final String[] unmarked = Stream.of("明细(汇总).csv", "明细.csv").map(name -> new String(bytes(name), StandardCharsets.ISO_8859_1))
            .toArray(String[]::new);
        assertEquals(ROWS, rows(Archives.zip(TEXT.getBytes(InputFile.CHINESE), StandardCharsets.ISO_8859_1, unmarked), "GBK"));
    }

    @Test
    void shouldNameTheCharsetWithAHeaderThatIsNotFound() throws IOException {
        assertRefused(bytes("a,b\n"), "has a, b (read as UTF-8; if that is wrong, state its charset with --charset)");
        assertRefused("a,b\n".getBytes(StandardCharsets.UTF_16), "has a, b (read as UTF-16BE)");
        assertEquals(List.of("A1 \uD840\uDC00"), rows(bytes("order,memo\nA1,\uD840\uDC00\n")));
    }

    @Test
    void shouldReadXmlStrictlyAsItDeclares() throws IOException {
        final String xml = "\n<?xml version='1.0' encoding='GBK'?><Document><a>茶叶</a></Document>";
        try (InputFile text = InputFile.openXml(Files.writeString(home.resolve("file"), xml, InputFile.CHINESE))) {
            final XmlFile file = XmlFile.open(text, "camt.053");
            assertTrue(file.nextChild());
            assertEquals("茶叶", file.element().text());
        }
        assertXmlRefused(xml.replace("茶叶", "茶"), "line 2: contains bytes that are not GBK; state its charset with the encoding");
        assertXmlRefused("<?xml version='1.0' encoding='UTF-16'?><Document/>", "(read as UTF-16;");
    }

    /** No cut and no changed bit of an archive gives other rows. */
    @Test
    void shouldVerifyChecksums() throws IOException {
        for (final byte[] archive : List.of(Archives.gzip(BYTES), Archives.zip(BYTES, StandardCharsets.UTF_8, "a.csv"))) {
            for (int i = 0; i < archive.length; i++) {
                refusal(Arrays.copyOf(archive, i));
                final byte[] changed = archive.clone();
                changed[i] ^= (byte) (1 << i % Byte.SIZE);
                try {
                    assertEquals(ROWS, rows(changed));
                } catch (final BadInputException e) {
                    assertTrue(e.getMessage().startsWith(home.toString()), e::getMessage);
                }
            }
        }
        assertRefused(join(Archives.gzip(BYTES), bytes("A3,lost\n")), "other bytes follow");
    }

    @Test
    void shouldNameFilesOfAnotherKind() throws IOException {
        assertRefused(Archives.zip(BYTES, StandardCharsets.UTF_8, "[Content_Types].xml"), "save it as CSV");
        assertRefused(Archives.gzip(Archives.gzip(BYTES)), "an archive within an archive");
        assertRefused(bytes("%PDF-1.7"), "is a PDF document");
        assertRefused(TEXT.getBytes(InputFile.CHINESE), "line 2: contains bytes that are not UTF-8");
    }

    @Test
    void shouldLoseNoRowToAQuote() throws IOException {
        assertRefused(bytes("order,memo\nA1,\"Big sale\nA2,tea\n"), "line 2: a quote is opened and never closed");
        assertRefused(bytes("order,memo\nA1,\"Big sale\nA2,tea\nA3,size 5\"\n"), "line 2: memo: a quote in this cell is closed only in");
        assertRefused(bytes("order,memo\nA1,tea,cake\n"), "line 2: must have 2 columns; has 3");
        assertEquals(ROWS, rows(bytes("order,memo\n\"A1\" ,\"茶叶\"\t\nA2, \"tea\"\n")));
        assertRefused(bytes("order,memo\nA1,\"Big\" sale\n"), "line 2: a quote is not closed, or text follows the closing quote");
        assertRefused(bytes("17,tea\norder,memo\nA1,tea\n"), "line 1: looks like a row");
    }

    @Test
    void shouldKeepTheLimitsOfText() throws IOException {
        assertEquals(3, rows(bytes(TEXT + "A3," + "x".repeat(InputLimits.CELL_CHARACTERS))).size());
        assertRefused(bytes(TEXT + "A3," + "x".repeat(InputLimits.CELL_CHARACTERS + 1)), "line 4: a cell is longer than the limit");
        assertRefused(bytes(TEXT + "x".repeat(InputLimits.LINE_CHARACTERS + 1)), "line 4: " + InputLimits.LINE_TOO_LONG);
        assertRefused(bytes(TEXT + ",".repeat(InputLimits.COLUMNS)), "line 4: " + InputLimits.TOO_MANY_COLUMNS);
        assertRefused(bytes(("x".repeat(InputLimits.CELL_CHARACTERS) + '\n').repeat(17) + TEXT), "line 1: must have a column order");
        final byte[] member = Archives.gzip(bytes("\n".repeat(1 << 20)));
        final Path bomb = Files.write(home.resolve("bomb.gz"), join(Collections.nCopies(1_000, member).toArray(byte[][]::new)));
        try (InputStream in = InputFile.openBytes(bomb)) {
            assertTrue(assertThrows(BadInputException.class, () -> in.transferTo(OutputStream.nullOutputStream())).getMessage()
                .contains("unpacks to more than the limit"));
        }
    }

    @Test
    void shouldKeepTheLimitsOfXml() throws IOException {
        assertXmlRefused("<Document>" + "<a>".repeat(InputLimits.DEPTH), "levels of elements");
        assertXmlRefused("<Document><a>" + "x".repeat(InputLimits.CELL_CHARACTERS + 1) + "</a>", "characters in a text");
        assertXmlRefused("<Document><!--" + "x".repeat(2 * InputLimits.LINE_CHARACTERS), "characters in a tag or comment");
        assertXmlRefused(IntStream.range(0, InputLimits.XML_NAMES).mapToObj(i -> "<a" + i + "/>")
            .collect(Collectors.joining("", "<Document>", "")), "different names");
        assertXmlRefused("<!DOCTYPE Document [<!ENTITY a 'b'>]><Document>&a;</Document>", "has a DOCTYPE");
        assertXmlRefused("<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.052.001.02'/>", "must be camt.053");
        assertXmlRefused("<Document><a/>", "is incomplete or not valid XML");
    }

    @Test
    void shouldKeepTheLimitsOfSettings() throws IOException {
        assertSettingsRefused("a = " + "[".repeat(100_000), "is nested more deeply");
        assertSettingsRefused("a.".repeat(20_000) + "a = 1", "is nested more deeply");
        assertSettingsRefused("include \"file\"", "is nested more deeply");
        assertSettingsRefused("include \"other\"", "other: cannot be read");
        assertSettingsRefused("a0 = xx\n" + IntStream.range(0, 40).mapToObj(i -> "a" + (i + 1) + " = ${a" + i + "}${a" + i + "}\n")
            .collect(Collectors.joining()), "more than the limit");
        assertSettingsRefused("a = " + "\"\\".repeat(200_000), "file: line ");
        assertSettingsRefused("a = 1\nb = }", "file: line 2: ");
    }

    private void assertSettingsRefused(final String text, final String expected) throws IOException {
        final Path file = Files.writeString(home.resolve("file"), text);
        final String message = assertThrows(BadInputException.class, () -> InputFile.settings(file)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    private void assertXmlRefused(final String xml, final String expected) throws IOException {
        try (InputFile text = InputFile.openXml(Files.writeString(home.resolve("file"), xml))) {
            final String message = assertThrows(BadInputException.class, () -> {
                final XmlFile file = XmlFile.open(text, "camt.053");
                while (file.nextChild()) {
                    file.element();
                }
            }).getMessage();
            assertTrue(message.contains(expected), message);
        }
    }

    private void assertRefused(final byte[] content, final String expected) {
        final String message = refusal(content);
        assertTrue(message.startsWith(home.resolve("file").toString()) && message.contains(expected), message);
    }

    private String refusal(final byte[] content) {
        return assertThrows(BadInputException.class, () -> rows(content)).getMessage();
    }

    private List<String> rows(final byte[] content) throws IOException {
        return rows(content, "UTF-8");
    }

    private List<String> rows(final byte[] content, final String charset) throws IOException {
        final StatedCharset stated = new StatedCharset(Charset.forName(charset), "--charset");
        final List<String> rows = new ArrayList<>();
        try (InputFile text = InputFile.open(Files.write(home.resolve("file"), content), stated, "")) {
            final CsvTable table = CsvTable.open(text, List.of("order", "memo"));
            while (table.next()) {
                rows.add(table.cells().text(table.column("order")) + ' ' + table.cells().text(table.column("memo")));
            }
        }
        return rows;
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] join(final byte[]... parts) {
        final ByteArrayOutputStream joined = new ByteArrayOutputStream();
        Stream.of(parts).forEach(joined::writeBytes);
        return joined.toByteArray();
    }
}

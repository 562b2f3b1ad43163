package io.suanpan.input.file;

import com.typesafe.config.Config;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.settings.SettingsException;
import io.suanpan.settings.SettingsFile;
import io.suanpan.settings.TextReader;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Text of a user's file: plain, compressed with gzip, or in a ZIP archive. Checksums are verified when the end is read, so
 * nothing may be done with the content before that. Counts the bytes that were read, for progress reports.
 */
public final class InputFile implements Closeable {
    /** Charset of Chinese files. It includes GBK and GB2312. */
    public static final Charset CHINESE = Charset.forName("GB18030");

    private static final int TAR_MAGIC_OFFSET = 257;
    private static final Map<String, String> NO_TEXT = Map.of(
        "\u00d0\u00cf\u0011\u00e0", "a document of a spreadsheet or office program; use the original file, or save it as CSV or xlsx",
        "%PDF-", "a PDF document; download the file as CSV or XML",
        "Rar!\u001a", "a RAR archive; unpack it first",
        "7z\u00bc\u00af", "a 7z archive; unpack it first",
        "\u00fd7zXZ", "an xz archive; unpack it first",
        "BZh91AY", "a bzip2 archive; unpack it first");

    private final String name;
    private final Reader source;
    /** Null = this is a workbook. */
    private final Unpacked bytes;
    private final BufferedReader reader;
    private final String reading;

    /**
     * File, or one of several in a ZIP archive.
     *
     * @param entry its name in the archive; null = the only one that fits
     */
    public record Part(Path file, String entry) {}

    private InputFile(final String name, final Unpacked bytes, final Reader source, final String reading) {
        this.name = name;
        this.reading = reading;
        this.bytes = bytes;
        this.source = source;
        this.reader = new BufferedReader(source);
    }

    /** Files of an archive whose names have a pattern, in any folder. Anything else, also an archive without such files, is one part. */
    public static List<Part> parts(final Path file, final Charset charset, final String pattern) throws IOException {
        final List<String> names = ZipEntries.names(file, charset);
        final List<Part> parts = names.stream().filter(Pattern.compile(pattern).asPredicate()).map(name -> new Part(file, name)).toList();
        if (parts.size() > InputLimits.XML_NAMES) {
            throw new BadInputException(file + ": has more than the limit of " + InputLimits.XML_NAMES + " files; unpack it first");
        }
        return parts.isEmpty() || names.contains("[Content_Types].xml") ? List.of(new Part(file, null)) : parts;
    }

    /**
     * Opens a text with lines in UTF-8, or a workbook as CSV. The caller must close it.
     *
     * @throws BadInputException if the file cannot be read or is no text, or an archive does not contain exactly one
     */
    public static InputFile open(final Path file) throws IOException {
        return open(file, StatedCharset.UTF_8, "");
    }

    /** As {@link #open(Path)}, in another charset, and for one sheet of a workbook; empty = all visible ones. */
    public static InputFile open(final Path file, final StatedCharset charset, final String sheet) throws IOException {
        return new TableForm(charset, CsvTable.Dialect.USUAL, AmountForm.PLAIN, List.of(), List.of(), 0, sheet).open(file);
    }

    static InputFile open(final Part part, final TableForm form) throws IOException {
        if (isWorkbook(part)) {
            return new InputFile(part.file().toString(), null, new WorkbookRows(part.file(), form), "");
        }
        final InputFile text = open(part, form.stated(), "csv");
        return form.widths().isEmpty() ? text : new InputFile(text.name, text.bytes, new FixedRows(text.source, form), text.reading);
    }

    private static boolean isWorkbook(final Part part) throws IOException {
        return part.entry() == null && ZipEntries.names(part.file(), StandardCharsets.UTF_8).contains(WorkbookRows.BOOK);
    }

    /**
     * Refuses a text that has other letters in UTF-8 than in its stated charset, and is valid UTF-8. Nobody can tell which are meant. A
     * pipe can be read only once, and passes.
     */
    public static void requireOneReading(final Path file, final StatedCharset stated) throws IOException {
        final Part part = new Part(file, null);
        if (stated.isUnicode() || !FileLookup.isRegularFile(file) || isWorkbook(part)) {
            return;
        }
        final Unpacked bytes = Unpacked.open(part, stated.charset(), "csv");
        boolean isAscii = true;
        try (bytes; TextReader text = decode(bytes, bytes.name(), StatedCharset.UTF_8, Long.MAX_VALUE)) {
            final char[] chars = new char[Unpacked.BUFFER_BYTES];
            for (int read = 0; read >= 0 && !text.hasMark(); read = text.read(chars)) {
                for (int i = 0; i < read; i++) {
                    isAscii &= chars[i] <= Byte.MAX_VALUE;
                }
            }
        } catch (final BadInputException e) { // it is not UTF-8, or has a fault that its reader reports
            return;
        }
        if (!isAscii) {
            throw new BadInputException(bytes.name() + ": is valid UTF-8, but has other letters in " + stated.charset().name() + ", which "
                + stated.setting() + " states. Open it so that its names are right, and save it as UTF-8 with a byte order mark");
        }
    }

    /** Opens an XML file, in the charset that it declares. It may be one line of any length. The caller must close it. */
    public static InputFile openXml(final Path file) throws IOException {
        return openXml(new Part(file, null));
    }

    /** As {@link #openXml(Path)}, for one file of an archive. */
    public static InputFile openXml(final Part part) throws IOException {
        return open(part, StatedCharset.UTF_8, "xml");
    }

    /** Opens JSON, whose lines can be whole requests with their answers. The caller must close it. */
    public static InputFile openJson(final Path file) throws IOException {
        return open(new Part(file, null), StatedCharset.UTF_8, "ndjson");
    }

    /** The first characters of a file in any charset, by which its format is known; empty for a workbook. */
    public static String start(final Part part) throws IOException {
        if (isWorkbook(part)) {
            return "";
        }
        try (InputFile text = open(part, new StatedCharset(StandardCharsets.ISO_8859_1, ""), "csv")) {
            return text.peek().stripLeading();
        }
    }

    /** Reads a column map or a plan. */
    public static Config settings(final Path file) {
        try {
            return SettingsFile.readForeign(file, each -> open(each).reader());
        } catch (final SettingsException e) {
            throw new BadInputException(e.getMessage());
        }
    }

    /** Opens the bytes of a file, unpacked but not decoded, for a checksum. The caller must close them, and limit the lines. */
    public static InputStream openBytes(final Path file) {
        return Unpacked.open(new Part(file, null), StandardCharsets.UTF_8, "csv");
    }

    private static InputFile open(final Part file, final StatedCharset charset, final String extension) throws IOException {
        final Unpacked bytes = Unpacked.open(file, charset.charset(), extension);
        try {
            final InputStream in = new BufferedInputStream(bytes, Unpacked.BUFFER_BYTES);
            in.mark(Unpacked.BUFFER_BYTES);
            final String start = new String(in.readNBytes(Unpacked.BUFFER_BYTES), StandardCharsets.ISO_8859_1);
            in.reset();
            requireText(bytes.name(), start);
            final StatedCharset stated = extension.equals("xml")
                ? new StatedCharset(XmlFile.declared(bytes.name(), start), "the encoding of its XML declaration") : charset;
            final TextReader text = decode(in, bytes.name(), stated,
                extension.equals("csv") ? InputLimits.LINE_CHARACTERS : Long.MAX_VALUE);
            return new InputFile(bytes.name(), bytes, text,
                " (read as " + text.charset().name() + (text.hasMark() ? ")" : "; if that is wrong, " + stated.cure() + ")"));
        } catch (final BadInputException e) {
            bytes.close();
            throw e;
        }
    }

    private static void requireText(final String name, final String start) {
        if (start.startsWith(Unpacked.GZIP) || Unpacked.isZip(start) || start.startsWith("ustar", TAR_MAGIC_OFFSET)) {
            throw new BadInputException(name + ": is a tar archive, or an archive within an archive; unpack it first");
        }
        NO_TEXT.forEach((magic, what) -> {
            if (start.startsWith(magic)) {
                throw new BadInputException(name + ": is " + what);
            }
        });
    }

    private static TextReader decode(final InputStream in, final String name, final StatedCharset stated, final long mostCharacters)
        throws IOException {
        return new TextReader(in, stated.charset(), stated.cure(), mostCharacters, (line, what) -> new BadInputException(name, line, what));
    }

    /** End of a message about a header that was not found. It names the charset, which can be the cause. */
    public String reading() {
        return reading;
    }

    /** Name of the file in messages: its path; for a ZIP archive, also the path within it. */
    public String name() {
        return source instanceof WorkbookRows workbook ? workbook.name() : name;
    }

    /** Workbook whose first sheet is the text; null = it is none. */
    WorkbookRows workbook() {
        return source instanceof WorkbookRows workbook ? workbook : null;
    }

    /** Returns true if the text comes from an archive or a workbook, which cannot lose its end unnoticed. */
    public boolean hasChecksum() {
        return bytes == null || bytes.isPacked();
    }

    boolean isInArchive() {
        return bytes != null && bytes.isEntry();
    }

    /** Returns true if the text is CSV that was made of another format. */
    boolean isConverted() {
        return source instanceof RowText;
    }

    /** Characters of the text, without a byte order mark. Every fault of the file is a {@link BadInputException}. */
    public BufferedReader reader() {
        return reader;
    }

    /** The first characters of the text, which {@link #reader()} will still return. */
    public String peek() throws IOException {
        final CharBuffer start = CharBuffer.allocate(InputLimits.CELL_CHARACTERS);
        reader.mark(start.capacity() + 1);
        int read = 0;
        while (read >= 0 && start.hasRemaining()) {
            read = reader.read(start);
        }
        reader.reset();
        return start.flip().toString();
    }

    /** Number of bytes that were read. */
    public long bytes() {
        return current() == null ? 0 : current().bytes();
    }

    /** Size of the file, in the unit of {@link #bytes()}. */
    public long totalBytes() {
        return current() == null ? 0 : current().totalBytes();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private Unpacked current() {
        return source instanceof WorkbookRows workbook && workbook.sheet() != null ? workbook.sheet().bytes : bytes;
    }
}

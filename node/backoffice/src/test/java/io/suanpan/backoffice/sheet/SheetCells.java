package io.suanpan.backoffice.sheet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads a worksheet with the JDK alone. A text is itself, a number has {@code n:} before it; empty cells are left out. */
public final class SheetCells {
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private SheetCells() {}

    /** Rows of the worksheet with this number, from 1. */
    public static List<List<String>> xlsx(final Path file, final int sheet) throws IOException {
        final List<List<String>> rows = new ArrayList<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            final XMLStreamReader xml = XMLInputFactory.newDefaultFactory()
                .createXMLStreamReader(zip.getInputStream(zip.getEntry("xl/worksheets/sheet" + sheet + ".xml")));
            while (xml.hasNext()) {
                xml.next();
                switch (xml.isStartElement() ? xml.getLocalName() : "") {
                    case "row" -> rows.add(new ArrayList<>());
                    case "v" -> rows.get(rows.size() - 1).add("n:" + xml.getElementText());
                    case "t" -> rows.get(rows.size() - 1).add(ESCAPE.matcher(xml.getElementText())
                        .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16)))));
                    case "f" -> throw new AssertionError("a formula in row " + rows.size());
                    default -> {
                        // Nothing else has a value.
                    }
                }
            }
        } catch (final XMLStreamException e) {
            throw new IOException(e);
        }
        return rows;
    }
}

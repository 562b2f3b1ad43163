package io.suanpan.input.file;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Rows of a workbook in xlsx. The libraries for this keep all its texts in memory, so it is read with {@link XmlFile}. A number has the 15
 * digits that a spreadsheet shows; a longer one has an exponent, by which the readers know that digits are lost.
 */
final class WorkbookRows extends RowText {
    static final String BOOK = "xl/workbook.xml";

    private static final MathContext SHOWN = new MathContext(15);
    private static final int MOST_ROWS = 1 << 20;
    /** A formatted row has an empty cell in each. */
    private static final int SHEET_COLUMNS = 1 << 14;
    private static final int MOST_STYLES = 1 << 16;
    private static final int LAST_DAY = 2_958_465;
    private static final int LETTERS = 26;
    private static final String DATE = "yyyy";
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,60})?([Ee][-+]?\\d{1,3})?");
    private static final Pattern BUILT_IN_DATE = Pattern.compile("1[4-7]|2[2789]|3[016]|5[0-478]");
    private static final Pattern LITERAL = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|\\\\.");
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final Path file;
    private final TableForm form;
    private final SharedTexts texts = new SharedTexts();
    /** Names and parts of the sheets that are not begun. */
    private final Deque<Map.Entry<String, String>> sheets = new ArrayDeque<>();
    /** For each style: {@link #DATE}, the zeros to which it fills a number, or nothing. */
    private final List<String> styles = new ArrayList<>();
    private LocalDateTime dayZero = LocalDate.of(1899, 12, 30).atStartOfDay();
    private InputFile sheet;
    /** Name of the sheet that is being read; empty = it is the only one. */
    private String sheetName = "";
    /** For each column of the table, its place in this sheet or -1; null = the same. */
    private int[] places;
    private long skippedLines;
    private XmlFile rows;
    private XmlElement waiting;
    private long line;
    private int width;

    @FunctionalInterface
    private interface Child {
        void read(XmlFile xml) throws IOException;
    }

    WorkbookRows(final Path file, final TableForm form) throws IOException {
        this.file = file;
        this.form = form;
        try {
            readBook();
            sheetName = sheets.size() > 1 ? sheets.element().getKey() : "";
        } catch (final IOException | RuntimeException e) {
            texts.close();
            throw e;
        }
    }

    /** The sheet that is being read; null = none yet. */
    InputFile sheet() {
        return sheet;
    }

    @Override
    List<String> nextRow() throws IOException {
        if (skippedLines > 0) {
            skippedLines--;
            return List.of();
        }
        final List<String> row = sheetRow();
        return row == null || places == null ? row
            : IntStream.of(places).mapToObj(place -> place >= 0 && place < row.size() ? row.get(place) : "").toList();
    }

    /** Name of the file in messages, with the sheet if several are read. */
    String name() {
        return sheetName.isEmpty() ? file.toString() : file + ", sheet " + sheetName;
    }

    /** Begins the next sheet, whose lines count from 1 again. Returns false if there is none. */
    boolean nextSheet() throws IOException {
        if (sheets.isEmpty()) {
            return false;
        }
        sheetName = sheets.element().getKey();
        places = null;
        line = 0;
        width = 0;
        openSheet();
        return true;
    }

    /**
     * Reads the present sheet up to its own header, and from then on puts its cells into the order of a table's columns.
     *
     * @return false = the sheet has values, but no header with the required names
     */
    boolean align(final List<String> header, final List<String> required) throws IOException {
        final List<List<String>> passed = new ArrayList<>();
        for (List<String> row = sheetRow(); row != null; row = passed.size() > InputLimits.TITLE_ROWS ? null : sheetRow()) {
            final List<String> names = row.stream().map(Cells::fold).toList();
            if (required.stream().map(Cells::fold).allMatch(names::contains)) {
                places = IntStream.range(0, header.size()).map(column -> place(header, column, names)).toArray();
                skippedLines = line;
                return true;
            }
            if (!Cells.isEmpty(row)) {
                passed.add(row);
            }
        }
        return passed.isEmpty();
    }

    /** Columns with the same name keep their order. */
    private int place(final List<String> header, final int column, final List<String> names) {
        final String name = Cells.fold(header.get(column));
        final int[] ofHeader = IntStream.range(0, header.size()).filter(i -> Cells.fold(header.get(i)).equals(name)).toArray();
        final int[] ofSheet = IntStream.range(0, names.size()).filter(i -> names.get(i).equals(name)).toArray();
        if (!name.isEmpty() && ofSheet.length > ofHeader.length) {
            throw new BadInputException(name(), line, "has the column " + header.get(column) + " more than once; rename or delete one");
        }
        final int rank = Arrays.binarySearch(ofHeader, column);
        return rank < ofSheet.length ? ofSheet[rank] : -1;
    }

    /** Next row of the present sheet; null = its end. */
    private List<String> sheetRow() throws IOException {
        if (sheet == null) {
            openSheet();
        }
        while (waiting == null) {
            if (rows != null && rows.nextChild()) {
                waiting = rows.element(SHEET_COLUMNS);
            } else if (!nextList()) {
                return null;
            }
        }
        if (++line < index(waiting, "r", MOST_ROWS)) {
            return List.of();
        }
        final List<String> cells = cells(waiting);
        waiting = null;
        return cells;
    }

    @Override
    public void close() throws IOException {
        try (texts) {
            if (sheet != null) {
                sheet.close();
            }
        }
    }

    private void readBook() throws IOException {
        final Map<String, String> targets = new HashMap<>();
        read("xl/_rels/workbook.xml.rels", xml -> {
            final XmlElement link = xml.element();
            final String target = link.attribute("Target").startsWith("/") ? link.attribute("Target").substring(1)
                : "xl/" + link.attribute("Target");
            targets.put(link.attribute("Id"), target);
            targets.put(link.attribute("Type").replaceFirst(".*/", "/"), target);
            requireFew(xml, targets.size());
        });
        final List<String> names = new ArrayList<>();
        read(BOOK, xml -> {
            final XmlElement part = xml.element();
            dayZero = part.attribute("date1904").matches("1|true") ? LocalDate.of(1904, 1, 1).atStartOfDay() : dayZero;
            for (final XmlElement each : part.children("sheet")) {
                names.add(each.attribute("name"));
                if (form.sheet().isEmpty() ? each.attribute("state").matches("|visible")
                    : form.sheet().equalsIgnoreCase(each.attribute("name"))) {
                    sheets.add(Map.entry(each.attribute("name"), targets.getOrDefault(each.attribute("id"), each.attribute("name"))));
                }
            }
            requireFew(xml, names.size());
        });
        if (sheets.isEmpty()) {
            throw new BadInputException(file + ": has no sheet " + form.sheet() + "; name one of " + names + " in the map or plan");
        }
        read(targets.get("/sharedStrings"), xml -> texts.add(text(xml.element())));
        final Map<String, String> codes = new HashMap<>();
        read(targets.get("/styles"), xml -> readStyles(xml, codes));
    }

    private void readStyles(final XmlFile xml, final Map<String, String> codes) {
        final String list = xml.name();
        while (xml.nextChild()) {
            final XmlElement style = xml.element();
            final String id = style.attribute("numFmtId");
            if (list.equals("numFmts")) {
                final String code = LITERAL.matcher(style.attribute("formatCode")).replaceAll("");
                codes.put(id, code.matches("(?is).*(yy|dd|m.?d|d.?m).*") ? DATE : code.matches("0{1,40}") ? code : "");
            } else if (list.equals("cellXfs")) {
                styles.add(codes.getOrDefault(id, BUILT_IN_DATE.matcher(id).matches() ? DATE : ""));
            }
            requireFew(xml, Math.max(codes.size(), styles.size()));
        }
    }

    private static void requireFew(final XmlFile xml, final int count) {
        if (count > MOST_STYLES) {
            throw xml.bad("has more than the limit of " + MOST_STYLES + " sheets or styles; save the table as CSV");
        }
    }

    /** Passes on the children of a part's root; null = the workbook lacks that part. */
    private void read(final String part, final Child child) throws IOException {
        if (part != null) {
            try (InputFile text = InputFile.openXml(new InputFile.Part(file, part))) {
                for (XmlFile xml = XmlFile.openRoot(text); xml.nextChild();) {
                    child.read(xml);
                }
            }
        }
    }

    private void openSheet() throws IOException {
        if (sheet != null) {
            sheet.close();
        }
        waiting = null;
        sheet = InputFile.openXml(new InputFile.Part(file, sheets.remove().getValue()));
        rows = XmlFile.openRoot(sheet);
        nextList();
    }

    /** Moves into the next list of rows. A sheet is read to its end, for its checksum. */
    private boolean nextList() {
        while (rows != null && rows.nextChild()) {
            if (rows.name().equals("sheetData")) {
                return true;
            }
            rows.skip();
        }
        rows = null;
        return false;
    }

    /** A row is filled up to the longest so far, because a workbook leaves out empty cells. */
    private List<String> cells(final XmlElement row) throws IOException {
        final List<String> cells = new ArrayList<>();
        long characters = 0;
        int column = 0;
        for (final XmlElement cell : row.children("c")) {
            final int stated = cell.attribute("r").chars().limit(4).filter(Character::isLetter).reduce(0,
                (sum, c) -> sum * LETTERS + c - 'A' + 1);
            final String value = value(cell);
            column = stated == 0 ? column + 1 : stated;
            characters += value.length();
            if (!value.isEmpty()) {
                if (column <= cells.size() || column > InputLimits.COLUMNS || characters > InputLimits.LINE_CHARACTERS) {
                    throw bad("has cells out of order, or is beyond the limits of a row");
                }
                cells.addAll(Collections.nCopies(column - 1 - cells.size(), ""));
                cells.add(value);
            }
        }
        width = Math.max(Math.max(width, form.header().size()), cells.size());
        cells.addAll(Collections.nCopies(width - cells.size(), ""));
        return cells;
    }

    private String value(final XmlElement cell) throws IOException {
        final String value = cell.text("v");
        if (value.isEmpty() && cell.child("f") != null && !cell.attribute("t").equals("str")) {
            throw bad("the formula in " + cell.attribute("r") + " has no result");
        }
        return switch (cell.attribute("t")) {
            case "inlineStr" -> cell.child("is") == null ? value : text(cell.child("is"));
            case "s" ->
                value.isEmpty() ? "" : Optional.ofNullable(texts.text(cell.child("v").count())).orElseThrow(() -> bad("a text is missing"));
            case "b" -> value.equals("1") ? "TRUE" : "FALSE";
            case "", "n" -> NUMBER.matcher(value).matches() ? number(new BigDecimal(value), index(cell, "s", MOST_STYLES)) : value;
            default -> value;
        };
    }

    private String number(final BigDecimal exact, final int style) {
        final String code = style < styles.size() ? styles.get(style) : "";
        final BigDecimal value = exact.round(SHOWN).stripTrailingZeros();
        if (code.equals(DATE) && value.signum() >= 0 && value.doubleValue() < LAST_DAY) {
            return TIME.format(dayZero.plusSeconds(Math.round(value.doubleValue() * TimeUnit.DAYS.toSeconds(1))));
        }
        if (value.precision() - value.scale() > SHOWN.getPrecision()) {
            return String.format(Locale.ROOT, "%.14E", value);
        }
        final String plain = value.toPlainString();
        return code.startsWith("0") && value.scale() <= 0 && value.signum() >= 0
            ? code.substring(Math.min(code.length(), plain.length())) + plain
            : plain.replace('.', form.amounts() == AmountForm.COMMA ? ',' : '.');
    }

    private static String text(final XmlElement item) {
        final StringBuilder text = new StringBuilder(item.text("t"));
        item.children("r").forEach(run -> text.append(run.text("t")));
        return ESCAPE.matcher(text).replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    /** 0 = the element has no such attribute. */
    private int index(final XmlElement element, final String attribute, final int most) {
        final String text = '0' + element.attribute(attribute);
        if (text.length() > 9 || !text.chars().allMatch(Character::isDigit) || Integer.parseInt(text) > most) {
            throw bad("the number of a row or style is not valid");
        }
        return Integer.parseInt(text);
    }

    private BadInputException bad(final String what) {
        return new BadInputException(name(), line, what + "; open the workbook in a spreadsheet, and save it again");
    }
}

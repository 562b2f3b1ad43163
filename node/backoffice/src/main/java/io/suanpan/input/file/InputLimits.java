package io.suanpan.input.file;

/** Limits of every file that a user gives to the back office. docs/reference/files.md states them. */
public final class InputLimits {
    /** Characters of a line of text, of a CSV row, and of one tag or comment in XML. */
    public static final int LINE_CHARACTERS = 1 << 20;
    /** Characters of a saved event, or of a saved request with its answer. */
    public static final int JSON_CHARACTERS = 32 << 20;
    /** Characters of a cell, and of the text of an XML element. */
    public static final int CELL_CHARACTERS = 1 << 16;
    /** Cells of a row. */
    public static final int COLUMNS = 4_096;
    /** Rows above the header that are searched for it. Together they have no more characters than a line. */
    public static final int TITLE_ROWS = 100;
    /** Levels of XML elements. */
    public static final int DEPTH = 64;
    /** Different names in an XML file, and elements of one of its records. */
    public static final int XML_NAMES = 10_000;
    /** Bytes that any archive may unpack to. */
    public static final long UNPACKED_ALWAYS_BYTES = 64L << 20;
    /** Further unpacked bytes for each packed one. Real bills have 5 to 50. */
    public static final int UNPACKED_RATIO = 200;
    /** Bytes that no archive may exceed. */
    public static final long UNPACKED_BYTES = 64L << 30;

    /** Refusal of a line with more than {@link #LINE_CHARACTERS}. */
    public static final String LINE_TOO_LONG = "is longer than the limit of " + LINE_CHARACTERS
        + " characters; check that this is the right file";
    /** Refusal of a row with more than {@link #COLUMNS}. */
    public static final String TOO_MANY_COLUMNS = "has more than the limit of " + COLUMNS + " columns; check that this is the right file";

    private InputLimits() {}
}

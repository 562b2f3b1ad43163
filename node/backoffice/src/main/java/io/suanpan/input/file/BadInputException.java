package io.suanpan.input.file;

/**
 * Thrown when an input file cannot be parsed. The message names the file, the line and, if there is one, the column.
 */
public final class BadInputException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MOST_QUOTED = 100;
    private static final int MOST_MESSAGE = 1_000;

    /**
     * Creates the exception for a whole file, or for a wrong request.
     *
     * @param message one line
     */
    public BadInputException(final String message) {
        super(shorten(message, MOST_MESSAGE));
    }

    /**
     * Creates the exception for a line.
     *
     * @param file name as the user gave it
     * @param line line number, from 1
     * @param what description of the fault
     */
    public BadInputException(final String file, final long line, final String what) {
        this(file + ": line " + line + ": " + what);
    }

    /** Puts a value of a file between apostrophes, shortened to 100 characters. */
    public static String quote(final String value) {
        return "'" + shorten(value, MOST_QUOTED) + "'";
    }

    /** Control characters become blanks, so that a file cannot write to the terminal. */
    static String shorten(final String text, final int most) {
        final String start = text.length() <= most ? text : text.substring(0, text.offsetByCodePoints(most, -1)) + "...";
        return start.replaceAll("\\p{Cc}", " ");
    }
}

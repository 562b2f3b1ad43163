package io.suanpan.input.bill;

/**
 * Status of a movement. Constants are in order of precedence: among several movements with the same number, the first
 * counts.
 */
public enum Status implements Worded {
    /** Money has moved. */
    SUCCESS,
    /** Money has not moved and will not. */
    FAILED,
    /** Money has not moved yet. */
    PENDING,
    /** The money of a refund, or of a sale that has failed, has moved back. */
    UNDONE;

    private static final Status[] VALUES = values();

    /** Digit of the status in sorted lines. */
    public char digit() {
        return (char) ('0' + ordinal());
    }

    /**
     * Finds a status by its digit.
     *
     * @param digit digit from a sorted line
     */
    public static Status ofDigit(final char digit) {
        return VALUES[digit - '0'];
    }
}

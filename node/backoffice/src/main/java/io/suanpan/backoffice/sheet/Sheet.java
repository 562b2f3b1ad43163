package io.suanpan.backoffice.sheet;

import java.io.IOException;
import java.math.BigDecimal;

/** Table that is written cell by cell, from left to right. Keeps few rows in memory. */
public interface Sheet {
    /** Most digits of a number that spreadsheets keep. Longer numbers are written as text. */
    int MOST_DIGITS = 15;

    /** Adds a text, which stays text whatever it looks like; null or empty = an empty cell. */
    Sheet text(String value);

    /** Adds a number, with as many decimals as its scale says. */
    Sheet number(BigDecimal value);

    /** Adds a whole number. */
    default Sheet number(final long value) {
        return number(BigDecimal.valueOf(value));
    }

    /** Adds minor units as major ones: 12345 with 2 decimals is 123.45. */
    default Sheet amount(final long minor, final int decimals) {
        return number(BigDecimal.valueOf(minor, decimals));
    }

    /** Ends the row. */
    void endRow() throws IOException;

    /** Ends the file, and flushes it. Without this call the file is incomplete. */
    void finish() throws IOException;
}

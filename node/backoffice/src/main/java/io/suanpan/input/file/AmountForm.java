package io.suanpan.input.file;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.regex.Pattern;

/** Spellings of amounts. Each is read exactly: no exponent and no rounding. Separators are stated, never guessed. */
public enum AmountForm {
    /** {@code 1653.75}: a decimal point, and no groups. */
    PLAIN('.', ""),
    /** {@code 1,653.75}: a decimal point, and groups of digits with commas, spaces or apostrophes. */
    POINT('.', ", '\u2019\u00a0\u202f\u2009"),
    /** {@code 1.653,75}: a decimal comma, and groups of digits with points, spaces or apostrophes. */
    COMMA(',', ". '\u2019\u00a0\u202f\u2009");

    private static final int RADIX = 10;
    private static final int GROUP = 3;
    /** Groups of three digits, or of two before the last as in India, with one kind of separator. */
    private static final Pattern GROUPS = Pattern.compile(
        "[1-9]\\d{0,2}(\\D)(?:\\d{3}\\1){0,6}\\d{3}|[1-9]\\d?(\\D)(?:\\d{2}\\2){1,8}\\d{3}");

    private final char point;
    private final String groups;

    AmountForm(final char point, final String groups) {
        this.point = point;
        this.groups = groups;
    }

    /**
     * Digits after the point in amounts of a currency: 0 for JPY, 2 for CNY, 3 for KWD.
     *
     * @param currency letters of ISO 4217
     * @return -1 = the currency is not known, or has no minor unit
     */
    public static int decimalsOf(final String currency) {
        try {
            return Currency.getInstance(currency).getDefaultFractionDigits();
        } catch (final IllegalArgumentException e) {
            return -1;
        }
    }

    /** Writes minor units as a plain decimal number. */
    public static String text(final long minor, final int decimals) {
        return BigDecimal.valueOf(minor, decimals).toPlainString();
    }

    /**
     * Reads a number. It is negative with a minus before or behind it, or in parentheses.
     *
     * @param decimals digits after the point that count; only zeros may follow them
     * @return value in units of {@code 10^-decimals}
     * @throws NumberFormatException if the text is no number, too large, or has more decimals; the message names the
     *                               reason
     */
    public long parse(final String text, final int decimals) {
        if (text.isEmpty()) {
            throw notDecimal();
        }
        final char first = text.charAt(0);
        final int last = text.length() - 1;
        if (first == '-' || first == '\u2212') {
            return -unsigned(text.substring(1), decimals);
        }
        if (first == '(' && text.charAt(last) == ')') {
            return -unsigned(text.substring(1, last), decimals);
        }
        if (text.charAt(last) == '-') {
            return -unsigned(text.substring(0, last), decimals);
        }
        return unsigned(first == '+' ? text.substring(1) : text, decimals);
    }

    private long unsigned(final String text, final int decimals) {
        final int at = text.indexOf(point);
        final int whole = at < 0 ? text.length() : at;
        final int behind = at < 0 ? 0 : text.length() - at - 1;
        if (text.isEmpty() || (at >= 0 && behind == 0)) {
            throw notDecimal();
        }
        long value = 0;
        boolean grouped = false;
        for (int i = 0; i < whole; i++) {
            if (groups.indexOf(text.charAt(i)) >= 0) {
                grouped = true;
            } else {
                value = append(value, digit(text.charAt(i)));
            }
        }
        if (grouped && !GROUPS.matcher(text).region(0, whole).matches()) {
            throw notDecimal();
        }
        // Where nobody has stated the separator, 1.500 can be fifteen hundred.
        final boolean mayBeGroup = this == PLAIN && behind == GROUP && value > 0 && whole <= GROUP;
        for (int i = 0; i < Math.max(decimals, behind); i++) {
            final int digit = i < behind ? digit(text.charAt(at + 1 + i)) : 0;
            if (i < decimals) {
                value = append(value, digit);
            } else if (digit != 0 || mayBeGroup) {
                throw text.chars().skip(at + 1L).allMatch(Character::isDigit)
                    ? new NumberFormatException("must have at most " + decimals + " decimals") : notDecimal();
            }
        }
        return value;
    }

    private int digit(final char c) {
        if (c < '0' || c > '9') {
            throw notDecimal();
        }
        return c - '0';
    }

    private static long append(final long value, final int digit) {
        if (value > (Long.MAX_VALUE - digit) / RADIX) {
            throw new NumberFormatException("is larger than 2^63-1 minor units");
        }
        return value * RADIX + digit;
    }

    private NumberFormatException notDecimal() {
        return new NumberFormatException(switch (this) {
            case PLAIN -> "must be a plain decimal number";
            case POINT -> "must be a number such as 1,653.75";
            case COMMA -> "must be a number such as 1.653,75";
        });
    }
}

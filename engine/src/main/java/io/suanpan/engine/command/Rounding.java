package io.suanpan.engine.command;

import java.util.Locale;

/** Rounding of a fee's rate to minor units. Numbers are part of the wire format. */
public enum Rounding {
    /** To the nearest unit; a half goes up. */
    HALF_UP(0),
    /** To the nearest unit; a half goes to the even one. */
    HALF_EVEN(1),
    /** Toward zero. */
    DOWN(2),
    /** Away from zero. */
    UP(3);

    private static final Rounding[] BY_NUMBER = values();

    private final int number;

    Rounding(final int number) {
        this.number = number;
    }

    /** Number in the wire format: 0 to 3. */
    public int number() {
        return number;
    }

    /** Name in the text format, for example {@code half_up}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Finds a rounding by its number.
     *
     * @param number number from a frame
     * @return the rounding; null = unknown
     */
    public static Rounding ofNumber(final int number) {
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }
}

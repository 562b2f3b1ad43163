package io.suanpan.benchmarks.load;

import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** Kind of the order numbers of a load. It decides what a new order costs in old books. */
public enum NumberKind {
    /** {@link LoadOrder#number}, which begins with its second, in the merchant's scope. */
    RISING,
    /** The same characters backwards. */
    RANDOM,
    /** Rising, without a scope. */
    RISING_UNSCOPED,
    /** Random, without a scope. */
    RANDOM_UNSCOPED;

    /** Reads the name in options and reports; null = there is no such kind. */
    public static NumberKind of(final String text) {
        return Stream.of(values()).filter(kind -> kind.text().equals(text)).findAny().orElse(null);
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String number(final UUID id) {
        final String rising = LoadOrder.number(id);
        return this == RANDOM || this == RANDOM_UNSCOPED ? new StringBuilder(rising).reverse().toString() : rising;
    }

    public boolean isScoped() {
        return this == RISING || this == RANDOM;
    }
}

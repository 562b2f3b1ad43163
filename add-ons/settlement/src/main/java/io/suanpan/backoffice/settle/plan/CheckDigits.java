package io.suanpan.backoffice.settle.plan;

import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Check digit that a plan can demand of domestic numbers. Nothing in such a number shows that it has one. */
enum CheckDigits {
    /** Bank accounts that are card numbers. */
    LUHN,
    /** Bank codes of 12 digits in China: ISO 7064, MOD 11,10. */
    CNAPS,
    /** Routing numbers of 9 digits in the United States. */
    ABA;

    private static final int[] ABA_WEIGHTS = {3, 7, 1};

    /** Null = the text names none. */
    static CheckDigits parse(final String text) {
        return Stream.of(values()).filter(kind -> kind.name().equalsIgnoreCase(text)).findAny().orElse(null);
    }

    /** Throws an {@link IllegalArgumentException} for a wrong number. An IBAN, a BIC and an empty bank pass. */
    void require(final Party party) {
        if (this == LUHN ? party.isIban() : party.hasBic() || party.bank().isEmpty()) {
            return;
        }
        final String number = this == LUHN ? party.account() : party.bank();
        final int[] digits = number.chars().filter(c -> c != '-').map(c -> c - '0').toArray();
        if (IntStream.of(digits).anyMatch(digit -> digit > 9) || !holds(digits)) {
            throw new IllegalArgumentException((this == LUHN ? "bank account" : "bank") + ": the check digit of " + number
                + " is wrong by the rule " + name().toLowerCase(Locale.ROOT) + ". Look for a typo");
        }
    }

    private boolean holds(final int[] digits) {
        final IntStream places = IntStream.range(0, digits.length);
        return switch (this) {
            case LUHN -> places.map(i -> digits[digits.length - 1 - i] << (i % 2)).map(value -> value / 10 + value % 10).sum() % 10 == 0;
            case CNAPS ->
                digits.length == 12 && IntStream.of(digits).reduce(10, (rest, digit) -> ((rest + digit + 9) % 10 + 1) * 2 % 11) == 2;
            case ABA -> digits.length == 9 && places.map(i -> digits[i] * ABA_WEIGHTS[i % ABA_WEIGHTS.length]).sum() % 10 == 0;
        };
    }
}

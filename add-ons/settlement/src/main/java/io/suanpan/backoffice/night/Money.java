package io.suanpan.backoffice.night;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Currencies;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;

/**
 * Currency of a ledger.
 *
 * @param currency letters of ISO 4217
 */
record Money(int ledger, String currency) {
    static final String RULE = "must be the number of a currency in ISO 4217, such as 156 or 978";

    /** Null = the text is no such number. */
    static Money parse(final String number) {
        final int ledger = number.matches("[1-9][0-9]{0,2}") ? Integer.parseInt(number) : 0;
        return Currencies.of(ledger).map(currency -> new Money(ledger, currency)).orElse(null);
    }

    int decimals() {
        return AmountForm.decimalsOf(currency);
    }

    String text(final long minor) {
        return text(BigInteger.valueOf(minor));
    }

    /** Writes minor units for people, such as {@code 12.50 CNY}. */
    String text(final BigInteger minor) {
        return String.format(Locale.ROOT, "%,." + decimals() + "f %s", new BigDecimal(minor, decimals()), currency);
    }
}

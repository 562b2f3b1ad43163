package io.suanpan.backoffice.night;

import io.suanpan.backoffice.input.AmountForm;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Currency;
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
        return Currency.getAvailableCurrencies().stream()
            .filter(each -> Integer.toString(each.getNumericCode()).equals(number) && each.getDefaultFractionDigits() >= 0)
            .max(Comparator.comparing(Currency::getCurrencyCode)).map(found -> new Money(found.getNumericCode(), found.getCurrencyCode()))
            .orElse(null);
    }

    int decimals() {
        return AmountForm.decimalsOf(currency);
    }

    /** Writes minor units for people, such as {@code 12.50 CNY}. */
    String text(final BigInteger minor) {
        return String.format(Locale.ROOT, "%,." + decimals() + "f %s", new BigDecimal(minor, decimals()), currency);
    }
}

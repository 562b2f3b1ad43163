package io.suanpan.spring;

import java.math.BigDecimal;
import java.util.Currency;

/** Amount of money, not negative. It has the currency of the wallet that you use it with, and is never rounded. */
public final class Amount {
    private final BigDecimal value;
    private final boolean isMinor;

    private Amount(final BigDecimal value, final boolean isMinor) {
        if (value == null || value.signum() < 0) {
            throw new IllegalArgumentException("amount: must be 0 or more, is " + value);
        }
        this.value = value;
        this.isMinor = isMinor;
    }

    /** Amount in the smallest unit: 9940 is 99.40 yuan. */
    public static Amount minor(final long value) {
        return new Amount(BigDecimal.valueOf(value), true);
    }

    /** Amount in the main unit: 99.40 is 99.40 yuan. */
    public static Amount of(final BigDecimal value) {
        return new Amount(value, false);
    }

    long minorUnits(final Currency currency) {
        final int decimals = currency.getDefaultFractionDigits();
        try {
            return value.scaleByPowerOfTen(isMinor ? 0 : decimals).longValueExact();
        } catch (final ArithmeticException e) {
            throw new IllegalArgumentException(
                "amount: must have at most " + decimals + " decimals in " + currency + " and be below 2^63 minor units, is " + value, e);
        }
    }
}

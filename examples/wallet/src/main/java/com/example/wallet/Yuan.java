package com.example.wallet;

import java.math.BigDecimal;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Reads and writes amounts for the pages. */
@Component
public class Yuan {
    static BigDecimal parse(final String text) {
        if (!text.matches("[0-9]{1,6}(\\.[0-9]{1,2})?") || new BigDecimal(text).signum() == 0) {
            throw new IllegalArgumentException("amount: must be 0.01 to 999999.99, with at most two decimals");
        }
        return new BigDecimal(text);
    }

    public String text(final BigDecimal yuan) {
        return String.format(Locale.ROOT, "¥%,.2f", yuan);
    }

    public String ofFen(final long fen) {
        return text(BigDecimal.valueOf(fen, 2));
    }

    public String change(final long fen) {
        return (fen < 0 ? "−" : "+") + ofFen(Math.abs(fen));
    }
}

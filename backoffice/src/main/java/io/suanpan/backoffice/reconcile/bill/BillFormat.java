package io.suanpan.backoffice.reconcile.bill;

import io.suanpan.backoffice.input.BadInputException;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats of bills. */
public enum BillFormat {
    /** WeChat Pay. */
    WECHAT,
    /** Alipay. */
    ALIPAY,
    /** Stripe's itemised reports of the balance and of payouts. */
    STRIPE,
    /** Adyen's settlement details report. */
    ADYEN,
    /** PayPal's settlement report. */
    PAYPAL,
    /** A bank's statement in ISO 20022. */
    CAMT053,
    /** Any CSV file, with a column map. */
    CSV;

    /**
     * Finds a format by its name, in any letter case.
     *
     * @throws BadInputException if there is none
     */
    public static BillFormat of(final String name) {
        return Stream.of(values()).filter(format -> format.text().equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> new BadInputException("format: must be one of "
                + String.join(", ", Stream.of(values()).map(BillFormat::text).toList()) + "; is " + BadInputException.quote(name)));
    }

    /** The name in options and settings. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}

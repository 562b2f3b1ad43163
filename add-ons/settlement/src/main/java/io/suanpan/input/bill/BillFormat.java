package io.suanpan.input.bill;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** Formats of bills. */
public enum BillFormat implements Worded {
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
    /** A bank's notification of debits and credits in ISO 20022. */
    CAMT054,
    /** A bank's statement in SWIFT's format. */
    MT940,
    /** UnionPay's files for online merchants. */
    UNIONPAY,
    /** Any CSV file, with a column map. */
    CSV;

    /** Settings of a ready map; empty = there is none of that name. */
    static Config ready(final String name) {
        return ConfigFactory.parseResources(BillFormat.class, name + ".conf");
    }
}

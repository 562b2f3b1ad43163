package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import java.nio.ByteBuffer;

/** Part of an order that belongs to one payee. Amounts are in the smallest unit of the currency. Immutable. */
public final class PayeeRecord {
    private final ByteBuffer row;

    PayeeRecord(final ByteBuffer row) {
        this.row = row;
    }

    /** Id of its account. */
    public long account() {
        return row.getLong(Layout.PARTY_ACCOUNT_ID);
    }

    /** Its share of the order. */
    public long amount() {
        return row.getLong(Layout.PARTY_AMOUNT);
    }

    /** Part of the share that can still be captured. */
    public long reserved() {
        return row.getLong(Layout.PAYEE_RESERVED);
    }

    /** Part that was paid. */
    public long captured() {
        return row.getLong(Layout.PAYEE_CAPTURED);
    }

    /** Fees that this payee has paid, without those of disputes. */
    public long fee() {
        return row.getLong(Layout.PAYEE_FEE);
    }

    /** Amount that refunds and a cancellation have given back. */
    public long refunded() {
        return row.getLong(Layout.PAYEE_REFUNDED);
    }

    /** Part of the fee that they have returned. */
    public long feeRefunded() {
        return row.getLong(Layout.PAYEE_FEE_REFUNDED);
    }

    /** Amount that open disputes have taken back. */
    public long disputed() {
        return row.getLong(Layout.PAYEE_DISPUTED);
    }

    /** Amount that lost disputes have taken back. */
    public long chargedBack() {
        return row.getLong(Layout.PAYEE_CHARGED_BACK);
    }

    /** Amount that it keeps, after fees, refunds and disputes. It can be negative. */
    public long kept() {
        return row.getLong(Layout.PAYEE_KEPT);
    }

    /** Name of the fee rule that applies to its part alone; null = none. */
    public String rule() {
        return Layout.text(row, Layout.PAYEE_RULE, Layout.RULE_BYTES);
    }

    /** Version of that rule; 0 = none. */
    public int ruleVersion() {
        return row.getInt(Layout.PAYEE_RULE_VERSION);
    }
}

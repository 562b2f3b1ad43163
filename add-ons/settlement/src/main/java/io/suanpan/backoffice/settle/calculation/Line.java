package io.suanpan.backoffice.settle.calculation;

import java.util.List;
import java.util.Locale;

/** Line of a merchant's statement, in their order. Amounts have a sign, and all lines add up to the payout. */
public enum Line {
    BROUGHT_FORWARD, PAYMENTS, REFUNDS, FEES, CHARGEBACKS, OTHER, PAYOUTS_RETURNED, HOLDS, RESERVE_RELEASED, RESERVE_KEPT, CARRIED_FORWARD;

    public static final List<Line> ALL = List.of(values());

    /** Name of the column, and of the member in JSON. */
    public String column() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String text() {
        return column().replace('_', ' ');
    }
}

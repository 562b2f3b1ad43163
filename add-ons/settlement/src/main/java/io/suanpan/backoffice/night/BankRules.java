package io.suanpan.backoffice.night;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * Rules by which an end-of-day run books lines of a bank's statements.
 *
 * @param from     first day
 * @param charges  account of the bank's charges; 0 = an operator books them
 * @param interest account of its interest; 0 = an operator books it
 * @param channels those whose remittances are booked
 * @param code     transfer code of charges and interest
 */
record BankRules(LocalDate from, long charges, long interest, List<Channel> channels, long mirror, int code) {
    /** {@code user_data_128} of these transfers. Their {@code user_data_32} is the epoch day of their statement. */
    static final UUID MARK = BillRules.id("suanpan bank charges");
}

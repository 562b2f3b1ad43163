package io.suanpan.backoffice.reconcile.bill;

import io.suanpan.backoffice.input.BadInputException;
import java.nio.file.Path;
import java.time.LocalDate;

/**
 * A user's description of a channel's bills, from which their readers are made.
 *
 * @param map column map; null = none
 */
public record BillChoice(BillFormat format, Path map, Bill.AmountChoice amount) {
    /**
     * Creates the reader of one bill.
     *
     * @param currency letters of ISO 4217 that every payment must have
     * @param date     day of which the bill must be; null = any
     * @throws BadInputException if the choice contradicts itself, or the map is not valid
     */
    public Bill bill(final String currency, final LocalDate date) {
        if ((format == BillFormat.CSV) != (map != null)) {
            throw new BadInputException("--format csv needs --map, and --map needs --format csv");
        }
        if (format == BillFormat.ALIPAY && !currency.equals(AlipayBill.CURRENCY)) {
            throw new BadInputException("--ledger: bills of Alipay are in " + AlipayBill.CURRENCY + ", not in " + currency);
        }
        final Bill bill = switch (format) {
            case WECHAT -> new WeChatBill(currency, amount);
            case ALIPAY -> new AlipayBill(amount);
            case CSV -> new MappedBill(ColumnMap.read(map), currency);
        };
        return date == null ? bill : new DatedBill(bill, date);
    }
}

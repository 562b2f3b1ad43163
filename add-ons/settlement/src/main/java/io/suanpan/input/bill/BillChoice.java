package io.suanpan.input.bill;

import com.typesafe.config.ConfigFactory;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.MapSettings;
import java.nio.file.Path;

/**
 * A user's description of a channel's bills, from which their readers are made.
 *
 * @param map column map, or the changes to a ready one; null = none
 */
public record BillChoice(BillFormat format, Path map, Bill.AmountChoice amount) {
    /**
     * Creates the reader of one bill.
     *
     * @param currency letters of ISO 4217 that every payment must have
     * @throws BadInputException if the choice contradicts itself, or the map is not valid
     */
    public Bill bill(final String currency) {
        if (format == BillFormat.CSV && map == null) {
            throw new BadInputException("--format csv needs --map");
        }

        if (format == BillFormat.ALIPAY && !currency.equals(AlipayBill.CURRENCY)) {
            throw new BadInputException("--ledger: bills of Alipay are in " + AlipayBill.CURRENCY + ", not in " + currency);
        }
        return switch (format) {
            case WECHAT -> MapSettings.read(map, ConfigFactory.empty(), new WeChatBill(currency, amount)::with);
            case ALIPAY -> MapSettings.read(map, ConfigFactory.empty(), new AlipayBill(amount)::with);
            case CAMT053, CAMT054, MT940 -> MapSettings.read(map, ConfigFactory.empty(), settings -> new CamtBill(settings, currency));
            case UNIONPAY -> new UnionPayBill(ColumnMap.read(map, format), currency);
            case STRIPE, ADYEN, PAYPAL, CSV -> new MappedBill(ColumnMap.read(map, format), currency, format == BillFormat.PAYPAL);
        };
    }
}

package io.suanpan.node.cli.books;

import io.suanpan.backoffice.reconcile.bill.AlipayBill;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.ColumnMap;
import io.suanpan.backoffice.reconcile.bill.MappedBill;
import io.suanpan.backoffice.reconcile.bill.WeChatBill;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Options for the bill that {@code reconcile} reads, for {@code @Mixin}. */
final class BillOptions {
    @Option(names = "--bill", required = true, paramLabel = "FILE", description = "Bill of the payment channel: plain, .gz or .zip.")
    private Path file;

    @Option(names = "--format", required = true, paramLabel = "wechat|alipay|csv",
        description = "wechat: trade bill of type ALL; alipay: business detail; csv: as --map says.")
    private Format format;

    @Option(names = "--map", paramLabel = "FILE", description = "With csv: HOCON file with the meaning of each column.")
    private Path map;

    @Option(names = "--amount", order = Verb.RARE, paramLabel = "settled|ordered", defaultValue = "settled",
        description = "With wechat and alipay: compare the amount that the channel pays out (default), or that of the order.")
    private Bill.AmountChoice amount;

    /** Formats of bills. */
    enum Format {
        /** WeChat Pay. */
        WECHAT,
        /** Alipay. */
        ALIPAY,
        /** Any, by a map. */
        CSV
    }

    Path file() {
        return file;
    }

    /** A reader of the bill, whose rows are of the currency. */
    Bill bill(final String currency) {
        if ((format == Format.CSV) != (map != null)) {
            throw VerbException.badInput("--format csv needs --map, and --map needs --format csv");
        }
        return switch (format) {
            case WECHAT -> new WeChatBill(currency, amount);
            case ALIPAY -> alipay(currency);
            case CSV -> new MappedBill(ColumnMap.read(map), currency);
        };
    }

    private Bill alipay(final String currency) {
        if (!currency.equals(AlipayBill.CURRENCY)) {
            throw VerbException.badInput("--ledger: bills of Alipay are in " + AlipayBill.CURRENCY + ", not in " + currency);
        }
        return new AlipayBill(amount);
    }
}

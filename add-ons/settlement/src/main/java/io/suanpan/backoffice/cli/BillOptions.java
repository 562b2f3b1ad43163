package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.reconcile.BillFile;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.BillChoice;
import io.suanpan.input.bill.BillFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import picocli.CommandLine.Option;

/** Options for the bill that {@code reconcile} reads, for {@code @Mixin}. */
final class BillOptions {
    @Option(names = "--bill", required = true, arity = "1..*", paramLabel = "FILE",
        description = "The channel's settlement report (the bill), in one or more files: plain, .xlsx, .gz or .zip.")
    private List<Path> files;

    @Option(names = "--format", required = true, paramLabel = "FORMAT",
        description = "Format of the bill. Channels: wechat, alipay, unionpay, stripe, adyen or paypal. Bank statements: camt053, camt054 "
            + "or mt940. Use csv for a file that --map describes.")
    private BillFormat format;

    @Option(names = "--map", paramLabel = "FILE",
        description = "HOCON file with the meaning of each column, or with changes to a built-in column mapping.")
    private Path map;

    @Option(names = "--bill-date", order = Verb.RARE, paramLabel = "D|any",
        description = "Date that the bill must cover (default: the book date).")
    private String date;

    @Option(names = "--amount", order = Verb.RARE, paramLabel = "settled|ordered", defaultValue = "settled",
        description = "With wechat and alipay: compare the amount that the channel pays out (default), or that of the order.")
    private Bill.AmountChoice amount;

    /** Files of the bill, whose rows are of the currency. The book date is null before the first day-cut. */
    List<BillFile> files(final String currency, final LocalDate bookDate) {
        return files.stream().map(file -> new BillFile(new BillChoice(format, map, amount).bill(currency), file, date(bookDate))).toList();
    }

    private LocalDate date(final LocalDate bookDate) {
        if (date == null) {
            return bookDate;
        }
        try {
            return date.equalsIgnoreCase("any") ? null : LocalDate.parse(date);
        } catch (final DateTimeException e) {
            throw VerbException.badInput("--bill-date: must be YYYY-MM-DD or any; is " + date);
        }
    }
}

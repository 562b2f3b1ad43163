package io.suanpan.benchmarks.remote;

import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Orders of an acquirer's day, each calculated from its index, with the files that close the day. One merchant has a third of the
 * orders, and each small one about 133. One order in 50 is refunded in part, and the bill has one in 10,000 that the books lack.
 */
record SaleDay(long orders, LocalDate date) {
    static final long CHANNEL = 1;
    static final long BANK = 2;
    static final long FIRST_MERCHANT = 10;
    private static final long CONTROL = 3;
    private static final long FEES = 4;
    private static final long FEE = 6;
    private static final int ORDERS_A_MERCHANT = 200;
    private static final int MOST_SMALL_MERCHANTS = 100_000;
    private static final int REFUNDED = 50;
    /** A refund follows its order after so many others. */
    private static final int REFUND_LAG = 500;
    private static final int UNBOOKED = 10_000;
    private static final long FIRST_NUMBER = 10_000_000_000L;

    int merchants() {
        return 1 + (int) Math.max(1, Math.min(MOST_SMALL_MERCHANTS, orders / ORDERS_A_MERCHANT));
    }

    long refunds() {
        return orders / REFUNDED;
    }

    /** Rows that only the bill has. */
    long unbooked() {
        return orders / UNBOOKED;
    }

    static Command rule() {
        return Command.setRule("fees", Fee.to(FEES, 2).fixed(FEE), Fee.to(FEES + 1, 2).fixed(FEE));
    }

    /** One of the day's orders and refunds, in the order of their booking. */
    OrderCommand step(final long index) {
        final long group = index / (REFUNDED + 1);
        if (index % (REFUNDED + 1) < REFUNDED) {
            return sale(index - group);
        }
        final long order = refunded(group);
        return OrderCommand.refund(number('P', order), number('R', group)).scope(scope(order)).amount(refund(group)).keepFees();
    }

    /** An order; those from {@link #orders} on belong to the next day. */
    OrderCommand sale(final long order) {
        return OrderCommand.pay(number('P', order), CHANNEL, merchant(order), amount(order)).scope(scope(order)).rule("fees");
    }

    /** Sum of the day's payouts. */
    long owed() {
        return LongStream.range(0, orders).map(order -> amount(order) - 2 * FEE).sum()
            - LongStream.range(0, refunds()).map(SaleDay::refund).sum();
    }

    /** Writes the plans, the list of merchants and the bill, and returns the plan of the night. */
    Path write(final Path directory) throws IOException {
        writeMerchants(directory, merchants());
        writeBill(directory.resolve("bill-" + date + ".csv"));
        Files.writeString(directory.resolve("map.conf"), """
            columns { scope = shop, merchant-no = order, refund-no = refund, amount = amount, kind = type }
            unit = minor, kinds { PAY = payment, REFUND = refund }, footers { ROWS = count }
            """);
        Files.writeString(directory.resolve("plan.conf"), String.format(Locale.ROOT, """
            ledger = %d, bank-account = %d, control-account = %d, merchants = merchants.csv, output = payouts
            statement-files = html, statement-issuer = Acquirer, statement-language = en, terms.default.cycle = "T+0"
            """, PartRun.LEDGER, BANK, CONTROL));
        return Files.writeString(directory.resolve("night.conf"), String.format(Locale.ROOT, """
            first-date = %s, settlement.plans = [plan.conf]
            channels.pay { account = %d, ledger = %d, format = csv, map = map.conf, bill = "bill-{date}.csv", stop-above = %d }
            """, date, CHANNEL, PartRun.LEDGER, orders));
    }

    static void writeMerchants(final Path directory, final int merchants) throws IOException {
        try (Writer list = Files.newBufferedWriter(directory.resolve("merchants.csv"))) {
            list.write("account,name,bank_account,bank\n");
            for (long account = FIRST_MERCHANT; account < FIRST_MERCHANT + merchants; account++) {
                list.write(account + ",Shop " + account + "," + (6_222_020_000_000_000L + account) + ",102100099996\n");
            }
        }
    }

    /** The sales stand in another order than in the books. */
    private void writeBill(final Path file) throws IOException {
        try (Writer bill = Files.newBufferedWriter(file)) {
            bill.write("type,shop,order,refund,amount\n");
            for (long i = 0; i < orders; i++) {
                final long order = i * PartRun.STRIDE % orders;
                bill.write("PAY," + scope(order) + ',' + number('P', order) + ",," + amount(order) + '\n');
            }
            for (long i = 0; i < refunds(); i++) {
                bill.write("REFUND," + scope(refunded(i)) + ',' + number('P', refunded(i)) + ',' + number('R', i) + ',' + refund(i) + '\n');
            }
            for (long i = 0; i < unbooked(); i++) {
                bill.write("PAY," + scope(i) + ',' + number('X', i) + ",,100\n");
            }
            bill.write("ROWS," + (orders + refunds() + unbooked()) + ",,,\n");
        }
    }

    private long merchant(final long order) {
        return order % 3 == 0 ? FIRST_MERCHANT : FIRST_MERCHANT + 1 + ((order * 0x9E37_79B9_7F4A_7C15L) >>> 33) % (merchants() - 1);
    }

    private String scope(final long order) {
        return "shop-" + merchant(order);
    }

    private static String number(final char kind, final long index) {
        return kind + "20261111" + (FIRST_NUMBER + index);
    }

    private static long amount(final long order) {
        return 1_000 + ((order * 0xC2B2_AE3D_27D4_EB4FL) >>> 33) % 50_000;
    }

    private static long refunded(final long refund) {
        return refund * REFUNDED < REFUND_LAG ? refund * REFUNDED + 1 : refund * REFUNDED - REFUND_LAG;
    }

    private static long refund(final long refund) {
        return amount(refunded(refund)) / 2;
    }
}

package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderName;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulated channel with its own numbers, and a careless gateway. Rows come late, twice or never, and so do notices and numbers. Sales,
 * refunds and attempts fail. Many items stay breaks, but no seller is ever paid more than the bills have for it.
 */
class UnreliableNumbersTest {
    private static final int DAYS = 7;
    private static final long SHARE = 500;
    private static final long PART = 200;

    private final List<Row> rows = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();
    private Random random;
    private int numbers;

    /** A repeat moves no money. */
    private record Row(int day, int seller, String text, long money) {}

    private record Notice(int day, String text, Supplier<OrderCommand> call) {}

    /** Capture of one seller, with its number of the channel. */
    private record Sale(String order, int seller, String number, int day) {
        long account() {
            return NumberedShop.SELLERS.get(seller);
        }

        String step() {
            return "S" + seller;
        }
    }

    @Test
    @Tag(Campaign.SCALED)
    void shouldPayNoSellerMoreThanTheBillsHave(@TempDir final Path home) throws IOException {
        final long seed = Seeds.next(UnreliableNumbersTest.class);
        random = new Random(seed);
        long paid = 0;
        for (int run = 0; run < Campaign.size(6, 60) || paid == 0; run++) {
            rows.clear();
            notices.clear();
            IntStream.range(0, 1 + random.nextInt(2)).forEach(cart -> sell(Integer.toString(cart)));
            try (NumberedShop shop = new NumberedShop(Files.createDirectory(home.resolve("run" + run)), null)) {
                paid += play(shop, "seed " + seed + ", run " + run);
            }
        }
    }

    /** Returns the sum of the payouts. */
    private long play(final NumberedShop shop, final String where) throws IOException {
        shop.books.plan(Shop.SETTLES + "channels.pay { format = stripe, key = user_data_128, stop-above = 0, bill-date = any }");
        shop.time = Shop.day(0) + " 10:00:00";
        final List<String> story = new ArrayList<>();
        List<Long> before = shop.paid();
        for (int day = 0; day < DAYS; day++) {
            final int today = day;
            notices.stream().filter(notice -> notice.day == today)
                .forEach(notice -> story.add(notice.text + ": " + shop.books.client.execute(notice.call.get()).reason()));
            final List<String> bill = rows.stream().filter(row -> row.day == today).map(Row::text).toList();
            shop.end(bill.toArray(String[]::new));
            final List<Long> paid = shop.paid();
            story.add("bill " + day + ' ' + bill + " pays " + paid + '\n');
            for (int seller = 0; seller < paid.size(); seller++) {
                assertTrue(paid.get(seller) <= Math.max(before.get(seller), billed(shop, seller, day)), where + '\n' + story);
            }
            before = paid;
        }
        return before.get(0) + before.get(1);
    }

    /** Nothing tells the seller of a sale whose number the books lack, so what goes back of it stops the channel instead. */
    private long billed(final NumberedShop shop, final int seller, final int lastDay) {
        return rows.stream().filter(row -> row.seller == seller && row.day <= lastDay && (row.money >= 0
            || shop.books.client.execute(OrderName.find(Shop.CHANNEL, row.text.split(",", -1)[1])) != null)).mapToLong(Row::money).sum();
    }

    private void sell(final String order) {
        final int day = random.nextInt(2);
        final List<Sale> sales = IntStream.range(0, 2).mapToObj(seller -> new Sale(order, seller, number("ch"), day)).toList();
        final int attempt = oneIn(5) ? 2 : 1;
        if (attempt == 2) {
            final String failed = number("ch");
            send(day, "authorize " + order, () -> authorization(order), failed);
            send(day, "fail " + order, () -> OrderCommand.fail(order), null);
            bill(day, 0, failed + ",,charge", SHARE);
        }
        send(day, "authorize " + order, () -> authorization(order).attempt(attempt), oneIn(3) ? sales.get(0).number : number("pi"));
        for (final Sale sale : sales) {
            bill(day, sale.seller, sale.number + ",,charge", SHARE);
            notify(day, "capture", sale, () -> OrderCommand.capture(order, sale.step()).payee(sale.account()).amount(SHARE), sale.number);
            giveBack(sale, day + random.nextInt(2));
        }
    }

    private void giveBack(final Sale sale, final int day) {
        final String number = number("x");
        final String row = number + ',' + sale.number;
        switch (random.nextInt(6)) {
            case 0 -> {
                bill(day, sale.seller, sale.number + ',' + sale.number + ",charge_failure", -SHARE);
                notify(day, "fail capture", sale, () -> OrderCommand.failCapture(sale.order, sale.step()), null);
            }
            case 1 -> {
                final long amount = oneIn(2) ? SHARE : PART;
                bill(day, sale.seller, row + ",partial_capture_reversal", -amount);
                notify(day, "reverse", sale, () -> OrderCommand.reverse(sale.order, sale.step()).payee(sale.account()).amount(amount),
                    number);
            }
            case 2 -> refund(sale, day, 1);
            case 3 -> {
                final int won = day + 1 + random.nextInt(2);
                bill(day, sale.seller, row + ",dispute", -2 * PART);
                notify(day, "dispute", sale, () -> OrderCommand.dispute(sale.order, sale.step()).payee(sale.account()).amount(2 * PART),
                    number);
                bill(won, sale.seller, row + ",dispute_reversal", PART);
                notify(won, "win", sale, () -> OrderCommand.winDispute(sale.order, sale.step()).amount(PART), null);
            }
            default -> {
                // The sale stays.
            }
        }
    }

    private void refund(final Sale sale, final int day, final int attempt) {
        final String number = number("re");
        bill(day, sale.seller, number + ',' + sale.number + ",refund", -PART);
        notify(day, "refund", sale,
            () -> OrderCommand.refund(sale.order, sale.step()).payee(sale.account()).amount(PART).attempt(attempt).byChannel(), number);
        if (oneIn(2) && day < DAYS) {
            bill(day + 1, sale.seller, number + ',' + sale.number + ",refund_failure", PART);
            notify(day + 1, "fail refund", sale, () -> OrderCommand.failRefund(sale.order, sale.step()).attempt(attempt), null);
            refund(sale, day + 1, attempt + 1);
        }
    }

    private void bill(final int day, final int seller, final String text, final long money) {
        final int billed = late(day);
        if (!oneIn(5)) {
            rows.add(new Row(billed, seller, text + ',' + money, money));
            if (oneIn(6)) {
                rows.add(new Row(billed + random.nextInt(3), seller, text + ',' + money, 0));
            }
        }
    }

    private void notify(final int day, final String what, final Sale sale, final Supplier<OrderCommand> call, final String number) {
        final String text = what + ' ' + sale.order + '/' + sale.seller;
        final int sent = late(day);
        final boolean isNumberLate = oneIn(4);
        if (!oneIn(8)) {
            send(sent, text, call, isNumberLate ? null : number);
        }
        if (isNumberLate && !oneIn(4)) {
            send(sent + 1 + random.nextInt(2), text, call, number);
        }
    }

    private void send(final int day, final String text, final Supplier<OrderCommand> call, final String number) {
        notices.add(new Notice(day, text + ' ' + number, number == null ? call : () -> call.get().channel(Shop.CHANNEL, number)));
    }

    private static OrderCommand authorization(final String order) {
        return OrderCommand.pay(order, 2 * SHARE).payer(Shop.CHANNEL, 2 * SHARE).payee(NumberedShop.SELLERS.get(0), SHARE)
            .payee(NumberedShop.SELLERS.get(1), SHARE).authorize(0);
    }

    private String number(final String prefix) {
        return prefix + '_' + ++numbers;
    }

    private int late(final int day) {
        return day + (oneIn(3) ? 1 + random.nextInt(2) : 0);
    }

    private boolean oneIn(final int count) {
        return random.nextInt(count) == 0;
    }
}

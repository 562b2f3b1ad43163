package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulated channel that bills carts only by its own numbers. Captures have equal amounts, and orders and steps have equal numbers of ours.
 * Rows, notices and numbers come late, and some of chargebacks never. No seller is paid more than the bills have for it, and in the end
 * each has exactly its money, without a decision.
 */
class NumberedChannelTest {
    private static final int DAYS_OF_SALES = 3;
    private static final int DAYS = DAYS_OF_SALES + 10;
    private static final long SHARE = 500;

    private final List<Row> rows = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();
    private Random random;
    private int numbers;

    private record Row(int day, int seller, String text, long amount) {}

    private record Notice(int day, Supplier<OrderCommand> call, Set<Reason> answers) {}

    @Test
    @Tag(Campaign.SCALED)
    void shouldGiveEachSellerItsOwnMoney(@TempDir final Path home) throws IOException {
        final long seed = Seeds.next(NumberedChannelTest.class);
        random = new Random(seed);
        for (int run = 0; run < Campaign.size(3, 40); run++) {
            rows.clear();
            notices.clear();
            IntStream.range(0, 6).forEach(cart -> sell(cart % 2 == 0 ? null : "shop", Integer.toString(cart / 2)));
            try (NumberedShop shop = new NumberedShop(Files.createDirectory(home.resolve("run" + run)), null)) {
                play(shop, "seed " + seed + ", run " + run);
            }
        }
    }

    private void play(final NumberedShop shop, final String where) throws IOException {
        List<Long> before = shop.paid();
        for (int day = 0; day < DAYS; day++) {
            final int today = day;
            for (final Notice notice : notices.stream().filter(each -> each.day == today).toList()) {
                final Reason answer = shop.books.client.execute(notice.call.get()).reason();
                assertTrue(notice.answers.contains(answer), () -> where + ": " + answer);
            }
            shop.end(rows.stream().filter(row -> row.day == today).map(row -> row.text + ',' + row.amount).toArray(String[]::new));
            final List<Long> paid = shop.paid();
            for (int seller = 0; seller < paid.size(); seller++) {
                assertTrue(paid.get(seller) <= Math.max(before.get(seller), billed(seller, day)), where + ", day " + day + ": " + paid);
            }
            before = paid;
        }
        assertEquals(List.of(List.of(), List.of(billed(0, DAYS), billed(1, DAYS))), List.of(shop.books.items(), shop.balances()), where);
        assertTrue(before.get(0) >= billed(0, DAYS) && before.get(1) >= billed(1, DAYS), where);
    }

    private long billed(final int seller, final int lastDay) {
        return rows.stream().filter(row -> row.seller == seller && row.day <= lastDay).mapToLong(Row::amount).sum();
    }

    private void sell(final String scope, final String order) {
        final int day = random.nextInt(DAYS_OF_SALES);
        notices.add(new Notice(day, () -> OrderCommand.pay(order, 2 * SHARE).scope(scope).payer(Shop.CHANNEL, 2 * SHARE)
            .payee(NumberedShop.SELLERS.get(0), SHARE).payee(NumberedShop.SELLERS.get(1), SHARE).authorize(0), Set.of(Reason.OK)));
        for (int seller = 0; seller < 2; seller++) {
            final long account = NumberedShop.SELLERS.get(seller);
            final String step = "S" + seller;
            final String sale = "ch_" + ++numbers;
            final int billed = day + random.nextInt(3);
            final int booked = day + random.nextInt(2);
            rows.add(new Row(billed, seller, sale + ",,charge", SHARE));
            notify(booked, () -> OrderCommand.capture(order, step).scope(scope).payee(account).amount(SHARE), sale, true);

            // Equal amounts within an order are left to an operator.
            final long refund = 10L + seller;
            final long dispute = 20L + seller;
            final int later = Math.max(billed, booked);
            giveBack(later, seller, sale, "refund", refund,
                () -> OrderCommand.refund(order, step).scope(scope).payee(account).amount(refund).byChannel());
            giveBack(later, seller, sale, "dispute", dispute,
                () -> OrderCommand.dispute(order, step).scope(scope).payee(account).amount(dispute));
        }
    }

    private void giveBack(final int first, final int seller, final String sale, final String kind, final long amount,
        final Supplier<OrderCommand> call) {
        if (random.nextBoolean()) {
            return;
        }
        final String number = "x_" + ++numbers;
        final int billed = first + random.nextInt(3);
        final int booked = first + random.nextInt(3);
        rows.add(new Row(billed, seller, number + ',' + sale + ',' + kind, -amount));
        if (random.nextInt(3) > 0 || kind.equals("refund")) {
            notify(booked, call, number, booked <= billed);
        }
        if (random.nextBoolean()) {
            rows.add(new Row(Math.max(billed, booked) + 1 + random.nextInt(2), seller,
                number + ',' + sale + (kind.equals("refund") ? ",refund_failure" : ",dispute_reversal"), amount));
        }
    }

    /** Only a call that comes before the run can have booked its row may get its number later. */
    private void notify(final int day, final Supplier<OrderCommand> call, final String number, final boolean isFirst) {
        final Supplier<OrderCommand> numbered = () -> call.get().channel(Shop.CHANNEL, number);
        if (isFirst && random.nextInt(3) == 0) {
            notices.add(new Notice(day, call, Set.of(Reason.OK)));
            notices.add(new Notice(day + 1, numbered, Set.of(Reason.EXISTS)));
        } else {
            notices.add(new Notice(day, numbered, isFirst ? Set.of(Reason.OK) : Set.of(Reason.OK, Reason.CHANNEL_NUMBER_TAKEN)));
        }
    }
}

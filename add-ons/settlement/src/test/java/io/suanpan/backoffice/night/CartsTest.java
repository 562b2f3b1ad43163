package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Carts of the sellers A and B with several captures. Nobody is paid more than the channel has moved for them, all together are paid no
 * more than it has confirmed, and each has exactly its money when all breaks are decided.
 *
 * <p>A step is a capture of A, of B or of both (X), a refund (a, b, x), or a chargeback of A's money (c), with its amount. The day's bill
 * has its paid row, unless a mark follows: {@code ?} no row, {@code !} a failed row, {@code ~} a paid row that then fails. {@code undo}
 * fails the first paid capture, and {@code market} gives 30 % to a marketplace. A full stop ends the day, and a comma does so without the
 * end-of-day run.
 */
class CartsTest {
    private static final long SELLER = 22_001;
    private static final List<Long> ACCOUNTS = List.of(Shop.MERCHANT, SELLER, Shop.MARKET);
    private static final String PLAN = Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 50000 }";
    private static final long SHARE = 100_000;

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # story                            | paid before the last decisions
        A500~ . . B500? . .                | 0
        A500~ . B500 .                     | 500
        A500~ B500? .                      | 0
        A500~ B500? . decide . B700 .      | 700
        A500~ B400 .                       | 400
        A500 B400 , undo .                 | 400
        A500~ . decide . B500 .            | 500
        market A500~ . B500 .              | 500
        market A500 . X400? . .            | 500
        market X400! . B500 .              | 500
        A500 B500? x500 .                  | 0
        A500 A300? a300? .                 | 200
        A500 B400? a200? .                 | 300
        A500 c500 , B400 .                 | 400
        A500 c500 . decide . B400 .        | 400
        """)
    void shouldWithholdFromThoseWhoHaveTheMoney(final String story, final long paid) throws IOException {
        assertEquals(paid, play(home, story));
    }

    @Test
    @Tag(Campaign.SCALED)
    void shouldPayNoMoreThanIsConfirmedInRandomCarts() throws IOException {
        final Random random = new Random(Seeds.next(CartsTest.class));
        for (int cart = 0; cart < Campaign.size(6, 30); cart++) {
            play(Files.createDirectory(home.resolve("cart" + cart)), story(random));
        }
    }

    /** Nothing tells whose a row is if the captures are equal, so only the sum of the payouts is certain. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldPayNoMoreThanIsConfirmedOfEqualCaptures() throws IOException {
        final Random random = new Random(Seeds.next(CartsTest.class));
        for (int cart = 0; cart < Campaign.size(4, 20); cart++) {
            play(Files.createDirectory(home.resolve("cart" + cart)), IntStream.range(0, 5)
                .mapToObj(step -> any(random, "A", "B", "X") + "500" + any(random, "", "?", "~") + any(random, "", " .", " ,"))
                .collect(Collectors.joining(" ", "equal " + any(random, "", "market "), " .")));
        }
    }

    @Test
    void shouldLeaveNoPartOfASharedFeeWithTheSellerWhoseCaptureHasFailed() throws IOException {
        try (Shop shop = new Shop(home, PLAN)) {
            final Cart cart = new Cart(shop, "fixed");
            for (final String word : "A500~ . B500 . decide .".split(" ", -1)) {
                cart.act(word);
            }
            assertEquals(List.of(0L, 450L, 50L), LongStream.of(cart.balances()).boxed().toList());
        }
    }

    /** The captures differ in their amounts, because nothing else tells whose a row is. */
    private static String story(final Random random) {
        final List<String> words = new ArrayList<>(random.nextBoolean() ? List.of("market") : List.of());
        for (int day = 0; day < 5; day++) {
            final int captures = random.nextInt(3);
            for (int i = 0; i < captures; i++) {
                words.add(any(random, "A", "B", "X") + (400 + 200 * day + 100 * i) + any(random, "", "", "?", "~"));
            }
            if (captures == 0) {
                final boolean hasLackingRow = words.stream().anyMatch(word -> word.matches("[ABX].*[?!]"));
                words.add(hasLackingRow || random.nextBoolean() ? any(random, "A", "B", "X") + (400 + 200 * day) + '!' : "undo");
            }
            if (random.nextInt(3) == 0) {
                words.add(any(random, "a", "b", "x") + any(random, "100", "200", "400") + any(random, "", "?"));
            }
            words.add(any(random, ".", ".", ".", ",", ",", ". decide"));
        }
        return String.join(" ", words) + " .";
    }

    private static String any(final Random random, final String... words) {
        return words[random.nextInt(words.length)];
    }

    /** Returns what was paid before the last decisions. */
    private static long play(final Path directory, final String story) throws IOException {
        try (Shop shop = new Shop(directory, PLAN)) {
            final Cart cart = new Cart(shop, story);
            for (final String word : story.split(" ", -1)) {
                cart.act(word);
            }
            final long paid = shop.held();
            ACCOUNTS.forEach(account -> shop.move(Shop.WALLET, account, SHARE, 1));
            for (final String word : List.of("decide", ",", "decide", ",")) {
                cart.act(word);
            }
            shop.night();
            assertEquals(List.of(cart.certain(LongStream.of(cart.real).map(own -> own + SHARE).toArray()), List.of()),
                List.of(cart.certain(cart.paid()), shop.breaks().list()), story);
            return paid;
        }
    }

    /** The order, and the money that the channel has really moved for each account. */
    private static final class Cart {
        final long[] real = new long[ACCOUNTS.size()];

        private final Shop shop;
        private final String story;
        private final List<long[]> paidCaptures = new ArrayList<>();
        private final List<String> paidRows = new ArrayList<>();
        private final List<String> rows = new ArrayList<>();
        /** Refunds that no bill has. They count until they are decided. */
        private long unbilled;
        private boolean hasDecided;
        private int steps;
        private int day;

        Cart(final Shop shop, final String story) throws IOException {
            this.shop = shop;
            this.story = story;
            shop.account(SELLER);
            shop.market(SELLER + ",Seller,3,default,");
            shop.write("map.conf", Files.readString(shop.home.resolve("map.conf")) + "columns.channel-no = id");
            final OrderCommand sale = OrderCommand.pay("7", 2 * SHARE).payer(Shop.CHANNEL, 2 * SHARE).payee(Shop.MERCHANT, SHARE)
                .payee(SELLER, SHARE).authorize(0);
            if (story.equals("fixed")) {
                shop.send(Command.setRule("market", Fee.to(Shop.MARKET, 30).fixed(100)));
            }
            shop.send(story.contains("market") || story.equals("fixed") ? sale.rule("market") : sale);
        }

        void act(final String word) throws IOException {
            switch (word) {
                case "market", "equal" -> shop.night();
                case "undo" -> undo();
                case "decide" -> decide();
                case "," -> cut();
                case "." -> settle();
                default -> step(word.charAt(0), Long.parseLong(word.replaceAll("\\D", "")), word.replaceAll("\\w", ""));
            }
        }

        long[] paid() {
            return ACCOUNTS.stream().mapToLong(account -> shop.client.execute(Account.read(account)).debitsPending()).toArray();
        }

        /** The amounts of the accounts, or their sum if the bills tell no more. */
        List<Long> certain(final long[] amounts) {
            return tellsSellers() ? LongStream.of(amounts).boxed().toList() : List.of(LongStream.of(amounts).sum());
        }

        private boolean tellsSellers() {
            return !story.startsWith("equal") && !story.startsWith("fixed");
        }

        private void step(final char letter, final long amount, final String mark) {
            final String number = "S" + ++steps;
            if (letter == 'c') {
                rows.add("C,7," + number + ',' + -amount + ",ok," + number + '\n');
                real[0] -= amount;
                return;
            }
            final boolean isCapture = Character.isUpperCase(letter);
            final OrderCommand call = isCapture ? OrderCommand.capture("7", number).notFinal() : OrderCommand.refund("7", number);
            if (Character.toUpperCase(letter) != 'X') {
                call.payee(ACCOUNTS.get(Character.toUpperCase(letter) - 'A'));
            }
            final long[] before = balances();
            if (shop.client.execute(call.amount(amount)).status() != Outcome.Status.SUCCEEDED) {
                assertTrue(!isCapture, story);
                return;
            }
            final long[] after = balances();
            final long[] moved = IntStream.range(0, after.length).mapToLong(i -> after[i] - before[i]).toArray();
            if (mark.isEmpty() || mark.equals("~")) {
                rows.add(isCapture ? row(amount, "ok") : "R,7," + number + ',' + -amount + ",ok," + number + '\n');
            }
            if (mark.equals("!") || mark.equals("~")) {
                rows.add(row(amount, "no"));
            }
            if (mark.isEmpty()) {
                add(moved, 1);
            }
            if (mark.isEmpty() && isCapture) {
                paidCaptures.add(moved);
                paidRows.add(row(amount, "ok"));
            }
            unbilled += !isCapture && mark.equals("?") ? amount : 0;
        }

        /** The channel's number of a capture follows from its step, so a failed row repeats that of the paid one. */
        private String row(final long amount, final String state) {
            return "P,7,," + amount + ',' + state + ",N" + steps + '\n';
        }

        private void undo() {
            if (!paidCaptures.isEmpty()) {
                final long[] moved = paidCaptures.remove(0);
                rows.add(paidRows.remove(0).replace("ok", "no"));
                add(moved, -1);
            }
        }

        private void cut() throws IOException {
            shop.write("bill-" + Shop.day(day++) + ".csv", "kind,no,step,amount,state,id\n" + String.join("", rows));
            rows.clear();
            shop.cut();
        }

        /** An account that is not paid tonight can have had money that the channel has taken back since. */
        private void settle() throws IOException {
            cut();
            final long[] before = paid();
            shop.night();
            final long[] after = paid();
            final int[] payees = IntStream.range(0, after.length).filter(i -> after[i] > before[i]).toArray();
            final long cover = Math.max(0, LongStream.of(real).sum() - unbilled);
            final String place = story + ", day " + day + ": " + LongStream.of(after).boxed().toList() + " on a cover of " + cover;
            assertTrue(!tellsSellers() || IntStream.of(payees).allMatch(i -> after[i] <= real[i]), place);
            assertTrue(hasDecided || IntStream.of(payees).mapToLong(i -> after[i]).sum() <= cover, place);
        }

        private void decide() throws IOException {
            hasDecided = true;
            for (final Break each : shop.breaks().list()) {
                if (shop.breaks().list().stream().anyMatch(open -> open.id().equals(each.id()))) {
                    decide(each);
                }
            }
        }

        /** A seller who has been paid out has nothing to give yet. */
        private void decide(final Break open) throws IOException {
            try {
                shop.breaks().decide(open.id().toString(), Breaks.Choice.MERCHANT);
            } catch (final SettleException e) {
                assertTrue(e.getMessage().contains("exceeds_credits"), e::getMessage);
            }
        }

        private void add(final long[] moved, final int sign) {
            IntStream.range(0, real.length).forEach(i -> real[i] += sign * moved[i]);
        }

        private long[] balances() {
            return ACCOUNTS.stream().map(account -> shop.client.execute(Account.read(account)))
                .mapToLong(account -> account.creditsPosted() - account.debitsPosted()).toArray();
        }
    }
}

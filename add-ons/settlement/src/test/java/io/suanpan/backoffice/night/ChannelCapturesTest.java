package io.suanpan.backoffice.night;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Captures that only the bill has, from the row to the payout. The order authorizes 1000 on the first day, and its fee is 10 %. */
class ChannelCapturesTest {
    private static final long FEES = 4_001;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # rule | order    | first bill | second bill | channel owes | paid out | open items
        true   | expired  | 1000       |             | 1000         | 900      | 0
        true   | expired  |            | 1200        | 1200         | 1080     | 0
        true   | failed   | 1000       |             | 1000         | 900      | 0
        true   | captured | 1200       |             | 1200         | 1080     | 0
        true   | expired  | 1000       | 1000        | 1000         | 900      | 1
        true   | captured | 1000       | 1000        | 1000         | 900      | 1
        true   | open     | 1000       |             | 0            | 0        | 1
        true   | paid     | 1200       |             | 1000         | 900      | 1
        true   | on top   | 1100       |             | 0            | 0        | 1
        false  | expired  | 1000       |             | 0            | 0        | 1
        false  | captured | 1200       |             | 1000         | 900      | 1
        """)
    void shouldBookOnlyACaptureThatIsCertain(final boolean hasRule, final String order, final String first, final String second,
        final long owed, final long paid, final int open, @TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 5000, carry-days = 1 }\n"
            + "channels.pay.book { from = 2020-01-06, disputes = true, refunds = true, captures = " + hasRule + " }")) {
            shop.account(FEES);
            final Fee fee = Fee.to(FEES, 30).ratePpm(100_000);
            shop.send(Command.setRule("card", order.equals("on top") ? fee.onTop() : fee));
            final OrderCommand sale = OrderCommand.pay("7", Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("card");
            shop.send(order.equals("paid") ? sale : sale.authorize(order.equals("open") ? 0 : 3_600));
            if (List.of("failed", "captured").contains(order)) {
                shop.send(order.equals("failed") ? OrderCommand.fail("7") : OrderCommand.capture("7", "C"));
            }
            for (int day = 0; day < 6; day++) {
                final String amount = day == 0 ? first : day == 1 ? second : null;
                shop.end(amount == null ? new String[0] : new String[] {"7," + amount});
                shop.night();
                assertEquals(NightReport.Outcome.DONE, shop.night().outcome());
            }

            assertEquals(List.of(owed, paid, (long) open), List.of(shop.client.execute(Account.read(Shop.CHANNEL)).debitsPosted(),
                shop.held(), (long) shop.open().size()), shop.items()::toString);
        }
    }

    /** The days are separated by semicolons. A word that begins with a digit is a row of the bill. A later good sale shows any debt. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # rule | days                                              | paid out of the order | gains
        true   | C600 refund 1000 ; ; 1000,no                      | 0                     | 0
        true   | C600 refund 1000 ; ; ; 1000,no                    | 0                     | 0
        true   | C600 1000 ; ; 1000,no                             | 0                     | 0
        true   | C600 1000 ; ; ; ; 1000,no                         | 0                     | 0
        true   | 1000 ; ; 1000,no                                  | 0                     | 0
        true   | 1000 ; ; 1000,no decide                           | 0                     | 0
        true   | 1000 ; ; ; 1000,no decide                         | 0                     | 0
        true   | C600 1000 ; ; 1000,no decide                      | 0                     | 0
        false  | C600 600 ; G400 600,no                            | 0                     | 0
        false  | 1000 ; ; 1000,no decide                           | 0                     | 0
        false  | C600 1000 ; ; 1000,no decide                      | 0                     | 0
        true   | 1000 ; ; ; G1000 1000                             | 1000                  | 1
        true   | 1000 ; 1000 ; ; ; G1000                           | 1000                  | 1
        true   | 1000 ; ; ; G1000 ; 1000                           | 1000                  | 1
        true   | 400 ; ; ; G1000 ; 400                             | 400                   | 1
        true   | 1000 ; G1000 1000                                 | 1000                  | 1
        false  | ; G1000 1000 ; ; G1000 1000                       | 1000                  | 1
        false  | C1000 1000 ; G1000 1000                           | 1000                  | 1
        false  | C600 600 ; G400 400                               | 1000                  | 0
        true   | ; G400 1000                                       | 1000                  | 0
        """)
    void shouldPayOnlyWhatTheChannelHasPaid(final boolean hasRule, final String days, final long paid, final long gains,
        @TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 50000, carry-days = 1 }\n"
            + "channels.pay.book { from = 2020-01-06, refunds = true, captures = " + hasRule + " }")) {
            shop.send(OrderCommand.pay("7", Shop.CHANNEL, Shop.MERCHANT, 1_000).authorize(3_600));
            for (final String day : (days + "; ; ; ; ").split(";", -1)) {
                live(shop, List.of(day.strip().split(" ")));
            }
            shop.send(OrderCommand.pay("8", Shop.CHANNEL, Shop.MERCHANT, 5_000));
            shop.end("8,5000");
            shop.night();

            assertEquals(List.of(5_000 + paid, gains), List.of(shop.held(), shop.breaks().list().stream()
                .filter(each -> each.owed() > 0 && each.subject().startsWith("payment")).count()), shop.items()::toString);
        }
    }

    private static void live(final Shop shop, final List<String> words) throws IOException {
        for (final String word : words) {
            if (word.matches("[CG][0-9]+")) {
                final OrderCommand capture = OrderCommand
                    .capture("7", word + shop.client.execute(Account.read(Shop.CHANNEL)).debitsPosted())
                    .amount(Long.parseLong(word.substring(1)));
                shop.send(word.startsWith("G") ? capture.byChannel() : capture);
            } else if (word.equals("refund")) {
                shop.send(OrderCommand.refund("7", "R"));
            }
        }
        shop.end(words.stream().filter(word -> word.matches("[0-9].*")).map(word -> "7," + word).toArray(String[]::new));
        shop.night();
        if (words.contains("decide")) {
            for (final Break each : shop.breaks().list().stream().sorted(Comparator.comparingLong(one -> -one.owed())).toList()) {
                shop.breaks().decide(each.id().toString(), Breaks.Choice.MERCHANT);
            }
        }
    }
}

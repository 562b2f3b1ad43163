package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Captures that only the bill has, from the row to the payout. The order authorizes 1000 on the first day, and its fee is 10 %. */
class ChannelCapturesTest {
    private static final long FEES = 4_001;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # order    | first bill | second bill | channel owes | paid out | open items
        expired  | 1000       |             | 1000         | 900      | 0
        expired  |            | 1200        | 1200         | 1080     | 0
        failed   | 1000       |             | 1000         | 900      | 0
        captured | 1200       |             | 1200         | 1080     | 0
        expired  | 1000       | 1000        | 1000         | 900      | 1
        captured | 1000       | 1000        | 1000         | 900      | 1
        open     | 1000       |             | 0            | 0        | 1
        paid     | 1200       |             | 1000         | 900      | 1
        on top   | 1100       |             | 0            | 0        | 1
        """)
    void shouldBookOnlyACaptureThatIsCertain(final String order, final String first, final String second,
        final long owed, final long paid, final int open, @TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 5000, carry-days = 1 }\n")) {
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
                assertTrue(open > 0 || !shop.night().json().contains("--decide"), "a row that the run books is no task");
            }

            assertEquals(List.of(owed, paid, (long) open), List.of(shop.client.execute(Account.read(Shop.CHANNEL)).debitsPosted(),
                shop.held(), (long) shop.open().size()), shop.items()::toString);
        }
    }

    /** The days are separated by semicolons. A word that begins with a digit is a row of the bill. A later good sale shows any debt. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # days                                              | paid out of the order | gains
        C600 refund 1000 ; ; 1000,no                      | 0                     | 0
        C600 refund 1000 ; ; ; 1000,no                    | 0                     | 0
        C600 1000 ; ; 1000,no                             | 0                     | 0
        C600 1000 ; ; ; ; 1000,no                         | 0                     | 0
        1000 ; ; 1000,no                                  | 0                     | 0
        1000 ; ; 1000,no decide                           | 0                     | 0
        1000 ; ; ; 1000,no decide                         | 0                     | 0
        C600 1000 ; ; 1000,no decide                      | 0                     | 0
        C600 600 ; G400 600,no                            | 0                     | 0
        1000 ; ; 1000,no decide                           | 0                     | 0
        C600 1000 ; ; 1000,no decide                      | 0                     | 0
        1000 ; ; ; G1000 1000                             | 1000                  | 1
        1000 ; 1000 ; ; ; G1000                           | 1000                  | 1
        1000 ; ; ; G1000 ; 1000                           | 1000                  | 1
        400 ; ; ; G1000 ; 400                             | 400                   | 1
        1000 ; G1000 1000                                 | 1000                  | 1
        ; G1000 1000 ; ; G1000 1000                       | 1000                  | 1
        C1000 1000 ; G1000 1000                           | 1000                  | 1
        C600 600 ; G400 400                               | 600                   | 1
        C600 400 ; G400 400                               | 400                   | 1
        ; G400 1000                                       | 1000                  | 0
        """)
    void shouldPayOnlyWhatTheChannelHasPaid(final String days, final long paid, final long gains,
        @TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 50000, carry-days = 1 }\n")) {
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

    /**
     * P is a capture that leaves the rest reserved, and A and B are those of a cart's sellers. A row has its amount and the channel's
     * number, and can have an hour and the mark of a failure. The run loses its directory at "lose", and gets a later first date at "move".
     * "settle" comes before it.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # days                                   | paid out of the order | open items
        P500 500/x ; C500 500/y                  | 1000                  | 0
        P500 500/ ; C500 500/                    | 1000                  | 0
        P500 C500 500/x 500/y                    | 1000                  | 0
        P600 600/x ; C400 400/x                  | 1000                  | 0
        A 500/x ; B 500/y                        | 1000                  | 0
        500/x ; P500 ; C500 500/y lose           | 1000                  | 0
        P500 500/x ; C500 500/x                  | 500                   | 2
        P500 500/x ; ; ; C500 500/x settle       | 500                   | 2
        P500 500/x ; C500 500/x lose             | 500                   | 2
        P500 C500 500/x 500/x                    | 500                   | 2
        P500 500/x ; 500/x ; C500                | 500                   | 2
        P500 ; 500/x ; C500 ; 500/x              | 500                   | 2
        500/x ; P500 ; C500 500/x                | 500                   | 2
        500/x ; 500/x ; P500 ; C500              | 500                   | 2
        P300 300/x ; P300 300/y ; C300 300/x     | 600                   | 2
        A 500/x ; B 500/x                        | 500                   | 2
        ; B 500/x ; A 500/x                      | 500                   | 2
        P500 500/x ; C500 500/x move             | 500                   | 2
        P500 500/x@1 ; C500 500/x@2              | 1000                  | 0
        P500 500/x@1 ; C500 500/x@1              | 500                   | 2
        P500 ; C300 500/x ; 300/y                | 800                   | 0
        500/x ; P500 300/y ; C300                | 800                   | 0
        P500 ; C300 400/x ; 300/y                | 300                   | 3
        P500 500/x ; C500 500/x! ; 500/y         | 500                   | 1
        P500 C500 500/x ; 500/y 500/x!           | 500                   | 1
        P500 500/x@1 ; C500 500/x@2! ; 500/y@3   | 500                   | 1
        P500 500/x ; C500 500/y! ; 500/z         | 1000                  | 0
        P500 500/ ; C500 500/!                   | 500                   | 1
        P500 500/ ; C500 500/! ; 500/            | 500                   | 2
        P500 C500 500/ ; 500/! 500/              | 500                   | 2
        P600 600/ ; C400 400/! ; 400/            | 1000                  | 0
        """)
    void shouldLetEachRowOfTheChannelConfirmOneCapture(final String days, final long paid, final long open, @TempDir final Path home)
        throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 50000 }")) {
            shop.account(Shop.MARKET);
            shop.merchants(Shop.MARKET + ",Market,2,default,");
            shop.write("map.conf", Files.readString(home.resolve("map.conf")) + "\ncolumns { channel-no = id, time = hour }");
            shop.night();
            shop.send((days.contains("A")
                ? OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(Shop.MERCHANT, 500).payee(Shop.MARKET, 500)
                : OrderCommand.pay("7", Shop.CHANNEL, Shop.MERCHANT, 1_000)).authorize(0));
            final String[] all = days.split(";", -1);
            for (int day = 0; day < all.length; day++) {
                liveInParts(shop, day, List.of(all[day].strip().split(" ")));
            }

            assertEquals(List.of(paid, open), List.of(shop.held(), (long) shop.open().size()), shop.items()::toString);
        }
    }

    private static void liveInParts(final Shop shop, final int day, final List<String> words) throws IOException {
        final StringBuilder bill = new StringBuilder("no,amount,id,hour,state\n");
        for (final String word : words) {
            final OrderCommand capture = OrderCommand.capture("7", word + day);
            if (word.matches("[PC][0-9]+")) {
                capture.amount(Long.parseLong(word.substring(1)));
                shop.send(word.startsWith("P") ? capture.notFinal() : capture);
            } else if (word.matches("[AB]")) {
                shop.send(capture.payee(word.equals("A") ? Shop.MERCHANT : Shop.MARKET));
            } else if (word.contains("/")) {
                bill.append("7,").append(word.replace("!", "").replaceAll("[/@]", ",")).append(word.contains("@") ? "" : ",")
                    .append(word.endsWith("!") ? ",no\n" : ",ok\n");
            }
        }
        shop.write("bill-" + Shop.day(day) + ".csv", bill.toString());
        shop.cut();
        if (words.contains("lose")) {
            FileTree.delete(shop.home.resolve("nights"));
        }
        if (words.contains("move")) {
            shop.write("night.conf", Files.readString(shop.home.resolve("night.conf")) + "\nfirst-date = " + Shop.day(day));
        }
        if (words.contains("settle")) {
            shop.settlement().run(Shop.day(day));
        }
        shop.night();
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

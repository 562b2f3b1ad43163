package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sales that the channel fails or reverses, from the row to the payout. The order has 1000, and its fee of 10 % is kept at refunds. */
class FailedSalesTest {
    private static final long FEES = 4_001;
    private static final long WALLET = 2_101;

    /**
     * The days are separated by semicolons. A word that begins with a digit or a minus is a row of the bill. C captures without ending the
     * hold, F fails that capture, V reverses paid money, and U reserved money. A later good sale shows any debt.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # days                                   | first payouts | all payouts | channel owes | open items
        pay V1000                                | 0             | 0           | 0            | 0
        pay V1000 1000,no                        | 0             | 0           | 0            | 0
        pay V1000 1000 1000,no                   | 0             | 0           | 0            | 0
        pay ; V1000                              | 0             | 0           | 0            | 0
        pay 1000 ; V1000 1000,no                 | 900           | 0           | 0            | 0
        pay 1000 ; V1000 ; 1000,no               | 900           | 0           | 0            | 0
        pay 1000 ; 1000,no ; V1000               | 900           | 0           | 0            | 0
        pay 1000,no                              | 0             | 0           | 0            | 0
        pay V300 700                             | 630           | 630         | 700          | 0
        pay V300 ; 700                           | 630           | 630         | 700          | 0
        pay 700 ; V300                           | 630           | 630         | 700          | 0
        pay ; V300 700                           | 630           | 630         | 700          | 0
        pay 1000 ; V300 300,no                   | 900           | 630         | 700          | 0
        pay V300                                 | 0             | 0           | 700          | 2
        pay 1000 ; V300 -300                     | 900           | 330         | 700          | 2
        hold U300 ; C700 700                     | 630           | 630         | 700          | 0
        hold U300 700 ; C700                     | 630           | 630         | 700          | 0
        hold C600 U400 V100 500                  | 450           | 450         | 500          | 0
        hold C600 U400 600 ; -100                | 540           | 440         | 500          | 0
        hold C600 F600                           | 0             | 0           | 0            | 0
        hold C600 600,no                         | 0             | 0           | 0            | 0
        hold C600 600 ; F600 600,no              | 540           | 0           | 0            | 0
        hold C600 F600 ; ; ; 600                 | 0             | 0           | 0            | 1
        hold C600 C400 F600 400                  | 360           | 360         | 400          | 0
        hold C600 600 ; F600 C400 400 600,no     | 540           | 360         | 400          | 0
        pay 1000 ; cancel -1000 ; -1000,no       | 900           | 900         | 1000         | 0
        pay 1000 ; cancel undo                   | 900           | 900         | 1000         | 0
        cancel ; late 1000                       | 900           | 900         | 1000         | 0
        wallet again 1000 ; -200                 | 900           | 700         | 800          | 0
        ids 1000 ; -200                          | 900           | 700         | 1000         | 1
        ids 1000 ; -200 decide                   | 900           | 900         | 800          | 0
        """)
    void shouldPayOnlyWhatTheChannelKeeps(final String days, final long most, final long paid, final long owed, final long open,
        @TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 50000, carry-days = 2 }\n")) {
            shop.account(FEES);
            shop.account(WALLET);
            shop.send(Command.setRule("card", Fee.to(FEES, 30).ratePpm(100_000).kept()));
            for (final String day : (days + "; ; ; ; ").split(";", -1)) {
                live(shop, List.of(day.strip().split(" ")));
                assertTrue(shop.held() <= most, () -> "paid " + shop.held());
            }
            shop.send(OrderCommand.pay("8", Shop.CHANNEL, Shop.MERCHANT, 5_000));
            shop.end("8,5000");
            shop.night();

            final Account channel = shop.client.execute(Account.read(Shop.CHANNEL));
            assertEquals(List.of(paid, owed, open), List.of(shop.held() - 5_000, channel.debitsPosted() - channel.creditsPosted() - 5_000,
                (long) shop.open().size()), shop.items()::toString);
        }
    }

    @Test
    void shouldKeepNoReserveOfACancelledSaleThatNoBillHas(@TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, Shop.SETTLES + "channels.pay.key = user_data_128\n")) {
            shop.account(2003);
            shop.write("merchants.csv", "account,name,bank_account,reserve_account\n" + Shop.MERCHANT + ",Shop,001,2003\n");
            shop.terms("terms.default.reserve { percent = 10, days = 90 }");
            shop.send(OrderCommand.pay("7", Shop.CHANNEL, Shop.MERCHANT, 1_000));
            shop.send(OrderCommand.pay("8", Shop.CHANNEL, Shop.MERCHANT, 10_000));
            shop.send(OrderCommand.cancel("8"));
            shop.end("7,1000");
            shop.night();

            assertEquals(900, shop.held());
        }
    }

    /** The capture can still come, so its row is no break yet. */
    @Test
    void shouldKeepAPartlyReversedAuthorizationPending(@TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, "channels.pay { key = user_data_128, carry-days = 2 }")) {
            shop.send(Command.setRule("card", Fee.to(Shop.COSTS, 30).ratePpm(100_000)));
            live(shop, List.of("hold", "U300", "700"));
            assertEquals(List.of("carried 1 status_differs 10.00/7.00"), shop.items());
        }
    }

    private static void live(final Shop shop, final List<String> words) throws IOException {
        for (final String word : words.stream().filter(each -> each.matches("[A-Za-z].*") && !each.equals("decide")).toList()) {
            final OrderCommand sale = OrderCommand.pay("7", Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("card");
            final String digits = word.substring(1);
            if (word.equals("wallet")) {
                shop.send(OrderCommand.pay("7", WALLET, Shop.MERCHANT, 1_000).authorize(0));
                shop.send(OrderCommand.fail("7"));
                continue;
            }
            shop.send(switch (word.replaceAll("[0-9]", "")) {
                case "pay" -> sale;
                case "again" -> sale.attempt(2);
                case "hold" -> sale.authorize(0);
                case "late" -> sale.byChannel();
                case "ids" -> Command.pay("card").reference("7").debitAccountId(Shop.CHANNEL).creditAccountId(Shop.MERCHANT).amount(1_000)
                    .ledger(156).code(1);
                case "cancel" -> OrderCommand.cancel("7");
                case "undo" -> OrderCommand.failCancellation("7");
                case "C" -> OrderCommand.capture("7", digits).amount(Long.parseLong(digits)).notFinal();
                case "F" -> OrderCommand.failCapture("7", digits);
                case "U" -> OrderCommand.reverseAuthorization("7", word).amount(Long.parseLong(digits));
                default -> OrderCommand.reverse("7", word).amount(Long.parseLong(digits));
            });
        }
        shop.end(words.stream().filter(word -> word.matches("[-0-9].*")).map(word -> "7," + word).toArray(String[]::new));
        shop.night();
        if (words.contains("decide")) {
            shop.move(Shop.WALLET, Shop.MERCHANT, 200, 1); // the account is empty after its payout
            shop.decideAll(Breaks.Choice.MERCHANT);
        }
    }
}

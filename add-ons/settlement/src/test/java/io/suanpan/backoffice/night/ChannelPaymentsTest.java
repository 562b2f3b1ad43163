package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payments that only the bill has, from the row to the payout. The order has 1000, and its fee is 10 %. */
class ChannelPaymentsTest {
    private static final long FEES = 4_001;
    private static final long OTHER = 4_002;
    private static final Fee FEE = Fee.to(FEES, 30).ratePpm(100_000);

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # order      | bill | channel owes | paid out | open items | end of the call for a person
        plain      | 1000 | 1000         | 900      | 0          |
        authorized | 1000 | 1000         | 900      | 0          |
        no fees    | 1000 | 1000         | 1000     | 0          |
        cancelled  | 1000 | 0            | 0        | 1          |
        plain      | 1200 | 0            | 0        | 1          | "payee":2001,"rule":"card"}
        new rate   | 1000 | 0            | 0        | 1          | "payee":2001,"rule":"card"}
        on top     | 1000 | 0            | 0        | 1          | "payee":2001,"rule":"card"}
        cart       | 1000 | 0            | 0        | 1          | PAYEES_AND_RULE}
        twice      | 1000 | 0            | 0        | 1          | PAYEES_AND_RULE}
        """)
    void shouldBookADeclinedPaymentOnlyIfItsTermsAreKnown(final String order, final long row, final long owed,
        final long paid, final long open, final String call) throws IOException {
        try (Shop shop = open()) {
            shop.send(Command.setRule("card", order.equals("on top") ? Fee.to(FEES, 30).fixed(5).onTop() : FEE));
            shop.send(Command.freeze(Shop.MERCHANT, Command.Side.CREDIT));
            final OrderCommand sale = switch (order) {
                case "no fees" -> OrderCommand.pay("7", Shop.CHANNEL, Shop.MERCHANT, 1_000);
                case "authorized" -> sale("7").authorize(3_600);
                case "cart" -> OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(Shop.MERCHANT, 600).payee(OTHER, 400);
                default -> sale("7");
            };
            assertEquals(Reason.CREDIT_ACCOUNT_FROZEN, shop.client.execute(sale).reason());
            switch (order) {
                case "new rate" -> shop.send(Command.setRule("card", Fee.to(FEES, 30).ratePpm(200_000)));
                case "cancelled" -> shop.send(OrderCommand.cancel("7"));
                default -> shop.client.execute(sale.attempt(order.equals("twice") ? 2 : 1));
            }

            assertEquals(call == null ? List.of() : List.of("{\"op\":\"pay_order\",\"number\":\"7\",\"attempt\":"
                + (order.equals("twice") ? 3 : 2) + ",\"by_channel\":true,\"amount\":" + row
                + ",\"includes_fees\":true,\"payer\":1001,\"code\":1," + call),
                runNights(shop, "7," + row));
            assertEquals(List.of(owed, paid, open), figures(shop), shop.items()::toString);
        }
    }

    @Test
    void shouldEndTheBreakByTheCallOfAPerson() throws IOException {
        try (Shop shop = open()) {
            shop.send(Command.setRule("card", FEE));
            shop.send(Command.freeze(Shop.MERCHANT, Command.Side.CREDIT));
            shop.client.execute(sale("7"));
            shop.send(Command.setRule("card", FEE, Fee.to(OTHER, 31).fixed(0))); // a new version leaves the row to a person
            runNights(shop, "7,1000");
            shop.send(sale("7").attempt(2).byChannel());

            assertEquals(List.of(), runNights(shop));
            assertEquals(List.of(1_000L, 900L, 0L), figures(shop));
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldPayARowOnceThatAPersonHasAlsoTransferred(final boolean isDeclined) throws IOException {
        try (Shop shop = open()) {
            shop.send(Command.setRule("card", FEE));
            shop.move(Shop.SUSPENSE, Shop.MERCHANT, 900, 99);
            if (isDeclined) {
                shop.send(Command.freeze(Shop.MERCHANT, Command.Side.CREDIT));
            }
            shop.client.execute(sale("7").authorize(60));
            runNights(shop, "7,1000");
            assertEquals(List.of(1_000L, 900L, 0L), figures(shop));
            assertTrue(shop.night().json().contains("--confirm-source " + Shop.SUSPENSE));
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldListTheRowOfAnOvertakenAuthorization(final boolean isPaidOtherwise) throws IOException {
        try (Shop shop = open()) {
            shop.send(Command.setRule("card", FEE));
            shop.send(sale("7").authorize(60));
            shop.ledger.advance(Duration.ofMinutes(2));
            shop.send(isPaidOtherwise ? OrderCommand.pay("7", OTHER, FEES, 1_000).attempt(2)
                : OrderCommand.pay("7", Shop.CHANNEL, OTHER, 1_000).attempt(2).authorize(60));

            assertEquals(List.of("{\"op\":\"pay_order\",\"number\":NEW_NUMBER,\"attempt\":1,\"by_channel\":true,\"amount\":1000,"
                + "\"includes_fees\":true,\"payer\":1001,PAYEES_AND_RULE}"), runNights(shop, "7,1000"));
            assertEquals(List.of(0L, 0L, 1L), figures(shop));
        }
    }

    private Shop open() throws IOException {
        final Shop shop = new Shop(home, Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 5000, carry-days = 1 }\n");
        shop.account(FEES);
        shop.account(OTHER);
        return shop;
    }

    private static OrderCommand sale(final String number) {
        return OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("card");
    }

    /** Runs four nights, of which the first has the rows. Returns the calls that the last one names. */
    private static List<String> runNights(final Shop shop, final String... rows) throws IOException {
        final StringWriter text = new StringWriter();
        for (int day = 0; day < 4; day++) {
            shop.end(day == 0 ? rows : new String[0]);
            shop.night();
        }
        shop.night().print(new PrintWriter(text));
        return text.toString().lines().map(String::strip).filter(line -> line.startsWith("{")).toList();
    }

    private static List<Long> figures(final Shop shop) throws IOException {
        return List.of(shop.client.execute(Account.read(Shop.CHANNEL)).debitsPosted(), shop.held(), (long) shop.open().size());
    }
}

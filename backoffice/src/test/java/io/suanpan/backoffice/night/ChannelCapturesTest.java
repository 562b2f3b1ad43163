package io.suanpan.backoffice.night;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import java.io.IOException;
import java.nio.file.Path;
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
}

package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One bill in several files, and one bill for several clusters. */
class SharedBillTest {
    private static final String HEADER = "shop,kind,no,amount,fee\n";

    @Test
    void shouldGiveEachRowToOneCluster(@TempDir final Path home) throws IOException {
        Files.writeString(home.resolve("shops.csv"), "scope,cluster\ntea,1\nbooks,2\n");
        Files.writeString(home.resolve("bill-2020-01-06.csv"),
            HEADER + "tea,sale,1,100,1\nbooks,sale,1,700,7\nbooks,sale,2,250,2\nnew,sale,9,5,0\n,payout,,-1045,0\n");
        try (Shop first = cluster(home, 1); Shop second = cluster(home, 2)) {
            sell(first, "tea", "1", 100);
            sell(second, "books", "1", 700);
            sell(second, "books", "2", 300);
            for (final Shop each : List.of(first, second)) {
                each.cut();
                assertEquals(each.equals(first) ? NightReport.Outcome.DONE : NightReport.Outcome.STOPPED, each.night().outcome());
            }
            assertEquals(List.of("carried 1 only_theirs /0.05"), first.items());
            assertEquals(List.of("difference 1 amount_differs 3.00/2.50"), second.items());
            assertEquals(List.of(100L, 950L), List.of(first.held(), second.held()));
            assertEquals(List.of(-10L, 0L), List.of(first.ledger.balance(Shop.COSTS), second.ledger.balance(Shop.COSTS)));
            assertEquals(List.of(-1045L, 0L), List.of(first.ledger.balance(Shop.BANK), second.ledger.balance(Shop.BANK)));
            assertEquals("0\n", Files.readString(first.home.resolve("nights/2020-01-06/due-pay.txt")));
            assertEquals("950\n", Files.readString(second.home.resolve("nights/2020-01-06/due-pay.txt")));

            first.move(Shop.CHANNEL, Shop.BANK, 950, 70); // as the manual passes the money on
            second.move(Shop.BANK, Shop.CHANNEL, 950, 20);
            Files.writeString(home.resolve("bill-2020-01-07.csv"), HEADER);
            for (final Shop each : List.of(first, second)) {
                each.cut();
                each.night();
                assertEquals(1, each.items().size());
            }
            assertEquals(List.of(5L, -50L), List.of(first.ledger.balance(Shop.CHANNEL), second.ledger.balance(Shop.CHANNEL)));

            Files.writeString(home.resolve("shops.csv"), "scope,cluster\nbooks,1\nbooks,2\n");
            Files.writeString(home.resolve("bill-2020-01-08.csv"), HEADER);
            second.cut();
            assertTrue(second.night().json().contains("is in the file twice"));
        }
    }

    @Test
    void shouldWaitForAllFilesOfABill(@TempDir final Path home) throws IOException {
        try (Shop shop = shop(home, "bill = [\"tea-{date}.csv\", \"books-{date}\"]")) {
            sell(shop, "tea", "1", 100);
            sell(shop, "books", "1", 700);
            sell(shop, "books", "2", 300);
            shop.cut();
            shop.write("tea-2020-01-06.csv", HEADER + "tea,sale,1,100,1\n");
            Files.createDirectory(home.resolve("books-2020-01-06"));
            assertEquals(NightReport.Outcome.WAITING, shop.night().outcome());
            shop.write("books-2020-01-06/1.csv", HEADER + "books,sale,1,700,7\n");
            final Path part = shop.write("books-2020-01-06/2.csv.part", HEADER + "books,sale,2,300,3\n");
            assertEquals(NightReport.Outcome.WAITING, shop.night().outcome());
            Files.move(part, part.resolveSibling("2.csv"));
            assertEquals(NightReport.Outcome.DONE, shop.night().outcome());
            assertEquals(List.of(), shop.items());
            assertEquals(List.of(1_100L, -11L), List.of(shop.held(), shop.ledger.balance(Shop.COSTS)));

            shop.write("books-2020-01-06/3.csv", HEADER + "books,sale,3,40,0\n");
            shop.night();
            assertEquals(List.of("carried 1 only_theirs /0.40"), shop.items());
        }
    }

    @Test
    void shouldCountACopyOfAFileOnce(@TempDir final Path home) throws IOException {
        try (Shop shop = shop(home, "bill = \"bill-{date}\"")) {
            sell(shop, "tea", "1", 100);
            shop.cut();
            Files.createDirectory(home.resolve("bill-2020-01-06"));
            shop.write("bill-2020-01-06/card.csv", HEADER + "tea,sale,1,100,1\n");
            shop.write("bill-2020-01-06/card (1).csv", HEADER + "tea,sale,1,100,1\n");
            shop.night();

            assertEquals(List.of(List.of(), 100L, -1L), List.of(shop.items(), shop.held(), shop.ledger.balance(Shop.COSTS)));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 100", "false, 0"})
    void shouldConfirmNothingByAPartThatDoesNotExist(final boolean hasSales, final long paid, @TempDir final Path home) throws IOException {
        final String order = "交易时间,微信订单号,商户订单号,交易状态,货币种类,应结订单金额,手续费";
        final String bill = hasSales
            ? order + "\n`2020-01-06 10:00:00,`42,`A,`SUCCESS,`CNY,`1.00,`0\n总交易单数,应结订单总金额,手续费总金额\n`1,`1.00,`0\n"
            : order + ",退款申请时间,微信退款单号,商户退款单号,退款金额,退款状态\n总交易单数,应结订单总金额,退款总金额,手续费总金额\n`0,`0,`0,`0\n";
        try (Shop shop = shop(home, "format = wechat, bill = [\"one-{date}.csv\", \"other-{date}.csv\"], bill-date = any")) {
            shop.write("map.conf", "");
            shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 100));
            shop.cut();
            shop.write("one-2020-01-06.csv", bill);
            shop.write("other-2020-01-06.csv.none", "");

            final NightReport report = shop.night();

            assertEquals(List.of(NightReport.Outcome.DONE, paid), List.of(report.outcome(), shop.held()), report::json);
        }
    }

    @Test
    void shouldWaitForABillThatAnEarlierRunHasHad(@TempDir final Path home) throws IOException {
        try (Shop shop = shop(home, "")) {
            sell(shop, "tea", "1", 100);
            final Path bill = shop.write("bill-" + Shop.FIRST + ".csv", HEADER + "tea,sale,1,100,0\n");
            shop.cut();
            shop.night();
            sell(shop, "tea", "2", 20);
            shop.cut();
            Files.delete(bill);
            FileTree.delete(home.resolve("nights"));
            shop.night();

            assertEquals(SettleReport.Outcome.WAITS_FOR_NIGHT, shop.settlement().run(Shop.day(1)).outcome());
        }
    }

    /** The channel has confirmed 60 of 100. The first column is a file that the night finds, and that is no bill. */
    @ParameterizedTest
    @CsvSource({",                       bill 2020-01-06,       60",
        "bill 2020-01-06,        bill 2020-01-06,       60",
        "bill 2020-01-06/1.part, bill 2020-01-06/1.csv, 60",
        ",                       bill 2020-01-06.none,  0"})
    void shouldPayNothingByDefaultUntilALateBillIsCompared(final String found, final String late, final long confirmed,
        @TempDir final Path home) throws IOException {
        try (Shop shop = shop(home, "bill = \"bill {date}\"")) {
            sell(shop, "tea", "1", 60);
            sell(shop, "tea", "2", 40);
            shop.cut();
            if (found != null) {
                Files.createDirectories(home.resolve(found).getParent());
                shop.write(found, "<html>Please log in</html>");
            }
            assertEquals(SettleReport.Outcome.WAITS_FOR_NIGHT, shop.settlement().run(Shop.FIRST).outcome(), "before the first night");
            shop.night();
            assertEquals(SettleReport.Outcome.WAITS_FOR_NIGHT, shop.settlement().run(Shop.FIRST).outcome());
            if (found != null) {
                Files.delete(home.resolve(found));
            }
            shop.write(late, confirmed == 0 ? "" : HEADER + "tea,sale,1,60,0\n");
            shop.night();
            assertEquals(confirmed, shop.held());
        }
    }

    private static Shop cluster(final Path home, final int number) throws IOException {
        return shop(Files.createDirectory(home.resolve("cluster-" + number)),
            "bill = \"../bill-{date}.csv\", clusters { shops = \"../shops.csv\", own = " + number + " }");
    }

    private static Shop shop(final Path home, final String settings) throws IOException {
        final Shop shop = new Shop(home, Shop.SETTLES
            + "channels.pay { key = user_data_128, book { from = 2020-01-06, fees = 5001, remittances = 1002 }\n" + settings + " }");
        shop.write("map.conf", "columns { scope = shop, kind = kind, merchant-no = no, amount = amount, fee = fee }, unit = minor\n"
            + "refunds = negative, kinds { sale = payment, payout = remittance }");
        return shop;
    }

    private static void sell(final Shop shop, final String scope, final String number, final long amount) {
        shop.send(OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, amount).scope(scope));
    }
}

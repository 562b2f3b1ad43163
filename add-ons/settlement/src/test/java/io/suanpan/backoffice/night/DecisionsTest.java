package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.engine.file.FileTree;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stories of one order A of 1000, with decisions between its rows and postings. The marketplace gets 30 %. Nobody may be paid more than the
 * channel has really moved for them, and each has exactly that when all breaks are decided.
 */
class DecisionsTest {
    private static final long SELLER = 22_001;
    private static final long MARKET = Shop.MARKET;
    private static final List<Long> PAID = List.of(Shop.MERCHANT, SELLER, MARKET);
    private static final long OTHER_CHANNEL = 11_001;
    private static final long NEW_SUSPENSE = 12_901;
    private static final long LARGE = 100_000;
    private static final String PLAN = Shop.SETTLES + """
        channels.pay { key = user_data_128, stop-above = 5000 }
        """;

    private Shop shop;
    private String plan = PLAN;
    private String number = "A";
    private int day;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, PLAN);
        prepare();
    }

    private void prepare() throws IOException {
        shop.account(SELLER);
        shop.market(SELLER + ",Seller,3,default,");
        shop.send(Command.setRule("kept", Fee.to(MARKET, 30).ratePpm(300_000).kept()));
        shop.send(Command.setRule("ours", Fee.to(Shop.COSTS, 30).ratePpm(20_000)));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** A bill closes its day. Its rows have a kind and an amount, and a mark if they have failed. In a cart, the seller has 400. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # story                                                                                     | merchant | seller | market
        # Rows before their booking
        bill P1000; bill P1000!; pay; bill                                                          |    0 |   0 |   0
        bill P1000; pay; bill P1000!                                                                |    0 |   0 |   0
        bill P1000; pay; bill; bill P1000!                                                          |    0 |   0 |   0
        pay; bill P1000 R-300; refund; bill R-300!                                                  |  700 |   0 | 300
        # Rows and postings after a decision
        pay; refund; bill P1000; decide                                                             |  700 |   0 | 300
        pay; refund; bill P1000; decide; bill R-300!; bill                                          |  700 |   0 | 300
        pay; refund; bill P1000; decide; fail; bill R-300!                                          |  700 |   0 | 300
        pay; refund; bill P1000; decide; fail; bill; bill R-300!                                    |  700 |   0 | 300
        pay; refund; bill P1000; decide; bill R-300                                                 |  490 |   0 | 210
        pay; refund; bill P1000; decide; bill R-300; decide; bill R-300!                            |  700 |   0 | 300
        pay; bill; decide; bill P1000!                                                              |    0 |   0 |   0
        pay; bill; decide; lose; bill P1000!                                                        |    0 |   0 |   0
        pay; bill; decide; bill P1000; decide; bill P1000!                                          |    0 |   0 |   0
        pay; bill P1000; bill P1000!; decide; bill P1000!                                           |    0 |   0 |   0
        pay; bill P700; decide; bill P700!                                                          |    0 |   0 |   0
        pay; bill; clear; bill P1000!                                                               |  700 |   0 | 300
        pay; refund; bill P1000 R-300 R-300!                                                        |  700 |   0 | 300
        pay; refund; bill P1000; bill; decide; bill R-300!                                          |  700 |   0 | 300
        pay; bill P1000; bill C-300; bill C300; decide; replace 2                                   |  400 |   0 | 300
        pay; refund; bill P1000 R-300?; bill R-300!; decide; lose                                   |  700 |   0 | 300
        # Replaced bills
        pay; bill P1300; decide; replace 0 P1000                                                    |  700 |   0 | 300
        pay; bill P1300; decide; replace 0 P1100                                                    |  770 |   0 | 330
        pay; bill P1300; decide; bill; replace 0 P1000!                                             |    0 |   0 |   0
        pay; bill P1300; decide; lose; replace 0 P1000                                              |  700 |   0 | 300
        pay; bill P700; decide; lose; replace 0 P1000                                               |  700 |   0 | 300
        pay; bill P1000 O300; decide; bill; lose; replace 0 P1000                                   |  700 |   0 | 300
        pay; bill P1300; decide; replace 0 P1000; forget                                            |  700 |   0 | 300
        pay; bill P1300; decide; lose ; replace 0 P1000                                             |  700 |   0 | 300
        # Carts
        cart; refund-merchant; bill P1000 R-600; bill O-400                                         |    0 | -120 | 120
        cart; refund-merchant; bill P1000 R-600; bill C-400                                         |    0 | -120 | 120
        cart; refund-merchant; bill P1000 R-600; bill O-1000                                        | -600 | -120 | 120
        cart; refund-merchant; bill P1000!                                                          |    0 |   0 |   0
        cart; bill P1000!; refund-merchant; night                                                   |    0 |   0 |   0
        cart; refund-merchant; bill P1000                                                           |  420 | 280 | 300
        pay; refund-all-without-fees; bill P1000!                                                   |    0 |   0 |   0
        # Decisions that a late row or a new bill opens again
        pay-fee; refund; bill P1000; bill; decide                                                   |  980 |   0 |   0
        pay; refund; bill P1000; bill; decide; fail; bill R-300!                                    |  700 |   0 | 300
        pay; bill; bill; decide; bill P1000                                                         |  700 |   0 | 300
        pay; bill; bill; clear; bill P1000                                                          |  700 |   0 | 300
        pay; bill P700; clear; lose; replace 0 P1000                                                |  700 |   0 | 300
        pay; bill P700; clear; replace 0 P400                                                       |  490 |   0 | 210
        pay; bill P700; decide; replace 0 P400; clear; replace 0 P1000                              |  700 |   0 | 300
        pay; bill P700; decide; replace 0 P1000; decide; replace 0 P700                             |  490 |   0 | 210
        # Rows that concern an item which we have written off
        pay; bill P1000 C-300; bill; bill C-300; clear; bill C300; clear                            |  400 |   0 | 300
        pay; bill P1000 C-300; bill; bill C-300; clear; lose; bill C300; clear                      |  400 |   0 | 300
        pay; refund; bill P1000 R-300; bill R-300; clear; bill R-300!; clear                        |  490 |   0 | 210
        pay; bill P1300; clear; bill R-300; clear                                                   |  700 |   0 | 300
        pay; bill P1300; clear; bill; lose; forget; bill R-300; forget; clear; lose; night; clear   |  490 |   0 | 210
        # Failed rows of other kinds
        pay; bill P1000 O300; decide; bill O300!                                                    |  700 |   0 | 300
        pay; bill P1000 O-300; decide; bill O-300!; bill O-300!                                     |  700 |   0 | 300
        pay; bill P1000 O300 O300!                                                                  |  700 |   0 | 300
        pay; bill P1000 O300! C300! C-200!                                                          |  700 |   0 | 300
        pay; bill P1000 C-300; bill C300; bill C300!                                                |  400 |   0 | 300
        pay; bill P1000 C-300; bill C300; bill; bill C300!; bill C300!                              |  400 |   0 | 300
        pay; bill P1000 C-300; bill; bill C-300!                                                    |  700 |   0 | 300
        # Amounts that only the ledger keeps
        pay; bill P1000; bill O-300; lose; none 1                                                   |  400 |   0 | 300
        pay; bill P1000; bill P1000!; lose; none 1                                                  |    0 |   0 |   0
        # Rows in the bill of another channel
        two; pay; other R-300; bill P1000                                                           |  490 |   0 | 210
        two; pay; bill P1000; other C-300; bill                                                     |  400 |   0 | 300
        two; pay; bill P1000; other C-300; bill; decide; other C300; bill                           |  700 |   0 | 300
        # Another suspense account
        pay; bill P1300; decide; lose; new-suspense; replace 0 P1000                                |  700 |   0 | 300
        # Keys for which the ledger has no index
        numbers; bill P1000; bill; bill P1000!                                                      |    0 |   0 |   0
        numbers; bill P1000; lose; bill P1000!; decide; bill P1000!                                 |    0 |   0 |   0
        numbers; bill P1000!; bill P1000!                                                           |    0 |   0 |   0
        """)
    void shouldPayWhatHasReallyMoved(final String story, final long merchant, final long seller, final long market) throws IOException {
        play(story);
        final List<Long> real = List.of(LARGE + merchant, LARGE + seller, LARGE + market);
        PAID.forEach(account -> shop.send(shop.posting(Command.transfer(), Shop.WALLET, account, LARGE, 1)));
        act("bill");
        for (int i = 0; i < PAID.size(); i++) {
            assertTrue(paid().get(i) <= real.get(i), paid() + " is paid for " + real);
        }

        act("decide");
        act("bill");
        act("decide");
        act("bill");
        assertEquals(List.of(real, List.of()), List.of(paid(), shop.breaks().list()));
    }

    /** A row with a question mark is pending. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # story                                                                                     | breaks | merchant | market
        bill P1000 R-300?                                                                           | 1 | 400 | 210
        bill P1000 C-300?; bill; bill                                                               | 1 | 400 | 210
        bill P1000 O-300?                                                                           | 1 | 400 | 210
        bill P1000 C300?                                                                            | 0 | 700 | 300
        bill P1000 R-300?; bill R-300?                                                              | 1 | 400 | 210
        bill P1000; bill R-300?; lose; none 1                                                       | 1 | 400 | 210
        bill P1000 R-300?; clear                                                                    | 0 | 700 | 300
        bill P1000 R-300?; bill R-300!                                                              | 0 | 700 | 300
        bill P1000 R-300?; bill R-300                                                               | 0 | 490 | 210
        bill P1000 R-300?; refund; bill R-300                                                       | 0 | 490 | 210
        bill P1000 R-300?; refund; bill; bill R-300                                                 | 0 | 490 | 210
        bill P1000 R-300?; refund; fail; bill R-300!                                                | 0 | 700 | 300
        bill P1000 R-300? R-300?; refund; bill R-300                                                | 1 | 190 | 120
        refund; bill P1000 R-300? R-300                                                             | 0 | 490 | 210
        refund; bill P1000 R-300?; bill R-300                                                       | 0 | 490 | 210
        refund; bill P1000 R-500?                                                                   | 1 | 350 | 150
        """)
    void shouldWithholdMoneyOutThatIsPending(final String story, final int breaks, final long merchant, final long market)
        throws IOException {
        play("pay; " + story);
        PAID.forEach(account -> shop.send(shop.posting(Command.transfer(), Shop.WALLET, account, LARGE, 1)));
        play("bill; bill");

        assertEquals(List.of(LARGE + merchant, LARGE, LARGE + market), paid());
        assertEquals(breaks, shop.breaks().list().size());
    }

    /** Books and bills both have the refund and its failure, on whichever dates. */
    @ParameterizedTest
    @ValueSource(strings = {"bill P1000 R-300; fail; bill R-300!", "bill P1000 R-300; fail; bill; bill R-300!"})
    void shouldLeaveNoBreakForARefundThatFailsOnTheDateOfItsBooking(final String story) throws IOException {
        play("pay; " + story + "; bill");

        assertEquals(List.of(List.of(700L, 0L, 300L), List.of()), List.of(paid(), shop.breaks().list()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan.conf, second.conf", "second.conf"})
    void shouldKeepAnAmountWhoseMerchantChangesItsPlan(final String plans) throws IOException {
        plan += "first-date = " + Shop.day(1);
        play("pay; bill P1000 P1000!; lose; bill");
        shop.account(12_909);
        Files.move(shop.home.resolve("merchants.csv"), shop.home.resolve("second.csv"));
        shop.write("merchants.csv", "account,name,bank_account,terms,reserve_account\n");
        shop.write("second.conf",
            Files.readString(shop.home.resolve("plan.conf")) + "control-account = 12909, merchants = second.csv, output = second");
        plan += "\nsettlement.plans = [" + plans + "]";
        shop.plan(plan);
        play("bill; bill");
        assertEquals(List.of(0L, 0L, 0L), paid());

        play("clear; bill");
        assertEquals(List.of(700L, 0L, 300L), paid());
    }

    @Test
    void shouldReturnNoKeptFeeByTransfer() throws IOException {
        play("pay-kept; bill P1000 R-500?");
        assertEquals(List.of(Map.of(Shop.MERCHANT, 500L)), shop.breaks().list().stream().map(Break::dues).toList());
    }

    @Test
    void shouldInterpretNoTransferByItsAmount() throws IOException {
        play("pay-plain; bill P1300");
        shop.move(Shop.SUSPENSE, Shop.MERCHANT, 300, 70);
        play("bill; decide; bill");
        assertEquals(List.of(1_300L, 0L, 0L), paid());
        assertTrue(shop.night().json().contains("--confirm-source " + Shop.SUSPENSE));
    }

    @Test
    void shouldForgetADecidedItemAndKeepAnOpenOne() throws IOException {
        play("pay; bill P700; decide; bill O-100");
        for (int days = 0; days <= Corrections.WATCHED_DAYS; days++) {
            write("bill", day++, Stream.of());
            shop.cut();
        }
        play("night; bill");
        assertEquals(List.of(-100L), shop.breaks().list().stream().map(Break::owed).toList());
        try (ItemFile items = new ItemFile(shop.home.resolve("nights/" + Shop.day(day - 1) + "/pay.items.gz"))) {
            assertEquals(-100, items.next().owed());
            assertNull(items.next());
        }
    }

    /** Release 0.7 has taken an item out of its results once it was corrected or cleared, and has kept it in a file of its own. */
    @ParameterizedTest
    @CsvSource({"cleared, 1000, 0", "charged, 700, 0", "by hand, 700, 0", "corrected, 700, 1", "waiting, 700, 1"})
    void shouldKeepTheEffectOfADecisionOfTheLastRelease(final String decision, final long paid, final int open) throws IOException {
        play("pay-plain; bill P700; bill");
        final OpenItem item = writeAsLastRelease(decision);
        final UUID id = Corrections.uuid(item.id());
        final long tag = decision.equals("charged") ? 0x5E7724L << 40 | 4_711 : 0;
        if (!List.of("cleared", "waiting").contains(decision)) {
            shop.send(shop.posting(Command.transfer(), Shop.SUSPENSE, Shop.CHANNEL, 300, 70).id(id).userData64(tag));
        }
        if (List.of("charged", "by hand").contains(decision)) {
            shop.move(Shop.WALLET, Shop.MERCHANT, 300, 1);
            shop.send(
                Command.confirm().id(77_000).debitAccountId(Shop.COSTS).creditAccountId(Shop.MERCHANT).amount(300).ledger(156).code(1));
            final UUID charge = shop.send(shop.posting(Command.transfer(), Shop.MERCHANT, Shop.SUSPENSE, 300, 70).userData64(tag)
                .userData128(tag == 0 ? new UUID(0, 0) : id));
            shop.send(
                Command.unconfirm().id(77_001).debitAccountId(Shop.COSTS).creditAccountId(Shop.MERCHANT).amount(300).ledger(156).code(1));
            if (tag == 0) {
                shop.send(shop.posting(Command.transfer(), 2909, Shop.COSTS, 0, 11).id(BillRules.id("suanpan bearing " + charge))
                    .userData128(id));
            }
        }
        final long other = decision.matches("charged|by hand") ? 300 : 0;
        for (final String story : List.of("bill", "lose; bill")) {
            play(story);
            assertEquals(List.of(paid + other, open, decision.equals("waiting") ? -1_000L : -700L),
                List.of(paid().getFirst(), shop.breaks().list().size(), shop.ledger.balance(Shop.CHANNEL)), story);
            assertEquals(decision.equals("corrected"), shop.night().json().contains("--decide"), story);
        }
        if (decision.equals("corrected")) {
            final String present = shop.breaks().list().getFirst().id().toString();
            assertTrue(assertThrows(BadInputException.class, () -> shop.breaks().decide(id.toString(), Choice.MERCHANT)).getMessage()
                .contains(present));
        }
        play("replace 0 P1000; decide; bill");
        assertEquals(List.of(1_000 + other, -1_000L), List.of(paid().getFirst(), shop.ledger.balance(Shop.CHANNEL)));
    }

    private OpenItem writeAsLastRelease(final String decision) throws IOException {
        final Path last = shop.home.resolve("nights/" + Shop.day(1) + "/pay.items.gz");
        try (ItemFile items = new ItemFile(last)) {
            final OpenItem item = items.next();
            shop.write("nights/decisions.txt", decision.matches("cleared|waiting") ? decision + ' ' + item.id() + " -300\n" : "");
            if (!decision.equals("waiting")) {
                shop.write("nights/corrected-pay.txt", (decision.equals("cleared") ? "ENDED  " : "STANDING  ") + item.line() + '\n');
                try (ItemFile.Output empty = new ItemFile.Output(last, items.origin())) {
                    empty.complete();
                }
            }
            return item;
        }
    }

    @Test
    void shouldWaitForAPersonIfTheSaleOfAFailedRowIsTooOldToFind(@TempDir final Path home) throws IOException {
        try (RestorableLedger books = new RestorableLedger(300_000)) {
            shop.close();
            shop = new Shop(home, PLAN, books.client);
            prepare();
            shop.terms("terms.default.cycle = \"T+2\"");
            play("numbers; bill P1000");
            for (int rows = 0; rows < 260_000; rows += 2_000) {
                final Batch batch = new Batch();
                IntStream.range(0, 2_000).forEach(i -> batch.add(shop.posting(Command.transfer(), Shop.CHANNEL, Shop.COSTS, 1, 70)));
                shop.client.execute(batch).forEach(outcome -> assertEquals(Outcome.Status.SUCCEEDED, outcome.status(), outcome::text));
            }
            play("bill P1000!");

            final String report = shop.night().json();
            assertTrue(report.contains("failed-rows"), report);
            assertEquals(List.of(0L, 0L, 0L), paid());
            play("clear; night");
            assertEquals(List.of(1_000L, 0L, 0L), paid());
        }
    }

    @Test
    void shouldWithholdFromEachSellerWhatARowWithoutASellerCanTake() throws IOException {
        act("cart");
        act("bill", "P1000", "O-100");

        assertEquals(List.of(320L, 180L, 270L), paid());
    }

    @Test
    void shouldSettleNothingIfTheOwnerOfALossIsNotLookedUp() throws IOException {
        act("pay");
        shop.write("bill-" + Shop.FIRST + ".csv", IntStream.range(0, 100_000).mapToObj(row -> "O,,,-1,ok\n")
            .collect(Collectors.joining("", "kind,no,step,amount,state\nP,A,,1000,no\n", "")));
        shop.cut();

        assertTrue(shop.night().json().contains("too many open items"));
        assertEquals(List.of(0L, 0L, 0L), paid());
    }

    private void play(final String story) throws IOException {
        for (final String act : story.split("; ", -1)) {
            act(act.split(" ", -1));
        }
    }

    private void act(final String... words) throws IOException {
        final OrderCommand sale = OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 1_000);
        final OrderCommand refund = OrderCommand.refund("A", "R");
        switch (words[0]) {
            case "pay" -> shop.send(sale.rule("market"));
            case "pay-fee" -> shop.send(sale.rule("ours"));
            case "pay-plain" -> shop.send(sale);
            case "two" -> {
                shop.account(OTHER_CHANNEL);
                change("channels.other = ${channels.pay} { account = 11001, bill = \"other-{date}.csv\" }");
            }
            case "other" -> write("other", day, Stream.of(words).skip(1));
            case "new-suspense" -> {
                shop.account(NEW_SUSPENSE);
                change("channels.pay.suspense = " + NEW_SUSPENSE);
            }
            case "pay-kept" -> shop.send(sale.rule("kept"));
            case "none" -> {
                final Path bill = shop.home.resolve("bill-" + Shop.day(Integer.parseInt(words[1])) + ".csv");
                Files.delete(bill);
                assertFalse(shop.night().json().contains(".none"));
                shop.write(bill.getFileName() + ".none", "");
            }
            case "cart" -> shop.send(OrderCommand.pay("A", 1_000).payer(Shop.CHANNEL, 1_000).payee(Shop.MERCHANT, 600).payee(SELLER, 400)
                .rule("market"));
            case "numbers" -> {
                plan += "channels.pay.key = user_data_64";
                number = "7";
                shop.plan(plan);
                shop.pay(7, 1_000);
            }
            case "refund" -> shop.send(refund.amount(300));
            case "refund-merchant" -> shop.send(refund.payee(Shop.MERCHANT));
            case "refund-all-without-fees" -> shop.send(refund.keepFees());
            case "fail" -> shop.send(OrderCommand.failRefund("A", "R"));
            case "lose" -> FileTree.delete(shop.home.resolve("nights"));
            case "forget" -> shop.plan(PLAN + "first-date = " + Shop.day(day));
            case "decide", "clear" -> decide(words[0].equals("decide") ? Choice.MERCHANT : Choice.US);
            case "bill" -> {
                shop.write("other-" + Shop.day(day) + ".csv.none", "");
                write("bill", day++, Stream.of(words).skip(1));
                shop.cut();
                shop.night();
                shop.plan(plan);
            }
            case "replace" -> {
                write("bill", Integer.parseInt(words[1]), Stream.of(words).skip(2));
                shop.night();
            }
            case "night" -> shop.night();
            default -> throw new IllegalArgumentException(words[0]);
        }
    }

    private void decide(final Choice choice) throws IOException {
        shop.night();
        for (final Break each : shop.breaks().list()) {
            try {
                shop.breaks().decide(each.id().toString(), choice);
            } catch (final SettleException e) { // the merchant has been paid out, so the break is left for later
                assertTrue(e.getMessage().contains("exceeds_credits"), e::getMessage);
            }
        }
    }

    private void change(final String setting) throws IOException {
        plan += setting + '\n';
        shop.plan(plan);
    }

    private void write(final String name, final int date, final Stream<String> rows) throws IOException {
        shop.write(name + '-' + Shop.day(date) + ".csv", rows.map(row -> String.join(",", row.substring(0, 1), number,
            row.matches("[RC].*") ? row.substring(0, 1) : "", row.replaceAll("[A-Z!?]", ""),
            row.endsWith("!") ? "no\n" : row.endsWith("?") ? "later\n" : "ok\n"))
            .collect(Collectors.joining("", "kind,no,step,amount,state\n", "")));
    }

    private List<Long> paid() {
        return PAID.stream().map(account -> shop.client.execute(Account.read(account)).debitsPending()).toList();
    }
}

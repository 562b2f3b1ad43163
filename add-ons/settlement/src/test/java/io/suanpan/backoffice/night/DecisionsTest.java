package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.engine.file.FileTree;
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
    private static final Map<String, Long> ACCOUNTS = Map.of("merchant", Shop.MERCHANT, "seller", SELLER, "market", MARKET, "suspense",
        Shop.SUSPENSE, "costs", Shop.COSTS);
    private static final List<Long> PAID = List.of(Shop.MERCHANT, SELLER, MARKET);
    private static final long OTHER_CHANNEL = 11_001;
    private static final long NEW_SUSPENSE = 12_901;
    private static final long LARGE = 100_000;
    private static final String PLAN = Shop.SETTLES + """
        channels.pay { key = user_data_128, stop-above = 5000 }
        channels.pay.book { from = 2020-01-06, disputes = true, refunds = true, failed-refunds = true }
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
        pay; no-rules; bill P1000 R-300; refund; fail; bill; bill                                   |  490 |   0 | 210
        pay; refund; bill P1000; decide                                                             |  700 |   0 | 300
        pay; refund; bill P1000; decide; bill R-300!; bill                                          |  700 |   0 | 300
        pay; refund; bill P1000; decide; fail; bill R-300!                                          |  700 |   0 | 300
        pay; refund; bill P1000; decide; fail; bill; bill R-300!                                    |  700 |   0 | 300
        pay; refund; bill P1000; decide; bill R-300                                                 |  490 |   0 | 210
        pay; refund; bill P1000; decide; bill R-300; decide; bill R-300!                            |  700 |   0 | 300
        pay; bill; decide; bill P1000!                                                              |    0 |   0 |   0
        pay; bill; decide; lose; bill P1000!                                                        |    0 |   0 |   0
        pay; bill; decide; bill P1000; decide; bill P1000!                                          |    0 |   0 |   0
        pay; bill P1000; bill P1000!; correct; decide; bill P1000!                                  |    0 |   0 |   0
        pay; bill P700; decide; bill P700!                                                          |    0 |   0 |   0
        pay; bill; clear; bill P1000!                                                               |  700 |   0 | 300
        pay; refund; bill P1000 R-300 R-300!                                                        |  700 |   0 | 300
        pay; refund; bill P1000; bill; correct; decide; bill R-300!                                 |  700 |   0 | 300
        pay; bill P1000; bill C-300; bill C300; decide; replace 2                                   |  400 |   0 | 300
        pay; refund; bill P1000 R-300?; bill R-300!; correct; lose                                  |  700 |   0 | 300
        # Replaced bills
        pay; bill P1300; decide; replace 0 P1000                                                    |  700 |   0 | 300
        pay; bill P1300; decide; replace 0 P1100                                                    |  770 |   0 | 330
        pay; bill P1300; decide; bill; replace 0 P1000!                                             |    0 |   0 |   0
        pay; bill P1300; decide; lose; replace 0 P1000                                              |  700 |   0 | 300
        pay; bill P700; decide; lose; replace 0 P1000                                               |  700 |   0 | 300
        pay; bill P1000 O300; decide; bill; lose; replace 0 P1000                                   |  700 |   0 | 300
        pay; bill P1300; decide; replace 0 P1000; forget                                            |  700 |   0 | 300
        pay; bill P1300; correct; lose; replace 0 P1000                                             |  700 |   0 | 300
        pay; bill P1300; correct; move suspense merchant 300; night; lose; replace 0 P1000          |  700 |   0 | 300
        # Carts
        cart; refund-merchant; bill P1000 R-600; bill O-400                                         |    0 | -120 | 120
        cart; refund-merchant; bill P1000 R-600; bill C-400                                         |    0 | -120 | 120
        cart; refund-merchant; bill P1000 R-600; bill O-1000                                        | -600 | -120 | 120
        cart; refund-merchant; bill P1000!                                                          |    0 |   0 |   0
        cart; bill P1000!; refund-merchant; night                                                   |    0 |   0 |   0
        cart; refund-merchant; bill P1000                                                           |  420 | 280 | 300
        pay; refund-all-without-fees; bill P1000!                                                   |    0 |   0 |   0
        # Transfers of persons
        pay-fee; refund; bill P1000; bill; correct; move suspense merchant 294; move suspense costs 6    |  980 |   0 |   0
        pay-fee; refund; bill P1000; bill; correct; move suspense merchant 300; move merchant costs 6    |  980 |   0 |   0
        pay-fee; refund; bill P1000; bill; correct; move suspense merchant 200; move suspense merchant 94 |  980 |   0 |   0
        pay; refund; bill P1000; bill; correct; move suspense merchant 210; move suspense market 90 |  700 |   0 | 300
        pay; refund; bill P1000; bill; correct; move suspense merchant 300                          |  790 |   0 | 210
        pay; refund; bill P1000; bill; move suspense merchant 210; fail; bill R-300!                |  700 |   0 | 300
        pay; bill; bill; move merchant suspense 700; bill P1000                                     |  700 |   0 | 300
        pay; bill; bill; move merchant suspense 700; night; lose; bill P1000                        |  700 |   0 | 300
        pay; bill; bill; move merchant suspense 700; bill P1000; decide; bill; lose                 |  700 |   0 | 300
        pay; bill P1300; correct; move suspense merchant 210; night; lose; replace 0 P1000          |  700 |   0 | 300
        pay; move suspense merchant 50; bill P1000; move merchant suspense 50                       |  700 |   0 | 300
        pay; move suspense merchant 50; bill P1000; clear                                           |  750 |   0 | 300
        # Rows that concern an item which we have written off
        pay; bill P1000 C-300; bill; bill C-300; clear; bill C300; clear                            |  400 |   0 | 300
        pay; bill P1000 C-300; bill; bill C-300; clear; lose; bill C300; clear                      |  400 |   0 | 300
        pay; refund; bill P1000 R-300; bill R-300; clear; bill R-300!; clear                        |  490 |   0 | 210
        pay; bill P1300; clear; bill R-300; clear                                                   |  700 |   0 | 300
        pay; bill P1300; clear; bill; lose; forget; bill R-300; forget; clear; lose; night; clear   |  700 |   0 | 300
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
        pay-fee; bill P1000; no-rules; bill R-500; lose; none 1                                     |  490 |   0 |   0
        # Rows in the bill of another channel
        two; pay; other R-300; bill P1000                                                           |  490 |   0 | 210
        two; pay; bill P1000; other C-300; bill                                                     |  400 |   0 | 300
        two; pay; bill P1000; other C-300; bill; decide; other C300; bill                           |  700 |   0 | 300
        # Another suspense account
        pay-plain; bill; bill; correct; move merchant suspense 1000; night; lose; new-suspense      |    0 |   0 |   0
        pay-plain; bill; bill; move merchant suspense 1000; lose; new-suspense                      |    0 |   0 |   0
        pay-plain; bill P1000; move suspense merchant 50; lose; new-suspense                        | 1000 |   0 |   0
        pay; bill P1300; decide; lose; new-suspense; replace 0 P1000                                |  700 |   0 | 300
        # Keys for which the ledger has no index
        numbers; bill P1000; bill; bill P1000!                                                      |    0 |   0 |   0
        numbers; bill P1000; lose; bill P1000!; decide; bill P1000!                                 |    0 |   0 |   0
        numbers; bill P1000!; bill P1000!                                                           |    0 |   0 |   0
        """)
    void shouldPayWhatHasReallyMoved(final String story, final long merchant, final long seller, final long market) throws IOException {
        play(story);
        final List<Long> real = List.of(LARGE + merchant, LARGE + seller, LARGE + market);
        PAID.forEach(account -> shop.send(shop.posting(Command.transfer(), Shop.BANK, account, LARGE, 1)));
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

    /** Order B has the price of A, and no commission. No bill has paid either, unless the story says so. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # story                                                                                     | unexplained | merchant | market
        pay; pay-b; bill; bill; move merchant suspense 1000                                         | 1 |    0 |   0
        pay; pay-b; bill; bill; correct; move merchant suspense 1000                                | 1 |    0 |   0
        pay; pay-b; bill; bill; correct; move merchant suspense 400; move merchant suspense 600     | 2 |    0 |   0
        pay; pay-b; bill; bill; correct; move merchant suspense 1000; night; paid-b                 | 1 | 1000 |   0
        pay; pay-b; bill; bill; move merchant suspense 1000; lose; paid-b                           | 1 | 1000 |   0
        pay; bill; bill; correct; move merchant suspense 1000; move merchant suspense 700           | 2 |    0 |   0
        pay; bill; bill; correct; move merchant suspense 1000                                       | 0 | -300 | 300
        pay-plain; pay-b; bill; bill; correct; move merchant suspense 1000                          | 0 |    0 |   0
        pay-plain; pay-b; bill; bill; correct; move merchant suspense 1000; bill; move merchant suspense 1000 | 0 | 0 | 0
        pay-plain; bill; bill; correct; pay-b; bill; bill; move merchant suspense 1000              | 0 |    0 |   0
        # Either of two equal losses can take a transfer, whichever of them ends later
        pay-plain; pay-b; bill; bill; correct; move merchant suspense 1000; night; paid-b           | 0 | 1000 |   0
        pay-plain; pay-b; bill; bill; correct; move merchant suspense 1000; night; replace 0 P1000  | 0 | 1000 |   0
        # Breaks of another channel, kept ones, and a lost directory
        two; pay; pay-other; bill; bill; correct; move merchant suspense 1000                       | 1 |    0 |   0
        pay-b; bill; lose; skip; pay; bill; bill; correct; move merchant suspense 1000              | 1 |    0 |   0
        pay; bill; bill; correct; pay-b; bill; bill; move merchant suspense 1000; night; paid-b; lose | 1 | 1000 |   0
        pay-b; bill; pay-plain; bill; bill; move merchant suspense 1000; bill; lose; skip 1         | 0 |    0 |   0
        """)
    void shouldAdoptNoTransferByGuess(final String story, final long unexplained, final long merchant, final long market)
        throws IOException {
        play(story);
        PAID.forEach(account -> shop.send(shop.posting(Command.transfer(), Shop.BANK, account, LARGE, 1)));
        play("bill; bill");
        final List<Break> transfers = shop.breaks().list().stream().filter(each -> each.subject().contains("no break explains")).toList();
        assertEquals(unexplained, transfers.size());
        assertTrue(paid().get(0) <= LARGE + merchant && paid().get(2) <= LARGE + market, paid()::toString);

        for (final Break each : transfers) {
            shop.breaks().decide(each.id().toString(), Choice.MERCHANT);
        }
        play("decide; bill; bill");
        assertEquals(List.of(List.of(LARGE + merchant, LARGE, LARGE + market), List.of()), List.of(paid(), shop.breaks().list()));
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
        refund; bill P1000 R-500?                                                                   | 1 | 290 | 150
        """)
    void shouldWithholdMoneyOutThatIsPending(final String story, final int breaks, final long merchant, final long market)
        throws IOException {
        play("pay; " + story);
        PAID.forEach(account -> shop.send(shop.posting(Command.transfer(), Shop.BANK, account, LARGE, 1)));
        play("bill; bill");

        assertEquals(List.of(LARGE + merchant, LARGE, LARGE + market), paid());
        assertEquals(breaks, shop.breaks().list().size());
    }

    /** Books and bills both have the refund and its failure, on whichever dates. */
    @ParameterizedTest
    @ValueSource(strings = {"bill P1000 R-300; fail; bill R-300!", "bill P1000 R-300; fail; bill; bill R-300!",
        "no-rules; bill P1000 R-300; refund; fail; bill R-300!",
        "no-rules; bill P1000 R-300; no-rules; bill R-300!; refund; fail; bill"})
    void shouldLeaveNoBreakForARefundThatFailsOnTheDateOfItsBooking(final String story) throws IOException {
        play("pay; " + story + "; bill");

        assertEquals(List.of(List.of(700L, 0L, 300L), List.of()), List.of(paid(), shop.breaks().list()));
    }

    @Test
    void shouldRefuseADecisionWhileATransferOfAPersonCountsForNothing() throws IOException {
        act("pay");
        act("bill", "P1000!");
        act("move", "merchant", "suspense", "500");
        act("bill");
        act("bill");

        assertTrue(assertThrows(BadInputException.class, () -> act("decide")).getMessage().contains("belongs to no break"));
        act("move", "merchant", "suspense", "200");
        act("decide");
        assertEquals(List.of(0L, 0L, 0L), Stream.of(Shop.MERCHANT, MARKET, Shop.SUSPENSE).map(shop.ledger::balance).toList());
    }

    @Test
    void shouldRefuseADecisionIfItsCorrectionIsOnAnUnknownAccount() throws IOException {
        play("pay-plain; bill P1000!");
        final UUID id = shop.breaks().list().get(0).id();
        shop.send(shop.posting(Command.transfer(), Shop.COSTS, Shop.CHANNEL, 1_000, 70).id(id));
        play("move merchant costs 1000; bill");

        assertTrue(assertThrows(BadInputException.class, () -> act("decide")).getMessage().contains("not on a suspense account"));
    }

    @Test
    void shouldBookNoRowThatAPersonMayHaveBorneADayEarly() throws IOException {
        act("pay");
        act("move", "merchant", "suspense", "300");
        act("bill", "P1000");
        act("bill", "C-300");

        assertEquals(400, shop.ledger.balance(Shop.MERCHANT));
        final String chargeback = shop.breaks().list().stream().filter(each -> each.owed() == -300).findAny().orElseThrow().id().toString();
        assertThrows(BadInputException.class, () -> shop.breaks().decide(chargeback, Choice.MERCHANT));
    }

    @Test
    void shouldNotTakeAKeptAmountThatAPersonHasTaken() throws IOException {
        plan += "first-date = " + Shop.day(1);
        play("pay-fee; bill P1000!; lose; bill; move merchant suspense 980; bill");

        assertTrue(assertThrows(BadInputException.class, () -> act("decide")).getMessage().contains("belongs to no break"));
        assertEquals(0, shop.ledger.balance(Shop.MERCHANT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan.conf, second.conf", "second.conf"})
    void shouldKeepAnAmountWhoseMerchantChangesItsPlan(final String plans) throws IOException {
        plan += "first-date = " + Shop.day(1);
        play("pay; bill P1000!; lose; bill");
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
        play("pay-kept; no-rules; bill P1000 R-500");

        assertEquals(List.of(Map.of(Shop.MERCHANT, 500L)), shop.breaks().list().stream().map(Break::dues).toList());
    }

    @Test
    void shouldKeepATransferThatNobodyExplains() throws IOException {
        play("move suspense merchant 50; bill");
        for (int days = 0; days <= Corrections.WATCHED_DAYS; days++) {
            write("bill", day++, Stream.of());
            shop.cut();
        }
        play("night; bill; bill");

        assertEquals(List.of(0L, 0L, 0L), paid());
        assertEquals(List.of(50L), shop.breaks().list().stream().map(Break::withheld).toList());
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
            shop.night(run -> run.accepting(Shop.day(1)));
            assertEquals(List.of(1_000L, 0L, 0L), paid());
        }
    }

    @Test
    void shouldFindAProposedCorrectionThatANewBillDeniesAfterALostDirectory() throws IOException {
        act("pay");
        act("bill", "P700");
        act("correct");
        act("lose");
        act("replace", "0", "P1000");

        assertEquals(List.of(300L), shop.correct());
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
        shop.write("bill-" + Shop.FIRST + ".csv", IntStream.range(0, 100_000).mapToObj(row -> "O,,,1,ok\n")
            .collect(Collectors.joining("", "kind,no,step,amount,state\nP,A,,1000,no\n", "")));
        shop.cut();

        assertTrue(shop.night(run -> run.accepting(Shop.FIRST)).json().contains("too many open items"));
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
            case "pay-b" -> shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 1_000));
            case "paid-b" -> {
                shop.write("bill-" + Shop.FIRST + ".csv", "kind,no,step,amount,state\nP,B,,1000,ok\n");
                shop.night();
            }
            case "two" -> {
                shop.account(OTHER_CHANNEL);
                change("channels.other = ${channels.pay} { account = 11001, bill = \"other-{date}.csv\" }");
            }
            case "pay-other" -> shop.send(OrderCommand.pay("C", OTHER_CHANNEL, Shop.MERCHANT, 1_000));
            case "other" -> write("other", day, Stream.of(words).skip(1));
            case "skip" -> change("first-date = " + Shop.day(words.length > 1 ? Integer.parseInt(words[1]) : day));
            case "new-suspense" -> {
                shop.account(NEW_SUSPENSE);
                change("channels.pay.suspense = " + NEW_SUSPENSE);
            }
            case "pay-kept" -> shop.send(sale.rule("kept"));
            case "no-rules" -> shop.plan(plan + "channels.pay.book.refunds = false");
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
            case "move" -> shop.move(ACCOUNTS.get(words[1]), ACCOUNTS.get(words[2]), Long.parseLong(words[3]), 70);
            case "correct" -> shop.correct();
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
            shop.breaks().decide(each.id().toString(), choice);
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

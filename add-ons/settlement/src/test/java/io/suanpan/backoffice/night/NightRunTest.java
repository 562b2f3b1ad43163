package io.suanpan.backoffice.night;

import static io.suanpan.backoffice.night.Shop.BANK;
import static io.suanpan.backoffice.night.Shop.CHANNEL;
import static io.suanpan.backoffice.night.Shop.COSTS;
import static io.suanpan.backoffice.night.Shop.MERCHANT;
import static io.suanpan.backoffice.night.Shop.PROVES;
import static io.suanpan.backoffice.night.Shop.SETTLES;
import static io.suanpan.backoffice.night.Shop.day;
import static io.suanpan.backoffice.night.Shop.payout;
import static io.suanpan.backoffice.night.Shop.states;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Command;
import io.suanpan.engine.acts.NightNote.Step;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Nights of a small acquirer, on a ledger in this process. */
class NightRunTest {
    private static final long WALLET = 2004;

    private Shop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, "");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldCarryOverWhatTheNextDayHas() throws IOException {
        shop.pay(1, 100);
        shop.refund(shop.pay(2, 200), 3, 30);
        shop.pay(5, 50);
        shop.end("2,200", "4,400", "5,50,later", "6,60,no");
        assertEquals("waiting:4", states(night(Outcome.DONE, "carried over: 4"), Step.CARRIED));
        assertEquals(List.of(), shop.correct());
        shop.pay(4, 400);
        final Path leftByAKill = shop.write("nights/work/sorted.txt", "");
        shop.end("1,100", "3,-30", "5,50");
        assertEquals("done done", states(night(Outcome.DONE, "arrived for earlier dates: 4"), Step.CARRIED));
        assertEquals(List.of(), shop.items());
        assertEquals(List.of(), shop.correct());
        assertFalse(Files.exists(leftByAKill));
    }

    @Test
    void shouldAgeDifferencesUntilTheyAreCleared() throws IOException {
        List.of(1, 2, 3, 4, 4).forEach(order -> shop.pay(order, order * 10L));
        shop.end("3,33", "4,40");
        shop.night();
        assertEquals(List.of("carried 1 only_ours 0.10/", "carried 1 only_ours 0.20/", "carried 1 only_ours 0.40/",
            "difference 1 amount_differs 0.30/0.33"), shop.items());
        shop.end("2,25");
        shop.end();
        assertEquals("waiting:4 done done", states(shop.night(), Step.DIFFERENCES));
        assertEquals(
            List.of("difference 3 amount_differs 0.20/0.25", "difference 3 amount_differs 0.30/0.33", "difference 3 only_ours 0.10/",
                "difference 3 only_ours 0.40/"),
            shop.items());
        final List<String> first = List.of(shop.open().get(0).get(0));
        assertRefused("is not the id of an open item", () -> shop.night(run -> run.clearing(List.of(first.get(0), "7"))));
        assertEquals("waiting:4 done done", states(shop.night(), Step.DIFFERENCES));
        shop.night(run -> run.clearing(first));
        for (final String name : List.of("night.conf", "nights/decisions.txt")) { // as an editor of Windows saves them
            shop.write(name, '\uFEFF' + Files.readString(shop.home.resolve(name)).replace("\n", " \r\n\r\n"));
        }
        assertEquals("waiting:3 done done", states(shop.night(run -> run.clearing(first)), Step.DIFFERENCES));
        assertEquals(List.of(-40L, 3L, 5L), shop.correct());
        shop.end();
        assertEquals("done done done done", states(shop.night(), Step.DIFFERENCES));
    }

    @Test
    void shouldEndARefundOfWeChatPayThatAnEarlierReleaseHasLeftPending() throws IOException {
        shop.refund(shop.pay(1, 200), 2, 30);
        shop.end("1,200", "2,-30,later");
        night(Outcome.DONE, "carried over: 1");
        Files.delete(shop.bill(0));
        shop.write("map.conf", "");
        shop.plan("channels.pay.format = wechat");
        shop.night();

        assertEquals(List.of(), shop.items());
    }

    @Test
    void shouldWaitForACaptureAndNotCorrectIt() throws IOException {
        final UUID hold = shop.send(shop.posting(Command.hold(), CHANNEL, MERCHANT, 70, 1).userData64(1));
        shop.send(shop.posting(Command.hold(), CHANNEL, MERCHANT, 80, 1).userData64(2).timeoutS(5));
        shop.end("1,70", "2,80");
        shop.end();
        shop.night();
        assertEquals(List.of(80L), shop.correct());
        shop.send(Command.capture(hold).id(1_000).userData64(1));
        shop.end();
        shop.night();
        assertEquals(List.of(), shop.items());
    }

    /** The oracle: once all is corrected, the channel's account has what all bills add up to, and only real faults were corrected. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldCorrectEachFaultOnceAndNothingElse() throws IOException {
        final long seed = Seeds.next(NightRunTest.class);
        final Random random = new Random(seed);
        final int days = Campaign.size(5, 25);
        final List<List<String>> bills = Stream.<List<String>>generate(ArrayList::new).limit(days + 2L).toList();
        final List<List<Runnable>> books = Stream.<List<Runnable>>generate(ArrayList::new).limit(days + 2L).toList();
        final List<Long> faults = new ArrayList<>();
        long billed = 0;
        for (int number = 1; number <= days * 30; number++) {
            final int order = number;
            final int day = random.nextInt(days);
            final int fate = random.nextInt(8);
            final long ours = fate == 0 ? 0 : 1 + random.nextInt(500);
            final long theirs = fate == 1 ? 0 : fate <= 2 ? 1 + random.nextInt(500) : ours;
            if (ours > 0) {
                books.get(day + random.nextInt(2)).add(() -> shop.pay(order, ours));
            }
            if (theirs > 0) {
                bills.get(day + random.nextInt(2)).add(order + "," + theirs);
            }
            faults.add(theirs - ours);
            billed += theirs;
        }
        final List<Long> corrected = new ArrayList<>();
        for (int day = 0; day < days + 2; day++) {
            books.get(day).forEach(Runnable::run);
            shop.end(bills.get(day).toArray(String[]::new));
            Files.deleteIfExists(shop.home.resolve("nights/" + day(random.nextInt(3 * days)) + "/pay.items.gz"));
            for (int runs = day == days + 1 ? 1 : random.nextInt(3); runs > 0; runs--) {
                assertEquals(Outcome.DONE, shop.night().outcome());
                corrected.addAll(shop.correct());
            }
        }
        assertEquals(faults.stream().filter(fault -> fault != 0).sorted().toList(), corrected.stream().sorted().toList());
        assertEquals(-billed, shop.ledger.balance(CHANNEL));
        shop.night();
        assertEquals(List.of(), shop.items());
    }

    @Test
    void shouldSettleNothingBeforeALateBillAndThenCatchUp() throws IOException {
        shop.plan(SETTLES);
        shop.pay(1, 100);
        shop.cut();
        shop.cut();
        shop.pay(2, 20);
        shop.end("2,20");
        assertEquals("waiting waiting waiting", states(night(Outcome.WAITING, "waits for"), Step.SETTLED));
        shop.bill(0, "1,100");
        assertEquals("done waiting:1 waiting:1", states(night(Outcome.WAITING, "bill-2020-01-07.csv.none"), Step.RECONCILED));
        shop.write("bill-2020-01-07.csv.none", "");
        assertEquals("done:1 done waiting", states(shop.night(run -> run.until(day(1))), Step.SETTLED));
        shop.night();
        assertEquals("waiting:1 done waiting:1", states(shop.night(), Step.PAID_OUT));
        assertEquals(120, shop.held());
        shop.answer(0, "paid");
        shop.answer(2, "rejected");
        shop.end();
        assertEquals("done:1 done done:1 waiting:1", states(shop.night(), Step.PAID_OUT));
        assertEquals(20, shop.held());
    }

    /** No plan pays the wallet, so nothing can be withheld from it. */
    @Test
    void shouldStopAboveTheLimitUntilAPersonAccepts() throws IOException {
        shop.plan(SETTLES);
        shop.account(WALLET);
        topUp(1, 2_000);
        shop.end("1,1000");
        night(Outcome.DONE, "settled");
        topUp(2, 5);
        shop.pay(9, 70);
        shop.end("2,6", "9,70");
        shop.end();
        assertEquals("done stopped waiting", states(night(Outcome.STOPPED, "add up to 10.01 CNY"), Step.SETTLED));
        final Settlement byHand = new Settlement(shop.client, Plan.read(shop.home.resolve("plan.conf")), SettleProgress.NONE);
        assertTrue(assertThrows(SettleException.class, () -> byHand.run(day(2))).getMessage().contains("the end-of-day run has stopped"));
        assertEquals(0, shop.held());

        assertEquals(Outcome.DONE, shop.night(run -> run.accepting(day(1))).outcome());
        topUp(3, 1_001);
        shop.end();
        assertEquals("done done:1 done stopped", states(night(Outcome.STOPPED, "carry-up-to"), Step.SETTLED));
        shop.end("3,1001");
        assertEquals("waiting:1 waiting:1 done done done", states(night(Outcome.DONE, "settled"), Step.DIFFERENCES));
        assertEquals(70, shop.held());
        shop.cut();
        assertEquals(Outcome.BAD_INPUT, shop.night(run -> run.accepting(day(5))).outcome());
    }

    @Test
    void shouldStayStoppedWhenTheNextBillSaysThatThePaymentHasFailed() throws IOException {
        shop.plan(SETTLES);
        shop.account(WALLET);
        topUp(1, 5_000);
        shop.pay(2, 5_000);
        shop.end("2,5000");
        night(Outcome.STOPPED, "carry-up-to");
        shop.end("1,5000,no");
        assertEquals("stopped waiting", states(night(Outcome.STOPPED, "--accept " + day(1)), Step.SETTLED));
        assertEquals(Outcome.STOPPED, shop.night(run -> run.accepting(day(0))).outcome());
        assertEquals(0, shop.held());
        shop.night(run -> run.accepting(day(1)));
        assertEquals(5_000, shop.held());
    }

    @Test
    void shouldCompareAgainWhenABillOrASettingIsMended() throws IOException {
        shop.plan(SETTLES);
        shop.account(WALLET);
        topUp(1, 5_000);
        shop.move(CHANNEL, WALLET, 3_000, 9);
        shop.move(WALLET, MERCHANT, 8_000, 1);
        shop.end("1,5x00");
        assertEquals("stopped:1", states(night(Outcome.BAD_INPUT, "bill-2020-01-06.csv: line 2"), Step.RECONCILED));
        shop.bill(0, "1,50");
        night(Outcome.STOPPED, "stop-above");
        shop.bill(0, "1,5000");
        night(Outcome.STOPPED, "carry-up-to");
        assertEquals(0, shop.held());
        shop.plan(SETTLES + "channels.pay.codes = [1]");
        night(Outcome.DONE, "compared again");
        Files.delete(shop.bill(0));
        assertEquals("done", states(shop.night(), Step.RECONCILED));
        assertEquals(8_000, shop.held());
    }

    @Test
    void shouldSettleNothingWithADamagedResult() throws IOException {
        shop.plan(SETTLES);
        shop.pay(1, 5_000);
        shop.end();
        shop.night();
        final Path file = shop.home.resolve("nights/2020-01-06/pay.items.gz");
        final byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 12));
        assertEquals("none", states(night(Outcome.BAD_INPUT, "is damaged"), Step.CARRIED));
        assertEquals(0, shop.held());
    }

    @Test
    void shouldGoOnAfterABadAnswerOfTheBank() throws IOException {
        shop.plan(SETTLES);
        shop.pay(1, 100);
        shop.end("1,100");
        shop.write("answers/download.part", "<");
        shop.answer(9, "paid");
        assertEquals("stopped:1", states(night(Outcome.STOPPED, "no such payout"), Step.PAID_OUT));
        shop.write("answers/9.csv", "something else");
        night(Outcome.BAD_INPUT, "9.csv");
        assertEquals(100, shop.held());
    }

    /** The bank pays a day before the books learn of it, or a day after. A deposit is booked a day late. */
    @Test
    void shouldProveTheBankWithPaymentsInTransit() throws IOException {
        shop.plan(SETTLES + PROVES);
        shop.pay(1, 900);
        shop.move(BANK, CHANNEL, 900, 20);
        shop.end("1,900");
        assertEquals("waiting:1", states(night(Outcome.DONE, "waits for"), Step.PROVED));
        shop.statement(0, "900");
        shop.pay(2, 70);
        shop.end("2,70");
        shop.statement(1, "-900 " + payout(0), "70");
        assertEquals("done waiting:1", states(night(Outcome.DONE, "0.70 CNY more"), Step.PROVED));
        shop.move(BANK, CHANNEL, 70, 20);
        shop.answer(0, "paid");
        shop.answer(1, "paid");
        assertEquals("done done", states(shop.night(), Step.PROVED));
        assertTrue(Files.readString(shop.home.resolve("nights/2020-01-07/proof-156.txt"))
            .matches("(?s).*transit +9.00 CNY.*later date +-0.70 CNY.*"));
        shop.end();
        shop.statement(2);
        shop.end();
        shop.end();
        shop.statement(4, "-70 20200107-C2909");
        assertEquals("done done done covered done", states(shop.night(), Step.PROVED));
    }

    @Test
    void shouldNotTakeAPayoutThatWasMadeTwiceForOneInTransit() throws IOException {
        shop.plan(SETTLES + PROVES);
        shop.pay(1, 900);
        shop.move(BANK, CHANNEL, 900, 20);
        shop.end("1,900");
        shop.statement(0, "900");
        shop.night();
        shop.end();
        shop.statement(1, "-900 " + payout(0), "-900 " + payout(0));
        assertEquals("done stopped:1", states(night(Outcome.STOPPED, "9.00 CNY less"), Step.PROVED));
        shop.end();
        shop.statement(2, "900 " + payout(0));
        night(Outcome.STOPPED, "have it twice");
        assertEquals(0, shop.held());
        shop.decide(payout(0), Decision.PAID);
        shop.end();
        shop.statement(3);
        assertEquals("done", night(Outcome.DONE, "bank of ledger 156: reconciled").note(day(3), Step.PROVED).state().text());
        assertEquals(List.of(0L, 0L), List.of(shop.held(), shop.ledger.balance(MERCHANT)));
    }

    @Test
    void shouldNotProveBooksThatOweMoreThanThereIs() throws IOException {
        shop.plan(PROVES);
        shop.pay(1, 900);
        shop.move(BANK, CHANNEL, 899, 20);
        shop.move(COSTS, CHANNEL, 1, 21);
        shop.end("1,900");
        final Path statement = shop.statement(0, "899");
        night(Outcome.STOPPED, "the customers own 0.01 CNY more");
        shop.end();
        Files.copy(statement, shop.home.resolve("camt-20200107.xml"));
        night(Outcome.BAD_INPUT, "closes on 2020-01-06, not on 2020-01-07");
        assertFalse(Files.exists(shop.home.resolve("nights/2020-01-06/proof-156.txt")));
    }

    @Test
    void shouldRefuseWhatIsWrongBeforeItBegins() throws IOException {
        shop.end();
        for (final String[] wrong : new String[][] {{"channels.pay.stop-abov = 1", "line 3: channels.pay.stop-abov: unknown setting"},
            {"channels.pay.stop-above = 10.50", "must be a whole number"}, {"channels.pay.bill = bill.csv", "with {date}"},
            {"channels.pay.format = wechat", "channels.pay.format: "}, {"channels.pay.ledger = 1", "ISO 4217"},
            {"channels.\"../x\" {}", "lowercase letters"}, {"first-date = 2020-02-30", "must be a date"},
            {"settlement.plans = [no.conf]", "no.conf"},
            {"settlement.answers = answers", "needs at least one file"},
            {PROVES + "banks.156.receivable-codes = [2001]", "has a code of the customers"}}) {
            shop.plan(wrong[0]);
            assertRefused(wrong[1], shop::night);
        }
        shop.plan("channels.pay.account = 77");
        night(Outcome.BAD_INPUT, "account 77 must be open in ledger 156");
        assertRefused("must be a closed book date", () -> shop.night(run -> run.until(day(1))));
        try (NightDirectory running = new NightDirectory(shop.home.resolve("nights"))) {
            assertTrue(assertThrows(IOException.class, shop::night).getMessage().contains("another end-of-day run is using"));
            Files.createDirectory(running.file(day(1).toString()));
        }
        assertRefused("which the node has not closed", shop::night);
    }

    private void topUp(final long order, final long amount) {
        shop.send(shop.posting(Command.transfer(), CHANNEL, WALLET, amount, 1).userData64(order));
    }

    private NightReport night(final Outcome outcome, final String words) throws IOException {
        final NightReport report = shop.night();
        assertEquals(outcome, report.outcome(), report::json);
        assertTrue(report.json().contains(words), report::json);
        return report;
    }

    private static void assertRefused(final String words, final Executable work) {
        final String message = assertThrows(BadInputException.class, work).getMessage();
        assertTrue(message.contains(words), message);
    }
}

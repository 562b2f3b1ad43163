package io.suanpan.backoffice.night;

import static io.suanpan.backoffice.night.Shop.CHANNEL;
import static io.suanpan.backoffice.night.Shop.MERCHANT;
import static io.suanpan.backoffice.night.Shop.PROVES;
import static io.suanpan.backoffice.night.Shop.SETTLES;
import static io.suanpan.backoffice.night.Shop.day;
import static io.suanpan.backoffice.night.Shop.states;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.client.Command;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.BadInputException;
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
        assertEquals("waiting:4", states(night(Outcome.DONE, "carried over: 4"), NightStep.CARRIED));
        assertEquals(List.of(), shop.correct());
        shop.pay(4, 400);
        final Path leftByAKill = shop.write("nights/work/sorted.txt", "");
        shop.end("1,100", "3,-30", "5,50");
        assertEquals("done done", states(night(Outcome.DONE, "arrived for earlier dates: 4"), NightStep.CARRIED));
        assertEquals(List.of(), shop.items());
        assertEquals(List.of(), shop.correct());
        assertFalse(Files.exists(leftByAKill));
    }

    @Test
    void shouldAgeDifferencesUntilTheyAreDecided() throws IOException {
        List.of(1, 2, 3, 4, 4).forEach(order -> shop.pay(order, order * 10L));
        shop.end("3,33", "4,40");
        shop.night();
        assertEquals(List.of("carried 1 only_ours 0.10/", "carried 1 only_ours 0.20/", "carried 1 only_ours 0.40/",
            "difference 1 amount_differs 0.30/0.33"), shop.items());
        shop.end("2,25");
        shop.end();
        assertEquals("stopped:4 done done", states(night(Outcome.STOPPED, "--as CHOICE"), NightStep.DIFFERENCES));
        assertEquals(
            List.of("difference 3 amount_differs 0.20/0.25", "difference 3 amount_differs 0.30/0.33", "difference 3 only_ours 0.10/",
                "difference 3 only_ours 0.40/"),
            shop.items());
        assertRefused("is not the id of an open break", () -> shop.breaks().decide("7", Breaks.Choice.US));
        shop.decideAll(Breaks.Choice.WAIT);
        shop.write("night.conf", '\uFEFF' + Files.readString(shop.home.resolve("night.conf")).replace("\n", " \r\n\r\n")); // as on Windows
        assertEquals("waiting:4 done done", states(night(Outcome.DONE, "open breaks: 4"), NightStep.DIFFERENCES));
        assertEquals(List.of(-40L, -10L, 3L, 5L), shop.correct());
        shop.end();
        assertEquals("done done done done", states(shop.night(), NightStep.DIFFERENCES));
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
    void shouldWaitForACaptureAndNotPayItsRowByTransfer() throws IOException {
        final UUID hold = shop.send(shop.posting(Command.hold(), CHANNEL, MERCHANT, 70, 1).userData64(1));
        shop.end("1,70");
        shop.end();
        shop.night();
        assertRefused("still pending", () -> shop.decideAll(Breaks.Choice.MERCHANT));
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
        for (int number = 1; number <= days * 10; number++) {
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
                final Outcome outcome = shop.night().outcome();
                final List<Long> amounts = shop.correct();
                assertEquals(amounts.isEmpty() ? Outcome.DONE : Outcome.STOPPED, outcome);
                corrected.addAll(amounts);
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
        night(Outcome.WAITING, "waits for");
        shop.bill(0, "1,100");
        assertEquals("done waiting:1 waiting:1", states(night(Outcome.WAITING, "bill-2020-01-07.csv.none"), NightStep.RECONCILED));
        assertEquals(0, shop.held(), "the newest date waits for its first bill");
        shop.write("bill-2020-01-07.csv.none", "");
        assertEquals("done done waiting", states(shop.night(run -> run.until(day(1))), NightStep.SETTLED));
        shop.night();
        assertEquals("done done waiting:1", states(shop.night(), NightStep.PAID_OUT));
        assertEquals(120, shop.held());
        shop.answer(2, "rejected");
        shop.end();
        assertEquals("done done done:1 waiting:1", states(shop.night(), NightStep.PAID_OUT));
        assertEquals(120, shop.held());
    }

    @Test
    void shouldDelayOnlyTheMoneyOfALateChannelAndThenAskForItsBill() throws IOException {
        shop.account(11_001);
        shop.plan(SETTLES + "channels.late = ${channels.pay} { account = 11001, bill = \"late-{date}.csv\" }");
        shop.pay(1, 700);
        shop.send(shop.posting(Command.transfer(), 11_001, MERCHANT, 9, 1).userData64(2));
        shop.end("1,700");
        night(Outcome.WAITING, "late-2020-01-06.csv");
        assertEquals(700, shop.held());
        for (int date = 1; date <= 4; date++) {
            shop.write("late-" + day(date) + ".csv.none", "");
            shop.end();
        }
        night(Outcome.STOPPED, "\"command\":\"suanpan night");
        shop.write("late-2020-01-06.csv", "no,amount,state\n2,9,ok\n");
        shop.write("late-" + day(5) + ".csv.none", "");
        shop.answer(0, "paid");
        shop.end();
        night(Outcome.DONE, "settled");
        assertEquals(9, shop.held());
    }

    @Test
    void shouldPayNothingOfAChannelThatThePlanLacks() throws IOException {
        shop.account(11_001);
        shop.plan(SETTLES);
        shop.pay(1, 100);
        shop.move(11_001, MERCHANT, 600, 1);
        shop.end("1,100");
        night(Outcome.STOPPED, "--confirm-source 11001");
        assertEquals(100, shop.held());
    }

    /** No limit stops confirmed money for a row in our favour, or for a loss whose account is known. */
    @Test
    void shouldStopNobodyForMoneyThatOnlyTheBillHasOrAWalletLacks() throws IOException {
        shop.plan(SETTLES);
        shop.account(WALLET);
        topUp(1, 5_000);
        shop.pay(2, 70);
        shop.end("2,70", "3,120000");
        night(Outcome.DONE, "carried over: 2");
        shop.pay(4, 30);
        shop.end("1,5000,no", "4,30");
        night(Outcome.STOPPED, "open breaks: 2");
        assertEquals(100, shop.held());
    }

    @Test
    void shouldStopAChannelAboveItsLimitUntilAPersonDecides() throws IOException {
        shop.plan(SETTLES);
        shop.pay(1, 5_000);
        shop.end("1,5000", "7,-1000");
        night(Outcome.DONE, "settled");
        shop.pay(2, 70);
        shop.end("2,70", "8,-1");
        night(Outcome.STOPPED, "confirms no money of " + day(1));
        assertEquals(5_000, shop.held());
        shop.decideAll(Breaks.Choice.US);
        night(Outcome.DONE, "settled");
        assertEquals(List.of(5_070L, -1_001L), List.of(shop.held(), shop.ledger.balance(Shop.SUSPENSE)));
    }

    @Test
    void shouldRefuseTheDirectoryOfAnotherPlanOrAccount() throws IOException {
        shop.account(11_001);
        shop.end();
        shop.night();
        final NightPlan other = NightPlan.read(Files.copy(shop.home.resolve("night.conf"), shop.home.resolve("pounds.conf")));
        assertRefused("belongs to the plan", () -> NightDirectory.open(other).close());
        shop.plan("channels.pay.account = 11001");
        assertRefused("pay has account 1001", shop::night);
    }

    @Test
    void shouldCompareAgainWhenABillOrASettingIsMended() throws IOException {
        shop.plan(SETTLES + "channels.pay.key = transfer_id");
        shop.pay(7, 5_000);
        shop.end("7,5x00");
        assertEquals("stopped:1", states(night(Outcome.BAD_INPUT, "bill-2020-01-06.csv: line 2"), NightStep.RECONCILED));
        shop.bill(0, "7,5000");
        night(Outcome.DONE, "carried over: 2");
        shop.plan(SETTLES);
        night(Outcome.DONE, "compared again");
        Files.delete(shop.bill(0));
        assertEquals(0, shop.held());
        shop.end();
        assertEquals("done done", states(shop.night(), NightStep.RECONCILED));
        assertEquals(5_000, shop.held());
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
        assertEquals("none", states(night(Outcome.BAD_INPUT, "is damaged"), NightStep.CARRIED));
        assertEquals(0, shop.held());
    }

    @Test
    void shouldGoOnAfterABadAnswerOfTheBank() throws IOException {
        shop.plan(SETTLES);
        shop.pay(1, 100);
        shop.end("1,100");
        shop.write("answers/download.part", "<");
        shop.answer(9, "paid");
        assertEquals("stopped:1", states(night(Outcome.STOPPED, "no such payout"), NightStep.PAID_OUT));
        shop.write("answers/9.csv", "something else");
        night(Outcome.BAD_INPUT, "9.csv");
        assertEquals(100, shop.held());
    }

    @Test
    void shouldRefuseWhatIsWrongBeforeItBegins() throws IOException {
        shop.end();
        for (final String[] wrong : new String[][] {{"channels.pay.stop-abov = 1", "line 3: channels.pay.stop-abov: unknown setting"},
            {"channels.pay.carry-up-to = 1", "is gone"}, {"channels.pay.book.disputes = true", "is gone"},
            {"channels.pay.stop-above = 10.50", "must be a whole number"}, {"channels.pay.bill = bill.csv", "with {date}"},
            {"channels.pay.format = wechat", "channels.pay.format: "}, {"channels.pay.ledger = 1", "ISO 4217"},
            {"channels.\"../x\" {}", "lowercase letters"}, {"first-date = 2020-02-30", "must be a date"},
            {"settlement.plans = [no.conf]", "no.conf"},
            {"settlement.answers = answers", "needs at least one file"},
            {PROVES + "banks.156.receivable-codes = [2001]", "has a code of the customers"}}) {
            shop.plan(wrong[0]);
            assertRefused(wrong[1], shop::night);
        }
        shop.plan(SETTLES);
        shop.terms("missing-bill = pay");
        assertRefused("has missing-bill = pay", shop::night);
        shop.plan("channels.pay.account = 77");
        night(Outcome.BAD_INPUT, "account 77 must be open in ledger 156");
        assertRefused("must be a closed book date", () -> shop.night(run -> run.until(day(1))));
        try (NightDirectory running = NightDirectory.open(NightPlan.read(shop.home.resolve("night.conf")))) {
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

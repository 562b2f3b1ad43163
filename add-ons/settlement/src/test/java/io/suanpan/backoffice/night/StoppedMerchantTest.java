package io.suanpan.backoffice.night;

import static io.suanpan.backoffice.night.Shop.BANK;
import static io.suanpan.backoffice.night.Shop.CHANNEL;
import static io.suanpan.backoffice.night.Shop.MARKET;
import static io.suanpan.backoffice.night.Shop.MERCHANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A merchant whose money cannot be confirmed has none available, stops nobody else, and is paid in full after the fix. */
class StoppedMerchantTest {
    private static final int PAYERS = 1_001;
    private static final String TASK = "cannot be confirmed: 1. The first is 12001: has money from too many sources";
    private static final String LATE = "terms.late.cycle = \"weekly friday\"\n";

    private Shop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, Shop.SETTLES);
        shop.terms(LATE);
        shop.end();
        shop.night();
        shop.account(CHANNEL + 10_000);
        shop.account(MARKET, Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
        for (long payer = 1; payer <= PAYERS; payer++) {
            shop.account(payer * 10_000 + 1003);
            shop.move(payer * 10_000 + 1003, MARKET, 1, 1);
        }
        shop.merchants(MARKET + ",Market,2,default,");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** After an upgrade, the first run can find all dates settled, or wait for a bill. No settlement then names the merchant. */
    @ParameterizedTest
    @ValueSource(longs = {0, 400, PAYERS})
    void shouldStopItsMoneyUntilTheCarryOverSucceeds(final long confirmedByHand) throws IOException {
        night(Outcome.STOPPED, TASK);
        assertEquals(0, available());
        assertTrue(shop.settlement().run(Shop.day(0)).task().contains(TASK));
        shop.send(shop.posting(Command.confirm(), BANK, MARKET, confirmedByHand, 10));
        shop.cut();
        night(Outcome.STOPPED, TASK);
        assertEquals(0, available());

        fix();
        shop.bill(1);
        night(Outcome.DONE, "");
        assertEquals(Map.of(MARKET, (long) PAYERS), shop.bankFile(1));
        shop.end();
        night(Outcome.DONE, "");
        assertEquals(Map.of(), shop.bankFile(2));
        assertEquals(0, shop.client.execute(Account.read(MARKET)).unconfirmed());
    }

    @Test
    void shouldStopNoOtherMerchantAndKeepItsClaims() throws IOException {
        shop.send(shop.posting(Command.transfer(), CHANNEL, MARKET, 300, 1).userData64(1));
        shop.send(shop.posting(Command.transfer(), CHANNEL, MARKET, 50, 1).userData64(2));
        shop.pay(3, 100);
        shop.move(BANK, MERCHANT, 9, 1);
        shop.end("1,200", "2,57", "3,130");
        assertTrue(night(Outcome.STOPPED, TASK).json().contains("--confirm-source 1002"));
        assertEquals(Map.of(MERCHANT, 100L), shop.bankFile(1));
        assertEquals(-100, available(), "a payout that comes back must not free what the break withholds");

        assertTrue(assertThrows(SettleException.class, () -> decide(7)).getMessage().contains(TASK));
        decide(30);
        fix();
        shop.end();
        shop.night();
        assertEquals(Map.of(MERCHANT, 30L, MARKET, PAYERS + 250L), shop.bankFile(2));
    }

    @Test
    void shouldStopHeldMoneyToo() throws IOException {
        final UUID withdrawal = shop.send(shop.posting(Command.hold(), MARKET, BANK, PAYERS, 20));
        night(Outcome.STOPPED, TASK);
        shop.send(Command.release(withdrawal).id(1_000_000));
        assertEquals(0, available());
    }

    /** An earlier run was killed just after the flag, and a withdrawal has the whole balance. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFinishACarryOverWhateverIsAvailable(final boolean isCaptured) throws IOException {
        fix();
        shop.move(CHANNEL + 10_000, MARKET, 600, 1);
        final UUID withdrawal = shop.send(shop.posting(Command.hold(), MARKET, BANK, PAYERS + 600, 20));
        shop.send(Checkpoint.flag(shop.client.execute(Account.read(MARKET))));
        if (isCaptured) {
            shop.send(Command.capture(withdrawal).id(1_000_000));
        }
        shop.end();
        night(Outcome.STOPPED, "--confirm-source 11001");
        assertEquals(600, shop.client.execute(Account.read(MARKET)).unconfirmed());
    }

    @Test
    void shouldStayStoppedWhileNoListHasIt() throws IOException {
        shop.move(CHANNEL + 10_000, MARKET, 600, 1);
        night(Outcome.STOPPED, TASK);
        shop.merchants();
        fix();
        shop.end();
        night(Outcome.STOPPED, "Put its row back");
        assertEquals(0, available());

        shop.merchants(MARKET + ",Market,2,default,");
        shop.end();
        shop.night();
        assertEquals(Map.of(MARKET, (long) PAYERS), shop.bankFile(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"6.22202E+15,default,", "2,unknown,", "2,default,\n12001,Again,3,default,"})
    void shouldCarryOverDespiteAFaultOfItsRow(final String cells) throws IOException {
        fix();
        shop.merchants(MARKET + ",Market," + cells);
        shop.night();
        assertEquals(PAYERS, shop.client.execute(Account.read(MARKET)).unconfirmed());
    }

    @Test
    void shouldNameItOnADateThatIsNotItsPayday() throws IOException {
        shop.merchants(MARKET + ",Market,2,late,");
        shop.end();
        night(Outcome.STOPPED, TASK);
        assertEquals(Shop.day(1), shop.settled());
    }

    @Test
    void shouldPayTheSumsThatOneChainHasNoRoomForWithTheNextDate() throws IOException {
        fix();
        shop.merchants(MARKET + ",Market,2,late,");
        shop.night();
        for (int day = 1; day <= 3; day++) {
            for (long source = 1; source <= 400; source++) {
                if (day == 1) {
                    shop.account(source * 10_000 + 1004);
                }
                shop.move(source * 10_000 + 1004, MARKET, 1, 1);
            }
            shop.end();
        }
        Sources.change(new Books(shop.client), 156, Shop.day(4), old -> LongStream.rangeClosed(1, 400)
            .mapToObj(source -> new Sources.Range(source * 10_000 + 1004, LocalDate.EPOCH, Shop.day(4), LocalDate.EPOCH))
            .reduce(old, Sources::with, (_, last) -> last));
        shop.end();
        shop.night();
        assertEquals(PAYERS + 1_200, shop.bankFile(3).get(MARKET) + shop.bankFile(4).getOrDefault(MARKET, 0L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"12OO1,Market,2,late,", "\"12001,Market,2,late,\n5,Other\",3,late,"})
    void shouldConfirmNothingOfAnAccountThatAListCanHide(final String row) throws IOException {
        fix();
        shop.merchants(MARKET + ",Market,2,late,");
        shop.night();
        shop.merchants(row);
        shop.end();
        assertTrue(shop.night().json().contains("it can belong to a list that is not valid"));
        assertEquals(0, available());
    }

    @Test
    void shouldStopAnAccountWithAClaimWhileItsListCannotBeRead() throws IOException {
        shop.terms(LATE + "sources-without-bills = [1003], terms.default.minimum = 5000");
        shop.send(shop.posting(Command.transfer(), CHANNEL, MARKET, 600, 1).userData64(1));
        shop.end("1,600");
        night(Outcome.DONE, "");
        assertEquals(PAYERS + 600, available());
        shop.merchants("\"12001,Market,2,default,\n5,Other\",3,late,");
        shop.bill(1, "1,600,no");
        night(Outcome.BAD_INPUT, "withheld: 6.00");
        assertTrue(available() <= 0);

        shop.merchants(MARKET + ",Market,2,default,");
        shop.night();
        assertEquals(PAYERS, available());
    }

    /** An earlier release has withheld the money, but has given no flag. */
    @ParameterizedTest
    @ValueSource(strings = {"12OO1,Market,2,late,", "\"12001,Market,2,late,\n5,Other\",3,late,"})
    void shouldStopAnAccountWithAClaimThatAListHasAlwaysHidden(final String row) throws IOException {
        fix();
        shop.merchants(row);
        Sources.change(new Books(shop.client), 156, Shop.day(1), old -> old.with(_ -> false, List.of(
            new Claim(MARKET, 600, Claim.Cause.CHARGEBACK, Shop.day(0), new UUID(0, 1), 1003, new UUID(0, 2), 600, Shop.day(0)))));
        final String report = shop.night().json();
        assertTrue(report.contains("it can belong to a list that is not valid"), report);
        assertTrue(available() <= 0);
        shop.merchants(MARKET + ",Market,2,default,");
        shop.end();
        shop.night();
        assertEquals(Map.of(MARKET, PAYERS - 600L), shop.bankFile(1));
    }

    @Test
    void shouldPayWithoutABillOnlyIfTheEndOfDayRunHasLookedForIt() throws IOException {
        shop.merchants();
        shop.pay(1, 600);
        shop.cut();
        shop.terms("missing-bill = pay");
        assertTrue(assertThrows(BadInputException.class, () -> shop.settlement().run(Shop.day(1))).getMessage().contains("missing-bill"));
        assertThrows(BadInputException.class, () -> shop.settlement().dryRun(Shop.day(1)));
        shop.terms("");
        night(Outcome.WAITING, "");
        shop.terms("missing-bill = pay");
        assertEquals(600, shop.settlement().run(Shop.day(1)).total());
    }

    private void fix() throws IOException {
        shop.terms(LATE + "sources-without-bills = [1003]");
    }

    private void decide(final long owed) throws IOException {
        shop.breaks().decide(shop.breaks().list().stream().filter(each -> each.owed() == owed).findFirst().orElseThrow().id().toString(),
            Breaks.Choice.MERCHANT);
    }

    private long available() {
        return shop.client.execute(Account.read(MARKET)).available().orElseThrow();
    }

    private NightReport night(final Outcome outcome, final String words) throws IOException {
        final NightReport report = shop.night();
        assertEquals(outcome, report.outcome(), report::json);
        assertTrue(report.json().contains(words), report::json);
        return report;
    }
}

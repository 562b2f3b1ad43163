package io.suanpan.backoffice.night;

import static io.suanpan.backoffice.night.Shop.CHANNEL;
import static io.suanpan.backoffice.night.Shop.MARKET;
import static io.suanpan.backoffice.night.Shop.MERCHANT;
import static io.suanpan.backoffice.night.Shop.WALLET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Statement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake in a bill, a list or a decision frees no money. */
class KeptMoneyTest {
    private Shop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, Shop.SETTLES);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource({"no, 2100", "ok, 2900"})
    void shouldKeepUnpaidMoneyWhileItsCorrectedBillCannotBeRead(final String state, final long paid) throws IOException {
        shop.terms("terms.default.minimum = 1000");
        shop.pay(1, 800);
        shop.end("1,800");
        shop.night();
        shop.pay(2, 100);
        shop.end("2,100");
        shop.night();
        shop.bill(0, "1,800,unknown");
        for (int day = 2; day <= 3; day++) {
            shop.move(WALLET, MERCHANT, 1_000, 1);
            shop.end();
            assertNotEquals(Outcome.DONE, shop.night().outcome());
        }
        assertEquals(Map.of(MERCHANT, 1_000L), shop.bankFile(2));
        shop.bill(0, "1,800," + state);
        shop.terms("");
        shop.end();
        shop.night();
        assertEquals(paid, shop.held());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheMoneyOfAPausedMerchantWhoseRowIsMissing(final boolean isOpenedWithFlag) throws IOException {
        shop.account(MARKET, isOpenedWithFlag ? Flag.NEEDS_CONFIRMATION : Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
        shop.terms("terms.slow.cycle = paused");
        shop.merchants(MARKET + ",Market,2,slow,");
        shop.send(shop.posting(Command.transfer(), CHANNEL, MARKET, 600, 1).userData64(1));
        shop.end("1,600");
        shop.night();
        shop.merchants();
        shop.end();
        assertEquals(Outcome.STOPPED, shop.night().outcome());
        assertEquals(600, shop.client.execute(Account.read(MARKET)).unconfirmed());
    }

    /** An earlier release has stored only the date up to which it had reconciled a channel. */
    @Test
    void shouldKeepSalesFromBeforeTheFirstBill() throws IOException {
        shop.plan(Shop.SETTLES + "channels.pay.first-date = " + Shop.day(1));
        shop.pay(1, 900);
        shop.cut();
        shop.pay(2, 100);
        shop.end("2,100");
        Sources.change(new Books(shop.client), 156, Shop.day(2),
            old -> old.with(new Sources.Range(CHANNEL, LocalDate.EPOCH.plusDays(1), Shop.day(2), Shop.day(2))));
        assertTrue(shop.settlement().run(Shop.day(1)).waits());
        assertTrue(shop.night().json().contains("--confirm-source " + CHANNEL));
        assertEquals(100, shop.held());
    }

    /** An earlier release has paid 300, and then carried 900 forward. It needed no bill for either. */
    @ParameterizedTest
    @ValueSource(longs = {WALLET, 11_001})
    void shouldKeepWhatWasCarriedForwardFromAnUnknownChannel(final long source) throws IOException {
        shop.account(11_001);
        shop.move(source, MERCHANT, 300, 1);
        shop.send(Command.capture(settleAsBefore(-3, 300, 300)).id(1_000_000));
        shop.move(source, MERCHANT, 500, 1);
        settleAsBefore(-2, 500, 0);
        shop.move(source, MERCHANT, 400, 1);
        settleAsBefore(-1, 900, 0);
        shop.pay(1, 100);
        shop.end("1,100");
        assertEquals(source == WALLET ? Outcome.DONE : Outcome.STOPPED, shop.night().outcome());
        assertEquals(Map.of(MERCHANT, source == WALLET ? 1_000L : 100L), shop.bankFile(0));
        assertEquals(source == WALLET ? 0 : 900, shop.client.execute(Account.read(MERCHANT)).unconfirmed());
    }

    @Test
    void shouldKeepUnpaidMoneyInDoubtBesideANewClaim() throws IOException {
        shop.terms("terms.default.minimum = 1000");
        shop.pay(1, 800);
        shop.end("1,800");
        shop.night();
        shop.bill(0, "1,800,unknown");
        Sources.change(new Books(shop.client), 156, Shop.day(1), old -> old.with(_ -> false, List.of(
            new Claim(MERCHANT, 300, Claim.Cause.CHARGEBACK, Shop.day(0), new UUID(0, 1), 1003, new UUID(0, 2), 300, Shop.day(0)))));
        for (int day = 1; day <= 3; day++) {
            shop.move(WALLET, MERCHANT, 2_000, 1);
            shop.end();
            shop.night();
        }
        assertEquals(List.of(1_700L, 2_000L), List.of(shop.bankFile(1).get(MERCHANT), shop.bankFile(2).get(MERCHANT)));
    }

    @ParameterizedTest
    @EnumSource(names = {"PAID", "REJECTED", "RETURNED"})
    void shouldRefuseToDecideAPayoutOfAFileThatCanStillBeSent(final Decision decision) throws IOException {
        shop.pay(1, 600);
        shop.end("1,600");
        shop.night();
        assertTrue(assertThrows(SettleException.class, () -> shop.decide(Shop.payout(0), decision)).getMessage().contains("Move it away"));
        assertEquals(600, shop.held());
        Files.delete(shop.home.resolve("out/payouts-" + Shop.day(0) + ".csv"));
        shop.decide(Shop.payout(0), Decision.REJECTED);
        assertEquals(0, shop.held());
    }

    /** Writes the record of a settlement, without the flag. */
    private UUID settleAsBefore(final int day, final long due, final long payout) {
        final long nextNs = shop.client.execute(Statement.of(MERCHANT).newestFirst().limit(1)).rows().getFirst().timestampNs() + 1;
        return shop.send(new PayoutRecord(2909, nextNs, due, 0, false).writeTo(payout == 0
            ? shop.posting(Command.transfer(), 2909, MERCHANT, 0, 11)
            : shop.posting(Command.hold(), MERCHANT, Shop.BANK, payout, 11)).id(SettlementStep.PAYOUT.id(Shop.day(day), MERCHANT)));
    }
}

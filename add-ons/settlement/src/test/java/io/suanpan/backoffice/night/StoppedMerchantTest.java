package io.suanpan.backoffice.night;

import static io.suanpan.backoffice.night.Shop.BANK;
import static io.suanpan.backoffice.night.Shop.CHANNEL;
import static io.suanpan.backoffice.night.Shop.MARKET;
import static io.suanpan.backoffice.night.Shop.MERCHANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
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

    private Shop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, Shop.SETTLES);
        shop.end();
        shop.night();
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
        assertEquals(0, available());

        assertTrue(assertThrows(SettleException.class, () -> decide(7)).getMessage().contains(TASK));
        decide(30);
        fix();
        shop.end();
        shop.night();
        assertEquals(Map.of(MERCHANT, 30L, MARKET, PAYERS + 250L), shop.bankFile(2));
    }

    private void fix() throws IOException {
        shop.terms("sources-without-bills = [1003]");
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

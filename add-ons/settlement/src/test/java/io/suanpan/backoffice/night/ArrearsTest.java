package io.suanpan.backoffice.night;

import static io.suanpan.backoffice.night.Shop.CHANNEL;
import static io.suanpan.backoffice.night.Shop.MARKET;
import static io.suanpan.backoffice.night.Shop.MERCHANT;
import static io.suanpan.backoffice.night.Shop.WALLET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Money that has missed its payday is paid with the first date after its cause has ended, and needs nobody from then on. */
class ArrearsTest {
    /** The settlement of day 0 is its payday. */
    private static final String WEEKLY = "terms.late.cycle = \"weekly tuesday\"\n";
    private static final String ROW = MARKET + ",Market,2,late,";

    private Shop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, Shop.SETTLES);
        shop.terms(WEEKLY);
        shop.account(MARKET);
        shop.merchants(ROW);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mistyped account | 12OO1,Market,2,late, |                                  | 1
        for three dates  | 12OO1,Market,2,late, |                                  | 3
        missing row      | ''                   |                                  | 2
        wrong holiday    | 12001,Market,2,late, | calendar.holidays = [2020-01-07] | 1
        first run later  |                      |                                  | 2
        """)
    void shouldPayWhatItsPaydayHasLeftOut(final String cause, final String row, final String setting, final int dates) throws IOException {
        shop.terms(WEEKLY + "missing-bill = pay\n" + Objects.toString(setting, ""));
        shop.move(WALLET, MARKET, 600, 1);
        for (int day = 0; day < dates; day++) {
            shop.cut();
            if (row != null) {
                shop.merchants(row);
                assertEquals(0, shop.settlement().run(Shop.day(day)).total());
            }
        }
        shop.terms(WEEKLY + "missing-bill = pay");
        shop.merchants(ROW);
        for (int day = dates; day <= dates + 1; day++) {
            shop.move(WALLET, MARKET, 70, 1);
            shop.cut();
            shop.settlement().run(Shop.day(day));
            assertEquals(day == dates ? Map.of(MARKET, 600L) : Map.of(), shop.bankFile(day), cause);
        }
    }

    @Test
    void shouldNameAPlanThatHasTheControlAccountOfAnother() throws IOException {
        shop.end();
        shop.night();
        shop.terms(WEEKLY + "output = second");
        assertNull(shop.settlement().run(Shop.day(0)).task(), "the same plan on another machine");
        shop.merchants();
        assertTrue(shop.settlement().run(Shop.day(0)).task().contains("a control-account of its own"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayTheMoneyOfALateBillAfterAMoveToAnotherPlan(final boolean isPlanNew) throws IOException {
        shop.account(12_909);
        shop.account(22_001);
        shop.write("second.conf", "ledger = 156, bank-account = 1002, control-account = 12909, merchants = second.csv, output = second\n"
            + "terms.default.cycle = \"weekly tuesday\", calendar.weekend = []");
        shop.write("second.csv", "account,name,bank_account\n22001,Cafe,3\n");
        final String both = "settlement.plans = [plan.conf, second.conf]";
        shop.plan(isPlanNew ? Shop.SETTLES : both);
        shop.send(shop.posting(Command.transfer(), CHANNEL, MARKET, 600, 1).userData64(1));
        shop.cut();
        shop.cut();
        shop.night();
        assertEquals(Shop.day(0), shop.settled());
        shop.plan(both);
        shop.merchants();
        shop.write("second.csv", "account,name,bank_account\n22001,Cafe,3\n" + MARKET + ",Market,2\n");
        shop.bill(0, "1,600");
        shop.bill(1);
        shop.night();
        assertEquals(600, shop.client.execute(Account.read(MARKET)).debitsPending());
    }

    @Test
    void shouldNeedNobodyOnceASourceNeedsNoBills() throws IOException {
        shop.account(1003);
        shop.move(1003, MERCHANT, 600, 1);
        shop.end();
        assertEquals(Outcome.STOPPED, shop.night().outcome());
        shop.terms(WEEKLY + "sources-without-bills = [1003]");
        final NightReport report = shop.night();
        assertEquals(Outcome.DONE, report.outcome(), report::json);
        shop.end();
        shop.night();
        assertEquals(Map.of(MERCHANT, 600L), shop.bankFile(1));
    }
}

package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.PayoutBooks;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run is killed after it has reserved 700 and 50. Then something changes, and the next run writes the bank file. */
class ResumedNightTest {
    private static final long OTHER = 12_001;

    private Shop shop;

    @BeforeEach
    void kill(@TempDir final Path home) throws IOException {
        shop = new Shop(home, "");
        shop.sellByOrders("");
        shop.account(OTHER);
        shop.merchants(OTHER + ",Other,002,default,");
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, OTHER, 700));
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 50));
        shop.orderBill(0, "P,A,,700", "P,B,,50");
        shop.cut();
        shop.killedNight();
        assertEquals(List.of(750L, Map.of()), List.of(shop.held(), shop.bankFile(0)));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldNotPayABankAccountThatNobodyHasConfirmed() throws IOException {
        shop.merchants(OTHER + ",Other,777,default,");
        shop.settlement().takingChangedPlan().run(Shop.day(0));

        assertEquals(List.of(50L, Map.of(Shop.MERCHANT, 50L)), List.of(shop.held(), shop.bankFile(0)));
        assertTrue(shop.night().json().contains("--confirm-payee " + OTHER));
        shop.settlement().confirmPayee(OTHER, "777");
        assertEquals(Map.of(OTHER, 700L), nextDay());
    }

    @Test
    void shouldNotShowAWithdrawnPayoutAsRejected() throws IOException {
        shop.merchants(OTHER + ",Other,777,default,");
        shop.settlement().takingChangedPlan().run(Shop.day(0));
        final PayoutNumber inFile = new PayoutNumber(Shop.day(0), Shop.MERCHANT, false);
        shop.send(Command.release(inFile.holdId()).id(UUID.randomUUID()));

        final PayoutBooks books = new PayoutBooks(new Books(shop.client), null);
        assertTrue(books.show(new PayoutNumber(Shop.day(0), OTHER, false)).contains("\"given_back_because\":\"withdrawn\""));
        assertTrue(books.show(inFile).contains("\"given_back_because\":\"released\""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        P,A,,7              |   7
        P,A,,700 C,A,D,-300 | 400
        P,A,,700 R,A,R,-300 | 400
        """)
    void shouldNotPayWhatAReplacedBillDenies(final String rows, final long confirmed) throws IOException {
        shop.orderBill(0, (rows + " P,B,,50").split(" "));
        assertTrue(shop.night().json().contains("not in the bank file: 1"));
        assertEquals(List.of(50L, Map.of(Shop.MERCHANT, 50L)), List.of(shop.held(), shop.bankFile(0)));

        shop.write("answers/all.csv", "payout_id,status\n20200106-C2909,paid\n");
        assertEquals(Map.of(OTHER, confirmed), nextDay());
        assertEquals(confirmed, shop.held());
    }

    @Test
    void shouldNotPayADateWhoseBillIsInDoubt() throws IOException {
        shop.orderBill(0, "P,A,,seven");
        assertEquals(NightReport.Outcome.BAD_INPUT, shop.night().outcome());
        assertEquals(List.of(0L, Map.of()), List.of(shop.held(), shop.bankFile(0)));

        shop.orderBill(0, "P,A,,700", "P,B,,50");
        assertEquals(Map.of(OTHER, 700L, Shop.MERCHANT, 50L), nextDay());
    }

    /** Without the kill, the refund would have come after the bank file. */
    @Test
    void shouldPayOnTimeAlthoughTheMerchantHasRefundedSince() throws IOException {
        shop.send(OrderCommand.pay("C", Shop.CHANNEL, OTHER, 100));
        shop.send(OrderCommand.refund("A", "R").amount(30));

        assertEquals(NightReport.Outcome.DONE, shop.night().outcome());
        assertEquals(Map.of(OTHER, 700L, Shop.MERCHANT, 50L), shop.bankFile(0));
    }

    /** The slow process has seen the bill in doubt, and the other one has ended the run before that. */
    @Test
    void shouldReleaseNoPayoutThatABankFileHas() throws IOException {
        final Books books = new Books(shop.client);
        final SettlementPlan plan = SettlementPlan.read(shop.home.resolve("plan.conf"));
        final Runs slow = new Runs(books, plan.controlAccount());
        shop.night();
        final Runs later = slow.withdraw(plan, slow.last(), new long[] {OTHER});
        later.releaseWithdrawn(later.last());

        assertEquals(List.of(750L, 2), List.of(shop.held(), shop.bankFile(0).size()));
    }

    private Map<Long, Long> nextDay() throws IOException {
        shop.orderBill(1);
        shop.cut();
        shop.night();
        return shop.bankFile(1);
    }
}

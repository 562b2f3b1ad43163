package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.client.Account;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bills that are lost or replaced after a run has booked their rows. */
class ChangedBillsTest {
    private Shop shop;
    private int today;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, "");
        shop.sellByOrders("");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** A late run books the row on a later date than the next. */
    @ParameterizedTest
    @CsvSource({"C, 0", "R, 0", "C, 1"})
    void shouldFindNoBreakInWhatItHasBookedFromABillBeforeTheFirstDate(final String kind, final int daysLate) throws IOException {
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 700));
        day("P,A,,700", kind + ",A,S,-300");
        for (int i = 0; i < daysLate; i++) {
            day();
        }
        shop.night();
        day();
        FileTree.delete(shop.home.resolve("nights"));
        shop.sellByOrders("first-date = " + Shop.day(1));
        day();
        shop.night();

        assertEquals(List.of(), shop.breaks().list());
    }

    @Test
    void shouldNotOffsetAWithheldSaleByARefundThatTheMerchantHasBack() throws IOException {
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 1_000));
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 600));
        day("P,A,,1000");
        shop.night();
        shop.send(OrderCommand.refund("B", "R").amount(200).byChannel());
        day("R,B,R,-20");
        shop.night();
        final Break refund = shop.breaks().list().stream().filter(each -> each.owed() == 180).findAny().orElseThrow();
        shop.breaks().decide(refund.id().toString(), Breaks.Choice.MERCHANT);
        shop.orderBill(1);
        day();
        shop.night();

        assertEquals(List.of(1_000L, 580L), List.of(shop.held(), shop.client.execute(Account.read(Shop.MERCHANT)).unconfirmed()));
    }

    private void day(final String... rows) throws IOException {
        shop.orderBill(today++, rows);
        shop.cut();
    }
}

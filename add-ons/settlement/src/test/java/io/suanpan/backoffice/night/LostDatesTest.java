package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore loses settlements whose files the bank has paid, and the repeated ones come out differently. */
class LostDatesTest {
    private static final long OTHER = 12_001;

    private final List<Runnable> lost = new ArrayList<>();
    private RestorableLedger ledger;
    private Shop shop;
    private int today;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        ledger = new RestorableLedger();
        shop = new Shop(home, "", ledger.client);
        shop.sellByOrders("");
        shop.account(OTHER, Flag.DEBITS_MUST_NOT_EXCEED_CREDITS, Flag.NEEDS_CONFIRMATION);
        shop.merchants(OTHER + ",Other,002,default,");
        ledger.backUp();
        shop.client = ledger.client;
    }

    @AfterEach
    void close() {
        shop.close();
        ledger.close();
    }

    /** The first date now pays all, so the ledger has no payout for the second. */
    @Test
    void shouldWriteNoBankFileUntilTheLedgerHasEachLostPayout() throws IOException {
        sell("A", OTHER, 100);
        sell("B", OTHER, 500);
        day("P,A,,100");
        day("P,B,,500");
        shop.orderBill(0, "P,A,,100", "P,B,,500");
        shop.orderBill(1);
        final List<Path> files = restore(1);
        shop.decide("20200106-" + OTHER, Decision.REJECTED);
        shop.send(OrderCommand.pay("lost-0", OTHER, Shop.BANK, 100).code(11).byChannel());

        final NightReport report = day();
        assertEquals(Map.of(), shop.bankFile(2));
        assertTrue(report.outcome() == NightReport.Outcome.STOPPED && report.json().contains("--confirm-restore FILE"), report::json);
        assertRefused("account " + OTHER + ": the files have paid it 5.00 CNY more", files);
        assertRefused("no payout of 2020-01-07", files.subList(0, 1));

        shop.send(OrderCommand.pay("lost-1", OTHER, Shop.BANK, 500).code(11).byChannel());
        shop.settlement().confirmRestore(files);
        sell("C", OTHER, 7);
        assertEquals(NightReport.Outcome.DONE, day("P,C,,7").outcome());
        assertEquals(List.of(Map.of(), Map.of(OTHER, 7L)), List.of(shop.bankFile(2), shop.bankFile(3)));
    }

    @Test
    void shouldPayWhatOnlyTheRepeatedDateHasReserved() throws IOException {
        sell("A", Shop.MERCHANT, 100);
        sell("B", OTHER, 500);
        day("P,A,,100");
        shop.orderBill(0, "P,A,,100", "P,B,,500");
        final List<Path> files = restore(0);

        assertEquals(NightReport.Outcome.STOPPED, shop.night().outcome());
        assertRefused("20200106-" + OTHER + ": is 5.00 CNY in the ledger, and in no file", files);
        shop.decide("20200106-" + OTHER, Decision.REJECTED);
        shop.settlement().confirmRestore(files);
        day();
        assertEquals(Map.of(OTHER, 500L), shop.bankFile(1));
    }

    /** The ledger declines the withdrawal. The operator books it at once, as the manual says, or only when the task reminds of it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCountAWithdrawalWhoseConfirmationIsLost(final boolean isBookedAtOnce) throws IOException {
        shop.terms("terms.default.minimum = 1000");
        sell("A", OTHER, 700);
        sell("B", Shop.MERCHANT, 2_000);
        day("P,A,,700", "P,B,,2000");
        final Command withdrawal = shop.posting(Command.transfer(), OTHER, Shop.BANK, 700, 4);
        shop.send(withdrawal);
        lost.add(() -> assertEquals(Reason.EXCEEDS_CREDITS, shop.client.execute(withdrawal).reason()));
        final Runnable fact = () -> shop.send(OrderCommand.pay("withdrawal", OTHER, Shop.BANK, 700).code(4).byChannel());
        if (isBookedAtOnce) {
            lost.add(fact);
        }
        final List<Path> files = restore(0);
        sell("C", OTHER, 1_000);

        assertTrue(day("P,C,,1000").json().contains("each withdrawal that the ledger has declined"));
        assertEquals(Map.of(), shop.bankFile(1));
        if (!isBookedAtOnce) {
            fact.run();
        }
        shop.settlement().confirmRestore(files);
        shop.night();
        assertEquals(Map.of(OTHER, 1_000L), shop.bankFile(1));
    }

    private void sell(final String number, final long merchant, final long amount) {
        lost.add(() -> shop.send(OrderCommand.pay(number, Shop.CHANNEL, merchant, amount)));
        lost.getLast().run();
    }

    private NightReport day(final String... rows) throws IOException {
        shop.orderBill(today++, rows);
        shop.cut();
        final LocalDate next = Shop.day(today);
        lost.add(() -> shop.send(Command.dayCut(next)));
        return shop.night();
    }

    /** Repeats the dates up to one, and returns the files that the bank has got. */
    private List<Path> restore(final int sent) throws IOException {
        ledger.restore();
        shop.client = ledger.client;
        lost.forEach(Runnable::run);
        final Path bank = Files.move(shop.home.resolve("out"), shop.home.resolve("bank"));
        FileTree.delete(shop.home.resolve("nights"));
        shop.settlement().afterRestore(Shop.day(sent));
        shop.night();
        return IntStream.rangeClosed(0, sent).mapToObj(day -> bank.resolve("payouts-" + Shop.day(day) + ".csv")).toList();
    }

    private void assertRefused(final String words, final List<Path> files) {
        final String message = assertThrows(SettleException.class, () -> shop.settlement().confirmRestore(files)).getMessage();
        assertTrue(message.contains(words), message);
    }
}

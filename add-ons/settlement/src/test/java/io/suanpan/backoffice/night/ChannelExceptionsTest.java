package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Payment;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileTree;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nights that need a person although no row differs. The state {@code stopped} of a step rings an alert. */
class ChannelExceptionsTest {
    private static final String BY_REFERENCE = "channels.pay.key = user_data_128\n";

    private Shop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, BY_REFERENCE);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldDoubtABillWithoutTotalsUntilItIsAcceptedPackedOrIgnored() throws IOException {
        shop.plan(Shop.SETTLES + "channels.pay.ignore = []");
        shop.pay(1, 100);
        shop.end("1,100");
        shop.end();
        shop.end();
        final NightReport first = shop.night();
        assertEquals(List.of(NightReport.Outcome.STOPPED, 0L), List.of(first.outcome(), shop.held()));
        assertEquals(1, first.json().split("\"command\"", -1).length - 1, "the question of each night is asked once");
        assertTrue(first.json().contains("add no-totals to channels.pay.ignore"), first::json);
        assertEquals("stopped:1 stopped:1 stopped:1", differences());
        final String id = shop.breaks().list().getFirst().id().toString();
        assertThrows(BadInputException.class, () -> shop.breaks().decide(id, Breaks.Choice.MERCHANT));
        shop.breaks().decide(id, Breaks.Choice.US);
        FileTree.delete(shop.home.resolve("nights"));
        final Path bill = shop.bill(2);
        final byte[] text = Files.readAllBytes(bill);
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(bill))) {
            packed.write(text);
        }
        assertEquals("done stopped:1 done", differences());
        shop.plan(Shop.SETTLES);
        assertEquals(List.of("done done done", 100L), List.of(differences(), shop.held()));
        shop.plan("channels.pay.ignore = [totals]");
        assertThrows(BadInputException.class, shop::night);
    }

    @Test
    void shouldDoubtFeesInAnotherCurrency() throws IOException {
        shop.write("map.conf", "columns { merchant-no = no, amount = amount, fee = fee, fee-currency = in }");
        shop.write("bill-" + Shop.day(0) + ".csv", "no,amount,fee,in\nA,1.00,0.01,USD\n");
        pay(Command.transfer(), "A");
        shop.cut();
        assertEquals("stopped:1", differences());
        shop.plan(BY_REFERENCE + "channels.pay.ignore = [no-totals, foreign-fees]");
        assertEquals("done", differences());
    }

    @Test
    void shouldDoubtAReferenceThatTwoBillsConfirmUntilOnePaymentIsGivenBack() throws IOException {
        pay(Command.transfer(), "A");
        shop.end("A,100");
        final UUID second = pay(Command.transfer(), "A");
        shop.end("A,100");
        assertEquals("done stopped:1", differences());
        shop.refund(second, 1, 99);
        assertEquals("done stopped:1", differences());
        shop.refund(second, 2, 1);
        assertEquals("done done", differences());
    }

    @Test
    void shouldFindRepeatsAmongHoldsLegsAndOrders() throws IOException {
        shop.send(Command.capture(pay(Command.hold(), "hold")).id(900));
        shop.send(Command.capture(pay(Command.hold(), "hold")).id(901));
        shop.send(Payment.of(leg(), leg()).id(902).reference("legs"));
        shop.send(Payment.of(leg(), leg()).id(903).reference("legs"));
        shop.send(OrderCommand.pay("order", Shop.CHANNEL, Shop.MERCHANT, 100).code(1));
        pay(Command.transfer(), "order");
        shop.send(leg().reference("derived id"));
        pay(Command.transfer(), "derived id");
        shop.end();
        assertEquals(List.of("hold", "legs", "order", "derived id"), repeats());
        shop.plan(BY_REFERENCE + "channels.pay.ignore = [no-totals, repeats]");
        assertEquals(List.of(), repeats());
    }

    @Test
    void shouldNotDoubtWhatSharesAReferenceByRight() throws IOException {
        shop.send(Payment.of(leg(), leg()).id(900).reference("legs"));
        shop.send(Command.setRule("fee", Fee.to(Shop.MERCHANT, 1).fixed(5).onTop()));
        pay(Command.pay("fee"), "fee");
        final UUID hold = pay(Command.hold(), "captures");
        shop.send(Command.capture(hold).id(901).amount(40).notFinal().reference("captures"));
        shop.send(Command.capture(hold).id(902).reference("captures"));
        shop.send(Command.release(pay(Command.hold(), "released")).id(903));
        shop.send(Command.reverse(pay(Command.transfer(), "reversed")).id(904).reference("reversed"));
        shop.send(Command.refund(pay(Command.transfer(), "refunded")).id(905).reference("refunded"));
        shop.send(OrderCommand.pay("scopes", Shop.CHANNEL, Shop.MERCHANT, 100).code(1).scope("a"));
        shop.send(OrderCommand.pay("scopes", Shop.CHANNEL, Shop.MERCHANT, 100).code(1).scope("b").authorize(0));
        shop.send(OrderCommand.capture("scopes", "1").scope("b"));
        shop.send(shop.posting(Command.transfer(), Shop.CHANNEL, Shop.COSTS, 100, 1).reference("accounts"));
        shop.send(shop.posting(Command.transfer(), Shop.CHANNEL, Shop.MERCHANT, 100, 2).reference("codes"));
        for (final String reference : List.of("released", "reversed", "refunded", "scopes", "accounts", "codes")) {
            pay(Command.transfer(), reference);
        }
        for (int i = 0; i < 2; i++) {
            shop.send(shop.posting(Command.transfer(), Shop.CHANNEL, Shop.BANK, 100, 20).reference("remittance"));
        }
        shop.end();
        assertEquals(List.of(), repeats());
    }

    @Test
    void shouldSayThatItHasNotSearchedAll() throws IOException {
        for (int i = 0; i < 202; i++) {
            pay(Command.transfer(), "R" + i / 2);
        }
        shop.end();
        assertEquals(100, repeats().size());
        assertTrue(shop.night().json().contains("not all references were searched"));
    }

    @Test
    void shouldWithholdOnlyTheRepeatedPaymentUntilItIsAccepted() throws IOException {
        shop.plan(BY_REFERENCE + Shop.SETTLES);
        List.of("A", "A", "B").forEach(reference -> pay(Command.transfer(), reference));
        shop.end("A,100", "B,100");
        shop.end("A,100");
        shop.night();
        assertEquals(200, shop.held());
        shop.decideAll(Breaks.Choice.US);
        shop.end();
        assertEquals(List.of(NightReport.Outcome.DONE, 300L), List.of(shop.night().outcome(), shop.held()));
    }

    @Test
    void shouldConfirmNoPostingWhoseCodeNoRowIsComparedWith() throws IOException {
        shop.plan(BY_REFERENCE + Shop.SETTLES + "channels.pay.codes = [1]");
        pay(Command.transfer(), "A");
        shop.move(Shop.CHANNEL, Shop.MERCHANT, 600, 9);
        shop.end("A,100");
        assertEquals(List.of(NightReport.Outcome.STOPPED, 100L), List.of(shop.night().outcome(), shop.held()));
        shop.decideAll(Breaks.Choice.US);
        shop.end();
        assertEquals(List.of(NightReport.Outcome.DONE, 700L), List.of(shop.night().outcome(), shop.held()));
    }

    /** The chargeback is in dollars. It counts with its net amount if that is ours; otherwise nobody knows what it has taken. */
    @ParameterizedTest
    @CsvSource({"1001, CNY, 80000, STOPPED", "1001, USD, 70000, STOPPED", "2002, CNY, 150000, DONE"})
    void shouldNotDropARowInAnotherCurrencyThatNamesOurOrder(final String order, final String net, final long paid,
        final NightReport.Outcome outcome) throws IOException {
        shop.write("map.conf", "");
        shop.plan(BY_REFERENCE + Shop.SETTLES + "channels.pay.format = adyen");
        final String header = "Merchant Account,Psp Reference,Merchant Reference,Creation Date,Type,Gross Currency,Gross Debit (GC),"
            + "Gross Credit (GC),Net Currency,Net Debit (NC),Net Credit (NC)\n";
        shop.send(OrderCommand.pay("1001", Shop.CHANNEL, Shop.MERCHANT, 70_000));
        shop.write("bill-" + Shop.day(0) + ".csv", header + "Shop,P1,1001," + Shop.day(0) + ",Settled,CNY,,700.00,CNY,,700.00\n");
        shop.cut();
        shop.night();
        shop.send(OrderCommand.pay("1002", Shop.CHANNEL, Shop.MERCHANT, 80_000));
        shop.write("bill-" + Shop.day(1) + ".csv", header + "Shop,P2,1002," + Shop.day(1) + ",Settled,CNY,,800.00,CNY,,800.00\n"
            + "Shop,P1," + order + ',' + Shop.day(1) + ",Chargeback,USD,100.00,," + net + ",700.00,\n");
        shop.cut();
        assertEquals(List.of(outcome, paid), List.of(shop.night().outcome(), shop.held()));
    }

    private UUID pay(final Command command, final String reference) {
        return shop.send(shop.posting(command, Shop.CHANNEL, Shop.MERCHANT, 100, 1).reference(reference));
    }

    private static Command leg() {
        return Command.transfer().debitAccountId(Shop.CHANNEL).creditAccountId(Shop.MERCHANT).amount(50).ledger(156).code(1);
    }

    private String differences() throws IOException {
        return Shop.states(shop.night(), NightStep.DIFFERENCES);
    }

    private List<String> repeats() throws IOException {
        shop.night();
        return Pattern.compile("the reference (.+?) was paid").matcher(shop.breaks().list().toString()).results()
            .map(found -> found.group(1)).toList();
    }
}

package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.DerivedIds;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Payment;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Calls outside transactions. */
class WalletOperationsTest extends WalletFixture {
    @Test
    void shouldMakeEachOperationOnceAndShowItInTheStatement() {
        for (int round = 0; round < 2; round++) {
            assertEquals(round == 1, wallets.credit("1", user, Amount.of(new BigDecimal("1.500"))).isRepeat());
            wallets.pay("1", user, share(shop, 90), share(fees, 10));
            wallets.refund("1", "1", user, share(fees, 1), share(shop, 9));
            wallets.debit("2", user, Amount.minor(20));
            wallets.refund("2", "2", user, Amount.minor(5));
            if (round == 0) {
                wallets.freeze("1", user, Amount.minor(50));
            } else {
                assertDeclined(Reason.ALREADY_REVERSED, () -> wallets.freeze("1", user, Amount.minor(50)));
            }
            wallets.unfreeze("1", user, Amount.minor(15));
            assertEquals("balance 110, available 110, frozen 5, version 13", wallets.takeFrozen("1", user, Amount.minor(30)).toString());
        }
        assertMoney(110, 81);
        final StringJoiner lines = new StringJoiner(", ");
        long cursor = 0;
        do {
            final WalletStatement page = wallets.statement(user, cursor, 3);
            page.lines().forEach(line -> lines.add(line.operation() + " " + line.amount() + " " + line.balance()));
            cursor = page.next();
        } while (cursor != 0);
        assertEquals("unfreeze 15 110, freeze -50 95, refund 5 145, pay -20 140, refund 10 160, pay -100 150, "
            + "credit 150 250, credit 100 100", lines.toString());
    }

    /** If these change, an upgraded application loses its wallets and pays its orders again. */
    @Test
    void shouldKeepItsIdsAndItsOutboxFormat() {
        assertEquals(7_686_886_333_676_502_428L, user.accountId());
        assertEquals(DerivedIds.of("entry", "A", 1), pay("A", 1).id());
        assertEquals(DerivedIds.of("wallet pay", "A", 1), Movement.Kind.PAY.id("A", 1));
        assertEquals("CREDIT=credit PAY=pay REFUND=refund FREEZE=freeze UNFREEZE=unfreeze TAKE_FROZEN=take_frozen",
            Stream.of(Movement.Kind.values()).map(kind -> kind + "=" + kind.text).collect(Collectors.joining(" ")));
        new WalletPostings(ledger.client()).post(Movement.decode("REFUND\tR\tA\t7\t2004\tCNY\n商店\t2002\t1"));
        assertMoney(100, 0);
    }

    @Test
    void shouldPayADeclinedOrderAfterATopUp() {
        for (int declines = 1; declines < 12; declines++) {
            final String order = "order " + declines;
            for (int i = 0; i < declines; i++) {
                assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay(order, 101));
            }
            wallets.credit("for " + order, user, Amount.minor(101));
            assertEquals(DerivedIds.of("entry", order, 1), pay(order, 101).id());
            assertTrue(pay(order, 101).isRepeat());
            assertMoney(100, 101L * declines);
        }
    }

    @Test
    void shouldNotLetALateRequestPayAfterALaterLegWasDeclined() throws IOException {
        delay(() -> pay("A", 60));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.pay("A", user, share(shop, 60), share(fees, 60)));
        network.deliverLate();
        assertMoney(100, 0);
        wallets.credit("more", user, Amount.minor(100));
        wallets.pay("A", user, share(shop, 60), share(fees, 60));
        assertThrows(NumberReusedException.class, () -> pay("A", 60));
        assertMoney(80, 60);
    }

    @Test
    void shouldNotStartTheNextAttemptAfterAnUnknownOutcome() throws IOException {
        delay(() -> pay("A", 10));
        loseAnswer(2);
        assertThrows(OutcomeUnknownException.class, () -> pay("A", 10));
        assertTrue(pay("A", 10).isRepeat());
        network.deliverLate();
        assertMoney(90, 10);
    }

    @Test
    void shouldResolveAnUnknownOutcomeWithoutPaying() throws IOException {
        delay(() -> pay("A", 10));
        assertEquals(Optional.empty(), wallets.resolvePayment("A"));
        network.deliverLate();
        assertMoney(100, 0);
        assertEquals(Optional.of(pay("A", 10).id()), wallets.resolvePayment("A"));
    }

    @Test
    void shouldSeeAPaymentThatArrivesBetweenLookupAndSeal() {
        final WalletOperations other = new LedgerWallets(ledger.client(), null, counters);
        network.losesAnswer = () -> {
            other.pay("A", user, share(shop, 10));
            return false;
        };
        assertTrue(wallets.resolvePayment("A").isPresent());
    }

    @Test
    void shouldRefuseANumberWithOtherContent() {
        pay("A", 10);
        assertThrows(NumberReusedException.class, () -> pay("A", 11));
        assertThrows(NumberReusedException.class, () -> wallets.debit("A", user, Amount.minor(10)));
        assertThrows(NumberReusedException.class, () -> wallets.pay("A", user, share(shop, 10), share(fees, 1)));
        assertMoney(90, 10);
    }

    @Test
    void shouldRefundOnlyWhatWasPaid() {
        assertDeclined(Reason.ORIGINAL_NOT_FOUND, () -> wallets.refund("R", "A", user, share(shop, 1)));
        wallets.pay("A", user, share(shop, 50), share(fees, 5));
        assertDeclined(Reason.ORIGINAL_NOT_FOUND, () -> wallets.refund("R", "A", fees, share(shop, 1)));
        assertDeclined(Reason.ORIGINAL_NOT_FOUND, () -> wallets.refund("R", "A", user, Amount.minor(1)));
        assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> wallets.refund("R", "A", user, share(shop, 50), share(fees, 6)));
        assertMoney(45, 50);
        wallets.refund("R", "A", user, share(shop, 50), share(fees, 5));
        assertMoney(100, 0);
    }

    @Test
    void shouldNameTheFieldOfBadInput() {
        assertRefused("amount", () -> pay("A", -1));
        assertRefused("amount", () -> wallets.debit("A", user, Amount.of(new BigDecimal("0.001"))));
        assertRefused("amount", () -> wallets.debit("A", user, Amount.of(new BigDecimal("1e999999999"))));
        assertRefused("number", () -> pay("A\tB", 1));
        assertRefused("number", () -> pay("\uD800", 1));
        assertRefused("number", () -> wallets.freeze(null, user, Amount.minor(1)));
        assertRefused("shares", () -> wallets.pay("A", user));
        assertRefused("shares", () -> wallets.pay("A", user, share(user, 1)));
        assertRefused("shares", () -> wallets.pay("A", user, share(wallets.open("7", Wallet.USER, "JPY"), 1)));
        assertRefused("kind", () -> wallets.open("outside", 1001, "CNY"));
        assertRefused("currency", () -> wallets.open("7", 1, "RMB"));
        assertRefused("limit", () -> wallets.statement(user, 0, 0));
        ledger.wallet(new Wallet("taken", 1, user.currency()).accountId(), 5);
        assertRefused("owner", () -> wallets.open("taken", 1, "CNY"));
        assertMoney(100, 0);
    }

    @Test
    void shouldNotEndAWithdrawalWithTheMoneyOfAnother() {
        wallets.freeze("W-A", user, Amount.minor(30));
        wallets.freeze("W-B", user, Amount.minor(40));
        wallets.freeze("imported", user, Amount.minor(20));
        wallets.takeFrozen("W-A", user, Amount.minor(30));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.unfreeze("W-A", user, Amount.minor(30)));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.takeFrozen("W-B", user, Amount.minor(41)));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.freeze("W-C", user, Amount.minor(11)));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.unfreeze("W-C", user, Amount.minor(11)));
        wallets.unfreeze("W-D", user, Amount.minor(20));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.takeFrozen("W-D", user, Amount.minor(20)));
        ledger.assertAvailable(user.frozenAccountId(), 40);
    }

    @Test
    void shouldNotLetALateRequestEndAWithdrawalAgain() throws IOException {
        wallets.freeze("W-A", user, Amount.minor(30));
        wallets.freeze("W-B", user, Amount.minor(40));
        delay(() -> wallets.takeFrozen("W-A", user, Amount.minor(30)));
        wallets.unfreeze("W-A", user, Amount.minor(30));
        network.deliverLate();
        ledger.assertAvailable(user.frozenAccountId(), 40);
    }

    /** The client derives the same ids from a reference as the HTTP port. */
    @Test
    void shouldPayANumberOnceWhoeverSendsIt() throws IOException {
        final SuanpanClient other = ledger.client();
        pay("A", 10);
        assertEquals(Reason.BELONGS_TO_ORDER, other.execute(transfer(user, shop, 10).reference("A")).reason());
        assertEquals(Reason.EXISTS, other.execute(OrderCommand.pay("A", user.accountId(), shop.accountId(), 10)).reason());
        wallets.refund("R", "A", user, share(shop, 1));
        assertEquals(Reason.EXISTS, other.execute(OrderCommand.refund("A", "R").amount(1)).reason());
        other.execute(Command.refund(pay("A", 10).id()).amount(1).reference("R"));
        other.execute(transfer(user.outside(), user, 100).code(4).reference("first"));
        assertMoney(91, 9);

        other.execute(transfer(user, shop, 500).reference("B"));
        other.execute(Payment.of(transfer(user, shop, 20)).reference("B").attempt(2));
        assertTrue(pay("B", 20).isRepeat());
        assertThrows(NumberReusedException.class, () -> pay("B", 21));
        assertEquals(Optional.of(DerivedIds.of("entry", "B", 2)), wallets.resolvePayment("B"));
        wallets.refund("S", "B", user, share(shop, 2));

        delay(() -> wallets.pay("C", user, share(shop, 30), share(fees, 1)));
        other.execute(transfer(user, shop, 30).reference("C"));
        network.deliverLate();
        other.execute(Command.reverse(DerivedIds.of("transfer", "D", 1)).id(1));
        assertDeclined(Reason.ALREADY_REVERSED, () -> pay("D", 1));
        assertMoney(43, 57);
    }

    private static Command transfer(final Wallet from, final Wallet to, final long amount) {
        return Command.transfer().debitAccountId(from.accountId()).creditAccountId(to.accountId()).amount(amount).ledger(156).code(1);
    }

    private void delay(final Executable call) {
        network.delaysWrites = true;
        assertThrows(OutcomeUnknownException.class, call);
        network.delaysWrites = false;
    }

    private static void assertRefused(final String field, final Executable call) {
        final String message = assertThrows(RuntimeException.class, call).getMessage();
        assertTrue(message.startsWith(field + ": "), message);
    }
}

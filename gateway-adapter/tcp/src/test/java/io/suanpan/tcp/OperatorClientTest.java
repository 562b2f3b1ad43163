package io.suanpan.tcp;

import static io.suanpan.tcp.Bank.CHANNEL;
import static io.suanpan.tcp.Bank.CNY;
import static io.suanpan.tcp.Bank.MERCHANT;
import static io.suanpan.tcp.Bank.WALLET;
import static io.suanpan.tcp.Bank.pay;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Balances;
import io.suanpan.client.Command;
import io.suanpan.client.Command.Side;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.client.TrialBalance;
import io.suanpan.client.UnansweredException;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Limits, freezes, day-cuts, flags and the rarer reads of the Java client. */
class OperatorClientTest {
    private final Bank bank = new Bank();
    private final SuanpanClient client = bank.client;

    @AfterEach
    void close() {
        bank.close();
    }

    @Test
    void shouldLimitAndFreeze() {
        client.execute(Command.setLimit(WALLET, 100));
        client.execute(Command.freeze(WALLET, Side.CREDIT));
        final Account frozen = client.execute(Account.read(WALLET));
        assertEquals(List.of(100L, true, false),
            List.of(frozen.creditLimit(), frozen.has(Flag.CREDIT_FROZEN), frozen.has(Flag.DEBIT_FROZEN)));
        assertEquals(Reason.CREDIT_ACCOUNT_FROZEN, client.execute(pay(CHANNEL, WALLET, 1).id(1)).reason());
        client.execute(Command.unfreeze(WALLET, Side.BOTH));
        assertEquals(Reason.OK, client.execute(pay(CHANNEL, WALLET, 1).id(2).previousId(DerivedIds.of(1))).reason());
        assertEquals(Reason.PREVIOUS_ATTEMPT_NOT_DECLINED,
            client.execute(pay(CHANNEL, WALLET, 1).id(3).previousId(DerivedIds.of(2))).reason());
        client.execute(Command.dayCut(LocalDate.of(2020, 11, 11)));
        client.execute(Command.setVelocity(WALLET, 50, 1));
        assertEquals(Reason.EXCEEDS_VELOCITY_AMOUNT, client.execute(pay(WALLET, MERCHANT, 51).id(4)).reason());
        assertEquals(Reason.OK, client.execute(pay(WALLET, MERCHANT, 5).id(5)).reason());
        assertEquals(Reason.EXCEEDS_VELOCITY_COUNT, client.execute(pay(WALLET, MERCHANT, 5).id(6)).reason());
    }

    @Test
    void shouldCaptureMoreThanTheHoldAndPayWhatThereIs() {
        client.execute(pay(CHANNEL, WALLET, 200).id(1));
        final Outcome hold = client.execute(Command.hold().id(2).debitAccountId(WALLET).creditAccountId(MERCHANT).amount(100).ledger(CNY)
            .code(3).timeoutS(600).overcaptureBps(2_000).userData32(4));
        final Transfer open = client.execute(Transfer.read(hold.id()));
        assertEquals(List.of("hold", true, 100L, 600, 2_000, CNY, 3, 4, hold.sequence()), List.of(open.kind(), open.isOpen(),
            open.remaining(), open.timeoutS(), open.overcaptureBps(), open.ledger(), open.code(), open.userData32(), open.sequence()));
        assertEquals(120, client.execute(Command.capture(hold.id()).id(3).amount(120)).creditAccount().creditsPosted());
        assertEquals("captured", client.execute(Transfer.read(hold.id())).status());
        final Outcome rest = client.execute(pay(WALLET, MERCHANT, 500).id(4).flags(Flag.BALANCING_DEBIT));
        assertEquals(List.of(80L, 200L), List.of(rest.amount(), rest.debitAccount().debitsPosted()));
        assertTrue(client.execute(Transfer.read(rest.id())).has(Flag.BALANCING_DEBIT));
        assertEquals("posting", client.execute(Command.reverse(rest.id()).id(5)).reversed());
        assertEquals(List.of(200L, 80L),
            client.execute(Statement.of(WALLET).creditsOnly()).rows().stream().map(Transfer::amount).toList());
        assertFalse(client.execute(Transfer.read(DerivedIds.of(99))).isOpen());
    }

    @Test
    void shouldCloseADayAndReadItsBooks() {
        final LocalDate day = LocalDate.of(2020, 11, 11);
        client.execute(Command.dayCut(day));
        client.execute(pay(CHANNEL, WALLET, Long.MAX_VALUE).id(1));
        client.execute(pay(WALLET, MERCHANT, 7).id(2));
        assertEquals("book_date_not_closed",
            assertThrows(UnansweredException.class, () -> client.execute(Balances.at(WALLET, day))).getMessage());
        assertEquals(Reason.OK, client.execute(Command.dayCut(day.plusDays(1))).reason());
        client.execute(pay(WALLET, MERCHANT, 1).id(3));
        assertEquals(7, client.execute(Balances.at(WALLET, day)).debitsPosted());
        assertNull(client.execute(Balances.at(77, day)));
        assertEquals(day, client.execute(Transfer.read(DerivedIds.of(2))).bookDate());
        final BigInteger closed = BigInteger.valueOf(Long.MAX_VALUE).add(BigInteger.valueOf(7));
        final TrialBalance row = client.execute(TrialBalance.at(day)).get(0);
        assertEquals(List.of(CNY, 1, closed, closed), List.of(row.ledger(), row.code(), row.debitsPosted(), row.creditsPosted()));
        assertEquals(closed.add(BigInteger.ONE), client.execute(TrialBalance.read()).get(0).debitsPosted());
    }

    /** The same bytes and bits mean something else in another message. */
    @Test
    void shouldRefuseAMemberOfAnotherOperation() {
        assertThrows(IllegalArgumentException.class, () -> Command.setVelocity(WALLET, 0, 0).debitAccountId(5));
        assertThrows(IllegalArgumentException.class, () -> Command.openAccount(1).notFinal());
        assertThrows(IllegalArgumentException.class, () -> Command.transfer().debitsMustNotExceedCredits());
        assertThrows(IllegalArgumentException.class, () -> Command.dayCut(LocalDate.of(57_443, 1, 1)));
    }
}

package io.suanpan.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Outcome.Status;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.SuanpanClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The kit as a gateway's tests use it. */
@ExtendWith(SuanpanExtension.class)
class SuanpanExtensionTest {
    private static final long CUSTOMER = 1001;
    private static final long MERCHANT = 2001;

    private static Command order(final Command command, final long amount) {
        return command.reference("ORDER-1").debitAccountId(CUSTOMER).creditAccountId(MERCHANT).amount(amount).ledger(TestLedger.CURRENCY)
            .code(1);
    }

    /** The second run finds neither accounts nor payments of the first. */
    @RepeatedTest(2)
    void shouldGiveEachTestAnEmptyLedger(final TestLedger ledger, final SuanpanClient client) {
        assertSame(ledger.client(), client);
        ledger.wallet(CUSTOMER, 10_000);
        ledger.wallet(MERCHANT, 0);
        for (int i = 0; i < 2; i++) {
            assertEquals(Status.SUCCEEDED, client.execute(order(Command.transfer(), 9_940)).status());
        }
        ledger.assertBalance(CUSTOMER, 60);
        ledger.assertBalance(MERCHANT, 9_940);
        assertThrows(AssertionError.class, () -> ledger.assertBalance(MERCHANT, 1));
        assertThrows(AssertionError.class, () -> ledger.assertAvailable(TestLedger.BANK, 0));
    }

    @Test
    void shouldLetAMerchantSpendOnlyWhatIsConfirmed(final TestLedger ledger, final SuanpanClient client) {
        ledger.wallet(CUSTOMER, 100);
        client.execute(Command.openAccount(MERCHANT).debitsMustNotExceedCredits().needsConfirmation().ledger(TestLedger.CURRENCY).code(1));
        assertEquals(OptionalLong.of(70), client.execute(order(Command.transfer(), 70)).creditUnconfirmed());
        ledger.assertAvailable(MERCHANT, 0);
        final Outcome confirmed = client.execute(Command.confirm().id(UUID.randomUUID()).debitAccountId(CUSTOMER).creditAccountId(MERCHANT)
            .amount(50).ledger(TestLedger.CURRENCY).code(1));
        assertEquals(OptionalLong.of(20), confirmed.creditUnconfirmed());
        assertEquals(OptionalLong.of(0), confirmed.debitUnconfirmed());
        ledger.assertAvailable(MERCHANT, 50);
        ledger.assertBalance(MERCHANT, 70);
        assertEquals(20, client.execute(Account.read(MERCHANT)).unconfirmed());
        assertEquals(List.of("false 70 70", "true -50 20"), client.execute(Statement.of(MERCHANT)).rows().stream()
            .map(row -> row.isConfirmation() + " " + row.unconfirmedChange() + " " + row.unconfirmed()).collect(Collectors.toList()));
    }

    @Test
    void shouldLetAnOrderExpireWhenTheTestMovesTheClock(final TestLedger ledger, final SuanpanClient client) {
        ledger.wallet(CUSTOMER, 100);
        ledger.wallet(MERCHANT, 0);
        assertEquals(OrderState.AUTHORIZED, client.execute(OrderCommand.pay("1", CUSTOMER, MERCHANT, 70).authorize(60)).order().state());
        ledger.assertAvailable(CUSTOMER, 30);
        ledger.advance(Duration.ofMinutes(2));
        assertEquals(OrderState.EXPIRED, client.execute(OrderRecord.read("1")).state());
        ledger.assertAvailable(CUSTOMER, 100);
    }

    @Test
    void shouldLetHoldsExpireWhenTheTestMovesTheClock(final TestLedger ledger) {
        ledger.wallet(CUSTOMER, 100);
        ledger.wallet(MERCHANT, 0);
        final Instant noon = Instant.parse("2030-01-01T12:00:00Z");
        ledger.now(noon);
        final Outcome hold = ledger.client().execute(order(Command.hold(), 70).timeoutS(3_600));
        assertEquals(Status.SUCCEEDED, hold.status());
        ledger.assertAvailable(CUSTOMER, 30);
        ledger.advance(Duration.ofMinutes(59));
        ledger.assertAvailable(CUSTOMER, 30);
        ledger.advance(Duration.ofMinutes(1));
        ledger.assertAvailable(CUSTOMER, 100);
        assertEquals(noon.plusSeconds(3_600), ledger.now());
        assertEquals(Reason.HOLD_EXPIRED, ledger.client().execute(Command.capture(hold.id()).reference("ORDER-1")).reason());
    }
}

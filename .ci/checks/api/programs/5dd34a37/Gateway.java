import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Subject;
import io.suanpan.client.Transfer;
import io.suanpan.testkit.TestLedger;

/** Pays by a fee rule, refunds with the fees, and ends a payment as a whole, with the client on the ledger of the test kit. */
public final class Gateway {
    private static final long CUSTOMER = 1001;
    private static final long MERCHANT = 2001;
    private static final long FEES = 4001;

    public static void main(final String[] args) {
        try (TestLedger ledger = TestLedger.open()) {
            ledger.wallet(CUSTOMER, 20_000);
            ledger.wallet(MERCHANT, 0);
            ledger.wallet(FEES, 0);
            final SuanpanClient client = ledger.client();
            client.execute(Command.setRule("standard", Fee.to(FEES, 2).ratePpm(6_000).rounding(Fee.Rounding.UP)));
            client.execute(Subject.transferCode(2).setName("Fees"));
            print(client.execute(move(Command.pay("standard"), 10_000).reference("ORDER-1").dryRun()));
            final Outcome paid = print(client.execute(move(Command.pay("standard"), 10_000).reference("ORDER-1")));
            print(client.execute(move(Command.transfer(), 10_000).reference("ORDER-1")));
            print(client.execute(Command.refund(paid.id()).reference("REFUND-1").amount(3_333).proportionalFees()));
            final Outcome held = print(client.execute(Payment.of(move(Command.hold(), 70), move(Command.hold(), 5)).reference("ORDER-2")));
            final Outcome captured = print(client.execute(Command.capture(held.id()).reference("ORDER-2").whole()));
            print(client.execute(Command.reverse(captured.id()).reference("ORDER-2")));
            System.out.println("refunded " + client.execute(Transfer.read(paid.id())).refunded());
            ledger.assertBalance(FEES, 41);
        }
    }

    private static Command move(final Command command, final long amount) {
        return command.debitAccountId(CUSTOMER).creditAccountId(MERCHANT).amount(amount).ledger(156).code(1);
    }

    private static Outcome print(final Outcome outcome) {
        System.out.println(outcome.status() + " " + outcome.reason() + " " + outcome.id() + " " + outcome.amount());
        return outcome;
    }
}

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.Statement;
import io.suanpan.client.SuanpanClient;
import io.suanpan.testkit.TestLedger;

/** Pays, refunds and holds with the client, on the ledger of the test kit. */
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
            final Outcome paid = pay(client, "ORDER-1");
            pay(client, "ORDER-1");
            print(client.execute(Command.refund(paid.id()).reference("REFUND-1").amount(3_000)));
            final Outcome hold = print(client.execute(Command.hold().reference("WITHDRAWAL-1")
                .debitAccountId(CUSTOMER).creditAccountId(TestLedger.BANK).amount(5_000).ledger(156).code(11).timeoutS(86_400)));
            print(client.execute(Command.capture(hold.id()).reference("WITHDRAWAL-1")));
            pay(client, "ORDER-2");
            System.out.println("available " + client.execute(Account.read(CUSTOMER)).available().getAsLong());
            client.execute(Statement.of(CUSTOMER).newestFirst().limit(20)).rows()
                .forEach(row -> System.out.println(row.kind() + " " + row.amount()));
            ledger.assertBalance(FEES, 60);
        }
    }

    private static Outcome pay(final SuanpanClient client, final String order) {
        return print(client.execute(Payment.of(
            Command.transfer().debitAccountId(CUSTOMER).creditAccountId(MERCHANT).amount(10_000).ledger(156).code(1),
            Command.transfer().debitAccountId(MERCHANT).creditAccountId(FEES).amount(60).ledger(156).code(2)).reference(order)));
    }

    private static Outcome print(final Outcome outcome) {
        System.out.println(outcome.status() + " " + outcome.id());
        return outcome;
    }
}

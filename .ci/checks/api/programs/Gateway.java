import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.testkit.TestLedger;
import java.util.List;

/** Refunds in shares, by the channel with a failure, and by a cancellation, with the client on the ledger of the test kit. */
public final class Gateway {
    private static final long CUSTOMER = 1001;
    private static final long MERCHANT = 2001;
    private static final long COURIER = 2002;

    public static void main(final String[] args) {
        try (TestLedger ledger = TestLedger.open()) {
            ledger.wallet(CUSTOMER, 20_000);
            ledger.wallet(MERCHANT, 0);
            ledger.wallet(COURIER, 0);
            final SuanpanClient client = ledger.client();
            for (final OrderCommand call : List.of(
                OrderCommand.pay("1001", 9_000).payer(CUSTOMER, 9_000).payee(MERCHANT, 6_000).payee(COURIER, 3_000),
                OrderCommand.refund("1001", "R-1").amount(900).payee(MERCHANT, 200).payee(COURIER, 700),
                OrderCommand.refund("1001", "R-2").amount(300).byChannel(), OrderCommand.failRefund("1001", "R-2"),
                OrderCommand.refund("1001", "R-2").amount(300), OrderCommand.refund("1001", "R-2").amount(300).attempt(2),
                OrderCommand.cancel("1001"))) {
                final Outcome outcome = client.execute(call.scope("shop-a"));
                System.out.println(outcome.status() + " " + outcome.reason() + " " + outcome.id() + " " + outcome.order().state() + " "
                    + outcome.order().kept());
            }
            client.execute(OrderRecord.read("shop-a", "1001")).timeline()
                .forEach(event -> System.out.println(event.kind() + " " + event.number() + " " + event.amount()));
            ledger.assertBalance(CUSTOMER, 20_000);
        }
    }
}

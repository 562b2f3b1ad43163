import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.testkit.TestLedger;
import java.util.Map;

/** Makes each call on an order, alone and in a batch, with the client on the ledger of the test kit. */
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
            client.execute(Command.setRule("standard", Fee.to(FEES, 2).ratePpm(6_000), Fee.to(FEES, 3).fixed(30).onTop().kept()));
            final OrderCommand sale = OrderCommand.pay("1001", CUSTOMER, MERCHANT, 10_000).scope("shop-a").rule("standard")
                .metadata(Map.of("cart", "tea"));
            client.execute(new Batch().add(sale).add(sale).add(OrderCommand.pay("1002", CUSTOMER, MERCHANT, 99_999)))
                .forEach(Gateway::print);
            print(client.execute(OrderCommand.refund("1001", "R-1").scope("shop-a").amount(3_333)));
            print(client.execute(OrderCommand.dispute("1001", "D-1").scope("shop-a").amount(100).fee(15, FEES)));
            print(client.execute(OrderCommand.loseDispute("1001", "D-1").scope("shop-a")));
            print(client.execute(OrderCommand.pay("1002", 500).attempt(2).payer(CUSTOMER, 500).payee(MERCHANT, 400).payee(FEES, 100)
                .authorize(60)));
            print(client.execute(OrderCommand.capture("1002", "C-1").amount(250).notFinal()));
            print(client.execute(OrderCommand.cancel("1002")));
            final OrderRecord order = client.execute(OrderRecord.read("shop-a", "1001"));
            System.out.println(order.rule() + " " + order.metadata() + " " + order.fee() + " " + order.net());
            order.timeline().forEach(event -> System.out.println(event.kind() + " " + event.number() + " " + event.amount()));
            ledger.assertBalance(FEES, 86);
        }
    }

    private static void print(final Outcome outcome) {
        System.out.println(outcome.status() + " " + outcome.reason() + " " + outcome.id() + " " + outcome.order().state());
    }
}

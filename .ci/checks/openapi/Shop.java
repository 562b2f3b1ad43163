import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.OrdersApi;
import org.openapitools.client.api.PaymentsApi;
import org.openapitools.client.model.CancelOrderBody;
import org.openapitools.client.model.Command;
import org.openapitools.client.model.CommandOrArray;
import org.openapitools.client.model.LookupOrder;
import org.openapitools.client.model.OrderResult;
import org.openapitools.client.model.PayOrderBody;
import org.openapitools.client.model.RefundOrderBody;
import org.openapitools.client.model.Result;
import org.openapitools.client.model.Uint63;

/** Pays, reads, refunds and cancels an order with a generated client. Arguments: the node's URL, and the order's number. */
final class Shop {
    private static final String SCOPE = "java";

    private Shop() {}

    public static void main(final String[] args) throws ApiException {
        final ApiClient client = new ApiClient();
        client.updateBaseUri(args[0]);
        final OrdersApi orders = new OrdersApi(client);
        final String number = args[1];
        show(orders.payOrder(new PayOrderBody().number(number).payer(new Uint63(1L)).payee(new Uint63("9007199254740993"))
            .amount(new Uint63(3_000_000_001L)), SCOPE));
        show(orders.lookupOrder(number, SCOPE, null, null));
        show(orders.refundOrder(number, new RefundOrderBody().number("R-1").amount(new Uint63(3_333L)), SCOPE));
        show(orders.cancelOrder(number, new CancelOrderBody(), SCOPE));
        final Command read = new Command(new LookupOrder().op(LookupOrder.OpEnum.LOOKUP_ORDER).number(number).scope(SCOPE));
        final Result one = (Result) new PaymentsApi(client).execute(new CommandOrArray(read), null, null).getActualInstance();
        show((OrderResult) one.getActualInstance());
        final List<?> all = (List<?>) new PaymentsApi(client).execute(new CommandOrArray(List.of(read)), null, null).getActualInstance();
        show((OrderResult) ((Result) all.get(0)).getActualInstance());
    }

    private static void show(final OrderResult order) {
        System.out.println(order.getResult() + " " + order.getState() + " " + order.getPayee().getActualInstance() + " "
            + order.getRefunded().getActualInstance() + " " + order.getTimeline().size());
    }
}

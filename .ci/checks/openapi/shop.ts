// Pays, reads, refunds and cancels an order with a generated client. Arguments: the node's URL, and the order's number.
import {CommandToJSON, Configuration, type OrderResult, OrderResultFromJSON, OrdersApi, PaymentsApi} from "./index";

function show(order: OrderResult): void {
    console.log([order.result, order.state, order.payee, order.refunded, order.timeline?.length ?? 0].join(" "));
}

async function main(basePath: string, number: string): Promise<void> {
    const scope = "typescript";
    const orders = new OrdersApi(new Configuration({basePath}));
    show(await orders.payOrder({scope, payOrderBody: {number, payer: 1, payee: "9007199254740993", amount: 3_000_000_001}}));
    show(await orders.lookupOrder({scope, number}));
    show(await orders.refundOrder({scope, number, refundOrderBody: {number: "R-1", amount: 3333}}));
    show(await orders.cancelOrder({scope, number, cancelOrderBody: {}}));
    const payments = new PaymentsApi(new Configuration({basePath}));
    const read = CommandToJSON({op: "lookup_order", scope, number});
    show(OrderResultFromJSON(await payments.execute({body: read})));
    show(OrderResultFromJSON((await payments.execute({body: [read]}) as object[])[0]));
}

void main(process.argv[2], process.argv[3]);

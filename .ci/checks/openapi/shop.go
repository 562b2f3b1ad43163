// Pays, reads, refunds and cancels an order with a generated client. Arguments: the node's URL, and the order's number.
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"

	api "generated"
)

const scope = "go"

func main() {
	configuration := api.NewConfiguration()
	configuration.Servers = api.ServerConfigurations{{URL: os.Args[1]}}
	client := api.NewAPIClient(configuration)
	orders, ctx, number := client.OrdersAPI, context.Background(), os.Args[2]

	payee := &api.Uint63{String: api.PtrString("9007199254740993")}
	payment := api.PayOrderBody{Number: number, Payer: integer(1), Payee: payee, Amount: *integer(3_000_000_001)}
	show(must(orders.PayOrder(ctx).Scope(scope).PayOrderBody(payment).Execute()))
	show(must(orders.LookupOrder(ctx, number).Scope(scope).Execute()))
	refund := api.RefundOrderBody{Number: "R-1", Amount: integer(3333)}
	show(must(orders.RefundOrder(ctx, number).Scope(scope).RefundOrderBody(refund).Execute()))
	show(must(orders.CancelOrder(ctx, number).Scope(scope).CancelOrderBody(api.CancelOrderBody{}).Execute()))

	read := api.Command{LookupOrder: &api.LookupOrder{Op: "lookup_order", Number: number, Scope: api.PtrString(scope)}}
	commands := client.PaymentsAPI.Execute(ctx)
	show(must(commands.Body(api.CommandOrArray{Command: &read}).Execute()).Result.OrderResult)
	all := must(commands.Body(api.CommandOrArray{ArrayOfCommand: &[]api.Command{read}}).Execute())
	show((*all.ArrayOfResult)[0].OrderResult)
}

func integer(value int64) *api.Uint63 {
	return &api.Uint63{Int64: &value}
}

func must[T any](answer T, _ *http.Response, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return answer
}

func show(order *api.OrderResult) {
	fmt.Println(order.Result, *order.State, *order.Payee.String, *order.Refunded.Int64, len(order.Timeline))
}

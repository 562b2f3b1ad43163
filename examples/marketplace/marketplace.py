"""Gateway of a marketplace. It stores no order: the ledger has them all. Amounts are in cents."""
from __future__ import annotations

from suanpan import Client, Order, OrderPayee, Outcome, Party, Status

EUR = 978
CARD, FEES = 10010001, 40010001
BOOKS, TOYS, LAMPS = 20010001, 20010002, 20010003
SELLERS = {BOOKS: "books", TOYS: "toys", LAMPS: "lamps"}
# Each seller has a fee rule of its name: millionths of its part, and a fixed amount.
RATES = {BOOKS: (50_000, 0), TOYS: (100_000, 0), LAMPS: (80_000, 30)}
SCOPE = "market"


def must(outcome: Outcome) -> Outcome:
    """Each call has a number, so you can send it again after an unknown outcome."""
    if outcome.status is not Status.SUCCEEDED:
        raise RuntimeError(f"{outcome.status.value}: {outcome.text}")
    return outcome


class Marketplace:
    def __init__(self, ledger: Client) -> None:
        self.ledger = ledger

    def open(self) -> None:
        for account in (CARD, FEES):
            must(self.ledger.open_account(id=account, ledger=EUR, code=account // 10_000))
        for seller, (rate_ppm, fixed) in RATES.items():
            must(self.ledger.open_account(id=seller, ledger=EUR, code=2001,
                                          flags=["debits_must_not_exceed_credits", "needs_confirmation"]))
            must(self.ledger.set_rule(rule=SELLERS[seller], fees=[
                {"credit_account_id": FEES, "code": 2, "rate_ppm": rate_ppm, "fixed": fixed}]))

    def check_out(self, number: str, cart: dict[int, int], payment: str) -> None:
        """Reserves the price of each seller's goods. The card channel knows the payment by its own number."""
        payees: list[Party] = [{"account": seller, "amount": price, "rule": SELLERS[seller]}
                               for seller, price in cart.items()]
        must(self.ledger.pay_order(scope=SCOPE, number=number, payer=CARD, payees=payees, amount=sum(cart.values()),
                                   capture=False, channel=CARD, channel_number=payment))

    def ship(self, number: str, seller: int) -> None:
        must(self.ledger.capture_order(scope=SCOPE, order_number=number, number=f"ship-{seller}", payee=seller))

    def sell_out(self, number: str, seller: int) -> None:
        """Frees the reservation of a seller who cannot deliver. The other sellers keep theirs."""
        must(self.ledger.release_order(scope=SCOPE, order_number=number, number=f"free-{seller}", payee=seller))

    def confirm(self, report: int, payments: list[str]) -> None:
        """Makes the sales in a settlement report of the channel available to their sellers."""
        sums = dict.fromkeys(SELLERS, 0)
        for payment in payments:
            for part in self.order(payment)["payees"]:
                sums[part["account"]] += part["captured"] - part["fee"]
        for seller, amount in sums.items():
            if amount > 0:  # the id follows from the report, so a repeat confirms nothing twice
                must(self.ledger.confirm(id=report * 10**8 + seller, debit_account_id=CARD, credit_account_id=seller,
                                         amount=amount, ledger=EUR, code=1))

    def charge_back(self, message: str, notice: str, payment: str, seller: int, amount: int) -> bool:
        """Books a chargeback notice, which has only the channel's numbers. Returns False if it was booked before.

        message: our own number for this delivery of the notice
        """
        outcome = self.ledger.dispute_order(scope=SCOPE, order_number=self.order(payment)["number"], number=message,
                                            payee=seller, amount=amount, channel=CARD, channel_number=notice)
        return outcome.reason != "channel_number_taken" and must(outcome).reason == "ok"

    def order(self, payment: str) -> Order:
        order = self.ledger.order_by_channel(CARD, payment)
        if order is None:
            raise LookupError(f"no order has the channel's number {payment}")
        return order

    def sales(self, seller: int) -> list[tuple[str, OrderPayee]]:
        """Numbers of a seller's orders, newest first, each with the seller's own figures."""
        return [(order["number"], part) for order in self.ledger.orders(seller)
                for part in order["payees"] if part["account"] == seller]

    def money(self, seller: int) -> tuple[int, int]:
        """What waits for the channel's report, and what the seller can withdraw."""
        account = self.ledger.account(seller)
        if account is None:
            raise LookupError(f"there is no seller {seller}")
        return account["unconfirmed"], account["available"]

"""Runs a day of the marketplace on a new node, and deletes that node's files afterwards."""
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
sys.path.append(str(TOP / "clients/python"))
from marketplace import BOOKS, LAMPS, SELLERS, TOYS, Marketplace  # noqa: E402
from suanpan import Client  # noqa: E402

PROGRAM = shlex.split(os.environ.get("MARKETPLACE_PROGRAM", "")) or [str(TOP / "suanpan")]
# A small node. It takes a free port, so that it can run beside another node.
SETTINGS = "ledger { accounts = 1000, transfers = 10000, holds = 1000 }, http.port = 0, tcp.port = -1"


def euros(*cents: int) -> str:
    return "".join(f"{one / 100:10.2f}" for one in cents)


def trade(market: Marketplace) -> None:
    market.open()
    market.check_out("CART-1", {BOOKS: 2_000, TOYS: 45_000, LAMPS: 6_000}, payment="ch_7001")
    market.ship("CART-1", BOOKS)
    market.ship("CART-1", TOYS)
    market.sell_out("CART-1", LAMPS)
    market.confirm(report=1, payments=["ch_7001"])
    market.check_out("CART-2", {BOOKS: 1_500, LAMPS: 4_000}, payment="ch_7002")
    market.ship("CART-2", LAMPS)
    for message in ("MAIL-1", "MAIL-2"):  # the channel sends its notice twice
        is_new = market.charge_back(message, notice="cb_31", payment="ch_7001", seller=TOYS, amount=15_000)
        print(f"{message}: chargeback cb_31 of ch_7001", "is booked" if is_new else "was booked before")
    print("open disputes:", *(order["number"] for order in market.ledger.disputed_orders()))


def show(market: Marketplace) -> None:
    print("\nseller  order   reserved  captured       fee  disputed      kept")
    for seller, name in SELLERS.items():
        for number, part in reversed(market.sales(seller)):
            print(f"{name:8}{number}"
                  + euros(part["reserved"], part["captured"], part["fee"], part["disputed"], part["kept"]))
    print("\nseller unconfirmed available")
    for seller, name in SELLERS.items():
        print(f"{name:8}{euros(*market.money(seller))}")


def main() -> None:
    print("Starting a node. The first time builds it, which takes a few minutes.", file=sys.stderr)
    with tempfile.TemporaryDirectory() as home:
        Path(home, "node.conf").write_text(SETTINGS)
        # The node ends with this process, however that ends.
        command = ["setpriv", "--pdeathsig", "KILL", *PROGRAM, "serve", "--config", "node.conf", "--data", "ledger"]
        with subprocess.Popen(command, cwd=home, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as node:
            try:
                log = ""
                while not (ready := re.search(r"ready at (http\S+)", log)):
                    log += (node.stdout and node.stdout.readline()) or sys.exit(f"The node has ended:\n{log}")
                market = Marketplace(Client(ready[1], deadline_s=60))
                trade(market)
                show(market)
            finally:
                node.terminate()
                node.communicate()


if __name__ == "__main__":
    main()

"""Pays orders until a file exists, repeats some of them, and prints their number.

Arguments: the client's directory, the file, the receiving account, and the nodes.
"""

import importlib
import sys
import time
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, sys.argv[1])
suanpan = importlib.import_module("suanpan")
client = suanpan.Client(*sys.argv[4:])
shop = int(sys.argv[3])


def pay(order):
    legs = [
        {"debit_account_id": 1, "credit_account_id": shop, "amount": 100},
        {"debit_account_id": shop, "credit_account_id": 2, "amount": 1},
    ]
    while True:
        outcome = client.pay(reference=f"PYTHON-{order}", ledger=156, code=1, legs=legs)
        if outcome.status == suanpan.Status.SUCCEEDED:
            return
        assert outcome.status != suanpan.Status.DECLINED, outcome


paid = 0
while not Path(sys.argv[2]).exists():
    pay(paid)
    paid += 1
    time.sleep(0.02)
for repeated in range(0, paid, 10):
    pay(repeated)
print(paid)

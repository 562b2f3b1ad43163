"""Makes the calls of ../scenarios.table for ScenarioTest: one line of JSON in, one outcome out."""

import json
import os
import sys
from typing import Any

from suanpan import Client

client = Client(sys.argv[1], key=os.environ["SUANPAN_KEY"], deadline_s=300)


def call(op: str, **members: Any) -> str:
    if op == "list":
        return "done" if list(client.orders(members["id"], state=members["state"], own=True)) else "empty"
    if op == "find":
        found = client.order_by_channel(members["channel"], members["channel_number"])
        return "empty" if found is None else "done" if found["number"] == members["number"] else "other"
    if op == "account":
        return "done" if client.account(members["id"]) else "empty"
    if op == "state":
        order = client.order(**members)
        return order["state"] if order else "none"
    outcome = getattr(client, op)(**members)
    return f"{outcome.status.value} {outcome.reason}"


for line in sys.stdin:
    try:
        print(call(**json.loads(line)), flush=True)
    except PermissionError as fault:
        print("error", fault, flush=True)

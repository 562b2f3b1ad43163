#!/usr/bin/env python3
"""Lets release 5dd34a37 write books with wrong hashes, for WrongHashesTest.

    node/src/test/python/write_wrong_hashes.py DIRECTORY killed|stopped|member ORDERS LARGEST_BATCH [SETTING]...

It needs a processor with AVX2 and without SHA instructions, and the ports from 23500 to 23599 on 127.0.0.1. Beside
`data` and `suanpan.conf`, the directory gets what the node has answered:

    balances.txt         four balances of each account
    paid_twice.txt       numbers that answered ok again
    wrongly_refused.txt  new numbers that were refused as known ones

A killed node gets one more order after the balances were read. ../resources/released has these directories, packed as
the others: `killed 6000 30 "node.threading-mode = dedicated"`, `stopped 6000 100` and `member 6000 30`. The fault
begins early enough with SUANPAN_JAVA_OPTS=-XX:CompileCommand=BackgroundCompilation,*Sha256Blocks::*,false.
"""

import json
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from write_released_data import BALANCES, Json, Release, is_ready, post, wait_for

HTTP = 23500
CALLERS = 3
PENNILESS = 4
AS_KNOWN = {"previous_attempt_not_declined", "exists_with_different_flags", "id_already_failed", "already_reversed"}
SETTINGS = """\
ledger { accounts = 16, holds = 20000, transfers = 300 }
journal { block-bytes = 8 MiB, ring-bytes = 8 MiB, roll-bytes = 256 KiB, touch-bytes = 64 KiB }
snapshot { compression = zstd, free-bytes = 0, bytes-per-second = 0, every = 0 s }
"""
MEMBER = 'cluster { members = ["127.0.0.1:23520"], member-id = 0, segment-bytes = 16 MiB, timeouts = patient }'


def payment(op: str, number: str, payer: int = 1) -> Json:
    leg = {"debit_account_id": payer, "credit_account_id": 2, "amount": 1000, "code": 1}
    if op == "entry":
        return {"op": op, "reference": number, "ledger": 156, "legs": [{**leg, "debit_account_id": 1}, leg]}
    return {"op": op, "reference": number, "ledger": 156, **leg, **({"rule": "r"} if op == "pay" else {})}


class Caller:
    """Gateway with numbers of its own."""

    def __init__(self, name: int) -> None:
        self.name = name
        self.random = random.Random(name)
        self.count = 0
        self.payments: list[Json] = []
        self.originals: list[Json] = []
        self.seen: set[str] = set()
        self.done: set[str] = set()
        self.paid_twice: list[str] = []
        self.wrongly_refused: list[str] = []

    def command(self) -> Json:
        self.count += 1
        number = f"N{self.name}-{self.count}"
        form = self.random.choice(["pay", "pay", "pay", "entry", "transfer"])
        choice = self.random.random()
        if choice < 0.2 and self.payments:
            earlier = self.random.choice(self.payments[-self.random.choice([20, 10**9]) :])
            return {**payment(form, earlier["reference"]), "attempt": self.random.choice([1, 1, 2, 2, 3])}
        if choice < 0.35 and self.originals:
            original = self.originals.pop(self.random.randrange(len(self.originals)))
            if original["op"] == "hold":
                return {"op": "capture", "reference": number, "hold_id": original["id"], "amount": 10}
            back = self.random.choice([{"op": "refund", "amount": 10}, {"op": "reverse"}])
            return {**back, "reference": number, "original_id": original["id"]}
        if choice < 0.4:
            return payment("hold", number)
        self.payments.append(payment(form, number, PENNILESS if choice > 0.85 else 1))
        return self.payments[-1]

    def run(self, orders: int, largest: int) -> None:
        end = self.count + orders
        while self.count < end:
            batch = [self.command() for _ in range(self.random.randint(1, self.random.choice([2, 20, largest])))]
            for command, answer in zip(batch, post(HTTP, "/v1/commands", batch), strict=True):
                number = command["reference"]
                if answer["result"] == "ok":
                    self.paid_twice += [number] * (number in self.done)
                    self.done.add(number)
                    self.originals += [answer] * (command["op"] in ("transfer", "hold"))
                self.wrongly_refused += [number] * (answer["result"] in AS_KNOWN and number not in self.seen)
                self.seen.add(number)


def main(home: Path, kind: str, orders: int, largest: int, settings: list[str]) -> None:
    home.mkdir()
    (home / "suanpan.conf").write_text(SETTINGS + "\n".join([*settings, ""]))
    (home / "member.conf").write_text(f'include "suanpan.conf"\n{MEMBER}\n')
    config = "member.conf" if kind == "member" else "suanpan.conf"
    callers = [Caller(name) for name in range(CALLERS)]
    with Release("5dd34a37", home).process(f"serve --config {config} --data data --http {HTTP}") as node:
        wait_for(lambda: is_ready(HTTP))
        for account in range(1, PENNILESS + 1):
            flags = {"flags": ["debits_must_not_exceed_credits"] * (account == PENNILESS)}
            post(HTTP, "/v1/commands", {"op": "open_account", "id": account, "ledger": 156, "code": 1, **flags})
        fees = [{"credit_account_id": 3, "code": 2, "rate_ppm": 6000}]
        post(HTTP, "/v1/commands", {"op": "set_rule", "rule": "r", "fees": fees})
        for half in range(2):
            with ThreadPoolExecutor(CALLERS) as pool:
                list(pool.map(lambda caller: caller.run(orders // CALLERS // 2, largest), callers))
            if half == 0 and kind == "stopped":
                post(HTTP, "/v1/snapshots")
        post(HTTP, "/v1/commands", {"op": "open_account", "id": 9, "ledger": 156, "code": 1})
        accounts = post(HTTP, "/v1/commands", [{"op": "lookup_account", "id": account} for account in (1, 2, 3)])
        if kind == "killed":
            post(HTTP, "/v1/commands", payment("pay", "LAST"))
            node.kill()
    (home / "balances.txt").write_text("".join(json.dumps([each[b] for b in BALANCES]) + "\n" for each in accounts))
    for name in ("paid_twice", "wrongly_refused"):
        (home / f"{name}.txt").write_text("".join(f"{n}\n" for caller in callers for n in getattr(caller, name)))


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2], int(sys.argv[3]), int(sys.argv[4]), sys.argv[5:])

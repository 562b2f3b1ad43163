#!/usr/bin/env python3
"""Lets a released build write the test data in ../resources/released.

    node/src/test/python/write_released_data.py COMMIT [standalone|aging|killed|indexed|cluster]...

Run it once for each release. It needs tar, zstd, openssl, and the ports from 23400 to 23499 on 127.0.0.1. Beside the
directories of the nodes, each archive has what the released build answered:

    results.txt      sequence and result of the commands
    accounts.ndjson  all accounts at the end
    retries.ndjson   commands that were made, and whose id was not used again
    declines.ndjson  commands that were declined for good
    calls.ndjson     from format 4 on: calls on orders that were done, and whose order was not cancelled
    orders.ndjson    from format 4 on: all orders of those calls at the end, also the cancelled ones
    statement.txt    sequence and four balances for each posting of account 2
    old.ndjson       only `indexed`: batches of payments that were all made, and that have left memory
    DATE.csv         export of each closed book date
"""

import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

Json = dict[str, Any]

ROOT = Path(__file__).resolve().parents[4]
FORMATS = dict(line.split() for line in (ROOT / "config/releases").read_text().splitlines() if line[0] != "#")
HTTP = 23400
MEMBERS = [f"127.0.0.1:{23420 + 10 * member}" for member in range(3)]
DATES = ["2024-03-01", "2024-03-02", "2024-03-03", "2024-03-04"]
BALANCES = ["debits_pending", "debits_posted", "credits_pending", "credits_posted"]
ACCOUNTS = 12
OLD_PARTIES = (13, 14)
# More records than a ledger with a history has in memory.
FILLER = 330_000
# Factor of the scale model, in which a history has an index from 65,536 records on.
SCALE = 1024
SETTINGS = """\
node { entry-commands = 512, page-rows = 8192, ring-commands = 16384 }
ledger { accounts = 16, closings = 40, groups = 8, holds = 200, transfers = 300, velocities = 4 }
journal { block-bytes = 8 MiB, ring-bytes = 4 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB }
snapshot { compression = zstd, free-bytes = 0, bytes-per-second = 0, every = 0 s, at-day-cut = false }
"""


def post(port: int, path: str, body: object = None) -> Any:
    request = urllib.request.Request(
        f"http://127.0.0.1:{port}{path}",
        b"" if body is None else json.dumps(body).encode(),
        {"Content-Type": "application/json"},
    )
    with urllib.request.urlopen(request, timeout=120) as answer:
        return json.load(answer)


def wait_for(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 240
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("a node is not ready, or a verb keeps failing")
        time.sleep(0.2)


def is_ready(port: int) -> bool:
    try:
        urllib.request.urlopen(f"http://127.0.0.1:{port}/health/ready", timeout=5).close()
    except OSError:
        return False
    return True


class Traffic:
    """Random commands of all kinds. Many use or name ids that a ledger of 300 records has forgotten."""

    def __init__(self, rules: int, ids_have_time: bool = False) -> None:
        """Uses the commands of a version of the rules."""
        self.random = random.Random(27)
        self.rules = rules
        self.ids_have_time = ids_have_time
        self.sent: list[Json] = []
        self.holds: list[str] = []
        self.results: list[str] = []
        self.statement: list[str] = []
        self.retries: dict[str, Json] = {}
        self.declines: dict[str, Json] = {}
        self.calls: list[Json] = []
        self.orders: list[Json] = []
        self.numbers = 0

    def new_id(self) -> str:
        self.numbers += 1
        if self.ids_have_time:
            return str(uuid.UUID(int=time.time_ns() // 1_000_000 << 80 | 7 << 76 | 2 << 62 | self.numbers))
        return str(self.numbers)

    def send(self, batch: list[Json]) -> list[Json]:
        answers: list[Json] = post(HTTP, "/v1/commands", batch)
        is_chain = any("linked" in command.get("flags", []) for command in batch)
        for command, answer in zip(batch, answers):
            result = answer["result"]
            if result != "exists":
                self.results.append(f"{answer['sequence']} {result}")
            for side in ("debit_account", "credit_account"):
                if side in answer and answer[side]["id"] == 2:
                    self.statement.append(
                        " ".join(map(str, [answer["sequence"], *(answer[side][name] for name in BALANCES)]))
                    )
            if "id" in command and command["op"] != "open_account":
                self.note(command, answer, is_chain)
        return answers

    def note(self, command: Json, answer: Json, is_chain: bool) -> None:
        result = answer["result"]
        used = [] if result.startswith(("exists", "id_")) else [command["id"]]
        for each in used + ([command["original_id"]] if answer.get("reversed") == "tombstone" else []):
            self.retries.pop(each, None)
            self.declines.pop(each, None)
        if not is_chain:
            self.sent.append(command)
            if result in ("ok", "exceeds_credits"):
                (self.retries if result == "ok" else self.declines)[command["id"]] = command

    def payment(self, op: str, **members: object) -> Json:
        debit, credit = self.random.sample(range(1, ACCOUNTS - 1), 2)
        command: Json = {
            "op": op,
            "id": self.new_id(),
            "debit_account_id": debit,
            "credit_account_id": credit,
            "amount": self.random.randrange(1, 900),
            "ledger": 156,
            "code": 1,
            "user_data_64": self.numbers,
        }
        if self.rules >= 2 and self.numbers % 3 == 0:
            command["reference"] = f"order-{self.numbers}"
        return {**command, **members}

    def command(self) -> Json:
        choose = self.random.choice
        kind = self.random.randrange(100)
        if kind < 38 or not self.holds:
            op = "transfer" if kind < 26 else "hold"
            command = self.payment(
                op, **({"timeout_s": choose([0, 0, 1]), "overcapture_bps": 2000} if op == "hold" else {})
            )
            self.holds += [command["id"]] if op == "hold" else []
            return command
        amount = choose([{}, {"amount": self.random.randrange(300)}])
        hold = {"id": self.new_id(), "hold_id": choose(self.holds[-choose([5, 500]) :])}
        earlier = choose(self.sent[-choose([30, 5000]) :])
        if kind < 58:
            return choose(
                [
                    {"op": "capture", "final": choose([True, False]), **hold, **amount},
                    {"op": "release", **hold},
                    {"op": "capture", **hold, **amount},
                    {"op": "increment", "amount": 50, **hold},
                ]
            )
        if kind < 70:
            return {"op": "refund", "id": self.new_id(), "original_id": earlier["id"], **amount}
        if kind < 75:
            return {
                "op": "reverse",
                "id": self.new_id(),
                "original_id": choose([earlier["id"], earlier["id"], self.new_id()]),
            }
        if kind < 85:
            return earlier
        if kind < 94:
            return self.payment(
                "transfer", **choose([{"amount": 10**7}, {"debit_account_id": 99}, {"flags": ["balancing_debit"]}])
            )
        account = self.random.randrange(3, ACCOUNTS - 1)
        return choose(
            [
                {"op": "set_limit", "account_id": account, "credit_limit": choose([0, 5000])},
                {"op": "set_velocity", "account_id": account, "max_debit_count": choose([0, 40])},
                {"op": choose(["freeze", "unfreeze", "unfreeze"]), "account_id": 3, "side": "debit"},
            ]
        )

    def chain(self) -> None:
        """Sends a chain, and then a retry of it whose last leg has another amount."""
        legs = [
            self.payment("transfer", flags=["linked"]),
            self.payment("hold", flags=["linked"]),
            self.payment("transfer", amount=self.random.choice([5, 5, 10**7])),
        ]
        self.send(legs)
        self.send([*legs[:2], {**legs[2], "amount": 6}])

    def numbered(self, op: str, **members: object) -> str:
        """Sends a command whose id follows from a new order number, and returns that id."""
        command = {"op": op, "reference": f"订单-{self.new_id()}", **members}
        answer = post(HTTP, "/v1/commands", command)
        if answer["result"] == "ok":
            self.retries[answer["id"]] = command
        return str(answer["id"])

    def order(self) -> None:
        """Sends an order with several legs, and what can follow it. Account 2 has none of its legs."""
        merchant = self.random.randrange(4, ACCOUNTS - 1)
        sale = {"debit_account_id": 1, "credit_account_id": merchant, "amount": self.random.randrange(100, 900)}
        fee = {"credit_account_id": ACCOUNTS, "code": 2, "rate_ppm": self.random.choice([6000, 29000]), "min": 1}
        self.send([{"op": "set_rule", "rule": "standard", "fees": [fee]}])
        self.send([{"op": "set_name", "account_id": merchant, "owner": f"商户 {self.numbers}"}])
        paid = self.numbered("pay", rule="standard", ledger=156, code=1, **sale)
        self.numbered("refund", original_id=paid, amount=70, fees="proportional")
        held = self.numbered("entry", ledger=156, code=1, legs=[{"op": "hold", **sale}] * 2)
        captured = self.numbered("capture", hold_id=held, whole=True)
        if self.random.randrange(2):
            self.numbered("reverse", original_id=captured)

    def calls_on_order(self) -> None:
        """Sends `pay_order`, and some steps. Account 2 is no party."""
        choose = self.random.choice
        name = {"number": f"单-{self.new_id()}", **choose([{}, {"scope": "shop-a"}, {"scope": "茶馆"}])}
        payee, amount = self.random.randrange(5, ACCOUNTS - 1), self.random.randrange(100, 900)
        split = [{"account": 4, "amount": 30}, {"account": payee, "amount": amount - 30}]
        sale = {"op": "pay_order", **name, "amount": amount, "rule": "shop", "payer": choose([1, 1, 1, 3])}
        sale |= choose([{"payee": payee}, {"payee": payee, "metadata": {"商品": "tea"}}, {"payees": split}])
        step = {**name, "order_number": name["number"], "number": "1"}
        calls = [sale]
        if self.random.randrange(3) == 0:
            capture = {"op": "capture_order", **step, "amount": 90, "final": choose([True, False])}
            calls = [{**sale, "capture": False}, capture]
        dispute = {"op": "dispute_order", **step, "amount": 20, "fee": 3}
        calls += choose(
            [
                [],
                [{"op": "refund_order", **step, "amount": 33, "fees": choose(["proportional", "none"])}],
                [dispute],
                [dispute, {"op": "close_dispute", **step, "outcome": choose(["won", "lost"])}],
                [{"op": "cancel_order", **name}],
            ]
        )
        answers = self.send(calls)
        if answers[-1].get("state") != "cancelled":
            self.calls += [call for call, answer in zip(calls, answers) if answer["result"] == "ok"]
        self.orders.append({"op": "lookup_order", **name})

    def facts_on_order(self) -> None:
        """Sends a raised order, and what its channel reports. Account 2 is no party."""
        name = {"number": f"单-{self.new_id()}", **self.random.choice([{}, {"scope": "shop-a"}])}
        payees = [{"account": 4, "amount": 200}, {"account": 5, "amount": 300}]
        sale = {"op": "pay_order", **name, "amount": 500, "rule": "shop", "payer": 1, "payees": payees}
        step = {**name, "order_number": name["number"], "number": "1", "metadata": {"渠道": "cards"}}
        self.send([{**sale, "capture": False}, {"op": "raise_order", **step, "amount": 40, "payee": 5}])
        if self.random.randrange(3) == 0:
            calls = [{"op": "fail_order", **name, "attempt": 1}, {**sale, "attempt": 2}]
        else:
            self.send(
                [
                    {"op": "capture_order", **step, "amount": 90, "payee": 4, "final": False},
                    {"op": "capture_order", **step, "number": "2"},
                    {"op": "refund_order", **step, "amount": 33, "payee": 5},
                    {"op": "dispute_order", **step, "despite_refunds": True, "fee": 3},
                    {"op": "close_dispute", **step, "outcome": "lost"},
                ]
            )
            calls = [
                {"op": "close_dispute", **step, "outcome": "won", "amount": 500, "return_fee": True, "round": 2},
                {"op": "fail_refund", **step},
            ]
        calls = calls[: self.random.randrange(1, 3)]
        self.calls += [call for call, answer in zip(calls, self.send(calls)) if answer["result"] == "ok"]
        self.orders.append({"op": "lookup_order", **name})

    def later_facts_on_order(self) -> None:
        """Sends an order with a refund in shares, and a refund by the channel or a failed cancellation."""
        name = {"number": f"单-{self.new_id()}", **self.random.choice([{}, {"scope": "shop-a"}])}
        payees = [{"account": 4, "amount": 200}, {"account": 5, "amount": 300}]
        step = {**name, "op": "refund_order", "order_number": name["number"], "number": "1"}
        calls: list[Json] = [
            {"op": "pay_order", **name, "amount": 500, "rule": "shop", "payer": 1, "payees": payees},
            {**step, "amount": 50, "payees": [{"account": 4, "amount": 40}, {"account": 5, "amount": 10}]},
        ]
        if self.random.randrange(2):
            calls.append({**step, "number": "2", "amount": 70, "by_channel": True})
        else:
            self.send([*calls, {"op": "cancel_order", **name}])
            calls = [{**step, "op": "fail_refund", "number": name["number"]}]
        self.calls += [call for call, answer in zip(calls, self.send(calls)) if answer["result"] == "ok"]
        self.orders.append({"op": "lookup_order", **name})

    def channel_sale(self) -> None:
        """Sends a sale that the channel has made, and its refund with the channel's amount."""
        name = {"number": f"单-{self.new_id()}", **self.random.choice([{}, {"scope": "shop-a"}])}
        step = {**name, "op": "refund_order", "order_number": name["number"], "number": "1"}
        calls: list[Json] = [
            {"op": "pay_order", **name, "amount": 500, "rule": "shop", "payer": 1, "payee": 5, "by_channel": True},
            {**step, "amount": self.random.choice([70, 505]), "by_channel": True, "includes_fees": True},
        ]
        self.calls += [call for call, answer in zip(calls, self.send(calls)) if answer["result"] == "ok"]
        self.orders.append({"op": "lookup_order", **name})

    def old_payment(self, index: int) -> Json:
        """Returns a new payment between accounts that no random command names. Some numbers rise, and some do not."""
        payer, payee = OLD_PARTIES
        sale = {"op": "pay_order", "payer": payer, "payee": payee, "amount": 500, "rule": "shop"}
        leg = {"debit_account_id": payer, "credit_account_id": payee, "amount": 1, "ledger": 156, "code": 9}
        if index % 1000 == 999:  # far below the others of its series
            return {**sale, "number": f"A-{index // 1000:07}"}
        return [
            {**sale, "number": f"{self.random.getrandbits(48):012x}"},
            {"op": "transfer", "id": self.random.getrandbits(52) | 1 << 52, **leg},
            {"op": "transfer", "id": 10**6 + index, "reference": f"own-{index}", **leg},
            {"op": "pay", "reference": f"P-{index:07}", "rule": "shop", **leg, "amount": 500},
            {**sale, "number": f"{index}", "scope": "shop-b"},
            {**sale, "number": f"A-{1000 + index:07}"},
        ][min(index % 16, 5)]

    def begin(self) -> None:
        guarded = ["debits_must_not_exceed_credits", "history"]
        self.send(
            [
                {
                    "op": "open_account",
                    "id": account,
                    "ledger": 156,
                    "code": 1000 + account % 3,
                    "user_data_32": account,
                    "flags": guarded if 2 < account < ACCOUNTS - 1 else [],
                }
                for account in range(1, ACCOUNTS + 1)
            ]
        )
        self.send([{"op": "day_cut", "book_date": DATES[0], "flags": ["far_ahead"]}])
        self.send(
            [
                self.payment("transfer", debit_account_id=1, credit_account_id=account, amount=9000)
                for account in range(2, 11)
            ]
        )
        # Payments and holds that no random command names.
        self.send(
            [
                self.payment(op, debit_account_id=1, credit_account_id=2, amount=700, code=7)
                for op in ("transfer", "hold") * 3
            ]
        )
        self.sent = self.sent[:-6]
        if self.rules >= 4:
            fees = [
                {"credit_account_id": ACCOUNTS, "code": 2, "rate_ppm": 29000, "min": 2},
                {"credit_account_id": ACCOUNTS - 1, "code": 3, "rate_ppm": 500000, "of": 1, "covered_by": ACCOUNTS},
                {"credit_account_id": ACCOUNTS, "code": 4, "fixed": 5, "on_top": True, "kept": True},
            ]
            self.send([{"op": "set_rule", "rule": "shop", "fees": fees}])

    def run(self, batches: int) -> None:
        for _ in range(batches):
            self.send([self.command() for _ in range(self.random.randrange(1, 30))])
            if self.random.randrange(4) == 0:
                self.chain()
            if self.rules >= 3:
                self.order()
            if self.rules >= 4:
                self.calls_on_order()
            if self.rules >= 5 and self.random.randrange(3) == 0:
                self.facts_on_order()
            if self.rules >= 6 and self.random.randrange(3) == 0:
                self.later_facts_on_order()
            if self.rules >= 7 and self.random.randrange(3) == 0:
                self.channel_sale()

    def day(self, number: int) -> None:
        self.run(25)
        time.sleep(1.1)  # holds expire
        self.run(25)
        self.send([{"op": "day_cut", "book_date": DATES[number]}])

    def write(self, home: Path) -> None:
        """Notes the answers. No hold may expire afterwards."""
        accounts = post(
            HTTP, "/v1/commands", [{"op": "lookup_account", "id": account} for account in range(1, ACCOUNTS + 1)]
        )
        files = {
            "results.txt": self.results,
            "statement.txt": self.statement,
            "accounts.ndjson": map(json.dumps, accounts),
            "retries.ndjson": map(json.dumps, self.retries.values()),
            "declines.ndjson": map(json.dumps, self.declines.values()),
        }
        if self.orders:
            files["calls.ndjson"] = map(json.dumps, self.calls)
            files["orders.ndjson"] = [json.dumps(post(HTTP, "/v1/commands", order)) for order in self.orders]
        for name, lines in files.items():
            (home / name).write_text("".join(line + "\n" for line in lines))


class Release:
    """Released build, and the directory in which it works."""

    def __init__(self, commit: str, home: Path) -> None:
        build = subprocess.run(
            [ROOT / ".ci/released", commit], check=True, stdout=subprocess.PIPE, text=True
        ).stdout.strip()
        self.launcher = f"{build}/suanpan"
        self.format = int(FORMATS[commit])
        self.is_format_1 = self.format == 1
        self.home = home
        self.settings = SETTINGS + ("" if self.is_format_1 else "journal.ring-bytes = 8 MiB\n")

    def run(self, arguments: str) -> None:
        """Runs a verb. It is repeated if it fails, because busy nodes may not answer in time."""
        wait_for(
            lambda: subprocess.run([self.launcher, *arguments.split()], check=False, cwd=self.home).returncode == 0
        )

    @contextmanager
    def process(self, arguments: str, scale: int = 1) -> Iterator["subprocess.Popen[bytes]"]:
        options = {"SUANPAN_JAVA_OPTS": f"{os.environ['SUANPAN_JAVA_OPTS']} -Dsuanpan.history.scale={scale}"}
        with subprocess.Popen([self.launcher, *arguments.split()], cwd=self.home, env=os.environ | options) as process:
            try:
                yield process
            finally:
                process.terminate()

    def export(self, data: str) -> None:
        for date in DATES[:-1]:
            self.run(f"export {data} --book-date {date} --out {date}.csv")


def standalone(release: Release) -> None:
    """`data` after a clean stop, its first files in the signed `archive`, and `crashed` after a loss of power."""
    home = release.home
    (home / "suanpan.conf").write_text(release.settings + ("" if release.is_format_1 else "snapshot.keep = 1\n"))
    traffic = Traffic(release.format)
    with release.process(f"serve --config suanpan.conf --data data --http {HTTP}") as node:
        wait_for(lambda: is_ready(HTTP))
        traffic.begin()
        for day in range(1, len(DATES)):
            traffic.day(day)
            if day > 1:
                post(HTTP, "/v1/snapshots")
        for first in range(0, 0 if release.is_format_1 else FILLER, 5000):
            post(
                HTTP,
                "/v1/commands",
                [
                    {
                        "op": "transfer",
                        "id": 10**6 + first + i,
                        "debit_account_id": 11,
                        "credit_account_id": 12,
                        "amount": 0,
                        "ledger": 156,
                        "code": 9,
                    }
                    for i in range(5000)
                ],
            )
        traffic.run(5)
        time.sleep(2)
        shutil.copytree(home / "data/journal", home / "earlier")
        traffic.send([traffic.payment("transfer", debit_account_id=1, credit_account_id=2, code=7)])
        traffic.write(home)
        node.send_signal(signal.SIGSTOP)
        if release.is_format_1:  # the disk has the commit ring, but not the last pages of the journal
            shutil.copytree(home / "data", home / "crashed", ignore=shutil.ignore_patterns("journal"))
            shutil.copytree(home / "earlier", home / "crashed/journal")
        shutil.rmtree(home / "earlier")
        node.send_signal(signal.SIGCONT)
    subprocess.run(
        "openssl genpkey -algorithm ed25519 -out key.pem && openssl pkey -in key.pem -pubout -out public.pem",
        shell=True,
        check=True,
        cwd=home,
    )
    release.run("journal archive --data data --to archive --sign-with key.pem")
    (home / "key.pem").unlink()
    release.export("--data data --archive archive")


def aging(release: Release) -> None:
    """A node without a history that forgets ids after a second, and refuses old ids by their time."""
    (release.home / "suanpan.conf").write_text(
        release.settings
        + "ledger { retention = 1 s, id-time = uuidv7 }\n"
        + ("" if release.is_format_1 else "history.enabled = false\n")
    )
    traffic = Traffic(rules=1, ids_have_time=True)
    with release.process(f"serve --config suanpan.conf --data data --http {HTTP}"):
        wait_for(lambda: is_ready(HTTP))
        traffic.begin()
        for day in range(1, len(DATES)):
            traffic.day(day)
            if day > 1:
                post(HTTP, "/v1/snapshots")
        time.sleep(1.1)
        traffic.write(release.home)
    release.run("journal archive --data data --to archive")
    release.export("--data data --archive archive")


def killed(release: Release) -> None:
    """From format 5 on: a node that archives its journal itself, and is killed after a restart point."""
    home = release.home
    (home / "suanpan.conf").write_text(release.settings + "journal.roll-bytes = 1 MiB\n")
    (home / "archiving.conf").write_text('include "suanpan.conf"\njournal.archive-to = archive\n')
    traffic = Traffic(release.format)
    filler = {"op": "transfer", "debit_account_id": 11, "credit_account_id": 12, "amount": 0, "ledger": 156, "code": 9}
    with release.process(f"serve --config archiving.conf --data data --http {HTTP}") as node:
        wait_for(lambda: is_ready(HTTP))
        traffic.begin()
        traffic.day(1)
        post(HTTP, "/v1/snapshots")
        traffic.day(2)
        traffic.day(3)
        for first in range(0, 1_000_000, 5000):  # most are repeats, which take little room
            post(HTTP, "/v1/commands", [{**filler, "id": 10**6 + first + i // 10} for i in range(5000)])
        wait_for((home / "data/snapshots/restart-point").exists)
        traffic.run(5)
        time.sleep(2)
        traffic.write(home)
        node.kill()
    (home / "archiving.conf").unlink()


def is_indexed() -> bool:
    with urllib.request.urlopen(f"http://127.0.0.1:{HTTP}/metrics", timeout=120) as answer:
        return re.search(rb"^suanpan_history_index_behind_records\S* 0(\.0)?$", answer.read(), re.MULTILINE) is not None


def indexed(release: Release) -> None:
    """From format 6 on: a stopped node of the scale model, whose history has merged runs and an index of old ids."""
    home = release.home
    (home / "suanpan.conf").write_text(release.settings + "journal.roll-bytes = 4 MiB\nsnapshot.keep = 1\n")
    traffic = Traffic(release.format)
    filler = {"op": "transfer", "debit_account_id": 11, "credit_account_id": 12, "amount": 0, "ledger": 156, "code": 9}
    old: list[list[Json]] = []
    with release.process(f"serve --config suanpan.conf --data data --http {HTTP}", SCALE):
        wait_for(lambda: is_ready(HTTP))
        traffic.begin()
        post(HTTP, "/v1/commands", [{"op": "open_account", "id": i, "ledger": 156, "code": 1} for i in OLD_PARTIES])
        for day in range(1, len(DATES)):
            traffic.day(day)
            for _ in range(70):
                old.append([traffic.old_payment(200 * len(old) + i) for i in range(200)])
                if any(answer["result"] != "ok" for answer in post(HTTP, "/v1/commands", old[-1])):
                    raise ValueError("an old payment was not made")
        for first in range(0, 270_000, 5000):  # these take little room, and push the others out of memory
            post(HTTP, "/v1/commands", [{**filler, "id": 10**7 + first + i} for i in range(5000)])
        post(HTTP, "/v1/snapshots")
        wait_for(lambda: is_indexed() and any((home / "data/history/ids").glob("*.keys")))
        traffic.write(home)
    (home / "old.ndjson").write_text("".join(json.dumps(batch, separators=(",", ":")) + "\n" for batch in old))


def cluster(release: Release) -> None:
    """Three killed members, of which `member-2` has missed the last commands; a `standby`; a `backup`."""
    home = release.home
    addresses = [f"http://127.0.0.1:{HTTP + member}" for member in range(3)]
    settings = release.settings + "cluster { segment-bytes = 16 MiB, checkpoint-interval = 1 s, timeouts = patient }\n"
    (home / "suanpan.conf").write_text(settings)
    for member in range(3):
        (home / f"{member}.conf").write_text(
            f"{settings}cluster {{ members = {json.dumps(MEMBERS)}, "
            f"http-addresses = {json.dumps(addresses)}, member-id = {member} }}\n"
        )
    serve = [f"serve --config {member}.conf --data member-{member} --http {HTTP + member}" for member in range(3)]
    source = f"--config suanpan.conf --from {','.join(MEMBERS)}" + (
        "" if release.is_format_1 else f" --nodes {','.join(addresses)}"
    )
    traffic = Traffic(release.format)
    with release.process(serve[0]) as first, release.process(serve[1]) as second, release.process(serve[2]) as third:
        wait_for(lambda: all(is_ready(HTTP + member) for member in range(3)))
        with release.process(f"standby {source} --data standby --at 127.0.0.1:23460 --http {HTTP + 5}"):
            traffic.begin()
            for day in range(1, len(DATES)):
                traffic.day(day)
                if day == 2:
                    release.run(f"cluster snapshot --nodes {','.join(addresses)}")
            third.kill()
            time.sleep(15)  # an election, if it was the leader
            wait_for(lambda: is_ready(HTTP))
            traffic.run(10)
            time.sleep(1.1)
            traffic.write(home)
            time.sleep(8)  # the last checkpoints
            release.run(f"cluster backup {source} --to backup --at 127.0.0.1:23470 --once")
            time.sleep(3)
            first.kill()
            second.kill()
    release.export("--data member-0")
    for member in range(3):
        (home / f"{member}.conf").unlink()


def main(commit: str, kinds: list[str]) -> None:
    # With the optimising compiler, 5dd34a37 calculates wrong hashes on some processors.
    os.environ["SUANPAN_JAVA_OPTS"] = "-XX:TieredStopAtLevel=1"
    for write in (standalone, aging, killed, indexed, cluster):
        if write.__name__ in kinds:
            with tempfile.TemporaryDirectory() as home:
                write(Release(commit, Path(home)))
                target = ROOT / f"node/src/test/resources/released/{commit}-{write.__name__}.tar.zst"
                # Marks of Aeron's processes and RocksDB's logs have paths of this machine, and no node needs them.
                subprocess.run(
                    [
                        "tar",
                        "--create",
                        "--sort=name",
                        "--owner=0",
                        "--group=0",
                        "--numeric-owner",
                        "--exclude=marks",
                        "--exclude=*.lnk",
                        "--exclude=LOG*",
                        "--use-compress-program=zstd -19 --long=27",
                        "--file",
                        target,
                        "--directory",
                        home,
                        ".",
                    ],
                    check=True,
                )


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:] or ["standalone", "aging", "killed", "indexed", "cluster"])

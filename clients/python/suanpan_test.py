"""Tests of suanpan.py against a real node, which ScriptClientsTest of the module node starts and kills.

    python3 suanpan_test.py NODE UNSTEADY_ADDRESS_OF_THE_NODE RUN

RUN is a number. Its accounts and orders are new.
"""
import gc
import json
import os
import re
import socket
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from unittest import mock
from urllib.request import urlopen
from uuid import uuid4

from suanpan import Client, Status

NODE, UNSTEADY, RUN = sys.argv[1:]
CNY = 156
CHANNEL, WALLET, MERCHANT, FEES, RICH, PAYER, SHOP = range(int(RUN) * 100 + 1, int(RUN) * 100 + 8)
PATIENT_S = 300  # only a hang reaches it


def order(number):
    return f"ORDER-{RUN}-{number}"


def metric(name):
    with urlopen(f"{NODE}/metrics") as page:
        return float(re.search(rf"^{re.escape(name)} (.*)$", page.read().decode(), re.M)[1])


def pay(client, **members):
    key = {} if "reference" in members else {"id": uuid4()}
    return client.transfer(**{**key, "debit_account_id": CHANNEL, "credit_account_id": MERCHANT, "amount": 1, "ledger": CNY, "code": 1, **members})


class ClientTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.client = Client(NODE, deadline_s=PATIENT_S)
        for account in (CHANNEL, WALLET, MERCHANT, FEES, RICH, PAYER, SHOP):
            flags = [] if account == CHANNEL else ["debits_must_not_exceed_credits"]
            cls.client.execute("open_account", id=account, ledger=CNY, code=1, flags=flags)

    def test_everyday_calls(self):
        client = self.client
        pay(client, credit_account_id=WALLET, amount=20_000)
        legs = [{"debit_account_id": WALLET, "credit_account_id": MERCHANT, "amount": 10_000},
                {"debit_account_id": MERCHANT, "credit_account_id": FEES, "amount": 60}]
        paid = client.pay(reference=order(1), ledger=CNY, code=1, legs=legs)
        again = client.pay(reference=order(1), ledger=CNY, code=1, legs=legs)
        self.assertEqual((paid.status, again.status, again.reason), (Status.SUCCEEDED, Status.SUCCEEDED, "exists"))
        client.refund(reference=order(1), original_id=paid.id, amount=3_000)
        for number, end in ((1, client.capture), (2, client.release)):
            hold = client.hold(reference=order(number), debit_account_id=WALLET, credit_account_id=CHANNEL, amount=5_000,
                               ledger=CNY, code=11, timeout_s=86_400)
            self.assertIs(end(reference=order(number), hold_id=hold.id).status, Status.SUCCEEDED)
        self.assertEqual(client.account(WALLET)["available"], 8_000)
        self.assertIsNone(client.account(99))
        self.assertEqual([(row["kind"], row["amount"]) for row in client.statement(WALLET, newest_first=True)], [
            ("release", 5_000), ("hold", 5_000), ("capture", 5_000), ("hold", 5_000), ("refund", 3_000), ("transfer", 10_000),
            ("transfer", 20_000)])

    def test_life_of_an_order(self) -> None:
        client, scope, shop, amount = self.client, f"shop-{RUN}", 2 ** 61 + int(RUN), 2 ** 53 + 1
        client.open_account(id=shop, ledger=CNY, code=1)
        payees, metadata = [{"account": shop, "amount": amount}], {"amount": "007", "fee": "none"}
        step = {"scope": scope, "order_number": "1", "number": "S"}
        outcomes = [
            client.pay_order(scope=scope, number="1", payer=CHANNEL, payees=payees, amount=amount, capture=False, metadata=metadata),
            client.capture_order(**step), client.refund_order(**step, amount=1), client.dispute_order(**step),
            client.close_dispute(**step, outcome="won"), client.cancel_order(scope=scope, number="1")]
        self.assertEqual([one.order["state"] for one in outcomes],
                         ["authorized", "paid", "partly_refunded", "disputed", "partly_refunded", "cancelled"])
        read = client.order("1", scope)
        self.assertEqual((read["captured"], read["payee"], read["metadata"], read["timeline"][0]["amount"]),
                         (amount, shop, metadata, amount))
        self.assertLessEqual(payees[0].items(), read["payees"][0].items())
        self.assertIsNone(client.order("1"))

    def test_cart_with_own_rules_is_found_by_its_channel(self) -> None:
        client, rule, big = self.client, f"cart-{RUN}", 2 ** 54 + 2
        card, books, toys = (2 ** 60 + 10 * int(RUN) + i for i in range(3))
        for account in (card, books, toys):
            client.open_account(id=account, ledger=CNY, code=1)
        client.set_rule(rule=rule, fees=[{"credit_account_id": card, "code": 2, "fixed": 1}])
        paid = client.pay_order(number=rule, scope=rule, payer=card, amount=big + 5, channel=card, channel_number="007",
                                payees=[{"account": books, "amount": big, "rule": rule}, {"account": toys, "amount": 5}])
        self.assertEqual([(one["account"], one["kept"], one.get("rule")) for one in paid.order["payees"]],
                         [(books, big - 1, rule), (toys, 5, None)])
        event = client.order_by_channel(card, "007")["timeline"][0]
        self.assertEqual((event["channel"], event["channel_number"]), (card, "007"))
        self.assertIsNone(client.order_by_channel(card, "7"))
        self.assertRaisesRegex(ValueError, "channel_number: must be valid text", client.order_by_channel, card, 7)
        client.dispute_order(order_number=rule, scope=rule, number="D", payee=toys)
        self.assertIn(rule, [one["number"] for one in client.disputed_orders()])

    def test_facts_of_the_channel_and_lists(self) -> None:
        client, scope, shop = self.client, f"facts-{RUN}", 7700 + int(RUN)
        client.open_account(id=shop, ledger=CNY, code=1)
        sale = {"scope": scope, "number": "1", "payer": CHANNEL, "payee": shop, "amount": 100}
        step = {"scope": scope, "order_number": "1", "number": "S"}
        outcomes = [client.pay_order(**sale, capture=False), client.raise_order(**step, amount=5), client.fail_order(scope=scope, number="1"),
                    client.pay_order(**sale, capture=False), client.pay_order(**sale, attempt=2), client.refund_order(**step),
                    client.fail_refund(**step), client.refund_order(**step)]
        self.assertEqual([i for i, one in enumerate(outcomes) if one.status is not Status.SUCCEEDED], [3, 7])
        self.assertIn("the next attempt is 2", outcomes[-1].text)
        self.assertIn("no order was there", client.cancel_order(number=scope).text)
        for call in [client.submit("pay_order", **{**sale, "number": f"N{n}"}) for n in range(120)]:
            call.result()
        client.refund_order(**step, attempt=2, amount=30)
        self.assertEqual(len({one["number"] for one in client.orders(shop)}), 121)
        self.assertEqual([(one["number"], one["kept"]) for one in client.orders(shop, "partly_refunded")], [("1", 70)])
        client.day_cut(book_date=date(2020, 1, 1), flags=["far_ahead"])
        self.assertEqual(list(client.orders(shop, from_date="2999-01-01")), [])
        self.assertRaises(ValueError, list, client.orders(shop + 100))

    def test_decline_is_reported_only_if_it_is_certain(self) -> None:
        class Node(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                self.rfile.read(int(self.headers["Content-Length"]))
                status, answer = answers.pop(0)
                self.wfile.write(f"HTTP/1.0 {status} X\r\n\r\n{json.dumps(answer)}".encode())

        with ThreadingHTTPServer(("127.0.0.1", 0), Node) as node:
            threading.Thread(target=node.serve_forever, daemon=True).start()
            client = Client(f"http://127.0.0.1:{node.server_port}", deadline_s=PATIENT_S)
            for row in re.findall(r"(?m)^\w.*", (Path(__file__).resolve().parents[1] / "outcomes.table").read_text()):
                op, result, *statuses = row.split()
                answer = {"op": op, "result": result, "sequence": 1, "detail": "do"}
                last = (400, {"applied": "no"}) if result == "bad_input" else (200, [answer])
                answers = [last, (502, {}), last]
                for status in statuses:
                    call = client.submit(op, id=1, number="1")
                    self.assertEqual("error" if call.exception() else call.result().status.value, status, row)
                    if op.endswith("_order") and re.search("attempt|must_be|ambiguous", result):
                        self.assertEqual(call.result().text, f"{result}: do")
            node.shutdown()

    def test_decline_says_why_and_leaves_room_for_another_attempt(self):
        members = {"reference": order(2), "debit_account_id": PAYER, "amount": 300}
        pay(self.client, credit_account_id=PAYER, amount=100)
        for declined in (pay(self.client, **members), pay(self.client, **members)):
            self.assertEqual((declined.status, declined.reason, declined.answer["amount"], declined.answer["available"]),
                             (Status.DECLINED, "exceeds_credits", 300, 100))
        pay(self.client, credit_account_id=PAYER, amount=500)
        self.assertIs(pay(self.client, **members, attempt=2).status, Status.SUCCEEDED)
        self.assertEqual(pay(self.client, **members, attempt=3).reason, "previous_attempt_not_declined")

    def test_long_statement_has_each_row_once_while_payments_arrive(self):
        account, count = CHANNEL + 60, 10_000  # the amount of a payment is its number
        self.client.execute("open_account", id=account, ledger=CNY, code=1)
        for first in range(1, count, 250):
            self.client.pay(id=uuid4(), ledger=CNY, code=1, legs=[
                {"debit_account_id": CHANNEL, "credit_account_id": account, "amount": first + n} for n in range(250)])
        for newest_first in (True, False):
            amounts = []
            for row in self.client.statement(account, newest_first):
                amounts.append(row["amount"])
                if len(amounts) % 900 == 0:
                    count += 1
                    pay(self.client, credit_account_id=account, amount=count)
            self.assertEqual(amounts, list(range(10_000, 0, -1) if newest_first else range(1, count + 1)))

    def test_calls_of_operators_and_all_reads(self):
        client, account = self.client, CHANNEL + 70
        client.open_account(id=account, ledger=CNY, code=1, flags=["debits_must_not_exceed_credits"])
        client.set_limit(account_id=account, credit_limit=100)
        client.freeze(account_id=account, side="debit")
        self.assertEqual(pay(client, debit_account_id=account).reason, "debit_account_frozen")
        client.unfreeze(account_id=account, side="debit")
        hold = client.hold(reference=order("TIP"), debit_account_id=account, credit_account_id=CHANNEL, amount=10, ledger=CNY, code=1)
        client.increment(id=uuid4(), hold_id=hold.id, amount=5)
        self.assertEqual(client.lookup_transfer(id=hold.id).answer["remaining"], 15)
        self.assertEqual(client.reverse(id=uuid4(), original_id=hold.id).answer["reversed"], "hold")
        client.day_cut(book_date=date(2020, 1, 1), flags=["far_ahead"])
        client.set_velocity(account_id=account, max_debit_amount=7)
        self.assertEqual(pay(client, debit_account_id=account, amount=8).reason, "exceeds_velocity_amount")
        self.assertEqual(client.lookup_account(id=account).answer["available"], 100)
        later = client.account_transfers(account_id=account, from_=hold.answer["timestamp"] + 1).answer["transfers"]
        self.assertEqual([row["kind"] for row in later], ["increment", "reverse"])
        self.assertEqual(client.account_balances(account_id=account, limit=1).answer["balances"][0]["debits_pending"], 10)
        self.assertEqual([record["id"] for record in client.search(order("TIP"))], [hold.id])
        self.assertEqual(client.day_cut(book_date=date(1970, 1, 1)).reason, "book_date_must_advance")
        self.assertEqual(client.balances_at(account_id=account, book_date="2999-01-01").reason, "book_date_not_closed")
        self.assertEqual(client.trial_balance().answer["rows"][0]["ledger"], CNY)

    def test_fees_by_rule(self):
        client, rule = self.client, f"rule-{RUN}"
        fees = [{"credit_account_id": CHANNEL + 80, "code": 2, "rate_ppm": 6000, "rounding": "half_up",
                 "bands": [{"from": 2**60, "fixed": 1}]}]
        client.open_account(id=CHANNEL + 80, ledger=CNY, code=4)
        self.assertEqual(client.set_rule(rule=rule, fees=fees).answer["version"], 1)
        self.assertEqual(client.lookup_rule(rule=rule).answer["fees"], fees)
        members = {"rule": rule, "debit_account_id": CHANNEL, "credit_account_id": MERCHANT, "amount": 10_000, "ledger": CNY, "code": 1}
        dry = [client.submit("pay", reference=order("FEE"), dry_run=True, **members) for _ in range(20)]
        self.assertEqual({(call.result().reason, call.result().answer["dry_run"]) for call in dry}, {("ok", True)})
        paid = client.pay(reference=order("FEE"), **members)
        self.assertEqual((paid.reason, [leg["amount"] for leg in paid.answer["legs"]]), ("ok", [10_000, 60]))
        for amount in (3333, 3333, 3334):
            client.refund(id=uuid4(), original_id=paid.id, amount=amount, fees="proportional")
        self.assertEqual([leg["refunded"] for leg in client.lookup_transfer(id=paid.id).answer["legs"]], [10_000, 60])
        self.assertEqual(next(client.statement(CHANNEL + 80))["reference"], order("FEE"))
        holds = client.pay(id=uuid4(), ledger=CNY, code=1, legs=[
            {"op": "hold", "debit_account_id": CHANNEL, "credit_account_id": MERCHANT, "amount": amount} for amount in (1, 2)])
        self.assertEqual([leg["amount"] for leg in client.capture(id=uuid4(), hold_id=holds.id, whole=True).answer["legs"]], [1, 2])
        client.set_name(account_id=CHANNEL + 80, owner="茶馆")
        self.assertEqual(client.lookup_name(account_id=CHANNEL + 80).answer["owner"], "茶馆")

    def test_no_digit_is_lost(self):
        amount = 2 ** 53 + 1
        self.assertEqual(pay(self.client, credit_account_id=RICH, amount=amount).answer["amount"], amount)
        self.assertEqual(self.client.account(RICH)["available"], amount)
        self.assertEqual(next(self.client.statement(RICH))["amount"], amount)
        large = 2 ** 60 + int(RUN)
        self.client.open_account(id=large, ledger=CNY, code=1)
        pay(self.client, credit_account_id=large, amount=Decimal(7))
        self.assertEqual((self.client.account(large)["id"], next(self.client.statement(large))["credit_account_id"]), (large, large))

    def test_bad_input_concerns_nobody_else(self):
        good, bad = {"id": CHANNEL + 50, "ledger": CNY, "code": 1}, {"account_id": CHANNEL + 50}
        calls = [self.client.submit("open_account", **members) for members in (good, bad, good, bad, good)]
        self.assertEqual([str(call.exception() or call.result().status) for call in calls], [
            "Status.SUCCEEDED", "account_id: is not a field of open_account"] * 2 + ["Status.SUCCEEDED"])
        for members, rule in (({"amount": 99.4}, "amount: must be an integer"), ({"reference": None}, "reference: must not be null"),
                              ({"flags": ["linked"]}, "flags: linked"), ({"reference": "x" * 2_000_000}, "the command has more than")):
            with self.assertRaisesRegex(ValueError, rule):
                pay(self.client, **members)
        with self.assertRaisesRegex(ValueError, "there is no record"):
            next(self.client.statement(99))

    def test_concurrent_calls_travel_together(self):
        responses = 'suanpan_http_responses_total{status="200"}'
        before = metric(responses)
        calls = [self.client.submit("transfer", id=uuid4(), debit_account_id=CHANNEL, credit_account_id=MERCHANT, amount=1, ledger=CNY, code=1)
                 for _ in range(1_000)]
        self.assertEqual({call.result().reason for call in calls}, {"ok"})
        self.assertLess(metric(responses) - before, 500)

    def test_overload_makes_clients_wait(self):
        clients = [Client(NODE, deadline_s=PATIENT_S) for _ in range(4)]  # the node takes one request at a time
        with ThreadPoolExecutor(len(clients)) as threads:
            while metric("suanpan_http_overloaded_total") == 0:
                self.assertEqual({outcome.status for outcome in threads.map(pay, clients)}, {Status.SUCCEEDED})

    def test_missing_answer_is_no_failure(self):
        with socket.create_server(("127.0.0.1", 0)) as silent:
            address = "http://127.0.0.1:%d" % silent.getsockname()[1]
            unknown = pay(Client(address, deadline_s=0.2))
            self.assertIs(unknown.status, Status.UNKNOWN)
            self.assertEqual(Client(address, deadline_s=0.2).pay(reference="TEA-1").id, "55d6a4b3-0daa-8049-b4e1-71afcc3bd491")
        refused = pay(Client(address, deadline_s=0.2))
        self.assertIs(refused.status, Status.NOT_APPLIED)
        self.assertIn("Connect call failed", refused.text)
        self.assertIs(pay(self.client, id=unknown.id).status, Status.SUCCEEDED)
        with self.assertRaises(TypeError):
            bool(unknown)
        with self.assertRaises(TimeoutError):
            Client(address, deadline_s=0.2).account(1)

    def test_key_that_must_not_freeze_still_pays(self):
        class Node(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                commands = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                is_allowed = self.headers["Authorization"] == "Bearer K" and all(one["op"] != "freeze" for one in commands)
                answer = json.dumps([{"result": "ok", "sequence": 1}] * len(commands) if is_allowed
                                    else {"applied": "no", "detail": "the key has too low a role"}).encode()
                self.send_response(200 if is_allowed else 403)
                self.send_header("Content-Length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

            def log_message(self, *_):
                pass

        with ThreadingHTTPServer(("127.0.0.1", 0), Node) as node:
            threading.Thread(target=node.serve_forever, daemon=True).start()
            client = Client(f"http://127.0.0.1:{node.server_port}", key="K", deadline_s=PATIENT_S)
            calls = [client.submit("freeze" if n == 7 else "transfer", id=n + 1) for n in range(20)]
            self.assertEqual([n for n, call in enumerate(calls) if call.result().status is not Status.SUCCEEDED], [7])
            self.assertEqual((calls[7].result().status, calls[7].result().text), (Status.NOT_APPLIED, "the key has too low a role"))
            node.shutdown()

    def test_retry_at_read_only_node_stays_unknown(self):
        class Node(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                answer = json.dumps({"type": "urn:problem:suanpan:read_only", "applied": "no", "detail": "read-only"}).encode()
                self.wfile.write(b"HTTP/1.1 503 No\r\nContent-Length: %d\r\n\r\n%s" % (len(answer), answer))

        with ThreadingHTTPServer(("127.0.0.1", 0), Node) as node:
            threading.Thread(target=node.serve_forever, daemon=True).start()
            outcomes = (pay(Client(f"http://127.0.0.1:{node.server_port}", deadline_s=0.1 * 2**n)) for n in range(10))
            self.assertIs(next(one for one in outcomes if "read-only" in one.text).status, Status.UNKNOWN)
            node.shutdown()

    def test_child_process_pays_too(self):
        child = os.fork()
        if child == 0:
            reason = pay(self.client).reason
            gc.collect()
            os._exit(reason != "ok")
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.assertEqual(pay(self.client).reason, "ok", "the parent's connection lives")


class BooksTest(unittest.TestCase):
    def test_it_stops_when_the_books_lack_what_it_has_seen(self):
        first = Client(NODE, deadline_s=PATIENT_S)
        read = first.lookup_account(id=1).answer
        identity, sequence, timestamp = first.seen.split("-")
        self.assertEqual((int(identity, 16) != 0, int(sequence), int(timestamp)), (True, read["sequence"], read["timestamp"]))
        self.assertIsNotNone(Client(NODE, deadline_s=PATIENT_S, seen=first.seen).lookup_account(id=1).reason)
        for seen, cause in ((f"{identity}-{2 ** 60}-{timestamp}", "have gone back"), (f"2-{sequence}-{timestamp}", "are foreign")):
            client = Client(NODE, deadline_s=PATIENT_S, seen=seen)
            stopped = pay(client, reference=order("stopped"))
            self.assertEqual((stopped.status, cause in stopped.text, cause in client.stop_reason), (Status.UNKNOWN, True, True))
            self.assertRaisesRegex(TimeoutError, cause, client.search, order("stopped"))
        self.assertEqual(first.search(order("stopped")), [])
        self.assertRaisesRegex(ValueError, "seen", Client, NODE, seen="1\r\n")


class ProxyTest(unittest.TestCase):
    """Values that are never sent, and answers that a node would not write."""

    RESULT = b'[{"result":"ok","sequence":1}]'

    def proxy(self, answer):
        """Starts a server that answers each request with some bytes, one by one. It then closes, or waits for the next."""
        class Proxy(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"]))
                requests.append(self.path)
                sent = answer(json.loads(body)) if callable(answer) else answer
                for byte in sent:
                    self.wfile.write(bytes([byte]))
                self.close_connection = not re.search(rb"(?i)content-length|chunked", sent)

        requests = []
        server = ThreadingHTTPServer(("127.0.0.1", 0), Proxy)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}", requests

    def test_every_legal_answer_is_read(self):
        first, rest = self.RESULT[:10], self.RESULT[10:]
        for answer in (
                b"HTTP/1.1 200 OK\r\nTransfer-Encoding: Chunked\r\n\r\nA;x=y\r\n%s\r\n14\r\n%s\r\n0\r\nSum: 1\r\n\r\n" % (first, rest),
                b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Hints\r\nLink: x\r\n\r\nHTTP/1.1 200\r\ncontent-length:30\r\n\r\n" + self.RESULT,
                b"HTTP/1.1 200 OK\r\nConnection: te, close\r\n\r\n" + self.RESULT,
                b"HTTP/1.0 200 OK\n\n" + self.RESULT):
            address, requests = self.proxy(answer)
            client = Client(address, deadline_s=PATIENT_S)
            self.assertIs(pay(client).status, Status.SUCCEEDED, answer)
            self.assertEqual(len(requests), 1, answer)
            self.assertIs(pay(client).status, Status.SUCCEEDED, answer)

    def test_request_without_room_is_split_down_to_the_call_that_has_none(self):
        def answer(commands):
            result = "legs_exhausted" if any(int(command["amount"]) == 50 for command in commands) else "ok"
            return b"HTTP/1.0 200 OK\n\n" + json.dumps([{"result": result, "sequence": 1}] * len(commands)).encode()

        client = Client(self.proxy(answer)[0], deadline_s=PATIENT_S)
        calls = [client.submit("pay_order", number=str(amount), payer=1, payee=2, amount=amount) for amount in range(1, 51)]
        self.assertEqual([call.result().reason for call in calls], ["ok"] * 49 + ["legs_exhausted"])

    def test_answer_of_a_proxy_proves_nothing(self):
        for status, body in ((503, b"upstream reset"), (503, b"{}"), (400, b"[]"), (200, b"[]")):
            address, _ = self.proxy(b"HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))
            outcomes = (pay(Client(address, deadline_s=0.1 * 2**n)) for n in range(10))
            self.assertIs(next(one for one in outcomes if address in one.text).status, Status.UNKNOWN, body)

    def test_inexact_value_is_not_sent(self):
        address, requests = self.proxy(b"HTTP/1.1 200 OK\r\nContent-Length: 30\r\n\r\n" + self.RESULT)
        client = Client(address, deadline_s=PATIENT_S)
        for members in ({"reference": b"A"}, {"reference": object()}, {"reference": "A\ud800"}, {"reference": ["A"]},
                        {"amount": 1.0}, {"amount": Decimal("0.5")}, {"id": b"1"}, {"legs": [{"amount": 1e3}]}):
            with self.assertRaises(ValueError, msg=members):
                pay(client, **members)
        for read in (client.account, client.search, lambda value: next(client.statement(value))):
            for value in (1.0, b"1", None):
                self.assertRaises(ValueError, read, value)
        self.assertRaises(ValueError, Client, address, key="K\n")
        self.assertEqual(requests, [])

    def test_call_without_idempotency_key_is_not_sent(self) -> None:
        address, requests = self.proxy(b"HTTP/1.1 200 OK\r\nContent-Length: 30\r\n\r\n" + self.RESULT)
        client = Client(address, deadline_s=PATIENT_S)
        for op in "transfer hold capture release increment refund reverse pay entry".split():
            for members in ({}, {"reference": ""}, {"attempt": 2}, {"dry_run": True}):
                self.assertRaisesRegex(ValueError, "needs a reference or an id", client.submit, op, amount=1, **members)
        for op in "pay_order capture_order refund_order raise_order cancel_order dispute_order close_dispute fail_order fail_refund".split():
            self.assertRaisesRegex(ValueError, "needs a number", client.submit, op, order_number="1")
        self.assertEqual(requests, [])

    def test_slow_names_delay_no_other_client(self):
        address, _ = self.proxy(b"HTTP/1.1 200 OK\r\nContent-Length: 30\r\n\r\n" + self.RESULT)
        has_ended, real = threading.Event(), socket.getaddrinfo
        self.addCleanup(has_ended.set)

        def look_up(host, *others, **named):
            if host.startswith("slow"):
                has_ended.wait()
                raise OSError("no such name")
            return real("127.0.0.1", *others, **named)

        with mock.patch("socket.getaddrinfo", look_up):
            calls = [Client(f"http://slow{n}.invalid:1", deadline_s=0.1).submit("transfer", id=1) for n in range(40)]
            self.assertEqual({call.result().status for call in calls}, {Status.NOT_APPLIED})
            self.assertIs(pay(Client(address.replace("127.0.0.1", "fast.invalid"), deadline_s=PATIENT_S)).status, Status.SUCCEEDED)


class FailoverTest(unittest.TestCase):
    """Three servers play members. The client's next address is never that of the leader."""

    def member(self, role: str, questions: int = 0) -> str:
        """Starts a member that answers payments after some questions about its health. Without a role it answers nothing."""
        asked, has_ended, payments = threading.Semaphore(0), threading.Event(), self.payments

        class Member(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                self.answer(json.dumps({"status": "ready", "role": role}).encode())
                asked.release()

            def do_POST(self) -> None:
                payments.append((role, self.rfile.read(int(self.headers["Content-Length"]))))
                for _ in range(questions):
                    asked.acquire()
                self.answer(ProxyTest.RESULT)

            def answer(self, body: bytes) -> None:
                if role:
                    self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
                else:
                    has_ended.wait()

        server = ThreadingHTTPServer(("127.0.0.1", 0), Member)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        for step in (server.server_close, server.shutdown, has_ended.set):
            self.addCleanup(step)
        return f"http://127.0.0.1:{server.server_port}"

    def setUp(self) -> None:
        self.payments: list[tuple[str, bytes]] = []

    def test_it_goes_from_a_silent_node_straight_to_the_leader(self) -> None:
        client = Client(self.member(""), self.member("follower"), self.member("leader"), deadline_s=PATIENT_S)
        self.assertIs(pay(client).status, Status.SUCCEEDED)
        self.assertEqual([role for role, _ in self.payments if role], ["leader"])
        self.assertEqual(len({body for _, body in self.payments}), 1)

    def test_slow_leader_gets_a_payment_once(self) -> None:
        client = Client(self.member("leader", questions=6), self.member("follower"), deadline_s=PATIENT_S)
        self.assertIs(pay(client).status, Status.SUCCEEDED)
        self.assertEqual([role for role, _ in self.payments], ["leader"])


class UnsteadyNetworkTest(unittest.TestCase):
    """Connections break all the time, and the node is killed and started again. Two threads send each order."""

    def test_each_order_is_paid_once(self):
        client = Client(UNSTEADY, UNSTEADY, deadline_s=PATIENT_S)
        orders, money = 600, 400
        pay(client, credit_account_id=SHOP, amount=money)
        with ThreadPoolExecutor(16) as threads:
            calls = [threads.submit(pay, client, reference=order(100 + n // 2), debit_account_id=SHOP, credit_account_id=FEES)
                     for n in range(2 * orders)]
            while not calls[-1].done():
                rows = [row["id"] for row in client.statement(FEES)]
                self.assertEqual(len(rows), len(set(rows)))
        statuses = [call.result().status for call in calls]
        self.assertEqual(statuses[::2], statuses[1::2])
        self.assertEqual((statuses.count(Status.SUCCEEDED), statuses.count(Status.DECLINED)), (2 * money, 2 * (orders - money)))
        self.assertEqual(sum(row["debit_account_id"] == SHOP for row in client.statement(SHOP)), money)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])

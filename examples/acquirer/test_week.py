#!/usr/bin/env python3
"""Kills the week at random points, and compares every payout with a calculation that shares only the week's events.

SEED repeats the points, and KILLS sets their number.
"""
import os
import random
import re
import signal
import subprocess
import tempfile
import threading
import unittest
from contextlib import suppress
from decimal import Decimal
from pathlib import Path

import partners
import week
from acquirer import PROGRAM
from week import BAKERY, BOOKS, KIOSK, MONDAY, SUNDAY, TAXI, TEA_HOUSE, THURSDAY, TRAVEL, TUESDAY, WEDNESDAY

# For each night that pays a merchant, the last day whose takings it pays. Thursday is a holiday,
# so Wednesday pays only what has waited for the late bill.
NEXT_DAY = {MONDAY: MONDAY, TUESDAY: TUESDAY, WEDNESDAY: TUESDAY, THURSDAY: THURSDAY, SUNDAY: SUNDAY}
PAYDAYS = {TEA_HOUSE: NEXT_DAY, BAKERY: NEXT_DAY, KIOSK: NEXT_DAY, TAXI: {day: day for day in week.DAYS},
           BOOKS: {THURSDAY: THURSDAY}, TRAVEL: {TUESDAY: MONDAY, THURSDAY: TUESDAY, SUNDAY: THURSDAY}}
MINIMUM = {TEA_HOUSE: 2_000, BAKERY: 2_000, KIOSK: 2_000}


def fee(order):
    return (order.amount * 6 + 500) // 1_000 if order.channel == "wechat" else (order.amount * 12 + 500) // 1_000 + 30


def calculate(merchant):
    """Returns the payouts of a merchant by book date, and its balance at the end."""
    orders = [order for order in week.ORDERS if order.merchant == merchant]
    changes = [(order.day, order.amount - fee(order)) for order in orders]
    late = [order for order in orders if (order.channel, order.day) == week.LATE_BILL]
    repayments = [(back.day, fee(back.order) * back.amount // back.order.amount - back.amount)
                  for back in week.REFUNDS if back.order.merchant == merchant]
    repayments += [(back.day, -back.amount) for back in week.CHARGEBACKS if back.order.merchant == merchant]
    payouts, kept, paid, before = {}, {}, 0, MONDAY - week.DAY
    for night, last in PAYDAYS[merchant].items():
        unconfirmed = sum(order.amount - fee(order) for order in late if order.day == night == last)
        if merchant == TRAVEL:
            kept = {day: amount for day, amount in kept.items() if (night - day).days < 3}
            kept[night] = sum(order.amount for order in orders if before < order.day <= last) // 10
        owed = sum(amount for day, amount in changes if day <= last) - unconfirmed - paid - sum(kept.values())
        owed += sum(amount for day, amount in repayments if day <= night)
        if owed >= MINIMUM.get(merchant, 1):
            payouts[night] = owed
            paid += 0 if (night, merchant) == week.FAILED_PAYOUT else owed
        before = last
    return payouts, paid, sum(amount for _, amount in changes + repayments) - paid - sum(kept.values())


def run(home, day=None, later_lines=0, delay_s=0.0):
    """Runs the week. Kills all its processes some lines of output, and some time, after a day has begun."""
    with subprocess.Popen([Path(__file__).resolve().with_name("run"), home], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8", start_new_session=True) as process:
        def kill():
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)

        timer = threading.Timer(delay_s, kill)
        lines = []
        last = None
        for line in process.stdout:
            lines.append(line)
            if day and last is None and line.startswith("== ") and line.split()[2] >= str(day):
                last = len(lines) + later_lines
            if len(lines) == last:
                timer.start()
        timer.cancel()
        return process.wait(), "".join(lines)


class WeekTest(unittest.TestCase):
    def test_should_pay_every_merchant_once_although_it_is_killed(self):
        commit = subprocess.run(["git", "rev-parse", "HEAD"], capture_output=True, text=True, check=False).stdout
        seed = int(os.environ.get("SEED", int(commit[:8] or "0", 16)))
        print(f"SEED={seed}", flush=True)
        chance = random.Random(seed)
        with tempfile.TemporaryDirectory() as directory:
            home = Path(directory)
            seen = {}
            for day in sorted(chance.choices(week.DAYS, k=int(os.environ.get("KILLS", "3")))):
                code, output = run(home, day, chance.randrange(6), chance.uniform(0, 0.3))
                self.assertIn(code, (0, -signal.SIGKILL), output)
                seen |= {file: file.stat().st_ino for file in home.glob("payouts/payouts-*") if file not in seen}
            code, output = run(home)
            self.assertEqual(0, code, output)

            self.assertEqual(seen, {file: file.stat().st_ino for file in seen}, "a bank file is written once")
            expected = {merchant: calculate(merchant) for merchant in PAYDAYS}
            self.assertCountEqual(
                [(f"{night:%Y%m%d}-{merchant}", amount)
                 for merchant, (payouts, _, _) in expected.items() for night, amount in payouts.items()],
                [(payout.number, payout.amount) for payout in partners.read_payouts(home)])
            ledger = {int(cells[0]): tuple(int(Decimal(cell) * 100) for cell in cells[1:3])
                      for cells in map(str.split, output.splitlines()) if cells and cells[0].startswith("2001")}
            self.assertEqual({merchant: figures[1:] for merchant, figures in expected.items()}, ledger)
            self.assertEqual(len(week.DAYS), len(list(home.glob("payouts/statements-*.csv"))))
            tuesday = next(payout for payout in partners.read_payouts(home) if payout.number.startswith("20250429"))
            self.assertEqual(WEDNESDAY, tuesday.day, "a late bill delays only its own money")
            self.check_report(home, sum(payouts.get(THURSDAY, 0) for payouts, _, _ in expected.values()))

    def check_report(self, home: Path, paid: int) -> None:
        subprocess.run([*PROGRAM, "report", "--data", "ledger", "--night",
                        "night.conf", "--book-date", str(THURSDAY), "--out", "report.html"], cwd=home, check=True)
        page = re.sub(r"(<[^>]*>|\s)+", " ", (home / "report.html").read_text(encoding="utf-8"))
        for part in (f"paid 5 {Decimal(paid).scaleb(-2):,}", "shop-6 · FLIGHT charged back 610.00", "kept 1 189.78",
                     "refund 1 -420.00 -420.00", f"reconciled: book date {THURSDAY}"):
            self.assertIn(part, page)

    def test_should_have_a_week_in_which_each_rule_decides_a_payout(self):
        self.assertNotIn(THURSDAY, calculate(TEA_HOUSE)[0], "below zero after a refund")
        self.assertIn(SUNDAY, calculate(TEA_HOUSE)[0])
        self.assertNotIn(MONDAY, calculate(KIOSK)[0], "below the minimum")
        self.assertIn(week.FAILED_PAYOUT[0], calculate(BAKERY)[0])


if __name__ == "__main__":
    unittest.main()

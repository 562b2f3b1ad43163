"""Runs a week of an acquirer, with its own clock. Kill it at any moment: the same command goes on."""
import argparse
import fcntl
import os
import re
import shutil
import subprocess
import sys
import time
from datetime import date
from pathlib import Path
from typing import Any

import partners
import week

HERE = Path(__file__).resolve().parent
TOP = HERE.parent.parent
sys.path.append(str(TOP / "clients/python"))
from suanpan import Client, Status  # type: ignore[import-not-found]  # noqa: E402

CNY = 156
CHANNELS = {"wechat": 10010001, "card": 10010002}
BANK, RESERVE, CLEARING, CONTROL, EQUITY, FEES = 10020001, 20030006, 29030001, 29090001, 30020001, 40010001
WAITS_FOR_A_BILL = 75


def must(outcome: Any, *harmless: str) -> Any:
    if outcome.status != Status.SUCCEEDED and outcome.reason not in harmless:
        sys.exit(f"The node has answered {outcome}")
    return outcome


def open_books(ledger: Any) -> None:
    guards = {BANK: ["credits_must_not_exceed_debits"]}
    guards |= {account: ["debits_must_not_exceed_credits"] for account in [*week.USUAL_PRICES, RESERVE]}
    for account in [*CHANNELS.values(), CLEARING, CONTROL, EQUITY, FEES, *guards]:
        must(ledger.open_account(id=account, ledger=CNY, code=account // 10_000, flags=guards.get(account, [])))
    must(ledger.set_rule(rule="wechat", fees=[{"credit_account_id": FEES, "code": 2, "rate_ppm": 6_000}]))
    must(ledger.set_rule(rule="card", fees=[{"credit_account_id": FEES, "code": 2, "rate_ppm": 12_000, "fixed": 30}]))
    cut(ledger, week.MONDAY)
    must(ledger.transfer(reference="CAPITAL", ledger=CNY, **leg(BANK, EQUITY, week.CAPITAL, 80)))


def leg(debit: int, credit: int, amount: int, code: int) -> dict[str, int]:
    return {"debit_account_id": debit, "credit_account_id": credit, "amount": amount, "code": code}


def cut(ledger: Any, to: date) -> None:
    must(ledger.day_cut(book_date=str(to)), "book_date_must_advance")


def trade(ledger: Any, today: date) -> None:
    """Books a day as a gateway would. Each command has a reference, so a repeat books nothing."""
    for order in week.ORDERS:
        if order.day == today:
            must(ledger.pay(reference=order.number, rule=order.channel, ledger=CNY,
                            **leg(CHANNELS[order.channel], order.merchant, order.amount, 1)))
    for back in week.REFUNDS:
        if back.day == today:
            print(f"refund of {back.order.number} after its settlement: {partners.yuan(back.amount)} CNY")
            must(ledger.refund(reference=back.number, original_id=ledger.search(back.order.number)[0]["id"],
                               amount=back.amount, fees="proportional"))
    for back in week.CHARGEBACKS:
        if back.day == today:
            print(f"chargeback of {back.order.number}: {partners.yuan(back.amount)} CNY")
            must(ledger.pay(reference=back.number, ledger=CNY, legs=[
                leg(back.order.merchant, CLEARING, back.amount, 61),
                leg(CLEARING, CHANNELS[back.order.channel], back.amount, 60)]))
    for channel, account in CHANNELS.items():
        amount = week.takings(channel, today)
        debit, credit = (BANK, account) if amount >= 0 else (account, BANK)
        must(ledger.transfer(reference=f"{channel}-{today}", ledger=CNY, **leg(debit, credit, abs(amount), 20)))


def start(home: Path, *words: str, **streams: Any) -> "subprocess.Popen[bytes]":
    """Starts the program. It ends with this process, however that ends."""
    command = ["setpriv", "--pdeathsig", "KILL", str(TOP / "suanpan"), *words]
    return subprocess.Popen(command, cwd=home, close_fds=False, **streams)


def suanpan(home: Path, *words: str, harmless: int = 0) -> None:
    print("$ suanpan", *words, flush=True)
    code = start(home, *words).wait()
    if code not in (0, harmless):
        sys.exit(f"suanpan {words[0]} has ended with exit code {code}")


def await_ports(node: "subprocess.Popen[bytes]", log: Path) -> tuple[str, str]:
    while node.poll() is None:
        text = log.read_text(errors="replace")
        http, tcp = re.search(r"ready at (http\S+)\s", text), re.search(r"tcp port +([0-9.:]+)\s", text)
        if http and tcp:
            return http[1], tcp[1]
        time.sleep(0.1)
    sys.exit(f"The node has ended:\n{log.read_text(errors='replace')}")


def run_week(home: Path, url: str, address: str) -> None:
    ledger = Client(url, deadline_s=60)
    open_books(ledger)
    clock = home / "clock"
    for today in week.DAYS:
        if not clock.exists() or today >= date.fromisoformat(clock.read_text()):
            print(f"\n== {today:%A} {today}" + (", a holiday" if today == week.HOLIDAY else ""), flush=True)
            trade(ledger, today)
            cut(ledger, today + week.DAY)
            partners.deliver_bills(home, today)
            partners.close_bank_day(home, today)
            suanpan(home, "night", "--plan", "night.conf", "--node", url,
                    harmless=WAITS_FOR_A_BILL if today == week.LATE_BILL[1] else 0)
            partners.deliver(home, "clock", str(today + week.DAY))
    monday = week.SUNDAY + week.DAY
    print(f"\n== {monday:%A} {monday}: the bank answers the files of the weekend")
    partners.close_bank_day(home, monday)
    files = sorted({payout.file for payout in partners.read_payouts(home) if payout.day == monday})
    suanpan(home, "settle", "--node", address, "--answers", *(f"bank/answers/{file}.xml" for file in files))
    print("\nmerchant      paid out    balance")
    for merchant in week.USUAL_PRICES:
        paid = sum(row["amount"] for row in ledger.statement(merchant) if row["kind"] == "capture")
        account = ledger.account(merchant)
        balance = account["credits_posted"] - account["debits_posted"] - account["debits_pending"]
        print(f"{merchant} {partners.yuan(paid):>13} {partners.yuan(balance):>10}")


def main() -> None:
    arguments = argparse.ArgumentParser(prog="run", description=__doc__)
    arguments.add_argument("directory", nargs="?", type=Path, default=HERE / "data",
                           help="receives the ledger and all files (default: data beside this script)")
    home = arguments.parse_args().directory.resolve()
    if home.exists() and any(home.iterdir()) and not (home / "acquirer.lock").exists():
        sys.exit(f"{home} has other files. Name an empty directory.")
    home.mkdir(parents=True, exist_ok=True)
    with open(home / "acquirer.lock", "w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            print(f"Waiting until the other week in {home} has ended.", flush=True)
            fcntl.flock(lock, fcntl.LOCK_EX)
        os.set_inheritable(lock.fileno(), True)  # the lock lasts until the node has ended too
        (home / "bank/answers").mkdir(parents=True, exist_ok=True)
        shutil.copytree(HERE / "settings", home, dirs_exist_ok=True)
        print("Starting a node. The first time builds it, which takes a few minutes.", flush=True)
        with open(home / "node.log", "w") as log:
            node = start(home, "serve", "--config", "node.conf", "--data", "ledger", stdout=log, stderr=log)
        try:
            run_week(home, *await_ports(node, home / "node.log"))
            print(f"\nAll files are in {home}.")
        finally:
            node.terminate()
            node.wait()


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit("Stopped. The same command goes on.")

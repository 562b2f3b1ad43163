"""Runs a week of an acquirer, with its own clock. Kill it at any moment: the same command goes on."""
import argparse
import csv
import fcntl
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
import webbrowser
from datetime import date
from pathlib import Path
from typing import Any

import partners
import week

HERE = Path(__file__).resolve().parent
TOP = HERE.parent.parent
sys.path.append(str(TOP / "clients/python"))
from suanpan import Client, Status  # noqa: E402

PROGRAM = shlex.split(os.environ.get("ACQUIRER_PROGRAM", "")) or [str(TOP / "suanpan")]
CNY = 156
CHANNELS = {"wechat": 10010001, "card": 10010002}
BANK, RESERVE, CONTROL, EQUITY, FEES = 10020001, 20030006, 29090001, 30020001, 40010001
NAMES = {CHANNELS["wechat"]: "WeChat Pay", CHANNELS["card"]: "Cards", BANK: "Bank", RESERVE: "Reserve of Travel Agency",
         CONTROL: "Settlement", EQUITY: "Equity", FEES: "Fee income"}
ACCOUNT_CODES = {1001: "Channels", 1002: "Banks", 2001: "Merchants", 2003: "Reserves", 2909: "Control", 3002: "Equity",
                 4001: "Income"}
TRANSFER_CODES = {1: "Sale", 2: "Fee", 11: "Payout", 12: "Reserve", 20: "Remittance", 80: "Capital"}
WAITS_FOR_A_BILL = 75


def must(outcome: Any, *harmless: str) -> Any:
    if outcome.status != Status.SUCCEEDED and outcome.reason not in harmless:
        sys.exit(f"The node has answered {outcome}")
    return outcome


def open_books(ledger: Any) -> None:
    guards = {BANK: ["credits_must_not_exceed_debits"]}
    guards |= {account: ["debits_must_not_exceed_credits"] for account in [*week.USUAL_PRICES, RESERVE]}
    for merchant in week.USUAL_PRICES:
        guards[merchant].append("needs_confirmation")
    for account in [*CHANNELS.values(), CONTROL, EQUITY, FEES, *guards]:
        must(ledger.open_account(id=account, ledger=CNY, code=account // 10_000, flags=guards.get(account, [])))
    for subject, names in (("account_id", NAMES), ("account_code", ACCOUNT_CODES), ("transfer_code", TRANSFER_CODES)):
        for number, name in names.items():
            must(ledger.set_name(name=name, **{subject: number}))
    for row in csv.DictReader((HERE / "settings/merchants.csv").read_text(encoding="utf-8").splitlines()):
        must(ledger.set_name(account_id=int(row["account"]), owner=row["name"]))
    must(ledger.set_rule(rule="wechat", fees=[{"credit_account_id": FEES, "code": 2, "rate_ppm": 6_000}]))
    must(ledger.set_rule(rule="card", fees=[{"credit_account_id": FEES, "code": 2, "rate_ppm": 12_000, "fixed": 30}]))
    cut(ledger, week.MONDAY)
    must(ledger.transfer(reference="CAPITAL", ledger=CNY, **leg(BANK, EQUITY, week.CAPITAL, 80)))


def leg(debit: int, credit: int, amount: int, code: int) -> dict[str, int]:
    return {"debit_account_id": debit, "credit_account_id": credit, "amount": amount, "code": code}


def cut(ledger: Any, to: date) -> None:
    # The dates of this week are far from today's. Your own day-cuts need no flag.
    must(ledger.day_cut(book_date=str(to), flags=["far_ahead"]), "book_date_must_advance")


def trade(ledger: Any, today: date) -> None:
    """Books a day as a gateway would. Each command has a number, so a repeat books nothing."""
    for order in week.ORDERS:
        if order.day == today:
            must(ledger.pay_order(number=order.number, scope=order.scope, payer=CHANNELS[order.channel],
                                  payee=order.merchant, amount=order.amount, rule=order.channel))
    for back in week.REFUNDS:
        if back.day == today:
            print(f"refund of {back.order.number} after its settlement: {partners.yuan(back.amount)} CNY")
            must(ledger.refund_order(order_number=back.order.number, scope=back.order.scope, number=back.number,
                                     amount=back.amount))
    for back in week.CHARGEBACKS:
        if back.day == today:
            print(f"chargeback of {back.order.number}: {partners.yuan(back.amount)} CNY")
            must(ledger.dispute_order(order_number=back.order.number, scope=back.order.scope, number=back.number,
                                      amount=back.amount))
    for channel, account in CHANNELS.items():
        amount = week.takings(channel, today)
        debit, credit = (BANK, account) if amount >= 0 else (account, BANK)
        must(ledger.transfer(id=int(f"{today:%Y%m%d}{account}"), reference=f"{channel}-{today}", ledger=CNY,
                             **leg(debit, credit, abs(amount), 20)))


def start(home: Path, *words: str, **streams: Any) -> "subprocess.Popen[bytes]":
    """Starts the program. It ends with this process, however that ends."""
    command = ["setpriv", "--pdeathsig", "KILL", *PROGRAM, *words]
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
    print("\nmerchant      paid out    balance  unconfirmed")
    for merchant in week.USUAL_PRICES:
        paid = sum(row["amount"] for row in ledger.statement(merchant) if row["kind"] == "capture")
        account = ledger.account(merchant)
        balance = account["credits_posted"] - account["debits_posted"] - account["debits_pending"]
        print(f"{merchant} {partners.yuan(paid):>13} {partners.yuan(balance):>10}",
              f"{partners.yuan(account['unconfirmed']):>12}")


def main() -> None:
    arguments = argparse.ArgumentParser(prog="run", description=__doc__)
    arguments.add_argument("directory", nargs="?", type=Path, default=HERE / "data",
                           help="receives the ledger and all files (default: data beside this script)")
    arguments.add_argument("--console", action="store_true", help="then keep the node running, and open its console")
    options = arguments.parse_args()
    home = options.directory.resolve()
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
            url, address = await_ports(node, home / "node.log")
            run_week(home, url, address)
            print(f"\nAll files are in {home}.")
            if options.console:
                print(f"Open {url}/console#orders and search for CAKE. Ctrl-C stops the node.", flush=True)
                if sys.stdout.isatty() and {"DISPLAY", "WAYLAND_DISPLAY"} & set(os.environ):
                    webbrowser.open(f"{url}/console#orders")
                node.wait()
        finally:
            node.terminate()
            node.wait()


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit("Stopped. The same command goes on.")

"""Stand-ins for the two channels and the bank. They never read the ledger: they know the week and the bank files."""
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from pathlib import Path
from xml.etree import ElementTree

import week

WECHAT_HEADER = (
    "交易时间,公众账号ID,商户号,特约商户号,设备号,微信订单号,商户订单号,用户标识,交易类型,交易状态,"
    "付款银行,货币种类,应结订单金额,代金券金额,微信退款单号,商户退款单号,退款金额,充值券退款金额,"
    "退款类型,退款状态,商品名称,商户数据包,手续费,费率,订单金额,申请退款金额,费率备注")
WECHAT_FOOTER = "总交易单数,应结订单总金额,退款总金额,充值券退款总金额,手续费总金额,订单总金额,申请退款总金额"
ISO = "urn:iso:std:iso:20022:tech:xsd:"


@dataclass(frozen=True)
class Payout:
    file: str
    number: str
    amount: int
    # Day on which the bank works on it.
    day: date

    @property
    def is_rejected(self) -> bool:
        return self.number == "{:%Y%m%d}-{}".format(*week.FAILED_PAYOUT)


def yuan(fen: int) -> str:
    return str(Decimal(fen).scaleb(-2))


def deliver(home: Path, name: str, text: str) -> None:
    """Writes a file whole, or not at all."""
    (home / name).parent.mkdir(parents=True, exist_ok=True)
    (home / ".part").write_text(text, encoding="utf-8")
    (home / ".part").replace(home / name)


def deliver_bills(home: Path, today: date) -> None:
    for channel, bill in (("wechat", wechat_bill), ("card", card_bill)):
        for day in week.DAYS:
            if today == (day + week.DAY if (channel, day) == week.LATE_BILL else day):
                orders = [order for order in week.ORDERS if (order.channel, order.day) == (channel, day)]
                refunds = [back for back in week.REFUNDS if (back.order.channel, back.day) == (channel, day)]
                deliver(home, f"bills/{channel}-{day}.csv", bill(day, orders, refunds))


def wechat_bill(day: date, orders: list[week.Order], refunds: list[week.Repayment]) -> str:
    def line(*cells: object) -> str:
        return ",".join(f"`{cell}" for cell in cells)

    def row(order: week.Order, refund: str, paid: int, back: int) -> str:
        return line(f"{day} 12:00:00", "wx0", 1900000001, 0, "", "42" + order.number, order.number, "payer", "JSAPI",
                    "REFUND" if refund else "SUCCESS", "OTHERS", "CNY", yuan(paid), "0.00",
                    "50" + refund if refund else 0, refund or 0, yuan(back), "0.00", "ORIGINAL" if refund else "",
                    "SUCCESS" if refund else "", "goods", "", "0.00000", "0.00%", yuan(paid), yuan(back), "")

    rows = [row(order, "", order.amount, 0) for order in orders]
    rows += [row(back.order, back.number, 0, back.amount) for back in refunds]
    paid, refunded = yuan(sum(order.amount for order in orders)), yuan(sum(back.amount for back in refunds))
    totals = line(len(rows), paid, refunded, "0.00", "0.00000", paid, refunded)
    return "\r\n".join([WECHAT_HEADER, *rows, WECHAT_FOOTER, totals, ""])


def card_bill(day: date, orders: list[week.Order], refunds: list[week.Repayment]) -> str:
    rows = [f"{day} 12:00:00,sale,{order.number},,{yuan(order.amount)},CNY" for order in orders]
    rows += [f"{day} 12:00:00,refund,{back.order.number},{back.number},{yuan(-back.amount)},CNY" for back in refunds]
    rows += [f"{day} 12:00:00,chargeback,{back.order.number},{back.number},{yuan(-back.amount)},CNY"
             for back in week.CHARGEBACKS if back.day == day]
    return "\n".join(["time,type,order,refund,amount,currency", *rows, ""])


def business_day_from(day: date) -> date:
    return business_day_from(day + week.DAY) if day.weekday() > 4 or day == week.HOLIDAY else day


def read_payouts(home: Path) -> list[Payout]:
    """Reads all pain.001 files that the acquirer has written."""
    def text(element: ElementTree.Element, name: str) -> str:
        return element.findtext(f".//{{*}}{name}", "")

    return [
        Payout(text(file, "MsgId"), text(payout, "EndToEndId"), int(Decimal(text(payout, "InstdAmt")) * 100),
               business_day_from(date.fromisoformat(text(file, "Dt"))))
        for file in (ElementTree.parse(path).getroot() for path in sorted(home.glob("payouts/payouts-*.xml")))
        for payout in file.iterfind(".//{*}CdtTrfTxInf")
    ]


def close_bank_day(home: Path, today: date) -> None:
    """Answers the bank files that are due today, and writes the day's statement."""
    payouts = read_payouts(home)
    for file in {payout.file for payout in payouts if payout.day == today}:
        deliver(home, f"bank/answers/{file}.xml", answer([payout for payout in payouts if payout.file == file]))
    entries = [(week.MONDAY, "CAPITAL", week.CAPITAL)]
    entries += [(day, f"{name}-{day}", week.takings(name, day)) for name in ("wechat", "card") for day in week.DAYS]
    entries += [(payout.day, payout.number, -payout.amount) for payout in payouts if not payout.is_rejected]
    deliver(home, f"bank/camt-{today}.xml", statement(today, entries))


def answer(payouts: list[Payout]) -> str:
    """Status report in pain.002."""
    rows = "\n".join(
        f"<TxInfAndSts><OrgnlEndToEndId>{payout.number}</OrgnlEndToEndId>"
        + ("<TxSts>RJCT</TxSts><StsRsnInf><Rsn><Cd>AB08</Cd></Rsn></StsRsnInf>" if payout.is_rejected
           else "<TxSts>ACSC</TxSts>") + "</TxInfAndSts>" for payout in payouts)
    file = payouts[0].file
    return f"""<Document xmlns="{ISO}pain.002.001.10"><CstmrPmtStsRpt>
<GrpHdr><MsgId>A-{file}</MsgId><CreDtTm>{payouts[0].day}T18:00:00</CreDtTm></GrpHdr>
<OrgnlGrpInfAndSts><OrgnlMsgId>{file}</OrgnlMsgId><OrgnlMsgNmId>pain.001.001.09</OrgnlMsgNmId></OrgnlGrpInfAndSts>
<OrgnlPmtInfAndSts><OrgnlPmtInfId>{file}</OrgnlPmtInfId>
{rows}
</OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>
"""


def statement(today: date, entries: list[tuple[date, str, int]]) -> str:
    """Statement of a day in camt.053."""
    def signed(fen: int) -> str:
        return f'<Amt Ccy="CNY">{yuan(abs(fen))}</Amt><CdtDbtInd>{"DBIT" if fen < 0 else "CRDT"}</CdtDbtInd>'

    def balance(kind: str, until: date) -> str:
        fen = sum(amount for day, _, amount in entries if day <= until)
        return f"<Bal><Tp><CdOrPrtry><Cd>{kind}</Cd></CdOrPrtry></Tp>{signed(fen)}<Dt><Dt>{today}</Dt></Dt></Bal>"

    rows = "\n".join(
        f"<Ntry>{signed(amount)}<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>{day}</Dt></BookgDt><BkTxCd/><NtryDtls><TxDtls>"
        f"<Refs><EndToEndId>{number}</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>"
        for day, number, amount in entries if day == today)
    return f"""<Document xmlns="{ISO}camt.053.001.08"><BkToCstmrStmt>
<GrpHdr><MsgId>S-{today}</MsgId><CreDtTm>{today}T23:59:00</CreDtTm></GrpHdr>
<Stmt><Id>S-{today}</Id><Acct><Id><Othr><Id>0200000000000001</Id></Othr></Id><Ccy>CNY</Ccy></Acct>
{balance("OPBD", today - week.DAY)}
{balance("CLBD", today)}
{rows}
</Stmt></BkToCstmrStmt></Document>
"""

#!/usr/bin/env python3
"""Prints the commands of a Suanpan journal, a line of JSON each. It needs nothing but Python 3.

    python3 read_journal.py data/journal/*.cq4

docs/reference/journal-format.md describes the format. Archived files must be decompressed first: zstd -d FILE.cq4.zst
"""
import json
import re
import struct
import sys
import uuid

OPERATIONS = {
    1: "open_account", 2: "transfer", 3: "hold", 4: "capture", 5: "release", 6: "increment", 7: "refund", 8: "reverse",
    9: "set_limit", 10: "freeze", 11: "unfreeze", 12: "set_velocity", 13: "day_cut", 14: "checkpoint",
    15: "recall", 16: "record", 18: "reference",
    20: "lookup_account", 21: "lookup_transfer", 22: "account_transfers", 23: "account_balances", 24: "balances_at",
    25: "trial_balance", 17: "grow", 19: "act", 26: "upgrade", 27: "pay", 28: "set_rule", 29: "set_name",
    30: "lookup_rule", 31: "lookup_name", 32: "pay_order", 33: "capture_order", 34: "refund_order", 35: "cancel_order",
    36: "dispute_order", 37: "close_dispute", 38: "lookup_order", 39: "fail_order", 40: "fail_refund", 41: "raise_order",
    42: "fail_capture", 43: "fail_cancellation", 44: "reverse_order", 45: "confirm", 46: "unconfirm",
    47: "release_order", 48: "find_order"}
FRAME = struct.Struct("<HHHH BBHHH 16sQQQ 16s16sQ IIIiqq")
FIELDS = ("block_length", "template", "schema", "version", "op", "control", "flags", "code", "overcapture_bps", "id",
          "debit_account_id", "credit_account_id", "amount", "reference_id", "user_data_128", "user_data_64",
          "user_data_32", "timeout_s", "ledger", "book_date", "timestamp", "sequence")
FEE_FIELDS = ("rounding", "code", "credit_account_id", "from", "fixed", "min", "max", "rate_ppm", "of", "options", "covered_by")
# Templates of a call on an order, and of its extensions.
CALL, PARTY = 21, 25
TEXTS = {22: "order_number", 23: "step_number", 24: "metadata"}
CALL_FRAME = struct.Struct("<9x BHHH Q 8x QQQQ 32s 4x IQ")
CALL_FIELDS = ("control", "flags", "code", "attempt", "step_payee", "payer", "payee", "amount", "rule_key", "scope", "timeout_s", "fee")
# Versions of a header that has the number of a key instead of the schema, and the kinds of a key's bounds.
WITH_KEY = (0x4B01, 0x4B02, 0x4B03)
BOUNDS = (None, "ledgers", "accounts", "account-codes", "codes", "amounts", "rules", "guarded-only", "scopes",
          "needs-scope", "needs-rule", "no-disputes", "channel-facts", "confirmations")
# Names of the fields that commands of these templates use for something else.
ACCOUNT, BOOK, REFERENCE = 1, 4, 6
OTHER_NAMES = {
    ACCOUNT: {"overcapture_bps": "key", "debit_account_id": "max_debit_amount", "amount": "credit_limit", "timeout_s": "max_debit_count"},
    BOOK: {"overcapture_bps": "key", "debit_account_id": "from", "credit_account_id": "to", "timeout_s": "limit"}}


def crc32c_table():
    for value in range(256):
        for _ in range(8):
            value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
        yield value


CRC32C = tuple(crc32c_table())


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc = crc >> 8 ^ CRC32C[(crc ^ byte) & 0xFF]
    return crc ^ 0xFFFFFFFF


def entries(data):
    """The journal entry in each document of a Chronicle Queue file."""
    at = 0
    while at + 4 <= len(data):
        word, = struct.unpack_from("<I", data, at)
        if word == 0 or word & 0x80000000:  # nothing is published here, or the file ends
            return
        length = word & 0x3FFFFFFF
        if not word & 0x40000000:  # else it is Chronicle's own
            yield data[at + 8:at + 4 + length]
        at += 4 + (length + 3 & ~3)


def frames(entry):
    """The command frames of an entry, 128 bytes each."""
    magic, version, _, payload_bytes, count, sequence, timestamp = struct.unpack_from("<4sHHIIqq", entry)
    payload_crc, header_crc = struct.unpack_from("<II", entry, 72)
    if magic != b"SPJ1" or header_crc != crc32c(entry[:76]) or payload_crc != crc32c(entry[80:80 + payload_bytes]):
        raise ValueError("this entry is damaged")
    if version == 1:  # the frames are not packed
        yield from (entry[at:at + 128] for at in range(80, 80 + count * 128, 128))
        return
    if version != 2:
        raise ValueError(f"this entry has format version {version}, this program reads versions 1 and 2")
    words = [0] * 14 + [timestamp, sequence]
    at = 80
    for _ in range(count):
        lengths, = struct.unpack_from("<Q", entry, at)
        at += 8
        for word in range(16):
            length = lengths >> 4 * word & 15
            words[word] ^= int.from_bytes(entry[at:at + length], "little")
            at += length
        yield struct.pack("<16Q", *words)
        words[14] += 1
        words[15] += 1


def number(value):
    """A 128-bit number as Suanpan writes it: as a UUID from 2^64 on."""
    value = int.from_bytes(value, "little")
    return str(uuid.UUID(int=value) if value >> 64 else value)


def order_fields(template: int, frame: bytes) -> dict[str, int | str]:
    """The fields of a call on an order, or of one of its extensions."""
    if template == CALL:
        call = dict(zip(CALL_FIELDS, CALL_FRAME.unpack_from(frame)))
        scope = call["scope"].rstrip(b"\0")
        if not re.fullmatch(rb"[\xb0-\xe6][0-9a-fA-F]{31}", scope):
            return {**call, "scope": scope.decode()}
        digits = chr(scope[0] - 128) + scope[1:].decode()  # a UUID
        return {**call, "scope": "-".join((digits[:8], digits[8:12], digits[12:16], digits[16:20], digits[20:]))}
    if template == PARTY:
        side, account, amount = struct.unpack_from("<IQQ", frame, 12)
        return {"payee" if side else "payer": account, "amount": amount}
    # A part of the metadata can end inside a character.
    return {TEXTS[template]: frame[12:112].rstrip(b"\0").decode(errors="backslashreplace")}


def command(frame):
    """The fields of a command that are not 0."""
    fields = dict(zip(FIELDS, FRAME.unpack(frame)))
    names = OTHER_NAMES.get(fields["template"], {})
    line = {"sequence": fields.pop("sequence"), "timestamp": fields.pop("timestamp"), "op": OPERATIONS[fields.pop("op")]}
    if fields["version"] in WITH_KEY:
        line["key"] = fields["schema"]
    if fields["template"] == REFERENCE and frame[12] == 3:
        kinds = int.from_bytes(frame[13:16], "little")
        ranges = enumerate(struct.iter_unpack("<QQ", frame[16:112]))
        return {**line, "bounds": [f"{BOUNDS[kinds >> 4 * i & 15]} {first}-{last}" for i, (first, last) in ranges if kinds >> 4 * i]}
    if line["op"] == "reference":
        line["of_sequence"] = line["sequence"] - fields["flags"] // 2
    if fields["template"] == REFERENCE:
        if frame[12] == 1:
            return {**line, "previous_id": number(fields["id"])}
        if frame[12] == 2:
            fee = zip(FEE_FIELDS, struct.unpack_from("<BH5qIBB2xq", frame, 13))
            return {**line, **{name: str(value) if value > 1 << 53 else value for name, value in fee if value}}
        return {**line, "reference": frame[12:112].rstrip(b"\0").decode()}
    if CALL <= fields["template"] <= PARTY:
        values = order_fields(fields["template"], frame)
    else:
        values = {name: number(fields[name]) if isinstance(fields[name], bytes) else fields[name] for name in FIELDS[5:-2]}
        values = {name: value for name, value in values.items() if value != "0"}
    line.update({names.get(name, name): value for name, value in values.items() if value})
    return {name: str(value) if isinstance(value, int) and value > 1 << 53 else value for name, value in line.items()}


for path in sorted(sys.argv[1:]):
    with open(path, "rb") as file:
        for each in entries(file.read()):
            for one in frames(each):
                print(json.dumps(command(one)))

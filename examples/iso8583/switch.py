"""Plays a card switch: sends four messages to `./suanpan iso8583`. Usage: python3 switch.py [PORT]"""
import random
import socket
import sys
import time

# Lengths of the fields in bytes; None = two digits of length stand before the value.
LENGTHS = {2: None, 3: 6, 4: 12, 7: 10, 11: 6, 32: None, 38: 6, 39: 2, 41: 8, 42: 15, 44: None, 49: 3, 90: 42}


def pack(kind, fields):
    bitmap = sum(1 << 128 - n for n in [1, *fields])
    text = "".join(v.ljust(LENGTHS[n]) if LENGTHS[n] else f"{len(v):02}{v}" for n, v in sorted(fields.items()))
    return kind.encode() + bitmap.to_bytes(16, "big") + text.encode()


def unpack(message):
    bitmap, text, fields = int.from_bytes(message[4:20], "big"), message[20:].decode(), {}
    for n, length in LENGTHS.items():
        if bitmap >> 128 - n & 1:
            start, end = (0, length) if length else (2, 2 + int(text[:2]))
            fields[n], text = text[start:end], text[end:]
    return message[:4].decode(), fields


def send(title, kind, fields):
    message = pack(kind, fields)
    link.sendall(len(message).to_bytes(2, "big") + message)
    answer, values = unpack(responses.read(int.from_bytes(responses.read(2), "big")))
    print(f"{kind} {title:24} -> {answer} code {values[39]}")


link = socket.create_connection(("127.0.0.1", int(sys.argv[1]) if sys.argv[1:] else 8583), timeout=60)
responses = link.makefile("rb")
now, trace = time.strftime("%m%d%H%M%S", time.gmtime()), random.randrange(100_000, 900_000)
purchase = {2: "6200000200400013", 3: "000000", 4: f"{6000:012}", 7: now, 11: str(trace), 32: "4801",
            41: "TILL0001", 42: "TEAHOUSE", 49: "156"}
send("purchase of 60.00", "0200", purchase)
send("its repeat", "0201", purchase)
send("second purchase of 60.00", "0200", {**purchase, 11: str(trace + 1)})
send("reversal of the first", "0420", {**purchase, 11: str(trace + 2), 90: f"0200{trace}{now}{4801:011}{0:011}"})

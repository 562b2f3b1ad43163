#!/usr/bin/env python3
"""capture.py NUMBER KEY: counts the UDP datagrams on loopback until SIGTERM. Fails if it has missed one."""

import signal
import socket
import struct
import sys

ALL_PROTOCOLS = 3
SO_RCVBUFFORCE = 33
SOL_PACKET = 263
PACKET_STATISTICS = 6
UDP_HEADER_BYTES = 8
# Bytes 4 to 7 of a sealed datagram, as Envelope.java describes them.
MARKERS = {bytes.fromhex(marker) for marker in ("d017fefd", "d1535031", "d2535031", "d3535031", "d4535031", "d5535031")}


def payload(packet: bytes) -> bytes | None:
    """Returns what a packet of IPv4 or IPv6 carries; None if it is not UDP."""
    protocol, header_bytes = (packet[9], (packet[0] & 15) * 4) if packet[0] >> 4 == 4 else (packet[6], 40)
    return packet[header_bytes + UDP_HEADER_BYTES :] if protocol == socket.IPPROTO_UDP else None


def main() -> None:
    number, key = (word.encode() for word in sys.argv[1:])
    stops: list[int] = []
    signal.signal(signal.SIGTERM, lambda received, _: stops.append(received))
    tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ALL_PROTOCOLS))
    tap.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 256 << 20)
    tap.bind(("lo", 0))
    tap.settimeout(0.1)
    print("listening", file=sys.stderr, flush=True)
    sealed = plain = numbers = keys = 0
    while True:
        try:
            packet, (_, _, direction, _, _) = tap.recvfrom(1 << 17)
        except TimeoutError:
            if stops:
                break
            continue
        datagram = payload(packet)
        # A member sends one zero byte to learn whether a port on its machine is in use.
        if datagram is None or datagram == b"\0" or direction == socket.PACKET_OUTGOING:
            continue
        sealed += datagram[4:8] in MARKERS
        plain += datagram[4:8] not in MARKERS
        numbers += number in datagram
        keys += key in datagram
    print(f"sealed {sealed}, plain {plain}, with the number {numbers}, with the key {keys}")
    _, missed = struct.unpack("II", tap.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))
    if missed:
        sys.exit(f"missed {missed} packets")


if __name__ == "__main__":
    main()

"""A minimal gRPC client that sends a round of calls in one write, which no standard client guarantees."""

import select
import socket
import struct
from collections import defaultdict

DATA, HEADERS, RESET, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
END_STREAM, ACK, END_HEADERS = 1, 1, 4
INITIAL_WINDOW_SIZE, WINDOW = 4, 1 << 30
STATIC_TABLE_SIZE = 61


class Failure(Exception):
    """Raised if a measurement cannot be completed."""


def varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + varint(value >> 7)


def field(number: int, value: int | bytes) -> bytes:
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def fixed64(number: int, value: bytes) -> bytes:
    return varint(number << 3 | 1) + value


def decode(message: bytes) -> dict[int, list]:
    """Maps each field number to its values, which are integers for varints and otherwise bytes."""
    rest = iter(message)

    def number(byte: int) -> int:
        return byte if byte < 128 else byte & 127 | number(next(rest)) << 7

    fields: dict[int, list] = defaultdict(list)
    for first in rest:
        name, kind = divmod(number(first), 8)
        value = {1: 8, 5: 4}.get(kind) or number(next(rest))
        fields[name].append(bytes(next(rest) for _ in range(value)) if kind else value)
    return fields


class Connection:
    """An HTTP/2 connection. It ignores flow control, because a round is far smaller than the windows."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.output = bytearray(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        self.input = bytearray()
        self.table: list[tuple[str, str]] = []
        self.last_stream = -1
        self.bodies: dict[int, bytearray] = defaultdict(bytearray)
        self.ended: set[int] = set()
        self.frame(SETTINGS, 0, 0, struct.pack(">HI", INITIAL_WINDOW_SIZE, WINDOW))
        self.frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", WINDOW))

    def frame(self, kind: int, flags: int, stream: int, body: bytes) -> None:
        self.output += struct.pack(">IBI", len(body) << 8 | kind, flags, stream) + body

    def header(self, name: str, value: str, indexed: bool = True) -> bytes:
        """Encodes a header (RFC 7541, 6.1 and 6.2). Supports only a few, each under 127 bytes."""
        if (name, value) in self.table:
            return bytes([0x80 | STATIC_TABLE_SIZE + 1 + self.table.index((name, value))])
        if indexed:
            self.table.insert(0, (name, value))
        texts = b"".join(bytes([len(text)]) + text.encode() for text in (name, value))
        return (b"\x40" if indexed else b"\0") + texts

    def open(self, method: str, key: str = "") -> int:
        headers = {
            ":method": "POST",
            ":scheme": "http",
            ":path": f"/carillon.v1.{method}",
            ":authority": "localhost",
            "content-type": "application/grpc",
            "te": "trailers",
        }
        block = b"".join(self.header(*pair) for pair in headers.items())
        if key:
            block += self.header("idempotency-key", key, indexed=False)
        self.last_stream += 2
        self.frame(HEADERS, END_HEADERS, self.last_stream, block)
        return self.last_stream

    def send(self, stream: int, messages: list[bytes], flags: int = 0) -> None:
        self.frame(
            DATA, flags, stream, b"".join(struct.pack(">BI", 0, len(m)) + m for m in messages)
        )

    def call(self, method: str, request: bytes, key: str = "") -> int:
        stream = self.open(method, key)
        self.send(stream, [request], END_STREAM)
        return stream

    def flush(self) -> None:
        self.socket.sendall(self.output)
        self.output.clear()

    def read(self) -> None:
        """Processes the frames that have arrived, without blocking."""
        while select.select([self.socket], [], [], 0)[0]:
            if not (chunk := self.socket.recv(1 << 20)):
                raise Failure("the leader closed the connection")
            self.input += chunk
        while len(self.input) >= (end := 9 + int.from_bytes(self.input[:3])):
            kind, flags, stream = struct.unpack_from(">BBI", self.input, 3)
            body = bytes(self.input[9:end])
            del self.input[:end]
            if kind == DATA:
                self.bodies[stream] += body
            elif kind == RESET or (kind == HEADERS and flags & END_STREAM):
                self.ended.add(stream)
            elif kind in (SETTINGS, PING) and not flags & ACK:
                self.frame(kind, ACK, 0, body if kind == PING else b"")
            elif kind == GOAWAY:
                raise Failure(f"the leader sent GOAWAY: {body[8:]!r}")

    def take(self, stream: int) -> list[bytes]:
        body, messages = self.bodies[stream], []
        while len(body) >= (end := 5 + int.from_bytes(body[1:5])):
            messages.append(bytes(body[5:end]))
            del body[:end]
        return messages

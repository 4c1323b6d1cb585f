"""Tokens of the kit's own clusters. Each is worked out from its name, so none is written down."""

import hashlib
from typing import Any


def crc32c(data: bytes) -> int:
    """RFC 3720, B.4."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def base32(number: int, digits: int) -> str:
    return "".join(
        "0123456789abcdefghjkmnpqrstvwxyz"[number >> 5 * place & 31]
        for place in reversed(range(digits))
    )


def token(name: str) -> str:
    bits = hashlib.sha256(f"release kit {name}".encode()).digest()
    body = "cl_" + "".join(base32(int.from_bytes(bits[at : at + 8], "big"), 13) for at in (0, 8))
    return body + base32(crc32c(body.encode()), 7)


def digest(name: str) -> bytes:
    """What a cluster stores of it."""
    return hashlib.sha256(token(name).encode()).digest()


def bearer(name: str) -> Any:
    return {"authorization": "Bearer " + token(name)}

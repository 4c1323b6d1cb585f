"""The servers that a node calls: an OpenID Connect provider and the receiver of a webhook, on one port."""

import base64
import hashlib
import json
import secrets
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

ADDRESS = "127.0.0.1:7863"
URL = "http://" + ADDRESS
received: list[Any] = []  # the headers and the body of each webhook

# The curve P-256 (FIPS 186), so that signing needs no package. The key is new in each run.
P = 2**256 - 2**224 + 2**192 + 2**96 - 1
N = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
G = (
    0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
    0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5,
)
KEY = 1 + secrets.randbelow(N - 1)


def point(number: int) -> Any:
    def add(a: Any, b: Any) -> Any:
        rise, run = (3 * a[0] ** 2 - 3, 2 * a[1]) if a == b else (b[1] - a[1], b[0] - a[0])
        slope = rise * pow(run, -1, P)
        x = (slope**2 - a[0] - b[0]) % P
        return x, (slope * (a[0] - x) - a[1]) % P

    result = G
    for bit in bin(number)[3:]:
        result = add(result, result)
        result = add(result, G) if bit == "1" else result
    return result


def encoded(*values: Any) -> str:
    data = b"".join(
        one.to_bytes(32, "big") if isinstance(one, int) else json.dumps(one).encode()
        for one in values
    )
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def id_token(now: int, **claims: Any) -> str:
    claims = {"iss": URL, "aud": "carillon", "iat": now, "exp": now + 3600, **claims}
    text = encoded({"alg": "ES256", "typ": "JWT", "kid": "kit"}) + "." + encoded(claims)
    once = 1 + secrets.randbelow(N - 1)
    r = point(once)[0] % N
    s = (int(hashlib.sha256(text.encode()).hexdigest(), 16) + r * KEY) * pow(once, -1, N) % N
    return text + "." + encoded(r, s)


def serve(webhook_status: int, port: int = 7863) -> None:
    global ADDRESS, URL
    ADDRESS = f"127.0.0.1:{port}"
    URL = "http://" + ADDRESS
    x, y = map(encoded, point(KEY))
    pages = {
        "/.well-known/openid-configuration": {"issuer": URL, "jwks_uri": URL + "/keys"},
        "/keys": {
            "keys": [{"kty": "EC", "crv": "P-256", "alg": "ES256", "kid": "kit", "x": x, "y": y}]
        },
    }

    class Handler(BaseHTTPRequestHandler):
        def answer(self, status: int, body: Any) -> None:
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

        def do_GET(self) -> None:
            self.answer(200 if self.path in pages else 404, pages.get(self.path))

        def do_POST(self) -> None:
            received.append(
                (self.headers, json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            )
            self.answer(webhook_status, {})

        def log_message(self, *_: Any) -> None:
            pass

    threading.Thread(
        target=ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever, daemon=True
    ).start()

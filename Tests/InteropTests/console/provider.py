"""An OpenID Connect provider on loopback that enforces PKCE, and signs whatever a test asks for."""

import base64
import hashlib
import json
import secrets
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlencode, urlsplit

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa


def encoded(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def reply(self, status, body=None, **headers):
        self.send_response(status)
        data = json.dumps(body).encode()
        for name, value in (headers | {"Content-Length": len(data)}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        provider, target = self.server, urlsplit(self.path)
        if target.path == "/keys":
            modulus = encoded(provider.key.public_key().public_numbers().n.to_bytes(256))
            key = {"kty": "RSA", "kid": provider.key_id, "n": modulus, "e": "AQAB"}
            self.reply(200, {"keys": [key]})
        elif target.path == "/userinfo":
            is_known = self.headers["Authorization"] == "Bearer opaque"
            self.reply(200 if is_known else 401, provider.user_info)
        elif target.path == "/authorize":
            asked, code = dict(parse_qsl(target.query)), secrets.token_hex() + "+/&"
            provider.asked = provider.codes[code] = asked
            query = urlencode({"code": code, "state": asked["state"]})
            self.reply(302, Location=provider.detour(f"{asked['redirect_uri']}?{query}"))
        else:
            paths = {"issuer": "", "jwks_uri": "/keys", "token_endpoint": "/token"}
            paths["userinfo_endpoint"] = "/userinfo"
            paths["authorization_endpoint"] = "/authorize?tenant=a"
            self.reply(provider.status, {name: provider.url + path for name, path in paths.items()})

    def do_POST(self):
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        self.server.login = self.headers["Authorization"] or form["client_id"]
        asked = self.server.codes.pop(form["code"], {})
        proof = {
            "code_challenge": encoded(hashlib.sha256(form["code_verifier"].encode()).digest()),
            "code_challenge_method": "S256",
            "redirect_uri": form["redirect_uri"],
        }
        if proof.items() <= asked.items():
            token = self.server.token(nonce=asked["nonce"])
            self.reply(200, {"id_token": token, "access_token": "opaque"})
        else:
            self.reply(400, {"error": "invalid_grant"})

    def do_CONNECT(self):
        """Acts as a proxy that records the destination and connects to nothing."""
        self.server.asked = self.path
        self.reply(403)


class Provider(ThreadingHTTPServer):
    """`claims` overrides the claims of all tokens, and `detour` the way back to the console."""

    def __init__(self, tls=None):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_port}"
        self.codes, self.claims, self.status, self.detour = {}, {}, 200, lambda url: url
        self.user_info = {}
        self.replace_key()
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def replace_key(self):
        self.key, self.key_id = rsa.generate_private_key(65537, 2048), secrets.token_hex(4)

    def token(self, alg="RS256", **claims):
        usual = {"iss": self.url, "aud": "carillon", "exp": int(time.time()) + 600}
        usual |= {"sub": "u1", "email": "u1@example.org", "groups": ["ops"]}
        claims = {k: v for k, v in (usual | claims | self.claims).items() if v is not None}
        parts = {"alg": alg, "kid": self.key_id}, claims
        signed = ".".join(encoded(json.dumps(part).encode()) for part in parts)
        signature = self.key.sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256())
        return f"{signed}.{'' if alg == 'none' else encoded(signature)}"

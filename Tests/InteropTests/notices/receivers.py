"""A real SMTP server and a receiver of webhooks, both on loopback."""

import asyncio
import email
import email.policy
import json
import logging
import ssl
import subprocess
import threading
from dataclasses import dataclass
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from nodes import free_port

# libcurl resolves this name to loopback by itself, yet a node applies the rules for other hosts to it.
REMOTE = "remote.localhost"

# Both log each handshake that a test breaks on purpose.
for name in ["mail.log", "asyncio"]:
    logging.getLogger(name).setLevel(logging.CRITICAL)


def certificate(folder):
    """The file of a self-signed certificate for REMOTE, and a server's context with it."""
    path, key = folder / "receiver.pem", folder / "receiver.key"
    command = f"""openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1
        -subj /CN=receiver -addext subjectAltName=DNS:{REMOTE}"""
    subprocess.run(
        [*command.split(), "-out", path, "-keyout", key], check=True, capture_output=True
    )
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(path, key)
    return path, context


class Mail:
    def __init__(self, envelope, is_encrypted):
        self.recipients, self.raw = envelope.rcpt_tos, envelope.original_content
        self.is_encrypted = is_encrypted
        self.headers = email.message_from_bytes(self.raw, policy=email.policy.strict)
        self.subject = str(self.headers["Subject"])
        self.text = self.headers.get_content().replace("\r\n", "\n")


class MailServer:
    """`refusals` has replies by address. It never answers the command in `hangs_at`, and rejects
    each mail that contains the text `rejects`."""

    def __init__(self, password=None, **options):
        self.mails, self.logins, self.refusals, self.hangs_at = [], [], {}, None
        self.rejects, self.rejected = None, []
        self.port, self.password = free_port(), password
        if password:
            options |= {"authenticator": self.authenticate, "auth_require_tls": False}
        self.controller = Controller(
            self, "127.0.0.1", self.port, server_hostname="localhost", ready_timeout=30, **options
        )
        self.controller.start()

    def stop(self):
        self.controller.stop()

    def authenticate(self, server, session, envelope, mechanism, login):
        self.logins.append(login)
        if login.password.decode() == self.password:
            return AuthResult(success=True)
        return AuthResult(
            success=False, handled=False, message=f"535 5.7.8 {login.password} is wrong"
        )

    async def pause(self, command):
        if self.hangs_at == command:
            await asyncio.Event().wait()

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address in self.refusals:
            return self.refusals[address]
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        await self.pause("DATA")
        mail = Mail(envelope, bool(server.transport.get_extra_info("ssl_object")))
        if self.rejects and self.rejects in mail.subject + mail.text:
            self.rejected.append(mail)
            return "554 5.7.1 rejected for its content"
        self.mails.append(mail)
        return "250 OK"

    async def handle_QUIT(self, server, session, envelope):
        await self.pause("QUIT")
        return "221 Bye"


@dataclass
class Request:
    path: str
    headers: Message
    body: bytes
    status: int | None
    method: str

    @property
    def json(self):
        return json.loads(self.body)

    @property
    def notices(self):
        return self.json["data"]["notices"]


class HookHandler(BaseHTTPRequestHandler):
    def do_POST(self):
        server, status = self.server, self.server.status
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if server.max_bytes is not None and len(body) > server.max_bytes:
            status = 413
        server.requests.append(Request(self.path, self.headers, body, status, self.command))
        if status is None:
            server.stopped.wait()
            return
        self.send_response(status)
        for header in server.headers.items():
            self.send_header(*header)
        self.end_headers()
        for piece in server.body:
            self.wfile.write(piece)

    do_GET = do_CONNECT = do_POST

    def log_message(self, *_):
        pass


class HookServer(ThreadingHTTPServer):
    """Answers with `status`, `headers` and the pieces of `body`. Without a status it hangs."""

    request_queue_size = 64

    def __init__(self, status=200, tls=None):
        super().__init__(("127.0.0.1", 0), HookHandler)
        self.status, self.headers, self.body = status, {}, []
        self.requests, self.stopped, self.max_bytes = [], threading.Event(), None
        self.port = self.server_address[1]
        self.url = f"http://127.0.0.1:{self.port}/in/T0PSECRET"
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def handle_error(self, *_):
        """A node hangs up on answers that are too long."""

    def taken(self):
        return [request for request in self.requests if request.status == 200]

    def stop(self):
        self.stopped.set()
        self.shutdown()
        self.server_close()

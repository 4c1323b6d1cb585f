"""A bucket with the documented behaviours of Amazon S3 and its peers that SeaweedFS lacks.

It checks no signatures, because the tests against SeaweedFS do.
"""

import base64
import hashlib
import os
import re
from collections import Counter
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from urllib.parse import parse_qs

from nodes import HOST

# MinIO limits the versions of a name, including deletion markers. Two allow an upload and a deletion.
MAX_VERSIONS = 2
MIN_PART_BYTES = 5 << 20
# Closes the connection instead of responding.
DISCONNECT = 0
TRANSIENT_CODES = {500: "InternalError", 502: "", 503: "SlowDown"}


class Amazon(ThreadingHTTPServer):
    """A versioned bucket with a default Object Lock retention."""

    def __init__(self, max_versions: int = MAX_VERSIONS) -> None:
        super().__init__((HOST, 0), Request)
        self.max_versions = max_versions
        self.url = f"http://{HOST}:{self.server_port}/logs"
        self.objects: dict[str, bytes] = {}
        self.versions: Counter[str] = Counter()
        self.requests: list[tuple[str, str]] = []
        # Whether the key has the right s3:ListBucket.
        self.may_list = True
        # The objects that a lifecycle rule has moved to an archive class.
        self.archived: set[str] = set()
        # For each name, the statuses of its next requests.
        self.failures: dict[str, list[int]] = {}
        # The ID of a process whose connections are dropped.
        self.blocked: int | None = None
        # The parts of each unfinished multipart upload, by its ID.
        self.uploads: dict[str, dict[int, bytes]] = {}
        # The number of bytes that the bucket accepts in parts, or None for any.
        self.quota: int | None = None
        # Whether it stores finished multipart uploads with one wrong bit.
        self.corrupts = False
        # The Authorization header of the latest request.
        self.signature = ""
        Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    def name(self, execution: str) -> str | None:
        return next((name for name in list(self.objects) if f"/{execution}-" in name), None)


def has_socket(process: int, port: int) -> bool:
    """Whether the process owns the connection from this local port."""
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()]
    sockets = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{port:04X}")}
    for descriptor in Path(f"/proc/{process}/fd").iterdir():
        with suppress(FileNotFoundError):
            if os.readlink(descriptor) in sockets:
                return True
    return False


class Request(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Amazon

    def respond(self) -> None:
        bucket = self.server
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        bucket.requests.append((self.command, self.path))
        bucket.signature = self.headers["Authorization"]
        if bucket.blocked and has_socket(bucket.blocked, self.client_address[1]):
            status, content = DISCONNECT, b""
        elif failures := bucket.failures.get(self.path):
            status = failures.pop(0)
            content = error(status, TRANSIENT_CODES.get(status, ""))[1]
        else:
            status, content = self.read() if self.command == "GET" else self.write(body)
        if status == DISCONNECT:
            self.close_connection = True
            return
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("ETag", entity_tag(body))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = do_POST = do_DELETE = respond

    def read(self) -> tuple[int, bytes]:
        content = self.server.objects.get(self.path)
        if content is None:
            return error(404, "NoSuchKey") if self.server.may_list else error(403, "AccessDenied")
        if self.path in self.server.archived:
            return error(403, "InvalidObjectState")
        if "Range" not in self.headers:
            return 200, content
        first, last = map(int, self.headers["Range"].removeprefix("bytes=").split("-"))
        return 206, content[first : last + 1]

    def write(self, body: bytes) -> tuple[int, bytes]:
        bucket = self.server
        # Backblaze B2 and Cloudflare R2 have rejected these headers.
        if any(name.lower().startswith("x-amz-checksum") for name in self.headers):
            return error(400, "InvalidArgument")
        if self.command == "PUT":
            if not (digest := self.headers["Content-MD5"]):
                return error(400, "InvalidRequest")
            if base64.b64decode(digest) != hashlib.md5(body).digest():
                return error(400, "BadDigest")
        if "?" in self.path:
            return self.write_in_parts(body)
        bucket.versions[self.path] += 1
        if bucket.versions[self.path] > bucket.max_versions:
            return error(400, "MaxVersionsExceeded")
        if self.command == "PUT":
            bucket.objects[self.path] = body
            return 200, b""
        bucket.objects.pop(self.path, None)
        return 204, b""

    def write_in_parts(self, body: bytes) -> tuple[int, bytes]:
        bucket, (name, _, text) = self.server, self.path.partition("?")
        query = {key: value for key, [value] in parse_qs(text, keep_blank_values=True).items()}
        if "uploads" in query:
            # An ID can contain characters that a URL must escape.
            upload = f"{len(bucket.requests)}+/="
            bucket.uploads[upload] = {}
            return 200, f"<Result><UploadId>{upload}</UploadId></Result>".encode()
        if (parts := bucket.uploads.get(query["uploadId"])) is None:
            return error(404, "NoSuchUpload")
        if self.command == "PUT":
            if bucket.quota is not None and sum(map(len, [body, *parts.values()])) > bucket.quota:
                return error(403, "QuotaExceeded")
            parts[int(query["partNumber"])] = body
            return 200, b""
        if self.command == "POST":
            listed = re.findall(r"<PartNumber>(\d+)</PartNumber><ETag>(.*?)</ETag>", body.decode())
            if listed != [(str(number), entity_tag(parts[number])) for number in sorted(parts)]:
                return error(400, "InvalidPart")
            pieces = [parts[number] for number in sorted(parts)]
            if any(len(piece) < MIN_PART_BYTES for piece in pieces[:-1]):
                return error(400, "EntityTooSmall")
            whole = bytearray(b"".join(pieces))
            whole[len(whole) // 2] ^= bucket.corrupts
            bucket.objects[name] = bytes(whole)
        del bucket.uploads[query["uploadId"]]
        return 200, b""

    def log_message(self, format: str, *args: object) -> None:
        pass


def entity_tag(content: bytes) -> str:
    return f'"{hashlib.md5(content).hexdigest()}"'


def error(status: int, code: str) -> tuple[int, bytes]:
    return status, f"<Error><Code>{code}</Code></Error>".encode() if code else b""

"""Real nodes with their REST API, for the tests of this folder."""

import hashlib
import http.client
import io
import json
import os
import shutil
import socket
import subprocess
import tarfile
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ.get("CARILLON_BIN", ROOT / ".build/debug"))
PORT = int(os.environ.get("CARILLON_INTEROP_PORT", 7651))
TALKER = b"""#!/bin/sh
for line in $(seq 1 "$(cat)"); do echo "line $line"; sleep 0.02; done
echo '{"said":"all"}' >&3
"""


def eventually(what, probe, seconds=30):
    """The first true result of `probe`."""
    deadline = time.monotonic() + seconds
    while not (result := probe()):
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(0.05)
    return result


def wait_for_port(port):
    """A node opens the ports of console and metrics after its own, and may be a voter before that."""

    def is_open():
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    eventually(f"a listener at port {port}", is_open)


@dataclass
class Answer:
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    @property
    def json(self):
        return json.loads(self.body)

    @property
    def message(self):
        return self.json["error"]["message"]


class API:
    """The REST API of one node. Each request has a connection of its own."""

    base = ""

    def __init__(self, port, tls=None, headers=None):
        self.port, self.tls, self.headers = port, tls, headers or {}

    def open(self, method, path, body=None, headers=None):
        if self.tls:
            connection = http.client.HTTPSConnection(
                "127.0.0.1", self.port, timeout=60, context=self.tls
            )
        else:
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        kind = {} if body is None else {"Content-Type": "application/json"}
        if body is not None and not isinstance(body, bytes):
            body = json.dumps(body).encode()
        path = path if path.startswith("/api/") else "/api/v1" + path
        headers = {"Connection": "close"} | kind | self.headers | (headers or {})
        connection.request(method, self.base + path, body, headers)
        response = connection.getresponse()
        # A stream that is dropped has to close its socket too.
        response.connection = connection
        return response

    def ask(self, method, path, body=None, headers=None):
        response = self.open(method, path, body, headers)
        try:
            return Answer(response.status, response.headers, response.read())
        finally:
            response.connection.close()

    def ask_patiently(self, *request):
        """Repeats after a change of leader, which megabytes cause in debug builds on a busy machine."""
        return eventually("a leader", lambda: (one := self.ask(*request)).status != 503 and one, 90)

    def ok(self, method, path, body=None, headers=None):
        answer = self.ask(method, path, body, headers)
        assert answer.status == 200, f"{method} {path}: {answer.status} {answer.body!r}"
        return answer.json

    def wait_for_version(self, version):
        wait_for_port(self.port)
        eventually(
            f"machine version {version}",
            lambda: int(self.ask("GET", "/cluster").json.get("machineVersion", 0)) >= version,
        )

    def events(self, path, headers=None):
        """The server-sent events of a stream, each as its fields, with `data` parsed."""
        response = self.open("GET", path, headers={"Accept": "text/event-stream"} | (headers or {}))
        assert response.status == 200, response.read()
        return server_sent_events(response)

    def add_module(self, name):
        """A module whose job `NAME-talk` prints as many lines as its payload says."""
        manifest = {
            "name": name,
            "version": "1.0.0",
            "capabilities": {
                "jobs": {"handlers": [{"name": f"{name}-talk", "handler": "talk.sh"}]}
            },
        }
        archive = tar({"module.json": json.dumps(manifest).encode(), "talk.sh": TALKER})
        digest = hashlib.sha256(archive).hexdigest()
        self.ok("PUT", f"/bundles/{digest}", archive, {"Content-Type": "application/x-tar"})
        self.ok("POST", "/modules:apply", {"manifest": manifest, "bundle": digest, "enable": True})


def server_sent_events(response):
    event = {}
    try:
        for line in response:
            field, _, value = line.decode().rstrip("\n").partition(": ")
            if value:
                event[field] = json.loads(value) if field == "data" else value
            elif event:
                yield event
                event = {}
    finally:
        response.close()
        response.connection.close()


def tar(files):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


class Cluster:
    """Three nodes from tools/cluster."""

    def __init__(self, *options, workers=0):
        self.directory = Path(tempfile.mkdtemp())
        self.workers = workers
        self.nodes = {f"n{place + 1}": API(PORT + 80 + place) for place in range(3)}
        try:
            self.tool("start", "--console", "--port", str(PORT), *options)
        except BaseException:
            self.stop()
            raise

    def tool(self, *arguments):
        command = [ROOT / "tools/cluster", *arguments, "--dir", self.directory, "--bin", BIN]
        command += ["--workers", str(self.workers)]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout

    def roles(self):
        """The names of the nodes, the leader's first."""
        leader = eventually(
            "a leader", lambda: self.nodes["n1"].ok("GET", "/cluster").get("leader")
        )
        return sorted(self.nodes, key=lambda name: name != leader)

    def stop(self):
        self.tool("stop")
        shutil.rmtree(self.directory)


class Node:
    """One node that founds a cluster, as a context."""

    def __init__(self, directory, *flags, environment=None):
        self.log = Path(directory) / "node.log"
        command = [BIN / "clusterd", "--data", Path(directory) / "data", "--found"]
        command += ["--listen", f"127.0.0.1:{PORT}", *flags]
        with open(self.log, "w") as log:
            self.process = subprocess.Popen(
                command, stdout=log, stderr=log, env=os.environ | (environment or {})
            )

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def wait_for(self, text):
        eventually(text, lambda: text in self.log.read_text() or self.process.poll() is not None)
        assert text in self.log.read_text(), self.log.read_text()

    def end(self):
        """The exit status and the log."""
        return self.process.wait(30), self.log.read_text()

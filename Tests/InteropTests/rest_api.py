"""A client of the REST API, and a cluster that serves it."""

import hashlib
import http.client
import io
import json
import tarfile
from dataclasses import dataclass

from nodes import LOCAL_CONFIG, Cluster, eventually, wait_for_port

TALKER = b"""#!/bin/sh
for line in $(seq 1 "$(cat)"); do echo "line $line"; sleep 0.02; done
echo '{"said":"all"}' >&3
"""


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

    def wait_for_leader(self):
        wait_for_port(self.port)
        eventually("a leader", lambda: self.ask("GET", "/cluster").json.get("leader"))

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


class RestCluster(Cluster):
    """Three nodes with the settings of tools/cluster. `apis` has the REST API of each, by name."""

    def __init__(self, workers=0, tls=False):
        flags = "--config", LOCAL_CONFIG, "--workers", workers
        super().__init__(3, *flags, console=True, key=True, tls=tls)
        self.apis = {name: API(node.console_port) for name, node in self.nodes.items()}

    def leader(self):
        """Asks over REST, which is faster than clusterctl and carries the token of `apis`."""
        api = next(self.apis[name] for name, node in self.nodes.items() if node.is_running())
        return eventually("a leader", lambda: api.ask("GET", "/cluster").json.get("leader"))

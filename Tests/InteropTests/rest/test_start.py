"""Where and how `clusterd --console` listens, and how it stops."""

import json
import shutil
import socket
import ssl
import subprocess
import time
import unittest

from nodes import BIN, Cluster, free_port
from rest_api import API

SERVING = "serving the REST API"
OTHER_PORT = free_port()
ANYWHERE = f"0.0.0.0:{OTHER_PORT}"


class Start(unittest.TestCase):
    def setUp(self):
        cluster = self.enterContext(Cluster(1))
        self.directory, self.node = cluster.directory, cluster.nodes["n1"]
        self.port = self.node.console_port

    def certificates(self, name):
        """The directory of a new certificate for n1, and a client that trusts it."""
        pki = self.directory / name
        command = [BIN / "clusterctl", "cert", "init", pki, "--node", "n1=127.0.0.1"]
        subprocess.run(command, check=True, capture_output=True)
        return pki / "n1", API(OTHER_PORT, ssl.create_default_context(cafile=pki / "authority.pem"))

    def test_stop_answers_open_streams_and_polls(self):
        self.node.environment = {"CARILLON_CONSOLE": "true", "CARILLON_DRAIN_SECONDS": "1"}
        node = self.node.start()
        node.wait_for(f"http://127.0.0.1:{self.port}/api/v1")
        api = API(self.port)
        streams = [api.events("/events:subscribe") for _ in range(20)]
        api.ok("POST", "/jobs", {"name": "a", "handler": "h"})
        execution = api.ok("POST", "/jobs/a/execute")["id"]
        poll = self.enterContext(socket.create_connection(("127.0.0.1", self.port)))
        poll.sendall(
            f"GET /api/v1/executions/{execution}:await HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()
        )
        api.ok("GET", "/jobs/a")
        start = time.monotonic()
        node.popen.terminate()
        status, log = node.wait()
        self.assertEqual((status, log.splitlines()[-1].split()[2]), (0, "stopped"), log)
        self.assertNotIn("ERROR", log)
        self.assertLess(time.monotonic() - start, 8)
        self.assertIn(b" 503 ", poll.recv(100))
        for events in streams:
            self.assertIn("SHUTTING_DOWN", json.dumps(list(events)[-1]))

    def test_port_in_use(self):
        with socket.create_server(("127.0.0.1", self.port)):
            status, log = self.node.start("--console").wait()
        self.assertEqual(status, 69)
        self.assertIn(f"cannot listen on 127.0.0.1:{self.port}: the port is in use", log)

    def test_no_plain_text_beyond_loopback(self):
        status, log = self.node.start(f"--console={ANYWHERE}", "--allow-plaintext").wait()
        self.assertEqual(status, 78)
        self.assertIn("TLS is required", log)

    def test_node_certificate_beyond_loopback(self):
        own, api = self.certificates("pki")
        settings = self.directory / "clusterd.json"
        settings.write_text(json.dumps({"console": ANYWHERE, "consoleHosts": ["jobs.example"]}))
        self.node.start("--config", settings, "--tls-directory", own).wait_for(SERVING)
        self.assertEqual(api.ok("GET", "/access:whoAmI")["principal"], "anonymous")
        api.ok("GET", "/jobs", headers={"Host": "jobs.example"})
        self.assertEqual(api.ask("GET", "/jobs", headers={"Host": "other.example"}).status, 403)

    def test_own_certificate_is_checked_and_renewed(self):
        (own, api), (renewed, later) = self.certificates("first"), self.certificates("second")
        flags = ["--console", ANYWHERE, "--console-certificate", own / "certificate.pem"]
        status, log = self.node.start(*flags, "--console-key", renewed / "key.pem").wait()
        self.assertEqual((status, "cannot be used with its key" in log), (78, True), log)
        node = self.node.start(*flags, "--console-key", own / "key.pem")
        node.wait_for(SERVING)
        api.ok("GET", "/jobs")
        for name in "key.pem", "certificate.pem":
            shutil.copy(renewed / name, own / name)
        node.wait_for("reloaded the console certificate")
        later.ok("GET", "/jobs")

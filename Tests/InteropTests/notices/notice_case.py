"""One cluster for all tests of this folder, and a fresh mail server for each."""

import atexit
import functools
import os
import shlex
import subprocess
import unittest
from unittest import mock

from nodes import BIN, Cluster, eventually
from receivers import HookServer, MailServer


class Site(Cluster):
    """Three nodes whose environment names a proxy, and a worker on the host db1."""

    def __init__(self):
        self.unwanted_proxy = HookServer(502)
        proxy = f"http://127.0.0.1:{self.unwanted_proxy.port}"
        with mock.patch.dict(os.environ, all_proxy=proxy, http_proxy=proxy, no_proxy=""):
            super().__init__()
        atexit.register(self.stop)
        self.endpoints = self.tool("endpoints").strip()
        self.nodes["n1"].wait_for_version(9)
        command = [BIN / "clusterd", "worker", "--endpoint", self.endpoints, "--slots", "16"]
        command += ["--data", self.directory / "worker", "--worker-labels", "host=db1"]
        with open(self.directory / "worker.log", "w") as log:
            worker = subprocess.Popen(command, stdout=log, stderr=log)
        atexit.register(worker.wait)
        atexit.register(worker.kill)


site = functools.cache(Site)


class NoticeCase(unittest.TestCase):
    def setUp(self):
        self.site = site()
        self.api = self.site.nodes[self.site.roles()[1]]
        self.mail = self.serve(MailServer())
        settings = {"smtpUrl": f"smtp://127.0.0.1:{self.mail.port}", "digestWindow": "1s"}
        settings |= {"sender": "carillon@example.org", "allowedHosts": ["127.0.0.1"]}
        self.api.ok("PUT", "/noticeSettings", settings)

    def serve(self, server):
        self.addCleanup(server.stop)
        return server

    def ctl(self, line, says="", status=0, given=""):
        done = subprocess.run(
            [BIN / "clusterctl", *shlex.split(line), "--endpoint", self.site.endpoints],
            input=given,
            capture_output=True,
            text=True,
            env=os.environ | {"HOME": str(self.site.directory)},
            timeout=90,
        )
        said = done.stdout + done.stderr
        self.assertEqual(done.returncode, status, said)
        self.assertIn(says, said)
        return said

    def refused(self, line, says, **keys):
        return self.ctl(line, says, status=65, **keys)

    def hook(self, name, flags="", status=200):
        """A receiver, and a channel to it."""
        server = self.serve(HookServer(status))
        self.ctl(f"notice channel create {name} --url {server.url} {flags}")
        return server

    def execute(self, job):
        return self.api.ok("POST", f"/jobs/{job}/execute", {})["id"]

    def run_job(self, name, command, flags):
        self.ctl(f"job create {name} --command {shlex.quote(command)} --retries 0 {flags}")
        return self.execute(name)

    def notices(self, query):
        return self.api.ask_patiently("GET", f"/notices?{query}").json.get("notices", [])

    def delivered(self, query, count=1):
        """Waits until there are exactly so many notices, and each is recorded as delivered."""
        eventually(
            f"{count} delivered with {query}",
            lambda: [one["state"] for one in self.notices(query)] == ["DELIVERED"] * count,
            60,
        )

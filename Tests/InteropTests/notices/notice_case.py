"""One cluster for all tests of this folder, and a fresh mail server for each."""

import functools
import shlex
import unittest

from nodes import BIN, eventually
from receivers import HookServer, MailServer
from rest_api import RestCluster


class Site(RestCluster):
    """Three nodes whose environment names a proxy, and a worker on the host db1."""

    def __init__(self):
        self.unwanted_proxy = HookServer(502)
        proxy = f"http://127.0.0.1:{self.unwanted_proxy.port}"
        super().__init__()
        for node in self.nodes.values():
            node.environment = {"all_proxy": proxy, "http_proxy": proxy, "no_proxy": ""}
        self.start()
        self.add_worker("worker", "--slots", 16, "--worker-labels", "host=db1")


site = functools.cache(Site)


class NoticeCase(unittest.TestCase):
    def setUp(self):
        self.site = site()
        self.api = self.site.apis[self.site.roles()[1]]
        self.mail = self.serve(MailServer())
        settings = {"smtpUrl": f"smtp://127.0.0.1:{self.mail.port}", "digestWindow": "1s"}
        settings |= {"sender": "carillon@example.org", "allowedHosts": ["127.0.0.1"]}
        self.api.ok("PUT", "/noticeSettings", settings)

    def serve(self, server):
        self.addCleanup(server.stop)
        return server

    def ctl(self, line, says="", status=0, given=""):
        done = self.site.run(BIN / "clusterctl", *shlex.split(line), stdin=given, statuses=None)
        said = done.stdout + done.stderr
        self.assertEqual(done.returncode, status, said)
        self.assertIn(says, said)
        return said

    def refused(self, line, says, **keys):
        return self.ctl(line, says, status=65, **keys)

    def hook(self, name, flags="", status=200):
        """A receiver, and a channel to it."""
        server = self.serve(HookServer(status))
        self.ctl(f"notification channel create {name} --url {server.url} {flags}")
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

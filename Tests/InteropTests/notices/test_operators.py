"""The cluster reports its own problems to the operators, and through the heartbeat."""

import json
import shutil
import tempfile
import unittest

from nodes import LOCAL_CONFIG, Cluster, eventually
from receivers import HookServer, MailServer
from rest_api import API

MAX_DISK_LOW = 1 << 40


class Operators(unittest.TestCase):
    def test_a_full_disk_is_reported(self):
        """Of two nodes, the one with free space leads, and must ask the other for its findings."""
        if shutil.disk_usage(tempfile.gettempdir()).free >= MAX_DISK_LOW:
            self.skipTest("the disk has more free space than disk.low can be set to")
        mail, monitor = MailServer(), HookServer()
        self.addCleanup(mail.stop)
        self.addCleanup(monitor.stop)
        flags = "--config", LOCAL_CONFIG, "--workers", 0
        cluster = self.enterContext(Cluster(2, *flags, console=True)).start()
        cluster.ctl("job", "create", "orphan", "--command", "true")
        local = API(cluster.nodes["n1"].console_port).ask("GET", "/cluster:diagnose?local=true")
        self.assertIn("certificate", str(local.body))
        self.assertNotIn("quorum", str(local.body))
        cluster.ctl("access", "enable")

        def doctor():
            lines = cluster.ctl("doctor", "-o", "json", statuses=None).splitlines()
            return {f"{one.get('node', '')}/{one['check']}": one for one in map(json.loads, lines)}

        def setup(*flags):
            return cluster.ctl("notification", "setup", "--timeout", "60s", *flags)

        def with_full_disk():
            found = doctor()
            return found.get("n2/disk", {}).get("verdict") == "BAD" and found

        full = cluster.nodes["n2"]
        full.kill()
        full.environment["CARILLON_DISK_LOW"] = str(MAX_DISK_LOW)
        cluster.start()
        findings = eventually("the full disk", with_full_disk, 60)
        self.assertIn("orphan", findings["/operators"]["finding"])
        for check, verdict in ("operators", "BAD"), ("heartbeat", "WARNING"):
            self.assertEqual(findings[f"/{check}"]["verdict"], verdict)
            self.assertRegex(findings[f"/{check}"]["remedy"], f"notification setup .*--{check}")

        eventually("n1 leads", lambda: cluster.leader() == "n1", 60)
        setup(
            *("--smtp", f"smtp://127.0.0.1:{mail.port}", "--from", "carillon@example.org"),
            *("--operators", "root@example.org", "--digest-window", "1s"),
            *("--heartbeat-url", monitor.url, "--heartbeat-interval", "1s"),
        )
        first = eventually("an email", lambda: mail.mails, 90)[0]
        self.assertEqual(first.recipients, ["root@example.org"])
        self.assertIn("n2", first.subject + first.text)
        self.assertRegex(first.text, r"(?i)free\s+up\s+space")
        eventually("the reason", lambda: "disk space is low" in setup(), 60)
        self.assertEqual(monitor.requests, [])

        full.kill()
        del full.environment["CARILLON_DISK_LOW"]
        full.start()
        eventually("the heartbeat", lambda: monitor.requests, 60)

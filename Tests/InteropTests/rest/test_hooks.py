"""Runs the Alertmanager example of docs/guides/webhooks.md, with access control on."""

import contextlib
import os
import re
import sys
import unittest
from pathlib import Path

from nodes import BIN, ROOT, Cluster, eventually, free_port
from rest_api import API

HOOK = "/modules/oncall/hooks/alerts"
SECTIONS = (ROOT / "docs/guides/webhooks.md").read_text().split("\n## ")
(EXAMPLE,) = (text for text in SECTIONS if text.startswith("Example: a job for each Alertmanager"))
#: Maps each language to the example's code block in that language.
PAGE = dict(re.findall(r"```(\w+)\n(.*?)```", EXAMPLE, re.DOTALL))


class Hooks(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, "--workers", 2, console=True))
        path = f"{BIN}:{Path(sys.executable).resolve().parent}:{os.environ['PATH']}"
        cls.cluster.environment["PATH"] = path
        cls.cluster.start()
        cls.folder, cls.port = cls.cluster.directory, cls.cluster.nodes["n1"].console_port
        (cls.folder / "oncall").mkdir()
        (cls.folder / "oncall/module.json").write_text(PAGE["json"])
        (cls.folder / "oncall/repair.py").write_text(PAGE["python"])
        cls.shell(PAGE["bash"])
        cls.sender = cls.with_token((cls.folder / "token").read_text())
        cls.admin = cls.with_token(cls.shell("clusterctl access enable"))

    @classmethod
    def shell(cls, script):
        return cls.cluster.run("sh", "-ec", script).stdout

    @classmethod
    def with_token(cls, text):
        return API(cls.port, headers={"Authorization": "Bearer " + re.search(r"cl_\w+", text)[0]})

    def events(self):
        return self.admin.ok("GET", "/events?source=oncall").get("events", [])

    def test_alertmanager_starts_a_job(self):
        (self.folder / "alertmanager.yml").write_text(PAGE["yaml"].replace("7681", str(self.port)))
        port = free_port()
        command = ["prometheus-alertmanager", "--config.file=alertmanager.yml"]
        command += ["--storage.path=alerts", "--log.level=warn", "--cluster.listen-address="]
        command += [f"--web.listen-address=127.0.0.1:{port}"]
        self.enterContext(self.cluster.spawn("alertmanager", *command))

        def fire():
            alert = {"labels": {"alertname": "DiskFull", "instance": "db-1"}}
            with contextlib.suppress(ConnectionError):
                return API(port).ask("POST", "/api/v2/alerts", [alert]).status == 200

        eventually("Alertmanager takes the alert", fire)
        (run,) = eventually(
            "a run", lambda: self.admin.ok("GET", "/jobs/repair/executions").get("executions")
        )
        ended = self.admin.ok("GET", f"/executions/{run['id']}:await")
        self.assertEqual(ended.get("result"), {"alert": "DiskFull", "hosts": ["db-1"]}, ended)
        event = self.events()[0]
        self.assertEqual((event["source"], event["creator"]), ("oncall/alerts", "alertmanager"))

        alerts = [{"status": one, "labels": {"instance": one}} for one in ("firing", "resolved")]
        (item,) = self.sender.ok("POST", HOOK, {"status": "firing", "alerts": alerts})["items"]
        ended = self.admin.ok("GET", f"/executions/{item['executions'][0]}:await")
        self.assertEqual(ended["result"]["hosts"], ["firing"])

    def test_repeats_publish_once(self):
        before = len(self.events())
        body, key = {"status": "resolved", "alerts": [1]}, {"Idempotency-Key": "k"}
        first = self.sender.ok("POST", HOOK, body, key)
        self.assertEqual(self.sender.ok("POST", HOOK, body, key), first)
        self.assertEqual(self.sender.ask("POST", HOOK, body | {"alerts": []}, key).status, 400)
        (item,) = self.sender.ok("POST", HOOK, body | {"externalURL": "a peer"})["items"]
        self.assertEqual((item["id"], item["duplicate"]), (first["items"][0]["id"], True))
        self.assertFalse(first["items"][0].get("executions"))
        self.assertEqual(len(self.events()), before + 1)

    def test_refusals_say_why_and_publish_nothing(self):
        before, good = self.events(), {"status": "resolved", "alerts": []}
        for status, words, *request in [
            (400, "line 1", HOOK, b"status=firing"),
            (400, "alerts", HOOK, {"status": "firing"}),
            (413, "the limit is 262144 bytes", HOOK, good | {"more": "x" * 270_000}),
            (415, "application/json", HOOK, good, {"Content-Type": "text/plain"}),
            (404, "route 'oncall/alert' not found", HOOK[:-1], good),
            (403, "for route 'other/alerts'", "/modules/other/hooks/alerts", good),
            (403, "publishing", "/events", {"name": "alert.changed", "payload": good}),
            (401, "token", HOOK, good, {"Authorization": "Bearer none"}),
        ]:
            with self.subTest(words):
                answer = self.sender.ask("POST", *request)
                self.assertEqual(answer.status, status, answer.body)
                self.assertIn(words, answer.message)
        self.admin.ok("POST", "/modules/oncall:disable", {})
        self.addCleanup(self.admin.ok, "POST", "/modules/oncall:enable", {})
        answer = self.sender.ask("POST", HOOK, good)
        self.assertEqual((answer.status, "is disabled" in answer.message), (400, True))
        self.assertEqual(self.events(), before)

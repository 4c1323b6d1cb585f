"""A worker's report that the gateway or the cluster rejects does not repeat its handler."""

import unittest

from nodes import Cluster
from rest_api import API


class Reports(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = cls.enterClassContext(Cluster(1, "--workers", 0, console=True)).start()
        cls.api = API(cluster.nodes["n1"].console_port)
        cls.api.ok("POST", "/jobs", {"name": "a", "handler": "a", "queue": "own", "retries": 2})

    def report(self, verb, fields):
        """Sends one report and closes the session. Returns the status and the execution."""
        ok = self.api.ok
        hello = {"name": "w", "capacity": 1, "handlers": [{"name": "a"}]}
        session = "/sessions/" + ok("POST", "/sessions", hello)["welcome"]["session"]
        ok("POST", "/executions", {"job": "a"})
        [lease] = ok("POST", f"{session}:lease", {})["leases"]
        report = fields | {"execution": lease["execution"], "token": lease["token"]}
        status = self.api.ask("POST", f"{session}:{verb}", {verb: report}).status
        ok("POST", f"{session}:close", {})
        return status, ok("GET", f"/executions/{lease['execution']}")

    def test_a_rejected_report_fails_the_execution_with_its_reason(self):
        for verb, fields, reason in [
            ("complete", {"result": "\ud83c"}, "surrogate"),
            ("complete", {"result": float("nan")}, "body"),
            ("complete", {"reslt": 1}, "reslt"),
            ("complete", {"enqueues": [{"job": "absent"}]}, "absent"),
            ("fail", {"final": True, "eror": ""}, "eror"),
        ]:
            status, ended = self.report(verb, fields)
            self.assertIn(status, (400, 404))
            self.assertEqual((ended["state"], ended["endReason"]), ("FAILED", "REPORT_REJECTED"))
            self.assertIn(reason, ended["error"])

    def test_an_error_may_have_any_text(self):
        status, ended = self.report("fail", {"final": True, "error": "\ud83c🎉\udf89 \0 \\ud83c"})
        self.assertEqual((status, ended["error"]), (200, "\ufffd🎉\ufffd \ufffd \\ud83c"))

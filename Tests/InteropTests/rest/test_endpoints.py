"""The fifteen basic endpoints with their short field names, and the rules of HTTP around them."""

import hashlib
import os
import re
import unittest

from nodes import eventually
from rest_api import RestCluster, tar


class Endpoints(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(RestCluster(workers=1)).start()
        # A follower, which forwards writes.
        cls.name = cls.cluster.roles()[1]
        cls.api = cls.cluster.apis[cls.name]
        cls.api.add_module("m")

    def job(self, name):
        return self.api.ok("POST", "/jobs", {"name": name, "handler": "none"})

    def test_jobs_and_executions(self):
        ok = self.api.ok
        sent = {
            "name": "sync",
            "description": "d",
            "moduleId": "m",
            "handler": "talk.sh",
            "schedule": "0 0 1 1 *",
            "enabled": True,
            "timeout": 300000,
            "retries": 3,
            "config": {"depth": [1, 2]},
        }
        job = ok("POST", "/jobs", sent)
        self.assertEqual({key: job[key] for key in sent}, sent)
        path = f"/jobs/{job['id']}"
        self.assertIn(job["id"], [listed["id"] for listed in ok("GET", "/jobs")["jobs"]])
        self.assertRegex(eventually("nextRun", lambda: ok("GET", path).get("nextRun")), "-01-01T")
        changed = ok("PUT", path, sent | {"timeout": 9000, "retries": 0})
        self.assertEqual((changed["timeout"], changed["retries"]), (9000, 0))
        self.assertLess(changed["createdAt"][:19], changed["updatedAt"])
        self.assertEqual(ok("PUT", "/jobs/sync", ok("GET", path))["timeout"], 9000)
        self.assertFalse(ok("PUT", path + "/disable")["enabled"])
        self.assertTrue(ok("PUT", path + "/enable")["enabled"])

        execution = f"/executions/{ok('POST', path + '/execute', {'payload': 3})['id']}"
        ok("GET", execution + ":await")
        ended = ok("GET", execution)
        self.assertEqual((ended["status"], ended["jobId"]), ("COMPLETED", "sync"))
        self.assertEqual(ended["result"], {"said": "all"})
        self.assertLessEqual(ended["startedAt"][:19], ended["completedAt"])
        self.assertGreaterEqual(ended["duration"], 60)
        listed = ok("GET", path + "/executions?status=COMPLETED")["executions"]
        self.assertEqual([found["id"] for found in listed], [ended["id"]])
        lines = ok("GET", execution + "/logs")["lines"]
        self.assertEqual([line["text"].strip() for line in lines], ["line 1", "line 2", "line 3"])
        for gone in execution, path:
            self.assertEqual(ok("DELETE", gone), {})
            self.assertEqual(self.api.ask("GET", gone).status, 404)

    def test_events_and_pages(self):
        for number in range(5):
            made = self.api.ok(
                "POST", "/events", {"name": "vm.up", "source": "s", "payload": number}
            )
        event = self.api.ok("GET", f"/events/-/{made['id']}")
        self.assertEqual((event["name"], event["source"], event["payload"]), ("vm.up", "s", 4))
        self.assertEqual(event["createdAt"], event["time"])
        self.assertIn(event, self.api.ok("GET", "/events")["events"])
        path, payloads = "/events/vm.up?pageSize=2", []
        while path:
            page = self.api.ask("GET", path)
            payloads += [event["payload"] for event in page.json["events"]]
            link = re.fullmatch(r'<(.*)>; rel="next"', page.headers.get("Link", ""))
            path = link and link[1]
        self.assertEqual(payloads, [4, 3, 2, 1, 0])

    def test_schedule_by_its_two_names(self):
        self.job("report")
        sent = {"name": "nightly", "jobId": "report", "schedule": "0 2 1 1 *", "timezone": "UTC"}
        made = self.api.ok("POST", "/schedules", sent)
        for name in "report/nightly", "report%2Fnightly", made["id"]:
            changed = self.api.ok("PUT", f"/schedules/{name}", sent | {"description": name})
            self.assertEqual((changed["id"], changed["description"]), (made["id"], name))
        paused = self.api.ok("POST", "/schedules/report/nightly:pause", {"note": "n"})
        self.assertEqual(paused["pause"]["note"], "n")

    def test_conditions(self):
        self.job("tagged")
        ask, path = self.api.ask, "/jobs/tagged"
        tag = ask("GET", path).headers["ETag"]
        same = ask("GET", path, headers={"If-None-Match": tag})
        self.assertEqual((same.status, same.body, same.headers["ETag"]), (304, b"", tag))
        # The counts change, and the version stays.
        self.api.ok("POST", "/executions", {"job": "tagged", "delay": "3600s"})
        counted = ask("GET", path, headers={"If-None-Match": tag})
        self.assertEqual((counted.status, counted.json["version"]), (200, "1"))
        for match, status in (tag, 200), (tag, 412), ('"0"', 412), ('W/"2"', 412), ('"2"', 200):
            answer = ask("PUT", path, {"handler": os.urandom(4).hex()}, {"If-Match": match})
            self.assertEqual(answer.status, status, match)
        self.assertEqual(ask("DELETE", path + "?expectedVersion=1").status, 409)
        self.assertEqual(ask("POST", path + "/execute", headers={"If-Match": tag}).status, 400)

    def test_idempotency_key_holds_at_every_node_and_in_every_spelling(self):
        self.job("once")
        key = {"Idempotency-Key": "order-7"}
        bodies = [{"job": "once", "delay": "3600s"}, {"delay": "3600.0s", "jobId": "once"}]
        made = {
            api.ok("POST", "/executions", body, key)["execution"]
            for api in self.cluster.apis.values()
            for body in bodies
        }
        self.assertEqual(len(made), 1)
        reused = self.api.ask("POST", "/executions", {"job": "once"}, key)
        self.assertEqual(reused.json["error"]["details"][0]["reason"], "IDEMPOTENCY_KEY_REUSED")

    def test_reads_stay_at_their_node(self):
        made = self.api.ask("POST", "/jobs", {"name": "fresh", "handler": "none"})
        fresh = {"Carillon-Read": "at-least", "Carillon-Min-Index": made.headers["Carillon-Index"]}
        for name, api in self.cluster.apis.items():
            answer = api.ask("GET", "/jobs/fresh", headers=fresh)
            self.assertEqual((answer.status, answer.headers["Carillon-Node"]), (200, name))
        head = self.api.ask("HEAD", "/jobs/fresh")
        self.assertEqual((head.status, head.body), (200, b""))
        trace = "00-" + "1" * 32 + "-" + "2" * 16 + "-01"
        traced = self.api.ok("POST", "/jobs/fresh/execute", headers={"traceparent": trace})
        traced = self.api.ok("GET", f"/executions/{traced['id']}")
        self.assertEqual(traced["trace"]["traceparent"], trace)

    def test_refusals(self):
        self.job("there")
        for method, path, body, headers, status, text in [
            ("GET", "/jobs/none", None, {}, 404, "none"),
            ("GET", "/nothing", None, {}, 404, "openapi.json"),
            ("POST", "/jobs/there:burn", None, {}, 404, ":burn"),
            ("POST", "/jobs/there", None, {}, 405, "GET, HEAD, PUT, PATCH, DELETE"),
            ("GET", "/jobs?colour=red", None, {}, 400, "colour:"),
            ("GET", "/jobs", b"{}", {}, 400, "body:"),
            ("GET", "/executions?filter=state%3D%3D", None, {}, 400, "filter"),
            ("GET", "/executions?pageToken=x", None, {}, 400, "page_token"),
            ("POST", "/jobs", {"name": "there", "handler": "h"}, {}, 409, "there"),
            ("POST", "/jobs", {"retries": 1, "retry": {"retries": 2}}, {}, 400, "contradicts"),
            ("POST", "/jobs", b"a=b", {"Content-Type": "text/plain"}, 415, "Content-Type"),
            ("POST", "/jobs", b"{}", {"Content-Encoding": "gzip"}, 415, "Content-Encoding"),
            ("POST", "/jobs", b"{}", {"Content-Length": "9000000"}, 413, "body:"),
            ("POST", "/jobs/there/execute", {"payload": "x" * 1_100_000}, {}, 413, "payload"),
            ("POST", "/jobs", {"name": "n", "approval": {"by": "ANYONE"}}, {}, 400, "ANYONE"),
            ("POST", "/sessions:work", None, {}, 501, "gRPC"),
            ("GET", "/jobs", None, {"Carillon-Timeout": "2h"}, 400, "Carillon-Timeout"),
            ("GET", "/jobs", None, {"Host": "rebound.example"}, 403, "Host"),
            ("DELETE", "/jobs/there", None, {"Origin": "http://127.0.0.1:1"}, 403, "Origin"),
            ("DELETE", "/jobs/there", None, {"Origin": "null"}, 403, "Origin"),
            ("DELETE", "/jobs/there", None, {"Sec-Fetch-Site": "same-site"}, 403, "Sec-Fetch"),
        ]:
            with self.subTest(f"{method} {path} {headers}"):
                answer = self.api.ask_patiently(method, path, body, headers)
                self.assertEqual((answer.status, answer.json["error"]["code"]), (status, status))
                self.assertIn(text, answer.message)
                self.assertEqual(answer.headers["X-Content-Type-Options"], "nosniff")
        own = {"Origin": f"http://127.0.0.1:{self.api.port}", "Sec-Fetch-Site": "same-origin"}
        self.api.ok("DELETE", "/jobs/there", headers=own)

    def test_bundle_in_several_chunks(self):
        archive = tar({"module.json": b"{}", "blob": os.urandom(1_500_000)})
        path = f"/bundles/{hashlib.sha256(archive).hexdigest()}"
        self.assertEqual(self.api.ask("PUT", "/bundles/" + "0" * 64, archive[:9]).status, 400)
        self.assertTrue(self.api.ask_patiently("PUT", path, archive).json["bundle"]["complete"])
        self.assertEqual(self.api.ask_patiently("GET", path + ":download").body, archive)

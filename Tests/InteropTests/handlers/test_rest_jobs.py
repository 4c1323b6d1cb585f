"""Jobs over REST as the requirements describe them: with `moduleId`, and changed in parts."""

import hashlib
import json

from modules import NodeCase
from rest_api import tar


class JobTests(NodeCase):
    def deploy(self, files, name="m"):
        archive = tar({path: text.encode() for path, text in files.items()})
        digest = hashlib.sha256(archive).hexdigest()
        self.api.ok("PUT", f"/bundles/{digest}", archive, {"Content-Type": "application/x-tar"})
        request = {"manifest": {}, "name": name, "bundle": digest, "enable": True}
        return self.api.ok("POST", "/modules:apply", request)

    def setUp(self):
        super().setUp()
        self.module = self.deploy({"a.sh": "echo v1; echo 1 >&3"})["module"]
        job = {"name": "j", "moduleId": self.module["id"], "handler": "a.sh", "config": {"a": 1}}
        self.job = self.api.ok(
            "POST", "/jobs", job | {"schedule": "0 3 1 1 *", "timezone": "Asia/Tokyo"}
        )

    def names(self, path):
        return [job["name"] for job in self.api.ok("GET", path)["jobs"]]

    def test_a_script_that_never_calls_its_function_does_not_complete(self):
        self.deploy({"a.sh": "", "a.py": "def run(context):\n    pass\n"})
        self.api.ok(
            "POST", "/jobs", {"name": "idle", "moduleId": self.module["id"], "handler": "a.py"}
        )
        self.worker("w")
        end = self.ended(self.execute("idle"))
        self.assertEqual(end["state"], "FAILED")
        self.assertIn('set "handler": "a.py#run"', str(end))

    def test_a_job_follows_its_module(self):
        waiting = self.execute("j")
        self.deploy({"a.sh": "echo 2 >&3"})
        self.worker("w")
        self.assertEqual(self.ended(waiting)["result"], 2)
        self.api.ok("POST", "/modules/m:rollback", {})
        self.assertEqual(self.ended(self.execute("j"))["result"], 1)
        self.assertIn(
            "'j' runs 'a.sh', which is not in the bundle", self.deploy({"b.sh": ""})["warnings"][0]
        )
        self.api.ok("POST", "/modules/m:disable", {})
        self.assertIn("disabled", self.api.ask("POST", "/jobs/j/execute", {}).message)
        self.assertIn("with the job j", self.ctl("module", "delete", "m", "--yes").stdout)
        self.assertEqual(
            (self.names("/jobs"), self.api.ok("GET", "/schedules")["schedules"]), ([], [])
        )

    def test_patch_changes_only_what_it_names(self):
        self.api.ok("PUT", "/jobs/j/disable")
        steps = [
            {"description": "d"},
            {},
            {"retries": 7},
            {"retry": {"delay": "5s"}},
            {"timezone": "Europe/Oslo"},
        ]
        for patch in steps:
            job = self.api.ok("PATCH", "/jobs/j", patch)
        wanted = {"description": "d", "enabled": False, "config": {"a": 1}, "schedule": "0 3 1 1 *"}
        retry = {"retries": 7, "backoff": "EXPONENTIAL", "delay": "5s", "jitterPercent": 20}
        wanted |= {"retry": retry, "zone": "Europe/Oslo", "moduleId": "m"}
        self.assertEqual({key: job[key] for key in wanted}, wanted)
        self.assertNotIn("config", self.api.ok("PATCH", "/jobs/" + job["id"], {"config": None}))
        for wrong in (
            {"timezone": "Mars/Olympus"},
            {"handler": None},
            {"name": "other"},
            {"retrys": 1},
        ):
            self.assertEqual(self.api.ask("PATCH", "/jobs/j", wrong).status, 400, wrong)
        self.assertEqual(self.api.ask("PATCH", "/jobs/j", {}, {"If-Match": '"1"'}).status, 412)
        self.assertIn("PATCH", self.api.ask("PUT", "/jobs/j", {"description": "d"}).message)
        schedule = self.api.ok("PATCH", "/schedules/j/default", {"schedule": "0 4 1 1 *"})
        self.assertEqual((schedule["cron"], schedule["zone"]), ("0 4 1 1 *", "Europe/Oslo"))

    def test_either_spelling_can_be_changed_and_written_back_twice(self):
        for path, change, key, wanted in [
            ("/jobs/j", {"timeout": 5500}, "timeouts", {"attempt": "5.500s"}),
            ("/jobs/j", {"timeouts": {"attempt": "9s"}}, "timeout", 9000),
            ("/jobs/j", {"retries": 0}, "retry", {"retries": 0}),
            ("/jobs/j", {"retries": 2}, "retry", {"retries": 2}),
            ("/jobs/j", {"timezone": "Europe/Oslo"}, "zone", "Europe/Oslo"),
            ("/schedules/j/default", {"cron": "0 5 1 1 *"}, "schedule", "0 5 1 1 *"),
        ]:
            body = self.api.ok("GET", path) | change
            for _ in range(2):
                self.assertEqual(self.api.ok("PUT", path, body)[key], wanted, change)
        both = self.api.ok("GET", "/jobs/j") | {"timeout": 1000, "timeouts": {"attempt": "2s"}}
        self.assertIn("contradicts", self.api.ask("PUT", "/jobs/j", both).message)

    def test_lists_take_the_names_of_the_requirements(self):
        self.worker("w")
        self.deploy({"a.sh": "exit 1"}, name="other")
        self.api.ok(
            "POST", "/jobs", {"name": "k", "moduleId": "other", "handler": "a.sh", "retries": 0}
        )
        for query in (
            "moduleId=m",
            f"moduleId={self.module['id']}",
            "filter=moduleId%3Dm",
            f"filter=module%3D{self.module['id']}",
        ):
            self.assertEqual(self.names(f"/jobs?{query}"), ["j"])
        done, _ = self.ended(self.execute("j")), self.ended(self.execute("k"))
        page = self.api.ok("GET", "/jobs/j/executions?filter=status%3DCOMPLETED&orderBy=startedAt")
        self.assertEqual([one["id"] for one in page["executions"]], [done["id"]])
        self.assertNotIn("FAILED", json.dumps(page["counts"]))
        self.assertEqual(
            self.api.ok("GET", f"/executions/{done['id']}?includeLogs=true")["logs"], "v1\n"
        )
        for source in ("ci", "cd"):
            self.api.ok("POST", "/events", {"name": "a.b", "source": source})
        self.assertEqual(
            [one["source"] for one in self.api.ok("GET", "/events?source=ci")["events"]], ["ci"]
        )

"""The console and clusterctl decide by codes, and never by the words of a message."""

import hashlib
import json
import re
import unittest
import urllib.request

from nodes import Cluster, eventually
from rest_api import API, tar

DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
YEARLY = "0 2 29 2 *"


def codes(answer):
    return [(one["code"], *one.get("subjects", [])) for one in answer.get("warningDetails", [])]


class Codes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, "--workers", 2, console=True))
        cls.cluster.start()
        cls.port = cls.cluster.nodes["n1"].console_port
        cls.api, cls.ctl = API(cls.port), cls.cluster.ctl

    def run_ctl(self, *arguments):
        return self.cluster.run(self.cluster.programs / "clusterctl", *arguments, statuses=None)

    def page(self, path):
        with DIRECT.open(f"http://127.0.0.1:{self.port}{path}", timeout=60) as answer:
            return re.search("<main.*</main>", answer.read().decode(), re.S)[0]

    def deploy(self, name, file="a.sh"):
        archive = tar({file: b"true"})
        digest = hashlib.sha256(archive).hexdigest()
        self.api.ok("PUT", f"/bundles/{digest}", archive, {"Content-Type": "application/x-tar"})
        request = {"manifest": {}, "name": name, "bundle": digest, "enable": True}
        return self.api.ok("POST", "/modules:apply", request)

    def ended(self, execution):
        def read():
            found = self.api.ok("GET", f"/executions/{execution}")
            return "endTime" in found and found

        return eventually("the end of the execution", read)

    def test_a_disabled_job_with_module_in_its_name_offers_to_enable_the_job(self):
        self.deploy("m")
        job = {"name": "reload-modules", "module": "m", "handler": "a.sh"}
        self.api.ok("POST", "/jobs", job | {"placement": {"required": "host = nowhere"}})
        execution = self.api.ok("POST", "/jobs/reload-modules/execute", {})["id"]

        def subject():
            waiting = self.api.ok("GET", f"/executions/{execution}")["waiting"]
            self.assertEqual(waiting["reason"], "JOB_DISABLED")
            return waiting["subject"]

        button = "/jobs/reload-modules/enable"
        self.ctl("job", "disable", "reload-modules")
        self.assertEqual(subject(), "JOB")
        self.assertIn(button, self.page(f"/executions/{execution}"))
        self.ctl("job", "enable", "reload-modules")
        self.api.ok("POST", "/modules/m:disable", {})
        self.assertEqual(subject(), "MODULE")
        self.assertNotIn(button, self.page(f"/executions/{execution}"))
        self.assertIn(("MODULE_DISABLED", "m"), codes(self.api.ok("GET", "/jobs/reload-modules")))
        self.assertEqual(self.run_ctl("job", "export", "reload-modules").returncode, 65)

    def test_a_module_plan_has_codes(self):
        self.deploy("plan")
        self.api.ok("POST", "/jobs", {"name": "planned", "module": "plan", "handler": "a.sh"})
        self.assertEqual(codes(self.deploy("plan", "b.sh")), [("HANDLER_NOT_IN_BUNDLE", "a.sh")])

    def test_a_bundle_whose_shell_handler_has_windows_line_ends_is_rejected(self):
        archive = tar({"a.sh": b"true\n", "dos.sh": b"true\r\n"})
        digest = hashlib.sha256(archive).hexdigest()
        self.api.ok("PUT", f"/bundles/{digest}", archive, {"Content-Type": "application/x-tar"})
        for handler, status in ("a.sh", 200), ("dos.sh", 400):
            jobs = {"handlers": [{"name": "dos", "handler": handler}]}
            request = {
                "manifest": {"capabilities": {"jobs": jobs}},
                "name": "dos",
                "bundle": digest,
            }
            answer = self.api.ask("POST", "/modules:apply", request)
            self.assertEqual(answer.status, status, answer.body)
        self.assertIn("dos.sh has Windows line ends", str(answer.body))

    def test_a_job_with_warnings_can_be_sent_back_unchanged(self):
        with self.cluster.accepting_recipients():
            self.ctl("job", "create", "mailed", "--command", "true", "--notify", "root")
        job = self.api.ok("GET", "/jobs/mailed")
        self.assertEqual(codes(job), [("NO_MAIL_DOMAIN", "root")])
        self.assertEqual([one["message"] for one in job["warningDetails"]], job["warnings"])
        self.api.ok("PUT", "/jobs/mailed", job)
        stored = self.api.ok("GET", "/jobs/mailed")
        # Every update is a new version, even if it changes no field.
        times = {key: stored[key] for key in ("updateTime", "updatedAt")}
        self.assertEqual(stored, job | times | {"version": "2"})

    def test_a_mistake_in_a_filter_is_marked(self):
        errors = self.run_ctl("execution", "list", "--filter", "job = a AND ?").stderr
        self.assertRegex(errors, r"\n  job = a AND \?\n {14,}\^")

    def test_an_unknown_job_gets_a_suggestion(self):
        self.ctl("job", "create", "inventory", "--command", "true")
        for command in ("job", "get"), ("execution", "run"), ("execution", "logs"):
            with self.subTest(command):
                self.assertIn("'inventory'", self.run_ctl(*command, "inventroy").stderr)

    def test_a_requeue_by_flags_repeats_completed_runs_only_on_request(self):
        self.ctl("job", "create", "done", "--command", "true")
        self.ended(self.api.ok("POST", "/jobs/done/execute", {})["id"])
        requeue = "execution", "requeue", "--job", "done", "--dry-run", "-o", "json"
        for flags, count in [
            ([], 0),
            (["--include-completed"], 1),
            (["--state", "completed"], 1),
            (["--filter", "state = COMPLETED"], 1),
        ]:
            with self.subTest(flags):
                answer = self.run_ctl(*requeue, *flags)
                self.assertEqual(int(json.loads(answer.stdout).get("total", 0)), count)
                self.assertEqual("--include-completed" in answer.stderr, count == 0)

    def test_a_requeued_scheduled_run_names_the_run_that_it_repeats(self):
        self.ctl("job", "create", "nightly", "--command", "false", "--schedule", YEARLY)
        first = self.ctl("schedule", "trigger", "nightly/default", "-o", "name").strip()
        self.ended(first)
        second = self.ctl("execution", "requeue", first, "-o", "name").strip()
        found = self.ended(second)
        self.assertEqual((found["origin"], found["requeuedFrom"]), ("REQUEUE", first))
        self.assertIn(f"repeats {first}", self.ctl("execution", "get", second))
        self.assertIn(f"/executions/{first}", self.page(f"/executions/{second}"))

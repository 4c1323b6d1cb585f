"""Dry runs, approvals of a plan, and one-off commands, with a real node and real workers."""

import json
import re
import shlex

from modules import PATH, NodeCase
from nodes import eventually

WEB = ["--on", "role=web", "--target", "all"]


class Plans(NodeCase):
    def setUp(self):
        super().setUp()
        self.host("web1")
        self.host("web2")

    def host(self, name):
        self.worker(name, "--label", f"host={name}", "--label", "role=web", "--worker-path", PATH)
        eventually(f"{name} is connected", lambda: name in self.ctl("host", "list").stdout)

    def json(self, *arguments, **keys):
        lines = self.ctl("-o", "json", *arguments, **keys).stdout.splitlines()
        return [json.loads(line) for line in lines]

    def test_a_one_off_command_runs_on_every_host(self):
        dry = self.ctl("run", *WEB, "--canary", "1", "--dry-run", "--", "uptime").stdout
        self.assertRegex(dry, r"command +uptime\n(?s:.*)wave 1 \(canary\): web1\n +wave 2: web2")
        self.assertEqual(self.json("execution", "list"), [])

        words = ["printf", r"<%s>\n", "a b", "$HOME", "it's"]
        output = self.ctl("run", *WEB, "--wave", "1", "--", *words).stdout
        for host in ("web1", "web2"):
            self.assertEqual(re.findall(rf"{host}.*<(.*)>", output), words[2:], output)
        line = "echo $WHO on $CARILLON_HOST | tr a-z A-Z"
        self.assertIn("ANN ON WEB2", self.ctl("run", *WEB, "--env", "WHO=ann", "--", line).stdout)
        flags = ["--prefer", "web2", "--attempt-timeout", "100ms", "--label", "why=test"]
        [late] = self.json("run", *flags, "--", "sleep", "60", status=1)
        self.assertEqual((late["state"], late["labels"]), ("TIMEOUT", {"why": "test"}))
        self.assertEqual(late["attempts"][0]["host"], "web2")
        self.assertEqual(self.json("execution", "get", late["id"])[0]["command"], "sleep 60")
        failed = self.ctl("run", *WEB, "--", "test $CARILLON_HOST = web1", status=1).stdout
        self.assertIn("repeat the command with --on web2", failed)

        self.assertEqual(self.json("job", "list"), [])
        audited = self.json("audit", "--method", "RunCommand")
        self.assertIn((late["id"], "sleep 60"), [(one["subject"], one["note"]) for one in audited])
        for wrong in (["backup", "--", "id"], ["--delay", "1h", "--", "id"], ["x", "--user", "u"]):
            self.ctl("run", *wrong, status=64)
        # Only `clusterctl run` takes a command. Elsewhere, `--` still precedes a job's name.
        self.ctl("execution", "run", "--", "uptime", status=66)

    def test_an_approval_is_for_the_plan_that_was_listed(self):
        create = ["job", "create", "reboot", "--command", "echo reboot", "--on", "role=web"]
        variables = ["--env", "MODE=fast", "--env", "DB_PASSWORD=hunter2222"]
        self.ctl(*create, *variables, "--approval", "operator")
        self.ctl("job", "create", "night", "--step", "reboot")
        [dry] = self.json("run", "night", "--target", "all", "--dry-run")
        self.assertEqual(
            [part.get("command") for part in dry["plan"]["parts"]], [None, "echo reboot"]
        )

        self.ctl("run", "reboot", "--target", "all", "--payload", '{"why": "kernel"}')
        listed = self.ctl("execution", "approvals").stdout
        for text in ("echo reboot", "wave 1: web1, web2", "(the job has: one host)", "kernel"):
            self.assertIn(text, listed)
        self.assertIn("MODE=fast", listed)
        self.assertNotIn("hunter2222", listed)
        self.host("web3")
        stale = shlex.split(re.search("to approve +clusterctl (.*)", listed)[1])
        self.assertIn("has changed since you reviewed it", self.ctl(*stale, status=65).stderr)
        [plan] = self.json("execution", "plan", stale[2])
        approved = self.ctl(*stale[:-1], plan["fingerprint"]).stdout
        self.assertIn("wave 1: web1, web2, web3", approved)
        self.assertEqual(self.ended(stale[2])["state"], "COMPLETED")

        for verb, state in [("approve", "COMPLETED"), ("reject", "FAILED")]:
            flow = self.execute("night")
            eventually("the step waits", lambda: self.json("execution", "approvals"))
            self.assertIn("of reboot", self.ctl("execution", verb, "night").stdout)
            self.assertEqual(self.ended(flow)["state"], state)

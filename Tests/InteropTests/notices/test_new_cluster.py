"""A cluster without notification settings logs its alerts, and rejects recipients whom it cannot reach."""

import json
import re
import shlex
import unittest

from nodes import BIN, ROOT, Cluster, eventually
from receivers import HookServer, MailServer
from rest_api import API

SET_UP = "clusterctl notification setup --smtp URL --from ADDRESS"


class Case(unittest.TestCase):
    size = 1

    def setUp(self):
        self.cluster = self.enterContext(Cluster(self.size, "--workers", 2, console=True, key=True))
        self.cluster.start()
        self.api = API(self.cluster.nodes["n1"].console_port)

    def ctl(self, line, status=0, stdin=""):
        command = BIN / "clusterctl", *shlex.split(line)
        done = self.cluster.run(*command, stdin=stdin, statuses=[status])
        return " ".join((done.stdout + done.stderr).split())

    def mail_flags(self):
        self.mail = MailServer()
        self.addCleanup(self.mail.stop)
        return f"--smtp smtp://127.0.0.1:{self.mail.port} --from carillon@example.org"


class Recipients(Case):
    def writes(self, to):
        """Each way to give the job `kept` or a new job these recipients, as a command and its input."""
        flags, notify = f"--notify {','.join(to)}", {"notify": {"to": to}}
        module = self.cluster.directory / "module"
        module.mkdir(exist_ok=True)
        handlers = [{"name": "deployed", "command": "true"} | notify]
        manifest = {"name": "m", "capabilities": {"jobs": {"handlers": handlers}}}
        (module / "module.json").write_text(json.dumps(manifest))
        return [
            (f"job update kept {flags}", ""),
            ("job apply -f -", json.dumps([{"name": "applied", "command": "true"} | notify])),
            (f"module apply {module}", ""),
            (f"notification setup --operators {','.join(to)}", ""),
        ]

    def test_the_first_example_of_the_readme_works(self):
        example = re.search(r"```\n(.*?)```", (ROOT / "README.md").read_text(), re.S)[1]
        self.assertIn("created", self.ctl(example.replace("\\\n", "").removeprefix("clusterctl ")))

    def test_a_new_recipient_needs_a_transport_and_a_stored_one_does_not(self):
        self.ctl("job create kept --command true")
        first, second = ["a@example.org"], ["a@example.org", "b@example.org"]
        others = [
            ("job create new --command true --notify a@example.org", ""),
            ("job create new --command true --notify a@example.org --dry-run", ""),
            ("notification channel create team --mail a@example.org", ""),
        ]
        for line, stdin in self.writes(first) + others:
            self.assertIn(SET_UP, self.ctl(line, 65, stdin), line)
        job = {"name": "kept", "command": "true", "notify": {"to": first}}
        self.assertIn(SET_UP, str(self.api.ask("PUT", "/jobs/kept", job).body))
        self.assertEqual(self.ctl("job list -o name"), "kept")

        self.ctl(f"notification setup {self.mail_flags()}")
        self.assertIn("--mail-domain", self.ctl("job update kept --notify root", 65))
        self.ctl("notification channel create team --mail a@example.org")
        for line, stdin in self.writes(first):
            self.ctl(line, stdin=stdin)
        self.ctl("notification setup --smtp ''")
        for line, stdin in self.writes(first):
            self.ctl(line, stdin=stdin)
        for line, stdin in self.writes(second):
            self.assertIn("cannot notify 'b@example.org'", self.ctl(line, 65, stdin), line)
        self.ctl("notification channel update team --description edited")
        self.ctl("notification channel update team --mail b@example.org", 65)
        self.ctl("job update kept --notify team", 65)
        self.api.ok("PUT", "/jobs/kept", self.api.ok("GET", "/jobs/kept") | {"description": "a"})
        for line in (
            "run kept --wait",
            "job disable kept",
            "job rename kept old",
            "job delete old -y",
        ):
            self.ctl(line)

    def test_a_webhook_needs_its_host_to_be_allowed(self):
        server = HookServer()
        self.addCleanup(server.stop)
        create = f"notification channel create chat --url {server.url}"
        self.assertIn("notification setup --allow 127.0.0.1", self.ctl(create, 65))
        self.ctl("notification setup --allow 127.0.0.1")
        self.ctl(create)
        self.ctl("job create a --command true --notify chat")
        self.ctl("notification setup --disallow 127.0.0.1")
        self.assertIn("--allow", self.ctl("job create b --command true --notify chat", 65))

    def test_doctor_fails_until_there_are_operators_or_an_admin_declares_none(self):
        def verdict():
            lines = self.cluster.ctl("doctor", "-o", "json", statuses=[0, 1]).splitlines()
            return next(f["verdict"] for f in map(json.loads, lines) if f["check"] == "operators")

        self.assertIn("--no-operators", self.ctl("doctor", 1))
        self.ctl("notification setup --no-operators --operators a@example.org", 64)
        for flags, expected in [
            ("--no-operators", "GOOD"),
            ("--digest-window 5s", "GOOD"),
            ("--operators ''", "BAD"),
            ("--no-operators", "GOOD"),
            (f"--operators a@example.org {self.mail_flags()}", "GOOD"),
            ("--smtp ''", "BAD"),
            ("--operators ''", "BAD"),
        ]:
            self.ctl(f"notification setup {flags}")
            self.assertEqual(verdict(), expected, flags)


class Log(Case):
    size = 3

    def alerts(self, node, job):
        lines = self.cluster.nodes[node].output().splitlines()
        return [line for line in lines if f"job/{job}" in line]

    def test_each_leader_logs_an_open_alert_once_and_without_the_output(self):
        leader = self.cluster.leader()
        for job in "broken", "witness":
            self.ctl(f"job create {job} --command 'echo opensesame >&2; exit 3'")
        self.ctl("run broken --wait", 1)
        (line,) = eventually("the alert", lambda: self.alerts(leader, "broken"))
        self.assertRegex(line, r"(?i)\berror\b.*The last run failed")
        self.assertIn("clusterctl execution requeue", line)
        self.ctl("run broken --wait", 1)
        self.ctl("run witness --wait", 1)
        eventually("a later pass", lambda: self.alerts(leader, "witness"))
        counts = {node: len(self.alerts(node, "broken")) for node in self.cluster.nodes}
        self.assertEqual(counts, dict.fromkeys(self.cluster.nodes, 0) | {leader: 1})

        self.cluster.nodes[leader].kill()
        others = [node for node in self.cluster.nodes if node != leader]
        eventually("the new leader's line", lambda: any(self.alerts(n, "broken") for n in others))
        for node in self.cluster.nodes.values():
            self.assertNotIn("opensesame", node.output())

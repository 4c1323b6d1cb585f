"""`clusterctl import crontab` with a node, and beside Debian's cron."""

import json
import random
import re
import shlex
import socket
from datetime import UTC, datetime, timedelta

import real_cron
from modules import NodeCase, ctl, write
from nodes import ROOT, eventually

# Stands in for the shell, and records how it was started. A command begins with its record's name.
RECORDER = """#!/bin/sh
name=$OUT/${2%% *}
cat /proc/$$/environ >"$name.environment"
{ printf '[%s]' "$@"; pwd; id; cat; } >"$name.part"
mv "$name.part" "$name.start"
"""

LINES = r"""
A = b c
B="  padded  "
C='$HOME ~'
D=a"b" # no comment
E=""
F="'twice'"
"G H"=1
LOGNAME=other
TZ=Asia/Tokyo
JOB date +\%F "50%" of%it
A=later
HOME=/usr
PATH=/bin:$PATH
JOB A=1 é # text
JOB a%
"""


class CrontabTests(NodeCase):
    def setUp(self):
        super().setUp()
        self.cluster.accept_recipients("--mail-domain", "example.org")

    def load(self, text, *flags, status=0, host="db1"):
        (self.folder / "tab").write_text(text)
        flags = flags if "--format" in flags else ("--format", "user", *flags)
        done = self.ctl(
            "import",
            "crontab",
            "tab",
            "--on",
            f"host={host}",
            "-o",
            "json",
            *flags,
            status=status,
            cwd=self.folder,
        )
        return json.loads(done.stdout or "{}")

    def follow(self, answer):
        for command in answer["next"]:
            self.ctl(*shlex.split(command)[1:], "--timeout", "100s", cwd=self.folder)

    def jobs(self):
        return {job["command"]: job for job in self.api.ok("GET", "/jobs").get("jobs", [])}

    def test_a_command_starts_as_under_debians_cron(self):
        cron = real_cron.command(self.folder / "user", self.folder / "system")
        out = self.folder / "out"
        out.mkdir()
        out.chmod(0o777)
        self.folder.chmod(0o755)
        chance = random.Random(1)
        lines = ["JOB first", *LINES.splitlines()]
        lines += ["JOB " + "".join(chance.choices("\\\\%%a '", k=8)) for _ in range(20)]
        head = f'SHELL={self.folder}/recorder\nOUT={out}\nMAILTO=""\n'
        tabs = {
            "user": head
            + "".join(
                line.replace("JOB", f" @reboot\tline{n}") + "\n" for n, line in enumerate(lines)
            ),
            "system": head + "@reboot daemon other user%input\n",
        }
        write(self.folder, tabs | {"recorder": RECORDER})
        count = "".join(tabs.values()).count("@reboot")

        def records():
            eventually("all have run", lambda: len(list(out.glob("*.start"))) == count)
            found = {path.name: sorted(path.read_text().split("\0")) for path in out.iterdir()}
            for name in found:
                (out / name).unlink()
            return found

        self.cluster.spawn("cron", *cron)
        expected = records()
        self.worker("db1", "--label", "host=db1", "--worker-users", "root,daemon")
        for kind, text in tabs.items():
            self.follow(self.load(text, "--format", kind, "--cron", "debian"))
        for job in self.jobs().values():
            self.execute(job["name"])
        added = ("CARILLON_", "TRACEPARENT=", "USER=", "LANG=", "PYTHONUNBUFFERED=")
        for name, record in records().items():
            self.assertEqual([one for one in record if not one.startswith(added)], expected[name])

    def test_an_import_needs_a_host(self):
        write(self.folder, {"tab": "@daily a\n", "a.timer": "[Timer]\nOnCalendar=daily\n"})
        for command in "crontab tab --format user", "systemd a.timer":
            for flags in [], ["--dry-run"], ["--out", "m"], ["--prefer", "db1"], ["--on", ""]:
                done = self.ctl("import", *command.split(), *flags, status=64, cwd=self.folder)
                self.assertIn("--on", done.stderr)
        self.assertEqual(self.jobs(), {})

    def test_a_skipped_line_fails_the_import_unless_a_part_is_wanted(self):
        text = "@daily a\n@dayly b\n"
        for flags in [], ["--strict"], ["--dry-run"], ["--out", "m"], ["--watch"]:
            self.load(text, *flags, status=65)
        for flag in "--strict", "--prune":
            self.load(text, "--partial", flag, status=64)
        self.load("@dayly b\n", "--partial", status=65)
        self.assertEqual((self.jobs(), (self.folder / "m").exists()), ({}, False))
        self.assertIn("line 2: not imported", str(self.load(text, "--partial")["warnings"]))
        self.assertEqual(list(self.jobs()), ["a"])

    def test_only_reachable_recipients_are_imported(self):
        def recipients():
            return {name: job.get("notify", {}).get("to") for name, job in self.jobs().items()}

        self.load("@daily old\n", "--user", "ada")
        self.ctl("notification", "setup", "--smtp", "")
        text = "@daily old\n@daily new\n"
        # The first line would be an update, and the last one a write that the cluster rejects.
        named = "@weekly old\n@daily new\nMAILTO=a@example.org\n@daily last\n"
        before = self.jobs()
        for flags in [], ["--dry-run"], ["--notify", "b@example.org"]:
            self.load(named, "--user", "ada", *flags, status=65)
        self.assertEqual(self.jobs(), before)
        self.load(text, "--user", "ada")
        self.assertEqual(recipients(), {"old": ["ada"], "new": None})
        self.cluster.accept_recipients()
        self.load(text, "--user", "ada")
        self.assertEqual(recipients(), {"old": ["ada"], "new": ["ada"]})
        self.load(named, "--user", "ada", "--no-notify")
        self.assertEqual(recipients(), {"old": None, "new": None, "last": None})

    def test_later_imports_keep_what_operators_did(self):
        first = self.load("MAILTO=a@example.org\n0 1 * * * a\n0 2 * * * b\n@reboot c\n")
        self.assertEqual([job["enabled"] for job in first["jobs"]], [False] * 3)
        self.follow(first)
        a, b, _ = (job["name"] for job in first["jobs"])
        self.ctl("job", "update", a, "--retries", 2)
        self.ctl("job", "disable", b)
        before = self.jobs()
        again = self.load("MAILTO=a@example.org\n@reboot c\n0 2 * * * b\n0 1 * * * a\n")
        self.assertEqual((again["changes"], again.get("next")), (["UNCHANGED"] * 3, None))
        self.assertEqual(self.jobs(), before)

        text = "5 1 * * * a\n0 2 * * * b\n@daily d\n"
        self.assertIn(
            f"{before['c']['name']} is no longer in the files", str(self.load(text)["warnings"])
        )
        job = self.jobs()["a"]
        self.assertEqual(
            (job["schedule"], job["enabled"], job["retry"]["retries"]), ("5 1 * * *", True, 2)
        )
        self.load("@daily root e\n", "--format", "system")
        self.load(text + "@rebot c\n", "--prune", "--yes", status=65)
        self.load(text, "--prune", status=64)
        self.load("", "--prune", "--yes", status=65)
        self.assertIn("c", self.jobs())
        self.assertIn("so neither runs", str(self.load(text, "--prune", "--yes")["warnings"]))
        self.assertIn("@replaces=db1-c", self.jobs()["d"]["importRecord"])
        self.ctl("import", "disable", job["labels"]["import"])
        self.assertFalse(self.jobs()["a"]["enabled"])
        self.follow(first)
        enabled = {command: job["enabled"] for command, job in self.jobs().items()}
        self.assertEqual(enabled, {"a": True, "b": False, "d": True, "e": False})

    def test_a_repeated_import_shows_its_changes_and_keeps_edits(self):
        def differences(answer):
            return [(one["field"], one["outcome"]) for one in answer.get("differences", [])]

        flags = ("--overlap", "allow", "--catch-up", "nothing")
        self.load("A=1\nB=1\n0 1 * * * a\n@daily b\n", *flags)
        self.ctl("import", "move", self.jobs()["a"]["labels"]["import"], "--on", "host=db2")
        self.ctl("job", "update", "db1-a", "--set-env", "C=own", "--unset-env", "B")
        self.ctl("schedule", "update", "db1-a/default", "--overlap", "skip")
        before = self.jobs()
        text = "A=2\nB=1\n5 1 * * * a 2>&1\n"
        expected = [
            ("command", "CHANGED"),
            ("placement.required", "EDIT_KEPT"),
            ("schedule", "CHANGED"),
            ("environment.A", "CHANGED"),
            ("environment.B", "EDIT_KEPT"),
            ("environment.C", "EDIT_KEPT"),
            ("schedules.default.overlap", "EDIT_KEPT"),
        ]
        dry = self.load(text, *flags, "--dry-run", "--prune")
        self.assertEqual((differences(dry), dry["deleted"]), (expected, ["db1-b"]))
        self.assertEqual(self.jobs(), before)
        self.assertEqual(differences(self.load(text, *flags)), expected)
        job = self.jobs()["a 2>&1"]
        self.assertEqual(
            (job["id"], job["placement"]), (before["a"]["id"], before["a"]["placement"])
        )
        self.assertEqual(sorted(job["environment"]), ["A", "C", "PATH", "SHELL"])
        self.assertEqual(self.api.ok("GET", "/schedules/db1-a/default")["overlap"], "SKIP")

        self.assertIn("import move db1-user-", str(self.load(text, "--dry-run", host="db3")))
        self.assertEqual(self.load(text, *flags, "--overwrite", host="db2")["changes"], ["UPDATED"])
        self.assertEqual(differences(self.load(text, *flags, host="db2")), [])
        self.assertEqual(self.api.ok("GET", "/schedules/db1-a/default")["overlap"], "ALLOW")
        self.assertEqual(len(self.jobs()), 2)

    def test_the_first_evening(self):
        self.worker("db1", "--label", "host=db1")
        slots = self.api.ok("GET", "/workers")["workers"][0]["capacity"]
        answer = self.load("0 2 1 1 * echo tried\n", "--zone", "Asia/Tokyo")
        self.assertIn(f"db1 has {slots} slot", str(answer["warnings"]))
        for flag in ("--operators", "--heartbeat-url"):
            self.assertIn(flag, str(answer["warnings"]))
        window = self.api.ok("GET", "/schedules/db1-echo/default")["catchUpWindow"]
        self.assertEqual(window, f"{366 * 86400}s")
        (job,) = answer["jobs"]
        self.assertEqual((job["keepBackground"], job["notify"]["on"]), (True, ["OUTPUT"]))
        self.assertIn("tried", self.ctl("job", "run", "db1-echo", "--wait").stdout)
        self.assertFalse(self.jobs()["echo tried"]["enabled"])

        # Once somebody has disabled the job, a run waits, and does not start by surprise.
        self.follow(answer)
        self.ctl("import", "disable", job["labels"]["import"])
        forgotten = self.ctl("job", "run", "db1-echo", "-o", "name")
        self.assertIn("waits until the job is enabled", forgotten.stderr)
        self.follow(answer)
        self.assertEqual(self.ended(forgotten.stdout.strip())["state"], "CANCELLED")

        for command in (
            "execution logs",
            "job get",
            "job run",
            "execution list --job",
            "job export",
        ):
            said = self.ctl(*command.split(), "db1-ehco", status=66).stderr
            self.assertIn("did you mean 'db1-echo'?", said)
        self.assertRegex(self.ctl("job", "list").stdout, r"0 2 1 1 \* +Asia/Tokyo")
        said = self.ctl("job", "update", "db1-echo", "--env", "A=1", status=64).stderr
        self.assertIn("would remove PATH, SHELL", said)

    def test_each_script_of_cron_daily_becomes_a_job(self):
        files = {
            "etc/crontab": "MAILTO=a@example.org\n5 4 * * * root run-parts /etc/cron.daily\n",
            "etc/cron.daily/rotate": "#!/bin/sh\nset -e\necho rotated\n",
            "etc/cron.daily/rotate.dpkg-old": "#!/bin/sh\n",
            "etc/cron.daily/README": "not executable\n",
        }
        etc = write(self.folder, files) / "etc"

        def load(*arguments):
            done = self.ctl("import", "crontab", *arguments, "--on", "host=db1", "-o", "json")
            return json.loads(done.stdout)

        (job,) = load(etc / "cron.daily")["jobs"]
        self.assertEqual(
            (job["name"], job["command"], job["schedule"], job["user"], job["notify"]["to"]),
            (
                "db1-daily-rotate",
                f"{etc.resolve()}/cron.daily/rotate",
                "5 4 * * *",
                "root",
                ["a@example.org"],
            ),
        )
        whole = "import", "crontab", etc / "crontab", "--format", "system", "--on", "host=db1"
        self.assertIn("would run twice", self.ctl(*whole, status=65).stderr)
        self.ctl("job", "disable", "db1-daily-rotate")
        self.ctl(*whole)
        (etc / "cron.daily/rotate").rename(etc / "cron.daily/new")
        scripts = "import", "crontab", etc / "cron.daily", "--on", "host=db1"
        self.assertIn("would run twice", self.ctl(*scripts, status=65).stderr)
        self.assertEqual(len(self.jobs()), 2)

    def test_a_set_can_be_left_to_cron_for_good_and_names_its_recipients(self):
        write(self.folder, {"tab": "@daily a\n"})
        command = "import crontab tab --format user --user ada --on db1 --set tab".split()
        printed = self.ctl(*command, cwd=self.folder).stdout
        self.assertRegex(printed, r"NOTIFIES.*\n.* ada +ada +a\n")
        self.assertIn("such as ada, also goes to the operators", printed)
        self.ctl("import", "enable", "tab")
        self.ctl("import", "disable", "tab", "--note", "too early")
        self.ctl("import", "disable", "tab", "--permanent")
        stop = self.jobs()["a"]["disabled"]
        self.assertTrue(stop["permanent"] and stop["note"].endswith(": too early"))
        self.assertIn("1 job enabled", self.ctl("import", "enable", "tab").stdout)

    def test_a_late_run_waits_for_a_hanging_one_only_as_long_as_the_crontab_would_have(self):
        first = datetime.now(UTC) + timedelta(seconds=4)
        for name, command, gap in ("copy", "true", 3), ("dump", "sleep 60", 0):
            self.api.ok("POST", "/jobs", {"name": name, "command": command, "orderGroup": "tab"})
            when = (first + timedelta(seconds=gap)).isoformat()
            self.api.ok("POST", "/schedules", {"job": name, "atTime": when, "lateness": "1s"})

        def runs():
            found = self.api.ok("GET", "/executions").get("executions", [])
            return {run["job"]: run for run in found}

        late = first + timedelta(seconds=4.5)
        eventually("two late runs", lambda: len(runs()) == 2 and datetime.now(UTC) > late)
        self.worker("w1", "--drain", 1)
        self.assertEqual(self.ended(runs()["copy"]["id"])["state"], "COMPLETED")
        dump, copy = (datetime.fromisoformat(runs()[job]["startTime"]) for job in ("dump", "copy"))
        self.assertGreaterEqual((copy - dump).total_seconds(), 3)
        self.assertEqual(runs()["dump"]["state"], "RUNNING")

    def test_the_pause_is_not_made_up(self):
        answer = self.load("@every 1s a\n")
        eventually(
            "three skipped due times",
            lambda: int(self.api.ok("GET", "/schedules")["schedules"][0].get("skips", 0)) >= 3,
        )
        switched = datetime.now(UTC)
        self.follow(answer)
        eventually("a run", lambda: self.api.ok("GET", "/executions").get("executions"))
        (execution,) = self.api.ok("GET", "/executions")["executions"]
        due = datetime.fromisoformat(execution["due"]["dueTime"])
        self.assertLess((switched - due).total_seconds(), 1.5)
        self.assertEqual(execution["origin"], "SCHEDULE")

    def test_modules_apply_and_have_the_same_jobs(self):
        text = "MAILTO=a@example.org\nE=''\nHOME=/\nSHELL=/bin/bash\n@reboot a%b\n"
        text += "".join(f"@yearly b {n}\n" for n in range(200))
        answer = self.load(text, "--out", "db1", "--zone", "Asia/Tokyo")
        self.assertEqual((len(answer["next"]), self.jobs()), (3, {}))
        self.follow(answer)
        for job in answer["jobs"][:2]:
            stored = self.api.ok("GET", f"/jobs/{job['name']}")
            self.assertEqual(stored["retry"]["onLost"], job.pop("retry")["onLost"])
            self.assertEqual({key: stored[key] for key in job}, job | {"enabled": True})
        self.load("@daily other\n" + text, "--out", "db1", status=65)
        self.load(text, status=65)

    def test_the_guide_shows_what_is_printed(self):
        guide = (ROOT / "docs/start/from-cron.md").read_text()
        write(self.folder, {"ada.cron": re.search(r"```crontab\n(.*?)```", guide, re.S).group(1)})
        steps = re.findall(r"^\$ clusterctl (.*?)\n(.*?)(?=^\$ |```)", guide, re.S | re.M)
        self.assertEqual(len(steps), 2)
        unreachable = self.enterContext(socket.socket())
        unreachable.bind(("127.0.0.1", 0))
        offline = ctl(
            *shlex.split(steps[0][0]),
            "--dry-run",
            "-o",
            "json",
            cwd=self.folder,
            CARILLON_ENDPOINTS=f"127.0.0.1:{unreachable.getsockname()[1]}",
        )
        self.assertEqual(list(json.loads(offline.stdout)), ["jobs", "warnings"])
        for command, printed in steps:
            self.assertEqual(self.ctl(*shlex.split(command), cwd=self.folder).stdout, printed)

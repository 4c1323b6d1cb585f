"""`clusterctl import crontab` with a node, and beside Debian's cron."""

import json
import random
import re
import shlex
from datetime import UTC, datetime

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
    def load(self, text, *flags, status=0):
        (self.folder / "tab").write_text(text)
        flags = flags if "--format" in flags else ("--format", "user", *flags)
        done = self.ctl(
            "import",
            "crontab",
            "tab",
            "--on",
            "host=db1",
            "-o",
            "json",
            *flags,
            status=status,
            cwd=self.folder,
        )
        return json.loads(done.stdout or "{}")

    def follow(self, answer):
        for command in answer["next"]:
            self.ctl(*shlex.split(command)[1:], cwd=self.folder)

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
            self.follow(self.load(text, "--format", kind))
        for job in self.jobs().values():
            self.execute(job["name"])
        added = ("CARILLON_", "TRACEPARENT=", "USER=", "LANG=", "PYTHONUNBUFFERED=")
        for name, record in records().items():
            self.assertEqual([one for one in record if not one.startswith(added)], expected[name])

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
            f"{before['c']['name']} is not in the files", str(self.load(text)["warnings"])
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
        self.load(text, "--prune", "--yes")
        self.ctl("import", "disable", job["labels"]["import"])
        self.assertFalse(self.jobs()["a"]["enabled"])
        self.follow(first)
        enabled = {command: job["enabled"] for command, job in self.jobs().items()}
        self.assertEqual(enabled, {"a": True, "b": False, "d": True, "e": False})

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
        guide = (ROOT / "docs/from-cron.md").read_text()
        write(self.folder, {"ada.cron": re.search(r"```crontab\n(.*?)```", guide, re.S).group(1)})
        steps = re.findall(r"^\$ clusterctl (.*?)\n(.*?)(?=^\$ |```)", guide, re.S | re.M)
        self.assertEqual(len(steps), 2)
        offline = ctl(
            *shlex.split(steps[0][0]),
            "--dry-run",
            "-o",
            "json",
            cwd=self.folder,
            CARILLON_ENDPOINTS="",
        )
        self.assertEqual(list(json.loads(offline.stdout)), ["jobs", "warnings"])
        for command, printed in steps:
            self.assertEqual(self.ctl(*shlex.split(command), cwd=self.folder).stdout, printed)

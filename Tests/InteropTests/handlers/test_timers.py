"""`clusterctl import systemd` with a node, and beside `systemd-analyze calendar`."""

import json
import os
import pwd
import random
import re
import shutil
import subprocess
import unittest

from modules import NodeCase, write

CALENDARS = """minutely|hourly|daily|weekly|monthly|quarterly|semiannually|yearly|Wed, 17:48|*:2/3
Sat,Thu,Mon..Wed|monday *-12-* 17:00|Mon *-05~07/1|*-02~03|*-*~1..6/2|*-2-29|*:*:0/20|daily UTC
Sat *-*-1..7 18:00|Tue *-*-8..21|Mon,Fri *-*-3,1,2 *:30:45|Sat..Sun 12-05|Mon-Fri 6,18:00
weekly Pacific/Auckland|*-*-1/2 4:00 Europe/Berlin"""


def random_calendar(chance):
    def field(low, high):
        a, b = sorted(chance.sample(range(low, high + 1), 2))
        step = chance.randint(1, b - a)
        return chance.choice(["*", f"{a:02}", f"{b},{a}", f"{a}..{b}", f"{a}..{b}/{step}"])

    weekday, day = chance.choice([("", field(1, 28)), ("Fri..Sun", field(1, 28)), ("Tue,Wed", "*")])
    return f"{weekday} *-{field(1, 12)}-{day} {field(0, 23)}:{field(0, 59)}:{field(0, 59)}".strip()


class TimerTests(NodeCase):
    @unittest.skipUnless(shutil.which("systemd-analyze"), "needs systemd-analyze")
    def test_calendars_have_the_times_that_systemd_computes(self):
        chance = random.Random(1)
        calendars = re.split(r"[|\n]", CALENDARS) + [random_calendar(chance) for _ in range(60)]
        files = {
            f"{n}.timer": f"[Timer]\nUnit=a.service\nOnCalendar={one}"
            for n, one in enumerate(calendars)
        }
        write(self.folder, files | {"a.service": "[Service]\nExecStart=true"})
        flags = ["--on", "db1", "--zone", "UTC", "--dry-run", "-o", "json"]
        answer = json.loads(self.ctl("import", "systemd", self.folder, *flags).stdout)
        self.assertEqual(len(answer["jobs"]), len(calendars), answer["warnings"])
        analyze = ["systemd-analyze", "calendar", "--iterations=20", "--base-time=2031-02-27 23:50"]
        for job in answer["jobs"]:
            calendar = calendars[int(job["name"].removeprefix("db1-"))]
            with self.subTest(calendar, cron=job["schedule"]):
                printed = subprocess.check_output(
                    [*analyze, calendar], env=os.environ | {"TZ": "UTC"}, text=True
                )
                expected = re.findall(r"(?:elapse|#\d+): \w+ (\S+) (\S+)", printed)
                request = {
                    "definition": {"cron": job["schedule"], "zone": job["zone"]},
                    "afterTime": "2031-02-27T23:50:00Z",
                    "count": 20,
                }
                preview = self.api.ok("POST", "/schedules:preview", request)
                self.assertEqual(
                    [one["dueTime"] for one in preview["items"]],
                    [f"{day}T{time}Z" for day, time in expected],
                )

    def test_schedules_follow_the_timer(self):
        def load(timer, *flags):
            service = "[Service]\nExecStart=true\nMemoryMax=1G\nLimitCPU=5\nRuntimeMaxSec=1h"
            write(self.folder, {"a.timer": "[Timer]\n" + timer, "a.service": service})
            flags += ("--on", "db1", "--no-notify", "-o", "json")
            done = self.ctl("import", "systemd", self.folder / "a.timer", *flags)
            return json.loads(done.stdout)["changes"]

        def schedules():
            found = self.api.ok("GET", "/schedules")["schedules"]
            return {one["name"]: (one["catchUp"], one.get("jitter")) for one in found}

        timer = "OnCalendar=daily\nOnUnitActiveSec=90m\nRandomizedDelaySec=60"
        both = {"default": ("NOTHING", "60s"), "import-2": ("LATEST", "60s")}
        self.assertEqual(load(timer) + load(timer), ["CREATED", "UNCHANGED"])
        self.assertEqual(schedules(), both)
        for other in ("OnCalendar=daily\nPersistent=true", "OnBootSec=1\nOnUnitActiveSec=1h"):
            self.assertEqual(load(other) + load(other), ["UPDATED", "UNCHANGED"])
            self.assertEqual(schedules(), {"default": ("LATEST", None)})
        self.ctl("job", "delete", "db1-a", "--yes")
        load(timer, "--out", self.folder / "timers")
        self.ctl("module", "apply", self.folder / "timers")
        self.assertEqual(schedules(), both)

    def test_a_worker_runs_the_cleanup_and_the_retries_of_a_service(self):
        self.folder.chmod(0o755)
        is_root = os.geteuid() == 0
        self.worker(
            "w", "--label", "host=db1", *(["--worker-users", "root,daemon"] if is_root else [])
        )
        report = "ExecStopPost=echo ${SERVICE_RESULT} ${EXIT_CODE} ${EXIT_STATUS}"
        retried = "Restart=on-failure\nStartLimitBurst=2\nStartLimitInterval=infinity"
        services = {
            "late": f"TimeoutStartSec=5\nExecStart=sleep 600\n{report}",
            "cancelled": f"ExecStart=sh -c 'echo ready; exec sleep 600'\n{report}",
            "retried": f"ExecStart=false\n{retried}",
            "asserted": f"ExecStart=true\n{retried}\n[Unit]\nAssertPathExists=/none",
            "accepted": "ExecStart=sh -c 'exit 75'\nSuccessExitStatus=TEMPFAIL",
            "numeric": "ExecStart=id -u",
            "unmet": "ExecStart=true\n[Unit]\nConditionPathIsMountPoint=/none",
            "declined": "ExecCondition=false\nExecStart=true",
        }
        user = pwd.getpwnam("daemon").pw_uid if is_root else os.geteuid()
        units = self.folder / "units"

        def load(*flags):
            for name, text in services.items():
                service = f"[Service]\nType=oneshot\nUser={user}\n{text}"
                timer = "[Timer]\nOnCalendar=*-02-29"
                write(units, {f"{name}.timer": timer, f"{name}.service": service})
            flags += ("--on", "db1")
            done = self.ctl("import", "systemd", units, "--set", "all", "-o", "json", *flags)
            return json.loads(done.stdout).get("changes")

        def log(name):
            return self.ctl("execution", "logs", runs[name], status=None).stdout

        self.assertEqual(set(load() + load()), {"CREATED", "UNCHANGED"})
        self.ctl("import", "enable", "all")
        runs = {name: self.execute(f"db1-{name}") for name in ["cancelled"]}
        self.node.wait_until("the command runs", lambda: "ready" in log("cancelled"))
        self.ctl("execution", "cancel", runs["cancelled"])
        runs |= {name: self.execute(f"db1-{name}") for name in services if name not in runs}
        for name, state, attempts, printed in [
            ("late", "TIMEOUT", 1, "timeout killed TERM"),
            ("cancelled", "CANCELLED", 1, "signal killed TERM"),
            ("retried", "FAILED", 2, ""),
            ("asserted", "FAILED", 1, "AssertPathExists=/none is not met"),
            ("accepted", "COMPLETED", 1, ""),
            ("numeric", "COMPLETED", 1, str(user)),
            ("unmet", "COMPLETED", 1, "skipped"),
            ("declined", "COMPLETED", 1, "skipped"),
        ]:
            end = self.ended(runs[name])
            self.assertEqual((end["state"], end["attempt"]), (state, attempts), end)
            self.assertIn(printed, log(name))
            succeeded = "lastSuccess" in self.api.ok("GET", f"/jobs/db1-{name}")
            self.assertEqual(succeeded, name in ("accepted", "numeric"), name)

        services["retried"] += "\nRestartSec=10min\nTimeoutStopSec=20"
        self.assertEqual(load().count("UPDATED"), 1)
        imported = self.api.ok("GET", "/jobs/db1-retried")
        self.assertEqual(imported["retry"]["delay"], "600s")
        self.assertEqual(imported["timeouts"]["killGrace"], "25s")
        for name in services:
            self.ctl("job", "delete", f"db1-{name}", "--yes")
        load("--no-notify", "--out", self.folder / "timers")
        self.ctl("module", "apply", self.folder / "timers")
        applied = self.api.ok("GET", "/jobs/db1-retried")
        self.assertEqual(applied["timeouts"]["killGrace"], "25s")
        self.assertEqual([applied["retry"][key] for key in ("retries", "delay")], [1, "600s"])

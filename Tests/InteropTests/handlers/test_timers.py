"""`clusterctl import systemd` with a node, and beside `systemd-analyze calendar`."""

import json
import os
import random
import re
import shutil
import subprocess
import unittest

from modules import Case, NodeCase, ctl, write

CALENDARS = """minutely|hourly|daily|weekly|monthly|quarterly|semiannually|yearly|Wed, 17:48|*:2/3
Sat,Thu,Mon..Wed|monday *-12-* 17:00|Mon *-05~07/1|*-02~03|*-*~1..6/2|*-2-29|*:*:0/20|daily UTC
Sat *-*-1..7 18:00|Tue *-*-8..21|Mon,Fri *-*-3,1,2 *:30:45|Sat..Sun 12-05|Mon-Fri 6,18:00
weekly Pacific/Auckland|*-*-1/2 4:00 Europe/Berlin"""

SERVICE = r"""
[Service]
Type=oneshot
WorkingDirectory=/usr
Environment=ONE=one "TWO=t w*" "QUOTED='a b' c" FILE=unit
EnvironmentFile=FOLDER/variables
EnvironmentFile=-FOLDER/missing
SuccessExitStatus=3
ExecStopPost=printf [%%s] last
ExecStartPre=-/bin/false
ExecStartPre=/bin/pwd
ExecStart=printf [%%s] $TWO ${TWO} a${ONE} a$ONE $NONE ${NONE} $$ONE $QUOTED ${FILE} ${TEXT}
ExecStart=printf [%%s] "it's" '\x41\t' >a | \; %n ; :printf [%%s] $ONE
ExecStart=@/bin/sh named -c 'printf [$0]; exit 3'
ExecStart=/bin/sh -c 'exit 4'
ExecStartPost=printf never
"""


def random_calendar(chance):
    def field(low, high):
        a, b = sorted(chance.sample(range(low, high + 1), 2))
        step = chance.randint(1, b - a)
        return chance.choice(["*", f"{a:02}", f"{b},{a}", f"{a}..{b}", f"{a}..{b}/{step}"])

    weekday, day = chance.choice([("", field(1, 28)), ("Fri..Sun", field(1, 28)), ("Tue,Wed", "*")])
    return f"{weekday} *-{field(1, 12)}-{day} {field(0, 23)}:{field(0, 59)}:{field(0, 59)}".strip()


def dry_run(folder):
    return json.loads(
        ctl("import", "systemd", folder, "--zone", "UTC", "--dry-run", "-o", "json").stdout
    )


class ScriptTests(Case):
    def start(self, service, variables=""):
        service = service.replace("FOLDER", str(self.folder))
        write(
            self.folder,
            {"a.timer": "[Timer]\nOnCalendar=daily", "a.service": service, "variables": variables},
        )
        (job,) = dry_run(self.folder)["jobs"]
        done = subprocess.run(
            ["/bin/sh", "-c", job["command"]],
            env=job["environment"],
            cwd=job["directory"],
            capture_output=True,
            text=True,
        )
        return done.returncode, done.stdout

    def test_words_variables_and_prefixes(self):
        printed = (
            "/usr\n[t][w*][t w*][aone][a$ONE][][$ONE][a b][c][a $(b)][ it's ]"
            "[it's][A\t][>a][|][;][a.service][$ONE][named][last]"
        )
        self.assertEqual(
            self.start(SERVICE, '# A=1\nFILE = a $(b)\r\n\nTEXT=" it\'s "'), (4, printed)
        )

    def test_a_value_that_would_be_misread_fails_the_run(self):
        self.assertEqual(self.start(SERVICE, 'A="two\nlines"'), (78, ""))

    def test_conditions(self):
        for condition, printed in {
            "ExecCondition=false": "",
            "[Unit]\nConditionPathExists=!/usr": "",
            "[Unit]\nConditionPathExists=|!/usr\nConditionPathIsDirectory=|/usr": "ran",
        }.items():
            self.assertEqual(
                self.start(f"[Service]\nExecStart=printf ran\n{condition}"), (0, printed)
            )


class TimerTests(NodeCase):
    @unittest.skipUnless(shutil.which("systemd-analyze"), "needs systemd-analyze")
    def test_calendars_have_the_times_that_systemd_computes(self):
        chance = random.Random(1)
        calendars = re.split(r"[|\n]", CALENDARS) + [random_calendar(chance) for _ in range(60)]
        files = {
            f"{n}.timer": f"[Timer]\nUnit=a.service\nOnCalendar={one}"
            for n, one in enumerate(calendars)
        }
        answer = dry_run(write(self.folder, files | {"a.service": "[Service]\nExecStart=true"}))
        self.assertEqual(len(answer["jobs"]), len(calendars), answer["warnings"])
        analyze = ["systemd-analyze", "calendar", "--iterations=20", "--base-time=2031-02-27 23:50"]
        for job in answer["jobs"]:
            calendar = calendars[int(job["name"])]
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
            return json.loads(
                self.ctl("import", "systemd", self.folder / "a.timer", "-o", "json", *flags).stdout
            )["changes"]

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
        self.ctl("job", "delete", "a", "--yes")
        load(timer, "--out", self.folder / "timers")
        self.ctl("module", "apply", self.folder / "timers")
        self.assertEqual(schedules(), both)

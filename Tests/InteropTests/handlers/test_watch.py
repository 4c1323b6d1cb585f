"""`clusterctl watch` and `import crontab --watch`, by hand and under Debian's cron."""

import json
import os
import re
import shlex
import signal
import subprocess
import time
from datetime import datetime
from urllib.request import urlopen

import real_cron
from modules import NodeCase, write
from nodes import BIN, eventually

CTL = str(BIN / "clusterctl")

# Cron reports no exit status by mail, so its outermost shell prints it.
SHELL = """#!/bin/sh
[ -z "$INNER" ] || exec /bin/sh "$@"
INNER=1 /bin/sh "$@"
echo "$MAILTO: status $?" >>"$HOME/statuses"
"""

CRONTAB = r"""# Each line has its own recipient, and so its own mail.
GREETING = hello there
MAILTO=plain
@reboot /bin/echo plain words
MAILTO=syntax
@reboot	cd / && echo "$GREETING" 'from' $PWD | tr a-z A-Z; echo oops >&2; echo 100\% a\\\\z; exit 3 # why
MAILTO=input
@reboot tac%first%it's second
MAILTO=background
@reboot (sleep 1; echo late) & echo early
MAILTO=silent
@reboot date +\%s.\%N >>$HOME/starts
"""


class WatchCase(NodeCase):
    def setUp(self):
        super().setUp()
        self.home = self.folder / "home"
        self.home.mkdir()
        self.variables = {"HOME": str(self.home), "PATH": os.environ["PATH"]}
        self.configure({"context.json": json.dumps({"endpoints": [self.endpoint]})})

    def configure(self, files):
        write(self.home / ".config/carillon-watch", files)

    def runs(self, job):
        listed = self.api.ok("GET", f"/jobs/{job}/executions")
        return sorted(listed.get("executions", []), key=lambda run: run.get("startTime", ""))

    def ended_runs(self, job, count):
        def probe():
            runs = [run for run in self.runs(job) if "endTime" in run]
            return len(runs) >= count and runs

        return eventually(f"{count} runs of {job}", probe)

    def kept(self):
        return list(self.home.glob(".local/state/carillon-watch/*/*"))


class WrapperTests(WatchCase):
    def setUp(self):
        super().setUp()
        self.ctl("job", "create", "a", "--watched", "--command", "true", "--mask", "card-[0-9]+")

    def start(self, *command, job="a", flags=(), **variables):
        pipes = dict.fromkeys(["stdin", "stdout", "stderr"], subprocess.PIPE)
        words = [CTL, "watch", job, *flags, "--", *command]
        process = self.enterContext(
            subprocess.Popen(words, env=self.variables | variables, **pipes)
        )
        self.addCleanup(process.terminate)
        return process

    def watch(self, *command, stdin=b"", **options):
        process = self.start(*command, **options)
        return (*process.communicate(stdin, timeout=20), process.returncode)

    def test_streams_and_status_pass_unchanged_and_the_log_is_masked(self):
        script = 'cat; printf %s "$0"; echo " password=hunter2222 card-1234" >&2; exit 7'
        self.assertEqual(
            self.watch("sh", "-c", script, b"\xff", stdin=b"in\0\n"),
            (b"in\0\n\xff", b" password=hunter2222 card-1234\n", 7),
        )
        (run,) = self.ended_runs("a", 1)
        self.assertEqual((run["state"], run["workerHost"]), ("FAILED", os.uname().nodename))
        log = self.ctl("logs", run["id"])
        for text in (log.stdout + log.stderr, run["error"]):
            self.assertIn("password=*** ***", text)
            self.assertNotRegex(text, "hunter2|card-1")
        self.assertIn("is watched", self.ctl("run", "a", status=65).stderr)
        self.assertIn("is watched", self.ctl("execution", "requeue", run["id"], status=65).stderr)
        self.assertEqual(self.watch("/no/such/program")[2], 127)

    def test_long_output_passes_whole_and_the_log_keeps_both_ends(self):
        out, _, status = self.watch("seq", "2000000")
        self.assertEqual((out.count(b"\n"), status), (2_000_000, 0))
        (run,) = self.ended_runs("a", 1)
        lines = [line.split()[-1] for line in self.ctl("logs", run["id"]).stdout.splitlines()]
        self.assertTrue({"1", "2000000"} <= set(lines) and len(lines) < 6_000, len(lines))

    def test_program_reports_over_rest_and_a_small_log_keeps_its_end(self):
        self.ctl("job", "update", "a", "--log-size", "1KiB")
        text = "first\n" + "line\n" * 500 + "last card-77\n"
        report = {
            "runId": "1",
            "startTime": "2020-01-01T00:00:00Z",
            "duration": "2s",
            "logText": text,
        }
        execution = self.api.ok("POST", "/jobs/a:report", report)["execution"]
        self.api.ok("POST", "/jobs/a:report", report)
        self.assertEqual([run["endTime"] for run in self.runs("a")], ["2020-01-01T00:00:02Z"])
        log = self.ctl("logs", execution).stdout
        self.assertTrue(log.endswith("last ***\n") and "first" not in log, log)

    def test_console_offers_no_run(self):
        self.ctl("job", "update", "a", "--schedule", "@yearly")
        self.watch("false")
        (run,) = self.ended_runs("a", 1)
        for page in ("", "jobs", "jobs/a", "schedules/a/default", f"executions/{run['id']}"):
            with urlopen(f"http://127.0.0.1:{self.node.console_port}/{page}") as response:
                html = response.read().decode()
            self.assertNotRegex(html, r'href="[^"]*/(a/run|\w+/requeue|trigger|backfill)["?]', page)
            self.assertTrue("jobs" not in page or "watched" in html.lower(), page)

    def test_signals_reach_the_command_and_a_killed_wrapper_is_a_lost_run(self):
        trap = "trap 'echo bye; exit 9' TERM; echo up; while :; do sleep 0.05; done"
        cases = [
            (trap, signal.SIGTERM, 9, "exit code 9"),
            ("echo up; exec cat", signal.SIGUSR1, -signal.SIGUSR1, "killed by signal 10"),
            ("echo up; exec cat", signal.SIGKILL, -signal.SIGKILL, "the outcome is unknown"),
        ]
        for count, (script, number, status, error) in enumerate(cases, 1):
            process = self.start("sh", "-c", script)
            process.stdout.readline()
            eventually(
                "the start", lambda: self.runs("a")[-1:] and "endTime" not in self.runs("a")[-1]
            )
            process.send_signal(number)
            self.assertEqual(process.wait(10), status)
            self.assertIn(error, self.ended_runs("a", count)[-1]["error"])

    def test_wrapper_exits_with_its_command_and_a_closed_reader_stops_the_command(self):
        process = self.start("sh", "-c", "exec 3<&0; (read line <&3; echo $line) & exit 4")
        self.assertEqual(process.wait(10), 4)
        self.assertEqual(process.communicate(b"late\n", timeout=10), (b"late\n", b""))
        process = self.start("yes")
        process.stdout.close()
        self.assertEqual(process.wait(10), -signal.SIGPIPE)

    def test_command_runs_whatever_is_wrong_with_the_reporting(self):
        wrong = [
            {"flags": ["--no-such-option"]},
            {"flags": ["--endpoint", "no address"]},
            {"flags": ["--token-file", "/no/such/file"]},
            {"CARILLON_CONTEXT": "/no/such/file"},
            {"job": "deleted"},
        ]
        for options in wrong:
            self.assertEqual(self.watch("echo", "ran", **options), (b"ran\n", b"", 0), options)
        check = self.cluster.run(CTL, "watch", "a", "--check").stdout
        self.assertIn("accepts reports", check)
        self.watch("true")
        eventually("no report is kept", lambda: not self.kept())
        self.assertEqual(len(self.runs("a")), 4)

    def test_report_is_sent_from_memory_if_no_directory_is_writable(self):
        if os.geteuid() != 0:
            self.skipTest("a read-only mount needs root")
        script = 'for d in /var/tmp "$HOME"; do mount -o bind,ro "$d" "$d"; done; exec "$@"'
        words = [
            "unshare",
            "--mount",
            "sh",
            "-ec",
            script,
            "sh",
            CTL,
            "watch",
            "a",
            "--",
            "echo",
            "ran",
        ]
        done = subprocess.run(words, env=self.variables, capture_output=True)
        self.assertEqual((done.stdout, done.stderr, self.kept()), (b"ran\n", b"", []))
        self.assertEqual(self.ended_runs("a", 1)[0]["state"], "COMPLETED")

    def test_token_only_reports_and_a_bad_one_keeps_the_last_hundred_reports(self):
        admin = {"CARILLON_TOKEN": self.ctl("access", "enable", "-o", "name").stdout.strip()}
        grant = ["access", "grant", "cron", "reporter", "--name", "a", "-o", "name"]
        token = self.ctl(*grant, **admin).stdout.strip()
        for command in (["job", "list"], ["run", "a"], ["watch", "other", "--check"]):
            self.ctl(*command, status=77, CARILLON_TOKEN=token, HOME=str(self.home))
        self.configure({"token": token[:-4] + "0000"})
        self.assertEqual(self.watch("echo", "ran"), (b"ran\n", b"", 0))
        (first,) = self.kept()
        self.assertEqual(first.parent.parent.stat().st_mode & 0o777, 0o700)
        for number in range(120):
            (first.parent / f"0{number:03}").write_bytes(b"\xff damaged")
        self.watch("true")
        self.assertEqual(len(self.kept()), 100)
        self.configure({"token": token})
        subprocess.run(
            [CTL, "watch", "a", "--check"], env=self.variables, check=True, capture_output=True
        )
        listed = self.ctl("execution", "list", "-o", "name", **admin).stdout.split()
        self.assertEqual((len(listed), self.kept()), (2, []))


class CronTests(WatchCase):
    def setUp(self):
        super().setUp()
        self.cluster.accept_recipients("--mail-domain", "example.org")

    def load(self, text, *flags, format="user"):
        (self.folder / "tab").write_text(text)
        arguments = ["--format", format, "--on", "db1", "--zone", "UTC", *flags]
        return self.ctl("import", "crontab", self.folder / "tab", *arguments)

    def jobs(self):
        return {job["name"]: job for job in self.api.ok("GET", "/jobs").get("jobs", [])}

    def boot(self, crontab, until=lambda: True):
        """Runs cron until its lines have ended. Ending its namespace is like a power cut."""
        for file in self.home.glob("[a-z]*"):
            file.unlink()
        write(self.folder, {"user": crontab, "system": ""})
        command = real_cron.command(self.folder / "user", self.folder / "system", mail=self.home)
        began = time.time()
        with self.cluster.spawn("cron", *command):
            eventually("four mails", lambda: len(list(self.home.glob("mail.*"))) == 4)
            statuses = self.home / "statuses"
            eventually("five statuses", lambda: len(statuses.read_text().splitlines()) == 5)
            eventually("the reports", until)
        (start,) = (self.home / "starts").read_text().split()
        self.assertLess(float(start) - began, 5)
        mails = {
            file.name: file.read_text().split("\n\n", 1)[1] for file in self.home.glob("mail.*")
        }
        return mails, sorted(statuses.read_text().splitlines())

    def test_cron_sees_the_same_with_the_cluster_up_hanging_and_down(self):
        write(self.folder, {"shell": SHELL})
        original = f"SHELL={self.folder}/shell\nHOME={self.home}\n{CRONTAB}"
        wrapped = self.load(original, "--watch").stdout
        expected = self.boot(original)
        self.assertEqual(expected[0]["mail.syntax"], "HELLO THERE FROM /\noops\n100% a\\z\n")
        self.assertIn("syntax: status 3", expected[1])

        def is_sent():
            return not self.kept()

        self.assertEqual(self.boot(wrapped, is_sent), expected)
        self.node.send_signal(signal.SIGSTOP)
        self.assertEqual(self.boot(wrapped), expected)
        self.node.kill()
        self.assertEqual(self.boot(wrapped), expected)
        self.assertEqual(len(self.kept()), 10)
        back = time.time()
        self.cluster.start()
        self.assertEqual(self.boot(wrapped, is_sent), expected)
        states = sorted([run["state"] for run in self.runs(job)] for job in self.jobs())
        self.assertEqual(states, [["COMPLETED"] * 4] * 4 + [["FAILED"] * 4])
        ends = [seconds(run["endTime"]) for run in self.runs(next(iter(self.jobs())))]
        self.assertEqual([end < back for end in ends], [True, True, True, False])

    def test_host_that_goes_down_reports_the_run_as_lost_when_it_is_back(self):
        crontab = f"HOME={self.home}\n@reboot mkdir $HOME/once && sleep 600; true\n"
        write(self.folder, {"user": self.load(crontab, "--watch").stdout, "system": ""})
        command = real_cron.command(self.folder / "user", self.folder / "system", mail=self.home)
        (job,) = self.jobs()
        with self.cluster.spawn("cron", *command):
            eventually("the start", lambda: self.runs(job))
        with self.cluster.spawn("cron", *command):
            runs = self.ended_runs(job, 2)
        self.assertEqual([run["state"] for run in runs], ["FAILED", "COMPLETED"])
        self.assertIn("host went down", runs[0]["error"])

    def test_handover_warns_of_a_line_that_was_edited(self):
        self.load("0 2 * * * /bin/echo edited\n0 3 * * * echo 'same' | cat\n", "--watch")
        jobs = self.jobs()
        edited, same = sorted(jobs, key=lambda name: jobs[name]["command"])
        for job, *words in [
            (edited, "/bin/echo", "edited", "--encrypt"),
            (same, "/bin/sh", "-c", "echo 'same' | cat"),
        ]:
            subprocess.run(
                [CTL, "watch", job, "--", *words], env=self.variables, capture_output=True
            )
            self.ended_runs(job, 1)
        said = self.ctl("import", "enable", jobs[same]["labels"]["import"], "--yes").stderr
        self.assertIn(f"cron last ran job {edited} as `/bin/echo edited --encrypt`", said)
        self.assertEqual(said.count("cron last ran"), 1)

    def test_import_wraps_once_and_enable_hands_the_job_over(self):
        original = (
            "# a note\n0 2 * * *\troot  /bin/echo one\n\n5 2 * * * root echo 'two' | cat%in\nbad\n"
        )
        done = self.load(original, "--watch", "--partial", format="system")
        jobs = self.jobs()
        one, two = sorted(jobs, key=lambda name: jobs[name]["command"])
        self.assertEqual(
            done.stdout,
            f"# a note\n0 2 * * *\troot  {CTL} watch {one} -- /bin/echo one\n\n"
            f"5 2 * * * root {CTL} watch {two} -- /bin/sh -c 'echo '\\''two'\\'' | cat'%in\nbad\n",
        )
        self.assertEqual(
            self.load(done.stdout, "--watch", "--partial", format="system").stdout, done.stdout
        )
        self.assertIn("2 unchanged", self.load(done.stdout, "--partial", format="system").stdout)
        self.assertEqual(self.jobs(), jobs)
        self.assertTrue(all(job["watched"] and job["enabled"] for job in jobs.values()))

        check, enable = (
            re.search(rf"\S*clusterctl {x}.*", done.stderr)[0] for x in ("watch", "import en")
        )
        subprocess.run(shlex.split(check), env=self.variables, check=True, capture_output=True)
        line = [CTL, "watch", one, "--", "true"]
        subprocess.run(line, env=self.variables, check=True)
        self.ended_runs(one, 1)
        self.assertIn("crontab", self.ctl(*shlex.split(enable)[1:], status=64).stderr)
        self.ctl(*shlex.split(enable)[1:], "--yes")
        self.worker("db1", "--label", "host=db1", "--worker-users", "root")
        self.assertEqual(self.ended(self.execute(one))["state"], "COMPLETED")
        self.assertEqual((len(self.runs(one)), self.jobs()[one]["health"]["state"]), (2, "HEALTHY"))
        subprocess.run(line, env=self.variables, check=True)
        eventually("the alert", lambda: self.jobs()[one]["health"].get("reason") == "RUNS_TWICE")


def seconds(text):
    return datetime.fromisoformat(text).timestamp()

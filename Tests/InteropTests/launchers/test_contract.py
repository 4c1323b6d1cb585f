"""The contract between real workers and a launcher that records its calls."""

import json
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from nodes import Cluster

LAUNCHER = """#!/bin/sh
# carillon-supports: check background stop-on-host
# carillon-correctable: pin
[ "$1" != check ] || exit 0
echo "$1 $CARILLON_LAUNCH_ID $CARILLON_OPTION_pin $CARILLON_VAR_KEY" >>"${0%/*/*}/$2"
case $1 in
  run) eval "$CARILLON_COMMAND" ;;
  stop) [ "$CARILLON_OPTION_pin" != wrong ] ;;
esac
"""
BROKEN = "#!/bin/sh\n# carillon-supports: check\necho no engine >&2; exit 1\n"


class Contract(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory())) / "launchers"
        cls.folder.mkdir()
        for name, text in ("own", LAUNCHER), ("broken", BROKEN):
            (cls.folder / name).write_text(text)
            (cls.folder / name).chmod(0o755)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        cls.cluster = cls.enterClassContext(Cluster(1, "--workers", "0", key=True))
        cls.cluster.start()
        cls.cluster.ctl("settings", "set", "kill_grace=1s")
        cls.cluster.ctl("secret", "set", "key", stdin="the-value")

    def worker(self, name):
        worker = self.cluster.add_worker(name, "--worker-launchers", self.folder, "--drain", "1")
        self.addCleanup(worker.stop)
        return worker

    def start(self, job, command, *flags):
        self.cluster.ctl("job", "create", job, "--via", "own", "--command", command, *flags)
        return self.cluster.ctl("job", "run", job, "-o", "name").strip()

    def until(self, worker, run, field):
        def probe():
            found = json.loads(self.cluster.ctl("execution", "get", run, "-o", "json"))
            return field in found and found

        return worker.wait_until(f"the execution has {field}", probe, 90)

    def test_a_worker_names_what_it_cannot_declare(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for number in range(41):
            (folder / f"l{number:02}").write_text("#!/bin/sh\n# carillon-supports: stop-on-host\n")
            (folder / f"l{number:02}").chmod(0o755)
        worker = self.cluster.add_worker("crowded", "--worker-launchers", folder, "--drain", "1")
        self.addCleanup(worker.stop)
        worker.wait_for("does not declare l40, l")

    def test_variant_is_not_offered_if_its_launcher_is_disabled(self):
        first, second = (Path(self.enterContext(tempfile.TemporaryDirectory())) for _ in range(2))
        (first / "off").touch()
        for name in "off", "on":
            for file, header in (name, ""), (f"{name}-too", f"# carillon-variant-of: {name}\n"):
                (second / file).write_text(f"#!/bin/sh\n{header}")
                (second / file).chmod(0o755)
        flags = "--worker-launchers", f"{first},{second}", "--drain", "1"
        worker = self.cluster.add_worker("variants", *flags)
        self.addCleanup(worker.stop)

        def offered():
            return re.findall(
                r"launcher:([\w-]+)", self.cluster.ctl("worker", "list", "-o", "json")
            )

        self.assertEqual(sorted(worker.wait_until("the launchers", offered)), ["on", "on-too"])

    def test_checks_outcomes_and_corrections_reach_the_cluster(self):
        worker = self.worker("only").wait_for("its check failed: exit code 1: no engine")
        report = (
            """echo '{"outcome": "not_started"}' >&4; echo $CARILLON_BACKGROUND_MODE >&2; exit 9"""
        )
        flags = "--with=pin=wrong", "--keep-background", "--success-exit-code=9", "--retries=0"
        run = self.start("fixed", report, *flags)
        self.until(worker, run, "stopError")
        self.assertNotIn("launcher:broken", self.cluster.ctl("worker", "get", "only", "-o", "json"))
        self.cluster.ctl("job", "update", "fixed", "--with=pin=right")
        (attempt,) = self.until(worker, run, "endTime")["attempts"]
        self.assertEqual((attempt["reason"], attempt["error"]), ("NOT_STARTED", "keep"))
        self.assertNotIn("exitCode", attempt)

    def test_another_worker_stops_the_attempt_before_its_retry(self):
        first = self.worker("first")
        flags = "--with=pin=right", "--secret=key=KEY", "--on-lost=repeat"
        run = self.start("taken", '[ "$3" != 1 ] || sleep 600', *flags)
        calls = self.folder.parent / run
        first.wait_until("the command starts", lambda: calls.exists() and calls.read_text())
        first.kill()
        found = self.until(self.worker("second"), run, "endTime")
        self.assertEqual(found["state"], "COMPLETED")
        self.assertEqual(found["attempts"][0]["reason"], "STOP_CONFIRMED")
        started, stopped, *_ = calls.read_text().splitlines()
        self.assertRegex(started, "^run [0-9a-f]{32} right the-value$")
        self.assertEqual(stopped, started.replace("run", "stop"))

"""The image's scripts, with stand-ins for the programs that they call."""

import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import engine

SCRIPTS = engine.REPOSITORY / "cluster/container/bin"
NODE = {
    "CARILLON_NAME": "n1",
    "CARILLON_FOUNDER": "n1",
    "CARILLON_ADVERTISE": "n1:7600",
    "CARILLON_JOIN": "n1:7600,n2:7600,n3:7600",
}


class ScriptTests(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {"PATH": f"{self.folder}:/usr/bin:/bin", **NODE}

    def stand_in(self, name, text):
        (self.folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.folder / name).chmod(0o755)

    def test_who_is_started_with_found(self):
        self.stand_in("clusterd", 'echo "[$*]"; [ "$1" != --found ] || exit $FOUND; exit $PLAIN')
        cases = [
            # environment, arguments, the starts of clusterd, status
            ({}, ["--workers", "2"], ["[--found --workers 2]"], 0),
            ({"FOUND": "78"}, ["--workers", "2"], ["[--found --workers 2]", "[--workers 2]"], 0),
            ({"FOUND": "78", "PLAIN": "78"}, [], ["[--found]", "[]"], 78),
            ({"FOUND": "74"}, [], ["[--found]"], 74),
            ({"CARILLON_NAME": "n2"}, [], ["[]"], 0),
            ({"CARILLON_NAME": "n10"}, [], ["[]"], 0),
            ({"CARILLON_FOUNDER": ""}, [], ["[]"], 0),
            ({}, ["worker"], ["[worker]"], 0),
            ({}, ["--version"], ["[--version]"], 0),
            ({"CARILLON_NAME": ""}, [], [], 78),
            ({"CARILLON_JOIN": ""}, [], [], 78),
            ({"CARILLON_JOIN": " n1:7600, ,"}, [], [], 78),
        ]
        for changes, arguments, starts, status in cases:
            with self.subTest(changes=changes, arguments=arguments):
                environment = {**self.environment, "FOUND": "0", "PLAIN": "0", **changes}
                script = SCRIPTS / "carillon-entrypoint"
                done = engine.run(script, *arguments, env=environment, check=False)
                self.assertEqual((done.stdout.splitlines(), done.returncode), (starts, status))

    def test_a_signal_reaches_the_founder_and_its_drain_is_awaited(self):
        for number, status in [(signal.SIGTERM, 0), (signal.SIGINT, 0), (signal.SIGTERM, 78)]:
            drain = f"sleep 0.1; echo drained; exit {status}"
            self.stand_in("clusterd", f"trap '{drain}' TERM; echo up; while sleep 0.02; do :; done")
            with subprocess.Popen(
                SCRIPTS / "carillon-entrypoint",
                env=self.environment,
                stdout=subprocess.PIPE,
                # A test that runs in the background has it ignored.
                preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
            ) as process:
                self.assertEqual(process.stdout.readline(), b"up\n")
                process.send_signal(number)
                self.assertEqual(process.wait(10), status)
                self.assertEqual(process.stdout.read(), b"drained\n")

    def test_when_a_node_may_stop(self):
        self.stand_in("sleep", "exec /bin/sleep 0.05")
        self.stand_in("carillon-probe", '[ "$2" != n2 ] || echo "$METRICS"')
        in_snapshot, disk_full = 90000, 7
        cases = [
            # the lag of n1, n2 …, None for one that is down; the objection; the impaired nodes
            ([0, 0, 0], None),
            ([0, 0, None], "only 2 of 3 voters are up"),
            ([None, 0, 0], None),
            ([0, 0, 20000], "n3 has not caught up"),
            ([20000, 0, 999], None),
            ([0, 0, 0, 0, None], None),
            ([0, 0, 0, 20000, None], "n4 has not caught up"),
            ([in_snapshot, 0, 0], None),
            ([in_snapshot, 0, None], "only 2 of 3 voters are up"),
            ([0, 0, 0, 0, in_snapshot], None),
            ([0, 0, in_snapshot], "n3 has not caught up"),
            ([0, 0, disk_full], "a voter is not storing new entries"),
            ([0, 0], None),
            ([], None),
            ([0, 0, 0], None, "n1"),
            ([0, 0, 0], "n3 is impaired", "n3"),
        ]
        for lags, objection, *impaired in cases:
            unusable = len(impaired) + lags.count(in_snapshot) + lags.count(disk_full)
            up = sum(lag is not None for lag in lags)
            lines = [
                f"carillon_is_leader {int(bool(lags))}",
                f"carillon_voters {len(lags)}",
                f"carillon_voters_up {up}",
                f"carillon_voters_tolerated {up - unusable - len(lags) // 2 - 1}",
            ]
            for number, lag in enumerate(lags, 1):
                lines.append(f'carillon_member_up{{member="n{number}"}} {int(lag is not None)}')
                lines.append(f'carillon_member_lag_entries{{member="n{number}"}} {lag or 0}')
            for name in impaired:
                lines.append(f'carillon_member_impaired{{member="{name}",cause="log_sync"}} 1')
            with self.subTest(lags):
                environment = {**self.environment, "METRICS": "\n".join(lines)}
                seconds = 2 if objection else 30
                done = engine.run(
                    SCRIPTS / "carillon-prestop", seconds, env=environment, check=False
                )
                self.assertEqual(done.returncode, 1 if objection else 0, done.stdout)
                self.assertIn(objection or "", done.stdout)

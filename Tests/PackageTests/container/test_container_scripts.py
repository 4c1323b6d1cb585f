"""The image's scripts, with stand-ins for the programs that they call."""

import http.server
import signal
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parents[3] / "cluster/container/bin"
NODE = {
    "CARILLON_NAME": "n1",
    "CARILLON_FOUNDER": "n1",
    "CARILLON_ADVERTISE": "n1:7600",
    "CARILLON_JOIN": "n1:7600,n2:7600,n3:7600",
}


class ScriptTests(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {"PATH": f"{self.folder}:{SCRIPTS}:/usr/bin:/bin", **NODE}
        self.stand_in("tini", 'shift 2; exec "$@"')
        self.stand_in("getent", f"echo user:x:1:1::{self.folder}/home:/bin/sh")

    def run_script(self, name, *arguments, input="", **variables):
        command, environment = [SCRIPTS / name, *arguments], {**self.environment, **variables}
        return subprocess.run(
            command, env=environment, input=input, capture_output=True, text=True, timeout=60
        )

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
            ({}, ["dev"], ["[dev]"], 0),
            ({}, ["--version"], ["[--version]"], 0),
            ({"CARILLON_NAME": ""}, [], [], 78),
            ({"CARILLON_JOIN": ""}, [], [], 78),
            ({"CARILLON_JOIN": " n1:7600, ,"}, [], [], 78),
        ]
        for changes, arguments, starts, status in cases:
            with self.subTest(changes=changes, arguments=arguments):
                variables = {"FOUND": "0", "PLAIN": "0", **changes}
                done = self.run_script("carillon-entrypoint", *arguments, **variables)
                self.assertEqual((done.stdout.splitlines(), done.returncode), (starts, status))

    def test_a_key_file_is_left_out_only_if_it_is_optional_and_missing(self):
        self.stand_in("clusterd", "env | grep KEY_FILE")
        missing = str(self.folder / "missing")
        for path, optional, is_used in [
            (__file__, "true", True),
            (missing, "true", False),
            (missing, "", True),
        ]:
            with self.subTest(path=path, optional=optional):
                variables = {"CARILLON_KEY_FILE": path, "CARILLON_KEY_FILE_OPTIONAL": optional}
                done = self.run_script("carillon-entrypoint", **variables)
                self.assertEqual(done.stdout, f"CARILLON_KEY_FILE={path}\n" if is_used else "")

    def test_a_worker_gets_defaults_only_for_what_the_user_has_not_set(self):
        self.stand_in("clusterd", 'echo "$*"')
        data, label = " --data /var/lib/carillon/worker", " --label ephemeral=true"
        probes = r" --probes 127(\.\d+){3}:7699"
        for arguments, labels, added in [
            ("", "", data + label + probes),
            (" --data=w --probes :1", "", label),
            (" --label ghost=1 --label rack=host=1", "", data + label + probes),
            (" --label host=db1", "", data + probes),
            (" --label=ephemeral=false", "", data + probes),
            (" --worker-labels a=b,host=db1", "", data + probes),
            ("", "host=db1", data + probes),
        ]:
            with self.subTest(arguments=arguments, labels=labels):
                words = ["worker", *arguments.split()]
                variables = {"CARILLON_WORKER_LABELS": labels, "HOSTNAME": "0123456789ab"}
                done = self.run_script("carillon-entrypoint", *words, **variables)
                self.assertRegex(done.stdout, rf"\Aworker{arguments}{added}\n")

    def test_only_a_worker_with_a_generated_host_name_is_ephemeral(self):
        self.stand_in("clusterd", 'echo "$*"')
        for name, kubernetes, expected in [
            ("db1", "", False),
            ("db-sftp2", "", False),
            ("worker-0", "10.96.0.1", False),
            ("worker-7d9c6b5f4d-x2k8p", "10.96.0.1", True),
        ]:
            variables = {"HOSTNAME": name, "KUBERNETES_SERVICE_HOST": kubernetes}
            done = self.run_script("carillon-entrypoint", "worker", **variables)
            self.assertEqual("ephemeral=true" in done.stdout, expected, name)

    def test_the_token_reaches_a_worker_only_through_its_input(self):
        self.stand_in("tini", 'env | grep cl_; echo "$*" | grep -o -e cl_ -e --cred.*; cat')
        flag, certificate = "--credentials-stdin", "-----BEGIN CERTIFICATE-----"
        for arguments, given, received in [
            (["worker"], "", [flag, "cl_variable"]),
            (["worker", flag], certificate, ["cl_variable", certificate]),
            (["worker", flag], f"cl_pasted\n{certificate}", ["cl_pasted", certificate]),
            (["worker", "--token-file", "file"], "", []),
            (["--found"], "", []),
        ]:
            with self.subTest(arguments=arguments, given=given):
                done = self.run_script(
                    "carillon-entrypoint", *arguments, input=given, CARILLON_TOKEN="cl_variable"
                )
                lines = done.stdout.strip().splitlines()
                self.assertEqual(lines[1:] if flag in arguments else lines, received)

    def test_a_refused_metrics_token_is_not_taken_for_a_missing_leader(self):
        class Leader(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(200 if self.headers["Authorization"] == "Bearer right" else 401)
                self.end_headers()
                self.wfile.write(b"carillon_is_leader 1\ncarillon_voters 1\n")

            def log_message(self, *_):
                pass

        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Leader))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.stand_in("sleep", "exec /bin/sleep 0.05")
        self.environment["CARILLON_JOIN"] = "127.0.0.1:7600"
        self.environment["CARILLON_METRICS"] = f"0.0.0.0:{server.server_port}"
        file = self.folder / "tokens"
        for tokens, status in [("right", 0), ("old\r\nright\r\n", 0), ("wrong\n", 1), ("", 1)]:
            with self.subTest(tokens):
                file.write_text(tokens)
                path = str(file) if tokens else ""
                done = self.run_script("carillon-prestop", "2", CARILLON_METRICS_TOKEN_FILE=path)
                self.assertEqual(done.returncode, status)
                self.assertRegex(done.stdout, "refuses to show its metrics" if status else r"\A\Z")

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
                seconds = "2" if objection else "30"
                done = self.run_script("carillon-prestop", seconds, METRICS="\n".join(lines))
                self.assertEqual(done.returncode, 1 if objection else 0, done.stdout)
                self.assertIn(objection or "", done.stdout)

"""Workers as containers run them: their probes, their departure, and those for one launcher."""

import json
import signal
import unittest
import urllib.error
import urllib.request

from nodes import BIN, Cluster, eventually, free_port

LAUNCHER = """#!/bin/sh
# carillon-supports: check only-via
case $1 in
  check) [ ! -e "$0.broken" ] ;;
  run) eval "$CARILLON_COMMAND" ;;
esac
"""


def probe(port, path="/readyz"):
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", timeout=10) as response:
            return response.status, response.read().decode().strip()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode().strip()
    except OSError:
        return None, ""


class Disposable(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(1, "--workers", "0")).start()

    def worker(self, name, *flags):
        port = free_port()
        flags = "--label=ephemeral=true", f"--label=host={name}", "--drain=600", *flags
        return self.cluster.add_worker(name, f"--probes=127.0.0.1:{port}", *flags), port

    def start(self, job, *flags):
        self.cluster.ctl("job", "create", job, *flags)
        return self.cluster.ctl("job", "run", job, "-o", "name").strip()

    def get(self, run):
        return json.loads(self.cluster.ctl("execution", "get", run, "-o", "json"))

    def log(self, run):
        return self.cluster.ctl("logs", "--follow", run, seconds=60)

    def test_worker_is_ready_only_with_a_session_and_stops_without_one(self):
        worker, port = self.worker("pod")
        eventually("it is ready", lambda: probe(port) == (200, "ok"))
        command = BIN / "clusterd", "worker", "--data=second", f"--probes=127.0.0.1:{port}"
        self.assertIn("already in use", self.cluster.run(*command, statuses=[69]).stderr)
        self.cluster.nodes["n1"].kill()
        expected = 503, "the worker has no session with the cluster"
        eventually("it is not ready", lambda: probe(port) == expected)
        self.assertEqual(probe(port, "/livez"), (200, "ok"))
        worker.send_signal(signal.SIGTERM)
        self.assertEqual(worker.wait(40)[0], 0)

    def test_stopping_worker_finishes_its_flow_and_leaves_no_host(self):
        old, port = self.worker("old")
        gate = self.cluster.directory / "gate"
        steps = f"a -- touch {gate}.reached; until [ -e {gate} ]; do sleep 0.1; done", "b -- true"
        flow = self.start("flow", *(f"--step={step}" for step in steps))
        eventually("the first step runs", gate.with_suffix(".reached").exists)
        old.send_signal(signal.SIGTERM)
        eventually("the cluster knows", lambda: "leaving" in self.cluster.ctl(*show("old")))
        self.assertEqual(probe(port), (503, "the worker is stopping"))
        later = self.start("later", "--command=true")
        gate.touch()
        self.assertEqual(old.wait(60)[0], 0)
        self.assertEqual(self.get(flow)["state"], "COMPLETED")
        self.assertEqual(self.get(later)["state"], "PENDING")
        self.assertNotIn("old", self.cluster.ctl("host", "list"))

    def test_flow_that_outlasts_the_drain_does_not_keep_the_worker(self):
        old, _ = self.worker("old", "--drain=1")
        gate = self.cluster.directory / "reached"
        self.start("flow", f"--step=a -- touch {gate}; sleep 600", "--step=b -- true")
        eventually("the first step runs", gate.exists)
        old.send_signal(signal.SIGTERM)
        self.assertEqual(old.wait(40)[0], 0)

    def test_only_a_worker_that_runs_nothing_else_offers_a_guarded_launcher(self):
        folder = self.cluster.directory / "launchers"
        folder.mkdir()
        for name in "guarded", "broken":
            (folder / name).write_text(LAUNCHER)
            (folder / name).chmod(0o755)
        (folder / "broken.broken").touch()
        flags = f"--worker-launchers={folder}", f"--handlers={folder}"
        _, port = self.worker("gate", "--label=only-via=guarded", *flags)
        _, broken = self.worker("idle", "--label=only-via=broken", *flags)
        eventually("it is ready", lambda: probe(port) == (200, "ok"))
        self.assertEqual(probe(broken), (503, "the launcher 'broken' does not work"))
        others = [self.start("local", "--command=true"), self.start("script", "--handler=guarded")]

        module = self.cluster.directory / "module"
        module.mkdir()
        (module / "run.sh").write_text("#!/bin/sh\n")
        (module / "run.sh").chmod(0o755)
        jobs = [{"name": "inside", "command": "echo inside", "launcher": "guarded"}]
        jobs.append({"name": "outside", "handler": "run.sh"})
        manifest = {"name": "m", "capabilities": {"jobs": {"handlers": jobs}}}
        (module / "module.json").write_text(json.dumps(manifest))
        self.cluster.ctl("module", "apply", module)
        outside, inside = (
            self.cluster.ctl("job", "run", job, "-o", "name").strip()
            for job in ("outside", "inside")
        )
        self.assertIn("inside", self.log(inside))
        self.assertEqual([self.get(run)["state"] for run in (*others, outside)], ["PENDING"] * 3)

        self.worker("ordinary", *flags)
        self.log(outside)
        self.assertNotIn("launcher:guarded", self.cluster.ctl(*show("ordinary")))


def show(worker):
    return "worker", "get", worker, "-o", "json"

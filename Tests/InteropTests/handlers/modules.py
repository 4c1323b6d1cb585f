"""Modules on disk, `clusterctl`, and a node with workers, for the tests of this folder."""

import atexit
import json
import os
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

from nodes import BIN, Cluster
from rest_api import API


def runtimes(folder, *names):
    """A PATH with only these runtimes."""
    folder.mkdir(parents=True, exist_ok=True)
    for name in names:
        (folder / name).symlink_to(sys.executable if name == "python3" else shutil.which(name))
    return str(folder)


# A version manager's python3 needs variables that handlers do not get, so the real one comes first.
_python = tempfile.TemporaryDirectory()
atexit.register(_python.cleanup)
PATH = f"{runtimes(Path(_python.name), 'python3')}:{os.environ['PATH']}"


def ctl(*arguments, status=0, cwd=None, stdin=None, **environment):
    """Runs `clusterctl`, which has to end with `status` unless that is None."""
    done = subprocess.run(
        [BIN / "clusterctl", *map(str, arguments)],
        capture_output=True,
        text=True,
        cwd=cwd,
        input=stdin,
        env=os.environ | {"PATH": PATH} | environment,
        timeout=120,
    )
    said = f"{arguments}: {done.returncode}\n{done.stdout}{done.stderr}"
    assert status in (None, done.returncode), said
    return done


def write(folder, files):
    for name, text in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(textwrap.dedent(text).lstrip("\n"))
        if text.lstrip().startswith("#!"):
            path.chmod(0o755)
    return folder


def manifest(jobs, listeners=(), **more):
    handlers = [{"name": name, "handler": one, "retries": 0} | more for name, one in jobs.items()]
    events = {
        "listeners": [{"event": event, "handler": one} for event, one in dict(listeners).items()]
    }
    return json.dumps({"capabilities": {"jobs": {"handlers": handlers}, "events": events}})


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(subprocess.run, ["sh", "-c", 'chmod -R u+w "$0"; rm -r "$0"', self.folder])

    def attempt(self, handler, files, *flags, **keys):
        """The end and the log of `module run` for a module with one job."""
        # The blank and the percent sign have to survive as parts of URLs.
        module = Path(tempfile.mkdtemp(prefix="a 100% module ", dir=self.folder))
        write(module, files | {"module.json": manifest({"job": handler}, **keys)})
        done = ctl("module", "run", module, "-o", "json", *flags, status=None)
        self.assertTrue(done.stdout, done.stderr)
        end = json.loads(done.stdout)
        self.assertEqual(done.returncode, int(end["state"] != "COMPLETED"))
        return end | {"log": done.stderr, "module": module}

    def result(self, *arguments, **keys):
        end = self.attempt(*arguments, **keys)
        self.assertEqual(end["state"], "COMPLETED", end)
        return end.get("result")


class NodeCase(Case):
    """A cluster without worker slots, whose files are in `folder`."""

    size = 1

    def setUp(self):
        super().setUp()
        self.cluster = self.enterContext(Cluster(self.size, console=True, directory=self.folder))
        self.cluster.start()
        self.endpoint, self.node = self.cluster.endpoints, self.cluster.nodes["n1"]
        self.api = API(self.node.console_port)

    def worker(self, name, *flags, **options):
        return self.cluster.add_worker(name, *flags, **options)

    def ctl(self, *arguments, **keys):
        return ctl(*arguments, CARILLON_ENDPOINTS=self.endpoint, **keys)

    def execute(self, job, payload=None):
        body = {} if payload is None else {"payload": payload}
        return self.api.ok("POST", f"/jobs/{job}/execute", body)["id"]

    def ended(self, execution):
        return self.api.ok(
            "GET", f"/executions/{execution}:await", headers={"Carillon-Timeout": "55s"}
        )

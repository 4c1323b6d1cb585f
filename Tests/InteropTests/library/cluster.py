"""Three real nodes, and workers of the library."""

import atexit
import functools
import os
import re
import shutil
import subprocess
import tempfile
import threading
import time
import unittest
from pathlib import Path

import carillon

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ.get("CARILLON_BIN", ROOT / ".build/release"))
PORT = int(os.environ.get("CARILLON_INTEROP_PORT", 17901))
#: The blocks of the guide, by the comment in their first line.
GUIDE = dict(re.findall(r"(?s)```\w+\n# (\S+)\n(.*?)```", (ROOT / "docs/libraries.md").read_text()))


def eventually(what, probe, seconds=30):
    deadline = time.monotonic() + seconds
    while not (result := probe()):
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(0.05)
    return result


def run(*command, **options):
    done = subprocess.run(
        list(map(str, command)), capture_output=True, text=True, timeout=600, **options
    )
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout


class Cluster:
    def __init__(self, port, tls=False):
        self.folder = Path(tempfile.mkdtemp())
        self.addresses = [f"127.0.0.1:{port + place}" for place in range(3)]
        self.env = {**os.environ, "CARILLON_ENDPOINTS": ",".join(self.addresses)}
        self.env |= {"HOME": str(self.folder), "XDG_CONFIG_HOME": str(self.folder)}
        self.flags = ["--port", port, "--workers", 0, *["--tls"] * tls]
        if tls:
            self.authority = self.env["CARILLON_TLS_AUTHORITY"] = (
                f"{self.folder}/nodes/pki/authority.pem"
            )
        atexit.register(shutil.rmtree, self.folder)
        atexit.register(self.tool, "stop")

    def start(self):
        self.tool("start", *self.flags)
        eventually("machine version 9", lambda: self.status().machine_version >= 9)
        return self

    def tool(self, *words):
        return run(ROOT / "tools/cluster", *words, "--dir", self.folder / "nodes", "--bin", BIN)

    def ctl(self, *words, **options):
        return run(BIN / "clusterctl", *words, env=self.env, **options)

    def status(self):
        with carillon.Client(self.addresses, authority=getattr(self, "authority", None)) as client:
            method = carillon.api.ClusterService.GetStatus
            return client.call(method, method.request())

    def leader(self):
        return eventually("a leader", lambda: self.status().leader)

    def pid(self, node):
        return int((self.folder / f"nodes/{node}.pid").read_text())

    def leader_first(self):
        place = int(self.leader()[1:]) - 1
        return self.addresses[place:] + self.addresses[:place]


@functools.cache
def shared():
    cluster = Cluster(PORT).start()
    cluster.ctl("settings", "set", "kill_grace=1s")
    return cluster


class Case(unittest.TestCase):
    def setUp(self):
        self.cluster = shared()
        self.folder = Path(tempfile.mkdtemp(dir=self.cluster.folder))
        self.client = carillon.Client(self.cluster.addresses)
        self.addCleanup(self.client.close)

    def work(self, handlers, concurrency=8, endpoints=None, **options):
        worker = carillon.Worker(endpoints or self.cluster.addresses, **options)
        for name, function in handlers.items():
            worker.handler(name)(function)
        thread = threading.Thread(target=worker.run, args=[concurrency], daemon=True)
        thread.start()

        def stop():
            worker.stop(0)
            thread.join(30)
            self.assertFalse(thread.is_alive())

        self.addCleanup(stop)

    def spawn(self, *command, **options):
        process = subprocess.Popen(
            command, text=True, cwd=self.folder, **{"env": self.cluster.env, **options}
        )
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def begin(self, job, payload=None, **fields):
        self.client.ensure_job(job, **{"retry": {"retries": 0}, **fields})
        return self.client.enqueue(job, payload)

    def ended(self, execution):
        self.client.wait(execution, 60)
        return self.client.execution(execution, logs=True)

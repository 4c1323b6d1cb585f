"""Runs three real nodes, and workers that use the Python library."""

import functools
import re
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from nodes import BIN, LOCAL_CONFIG, ROOT, Cluster, eventually

import carillon


def guide(*pages):
    """Returns the guides' code blocks, keyed by the comment in their first line."""
    text = "".join((ROOT / f"docs/guides/{page}.md").read_text() for page in pages)
    return dict(re.findall(r"(?s)```\w+\n(?:#|//) (\S+)\n(.*?)```", text))


def run(*command, **options):
    done = subprocess.run(
        list(map(str, command)), capture_output=True, text=True, timeout=600, **options
    )
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout


class LibraryCluster(Cluster):
    def __init__(self, tls=False, programs=BIN):
        flags = "--config", LOCAL_CONFIG, "--workers", 0
        super().__init__(3, *flags, key=True, console=not tls, tls=tls, programs=programs)

    def leader(self):
        """Finds the leader with the library, which is faster than clusterctl."""
        with carillon.Client(self.addresses, authority=self.authority) as client:
            method = carillon.api.ClusterService.GetStatus
            return eventually("a leader", lambda: client.call(method, method.request()).leader)

    def leader_first(self):
        return [self.nodes[name].address for name in self.roles()]


@functools.cache
def shared():
    cluster = LibraryCluster().start()
    cluster.ctl("settings", "set", "kill_grace=1s")
    return cluster


class Case(unittest.TestCase):
    def setUp(self):
        self.cluster = shared()
        self.folder = Path(tempfile.mkdtemp(dir=self.cluster.directory))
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

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).write_text(text)

    def spawn(self, *command, **options):
        process = subprocess.Popen(
            command,
            text=True,
            cwd=self.folder,
            **{"env": self.cluster.client_environment(), **options},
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

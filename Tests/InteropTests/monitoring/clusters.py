"""Starts real nodes with metrics, and injects faults into them."""

import glob
import json
import os
import subprocess
import threading
import time

from nodes import BIN, Cluster, eventually
from rest_api import API
from shipped import commands

MIB = 1 << 20
# Thresholds low enough for any machine's temporary directory, and files that fit on a small tmpfs.
DISK = {"segment": 9 * MIB, "low": 64 * MIB, "critical": 8 * MIB, "reserve": MIB}
OWN_MOUNTS = ["unshare", "--mount"] + (["--map-root-user"] if os.geteuid() else [])


class Target:
    """A node that Prometheus scrapes, with methods that inject faults."""

    def __init__(self, node):
        self.node, self.name, self.directory = node, node.name, node.cluster.directory
        self.instance, self.api = f"127.0.0.1:{node.metrics_port}", API(node.console_port)
        self.start, self.kill = node.start, node.kill

    def preload(self, library, first_setting, variable, *more):
        """Returns the file from which the library reads its setting."""
        file = self.directory / f"{self.name}.setting"
        file.write_text(first_setting)
        # libfaketime hides the arguments of the first program that loads it, hence the second `env`.
        self.node.prefix = ["env", f"LD_PRELOAD={library}", f"{variable}={file}", *more, "env"]
        return file

    def use_slow_disk(self):
        return self.preload(BIN / "libSlowDisk.so", "", "CARILLON_SLOW_DISK")

    def use_fake_clock(self):
        libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
        assert libraries, "libfaketime is missing: run tools/setup --tests"
        options = ["FAKETIME_CACHE_DURATION=1", "FAKETIME_DONT_FAKE_MONOTONIC=1"]
        return self.preload(libraries[0], "+0", "FAKETIME_TIMESTAMP_FILE", *options)

    def use_small_disk(self, size):
        """Puts the data on a tmpfs private to the node. Returns False if this user cannot mount."""
        disk = self.directory / "disk"
        disk.mkdir()
        mount = f'mount -t tmpfs -o size={size} carillon "$0" && exec "$@"'
        prefix = [*OWN_MOUNTS, "sh", "-c", mount, disk]
        if subprocess.run([*prefix, "true"], capture_output=True).returncode != 0:
            return False
        self.node.prefix, self.node.data = prefix, disk / self.name
        return True

    def leave_free(self, free):
        """Fills the small disk, or empties it, as another program would."""
        disk = f"/proc/{self.node.pid}/root{self.node.data.parent}"
        with open(f"{disk}/filler", "ab") as filler:
            space = os.statvfs(disk)
            size = filler.tell() + space.f_bavail * space.f_frsize - free
            filler.truncate(max(0, size))
            if size > 0:
                os.posix_fallocate(filler.fileno(), 0, size)

    def use_other_release(self):
        """Simulates another release by copying the program and patching its version number."""
        version = subprocess.check_output([self.node.program, "--version"]).strip()
        other = (b"8" if version.startswith(b"9") else b"9") + version[1:]
        copy = self.directory / "other" / "clusterd"
        copy.parent.mkdir()
        copy.write_bytes(
            self.node.program.read_bytes().replace(b"\0%s\0" % version, b"\0%s\0" % other)
        )
        copy.chmod(0o755)
        self.node.program = copy


class Story:
    """A cluster scraped as one Prometheus job. Subclasses prepare its nodes and inject faults."""

    size = 3
    has_secrets = False
    # The alarms that the story causes.
    alarms = ()
    # The reason why the story cannot run on this machine, if any.
    obstacle = None

    def __init__(self, directory):
        self.job = f"carillon-{type(self).__name__.lower()}"
        self.directory = directory / self.job
        self.directory.mkdir()
        self.cluster = Cluster(
            self.size,
            *("--config", "clusterd.json"),
            console=True,
            metrics=True,
            key=self.has_secrets,
            directory=self.directory,
        )
        self.cluster.environment["PATH"] = f"{BIN}:{os.environ['PATH']}"
        self.nodes = [Target(node) for node in self.cluster.nodes.values()]
        self.stopped = threading.Event()
        self.prometheus = None
        # The labels of the alarms that fired as expected, and the names of those that resolved.
        self.fired, self.ended = [], set()

    def prepare(self):
        """Runs before the nodes start."""

    def furnish(self):
        """Runs before Prometheus starts."""

    def story(self):
        """Injects each fault and then fixes it."""

    def meanwhile(self):
        """Runs repeatedly while the story waits."""

    def start(self):
        (self.directory / "clusterd.json").write_text(json.dumps({"disk": DISK}))
        self.prepare()
        self.cluster.start()
        self.furnish()

    def stop(self):
        self.stopped.set()
        self.cluster.close()

    def spawn(self, name, command):
        self.cluster.spawn(name, *command, environment=self.cluster.client_environment())

    def run(self, command, statuses=(0,)):
        self.cluster.run(*command, statuses=statuses)

    def ctl(self, *arguments):
        self.cluster.ctl(*arguments)

    def use_certificates(self, days):
        # The certificates are valid for a year, so backdate them to leave `days` days.
        self.cluster.use_tls(prefix=["faketime", "-f", f"-{365 - days}d", "env"])

    def apply_module(self, **scripts):
        """Applies a module that has one job, without retries, for each script."""
        folder = self.directory / "module"
        folder.mkdir(exist_ok=True)
        for name, script in scripts.items():
            (folder / f"{name}.sh").write_text(f"#!/bin/sh\n{script}\n")
        jobs = [{"name": name, "handler": f"{name}.sh", "retries": 0} for name in scripts]
        manifest = {"name": "demo", "version": "1.0.0"}
        manifest["capabilities"] = {"jobs": {"handlers": jobs}}
        (folder / "module.json").write_text(json.dumps(manifest))
        self.ctl("module", "apply", folder, "--enable")

    def enqueue(self, job, **fields):
        self.nodes[0].api.ok("POST", "/executions", {"job": job} | fields)

    def lead(self, node):
        def leads():
            if node.api.ask("GET", "/cluster").json.get("leader") == node.name:
                return True
            node.api.ask("POST", "/cluster:transferLeadership", {"member": node.name})

        eventually(f"{node.name} leads", leads)

    def wait(self, what, probe):
        deadline = time.monotonic() + 90
        while not (result := probe()):
            if time.monotonic() > deadline or self.stopped.wait(0.5):
                alerts = [(one["state"], one["labels"]) for one in self.prometheus.alerts(self.job)]
                raise AssertionError(f"not within 90 s: {what}\n{alerts}\n{self.cluster.report()}")
            self.meanwhile()
        return result

    def alert(self, alarm, labels):
        wanted = labels | {"alertname": alarm}
        alerts = self.prometheus.alerts(self.job)
        return next((one for one in alerts if wanted.items() <= one["labels"].items()), None)

    def fires(self, alarm, **labels):
        """Waits for the alarm to fire, then runs the runbook's commands for confirming it."""

        def firing():
            alert = self.alert(alarm, labels)
            return alert if alert and alert["state"] == "firing" else None

        alert = self.wait(f"{alarm} {labels} fires", firing)
        summary = alert["annotations"]["summary"]
        assert all(value in summary for value in [self.job, *labels.values()]), summary
        assert "<" not in summary and "%!" not in summary, summary
        self.fired.append(labels | {"alertname": alarm})
        for line in commands(alarm)[0].splitlines():
            # Exit status 1 means that a check found the fault, and 2 that there is no leader.
            self.run(["sh", "-c", line], statuses=(0, 1, 2))

    def fix_by_page(self, alarm):
        self.run(["sh", "-ec", commands(alarm)[1]])

    def ends(self, *alarms):
        for alarm in alarms:
            self.wait(f"{alarm} ends", lambda alarm=alarm: not self.alert(alarm, {}))
            self.ended.add(alarm)

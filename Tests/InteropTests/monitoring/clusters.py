"""Real nodes with metrics, and what a test does to them."""

import glob
import itertools
import json
import os
import subprocess
import threading
import time

from nodes import API, BIN, PORT, eventually, wait_for_port
from shipped import commands

MIB = 1 << 20
PORTS = itertools.count(PORT + 1)
# Marks that any machine's temporary directory stays above, and files that fit a small tmpfs.
DISK = {"segment": 9 * MIB, "low": 64 * MIB, "critical": 8 * MIB, "reserve": MIB}
ENVIRONMENT = {key: value for key, value in os.environ.items() if not key.startswith("CARILLON_")}
OWN_MOUNTS = ["unshare", "--mount"] + (["--map-root-user"] if os.geteuid() else [])


class Node:
    def __init__(self, cluster, name):
        self.cluster, self.name = cluster, name
        port = next(PORTS)
        self.address, self.instance = f"127.0.0.1:{port}", f"127.0.0.1:{port + 40}"
        self.api = API(port + 80)
        self.data = cluster.directory / name
        self.prefix, self.program, self.flags = [], BIN / "clusterd", []
        self.process = None

    def start(self):
        first = self.cluster.nodes[0]
        command = [*self.prefix, self.program, "--config", "clusterd.json", "--name", self.name]
        command += ["--listen", self.address, "--metrics", self.instance]
        command += ["--data", self.data, *self.flags]
        command += ["--found"] if self is first else ["--join", first.address]
        self.process = self.cluster.spawn(self.name, command)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def preload(self, library, first_setting, variable, *more):
        """Returns the file from which the library reads its setting."""
        file = self.cluster.directory / f"{self.name}.setting"
        file.write_text(first_setting)
        # libfaketime hides the arguments of the first program that loads it, hence the second `env`.
        self.prefix = ["env", f"LD_PRELOAD={library}", f"{variable}={file}", *more, "env"]
        return file

    def use_slow_disk(self):
        return self.preload(BIN / "libSlowDisk.so", "", "CARILLON_SLOW_DISK")

    def use_fake_clock(self):
        libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
        assert libraries, "there is no libfaketime: tools/setup --tests installs it"
        options = ["FAKETIME_CACHE_DURATION=1", "FAKETIME_DONT_FAKE_MONOTONIC=1"]
        return self.preload(libraries[0], "+0", "FAKETIME_TIMESTAMP_FILE", *options)

    def use_small_disk(self, size):
        """Puts the data on a tmpfs that ends with the node. Returns whether this user may mount."""
        disk = self.cluster.directory / "disk"
        disk.mkdir()
        mount = f'mount -t tmpfs -o size={size} carillon "$0" && exec "$@"'
        prefix = [*OWN_MOUNTS, "sh", "-c", mount, disk]
        if subprocess.run([*prefix, "true"], capture_output=True).returncode != 0:
            return False
        self.prefix, self.data = prefix, disk / self.name
        return True

    def leave_free(self, free):
        """Fills the small disk, or empties it, as another program would."""
        disk = f"/proc/{self.process.pid}/root{self.data.parent}"
        with open(f"{disk}/filler", "ab") as filler:
            space = os.statvfs(disk)
            size = filler.tell() + space.f_bavail * space.f_frsize - free
            filler.truncate(max(0, size))
            if size > 0:
                os.posix_fallocate(filler.fileno(), 0, size)

    def use_other_release(self):
        """No other release with metrics is at hand, so this is a copy with another number."""
        version = subprocess.check_output([self.program, "--version"]).strip()
        other = (b"8" if version.startswith(b"9") else b"9") + version[1:]
        copy = self.cluster.directory / "other" / "clusterd"
        copy.parent.mkdir()
        copy.write_bytes(self.program.read_bytes().replace(b"\0%s\0" % version, b"\0%s\0" % other))
        copy.chmod(0o755)
        self.program = copy


class Cluster:
    """A job of Prometheus. Subclasses prepare its nodes, and tell its story."""

    size = 3
    # The alarms that the story causes.
    alarms = ()
    # Why the story cannot be told here.
    obstacle = None

    def __init__(self, directory):
        self.job = f"carillon-{type(self).__name__.lower()}"
        self.directory = directory / self.job
        self.directory.mkdir()
        self.nodes = [Node(self, f"n{place + 1}") for place in range(self.size)]
        self.environment = ENVIRONMENT | {
            "CARILLON_ENDPOINTS": ",".join(node.address for node in self.nodes),
            "PATH": f"{BIN}:{os.environ['PATH']}",
            "XDG_CONFIG_HOME": str(self.directory),
        }
        self.processes = []
        self.stopped = threading.Event()
        self.prometheus = None
        # The labels of the alarms that have fired as they should, and the names of those that ended.
        self.fired, self.ended = [], set()

    def prepare(self):
        """Runs before the nodes start."""

    def furnish(self):
        """Runs before Prometheus starts."""

    def story(self):
        """Causes each fault and mends it."""

    def meanwhile(self):
        """Runs again and again while the story waits."""

    def start(self):
        settings = {"console": True, "disk": DISK}
        (self.directory / "clusterd.json").write_text(json.dumps(settings))
        self.prepare()
        for node in self.nodes:
            node.start()
        self.ctl("member", "list", "--wait-voters", str(self.size), "--timeout", "90s")
        for node in self.nodes:
            wait_for_port(node.api.port)
        self.furnish()

    def stop(self):
        self.stopped.set()
        for process in self.processes:
            process.kill()
        for process in self.processes:
            process.wait()

    def spawn(self, name, command):
        assert not self.stopped.is_set()
        with open(self.directory / f"{name}.log", "a") as log:
            process = subprocess.Popen(
                command, cwd=self.directory, env=self.environment, stdout=log, stderr=log
            )
        self.processes.append(process)
        return process

    def run(self, command, statuses=(0,)):
        done = subprocess.run(
            command,
            cwd=self.directory,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=120,
        )
        said = done.stdout + done.stderr
        assert done.returncode in statuses, f"{command}: {done.returncode}\n{said}{self.logs()}"

    def ctl(self, *arguments):
        self.run(["clusterctl", *arguments])

    def use_certificates(self, days):
        nodes = [f"--node={node.name}=127.0.0.1" for node in self.nodes]
        # They are valid for a year, of which these days are left.
        self.run(
            [
                "faketime",
                "-f",
                f"-{365 - days}d",
                "env",
                "clusterctl",
                "cert",
                "init",
                "pki",
                *nodes,
            ]
        )
        self.environment["CARILLON_TLS_AUTHORITY"] = str(self.directory / "pki/authority.pem")
        for node in self.nodes:
            node.flags += ["--tls-directory", self.directory / "pki" / node.name]

    def apply_module(self, **scripts):
        """One job without retries for each script."""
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
                raise AssertionError(f"not within 90 s: {what}\n{alerts}\n{self.logs()}")
            self.meanwhile()
        return result

    def logs(self):
        lines = [f"exit statuses: {[process.poll() for process in self.processes]}"]
        for log in sorted(self.directory.glob("*.log")):
            lines += [f"{log.name}: {line}" for line in log.read_text().splitlines()[-12:]]
        return "\n".join(lines)

    def alert(self, alarm, labels):
        wanted = labels | {"alertname": alarm}
        alerts = self.prometheus.alerts(self.job)
        return next((one for one in alerts if wanted.items() <= one["labels"].items()), None)

    def fires(self, alarm, **labels):
        """Waits for the alarm, and then runs the commands that confirm it by the page."""

        def firing():
            alert = self.alert(alarm, labels)
            return alert if alert and alert["state"] == "firing" else None

        alert = self.wait(f"{alarm} {labels} fires", firing)
        summary = alert["annotations"]["summary"]
        assert all(value in summary for value in [self.job, *labels.values()]), summary
        assert "<" not in summary and "%!" not in summary, summary
        self.fired.append(labels | {"alertname": alarm})
        for line in commands(alarm)[0].splitlines():
            # 1 is a check that finds the fault, and 2 a cluster without a leader.
            self.run(["sh", "-c", line], statuses=(0, 1, 2))

    def mend_by_page(self, alarm):
        self.run(["sh", "-ec", commands(alarm)[1]])

    def ends(self, *alarms):
        for alarm in alarms:
            self.wait(f"{alarm} ends", lambda alarm=alarm: not self.alert(alarm, {}))
            self.ended.add(alarm)

"""Runs each part in a process, a directory and, if possible, a network of its own."""

import os
import shutil
import subprocess
import sys
import tempfile
import threading
from collections import defaultdict
from contextlib import nullcontext
from pathlib import Path
from typing import NoReturn

from catalog import PORTS, Kit
from descriptors import compile_api
from nodes import ROOT

OWN_NETWORK = ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
MAX_SECONDS = 900


def fail(message: str, status: int) -> NoReturn:
    print(message, file=sys.stderr)
    sys.exit(status)


def seaweed() -> str:
    packages = ROOT / "Tests/InteropTests/bucket/packages.txt"
    done = subprocess.run([ROOT / "cluster/package/conda-forge", packages], stdout=subprocess.PIPE)
    if done.returncode:
        fail("cannot fetch SeaweedFS from conda-forge: set WEED to its program", os.EX_UNAVAILABLE)
    return str(ROOT / done.stdout.decode().strip() / "seaweedfs/bin/weed")


class Launcher:
    """As a context, it ends the remaining parts and deletes their directories on exit."""

    def __init__(self, programs: Path, archives: set[str]) -> None:
        tools = ["xz", "faketime", programs / "clusterd", programs / "clusterctl"]
        tools += ["curl"] * ("bucket" in archives)
        tools += ["/usr/sbin/sshd", "ssh"] * ("hosts" in archives)
        for tool in tools:
            if not shutil.which(str(tool)):
                fail(
                    f"{tool} is missing: run tools/setup --tests and tools/build", os.EX_UNAVAILABLE
                )
        # The caller's endpoints, tokens and telemetry are meant for another cluster.
        self.variables = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("CARILLON_", "OTEL_"))
        }
        if "bucket" in archives:
            self.variables["WEED"] = os.environ.get("WEED") or seaweed()
        self.folder = Path(tempfile.mkdtemp(prefix="kits."))
        self.variables["CARILLON_INSECURE"] = "true"
        self.variables["CARILLON_BIN"] = str(programs.resolve())
        self.variables["CARILLON_TEST_SCHEMA"] = str(compile_api(self.folder))
        # Between calls, grpcio would otherwise notice a new or closed connection only every five seconds.
        self.variables["GRPC_CLIENT_CHANNEL_BACKUP_POLL_INTERVAL_MS"] = "100"
        probe = subprocess.run([*OWN_NETWORK, "true"], stderr=subprocess.DEVNULL)
        self.has_namespaces = probe.returncode == 0
        self.port_locks: dict[int, threading.Lock] = defaultdict(threading.Lock)
        self.processes: list[subprocess.Popen[str]] = []
        self.lock, self.is_closed = threading.Lock(), False

    def __enter__(self) -> "Launcher":
        return self

    def __exit__(self, *_: object) -> None:
        with self.lock:
            self.is_closed = True
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            process.wait()
        remove(self.folder)

    def run(self, kit: Kit, archive: str, mode: str, *prefix: str) -> tuple[bool, str]:
        """Runs part.py, and returns whether it has succeeded, and its output."""
        command = [*prefix, sys.executable, "-m", "part", mode, str(kit.folder.resolve()), archive]
        # Without namespaces, the archives that record the same ports must take turns.
        with nullcontext() if self.has_namespaces else self.port_locks[PORTS[archive]]:
            with self.lock:
                if self.is_closed:
                    return False, ""
                work = Path(tempfile.mkdtemp(dir=self.folder))
                home = {"HOME": str(work), "XDG_CONFIG_HOME": str(work / ".config")}
                process = subprocess.Popen(
                    OWN_NETWORK * self.has_namespaces + command,
                    cwd=work,
                    env=self.variables | home,
                    stdin=subprocess.DEVNULL,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.STDOUT,
                    text=True,
                )
                self.processes.append(process)
            try:
                output = process.communicate(timeout=MAX_SECONDS)[0]
            except subprocess.TimeoutExpired:
                process.terminate()
                output = process.communicate()[0] + f"\nERROR: not done within {MAX_SECONDS} s\n"
        remove(work)
        return process.returncode == 0, output


def remove(folder: Path) -> None:
    # Workers make their bundles read-only.
    subprocess.run(["chmod", "-R", "u+w", folder], stderr=subprocess.DEVNULL)
    shutil.rmtree(folder, ignore_errors=True)

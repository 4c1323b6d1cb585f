"""Runs three nodes on a fake clock that this program advances. Two of them run under callgrind."""

import json
import mmap
import os
import signal
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from nodes import Cluster, Node
from wire import Failure

ROLES = ("leader", "follower")
MAX_WAIT_SECONDS = 300
DAY = 86_400


class ClockedCluster:
    def __init__(self, programs: Path, folder: Path, port: int | None) -> None:
        self.programs, self.folder = programs, folder
        self.environment = {"PATH": os.environ["PATH"], "TMPDIR": str(folder)}
        self.cluster = Cluster(0, directory=folder, programs=programs, port=port)
        self.cluster.environment = self.environment | {
            "LD_PRELOAD": "./clock.so",
            "COST_CLOCK": "clock",
            "SWIFT_DETERMINISTIC_HASHING": "1",
            "CARILLON_DISK_SCRUB_RATE": "0",
        }
        self.nodes = self.cluster.nodes
        with open(folder / "clock", "w+b") as file:
            file.truncate(16)
            self.clock = memoryview(mmap.mmap(file.fileno(), 16)).cast("q")
        # Both clocks start ahead of real time. Otherwise, waits with a deadline would end immediately.
        self.clock[0] = (int(time.monotonic()) // DAY + 2) * DAY * 10**9
        self.clock[1] = (int(time.time()) // DAY + 2) * DAY * 10**9 - self.clock[0]

    def start(self) -> None:
        source = Path(__file__).with_name("clock.c")
        subprocess.run(
            ["clang", "-O2", "-shared", "-fPIC", "-o", self.folder / "clock.so", source], check=True
        )
        leader = self.start_node("leader")
        self.port = leader.port
        # Cluster.start would time out, because it does not advance the nodes' clock.
        self.until("starting the leader", lambda: " leading " in leader.output(), 20)
        for name in ("follower", "third"):
            self.start_node(name)
        self.control("member", "list", "--wait-voters", "3")

    def start_node(self, name: str) -> Node:
        node = self.cluster.add_node(name)
        node.data = Path("data", name)
        if name in ROLES:
            node.prefix = ["valgrind", "-q", "--tool=callgrind", "--instr-atstart=no"]
            node.prefix += ["--separate-threads=yes", f"--callgrind-out-file={name}.out"]
        return node.start()

    def stop(self) -> None:
        self.cluster.close()

    def control(self, *arguments: str) -> dict:
        command = [str(self.programs / "clusterctl"), "--timeout", f"{MAX_WAIT_SECONDS}s"]
        command += [*arguments, "-o", "json", "--endpoint", f"127.0.0.1:{self.port}"]
        with subprocess.Popen(command, env=self.environment, stdout=subprocess.PIPE) as process:
            try:
                self.until(f"clusterctl {arguments[0]}", lambda: process.poll() is not None, 10)
            finally:
                process.kill()
            if process.returncode:
                raise Failure(f"clusterctl {' '.join(arguments)} failed")
            return json.loads(process.communicate()[0].splitlines()[0])

    def advance(self, milliseconds: int) -> None:
        self.clock[0] += milliseconds * 10**6
        for node in self.nodes.values():
            node.send_signal(signal.SIGURG)

    def is_busy(self) -> bool:
        for name, node in self.nodes.items():
            if not node.is_running():
                raise Failure(f"node {name} exited:\n{node.report()}")
            for thread in os.scandir(f"/proc/{node.pid}/task"):
                with (
                    suppress(FileNotFoundError, ProcessLookupError),
                    open(f"{thread.path}/stat", "rb") as file,
                ):
                    if file.read().rpartition(b") ")[2][:1] in b"RD":
                        return True
        return False

    def until(self, what: str, is_done: Callable[[], bool], milliseconds: int = 1) -> None:
        """Waits until all nodes are idle and `is_done` is true. Advances the clock only while idle."""
        deadline = time.monotonic() + MAX_WAIT_SECONDS
        while time.monotonic() < deadline:
            time.sleep(0.025)
            # Check twice, because work may move to a thread that has already been checked.
            if self.is_busy() or self.is_busy():
                continue
            if is_done():
                return
            self.advance(milliseconds)
        raise Failure(
            f"{what} timed out after {MAX_WAIT_SECONDS} s; use --keep to see the nodes' logs"
        )

    def callgrind(self, *command: str) -> None:
        for role in ROLES:
            result = subprocess.run(
                ["vgdb", f"--pid={self.nodes[role].pid}", *command],
                env=self.environment,
                capture_output=True,
                text=True,
                timeout=MAX_WAIT_SECONDS,
            )
            if result.returncode:
                raise Failure(f"vgdb {command[0]} failed: {result.stderr}")

"""Three nodes, what they use, and the load on them."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from http.client import HTTPConnection
from pathlib import Path

from nodes import LOCAL_CONFIG, Cluster

NAMES = ("n1", "n2", "n3")
MIB, GIB = 1 << 20, 1 << 30


class Failure(Exception):
    def __init__(self, message: str, status: int = 1) -> None:
        super().__init__(message)
        self.status = status


def kernel_bytes(path: str, name: str) -> int:
    return int(Path(path).read_text().partition(f"{name}:")[2].split()[0]) * 1024


class Nodes:
    def __init__(self, programs: Path, folder: Path, port: int | None) -> None:
        self.programs, self.folder = programs, folder
        self.cluster = Cluster(
            len(NAMES),
            *("--config", LOCAL_CONFIG, "--workers", "0"),
            metrics=True,
            key=True,
            directory=folder,
            programs=programs,
            port=port,
        )
        # The caller may try other settings through variables.
        self.cluster.environment = dict(os.environ)
        self.endpoints = self.cluster.endpoints
        self.pids: list[str] = []
        self.loads: list[subprocess.Popen] = []

    def start(self) -> None:
        self.cluster.start(seconds=900)
        self.pids = [str(node.pid) for node in self.cluster.nodes.values()]

    def stop(self) -> None:
        self.stop_loads()
        self.cluster.stop(seconds=15)

    def stop_loads(self) -> None:
        for load in self.loads:
            load.kill()
            load.wait()

    def erase(self) -> None:
        self.stop()
        for node in self.cluster.nodes.values():
            shutil.rmtree(node.data)
            node.log.unlink()

    def logs(self) -> set[Path]:
        """The nodes' logs and RocksDB's."""
        return {*self.folder.rglob("n?.log"), *self.folder.rglob("LOG*")}

    def erase_all_but_logs(self) -> None:
        for path in set(self.folder.rglob("*")) - self.logs():
            if not path.is_dir():
                path.unlink()

    def control(self, *arguments: str) -> str:
        command = [str(self.programs / "clusterctl"), "--timeout", "900s", *arguments]
        return subprocess.check_output([*command, "--endpoint", self.endpoints], text=True)

    def status(self) -> dict:
        status = json.loads(self.control("status", "-o", "json"))
        return status | {row["name"]: int(row.get("count", 0)) for row in status["executions"]}

    def launch(self, name: str, **options: object) -> subprocess.Popen:
        """Starts a command of bench. An option that is True is a flag."""
        if name in ("fill", "hosts"):
            options["endpoint"] = self.endpoints
        else:
            options |= {"endpoints": self.endpoints, "pids": ",".join(self.pids)}
        command = [str(self.programs / "bench"), name]
        for key, value in options.items():
            command.append("--" + key.replace("_", "-") + ("" if value is True else f"={value}"))
        self.loads.append(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
        return self.loads[-1]

    def bench(self, name: str, **options: object) -> Iterator[dict]:
        load = self.launch(name, **options)
        yield from map(json.loads, load.stdout or ())
        if load.wait():
            raise Failure(f"bench {name} ended with status {load.returncode}")

    def intervals(self, lines: Iterator[dict]) -> Iterator[dict]:
        """The lines of bench paced, each with the CPU seconds that all nodes used meanwhile."""
        before = self.cpu()
        for line in lines:
            after = self.cpu()
            yield line | {"cpu": after - before}
            before = after

    def cpu(self) -> float:
        rows = (
            Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in self.pids
        )
        return sum(int(row[11]) + int(row[12]) for row in rows) / os.sysconf("SC_CLK_TCK")

    def memory(self) -> list[int]:
        return [kernel_bytes(f"/proc/{pid}/status", "VmRSS") // MIB for pid in self.pids]

    def disk(self) -> list[int]:
        sizes = dict.fromkeys(NAMES, 0)
        for name in NAMES:
            for folder, _, files in os.walk(self.folder / name):
                for file in files:
                    with suppress(FileNotFoundError):
                        sizes[name] += Path(folder, file).stat().st_blocks * 512
        return [size // MIB for size in sizes.values()]

    def retained(self, leader: str) -> int:
        connection = HTTPConnection(
            "127.0.0.1", self.cluster.nodes[leader].metrics_port, timeout=30
        )
        connection.request("GET", "/metrics")
        lines = connection.getresponse().read().decode().splitlines()
        connection.close()
        values = [
            line.split()[-1] for line in lines if line.startswith("carillon_retained_executions{")
        ]
        if not values:
            raise Failure(f"the metrics of {leader} have no carillon_retained_executions")
        return round(sum(map(float, values)))

    def require(self, memory: int = GIB, disk: int = 2 * GIB) -> None:
        """Ends the run before it exhausts the machine."""
        for what, needed, free in (
            ("memory", memory, kernel_bytes("/proc/meminfo", "MemAvailable")),
            (f"space in {self.folder.parent}", disk, shutil.disk_usage(self.folder).free),
        ):
            if free < needed:
                raise Failure(
                    f"not enough free {what}: need {needed / GIB:.1f} GiB, have {free / GIB:.1f} GiB",
                    69,
                )

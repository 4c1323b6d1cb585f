"""Compares Carillon with Dramatiq and HyperQueue. tools/bench validates the options and starts this file."""

import argparse
import json
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import clients
from nodes import HOST, Cluster, ClusterError, Terminated, interrupt_on_signals


@dataclass(frozen=True)
class Work:
    name: str
    #: The first of these systems is the one that `--peer` names.
    peers: tuple[str, ...]
    nodes: int
    slots: int
    count: int


WORKS = [
    Work(
        "commands",
        ("hyperqueue", "hq_no_shell", "xargs"),
        nodes=1,
        slots=clients.COMMAND_SLOTS,
        count=2000,
    ),
    Work("due", ("hyperqueue",), nodes=1, slots=clients.COMMAND_SLOTS, count=1000),
    Work("enqueue", ("dramatiq", "grpcio"), nodes=1, slots=0, count=5000),
    Work("worker", ("dramatiq",), nodes=3, slots=0, count=10_000),
]
Row = dict[str, Any]


def start_redis(cluster: Cluster, port: int) -> str:
    durability = "--appendonly", "yes", "--appendfsync", "always", "--save", ""
    server = cluster.spawn("redis", "redis-server", "--bind", HOST, "--port", port, *durability)
    # Another server may have the port, and must not get the load.
    server.wait_for("Ready to accept connections")
    return f"{HOST}:{port}"


def measure(work: Work, system: str, options: argparse.Namespace) -> tuple[float, float]:
    """Returns the rate and the client's CPU time per operation, for one run on new servers."""
    directory = Path(tempfile.mkdtemp(prefix=f"{work.name}-{system}.", dir=options.dir))
    nodes = work.nodes if system in ("carillon", "grpcio") else 0
    count = options.count or work.count
    with Cluster(
        nodes, "--workers", work.slots, directory=directory, programs=options.bin, port=options.port
    ) as cluster:
        addresses = cluster.endpoints
        if nodes:
            cluster.start()
        elif system == "dramatiq":
            addresses = start_redis(cluster, options.port + 10)
        arguments = f"{system}_{work.name}", addresses, count, options.payload
        done = cluster.run(sys.executable, clients.__file__, *arguments, seconds=60 + count / 10)
    rate, cpu = json.loads(done.stdout.splitlines()[-1])
    print(f"{work.name}, {system}: {rate:.0f} per second", file=sys.stderr)
    return rate, cpu


def compare(work: Work, options: argparse.Namespace) -> list[Row]:
    """Returns a row for each system, with Carillon's first."""
    systems = ["carillon", *work.peers]
    results: dict[str, list[tuple[float, float]]] = {system: [] for system in systems}
    for _ in range(options.repeats):
        for system in systems:
            results[system].append(measure(work, system, options))
        systems.reverse()  # A machine that slows down must not always affect the same system.
    rows = []
    for system, runs in results.items():
        rates, cpu = zip(*runs)
        row = {
            "work": work.name,
            "system": system,
            "rate": statistics.median(rates),
            "rates": rates,
        }
        # Commands use their CPU time in other processes.
        rows.append(row if work.slots else row | {"clientMicroseconds": statistics.median(cpu)})
    return rows


def report(rows: list[Row], output: str) -> None:
    own = {row["work"]: row["rate"] for row in rows if row["system"] == "carillon"}
    ratios = [
        {"work": row["work"], "peer": row["system"], "rate": own[row["work"]] / row["rate"]}
        for row in rows
        if row["system"] != "carillon"
    ]
    if output == "json":
        print(json.dumps({"runs": rows, "ratios": ratios}))
        return
    print(f"{'work':10}{'system':12}{'per second':>10}{'client CPU µs':>15}  all runs")
    for row in rows:
        cpu = f"{row['clientMicroseconds']:.0f}" if "clientMicroseconds" in row else "-"
        rates = " ".join(f"{rate:.0f}" for rate in row["rates"])
        print(f"{row['work']:10}{row['system']:12}{row['rate']:10.0f}{cpu:>15}  {rates}")
    print()
    for ratio in ratios:
        print(
            f"{ratio['work']}: Carillon has {ratio['rate']:.2f} times the rate of {ratio['peer']}"
        )


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/bench", description=__doc__)
    for name in "peer", "work", "output":
        parser.add_argument(f"--{name}", required=True)
    for name in "count", "repeats", "payload", "port":
        parser.add_argument(f"--{name}", type=int, required=True)
    for name in "bin", "dir":
        parser.add_argument(f"--{name}", type=lambda path: Path(path).resolve(), required=True)
    options = parser.parse_args()
    works = {work.name: work for work in WORKS if work.peers[0] in options.peer.split(",")}
    names = dict.fromkeys(options.work.split(",") if options.work else works)
    for name in names.keys() - works.keys():
        print(f"tools/bench: invalid --work {name!r}: use {' or '.join(works)}", file=sys.stderr)
        return 64
    interrupt_on_signals()
    try:
        report([row for name in names for row in compare(works[name], options)], options.output)
    except Terminated as interruption:
        return interruption.status
    except (ClusterError, subprocess.TimeoutExpired) as error:
        print(f"tools/bench: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())

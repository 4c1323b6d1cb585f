"""Fills three nodes, and enqueues at a fixed rate through the leader's REST API. Each round measures the
enqueues while the leader runs `backup create`, and then for equally long without a backup. The test fails if the
p99 latency with a backup is more than twice that without, in the median round.
"""

import json
import statistics
import time
from argparse import Namespace
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection

from load import GIB, MIB, Failure, Nodes
from nodes import HOST
from report import Report

OPTIONS = {
    "state": (2048, "the size of the state in MiB"),
    "rate": (100, "the number of enqueues per second"),
    "rounds": (3, "the number of backups"),
    "settle": (60, "the seconds between filling and measuring, in which the nodes compact"),
}
FILL_PAYLOAD = 8192
MAX_RATIO = 2


def enqueue(port: int, rate: int, goes_on: Callable[[], bool]) -> list[float]:
    """Returns the latencies in milliseconds. They count from the time at which a call was due, so that a stall
    also shows in the calls that it has delayed."""
    latencies: list[float] = []
    body, headers = json.dumps({"job": "work"}), {"Content-Type": "application/json"}
    start = time.monotonic()
    with closing(HTTPConnection(HOST, port, timeout=60)) as connection:
        while not latencies or goes_on():
            due = start + len(latencies) / rate
            time.sleep(max(0, due - time.monotonic()))
            connection.request("POST", "/api/v1/executions", body, headers)
            response = connection.getresponse()
            text = response.read().decode()
            if response.status != 200:
                raise Failure(f"an enqueue failed with status {response.status}: {text}")
            latencies.append((time.monotonic() - due) * 1000)
    return latencies


def p99(latencies: list[float]) -> float:
    return sorted(latencies)[len(latencies) * 99 // 100]


def measure(nodes: Nodes, report: Report, port: int, rate: int) -> None:
    start = time.monotonic()
    with ThreadPoolExecutor(1) as pool:
        backup = pool.submit(nodes.control, "backup", "create", "-o", "json")
        during = enqueue(port, rate, lambda: not backup.done())
    end = time.monotonic()
    without = enqueue(port, rate, lambda: time.monotonic() - end < end - start)
    # Both latencies would then only measure the backlog, and their ratio would be 1.
    if len(without) < 0.9 * rate * (end - start):
        raise Failure(f"the cluster cannot serve {rate} enqueues per second: lower --rate")
    report.row(
        backup_mib=int(json.loads(backup.result())["size"]) // MIB,
        seconds=round(end - start, 1),
        enqueues=len(during),
        p99_ms=round(p99(during), 1),
        p99_without_ms=round(p99(without), 1),
        ratio=round(p99(during) / p99(without), 2),
        errors=0,
    )


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    # Each node has its state and its log, and the leader has two backups for a moment.
    nodes.require(disk=4 * GIB + 8 * options.state * MIB)
    # A daily backup would fall into a measurement without a backup.
    nodes.cluster.environment["CARILLON_BACKUPS_KEEP"] = "0"
    for node in nodes.cluster.nodes.values():
        node.arguments.append("--console")
    nodes.start()
    nodes.control("settings", "set", "queue_depth=100000000")
    nodes.control("job", "create", "work", "--handler", "work")
    destination = nodes.folder / "backups"
    destination.mkdir()
    nodes.control("backup", "setup", "--to", str(destination), "--keep", "1")
    for filled in range(0, options.state, 256):
        count = min(256, options.state - filled) * MIB // FILL_PAYLOAD
        list(nodes.bench("fill", executions=count, payload=FILL_PAYLOAD, clients=1))
        nodes.require()
    time.sleep(options.settle)

    before = nodes.status()
    for _ in range(options.rounds):
        measure(nodes, report, nodes.cluster.nodes[before["leader"]].console_port, options.rate)
    ratio = statistics.median(row["ratio"] for row in report.rows)
    report.figure("median_ratio", ratio)
    report.expect(ratio <= MAX_RATIO, f"a backup multiplies the p99 latency by {ratio}")
    report.expect(nodes.status()["term"] == before["term"], "there was an election")

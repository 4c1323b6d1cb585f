"""Fills three nodes, destroys a follower, and replaces it under load with a node behind a slow, distant
link. It prints the progress that `status` reports. The test fails unless the new node becomes a voter
after exactly one snapshot, without an election or a failed call, and has the same state as the others.
"""

import shutil
import subprocess
import time
from argparse import Namespace

from link import Link
from load import GIB, MIB, Failure, Nodes, kernel_bytes
from nodes import Node, eventually
from report import Report

OPTIONS = {
    "state": (10_240, "the size of the state in MiB"),
    "writes": (4096, "the write rate in KiB/s"),
    "payload": (8192, "the size of each write in bytes"),
    "snapshot-rate": (32, "disk.snapshotRate in MiB/s"),
    "link": (100, "the speed of the link to the new node in MiB/s"),
    "round-trip": (80, "the round trip to the new node in milliseconds"),
    "cut": (0, "break the link's connections once, at this percentage of the snapshot"),
    "interval": (10, "the seconds between two rows"),
    "seconds": (1800, "the time limit of the replacement"),
}
FILL_PAYLOAD = 8192


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    written = options.writes * 1024 * options.state // min(options.snapshot_rate, options.link)
    nodes.require(disk=4 * GIB + 3 * options.state * MIB + 5 * written)
    cluster = nodes.cluster
    cluster.environment["CARILLON_DISK_SNAPSHOT_RATE"] = str(options.snapshot_rate * MIB)
    nodes.start()
    nodes.control("settings", "set", "queue_depth=100000000")
    for filled in range(0, options.state, 256):
        count = min(256, options.state - filled) * MIB // FILL_PAYLOAD
        list(nodes.bench("fill", executions=count, payload=FILL_PAYLOAD, clients=1))
        nodes.require()
    *survivors, lost = (cluster.nodes[name] for name in cluster.roles())
    lost.kill()
    shutil.rmtree(lost.data)
    nodes.endpoints = ",".join(node.address for node in survivors)
    nodes.pids = [str(node.pid) for node in survivors]

    # A node replaces the member that has its name.
    new = cluster.add_node(lost.name)
    link = Link(new.port, options.round_trip / 1000, options.link * MIB)
    new.arguments[new.arguments.index("--join") + 1] = nodes.endpoints
    new.arguments += ["--advertise", link.address]
    term = nodes.status()["term"]
    is_voter = watch(nodes, new, report, options, link)
    nodes.stop_loads()

    snapshots = new.output().count("snapshot installed")
    report.figure("snapshots", snapshots)
    report.figure("carried_mib", link.carried // MIB)
    report.expect(snapshots == 1, f"the new node installed {snapshots} snapshots, expected 1")
    report.expect(nodes.status()["term"] == term, "there was an election")
    estimates = [row["remaining"] != "-" for row in report.rows if row["snapshot_percent"] > 1]
    report.expect(len(estimates) < 3 or any(estimates), "status never showed the remaining time")
    if not is_voter:
        raise Failure(f"the new node is not a voter after {options.seconds} s")
    # A voter has stored the log, but may still be applying it. A node whose state differs stops.
    eventually("all nodes report the same state", lambda: is_consistent(nodes), seconds=120)


def is_consistent(nodes: Nodes) -> bool:
    try:
        return "all 3 members" in nodes.control("cluster", "check")
    except subprocess.CalledProcessError:
        return False


def watch(nodes: Nodes, new: Node, report: Report, options: Namespace, link: Link) -> bool:
    """Starts the load and the new node, and returns whether the node became a voter in time."""
    load = nodes.bench(
        "paced",
        rate=max(1, options.writes * 1024 // options.payload),
        payload=options.payload,
        seconds=86_400,
        interval=options.interval,
    )
    next(load)
    new.start()
    began = before = time.monotonic()
    carried, cut = 0, options.cut
    for interval in load:
        nodes.require()
        if not new.is_running():
            raise Failure(new.report())
        status = nodes.status()
        members = {member["name"]: member for member in status["members"]}
        # The node joins only after the lost one has been silent for ten seconds.
        member: dict = next(
            (one for one in status["members"] if one["address"] == link.address), {}
        )
        now = time.monotonic()
        percent = member.get("snapshotPercent", 0)
        report.row(
            seconds=round(now - began),
            snapshot_percent=percent,
            lag=int(member.get("lag", 0)),
            remaining=member.get("remaining", "-"),
            link_mib_s=round((link.carried - carried) / (now - before) / MIB, 1),
            writes_kib_s=round(interval["lives"] * options.payload / interval["seconds"] / 1024),
            p99_ms=round(interval["p99_us"] / 1000),
            log_mib=int(members.get(status.get("leader"), {}).get("logBytes", 0)) // MIB,
            memory_mib=[*nodes.memory(), kernel_bytes(f"/proc/{new.pid}/status", "VmRSS") // MIB],
            errors=interval["errors"],
        )
        carried, before = link.carried, now
        if member.get("voter") or now - began >= options.seconds:
            return bool(member.get("voter"))
        if 0 < cut <= percent:
            cut = 0
            link.cut()
    return False

"""Imports a large crontab into three nodes that share two cores with many busy threads, so that single
turns of their event loops take seconds. The test fails if there is an election or the import fails.
It only needs clusterd and clusterctl, so --bin may name an earlier release.
"""

import os
import re
import subprocess
import time
from argparse import Namespace

from load import Nodes
from report import Report

PROGRAMS = ("clusterd", "clusterctl")
OPTIONS = {
    "lines": (10_000, "the number of crontab lines"),
    "threads": (24, "the number of busy threads"),
    "seconds": (300, "the time limit of the import"),
}


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    nodes.require()
    os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:2])
    cluster = nodes.cluster
    nodes.start()
    crontab = nodes.folder / "crontab"
    # The jobs stay paused, so their commands never run.
    crontab.write_text(
        "".join(f"{n % 60} {n // 60 % 24} * * * /opt/task{n}\n" for n in range(options.lines))
    )
    term = int(nodes.status()["term"])
    # The loop ends by itself, even if this script is killed.
    spin = f"while ((SECONDS < {options.seconds})); do :; done"
    nodes.loads += (subprocess.Popen(["bash", "-c", spin]) for _ in range(options.threads))
    began = time.monotonic()
    failure = ""
    try:
        done = cluster.run(
            *(nodes.programs / "clusterctl", "import", "crontab", crontab, "--yes"),
            *("--format", "user", "--on", "host=db1", "--zone", "UTC"),
            *("--timeout", f"{options.seconds}s"),
            statuses=None,
            seconds=options.seconds,
        )
        if done.returncode:
            failure = f"the import ended with status {done.returncode}: {done.stderr[-500:]}"
    except subprocess.TimeoutExpired:
        failure = f"the import did not finish within {options.seconds} s"
    seconds = time.monotonic() - began
    # The followers apply the last entry after the leader has responded.
    time.sleep(5)
    nodes.stop_loads()
    cluster.leader()
    elections = int(nodes.status()["term"]) - term
    report.row(
        jobs=len(nodes.control("job", "list", f"--limit={options.lines}", "-o", "name").split()),
        seconds=round(seconds, 1),
        elections=elections,
        max_blocked_ms=[max_blocked(node.output()) for node in cluster.nodes.values()],
        errors=int(bool(failure)),
    )
    report.expect(not failure, failure)
    report.expect(elections == 0, f"there were {elections} elections")


def max_blocked(log: str) -> int:
    """Returns the longest time for which a node's event loop was blocked, in milliseconds."""
    return max(map(int, re.findall(r"cause=.* ms=(\d+)", log)), default=0)

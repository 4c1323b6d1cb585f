"""Empty jobs a second through one Python worker and three nodes, and the CPU time of each job.

usage: PYTHONPATH=proto/python:Tests/InteropTests .venv/bin/python \\
         Tests/InteropTests/library/bench.py [JOBS [CONCURRENCY…]]

CARILLON_BIN names the programs (default .build/release). The jobs are queued before the worker starts, and the
time ends when the cluster has confirmed the last of them.
"""

import itertools
import os
import sys
import time
from pathlib import Path

from library_case import LibraryCluster
from nodes import ROOT, interrupt_on_signals

import carillon


def clocks(cluster):
    stats = [Path(f"/proc/{node.pid}/stat").read_text().split() for node in cluster.nodes.values()]
    ticks = sum(int(stat[13]) + int(stat[14]) for stat in stats)
    return time.monotonic(), time.process_time(), ticks / os.sysconf("SC_CLK_TCK")


def measure(cluster, client, jobs, concurrency):
    for start in range(0, jobs, 500):
        client.enqueue_many("empty", [None] * min(500, jobs - start))
    worker, done = carillon.Worker(cluster.leader_first()), itertools.count(1)
    worker.handler("empty")(lambda _: worker.stop() if next(done) == jobs else None)
    before = clocks(cluster)
    worker.run(concurrency)
    wall, own, nodes = ((end - start) / jobs for start, end in zip(before, clocks(cluster)))
    for state in "PENDING", "RUNNING", "FAILED":
        assert not list(client.executions(job="empty", state=state)), state
    print(
        f"concurrency {concurrency}: {1 / wall:.0f} jobs/s; CPU per job: worker {own * 1e6:.0f} µs, ",
        end="",
    )
    print(f"nodes {nodes * 1e6:.0f} µs; load {os.getloadavg()[0]:.1f}")


if __name__ == "__main__":
    if not all(word.isdigit() and int(word) for word in sys.argv[1:]):
        sys.exit(__doc__)
    jobs, *widths = map(int, sys.argv[1:] or [20_000])
    interrupt_on_signals()
    programs = Path(os.environ.get("CARILLON_BIN", ROOT / ".build/release")).resolve()
    cluster = LibraryCluster(programs=programs).start()
    with carillon.Client(cluster.addresses) as client:
        client.ensure_job("empty")
        for width in widths or [8, 64, 256]:
            measure(cluster, client, jobs, width)

"""Measures memory, idle CPU, and the CPU time and latency of an execution from enqueue to completion,
first with one worker and then with many. All workers serve one queue, have their own connections
to the leader, and renew their sessions like real workers. The test fails if an execution costs over
three times as much CPU with many workers (including idle CPU), or the rate is 10% below the target.
"""

from argparse import Namespace

from load import Nodes
from report import Report, life_figures

OPTIONS = {
    "workers": (5000, "the number of workers"),
    "rate": (1000, "executions per second"),
    "seconds": (10, "the duration of each measurement"),
}
MAX_RATIO = 3


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    nodes.require()
    nodes.start()
    span = options.seconds
    for count in (1, options.workers):
        lines = nodes.bench(
            "paced", workers=count, rate=options.rate, idle=2 * span, seconds=span, interval=span
        )
        connected = next(lines)
        known = nodes.status().get("workers", 0)
        report.expect(known == count, f"the cluster counts {known} workers instead of {count}")
        intervals = nodes.intervals(lines)
        # The first interval has what is left of the start.
        _, idle, memory = next(intervals), next(intervals), nodes.memory()
        (busy,) = intervals
        idle_cores = idle["cpu"] / idle["seconds"]
        report.row(
            workers=count,
            connect_s=round(connected["seconds"], 1),
            memory_mib=memory,
            idle_cores=round(idle_cores, 3),
            **life_figures(busy),
        )
    one, many = (row["cpu_us_per_life"] for row in report.rows)
    ratio = round(many / max(one, 1), 2)
    report.figure("cpu_ratio", ratio)
    report.expect(
        ratio <= MAX_RATIO, f"an execution costs {ratio} times as much CPU as with one worker"
    )
    reached = report.rows[-1]["lives_per_s"]
    report.expect(
        reached >= 0.9 * options.rate, f"reached {reached} executions/s, expected {options.rate}"
    )

"""Runs executions from enqueue to completion at a fixed rate, and publishes one event per ten
executions, all with idempotency keys and random payloads. Executions, events and keys are kept for
--retention seconds. The first third of the run is a warm-up. The test fails if a median in the last
third exceeds that in the middle third by 15% (memory, disk, keys, retained executions), 30% (CPU)
or 200% (p99 latency). It also fails if the rate is 2% below the target, or the nodes' states differ.
"""

from argparse import Namespace
from statistics import mean, median

from load import GIB, Failure, Nodes
from report import Report, life_figures

OPTIONS = {
    "rate": (
        None,
        "executions per second (default: half the rate that 256 clients with keys reach)",
    ),
    "seconds": (3600, "the duration: at least 360, and three times --interval and --retention"),
    "interval": (60, "the seconds covered by each output row"),
    "retention": (120, "the retention in seconds; idempotency keys are kept for at least 120"),
}
MAX_GROWTH = {
    **dict.fromkeys(("memory_mib", "disk_mib", "retained", "keys"), 1.15),
    # Times vary with the machine's other load.
    "cpu_us_per_life": 1.3,
    "p99_ms": 3,
}


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    key_age = min(max(options.retention, 120), 86_400)
    shortest = 3 * max(options.interval, options.retention, key_age)
    if options.seconds < shortest:
        reason = "three times --interval, --retention and the lifetime of idempotency keys"
        raise Failure(f"--seconds must be at least {shortest}, which is {reason}", 64)
    rate = options.rate
    if not rate:
        nodes.start()
        (top,) = nodes.bench(
            "load", work="life", clients=256, keys=True, client="lean", output="json"
        )
        report.figure("top_rate", round(top["runs"][0]["ops_per_s"]))
        rate = round(top["runs"][0]["ops_per_s"] / 2)
        nodes.erase()
    report.figure("rate", rate)
    nodes.require(memory=3 * GIB, disk=4 * GIB + rate * options.retention * 4_000)
    nodes.start()
    lines = nodes.bench(
        "paced",
        rate=rate,
        seconds=options.seconds,
        interval=options.interval,
        workers=4,
        keys=True,
        lives_per_event=10,
    )
    ages = [
        f"{name}.age={options.retention}s" for name in ("retention.completed", "event_retention")
    ]
    nodes.control("settings", "set", *ages, f"idempotency_age={key_age}s")
    next(lines)
    elapsed = lives = 0
    for interval in nodes.intervals(lines):
        elapsed += interval["seconds"]
        lives += interval["lives"]
        status = nodes.status()
        report.row(
            second=round(elapsed),
            **life_figures(interval),
            memory_mib=nodes.memory(),
            disk_mib=nodes.disk(),
            retained=nodes.retained(status["leader"]),
            keys=int(status.get("idempotencyKeys", 0)),
        )
        nodes.require()
    counted = nodes.status()["COMPLETED"]
    report.expect(
        counted == lives, f"{lives} completions were acknowledged, but the cluster counts {counted}"
    )
    judge(report, rate)
    nodes.control("cluster", "check", "--full")


def judge(report: Report, rate: int) -> None:
    third = len(report.rows) // 3
    middle, last = report.rows[-2 * third : -third], report.rows[-third:]
    reached = mean(row["lives_per_s"] for row in middle + last)
    report.expect(reached >= 0.98 * rate, f"reached {reached:.0f} executions/s, expected {rate}")
    for name, limit in MAX_GROWTH.items():
        pairs = zip(medians(middle, name), medians(last, name))
        growth = round(max(after / max(before, 0.1) for before, after in pairs), 2)
        report.figure(f"{name}_growth", growth)
        report.expect(growth <= limit, f"{name} grew by a factor of {growth}; the limit is {limit}")


def medians(rows: list[dict], name: str) -> list[float]:
    """One for each node, or one for the cluster."""
    values = [row[name] if isinstance(row[name], list) else [row[name]] for row in rows]
    return [median(column) for column in zip(*values)]

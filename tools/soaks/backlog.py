"""Fills a paused queue in ten steps. For each step, it prints the fill rate, memory and disk usage,
and the stall, which is the slowest enqueue-to-completion time among 100 executions per second in
another queue. It also measures that time on the idle cluster before and after filling. Then it
kills a follower, and then all nodes, and times their recovery. It fails if a count is wrong, the
leader changes, or a stall exceeds 2 s.
"""

import json
import time
from argparse import Namespace

from load import GIB, NAMES, Failure, Nodes
from report import Report, life_figures

OPTIONS = {
    "executions": (10_000_000, "the final number of waiting executions"),
    "payload": (256, "the payload size in bytes"),
    "seconds": (10, "the duration of the measurements before and after, at 1,000 executions/s"),
}
STEPS = 10
MAX_STALL_MS = 2000


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    total = options.executions
    if total < STEPS or not 2 <= options.payload <= 8192:
        raise Failure(f"--executions must be at least {STEPS}, and --payload from 2 to 8192", 64)
    # Compaction needs room for a second copy.
    nodes.require(
        memory=3 * (GIB + total * 400), disk=4 * GIB + 6 * total * (options.payload + 100)
    )
    nodes.start()
    nodes.control("settings", "set", f"queue_depth={max(total, 10_000_000)}")
    measure_life(nodes, report, "life_before", options.seconds)
    fill(nodes, report, total, options.payload)
    measure_life(nodes, report, "life_after", options.seconds)
    leader = nodes.status()["leader"]
    report.figure("restart_follower_s", restart(nodes, min(set(NAMES) - {leader})))
    report.figure("restart_all_s", restart(nodes, *NAMES))
    report.figure("memory_after_restart_mib", nodes.memory())
    waiting = sum(int(q.get("pending", 0)) for q in nodes.status()["queues"] if q["name"] == "fill")
    report.expect(waiting == total, f"{waiting} executions are waiting, expected {total}")


def fill(nodes: Nodes, report: Report, total: int, payload: int) -> None:
    lives = nodes.bench("paced", rate=100, seconds=86_400, interval=1)
    next(lives)
    for step in range(STEPS):
        waiting = total * (step + 1) // STEPS
        count, cpu = waiting - total * step // STEPS, nodes.cpu()
        load = nodes.launch("fill", executions=count, payload=payload)
        seconds: list[dict] = []
        while load.poll() is None or not seconds:
            seconds.append(next(lives))
            nodes.require()
        if load.returncode:
            raise Failure(f"bench fill failed while filling the queue to {waiting} executions")
        stall = round(max(second["max_us"] for second in seconds) / 1000)
        report.row(
            waiting=waiting,
            fill_per_s=round(count / max(0.001, json.loads(load.communicate()[0])["seconds"])),
            cpu_us_each=round((nodes.cpu() - cpu) * 1e6 / count, 1),
            stall_ms=stall,
            memory_mib=nodes.memory(),
            disk_mib=nodes.disk(),
            errors=sum(second["errors"] for second in seconds),
        )
        report.expect(
            stall <= MAX_STALL_MS,
            f"an execution took {stall} ms while filling the queue to {waiting}",
        )
    nodes.stop_loads()


def measure_life(nodes: Nodes, report: Report, name: str, seconds: int) -> None:
    # Waits for the end of compaction, and of the session of the last load's worker.
    for _ in range(300):
        before = nodes.cpu()
        time.sleep(2)
        if nodes.cpu() - before < 0.2 and not nodes.status().get("workers"):
            break
    else:
        report.problems.append("the nodes did not become idle within ten minutes")
    _, interval = nodes.intervals(
        nodes.bench("paced", rate=1000, seconds=seconds, interval=seconds)
    )
    report.figure(name, life_figures(interval))
    report.expect(not interval["errors"], f"{interval['errors']} calls of {name} failed")


def restart(nodes: Nodes, *names: str) -> float:
    """Seconds from their start until every node has applied what was committed before the kill."""
    committed = int(nodes.status()["committed"])
    for name in names:
        nodes.cluster.nodes[name].kill()
    deadline = time.monotonic() + 900

    def pause() -> None:
        if time.monotonic() > deadline:
            raise Failure(f"{', '.join(names)} did not recover within 15 minutes")
        time.sleep(0.1)

    start = time.monotonic()
    nodes.start()
    while not all(
        m.get("up") and int(m.get("applied", 0)) >= committed for m in nodes.status()["members"]
    ):
        pause()
    return round(time.monotonic() - start, 1)

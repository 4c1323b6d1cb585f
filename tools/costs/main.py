"""Uses callgrind to count instructions and allocations (malloc and related calls) per operation.

Three real nodes receive rounds of 128 calls with 256-byte payloads. Their clock advances with the
rounds, so the counts barely depend on the machine's load. In the output, `cluster` is the sum of
the leader and two followers, `loop` is the event loop's thread, and `other` is all other threads.
Work in the kernel, and RocksDB's flushes, compactions and skip list, are not counted.

Exit status: 0 success, 1 a budget was exceeded or a call failed, 64 usage error, 69 a dependency
is missing.
"""

import argparse
import json
import platform
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NoReturn

import profiles
from nodes import ROOT, ClusterError, Terminated, interrupt_on_signals
from wire import Failure
from works import ROUND, WORKS, Driver

from cluster import ROLES, ClockedCluster

BUDGETS = Path(__file__).with_name("budgets.json")
MEASURES = ("instructions", "allocations")
ROUNDS = 16
# The rounds needed before the nodes treat the load as heavy. Until then, they buffer few changes.
WARM_UP_ROUNDS = {"enqueue": 8, "keyed": 8, "publish": 8, "life": 3}
MAX_EXCESS_PERCENT = 5


def fail(message: str, status: int) -> NoReturn:
    print(f"tools/cost: {message}", file=sys.stderr)
    sys.exit(status)


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        fail(f"{message}; see tools/cost --help", 64)


def parse() -> argparse.Namespace:
    parser = Parser(
        "tools/cost", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    add = parser.add_argument
    add(
        "--work",
        default=",".join(WORKS),
        metavar="LIST",
        help="the workloads (default: %(default)s); keyed is an enqueue with an idempotency key",
    )
    either = parser.add_mutually_exclusive_group().add_argument
    either(
        "--check",
        action="store_true",
        help=f"fail if a count is more than {MAX_EXCESS_PERCENT}%% above tools/costs/budgets.json",
    )
    either("--write", action="store_true", help="save the counts as the new budgets")
    add(
        "--keep",
        action="store_true",
        help="keep the logs, and the profiles for callgrind_annotate",
    )
    add("-o", "--output", choices=("table", "json"), default="table")
    add(
        "--bin",
        type=Path,
        metavar="DIR",
        help="use clusterd and clusterctl from DIR (default: build them)",
    )
    add("--dir", type=Path, help="keep temporary data in DIR (default: $TMPDIR or /tmp)")
    add("--port", type=int, metavar="P", help="use ports P to P+2 (default: free ports)")
    options = parser.parse_args()
    if unknown := set(options.work.split(",")) - set(WORKS):
        parser.error(f"invalid --work '{min(unknown)}': choose from {', '.join(WORKS)}")
    options.work = [work for work in WORKS if work in options.work.split(",")]
    return options


def measure(cluster: ClockedCluster, works: list[str]) -> dict[str, dict]:
    cluster.start()
    driver = Driver(cluster)
    before = cluster.control("status")
    driver.drain()
    results = {}
    for work in works:
        print(f"measuring {work}", file=sys.stderr)
        for _ in range(WARM_UP_ROUNDS[work]):
            driver.round(work)
        cluster.callgrind("instrumentation", "on")
        cluster.callgrind("zero")
        for _ in range(ROUNDS):
            driver.round(work)
        driver.drain()
        cluster.callgrind("dump")
        cluster.callgrind("instrumentation", "off")
        sums = {role: profiles.collect(cluster.folder, role, work) for role in ROLES}
        sums["cluster"] = sums["leader"] + sums["follower"] + sums["follower"]
        for counts in sums.values():
            for name in MEASURES:
                counts[name] = counts[f"loop_{name}"] + counts[f"other_{name}"]
        results[work] = {
            role: {name: round(count / (ROUNDS * ROUND), 2) for name, count in counts.items()}
            for role, counts in sums.items()
        }
    after = cluster.control("status")
    if (after["leader"], after["term"]) != ("leader", before["term"]):
        raise Failure("the leader changed during the run, so the counts are invalid; try again")
    return results


def print_table(results: dict[str, dict]) -> None:
    print(
        f"{'work':9}{'node':9}"
        + "".join(f"{name:>14}{'loop':>11}{'other':>11}" for name in MEASURES)
    )
    for work, roles in results.items():
        for role, counts in roles.items():
            cells = (
                f"{counts.get(part + name, 0):{11 if part else 14},.{digits}f}"
                for digits, name in enumerate(MEASURES)
                for part in ("", "loop_", "other_")
            )
            print(f"{work:9}{role:9}" + "".join(cells))


def check_or_write_budgets(results: dict[str, dict], write: bool) -> None:
    machines = json.loads(BUDGETS.read_text())
    kind = platform.machine()
    update = "tools/cost --write"
    budgets = machines.setdefault(kind, {})
    counts = {
        f"{work} {role} {name}": results[work][role][name]
        for work in results
        for role in ROLES
        for name in MEASURES
    }
    if write:
        budgets.update(counts)
        BUDGETS.write_text(json.dumps(machines, indent=2) + "\n")
        return
    if missing := counts.keys() - budgets.keys():
        fail(f"no budget for {min(missing)} on {kind}: run {update}", 69)
    over = [
        name for name in counts if counts[name] > budgets[name] * (1 + MAX_EXCESS_PERCENT / 100)
    ]
    for name in over:
        print(
            f"FAIL: {name}: {counts[name]:,} exceeds the budget of {budgets[name]:,}",
            file=sys.stderr,
        )
    if over:
        print(
            f"to inspect the profiles, use --keep; to accept the new cost, run {update}",
            file=sys.stderr,
        )
    print(f"{len(counts) - len(over)} passed, {len(over)} failed", file=sys.stderr)
    sys.exit(1 if over else 0)


def main() -> None:
    options = parse()
    if not shutil.which("valgrind"):
        fail("valgrind is missing: run tools/setup --cost", 69)
    if not options.bin:
        build = [str(ROOT / "tools/build"), "clusterd", "clusterctl"]
        options.bin = Path(subprocess.check_output(build, text=True).strip())
    programs = options.bin.resolve()
    for name in ("clusterd", "clusterctl"):
        if not (programs / name).is_file():
            fail(f"{name} not found in {programs}", 69)
    if options.dir:
        options.dir.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="cost.", dir=options.dir)).resolve()
    cluster = ClockedCluster(programs, folder, options.port)
    try:
        results = measure(cluster, options.work)
    finally:
        cluster.stop()
        shutil.rmtree(folder / "data" if options.keep else folder, ignore_errors=True)
        if options.keep:
            print(f"profiles of {ROUNDS * ROUND} operations each are in {folder}", file=sys.stderr)
    if options.output == "json":
        print(json.dumps(results))
    else:
        print_table(results)
    sys.stdout.flush()
    if options.check or options.write:
        check_or_write_budgets(results, options.write)


if __name__ == "__main__":
    interrupt_on_signals()
    try:
        main()
    except Terminated as ending:
        sys.exit(ending.status)
    except (Failure, ClusterError, OSError, subprocess.SubprocessError) as error:
        fail(str(error), 1)

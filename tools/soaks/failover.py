"""Measures for how long writes stop after the leader is killed or paused, for two builds in turns.
The test fails if the mean gap exceeds the baseline's by more than three standard errors. Election
timeouts are random, so use more rounds to resolve a small difference.
"""

import json
import math
import statistics
import subprocess
from argparse import Namespace
from pathlib import Path

from load import Failure, Nodes
from report import Report

PROGRAMS = ("clusterd", "failover")
DIRECTORIES = {"baseline": "compare with the clusterd in DIR"}
OPTIONS = {
    "rounds": (2, "the number of turns that each build gets"),
    "tries": (5, "the number of kills, and of pauses, in each turn"),
}
FAULTS = {
    "kill": "length 1s\nat 0s kill leader\nat 400ms start victim\n",
    "pause": "length 1200ms\nat 0s pause leader\nat 900ms resume victim\n",
}


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    if not (options.baseline / "clusterd").is_file():
        raise Failure(f"clusterd not found in {options.baseline}", 69)
    if options.rounds * options.tries < 2:
        raise Failure("one try is too few for a comparison: raise --tries or --rounds", 64)
    builds = {"baseline": options.baseline.resolve(), "current": nodes.programs}
    for fault, steps in FAULTS.items():
        scenario = nodes.folder / f"{fault}.scenario"
        scenario.write_text(
            f"about {fault} of the leader\ntries {options.tries}\nload enqueue 500/s\n{steps}"
        )
        gaps: dict[str, list[float]] = {build: [] for build in builds}
        errors = 0
        for number in range(options.rounds):
            for build in sorted(builds, reverse=number % 2 == 1):
                result = measure(nodes, scenario, builds[build])
                report.expect(result["passed"], f"{fault}, {build} build: {result['complaints']}")
                gaps[build] += result["gaps_ms"]
                errors += result["client_errors"]
        before, after = map(statistics.mean, gaps.values())
        error = math.sqrt(sum(statistics.variance(each) / len(each) for each in gaps.values()))
        report.row(
            fault=fault,
            baseline_ms=round(before, 1),
            current_ms=round(after, 1),
            ratio=round(after / before, 2),
            standard_error_ms=round(error, 1),
            max_ms=[round(max(each)) for each in gaps.values()],
            errors=errors,
        )
        report.expect(after - before <= 3 * error, f"failover after a {fault} has become slower")


def measure(nodes: Nodes, scenario: Path, programs: Path) -> dict:
    command = [str(nodes.programs / "failover"), "run", str(scenario), "--quiet", "-o", "json"]
    command += ["--bin", str(programs), "--dir", str(nodes.folder / "lab")]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    result = json.loads(done.stdout or "{}")
    if not result.get("gaps_ms"):
        raise Failure(f"failover measured nothing (status {done.returncode}): {done.stdout}")
    return result

"""Runs one group of the Swift tests for tools/test.

Every test belongs to exactly one group, which follows from its target and its tags (Tests/Support/TestKit/Tags.swift).
The last line of the output is "N passed, N failed".
"""

import argparse
import json
import os
import queue
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

SWIFT_TEST = Path(__file__).resolve().parents[1] / "swift-test"

PROCESS_TARGET = "ProcessTests"
# These targets create control groups and inspect the host's processes, so they share one test process.
HOST_TARGETS = {"SandboxTests", "WorkerTests"}
# All tests of these targets count as tagged with `waits`.
WAITING_TARGETS = HOST_TARGETS | {
    f"{module}Tests"
    for module in ("Node", "Services", "Recovery", "Client", "Gateway", "GRPC", "Telemetry")
}
PROCESS_GROUPS = {
    "underLoad": "load",
    "withoutLoad": "commands",
    "failpoints": "failpoints",
    "powerCuts": "power-cuts",
}
GROUPS = ["unit", "unit-io", "processes", *PROCESS_GROUPS.values()]

# The lanes of tools/test use the port ranges below this one (Tests/Support/NetworkTestKit/Ports.swift).
FIRST_PORT_RANGE = 5
WAITING_PROCESSES = 4
# A test that is disabled with this comment, such as a benchmark, is not reported as skipped.
ON_REQUEST = "on request"


@dataclass(frozen=True)
class Test:
    name: str
    """For example, `RaftTests.ScriptTests/runs(_:)`."""
    tags: frozenset[str]

    @property
    def target(self) -> str:
        return self.name.partition(".")[0]

    @property
    def suite(self) -> str:
        """The outermost suite, or the test itself if it has none."""
        return self.name.partition("/")[0]

    @property
    def group(self) -> str:
        if self.target == PROCESS_TARGET:
            return next(
                (group for tag, group in PROCESS_GROUPS.items() if tag in self.tags), "processes"
            )
        return "unit-io" if "waits" in self.tags or self.target in WAITING_TARGETS else "unit"


def read_tests(records: Iterable[dict[str, Any]]) -> list[Test]:
    """Reads the records of Swift Testing's event stream. A test inherits the tags of its suites."""
    tags: dict[str, set[str]] = {}
    names = set()
    for record in records:
        if record["kind"] != "test":
            continue
        test = record["payload"]
        name = re.sub(r"/[^/]+\.swift:\d+:\d+$", "", test["id"])
        tags.setdefault(name, set()).update(
            tag.lstrip(".") for tag in test.get("tags", test.get("_tags", []))
        )
        if test["kind"] == "function":
            names.add(name)
    return [
        Test(name, frozenset(tag for outer in prefixes(name) for tag in tags.get(outer, ())))
        for name in sorted(names)
    ]


def prefixes(name: str) -> list[str]:
    """Returns the names of a test's suites, outermost first, followed by the test's name."""
    parts = name.split("/")
    return ["/".join(parts[: count + 1]) for count in range(len(parts))]


def pattern(chosen: Iterable[Test], everything: Iterable[Test]) -> str:
    """Returns a filter that matches exactly the chosen tests. Names whole suites where possible."""
    chosen = set(chosen)
    mixed = {outer for test in everything if test not in chosen for outer in prefixes(test.name)}
    names = {next(outer for outer in prefixes(test.name) if outer not in mixed) for test in chosen}
    return f"^({'|'.join(map(re.escape, sorted(names)))})(/|$)"


def shards(tests: list[Test], count: int) -> list[list[Test]]:
    """Distributes whole suites over at most `count` shards, after an extra shard for HOST_TARGETS."""
    suites = sorted({test.suite for test in tests if test.target not in HOST_TARGETS})
    indices = {suite: 1 + index % count for index, suite in enumerate(suites)}
    result: list[list[Test]] = [[] for _ in range(count + 1)]
    for test in tests:
        result[indices.get(test.suite, 0)].append(test)
    return [shard for shard in result if shard]


def stale_names(tests: list[Test]) -> list[str]:
    """Returns the targets and groups that this file names, but that have no tests."""
    missing = (WAITING_TARGETS | {PROCESS_TARGET}) - {test.target for test in tests}
    return sorted(missing | (set(GROUPS) - {test.group for test in tests}))


class Runner:
    def __init__(self, command: list[str]) -> None:
        self.command = command
        self.tests = self.list_tests()
        # The reason for each test that was disabled.
        self.disabled: dict[str, str] = {}

    def list_tests(self) -> list[Test]:
        # Swift 6.3 reports tags if this variable is set, and Swift 6.2 in its experimental version 1.
        environment = os.environ | {"SWT_EXPERIMENTAL_EVENT_STREAM_FIELDS_ENABLED": "1"}
        for version in (
            ["--event-stream-version", "6.3"],
            ["--experimental-event-stream-version", "1"],
        ):
            with tempfile.NamedTemporaryFile("r") as stream:
                command = [
                    *self.command,
                    "--list-tests",
                    "--event-stream-output-path",
                    stream.name,
                    *version,
                ]
                result = subprocess.run(
                    command, env=environment, capture_output=True, text=True, check=False
                )
                if result.returncode == 0:
                    return read_tests(map(json.loads, stream))
        sys.exit(f"tools/test: cannot list the Swift tests: {result.stderr.strip()}")

    def run_process(
        self, tests: list[Test], port_range: int | None = None
    ) -> tuple[list[Test], list[Test]]:
        """Runs the tests one after the other. Returns those that failed, and those that have no result.

        A process with its own `port_range` runs in parallel with others, so its output is printed
        only after it exits.
        """
        environment = os.environ | ({"CARILLON_TEST_LANE": str(port_range)} if port_range else {})
        with tempfile.NamedTemporaryFile() as report, tempfile.TemporaryFile() as held:
            command = [*self.command, "--no-parallel", "--xunit-output", report.name]
            command += ["--filter", pattern(tests, self.tests)]
            output = held if port_range else None
            status = subprocess.run(
                command, env=environment, stdout=output, stderr=output, check=False
            ).returncode
            held.seek(0)
            sys.stdout.buffer.write(held.read())
            sys.stdout.buffer.flush()
            try:
                cases = list(ElementTree.parse(report.name).iter("testcase"))
            except ElementTree.ParseError:
                cases = []
        reported = {f"{case.get('classname')}.{case.get('name')}" for case in cases}
        failures = {
            f"{case.get('classname')}.{case.get('name')}"
            for case in cases
            if case.find("failure") is not None
        }
        for case in cases:
            if (reason := case.findtext("skipped")) is not None:
                self.disabled[f"{case.get('classname')}.{case.get('name')}"] = reason
        failed = [test for test in tests if test.name.replace("/", ".") in failures]
        if status != 0 and (not failed or status != 1):
            print(
                f"FAILED a test process exited with status {status}; {repeat(pattern(tests, self.tests))}"
            )
            return [], tests
        missing = [test for test in tests if test.name.replace("/", ".") not in reported]
        for test in missing:
            print(f"FAILED {test.name} did not run")
        return failed, missing

    def run_shards(self, tests: list[Test], processes: int) -> list[tuple[list[Test], list[Test]]]:
        """Runs several serial processes, because one parallel process would misreport test durations."""
        free: queue.SimpleQueue[int] = queue.SimpleQueue()
        for index in range(processes):
            free.put(FIRST_PORT_RANGE + index)

        def run(shard: list[Test]) -> tuple[list[Test], list[Test]]:
            port_range = free.get()
            try:
                return self.run_process(shard, port_range)
            finally:
                free.put(port_range)

        with ThreadPoolExecutor(processes) as pool:
            return list(pool.map(run, shards(tests, 4 * processes)))

    def run_group(self, group: str, tests: list[Test]) -> int:
        """Returns the number of tests that failed."""
        processes = {"unit": len(os.sched_getaffinity(0)), "unit-io": WAITING_PROCESSES}.get(group)
        results = self.run_shards(tests, processes) if processes else [self.run_process(tests)]
        failed = [test for failures, _ in results for test in failures]
        for test in failed:
            print(f"FAILED {test.name}; {repeat(re.escape(test.name))}")
        return len(failed) + sum(len(missing) for _, missing in results)

    def print_summary(self, total: int, failed: int) -> None:
        for name, reason in sorted(self.disabled.items()):
            if reason != ON_REQUEST:
                print(f"tools/test: skipped: {name}: {reason or 'its condition is not met'}")
        print(f"{total - failed - len(self.disabled)} passed, {failed} failed")


def regex(text: str) -> re.Pattern[str]:
    try:
        return re.compile(text)
    except re.error as error:
        raise argparse.ArgumentTypeError(f"invalid regular expression '{text}': {error}") from None


def repeat(expression: str) -> str:
    names = ("CARILLON_SAMPLE", "CARILLON_SEED", "CARILLON_FAILPOINTS")
    variables = "".join(f"{name}={os.environ[name]} " for name in names if name in os.environ)
    return f"to repeat: {variables}tools/test {shlex.quote(expression)}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "group", choices=[*GROUPS, "all"], help="all: every group, for the targets in --targets"
    )
    parser.add_argument("--bin", default=".build/debug", help="the directory of the test program")
    parser.add_argument(
        "--full", action="store_true", help="include the tests that are tagged fullOnly"
    )
    parser.add_argument("--targets", nargs="+", help="run only these targets (default: all)")
    parser.add_argument(
        "--except", dest="omitted", nargs="+", default=[], help="omit these targets"
    )
    parser.add_argument(
        "--filter",
        action="append",
        type=regex,
        help="run only the tests whose names match one of these regular expressions",
    )
    options = parser.parse_args()
    # Ctrl-C must not wait for the shards that are still queued.
    signal.signal(signal.SIGINT, signal.SIG_DFL)

    runner = Runner([str(SWIFT_TEST), "--bin", options.bin])
    built = {test.target for test in runner.tests}
    targets = set(options.targets or built) - set(options.omitted)
    if stale := sorted(targets - built) if options.group == "all" else stale_names(runner.tests):
        sys.exit(
            f"tools/test: found no Swift tests for {', '.join(stale)}. If a target or a tag was renamed, update "
            "tools/steps; otherwise this toolchain does not report tags"
        )
    total = failed = 0
    for group in GROUPS if options.group == "all" else [options.group]:
        tests = [
            test
            for test in runner.tests
            if test.group == group
            and test.target in targets
            and (options.full or "fullOnly" not in test.tags)
            and (not options.filter or any(each.search(test.name) for each in options.filter))
        ]
        if tests:
            total += len(tests)
            failed += runner.run_group(group, tests)
    if not total:
        sys.exit("tools/test: no Swift test matches; tools/test --full --list lists the steps")
    runner.print_summary(total, failed)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())

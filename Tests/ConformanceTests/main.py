"""Tests a worker against the worker protocol, on three nodes that it starts on loopback.

COMMAND starts the worker, and gets the name of a queue as one more argument. The worker must have
the handler `script`, which docs/reference/conformance.md describes.

Exit status: 0 all cases passed, 1 a case failed, 2 the cases could not run.
"""

import argparse
import sys
import textwrap
from pathlib import Path

# PYTHONPATH would also reach the worker.
sys.path.append(str(Path(__file__).resolve().parents[1] / "InteropTests"))

from applications import run_handlers
from cases import CASES, Case
from nodes import BIN, ROOT, ClusterError, Terminated, interrupt_on_signals
from stage import Stage, Worker
from trial import Trial, Violation


def library_commands(programs: Path) -> dict[str, list[str]]:
    workers = ROOT / "Tests/ConformanceTests/workers"
    python = ["env", f"PYTHONPATH={ROOT}/proto/python", f"{ROOT}/.venv/bin/python", "-B"]
    return {
        "python": [*python, f"{workers}/worker.py"],
        "node": ["node", f"{workers}/worker.mjs"],
        "swift": [f"{programs}/scripted-worker"],
    }


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="tools/conformance",
        usage="%(prog)s [OPTION...] (-- COMMAND... | --library NAME... | --handlers)",
        description=__doc__,
        epilog="cases:\n" + "\n".join(f"  {name:17}{one.__doc__}" for name, one in CASES.items()),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("command", nargs="*", help=argparse.SUPPRESS)
    add(
        "--library",
        nargs="+",
        default=[],
        choices=library_commands(BIN),
        help="test our own workers",
    )
    add(
        "--handlers",
        action="store_true",
        help="instead, compare the same handlers in a module, in our libraries and in Django",
    )
    add(
        "--case",
        nargs="+",
        default=list(CASES),
        choices=CASES,
        metavar="NAME",
        help="run only these",
    )
    add(
        "--bin",
        type=Path,
        default=BIN,
        metavar="DIR",
        help="where clusterd is (default .build/debug)",
    )
    add("--keep", type=Path, metavar="DIR", help="keep all logs and data in this new directory")
    options = parser.parse_args()
    if not (options.command or options.library or options.handlers):
        parser.error("give the command that starts your worker, such as: -- ./my-worker")
    options.bin = options.bin.resolve()
    for program in "clusterd", "clusterctl":
        if not (options.bin / program).exists():
            parser.error(f"there is no {program} in {options.bin}: name its directory with --bin")
    return options


def find_problems(case: Case, trials: list[Trial]) -> dict[Trial, str]:
    """Runs a case for all workers, phase by phase."""
    running, problems = {trial: case(trial) for trial in trials}, {}
    while running:
        action = None
        for trial, phases in list(running.items()):
            try:
                action = next(phases)
            except StopIteration:
                del running[trial]
            except (Violation, ClusterError) as error:
                del running[trial]
                problems[trial] = str(error)
        if action:
            action()
    return problems


def run_case(name: str, stage: Stage, workers: list[Worker]) -> int:
    """Prints a verdict for each worker, and returns the number of failures."""
    for worker in workers:
        worker.connect()
    trials = [Trial(worker) for worker in workers]
    problems = find_problems(CASES[name], trials)
    stage.restore()
    for trial in trials:
        label = f"{name} ({trial.worker.name})" if len(workers) > 1 else name
        print(f"{'BROKEN' if trial in problems else 'ok':8}{label}: {CASES[name].__doc__}")
        if trial in problems:
            lines = [problems[trial], *(run.summary() for run in trial.runs)]
            lines += [line[:200] for line in trial.worker.report().splitlines()]
            print(textwrap.indent("\n".join(lines), " " * 10))
            # A new process keeps this failure from affecting the next case.
            trial.worker.kill()
    return len(problems)


def main() -> int:
    options = parse_arguments()
    commands = {name: library_commands(options.bin)[name] for name in options.library}
    if options.command:
        commands["worker"] = options.command
    interrupt_on_signals()
    try:
        if options.keep:
            options.keep.mkdir(parents=True)
        if options.handlers:
            passed, failed = run_handlers(options.bin, options.keep)
        else:
            with Stage(options.bin, options.keep) as stage:
                stage.prepare()
                workers = [Worker(stage, name, command) for name, command in commands.items()]
                failed = sum(run_case(name, stage, workers) for name in options.case)
            passed = len(options.case) * len(workers) - failed
    except (ClusterError, OSError) as error:
        print(f"tools/conformance: {error}", file=sys.stderr)
        return 2
    except Terminated as ending:
        return ending.status
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())

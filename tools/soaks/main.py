"""The runs of tools/soak that are written in Python."""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NoReturn

import backlog
import backup
import failover
import hosts
import level
import replace
import rest_flood
import starved
import workers
from load import Failure, Nodes
from nodes import ROOT, ClusterError, Terminated, interrupt_on_signals
from report import Report

RUNS = {
    "level": level,
    "workers": workers,
    "hosts": hosts,
    "backlog": backlog,
    "starved": starved,
    "failover": failover,
    "flood": rest_flood,
    "replace": replace,
    "backup": backup,
}
PROGRAMS = ("clusterd", "clusterctl", "bench")


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise Failure(f"{message}; see {self.prog} --help", 64)


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"'{text}' is not a positive whole number")
    return int(text)


def parse(name: str, arguments: list[str]) -> argparse.Namespace:
    parser = Parser(f"tools/soak {name}", description=RUNS[name].__doc__)
    parser.epilog = (
        "Exit status: 0 within the limits, 1 a limit was exceeded, 64 usage error, "
        "69 not enough memory or disk space."
    )
    add = parser.add_argument
    for option, (default, text) in RUNS[name].OPTIONS.items():
        add(
            f"--{option}",
            type=positive,
            default=default,
            metavar="N",
            help=f"{text} (default {default})" if default else text,
        )
    for option, text in getattr(RUNS[name], "DIRECTORIES", {}).items():
        add(f"--{option}", type=Path, required=True, metavar="DIR", help=text)
    add("-o", "--output", choices=("table", "json"), default="table")
    add(
        "--bin",
        type=Path,
        metavar="DIR",
        help="use the programs in DIR (default: build them in .build/release)",
    )
    add(
        "--dir",
        type=Path,
        default=tempfile.gettempdir(),
        help="keep temporary data in DIR, which must not be a tmpfs",
    )
    add(
        "--port",
        type=positive,
        metavar="P",
        help="use ports P to P+2, and P+90 to P+92 for metrics (default: free ports)",
    )
    add("--keep", action="store_true", help="keep the data and logs afterwards")
    return parser.parse_args(arguments)


def main(name: str, arguments: list[str]) -> int:
    options = parse(name, arguments)
    needed = getattr(RUNS[name], "PROGRAMS", PROGRAMS)
    if not options.bin:
        subprocess.run([ROOT / "tools/build", *needed], stdout=sys.stderr, check=True)
    programs = (options.bin or ROOT / ".build/release").resolve()
    for program in needed:
        if not (programs / program).is_file():
            raise Failure(f"{program} not found in {programs}", 69)
    options.dir.mkdir(parents=True, exist_ok=True)
    if subprocess.check_output(["stat", "-f", "-c", "%T", options.dir]).strip() in (
        b"tmpfs",
        b"ramfs",
    ):
        raise Failure(
            f"{options.dir} is in memory, where syncs cost nothing: set --dir to a directory on a disk",
            64,
        )
    # The caller's certificates, token and ports are for another cluster.
    for variable in list(os.environ):
        if variable.startswith(("CARILLON_TLS_", "CARILLON_TOKEN", "CARILLON_CONSOLE")):
            del os.environ[variable]
    folder = Path(tempfile.mkdtemp(prefix="soak.", dir=options.dir)).resolve()
    try:
        nodes = Nodes(programs, folder, options.port)
    except ClusterError:
        shutil.rmtree(folder)
        raise
    report = Report(options.output == "json")
    try:
        RUNS[name].run(nodes, report, options)
    except (Failure, ClusterError, OSError, subprocess.SubprocessError) as error:
        report.problems.append(str(error))
        if not report.rows:
            raise
    finally:
        nodes.stop()
        report.expect_no_errors()
        if options.keep:
            print(f"tools/soak: data and logs are in {nodes.folder}", file=sys.stderr)
        elif report.problems and nodes.logs():
            nodes.erase_all_but_logs()
            print(f"tools/soak: logs are in {nodes.folder}", file=sys.stderr)
        else:
            shutil.rmtree(nodes.folder)
    report.finish()
    return 1 if report.problems else 0


if __name__ == "__main__":
    interrupt_on_signals()
    try:
        sys.exit(main(sys.argv[1], sys.argv[2:]))
    except Terminated as ending:
        sys.exit(ending.status)
    except (Failure, ClusterError, OSError, subprocess.SubprocessError) as error:
        print(f"tools/soak: {error}", file=sys.stderr)
        sys.exit(error.status if isinstance(error, Failure) else 1)

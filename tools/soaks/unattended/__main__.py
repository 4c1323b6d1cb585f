"""The options and the timeline of tools/soak unattended."""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from random import Random

from link import spawn
from load import Failure
from main import Parser, positive
from nodes import ROOT, Terminated, interrupt_on_signals
from previous import ADVICE, VARIABLE, previous_release
from report import Report

import unattended

from .accounts import Accounts


def package(source: Path, work: Path) -> Path:
    if source.is_file():
        return source.resolve()
    folder = Path(tempfile.mkdtemp(dir=work))
    # A package must contain failover, which this test never runs and a release's programs lack.
    for name in ("clusterd", "clusterctl", "failover"):
        (folder / name).symlink_to(source.resolve() / name.replace("failover", "clusterctl"))
    flags = ["--out", str(folder), "--bin", str(folder), "--only", "deb", "--compression", "none"]
    return Path(subprocess.check_output([ROOT / "tools/package", *flags], text=True).strip())


def soak(options: argparse.Namespace, folder: Path, report: Report, cleanup: ExitStack) -> None:
    work = Path(tempfile.mkdtemp(dir=folder))
    cleanup.callback(subprocess.call, ["rm", "-rf", "--one-file-system", str(work)])
    old = package(options.old or previous_release(), work)
    new = package(options.bin, work)
    root = os.environ.setdefault("CARILLON_TEST_ROOT", str(ROOT / ".build/bare-root"))
    subprocess.run([ROOT / "Tests/PackageTests/bare-root", root, "systemd"], check=True)
    # The package tests' module reads these variables when it is imported.
    for name, value in {"WORK": work, "DEB": old, "BIN": work, "ALL": "no"}.items():
        os.environ[f"CARILLON_TEST_{name}"] = str(value)
    from . import faults, jobs, machines

    def sample() -> None:
        while True:
            for name, units in machines.UNITS.items():
                for unit in units:
                    site.sample(name, unit)
            time.sleep(7)

    site, random, seconds = machines.Site(folder, cleanup), Random(options.seed), options.seconds
    site.found()
    start = jobs.before_upgrade(site, seconds)
    spawn(sample)
    time.sleep(max(0, start - time.time()))
    faults.inject(site, random, [*faults.CLEAN, *faults.DROPS], start + seconds / 8)
    faults.upgrade(site, new)
    jobs.after_upgrade(site, start + seconds)
    middle = (time.time() + start + seconds) / 2
    faults.inject(site, random, faults.CLEAN * 3 + faults.PARTIAL, middle)
    # No process restarts in the second half, because that would hide a leak.
    faults.inject(site, random, faults.PARTIAL, start + seconds - 60)
    # The last runs and their emails need time to finish.
    time.sleep(max(30, start + seconds + 90 - time.time()))
    report.say(site.admin("clusterctl incident list; clusterctl cluster check --full --timeout 2m"))


def main() -> int:
    parser = Parser("tools/soak unattended", description=unattended.__doc__)
    add = parser.add_argument
    add(
        "--old",
        type=Path,
        help=f"the previous release's programs or package (default: ${VARIABLE})",
    )
    add("--bin", type=Path, help="the directory with the programs to upgrade to, or their package")
    add("--seconds", type=positive, default=7200, help="how long the schedules run (default 7200)")
    add("--seed", type=positive, default=int(time.time()), help="the seed of the faults")
    add("--dir", type=Path, default=tempfile.gettempdir(), help="keep the evidence below DIR")
    add("--evidence", type=Path, help="only repeat the accounting of an earlier run's evidence")
    options, report = parser.parse_args(), Report(False)
    if not (folder := options.evidence):
        if not options.bin or options.seconds < 240:
            parser.error("--bin is required, and --seconds must be at least 240")
        if not options.old and not os.environ.get(VARIABLE):
            parser.error(f"pass --old, or {ADVICE}")
        options.dir.mkdir(parents=True, exist_ok=True)
        folder = Path(tempfile.mkdtemp(prefix="soak.", dir=options.dir)).resolve()
        report.say(f"seed {options.seed}; the evidence and the logs are kept in {folder}")
        try:
            with ExitStack() as cleanup:
                soak(options, folder, report, cleanup)
        except (AssertionError, OSError, subprocess.SubprocessError) as error:
            raise Failure(f"the run could not finish: {error}") from error
    Accounts(folder, report).check()
    report.finish()
    return 1 if report.problems else 0


interrupt_on_signals()
try:
    sys.exit(main())
except Terminated as ending:
    sys.exit(ending.status)
except Failure as failure:
    print(f"tools/soak: {failure}", file=sys.stderr)
    sys.exit(failure.status)

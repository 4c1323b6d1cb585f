"""Opens the archives of earlier releases with a build, and checks their data.

Prints unittest's results for each archive. The exit status is 0 if all checks passed, 1 if one
failed, 64 after a usage error, and 69 if a program is missing.
"""

import argparse
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

from catalog import PORTS, Kit, all_kits
from launcher import Launcher, fail
from nodes import ROOT, Terminated, interrupt_on_signals

# The parts spend much of their time waiting for leases and schedules.
DEFAULT_JOBS = min(2 * len(os.sched_getaffinity(0)), 12)


def check(programs: Path, archives: list[tuple[Kit, str]], jobs: int = DEFAULT_JOBS) -> bool:
    began, failed = time.monotonic(), []
    names = {archive for _, archive in archives}
    if unknown := names - PORTS.keys():
        fail(f"no part checks the archive '{min(unknown)}': add it to catalog.py", os.EX_USAGE)
    # The order of PORTS begins with the slowest archives.
    archives = sorted(archives, key=lambda one: list(PORTS).index(one[1]))
    with ThreadPoolExecutor(jobs) as pool, Launcher(programs, names) as launcher:
        running = {
            pool.submit(launcher.run, kit, archive, "check"): f"{kit.version}/{archive}"
            for kit, archive in archives
        }
        for future in as_completed(running):
            has_passed, output = future.result()
            print(f"== {running[future]}\n{output}", flush=True)
            if not has_passed:
                failed.append(running[future])
    summary = f"{len(archives) - len(failed)} of {len(archives)} archives passed"
    print(f"{summary} in {time.monotonic() - began:.0f} s", *sorted(failed), sep="\n  failed: ")
    return not failed


def select(word: str) -> list[tuple[Kit, str]]:
    found = [
        (kit, archive)
        for kit in all_kits()
        for archive in kit.archives
        for name in (kit.version, kit.folder.name)
        if word in (name, archive, f"{name}/{archive}")
    ]
    if not found:
        versions = ", ".join(kit.version for kit in all_kits())
        fail(f"unknown kit or archive '{word}': the kits are {versions}", os.EX_USAGE)
    return found


def main() -> int:
    parser = argparse.ArgumentParser("Tests/ReleaseTests/run", description=__doc__)
    add = parser.add_argument
    add("--bin", type=Path, default=ROOT / ".build/debug", help="the directory with the programs")
    add("--jobs", type=int, default=DEFAULT_JOBS, help="the number of archives to check at once")
    add("kits", nargs="*", metavar="KIT", help="such as 0.5.0, flows or 0.5.0/flows (default: all)")
    options = parser.parse_args()
    words = options.kits or [kit.version for kit in all_kits()]
    archives = list(dict.fromkeys(one for word in words for one in select(word)))
    return 0 if check(options.bin, archives, max(1, options.jobs)) else 1


if __name__ == "__main__":
    interrupt_on_signals()
    try:
        sys.exit(main())
    except Terminated as ending:
        sys.exit(ending.status)

"""Writes the kit of a release: data that its programs have stored, and what they returned for it.

Build the programs from the current commit, and run this as root. The kit is created only if the
same programs pass its checks. The exit status is 0 after success, 1 if a part failed, 64 after a
usage error, and 69 if something is missing.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from catalog import CLUSTER_ARCHIVES, FOLDER, PORTS, Kit
from check_kits import check
from launcher import Launcher, fail
from nodes import ROOT, Terminated, interrupt_on_signals

# Nodes and workers store the machine's name and boot ID, so they get neutral ones.
HIDE_MACHINE = """
hostname kit
echo 00000000-0000-4000-8000-000000000000 >boot_id
chmod 444 boot_id
mount --bind boot_id /proc/sys/kernel/random/boot_id
exec "$@"
"""


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", "-C", ROOT, *arguments], text=True).strip()


def write(programs: Path, kit: Kit) -> None:
    hidden = "unshare", "--uts", "--mount", "sh", "-ec", HIDE_MACHINE, "sh"
    with Launcher(programs, set(PORTS)) as launcher:
        if not launcher.has_namespaces:
            fail("cannot create namespaces: run this as root", os.EX_UNAVAILABLE)
        version = subprocess.check_output([programs / "clusterd", "--version"], text=True).strip()
        (kit.folder / "data").mkdir(parents=True)
        (kit.folder / "release").write_text(
            f"version {version}\ncommit {git('rev-parse', 'HEAD')}\n"
        )
        for archive in PORTS:
            if archive not in CLUSTER_ARCHIVES[1:]:
                print(f"== writing {archive}", flush=True)
                has_succeeded, output = launcher.run(kit, archive, "write", *hidden)
                if not has_succeeded:
                    fail(f"{output}cannot write '{archive}', so no kit was created", 1)


def main() -> None:
    parser = argparse.ArgumentParser("tools/release-kit", description=__doc__)
    add = parser.add_argument
    add("bin", type=Path, metavar="BIN_DIR", help="the directory with the release's programs")
    add("--out", type=Path, help="the kit's new directory (default: Tests/ReleaseTests/COMMIT)")
    options = parser.parse_args()
    target = options.out or FOLDER / git("rev-parse", "--short=7", "HEAD")
    if target.exists():
        fail(f"{target} already exists, and a kit is never replaced", os.EX_USAGE)
    if not options.out and git("status", "--porcelain", "--untracked-files=no"):
        fail(
            "there are uncommitted changes: commit them, because a kit names its commit",
            os.EX_USAGE,
        )
    with tempfile.TemporaryDirectory() as folder:
        kit = Kit(Path(folder, "kit"))
        write(options.bin.resolve(), kit)
        if not check(options.bin, [(kit, archive) for archive in kit.archives]):
            fail("the programs fail the checks of their own data, so no kit was created", 1)
        shutil.move(kit.folder, target)
    print(f"created {target}")


if __name__ == "__main__":
    interrupt_on_signals()
    try:
        main()
    except Terminated as ending:
        sys.exit(ending.status)

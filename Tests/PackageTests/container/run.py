"""Tests the container recipe, the compose file and the Kubernetes manifests.

With a package, it builds the image with buildah and starts clusters from it. That needs root.
Everything runs in namespaces and a tmpfs of its own, which end with this program.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import engine


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--deb", type=Path, help="the package; without it, no container is started")
    parser.add_argument("--root", type=Path, help="the base, from Tests/PackageTests/bare-root")
    parser.add_argument("--all", action="store_true", help="also the tests that take minutes")
    parser.add_argument("-k", metavar="WORD", action="append", help="only tests with this word")
    parser.add_argument("--inside", type=Path, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if bool(options.deb) != bool(options.root):
        parser.error("--deb and --root go together")

    if options.deb and not options.inside:
        if os.geteuid() != 0:
            sys.exit("run.py: containers need root")
        for tool in ("buildah", "ip"):
            if not shutil.which(tool):
                sys.exit(f"run.py: {tool} is missing: tools/setup --tests installs it")
        with tempfile.TemporaryDirectory() as work:
            apart = "unshare --mount --pid --fork --kill-child --mount-proc".split()
            return subprocess.call([*apart, sys.executable, *sys.argv, "--inside", work])

    engine.runs_all = options.all
    if options.inside:
        engine.prepare(options.inside, options.deb, options.root)
    loader = unittest.TestLoader()
    loader.testNamePatterns = options.k and [f"*{word}*" for word in options.k]
    tests = loader.discover(str(Path(__file__).parent), "test_container*.py")
    return 0 if unittest.TextTestRunner(verbosity=2).run(tests).wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())

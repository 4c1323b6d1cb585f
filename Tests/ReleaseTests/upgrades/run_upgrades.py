"""Upgrades clusters of the previous release to a build, node by node, while they work.

CARILLON_PREVIOUS_RELEASE names the directory with that release's clusterd and clusterctl, which may
be compressed, as in clusterd.xz. Without that variable, the upgrade is left out.
"""

import argparse
import os
import sys
import unittest
from pathlib import Path


def main() -> int:
    parser = argparse.ArgumentParser("Tests/ReleaseTests/upgrade", description=__doc__)
    add = parser.add_argument
    add("--bin", type=Path, help="the directory with the new programs (default: .build/debug)")
    add("--full", action="store_true", help="send eight times as much work between the steps")
    add("--seed", type=int, default=1, help="selects the order of the work (default: 1)")
    add("tests", nargs="*", metavar="TEST", help="a module such as test_flows (default: all)")
    options = parser.parse_args()
    if options.bin:
        os.environ["CARILLON_BIN"] = str(options.bin)
    os.environ["CARILLON_TEST_ROUNDS"] = "8" if options.full else "1"
    os.environ["CARILLON_TEST_SEED"] = str(options.seed)
    # Between calls, grpcio would otherwise notice a new or closed connection only every five seconds.
    os.environ["GRPC_CLIENT_CHANNEL_BACKUP_POLL_INTERVAL_MS"] = "100"
    # The module `nodes` reads CARILLON_BIN when it is imported.
    from nodes import Terminated, interrupt_on_signals
    from previous import ADVICE, previous_release

    try:
        previous_release()
    except unittest.SkipTest:
        print(f"The upgrade was left out. To test it, {ADVICE}.")
        return 0
    except FileNotFoundError as error:
        print(error, file=sys.stderr)
        return os.EX_UNAVAILABLE
    loader = unittest.defaultTestLoader
    if options.tests:
        tests = loader.loadTestsFromNames(options.tests)
    else:
        tests = loader.discover(str(Path(__file__).parent))
    interrupt_on_signals()
    try:
        return int(not unittest.TextTestRunner(sys.stdout, verbosity=2).run(tests).wasSuccessful())
    except Terminated as ending:
        return ending.status


if __name__ == "__main__":
    sys.exit(main())

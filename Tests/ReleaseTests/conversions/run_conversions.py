"""Runs random workloads on the programs of earlier releases, and opens their data with a build.

CARILLON_OLD_RELEASES names a directory that has COMMIT/bin for each kit in Tests/ReleaseTests, with
that release's clusterd and clusterctl. They may be compressed, as in clusterd.xz.
"""

import argparse
import os
import sys
import tempfile
import unittest
from pathlib import Path


def main() -> int:
    parser = argparse.ArgumentParser("Tests/ReleaseTests/conversion", description=__doc__)
    add = parser.add_argument
    add("--bin", type=Path, help="the directory with the new programs (default: .build/debug)")
    add("--full", action="store_true", help="run every case of a test, and not only one")
    add("--seed", type=int, default=1, help="selects the cases and their workloads (default: 1)")
    add("--case", default="", help="run the cases whose names contain this text, such as 0.3.0")
    add("tests", nargs="*", metavar="TEST", help="a module such as test_workloads (default: all)")
    options = parser.parse_args()
    if options.bin:
        os.environ["CARILLON_BIN"] = str(options.bin)
    # Between calls, grpcio would otherwise notice a new or closed connection only every five seconds.
    os.environ["GRPC_CLIENT_CHANNEL_BACKUP_POLL_INTERVAL_MS"] = "100"
    # These modules read the variables when they are imported.
    from descriptors import compile_api
    from nodes import Terminated, interrupt_on_signals
    from releases import RELEASES

    try:
        for release in RELEASES:
            release.programs()
    except FileNotFoundError as error:
        print(error, file=sys.stderr)
        return os.EX_UNAVAILABLE
    with tempfile.TemporaryDirectory() as folder:
        os.environ["CARILLON_TEST_SCHEMA"] = str(compile_api(Path(folder)))
        from suite import Conversion

        Conversion.seed, Conversion.is_full = options.seed, options.full
        Conversion.wanted = options.case
        loader = unittest.defaultTestLoader
        if options.tests:
            tests = loader.loadTestsFromNames(options.tests)
        else:
            tests = loader.discover(str(Path(__file__).parent))
        interrupt_on_signals()
        try:
            result = unittest.TextTestRunner(sys.stdout, verbosity=2).run(tests)
        except Terminated as ending:
            return ending.status
        return int(not result.wasSuccessful())


if __name__ == "__main__":
    sys.exit(main())

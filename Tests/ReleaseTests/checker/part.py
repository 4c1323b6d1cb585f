"""The process of one archive: `python -m part check|write KIT_DIR ARCHIVE`, in an empty directory."""

import runpy
import sys
import unittest

import verdict
from catalog import CLUSTER_ARCHIVES
from kit import ARCHIVE, IS_WRITING, KIT, cluster, nodes
from nodes import Terminated, interrupt_on_signals


def run_script() -> None:
    name = ARCHIVE
    if ARCHIVE in CLUSTER_ARCHIVES:
        name = "cluster_writer" if IS_WRITING else "cluster"
    runpy.run_module("parts." + name)


class Checks(unittest.TestSuite):
    """The checks run while the script defines them, because each builds on the ones before it."""

    def run(self, result: unittest.TestResult, debug: bool = False) -> unittest.TestResult:
        verdict.begin(f"release_{'_'.join(map(str, KIT.numbers))}.{ARCHIVE}", result)
        errors = []
        try:
            run_script()
        except Exception as error:
            errors.append(error)

        @verdict.check("the nodes have served all checks")
        def _() -> None:
            if errors:
                raise errors[0]
            assert all(node.is_running() for node in nodes), "a node has exited"

        return result


def main() -> int:
    if IS_WRITING:
        try:
            run_script()
        except Exception:
            print(cluster.report())
            raise
        return 0
    if unittest.TextTestRunner(sys.stdout, verbosity=2).run(Checks()).wasSuccessful():
        return 0
    print(cluster.report())
    return 1


interrupt_on_signals()
try:
    with cluster:
        sys.exit(main())
except Terminated as ending:
    sys.exit(ending.status)

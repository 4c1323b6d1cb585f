"""`python -m unittest -v` for `run`: it also lists the slowest tests, and cleans up on a signal."""

import os
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from typing import Any

import nodes
from samples import SAMPLE

SLOWEST = 10
CLEANUP_SECONDS = 20


class Result(unittest.TextTestResult):
    running: unittest.TestCase | None = None

    def startTestRun(self) -> None:
        super().startTestRun()
        self.durations_by_id: dict[str, float] = {}
        self.last_end = time.monotonic()

    def startTest(self, test: unittest.TestCase) -> None:
        super().startTest(test)
        Result.running = test

    def stopTest(self, test: unittest.TestCase) -> None:
        super().stopTest(test)
        # Counted from the previous test, so that the setup of a class or module appears too.
        now = time.monotonic()
        self.durations_by_id[test.id()], self.last_end = now - self.last_end, now

    def printErrors(self) -> None:
        super().printErrors()
        if not self.wasSuccessful():
            for cluster in nodes.open_clusters:
                print(cluster.report(), file=sys.stderr)
        slowest = sorted(self.durations_by_id.items(), key=lambda item: -item[1])[:SLOWEST]
        print("The slowest tests, including the setup before them:", file=sys.stderr)
        for name, seconds in slowest:
            print(f"{seconds:7.1f} s  {name}", file=sys.stderr)


class Runner(unittest.TextTestRunner):
    # The stubs of unittest describe this attribute with a private type of stream.
    resultclass: Any = Result


def generate_stubs(folder: str) -> None:
    """Compiles the API for stock grpcio, for this process and the programs that tests start."""
    root = nodes.ROOT / "proto"
    command = [sys.executable, "-m", "grpc_tools.protoc", f"-I{root}"]
    command += [f"--python_out={folder}", f"--grpc_python_out={folder}"]
    subprocess.run([*command, *sorted(root.glob("carillon/v1/**/*.proto"))], check=True)
    sys.path.insert(0, folder)
    os.environ["PYTHONPATH"] = f"{folder}:{os.environ['PYTHONPATH']}"


def clean_up(status: int) -> None:
    """After an interrupt, unittest runs no cleanup, and a test's thread could prevent the exit."""
    nodes.close_all()
    watchdog = threading.Timer(CLEANUP_SECONDS, os._exit, [status])
    watchdog.daemon = True
    watchdog.start()
    if Result.running:
        Result.running.doCleanups()
        Result.running.doClassCleanups()


def main(suite: str, tests: list[str]) -> None:
    nodes.interrupt_on_signals()
    if SAMPLE is not None:
        # A new node fills three log segments with zeros, which are 192 MiB at the default size.
        nodes.Node.default_environment = {"CARILLON_DISK_SEGMENT": str(9 << 20)}
    with tempfile.TemporaryDirectory() as stubs, tempfile.TemporaryDirectory() as home:
        # Programs that inherit this environment must neither use nor change the user's logins.
        os.environ.update(nodes.INSECURE, HOME=home)
        try:
            if suite in ("grpc", "teams", "enrolment", "backups"):
                generate_stubs(stubs)
            unittest.main(module=None, argv=["run", *tests, "-v"], testRunner=Runner)
        except nodes.Terminated as ending:
            print("\nrun: interrupted", file=sys.stderr)
            clean_up(ending.status)
            sys.exit(ending.status)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])

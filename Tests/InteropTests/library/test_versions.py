"""The library with the oldest grpcio and protobuf that it allows, and with the newest."""

import os
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path

from library_case import run
from nodes import ROOT

PROJECT = tomllib.loads((ROOT / "proto/python/pyproject.toml").read_text())["project"]


class Versions(unittest.TestCase):
    def check(self, *pins):
        with tempfile.TemporaryDirectory() as folder:
            run(sys.executable, "-m", "venv", folder)
            run(f"{folder}/bin/pip", "install", ROOT / "proto/python", *pins)
            # Without proto/python, so that the tests import the installed library.
            here = Path(__file__).resolve().parent
            env = os.environ | {"PYTHONPATH": f"{here}:{here.parent}"}
            run(
                f"{folder}/bin/python",
                "-m",
                "unittest",
                "test_client",
                "test_worker",
                "test_faults",
                "test_programs",
                "test_consumers",
                env=env,
            )

    def test_oldest(self):
        self.check(*(one.replace(">=", "==") for one in PROJECT["dependencies"]))

    def test_newest(self):
        self.check()

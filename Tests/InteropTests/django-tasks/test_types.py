import sys
import unittest

from library_case import run
from nodes import ROOT


class Types(unittest.TestCase):
    def test_the_backend_passes_mypy(self):
        flags = "--strict", "--cache-dir", f"{sys.prefix}/mypy-cache", "carillon/django"
        run(sys.executable, "-m", "mypy", *flags, cwd=ROOT / "proto/python", env={})

"""Finds the programs of earlier releases."""

import os
import subprocess
import unittest
from pathlib import Path

from nodes import ROOT


def old_clusterd(kit: str) -> Path:
    """Returns the clusterd of a kit's release. Skips the test if that program is missing."""
    done = subprocess.run([ROOT / "tools/kits", "--programs", kit], capture_output=True, text=True)
    if done.returncode == os.EX_UNAVAILABLE:
        raise unittest.SkipTest(done.stderr.strip())
    assert done.returncode == 0, done.stderr
    return Path(done.stdout.strip()) / "clusterd"

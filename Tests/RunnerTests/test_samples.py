"""Tests how long Python tests select their cases."""

import os
import re
import runpy
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

INTEROP = Path(__file__).resolve().parents[1] / "InteropTests"
SAMPLES = runpy.run_path(INTEROP / "samples.py")
one_in, share = SAMPLES["one_in"], SAMPLES["share"]


class Samples(unittest.TestCase):
    def test_a_full_run_has_every_case(self):
        self.assertEqual(one_in(3, "abcd", None), list("abcd"))

    def test_consecutive_samples_are_small_and_cover_every_case(self):
        for count in range(1, 10):
            samples = [one_in(3, range(count), sample) for sample in (7, 8, 9)]
            self.assertEqual(set().union(*samples), set(range(count)))
            self.assertTrue(all(1 <= len(cases) <= (count + 2) // 3 for cases in samples))

    def test_turns_are_balanced_and_have_every_module_once(self):
        sizes = {"a": 6, "b": 3, "c": 3, "d": 2, "e": 2, "f": 2}
        for turns in range(1, 9):
            groups = [share(turns, sizes, 7 + sample) for sample in range(min(turns, len(sizes)))]
            self.assertCountEqual([name for group in groups for name in group], sizes)
            self.assertTrue(all(groups))
        totals = [sum(sizes[name] for name in share(3, sizes, sample)) for sample in range(3)]
        self.assertLessEqual(max(totals) - min(totals), 2)
        self.assertEqual(share(3, sizes, None), set(sizes))

    def test_the_runner_takes_turns_but_always_reports_a_broken_module(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in "ab":
            (folder / f"test_{name}.py").write_text(
                "import unittest\nclass A(unittest.TestCase):\n    def test(self): pass\n"
            )
        (folder / "test_broken.py").write_text("import missing_module\n")
        for sample, expected in enumerate(["test_a", "test_b"]):
            variables = {"CARILLON_SAMPLE": str(sample), "CARILLON_TURNS": "2"}
            result = subprocess.run(
                [sys.executable, "-B", "-m", "runner", "suite", "discover", "-s", folder],
                env=os.environ | variables | {"PYTHONPATH": str(INTEROP)},
                capture_output=True,
                text=True,
            )
            self.assertEqual(re.findall(r"\((\w+)\.A\.test\) \.\.\. ok", result.stderr), [expected])
            self.assertIn("missing_module", result.stderr)
            self.assertEqual(result.returncode, 1)

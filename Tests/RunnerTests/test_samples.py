"""Tests how long Python tests select their cases."""

import runpy
import unittest
from pathlib import Path

one_in = runpy.run_path(Path(__file__).parents[1] / "InteropTests/samples.py")["one_in"]


class Samples(unittest.TestCase):
    def test_a_full_run_has_every_case(self):
        self.assertEqual(one_in(3, "abcd", None), list("abcd"))

    def test_consecutive_samples_are_small_and_cover_every_case(self):
        for count in range(1, 10):
            samples = [one_in(3, range(count), sample) for sample in (7, 8, 9)]
            self.assertEqual(set().union(*samples), set(range(count)))
            self.assertTrue(all(1 <= len(cases) <= (count + 2) // 3 for cases in samples))

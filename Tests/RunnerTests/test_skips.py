"""Tests how tools/test reports tests that cannot run."""

import re

from checkout import Checkout

PYTHON_TESTS = '''
import unittest

class A(unittest.TestCase):
    def test_passes(self): pass
    @unittest.skip("--all")
    def test_on_request(self): pass
    @unittest.skip("needs root")
    def test_plain(self): pass
    def test_prints(self):
        """A description."""
        print("output", flush=True)
        self.skipTest("needs the host's cron")

class B(unittest.TestCase):
    def test_upgrade(self): self.skipTest("CARILLON_PREVIOUS_RELEASE has no programs")
'''


class Skips(Checkout):
    def run_cases(self, name, option="", status=0, **variables):
        self.write("cases.py", PYTHON_TESTS)
        self.define(f"step_rest() {{ real_tests python3 -m unittest -v cases.{name}; }}")
        return self.run_command(f"tools/test {option} rest", status, **variables)

    def test_skipped_python_tests_are_listed_and_do_not_pass(self):
        output = self.run_cases("A")
        self.assertEqual(output.splitlines()[-1], "1 passed, 0 failed, 2 skipped")
        self.assertRegex(output, r"\nrest +\d+ +\d+ +1 +0 +2 +\d+\n")
        self.assertEqual(
            re.findall(r"^skipped in rest: (.*)", output, re.M),
            ["cases.A.test_plain: needs root", "cases.A.test_prints: needs the host's cron"],
        )

    def test_a_skip_fails_in_ci(self):
        self.run_cases("A", "--ci", 1)
        self.run_cases("A", "--full", 0)
        self.run_cases("A", "--full", 1, CARILLON_NO_SKIPS="yes")

    def test_an_upgrade_test_may_be_left_out_only_without_the_variable(self):
        self.assertIn("The upgrade tests were left out", self.run_cases("B", "--ci"))
        self.run_cases("B", "--ci", 1, CARILLON_PREVIOUS_RELEASE="/previous")

    def test_asking_only_for_the_upgrade_needs_the_variable(self):
        self.assertIn("set CARILLON_PREVIOUS_RELEASE", self.run_command("tools/test upgrade", 69))

    def test_steps_that_need_root_are_skipped_without_it(self):
        self.define("is_root() { false; }")
        output = self.run_command("tools/test launchers package hosts story engines shipped")
        self.assertEqual(output.splitlines()[-1], "0 passed, 0 failed, 6 skipped")

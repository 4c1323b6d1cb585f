"""Tests tools/steps/swift_tests.py against a real Swift Testing program."""

import contextlib
import io
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "tools/steps"))

import swift_tests  # noqa: E402


class SwiftTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        program = cls.enterClassContext(tempfile.TemporaryDirectory()) + "/Fixture"
        subprocess.run(
            ["swiftc", "-parse-as-library", HERE / "Fixture.swift", "-o", program], check=True
        )
        cls.runner = swift_tests.Runner([program])

    def run_tests(self, *functions):
        """Returns the number of failures, and the output."""
        tests = [t for t in self.runner.tests if re.findall(r"(\w+)\(", t.name)[0] in functions]
        self.assertEqual(len(tests), len(functions))
        output = io.TextIOWrapper(io.BytesIO(), write_through=True)
        with (
            tempfile.TemporaryDirectory() as folder,
            contextlib.chdir(folder),
            contextlib.redirect_stdout(output),
        ):
            self.runner.disabled.clear()
            failed = self.runner.run_group("unit", tests)
            self.runner.print_summary(len(tests), failed)
        return failed, output.buffer.getvalue().decode()

    def test_a_test_inherits_the_tags_of_its_suites(self):
        waiting = [test.name for test in self.runner.tests if test.group == "unit-io"]
        self.assertEqual(waiting, ["Fixture.Outer/Inner/inheritsTheTag()"])

    def test_only_the_chosen_tests_run(self):
        failed, output = self.run_tests("passes", "isDisabled", "inheritsTheTag")
        self.assertEqual(failed, 0)
        self.assertCountEqual(
            re.findall(r"Test (\w+)\(\) started", output), ["passes", "inheritsTheTag"]
        )

    def test_disabled_tests_are_skipped_unless_they_run_on_request(self):
        _, output = self.run_tests("passes", "isDisabled", "needsRoot", "measures")
        self.assertEqual(
            re.findall(r"^tools/test: skipped: Fixture\.(.*)", output, re.M),
            ["Plain.isDisabled(): its condition is not met", "Privileged.needsRoot(): needs root"],
        )
        self.assertEqual(output.splitlines()[-1], "1 passed, 0 failed")

    def test_only_timing_sensitive_tests_are_retried(self):
        failed, output = self.run_tests("failsOnce", "isSlowOnce", "isAlwaysSlow")
        self.assertEqual(failed, 2)
        self.assertEqual(re.findall(r"retrying: .*/(\w+)", output), ["isAlwaysSlow", "isSlowOnce"])
        self.assertEqual(re.findall(r"passed only when retried: .*/(\w+)", output), ["isSlowOnce"])
        self.assertIn("FAILED Fixture.Plain/failsOnce(); to repeat: ", output)

    def test_a_crash_is_a_failure_and_is_not_retried(self):
        failed, output = self.run_tests("crashesOnce")
        self.assertEqual(failed, 1)
        self.assertNotIn("retrying", output)

    def test_shards_hold_every_test_once(self):
        tests = [*self.runner.tests, swift_tests.Test("SandboxTests.Suite/test()", frozenset())]
        for count in (1, 2, 16):
            shards = swift_tests.shards(tests, count)
            self.assertCountEqual([test for shard in shards for test in shard], tests)

    def test_a_target_or_group_without_tests_is_noticed(self):
        stale = swift_tests.stale_names(self.runner.tests)
        self.assertLessEqual({"NodeTests", "load"}, set(stale))
        self.assertNotIn("unit-io", stale)

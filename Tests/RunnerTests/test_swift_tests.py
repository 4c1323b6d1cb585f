"""Tests tools/steps/swift_tests.py against a real Swift Testing program."""

import contextlib
import io
import re
import shlex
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
        cls.bin = cls.enterClassContext(tempfile.TemporaryDirectory())
        program = f"{cls.bin}/carillonPackageTests.xctest"
        source = HERE / "Fixture.swift"
        subprocess.run(
            ["swiftc", "-parse-as-library", "-module-name", "Fixture", source, "-o", program],
            check=True,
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

    def test_a_failed_test_is_not_retried(self):
        failed, output = self.run_tests("failsOnce", "failsWithAnArgument", "passes")
        self.assertEqual(failed, 2)
        self.assertIn("FAILED Fixture.Plain/failsOnce(); to repeat: ", output)

    def test_a_crash_is_a_failure(self):
        self.assertEqual(self.run_tests("crashes")[0], 1)

    def test_filters_choose_tests_and_a_failure_can_be_repeated(self):
        def run(*expressions):
            filters = [f"--filter={each}" for each in expressions]
            return subprocess.run(
                [sys.executable, "-B", swift_tests.__file__, "all", "--bin", self.bin, *filters],
                capture_output=True,
                text=True,
            )

        self.assertIn("\n3 passed, 0 failed\n", run("Plain/passes", "inherits").stdout)
        command = re.search("to repeat: .*tools/test (.*)", run("Argument|passes").stdout)[1]
        self.assertIn("\n0 passed, 1 failed\n", run(*shlex.split(command)).stdout)
        for expression, message in ("nothing", "no Swift test matches"), ("(", "invalid regular"):
            result = run(expression)
            self.assertNotEqual(result.returncode, 0)
            self.assertIn(message, result.stderr)

    def test_shards_hold_every_test_once(self):
        tests = [*self.runner.tests, swift_tests.Test("SandboxTests.Suite/test()", frozenset())]
        for count in (1, 2, 16):
            shards = swift_tests.shards(tests, count)
            self.assertCountEqual([test for shard in shards for test in shard], tests)

    def test_a_target_or_group_without_tests_is_noticed(self):
        stale = swift_tests.stale_names(self.runner.tests)
        self.assertLessEqual({"NodeTests", "load"}, set(stale))
        self.assertNotIn("unit-io", stale)

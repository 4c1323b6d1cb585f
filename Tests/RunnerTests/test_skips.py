"""Tests how tools/test reports tests that cannot run, and how it gets the programs of earlier releases."""

import lzma
import re

from test_selection import Clone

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
'''
BUILD = 'mkdir -p .build/release; cp source ".build/release/$1"'


class Skips(Clone):
    def setUp(self):
        super().setUp()
        self.write("tools/steps/steps.sh", "step_build() { :; }\n")
        self.script("Tests/ReleaseTests/one/check", "echo 5 passed, 0 failed")
        self.script("Tests/ReleaseTests/one/rolling", '"$OLD/clusterd"')

    def script(self, name, body):
        (self.root / name).unlink(missing_ok=True)
        self.write(name, f"#!/bin/sh\n{body}\n").chmod(0o755)

    def run_step(self, name, status, last):
        result = self.run_command("tools/test", "--no-setup", "--step", name)
        self.assertEqual((result.returncode, result.stdout.splitlines()[-1]), (status, last))
        return result.stdout

    def pack_programs(self, data):
        for name in "clusterd", "clusterctl":
            self.write(f"../shared/released/one/bin/{name}.xz").write_bytes(data)

    def test_skipped_python_tests_are_listed_and_do_not_pass(self):
        self.write("cases.py", PYTHON_TESTS)
        self.write("tools/steps/steps.sh", "step_rest() { tests python3 -m unittest -v cases; }\n")
        output = self.run_step("rest", 0, "1 passed, 0 failed, 2 skipped")
        self.assertRegex(output, r"\nrest +\d+ +\d+ +1 +0 +2 +\d+\n")
        self.assertEqual(
            re.findall(r"^skipped in rest: (.*)", output, re.M),
            ["cases.A.test_plain: needs root", "cases.A.test_prints: needs the host's cron"],
        )

    def test_no_skips_holds_for_every_way_to_select_tests(self):
        self.script("tools/swift-test", """echo '➜ Test a() skipped: "'"$4"'"'""")
        self.write("tools/steps/steps.sh", "step_rest() { skip why; }\n")
        for arguments, status in (
            (["--filter", "on request", "--no-skips"], 0),
            (["--filter", "needs root", "--no-skips"], 1),
            (["--step", "languages", "--short", "--no-skips"], 64),
            (["--step", "rest", "--record", "record"], 0),
            (["--step", "rest", "--record", "record", "--no-skips"], 1),
        ):
            result = self.run_command("tools/test", "--no-setup", "--no-check", *arguments)
            self.assertEqual(result.returncode, status, arguments)

    def test_steps_that_need_root_are_skipped_without_it(self):
        self.script("path/id", "echo 1000")
        self.write("tools/steps/steps.sh", "PATH=$PWD/path:$PATH\n")
        for step in "launchers", "package", "hosts", "power-cuts":
            self.run_step(step, 0, "0 passed, 0 failed, 1 skipped")

    def test_only_the_upgrades_are_skipped_without_old_programs(self):
        output = self.run_step("kit-one", 0, "5 passed, 0 failed, 1 skipped")
        self.assertRegex(output, "skipped in kit-one: .* tools/kits --build one")
        self.run_step("upgrade", 0, "0 passed, 0 failed, 4 skipped")

    def test_damaged_programs_fail_and_are_not_kept(self):
        self.pack_programs(b"damaged")
        self.run_step("kit-one", 1, "5 passed, 1 failed")
        self.pack_programs(lzma.compress(b"#!/bin/sh\necho 2 passed, 0 failed\n"))
        self.run_step("kit-one", 0, "7 passed, 0 failed")

    def test_programs_are_built_from_the_commit_of_the_release(self):
        self.assertEqual(self.run_command("tools/kits", "--build", "one").returncode, 69)
        self.script("tools/setup", "")
        self.script("tools/build", BUILD)
        self.script("source", "echo 3 passed, 0 failed")
        self.commit("released")
        commit = self.output("git", "rev-parse", "HEAD")
        (self.root / "Tests/ReleaseTests/one/release").write_text(f"version 0.9.0\ncommit {commit}")
        self.script("source", "false")
        self.commit("later")
        self.output("tools/kits", "--build", "one")
        self.run_step("kit-one", 0, "8 passed, 0 failed")

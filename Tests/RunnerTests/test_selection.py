"""Tests which steps tools/test selects, and how .ci/run continues after a failure."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PREPARATION = {"libraries", "setup", "build"}
SIMULATE = """#!/bin/sh
timeout 60 sh -c 'until [ -e "$AWAITED" ]; do sleep 0.05; done' && echo "$@"
"""


class Clone(unittest.TestCase):
    """Each test gets a fresh clone of a repository that holds only the scripts."""

    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = folder / "upstream"
        shutil.copytree(ROOT / "tools", self.root / "tools")
        shutil.copytree(ROOT / ".ci", self.root / ".ci")
        self.git("init", "--initial-branch=main")
        self.set_version("0.12.0-dev")
        self.commit("Sources/2-Core/Raft/Election.swift")
        self.git("clone", ".", folder / "clone")
        self.root = folder / "clone"
        for number, kit in enumerate(("one", "two", "three"), 9):
            self.write(f"Tests/ReleaseTests/{kit}/release", f"version 0.{number}.0\ncommit {kit}\n")

    def run_command(self, *command, **variables):
        inherited = {k: v for k, v in os.environ.items() if not k.startswith(("CARILLON_", "GIT_"))}
        return subprocess.run(
            command, cwd=self.root, env=inherited | variables, capture_output=True, text=True
        )

    def output(self, *command, **variables):
        result = self.run_command(*command, **variables)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def git(self, *arguments):
        settings = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        self.output("git", *settings, *arguments, GIT_CONFIG_GLOBAL=os.devnull)

    def write(self, name, text="changed\n"):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("a") as file:
            file.write(text)
        return path

    def set_version(self, version):
        path = self.write("Sources/1-Values/Units/Release.swift")
        path.write_text(f'  public static let version = "{version}"\n')

    def commit(self, name):
        self.write(name)
        self.git("add", ".")
        self.git("commit", "-m", name)

    def steps(self, *arguments):
        plan = self.output("tools/test", "--dry-run", *arguments)
        return [step for step in re.findall(r"[\w-]+", plan) if step not in PREPARATION]


class Selection(Clone):
    def test_full_runs_every_listed_step_once(self):
        listed = re.findall(r"^[a-z][\w-]+", self.output("tools/test", "--list-steps"), re.M)
        self.assertCountEqual(self.steps("--full"), set(listed) - PREPARATION - {"changed"})

    def test_the_parts_together_are_the_full_run(self):
        parts = self.output("tools/test", "--list-parts").split()
        together = [step for part in parts for step in self.steps("--full", "--part", part)]
        self.assertCountEqual(together, self.steps("--full"))

    def test_ci_is_the_core_and_the_slow_steps(self):
        self.assertCountEqual(self.steps(), ["check", "core", "smoke", "seeds"])
        self.assertCountEqual(self.steps("--all"), [*self.steps(), "unit", "unit-io", "scripts"])
        self.assertLessEqual(set(self.steps("--all")), set(self.steps("--ci")))
        self.assertCountEqual(self.steps() + self.steps("--slow"), self.steps("--ci"))
        self.assertLessEqual(
            {"simulator", "cost", "kit-one", "kit-two", "kit-three"}, set(self.steps("--ci"))
        )

    def test_changes_add_their_steps(self):
        first = set(self.steps())
        self.commit("Sources/4-Runtime/Console/Page.swift")
        self.commit("README.md")
        self.assertEqual(set(self.steps()) - first, {"console"})
        self.write("Sources/2-Core/Raft/Election.swift")
        self.write("Sources/3-IO/Storage/Untracked.swift")
        added = {"console", "simulator", "cost", "failpoints", "power-cuts"}
        self.assertEqual(set(self.steps()) - first, added)
        self.git("remote", "remove", "origin")
        self.assertEqual(set(self.steps()), first)

    def selected_targets(self):
        """Returns the test targets that a plain run adds, and those that it says it leaves out."""
        report = self.run_command("tools/test", "--dry-run").stderr
        return [set(re.findall(r"\w+Tests", part)) for part in report.split("Left out", 1)]

    def test_changes_add_the_targets_that_import_them(self):
        for name, text in {
            "Sources/3-IO/Mail/A.swift": "internal import CMail\n",
            "Tests/3-IO/MailTests/A.swift": "@testable import Mail\n",
            "Tests/3-IO/MailboxTests/A.swift": "import Mailbox\nimport TestKit\n",
            "Tests/4-Runtime/NodeTests/A.swift": "import struct Mail.Message\n",
            "Tests/2-Core/RaftTests/A.swift": "import Mail\n",
        }.items():
            self.write(name, text)
        self.commit("README.md")
        self.git("push", "origin", "HEAD:base")
        self.git("remote", "set-head", "origin", "base")
        others = {"MailTests", "MailboxTests", "NodeTests"}
        for changed, added in {
            "README.md": set(),
            "Sources/3-IO/Mail/A.swift": {"MailTests", "NodeTests"},
            "Sources/0-System/CMail/new.c": {"MailTests", "NodeTests"},
            "Tests/3-IO/MailboxTests/Cases/new.txt": {"MailboxTests"},
            "Tests/Support/TestKit/A.swift": {"MailboxTests"},
            "Tests/2-Core/RaftTests/A.swift": set(),
        }.items():
            with self.subTest(changed):
                self.write(changed)
                self.assertEqual(self.selected_targets(), [added, others - added])
                self.assertEqual("changed" in self.steps(), bool(added))
                self.assertNotIn("changed", self.steps("--all"))
                self.git("stash", "--include-untracked")

    def test_the_older_kits_take_turns_at_the_upgrade(self):
        self.write("tools/steps/steps.sh", "step_build() { :; }\nfind_programs() { old=; }\n")
        for kit in "one", "two", "three":
            for script in "check", "rolling":
                text = f"#!/bin/sh\necho ran {kit} {script}\n"
                self.write(f"Tests/ReleaseTests/{kit}/{script}", text).chmod(0o755)
        kits = "--step kit-one --step kit-two --step kit-three --no-setup".split()
        for version, sample, flags, upgraded in (
            ("0.12.0-dev", "0", ["--short"], ["one", "three"]),
            ("0.12.0-dev", "1", ["--short"], ["two", "three"]),
            ("0.12.0-dev", "1", [], ["one", "two", "three"]),
            # A release is not upgraded from itself.
            ("0.11.0", "1", ["--short"], ["one", "two"]),
            ("0.11.0", "1", [], ["one", "two"]),
        ):
            self.set_version(version)
            output = self.output("tools/test", *kits, *flags, CARILLON_SAMPLE=sample)
            self.assertCountEqual(re.findall(r"^ran (\w+) rolling", output, re.M), upgraded)
            self.assertEqual(len(re.findall(r"^ran \w+ check", output, re.M)), 3)

    def test_a_plain_run_does_not_wait_for_idle_time(self):
        self.write("Sources/2-Core/Raft/Election.swift")
        self.assertIn("simulator", self.output("tools/test", "--dry-run").splitlines())

    def test_watched_paths_and_their_steps_exist(self):
        script = '. tools/steps/changes.sh; printf "%s\\n" "${watched_paths[@]}"'
        slow = set(self.steps("--slow"))
        for row in self.output("bash", "-c", script).splitlines():
            steps, path = row.split(": ")
            self.assertLessEqual(set(steps.split()), slow)
            self.assertTrue((ROOT / path).exists(), path)

    def test_conflicting_options_are_refused(self):
        for line in (
            "--slow --full",
            "--ci --quick",
            "--all --slow",
            "--all --step unit",
            "--part unit",
            "--full --part nothing",
            "--full --part unit --step unit",
            "--slow --step unit",
            "--short",
        ):
            result = self.run_command("tools/test", "--dry-run", *line.split())
            self.assertEqual(result.returncode, 64, line)


class Continuation(Clone):
    def run_ci(self, command=".ci/run", **bodies):
        """Runs .ci/run with steps that each count one passed test, except for those in `bodies`."""
        (self.root / "tools/setup").write_text("#!/bin/sh\n")
        bodies = (
            {step.replace("-", "_"): "count 1 0" for step in [*self.steps("--ci"), "kit"]}
            | dict.fromkeys(PREPARATION, ":")
            | bodies
        )
        self.write(
            "tools/steps/steps.sh", "".join(f"step_{k}() {{ {v}; }}\n" for k, v in bodies.items())
        )
        result = self.run_command(*command.split())
        ran = [
            step
            for step in re.findall(r"^-- (\S+) took", result.stdout, re.M)
            if step not in PREPARATION
        ]
        return result.returncode, ran, result.stdout.splitlines()[-1]

    def test_every_step_runs_once_even_if_a_change_adds_it(self):
        self.write("Sources/4-Runtime/Console/Page.swift")
        status, ran, last = self.run_ci()
        self.assertCountEqual(ran, self.steps("--ci"))
        self.assertEqual((status, last), (0, f"{len(ran)} passed, 0 failed"))

    def test_slow_steps_run_after_a_failed_test(self):
        status, ran, last = self.run_ci(unit="tests false", smoke="false")
        self.assertCountEqual(ran, self.steps("--ci"))
        self.assertEqual((status, last), (1, f"{len(ran) - 2} passed, 2 failed"))

    def test_a_failure_in_idle_time_counts(self):
        status, ran, last = self.run_ci(simulator="sleep 1; tests false")
        self.assertEqual((status, last), (1, f"{len(ran) - 1} passed, 1 failed"))

    def test_the_simulator_stops_early_only_if_ci_waits_for_it(self):
        (self.root / "tools/simulate").write_text(SIMULATE)
        self.write("tools/steps/steps.sh", "step_build() { :; }\n")
        self.write("tools/steps/steps.sh", "steps=(simulator)\n")
        for arguments, last in (["--slow"], 39), (["--step", "simulator", "--short"], 199):
            output = self.output(
                *("tools/test", "--no-setup", "--record", f"record{last}", *arguments),
                CARILLON_SAMPLE="0",
                AWAITED="record39/idle-time-ended",
            )
            ranges = re.findall(r"^--debug --no-build --seeds (\d+)\.\.(\d+)", output, re.M)
            seeds = [seed for a, b in ranges for seed in range(int(a), int(b) + 1)]
            self.assertEqual(seeds, list(range(last + 1)))

    def test_a_skip_fails_only_in_ci(self):
        for command, failed in (
            (".ci/run", 2),
            ("tools/test --ci", 2),
            ("tools/test --full --part unit", 0),
        ):
            status, ran, last = self.run_ci(command, unit="skip why", fuzz="skip why")
            self.assertEqual(last, f"{len(ran) - 2} passed, {failed} failed, 2 skipped")
            self.assertEqual(status, min(failed, 1))

    def test_no_test_runs_after_a_failed_build(self):
        self.assertEqual(self.run_ci(build="false"), (1, ["check"], "1 passed, 1 failed"))

"""Tests the three lists of tools/test, and its filters."""

import re
import sys
from pathlib import Path

from checkout import MODULES, ROOT, Checkout, commands_in, steps_in

sys.path.insert(0, str(ROOT / "tools/steps"))

import swift_tests  # noqa: E402

UPGRADE = {"CARILLON_PREVIOUS_RELEASE": "/previous", "CARILLON_OLD_RELEASES": "/released"}


def named_tests(command: str) -> list[tuple[Path, list[str]]]:
    """Returns the file of each Python test that a suite's runner is given, and the names within it."""
    command = command.replace("ReleaseTests/upgrade ", "ReleaseTests/upgrades/run ")
    command = command.replace("ReleaseTests/conversion ", "ReleaseTests/conversions/run ")
    found = re.fullmatch(r"(Tests/\S+)/run(?: --(?:bin|deb|seed) \S*| --\w+)*(.*)", command)
    if not found:
        return []
    folder, names = Path(found[1]), found[2].split()
    if folder.name == "InteropTests" and (suite := names.pop(0)) != "grpc":
        folder /= suite
    parts = [
        name.replace("fields.", "fields/", 1) if name.startswith("fields.") else name
        for name in names
    ]
    return [(folder / f"{part.split('.')[0]}.py", part.split(".")[1:]) for part in parts]


class Lists(Checkout):
    def test_each_list_runs_its_steps_once_and_contains_the_shorter_one(self):
        shorter = set()
        for option in "", "--ci", "--full":
            output = self.run_command(f"tools/test {option}", **UPGRADE)
            self.assertCountEqual(steps_in(output), self.listed(option))
            self.assertLess(shorter, set(steps_in(output)))
            shorter = set(steps_in(output))

    def test_every_step_is_in_a_list_and_in_the_manual(self):
        defined = re.findall(r"^step_(\w+)\(", (ROOT / "tools/steps/steps.sh").read_text(), re.M)
        steps = self.listed("--full")
        others = ["packages", "setup", "build", "swift"]
        self.assertCountEqual([name.replace("_", "-") for name in defined], steps + others)
        page = (ROOT / "docs/internals/testing.md").read_text()
        self.assertEqual([name for name in steps if f"`{name}`" not in page], [])

    def test_full_runs_every_python_test_module(self):
        commands = commands_in(self.run_command("tools/test --full", **UPGRADE))
        ran = {file for line in commands for file, inner in named_tests(line) if not inner}
        for folder in re.findall(r"unittest discover -v -s (\S+)", "\n".join(commands)):
            ran |= {file.relative_to(ROOT) for file in (ROOT / folder).glob("test_*.py")}
        self.assertGreater(len(ran), 150)
        self.assertEqual([str(file) for file in MODULES if file not in ran], [])

    def test_ci_runs_every_group_of_swift_tests(self):
        commands = "\n".join(commands_in(self.run_command("tools/test --ci")))
        groups = dict(re.findall(r"swift_tests\.py (\S+) ?(.*)", commands))
        core = groups.pop("all").removeprefix("--targets")
        self.assertEqual((groups["unit"], groups["unit-io"]), (f"--except{core}",) * 2)
        self.assertIn("tools/powercut", commands)
        self.assertCountEqual([*groups, "power-cuts"], swift_tests.GROUPS)

    def test_the_python_tests_that_ci_names_exist(self):
        commands = commands_in(self.run_command("tools/test --ci", **UPGRADE))
        named = [test for line in commands for test in named_tests(line)]
        self.assertGreater(len(named), 30)
        for file, inner in named:
            text = (ROOT / file).read_text()
            for name in inner:
                self.assertRegex(text, rf"(class|def) {name}\(")

    def test_the_sample_changes_only_seeds(self):
        runs = []
        for sample in "0", "135475319":
            output = self.run_command("tools/test --ci", CARILLON_SAMPLE=sample)
            self.assertIn(f"CARILLON_SAMPLE={sample} tools/test STEP", output.splitlines()[-3])
            runs.append("\n".join(sorted(commands_in(output))))
        self.assertNotEqual(*runs)
        seeds = re.compile(r"(\d+)\.\.(\d+)")
        self.assertEqual(*(seeds.sub(lambda m: str(int(m[2]) - int(m[1])), run) for run in runs))

    def test_debian_packages_are_installed_before_the_build_begins(self):
        output = self.run_command("tools/test --ci")
        self.assertRegex(output, r"(?s)--debian-only\n-- packages took.*== build begins")


class Filters(Checkout):
    def test_a_step_has_the_cases_of_ci_unless_it_is_full(self):
        self.write("Tests/InteropTests/rest/test_added.py", "")
        for option, is_whole in ("", False), ("--ci", False), ("--full", True):
            output = self.run_command(f"tools/test {option} rest smoke")
            self.assertCountEqual(steps_in(output), ["rest", "smoke"])
            self.assertEqual("test_added" in output, is_whole)
            self.assertEqual("CARILLON_SAMPLE" in output, not is_whole)

    def test_a_target_is_built_and_run_alone(self):
        output = self.run_command("tools/test RaftTests ScriptTests")
        self.assertEqual(steps_in(output), ["swift"])
        self.assertIn("ran tools/build --only RaftTests\n", output)
        self.assertIn(
            "only/RaftTests/debug --full --targets RaftTests --filter ScriptTests", output
        )

    def test_anything_else_is_a_regular_expression(self):
        output = self.run_command("tools/test Lease|Fencing")
        self.assertIn("ran tools/build --tests --lean\n", output)
        self.assertIn("all --bin .build/debug --full --filter Lease|Fencing\n", output)

    def test_no_build_runs_only_the_tests(self):
        output = self.run_command("tools/test --no-build languages")
        self.assertEqual(re.findall(r"^-- (\S+) took", output, re.M), ["languages"])

    def test_contradictions_and_unknown_options_are_refused(self):
        for line in "--ci --full", "--slow", "--ci cost", "rest Lease", "RaftTests CronTests":
            self.assertIn("tools/test: ", self.run_command(f"tools/test {line}", 64))
        self.run_command("tools/test", 64, CARILLON_SAMPLE="x")

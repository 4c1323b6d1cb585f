"""A copy of tools/test and .ci/run, in which the steps print their commands instead of running them."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PREPARATION = {"packages", "setup", "build"}
STUBS = """
is_root() { true; }
has_cgroup_v1() { true; }
eval "real_$(declare -f tests)"
tests() { echo "ran $*"; count 1 0; }
"""


def python_test_modules() -> list[Path]:
    """Returns every file that is named like a test module or defines a test, relative to ROOT."""
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "*.py"]
    names = subprocess.check_output(command, cwd=ROOT, text=True).splitlines()
    return [
        path
        for path in map(Path, names)
        if (ROOT / path).exists()
        and (path.name.startswith("test_") or "\n    def test_" in (ROOT / path).read_text())
    ]


MODULES = python_test_modules()


class Checkout(unittest.TestCase):
    def setUp(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.root = folder / "checkout"
        for name in "tools/steps", ".ci":
            shutil.copytree(ROOT / name, self.root / name)
        for name in "tools/test", "tools/build-folder", "Package.swift":
            shutil.copy(ROOT / name, self.root / name)
        for module in MODULES:
            self.write(module, "")
        for name in "setup", "build", "check", "package":
            self.script(f"tools/{name}", f'echo "ran tools/{name} $*" >&2')
        self.script("Tests/PackageTests/bare-root", "")
        self.define(STUBS)

    def write(self, name: str | Path, text: str) -> Path:
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def script(self, name: str, body: str) -> None:
        self.write(name, f"#!/bin/sh\n{body}\n").chmod(0o755)

    def define(self, text: str) -> None:
        """Replaces functions of steps.sh."""
        with (self.root / "tools/steps/steps.sh").open("a") as file:
            file.write(f"{text}\n")

    def run_command(self, line: str, status: int = 0, **variables: str) -> str:
        inherited = {k: v for k, v in os.environ.items() if not k.startswith(("CARILLON_", "GIT_"))}
        result = subprocess.run(
            line.split(),
            cwd=self.root,
            env=inherited | variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.assertEqual(result.returncode, status, result.stdout)
        return result.stdout

    def listed(self, arguments: str = "") -> list[str]:
        output = self.run_command(f"tools/test --list {arguments}")
        return [line.split()[0] for line in output.splitlines()]


def steps_in(output: str) -> list[str]:
    return [name for name in re.findall(r"^-- (\S+) took", output, re.M) if name not in PREPARATION]


def commands_in(output: str) -> list[str]:
    return re.findall(r"^ran (.*)", output, re.M)

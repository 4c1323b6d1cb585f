"""Runs tools/generate on a copy of proto/ to which fields have been added."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
INPUTS = ["proto", "tools/generator"]
INPUTS += ["Sources/4-Runtime/Console/Assets", "Sources/3-IO/Functions/Assets"]
INPUTS += ["Sources/4-Runtime/Node/Metrics", "Sources/3-IO/Telemetry/Metrics"]


class JobFieldTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for path in INPUTS:
            shutil.copytree(ROOT / path, self.root / path)
        shutil.copy(ROOT / "tools/generate", self.root / "tools")
        self.number = 115

    def add(self, message, field, code=None, passwords=None):
        self.number += 1
        options = "(since) = 99"
        if code:
            options += f', (changes_code) = "{code}"'
        if passwords:
            options += f", (passwords) = {passwords}"
        start = f"\nmessage {message} {{\n"
        for file in self.root.glob("proto/carillon/v1/*.proto"):
            added = f"{start}  {field} = {self.number} [{options}];\n"
            file.write_text(file.read_text().replace(start, added))

    def generate(self):
        return subprocess.run([self.root / "tools/generate"], capture_output=True, text=True)

    def test_missing_or_ineffective_properties_are_rejected(self):
        cases = [
            ("Job", "string a", None, "false", "'a': say whether it changes what runs"),
            ("Job", "string b", "no", None, "'b': say whether it may hold a password"),
            ("Job", "string c", "maybe", "false", "'c': say whether it changes what runs"),
            ("FlowStep", "string d", None, "true", "'steps.d': say whether it changes what runs"),
            ("Timeouts", "uint32 e", "no", None, "'timeouts.e': say whether it may hold"),
            ("Job", "string f", "when_enabled", "false", "requires a bool"),
            ("Job", "repeated string g", "no", "true", "'g': passwords can be hidden only"),
            ("Job", "Placement h", "yes", None, "'h': put (changes_code) and (passwords) on"),
            ("FlowStep", "string i", "no", "false", "'steps': the (changes_code) of a step"),
            ("PoolClaim", "string j", "yes", "false", "'pools': a list is compared as a whole"),
        ]
        for *declaration, _ in cases:
            self.add(*declaration)
        result = self.generate()
        self.assertEqual(result.returncode, 65, result.stderr)
        for *_, complaint in cases:
            self.assertIn(complaint, result.stderr)
        self.assertEqual(result.stderr.count("job field"), len(cases))
        self.assertEqual(list(self.root.glob("**/Generated")), [])

    def test_each_property_reaches_the_code_that_applies_it(self):
        self.add("Job", "map<string, string> new_map", "yes", "true")
        self.add("Job", "string new_plain", "no", "false")
        self.add("Job", "bool new_switch", "when_enabled", "false")
        self.add("Launch", "bool new_switch")
        self.add("FlowStep", "string new_script", "yes", "true")
        self.add("LogPolicy", "string new_url", "custom", "true")
        result = self.generate()
        self.assertEqual(result.returncode, 0, result.stderr)
        expected = {
            "CodeChange+Fields": ["code.newMap", "!old.newSwitch", "$0.newScript", "LogsNewUrl"],
            "Job+Passwords": ["shown.newMap", "shown.newScript", "shown.logs"],
            "JobEditor+Passwords": ['"logs.new_url"'],
            "Job+Fields": ['"new_map"', "job.newSwitch"],
        }
        for name, parts in expected.items():
            (file,) = self.root.glob(f"Sources/**/{name}.swift")
            for part in parts:
                self.assertIn(part, file.read_text())
            self.assertNotIn("newPlain", file.read_text())

"""Job files and manifests in YAML, directories, drift and pruning, on a real node."""

import json
import os
import random
import tempfile
import unittest
from pathlib import Path

import yaml
from nodes import BIN, Cluster
from rest_api import API

PIECES = [*"\n\n\n\n   \t\r\"'\\#:-*&!|>%@[{,~=\x1b\x7f\x85\xa0\u0301\u2028\ufeffé😀a"]
PIECES += ["on", "No", "null", "1.10", "22:00", "0755", "2027-01-05", "<<", "---", "$(id)"]
MANIFEST = """\
name: written
version: 1.10
capabilities:
  jobs:
    handlers:
      - name: greet
        environment: {AT: 22:00}
        command: |
          echo "at $AT"
"""


def jobs(*names):
    return "".join(f"---\nname: {name}\ncommand: true\n" for name in names)


class JobFiles(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, console=True)).start()
        cls.api = API(cls.cluster.nodes["n1"].console_port)

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text, encoding="utf-8"):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_bytes(text.encode(encoding))

    def ctl(self, *arguments, status=0, stdin=""):
        done = self.cluster.run(BIN / "clusterctl", *arguments, statuses=[status], stdin=stdin)
        return (done.stdout + done.stderr).replace(f"{self.folder}/", "")

    def apply(self, *flags, status=0):
        return self.ctl("job", "apply", "-f", self.folder, *flags, status=status)

    def export(self, *names):
        return json.loads(self.cluster.ctl("job", "export", *names))["jobs"]

    def test_the_field_decides_the_type_in_every_encoding(self):
        text = """\
x-usual: &usual {enabled: no, priority: 2.0}
jobs:
- <<: *usual
  name: typed
  description: 1.10
  environment: {A: on, B: 22:00, C: 0755, D: True}
  config: {country: NO, n: 2, ok: true}
  payloadSchema: {properties: {v: {type: string, default: 1.10}}}
  command: |
    echo é
    date
"""
        expected = {
            "name": "typed",
            "enabled": False,
            "priority": 2,
            "description": "1.10",
            "environment": {"A": "on", "B": "22:00", "C": "0755", "D": "True"},
            "config": {"country": "NO", "n": 2, "ok": True},
            "payloadSchema": {"properties": {"v": {"type": "string", "default": "1.10"}}},
            "command": "echo é\ndate\n",
        }
        for ending, encoding in [("\n", "utf-8"), ("\r\n", "utf-8-sig"), ("\r\n", "utf-16")]:
            self.write("a.yaml", text.replace("\n", ending), encoding)
            self.apply()
            self.assertEqual(self.export("typed"), [expected])

    def test_an_export_applies_without_a_difference_and_pyyaml_agrees(self):
        chance = random.Random(1)

        def text():
            return "".join(chance.choices(PIECES, k=chance.randrange(6)))

        wanted = [
            {
                "name": f"odd{index}",
                "command": f"{text()}x{text()}".replace("\r", "\r "),
                "environment": {"A": text(), "ON": text()},
                "config": {text(): [text(), {text(): text()}, 1.5, None]},
                "payloadSchema": {"items": {"type": "string", "enum": [text()]}},
                "schedules": [{"cron": "*/5 * * * *", "enabled": False, "payload": {"a": text()}}],
            }
            for index in range(40)
        ]
        names = [job["name"] for job in wanted]
        self.ctl("job", "apply", "-f", "-", stdin=json.dumps(wanted))
        exported = self.cluster.run(
            BIN / "clusterctl", "job", "export", *names, "-o", "yaml"
        ).stdout
        self.assertIn("command: |", exported)
        self.assertEqual(yaml.safe_load(exported)["jobs"], self.export(*names))
        for file in exported, yaml.safe_dump(wanted, sort_keys=False, width=10_000):
            said = self.ctl("job", "apply", "-f", "-", "--check", stdin=file)
            self.assertIn("80 unchanged", said)

    def test_mistakes_name_their_line_and_change_nothing(self):
        bomb = ", ".join(f"&a{n + 1} [*a{n}, *a{n}]" for n in range(50))
        for line, words in [
            ("schedule: */5 * * * *", "in quotes"),
            ("schedule: 61 * * * *", "CRON_OUT_OF_RANGE"),
            ("\tqueue: a", "indent with spaces"),
            ("command: false", "already set on line 6"),
            ("retyr:\n  retries: 1", "did you mean retry?"),
            ("enabled: maybe", "use true or false"),
            ("environment: {A: }", "in quotes"),
            (f"config: [&a0 x, {bomb}]", "alias"),
        ]:
            with self.subTest(line):
                self.write("a.yml", jobs("right", "wrong") + line)
                said = self.apply(status=65)
                self.assertIn("a.yml, line 7", said)
                self.assertIn(words, said)
        self.ctl("job", "get", "right", status=66)

    def test_a_directory_is_read_with_its_subdirectories(self):
        self.write("a.json", '{"name": "tree1", "command": "true"}')
        self.write("b.yaml", '// JSON\n{"name": "tree2", "command": "true"}')
        self.write("db/deep/c.YML", jobs("tree3"))
        self.write("db/module.yaml", jobs("module"))
        self.write("tool/module.yaml", MANIFEST)
        for name in ".git/x.yaml", ".github/x.yaml", "db/c.yaml.bak":
            self.write(name, "[")
        (self.folder / "db/loop").symlink_to("..")
        (self.folder / "same.json").symlink_to("a.json")
        os.mkfifo(self.folder / "pipe.yaml")
        lines = self.apply("-f", self.folder / "db").splitlines()
        self.assertIn("4 created, 0 updated, 0 deleted, 0 unchanged", lines)
        skipped = {line.split(": ")[1] for line in lines if line.startswith("skipped")}
        self.assertEqual(skipped, {".github", "db/c.yaml.bak", "db/loop", "pipe.yaml", "tool"})
        (self.folder / "a.json").unlink()
        self.assertIn("cannot access same.json", self.apply(status=65))

    def test_check_reports_drift_and_changes_nothing(self):
        flags = ["--owner", "drift", "--prune", "--yes"]
        self.write("a.yaml", jobs("drift1", "drift2"))
        self.assertIn("drift1 would be created", self.apply(*flags, "--check", status=1))
        self.apply()
        self.assertIn("+ owner: drift", self.apply(*flags, "--check", status=1))
        self.apply(*flags)
        for edit in [
            ["job", "update", "drift1", "--priority", "1"],
            ["schedule", "create", "extra", "--job", "drift1", "--cron", "@yearly"],
        ]:
            self.apply(*flags, "--check")
            self.ctl(*edit)
            self.apply(*flags, "--dry-run")
            self.apply(*flags, "--check", status=1)
            self.assertIn(", 1 ", self.apply(*flags))
        self.ctl("schedule", "create", "extra", "--job", "drift1", "--cron", "@yearly")
        self.assertIn("the next sync", self.ctl("schedule", "delete", "drift1/extra", "--yes"))
        # A waiting execution does not prevent pruning.
        self.api.ok("POST", "/jobs/drift2/execute", {})
        self.write("a.yaml", jobs("drift1"))
        self.assertIn("drift2 would be deleted", self.apply(*flags, "--check", status=1))

    def test_a_file_enables_only_what_a_file_disabled(self):
        self.write("a.yaml", jobs("revert") + "enabled: false")
        self.apply()
        self.write("a.yaml", jobs("revert"))
        self.assertIn("- enabled: false", self.apply("--check", status=1))
        self.assertIn("job revert updated: enabled", self.apply())
        self.ctl("job", "disable", "revert")
        self.assertIn("job revert is disabled, although", self.apply("--check", status=1))

    def test_pruning_beyond_the_limit_changes_nothing(self):
        flags = ["--owner", "limit", "--prune", "--yes", "--max-prune"]
        self.write("a.yaml", jobs("old1", "old2", "old3", "old4"))
        self.apply(*flags, "0")
        self.write("a.yaml", jobs("old1", "new1", "new2", "new3"))
        for limit in "2", "74%":
            self.assertIn("3 of 4 jobs", self.apply(*flags, limit, status=65))
        self.assertIn("3 of 4 jobs", self.apply(*flags, "2", "--check", status=65))
        self.apply(*flags, "101%", status=64)
        self.assertIn("3 created, 0 updated, 3 deleted", self.apply(*flags, "75%"))

    def test_a_new_manifest_does_not_prune_the_jobs_beside_it(self):
        flags = ["--owner", "beside", "--prune", "--yes"]
        self.write("a.yaml", "[]")
        self.write("db/b.yaml", jobs("beside"))
        self.apply(*flags)
        self.write("db/module.yaml", MANIFEST)
        self.assertIn("db is skipped as a module", self.apply(*flags, status=65))
        (self.folder / "db/b.yaml").unlink()
        self.assertIn("job beside deleted", self.apply(*flags))

    def test_payloads_are_checked_against_the_schema_in_the_file(self):
        for choices, value, status, words in [
            ("a", "b", 65, "a.yaml, line 5"),
            ("a", "a", 0, "2 created"),
            ("b", "a", 65, "a.yaml, line 5"),
            ("b", "b", 0, "2 updated"),
        ]:
            parameter = f"{{type: string, enum: [{choices}], x-variable: yes}}"
            schema = f"payloadSchema: {{properties: {{site: {parameter}}}}}\n"
            schedules = f"schedules: [{{cron: '@yearly', payload: {{site: {value}}}}}]"
            self.write("a.yaml", jobs("chosen") + schema + schedules)
            self.assertIn(words, self.apply(status=status))
        grant = ["access", "grant", "narrow", "admin", "--name", "chosen", "-o", "name"]
        with Cluster(1) as other:
            apply = ["job", "apply", "-f", self.folder, "--owner", "narrow", "--prune"]
            other.start().ctl(*apply)
            token = other.ctl(*grant).strip()
            other.ctl("access", "enable")
            self.assertIn("2 unchanged", other.ctl(*apply, token=token))

    def require(self, job, parameter, *schedules):
        """Writes the job with one required parameter, and with schedules that give it a value."""
        schema = {
            "properties": {parameter: {"type": "string", "x-variable": True}},
            "required": [parameter],
            "additionalProperties": False,
        }
        listed = [{"cron": "@yearly", "payload": {parameter: "x"}} | one for one in schedules]
        job = job | {"payloadSchema": schema}
        self.write("a.json", json.dumps({"jobs": [job | {"schedules": listed}]}))
        return job

    def test_a_schema_and_its_schedules_change_in_one_apply(self):
        self.write(
            "m/module.yaml", MANIFEST.replace("written", "tight").replace("greet", "declared")
        )
        self.ctl("module", "apply", self.folder / "m")
        for job in {"name": "plain", "command": "true"}, self.export("declared")[0]:
            name = job["name"]
            flags = ["--owner", f"owner-{name}", "--prune", "--yes"]
            kept = [{"name": "default"}, {"name": "kept"}]
            self.require(job, "site", *kept, {"name": "gone"})
            self.apply(*flags)
            self.ctl("schedule", "pause", f"{name}/kept")
            before = self.export(name)
            said = self.ctl("job", "update", name, "--param", "region", status=65)
            self.assertIn("has no value for the required parameter 'region'", said)
            for mistake in {"payload": {"site": "y"}}, {"cron": "61 * * * *"}:
                self.require(job, "region", {"name": "kept"} | mistake)
                self.apply(*flags, status=65)
            self.require(job, "region", *kept)
            self.assertIn("3 updated, 1 deleted", self.apply(*flags, "--dry-run"))
            self.apply(*flags, "--check", status=1)
            self.assertEqual(self.export(name), before)
            self.assertIn("3 updated, 1 deleted", self.apply(*flags))
            self.apply(*flags, "--check")
            self.assertIn("kept is paused", self.ctl("job", "export", name))
        self.assertFalse(self.api.ok("GET", "/jobs/declared").get("owner"))

    def test_an_apply_that_stopped_after_the_schema_is_completed(self):
        job = {"name": "halfway", "command": "true"}
        self.require(job, "site", {"name": "kept"}, {"name": "gone"})
        self.apply()
        job = self.require(job, "region", {"name": "kept"})
        outdated = ["halfway/kept", "halfway/gone"]
        self.api.ok("POST", "/jobs:apply", {"jobs": [job], "outdatedSchedules": outdated})
        self.apply("--check", status=1)
        self.assertIn("1 updated, 1 deleted, 1 unchanged", self.apply("--yes"))
        self.apply("--check")

    def test_a_manifest_is_run_and_applied(self):
        self.write("module.yaml", MANIFEST)
        self.assertIn("at 22:00", self.ctl("module", "run", self.folder))
        self.assertIn("module.yaml is valid", self.ctl("module", "validate", self.folder))
        self.ctl("module", "apply", self.folder)
        stored = self.api.ok("GET", "/modules/written")
        self.assertEqual(stored["manifest"]["version"], "1.10")
        request = {"manifest": MANIFEST.replace("1.10", "1.20"), "bundle": stored["bundle"]}
        applied = self.api.ok("POST", "/modules:apply", request)
        self.assertEqual(applied["module"]["manifest"]["version"], "1.20")
        self.ctl("module", "init", self.folder, "--language", "sh", status=65)
        self.write("module.json", "{}")
        self.assertIn("several manifests", self.ctl("module", "validate", self.folder, status=65))

    def test_mistakes_in_a_manifest_name_their_line(self):
        for line, commands in [
            ("retries: many", ["run"]),
            ("schedule: */5 * * * *", ["run"]),
            ("schedule: 61 * * * *", []),
            ("payloadSchema: {type: text}", []),
        ]:
            with self.subTest(line):
                text = f"{MANIFEST}        {line}\n"
                self.write("module.yml", text)
                for command in "apply", "validate", *commands:
                    said = self.ctl("module", command, self.folder, status=65)
                    self.assertRegex(said, r"module.yml(, line |:)10\b")
                request = {"manifest": text, "validateOnly": True}
                self.assertIn("line 10", self.api.ask("POST", "/modules:apply", request).message)
                found = self.api.ok("POST", "/modules:validate", {"manifest": text})["problems"]
                self.assertEqual([problem["line"] for problem in found], [10])

"""The defaults of a job, the keys that change them, and the keys that no longer exist."""

import json

from modules import NodeCase, write

SCRIPT = "false\necho continued"
FLOW = """
    jobs:
    - name: flow
      steps:
      - {name: find, command: 'echo [1] >&3'}
      - {name: each, forEach: /results/find, command: 'true'}
      - {name: page, when: failure, command: 'true'}
"""
SETTLED_FLOW = FLOW.replace("failure,", "failure, undoes: none,")
STEP = {"name": "a", "job": "other", "retries": 1}
# The keys of a job that has a removed key, and a part of the advice.
REMOVED = [
    ({"repeatOnChange": False}, "on the steps"),
    ({"inheritValues": False}, "inputs"),
    ({"strictOutputs": True}, "inputs"),
    ({"cleanupScope": "NEEDS"}, "undoes: none"),
    ({"interruptionUsesRetry": True}, "onLost: fail"),
    ({"exactIntegers": False}, "Number()"),
    ({"steps": [STEP | {"retryScope": "COMMANDS"}]}, "own steps"),
    ({"edition": 2026}, "omit"),
]


class Defaults(NodeCase):
    def job(self, name):
        return json.loads(self.ctl("job", "get", name, "-o", "json").stdout)

    def apply(self, text, *flags, **keys):
        file = write(self.folder, {"jobs.yaml": text}) / "jobs.yaml"
        return self.ctl("job", "apply", "-f", file, *flags, **keys)

    def test_a_script_stops_at_its_first_failed_line_however_it_is_defined(self):
        self.worker("w")
        self.ctl("run", "--", SCRIPT, status=1)
        self.assertEqual(self.ctl("job", "create", "flags", "--command", SCRIPT).stderr, "")
        self.api.ok("POST", "/jobs", {"name": "api", "command": SCRIPT})
        self.apply(json.dumps({"name": "file", "command": SCRIPT}))
        for name in "flags", "api", "file":
            self.assertEqual(self.ended(self.execute(name))["state"], "FAILED", name)
        for flag, state in ("--no-stop-on-error", "COMPLETED"), ("--unset-stop-on-error", "FAILED"):
            self.ctl("job", "update", "flags", flag)
            self.assertEqual(self.ended(self.execute("flags"))["state"], state)

    def test_an_edit_cannot_end_the_listed_order_by_accident(self):
        self.ctl("job", "create", "etl", "--step", "a -- true", "--step", "b -- true")
        edit = "job", "update", "etl", "--set-step", "c:b -- true"
        self.assertIn("would start 'a', 'b' at once", self.ctl(*edit, status=65).stderr)
        confirmed = self.ctl(*edit, "--set-step", "b needs=none -- true")
        self.assertNotIn("at once", confirmed.stderr)

    def test_items_stay_on_the_runs_host_unless_the_step_spreads_them(self):
        for name in "a", "b":
            self.worker(name, "--label", f"host={name}")
        for name, keys, count in ("stays", {}, 1), ("spreads", {"spread": True}, 2):
            trace = self.folder / name
            note = f'echo "$CARILLON_HOST" >>{trace}'
            # A spread item keeps its slot until an item has run on the other host.
            wait = f'until [ "$(sort -u {trace} | wc -l)" -ge {count} ]; do sleep 0.1; done'
            each = {"name": "each", "forEach": "/payload", "command": f"{note}; {wait}"}
            steps = [{"name": "first", "command": note}, each | {"needs": ["first"]} | keys]
            self.api.ok("POST", "/jobs", {"name": name, "steps": steps})
            self.assertEqual(self.ended(self.execute(name, [0] * 12))["state"], "COMPLETED")
            self.assertEqual(len(set(trace.read_text().split())), count)

    def test_a_prune_that_strands_work_needs_a_flag(self):
        flags = "--owner", "shop", "--prune", "--yes"
        self.apply("jobs: [{name: j, handler: h}]", *flags)
        self.execute("j")
        refused = self.apply("[]", *flags, status=None)
        self.assertTrue(refused.returncode and "add --orphan" in refused.stderr, refused.stderr)
        said = self.apply("[]", *flags, "--orphan").stderr
        self.assertEqual(said.count("waiting execution"), 1, said)

    def test_a_cleanup_step_must_say_what_it_undoes(self):
        self.worker("w")
        refused = self.apply(FLOW, status=65).stderr
        self.assertRegex(refused, "(?s)line 6.*'page'.*list of steps.* none .* all ")
        for undoes in "none", "all", "[find]":
            settled = FLOW.replace("failure,", f"failure, undoes: {undoes},")
            self.assertEqual(self.apply(settled).stderr, "")
        misspelt = FLOW.replace("failure,", "failure, undoesAll: true,")
        self.assertIn("undoes: all", self.apply(misspelt, status=65).stderr)

    def test_a_key_that_changes_a_default_is_exported_and_leaves_with_its_file(self):
        self.ctl("job", "create", "other", "--step", "a -- true")
        own = {"mayMove": True, "stopOnError": False, "sshHosts": False, "workspace": True}
        of_step = {"spread": True, "shareWorkspace": False, "repeatOnChange": False}
        plain = {"name": "flow", "steps": [STEP, {"name": "b", "command": SCRIPT}]}
        self.apply(json.dumps(plain | own | {"steps": [STEP | of_step, plain["steps"][1]]}))
        exported = self.ctl("job", "export", "flow").stdout
        for key, value in (own | of_step).items():
            self.assertIn(f'"{key}": {json.dumps(value)}', exported)
        self.assertIn("1 unchanged", self.ctl("job", "apply", "-f", "-", stdin=exported).stdout)
        self.apply(json.dumps(plain))
        self.assertNotRegex(self.ctl("job", "export", "flow").stdout, "|".join(own | of_step))

    def test_naming_the_only_edition_changes_nothing(self):
        self.worker("w")
        self.apply(SETTLED_FLOW)
        self.assertIn("1 unchanged", self.apply("    edition: 2027" + SETTLED_FLOW).stdout)
        self.ctl("run", "--edition", "2027", "--", SCRIPT, status=1)
        self.ctl("run", "--", SCRIPT, status=1, CARILLON_EDITION="none")
        self.ctl("job", "create", "flags", "--edition", "2027", "--command", "true")
        for number in 0, 2027:
            job = {"name": f"api{number}", "command": "true", "edition": number}
            self.assertEqual(self.api.ok("POST", "/jobs", job)["edition"], 2027)
        for words in ["export"], ["get", "flags"], ["get", "api0"]:
            self.assertNotIn("edition", self.ctl("job", *words).stdout)

    def test_no_other_edition_exists(self):
        for text in "none", "2028":
            refused = self.apply(f"    edition: {text}" + SETTLED_FLOW, status=65)
            self.assertIn("omit", refused.stderr)
            for words in ["job", "create", "j", "--command", "true"], ["run", "--", "true"]:
                refused = self.ctl(*words[:-2], "--edition", text, *words[-2:], status=64)
                self.assertIn("omit", refused.stderr)
        self.assertEqual(self.ctl("job", "list", "-o", "name").stdout, "")

    def test_a_removed_key_is_rejected_everywhere_with_its_replacement(self):
        for keys, advice in REMOVED:
            with self.subTest(keys):
                job = {"name": "j", "steps": [STEP]} | keys
                self.assertIn(advice, self.apply(json.dumps(job), status=65).stderr)
                text = json.dumps({"capabilities": {"jobs": {"handlers": [job]}}})
                module = write(self.folder / "m", {"module.json": text})
                self.assertIn(advice, self.ctl("module", "apply", module, status=65).stderr)
                refused = self.api.ask("POST", "/jobs", job)
                self.assertEqual(refused.status, 400)
                self.assertIn(advice, str(refused.json))
        self.assertEqual(self.ctl("job", "list", "-o", "name").stdout, "")

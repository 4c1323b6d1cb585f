"""Editions with clusterctl, the REST API and the clusterctl of release 0.5.0."""

import json
import os
import subprocess

from modules import NodeCase, write
from nodes import ROOT, Cluster
from releases import old_clusterd

SCRIPT = "false\necho continued"
FLOW = """
    jobs:
    - name: flow
      steps:
      - {name: find, command: 'echo [1] >&3'}
      - {name: each, forEach: /results/find, command: 'true'}
      - {name: page, when: failure, command: 'true'}
"""


class Editions(NodeCase):
    def job(self, name):
        return json.loads(self.ctl("job", "get", name, "-o", "json").stdout)

    def apply(self, text, *flags, **keys):
        file = write(self.folder, {"jobs.yaml": text}) / "jobs.yaml"
        return self.ctl("job", "apply", "-f", file, *flags, **keys)

    def test_the_edition_decides_whether_a_script_stops(self):
        self.worker("w")
        chosen = {"CARILLON_EDITION": "2027"}
        self.ctl("run", "--", SCRIPT)
        self.ctl("run", "--edition", "2027", "--", SCRIPT, status=1)
        self.ctl("run", "--", SCRIPT, status=1, **chosen)
        self.ctl("run", "--edition", "none", "--", SCRIPT, **chosen)
        self.assertEqual(self.ctl("job", "create", "j", "--command", SCRIPT, **chosen).stderr, "")
        self.assertRegex(self.ctl("job", "get", "j").stdout, r"edition +2027")
        for flag, state in ("--no-stop-on-error", "COMPLETED"), ("--unset-stop-on-error", "FAILED"):
            self.ctl("job", "update", "j", flag)
            self.assertEqual(self.ended(self.execute("j"))["state"], state)
        self.assertIn("stopOnError", self.ctl("job", "update", "j", "--edition", "none").stderr)
        self.ctl("job", "update", "j", "--priority", "1", **chosen)
        self.assertNotIn("edition", self.job("j"))
        for words in ["job", "update", "j", "--edition", "2026"], ["run", "--", "true"]:
            self.assertIn("use 2027", self.ctl(*words, status=64, CARILLON_EDITION="x").stderr)
        refused = self.api.ask("POST", "/jobs", {"name": "k", "command": "x", "edition": 2026})
        self.assertIn("unknown edition '2026': use 2027", str(refused.json))

    def test_a_prune_that_strands_work_needs_a_flag_only_in_the_edition(self):
        flags = "--owner", "shop", "--prune", "--yes"
        for name, top in ("plain", ""), ("strict", "edition: 2027\n"):
            self.apply(top + f"jobs: [{{name: {name}, handler: h}}]", *flags)
            self.execute(name)
            more = ["--orphan"] * bool(top)
            if top:
                refused = self.apply("[]", *flags, status=None)
                self.assertTrue(refused.returncode and "add --orphan" in refused.stderr)
            said = self.apply("[]", *flags, *more).stderr
            self.assertEqual(said.count("waiting execution"), 1, said)

    def test_a_file_means_the_same_everywhere(self):
        self.worker("w")
        warned = self.apply(FLOW, CARILLON_EDITION="2027").stderr
        self.assertRegex(warned, "(?s)step 'each'.* spread.*step 'page'.* undoes")
        self.assertNotIn("edition", self.job("flow"))
        refused = self.apply("    edition: 2027" + FLOW, status=65).stderr
        self.assertRegex(refused, "(?s)line 7.*'page'.*list of steps.* none .* all ")
        self.assertIn("use 2027", self.apply("    edition: 2028" + FLOW, status=65).stderr)
        settled = FLOW.replace("failure,", "failure, undoes: none, spread: true,")
        self.assertEqual(self.apply("    edition: 2027" + settled).stderr, "")
        exported = self.ctl("job", "export").stdout
        self.assertIn('"edition": 2027', exported)
        self.assertNotIn("mayMove", exported)
        self.assertIn("1 unchanged", self.ctl("job", "apply", "-f", "-", stdin=exported).stdout)
        self.assertIn("removes the job's edition", self.apply(settled, "--dry-run").stderr)
        self.apply(settled)
        self.assertIn("1 unchanged", self.apply(settled).stdout)
        self.apply(FLOW)
        self.assertNotIn("spread", str(self.job("flow")))
        self.ctl("job", "update", "flow", "--set-step", "page when=failure spread -- true")
        self.ctl("job", "update", "flow", "--set-step", "page when=failure -- true")
        self.assertNotIn("spread", str(self.job("flow")))

    def test_an_upgrade_changes_jobs_or_prints_the_lines_for_their_source(self):
        self.worker("w")
        self.apply(FLOW)
        self.apply(FLOW.replace("flow", "owned"), "--owner", "git")
        listener = {"name": "l", "event": "execution.completed", "command": SCRIPT}
        text = json.dumps({"capabilities": {"events": {"listeners": [listener]}}})
        module = write(self.folder / "m", {"module.json": text})
        self.assertIn("'l': the command continues", self.ctl("module", "apply", module).stderr)
        preview = self.ctl("job", "upgrade", "--all", "--dry-run").stdout
        self.assertRegex(
            preview, r"(?s)job flow would.*mayMove: true .*- name: each\n +spread: true"
        )
        self.assertRegex(preview, "(?s)job l is defined in the manifest.*includeParts: true")
        self.assertRegex(preview, "(?s)job owned is defined in the files of owner git.*undoes: all")
        self.assertNotIn("edition", self.job("flow"))
        self.assertEqual(self.ctl("job", "upgrade", "--all").stderr, "")
        editions = [self.job(name).get("edition") for name in ("flow", "l", "owned")]
        self.assertEqual(editions, [2027, None, None])
        self.assertIn("already has edition 2027", self.ctl("job", "upgrade", "flow").stdout)
        self.assertIn("already has", self.ctl("job", "rollback", "flow", "--to", "1").stdout)
        self.ctl("job", "upgrade", status=64)

    def test_the_examples_and_new_modules_have_an_edition(self):
        for name in "fleet", "nightly-etl", "rolling-restart":
            self.ctl("module", "apply", ROOT / "cluster/examples" / name)
        self.ctl("module", "init", self.folder / "new", "--language", "sh")
        self.ctl("module", "apply", self.folder / "new")
        self.assertIn("all jobs already", self.ctl("job", "upgrade", "--all").stdout)

    def test_an_earlier_cluster_accepts_only_jobs_without_an_edition(self):
        cluster = self.enterContext(Cluster(1, programs=old_clusterd("5fb6ca8").parent))
        cluster.machine_version = 11
        cluster.start()
        self.endpoint = cluster.endpoints
        self.apply("    edition: none" + FLOW)
        self.ctl("job", "update", "flow", "--unset-step", "each")
        for words in [
            ("job", "upgrade", "flow"),
            ("run", "--edition", "2027", "--", "true"),
            ("module", "apply", ROOT / "cluster/examples/nightly-etl"),
        ]:
            self.assertIn("requires release 0.6.0", self.ctl(*words, status=None).stderr)

    def test_an_earlier_clusterctl_keeps_what_it_cannot_see(self):
        program = old_clusterd("5fb6ca8").with_name("clusterctl")

        def old(*words, stdin=None):
            done = subprocess.run(
                [program, "job", *words],
                env=os.environ | {"CARILLON_ENDPOINTS": self.endpoint},
                input=stdin,
                capture_output=True,
                text=True,
            )
            self.assertEqual(done.returncode, 0, done.stderr)
            return done.stdout

        self.apply(FLOW)
        self.ctl("job", "upgrade", "flow")
        expected = self.ctl("job", "export").stdout
        old("apply", "-f", "-", stdin=old("export").replace("[1]", "[2]"))
        self.assertEqual(self.ctl("job", "export").stdout, expected.replace("[1]", "[2]"))
        old("update", "flow", "--set-step", "find -- echo [1] >&3")
        self.assertEqual(self.ctl("job", "export").stdout, expected)
        old("rollback", "flow", "--to", "1")
        self.assertEqual(self.ctl("job", "export").stdout, expected)

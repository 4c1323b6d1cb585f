"""Defining steps and targets with clusterctl, and the checks and warnings of a node."""

import json

from modules import NodeCase, ctl, write

NEEDS_VM = {"type": "object", "required": ["vm"]}


class Definitions(NodeCase):
    def job(self, name):
        return json.loads(self.ctl("job", "get", name, "-o", "json").stdout)

    def module(self, *jobs):
        text = json.dumps({"name": "m", "capabilities": {"jobs": {"handlers": jobs}}})
        return write(self.folder / "m", {"module.json": text})

    def test_flags_files_and_warnings(self):
        script = write(self.folder, {"up.sh": "one\ntwo\n"}) / "up.sh"
        self.ctl("job", "create", "part", "--command", "true")
        steps = [
            "drain on=lb1 timeout=2m retries=0 -- lbctl drain",
            f"up:drain allow-failure -- @{script}",
            'each=part:up for-each=/payload/x parallel=2 {"x": [1, 2]}',
            "back when=always undoes=all -- lbctl add",
        ]
        flags = "--user app --shell /bin/bash --on role=web --target all --wave 25% --canary 1"
        made = self.ctl("job", "create", "f", *flags.split(), *(f"--step={one}" for one in steps))
        self.assertNotIn("no effect", made.stderr)
        self.assertEqual(self.job("f")["target"], {"mode": "ALL", "wavePercent": 25, "canary": 1})
        self.assertRegex(
            self.ctl("job", "get", "f").stdout,
            r"drain on=.*lb1.* timeout=2m retries=0\n +\$ lbctl drain\n +up:drain allow-failure\n"
            r" +\$ one\n +two\n +each=part",
        )
        exported = self.ctl("job", "export", "f").stdout
        for text in (exported, exported.replace('"wavePercent": 25', '"wave": "25%"')):
            self.assertIn("1 unchanged", self.ctl("job", "apply", "-f", "-", stdin=text).stdout)

        self.ctl("job", "update", "f", "--wave", "2", "--wave-percent", "5", status=64)
        for partial in "up:drain -- a", "up allow-failure -- a":
            lossy = self.ctl("job", "update", "f", "--set-step", partial, status=64).stderr
            self.assertIn("would remove settings of 'up:drain allow-failure'", lossy)
        step = "up:drain allow-failure -- a\r\nb"
        windows = self.ctl("job", "update", "f", "--set-step", step, status=65)
        self.assertIn("Windows (CRLF) line ends", windows.stderr)
        changes = ["--set-step", "up:drain -- a\nb", "--unset-step", "back", "--wave", "0"]
        changes += ["--unset-step", "up"]
        warned = self.ctl("job", "update", "f", *changes, "--stop-after", "1").stderr
        self.assertRegex(warned, "stop_after has no effect")
        self.assertEqual([one["name"] for one in self.job("f")["steps"]], ["drain", "up", "each"])

        self.ctl("job", "create", "jobs", "--step", "part")
        self.assertNotIn("no effect", self.ctl("job", "update", "jobs", "--priority", "2").stderr)
        self.assertIn("no effect", self.ctl("job", "update", "jobs", "--retries", "3").stderr)
        self.assertIn("flows 'f', 'jobs'", self.ctl("job", "delete", "part", "--yes").stderr)
        self.assertIn("job 'part', which does not exist", self.ctl("job", "get", "jobs").stdout)

    def test_a_job_gets_only_valid_payloads_from_steps(self):
        boot = {"name": "boot", "command": "true", "payloadSchema": NEEDS_VM}
        inner = {"name": "inner", "steps": [{"name": "boot"}]}
        each = {"name": "each", "steps": [{"name": "inner", "forEach": "/payload/vms"}]}
        fixed = {"name": "fixed", "steps": [{"name": "inner", "payload": {}}]}
        refused = self.ctl("module", "apply", self.module(boot, inner, fixed), status=65)
        self.assertRegex(refused.stderr, "steps/0/payload.*/vm is required.*step 'inner/boot'")
        self.ctl("module", "apply", self.module(boot, inner, each))
        self.ctl("job", "create", "own", "--step", 'boot {"vm": 1}')
        refused = self.ctl("job", "update", "own", "--step", "boot {}", status=65)
        self.assertIn("steps[0].payload", refused.stderr)
        for job, payload, error in (
            ("own", {}, ""),
            ("inner", {"vm": 1}, ""),
            ("inner", {}, "step 'boot' passes it"),
            ("each", {"vms": [{"vm": 1}]}, ""),
            ("each", {"vms": [{"vm": 1}, {}]}, "payload/vms/1: "),
        ):
            run = ["execution", "run", job, "--payload", json.dumps(payload)]
            self.assertIn(error, self.ctl(*run, status=65 if error else 0).stderr)

    def test_module_run_runs_one_step(self):
        steps = [
            {
                "name": "own",
                "command": "echo $A $CARILLON_HOST $CARILLON_ITEM",
                "forEach": "/payload",
            },
            {"name": "other", "payload": 7},
        ]
        folder = self.module(
            {"name": "f", "steps": steps, "environment": {"A": "a"}},
            {"name": "other", "command": "echo got $CARILLON_PAYLOAD $CARILLON_STEP"},
        )
        run = ["module", "run", folder, "f"]
        self.assertIn("(own, other)", ctl(*run, status=64).stderr)
        self.assertIn("--item", ctl(*run, "--step", "own", status=64).stderr)
        self.assertIn("a h 3", ctl(*run, "--step", "own", "--item", "3", "--host", "h").stdout)
        self.assertRegex(ctl(*run, "--step", "other").stdout, "got .* other")

"""Outputs, scripts of several lines, and steps that are treated as done, with a real worker."""

import json

from modules import PATH, NodeCase, ctl, write

WRITE = r"""printf 'text<<END\na\n\n\033b=$(c)\nEND\n' >>"$CARILLON_OUTPUT" """


class StepValues(NodeCase):
    def setUp(self):
        super().setUp()
        self.worker("h1", "--label", "host=h1", "--worker-path", PATH)

    def create(self, name, **keys):
        self.api.ok("POST", "/jobs", {"name": name} | keys)

    def test_a_job_can_write_outputs_however_it_is_run(self):
        self.create("write", command=WRITE)
        self.create("hosts", command=WRITE, target={"mode": "ALL"})
        self.create("items", steps=[{"name": "write", "forEach": "/payload/list"}])
        for job in "write", "hosts", "items":
            self.assertEqual(self.ended(self.execute(job, {"list": [1]}))["state"], "COMPLETED")

        # Only the worker knows whether the output fills the required parameter.
        schema = {"required": ["text"], "properties": {"text": {"x-variable": True}}}
        self.create("read", command="jq -n env.text >&3", payloadSchema=schema)
        self.create("flow", steps=[{"name": "write"}, {"name": "read", "needs": ["write"]}])
        run = self.ended(self.execute("flow"))["id"]
        read = self.api.ok("GET", f"/executions/{run}/flow")["nodes"][-1]["execution"]["id"]
        self.assertEqual(self.ended(read)["result"], "a\n\n\033b=$(c)")
        shown = r'text="a\n\n\u001bb=$(c)"'
        self.assertIn(f"on h1; {shown}", self.ctl("execution", "flow", run).stdout)

        jobs = [{"name": "write", "command": WRITE}, {"name": "f", "steps": [{"name": "write"}]}]
        manifest = json.dumps({"name": "m", "capabilities": {"jobs": {"handlers": jobs}}})
        module = write(self.folder / "m", {"module.json": manifest})
        ctl("module", "run", module, "write")
        self.assertIn(shown, ctl("module", "run", module, "f", "--step", "write").stdout)

    def test_inputs_turn_a_plain_item_into_values(self):
        schema = {"required": ["n"], "properties": {"n": {"x-variable": True, "type": "integer"}}}
        step = {"name": "show", "forEach": "/payload/l", "inputs": {"n": "item", "v": "payload.x"}}
        show = {"name": "show", "command": 'echo "<$n $v>"', "payloadSchema": schema}
        jobs = {"jobs": {"handlers": [show, {"name": "each", "steps": [step]}]}}
        manifest = json.dumps({"name": "m", "capabilities": jobs})
        module = write(self.folder / "m", {"module.json": manifest})
        payload = "--payload", '{"l": [7], "x": "y"}'
        local = ctl("module", "run", module, "each", "--step", "show", "--item", "7", *payload)
        self.assertIn("<7 y>", local.stdout)
        self.ctl("module", "apply", module)
        run = self.ended(self.execute("each", {"l": [7], "x": "y"}))["id"]
        self.assertIn("<7 y>", self.ctl("logs", run).stdout)

    def test_a_script_stops_at_its_first_failed_line(self):
        script = "# comment\necho one\nno-such-program\necho two"
        for shell in "dash", "bash":
            self.create(shell, command=script, shell=f"/bin/{shell}")
            run = self.ended(self.execute(shell))
            self.assertRegex(run["error"], "3: no-such-program")
            self.assertNotIn("two", self.ctl("logs", run["id"]).stdout)
            self.assertEqual(self.api.ok("GET", f"/executions/{run['id']}")["command"], script)

    def test_a_run_continues_after_a_step_that_is_treated_as_done(self):
        steps = [
            {"name": "check", "command": "false"},
            {"name": "publish", "command": "echo published", "needs": ["check"]},
            {"name": "page", "command": "true", "when": "FAILURE", "undoesNothing": True},
        ]
        self.create("flow", steps=steps)
        requeue = [
            "execution",
            "requeue",
            self.ended(self.execute("flow"))["id"],
            "--done",
            "check",
        ]
        self.assertIn("requires --note", self.ctl(*requeue, status=64).stderr)
        plan = self.ctl(*requeue, "--dry-run").stdout
        self.assertRegex(plan, r"check +treat as done .*\npublish +run .*\npage +may run ")
        new = self.ctl(*requeue, "--note", "false alarm", "-o", "name").stdout.strip()
        self.assertEqual(self.ended(new)["state"], "COMPLETED")
        self.assertIn("published", self.ctl("logs", new).stdout)
        flow = self.ctl("execution", "flow", new).stdout
        self.assertRegex(flow, "check +TREATED_AS_DONE .*false alarm")
        self.assertNotIn("requeue", flow)

"""Parameters from every origin, with a real node and real workers."""

import json

from modules import PATH, NodeCase, ctl, write
from nodes import eventually

SHOW = 'echo "<$service $wait>"'
PARAMS = ["--param", "service=web|db", "--param", "wait:integer=30"]
EVENT = ["event", "id", "offset", "time", "source", "payload"]
SCHEMA = {
    "required": ["service"],
    "additionalProperties": False,
    "properties": {
        "service": {"x-variable": True, "enum": ["web", "db"]},
        "wait": {"x-variable": True, "type": "integer", "default": 30},
    },
}


class Parameters(NodeCase):
    def setUp(self):
        super().setUp()
        self.worker("h1", "--label", "host=h1", "--worker-path", PATH)
        self.ctl("job", "create", "restart", "--command", SHOW, "--retries", "2", *PARAMS)
        self.seen = set()

    def output(self, *arguments, status=0):
        done = self.ctl(*arguments, status=status)
        return done.stdout + done.stderr

    def module(self, jobs=(), listeners=()):
        capabilities = {"jobs": {"handlers": jobs}, "events": {"listeners": listeners}}
        capabilities["routes"] = [{"name": "go", "event": "m.go"}]
        text = json.dumps({"name": "m", "capabilities": capabilities})
        return write(self.folder / "m", {"module.json": text})

    def next_run(self, job):
        """Waits for the job's next execution, and returns its log and its error."""

        def new():
            listed = self.ctl("execution", "list", "--job", job, "-o", "name").stdout
            return set(listed.split()) - self.seen

        eventually(f"{job} runs", new)
        [execution] = new()
        self.seen.add(execution)
        self.ended(execution)
        self.last = self.api.ok("GET", f"/executions/{execution}")
        return self.ctl("logs", execution).stdout + self.last.get("error", "")

    def test_values_stay_text_and_bad_ones_are_refused(self):
        self.assertIn("<db 30>", self.output("job", "run", "restart", "service=db", "--wait"))
        self.assertRegex(self.output("job", "get", "restart"), r"web\|db +\(required\)\n +wait:")
        self.assertRegex(self.output("execution", "get", "restart"), "param +wait=30")
        file = self.folder / "out"
        self.ctl("job", "create", "t", "--command", f'printf %s "$t" > {file}', "--param", "t=x")
        for text in ("", "'a' \"b\"\n$(echo c) `echo d` $HOME \\ * é=\n", "y" * 65536):
            self.ctl("run", "t", f"t={text}", "--wait")
            self.assertEqual(file.read_text(), text)
        for words, status, error in (
            (["restart"], 65, "parameter 'service' is required"),
            (["restart", "service=mail"], 65, "must be one of"),
            (["restart", "servise=db"], 64, "did you mean 'service'"),
            (["restart", "db"], 64, "KEY=VALUE"),
            (["restart", "service=db", "service=web"], 64, "more than once"),
            (["restart", "service=db", "wait=soon"], 64, "whole number"),
            (["t", "--payload", '{"PATH": "/x"}'], 65, "allowed properties are t"),
            (["t", "--payload", '{"t": "\\u0000"}'], 65, "NUL"),
            (["t", "--content-type", "text/plain"], 65, "application/json"),
            (["t", "--payload", json.dumps(dict.fromkeys(EVENT, ""))], 65, "form of an event"),
            (["t", "--payload", json.dumps(dict.fromkeys(sorted(EVENT)))], 65, "form of an event"),
            (["t", "--payload", "[]"], 65, "JSON object"),
            (["t", "t=" + "y" * 65537], 65, "too long"),
        ):
            self.assertIn(error, self.output("run", *words, status=status))

    def test_every_way_of_defining_a_job_checks_its_parameters(self):
        schema = {"properties": {"LD_PRELOAD": {"x-variable": True}}}
        bad = {"name": "bad", "command": "true", "payloadSchema": schema}
        file = write(self.folder, {"bad.json": json.dumps(bad)}) / "bad.json"
        for words, error in (
            (["create", "bad", "--command", "true", "--param", "PATH"], "reserved"),
            (["update", "restart", "--param", "BASH_ENV"], "reserved"),
            (["apply", "-f", file], "reserved"),
            (["update", "restart", "--set-env", "wait=1"], "also set"),
            (["update", "restart", "--secret", "s=wait"], "also set"),
            (["update", "restart", "--step", "s [1] -- true"], "must be a JSON object"),
            (["update", "restart", "--step", 's {"service": "x"} -- true'], "must be one of"),
            (["update", "restart", "--schedule", "@daily"], "'service' is required"),
        ):
            self.assertIn(error, self.output("job", *words, status=65))
        for parts in (([bad], []), ([], [bad | {"event": "m.go"}])):
            self.assertIn(
                "reserved", self.output("module", "apply", self.module(*parts), status=65)
            )
        self.assertIn("reserved", ctl("module", "run", self.module([bad]), status=1).stderr)
        good = self.module([{"name": "a", "command": SHOW, "payloadSchema": SCHEMA}])
        self.assertIn("<db 30>", ctl("module", "run", good, "service=db").stdout)
        widening = "job", "update", "restart", "--param=wait=6"
        self.assertIn("more values", self.output(*widening, status=64))
        self.ctl(*widening, "--unset-param=wait")
        exported = self.ctl("job", "export", "restart").stdout
        self.assertIn("1 unchanged", self.ctl("job", "apply", "-f", "-", stdin=exported).stdout)

    def test_schedules_batches_and_requeues(self):
        self.ctl("schedule", "create", "s", "--job", "restart", "--every", "300d", "service=db")
        self.ctl("schedule", "trigger", "s")
        self.assertIn("<db 30>", self.next_run("restart"))
        self.ctl("schedule", "update", "s", "wait=1")
        self.ctl("schedule", "trigger", "s", "service=web")
        self.assertIn("<web 1>", self.next_run("restart"))
        self.assertIn("restart/s", self.output("job", "update", "restart", "--param=x", status=65))
        batch = {"requests": [{"job": "restart", "payload": {"service": "web"}}]}
        self.api.ok("POST", "/executions:batch", batch)
        self.assertIn("<web 30>", self.next_run("restart"))
        self.ctl("job", "update", "restart", "--param", "wait:integer=5")
        self.ctl("execution", "requeue", self.last["id"])
        self.assertIn("<web 30>", self.next_run("restart"))
        self.ctl("job", "update", "restart", "--param", "service=db|mail")
        self.ctl("execution", "requeue", self.last["id"])
        self.assertIn("service must be one of", self.next_run("restart"))
        self.assertEqual((self.last["state"], self.last["attempt"]), ("FAILED", 1))

    def test_a_follow_up_is_validated_and_gets_the_defaults(self):
        self.ctl("job", "create", "first", "--handler", "h", "--queue", "q")
        self.execute("first")
        hello = {"name": "own", "handlers": [{"name": "h"}], "capacity": 1, "queues": ["q"]}
        session = "/sessions/" + self.api.ok("POST", "/sessions", hello)["welcome"]["session"]
        [lease] = self.api.ok("POST", f"{session}:lease", {})["leases"]

        def complete(payload):
            report = {key: lease[key] for key in ("execution", "token")}
            report["enqueues"] = [{"job": "restart", "payload": payload}]
            self.api.ok("POST", f"{session}:complete", {"complete": report})

        self.assertRaisesRegex(AssertionError, "is required", complete, {})
        complete({"service": "web"})
        self.assertIn("<web 30>", self.next_run("restart"))

    def test_values_of_events_are_validated_before_the_start(self):
        self.ctl(
            "job", "create", "lax", "--command", SHOW, "--param=service=", "--param=wait:integer=1"
        )
        listener = {"event": "m.go", "payloadSchema": SCHEMA}
        own, flow = {"name": "own", "command": SHOW}, {"name": "flow", "steps": [{"name": "lax"}]}
        self.ctl("module", "apply", self.module([], [listener | own, listener | flow]))
        self.ctl("consumer", "create", "c", "--events", "m.go", "--job", "restart")
        for payload, expected in (
            ({"service": "db", "PATH": "/x"}, "<db 30>"),
            ({"service": "mail"}, "service must be one of"),
            ({}, "service is required"),
            (["db"], "must be a JSON object"),
        ):
            self.api.ok("POST", "/modules/m/hooks/go", payload)
            for job in ("own", "lax", "restart"):
                self.assertIn(expected, self.next_run(job), job)

    def test_invalid_values_of_an_event_do_not_reach_a_step_without_parameters(self):
        jobs = [{"name": name, "command": "echo got $(cat)"} for name in ("plain", "apart")]
        steps = [{"name": "plain"}, {"name": "apart", "payload": [1]}]
        flow = {"name": "flow", "event": "m.go", "payloadSchema": SCHEMA, "steps": steps}
        self.ctl("module", "apply", self.module(jobs, [flow | {"childPolicy": "ignore"}]))
        for service, expected in ("db", "got"), ("mail", "service must be one of"):
            self.api.ok("POST", "/modules/m/hooks/go", {"service": service})
            for job in "apart", "plain":
                self.assertIn(expected, self.next_run(job), job)

    def test_an_invalid_item_of_a_result_fails_before_it_starts(self):
        command = {"command": "echo got-$(cat)"}
        for name, body in ("one", command), ("many", {"steps": [command | {"name": "a"}]}):
            self.api.ok("POST", "/jobs", body | {"name": name, "payloadSchema": {"maximum": 1}})
            steps = [
                {"name": "find", "command": "echo '[1, 2]' >&3"},
                {"name": name, "job": name, "needs": ["find"], "forEach": "/results/find"},
            ]
            steps[1]["parallel"] = 1
            self.api.ok("POST", "/jobs", {"name": f"each-{name}", "steps": steps})
            run = self.ended(self.execute(f"each-{name}", {}))["id"]
            self.assertIn("got-1", self.output("logs", run))
            self.assertNotIn("got-2", self.output("logs", run))
            listed = self.output("execution", "get", run, "-o", "json")
            self.assertNotEqual(json.loads(listed)["state"], "COMPLETED")

    def test_the_leader_validates_the_values_for_a_worker_that_cannot(self):
        self.ctl("job", "create", "plain", "--handler", "h", "--queue", "q")
        flow = {"name": "flow", "event": "m.go", "payloadSchema": SCHEMA}
        self.ctl("module", "apply", self.module([], [flow | {"steps": [{"name": "plain"}]}]))
        hello = {"name": "own", "handlers": [{"name": "h"}], "capacity": 1, "queues": ["q"]}
        session = "/sessions/" + self.api.ok("POST", "/sessions", hello)["welcome"]["session"]

        def leases(service):
            self.api.ok("POST", "/modules/m/hooks/go", {"service": service})
            return len(self.api.ok("POST", f"{session}:lease", {}).get("leases", []))

        self.assertEqual(leases("mail"), 0)
        self.assertIn("service must be one of", self.next_run("plain"))
        self.assertEqual(leases("db"), 1)

        # A poll without `last_grant` gets that lease again, unless it has been cancelled.
        (lease,) = self.api.ok("POST", f"{session}:lease", {})["leases"]
        self.api.ok("POST", f"/executions/{lease['execution']}:cancel", {})
        self.assertEqual(self.api.ok("POST", f"{session}:lease", {}).get("leases", []), [])

        # A worker with only this feature does not validate all values.
        self.api.ok("POST", f"{session}:close", {})
        hello |= {"capabilities": {"features": ["parameters"]}}
        session = "/sessions/" + self.api.ok("POST", "/sessions", hello)["welcome"]["session"]
        self.assertEqual(leases("mail"), 0)

    def test_the_leader_validates_inherited_values_for_a_worker_that_cannot(self):
        self.ctl("job", "create", "plain", "--handler", "h", "--queue", "q")
        flow = {"name": "flow", "event": "m.go", "payloadSchema": SCHEMA}
        self.ctl(
            "module",
            "apply",
            self.module([], [flow | {"steps": [{"name": "plain", "payload": 1}]}]),
        )
        hello = {"name": "own", "handlers": [{"name": "h"}], "capacity": 1, "queues": ["q"]}
        hello["capabilities"] = {"features": ["launch", "parameters", "outputs"]}
        session = "/sessions/" + self.api.ok("POST", "/sessions", hello)["welcome"]["session"]
        for service, count in ("mail", 0), ("db", 1):
            self.api.ok("POST", "/modules/m/hooks/go", {"service": service})
            self.assertEqual(
                len(self.api.ok("POST", f"{session}:lease", {}).get("leases", [])), count
            )

    def test_new_keys_warn_about_waiting_executions(self):
        job = {"name": "keyed", "command": "true"}
        self.ctl("module", "apply", self.module([job]))
        self.ctl("run", "keyed", "--delay", "1h")
        job |= {"concurrencyPerKey": 1, "concurrencyPointer": "/a"}
        self.assertIn("keep the keys", self.output("module", "apply", self.module([job])))
        job["concurrencyPerKey"] = 2
        self.assertNotIn("keep the keys", self.output("module", "apply", self.module([job])))

    def test_all_parts_of_an_approved_run_get_the_approved_values(self):
        self.worker("h2", "--label", "host=h2", "--worker-path", PATH)
        steps = [f"plain -- {SHOW}", f'own {{"wait": 1}} -- {SHOW}', "restart"]
        steps.append(f"each for-each=/payload/list -- {SHOW}")
        flags = [f"--step={step}" for step in steps] + ["--target=all", "--approval=operator"]
        flags += ["--param=service=web|*db", "--param=wait:integer=5", "--param=list:array=[1,2]"]
        self.ctl("job", "create", "flow", *flags)
        run = self.ctl("run", "flow", "wait=7", "-o", "name").stdout.strip()
        self.assertRegex(self.output("execution", "approvals"), r"service=db\n +wait=7")
        self.ctl("queue", "pause", "default")
        self.ctl("execution", "approve", run)
        for job in ("flow", "restart"):
            self.ctl("job", "update", job, "--param=service=*x|y", "--unset-param=wait")
        self.ctl("queue", "resume", "default")
        self.ended(run)
        log = self.output("logs", run)
        self.assertEqual((log.count("<db 7>"), log.count("<db 1>")), (8, 2), log)

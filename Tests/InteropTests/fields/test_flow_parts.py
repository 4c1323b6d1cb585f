"""The fields of steps and targets, and what leases, executions and graphs say about a flow's parts."""

import base64
import json
import unittest

from nodes import eventually

from .api import encoded
from .node import node
from .world import World


def parsed(message, field):
    return json.loads(base64.b64decode(message[field])) if field in message else None


def variables(lease):
    return lease.get("launch", {}).get("environment", {})


class FlowParts(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.api = cls.enterClassContext(node())

    def setUp(self):
        self.world, self.sessions = World(self.api), {}

    def add_hosts(self, role, *hosts):
        for host in hosts:
            hello = self.world.hello() | {"name": host, "labels": {"host": host, "role": role}}
            hello["capabilities"] = {"features": ["commands", "launch"]}
            self.sessions[host] = self.api("OpenSession", hello=hello)["welcome"]["session"]

    def create(self, suffix, steps, **fields):
        job = {"name": self.world.name + suffix, "queue": self.world.name, "steps": steps}
        return self.api("CreateJob", job=job | fields)["name"]

    def begin(self, steps, payload=None, **fields):
        job = self.create("flow", steps, **fields)
        return self.api("Enqueue", job=job, payload=encoded(json.dumps(payload)))["execution"]

    def held(self):
        """Returns the leases of all workers, each with the name of its worker."""
        return [
            lease | {"worker": host}
            for host, session in self.sessions.items()
            for lease in self.api("LeaseExecutions", session=session, count=9, wait="0.01s").get(
                "leases", []
            )
        ]

    def finish(self, run, answer=lambda lease: None):
        """Ends each lease with its answer, where False is a failure. Returns the leases in order."""
        leases = []

        def has_ended():
            for lease in self.held():
                leases.append(lease)
                session, result = self.sessions[lease["worker"]], answer(lease)
                report = {key: lease[key] for key in ("execution", "token")}
                if result is False:
                    report |= {"final": True, "error": "it broke"}
                    self.api("FailExecution", session=session, fail=report)
                else:
                    report["result"] = encoded(json.dumps(result))
                    self.api("CompleteExecution", session=session, complete=report)
            return self.execution(run)["state"] in ("COMPLETED", "FAILED")

        eventually("the end of the run", has_ended)
        return leases

    def execution(self, execution):
        return self.api("GetExecution", execution=execution)

    def nodes(self, run, depth):
        nodes = self.api("GetFlow", execution=run, depth=depth)["nodes"]
        return [one for one in nodes if one.get("depth") == depth]

    def test_a_step_has_its_own_command_limits_and_workers(self):
        self.add_hosts("web", "web1")
        self.add_hosts("balancer", "lb")
        own = {"on": "role = balancer", "timeout": "77s", "retries": 4}
        steps = [{"name": "out", "command": "a"} | own, {"name": "stop", "command": "b"}]
        run = self.begin(
            steps,
            target={"mode": "ALL"},
            placement={"required": "role = web"},
            timeouts={"attempt": "99s"},
        )
        seen = [
            (
                one["launch"]["command"],
                one["worker"],
                one["host"],
                one["timeout"],
                one["max_attempts"],
            )
            + (variables(one),)
            for one in self.finish(run)
        ]
        host = {"CARILLON_HOST": "web1"}
        self.assertEqual(
            sorted(seen),
            [("a", "lb", "web1", "77s", 5, host), ("b", "web1", "web1", "99s", 1, host)],
        )

    def test_conditions_decide_which_steps_run(self):
        self.add_hosts("web", "web1")
        steps = [
            {"name": "lint", "allow_failure": True},
            {"name": "build", "needs": ["lint"], "when": "SUCCESS"},
            {"name": "ship", "needs": ["build"]},
            {"name": "alert", "when": "FAILURE", "undoes_all": True},
            {"name": "tidy", "when": "ALWAYS", "undoes_all": True},
        ]
        job = self.create("flow", [step | {"command": "a"} for step in steps])
        for failing, skipped, state in ("lint", "alert", "COMPLETED"), ("build", "ship", "FAILED"):
            run = self.api("Enqueue", job=job)["execution"]
            leases = self.finish(run, lambda lease, failing=failing: lease["step"] != failing)
            ran = {step["name"] for step in steps} - {skipped}
            self.assertCountEqual([lease["step"] for lease in leases], ran)
            self.assertEqual(self.execution(run)["state"], state)
            marks = "allow_failure", "runs_on_failure", "runs_always", "skipped"
            self.assertEqual(
                [[one["label"] for one in self.nodes(run, 1) if one.get(mark)] for mark in marks],
                [["lint"], ["alert"], ["tidy"], [skipped]],
            )
        self.assertEqual(
            self.execution(run)["failed_part"],
            {"path": "build", "execution": leases[1]["execution"], "job": job}
            | {"state": "FAILED", "error": "it broke"}
            | {key: self.execution(leases[1]["execution"])[key] for key in ["end_reason"]},
        )

    def test_a_step_has_its_own_process_settings(self):
        features = ["commands", "launch", "secrets", "masking", "launcher:ssh"]
        capabilities = {"features": features, "users": ["carillon", "*"]}
        hello = self.world.hello() | {"capabilities": capabilities}
        self.sessions["any"] = self.api("OpenSession", hello=hello)["welcome"]["session"]
        remote = {"user": "deploy", "launcher": "ssh", "launcher_options": {"host": "db1"}}
        ways = {"environment": "A", "file": "B", "descriptor": 5}
        secrets = [{"name": way, way: value} for way, value in ways.items()]
        steps = [
            {"name": "a", "command": "a", "environment": {"MODE": "fast"}} | remote,
            {"name": "b", "command": "b", "needs": ["a"], "secrets": secrets},
        ]
        first, second = self.finish(self.begin(steps, environment={"MODE": "safe"}))
        self.assertEqual({key: first["launch"].get(key) for key in remote}, remote)
        self.assertFalse(remote.keys() & second["launch"].keys())
        self.assertEqual([variables(one)["MODE"] for one in (first, second)], ["fast", "safe"])
        self.assertEqual([one.get("secrets") for one in (first, second)], [None, secrets])

    def test_only_the_step_that_asks_keeps_its_background_processes(self):
        hello = self.world.hello() | {"capabilities": {"features": ["commands", "keep-background"]}}
        self.sessions["any"] = self.api("OpenSession", hello=hello)["welcome"]["session"]
        steps = [
            {"name": "a", "command": "a", "keep_background": True},
            {"name": "b", "command": "b", "needs": ["a"]},
        ]
        leases = self.finish(self.begin(steps))
        self.assertEqual([one["launch"].get("keep_background") for one in leases], [True, None])

    def test_a_job_a_step_and_a_one_off_command_wait_for_a_new_boot(self):
        name, reboot = self.world.name, {"command": "reboot", "expect_reboot": True}

        def boot(boot_id):
            for session in self.sessions.values():
                self.api("CloseSession", session=session)
            capabilities = {"features": ["commands"], "boot_id": boot_id}
            hello = self.world.hello() | {"labels": {"host": name}, "capabilities": capabilities}
            self.sessions[name] = self.api("OpenSession", hello=hello)["welcome"]["session"]

        starts = {
            "job": lambda: self.begin([], **reboot),
            "step": lambda: self.api("Enqueue", job=self.create("s", [{"name": "a"} | reboot]))[
                "execution"
            ],
            "one-off": lambda: self.api("RunCommand", queue=name, **reboot)["id"],
        }
        boot("first")
        for kind, start in starts.items():
            with self.subTest(kind):
                run = start()
                (lease,) = eventually("a lease", self.held)
                report = {key: lease[key] for key in ("execution", "token")}
                self.api("CompleteExecution", session=self.sessions[name], complete=report)
                waiting = self.execution(lease["execution"])
                self.assertEqual(waiting["state"], "RUNNING")
                self.assertTrue(waiting["awaiting_reboot"])
                boot(f"after the {kind}")
                self.assertEqual(self.finish(run), [])
                self.assertEqual(self.execution(run)["state"], "COMPLETED")

    def test_a_requeue_runs_the_plan_that_it_listed(self):
        self.add_hosts("web", "web1")
        undo = {"name": "c", "command": "c", "when": "ALWAYS", "undoes": ["a"]}
        steps = [{"name": "a", "command": "a"}, {"name": "b", "command": "b", "needs": ["a"]}, undo]
        run = self.begin(steps)
        self.finish(run)
        request = {"selection": {"ids": [run]}, "from_step": "b"}
        plan = self.api("RequeueExecutions", **request, validate_only=True)["items"][0]["plan"]
        self.assertEqual(
            [(part["path"], part["reason"], part.get("cause")) for part in plan["parts"]],
            [("a", "UNDONE", "c"), ("b", "REQUESTED", None), ("c", "FOLLOWS", "b")],
        )
        request["fingerprints"] = [plan["fingerprint"]]
        with self.assertRaisesRegex(Exception, "differ from those that were listed"):
            self.api("RequeueExecutions", **request | {"from_step": "c"})
        (item,) = self.api("RequeueExecutions", **request)["items"]
        self.assertEqual(
            [lease["step"] for lease in self.finish(item["requeued_as"])], ["a", "b", "c"]
        )

    def test_a_step_fans_out_over_a_list(self):
        self.add_hosts("web", "web1")
        items = ["a b", {"n": 1}, "", "nul\0"]
        steps = [
            {"name": "each", "command": "a", "for_each": "/payload/list", "parallel": 2},
            {"name": "sum", "command": "b", "needs": ["each"]},
        ]
        run = self.begin(steps, {"list": items})
        eventually("two items run", lambda: len(self.held()) == 2)
        self.assertEqual(
            [
                (one["item_number"], one["label"], "id" in one["execution"])
                for one in self.nodes(run, 2)
            ],
            [(1, "a b", True), (2, '{"n":1}', True), (3, '""', False), (4, r'"nul\u0000"', False)],
        )
        *parts, last = self.finish(run, lambda lease: [parsed(lease, "item")])
        self.assertEqual([parsed(one, "item") for one in parts], items)
        self.assertEqual([parsed(self.execution(one["execution"]), "item") for one in parts], items)
        self.assertEqual(
            [variables(one)["CARILLON_ITEM"] for one in parts],
            ["a b", '{"n": 1}', "", r'"nul\u0000"'],
        )
        self.assertEqual(variables(last), {"CARILLON_HOST": "web1"})
        self.assertEqual(
            [(one.get("item_number"), parsed(one, "result")) for one in last["children"]],
            [(None, None), *((number, [item]) for number, item in enumerate(items, 1))],
        )

    def test_results_of_nested_fan_outs_have_distinct_places(self):
        self.add_hosts("web", "web1")
        inner = self.create("inner", [{"name": "cell", "command": "a", "for_each": "/payload"}])
        steps = [{"name": "row", "job": inner, "for_each": "/payload"}]
        steps += [{"name": "sum", "command": "b", "needs": ["row"]}]
        leases = self.finish(self.begin(steps, [[5, 6], [7]]), lambda one: parsed(one, "item"))
        self.assertEqual(
            [
                (one["step"], one["item_number"], parsed(one, "result"))
                for one in leases[-1]["children"]
                if "result" in one
            ],
            [("row/cell/1", 1, 5), ("row/cell/1", 2, 6), ("row/cell/2", 1, 7)],
        )

    def test_a_canary_runs_first_and_waves_are_a_percentage(self):
        self.add_hosts("web", *"abcde")
        target = {"mode": "ALL", "canary": 1, "wave_percent": 40}
        run = self.begin([{"name": "patch", "command": "a"}], target=target)
        self.assertEqual([one["host"] for one in self.finish(run, lambda _: False)], ["a"])
        self.assertEqual(self.execution(run)["failed_part"]["path"], "a/patch")
        self.assertEqual(
            [(one["label"], one["wave"], "canary" in one) for one in self.nodes(run, 1)],
            [("a", 1, True), ("b", 2, False), ("c", 2, False), ("d", 3, False), ("e", 3, False)],
        )

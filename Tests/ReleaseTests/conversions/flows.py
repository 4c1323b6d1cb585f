"""The flows of a workload, and the hosts that run their steps and record each one."""

import json
import math
import threading
from collections import Counter
from collections.abc import Callable
from random import Random
from typing import Any, NamedTuple

from api import TRANSIENT, Json
from cases import Case
from checker.api import Api, Refused, Worker, plain

HOSTS = "h1", "h2", "h3"
FEATURES = ["commands", "launch", "workspace", "parameters"]


class Flow(NamedTuple):
    machine_version: int
    job: dict[str, Any]
    # The steps that a successful run completes, each exactly once.
    steps: list[str]
    # A step that may fail for good, and the steps that such a run completes.
    failure: tuple[str, list[str]] | None = None


def step(name: str, *needs: str, **fields: Any) -> dict[str, Any]:
    work = {} if "command" in fields else {"job": "task"}
    return {"name": name, "needs": list(needs), **work, **fields}


def on_each_host(*steps: str) -> list[str]:
    return [f"{name}@{host}" for name in steps for host in HOSTS]


TASK = {"handler": "h", "retry": {"retries": 1, "delay": "0.02s"}}
FLEET = {"placement": {"required": "role = flows"}, "target": {"mode": "ALL", "wave": 2}}
COMMAND = {"command": "true", "retries": 1}
PAIR = [step("a"), step("b", "a")]

# fmt: off
FLOWS = {
    "task": Flow(2, TASK, ["task"], ("task", [])),
    "diamond": Flow(9, {"steps": [*PAIR, step("c", "a"), step("d", "b", "c")]}, [*"abcd"], ("a", [])),
    "pair": Flow(9, {"steps": PAIR}, [*"ab"], ("b", ["a"])),
    "limited": Flow(9, {"steps": PAIR, "concurrency": {"limit": 2}}, [*"ab"], ("b", ["a"])),
    "nested": Flow(9, {"steps": [step("x"), step("y", "x", job="pair"), step("z", "y")]}, [*"xabz"], ("b", [*"xa"])),
    "family": Flow(9, TASK, ["task", "a", "b", "family"]),
    "fleet": Flow(9, TASK | FLEET, on_each_host("fleet")),
    "fleet-steps": Flow(10, {"steps": PAIR} | FLEET, on_each_host("a", "b")),
    "cleanup": Flow(10, {"steps": [*PAIR, step("tidy", "b", when="ALWAYS"), step("undo", "b", when="FAILURE")]},
                    ["a", "b", "tidy"], ("b", ["a", "tidy", "undo"])),
    "commands": Flow(10, {"steps": [step("a", **COMMAND), step("b", "a", **COMMAND), step("c", "b")]}, [*"abc"]),
    "fan-out": Flow(10, {"steps": [step("a"), step("b", "a", for_each="/results/a/items", parallel=2), step("c", "b")]},
                    ["a", "b1", "b2", "b3", "c"]),
    "conditions": Flow(11, {"workspace": True, "steps": [
        step("a", **COMMAND), step("b", "a", condition="results.a.rows = 0"), step("c", "a", "b", condition="results.a.rows = 3"),
        step("tidy", "c", when="ALWAYS", undoes=["a"], **COMMAND)]}, ["a", "c", "tidy"], ("c", ["a", "tidy"])),
}
# fmt: on


def available(machine_version: int) -> list[str]:
    return [name for name, flow in FLOWS.items() if flow.machine_version <= machine_version]


def definition(name: str) -> dict[str, Any]:
    return {"job": {"name": name, "queue": "flows", **FLOWS[name].job}}


def story(name: str, random: Random) -> list[Case]:
    """Starts a run. Its payload tells the hosts which step to hold, to retry or to fail."""
    flow = FLOWS[name]
    plan = Json(tag="~", flow=name, retried=random.choice(flow.steps))
    if random.random() < 0.6:
        plan["held"] = random.choice(flow.steps)
    if flow.failure and random.random() < 0.4:
        plan["failing"] = flow.failure[0]
    if random.random() < 0.25:
        plan["cancelled"] = True
    request: dict[str, Any] = {"job": name, "payload": plan}
    if name == "family":
        request["children"] = [{"job": job, "payload": plan} for job in ("task", "pair")]
    cases: list[Case] = [("ExecutionService.Enqueue", "", request, {"e": "execution"})]
    if "cancelled" in plan:
        cases.append(("ExecutionService.CancelExecution", "", {"execution": "$e"}))
        if random.random() < 0.5:
            cases.append(("ExecutionService.RequeueExecutions", "", {"selection": {"ids": ["$e"]}}))
    return cases


def outcome(plan: dict[str, Any]) -> tuple[str, Counter[str]]:
    """Returns the final state and the completed steps of a run that nobody has cancelled."""
    flow = FLOWS[plan["flow"]]
    if flow.failure and "failing" in plan:
        return "FAILED", Counter(flow.failure[1])
    return "COMPLETED", Counter(flow.steps)


class Host:
    """A worker whose session and leases outlast the conversion. It runs only within `work`."""

    def __init__(self, api: Api, name: str, machine_version: int) -> None:
        hello: dict[str, Any] = {"host": name, "labels": {"role": "flows", "host": name}}
        if machine_version >= 9:
            hello["capabilities"] = {"features": FEATURES, "users": ["*"]}
        self.name, self.worker = name, Worker(api, name, ["flows"], 1000, **hello)
        # The session outlasts a test, and a renewal of such a long session takes seconds.
        self.worker.renewed = math.inf
        self.open: dict[str, Any] = {}
        # The run's tag and the step of each attempt that has done its work, by execution and attempt.
        self.done: dict[tuple[str, int], tuple[str, str]] = {}
        self.acknowledged: set[str] = set()
        # The tags of the runs with a report that may or may not have been committed.
        self.unanswered: set[str] = set()
        self.holds = True

    def work(self, stopped: threading.Event) -> None:
        while not stopped.is_set():
            try:
                self.open |= {one.execution: one for one in self.worker.lease(50, wait=0.05)}
                for cancel in self.worker.cancels:
                    self.report(self.worker.fail, cancel, outcome="CANCELLED")
                for lease in list(self.open.values()):
                    self.run(lease)
            except Refused as refused:
                if refused.code not in TRANSIENT:
                    raise
                stopped.wait(0.05)

    def run(self, lease: Any) -> None:
        plan = json.loads(lease.payload)
        name = (lease.step or lease.job) + plan.get("item", "")
        if "target" in FLOWS[plan["flow"]].job:
            name += f"@{self.name}"
        if self.holds and plan.get("held") == name:
            return
        if plan.get("failing") == name:
            self.report(self.worker.fail, lease, error="for good", final=True)
        elif plan["retried"] == name and lease.attempt == 1:
            self.report(self.worker.fail, lease, error="this time")
        else:
            self.done[lease.execution, lease.attempt] = plan["tag"], name
            # Each item of a fan-out becomes the payload of its execution.
            result = json.dumps({"rows": 3, "items": [plan | {"item": item} for item in "123"]})
            if self.report(self.worker.complete, lease, result=result.encode()) == "COMPLETED":
                self.acknowledged.add(lease.execution)

    def report(self, method: Callable[..., Any], lease: Any, **fields: Any) -> str:
        """Returns the execution's new state, or nothing if the attempt had already ended."""
        try:
            state = plain(method(lease, **fields))["state"]
        except Refused as refused:
            if refused.code in TRANSIENT and lease.execution in self.open:
                self.unanswered.add(json.loads(self.open[lease.execution].payload)["tag"])
            if refused.reason not in ("TOKEN_STALE", "LEASE_LOST", "EXECUTION_TERMINAL"):
                raise
            state = ""
        self.worker.leases.pop(lease.execution, None)
        self.open.pop(lease.execution, None)
        return str(state)

"""Plays the month: sets the node's clock to each start and each end of a run in turn."""

import hashlib
import json
from collections import Counter, defaultdict
from itertools import pairwise

from rest_api import tar

from .catalog import MODULES, Module
from .node import EstateError, Node
from .plan import DAY, DAYS, FLOW, HOUR, STAGES, At, Job, Plan
from .worker import Run, connect


class History:
    def __init__(self, node: Node, plan: Plan) -> None:
        self.node, self.plan = node, plan
        self.now: float = plan.end - DAYS * DAY
        self.forgiven: list[str] = []
        node.start(at=self.now)
        age = {"age": f"{(DAYS + 5) * DAY}s"}
        kept = {"retention": {"completed": age, "failed": age}, "eventRetention": age}
        # Here the workers take turns, so each is silent for long.
        settings = kept | {"sessionTtl": "600s"}
        node.call("PUT", f"/settings?updateMask={','.join(settings)}", settings)
        self.workers = connect(node, plan)

    def scheduled_since(self, job: Job) -> int:
        """Earlier runs are enqueued, since a schedule cannot be thinned and takes longer to fire."""
        return self.plan.end - (DAY if isinstance(job.timing, At) else 120) - 1

    def play(self, is_thin: bool) -> None:
        node, plan = self.node, self.plan
        starts: dict[float, list[Job]] = defaultdict(list)
        for job in plan.jobs.values():
            for due in plan.thin_due_times(job) if is_thin else plan.due_times(job):
                starts[due].append(job)
        releases = sorted({self.now, *map(self.scheduled_since, plan.jobs.values())})
        stuck = {plan.end - 2 * HOUR * (n + 1) + 17.0: job for n, job in enumerate(plan.stuck)}
        for time in sorted({*starts, *releases, *stuck, *plan.flow_times()}):
            self.advance(time)
            if time in releases:
                for module in MODULES:
                    self.apply(module, f"{len(module.name) % 4 + 1}.{releases.index(time)}.0")
            if time in stuck:
                node.post("/executions", job=stuck[time].name)
            if time in plan.flow_times():
                node.post("/executions", job=FLOW)
                self.start([plan.jobs[FLOW]] * len(STAGES[0]))
            asked = [{"job": job.name} for job in starts[time] if time < self.scheduled_since(job)]
            if asked:
                node.post("/executions:batch", requests=asked)
            self.start(starts[time])
        self.advance(plan.end + 30)
        node.post("/executions:discard", selection={"ids": self.forgiven})
        for job in plan.disabled:
            node.call("PUT", f"/jobs/{job.name}/disable", {"note": "until the migration is done"})

    def advance(self, time: float) -> None:
        """Ends the runs that are over by then."""
        while over := [r for w in self.workers.values() for r in w.runs if r.end < time]:
            run = min(over, key=lambda run: run.end)
            self.now = run.end
            self.node.set_clock(self.now)
            run.worker.finish(run)
            if run.error and self.plan.jobs[run.lease["job"]] in self.plan.forgiven:
                self.forgiven.append(run.lease["execution"])
            if run.lease["job"] == FLOW:
                self.continue_flow(run)
            if run.publishes:
                self.start([job for job in self.plan.jobs.values() if job.listens == run.publishes])
        self.now = time
        self.node.set_clock(time)

    def continue_flow(self, ended: Run) -> None:
        if ended.error:
            self.forgiven.append(ended.lease["parent"])
        elif not any(run.lease["job"] == FLOW for run in ended.worker.runs):
            for stage, following in pairwise(STAGES):
                if ended.lease["step"] in stage:
                    self.start([self.plan.jobs[FLOW]] * len(following))

    def start(self, jobs: list[Job]) -> None:
        for host, missing in Counter(job.module.host for job in jobs).items():
            while missing > 0:
                started = self.workers[host].lease(lambda: self.now, 20)
                if not started:
                    names = ", ".join(job.name for job in jobs if job.module.host == host)
                    raise EstateError(f"{missing} of {names} did not start at {self.now}")
                missing -= started

    def apply(self, module: Module, version: str) -> None:
        jobs = [job for job in self.plan.jobs.values() if job.module == module]
        entries = [job.definition(self.now >= self.scheduled_since(job)) for job in jobs]
        events = {
            "listeners": [entry for entry in entries if "event" in entry],
            "emitters": [{"event": event} for event in module.events],
        }
        handlers = [entry for entry in entries if "event" not in entry]
        manifest = {
            "name": module.name,
            "version": version,
            "description": module.description,
            "capabilities": {"jobs": {"handlers": handlers}, "events": events},
        }
        files = {e["handler"]: b"#!/bin/sh\necho done\n" for e in entries if "handler" in e}
        archive = tar(files | {"module.json": json.dumps(manifest).encode()})
        digest = hashlib.sha256(archive).hexdigest()
        self.node.call("PUT", f"/bundles/{digest}", archive)
        self.node.post("/modules:apply", manifest=manifest, bundle=digest, enable=True)

"""A handler's hold, from its context or from descriptor 4 to the cluster."""

import json

from modules import NodeCase, manifest, write
from nodes import eventually


def script(hold, code):
    return f"#!/bin/sh\necho '{json.dumps({'hold': hold | {'seconds': 600}})}' >&4\nexit {code}\n"


FILES = {
    "a.py": "def run(c):\n    if c.attempt == 1:\n        c.hold(600)\n",
    "a.mjs": "export default (c) => { if (c.attempt == 1) c.hold(600, { scope: 'job' }); };",
    "fails.sh": script({"scope": "key"}, 1),
    "completes.sh": script({"scope": "key"}, 0),
    "foreign.sh": script({"scope": "queue", "name": "other"}, 1),
}


class Holds(NodeCase):
    def first_attempt(self, job):
        execution = self.execute(job, {"host": "db1"})

        def read():
            return self.api.ok("GET", f"/executions/{execution}")

        eventually("its end", lambda: any("endTime" in one for one in read().get("attempts", [])))
        return read()

    def test_a_hold_reaches_the_cluster_and_a_refused_one_delays_its_own_execution(self):
        keys = {"retries": 1, "concurrencyPerKey": 1, "concurrencyPointer": "/host"}
        jobs = {name: name.replace(".py", ".py#run") for name in FILES}
        self.ctl(
            "module",
            "apply",
            write(self.folder / "m", FILES | {"module.json": manifest(jobs, **keys)}),
        )
        self.worker("w")
        ran = {name: self.first_attempt(name) for name in FILES}
        outcomes = [one["attempts"][0]["outcome"] for one in ran.values()]
        self.assertEqual(outcomes, ["SNOOZED"] * 3 + ["COMPLETED", "FAILED"])
        self.assertEqual(ran["foreign.sh"]["state"], "DELAYED")
        self.assertIn(
            "the hold applies only to this execution", ran["foreign.sh"]["attempts"][0]["error"]
        )

        holds = {one["job"]: one for one in self.api.ok("GET", "/holds")["holds"]}
        names = {job: one["name"] for job, one in holds.items()}
        self.assertEqual(names, {"a.py": "db1", "a.mjs": "a.mjs", "fails.sh": "db1"})
        for job in ("a.py", "a.mjs"):
            self.ctl("hold", "release", holds[job]["id"])
            self.assertEqual(self.ended(ran[job]["id"])["state"], "COMPLETED")

"""A short pass through the product on one cluster: three nodes and a worker."""

import json
import os
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from nodes import eventually
from rest_api import RestCluster

SLOTS = 8
# The job's name, its handler, and the handler's source. Each doubles its payload.
HANDLERS = {
    "shell": ("double.sh", "#!/bin/sh\necho doubling\necho $(($(cat) * 2)) >&3\n"),
    "python": ("double.py#run", "def run(c):\n    c.log('doubling')\n    return c.payload * 2\n"),
    "javascript": (
        "double.js#run",
        "exports.run = (c) => { c.log('doubling'); return c.payload * 2; };\n",
    ),
    "typescript": (
        "double.ts",
        "export default (c: any): number => { c.log('doubling'); return c.payload * 2; };\n",
    ),
}


class Smoke(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(RestCluster())
        # A stall must not change the leader. A killed one is noticed by its closed connections.
        cls.cluster.environment["CARILLON_ELECTION_TIMEOUT"] = "2s"
        cls.cluster.start()
        # A version manager's python3 needs variables that handlers do not get.
        path = f"{Path(sys.executable).resolve().parent}:{os.environ['PATH']}"
        cls.cluster.add_worker("w1", "--slots", SLOTS, "--worker-path", path)

    def setUp(self):
        # A follower, which forwards writes to the leader.
        self.api = self.cluster.apis[self.cluster.roles()[1]]

    def ended(self, execution):
        def final_answer():
            answer = self.api.ask_patiently("GET", f"/executions/{execution}:await")
            return answer.json.get("state") not in ("PENDING", "RUNNING") and answer

        answer = eventually(f"the end of {execution}", final_answer, 120)
        self.assertEqual(answer.json.get("state"), "COMPLETED", answer.body)
        return answer.json

    def test_a_command_runs_and_its_output_is_kept(self):
        self.cluster.ctl("job", "create", "answer", "--command", "echo answer=$((6 * 7))")
        self.assertIn("answer=42", self.cluster.ctl("execution", "run", "answer", "--wait"))

    def test_a_job_created_over_rest_is_read_at_every_node(self):
        job = self.api.ok("POST", "/jobs", {"name": "shared", "command": "true"})
        for api in self.cluster.apis.values():
            self.assertEqual(api.ok("GET", "/jobs/shared")["id"], job["id"])

    def test_a_handler_runs_in_each_language(self):
        module = self.cluster.directory / "doubles"
        module.mkdir()
        jobs = []
        for name, (handler, source) in HANDLERS.items():
            (module / handler.partition("#")[0]).write_text(source)
            jobs.append({"name": name, "handler": handler, "retries": 0})
        manifest = {"capabilities": {"jobs": {"handlers": jobs}}}
        (module / "module.json").write_text(json.dumps(manifest))
        self.cluster.ctl("module", "apply", module)
        for number, name in enumerate(HANDLERS, 20):
            with self.subTest(name):
                execution = self.api.ok("POST", f"/jobs/{name}/execute", {"payload": number})["id"]
                self.assertEqual(self.ended(execution)["result"], number * 2)
                lines = self.api.ok("GET", f"/executions/{execution}/logs")["lines"]
                self.assertEqual([line["text"].strip() for line in lines], ["doubling"])

    def test_acknowledged_executions_complete_once_when_the_leader_is_killed(self):
        count, kill_at = 60, 30
        journal, gate = self.cluster.directory / "journal", self.cluster.directory / "gate"
        journal.touch()
        command = f"echo $(cat) >>'{journal}'; until [ -e '{gate}' ]; do sleep 0.1; done"
        self.api.ok("POST", "/jobs", {"name": "once", "command": command})
        leader, follower, _ = self.cluster.roles()
        self.api = self.cluster.apis[follower]
        self.addCleanup(self.cluster.start)
        self.addCleanup(gate.touch)

        def enqueue(number):
            if number == kill_at:
                self.cluster.nodes[leader].kill()
            body, key = {"job": "once", "payload": number}, {"Idempotency-Key": f"once-{number}"}
            answer = self.api.ask_patiently("POST", "/executions", body, key)
            self.assertEqual(answer.status, 200, answer.body)
            return answer.json["execution"]

        # The leader dies while executions are running, waiting, and being enqueued.
        acknowledged = [enqueue(number) for number in range(SLOTS)]
        eventually("all slots are busy", lambda: len(journal.read_text().split()) == SLOTS, 120)
        with ThreadPoolExecutor(6) as pool:
            acknowledged += pool.map(enqueue, range(SLOTS, count))
        self.assertNotEqual(self.cluster.leader(), leader)
        gate.touch()

        for execution in acknowledged:
            outcomes = [attempt["outcome"] for attempt in self.ended(execution)["attempts"]]
            self.assertEqual(outcomes.count("COMPLETED"), 1, execution)
        self.assertEqual(sorted(map(int, journal.read_text().split())), list(range(count)))
        self.cluster.start()
        for name, api in self.cluster.apis.items():
            listed = api.ask_patiently("GET", "/jobs/once/executions?pageSize=1000").json
            self.assertCountEqual([one["id"] for one in listed["executions"]], acknowledged, name)

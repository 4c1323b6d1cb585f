"""The client and the worker of docs/guides/node.md, and the plain logs that the worker sends."""

import subprocess

from library_case import Case, guide
from nodes import eventually
from rest_api import API

import carillon
from carillon import api


class Node(Case):
    def test_the_programs_outlast_the_leader(self):
        self.write(guide("node"))
        nodes = [self.cluster.nodes[name] for name in self.cluster.roles()]
        urls = ",".join(f"http://127.0.0.1:{node.console_port}" for node in nodes)
        env = self.cluster.client_environment() | {"CARILLON_URLS": urls}
        numbers = range(1, 21)
        worker = self.spawn("node", "worker.mjs", env=env)
        self.client.apply_job("new-ticket")

        def started(milliseconds, **options):
            id = self.client.enqueue("new-ticket", {"n": milliseconds}, retries=0, **options)
            eventually("a log", lambda: self.client.execution(id, logs=True).logs)
            return id

        long = started(600_000)
        command = "timeout", "120", "node", "client.mjs", *map(str, numbers)
        client = self.spawn(*command, env=env, stdout=subprocess.PIPE)
        self.addCleanup(self.cluster.start)
        for n in numbers:
            self.assertEqual(client.stdout.readline(), f'COMPLETED {{"ticket":{n}}}\n')
            if n == 5:
                nodes[0].kill()
        ended = [
            self.ended(one.id) for one in self.client.executions(job="new-ticket") if one.id != long
        ]
        self.assertCountEqual(
            [one.logs for one in ended], [f"opening ticket {n}\n" for n in numbers]
        )
        self.client.cancel(long)
        late, failed, last = started(600_000, timeout=2), started(0), started(1000)
        worker.terminate()
        outcomes = {long: "CANCELLED", late: "TIMEOUT", failed: "FAILED", last: "COMPLETED"}
        for id, outcome in outcomes.items():
            [attempt] = self.ended(id).attempts
            self.assertEqual(api.Attempt.Outcome.Name(attempt.outcome), outcome)
        self.assertEqual(worker.wait(30), 0)

    def test_plain_text_becomes_lines(self):
        rest, id = API(self.cluster.nodes["n1"].console_port), self.begin("plain")
        hello = {"name": "plain", "capacity": 1, "handlers": [{"name": "plain"}]}
        session = rest.ok("POST", "/sessions", hello)["welcome"]["session"]
        [lease] = rest.ok("POST", f"/sessions/{session}:lease", {})["leases"]

        def append(**fields):
            chunk = api.LogChunk(execution=id, token=int(lease["token"]), **fields)
            request = api.AppendLogsRequest(session=session, chunk=chunk)
            return self.client.call(api.WorkerService.AppendLogs, request).next_offset

        [offset] = {append(text="ä\r\n\nb\n") for _ in range(2)}
        offset = append(text="c", standard_error=True, offset=offset)
        lines = rest.ok("GET", f"/executions/{id}/logs")["lines"]
        self.assertEqual(
            [(line.get("text", ""), line["stream"]) for line in lines if line["time"]],
            [("ä", "STDOUT"), ("", "STDOUT"), ("b", "STDOUT"), ("c", "STDERR")],
        )
        for fields in {"text": "\n" * 10_001}, {"text": "x" * 65_537}, {"text": "x", "data": b"x"}:
            self.assertRaisesRegex(carillon.Error, "text", append, offset=offset, **fields)
        self.assertEqual(append(text=("x" * 5 + "\n") * 10_000, offset=offset), offset + 60_000)
        rest.ok("POST", f"/sessions/{session}:close", {})

"""Extracts the worker from docs/reference/worker-protocol.md and runs it as a reader would."""

import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import unittest

from test_life import CLUSTER, ENDPOINTS, Node, key

from carillon.v1 import events_pb2, executions_pb2, jobs_pb2

PAGE = pathlib.Path(__file__).parents[2] / "docs/reference/worker-protocol.md"
setUpModule = CLUSTER.start


class WorkerPage(unittest.TestCase):
    def test_runs(self):
        (source,) = re.findall(r"^```python\n(.*?)^```$", PAGE.read_text(), re.M | re.S)
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        program = pathlib.Path(folder.name) / "worker.py"
        program.write_text(source)
        worker = subprocess.Popen(
            [sys.executable, program, *ENDPOINTS], stderr=subprocess.PIPE, text=True
        )
        self.addCleanup(worker.wait)
        self.addCleanup(worker.kill)

        node = Node(*ENDPOINTS)
        self.addCleanup(node.close)
        job = jobs_pb2.Job(name="new-ticket", handler="tickets/open", queue="tickets")
        job.retry.retries = 0
        node.jobs.CreateJob(jobs_pb2.CreateJobRequest(job=job), timeout=10)

        def run(payload):
            request = executions_pb2.EnqueueRequest(job=job.name, payload=payload)
            made = node.executions.Enqueue(request, metadata=key(), timeout=10).execution
            return node.executions.AwaitExecution(
                executions_pb2.AwaitExecutionRequest(execution=made), timeout=30
            )

        done = run(b'{"host":"db-7"}')
        self.assertEqual(done.state, executions_pb2.Execution.COMPLETED, done)
        self.assertEqual(done.result, b'{"number": 4711}')
        logs = node.executions.ListLogs(
            executions_pb2.ListLogsRequest(execution=done.id), timeout=10
        )
        self.assertEqual([line.text for line in logs.lines], ["opening a ticket for db-7"])
        events = node.events.ListEvents(
            events_pb2.ListEventsRequest(name="ticket.opened"), timeout=10
        ).events
        self.assertEqual([event.key for event in events], ["db-7"])

        failed = run(b"{}")
        self.assertEqual(failed.state, executions_pb2.Execution.FAILED, failed)
        self.assertIn("KeyError: 'host'", failed.error)

        worker.send_signal(signal.SIGTERM)
        _, said = worker.communicate(timeout=30)
        self.assertEqual((worker.returncode, said), (0, ""))


if __name__ == "__main__":
    unittest.main()

"""A worker that returns by itself."""

from library_case import Case

import carillon
from carillon import api


class Burst(Case):
    def worker(self, **handlers):
        worker = carillon.Worker(self.cluster.addresses, drain_time=0)
        for name, function in handlers.items():
            worker.handler(name)(function)
        return worker

    def test_a_burst_runs_all_that_is_ready_and_all_that_follows(self):
        seen = []

        def relay(context):
            seen.append(number := context.payload["n"])
            payload = {"n": number - 1, "padding": "x" * 100_000}
            if number == 5:
                context.emit("relay.passed", payload)
            elif number:
                context.enqueue("relay", payload)

        self.client.ensure_job("relay")
        self.client.ensure_job("relay_listener", event="relay.passed")
        later = self.client.enqueue("relay", {"n": 0}, delay=600)
        worker = self.worker(relay=relay, relay_listener=relay)
        worker.run(burst=True)
        for concurrency in 1, 4:
            self.client.enqueue("relay", {"n": 10})
            worker.run(concurrency, burst=True)
        self.assertEqual(seen, [*range(10, -1, -1)] * 2)
        self.assertEqual(self.client.execution(later).state, api.Execution.DELAYED)

    def test_the_last_attempts_finish_and_no_other_starts(self):
        self.client.ensure_job("counted", kill_grace=0.01)
        ids = self.client.enqueue_many("counted", range(5))
        worker = self.worker(counted=lambda context: context.signal.wait(0.2))
        worker.run(2, max_attempts=3)
        outcomes = [[one.outcome for one in self.client.execution(id).attempts] for id in ids]
        self.assertEqual(outcomes, [[api.Attempt.COMPLETED]] * 3 + [[]] * 2)
        worker.run(burst=True, max_attempts=10)
        self.assertEqual(self.client.execution(ids[-1]).state, api.Execution.COMPLETED)
        self.assertRaisesRegex(ValueError, "1 or more", worker.run, max_attempts=0)

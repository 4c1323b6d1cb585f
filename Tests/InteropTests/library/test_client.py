import asyncio
import pickle

from library_case import Case
from nodes import free_port

import carillon
from carillon import api


class Calls(Case):
    def test_keys_pages_and_ends(self):
        self.client.ensure_job("idle")
        [once] = {self.client.enqueue("idle", 1, delay=60, idempotency_key="k") for _ in range(2)}
        more = self.client.enqueue_many("idle", range(4), priority=2)
        self.assertCountEqual(
            [one.id for one in self.client.executions(job="idle", page_size=2)], [once, *more]
        )
        with self.assertRaisesRegex(TimeoutError, "did not finish"):
            self.client.wait(more[0], 0.3)
        self.client.cancel(once)
        with self.assertRaisesRegex(carillon.ExecutionFailed, "CANCELLED"):
            self.client.result(once)

    def test_mistakes(self):
        self.client.ensure_job("idle")
        with self.assertRaises(carillon.Error) as caught:
            self.client.enqueue("idle", priority=77)
        self.assertEqual(pickle.loads(pickle.dumps(caught.exception)).field, "priority")
        worker = carillon.Worker(self.cluster.addresses)
        for words, mistake in {
            "encoded as JSON": lambda: self.client.enqueue("idle", {1}),
            "NOT_FOUND": lambda: self.client.enqueue("never-created"),
            "HOST:PORT": lambda: carillon.Client("http://127.0.0.1:1"),
            "requires TLS": lambda: carillon.Client("node.invalid:7600", token="cl_x"),
            "'tokn'": lambda: carillon.Client(self.cluster.addresses, tokn="x"),
            "UNAVAILABLE": lambda: carillon.Client(f"127.0.0.1:{free_port()}", timeout=0.5).enqueue(
                "idle"
            ),
            "no handler": worker.run,
            "missing handler name": lambda: worker.handler(print),
            "one argument": lambda: worker.handler("a")(lambda: 1),
        }.items():
            self.assertRaisesRegex(Exception, words, mistake)

    def test_asyncio(self):
        async def main():
            async with carillon.AsyncClient(self.cluster.addresses) as client:
                await client.ensure_consumer("reader", "disk.*")
                await client.publish("disk.full", b"\xff")
                deliveries = client.consume("reader")
                await client.reject(await deliveries.__anext__(), delay=0.01)
                again = await deliveries.__anext__()
                self.assertEqual((again.count, again.event.payload), (2, b"\xff"))
                await client.acknowledge(again)
                with self.assertRaises(asyncio.TimeoutError):
                    await asyncio.wait_for(deliveries.__anext__(), 0.1)
                await client.ensure_job("paged")
                await client.enqueue_many("paged", range(3))
                states = [one.state async for one in client.executions(job="paged", page_size=2)]
                self.assertEqual(states, [api.Execution.PENDING] * 3)

        asyncio.run(main())

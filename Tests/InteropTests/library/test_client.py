import asyncio
import contextlib
import os
import pickle
from datetime import timedelta
from unittest import mock
from uuid import UUID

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

    def test_errors_have_classes(self):
        absent = carillon.Client(f"127.0.0.1:{free_port()}", timeout=3600)
        for cls, mistake in [
            (carillon.NotFound, lambda: self.client.enqueue("never-created")),
            (carillon.NotFound, lambda: self.client.execution("not an ID")),
            (carillon.NotFound, lambda: self.client.result("not an ID")),
            (carillon.NotFound, lambda: self.client.cancel("not an ID")),
            (carillon.NotFound, lambda: next(self.client.consume("never-created"))),
            (carillon.InvalidArgument, lambda: self.client.apply_job("a", schedule="often")),
            (carillon.Unavailable, lambda: absent.enqueue("a", call_timeout=0.2)),
        ]:
            self.assertRaises(cls, mistake)

    def test_ensure_warns_of_a_difference_and_apply_removes_it(self):
        client = self.client
        job = {"schedule": "0 3 1 1 *", "timezone": "UTC", "timeout": 1.5, "config": {"a": 1}}
        job |= {"concurrency": 2, "retry": {"backoff": "fixed"}, "queue": "default"}
        consumer = {"mode": "keyed", "start_offset": 1, "acknowledge_timeout": 30}
        for check in contextlib.nullcontext(), self.assertNoLogs("carillon"):
            with check:
                client.ensure_job("changing", retries=5, **job)
                client.ensure_consumer("changing", "z.z", **consumer)
        with self.assertLogs("carillon") as logs:
            self.assertEqual(client.ensure_job("changing", retries=0, **job).retry.retries, 5)
            client.ensure_consumer("changing", "z.z", "y.y", **consumer)
        self.assertRegex(str(logs.output), r"\(retry\).*apply_job.*\(filter\).*apply_consumer")
        self.cluster.ctl("job", "disable", "changing")
        found, again = (client.apply_job("changing", retries=1) for _ in range(2))
        self.assertEqual((found.retry.retries, found.schedule, found.enabled), (1, "", False))
        self.assertEqual(found.version, again.version)
        found = client.apply_consumer("changing", ["z.z", "y.y"], **consumer)
        self.assertCountEqual(found.filter.names, ["z.z", "y.y"])

    def test_equal_dicts_make_equal_requests(self):
        self.client.ensure_job("sorted")
        for send in self.client.enqueue, self.client.enqueue_many, self.client.publish:
            first = send("sorted", [{"b": 1, 2: 2}], idempotency_key="new")
            self.assertEqual(send("sorted", [{2: 2, "b": 1}], idempotency_key="new"), first)
            self.assertRaises(
                carillon.Error, send, "sorted", [{"b": 1, 2: 3}], idempotency_key="new"
            )

    def test_an_id_can_be_an_idempotency_key(self):
        self.client.ensure_job("keyed")
        for key in UUID(int=1), 0:
            first = self.client.enqueue("keyed", idempotency_key=key)
            self.assertEqual(self.client.enqueue("keyed", idempotency_key=str(key)), first)
        with self.assertRaisesRegex(TypeError, "idempotency_key must be a string"):
            self.client.enqueue("keyed", idempotency_key=1.5)

    def test_an_event_keeps_its_options(self):
        self.client.apply_consumer("options", "disk:added")
        self.client.publish("disk:added", "late", delay=timedelta(hours=1))
        self.client.publish("disk:added", key=7, headers={"a": "b"})
        [event] = [one.event for one in self.client.consume("options", idle_timeout=1)]
        self.assertEqual((event.key, event.headers), ("7", {"a": "b"}))

    def test_a_web_proxy_and_a_fencing_token_are_ignored(self):
        proxy = f"http://127.0.0.1:{free_port()}"
        variables = dict.fromkeys(["http_proxy", "https_proxy", "grpc_proxy"], proxy)
        with mock.patch.dict(os.environ, variables, no_proxy="", CARILLON_TOKEN="42"):
            with carillon.Client(self.cluster.addresses) as client:
                client.ensure_job("idle")
                self.assertEqual(client._nodes.metadata(mock.Mock()), ())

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

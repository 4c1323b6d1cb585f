"""The fake clients of `carillon.testing`."""

import asyncio
import unittest
from datetime import UTC, datetime, timedelta
from decimal import Decimal

from library_case import Case

import carillon
from carillon import testing

jobs = carillon.Jobs("fakes")


@jobs.job("halve", config={"by": 2})
async def halve(context: carillon.Context[Decimal]):
    context.emit("halved", context.payload)
    if context.payload > 1:
        context.enqueue("halve", context.payload / context.config["by"])
    return 1 / context.payload


class LikeACluster(Case):
    def outcomes(self, client):
        client.apply_job("faked", retries=1)
        first = client.enqueue("faked", 1, idempotency_key="faked", dedup_key="a")
        for call in [
            lambda: client.enqueue("faked", 1, idempotency_key="faked", dedup_key="a") == first,
            lambda: client.enqueue("faked", 2, idempotency_key="faked"),
            lambda: client.submit("faked", dedup_key="a").disposition,
            lambda: client.enqueue("never-created"),
            lambda: client.enqueue("faked", object()),
            lambda: client.execution("000000000zzzz"),
            lambda: client.result(first, 0),
            lambda: client.cancel(first).state,
            lambda: client.result(first),
            lambda: client.ensure_job("faked").retry.retries,
        ]:
            try:
                yield call()
            except Exception as error:
                yield type(error), getattr(error, "reason", "")

    def test_the_fake_answers_as_a_cluster_does(self):
        self.assertEqual([*self.outcomes(testing.Client(jobs))], [*self.outcomes(self.client)])


class Fakes(unittest.TestCase):
    def test_options_are_recorded_under_their_own_names(self):
        options = {"retries": 0, "timeout": timedelta(hours=1), "labels": {"a": "b"}}
        options["not_before"] = datetime(2040, 1, 1, tzinfo=UTC)
        for recorder in testing.Client(), testing.Context():
            recorder.enqueue("a", Decimal(1), **options)
            self.assertEqual(recorder.enqueued, [("a", "1")])
            self.assertEqual(recorder.enqueued[0].options, options)

    def test_only_completed_handlers_have_effects(self):
        with testing.Client(jobs) as client:
            client.apply_jobs(jobs)
            good, bad = client.enqueue_many("halve", [4, 0])
            self.assertRaises(ZeroDivisionError, client.run_pending)
            client.run_pending()
            self.assertEqual(client.result(good), "0.25")
            self.assertRaises(carillon.ExecutionFailed, client.result, bad)
            self.assertEqual([one.payload for one in client.published], ["4", "2", "1"])

    def test_the_context_follows_the_retries_of_the_job_and_the_request(self):
        for of_job, of_request, expected in [
            ({}, {}, [4, False]),
            ({"retries": 0}, {}, [1, True]),
            ({"retries": 2}, {}, [3, False]),
            ({"retries": 2}, {"retries": 0}, [1, True]),
        ]:
            own = carillon.Jobs("own")
            own.job("a", **of_job)(lambda context: [context.max_attempts, context.is_last_attempt])
            client = testing.Client(own)
            execution = client.enqueue("a", **of_request)
            client.run_pending()
            self.assertEqual(client.result(execution), expected)

    def test_an_oversized_result_fails(self):
        own = carillon.Jobs("own")
        own.job("a")(lambda context: context.emit("done") or "x" * context.payload)
        client = testing.Client(own)
        fits, too_large = client.enqueue_many("a", [2**20 - 2, 2**20 - 1])
        self.assertRaisesRegex(ValueError, "limit of 1 MiB", client.run_pending)
        self.assertEqual((len(client.result(fits)), len(client.published)), (2**20 - 2, 1))
        self.assertRaises(carillon.ExecutionFailed, client.result, too_large)

    def test_prepared_results_and_failures(self):
        client = testing.Client()
        client.results.update(good=7, bad=ValueError("declined"))
        client.fail_next()
        self.assertRaises(carillon.Unavailable, client.enqueue, "good")
        self.assertEqual(client.result(client.enqueue("good")), 7)
        with self.assertRaisesRegex(carillon.ExecutionFailed, "declined"):
            client.result(client.enqueue("bad"))
        for unsupported in client.executions(), client.consume("a"):
            self.assertRaises(NotImplementedError, next, unsupported)

    def test_asyncio(self):
        async def main():
            async with testing.AsyncClient(jobs) as client:
                await client.apply_consumer("all", "*")
                await client.publish("begun", key=7)
                execution = await client.enqueue("halve", 1)
                await client.run_pending()
                return await client.result(execution), [one.key for one in client.published]

        self.assertEqual(asyncio.run(main()), ("1", ["7", ""]))

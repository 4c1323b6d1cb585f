"""Loops and runners that are slow, fail and stop."""

import asyncio
import itertools
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from unittest import mock

from library_case import Case
from nodes import eventually, free_port

import carillon
from carillon import _consumer, _deliveries, api

NAMES = (f"reader{n}" for n in itertools.count())
HEAD = """
import asyncio, signal, sys, carillon
client, name = carillon.Client(), sys.argv[1]
signal.signal(signal.SIGTERM, lambda *_: client.close())
"""
#: Each program sees only its first delivery.
EXITS = {
    "for one in client.consume(name, prefetch=9): sys.exit(3)": 3,
    "kept = client.consume(name, prefetch=9); next(kept)": 0,
    "for one in client.consume(name, prefetch=9): signal.raise_signal(15); client.acknowledge(one)": 0,
    """async def main():
        async with carillon.AsyncClient() as client:
            async for one in client.consume(name, prefetch=9): break
    \nasyncio.run(main())""": 0,
}
POOL = """
import sys, time, carillon
from concurrent.futures import ThreadPoolExecutor
runner = carillon.ConsumerRunner(drain_time=0)
@runner.handler(sys.argv[1])
def pool(_):
    ThreadPoolExecutor().submit(lambda: print("started", flush=True) or time.sleep(600)).result()
runner.run()
"""


class ConsumerCase(Case):
    def fill(self, *payloads, acknowledge_timeout=600):
        self.name = next(NAMES)
        self.client.apply_consumer(
            self.name, self.name, acknowledge_timeout=acknowledge_timeout, backoff={"delay": 0.01}
        )
        for payload in payloads:
            self.client.publish(self.name, payload)

    def state(self):
        request = api.GetConsumerRequest(consumer=self.name)
        return self.client.call(api.ConsumerService.GetConsumer, request)

    def rest(self, seconds=10):
        """Returns the payload and the count of each delivery that another reader gets."""
        request = api.FetchRequest(consumer=self.name, wait={"seconds": seconds})
        answer = self.client.call(api.ConsumerService.Fetch, request)
        return [(int(one.event.payload), one.count) for one in answer.deliveries]


class Loops(ConsumerCase):
    def test_unseen_deliveries_are_handed_back_however_the_loop_ends(self):
        for code, status in EXITS.items():
            with self.subTest(code):
                self.fill(0, 1, 2)
                reader = self.spawn(
                    sys.executable, "-c", HEAD + code, self.name, stderr=subprocess.PIPE
                )
                self.assertEqual(reader.wait(60), status)
                self.assertNotIn("Traceback", reader.stderr.read())
                self.assertEqual(self.rest(), [(1, 1), (2, 1)])

    def test_a_busy_loop_keeps_its_deliveries_but_not_those_that_it_skipped(self):
        self.fill(0, 1, 2, acknowledge_timeout=8)
        loop = self.client.consume(self.name, prefetch=3)
        skipped, current = next(loop), next(loop)
        self.assertEqual(eventually("a redelivery", self.rest), [(0, 2)])
        self.assertTrue(self.client.extend(current, next(loop)))
        with self.assertLogs("carillon"):
            self.assertFalse(self.client.acknowledge(skipped))
        self.assertTrue(self.client.release(current))
        self.assertIn((1, 1), self.rest())

    def test_a_loop_that_hangs_loses_its_delivery(self):
        self.fill(0, acknowledge_timeout=0.5)
        loop = self.client.consume(self.name, max_time=0.3)
        first = next(loop)
        self.assertEqual(eventually("a redelivery", self.rest), [(0, first.count + 1)])

    def test_a_failure_to_hand_back_deliveries_causes_only_a_warning(self):
        self.fill(0, 1)
        unknown = replace(_deliveries.RELEASE, path="/carillon.v1.ConsumerService/Unknown")
        with (
            mock.patch.object(_deliveries, "RELEASE", unknown),
            self.assertLogs("carillon") as logs,
        ):
            next(self.client.consume(self.name, prefetch=2))
            eventually("a warning", lambda: "cannot hand back the deliveries" in str(logs.output))

    def test_an_idle_loop_can_be_stopped_even_in_an_outage(self):
        self.fill()
        absent, stop = carillon.Client(f"127.0.0.1:{free_port()}", timeout=0.2), threading.Event()
        self.assertRaises(carillon.Unavailable, list, absent.consume(self.name, idle_timeout=0))
        with ThreadPoolExecutor() as pool:
            closed = pool.submit(list, self.client.consume(self.name))
            stopped = pool.submit(list, absent.consume(self.name, stop=stop))
            eventually("both loops", lambda: self.client._nodes.users and absent._nodes.users)
            stop.set()
            self.client.close()
            self.assertEqual(closed.result(30) + stopped.result(30), [])
        self.assertRaisesRegex(ValueError, "closed", next, self.client.consume(self.name))


class Runners(ConsumerCase):
    def start(self, handler, concurrency=1, **options):
        self.runner = carillon.ConsumerRunner(self.cluster.addresses, **options)
        self.runner.handler(self.name)(handler)
        pool = self.enterContext(ThreadPoolExecutor())
        self.addCleanup(self.runner.stop, 0)
        return pool.submit(self.runner.run, concurrency)

    def test_the_outcome_of_the_function_decides(self):
        async def handle(delivery: carillon.Delivery[int]):
            if delivery.event.payload == 0:
                raise carillon.Reject("hopeless", final=True)
            assert delivery.count >= delivery.event.payload

        self.fill(0, 1, 2)
        with self.assertLogs("carillon", "ERROR"):
            running = self.start(handle, 3)
            eventually(
                "all events", lambda: self.state().acknowledged == 2 and not self.state().lag
            )
        self.assertEqual((self.state().dead_letters, self.state().redeliveries), (1, 1))
        self.client.call(
            api.ConsumerService.DeleteConsumer, api.DeleteConsumerRequest(consumer=self.name)
        )
        self.assertRaises(carillon.NotFound, running.result, 30)

    def test_an_event_that_comes_again_waits_for_its_running_handler(self):
        seen = []

        def handle(delivery):
            seen.append(delivery.event.payload)
            if len(seen) == 1:
                self.client.reject(delivery)
                eventually("its return", lambda: checks.called)

        call = _consumer._Call
        checks = self.enterContext(
            mock.patch.object(call, "settles", autospec=True, side_effect=call.settles)
        )
        self.fill(0)
        self.start(handle, 2)
        eventually("the first event", lambda: self.state().acknowledged == 1)
        self.client.publish(self.name, 1)
        eventually("the second event", lambda: self.state().acknowledged == 2)
        self.assertEqual(seen, [0, 1])

    def test_thread_local_state_lasts_until_a_handler_fails(self):
        seen, local = [], threading.local()

        def handle(delivery):
            local.uses = getattr(local, "uses", 0) + 1
            seen.append(local.uses)
            if len(seen) == 2:
                raise carillon.Reject("broken", final=True)

        self.fill(0, 1, 2)
        self.start(handle, 1)
        eventually("all events", lambda: len(seen) == 3)
        self.assertEqual(seen, [1, 2, 1])

    def test_a_drain_hands_back_the_rest_and_finishes_the_current_event(self):
        self.fill(0, 1)
        rest = []
        self.start(lambda _: self.runner.stop() or rest.extend(self.rest()), prefetch=2).result(60)
        self.assertEqual((rest, self.state().acknowledged), ([(1, 1)], 1))

    def test_a_handler_that_outlasts_the_drain_is_not_acknowledged(self):
        self.fill(0)
        with self.assertLogs("carillon") as logs:
            self.start(lambda _: self.runner.stop(0.2) or asyncio.sleep(600)).result(60)
            eventually("the cancellation", lambda: "interrupted" in str(logs.output))
        self.assertEqual(self.state().in_flight, 1)

    def test_the_threads_of_an_abandoned_handler_do_not_outlive_a_signal(self):
        self.fill(0)
        runner = self.spawn(sys.executable, "-c", POOL, self.name, stdout=subprocess.PIPE)
        self.assertEqual(runner.stdout.read(8), "started\n")
        runner.terminate()
        self.assertEqual(runner.wait(30), 0)

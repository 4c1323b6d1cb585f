"""What one handler leaves to the next, and what hooks see of it. These tests need no cluster."""

import asyncio
import contextlib
import gc
import queue
import threading
import unittest
import weakref
from dataclasses import replace
from unittest import mock

from nodes import eventually

import carillon
from carillon import api, testing
from carillon._work.attempt import Attempt
from carillon._work.coroutines import Coroutines
from carillon._work.loop import Loop
from carillon._work.runner import Runner
from carillon._work.threads import Threads


class ThreadState(unittest.TestCase):
    def is_reused(self, outcome, keeps=False):
        threads, seen = Threads(keeps), queue.SimpleQueue()
        self.addCleanup(threads.close)
        first, second = (Attempt(api.Lease(), "", 0) for _ in range(2))
        end = first.failure(outcome, "") if outcome else api.WorkRequest(complete={})
        used = []
        loop = Loop(
            None,
            api.Hello(),
            lambda _: used.append(threading.current_thread()) or end,
            None,
            threads,
            0,
        )

        def report(attempt, end):
            seen.put(used.pop())
            if attempt is first:
                loop._start(second)  # The next lease can arrive this early.

        loop._report = report
        loop._start(first)
        return seen.get(timeout=30) is seen.get(timeout=30)

    def test_a_thread_is_replaced_only_after_a_failure(self):
        for outcome in None, "SNOOZED", "CANCELLED", "LOST", "FAILED", "TIMEOUT":
            with self.subTest(outcome):
                self.assertEqual(self.is_reused(outcome), outcome not in ("FAILED", "TIMEOUT"))
                self.assertTrue(self.is_reused(outcome, keeps=True))

    def test_an_ended_thread_returns_its_connections(self):
        class Session:
            def __init__(self, name):
                weakref.finalize(self, events.put, name)

        def fail():
            local.taken, local.plain, local.cyclic = "hook", Session("plain"), Session("cyclic")
            local.cyclic.transaction = local.cyclic
            gc.collect()  # Python seldom looks at objects that have survived a collection.
            return True, lambda: events.put("report")

        local, events = threading.local(), queue.SimpleQueue()
        with self.assertLogs("carillon", "ERROR"):
            Threads(False, [lambda: events.put(local.taken), lambda: 1 / 0]).start(fail)
            order = [events.get(timeout=60) for _ in range(4)]
        order.remove("cyclic")
        self.assertEqual(order, ["hook", "plain", "report"])

    def test_django_closes_its_old_connections_after_each_attempt(self):
        db = mock.Mock()
        with mock.patch.dict("sys.modules", {"django.db": db, "django.conf": mock.Mock()}):
            self.is_reused(None)
        self.assertEqual(db.close_old_connections.call_count, 2)


class Attempts(unittest.TestCase):
    def setUp(self):
        self.worker, self.seen = carillon.Worker(), []
        self.coroutines = Coroutines(None, True, self.worker._cancels_tasks)
        self.addCleanup(self.coroutines.close)

        @self.worker.around
        @contextlib.contextmanager
        def report(context):
            try:
                yield
            except Exception as error:
                self.seen.append(str(error))

    def perform(self, function, types=(), **lease):
        runner = Runner(
            None, {("", ""): (function, types)}, self.worker, self.coroutines, False, ""
        )
        self.attempt = Attempt(api.Lease(**lease), "", 0)
        return runner.perform(self.attempt)

    def stop(self, outcome, error):
        self.attempt.stop = self.attempt.failure(outcome, error)

    def test_a_hook_may_commit_what_a_cancelled_handler_did(self):
        self.perform(lambda c: self.stop("CANCELLED", "cancelled"))
        self.assertEqual(self.seen, [])

    def test_a_hook_sees_that_an_event_was_handed_back(self):
        runner, abandoned = carillon.ConsumerRunner(), threading.Event()
        runner.around(self.worker._hooks[0])
        runner.handler("audit")(lambda _: abandoned.set())
        delivery = replace(testing.delivery(testing.event("paid", {})), consumer="audit")
        with self.assertLogs("carillon"):
            runner._process(delivery, (), self.coroutines, abandoned)
        self.assertIn("delivered again", self.seen[0])

    def test_a_generator_does_not_acknowledge_its_event(self):
        runner = carillon.ConsumerRunner()
        runner.handler("audit")(lambda _: (yield))
        delivery = replace(testing.delivery(testing.event("paid", {})), consumer="audit")
        with self.assertLogs("carillon"):
            rejection = runner._process(delivery, (), self.coroutines, threading.Event())
        self.assertIn("generator", str(rejection))

    def test_a_hook_sees_each_kind_of_failure(self):
        for function, types, words, final in [
            (lambda c: self.stop("TIMEOUT", "timed out"), (), "timed out", False),
            (lambda c: self.stop("INTERRUPTED", "draining"), (), "draining", False),
            (lambda c: self.stop("LOST", "no lease"), (), "no lease", False),
            (lambda c: 1, (int, dict), "payload is not a valid int", False),
            (lambda c: {1}, (), "cannot be encoded", True),
        ]:
            fail = self.perform(function, types).fail
            self.assertIn(words, fail.error)
            self.assertEqual((self.seen.pop(), fail.final), (fail.error, final))

    def test_a_hook_that_relies_on_the_type_does_not_hide_a_mismatch(self):
        self.worker.around(lambda context: context.payload.tenant)
        self.assertIn("not a valid int", self.perform(print, (int, dict)).fail.error)
        self.assertIn("not a valid int", self.seen[0])

    def test_an_async_hook_runs_in_the_task_and_cannot_suppress_a_failure(self):
        @self.worker.around_async
        @contextlib.asynccontextmanager
        async def name_task(context):
            asyncio.current_task().set_name("named")
            with contextlib.suppress(OSError):
                yield

        async def fail(context):
            raise OSError(asyncio.current_task().get_name())

        self.assertEqual(self.perform(fail).fail.error, "named")

    def test_a_shared_task_outlives_the_handler_that_started_it(self):
        tasks = []

        async def fail(context):
            tasks.append(asyncio.create_task(asyncio.Event().wait()))
            raise OSError

        self.perform(fail)
        self.assertFalse(tasks[0].done())

    def test_a_forgotten_task_fails_the_attempt_inside_its_hooks(self):
        @self.worker.around_async
        @contextlib.asynccontextmanager
        async def transaction(context):
            try:
                yield
            except OSError:
                self.seen.append("rollback")
                raise

        async def send():
            raise OSError("forgotten")

        async def last(context):
            asyncio.ensure_future(send())

        async def earlier(context):
            asyncio.create_task(send())
            await asyncio.sleep(0.01)

        async def handled(context):
            task = asyncio.create_task(send())
            await asyncio.sleep(0.01)
            await asyncio.gather(task, send(), return_exceptions=True)

        for function, error in (last, "forgotten"), (earlier, "forgotten"), (handled, ""):
            self.seen.clear()
            self.assertTrue(self.perform(function).HasField("complete"))
            self.assertEqual(self.perform(function, await_work=True).fail.error, error)
            self.assertEqual(self.seen, ["rollback", error] if error else [])
            self.assertTrue(
                error or not self.attempt.log, "a handler must not wait for its own task"
            )

    def test_a_task_that_fails_after_the_report_is_logged(self):
        release = threading.Event()

        async def late():
            await asyncio.to_thread(release.wait, 60)
            raise OSError("too late")

        async def forget(context):
            asyncio.create_task(late())

        with self.assertLogs("asyncio") as logs:
            self.assertTrue(self.perform(forget).HasField("complete"))
            release.set()
            eventually("the exception", lambda: (gc.collect(), logs.output)[1])
        self.assertIn("too late", logs.output[0])

    def test_a_timeout_does_not_discard_what_a_hook_has_committed(self):
        @self.worker.around
        @contextlib.contextmanager
        def commit(context):
            yield
            self.stop("TIMEOUT", "timed out")

        overrun = {"seconds": 9}
        self.perform(lambda c: 1, max_overrun=overrun)
        self.assertIsNone(self.attempt.overriding_stop(has_completed=True))
        end = self.perform(lambda c: self.stop("TIMEOUT", "late"), max_overrun=overrun)
        self.assertTrue(end.HasField("complete") and not self.seen)
        end = self.perform(lambda c: self.stop("TIMEOUT", "rolled back"))
        self.assertIs(self.attempt.overriding_stop(has_completed=False), end)
        self.assertEqual(self.seen, ["rolled back"])

    def test_the_cluster_sets_the_limit_of_a_result(self):
        for limit, fits in (0, False), (1_500_001, False), (1_500_002, True):
            end = self.perform(lambda c: "x" * 1_500_000, max_result_bytes=limit)
            self.assertEqual((end.HasField("complete"), end.fail.final), (fits, not fits))

    def test_a_follow_up_is_exact_or_rejected(self):
        context = testing.Context(secrets={"db": "hunter-two"})
        for options in [
            {"payload": {"url": "db://a:hunter-two@host"}},
            {"dedup_key": "hunter-two"},
            {"labels": {"a": "hunter-two"}},
            {"children": [{"job": "child", "payload": ["hunter-two"]}]},
        ]:
            self.assertRaisesRegex(ValueError, "has a secret", context.enqueue, "next", **options)
        context.enqueue("next", ["password=abc", "***"])
        self.assertEqual(context.enqueued, [("next", ["password=abc", "***"])])
        self.assertEqual(context.mask("hunter-two password=abc"), "*** password=***")

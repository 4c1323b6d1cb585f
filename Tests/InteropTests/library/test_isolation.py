"""What one handler leaves to the next, and what hooks see of it. These tests need no cluster."""

import asyncio
import contextlib
import queue
import threading
import unittest
from unittest import mock

import carillon
from carillon import api, testing
from carillon._work import thread_locals
from carillon._work.attempt import Attempt
from carillon._work.coroutines import Coroutines
from carillon._work.runner import Runner
from carillon._work.threads import Threads


class ThreadState(unittest.TestCase):
    def is_reused(self, work, reuses=False):
        threads, seen = Threads(reuses), queue.SimpleQueue()
        self.addCleanup(threads.close)
        threads.start(lambda: seen.put(threading.current_thread()) or work() is not False)
        # This starts no thread, so the first thread or its successor has to take the work.
        threads._ready.put(lambda: seen.put(threading.current_thread()))
        return seen.get(timeout=30) is seen.get(timeout=30)

    def test_a_thread_is_reused_only_if_it_has_no_state(self):
        local, made = threading.local(), []
        for work, by_default, on_request in [
            (lambda: repr([[]]), True, True),
            (lambda: setattr(local, "connection", 1), False, True),
            (lambda: made.append(threading.local()), False, True),
            (lambda: setattr(threading.current_thread(), "tenant", 1), False, True),
            (lambda: False, False, False),
        ]:
            self.assertEqual(
                (self.is_reused(work), self.is_reused(work, True)), (by_default, on_request)
            )

    def test_an_unknown_interpreter_reuses_no_thread(self):
        with mock.patch.object(thread_locals, "_working_counter", lambda: None):
            self.assertFalse(self.is_reused(lambda: None))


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

    def test_a_hook_sees_each_kind_of_failure(self):
        def slow(context):
            self.attempt.stop = self.attempt.failure("TIMEOUT", "timed out")

        for function, types, words, final in [
            (slow, (), "timed out", False),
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

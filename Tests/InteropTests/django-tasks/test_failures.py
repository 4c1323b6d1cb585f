"""What a caller sees when a task cannot be sent, fails, outlasts its timeout or loses its worker."""

import json
import logging
import time
from datetime import timedelta
from unittest import mock

from django.db import transaction
from django.tasks import default_task_backend as backend
from django.tasks import signals
from django.tasks.exceptions import InvalidTask
from django_case import ProjectCase
from nodes import eventually, free_port

import carillon
from carillon.django.models import UnsentTask

ECHO = "@task\ndef echo(value=None): return value\n"
BLOCKING = """
    @job({})
    @task
    def work(fails=False):
        calls.append(1)
        release.wait(60)
        assert not (fails and len(calls) == 1), "too late"
        return len(calls)
"""


class Sending(ProjectCase):
    def test_a_task_that_the_cluster_would_reject_fails_in_enqueue(self):
        schema = {"properties": {"args": {"items": {"type": "integer"}}}}
        app = self.deploy(f"{ECHO}@job(payload_schema={schema})\n@task\ndef typed(number): pass")
        with transaction.atomic():
            for error, task, value in [
                (ValueError, app.echo, "x" * 1_200_000),
                (ValueError, app.echo, "x" * (5 << 20)),
                (ValueError, app.echo, json.loads("[" * 63 + "]" * 63)),
                (ValueError, app.typed, "1"),
                (TypeError, app.echo, "\ud800"),
                (InvalidTask, app.echo.using(queue_name="my queue"), 1),
            ]:
                self.assertRaises(error, task.enqueue, value)
            self.assertFalse(backend.outbox.rows)
        for result in app.typed.enqueue(1), app.echo.enqueue(json.loads("[" * 62 + "]" * 62)):
            self.assertEqual(len(self.executions(result)), 1)

    def test_the_size_limit_is_the_clusters_setting(self):
        app = self.deploy(ECHO)
        self.addCleanup(self.cluster.ctl, "settings", "set", "payload_bytes=1MiB")
        self.cluster.ctl("settings", "set", "payload_bytes=16KiB")
        self.assertRaises(ValueError, app.echo.enqueue, "x" * 20_000)
        self.cluster.ctl("settings", "set", "payload_bytes=2MiB")
        self.assertEqual(len(self.executions(app.echo.enqueue("x" * 1_200_000))), 1)

    def test_an_outage_costs_one_timeout_in_all(self):
        id = self.deploy(ECHO).echo.enqueue().id
        app = self.define(ECHO, ENDPOINTS=f"127.0.0.1:{free_port()}", TIMEOUT=0.3)
        client = self.enterContext(backend.outbox.client)
        spy = self.enterContext(mock.patch.object(client, "call", wraps=client.call))
        start = time.monotonic()
        for one in id, id, "000000000zzzz":
            self.assertRaises(carillon.Unavailable, app.echo.get_result, one)
        self.assertLess(time.monotonic() - start, 4)
        self.assertEqual(app.echo.get_result(app.echo.enqueue("x" * 20_000).id).status, "READY")
        self.assertRaisesRegex(ValueError, "1024 KiB", app.echo.enqueue, "x" * 1_200_000)
        self.assertEqual(spy.call_count, 1)

    def test_a_full_queue_does_not_delay_every_check(self):
        source = f"@job(payload_schema={{'type': 'object'}})\n@task(queue_name='{self.name}')\n"
        app = self.deploy(source + "def f(): pass", TIMEOUT=3)
        self.cluster.ctl("queue", "update", self.name, "--depth-limit", "1")
        app.f.enqueue(), app.f.enqueue()
        with mock.patch.object(backend.outbox.client, "call") as call:
            self.assertEqual(app.f.get_result(app.f.enqueue().id).status, "READY")
        call.assert_not_called()

    def test_a_task_is_announced_before_it_is_sent_and_sent_although_a_receiver_fails(self):
        app, seen = self.deploy(ECHO), []

        def receive(task_result, **_):
            seen.extend([task_result, self.executions(task_result)])
            raise KeyError

        signals.task_enqueued.connect(receive)
        self.addCleanup(signals.task_enqueued.disconnect, receive)
        self.assertRaises(KeyError, app.echo.enqueue)
        self.assertEqual((seen[1], len(self.executions(seen[0]))), ([], 1))


class Errors(ProjectCase):
    def test_an_error_has_a_summary_and_the_log_has_its_traceback_once(self):
        app = self.deploy("""
            from carillon.django.models import UnsentTask
            @job(retries=0)
            @task
            def fail(message):
                raise UnsentTask.DoesNotExist(message)
        """)
        handler = logging.Handler()  # Like the console's handler with DEBUG.
        handler.emit = records = mock.Mock()
        logging.getLogger("django").addHandler(handler)
        self.addCleanup(logging.getLogger("django").removeHandler, handler)
        self.start_worker()
        for message in "\nno such\norder", "no such order " + "x" * 5000:
            result = self.finished(app.fail.enqueue(message))
            self.assertIs(result.errors[0].exception_class, UnsentTask.DoesNotExist)
            execution = self.execution(result, logs=True)
            summary = "carillon.django.models.UnsentTask.DoesNotExist: no such order"
            self.assertTrue(execution.error.startswith(summary), execution.error)
            self.assertEqual(execution.logs.count(", in fail"), 1, execution.logs)
            self.assertTrue(records.call_args.args[0].exc_info)

    def test_the_last_signal_has_the_status_that_the_cluster_records(self):
        app = self.deploy("""
            import asyncio, time
            @task
            def large():
                return "x" * 1_200_000
            @task
            def infinite():
                return [float("inf")]
            @job(retries=0, await_work=True)
            @task
            async def forgetful():
                async def fail():
                    raise KeyError
                asyncio.create_task(fail())
            @job(timeout=0.2, kill_grace=0.1)
            @task
            async def blocking():
                time.sleep(1)
        """)
        seen = self.record_signals()
        self.start_worker()
        for task, status in [
            (app.large, "FAILED"),
            (app.infinite, "FAILED"),
            (app.forgetful, "FAILED"),
            (app.blocking, "SUCCESSFUL"),
        ]:
            result = self.finished(task.enqueue())
            self.assertEqual((result.status, result.attempts, seen[-1]), (status, 1, status), task)

    def test_async_tasks_share_an_event_loop_unless_the_options_say_otherwise(self):
        source = """
            import asyncio
            from carillon.django.models import UnsentTask
            @task
            async def note():
                calls.append(asyncio.get_running_loop())
                return await UnsentTask.objects.acount() >= 0
        """
        for options, loops in ({}, 1), ({"SHARE_LOOP": False}, 3):
            app = self.deploy(source, **options)
            self.start_worker()
            for _ in range(3):
                self.assertTrue(self.finished(app.note.enqueue()).return_value)
            self.assertEqual(len(set(app.calls)), loops)
            self.doCleanups(), self.setUp()

    def test_a_lone_surrogate_does_not_hide_the_error(self):
        app = self.deploy("@job(retries=0)\n@task\ndef work(): raise ValueError(chr(0xDC80))")
        self.start_worker()
        self.assertIs(self.finished(app.work.enqueue()).errors[-1].exception_class, ValueError)

    def test_a_drain_that_fails_a_task_is_named_in_its_error(self):
        app = self.deploy(BLOCKING.format('retry={"on_lost": "fail"}, kill_grace=0.1'))
        worker, result = self.start_worker(), app.work.enqueue()
        eventually("the start", lambda: app.calls)
        worker.stop()
        self.assertIn("draining", self.finished(result).errors[-1].traceback)


class Overruns(ProjectCase):
    def overrun(self, options, *arguments):
        """Returns once the task has outlasted its timeout and its grace period."""
        app = self.deploy(BLOCKING.format(f"timeout=0.3, kill_grace=0.1, {options}"))
        self.seen = self.record_signals()
        self.start_worker()
        result = app.work.enqueue(*arguments)
        eventually("the overrun", lambda: self.execution(result).stop_error)
        time.sleep(0.5)
        result.refresh()
        self.assertEqual((result.status, result.errors, app.calls), ("RUNNING", [], [1]))
        return app, result

    def test_the_result_of_a_task_that_outlasts_its_timeout_counts(self):
        for retries in 0, 3:
            app, result = self.overrun(f"retries={retries}")
            app.release.set()
            self.assertEqual((self.finished(result).return_value, result.attempts), (1, 1))
            self.assertEqual(self.seen, ["READY", "RUNNING", "SUCCESSFUL"])
            self.doCleanups(), self.setUp()

    def test_a_coroutine_that_blocks_beyond_its_timeout_is_not_repeated(self):
        app = self.deploy("""
            @job(timeout=0.3, kill_grace=0.1, retries=1)
            @task
            async def work():
                calls.append(1)
                release.wait(60)
                return len(calls)
        """)
        self.start_worker()
        result = app.work.enqueue()
        eventually("the overrun", lambda: self.execution(result).stop_error)
        app.release.set()
        self.assertEqual(self.finished(result).return_value, 1)

    def test_its_own_exception_counts_too_and_the_retry_comes_afterwards(self):
        app, result = self.overrun("retries=1", True)
        app.release.set()
        self.assertEqual(self.finished(result).return_value, 2)
        self.assertEqual([one.exception_class for one in result.errors], [AssertionError])
        self.assertEqual(self.seen, ["READY", "RUNNING", "RUNNING", "SUCCESSFUL"])

    def test_a_cancellation_or_the_end_of_the_overrun_fails_the_task(self):
        for limit, error in (timedelta(seconds=2), TimeoutError), (timedelta(hours=1), Exception):
            app, result = self.overrun(f"retries=0, timeouts={{'max_overrun': {limit.seconds}}}")
            if error is Exception:
                self.client.cancel(self.execution(result).id)
            self.assertIs(self.finished(result).errors[-1].exception_class, error)
            app.release.set()
            eventually("the signal", lambda: len(self.seen) == 3)
            self.assertEqual(self.seen, ["READY", "RUNNING", "FAILED"])
            self.doCleanups(), self.setUp()

"""The backend's side of the interface of `django.tasks`, with a real database and a real cluster."""

import asyncio
import functools
import json
import sys
import threading
import unittest
from datetime import timedelta
from unittest import mock

from asgiref.sync import async_to_sync, sync_to_async
from django.core.management import CommandError
from django.db import connection, transaction
from django.tasks import default_task_backend as backend
from django.tasks import signals, task
from django.tasks.exceptions import TaskResultDoesNotExist, TaskResultMismatch
from django.test import override_settings
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from django_case import Case, manage, start_database, tasks_setting
from library_case import shared
from nodes import eventually, free_port

import carillon
from carillon import api
from carillon._work.attempt import Attempt
from carillon.django import Deduplicated, current_context, job, manage_connections
from carillon.django._handler import run
from carillon.django._results import error_of, new_id
from carillon.django._tasks import ambiguous, cluster_priority, job_options

started, cancelled = threading.Event(), threading.Event()


@job(name="echo")
@task(priority=30, queue_name="fast")
def echo(value=None):
    return value


@job(retries=1)
@task(takes_context=True)
def flaky(context, failures):
    if context.attempt <= failures:
        raise KeyError(context.attempt)
    return context.task_result.id, current_context().job


@job(retries=0)
@task
@transaction.atomic
def decorated(recurses=False):
    return recurses and decorated.call(1, 2)


@task
def unusable():
    return object()


@task
async def endless():
    try:
        started.set()
        await asyncio.Event().wait()
    finally:
        cancelled.set()


@job(deduplication={"conflict": "throttle", "window": 3600}, deduplication_key=[])
@task
def throttled(value):
    return value


def wrap(function):
    return functools.wraps(function)(lambda *arguments: function(*arguments))


@task
@wrap
async def wrapped():
    return 7


@job(deduplication={"conflict": "debounce", "window": 3600}, deduplication_key=[])
@task
def debounced(value=None):
    return value


@task
def plain(value=None):
    return value


def query(statement):
    with connection.cursor() as cursor:
        return cursor.execute(statement).fetchone()[0]


def setUpModule():
    start_database()
    unittest.enterModuleContext(
        override_settings(TASKS=tasks_setting(ENDPOINTS=shared().addresses))
    )
    manage("carillon_apply")
    worker = carillon.Worker(shared().addresses)
    worker.include(backend.jobs())
    worker.handler("query")(lambda context: sync_to_async(query)(context.payload))
    manage_connections(worker)
    (thread := threading.Thread(target=worker.run, daemon=True)).start()
    for cleanup in connection.close, backend.outbox.client.close, thread.join, worker.stop:
        unittest.addModuleCleanup(cleanup)


class Backend(Case):
    def test_a_result_has_the_value_and_the_times(self):
        value = {"text": "é\0🎉", "numbers": [2**70, 0.1]}
        result = self.finished(async_to_sync(echo.aenqueue)(value=value))
        self.assertEqual((result.return_value, result.attempts, result.errors), (value, 1, []))
        self.assertTrue(result.enqueued_at and result.started_at <= result.finished_at)
        self.assertEqual(async_to_sync(echo.aget_result)(result.id), result)
        self.assertRaises(TaskResultMismatch, flaky.get_result, result.id)
        [execution] = self.executions(result)
        self.assertEqual((execution.queue, execution.priority), ("fast", 3))
        for id in new_id(), "0" * 40, "", '" OR job:*', "\0", "u" * 13, 123, None, execution.id:
            self.assertRaises(TaskResultDoesNotExist, echo.get_result, id)

    def test_using_reaches_the_cluster_and_the_result(self):
        later = timezone.now() + timedelta(days=1)
        changed = echo.using(priority=0, queue_name="default", run_after=later)
        result = echo.get_result(changed.enqueue().id)
        self.assertEqual((result.task, result.status, result.attempts), (changed, "READY", 0))
        [one] = self.executions(result)
        self.assertEqual(
            (one.queue, one.priority, one.state), ("default", 5, api.Execution.DELAYED)
        )
        self.client.cancel(one.id)
        self.assertIn("CANCELLED", self.finished(result).errors[0].traceback)
        levels = map(cluster_priority, (100, 26, 25, 1, 0, -1, -100))
        self.assertEqual(list(levels), [1, 3, 4, 4, 5, 6, 9])

    def test_retries_errors_and_signals(self):
        seen = {}

        def record(task_result, **_):
            seen.setdefault(task_result.id, []).append(task_result.status)
            assert not task_result.is_finished, "a failing receiver does not repeat the task"

        for signal in signals.task_enqueued, signals.task_started, signals.task_finished:
            signal.connect(record)
            self.addCleanup(signal.disconnect, record)
        with transaction.atomic():
            good, bad = flaky.enqueue(1), flaky.enqueue(2)
        self.assertEqual(self.finished(good).return_value, [good.id, "unit.test_backend.flaky"])
        self.assertEqual([one.exception_class for one in self.finished(bad).errors], [KeyError] * 2)
        self.assertRegex(bad.errors[1].traceback, "(?s)^Traceback.*in flaky.*KeyError: 2")
        for result, end in (good, "SUCCESSFUL"), (bad, "FAILED"):
            self.assertEqual(seen[result.id], ["READY", "RUNNING", "RUNNING", end])

    def test_an_unusable_result_is_not_retried(self):
        result = self.finished(unusable.enqueue())
        self.assertEqual([one.exception_class for one in result.errors], [TypeError])

    def test_a_cancellation_or_a_timeout_stops_a_coroutine(self):
        ends = []

        def record(task_result, **_):
            if task_result.task == endless:
                error = task_result.errors[-1].exception_class
                ends.append((task_result.status, task_result.attempts, error))

        signals.task_finished.connect(record)
        self.addCleanup(signals.task_finished.disconnect, record)
        [execution] = self.executions(endless.enqueue())
        self.assertTrue(started.wait(60))
        self.client.cancel(execution.id)
        self.assertTrue(cancelled.wait(60))
        result = endless.get_result(self.client.enqueue(execution.job, retries=1, timeout=1))
        self.assertIs(self.finished(result).errors[-1].exception_class, TimeoutError)
        self.assertEqual(ends, [("FAILED", 1, Exception), ("FAILED", 2, TimeoutError)])

    def test_a_deduplicated_task_has_the_result_of_the_execution_that_did_its_work(self):
        first, second = throttled.enqueue(1), throttled.enqueue(value=1)
        self.assertEqual([self.finished(one).return_value for one in (first, second)], [1, 1])
        duplicates = backend.outbox.duplicates
        duplicates.add(new_id(), "000000000zzzz", b"{}", True)
        with duplicates._rows() as rows:
            rows.update(next_check=timezone.now())
        duplicates.prune()
        self.assertEqual({row.id for row in rows.all()}, {first.id, second.id})

        self.addCleanup(manage, "migrate")
        for migration in "0002", "0001":
            manage("migrate", "carillon", migration)
            third = throttled.enqueue(3)
            with transaction.atomic():
                self.assertRaises(TaskResultDoesNotExist, third.refresh)
                self.assertEqual(query("select 1"), 1)
            self.assertFalse(backend.outbox.rows)

    def test_a_task_is_found_if_an_operators_deduplication_has_replaced_it(self):
        self.addCleanup(manage, "flush", "--no-input")
        rule = {"conflict": "REPLACE", "key": "all"}
        edit = api.Job(name="unit.test_backend.plain", deduplication=rule)
        request = api.UpdateJobRequest(job=edit, update_mask={"paths": ["deduplication"]})
        self.client.call(api.JobService.UpdateJob, request)
        later = plain.using(run_after=timezone.now() + timedelta(days=1))
        ids = [later.enqueue(number).id for number in range(2)]
        self.client.cancel(self.executions(plain.get_result(ids[1]))[0].id)
        ends = [plain.get_result(id).errors[0].exception_class for id in ids]
        self.assertEqual(ends, [Deduplicated, Exception])

    def test_a_task_that_had_to_wait_does_not_replace_a_newer_one(self):
        self.addCleanup(manage, "flush", "--no-input")
        outbox, hour = backend.outbox, timedelta(hours=1)
        away = tasks_setting(ENDPOINTS=f"127.0.0.1:{free_port()}", TIMEOUT=0.1)
        with override_settings(TASKS=away), backend.outbox.client:
            first, _ = debounced.enqueue(1), debounced.enqueue(2)
        outbox.rows.filter(id=first.id).update(next_try=timezone.now() + hour)
        newest = debounced.enqueue(3)
        outbox.send_due(threading.Event())
        outbox.rows.filter(id=first.id).update(next_try=timezone.now())
        eventually("the relay", lambda: outbox.send_due(threading.Event()) or not outbox.rows)
        [execution] = self.executions(newest)
        self.assertEqual(json.loads(self.client.execution(execution.id).payload)["args"], [3])

    def test_recording_a_duplicate_does_not_read_before_it_locks(self):
        self.addCleanup(manage, "flush", "--no-input")
        with CaptureQueriesContext(connection) as queries:
            backend.outbox.duplicates.add(new_id(), "000000000zzzz", b"{}", True)
        # SQLite fails such a transaction at once if another connection is writing.
        self.assertNotIn("BEGIN SELECT", " ".join(one["sql"] for one in queries))

    def test_a_tasks_option_overrides_a_default_with_another_spelling(self):
        for defaults, own in (
            ({"retries": 9}, {"retry": {"retries": 2}}),
            ({"retry": {"retries": 9}}, {"retries": 2}),
        ):
            with (
                override_settings(TASKS=tasks_setting(JOBS=defaults)),
                mock.patch.dict(job_options, {plain.module_path: own}),
            ):
                retries = {one.job.name: one.job.retry.retries for one in backend.jobs()}
            self.assertEqual((retries["unit.test_backend.plain"], retries["unit.echo"]), (2, 9))

    def test_a_coroutine_behind_a_regular_decorator_is_awaited(self):
        self.assertEqual(self.finished(wrapped.enqueue()).return_value, 7)

    def test_two_functions_cannot_share_a_path(self):
        self.addCleanup(ambiguous.clear)
        task(echo.func)
        manage("check")
        task(wrap(echo.func))
        self.assertRaisesRegex(CommandError, "several tasks .* test_backend.echo", manage, "check")

    def test_an_idle_relay_holds_no_connection_of_a_pool(self):
        held, stop = [], threading.Event()
        stop.wait = lambda _: held.append(connection.connection) or stop.set()
        connection.ensure_connection()
        with (
            mock.patch.dict(connection.settings_dict["OPTIONS"], pool=True),
            mock.patch("django.db.backends.postgresql.base.DatabaseWrapper.pool", None),
        ):
            backend.outbox.relay(stop)
        self.assertEqual(held, [None])

    def test_only_committed_tasks_are_sent(self):
        with transaction.atomic():
            kept = echo.enqueue()
            with transaction.atomic():
                dropped = echo.enqueue()
                transaction.set_rollback(True)
            self.assertEqual((echo.get_result(kept.id), self.executions(kept)), (kept, []))
        self.assertEqual(len(self.executions(kept)), 1)
        self.assertRaises(TaskResultDoesNotExist, dropped.refresh)

    def test_a_task_that_its_process_did_not_finish_sending_runs_once(self):
        transaction.set_autocommit(False)
        unsent, sent = echo.enqueue(), echo.enqueue()
        transaction.commit()
        transaction.set_autocommit(True)
        body = bytes(backend.outbox.rows.get(id=sent.id).request)
        self.client.call(api.ExecutionService.Enqueue, api.EnqueueRequest.FromString(body))
        self.relay()
        self.assertEqual([len(self.executions(one)) for one in (unsent, sent)], [1, 1])
        self.assertEqual(manage("carillon_unsent"), "")

    def test_an_outage_delays_only_the_first_enqueue(self):
        away = tasks_setting(ENDPOINTS=f"127.0.0.1:{free_port()}", TIMEOUT=0.1)
        with override_settings(TASKS=away), self.assertLogs("carillon"), backend.outbox.client:
            results = [echo.enqueue(number) for number in range(3)]
        self.assertEqual(backend.outbox.rows.exclude(error="").count(), 1)
        self.relay()
        self.assertEqual([self.finished(one).return_value for one in results], [0, 1, 2])

    def test_a_rejected_task_fails_and_is_kept(self):
        with mock.patch.object(backend.outbox.cluster, "check"):  # The limit was higher then.
            with self.assertLogs("carillon", "ERROR"):
                result = echo.enqueue("x" * (1 << 20))
        self.assertEqual(self.finished(result).status, "FAILED")
        self.assertIn("unit.echo  rejected", manage("carillon_unsent"))
        self.assertIn("unit.echo  waiting", manage("carillon_unsent", "--retry"))
        self.assertEqual(manage("carillon_unsent", "--discard", result.id), "1 discarded\n")

    def test_invalid_arguments_fail_in_the_caller(self):
        for arguments in [1, 2], [object()], [float("nan")]:
            self.assertRaises(TypeError, echo.enqueue, *arguments)

    def test_arguments_of_a_newer_version_wait_for_another_worker(self):
        for name in "unit.echo", "unit.test_backend.decorated":
            id = self.client.enqueue(name, {"args": [1, 2]}, labels={"django-task": new_id()})
            eventually(
                "a delay", lambda id=id: self.client.execution(id).state == api.Execution.DELAYED
            )
            self.assertEqual(self.client.execution(id).attempts[0].outcome, api.Attempt.SNOOZED)
            self.client.cancel(id)

    def test_a_mistake_behind_a_decorator_does_not_wait_for_another_worker(self):
        for result in decorated.enqueue(misspelled=1), decorated.enqueue(recurses=True):
            self.assertEqual((self.finished(result).status, result.attempts), ("FAILED", 1))

    def test_the_wait_for_another_worker_is_limited(self):
        for fields, last in ({"labels": {"django-task": new_id()}}, 360), ({"schedule": "s"}, 30):
            for number, request in (last, "snooze"), (last + 1, "final"):
                lease = api.Lease(payload=b'{"args": [1, 2]}', attempt=number, **fields)
                context = carillon.Context(Attempt(lease, "", 0), {}, [], "")
                self.assertRaises(TypeError, run, echo, context)
                self.assertEqual(list(context._retry), [request])

    def test_a_task_that_stays_unsent_causes_one_error(self):
        with override_settings(TASKS=tasks_setting(NAME="new", ENDPOINTS=shared().addresses)):
            self.enterContext(backend.outbox.client)
            with self.assertNoLogs("django.tasks", "ERROR"):
                echo.enqueue()
            backend.outbox.rows.update(id="01" + "0" * 38)  # An ID begins with its time.
            with self.assertLogs("django.tasks", "ERROR") as logs:
                self.relay()
                self.relay()
        self.assertEqual(["job new.echo" in line for line in logs.output], [True])

    def test_neither_a_payload_nor_an_error_chooses_code(self):
        for payload in (
            {"task": "this.s"},
            ["this.s"],
            {"args": "this.s"},
            {"args": [1, 2]},
            b"this",
        ):
            result = self.finished(echo.get_result(self.client.enqueue("unit.echo", payload)))
            self.assertEqual((result.status, result.attempts), ("FAILED", 1))
        self.assertIs(error_of("this.s: no").exception_class, Exception)
        self.assertNotIn("this", sys.modules)

    def test_a_plain_async_handler_does_not_inherit_a_broken_connection(self):
        broken = self.ended(self.begin("query", "select pg_terminate_backend(pg_backend_pid())"))
        self.assertIn("terminating connection", broken.error)
        session = self.client.result(self.begin("query", "select pg_backend_pid()"), 60)
        rows = f"select count(*) from pg_stat_activity where pid = {session}"
        eventually("the end of its connection", lambda: query(rows) == 0)

    def test_the_checks_find_mistakes(self):
        manage("makemigrations", "--check", "--dry-run")
        for options, text in [
            ({"NAME": ""}, "invalid NAME"),
            ({"NAME": "n" * 120}, "invalid job name"),
            ({"ENDPOINT": "a"}, "unknown option 'ENDPOINT'"),
            ({"DATABASE": "other"}, "invalid DATABASE"),
            ({"TIMEOUT": "2"}, "invalid TIMEOUT"),
            ({"EDITION": 2026}, "invalid EDITION"),
            ({"JOBS": {"retrys": 1}}, "unknown option 'retrys'"),
            ({"JOBS": {"schedule": "@daily"}}, "schedule 'default' of task .*flaky.*'failures'"),
        ]:
            with override_settings(TASKS=tasks_setting(**options)):
                self.assertRaisesRegex(CommandError, text, manage, "check")
        self.assertRaisesRegex(TypeError, "above @task", job(), print)

"""Runs one attempt of a task."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import logging
import os
import socket
import traceback
from collections.abc import Awaitable
from typing import Any

from asgiref.sync import async_to_sync
from django.tasks import Task, TaskContext, TaskResult, TaskResultStatus
from django.tasks.signals import task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json

from .. import _unawaited, api
from .._context import Context
from .._json import dumps_result
from .._values import sendable
from .._work import coroutines, records
from .._work.runner import _DEFAULT_RESULT_BYTES
from . import _results as results
from ._connections import own_connections
from ._tasks import check_arguments, is_argument_error, running

#: How long a task waits for a worker that accepts its arguments, and how often it is offered again.
_DEPLOY_SECONDS, _SNOOZE_SECONDS = 3600, 10
#: A scheduled run waits less, because its schedule skips other runs meanwhile.
_SCHEDULED_DEPLOY_SECONDS = 300
#: Together, these fit into an attempt's error.
_MAX_SUMMARY_BYTES, _MAX_TRACEBACK_BYTES = 500, 3400


class TaskFailed(SyntaxError):
    """Its text becomes the attempt's error, in the form that `error_of` reads.

    The worker logs it after its cause, which has the whole traceback. Only for a `SyntaxError` does
    Python then print `msg` instead of the text, which would repeat that traceback.
    """

    def __init__(self, text: str) -> None:
        super().__init__(text.partition("\n")[0])
        self.text_of_attempt = text

    def __str__(self) -> str:
        return self.text_of_attempt


def _skip_copy(record: logging.LogRecord) -> bool:
    """Keeps Django's record of a failed task out of the attempt's log, which gets the traceback anyway."""
    if record.funcName == "log_task_finished" and record.exc_info and running.get():
        records._copied.set(record)
    return True


logging.getLogger("django.tasks").addFilter(_skip_copy)


def worker_name() -> str:
    return f"{socket.gethostname()}-{os.getpid()}"


def run(task: Task[..., Any], context: Context) -> Any:
    result = _start(task, context)
    token = running.set(context)
    task_started.send_robust(type(task.get_backend()), task_result=result)
    try:
        value = _call(result, context)
    except BaseException as error:
        if is_argument_error(task, error):
            _wait_for_deploy(context)
        text = _describe(error, context)
        result.errors.append(results.error_of(text))
        _finish(result, context, TaskResultStatus.FAILED)
        raise TaskFailed(text) from error
    else:
        results.update(result, _return_value=value)
        _finish(result, context, TaskResultStatus.SUCCESSFUL)
        return value
    finally:
        running.reset(token)


def _start(task: Task[..., Any], context: Context) -> TaskResult[..., Any]:
    id = context.labels.get(results.ID_LABEL)
    try:
        result = results.new_result(task, id or context.execution, context.payload, context.labels)
        check_arguments(task, result.args, result.kwargs)
    except TypeError:
        if not _wait_for_deploy(context):
            context.no_retry()
        raise
    now = timezone.now()
    results.update(
        result,
        status=TaskResultStatus.RUNNING,
        enqueued_at=result.enqueued_at or results.local(context.due),
        started_at=now,
        last_attempted_at=now,
        errors=[results.error_of(context.last_error)] if context.last_error else [],
        # Django counts the attempts in this list. A lease does not name the earlier workers.
        worker_ids=[""] * (context.attempt - 1) + [worker_name()],
    )
    return result


def _wait_for_deploy(context: Context) -> bool:
    """Hands back a task whose arguments another version of the code has accepted, for a limited time."""
    if results.ID_LABEL in context.labels:
        seconds = 0 if results.UNCHECKED_LABEL in context.labels else _DEPLOY_SECONDS
    else:
        seconds = _SCHEDULED_DEPLOY_SECONDS if context._attempt.lease.schedule else 0
    # Attempts measure the wait, so that time in a backlog does not count.
    if waits := context.attempt * _SNOOZE_SECONDS <= seconds:
        context.snooze(_SNOOZE_SECONDS)
    return waits


def _call(result: TaskResult[..., Any], context: Context) -> Any:
    task = result.task
    first = [TaskContext(task_result=result)] if task.takes_context else []
    value = task.func(*first, *result.args, **result.kwargs)
    # A regular decorator can hide that the function is async, so only the value tells.
    if inspect.isawaitable(value) and task.get_backend().options["SHARE_LOOP"]:
        # A client at the top of a module works only on the event loop on which it was first used.
        value = context._attempt.wait(_with_connections(value))
    elif inspect.isawaitable(value):
        # Under `async_to_sync`, a coroutine's queries run in this thread, and use its connections.
        value = async_to_sync(_cancellable)(value, context)
    if work := _unawaited.current.get():
        work.check()
    try:
        value = normalize_json(value)
        # The worker checks the result too, but only after `task_finished` has announced the outcome.
        encoded = dumps_result(value)
        context._attempt.masker.reject_secrets(encoded, "the result")
        size = len(encoded)
        limit = context._attempt.lease.max_result_bytes or _DEFAULT_RESULT_BYTES
        if size > limit:
            raise ValueError(
                f"the result is {size} bytes, which exceeds the limit of {limit} bytes: "
                "store the data, and return its ID"
            )
    except Exception:
        context.no_retry()  # The task has done its work, which a retry would repeat.
        raise
    return value


async def _with_connections(awaitable: Awaitable[Any]) -> Any:
    async with own_connections(None):
        try:
            value = await awaitable
            await coroutines.finish_work()
            return value
        finally:
            if work := _unawaited.current.get():
                work.has_ended = True


async def _cancellable(awaitable: Awaitable[Any], context: Context) -> Any:
    """Does for the event loop of `async_to_sync` what `Coroutines.wait` does for the worker's."""
    loop, task, attempt = asyncio.get_running_loop(), asyncio.current_task(), context._attempt
    was_cancelled = False

    def cancel_here() -> None:
        nonlocal was_cancelled
        was_cancelled = bool(task and task.cancel())

    def cancel() -> None:
        with contextlib.suppress(RuntimeError):  # The loop is closed.
            loop.call_soon_threadsafe(cancel_here)

    _unawaited.watch_loop(loop)
    work = _unawaited.current.get() or _unawaited.Work(False)
    work.futures.discard(task)
    attempt.cancel_task = cancel
    if attempt.signal.is_set():  # Reading `context.signal` would claim that the task watches it.
        cancel()
    try:
        value = await awaitable
        await work.finish()
        return value
    finally:
        if not was_cancelled:  # The coroutine has done all its work, so its outcome counts.
            attempt.cancel_task = None
        await coroutines.cancel_tasks(work, "the task")
        while was_cancelled and work.threads:  # They must not run beside a retry.
            await asyncio.sleep(0.01)


def _finish(result: TaskResult[..., Any], context: Context, status: TaskResultStatus) -> None:
    """Sends `task_finished` unless another attempt follows."""
    if report := context._attempt.overriding_stop(status == TaskResultStatus.SUCCESSFUL):
        # The cluster receives the reason for the stop, and not what the function returned or raised.
        stop = report.fail
        cls = TimeoutError if stop.outcome == api.Attempt.TIMEOUT else Exception
        has_failed = stop.outcome in (api.Attempt.TIMEOUT, api.Attempt.FAILED)
        if stop.outcome != api.Attempt.CANCELLED and not (has_failed and context.is_last_attempt):
            return
        if status == TaskResultStatus.FAILED:
            result.errors.pop()
        result.errors.append(results.error_of(stop.error, cls))
        status = TaskResultStatus.FAILED
    elif context._retry.keys() & {"snooze", "hold"} or (
        status == TaskResultStatus.FAILED
        and not (context.is_last_attempt or "final" in context._retry)
    ):
        return
    results.update(result, status=status, finished_at=timezone.now())
    task_finished.send_robust(type(result.task.get_backend()), task_result=result)


def _describe(error: BaseException, context: Context) -> str:
    """Returns the attempt's error: a summary in one line, and the end of the traceback."""
    cls, frames = type(error), error.__traceback__
    while frames and frames.tb_frame.f_code.co_filename == __file__:
        frames = frames.tb_next

    # Masking comes first, because it would not recognize a part of a secret.
    def mask(text: str) -> str:
        return context.mask(text.encode(errors="replace").decode())

    try:
        message = " ".join(mask(str(error)).split())
    except Exception:  # The exception's own methods are the task's code too.
        message = ""
    summary = sendable(f"{cls.__module__}.{cls.__qualname__}: {message}", _MAX_SUMMARY_BYTES)
    trace = mask("".join(traceback.format_exception(cls, error, frames))).encode(errors="replace")
    end = trace[-_MAX_TRACEBACK_BYTES:]
    return f"{summary}\n{end.decode(errors='ignore')}"

"""Converts between Django's task results and the cluster's requests and executions."""

from __future__ import annotations

import contextlib
import re
import secrets
import sys
import time
from collections.abc import Mapping
from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.base import TaskError
from django.tasks.exceptions import InvalidTask
from django.utils.timezone import make_naive

from .. import api
from .._messages import with_payload
from .._values import decode, time_of
from ._keys import ALL_ARGUMENTS, Call, Parameters
from ._tasks import Deduplicated, cluster_priority, fits_inner_function

if TYPE_CHECKING:
    from .models import DeduplicatedTask

#: The indexed label that holds the result's ID, which Django needs before the execution exists.
ID_LABEL = "django-task"
#: Marks a task whose decorators kept the sender from checking its arguments.
UNCHECKED_LABEL = "django-unchecked"
#: Marks a task whose execution a later duplicate may take over, which replaces the label with its ID.
REPLACEABLE_LABEL = "django-replaceable"
_STATUSES = {
    api.Execution.PENDING: TaskResultStatus.READY,
    api.Execution.DELAYED: TaskResultStatus.READY,
    api.Execution.BLOCKED: TaskResultStatus.READY,
    api.Execution.RUNNING: TaskResultStatus.RUNNING,
    api.Execution.COMPLETED: TaskResultStatus.SUCCESSFUL,
}
_FAILURES = api.Attempt.FAILED, api.Attempt.TIMEOUT, api.Attempt.LOST, api.Attempt.MEMORY


def new_id() -> str:
    """Returns the time in milliseconds, the remaining nanoseconds for ordering, and 88 random bits."""
    milliseconds, nanoseconds = divmod(time.time_ns(), 1_000_000)
    return f"{milliseconds:012x}{nanoseconds:06x}{secrets.token_hex(11)}"


def time_of_id(id: str) -> datetime | None:
    """Returns None unless the ID has the form of `new_id`."""
    if not re.fullmatch("0[0-9a-f]{39}", id):
        return None
    return datetime.fromtimestamp(int(id[:12], 16) / 1000, timezone.utc)


def request_of(
    result: TaskResult[..., Any], defined: Task[..., Any], job: str
) -> api.EnqueueRequest:
    """Overrides only what `using` has changed, so that an operator's settings apply otherwise."""
    task, labels = result.task, {ID_LABEL: result.id}
    options: dict[str, Any] = {"job": job, "labels": labels}
    if not fits_inner_function(task, result.args, result.kwargs):
        labels[UNCHECKED_LABEL] = "true"
    if task.priority != defined.priority:
        options["priority"] = cluster_priority(task.priority)
        labels["django-priority"] = str(int(task.priority))
    if task.queue_name != defined.queue_name:
        options["queue"] = labels["django-queue"] = task.queue_name
    if task.run_after:
        options["not_before"] = task.run_after
        labels["django-run-after"] = task.run_after.isoformat()
    return with_payload(api.EnqueueRequest, {"args": result.args, "kwargs": result.kwargs}, options)


def new_result(
    task: Task[..., Any], id: str, payload: Any, labels: Mapping[str, str]
) -> TaskResult[..., Any]:
    """Returns the result of a task that has not started. Raises `TypeError` for a malformed payload."""
    if not (
        isinstance(payload, dict)
        and payload.keys() <= {"args", "kwargs", "keys"}
        and isinstance(payload.get("args", []), list)
        and isinstance(payload.get("kwargs", {}), dict)
    ):
        raise TypeError('invalid payload for a task: use {"args": [...], "kwargs": {...}}')
    # These values only inform the application, and its settings may no longer allow them.
    with contextlib.suppress(InvalidTask, ValueError):
        run_after = labels.get("django-run-after")
        task = task.using(
            priority=int(labels.get("django-priority", task.priority)),
            queue_name=labels.get("django-queue"),
            run_after=datetime.fromisoformat(run_after) if run_after else None,
        )
    return TaskResult(
        task=task,
        id=id,
        status=TaskResultStatus.READY,
        enqueued_at=local(time_of_id(id)),
        started_at=None,
        last_attempted_at=None,
        finished_at=None,
        args=payload.get("args", []),
        kwargs=payload.get("kwargs", {}),
        backend=task.backend,
        errors=[],
        worker_ids=[],
    )


def result_of(task: Task[..., Any], id: str, execution: api.Execution) -> TaskResult[..., Any]:
    def when(message: Any, name: str) -> datetime | None:
        return local(time_of(getattr(message, name))) if message.HasField(name) else None

    payload = decode(execution.payload, execution.content_type, {})
    try:
        result = new_result(task, id, payload, execution.labels)
    except TypeError:  # The attempt's error explains the problem.
        result = new_result(task, id, {}, execution.labels)
    attempts = execution.attempts
    status = _STATUSES.get(execution.state, TaskResultStatus.FAILED)
    errors = [_error_of_attempt(one) for one in attempts if one.outcome in _FAILURES]
    if status == TaskResultStatus.FAILED and not (attempts and attempts[-1].outcome in _FAILURES):
        errors.append(_error_of_end(execution))
    workers = {execution.attempt: execution.worker, **{one.number: one.worker for one in attempts}}
    update(
        result,
        status=status,
        enqueued_at=result.enqueued_at or when(execution, "create_time"),
        started_at=when(attempts[0] if attempts else execution, "start_time"),
        last_attempted_at=when(execution, "start_time"),
        finished_at=when(execution, "end_time"),
        errors=errors,
        worker_ids=[workers.get(number + 1, "") for number in range(execution.attempt)],
        _return_value=decode(execution.result, execution.result_content_type),
    )
    return result


def result_of_duplicate(
    task: Task[..., Any], row: DeduplicatedTask, execution: api.Execution
) -> TaskResult[..., Any]:
    """Shares the result of the execution only if that has the same arguments as the deduplicated task."""
    shared = result_of(task, row.id, execution)
    if row.payload is None:  # Release 0.5.0 did not record the arguments.
        own = {}
        if execution.dedup_key != "*" or not Parameters(task).signature.parameters:
            return shared
    else:
        own = decode(bytes(row.payload), "")
        other = {"args": shared.args, "kwargs": shared.kwargs}
        if Call(task, own).key(ALL_ARGUMENTS) == Call(task, other).key(ALL_ARGUMENTS):
            return shared
    result = new_result(task, row.id, own, {})
    # A later call may still bring these arguments back, and a final status must not change.
    if row.was_dropped or execution.attempt or shared.is_finished:
        text = (
            f"{Deduplicated.__module__}.{Deduplicated.__name__}: this call did not run, because "
            f"execution {execution.id} has the same deduplication key and other arguments"
        )
        end = None if row.was_dropped else shared.started_at or shared.finished_at
        update(
            result,
            status=TaskResultStatus.FAILED,
            errors=[error_of(text)],
            finished_at=end or result.enqueued_at,
        )
    return result


def _error_of_attempt(attempt: api.Attempt) -> TaskError:
    if attempt.outcome == api.Attempt.LOST and not attempt.error:
        return error_of(f"attempt {attempt.number} was lost with its worker {attempt.worker}")
    return error_of(
        attempt.error, TimeoutError if attempt.outcome == api.Attempt.TIMEOUT else Exception
    )


def _error_of_end(execution: api.Execution) -> TaskError:
    """Explains an end that no failed attempt explains, such as a cancellation or `on_lost: fail`."""
    last = execution.attempts[-1] if execution.attempts else api.Attempt()
    was_interrupted = (execution.state, last.outcome) == (execution.FAILED, last.INTERRUPTED)
    reasons = execution.cancel_reason, execution.end_reason, last.error if was_interrupted else ""
    state = f"the execution ended as {api.Execution.State.Name(execution.state)}"
    text = ": ".join(dict.fromkeys(filter(None, [state, *reasons]))).replace("\n", " ")
    return error_of(text, TimeoutError if execution.state == execution.TIMEOUT else Exception)


class _NestedError(TaskError):
    """An error of a class such as `Order.DoesNotExist`, which Django's `import_string` cannot find."""

    @property
    def exception_class(self) -> type[BaseException]:
        return _loaded_class(self.exception_class_path) or Exception


def error_of(text: str, fallback: type[Exception] = Exception) -> TaskError:
    """Reads an attempt's error: a line with the exception's class and message, and then the traceback."""
    path = text.partition(":")[0]
    # `TaskError.exception_class` imports the path, so it must name a class that is already loaded.
    if not _loaded_class(path):
        path = f"{fallback.__module__}.{fallback.__name__}"
    cls = TaskError if path.rpartition(".")[0] in sys.modules else _NestedError
    return cls(exception_class_path=path, traceback=text.partition("\n")[2] or text)


def _loaded_class(path: str) -> type[BaseException] | None:
    """Reads only dictionaries, because an attribute may import a module or run other code."""
    names = path.split(".")
    for count in range(len(names) - 1, 0, -1):
        found: Any = sys.modules.get(".".join(names[:count]))
        for name in names[count:]:
            is_scope = issubclass(type(found), (type, type(sys)))
            found = vars(found).get(name) if is_scope else None
        if issubclass(type(found), type) and issubclass(found, BaseException):
            cls: type[BaseException] = found
            return cls
    return None


def update(result: TaskResult[..., Any], **values: Any) -> None:
    """Changes the frozen result, as Django's own backends do."""
    for name, value in values.items():
        object.__setattr__(result, name, value)


def local(moment: datetime | None) -> datetime | None:
    return moment if moment is None or settings.USE_TZ else make_naive(moment)

"""The backend for `django.tasks`. Each task is a job, and each result is an execution."""

from __future__ import annotations

import contextlib
import functools
import importlib
import math
import os
import re
from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS
from django.tasks import DEFAULT_TASK_QUEUE_NAME, Task, TaskResult, TaskResultStatus
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.utils.module_loading import autodiscover_modules

from .. import api
from .._errors import Error, NotFound
from .._jobs import Jobs
from .._messages import ALIASES
from .._nodes import Credentials
from .._values import decode
from . import _handler, _tasks
from . import _results as results
from ._outbox import Outbox

_CONNECTION = ["ENDPOINTS", *map(str.upper, Credentials.__annotations__)]
_DEFAULTS = {"NAME": "", "DATABASE": DEFAULT_DB_ALIAS, "TIMEOUT": 2, "IMPORTS": [], "JOBS": {}}
_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,127}")
#: Django creates a backend for each thread, but a process needs only one client for the same options.
_outboxes: dict[tuple[int, str], Outbox] = {}


class CarillonBackend(BaseTaskBackend):
    supports_defer = supports_async_task = supports_get_result = supports_priority = True

    def __init__(self, alias: str, params: dict[str, Any]) -> None:
        super().__init__(alias, params)
        self.options = {**_DEFAULTS, **self.options}
        #: The arguments with which a `Client` or a `Worker` connects.
        self.connection: dict[str, Any] = {
            key.lower(): self.options.get(key) for key in _CONNECTION
        }
        self._defined = _tasks.defined.setdefault(alias, {})

    @property
    def outbox(self) -> Outbox:
        key = os.getpid(), repr(self.options)
        if key not in _outboxes:
            if problems := list(self._problems()):
                raise ImproperlyConfigured(f"TASKS[{self.alias!r}]: {'; '.join(problems)}")
            name, database, timeout = (self.options[one] for one in ("NAME", "DATABASE", "TIMEOUT"))
            _outboxes.setdefault(key, Outbox(name, database, timeout, self.connection))
        return _outboxes[key]

    def validate_task(self, task: Task[..., Any]) -> None:
        """Django calls this method for every new task, which is how the backend learns of them."""
        super().validate_task(task)
        if self._defined.setdefault(task.module_path, task).func is not task.func:
            # Only `jobs` raises the error, because a shell may reload a module.
            _tasks.ambiguous.add((self.alias, task.module_path))

    def enqueue(
        self, task: Task[Any, Any], args: list[Any], kwargs: dict[str, Any]
    ) -> TaskResult[Any, Any]:
        self.validate_task(task)
        _tasks.check_arguments(task, args, kwargs)
        outbox, defined = self.outbox, self._defined[task.module_path]
        result = results.new_result(task, results.new_id(), {"args": [*args], "kwargs": kwargs}, {})
        request = results.request_of(result, defined, self._job_name(task))
        if self._job_options(task).get("deduplication"):
            request.labels[results.REPLACEABLE_LABEL] = "true"
        outbox.add(result.id, request)
        task_enqueued.send(type(self), task_result=result)
        return result

    def get_result(self, result_id: str) -> TaskResult[..., Any]:
        # The row is read first, because it is deleted only once the execution exists.
        if results.time_of_id(result_id) and (row := self.outbox.rows.filter(id=result_id).first()):
            request = api.EnqueueRequest.FromString(bytes(row.request))
            payload = decode(request.payload, "")
            result = results.new_result(self._task(row.job), result_id, payload, request.labels)
            if row.next_try is None:
                errors = [results.error_of(row.error, Error)]
                results.update(result, status=TaskResultStatus.FAILED, errors=errors)
            return result
        # A scheduled run has no label, and goes by the ID of its execution.
        is_execution = re.fullmatch("[0-9A-Za-z]{13}", result_id)
        if id := result_id if is_execution else self.outbox.find(result_id):
            with contextlib.suppress(NotFound):
                execution = self.outbox.client.execution(id)
                if execution.labels.get(results.ID_LABEL, execution.id) == result_id:
                    return results.result_of(self._task(execution.job), result_id, execution)
        if results.time_of_id(result_id) and (id := self.outbox.duplicates.execution(result_id)):
            with contextlib.suppress(NotFound):
                execution = self.outbox.client.execution(id)
                return results.result_of(self._task(execution.job), result_id, execution)
        raise TaskResultDoesNotExist(result_id)

    def jobs(self) -> Jobs:
        """Imports the project's tasks, and returns their jobs."""
        self._import_tasks()
        jobs = Jobs(self.options["NAME"])
        for path, task in sorted(self._defined.items()):
            if (self.alias, path) in _tasks.ambiguous:
                raise InvalidTask(
                    f"several tasks have the path {path}, so a worker cannot tell them apart: "
                    "define a function with its own name for each"
                )
            options = self._job_options(task)
            options["name"] = self._job_name(task)
            indexed = options.get("indexed_labels") or []
            options["indexed_labels"] = [*indexed, {"key": results.ID_LABEL}]
            if task.queue_name != DEFAULT_TASK_QUEUE_NAME:
                options["queue"] = task.queue_name
            if task.priority:
                options["priority"] = _tasks.cluster_priority(task.priority)
            jobs.job(**options)(functools.partial(_handler.run, task))
            for name, schedule in _schedules(options).items():
                try:
                    run = results.new_result(task, "", schedule.get("payload") or {}, {})
                    _tasks.check_arguments(task, run.args, run.kwargs)
                except TypeError as error:
                    raise InvalidTask(f"schedule {name!r} of task {path}: {error}") from None
        return jobs

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        place = f"TASKS[{self.alias!r}]"
        if problems := list(self._problems()):
            return [checks.Error(problem, obj=place, id="carillon.E001") for problem in problems]
        self._import_tasks()  # An error in the project's own code needs its traceback.
        try:
            self.jobs()
        except (InvalidTask, TypeError, ValueError) as error:
            return [checks.Error(str(error), obj=place, id="carillon.E002")]
        return []

    def _problems(self) -> Iterator[str]:
        options, known = self.options, [*_DEFAULTS, *_CONNECTION]
        if not apps.is_installed("carillon.django"):
            yield 'add "carillon.django" to INSTALLED_APPS'
        for key in sorted(options.keys() - known):
            yield f"unknown option {key!r}: use one of {', '.join(known)}"
        if not (isinstance(options["NAME"], str) and _NAME.fullmatch(options["NAME"])):
            yield f"invalid NAME {options['NAME']!r}: set it to the application's name, such as 'shop'"
        for alias, other in settings.TASKS.items():
            if alias != self.alias and other.get("OPTIONS", {}).get("NAME") == options["NAME"]:
                yield f"the backend {alias!r} has the same NAME: give each backend its own"
        if options["DATABASE"] not in settings.DATABASES:
            yield f"invalid DATABASE {options['DATABASE']!r}: use a key of DATABASES"
        if not (isinstance(options["TIMEOUT"], (int, float)) and 0 < options["TIMEOUT"] < math.inf):
            yield f"invalid TIMEOUT {options['TIMEOUT']!r}: use a positive number of seconds"
        if not isinstance(options["IMPORTS"], (list, tuple)):
            yield f"invalid IMPORTS {options['IMPORTS']!r}: use a list of modules"

    def _import_tasks(self) -> None:
        autodiscover_modules("tasks")
        # The system checks import the views, and the set of tasks must be the same without them.
        for module in filter(
            None, [getattr(settings, "ROOT_URLCONF", ""), *self.options["IMPORTS"]]
        ):
            importlib.import_module(module)

    def _job_options(self, task: Task[..., Any]) -> dict[str, Any]:
        own = _tasks.job_options.get(task.module_path, {})
        return {**_without_other_spellings(self.options["JOBS"], own), **own}

    def _job_name(self, task: Task[..., Any]) -> str:
        own = _tasks.job_options.get(task.module_path, {}).get("name") or task.module_path
        name = f"{self.options['NAME']}.{own}"
        if not _NAME.fullmatch(name):
            raise InvalidTask(
                f"invalid job name {name!r}: choose one with @job(name=...), so that it has "
                "at most 128 ASCII letters, digits, dots, dashes and underscores"
            )
        return name

    def _task(self, job: str) -> Task[..., Any]:
        for is_second_search in False, True:
            if is_second_search:
                self._import_tasks()
            for task in list(self._defined.values()):
                if self._job_name(task) == job:
                    return task
        raise TaskResultDoesNotExist(f"this program has no task for the job {job!r}")


def _without_other_spellings(defaults: dict[str, Any], own: dict[str, Any]) -> dict[str, Any]:
    """Drops the defaults that `own` sets under another name, such as `retries` for `retry.retries`."""
    kept = dict(defaults)
    for alias, path in ALIASES["Job"].items():
        group, _, name = path.rpartition(".")
        members = own.get(group) if group else own
        if isinstance(members, dict) and members.get(name) is not None:
            kept.pop(alias, None)
        if own.get(alias) is not None:
            if not group:
                kept.pop(name, None)
            elif isinstance(kept.get(group), dict):
                kept[group] = {**kept[group], name: None}
    return kept


def _schedules(options: dict[str, Any]) -> dict[str, Any]:
    default: dict[str, Any] = {"default": {}} if options.get("schedule") else {}
    return {**default, **(options.get("schedules") or {})}

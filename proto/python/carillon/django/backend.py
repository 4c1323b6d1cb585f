"""The backend for `django.tasks`. Each task is a job, and each result is an execution."""

from __future__ import annotations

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
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.utils.module_loading import autodiscover_modules

from .. import api
from .._errors import Error
from .._jobs import Jobs, definition
from .._nodes import Credentials
from .._values import decode
from . import _handler, _jobs, _keys, _tasks, _zones
from . import _results as results
from ._outbox import Outbox

_CONNECTION = ["ENDPOINTS", *map(str.upper, Credentials.__annotations__)]
_DEFAULTS = {
    "NAME": "",
    "DATABASE": DEFAULT_DB_ALIAS,
    "TIMEOUT": 2,
    "IMPORTS": [],
    "JOBS": {},
    "SHARE_LOOP": True,
}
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
            outbox = Outbox(name, database, timeout, self.connection, self._set_keys)
            _outboxes.setdefault(key, outbox)
        return _outboxes[key]

    def validate_task(self, task: Task[..., Any]) -> None:
        """Django calls this method for every new task, which is how the backend learns of them."""
        if _tasks.is_stand_in(task):
            raise InvalidTask(f"task {task.module_path} no longer exists in this program")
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
        if request.queue and not _NAME.fullmatch(request.queue):
            raise InvalidTask(
                f"invalid queue name {request.queue!r}: use at most 128 ASCII letters, digits, dots, "
                "dashes and underscores"
            )
        options = _jobs.options_of(defined, self.options)
        options.pop("schedules", None)
        job = definition(request.job, options)
        _jobs.add_pointers(job, defined)
        # These keys apply if the process that sends the task cannot read the job, or lacks the function.
        _keys.set_keys(request, job, defined)
        if job.deduplication.ByteSize():
            request.labels[results.REPLACEABLE_LABEL] = "true"
        outbox.cluster.check(request, has_schema=bool(job.payload_schema))
        row = outbox.add(result.id, request)
        try:
            task_enqueued.send(type(self), task_result=result)
        finally:  # Outside a transaction, this sends the task at once, and it may then start.
            outbox.send_on_commit(row)
        return result

    def get_result(self, result_id: str) -> TaskResult[..., Any]:
        result_id, outbox = str(result_id), self.outbox
        # The row is read first, because it is deleted only once the execution exists.
        if results.time_of_id(result_id) and (row := outbox.rows.filter(id=result_id).first()):
            request = api.EnqueueRequest.FromString(bytes(row.request))
            payload = decode(request.payload, "")
            result = results.new_result(self._task(row.job), result_id, payload, request.labels)
            if row.next_try is None:
                errors = [results.error_of(row.error, Error)]
                results.update(result, status=TaskResultStatus.FAILED, errors=errors)
            return result
        # A scheduled run has no label, and goes by the ID of its execution.
        is_execution = re.fullmatch("[0-9A-Za-z]{13}", result_id)
        if id := result_id if is_execution else outbox.find(result_id):
            execution = outbox.cluster.execution(id)
            if execution and execution.labels.get(results.ID_LABEL, execution.id) == result_id:
                return results.result_of(self._task_of(execution), result_id, execution)
        if results.time_of_id(result_id) and (duplicate := outbox.duplicates.get(result_id)):
            if execution := outbox.cluster.execution(duplicate.execution):
                return results.result_of_duplicate(self._task_of(execution), duplicate, execution)
        raise TaskResultDoesNotExist(result_id)

    def jobs(self) -> Jobs:
        """Imports the project's tasks, and returns their jobs."""
        jobs = self.declared_jobs()
        _zones.add_default(jobs)
        return jobs

    def declared_jobs(self) -> Jobs:
        """Like `jobs`, but a schedule has a time zone only if the code names one."""
        self._import_tasks()
        jobs = Jobs(self.options["NAME"])
        for task in self._sorted_tasks():
            if (self.alias, path := task.module_path) in _tasks.ambiguous:
                raise InvalidTask(
                    f"several tasks have the path {path}, so a worker cannot tell them apart: "
                    "define a function with its own name for each"
                )
            handler = functools.partial(_handler.run, task)
            jobs.job(self._job_name(task), **_jobs.options_of(task, self.options))(handler)
        for declared, task in zip(jobs, self._sorted_tasks()):
            _jobs.add_pointers(declared.job, task)
            _jobs.complete_schedules(declared, task)
        return jobs

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        place = f"TASKS[{self.alias!r}]"
        if problems := list(self._problems()):
            return [checks.Error(problem, obj=place, id="carillon.E001") for problem in problems]
        self._import_tasks()  # An error in the project's own code needs its traceback.
        try:
            declarations = list(zip(self.jobs(), self._sorted_tasks()))
            found = list(_jobs.key_problems(declarations, self.options["JOBS"]))
        except (InvalidTask, TypeError, ValueError) as error:
            return [checks.Error(str(error), obj=place, id="carillon.E002")]
        levels = {"E": checks.ERROR, "W": checks.WARNING}
        return [
            checks.CheckMessage(levels[id[0]], text, obj=place, id=f"carillon.{id}")
            for id, text in found
        ]

    def _problems(self) -> Iterator[str]:
        options, known = self.options, [*_DEFAULTS, *_CONNECTION]
        if not apps.is_installed("carillon.django"):
            yield 'add "carillon.django" to INSTALLED_APPS'
        for key in sorted(options.keys() - {*known, "EDITION"}):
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
        if options.get("EDITION") not in (None, 2027):
            yield f"invalid EDITION {options['EDITION']!r}: use the number 2027, or omit the option"

    @_tasks.importing()
    def _import_tasks(self) -> None:
        autodiscover_modules("tasks")
        # The system checks import the views, and the set of tasks must be the same without them.
        for module in filter(
            None, [getattr(settings, "ROOT_URLCONF", ""), *self.options["IMPORTS"]]
        ):
            importlib.import_module(module)

    def _sorted_tasks(self) -> list[Task[..., Any]]:
        return [task for _, task in sorted(self._defined.items())]

    def _job_name(self, task: Task[..., Any]) -> str:
        own = _tasks.job_options.get(task.module_path, {}).get("name") or task.module_path
        name = f"{self.options['NAME']}.{own}"
        if not _NAME.fullmatch(name):
            raise InvalidTask(
                f"invalid job name {name!r}: choose one with @job(name=...), so that it has "
                "at most 128 ASCII letters, digits, dots, dashes and underscores"
            )
        return name

    def _set_keys(self, request: api.EnqueueRequest, job: api.Job) -> None:
        if task := self._defined_task(request.job, job.name):
            _keys.set_keys(request, job, task)

    def _defined_task(self, *jobs: str) -> Task[..., Any] | None:
        tasks = list(self._defined.values())
        return next((one for job in jobs for one in tasks if self._job_name(one) == job), None)

    def _task_of(self, execution: api.Execution) -> Task[..., Any]:
        # Between the rename of a job and the deploy, the handler still has the name that the code has.
        return self._task(execution.job, execution.handler)

    def _task(self, job: str, handler: str = "") -> Task[..., Any]:
        """Returns the job's task, or a stand-in if the job is ours and its function has left the code."""
        if task := self._defined_task(job, handler):
            return task
        self._import_tasks()
        if task := self._defined_task(job, handler):
            return task
        prefix = f"{self.options['NAME']}."
        if (found := self.outbox.cluster.job(job)) is not None:
            if task := self._defined_task(found.name, found.handler):
                return task
        if job.startswith(prefix) and (found is None or found.owner == self.options["NAME"]):
            return _tasks.stand_in(job.removeprefix(prefix), self.alias)
        raise TaskResultDoesNotExist(f"the job {job!r} does not belong to this backend")

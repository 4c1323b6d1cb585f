"""Sends each task to the cluster if and only if its transaction commits.

The task is a row in that transaction. The process that commits sends it and deletes the row. If that
process dies or cannot reach the cluster, a worker does the same later. If a job's tasks replace each
other, they are sent in order, so that a task that had to wait does not replace a newer one.
"""

from __future__ import annotations

import functools
import logging
import threading
import time
from collections.abc import Mapping
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.db import connections
from django.utils import timezone

from .. import api
from .._client import Client
from .._errors import AlreadyExists, Error, InvalidArgument
from .._nodes import logger
from ._connections import close_connections
from ._duplicates import Duplicates
from ._results import ID_LABEL, REPLACEABLE_LABEL, local, time_of_id

if TYPE_CHECKING:
    from django.db.models import QuerySet

    from .models import UnsentTask

_BATCH = 100
_POLL_SECONDS = 1
_PAUSE_SECONDS = 5
_MAX_BACKOFF_SECONDS = 60
_MAX_CLOCK_ERROR = timedelta(days=1)
_ALL_JOBS = ""
_OVERDUE = timedelta(minutes=10)
_ALERT_SECONDS = 3600
_MISSING_JOB = (
    "; run manage.py carillon_apply, and if that does not create the job, add its module to IMPORTS"
)


class Outbox:
    def __init__(
        self, owner: str, database: str, timeout: float, connection: Mapping[str, Any]
    ) -> None:
        self._owner, self._database, self._connection = owner, database, connection
        self._timeout = timedelta(seconds=timeout)
        #: How long a sender has a row to itself. This covers two calls.
        self._claim_time = 2 * self._timeout + timedelta(seconds=1)
        #: Until when a job's tasks are not sent, so that not every request waits for the timeout.
        self._pauses: dict[str, float] = {}
        #: Until when no further alert about a job is logged.
        self._alerted: dict[str, float] = {}

    @functools.cached_property
    def client(self) -> Client:
        # A later sender looks for the execution first, so the key only has to cover overlapping calls.
        return Client(**self._connection, idempotency_ttl=300)

    @functools.cached_property
    def duplicates(self) -> Duplicates:
        return Duplicates(self._owner, self._database, self.client)

    @property
    def rows(self) -> QuerySet[UnsentTask]:
        # A module may define tasks, and thus load the backend, before the models are ready.
        model: type[UnsentTask] = apps.get_model("carillon", "UnsentTask")
        return model._default_manager.using(self._database).filter(owner=self._owner)

    def add(self, id: str, request: api.EnqueueRequest) -> None:
        claim_end = timezone.now() + self._claim_time
        body = request.SerializeToString()
        row = self.rows.create(
            id=id, owner=self._owner, job=request.job, request=body, next_try=claim_end
        )

        def send_task() -> None:
            replaces = self._replaces(row)
            if replaces is None or (replaces and self._is_behind_others(row)):
                self.rows.filter(id=id, tries=0, error="").update(next_try=timezone.now())
            # After a long transaction, a worker may already be sending the row.
            elif timezone.now() + self._timeout < claim_end or self._claim(row):
                self._send(row, replaces, is_first=True)

        connection = connections[self._database]
        # Manual transactions have no commit hooks, so a worker sends their tasks.
        if connection.in_atomic_block or connection.get_autocommit():
            connection.on_commit(send_task, robust=True)

    def find(self, id: str, timeout: timedelta | None = None) -> str | None:
        """Returns the ID of the task's newest execution."""
        if not (created := time_of_id(id)):
            return None
        # Without the time, the search would examine all executions that are older than the index.
        since = f"{created - _MAX_CLOCK_ERROR:%Y-%m-%dT%H:%M:%SZ}"
        query = f'labels.{ID_LABEL} = "{id}" AND create_time > "{since}"'
        request = api.ListExecutionsRequest(filter=query, page_size=1)
        page = self.client.call(api.ExecutionService.ListExecutions, request, call_timeout=timeout)
        return page.executions[0].id if page.executions else None

    def relay(self, stop: threading.Event) -> None:
        """Sends the rows that other processes have left, until `stop` is set."""
        while not stop.is_set():
            try:
                if self.send_due(stop):
                    continue
                self.duplicates.prune(self._timeout)
            except Exception as error:
                self.client._nodes.warn(f"cannot read the unsent tasks: {error}")
                close_connections()
            # A pool may have only as many connections as the worker has slots.
            if connections[self._database].settings_dict["OPTIONS"].get("pool"):
                close_connections()
            stop.wait(_POLL_SECONDS)
        close_connections()

    def send_due(self, stop: threading.Event) -> bool:
        """Tries one batch of rows, and returns whether more may be due."""
        due = self.rows.filter(next_try__lte=timezone.now()).exclude(job__in=self._paused())
        batch = list(due.order_by("next_try")[:_BATCH])
        for row in batch:
            if stop.is_set() or _ALL_JOBS in self._paused():
                return False
            if (replaces := self._replaces(row)) is None:
                continue
            if replaces:
                self._send_oldest(row.job)
            elif self._claim(row):
                self._send(row, replaces, is_first=False)
        return len(batch) == _BATCH

    def _send_oldest(self, job: str) -> None:
        if row := self.rows.filter(job=job).exclude(next_try=None).order_by("id").first():
            if row.next_try and row.next_try <= timezone.now() and self._claim(row):
                self._send(row, replaces=True, is_first=False)
            else:
                self._pauses[job] = time.monotonic() + _POLL_SECONDS

    def _is_behind_others(self, row: UnsentTask) -> bool:
        """Ignores rows in their first try, because simultaneous requests have no order."""
        older = self.rows.filter(job=row.job, id__lt=row.id).exclude(next_try=None)
        return older.exclude(tries=0, error="", next_try__gt=timezone.now()).exists()

    def _replaces(self, row: UnsentTask) -> bool | None:
        """Returns whether the job's tasks replace each other, or None if the row cannot be sent now."""
        if not self._paused() & {_ALL_JOBS, row.job}:
            try:
                return self.duplicates.replaces(row.job, self._timeout)
            except Error as error:
                self._keep(row, error)
        return None

    def _paused(self) -> set[str]:
        return {job for job, end in self._pauses.copy().items() if time.monotonic() < end}

    def _claim(self, row: UnsentTask) -> bool:
        """Takes no lock, so that no transaction stays open during a call, whatever the database."""
        unchanged = self.rows.filter(id=row.id, tries=row.tries)
        row.tries += 1
        return bool(unchanged.update(tries=row.tries, next_try=timezone.now() + self._claim_time))

    def _send(self, row: UnsentTask, replaces: bool, is_first: bool) -> None:
        request = api.EnqueueRequest.FromString(bytes(row.request))
        try:
            # The key of an earlier sender may have expired, or belong to another principal.
            if is_first or not (
                self.find(row.id, self._timeout) or self.duplicates.execution(row.id)
            ):
                method = api.ExecutionService.Enqueue
                answer = self.client.call(
                    method, request, idempotency_key=row.id, call_timeout=self._timeout
                )
                is_duplicate = answer.disposition not in (answer.CREATED, answer.AFTER)
                if is_duplicate or replaces or REPLACEABLE_LABEL in request.labels:
                    self.duplicates.add(row.id, answer.execution)
        except Error as error:
            self._keep(row, error)
        else:
            self.rows.filter(id=row.id).delete()

    def _keep(self, row: UnsentTask, error: Error) -> None:
        if error.is_outage or error.retry_after:
            subject = _ALL_JOBS if error.is_outage else row.job
            self._pauses[subject] = time.monotonic() + _PAUSE_SECONDS
        if isinstance(error, (InvalidArgument, AlreadyExists)):
            logger.error("the cluster rejected task %s of job %s: %s", row.id, row.job, error)
            next_try = None
        else:
            hint = _MISSING_JOB if error.reason == "NOT_FOUND" else ""
            self.client._nodes.warn(f"tasks of job {row.job} wait in the database: {error}{hint}")
            backoff = min(2 * (row.tries + 1), _MAX_BACKOFF_SECONDS)
            next_try = timezone.now() + timedelta(seconds=backoff)
        self.rows.filter(id=row.id).update(next_try=next_try, error=str(error))
        created = local(time_of_id(row.id))
        if next_try is None or (created and created + _OVERDUE < timezone.now()):
            self._alert(row.job, error)

    def _alert(self, job: str, error: Error) -> None:
        """The cluster cannot alert about an unsent task, but Django mails its errors to ADMINS."""
        if time.monotonic() >= self._alerted.get(job, 0):
            self._alerted[job] = time.monotonic() + _ALERT_SECONDS
            text = "cannot send tasks of job %s: %s; list them with manage.py carillon_unsent"
            logging.getLogger("django.tasks").error(text, job, error)

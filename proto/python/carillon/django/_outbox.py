"""Sends each task to the cluster if and only if its transaction commits.

The task is a row in that transaction. The process that commits sends it and deletes the row. If that
process dies or cannot reach the cluster, a worker does the same later. If a job's tasks replace each
other, they are sent in order, so that a task that had to wait does not replace a newer one. A task
may only overtake those that cannot be sent now, and it then replaces those that have its key.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.db import connections
from django.db.models import Q
from django.utils import timezone

from .. import api
from .._client import Client
from .._errors import AlreadyExists, Error, InvalidArgument
from .._nodes import logger
from .._values import time_of
from . import _keys
from ._cluster import PAUSE_SECONDS, Cluster
from ._connections import close_connections
from ._duplicates import Duplicates
from ._results import ID_LABEL, REPLACEABLE_LABEL, local, time_of_id

if TYPE_CHECKING:
    from django.db.models import QuerySet

    from .models import UnsentTask

_BATCH = 100
_POLL_SECONDS = 1
_MAX_BACKOFF_SECONDS = 60
_MAX_CLOCK_ERROR = timedelta(days=1)
_OVERDUE = timedelta(minutes=10)
_ALERT_SECONDS = 3600
_START_MARGIN_SECONDS = 1
_KEEPING_START = api.Deduplication.REPLACE, api.Deduplication.AFTER
_MISSING_JOB = (
    "; run manage.py carillon_apply, and if that does not create the job, add its module to IMPORTS"
)


class Outbox:
    def __init__(
        self,
        owner: str,
        database: str,
        timeout: float,
        connection: Mapping[str, Any],
        set_keys: Callable[[api.EnqueueRequest, api.Job], None],
    ) -> None:
        self._owner, self._database, self._set_keys = owner, database, set_keys
        self.cluster = Cluster(timeout, connection)
        self.duplicates = Duplicates(owner, database, self.cluster)
        self._timeout = timedelta(seconds=timeout)
        #: How long a sender has a row to itself. This covers two calls.
        self._claim_time = 2 * self._timeout + timedelta(seconds=1)
        #: Until when a job's tasks are not sent, so that not every request waits for the timeout.
        self._pauses: dict[str, float] = {}
        #: The same for a queue that only some of a job's tasks use, with the error that it gave.
        self._full_queues: dict[str, tuple[float, Error]] = {}
        #: Until when no further alert about a job is logged.
        self._alerted: dict[str, float] = {}

    @property
    def client(self) -> Client:
        return self.cluster.client

    @property
    def rows(self) -> QuerySet[UnsentTask]:
        # A module may define tasks, and thus load the backend, before the models are ready.
        model: type[UnsentTask] = apps.get_model("carillon", "UnsentTask")
        return model._default_manager.using(self._database).filter(owner=self._owner)

    def add(self, id: str, request: api.EnqueueRequest) -> UnsentTask:
        claim_end = timezone.now() + self._claim_time
        body = request.SerializeToString(deterministic=True)
        return self.rows.create(
            id=id, owner=self._owner, job=request.job, request=body, next_try=claim_end
        )

    def send_on_commit(self, row: UnsentTask) -> None:
        def send_task() -> None:
            is_ready, job = self._job(row)
            if not is_ready or (_keys.replaces(job) and self._next_in_line(row.job, row.id)):
                self.rows.filter(id=row.id, tries=0, error="").update(next_try=timezone.now())
            # After a long transaction, a worker may already be sending the row.
            elif (row.next_try and timezone.now() + self._timeout < row.next_try) or self._claim(
                row
            ):
                self._send(row, job, is_first=True)

        connection = connections[self._database]
        # Manual transactions have no commit hooks, so a worker sends their tasks.
        if connection.in_atomic_block or connection.get_autocommit():
            connection.on_commit(send_task, robust=True)

    def find(self, id: str) -> str | None:
        """Returns the ID of the task's newest execution."""
        if not (created := time_of_id(id)):
            return None
        # Without the time, the search would examine all executions that are older than the index.
        since = f"{created - _MAX_CLOCK_ERROR:%Y-%m-%dT%H:%M:%SZ}"
        query = f'labels.{ID_LABEL} = "{id}" AND create_time > "{since}"'
        request = api.ListExecutionsRequest(filter=query, page_size=1)
        page = self.cluster.call(api.ExecutionService.ListExecutions, request)
        return page.executions[0].id if page.executions else None

    def relay(self, stop: threading.Event) -> None:
        """Sends the rows that other processes have left, until `stop` is set."""
        while not stop.is_set():
            try:
                if self.send_due(stop):
                    continue
                self.duplicates.prune()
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
            if stop.is_set() or self.cluster.is_paused:
                return False
            is_ready, job = self._job(row)
            if not is_ready:
                continue
            if _keys.replaces(job):
                self._send_oldest(row.job, job)
            elif self._claim(row):
                self._send(row, job, is_first=False)
        return len(batch) == _BATCH

    def _send_oldest(self, name: str, job: api.Job | None) -> None:
        if row := self._next_in_line(name):
            if row.next_try and row.next_try <= timezone.now() and self._claim(row):
                self._send(row, job, is_first=False)
            else:
                self._pauses[name] = time.monotonic() + _POLL_SECONDS

    def _next_in_line(self, job: str, before: str | None = None) -> UnsentTask | None:
        """Returns the oldest row that a newer one must not overtake."""
        rows = self._waiting(job, before)
        # A row in its first try belongs to a simultaneous request, or to a process that has died.
        may_be_overtaken = Q(next_try__gt=timezone.now()) & (Q(tries=0) | ~Q(error=""))
        first = rows.exclude(may_be_overtaken).first()
        older = rows.filter(id__lt=first.id) if first else rows
        # The limit bounds the work of `_replace_overtaken`.
        return older.filter(~Q(error=""))[_BATCH:].first() or first

    def _waiting(self, job: str, before: str | None) -> QuerySet[UnsentTask]:
        rows = self.rows.filter(job=job).exclude(next_try=None).order_by("id")
        return rows.filter(id__lt=before) if before else rows

    def _job(self, row: UnsentTask) -> tuple[bool, api.Job | None]:
        """Returns whether the row can be sent now, and its job if that can be read."""
        if not self.cluster.is_paused and row.job not in self._paused():
            try:
                return True, self.cluster.job(row.job)
            except Error as error:
                self._keep(row, error)
        return False, None

    def _paused(self) -> set[str]:
        return {job for job, end in self._pauses.copy().items() if time.monotonic() < end}

    def _claim(self, row: UnsentTask) -> bool:
        """Takes no lock, so that no transaction stays open during a call, whatever the database."""
        unchanged = self.rows.filter(id=row.id, tries=row.tries)
        row.tries += 1
        claim_end = timezone.now() + self._claim_time
        return bool(unchanged.update(tries=row.tries, next_try=claim_end, error=""))

    def _request(self, row: UnsentTask, job: api.Job | None) -> api.EnqueueRequest:
        """The stored request follows the code, but an operator may have changed the job's name or keys."""
        request = api.EnqueueRequest.FromString(bytes(row.request))
        if job is not None:
            self._set_keys(request, job)
            request.job = job.name
        if _is_delayed(request, row):
            _keys.set_start(request, job or api.Job())
        return request

    def _send(self, row: UnsentTask, job: api.Job | None, is_first: bool) -> None:
        request, replaces = self._request(row, job), _keys.replaces(job)
        pause_end, refusal = self._full_queues.get(request.queue, (0, None))
        if refusal and time.monotonic() < pause_end:
            return self._keep(row, refusal)
        # Only a task that has committed by now may be replaced, or its work could run before its commit.
        older = self._waiting(row.job, row.id).values_list("id", flat=True)
        overtaken = list(older) if replaces else []
        try:
            # The key of an earlier sender may have expired, or belong to another principal.
            replaced = None if is_first else self.find(row.id)
            if is_first or not (replaced or self.duplicates.get(row.id)):
                answer = self.cluster.call(api.ExecutionService.Enqueue, request, row.id)
                if job is not None and overtaken:
                    self._replace_overtaken(overtaken, job, request.dedup_key, answer.execution)
                is_duplicate = answer.disposition not in (answer.CREATED, answer.AFTER)
                if is_duplicate or replaces or REPLACEABLE_LABEL in request.labels:
                    was_dropped = answer.disposition in (answer.KEPT, answer.THROTTLED)
                    self.duplicates.add(row.id, answer.execution, request.payload, was_dropped)
                if answer.disposition == answer.REPLACED and answer.state != api.Execution.PENDING:
                    replaced = answer.execution
            if replaced and job and job.deduplication.conflict in _KEEPING_START:
                self._start_now(row, request, replaced)
        except Error as error:
            if error.retry_after and not error.is_outage:
                if request.queue:
                    self._full_queues[request.queue] = time.monotonic() + PAUSE_SECONDS, error
                else:
                    self._pauses[row.job] = time.monotonic() + PAUSE_SECONDS
            self._keep(row, error)
        else:
            self.rows.filter(id=row.id).delete()

    def _start_now(self, row: UnsentTask, request: api.EnqueueRequest, id: str) -> None:
        """Removes the delay that an immediate task has inherited from the task that it replaced.

        Other immediate tasks use the job's own rule, which keeps the execution's position in its queue,
        and which may drop them if the execution has started.
        """
        found = None if _is_delayed(request, row) else self.cluster.execution(id)
        if found and not (found.attempt or found.HasField("end_time")):
            # An execution that started before the request arrived would be followed by a second one.
            is_far = (
                found.not_before_time.ToNanoseconds() / 1e9 > time.time() + _START_MARGIN_SECONDS
            )
            if is_far and found.labels.get(ID_LABEL) == row.id:
                _keys.bring_start(request)
                self.cluster.call(api.ExecutionService.Enqueue, request, f"{row.id}-now")

    def _replace_overtaken(self, ids: list[str], job: api.Job, key: str, execution: str) -> None:
        """Does what the cluster would have done if these rows had arrived first."""
        if not key:
            return
        for row in self.rows.filter(id__in=ids):
            request = self._request(row, job)
            if request.dedup_key == key:
                if not self.duplicates.get(row.id):
                    self.duplicates.add(row.id, execution, request.payload, was_dropped=False)
                self.rows.filter(id=row.id).delete()

    def _keep(self, row: UnsentTask, error: Error) -> None:
        # Senders that overlap may have read different versions of the job.
        is_race = error.reason == "IDEMPOTENCY_KEY_REUSED"
        if isinstance(error, (InvalidArgument, AlreadyExists)) and not is_race:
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


def _is_delayed(request: api.EnqueueRequest, row: UnsentTask) -> bool:
    """Compares with the time of the call, so that all senders of a row build the same request."""
    created = time_of_id(row.id)
    return created is not None and time_of(request.not_before_time) > created

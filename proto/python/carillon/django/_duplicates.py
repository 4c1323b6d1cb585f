"""Remembers the execution of each deduplicated task, because the cluster keeps no trace of such a task."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterator
from datetime import timedelta
from typing import TYPE_CHECKING

from django.apps import apps
from django.db import DatabaseError, connections, transaction
from django.utils import timezone

from .. import api
from .._client import Client
from .._errors import Error, NotFound

if TYPE_CHECKING:
    from django.db.models import QuerySet

    from .models import DeduplicatedTask

_BATCH = 100
_CHECK_INTERVAL = timedelta(days=1)
_POLICY_SECONDS = 1
_REPLACING = api.Deduplication.REPLACE, api.Deduplication.AFTER, api.Deduplication.DEBOUNCE


class Duplicates:
    def __init__(self, owner: str, database: str, client: Client) -> None:
        self._owner, self._database, self._client = owner, database, client
        #: For each job, the answer of `replaces` and when it expires.
        self._policies: dict[str, tuple[bool, float]] = {}

    def replaces(self, job: str, timeout: timedelta) -> bool:
        """Asks whether the job's tasks replace each other, which an operator may have configured."""
        replaces, end = self._policies.get(job, (False, 0))
        if time.monotonic() >= end:
            request = api.GetJobRequest(job=job)
            try:
                found = self._client.call(api.JobService.GetJob, request, call_timeout=timeout)
                replaces = found.deduplication.conflict in _REPLACING
            except Error as error:
                if error.is_outage:  # Any other error is left to the call that sends the task.
                    raise
            self._policies[job] = replaces, time.monotonic() + _POLICY_SECONDS
        return replaces

    def add(self, id: str, execution: str) -> None:
        values = {"execution": execution, "next_check": timezone.now() + _CHECK_INTERVAL}
        with self._rows() as rows:
            # `update_or_create` reads and then writes in a transaction, which a busy SQLite rejects.
            if not rows.filter(id=id).update(**values):
                rows.get_or_create(values, id=id, owner=self._owner)

    def execution(self, id: str) -> str | None:
        row = None
        with self._rows() as rows:
            row = rows.filter(id=id).first()
        return row.execution if row else None

    def prune(self, timeout: timedelta) -> None:
        """Checks one batch of rows, and deletes those whose executions no longer exist."""
        with self._rows() as rows:
            due = rows.filter(next_check__lte=timezone.now())
            for execution in set(due.values_list("execution", flat=True)[:_BATCH]):
                tasks = rows.filter(execution=execution)
                tasks.update(next_check=timezone.now() + _CHECK_INTERVAL)
                try:
                    self._client.execution(execution, call_timeout=timeout)
                except NotFound:
                    tasks.delete()
                except Error:
                    return

    @contextlib.contextmanager
    def _rows(self) -> Iterator[QuerySet[DeduplicatedTask]]:
        """Skips the rest of the block if the table is missing, so that tasks run before `migrate` too."""
        model: type[DeduplicatedTask] = apps.get_model("carillon", "DeduplicatedTask")
        connection = connections[self._database]
        try:
            with contextlib.ExitStack() as stack:
                if (
                    not connection.get_autocommit()
                ):  # A savepoint protects the caller's transaction.
                    stack.enter_context(transaction.atomic(self._database))
                yield model._default_manager.using(self._database).filter(owner=self._owner)
        except DatabaseError:
            if model._meta.db_table in connection.introspection.table_names():
                raise
            self._client._nodes.warn(
                "get_result cannot find deduplicated tasks without their table: run manage.py migrate"
            )

"""Remembers the execution of each deduplicated task, because the cluster keeps no trace of such a task."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from datetime import timedelta
from typing import TYPE_CHECKING

from django.apps import apps
from django.db import DatabaseError, connections, transaction
from django.utils import timezone

from .._errors import Error
from ._cluster import Cluster

if TYPE_CHECKING:
    from django.db.models import QuerySet

    from .models import DeduplicatedTask

_BATCH = 100
_CHECK_INTERVAL = timedelta(days=1)


class Duplicates:
    def __init__(self, owner: str, database: str, cluster: Cluster) -> None:
        self._owner, self._database, self._cluster = owner, database, cluster

    def add(self, id: str, execution: str, payload: bytes, was_dropped: bool) -> None:
        values = {
            "execution": execution,
            "payload": payload,
            "was_dropped": was_dropped,
            "next_check": timezone.now() + _CHECK_INTERVAL,
        }
        with self._rows() as rows:
            # `update_or_create` reads and then writes in a transaction, which a busy SQLite rejects.
            if not rows.filter(id=id).update(**values):
                rows.get_or_create(values, id=id, owner=self._owner)

    def get(self, id: str) -> DeduplicatedTask | None:
        row = None
        with self._rows() as rows:
            row = rows.filter(id=id).first()
        return row

    def prune(self) -> None:
        """Checks one batch of rows, and deletes those whose executions no longer exist."""
        with self._rows() as rows:
            due = rows.filter(next_check__lte=timezone.now())
            for execution in set(due.values_list("execution", flat=True)[:_BATCH]):
                tasks = rows.filter(execution=execution)
                tasks.update(next_check=timezone.now() + _CHECK_INTERVAL)
                try:
                    if self._cluster.execution(execution) is None:
                        tasks.delete()
                except Error:
                    return

    @contextlib.contextmanager
    def _rows(self) -> Iterator[QuerySet[DeduplicatedTask]]:
        """Skips the rest of the block if the table is outdated, so that tasks run before `migrate` too."""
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
            table, introspection = model._meta.db_table, connection.introspection
            if table in introspection.table_names():
                with connection.cursor() as cursor:
                    columns = introspection.get_table_description(cursor, table)
                if len(columns) >= len(model._meta.fields):
                    raise
            self._cluster.client._nodes.warn(
                "get_result cannot find deduplicated tasks until you run manage.py migrate"
            )

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db import models


class UnsentTask(models.Model):
    """A task that the cluster has not accepted yet. It is stored in the transaction that enqueues it."""

    id: models.CharField[str, str] = models.CharField(primary_key=True, max_length=64)
    #: The `NAME` in the backend's options.
    owner: models.CharField[str, str] = models.CharField(max_length=255)
    job: models.CharField[str, str] = models.CharField(max_length=255)
    #: A serialized `EnqueueRequest`.
    request: models.BinaryField[bytes, bytes] = models.BinaryField()
    tries: models.IntegerField[int, int] = models.IntegerField(default=0)
    #: When a worker may send the task. Null if the cluster has rejected it as invalid.
    next_try: models.DateTimeField[datetime | None, datetime | None] = models.DateTimeField(
        null=True, db_index=True
    )
    error: models.TextField[str, str] = models.TextField(default="")


class DeduplicatedTask(models.Model):
    """A task whose execution lacks its ID, or may lose it, because of deduplication."""

    id: models.CharField[str, str] = models.CharField(primary_key=True, max_length=64)
    #: The `NAME` in the backend's options.
    owner: models.CharField[str, str] = models.CharField(max_length=255)
    execution: models.CharField[str, str] = models.CharField(max_length=64, db_index=True)
    #: When a worker checks whether retention has deleted the execution, and if so deletes this row.
    next_check: models.DateTimeField[datetime, datetime] = models.DateTimeField(db_index=True)
    # Release 0.5.0 writes rows without the following fields.
    #: The task's own arguments, which may differ from those of the execution.
    payload: models.BinaryField[Any, Any] = models.BinaryField(null=True)
    #: Whether the execution never had this task's payload.
    was_dropped: models.BooleanField[bool | None, bool | None] = models.BooleanField(null=True)

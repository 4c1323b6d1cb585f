"""The keyword arguments of the client's methods: the API's fields, and the aliases in `_messages.py`."""

from datetime import datetime
from typing import TypedDict

from ._values import Seconds
from .api import fields

class _AttemptOptions(TypedDict, total=False):
    retries: int | None
    timeout: Seconds | None
    total_timeout: Seconds | None
    progress_timeout: Seconds | None
    start_within: Seconds | None
    finish_within: Seconds | None
    kill_grace: Seconds | None
    without_contact: Seconds | None

class JobOptions(fields.JobKeywords, _AttemptOptions, total=False):
    timezone: str | None
    concurrency_per_key: int | None
    concurrency_pointer: str | None

class EnqueueOptions(fields.EnqueueRequestKeywords, _AttemptOptions, total=False):
    not_before: datetime | None

class EventOptions(fields.EventDraftKeywords, total=False):
    not_before: datetime | None

class ScheduleOptions(fields.ScheduleKeywords): ...
class ConsumerOptions(fields.ConsumerKeywords): ...
class ListOptions(fields.ListExecutionsRequestKeywords): ...

"""Arguments for calling handlers in unit tests, without a cluster."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta, timezone
from typing import Any
from uuid import UUID

from . import _context, api
from ._masking import Masker
from ._messages import text
from ._values import Delivery, Event, Payload, decode, seconds, timestamp
from ._work.attempt import Attempt

__all__ = ["Context", "delivery", "event"]
_ID = "0000000000001"


class Context(_context.Context[Any, Any]):
    """A context that validates a handler's calls as a worker does, and records them.

    To give the handler other inputs, such as `results` or `labels`, assign to those attributes.
    """

    def __init__(
        self,
        payload: Any = None,
        *,
        config: Any = None,
        secrets: Mapping[str, str | bytes] | None = None,
        event: Event | None = None,
        job: str = "test",
        attempt: int = 1,
        max_attempts: int = 4,
        due: datetime | None = None,
    ) -> None:
        now = datetime.now(timezone.utc)
        lease = api.Lease(
            execution=_ID,
            token=1,
            job=job,
            attempt=attempt,
            max_attempts=max_attempts,
            due=api.DueTime(due_time=timestamp(due or now, "due")),
            deadline_time=timestamp(now + timedelta(minutes=5)),
        )
        values = {
            name: value.encode() if isinstance(value, str) else value
            for name, value in (secrets or {}).items()
        }
        state = Attempt(lease, "", 0)
        state.masker = Masker(values.values(), lease.masking)
        super().__init__(state, values, [], "localhost")
        self.event = event
        self.payload = event.payload if event else {} if payload is None else payload
        self.config = {} if config is None else config
        #: The lines that the handler has written with `log`, after masking.
        self.logs: list[str] = []

    def log(self, *values: object) -> None:
        self.logs += self._attempt.masker.text(" ".join(map(str, values))).split("\n")

    @property
    def emitted(self) -> list[Event]:
        """The events that the handler has emitted, with their payloads as parsed JSON."""
        return [event(one.name, decode(one.payload, "", {}), key=one.key) for one in self._events]

    @property
    def enqueued(self) -> list[tuple[str, Any]]:
        """The job and the parsed payload of each follow-up execution."""
        return [(one.job, decode(one.payload, one.content_type, {})) for one in self._enqueues]

    @property
    def last_progress(self) -> tuple[int, str] | None:
        return self._attempt.progress

    @property
    def retry_request(self) -> tuple[str, float] | None:
        """The last call of `retry_after`, `no_retry`, `snooze` or `hold`: its name and its seconds."""
        for name, value in self._retry.items():
            if name == "final":
                return "no_retry", 0
            return name, seconds(value.span if name == "hold" else value)
        return None


def event(
    name: str,
    payload: Payload,
    *,
    key: str | int | UUID = "",
    headers: Mapping[str, str] | None = None,
) -> Event[Payload]:
    """Returns an event for the context of a listener, or for `delivery`."""
    now = datetime.now(timezone.utc)
    return Event(name, _ID, 1, now, "test", text(key, "key"), payload, headers=dict(headers or {}))


def delivery(event: Event[Payload], *, consumer: str = "test", count: int = 1) -> Delivery[Payload]:
    """Returns the argument for a consumer's handler."""
    return Delivery(consumer, event, 1, count, event.time + timedelta(seconds=30))

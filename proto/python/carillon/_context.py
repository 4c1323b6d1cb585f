from __future__ import annotations

import base64
import contextlib
import re
import threading
from dataclasses import replace
from datetime import datetime, timedelta, timezone
from functools import cached_property
from typing import TYPE_CHECKING, Any, Generic
from uuid import UUID

from google.protobuf.duration_pb2 import Duration

from . import api
from ._json import convert
from ._masking import Masker
from ._messages import with_payload
from ._values import (
    Child,
    Config,
    Event,
    Payload,
    Seconds,
    decode,
    duration,
    encode,
    sendable,
    time_of,
    timestamp,
    to_seconds,
)
from ._work.attempt import Attempt

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._options import EnqueueOptions

_MAX_FOLLOW_UPS = 1000
_MAX_EVENTS = 1000
_MAX_EVENT_BYTES = 4 << 20
_MAX_DELAY = 31 * 24 * 3600
# When a listener's execution is requeued, the event is available only in the payload.
_EVENT_ORIGINS = (api.Execution.EVENT, api.Execution.REQUEUE)


class Context(Generic[Payload, Config]):
    """Gives a handler its inputs, and lets it log, report progress and emit events.

    If a handler's parameter is annotated as `Context[Payload]` or `Context[Payload, Config]`, the worker
    converts the JSON to those types. Functions in a module receive a context with the same interface,
    except for `labels`, `enqueue` and `mask`.
    """

    if not TYPE_CHECKING:

        def __class_getitem__(cls, types):
            # Before Python 3.13, a type variable has no default at run time.
            return super().__class_getitem__(types if isinstance(types, tuple) else (types, Any))

    def __init__(
        self,
        attempt: Attempt,
        secrets: dict[str, bytes],
        children: list[api.ChildResult],
        host: str,
    ) -> None:
        lease = attempt.lease
        self._attempt, self._secrets = attempt, secrets
        self._events: list[api.EventDraft] = []
        self._enqueues: list[api.EnqueueRequest] = []
        self._event_bytes = 0
        self._retry: dict[str, Any] = {}
        #: The payload: `{}` if there is none, or bytes if it is not JSON. A listener gets the
        #: payload of its event.
        self.payload: Payload = decode(lease.payload, lease.content_type, {})
        #: The event that started a listener, or None for other jobs.
        self.event: Event[Payload] | None = (
            _event(self.payload) if lease.event and lease.origin in _EVENT_ORIGINS else None
        )
        if self.event:
            self.payload = self.event.payload
        #: The job's config, or `{}` if there is none.
        self.config: Config = decode(lease.config, "", {})
        self.execution = lease.execution
        self.job = lease.job
        #: The ID of the parent execution if this is a step, a per-host run or a child; otherwise None.
        self.parent = lease.parent or None
        #: In a flow, the ID of the top-level execution; otherwise None.
        self.run = lease.run or None
        #: Always None, because only the workers of `clusterd` run jobs that have a workspace.
        self.workspace: str | None = None
        self.step = lease.step or None
        #: The host that this execution runs for in a run on many hosts, and otherwise the worker's host.
        self.host = lease.host or host
        #: The item of a step with `forEach`. None for other executions.
        self.item: Any = decode(lease.item, "")
        #: In a cleanup step, the outcome of its flow so far, such as FAILED. Otherwise None.
        self.outcome = api.Execution.State.Name(lease.run_outcome) if lease.run_outcome else None
        #: The outcomes of the steps that this execution depends on, followed by those of its children.
        self.children = list(map(_child, children))
        #: Maps each step that this execution depends on to its result. For a step that ran on
        #: several hosts, the value maps each host to its result. For a step with `forEach`, it is a list.
        self.results = _results(self.children) if children else {}
        #: The attempt number, starting at 1.
        self.attempt = lease.attempt
        self.max_attempts = lease.max_attempts
        #: Whether no retry is left if this attempt fails. Snoozed and lost attempts use no retry, so
        #: `attempt` can exceed `max_attempts`.
        self.is_last_attempt = self.attempt - lease.uncounted_attempts >= self.max_attempts
        #: The error of the previous attempt, or "" if there is none.
        self.last_error = lease.last_error
        #: The principal that started the run, or None if no person or token did.
        self.started_by = lease.started_by or None
        #: That principal's email address or name.
        self.started_by_name = lease.started_by_name or None
        #: The W3C trace context, or "" if there is none.
        self.traceparent = lease.trace.traceparent
        #: The fencing token.
        self.token = attempt.token

    @cached_property
    def signal(self) -> threading.Event:
        """Is set when the handler should stop.

        That happens on cancellation, on a timeout, when the drain time runs out, or when the lease is lost.
        """
        self._attempt.can_notice_stop = True
        return self._attempt.signal

    @cached_property
    def labels(self) -> dict[str, str]:
        """The execution's labels."""
        return dict(self._attempt.lease.labels)

    @property
    def due(self) -> datetime:
        """The scheduled time with its schedule's UTC offset, or else the time of the request."""
        due = self._attempt.lease.due
        return time_of(due.due_time).astimezone(timezone(due.utc_offset.ToTimedelta()))

    @property
    def deadline(self) -> datetime:
        """The time at which the attempt times out."""
        return time_of(self._attempt.lease.deadline_time)

    def log(self, *values: object) -> None:
        """Writes one line to the attempt's log, like `print`."""
        self._attempt.write(" ".join(map(str, values)) + "\n", api.LogLine.STDOUT)

    def mask(self, text: str) -> str:
        """Returns the text as the log would show it, without secrets and credentials."""
        return self._attempt.masker.text(text)

    def secret(self, name: str) -> str:
        """Returns a secret's value. Raises `LookupError` unless the job lists the secret."""
        return self.secret_bytes(name).decode()

    def secret_bytes(self, name: str) -> bytes:
        """Like `secret`, but returns the value as bytes."""
        if name not in self._secrets:
            raise LookupError(f'the job has no secret {name!r}: add it to the job\'s "secrets"')
        return self._secrets[name]

    def progress(self, percent: float, message: str = "") -> None:
        """Reports the attempt's progress. `percent` must be from 0 to 100."""
        if not -1 < percent < 101:  # A sum of fractions may miss its limit by a rounding error.
            raise ValueError(f"progress must be a number from 0 to 100, not {percent!r}")
        self._attempt.activity += 1
        if self._attempt.end is None:
            self._attempt.progress = (
                int(percent),
                sendable(self._attempt.masker.text(str(message)), 512),
            )

    def emit(
        self,
        name: str,
        payload: Any = None,
        *,
        key: str | int | UUID = "",
        not_before: datetime | None = None,
    ) -> None:
        """Publishes an event when the attempt completes. A failed attempt publishes no events."""
        if isinstance(name, str):
            self._reject_secret(encode(name, "name"), "the event's name")
        if not isinstance(name, str) or not re.fullmatch(r"[\w-]+([.:][\w-]+)*", name, re.ASCII):
            raise ValueError(
                f"invalid event name {name!r}: use letters, digits, '_' and '-', separated by dots or colons"
            )
        event = api.EventDraft(
            name=name,
            payload=encode(payload, f"the payload of {name}"),
            key=str(key),
            not_before_time=timestamp(not_before, "not_before"),
        )
        self._reject_secret(event.payload, "the event's payload")
        self._reject_secret(encode(event.key, "key"), "the event's key")
        size = self._event_bytes + event.ByteSize()
        if len(self._events) >= _MAX_EVENTS or size > _MAX_EVENT_BYTES:
            raise ValueError(f"an attempt can emit at most {_MAX_EVENTS} events, or 4 MiB in total")
        self._attempt.activity += 1
        self._event_bytes = size
        self._events.append(event)

    def _reject_secret(self, data: bytes, what: str) -> None:
        try:
            self._attempt.masker.reject_secrets(data, what)
        except ValueError:
            self.no_retry()  # A retry would repeat the handler's work, and fail in the same way.
            raise

    def enqueue(self, job: str, payload: Any = None, **options: Unpack[EnqueueOptions]) -> None:
        """Enqueues a follow-up execution when the attempt completes. A failed attempt enqueues none."""
        request = with_payload(api.EnqueueRequest, payload, {"job": job, **options})
        if self._secrets:
            _reject_secrets(request, self._attempt.masker)
        size = self._event_bytes + request.ByteSize()
        if len(self._enqueues) >= _MAX_FOLLOW_UPS or size > _MAX_EVENT_BYTES:
            raise ValueError(
                f"an attempt can enqueue at most {_MAX_FOLLOW_UPS} executions, or 4 MiB in total"
            )
        self._attempt.activity += 1
        self._event_bytes = size
        self._enqueues.append(request)

    def retry_after(self, seconds: Seconds) -> None:
        """If this attempt fails, waits at least `seconds` before the next attempt."""
        self._retry = {"retry_after": _delay(seconds, 0)}

    def no_retry(self) -> None:
        """If this attempt fails, does not retry the execution."""
        self._retry = {"final": True}

    def snooze(self, seconds: Seconds) -> None:
        """Runs the execution again after `seconds`. This attempt does not count as a retry."""
        self._retry = {"snooze": _delay(seconds, 1)}

    def hold(self, seconds: Seconds, scope: str = "key", name: str = "") -> None:
        """Like `snooze`, but also delays other executions for the same time.

        `scope` selects those with the same "key", "job", "queue" or "pool".
        """
        if scope not in ("key", "job", "queue", "pool"):
            raise ValueError(f"invalid hold scope {scope!r}: use key, job, queue or pool")
        name = str(name)
        self._reject_secret(encode(name, "name"), "the hold")
        self._retry = {"hold": api.Hold(scope=scope.upper(), name=name, span=_delay(seconds, 1))}

    def _convert(self, payload: type[Payload], config: type[Config]) -> None:
        self.payload = convert(self.payload, payload, "payload")
        self.config = convert(self.config, config, "config")
        if self.event:
            self.event = replace(self.event, payload=self.payload)


def _reject_secrets(request: api.EnqueueRequest, masker: Masker) -> None:
    """A follow-up must not store a secret, and would run with wrong input if the secret were masked."""
    parts = {
        name: encode(getattr(request, name), name)
        for name in ("dedup_key", "concurrency_key", "fairness_key")
    }
    parts["labels"] = encode(dict(request.labels), "labels")
    if request.content_type in ("", "application/json"):
        parts["payload"] = request.payload
    for name, data in parts.items():
        if masker.has_secret(data):
            raise ValueError(
                f"the follow-up {request.job!r} has a secret in its {name}: "
                'add the secret to that job\'s "secrets" instead'
            )
    for child in request.children:
        _reject_secrets(child, masker)


def _delay(seconds: Seconds, min_seconds: float) -> Duration | None:
    if isinstance(seconds, (timedelta, str)):
        with contextlib.suppress(TypeError):
            seconds = to_seconds(seconds, "delay")
    if not isinstance(seconds, (int, float)) or not 0 <= seconds <= _MAX_DELAY:
        raise ValueError(
            f"invalid delay {seconds!r}: use a number of seconds from 0 to {_MAX_DELAY}, "
            'or a text such as "10m"'
        )
    return duration(max(seconds, min_seconds))


def _child(one: api.ChildResult) -> Child:
    state, result = api.Execution.State.Name(one.state), decode(one.result, one.content_type)
    place = one.execution, one.job, one.step, one.host
    return Child(*place, state, one.error, result, one.item_number, one.exit_code)


def _results(children: list[Child]) -> dict[str, Any]:
    steps: dict[str, dict[str, list[Child]]] = {}
    for child in children:
        if child.step:
            steps.setdefault(child.step, {}).setdefault(child.host, []).append(child)
    return {
        step: {host: _result(entries) for host, entries in hosts.items() if host}
        or _result(hosts[""])
        for step, hosts in steps.items()
    }


def _result(entries: list[Child]) -> Any:
    """Returns the result of one step on one host, which is a list if the step ran for several items."""
    items = {entry.item_number: entry.result for entry in entries}
    return [items.get(number + 1) for number in range(max(items))] or entries[0].result


def _event(payload: Any) -> Event | None:
    if (
        not isinstance(payload, dict)
        or not {"event", "id", "offset", "time", "source"} <= payload.keys()
    ):
        return None
    inner = payload.get("payload")
    if "payload_base64" in payload:
        inner = base64.b64decode(payload["payload_base64"])
    form = "%Y-%m-%dT%H:%M:%S.%fZ" if "." in payload["time"] else "%Y-%m-%dT%H:%M:%SZ"
    return Event(
        name=payload["event"],
        id=payload["id"],
        offset=payload["offset"],
        time=datetime.strptime(payload["time"], form).replace(tzinfo=timezone.utc),
        source=payload["source"],
        key=payload.get("key", ""),
        payload={} if inner is None else inner,
        count=payload.get("count", 1),
        replayed=payload.get("replayed", False),
        headers=payload.get("headers", {}),
    )

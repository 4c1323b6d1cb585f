"""A fake client, and arguments for calling handlers, for unit tests without a cluster."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
from collections.abc import Callable, Iterator, Mapping
from datetime import datetime, timedelta, timezone
from typing import Any, NamedTuple, NoReturn
from uuid import UUID

from google.protobuf.duration_pb2 import Duration
from google.protobuf.message import Message
from google.protobuf.timestamp_pb2 import Timestamp
from grpc import StatusCode

from . import _client, _context, api
from ._errors import Unavailable
from ._fake import FakeCluster, FakeNodes
from ._jobs import Jobs
from ._json import declared_types, dumps_result
from ._masking import Masker
from ._messages import ALIASES, text
from ._values import Delivery, Event, Payload, decode, seconds, time_of, timestamp
from ._work.attempt import Attempt
from ._work.runner import _DEFAULT_RESULT_BYTES

__all__ = ["AsyncClient", "Client", "Context", "Enqueued", "delivery", "event"]
_ID = "0000000000001"
_MAX_RUNS = 10_000
_DEFAULT_RETRIES = 3


class _Pair(NamedTuple):
    job: str
    payload: Any


class Enqueued(_Pair):
    """A request for an execution. It equals the pair of its job and its parsed payload."""

    #: The other arguments of `enqueue`, such as `delay`. Each duration is a `timedelta`.
    options: dict[str, Any]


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
        max_attempts: int = _DEFAULT_RETRIES + 1,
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
        lease.due.utc_offset.FromTimedelta((due or now).utcoffset() or timedelta())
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
        return list(map(_published, self._events))

    @property
    def enqueued(self) -> list[Enqueued]:
        """The follow-up executions that the handler has requested."""
        return list(map(_enqueued, self._enqueues))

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


class _Fake(_client._BaseClient):
    def __init__(self, jobs: Jobs | None = None) -> None:
        """With `jobs`, the client rejects unknown jobs, and `run_pending` can call their functions."""
        self._cluster = FakeCluster(accepts_any_job=jobs is None)
        schedules = [schedule for one in jobs or () for schedule in one.schedules]
        request = api.ApplyJobsRequest(jobs=[one.job for one in jobs or ()], schedules=schedules)
        self._cluster.ApplyJobs(request)
        self._nodes, self._timeout, self._key_ttl = FakeNodes(self._cluster), 30, None
        self._declared = {one.job.name: one for one in jobs or ()}
        #: Maps a job to the result of its executions, or to an exception that makes them fail.
        self.results = self._cluster.results

    @property
    def enqueued(self) -> list[Enqueued]:
        """The requests that have created an execution."""
        return list(map(_enqueued, self._cluster.requests))

    @property
    def published(self) -> list[Event]:
        return list(map(_published, self._cluster.events))

    def fail_next(self, error: Exception | None = None) -> None:
        """Makes the next call raise `error`, or by default `Unavailable`."""
        self._cluster.failures.append(error or Unavailable(StatusCode.UNAVAILABLE, "a fake outage"))

    def _reader(self, *_: Any, **__: Any) -> NoReturn:
        raise NotImplementedError("the fake client cannot consume: use testing.delivery")

    def _pending(self) -> Iterator[api.Execution]:
        limit = len(self._cluster.executions) + _MAX_RUNS
        # The list grows during the loop, when a handler enqueues a follow-up.
        for number, request in enumerate(self._cluster.requests, 1):
            if number > limit:
                raise RuntimeError(f"the handlers have enqueued more than {_MAX_RUNS} executions")
            execution = self._cluster.executions[f"{number:013}"]
            holders = self._cluster.holders(request.job, execution.dedup_key)
            is_ready = execution.state == api.Execution.PENDING and holders[:1] in ([], [execution])
            if is_ready and request.job in self._declared:
                yield execution

    @contextlib.contextmanager
    def _attempt(self, execution: api.Execution) -> Iterator[tuple[Any, Callable[[Any], None]]]:
        """Calls the handler, and yields what it returns with a function that completes the execution."""
        declared = self._declared[execution.job]
        payload = decode(execution.payload, execution.content_type)
        request = self._cluster.requests[int(execution.id) - 1]
        policies = request.retry, self._cluster.jobs[execution.job].retry
        retries = next(
            (one.retries for one in policies if one.HasField("retries")), _DEFAULT_RETRIES
        )
        config = decode(declared.job.config, "")
        context = Context(payload, config=config, job=execution.job, max_attempts=retries + 1)
        context.execution, context.labels = execution.id, dict(execution.labels)
        execution.state = api.Execution.RUNNING

        def complete(value: Any) -> None:
            if context._retry.keys() & {"snooze", "hold"}:
                execution.state = api.Execution.DELAYED
                return
            size = 0 if isinstance(value, BaseException) else len(dumps_result(value))
            if size > _DEFAULT_RESULT_BYTES:
                limit = f"{_DEFAULT_RESULT_BYTES >> 20} MiB"
                raise ValueError(f"the result is {size} bytes, which exceeds the limit of {limit}")
            self._cluster.end(execution, value)
            self._cluster.EnqueueBatch(api.EnqueueBatchRequest(requests=context._enqueues))
            self._cluster.PublishEvents(api.PublishEventsRequest(events=context._events))

        try:
            if types := declared_types(declared.function, _context.Context):
                context._convert(*types)
            yield declared.function(context), complete
        except Exception as error:
            self._cluster.end(execution, error)
            raise


class Client(_Fake, _client.Client):
    """A `carillon.Client` that enforces a node's ranges and deduplication, but only records the calls."""

    def run_pending(self) -> None:
        """Runs each waiting execution and its follow-ups once. Raises the exception of a handler."""
        for execution in self._pending():
            with self._attempt(execution) as (value, complete):
                complete(asyncio.run(value) if inspect.iscoroutine(value) else value)


class AsyncClient(_Fake, _client.AsyncClient):
    """The asyncio version of the fake `Client`."""

    async def run_pending(self) -> None:
        for execution in self._pending():
            with self._attempt(execution) as (value, complete):
                complete(await value if inspect.isawaitable(value) else value)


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


def _published(draft: api.EventDraft) -> Event:
    payload = decode(draft.payload, draft.content_type, {})
    return event(draft.name, payload, key=draft.key, headers=draft.headers)


def _enqueued(request: api.EnqueueRequest) -> Enqueued:
    options = _plain(request)
    for alias, path in ALIASES["EnqueueRequest"].items():
        outer, _, inner = path.rpartition(".")
        if alias != "on" and inner in (holder := options.get(outer, {}) if outer else options):
            options[alias] = holder.pop(inner)
    found = Enqueued(request.job, decode(request.payload, request.content_type, {}))
    found.options = {
        key: one for key, one in options.items() if key not in found._fields and one != {}
    }
    return found


def _plain(value: Any) -> Any:
    if isinstance(value, Duration):
        return value.ToTimedelta()
    if isinstance(value, Timestamp):
        return time_of(value)
    if isinstance(value, Message):
        return {field.name: _plain(one) for field, one in value.ListFields()}
    if isinstance(value, Mapping):
        return dict(value)
    return list(map(_plain, value)) if hasattr(value, "extend") else value

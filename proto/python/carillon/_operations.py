"""The methods of `Client` and `AsyncClient` for executions and events."""

from __future__ import annotations

import json
import math
import time
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta, timezone
from typing import TYPE_CHECKING, Any
from uuid import UUID

from . import _traces, api
from ._calls import Caller, Steps, retried
from ._errors import Error, ExecutionFailed
from ._json import dumps
from ._messages import build, text, with_payload
from ._method import Method, Request, Response
from ._values import Seconds, Submission, decode, to_seconds

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._options import EnqueueOptions, EventOptions

_POLL_SECONDS = 10
_State = api.Execution.State
_ENDED = (_State.COMPLETED, _State.FAILED, _State.TIMEOUT, _State.CANCELLED, _State.EXPIRED)
_AWAIT = replace(api.ExecutionService.AwaitExecution, needs_key=False)


def call(
    self: Caller,
    method: Method[Request, Response],
    request: Request,
    *,
    idempotency_key: str | int | UUID | None = None,
    idempotency_ttl: Seconds | None = None,
    traceparent: str | None = None,
    call_timeout: Seconds | None = None,
) -> Steps[Response]:
    """Calls any unary API method.

    For example: `call(api.JobService.GetJob, api.GetJobRequest(job="backup"))`.
    """
    if not isinstance(request, method.request):
        raise TypeError(
            f"{method.path} expects a request of type carillon.api.{method.request.__name__}"
        )
    timeout = self._seconds(call_timeout)
    key = None if idempotency_key is None else text(idempotency_key, "idempotency_key")
    headers = _traces.metadata(traceparent)
    if key is not None:
        headers += self._ttl_header(idempotency_ttl)
    return retried(self._nodes, method, request, timeout, key, headers=headers)


def enqueue(
    self: Caller,
    job: str,
    payload: Any = None,
    *,
    idempotency_key: str | int | UUID | None = None,
    idempotency_ttl: Seconds | None = None,
    traceparent: str | None = None,
    call_timeout: Seconds | None = None,
    **options: Unpack[EnqueueOptions],
) -> Steps[str]:
    """Enqueues an execution of the job, and returns its ID."""
    request = with_payload(api.EnqueueRequest, payload, {"job": job, **options})
    method, parts = api.ExecutionService.Enqueue, [(request, payload)]
    answer = yield from _send(
        self, method, request, parts, idempotency_key, idempotency_ttl, traceparent, call_timeout
    )
    return answer.execution


def submit(
    self: Caller,
    job: str,
    payload: Any = None,
    *,
    idempotency_key: str | int | UUID | None = None,
    idempotency_ttl: Seconds | None = None,
    traceparent: str | None = None,
    call_timeout: Seconds | None = None,
    **options: Unpack[EnqueueOptions],
) -> Steps[Submission]:
    """Like `enqueue`, but also tells whether the request was deduplicated."""
    request = with_payload(api.EnqueueRequest, payload, {"job": job, **options})
    method, parts = api.ExecutionService.Enqueue, [(request, payload)]
    answer = yield from _send(
        self, method, request, parts, idempotency_key, idempotency_ttl, traceparent, call_timeout
    )
    disposition = api.EnqueueResponse.Disposition.Name(answer.disposition)
    return Submission(answer.execution, disposition in ("CREATED", "AFTER"), disposition)


def enqueue_many(
    self: Caller,
    job: str,
    payloads: Iterable[Any],
    *,
    idempotency_key: str | int | UUID | None = None,
    idempotency_ttl: Seconds | None = None,
    traceparent: str | None = None,
    call_timeout: Seconds | None = None,
    **options: Unpack[EnqueueOptions],
) -> Steps[list[str]]:
    """Enqueues one execution per payload, and returns their IDs. Either all are accepted or none."""
    batch, parts = api.EnqueueBatchRequest(), []
    for payload in payloads:
        batch.requests.append(with_payload(api.EnqueueRequest, payload, {"job": job, **options}))
        parts.append((batch.requests[-1], payload))
    if not parts:
        return []
    method = api.ExecutionService.EnqueueBatch
    answer = yield from _send(
        self, method, batch, parts, idempotency_key, idempotency_ttl, traceparent, call_timeout
    )
    return [response.execution for response in answer.responses]


def execution(
    self: Caller, execution: str, *, logs: bool = False, call_timeout: Seconds | None = None
) -> Steps[api.Execution]:
    """Returns the current state of the execution."""
    request = build(api.GetExecutionRequest, {"execution": execution, "include_logs": logs})
    return call(self, api.ExecutionService.GetExecution, request, call_timeout=call_timeout)


def wait(self: Caller, execution: str, timeout: Seconds | None = None) -> Steps[api.Execution]:
    """Waits until the execution has ended, successfully or not, and returns it.

    Keeps waiting through outages of the cluster. Raises `TimeoutError` after `timeout` seconds.
    """
    limit = math.inf if timeout is None else to_seconds(timeout, "timeout")
    end = time.monotonic() + limit
    request = build(api.AwaitExecutionRequest, {"execution": execution})
    while True:
        left = max(0.2, end - time.monotonic())
        try:
            found = yield from retried(self._nodes, _AWAIT, request, left, patience=_POLL_SECONDS)
            if found.state in _ENDED:
                return found
            why = found.waiting.detail or f"its state is {_State.Name(found.state)}"
        except Error as error:
            if not error.is_outage:
                raise
            why = str(error)
            yield 0.05
        if time.monotonic() >= end:
            raise TimeoutError(f"execution {execution} did not finish within {limit:g} s: {why}")


def result(self: Caller, execution: str, timeout: Seconds | None = None) -> Steps[Any]:
    """Waits for the execution, and returns the handler's result.

    Raises `ExecutionFailed` if the execution does not complete, and `TimeoutError` after `timeout`.
    """
    ended = yield from wait(self, execution, timeout)
    if ended.state != _State.COMPLETED:
        raise ExecutionFailed(ended)
    return decode(ended.result, ended.result_content_type)


def cancel(
    self: Caller, execution: str, reason: str = "", *, call_timeout: Seconds | None = None
) -> Steps[api.Execution]:
    """Requests cancellation of the execution, without waiting for it to stop."""
    request = build(api.CancelExecutionRequest, {"execution": execution, "reason": reason})
    return call(self, api.ExecutionService.CancelExecution, request, call_timeout=call_timeout)


def publish(
    self: Caller,
    name: str,
    payload: Any = None,
    *,
    key: str | int | UUID = "",
    delay: Seconds | None = None,
    idempotency_key: str | int | UUID | None = None,
    idempotency_ttl: Seconds | None = None,
    traceparent: str | None = None,
    call_timeout: Seconds | None = None,
    **options: Unpack[EventOptions],
) -> Steps[str]:
    """Publishes an event, and returns its ID. `delay` is measured with this host's clock."""
    if delay is not None:
        # The request has only a time, which would differ in each repetition of the call.
        if idempotency_key is not None or options.get("not_before"):
            raise TypeError(
                "delay cannot be combined with idempotency_key or not_before: pass a fixed not_before"
            )
        later = timedelta(seconds=to_seconds(delay, "delay"))
        options["not_before"] = datetime.now(timezone.utc) + later
    event = with_payload(api.EventDraft, payload, {"name": name, "key": key, **options})
    request = api.PublishEventsRequest(events=[event])
    method, parts = api.EventService.PublishEvents, [(request.events[0], payload)]
    answer = yield from _send(
        self, method, request, parts, idempotency_key, idempotency_ttl, traceparent, call_timeout
    )
    return answer.items[0].id


def _send(
    self: Caller,
    method: Method[Request, Response],
    request: Request,
    parts: Iterable[tuple[api.EnqueueRequest | api.EventDraft, Any]],
    key: str | int | UUID | None,
    ttl: Seconds | None,
    traceparent: str | None,
    timeout: Seconds | None,
) -> Steps[Response]:
    """Sends a request. `parts` are its messages that have a payload, each with the payload's value."""
    if key is None:
        headers = _traces.metadata(traceparent)
        return retried(self._nodes, method, request, self._seconds(timeout), headers=headers)
    # The cluster compares the bytes of requests that have the same key, so their members are sorted.
    for part, value in parts:
        if part.payload and not isinstance(value, bytes):
            part.payload = dumps(json.loads(part.payload, object_hook=_sorted))
    return call(
        self,
        method,
        request,
        idempotency_key=key,
        idempotency_ttl=ttl,
        traceparent=traceparent,
        call_timeout=timeout,
    )


def _sorted(members: dict[str, Any]) -> dict[str, Any]:
    return dict(sorted(members.items()))

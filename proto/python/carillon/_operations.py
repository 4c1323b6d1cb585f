"""The methods that `Client` and `AsyncClient` share."""

from __future__ import annotations

import math
import time
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from typing import Any

from grpc import StatusCode

from . import api
from ._calls import Caller, Steps, retried
from ._errors import Error, ExecutionFailed
from ._method import Method, Request, Response
from ._nodes import logger
from ._values import Delivery, Event, decode, duration, encode, sendable, time_of, timestamp

_POLL_SECONDS = 10
_State = api.Execution.State
_ENDED = (_State.COMPLETED, _State.FAILED, _State.TIMEOUT, _State.CANCELLED, _State.EXPIRED)
# These are safe to retry without an idempotency key, so they use no space in the cluster's key table.
_FETCH = replace(api.ConsumerService.Fetch, needs_key=False)
_ACKNOWLEDGE = replace(api.ConsumerService.Acknowledge, needs_key=False)
_REJECT = replace(api.ConsumerService.Reject, needs_key=False)
_AWAIT = replace(api.ExecutionService.AwaitExecution, needs_key=False)


def call(
    self: Caller,
    method: Method[Request, Response],
    request: Request,
    *,
    idempotency_key: str | None = None,
) -> Steps[Response]:
    """Calls any unary API method.

    For example: `call(api.JobService.GetJob, api.GetJobRequest(job="backup"))`.
    """
    if not isinstance(request, method.request):
        raise TypeError(
            f"{method.path} expects a request of type carillon.api.{method.request.__name__}"
        )
    response = yield from retried(self._nodes, method, request, self._timeout, idempotency_key)
    if method.needs_key:
        for warning in getattr(response, "warnings", ()):
            self._nodes.warn(warning)
    return response


def ensure_job(self: Caller, name: str, **fields: Any) -> Steps[api.Job]:
    """Creates the job if it does not exist, and returns it. An existing job is not changed.

    `fields` sets fields of `api.Job`. The handler defaults to the job's name.
    """
    if not fields.keys() & {"command", "steps"}:
        fields.setdefault("handler", name)
    if "config" in fields:
        fields["config"] = _body(fields["config"], {})
    request = api.CreateJobRequest(job=api.Job(name=name, **fields))
    try:
        return (yield from call(self, api.JobService.CreateJob, request))
    except Error as error:
        if error.code != StatusCode.ALREADY_EXISTS:
            raise
    return (yield from call(self, api.JobService.GetJob, api.GetJobRequest(job=name)))


def enqueue(
    self: Caller,
    job: str,
    payload: Any = None,
    *,
    delay: float | None = None,
    not_before: datetime | None = None,
    idempotency_key: str | None = None,
    **fields: Any,
) -> Steps[str]:
    """Enqueues an execution of the job, and returns its ID.

    `fields` sets fields of `api.EnqueueRequest`, such as `dedup_key`.
    """
    request = _request(job, payload, delay, not_before, **fields)
    response = yield from call(
        self, api.ExecutionService.Enqueue, request, idempotency_key=idempotency_key
    )
    return response.execution


def enqueue_many(
    self: Caller,
    job: str,
    payloads: Iterable[Any],
    *,
    idempotency_key: str | None = None,
    **fields: Any,
) -> Steps[list[str]]:
    """Enqueues one execution per payload, and returns their IDs. Either all are accepted or none."""
    batch = api.EnqueueBatchRequest(requests=[_request(job, one, **fields) for one in payloads])
    if not batch.requests:
        return []
    answer = yield from call(
        self, api.ExecutionService.EnqueueBatch, batch, idempotency_key=idempotency_key
    )
    return [response.execution for response in answer.responses]


def execution(self: Caller, execution: str, *, logs: bool = False) -> Steps[api.Execution]:
    """Returns the current state of the execution."""
    request = api.GetExecutionRequest(execution=execution, include_logs=logs)
    return call(self, api.ExecutionService.GetExecution, request)


def wait(self: Caller, execution: str, timeout: float | None = None) -> Steps[api.Execution]:
    """Waits until the execution has ended, successfully or not, and returns it.

    Keeps waiting through outages of the cluster. Raises `TimeoutError` after `timeout` seconds.
    """
    end = time.monotonic() + (math.inf if timeout is None else timeout)
    request = api.AwaitExecutionRequest(execution=execution)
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
            raise TimeoutError(f"execution {execution} did not finish within {timeout} s: {why}")


def result(self: Caller, execution: str, timeout: float | None = None) -> Steps[Any]:
    """Waits for the execution, and returns the handler's result.

    Raises `ExecutionFailed` if the execution does not complete, and `TimeoutError` after `timeout`.
    """
    ended = yield from wait(self, execution, timeout)
    if ended.state != _State.COMPLETED:
        raise ExecutionFailed(ended)
    return decode(ended.result, ended.result_content_type)


def cancel(self: Caller, execution: str, reason: str = "") -> Steps[api.Execution]:
    """Requests cancellation of the execution, without waiting for it to stop."""
    request = api.CancelExecutionRequest(execution=execution, reason=reason)
    return call(self, api.ExecutionService.CancelExecution, request)


def publish(
    self: Caller,
    name: str,
    payload: Any = None,
    *,
    key: str = "",
    not_before: datetime | None = None,
    idempotency_key: str | None = None,
    **fields: Any,
) -> Steps[str]:
    """Publishes an event, and returns its ID.

    `fields` sets fields of `api.EventDraft`, such as `source`.
    """
    body = _body(payload, fields)
    fields.setdefault("not_before_time", timestamp(not_before))
    request = api.PublishEventsRequest(
        events=[api.EventDraft(name=name, payload=body, key=key, **fields)]
    )
    answer = yield from call(
        self, api.EventService.PublishEvents, request, idempotency_key=idempotency_key
    )
    return answer.items[0].id


def ensure_consumer(self: Caller, name: str, *events: str, **fields: Any) -> Steps[api.Consumer]:
    """Creates the consumer if it does not exist, and returns it. An existing consumer is not changed.

    `events` are the event name patterns to consume. `fields` sets fields of `api.Consumer`.
    """
    request = api.CreateConsumerRequest(consumer=api.Consumer(name=name, **fields))
    request.consumer.filter.names.extend(events)
    try:
        return (yield from call(self, api.ConsumerService.CreateConsumer, request))
    except Error as error:
        if error.code != StatusCode.ALREADY_EXISTS:
            raise
    return (
        yield from call(
            self, api.ConsumerService.GetConsumer, api.GetConsumerRequest(consumer=name)
        )
    )


def fetch(self: Caller, consumer: str, count: int) -> Steps[list[Delivery]]:
    request = api.FetchRequest(consumer=consumer, count=count, wait=duration(_POLL_SECONDS))
    answer = yield from retried(self._nodes, _FETCH, request, math.inf, patience=_POLL_SECONDS + 5)
    if answer.HasField("gap"):
        logger.warning(
            "consumer %s missed %d events, because retention deleted them",
            consumer,
            answer.gap.count,
        )
    return [
        Delivery(consumer, _event(one.event), one.token, one.count) for one in answer.deliveries
    ]


def acknowledge(self: Caller, *deliveries: Delivery) -> Steps[None]:
    """Marks the events as processed, so that they are not delivered again."""
    for consumer in {one.consumer for one in deliveries}:
        marks = [_mark(one) for one in deliveries if one.consumer == consumer]
        yield from call(self, _ACKNOWLEDGE, api.AcknowledgeRequest(consumer=consumer, marks=marks))


def reject(
    self: Caller,
    delivery: Delivery,
    reason: str = "",
    *,
    delay: float | None = None,
    final: bool = False,
) -> Steps[None]:
    """Reports that the event could not be processed.

    The event is delivered again after `delay` seconds, or by default after the consumer's backoff.
    With `final`, it becomes a dead letter instead.
    """
    request = api.RejectRequest(
        consumer=delivery.consumer,
        marks=[_mark(delivery)],
        reason=sendable(reason, 512),
        delay=duration(delay),
        final=final,
    )
    yield from call(self, _REJECT, request)


def _body(payload: Any, fields: dict[str, Any]) -> bytes:
    if not isinstance(payload, bytes):
        return encode(payload, "the payload")
    fields.setdefault("content_type", "application/octet-stream")
    return payload


def _request(
    job: str,
    payload: Any,
    delay: float | None = None,
    not_before: datetime | None = None,
    **fields: Any,
) -> api.EnqueueRequest:
    body = _body(payload, fields)
    fields.setdefault("not_before_time", timestamp(not_before))
    return api.EnqueueRequest(job=job, payload=body, delay=duration(delay), **fields)


def _mark(delivery: Delivery) -> api.DeliveryMark:
    return api.DeliveryMark(offset=delivery.event.offset, token=delivery.token)


def _event(event: api.Event) -> Event:
    try:
        payload = decode(event.payload, event.content_type, {})
    except (ValueError, RecursionError):
        # For example, a number with more digits than Python parses. One event must not crash every reader.
        payload = event.payload
    return Event(
        event.name,
        event.id,
        event.offset,
        time_of(event.time),
        event.source,
        event.key,
        payload,
        replayed=event.replayed,
    )

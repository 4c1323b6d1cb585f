"""The methods of `Client` and `AsyncClient` that report on deliveries."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from . import _values, api
from ._calls import Caller, Steps, retried
from ._method import Method
from ._values import Delivery, Event, Seconds, decode, sendable, time_of

# These are safe to retry without an idempotency key, so they use no space in the cluster's key table.
FETCH = replace(api.ConsumerService.Fetch, needs_key=False)
EXTEND = replace(api.ConsumerService.ExtendDeliveries, needs_key=False)
RELEASE = replace(api.ConsumerService.ReleaseDeliveries, needs_key=False)
_ACKNOWLEDGE = replace(api.ConsumerService.Acknowledge, needs_key=False)
_REJECT = replace(api.ConsumerService.Reject, needs_key=False)


def acknowledge(
    self: Caller, *deliveries: Delivery, call_timeout: Seconds | None = None
) -> Steps[bool]:
    """Marks the events as processed, so that they are not delivered again.

    Logs a warning and returns False if the cluster no longer expected one of the acknowledgements.
    """
    return _report(self, _ACKNOWLEDGE, "acknowledge", deliveries, call_timeout)


def reject(
    self: Caller,
    delivery: Delivery,
    reason: str = "",
    *,
    delay: Seconds | None = None,
    final: bool = False,
    call_timeout: Seconds | None = None,
) -> Steps[bool]:
    """Reports that the event could not be processed. Returns False if the report came too late.

    The event is delivered again after `delay`, or by default after the consumer's backoff.
    With `final`, it becomes a dead letter instead.
    """
    fields = {"reason": sendable(reason, 512), "delay": _values.duration(delay, "delay")}
    return _report(self, _REJECT, "reject", [delivery], call_timeout, final=final, **fields)


def release(
    self: Caller, *deliveries: Delivery, call_timeout: Seconds | None = None
) -> Steps[bool]:
    """Hands back deliveries, which then do not count toward `max_deliveries`."""
    return _report(self, RELEASE, "release", deliveries, call_timeout)


def extend(
    self: Caller,
    *deliveries: Delivery,
    duration: Seconds | None = None,
    call_timeout: Seconds | None = None,
) -> Steps[bool]:
    """Keeps the deliveries for `duration` from now, or by default for the acknowledgement timeout."""
    given = _values.duration(duration, "duration")
    return _report(self, EXTEND, "extend", deliveries, call_timeout, duration=given)


def _report(
    self: Caller,
    method: Method[Any, Any],
    verb: str,
    deliveries: Sequence[Delivery],
    call_timeout: Seconds | None,
    **fields: Any,
) -> Steps[bool]:
    is_in_time, timeout = True, self._seconds(call_timeout)
    for consumer in {one.consumer for one in deliveries}:
        own = marks(one for one in deliveries if one.consumer == consumer)
        request = method.request(consumer=consumer, marks=own, **fields)
        outages: list[Exception] = []
        answer = yield from retried(self._nodes, method, request, timeout, on_outage=outages.append)
        # If a response was lost, the deliveries are unknown because the first request has ended them.
        if answer.unknown and (method is EXTEND or not outages):
            is_in_time = False
            self._nodes.warn(
                f"too late to {verb} a delivery of consumer {consumer}: it has timed out or has "
                "already ended; if events are processed twice, raise acknowledge_timeout"
            )
    return is_in_time


def marks(deliveries: Iterable[Delivery]) -> list[api.DeliveryMark]:
    return [api.DeliveryMark(offset=one.event.offset, token=one.token) for one in deliveries]


def parsed(consumer: str, delivery: api.Delivery) -> Delivery:
    source = delivery.event
    try:
        payload = decode(source.payload, source.content_type, {})
    except (ValueError, RecursionError):
        # For example, a number with more digits than Python parses. One event must not crash every reader.
        payload = source.payload
    event = Event(
        source.name,
        source.id,
        source.offset,
        time_of(source.time),
        source.source,
        source.key,
        payload,
        replayed=source.replayed,
        headers=dict(source.headers),
    )
    return Delivery(
        consumer, event, delivery.token, delivery.count, time_of(delivery.deadline_time)
    )

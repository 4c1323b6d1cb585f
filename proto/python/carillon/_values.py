"""Conversions between Python values and API messages."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any

from google.protobuf.duration_pb2 import Duration
from google.protobuf.timestamp_pb2 import Timestamp

_ENCODER = json.JSONEncoder(allow_nan=False, ensure_ascii=False, separators=(",", ":"))


@dataclass(frozen=True)
class Event:
    """An event that started a listener, or that a consumer delivers."""

    name: str
    id: str
    offset: int
    time: datetime
    source: str
    key: str
    payload: Any
    #: The number of events that this one represents. More than 1 only if a listener coalesces events.
    count: int = 1
    replayed: bool = False


@dataclass(frozen=True)
class Delivery:
    """An event delivered to a consumer. It is delivered again unless you acknowledge it."""

    consumer: str
    event: Event
    token: int
    #: The number of times that the event has been delivered, starting at 1.
    count: int


@dataclass(frozen=True)
class Child:
    """The outcome of a child execution, of a prerequisite step, or of such a step for one host or item."""

    execution: str
    job: str
    step: str
    host: str
    #: COMPLETED, FAILED, TIMEOUT, CANCELLED or EXPIRED.
    state: str
    error: str
    #: The result: None if there is none, or bytes if it is not JSON.
    result: Any
    #: The position of the item in the list of `forEach`, counting from 1. Otherwise 0.
    item_number: int = 0


def encode(value: Any, what: str) -> bytes:
    try:
        return b"" if value is None else _ENCODER.encode(value).encode()
    except (TypeError, ValueError, RecursionError) as error:
        raise TypeError(f"{what} cannot be encoded as JSON: {error}") from None


def decode(data: bytes, content_type: str, absent: Any = None) -> Any:
    if content_type not in ("", "application/json"):
        return data
    return json.loads(data) if data else absent


def sendable(text: str, max_bytes: int) -> str:
    """Truncates the text, and replaces NUL and lone surrogates, which the cluster rejects."""
    return text.replace("\0", "\ufffd").encode(errors="replace")[:max_bytes].decode(errors="ignore")


def seconds(span: Duration | Timestamp) -> float:
    return span.seconds + span.nanos / 1e9


def duration(span: float | None) -> Duration | None:
    return (
        None if span is None else Duration(seconds=int(span), nanos=int((span - int(span)) * 1e9))
    )


def timestamp(time: datetime | None) -> Timestamp | None:
    if time is None:
        return None
    if not isinstance(time, datetime):
        raise TypeError(f"expected a datetime, not {time!r}")
    return Timestamp(seconds=int(time.timestamp() // 1), nanos=time.microsecond * 1000)


def time_of(stamp: Timestamp) -> datetime:
    return datetime.fromtimestamp(seconds(stamp), timezone.utc)

"""Python's values for those of the API."""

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
    #: How many events it stands for: more than 1 only if a listener coalesces.
    count: int = 1
    replayed: bool = False


@dataclass(frozen=True)
class Delivery:
    """Its event comes again unless it is acknowledged."""

    consumer: str
    event: Event
    token: int
    #: 1 for the first delivery of the event.
    count: int


@dataclass(frozen=True)
class Child:
    """How a child, a needed step, or one host of such a step has ended."""

    execution: str
    job: str
    step: str
    host: str
    #: COMPLETED, FAILED, TIMEOUT, CANCELLED or EXPIRED.
    state: str
    error: str
    #: None if there is none; bytes if it is not JSON.
    result: Any


def encode(value: Any, what: str) -> bytes:
    try:
        return b"" if value is None else _ENCODER.encode(value).encode()
    except (TypeError, ValueError, RecursionError) as error:
        raise TypeError(f"{what} is no JSON: {error}") from None


def decode(data: bytes, content_type: str, absent: Any = None) -> Any:
    if content_type not in ("", "application/json"):
        return data
    return json.loads(data) if data else absent


def sendable(text: str, max_bytes: int) -> str:
    """The cluster takes neither NUL nor lone surrogates."""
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
        raise TypeError(f"a time is a datetime, not {time!r}")
    return Timestamp(seconds=int(time.timestamp() // 1), nanos=time.microsecond * 1000)


def time_of(stamp: Timestamp) -> datetime:
    return datetime.fromtimestamp(seconds(stamp), timezone.utc)

"""Conversions between Python values and API messages."""

from __future__ import annotations

import contextlib
import json
import math
import re
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from fractions import Fraction
from typing import TYPE_CHECKING, Any, Generic, SupportsFloat, TypeVar, Union

from google.protobuf.duration_pb2 import Duration
from google.protobuf.timestamp_pb2 import Timestamp

from ._json import dumps

if TYPE_CHECKING:
    import typing_extensions

    Payload = typing_extensions.TypeVar("Payload", default=Any)
    Config = typing_extensions.TypeVar("Config", default=Any)
else:
    Payload, Config = TypeVar("Payload"), TypeVar("Config")

#: A duration: a number of seconds, a `timedelta`, or a text such as "10m" or "1h30m".
Seconds = Union[float, timedelta, str]
_MICROSECONDS = {"us": 1, "µs": 1, "ms": 1000, "s": 10**6, "min": 60 * 10**6, "m": 60 * 10**6}
_MICROSECONDS.update(h=3600 * 10**6, d=86_400 * 10**6, w=7 * 86_400 * 10**6)
_DURATION_PART = rf"([0-9]{{1,20}}(?:\.[0-9]+)?)({'|'.join(_MICROSECONDS)})"
_TIME = r"(?i)(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?:(:\d\d)(?:\.(\d{1,9}))?)?(?:Z|([+-]\d\d:\d\d))"
_DECODER = json.JSONDecoder()


@dataclass(frozen=True)
class Event(Generic[Payload]):
    """An event that started a listener, or that a consumer delivers."""

    name: str
    id: str
    offset: int
    time: datetime
    source: str
    key: str
    payload: Payload
    #: The number of events that this one represents. More than 1 only if a listener coalesces events.
    count: int = 1
    replayed: bool = False
    headers: dict[str, str] = field(default_factory=dict, hash=False)


@dataclass(frozen=True)
class Delivery(Generic[Payload]):
    """An event delivered to a consumer. It is delivered again unless you acknowledge it."""

    consumer: str
    event: Event[Payload]
    token: int
    #: The number of times that the event has been delivered, starting at 1.
    count: int
    #: When the delivery times out unless it is extended.
    deadline: datetime = datetime.max.replace(tzinfo=timezone.utc)


@dataclass(frozen=True)
class Submission:
    """The cluster's response to a request for an execution."""

    #: The ID of the new execution, or of the existing one that holds the deduplication key.
    execution: str
    #: Whether the request created an execution.
    created: bool
    #: CREATED, KEPT, REPLACED, AFTER, THROTTLED or DEBOUNCED.
    disposition: str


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
    #: The exit code if the execution failed with one. Otherwise 0.
    exit_code: int = 0


def encode(value: Any, what: str) -> bytes:
    try:
        return b"" if value is None else dumps(value)
    except Exception as error:  # A registered encoder may raise anything.
        raise TypeError(f"{what} cannot be encoded as JSON: {error}") from None


def decode(data: bytes, content_type: str, absent: Any = None) -> Any:
    if content_type not in ("", "application/json"):
        return data
    if not data:
        return absent
    # Compact UTF-8 is the usual form. `json.loads` would first look for other encodings and for spaces.
    try:
        text = data.decode()
        value, end = _DECODER.raw_decode(text)
        if end == len(text):
            return value
    except ValueError:
        pass
    return json.loads(data)


def sendable(text: str, max_bytes: int) -> str:
    """Truncates the text, and replaces NUL and lone surrogates, which the cluster rejects."""
    return text.replace("\0", "\ufffd").encode(errors="replace")[:max_bytes].decode(errors="ignore")


def seconds(span: Duration | Timestamp) -> float:
    return span.seconds + span.nanos / 1e9


def microseconds(text: str) -> int | None:
    """Parses a duration such as "90s" or "1h30m". Returns None if the text is not valid."""
    if not re.fullmatch(f"(?:{_DURATION_PART})+", text):
        return None
    parts = re.findall(_DURATION_PART, text)
    return sum(int(Fraction(number) * _MICROSECONDS[unit]) for number, unit in parts)


def to_seconds(value: Seconds, name: str) -> float:
    if isinstance(value, timedelta):
        return value.total_seconds()
    if isinstance(value, str):
        found = 0 if value == "0" else microseconds(value.replace(" ", ""))
        if found is not None:
            return found / 1e6
    elif isinstance(value, (int, float, SupportsFloat)) and not math.isnan(value):
        return float(value)
    raise TypeError(
        f"invalid {name} {value!r:.80}: use seconds, a timedelta, or a text such as "
        '"10m" or "1h30m"'
    )


def duration(value: Seconds | None, name: str = "duration") -> Duration | None:
    if value is None:
        return None
    result = Duration()
    try:
        result.FromMicroseconds(round(to_seconds(value, name) * 1e6))
    except (OverflowError, ValueError):
        raise ValueError(f"invalid {name} {value!r}: use a shorter duration") from None
    return result


def _parsed_time(text: str) -> datetime | None:
    if found := re.fullmatch(_TIME, text):
        day, minute, second, fraction, offset = found.groups("")
        # Before Python 3.11, `fromisoformat` reads only the form that `isoformat` writes.
        full = f"{day}T{minute}{second or ':00'}.{fraction:0<6.6}{offset or '+00:00'}"
        with contextlib.suppress(ValueError):
            return datetime.fromisoformat(full)
    return None


def timestamp(value: datetime | str | None, name: str = "the time") -> Timestamp | None:
    if value is None:
        return None
    time = _parsed_time(value) if isinstance(value, str) else value
    if not isinstance(time, datetime):
        raise TypeError(
            f"invalid {name} {value!r:.80}: use a datetime, or a time with an offset, such as "
            '"2027-03-28T02:30:00+01:00"'
        )
    return Timestamp(seconds=int(time.timestamp() // 1), nanos=time.microsecond * 1000)


def time_of(stamp: Timestamp) -> datetime:
    return datetime.fromtimestamp(seconds(stamp), timezone.utc)

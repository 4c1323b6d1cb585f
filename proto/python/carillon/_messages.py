"""Builds API messages from keyword arguments, and compares them with those that the cluster returns."""

from __future__ import annotations

import difflib
import functools
import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from uuid import UUID

from google.protobuf.message import Message

from . import _forms
from ._method import Request
from ._values import duration, encode, timestamp
from .api.tables import ALIASES as ALIASES
from .api.tables import DELETED, MAIN_FIELDS

#: Options of Celery, BullMQ and schedules, each with the option that an error suggests and how that one differs.
_FOREIGN_NAMES = {
    "countdown": ("delay", ""),
    "eta": ("not_before", ""),
    "expires": ("start_within", ""),
    "time_limit": ("timeout", ""),
    "soft_time_limit": ("timeout", ""),
    "rate_limit": ("rate", ""),
    "limiter": ("rate", ""),
    "max_retries": ("retries", ""),
    "attempts": ("retries", ", which does not count the first attempt"),
    "max_attempts": ("retries", ", which does not count the first attempt"),
    "backoff": ("retry", ", which has the member 'backoff'"),
    "retry_backoff": ("retry", ", which has the member 'backoff'"),
    "job_id": ("dedup_key", ""),
    "jobId": ("dedup_key", ""),
    "repeat": ("schedule", ""),
    "every": ("schedule", ', as in schedule="@every 5m"'),
    "cron": ("schedule", ""),
}


def build(cls: type[Request], fields: Mapping[str, Any]) -> Request:
    message = cls()
    strings = _string_fields(cls)  # type: ignore[arg-type]  # Only its instances are unhashable.
    others = {}
    for name, value in fields.items():
        # Most options are names and keys, which need no conversion and cannot be rejected.
        if name in strings and type(value) is str and value.isascii():
            setattr(message, name, value)
        else:
            others[name] = value
    if others:
        _fill(message, others, "")
    return message


@functools.cache
def _string_fields(cls: Any) -> frozenset[str]:
    empty, aliases = cls(), ALIASES.get(cls.DESCRIPTOR.name, {})
    names = (field.name for field in cls.DESCRIPTOR.fields if not field.containing_oneof)
    return frozenset(
        name for name in names if name not in aliases and isinstance(getattr(empty, name), str)
    )


def _fill(message: Any, fields: Mapping[str, Any], prefix: str) -> None:
    known = message.DESCRIPTOR.fields_by_name
    aliases = ALIASES.get(message.DESCRIPTOR.name, {})
    fields = _forms.with_keys_parsed(message.DESCRIPTOR.name, fields, prefix)
    # A short key for a part of a message comes after the key for the whole message.
    for name in sorted(fields, key=lambda name: (name in aliases, "." in aliases.get(name, ""))):
        if advice := DELETED.get(message.DESCRIPTOR.name, {}).get(name):
            raise TypeError(f"the option {prefix + name!r} was removed. {advice}")
        if name not in known and name not in aliases:
            meant, remark = _FOREIGN_NAMES.get(name, (name, ""))
            # A lower cutoff suggests unrelated options, such as `parent` for `traceparent`.
            similar = difflib.get_close_matches(meant, [*aliases, *known], 1, cutoff=0.75)
            hint = f": did you mean {similar[0]!r}{remark}?" if similar else ""
            raise TypeError(f"unknown option {prefix + name!r}{hint}")
        if fields[name] is None:
            continue
        outer, _, inner = aliases.get(name, name).rpartition(".")
        target = getattr(message, outer) if outer else message
        if name in aliases and any(field.name == inner for field, _ in target.ListFields()):
            raise TypeError(
                f"{prefix}{name} and {aliases[name]} are the same option: pass only one"
            )
        _set(target, target.DESCRIPTOR.fields_by_name[inner], fields[name], prefix + name)


def _set(message: Any, field: Any, value: Any, path: str) -> None:
    target = getattr(message, field.name)
    if isinstance(target, Message):
        _merge(target, value, path)
    elif isinstance(target, Mapping):
        if not isinstance(value, Mapping):
            raise TypeError(f"{path} must be a dict, not {type(value).__name__}")
        items = field.message_type.fields_by_name["value"]
        for key, item in value.items():
            if items.message_type:
                _merge(target[key], item, f"{path}.{key}")
            else:
                getattr(message, field.name)[str(key)] = _scalar(items, item, f"{path}.{key}")
    elif hasattr(target, "extend"):
        is_single = isinstance(value, (str, Mapping)) or not isinstance(value, Iterable)
        for index, item in enumerate([value] if is_single else value):
            if field.message_type:
                _merge(target.add(), item, f"{path}[{index}]")
            else:
                target.append(_scalar(field, item, f"{path}[{index}]"))
    else:
        scalar = _scalar(field, value, path)
        try:
            setattr(message, field.name, scalar)
        except (TypeError, ValueError) as error:
            kind = TypeError if isinstance(error, TypeError) else ValueError
            raise kind(f"invalid {path} {value!r:.80}: {error}") from None


def _merge(target: Any, value: Any, path: str) -> None:
    name = target.DESCRIPTOR.name
    target.SetInParent()
    if isinstance(value, type(target)):
        target.MergeFrom(value)
    elif isinstance(value, Mapping):
        _fill(target, value, f"{path}.")
    elif name == "Duration":
        target.MergeFrom(duration(value, path))
    elif name == "Timestamp":
        target.MergeFrom(timestamp(value, path))
    elif name in MAIN_FIELDS:
        _set(target, target.DESCRIPTOR.fields_by_name[MAIN_FIELDS[name]], value, path)
    elif name in _forms.MESSAGES:
        _fill(target, _forms.parsed(_forms.MESSAGES[name], value, path), f"{path}.")
    else:
        example = ", ".join(f'"{field.name}": ...' for field in target.DESCRIPTOR.fields[:2])
        raise TypeError(f"{path} must be a dict, such as {{{example}}}, not {value!r:.80}")


def _scalar(field: Any, value: Any, path: str) -> Any:
    if field.enum_type and isinstance(value, str):
        numbers = {one.name.lower(): one.number for one in field.enum_type.values}
        word = value.lower().replace("-", "_")
        if word not in numbers:
            raise ValueError(f"invalid {path} {value!r}: use one of {', '.join([*numbers][1:])}")
        return numbers[word]
    if field.type == field.TYPE_BYTES and not isinstance(value, bytes):
        return encode(value, f"the {path}")
    if field.type == field.TYPE_STRING and not isinstance(value, bytes):
        return text(value, path)
    if isinstance(value, str) and field.type == field.TYPE_UINT64 and "bytes" in field.name:
        return _forms.size(value, path)
    return value


def text(value: object, path: str) -> str:
    """Accepts an integer or a UUID in place of a string, because keys are often IDs."""
    if isinstance(value, str):
        return value
    if isinstance(value, bool) or not isinstance(value, (int, UUID)):
        raise TypeError(f"{path} must be a string, not {type(value).__name__}")
    return str(value)


def differences(wanted: Message, found: Message) -> Iterator[str]:
    """Yields the names of the fields that `wanted` sets, and that have another value in `found`."""
    for field, value in wanted.ListFields():
        other = getattr(found, field.name)
        is_missing = field.containing_oneof and not found.HasField(field.name)
        if (is_missing and not value) or not _agrees(value, other):
            yield field.name


def _agrees(wanted: Any, found: Any) -> bool:
    if wanted == found:
        return True
    if isinstance(wanted, Message):
        is_time = wanted.DESCRIPTOR.name in ("Duration", "Timestamp")
        return not is_time and not any(differences(wanted, found))
    if isinstance(wanted, bytes):
        try:
            return bool(json.loads(wanted) == json.loads(found))
        except ValueError:
            return False
    if hasattr(wanted, "extend") and len(wanted) == len(found):
        return all(any(_agrees(item, other) for other in found) for item in wanted)
    return False


def with_payload(cls: type[Request], payload: Any, fields: Mapping[str, Any]) -> Request:
    """Builds an `EnqueueRequest` or an `EventDraft`."""
    message: Any = build(cls, fields)
    if not isinstance(payload, bytes):
        payload = encode(payload, "the payload")
    elif "content_type" not in fields:
        message.content_type = "application/octet-stream"
    message.payload = payload
    built: Request = message
    return built

"""Merges what code declares about a job, a schedule or a consumer with what operators have set in the cluster.

A label lists the fields that the code set. The next apply can therefore tell an option that has left
the code, which it resets, from an option that an operator has added, which it keeps.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable, Iterator, Mapping, MutableMapping
from copy import deepcopy
from typing import Any, TypeVar
from urllib.parse import quote, unquote

from . import api
from ._nodes import logger
from ._values import seconds

Definition = TypeVar("Definition", api.Job, api.Schedule, api.Consumer)

_LABEL = "set-by-code"
_MAX_LABELS = 64
_MAX_LABEL_BYTES = 256
#: The messages whose fields are independent options. Any other message is a single option.
_GROUPS = (
    *(api.RetryPolicy, api.Timeouts, api.Concurrency, api.ResourceLimits, api.LogPolicy),
    *(api.Retention, api.NotifyPolicy, api.EventFilter),
)
#: Neither recorded nor copied from the cluster, which itself keeps a job disabled if an operator has
#: disabled it.
_NOT_KEPT = {
    "Job": {"name", "enabled", "handler", "command", "steps", "edition"},
    "Schedule": {"name", "job", "enabled"},
    "Consumer": {"name", "filter.names", "start_offset", "start_time"},
}
#: Apart from its labels, the later fields of a consumer only report its state.
_CONSUMER_SETTINGS = {
    field.name for field in api.Consumer.DESCRIPTOR.fields if field.number <= 15
} - {"id", "version", "pause"} | {"labels"}


def merged(wanted: Definition, found: Definition | None) -> Definition:
    """Returns `wanted` with its record, and with the options of `found` that code has not set."""
    result = type(wanted)() if found is None else without_record(found)
    _clear_defaults(result)
    not_kept: set[str] = _NOT_KEPT[wanted.DESCRIPTOR.name]
    paths: list[str] = sorted(set(_paths(wanted)) - not_kept)
    for path in (*not_kept, *paths, *([] if found is None else _recorded(found))):
        _clear(result, path)
    result.MergeFrom(wanted)
    record = ",".join(paths) or "name"  # An empty record must differ from a missing one.
    for key, start in zip(_keys(), range(0, len(record), _MAX_LABEL_BYTES)):
        result.labels[key] = record[start : start + _MAX_LABEL_BYTES]
    if len(result.labels) <= _MAX_LABELS:
        return result
    if found is None:
        result.labels.clear()
        result.labels.update(wanted.labels)
        return result
    logger.warning(
        "%r has too many labels to record which options the code sets, so all its options are replaced",
        wanted.name,
    )
    return merged(wanted, None)


def merged_schedules(
    wanted: Iterable[api.Schedule], found: Iterable[api.Schedule], job: api.Job | None
) -> list[api.Schedule]:
    """Returns the declared schedules of `job`, followed by those that operators have added."""
    others = {one.name: one for one in found}
    declared = [merged(one, others.pop(one.name, None)) for one in wanted]
    if job is not None and is_set_by_code(job, "schedule"):
        others.pop("default", None)  # `apply_job` created it.
    return declared + [one for one in others.values() if _LABEL not in one.labels]


def kept_settings(wanted: api.Consumer, found: api.Consumer) -> list[str]:
    """Returns the settings of a consumer that the code does not set."""
    found = without_record(found)
    _clear_defaults(found)
    kept = set(_paths(found)) - set(_paths(wanted))
    return sorted(path for path in kept if path.partition(".")[0] in _CONSUMER_SETTINGS)


def is_set_by_code(definition: Definition, path: str) -> bool:
    return path in _recorded(definition)


def has_record(definition: Definition) -> bool:
    return _LABEL in definition.labels


def without_record(definition: Definition) -> Definition:
    result = deepcopy(definition)
    for key in itertools.takewhile(result.labels.__contains__, _keys()):
        del result.labels[key]
    return result


def _keys() -> Iterator[str]:
    yield _LABEL
    yield from (f"{_LABEL}-{number}" for number in itertools.count(2))


def _recorded(definition: Definition) -> list[str]:
    keys = itertools.takewhile(definition.labels.__contains__, _keys())
    return "".join(definition.labels[key] for key in keys).split(",")


def _paths(definition: Definition) -> Iterator[str]:
    for field, value in definition.ListFields():
        if isinstance(value, Mapping):
            yield from (f"{field.name}.{quote(key)}" for key in value)
        elif isinstance(value, _GROUPS) and value.ListFields():
            yield from (f"{field.name}.{inner.name}" for inner, _ in value.ListFields())
        else:
            yield field.name


def _clear(message: Any, path: str) -> None:
    """Ignores an unknown path, which a newer library may have recorded."""
    name, _, inner = path.partition(".")
    if name not in message.DESCRIPTOR.fields_by_name:
        return
    value = getattr(message, name)
    if not inner:
        message.ClearField(name)
    elif isinstance(value, MutableMapping):
        if unquote(inner) in value:
            del value[unquote(inner)]
    elif isinstance(value, _GROUPS):
        _clear(value, inner)
        if not value.ByteSize():
            message.ClearField(name)


def _clear_defaults(one: Definition) -> None:
    """Removes the defaults that the cluster fills in, so that they do not become explicit settings."""
    is_default: dict[str, object] = {}
    if isinstance(one, api.Job):
        is_default = {
            "queue": one.queue == "default",
            "priority": one.priority == 5,
            "retry.retries": one.retry.retries == (3 if one.handler else 0),
            "timeouts.attempt": one.handler and seconds(one.timeouts.attempt) == 300,
        }
    elif isinstance(one, api.Consumer):
        delay = seconds(one.backoff.delay)
        is_default = {
            "mode": one.mode == one.KEYED,
            "max_in_flight": one.max_in_flight == 1000,
            "max_deliveries": one.max_deliveries == (1 if one.job else 10),
            "acknowledge_timeout": seconds(one.acknowledge_timeout) == 30,
            "backoff.backoff": one.backoff.backoff == one.backoff.EXPONENTIAL,
            "backoff.delay": delay == 1,
            "backoff.max_delay": seconds(one.backoff.max_delay) == max(delay, 300),
        }
    for path in filter(is_default.get, is_default):
        _clear(one, path)

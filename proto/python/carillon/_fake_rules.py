"""What a node checks in a request, and how it finds a deduplication key, for the fake client."""

from __future__ import annotations

import hashlib
import json
from typing import Any

from google.protobuf.duration_pb2 import Duration
from grpc import StatusCode

from . import api
from ._errors import InvalidArgument
from ._values import seconds
from .api.tables import RANGES

_Rule = api.Deduplication
_WINDOWED = _Rule.THROTTLE, _Rule.DEBOUNCE


def _invalid(field: str, problem: str) -> InvalidArgument:
    return InvalidArgument(
        StatusCode.INVALID_ARGUMENT, f"{field}: {problem}", "FIELD_INVALID", field
    )


def check_ranges(message: Any, prefix: str) -> None:
    for path, (low, high) in RANGES[message.DESCRIPTOR.name].items():
        value, unit = message, ""
        for name in path.split("."):
            value = getattr(value, name)
        if isinstance(value, Duration):
            value, unit = seconds(value), " seconds"
        elif isinstance(value, str):
            value, unit = len(value.encode()), " bytes"
        elif not isinstance(value, int):
            value, unit = len(value), " entries"
        if value and not low <= value <= high:
            problem = f"{value}{unit} is out of range: must be between {low} and {high}"
            raise _invalid(prefix + path, problem)


def check_job(job: api.Job, prefix: str) -> None:
    check_ranges(job, prefix)
    _check_rule(job.deduplication, prefix)


def check_request(request: api.EnqueueRequest, job: api.Job, prefix: str) -> None:
    check_ranges(request, prefix)
    if request.HasField("delay") and request.HasField("not_before_time"):
        raise _invalid(prefix + "delay", "cannot be combined with not_before_time")
    own = request.deduplication
    _check_rule(rule_of(request, job), prefix)
    if (own.key or own.key_pointer) and request.dedup_key:
        field = "key" if own.key else "key_pointer"
        raise _invalid(f"{prefix}deduplication.{field}", "cannot be combined with dedup_key")
    for index, child in enumerate(request.children):
        check_ranges(child, f"{prefix}children[{index}].")


def _check_rule(rule: api.Deduplication, prefix: str) -> None:
    if (rule.conflict in _WINDOWED) != rule.HasField("window"):
        problem = "throttle and debounce require a window, and the other policies have none"
        raise _invalid(prefix + "deduplication.window", problem)
    if rule.key_pointer[:1] not in ("", "/"):
        raise _invalid(prefix + "deduplication.key_pointer", "use a JSON pointer, such as /host")
    if rule.key and rule.key_pointer:
        raise _invalid(prefix + "deduplication.key", "cannot be combined with key_pointer")


def rule_of(request: api.EnqueueRequest, job: api.Job) -> api.Deduplication:
    """Returns the request's rule, with the job's values for the fields that it omits."""
    own, inherited = request.deduplication, job.deduplication
    rule = _Rule(conflict=inherited.conflict)
    if not (own.key or own.key_pointer):
        rule.key, rule.key_pointer = inherited.key, inherited.key_pointer
    rule.MergeFrom(own)
    if rule.conflict in _WINDOWED and inherited.HasField("window") and not own.HasField("window"):
        rule.window.CopyFrom(inherited.window)
    return rule


def key_of(request: api.EnqueueRequest, job: api.Job) -> str:
    """Returns the deduplication key. It is empty if the payload lacks the key."""
    rule = rule_of(request, job)
    pointer = rule.key_pointer
    if request.dedup_key or rule.key or not rule.ByteSize():
        return request.dedup_key or rule.key
    if request.content_type not in ("", "application/json"):
        return "" if pointer else _payload_key(request.content_type.encode() + request.payload)
    value = json.loads(request.payload or "null")
    if not pointer:
        text = json.dumps(value, sort_keys=True)
        return "*" if text in ("null", "{}") else _payload_key(text.encode())
    for step in pointer.split("/")[1:]:
        if isinstance(value, list):
            value = {str(index): item for index, item in enumerate(value)}
        name = step.replace("~1", "/").replace("~0", "~")
        value = value.get(name) if isinstance(value, dict) else None
    return "" if value is None else value if isinstance(value, str) else json.dumps(value)


def _payload_key(content: bytes) -> str:
    return f"payload#{hashlib.sha256(content).hexdigest()[:32]}"


def disposition(conflict: int, new: api.EnqueueRequest, old: api.EnqueueRequest | None) -> str:
    """Decides about a duplicate. `old` is the request of the key's holder, or None if that has started."""
    if conflict not in (_Rule.REPLACE, _Rule.AFTER, _Rule.DEBOUNCE):
        return "KEPT"
    if old is None:
        return "KEPT" if conflict == _Rule.REPLACE else "AFTER"
    has_same_hosts = (old.placement.required, old.target) == (new.placement.required, new.target)
    if old.children or new.children or not has_same_hosts:
        return "AFTER"
    return "DEBOUNCED" if conflict == _Rule.DEBOUNCE else "REPLACED"

"""Finds the keys of a call by binding it to its function's signature, so that its spelling does not matter.

A job's pointers address the bound call, in which an ordinary parameter is both in `args` and in `kwargs`.
`/keys/a,b` combines several parameters, and `/keys/*` all of them, and `/keys/` none. The cluster only sees the
payload, so a request carries its keys. Where the API has no field for a key, the payload is rewritten.
"""

from __future__ import annotations

import hashlib
import inspect
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from inspect import Parameter
from typing import TYPE_CHECKING, Any

from django.utils.json import normalize_json

from .. import api
from .._values import decode, encode

if TYPE_CHECKING:
    from django.tasks import Task

COMBINED = "/keys/"
ALL_ARGUMENTS, NO_ARGUMENTS = f"{COMBINED}*", COMBINED
_MAX_KEY_BYTES = 256
_POSITIONAL = Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD
_KEYWORD = Parameter.POSITIONAL_OR_KEYWORD, Parameter.KEYWORD_ONLY
_VARIADIC = Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD
_REPLACING = api.Deduplication.REPLACE, api.Deduplication.AFTER, api.Deduplication.DEBOUNCE
_ANY_CALL = inspect.signature(lambda *args, **kwargs: None)


class Parameters:
    """The parameters that a task's callers fill."""

    def __init__(self, task: Task[..., Any]) -> None:
        outer = inspect.signature(task.func, follow_wrapped=False)
        passes_on = any(one.kind in _VARIADIC for one in outer.parameters.values())
        #: Whether they belong to a function inside a decorator, which may supply some of them.
        self.are_hidden = passes_on and hasattr(task.func, "__wrapped__")
        found = (inspect.signature(task.func) if self.are_hidden else outer).parameters
        self.signature = inspect.Signature(list(found.values())[task.takes_context :])
        self.positional, self.keyword = self._names(*_POSITIONAL), self._names(*_KEYWORD)

    def pointer(self, names: str | Sequence[str]) -> str:
        """Returns the pointer to the key that these parameters form. Raises `ValueError` for a wrong name."""
        if names == "*":
            return ALL_ARGUMENTS
        listed = [names] if isinstance(names, str) else sorted(set(names))
        for name in listed:
            if not self._has(name):
                raise ValueError(f"{name!r} is not one of the parameters {self}")
        if len(listed) != 1 or listed[0] in self._names(*_VARIADIC):
            return COMBINED + ",".join(listed) if listed else ""
        if listed[0] in self._names(Parameter.POSITIONAL_ONLY):
            return f"/args/{self.positional.index(listed[0])}"
        return f"/kwargs/{listed[0]}"

    def can_match(self, pointer: str) -> bool:
        part, name, *rest = _steps(pointer) + [""] * (2 - pointer.count("/"))
        if not pointer.startswith("/") or pointer == NO_ARGUMENTS:
            return pointer == NO_ARGUMENTS
        if part == "args" and _is_index(name):
            return int(name) < len(self.positional) or bool(self._names(Parameter.VAR_POSITIONAL))
        if part == "kwargs" and name:
            return name in self.keyword or bool(self._names(Parameter.VAR_KEYWORD))
        return part == "keys" and not rest and (name == "*" or all(map(self._has, name.split(","))))

    def may_shift(self, pointer: str) -> bool:
        """Returns whether an argument that a decorator supplies would move this key's parameter."""
        part, step, *_ = *_steps(pointer), "", ""
        names = [*self.positional, *self._names(Parameter.VAR_POSITIONAL)]
        is_named = part != "args" and any(name in names for name in step.split(","))
        return self.are_hidden and len(names) > 1 and is_named

    def are_ambiguous(self, args: Sequence[Any], kwargs: Mapping[str, Any]) -> bool:
        """Returns whether the call would also be valid if a decorator put an argument in front."""
        if not (self.are_hidden and args):
            return False
        try:
            self.signature.bind(None, *args, **kwargs)
        except TypeError:
            return False
        return True

    def __str__(self) -> str:
        return f"({', '.join(self.signature.parameters)})"

    def _has(self, name: str) -> bool:
        takes_any = bool(self._names(Parameter.VAR_KEYWORD))
        return name in self.signature.parameters or (takes_any and name.isidentifier())

    def _names(self, *kinds: object) -> list[str]:
        return [name for name, one in self.signature.parameters.items() if one.kind in kinds]


class Call:
    def __init__(
        self, task: Task[..., Any], payload: Mapping[str, Any], may_guess: bool = False
    ) -> None:
        """`payload` is decoded JSON. `may_guess` assumes that decorators supply no arguments."""
        self._parameters = Parameters(task)
        self.payload = dict(payload)
        args, kwargs = payload.get("args", []), payload.get("kwargs", {})
        try:
            bound = self._parameters.signature.bind(*args, **kwargs)
        except TypeError:  # A decorator changes the arguments, or the code has changed.
            bound = _ANY_CALL.bind(*args, **kwargs)
        if not may_guess and self._parameters.are_ambiguous(args, kwargs):
            bound = _ANY_CALL.bind(*args, **kwargs)
        self.is_bound = bound.signature is not _ANY_CALL
        self._view: dict[str, Any] = {"args": [], "kwargs": dict(kwargs)}
        self._named: dict[str, Any] = dict(kwargs)
        #: Without the arguments that equal their defaults, a new parameter does not change the key.
        self._distinct: dict[str, Any] = {}
        for name, parameter in bound.signature.parameters.items():
            default = _default(parameter)
            value = self._named[name] = bound.arguments.get(name, default[0] if default else None)
            if name in bound.arguments and _canonical([value]) != _canonical(default):
                self._distinct[name] = value
            if parameter.kind in _POSITIONAL:
                self._view["args"].append(value)
            if parameter.kind in _KEYWORD:
                self._view["kwargs"][name] = value
            if parameter.kind == Parameter.VAR_POSITIONAL:
                self._view["args"] += value or ()

    def key(self, pointer: str) -> str:
        """Returns "" if the call has no key there."""
        if pointer == NO_ARGUMENTS:
            return "*"
        if pointer == ALL_ARGUMENTS:
            return _short(_canonical(self._distinct))
        if pointer.startswith(COMBINED):
            names = pointer.removeprefix(COMBINED).split(",")
            # A partial key would make duplicates of unrelated calls.
            if not self.is_bound and not all(name in self._named for name in names):
                return ""
            return _short(_canonical([_key(self._named.get(name)) for name in names]))
        return _key(_at(self._view, pointer))

    def expose(self, pointer: str) -> bool:
        """Rewrites `payload` so that the cluster finds the key itself, and returns whether it does."""
        key = self.key(pointer)
        if _label(_at(self.payload, pointer)) != key:
            if pointer.startswith(COMBINED):
                own = {pointer.removeprefix(COMBINED): key}
                self.payload["keys"] = {**self.payload.get("keys", {}), **own}
            elif self.is_bound and not self._parameters.are_hidden:
                self._respell(pointer)
        return self.shows(pointer)

    def shows(self, pointer: str) -> bool:
        return _label(_at(self.payload, pointer)) == self.key(pointer)

    def _respell(self, pointer: str) -> None:
        names, parameters = self._parameters.positional, self._parameters.signature.parameters
        args, kwargs = list(self.payload.get("args", [])), dict(self.payload.get("kwargs", {}))

        def take(name: str) -> list[Any]:
            if name in kwargs and name in self._parameters.keyword:
                return [kwargs.pop(name)]
            # JSON would turn a default such as a tuple or an enum into another type.
            default = parameters[name].default
            is_plain = type(default) in (str, int, float, bool, type(None))
            return [default] if is_plain else []

        part, step, *_ = *_steps(pointer), "", ""
        if part == "args" and _is_index(step):
            for name in names[len(args) : int(step) + 1]:
                if not (value := take(name)):
                    return
                args += value
        elif part == "kwargs" and step in self._parameters.keyword:
            if step not in names[: len(args)]:
                kwargs.update([(step, value) for value in take(step)])
            elif len(args) <= len(names):
                start = names.index(step)
                kwargs.update(zip(names[start:], args[start:]))
                del args[start:]
        self.payload.update(args=args, kwargs=kwargs)


def pointers(job: api.Job) -> Iterator[tuple[str, str]]:
    """Yields each pointer that the job has, after the name of its key."""
    found = {
        "concurrency key": job.concurrency.key_pointer,
        "deduplication key": job.deduplication.key_pointer,
        "fairness key": job.fairness_pointer,
        "rate key": job.rate.key_pointer,
        **{f"label {one.key}": one.pointer for one in job.indexed_labels},
    }
    return ((name, pointer) for name, pointer in found.items() if pointer)


def shared_pointer(rule: api.Deduplication, task: Task[..., Any]) -> str:
    """Returns the pointer to the rule's key. The cluster's default would depend on a call's spelling."""
    if rule.key_pointer or rule.key or not rule.ByteSize():
        return rule.key_pointer
    return ALL_ARGUMENTS if Parameters(task).signature.parameters else NO_ARGUMENTS


def replaces(job: api.Job | None) -> bool:
    """Returns whether a task of this job may replace the payload of a waiting one."""
    return job is not None and job.deduplication.conflict in _REPLACING


def set_keys(request: api.EnqueueRequest, job: api.Job, task: Task[..., Any]) -> None:
    """Gives the request the keys that the job asks for, in place of those that it has."""
    if not (request.dedup_key or request.concurrency_key or request.fairness_key):
        if not any(pointers(job)) and not job.deduplication.ByteSize():
            return
    payload = decode(request.payload, "")
    call, shared = Call(task, payload, may_guess=True), shared_pointer(job.deduplication, task)
    if not call.is_bound and any([request.dedup_key, request.concurrency_key]):
        return  # The version of the code that has enqueued the task knew its signature.
    # A wrong guess only delays a call if it concerns a limit, but here it would drop the call.
    request.dedup_key = Call(task, payload).key(shared) if shared else job.deduplication.key
    for field, pointer in (
        ("concurrency_key", job.concurrency.key_pointer),
        ("fairness_key", job.fairness_pointer),
    ):
        # A replacement keeps a key that came with the request, but reads one in the payload again.
        may_change = replaces(job) and pointer != shared and COMBINED not in pointer + shared
        is_sent = pointer not in ("", "/args", "/kwargs") and not (
            may_change and call.expose(pointer)
        )
        setattr(request, field, call.key(pointer) if is_sent else "")
    for label in job.indexed_labels:
        if label.pointer and (value := _label(_at(call._view, label.pointer))):
            request.labels[label.key] = value
    if job.rate.key_pointer:
        call.expose(job.rate.key_pointer)
    if call.payload != payload:
        request.payload = encode(call.payload, "the payload")


def set_start(request: api.EnqueueRequest, job: api.Job) -> None:
    """Keeps a delayed request from getting the start time of a duplicate."""
    rule = job.deduplication
    if rule.conflict in (rule.REPLACE, rule.AFTER):
        bring_start(request)
    elif rule.conflict not in (rule.DEBOUNCE, rule.REFUSE):
        if key := request.dedup_key:
            request.dedup_key = _short(f"{key}@{request.not_before_time.ToJsonString()}")


def bring_start(request: api.EnqueueRequest) -> None:
    """Only DEBOUNCE replaces the start time together with the payload."""
    request.deduplication.conflict = api.Deduplication.DEBOUNCE
    request.deduplication.window.FromMilliseconds(1)


def _default(parameter: Parameter) -> list[Any]:
    """Returns the default as JSON has it, in a list that is empty if there is no such value."""
    try:
        return list(json.loads(json.dumps([normalize_json(parameter.default)], allow_nan=False)))
    except (TypeError, ValueError):
        return []


def _steps(pointer: str) -> list[str]:
    return [step.replace("~1", "/").replace("~0", "~") for step in pointer.split("/")[1:]]


def _is_index(step: str) -> bool:
    return bool(re.fullmatch("0|[1-9][0-9]*", step))


def _at(value: Any, pointer: str) -> Any:
    for step in _steps(pointer):
        if isinstance(value, dict):
            value = value.get(step)
        elif isinstance(value, (list, tuple)) and _is_index(step) and int(step) < len(value):
            value = value[int(step)]
        else:
            return None
    return value


def _label(value: Any) -> str:
    """Returns the key that the cluster reads from a value. Only a short string or a scalar has one."""
    if not isinstance(value, (str, int, float)):
        return ""
    text = value if isinstance(value, str) else json.dumps(value)
    return text if _short(text) == text else ""


def _key(value: Any) -> str:
    return "" if value in (None, "") else _label(value) or _digest(_canonical(value))


def _canonical(value: Any) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def _short(text: str) -> str:
    return text if len(text.encode()) <= _MAX_KEY_BYTES and "\0" not in text else _digest(text)


def _digest(text: str) -> str:
    return f"#{hashlib.sha256(text.encode()).hexdigest()}"

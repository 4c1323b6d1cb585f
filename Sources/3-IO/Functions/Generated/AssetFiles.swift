// Made by tools/generate from Sources/3-IO/Functions/Assets; do not edit.
// swift-format-ignore-file

/// As strings, which compile in a fraction of the time that arrays of bytes take.
enum AssetFiles {
  static let all: [(name: String, text: String)] = [
("bytecode.py", ###"""
"""Compiles the launcher's modules without touching any file, so that no job can interfere.

python3 -c THIS_FILE NAME SOURCE [NAME SOURCE ...]

For each module, it prints a line with the name of its file in `__pycache__` and the contents in hex.
"""

import importlib.util
import marshal
import sys

# The header of a file that Python does not compare with its source (PEP 552). The worker checks both.
HEADER = importlib.util.MAGIC_NUMBER + b"\1" + bytes(11)

for name, source in zip(sys.argv[1::2], sys.argv[2::2]):
    code = marshal.dumps(compile(source, name, "exec"))
    print(f"{name[:-3]}.{sys.implementation.cache_tag}.pyc", (HEADER + code).hex())

"""###),
("carillon-handler.d.ts", ###"""
// The types of Carillon's handler functions:
//
//   import type { Context } from "carillon-handler";
//   export default async function (context: Context<{ host: string }>) { … }
declare module "carillon-handler" {
  /** The event that started a listener. */
  export interface Event<Payload = any> {
    name: string;
    id: string;
    offset: number;
    time: Date;
    source: string;
    /** The event's key, or empty if it has none. */
    key: string;
    /** The number of events that this one represents. Above 1 only if the listener coalesces events. */
    count: number;
    /** Whether the event is being delivered again by a replay. */
    replayed: boolean;
    headers: Record<string, string>;
    payload: Payload;
  }

  /** The outcome of a child execution, of a needed step, or of such a step for one host or item. */
  export interface Child {
    execution: string;
    job: string;
    /** The step's name. Empty for a child execution. */
    step: string;
    /** The host that the step ran for. Empty unless the step ran on many hosts. */
    host: string;
    /** The position of the item in the list of `forEach`, counting from 1. Otherwise 0. */
    itemNumber: number;
    state: "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | "EXPIRED";
    error: string;
    /** The exit code if the execution failed with one. Otherwise 0. */
    exitCode: number;
    /** The parsed result: `null` if there is no result, or a `Buffer` if it is not JSON. */
    result: any;
  }

  /** Formats its arguments like `console.log`, and writes one line to the attempt's log. */
  export type Printer = (...values: unknown[]) => void;

  export interface Context<Payload = any, Config = any> {
    /**
     * The parsed payload: `{}` if there is none, or a `Buffer` if it is not JSON. For a listener, this
     * is the event's payload.
     */
    payload: Payload;
    /** The job's config, or `{}` if there is none. */
    config: Config;
    /** The event that started a listener. Undefined for other jobs. */
    event: Event<Payload> | undefined;
    execution: string;
    job: string;
    /** The parent execution's ID if this is a step, a per-host run or a child. */
    parent: string | null;
    /** The ID of the top-level execution, if this one belongs to a flow. */
    run: string | null;
    /** The directory that the parts of the run share, if the job has a workspace. */
    workspace: string | null;
    step: string | null;
    /** The host that this execution runs for in a run on many hosts, and otherwise the worker's host. */
    host: string;
    /** The item of a step with `forEach`. Undefined for other executions. */
    item: any;
    /** In a cleanup step, the outcome of its flow so far. */
    outcome: "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | null;
    /** The outcomes of the steps that this execution needs, followed by those of its children. */
    children: Child[];
    /**
     * The result of each needed step, by name. A step that ran on many hosts has an object with a result
     * for each host, and a step with `forEach` has a list.
     */
    results: Record<string, any>;
    /** The attempt number, starting at 1. */
    attempt: number;
    maxAttempts: number;
    /** Whether no retry is left. Unlike `attempt`, this ignores snoozes and interruptions. */
    isLastAttempt: boolean;
    /** The error of the previous attempt, or empty if there is none. */
    lastError: string;
    /** The principal that started the run, or null if no person or token did. */
    startedBy: string | null;
    /** That principal's email address or name. */
    startedByName: string | null;
    /** The W3C trace context, or empty if there is none. */
    traceparent: string;
    /** The fencing token of this attempt, a 64-bit number in decimal. */
    token: string;
    /** The scheduled time or, without a schedule, the time at which the execution was requested. */
    due: Date;
    /** The date of `due` in the schedule's time zone, such as `2027-03-01`. */
    dueDate: string;
    /** The time at which the attempt times out. */
    deadline: Date;
    /** Aborted on cancellation, timeout or drain. The process is killed after the grace period. */
    signal: AbortSignal;
    /** `log` and `log.info` write to standard output, the others to standard error. */
    log: Printer & { info: Printer; warn: Printer; error: Printer };
    /** Returns the value of one of the job's secrets. Throws for any other name. */
    secret(name: string): string;
    secretBytes(name: string): Uint8Array;
    /** Reports the attempt's progress. `percent` is a number from 0 to 100. */
    progress(percent: number, message?: string): void;
    /** Publishes an event when the attempt completes. A failed attempt publishes no events. */
    emit(name: string, payload?: unknown, options?: { key?: string; notBefore?: Date }): void;
    /** If this attempt fails, delays the next attempt by at least `seconds`. */
    retryAfter(seconds: number | string): void;
    /** If this attempt fails, prevents any further attempt. */
    noRetry(): void;
    /** Runs the execution again after `seconds`, or a duration such as "10m". This does not count toward the retry limit. */
    snooze(seconds: number | string): void;
    /** Like `snooze`, but also prevents other executions in `scope` (default: key) from starting meanwhile. */
    hold(seconds: number | string, options?: { scope?: "key" | "job" | "queue" | "pool"; name?: string }): void;
  }

  /** The return value is the execution's result and must be JSON serializable. Throwing fails the attempt. */
  export type Handler<Payload = any, Config = any> = (context: Context<Payload, Config>) => unknown;
}

"""###),
("carillon_handler.py", ###"""
"""The argument of Carillon's handler functions.

    from carillon_handler import Context

    def run(context: Context) -> dict: ...

The worker provides its own copy of this file at run time. A copy in a module's directory is only for
editors, type checkers and unit tests.
"""

from __future__ import annotations

import _thread
import os
import sys

__all__ = ["Child", "Context", "Event", "register_type"]

# Every function's process imports this file, so other modules are imported only when they are needed.
TYPE_CHECKING = False
if TYPE_CHECKING:
    import threading
    from dataclasses import dataclass, field
    from datetime import datetime, timedelta
    from functools import cached_property
    from typing import Any, Callable, Generic, TypeVar, Union
    from uuid import UUID

    import typing_extensions

    Payload = typing_extensions.TypeVar("Payload", default=Any)
    Config = typing_extensions.TypeVar("Config", default=Any)
    T = TypeVar("T")
    Seconds = Union[float, timedelta, str]
else:
    # These stand in for the imports above. `_finish_dataclasses` applies the real ones.
    Payload = Config = None
    field = dict

    def dataclass(frozen):
        return lambda cls: cls

    class Generic:
        def __class_getitem__(cls, types):
            if cls is Generic:
                return cls
            import typing

            types = types if isinstance(types, tuple) else (types, typing.Any)
            return typing._GenericAlias(cls, typing.Tuple[types].__args__)

    class cached_property:
        def __init__(self, compute):
            self.compute, self.__doc__ = compute, compute.__doc__

        def __get__(self, instance, owner=None):
            if instance is None:
                return self
            return vars(instance).setdefault(self.compute.__name__, self.compute(instance))

    def __getattr__(name):
        if name not in _outlines:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        _finish_dataclasses()
        return globals()[name]


_IS_IN_WORKER = "CARILLON_EVENTS_FD" in os.environ
_reporting = _thread.allocate_lock()
# The encoders from `register_type`, for a copy of this file outside a worker.
_encoders: dict[type, Callable[[Any], Any]] = {}


@dataclass(frozen=True)
class Event(Generic[Payload]):
    """The event that started a listener."""

    name: str
    id: str
    offset: int
    time: datetime
    source: str
    key: str
    payload: Payload
    #: The number of events that this one represents. Above 1 only if the listener coalesces events.
    count: int = 1
    #: Whether the event is being delivered again by a replay.
    replayed: bool = False
    headers: dict[str, str] = field(default_factory=dict, hash=False)


@dataclass(frozen=True)
class Child:
    """The outcome of a child execution, of a needed step, or of such a step for one host or item."""

    execution: str
    job: str
    #: The step's name. Empty for a child execution.
    step: str
    #: The host that the step ran for. Empty unless the step ran on many hosts.
    host: str
    #: COMPLETED, FAILED, TIMEOUT, CANCELLED or EXPIRED.
    state: str
    error: str
    #: The parsed result: None if there is no result, or bytes if it is not JSON.
    result: Any
    #: The position of the item in the list of `forEach`, counting from 1. Otherwise 0.
    item_number: int = 0
    #: The exit code if the execution failed with one. Otherwise 0.
    exit_code: int = 0


_outlines = {name: globals().pop(name) for name in ("Event", "Child")}


class Context(Generic[Payload, Config]):
    """Provides a handler's input, and the methods with which it reports to the cluster.

    If the function's parameter is annotated as `Context[Payload]` or `Context[Payload, Config]`, the
    JSON is converted to those types. A unit test can create `Context(payload, config)`.
    """

    def __init__(self, payload: Any = None, config: Any = None) -> None:
        env = os.environ if "CARILLON_PAYLOAD" in os.environ else _test_variables()
        #: The parsed payload: `{}` if there is none, or bytes if it is not JSON. For a listener, this
        #: is the event's payload.
        self.payload: Payload = _payload(env["CARILLON_PAYLOAD"]) if payload is None else payload
        self._event = _event(self.payload)
        if self._event:
            self.payload = self._event["payload"]
        #: The job's config, or `{}` if there is none.
        self.config: Config = config or _loads(_read(env["CARILLON_CONFIG"]) or b"{}")
        self.execution = env["CARILLON_EXECUTION"]
        self.job = env["CARILLON_JOB"]
        #: The parent execution's ID if this is a step, a per-host run or a child. Otherwise None.
        self.parent = env.get("CARILLON_PARENT")
        self.run = env.get("CARILLON_RUN")
        #: The principal that started the run, and its address or name. None if no caller started it.
        self.started_by = env.get("CARILLON_STARTED_BY")
        self.started_by_name = env.get("CARILLON_STARTED_BY_NAME")
        self.workspace = env.get("CARILLON_WORKSPACE")
        self.step = env.get("CARILLON_STEP")
        #: The host that this execution runs for in a run on many hosts, and otherwise the worker's host.
        self.host = env["CARILLON_HOST"]
        #: The item of a step with `forEach`. None for other executions.
        self.item: Any = _loads(os.environb.get(b"CARILLON_ITEM_JSON", b"null"))
        #: In a cleanup step, the outcome of its flow so far, such as FAILED. Otherwise None.
        self.outcome = env.get("CARILLON_OUTCOME")
        self._children = _children()
        #: The result of each needed step, by name. A step that ran on many hosts has a dict with a
        #: result for each host, and a step with `forEach` has a list.
        self.results = _results(self._children)
        #: The attempt number, starting at 1.
        self.attempt = int(env["CARILLON_ATTEMPT"])
        self.max_attempts = int(env["CARILLON_MAX_ATTEMPTS"])
        #: Whether no retry is left. Unlike `attempt`, this ignores snoozes and interruptions.
        self.is_last_attempt = env.get("CARILLON_IS_LAST_ATTEMPT") == "1"
        #: The error of the previous attempt, or "" if there is none.
        self.last_error = env.get("CARILLON_LAST_ERROR", "")
        #: The W3C trace context, or "" if there is none.
        self.traceparent = env.get("TRACEPARENT", "")
        #: The fencing token of this attempt.
        self.token = int(env["CARILLON_TOKEN"])
        self._due, self._deadline = env["CARILLON_DUE"], env["CARILLON_DEADLINE"]
        self._is_stopped = False

    @cached_property
    def event(self) -> Event[Payload] | None:
        """The event that started a listener. None for other jobs."""
        if not self._event:
            return None
        _finish_dataclasses()
        members: dict[str, Any] = {**self._event, "time": _time(self._event["time"])}
        return Event(**members)

    @cached_property
    def children(self) -> list[Child]:
        """The outcomes of the steps that this execution needs, followed by those of its children."""
        _finish_dataclasses()
        return [Child(**item) for item in self._children]

    @cached_property
    def due(self) -> datetime:
        """The scheduled time with its schedule's UTC offset, or else the time of the request."""
        return _time(self._due)

    @cached_property
    def deadline(self) -> datetime:
        """The time at which the attempt times out."""
        return _time(self._deadline)

    @cached_property
    def signal(self) -> threading.Event:
        """Set on cancellation, timeout or drain. The process is killed after the grace period."""
        import threading

        # The event is stored before the check, so that the handler of SIGTERM cannot miss it.
        event: threading.Event = vars(self).setdefault("signal", threading.Event())
        if self._is_stopped:
            event.set()
        return event

    def log(self, *values: object) -> None:
        """Writes one line to the attempt's log, like `print`."""
        print(*values, flush=True)

    def secret(self, name: str) -> str:
        """Returns the value of one of the job's secrets. Raises `LookupError` for any other name."""
        return self.secret_bytes(name).decode()

    def secret_bytes(self, name: str) -> bytes:
        if name not in os.environ.get("CARILLON_SECRET_NAMES", "").split():
            raise LookupError(f'the job has no secret {name!r}: add it to the job\'s "secrets"')
        return _read(os.path.join(os.environ["CARILLON_SECRETS"], name))

    def progress(self, percent: float, message: str = "") -> None:
        """Reports the attempt's progress. `percent` is a number from 0 to 100."""
        if not 0 <= percent <= 100:
            raise ValueError(f"progress must be a number from 0 to 100, not {percent!r}")
        _report({"progress": percent, "message": str(message)})

    def emit(
        self,
        name: str,
        payload: Any = None,
        *,
        key: str | int | UUID = "",
        not_before: datetime | None = None,
    ) -> None:
        """Publishes an event when the attempt completes. A failed attempt publishes no events."""
        if not _is_event_name(name):
            raise ValueError(
                f"invalid event name {name!r}: use letters, digits, '_' and '-', separated by dots or colons"
            )
        line = {"name": name, "key": str(key)}
        if not_before is not None:
            from datetime import datetime, timezone

            if not isinstance(not_before, datetime):
                raise TypeError(f"not_before must be a datetime, not {not_before!r}")
            line["not_before"] = not_before.astimezone(timezone.utc).isoformat()
        try:
            _report(line if payload is None else {**line, "payload": payload})
        except (TypeError, ValueError) as error:
            raise TypeError(f"the payload of {name} is not JSON serializable: {error}") from None

    def retry_after(self, seconds: Seconds) -> None:
        """If this attempt fails, delays the next attempt by at least `seconds`."""
        _report({"retry_after": seconds})

    def no_retry(self) -> None:
        """If this attempt fails, prevents any further attempt."""
        _report({"final": True})

    def snooze(self, seconds: Seconds) -> None:
        """Runs the execution again after `seconds`. This does not count toward the retry limit."""
        _report({"snooze": seconds})

    def hold(self, seconds: Seconds, scope: str = "key", name: str = "") -> None:
        """Like `snooze`, but also prevents other executions in `scope` from starting meanwhile.

        `scope` is "key", "job", "queue" or "pool".
        """
        _report({"hold": {"scope": scope, "name": str(name), "seconds": seconds, "snooze": True}})

    def _convert(self, payload: type[Payload], config: type[Config]) -> None:
        self.payload = _converter().convert(self.payload, payload, "payload")
        self.config = _converter().convert(self.config, config, "config")
        if self._event:
            self._event["payload"] = self.payload


def register_type(
    cls: type[T], encode: Callable[[T], Any], decode: Callable[[Any], T] | None = None
) -> None:
    """Allows instances of `cls` in payloads and results.

    `encode` returns a JSON value for an instance. `decode` does the reverse where an annotation names `cls`.
    """
    _encoders[cls] = encode
    if converter := _converter():
        converter.register_type(cls, encode, decode)


def _finish_dataclasses() -> None:
    """Defines `Event` and `Child` from their outlines."""
    names = globals()
    if "Child" in names:
        return
    import dataclasses
    import datetime
    import types
    import typing

    generic: Any = typing.Generic
    names.update(Any=typing.Any, datetime=datetime.datetime, Payload=typing.TypeVar("Payload"))
    for name, bases in ("Event", (generic[names["Payload"]],)), ("Child", ()):
        outline, cls = _outlines[name], types.new_class(name, bases)
        for key in ("__module__", "__doc__", "__annotations__"):
            setattr(cls, key, getattr(outline, key))
        for key in outline.__annotations__.keys() & vars(outline).keys():
            value = getattr(outline, key)
            setattr(cls, key, dataclasses.field(**value) if isinstance(value, dict) else value)
        names.setdefault(name, dataclasses.dataclass(frozen=True)(cls))


def _is_event_name(name: object) -> bool:
    if not isinstance(name, str) or not name.isascii():
        return False
    return all(part.isalnum() for part in name.translate(str.maketrans("_-:", "aa.")).split("."))


def _converter() -> Any:
    """Returns the worker's JSON converter, or None for a copy of this file outside a worker."""
    try:
        return __import__("carillon_json")
    except ModuleNotFoundError:
        return None


class _ScannerOptions:
    strict, object_hook, object_pairs_hook = True, None, None
    parse_int, parse_float, parse_constant = int, float, float


def _loads(data: bytes) -> Any:
    """Calls the C code behind `json`, whose own import is slow. `json` handles whatever fails there."""
    try:
        text = data.strip(b" \t\r\n").decode()
        value, end = __import__("_json").make_scanner(_ScannerOptions)(text, 0)
        if end == len(text):
            return value
    except Exception:
        pass
    import json

    return json.loads(data)


def _dumps(value: Any) -> bytes:
    """Like `_loads`, tries the C code first."""
    try:
        if not _encoders:
            core = __import__("_json")
            options: Any = {}, None, core.encode_basestring, None, ":", ",", False, False, False
            return "".join(core.make_encoder(*options)(value, 0)).encode()
    except Exception:
        pass
    if converter := _converter():
        return bytes(converter.dumps(value))
    import json

    return json.dumps(value, allow_nan=False, default=_plain).encode()


def _plain(value: Any) -> Any:
    """Replaces the worker's converter in a copy of this file."""
    import dataclasses
    import datetime
    import decimal
    import enum
    import uuid
    from collections.abc import Mapping

    encoders: list[tuple[Any, Callable[[Any], Any]]] = [
        *_encoders.items(),
        (enum.Enum, lambda member: member.value),
        (Mapping, dict),
        ((datetime.date, datetime.time), lambda time: time.isoformat()),
        (datetime.timedelta, datetime.timedelta.total_seconds),
        ((decimal.Decimal, uuid.UUID), str),
    ]
    for cls, encode in encoders:
        if isinstance(value, cls):
            return encode(value)
    if hasattr(type(value), "model_dump"):
        return value.model_dump(mode="json", by_alias=True)
    if dataclasses.is_dataclass(type(value)):
        return {one.name: getattr(value, one.name) for one in dataclasses.fields(value)}
    raise TypeError(
        f"Object of type {type(value).__name__} is not supported: convert it, or call register_type"
    )


def _read(path: str) -> bytes:
    with open(path, "rb", buffering=0) as file:
        return file.read()


def _test_variables() -> dict[str, str]:
    from time import gmtime, strftime, time

    due, deadline = (strftime("%Y-%m-%dT%H:%M:%SZ", gmtime(time() + later)) for later in (0, 300))
    values = {"PAYLOAD": os.devnull, "CONFIG": os.devnull, "DUE": due, "DEADLINE": deadline}
    values.update(dict.fromkeys(["EXECUTION", "JOB", "HOST"], "test"))
    values.update(dict.fromkeys(["ATTEMPT", "MAX_ATTEMPTS", "IS_LAST_ATTEMPT", "TOKEN"], "1"))
    return {f"CARILLON_{name}": value for name, value in values.items()}


def _payload(path: str) -> Any:
    data = _read(path)
    is_json = os.environ.get("CARILLON_CONTENT_TYPE", "application/json") == "application/json"
    return _loads(data or b"{}") if is_json else data


def _write(descriptor: int, data: bytes) -> None:
    with _reporting, open(descriptor, "wb", closefd=False) as file:
        file.write(data)


def _report(line: dict[str, Any]) -> None:
    data = _dumps(line) + b"\n"
    # In a unit test, descriptor 4 may be closed, or be a file that Python opened for another purpose.
    if _IS_IN_WORKER or _was_passed(4):
        _write(4, data)
    else:
        sys.stderr.write(data.decode())


def _was_passed(descriptor: int) -> bool:
    try:
        return os.get_inheritable(descriptor)
    except OSError:
        return False


def _time(text: str) -> datetime:
    from datetime import datetime

    text = text.replace("Z", "+00:00")
    seconds, _, fraction = text[:-6].partition(".")
    return datetime.fromisoformat(f"{seconds}.{fraction:0<6.6}{text[-6:]}")


def _base64(text: str) -> bytes:
    import binascii

    return binascii.a2b_base64(text)


def _children() -> list[dict[str, Any]]:
    path = os.environ.get("CARILLON_CHILDREN")
    items: list[dict[str, Any]] = _loads(_read(path)) if path else []
    for item in items:
        if "result_base64" in item:
            item["result"] = _base64(item.pop("result_base64"))
    return items


def _results(children: list[dict[str, Any]]) -> dict[str, Any]:
    steps: dict[str, dict[str, list[dict[str, Any]]]] = {}
    for child in children:
        if child["step"]:
            steps.setdefault(child["step"], {}).setdefault(child["host"], []).append(child)
    return {
        step: {host: _result(entries) for host, entries in hosts.items() if host}
        or _result(hosts[""])
        for step, hosts in steps.items()
    }


def _result(entries: list[dict[str, Any]]) -> Any:
    """Returns the result of one step on one host, which is a list if the step ran for several items."""
    items = {entry.get("item_number", 0): entry["result"] for entry in entries}
    return [items.get(number + 1) for number in range(max(items))] or entries[0]["result"]


def _event(payload: Any) -> dict[str, Any] | None:
    # The execution records its event, but a requeue may have replaced the payload.
    if not os.environ.get("CARILLON_EVENT"):
        return None
    if os.environ.get("CARILLON_ORIGIN") not in ("EVENT", "REQUEUE"):
        return None
    keys = {"event", "id", "offset", "time", "source"}
    if not isinstance(payload, dict) or not keys <= payload.keys():
        return None
    inner = payload.get("payload")
    if "payload_base64" in payload:
        inner = _base64(payload["payload_base64"])
    optional = {"key", "count", "replayed", "headers"}
    members = {key: payload[key] for key in (keys | optional) & payload.keys()}
    name = members.pop("event")
    return {"key": "", **members, "name": name, "payload": {} if inner is None else inner}

"""###),
("carillon_json.py", ###"""
"""Converts between Python objects and JSON.

The functions of modules use this file too, as `carillon_json`. It must therefore run on Python 3.8,
import nothing from the library, and load quickly.
"""

from __future__ import annotations

import dataclasses
import enum
import inspect
import json
import re
import typing
from collections import abc
from datetime import date, time, timedelta
from typing import Any, TypeVar

T = TypeVar("T")

_registered: dict[type, tuple[abc.Callable[[Any], Any], abc.Callable[[Any], Any] | None]] = {}
# What pydantic writes instead of a secret.
_STARS = "*" * 10
_ENCODER = json.JSONEncoder(allow_nan=False, ensure_ascii=False, separators=(",", ":"))
_LENIENT_ENCODER = json.JSONEncoder(ensure_ascii=False, separators=(",", ":"))
#: The cluster rejects JSON whose arrays and objects are nested more deeply.
_MAX_DEPTH = 64


def register_type(
    cls: type[T], encode: abc.Callable[[T], Any], decode: abc.Callable[[Any], T] | None = None
) -> None:
    """Allows instances of `cls` in payloads and results.

    `encode` returns a JSON value for an instance. `decode` does the reverse where an annotation names `cls`.
    """
    _registered[cls] = encode, decode


def dumps(value: Any) -> bytes:
    return _text(value, _ENCODER).encode()


def dumps_result(value: Any) -> bytes:
    """Returns a handler's result, or raises an exception that names the part that cannot be stored."""
    if value is None:
        return b""
    text = _text(value, _LENIENT_ENCODER)
    is_suspect = "NaN" in text or "Infinity" in text
    if is_suspect or text.count("[") + text.count("{") > _MAX_DEPTH:
        if problem := _unstorable(json.loads(text), 1):
            raise ValueError(f"{problem[0] or 'it'} is {problem[1]}")
    try:
        return text.encode()
    except UnicodeEncodeError:  # A lone surrogate becomes U+FFFD.
        return text.encode("utf-16", "surrogatepass").decode("utf-16", "replace").encode()


def _unstorable(value: Any, depth: int) -> tuple[str, str] | None:
    """Returns the path and the kind of the first part of parsed JSON that the cluster would reject."""
    if isinstance(value, float) and value - value != 0:
        return "", json.dumps(value)
    if not isinstance(value, (list, dict)):
        return None
    if depth > _MAX_DEPTH:
        return "", f"nested more than {_MAX_DEPTH} levels deep"
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        if problem := _unstorable(item, depth + 1):
            return f"/{key}{problem[0]}", problem[1]
    return None


def _text(value: Any, encoder: json.JSONEncoder) -> str:
    try:
        # The standard encoder would not ask about a registered subclass of a JSON type.
        if not _registered:
            return encoder.encode(value)
    except TypeError:
        pass
    return encoder.encode(_plain(value))


def _plain(value: Any) -> Any:
    for cls in type(value).__mro__:
        if cls in _registered:
            return _plain(_registered[cls][0](value))
    if isinstance(value, enum.Enum):
        return _plain(value.value)
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, abc.Mapping):
        return {_plain(key): _plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_plain(item) for item in value]
    if isinstance(value, (date, time)):
        return value.isoformat()
    if isinstance(value, timedelta):
        return value.total_seconds()
    if _is_written_as_text(type(value)):
        return str(value)
    if hasattr(type(value), "model_dump"):
        return _plain_model(value)
    if dataclasses.is_dataclass(type(value)):
        return {one.name: _plain(getattr(value, one.name)) for one in dataclasses.fields(value)}
    raise TypeError(
        f"Object of type {type(value).__name__} is not supported: convert it, or call register_type"
    )


def _plain_model(model: Any) -> Any:
    plain = model.model_dump(mode="json", by_alias=True)
    if _STARS in str(plain):
        written = dict(_parts(plain))
        for path, part in _parts(model):
            if hasattr(part, "get_secret_value") and written.get(path) == _STARS:
                raise TypeError(
                    f"{type(model).__name__}{path} would arrive as {_STARS}: "
                    "use a secret of the job, or give the field a serializer"
                )
    return plain


def _parts(value: Any, path: str = "") -> abc.Iterator[tuple[str, Any]]:
    """Yields a value and everything in it, each with the path that it has in JSON."""
    yield path, value
    if type(value) in _registered:
        value = _plain(value)
    elif hasattr(type(value), "model_dump"):
        value = value.model_dump(by_alias=True)
    elif dataclasses.is_dataclass(type(value)):
        value = {one.name: getattr(value, one.name, None) for one in dataclasses.fields(value)}
    if isinstance(value, (list, tuple, set, frozenset)):
        value = dict(enumerate(value))
    if isinstance(value, abc.Mapping):
        for key, item in value.items():
            yield from _parts(item, f"{path}.{getattr(key, 'value', key)}")


def _is_written_as_text(cls: type) -> bool:
    """Compares names, because importing these classes would slow down the start of every function."""
    names = {f"{base.__module__}.{base.__name__}" for base in cls.__mro__}
    return bool(names & {"decimal.Decimal", "uuid.UUID"})


class _Mismatch(ValueError):
    """An error whose message already has the path of the value."""


def convert(value: Any, cls: type[T], name: str = "value") -> T:
    """Converts parsed JSON to `cls`. Raises a `ValueError` that begins with `name` if it does not fit."""
    try:
        return typing.cast(T, _typed(value, cls, name))
    except _Mismatch:
        raise
    except (TypeError, ValueError, ArithmeticError, LookupError) as error:
        kind = getattr(cls, "__name__", cls)
        raise _Mismatch(f"{name} is not a valid {kind}: {_problem(error)}") from None


def _problem(error: Any) -> str:
    """Shortens an error of pydantic, which has three lines for each member, to a single line."""
    if not hasattr(error, "error_count"):
        return str(error)
    problems = [(".".join(map(str, one["loc"])), one["msg"]) for one in error.errors()]
    return "; ".join(f"{path}: {message}" if path else message for path, message in problems)


def _typed(value: Any, hint: Any, path: str) -> Any:
    cls: Any = typing.get_origin(hint) or hint
    arguments = typing.get_args(hint)
    if hint in (Any, object) or isinstance(hint, TypeVar):
        return value
    if hasattr(hint, "__metadata__"):  # Annotated
        return convert(value, arguments[0], path)
    if cls is typing.Union or getattr(cls, "__name__", "") == "UnionType":
        return _alternative(value, arguments, path)
    if cls is typing.Literal:
        if value not in arguments:
            raise ValueError(f"use one of {', '.join(map(repr, arguments))}")
        return value
    if not isinstance(cls, type):  # A NewType, or an alias from a `type` statement
        meaning: Any = getattr(cls, "__supertype__", getattr(cls, "__value__", Any))
        return convert(value, meaning, path)
    return _instance(value, cls, arguments, path)


def _alternative(value: Any, hints: tuple[Any, ...], path: str) -> Any:
    if type(value) in hints:
        return value
    fits, problems = [], []
    for hint in hints:
        try:
            if hint is not type(None):
                fits.append(convert(value, hint, path))
        except _Mismatch as error:
            problems.append(str(error))
        except Exception:  # A class may reject a value in any way, such as with `assert`.
            if not fits:
                raise
    if fits:
        return fits[0] if len(fits) == 1 else _best_fit(value, fits, path)
    if path in ("payload", "config") and value == {} and type(None) in hints:
        return None  # A handler receives a missing payload or config as `{}`.
    raise _Mismatch("; ".join(problems))


def _best_fit(value: Any, fits: list[Any], path: str) -> Any:
    """Returns the conversion that drops the fewest members, and then adds the fewest.

    The order of the union decides a tie, unless its first fit would drop members that others keep.
    """
    if not isinstance(value, (dict, list)):
        return min(fits, key=lambda fit: _plain(fit) != value)
    sent, parts = dict(_parts(value)).keys(), [dict(_parts(fit)) for fit in fits]
    changes = [(len(sent - one.keys()), len(one.keys() - sent)) for one in parts]
    best, *others = (one for one, change in zip(parts, changes) if change == min(changes))
    if changes[0][0] == min(changes)[0]:
        return best[""]
    for other in others:
        for key, part in best.items():
            first, second = type(part), type(other.get(key))
            if first is not second and _is_record(first) and _is_record(second):
                raise _Mismatch(
                    f"{path}{key} fits both {first.__name__} and {second.__name__}: "
                    "add a member with a Literal type that tells them apart"
                )
    return best[""]


def _is_record(cls: type) -> bool:
    return dataclasses.is_dataclass(cls) or hasattr(cls, "model_dump")


def _instance(value: Any, cls: Any, arguments: tuple[Any, ...], path: str) -> Any:
    if cls in _registered and (decode := _registered[cls][1]):
        return decode(value)
    if hasattr(cls, "model_validate_json"):
        # A strict model accepts a time or a UUID as a string only if it reads the JSON itself.
        return cls.model_validate_json(dumps(value))
    if issubclass(cls, enum.Enum):
        return cls(value)
    if issubclass(cls, (date, time)):
        # Before Python 3.11, a fraction must have three or six digits. Swift and Go send up to nine.
        text = re.sub(r"\.\d+", lambda found: found[0].ljust(7, "0")[:7], _expect(value, str))
        return cls.fromisoformat(re.sub("Z$", "+00:00", text))
    if cls is timedelta:
        return timedelta(seconds=_expect(value, int, float))
    if cls is float:
        return float(_expect(value, int, float))
    if _is_written_as_text(cls):
        return cls(str(_expect(value, str, int, float)))
    if cls is type(None) and value == {}:  # A missing payload
        return None
    if cls in (str, int, bool, bytes, type(None)):
        return _expect(value, cls)
    return _container(value, cls, arguments, path)


def _container(value: Any, cls: Any, arguments: tuple[Any, ...], path: str) -> Any:
    if hasattr(cls, "__dataclass_fields__"):
        # Unknown members are ignored, so that a sender can be upgraded before its receivers.
        hints, members = typing.get_type_hints(cls), _expect(value, dict)
        names = [one.name for one in dataclasses.fields(cls) if one.init and one.name in members]
        return cls(**{key: convert(members[key], hints[key], f"{path}.{key}") for key in names})
    if issubclass(cls, abc.Mapping):
        keys, items = arguments or (Any, Any)
        hints = typing.get_type_hints(cls)  # Only a TypedDict has any.
        return {
            _key(key, keys, path): convert(item, hints.get(key, items), f"{path}.{key}")
            for key, item in _expect(value, dict).items()
        }
    if cls in (list, abc.Sequence, abc.Iterable) or issubclass(cls, tuple):
        types = arguments or tuple(typing.get_type_hints(cls).values()) or (Any, ...)
        count = len(_expect(value, list))
        if not issubclass(cls, tuple) or types[-1] is ...:
            types = types[:1] * count
        if len(types) != count:
            raise ValueError(f"expected {len(types)} items, but found {count}")
        found = [convert(value[n], types[n], f"{path}[{n}]") for n in range(count)]
        return getattr(cls, "_make", cls)(found) if issubclass(cls, tuple) else found
    raise TypeError("the type is not supported: pass a decoder to register_type")


def _key(key: str, hint: Any, path: str) -> Any:
    is_number = isinstance(hint, type) and issubclass(hint, (int, float))
    return convert(json.loads(key) if is_number else key, hint, f"a key of {path}")


def _expect(value: Any, *types: type) -> Any:
    if type(value) not in types:
        raise TypeError(f"found a value of type {type(value).__name__}")
    return value


def declared_types(function: Any, generic: type) -> tuple[Any, ...]:
    """Returns `(A, B)` if the function's first parameter is annotated as `generic[A, B]`, or else `()`."""
    try:
        hint = next(iter(inspect.signature(function).parameters.values())).annotation
    except (ValueError, StopIteration):  # The function has no signature.
        return ()

    def holder() -> None:
        """Has only this annotation, since the others may use names that only type checkers know."""

    holder.__annotations__ = {"hint": hint}
    source = inspect.unwrap(getattr(function, "func", function))
    names = getattr(source if inspect.isroutine(source) else source.__call__, "__globals__", {})
    try:
        hint = typing.get_type_hints(holder, names)["hint"]
    except Exception as error:
        if f"{generic.__name__}[" in str(hint):
            raise TypeError(
                f"cannot resolve the annotation {hint}: {error}; import its types at the top of the file"
            ) from None
    return typing.get_args(hint) if typing.get_origin(hint) is generic else ()

"""###),
("carillon_launch.py", ###"""
"""Calls the function of a Python handler, and reports the outcome.

Most standard modules take longer to import than an empty function takes to run. So this file imports them
only where they are needed, and uses the built-in modules behind `importlib` and `signal`.
"""

from __future__ import annotations

import _io
import _signal
import _thread
import _weakref
import atexit
import builtins
import errno
import gc
import marshal
import os
import sys
from _frozen_importlib import ModuleSpec, module_from_spec
from _frozen_importlib_external import (
    MAGIC_NUMBER,
    PathFinder,
    SourceFileLoader,
    spec_from_file_location,
)

from carillon_handler import Context, _dumps, _loads, _report, _write

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import ModuleType
    from typing import Any, NoReturn

# The module's directory is imported under this name, so that relative imports work.
PACKAGE = "_carillon_module"
ROOT_VARIABLE = "CARILLON_FUNCTION_ROOT"
FOLDER_VARIABLE = "CARILLON_FUNCTION_FOLDER"
COMPILED_VARIABLE = "CARILLON_FUNCTION_COMPILED"
# No file of a module can replace these standard modules, or the ones that are already loaded.
RESERVED = """ast base64 binascii collections contextlib copy copyreg dataclasses datetime dis enum
    fnmatch functools importlib inspect ipaddress json keyword linecache math ntpath opcode operator
    pathlib re reprlib signal struct textwrap threading token tokenize traceback types typing urllib
    warnings weakref""".split()
PRELOADED = {*sys.modules, *RESERVED}
# Weak references to the files that a reused process opened during the import.
SHARED_FILES: list[Any] = []


class SourceError(Exception):
    """An error in the handler's source. Its message includes the file and the line."""


class ReservedModules:
    """Makes the reserved modules behave as if they were already loaded.

    Changes to `sys.path` do not affect them, and `import urllib` is enough to use `urllib.parse`.
    """

    PATH = sys.path[1:]
    SUBMODULES = {"collections": ["abc"], "importlib": ["machinery", "util"], "urllib": ["parse"]}

    @classmethod
    def find_spec(cls, package: str, path: object = None, target: object = None) -> Any:
        if path or package not in RESERVED:
            return None

        def find_attribute(name: str) -> ModuleType:
            if name not in cls.SUBMODULES[package]:
                raise AttributeError(f"module {package!r} has no attribute {name!r}")
            return __import__(f"{package}.{name}", fromlist=["__name__"])

        spec: Any = PathFinder.find_spec(package, cls.PATH)
        if spec and package in cls.SUBMODULES and hasattr(spec.loader, "create_module"):
            module = type(sys)(package)
            vars(module)["__getattr__"] = find_attribute
            spec.loader.create_module = lambda _: module
        return spec


class WorkModules:
    """Has carillon_unawaited.py watch the modules that start work, once the function imports them."""

    NAMES = "warnings", "threading", "subprocess", "concurrent.futures._base"

    @classmethod
    def watch(cls) -> None:
        sys.meta_path.insert(0, cls)
        for name in filter(sys.modules.__contains__, cls.NAMES):
            __import__("carillon_unawaited").watch(sys.modules[name])

    @classmethod
    def find_spec(cls, name: str, path: Any = None, target: object = None) -> Any:
        spec: Any = name in cls.NAMES and PathFinder.find_spec(name, path or ReservedModules.PATH)
        if not spec:
            return None
        execute = spec.loader.exec_module

        def execute_and_watch(module: ModuleType) -> None:
            execute(module)
            __import__("carillon_unawaited").watch(module)

        spec.loader.exec_module = execute_and_watch
        return spec


def use_byte_code(path: str) -> None:
    """Makes imports use the output of precompile.py, unless the job has chosen another Python."""
    with open(path, "rb") as file:
        if file.read(4) != MAGIC_NUMBER or sys.flags.optimize:
            return
        file.seek(int.from_bytes(file.read(4), "little"))
        index, original = marshal.loads(file.read()), SourceFileLoader.get_code

    def get_code(loader: Any, name: str) -> Any:
        # A subclass may rewrite the source.
        if type(loader) is not SourceFileLoader or loader.path not in index:
            return original(loader, name)
        offset, size = index[loader.path]
        with open(path, "rb", buffering=0) as file:
            return marshal.loads(os.pread(file.fileno(), size, offset))

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]


def add_package(root: str) -> None:
    if compiled := os.environ.get(COMPILED_VARIABLE):
        use_byte_code(f"{compiled}/bytecode")
    sys.meta_path.insert(0, ReservedModules)
    spec = ModuleSpec(PACKAGE, None, is_package=True)
    spec.submodule_search_locations = [root]
    sys.modules[PACKAGE] = module_from_spec(spec)


def protect_standard_library(root: str, folder: str) -> None:
    """Keeps a file such as `email.py` from replacing Python's own module for the whole process.

    Only the other files in and below its directory still get that file from `import email`.
    """
    home = os.path.dirname(os.__file__)
    standard = [path for path in sys.path if path == home or path.endswith("lib-dynload")]
    clashes = {
        stem: f"{directory}/{stem}{suffix}"
        for directory in dict.fromkeys((root, folder))
        for stem, suffix in map(os.path.splitext, os.listdir(directory))
        if stem.isidentifier()
        and (suffix == ".py" or os.path.exists(f"{directory}/{stem}{suffix}/__init__.py"))
        and PathFinder.find_spec(stem, standard)
    }
    if not clashes:
        return
    sys.path[:] = dict.fromkeys([*standard, *sys.path])
    from pathlib import Path

    shadows = {stem: Path(path) for stem, path in clashes.items() if stem not in PRELOADED}
    original = builtins.__import__

    def import_module(
        name: str, globals: Any = None, locals: Any = None, fromlist: Any = (), level: int = 0
    ) -> ModuleType:
        shadow = None if level else shadows.get(name.partition(".")[0])
        if shadow:
            importer = Path((globals or {}).get("__file__") or "")
            target = shadow.parent.joinpath(*name.split("."))
            exists = target.is_dir() or target.with_suffix(".py").exists()
            if exists and importer != shadow and shadow.parent in importer.parents:
                package = ".".join([PACKAGE, *shadow.parent.relative_to(root).parts])
                return original(name, {"__package__": package}, None, fromlist, 1)
        return original(name, globals, locals, fromlist, level)

    builtins.__import__ = import_module


def prepare_spawned_process() -> None:
    """A process spawned by `multiprocessing` looks up its function by the package's name."""
    add_package(os.environ[ROOT_VARIABLE])
    protect_standard_library(os.environ[ROOT_VARIABLE], os.environ[FOLDER_VARIABLE])


def load(root: str, file: str) -> ModuleType:
    own, folder = sys.path.pop(0), os.path.dirname(f"{root}/{file}")
    sys.path[:] = dict.fromkeys([folder, root, *sys.path, own])
    os.environ[ROOT_VARIABLE], os.environ[FOLDER_VARIABLE] = root, folder
    add_package(root)
    protect_standard_library(root, folder)
    name = ".".join([PACKAGE, *file[:-3].replace(".", "_").split("/")])
    found = spec_from_file_location(name, f"{root}/{file}")
    assert found and found.loader
    module = sys.modules[name] = module_from_spec(found)
    found.loader.exec_module(module)
    return module


def find(module: ModuleType, file: str, name: str) -> Any:
    function = getattr(module, name, None)
    if callable(function):
        return function
    own = [
        key
        for key, value in vars(module).items()
        if isinstance(value, type(find)) and value.__module__ == module.__name__
    ]
    hint = f"the file defines {', '.join(own[:20])}" if own else f"add 'def {name}(context):'"
    raise SourceError(f"{file}:1: function '{name}' not found; {hint}")


def is_plain(function: Any) -> bool:
    """Returns whether the function's code describes it, because no decorator has changed that."""
    return isinstance(function, type(is_plain)) and not vars(function)


def location_of(function: Any, file: str) -> str:
    if not is_plain(function):
        import inspect

        function = inspect.unwrap(function)
    code = getattr(function, "__code__", None)
    return f"{file}:{code.co_firstlineno if code else 1}"


def check_signature(function: Any, subject: str) -> tuple[Any, ...]:
    """Returns the types of the payload and the config, or `()` if the function declares none."""
    code = function.__code__ if is_plain(function) else None
    if code and code.co_argcount == 1 and not code.co_kwonlyargcount:
        hint = function.__annotations__.get(code.co_varnames[0], Context)
        if isinstance(hint, str) and hint.isidentifier():
            hint = function.__globals__.get(hint, Context)
        if hint is Context:
            return ()
    import inspect

    from carillon_json import declared_types

    try:
        inspect.signature(function).bind(None)
    except TypeError:
        raise SourceError(f"{subject} must take one argument, the context") from None
    except ValueError:
        pass  # The function has no signature to check.
    return declared_types(function, Context)


def is_awaitable(value: Any) -> bool:
    if not hasattr(type(value), "__await__") and not hasattr(type(value), "gi_code"):
        return False
    import inspect

    return inspect.isawaitable(value)


def pauses_for_work(context: Context, seconds: float) -> Any:
    """Yields how long to sleep for the function's unawaited work. Its wait must not cause a timeout."""
    work = sys.modules.get("carillon_unawaited")
    if not (work and seconds):
        return ()
    if work.has_work() and context.deadline:
        remaining = context.deadline.timestamp() - work.time.time()
        seconds = work.carillon_tasks.wait_seconds(seconds, remaining)
    return work.pauses(seconds, lambda: context._is_stopped or has_signal(context))


def has_signal(context: Context) -> bool:
    return "signal" in vars(context) and context.signal.is_set()


def wait(awaitable: Any, context: Context, seconds: float) -> Any:
    """Runs a coroutine. SIGTERM cancels it, as `asyncio` programs expect."""
    import asyncio

    async def main() -> Any:
        task = asyncio.ensure_future(awaitable)

        def cancel() -> None:
            context.signal.set()
            task.cancel()

        asyncio.get_running_loop().add_signal_handler(_signal.SIGTERM, cancel)
        if seconds:
            __import__("carillon_tasks").watch_loop(asyncio.get_running_loop())
        value = await task
        for pause in pauses_for_work(context, seconds):
            await asyncio.sleep(pause)
        return value

    return asyncio.run(main())


def run(root: str, file: str, name: str) -> None:
    context = Context()

    def stop(*_: object) -> None:
        context._is_stopped = True
        if event := vars(context).get("signal"):
            # The interrupted code may hold the event's lock, so another thread sets it.
            _thread.start_new_thread(event.set, ())

    _signal.signal(_signal.SIGTERM, stop)
    # Child processes get the default SIGTERM handling, and cannot write to the result.
    os.register_at_fork(after_in_child=lambda: _signal.signal(_signal.SIGTERM, _signal.SIG_DFL))
    reused_directories = _loads(os.environ.get("CARILLON_REUSE", "null").encode())
    for descriptor in range(3, 8 if reused_directories else 5):
        os.set_inheritable(descriptor, False)
    # Report this in advance, because no code here runs after `os._exit` or `os.exec`.
    _report({"unfinished": f"{file}:1: importing the file did not finish"})
    module = load(root, file)
    function = find(module, file, name)
    seconds = getattr(module, "MAX_UNAWAITED_SECONDS", 10)
    if os.environ.get("CARILLON_AWAIT_WORK") == "0":
        seconds = 0
    if not (isinstance(seconds, (int, float)) and seconds >= 0):
        raise SourceError(f"{file}:1: MAX_UNAWAITED_SECONDS must be 0 or more, not {seconds!r}")
    location = location_of(function, file)
    types = check_signature(function, f"{location}: '{name}'")
    if reused_directories:
        from carillon_reuse import fork_for_each_attempt

        preload(function)
        SHARED_FILES.extend(map(_weakref.ref, find_files()))
        # Otherwise every fork would write what the import has left in a buffer.
        flush([])
        if not fork_for_each_attempt(reused_directories):
            first, context = context, Context()
            context._is_stopped |= first._is_stopped
    _report({"unfinished": f"{location}: the function did not return"})
    if types:
        context._convert(*types)
    call(function, context, location, seconds)


def preload(function: Any) -> None:
    """Imports once what every fork of a reused process might otherwise import for itself."""
    import inspect

    __import__("carillon_json")
    __import__("carillon_unawaited")
    __import__("carillon_handler")._finish_dataclasses()
    if any(map(inspect.iscoroutinefunction, (function, inspect.unwrap(function)))):
        __import__("asyncio")


def call(function: Any, context: Context, location: str, seconds: float) -> None:
    if seconds:
        WorkModules.watch()
    try:
        value = function(context)
        if is_awaitable(value):
            value = wait(value, context, seconds)
        for pause in pauses_for_work(context, seconds):
            __import__("time").sleep(pause)
    except SystemExit as exit:
        if isinstance(exit.code, str):
            raise
        text = f"the process exited with code {exit.code or 0} before the function returned"
        raise SourceError(f"{location}: {text}") from None
    if context._is_stopped or has_signal(context):
        # An interrupted function has no valid result, whoever sent the signal.
        raise SourceError("the attempt was stopped")
    try:
        result = encode_result(value)
    except Exception as error:
        # The function has done its work, which a retry would repeat.
        _report({"final": True})
        raise SourceError(f"{location}: the result is not JSON serializable: {error}") from None
    _write(3, result)
    _report({"unfinished": False})


def encode_result(value: Any) -> bytes:
    """Leaves only the rare results to the libraries' encoder, whose import is slow."""
    try:
        result = b"" if value is None else _dumps(value)
        if result.count(b"[") + result.count(b"{") <= 64:
            return result
    except ValueError:
        pass
    return __import__("carillon_json").dumps_result(value)  # type: ignore[no-any-return]


def describe(error: BaseException, root: str, file: str) -> str:
    """Returns the exception's message, prefixed with file and line for an error in the source."""
    import traceback

    if isinstance(error, SyntaxError) and error.filename and error.lineno:
        return f"{os.path.relpath(error.filename, root)}:{error.lineno}: {error.msg}"
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if frame.filename.startswith(f"{root}/")]
    location = f"{os.path.relpath(own[-1].filename, root)}:{own[-1].lineno}" if own else file
    if isinstance(error, ImportError):
        return f"{location}: {error}".replace(f"{root}/", "")
    if isinstance(error, SystemExit) and not isinstance(error.code, str):
        return f"{location}: the process exited while the file was being imported"
    if type(error).__name__ == "CancelledError":
        return f"{location}: the function was cancelled while waiting at this line"
    # The message of a KeyError is only the key.
    if isinstance(error, KeyError) or not str(error):
        return "".join(traceback.format_exception_only(type(error), error)).strip()
    return str(error)


def explain(error: BaseException, root: str, file: str) -> tuple[str, str]:
    """Returns the attempt's error, and the text for its log."""
    try:
        import traceback
    except Exception:
        # The function may have used up its file descriptors.
        return str(error) or repr(error), f"{error!r}\n"
    trace = error.__traceback__
    while trace and trace.tb_frame.f_globals.get("__name__") in (
        __name__,
        "carillon_unawaited",
        "carillon_tasks",
    ):
        trace = trace.tb_next
    details = "".join(traceback.format_exception(type(error), error, trace))
    return describe(error, root, file), f"{error}\n" if isinstance(error, SourceError) else details


def find_files() -> list[Any]:
    """Returns the objects that may have unwritten data. A fork finds only its own, due to `gc.freeze`."""
    archives = ("zipfile", "ZipFile"), ("shelve", "Shelf")
    kinds = (
        _io._IOBase,
        *(getattr(sys.modules.get(module), name, None) for module, name in archives),
    )
    # `isinstance` would evaluate lazy proxies.
    checks = [type.__subclasscheck__.__get__(kind) for kind in kinds if isinstance(kind, type)]
    return [one for check in checks for one in gc.get_objects() if check(type(one))]


def flush(own: list[Any]) -> None:
    """Writes all buffers, as the end of a script does. Formats such as gzip must be closed for that."""
    files = [*own, *(file() for file in SHARED_FILES), sys.stdout, sys.stderr, sys.__stdout__]
    wrappers = [file for file in reversed(own) if type(file).__module__ != "_io"]
    failure = None
    for method, group in ("flush", files), ("close", wrappers), ("flush", files):
        for file in group:
            try:
                # A reader may be locked by a thread that waits for input.
                if getattr(file, "writable", lambda: True)():
                    getattr(file, method)()
            except Exception as error:
                # Other errors mean that the file is closed, or that its reader has gone.
                if getattr(error, "errno", 0) in (
                    errno.ENOSPC,
                    errno.EDQUOT,
                    errno.EFBIG,
                    errno.EIO,
                ):
                    failure = f"cannot write to {getattr(file, 'name', 'a file')!r}: {error}"
    if failure:
        raise SourceError(failure)


def end(status: int) -> NoReturn:
    """Runs `atexit` handlers but joins no thread, so an idle pool cannot keep the attempt alive."""
    # Otherwise the handler of `multiprocessing` would wait for the idle processes of an executor.
    getattr(sys.modules.get("concurrent.futures.process"), "_python_exit", lambda: None)()
    atexit._run_exitfuncs()
    try:
        flush(find_files())
    except SourceError as error:
        if not status:
            _report({"error": str(error)})
        status = 1
    os._exit(status)


def main() -> None:
    root, file, name = os.path.realpath(sys.argv[1]), sys.argv[2], sys.argv[3]
    os.environ[COMPILED_VARIABLE] = "".join(sys.argv[4:])
    gc.freeze()  # `find_files` then skips the objects of Python itself.
    sys.argv = [f"{root}/{file}"]
    try:
        run(root, file, name)
    except BaseException as error:
        message, text = explain(error, root, file)
        sys.stderr.write(text.replace(f"{root}/", ""))
        _report({"error": message[:4000].replace("\0", "").encode(errors="replace").decode()})
        end(1)
    end(0)

"""###),
("carillon_reuse.py", ###"""
"""Forks a process that has imported a handler, once for each attempt.

Sandbox/CallChannel.swift describes the protocol.
"""

from __future__ import annotations

import _signal
import _thread
import gc
import os
import sys

CALLS, REPLIES, VARIABLES = 5, 6, 7


class Directories:
    """Restores the attempt's directories to the entries that they had after the import."""

    def __init__(self, paths: list[str]) -> None:
        self.entries: dict[str, set[str]] = {}
        self.mounts = read_mounts()
        for path in paths:
            prefix = os.fsencode(os.path.realpath(path)).replace(b" ", rb"\040") + b"/"
            for directory, folders, files in os.walk(path):
                self.entries[directory] = {*folders, *files}
                if prefix in self.mounts:
                    break  # The files of a mounted directory are not the attempt's.

    def restore(self) -> None:
        for directory, kept in self.entries.items():
            added = set(os.listdir(directory)) - kept
            if os.path.islink(directory) or (added and read_mounts() != self.mounts):
                raise OSError("the removal might reach files outside the directory")
            for name in added:
                remove(f"{directory}/{name}")


def read_mounts() -> bytes:
    with open("/proc/self/mountinfo", "rb") as file:
        return file.read()


def remove(path: str) -> None:
    try:
        os.unlink(path)
    except IsADirectoryError:
        import shutil

        shutil.rmtree(path)


def reply(number: int) -> None:
    os.write(REPLIES, number.to_bytes(8, "little"))


def update_environment() -> None:
    for entry in os.pread(VARIABLES, os.fstat(VARIABLES).st_size, 0).split(b"\0")[:-1]:
        name, is_set, value = entry.partition(b"=")
        if is_set:
            os.environb[name] = value
        else:
            os.environb.pop(name, None)


def wait_for_attempt(child: int) -> None:
    """Reports a success. After a failure, this process ends in the same way as the child."""
    _, status, usage = os.wait4(child, 0)
    if os.WIFSIGNALED(status):
        number = os.WTERMSIG(status)
        if number != _signal.SIGKILL:
            _signal.signal(number, _signal.SIG_DFL)
        _signal.pthread_sigmask(_signal.SIG_UNBLOCK, [number])
        os.kill(os.getpid(), number)
    if status:
        os._exit(os.WEXITSTATUS(status) or 1)
    reply(max(1, usage.ru_maxrss))


def fork_for_each_attempt(paths: list[str]) -> bool:
    """Returns only in the children, with whether the child runs the process's first attempt."""
    directories = Directories(paths)
    if _thread._count():
        text = "warning: with reuse, threads that start during the import do not exist in attempts"
        print(text, file=sys.stderr, flush=True)
    if weakref := sys.modules.get("weakref"):
        # Otherwise the first child would delete the module's temporary directories when it exits.
        for finalizer in list(weakref.finalize._registry):
            finalizer.atexit = False
    # A collection in a child would copy every page that has an object.
    gc.freeze()
    # SIGTERM goes to the whole process group, and the handlers are meant for the child.
    mask = _signal.pthread_sigmask(_signal.SIG_BLOCK, [_signal.SIGTERM])
    handlers = {
        _signal.SIGTERM: _signal.signal(_signal.SIGTERM, lambda *_: None),
        _signal.SIGCHLD: _signal.signal(_signal.SIGCHLD, _signal.SIG_DFL),
    }
    is_first = True
    while child := os.fork():
        wait_for_attempt(child)
        if not os.read(CALLS, 1):
            os._exit(0)
        directories.restore()
        if outputs := os.environ.get("CARILLON_OUTPUT"):
            os.truncate(outputs, 0)
        update_environment()
        is_first = False
    for number, handler in handlers.items():
        _signal.signal(number, handler or _signal.SIG_DFL)
    _signal.pthread_sigmask(_signal.SIG_SETMASK, mask)
    if not is_first:
        reply(0)
    for descriptor in (CALLS, REPLIES, VARIABLES):
        os.close(descriptor)
    return is_first

"""###),
("carillon_tasks.py", ###"""
"""Finds the asyncio work that a handler has started without awaiting it.

The functions of modules use this file too, as `carillon_tasks`. It must therefore run on Python 3.8,
import nothing from the library, and import asyncio only for a coroutine.
"""

from __future__ import annotations

import _thread
import contextvars
import gc
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

MAX_SECONDS = 10
UNFINISHED = "the handler has returned, but some of its work has not ended in time"
_MAX_FAILURES = 100

current: contextvars.ContextVar[Work | None] = contextvars.ContextVar("carillon_work", default=None)
_task_class: Any = None
_collecting_thread = 0


class Work:
    """The tasks, executor calls and coroutines that one call of a handler has started."""

    def __init__(
        self,
        is_awaited: bool,
        deadline: float = float("inf"),
        no_retry: Callable[[], object] = lambda: None,
    ) -> None:
        """`deadline` is a time of `time.monotonic`. Without `is_awaited`, the work is only recorded."""
        self.is_awaited, self._deadline, self._no_retry = is_awaited, deadline, no_retry
        self.is_open = True
        #: Whether the handler's own code has ended, so that a cancellation could only spoil its outcome.
        self.has_ended = False
        self.futures: set[Any] = set()
        #: Has one item for each call that is running in an executor's thread.
        self.threads: list[None] = []
        self.never_awaited = ""
        self._failed: list[Any] = []

    def add(self, future: Any) -> None:
        if self.is_open and future not in self.futures:
            self.futures.add(future)
            future.add_done_callback(self._ended)

    def _ended(self, future: Any) -> None:
        # `gather` and `shield` move the exception to their own future, which may be forgotten too.
        for cell in getattr(future, "carillon_cells", ()):
            try:
                if hasattr(cell.cell_contents, "_log_traceback"):
                    self.add(cell.cell_contents)
            except ValueError:
                pass  # The variable is not set.
        self.futures.discard(future)
        if self.is_open and self.is_awaited and _has_unseen_exception(future):
            self._failed = [*filter(_has_unseen_exception, self._failed), future][:_MAX_FAILURES]

    @property
    def is_busy(self) -> bool:
        return not all(hasattr(one, "carillon_waited") for one in self.futures)

    def check(self) -> None:
        """Raises the exception of work that has failed, or has never started."""
        if not self.is_awaited:
            return
        for future in filter(_has_unseen_exception, self._failed):
            future.result()
        if self.never_awaited:
            raise RuntimeError(self.never_awaited)

    async def finish(self, has_failed: bool = False) -> None:
        """Waits for the work, and calls `check`. Unfinished work fails a handler that has not failed."""
        end = time.monotonic() + wait_seconds(MAX_SECONDS, self._deadline - time.monotonic())
        while self.is_awaited and self.is_busy and time.monotonic() < end:
            await sys.modules["asyncio"].sleep(0.002)
        is_unfinished = self.is_awaited and self.is_busy
        for future in self.futures if is_unfinished else ():
            future.carillon_waited = True
        self.check()
        if is_unfinished and not has_failed:
            self._no_retry()  # A retry would repeat the work, and might run beside it.
            raise RuntimeError(f"{UNFINISHED}: await it, or set await_work=False on the job")

    def close(self) -> None:
        """Leaves any further exceptions to asyncio, which logs them when their tasks are freed."""
        self.is_open, self._failed = False, []
        self.futures.clear()


def wait_seconds(limit: float, remaining: float) -> float:
    """Returns how long to wait for work, so that the wait does not cause the attempt's timeout."""
    return min(limit, remaining - min(1, remaining / 5)) if remaining > 0 else limit


def _has_unseen_exception(future: Any) -> bool:
    # asyncio has no public way to ask this, and `exception()` itself marks the exception as seen.
    return getattr(future, "_log_traceback", False) and not hasattr(future, "carillon_waited")


def _open_work() -> Work | None:
    work = current.get()
    return work if work and work.is_open else None


def _create_task(loop: Any, coroutine: Any, **options: Any) -> Any:
    global _task_class
    base = sys.modules["asyncio"].Task
    if not (work := _open_work()):
        return base(coroutine, loop=loop, **options)

    def add_done_callback(task: Any, callback: Any, **options: Any) -> None:
        if getattr(callback, "__module__", "") == "asyncio.tasks":
            if callback.__qualname__.startswith(("gather", "shield")):
                task.carillon_cells = callback.__closure__ or ()
            else:
                task.carillon_waited = True  # The caller of `wait` may ignore a task on purpose.
        base.add_done_callback(task, callback, **options)

    _task_class = _task_class or type("Task", (base,), {"add_done_callback": add_done_callback})
    task = _task_class(coroutine, loop=loop, **options)
    work.add(task)
    return task


def watch_loop(loop: Any) -> None:
    """Starts to record the loop's work. Libraries recognize some task factories, so another one stays."""
    if loop.get_task_factory() is not None:
        return
    loop.set_task_factory(_create_task)
    original = loop.run_in_executor

    def run_in_executor(executor: Any, function: Any, *arguments: Any) -> Any:
        if not (work := _open_work()):
            return original(executor, function, *arguments)

        def counted(*arguments: Any) -> Any:
            work.threads.append(None)
            try:
                return function(*arguments)
            finally:
                work.threads.pop()

        # A pool of processes could not pickle the wrapper.
        is_thread = executor is None or type(executor).__name__ == "ThreadPoolExecutor"
        future = original(executor, counted if is_thread else function, *arguments)
        work.add(future)
        return future

    if hasattr(loop, "__dict__"):
        loop.run_in_executor = run_in_executor


def watch_coroutines(warnings: Any) -> None:
    """Starts to record the coroutines that are dropped before they have started."""
    original: Any = getattr(warnings, "_warn_unawaited_coroutine", None)
    if getattr(original, "__module__", __name__) == __name__:
        return

    def dropped(coroutine: Any) -> None:
        # The garbage collector may run in any handler, and free the coroutine of another.
        is_collecting = _collecting_thread == _thread.get_ident()
        if (work := _open_work()) and work.is_awaited and not is_collecting:
            name = coroutine.__qualname__
            work.never_awaited = (
                f"coroutine {name!r} was never awaited, so it has not run: await it"
            )
        original(coroutine)

    def note_collection(phase: str, _: object) -> None:
        global _collecting_thread
        _collecting_thread = _thread.get_ident() if phase == "start" else 0

    warnings._warn_unawaited_coroutine = dropped
    gc.callbacks.append(note_collection)

"""###),
("carillon_unawaited.py", ###"""
"""Finds the work that a function has started without waiting for it, and waits for that work.

Work is a thread, an executor's future, an asyncio task or a subprocess. If the function has waited for it
itself, even in vain, then the function has decided about it, and it is ignored here.
"""

from __future__ import annotations

import sys
import time

import carillon_tasks
from carillon_handler import _report

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from typing import Any

# A longer timer is probably a timeout that was never cancelled.
MAX_TIMER_SECONDS = 2
AWAITED, HANDLED = "_carillon_awaited", "_carillon_handled"

#: Maps each piece of work to a function that tells whether it has ended.
_running: dict[Any, Callable[[], object]] = {}
#: Each exception, with the objects through which the function could have waited for it.
_failures: list[tuple[BaseException, tuple[Any, ...]]] = []
_limit = 64
tasks = carillon_tasks.Work(True)


def _add(work: Any, has_ended: Callable[[], object]) -> None:
    global _limit
    if len(_running) >= _limit:
        _limit = 64 + 2 * _count_running()
    _running[work] = has_ended


def _count_running() -> int:
    for work, has_ended in _running.copy().items():
        if hasattr(work, AWAITED) or has_ended():
            _running.pop(work, None)
    return len(_running) + tasks.is_busy


def _add_failure(error: BaseException, *owners: Any) -> None:
    # Each exception keeps its frames, and most are retrieved a moment later.
    for failure in _failures[-2:]:
        if not _is_unnoticed(failure[1]) and failure in _failures:
            _failures.remove(failure)
    if len(_failures) < 1000:
        _failures.append((error, owners))


def _is_unnoticed(owners: Iterable[Any]) -> bool:
    return not any(hasattr(one, AWAITED) or hasattr(one, HANDLED) for one in owners)


def _wrap(owner: Any, name: str, before: Any = None, after: Any = None) -> None:
    """Calls the hooks with the arguments of each call. Another version of Python may lack the name."""
    if not (original := getattr(owner, name, None)):
        return

    def wrapper(*arguments: Any, **options: Any) -> Any:
        if before:
            before(*arguments, **options)
        result = original(*arguments, **options)
        if after:
            after(*arguments, **options)
        return result

    wrapper.__wrapped__ = original  # type: ignore[attr-defined]
    setattr(owner, name, wrapper)


def _marker(mark: str) -> Callable[..., None]:
    return lambda work, *_, **__: setattr(work, mark, True)


def _mark_all(works: Iterable[Any]) -> None:
    for work in works:
        setattr(work, AWAITED, True)


def _watch_threads(threading: Any) -> None:
    def started(thread: Any) -> None:
        # An executor's threads stay when they are idle.
        source = getattr(getattr(thread, "_target", None), "__module__", type(thread).__module__)
        is_timeout = isinstance(thread, threading.Timer) and thread.interval > MAX_TIMER_SECONDS
        if not (thread.daemon or is_timeout or str(source).startswith("concurrent.futures")):
            _add(thread, lambda: thread.ident and not thread.is_alive())

    def failed(report: Any) -> None:
        if isinstance(report.exc_value, Exception) and report.thread and not report.thread.daemon:
            _add_failure(report.exc_value, report.thread)

    _wrap(threading.Thread, "start", started)
    _wrap(threading.Thread, "join", _marker(AWAITED))
    if getattr(threading.excepthook, "__module__", "") == "_thread":
        _wrap(threading, "excepthook", failed)


def _watch_futures(base: Any) -> None:
    add_callback, exception = base.Future.add_done_callback, base.Future.exception

    def ended(future: Any) -> None:
        # Leaving an executor's `with` block joins its threads.
        if not future.cancelled() and (error := exception(future)):
            _add_failure(error, future, sys.modules["threading"].current_thread())
        _running.pop(future, None)

    def created(future: Any) -> None:
        if sys._getframe(2).f_globals.get("__name__", "").startswith("concurrent.futures"):
            _add(future, lambda: False)
            add_callback(future, ended)

    _wrap(base.Future, "__init__", after=created)
    _wrap(base.Future, "result", _marker(AWAITED))
    _wrap(base.Future, "exception", _marker(AWAITED))
    _wrap(base.Future, "add_done_callback", _marker(HANDLED))
    _wrap(
        getattr(base, "_AcquireFutures", None), "__enter__", lambda locks: _mark_all(locks.futures)
    )


def _watch_processes(subprocess: Any) -> None:
    def started(process: Any, *_: Any, **options: Any) -> None:
        if not options.get("start_new_session"):
            _add(process, lambda: process.poll() is not None)

    _wrap(subprocess.Popen, "__init__", after=started)
    _wrap(subprocess.Popen, "wait", _marker(AWAITED))


def watch(module: Any) -> None:
    """Starts to record the work of one of the modules in `carillon_launch.WorkModules`."""
    carillon_tasks.current.set(tasks)
    watchers = {"threading": _watch_threads, "subprocess": _watch_processes}
    watchers["warnings"] = carillon_tasks.watch_coroutines
    watchers.get(module.__name__, _watch_futures)(module)


def has_work() -> bool:
    return _count_running() > 0


def pauses(seconds: float, is_stopped: Callable[[], bool]) -> Iterable[float]:
    """Yields how long to sleep until the work has ended. Raises if it has failed, or has not ended."""
    end = time.monotonic() + seconds
    while _count_running() and not is_stopped() and time.monotonic() < end:
        yield 0.005
    is_unfinished = _count_running()
    _running.clear()
    tasks.check()
    tasks.close()
    for error, owners in _failures.copy():
        if _is_unnoticed(owners):
            raise error
    if is_unfinished and not is_stopped():
        _report({"final": True})  # A retry would repeat the work that has ended.
        raise RuntimeError(
            f"{carillon_tasks.UNFINISHED}: wait for it, or set MAX_UNAWAITED_SECONDS in the file "
            "(0 ends such work at once)"
        )

"""###),
("check.py", ###"""
"""Checks a Python handler without running it.

python3 check.py ROOT FILE NAME

An error is printed as `file:line: text`, with exit status 65. A missing import that a worker may still
have is printed in the same form, with exit status 0.
"""

from __future__ import annotations

import ast
import importlib.machinery
import sys
from pathlib import Path

# A file that uses one of these can define names that do not appear in its source.
DYNAMIC = {"*", "__getattr__", "globals", "locals", "vars", "exec", "setattr"}


class SourceError(Exception):
    pass


def parse(path: Path, root: Path) -> ast.Module:
    try:
        # Unlike `ast.parse`, this also finds errors such as a `return` outside a function.
        compile(path.read_bytes(), str(path), "exec", dont_inherit=True)
        return ast.parse(path.read_bytes())
    except (SyntaxError, ValueError) as error:
        line, text = getattr(error, "lineno", None) or 1, getattr(error, "msg", error)
        raise SourceError(f"{path.relative_to(root)}:{line}: {text}") from None


def may_define(tree: ast.Module, name: str) -> bool:
    """Accepts any top-level binding of `name`, because only running the file could tell more."""
    bound = {name for n in ast.walk(tree) if isinstance(n, ast.Global) for name in n.names}
    nodes: list[ast.AST] = [tree]
    while nodes:
        node = nodes.pop()
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
            bound.add(node.name)
            continue
        if isinstance(node, ast.Name) and (isinstance(node.ctx, ast.Store) or node.id in DYNAMIC):
            bound.add(node.id)
        elif isinstance(node, ast.alias):
            bound.add(node.asname or node.name.split(".")[0])
        nodes.extend(ast.iter_child_nodes(node))
    return bool(bound & {name, *DYNAMIC})


def check_name(tree: ast.Module, file: str, name: str) -> None:
    if may_define(tree, name):
        return
    own = [n.name for n in tree.body if isinstance(n, (ast.FunctionDef, ast.AsyncFunctionDef))]
    hint = f"the file defines {', '.join(own[:20])}" if own else f"add 'def {name}(context):'"
    raise SourceError(f"{file}:1: function '{name}' not found; {hint}")


def find(module: str, folders: list[Path]) -> Path | None:
    """Returns a module's file, or the directory of a package that has no `__init__.py`."""
    for folder in folders:
        base = folder.joinpath(*module.split("."))
        suffixes = importlib.machinery.all_suffixes()
        for path in (base / "__init__.py", *(Path(f"{base}{end}") for end in suffixes), base):
            if path.exists():
                return path
    return None


def is_installed(name: str) -> bool:
    return name == "carillon_handler" or any(
        finder.find_spec(name, None) for finder in sys.meta_path
    )


def check_imports(path: Path, root: Path, folders: list[Path], seen: set[Path]) -> None:
    """Follows only top-level imports, because those inside `try` or `if` may be optional."""
    if path in seen or path.suffix != ".py":
        return
    seen.add(path)
    for node in parse(path, root).body:
        if not isinstance(node, (ast.Import, ast.ImportFrom)):
            continue
        location, level = f"{path.relative_to(root)}:{node.lineno}", getattr(node, "level", 0)
        if level > len(path.relative_to(root).parts):
            raise SourceError(f"{location}: the import points outside the module's directory")
        within = [path.parents[level - 1]] if level else folders
        names = [alias.name for alias in node.names]
        for name in names if isinstance(node, ast.Import) else [node.module or ""]:
            found, top = find(name, within), name.split(".")[0]
            if found == path and not level and is_installed(top):
                continue  # In `email.py`, the name `email` refers to Python's own module.
            if found:
                if (
                    isinstance(node, ast.ImportFrom)
                    and found.suffix == ".py"
                    and found.stem != "__init__"
                ):
                    for one in names:
                        if one != "*" and not may_define(parse(found, root), one):
                            print(f"{location}: {found.relative_to(root)} does not define '{one}'")
                for inner in [found, *(find(f"{name}.{one}", within) for one in names)]:
                    if inner:
                        check_imports(inner, root, folders, seen)
            elif level:
                raise SourceError(f"{location}: no module named '{name}'")
            elif not is_installed(top):
                print(
                    f"{location}: '{name}' is neither in the module nor installed on this machine"
                )


def main() -> int:
    root, file, name = Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3]
    try:
        check_name(parse(root / file, root), file, name)
        check_imports(root / file, root, [(root / file).parent, root], set())
    except SourceError as error:
        print(error)
        return 65
    return 0


if __name__ == "__main__":
    sys.exit(main())

"""###),
("compile.mjs", ###"""
// Uses esbuild to compile a TypeScript handler and all its imports into one file.
//
//   node compile.mjs build ROOT FILE OUT   writes handler.mjs and its source map into OUT
//   node compile.mjs check ROOT FILE NAME  writes nothing, but also checks that NAME is exported
//
// Neither runs the handler. An error is printed as `file:line:column: text`, with exit status 65.
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { SourceMap } from "node:module";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";

/** An error in the handler's source. Its message includes the file and the line. */
export class SourceError extends Error {
  constructor(message, mistakes = []) {
    super(message);
    Object.defineProperty(this, "mistakes", { value: mistakes });
  }
}

// In a single output file, all code would share one location. So every expression that depends on the
// location is compiled to this name, and `relocate` gives each source file a name of its own. The names
// have the same length, which keeps the source map valid.
const LOCATION = "__carillon_00000";
const DEFINES = [
  `import.meta=${LOCATION}`, `__dirname=${LOCATION}.dirname`, `__filename=${LOCATION}.filename`,
  // Only ES modules lack a `module`. This one makes `require.main === module` false there too.
  `module=${LOCATION}.module`,
];
// The prelude is joined into one line, for which the source map gets an empty first line.
const PRELUDE = `
  import { createRequire as __carillon_require } from "node:module";
  import { fileURLToPath as __carillon_path, pathToFileURL as __carillon_url } from "node:url";
  function __carillon_location(url) {
    const filename = __carillon_path(url), require = __carillon_require(url);
    const resolve = (name) => {
      if (name.startsWith(".") || name.startsWith("/") || name.includes(":")) return new URL(name, url).href;
      const found = require.resolve(name);
      return found.startsWith("/") ? __carillon_url(found).href : "node:" + found;
    };
    const dirname = filename.slice(0, filename.lastIndexOf("/"));
    const load = async (name, options) => {
      const found = resolve(String(name)), bundled = globalThis.__carillon_files ?? {};
      const names = [found.replace(/js$/, "ts"), found + ".ts", found + ".js", found + "/index.ts"];
      if (String(name).startsWith(".")) names.unshift(found);
      else if (found.endsWith("js") && bundled[found]) return import(found, options);
      return bundled[names.find((one) => bundled[one])]?.() ?? import(found, options);
    };
    return { url, filename, dirname, resolve, require, load, module: { exports: {} } };
  }`.replace(/\n */g, " ");
const REQUIRE_HELPER = /^var (__require\d*) = .*typeof require\b/m;
const MAX_MISTAKES = 5;
const MAX_OPTIONAL_PACKAGES = 200;
const MAX_TRIAL_BUNDLES = 40;
/** The `URL:line` of each `import()` with a computed argument in the module's own code. */
const computedImports = new Set();
const readMeta = (out) => JSON.parse(fs.readFileSync(`${out}/meta.json`));

function esbuild(root, file, out, externals, extraFlags) {
  const flags = [
    `./${file}`, "--bundle", "--platform=node", "--format=esm", `--target=node${process.versions.node}`,
    "--keep-names", "--sourcemap", "--sources-content=false", "--log-level=warning", "--log-limit=0",
    "--color=false", `--outfile=${out}/handler.mjs`, `--metafile=${out}/meta.json`,
    ...["*.node", ...externals].map((name) => `--external:${name}`),
    ...DEFINES.map((define) => `--define:${define}`),
    "--log-override:unsupported-dynamic-import=warning", ...extraFlags,
  ];
  const run = spawnSync("esbuild", flags, { cwd: root, encoding: "utf8", maxBuffer: 64 << 20 });
  if (run.error) throw new Error(`cannot run esbuild: ${run.error.message}`);
  for (const [, where, line] of run.stderr.matchAll(/\[unsupported-dynamic-import\]\n\n {4}(.+):(\d+):\d+:\n/g)) {
    if (!where.includes("node_modules/")) computedImports.add(`${pathToFileURL(path.join(root, where))}:${line}`);
  }
  if (run.status === 0) return [];
  const found = [...run.stderr.matchAll(/\[ERROR\] (.*)\n(?:\n {4}(.+):(\d+):(\d+):\n)?/g)];
  if (found.length === 0) throw new Error(`esbuild failed: ${run.stderr.trim() || run.signal}`);
  return found.map(([, text, where, line, column]) => ({
    text,
    file: where ?? file,
    location: where ? `${where}:${line}:${Number(column) + 1}` : file,
    missing: /^Could not resolve "(.*)"$/.exec(text)?.[1],
  }));
}

/** Packages often refer to others that they load only on demand, such as database drivers. */
const isOptional = (mistake) => mistake.missing !== undefined && /(^|\/)node_modules\//.test(mistake.file);

function bundle(root, file, out, extraFlags = []) {
  let mistakes = esbuild(root, file, out, [], extraFlags);
  if (mistakes.length > 0 && mistakes.every(isOptional)) {
    const optional = [...new Set(mistakes.map((mistake) => mistake.missing))];
    mistakes = esbuild(root, file, out, optional.slice(0, MAX_OPTIONAL_PACKAGES), extraFlags);
  }
  if (mistakes.length === 0) return;
  const own = mistakes.filter((mistake) => !isOptional(mistake));
  throw summary(own.length > 0 ? own : mistakes);
}

function ownFiles(folder) {
  return fs.readdirSync(folder, { withFileTypes: true }).flatMap((one) => {
    if (/^\.|^node_modules$|\.(d|test|spec)\.\w+$/.test(one.name)) return [];
    const file = path.join(folder, one.name);
    return one.isDirectory() ? ownFiles(file) : /\.[mc]?[jt]s$/.test(file) ? [file] : [];
  });
}

/**
 * Adds each file that compiles to the bundle, where it runs only if a computed `import()` names it. A file
 * that was compiled separately would get its own copy of the state that it shares. Returns the flags.
 */
function bundleOwnFiles(root, file, out) {
  const flags = [`--inject:${out}/files.mjs`];
  const entry = (one) => `${JSON.stringify(pathToFileURL(one))}: () => import(${JSON.stringify(one)})`;
  let tries = 0;
  const add = (files) => {
    fs.writeFileSync(`${out}/files.mjs`, `globalThis.__carillon_files = {${files.map(entry)}};`);
    bundle(root, file, out, flags);
    checkImports(root, readMeta(out).inputs, false);
    return files;
  };
  const compilable = (files) => {
    try {
      return files.length > 0 && tries++ < MAX_TRIAL_BUNDLES ? add(files) : [];
    } catch (error) {
      if (!(error instanceof SourceError)) throw error;
      const rest = files.filter((one) => !error.mistakes.some((bad) => path.join(root, bad.file) === one));
      if (rest.length < files.length) return compilable(rest);
      return rest.length > 1 ? [rest.splice(rest.length / 2), rest].flatMap(compilable) : [];
    }
  };
  add(compilable(ownFiles(root).filter((one) => one !== path.join(root, file))));
  return flags;
}

function summary(mistakes) {
  const lines = mistakes.map((mistake) => `${mistake.location}: ${mistake.text}`);
  const more = lines.length > MAX_MISTAKES ? [`and ${lines.length - MAX_MISTAKES} more`] : [];
  return new SourceError([...lines.slice(0, MAX_MISTAKES), ...more].join("\n"), mistakes);
}

/** Rejects imports that only esbuild resolves: outside the module, or (for Node) without an extension. */
function checkImports(root, inputs, isLoadedByNode) {
  for (const [file, { imports }] of Object.entries(inputs).filter(([file]) => !file.startsWith("../"))) {
    for (const { path: found, original: name = found, kind } of imports.filter((one) => !one.external)) {
      const refuse = (text) => {
        const isImport = (line) => line.includes(`"${name}"`) || line.includes(`'${name}'`);
        throw new SourceError(`${locationOf(root, file, isImport)}: "${name}" ${text}`);
      };
      if (found.startsWith("../")) refuse(`is outside the module's directory, at ${found}`);
      const isStatic = file.endsWith(".mjs") && kind === "import-statement" && name.startsWith(".");
      if (isLoadedByNode && isStatic && path.join(path.dirname(file), name.replace(/[?#].*/, "")) !== found) {
        refuse(`is not a file, and Node does not add file extensions: import ${path.basename(found)}`);
      }
    }
  }
}

/** Returns `file:line` for the first line that matches. */
export function locationOf(root, file, isMatch) {
  const line = fs.readFileSync(path.join(root, file), "utf8").split("\n").findIndex(isMatch) + 1;
  return `${file}:${Math.max(line, 1)}`;
}

/**
 * `relocate` finds esbuild's helper for `require` by its name, which must therefore not occur in any source,
 * not even as a property or in a string. esbuild chooses another name if a global variable has the usual one.
 */
function avoidNameClashes(root, file, out, flags) {
  const sources = Object.keys(readMeta(out).inputs).map((one) => path.join(root, one)).filter(fs.existsSync);
  const used = new Set(sources.flatMap((one) => fs.readFileSync(one, "latin1").match(/\b__require\d*\b/g) ?? []));
  if (used.size === 0) return;
  const reserved = `${out}/reserved.mjs`;
  fs.writeFileSync(reserved, `globalThis.__carillon_undefined?.(${[...used].join(", ")});`);
  bundle(root, file, out, [...flags, `--inject:${reserved}`]);
  fs.rmSync(reserved);
}

/** Gives `import.meta`, `__dirname`, `require` and `import()` the meaning that they have in their source files. */
function relocate(code, map, entry) {
  const decoded = new SourceMap(map);
  const numbers = new Map([[entry, 0]]);
  const helper = REQUIRE_HELPER.exec(code)?.[1] ?? LOCATION;
  const pattern = new RegExp(`(?<![\\w$])(${LOCATION}|${helper}|import(?=\\())(?![\\w$])`, "g");
  const lines = code.split("\n").map((line, row) =>
    line.replace(pattern, (name, _, column) => {
      const { originalSource: source, originalLine, generatedLine, generatedColumn } = decoded.findEntry(row, column);
      // esbuild's own helpers have no source.
      if (generatedLine !== row) return name;
      const isCall = generatedColumn === column && line[column - 1] !== ".";
      if (name === "import" && !(isCall && computedImports.has(`${source}:${originalLine + 1}`))) return name;
      if (!numbers.has(source)) numbers.set(source, numbers.size);
      return names(numbers.get(source))[[LOCATION, helper, "import"].indexOf(name)].padEnd(name.length);
    }),
  );
  const declarations = [...numbers].map(([source, number]) => {
    const [location, require, load] = names(number);
    const members = `{ require: ${require}, load: ${load} } = ${location}`;
    return `var ${location} = __carillon_location(${JSON.stringify(source)}), ${members};`;
  });
  if (lines[0].startsWith("#!")) lines[0] = "";
  map.mappings = `;${map.mappings}`;
  return [PRELUDE + declarations.join(""), ...lines].join("\n");
}

const names = (number) => ["__carillon_", "__rq", "$"].map((prefix) => prefix + String(number).padStart(5, "0"));

/** Returns the names that the file exports, or null if only running it can tell. */
export function compile(root, file, out) {
  // esbuild reports paths with symbolic links resolved.
  [root, out] = [fs.realpathSync(root), fs.realpathSync(out)];
  bundle(root, file, out);
  const read = (name) => fs.readFileSync(`${out}/${name}`, "utf8");
  const meta = readMeta(out);
  checkImports(root, meta.inputs, file.endsWith(".mjs"));
  const flags = computedImports.size > 0 && !file.endsWith(".mjs") ? bundleOwnFiles(root, file, out) : [];
  if (REQUIRE_HELPER.test(read("handler.mjs"))) avoidNameClashes(root, file, out, flags);
  const map = JSON.parse(read("handler.mjs.map"));
  map.sources = map.sources.map((source) => sourceURL(out, source));
  const code = relocate(read("handler.mjs"), map, pathToFileURL(path.join(root, file)).href);
  fs.writeFileSync(`${out}/handler.mjs`, code);
  fs.writeFileSync(`${out}/handler.mjs.map`, JSON.stringify(map));
  const output = Object.values(meta.outputs).find((one) => one.entryPoint);
  const isCommonJS = /^export default require_\w*\(\);$/m.test(code);
  return isCommonJS ? null : output.exports;
}

/** Newer versions of esbuild write relative URLs, older ones relative paths. */
function sourceURL(out, source) {
  const plain = path.resolve(out, source);
  return fs.existsSync(plain) ? pathToFileURL(plain).href : new URL(source, pathToFileURL(`${out}/`)).href;
}

/** Returns the error for a file that does not export the function `name`. */
export function missingExport(file, name, exported) {
  const what = name === "default" ? "has no default export" : `does not export a function '${name}'`;
  const hint =
    exported.length === 0
      ? `add 'export ${name === "default" ? "default async function " : `async function ${name}`}(context) {…}'`
      : `it exports ${exported.slice(0, 20).join(", ")}: select one, such as "${file}#${exported[0]}"`;
  return new SourceError(`${file}:1: the file ${what}; ${hint}`);
}

function check(root, file, name) {
  const out = fs.mkdtempSync(path.join(os.tmpdir(), "carillon-check-"));
  try {
    const exported = compile(root, file, out);
    if (exported && !exported.includes(name)) throw missingExport(file, name, exported);
  } catch (error) {
    if (/\.[mc]?ts$/.test(file) || !error.mistakes?.length) throw error;
    // JavaScript is loaded by Node, which accepts some code that esbuild rejects.
    const isRead = (one) => spawnSync(process.execPath, ["--check", path.join(root, one.file)]).status === 0;
    const isImport = (one) => one.missing !== undefined || one.text.startsWith("No matching export");
    const real = error.mistakes.slice(0, 20).filter((one) => isImport(one) || !isRead(one));
    if (real.length > 0) throw summary(real);
  } finally {
    fs.rmSync(out, { recursive: true });
  }
}

if (import.meta.url === pathToFileURL(fs.realpathSync(process.argv[1])).href) {
  const [verb, ...rest] = process.argv.slice(2);
  try {
    (verb === "check" ? check : compile)(...rest);
  } catch (error) {
    console.error(error.message);
    process.exitCode = error instanceof SourceError ? 65 : 70;
  }
}

"""###),
("context.mjs", ###"""
// The argument of a JavaScript or TypeScript handler, built on the protocol that all handlers use.
// carillon-handler.d.ts describes it.
import fs from "node:fs";
import { format, types } from "node:util";

const { env } = process;
const EVENT_NAME = /^[\w-]+([.:][\w-]+)*$/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const MAX_DEPTH = 64;
// Before Node.js 21, JSON gives no access to a number's digits, so they pass through a marked string.
const MARK = `bigint${Math.random()}:`;

/** Like JSON.parse, but an integer beyond 2^53 becomes a bigint. */
function fromJSON(content) {
  const text = String(content);
  const mark = (token) => (/^-?\d+$/.test(token) && !Number.isSafeInteger(+token) ? `"${MARK}${token}"` : token);
  const marked = /\d{16}/.test(text) ? text.replace(STRING_OR_NUMBER, mark) : text;
  if (marked === text) return JSON.parse(text);
  const isMarked = (item) => typeof item === "string" && item.startsWith(MARK);
  return JSON.parse(marked, (_, item) => (isMarked(item) ? BigInt(item.slice(MARK.length)) : item));
}

/** Writes the whole text, and waits if the pipe is currently full. */
export function write(descriptor, text) {
  const bytes = Buffer.from(text);
  for (let done = 0; done < bytes.length; ) {
    try {
      done += fs.writeSync(descriptor, bytes, done);
    } catch (error) {
      if (error.code !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

/** Sends one line on descriptor 4. */
export function report(line) {
  write(4, `${toJSON(line, "a report")}\n`);
}

/** Like JSON.stringify, but passes each value that it would drop or turn into `null` or `{}` to `onLoss`. */
function encode(value, onLoss) {
  const [paths, depths] = [new Map(), new Map()];
  const text = JSON.stringify(value, function (key, given) {
    const item = types.isBoxedPrimitive(given) ? given.valueOf() : given;
    if (typeof item === "bigint") return MARK + item;
    const path = paths.has(this) ? `${paths.get(this)}/${key}` : "";
    const kind = item === null && this[key] instanceof Date ? "an invalid date" : unfitKind(item);
    if (kind) onLoss(`${path || "it"} is ${kind}`, item);
    if (typeof item === "object" && item !== null) {
      paths.set(item, path);
      depths.set(item, (depths.get(this) ?? 0) + 1);
      if (depths.get(item) > MAX_DEPTH) onLoss(`${path} is nested more than ${MAX_DEPTH} levels deep`);
    }
    // A lone surrogate, which truncating a string can leave, cannot be encoded in UTF-8.
    return typeof item === "string" ? Buffer.from(item).toString() : item;
  });
  return text?.replace(new RegExp(`"${MARK}(-?\\d+)"`, "g"), "$1");
}

function toJSON(value, what) {
  return encode(value, (problem) => {
    throw new TypeError(`${what} is not JSON serializable: ${problem}`);
  });
}

/** Omits the methods of an object, as JSON.stringify does. Any other loss is an error. */
export function resultToJSON(value) {
  if (types.isGeneratorObject(value)) throw new TypeError("it is a Generator, whose code has not run");
  return encode(value, (problem, item) => {
    if (item === value || !["function", "symbol"].includes(typeof item)) throw new TypeError(problem);
  });
}

function unfitKind(item) {
  if (typeof item === "number") return Number.isFinite(item) ? null : String(item);
  if (["function", "symbol"].includes(typeof item)) return `a ${typeof item}`;
  if (typeof item !== "object" || item === null || Array.isArray(item)) return null;
  if (item instanceof Promise) return "a promise: await it";
  if (item instanceof Error) return "an Error: throw it, or return its message";
  // Map, Set, RegExp, generators and the like keep their contents where JSON does not look.
  const tag = Object.prototype.toString.call(item).slice(8, -1);
  return tag !== "Object" && Object.keys(item).length === 0 ? `of type ${tag}` : null;
}

function readInput() {
  const bytes = fs.readFileSync(env.CARILLON_PAYLOAD);
  if ((env.CARILLON_CONTENT_TYPE ?? "application/json") !== "application/json") return { payload: bytes };
  const payload = bytes.length > 0 ? fromJSON(bytes) : {};
  // The execution records its event, but a requeue may have replaced the payload.
  const isEvent =
    env.CARILLON_EVENT &&
    ["EVENT", "REQUEUE"].includes(env.CARILLON_ORIGIN) &&
    ["event", "id", "offset", "time", "source"].every((key) => payload?.[key] !== undefined);
  if (!isEvent) return { payload };
  const { event: name, id, offset, time, source, key = "", payload_base64: base64 } = payload;
  const inner = base64 === undefined ? (payload.payload ?? {}) : Buffer.from(base64, "base64");
  const { count = 1, replayed = false, headers = {} } = payload;
  const event = { name, id, offset, time: new Date(time), source, key, count, replayed, headers, payload: inner };
  return { payload: inner, event };
}

function readFlow() {
  const items = env.CARILLON_CHILDREN ? fromJSON(fs.readFileSync(env.CARILLON_CHILDREN)) : [];
  const children = items.map(({ result_base64: base64, item_number, exit_code, ...child }) => ({
    ...child,
    itemNumber: item_number ?? 0,
    exitCode: exit_code ?? 0,
    result: base64 === undefined ? child.result : Buffer.from(base64, "base64"),
  }));
  const results = mapGroups(children, "step", (entries) =>
    entries.some((entry) => entry.host) ? mapGroups(entries, "host", resultOf) : resultOf(entries),
  );
  return {
    parent: env.CARILLON_PARENT ?? null,
    run: env.CARILLON_RUN ?? null,
    startedBy: env.CARILLON_STARTED_BY ?? null,
    startedByName: env.CARILLON_STARTED_BY_NAME ?? null,
    workspace: env.CARILLON_WORKSPACE ?? null,
    step: env.CARILLON_STEP ?? null,
    host: env.CARILLON_HOST,
    item: env.CARILLON_ITEM_JSON && fromJSON(env.CARILLON_ITEM_JSON),
    outcome: env.CARILLON_OUTCOME ?? null,
    children,
    results,
  };
}

/** Groups the entries by a member, and converts each group. Entries in which it is empty are omitted. */
function mapGroups(entries, member, convert) {
  // The object has no prototype, because a step or a host may have any name.
  const groups = Object.create(null);
  for (const entry of entries) if (entry[member]) (groups[entry[member]] ??= []).push(entry);
  for (const name of Object.keys(groups)) groups[name] = convert(groups[name]);
  return groups;
}

/** Returns the result of one step on one host, which is a list if the step ran for several items. */
function resultOf(entries) {
  const list = [];
  for (const { itemNumber, result } of entries) if (itemNumber) list[itemNumber - 1] = result;
  return list.length > 0 ? Array.from(list, (result) => result ?? null) : entries[0].result;
}

function readSecret(name) {
  if (!(env.CARILLON_SECRET_NAMES?.split(" ") ?? []).includes(name)) {
    throw new Error(`the job has no secret ${format("%o", name)}: add it to the job's "secrets"`);
  }
  return fs.readFileSync(`${env.CARILLON_SECRETS}/${name}`);
}

function seconds(value, method) {
  if (Number.isFinite(value) && value >= 0) return value;
  if (typeof value === "string" && /^(\d+(ms|[smhd]))+$/.test(value)) return value;
  throw new RangeError(`${method} takes a number of seconds or a text such as "10m", not ${format("%o", value)}`);
}

/** In a reused process, a context can outlive its attempt. It must then not report for another one. */
export function makeContext(signal, isCurrent) {
  const send = (line) => {
    if (isCurrent()) report(line);
  };
  const config = fs.readFileSync(env.CARILLON_CONFIG, "utf8");
  const date = (text) => (text ? new Date(text) : undefined);
  const printer = (descriptor) => (...values) => {
    if (isCurrent()) write(descriptor, `${format(...values)}\n`);
  };
  return {
    event: undefined,
    ...readInput(),
    ...readFlow(),
    config: config ? fromJSON(config) : {},
    execution: env.CARILLON_EXECUTION,
    job: env.CARILLON_JOB,
    attempt: Number(env.CARILLON_ATTEMPT),
    maxAttempts: Number(env.CARILLON_MAX_ATTEMPTS),
    isLastAttempt: env.CARILLON_IS_LAST_ATTEMPT === "1",
    lastError: env.CARILLON_LAST_ERROR ?? "",
    traceparent: env.TRACEPARENT ?? "",
    token: env.CARILLON_TOKEN,
    due: date(env.CARILLON_DUE),
    dueDate: env.CARILLON_DUE?.slice(0, 10),
    deadline: date(env.CARILLON_DEADLINE),
    signal,
    log: Object.assign(printer(1), { info: printer(1), warn: printer(2), error: printer(2) }),
    secret: (name) => readSecret(name).toString(),
    secretBytes: readSecret,
    progress(percent, message = "") {
      if (!(typeof percent === "number" && percent >= 0 && percent <= 100)) {
        throw new RangeError(`progress must be a number from 0 to 100, not ${format("%o", percent)}`);
      }
      send({ progress: percent, message: String(message) });
    },
    emit(name, payload, { key = "", notBefore } = {}) {
      if (typeof name !== "string" || !EVENT_NAME.test(name)) {
        throw new TypeError(
          `invalid event name ${format("%o", name)}: use letters, digits, '_' and '-', separated by dots or colons`,
        );
      }
      if (notBefore !== undefined && !(notBefore instanceof Date && Number.isFinite(notBefore.getTime()))) {
        throw new TypeError(`notBefore must be a Date, not ${format("%o", notBefore)}`);
      }
      const json = toJSON(payload, `the payload of ${name}`);
      send({ name, key: String(key), payload: json && fromJSON(json), not_before: notBefore?.toISOString() });
    },
    retryAfter: (duration) => send({ retry_after: seconds(duration, "retryAfter") }),
    noRetry: () => send({ final: true }),
    snooze: (duration) => send({ snooze: seconds(duration, "snooze") }),
    hold(duration, options = {}) {
      if (typeof options !== "object") {
        throw new TypeError("hold takes a number of seconds and an optional { scope, name }");
      }
      const { scope = "key", name = "" } = options;
      send({ hold: { scope, name: String(name), seconds: seconds(duration, "hold"), snooze: true } });
    },
  };
}

"""###),
("conversations.cjs", ###"""
"use strict";
// The launcher of a module's functions uses this file too, so it must require nothing from the package.
const { performance } = require("node:perf_hooks");

/**
 * A connection on which the call expects an answer. A client library may return a promise that only its
 * socket's listener settles, or take a callback, so that no `await` shows its work.
 */
class Conversation {
  #bytes = 0;
  #time = 0;
  #isAnswered = false;

  /** @param {import("node:net").Socket} socket @param {boolean} isOwn Whether the call has opened the connection. */
  constructor(socket, isOwn) {
    this.socket = socket;
    this.isOwn = isOwn;
  }

  ask() {
    [this.#bytes, this.#time, this.#isAnswered] = [this.socket.bytesRead ?? 0, performance.now(), false];
  }

  get hasEnded() {
    const { destroyed, writableEnded, bytesRead = 0 } = this.socket;
    return destroyed || writableEnded || bytesRead !== this.#bytes;
  }

  /** Some protocols never answer, so silence counts for long only while a promise waits. @param {boolean} hasPromise */
  isBusy(hasPromise) {
    if (this.socket.destroyed) return false;
    if ((this.socket.bytesRead ?? 0) !== this.#bytes) {
      this.ask();
      this.#isAnswered = true;
    }
    const silence = performance.now() - this.#time;
    if (this.#isAnswered) return (hasPromise || this.isOwn) && silence < 100;
    return hasPromise || (this.isOwn && silence < 1000);
  }
}

/** The conversations of one call. */
class Conversations {
  /** @type {Map<object, Conversation>} */
  #all = new Map();
  #own = new WeakSet();

  /** @param {import("node:net").Socket} socket @param {boolean} isNew */
  ask(socket, isNew) {
    if ("_isStdio" in socket) return;
    if (isNew) this.#own.add(socket);
    if (this.#all.size % 256 === 255 && !this.#all.has(socket)) this.dropEnded();
    const one = this.#all.get(socket) ?? new Conversation(socket, this.#own.has(socket));
    this.#all.set(socket, one);
    one.ask();
  }

  /** What was answered before the function returned has been awaited. */
  dropEnded() {
    for (const [socket, one] of this.#all) if (one.hasEnded) this.#all.delete(socket);
  }

  /** @param {boolean} hasPromise */
  areBusy(hasPromise) {
    return [...this.#all.values()].some((one) => one.isBusy(hasPromise));
  }
}

module.exports = { Conversations };

"""###),
("launch.mjs", ###"""
// Calls the function of a JavaScript or TypeScript handler, and reports the outcome.
//
//   node launch.mjs ROOT FILE NAME OWN [COMPILED]
//
// COMPILED is the directory that compile.mjs wrote to. Without it, a TypeScript file is compiled into OWN.
import { AsyncResource } from "node:async_hooks";
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { format, inspect } from "node:util";
import { SourceError, compile, missingExport, locationOf } from "./compile.mjs";
import { makeContext, report, resultToJSON, write } from "./context.mjs";
import { Work, finishWrites, idle } from "./unawaited.mjs";

const [given, file, name, own, compiled] = process.argv.splice(2);
const root = fs.realpathSync(given);
const here = path.dirname(fileURLToPath(import.meta.url));
// The directories to clear between attempts, if the process is reused.
const reusedDirectories = JSON.parse(process.env.CARILLON_REUSE ?? "null");
const exit = process.exit.bind(process);
let isOver = false;
let maxUnawaitedSeconds;
let cancellation = new AbortController();

function end(status) {
  isOver = true;
  exit(status);
}

function reportFailure(message, details = message) {
  write(2, `${details.replaceAll(`${pathToFileURL(root).href}/`, "").replaceAll(`${root}/`, "")}\n`);
  report({ error: message.slice(0, 4000).replaceAll("\0", "") });
}

function fail(error) {
  if (error instanceof SourceError) {
    reportFailure(error.message);
  } else {
    const details = inspect(error).split("\n").filter((line) => !isOwnFrame(line));
    reportFailure(messageOf(error), details.join("\n"));
  }
  end(1);
}

function isOwnFrame(line) {
  // The last frame may open the list of the error's properties.
  if (!/^\s+at /.test(line) || line.endsWith("{")) return false;
  return line.includes(`${here}/`) || /node:(internal|async_hooks)/.test(line);
}

function messageOf(error) {
  if (typeof error?.message === "string" && error.message) return error.message;
  // A connection that fails at several addresses has a message only in each of its errors.
  if (error?.errors?.length) return error.errors.map(messageOf).join("; ");
  return error instanceof Error ? error.name : format("%s", error) || "the handler threw an empty string";
}

/** Returns an error about the function as a whole, located at its declaration. */
function mistake(text) {
  const word = name.replace(/\W/g, "\\$&");
  const declaration = new RegExp(
    name === "default"
      ? "export\\s+default|as\\s+default|module\\.exports\\s*="
      : `(function[\\s*]+|(const|let|var)\\s+|exports\\.|^\\s*(async\\s+)?)${word}\\s*[(=:<]`,
  );
  return new SourceError(`${locationOf(root, file, (line) => declaration.test(line))}: ${text}`);
}

/** Adds the file and line to a load error, because Node's message lacks them. */
function locate(error, url) {
  if (!(error instanceof Error)) return error;
  const message = error.message.split("\n")[0];
  const importer = /imported from (.*)$/.exec(message)?.[1] ?? error.requireStack?.[0];
  if (importer?.startsWith(`${root}/`)) {
    const wanted = /'(.*?)'/.exec(message)?.[1] ?? "";
    const last = wanted.startsWith("/") ? path.basename(wanted) : wanted;
    const isImport = (line) => /\b(import|from|require)\b.*["'`]/.test(line) && line.includes(last);
    const location = locationOf(root, path.relative(root, importer), isImport);
    const text = message.replace(/ imported from .*$/, "").replaceAll(`${root}/`, "");
    return new SourceError(`${location}: ${text}`);
  }
  if (!(error instanceof SyntaxError)) return error;
  const marked = /^(?:file:\/\/)?(\/.*):(\d+)$/m;
  let found = marked.exec(error.stack);
  if (!found && !error.stack.includes(`${root}/`)) {
    // Node prints the location in an ES module only if nothing catches the error. No code runs before it.
    const probe = ["--input-type=module", "-e", `import ${JSON.stringify(url)}`];
    found = marked.exec(spawnSync(process.execPath, probe, { encoding: "utf8", timeout: 30_000 }).stderr);
  }
  if (!found) return error;
  const source = fs.existsSync(found[1]) ? found[1] : decodeURIComponent(found[1]);
  return new SourceError(`${path.relative(root, source)}:${found[2]}: ${message}`);
}

function importFile(source) {
  const url = pathToFileURL(source).href;
  return import(url).catch((error) => Promise.reject(locate(error, url)));
}

function importCompiled() {
  if (compiled) return importFile(`${compiled}/handler.mjs`);
  fs.mkdirSync(own, { recursive: true });
  compile(root, file, own);
  return importFile(`${own}/handler.mjs`);
}

/** Before version 22, Node reads `export` in a `.js` file only if a package.json says so. */
function retryAsModule(error) {
  const isModule = /: (Unexpected token 'export'|Cannot use import statement outside)/.test(error?.message);
  if (!isModule || !error.message.startsWith(`${file}:`)) throw error;
  if (!spawnSync("esbuild", ["--version"]).error) return importCompiled();
  throw new SourceError(`${error.message}; this version of Node needs the extension .mjs for an ES module`);
}

async function load() {
  const exported = /\.[mc]?ts$/.test(file)
    ? await importCompiled()
    : await importFile(path.join(root, file)).catch(retryAsModule);
  const ownLimit = exported.maxUnawaitedSeconds ?? exported.default?.maxUnawaitedSeconds;
  maxUnawaitedSeconds = process.env.CARILLON_AWAIT_WORK === "0" ? 0 : (ownLimit ?? 10);
  if (!(typeof maxUnawaitedSeconds === "number" && maxUnawaitedSeconds >= 0)) {
    throw new SourceError(`${file}:1: maxUnawaitedSeconds must be 0 or more, not ${inspect(maxUnawaitedSeconds)}`);
  }
  // `module.exports` is the default export, even if it has a `default` of its own.
  const found = [exported[name], exported.default?.[name]].find((value) => typeof value === "function");
  if (found && Object.hasOwn(found === exported[name] ? exported : exported.default, name)) return found;
  if (name in exported && name !== "default") throw mistake(`the export '${name}' is not a function`);
  const all = { ...(typeof exported.default === "object" ? exported.default : {}), ...exported };
  const functions = Object.keys(all).filter((key) => typeof all[key] === "function");
  if (name in exported && name === "default") {
    const hint = functions.length > 0 ? `; select one, such as "${file}#${functions[0]}"` : "";
    throw mistake(`the default export is not a function${hint}`);
  }
  throw missingExport(file, name, functions.filter((key) => key !== "module.exports"));
}

/** Whether the function names its second parameter like a callback, as in `(job, done)`, and uses it. */
function takesCallback(handler) {
  const source = Function.prototype.toString.call(handler).replace(/\/\*.*?\*\/|(?<![:"'`])\/\/[^\n]*/gs, "");
  // The first parameter may be a pattern with defaults, and a bundler adds digits to a name that is taken.
  const name = /^[^(]*\(\s*(?:[\w$]+|\{.*?\})\s*,\s*((?:done|cb|callback)\d*)\s*[,)]/s.exec(source)?.[1];
  return handler.length > 1 && Boolean(name) && source.split(new RegExp(`\\b${name}\\b`)).length > 2;
}

/** Returns the value that the function passes to its callback, unless its promise has one first. */
function callWithCallback(invoke) {
  return new Promise((resolve, reject) => {
    const returned = invoke((error, value) => (error ? reject(error) : resolve(value)));
    if (returned instanceof Promise) returned.then((value) => value === undefined || resolve(value), reject);
    idle.listener = () => setImmediate(reject, mistake("the function has ended without calling its callback"));
  }).finally(() => (idle.listener = null));
}

async function call(handler, context) {
  const work = new Work(maxUnawaitedSeconds, handler.length > 1);
  // A value that the function gives to an AsyncLocalStorage must not reach the next attempt.
  const invoke = (...more) =>
    new AsyncResource("attempt").runInAsyncScope(() => work.run(() => handler(context, ...more)));
  let value;
  let hasEnded = true;
  process.exitCode = undefined; // Only a code that this call sets can fail it.
  try {
    value = await (takesCallback(handler) ? callWithCallback(invoke) : invoke());
    // The wait must not turn a finished attempt into a timeout.
    const remaining = ((context.deadline ?? Infinity) - Date.now()) / 1000;
    const seconds = Math.min(work.seconds, remaining - Math.min(1, remaining / 5));
    if (work.seconds) hasEnded = await work.finish(seconds, cancellation.signal);
  } finally {
    // An unhandled rejection is detected only after the current turn of the event loop.
    await new Promise((resolve) => setImmediate(resolve));
    hasEnded = hasEnded && (await finishWrites());
  }
  // An interrupted function has no valid result, whoever sent the signal.
  cancellation.signal.throwIfAborted();
  if (!hasEnded) {
    const advice = `await it, or export maxUnawaitedSeconds from ${file} (0 ends such work at once)`;
    report({ final: true }); // A retry would repeat the work that has ended.
    throw mistake(`the function has returned, but some of its work has not ended in time: ${advice}`);
  }
  if (Number(process.exitCode)) throw mistake(`the function set process.exitCode to ${process.exitCode}`);
  let result;
  try {
    result = resultToJSON(value);
  } catch (error) {
    // The function has done its work, which a retry would repeat.
    report({ final: true });
    throw mistake(`the result is not JSON serializable: ${messageOf(error).split("\n")[0]}`);
  }
  if (result !== undefined) write(3, result);
  report({ unfinished: false });
}

async function run() {
  const unfinished = mistake("the function did not return").message;
  const begin = () => {
    // Report this in advance, because no `exit` handler runs if the process is replaced or ended natively.
    report({ unfinished });
    const { signal } = cancellation;
    return makeContext(signal, () => signal === cancellation.signal);
  };
  const context = begin();
  const reuse = reusedDirectories && (await import("./reuse.mjs"));
  const handler = await load();
  const restoreDirectories = reuse?.rememberDirectories(reusedDirectories);
  const variables = reuse && new Map(Object.entries(process.env));
  await call(handler, context);
  while (reuse?.waitForCall()) {
    cancellation = new AbortController();
    await reuse.catchUp();
    restoreDirectories();
    cancellation.signal.throwIfAborted();
    reuse.acceptCall(variables);
    await call(handler, begin());
  }
  // Open connections and timers must not keep the attempt alive.
  end(0);
}

// Otherwise the exit would drop the output that is still queued.
for (const stream of [process.stdout, process.stderr]) stream._handle?.setBlocking?.(true);
process.on("SIGTERM", () => cancellation.abort(new Error("the attempt was stopped")));
process.on("uncaughtException", fail);
process.on("unhandledRejection", fail);
process.on("beforeExit", () =>
  idle.listener ? idle.listener() : fail(mistake("the function awaits a promise that can never settle")),
);
process.on("exit", (status) => {
  if (isOver) return;
  reportFailure(mistake(`the process exited with code ${status} before the function returned`).message);
  process.exitCode = status || 1;
});
Work.prepare();
run().catch(fail);

"""###),
("launch.py", ###"""
"""Calls the function of a Python handler.

python3 launch.py ROOT FILE NAME [COMPILED]

Python compiles its main file at every start, so the code is in a module, which has byte code.
"""

import os
import sys

if __name__ == "__main__":
    __import__("carillon_launch").main()
elif __name__ == "__mp_main__":
    # The child inherits the function's path, in which another `carillon_handler` may come first.
    inherited, root = sys.path, os.environ["CARILLON_FUNCTION_ROOT"]
    outside = [path for path in inherited if not f"{path}/".startswith(f"{root}/")]
    sys.path = [os.path.dirname(__file__), *outside]
    import carillon_launch

    sys.path = inherited
    carillon_launch.prepare_spawned_process()

"""###),
("precompile.py", ###"""
"""Compiles the Python files of a bundle into one file, without running them.

python3 precompile.py ROOT OUTPUT

OUTPUT has Python's magic number, the offset of the index, the code objects, and the index.
"""

import importlib.util
import marshal
import sys
import time
from pathlib import Path

index, deadline = {}, time.monotonic() + 90
with open(sys.argv[2], "wb") as output:
    output.seek(8)
    for path in Path(sys.argv[1]).resolve().rglob("*.py"):
        if time.monotonic() > deadline or output.tell() > 128 << 20:
            break
        try:
            code = marshal.dumps(compile(path.read_bytes(), str(path), "exec"))
        except Exception:
            continue  # An attempt that imports the file reports the error.
        index[str(path)] = output.tell(), output.write(code)
    header = importlib.util.MAGIC_NUMBER + output.tell().to_bytes(4, "little")
    marshal.dump(index, output)
    output.seek(0)
    output.write(header)

"""###),
("reuse.mjs", ###"""
// Lets one process serve several attempts. Sandbox/CallChannel.swift describes the protocol.
import fs from "node:fs";

const [CALLS, REPLIES, VARIABLES] = [5, 6, 7];
const { env } = process;
const buffer = Buffer.alloc(8);
const readMounts = () => fs.readFileSync("/proc/self/mountinfo", "latin1");

function reply(number) {
  buffer.writeUIntLE(number, 0, 6);
  fs.writeSync(REPLIES, buffer);
}

/** Returns a function that restores the umask and the directories' entries to what they are now. */
export function rememberDirectories(paths) {
  const [mounts, current, umask] = [readMounts(), process.cwd(), process.umask()];
  const list = (path) => {
    let found;
    try {
      found = fs.readdirSync(path, { withFileTypes: true });
    } catch (error) {
      // A sandbox creates directories that lead to its mounts, and the job's user may not list them.
      if (error.code === "EACCES" && !paths.includes(path)) return [];
      throw error;
    }
    // The files of a mounted directory are not the attempt's.
    const hasMount = mounts.includes(`${fs.realpathSync(path, "latin1").replaceAll(" ", "\\040")}/`);
    const inner = found.flatMap((one) => (one.isDirectory() && !hasMount ? list(`${path}/${one.name}`) : []));
    return [[path, new Set(found.map((one) => one.name))], ...inner];
  };
  const entries = paths.flatMap(list);
  return () => {
    process.umask(umask);
    process.chdir(current);
    for (const [directory, kept] of entries) {
      const added = fs.readdirSync(directory).filter((name) => !kept.has(name));
      if (fs.lstatSync(directory).isSymbolicLink() || (added.length > 0 && readMounts() !== mounts)) {
        throw new Error("the removal might reach files outside the directory");
      }
      for (const name of added) fs.rmSync(`${directory}/${name}`, { recursive: true });
    }
  };
}

/** Reports that the function has returned, and blocks the event loop. Returns false if no call follows. */
export function waitForCall() {
  reply(Math.max(1, process.resourceUsage().maxRSS));
  for (;;) {
    try {
      return fs.readSync(CALLS, buffer, 0, 1, null) === 1;
    } catch (error) {
      if (error.code !== "EINTR") throw error;
    }
  }
}

/**
 * Runs overdue timers and notices closed connections before the call is accepted. Their output belongs to
 * no attempt, and if one of them throws, the worker gives the attempt to a new process.
 */
export async function catchUp() {
  const streams = [process.stdout, process.stderr].map((stream) => [stream, stream.write]);
  const discard = (...values) => {
    if (typeof values.at(-1) === "function") process.nextTick(values.at(-1));
    return true;
  };
  for (const [stream] of streams) stream.write = discard;
  // The first turn of the event loop reads the end of a connection, and the second one closes it.
  await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
  for (const [stream, write] of streams) stream.write = write;
}

/** Updates `variables`, which began as a copy of the environment after the import, and restores them. */
export function acceptCall(variables) {
  // The file still holds the outputs of the previous attempt.
  if (variables.has("CARILLON_OUTPUT")) fs.truncateSync(variables.get("CARILLON_OUTPUT"));
  for (const entry of fs.readFileSync(VARIABLES, "utf8").split("\0").slice(0, -1)) {
    const mark = entry.indexOf("=");
    if (mark < 0) variables.delete(entry);
    else variables.set(entry.slice(0, mark), entry.slice(mark + 1));
  }
  process.env = env;
  for (const name of Object.getOwnPropertyNames(env)) if (!variables.has(name)) delete env[name];
  for (const [name, value] of variables) if (env[name] !== value) env[name] = value;
  reply(0);
}

"""###),
("unawaited.mjs", ###"""
// Finds the work that a function has started without awaiting it, and waits for that work.
//
// The event loop cannot tell work from an idle connection or a leftover timer. So work is an `await` or a
// `then` that the function's call has caused, a child process, a request, or a timer that is about to fire.
import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { ChildProcess } from "node:child_process";
import diagnostics from "node:diagnostics_channel";
import { Socket } from "node:net";
import { promiseHooks } from "node:v8";
import shared from "./conversations.cjs";

const FILE_OPERATION = /^(FSReq|CloseReq)/;
const OPERATION = /^(FSReq|CloseReq|Immediate|Get\w+ReqWrap|\w*ConnectWrap|\w*WriteWrap)/;
/** A longer timer that no promise waits for is probably a timeout that was never cleared. */
const MAX_TIMER_MS = 2000;

const current = new AsyncLocalStorage();
const resources = () => process.getActiveResourcesInfo();
const count = (kinds, pattern) => kinds.filter((kind) => pattern.test(kind)).length;
let isWatching = false;
let isRacing = false;
/** The promises since the last callback of a promise, oldest first. */
let recent = [];

/** Runs when the event loop has nothing left to do. */
export const idle = { listener: null };

function watch() {
  isWatching = true;
  promiseHooks.createHook({
    init: (promise, parent) => !isRacing && current.getStore()?.add(promise, parent),
    before: () => recent.length > 0 && (recent = []),
    settled: (promise) => Work.active?.remove(promise),
  });
  createHook({ init: (_, type, __, timer) => type === "Timeout" && current.getStore()?.addTimer(timer) }).enable();
  diagnostics.subscribe("http.client.request.start", ({ request }) => current.getStore()?.requests.add(request));
  // Node.js 18 has no channel for child processes.
  const { spawn } = ChildProcess.prototype;
  ChildProcess.prototype.spawn = function (options) {
    const result = spawn.call(this, options);
    current.getStore()?.children.add(this);
    return result;
  };
  for (const name of ["connect", "write"]) {
    const original = Socket.prototype[name];
    Socket.prototype[name] = function (...values) {
      current.getStore()?.conversations.ask(this, name === "connect");
      return original.apply(this, values);
    };
  }
  // The losers of a race are abandoned on purpose.
  for (const name of ["race", "any"]) {
    const original = Promise[name];
    Promise[name] = function (values) {
      if (typeof values?.[Symbol.iterator] !== "function") return original.call(this, values);
      const all = [...values];
      // An async function's promise has no link to its first `await`, but is created just before it.
      const first = recent.findIndex((one) => all.includes(one));
      if (first >= 0) for (const one of recent.splice(first)) Work.active?.remove(one);
      for (let one of all) while (one) one = Work.active?.remove(one);
      isRacing = true;
      try {
        return original.call(this, all);
      } finally {
        isRacing = false;
      }
    };
  }
}

/** A set that drops its finished members as it grows, so that a long call does not keep them all. */
class Pending extends Set {
  #limit = 64;

  constructor(isPending) {
    super();
    this.isPending = isPending;
  }

  add(member) {
    if (this.size >= this.#limit) this.#limit = 64 + 2 * this.list().length;
    return super.add(member);
  }

  list() {
    for (const member of this) if (!this.isPending(member)) this.delete(member);
    return [...this];
  }
}

/** The work of one call. */
export class Work {
  static active = null;
  static #ownResources;

  requests = new Pending(({ destroyed, res }) => !destroyed && !(res && (res.complete || !res.readableFlowing)));
  children = new Pending((child) => child._closesGot < child._closesNeeded);
  #timers = new Pending(({ timer }) => !timer._destroyed);
  #parents = new WeakMap();
  #promises = 0;
  #barePromises = 0;
  conversations = new shared.Conversations();
  #hasReturned = false;
  #maxTimer;

  /** Must be called before the function's file is loaded. */
  static prepare() {
    Work.#ownResources = resources().filter((kind) => !OPERATION.test(kind)).length;
  }

  /** With `hasCallbacks`, the function is known to continue in callbacks, so every timer counts. */
  constructor(seconds, hasCallbacks) {
    this.seconds = seconds;
    this.#maxTimer = hasCallbacks ? seconds * 1000 : MAX_TIMER_MS;
  }

  run(call) {
    if (!this.seconds) return call();
    if (!isWatching) watch();
    Work.active = this;
    return current.run(this, call);
  }

  add(promise, parent) {
    if (Work.active !== this) return;
    this.#parents.set(promise, parent);
    if (recent.length < 1000) recent.push(promise);
    if (parent) this.#promises += 1;
    else this.#barePromises += 1;
  }

  /** Returns the promise's parent, if the promise was pending. */
  remove(promise) {
    const parent = this.#parents.get(promise);
    if (!this.#parents.delete(promise)) return undefined;
    if (parent) this.#promises -= 1;
    else this.#barePromises -= 1;
    return parent;
  }

  addTimer(timer) {
    if (Work.active !== this || timer._repeat) return;
    // A timer that sets the next one would never end. The timer of a promise matters only if it is awaited.
    const isWork =
      !this.#hasReturned &&
      timer._idleTimeout <= this.#maxTimer &&
      !/at new Promise|node:timers\/promises/.test(new Error().stack);
    this.#timers.add({ timer, isWork, time: performance.now() + timer._idleTimeout });
  }

  /** Waits until the work has ended, and returns false if it does not end within `seconds`. */
  async finish(seconds, signal) {
    await new Promise((resolve) => setImmediate(resolve));
    this.#hasReturned = true;
    this.conversations.dropEnded();
    const end = performance.now() + seconds * 1000;
    // One operation often starts the next in a later turn of the event loop.
    for (let quiet = 0; !signal.aborted; ) {
      const timers = this.#timers.list().filter(({ timer }) => timer.hasRef());
      const kinds = resources();
      const isBusy =
        count(kinds, OPERATION) > 0 ||
        this.children.list().some((child) => child._handle?.hasRef() ?? true) ||
        this.conversations.areBusy(this.#barePromises > 0) ||
        this.requests.list().length > 0 ||
        timers.some(({ isWork, time }) => isWork && time < end);
      if (!isBusy && this.#promises === 0) {
        if (quiet-- <= 0) break;
      } else {
        quiet = 1;
      }
      const hasOnlyTimers = kinds.filter((kind) => kind !== "Timeout").length <= Work.#ownResources;
      const isAsleep = hasOnlyTimers && timers.length > 0 && timers.every(({ time }) => time > end);
      if (performance.now() > end || (quiet && !isBusy && isAsleep)) return false;
      // Promises that nothing can settle are no work.
      if (!(await pause()) && !isBusy) break;
    }
    return true;
  }
}

/** Returns false if nothing else has kept the event loop alive. */
function pause() {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, 2, true).unref();
    idle.listener = () => {
      clearTimeout(timer);
      setImmediate(resolve, false);
    };
  }).finally(() => (idle.listener = null));
}

/** Waits for file operations, such as the writes of a stream, as the end of a script does. */
export async function finishWrites() {
  const deadline = process.uptime() + 10;
  while (count(resources(), FILE_OPERATION) > 0) {
    if (process.uptime() > deadline) return false;
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  return true;
}

"""###),
  ]
}

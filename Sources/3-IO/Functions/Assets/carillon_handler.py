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

"""The argument of Carillon's handler functions.

    from carillon_handler import Context

    def run(context: Context) -> dict: ...

The worker provides its own copy of this file at run time. A copy in a module's directory is only for
editors and type checkers.
"""

from __future__ import annotations

import base64
import contextlib
import importlib
import json
import os
import re
import threading
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Generic, TypeVar

if TYPE_CHECKING:
    from uuid import UUID

    import typing_extensions

    Payload = typing_extensions.TypeVar("Payload", default=Any)
    Config = typing_extensions.TypeVar("Config", default=Any)
else:
    Payload, Config = TypeVar("Payload"), TypeVar("Config")
T = TypeVar("T")

_reporting = threading.Lock()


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


class Context(Generic[Payload, Config]):
    """Provides a handler's input, and the methods with which it reports to the cluster.

    If the function's parameter is annotated as `Context[Payload]` or `Context[Payload, Config]`, the
    JSON is converted to those types.
    """

    if not TYPE_CHECKING:

        def __class_getitem__(cls, types):
            # Before Python 3.13, a type variable has no default at run time.
            return super().__class_getitem__(types if isinstance(types, tuple) else (types, Any))

    def __init__(self) -> None:
        env = os.environ
        #: The parsed payload: `{}` if there is none, or bytes if it is not JSON. For a listener, this
        #: is the event's payload.
        self.payload: Payload = _payload()
        #: The event that started a listener. None for other jobs.
        self.event: Event[Payload] | None = _event(self.payload)
        if self.event:
            self.payload = self.event.payload
        #: The job's config, or `{}` if there is none.
        self.config: Config = json.loads(Path(env["CARILLON_CONFIG"]).read_bytes() or b"{}")
        self.execution = env["CARILLON_EXECUTION"]
        self.job = env["CARILLON_JOB"]
        #: The parent execution's ID if this is a step, a per-host run or a child. Otherwise None.
        self.parent = env.get("CARILLON_PARENT")
        self.step = env.get("CARILLON_STEP")
        #: The host that this execution runs for in a run on many hosts, and otherwise the worker's host.
        self.host = env["CARILLON_HOST"]
        #: The item of a step with `forEach`. None for other executions.
        self.item: Any = json.loads(env.get("CARILLON_ITEM_JSON", "null"))
        #: The outcomes of the steps that this execution needs, followed by those of its children.
        self.children = _children()
        #: The result of each needed step, by name. A step that ran on many hosts has a dict with a
        #: result for each host, and a step with `forEach` has a list.
        self.results = _results(self.children)
        #: The attempt number, starting at 1.
        self.attempt = int(env["CARILLON_ATTEMPT"])
        self.max_attempts = int(env["CARILLON_MAX_ATTEMPTS"])
        #: The error of the previous attempt, or "" if there is none.
        self.last_error = env.get("CARILLON_LAST_ERROR", "")
        #: The W3C trace context, or "" if there is none.
        self.traceparent = env.get("TRACEPARENT", "")
        #: The fencing token of this attempt.
        self.token = int(env["CARILLON_TOKEN"])
        #: The scheduled time or, without a schedule, the time at which the execution was requested.
        self.due = _time(env["CARILLON_DUE"])
        #: The time at which the attempt times out.
        self.deadline = _time(env["CARILLON_DEADLINE"])
        #: Set on cancellation, timeout or drain. The process is killed after the grace period.
        self.signal = threading.Event()

    def log(self, *values: object) -> None:
        """Writes one line to the attempt's log, like `print`."""
        print(*values, flush=True)

    def secret(self, name: str) -> str:
        """Returns the value of one of the job's secrets. Raises `LookupError` for any other name."""
        return self.secret_bytes(name).decode()

    def secret_bytes(self, name: str) -> bytes:
        if name not in os.environ.get("CARILLON_SECRET_NAMES", "").split():
            raise LookupError(f'the job has no secret {name!r}: add it to the job\'s "secrets"')
        return Path(os.environ["CARILLON_SECRETS"], name).read_bytes()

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
        if not isinstance(name, str) or not re.fullmatch(r"[\w-]+([.:][\w-]+)*", name, re.ASCII):
            raise ValueError(
                f"invalid event name {name!r}: use letters, digits, '_' and '-', separated by dots or colons"
            )
        line = {"name": name, "key": str(key)}
        if not_before is not None:
            if not isinstance(not_before, datetime):
                raise TypeError(f"not_before must be a datetime, not {not_before!r}")
            line["not_before"] = not_before.astimezone(timezone.utc).isoformat()
        try:
            _report(line if payload is None else {**line, "payload": payload})
        except (TypeError, ValueError) as error:
            raise TypeError(f"the payload of {name} is not JSON serializable: {error}") from None

    def retry_after(self, seconds: float | timedelta) -> None:
        """If this attempt fails, delays the next attempt by at least `seconds`."""
        _report({"retry_after": seconds})

    def no_retry(self) -> None:
        """If this attempt fails, prevents any further attempt."""
        _report({"final": True})

    def snooze(self, seconds: float | timedelta) -> None:
        """Runs the execution again after `seconds`. This does not count toward the retry limit."""
        _report({"snooze": seconds})

    def hold(self, seconds: float | timedelta, scope: str = "key", name: str = "") -> None:
        """Like `snooze`, but also prevents other executions in `scope` from starting meanwhile.

        `scope` is "key", "job", "queue" or "pool".
        """
        _report({"hold": {"scope": scope, "name": str(name), "seconds": seconds, "snooze": True}})

    def _convert(self, payload: type[Payload], config: type[Config]) -> None:
        self.payload = _json().convert(self.payload, payload, "payload")
        self.config = _json().convert(self.config, config, "config")
        if self.event:
            self.event = replace(self.event, payload=self.payload)


def register_type(
    cls: type[T], encode: Callable[[T], Any], decode: Callable[[Any], T] | None = None
) -> None:
    """Allows instances of `cls` in payloads and results.

    `encode` returns a JSON value for an instance. `decode` does the reverse where an annotation names `cls`.
    """
    # A unit test may import the handler with a copy of this file, outside a worker.
    with contextlib.suppress(ModuleNotFoundError):
        _json().register_type(cls, encode, decode)


def _json() -> Any:
    """Imports the worker's converter late, because a copy of this file does not come with it."""
    return importlib.import_module("carillon_json")


def _payload() -> Any:
    data = Path(os.environ["CARILLON_PAYLOAD"]).read_bytes()
    is_json = os.environ.get("CARILLON_CONTENT_TYPE", "application/json") == "application/json"
    return json.loads(data or b"{}") if is_json else data


def _write(descriptor: int, data: bytes) -> None:
    with _reporting, open(descriptor, "wb", closefd=False) as file:
        file.write(data)


def _report(line: dict[str, Any]) -> None:
    _write(4, _json().dumps(line) + b"\n")


def _time(text: str) -> datetime:
    form = "%Y-%m-%dT%H:%M:%S.%fZ" if "." in text else "%Y-%m-%dT%H:%M:%SZ"
    return datetime.strptime(text, form).replace(tzinfo=timezone.utc)


def _children() -> list[Child]:
    path = os.environ.get("CARILLON_CHILDREN")
    items = json.loads(Path(path).read_bytes()) if path else []
    for item in items:
        if "result_base64" in item:
            item["result"] = base64.b64decode(item.pop("result_base64"))
    return [Child(**item) for item in items]


def _results(children: list[Child]) -> dict[str, Any]:
    steps: dict[str, dict[str, list[Child]]] = {}
    for child in children:
        if child.step:
            steps.setdefault(child.step, {}).setdefault(child.host, []).append(child)
    return {
        step: {host: _result(entries) for host, entries in hosts.items() if host}
        or _result(hosts[""])
        for step, hosts in steps.items()
    }


def _result(entries: list[Child]) -> Any:
    """Returns the result of one step on one host, which is a list if the step ran for several items."""
    items = {entry.item_number: entry.result for entry in entries}
    return [items.get(number + 1) for number in range(max(items))] or entries[0].result


def _event(payload: Any) -> Event | None:
    # When a listener's execution is requeued, the event is available only in its payload.
    if os.environ.get("CARILLON_ORIGIN") not in ("EVENT", "REQUEUE", "REPLAY"):
        return None
    keys = {"event", "id", "offset", "time", "source"}
    if not isinstance(payload, dict) or not keys <= payload.keys():
        return None
    inner = payload.get("payload")
    if "payload_base64" in payload:
        inner = base64.b64decode(payload["payload_base64"])
    return Event(
        name=payload["event"],
        id=payload["id"],
        offset=payload["offset"],
        time=_time(payload["time"]),
        source=payload["source"],
        key=payload.get("key", ""),
        payload={} if inner is None else inner,
        count=payload.get("count", 1),
        replayed=payload.get("replayed", False),
        headers=payload.get("headers", {}),
    )

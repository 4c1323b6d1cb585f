"""The argument of Carillon's handler functions.

    from carillon_handler import Context

    def run(context: Context) -> dict: ...

The worker brings its own copy of this file. One in a module's folder is for editors and type checkers.
"""

from __future__ import annotations

import base64
import json
import os
import re
import threading
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

_reporting = threading.Lock()


@dataclass(frozen=True)
class Event:
    """The event that started a listener."""

    name: str
    id: str
    offset: int
    time: datetime
    source: str
    key: str
    payload: Any
    #: How many events it stands for: more than 1 only if the listener coalesces.
    count: int = 1
    #: Whether a replay gives it to the job again.
    replayed: bool = False


@dataclass(frozen=True)
class Child:
    """How a child, a needed step, or one host of such a step has ended."""

    execution: str
    job: str
    #: Empty for a child.
    step: str
    #: Empty unless the step has a target.
    host: str
    #: COMPLETED, FAILED, TIMEOUT, CANCELLED or EXPIRED.
    state: str
    error: str
    #: None if there is none; bytes if it is not JSON.
    result: Any


class Context:
    """What a handler is told, and how it reports."""

    def __init__(self) -> None:
        env = os.environ
        #: `{}` if there is none; bytes if it is not JSON. For a listener: its event's payload.
        self.payload: Any = Path(env["CARILLON_PAYLOAD"]).read_bytes()
        if env.get("CARILLON_CONTENT_TYPE", "application/json") == "application/json":
            self.payload = json.loads(self.payload or b"{}")
        #: Only a listener has one.
        self.event = _event(self.payload)
        if self.event:
            self.payload = self.event.payload
        #: The job's config; `{}` if there is none.
        self.config: Any = json.loads(Path(env["CARILLON_CONFIG"]).read_bytes() or b"{}")
        self.execution = env["CARILLON_EXECUTION"]
        self.job = env["CARILLON_JOB"]
        #: The execution of which this one is a step, a host or a child; else None.
        self.parent = env.get("CARILLON_PARENT")
        self.step = env.get("CARILLON_STEP")
        #: The steps that it needs, and then its children.
        self.children = _children()
        #: The result of each step that it needs; of a step with a target, the result of each host.
        self.results = _results(self.children)
        #: From 1.
        self.attempt = int(env["CARILLON_ATTEMPT"])
        self.max_attempts = int(env["CARILLON_MAX_ATTEMPTS"])
        #: The fencing token.
        self.token = int(env["CARILLON_TOKEN"])
        #: When the schedule was due; without one, when the execution was requested.
        self.due = _time(env["CARILLON_DUE"])
        #: When the attempt times out.
        self.deadline = _time(env["CARILLON_DEADLINE"])
        #: Set at a cancellation, a timeout or a drain. The process is killed after the grace period.
        self.signal = threading.Event()

    def log(self, *values: object) -> None:
        """Writes one line to the attempt's log, like `print`."""
        print(*values, flush=True)

    def secret(self, name: str) -> str:
        """The value of a secret that the job names. Raises `LookupError` for any other."""
        return self.secret_bytes(name).decode()

    def secret_bytes(self, name: str) -> bytes:
        if name not in os.environ.get("CARILLON_SECRET_NAMES", "").split():
            raise LookupError(f'the job has no secret {name!r}: name it under its "secrets"')
        return Path(os.environ["CARILLON_SECRETS"], name).read_bytes()

    def progress(self, percent: float, message: str = "") -> None:
        """`percent` is from 0 to 100."""
        if not 0 <= percent <= 100:
            raise ValueError(f"progress is a number from 0 to 100, not {percent!r}")
        _report({"progress": percent, "message": str(message)})

    def emit(
        self, name: str, payload: Any = None, *, key: str = "", not_before: datetime | None = None
    ) -> None:
        """Publishes an event when the attempt completes. A failed attempt publishes none."""
        if not isinstance(name, str) or not re.fullmatch(r"[\w-]+(\.[\w-]+)*", name, re.ASCII):
            raise ValueError(
                f"{name!r} is no event name: dotted parts of letters, digits, '_' and '-'"
            )
        line = {"name": name, "key": str(key)}
        if not_before is not None:
            if not isinstance(not_before, datetime):
                raise TypeError(f"not_before is a datetime, not {not_before!r}")
            line["not_before"] = not_before.astimezone(timezone.utc).isoformat()
        try:
            _report(line if payload is None else {**line, "payload": payload})
        except (TypeError, ValueError) as error:
            raise TypeError(f"the payload of {name} is no JSON: {error}") from None

    def retry_after(self, seconds: float) -> None:
        """If this attempt fails, the next one starts after so many seconds at the earliest."""
        _report({"retry_after": seconds})

    def no_retry(self) -> None:
        """If this attempt fails, there is no further one."""
        _report({"final": True})

    def snooze(self, seconds: float) -> None:
        """Runs the execution again after so many seconds. This attempt uses up no try."""
        _report({"snooze": seconds})

    def hold(self, seconds: float, scope: str = "key", name: str = "") -> None:
        """Like `snooze`, and nothing else of its "key", "job", "queue" or "pool" starts meanwhile."""
        _report({"hold": {"scope": scope, "name": str(name), "seconds": seconds, "snooze": True}})


def _encode(value: Any) -> bytes:
    return json.dumps(value, allow_nan=False, ensure_ascii=False, separators=(",", ":")).encode()


def _write(descriptor: int, data: bytes) -> None:
    with _reporting, open(descriptor, "wb", closefd=False) as file:
        file.write(data)


def _report(line: dict[str, Any]) -> None:
    _write(4, _encode(line) + b"\n")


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
    hosts: dict[str, dict[str, Any]] = {}
    for child in children:
        if child.step and child.host:
            hosts.setdefault(child.step, {})[child.host] = child.result
    return {child.step: hosts.get(child.step, child.result) for child in children if child.step}


def _event(payload: Any) -> Event | None:
    # A requeue of a listener's execution has the event in its payload, and nowhere else.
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
    )

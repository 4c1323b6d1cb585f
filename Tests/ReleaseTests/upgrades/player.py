"""Sends the cases in cases.py: fills in placeholders, saves values for later cases, and checks results."""

import hashlib
import io
import re
import tarfile
import threading
import time
import uuid
from random import Random
from typing import Any, NamedTuple

from api import Answer, Cluster
from cases import Case, Tar

# The responses of these methods depend on timing, so they are called without an idempotency key.
UNKEYED = {
    "ExecutionService.AwaitExecution",
    "WorkerService.LeaseExecutions",
    "WorkerService.KeepAlive",
    "ConsumerService.Fetch",
    "ConsumerService.Consume",
    "NoticeService.TestNotice",
    "ModuleService.UploadBundle",
    "ClusterService.TransferLeadership",
    "ClusterService.ConfirmTime",
    "ClusterService.MoveMember",
    "MaintenanceService.SetLogLevel",
    "MaintenanceService.Compact",
    "MaintenanceService.CreateBackup",
}
MALFORMED = b"\x0a\xff"
# The previous release lacks these.
NEW_METHODS = {
    "AccessService.Enrol",
    "AccessService.ReplaceAuthority",
    "ScheduleService.DismissScheduledTimes",
    "MaintenanceService.CreateBackup",
}


class Call(NamedTuple):
    method: str
    key: str
    body: bytes
    result: Any


def crc32c(data: bytes) -> int:
    """Computes the CRC-32C checksum (RFC 3720, B.4)."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def archive(files: dict[str, str]) -> bytes:
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(text), 0o755
            tar.addfile(entry, io.BytesIO(text.encode()))
    return data.getvalue()


def part(value: Any, path: str) -> Any:
    """Returns the value at a path such as `leases.0.token`, or None if there is no such value."""
    for name in path.split("."):
        if isinstance(value, list):
            value = value[int(name)] if int(name) < len(value) else None
        elif value is not None:
            value = value.get(name)
    return value


def fill(value: Any, tag: str, kept: dict[str, Any]) -> Any:
    """Returns the value with `~` replaced by `tag`, and `$name` replaced by a saved value."""
    if isinstance(value, str):
        if re.fullmatch(r"\$[\w.]+", value):
            return part(kept, value[1:])
        return type(value)(value.replace("~", tag))
    if isinstance(value, dict):
        return type(value)(
            {fill(name, tag, kept): fill(item, tag, kept) for name, item in value.items()}
        )
    if isinstance(value, list):
        return [fill(item, tag, kept) for item in value]
    return value


class Journal:
    """What the clients have seen. They only append to the lists, so they need no lock."""

    def __init__(self) -> None:
        # The successful calls that have an idempotency key. An error does not use up its key.
        self.calls: list[Call] = []
        self.problems: list[str] = []


class Session:
    """The state that a worker must send with each call: its last grant and the leases it holds."""

    def __init__(self) -> None:
        self.grant, self.leases = 0, {}  # type: int, dict[str, str]

    def held(self) -> list[dict[str, str]]:
        return [{"execution": one, "token": token} for one, token in self.leases.items()]

    def take(self, leases: list[dict[str, Any]]) -> None:
        for one in leases:
            self.grant = max(self.grant, int(one["grant"]))
            self.leases[one["execution"]] = one["token"]


class Player:
    """A client that sends cases one after another."""

    def __init__(
        self,
        cluster: Cluster,
        journal: Journal,
        random: Random,
        rate: float,
        stopped: threading.Event,
        nodes: list[str],
    ) -> None:
        self.cluster, self.journal, self.random, self.stopped = cluster, journal, random, stopped
        self.pause = 1 / rate
        self.nodes = {f"n{number}": address for number, address in enumerate(nodes, 1)}
        self.sessions: dict[str, Session] = {}
        # Whether the upgrade had finished when the current block began.
        self.is_upgraded = False

    def allowed(self, expected: str) -> str:
        """Returns the results of this build, and until the upgrade has finished also the previous release's."""
        now, separator, before = expected.partition(" / ")
        return f"{now}|{before}" if separator and not self.is_upgraded else now

    def send(self, method: str, body: bytes | list[bytes]) -> Answer:
        key = "" if method in UNKEYED else uuid.UUID(int=self.random.getrandbits(128)).hex
        answer = self.cluster.call(method, body, key)
        if key and isinstance(body, bytes) and answer.code == "OK":
            self.journal.calls.append(Call(method, key, body, answer.result))
            # Only calls that go through the replicated log store their idempotency key.
            keeps = re.search(r"\.(Apply|Create|Enqueue|Publish|Update(?!Zones))", method)
            if keeps and self.random.random() < 0.05:
                self.reuse(method, key, body)
        return answer

    def reuse(self, method: str, key: str, body: bytes) -> None:
        # Encode the first tag in two bytes, so that the request has the same meaning but different bytes.
        answer = self.cluster.call(method, bytes([body[0] | 0x80, 0]) + body[1:], key)
        if answer.reason != "IDEMPOTENCY_KEY_REUSED":
            self.journal.problems.append(
                f"{method} with a reused idempotency key returned {answer}"
            )

    def request(self, method: str, fields: Any) -> bytes | list[bytes]:
        schema = self.cluster.schema
        if isinstance(fields, Tar):
            data = archive(fields)
            whole = {"hash": hashlib.sha256(data).hexdigest(), "size": len(data), "data": data}
            return [schema.request(method, {**whole, "crc32c": crc32c(data)})]
        session = self.sessions.get(fields.get("session", ""))
        if session and method not in ("WorkerService.CloseSession",):
            fields = {"last_grant": session.grant, **fields}
            if method in ("WorkerService.LeaseExecutions", "WorkerService.KeepAlive"):
                fields["held"] = session.held()
        return schema.request(method, fields)

    def lease(self, method: str, fields: dict[str, Any]) -> Answer:
        """Repeats the call until it returns a lease, because a leader change can delay leases."""
        last = time.monotonic() + self.cluster.patience
        session = self.sessions.setdefault(fields["session"], Session())
        while True:
            answer = self.send(method, self.request(method, fields))
            leases = (answer.result or {}).get("leases", [])
            session.take(leases)
            if answer.code != "OK" or leases or self.stopped.is_set() or time.monotonic() > last:
                return answer

    def play(self, block: str, cases: list[Case], tag: str) -> None:
        kept: dict[str, Any] = dict(self.nodes)
        for number, (method, expected, fields, *saves) in enumerate(cases, 1):
            if self.stopped.wait(self.pause * self.random.uniform(0.5, 1.5)):
                return
            filled = fill(fields, tag, kept)
            if method == "WorkerService.LeaseExecutions":
                answer = self.lease(method, filled)
            else:
                answer = self.send(method, self.request(method, filled))
            expected = self.allowed(expected)
            if not fits(answer, expected):
                self.journal.problems.append(
                    f"{block}, case {number} ({tag}): {method} returned {answer}; expected {expected or 'OK'}"
                )
                if not expected:
                    return  # Later cases may need the result.
            paths = saves[0] if saves else {}
            if any(one[-1] == "?" and not part(answer.result, one[:-1]) for one in paths.values()):
                return
            if answer.code != "OK":
                continue
            self.forget(method, filled)
            for name, path in paths.items():
                kept[name] = part(answer.result, path.removesuffix("?"))
                if kept[name] is None and not self.stopped.is_set():
                    self.journal.problems.append(
                        f"{block}, case {number} ({tag}): the response of {method} has no {path}"
                    )
                    return

    def forget(self, method: str, fields: dict[str, Any]) -> None:
        """Removes the lease of an attempt that was reported as ended."""
        session = self.sessions.get(fields.get("session", ""))
        report = fields.get("complete") or fields.get("fail")
        if session and report:
            session.leases.pop(report["execution"], None)

    def malformed(self, methods: list[str]) -> None:
        for method in methods:
            if self.stopped.wait(self.pause):
                return
            answer = self.send(method, MALFORMED)
            before = " / UNIMPLEMENTED" if method in NEW_METHODS else ""
            if not fits(answer, self.allowed(f"MESSAGE_MALFORMED{before}")):
                self.journal.problems.append(f"{method} with a malformed request returned {answer}")


def fits(answer: Answer, expected: str) -> bool:
    return ("" if answer.code == "OK" else answer.reason or answer.code) in expected.split("|")

"""A worker that runs nothing, and reports what the plan says."""

import base64
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from .catalog import MODULES
from .node import Node
from .plan import DAY, At, Plan

STDOUT, STDERR = 1, 2


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number: int, value: int | bytes) -> bytes:
    """A field of a protobuf message. Log lines are encoded that way over REST too."""
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


@dataclass
class Run:
    worker: "Worker"
    lease: dict[str, Any]
    start: float
    end: float
    error: str = ""
    publishes: str = ""
    has_log: bool = True

    @property
    def held(self) -> dict[str, Any]:
        return {key: self.lease[key] for key in ("execution", "token")}

    @property
    def rows(self) -> int:
        return int((self.end - self.start) * 137)

    def log(self) -> dict[str, Any]:
        lines = [(STDOUT, f"starting {self.lease['job']} on {self.worker.host}")]
        lines += [(STDOUT, f"part {n} of 8: {self.rows * n // 8:,} records") for n in range(1, 9)]
        if self.error:
            lines[7:] = [(STDERR, "part 7 of 8 failed, rolling back"), (STDERR, self.error)]
        data, offset = b"", 0
        for place, (stream, text) in enumerate(lines):
            time = field(1, int(self.start + (self.end - self.start) * place / (len(lines) - 1)))
            line = field(1, offset) + field(2, time) + field(3, stream) + field(4, text.encode())
            data += field(1, line)
            offset += len(text) + 1
        chunk = {"data": base64.b64encode(data).decode(), "uncompressedBytes": offset, "last": True}
        return self.held | chunk | {"attempt": self.lease["attempt"], "compression": "NONE"}


class Worker:
    def __init__(self, node: Node, plan: Plan, host: str) -> None:
        self.node, self.plan, self.host = node, plan, host
        self.runs: list[Run] = []
        self.last_grant = 0
        welcome = node.post(
            "/sessions",
            name=host,
            host=host,
            labels={"host": host},
            queues=[module.name for module in MODULES if module.host == host] + ["default"],
            capacity=48,
            anyHandler=True,
            capabilities={"features": ["commands", "launch", "secrets"], "users": ["batch", "*"]},
        )
        self.session = welcome["welcome"]["session"]

    def send(self, verb: str, **body: Any) -> Any:
        return self.node.post(f"/sessions/{self.session}:{verb}", lastGrant=self.last_grant, **body)

    def lease(self, clock: Callable[[], float], wait: float) -> int:
        """Starts what is there, and returns how many runs these are."""
        held = [run.held for run in self.runs]
        answer = self.send("lease", count=48, wait=f"{wait:.3f}s", held=held)
        now, leases = clock(), answer.get("leases", [])
        for lease in leases:
            self.last_grant = max(self.last_grant, int(lease["grant"]))
            run = Run(self, lease, now, now + 1)
            if job := self.plan.jobs.get(lease["job"]):
                seconds, run.error = self.plan.outcome(job, now, lease.get("step", ""))
                run.end, run.publishes = now + seconds, job.publishes
                run.has_log = now >= self.plan.end - (DAY if isinstance(job.timing, At) else 300)
            self.runs.append(run)
        for cancel in answer.get("cancels", []):
            for run in [r for r in self.runs if r.lease["execution"] == cancel["execution"]]:
                self.runs.remove(run)
                if not cancel.get("void"):
                    self.send("fail", fail=run.held | {"outcome": "CANCELLED"})
        return len(leases)

    def finish(self, run: Run) -> None:
        self.runs.remove(run)
        if run.has_log or run.error:
            self.send("appendLogs", chunk=run.log())
        if run.error:
            self.send("fail", fail=run.held | {"error": run.error, "exitCode": 1})
            return
        result = {"records": run.rows}
        events = [{"name": run.publishes, "payload": result}] if run.publishes else []
        self.send("complete", complete=run.held | {"result": result, "events": events})

    def close(self) -> None:
        self.send("close", returned=[run.held for run in self.runs])


def connect(node: Node, plan: Plan) -> dict[str, Worker]:
    return {host: Worker(node, plan, host) for host in sorted({m.host for m in MODULES})}

"""The cluster and the worker processes on which the cases run."""

import http.client
import os
import signal
import uuid
from contextlib import suppress
from pathlib import Path
from typing import Any

from nodes import HOST, Cluster, ClusterError, Process, eventually
from rest_api import API

SECRET_NAME, SECRET_VALUE = "conformance", "correct-horse-battery"
# This is above the default, so that a worker has to read the limit from its lease.
MAX_RESULT_BYTES = 1_100_000
SESSION_TTL = 10


class Stage(Cluster):
    """Three nodes without workers of their own."""

    def __init__(self, programs: Path, directory: Path | None) -> None:
        flags = "--workers", 0, "--election-timeout", "1s"
        super().__init__(3, *flags, console=True, key=True, programs=programs, directory=directory)

    def prepare(self) -> None:
        self.start()
        settings = f"result_bytes={MAX_RESULT_BYTES}", f"session_ttl={SESSION_TTL}s"
        self.ctl("settings", "set", *settings)
        self.ctl("secret", "set", SECRET_NAME, stdin=SECRET_VALUE)

    def call(self, method: str, path: str, body: Any = None) -> Any:
        """Calls the REST API, and repeats the call during an election."""
        headers = {} if method == "GET" else {"Idempotency-Key": str(uuid.uuid4())}

        def ask() -> Any:
            for node in self.nodes.values():
                with suppress(OSError, http.client.HTTPException):
                    answer = API(node.console_port).ask(method, path, body, headers)
                    if answer.status not in (429, 503, 504):
                        return answer
            return None

        answer = eventually(f"a response to {method} {path}", ask)
        if answer.status != 200:
            raise ClusterError(f"{method} {path}: {answer.message}")
        return answer.json

    def kill_leader(self) -> None:
        self.nodes[self.leader()].kill()

    def suspend(self) -> None:
        for node in self.nodes.values():
            node.send_signal(signal.SIGSTOP)

    def restore(self) -> None:
        """Ends all faults."""
        for node in self.nodes.values():
            node.send_signal(signal.SIGCONT)
        if not all(node.is_running() for node in self.nodes.values()):
            self.start()


class Worker(Process):
    """The program under test. Each start gets a new queue, so that it inherits no executions."""

    def __init__(self, stage: Stage, name: str, command: list[str]) -> None:
        super().__init__(stage, name, "env", "-C", Path.cwd(), *command)
        self.stage, self.queue, self.has_own_group = stage, "", True

    def connect(self) -> None:
        """Starts the worker unless it is running."""
        if self.is_running():
            return
        self.kill()
        # The leader comes first, so that a worker that knows only one node does not survive it.
        nodes = [self.stage.nodes[name] for name in self.stage.roles()]
        self.environment = {
            "CARILLON_ENDPOINTS": ",".join(node.address for node in nodes),
            "CARILLON_URLS": ",".join(f"http://{HOST}:{node.console_port}" for node in nodes),
        }
        self.queue = f"{self.name}-{uuid.uuid4().hex[:8]}"
        self.start(self.queue)
        self.wait_until("a session for the queue in the worker's last argument", self.sessions)

    def sessions(self) -> list[str]:
        listed = self.stage.call("GET", "/workers").get("workers", [])
        return [one["id"] for one in listed if self.queue in one.get("queues", [])]

    def kill(self) -> None:
        """Also kills the children, because the command may be a wrapper such as `go run`."""
        if self.queue:
            with suppress(ProcessLookupError):
                os.killpg(self.pid, signal.SIGKILL)
        self.queue = ""
        super().kill()

"""The estate's node, its wall clock, and a connection to it."""

import http.client
import json
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from nodes import MACHINE_VERSION, Cluster


class EstateError(Exception):
    pass


class Node:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.directory, self.process = cluster, cluster.directory, cluster.nodes["n1"]
        self.process.data, self.process.log = self.directory / "data", self.directory / "node.log"
        # Swift does not find the arguments of the first program that libfaketime is loaded into.
        self.process.prefix = ["env"]
        # The workers must still be able to close their sessions after Ctrl-C.
        self.process.has_own_group = True
        port = self.process.console_port
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
        self.token = ""

    def with_own_connection(self) -> "Node":
        other = Node(self.cluster)
        other.token = self.token
        return other

    def start(self, at: float | None = None) -> None:
        """With `at`, the wall clock stands still at that time until `set_clock`."""
        self.process.environment = {}
        if at:
            library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
            if not library:
                raise EstateError("there is no libfaketime; get it: tools/setup --tests")
            self.set_clock(at)
            self.process.environment = {
                "LD_PRELOAD": str(library),
                "FAKETIME_TIMESTAMP_FILE": str(self.directory / "clock"),
                "FAKETIME_NO_CACHE": "1",
                "CARILLON_CLOCK_GUARD": "false",
                "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                # Otherwise timed waits end at once, and the thread of the log spins.
                "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                "TZ": "UTC",
            }
        # Cluster.start would ask without the token that a finished estate requires.
        self.process.start().wait_for_ports(120)
        self.process.wait_until("the machine version", self.is_ready, 120)

    def is_ready(self) -> bool:
        return int(self.call("GET", "/cluster").get("machineVersion", 0)) >= MACHINE_VERSION

    def stop(self) -> None:
        self.connection.close()
        self.process.stop()

    def set_clock(self, time: float) -> None:
        draft = self.directory / "clock.new"
        draft.write_text(f"{datetime.fromtimestamp(time, UTC):%Y-%m-%d %H:%M:%S.%f}\n")
        draft.replace(self.directory / "clock")

    def call(self, method: str, path: str, body: Any = None) -> Any:
        is_archive = isinstance(body, bytes)
        headers = {"Content-Type": "application/x-tar" if is_archive else "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        data = body if is_archive or body is None else json.dumps(body).encode()
        self.connection.request(method, "/api/v1" + path, data, headers)
        response = self.connection.getresponse()
        answer = response.read().decode()
        if response.status != 200:
            raise EstateError(f"{method} {path}: {response.status} {answer}")
        return json.loads(answer)

    def post(self, path: str, **body: Any) -> Any:
        return self.call("POST", path, body)

    def ctl(self, *arguments: str) -> str:
        self.connection.close()
        return self.cluster.ctl(*arguments)

"""The estate's node, its wall clock, and a connection to it."""

import http.client
import json
import os
import subprocess
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from nodes import eventually


class EstateError(Exception):
    pass


class Node:
    def __init__(self, directory: Path, programs: Path, port: int) -> None:
        self.directory, self.programs, self.port = directory, programs, port
        self.process: subprocess.Popen[bytes] | None = None
        self.connection = http.client.HTTPConnection("127.0.0.1", port + 80, timeout=120)
        self.token = ""

    def with_own_connection(self) -> "Node":
        other = Node(self.directory, self.programs, self.port)
        other.token = self.token
        return other

    def start(self, at: float | None = None) -> None:
        """With `at`, the wall clock stands still at that time until `set_clock`."""
        environment = dict(os.environ)
        if at:
            library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
            if not library:
                raise EstateError("there is no libfaketime; get it: tools/setup --tests")
            self.set_clock(at)
            environment |= {
                "LD_PRELOAD": str(library),
                "FAKETIME_TIMESTAMP_FILE": str(self.directory / "clock"),
                "FAKETIME_NO_CACHE": "1",
                "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                # Otherwise timed waits end at once, and the thread of the log spins.
                "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                "TZ": "UTC",
            }
        key = self.directory / "keys/secret.key"
        if not key.exists():
            key.parent.mkdir(mode=0o700, exist_ok=True)
            self.ctl("secret", "key", "new", str(key))
        # Swift does not find the arguments of the first program that libfaketime is loaded into.
        command = ["env", str(self.programs / "clusterd"), "--found", "--console"]
        command += ["--data", str(self.directory / "data"), "--key-file", str(key)]
        command += ["--listen", f"127.0.0.1:{self.port}"]
        with open(self.directory / "node.log", "w") as log:
            # In a group of its own, so that the workers can still take leave after Ctrl-C.
            self.process = subprocess.Popen(
                command, stdout=log, stderr=log, env=environment, process_group=0
            )
        eventually("the estate's node", self.is_ready, 120)

    def is_ready(self) -> bool:
        log = (self.directory / "node.log").read_text()
        if not self.process or self.process.poll() is not None:
            raise EstateError(f"the node has ended: {log[-600:]}")
        if "serving the console" not in log:
            return False
        return int(self.call("GET", "/cluster").get("machineVersion", 0)) >= 9

    def stop(self) -> None:
        self.connection.close()
        if self.process:
            self.process.terminate()
            try:
                self.process.wait(30)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()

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
        environment = {"HOME": str(self.directory), "CARILLON_ENDPOINTS": f"127.0.0.1:{self.port}"}
        command = [str(self.programs / "clusterctl"), *arguments]
        done = subprocess.run(command, text=True, env=environment, capture_output=True, check=False)
        if done.returncode:
            raise EstateError(f"clusterctl {' '.join(arguments)}: {done.stderr}")
        return done.stdout

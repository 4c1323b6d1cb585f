"""Measures the top rate of the REST API and then offers twice that rate, first with single enqueues and
then with batches. The clients do not slow down when they are rejected, but send nothing while all their
connections are busy. The test fails on any status but 200 and 429.
"""

import json
import resource
import select
import socket
import time
from argparse import Namespace
from collections import Counter
from dataclasses import dataclass, field

from load import Failure, Nodes
from report import Report

PROGRAMS = ("clusterd", "clusterctl")
OPTIONS = {
    "connections": (3_900, "the number of HTTP connections"),
    "batch": (20, "the number of executions in a batch"),
    "seconds": (10, "the duration of each measurement"),
}
TOP_RATE_CONNECTIONS = 128


def post(path: str, body: object) -> bytes:
    text = json.dumps(body)
    return (
        f"POST /api/v1/{path} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
        f"Content-Length: {len(text)}\r\n\r\n{text}"
    ).encode()


@dataclass
class Measurement:
    statuses: Counter[int] = field(default_factory=Counter)
    accepted_waits: list[float] = field(default_factory=list)
    seconds: float = 0

    @property
    def rate(self) -> float:
        return self.statuses[200] / self.seconds


def offer(
    connections: list[socket.socket], request: bytes, rate: float, seconds: int
) -> Measurement:
    """Sends requests at the given rate, except while all connections are busy."""
    result, by_number = Measurement(), {one.fileno(): one for one in connections}
    idle = list(by_number)
    busy: dict[int, tuple[float, bytearray]] = {}
    with select.epoll() as poll:
        for number in by_number:
            poll.register(number, select.EPOLLIN)
        start, due = time.monotonic(), 0
        while (now := time.monotonic() - start) < seconds or busy:
            if now > seconds + 60:
                raise Failure(f"{len(busy)} requests got no response within a minute")
            previous, due = due, int(min(now, seconds) * rate)
            for _ in range(min(due - previous, len(idle))):
                number = idle.pop()
                by_number[number].sendall(request)
                busy[number] = now, bytearray()
            # Handling the responses in batches leaves more CPU time to the nodes.
            time.sleep(0.002)
            for number, _ in poll.poll(0):
                if not (part := by_number[number].recv(65_536)):
                    raise Failure("the node closed a connection")
                sent, response = busy[number]
                response += part
                if not response.endswith(b"}\n"):
                    continue
                del busy[number]
                status, now = int(response[9:12]), time.monotonic() - start
                result.statuses[status] += 1
                if status == 200:
                    result.accepted_waits.append(now - sent)
                idle.append(number)
    result.seconds = now
    return result


def measure(port: int, count: int, request: bytes, rate: float, seconds: int) -> Measurement:
    connections = []
    try:
        for _ in range(count):
            connections.append(socket.create_connection(("127.0.0.1", port)))
        # Let the node set up the connections, and let the limits of an earlier overload end.
        time.sleep(4)
        result = offer(connections, request, rate, seconds)
    finally:
        for connection in connections:
            connection.close()
    if not result.accepted_waits:
        raise Failure(f"no request was accepted; the statuses were {dict(result.statuses)}")
    # The node counts these connections against its limit until it has closed them too.
    time.sleep(2)
    return result


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    nodes.require()
    max_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))
    for node in nodes.cluster.nodes.values():
        node.arguments.append("--console")
    nodes.start()
    nodes.cluster.ctl("job", "create", "work", "--handler", "work")
    port = nodes.cluster.nodes[nodes.cluster.leader()].console_port
    item = {"job": "work", "payload": {"host": "db1"}}
    requests = {
        "single": post("executions", item),
        "batch": post("executions:batch", {"requests": [item] * options.batch}),
    }
    for name, request in requests.items():
        top = measure(port, TOP_RATE_CONNECTIONS, request, 1e6, options.seconds)
        result = measure(port, options.connections, request, 2 * top.rate, options.seconds)
        waits = sorted(result.accepted_waits)
        report.row(
            requests=name,
            top_per_s=round(top.rate),
            sent_per_s=round(result.statuses.total() / options.seconds),
            share=round(result.rate / top.rate, 2),
            p50_ms=round(waits[len(waits) // 2] * 1000),
            max_ms=round(waits[-1] * 1000),
            rejected=result.statuses[429],
            errors=result.statuses.total() - len(waits) - result.statuses[429],
        )

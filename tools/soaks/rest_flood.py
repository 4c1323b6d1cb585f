"""Measures the top rate of enqueues over REST, and then offers twice that rate: first from clients that
obey Retry-After, and then from clients that ignore it. The test fails on any status but 200 and 429.
"""

import resource
import select
import socket
import time
from argparse import Namespace
from collections import Counter, deque
from dataclasses import dataclass, field

from load import Failure, Nodes
from report import Report

PROGRAMS = ("clusterd", "clusterctl")
OPTIONS = {
    "connections": (3_900, "the number of HTTP connections"),
    "seconds": (10, "the duration of each measurement"),
}
TOP_RATE_CONNECTIONS = 256
RETRY_AFTER_SECONDS = 1
REQUEST = (
    b"POST /api/v1/executions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
    b'Content-Length: 14\r\n\r\n{"job":"work"}'
)


@dataclass
class Measurement:
    statuses: Counter[int] = field(default_factory=Counter)
    accepted_waits: list[float] = field(default_factory=list)
    seconds: float = 0

    @property
    def rate(self) -> float:
        return self.statuses[200] / self.seconds


def offer(connections: list[socket.socket], rate: float, seconds: int, pause: int) -> Measurement:
    """Sends requests at the given rate, except while all connections are busy or pausing."""
    result, by_number = Measurement(), {one.fileno(): one for one in connections}
    idle = deque(by_number)
    pausing: deque[tuple[float, int]] = deque()
    busy: dict[int, tuple[float, bytearray]] = {}
    with select.epoll() as poll:
        for number in by_number:
            poll.register(number, select.EPOLLIN)
        start, due = time.monotonic(), 0
        while (now := time.monotonic() - start) < seconds or busy:
            if now > seconds + 60:
                raise Failure(f"{len(busy)} requests got no response within a minute")
            while pausing and pausing[0][0] <= now:
                idle.append(pausing.popleft()[1])
            previous, due = due, int(min(now, seconds) * rate)
            for _ in range(min(due - previous, len(idle))):
                number = idle.pop()
                by_number[number].sendall(REQUEST)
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
                else:
                    pausing.append((now + pause, number))
    result.seconds = now
    return result


def measure(port: int, count: int, rate: float, seconds: int, pause: int = 0) -> Measurement:
    connections = []
    try:
        for _ in range(count):
            connections.append(socket.create_connection(("127.0.0.1", port)))
        # Let the node set up the connections, and let the limits of an earlier overload end.
        time.sleep(4)
        result = offer(connections, rate, seconds, pause)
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
    nodes.control("job", "create", "work", "--handler", "work")
    port = nodes.cluster.nodes[nodes.cluster.leader()].console_port
    top = measure(port, TOP_RATE_CONNECTIONS, 1e6, options.seconds)

    def add_row(clients: str, result: Measurement) -> None:
        waits = sorted(result.accepted_waits)
        report.row(
            clients=clients,
            offered_per_s=round(result.statuses.total() / options.seconds),
            accepted_per_s=round(result.rate),
            share=round(result.rate / top.rate, 2),
            p50_ms=round(waits[len(waits) // 2] * 1000),
            max_ms=round(waits[-1] * 1000),
            rejected=result.statuses[429],
            errors=result.statuses.total() - len(waits) - result.statuses[429],
        )

    add_row("few", top)
    for clients, pause in ("obeying", RETRY_AFTER_SECONDS), ("ignoring", 0):
        add_row(clients, measure(port, options.connections, 2 * top.rate, options.seconds, pause))

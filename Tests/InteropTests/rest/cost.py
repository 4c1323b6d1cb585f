"""What the REST API costs a node: CPU beside gRPC, and memory for open streams. Run by tools/soak rest."""

import argparse
import http.client
import os
import resource
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import grpc
from nodes import CONSOLE_OFFSET, interrupt_on_signals
from rest_api import RestCluster

MOST_RATIO, MOST_MEBIBYTES, STREAMS, CALLERS = 3, 100, 1000, 8
PAYLOAD = b'{"text":"' + b"x" * 100 + b'"}'
# The method, its request by field numbers, and the same over HTTP.
CALLS = {
    "GetJob": ("JobService", b"\x0a\x04cost", ("GET", "/api/v1/jobs/cost", None)),
    "Enqueue": (
        "ExecutionService",
        b"\x0a\x04cost\x12" + bytes([len(PAYLOAD)]) + PAYLOAD,
        ("POST", "/api/v1/executions", b'{"job":"cost","payload":' + PAYLOAD + b"}"),
    ),
}


def cpu_seconds(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def resident_mebibytes(pid):
    pages = int(Path(f"/proc/{pid}/statm").read_text().split()[1])
    return pages * resource.getpagesize() / 2**20


def over_grpc(port, name):
    service, request, _ = CALLS[name]
    channel = grpc.insecure_channel(f"127.0.0.1:{port}", [("grpc.use_local_subchannel_pool", 1)])
    method = channel.unary_unary(f"/carillon.v1.{service}/{name}")
    return lambda: method(request, timeout=30)


def over_rest(port, name):
    connection = http.client.HTTPConnection("127.0.0.1", port + CONSOLE_OFFSET, timeout=30)

    def call():
        connection.request(*CALLS[name][2], {"Content-Type": "application/json"})
        response = connection.getresponse()
        body = response.read()
        assert response.status == 200, body

    return call


def microseconds_per_call(pid, callers, seconds):
    """Each caller has a connection of its own, and one call at a time."""

    def repeat(call):
        count, end = 0, time.monotonic() + seconds
        while time.monotonic() < end:
            call()
            count += 1
        return count

    for call in callers:
        call()
    before = cpu_seconds(pid)
    with ThreadPoolExecutor(len(callers)) as pool:
        count = sum(pool.map(repeat, callers))
    return (cpu_seconds(pid) - before) / count * 1e6


def stream_mebibytes(api, pid):
    """How much the node grows with the streams open, after each has got some events."""
    before = resident_mebibytes(pid)
    streams = [api.events("/events:subscribe") for _ in range(STREAMS)]
    for number in range(20):
        api.ok("POST", "/events", {"name": "cost", "payload": {"number": number}})
        for events in streams:
            next(event for event in events if "event" in event["data"])
    grown = resident_mebibytes(pid) - before
    for events in streams:
        events.close()
    return grown


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=10)
    seconds = parser.parse_args().seconds
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    interrupt_on_signals()
    with RestCluster() as cluster:
        leader = cluster.nodes[cluster.start().leader()]
        api, pid, port = cluster.apis[leader.name], leader.pid, leader.port
        api.ok("POST", "/jobs", {"name": "cost", "handler": "none"})
        grown = stream_mebibytes(api, pid)
        print(f"{STREAMS} open event streams: {grown:.1f} MiB (at most {MOST_MEBIBYTES})")
        # The node notices within two seconds that the streams' clients have gone.
        time.sleep(3)
        ratios = []
        for name in CALLS:
            plain, rest = (
                microseconds_per_call(pid, [way(port, name) for _ in range(CALLERS)], seconds)
                for way in (over_grpc, over_rest)
            )
            ratios.append(rest / plain)
            print(
                f"{name}: the leader's CPU for a call is {plain:.0f} µs over gRPC and {rest:.0f} µs "
                f"over REST, {ratios[-1]:.2f} times (at most {MOST_RATIO})"
            )
        return 0 if grown <= MOST_MEBIBYTES and max(ratios) <= MOST_RATIO else 1


if __name__ == "__main__":
    sys.exit(main())

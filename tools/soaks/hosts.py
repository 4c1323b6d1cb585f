"""Connects many hosts over TLS, and starts an attempt on each. A fleet run waits for the busy hosts
while pages and commands are timed. Short executions are then spread over the hosts. Finally, the
leader is killed while every host runs an attempt. The test fails if an attempt is lost, a host is
left out, a page is slow or large, or the leader changes by itself. Each host is a worker of the Swift
library, with a connection to every node. The hosts need an otherwise idle machine.
"""

import gzip
import json
import os
import statistics
import threading
import time
from argparse import Namespace
from collections.abc import Callable
from contextlib import closing
from functools import partial
from http.client import HTTPConnection

from load import GIB, MIB, Failure, Nodes
from report import Report

OPTIONS = {
    "hosts": (5000, "the number of hosts"),
    "executions": (1_000_000, "the number of short executions"),
    "duration": (500, "the duration of a short execution in milliseconds"),
    "kills": (1, "how often the leader is killed; it is restarted before the next kill"),
    "rate": (50, "the hosts that start per second, each with three TLS handshakes"),
    "redial": (50, "the milliseconds before a host first dials a dead node again"),
    "seconds": (900, "the time limit of each phase"),
}
# Longer than the session TTL plus the kill grace, after which the cluster gives up on a silent host.
OUTAGE_SECONDS = 20
# Cancelling a timer searches all timers of its event loop, so one loop cannot run all hosts.
PROCESSES = 5
MAX_VIEW_MS, MAX_PAGE_KIB = 2000, 100


class Fleet:
    def __init__(self, nodes: Nodes, report: Report, options: Namespace) -> None:
        self.nodes, self.report, self.options = nodes, report, options
        size = -(-options.hosts // PROCESSES)
        self.loads = [
            nodes.launch(
                "hosts",
                first=first + 1,
                hosts=min(size, options.hosts - first),
                duration=options.duration,
                rate=max(1, options.rate // PROCESSES),
                redial=options.redial,
                seconds=86_400,
            )
            for first in range(0, options.hosts, size)
        ]
        self.counts: list[dict[str, dict[str, int]]] = [{} for _ in self.loads]
        for index in range(len(self.loads)):
            threading.Thread(target=self.read, args=(index,), daemon=True).start()

    def read(self, index: int) -> None:
        for line in self.loads[index].stdout or ():
            self.counts[index] = json.loads(line)

    def count(self, name: str, field: str = "attempts") -> int:
        values = [counts.get(name, {}).get(field, 0) for counts in self.counts]
        return min(values) if field == "min" else max(values) if field == "max" else sum(values)

    def wait(self, what: str, probe: Callable[[], bool]) -> None:
        began = time.monotonic()
        while not probe():
            for load in self.loads:
                if load.poll() is not None:
                    raise Failure(f"bench hosts ended with status {load.returncode}")
            if time.monotonic() - began > self.options.seconds:
                raise Failure(f"not within {self.options.seconds} s: {what}; {self.counts}")
            time.sleep(0.5)

    def is_idle(self) -> bool:
        status = self.nodes.status()
        return not any(status.get(state) for state in ("WAITING", "RUNNING"))

    def cores(self) -> float:
        before = self.nodes.cpu()
        time.sleep(5)
        return round((self.nodes.cpu() - before) / 5, 2)

    def occupy(self) -> None:
        nodes, hosts = self.nodes, self.options.hosts
        self.wait("all hosts connect", lambda: nodes.status().get("workers") == hosts)
        held = self.count("held") + hosts
        list(nodes.bench("fill", job="hold", executions=hosts))
        self.wait("every host runs an attempt", lambda: self.count("held") >= held)

    def kill_leader(self, number: int) -> None:
        nodes, held, ended = self.nodes, self.count("held"), self.count("stopped")
        if number > 1:
            # All hosts connect to the restarted node at once.
            nodes.start()
            time.sleep(OUTAGE_SECONDS)
        before = nodes.status()
        nodes.cluster.nodes[before["leader"]].kill()
        time.sleep(OUTAGE_SECONDS)
        after, stopped = nodes.status(), self.count("stopped") - ended
        running, terms = after.get("RUNNING", 0), int(after["term"]) - int(before["term"])
        self.report.figure(
            f"kill_{number}", {"running": running, "stopped": stopped, "terms": terms}
        )
        if stopped or running != self.options.hosts or self.count("held") != held:
            raise Failure(f"attempts were lost: {running} are running; {self.counts}")

    def run_everywhere(self) -> None:
        nodes, hosts = self.nodes, self.options.hosts
        run = nodes.control("run", "short", "--target", "all", "-o", "name").strip()
        self.wait("the fleet run waits", lambda: nodes.status().get("WAITING", 0) > hosts)
        self.report.figure("cores_while_fleet_run_waits", self.cores())
        for path in "/", "/hosts", "/hosts/host-1.example.org", "/workers":
            self.view(path, partial(self.page, path))
        self.view("page of the waiting run", partial(self.page, f"/executions/{run}"))
        for command in "host list", "worker list", "status":
            self.view(command, partial(nodes.control, *command.split()))
        listed = set(nodes.control("host", "list", "-o", "name").split())
        self.report.expect(len(listed) == hosts, f"host list shows {len(listed)} hosts")
        began = time.monotonic()
        nodes.control("execution", "cancel", "--job", "hold", "--yes")
        self.wait("the fleet run ends", self.is_idle)
        self.report.figure("cancel_and_fleet_run_s", round(time.monotonic() - began, 1))
        self.view("page of the finished run", partial(self.page, f"/executions/{run}"))
        self.view("execution get", partial(nodes.control, "execution", "get", run))
        self.expect_completed(hosts)
        reached = self.count("short", "hosts")
        self.report.expect(reached == hosts, f"the fleet run reached {reached} hosts")

    def page(self, path: str) -> str:
        port = self.nodes.cluster.nodes["n1"].console_port
        with closing(HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
            connection.request("GET", path, headers={"Accept-Encoding": "gzip"})
            response = connection.getresponse()
            body = response.read()
        self.report.expect(response.status == 200, f"{path} has the status {response.status}")
        self.report.expect(len(body) <= MAX_PAGE_KIB << 10, f"{path} transfers {len(body)} bytes")
        return (gzip.decompress(body) if response.getheader("Content-Encoding") else body).decode()

    def view(self, name: str, read: Callable[[], str]) -> None:
        times = []
        for _ in range(3):
            began = time.monotonic()
            size = len(read().encode())
            times.append(round((time.monotonic() - began) * 1000))
        self.report.figure(name, {"ms": times, "kib": size >> 10})
        self.report.expect(statistics.median(times) <= MAX_VIEW_MS, f"{name} took {times} ms")

    def spread(self) -> None:
        nodes, count = self.nodes, self.options.executions
        began, cpu = time.monotonic(), nodes.cpu()
        list(nodes.bench("fill", job="short", executions=count, clients=1))
        self.wait("all executions end", self.is_idle)
        seconds, cpu = time.monotonic() - began, nodes.cpu() - cpu
        self.expect_completed(self.options.hosts + count)
        # Each host has also run its part of the fleet run.
        per_host = [self.count("short", field) - 1 for field in ("min", "max")]
        figures = {"seconds": round(seconds), "per_s": round(count / seconds), "per_host": per_host}
        usage = {"cpu_us_each": round(cpu * 1e6 / count), "memory_mib": nodes.memory()}
        self.report.figure("executions", figures | usage)

    def expect_completed(self, count: int) -> None:
        # The counts arrive once a second.
        time.sleep(2)
        ran = self.count("short")
        self.report.expect(ran == count, f"the hosts ran {ran} short attempts instead of {count}")
        selection = "--job", "short", "--state", "failed,timeout,cancelled,expired"
        failed = self.nodes.control("execution", "list", *selection, "-o", "name").split()
        self.report.expect(not failed, f"these executions did not complete: {failed}")


def run(nodes: Nodes, report: Report, options: Namespace) -> None:
    nodes.require(memory=2 * GIB + options.hosts * MIB, disk=2 * GIB + options.executions * 4096)
    nodes.cluster.use_tls()
    nodes.cluster.nodes["n1"].arguments.append("--console")
    os.environ["CARILLON_TLS_AUTHORITY"] = str(nodes.cluster.authority)
    nodes.start()
    for job in "hold", "short":
        nodes.control("job", "create", job, "--handler", job, "--attempt-timeout", "24h")
    fleet = Fleet(nodes, report, options)
    fleet.occupy()
    report.figure("connected", {"cores": fleet.cores(), "memory_mib": nodes.memory()})
    term = nodes.status()["term"]
    fleet.run_everywhere()
    fleet.spread()
    report.expect(nodes.status()["term"] == term, "the leader changed without being killed")
    fleet.occupy()
    for number in range(options.kills):
        fleet.kill_leader(number + 1)

"""Sends the workloads in rounds. A round starts when all nodes have finished the previous one."""

import random

from wire import Connection, Failure, decode, field, fixed64

from cluster import ClockedCluster

WORKS = ("enqueue", "keyed", "publish", "life")
# Roughly the calls per disk sync, and the time between syncs, under tools/bench with 256 clients.
ROUND, ROUND_MILLISECONDS = 128, 5
PAYLOAD = b'"' + b"x" * 254 + b'"'


class Driver:
    def __init__(self, cluster: ClockedCluster) -> None:
        self.cluster = cluster
        self.connection = Connection(cluster.port)
        self.random = random.Random(1)
        self.worker = self.sequence = self.last_grant = 0
        for name in (b"bench-enqueue", b"bench-keyed", b"bench-life"):
            job = field(1, name) + field(5, b"bench") + field(8, name)
            self.calls("JobService/CreateJob", field(1, job), 1)

    def round(self, work: str) -> None:
        self.cluster.advance(ROUND_MILLISECONDS)
        if work == "life" and not self.worker:
            self.open_worker()
        request = field(1, f"bench-{work}".encode()) + field(2, PAYLOAD)
        if work == "publish":
            self.calls("EventService/PublishEvents", field(1, request), ROUND)
        else:
            self.calls("ExecutionService/Enqueue", request, ROUND, keyed=work == "keyed")
        if work == "life":
            self.complete()

    def calls(self, method: str, request: bytes, count: int, keyed: bool = False) -> None:
        keys = [self.random.randbytes(16).hex() if keyed else "" for _ in range(count)]
        streams = {self.connection.call(method, request, key) for key in keys}
        self.connection.flush()

        def are_answered() -> bool:
            self.connection.read()
            return streams <= self.connection.ended

        self.cluster.until(method, are_answered)
        if refused := sum(not self.connection.take(stream) for stream in streams):
            raise Failure(f"{refused} of {count} calls to {method} were rejected")

    def open_worker(self) -> None:
        self.worker = self.connection.open("WorkerService/Work")
        hello = field(1, b"cost") + field(3, b"bench-life") + field(4, field(1, b"bench"))
        self.connection.send(self.worker, [field(10, hello + field(5, 4 * ROUND))])
        self.receive("the welcome", 1, 5)
        self.connection.send(self.worker, [self.credit()])

    def credit(self) -> bytes:
        return field(2, self.last_grant) + field(5, field(1, 2 * ROUND))

    def complete(self) -> None:
        reports = []
        for lease in map(decode, self.receive("the leases", ROUND, 1)):
            self.sequence += 1
            self.last_grant = max(self.last_grant, lease[3][0])
            complete = field(1, lease[1][0]) + fixed64(2, lease[2][0])
            reports.append(field(1, self.sequence) + field(2, self.last_grant) + field(3, complete))
        self.connection.send(self.worker, [*reports, self.credit()])
        for result in self.receive("the results", ROUND, 2, 1):
            if error := decode(result)[2]:
                raise Failure(f"a completion was rejected: {error[0]!r}")

    def receive(self, what: str, count: int, *path: int) -> list[bytes]:
        """Waits for `count` values at `path`, which is a list of field numbers in a WorkResponse."""
        found: list[bytes] = []

        def have_arrived() -> bool:
            self.connection.read()
            if self.worker in self.connection.ended:
                raise Failure(f"the worker's stream ended while waiting for {what}")
            values = self.connection.take(self.worker)
            for number in path:
                values = [inner for value in values for inner in decode(value)[number]]
            found.extend(values)
            return len(found) >= count

        self.connection.flush()
        self.cluster.until(f"waiting for {what}", have_arrived)
        return found

    def drain(self) -> None:
        """Advances the clock until every node has written the changes that it buffers in memory."""
        for _ in range(12):
            self.cluster.advance(100)
            self.cluster.until("writing buffered changes", lambda: True)

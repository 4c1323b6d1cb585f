"""One run of one system. main.py starts this file as a new process, so that runs share no threads or heap.

usage: clients.py FUNCTION ADDRESSES COUNT PAYLOAD_BYTES
"""

import contextlib
import itertools
import json
import os
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

COMMAND_SLOTS, WORKER_SLOTS = 12, 64
#: A Carillon job gives this command to the default shell, and the other systems run these words.
COMMAND = ["/bin/sh", "-c", "/bin/true"]
JOB = "bench"
_BATCH_BYTES = 1 << 20


@dataclass
class Run:
    addresses: str
    count: int
    payload: dict[str, str]

    @contextlib.contextmanager
    def measured(self) -> Iterator[None]:
        """Prints the rate, and this process's CPU microseconds per operation."""
        start, cpu_start = time.monotonic(), time.process_time()
        yield
        seconds, cpu = time.monotonic() - start, time.process_time() - cpu_start
        print(json.dumps([self.count / seconds, cpu / self.count * 1e6]))

    def handler(self) -> tuple[Callable[[Any], None], threading.Event]:
        """Returns an empty handler, and an event that its last call sets."""
        calls, finished = itertools.count(1), threading.Event()
        return lambda _: finished.set() if next(calls) == self.count else None, finished


def expect(what: str, found: int, wanted: int) -> None:
    if found != wanted:
        sys.exit(f"found {found} {what} instead of {wanted}")


@contextlib.contextmanager
def carillon_client(run: Run, end_state: str, **job: Any) -> Iterator[Any]:
    import carillon

    with carillon.Client(run.addresses) as client:
        client.apply_job(JOB, **job)
        yield client
        found = sum(1 for _ in client.executions(job=JOB, state=end_state, page_size=1000))
        expect(f"{end_state} executions", found, run.count)


def enqueue_batches(client: Any, count: int, payload: object) -> list[str]:
    size = max(1, min(500, _BATCH_BYTES // len(json.dumps(payload))))
    batches = ([payload] * min(size, count - start) for start in range(0, count, size))
    return [id for batch in batches for id in client.enqueue_many(JOB, batch)]


def carillon_enqueue(run: Run) -> None:
    with carillon_client(run, "PENDING") as client, run.measured():
        for _ in range(run.count):
            client.enqueue(JOB, run.payload)


def grpcio_enqueue(run: Run) -> None:
    """Sends prepared requests like the library's to a Carillon node, with grpcio alone."""
    import grpc

    from carillon import api

    body = api.EnqueueRequest(job=JOB, payload=json.dumps(run.payload).encode()).SerializeToString()
    headers = [
        (("idempotency-key", os.urandom(16).hex()), ("idempotency-ttl", "90s"))
        for _ in range(run.count)
    ]
    options = [("grpc.enable_retries", 0), ("grpc.enable_http_proxy", 0)]
    with carillon_client(run, "PENDING"), grpc.insecure_channel(run.addresses, options) as channel:
        send: Any = channel.unary_unary(api.ExecutionService.Enqueue.path)
        with run.measured():
            for metadata in headers:
                send(body, 2, metadata)


def carillon_worker(run: Run) -> None:
    import carillon

    with carillon_client(run, "COMPLETED") as client:
        enqueue_batches(client, run.count, run.payload)
        handler, finished = run.handler()
        worker = carillon.Worker(run.addresses)
        worker.handler(JOB)(handler)
        thread = threading.Thread(target=worker.run, args=[WORKER_SLOTS])
        with run.measured():
            thread.start()
            finished.wait()
        worker.stop()
        thread.join()


def carillon_commands(run: Run) -> None:
    with carillon_client(run, "COMPLETED", command=COMMAND[-1]) as client:
        client.apply_job("warm-up", command=COMMAND[-1])
        client.result(client.enqueue("warm-up"))
        with run.measured():
            client.wait(enqueue_batches(client, run.count, None)[-1])
            for state in "PENDING", "RUNNING":
                for execution in client.executions(job=JOB, state=state):
                    client.wait(execution.id)


def carillon_due(run: Run) -> None:
    """Gives each command its own job and schedule, and measures from the second in which all are due."""
    import carillon

    due = int(time.time() + 3 + run.count / 200)
    cron = time.strftime("%S %M %H * * *", time.gmtime(due))
    with carillon.Client(run.addresses) as client:
        for number in range(run.count):
            client.apply_job(f"{JOB}-{number}", command=COMMAND[-1], schedule=cron, zone="UTC")
        time.sleep(due + 0.5 - time.time())
        while any(next(client.executions(state=state), None) for state in ("PENDING", "RUNNING")):
            time.sleep(0.5)
        ends = [one.end_time for one in client.executions(state="COMPLETED", page_size=1000)]
    expect("completed executions", len(ends), run.count)
    print(json.dumps([run.count / (max(end.seconds + end.nanos / 1e9 for end in ends) - due), 0]))


@contextlib.contextmanager
def dramatiq_actor(run: Run, handler: Callable[[Any], None], left: int) -> Iterator[Any]:
    import dramatiq
    from dramatiq.brokers.redis import RedisBroker

    broker = RedisBroker(url=f"redis://{run.addresses}")
    broker.client.ping()
    yield dramatiq.actor(handler, actor_name=JOB, broker=broker)
    expect("messages in Redis", broker.client.hlen("dramatiq:default.msgs"), left)


def dramatiq_enqueue(run: Run) -> None:
    with dramatiq_actor(run, lambda _: None, left=run.count) as actor, run.measured():
        for _ in range(run.count):
            actor.send(run.payload)


def dramatiq_worker(run: Run) -> None:
    import dramatiq

    handler, finished = run.handler()
    with dramatiq_actor(run, handler, left=0) as actor:
        for _ in range(run.count):
            actor.send(run.payload)
        worker = dramatiq.Worker(actor.broker, worker_threads=WORKER_SLOTS)
        with run.measured():
            worker.start()
            finished.wait()
        worker.stop()


def hyperqueue_commands(run: Run, command: list[str] = COMMAND) -> None:
    from hyperqueue import Job
    from hyperqueue.cluster import LocalCluster, WorkerConfig

    def job(count: int, marker: Path) -> Any:
        tasks = Job()
        commands = [tasks.program(command, stdout=None, stderr=None) for _ in range(count)]
        tasks.program(["touch", str(marker)], stdout=None, stderr=None, deps=commands)
        return tasks

    with LocalCluster(os.getcwd(), WorkerConfig(cores=COMMAND_SLOTS)) as cluster:
        marker = Path("finished").resolve()
        client, tasks = cluster.client(), job(run.count, marker)
        client.wait_for_jobs([client.submit(job(1, marker.with_name("warm")))])
        with run.measured():
            submitted = client.submit(tasks)
            # `wait_for_jobs` looks only once a second, which would understate HyperQueue's rate.
            while not marker.exists():
                time.sleep(0.01)
        client.wait_for_jobs([submitted])  # Raises an exception if a task fails.


def hq_no_shell_commands(run: Run) -> None:
    """Carillon starts this command without the shell, which HyperQueue's users can do too."""
    hyperqueue_commands(run, COMMAND[-1:])


#: HyperQueue has no schedules, so its commands are submitted at once.
hyperqueue_due = hyperqueue_commands


def xargs_commands(run: Run) -> None:
    command = ["xargs", "-P", str(COMMAND_SLOTS), "-n", "1", *COMMAND]
    with run.measured():
        subprocess.run(command, input=b"sh\n" * run.count, check=True)


if __name__ == "__main__":
    function, addresses, count, size = sys.argv[1:]
    globals()[function](Run(addresses, int(count), {"text": "x" * int(size)}))

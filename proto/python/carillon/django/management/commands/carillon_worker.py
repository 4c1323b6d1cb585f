import sys
import threading
from argparse import ArgumentParser
from typing import Any

from ...._worker import Worker
from ... import _reload
from ..._connections import manage_connections
from ..._handler import worker_name
from ...backend import CarillonBackend
from .._base import BackendCommand


class Command(BackendCommand):
    help = "Runs tasks until SIGTERM or SIGINT, and sends the tasks that wait in the database."

    def add_arguments(self, parser: ArgumentParser) -> None:
        super().add_arguments(parser)
        add = parser.add_argument
        add("--concurrency", type=int, default=4, help="How many tasks run at once. Default: 4.")
        add("--queue", action="append", default=[], help="A queue to serve. Default: all queues.")
        add("--label", action="append", default=[], help="A label for placement, as KEY=VALUE.")
        add(
            "--drain-time",
            type=float,
            default=30,
            help="The seconds for which tasks may continue after a signal. Default: 30.",
        )
        add("--reload", action="store_true", help="Restart when the code changes. For development.")
        add(
            "--burst", action="store_true", help="Exit when no task is ready or running. For tests."
        )
        add(
            "--max-tasks",
            type=int,
            metavar="N",
            help="Exit after N attempts, such as to free memory.",
        )

    def run(self, backend: CarillonBackend, options: dict[str, Any]) -> None:
        outbox, jobs = backend.outbox, backend.jobs()
        if not list(jobs):
            raise ValueError("found no tasks: define them in an app's tasks.py, or set IMPORTS")
        for label in options["label"]:
            if "=" not in label:
                raise ValueError(f"invalid label {label!r}: use KEY=VALUE")
        if options["max_tasks"] is not None and options["max_tasks"] < 1:
            raise ValueError(
                f"invalid --max-tasks {options['max_tasks']}: use a number of at least 1"
            )
        if options["reload"] and not _reload.is_child():
            sys.exit(_reload.supervise(self.stderr.write))
        worker = Worker(
            name=worker_name(),
            queues=options["queue"],
            labels=dict(label.split("=", 1) for label in options["label"]),
            drain_time=options["drain_time"],
            **backend.connection,
        )
        worker.include(jobs)
        manage_connections(worker)
        if options["verbosity"]:
            names = "".join(f"\n  {one.job.name}" for one in jobs)
            self.stdout.write(f"Starting worker {worker_name()} for these jobs:{names}")
            self.stdout.flush()
        stop = threading.Event()
        # Otherwise the worker could find nothing to do before the first of these tasks arrives.
        while options["burst"] and outbox.send_due(stop):
            pass
        relay = threading.Thread(None, outbox.relay, "carillon_outbox", [stop], daemon=True)
        relay.start()
        try:
            worker.run(
                options["concurrency"], burst=options["burst"], max_attempts=options["max_tasks"]
            )
        finally:
            stop.set()
            # A database that hangs must not prevent the exit.
            relay.join(2 * backend.options["TIMEOUT"])

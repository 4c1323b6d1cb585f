"""Light load for the archive `killed`, until the nodes are gone.

It enqueues with idempotency keys, completes two of three executions and holds the rest. Two schedules fire every
second. Operations, skips and bindings make the log end with such entries too.
"""

import json
import threading
from typing import Any

from api import Refused, Worker, span
from kit import api

said: dict[str, Any] = {"made": {}, "done": [], "held": [], "unsure": [], "operations": []}
over = threading.Event()


def enqueue() -> None:
    number = 0
    while not over.wait(0.02):
        number += 1
        fields = {"job": "load", "payload": b'{"marker":%d}' % number}
        try:
            answer = api.ExecutionService.Enqueue(
                timeout=2, metadata={"idempotency-key": f"load {number}"}, **fields
            )
            said["made"][str(number)] = answer.execution
        except Refused:
            said["unsure"].append(number)
            over.set()


def work() -> None:
    try:
        worker = Worker(api, "load", ["load"])
        while not over.is_set():
            for lease in worker.lease(5, wait=1):
                number = json.loads(lease.payload)["marker"]
                if number % 3:
                    worker.complete(lease, result=lease.payload)
                    said["done"].append(number)
                else:
                    said["held"].append(number)
    except Refused:
        over.set()


def manage() -> None:
    try:
        api.JobService.CreateJob(
            job={
                "name": "managed",
                "handler": "test/none",
                "queue": "nobody",
                "payload_schema": b'{"type":"object"}',
                "indexed_labels": [{"key": "round", "pointer": "/round"}],
            }
        )
        api.ScheduleService.CreateSchedule(
            schedule={
                "name": "managed",
                "job": "managed",
                "cron": "@daily",
                "start_time": {"seconds": 1 << 32},
            }
        )
        while not over.wait(0.1):
            number = len(said["operations"]) + 1
            api.ExecutionService.Enqueue(job="managed", payload=b'{"round":%d}' % number)
            api.ScheduleService.SkipDueTimes(schedule="managed", count=number)
            api.AccessService.CreateBinding(
                binding={"principal": f"round-{number}", "role": "VIEWER"}
            )
            said["operations"].append(
                api.ExecutionService.CancelExecutions(
                    selection={"filter": f'labels.round = "{number}"'}
                ).id
            )
    except Refused:
        over.set()


def send_load() -> dict[str, Any]:
    """Returns what the cluster has acknowledged, and what it has left unanswered."""
    api.JobService.CreateJob(job={"name": "ticks", "handler": "test/none", "queue": "nobody"})
    for name, lateness in (("ticks", 30), ("gathers", 1)):
        api.ScheduleService.CreateSchedule(
            schedule={
                "name": name,
                "job": "ticks",
                "cron": "* * * * * *",
                "overlap": "ALLOW",
                "catch_up": "LATEST",
                "lateness": span(lateness),
            }
        )
    threads = [threading.Thread(target=one) for one in (enqueue, work, manage)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    return said

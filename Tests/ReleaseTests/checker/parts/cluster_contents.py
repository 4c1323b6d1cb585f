"""Fills a new cluster for the archives `stopped`, `killed` and `backup`, as clients and workers would."""

import json
import os
import time
from typing import Any

from api import Refused, Worker, moment, plain, span
from kit import api
from tokens import digest
from verdict import until

jobs, schedules, executions = api.JobService, api.ScheduleService, api.ExecutionService
NEVER = moment("2100-01-01T00:00:00Z")
YEARS = span(3650 * 86400)
keys: list[Any] = []


def keyed(service: str, method: str, key: str, **fields: Any) -> Any:
    """A write that the kit repeats later: it must be answered as it is now."""
    try:
        call = getattr(getattr(api, service), method)
        answer = {"answer": plain(call(metadata={"idempotency-key": key}, **fields))}
    except Refused as refusal:
        answer = {"refused": [refusal.code, refusal.reason]}
    keys.append({"service": service, "method": method, "key": key, "request": fields, **answer})
    return answer.get("answer")


# Settings: what ends is kept for ten years, so that this state stays as it is.
api.SettingsService.UpdateSettings(
    settings={
        "retention": {"completed": {"age": YEARS}, "failed": {"age": YEARS}},
        "event_retention": {"age": YEARS},
        "audit_age": YEARS,
        "session_ttl": span(5),
        "kill_grace": span(2),
        "payload_bytes": 2 << 20,
        "log_bytes_per_attempt": 1 << 20,
        "chain_depth": 16,
        "chain_budget": 5000,
        "lateness": span(30),
        "idempotency_age": span(86400),
    }
)
api.SettingsService.UpdateSettings(
    settings={"queue_depth": 5_000_000}, update_mask={"paths": ["queue_depth"]}, expected_version=2
)

# Queues.
api.QueueService.UpdateQueue(
    queue={
        "name": "reports",
        "description": "Monatsberichte – später",
        "concurrency": 5,
        "depth_limit": 50_000,
        "labels": {"team": "Büro", "cost": "4711"},
    }
)
api.QueueService.PauseQueue(queue="paused", note="the array is being replaced")

# Jobs: one of every option.
jobs.CreateJob(job={"name": "plain", "handler": "test/none", "queue": "work"})
jobs.CreateJob(
    job={
        "name": "everything",
        "handler": "reports/make.py",
        "queue": "reports",
        "priority": 2,
        "description": "Every option that a job has — größte Sorgfalt",
        "config": '{"to": ["büro@example.com"], "pages": 12, "draft": false}'.encode(),
        "retry": {
            "retries": 2,
            "backoff": "FIXED",
            "delay": span(0.05),
            "max_delay": span(60),
            "jitter_percent": 0,
        },
        "timeouts": {"attempt": span(90), "start_within": span(3650 * 86400 / 10)},
        "concurrency": {"limit": 3},
        "resources": {
            "memory_bytes": 256 << 20,
            "cpu_time": span(30),
            "processes": 32,
            "open_files": 64,
            "file_bytes": 1 << 20,
        },
        "labels": {"rack": "b4", "Überschrift": "日本語"},
        "schedule": "30 2 1 1 *",
        "zone": "Europe/Berlin",
    }
)
schedules.PauseSchedule(schedule="everything/default", note="bis zum Jahreswechsel")
variants: dict[str, dict[str, Any]] = {
    "once-only": {"retry": {"retries": 0}, "priority": 9},
    "slow-retry": {
        "retry": {
            "retries": 1,
            "backoff": "EXPONENTIAL",
            "delay": span(0.05),
            "max_delay": span(0.1),
            "jitter_percent": 20,
        }
    },
    "disabled": {"enabled": False},
    "taken-down": {
        "target": {"mode": "ONE"},
        "child_policy": "CONTINUE",
        "placement": {},
        "concurrency": {"key_pointer": "/customer", "limit_per_key": 2},
        "resources": {
            "scratch_bytes": 1 << 20,
            "cpu_permille": 500,
            "network": True,
            "strict": True,
        },
    },
    "expires": {"timeouts": {"start_within": span(1)}, "queue": "nobody"},
    "no-worker": {"queue": "nobody"},
    "small": {"queue": "small"},
    "load": {"queue": "load"},
    "fires": {"queue": "fires"},
}
for name, fields in variants.items():
    jobs.CreateJob(job={"name": name, "handler": "test/none", "queue": "work", **fields})
jobs.UpdateJob(
    job={"name": "plain", "description": "changed once"},
    update_mask={"paths": ["description"]},
    expected_version=1,
)
jobs.ApplyJobs(
    owner="finance",
    prune=True,
    jobs=[{"name": "applied-1", "handler": "a"}, {"name": "applied-2", "handler": "b"}],
)
jobs.ApplyJobs(owner="finance", prune=True, jobs=[{"name": "applied-2", "handler": "c"}])
jobs.CreateJob(job={"name": "gone", "handler": "test/none"})
jobs.DeleteJob(job="gone")

# Schedules of every kind. Those that could fire begin in 2100.
later = {"start_time": NEVER, "job": "no-worker"}
for policy in "ALLOW SKIP BUFFER_ONE BUFFER_ALL CANCEL_OTHER TERMINATE_OTHER".split():
    schedules.CreateSchedule(
        schedule={
            "name": "overlap-" + policy.lower().replace("_", "-"),
            "cron": "*/10 * * * *",
            "overlap": policy,
            **later,
        }
    )
for policy in "LATEST EACH NOTHING".split():
    schedules.CreateSchedule(
        schedule={
            "name": "catch-up-" + policy.lower(),
            "cron": "0 0 12 * * MON-FRI",
            "zone": "America/New_York",
            "catch_up": policy,
            "catch_up_limit": 7,
            "catch_up_window": span(7200),
            "lateness": span(10),
            **later,
        }
    )
schedules.CreateSchedule(
    schedule={
        "name": "every-option",
        "cron": "15 3 L * ?",
        "zone": "Australia/Lord_Howe",
        "payload": '{"für": "alle"}'.encode(),
        "content_type": "application/json",
        "description": "am Monatsletzten",
        "labels": {"a": "1"},
        "jitter": span(30),
        "spread": span(60),
        "buffer_limit": 5,
        "max_runs": 12,
        "end_time": moment("2110-01-01T00:00:00Z"),
        **later,
    }
)
for name, interval in {
    "interval-hours": {"every": 6, "unit": "HOUR"},
    "interval-month": {"every": 1, "unit": "MONTH", "anchor_time": moment("2100-01-31T08:00:00Z")},
}.items():
    schedules.CreateSchedule(
        schedule={"name": name, "interval": interval, "zone": "Europe/Berlin", **later}
    )
schedules.CreateSchedule(schedule={"name": "one-shot", "job": "no-worker", "at_time": NEVER})
schedules.CreateSchedule(
    schedule={"name": "switched-off", "job": "no-worker", "cron": "@daily", "enabled": False}
)
schedules.CreateSchedule(schedule={"name": "paused", "job": "fires", "cron": "* * * * * *"})
schedules.PauseSchedule(schedule="paused", note="Inventur, ask 陳")
schedules.CreateSchedule(
    schedule={
        "name": "twice",
        "job": "fires",
        "cron": "* * * * * *",
        "overlap": "ALLOW",
        "max_runs": 2,
    }
)
schedules.CreateSchedule(
    schedule={"name": "was-once", "job": "fires", "at_time": {"seconds": int(time.time()) + 3}}
)

# Executions in every state that stays.
worker = Worker(
    api,
    "by-hand",
    ["work", "reports", "small"],
    version="7.1",
    labels={"rack": "b4"},
    host="somewhere",
    process=4711,
    capabilities={"features": ["scratch"]},
)


def one(job: str, **fields: Any) -> Any:
    """A new execution, and its lease."""
    made = executions.Enqueue(job=job, **fields).execution
    (lease,) = worker.lease()
    assert lease.execution == made, (lease, made)
    return lease


lease = one(
    "everything",
    payload='{"month": "2026-12", "title": "Übersicht"}'.encode(),
    priority=1,
    labels={"customer": "Müller & Söhne"},
    dedup_key="december",
    metadata={"traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"},
)
end = worker.log(lease, [("STDOUT", "reading"), ("STDERR", "careful: ä ö ü €")]).next_offset
worker.log(lease, [("SYSTEM", "almost"), ("STDOUT", "x" * 300)], offset=end, dropped_bytes=17)
worker.progress(lease, 60, "halb fertig")
worker.complete(
    lease,
    result='{"pages": 12, "to": "büro"}'.encode(),
    events=[
        {"name": "report.made", "key": "2026-12", "payload": b'{"pages":12}'},
        {"name": "report.sent", "headers": {"to": "büro"}},
    ],
    enqueues=[{"job": "no-worker", "payload": b'{"follows":true}', "dedup_key": "follow-up"}],
    report={"duration": span(1.5), "cpu_time": span(0.5), "peak_memory_bytes": 12 << 20},
)

for number in range(3):
    lease = one("everything") if number == 0 else worker.lease()[0]
    worker.log(lease, [("STDERR", f"attempt {number + 1} finds no disk")])
    worker.fail(lease, error="no disk: kein Platz", exit_code=28)
dead = lease.execution
worker.fail(one("slow-retry"), error="first", exit_code=1)
worker.complete(worker.lease()[0], result=b'"second time lucky"')
worker.fail(one("once-only"), error="too slow", outcome="TIMEOUT")
worker.fail(one("plain"), error="signal 9", signal=9, final=True)
for _ in range(3):
    lease = one("plain", payload=b'"poison"') if _ == 0 else worker.lease()[0]
    worker.fail(lease, error="eats all memory", outcome="MEMORY")

worker.fail(one("plain", payload=b'"not now"'), snooze=span(0.01))
worker.complete(worker.lease()[0])
worker.fail(one("plain", payload=b'"elsewhere"'), outcome="INTERRUPTED")
worker.complete(worker.lease()[0])

requeued = executions.RequeueExecutions(selection={"ids": [dead]}).items[0].requeued_as
(lease,) = worker.lease()
assert lease.execution == requeued and lease.requeued_from == dead
worker.complete(lease, result=b'{"after":"requeue"}')

lease = one("plain", payload=b'"to be cancelled while it runs"')
executions.CancelExecution(execution=lease.execution, reason="wrong month")
worker.fail(lease, error="stopped", outcome="CANCELLED")
waiting = executions.Enqueue(job="no-worker", payload=b'"cancelled while it waits"').execution
executions.CancelExecution(execution=waiting, reason="nobody wants it")

text = os.urandom(30_000).hex()
lease = one("plain", payload=json.dumps({"large": text}).encode(), content_type="application/json")
worker.complete(lease, result=json.dumps({"larger": text + text}).encode())
lease = one("plain", payload=bytes(range(256)), content_type="application/octet-stream")
worker.complete(lease, result=bytes(range(255, -1, -1)), content_type="application/x-reversed")

executions.Enqueue(job="plain", not_before_time=NEVER, payload=b'"in 2100"')
executions.Enqueue(job="plain", queue="paused", payload=b'"until the queue goes on"')
executions.Enqueue(job="disabled", payload=b'"until the job is enabled"')
executions.Enqueue(job="no-worker", payload=b'"until there is a worker"', dedup_key="one at a time")
executions.Enqueue(job="no-worker", start_by_time=NEVER, priority=1, payload=b'"before 2100"')
executions.Enqueue(job="no-worker", causation=dead, correlation=dead, payload=b'"because of it"')
expired = executions.Enqueue(job="expires", payload=b'"too late"').execution
jobs.ExecuteJob(job="no-worker", payload=b'"by hand"', labels={"by": "hand"})
schedules.TriggerSchedule(schedule="one-shot", payload=b'"triggered"')

# More than a file of the log holds, so that it is cut; most of it is deleted again.
for number in range(12):
    lease = one("plain", payload=b'"%s"' % (b"%x" % number * 1_000_000))
    worker.complete(lease)
    if number % 4:
        executions.DeleteExecution(execution=lease.execution)

# Three hundred small ones: most are done, some wait.
made = executions.EnqueueBatch(
    requests=[{"job": "small", "payload": b'{"n":%d}' % number} for number in range(300)]
)
assert len(made.responses) == 300
done = 0
while done < 250:
    for lease in worker.lease(min(50, 250 - done)):
        worker.complete(lease, result=lease.payload)
        done += 1

# Events.
api.EventService.PublishEvents(
    events=[
        {
            "name": "vm.seen",
            "key": "vm-0911",
            "payload": '{"name": "Zürich-1"}'.encode(),
            "source": "scanner",
            "headers": {"région": "Île-de-France", "n": "1"},
        },
        {
            "name": "vm.seen",
            "key": "vm-0912",
            "payload": "schlicht: €".encode(),
            "content_type": "text/plain; charset=utf-8",
        },
        {
            "name": "Mixed_Case.with-dash",
            "payload": bytes(range(256)),
            "content_type": "application/octet-stream",
            "causation": dead,
            "correlation": dead,
        },
        {"name": "empty"},
    ]
)

# Writes under idempotency keys, one of them refused.
keyed("ExecutionService", "Enqueue", "invoice 4711", job="no-worker", dedup_key="invoice")
keyed("JobService", "CreateJob", "job once", job={"name": "keyed", "handler": "k"})
keyed("JobService", "CreateJob", "job twice", job={"name": "plain", "handler": "k"})
keyed("EventService", "PublishEvents", "event once", events=[{"name": "keyed", "key": "k"}])
keyed("QueueService", "PauseQueue", "pause once", queue="keyed", note="once")

# What fired: twice, and once.
other = Worker(api, "fired", ["fires"])
fired = 0
while fired < 3:
    for lease in other.lease(3):
        other.complete(lease, result=json.dumps(lease.schedule).encode())
        fired += 1
other.close()
while plain(executions.GetExecution(execution=expired))["state"] != "EXPIRED":
    time.sleep(0.1)
worker.close()

# A payload schema, indexed labels, and who disabled a job.
queues, operations, access = api.QueueService, api.OperationService, api.AccessService
jobs.CreateJob(
    job={
        "name": "invoice",
        "handler": "test/none",
        "queue": "billing",
        "retry": {"retries": 0},
        "indexed_labels": [{"key": "customer", "pointer": "/customer"}, {"key": "ticket"}],
        "payload_schema": json.dumps(
            {
                "type": "object",
                "required": ["customer"],
                "$defs": {"name": {"pattern": "^\\p{L}+$"}},
                "properties": {"customer": {"$ref": "#/$defs/name"}, "sum": {"multipleOf": 0.1}},
            }
        ).encode(),
    }
)
for name in ("noted", "backfilled", "left-out"):
    jobs.CreateJob(job={"name": name, "handler": "test/none", "queue": name})
jobs.DisableJob(job="noted", note="bis die Platte getauscht ist")
worker = Worker(api, "billing", ["billing"])
for number, customer in enumerate(["acme", "Müller", "globex", "globex", "initech", "acme"]):
    lease = one(
        "invoice",
        payload=json.dumps({"customer": customer}).encode(),
        labels={"ticket": f"t{number % 2}"},
    )
    if customer in ("globex", "initech"):
        worker.fail(lease, error="Disk quota exceeded", exit_code=3)
    else:
        worker.complete(lease)
worker.close()
for customer in ("acme", "hooli", "umbrella"):
    executions.Enqueue(job="invoice", payload=json.dumps({"customer": customer}).encode())


# An operation of every kind.
def finish(operation: Any) -> None:
    ended = plain(operations.WaitOperation(operation=operation.id))
    assert ended["state"] == "SUCCEEDED" and ended["done"], ended


finish(executions.RequeueExecutions(selection={"filter": "labels.customer = globex"}).operation)
finish(executions.DiscardExecutions(selection={"filter": "labels.customer = initech"}))
finish(executions.CancelExecutions(selection={"filter": "labels.customer = hooli"}, reason="paid"))
finish(queues.PurgeQueue(queue="billing", filter="labels.customer = umbrella"))
finish(queues.ReprioritizeQueue(queue="billing", filter="labels.customer = globex", priority=1))
# One that is cancelled, and one that stays under way: each due time waits for the one before.
DAYS = {"start_time": moment("2020-01-01T00:00:00Z"), "end_time": moment("2020-01-04T00:00:00Z")}
for job in ("noted", "backfilled"):
    schedules.CreateSchedule(schedule={"name": "days", "job": job, "cron": "0 12 * * *"})
    schedules.PauseSchedule(schedule=job + "/days")
backfill = schedules.BackfillSchedule(schedule="backfilled/days", range=DAYS).id
until(lambda: operations.GetOperation(operation=backfill).live_runs, "its first run")
operations.CancelOperation(
    operation=schedules.BackfillSchedule(
        schedule="noted/days",
        range=DAYS,
        overlap="ALLOW",
        rate={"permits": 1, "period": span(3600)},
    ).id
)

# Due times that will be left out, and some that were: on request, for an overlap, in freezes.
schedules.CreateSchedule(
    schedule={
        "name": "nightly",
        "job": "invoice",
        "cron": "30 2 * * *",
        "start_time": NEVER,
        "payload": b'{"customer":"acme"}',
    }
)
schedules.SkipDueTimes(schedule="nightly", count=2)
schedules.SkipDueTimes(schedule="nightly", due_times=[moment("2100-01-05T02:30:00Z")])
schedules.CreateSchedule(schedule={"name": "seconds", "job": "left-out", "cron": "* * * * * *"})


def left_out(reason: str) -> None:
    until(
        lambda: (
            reason
            in [plain(skip)["reason"] for skip in schedules.ListSkips(schedule="seconds").skips]
        ),
        reason,
    )


left_out("OVERLAP")
schedules.SkipDueTimes(schedule="seconds", count=1)
left_out("ASKED")
queues.Freeze(scope="QUEUES", note="ends by itself", until_time={"seconds": int(time.time()) + 2})
freeze = queues.Freeze(note="Umzug")
left_out("FROZEN")
queues.Unfreeze(freeze=freeze.id)
schedules.PauseSchedule(schedule="seconds")
until(lambda: not queues.ListFreezes().freezes, "the freezes end")

# Tokens and bindings, while access control is off.
bindings: dict[str, dict[str, Any]] = {
    "alice": {"role": "VIEWER"},
    "gone": {"role": "ADMIN"},
    "night": {
        "role": "OPERATOR",
        "queues": ["billing"],
        "names": ["inv*"],
        "quota": {"calls_per_second": 100, "streams": 10, "bytes_per_second": 1 << 20},
    },
}
for name, binding in bindings.items():
    access.CreateToken(
        token={"principal": name},
        secret_hash=digest(name),
        lifetime=YEARS,
        binding={"principal": name, **binding},
    )
access.CreateToken(token={"principal": "ci", "subject": "CN=ci"})
access.CreateBinding(
    binding={"name": "deploys", "principal": "ci", "role": "PUBLISHER", "names": ["deploy.*"]}
)
access.RevokeToken(principal="gone")

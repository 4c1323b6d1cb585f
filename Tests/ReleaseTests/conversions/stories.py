"""The requests of a workload, in the form of upgrades/cases.py. The old release decides each result.

A story is a block of cases with a tag of its own. The stories in this file delete nothing, so every
write that they get acknowledged must still exist after the conversion.
"""

from typing import Any

from api import Json, Text
from cases import BLOCKS, FILES, TOMORROW, Case, Tar, complete, enqueue, fail, lease, worker

# fmt: off

def job(name: str, **fields: Any) -> Case:
    return ("JobService.CreateJob", "", {"job": {"name": name, "handler": "h", "queue": "idle", **fields}})


def event(name: str, **fields: Any) -> Case:
    return ("EventService.PublishEvents", "", {"events": [{"name": name, "payload": Json(tag="~"), **fields}]})


def schedule(name: str, **fields: Any) -> Case:
    return ("ScheduleService.CreateSchedule", "", {"schedule": {"name": name, "job": "base", "cron": "0 0 29 2 *", **fields}})


def module(name: str, handler: Any = None, listener: Any = None, **more: Any) -> Case:
    handlers = [{"name": f"{name}-job-~", "handler": "a.sh", "queue": "idle", **(handler or {})}]
    listeners = [{"name": f"{name}-on-~", "event": "heard.~", "handler": "b.sh", "queue": "idle", **(listener or {})}]
    capabilities = {"jobs": {"handlers": handlers}, "events": {"listeners": listeners}}
    manifest = Json(name=f"{name}-~", version="1.0.0", capabilities=capabilities, **more)
    return ("ModuleService.ApplyModule", "", {"enable": True, "manifest": manifest})


def calendar(name: str, *days: str) -> Case:
    return ("ScheduleService.CreateCalendar", "", {"calendar": {"name": name, "days": list(days)}})


def run(**fields: Any) -> Case:
    return ("ExecutionService.Enqueue", "", {"job": "base", "payload": Json(tag="~"), **fields})


BASE = job("base")
# Every release accepts these. They take IDs, so a wrong result earlier in their log entry shifts them.
ORDINARY: list[Case] = [
    run(), run(dedup_key="~"), run(delay="3600s"), event("plain.~"), job("plain-~"), schedule("plain-~"),
    ("ExecutionService.EnqueueBatch", "", {"requests": [{"job": "base", "payload": Json(tag="~", n=n)} for n in range(3)]}),
]

# Some releases accept each of these, and others reject it or ignore a part of it.
DISPUTED: list[Case] = [
    job("Capital-~"),
    job("wraps-~", schedule="0 0 * * FRI-MON"),
    job("command-~", handler="", command="true"),
    job("schema-~", payload_schema=Json(type="object", required=["n"])),
    job("pattern-~", payload_schema=Json(properties={"n": {"type": "string", "pattern": "^a+$"}})),
    job("variable-~", environment={"n": "1"}, handler="", command="true", payload_schema=Json(properties={"n": {"x-variable": True}})),
    job("default-~", payload_schema=Json(properties={"n": {"x-variable": True, "type": "integer", "default": "one"}})),
    job("rated-~", rate={"permits": 1}),
    job("percent-~", target={"mode": "ALL", "wave_percent": 50}),
    job("steps-~", handler="", steps=[{"name": "a", "job": "base"}]),
    job("missing-~", handler="", steps=[{"name": "a", "job": "none-~"}]),
    job("everywhere-~", handler="", steps=[{"name": "a", "job": "base"}], target={"mode": "ALL"}),
    job("tidy-~", handler="", steps=[{"name": "a", "job": "base"}, {"name": "b", "job": "base", "when": "ALWAYS"}]),
    job("listens-~", event="heard.~"),
    job("edition-~", edition=2027),
    job("zone-~", zone="Europe/Berlim"),
    event("with:colon.~"),
    event("execution.completed"),
    event("job.~"),
    event("source.~", source="carillon"),
    event("later.~", not_before_time=TOMORROW),
    event("text.~", payload=Text("{")),
    schedule("Capital-~"),
    schedule("wraps-~", cron="0 22-2 29 2 *"),
    schedule("queue-~", queue="other-~", priority=2),
    schedule(""),
    run(target={"mode": "ALL"}),
    run(children=[{"job": "base"}]),
    run(retry={"retries": 1}),
    run(dedup_key="replaced", deduplication={"conflict": "REPLACE"}),
    ("ExecutionService.EnqueueBatch", "", {"requests": [{"job": "base", "retry": {"retries": 1}}, {"job": "base"}]}),
    calendar("spaced-~", "2030-12-24 - 2030-12-26"),
    calendar("worded-~", "12-24 to 12-26"),
    module("unit", {"timeout": "5m"}),
    module("null", {"description": None, "retries": 1.0}),
    module("size", {"resources": {"memory": "64MiB"}}),
    module("capital", {"name": "Capital-job-~"}),
    module("colon", listener={"event": "with:colon.*"}),
    module("filter", listener={"filter": "key = a"}),
    module("broken", listener={"filter": "key ="}),
    module("schema", listener={"payloadSchema": {"type": "object"}}),
    module("enabled", listener={"enabled": False}),
    module("schedules", {"schedules": [{"name": "second", "cron": "@yearly"}]}),
    module("notify", {"notify": {"to": ["ops@example.org"]}}),
    module("approval", {"approval": {"by": "operator"}}),
    module("edition", edition=2027),
]

LASTING: dict[str, list[Case]] = {
    "retries": [
        job("retried-~", queue="r-~", retry={"retries": 1, "delay": "0.02s"}), worker("r"),
        enqueue("retried-~"), lease(), fail(error="once"), lease(), fail(error="twice"),
        ("ExecutionService.RequeueExecutions", "", {"selection": {"ids": ["$e"]}}),
        lease(), complete(result=Json(tag="~"), events=[{"name": "done.~"}], enqueues=[{"job": "retried-~"}]),
        lease(), complete(events=[{"name": "done:colon.~"}]), complete(enqueues=[{"job": "base", "priority": 3}]),
        enqueue("retried-~"), lease(), fail(final=True, result=Json(n=1), events=[{"name": "failed.~"}]),
    ],
    "cancellations": [
        job("stopped-~", queue="s-~"), enqueue("stopped-~"),
        ("ExecutionService.CancelExecution", "", {"execution": "$e", "reason": "no need"}),
        ("ExecutionService.RequeueExecutions", "", {"selection": {"ids": ["$e"]}}, {"e": "items.0.requeued_as"}),
        worker("s"), lease(), ("ExecutionService.CancelExecution", "", {"execution": "$e"}),
        fail(outcome="CANCELLED"), enqueue("stopped-~"), lease(),
        ("WorkerService.CloseSession", "", {"session": "$s"}),
    ],
    "keys": [
        job("keyed-~", queue="k-~", retry={"retries": 0}), worker("k"),
        (*run(job="keyed-~", dedup_key="k"), {"e": "execution"}), lease(), fail(error="no"),
        ("ExecutionService.RequeueExecutions", "", {"selection": {"ids": ["$e"]}}),
        run(job="keyed-~", dedup_key="k"), run(job="keyed-~", dedup_key="k"),
        ("ExecutionService.RequeueExecutions", "", {"selection": {"ids": ["$e"]}}),
    ],
    "timeouts": [
        job("slow-~", queue="t-~", timeouts={"attempt": "0.1s", "start_within": "0.5s"}, retry={"retries": 1, "delay": "0.6s"}),
        worker("t"), enqueue("slow-~"), enqueue("slow-~"), lease(), fail(outcome="TIMEOUT"),
    ],
    "alerts": [
        job("failing-~", queue="f-~", retry={"retries": 0}, notify={"to": ["ops@example.org"], "start_within": "1s"}),
        worker("f"), enqueue("failing-~"), lease(), fail(error="no disk"), enqueue("failing-~"), lease(), fail(error="no disk"),
        enqueue("failing-~"), lease(), complete(), enqueue("failing-~"), lease(), fail(error="again"), enqueue("failing-~"),
    ],
    "deploys": [
        ("ModuleService.UploadBundle", "", Tar(FILES)), module("app"), event("heard.~"),
        module("app", {"schedule": "@yearly"}), module("app", {"timezone": "Asia/Tokyo"}, {"retries": 2}), event("heard.~"),
    ],
    "schemas": [
        job("typed-~", payload_schema=Json(required=["n"], properties={"n": {"type": "integer"}})),
        job("typed-flow-~", handler="", steps=[{"name": "a", "job": "typed-~"}]),
        run(job="typed-~"), run(job="typed-~", payload=Json(n=1)), run(job="typed-flow-~"),
    ],
    "schedule names": [
        job("twice-~", schedule="@yearly"), schedule("", job="twice-~"), schedule("", job="twice-~"),
        ("ScheduleService.TriggerSchedule", "", {"schedule": "twice-~/default"}),
    ],
}

# fmt: on

# The blocks of the rolling upgrade, without those that move the leader or name an issuer, and without
# the calls that wait for seconds.
BORROWED = {
    name: [case for case in block if not case[0].endswith(("AwaitExecution", "KeepAlive"))]
    for name, block in BLOCKS.items()
    if name not in ("members", "maintenance", "console")
}

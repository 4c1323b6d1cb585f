"""A killed node with secrets, flows, approvals, pools, consumers, hooks and notifications under way."""

import json
import os
import time
from typing import Any

import outside
import web
from api import Worker, plain, span
from kit import (
    IS_WRITING,
    api,
    console,
    ctl,
    ended,
    execution,
    expected,
    finish_writing,
    result,
    start_single_node,
)
from records import Tables, compare, listed, schedules
from verdict import check, covers, same, until

HOOK = "/api/v1/modules/oncall/hooks/alerts"


def run(words: str) -> str:
    return ctl(f"execution run {words} -o name").split()[0]


def hook(body: Any) -> Any:
    with web.send(console, "POST", HOOK, body) as answer:
        same(answer.status // 100, 2, "the hook's status")
        return json.load(answer)


def tables() -> Tables:
    return {
        "jobs": listed(api.JobService.ListJobs, "jobs", "counts", order_by="create_time"),
        "schedules": schedules(),
        "executions": listed(
            api.ExecutionService.ListExecutions, "executions", "waiting", include_payloads=True
        ),
        "pools": listed(api.QueueService.ListPools, "pools"),
        "calendars": listed(api.ScheduleService.ListCalendars, "calendars"),
        "secrets": listed(api.SecretService.ListSecrets, "secrets"),
        "consumers": listed(
            api.ConsumerService.ListConsumers, "consumers", "lag_time", "lag_age", "members"
        ),
        "dead letters": listed(
            api.ConsumerService.ListDeadLetters, "dead_letters", consumer="cmdb"
        ),
        "event types": listed(
            api.EventService.ListEventTypes, "event_types", filter="system = false"
        ),
        "channels": listed(api.NoticeService.ListNoticeChannels, "channels"),
    }


def fill() -> None:
    ctl("secret set db/password", "correct horse")
    ctl(
        'job create reveal --command \'echo "{\\"length\\": ${#WORD}}" >&3; echo $WORD\' --directory / '
        "--secret db/password=WORD --env A=b"
    )
    ctl('job create build --command \'echo "{\\"version\\": 7}" >&3\' --directory /')
    ctl(
        "job create ship --command 'cat \"$CARILLON_RESULTS\" >&3' --directory / --approval operator"
    )
    ctl("job create release --step build --step ship:build")
    ctl("pool create database --units 3 --description 'connections to db1'")
    ctl(
        "job create report --handler none --queue reports --pool database=2 --rate 100/s "
        "--concurrency-per-key 1 --concurrency-pointer /host"
    )
    ctl("job create patch --command true --directory / --on role=edge --target all --wave 1")
    ctl("calendar create holidays --day '12-24..01-02 Winter break'")
    # Recipients need a mail server at first. Without it, their notifications stay in the outbox.
    ctl(f"notification setup --smtp smtp://{outside.ADDRESS} --from carillon@example.org")
    ctl(
        "job create nightly --command true --on host=away --schedule '0 2 29 2 *' --notify ops@example.org"
    )
    ctl("schedule update nightly/default --calendar holidays")
    ctl("notification channel create ops --mail ana@example.org")
    ctl("notification setup --smtp '' --from ''")
    ctl(
        'event type create vm.created --schema \'{"required":["vm"]}\' --owner platform --keep 3650d'
    )
    ctl("consumer create cmdb --events 'vm.*' --from-start --mode strict")
    for number in range(4):
        ctl(f"event publish vm.created --key k --payload '{{\"vm\": {number}}}'")
    ctl("consumer ack cmdb " + ctl("consumer fetch cmdb").split()[0])
    ctl("consumer reject cmdb --final " + ctl("consumer fetch cmdb").split()[0])
    os.makedirs("oncall")
    with open("oncall/module.json", "w", encoding="utf-8") as file:
        json.dump(
            {
                "name": "oncall",
                "capabilities": {
                    "routes": [
                        {
                            "name": "alerts",
                            "event": "alert.changed",
                            "dedup": {"by": ["/id"], "window": "1h"},
                        }
                    ],
                    "events": {
                        "listeners": [
                            {
                                "name": "repair",
                                "event": "alert.changed",
                                "handler": "repair.py#run",
                                "filter": "payload.status = firing",
                            }
                        ]
                    },
                },
            },
            file,
        )
    with open("oncall/repair.py", "w", encoding="utf-8") as file:
        file.write("def run(context):\n    return {'id': context.payload['id']}\n")
    ctl("module apply oncall")
    hook({"id": 1, "status": "firing"})
    until(
        lambda: ctl("execution list --job repair --state completed -o name"), "the listener has run"
    )
    made = {
        "flow": run("release"),
        "reports": [run(f'report --payload \'{{"host": "h{n}"}}\'') for n in (1, 2)],
    }
    until(lambda: ctl("execution approvals -o name"), "the second step waits for approval")
    time.sleep(2)
    finish_writing({"made": made, "tables": tables()})


# A flow waits for its host, which must therefore have the same name on every machine.
start_single_node("--console", console, "--workers", 2, "--worker-labels", "host=kit")
if IS_WRITING:
    fill()
compare(tables())


@check("a stored secret reaches its job, and is masked")
def _() -> None:
    one = run("reveal")
    same(result(one), {"length": 13})
    assert "correct horse" not in ctl("execution logs " + one)


@check("a flow that waited for approval goes on, with the result of its first step")
def _() -> None:
    step = ctl("execution approvals -o name")
    ctl("execution approve " + step)
    same(result(step), {"build": {"version": 7}})
    ended(expected["made"]["flow"])


@check("a pool still lets one of two claims start")
def _() -> None:
    worker = Worker(api, "kit", ["reports"])
    for wanted in expected["made"]["reports"]:
        (lease,) = until(lambda: worker.lease(count=2, wait=1), "a lease")
        same(lease.execution, wanted)
        same(worker.lease(wait=0.3), [], "leases beside it")
        worker.complete(lease)
    worker.close()


@check("a consumer goes on after what it has settled")
def _() -> None:
    (delivery,) = api.ConsumerService.Fetch(consumer="cmdb", wait=span(10)).deliveries
    same(json.loads(delivery.event.payload), {"vm": 2})


@check("an event type's schema holds")
def _() -> None:
    ctl("event publish vm.created --payload '{}'", status=65)


@check("a hook knows a repeat, and its listener is a function with a filter")
def _() -> None:
    covers(hook({"id": 1, "status": "firing"})["items"][0], {"duplicate": True})
    hook({"id": 2, "status": "resolved"})
    hook({"id": 3, "status": "firing"})

    def results() -> Any:
        return sorted(
            json.loads(execution(one)["result"])["id"]
            for one in ctl("execution list --job repair --state completed -o name").split()
        )

    until(lambda: len(results()) > 1, "the listener has run")
    same(results(), [1, 3])


@check("clusterctl import crontab, job export, job apply")
def _() -> None:
    with open("crontab", "w", encoding="utf-8") as file:
        file.write("# rotate\n15 3 * * 1 /usr/sbin/rotate --all\n")
    (job,) = json.loads(
        ctl("import crontab crontab --format user --on host=db1 --dry-run -o json")
    )["jobs"]
    covers(job, {"command": "/usr/sbin/rotate --all"})
    with open("jobs.json", "w", encoding="utf-8") as file:
        file.write(ctl("job export report"))
    ctl("job apply -f jobs.json")
    covers(
        plain(api.JobService.GetJob(job="report")), {"pools": [{"pool": "database", "units": 2}]}
    )

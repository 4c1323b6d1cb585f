"""Incidents, acknowledgements, silences and the watchdog."""

import json
from functools import partial
from pathlib import Path
from typing import Any

import outside
from api import plain
from kit import KIT, api, ctl, ended, start_worker
from records import Tables, jobs, listed, schedules
from scenario import SERVER_PORT, begin, check_copies, in_seconds, run
from verdict import check, covers, same, until

notices = api.NoticeService
FAILING = ("open", "acknowledged", "silenced")


def incidents(job: str) -> Any:
    return [plain(one) for one in api.pages(notices.ListIncidents, "incidents", job=job)]


def silences(**subject: Any) -> Any:
    return [plain(one) for one in api.pages(notices.ListSilences, "silences", **subject)]


def paged(action: str, job: str) -> bool:
    """Whether the pager has received this action under the job's key."""
    key = f"carillon-{api.ClusterService.GetStatus().cluster}/{job}"
    # An incident that began before 0.6.0 keeps its key, which lacks the cluster's ID. The probes fail only later.
    if KIT.is_before("0.6.0") and not job.startswith("probe-"):
        key = "carillon/" + job
    return any((body["action"], body["key"]) == (action, key) for _, body in outside.received)


def create_job(name: str, status: int, **fields: Any) -> None:
    """The job fails unless it is run with status=0. Different exit codes keep the incidents apart."""
    schema = {"properties": {"status": {"x-variable": True, "type": "integer", "default": status}}}
    ctl(
        "job apply -f -",
        json.dumps(
            {
                "name": name,
                "command": 'exit "$status"',
                "directory": "/",
                "payloadSchema": schema,
                "notify": {"to": ["pager"]},
            }
            | fields
        ),
    )


def prepare() -> None:
    start_worker("web1")
    Path("pager.json").write_text(json.dumps({"action": "{{action}}", "key": "{{key}}"}))
    ctl("notification setup --allow " + outside.ADDRESS)
    ctl(f"notification channel create pager --url {outside.URL}/in --body-file pager.json")
    ctl("notification setup --operators pager")


def create(copy: str) -> Any:
    first = 10 if copy == "state" else 20
    for status, name in enumerate((*FAILING, "probe"), first):
        create_job(f"{name}-{copy}", status)
    ctl(f"silence create --job silenced-{copy} --for 30d --note 'moving to another rack'")
    for name in FAILING:
        ended(run(f"{name}-{copy}"), "FAILED")
        until(partial(incidents, f"{name}-{copy}"), "an incident")
    for name in ("open", "acknowledged"):
        until(partial(paged, "trigger", f"{name}-{copy}"), "a notification")
    ctl(f"incident acknowledge job/acknowledged-{copy} --note 'a new disk is ordered'")

    start_worker("spare-" + copy, "--queue", "spare")
    until(lambda: "spare-" + copy in ctl("host list -o name"), "the host has joined")
    ctl(f"silence create --host spare-{copy} --for 30d --note 'switched off'")

    for name, flag in (("retired", "--permanent"), ("forgotten", "")):
        ctl(
            f"job create {name}-{copy} --command true --directory / --schedule '0 2 29 2 *' --notify pager "
            "--notify-stopped-for 1s --notify-after-failures 3 --notify-once"
        )
        ctl(f"schedule pause {name}-{copy} --note 'not this year' {flag}")
    until(lambda: paged("trigger", "forgotten-" + copy), "the watchdog reports the pause")

    if copy == "log":
        # This silence ends while the node is down, because the check's clock starts ten seconds after the kill.
        create_job("expiring", 30)
        notices.CreateSilence(silence={"job": "expiring", "until_time": in_seconds(8)})
        ended(run("expiring"), "FAILED")
        assert until(lambda: incidents("expiring"), "an incident")[0]["silence_end_time"]
    return {name: incidents(f"{name}-{copy}") for name in (*FAILING, "forgotten")}


def tables() -> Tables:
    return {
        "jobs": jobs(),
        "schedules": schedules(),
        "silences": [
            one for one in listed(notices.ListSilences, "silences") if one.get("job") != "expiring"
        ],
        "operators": [{"name": one} for one in notices.GetNoticeSettings().operators],
    }


outside.serve(webhook_status=200, port=SERVER_PORT)
begin(prepare, create, tables)


def stored_incident(name: str, copy: str, made: Any) -> Any:
    """Returns the job's incident, which must be the stored one."""
    (before,), found = made[name], incidents(f"{name}-{copy}")
    same([one["id"] for one in found], [before["id"]], "the job's incidents")
    covers(
        found[0],
        {
            field: before.get(field)
            for field in (
                "job",
                "start_time",
                "acknowledge_time",
                "acknowledged_by",
                "note",
                "silence_end_time",
            )
        },
    )
    return found[0]


def resolved(job: str) -> None:
    until(lambda: not incidents(job), "the incident ends")
    until(lambda: paged("resolve", job), "the pager's incident is resolved")


start_worker("web1")


@check_copies("an open incident stays open, and a success resolves it under its key")
def _(copy: str, made: Any) -> None:
    assert "acknowledge_time" not in stored_incident("open", copy, made)
    ended(run("open-" + copy, status=0))
    resolved("open-" + copy)


@check_copies("an acknowledged incident stays acknowledged, and a success resolves it")
def _(copy: str, made: Any) -> None:
    covers(
        stored_incident("acknowledged", copy, made),
        {"acknowledged_by": "admin", "note": "a new disk is ordered"},
    )
    ended(run("acknowledged-" + copy, status=0))
    resolved("acknowledged-" + copy)


@check_copies("a job's silence suppresses its alerts, and its end reports the remaining problem")
def _(copy: str, made: Any) -> None:
    job = "silenced-" + copy
    assert stored_incident("silenced", copy, made)["silence_end_time"]
    ended(run(job, status=99), "FAILED")
    # The alert of a later failure shows that the node has had the chance to send one for the silenced job.
    ended(run("probe-" + copy), "FAILED")
    until(lambda: paged("trigger", "probe-" + copy), "the alert of a job without a silence")
    same(
        [one.id for one in api.pages(notices.ListNotices, "notices") if one.job == job],
        [],
        "notifications",
    )
    ctl("silence end --job " + job)
    same(silences(job=job), [])
    until(lambda: paged("trigger", job), "the alert after the silence")


@check_copies("a host's silence can be ended")
def _(copy: str, _made: Any) -> None:
    (silence,) = silences(host="spare-" + copy)
    notices.DeleteSilence(silence=silence["id"])
    same(silences(host="spare-" + copy), [])


@check_copies("a forgotten pause keeps its incident until it ends, and a permanent pause has none")
def _(copy: str, made: Any) -> None:
    stored_incident("forgotten", copy, made)
    same(incidents("retired-" + copy), [])
    ctl("schedule resume forgotten-" + copy)
    until(lambda: not incidents("forgotten-" + copy), "the incident ends")
    # The recovery is announced after the next success.
    ended(run("forgotten-" + copy))
    resolved("forgotten-" + copy)


@check("a silence that expired while the node was down has ended, and the problem is reported")
def _() -> None:
    until(lambda: paged("trigger", "expiring"), "the alert after the silence")
    same(silences(job="expiring"), [])

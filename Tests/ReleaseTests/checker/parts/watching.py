"""Watched cron jobs, the role reporter and the weekly summary."""

import json
import subprocess
from datetime import datetime
from pathlib import Path
from typing import Any

import outside
from api import Api, plain, span
from kit import (
    api,
    ctl,
    ended,
    endpoint,
    execution,
    executions,
    expected,
    on_node_clock,
    rejection,
    start_worker,
)
from nodes import BIN
from records import Tables, jobs, listed, schedules
from scenario import SERVER_PORT, begin, check_copies, grant, in_seconds, run
from tokens import bearer, token
from verdict import check, same, until

notices = api.NoticeService
reporter = Api(endpoint, bearer("reporter")).WorkerService


def report(job: str, run_id: str, start: str, **fields: Any) -> str:
    """Returns the ID of the execution that the report has changed. `start` is a time in ISO format."""
    return reporter.ReportRun(
        job=job, run_id=run_id, host="db1", start_time=datetime.fromisoformat(start), **fields
    ).execution


def runs_of(job: str) -> Any:
    found = api.pages(
        executions.ListExecutions, "executions", filter=f'job = "{job}"', order_by="create_time"
    )
    return [one.id for one in found]


def logged(one: str) -> Any:
    lines = executions.ListLogs(execution=one, attempt=1).lines
    return [line.text for line in lines if plain(line).get("stream") != "SYSTEM"]


def incidents(job: str) -> Any:
    return [one.id for one in api.pages(notices.ListIncidents, "incidents", job=job)]


def summaries() -> Any:
    return [one.id for one in api.pages(notices.ListNotices, "notices") if one.summary]


def expect_run(job: str, start_within: str) -> Any:
    """Creates a watched job with one scheduled time. Returns that time, and the execution that waits for a report."""
    ctl(
        f"job create {job} --watched --command true --directory / --on db1 --notify chat "
        f"--notify-start-within {start_within}"
    )
    time = in_seconds(3).replace(microsecond=0)
    api.ScheduleService.CreateSchedule(schedule={"name": "once", "job": job, "at_time": time})
    return time.isoformat(), until(lambda: runs_of(job), "the scheduled run")[0]


def prepare() -> None:
    grant("reporter", role="REPORTER", names=["db1-*"])
    ctl("notification setup --allow " + outside.ADDRESS)
    ctl(f"notification channel create chat --url {outside.URL}/in")
    ctl("notification setup --operators chat --digest-window 1s")
    ctl("job create db2-report --watched --command true --directory /")


def create(copy: str) -> Any:
    ctl(
        f"import crontab - --format user --user root --cron debian --zone UTC --on db1 --set db1-{copy} --notify chat "
        "--watch",
        f"0 2 29 2 * echo backup-{copy}\n",
    )
    (job,) = (one["name"] for one in jobs() if one.get("labels", {}).get("import") == "db1-" + copy)
    made = {"job": job, "start": in_seconds(0).isoformat()}
    made["finished"] = report(
        job, "finished", made["start"], duration=span(0.25), log_text="12 tables\n"
    )
    made["running"] = report(job, "running", made["start"])
    made["due"], made["expected"] = expect_run("db1-vacuum-" + copy, "12h")
    made["missed"] = ended(expect_run("db1-rotate-" + copy, "1s")[1], "EXPIRED")["id"]
    made["incidents"] = until(
        lambda: incidents("db1-rotate-" + copy), "the incident of the missed run"
    )
    if copy == "log":
        ctl("notification setup --weekly-summary")
        made["summaries"] = until(summaries, "the first summary")
    return made


def tables() -> Tables:
    settings = plain(notices.GetNoticeSettings())
    fields = ("id", "job", "state", "watched", "origin", "due", "end_reason")
    return {
        "jobs": jobs(),
        "schedules": schedules(),
        "watched runs": [
            {name: one[name] for name in fields if name in one}
            for one in listed(executions.ListExecutions, "executions")
        ],
        "the weekly summary's settings": [
            {"name": "settings"}
            | {name: settings.get(name) for name in ("weekly_summary", "summary_time")}
        ],
    }


outside.serve(webhook_status=200, port=SERVER_PORT)
begin(prepare, create, tables)
start_worker("db1")


@check_copies(
    "a watched run that was in progress ends with its report, and a repeated report changes nothing"
)
def _(_copy: str, made: Any) -> None:
    job = made["job"]
    report(job, "finished", made["start"], duration=span(0.25), exit_code=1, log_text="repeated\n")
    same(logged(ended(made["finished"])["id"]), ["12 tables"])
    same(
        report(job, "running", made["start"], duration=span(2), exit_code=3, log_text="no space\n"),
        made["running"],
    )
    same(ended(made["running"], "FAILED")["attempts"][0]["exit_code"], 3)
    same(logged(made["running"]), ["no space"])
    same(runs_of(job), [made["finished"], made["running"]])


@check_copies("a scheduled run waits for its report, although its host has a worker")
def _(copy: str, made: Any) -> None:
    # This run shows that the node has placed work on the host.
    ctl(f"job create probe-{copy} --command true --directory / --on db1")
    ended(run("probe-" + copy))
    same(execution(made["expected"]).get("attempts"), None, "attempts")
    same(report("db1-vacuum-" + copy, "late", made["due"], duration=span(1)), made["expected"])
    ended(made["expected"])


@check_copies("a missed run keeps its incident until `clusterctl watch` reports a success")
def _(copy: str, made: Any) -> None:
    job = "db1-rotate-" + copy
    same(incidents(job), made["incidents"])
    # As under cron, the wrapper finds the cluster and its token in files.
    home = Path("home-" + copy).resolve()
    settings = home / ".config/carillon-watch"
    settings.mkdir(0o700, parents=True)
    (settings / "context.json").write_text(json.dumps({"endpoints": [endpoint]}))
    (settings / "token").touch(0o600)
    (settings / "token").write_text(token("reporter"))
    output = subprocess.check_output(
        [*on_node_clock(), BIN / "clusterctl", "watch", job, "--", "echo", "rotated"],
        stdin=subprocess.DEVNULL,
        text=True,
        env={"HOME": str(home), "PATH": "/usr/bin:/bin"},
    )
    same(output, "rotated\n")
    (one,) = until(lambda: set(runs_of(job)) - {made["missed"]}, "the wrapper's report")
    same(logged(ended(one)["id"]), ["rotated"])
    until(lambda: not incidents(job), "the incident ends")


@check("a reporter reports only for the jobs that its role names, and starts none")
def _() -> None:
    denial = rejection(report, job="db2-report", run_id="foreign", start=in_seconds(0).isoformat())
    assert denial.code in ("PERMISSION_DENIED", "NOT_FOUND"), denial
    ctl("run probe-state", by="reporter", status=77)


@check_copies("`import enable` hands a watched job over to the cluster, with its history")
def _(copy: str, made: Any) -> None:
    job = made["job"]
    rejection(executions.Enqueue, job=job)
    ctl(f"import enable db1-{copy} --yes")
    # The crontab's owner is root, but the check may run as another user.
    api.JobService.UpdateJob(job={"name": job}, update_mask={"paths": ["user"]})
    one = ended(run(job))["id"]
    same(logged(one), ["backup-" + copy])
    same(runs_of(job), [made["finished"], made["running"], one])


@check("a restart does not repeat the weekly summary, and turning it on again sends one")
def _() -> None:
    before = summaries()
    same(set(before) - set(expected["made"]["log"]["summaries"]), set(), "new summaries")
    ctl("notification setup --no-weekly-summary")
    ctl("notification setup --weekly-summary")
    until(lambda: set(summaries()) - set(before), "a new summary")

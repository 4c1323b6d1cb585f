"""Flows with outputs, conditions and workspaces, and renamed jobs. The archive also has the workspaces."""

from typing import Any

from api import plain
from kit import (
    FILES,
    abandoned,
    api,
    ctl,
    ended,
    execution,
    executions,
    rejection,
    result,
    start_worker,
)
from records import Tables, jobs, listed, schedules
from scenario import begin, check_copies, run, steps
from verdict import check, covers, same, until

DEFINITIONS = (FILES / "flows.yaml").read_text()


def logged(one: str) -> Any:
    return [line.text for line in executions.ListLogs(execution=one, attempt=1).lines]


def finished_steps(flow: str) -> Any:
    return {
        name: execution(one.execution.id)["end_time"]
        for name, one in steps(flow).items()
        if plain(one.execution)["state"] == "COMPLETED"
    }


def prepare() -> None:
    start_worker("web1")
    ctl("secret set kit/word", "correct horse")
    ctl("job apply -f - --owner kit", DEFINITIONS)


def create(copy: str) -> Any:
    made = {
        "failed": ended(run("load", fail=True), "FAILED")["id"],
        "killed": run("load", hang=True),
    }
    until(
        lambda: (
            (one := steps(made["killed"]).get("copy"))
            and one.execution.attempt
            and logged(one.execution.id)
        ),
        "the step 'copy' hangs",
    )
    made["finished"] = finished_steps(made["killed"])

    old = "backup-" + copy
    ctl(
        f"job create {old} --command 'echo first; echo 1 >&3' --directory / --schedule '0 2 29 2 *'"
    )
    ctl(f"job create nightly-{copy} --step {old}")
    made["before the rename"] = ended(run(old))["id"]
    ctl(f"job update {old} --command 'echo 2 >&3'")
    ctl(f"schedule create second --job {old} --cron '0 3 29 2 *'")
    made["job"] = api.JobService.GetJob(job=old).id
    ctl(f"job rename {old} archive-{copy}")
    return made


def tables() -> Tables:
    return {
        "jobs": jobs(),
        "schedules": schedules(),
        "job versions": [
            one | {"name": f"{job} {one['version']}"}
            for job in ("archive-state", "archive-log")
            for one in listed(api.JobService.ListJobVersions, "versions", "changes", "job", job=job)
        ],
    }


begin(prepare, create, tables, "web1/workspaces")
start_worker("web1")


@check_copies("a renamed job keeps its runs, and its former name leads to it")
def _(copy: str, made: Any) -> None:
    old, new = "backup-" + copy, "archive-" + copy
    same(api.JobService.GetJob(job=new).id, made["job"])
    same(
        [
            one.id
            for one in api.pages(executions.ListExecutions, "executions", filter=f'job = "{new}"')
        ],
        [made["before the rename"]],
    )
    same(logged(made["before the rename"]), ["first"])
    same(rejection(executions.Enqueue, job=old).code, "NOT_FOUND")
    same(rejection(api.JobService.GetJob, job=old).metadata.get("renamed_to"), new)
    # An outdated file must not create the job a second time.
    outdated = rejection(api.JobService.ApplyJobs, jobs=[{"name": old, "command": "true"}])
    same(outdated.code, "FAILED_PRECONDITION")


@check_copies(
    "a flow runs the renamed job, and a rollback restores its command and schedules under the new name"
)
def _(copy: str, _made: Any) -> None:
    new, flow = "archive-" + copy, run("nightly-" + copy)
    ended(flow)
    (step,) = steps(flow).values()
    same((step.execution.job, result(step.execution.id)), (new, 2))
    ctl(f"job rollback {new} --to 1")
    same(result(run(new)), 1)
    same(
        [one.name for one in api.pages(api.ScheduleService.ListSchedules, "schedules", job=new)],
        ["default"],
    )


def verify(flow: str) -> Any:
    """Checks the steps of a completed run of `load`."""
    ended(flow)
    found = steps(flow)
    same(dict(found["fetch"].outputs), {"rows": "3", "source": "north pole"})
    same(sorted(name for name, one in found.items() if one.skipped), ["alarm", "empty", "too-many"])
    same(
        [plain(found[name].execution)["end_reason"] for name in ("empty", "too-many")],
        ["CONDITION_NOT_MET"] * 2,
    )
    same(
        result(found["report"].execution.id),
        {
            "rows": 3,
            "source": "north pole",
            "copied": 3,
            "file": "a b c",
            "mode": "fast",
            "word": 13,
        },
    )
    same(result(found["tidy"].execution.id), ["COMPLETED", "", "copy.csv"])
    return found


@check_copies("a requeue keeps the outputs and the workspace of the failed run")
def _(_copy: str, made: Any) -> None:
    flow = ctl(f"execution requeue {made['failed']} -o name")
    assert verify(flow)["fetch"].kept, "the step 'fetch' was repeated"


@check_copies("a killed flow fails, and its requeue has its outputs, conditions and workspace")
def _(_copy: str, made: Any) -> None:
    killed = abandoned(made["killed"])["id"]
    same(sorted(made["finished"]), ["fetch"])
    covers(finished_steps(killed), made["finished"])
    attempts = execution(steps(killed)["copy"].execution.id)["attempts"]
    same([one["outcome"] for one in attempts], ["LOST"])
    ctl("job apply -f - --owner kit", DEFINITIONS.replace("true 1", "never"))
    flow = ctl(f"execution requeue {killed} --yes -o name")
    ctl("job apply -f - --owner kit", DEFINITIONS)
    assert verify(flow)["fetch"].kept, "the step 'fetch' was repeated"


@check("the flow's file applies again without drift, and a new run completes")
def _() -> None:
    ctl("job apply -f - --owner kit --check", DEFINITIONS)
    verify(run("load"))

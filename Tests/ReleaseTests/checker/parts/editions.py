"""Flows with inputs, spread and cleanup steps, a listener with coalesced events, and a stopped backfill.

The kit of 0.6.0 also has one flow in four variants: `plain` has no edition, `upgraded` was given edition 2027 with the keys
that kept its behaviour, `modern` has edition 2027, and `mixed` also has `stopOnError: false`.
"""

import json
from typing import Any

from api import plain
from kit import FILES, KIT, abandoned, api, ctl, ended, execution, executions, result, start_worker
from records import Tables, jobs, listed
from scenario import begin, check_copies, run, steps
from verdict import same, until

HAS_VARIANTS = KIT.version == "0.6.0"


def definitions(copy: str) -> str:
    return (FILES / "editions.yaml").read_text().replace("COPY", copy)


def behaviour(job: str) -> Any:
    flow = run(job)
    until(lambda: "end_time" in execution(flow), "the flow ends")
    found = steps(flow)
    return {name: plain(found[name].execution)["state"] for name in ("lines", "join")} | {
        "read": result(found["read"].execution.id)
    }


def runs_of(job: str) -> Any:
    found = api.pages(
        executions.ListExecutions, "executions", filter=f'job = "{job}"', order_by="create_time"
    )
    return [execution(one.id) for one in found]


def items(copy: str) -> Any:
    """Returns the items that have started, without the execution that groups them."""
    return [one for one in runs_of("copy-table-" + copy) if "attempts" in one]


def resize(copy: str, cores: int) -> None:
    ctl(
        f"event publish server.resized.{copy} --key server-1 --payload '{json.dumps({'cores': cores})}'"
    )


def prepare() -> None:
    start_worker("web1", "--label", "role=etl")


def create(copy: str) -> Any:
    ctl(f"job apply -f - --owner kit-{copy}", definitions(copy))

    made = {
        "failed": ended(run("publish-" + copy), "FAILED")["id"],
        "killed": run("migrate-" + copy, database="eu"),
    }
    until(
        lambda: (
            [one["state"] for one in items(copy)] == ["COMPLETED", "RUNNING"]
            and executions.ListLogs(execution=items(copy)[1]["id"], attempt=1).lines
        ),
        "the second item hangs",
    )
    for cores in (16, 32, 64, 4):
        resize(copy, cores)
    ctl(
        f"schedule backfill daily-{copy}/default --from 2016-01-01 --until 2025-01-01 --stop-on-failure --yes",
        status=1,
    )
    made["backfill"] = max(one["id"] for one in backfills())
    return made


def backfills() -> Any:
    operations = listed(api.OperationService.ListOperations, "operations", "estimate")
    return [one for one in operations if "failed_runs" in one]


def tables() -> Tables:
    found = {
        "jobs": jobs(),
        "job versions": [
            one | {"name": f"{job} {one['version']}"}
            for job in ("upgraded-state", "upgraded-log")
            if HAS_VARIANTS
            for one in listed(api.JobService.ListJobVersions, "versions", "changes", job=job)
        ],
        "stopped backfills": backfills(),
    }
    return {name: records for name, records in found.items() if records}


begin(prepare, create, tables)
start_worker("web1", "--label", "role=etl")


@check_copies("a killed item does not start again, and its flow runs its cleanup steps")
def _(copy: str, made: Any) -> None:
    found = steps(abandoned(made["killed"])["id"])
    outcomes = [[attempt["outcome"] for attempt in one["attempts"]] for one in items(copy)]
    same(outcomes, [["COMPLETED"], ["LOST"]])
    ended(found["rollback"].execution.id)
    same(result(found["tidy"].execution.id), "FAILED")


@check_copies("the requeue of the killed flow finishes with its inputs and cleanup steps")
def _(copy: str, made: Any) -> None:
    ctl(f"job apply -f - --owner kit-{copy}", definitions(copy).replace("orders 1", "no table"))
    flow = ended(ctl(f"execution requeue {made['killed']} --yes -o name"))["id"]
    ctl(f"job apply -f - --owner kit-{copy}", definitions(copy))
    found = steps(flow)
    same(result(found["report"].execution.id), "web1 users:eu:2:web1 orders:eu:2:web1")
    same(result(found["tidy"].execution.id), "COMPLETED")
    same([name for name, one in found.items() if one.skipped], ["rollback"])


start_worker("web2", "--label", "role=etl")


@check_copies(
    "a flow keeps what a failed line does, and every variant gets today's outputs", HAS_VARIANTS
)
def _(copy: str, _made: Any) -> None:
    for name in "plain", "upgraded", "mixed", "modern":
        lines = "FAILED" if name == "modern" else "COMPLETED"
        same(
            behaviour(f"{name}-{copy}"), {"lines": lines, "read": "output", "join": "FAILED"}, name
        )


@check_copies(
    "`requeue --done` continues after the failed step, and repeats the step that was undone"
)
def _(_copy: str, made: Any) -> None:
    flow = ctl(f"execution requeue {made['failed']} --done verify --note 'a false alarm' -o name")
    ended(flow)
    found = steps(flow)
    same(
        (found["lock"].kept, found["load"].kept),
        (False, True),
        "whether `lock` and `load` were kept",
    )
    same(result(found["announce"].execution.id), 3)


@check_copies(
    "a job that is a listener keeps its filter, and runs with the newest of its coalesced events"
)
def _(copy: str, _made: Any) -> None:
    def handled() -> Any:
        return [
            json.loads(one["result"])["payload"]["cores"]
            for one in runs_of("resize-" + copy)
            if "result" in one
        ]

    until(lambda: 64 in handled(), "the run for the newest stored event")
    for cores in (2, 128):
        resize(copy, cores)
    until(lambda: 128 in handled(), "the run for a new event")
    same(handled(), [16, 64, 128])


@check_copies("a backfill that stopped at a failure resumes with its remaining range")
def _(copy: str, made: Any) -> None:
    rest = plain(api.OperationService.GetOperation(operation=made["backfill"]))["remaining_range"]
    ctl(
        f"schedule backfill daily-{copy}/default --from {rest['start_time']} --until {rest['end_time']} --yes"
    )
    same(
        [(one["due"]["due_time"][:4], one["state"]) for one in runs_of("daily-" + copy)],
        [("2016", "COMPLETED"), ("2020", "FAILED"), ("2024", "COMPLETED")],
    )


@check_copies("the file with the edition applies again without drift")
def _(copy: str, _made: Any) -> None:
    ctl(f"job apply -f - --owner kit-{copy} --check", definitions(copy))

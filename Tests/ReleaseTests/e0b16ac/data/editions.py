"""Jobs with and without edition 2027, and what 0.6.0 added to flows, listeners and backfills.

See scenario.py for the arguments.
"""

import json
from pathlib import Path

from scenario import (api, check_copies, compare, ctl, ended, eventually, execution, executions, fill, jobs, listed,
                      result, run, start_worker, steps)

from api import plain
from verdict import end, same

# Each step of this flow has another outcome in edition 2027 than without an edition.
PROBE = {
    "directory": "/", "retries": 0, "childPolicy": "ignore",
    "payloadSchema": {"properties": {"origin": {"x-variable": True, "type": "string", "default": "parameter"}}},
    "steps": [
        {"name": "lines", "command": "false\ntrue"},
        {"name": "write", "command": 'printf "%s\\n" origin=output side=left >>"$CARILLON_OUTPUT"'},
        {"name": "rival", "command": 'echo side=right >>"$CARILLON_OUTPUT"'},
        {"name": "read", "needs": ["write"], "command": 'echo "\\"$origin\\"" >&3'},
        {"name": "join", "needs": ["write", "rival"], "command": 'echo "$side"'},
    ],
}
WITHOUT_EDITION = {"lines": "COMPLETED", "read": "parameter", "join": "COMPLETED"}
EDITION_2027 = {"lines": "FAILED", "read": "output", "join": "FAILED"}


def definitions(copy):
    return Path(__file__).with_name("editions.yaml").read_text().replace("COPY", copy)


def behaviour(job):
    flow = run(job)
    eventually(lambda: "end_time" in execution(flow), "the flow ends")
    found = steps(flow)
    return {name: plain(found[name].execution)["state"] for name in ("lines", "join")} | {
        "read": result(found["read"].execution.id)}


def runs_of(job):
    found = api.pages(executions.ListExecutions, "executions", filter=f'job = "{job}"', order_by="create_time")
    return [execution(one.id) for one in found]


def items(copy):
    """Returns the items that have started, without the execution that groups them."""
    return [one for one in runs_of("copy-table-" + copy) if "attempts" in one]


def resize(copy, cores):
    ctl(f"event publish server.resized.{copy} --key server-1 --payload '{json.dumps({'cores': cores})}'")


def prepare():
    start_worker("web1", "--label", "role=etl")


def create(copy):
    for name, fields in (("plain", {}), ("upgraded", {}), ("modern", {"edition": 2027}),
                         ("mixed", {"edition": 2027, "stopOnError": False})):
        ctl("job apply -f -", json.dumps({"name": f"{name}-{copy}"} | PROBE | fields))
    ctl("job upgrade upgraded-" + copy)
    ctl(f"job apply -f - --owner kit-{copy}", definitions(copy))

    made = {"failed": ended(run("publish-" + copy), "FAILED")["id"], "killed": run("migrate-" + copy, database="eu")}
    eventually(lambda: [one["state"] for one in items(copy)] == ["COMPLETED", "RUNNING"]
               and executions.ListLogs(execution=items(copy)[1]["id"], attempt=1).lines, "the second item hangs")
    for cores in (16, 32, 64, 4):
        resize(copy, cores)
    ctl(f"schedule backfill daily-{copy}/default --from 2016-01-01 --until 2025-01-01 --stop-on-failure --yes",
        status=1)
    made["backfill"] = max(one["id"] for one in backfills())
    return made


def backfills():
    operations = listed(api.OperationService.ListOperations, "operations", "estimate")
    return [one for one in operations if "failed_runs" in one]


def tables():
    return {
        "jobs": jobs(),
        "job versions": [one | {"name": f"{job} {one['version']}"} for job in ("upgraded-state", "upgraded-log")
                         for one in listed(api.JobService.ListJobVersions, "versions", "changes", job=job)],
        "stopped backfills": backfills(),
    }


fill(prepare, create, tables)
compare(tables)
# The runs' host, web1, returns only after the items have continued without it.
start_worker("web2", "--label", "role=etl")


@check_copies("a killed item with `spread` continues on another host")
def _(copy, _made):
    users, orders = (ended(one["id"]) for one in items(copy))
    same([one["outcome"] for one in users["attempts"]], ["COMPLETED"])
    same((orders["attempts"][0]["outcome"], orders["attempts"][-1]["outcome"]), ("LOST", "COMPLETED"))


start_worker("web1", "--label", "role=etl")


@check_copies("the killed flow finishes on its own host, with its inputs and cleanup steps")
def _(_copy, made):
    ended(made["killed"])
    found = steps(made["killed"])
    same(result(found["report"].execution.id), "web1 users:eu:2:web1 orders:eu:2:web2")
    same(result(found["tidy"].execution.id), "COMPLETED")
    same([name for name, one in found.items() if one.skipped], ["rollback"])


@check_copies("the same definition keeps its defaults with and without an edition, and a key overrides one")
def _(copy, _made):
    same(behaviour("plain-" + copy), WITHOUT_EDITION)
    same(behaviour("modern-" + copy), EDITION_2027)
    same(behaviour("mixed-" + copy), EDITION_2027 | {"lines": "COMPLETED"})


@check_copies("a job keeps its behaviour after `job upgrade`, whether the release or the build upgraded it")
def _(copy, _made):
    ctl("job upgrade plain-" + copy)
    for name in ("upgraded", "plain"):
        assert api.JobService.GetJob(job=f"{name}-{copy}").edition >= 2027, f"{name} has no edition"
        same(behaviour(f"{name}-{copy}"), WITHOUT_EDITION, name)


@check_copies("`requeue --done` continues after the failed step, and repeats the step that was undone")
def _(_copy, made):
    flow = ctl(f"execution requeue {made['failed']} --done verify --note 'a false alarm' -o name")
    ended(flow)
    found = steps(flow)
    same((found["lock"].kept, found["load"].kept), (False, True), "whether `lock` and `load` were kept")
    same(result(found["announce"].execution.id), 3)


@check_copies("a job that is a listener keeps its filter, and runs with the newest of its coalesced events")
def _(copy, _made):
    def handled():
        return [json.loads(one["result"])["payload"]["cores"] for one in runs_of("resize-" + copy) if "result" in one]

    eventually(lambda: 64 in handled(), "the run for the newest stored event")
    for cores in (2, 128):
        resize(copy, cores)
    eventually(lambda: 128 in handled(), "the run for a new event")
    same(handled(), [16, 64, 128])


@check_copies("a backfill that stopped at a failure resumes with its remaining range")
def _(copy, made):
    rest = plain(api.OperationService.GetOperation(operation=made["backfill"]))["remaining_range"]
    ctl(f"schedule backfill daily-{copy}/default --from {rest['start_time']} --until {rest['end_time']} --yes")
    same([(one["due"]["due_time"][:4], one["state"]) for one in runs_of("daily-" + copy)],
         [("2016", "COMPLETED"), ("2020", "FAILED"), ("2024", "COMPLETED")])


@check_copies("the file with the edition applies again without drift")
def _(copy, _made):
    ctl(f"job apply -f - --owner kit-{copy} --check", definitions(copy))


end()

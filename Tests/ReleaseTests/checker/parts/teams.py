"""Teams with their roles, hosts and boundaries, and named approvers.

Each copy has a team of its own. The team `web` is the outsider, and has lost its only approver.
"""

import json
from pathlib import Path
from typing import Any

from api import Api, plain
from kit import api, ctl, ended, endpoint, execution, executions, rejection, result, start_worker
from records import Tables, jobs, listed, record
from scenario import COPIES, begin, check_copies
from tokens import bearer, digest
from verdict import check, covers, same, until

access = api.AccessService
DENIED = ("PERMISSION_DENIED", "NOT_FOUND")
PRINT_HOST = 'echo "\\"$CARILLON_HOST\\"" >&3'


def acting_as(principal: str) -> Any:
    return Api(endpoint, bearer(principal))


def definition(name: str, command: str = PRINT_HOST, **fields: Any) -> Any:
    return {"name": name, "command": command, "directory": "/"} | fields


def apply(by: str, name: str, status: int = 0, **fields: Any) -> None:
    ctl("job apply -f -", json.dumps(definition(name, **fields)), by=by, status=status)


def start(job: str, by: str) -> str:
    return acting_as(by).ExecutionService.Enqueue(job=job).execution


def sync(team: str, commit: str, *names: Any) -> None:
    directory = Path("teams", team)
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "jobs.yaml").write_text(json.dumps({"jobs": [definition(name) for name in names]}))
    ctl(f"team sync teams --team {team} --commit {commit}", by="ci")


def runs_of(job: str) -> Any:
    return [
        one.id
        for one in api.pages(executions.ListExecutions, "executions", filter=f'job = "{job}"')
    ]


def prepare() -> None:
    ctl("secret set shared/word", "correct horse")
    ctl("secret set private/word", "battery staple")
    ctl("team create web --operators outsider --approvers leaver")
    for copy in COPIES:
        ctl(
            f"team create billing-{copy} --operators dev-{copy} --approvers lead --approvers deputy --viewers auditor "
            "--syncers ci --secret shared/word --listen 'deploy.*' --description Invoices --label floor=3"
        )
        ctl(f"host update db-{copy} --team billing-{copy}")
    for principal in ("outsider", "dev-state", "dev-log", "lead", "deputy", "auditor", "ci"):
        access.CreateToken(token={"principal": principal}, secret_hash=digest(principal))
    ctl("access revoke leaver")


def create(copy: str) -> Any:
    team, dev = "billing-" + copy, "dev-" + copy
    ctl(f"secret set {team}/word", "tr0ub4dor", by=dev)
    apply(
        dev,
        "invoices-" + copy,
        command='echo "[\\"$CARILLON_HOST\\", ${#OWN}, ${#GIVEN}]" >&3',
        secrets=[
            {"name": team + "/word", "environment": "OWN"},
            {"name": "shared/word", "environment": "GIVEN"},
        ],
    )
    apply(dev, "on-deploy-" + copy, event="deploy." + copy)
    apply(dev, "refund-" + copy, approval={"by": "operator"})
    apply(dev, "payout-" + copy, approval={"by": "operator", "approvers": ["lead"]})
    apply("admin", "close-" + copy, module=team, approval={"by": "operator", "notEditor": True})
    apply("outsider", "site-" + copy)
    apply("outsider", "launch-" + copy, approval={"by": "operator"})
    for by, name, secret in (
        (dev, "peek-", "private/word"),
        ("outsider", "borrow-", team + "/word"),
    ):
        apply(by, name + copy, retries=0, secrets=[{"name": secret, "environment": "WORD"}])
    sync(team, "0a1b2c3", "kept-" + copy, "pruned-" + copy)
    made = {
        name: start(f"{name}-{copy}", dev) for name in ("invoices", "refund", "payout", "close")
    }
    return made | {name: start(f"{name}-{copy}", "outsider") for name in ("site", "launch")}


def tables() -> Tables:
    runs = [execution(one.id) for one in api.pages(executions.ListExecutions, "executions")]
    return {
        "teams": [
            record(access.GetTeam(team=one.name)) for one in api.pages(access.ListTeams, "teams")
        ],
        "bindings": listed(access.ListBindings, "bindings"),
        "jobs": jobs(),
        "secrets": listed(api.SecretService.ListSecrets, "secrets"),
        "approvals": [
            {"id": one["id"], "approval": one["approval"]} for one in runs if "approval" in one
        ],
    }


begin(prepare, create, tables)


@check_copies(
    "a team's waiting run starts only on the team's host, with its own and its given secrets"
)
def _(copy: str, made: Any) -> None:
    # The cluster's own job shows that the node has placed work on a host that no team has been given.
    start_worker("spare-" + copy)
    apply("admin", "probe-" + copy, on="spare-" + copy)
    same(result(start("probe-" + copy, "admin")), "spare-" + copy)
    same(execution(made["invoices"]).get("attempts"), None, "attempts")
    start_worker("db-" + copy)
    same(result(made["invoices"]), ["db-" + copy, 9, 13])


@check_copies(
    "a team's new job goes into its module and queue, and cannot use what the team was not given"
)
def _(copy: str, _made: Any) -> None:
    team, dev = "billing-" + copy, "dev-" + copy
    apply(dev, "new-" + copy)
    covers(plain(api.JobService.GetJob(job="new-" + copy)), {"module": team, "queue": team})
    for fields in ({"queue": "web"}, {"event": "payroll.done"}):
        apply(dev, "new-" + copy, status=77, **fields)
    ended(start("peek-" + copy, dev), "FAILED")


@check_copies("a team's viewer only reads, and another team neither sees nor starts its jobs")
def _(copy: str, made: Any) -> None:
    job, outsider = "invoices-" + copy, acting_as("outsider")
    same(acting_as("auditor").ExecutionService.GetExecution(execution=made["invoices"]).job, job)
    ctl("run " + job, by="auditor", status=77)
    same(
        {one.module for one in api.pages(outsider.JobService.ListJobs, "jobs")},
        {"web"},
        "the modules in the list",
    )
    assert rejection(outsider.ExecutionService.Enqueue, job=job).code in DENIED
    assert (
        rejection(outsider.ExecutionService.GetExecution, execution=made["invoices"]).code in DENIED
    )


@check_copies("a team's listener receives the events that the team was given")
def _(copy: str, _made: Any) -> None:
    ctl("event publish deploy." + copy)
    (one,) = until(lambda: runs_of("on-deploy-" + copy), "the listener's run")
    same(result(one), "db-" + copy)


def approve(one: str, denied: str, approver: str) -> None:
    assert "attempts" not in execution(one), "the run has started without approval"
    denial = rejection(acting_as(denied).ExecutionService.ApproveExecution, execution=one)
    assert denial.code in ("FAILED_PRECONDITION", "PERMISSION_DENIED"), denial
    ctl("execution approve " + one, by=approver)


@check_copies(
    "a waiting run accepts only the team's approvers, the named approver, or somebody other than the editor"
)
def _(copy: str, made: Any) -> None:
    for name, denied, approver in (
        ("refund", "dev-" + copy, "deputy"),
        ("payout", "deputy", "lead"),
        ("close", "admin", "lead"),
    ):
        approve(made[name], denied, approver)
        same(result(made[name]), "db-" + copy)


@check_copies("the operators of a team whose last approver was revoked still cannot approve")
def _(_copy: str, made: Any) -> None:
    approve(made["launch"], "outsider", "admin")


@check_copies("a team's syncer prunes the synced jobs, and no others")
def _(copy: str, _made: Any) -> None:
    team = "billing-" + copy
    before = {one["name"] for one in jobs()}
    sync(team, "4d5e6f7", "kept-" + copy)
    same(before - {one["name"] for one in jobs()}, {"pruned-" + copy}, "the deleted jobs")
    same(access.GetTeam(team=team).last_sync.commit, "4d5e6f7")


@check("the runs of a team without a host wait until a host is shared")
def _() -> None:
    waiting = runs_of("site-state") + runs_of("site-log")
    same([execution(one).get("attempts") for one in waiting], [None, None], "attempts")
    ctl("host update spare-log --shared")
    same([result(one) for one in waiting], ["spare-log"] * 2)


@check_copies("a team's job cannot read another team's secret on a shared host")
def _(copy: str, _made: Any) -> None:
    ended(start("borrow-" + copy, "outsider"), "FAILED")

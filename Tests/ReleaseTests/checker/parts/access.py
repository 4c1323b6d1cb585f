"""A killed node with access control and a freeze, and the commands for both."""

import os
import time
from typing import Any

import web
from api import Api, Refused, Worker, plain, span
from cluster_tables import read_tables
from kit import (
    IS_WRITING,
    api,
    console,
    endpoint,
    expected,
    finish_writing,
    objects,
    start_single_node,
)
from records import compare
from tokens import bearer, digest, token
from verdict import check, covers, same, until


def by(name: str) -> Any:
    return Api(endpoint, bearer(name))


def code(call: Any, **request: Any) -> str:
    try:
        call(**request)
        return "OK"
    except Refused as refusal:
        return refusal.code


def fill() -> None:
    until(
        lambda: code(Api(endpoint).AccessService.EnableAccess, secret_hash=digest("admin")) == "OK",
        "on",
    )
    access = api.AccessService
    for name in ("invoice", "payroll"):
        api.JobService.CreateJob(job={"name": name, "handler": name + ".sh", "queue": name})
    bindings: dict[str, dict[str, Any]] = {
        "alice": {"role": "VIEWER"},
        "gone": {"role": "ADMIN"},
        "night": {"role": "OPERATOR", "queues": ["invoice"]},
        "runner": {"role": "WORKER", "queues": ["invoice"]},
        "ci": {"role": "PUBLISHER", "names": ["deploy.*"], "quota": {"calls_per_second": 100}},
    }
    for name, binding in bindings.items():
        access.CreateToken(
            token={"principal": name},
            secret_hash=digest(name),
            binding={"principal": name, **binding},
        )
    access.CreateToken(token={"principal": "alice"}, secret_hash=digest("ended"), lifetime=span(1))
    access.RevokeToken(principal="gone")
    access.RotateToken(token="ci", secret_hash=digest("ci again"), overlap=span(86400))
    by("alice").AccessService.SignIn(secret_hash=digest("alice's browser"))
    api.JobService.DisableJob(job="payroll", note="until the audit")
    api.QueueService.Freeze(
        note="the array is being replaced", until_time={"seconds": int(time.time()) + 86400}
    )
    made = by("night").ExecutionService.Enqueue(job="invoice", metadata={"idempotency-key": "once"})
    same(code(by("alice").JobService.DeleteJob, job="invoice"), "PERMISSION_DENIED")
    until(
        lambda: any(one.code for one in access.ListAuditEvents().events), "the refusal is recorded"
    )
    time.sleep(2)
    tables = read_tables()
    # A build may clear away a token that has ended.
    tables["tokens"].remove(min(tables["tokens"], key=lambda one: one["expire_time"]))
    kept = ("jobs", "executions", "freezes", "tokens", "bindings", "audit")
    finish_writing({"made": made.execution, "tables": {name: tables[name] for name in kept}})


start_single_node("--console", console, has_key=False)
if IS_WRITING:
    fill()
compare(read_tables(), growing=["tokens"])


@check("stored tokens serve, also rotated ones and sign-ins")
def _() -> None:
    for name, principal in {
        "admin": "admin",
        "alice": "alice",
        "alice's browser": "alice",
        "ci": "ci",
        "ci again": "ci",
    }.items():
        covers(
            plain(by(name).AccessService.WhoAmI()), {"principal": principal, "access_enabled": True}
        )
    same(web.status(console, "/api/v1/jobs", bearer("alice")), 200)


@check("nobody gets in without a token, or with one that was revoked or has ended")
def _() -> None:
    for caller in (Api(endpoint), by("gone"), by("ended")):
        same(code(caller.JobService.ListJobs), "UNAUTHENTICATED")
    same(web.status(console, "/api/v1/jobs"), 401)


@check("stored roles and narrowings permit what they did, and no more")
def _() -> None:
    same(code(by("alice").ExecutionService.Enqueue, job="invoice"), "PERMISSION_DENIED")
    same([one.name for one in by("night").JobService.ListJobs().jobs], ["invoice"])
    for name, wanted in (("deploy.done", "OK"), ("other", "PERMISSION_DENIED")):
        same(code(by("ci").EventService.PublishEvents, events=[{"name": name}]), wanted, name)
    again = by("night").ExecutionService.Enqueue(
        job="invoice", metadata={"idempotency-key": "once"}
    )
    same(again.execution, expected["made"], "under the principal's key")


@check("the freeze holds until clusterctl unfreeze")
def _() -> None:
    worker = Worker(by("runner"), "runner", ["invoice"])
    same(worker.lease(wait=0.5), [], "leases")
    objects("unfreeze")
    (lease,) = until(lambda: worker.lease(wait=1), "what waited runs")
    same(lease.execution, expected["made"])
    worker.complete(lease)
    worker.close()


@check("clusterctl access grant, whoami, can-i, list, tokens, rotate, revoke")
def _() -> None:
    (made,) = objects("access grant bob operator --queue invoice --days 7")
    binding = {
        "name": "bob-operator",
        "principal": "bob",
        "role": "OPERATOR",
        "queues": ["invoice"],
    }
    covers(made["binding"], binding)
    covers(
        objects("access whoami", secret=made["secret"])[0], {"principal": "bob", "means": "token"}
    )
    objects("access can-i execute invoice", secret=made["secret"])
    objects("access can-i execute invoice --as alice", status=1)
    covers(next(one for one in objects("access list") if one["principal"] == "bob"), binding)
    assert made["token"]["id"] in [one["id"] for one in objects("access tokens")]
    secret = objects("access rotate bob --overlap 1h")[0]["secret"]
    objects("job list", secret=secret)
    objects("access revoke bob")
    objects("job list", secret=secret, status=77)


@check("clusterctl login, --token-file, audit")
def _() -> None:
    objects("login " + endpoint, by="", text=token("alice") + "\n")
    same(objects("access whoami", by="")[0]["principal"], "alice")
    with open(
        os.open("night.token", os.O_CREAT | os.O_WRONLY, 0o600), "w", encoding="utf-8"
    ) as file:
        file.write(token("night") + "\n")
    same(objects("access whoami --token-file night.token")[0]["principal"], "night")
    assert "DeleteJob" in [one["method"] for one in objects("audit --refused --who alice")]


@check("clusterctl access disable, enable")
def _() -> None:
    objects("access disable")
    same(code(Api(endpoint).JobService.ListJobs), "OK")
    same(objects("access whoami", secret=objects("access enable")[0]["secret"])[0]["role"], "ADMIN")
    same(code(Api(endpoint).JobService.ListJobs), "UNAUTHENTICATED")

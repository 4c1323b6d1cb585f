"""A killed node with job versions, parameters, steps, hosts, a launcher, roles, an issuer and an alert."""

import json
import os
import shlex
import shutil
import time
from pathlib import Path
from typing import Any

import outside
from api import Api, plain, span
from comparison import identity
from kit import (
    FILES,
    IS_WRITING,
    KIT,
    abandoned,
    api,
    console,
    ctl,
    ended,
    endpoint,
    executions,
    expected,
    finish_writing,
    objects,
    rejection,
    result,
    start_single_node,
    start_worker,
)
from records import compare, jobs, listed, record, schedules
from tokens import bearer, digest
from verdict import check, covers, same, until

APPLY = "job apply -f jobs.yaml --owner kit"
TEMPLATE = {
    name: "{{" + name + "}}"
    for name in ("kind", "job", "execution", "action", "key", "secret:kit/word")
}


def run(words: str, by: str = "admin") -> str:
    return ctl(f"run {words} -o name", by=by).split()[0]


def parts(flow: str, step: str | None = None) -> Any:
    """The executions in a run that ran a command, in the order in which they started."""
    nodes = api.pages(executions.GetFlow, "nodes", execution=flow, depth=8)
    found = [
        plain(executions.GetExecution(execution=one.execution.id))
        for one in nodes
        if one.execution.id
    ]
    steps = {one["id"]: one.get("step") for one in found}  # an item has the step of its parent
    found = [{"step": steps.get(one.get("parent"))} | one for one in found if one.get("attempts")]
    return sorted(
        (one for one in found if step in (None, one["step"])),
        key=lambda one: one["attempts"][0]["token"],
    )


def variables(one: Any) -> Any:
    """What `env` printed in the last attempt."""
    lines = executions.ListLogs(execution=one["id"], attempt=one["attempt"]).lines
    return dict(line.text.split("=", 1) for line in lines if "=" in line.text)


def start_hosts(**roles: Any) -> None:
    for folder in ("launchers", "calls"):
        os.mkdir(folder)
    shutil.copy(FILES / "launcher", "launchers/record")
    for host, role in roles.items():
        start_worker(
            host, "--label", "role=" + role, "--worker-launchers", Path("launchers").resolve()
        )


def tables(ids: Any) -> Any:
    return {
        "jobs": jobs(),
        "schedules": schedules(),
        "versions": listed(
            api.JobService.ListJobVersions, "versions", "changes", "job", job="report"
        ),
        "hosts": sorted(
            (
                {name: one[name] for name in ("name", "labels", "create_time")}
                for one in listed(api.HostService.ListHosts, "hosts")
            ),
            key=identity,
        ),
        "issuers": listed(api.AccessService.ListIssuers, "issuers"),
        "bindings": listed(api.AccessService.ListBindings, "bindings"),
        "channels": listed(api.NoticeService.ListNoticeChannels, "channels"),
        "ended executions": [
            record(executions.GetExecution(execution=one), "payload", "payload_bytes")
            for one in ids
        ],
    }


def keyed(key: str, who: str = "keyed") -> Any:
    return executions.Enqueue(
        job="greet",
        payload=json.dumps({"who": who}).encode(),
        metadata={"idempotency-key": key, **({"idempotency-ttl": "1h"} if key == "short" else {})},
    )


def hanging(words: str, step: str) -> Any:
    """Starts a run, and waits until the step has completed once and hangs the second time."""
    flow = run(words)
    until(lambda: [one["state"] for one in parts(flow, step)] == ["COMPLETED", "RUNNING"], words)
    until(lambda: variables(parts(flow, step)[1]), "its log")
    return {
        "id": flow,
        "done": {one["id"]: one["end_time"] for one in parts(flow) if one["state"] == "COMPLETED"},
    }


def fill() -> None:
    Api(endpoint).AccessService.EnableAccess(secret_hash=digest("admin"))
    api.SettingsService.UpdateSettings(settings={"session_ttl": span(8)})
    bindings: dict[str, dict[str, Any]] = {
        "worker": {"role": "WORKER"},
        "archive": {"role": "BACKUP"},
        "helpdesk": {"role": "RUNNER", "names": ["greet*"]},
    }
    for name, binding in bindings.items():
        api.AccessService.CreateToken(
            token={"principal": name},
            secret_hash=digest(name),
            binding={"principal": name, **binding},
        )
    start_hosts(web1="web", web2="web", db1="db")
    for name, value in {
        "word": "correct horse",
        "file": "battery staple",
        "descriptor": "on the fifth one",
    }.items():
        ctl("secret set kit/" + name, value)
    ctl(APPLY)

    ctl(
        f"access issuer add ci --url {outside.URL} --audience carillon --claim 'project=ops/*' --groups-claim project"
    )
    ctl("access grant group:ci/ops/jobs viewer")
    Api(endpoint).AccessService.ExchangeToken(
        secret_hash=digest("pipeline"),
        jwt=outside.id_token(int(time.time()), sub="nightly", project="ops/jobs"),
    )

    Path("desk.json").write_text(json.dumps(TEMPLATE))
    ctl("notification setup --allow " + outside.ADDRESS)
    ctl(
        f"notification channel create desk --url {outside.URL}/in --body-file desk.json --header X-Team=dba "
        "--header-secret X-Login=kit/file"
    )
    ctl("job create check-disk --command 'exit 3' --directory / --notify desk")

    os.mkdir("images")
    Path("images/module.yaml").write_text(
        "name: images\ncapabilities:\n  jobs:\n    handlers:\n"
        "      - {name: thumbnail, handler: 'thumbnail.py#run', reuse: true, placement: {required: host = web1}}\n"
    )
    Path("images/thumbnail.py").write_text(
        "import uuid\nIMPORT = uuid.uuid4().hex\n\n\ndef run(context):\n"
        "    return [IMPORT, context.payload, context.execution]\n"
    )
    ctl("module apply images")

    ctl("job create report --command 'echo 1 >&3' --directory /")
    for number in (2, 3):
        ctl(f"job update report --command 'echo {number} >&3'")
    ctl(
        "job create ship --command 'cat \"$CARILLON_RESULTS\" >&3' --directory / --on role=web "
        "--approval operator"
    )
    ctl(
        "job create release --directory / --on role=web --step 'build -- echo 7 >&3' --step ship:build "
        "--step 'announce:ship -- echo 1 >&3'"
    )
    until(lambda: len(objects("host list")) == 3, "three hosts")

    made = {
        "failure": ended(run("check-disk"), "FAILED")["id"],
        "release": run("release"),
        "runner's": ended(run("greet who=ana", by="helpdesk"))["id"],
        "keys": {},
    }
    made["approval"] = until(
        lambda: ctl("execution approvals -o name"), "a step waits for approval"
    )
    ctl("job update ship --command 'echo 2 >&3'")
    ctl("job update release --set-step 'announce:ship -- echo 2 >&3'")
    made["restart"] = hanging("restart hang=web2", "start")
    made["flows"] = [hanging("compress hang=b.log", "pack")]
    made["keys"] |= {key: plain(keyed(key)) for key in ("flushed", "short")}
    until(lambda: outside.received, "the receiver has refused the notification")
    # A backup flushes the state. What came before is read from the release's records, and what follows from its log.
    ctl("snapshot save backup.carillon", by="archive")
    ctl("job rollback report --to 2")
    made["flows"].append(hanging("compress hang=b.log", "pack"))
    made["keys"]["logged"] = plain(keyed("logged"))
    for answer in made["keys"].values():
        ended(answer["execution"])
    made["ended"] = [
        one.id
        for one in api.pages(executions.ListExecutions, "executions")
        if one.HasField("end_time")
    ]
    made["cluster"] = api.ClusterService.GetStatus().cluster
    finish_writing({"made": made, "tables": tables(made["ended"])})


outside.serve(webhook_status=503 if IS_WRITING else 200)
shutil.copy(FILES / "jobs.yaml", ".")
start_single_node("--console", console)
if IS_WRITING:
    fill()
made = expected["made"]
compare(tables(made["ended"]))
start_hosts(web1="web", web2="web")


@check("jobs from YAML apply again without drift, and so does their export")
def _() -> None:
    ctl(APPLY + " --prune --check")
    ctl("job apply -f - --check", ctl("job export greet compress restart launched -o yaml") + "\n")
    ctl("job apply -f - --check", Path("jobs.yaml").read_text().replace("1h30m", "2h"), status=1)


@check("a job's versions can be read, and it is rolled back to a stored one")
def _() -> None:
    covers(
        plain(api.JobService.GetJobVersion(job="report", version=3)),
        {"job": {"command": "echo 3 >&3"}},
    )
    same(result(run("report")), 2)
    ctl("job rollback report --to 1")
    newest, *older = objects("job history report")
    covers(newest, {"cause": "ROLLED_BACK", "restoredVersion": "1", "author": "admin"})
    same([one["version"] for one in older[-4:]], ["4", "3", "2", "1"])
    same(result(run("report")), 1)


@check("parameters become variables, from a request, a schedule and their defaults")
def _() -> None:
    text = "a 'b' \"c\" $(d) ü"
    one = ended(run("greet tone=dry " + shlex.quote("who=" + text)))
    same(json.loads(one["payload"]), {"who": text, "times": 2, "loud": False, "tone": "dry"})
    covers(
        variables(one),
        {
            "who": text,
            "times": "2",
            "loud": "false",
            "tone": "dry",
            "MODE": "0755",
            "VERSION": "1.10",
            "AT": "22:00",
            "SWITCH": "on",
        },
    )
    one = ended(ctl("schedule trigger greet/leap loud=true -o name").split()[0])
    covers(variables(one), {"who": "everybody", "times": "4", "loud": "true"})
    for payload in (
        {},
        {"who": "x", "tone": "cold"},
        {"who": "x", "times": "2"},
        {"who": "x", "tims": 1},
    ):
        same(
            rejection(executions.Enqueue, job="greet", payload=json.dumps(payload).encode()).reason,
            "SCHEMA_MISMATCH",
        )


@check("a success exit code completes the run")
def _() -> None:
    same(ended(run("greet who=nobody"))["attempts"][0]["exit_code"], 3)


@check("an idempotency key gets its first answer, and refuses another request")
def _() -> None:
    for key, answer in made["keys"].items():
        covers(plain(keyed(key)), answer, key)
        same(rejection(keyed, key=key, who="another").reason, "IDEMPOTENCY_KEY_REUSED", key)
    assert keyed("unused").execution not in [
        answer["execution"] for answer in made["keys"].values()
    ]


@check("a run that waited for approval keeps its definitions, and a new run has the new ones")
def _() -> None:
    covers(objects("execution plan " + made["release"])[0], {"fixed": True})
    rejection(executions.ApproveExecution, execution=made["approval"], fingerprint="0" * 32)
    (plan,) = objects("execution plan " + made["approval"])
    ctl(f"execution approve {made['approval']} --fingerprint {plan['fingerprint']}")
    again = run("release")
    until(lambda: ctl("execution approvals -o name"), "the new run waits for approval")
    ctl("execution approve " + again)
    for flow, wanted in ((made["release"], [7, {"build": 7}, 1]), (again, [7, 2, 2])):
        ended(flow)
        same([json.loads(one["result"]) for one in parts(flow)], wanted)


@check("a custom launcher gets the arguments and variables of run and stop")
def _() -> None:
    one = run("launched shop=north")
    same(result(one), ["north", "red", 13, 14, 16])
    order = Path("calls/order").read_text().splitlines()  # stop may be called more than once
    same(
        list(dict.fromkeys(order)),
        [f"{verb} {one} {attempt}" for attempt in (1, 2) for verb in ("run", "stop")],
    )
    calls = run1, stop1, run2, stop2 = [
        dict(pair.split("=", 1) for pair in Path("calls", name).read_text().split("\0") if pair)
        for name in dict.fromkeys(order)
    ]
    command = api.JobService.GetJob(job="launched").command
    for call in calls:
        covers(
            call,
            {
                "CARILLON_OPTION_image": "reports:3",
                "CARILLON_VAR_COLOUR": "red",
                "COLOUR": None,
                "CARILLON_VAR_WORD": "correct horse",
                "WORD": None,
                "WORK": "empty",
            },
        )
    for attempt, call, stop in ((1, run1, stop1), (2, run2, stop2)):
        covers(
            call,
            {
                "CARILLON_COMMAND": command,
                "CARILLON_SHELL": "/bin/sh",
                "CARILLON_DIRECTORY": "/usr",
                "CARILLON_VAR_shop": "north",
                "shop": None,
                "CARILLON_DESCRIPTORS": "5",
                "CARILLON_VAR_CARILLON_EXECUTION": one,
                "CARILLON_VAR_CARILLON_ATTEMPT": str(attempt),
                "CARILLON_LAUNCH_ID": stop["CARILLON_LAUNCH_ID"],
                "CARILLON_IDEMPOTENCY_KEY": run1["CARILLON_IDEMPOTENCY_KEY"],
            },
        )
        assert {"KEY", "CARILLON_PAYLOAD"} <= set(call["CARILLON_FILES"].split()), call[
            "CARILLON_FILES"
        ]
    assert run1["CARILLON_LAUNCH_ID"] != run2["CARILLON_LAUNCH_ID"], (
        "two attempts have one launch ID"
    )
    same(
        [stop.get("CARILLON_CLEAN") == "1" for stop in (stop1, stop2)],
        [True, False],
        "CARILLON_CLEAN",
    )


@check("a function with reuse is imported once for several attempts, each with its own context")
def _() -> None:
    imports = []
    for number in range(4):
        one = executions.Enqueue(job="thumbnail", payload=b"%d" % number).execution
        imported, *own = result(one)
        same(own, [number, one])
        imports.append(imported)
    assert len(set(imports)) < len(imports), "each attempt imported the file"


@check("a runner runs its job and sees its own runs, and no more")
def _() -> None:
    runner = Api(endpoint, bearer("helpdesk"))
    same([(one.name, one.command) for one in runner.JobService.ListJobs().jobs], [("greet", "")])
    same(variables(ended(run("greet who=bo", by="helpdesk")))["who"], "bo")
    assert "who=ana" in ctl("logs " + made["runner's"], by="helpdesk")
    for call, request in (
        (runner.ExecutionService.GetExecution, {"execution": made["keys"]["short"]["execution"]}),
        (runner.JobService.ExecuteJob, {"job": "report"}),
        (runner.JobService.DisableJob, {"job": "greet"}),
    ):
        assert rejection(call, **request).code in ("PERMISSION_DENIED", "NOT_FOUND"), request
    ctl("run greet who=bo --priority 1", by="helpdesk", status=77)


@check("the backup role takes a backup, and changes nothing")
def _() -> None:
    ctl("snapshot save backup.carillon", by="archive")
    ctl("run report", by="archive", status=77)


@check("a sign-in through an issuer lasts, and the issuer accepts only ID tokens with its claims")
def _() -> None:
    covers(objects("access whoami", by="pipeline")[0], {"principal": "user:ci/nightly"})
    login = f"login {endpoint} --jwt-file -"
    ctl(
        login,
        outside.id_token(expected["killed"], sub="other", project="dev/jobs"),
        by="",
        status=77,
    )
    ctl(login, outside.id_token(expected["killed"], sub="weekly", project="ops/jobs"), by="")
    covers(objects("access whoami", by="")[0], {"principal": "user:ci/weekly"})
    ctl("job get report", by="")
    ctl("run report", by="", status=77)


@check("an alert is still open, and its waiting notification is sent with the channel's template")
def _() -> None:
    health = {"state": "FAILING", "reason": "LAST_RUN_FAILED", "execution": made["failure"]}
    covers(plain(api.JobService.GetJob(job="check-disk")), {"health": health})
    alerts = plain(api.ClusterService.GetStatus(alerts=100)).get("alerts", [])
    assert ("UNHEALTHY_JOB", "check-disk") in [
        (one["kind"], one.get("subject")) for one in alerts
    ], alerts
    ctl("notification retry")
    headers, body = until(
        lambda: [
            (headers, body)
            for headers, body in outside.received
            if (body["kind"], body["job"]) == ("failed", "check-disk")
        ],
        "the webhook",
    )[0]
    same((headers["X-Team"], headers["X-Login"]), ("dba", "battery staple"))
    # Before 0.6.0, the key of an incident lacked the cluster's ID.
    key = (
        "carillon/check-disk"
        if KIT.is_before("0.6.0")
        else f"carillon-{made['cluster']}/check-disk"
    )
    same(
        list(body.values()),
        ["failed", "check-disk", made["failure"], "trigger", key, "correct horse"],
    )


def resumed(flow: Any) -> Any:
    """The parts of a run that was killed. None has run again, and only the killed one has failed."""
    abandoned(flow["id"])
    found = parts(flow["id"])
    covers({one["id"]: one["end_time"] for one in found}, flow["done"])
    (lost,) = (one for one in found if one["state"] != "COMPLETED")
    same([attempt["outcome"] for attempt in lost["attempts"]], ["LOST"])
    return found


def requeued(flow: Any) -> Any:
    words = f'execution requeue {flow["id"]} --payload \'{{"hang": "none"}}\' --yes -o name'
    return ended(ctl(words))


@check("a flow that was killed in a fan-out goes on, and its always step runs last")
def _() -> None:
    for flow in made["flows"]:
        found = resumed(flow)
        same([one["step"] for one in found], ["find", "pack", "pack", "pack", "diagnose", "tidy"])
        same(found[2]["state"], "FAILED")


@check("steps get the variables of their flow, their item and their needs")
def _() -> None:
    for flow in made["flows"]:
        _, first, _, third, _, _ = resumed(flow)
        again = requeued(flow)
        find, _, _, _, total, _ = parts(again["id"])
        covers(
            variables(first),
            {"CARILLON_ITEM": "a.log", "CARILLON_ITEM_JSON": '"a.log"', "hang": "b.log"},
        )
        same(
            [
                json.loads(variables(third)[name])
                for name in ("CARILLON_ITEM", "CARILLON_ITEM_JSON")
            ],
            [{"n": 3}] * 2,
        )
        covers(
            variables(total),
            {
                "CARILLON_STEP": "sum",
                "CARILLON_PARENT": again["id"],
                "CARILLON_JOB": "compress",
                "CARILLON_EXECUTION": total["id"],
                "CARILLON_HOST": total["worker_host"],
                "CARILLON_ITEM": None,
                "hang": "none",
                "status": "0",
                "MODE": "0755",
            },
        )
        results, children = json.loads(total["result"])
        files = ["a.log", "b.log", {"n": 3}]
        covers(results, {"find": {"files": files}, "pack": [[one] for one in files]})
        covers(
            next(one for one in children if one["step"] == "find"),
            {
                "execution": find["id"],
                "job": "compress",
                "state": "COMPLETED",
                "result": {"files": files},
            },
        )


@check("after a failed step, the failure step and the always step run, and the flow fails")
def _() -> None:
    flow = run("compress status=3")
    same(ended(flow, "FAILED")["failed_part"]["path"], "find")
    same(
        sorted((one["step"], one["state"]) for one in parts(flow)),
        [("diagnose", "COMPLETED"), ("find", "FAILED"), ("tidy", "COMPLETED")],
    )


@check("a host-by-host run that was killed in its second wave goes on after a requeue")
def _() -> None:
    found = resumed(made["restart"])
    same(
        [(one["step"], variables(one)["CARILLON_HOST"]) for one in found],
        [("drain", "web1"), ("start", "web1"), ("drain", "web2"), ("start", "web2")],
    )
    last = parts(requeued(made["restart"])["id"])[-1]
    same((last["step"], last["worker_host"], last["state"]), ("start", "web2", "COMPLETED"))


@check("a one-off command runs on its hosts, and reports a failure")
def _() -> None:
    printed = ctl("run --on role=web --target all -- 'echo on-$CARILLON_HOST'")
    assert "on-web1" in printed and "on-web2" in printed, printed
    ctl("run --on web1 -- false", status=1)


@check("a host that has not returned stays known until it is forgotten")
def _() -> None:
    def states() -> Any:
        return {one["name"]: one["state"] for one in objects("host list")}

    until(lambda: states() == {"db1": "AWAY", "web1": "ONLINE", "web2": "ONLINE"}, "db1 is away")
    same(api.HostService.GetHost(host="db1").labels["role"], "db")
    api.HostService.ForgetHost(host="db1")
    same(sorted(states()), ["web1", "web2"])

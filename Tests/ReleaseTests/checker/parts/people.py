"""Lock-outs, personal tokens, the roles approver and syncer, and audit events."""

import json
from pathlib import Path
from typing import Any

import outside
from api import Api
from kit import KIT, api, ctl, ended, endpoint, execution, now, rejection, start_worker
from records import Tables, jobs, listed
from scenario import COPIES, SERVER_PORT, begin, check_copies, grant, run
from tokens import bearer, digest
from verdict import check, covers, same

access = api.AccessService


def sign_in(person: str, token_name: str) -> None:
    id_token = outside.id_token(
        int(now()), sub=person, groups=["dba"], email=person + "@example.org", email_verified=True
    )
    Api(endpoint).AccessService.ExchangeToken(secret_hash=digest(token_name), jwt=id_token)


def list_jobs(by: str) -> Any:
    return Api(endpoint, bearer(by)).JobService.ListJobs().jobs


def job_file(*names: Any) -> str:
    return json.dumps(
        {"jobs": [{"name": name, "command": "true", "directory": "/"} for name in names]}
    )


def prepare() -> None:
    start_worker("web1")
    ctl(f"access issuer add company --url {outside.URL} --client carillon --groups-claim groups")
    ctl("access grant group:company/dba viewer")
    for person in ("leaver", "colleague"):
        sign_in(person, person)
        access.CreateToken(
            token={"principal": "user:company/" + person}, secret_hash=digest(person + " personal")
        )
        list_jobs(person + " personal")
    ctl("access lock leaver@example.org")
    grant("approver", role="APPROVER")
    grant("operator", role="OPERATOR")
    for copy in COPIES:
        grant("syncer-" + copy, role="SYNCER", owner="git-" + copy)


def create(copy: str) -> Any:
    ctl(f"job create payout-{copy} --command true --directory / --approval operator")
    ctl(
        f"job apply -f - --owner git-{copy} --commit 0a1b2c3",
        job_file(f"kept-{copy}", f"pruned-{copy}"),
        by="syncer-" + copy,
    )

    module = Path("payroll-" + copy)
    module.mkdir()
    (module / "pay.sh").write_text("true\n")
    (module / "module.json").write_text(
        json.dumps(
            {
                "name": module.name,
                "capabilities": {
                    "jobs": {
                        "handlers": [
                            {
                                "name": "pay-" + copy,
                                "handler": "pay.sh",
                                "secrets": [{"name": f"{module}/word", "environment": "WORD"}],
                            }
                        ]
                    }
                },
            }
        )
    )
    ctl(f"secret set {module}/word --module {module} --admin-only", "correct horse")
    ctl(f"module apply {module}")
    ctl(f"job update payout-{copy} --retries 7")
    return {"payout": run("payout-" + copy)}


def tables() -> Tables:
    return {
        "jobs": jobs(),
        "people": [one | {"name": one["principal"]} for one in listed(access.ListPeople, "people")],
        "bindings": listed(access.ListBindings, "bindings"),
        "secrets": listed(api.SecretService.ListSecrets, "secrets"),
        "audit events with changes": [
            one
            for one in listed(access.ListAuditEvents, "events", "note", "peer")
            if "changes" in one
        ],
    }


outside.serve(webhook_status=200, port=SERVER_PORT)
begin(prepare, create, tables)
start_worker("web1")


@check("a person's sign-in and personal token still work")
def _() -> None:
    for name in ("colleague", "colleague personal"):
        covers(
            json.loads(ctl("access whoami -o json", by=name)),
            {"principal": "user:company/colleague"},
        )
        assert list_jobs(name), "the person sees no job"
        ctl("run kept-state", by=name, status=77)


@check("a locked-out person cannot use a token or sign in, until the lock-out ends")
def _() -> None:
    for name in ("leaver", "leaver personal"):
        same(rejection(list_jobs, by=name).code, "UNAUTHENTICATED")
    sign_in("colleague", "colleague again")
    denial = rejection(sign_in, person="leaver", token_name="leaver locked")
    assert denial.code in ("UNAUTHENTICATED", "PERMISSION_DENIED"), denial
    ctl("access unlock leaver@example.org")
    sign_in("leaver", "leaver unlocked")
    assert list_jobs("leaver unlocked"), "the person sees no job"
    same(rejection(list_jobs, by="leaver personal").code, "UNAUTHENTICATED", "the earlier token")


@check_copies("an approver approves a waiting run, and cannot start one")
def _(copy: str, made: Any) -> None:
    assert "attempts" not in execution(made["payout"]), "the run has started without approval"
    ctl("run payout-" + copy, by="approver", status=77)
    ctl("execution approve " + made["payout"], by="approver")
    ended(made["payout"])


@check_copies("a syncer prunes its owner's jobs, and changes no other job")
def _(copy: str, _made: Any) -> None:
    by = "syncer-" + copy
    versions = api.JobService.ListJobVersions(job="kept-" + copy).versions
    migrated = [""] if KIT.is_before("0.7.0") else []
    same([one.commit for one in versions], [*migrated, "0a1b2c3"])
    ctl(f"job apply -f - --owner git-{copy} --prune --yes", job_file("kept-" + copy), by=by)
    same([one["name"] for one in jobs() if one.get("owner") == "git-" + copy], ["kept-" + copy])
    ctl("job apply -f - --owner another", job_file("foreign"), by=by, status=77)
    ctl(f"job update payout-{copy} --retries 1", by=by, status=77)


@check_copies("an admin-only secret keeps operators from changing its module's job")
def _(copy: str, _made: Any) -> None:
    ctl(f"job update kept-{copy} --description changed", by="operator")
    ctl(f"job update pay-{copy} --description changed", by="operator", status=77)

"""Deduplication and approval."""

from .api import encoded
from .cases import Acts, Guards, Same, Tested, method, values

PAYLOAD = encoded('{"vm": "a"}')
LONG = {"deduplication.window": "3600s"}


def taken(w):
    w.enqueue(dedup_key="k", delay="3600s")
    return "k"


def twice(w, _):
    return [w.attempt("Enqueue", job=w.name, payload=PAYLOAD) for _ in range(2)], w.executions()


def rule(w, **fields):
    w.api("UpdateJob", job={"name": w.job, **fields}, update_mask=",".join(fields))
    return w.enqueue()


TAKEN = {"dedup_key": taken}
DEDUPLICATION = {
    "dedup_key": Acts(taken),
    "deduplication.conflict=KEEP": Same(given=TAKEN),
    "deduplication.conflict=REFUSE": Guards(given=TAKEN),
    **values("deduplication.conflict", Acts(given=TAKEN), "REPLACE AFTER"),
    **values("deduplication.conflict", Acts(given=TAKEN | LONG), "THROTTLE DEBOUNCE"),
    "deduplication.key_pointer": Acts("/vm", {"payload": PAYLOAD}),
    "deduplication.key": Acts(taken),
    "deduplication.window": Acts("3600s", TAKEN | {"deduplication.conflict": "DEBOUNCE"}),
}
FORCE = Acts(True, {"job": lambda w: rule(w, deduplication={"conflict": "KEEP"}) and w.job})
OPERATOR = {"approval.by": "OPERATOR"}
JOB_REQUESTS = {
    **values("deduplication.conflict", Acts(then=twice), "KEEP REPLACE AFTER REFUSE"),
    **values("deduplication.conflict", Acts(given=LONG, then=twice), "THROTTLE DEBOUNCE"),
    "deduplication.key_pointer": Acts("/vm", {"deduplication.conflict": "KEEP"}, twice),
    "deduplication.key": Acts("all", {"deduplication.conflict": "KEEP"}, twice),
    "deduplication.window": Acts("3600s", {"deduplication.conflict": "THROTTLE"}, twice),
    **values("approval.by", Acts(then=twice), "OPERATOR ADMIN"),
    **values(
        "approval.by", Guards(), "VIEWER PUBLISHER WORKER RUNNER BACKUP SYNCER REPORTER APPROVER"
    ),
    "approval.not_self": Acts(True, OPERATOR, twice),
    "approval.approvers": Acts(["lead"], OPERATOR, twice),
    "approval.not_editor": Tested(
        "InteropTests/teams/test_self_service.py:"
        "test_a_rule_names_its_approvers_and_excludes_the_last_editor"
    ),
    "approval.expires_after": Acts("3600s", OPERATOR, twice),
}

REVIEWED = {"revision": Guards(1), "fingerprint": Guards("0" * 32)}
for name, more in [("ApproveExecution", REVIEWED), ("RefuseExecution", {})]:
    method(
        name,
        lambda w: {"execution": rule(w, approval={"by": "OPERATOR"})},
        {"execution": Acts(), "note": Acts("why")} | more,
        then=lambda w, _: w.executions(),
    )

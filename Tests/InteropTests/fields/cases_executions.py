"""Executions, queues, freezes and operations."""

from .api import encoded
from .attempts import GRACE
from .cases import (
    FAR,
    LABELS,
    STALE,
    Acts,
    Guards,
    Same,
    Shown,
    Tested,
    method,
    pages,
    under,
    values,
)
from .cases_flows import flow
from .cases_requests import FORCE
from .cases_workers import logged
from .enqueues import ENQUEUE, NEW
from .limits import QUEUE_LIMITS
from .windows import MAKE_UP, next_window, windows
from .world import in_days


def listed(w, _):
    return w.executions()


ALONE = ["validate_only", "manual"]
method("Enqueue", lambda w: {"job": w.job}, ENQUEUE | dict.fromkeys(ALONE, Acts(True)), then=listed)
method(
    "EnqueueBatch",
    lambda w: {"requests": [{"job": w.other_job}, {"job": w.job}]},
    under("requests", ENQUEUE | dict.fromkeys(ALONE, Guards(True))),
    then=listed,
)
method(
    "ExecuteJob",
    lambda w: {"job": w.job},
    NEW
    | {
        "wait": Tested(
            "InteropTests/fields/test_fields.py:test_a_call_that_waits_returns_the_ended_execution"
        ),
        "validate_only": Acts(True),
        "force": FORCE,
    },
    then=listed,
)
method(
    "GetExecution",
    lambda w: {"execution": logged(w)},
    {"execution": Acts(), "omit_payload": Acts(True), "include_logs": Acts(True)},
    reads=True,
)
STATES = "PENDING RUNNING COMPLETED FAILED TIMEOUT CANCELLED DELAYED BLOCKED EXPIRED"
method(
    "ListExecutions",
    lambda w: w.failed and w.completed and w.waiting and w.unrelated and {"job": w.job},
    pages("ListExecutions", job=lambda w: w.job)
    | values("state", Acts(), STATES)
    | {
        "job": Acts(given={"page_size": 4}),
        "include_payloads": Acts(True),
        "dead_letters_only": Acts(True),
        "omit_parts": Tested("StateMachineTests/RunListTests.swift:listCanOmitThePartsOfRuns"),
        "queue": Acts("other"),
        "schedule": Acts("other"),
    },
    reads=True,
)
method("AwaitExecution", lambda w: {"execution": w.failed}, {"execution": Acts()}, reads=True)
method(
    "CancelExecution",
    lambda w: {"execution": w.waiting},
    {"execution": Acts(), "reason": Acts("why"), "grace": GRACE},
    then=lambda w, _: w.execution(),
)
method("GetExecutionChanges", lambda w: {"execution": w.failed}, {"execution": Acts()}, reads=True)
method("DeleteExecution", lambda w: {"execution": w.failed}, {"execution": Acts()})


def outdated(w):
    w.api("UpdateJob", job={"name": w.job, "description": "new"}, update_mask="description")
    return False


def ended(w, answer):
    return w.finished(answer.get("operation", answer)), listed(w, answer)


DONE = Tested(
    "InteropTests/handlers/test_step_values.py:"
    "test_a_run_continues_after_a_step_that_is_treated_as_done"
)
PLANNED = Tested(
    "InteropTests/fields/test_flow_parts.py:test_a_requeue_runs_the_plan_that_it_listed"
)
method(
    "RequeueExecutions",
    lambda w: {"selection": {"ids": [w.failed, w.completed]}},
    {
        "selection.ids": Acts(),
        "selection.filter": Acts("state = FAILED"),
        "keep_definition": Acts(True, given={"failed_only": outdated}),
        "from_step": PLANNED,
        "fingerprints": PLANNED,
        "done_steps": DONE,
        "note": DONE,
        "failed_only": Acts(True),
        "payload": Acts(encoded("[2]")),
        "content_type": Acts("text/plain", given={"payload": encoded("[2]")}),
        "validate_only": Acts(True),
    },
    then=listed,
)


def selections(execution):
    def own(w):
        return execution(w) and f"job = {w.job}"

    return {
        "selection.ids": Acts(),
        "selection.filter": Acts(own, given={"selection.ids": None}),
        "validate_only": Acts(True),
    }


method(
    "DiscardExecutions",
    lambda w: {"selection": {"ids": [w.failed]}},
    selections(lambda w: w.failed),
    then=ended,
)
method(
    "CancelExecutions",
    lambda w: {"selection": {"ids": [w.waiting]}},
    selections(lambda w: w.waiting) | {"reason": Acts("why"), "grace": GRACE},
    then=ended,
)
method(
    "ListLogs",
    lambda w: {"execution": logged(w)},
    pages("ListLogs", filtered=None, orders=False, execution=logged)
    | values("stream", Acts(), "STDOUT STDERR SYSTEM")
    | {"execution": Acts(), "attempt": Acts(2), "tail": Acts(True, given={"page_size": 1})}
    | {"parts": Acts(True)},
    reads=True,
)
method(
    "SearchLogs",
    lambda w: {"execution": logged(w), "text": "ABC"},
    pages("SearchLogs", filtered=None, orders=False, execution=logged, text="ABC")
    | {"text": Acts(), "execution": Acts(), "match_case": Acts(True)}
    | {"job": Acts(lambda w: w.job, given={"execution": None})},
    reads=True,
)
method(
    "FollowExecution",
    lambda w: {"execution": logged(w)},
    {
        "execution": Acts(),
        "position": Acts(lambda w: w.api("FollowExecution", execution=logged(w))[0]["position"]),
        "omit_logs": Acts(True),
        "part_logs": Acts(True),
        "children": Acts(True, {"execution": flow}),
    },
    reads=True,
)
method(
    "ListOutcomes",
    lambda w: w.failed and {},
    {"job": Acts(lambda w: w.other_job), "start_time": Acts(FAR)},
    reads=True,
)

# Queues


def queue(w, _):
    return w.api("GetQueue", queue=w.name)


def filled(w, _):
    return [w.attempt("Enqueue", job=w.job) for _ in range(2)], len(w.take())


def paused(w):
    w.api("PauseQueue", queue=w.job)
    return {"queue": w.name}


method("GetQueue", lambda w: {"queue": w.job}, {"queue": Acts()}, reads=True)
method("ListQueues", lambda w: w.job and {}, pages("ListQueues", "name = other"), reads=True)
method(
    "UpdateQueue",
    lambda w: {"queue": {"name": w.job, "description": "text"}},
    {
        "queue.name": Acts(),
        "queue.description": Shown(),
        "queue.concurrency": Acts(1, then=filled),
        "queue.depth_limit": Acts(1, then=filled),
        "queue.labels": LABELS,
        **under("queue", QUEUE_LIMITS),
        **windows("queue.windows", next_window),
        "update_mask": Acts("labels"),
        "expected_version": STALE,
        "validate_only": Acts(True),
    },
    then=queue,
)
method(
    "PauseQueue",
    lambda w: {"queue": w.job},
    {
        "queue": Acts(),
        "note": Shown("why"),
        "permanent": Shown(True),
        "until_time": Shown(in_days(2)),
    },
)
method("ResumeQueue", paused, {"queue": Acts()})
IN_QUEUE = {"queue": Acts(), "filter": Acts("priority = 9"), "validate_only": Acts(True)}
method("PurgeQueue", lambda w: w.waiting and {"queue": w.name}, IN_QUEUE, then=ended)
method(
    "ReprioritizeQueue",
    lambda w: w.waiting and {"queue": w.name, "priority": 1},
    IN_QUEUE | {"priority": Acts()},
    then=ended,
)

# Freezes


def thawed(w, _):
    """What the freeze holds back. It ends here, since it holds back the work of every world."""
    waits = w.execution()["waiting"]["reason"]
    coming = w.api("Forecast", **w.outlook)["items"]
    frozen = w.api("ListFreezes").get("freezes", [])
    for freeze in frozen:
        w.api("Unfreeze", freeze=freeze["id"])
    return waits, len(frozen), [item.get("note") for item in coming]


def two_freezes(w):
    for _ in range(2):
        w.api("Unfreeze", freeze=w.api("Freeze", note="why")["id"])
    return {"include_ended": True}


method(
    "Freeze",
    lambda w: w.waiting and w.outlook and {"note": "why"},
    {
        "permanent": Shown(True),
        "scope=SCHEDULES": Acts(),
        "scope=QUEUES": Acts(),
        "scope=MODULES": Acts(),
        "filter": Acts("name = other"),
        "scope=EVERYTHING": Same(),
        "note": Shown(),
        "until_time": Tested("SchedulerTests/FrozenTests.swift:idleLeaderWakesForTheEnd"),
        "validate_only": Acts(True),
    },
    then=thawed,
)
method(
    "Unfreeze",
    lambda w: {"freeze": w.api("Freeze", note="why")["id"]},
    {"freeze": Acts(), "make_up": Tested(MAKE_UP + "aFreezeIsMadeUpOnceByTheCatchUpPolicy")},
)
method(
    "ListFreezes",
    two_freezes,
    pages("ListFreezes", filtered=None, orders=False, include_ended=True)
    | {"include_ended": Acts()},
    reads=True,
)

# Operations


def done(w):
    return {"operation": w.api("CancelExecutions", selection={"ids": [w.enqueue()]})["id"]}


def backfilling(w):
    past = {"start_time": "2010-01-01T00:00:00Z", "end_time": "2017-01-01T00:00:00Z"}
    return {"operation": w.api("BackfillSchedule", schedule=w.schedule, range=past)["id"]}


method("GetOperation", done, {"operation": Acts()}, reads=True)
method("WaitOperation", done, {"operation": Acts()}, reads=True)
method("ListOperations", lambda w: done(w) and done(w) and {}, pages("ListOperations"), reads=True)
method("CancelOperation", backfilling, {"operation": Acts()})

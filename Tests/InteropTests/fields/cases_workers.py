"""What workers send, by calls and over a stream."""

import dataclasses

from nodes import eventually

from carillon.v1 import executions_pb2, workers_pb2

from .api import Refused, encoded
from .cases import (
    LABELS,
    Acts,
    Guards,
    Repeats,
    Same,
    Sent,
    Shown,
    Tested,
    Warns,
    method,
    pages,
    under,
    values,
)
from .enqueues import ENQUEUE
from .limits import HOLD
from .world import in_days


def chunk(w, offset=0):
    lines = [executions_pb2.LogLine(stream=stream, text="abc") for stream in (1, 2, 3)]
    data = workers_pb2.LogLines(lines=lines).SerializeToString()
    return w.lease | {"offset": offset, "data": encoded(data)}


def logged(w):
    """An execution that has ended, with two chunks of log."""
    if w.execution()["state"] != "COMPLETED":
        for offset in (0, 12):
            w.api("AppendLogs", session=w.session, chunk=chunk(w, offset))
        w.api("CompleteExecution", session=w.session, complete=w.lease)
    return w.waiting


def shown(w, _):
    return w.execution()


def offered(w, answer):
    """Whether the worker could get the execution that waits. Then it leaves, as it may serve any."""
    reason = w.execution()["waiting"]["reason"]
    w.api("CloseSession", session=answer["welcome"]["session"])
    return reason != "NO_WORKER"


def versioned(w, answer):
    execution = w.waiting
    w.take(answer["welcome"]["session"])
    return w.api("GetExecution", execution=execution)["attempts"][0].get("handler_version")


def kept(w, _):
    """Whether the worker still has the lease that it was granted."""
    # The second renewal comes after the return that the first one has caused.
    w.api("KeepAlive", session=w.session)
    w.api("UpdateQueue", queue={"name": w.name})
    return w.execution()["state"]


def regranted(w, answer):
    """Whether the execution has been taken back. A poll may or may not bring its next lease."""
    answer.clear()
    return eventually("a lease", w.take)[0]["token"] != w.lease["token"]


def cancelled(w):
    w.api("CancelExecution", execution=w.lease["execution"])
    return [dict(w.lease)]


NAMED = {"any_handler": None, "handlers": [{"name": "a.sh"}]}
RESUMED = {"session": lambda w: w.lease and w.session}
HELD = RESUMED | {"held": lambda w: [dict(w.lease)]}
ABLE = Tested("StateMachineTests/PlacementTests.swift:workWaitsForAWorkerThatCanRunIt")
BOOTS = Tested("StateMachineTests/BootTests.swift:runsOnceForEachBootOfEachHost")
CAPABILITIES = under(
    "capabilities", {"features": ABLE, "users": ABLE, "boot_id": BOOTS, "boot_time": BOOTS}
)
HELLO = {
    "name": Acts(),
    "version": Shown("1.2"),
    "queues": Acts(["other"], given={"queues": None}, then=offered),
    "handlers.name": Acts(given=NAMED, then=offered),
    "handlers.version": Acts("1.2", given=NAMED, then=versioned),
    "handlers.module": Acts("other", given=NAMED, then=offered),
    "handlers.bundle": Shown("b0", given=NAMED),
    "capacity": Acts(),
    "labels": LABELS,
    "session": Acts(lambda w: w.session, then=lambda w, a: a["welcome"]["session"] == w.session),
    "last_grant": Acts(lambda w: w.lease["token"], given=RESUMED, then=kept),
    "held.execution": Shown(given=HELD),
    "held.token": Acts(given=HELD),
    "held.ended": Shown(True, given=HELD),
    "unanswered": Warns([1]),
    "isolation": Shown(["cgroups"]),
    "ttl": Warns("120s"),
    "any_handler": Acts(),
    "host": Shown("h"),
    "process": Shown(7),
    **CAPABILITIES,
    "capabilities.runtimes": Tested(
        "StateMachineTests/RuntimeTests.swift:matchingApplyAndReasonsAgree"
    ),
}
LEASE = {"execution": Acts(), "token": Acts()}
REPORT = {
    "duration": Acts("7s"),
    "cpu_time": Acts("7s"),
    "peak_memory_bytes": Acts(7),
    "unenforced": Acts(["memory"]),
    "log_bytes": Acts(7),
    "log_dropped_bytes": Acts(7),
    "outputs": Tested("StateMachineTests/StepValueTests.swift:outputsReachEveryLaterStep"),
    "no_output": Tested("WorkerTests/CommandOutcomeTests.swift:messagesOfTheWorkerAreNoOutput"),
}


def published(w, _):
    return w.events()


def draft(prefix=""):
    """The cases of an event in the list `prefix`."""
    given = {"name": lambda w: f"{w.name}.made"}
    cases = {
        "payload": encoded("[2]"),
        "content_type": "text/plain",
        "source": "s",
        "key": "k",
        "headers": {"a": "b"},
    }
    cases = {path: Acts(value, given, published) for path, value in cases.items()}
    cases["not_before_time"] = Acts(in_days(9), given, lambda w, _: bool(w.events()))
    for path in ("causation", "correlation"):
        cases[path] = Acts(
            "0000000000001",
            given,
            lambda w, _, path=path: w.events()[0].get(path) == "0000000000001",
        )
    return under(prefix, cases | {"name": Acts(given=given, then=published)})


def followed(w, _):
    return w.executions()


def follow_ups():
    """A follow-up has the cause of its report, and a target without effect does not cost the result."""
    cases = ENQUEUE | dict.fromkeys(["validate_only", "manual"], Guards(True))
    cases |= dict.fromkeys(["causation", "correlation"], Guards("0000000000001"))
    for path, case in cases.items():
        if isinstance(case, Sent):
            case = Shown(case.value, case.given) if path.startswith("target.") else case
            given = {"job": lambda w: w.job} | case.given
            cases[path] = dataclasses.replace(case, given=given, then=case.then or followed)
    return under("enqueues", cases)


COMPLETE = {
    **LEASE,
    "result": Acts(encoded("[2]")),
    "content_type": Acts("text/plain"),
    "exit_code": Acts(24),
    "unreadable": Guards("why"),
    **draft("events"),
    **follow_ups(),
    **under("report", REPORT),
}
FAIL = {
    **LEASE,
    "error": Acts("text"),
    "outcome=FAILED": Same(),
    "outcome=COMPLETED": Guards(),
    **values("outcome", Acts(), "TIMEOUT CANCELLED LOST MEMORY INTERRUPTED SNOOZED"),
    "exit_code": Acts(3),
    "unreadable": Guards("why"),
    "signal": Acts(9, given={"exit_code": 1}),
    "retry_after": Acts("0s"),
    "final": Acts(True),
    "snooze": Acts("60s"),
    **HOLD,
    "result": Acts(encoded("[2]"), {"final": True}),
    "content_type": Acts("text/plain", {"final": True, "result": encoded("[2]")}),
    **draft("events"),
    "reason": Acts("why"),
    **under("report", REPORT),
}
CHUNK = {
    **LEASE,
    "attempt": Repeats(1),
    "offset": Guards(5),
    "data": Acts(),
    "compression=NONE": Same(),
    "uncompressed_bytes": Acts(99),
    "dropped_bytes": Acts(7),
    "last": Tested("StateMachineTests/RareFieldTests.swift:lastChunkMayExceedTheLimit"),
    "text": Acts("abc", {"data": ""}),
    "standard_error": Tested(
        "InteropTests/library/test_plain_logs.py:test_plain_text_becomes_lines"
    ),
}
EXTEND = LEASE | {"by": Acts()}
PROGRESS = LEASE | {"percent": Acts(50), "message": Acts("text"), "stop_error": Acts("text")}
RETURNED = {
    f"returned.{path}": Repeats(value)
    for path, value in {"execution": "0000000000001", "token": 1, "ended": True}.items()
}
CLOSE = RETURNED | {"reason": Acts("why")}
REPORTS = [
    ("CompleteExecution", "complete", "complete", COMPLETE, lambda w: dict(w.lease)),
    ("FailExecution", "fail", "fail", FAIL, lambda w: dict(w.lease)),
    ("AppendLogs", "chunk", "log", CHUNK, chunk),
    ("ExtendLease", "extend", "extend", EXTEND, lambda w: w.lease | {"by": "9000s"}),
    ("ReportProgress", "progress", "progress", PROGRESS, lambda w: dict(w.lease)),
]
UNRECEIVED = "StateMachineTests/LongJobTests.swift:goodbyeReturnsOnlyTheLeasesThatNeverArrived"
OWN_SESSION = {"session": Acts(), "last_grant": Repeats(1)}


def greet(w, request):
    send, answers = w.api.converse("Work")
    send(request)
    try:
        return next(answers)
    finally:
        send(None)


def over_stream(w, request):
    """Continues the session over a stream, and returns the answer to the request there."""
    send, answers = w.api.converse("Work")
    send({"hello": {"session": w.session, "held": [w.lease]}})
    next(answers)
    send(request)
    if "credit" in request or "capabilities" in request:
        send({"sequence": 1, "beat": {"held": [w.lease]}})
    try:
        answer = next((one for one in answers if "results" in one or "beat" in one), {})
    finally:
        send(None)
    for result in answer.get("results", {}).get("results", []):
        if "error" in result:
            code = "UNIMPLEMENTED" if result["error"]["code"] == 12 else "REFUSED"
            raise Refused(code, result["error"]["message"])
    return answer


for name, field, member, cases, report in REPORTS:
    method(
        name,
        lambda w, field=field, report=report: {"session": w.session, field: report(w)},
        under(field, cases) | OWN_SESSION,
        then=shown,
    )
    method(
        f"Work:{member}",
        lambda w, member=member, report=report: {"sequence": 1, member: report(w)},
        under(member, cases),
        then=shown,
        send=over_stream,
    )
for name, send in (("OpenSession", None), ("Work:hello", greet)):
    method(
        name,
        lambda w: w.waiting and {"hello": w.hello()},
        under("hello", HELLO),
        then=lambda w, answer: w.api("GetWorker", worker=answer["welcome"]["session"]),
        send=send,
    )
CRASH_TESTS = "StateMachineTests/CrashReportTests.swift:"
CRASH = {
    "crash.unstopped_tokens": Tested(
        "StateMachineTests/LauncherTests.swift:crashReportKeepsOnlyUnstoppedAttempts"
    ),
    **values(
        "crash.evidence",
        Tested(CRASH_TESTS + "attemptIsLostAtOnceAndItsLeaseIsFenced"),
        "PROCESSES_GONE REBOOTED",
    ),
    **{
        f"crash.{field}": Tested(CRASH_TESTS + "reportAboutAnotherWorkerChangesNothing")
        for field in ("name", "host", "process")
    },
}
method(
    "CloseSession",
    lambda w: w.lease and {"session": w.session},
    CLOSE | CRASH | OWN_SESSION | {"last_grant": Tested(UNRECEIVED)},
    then=shown,
)
method(
    "Work:goodbye", lambda w: {"goodbye": {}}, under("goodbye", CLOSE), then=shown, send=over_stream
)
RENEWAL = {
    "last_grant": Acts(lambda w: w.lease["token"]),
    "held.execution": Repeats(
        lambda w: w.waiting, given={"held.token": lambda w: w.lease["token"]}
    ),
    "held.token": Acts(
        lambda w: w.lease["token"], given={"last_grant": lambda w: w.lease["token"]}
    ),
}
CANCELS = {"held.ended": Acts(True, given={"held": cancelled})}
method(
    "KeepAlive",
    lambda w: w.lease and {"session": w.session},
    RENEWAL | CANCELS | {"session": Acts()},
    then=kept,
)
method(
    "Work",
    lambda w: {"sequence": 1, "beat": {}},
    {
        "sequence": Acts(),
        "last_grant": RENEWAL["last_grant"],
        "beat.held.execution": Repeats("0000000000001"),
        "beat.held.token": RENEWAL["held.token"],
        "beat.held.ended": Repeats(True),
        "beat.problem": Tested("InteropTests/fields/test_fields.py:test_a_beat_reports_a_problem"),
        "credit.count": Tested("InteropTests/fields/test_fields.py:test_a_stream_keeps_its_credit"),
        **CAPABILITIES,
        "capabilities.runtimes": Tested(
            "StateMachineTests/RuntimeTests.swift:runtimeThatComesLaterGetsWhatWaits"
        ),
    },
    then=kept,
    send=over_stream,
)


method(
    "LeaseExecutions",
    lambda w: w.lease and {"session": w.session, "wait": "0.02s"},
    RENEWAL
    | CANCELS
    | {
        "session": Acts(),
        "last_grant": Acts(lambda w: w.lease["token"], then=regranted),
        "held.token": Acts(
            lambda w: w.lease["token"],
            given={"last_grant": lambda w: w.lease["token"]},
            then=regranted,
        ),
        "count": Tested("InteropTests/fields/test_fields.py:test_a_poll_keeps_its_count_and_wait"),
        "wait": Tested("InteropTests/fields/test_fields.py:test_a_poll_keeps_its_count_and_wait"),
    },
)
method("GetWorker", lambda w: {"worker": w.session}, {"worker": Acts()}, reads=True)
method("ListWorkers", lambda w: w.session and {}, pages("ListWorkers"), reads=True)
method(
    "DrainWorker",
    lambda w: {"worker": w.session},
    {"worker": Acts(), "deadline": Acts("60s"), "note": Acts("why"), "undo": Acts(True)},
    then=lambda w, _: w.api("KeepAlive", session=w.session),
)


def watched_run(w):
    w.api("CreateJob", job={"name": f"{w.name}-watched", "command": "true", "watched": True})
    return {"job": f"{w.name}-watched", "run_id": "1", "start_time": "2020-01-01T00:00:00Z"}


WATCHED = "StateMachineTests/WatchedJobTests.swift:"
WRAPPER = "InteropTests/handlers/test_watch.py:"
method(
    "ReportRun",
    watched_run,
    {
        "job": Acts(),
        "run_id": Acts(),
        "start_time": Acts(),
        "validate_only": Tested(WATCHED + "invalidReportChangesNothing"),
        "no_output": Tested(WATCHED + "outputIsMailedOnlyIfTheCommandWroteSome"),
        "log": Tested(WRAPPER + "test_long_output_passes_whole_and_the_log_keeps_both_ends"),
        "log_text": Tested(
            WRAPPER + "test_program_reports_over_rest_and_a_small_log_keeps_its_end"
        ),
        **dict.fromkeys(["host", "duration"], Tested(WATCHED + "reportBecomesTheScheduledRun")),
        **dict.fromkeys(
            ["exit_code", "error", "signal", "lost"],
            Tested(WRAPPER + "test_signals_reach_the_command_and_a_killed_wrapper_is_a_lost_run"),
        ),
    },
)

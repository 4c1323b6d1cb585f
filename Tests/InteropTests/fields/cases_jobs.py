"""Jobs and schedules."""

import datetime

from nodes import eventually

from .api import METHODS, encoded, leaves
from .attempts import JOB_ATTEMPTS
from .cases import (
    FAR,
    LABELS,
    STALE,
    Acts,
    Guards,
    Repeats,
    Same,
    Shown,
    Tested,
    method,
    pages,
    under,
    values,
)
from .cases_flows import CHILD_POLICY, EDITION, ETL, FLOW_KEYS, REBOOT, STEPS, STOP_ON_ERROR, TARGET
from .cases_requests import JOB_REQUESTS
from .limits import EVEN_RATE, JOB_LIMITS
from .windows import MAKE_UP, calendar, windows
from .world import YEARLY, in_days

ADDED = "StateMachineTests/AddedHostTests+"
LISTENS = "StateMachineTests/JobListenerTests.swift:"


def runs(w, _):
    """What two executions of the job are, and what a worker gets of them."""
    for _ in range(2):
        w.attempt("Enqueue", job=w.name, payload=encoded('{"vm": "a"}'))
    return w.take(), w.executions()


def pauses(w, _):
    """The seconds before the first two retries. The second is seen only after a first without pause."""
    execution = w.api("Enqueue", job=w.name)["execution"]
    w.api("FailExecution", session=w.session, fail=w.start(execution) | {"retry_after": "0s"})
    w.api("FailExecution", session=w.session, fail=w.start(execution))
    found = w.api("GetExecution", execution=execution)
    times = found["not_before_time"], found["attempts"][-1]["end_time"]
    start, end = map(datetime.datetime.fromisoformat, times)
    return (start - end).total_seconds()


def lost(w, _):
    execution = w.api("Enqueue", job=w.name)["execution"]
    fail = w.start(execution) | {"outcome": "LOST"}
    return w.api("FailExecution", session=w.session, fail=fail)["state"] == "FAILED"


def due(w, _):
    """When the job's schedules are due next."""

    def computed():
        listed = w.attempt("ListSchedules", job=w.name)
        schedules = [] if listed == "NOT_FOUND" else listed.get("schedules", [])
        is_done = not any(one.get("to_be_computed") for one in schedules)
        return is_done and [[(one["name"], one.get("next_run_time")) for one in schedules]]

    return eventually("next runs", computed)


def leased(w, _):
    w.start(w.api("Enqueue", job=w.name)["execution"])
    return w.take()


def launched(w, _):
    """The lease of a worker that can do everything."""
    features = ["commands", "launch", "secrets", "masking", "sandbox"]
    features += ["keep-background", "success-exit-codes", "launcher:ssh", "reuse", "scratch"]
    hello = w.hello() | {"capabilities": {"features": features, "users": ["carillon", "*"]}}
    w.session = w.api("OpenSession", hello=hello)["welcome"]["session"]
    return leased(w, None)


def jobs(w, _):
    return [w.attempt("GetJob", job=name) for name in (w.name, w.name + "b")]


PLACEMENT = {
    "required": Tested(
        "StateMachineTests/PlacementTests.swift:executionNarrowsItsJobThroughRetriesAndRequeues"
    ),
    "preferred": Tested(
        "StateMachineTests/PlacementTests.swift:preferredWorkersComeFirstWhileTheyHaveRoom"
    ),
}
KEEPING = "StateMachineTests/RetentionTests.swift:"
RULE = {
    "age": Tested(KEEPING + "jobKeepsLongerOrShorterThanTheCluster"),
    "count": Tested(KEEPING + "countOfAJobGoesByTheEndAndLeavesOtherJobsAlone"),
    "bytes": Tested(KEEPING + "bytesIncludePayloadResultAndLog"),
}
RETENTION = {
    **under("completed", RULE),
    **under("failed", RULE),
    **under("cancelled", RULE),
    "keep_last": Tested(KEEPING + "defaultOfKeepLastGivesWayAndAChosenOneDoesNot"),
}
LIMITS = "SandboxTests/LimitTests.swift:"
COMMAND = {"handler": None, "command": "true", "timeouts.attempt": "60s"}
SANDBOX = {"isolation": "SANDBOX"}
SECRET = {"secrets.name": "db/password"}
LAUNCH = {
    "command": Acts("true", given={"handler": None}, then=launched),
    "shell": Acts("/bin/bash", given=COMMAND, then=launched),
    "input": Acts("text", given=COMMAND, then=launched),
    "environment": Acts({"A": "b"}, then=launched),
    "directory": Acts("/srv", then=launched),
    "user": Acts("backup", then=launched),
    "wait_for_background": Acts(True, then=launched),
    "keep_background": Acts(True, given=COMMAND, then=launched),
    "reuse": Acts(True, given={"handler": "a.mjs"}, then=launched),
    "success_exit_codes": Acts([24], then=launched),
    "launcher": Acts("ssh", given=COMMAND, then=launched),
    "launcher_options": Acts({"host": "h"}, given=COMMAND | {"launcher": "ssh"}, then=launched),
    "isolation=HOST": Same(then=lambda w, _: len(leased(w, None))),
    "isolation=SANDBOX": Acts(then=launched),
    "writable_paths": Acts(["/srv"], given=SANDBOX, then=launched),
    "masking.defaults": Acts(False, then=launched),
    "masking.rules": Acts(["pin [0-9]+"], then=launched),
    "secrets.name": Acts("db/password", then=launched),
    "secrets.environment": Acts("A", given=SECRET, then=launched),
    "secrets.file": Acts("A", given=SECRET, then=launched),
    "secrets.descriptor": Acts(5, given=SECRET, then=launched),
}
JOB = {
    **JOB_ATTEMPTS,
    "name": Acts(),
    "module": Acts(lambda w: w.module, then=runs),
    "handler": Acts(),
    "enabled": Acts(False, then=runs),
    "description": Shown("text"),
    "import_record": Shown("text"),
    "queue": Acts(then=runs),
    "priority": Acts(1, then=runs),
    "config": Acts(encoded("{}"), then=leased),
    "retry.retries": Acts(then=leased),
    "retry.backoff=FIXED": Acts(then=pauses),
    "retry.backoff=EXPONENTIAL": Same(then=pauses),
    "retry.delay": Acts(then=pauses),
    "retry.max_delay": Acts(then=pauses),
    "retry.jitter_percent": Acts(50, then=pauses),
    "retry.on_lost=REPEAT": Same(then=lost),
    "retry.on_lost=FAIL": Acts(then=lost),
    "timeouts.attempt": Acts("7s", then=leased),
    "timeouts.start_within": Acts("60s", then=runs),
    "timeouts.without_contact": Acts("3600s", then=leased),
    "concurrency.limit": Acts(1, then=runs),
    **JOB_LIMITS,
    "schedule": Acts(YEARLY, then=due),
    "zone": Acts("Asia/Tokyo", given={"schedule": YEARLY}, then=due),
    "labels": LABELS,
    "resources.memory_bytes": Tested("SandboxTests/MemoryTests.swift:endsBeyondTheLimit"),
    "resources.cpu_time": Tested(LIMITS + "endsAHandlerOverItsProcessorTime"),
    "resources.processes": Tested(LIMITS + "limitsProcesses"),
    "resources.open_files": Tested(LIMITS + "limitsFileSizeAndOpenFiles"),
    "resources.file_bytes": Tested(LIMITS + "limitsFileSizeAndOpenFiles"),
    "resources.scratch_bytes": Acts(1 << 20, then=launched),
    "resources.cpu_permille": Acts(500, then=launched),
    "resources.network": Acts(True, given=SANDBOX, then=launched),
    "resources.strict": Tested(
        "WorkerTests/AttemptTests.swift:refusesStrictLimitsThatTheHostCannotEnforce"
    ),
    "payload_schema": Acts(encoded('{"type": "array"}'), then=runs),
    "indexed_labels.key": Acts("vm", given={"indexed_labels.pointer": "/vm"}, then=runs),
    "indexed_labels.pointer": Acts("/vm", given={"indexed_labels.key": "vm"}, then=runs),
    **LAUNCH,
    **CHILD_POLICY,
    **STEPS,
    **FLOW_KEYS,
    "workspace": Tested(ETL),
    "edition": EDITION,
    "stop_on_error": STOP_ON_ERROR,
    "await_work": Tested("handlers/test_unawaited.py:test_the_job_can_turn_the_wait_off"),
    "expect_reboot": Tested(REBOOT),
    "watched": Tested("StateMachineTests/WatchedJobTests.swift:clusterStartsAWatchedJobByNoRoute"),
    "ssh_hosts": Tested(ADDED + "Omissions.swift:exclusionOfAJobOnOneHostFollowsTheKey"),
    **dict.fromkeys(
        ["event", "filter", "coalesce", "reenter"],
        Tested(LISTENS + "listenerFollowsEveryChangeOfItsJob"),
    ),
    "include_parts": Tested(LISTENS + "hostsOfARunStartAListenerOnlyWithIncludeParts"),
    **JOB_REQUESTS,
    **under("placement", PLACEMENT),
    "at_boot": Tested("StateMachineTests/BootTests.swift:runsOnceForEachBootOfEachHost"),
    "order_group": Tested(
        "StateMachineTests/StartOrderTests.swift:lateRunStartsWhenTheEarlierOneEnds"
    ),
    **under("target", TARGET),
    **under("retention", RETENTION),
}
DRY = Acts(True)


def changed(w):
    return w.definition(name=w.job, description="changed")


def owned(w):
    w.api("ApplyJobs", jobs=[w.definition(name=w.name + "b")], owner=w.name)
    return {"jobs": [w.definition()], "owner": w.name}


def stricter(w):
    """A job whose new schema rejects the empty payload of its schedule."""
    assert w.schedule
    return {"jobs": [w.definition(payload_schema=encoded('{"required": ["site"]}'))]}


def disabled(w):
    w.api("DisableJob", job=w.job)
    return {"job": w.job}


method(
    "CreateJob",
    lambda w: {"job": w.definition()},
    under("job", JOB) | {"validate_only": Acts(True, then=jobs)},
)
method(
    "UpdateJob",
    lambda w: {"job": changed(w)},
    under("job", JOB)
    | {
        "job.description": Shown(),
        "update_mask": Acts("labels"),
        "expected_version": STALE,
        "validate_only": Acts(True, then=jobs),
    },
)
method(
    "ApplyJobs",
    owned,
    under("jobs", JOB)
    | {
        "commit": Tested(
            "StateMachineTests/SyncingTests.swift:syncerChangesAndPrunesItsSetAndVersionsNameTheCommit"
        ),
        "compare_only": Tested(
            "StateMachineTests/SyncingTests.swift:checkNeedsAViewerOfEverything"
        ),
        "expected_versions": Tested(
            "StateMachineTests/LostUpdateTests.swift:setOfJobsIsAppliedOnlyAtItsExpectedVersions"
        ),
        "orphan": Tested(
            "StateMachineTests/LibraryDeployTests.swift:pruneThatOrphansWorkWarnsAndNeedsAFlag"
        ),
        "prune": Acts(True, then=jobs),
        "owner": Acts(given={"prune": True}, then=jobs),
        "validate_only": Acts(True, then=jobs),
    },
)
method(
    "ApplyJobs:outdated_schedules",
    stricter,
    {"outdated_schedules": Acts(lambda w: [w.schedule])},
)
BUSY = {"job": lambda w: w.waiting and w.job}
method(
    "DeleteJob",
    lambda w: {"job": w.job},
    {
        "job": Acts(),
        "live_executions=REFUSE": Same(given=BUSY),
        "live_executions=CANCEL": Acts(given=BUSY, then=lambda w, _: w.execution()["state"]),
        "live_executions=ORPHAN": Acts(given=BUSY, then=lambda w, _: w.execution()["state"]),
        "expected_version": STALE,
        "validate_only": DRY,
    },
    then=jobs,
)
method("EnableJob", disabled, {"job": Acts(), "expected_version": STALE})
method(
    "DisableJob",
    lambda w: {"job": w.job},
    {"job": Acts(), "expected_version": STALE, "note": Shown("why"), "permanent": Shown(True)},
)


def edited(w):
    w.api("UpdateJob", job={"name": w.job, "description": "new"}, update_mask="description")
    return {"job": w.job}


VERSION = {"job": Acts(), "version": Acts()}
method(
    "ListJobVersions",
    edited,
    pages("ListJobVersions", filtered=None, orders=False, job=lambda w: w.job) | {"job": Acts()},
)
method("GetJobVersion", lambda w: {"job": w.job, "version": 1}, VERSION, reads=True)
method(
    "RollbackJob",
    lambda w: edited(w) | {"version": 1},
    VERSION | {"expected_version": STALE, "validate_only": Acts(True, then=jobs)},
)
method(
    "RenameJob",
    lambda w: {"job": w.job, "new_name": f"{w.name}-new"},
    {
        "job": Acts(),
        "new_name": Acts(),
        "expected_version": STALE,
        "validate_only": Acts(True, then=jobs),
    },
)
method("GetJob", lambda w: {"job": w.job}, {"job": Acts()}, reads=True)
method(
    "ListJobs",
    lambda w: w.job and w.other_job and {},
    pages("ListJobs") | {"module": Acts(lambda w: w.module), "enabled": Acts(False)},
    reads=True,
)

# Schedules


def overlapping(w, _):
    """What becomes of a run that goes on, and of three more."""
    first = w.api("TriggerSchedule", schedule=f"{w.name}/s")["execution"]
    w.start(first)
    answers = [w.api("TriggerSchedule", schedule=f"{w.name}/s") for _ in range(3)]
    return answers, w.api("KeepAlive", session=w.session), w.executions()


def triggered(w, _):
    w.api("TriggerSchedule", schedule=f"{w.name}/s")
    return w.executions()


def timing(w):
    return {"name": "s", "job": w.job, "cron": YEARLY}


SCHEDULER = "SchedulerTests/SchedulerTests.swift:"
CATCH_UP = Tested(SCHEDULER + "catchUpPolicyDecidesWhichLateRunsFire")
EVERY = {"interval": {"every": 900_000, "unit": "MINUTE", "anchor_time": FAR}, "start_time": FAR}
TIMING = {
    "cron": Acts(),
    "interval.every": Acts(given=EVERY),
    **values(
        "interval.unit",
        Acts(given={"interval": {"every": 1, "anchor_time": FAR}, "start_time": FAR}),
        "SECOND MINUTE HOUR DAY WEEK MONTH YEAR",
    ),
    "interval.anchor_time": Acts(
        "2039-12-31T07:00:00Z", given={"interval": {"every": 1, "unit": "DAY"}, "start_time": FAR}
    ),
    "at_time": Acts(FAR),
    "zone": Acts("Asia/Tokyo"),
    "start_time": Acts(FAR),
    "end_time": Acts("2040-02-01T00:00:00Z", given={"start_time": FAR}),
    "spread": Acts("86400s"),
    "calendars": Acts(lambda w: [calendar(w)]),
}
OVERLAPS = "ALLOW BUFFER_ONE BUFFER_ALL CANCEL_OTHER TERMINATE_OTHER"
SCHEDULE = TIMING | {
    **windows("exclusions"),
    "queue": Acts(lambda w: w.other_job, then=triggered),
    "priority": Acts(2, then=triggered),
    "pause_on_failure": Tested(
        "StateMachineTests/CalendarTests.swift:onlyAFailurePausesAndItEmptiesTheBuffer"
    ),
    "name": Acts(),
    "job": Acts(),
    "enabled": Acts(False),
    "overlap=SKIP": Same(then=overlapping),
    **values("overlap", Acts(then=overlapping), OVERLAPS),
    **values("catch_up", CATCH_UP, "LATEST EACH NOTHING"),
    "payload": Acts(encoded("[2]"), then=triggered),
    "content_type": Acts("text/plain", then=triggered),
    "description": Shown("text"),
    "labels": LABELS,
    "max_runs": Tested(SCHEDULER + "startEndAndRunLimitAreRespected"),
    "jitter": Tested("SchedulerTests/DelayTests.swift:jitterDelaysEachRunWithinItsSpan"),
    "buffer_limit": Acts(1, given={"overlap": "BUFFER_ALL"}, then=overlapping),
    "catch_up_window": CATCH_UP,
    "catch_up_limit": CATCH_UP,
    "lateness": Tested("SchedulerTests/DelayTests.swift:latenessDecidesWhatIsMissed"),
}
UNIT = "StateMachineTests/JobUnitTests.swift:"
# ApplyJobs reads a schedule with the same function as CreateSchedule.
APPLIED = Tested(UNIT + "everyVersionRestoresItsFile")
method(
    "ApplyJobs:schedules",
    lambda w: {"jobs": [changed(w)], "with_schedules": True, "schedules": [timing(w)]},
    under("schedules", dict.fromkeys(SCHEDULE, APPLIED))
    | {"with_schedules": APPLIED, "prune_only": Tested(UNIT + "liveRunsDoNotPreventPruning")},
)
method(
    "CreateSchedule",
    lambda w: {"schedule": timing(w)},
    under("schedule", SCHEDULE) | {"validate_only": DRY},
    then=due,
)
method(
    "UpdateSchedule",
    lambda w: w.schedule and {"schedule": timing(w) | {"cron": "0 3 29 2 *"}},
    under("schedule", SCHEDULE)
    | {
        "schedule.job": Guards("absent"),
        "update_mask": Acts("labels"),
        "expected_version": STALE,
        "validate_only": DRY,
    },
    then=due,
)


def named(w):
    return {"schedule": w.schedule}


def paused(w):
    w.api("PauseSchedule", schedule=w.schedule)
    return named(w)


def running(w):
    w.start(w.api("TriggerSchedule", schedule=w.schedule)["execution"])
    return w.schedule


def skipped(w):
    """A schedule that has left out due times for two reasons."""
    schedule = timing(w) | {"cron": "* * * * * *"}
    name = w.__dict__["schedule"] = w.api("CreateSchedule", schedule=schedule)["id"]
    w.api("SkipDueTimes", schedule=name, count=1)
    w.api("DisableJob", job=w.job)
    eventually("two skips", lambda: len(w.api("ListSkips", schedule=name).get("skips", [])) > 1)
    w.api("PauseSchedule", schedule=name)
    return named(w)


method("GetSchedule", lambda w: named(w) | (due(w, None) and {}), {"schedule": Acts()}, reads=True)
method(
    "ListSchedules",
    lambda w: w.schedule and due(w, None) and {},
    pages("ListSchedules") | {"job": Acts(lambda w: w.job)},
    reads=True,
)
method(
    "DeleteSchedule",
    named,
    {"schedule": Acts(), "expected_version": STALE, "validate_only": DRY},
    then=due,
)
UNTIL = Tested(MAKE_UP + "aPauseEndsAtItsTimeEvenInAnOutage")
method(
    "PauseSchedule",
    named,
    {"schedule": Acts(), "note": Shown("why"), "permanent": Shown(True), "until_time": UNTIL},
)
method("ResumeSchedule", paused, {"schedule": Acts()})
method(
    "TriggerSchedule",
    named,
    {
        "schedule": Acts(),
        "overlap=SKIP": Same(given={"schedule": running}),
        **values("overlap", Acts(given={"schedule": running}), OVERLAPS),
        "payload": Acts(encoded("[2]")),
        "content_type": Acts("text/plain", given={"payload": encoded("[2]")}),
    },
    then=lambda w, _: w.executions(),
)
method(
    "SkipDueTimes",
    lambda w: named(w) | {"count": 1},
    {
        "schedule": Acts(),
        "count": Acts(),
        "due_times": Acts(["2040-02-29T02:00:00Z"], given={"count": None}),
        "undo": Acts(True),
    },
)
PAST = {"start_time": "2010-01-01T00:00:00Z", "end_time": "2017-01-01T00:00:00Z"}
BACKFILL = "SchedulerTests/BackfillTests.swift:"
TIMES = "SimulatorTests/OwedTimeTests.swift:"
SPACING = Tested(BACKFILL + "rateSpacesTheExecutionsAndADeletedScheduleEndsIt")
method(
    "BackfillSchedule",
    lambda w: named(w) | {"range": dict(PAST), "validate_only": True},
    {
        "schedule": Acts(),
        "range.start_time": Acts(),
        "range.end_time": Acts(),
        **values(
            "overlap",
            Tested(BACKFILL + "liveExecutionHoldsBackTheNextOrHasItSkipped"),
            "ALLOW SKIP BUFFER_ALL",
        ),
        **values("overlap", Guards(), "BUFFER_ONE CANCEL_OTHER TERMINATE_OTHER"),
        "skip": Tested("InteropTests/console/test_calendars.py:test_excluded_times_are_made_up"),
        "stop_on_failure": Tested(
            "StateMachineTests/BackfillReportTests.swift:firstFailureStopsTheBackfillOnRequest"
        ),
        "again": Tested(TIMES + "aBackfillRunsWhatIsNotDone"),
        "owed_only": Tested(TIMES + "theTimesOfAPauseAreOwedUntilTheyAreRun"),
        "rate.permits": SPACING,
        "rate.period": SPACING,
        **EVEN_RATE,
        "validate_only": Acts(given={"overlap": "ALLOW"}),
    },
)
method(
    "Forecast",
    lambda w: w.outlook,
    {
        "page_size": Acts(1),
        "page_token": Acts(
            lambda w: w.api("Forecast", **w.outlook, page_size=1)["next_page_token"]
        ),
        "filter": Acts("job = other"),
        "range.start_time": Acts(in_days(101)),
        "range.end_time": Acts(in_days(101)),
    },
    reads=True,
)
method(
    "ListSkips",
    skipped,
    pages("ListSkips", "reason = MISSED", schedule=lambda w: w.schedule) | {"schedule": Acts()},
    reads=True,
)
LISTED = Tested("ServicesTests/ScheduledTimeListTests.swift:requestSelectsAndPagesTheRows")
method(
    "ListScheduledTimes",
    skipped,
    dict.fromkeys("page_size page_token range.start_time range.end_time owed_only".split(), LISTED)
    | values("states", LISTED, "OPEN DONE FAILED MISSED SKIPPED DISMISSED")
    | {"schedule": Acts(), "month": Acts("2027-03")},
    reads=True,
)
DISMISSED = Tested(TIMES + "aDismissalCoversOnlyItsRange")
method(
    "DismissScheduledTimes",
    lambda w: named(w) | {"range": dict(PAST)},
    dict.fromkeys(["schedule", "range.start_time", "range.end_time", "validate_only"], DISMISSED),
)


def is_aside(path, kind):
    """Whether a field of a definition says nothing about its due times."""
    aside = """name job enabled overlap catch_up payload content_type description labels jitter
        buffer_limit catch_up_window catch_up_limit lateness pause_on_failure queue priority"""
    return not kind and path.removeprefix("definition.").partition("=")[0] in aside.split()


method(
    "PreviewSchedule",
    lambda w: {"definition": {"cron": YEARLY}},
    {
        path: Repeats(...)
        for path, _, kind in leaves(METHODS["PreviewSchedule"])
        if is_aside(path, kind)
    }
    | under("definition", TIMING)
    | {
        "schedule": Acts(lambda w: w.schedule, given={"definition": None}),
        "after_time": Acts(FAR),
        "count": Acts(1),
        "definition.max_runs": Acts(1),
        "definition.spread": Acts("60s"),
        **windows("definition.exclusions", note=Acts),
    },
    reads=True,
)

SUMMARIES = "StateMachineTests/JobSummaryTests.swift:"
SELECTING = "page_size skip filter order_by module words only"
for name, tests in {
    "SummarizeJobs": dict.fromkeys(SELECTING.split(), "requestSelectsAndSorts")
    | {"compare_durations": "jobThatHasBecomeMuchSlowerHasAFormerDuration"},
    "ListJobDays": dict.fromkeys(["job", "module"], "daysAreARingThatGoesWithItsJob"),
}.items():
    cases = {path: Tested(SUMMARIES + test) for path, test in tests.items()}
    method(name, lambda w: {}, cases, reads=True)

"""The cases of retries, timeouts and logs in the requests of jobs and executions."""

from .cases import Acts, Tested, under


def shown_by(test, paths):
    return dict.fromkeys(paths.split(), Tested(f"StateMachineTests/AttemptRuleTests.swift:{test}"))


def told(w, _):
    return w.api("KeepAlive", session=w.session)["cancels"]


RETRY = {
    **shown_by(
        "waitsGrowByTheirFactorUpToTheLongest",
        "retries backoff=EXPONENTIAL delay max_delay multiplier_permille",
    ),
    **shown_by("jitterMovesAFixedWait", "backoff=FIXED jitter_percent"),
    **shown_by("onlyAFailureWithAFinalExitCodeIsNotRetried", "final_exit_codes"),
    **shown_by("lostAttemptsHaveTheirOwnLimit", "lost_limit on_lost=REPEAT on_lost=FAIL"),
}
TIMEOUTS = {
    **shown_by("leaseHasTheTimeoutsAndTheLastError", "attempt progress kill_grace without_contact"),
    **shown_by("waitingExecutionEndsAtItsLimit", "total start_within"),
    **shown_by("lateExecutionIsReportedOnceAndGoesOn", "finish_within"),
    "max_overrun": Tested("StateMachineTests/OverrunTests.swift:waitEndsAtItsBound"),
}
SHARED = under("retry", RETRY) | under("timeouts", TIMEOUTS)
JOB_ATTEMPTS = SHARED | shown_by(
    "logBeyondItsJobsLimitIsDroppedOrFails",
    "logs.limit_bytes logs.overflow=TRUNCATE logs.overflow=FAIL",
)
EXECUTION_ATTEMPTS = {
    **SHARED,
    "retry.retries": Acts(7),
    **shown_by("lateExecutionIsReportedOnceAndGoesOn", "finish_by_time"),
}
GRACE = Acts("77s", {"reason": lambda w: w.lease and "why"}, told)

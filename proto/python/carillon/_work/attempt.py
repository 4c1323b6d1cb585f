from __future__ import annotations

import math
import threading
from collections.abc import Callable
from typing import Any

from .. import api
from .._errors import Error
from .._masking import Masker
from .._values import seconds, sendable
from .log import Log

_MAX_ERROR_BYTES = 4000
_creating = threading.RLock()


class Attempt:
    """The state of one lease, shared between the session and the handler's thread."""

    # The handler sets these.
    masker: Masker
    #: Runs a coroutine on the worker's event loop, and returns its result.
    wait: Callable[[Any], Any]
    log: Log | None = None
    progress: tuple[int, str] | None = None
    #: Counts log writes and progress reports, to detect a stalled handler.
    activity = 0
    cancel_task: Callable[[], object] | None = None
    has_started = False
    #: Whether the handler has read its signal.
    can_notice_stop = False
    #: Whether a hook, which may be a transaction, sees an exception if the handler is interrupted.
    may_roll_back = False

    # The session sets these.
    #: Set when the handler is asked to stop. See `overriding_stop`.
    stop: api.WorkRequest | None = None
    abandon_time = math.inf
    #: When the overrun of a timed-out handler begins, unless the handler has ended.
    overrun_time = math.inf
    #: Set once the cluster is to withdraw its timeout. See "Overruns" in the worker protocol.
    stop_error = ""
    has_sent_stop_error = False
    end: api.WorkRequest | None = None
    #: The message that awaits a response. There is at most one, so logs and the result arrive in order.
    change: api.WorkRequest | None = None
    #: A change that has to be sent again, but lets the `stop_error` go first.
    postponed: api.WorkRequest | None = None
    retry_time = math.inf
    #: Why the cluster has no capacity for `change`, such as a full queue.
    rejection: Error | None = None
    #: The report for a cancellation that arrived after the handler had returned.
    late_stop: api.WorkRequest | None = None
    sent_progress: tuple[int, str] | None = None
    seen_activity = 0
    _signal: threading.Event | None = None

    def __init__(self, lease: api.Lease, session: str, now: float) -> None:
        self.lease, self.session, self.token = lease, session, lease.token
        self.start = self.activity_time = now

    @property
    def signal(self) -> threading.Event:
        """Tells the handler to stop. It is created on first use, because most attempts never need it."""
        if self._signal is None:
            with _creating:
                self._signal = self._signal or threading.Event()
        return self._signal

    @property
    def grace(self) -> float:
        return seconds(self.lease.kill_grace)

    @property
    def max_overrun(self) -> float:
        return seconds(self.lease.max_overrun)

    @property
    def may_overrun(self) -> bool:
        """Whether the attempt has timed out, and the cluster is willing to wait for its handler."""
        is_timeout = self.stop is not None and self.stop.fail.outcome == api.Attempt.TIMEOUT
        return is_timeout and self.max_overrun > 0

    def overriding_stop(self, has_completed: bool) -> api.WorkRequest | None:
        """Returns the report that replaces the handler's own, if the handler was asked to stop.

        A handler that could not notice a timeout or an interruption has done all its work, which must not
        be repeated.
        """
        stop = self.stop
        if stop is None or self.end is not None:
            return stop
        if self.can_notice_stop or self.cancel_task:
            return stop
        is_interrupted = stop.fail.outcome == api.Attempt.INTERRUPTED and not self.may_roll_back
        return None if self.may_overrun or (has_completed and is_interrupted) else stop

    def interrupt(self, stop: api.WorkRequest, grace_end: float) -> None:
        """Asks the handler to stop. The first cause is reported, unless a later one ends an overrun."""
        outcome = stop.fail.outcome
        if self.stop is None and self.end is None:
            self.stop = stop
            self.signal.set()
            if not self.has_started and outcome == api.Attempt.INTERRUPTED:
                stop.fail.reason = "NOT_STARTED"
            if cancel_task := self.cancel_task:
                cancel_task()
        elif self.end is not None:
            # The `stop_error` withdraws a timeout, so a later notification of it is out of date.
            if not (self.stop_error and outcome == api.Attempt.TIMEOUT):
                self.late_stop = stop
        elif self.may_overrun and outcome in (api.Attempt.CANCELLED, api.Attempt.LOST):
            self.stop = stop
        if outcome == api.Attempt.TIMEOUT and (self.may_overrun or self.overrun_time < math.inf):
            self.overrun_time = min(self.overrun_time, grace_end)
        else:
            self.abandon_time = min(self.abandon_time, grace_end)

    def timeout_report(self) -> api.WorkRequest:
        timeout = seconds(self.lease.timeout)
        return self.failure("TIMEOUT", f"timed out after {timeout:g} s" if timeout else "timed out")

    def exceeded_limit(self, now: float) -> api.WorkRequest | None:
        """Returns the report for a limit of the job that the attempt has exceeded."""
        if self.activity != self.seen_activity or (self.log and self.log.backlog):
            self.seen_activity, self.activity_time = self.activity, now
        timeout, patience = seconds(self.lease.timeout), seconds(self.lease.progress_timeout)
        if timeout and now >= self.start + timeout:
            return self.timeout_report()
        if patience and now >= self.activity_time + patience:
            error = f"no output or progress for {patience:g} s"
            return self.failure("TIMEOUT", error, "NO_PROGRESS")
        return self.log_failure()

    def begin_overrun(self, now: float) -> bool:
        """Returns True once, if the handler has outlasted the grace period of its timeout."""
        if now < self.overrun_time or now >= self.abandon_time or self.stop_error:
            return False
        if self.stop is None or not self.may_overrun:
            return False
        self.stop_error = f"{self.stop.fail.error}, but the handler is still running"
        self.abandon_time = min(self.abandon_time, now + self.max_overrun)
        return True

    def _is_near_deadline(self, now: float, max_margin: float = 5) -> bool:
        """Whether a report that is sent now may arrive after the cluster's deadline."""
        timeout = seconds(self.lease.timeout) or math.inf
        return now >= self.start + timeout - min(timeout / 5, max_margin)

    def owes_stop_error(self, now: float) -> bool:
        """Whether a `stop_error` must be the next change, because a timeout would override the outcome."""
        if self.has_sent_stop_error or not self.lease.HasField("max_overrun"):
            return False
        if self.end is None or self.end is self.stop:
            return self.end is None and bool(self.stop_error)
        # The cluster has already stopped the timeout of a completion that it has rejected.
        if not self.has_started or (self.change is self.end and self.rejection):
            return False
        is_timeout = self.may_overrun or (
            self.late_stop is not None and self.late_stop.fail.outcome == api.Attempt.TIMEOUT
        )
        return is_timeout or self._is_near_deadline(now, min(5, self.max_overrun))

    def next_change(self, now: float, may_report_progress: bool) -> api.WorkRequest | None:
        if self.owes_stop_error(now):
            self.has_sent_stop_error = True
            self.stop_error = (
                self.stop_error or "the handler has ended, and its report is on its way"
            )
            if self.late_stop is not None and self.late_stop.fail.outcome == api.Attempt.TIMEOUT:
                self.late_stop = None
            return self._progress_report(stop_error=self.stop_error)
        if (change := self.postponed) is not None:
            self.postponed = None
            return change
        progress = self.progress
        if may_report_progress and progress and progress != self.sent_progress:
            self.sent_progress = progress
            return self._progress_report(percent=progress[0], message=progress[1])
        if self.log and (chunk := self.log.take()):
            return api.WorkRequest(log=chunk)
        if self.log and self.end is not None:
            self.log.count(report_of(self.end))
        return self.end

    def _progress_report(self, **fields: Any) -> api.WorkRequest:
        report = api.ProgressReport(execution=self.lease.execution, token=self.token, **fields)
        return api.WorkRequest(progress=report)

    def may_wait(self, now: float, is_leaving: bool) -> bool:
        """Whether a rejected change can wait any longer without causing a finished handler to run again."""
        change = self.change
        if change is None or self.rejection is None or self.end is None or change.HasField("fail"):
            return True
        if self.late_stop is not None or is_leaving:
            return False
        if change is self.end:  # The cluster stops the timeout when it rejects the report.
            return True
        # A failure that arrives after the timeout counts as a timeout, which is retried.
        return not self._is_near_deadline(now)

    def write(self, text: str, stream: int, echo: Callable[[str], None] | None = None) -> None:
        if self.end is not None:
            return
        self.activity += 1
        with _creating:
            log = self.log = self.log or Log(self.lease, self.masker)
        log.write(text, stream, echo)

    def failure(self, outcome: str, error: str, reason: str = "", **retry: Any) -> api.WorkRequest:
        fail = api.Fail(
            execution=self.lease.execution,
            token=self.token,
            outcome=outcome,
            error=sendable(error, _MAX_ERROR_BYTES),
            reason=reason,
            **retry,
        )
        return api.WorkRequest(fail=fail)

    def log_failure(self) -> api.WorkRequest | None:
        if self.log and self.log.overflow and self.lease.logs.overflow == api.LogPolicy.FAIL:
            return self.failure("FAILED", "the job exceeded its output limit", "OUTPUT_LIMIT")
        return None

    def reduced(self, end: api.WorkRequest, refusal: Error) -> api.WorkRequest | None:
        """Returns a simpler report to send after `end` was permanently rejected, or None if there is none."""
        if end.HasField("complete"):
            if self.late_stop is not None and self.late_stop.fail.outcome == api.Attempt.CANCELLED:
                return self.late_stop
            # The handler has done its work, which a retry would repeat.
            return self.failure("FAILED", refusal.message, refusal.reason, final=True)
        if end.fail.HasField("hold"):
            error = f"{end.fail.error}; the hold was rejected, so only this execution is delayed: {refusal.message}"
            return self.failure("SNOOZED", error, "SNOOZED", snooze=end.fail.hold.span)
        if end.fail.reason == "REFUSED":
            return None
        error = f"{end.fail.error}; the cluster rejected the failure report: {refusal.message}"
        retry = {name: getattr(end.fail, name)} if (name := end.fail.WhichOneof("next")) else {}
        return self.failure(api.Attempt.Outcome.Name(end.fail.outcome), error, "REFUSED", **retry)


def report_of(end: api.WorkRequest) -> api.AttemptReport:
    return end.fail.report if end.HasField("fail") else end.complete.report

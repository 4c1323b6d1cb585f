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
    log: Log | None = None
    progress: tuple[int, str] | None = None
    #: Counts log writes and progress reports, to detect a stalled handler.
    activity = 0
    cancel_task: Callable[[], object] | None = None
    has_started = False
    #: Whether the handler has read its signal, or runs in a hook that may undo its work.
    can_notice_stop = False

    # The session sets these.
    #: Set when the handler is asked to stop. See `overriding_stop`.
    stop: api.WorkRequest | None = None
    abandon_time = math.inf
    end: api.WorkRequest | None = None
    #: The message that awaits a response. There is at most one, so logs and the result arrive in order.
    change: api.WorkRequest | None = None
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

    def overriding_stop(self, has_completed: bool) -> api.WorkRequest | None:
        """Returns the report that replaces the handler's own, if the handler was asked to stop.

        A handler that could not notice an interruption has done all its work, which must not be repeated.
        """
        stop = self.stop
        if stop is None or self.can_notice_stop or self.cancel_task or self.end is not None:
            return stop
        return None if has_completed and stop.fail.outcome == api.Attempt.INTERRUPTED else stop

    def write(self, text: str, stream: int) -> None:
        if self.end is not None:
            return
        self.activity += 1
        with _creating:
            log = self.log = self.log or Log(self.lease, self.masker)
        log.write(text, stream)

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

"""The worker's side of the `WorkerService.Work` protocol.

- Every heartbeat and `Hello` lists each lease up to `last_grant` whose final report is not yet acknowledged.
- A change (progress, a log chunk or a final report) is resent on each new stream until it gets a response.
- A lease expires one time-to-live after the last message that the cluster has confirmed was *sent*.
- An overdue heartbeat is repeated on another connection, because it may be waiting behind a large message.
- A rejected completion waits or becomes a final failure, so the rejection never runs the handler again.
- A `stop_error` makes the cluster wait for a timed-out handler, and precedes a report that may be late.
"""

from __future__ import annotations

import math
import sys
from collections import deque
from collections.abc import Callable

from grpc import StatusCode

from .. import api
from .._errors import Error, error_of_item
from .._values import seconds
from .attempt import Attempt, report_of
from .burst import Burst

#: By default, this many handlers may outlive their attempts. Each further one occupies a slot.
MAX_ABANDONED = 64
_MAX_UNANSWERED = 1024
#: Limits the size of a batch, because a heartbeat may have to wait behind one.
_MAX_BATCH_BYTES = 32 << 10
#: A report gets enough time to arrive at this rate, which is 64 kbit/s.
_MIN_BYTES_PER_SECOND = 8000
_DRAINING = "interrupted because the worker is draining"
_LEASE_IS_OVER = ("TOKEN_STALE", "LEASE_LOST", "SESSION_EXPIRED", "EXECUTION_TERMINAL")
_PASSING = (
    StatusCode.UNAVAILABLE,
    StatusCode.ABORTED,
    StatusCode.DEADLINE_EXCEEDED,
    StatusCode.RESOURCE_EXHAUSTED,
)
_ABOUT_A_MESSAGE = (
    StatusCode.INVALID_ARGUMENT,
    StatusCode.OUT_OF_RANGE,
    StatusCode.UNIMPLEMENTED,
    StatusCode.RESOURCE_EXHAUSTED,
)


class Session:
    def __init__(
        self,
        hello: api.Hello,
        start: Callable[[Attempt], None],
        warn: Callable[[str], None],
        max_abandoned: int = MAX_ABANDONED,
        burst: bool = False,
        max_attempts: int | None = None,
    ) -> None:
        self.is_open = False
        self.attempts: dict[int, Attempt] = {}
        self.running: set[Attempt] = set()
        self.stop_time: float | None = None
        self._hello, self._start, self._warn = hello, start, warn
        self._max_abandoned = max_abandoned
        self._burst = Burst() if burst else None
        self._remaining_attempts = max_attempts or sys.maxsize
        self._id = ""
        self._ttl = 10.0
        self._missed_welcomes = 0
        #: The number of streams in a row that were welcomed promptly, and then carried no further response.
        self._stuck_streams = 0
        #: The number of recent streams that stayed silent while another connection renewed the leases.
        self._slow_streams = 0
        #: When the last `KeepAlive` was sent, and when the last confirmed one was sent.
        self._keep_alive_time = self._kept_alive_time = -math.inf
        self._response_time = 0.0
        self._last_grant = self._sequence = self._beat_number = self._known_credit = 0
        self._hello_time = self._lease_end = self._beat_time = 0.0
        self._drain_time = math.inf
        self._beats: dict[int, float] = {}
        self._changes: dict[int, Attempt] = {}
        self._outbox: deque[api.WorkRequest] = deque()
        self._sent: set[int] = set()
        #: Changes up to this one are sent one at a time, to find the one that made the cluster close a stream.
        self._last_suspect = 0
        #: Attempts that occupy a slot, which they do until the handler has returned and the log is sent.
        self._busy: set[Attempt] = set()
        self.abandoned: set[Attempt] = set()

    # The stream

    def hello(self, now: float) -> api.WorkRequest:
        self._hello_time = now
        request = api.WorkRequest(hello=self._hello)
        request.hello.session, request.hello.last_grant = self._id, self._last_grant
        request.hello.held.extend(self._held())
        return request

    def goodbye(self) -> api.WorkRequest:
        return api.WorkRequest(last_grant=self._last_grant, goodbye={"reason": "drained"})

    def messages(self, now: float) -> list[api.WorkRequest]:
        """Returns the next messages for a writable stream. One credit message covers all freed slots."""
        requests, size = [], 0
        while self._outbox and size < _MAX_BATCH_BYTES:
            if self._last_suspect and any(one <= self._last_suspect for one in self._sent):
                break
            request = self._outbox.popleft()
            requests.append(request)
            size += request.ByteSize()
            if request.sequence:
                self._sent.add(request.sequence)
        free = self._free_slots()
        if free != self._known_credit:
            self._known_credit = free
            requests.append(api.WorkRequest(last_grant=self._last_grant, credit={"count": free}))
        if self._burst and free and not (self.attempts or self.running or self._outbox):
            self._sequence += 1
            if probe := self._burst.probe(self._id, self._sequence, now):
                requests.append(probe)
        if now >= self._beat_time:
            self._beat_number += 1
            self._beats[self._beat_number], self._beat_time = now, now + self._ttl / 3
            beat = api.WorkRequest.Beat(held=self._held())
            requests.append(
                api.WorkRequest(sequence=self._beat_number, last_grant=self._last_grant, beat=beat)
            )
        return requests

    def keep_alive(self, now: float) -> api.KeepAliveRequest | None:
        """Returns a renewal to send on another connection, once for each overdue heartbeat."""
        due = self._renewal_time()
        if not self.is_open or now < due + self._ttl / 20 or self._keep_alive_time >= due:
            return None
        self._keep_alive_time = now
        return api.KeepAliveRequest(
            session=self._id, last_grant=self._last_grant, held=self._held()
        )

    def kept_alive(self, response: api.KeepAliveResponse, now: float) -> None:
        """Handles the response to the last `keep_alive` of the current stream."""
        for cancel in response.cancels:
            self._cancel(cancel, now)
        self._kept_alive_time = self._keep_alive_time
        self._lease_end = max(self._lease_end, self._kept_alive_time + self._ttl)

    def _heartbeat_time(self) -> float:
        return min(self._beats.values(), default=self._beat_time)

    def _renewal_time(self) -> float:
        """When the oldest renewal that no connection has confirmed was due."""
        return max(self._heartbeat_time(), self._kept_alive_time + self._ttl / 3)

    def _is_stalled(self, now: float) -> bool:
        """Whether the stream has been silent for longer than a large message may take.

        grpcio does not reveal whether bytes are moving, so the time doubles if it was too short.
        """
        silence = now - max(self._heartbeat_time(), self._response_time)
        silence -= self._ttl * (3 << min(self._slow_streams, 3))
        if silence < 0:
            return False
        changes = [one.change for one in self._changes.values() if one.change is not None]
        return silence >= sum(one.ByteSize() for one in changes) / _MIN_BYTES_PER_SECOND

    def receive(self, response: api.WorkResponse, now: float, wall: float) -> None:
        kind = response.WhichOneof("message")
        is_late = kind == "welcome" and now > self._hello_time + self._ttl / 12
        if is_late or kind in ("beat", "results"):
            self._stuck_streams = 0
        self._response_time = now
        if kind == "beat" and now > max(self._hello_time, self._kept_alive_time) + self._ttl:
            self._slow_streams = 0
        if kind == "lease":
            self._lease(response.lease, now)
        elif kind == "results":
            for result in response.results.results:
                self._answered(
                    result.sequence,
                    error_of_item(result.error) if result.HasField("error") else None,
                    now,
                )
        elif kind == "beat":
            for number in [one for one in self._beats if one <= response.beat.confirmed_sequence]:
                self._lease_end = max(self._lease_end, self._beats.pop(number) + self._ttl)
            self._offer_capabilities(response.beat)
        elif kind == "cancel":
            self._cancel(response.cancel, now)
        elif kind == "welcome":
            self._welcome(response.welcome, now)
        elif kind == "drain" and response.drain.HasField("deadline_time"):
            self._drain_time = now + seconds(response.drain.deadline_time) - wall

    def closed(self, error: Error, now: float) -> float:
        """Returns the minimum number of seconds before the next stream."""
        is_stuck = self.is_open and self.is_silent(now)
        self._stuck_streams += is_stuck
        self._slow_streams += is_stuck and self._is_stalled(now)
        if not self.is_open and self.is_silent(now):
            self._missed_welcomes += 1
        self.is_open = False
        # ABORTED means that a stream that we had abandoned arrived late. The session is still valid.
        if error.reason == "SESSION_EXPIRED" and error.code != StatusCode.ABORTED:
            self.forget(now)
        elif (
            error.code == StatusCode.PERMISSION_DENIED
            and not self.running
            and now >= self._lease_end
        ):
            # A new token may belong to another principal, who cannot continue this session.
            self.forget(now)
        elif error.code in _ABOUT_A_MESSAGE and error.reason != "RATE_LIMITED":
            if len(self._sent) == 1:
                self._answered(
                    self._sent.pop(), Error(StatusCode.INVALID_ARGUMENT, error.message), now
                )
            elif self._sent:
                self._last_suspect = self._sequence
        self._sent.clear()
        if not is_stuck or self._stuck_streams < 3:
            return error.retry_after or 0
        # Each `Hello` renews the session, so this worker would keep leases that it can never finish.
        self._warn(
            f"the cluster accepted {self._stuck_streams} streams in a row but confirmed no heartbeat on them, "
            f"so this worker stays away for {self._ttl * 6:g} s to let other workers take over: "
            "check 'clusterctl status' and the network between this host and the nodes"
        )
        return self._ttl * 6

    def is_silent(self, now: float) -> bool:
        """Whether to abandon the stream now, while there is still time to renew leases on another node."""
        if not self.is_open:
            # Resuming a session is urgent and needs no commit. A new session needs one, and would be left
            # behind if we gave up too early. The time doubles, so that a slow cluster is given enough.
            return now >= self._hello_time + (
                (2 if self._id else 8) << min(self._missed_welcomes, 2)
            )
        return now >= self._renewal_time() + self._ttl / 3 or self._is_stalled(now)

    def forget(self, now: float) -> None:
        for attempt in list(self.attempts.values()):
            self._void(attempt, now)
        self._id, self._last_grant = "", 0

    def _welcome(self, welcome: api.Welcome, now: float) -> None:
        if welcome.session != self._id:
            self.forget(now)
            for warning in welcome.warnings:
                self._warn(warning)
        self._id, self._ttl = welcome.session, seconds(welcome.ttl)
        self._lease_end = self._hello_time + self._ttl
        self._beats, self._beat_time, self._known_credit = {}, now, 0
        self._keep_alive_time = self._kept_alive_time = -math.inf
        if not welcome.draining:
            self._drain_time = math.inf
        still_held = {lease.token for lease in welcome.still_held}
        self._outbox.clear()
        if self._burst:
            self._burst.restart()
        for attempt in list(self.attempts.values()):
            if attempt.token not in still_held:
                self._void(attempt, now)
            else:
                self._resend(attempt, now)
        self.is_open, self._missed_welcomes = True, 0
        self._offer_capabilities(welcome)

    def _offer_capabilities(self, answer: api.Welcome | api.WorkResponse.Beat) -> None:
        """Capabilities are not sent in `Hello`, because a cluster accepts them only once it is upgraded."""
        if answer.HasField("capabilities") and not answer.capabilities.features:
            self._outbox.append(api.WorkRequest(capabilities={"features": ["secrets", "masking"]}))

    def _held(self) -> list[api.HeldLease]:
        return [
            api.HeldLease(execution=one.lease.execution, token=one.token, ended=one.end is not None)
            for one in self.attempts.values()
        ]

    def _free_slots(self) -> int:
        if self.stop_time is not None or len(self._changes) >= _MAX_UNANSWERED:
            return 0
        used = len(self._busy) + max(0, len(self.abandoned) - self._max_abandoned)
        return max(0, min(self._hello.capacity - used, self._remaining_attempts))

    # Attempts

    def finished(self, attempt: Attempt, end: api.WorkRequest, now: float) -> None:
        """Records that the handler has returned."""
        self.abandoned.discard(attempt)
        if attempt.end is None:
            self._conclude(attempt, attempt.overriding_stop(end.HasField("complete")) or end, now)

    def stop(self, time: float, now: float) -> None:
        """Stops accepting leases, and interrupts any attempts that are still running at `time`."""
        self.stop_time = time if self.stop_time is None else min(time, self.stop_time)
        # Leases that are already in flight arrive before the response to this heartbeat, and are returned.
        self._beat_time = min(self._beat_time, now)

    def is_idle(self, now: float) -> bool:
        return not self.attempts and not (self.is_open and (self._beats or now >= self._beat_time))

    def tick(self, now: float) -> None:
        for attempt in list(self.running):
            self._check_time(attempt, now)
        if now >= self._drain_time:
            self._drain_time = math.inf
        for attempt in list(self.attempts.values()):
            if attempt.change is None:
                self._advance(attempt, now)
            elif attempt.retry_time < math.inf:
                is_leaving = self.stop_time is not None and now >= self.stop_time
                if not attempt.may_wait(now, is_leaving):
                    self._settle(attempt, attempt.change, attempt.rejection, now)
                elif now >= attempt.retry_time or attempt.owes_stop_error(now):
                    self._resend(attempt, now)
        # The last attempts get their full time, so the drain begins only when they have ended.
        is_used_up = not (self._remaining_attempts or self.attempts or self.running)
        if self.stop_time is None and (is_used_up or (self._burst and self._burst.is_over)):
            self.stop(now, now)

    def _lease(self, lease: api.Lease, now: float) -> None:
        if lease.grant <= self._last_grant or lease.token in self.attempts:
            return
        self._last_grant, self._known_credit = lease.grant, max(0, self._known_credit - 1)
        attempt = self.attempts[lease.token] = Attempt(lease, self._id, now)
        if self._burst:
            self._burst.restart()
        is_draining = self.stop_time is not None or not self._remaining_attempts
        if is_draining or now >= self._lease_end:
            expired = "the worker's lease expired before the attempt could start"
            why = _DRAINING if is_draining else expired
            return self._conclude(attempt, attempt.failure("INTERRUPTED", why, "NOT_STARTED"), now)
        self._remaining_attempts -= 1
        self.running.add(attempt)
        self._busy.add(attempt)
        try:
            self._start(attempt)
        except RuntimeError as error:  # The host has no more threads.
            self._conclude(attempt, attempt.failure("FAILED", str(error), "NOT_STARTED"), now)

    def _check_time(self, attempt: Attempt, now: float) -> None:
        lease, stop = attempt.lease, None
        # A timed-out handler is awaited through an outage, because its lease may turn out to be valid.
        if attempt.overrun_time == math.inf:
            stop = attempt.exceeded_limit(now)
            if now >= self._lease_end + seconds(lease.without_contact):
                why = "interrupted because the worker could not renew its lease in time"
                stop = attempt.failure("INTERRUPTED", why, "LEASE_LOST")
        if stop is not None:
            attempt.interrupt(stop, now + attempt.grace)
        if now >= self._drain_time or (self.stop_time is not None and now >= self.stop_time):
            stop = attempt.failure("INTERRUPTED", _DRAINING, "DRAIN")
            attempt.interrupt(stop, now + attempt.grace)
        if attempt.begin_overrun(now):
            self._warn(
                f"execution {lease.execution} ({lease.job}): {attempt.stop_error}; "
                f"waiting up to {attempt.max_overrun:g} s for it to end"
            )
        if attempt.stop is not None and now >= attempt.abandon_time:
            self.abandoned.add(attempt)
            self._warn(
                f"the handler of execution {lease.execution} ({lease.job}) ignored context.signal and is "
                f"still running, although its attempt has ended: {attempt.stop.fail.error}"
            )
            self._conclude(attempt, attempt.stop, now)

    def _cancel(self, cancel: api.WorkResponse.Cancel, now: float) -> None:
        attempt = self.attempts.get(cancel.token)
        if attempt is None:
            return
        if cancel.void:
            return self._void(attempt, now)
        if cancel.reason == "timeout":
            stop = attempt.timeout_report()
        else:
            stop = attempt.failure("CANCELLED", cancel.reason, "CANCELLED")
        grace = seconds(cancel.grace) if cancel.HasField("grace") else attempt.grace
        attempt.interrupt(stop, now + grace)

    def _void(self, attempt: Attempt, now: float) -> None:
        """Drops an attempt whose lease this worker has lost, without reporting anything."""
        del self.attempts[attempt.token]
        if attempt.change is not None:
            del self._changes[attempt.change.sequence]
        if attempt.log:
            attempt.log.close()
        if attempt.end is None:
            self._warn(
                f"lost the lease of execution {attempt.lease.execution}; asking its handler to stop"
            )
            attempt.interrupt(attempt.failure("LOST", "the lease was lost"), now + attempt.grace)
        else:
            self._busy.discard(attempt)

    def _conclude(self, attempt: Attempt, end: api.WorkRequest, now: float) -> None:
        attempt.end = end
        self.running.discard(attempt)
        if attempt.log:
            attempt.log.close()
        if attempt.token in self.attempts:
            duration = report_of(end).duration
            duration.seconds, duration.nanos = divmod(
                int((now - attempt.start) * 1e6) * 1000, 10**9
            )
            self._advance(attempt, now)
        else:
            self._busy.discard(attempt)

    # Changes

    def _advance(self, attempt: Attempt, now: float, may_report_progress: bool = True) -> None:
        change = attempt.next_change(now, may_report_progress) if attempt.change is None else None
        if change is None:
            return
        if change is attempt.end:
            self._busy.discard(attempt)
        self._sequence += 1
        change.sequence, attempt.change = self._sequence, change
        self._changes[self._sequence] = attempt
        self._outbox.append(change)

    def _resend(self, attempt: Attempt, now: float) -> None:
        attempt.retry_time = math.inf
        if attempt.change is not None and attempt.owes_stop_error(now):
            del self._changes[attempt.change.sequence]
            attempt.postponed, attempt.change, attempt.rejection = attempt.change, None, None
            self._advance(attempt, now)
        elif attempt.change is not None:
            self._outbox.append(attempt.change)

    def _answered(self, sequence: int, error: Error | None, now: float) -> None:
        self._sent.discard(sequence)
        if self._burst and sequence == self._burst.sequence:
            pause = (error.retry_after or 0.2) if error and error.code in _PASSING else 0
            self._burst.answered(pause, now)
        attempt = self._changes.get(sequence)
        if attempt is None or attempt.change is None:
            return
        change, is_log = attempt.change, attempt.change.HasField("log")
        if error:
            # The reason may refer to a follow-up. If it does not, the failure report is rejected too.
            if error.reason in _LEASE_IS_OVER and not change.complete.enqueues:
                return self._void(attempt, now)
            # A cluster with full disks accepts final reports but not logs, so log chunks are not retried.
            if error.code in _PASSING and error.reason != (
                "DISK_FULL" if is_log else "RESULT_TOO_LARGE"
            ):
                attempt.retry_time = now + (error.retry_after or 0.2)
                is_full = error.code == StatusCode.RESOURCE_EXHAUSTED
                if is_full and change.complete.enqueues and attempt.rejection is None:
                    self._warn(
                        f"the report of execution {attempt.lease.execution} has to wait: {error}"
                    )
                # After any other error, the change may have taken effect.
                attempt.rejection = error if is_full else None
                return
        self._settle(attempt, change, error, now)

    def _settle(
        self, attempt: Attempt, change: api.WorkRequest, error: Error | None, now: float
    ) -> None:
        """Continues after a change was accepted, or after it was given up because of `error`."""
        del self._changes[change.sequence]
        attempt.change, attempt.rejection, attempt.retry_time = None, None, math.inf
        is_log = change.HasField("log")
        if change is attempt.end:
            reduced = attempt.reduced(change, error) if error else None
            if reduced is None:
                del self.attempts[attempt.token]
                return
            report_of(reduced).CopyFrom(report_of(change))
            attempt.end = reduced
        elif attempt.log and is_log:
            attempt.log.answered(change.log, error is None)
        # Progress reports and log chunks alternate. A partly filled chunk waits for the next tick.
        if attempt.end is not None or not is_log or (attempt.log and attempt.log.backlog > 1):
            self._advance(attempt, now, may_report_progress=is_log or attempt.end is not None)

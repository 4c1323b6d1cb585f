"""Provides a session with its clock, stream and threads. They all access the session under one lock."""

from __future__ import annotations

import contextlib
import logging
import math
import queue
import random
import re
import sys
import threading
import time
from collections import deque
from collections.abc import Callable

import grpc

from .. import api
from .._calls import QUIET_OUTAGE, run, trusted_channel
from .._connection import ClosedCall
from .._errors import Error, Unavailable, error_of_call
from .._nodes import Nodes, logger
from .attempt import Attempt
from .keep_alive import KeepAlive
from .session import Session
from .streams import DirectStream, PublicStream, Stream, Unsupported
from .threads import Threads

_TICK = 0.05
_GOODBYE_SECONDS = 2
_FAILURES = api.Attempt.FAILED, api.Attempt.TIMEOUT
_MAX_NOTES = 1000
_REFUSALS = (
    grpc.StatusCode.UNAUTHENTICATED,
    grpc.StatusCode.PERMISSION_DENIED,
    grpc.StatusCode.INVALID_ARGUMENT,
    grpc.StatusCode.OUT_OF_RANGE,
    grpc.StatusCode.UNIMPLEMENTED,
)


def _now() -> float:
    # Leases also run out while the host is suspended.
    if sys.platform == "linux":
        return time.clock_gettime(time.CLOCK_BOOTTIME)
    return time.monotonic()


class Loop:
    def __init__(
        self,
        nodes: Nodes,
        hello: api.Hello,
        perform: Callable[[Attempt], api.WorkRequest],
        stops: queue.SimpleQueue[float],
        threads: Threads,
        max_abandoned: int,
        burst: bool = False,
        max_attempts: int | None = None,
    ) -> None:
        self._nodes, self._name, self._perform, self._stops = nodes, hello.name, perform, stops
        self._session = Session(hello, self._start, self._note, max_abandoned, burst, max_attempts)
        self._threads = threads
        self._lock = threading.Lock()
        self._finished: deque[tuple[Attempt, api.WorkRequest]] = deque()
        self._reporting = threading.Lock()
        self._stream: Stream | None = None
        self._keep_alive = KeepAlive(nodes)
        self._address = ""
        self._stream_type: type[Stream] = DirectStream
        self._is_leaving = self._has_left = self._has_connected = False
        self._ended = threading.Event()
        self._failure: BaseException | None = None
        self._failing_since = math.inf
        self._said: set[str] = set()
        self._pause = 0.02
        self._notes: queue.SimpleQueue[tuple[int, str] | None] = queue.SimpleQueue()

    @property
    def has_abandoned_handlers(self) -> bool:
        return bool(self._session.abandoned)

    def run(self) -> None:
        """Runs the worker. The calling thread only logs, so blocked logging cannot delay heartbeats."""
        threads = [self._spawn(self._connect), self._spawn(self._keep_time)]
        try:
            # With a timeout, since a signal that another thread receives does not wake this one.
            while not (self._ended.is_set() and self._notes.empty()):
                with contextlib.suppress(queue.Empty):
                    if note := self._notes.get(timeout=0.2):
                        logger.log(note[0], "%s", note[1])
        finally:
            with self._lock:
                self._end()
                self._session.forget(_now())
                if self._stream:
                    self._stream.cancel()
            for thread in threads:
                thread.join()
            self._nodes.stop_watching()
        if self._failure:
            raise self._failure

    def _spawn(self, work: Callable[[], None]) -> threading.Thread:
        def guarded() -> None:
            try:
                work()
            except BaseException as error:
                self._failure = error
                self._end()

        thread = threading.Thread(target=guarded, name=f"carillon{work.__name__}", daemon=True)
        thread.start()
        return thread

    def _end(self) -> None:
        self._ended.set()
        self._notes.put(None)

    def _note(self, text: str, level: int = logging.WARNING) -> None:
        if self._notes.qsize() < _MAX_NOTES:
            self._notes.put((level, text))

    def _keep_time(self) -> None:
        session, last_work = self._session, _now()
        while not self._is_leaving and not self._ended.wait(_TICK):
            with self._lock:
                now = _now()
                while not self._stops.empty():
                    session.stop(now + self._stops.get(), now)
                    level = logging.WARNING if session.running else logging.INFO
                    self._note(
                        f"the worker is stopping; attempts still running: {len(session.running)}",
                        level,
                    )
                if response := self._keep_alive.take_response():
                    session.kept_alive(response, now)
                if self._stream and (request := session.keep_alive(now)):
                    self._keep_alive.send(self._address, request)
                session.tick(now)
                if self._stream and (
                    session.is_silent(now) or self._nodes.members.should_leave(self._address)
                ):
                    self._stream.cancel()
                if session.running:
                    last_work = now
                elif session.stop_time is not None:
                    is_late = now >= max(session.stop_time, last_work) + _GOODBYE_SECONDS
                    self._is_leaving = is_late or session.is_idle(now)
                    if is_late and session.attempts:
                        self._note(
                            f"the cluster has not confirmed the results of {len(session.attempts)} attempts"
                        )
                self._wake()
        self._ended.wait(_GOODBYE_SECONDS if session.is_open else 0)
        self._end()

    # The stream

    def _connect(self) -> None:
        while True:
            address = self._address = self._nodes.preferred
            error = self._read(address)
            with self._lock:
                self._stream = None
                self._keep_alive.close()
                if self._is_leaving or self._ended.is_set():
                    return self._end()
                if error.code in _REFUSALS and not self._has_connected:
                    raise error
                wait = self._session.closed(error, _now())
            self._nodes.avoid(address, error)
            self._say_outage(error)
            self._ended.wait(max(wait, self._pause * random.uniform(0.5, 1)))
            self._pause = min(self._pause * 1.6, 1)

    def _read(self, address: str) -> Error:
        def receive(data: bytes) -> None:
            response = api.WorkResponse.FromString(data)
            with self._lock:
                if not self._is_leaving and not self._ended.is_set():
                    self._session.receive(response, _now(), time.time())
                    stream.wake()
            if response.HasField("beat"):
                self._say_contact(address)

        try:
            channel = run(trusted_channel(self._nodes, address))
        except Unavailable as unproved:
            return unproved
        metadata = self._nodes.metadata(channel)
        with self._lock:
            hello = self._session.hello(_now()).SerializeToString()
            stream = self._stream = self._stream_type(
                channel, metadata, hello, self._messages, self._lock
            )
            if self._ended.is_set():
                stream.cancel()
        try:
            error = stream.read(receive)
            if not stream.is_cancelled:
                return error
        except ValueError as refusal:
            return error_of_call(ClosedCall(refusal))
        except Unsupported as reason:
            self._note(
                f"falling back to grpcio's slower public streaming API: {reason}", logging.INFO
            )
            self._stream_type = PublicStream
        return Error(grpc.StatusCode.UNAVAILABLE, f"no response from {address}")

    def _messages(self) -> list[bytes]:
        if self._has_left or not self._session.is_open:
            return []
        requests = self._session.messages(_now())
        if self._is_leaving:
            # The cluster ends the stream when it has closed the session.
            self._has_left = True
            requests.append(self._session.goodbye())
        return [request.SerializeToString() for request in requests]

    def _wake(self) -> None:
        if self._stream:
            self._stream.wake()

    def _say_outage(self, error: Error) -> None:
        """Logs each reason for an outage once. Ignores digits, which often differ between nodes."""
        self._failing_since = min(self._failing_since, _now())
        reason = re.sub(r"\d", "", str(error))
        if (
            _now() >= self._failing_since + QUIET_OUTAGE
            and reason not in self._said
            and len(self._said) < 64
        ):
            self._said.add(reason)
            self._note(f"waiting for the cluster at {','.join(self._nodes.addresses)}: {error}")

    def _say_contact(self, address: str) -> None:
        if self._said or not self._has_connected:
            self._note(
                f"worker {self._name} is connected to {address}",
                logging.WARNING if self._said else logging.INFO,
            )
        self._said.clear()
        self._has_connected, self._failing_since, self._pause = True, math.inf, 0.02

    # Handlers

    def _start(self, attempt: Attempt) -> None:
        self._threads.start(lambda: self._handle(attempt))

    def _handle(self, attempt: Attempt) -> tuple[bool, Callable[[], None]]:
        try:
            end = self._perform(attempt)
        except BaseException as error:
            self._failure = error
            return True, self._end
        report = attempt.overriding_stop(end.HasField("complete")) or end
        has_failed = report.HasField("fail") and report.fail.outcome in _FAILURES
        return has_failed, lambda: self._report(attempt, end)

    def _report(self, attempt: Attempt, end: api.WorkRequest) -> None:
        """One thread reports for all others, which start their next attempts instead of waiting."""
        self._finished.append((attempt, end))
        try:
            # The check is repeated for an attempt that has finished just before the release.
            while self._finished and self._reporting.acquire(blocking=False):
                with self._lock:
                    while self._finished:
                        self._session.finished(*self._finished.popleft(), _now())
                    self._wake()
                self._reporting.release()
        except BaseException as error:
            self._failure = error
            self._end()

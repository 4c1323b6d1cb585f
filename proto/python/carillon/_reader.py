"""Fetches the deliveries for one loop, extends them while the loop is busy, and hands back the rest."""

from __future__ import annotations

import atexit
import contextlib
import math
import queue
import threading
import time
import weakref
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent import futures
from typing import Any

from . import _deliveries as deliveries
from . import api
from ._calls import Send, retried, run
from ._connection import ClosedCall
from ._errors import Error
from ._nodes import Nodes, logger
from ._values import Delivery, Seconds, duration, seconds, to_seconds

#: A reader that stops lets its poll finish, because cancelling it could lose a response with deliveries.
_POLL_SECONDS = 1
#: How long an extension is retried. The second try has enough time for a cluster with slow disks.
_EXTEND_SECONDS = 7
#: How long a release is retried.
_RETRY_SECONDS = 3
#: By default, one delivery is extended for this many seconds, so that a loop that hangs loses it.
MAX_TIME = 3600
_readers: weakref.WeakSet[Reader] = weakref.WeakSet()


class Reader:
    """All calls are made on the reader's own thread, so they continue while the program's loop blocks."""

    def __init__(
        self,
        nodes: Nodes,
        consumer: str,
        prefetch: int,
        max_time: Seconds,
        idle_timeout: Seconds | None = None,
        outage_seconds: float = math.inf,
        should_stop: Callable[[], bool] = bool,
    ) -> None:
        self._nodes, self._consumer, self._prefetch = nodes, consumer, prefetch
        self._max_seconds = to_seconds(max_time, "max_time")
        self._idle_seconds = (
            math.inf if idle_timeout is None else to_seconds(idle_timeout, "idle_timeout")
        )
        self._outage_seconds, self._should_stop = outage_seconds, should_stop
        # A signal handler may use a SimpleQueue. None only wakes the thread.
        self._requests: queue.SimpleQueue[futures.Future[Delivery | None] | None]
        self._requests = queue.SimpleQueue()
        self._is_stopped = self._is_closed = False
        self._has_released = threading.Event()
        self._poll: Any = None
        #: The last delivery that has reached the program.
        self.seen: Delivery | None = None
        # Only the thread uses these.
        self._waiting: deque[Delivery] = deque()
        self._current: Delivery | None = None
        self._interval = self._extend_time = self._give_up_time = math.inf
        self._thread = threading.Thread(target=self._run, name="carillon_reader", daemon=True)
        nodes.retain(self)
        _readers.add(self)
        self._thread.start()

    def __iter__(self) -> Iterator[Delivery]:
        try:
            while True:
                request = self.request()
                # With a timeout, since a signal that another thread receives does not wake this one.
                while not futures.wait([request], 0.2).done:
                    if self._is_closed:
                        return
                self.seen = request.result()
                if self.seen is None:
                    return
                yield self.seen
        finally:
            self.close()
            if self._thread is not threading.current_thread() and not self._has_released.is_set():
                self._thread.join(_RETRY_SECONDS + 1)

    def request(self) -> futures.Future[Delivery | None]:
        """Stops extending the previous delivery, and asks for the next one. None ends the loop."""
        request: futures.Future[Delivery | None] = futures.Future()
        request.set_running_or_notify_cancel()
        self._requests.put(request)
        return request

    def stop(self) -> None:
        """Hands back the prefetched deliveries, but keeps extending the one that is being processed."""
        self._is_stopped = True
        self._requests.put(None)

    def close(self) -> None:
        self._is_closed = True
        self.stop()
        if self._poll:
            self._poll.cancel()

    def wait_for_release(self, end: float) -> None:
        if self._thread.is_alive():
            self._has_released.wait(max(0, end - time.monotonic()))

    def _run(self) -> None:
        try:
            while not self._is_closed:
                if self._is_stopped:
                    self._release()
                    self._has_released.set()
                with contextlib.suppress(queue.Empty):
                    wait = min(max(0, self._extend_time - time.monotonic()), 3600)
                    if request := self._requests.get(timeout=wait):
                        self._answer(request)
                self._extend_if_due()
            if self._current and self._current is not self.seen:
                self._waiting.append(self._current)
            self._release()
        finally:
            self._nodes.release(self)
            self._has_released.set()

    def _answer(self, request: futures.Future[Delivery | None]) -> None:
        self._current, self._give_up_time = None, math.inf
        end = time.monotonic() + self._idle_seconds
        try:
            self._extend_if_due()
            while not self._waiting and not self._is_ending():
                self._fetch(min(_POLL_SECONDS, max(0, end - time.monotonic())))
                if time.monotonic() >= end:
                    break
        except Exception as error:
            return request.set_exception(error)
        if self._waiting and not self._is_ending():
            self._current = self._waiting.popleft()
            self._give_up_time = time.monotonic() + self._max_seconds
        request.set_result(self._current)

    def _is_ending(self) -> bool:
        return self._is_stopped or self._should_stop()

    def _fetch(self, wait: float) -> None:
        request = api.FetchRequest(
            consumer=self._consumer, count=self._prefetch, wait=duration(wait)
        )
        timeout = self._outage_seconds + wait
        steps = retried(self._nodes, deliveries.FETCH, request, timeout, patience=wait + 5)
        try:
            step = next(steps)
            while not self._is_ending():
                if isinstance(step, Send):
                    try:
                        self._poll = step.stub.future(step.body, step.timeout, step.metadata)
                    except ValueError as refusal:
                        step = steps.send(ClosedCall(refusal))
                        continue
                    self._poll.code()  # Waits for the response.
                    if self._poll.cancelled():
                        return
                else:
                    time.sleep(step)
                step = steps.send(self._poll)
        except StopIteration as end:
            self._receive(end.value)

    def _receive(self, answer: api.FetchResponse) -> None:
        if answer.HasField("gap"):
            logger.warning(
                "consumer %s missed %d events, because retention deleted them",
                self._consumer,
                answer.gap.count,
            )
        for one in answer.deliveries:
            self._waiting.append(deliveries.parsed(self._consumer, one))
            # A cluster that cannot extend deliveries does not send their timeout.
            self._interval = seconds(one.acknowledge_timeout) / 3 or math.inf
        self._extend_time = time.monotonic() + self._interval

    def _extend_if_due(self) -> None:
        now = time.monotonic()
        if now < self._extend_time:
            return
        if now >= self._give_up_time:
            if self._current:
                logger.warning(
                    "event %s of consumer %s has taken longer than max_time (%g s), so its delivery will time out",
                    self._current.event.id,
                    self._consumer,
                    self._max_seconds,
                )
            self._current = None
            self._release()
        held = [one for one in (self._current, *self._waiting) if one]
        self._extend_time = now + self._interval if held else math.inf
        if not held:
            return
        request = api.ExtendDeliveriesRequest(consumer=self._consumer, marks=deliveries.marks(held))
        with self._tolerating("extend"):
            answer = run(retried(self._nodes, deliveries.EXTEND, request, _EXTEND_SECONDS))
            # Another reader may already have these events.
            lost = {mark.offset for mark in answer.unknown}
            self._waiting = deque(one for one in self._waiting if one.event.offset not in lost)
            if self._current and self._current.event.offset in lost:
                self._current = None

    def _release(self) -> None:
        marks = deliveries.marks(self._waiting)
        self._waiting.clear()
        if marks:
            request = api.ReleaseDeliveriesRequest(consumer=self._consumer, marks=marks)
            with self._tolerating("hand back"):
                run(retried(self._nodes, deliveries.RELEASE, request, _RETRY_SECONDS))

    @contextlib.contextmanager
    def _tolerating(self, action: str) -> Iterator[None]:
        """Only logs an error, because deliveries that time out are delivered again."""
        try:
            yield
        except Error as error:
            self._nodes.warn(
                f"cannot {action} the deliveries of consumer {self._consumer}: {error}"
            )


def stop_all(readers: Iterable[Reader]) -> None:
    """Stops the readers, and waits a few seconds at most until they have handed back their deliveries."""
    readers, end = list(readers), time.monotonic() + _POLL_SECONDS + _RETRY_SECONDS
    for reader in readers:
        reader.stop()
    for reader in readers:
        reader.wait_for_release(end)


atexit.register(stop_all, _readers)

from __future__ import annotations

import contextlib
import contextvars
import functools
import math
import queue
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, TypeVar

from . import _deliveries as deliveries
from ._calls import Caller, run
from ._errors import Error
from ._json import convert, declared_types
from ._nodes import Credentials, has_endpoints, logger
from ._reader import MAX_TIME, Reader, stop_all
from ._service import Service
from ._values import Delivery, Seconds, to_seconds
from ._work.coroutines import Coroutines

if TYPE_CHECKING:
    from typing_extensions import Unpack

H = TypeVar("H", bound=Callable[[Delivery], Any])
_MAX_CONCURRENCY = 256
_MAX_DELAY = 24 * 3600


class Reject(Exception):
    """Raised by a consumer's handler to delay the next delivery or, with `final`, to make a dead letter."""

    def __init__(
        self, reason: str = "", *, delay: Seconds | None = None, final: bool = False
    ) -> None:
        super().__init__(reason)
        if delay is not None and (final or not 0 <= to_seconds(delay, "delay") <= _MAX_DELAY):
            raise ValueError(f"invalid delay {delay!r}: use up to 24 hours, and omit it with final")
        self.delay, self.final = delay, final


class ConsumerRunner(Service[Delivery]):
    """Calls functions in this program for the events of consumers."""

    def __init__(
        self,
        endpoints: str | Sequence[str] | None = None,
        *,
        prefetch: int = 1,
        max_time: Seconds = MAX_TIME,
        drain_time: Seconds = 30,
        **credentials: Unpack[Credentials],
    ) -> None:
        """Creates a runner. `prefetch` and `max_time` have the same meaning as in `Client.consume`.

        When the runner is stopped, running handlers get `drain_time` to finish.
        """
        super().__init__(drain_time)
        self._credentials = credentials
        if has_endpoints(endpoints):
            self._caller = Caller(endpoints, **credentials)
        self._prefetch, self._max_time = prefetch, to_seconds(max_time, "max_time")
        self._handlers: dict[str, Callable[[Delivery], Any]] = {}

    @functools.cached_property
    def _caller(self) -> Caller:
        """Reads missing endpoints only when running, so that unit tests can import the handlers."""
        return Caller(**self._credentials)

    def handler(self, consumer: str) -> Callable[[H], H]:
        """Returns a decorator that registers a regular or `async` function for the consumer.

        A delivery is acknowledged when the function returns, and rejected if it raises an exception.
        """
        if not isinstance(consumer, str) or not consumer:
            raise TypeError('missing consumer name: use @runner.handler("NAME")')

        def register(function: H) -> H:
            self._check_handler(consumer, function, consumer in self._handlers, "delivery")
            self._handlers[consumer] = function
            return function

        return register

    def _work(self, concurrency: int, coroutines: Coroutines) -> None:
        if not self._handlers:
            raise ValueError('the runner has no handlers: add one with @runner.handler("CONSUMER")')
        if not 1 <= concurrency <= _MAX_CONCURRENCY:
            raise ValueError(
                f"concurrency must be from 1 to {_MAX_CONCURRENCY}, not {concurrency!r}"
            )
        types = {name: declared_types(one, Delivery) for name, one in self._handlers.items()}
        failures: list[BaseException] = []
        abandoned = threading.Event()

        def read(reader: Reader) -> None:
            try:
                for delivery in reader:
                    rejection = contextvars.Context().run(
                        self._process, delivery, types[delivery.consumer], coroutines, abandoned
                    )
                    self._report(delivery, rejection, abandoned)
                    if abandoned.is_set():
                        return
            except BaseException as error:
                failures.append(error)

        threads: dict[Reader, threading.Thread] = {}
        try:
            for name in [*self._handlers] * concurrency:
                reader = Reader(self._caller._nodes, name, self._prefetch, self._max_time)
                threads[reader] = threading.Thread(target=read, args=[reader], daemon=True)
                threads[reader].start()
            self._wait_for_drain(threads, failures)
        finally:
            abandoned.set()
            stop_all(threads)
            for reader in threads:
                reader.close()
        if failures:
            raise failures[0]

    def _wait_for_drain(
        self, threads: dict[Reader, threading.Thread], failures: list[BaseException]
    ) -> None:
        end = math.inf
        while time.monotonic() < end and any(one.is_alive() for one in threads.values()):
            if failures and end == math.inf:
                self.stop()
            with contextlib.suppress(queue.Empty):
                end = min(end, self._stops.get(timeout=0.1) + time.monotonic())
                for reader in threads:
                    reader.stop()

    def _process(
        self,
        delivery: Delivery,
        types: tuple[Any, ...],
        coroutines: Coroutines,
        abandoned: threading.Event,
    ) -> Reject | None:
        event = delivery.event
        try:
            if types:
                event = replace(event, payload=convert(event.payload, types[0], "payload"))
            function = self._handlers[delivery.consumer]
            self._call(function, replace(delivery, event=event), coroutines.wait)
        except Reject as rejection:
            return rejection
        except BaseException as error:
            outcome = "was interrupted" if abandoned.is_set() else "failed"
            logger.exception("consumer %s %s at event %s", delivery.consumer, outcome, event.id)
            return Reject(f"{type(error).__name__}: {error}")
        return None

    def _report(
        self, delivery: Delivery, rejection: Reject | None, abandoned: threading.Event
    ) -> None:
        """Retries through an outage, because finished work would otherwise be done again."""
        while not abandoned.is_set():
            if rejection is None:
                steps = deliveries.acknowledge(self._caller, delivery)
            else:
                reason, delay, final = str(rejection), rejection.delay, rejection.final
                steps = deliveries.reject(self._caller, delivery, reason, delay=delay, final=final)
            try:
                run(steps)
                return
            except Error as error:
                if not error.is_outage and error.retry_after is None:
                    raise
                abandoned.wait(error.retry_after or 0.1)

from __future__ import annotations

import contextlib
import functools
import inspect
import math
import queue
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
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
from ._work.threads import Threads, skip_threads_at_exit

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


@dataclass
class _Call:
    """One call of a handler."""

    #: The `count` of its delivery.
    count: int
    start: float = field(default_factory=time.monotonic)
    ended: threading.Event = field(default_factory=threading.Event)
    rejection: Reject | None = None

    def settles(self, delivery: Delivery) -> bool:
        """Whether this call has done the delivery's work. After a seek, the count starts again."""
        return self.ended.is_set() and self.rejection is None and self.count < delivery.count


class ConsumerRunner(Service[Delivery]):
    """Calls functions in this program for the events of consumers."""

    def __init__(
        self,
        endpoints: str | Sequence[str] | None = None,
        *,
        prefetch: int = 1,
        max_time: Seconds = MAX_TIME,
        drain_time: Seconds = 30,
        cancel_tasks: bool = False,
        keep_threads: bool = False,
        **credentials: Unpack[Credentials],
    ) -> None:
        """Creates a runner. `prefetch` and `max_time` have the same meaning as in `Client.consume`.

        When the runner is stopped, running handlers get `drain_time` to finish. `cancel_tasks` and
        `keep_threads` have the same meaning as in `Worker`.
        """
        super().__init__(drain_time, keep_threads, cancel_tasks)
        self._credentials = credentials
        if has_endpoints(endpoints):
            self._caller = Caller(endpoints, **credentials)
        self._prefetch, self._max_time = prefetch, to_seconds(max_time, "max_time")
        self._handlers: dict[str, Callable[[Delivery], Any]] = {}
        #: The newest call for each consumer and offset, until its outcome has been reported.
        self._calls: dict[tuple[str, int], _Call] = {}
        self._calls_lock = threading.Lock()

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

        def handle(delivery: Delivery, call: _Call) -> tuple[bool, Callable[[], None]]:
            try:
                call.rejection = self._process(
                    delivery, types[delivery.consumer], coroutines, abandoned
                )
            except (
                BaseException
            ) as error:  # The exception's own methods are the handler's code too.
                call.rejection = Reject(type(error).__name__)
            return call.rejection is not None, call.ended.set

        def read(reader: Reader) -> None:
            # Consumers share no threads, so each holds at most `concurrency` cached connections.
            threads = Threads(self._keeps_threads, self._exit_hooks)
            try:
                for delivery in reader:
                    with self._claim(delivery) as call:
                        if abandoned.is_set():
                            return
                        if not call.ended.is_set():
                            threads.start(functools.partial(handle, delivery, call))
                            call.ended.wait()
                        self._report(delivery, call.rejection, abandoned)
                    if abandoned.is_set():
                        return
            except BaseException as error:
                failures.append(error)
            finally:
                threads.close()

        readers: dict[Reader, threading.Thread] = {}
        try:
            for name in [*self._handlers] * concurrency:
                reader = Reader(self._caller._nodes, name, self._prefetch, self._max_time)
                readers[reader] = threading.Thread(target=read, args=[reader], daemon=True)
                readers[reader].start()
            self._wait_for_drain(readers, failures)
        finally:
            abandoned.set()
            stop_all(readers)
            for reader in readers:
                reader.close()
        if failures:
            raise failures[0]
        with self._calls_lock:
            if self._was_signalled and not all(one.ended.is_set() for one in self._calls.values()):
                skip_threads_at_exit(coroutines.program_loop)

    @contextlib.contextmanager
    def _claim(self, delivery: Delivery) -> Iterator[_Call]:
        """Yields a new call, or an earlier one that has just processed the same event.

        An event can be delivered again while its handler runs, if the runner could not extend it. The
        new delivery then waits for that handler, unless the handler has exceeded `max_time`.
        """
        key = delivery.consumer, delivery.event.offset
        while True:
            with self._calls_lock:
                call = self._calls.get(key)
                if call and call.settles(delivery):
                    break
                left = call.start + self._max_time - time.monotonic() if call else 0
                if call is None or call.ended.is_set() or left <= 0:
                    call = self._calls[key] = _Call(delivery.count)
                    break
            if call.ended.wait(min(left, MAX_TIME)) and call.settles(delivery):
                break
        try:
            yield call
        finally:
            with self._calls_lock:
                if self._calls.get(key) is call:
                    del self._calls[key]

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
        def finish(value: object) -> None:
            if inspect.isgenerator(value) or inspect.isasyncgen(value):
                raise TypeError("the handler is a generator, so it did not run: remove its yield")
            if abandoned.is_set():
                raise InterruptedError("the drain time is over, so the event is delivered again")

        event = delivery.event
        try:
            try:
                if types:
                    event = replace(event, payload=convert(event.payload, types[0], "payload"))
            except Exception as error:
                self._show_to_hooks(error, delivery)
                raise
            function = self._handlers[delivery.consumer]
            self._call(function, replace(delivery, event=event), coroutines.wait, finish)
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

from __future__ import annotations

import asyncio
import functools
import math
import threading
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from typing import TYPE_CHECKING, Any

from . import _definitions as definitions
from . import _deliveries as deliveries
from . import _operations as operations
from . import api
from ._calls import Caller, Steps, T, run, run_async
from ._json import convert
from ._messages import build
from ._reader import MAX_TIME, Reader, stop_all
from ._values import Delivery, Seconds

if TYPE_CHECKING:
    from typing_extensions import ParamSpec, Self, Unpack

    from ._options import ListOptions

    P = ParamSpec("P")


def _blocking(operation: Callable[P, Steps[T]]) -> Callable[P, T]:
    @functools.wraps(operation)
    def method(*args: P.args, **kwargs: P.kwargs) -> T:
        return run(operation(*args, **kwargs))

    return method


def _awaiting(operation: Callable[P, Steps[T]]) -> Callable[P, Coroutine[Any, Any, T]]:
    @functools.wraps(operation)
    async def method(*args: P.args, **kwargs: P.kwargs) -> T:
        return await run_async(operation(*args, **kwargs))

    return method


class _BaseClient(Caller):
    def close(self) -> None:
        """Closes all connections. The client cannot be used afterwards.

        A `consume` loop can still finish its current delivery, and then ends. Another thread or a
        signal handler may therefore call this method to stop the loop.
        """
        self._nodes.close()
        stop_all(self._nodes.users)

    def _reader(
        self,
        consumer: str,
        prefetch: int,
        stop: threading.Event | asyncio.Event | None,
        idle_timeout: Seconds | None,
        max_time: Seconds,
    ) -> Reader:
        # An outage must not look like a consumer that has no more events.
        outage = math.inf if idle_timeout is None else self._timeout
        should_stop = (stop or threading.Event()).is_set
        return Reader(self._nodes, consumer, prefetch, max_time, idle_timeout, outage, should_stop)


class Client(_BaseClient):
    """A thread-safe client. Each write takes effect only once, even if the leader changes."""

    call = _blocking(operations.call)
    enqueue = _blocking(operations.enqueue)
    submit = _blocking(operations.submit)
    enqueue_many = _blocking(operations.enqueue_many)
    execution = _blocking(operations.execution)
    wait = _blocking(operations.wait)
    result = _blocking(operations.result)
    cancel = _blocking(operations.cancel)
    publish = _blocking(operations.publish)
    apply_job = _blocking(definitions.apply_job)
    apply_jobs = _blocking(definitions.apply_jobs)
    ensure_job = _blocking(definitions.ensure_job)
    apply_consumer = _blocking(definitions.apply_consumer)
    ensure_consumer = _blocking(definitions.ensure_consumer)
    acknowledge = _blocking(deliveries.acknowledge)
    reject = _blocking(deliveries.reject)
    release = _blocking(deliveries.release)
    extend = _blocking(deliveries.extend)

    def result_as(self, execution: str, cls: type[T], timeout: Seconds | None = None) -> T:
        """Like `result`, but converts the result to `cls`, such as a dataclass or a pydantic model."""
        return convert(self.result(execution, timeout), cls, "result")

    def executions(
        self,
        filter: str = "",
        *,
        call_timeout: Seconds | None = None,
        **options: Unpack[ListOptions],
    ) -> Iterator[api.Execution]:
        """Iterates over all matching executions, fetching one page at a time."""
        request = build(api.ListExecutionsRequest, {"filter": filter, **options})
        while True:
            page = self.call(
                api.ExecutionService.ListExecutions, request, call_timeout=call_timeout
            )
            yield from page.executions
            if not page.next_page_token:
                return
            request.page_token = page.next_page_token

    def consume(
        self,
        consumer: str,
        *,
        prefetch: int = 1,
        stop: threading.Event | asyncio.Event | None = None,
        idle_timeout: Seconds | None = None,
        max_time: Seconds = MAX_TIME,
    ) -> Iterator[Delivery]:
        """Yields deliveries until `stop` is set, the client is closed, or none comes for `idle_timeout`.

        A delivery is extended while the loop's body runs, for up to `max_time`. Prefetched deliveries
        are extended too, and are handed back when the loop ends.
        """
        yield from self._reader(consumer, prefetch, stop, idle_timeout, max_time)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncClient(_BaseClient):
    """The asyncio version of `Client`. Several event loops can share one instance."""

    call = _awaiting(operations.call)
    enqueue = _awaiting(operations.enqueue)
    submit = _awaiting(operations.submit)
    enqueue_many = _awaiting(operations.enqueue_many)
    execution = _awaiting(operations.execution)
    wait = _awaiting(operations.wait)
    result = _awaiting(operations.result)
    cancel = _awaiting(operations.cancel)
    publish = _awaiting(operations.publish)
    apply_job = _awaiting(definitions.apply_job)
    apply_jobs = _awaiting(definitions.apply_jobs)
    ensure_job = _awaiting(definitions.ensure_job)
    apply_consumer = _awaiting(definitions.apply_consumer)
    ensure_consumer = _awaiting(definitions.ensure_consumer)
    acknowledge = _awaiting(deliveries.acknowledge)
    reject = _awaiting(deliveries.reject)
    release = _awaiting(deliveries.release)
    extend = _awaiting(deliveries.extend)

    async def result_as(self, execution: str, cls: type[T], timeout: Seconds | None = None) -> T:
        return convert(await self.result(execution, timeout), cls, "result")

    async def executions(
        self,
        filter: str = "",
        *,
        call_timeout: Seconds | None = None,
        **options: Unpack[ListOptions],
    ) -> AsyncIterator[api.Execution]:
        request = build(api.ListExecutionsRequest, {"filter": filter, **options})
        while True:
            page = await self.call(
                api.ExecutionService.ListExecutions, request, call_timeout=call_timeout
            )
            for execution in page.executions:
                yield execution
            if not page.next_page_token:
                return
            request.page_token = page.next_page_token

    async def consume(
        self,
        consumer: str,
        *,
        prefetch: int = 1,
        stop: threading.Event | asyncio.Event | None = None,
        idle_timeout: Seconds | None = None,
        max_time: Seconds = MAX_TIME,
    ) -> AsyncIterator[Delivery]:
        reader = self._reader(consumer, prefetch, stop, idle_timeout, max_time)
        try:
            while delivery := await asyncio.wrap_future(reader.request()):
                reader.seen = delivery
                yield delivery
        finally:
            reader.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        self._nodes.close()
        if self._nodes.users:
            await asyncio.to_thread(self.close)

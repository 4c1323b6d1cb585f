from __future__ import annotations

import functools
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from typing import TYPE_CHECKING, Any

from . import _operations as operations
from . import api
from ._calls import Caller, Steps, T, run, run_async
from ._values import Delivery

if TYPE_CHECKING:
    from typing_extensions import ParamSpec, Self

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


class Client(Caller):
    """A thread-safe client. Each write takes effect only once, even if the leader changes."""

    call = _blocking(operations.call)
    ensure_job = _blocking(operations.ensure_job)
    enqueue = _blocking(operations.enqueue)
    enqueue_many = _blocking(operations.enqueue_many)
    execution = _blocking(operations.execution)
    wait = _blocking(operations.wait)
    result = _blocking(operations.result)
    cancel = _blocking(operations.cancel)
    publish = _blocking(operations.publish)
    ensure_consumer = _blocking(operations.ensure_consumer)
    acknowledge = _blocking(operations.acknowledge)
    reject = _blocking(operations.reject)

    def executions(self, filter: str = "", **fields: Any) -> Iterator[api.Execution]:
        """Iterates over all matching executions, fetching one page at a time.

        `fields` sets fields of `api.ListExecutionsRequest`, such as `job`.
        """
        request = api.ListExecutionsRequest(filter=filter, **fields)
        while True:
            page = self.call(api.ExecutionService.ListExecutions, request)
            yield from page.executions
            if not page.next_page_token:
                return
            request.page_token = page.next_page_token

    def consume(self, consumer: str, *, prefetch: int = 1) -> Iterator[Delivery]:
        """Yields the consumer's deliveries forever, and waits out any outage of the cluster.

        The acknowledgement timeout also runs for prefetched deliveries.
        """
        while True:
            yield from run(operations.fetch(self, consumer, prefetch))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncClient(Caller):
    """The asyncio version of `Client`. Several event loops can share one instance."""

    call = _awaiting(operations.call)
    ensure_job = _awaiting(operations.ensure_job)
    enqueue = _awaiting(operations.enqueue)
    enqueue_many = _awaiting(operations.enqueue_many)
    execution = _awaiting(operations.execution)
    wait = _awaiting(operations.wait)
    result = _awaiting(operations.result)
    cancel = _awaiting(operations.cancel)
    publish = _awaiting(operations.publish)
    ensure_consumer = _awaiting(operations.ensure_consumer)
    acknowledge = _awaiting(operations.acknowledge)
    reject = _awaiting(operations.reject)

    async def executions(self, filter: str = "", **fields: Any) -> AsyncIterator[api.Execution]:
        request = api.ListExecutionsRequest(filter=filter, **fields)
        while True:
            page = await self.call(api.ExecutionService.ListExecutions, request)
            for execution in page.executions:
                yield execution
            if not page.next_page_token:
                return
            request.page_token = page.next_page_token

    async def consume(self, consumer: str, *, prefetch: int = 1) -> AsyncIterator[Delivery]:
        while True:
            for delivery in await run_async(operations.fetch(self, consumer, prefetch)):
                yield delivery

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        self.close()

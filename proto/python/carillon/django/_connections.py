from __future__ import annotations

import contextlib
from collections.abc import AsyncIterator, Iterator
from typing import Any

from asgiref.sync import ThreadSensitiveContext, sync_to_async
from django.db import Error, connections

from .._service import Service


def manage_connections(service: Service[Any]) -> None:
    """Gives each call of a handler of a `Worker` or `ConsumerRunner` its own database connections."""
    service._hooks.append(_closing)  # Unlike the hooks of `around`, this one undoes no work.
    service.around_async(own_connections)


def close_connections() -> None:
    """Closes this thread's connections, or returns them to their pools."""
    for connection in connections.all(initialized_only=True):
        # A broken connection must not fail a handler that has done its work.
        with contextlib.suppress(Error):
            connection.close()


@contextlib.contextmanager
def _closing(_: object) -> Iterator[None]:
    try:
        yield
    finally:
        close_connections()


@contextlib.asynccontextmanager
async def own_connections(_: object) -> AsyncIterator[None]:
    # Without this context, the queries of all coroutines share one thread and its connection.
    async with ThreadSensitiveContext():
        try:
            yield
        finally:
            await sync_to_async(close_connections)()

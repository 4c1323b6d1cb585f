from __future__ import annotations

import asyncio
import contextlib
import inspect
import os
import queue
import signal
import socket
import threading
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, TypeVar

from . import api
from ._nodes import Credentials, Nodes
from ._version import __version__
from ._work import output, signals
from ._work.loop import Loop
from ._work.runner import Handler, Runner

if TYPE_CHECKING:
    from typing_extensions import Unpack

H = TypeVar("H", bound=Handler)


class Worker:
    """Runs functions of this program for a cluster."""

    def __init__(
        self,
        endpoints: str | Sequence[str] | None = None,
        *,
        name: str = "",
        queues: Sequence[str] = (),
        labels: Mapping[str, str] | None = None,
        drain_time: float = 30,
        capture_output: bool = True,
        **credentials: Unpack[Credentials],
    ) -> None:
        """Without `queues` it serves all. After a stop, attempts may go on for `drain_time` seconds."""
        self._nodes = Nodes(endpoints, credentials)
        self._drain_time, self._captures_output = drain_time, capture_output
        host = socket.gethostname()
        self._hello = api.Hello(
            name=name,
            version=__version__,
            host=host,
            labels={"host": host, **(labels or {})},
            queues=[queues] if isinstance(queues, str) else queues,
        )
        self._handlers: dict[tuple[str, str], Handler] = {}
        self._stops: queue.SimpleQueue[float] = queue.SimpleQueue()
        self._running = threading.Lock()

    def handler(self, name: str, *, module: str = "") -> Callable[[H], H]:
        """Registers a function, plain or `async`, for the jobs that have this handler."""
        if not isinstance(name, str) or not name:
            raise TypeError('a handler needs its name: write @worker.handler("NAME")')

        def register(function: H) -> H:
            if self._running.locked():
                raise RuntimeError(f"register {name!r} before the worker runs")
            if (module, name) in self._handlers:
                raise ValueError(f"the handler {name!r} is registered twice")
            try:
                with contextlib.suppress(ValueError):  # It has no signature to check.
                    inspect.signature(function).bind(None)
            except TypeError:
                raise TypeError(f"{name!r} has to take one argument, the context") from None
            self._handlers[module, name] = function
            return function

        return register

    def run(self, concurrency: int = 4) -> None:
        """Works until `stop`, or in the main thread until SIGTERM or SIGINT. It waits for an absent cluster,
        and raises `Error` if its first session is refused."""
        with signals.handled(self._signalled, signal.SIGTERM, signal.SIGINT):
            self._work(concurrency, None)

    async def serve(self, concurrency: int = 4) -> None:
        """Like `run`, with coroutines on the caller's loop. It drains when it is cancelled, and at SIGTERM
        unless the program handles that."""
        loop, thread = asyncio.get_running_loop(), ThreadPoolExecutor(1)
        work = loop.run_in_executor(thread, self._work, concurrency, loop)
        thread.shutdown(wait=False)
        numbers = [signal.SIGTERM] if signal.getsignal(signal.SIGTERM) == signal.SIG_DFL else []
        cancellation = None
        with signals.handled(self._signalled, *numbers):
            while not work.done():
                try:
                    await asyncio.wait([work])
                except asyncio.CancelledError as error:
                    self.stop(0 if cancellation else None)
                    cancellation = error
        work.result()
        if cancellation:
            raise cancellation

    def stop(self, drain_time: float | None = None) -> None:
        """Takes no more work, and returns at once. Any thread or signal handler may call it."""
        self._stops.put(self._drain_time if drain_time is None else drain_time)

    def _work(self, concurrency: int, loop: asyncio.AbstractEventLoop | None) -> None:
        if not self._handlers:
            raise ValueError('the worker has no handler: add one with @worker.handler("NAME")')
        if not 1 <= concurrency <= 10_000:
            raise ValueError(f"concurrency is from 1 to 10000, not {concurrency!r}")
        hello = api.Hello(
            name=f"{self._hello.host}-{os.getpid()}",
            process=os.getpid(),
            capacity=concurrency,
            handlers=[api.HandlerName(module=module, name=name) for module, name in self._handlers],
        )
        hello.MergeFrom(self._hello)
        runner = Runner(self._nodes, self._handlers, loop, self._captures_output)
        if not self._running.acquire(blocking=False):
            raise RuntimeError("the worker runs already")
        try:
            with output.captured() if self._captures_output else contextlib.nullcontext():
                Loop(self._nodes, hello, runner.perform, self._stops).run()
        finally:
            self._stops = queue.SimpleQueue()
            self._running.release()

    def _signalled(self, is_repeat: bool) -> None:
        self.stop(0 if is_repeat else None)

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
    """Runs functions in this program as handlers for a cluster's jobs."""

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
        """Creates a worker for the given `queues`, or by default for all queues.

        When the worker is stopped, running attempts get `drain_time` seconds to finish. With
        `capture_output`, anything that a handler prints goes to its attempt's log.
        """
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
        """Returns a decorator that registers a regular or `async` function as the named handler."""
        if not isinstance(name, str) or not name:
            raise TypeError('missing handler name: use @worker.handler("NAME")')

        def register(function: H) -> H:
            if self._running.locked():
                raise RuntimeError(f"cannot register handler {name!r} while the worker is running")
            if (module, name) in self._handlers:
                raise ValueError(f"handler {name!r} is already registered")
            try:
                with contextlib.suppress(ValueError):  # It has no signature to check.
                    inspect.signature(function).bind(None)
            except TypeError:
                raise TypeError(f"handler {name!r} must take one argument, the context") from None
            self._handlers[module, name] = function
            return function

        return register

    def run(self, concurrency: int = 4) -> None:
        """Runs the worker until `stop` is called or, in the main thread, until SIGTERM or SIGINT.

        Waits for the cluster if it is unreachable. Raises `Error` if the cluster rejects the
        worker's first session.
        """
        with signals.handled(self._signalled, signal.SIGTERM, signal.SIGINT):
            self._work(concurrency, None)

    async def serve(self, concurrency: int = 4) -> None:
        """Like `run`, but runs `async` handlers on the caller's event loop.

        The worker drains when this task is cancelled. It also drains on SIGTERM, unless the
        program has its own handler for that signal.
        """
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
        """Stops accepting work, and returns at once. Safe to call from any thread or signal handler."""
        self._stops.put(self._drain_time if drain_time is None else drain_time)

    def _work(self, concurrency: int, loop: asyncio.AbstractEventLoop | None) -> None:
        if not self._handlers:
            raise ValueError('the worker has no handlers: add one with @worker.handler("NAME")')
        if not 1 <= concurrency <= 10_000:
            raise ValueError(f"concurrency must be from 1 to 10000, not {concurrency!r}")
        hello = api.Hello(
            name=f"{self._hello.host}-{os.getpid()}",
            process=os.getpid(),
            capacity=concurrency,
            handlers=[api.HandlerName(module=module, name=name) for module, name in self._handlers],
        )
        hello.MergeFrom(self._hello)
        host = hello.labels["host"] or hello.host
        runner = Runner(self._nodes, self._handlers, loop, self._captures_output, host)
        if not self._running.acquire(blocking=False):
            raise RuntimeError("the worker is already running")
        try:
            with output.captured() if self._captures_output else contextlib.nullcontext():
                Loop(self._nodes, hello, runner.perform, self._stops).run()
        finally:
            self._stops = queue.SimpleQueue()
            self._running.release()

    def _signalled(self, is_repeat: bool) -> None:
        self.stop(0 if is_repeat else None)

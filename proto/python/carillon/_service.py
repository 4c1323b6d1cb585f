from __future__ import annotations

import abc
import asyncio
import contextlib
import inspect
import queue
import signal
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Generic, TypeVar

from ._values import Seconds, to_seconds
from ._work import signals
from ._work.coroutines import Coroutines

Argument = TypeVar("Argument")
Hook = Callable[[Argument], contextlib.AbstractContextManager[Any]]


class Service(abc.ABC, Generic[Argument]):
    """How `Worker` and `ConsumerRunner` start, call their handlers and stop."""

    def __init__(self, drain_time: Seconds, shares_loop: bool = True) -> None:
        self._drain_time, self._shares_loop = to_seconds(drain_time, "drain_time"), shares_loop
        self._hooks: list[Hook[Argument]] = []
        self._stops: queue.SimpleQueue[float] = queue.SimpleQueue()
        self._running = threading.Lock()

    def around(self, hook: Hook[Argument]) -> Hook[Argument]:
        """Registers a function that takes a handler's argument and returns a context manager.

        Every call of a handler runs inside that context manager. The first hook is the outermost.
        """
        if inspect.isgeneratorfunction(hook) or inspect.isasyncgenfunction(inspect.unwrap(hook)):
            raise TypeError(
                "around needs a function that is not async and has @contextlib.contextmanager"
            )
        self._hooks.append(hook)
        return hook

    def run(self, concurrency: int = 4) -> None:
        """Runs handlers until `stop` is called or, in the main thread, until SIGTERM or SIGINT.

        Waits for the cluster if it is unreachable. Raises `Error` if the cluster rejects a
        worker's first session, or a consumer's calls.
        """
        with signals.handled(self._signalled, signal.SIGTERM, signal.SIGINT):
            self._run(concurrency, None)

    async def serve(self, concurrency: int = 4) -> None:
        """Like `run`, but runs `async` handlers on the caller's event loop.

        The service drains when this task is cancelled. It also drains on SIGTERM, unless the
        program has its own handler for that signal.
        """
        loop, thread = asyncio.get_running_loop(), ThreadPoolExecutor(1)
        work = loop.run_in_executor(thread, self._run, concurrency, loop)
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

    def stop(self, drain_time: Seconds | None = None) -> None:
        """Stops accepting work, and returns at once. Safe to call from any thread or signal handler."""
        self._stops.put(
            self._drain_time if drain_time is None else to_seconds(drain_time, "drain_time")
        )

    @abc.abstractmethod
    def _work(self, concurrency: int, coroutines: Coroutines) -> None:
        """Runs handlers until a drain time arrives in `_stops` and the drain is over."""

    def _run(self, concurrency: int, loop: asyncio.AbstractEventLoop | None) -> None:
        if not self._running.acquire(blocking=False):
            raise RuntimeError(f"the {type(self).__name__} is already running")
        try:
            with contextlib.closing(Coroutines(loop, self._shares_loop)) as coroutines:
                self._work(concurrency, coroutines)
        finally:
            self._stops = queue.SimpleQueue()
            self._running.release()

    def _check_handler(self, name: str, function: Any, is_taken: bool, argument: str) -> None:
        if self._running.locked():
            raise RuntimeError(f"cannot register handler {name!r} after the call of run or serve")
        if is_taken:
            raise ValueError(f"handler {name!r} is already registered")
        try:
            with contextlib.suppress(ValueError):  # It has no signature to check.
                inspect.signature(function).bind(None)
        except TypeError:
            raise TypeError(f"handler {name!r} must take one argument, the {argument}") from None

    def _call(
        self,
        function: Callable[[Argument], Any],
        argument: Argument,
        wait: Callable[[Awaitable[Any]], Any],
    ) -> Any:
        failure: BaseException | None = None
        with contextlib.ExitStack() as hooks:
            for hook in self._hooks:
                hooks.enter_context(hook(argument))
            try:
                value = function(argument)
                return wait(value) if value is not None and inspect.isawaitable(value) else value
            except BaseException as error:
                failure = error
                raise
        # A hook that only reports an exception must not turn the failure into a success.
        raise failure or RuntimeError("a hook suppressed the exception of another hook")

    def _signalled(self, is_repeat: bool) -> None:
        self.stop(0 if is_repeat else None)

from __future__ import annotations

import abc
import asyncio
import contextlib
import functools
import inspect
import queue
import signal
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Generic, TypeVar

from ._calls import T
from ._values import Seconds, to_seconds
from ._work import signals
from ._work.coroutines import Coroutines, finish_work

Argument = TypeVar("Argument")
Hook = Callable[[Argument], contextlib.AbstractContextManager[Any]]
AsyncHook = Callable[[Argument], contextlib.AbstractAsyncContextManager[Any]]
Work = Callable[[Coroutines], None]
_SUPPRESSED = "a hook suppressed the exception of another hook"


class Service(abc.ABC, Generic[Argument]):
    """How `Worker` and `ConsumerRunner` start, call their handlers and stop."""

    def __init__(
        self,
        drain_time: Seconds,
        keeps_threads: bool,
        cancels_tasks: bool,
        shares_loop: bool = True,
    ) -> None:
        self._drain_time, self._shares_loop = to_seconds(drain_time, "drain_time"), shares_loop
        self._keeps_threads, self._cancels_tasks = keeps_threads, cancels_tasks
        self._hooks: list[Hook[Argument]] = []
        #: Whether the program has registered a hook, which may be a transaction.
        self._may_roll_back = False
        self._async_hooks: list[AsyncHook[Argument]] = []
        self._exit_hooks: list[Callable[[], object]] = []
        self._stops: queue.SimpleQueue[float] = queue.SimpleQueue()
        self._running = threading.Lock()
        self._was_signalled = False

    def around(self, hook: Hook[Argument]) -> Hook[Argument]:
        """Registers a function that takes a handler's argument and returns a context manager.

        Every call of a handler runs inside that context manager. The first hook is the outermost.
        """
        if inspect.isgeneratorfunction(hook) or inspect.isasyncgenfunction(inspect.unwrap(hook)):
            raise TypeError(
                "around needs a function that is not async and has @contextlib.contextmanager; "
                "use around_async for an async one"
            )
        self._hooks.append(hook)
        self._may_roll_back = True
        return hook

    def around_async(self, hook: AsyncHook[Argument]) -> AsyncHook[Argument]:
        """Like `around`, but for an asynchronous context manager, and only for `async` handlers.

        The context manager runs in the handler's own task, inside the hooks of `around`.
        """
        if inspect.isasyncgenfunction(hook) or inspect.isgeneratorfunction(inspect.unwrap(hook)):
            raise TypeError(
                "around_async needs an async function that has @contextlib.asynccontextmanager"
            )
        self._async_hooks.append(hook)
        return hook

    def on_thread_exit(self, hook: Callable[[], T]) -> Callable[[], T]:
        """Registers a function that a handler's thread calls before it ends, as it does after a failure.

        Use it to return the connection in a `threading.local` to its pool. The last hook runs first.
        """
        self._exit_hooks.append(hook)
        return hook

    def run(self, concurrency: int = 4) -> None:
        """Runs handlers until `stop` is called or, in the main thread, until SIGTERM or SIGINT.

        Waits for the cluster if it is unreachable. Raises `Error` if the cluster rejects a
        worker's first session, or a consumer's calls.
        """
        self._run_here(functools.partial(self._work, concurrency))

    async def serve(self, concurrency: int = 4) -> None:
        """Like `run`, but runs `async` handlers on the caller's event loop.

        The service drains when this task is cancelled. It also drains on SIGTERM, unless the
        program has its own handler for that signal.
        """
        await self._serve(functools.partial(self._work, concurrency))

    def _run_here(self, work: Work) -> None:
        with signals.handled(self._signalled, signal.SIGTERM, signal.SIGINT):
            self._run(work, None)

    async def _serve(self, function: Work) -> None:
        loop, thread = asyncio.get_running_loop(), ThreadPoolExecutor(1)
        work = loop.run_in_executor(thread, self._run, function, loop)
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

    def _run(self, work: Work, loop: asyncio.AbstractEventLoop | None) -> None:
        if not self._running.acquire(blocking=False):
            raise RuntimeError(f"the {type(self).__name__} is already running")
        try:
            coroutines = Coroutines(loop, self._shares_loop, self._cancels_tasks)
            with contextlib.closing(coroutines):
                work(coroutines)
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
        finish: Callable[[Any], T],
    ) -> T:
        """Calls the handler, and `finish` with its result, inside the hooks."""

        def call() -> T:
            value = function(argument)
            if value is not None and inspect.isawaitable(value):
                value = wait(self._await(value, argument) if self._async_hooks else value)
            return finish(value)

        if not self._hooks:
            return call()
        failure: BaseException | None = None
        with contextlib.ExitStack() as hooks:
            for hook in self._hooks:
                hooks.enter_context(hook(argument))
            try:
                return call()
            except BaseException as error:
                failure = error
                raise
        # A hook that only reports an exception must not turn the failure into a success.
        raise failure or RuntimeError(_SUPPRESSED)

    async def _await(self, awaitable: Awaitable[Any], argument: Argument) -> Any:
        failure: BaseException | None = None
        async with contextlib.AsyncExitStack() as hooks:
            if inspect.iscoroutine(awaitable):
                hooks.callback(awaitable.close)  # It is never awaited if a hook fails.
            for hook in self._async_hooks:
                await hooks.enter_async_context(hook(argument))
            try:
                value = await awaitable
                await finish_work()  # The hooks must see a forgotten task's exception.
                return value
            except BaseException as error:
                failure = error
                raise
        raise failure or RuntimeError(_SUPPRESSED)

    def _show_to_hooks(self, error: Exception, argument: Argument) -> None:
        """Lets the hooks see why a payload does not fit. A hook may itself fail on such a payload."""
        with contextlib.suppress(Exception), contextlib.ExitStack() as hooks:
            for hook in self._hooks:
                with contextlib.suppress(Exception):
                    hooks.enter_context(hook(argument))
            raise error

    def _signalled(self, is_repeat: bool) -> None:
        self._was_signalled = True
        self.stop(0 if is_repeat else None)

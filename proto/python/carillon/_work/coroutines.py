"""Runs the coroutines of handlers for the threads that wait for them."""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import threading
import weakref
from collections.abc import Awaitable, Callable
from typing import Any

from .._nodes import logger

_CLOSE_SECONDS = 2
#: The tasks that the current handler has started. They are recorded only with `cancels_tasks`.
_started: contextvars.ContextVar[weakref.WeakSet[asyncio.Task[Any]]] = contextvars.ContextVar(
    "carillon_tasks"
)


def _create_task(
    loop: asyncio.AbstractEventLoop, coroutine: Any, **options: Any
) -> asyncio.Task[Any]:
    task = asyncio.Task(coroutine, loop=loop, **options)
    if (tasks := _started.get(None)) is not None:
        tasks.add(task)
    return task


async def _cancel_started() -> None:
    """Ends the tasks of a handler that has failed, so that they do not run beside its retry."""
    if tasks := [task for task in _started.get() if task.cancel()]:
        logger.warning("cancelling the tasks that the failed handler left running (%d)", len(tasks))
        await asyncio.wait(tasks)


class Coroutines:
    """Uses the program's event loop if there is one, and otherwise starts one when it is first needed."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop | None, shares_loop: bool, cancels_tasks: bool
    ) -> None:
        self._loop, self._shares_loop, self._cancels_tasks = loop, shares_loop, cancels_tasks
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None
        self._cancels: set[Callable[[], None]] = set()
        self._is_closed = self._has_stopped = False

    def wait(
        self, awaitable: Awaitable[Any], started: Callable[[Callable[[], None]], None] | None = None
    ) -> Any:
        """Returns the result. `started` receives a function that cancels the task from any thread."""

        async def guarded() -> tuple[Any, BaseException | None]:
            loop, task = asyncio.get_running_loop(), asyncio.current_task()
            assert task

            def cancel() -> None:
                with contextlib.suppress(RuntimeError):  # The loop is closed.
                    loop.call_soon_threadsafe(task.cancel)

            _started.set(weakref.WeakSet())
            self._cancels.add(cancel)
            if started:
                started(cancel)
            try:
                return await awaitable, None
            except (Exception, SystemExit, asyncio.CancelledError) as error:
                await _cancel_started()
                # A SystemExit that left the task would end the program's loop.
                return None, error
            finally:
                self._cancels.discard(cancel)

        with self._lock:
            if self._is_closed:
                if asyncio.iscoroutine(awaitable):
                    awaitable.close()
                raise asyncio.CancelledError
            loop = self._shared_loop()
            future = asyncio.run_coroutine_threadsafe(guarded(), loop) if loop else None
        value, error = future.result() if future else asyncio.run(guarded())
        if error is not None:
            raise error
        return value

    def close(self) -> None:
        """Cancels the coroutines that are still running."""

        def stop() -> None:
            self._has_stopped = True
            asyncio.get_running_loop().stop()

        with self._lock:
            self._is_closed = True
        if self._thread and self._loop:
            self._loop.call_soon_threadsafe(stop)
            self._thread.join(_CLOSE_SECONDS)
        else:
            for cancel in list(self._cancels):
                cancel()

    def _shared_loop(self) -> asyncio.AbstractEventLoop | None:
        if self._loop is None and self._shares_loop:
            loop = asyncio.new_event_loop()
            if self._cancels_tasks:
                loop.set_task_factory(_create_task)
            run = contextvars.Context().run
            thread = threading.Thread(None, run, "carillon_loop", (self._run, loop), daemon=True)
            thread.start()
            self._loop, self._thread = loop, thread
        return self._loop

    def _run(self, loop: asyncio.AbstractEventLoop) -> None:
        asyncio.set_event_loop(loop)
        # A task that stops the loop or calls `sys.exit` must not strand the other handlers.
        while not self._has_stopped:
            with contextlib.suppress(SystemExit, KeyboardInterrupt):
                loop.run_forever()
        if tasks := asyncio.all_tasks(loop):
            for task in tasks:
                task.cancel()
            loop.run_until_complete(asyncio.wait(tasks))
        loop.run_until_complete(loop.shutdown_asyncgens())
        loop.close()

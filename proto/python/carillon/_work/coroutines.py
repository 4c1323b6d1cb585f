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
_MAX_FAILED_TASKS = 100


class _Tasks:
    """The tasks that a running handler has started, directly or through other tasks."""

    def __init__(self) -> None:
        self.started: weakref.WeakSet[asyncio.Task[Any]] = weakref.WeakSet()
        self.is_open = True
        self._failed: list[asyncio.Task[Any]] = []

    def ended(self, task: asyncio.Task[Any]) -> None:
        if self.is_open and _has_unseen_exception(task):
            self._failed = [*filter(_has_unseen_exception, self._failed), task][:_MAX_FAILED_TASKS]

    def raise_unseen(self) -> None:
        for task in filter(_has_unseen_exception, (*self._failed, *self.started)):
            task.result()

    def close(self) -> None:
        """Leaves any further exceptions to asyncio, which logs them when their tasks are freed."""
        self.is_open, self._failed = False, []


_tasks: contextvars.ContextVar[_Tasks] = contextvars.ContextVar("carillon_tasks")


class _Task(asyncio.Task[Any]):
    """Notes when it is passed to `asyncio.wait`, whose caller may ignore its exception on purpose."""

    was_waited_for = False

    def add_done_callback(self, callback: Any, /, **options: Any) -> None:
        self.was_waited_for |= getattr(callback, "__module__", "") == "asyncio.tasks"
        super().add_done_callback(callback, **options)


def _has_unseen_exception(task: asyncio.Task[Any]) -> bool:
    # asyncio has no public way to ask this, and `exception()` itself marks the exception as seen.
    return getattr(task, "_log_traceback", False) and not getattr(task, "was_waited_for", False)


def _create_task(
    loop: asyncio.AbstractEventLoop, coroutine: Any, **options: Any
) -> asyncio.Task[Any]:
    if not ((tasks := _tasks.get(None)) and tasks.is_open):
        return asyncio.Task(coroutine, loop=loop, **options)
    task = _Task(coroutine, loop=loop, **options)
    tasks.started.add(task)
    task.add_done_callback(tasks.ended)
    return task


async def check_tasks() -> None:
    """Raises the exception of a task that the handler has started, if nothing has awaited that task."""
    tasks = _tasks.get()
    if not all(task.done() for task in tasks.started):
        await asyncio.sleep(0)  # The handler's last statement may have created the task.
    tasks.raise_unseen()


async def _cancel_started(which: str) -> None:
    if tasks := [task for task in _tasks.get().started if task.cancel()]:
        logger.warning("cancelling the tasks that %s left running (%d)", which, len(tasks))
        await asyncio.wait(tasks)


class Coroutines:
    """Uses the program's event loop if there is one, and otherwise starts one when it is first needed."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop | None, shares_loop: bool, cancels_tasks: bool
    ) -> None:
        self._loop, self._shares_loop = loop, shares_loop
        self._cancels_tasks = cancels_tasks and loop is None
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None
        self._cancels: set[Callable[[], None]] = set()
        self._is_closed = self._has_stopped = False

    def wait(
        self,
        awaitable: Awaitable[Any],
        started: Callable[[Callable[[], None]], None] | None = None,
        missed: Callable[[], None] | None = None,
    ) -> Any:
        """Returns the result. `started` receives a function that cancels the task from any thread.

        `missed` is called if the coroutine has ended before any cancellation could reach it.
        """

        async def guarded() -> tuple[Any, BaseException | None]:
            loop, task = asyncio.get_running_loop(), asyncio.current_task()
            assert task
            was_cancelled = False

            def cancel_here() -> None:
                nonlocal was_cancelled
                was_cancelled = task.cancel()

            def cancel() -> None:
                with contextlib.suppress(RuntimeError):  # The loop is closed.
                    loop.call_soon_threadsafe(cancel_here)

            # Libraries recognize some factories, so the program's own must stay as it is.
            if loop.get_task_factory() is None:
                loop.set_task_factory(_create_task)
            _tasks.set(tasks := _Tasks())
            self._cancels.add(cancel)
            if started:
                started(cancel)
            try:
                value = await awaitable
                await check_tasks()
                return value, None
            except (Exception, SystemExit, asyncio.CancelledError) as error:
                if self._cancels_tasks:  # Otherwise they would run beside the retry.
                    await _cancel_started("the failed handler")
                # A SystemExit that left the task would end the program's loop.
                return None, error
            finally:
                tasks.close()
                self._cancels.discard(cancel)
                if missed and not was_cancelled:
                    missed()
                if loop is not self._loop:  # `asyncio.run` would cancel them silently.
                    await _cancel_started("the handler")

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

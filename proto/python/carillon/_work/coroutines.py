"""Runs the coroutines of handlers for the threads that wait for them."""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import threading
import time
from collections.abc import Awaitable, Callable
from typing import Any

from .._nodes import logger
from .._unawaited import Work, current, watch_loop

_CLOSE_SECONDS = 2


async def finish_work() -> None:
    """Waits for the work that the handler has not awaited, if its job asks for that."""
    if work := current.get():
        await work.finish()


async def cancel_tasks(work: Work, which: str) -> None:
    if tasks := [one for one in work.futures if isinstance(one, asyncio.Task) and one.cancel()]:
        logger.warning("cancelling the tasks that %s left running (%d)", which, len(tasks))
        await asyncio.wait(tasks)


class Coroutines:
    """Uses the program's event loop if there is one, and otherwise starts one when it is first needed."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop | None, shares_loop: bool, cancels_tasks: bool
    ) -> None:
        self.program_loop = loop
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
        work, was_cancelled = current.get() or Work(False), False

        async def guarded() -> tuple[Any, BaseException | None]:
            loop, task = asyncio.get_running_loop(), asyncio.current_task()
            assert task

            def cancel_here() -> None:
                nonlocal was_cancelled
                if not work.has_ended:
                    was_cancelled = task.cancel()

            def cancel() -> None:
                with contextlib.suppress(RuntimeError):  # The loop is closed.
                    loop.call_soon_threadsafe(cancel_here)

            watch_loop(loop)
            current.set(work)
            work.futures.discard(task)
            self._cancels.add(cancel)
            if started:
                started(cancel)
            try:
                value = await awaitable
                await work.finish()
                return value, None
            except (Exception, SystemExit, asyncio.CancelledError) as error:
                if self._cancels_tasks:  # Otherwise they would run beside the retry.
                    await cancel_tasks(work, "the failed handler")
                elif not was_cancelled:
                    with contextlib.suppress(Exception, asyncio.CancelledError):
                        # The other branches of a failed `gather` still run.
                        await work.finish(has_failed=True)
                # A SystemExit that left the task would end the program's loop.
                return None, error
            finally:
                self._cancels.discard(cancel)
                if missed and not was_cancelled:
                    missed()
                if loop is not self._loop:  # `asyncio.run` would cancel them silently.
                    await cancel_tasks(work, "the handler")
                work.close()

        with self._lock:
            if self._is_closed:
                if asyncio.iscoroutine(awaitable):
                    awaitable.close()
                raise asyncio.CancelledError
            loop = self._shared_loop()
            future = asyncio.run_coroutine_threadsafe(guarded(), loop) if loop else None
        value, error = future.result() if future else asyncio.run(guarded())
        # Cancelling `to_thread` does not stop its thread, which must not run beside a retry.
        while was_cancelled and work.threads and not self._is_closed:
            time.sleep(0.01)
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

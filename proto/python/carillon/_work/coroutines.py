"""Runs the coroutines of handlers for the threads that wait for them."""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import threading
from collections.abc import Awaitable, Callable
from typing import Any

_CLOSE_SECONDS = 2


class Coroutines:
    """Uses the program's event loop if there is one, and otherwise starts one when it is first needed."""

    def __init__(self, loop: asyncio.AbstractEventLoop | None, shares_loop: bool) -> None:
        self._loop, self._shares_loop = loop, shares_loop
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None
        self._cancels: set[Callable[[], None]] = set()
        self._is_closed = False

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

            self._cancels.add(cancel)
            if started:
                started(cancel)
            try:
                return await awaitable, None
            except (Exception, SystemExit, asyncio.CancelledError) as error:
                # A SystemExit that left the task would end the program's loop.
                return None, error
            finally:
                self._cancels.discard(cancel)

        if loop := self._shared_loop():
            value, error = asyncio.run_coroutine_threadsafe(guarded(), loop).result()
        else:
            value, error = asyncio.run(guarded())
        if error is not None:
            raise error
        return value

    def close(self) -> None:
        """Cancels the coroutines that are still running."""

        def stop() -> None:
            self._is_closed = True
            asyncio.get_running_loop().stop()

        if self._thread and self._loop:
            self._loop.call_soon_threadsafe(stop)
            self._thread.join(_CLOSE_SECONDS)
        else:
            self._is_closed = True
            for cancel in list(self._cancels):
                cancel()

    def _shared_loop(self) -> asyncio.AbstractEventLoop | None:
        with self._lock:
            if self._loop is None and self._shares_loop and not self._is_closed:
                loop = asyncio.new_event_loop()
                run = contextvars.Context().run
                thread = threading.Thread(
                    None, run, "carillon_loop", (self._run, loop), daemon=True
                )
                thread.start()
                self._loop, self._thread = loop, thread
            return self._loop

    def _run(self, loop: asyncio.AbstractEventLoop) -> None:
        asyncio.set_event_loop(loop)
        # A task that stops the loop or calls `sys.exit` must not strand the other handlers.
        while not self._is_closed:
            with contextlib.suppress(SystemExit, KeyboardInterrupt):
                loop.run_forever()
        if tasks := asyncio.all_tasks(loop):
            for task in tasks:
                task.cancel()
            loop.run_until_complete(asyncio.wait(tasks))
        loop.run_until_complete(loop.shutdown_asyncgens())
        loop.close()

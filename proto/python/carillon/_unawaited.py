"""Finds the asyncio work that a handler has started without awaiting it.

The functions of modules use this file too, as `carillon_tasks`. It must therefore run on Python 3.8,
import nothing from the library, and import asyncio only for a coroutine.
"""

from __future__ import annotations

import _thread
import contextvars
import gc
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

MAX_SECONDS = 10
UNFINISHED = "the handler has returned, but some of its work has not ended in time"
_MAX_FAILURES = 100

current: contextvars.ContextVar[Work | None] = contextvars.ContextVar("carillon_work", default=None)
_task_class: Any = None
_collecting_thread = 0


class Work:
    """The tasks, executor calls and coroutines that one call of a handler has started."""

    def __init__(
        self,
        is_awaited: bool,
        deadline: float = float("inf"),
        no_retry: Callable[[], object] = lambda: None,
    ) -> None:
        """`deadline` is a time of `time.monotonic`. Without `is_awaited`, the work is only recorded."""
        self.is_awaited, self._deadline, self._no_retry = is_awaited, deadline, no_retry
        self.is_open = True
        #: Whether the handler's own code has ended, so that a cancellation could only spoil its outcome.
        self.has_ended = False
        self.futures: set[Any] = set()
        #: Has one item for each call that is running in an executor's thread.
        self.threads: list[None] = []
        self.never_awaited = ""
        self._failed: list[Any] = []

    def add(self, future: Any) -> None:
        if self.is_open and future not in self.futures:
            self.futures.add(future)
            future.add_done_callback(self._ended)

    def _ended(self, future: Any) -> None:
        # `gather` and `shield` move the exception to their own future, which may be forgotten too.
        for cell in getattr(future, "carillon_cells", ()):
            try:
                if hasattr(cell.cell_contents, "_log_traceback"):
                    self.add(cell.cell_contents)
            except ValueError:
                pass  # The variable is not set.
        self.futures.discard(future)
        if self.is_open and self.is_awaited and _has_unseen_exception(future):
            self._failed = [*filter(_has_unseen_exception, self._failed), future][:_MAX_FAILURES]

    @property
    def is_busy(self) -> bool:
        return not all(hasattr(one, "carillon_waited") for one in self.futures)

    def check(self) -> None:
        """Raises the exception of work that has failed, or has never started."""
        if not self.is_awaited:
            return
        for future in filter(_has_unseen_exception, self._failed):
            future.result()
        if self.never_awaited:
            raise RuntimeError(self.never_awaited)

    async def finish(self, has_failed: bool = False) -> None:
        """Waits for the work, and calls `check`. Unfinished work fails a handler that has not failed."""
        end = time.monotonic() + wait_seconds(MAX_SECONDS, self._deadline - time.monotonic())
        while self.is_awaited and self.is_busy and time.monotonic() < end:
            await sys.modules["asyncio"].sleep(0.002)
        is_unfinished = self.is_awaited and self.is_busy
        for future in self.futures if is_unfinished else ():
            future.carillon_waited = True
        self.check()
        if is_unfinished and not has_failed:
            self._no_retry()  # A retry would repeat the work, and might run beside it.
            raise RuntimeError(f"{UNFINISHED}: await it, or set await_work=False on the job")

    def close(self) -> None:
        """Leaves any further exceptions to asyncio, which logs them when their tasks are freed."""
        self.is_open, self._failed = False, []
        self.futures.clear()


def wait_seconds(limit: float, remaining: float) -> float:
    """Returns how long to wait for work, so that the wait does not cause the attempt's timeout."""
    return min(limit, remaining - min(1, remaining / 5)) if remaining > 0 else limit


def _has_unseen_exception(future: Any) -> bool:
    # asyncio has no public way to ask this, and `exception()` itself marks the exception as seen.
    return getattr(future, "_log_traceback", False) and not hasattr(future, "carillon_waited")


def _open_work() -> Work | None:
    work = current.get()
    return work if work and work.is_open else None


def _create_task(loop: Any, coroutine: Any, **options: Any) -> Any:
    global _task_class
    base = sys.modules["asyncio"].Task
    if not (work := _open_work()):
        return base(coroutine, loop=loop, **options)

    def add_done_callback(task: Any, callback: Any, **options: Any) -> None:
        if getattr(callback, "__module__", "") == "asyncio.tasks":
            if callback.__qualname__.startswith(("gather", "shield")):
                task.carillon_cells = callback.__closure__ or ()
            else:
                task.carillon_waited = True  # The caller of `wait` may ignore a task on purpose.
        base.add_done_callback(task, callback, **options)

    _task_class = _task_class or type("Task", (base,), {"add_done_callback": add_done_callback})
    task = _task_class(coroutine, loop=loop, **options)
    work.add(task)
    return task


def watch_loop(loop: Any) -> None:
    """Starts to record the loop's work. Libraries recognize some task factories, so another one stays."""
    if loop.get_task_factory() is not None:
        return
    loop.set_task_factory(_create_task)
    original = loop.run_in_executor

    def run_in_executor(executor: Any, function: Any, *arguments: Any) -> Any:
        if not (work := _open_work()):
            return original(executor, function, *arguments)

        def counted(*arguments: Any) -> Any:
            work.threads.append(None)
            try:
                return function(*arguments)
            finally:
                work.threads.pop()

        # A pool of processes could not pickle the wrapper.
        is_thread = executor is None or type(executor).__name__ == "ThreadPoolExecutor"
        future = original(executor, counted if is_thread else function, *arguments)
        work.add(future)
        return future

    if hasattr(loop, "__dict__"):
        loop.run_in_executor = run_in_executor


def watch_coroutines(warnings: Any) -> None:
    """Starts to record the coroutines that are dropped before they have started."""
    original: Any = getattr(warnings, "_warn_unawaited_coroutine", None)
    if getattr(original, "__module__", __name__) == __name__:
        return

    def dropped(coroutine: Any) -> None:
        # The garbage collector may run in any handler, and free the coroutine of another.
        is_collecting = _collecting_thread == _thread.get_ident()
        if (work := _open_work()) and work.is_awaited and not is_collecting:
            name = coroutine.__qualname__
            work.never_awaited = (
                f"coroutine {name!r} was never awaited, so it has not run: await it"
            )
        original(coroutine)

    def note_collection(phase: str, _: object) -> None:
        global _collecting_thread
        _collecting_thread = _thread.get_ident() if phase == "start" else 0

    warnings._warn_unawaited_coroutine = dropped
    gc.callbacks.append(note_collection)

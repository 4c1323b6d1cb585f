"""Runs handlers on threads that keep their thread-local state until a handler fails."""

from __future__ import annotations

import asyncio
import atexit
import contextlib
import contextvars
import gc
import os
import queue
import sys
import threading
import time
import traceback
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor

from .._nodes import logger

#: Calls a handler. Returns whether it has failed, and a function that reports its outcome.
Work = Callable[[], tuple[bool, Callable[[], None]]]
#: A finalizer may hang on a broken connection, which must not hold back the report.
_MAX_EXIT_SECONDS = 1


class Threads:
    """Ends a failed handler's thread, which may hold a broken connection, unless `keeps` is set."""

    def __init__(self, keeps: bool, exit_hooks: Sequence[Callable[[], object]] = ()) -> None:
        self._keeps, self._exit_hooks = keeps, exit_hooks
        self._ready: queue.SimpleQueue[Work | None] = queue.SimpleQueue()
        #: Has one item for each thread that waits for work.
        self._idle: list[None] = []

    def start(self, work: Work) -> None:
        """Raises `RuntimeError` if the host has no more threads."""
        try:
            self._idle.pop()
        except IndexError:
            threading.Thread(target=self._serve, name="carillon_handle", daemon=True).start()
        self._ready.put(work)

    def close(self) -> None:
        self._ready.put(None)

    def _serve(self) -> None:
        while work := self._ready.get():
            has_failed, report = contextvars.Context().run(work)
            if has_failed and not self._keeps:
                self._release_state()
                return _report_after_exit(report)
            _close_django_connections(only_old=True)
            # The report frees a slot. Its next work must find this thread idle, because an
            # additional thread could take more connections than the program's pool has.
            self._idle.append(None)
            report()
            del work, report  # An idle thread keeps no payload or secret.
        self.close()
        self._release_state()

    def _release_state(self) -> None:
        for hook in reversed(self._exit_hooks):
            try:
                hook()
            except BaseException:  # The attempt must be reported even after `sys.exit`.
                logger.exception("a hook of on_thread_exit has failed")
        _close_django_connections(only_old=False)


def skip_threads_at_exit(loop: asyncio.AbstractEventLoop | None) -> None:
    """Ends the process if it only waits for the threads of executors, at its end or that of `loop`.

    They may be doing the work of an abandoned handler, which another worker is repeating.
    """
    # The interpreter calls its exit hooks after it has joined the threads, the newest hook first.
    has_joined = threading.Event()
    atexit.register(has_joined.set)

    def waits_in_loop() -> bool:
        """`asyncio.run` joins the threads of `asyncio.to_thread` before it returns."""
        return bool(loop and loop.is_running() and getattr(loop, "_executor_shutdown_called", None))

    def watch() -> None:
        # Executors refuse work once the interpreter has begun to wait for their threads.
        with contextlib.suppress(RuntimeError), ThreadPoolExecutor(1) as probe:
            waits = 0
            while waits < 10 * _MAX_EXIT_SECONDS:
                probe.submit(time.sleep, 0.1).result()
                waits += waits_in_loop()
        while True:
            must_wait = _has_program_threads()
            if has_joined.wait(_MAX_EXIT_SECONDS):
                return
            if not must_wait:
                logger.warning("exiting, because a handler is still running after the drain time")
                os._exit(0)

    threading.Thread(target=watch, name="carillon_exit", daemon=True).start()


def _has_program_threads() -> bool:
    """Whether the interpreter waits for a thread that neither belongs to an executor nor joins one."""
    frames = sys._current_frames()
    return any(
        not any(
            frame.f_globals.get("__name__") == ThreadPoolExecutor.__module__
            for frame, _ in traceback.walk_stack(frames[thread.ident])
        )
        for thread in threading.enumerate()
        if not thread.daemon and thread is not threading.main_thread() and thread.ident in frames
    )


class _Collector:
    """Frees the reference cycles of ended threads, such as a session that holds a pooled connection.

    Python collects them only after many allocations, which never come while handlers wait for the pool.
    """

    #: The pause after a collection, as a multiple of its CPU time.
    _PAUSE_FACTOR = 20

    def __init__(self) -> None:
        self._waiting, self._collecting = threading.Lock(), threading.Lock()

    def collect(self) -> None:
        """Returns at once if another thread is already waiting to collect."""
        if gc.isenabled() and self._waiting.acquire(blocking=False):
            with self._collecting:
                self._waiting.release()
                start = time.thread_time()
                gc.collect()
                time.sleep((time.thread_time() - start) * self._PAUSE_FACTOR)


_collector = _Collector()


def _report_after_exit(report: Callable[[], None]) -> None:
    """Keeps the slot until this thread's locals are freed, because its successor needs their connection."""
    ending = threading.current_thread()

    def finish() -> None:
        ending.join(_MAX_EXIT_SECONDS)
        report()
        _collector.collect()

    try:
        threading.Thread(target=finish, name="carillon_cleanup", daemon=True).start()
    except RuntimeError:  # The host has no more threads.
        report()


def _close_django_connections(only_old: bool) -> None:
    """Django itself closes broken and expired connections only around web requests."""
    db = sys.modules.get("django.db")
    try:
        # Another thread may still be importing the module.
        if db and hasattr(db, "close_old_connections"):
            close = db.close_old_connections if only_old else db.connections.close_all
            if sys.modules["django.conf"].settings.configured:
                close()
    except Exception:
        logger.exception("cannot close Django's database connections")

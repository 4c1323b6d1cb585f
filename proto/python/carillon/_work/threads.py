"""Gives each handler a thread that holds no thread-local state of an earlier handler."""

from __future__ import annotations

import contextlib
import contextvars
import queue
import sys
import threading
from collections.abc import Callable

from .._nodes import logger
from . import thread_locals


class Threads:
    """Keeps a thread only if its handler has succeeded and, unless `reuses` is set, left no state in it.

    Replacing every thread would more than double the worker's CPU time for an empty job.
    """

    def __init__(self, reuses: bool) -> None:
        self._reuses = reuses
        self._ready: queue.SimpleQueue[Callable[[], bool] | None] = queue.SimpleQueue()
        #: Has one item for each thread that waits for work.
        self._idle: list[None] = []

    def start(self, work: Callable[[], bool]) -> None:
        """`work` returns whether it succeeded. Raises `RuntimeError` if the host has no more threads."""
        try:
            self._idle.pop()
        except IndexError:
            self._spawn()
        self._ready.put(work)

    def close(self) -> None:
        self._ready.put(None)

    def _spawn(self) -> None:
        threading.Thread(target=self._serve, name="carillon_handle", daemon=True).start()

    def _serve(self) -> None:
        has_state = bool if self._reuses else thread_locals.watch()
        while work := self._ready.get():
            if not contextvars.Context().run(work) or has_state():
                # Starting a thread blocks, so a successor is started here, where no work waits for it.
                with contextlib.suppress(RuntimeError):
                    self._spawn()
                    self._idle.append(None)
                break
            del work  # An idle thread keeps no payload or secret.
            self._idle.append(None)
        else:
            self.close()
        _close_connections()


def _close_connections() -> None:
    """Django leaves an ended thread's connections to the garbage collector, which may come too late."""
    connections = getattr(sys.modules.get("django.db"), "connections", None)
    try:
        if connections and sys.modules["django.conf"].settings.configured:
            connections.close_all()
    except Exception:
        logger.exception("cannot close Django's database connections")

"""Runs handlers on threads that keep their thread-local state until a handler fails."""

from __future__ import annotations

import contextvars
import queue
import sys
import threading
from collections.abc import Callable

from .._nodes import logger

#: Calls a handler. Returns whether it has failed, and a function that reports its outcome.
Work = Callable[[], tuple[bool, Callable[[], None]]]


class Threads:
    """Ends a failed handler's thread, which may hold a broken connection, unless `keeps` is set."""

    def __init__(self, keeps: bool) -> None:
        self._keeps = keeps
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
            ends = has_failed and not self._keeps
            _close_django_connections(only_old=not ends)
            if ends:
                return report()
            # The report frees a slot. Its next work must find this thread idle, because an
            # additional thread could take more connections than the program's pool has.
            self._idle.append(None)
            report()
            del work, report  # An idle thread keeps no payload or secret.
        self.close()
        _close_django_connections(only_old=False)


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

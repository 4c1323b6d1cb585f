"""Lets signals stop a worker, while processes forked by handlers keep the original signal handling."""

from __future__ import annotations

import contextlib
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

#: The signal handlers that were installed before the first worker started.
_replaced: dict[int, Any] = {}
_stops: list[Callable[[bool], None]] = []
#: When each signal first arrived.
_arrivals: dict[int, float] = {}
#: A signal to a process group arrives twice if a wrapper, such as `uv run`, also forwards it.
_ECHO_SECONDS = 1
_forking = threading.local()


@contextlib.contextmanager
def handled(stop: Callable[[bool], None], *numbers: int) -> Iterator[None]:
    """Calls `stop` on a signal, with True for a repeated one. All workers on the main thread stop together."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    _stops.append(stop)
    for number in numbers:
        _replaced.setdefault(number, signal.signal(number, _arrived))
    try:
        yield
    finally:
        _stops.remove(stop)
        if not _stops:
            _arrivals.clear()
            _restore()


def _arrived(number: int, _: object) -> None:
    now = time.monotonic()
    first = _arrivals.setdefault(number, now)
    for stop in _stops:
        stop(len(_arrivals) > 1 or now >= first + _ECHO_SECONDS)


def _restore() -> None:
    while _replaced:
        number, handler = _replaced.popitem()
        if signal.getsignal(number) is _arrived:
            signal.signal(number, handler or signal.SIG_DFL)


if sys.platform != "win32":
    # Python drops a signal that a child receives right after the fork, so a process pool would wait forever.
    def _block() -> None:
        _forking.mask = signal.pthread_sigmask(signal.SIG_BLOCK, list(_replaced))

    def _unblock() -> None:
        signal.pthread_sigmask(signal.SIG_SETMASK, _forking.mask)

    os.register_at_fork(after_in_child=_restore)
    os.register_at_fork(before=_block, after_in_parent=_unblock, after_in_child=_unblock)

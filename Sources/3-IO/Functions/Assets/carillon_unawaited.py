"""Finds the work that a function has started without waiting for it, and waits for that work.

Work is a thread, an executor's future, an asyncio task or a subprocess. If the function has waited for it
itself, even in vain, then the function has decided about it, and it is ignored here.
"""

from __future__ import annotations

import sys
import time

import carillon_tasks
from carillon_handler import _report

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from typing import Any

# A longer timer is probably a timeout that was never cancelled.
MAX_TIMER_SECONDS = 2
AWAITED, HANDLED = "_carillon_awaited", "_carillon_handled"

#: Maps each piece of work to a function that tells whether it has ended.
_running: dict[Any, Callable[[], object]] = {}
#: Each exception, with the objects through which the function could have waited for it.
_failures: list[tuple[BaseException, tuple[Any, ...]]] = []
_limit = 64
tasks = carillon_tasks.Work(True)


def _add(work: Any, has_ended: Callable[[], object]) -> None:
    global _limit
    if len(_running) >= _limit:
        _limit = 64 + 2 * _count_running()
    _running[work] = has_ended


def _count_running() -> int:
    for work, has_ended in _running.copy().items():
        if hasattr(work, AWAITED) or has_ended():
            _running.pop(work, None)
    return len(_running) + tasks.is_busy


def _add_failure(error: BaseException, *owners: Any) -> None:
    # Each exception keeps its frames, and most are retrieved a moment later.
    for failure in _failures[-2:]:
        if not _is_unnoticed(failure[1]) and failure in _failures:
            _failures.remove(failure)
    if len(_failures) < 1000:
        _failures.append((error, owners))


def _is_unnoticed(owners: Iterable[Any]) -> bool:
    return not any(hasattr(one, AWAITED) or hasattr(one, HANDLED) for one in owners)


def _wrap(owner: Any, name: str, before: Any = None, after: Any = None) -> None:
    """Calls the hooks with the arguments of each call. Another version of Python may lack the name."""
    if not (original := getattr(owner, name, None)):
        return

    def wrapper(*arguments: Any, **options: Any) -> Any:
        if before:
            before(*arguments, **options)
        result = original(*arguments, **options)
        if after:
            after(*arguments, **options)
        return result

    wrapper.__wrapped__ = original  # type: ignore[attr-defined]
    setattr(owner, name, wrapper)


def _marker(mark: str) -> Callable[..., None]:
    return lambda work, *_, **__: setattr(work, mark, True)


def _mark_all(works: Iterable[Any]) -> None:
    for work in works:
        setattr(work, AWAITED, True)


def _watch_threads(threading: Any) -> None:
    def started(thread: Any) -> None:
        # An executor's threads stay when they are idle.
        source = getattr(getattr(thread, "_target", None), "__module__", type(thread).__module__)
        is_timeout = isinstance(thread, threading.Timer) and thread.interval > MAX_TIMER_SECONDS
        if not (thread.daemon or is_timeout or str(source).startswith("concurrent.futures")):
            _add(thread, lambda: thread.ident and not thread.is_alive())

    def failed(report: Any) -> None:
        if isinstance(report.exc_value, Exception) and report.thread and not report.thread.daemon:
            _add_failure(report.exc_value, report.thread)

    _wrap(threading.Thread, "start", started)
    _wrap(threading.Thread, "join", _marker(AWAITED))
    if getattr(threading.excepthook, "__module__", "") == "_thread":
        _wrap(threading, "excepthook", failed)


def _watch_futures(base: Any) -> None:
    add_callback, exception = base.Future.add_done_callback, base.Future.exception

    def ended(future: Any) -> None:
        # Leaving an executor's `with` block joins its threads.
        if not future.cancelled() and (error := exception(future)):
            _add_failure(error, future, sys.modules["threading"].current_thread())
        _running.pop(future, None)

    def created(future: Any) -> None:
        if sys._getframe(2).f_globals.get("__name__", "").startswith("concurrent.futures"):
            _add(future, lambda: False)
            add_callback(future, ended)

    _wrap(base.Future, "__init__", after=created)
    _wrap(base.Future, "result", _marker(AWAITED))
    _wrap(base.Future, "exception", _marker(AWAITED))
    _wrap(base.Future, "add_done_callback", _marker(HANDLED))
    _wrap(
        getattr(base, "_AcquireFutures", None), "__enter__", lambda locks: _mark_all(locks.futures)
    )


def _watch_processes(subprocess: Any) -> None:
    def started(process: Any, *_: Any, **options: Any) -> None:
        if not options.get("start_new_session"):
            _add(process, lambda: process.poll() is not None)

    _wrap(subprocess.Popen, "__init__", after=started)
    _wrap(subprocess.Popen, "wait", _marker(AWAITED))


def watch(module: Any) -> None:
    """Starts to record the work of one of the modules in `carillon_launch.WorkModules`."""
    carillon_tasks.current.set(tasks)
    watchers = {"threading": _watch_threads, "subprocess": _watch_processes}
    watchers["warnings"] = carillon_tasks.watch_coroutines
    watchers.get(module.__name__, _watch_futures)(module)


def has_work() -> bool:
    return _count_running() > 0


def pauses(seconds: float, is_stopped: Callable[[], bool]) -> Iterable[float]:
    """Yields how long to sleep until the work has ended. Raises if it has failed, or has not ended."""
    end = time.monotonic() + seconds
    while _count_running() and not is_stopped() and time.monotonic() < end:
        yield 0.005
    is_unfinished = _count_running()
    _running.clear()
    tasks.check()
    tasks.close()
    for error, owners in _failures.copy():
        if _is_unnoticed(owners):
            raise error
    if is_unfinished and not is_stopped():
        _report({"final": True})  # A retry would repeat the work that has ended.
        raise RuntimeError(
            f"{carillon_tasks.UNFINISHED}: wait for it, or set MAX_UNAWAITED_SECONDS in the file "
            "(0 ends such work at once)"
        )

"""Restarts a worker's process when the code changes, with the file watcher of `runserver`.

Django's own supervisor kills its child, and exits if the new code cannot be imported. This one lets the
worker drain, and waits for the next change after a failure.
"""

from __future__ import annotations

import os
import queue
import signal
import subprocess
import threading
from collections.abc import Callable
from pathlib import Path

from django.apps import apps
from django.utils import autoreload

_CHILD = "CARILLON_RELOADED_WORKER"


def is_child() -> bool:
    # A command that a task starts must not inherit the variable.
    return os.environ.pop(_CHILD, None) is not None


def supervise(report: Callable[[str], None]) -> int:
    """Runs this command again in a child process until a signal arrives, and returns its exit status."""
    # A changed file, a signal's number, or None when the child has exited.
    events: queue.SimpleQueue[Path | int | None] = queue.SimpleQueue()
    for number in signal.SIGTERM, signal.SIGINT:
        signal.signal(number, lambda number, _: events.put(number))
    _watch(events.put)
    while True:
        child = subprocess.Popen(autoreload.get_child_arguments(), env={**os.environ, _CHILD: "1"})
        threading.Thread(target=_wait, args=[child, events.put], daemon=True).start()
        is_running, is_stopping, has_changed = True, False, False
        while is_running or not (is_stopping or has_changed):
            event = events.get()
            if isinstance(event, int):
                is_stopping = True
                child.send_signal(event)
            elif event is None:
                is_running = False
                if not (is_stopping or has_changed):
                    if child.returncode == 0:
                        return 0
                    report("The worker has failed, and restarts when a file changes.")
            elif not (is_stopping or has_changed):  # A second signal would cut the drain short.
                has_changed = True
                report(f"{event} has changed, so the worker restarts when its tasks have ended.")
                child.terminate()
        if is_stopping:
            return max(child.returncode, 0)


def _wait(child: subprocess.Popen[bytes], exited: Callable[[None], None]) -> None:
    child.wait()
    exited(None)


def _watch(changed: Callable[[Path], None]) -> None:
    def receive(file_path: Path, **_: object) -> bool:
        changed(file_path)
        return True  # Otherwise Django exits.

    autoreload.file_changed.connect(receive, weak=False)
    reloader = autoreload.get_reloader()
    # This process never imports the modules that are added later.
    for app in apps.get_app_configs():
        if "site-packages" not in Path(app.path).parts:
            reloader.watch_dir(Path(app.path), "**/*.py")
    threading.Thread(target=reloader.run, args=[threading.main_thread()], daemon=True).start()

"""Copies what a handler prints to its attempt's log. Secrets are also masked in the program's output."""

from __future__ import annotations

import contextlib
import logging
import os
import sys
import threading
from collections.abc import Iterable, Iterator
from contextvars import ContextVar
from typing import Any, TextIO

from .. import api
from .attempt import Attempt

current: ContextVar[Attempt | None] = ContextVar("carillon_attempt", default=None)
#: Set while `logging` handles a record, which `records.py` copies to the log. It collects the texts.
formatted: ContextVar[list[tuple[logging.LogRecord, str]] | None] = ContextVar(
    "carillon_formatted", default=None
)
#: The running attempts that have secrets, with the values of those secrets.
with_secrets: dict[Attempt, frozenset[bytes]] = {}
_STREAMS = {"stdout": api.LogLine.STDOUT, "stderr": api.LogLine.STDERR}
_lock = threading.Lock()
_workers = 0
#: Kept alive after use, because `print` in another thread holds no reference to the stream it writes to.
_outputs: dict[str, _Output] = {}

if sys.platform != "win32":
    # A forked process has no thread that would send its log.
    os.register_at_fork(after_in_child=lambda: current.set(None))


def without_secrets(text: str) -> str:
    """Masks the secrets of all running attempts, since a shared thread or task may work for any of them."""
    for attempt in {values: one for one, values in with_secrets.copy().items()}.values():
        text = attempt.masker.secrets(text)
    return text


class _Output:
    def __init__(self, original: TextIO, stream: int) -> None:
        self.original, self._stream = original, stream

    def write(self, text: str) -> int:
        attempt = current.get()
        if attempt is None:
            self.original.write(without_secrets(text))
        elif attempt.end is None and formatted.get() is None:
            attempt.write(text, self._stream, self._echo)
        else:
            self.original.write(attempt.masker.text(without_secrets(text)))
        return len(text)

    def _echo(self, lines: str) -> None:
        # The log has the lines, so a closed pipe or a narrow encoding must not fail the attempt.
        with contextlib.suppress(OSError, ValueError):
            self.original.write(without_secrets(lines))

    def writelines(self, lines: Iterable[str]) -> None:
        self.write("".join(lines))

    def isatty(self) -> bool:
        return current.get() is None and self.original.isatty()

    def __getattr__(self, name: str) -> Any:
        return getattr(self.original, name)


@contextlib.contextmanager
def captured() -> Iterator[None]:
    global _workers
    with _lock:
        _workers += 1
        for name, stream in _STREAMS.items():
            if _workers == 1 and getattr(sys, name):
                _outputs[name] = _Output(getattr(sys, name), stream)
                setattr(sys, name, _outputs[name])
    try:
        yield
    finally:
        with _lock:
            _workers -= 1
            for name, output in _outputs.items():
                if not _workers and getattr(sys, name) is output:
                    setattr(sys, name, output.original)

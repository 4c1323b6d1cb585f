"""Masks the `logging` records of a handler, and copies them to its attempt's log.

This wraps two methods of `logging.Handler`. A handler of our own on the root logger could not mask what
the program's handlers write. It would also disable `basicConfig`, and `dictConfig` would remove it.
"""

from __future__ import annotations

import contextlib
import logging
import threading
from contextvars import ContextVar
from typing import Any

from .. import api
from . import output

_FORMATTER = logging.Formatter(logging.BASIC_FORMAT)
#: The last record that was copied, because several of the program's handlers may receive it.
_copied: ContextVar[logging.LogRecord | None] = ContextVar("carillon_copied", default=None)
_installed = threading.Lock()


def install() -> None:
    """The wrappers have no effect while no attempt is running, so they are never removed."""
    if not _installed.acquire(blocking=False):
        return
    original_handle, original_format = logging.Handler.handle, logging.Handler.format

    def format(self: logging.Handler, record: logging.LogRecord) -> str:
        text, attempt = original_format(self, record), output.current.get()
        if not isinstance(text, str):
            return text
        text = output.without_secrets(text)
        if attempt is None:
            return text
        if (texts := output.formatted.get()) is not None:
            texts.append((record, text))
        return attempt.masker.text(text)

    def handle(self: logging.Handler, record: logging.LogRecord) -> Any:
        attempt = output.current.get()
        if attempt is None or output.formatted.get() is not None:
            return original_handle(self, record)
        # Some handlers send or keep the record without formatting it. `logging` reports a bad record.
        with contextlib.suppress(Exception):
            message = record.getMessage()
            masked = attempt.masker.secrets(output.without_secrets(message))
            if masked != message and not isinstance(record.msg, dict):
                record.msg, record.args = masked, ()
        texts: list[tuple[logging.LogRecord, str]] = []
        token = output.formatted.set(texts)
        try:
            accepted = original_handle(self, record)
        finally:
            output.formatted.reset(token)
        if accepted and _copied.get() is not record:
            _copied.set(record)
            with contextlib.suppress(Exception):
                # A filter may have replaced the record.
                own = dict(texts).get(
                    accepted if isinstance(accepted, logging.LogRecord) else record
                )
                attempt.write(f"{own or _FORMATTER.format(record)}\n", api.LogLine.STDERR)
        return accepted

    logging.Handler.handle = handle  # type: ignore[method-assign]
    logging.Handler.format = format  # type: ignore[method-assign]

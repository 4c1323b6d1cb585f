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
#: The attributes that `logging` sets itself. The message and the exception are masked separately.
_STANDARD = vars(logging.LogRecord("", 0, "", 0, "", (), None)).keys() - {"exc_text", "stack_info"}
_MAX_DEPTH = 6


def _mask_attributes(record: logging.LogRecord) -> None:
    if record.exc_info:
        text = _FORMATTER.formatException(record.exc_info)
        # The program may still need the exception itself, so the record gets its text instead.
        if output.without_secrets(text) != text:
            record.exc_info, record.exc_text = None, text
    for name, value in vars(record).items():
        if name not in _STANDARD or (name == "msg" and isinstance(value, dict)):
            setattr(record, name, _masked(value, _MAX_DEPTH))


def _masked(value: Any, depth: int) -> Any:
    """Returns a masked copy, or the value itself if it contains no secret."""
    if isinstance(value, (str, BaseException)):
        text = output.without_secrets(str(value))
        return value if text == str(value) else text
    if not depth or not isinstance(value, (dict, list, tuple, set)):
        return value
    old = list(value.values() if isinstance(value, dict) else value)
    new = [_masked(one, depth - 1) for one in old]
    if all(a is b for a, b in zip(old, new)):
        return value
    return dict(zip(value, new)) if isinstance(value, dict) else new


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
        if output.with_secrets:
            with contextlib.suppress(Exception):
                _mask_attributes(record)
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

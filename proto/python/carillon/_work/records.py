"""Masks the `logging` records of a handler, and copies them to its attempt's log.

This wraps two methods of `logging.Handler`. A handler of our own on the root logger could not mask what
the program's handlers write. It would also disable `basicConfig`, and `dictConfig` would remove it.
"""

from __future__ import annotations

import contextlib
import dataclasses
import logging
import threading
from collections.abc import Callable
from contextvars import ContextVar
from typing import Any

from .. import api
from . import output

_FORMATTER = logging.Formatter(logging.BASIC_FORMAT)
#: The last record that was copied, because several of the program's handlers may receive it.
_copied: ContextVar[logging.LogRecord | None] = ContextVar("carillon_copied", default=None)
_installed = threading.Lock()
#: The attributes of a record that `logging` sets itself, and that hold none of the program's data.
_OWN_ATTRIBUTES = vars(logging.LogRecord("", 0, "", 0, "", (), None)).keys() - {
    "msg",
    "args",
    "exc_text",
    "stack_info",
}


class MaskedError(Exception):
    """Replaces a logged exception that contains a secret. Its message is the masked traceback."""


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
        if output.formatted.get() is not None:
            return original_handle(self, record)
        # A task may outlive its attempt, which is then no longer among those with secrets.
        if attempt is not None and attempt.lease.secrets:
            _mask_record(record, lambda text: attempt.masker.secrets(output.without_secrets(text)))
        elif output.with_secrets:
            _mask_record(record, output.without_secrets)
        if attempt is None:
            return original_handle(self, record)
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


def _mask_record(record: logging.LogRecord, mask: Callable[[str], str]) -> None:
    """Masks the record itself, because some handlers send or keep it without formatting it."""
    # `logging` reports a bad record, whose other parts must still be masked.
    with contextlib.suppress(Exception):
        message = record.getMessage()
        if (masked := mask(message)) != message and not isinstance(record.msg, dict):
            record.msg, record.args = masked, ()
    with contextlib.suppress(Exception):
        trace = _FORMATTER.formatException(record.exc_info) if record.exc_info else ""
        if (masked := mask(trace)) != trace:
            record.exc_info, record.exc_text = (MaskedError, MaskedError(masked), None), masked
    for name in vars(record).keys() - _OWN_ATTRIBUTES:
        with contextlib.suppress(Exception):
            setattr(record, name, _masked(getattr(record, name), mask, {}))


def _masked(value: Any, mask: Callable[[str], str], seen: dict[int, tuple[Any, Any]]) -> Any:
    """Returns a masked copy if the value has a secret, and otherwise the value itself.

    Objects of other types are not examined, because printing one may run a database query.
    """
    if isinstance(value, (str, bytes, BaseException)):
        text = value if isinstance(value, str) else str(value)
        return value if (masked := mask(text)) == text else masked
    if id(value) in seen:
        return seen[id(value)][1]
    kind: Callable[[list[Any]], Any] = dict
    if isinstance(value, dict):
        parts = list(value.items())
    elif dataclasses.is_dataclass(type(value)):
        parts = [(one.name, getattr(value, one.name, None)) for one in dataclasses.fields(value)]
    elif isinstance(value, (list, tuple, set, frozenset)):
        parts, kind = list(value), list if isinstance(value, list) else tuple
    else:
        return value
    # This entry cuts a cycle, through which a copy would lead back to the secret.
    seen[id(value)] = value, "..."
    copies = [_masked(part, mask, seen) for part in parts]
    is_same = all(copy is part for copy, part in zip(copies, parts))
    seen[id(value)] = value, value if is_same else kind(copies)
    return seen[id(value)][1]

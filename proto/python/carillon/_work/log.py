"""The log of one attempt: the handler's threads write, and the session takes chunks."""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable
from typing import NamedTuple

from .. import api
from .._masking import Masker
from .._masking.patterns import PrivateKeys
from .._values import sendable

_CHUNK_BYTES = 16 << 10
_MAX_LINE_BYTES = 16 << 10
#: With 4 MiB of unsent output, the handler blocks, as it would on a full pipe.
_MAX_CHUNKS = 256
_DEFAULT_LIMIT = 16 << 20
#: The tail of a long log is sent only after the handler has returned, so it is kept small.
_MAX_TAIL_BYTES = 256 << 10
#: The space reserved for the line that reports omitted output.
_GAP_LINE_BYTES = 112
#: After an overlong line is cut, this many more characters are dropped, because they may complete a secret.
_CUT_CHARACTERS = 64 << 10


class _Line(NamedTuple):
    text: str
    size: int
    stream: int
    microseconds: int


class Log:
    """A log that exceeds its limit keeps its beginning and its end, unless overflow fails the attempt."""

    def __init__(self, lease: api.Lease, masker: Masker) -> None:
        self.limit = lease.logs.limit_bytes or _DEFAULT_LIMIT
        self.overflow = 0
        self._keeps_end = lease.logs.overflow != api.LogPolicy.FAIL
        self._tail_limit = min(self.limit // 2, _MAX_TAIL_BYTES if self._keeps_end else 256)
        # The newest lines, once the beginning is full. They are sent when the attempt ends.
        self._tail: deque[_Line] | None = None
        self._tail_size = 0
        self._lease, self._masker = lease, masker
        # Masking takes time, so the session never waits for this lock.
        self._writing = threading.RLock()
        self._unended: dict[int, list[str]] = {}
        self._unended_size: dict[int, int] = {}
        self._to_skip: dict[int, int] = {}
        self._keys: dict[int, PrivateKeys] = {}
        self._echoes: dict[int, Callable[[str], None] | None] = {}
        self._room = threading.Condition()
        self._chunks: deque[tuple[bytearray, int]] = deque()
        self._written = self._accepted = self._refused = 0
        self._is_closed = False

    def write(self, text: str, stream: int, echo: Callable[[str], None] | None = None) -> None:
        """Buffers text until the line is complete, because a secret may be written in pieces.

        `echo` also receives the complete lines, after they have been masked.
        """
        with self._writing:
            self._echoes[stream] = echo
            if (self.overflow and not self._keeps_end) or self._is_closed:
                self.overflow += len(text.encode(errors="replace"))
                return
            lines, newline, rest = self._after_cut(text, stream).rpartition("\n")
            if newline:
                self._emit(stream, lines)
            if rest:
                self._unended.setdefault(stream, []).append(rest)
                self._unended_size[stream] = self._unended_size.get(stream, 0) + len(rest)
                if self._unended_size[stream] > self.limit:
                    self._emit(stream, is_cut=True)
                    self._to_skip[stream] = _CUT_CHARACTERS

    def _after_cut(self, text: str, stream: int) -> str:
        count = self._to_skip.pop(stream, 0)
        if not count:
            return text
        skipped, newline, _ = text[:count].partition("\n")
        if not newline:
            self._to_skip[stream] = count - len(skipped)
        if skipped:
            with self._room:
                self._tail = self._tail or deque()
                self._trim(0)
                self.overflow += len(skipped.encode(errors="replace"))
        return text[len(skipped) :]

    def flush(self, is_cut: bool) -> None:
        with self._writing:
            for stream in list(self._unended):
                self._emit(stream, is_cut=is_cut)

    def close(self) -> None:
        with self._room:
            if not self._is_closed:
                self._append_tail()
            self._is_closed = True
            self._room.notify_all()

    def take(self) -> api.LogChunk | None:
        """Returns the next chunk. The previous chunk must have been acknowledged or rejected."""
        with self._room:
            if not self._chunks:
                return None
            data, size = self._chunks.popleft()
            is_last = self._is_closed and not self._chunks
            self._room.notify_all()
        return api.LogChunk(
            execution=self._lease.execution,
            token=self._lease.token,
            attempt=self._lease.attempt,
            offset=self._accepted,
            data=bytes(data),
            uncompressed_bytes=size,
            last=is_last,
            dropped_bytes=self.overflow + self._refused if is_last else 0,
        )

    def answered(self, chunk: api.LogChunk, is_accepted: bool) -> None:
        if is_accepted:
            self._accepted += chunk.uncompressed_bytes
        else:
            self._refused += chunk.uncompressed_bytes

    def count(self, report: api.AttemptReport) -> None:
        report.log_bytes, report.log_dropped_bytes = self._accepted, self.overflow + self._refused

    @property
    def backlog(self) -> int:
        return len(self._chunks)

    def _emit(self, stream: int, end: str = "", is_cut: bool = False) -> None:
        self._unended_size[stream] = 0
        text = "".join(self._unended.pop(stream, ())) + end
        keys = self._keys.setdefault(stream, PrivateKeys())
        text = self._masker.text(text, keys, is_cut)
        if echo := self._echoes.get(stream):
            echo(f"{text}\n")
        for line in text.split("\n"):
            # A terminal shows only the last state of a line that is redrawn.
            line, start = line.rstrip("\r").rpartition("\r")[2], 0
            while start < max(1, len(line)):
                part = sendable(line[start : start + _MAX_LINE_BYTES], _MAX_LINE_BYTES)
                start += max(1, len(part))
                self._add(part, len(part.encode()) + (start >= len(line)), stream)

    def _add(self, text: str, size: int, stream: int) -> None:
        with self._room:
            while len(self._chunks) >= _MAX_CHUNKS and not self._is_closed:
                self._room.wait()
            line = _Line(text, size, stream, time.time_ns() // 1000)
            if self._is_closed:
                return
            if self._tail is None:
                room = self.limit - self._tail_limit - self._written
                if size <= room:
                    self._append(line)
                    return
                self._tail = deque()
                # Otherwise a single long line could leave the beginning of the log empty.
                start = text.encode()[:room].decode(errors="ignore")
                if start and size > self._tail_limit // 4:
                    taken = len(start.encode())
                    self._append(line._replace(text=start, size=taken))
                    line = line._replace(text=text[len(start) :], size=size - taken)
            self._tail.append(line)
            self._tail_size += line.size
            self._trim(self.limit - self._written)

    def _trim(self, capacity: int) -> None:
        """Drops the oldest lines of the tail until it fits. A long line loses only its beginning."""
        while self._tail and self._tail_size > capacity:
            line, excess = self._tail.popleft(), self._tail_size - capacity
            removed = line.size
            if line.size > max(excess, capacity // 4):
                encoded = line.text.encode()
                rest = encoded[excess:].decode(errors="ignore")
                removed = len(encoded) - len(rest.encode())
                self._tail.appendleft(line._replace(text=rest, size=line.size - removed))
            self._tail_size -= removed
            self.overflow += removed

    def _append_tail(self) -> None:
        if self.overflow:
            self._trim(self.limit - self._written - _GAP_LINE_BYTES if self._keeps_end else 0)
            text = (
                f"{self.overflow} bytes of output were omitted here "
                f"because the log is limited to {self.limit} bytes"
            )
            now = self._tail[0].microseconds if self._tail else time.time_ns() // 1000
            self._append(_Line(text, len(text) + 1, api.LogLine.SYSTEM, now), self.overflow)
        for line in self._tail or ():
            self._append(line)

    def _append(self, new: _Line, dropped: int = 0) -> None:
        lines = api.LogLines()
        line = lines.lines.add(
            offset=self._written,
            stream=new.stream,
            text=new.text,
            attempt=self._lease.attempt,
            dropped_bytes=dropped,
        )
        line.time.FromMicroseconds(new.microseconds)
        has_room = self._chunks and len(self._chunks[-1][0]) < _CHUNK_BYTES
        data, before = self._chunks.pop() if has_room else (bytearray(), 0)
        data += lines.SerializeToString()
        self._chunks.append((data, before + new.size))
        self._written += new.size

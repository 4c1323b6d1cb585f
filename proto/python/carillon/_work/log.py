"""The log of one attempt: the handler's threads write, and the session takes chunks."""

from __future__ import annotations

import threading
import time
from collections import deque

from .. import api
from .._masking import Masker
from .._masking.patterns import PrivateKeys
from .._values import sendable

_CHUNK_BYTES = 16 << 10
_MAX_LINE_BYTES = 16 << 10
#: With 4 MiB unsent the handler waits, as it would at a pipe.
_MAX_CHUNKS = 256
_DEFAULT_LIMIT = 16 << 20


class Log:
    def __init__(self, lease: api.Lease, masker: Masker) -> None:
        self.limit = lease.logs.limit_bytes or _DEFAULT_LIMIT
        self.overflow = 0
        self._lease, self._masker = lease, masker
        # Masking takes time, so the session never waits for this lock.
        self._writing = threading.RLock()
        self._unended: dict[int, list[str]] = {}
        self._unended_size: dict[int, int] = {}
        self._keys: dict[int, PrivateKeys] = {}
        self._room = threading.Condition()
        self._chunks: deque[tuple[bytearray, int]] = deque()
        self._written = self._accepted = self._refused = 0
        self._is_closed = False

    def write(self, text: str, stream: int) -> None:
        """A line waits for its end, since a secret may be written in pieces."""
        with self._writing:
            if self.overflow or self._is_closed:
                self.overflow += len(text.encode(errors="replace"))
                return
            lines, newline, rest = text.rpartition("\n")
            if newline:
                self._emit(stream, lines)
            if rest:
                self._unended.setdefault(stream, []).append(rest)
                self._unended_size[stream] = self._unended_size.get(stream, 0) + len(rest)
                if self._unended_size[stream] > self.limit:
                    self._emit(stream, is_cut=True)

    def flush(self, is_cut: bool) -> None:
        with self._writing:
            for stream in list(self._unended):
                self._emit(stream, is_cut=is_cut)

    def close(self) -> None:
        with self._room:
            if self.overflow and not self._is_closed:
                # In a chunk of its own: only the last one may exceed the limit.
                self._chunks.append((bytearray(), 0))
                text = f"{self.overflow} bytes of output are over the limit and left out"
                self._append(text, len(text) + 1, api.LogLine.SYSTEM)
            self._is_closed = True
            self._room.notify_all()

    def take(self) -> api.LogChunk | None:
        """The next chunk. The one before it has to be answered."""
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
        for line in self._masker.text(text, keys, is_cut).split("\n"):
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
            if self.overflow or self._written + size > self.limit:
                self.overflow += size
            elif not self._is_closed:
                self._append(text, size, stream)

    def _append(self, text: str, size: int, stream: int) -> None:
        lines = api.LogLines()
        line = lines.lines.add(
            offset=self._written, stream=stream, text=text, attempt=self._lease.attempt
        )
        line.time.FromMicroseconds(time.time_ns() // 1000)
        has_room = self._chunks and len(self._chunks[-1][0]) < _CHUNK_BYTES
        data, before = self._chunks.pop() if has_room else (bytearray(), 0)
        data += lines.SerializeToString()
        self._chunks.append((data, before + size))
        self._written += size

"""Two implementations of a `Work` stream.

grpcio's public streaming API passes each message through several threads and writes it to the socket
separately, which dominates the cost of a short job. `DirectStream` therefore uses grpcio's internal API.
`PublicStream` is the fallback for when that API has changed, or an interceptor wraps the channel.
"""

from __future__ import annotations

import importlib
import threading
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any

import grpc

from .._errors import Error, error_of_call, error_of_status

_PATH = "/carillon.v1.WorkerService/Work"


class Unsupported(Exception):
    """Raised if this version of grpcio does not support `DirectStream`."""


class Stream:
    """The caller must hold `lock` for all methods except `read`. The stream holds it when calling `source`."""

    def __init__(
        self,
        channel: grpc.Channel,
        metadata: tuple[tuple[str, str], ...],
        hello: bytes,
        source: Callable[[], list[bytes]],
        lock: threading.Lock,
    ) -> None:
        self._channel: Any = channel
        self._metadata, self._source, self._lock = metadata, source, lock
        self._unsent = deque([hello])
        self._changed = threading.Condition(lock)
        self._call: Any = None
        self.is_cancelled = False

    def read(self, receive: Callable[[bytes], None]) -> Error:
        """Opens the stream, and returns its status when it has ended."""
        raise NotImplementedError

    def wake(self) -> None:
        """Tells the stream that the source may have new messages."""
        raise NotImplementedError

    def cancel(self) -> None:
        raise NotImplementedError

    def _next(self) -> bytes | None:
        if not self._unsent:
            self._unsent.extend(self._source())
        return self._unsent.popleft() if self._unsent else None


class PublicStream(Stream):
    _has_ended = False

    def read(self, receive: Callable[[bytes], None]) -> Error:
        with self._lock:
            self._call = self._channel.stream_stream(_PATH)(
                self._requests(), metadata=self._metadata
            )
            if self.is_cancelled:
                self.cancel()
        try:
            for data in self._call:
                receive(data)
        except grpc.RpcError as error:
            return error_of_call(error.with_traceback(None))
        finally:
            with self._lock:
                self._has_ended = True
                self.wake()
        return Error(grpc.StatusCode.OK, "the stream has ended")

    def wake(self) -> None:
        self._changed.notify()

    def cancel(self) -> None:
        self.is_cancelled = True
        if hasattr(self._call, "cancel"):  # Some interceptors return a plain generator.
            self._call.cancel()

    def _requests(self) -> Iterator[bytes]:
        while True:
            with self._lock:
                data = None
                while not self._has_ended and (data := self._next()) is None:
                    self._changed.wait()
            if data is None:
                return
            yield data


class DirectStream(Stream):
    _is_writable = False
    #: The number of operations that have not completed yet.
    _due = 0

    def read(self, receive: Callable[[bytes], None]) -> Error:
        try:
            self._open()
            return self._read(receive)
        except (AttributeError, ImportError, TypeError) as error:
            with self._lock:
                self.cancel()
            raise Unsupported(str(error)) from error

    def wake(self) -> None:
        if self._is_writable and (data := self._next()) is not None:
            self._is_writable = False
            flags = self._buffer_hint if self._unsent else 0
            self._operate(self._core.SendMessageOperation(data, flags), "sent")

    def cancel(self) -> None:
        self.is_cancelled, self._is_writable = True, False
        if self._call:
            self._call.cancel(grpc.StatusCode.CANCELLED.value[0], "given up")

    def _open(self) -> None:
        core = self._core = importlib.import_module("grpc._cython.cygrpc")
        self._buffer_hint = core.WriteFlag.buffer_hint
        batches = (
            (
                (
                    core.SendInitialMetadataOperation(self._metadata, 0),
                    core.SendMessageOperation(self._next(), 0),
                ),
                "sent",
            ),
            ((core.ReceiveInitialMetadataOperation(0),), "headers"),
            ((core.ReceiveStatusOnClientOperation(0),), "status"),
        )
        with self._lock:
            self._call = self._channel._channel.segregated_call(
                0, _PATH.encode(), None, None, self._metadata, None, batches
            )
            self._due = len(batches)
            self._operate(core.ReceiveMessageOperation(0), "received")
            if self.is_cancelled:
                self.cancel()

    def _read(self, receive: Callable[[bytes], None]) -> Error:
        while True:
            event = self._call.next_event()
            data = event.batch_operations[0].message() if event.tag == "received" else None
            if data is not None:
                receive(data)
            with self._lock:
                self._due -= 1
                if data is not None:
                    self._operate(self._core.ReceiveMessageOperation(0), "received")
                elif event.tag == "sent":
                    self._is_writable = bool(event.success) and not self.is_cancelled
                    self.wake()
                elif event.tag == "status":
                    status = event.batch_operations[0]
                if not self._due:
                    self._is_writable = False
                    return error_of_status(status.code(), status)

    def _operate(self, operation: Any, tag: str) -> None:
        if self._call.operate((operation,), tag):
            self._due += 1

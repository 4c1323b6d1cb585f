"""Renews a session on a connection of its own, because the calls of one connection share its send buffer."""

from __future__ import annotations

import contextlib
import secrets
from typing import Any

import grpc

from .. import api
from .._nodes import Nodes


class KeepAlive:
    """Has at most one open call, and never blocks. The stream's own deadline deals with failures."""

    def __init__(self, nodes: Nodes) -> None:
        self._nodes = nodes
        self._channel: grpc.Channel | None = None
        self._call: Any = None

    def send(self, address: str, request: api.KeepAliveRequest) -> None:
        if self._call:
            self._call.cancel()
        self._channel, self._call = self._channel or self._nodes.connect(address), None
        stub: Any = self._channel.unary_unary(
            api.WorkerService.KeepAlive.path, response_deserializer=api.KeepAliveResponse.FromString
        )
        # The padding fills a packet, so that a path that loses large packets does not pass for a slow one.
        metadata = (*self._nodes.metadata(), ("carillon-padding", secrets.token_hex(1200)))
        with contextlib.suppress(RuntimeError):  # grpcio could not start its thread.
            self._call = stub.future(request.SerializeToString(), None, metadata)

    def take_response(self) -> api.KeepAliveResponse | None:
        if not self._call or not self._call.done():
            return None
        call, self._call = self._call, None
        return call.result() if call.code() == grpc.StatusCode.OK else None

    def close(self) -> None:
        if self._channel:
            self._channel.close()
        self._channel = self._call = None

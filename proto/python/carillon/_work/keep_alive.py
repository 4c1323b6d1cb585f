"""Renews a session on a connection of its own, because the calls of one connection share its send buffer."""

from __future__ import annotations

import contextlib
import secrets
from typing import Any

import grpc

from .. import api
from .._connection import guard
from .._errors import Unavailable
from .._members import IDENTIFY
from .._nodes import Nodes


class KeepAlive:
    """Has at most one open call, and never blocks. The stream's own deadline deals with failures."""

    def __init__(self, nodes: Nodes) -> None:
        self._nodes = nodes
        self._channel: grpc.Channel | None = None
        self._call: Any = None
        #: The address and the request, while `_call` asks a learned address for its cluster's ID.
        self._waiting: tuple[str, api.KeepAliveRequest] | None = None

    def send(self, address: str, request: api.KeepAliveRequest) -> None:
        if self._waiting:
            self._waiting = address, request
            return
        if self._call:
            self._call.cancel()
        needs_proof = self._nodes.members.is_learned(address) and not (
            self._channel and self._nodes.is_proved(self._channel) and guard(self._channel)
        )
        if needs_proof:
            self.close()
        self._channel, self._call = self._channel or self._nodes.connect(address), None
        if needs_proof:
            proof: Any = self._channel.unary_unary(api.ClusterService.GetEndpoints.path)
            with contextlib.suppress(RuntimeError):
                self._call, self._waiting = proof.future(b"", None, IDENTIFY), (address, request)
            return
        stub: Any = self._channel.unary_unary(
            api.WorkerService.KeepAlive.path, response_deserializer=api.KeepAliveResponse.FromString
        )
        # The padding fills a packet, so that a path that loses large packets does not pass for a slow one.
        padding = "carillon-padding", secrets.token_hex(1200)
        metadata = (*self._nodes.metadata(self._channel), padding)
        # grpcio may be unable to start its thread, and the guard may have closed the channel.
        with contextlib.suppress(RuntimeError, ValueError):
            self._call = stub.future(request.SerializeToString(), None, metadata)

    def take_response(self) -> api.KeepAliveResponse | None:
        if not self._call or not self._call.done():
            return None
        call, self._call = self._call, None
        if self._waiting and self._channel:
            (address, request), self._waiting = self._waiting, None
            try:
                self._nodes.check_proof(address, self._channel, call)
                self.send(address, request)
            except Unavailable:
                self.close()
            return None
        return call.result() if call.code() == grpc.StatusCode.OK else None

    def close(self) -> None:
        if self._channel:
            self._channel.close()
        self._channel = self._call = self._waiting = None

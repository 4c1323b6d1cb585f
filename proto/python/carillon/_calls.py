"""Calls with retries. Each call is a generator of steps, so threads and asyncio can share the code."""

from __future__ import annotations

import asyncio
import contextlib
import math
import os
import random
import time
from collections.abc import Callable, Generator, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar, Union

import grpc

from . import api
from ._connection import ClosedCall, guard, is_lost
from ._errors import Error, Unavailable, error_of_call, trailers
from ._members import IDENTIFY
from ._method import Method, Request, Response
from ._nodes import Credentials, Nodes
from ._values import Seconds, to_seconds

if TYPE_CHECKING:
    from typing_extensions import Unpack

#: Seconds to wait for a response before trying the next node. Doubles on each retry, for slow calls.
FIRST_PATIENCE = 2.0
#: Outages shorter than this many seconds, such as an election, are not logged.
QUIET_OUTAGE = 2.0
#: Seconds between looks at a response's trailers, which name the leader. Reading them makes a call
#: more expensive, and a former leader forwards calls in the meantime.
_LEADER_INTERVAL = 0.05


class Send(NamedTuple):
    stub: grpc.UnaryUnaryMultiCallable[bytes, bytes]
    body: bytes
    timeout: float
    metadata: tuple[tuple[str, str], ...]
    #: If false, the response's bytes may stand in for a successful call.
    needs_trailers: bool


T = TypeVar("T")
#: Yields either a number of seconds to sleep, or a request. For a request, it receives the finished call.
Steps = Generator[Union[Send, float], Any, T]


class Caller:
    def __init__(
        self,
        endpoints: str | Sequence[str] | None = None,
        *,
        timeout: Seconds = 30,
        idempotency_ttl: Seconds | None = None,
        **credentials: Unpack[Credentials],
    ) -> None:
        """Creates a client. It connects on the first call.

        `endpoints` lists the nodes as HOST:PORT, and defaults to `CARILLON_ENDPOINTS` or the newest login's.
        `timeout` is the time for which each call is retried, unless the call has a `call_timeout`.
        `idempotency_ttl` is how long the cluster keeps an `idempotency_key`, unless the call says otherwise.
        """
        self._timeout = _positive(timeout, "timeout")
        self._key_ttl = (
            None if idempotency_ttl is None else _positive(idempotency_ttl, "idempotency_ttl")
        )
        self._nodes = Nodes(endpoints, credentials)

    def _seconds(self, call_timeout: Seconds | None) -> float:
        return self._timeout if call_timeout is None else _positive(call_timeout, "call_timeout")

    def _ttl_header(self, ttl: Seconds | None) -> tuple[tuple[str, str], ...]:
        seconds = self._key_ttl if ttl is None else _positive(ttl, "idempotency_ttl")
        return (("idempotency-ttl", f"{math.ceil(seconds)}s"),) if seconds else ()


def _positive(timeout: Seconds, name: str) -> float:
    seconds = to_seconds(timeout, name)
    if not 0 < seconds < math.inf:
        raise ValueError(f"{name} must be a positive number of seconds, not {timeout!r}")
    return seconds


def trusted_channel(nodes: Nodes, address: str, timeout: float = FIRST_PATIENCE) -> Steps[Any]:
    """Returns a channel for calls. Raises `Unavailable` unless a learned address proves its cluster."""
    if address in nodes.addresses and nodes.needs_login(address):
        yield from nodes.find_login(address, timeout)
    channel = nodes.channel(address)
    if address not in nodes.addresses and not nodes.is_proved(channel):
        guard(
            channel
        )  # Otherwise, one thread's proof could reconnect after another's has succeeded.
        stub: Any = channel.unary_unary(api.ClusterService.GetEndpoints.path)
        call = yield Send(stub, b"", timeout, IDENTIFY, True)
        nodes.check_proof(address, channel, call)
    return channel


def retried(
    nodes: Nodes,
    method: Method[Request, Response],
    request: Request,
    timeout: float,
    key: str | None = None,
    patience: float = FIRST_PATIENCE,
    on_outage: Callable[[Exception], None] | None = None,
    headers: tuple[tuple[str, str], ...] = (),
) -> Steps[Response]:
    # Requests with the same idempotency key must have identical bytes, even across processes.
    body = request.SerializeToString(deterministic=True)
    keys: tuple[tuple[str, str], ...] = ()
    if key is not None:
        if not (0 < len(key) <= 128 and key.isascii() and key.isprintable()):
            raise ValueError(
                f"invalid idempotency key {key!r}: use 1 to 128 printable ASCII characters"
            )
        keys = (("idempotency-key", key),)
    elif method.needs_key:
        keys = (
            ("idempotency-key", os.urandom(16).hex()),
            ("idempotency-ttl", f"{int(timeout) + 60}s"),
        )
    start, pause, has_warned = time.monotonic(), 0.02, False
    may_omit_key = key is None and method.needs_key
    while True:
        address = nodes.preferred
        now = time.monotonic()
        is_given = address in nodes.addresses
        try:
            if is_given and not nodes.needs_login(address):
                channel = nodes.channel(address)
            else:
                limit = min(patience, start + timeout - now)
                channel = yield from trusted_channel(nodes, address, limit)
                now = time.monotonic()
        except Unavailable as unproved:
            error: Error = unproved
        else:
            call = yield Send(
                nodes.stub(channel, method.path),
                body,
                min(patience, start + timeout - now),
                keys + headers + nodes.metadata(channel),
                now >= nodes.leader_check_time,
            )
            if not is_given and is_lost(channel):
                call = ClosedCall()
            if not isinstance(call, bytes) and call.code() == grpc.StatusCode.OK:
                nodes.members.follow(trailers(call).get("carillon-leader", ""))
                nodes.leader_check_time = now + _LEADER_INTERVAL
                call = call.result()
            if isinstance(call, bytes):
                response = method.response.FromString(call)
                if method.has_warnings:
                    for warning in getattr(response, "warnings", ()):
                        nodes.warn(warning)
                return response
            error = error_of_call(call)
        if error.is_outage:
            nodes.avoid(address, error)
            if on_outage:
                on_outage(error)
            # The write may have taken effect, so it can be repeated only with its key.
            may_omit_key = False
            if method.needs_key and not keys:
                raise error
        elif error.reason == "IDEMPOTENCY_WINDOW_FULL" and may_omit_key:
            nodes.warn(
                "the cluster's table of idempotency keys is full, so writes are not retried in an "
                "outage: pass idempotency_ttl with your own keys, or raise the setting idempotency_keys"
            )
            keys, may_omit_key, patience = (), False, timeout
            continue
        elif error.retry_after is None:
            raise error
        if error.code == grpc.StatusCode.DEADLINE_EXCEEDED:
            patience = max(patience, min(patience * 2, 60))
        wait = max(error.retry_after or 0, pause * random.uniform(0.5, 1))
        needed = 0.05
        if error.reason == "OVERLOADED":
            # Calls are slower under overload, and clients that were rejected together must spread out.
            needed, wait = wait, wait * random.uniform(1, 1.5)
        spent = time.monotonic() - start
        # A retry that has no time to complete would only replace this error with a timeout.
        if spent + wait + needed >= timeout:
            raise error
        if spent >= QUIET_OUTAGE and not has_warned:
            has_warned = True
            nodes.warn(f"waiting for the cluster at {','.join(nodes.addresses)}: {error}")
        yield wait
        pause = min(pause * 1.6, 1)


def run(steps: Steps[T]) -> T:
    call: Any = None
    while True:
        try:
            step = steps.send(call)
        except StopIteration as end:
            value: T = end.value
            return value
        if isinstance(step, Send):
            try:
                if step.needs_trailers:
                    _, call = step.stub.with_call(step.body, step.timeout, step.metadata)
                else:
                    call = step.stub(step.body, step.timeout, step.metadata)
            except grpc.RpcError as failed:
                call = failed.with_traceback(None)
            except ValueError as refusal:
                call = ClosedCall(refusal)
        else:
            time.sleep(step)


async def run_async(steps: Steps[T]) -> T:
    call: Any = None
    while True:
        try:
            step = steps.send(call)
        except StopIteration as end:
            value: T = end.value
            return value
        call = await (_send(step) if isinstance(step, Send) else asyncio.sleep(step))


async def _send(step: Send) -> Any:
    """Sends a request without `grpc.aio`, whose channels are tied to one event loop."""
    loop, ended = asyncio.get_running_loop(), asyncio.Event()

    def wake(_: object) -> None:
        with contextlib.suppress(RuntimeError):  # The loop is closed.
            loop.call_soon_threadsafe(ended.set)

    try:
        call = step.stub.future(step.body, step.timeout, step.metadata)
    except ValueError as refusal:
        return ClosedCall(refusal)
    call.add_done_callback(wake)
    try:
        await ended.wait()
    finally:
        call.cancel()
    return call

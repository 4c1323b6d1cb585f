"""Keeps a channel to a learned address on the connection that has proved the cluster's ID.

grpcio cannot bind a call to a connection, and has no option that disables reconnecting. If the connection
ends between our check and the start of a call, grpcio opens a new one and sends the call there. So around
the start of each call, a guard thread waits for the connection to end, and then closes the channel. That
cancels the call while the new connection is still in its handshake, unless the thread is delayed for longer.

On loopback, a handshake is about as quick as a thread, and a token may travel without TLS. Such a channel
therefore has a decoy, which delays the new connection.

The public `subscribe` cannot replace the guard: it skips states, and reports them through yet another thread.
"""

from __future__ import annotations

import contextlib
import socket
import sys
import threading
import time
import weakref
from typing import Any

import grpc

#: A guard lives for twice this many seconds, and covers the calls that start in the first half.
_GUARD_SECONDS = 0.5
#: Closing a channel, forking and exiting wait for up to this many seconds for a guard.
_POLL_SECONDS = 0.02
_READY = grpc.ChannelConnectivity.READY.value[0]
#: For each channel, the monotonic time from which a call needs a new guard, and whether the newest guard
#: began on a connection. Any other guard may still miss a short one.
_coverage: weakref.WeakKeyDictionary[grpc.Channel, tuple[float, bool]] = weakref.WeakKeyDictionary()
_lost: weakref.WeakSet[grpc.Channel] = weakref.WeakSet()
_guards: set[_Guard] = set()
_decoys: weakref.WeakKeyDictionary[grpc.Channel, socket.socket] = weakref.WeakKeyDictionary()


def channel_with_decoy(address: str, options: list[tuple[str, Any]]) -> grpc.Channel:
    """Returns a plain channel to a loopback address that takes two seconds or more to reconnect.

    grpcio tries a channel's addresses in order, and the first one is a socket of our own. That socket
    refuses the first connection. Then it starts to listen, but never responds.
    """
    if sys.platform != "linux":  # Other systems can be slow to refuse the first connection.
        return grpc.insecure_channel(address, options)
    try:
        decoy = socket.socket()
        decoy.bind(("127.0.0.1", 0))
    except OSError:
        return grpc.insecure_channel(address, options)
    host, _, port = address.rpartition(":")
    hosts = ["127.0.0.1", "[::1]"] if host == "localhost" else [host]
    pairs = [decoy.getsockname(), *((one, port) for one in hosts)]
    # A list has one address family, so IPv4 addresses are mapped to IPv6.
    target = ",".join(f"{h}:{p}" if h[0] == "[" else f"[::ffff:{h}]:{p}" for h, p in pairs)
    delay = "grpc.happy_eyeballs_connection_attempt_delay_ms", 2000  # The maximum.
    channel = grpc.insecure_channel(
        f"ipv6:{target}", [*options, delay, ("grpc.default_authority", address)]
    )
    _decoys[channel] = decoy
    weakref.finalize(channel, decoy.close)
    return channel


def guard(channel: Any) -> bool:
    """Prepares a channel for a call. Returns whether that call will use the current connection."""
    try:
        state = channel._channel.check_connectivity_state(False)
        now, is_ready = time.monotonic(), state == _READY
        end_time, was_ready = _coverage.get(channel, (0, False))
        if now >= end_time or (is_ready and not was_ready):
            if is_ready and channel in _decoys:
                _decoys[channel].listen()
            _Guard(channel, state, now + 2 * _GUARD_SECONDS).start()
            _coverage[channel] = now + _GUARD_SECONDS, is_ready
    except (AttributeError, OSError, RuntimeError, ValueError):
        # grpcio's internals have changed, a resource is exhausted, or the channel is closed.
        return False
    return is_ready and channel not in _lost


def is_lost(channel: grpc.Channel) -> bool:
    """Whether a guard has seen the connection end, so that a response may come from any server."""
    return channel in _lost


def stop_guards() -> None:
    """Waits until no guard is inside grpcio. The next call starts a new guard."""
    _coverage.clear()
    guards = list(_guards)
    for one in guards:
        one.end_time = 0
    for one in guards:
        one.join(_GUARD_SECONDS)


class ClosedCall:
    """Stands in for a call on a closed channel, and reports an outage so that the call is retried."""

    def __init__(self, refusal: ValueError | None = None) -> None:
        """Raises `refusal` again if grpcio has refused to start the call for any other reason."""
        if refusal and "closed" not in str(refusal):
            raise refusal

    def code(self) -> grpc.StatusCode:
        return grpc.StatusCode.UNAVAILABLE

    def details(self) -> str:
        return "the connection was lost"

    def trailing_metadata(self) -> None:
        return None


class _Guard(threading.Thread):
    def __init__(self, channel: Any, state: int, end_time: float) -> None:
        super().__init__(name="carillon_guard", daemon=True)
        self._channel, self._state, self.end_time = channel, state, end_time

    def run(self) -> None:
        _guards.add(self)
        try:
            with contextlib.suppress(ValueError):  # The channel's owner has closed it.
                self._watch()
        finally:
            _guards.discard(self)

    def _watch(self) -> None:
        core = self._channel._channel
        while time.monotonic() < self.end_time:
            if not core.watch_connectivity_state(self._state, time.time() + _POLL_SECONDS).success:
                continue
            if self._state == _READY:
                _lost.add(self._channel)
                self._channel.close()
                return
            self._state = core.check_connectivity_state(False)

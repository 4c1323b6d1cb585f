"""A thread that keeps a `GetEndpoints` call open at each node, so that even an idle client knows the members."""

from __future__ import annotations

import _thread
import atexit
import contextlib
import os
import queue
import threading
import time
import types
import weakref
from dataclasses import dataclass
from typing import Any, Protocol

import grpc

from . import api
from ._connection import guard, stop_guards
from ._members import IDENTIFY, LASTING, Members

#: Seconds in which a node must respond. It responds from memory, however slow its disk is.
_TIMEOUT = 2
#: Seconds for which a node waits for a change before it responds.
_WAIT = 10
_MIN_PAUSE, _MAX_PAUSE = 0.25, 30
_watches: set[Watch] = set()
#: Held while a watch works, during a fork, and from the exit on. All watches share the lock, so that it
#: also holds back a watch that has only just been created.
_lock = threading.RLock()


class Connector(Protocol):
    """What a watch needs from the client that owns it."""

    members: Members

    def connect(self, address: str) -> grpc.Channel: ...

    def metadata(self, channel: grpc.Channel) -> tuple[tuple[str, str], ...]: ...


@dataclass
class _Check:
    channel: grpc.Channel | None = None
    call: Any = None
    tag: str = ""
    #: Whether the address is a learned one whose connection has yet to prove the cluster's ID.
    needs_proof: bool = False
    start_time: float = 0
    #: Seconds from `start_time` to the next call. `backoff` only applies while some node is healthy.
    pause: float = 0
    backoff: float = 0

    def close(self) -> None:
        if self.channel:
            self.channel.close()
        self.channel, self.call, self.tag = None, None, ""


class Watch:
    def __init__(self, nodes: Connector) -> None:
        # The addresses to check again. An empty one only wakes the thread. A signal handler or the
        # garbage collector may use a SimpleQueue.
        self._requests: queue.SimpleQueue[str] = queue.SimpleQueue()
        self._nodes, self._members = weakref.ref(nodes, lambda _: self.stop()), nodes.members
        self._checks: dict[str, _Check] = {}
        self._process_lock = _lock
        self._is_stopped = False
        self._members.reset()
        # With the threads of gevent or eventlet, a waiting call would block the whole program.
        if isinstance(_thread.get_ident, types.BuiltinFunctionType):
            with contextlib.suppress(RuntimeError):  # No thread can start, as during the exit.
                threading.Thread(target=self._run, name="carillon_members", daemon=True).start()

    @property
    def is_inherited(self) -> bool:
        """Whether the process has been forked from the one in which the thread runs."""
        return self._process_lock is not _lock

    def stop(self) -> None:
        self._is_stopped = True
        self._requests.put("")

    def recheck(self, address: str) -> None:
        if self in _watches:
            self._requests.put(address)

    def disconnect(self) -> None:
        """Ends all calls. The thread starts them again once the caller has released `_lock`."""
        while self._checks:
            self._checks.popitem()[1].close()
        self._requests.put("")

    def _run(self) -> None:
        with _lock:
            _watches.add(self)
        suspect = ""
        try:
            while True:
                with _lock:
                    if self._is_stopped:
                        return
                    self._step(suspect)
                    is_waiting = all(check.call for check in self._checks.values())
                try:
                    suspect = self._requests.get(timeout=None if is_waiting else _MIN_PAUSE)
                except queue.Empty:
                    suspect = ""
        finally:
            with _lock:
                self.disconnect()
                _watches.discard(self)

    def _step(self, suspect: str) -> None:
        for address, check in self._checks.items():
            if check.call and check.call.done():
                self._finish(address, check)
            elif address == suspect and self._members.states.get(address) == "healthy":
                # A call without a tag is already such a check.
                if check.tag or not check.call:
                    check.close()
                    check.pause = check.backoff = 0
        states = self._members.states
        for address in self._checks.keys() - states.keys():
            self._checks.pop(address).close()
        for address in states:
            check = self._checks.setdefault(address, _Check())
            pause = max(check.pause, check.backoff if "healthy" in states.values() else 0)
            if not check.call and time.monotonic() >= check.start_time + pause:
                self._start(address, check)

    def _start(self, address: str, check: _Check) -> None:
        nodes = self._nodes()
        if nodes is None:
            return
        is_learned = self._members.is_learned(address)
        if is_learned and not (check.channel and guard(check.channel)):
            check.close()
        if not check.channel:
            check.channel, check.needs_proof = nodes.connect(address), is_learned
        check.start_time = time.monotonic()
        metadata = IDENTIFY if check.needs_proof else nodes.metadata(check.channel)
        stub: Any = check.channel.unary_unary(
            api.ClusterService.GetEndpoints.path, response_deserializer=api.Endpoints.FromString
        )
        request = api.GetEndpointsRequest(known_tag=check.tag).SerializeToString()
        try:
            check.call = stub.future(request, _TIMEOUT + _WAIT * bool(check.tag), metadata)
        except RuntimeError:  # grpcio could not start its thread.
            check.channel, check.pause = None, _WAIT
            return
        except ValueError:  # The guard has closed the channel.
            check.pause = _MIN_PAUSE
            return
        check.call.add_done_callback(lambda _: self._requests.put(""))

    def _finish(self, address: str, check: _Check) -> None:
        code, call, check.call = check.call.code(), check.call, None
        if code == grpc.StatusCode.OK:
            response = call.result()
            if check.needs_proof:
                is_own = self._members.identify(address, response.cluster)
                check.needs_proof = not (is_own and guard(check.channel))
                check.pause, check.backoff = _WAIT / 2 if check.needs_proof else 0, 0
                return
            self._members.answered(address, response)
            # A node with too many waiting calls responds at once.
            check.pause = _WAIT / 2 if response.tag == check.tag else 0
            check.tag, check.backoff = response.tag, 0
            return
        # If a waiting call times out, only its connection may be broken. The next call decides.
        if code != grpc.StatusCode.DEADLINE_EXCEEDED or not check.tag:
            self._members.failed(address, code, check.needs_proof)
        check.backoff = min(max(_MIN_PAUSE, check.backoff * 2), _MAX_PAUSE)
        check.pause = _WAIT if code in LASTING else min(check.backoff, 1)
        check.close()


def _suspend() -> None:
    """grpcio can abort a process that forks or exits while another thread has a call open."""
    if _lock.acquire(timeout=_TIMEOUT):
        for watch in _watches:
            watch.disconnect()
    stop_guards()


def _resume() -> None:
    with contextlib.suppress(RuntimeError):  # `_suspend` has timed out.
        _lock.release()


def _reset_in_child() -> None:
    global _lock
    _lock = threading.RLock()
    _watches.clear()


atexit.register(_suspend)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_suspend, after_in_parent=_resume, after_in_child=_reset_in_child)

"""What a client knows about each address of its cluster, and the rules for choosing one."""

from __future__ import annotations

import ipaddress
import re
import threading
from collections.abc import Callable
from typing import Literal

from grpc import StatusCode

from . import api

MAX_LEARNED = 64
#: The metadata with which `GetEndpoints` returns only the cluster's ID, and needs no credentials.
IDENTIFY = (("carillon-identify", "1"),)
#: The errors that a repeated `GetEndpoints` would return too.
LASTING = (StatusCode.UNIMPLEMENTED, StatusCode.UNAUTHENTICATED)
#: "refusing" is a member that no longer accepts our credentials, and "foreign" a node of another cluster.
State = Literal["unchecked", "healthy", "unhealthy", "refusing", "down", "silent", "foreign"]
_OF_MEMBERS = ("healthy", "unhealthy", "refusing")


class Members:
    def __init__(self, given: list[str], warn: Callable[[str], None]) -> None:
        self._given, self._warn = given, warn
        self._last_warnings: dict[str, str] = {}
        self.preferred = given[0]
        #: Replaced whenever its keys change, so that it can be read without the lock.
        self.states: dict[str, State] = dict.fromkeys(given, "unchecked")
        #: Whether remote members are ignored, because a token would travel to them without TLS.
        self.is_local_only = False
        self._cluster, self._index = "", 0
        self._lock = threading.RLock()

    def is_learned(self, address: str) -> bool:
        return address not in self._given

    def usable(self) -> list[str]:
        """A learned address must first prove that it is reachable and belongs to this cluster."""
        states = self.states
        if "healthy" in states.values():
            unchecked = [one for one in self._given if states[one] == "unchecked"]
            return [one for one in states if states[one] == "healthy" or one in unchecked]
        if not any(state in _OF_MEMBERS for state in states.values()):
            return self._given
        given = [one for one in self._given if states[one] != "foreign"]
        return [one for one in states if states[one] in _OF_MEMBERS or one in given]

    def should_leave(self, address: str) -> bool:
        """Whether a stream at this address should continue on a healthy node."""
        is_bad = self.states.get(address) in ("unhealthy", "silent", "foreign", None)
        return is_bad and "healthy" in self.states.values()

    def follow(self, leader: str) -> None:
        """Prefers the leader if it is one of the given endpoints. Any other node forwards calls."""
        if leader != self.preferred and leader in self._given:
            with self._lock:
                if leader in self.usable():
                    self.preferred = leader

    def avoid(self, address: str) -> None:
        with self._lock:
            if self.preferred == address:
                usable = self.usable()
                position = usable.index(address) + 1 if address in usable else 0
                self.preferred = usable[position % len(usable)]

    def identify(self, address: str, cluster: str) -> bool:
        """Records the cluster ID that a node has named. Returns whether that is the client's cluster."""
        with self._lock:
            if address not in self.states:
                return False
            if cluster != self._cluster:
                # The given addresses decide which cluster is meant. But if both clusters have been seen
                # running, an address was reassigned. The client then keeps its members, even in an outage.
                old, others = self._cluster, [s for one, s in self.states.items() if one != address]
                has_members = any(state in _OF_MEMBERS for state in others)
                is_reassigned = has_members or self.states[address] == "foreign"
                decides = address in self._given and not (old and is_reassigned)
                if not decides and ("healthy" in others or not _continues(cluster, old)):
                    why = f"it belongs to cluster {cluster} instead of {old}"
                    self._report(address, f"is ignored, because {why}")
                    self._set(address, "foreign")
                    return False
                if old:
                    self._report(address, f"now leads to cluster {cluster}, which replaces {old}")
                self._cluster, self._index = cluster, 0
                self._keep([address])
            self._last_warnings.pop(address, None)
            state = self.states[address]
            self._set(address, "down" if state == "foreign" else state)
            return True

    def answered(self, address: str, response: api.Endpoints) -> None:
        with self._lock:
            if not self.identify(address, response.cluster):
                return
            if response.configuration_index >= self._index:
                named = [one for one in response.addresses[:MAX_LEARNED] if self._admits(one)]
                if response.healthy:
                    self._index = response.configuration_index
                # A node that is cut off may have an outdated list, so it cannot remove a member.
                self._keep(named if response.healthy else [*self.states, *named])
            self._set(address, "healthy" if response.healthy else "unhealthy")

    def failed(self, address: str, code: StatusCode, is_proof: bool = False) -> None:
        with self._lock:
            if is_proof and code in LASTING:
                why = f"it cannot prove that it belongs to cluster {self._cluster}"
                self._report(address, f"is ignored, because {why}")
            if self.states.get(address) == "foreign":
                return
            if code == StatusCode.UNAUTHENTICATED and self.states.get(address) in _OF_MEMBERS:
                self._set(address, "refusing")
            else:
                self._set(address, "silent" if code == StatusCode.DEADLINE_EXCEEDED else "down")

    def reset(self) -> None:
        """Keeps the addresses but forgets their states, which nothing is keeping up to date."""
        with self._lock:
            self.states = dict.fromkeys(self.states, "unchecked")
            self._set(self.preferred, "unchecked")

    def _report(self, address: str, predicate: str) -> None:
        last = {one: text for one, text in self._last_warnings.items() if one in self.states}
        self._last_warnings = {**last, address: predicate}
        if last.get(address) != predicate:
            self._warn(f"the address {address} {predicate[:200]}")

    def _admits(self, address: str) -> bool:
        # For a remote client, a local address would lead to the client's own host.
        if not self._cluster or (_is_local(address) and not any(map(_is_local, self._given))):
            return False
        return is_address(address) and (is_loopback(address) or not self.is_local_only)

    def _keep(self, learned: list[str]) -> None:
        addresses = list(dict.fromkeys(self._given + learned))[: len(self._given) + MAX_LEARNED]
        self.states = {one: self.states.get(one, "unchecked") for one in addresses}

    def _set(self, address: str, state: State) -> None:
        if address in self.states:
            has_returned = state == "healthy" and self.states[address] != state
            self.states[address] = state
            if has_returned and address in self._given and self.preferred not in self._given:
                self.preferred = address
        if self.preferred not in self.usable():
            self.avoid(self.preferred)


def _continues(new: str, old: str) -> bool:
    """A recovery keeps the second half of the ID, and raises the number in its first characters."""
    return len(new) == 26 and new[13:] == old[13:] and new[:5] > old[:5]


def is_address(text: str) -> bool:
    found = re.fullmatch(r"(?:[\w.-]+|\[[\w:.%]+\]):(\d{1,5})", text)
    return found is not None and 0 < int(found[1]) < 65536


def is_loopback(address: str) -> bool:
    host = address.rpartition(":")[0].strip("[]")
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _is_local(address: str) -> bool:
    return is_loopback(address) or address.startswith(("0.0.0.0:", "[::]:"))

"""The addresses of a cluster, and the channels and credentials for them."""

from __future__ import annotations

import logging
import os
import re
import threading
import time
import weakref
from collections.abc import Generator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypedDict

import grpc
from google.protobuf.message import DecodeError

from . import api
from ._connection import channel_with_decoy, guard
from ._errors import Error, Unavailable
from ._logins import Login, Search, candidates, read_logins
from ._members import Members, is_address, is_loopback
from ._watch import Watch

if TYPE_CHECKING:
    Stub = grpc.UnaryUnaryMultiCallable[bytes, bytes]

logger = logging.getLogger("carillon")
_OPTIONS = [
    ("grpc.max_receive_message_length", 64 << 20),
    ("grpc.use_local_subchannel_pool", 1),
    ("grpc.enable_retries", 0),
]


class Credentials(TypedDict, total=False):
    """All options except `token` are file paths. They default to `clusterctl`'s environment variables.

    Without a token or a certificate, the user's saved login for the cluster is used.
    """

    authority: str | Path | None
    certificate: str | Path | None
    key: str | Path | None
    token: str | None
    token_file: str | Path | None


class Nodes:
    def __init__(self, endpoints: str | Sequence[str] | None, given: Credentials) -> None:
        for name in given.keys() - Credentials.__annotations__.keys():
            raise TypeError(f"unexpected keyword argument {name!r}")
        self.addresses = _addresses(endpoints or os.environ.get("CARILLON_ENDPOINTS", ""))
        self.members = Members(self.addresses, logger.warning)
        #: From this monotonic time on, the next response is checked for a new leader.
        self.leader_check_time = 0.0
        self._watch: Watch | None = None
        self._files = (
            given.get("authority") or os.environ.get("CARILLON_TLS_AUTHORITY"),
            given.get("key") or os.environ.get("CARILLON_TLS_KEY"),
            given.get("certificate") or os.environ.get("CARILLON_TLS_CERTIFICATE"),
        )
        if bool(self._files[1]) != bool(self._files[2]):
            raise ValueError("certificate and key must be given together")
        self._tls = self._read_tls()
        self._token_file = given.get("token_file")
        self._token = _checked(
            Path(self._token_file).read_text()
            if self._token_file
            else given.get("token") or _token_of_environment()
        )
        if (
            (self._token or self._token_file)
            and not self._tls
            and not all(map(is_loopback, self.addresses))
        ):
            raise ValueError(
                "sending a token to a remote node requires TLS: pass the CA certificate as authority="
            )
        self.members.is_local_only = bool(self._token or self._token_file) and not self._tls
        self._may_use_login = not (self._token or self._token_file or self._files[2])
        if self._may_use_login:
            read_logins()  # Reports a damaged file now.
        #: Once a login is chosen it stays, so that no other server can downgrade the connection.
        self._login: Login | None = None
        #: The channels that verify the login's CA. Only they may carry its token.
        self._login_channels: weakref.WeakSet[grpc.Channel] = weakref.WeakSet()
        self._searches: dict[str, Search] = {}
        self._channels: dict[str, grpc.Channel] = {}
        self._proved: weakref.WeakSet[grpc.Channel] = weakref.WeakSet()
        self._stubs: dict[str, tuple[grpc.Channel, Stub]] = {}
        self._lock = threading.RLock()  # A signal handler may close the client.
        self.users: set[Any] = set()
        self._is_closed = False
        self._warned: dict[str, float] = {}

    @property
    def preferred(self) -> str:
        """The address to use for the next call."""
        return self.members.preferred

    def warn(self, text: str) -> None:
        """Logs a warning, but repeats the same text at most once a minute."""
        now = time.monotonic()
        with self._lock:
            self._warned = {said: when for said, when in self._warned.items() if now < when + 60}
            if text in self._warned or len(self._warned) >= 64:
                return
            self._warned[text] = now
        logger.warning("%s", text)

    def needs_login(self, address: str) -> bool:
        """Whether `find_login` must come before the next call to a given address."""
        return self._may_use_login and not self._login and address not in self._channels

    def find_login(self, address: str, timeout: float) -> Generator[float, Any, None]:
        """Chooses a saved login if one fits the server. Yields seconds to sleep, or raises `Unavailable`."""
        with self._lock:
            if self._is_closed and not self.users:
                raise ValueError("the client is closed")
            search = self._searches.get(address)
            if not (search and search.is_alive()):
                logins = candidates(address, self._files[0], self.warn)
                if not logins:
                    return
                if _uses_proxy(address):  # Only grpcio can reach the server.
                    return self._adopt(logins[0] if address in logins[0].addresses else None)
                search = self._searches[address] = Search(address, logins, self.warn)
                search.start()
        deadline = time.monotonic() + timeout
        while search.is_alive() and time.monotonic() < deadline:
            yield 0.005
        if outage := search.outage:
            raise Unavailable(grpc.StatusCode.UNAVAILABLE, f"cannot reach {address}: {outage}")
        self._adopt(search.login)

    def _adopt(self, login: Login | None) -> None:
        with self._lock:
            if login and not self._login:
                self._login = login
                self._channels.clear()
                self._stubs.clear()
                self.stop_watching()

    def metadata(self, channel: grpc.Channel) -> tuple[tuple[str, str], ...]:
        if self._login and channel in self._login_channels:
            return (("authorization", f"Bearer {self._login.token}"),)
        if self._token_file:
            try:
                self._token = _checked(Path(self._token_file).read_text()) or self._token
            except (OSError, ValueError):
                pass  # The file may be being replaced, so keep using the previous token.
        return (("authorization", f"Bearer {self._token}"),) if self._token else ()

    def channel(self, address: str) -> grpc.Channel:
        """For a learned address, the channel may carry calls only if it `is_proved`."""
        with self._lock:
            if self._is_closed and not self.users:
                raise ValueError("the client is closed")
            if self._watch is None or self._watch.is_inherited:
                self._watch = Watch(self)
            if self._proved and (old := self._channels.get(address)) in self._proved:
                if not guard(old):
                    del self._channels[address]
            if address not in self._channels:
                known = self.members.states
                self._channels = {key: one for key, one in self._channels.items() if key in known}
                self._channels[address] = self.connect(address)
                self._stubs.clear()
            return self._channels[address]

    def is_proved(self, channel: grpc.Channel) -> bool:
        return channel in self._proved

    def check_proof(self, address: str, channel: grpc.Channel, call: Any) -> None:
        """Opens a channel to all calls if `call` has returned this cluster's ID, and raises otherwise."""
        if call.code() != grpc.StatusCode.OK:
            self.members.failed(address, call.code(), is_proof=True)
        else:
            try:
                cluster = api.Endpoints.FromString(call.result()).cluster
            except DecodeError:
                cluster = ""
            if self.members.identify(address, cluster) and guard(channel):
                return self._proved.add(channel)
        message = f"{address} has not proved its cluster's ID"
        raise Unavailable(grpc.StatusCode.UNAVAILABLE, message)

    def stub(self, channel: grpc.Channel, path: str) -> Stub:
        """Returns the callable for a unary method, which is reused while its channel stays the same."""
        with self._lock:
            known = self._stubs.get(path)
            if known is None or known[0] is not channel:
                known = self._stubs[path] = channel, channel.unary_unary(path)
            return known[1]

    def connect(self, address: str) -> grpc.Channel:
        if self._login:
            tls = grpc.ssl_channel_credentials(self._login.trusted.encode())
            channel = grpc.secure_channel(address, tls, _options(address))
            self._login_channels.add(channel)
            return channel
        try:
            self._tls = self._read_tls()
        except OSError:
            pass  # The files may be being replaced, so keep the previous credentials.
        if self._tls:
            return grpc.secure_channel(address, self._tls, _options(address))
        if self.members.is_local_only and self.members.is_learned(address):
            return channel_with_decoy(address, _options(address))
        return grpc.insecure_channel(address, _options(address))

    def stop_watching(self) -> None:
        """Stops following the members until the next call."""
        with self._lock:
            if self._watch:
                self._watch.stop()
            self._watch = None

    def avoid(self, address: str, error: Error) -> None:
        self.members.avoid(address)
        self.leader_check_time = 0.0
        with self._lock:
            # A new channel drops the dead connection, resets grpcio's backoff, and picks up renewed
            # certificates. The old channel closes after its last call.
            if not error.reason:
                self._channels.pop(address, None)
                self._stubs.clear()
                if self._watch:
                    self._watch.recheck(address)

    def retain(self, user: object) -> None:
        """Postpones `close` until `release`, so that a loop can finish its current delivery."""
        with self._lock:
            if self._is_closed:
                raise ValueError("the client is closed")
            self.users.add(user)

    def release(self, user: object) -> None:
        with self._lock:
            self.users.discard(user)
            if self._is_closed:
                self.close()

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
            if not self.users:
                self.stop_watching()
            while self._channels and not self.users:
                self._channels.popitem()[1].close()

    def _read_tls(self) -> grpc.ChannelCredentials | None:
        if not any(self._files):
            return None
        return grpc.ssl_channel_credentials(
            *(Path(file).read_bytes() if file else None for file in self._files)
        )


def has_endpoints(endpoints: str | Sequence[str] | None) -> bool:
    return bool(endpoints or os.environ.get("CARILLON_ENDPOINTS"))


def _addresses(endpoints: str | Sequence[str]) -> list[str]:
    endpoints = endpoints or next((login.addresses for login in read_logins()), "")
    if not endpoints:
        raise ValueError(
            "no endpoints given: pass addresses such as '127.0.0.1:7601', set CARILLON_ENDPOINTS, "
            "or run 'clusterctl login'"
        )
    parts = endpoints.split(",") if isinstance(endpoints, str) else endpoints
    addresses = list(dict.fromkeys(part.strip() for part in parts))
    for address in addresses:
        if not is_address(address):
            raise ValueError(f"invalid address {address!r}: use HOST:PORT")
    return addresses


def _uses_proxy(address: str) -> bool:
    return bool(os.environ.get("grpc_proxy")) and not is_loopback(address)


def _options(address: str) -> list[tuple[str, int]]:
    """Keeps grpcio from using `http_proxy` and `https_proxy`, which are meant for the web."""
    return [*_OPTIONS, ("grpc.enable_http_proxy", int(_uses_proxy(address)))]


def _token_of_environment() -> str:
    token = os.environ.get("CARILLON_TOKEN", "")
    # Inside a handler, this variable holds the fencing token, which is a number.
    return "" if token.isdecimal() else token


def _checked(token: str) -> str:
    if not re.fullmatch(r"[!-~]*", token.strip()):
        raise ValueError(
            "invalid token: use the single ASCII word that "
            "'clusterctl access grant NAME ROLE -o name' prints"
        )
    return token.strip()

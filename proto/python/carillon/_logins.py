"""The logins that `clusterd` and `clusterctl login` save, and the search for the one that fits a server."""

from __future__ import annotations

import json
import os
import re
import socket
import ssl
import threading
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ._members import is_address

_MAX_FILE_BYTES = 1 << 20
#: Seconds in which a server must accept a connection, and then complete the handshake.
_TIMEOUT = 2
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----")


@dataclass(frozen=True)
class Login:
    addresses: list[str]
    token: str = field(repr=False)
    authority_file: str | None
    #: The CA certificates, as PEM, of which a server must prove one. `candidates` sets them.
    trusted: str = ""


def read_logins() -> list[Login]:
    """Returns the user's logins, newest first. Raises `ValueError` if their file is not usable."""
    home = os.environ.get("HOME")
    # A job has only the credentials that it is given. There, this variable holds the fencing token.
    if not home or os.environ.get("CARILLON_TOKEN", "").isdecimal():
        return []
    path = os.path.join(home, ".config/carillon/logins.json")
    # This is also false if HOME is the private directory of another user, as after `su`.
    if not os.path.exists(path):
        return []
    try:
        with open(path, "rb") as file:
            content = file.read(_MAX_FILE_BYTES)
    except OSError as error:
        advice = "fix its permissions, or pass a token"
        raise ValueError(f"cannot read {path}: {error.strerror}; {advice}") from None
    try:
        items = json.loads(content)
        if isinstance(items, list):
            return [_parse(item) for item in items]
    except (ValueError, TypeError, KeyError, RecursionError):
        pass  # The parser's error contains the tokens, so it must not become the cause of ours.
    raise ValueError(f"{path} is damaged: delete the file, and run 'clusterctl login' again")


def _parse(item: Any) -> Login:
    login = Login(item["endpoints"], item["token"], item.get("authority"))
    if not (
        isinstance(login.addresses, list)
        and login.addresses
        and all(isinstance(one, str) and is_address(one) for one in login.addresses)
        and re.fullmatch(r"[!-~]+", login.token)
        and isinstance(login.authority_file, (str, type(None)))
    ):
        raise ValueError
    return login


def _certificates(file: str | Path) -> set[str]:
    text = Path(file).read_bytes().decode("ascii", "replace")
    return {
        ssl.DER_cert_to_PEM_cert(ssl.PEM_cert_to_DER_cert(match[0]))
        for match in _CERTIFICATE.finditer(text)
    }


def candidates(
    address: str, authority: str | Path | None, warn: Callable[[str], None]
) -> list[Login]:
    """Returns the logins to try at an address, beginning with those that list it.

    If the caller has named an `authority`, only the certificates that are in both files are trusted.
    """
    try:
        logins = read_logins()
        named = _certificates(authority) if authority and logins else None
    except (OSError, ValueError) as error:
        # The files were usable when the client was created, and a worker must not end because of them.
        warn(f"no saved login is used: {error}")
        return []
    found: dict[str, Login] = {}
    for login in sorted(logins, key=lambda one: address not in one.addresses):
        if not login.authority_file:
            continue
        try:
            certificates = _certificates(login.authority_file)
            _context("".join(certificates))
        except (OSError, ValueError):
            if address in login.addresses:
                warn(
                    f"the saved login for {address} is not used, because its CA certificate "
                    f"{login.authority_file} is missing or damaged: run 'clusterctl login' again"
                )
            continue
        if trusted := "".join(sorted(certificates if named is None else certificates & named)):
            found.setdefault(trusted, replace(login, trusted=trusted))
    return list(found.values())


def _context(trusted: str) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # grpcio checks the name on the connection that carries the token, and explains a mismatch.
    context.check_hostname = False
    # Like grpcio, accept an intermediate CA as the root. Python 3.9 has no name for the flag.
    context.verify_flags |= getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", 0x80000)
    context.set_alpn_protocols(["h2"])
    context.load_verify_locations(cadata=trusted or "none")
    return context


class Search(threading.Thread):
    """Finds the first login whose CA a server proves. It makes only TLS handshakes, and sends no token."""

    def __init__(self, address: str, logins: list[Login], warn: Callable[[str], None]) -> None:
        super().__init__(name="carillon_login", daemon=True)
        self._address, self._logins, self._warn = address, logins, warn
        self.login: Login | None = None
        #: Why the server has given no answer. It is empty once the search has a result.
        self.outage = "timed out"

    def run(self) -> None:
        try:
            self.login = self._find()
            self.outage = ""
        except (OSError, UnicodeError) as error:
            self.outage = str(error)

    def _find(self) -> Login | None:
        host, _, port = self._address.rpartition(":")
        host = host.strip("[]")
        for login in self._logins:
            with socket.create_connection((host, int(port)), _TIMEOUT) as connection:
                try:
                    _context(login.trusted).wrap_socket(connection, server_hostname=host).close()
                    return login
                except ssl.SSLCertVerificationError:
                    continue
                except (ssl.SSLError, ConnectionError):
                    return None  # The server does not use TLS.
        if self._address in self._logins[0].addresses:
            self._warn(
                f"the saved login for {self._address} is not used, because its CA has not signed "
                "that server's certificate: if the cluster is a new one, run 'clusterctl login'"
            )
        return None

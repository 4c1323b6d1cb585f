"""HTTP to a node, by Python's own library."""

import http.client
import json
from typing import Any


def send(address: str, verb: str, path: str, body: Any = None, headers: Any = None) -> Any:
    """The open response. A body that is not bytes is sent as JSON."""
    headers = dict(headers or {})
    if body is not None and not isinstance(body, bytes):
        body, headers["Content-Type"] = json.dumps(body).encode(), "application/json"
    connection = http.client.HTTPConnection(address, timeout=60)
    connection.request(verb, path, body, {**headers, "Connection": "close"})
    return connection.getresponse()


def status(address: str, path: str, headers: Any = None) -> Any:
    """Of a GET; None while nobody listens."""
    try:
        with send(address, "GET", path, headers=headers) as response:
            return response.status
    except ConnectionError:
        return None

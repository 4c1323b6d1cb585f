"""Python client and worker for Carillon. See docs/guides/libraries.md in the Carillon repository."""

import pkgutil

from . import api
from ._client import AsyncClient, Client
from ._context import Context
from ._errors import Error, ExecutionFailed
from ._values import Child, Delivery, Event
from ._version import __version__
from ._worker import Worker

# Lets a program import its own generated stubs as `carillon.v1`, from another `sys.path` entry.
__path__ = pkgutil.extend_path(__path__, __name__)

__all__ = [
    "AsyncClient",
    "Child",
    "Client",
    "Context",
    "Delivery",
    "Error",
    "Event",
    "ExecutionFailed",
    "Worker",
    "__version__",
    "api",
]

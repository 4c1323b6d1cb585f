"""Client and worker for Carillon. The guide is docs/guides/libraries.md in its repository."""

import pkgutil

from . import api
from ._client import AsyncClient, Client
from ._context import Context
from ._errors import Error, ExecutionFailed
from ._values import Child, Delivery, Event
from ._version import __version__
from ._worker import Worker

# Stubs that a program has generated for itself are `carillon.v1`, in another folder of `sys.path`.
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

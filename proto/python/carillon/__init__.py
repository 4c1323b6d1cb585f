"""Python client and worker for Carillon. See docs/guides/python.md in the Carillon repository."""

import pkgutil

from . import api
from ._client import AsyncClient, Client
from ._consumer import ConsumerRunner, Reject
from ._context import Context
from ._errors import (
    Aborted,
    AlreadyExists,
    Error,
    ExecutionFailed,
    FailedPrecondition,
    InvalidArgument,
    InvalidID,
    NotFound,
    PermissionDenied,
    ResourceExhausted,
    Unauthenticated,
    Unavailable,
    Unimplemented,
)
from ._jobs import Jobs
from ._json import convert, register_type
from ._values import Child, Delivery, Event, Submission
from ._version import __version__
from ._worker import Worker

# Lets a program import its own generated stubs as `carillon.v1`, from another `sys.path` entry.
__path__ = pkgutil.extend_path(__path__, __name__)

__all__ = [
    "Aborted",
    "AlreadyExists",
    "AsyncClient",
    "Child",
    "Client",
    "ConsumerRunner",
    "Context",
    "Delivery",
    "Error",
    "Event",
    "ExecutionFailed",
    "FailedPrecondition",
    "InvalidArgument",
    "InvalidID",
    "Jobs",
    "NotFound",
    "PermissionDenied",
    "Reject",
    "ResourceExhausted",
    "Submission",
    "Unauthenticated",
    "Unavailable",
    "Unimplemented",
    "Worker",
    "__version__",
    "api",
    "convert",
    "register_type",
]

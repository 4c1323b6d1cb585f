from dataclasses import dataclass
from functools import cached_property
from typing import Generic, TypeVar

from google.protobuf.message import Message

Request = TypeVar("Request", bound=Message)
Response = TypeVar("Response", bound=Message)


@dataclass(frozen=True)
class Method(Generic[Request, Response]):
    """A unary method, such as `api.JobService.GetJob`."""

    path: str
    request: type[Request]
    response: type[Response]
    #: Whether the method is safe to retry only with an idempotency key.
    needs_key: bool

    @cached_property
    def has_warnings(self) -> bool:
        """Whether the method is a write whose response can carry warnings."""
        return self.needs_key and "warnings" in self.response.DESCRIPTOR.fields_by_name

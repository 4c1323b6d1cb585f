from __future__ import annotations

from typing import Any

from grpc import StatusCode

from . import api
from ._values import seconds

_CODES = {code.value[0]: code for code in StatusCode}


class Error(Exception):
    """Raised when the cluster rejects a call or does not respond in time."""

    def __init__(
        self,
        code: StatusCode,
        message: str,
        reason: str = "",
        field: str = "",
        retry_after: float | None = None,
    ) -> None:
        super().__init__(code, message)
        self.code = code
        self.message = message
        #: A stable error code, such as `QUEUE_FULL`. Empty if no node responded.
        self.reason = reason
        #: The path of the invalid field in the request, if any.
        self.field = field
        #: The number of seconds to wait before retrying, if the cluster expects a retry to help.
        self.retry_after = retry_after

    def __str__(self) -> str:
        return f"{self.reason or self.code.name}: {self.message}"

    @property
    def is_outage(self) -> bool:
        """Whether the call may succeed on another node or at a later time."""
        if self.code in (StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED):
            return True
        # grpcio reports a broken connection with any of these.
        return not self.reason and self.code in (
            StatusCode.CANCELLED,
            StatusCode.INTERNAL,
            StatusCode.UNKNOWN,
        )


class InvalidArgument(Error):
    """The request is invalid, for example because its payload does not satisfy the job's schema."""


class NotFound(Error):
    """The job, execution, consumer or other resource does not exist."""


class InvalidID(NotFound, InvalidArgument):
    """The ID is malformed, so no resource can have it."""


class AlreadyExists(Error):
    """The name or the key is already in use."""


class FailedPrecondition(Error):
    """The current state does not allow the call, for example because the job is disabled."""


class Aborted(Error):
    """The call conflicts with another change."""


class Unauthenticated(Error):
    """The token or certificate is missing or invalid."""


class PermissionDenied(Error):
    """The caller's role does not allow the call."""


class ResourceExhausted(Error):
    """A queue is full, or another limit has been reached."""


class Unimplemented(Error):
    """The cluster does not support the request, or not until its upgrade is complete."""


class Unavailable(Error):
    """The cluster could not serve the call in time. A write may still have taken effect."""


_CLASSES = {
    StatusCode.INVALID_ARGUMENT: InvalidArgument,
    StatusCode.NOT_FOUND: NotFound,
    StatusCode.ALREADY_EXISTS: AlreadyExists,
    StatusCode.FAILED_PRECONDITION: FailedPrecondition,
    StatusCode.ABORTED: Aborted,
    StatusCode.UNAUTHENTICATED: Unauthenticated,
    StatusCode.PERMISSION_DENIED: PermissionDenied,
    StatusCode.RESOURCE_EXHAUSTED: ResourceExhausted,
    StatusCode.UNIMPLEMENTED: Unimplemented,
    StatusCode.OUT_OF_RANGE: InvalidArgument,
}


class ExecutionFailed(Exception):
    """Raised when an execution ends in any state other than COMPLETED."""

    def __init__(self, execution: api.Execution) -> None:
        super().__init__(execution)
        self.execution = execution

    def __str__(self) -> str:
        ended = self.execution
        text = f"execution {ended.id} of job {ended.job} ended as {api.Execution.State.Name(ended.state)}"
        why = ended.error or ended.end_reason
        return f"{text}: {why}" if why else text


def trailers(call: Any) -> dict[str, Any]:
    return dict(call.trailing_metadata() or ())


def error_of_call(call: Any) -> Error:
    return error_of_status(call.code().value[0], call)


def error_of_status(code: int, call: Any) -> Error:
    error = Error(_CODES.get(code, StatusCode.UNKNOWN), call.details() or "")
    for detail in api.Status.FromString(trailers(call).get("grpc-status-details-bin", b"")).details:
        if detail.type_url.endswith(".ErrorInfo"):
            error.reason = api.ErrorInfo.FromString(detail.value).reason
        elif detail.type_url.endswith(".RetryInfo"):
            error.retry_after = seconds(api.RetryInfo.FromString(detail.value).retry_delay)
        elif detail.type_url.endswith(".BadRequest"):
            violations = api.BadRequest.FromString(detail.value).field_violations
            error.field = violations[0].field if violations else ""
    cls = Unavailable if error.is_outage else _CLASSES.get(error.code, Error)
    if error.reason == "ID_INVALID":
        cls = InvalidID
    return cls(error.code, error.message, error.reason, error.field, error.retry_after)


def error_of_item(item: api.ItemError) -> Error:
    code = _CODES.get(item.code, StatusCode.UNKNOWN)
    return Error(code, item.message, item.reason, item.field, seconds(item.retry_after) or None)

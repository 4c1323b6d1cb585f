"""The backend's calls to the cluster. None takes longer than TIMEOUT, and an outage pauses all of them."""

from __future__ import annotations

import contextlib
import functools
import json
import re
import time
from collections.abc import Mapping
from typing import Any

from grpc import StatusCode

from .. import api
from .._client import Client
from .._errors import Error, InvalidArgument, NotFound, Unavailable
from .._json import _MAX_DEPTH, _unstorable
from .._method import Method, Request, Response

#: After an outage, calls fail at once for this long, so that not every request waits for the timeout.
PAUSE_SECONDS = 5
_JOB_SECONDS = 1
#: A payload of this size is not checked in advance, because no useful limit is lower.
_SMALL_PAYLOAD_BYTES = 4 << 10
_DEFAULT_PAYLOAD_BYTES, _MAX_PAYLOAD_BYTES = 1 << 20, 3 << 20


class Cluster:
    def __init__(self, timeout: float, connection: Mapping[str, Any]) -> None:
        self._timeout, self._connection = timeout, connection
        self._pause_end, self._outage = 0.0, ""
        #: For each name, the answer of `job` and when it expires.
        self._jobs: dict[str, tuple[api.Job | None, float]] = {}
        self._accepted_bytes = _SMALL_PAYLOAD_BYTES
        #: Until when a job's payloads are not checked, because the check waits for capacity.
        self._unchecked: dict[str, float] = {}

    @functools.cached_property
    def client(self) -> Client:
        # A later sender looks for the execution first, so the key only has to cover overlapping calls.
        return Client(**self._connection, idempotency_ttl=300)

    @property
    def is_paused(self) -> bool:
        return time.monotonic() < self._pause_end

    def call(
        self, method: Method[Request, Response], request: Request, key: str | None = None
    ) -> Response:
        if self.is_paused:
            text = (
                f"the cluster is not called for {PAUSE_SECONDS} s after this error: {self._outage}"
            )
            raise Unavailable(StatusCode.UNAVAILABLE, text)
        try:
            return self.client.call(
                method, request, idempotency_key=key, call_timeout=self._timeout
            )
        except Error as error:
            if error.is_outage:
                self._pause_end, self._outage = time.monotonic() + PAUSE_SECONDS, str(error)
            raise

    def execution(self, id: str) -> api.Execution | None:
        with contextlib.suppress(NotFound):
            request = api.GetExecutionRequest(execution=id)
            return self.call(api.ExecutionService.GetExecution, request)
        return None

    def job(self, name: str) -> api.Job | None:
        """Returns the job with an operator's edits, even after a rename. Raises only in an outage."""
        job, end = self._jobs.get(name, (None, 0))
        if time.monotonic() >= end:
            job = self._read_job(name)
            self._jobs[name] = job, time.monotonic() + _JOB_SECONDS
        return job

    def _read_job(self, name: str, follows_rename: bool = True) -> api.Job | None:
        try:
            return self.call(api.JobService.GetJob, api.GetJobRequest(job=name))
        except Error as error:
            if error.is_outage:
                raise
            new = follows_rename and re.search("renamed to '([^']+)'", error.message)
            return self._read_job(new[1], follows_rename=False) if new else None

    def check(self, request: api.EnqueueRequest, has_schema: bool) -> None:
        """Raises `ValueError` if the cluster would reject the payload.

        The size limit is a setting, so the cluster is asked about each payload that sets a new record.
        """
        if request.payload.count(b"[") + request.payload.count(b"{") > _MAX_DEPTH:
            if problem := _unstorable(json.loads(request.payload), 1):
                raise ValueError(f"the arguments for job {request.job} are {problem[1]}")
        size, limit = len(request.payload), max(self._accepted_bytes, _DEFAULT_PAYLOAD_BYTES)
        may_ask = time.monotonic() >= self._unchecked.get(request.job, 0)
        if size > _MAX_PAYLOAD_BYTES:
            limit = _MAX_PAYLOAD_BYTES
        elif may_ask and (has_schema or size > self._accepted_bytes):
            trial = api.EnqueueRequest(job=request.job, payload=request.payload, validate_only=True)
            try:
                self.call(api.ExecutionService.Enqueue, trial)
                limit = self._accepted_bytes = max(self._accepted_bytes, size)
            except InvalidArgument as error:
                raise ValueError(
                    f"the cluster rejects the arguments for job {request.job}: {error.message}"
                ) from None
            except Error as error:
                if error.retry_after:
                    self._unchecked[request.job] = time.monotonic() + PAUSE_SECONDS
        if size > limit:
            raise ValueError(
                f"the arguments for job {request.job} have {size} bytes, which exceeds the limit of "
                f"{limit >> 10} KiB: store the data, and pass its ID"
            )

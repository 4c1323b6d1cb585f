"""Answers the calls of `testing.Client` from memory, in place of a cluster's nodes."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from grpc import StatusCode

from . import _fake_rules as rules
from . import api
from ._errors import AlreadyExists, InvalidArgument, NotFound
from ._json import dumps_result
from ._nodes import Nodes
from ._values import seconds

#: A fake execution is DELAYED only after it has snoozed.
_LIVE = api.Execution.PENDING, api.Execution.RUNNING, api.Execution.DELAYED


class FakeCluster:
    """Each method with a capitalized name serves the API method of that name."""

    def __init__(self, accepts_any_job: bool) -> None:
        self.accepts_any_job = accepts_any_job
        self.jobs: dict[str, api.Job] = {}
        self.requests: list[api.EnqueueRequest] = []
        self.executions: dict[str, api.Execution] = {}
        self.events: list[api.EventDraft] = []
        self.results: dict[str, Any] = {}
        self.failures: list[Exception] = []
        self._answers: dict[str, tuple[tuple[str, bytes], bytes]] = {}
        #: For each job and deduplication key: its executions, and the opener and end of its throttle window.
        self._holders: dict[tuple[str, str], list[api.Execution]] = {}
        self._windows: dict[tuple[str, str], tuple[str, float]] = {}
        self._lock = threading.Lock()

    def answer(self, path: str, body: bytes, key: str | None) -> bytes:
        service, name = path.rpartition(".")[2].split("/")
        if not hasattr(self, name):
            raise NotImplementedError(f"the fake client does not support {name}: use a cluster")
        with self._lock:
            if self.failures:
                raise self.failures.pop(0)
            if key in self._answers:
                first, answer = self._answers[key]
                if first != (path, body):
                    message = f"the idempotency key {key!r} was used for a different request"
                    code = StatusCode.INVALID_ARGUMENT
                    raise InvalidArgument(code, message, "IDEMPOTENCY_KEY_REUSED")
                return answer
            request = getattr(getattr(api, service), name).request.FromString(body)
            answer = bytes(getattr(self, name)(request).SerializeToString())
            if key:
                self._answers[key] = (path, body), answer
            return answer

    def end(self, execution: api.Execution, outcome: Any) -> None:
        if isinstance(outcome, BaseException):
            execution.state, execution.error = api.Execution.FAILED, str(outcome)
        else:
            execution.result = dumps_result(outcome)
            execution.state = api.Execution.COMPLETED

    def holders(self, job: str, key: str) -> list[api.Execution]:
        """Returns the unfinished executions that have this deduplication key, oldest first."""
        live = [one for one in self._holders.get((job, key), ()) if one.state in _LIVE]
        if key:
            self._holders[job, key] = live
        return live

    def _job(self, request: api.EnqueueRequest) -> api.Job:
        is_unknown = self.accepts_any_job and request.job not in self.jobs
        return api.Job() if is_unknown else self.GetJob(request)

    def _check(self, request: api.EnqueueRequest, prefix: str) -> None:
        job = self._job(request)
        rules.check_request(request, job, prefix)
        holders = self.holders(request.job, rules.key_of(request, job))
        if holders and rules.rule_of(request, job).conflict == api.Deduplication.REFUSE:
            message = f"execution {holders[-1].id} already holds this deduplication key"
            raise AlreadyExists(StatusCode.ALREADY_EXISTS, message, "DUPLICATE_EXECUTION")

    def _accept(self, request: api.EnqueueRequest) -> api.EnqueueResponse:
        job = self._job(request)
        rule, key = rules.rule_of(request, job), rules.key_of(request, job)
        throttle = seconds(rule.window) if key and rule.conflict == rule.THROTTLE else 0
        opener, end = self._windows.get((request.job, key), ("", 0))
        if throttle and time.monotonic() < end:
            return api.EnqueueResponse(execution=opener, disposition="THROTTLED")
        holders, disposition = self.holders(request.job, key), "CREATED"
        if holders:
            newest = holders[-1]
            old = self.requests[int(newest.id) - 1]
            is_waiting = newest.state == api.Execution.PENDING
            disposition = rules.disposition(rule.conflict, request, old if is_waiting else None)
            if disposition in ("REPLACED", "DEBOUNCED"):
                _copy_content(request, old)
                _copy_content(request, newest)
            if disposition != "AFTER":
                return api.EnqueueResponse(execution=newest.id, disposition=disposition)
        self.requests.append(request)
        execution = api.Execution(
            id=f"{len(self.requests):013}", state="PENDING", job=request.job, dedup_key=key
        )
        _copy_content(request, execution)
        self.executions[execution.id] = execution
        holders.append(execution)
        if throttle:
            self._windows[request.job, key] = execution.id, time.monotonic() + throttle
        if request.job in self.results:
            self.end(execution, self.results[request.job])
        return api.EnqueueResponse(execution=execution.id, disposition=disposition)

    def Enqueue(self, request: api.EnqueueRequest) -> api.EnqueueResponse:
        self._check(request, "")
        return self._accept(request)

    def EnqueueBatch(self, request: api.EnqueueBatchRequest) -> api.EnqueueBatchResponse:
        for index, one in enumerate(request.requests):
            self._check(one, f"requests[{index}].")
        return api.EnqueueBatchResponse(responses=list(map(self._accept, request.requests)))

    def GetExecution(self, request: Any) -> api.Execution:
        if request.execution not in self.executions:
            message = f"execution {request.execution!r} not found"
            raise NotFound(StatusCode.NOT_FOUND, message, "NOT_FOUND")
        return self.executions[request.execution]

    def AwaitExecution(self, request: api.AwaitExecutionRequest) -> api.Execution:
        execution = self.GetExecution(request)
        if execution.job in self.results and execution.state == api.Execution.PENDING:
            self.end(execution, self.results[execution.job])
        if execution.state in _LIVE:
            raise TimeoutError(
                f"execution {execution.id} has not ended: "
                f"set the fake client's results[{execution.job!r}], or call run_pending"
            )
        return execution

    def CancelExecution(self, request: api.CancelExecutionRequest) -> api.Execution:
        execution = self.GetExecution(request)
        if execution.state in (api.Execution.PENDING, api.Execution.DELAYED):
            execution.state, execution.cancel_reason = api.Execution.CANCELLED, request.reason
        return execution

    def PublishEvents(self, request: api.PublishEventsRequest) -> api.PublishEventsResponse:
        for index, event in enumerate(request.events):
            rules.check_ranges(event, f"events[{index}].")
        items = []
        for event in request.events:
            self.events.append(event)
            items.append(api.PublishEventsResponse.Item(id=f"{len(self.events):013}"))
        return api.PublishEventsResponse(items=items)

    def GetJob(self, request: api.GetJobRequest | api.EnqueueRequest) -> api.Job:
        if request.job not in self.jobs:
            raise NotFound(StatusCode.NOT_FOUND, f"job {request.job!r} not found", "NOT_FOUND")
        return self.jobs[request.job]

    def CreateJob(self, request: api.CreateJobRequest) -> api.Job:
        rules.check_job(request.job, "job.")
        if request.job.name in self.jobs:
            raise AlreadyExists(StatusCode.ALREADY_EXISTS, f"job {request.job.name!r} exists")
        return self.jobs.setdefault(request.job.name, request.job)

    def ApplyJobs(self, request: api.ApplyJobsRequest) -> api.ApplyJobsResponse:
        for index, job in enumerate(request.jobs):
            rules.check_job(job, f"jobs[{index}].")
        for index, schedule in enumerate(request.schedules):
            rules.check_ranges(schedule, f"schedules[{index}].")
        if not request.validate_only:
            self.jobs.update((job.name, job) for job in request.jobs)
        items = [api.ApplyJobsResponse.Item(job=job.name, after=job) for job in request.jobs]
        return api.ApplyJobsResponse(items=items)

    def ListSchedules(self, request: api.ListSchedulesRequest) -> api.ListSchedulesResponse:
        return api.ListSchedulesResponse()

    def CreateConsumer(self, request: api.CreateConsumerRequest) -> api.Consumer:
        rules.check_ranges(request.consumer, "consumer.")
        return request.consumer


def _copy_content(request: api.EnqueueRequest, target: api.EnqueueRequest | api.Execution) -> None:
    target.payload, target.content_type = request.payload, request.content_type
    target.labels.clear()
    target.labels.update(request.labels)


class FakeNodes(Nodes):
    def __init__(self, cluster: FakeCluster) -> None:
        super().__init__("127.0.0.1:1", {"token": "unused"})
        self._cluster = cluster

    def _read_tls(self) -> None:
        """Ignores the certificate files that the environment names."""

    def channel(self, address: str) -> Any:
        return _Call(self._cluster)


@dataclass
class _Call:
    """Plays grpcio's channel, stub and finished call for one request."""

    cluster: FakeCluster
    path: str = ""
    body: bytes = b""
    key: str | None = None

    def unary_unary(self, path: str) -> _Call:
        return _Call(self.cluster, path)

    def future(self, body: bytes, timeout: float, metadata: Iterable[tuple[str, str]]) -> _Call:
        return _Call(self.cluster, self.path, body, dict(metadata).get("idempotency-key"))

    __call__ = future

    def with_call(self, *arguments: Any) -> tuple[None, _Call]:
        return None, self.future(*arguments)

    def add_done_callback(self, callback: Callable[[_Call], None]) -> None:
        callback(self)

    def code(self) -> StatusCode:
        return StatusCode.OK

    def result(self) -> bytes:
        """An error that is raised here reaches the caller without being retried."""
        return self.cluster.answer(self.path, self.body, self.key)

    def trailing_metadata(self) -> None:
        pass

    def cancel(self) -> None:
        pass

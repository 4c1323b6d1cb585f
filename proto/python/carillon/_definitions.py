"""The methods of `Client` and `AsyncClient` that create and update jobs and consumers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from . import api
from ._calls import Caller, Steps
from ._errors import AlreadyExists
from ._messages import build, differences
from ._operations import call
from ._values import Seconds

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._options import ConsumerOptions, JobOptions

_Jobs, _Consumers = api.JobService, api.ConsumerService


def apply_job(
    self: Caller, name: str, *, call_timeout: Seconds | None = None, **options: Unpack[JobOptions]
) -> Steps[api.Job]:
    """Creates the job or replaces its definition, and returns it. A disabled job stays disabled.

    Omitted options return to their defaults. The handler defaults to the job's name.
    """
    request = api.ApplyJobsRequest(jobs=[_with_handler(build(api.Job, {"name": name, **options}))])
    answer = yield from call(self, _Jobs.ApplyJobs, request, call_timeout=call_timeout)
    for warning in answer.items[0].after.warnings:
        self._nodes.warn(warning)
    return answer.items[0].after


def ensure_job(
    self: Caller, name: str, *, call_timeout: Seconds | None = None, **options: Unpack[JobOptions]
) -> Steps[api.Job]:
    """Like `apply_job`, but only logs a warning if an existing job differs from `options`."""
    wanted = build(api.Job, {"name": name, **options})
    request = api.CreateJobRequest(job=wanted)
    _with_handler(request.job)
    try:
        return (yield from call(self, _Jobs.CreateJob, request, call_timeout=call_timeout))
    except AlreadyExists:
        query = api.GetJobRequest(job=name)
    found = yield from call(self, _Jobs.GetJob, query, call_timeout=call_timeout)
    # The cluster returns these two values in another form.
    if wanted.schedule == "@reboot":
        wanted.schedule, wanted.at_boot = "", True
    if wanted.zone == "UTC" and not found.zone:
        wanted.zone = ""
    _warn(self, "job", name, differences(wanted, found))
    return found


def apply_consumer(
    self: Caller,
    name: str,
    *events: str | Iterable[str],
    call_timeout: Seconds | None = None,
    **options: Unpack[ConsumerOptions],
) -> Steps[api.Consumer]:
    """Creates the consumer or replaces its definition, and returns it. It keeps its position.

    `events` are the event name patterns to consume.
    """
    wanted = _consumer(name, events, options)
    if created := (yield from _create(self, wanted, call_timeout)):
        return created
    request = api.UpdateConsumerRequest(consumer=wanted)
    return (yield from call(self, _Consumers.UpdateConsumer, request, call_timeout=call_timeout))


def ensure_consumer(
    self: Caller,
    name: str,
    *events: str | Iterable[str],
    call_timeout: Seconds | None = None,
    **options: Unpack[ConsumerOptions],
) -> Steps[api.Consumer]:
    """Like `apply_consumer`, but only logs a warning if an existing consumer differs."""
    wanted = _consumer(name, events, options)
    if created := (yield from _create(self, wanted, call_timeout)):
        return created
    query = api.GetConsumerRequest(consumer=name)
    found = yield from call(self, _Consumers.GetConsumer, query, call_timeout=call_timeout)
    _warn(self, "consumer", name, differences(wanted, found))
    return found


def _with_handler(job: api.Job) -> api.Job:
    if not {field.name for field, _ in job.ListFields()} & {"handler", "command", "steps"}:
        job.handler = job.name
    return job


def _consumer(
    name: str, events: Iterable[str | Iterable[str]], options: Mapping[str, Any]
) -> api.Consumer:
    consumer = build(api.Consumer, {"name": name, **options})
    for patterns in events:
        consumer.filter.MergeFrom(build(api.EventFilter, {"names": patterns}))
    return consumer


def _create(
    self: Caller, consumer: api.Consumer, timeout: Seconds | None
) -> Steps[api.Consumer | None]:
    """If the consumer exists, returns None and clears its start, which applies only to a new one."""
    request = api.CreateConsumerRequest(consumer=consumer)
    try:
        return (yield from call(self, _Consumers.CreateConsumer, request, call_timeout=timeout))
    except AlreadyExists:
        consumer.ClearField("start")
        return None


def _warn(self: Caller, kind: str, name: str, fields: Iterable[str]) -> None:
    if listed := ", ".join(fields):
        self._nodes.warn(
            f"{kind} {name!r} already exists with other settings ({listed}), and was not changed: "
            f"call apply_{kind} to update it"
        )

"""The methods of `Client` and `AsyncClient` that create and update jobs and consumers."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Callable, Iterable, Mapping
from copy import deepcopy
from typing import TYPE_CHECKING, Any, TypeVar

from . import api
from ._calls import Caller, Steps
from ._declared import has_record, kept_settings, merged, merged_schedules, without_record
from ._errors import Aborted, AlreadyExists, Error, NotFound
from ._jobs import Jobs, definition
from ._messages import build, differences
from ._operations import call
from ._values import Seconds

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._options import ConsumerOptions, JobOptions

T = TypeVar("T")
_Jobs, _Consumers = api.JobService, api.ConsumerService
#: How often a job or a consumer is read again because somebody has changed it in the meantime.
_MAX_CONFLICTS = 20


def apply_job(
    self: Caller,
    name: str,
    *,
    replace: bool = False,
    call_timeout: Seconds | None = None,
    **options: Unpack[JobOptions],
) -> Steps[api.Job]:
    """Creates or updates the job, and returns it. The handler defaults to the job's name.

    Options that an earlier call set and that are now omitted return to their defaults. Options that an
    operator has added stay, unless `replace` is true. A disabled job stays disabled.
    """
    wanted = definition(name, options)
    job = yield from _until_stored(lambda: _apply_job(self, wanted, replace, call_timeout))
    return without_record(job)


def apply_jobs(
    self: Caller,
    jobs: Jobs,
    *,
    prune: bool = True,
    dry_run: bool = False,
    orphan: bool = False,
    call_timeout: Seconds | None = None,
) -> Steps[list[api.ApplyJobsResponse.Item]]:
    """Applies all declared jobs and schedules or none, and returns what happened to each job.

    Removes the options and schedules that have left the code, and with `prune` also the jobs. Keeps
    the options and schedules that operators have added. Deleting a job that has waiting executions
    requires `orphan`.
    """
    if not list(jobs):
        raise ValueError(
            f"{jobs.owner!r} declares no jobs: import the modules that declare them before applying"
        )
    options = api.ApplyJobsRequest(
        owner=jobs.owner, prune=prune, validate_only=dry_run, orphan=orphan, with_schedules=True
    )
    answer = yield from _until_stored(lambda: _apply_jobs(self, jobs, options, call_timeout))
    for item in answer.items:
        for warning in (*item.before.warnings, *item.after.warnings):
            self._nodes.warn(warning)
    return list(answer.items)


def ensure_job(
    self: Caller, name: str, *, call_timeout: Seconds | None = None, **options: Unpack[JobOptions]
) -> Steps[api.Job]:
    """Like `apply_job`, but only logs a warning if an existing job differs from `options`."""
    wanted = definition(name, options)
    request = api.CreateJobRequest(job=merged(wanted, None))
    try:
        created = yield from call(self, _Jobs.CreateJob, request, call_timeout=call_timeout)
        return without_record(created)
    except AlreadyExists:
        query = api.GetJobRequest(job=name)
    found = without_record((yield from call(self, _Jobs.GetJob, query, call_timeout=call_timeout)))
    if not options.get("handler"):
        wanted.handler = ""
    wanted.ClearField("edition")  # It makes no difference.
    # The cluster omits the default zone.
    if wanted.zone == "UTC" and not found.zone:
        wanted.zone = ""
    _warn(self, "job", name, differences(wanted, found))
    return found


def apply_consumer(
    self: Caller,
    name: str,
    *events: str | Iterable[str],
    replace: bool = False,
    call_timeout: Seconds | None = None,
    **options: Unpack[ConsumerOptions],
) -> Steps[api.Consumer]:
    """Creates or updates the consumer of these event name patterns, and returns it. It keeps its position.

    Options that an earlier call set and that are now omitted return to their defaults. Options that an
    operator has added stay, unless `replace` is true.
    """
    declared, conflicts = _consumer(name, events, options), 0
    while True:
        wanted = deepcopy(declared)
        if created := (yield from _create(self, wanted, call_timeout)):
            return created
        try:
            return (yield from _update(self, wanted, replace, call_timeout))
        except (Aborted, NotFound):
            conflicts += 1
            if conflicts > _MAX_CONFLICTS:
                raise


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
    return without_record(found)


def _until_stored(read_and_write: Callable[[], Steps[T]]) -> Steps[T]:
    """Starts again if somebody has changed a job between the read and the write."""
    for _ in range(_MAX_CONFLICTS):
        with contextlib.suppress(Aborted):
            return (yield from read_and_write())
    return (yield from read_and_write())


def _apply_job(
    self: Caller, wanted: api.Job, replace: bool, timeout: Seconds | None
) -> Steps[api.Job]:
    found = None if replace else (yield from _find(self, wanted.name, timeout))
    request = api.ApplyJobsRequest(jobs=[merged(wanted, found)])
    if not replace:
        request.expected_versions.append(found.version if found else 0)
    [item] = (yield from call(self, _Jobs.ApplyJobs, request, call_timeout=timeout)).items
    for warning in item.after.warnings:
        self._nodes.warn(warning)
    if found and not has_record(found):
        yield from _warn_of_kept_options(self, wanted, timeout)
    return item.after


def _apply_jobs(
    self: Caller, jobs: Jobs, options: api.ApplyJobsRequest, timeout: Seconds | None
) -> Steps[api.ApplyJobsResponse]:
    request = deepcopy(options)
    for declared in jobs:
        found = yield from _find(self, declared.job.name, timeout)
        schedules = (yield from _schedules(self, found, timeout)) if found else []
        if found and found.schedule:
            found.schedule = found.zone = ""  # They only repeat the schedule named `default`.
        request.jobs.append(merged(declared.job, found))
        request.schedules.extend(merged_schedules(declared.schedules, schedules, found))
        request.expected_versions.append(found.version if found else 0)
    try:
        return (yield from call(self, _Jobs.ApplyJobs, request, call_timeout=timeout))
    except Error as error:
        if place := re.match(r"(jobs|schedules)\[(\d+)\]", error.field):
            one = getattr(request, place[1])[int(place[2])]
            subject = f"job {one.name}" if place[1] == "jobs" else f"schedule {one.job}/{one.name}"
            error.message = f"{subject}: {error.message.removeprefix(place[0] + '.')}"
        if error.reason == "JOB_HAS_LIVE_EXECUTIONS":
            error.message = error.message.partition(": choose")[0] + (
                ", which may have no handler after this deploy: keep the job until that work has ended, "
                "rename it first with 'clusterctl job rename', or pass orphan=True to delete it anyway"
            )
        raise


def _find(self: Caller, name: str, timeout: Seconds | None) -> Steps[api.Job | None]:
    try:
        job = yield from call(self, _Jobs.GetJob, api.GetJobRequest(job=name), call_timeout=timeout)
    except NotFound:
        return None
    return job if job.name == name else None  # The name may look like another job's ID.


def _warn_of_kept_options(self: Caller, wanted: api.Job, timeout: Seconds | None) -> Steps[None]:
    """Without a record, an option that has left the code looks like one that an operator has added."""
    request = api.ApplyJobsRequest(jobs=[merged(wanted, None)], validate_only=True)
    with contextlib.suppress(Error):  # The job has been applied, so the call must not fail.
        answer = yield from call(self, _Jobs.ApplyJobs, request, call_timeout=timeout)
        if kept := ", ".join(answer.items[0].changed_fields):
            self._nodes.warn(
                f"job {wanted.name!r} keeps options that the code does not set ({kept}): "
                "to remove them, call apply_job once with replace=True"
            )


def _schedules(self: Caller, job: api.Job, timeout: Seconds | None) -> Steps[list[api.Schedule]]:
    found: list[api.Schedule] = []
    method = api.ScheduleService.ListSchedules
    request = api.ListSchedulesRequest(job=job.name, page_size=1000)
    while True:
        try:
            page = yield from call(self, method, request, call_timeout=timeout)
        except NotFound:  # The job is deleted, and only remains for its unfinished executions.
            return []
        found += page.schedules
        if not page.next_page_token:
            return found
        request.page_token = page.next_page_token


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
    request = api.CreateConsumerRequest(consumer=merged(consumer, None))
    try:
        created = yield from call(self, _Consumers.CreateConsumer, request, call_timeout=timeout)
        return without_record(created)
    except AlreadyExists:
        consumer.ClearField("start")
        return None


def _update(
    self: Caller, wanted: api.Consumer, replace: bool, timeout: Seconds | None
) -> Steps[api.Consumer]:
    query = api.GetConsumerRequest(consumer=wanted.name)
    found = yield from call(self, _Consumers.GetConsumer, query, call_timeout=timeout)
    request = api.UpdateConsumerRequest(
        consumer=merged(wanted, None if replace else found), expected_version=found.version
    )
    updated = yield from call(self, _Consumers.UpdateConsumer, request, call_timeout=timeout)
    # Without a record, an option that has left the code looks like one that an operator has added.
    if not has_record(found) and (kept := ", ".join(kept_settings(wanted, updated))):
        self._nodes.warn(
            f"consumer {wanted.name!r} keeps options that the code does not set ({kept}): "
            "to remove them, call apply_consumer once with replace=True"
        )
    return without_record(updated)


def _warn(self: Caller, kind: str, name: str, fields: Iterable[str]) -> None:
    if listed := ", ".join(fields):
        self._nodes.warn(
            f"{kind} {name!r} already exists with other settings ({listed}), and was not changed: "
            f"call apply_{kind} to update it"
        )

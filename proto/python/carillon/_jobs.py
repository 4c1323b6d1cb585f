"""Jobs and schedules that are declared beside their functions."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeVar

from . import api
from ._messages import build, with_payload

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._options import JobOptions, ScheduleOptions

H = TypeVar("H", bound=Callable[[Any], Any])
_TIMINGS = ("cron", "every", "interval", "at", "at_time")


@dataclass(frozen=True)
class Declaration:
    job: api.Job
    schedules: list[api.Schedule]
    function: Callable[[Any], Any]


class Jobs:
    """A program's jobs. `Client.apply_jobs` stores them in the cluster, and `Worker.include` runs them."""

    def __init__(self, owner: str, *, edition: int | str | None = None) -> None:
        """`owner` names the set. An apply deletes this owner's other jobs, so the name must be unique."""
        if not isinstance(owner, str) or not owner:
            raise TypeError('missing owner: use Jobs("NAME") with the name of your application')
        self.owner = owner
        self._defaults = {} if edition is None else {"edition": edition}
        self._declarations: dict[str, Declaration] = {}

    def job(
        self,
        name: str,
        *,
        schedules: Mapping[str, ScheduleOptions] | None = None,
        **options: Unpack[JobOptions],
    ) -> Callable[[H], H]:
        """Returns a decorator that declares a job, with the decorated function as its handler.

        `schedules` maps the name of each schedule to its options, such as `cron` and `payload`.
        """
        if not isinstance(name, str) or not name:
            raise TypeError('missing job name: use @jobs.job("NAME")')
        job = definition(name, {**self._defaults, **options})
        if not job.handler:
            raise TypeError(f"job {name!r} runs its function, so it cannot have a command or steps")
        built = _take_schedules(job, schedules or {})

        def declare(function: H) -> H:
            if name in self._declarations:
                raise ValueError(f"job {name!r} is already declared")
            self._declarations[name] = Declaration(job, built, function)
            return function

        return declare

    def __iter__(self) -> Iterator[Declaration]:
        return iter(self._declarations.values())


def definition(name: str, options: Mapping[str, Any]) -> api.Job:
    """Builds a job in the form in which the cluster returns it. The handler defaults to the job's name."""
    job = build(api.Job, {"name": name, **options})
    if not (job.handler or job.command or job.steps):
        job.handler = job.name
    if job.schedule == "@reboot":
        job.schedule, job.at_boot = "", True
    return job


def _take_schedules(job: api.Job, schedules: Mapping[str, ScheduleOptions]) -> list[api.Schedule]:
    """Returns all schedules of the job, and moves its `schedule` and its time zone into them."""
    if not isinstance(schedules, Mapping) or not all(
        name and isinstance(one, Mapping) for name, one in schedules.items()
    ):
        raise TypeError('schedules must map names to options, as in {"daily": {"cron": "@daily"}}')
    if job.schedule:
        if "default" in schedules:
            raise TypeError("schedule and schedules['default'] are the same option: pass only one")
        schedules = {"default": {"cron": job.schedule}, **schedules}
    built = []
    for name, options in schedules.items():
        fields = {**options, "name": name, "job": job.name}
        schedule = with_payload(api.Schedule, fields.pop("payload", None), fields)
        if sum(bool(options.get(key)) for key in _TIMINGS) > 1:
            raise TypeError(f"schedule {job.name}/{name} can have only one of cron, every and at")
        if "zone" not in options:
            schedule.zone = schedule.zone or job.zone
        built.append(schedule)
    job.schedule = job.zone = ""
    return built

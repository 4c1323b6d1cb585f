"""Gives schedules the project's time zone, unless that would move them without the user's consent."""

from __future__ import annotations

from collections.abc import Iterator

from django.conf import settings

from .. import api
from .._client import Client
from .._declared import is_set_by_code
from .._errors import NotFound
from .._jobs import Jobs


def add_default(jobs: Jobs) -> None:
    for schedule in _without_zone(jobs):
        schedule.zone = settings.TIME_ZONE or ""


def moves(client: Client, jobs: Jobs) -> Iterator[str]:
    """Describes each stored schedule that `add_default` would take out of a zone that no apply has set.

    Once an apply has set a schedule's zone, the schedule follows later changes of `TIME_ZONE`.
    """
    if not settings.TIME_ZONE:
        return
    for schedule in _without_zone(jobs):
        name = f"{schedule.job}/{schedule.name}"
        request = api.GetScheduleRequest(schedule=name)
        try:
            found = client.call(api.ScheduleService.GetSchedule, request)
        except NotFound:
            continue
        old, new = _canonical(found.zone), _canonical(settings.TIME_ZONE)
        if old != new and _follows_clock(found) and not is_set_by_code(found, "zone"):
            yield (
                f"schedule {name} would move from {old} to TIME_ZONE ({new}): "
                f'add timezone="{old}" to its @job to keep its times, or timezone="{new}" to move it.'
            )


def _without_zone(jobs: Jobs) -> list[api.Schedule]:
    schedules = (one for declared in jobs for one in declared.schedules)
    return [one for one in schedules if _follows_clock(one) and not one.zone]


def _follows_clock(schedule: api.Schedule) -> bool:
    """Intervals of days and longer units follow the clock, as cron expressions do."""
    return bool(schedule.cron or schedule.interval.unit >= api.Interval.DAY)


def _canonical(zone: str) -> str:
    return "UTC" if zone in ("", "Etc/UTC") else zone

"""Calendars."""

from .cases import LABELS, STALE, Acts, Shown, method, pages, under
from .windows import calendar, windows
from .world import YEARLY


def runs(w, _):
    definition = {"cron": YEARLY, "calendars": [w.name], "end_time": "2050-01-01T00:00:00Z"}
    preview = w.api("PreviewSchedule", definition=definition, count=1)
    return preview.get("items"), w.attempt("GetCalendar", calendar=w.name) == "NOT_FOUND"


DRY = {"validate_only": Acts(True)}
CALENDAR = DRY | under(
    "calendar",
    {
        "name": Acts(),
        "days": Acts(["02-29"]),
        "zone": Acts("America/New_York", {"days": ["02-29"]}),
        "description": Shown("text"),
        "labels": LABELS,
        **windows("windows"),
    },
)
method("CreateCalendar", lambda w: {"calendar": {"name": w.name}}, CALENDAR, then=runs)
method(
    "UpdateCalendar",
    lambda w: {"calendar": {"name": calendar(w)}},
    CALENDAR | {"update_mask": Acts("labels"), "expected_version": STALE},
    then=runs,
)
method(
    "DeleteCalendar",
    lambda w: {"calendar": calendar(w)},
    {"calendar": Acts(), "expected_version": STALE} | DRY,
    then=runs,
)
method("GetCalendar", lambda w: {"calendar": calendar(w)}, {"calendar": Acts()}, reads=True)
method(
    "ListCalendars",
    lambda w: calendar(w) and calendar(w, "b") and {},
    pages("ListCalendars", "name = other"),
    reads=True,
)

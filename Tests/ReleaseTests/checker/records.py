"""Turns the API's responses into the records of a kit, and compares them with the stored ones."""

import hashlib
from collections.abc import Callable, Collection
from functools import partial
from typing import Any

import changes
from api import plain
from comparison import collect_fields, differences, identity
from kit import IS_WRITING, api, expected
from verdict import check, until

Record = dict[str, Any]
Tables = dict[str, list[Record]]
# Tables to which a later build may add records of its own.
GROWING = {"operations", "skips", "audit", "channels"}
# Fields that a build computes for each request, by rules that may improve.
JUDGED = "health", "warning_details"


def short(value: Any) -> Any:
    """Replaces long texts with their hash."""
    if isinstance(value, dict):
        return {key: short(item) for key, item in value.items()}
    if isinstance(value, list):
        return [short(item) for item in value]
    if isinstance(value, str) and len(value) > 1000:
        return f"{len(value)} characters, SHA-256 {hashlib.sha256(value.encode()).hexdigest()}"
    return value


def record(message: Any, *volatile: str) -> Record:
    # A new kit leaves out sentences for people. Some earlier kits have a few of them.
    fields = plain(message, has_wording=not IS_WRITING)
    for name in volatile + JUDGED:
        fields.pop(name, None)
    if "counts" in fields:
        fields["counts"] = {one["name"]: one.get("count", 0) for one in fields["counts"]}
    if isinstance(fields.get("waiting"), dict):
        for name in ("detail", "behind"):
            fields["waiting"].pop(name, None)
    return short(fields)


def listed(method: Callable[..., Any], field: str, *volatile: str, **request: Any) -> list[Record]:
    return [record(one, *volatile) for one in api.pages(method, field, **request)]


def jobs() -> list[Record]:
    """Returns the jobs without the fields that their next run changes."""
    volatile = "last_run_time", "last_state", "last_execution", "last_success", "usual_duration"
    return listed(api.JobService.ListJobs, "jobs", "counts", *volatile, order_by="create_time")


def schedules(**request: Any) -> list[Record]:
    """Returns the schedules, once the leader has computed their next times."""
    method = api.ScheduleService.ListSchedules

    def are_computed() -> bool:
        return not any(one.to_be_computed for one in api.pages(method, "schedules"))

    until(are_computed, "the schedules' next times")
    return listed(method, "schedules", **request)


def compare_table(table: str, wanted: list[Record], found: list[Record], may_grow: bool) -> None:
    if may_grow:
        stored = {identity(one) for one in wanted}
        found = [one for one in found if identity(one) in stored]
    known: dict[str, set[str]] = {}
    collect_fields(wanted, table, known)
    problems = list(differences(wanted, found, table, known, table))
    assert not problems, "\n".join([f"{len(problems)} differences:", *problems[:20]])


def compare(found: Tables, growing: Collection[str] = ()) -> None:
    """Checks each table of the kit. The tables in `growing` may have further records."""
    for table, wanted in changes.applied_to(expected["tables"]).items():
        may_grow = table in GROWING or table in growing
        check(f"the table '{table}' is as the release stored it")(
            partial(compare_table, table, wanted, found[table], may_grow)
        )

"""Turns the API's responses into the records of a kit, and compares them with the stored ones."""

import hashlib
from collections.abc import Callable, Collection, Iterator
from functools import partial
from typing import Any

import changes
from api import plain
from kit import IS_WRITING, api, expected
from verdict import check, until

Record = dict[str, Any]
Tables = dict[str, list[Record]]
# Tables to which a later build may add records of its own.
GROWING = {"operations", "skips", "audit", "channels"}
# Fields that a build computes for each request, by rules that may improve.
JUDGED = "health", "warning_details"
# Fields that 0.4.0 sometimes leaves empty although there is a value.
MAY_COME = {"worker_host", "host"}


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


def collect_fields(value: Any, path: str, known: dict[str, set[str]]) -> None:
    """Collects the fields that any record sets at each path."""
    if isinstance(value, dict):
        known.setdefault(path, set()).update(value)
        for key, item in value.items():
            collect_fields(item, f"{path}.{key}", known)
    elif isinstance(value, list):
        for item in value:
            collect_fields(item, path, known)


def differences(
    wanted: Any, found: Any, path: str, known: dict[str, set[str]], place: str
) -> Iterator[str]:
    """Yields where `found` differs. A field that no record of the table had may be new."""
    if isinstance(wanted, dict) and isinstance(found, dict):
        for key in sorted(known[path]):
            if key in wanted or key not in MAY_COME:
                below = f"{path}.{key}", known, f"{place}.{key}"
                yield from differences(wanted.get(key), found.get(key), *below)
    elif isinstance(wanted, list) and isinstance(found, list):
        if len(wanted) != len(found):
            yield f"{place}: {len(wanted)} items became {len(found)}"
        for number, (left, right) in enumerate(zip(wanted, found)):
            name = identity(left) if isinstance(left, dict) else None
            yield from differences(left, right, path, known, f"{place}[{name or number}]")
    elif wanted != found:
        yield f"{place}: {wanted!r:.120} became {found!r:.120}"


def identity(one: Record) -> Any:
    keys = "id", "of", "execution", "name", "version"
    return next((one[key] for key in keys if one.get(key)), None)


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

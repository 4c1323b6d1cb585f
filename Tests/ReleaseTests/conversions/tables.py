"""Reads what a cluster stores, and compares two clusters that have opened the same data."""

import json
import re
from collections.abc import Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from typing import Any

from checker.api import Api, plain
from checker.comparison import collect_fields, differences

Record = dict[str, Any]
# The records of each table, by their IDs.
Tables = dict[str, dict[str, Record]]

# Each table's service, method, field, and first machine version.
LISTS = {
    "jobs": ("JobService", "ListJobs", "jobs", 2),
    "schedules": ("ScheduleService", "ListSchedules", "schedules", 2),
    "executions": ("ExecutionService", "ListExecutions", "executions", 2),
    "events": ("EventService", "ListEvents", "events", 2),
    "queues": ("QueueService", "ListQueues", "queues", 2),
    "modules": ("ModuleService", "ListModules", "modules", 2),
    "workers": ("WorkerService", "ListWorkers", "workers", 2),
    "operations": ("OperationService", "ListOperations", "operations", 8),
    "tokens": ("AccessService", "ListTokens", "tokens", 8),
    "bindings": ("AccessService", "ListBindings", "bindings", 8),
    "freezes": ("QueueService", "ListFreezes", "freezes", 8),
    "calendars": ("ScheduleService", "ListCalendars", "calendars", 9),
    "consumers": ("ConsumerService", "ListConsumers", "consumers", 9),
    "event types": ("EventService", "ListEventTypes", "event_types", 9),
    "pools": ("QueueService", "ListPools", "pools", 9),
    "secrets": ("SecretService", "ListSecrets", "secrets", 9),
    "channels": ("NoticeService", "ListNoticeChannels", "channels", 9),
    "silences": ("NoticeService", "ListSilences", "silences", 11),
}
# Before 0.4.0, a part of a run could be its job's last run. The conversion counts only whole runs.
LAST_RUN = "last_execution", "last_state", "last_run_time", "last_success", "last_failure"
# Fields that depend on the moment of the request.
VOLATILE = {
    "jobs": {"counts", "health", "usual_duration", *LAST_RUN},
    "executions": {"waiting"},
    "workers": {"busy", "leases"},
    "queues": {"depths", "pending", "running", "delayed", "oldest_pending_time"},
    "consumers": {"acknowledged_offset", "lag", "counting"},
}
# Fields that no later write changes.
FIXED = "id", "offset", "create_time", "parent", "step", "origin"
TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]{15}Z")


def read(api: Api, machine_version: int) -> Tables:
    tables: Tables = {}
    for table, (service, method, field, since) in LISTS.items():
        if since <= machine_version:
            found = api.pages(getattr(getattr(api, service), method), field)
            if table == "executions":
                found = with_details(api, [one.id for one in found])
            records = [record_of(one) for one in found]
            # Before 0.3.0, a module's emitters had no types, so no client has seen their IDs.
            key = "name" if table in ("queues", "event types") else "id"
            tables[table] = {one.get(key) or one["name"]: one for one in records}
    tables["settings"] = {"settings": plain(api.SettingsService.GetSettings())}
    return tables


def record_of(message: Any) -> Record:
    record: Record = plain(message)
    # The raise to machine version 13 gives only some of the deleted jobs a new version.
    if any(text.startswith("deleted;") for text in getattr(message, "warnings", [])):
        del record["version"]
    # Each release has its own script that tests the connection to a host.
    if "/boot_id" in record.get("command", ""):
        del record["command"]
    return record


def with_details(api: Api, executions: list[str]) -> list[Any]:
    with ThreadPoolExecutor(4) as pool:
        return list(
            pool.map(lambda one: api.ExecutionService.GetExecution(execution=one), executions)
        )


def migrate(tables: Tables) -> None:
    """Changes the records as the raise to machine version 13 does, apart from the keys that it adds."""
    for job in tables["jobs"].values():
        if "version" in job and "edition" not in job:
            job["version"] += 1
        job.pop("edition", None)
    if (settings := tables["settings"]["settings"])["idempotency_keys"] == 8_000_000:
        settings["idempotency_keys"] = 64_000_000
    settings.pop("scheduled_dead_letters", None)
    if skipped := tables.get("event types", {}).get("schedule.skipped"):
        schema = json.loads(skipped["schema"])
        schema["properties"]["replaced_by"] = schema["properties"]["due"]
        skipped["schema"] = json.dumps(schema, separators=(",", ":"))


def text_of(time: float) -> str:
    return f"{datetime.fromtimestamp(time, UTC):%Y-%m-%dT%H:%M:%S.%f}Z"


def without_new_keys(event: Record, earlier: Record) -> str | None:
    """Returns the payload of a system event, or the earlier one if the new release only adds keys."""
    new, old = (json.loads(one.get("payload", "{}")) for one in (event, earlier))
    return (earlier if old.items() <= new.items() else event).get("payload")


def compare(
    wanted: Tables, found: Tables, since: float, until: float, unanswered: Collection[str]
) -> Iterator[str]:
    """Yields the differences, apart from what the two clusters may have done differently.

    That is what has happened between `since` and `until`, and the stories with `unanswered` calls.
    """
    first, last = text_of(since), text_of(until)
    for table in wanted:
        known: dict[str, set[str]] = {}
        collect_fields([*wanted[table].values()], table, known)
        known[table] = known.get(table, set()) - VOLATILE.get(table, set())
        if unanswered and table == "queues":
            known[table].discard("blocked")
        for name in sorted(wanted[table].keys() | found[table].keys()):
            left, right = wanted[table].get(name), found[table].get(name)
            record, text = left or right or {}, json.dumps([left, right])
            place = f"{table}[{name} {record.get('name') or record.get('job')}]"
            is_open = any(tag in text for tag in unanswered)
            # A later scheduled run may ask this one to stop, which leaves no time in its record.
            is_ticking = record.get("origin") == "SCHEDULE" and "end_time" not in record
            if left and right and record.get("system"):
                right = right | {"payload": without_new_keys(right, left)}
            if (record.get("create_time") or record.get("time", "")) >= first:
                continue
            if not left or not right:
                if not is_open:
                    yield f"{place} {'is missing' if left else 'should not exist'}: {record!r:.400}"
            elif is_open or is_ticking or any(first <= time <= last for time in TIME.findall(text)):
                yield from differences(left, right, table, {table: set(FIXED)}, place)
            else:
                yield from differences(left, right, table, known, place)

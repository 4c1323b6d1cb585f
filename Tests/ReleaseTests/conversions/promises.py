"""What the clients and workers of the old release may rely on. Each function yields the violations."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import islice
from typing import Any

import flows
from api import Cluster, Json
from tables import Tables
from workload import SCHEMA, Workload, Write

# The table and the request's field of each method that creates one named record.
CREATES = {
    "JobService.CreateJob": ("jobs", "job"),
    "ScheduleService.CreateSchedule": ("schedules", "schedule"),
    "ScheduleService.CreateCalendar": ("calendars", "calendar"),
    "ModuleService.ApplyModule": ("modules", "manifest"),
}
REPEATED = "ExecutionService.Enqueue", "ExecutionService.EnqueueBatch", "EventService.PublishEvents"


def records_of(write: Write) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """Yields the table, the ID and some fields of each record that an acknowledged write has stored."""
    request, result = write.request, write.answer.result
    match write.method.split(".")[1]:
        case "Enqueue" | "EnqueueBatch":
            pairs = zip(request.get("requests", [request]), result.get("responses", [result]))
            for asked, made in pairs:
                fields = {"job": asked["job"]}
                if isinstance(asked.get("payload"), Json) and "dedup_key" not in asked:
                    fields["payload"] = json.dumps(asked["payload"])
                yield "executions", made["execution"], fields
        case "PublishEvents":
            for asked, made in zip(request["events"], result["items"]):
                if "offset" in made:
                    yield (
                        "events",
                        made["id"],
                        {"name": asked["name"], "offset": int(made["offset"])},
                    )
                for started in made.get("executions", []):
                    yield "executions", started, {"causation": made["id"]}
        case "RequeueExecutions":
            for made in result.get("items", []):
                if "requeued_as" in made:
                    yield (
                        "executions",
                        made["requeued_as"],
                        {"requeued_from": request["selection"]["ids"][0]},
                    )
        case "CancelExecution" if result["state"] == "CANCELLED":
            yield "executions", result["id"], {"state": "CANCELLED"}
        case "CompleteExecution":
            yield "executions", request["complete"]["execution"], {"state": "COMPLETED"}
        case "CreateJob" | "CreateSchedule" | "CreateCalendar":
            fields = {name: result[name] for name in ("name", "days") if name in result}
            yield CREATES[write.method][0], result["id"], fields
        case "ApplyModule":
            yield "modules", result["module"]["id"], {"name": request["manifest"]["name"]}


def lost_writes(workload: Workload, tables: Tables) -> Iterator[str]:
    wanted = [
        record for one in workload.writes if one.answer.code == "OK" for record in records_of(one)
    ]
    for host in workload.hosts:
        wanted += [("executions", one, {"state": "COMPLETED"}) for one in host.acknowledged]
    for table, name, fields in wanted:
        found = tables[table].get(name)
        found = found and {field: found.get(field) for field in fields}
        if found != fields:
            yield f"{table}[{name}] was acknowledged with {fields}, but is {found}"


def shares_entries(workload: Workload, tables: Tables) -> bool:
    """Returns whether two stories have created records at the same time, and thus in one log entry."""
    created = {
        (table, name)
        for one in workload.writes
        if one.answer.code == "OK" and one.method.endswith(("Enqueue", "Events", "CreateJob"))
        for table, name, _ in islice(records_of(one), 1)
    }
    records = [tables[table][name] for table, name in created]
    return len({one.get("create_time") or one["time"] for one in records}) < len(records)


def revived_requests(workload: Workload, tables: Tables) -> Iterator[str]:
    """A name that the old release has only rejected must not exist."""
    codes = defaultdict(set)
    for one in workload.writes:
        if one.method in CREATES:
            table, field = CREATES[one.method]
            codes[table, one.request[field]["name"]].add(one.answer.code)
        elif one.method == "EventService.PublishEvents":
            codes["events", one.request["events"][0]["name"]].add(one.answer.code)
    for table, records in tables.items():
        for record in records.values():
            seen = codes.get((table, record.get("name", "")))
            if seen and "OK" not in seen and not record.get("system"):
                yield f"{table}[{record['name']}] exists, although it was rejected with {seen}"


def repeated_scheduled_runs(tables: Tables) -> Iterator[str]:
    runs = Counter(
        (one["job"], one["due"].get("schedule"), one["due"]["due_time"])
        for one in tables["executions"].values()
        if one.get("origin") == "SCHEDULE"
    )
    yield from (f"{run} has run {count} times" for run, count in runs.items() if count > 1)


def forgotten_keys(workload: Workload) -> Iterator[str]:
    """A call that is repeated with its idempotency key returns the same IDs."""
    cluster = Cluster(SCHEMA, workload.endpoints, 30, workload.token)
    for method in REPEATED:
        keyed = [one for one in workload.acknowledged(method) if one.key and one.by_admin]
        for one in keyed[:5] + keyed[-15:]:
            answer = cluster.call(method, SCHEMA.request(method, one.request), one.key)
            again = one._replace(answer=answer)
            if answer.code != "OK" or list(records_of(again)) != list(records_of(one)):
                yield f"{method} {one.request} first returned {one.answer}, and now {answer}"


def runs(workload: Workload) -> dict[str, dict[str, Any]]:
    """Returns the plan of each acknowledged run of a flow that no client cancels, by its ID."""
    return {
        one.answer.result["execution"]: one.request["payload"]
        for one in workload.acknowledged("ExecutionService.Enqueue")
        if one.request["job"] in flows.FLOWS and "cancelled" not in one.request["payload"]
    }


def wrong_runs(workload: Workload, ended: dict[str, dict[str, Any]]) -> Iterator[str]:
    """Each run ends as planned, and the hosts have completed each of its steps exactly once."""
    steps: dict[str, Counter[str]] = defaultdict(Counter)
    attempts: Counter[str] = Counter()
    for host in workload.hosts:
        for (execution, _), (tag, name) in host.done.items():
            steps[tag][name] += 1
            attempts[execution] += 1
    yield from (
        f"{one} was completed {count} times" for one, count in attempts.items() if count > 1
    )
    for run, plan in runs(workload).items():
        found = ended[run]["state"], steps[plan["tag"]]
        if found != flows.outcome(plan):
            yield f"run {run} with {plan} ended as {found} ({ended[run].get('error')})"

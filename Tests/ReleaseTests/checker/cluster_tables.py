"""What a cluster at rest returns for its lists and records, without fields that change over time."""

import hashlib

from kit import api, executions
from records import Tables, listed, record, schedules

# The executions of these jobs are many and alike, so most of them are only listed.
MANY = "small", "load", "ticks", "managed"


def read_executions(wanted_ids: set[str], last_event: int) -> Tables:
    tables: Tables = {"executions": [], "logs": [], "traces": []}
    tables["executions listed"] = listed(
        executions.ListExecutions, "executions", include_payloads=True
    )
    for one in tables["executions listed"]:
        if one["job"] in MANY and one["id"] not in wanted_ids:
            continue
        whole = executions.GetExecution(execution=one["id"])
        tables["executions"].append(record(whole))
        for attempt in range(1, whole.attempt + 1):
            page = executions.ListLogs(execution=whole.id, attempt=attempt)
            if page.lines:
                tables["logs"].append({"execution": whole.id} | record(page))
        trace = record(api.EventService.TraceEvent(id=whole.id, limit=1000))
        if last_event and "nodes" in trace:
            trace["nodes"] = [
                node
                for node in trace["nodes"]
                if node.get("event", {}).get("offset", 0) <= last_event
            ]
        tables["traces"].append({"of": whole.id} | trace)
    return tables


def read_tables(stored: Tables | None = None) -> Tables:
    """With a kit's tables, leaves out later events, because a node adds some when it starts."""
    stored = stored or {}
    last_event = stored["events"][-1]["offset"] if "events" in stored else 0
    queues, access, modules = api.QueueService, api.AccessService, api.ModuleService
    tables: Tables = {
        "settings": [record(api.SettingsService.GetSettings())],
        "schedules": schedules(order_by="create_time"),
        "queues": listed(queues.ListQueues, "queues", "workers", "depths"),
        "jobs": listed(api.JobService.ListJobs, "jobs", order_by="create_time"),
        "operations": listed(api.OperationService.ListOperations, "operations", "estimate"),
        "freezes": listed(queues.ListFreezes, "freezes", include_ended=True),
        "tokens": listed(access.ListTokens, "tokens"),
        "bindings": listed(access.ListBindings, "bindings"),
        "audit": listed(access.ListAuditEvents, "events", "note"),
        "modules": listed(modules.ListModules, "modules", order_by="create_time"),
        "bundles": [],
    }
    tables["skips"] = [
        skip | {"id": f"{one['id']} {skip.get('id', '')}"}
        for one in tables["schedules"]
        for skip in listed(api.ScheduleService.ListSkips, "skips", schedule=one["id"])
    ]
    if any(job["name"] == "invoice" for job in tables["jobs"]):
        tables["outcomes"] = [record(one) for one in executions.ListOutcomes(job="invoice").minutes]
    for module in tables["modules"]:
        content = b"".join(part.data for part in modules.DownloadBundle(hash=module["bundle"]))
        bundle = record(modules.GetBundle(hash=module["bundle"]))
        tables["bundles"].append(bundle | {"content": hashlib.sha256(content).hexdigest()})
    tables |= read_executions({one["id"] for one in stored.get("executions", [])}, last_event)
    events = listed(api.EventService.ListEvents, "events", order_by="create_time")
    tables["events"] = [one for one in events if not last_event or one["offset"] <= last_event]
    status, zones = api.ClusterService.GetStatus(), api.ClusterService.GetZones()
    tables["cluster"] = [
        {name: getattr(status, name) for name in ("cluster", "jobs", "schedules", "dead_letters")}
        | {"zones": zones.release, "hash": zones.hash, "names": len(zones.names)}
    ]
    tables["members"] = [
        {name: getattr(one, name) for name in ("name", "id", "address", "voter", "incarnation")}
        for one in sorted(api.ClusterService.ListMembers().members, key=lambda one: one.id)
    ]
    return tables

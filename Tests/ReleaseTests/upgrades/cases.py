"""The requests that clients and workers send while a cluster is upgraded. Each case has this form:

    (method, expected result, request[, {name: path in the response}])

The expected result is the error's reason, or "" if the call succeeds. `A|B` allows either result, for
calls whose result depends on timing. In `A / B`, B is the result of the previous release, such as
UNIMPLEMENTED for a new method, and is a failure once the upgrade has finished.

In strings, `~` is replaced by the round's tag, and "$name" by a value that an earlier case in the block
has saved. The fields `last_grant` and `held` of WorkerService requests are filled in automatically. Use
`Text` and `Json` for bytes fields. If a path to save ends with `?`, the response may lack it, in which
case the rest of the block is skipped.

The cases in a block are sent in order, and the blocks in a round are sent in random order.
"""

import time
from typing import Any

from api import Json, Text
from nodes import free_port


class Tar(dict[str, str]):
    """A bundle to upload. Maps each file name to its contents."""


Case = tuple[Any, ...]
NEVER = "2100-01-01T00:00:00Z"
TOMORROW = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 86_400))
LONG = "x" * 5000
HUGE = Text('"' + "x" * 40_000 + '"')
LOG_LINE = b"\x0a\x04\x22\x02hi"  # LogLines with one line, "hi"
NO_ID = "000ZZZZZZZZZZ"
NOBODY = f"127.0.0.1:{free_port()}"

# The tables below are formatted by hand, with one case per line.
# fmt: off

# Sent once, before the first round. The limits are low, so that small requests can exceed them.
START: list[Case] = [
    ("SettingsService.UpdateSettings", "", {"settings": {
        "payload_bytes": 30_000, "result_bytes": 30_000, "event_bytes": 30_000, "chain_depth": 6,
        "kill_grace": "1s"}}),
    ("JobService.CreateJob", "", {"job": {
        "name": "ticks", "handler": "none", "queue": "ticks", "timeouts": {"attempt": "3s"},
        "retry": {"retries": 1, "delay": "0.2s", "jitter_percent": 50}}}),
    ("JobService.CreateJob", "", {"job": {
        "name": "streamed", "handler": "none", "queue": "stream", "schedule": "* * * * * *"}}),
    ("ClusterService.TransferLeadership", "", {}),
] + [
    ("ScheduleService.CreateSchedule", "", {"schedule": {
        "name": policy.lower().replace("_", "-"), "job": "ticks", "cron": "* * * * * *",
        "overlap": policy, "catch_up": catch_up, "buffer_limit": 5, "lateness": "1s"}})
    for policy, catch_up in [
        ("ALLOW", "EACH"), ("SKIP", "LATEST"), ("BUFFER_ONE", "NOTHING"), ("BUFFER_ALL", "LATEST"),
        ("CANCEL_OTHER", "LATEST"), ("TERMINATE_OTHER", "EACH")]
]

JOBS: list[Case] = [
    ("JobService.CreateJob", "", {"job": {
        "name": "full-~", "handler": "a.py", "queue": "idle", "priority": 2, "description": "Übersicht",
        "config": Json(pages=12), "labels": {"rack": "b4"}, "schedule": "30 2 * * *",
        "zone": "Europe/Berlin", "concurrency": {"limit": 3}, "resources": {"memory_bytes": 1 << 28},
        "retry": {"retries": 1, "backoff": "FIXED", "delay": "0.01s"}, "timeouts": {"attempt": "90s"}}}),
    # With the edition, the raise of the machine version gives the job no new version between two cases.
    ("JobService.CreateJob", "", {"job": {"name": "bare-~", "handler": "h", "queue": "idle", "edition": 2027}}),
    ("JobService.CreateJob", "", {"job": {"name": "dry-~", "handler": "h"}, "validate_only": True}),
    ("JobService.CreateJob", "ALREADY_EXISTS", {"job": {"name": "bare-~", "handler": "h"}}),
    ("JobService.CreateJob", "FIELD_INVALID", {}),
    ("JobService.CreateJob", "FIELD_INVALID / ", {"job": {
        "name": "idle-~", "handler": "h", "shell": "/bin/sh"}, "validate_only": True}),
    *[("JobService.CreateJob", "FIELD_INVALID / ", {"job": {"name": "unsafe-~", **job}, "validate_only": True}) for job in list[dict[str, object]]([
        {"command": "ls $CARILLON_WORKSPACE"},
        {"command": "true", "writable_paths": ["/srv"]},
        {"command": "true", "target": {"mode": "ALL", "stop_after": 1}},
        {"command": "true", "target": {"mode": "ALL"}, "launcher": "ssh"}])],
    ("ExecutionService.Enqueue", "FIELD_INVALID / ", {"job": "bare-~", "target": {"wave": 2}, "validate_only": True}),
    ("JobService.CreateJob", "NAME_INVALID", {"job": {"handler": "h"}}),
    ("JobService.CreateJob", "", {"job": {"name": "camelCase-~", "handler": "h"}}),
    ("JobService.CreateJob", "NAME_INVALID", {"job": {"name": "No Spaces ~", "handler": "h"}}),
    ("JobService.CreateJob", "NAME_INVALID", {"job": {"name": "x" * 129, "handler": "h"}}),
    ("JobService.CreateJob", "FIELD_INVALID", {"job": {"name": "x-~"}}),
    ("JobService.CreateJob", "FIELD_INVALID", {"job": {"name": "x-~", "handler": "h", "priority": 10}}),
    ("JobService.CreateJob", "FIELD_INVALID", {"job": {"name": "x-~", "handler": "h", "description": LONG}}),
    ("JobService.CreateJob", "FIELD_INVALID", {"job": {"name": "x-~", "handler": "h", "retry": {"retries": 1001}}}),
    ("JobService.CreateJob", "FIELD_INVALID", {"job": {"name": "x-~", "handler": "h", "labels": {"a": LONG}}}),
    ("JobService.CreateJob", "NAME_INVALID", {"job": {"name": "x-~", "handler": "h", "queue": "Q ~"}}),
    ("JobService.CreateJob", "NOT_FOUND", {"job": {"name": "x-~", "handler": "h", "module": "none-~"}}),
    ("JobService.CreateJob", "JSON_SYNTAX", {"job": {"name": "x-~", "handler": "h", "config": Text("{")}}),
    ("JobService.CreateJob", "CRON_SYNTAX", {"job": {"name": "x-~", "handler": "h", "schedule": "daily"}}),
    ("JobService.CreateJob", "ZONE_UNKNOWN", {"job": {
        "name": "x-~", "handler": "h", "schedule": "@daily", "zone": "Europe/Berlim"}}),
    ("JobService.CreateJob", "", {"job": {
        "name": "y-~", "handler": "h", "rate": {"permits": 1}, "secrets": [{"name": "s"}]}}),
    ("JobService.UpdateJob", "", {
        "job": {"name": "bare-~", "description": "new", "schedule": "@hourly"},
        "update_mask": "description,schedule", "expected_version": 1}),
    ("JobService.UpdateJob", "", {"job": {"name": "full-~", "handler": "b.py", "queue": "idle"}}),
    ("JobService.UpdateJob", "VERSION_MISMATCH", {
        "job": {"name": "bare-~", "handler": "h"}, "expected_version": 99}),
    ("JobService.UpdateJob", "FIELD_INVALID", {"job": {"name": "bare-~"}, "update_mask": "colour"}),
    ("JobService.UpdateJob", "NOT_FOUND", {"job": {"name": "none-~", "handler": "h"}}),
    ("JobService.UpdateJob", "FIELD_INVALID", {}),
    ("JobService.DisableJob", "", {"job": "bare-~", "note": "until Monday"}),
    ("JobService.DisableJob", "FIELD_INVALID", {"job": "bare-~", "note": LONG}),
    ("JobService.DisableJob", "NOT_FOUND", {"job": "none-~"}),
    ("JobService.EnableJob", "", {"job": "bare-~"}),
    ("JobService.EnableJob", "VERSION_MISMATCH", {"job": "bare-~", "expected_version": 99}),
    ("JobService.EnableJob", "FIELD_INVALID", {}),
    ("JobService.ApplyJobs", "", {"owner": "own-~", "prune": True, "jobs": [
        {"name": "set1-~", "handler": "a"}, {"name": "set2-~", "handler": "b"}]}),
    ("JobService.ApplyJobs", "", {"owner": "own-~", "prune": True, "jobs": [
        {"name": "set2-~", "handler": "c", "schedule": "@daily"}, {"name": "set3-~", "handler": "c"}]}),
    ("JobService.ApplyJobs", "", {"owner": "own-~", "prune": True, "validate_only": True}),
    ("JobService.ApplyJobs", "FIELD_INVALID", {"prune": True}),
    ("JobService.ApplyJobs", "FIELD_INVALID", {"jobs": [
        {"name": "twice-~", "handler": "a"}, {"name": "twice-~", "handler": "b"}]}),
    ("JobService.ApplyJobs", "FIELD_INVALID", {"jobs": [{"name": "set9-~", "handler": "a"}, {"name": "x-~"}]}),
    ("JobService.ExecuteJob", "", {"job": "bare-~", "payload": Json(n=1), "priority": 1, "labels": {"by": "hand"}}),
    ("JobService.ExecuteJob", "", {"job": "bare-~", "validate_only": True}),
    ("JobService.ExecuteJob", "NOT_FOUND", {"job": "none-~"}),
    ("JobService.ExecuteJob", "JSON_SYNTAX", {"job": "bare-~", "payload": Text("{")}),
    ("JobService.ExecuteJob", "", {"job": "bare-~", "target": {"mode": "ALL"}}),
    ("JobService.ExecuteJob", "", {"job": "full-~"}),
    ("JobService.ApplyJobs", "", {"owner": "live-~", "jobs": [{"name": "live-~", "handler": "a", "queue": "idle"}]}),
    ("JobService.ExecuteJob", "", {"job": "live-~"}),
    ("JobService.ApplyJobs", "JOB_HAS_LIVE_EXECUTIONS", {"owner": "live-~", "prune": True}),
    ("JobService.DeleteJob", "JOB_HAS_LIVE_EXECUTIONS", {"job": "bare-~"}),
    ("JobService.DeleteJob", "JOB_HAS_LIVE_EXECUTIONS", {"job": "bare-~", "live_executions": "REFUSE"}),
    ("JobService.DeleteJob", "FIELD_INVALID", {"job": "bare-~", "live_executions": 9}),
    ("JobService.DeleteJob", "VERSION_MISMATCH", {"job": "bare-~", "expected_version": 99}),
    ("JobService.DeleteJob", "", {"job": "bare-~", "live_executions": "CANCEL", "validate_only": True}),
    ("JobService.DeleteJob", "", {"job": "bare-~", "live_executions": "CANCEL"}),
    ("JobService.DeleteJob", "", {"job": "full-~", "live_executions": "ORPHAN"}),
    ("JobService.DeleteJob", "NOT_FOUND", {"job": "none-~"}),
]

SCHEDULES: list[Case] = [
    ("JobService.CreateJob", "", {"job": {"name": "due-~", "handler": "h", "queue": "idle"}}),
    ("ScheduleService.CreateSchedule", "", {"schedule": {
        "name": "every-option", "job": "due-~", "cron": "15 3 L * ?", "zone": "Australia/Lord_Howe",
        "payload": Json(all=True), "jitter": "30s", "spread": "60s", "max_runs": 12, "start_time": NEVER}}),
    ("ScheduleService.CreateSchedule", "", {"schedule": {
        "name": "hours", "job": "due-~", "interval": {"every": 6, "unit": "HOUR"}}}),
    ("ScheduleService.CreateSchedule", "", {"schedule": {"name": "once", "job": "due-~", "at_time": NEVER}}),
    ("ScheduleService.CreateSchedule", "", {"schedule": {
        "name": "thrice", "job": "due-~", "cron": "* * * * * *", "overlap": "ALLOW", "max_runs": 3}}),
    ("ScheduleService.CreateSchedule", "ALREADY_EXISTS", {"schedule": {
        "name": "once", "job": "due-~", "at_time": NEVER}}),
    ("ScheduleService.CreateSchedule", "NOT_FOUND", {"schedule": {"name": "x", "job": "none-~", "cron": "@daily"}}),
    ("ScheduleService.CreateSchedule", "FIELD_INVALID", {"schedule": {"name": "x", "job": "due-~"}}),
    ("ScheduleService.CreateSchedule", "FIELD_INVALID", {}),
    ("ScheduleService.CreateSchedule", "NAME_INVALID", {"schedule": {"name": "X ~", "job": "due-~", "cron": "@daily"}}),
    ("ScheduleService.CreateSchedule", "CRON_OUT_OF_RANGE", {"schedule": {
        "name": "x", "job": "due-~", "cron": "61 2 * * *"}}),
    ("ScheduleService.CreateSchedule", "CRON_NEVER_FIRES", {"schedule": {
        "name": "x", "job": "due-~", "cron": "0 0 30 2 *"}}),
    ("ScheduleService.CreateSchedule", "FIELD_INVALID", {"schedule": {
        "name": "x", "job": "due-~", "cron": "@daily", "catch_up_limit": 201}}),
    ("ScheduleService.CreateSchedule", "FIELD_INVALID", {"schedule": {
        "name": "x", "job": "due-~", "cron": "@daily", "overlap": 17}}),
    ("ScheduleService.CreateSchedule", "PAYLOAD_TOO_LARGE", {"schedule": {
        "name": "x", "job": "due-~", "cron": "@daily", "payload": HUGE}}),
    ("ScheduleService.CreateSchedule", "NOT_FOUND", {"schedule": {
        "name": "y", "job": "due-~", "cron": "@daily", "calendars": ["none-~"]}}),
    ("ScheduleService.UpdateSchedule", "", {
        "schedule": {"job": "due-~", "name": "hours", "interval": {"every": 2, "unit": "DAY"}},
        "update_mask": "interval", "expected_version": 1}),
    ("ScheduleService.UpdateSchedule", "VERSION_MISMATCH", {
        "schedule": {"job": "due-~", "name": "hours", "cron": "@daily"}, "expected_version": 99}),
    ("ScheduleService.UpdateSchedule", "FIELD_INVALID", {
        "schedule": {"job": "due-~", "name": "hours"}, "update_mask": "colour"}),
    ("ScheduleService.UpdateSchedule", "NOT_FOUND", {"schedule": {"job": "due-~", "name": "none", "cron": "@daily"}}),
    ("ScheduleService.PauseSchedule", "", {"schedule": "due-~/hours", "note": "stocktaking"}),
    ("ScheduleService.PauseSchedule", "", {"schedule": "due-~/hours", "note": "again"}),
    ("ScheduleService.PauseSchedule", "FIELD_INVALID", {"schedule": "due-~/hours", "note": LONG}),
    ("ScheduleService.PauseSchedule", "NOT_FOUND", {"schedule": "due-~/none"}),
    ("ScheduleService.PauseSchedule", "FIELD_INVALID", {"schedule": "due-~/hours", "until_time": NEVER}),
    ("ScheduleService.ResumeSchedule", "", {"schedule": "due-~/hours"}),
    ("ScheduleService.ResumeSchedule", "NOT_FOUND", {"schedule": "due-~/none"}),
    ("ScheduleService.TriggerSchedule", "", {"schedule": "due-~/hours", "payload": Json(by="hand")}),
    ("ScheduleService.TriggerSchedule", "", {"schedule": "due-~/hours", "overlap": "SKIP"}),
    ("ScheduleService.TriggerSchedule", "", {"schedule": "due-~/hours", "overlap": "BUFFER_ONE"}),
    ("ScheduleService.TriggerSchedule", "", {"schedule": "due-~/hours", "overlap": "ALLOW"}),
    ("ScheduleService.TriggerSchedule", "", {"schedule": "due-~/hours", "overlap": "CANCEL_OTHER"}),
    ("ScheduleService.TriggerSchedule", "FIELD_INVALID", {"schedule": "due-~/hours", "overlap": 17}),
    ("ScheduleService.TriggerSchedule", "JSON_SYNTAX", {"schedule": "due-~/hours", "payload": Text("{")}),
    ("ScheduleService.TriggerSchedule", "NOT_FOUND", {"schedule": "due-~/none"}),
    ("ScheduleService.DeleteSchedule", "VERSION_MISMATCH", {"schedule": "due-~/once", "expected_version": 99}),
    ("ScheduleService.DeleteSchedule", "", {"schedule": "due-~/once"}),
    ("ScheduleService.DeleteSchedule", "NOT_FOUND", {"schedule": "due-~/once"}),
    ("JobService.DeleteJob", "", {"job": "due-~", "live_executions": "CANCEL"}),
]

EXECUTIONS: list[Case] = [
    ("JobService.CreateJob", "", {"job": {"name": "run-~", "handler": "h", "queue": "idle"}}),
    ("ExecutionService.Enqueue", "", {"job": "run-~", "payload": Json(n=1), "priority": 3}, {"waits": "execution"}),
    ("ExecutionService.Enqueue", "", {
        "job": "run-~", "payload": Text("plain €"), "content_type": "text/plain", "labels": {"a": "b"},
        "start_by_time": NEVER, "causation": "$waits", "correlation": "$waits", "queue": "other-~"}),
    ("ExecutionService.Enqueue", "", {"job": "run-~", "dedup_key": "one", "delay": "3600s"}, {"held": "execution"}),
    ("ExecutionService.Enqueue", "", {"job": "run-~", "dedup_key": "one"}),
    ("ExecutionService.Enqueue", "DUPLICATE_EXECUTION", {
        "job": "run-~", "dedup_key": "one", "deduplication": {"conflict": "REFUSE"}}),
    ("ExecutionService.Enqueue", "", {"job": "run-~", "validate_only": True}),
    ("ExecutionService.Enqueue", "NOT_FOUND", {"job": "none-~"}),
    ("ExecutionService.Enqueue", "FIELD_INVALID", {}),
    ("ExecutionService.Enqueue", "JSON_SYNTAX", {"job": "run-~", "payload": Text("{")}),
    ("ExecutionService.Enqueue", "PAYLOAD_TOO_LARGE", {"job": "run-~", "payload": HUGE}),
    ("ExecutionService.Enqueue", "FIELD_INVALID", {"job": "run-~", "priority": 10}),
    ("ExecutionService.Enqueue", "FIELD_INVALID", {"job": "run-~", "dedup_key": "x" * 257}),
    ("ExecutionService.Enqueue", "FIELD_INVALID", {"job": "run-~", "delay": "1s", "not_before_time": NEVER}),
    ("ExecutionService.Enqueue", "FIELD_INVALID", {"job": "run-~", "delay": "-1s"}),
    ("ExecutionService.Enqueue", "NAME_INVALID", {"job": "run-~", "queue": "Q ~"}),
    ("ExecutionService.Enqueue", "ID_INVALID", {"job": "run-~", "causation": "!"}),
    ("ExecutionService.Enqueue", "", {"job": "run-~", "retry": {"retries": 1}, "parent": "$waits"}),
    ("ExecutionService.Enqueue", "", {
        "job": "run-~", "children": [{"job": "run-~", "target": {"mode": "ALL"}}]}),
    ("ExecutionService.EnqueueBatch", "", {"requests": [
        {"job": "run-~", "child_policy": "IGNORE", "target": {"mode": "ONE"}}]}),
    ("JobService.CreateJob", "FLOW_CYCLE", {"job": {
        "name": "cycle-~", "steps": [{"name": "a", "needs": ["a"]}]}}),
    ("ExecutionService.EnqueueBatch", "", {"requests": [
        {"job": "run-~", "payload": Json(n=1)}, {"job": "run-~", "dedup_key": "one"},
        {"job": "run-~", "dedup_key": "two"}, {"job": "run-~", "dedup_key": "two"}]}),
    ("ExecutionService.EnqueueBatch", "NOT_FOUND", {"requests": [{"job": "run-~"}, {"job": "none-~"}]}),
    ("ExecutionService.EnqueueBatch", "FIELD_INVALID", {"requests": [{"job": "run-~"}, {"validate_only": True, "job": "run-~"}]}),
    ("ExecutionService.EnqueueBatch", "DUPLICATE_EXECUTION", {"requests": [
        {"job": "run-~"}, {"job": "run-~", "dedup_key": "one", "deduplication": {"conflict": "REFUSE"}}]}),
    ("ExecutionService.EnqueueBatch", "FIELD_INVALID", {}),
    ("ExecutionService.DeleteExecution", "EXECUTION_LIVE", {"execution": "$waits"}),
    ("ExecutionService.RequeueExecutions", "EXECUTION_LIVE", {"selection": {"ids": ["$waits"]}}),
    ("ExecutionService.CancelExecution", "", {"execution": "$held", "reason": "no need"}),
    ("ExecutionService.CancelExecution", "EXECUTION_TERMINAL", {"execution": "$held"}),
    ("ExecutionService.CancelExecution", "ID_INVALID", {"execution": "!"}),
    ("ExecutionService.CancelExecution", "ID_INVALID", {}),
    ("ExecutionService.CancelExecution", "NOT_FOUND", {"execution": NO_ID}),
    ("ExecutionService.CancelExecution", "FIELD_INVALID", {"execution": "$waits", "reason": LONG}),
    ("ExecutionService.CancelExecution", "FIELD_INVALID", {"execution": "$waits", "grace": "9000s"}),
    ("ExecutionService.Enqueue", "", {
        "job": "run-~", "retry": {"lost_limit": 1}, "timeouts": {"total": "0.002s", "finish_within": "0.001s"}}),
    ("JobService.UpdateJob", "", {"update_mask": "retry,logs", "job": {
        "name": "run-~", "retry": {"multiplier_permille": 1500, "final_exit_codes": [2]}, "logs": {"overflow": "FAIL"}}}),
    ("ExecutionService.DeleteExecution", "", {"execution": "$held"}),
    ("ExecutionService.DeleteExecution", "NOT_FOUND", {"execution": "$held"}),
    ("ExecutionService.DeleteExecution", "ID_INVALID", {"execution": "!"}),
    ("ExecutionService.RequeueExecutions", "NOT_FOUND", {"selection": {"ids": [NO_ID]}}),
    ("ExecutionService.RequeueExecutions", "FIELD_INVALID", {}),
    ("ExecutionService.DiscardExecutions", "", {"selection": {"ids": ["$waits"]}}),
    ("ExecutionService.DiscardExecutions", "FIELD_INVALID", {}),
    ("ExecutionService.DiscardExecutions", "", {"selection": {"filter": "job = none"}}),
    ("JobService.DeleteJob", "", {"job": "run-~", "live_executions": "CANCEL"}),
]

QUEUES: list[Case] = [
    ("QueueService.UpdateQueue", "", {"queue": {
        "name": "q-~", "concurrency": 2, "depth_limit": 1, "labels": {"a": "b"}, "description": "d"}}),
    ("QueueService.UpdateQueue", "", {"queue": {"name": "q-~", "concurrency": 3}, "update_mask": "concurrency"}),
    ("QueueService.UpdateQueue", "", {"queue": {"name": "dry-~"}, "validate_only": True}),
    ("QueueService.UpdateQueue", "VERSION_MISMATCH", {"queue": {"name": "q-~"}, "expected_version": 99}),
    ("QueueService.UpdateQueue", "NOT_FOUND", {"queue": {"name": "none-~"}, "expected_version": 1}),
    ("QueueService.UpdateQueue", "FIELD_INVALID", {"queue": {"name": "q-~"}, "update_mask": "colour"}),
    ("QueueService.UpdateQueue", "FIELD_INVALID", {"queue": {"name": "q-~", "description": LONG}}),
    ("QueueService.UpdateQueue", "NAME_INVALID", {"queue": {"name": "Q ~"}}),
    ("QueueService.UpdateQueue", "FIELD_INVALID", {}),
    ("JobService.CreateJob", "", {"job": {"name": "deep-~", "handler": "h", "queue": "q-~"}}),
    ("ExecutionService.Enqueue", "", {"job": "deep-~"}),
    ("ExecutionService.Enqueue", "QUEUE_FULL", {"job": "deep-~"}),
    ("QueueService.PauseQueue", "", {"queue": "q-~", "note": "wait"}),
    ("QueueService.PauseQueue", "", {"queue": "new-~"}),
    ("QueueService.PauseQueue", "NAME_INVALID", {"queue": ""}),
    ("QueueService.PauseQueue", "FIELD_INVALID", {"queue": "q-~", "note": LONG}),
    ("QueueService.PauseQueue", "FIELD_INVALID", {"queue": "q-~", "until_time": NEVER}),
    ("QueueService.ResumeQueue", "", {"queue": "q-~"}),
    ("QueueService.ResumeQueue", "NOT_FOUND", {"queue": "none-~"}),
    ("JobService.DeleteJob", "", {"job": "deep-~", "live_executions": "CANCEL"}),
    ("SettingsService.UpdateSettings", "", {"settings": {"lateness": "30s"}, "update_mask": "lateness"}),
    ("SettingsService.UpdateSettings", "", {"settings": {}, "update_mask": "lateness"}),
    ("SettingsService.UpdateSettings", "", {"settings": {"jobs": 99}, "validate_only": True}),
    ("SettingsService.UpdateSettings", "VERSION_MISMATCH", {"settings": {}, "expected_version": 999999}),
    ("SettingsService.UpdateSettings", "FIELD_INVALID", {"settings": {"session_ttl": "0.5s"}}),
    ("SettingsService.UpdateSettings", "FIELD_INVALID", {"settings": {}, "update_mask": "colour"}),
    ("SettingsService.UpdateSettings", "FIELD_INVALID", {}),
    ("SettingsService.UpdateSettings", "", {
        "settings": {"flow_depth": 3}, "update_mask": "flowDepth", "validate_only": True}),
]

EVENTS: list[Case] = [
    ("EventService.PublishEvents", "", {"events": [
        {"name": "vm.created", "key": "vm-~", "payload": Json(name="Zürich"), "headers": {"a": "b"}},
        {"name": "Mixed_Case.with-dash", "source": "scanner", "content_type": "text/plain", "payload": Text("€")}]}),
    ("EventService.PublishEvents", "", {"events": [{"name": "vm.dry"}], "validate_only": True}),
    ("EventService.PublishEvents", "NAME_INVALID", {"events": [{"name": "no spaces ~"}]}),
    ("EventService.PublishEvents", "", {"events": [{"name": "with:colon"}]}),
    ("EventService.PublishEvents", "NAME_INVALID", {"events": [{"name": "ends.with.~."}]}),
    ("EventService.PublishEvents", "NAME_INVALID", {"events": [{"name": "two..dots.~"}]}),
    ("EventService.PublishEvents", "NAME_INVALID", {"events": [{"name": "x" * 129}]}),
    ("EventService.PublishEvents", "NAME_INVALID", {"events": [{"name": "good.~"}, {}]}),
    ("EventService.PublishEvents", "FIELD_INVALID", {"events": [{"name": "good.~"}, {"name": "a", "source": "carillon"}]}),
    ("EventService.PublishEvents", "FIELD_INVALID", {"events": [{"name": "good.~", "key": LONG}]}),
    ("EventService.PublishEvents", "PAYLOAD_TOO_LARGE", {"events": [{"name": "good.~", "payload": HUGE}]}),
    ("EventService.PublishEvents", "ID_INVALID", {"events": [{"name": "good.~", "causation": "!"}]}),
    ("EventService.PublishEvents", "FIELD_INVALID", {"events": [{"name": "good.~", "not_before_time": NEVER}]}),
    ("EventService.PublishEvents", "FIELD_INVALID", {}),
]


def worker(name: str) -> Case:
    """Returns a case that opens a session on a dedicated queue, and saves the session as $s."""
    hello = {"name": f"{name}-~", "queues": [f"{name}-~"], "any_handler": True, "capacity": 9}
    return ("WorkerService.OpenSession", "", {"hello": hello}, {"s": "welcome.session"})


def lease(name: str = "l") -> Case:
    return ("WorkerService.LeaseExecutions", "", {"session": "$s", "count": 1, "wait": "2s"}, {name: "leases.0"})


def complete(expected: str = "", name: str = "l", **fields: Any) -> Case:
    report = {"execution": f"${name}.execution", "token": f"${name}.token", **fields}
    return ("WorkerService.CompleteExecution", expected, {"session": "$s", "complete": report})


def fail(expected: str = "", name: str = "l", **fields: Any) -> Case:
    report = {"execution": f"${name}.execution", "token": f"${name}.token", **fields}
    return ("WorkerService.FailExecution", expected, {"session": "$s", "fail": report})


def of_lease(method: str, expected: str, part: str, **fields: Any) -> Case:
    report = {"execution": "$l.execution", "token": "$l.token", **fields}
    return (f"WorkerService.{method}", expected, {"session": "$s", part: report})


def enqueue(job: str, name: str = "e") -> Case:
    return ("ExecutionService.Enqueue", "", {"job": job, "payload": Json(job=job)}, {name: "execution"})


def ended(name: str = "e") -> Case:
    return ("ExecutionService.AwaitExecution", "", {"execution": f"${name}"})


WORK: list[Case] = [
    ("JobService.CreateJob", "", {"job": {
        "name": "work-~", "handler": "h", "queue": "w-~", "retry": {"retries": 1, "delay": "0.05s"}}}),
    worker("w"),
    ("WorkerService.OpenSession", "FIELD_INVALID", {}),
    ("WorkerService.OpenSession", "NAME_INVALID", {"hello": {"any_handler": True, "capacity": 1}}),
    ("WorkerService.OpenSession", "FIELD_INVALID", {"hello": {"name": "w", "any_handler": True}}),
    ("WorkerService.OpenSession", "FIELD_INVALID", {"hello": {"name": "w", "capacity": 1}}),
    ("WorkerService.OpenSession", "NAME_INVALID", {"hello": {
        "name": "w", "capacity": 1, "any_handler": True, "queues": ["Q ~"]}}),
    # An attempt with every kind of report.
    enqueue("work-~"),
    lease(),
    of_lease("ReportProgress", "", "progress", percent=40, message="fast halb"),
    of_lease("ReportProgress", "FIELD_INVALID", "progress", percent=101),
    of_lease("ReportProgress", "FIELD_INVALID", "progress", message=LONG),
    of_lease("AppendLogs", "", "chunk", attempt=1, data=LOG_LINE, uncompressed_bytes=3),
    of_lease("AppendLogs", "", "chunk", attempt=1, data=LOG_LINE, uncompressed_bytes=3, offset=3, dropped_bytes=7),
    of_lease("ExtendLease", "", "extend", by="60s"),
    of_lease("ExtendLease", "FIELD_INVALID", "extend"),
    complete("FIELD_INVALID", token=0),
    complete("TOKEN_STALE", token=1),
    complete("JSON_SYNTAX", result=Text("{")),
    complete("NAME_INVALID", events=[{"name": "no spaces ~"}]),
    complete("NOT_FOUND", enqueues=[{"job": "none-~"}]),
    complete("", enqueues=[{"job": "work-~", "priority": 3}]),
    complete(
        result=Json(pages=12), events=[{"name": "report.made", "key": "~", "payload": Json(n=1)}],
        enqueues=[{"job": "work-~", "payload": Json(next=True), "dedup_key": "next"}],
        report={"duration": "1.5s", "cpu_time": "0.5s", "peak_memory_bytes": 1 << 20}),
    complete(),
    # The follow-up execution fails twice, becomes a dead letter and is requeued.
    lease(),
    fail(error="no disk: kein Platz", exit_code=28),
    lease(),
    fail(error=LONG + "é" * 5000, exit_code=5),
    ("ExecutionService.RequeueExecutions", "", {
        "selection": {"ids": ["$l.execution"]}, "payload": Json(again=True)}, {"e": "items.0.requeued_as"}),
    lease(),
    fail(snooze="0.05s", error="not now"),
    lease(),
    fail(outcome="INTERRUPTED"),
    lease(),
    fail(retry_after="0.05s", error="soon"),
    lease(),
    fail("FIELD_INVALID", outcome="COMPLETED"),
    fail("FIELD_INVALID", hold={"scope": "JOB", "span": "90000s"}),
    fail(final=True, error="never", signal=9),
    ("ExecutionService.DiscardExecutions", "", {"selection": {"ids": ["$l.execution"]}, "validate_only": True}),
    ("ExecutionService.DiscardExecutions", "", {"selection": {"ids": ["$l.execution"]}}),
    enqueue("work-~"),
    lease(),
    fail("NAME_INVALID", result=Json(n=1), events=[{"name": "!"}]),
    fail(outcome="TIMEOUT", error="too slow"),
    lease(),
    fail(outcome="MEMORY"),
    enqueue("work-~"),
    lease(),
    complete(result=HUGE),
    # An execution that is cancelled while it runs.
    ("JobService.CreateJob", "", {"job": {"name": "stop-~", "handler": "h", "queue": "w-~", "retry": {"retries": 0}}}),
    enqueue("stop-~"),
    lease(),
    ("ExecutionService.CancelExecution", "", {"execution": "$e", "reason": "wrong month"}),
    ("WorkerService.KeepAlive", "", {"session": "$s"}),
    fail(outcome="CANCELLED", error="stopped"),
    ("WorkerService.KeepAlive", "SESSION_EXPIRED", {"session": NO_ID}),
    # An execution that expires because no worker starts it in time.
    ("JobService.CreateJob", "", {"job": {
        "name": "late-~", "handler": "h", "queue": "idle", "timeouts": {"start_within": "0.2s"}}}),
    enqueue("late-~"),
    ended(),
    # A worker that is drained, and closes its session while it has a lease.
    ("WorkerService.DrainWorker", "", {"worker": "$s", "note": "new disk", "deadline": "60s"}),
    ("WorkerService.DrainWorker", "", {"worker": "$s", "undo": True}),
    ("WorkerService.DrainWorker", "NOT_FOUND", {"worker": "none-~"}),
    ("WorkerService.DrainWorker", "FIELD_INVALID", {"worker": "$s", "note": LONG}),
    enqueue("work-~"),
    lease(),
    ("WorkerService.CloseSession", "", {"session": "$s", "returned": [
        {"execution": "$l.execution", "token": "$l.token"}]}),
    ("WorkerService.CloseSession", "", {"session": "$s", "reason": "again"}),
    ("WorkerService.CloseSession", "ID_INVALID", {"session": "!"}),
    # A session that expires while it holds a lease. Another session then gets the execution.
    worker("w"),
    lease(),
]


def manifest(version: str, *handlers: dict[str, Any], listeners: Any = (), **more: Any) -> Json:
    return Json(name="module-~", version=version, capabilities={
        "jobs": {"handlers": list(handlers)}, "events": {"listeners": list(listeners)}}, **more)


ONE = {"name": "one-~", "handler": "jobs/one.sh", "queue": "m-~", "retries": 1}
TWO = {"name": "two-~", "handler": "jobs/two.sh", "queue": "m-~", "schedule": "* * * * * *"}
REAL = {"name": "real-~", "handler": "jobs/one.sh", "schedule": "*/2 * * * * *", "timeout": 5000}
HEARD = {"event": "greeting.~.**", "handler": "events/heard-~.sh", "queue": "m-~"}
FILES = {"jobs/one.sh": "#!/bin/sh\necho one ~\n", "jobs/two.sh": "#!/bin/sh\nexit 1\n"}

MODULES: list[Case] = [
    ("ModuleService.UploadBundle", "", Tar(FILES), {"first": "bundle.hash"}),
    ("ModuleService.UploadBundle", "", Tar({**FILES, "new": "~"}), {"second": "bundle.hash"}),
    ("ModuleService.ApplyModule", "", {"manifest": manifest("1.0.0", ONE, REAL), "validate_only": True}),
    ("ModuleService.ApplyModule", "", {"manifest": manifest("1.0.0", ONE, REAL), "bundle": "$first"}),
    ("ModuleService.EnableModule", "VERSION_MISMATCH", {"module": "module-~", "expected_version": 99}),
    ("ModuleService.EnableModule", "", {"module": "module-~"}),
    ("JobService.ExecuteJob", "", {"job": "real-~"}, {"e": "id"}),
    ended(),
    worker("m"),
    enqueue("one-~"),
    lease(),
    # Deploy while an execution runs: first add a handler and a listener, then rename one job and reschedule another.
    ("ModuleService.ApplyModule", "", {
        "manifest": manifest("1.1.0", ONE, TWO, listeners=[HEARD], description="more"), "bundle": "$second"}),
    complete(),
    ("EventService.PublishEvents", "", {"events": [{"name": "greeting.~.sent", "payload": Json(to="you")}]}),
    lease(),
    ("ModuleService.ApplyModule", "", {"bundle": "$second", "expected_version": 3, "manifest": manifest(
        "1.2.0", {**ONE, "name": "uno-~"}, {**TWO, "schedule": "@daily", "timezone": "Asia/Tokyo"})}),
    ("ModuleService.ApplyModule", "", {"bundle": "$second", "manifest": manifest("1.2.0", {**ONE, "priority": 1})}),
    ("ModuleService.ApplyModule", "", {"manifest": manifest("1.2.0", {**ONE, "priority": 1})}),
    complete(),
    ("ModuleService.ApplyModule", "VERSION_MISMATCH", {"manifest": manifest("2"), "expected_version": 99}),
    ("ModuleService.ApplyModule", "BUNDLE_UNKNOWN", {"manifest": manifest("2"), "bundle": "0" * 64}),
    ("ModuleService.ApplyModule", "FIELD_INVALID", {"manifest": manifest("2"), "bundle": "~"}),
    ("ModuleService.ApplyModule", "FIELD_INVALID", {"manifest": manifest("2", colour="red")}),
    ("ModuleService.ApplyModule", "FIELD_INVALID", {"manifest": manifest("2", ONE, ONE)}),
    ("ModuleService.ApplyModule", "FIELD_INVALID / ", {
        "manifest": manifest("2", ONE | {"shell": "/bin/sh"}), "bundle": "$first", "validate_only": True}),
    ("ModuleService.ApplyModule", "FIELD_INVALID", {"manifest": manifest("2", {**ONE, "handler": "../up"})}),
    ("ModuleService.ApplyModule", "FIELD_INVALID", {"manifest": manifest("2", {**ONE, "retries": -1})}),
    ("ModuleService.ApplyModule", "ALREADY_EXISTS", {"manifest": manifest("2", {**ONE, "name": "ticks"})}),
    ("ModuleService.ApplyModule", "NAME_INVALID", {"manifest": manifest("2", listeners=[{**HEARD, "event": "a.**.b"}])}),
    ("ModuleService.ApplyModule", "CRON_SYNTAX", {"manifest": manifest("2", {**ONE, "schedule": "daily"})}),
    ("ModuleService.ApplyModule", "NAME_INVALID", {"manifest": Json(version="2")}),
    ("ModuleService.ApplyModule", "JSON_SYNTAX", {"manifest": Text("{")}),
    ("ModuleService.RollbackModule", "", {"module": "module-~"}),
    ("ModuleService.RollbackModule", "NOT_FOUND", {"module": "module-~", "module_version": "9"}),
    ("ModuleService.RollbackModule", "NOT_FOUND", {"module": "none-~"}),
    ("ModuleService.RollbackModule", "VERSION_MISMATCH", {"module": "module-~", "expected_version": 99}),
    ("ModuleService.DeleteModule", "FIELD_INVALID", {"module": "module-~"}),
    ("ModuleService.DisableModule", "VERSION_MISMATCH", {"module": "module-~", "expected_version": 99}),
    ("ModuleService.DisableModule", "", {"module": "module-~", "note": "for now"}),
    ("ModuleService.DisableModule", "NOT_FOUND", {"module": "none-~"}),
    ("ModuleService.EnableModule", "NOT_FOUND", {"module": "none-~"}),
    ("ModuleService.DeleteModule", "VERSION_MISMATCH", {"module": "module-~", "expected_version": 99}),
    ("ModuleService.DeleteModule", "", {"module": "module-~", "validate_only": True}),
    ("ModuleService.DeleteModule", "", {"module": "module-~"}),
    ("ModuleService.DeleteModule", "NOT_FOUND", {"module": "module-~"}),
    ("WorkerService.CloseSession", "", {"session": "$s"}),
]

LISTENERS: list[Case] = [
    ("ModuleService.ApplyModule", "", {"enable": True, "manifest": Json(name="chain-~", capabilities={
        "events": {"emitters": [{"event": "go.~.now", "description": "begins"}], "listeners": [
            {"event": "go.~.**", "handler": "a.sh", "name": "first-~", "queue": "c-~"},
            {"event": "next.*.~", "handler": "b.sh", "name": "second-~", "queue": "c-~"},
            {"event": "next.end.~", "handler": "c-~.sh", "queue": "idle"}]}})}),
    worker("c"),
    ("EventService.PublishEvents", "", {"events": [{"name": "go.~.now"}, {"name": "go.other.~"}]}),
    lease(),
    complete(events=[{"name": "next.step.~"}, {"name": "next.end.~"}]),
    lease(),
    # The first listener has already run in this chain of events, so it is not started again.
    complete(events=[{"name": "go.~.again"}]),
    lease(),
    fail(final=True, error="the chain ends"),
    ("ModuleService.DisableModule", "", {"module": "chain-~"}),
    ("WorkerService.CloseSession", "", {"session": "$s"}),
]

# None of these calls changes the cluster's membership.
MEMBERS: list[Case] = [
    ("ClusterService.AddMember", "FIELD_INVALID", {"name": "n9", "address": "nowhere"}),
    ("ClusterService.AddMember", "ALREADY_EXISTS|CHANGE_IN_PROGRESS", {"name": "n1", "address": "$n2"}),
    ("ClusterService.PromoteMember", "MEMBER_UNKNOWN", {"member": "n9"}),
    ("ClusterService.MoveMember", "MEMBER_UNKNOWN", {"member": "n9", "address": "$n2"}),
    ("ClusterService.RemoveMember", "MEMBER_UNKNOWN", {"member": "n9"}),
    ("ClusterService.RemoveMember", "VERSION_MISMATCH|CHANGE_IN_PROGRESS", {
        "member": "n3", "expected_configuration_index": 999999999}),
    ("ClusterService.ReplaceMember", "MEMBER_UNKNOWN", {"member": "n9", "name": "n8"}),
    ("ClusterService.TransferLeadership", "MEMBER_UNKNOWN", {"member": "n9"}),
    ("ClusterService.ConfirmTime", "", {}),
    ("ClusterService.UpdateZones", "", {"validate_only": True}),
    ("ClusterService.Release", "", {"rerun_running": True}),
    ("ClusterService.Release", "", {"validate_only": True}),
]

# Access control stays off, because the other blocks have no token.
ACCESS: list[Case] = [
    ("AccessService.CreateToken", "", {"token": {"principal": "ci-~", "subject": "CN=ci-~"}}),
    ("AccessService.CreateToken", "FIELD_INVALID", {"token": {"principal": "ci-~"}}),
    ("AccessService.CreateBinding", "", {"binding": {"principal": "ci-~", "role": "VIEWER"}}),
    ("AccessService.CreateBinding", "NOT_FOUND", {"binding": {
        "principal": "ci-~", "role": "OPERATOR", "modules": ["none-~"]}}),
    ("AccessService.RotateToken", "NOT_FOUND", {"token": "none-~", "secret_hash": Text("x" * 32)}),
    ("AccessService.DeleteBinding", "", {"binding": "ci-~-viewer"}),
    ("AccessService.RevokeToken", "", {"principal": "ci-~"}),
    ("AccessService.EnableAccess", "FIELD_INVALID|QUORUM_AT_RISK", {}),
    ("AccessService.DisableAccess", "", {}),
]

MANY = {"filter": 'job = "many-~"'}
DAYS = {"start_time": "2020-01-01T00:00:00Z", "end_time": "2020-01-04T00:00:00Z"}

OPERATIONS: list[Case] = [
    ("JobService.CreateJob", "", {"job": {"name": "many-~", "handler": "h", "queue": "many-~", "schedule": "@daily"}}),
    ("ExecutionService.EnqueueBatch", "", {"requests": [{"job": "many-~", "payload": Json(n=n)} for n in range(5)]}),
    ("JobService.UpdateJob", "", {"update_mask": "payloadSchema,indexedLabels", "job": {
        "name": "many-~", "payload_schema": Json(properties={"n": {"type": "integer"}}),
        "indexed_labels": [{"key": "n", "pointer": "/n"}]}}),
    ("ExecutionService.Enqueue", "SCHEMA_MISMATCH", {"job": "many-~", "payload": Json(n="one")}),
    ("ExecutionService.Enqueue", "", {"job": "many-~", "payload": Json(n=7)}),
    ("JobService.CreateJob", "FIELD_INVALID", {"validate_only": True, "job": {
        "name": "clash-~", "handler": "h", "environment": {"n": "1"},
        "payload_schema": Json(properties={"n": {"x-variable": True}})}}),
    ("QueueService.ReprioritizeQueue", "", {"queue": "many-~", "priority": 1}),
    ("QueueService.ReprioritizeQueue", "FIELD_INVALID", {"queue": "many-~", "priority": 10}),
    ("ExecutionService.CancelExecutions", "", {"selection": MANY, "validate_only": True}),
    ("ExecutionService.CancelExecutions", "", {"selection": MANY, "reason": "no need"}),
    ("ExecutionService.CancelExecutions", "FILTER_SYNTAX", {"selection": {"filter": "job ="}}),
    ("ExecutionService.CancelExecutions", "FIELD_INVALID", {}),
    ("ExecutionService.RequeueExecutions", "", {"selection": MANY}),
    ("QueueService.PurgeQueue", "", {"queue": "many-~", "filter": 'labels.n = "7"'}),
    ("QueueService.PurgeQueue", "NOT_FOUND", {"queue": "none-~"}),
    ("ScheduleService.SkipDueTimes", "", {"schedule": "many-~", "count": 2}),
    ("ScheduleService.SkipDueTimes", "", {"schedule": "many-~", "due_times": [NEVER]}),
    ("ScheduleService.SkipDueTimes", "", {"schedule": "many-~", "count": 1, "undo": True}),
    ("ScheduleService.SkipDueTimes", "FIELD_INVALID", {"schedule": "many-~"}),
    ("ScheduleService.DismissScheduledTimes", " / UNIMPLEMENTED", {
        "schedule": "many-~", "range": {"end_time": NEVER}}),
    ("ScheduleService.SkipDueTimes", "NOT_FOUND", {"schedule": "none-~", "count": 1}),
    ("ScheduleService.BackfillSchedule", "", {"schedule": "many-~", "range": DAYS, "overlap": "ALLOW"}),
    ("ScheduleService.BackfillSchedule", "FIELD_INVALID", {"schedule": "many-~"}),
    ("ScheduleService.BackfillSchedule", "NOT_FOUND", {"schedule": "none-~", "range": DAYS}),
    ("OperationService.CancelOperation", "NOT_FOUND", {"operation": NO_ID}),
    ("OperationService.CancelOperation", "ID_INVALID", {"operation": "!"}),
    ("JobService.DeleteJob", "", {"job": "many-~", "live_executions": "CANCEL"}),
]

# No case freezes anything, because the other blocks wait for executions to run.
CONSOLE: list[Case] = [
    ("QueueService.Freeze", "", {"note": "~", "scope": "QUEUES", "validate_only": True}),
    ("QueueService.Freeze", "FIELD_INVALID", {"until_time": NEVER}),
    ("QueueService.Freeze", "FIELD_INVALID", {"note": LONG}),
    ("QueueService.Unfreeze", "NOT_FOUND", {"freeze": NO_ID}),
    ("QueueService.Unfreeze", "ID_INVALID", {"freeze": "!"}),
    ("AccessService.SignIn", "FIELD_INVALID", {"secret_hash": Text("x" * 32)}),
    ("AccessService.SignOut", "FIELD_INVALID", {}),
    # This cluster has no CA of its own.
    ("AccessService.Enrol", "FIELD_INVALID / UNIMPLEMENTED", {"ticket": "t-~"}),
    ("AccessService.ReplaceAuthority", "FIELD_INVALID / UNIMPLEMENTED", {}),
    ("MaintenanceService.CreateBackup", "FIELD_INVALID / UNIMPLEMENTED", {
        "settings": {"destination": "/missing-~"}}),
    ("ClusterService.Release", " / UNIMPLEMENTED", {"rerun_running": True, "repeat_runs": True}),
    ("SettingsService.UpdateSettings", " / UNIMPLEMENTED", {
        "validate_only": True, "settings": {"backups": {"keep": 7}}}),
    ("AccessService.CreateBinding", "", {"binding": {"principal": "lead-~", "role": "APPROVER"}}),
    ("AccessService.CreateBinding", "", {"binding": {"principal": "desk-~", "role": "RUNNER"}}),
    ("AccessService.CreateBinding", "FIELD_INVALID", {"binding": {
        "principal": "desk-~", "role": "BACKUP", "names": ["a"]}}),
    ("JobService.CreateJob", "", {"validate_only": True, "job": {
        "name": "via-~", "command": "true", "launcher": "ssh"}}),
    ("JobService.CreateJob", "", {"validate_only": True, "job": {
        "name": "reuse-~", "handler": "a.py#run", "reuse": True}}),
    ("JobService.CreateJob", "FIELD_INVALID", {"job": {"name": "reuse-~", "command": "true", "reuse": True}}),
    # No provider is contacted while access control is off.
    ("AccessService.CreateIssuer", "", {"issuer": {
        "name": "i-~", "url": "https://id.invalid", "client_id": "carillon"}}),
    ("AccessService.CreateIssuer", "FIELD_INVALID", {"issuer": {
        "name": "ci-~", "url": "https://id.invalid", "audience": "carillon"}}),
    ("AccessService.UpdateIssuer", "", {"issuer": {
        "name": "i-~", "url": "https://id.invalid", "client_id": "other"}}),
    ("AccessService.CreateBinding", "", {"binding": {
        "principal": "group:i-~/dba", "role": "VIEWER"}}),
    ("AccessService.ExchangeToken", "FIELD_INVALID", {"secret_hash": Text("x" * 32), "jwt": "a.b.c"}),
    ("AccessService.SetLockOut", "", {"principal": "user:i-~/a", "locked": True}),
    ("AccessService.DeleteIssuer", "", {"issuer": "i-~"}),
    # Teams require access control, so only their rejections can be reached.
    ("AccessService.CreateTeam", "FIELD_INVALID", {"team": {"name": "t-~"}}),
    ("AccessService.UpdateTeam", "NOT_FOUND", {"team": {"name": "t-~"}}),
    ("AccessService.RecordSync", "NOT_FOUND", {"team": "t-~", "sync": {"commit": "a"}}),
    ("AccessService.DeleteTeam", "NOT_FOUND", {"team": "t-~"}),
]

def of_consumer(method: str, expected: str = "", **fields: Any) -> Case:
    return (f"ConsumerService.{method}", expected, {"consumer": "c-~", **fields})


def publish(expected: str, name: str, **fields: Any) -> Case:
    return ("EventService.PublishEvents", expected, {"events": [{"name": name, **fields}]})


EVENT_REFUSALS: list[Case] = [
    *((f"ConsumerService.{method}", "NOT_FOUND", {"consumer": "none-~"}) for method in [
        "DeleteConsumer", "PauseConsumer", "ResumeConsumer", "SeekConsumer", "Fetch", "Acknowledge", "Reject",
        "ReleaseDeliveries", "ExtendDeliveries"]),
    *((f"ConsumerService.{method}DeadLetters", "NOT_FOUND", {
        "consumer": "none-~", "selection": {"ids": ["1"]}}) for method in ["Requeue", "Discard"]),
    ("ConsumerService.Consume", "NOT_FOUND", {"open": {"consumer": "none-~"}}),
    ("ConsumerService.UpdateConsumer", "NOT_FOUND", {"consumer": {"name": "none-~"}}),
    ("EventService.ReplayEvents", "NOT_FOUND", {"job": "none-~", "first_offset": 1}),
    ("EventService.CancelEvent", "NOT_FOUND", {"event": NO_ID}),
    ("EventService.UpdateEventType", "NOT_FOUND", {"event_type": {"name": "none.~"}}),
    ("EventService.DeleteEventType", "NOT_FOUND", {"event_type": "none.~"}),
    ("ModuleService.CallHook", "NOT_FOUND", {"module": "none-~", "route": "r"}),
    ("SettingsService.UpdateSettings", "", {
        "settings": {"consumers": 9, "events_must_be_declared": True}, "validate_only": True}),
    ("SettingsService.UpdateSettings", "", {"validate_only": True, "settings": {
        "redaction_rules": ["a+"], "no_default_masking": True, "confine_roles": True}}),
]

MARKS = [{"offset": "$d.event.offset", "token": "$d.token"}]
FETCH = (*of_consumer("Fetch", count=1, wait="5s"), {"d": "deliveries.0?"})

# The consumers also read the events that the older release has stored.
CONSUMERS: list[Case] = [
    ("ConsumerService.CreateConsumer", "", {"consumer": {
        "name": "c-~", "mode": "FREE", "filter": {"names": ["vm.*"]}, "start_offset": 1}}, {"c": "id"}),
    ("ConsumerService.CreateConsumer", "ALREADY_EXISTS", {"consumer": {"name": "c-~"}}),
    ("ConsumerService.CreateConsumer", "FILTER_SYNTAX", {"consumer": {"name": "x-~", "filter": {"predicate": "key ="}}}),
    ("ConsumerService.CreateConsumer", "FIELD_INVALID", {"consumer": {"name": "x-~", "reenter": 1}}),
    ("ConsumerService.CreateConsumer", "", {"consumer": {
        "name": "j-~", "job": "streamed", "filter": {"key": "vm-r1"}, "start_time": DAYS["start_time"]}}),
    ("ConsumerService.UpdateConsumer", "", {"consumer": {"name": "c-~", "max_deliveries": 3}, "update_mask": "maxDeliveries"}),
    ("EventService.PublishEvents", "", {"events": [{"name": "vm.moved"}] * 3}),
    FETCH,
    of_consumer("ExtendDeliveries", "", marks=MARKS, duration="60s"),
    of_consumer("ReleaseDeliveries", "", marks=MARKS),
    FETCH,
    of_consumer("Acknowledge", marks=MARKS),
    of_consumer("Acknowledge", "FIELD_INVALID", marks=[{"offset": 1 << 60, "token": 1}]),
    of_consumer("Acknowledge", "FIELD_INVALID", marks=MARKS, consumer="j-~"),
    FETCH,
    of_consumer("Reject", marks=MARKS, reason="kaputt", final=True),
    of_consumer("RequeueDeadLetters", selection={"ids": ["$d.event.id"]}),
    of_consumer("DiscardDeadLetters", selection={"filter": "reason:kaputt"}),
    ("EventService.ReplayEvents", "", {"consumer": "c-~", "first_offset": 1}),
    ("EventService.ReplayEvents", "", {"job": "streamed", "first_offset": 1, "filter": {"names": ["vm.*"], "key": "vm-r1"}}),
    of_consumer("PauseConsumer", until_time=TOMORROW),
    of_consumer("SeekConsumer", "FIELD_INVALID", offset=1 << 60),
    of_consumer("SeekConsumer", time=DAYS["start_time"]),
    of_consumer("ResumeConsumer"),
    of_consumer("DeleteConsumer", "VERSION_MISMATCH", expected_version=99),
    of_consumer("DeleteConsumer"),
]

HOOK = {"module": "hooks-~", "route": "r", "payload": Json(n=1)}

CHANNEL = {"name": "channel-~", "addresses": ["ops@example.org"]}

NOTICES: list[Case] = [
    ("NoticeService.UpdateNoticeSettings", "", {"settings": {
        "digest_window": "30s", "smtp_url": f"smtp://{NOBODY}", "sender": "carillon@example.org"}}),
    ("NoticeService.UpdateNoticeSettings", "FIELD_INVALID / ", {
        "settings": {"operators": ["none-~"]}, "update_mask": "operators", "validate_only": True}),
    ("NoticeService.UpdateNoticeSettings", " / UNIMPLEMENTED|FIELD_INVALID", {
        "settings": {"no_operators": True}, "update_mask": "noOperators"}),
    ("NoticeService.CreateNoticeChannel", "FIELD_INVALID / ", {
        "channel": {"name": "hook-~", "url": f"http://{NOBODY}/"}, "validate_only": True}),
    ("JobService.CreateJob", "FIELD_INVALID / ", {
        "job": {"name": "unheard-~", "handler": "none", "notify": {"to": ["none-~"]}}, "validate_only": True}),
    ("JobService.CreateJob", "FIELD_INVALID / ", {
        "job": {"name": "windows-~", "command": "true\r\n"}, "validate_only": True}),
    ("NoticeService.UpdateNoticeChannel", "NOT_FOUND", {"channel": {**CHANNEL, "name": "none-~"}}),
    ("NoticeService.DeleteNoticeChannel", "NOT_FOUND", {"channel": "none-~"}),
    ("NoticeService.TestNotice", "NOT_FOUND", {"recipient": "none-~"}),
    ("NoticeService.DiscardNotices", "", {"recipient": "channel-~"}),
    ("NoticeService.CreateNoticeChannel", "", {"channel": CHANNEL}, {"c": "id"}),
    ("NoticeService.CreateNoticeChannel", "ALREADY_EXISTS", {"channel": CHANNEL}),
    ("NoticeService.UpdateNoticeChannel", "NAME_INVALID", {"channel": {**CHANNEL, "addresses": ["a b"]}}),
    ("NoticeService.UpdateNoticeChannel", "", {"channel": {**CHANNEL, "all_jobs": True}}),
    ("NoticeService.DeleteNoticeChannel", "", {"channel": "channel-~"}),
    ("NoticeService.DiscardNotices", "", {"recipient": "ops@example.org"}),
]

SILENCE = {"job": "silenced-~", "until_time": TOMORROW, "note": "~"}

SILENCES: list[Case] = [
    ("NoticeService.AcknowledgeIncident", "NOT_FOUND", {"incident": "job/none-~"}),
    ("NoticeService.DeleteSilence", "NOT_FOUND", {"silence": NO_ID}),
    ("JobService.CreateJob", "", {"job": {"name": "silenced-~", "handler": "none"}}),
    ("NoticeService.CreateSilence", "", {"silence": SILENCE}, {"s": "id"}),
    ("NoticeService.CreateSilence", "FIELD_INVALID", {"silence": {**SILENCE, "until_time": NEVER}}),
    ("NoticeService.DeleteSilence", "", {"silence": "$s"}),
    ("NoticeService.CreateSilence", "", {"silence": SILENCE}),
    ("JobService.DeleteJob", "", {"job": "silenced-~"}),
]

NIGHTS = [{"cron": "0 22 * * *", "span": "3600s", "zone": "Europe/Berlin"}]

CALENDARS: list[Case] = [
    ("ScheduleService.UpdateCalendar", "NOT_FOUND", {"calendar": {"name": "none-~"}}),
    ("ScheduleService.DeleteCalendar", "NOT_FOUND", {"calendar": "none-~"}),
    ("QueueService.UpdateQueue", "", {"queue": {"name": "closing-~", "windows": NIGHTS}}),
    ("ScheduleService.CreateCalendar", "", {"calendar": {"name": "days-~"}}, {"c": "id"}),
    ("ScheduleService.UpdateCalendar", "FIELD_INVALID", {"calendar": {"name": "days-~", "days": ["02-30"]}}),
    ("JobService.CreateJob", "", {"job": {"name": "resting-~", "handler": "h"}}),
    ("ScheduleService.CreateSchedule", "", {"schedule": {
        "job": "resting-~", "cron": "0 0 29 2 *", "calendars": ["days-~"], "exclusions": NIGHTS,
        "queue": "closing-~", "priority": 2, "pause_on_failure": True}}),
    ("ScheduleService.UpdateCalendar", "", {"calendar": {"name": "days-~", "days": ["12-24"]}}),
    ("ScheduleService.PauseSchedule", "", {"schedule": "resting-~", "until_time": TOMORROW}),
    ("QueueService.Freeze", "", {"filter": "name = resting-~"}, {"f": "id"}),
    ("QueueService.Unfreeze", "", {"freeze": "$f", "make_up": True}),
    ("ScheduleService.DeleteCalendar", "FIELD_INVALID", {"calendar": "$c"}),
    ("JobService.DeleteJob", "", {"job": "resting-~"}),
    ("ScheduleService.DeleteCalendar", "", {"calendar": "$c"}),
]

POOL = {"name": "pool-~", "units": 3}
CLAIMING = {"name": "claiming-~", "handler": "h", "pools": [{"pool": "pool-~", "units": 2}]}

POOLS: list[Case] = [
    ("QueueService.UpdatePool", "NOT_FOUND", {"pool": {**POOL, "name": "none-~"}}),
    ("QueueService.DeletePool", "NOT_FOUND", {"pool": "none-~"}),
    ("QueueService.ReleaseHold", "NOT_FOUND", {"hold": NO_ID}),
    ("QueueService.PauseQueue", "", {"queue": "limited-~", "until_time": TOMORROW}),
    ("QueueService.UpdateQueue", "", {"queue": {
        "name": "limited-~", "rate": {"permits": 5, "burst": 2}, "weights": [{"key": "a", "weight": 2}],
        "concurrency_per_key": 1, "depth_limit_per_key": 9}}),
    ("QueueService.CreatePool", "", {"pool": POOL}, {"p": "id"}),
    ("QueueService.CreatePool", "ALREADY_EXISTS", {"pool": POOL}),
    ("JobService.CreateJob", "NOT_FOUND", {"job": {**CLAIMING, "name": "none-~", "pools": [{"pool": "none-~"}]}}),
    ("JobService.CreateJob", "", {"job": {**CLAIMING, "fairness_pointer": "/a", "concurrency": {"limit_per_key": 1}}}),
    ("QueueService.UpdatePool", "FIELD_INVALID", {"pool": {**POOL, "units": 1}}),
    ("QueueService.UpdatePool", "", {"pool": {**POOL, "units": 2}}),
    ("QueueService.DeletePool", "FIELD_INVALID", {"pool": "$p"}),
    ("JobService.DeleteJob", "", {"job": "claiming-~"}),
    ("QueueService.DeletePool", "", {"pool": "$p"}),
]

REQUESTS: list[Case] = [
    ("ExecutionService.ApproveExecution", "NOT_FOUND", {"execution": NO_ID}),
    ("ExecutionService.RefuseExecution", "NOT_FOUND", {"execution": NO_ID}),
    ("JobService.CreateJob", "", {"job": {
        "name": "asked-~", "handler": "h", "approval": {"by": "OPERATOR"},
        "deduplication": {"conflict": "DEBOUNCE", "window": "3600s"}}}, {"j": "id"}),
    ("ExecutionService.Enqueue", "", {"job": "$j", "dedup_key": "k"}, {"first": "execution"}),
    ("ExecutionService.EnqueueBatch", "", {"requests": [{"job": "$j", "payload": Json(n=1), "dedup_key": "k"}]}),
    ("ExecutionService.ApproveExecution", "VERSION_MISMATCH", {"execution": "$first"}),
    ("ExecutionService.ApproveExecution", "", {"execution": "$first", "revision": 1}),
    ("ExecutionService.Enqueue", "", {"job": "$j", "dedup_key": "k"}, {"second": "execution"}),
    ("ExecutionService.ApproveExecution", "VERSION_MISMATCH", {
        "execution": "$second", "fingerprint": "stale"}),
    ("ExecutionService.RefuseExecution", "", {"execution": "$second", "note": "no need"}),
    ("ExecutionService.CancelExecution", "", {"execution": "$first"}),
]

HOSTS: list[Case] = [
    ("HostService.ForgetHost", "NOT_FOUND", {"host": "none-~"}),
    ("JobService.RollbackJob", "NOT_FOUND", {"job": "none-~", "version": 1}),
    ("JobService.RenameJob", "NOT_FOUND", {"job": "none-~", "new_name": "other-~"}),
    ("WorkerService.ReportRun", "NOT_FOUND", {"job": "none-~", "run_id": "1"}),
    ("HostService.DrainHost", "NOT_FOUND", {"host": "none-~"}),
    ("HostService.ResumeHost", "NOT_FOUND", {"host": "none-~"}),
    ("ExecutionService.AbandonExecution", "NOT_FOUND", {"execution": NO_ID}),
    ("HostService.AddHost", "", {"host": "added-~", "connection": {"launcher": "none"}}),
    ("HostService.AssignHost", "", {"host": "added-~"}),
    ("HostService.AssignHost", "NOT_FOUND", {"host": "added-~", "owners": {"teams": ["none-~"]}}),
    ("HostService.ForgetHost", "", {"host": "added-~"}),
    ("ExecutionService.RunCommand", "", {
        "command": "true", "placement": {"required": "host = nowhere"}, "target": {"mode": "ALL"}}),
]

SECRET = {"name": "db/secret-~", "value": Text("hunter2")}

SECRETS: list[Case] = [
    ("SecretService.UpdateSecret", "NOT_FOUND", {"secret": {**SECRET, "name": "db/none-~"}}),
    ("SecretService.DeleteSecret", "NOT_FOUND", {"secret": "db/none-~"}),
    ("SecretService.ResolveSecrets", "SESSION_EXPIRED", {"session": NO_ID, "execution": NO_ID}),
    ("SecretService.RotateSecretKey", "", {"force": True}),
    ("SecretService.CreateSecret", "", {"secret": SECRET}, {"s": "id"}),
    ("SecretService.CreateSecret", "ALREADY_EXISTS", {"secret": SECRET}),
    ("SecretService.CreateSecret", "NAME_INVALID", {"secret": {**SECRET, "name": "../a"}}),
    ("SecretService.UpdateSecret", "", {"secret": {**SECRET, "modules": ["m"], "no_jobs": True}}),
    ("SecretService.RotateSecretKey", "", {"force": True}),
    ("SecretService.DeleteSecret", "", {"secret": "$s"}),
]

EVENT_TYPES: list[Case] = [
    ("EventService.CreateEventType", "", {"event_type": {
        "name": "typed.~", "schema": Json(required=["n"]), "retention": {"count": 1}}}, {"t": "id"}),
    ("EventService.CreateEventType", "ALREADY_EXISTS", {"event_type": {"name": "typed.~"}}),
    ("EventService.UpdateEventType", "", {"event_type": {"name": "typed.~", "owner": "ada"}, "update_mask": "owner"}),
    publish("SCHEMA_MISMATCH", "typed.~", payload=Json(m=1)),
    publish("", "typed.~", payload=Json(n=1)),
    (*publish("", "typed.~", payload=Json(n=2), not_before_time=TOMORROW), {"e": "items.0.id"}),
    ("EventService.CancelEvent", "", {"event": "$e"}),
    ("EventService.DeleteEventType", "", {"event_type": "typed.~"}),
    ("ModuleService.ApplyModule", "", {"enable": True, "manifest": Json(name="hooks-~", version="1.0.0", capabilities={
        "routes": [{"name": "r", "event": "hooked.~", "dedup": {"window": "5m"}}]})}),
    ("ModuleService.CallHook", "", HOOK),
    ("ModuleService.CallHook", "", HOOK, {"again": "items.0.duplicate"}),
    ("ModuleService.CallHook", "PAYLOAD_TOO_LARGE", {**HOOK, "payload": HUGE}),
    ("ModuleService.DisableModule", "", {"module": "hooks-~"}),
    ("ModuleService.CallHook", "FIELD_INVALID", HOOK),
]

MAINTENANCE: list[Case] = [
    ("MaintenanceService.Compact", "NOT_FOUND", {"node": "none-~"}),
    ("MaintenanceService.SetLogLevel", "", {"level": "info", "expires_after": "1s"}),
    ("MaintenanceService.SetLogLevel", "FIELD_INVALID", {"level": LONG}),
    ("MaintenanceService.SetLogLevel", "FIELD_INVALID", {"level": "info", "label": "~"}),
]

COMMANDS: list[Case] = [
    ("JobService.CreateJob", "", {"job": {
        "name": "command-~", "command": "true", "environment": {"A": "b"}}}, {"c": "id"}),
    ("JobService.UpdateJob", "FIELD_INVALID", {"job": {"name": "command-~", "shell": "sh"}, "update_mask": "shell"}),
    ("JobService.UpdateJob", "", {"job": {"name": "command-~", "isolation": "SANDBOX"}, "update_mask": "isolation"}),
    ("JobService.UpdateJob", "", {"job": {"name": "command-~", "logs": {"overflow": "FAIL"}}, "update_mask": "logs"}),
    ("JobService.DeleteJob", "", {"job": "$c"}),
]

BLOCKS = {
    "commands": COMMANDS,
    "jobs": JOBS, "schedules": SCHEDULES, "executions": EXECUTIONS, "queues": QUEUES, "events": EVENTS,
    "work": WORK, "modules": MODULES, "listeners": LISTENERS, "members": MEMBERS, "access": ACCESS,
    "operations": OPERATIONS, "console": CONSOLE, "maintenance": MAINTENANCE,
    "event refusals": EVENT_REFUSALS, "consumers": CONSUMERS, "event types": EVENT_TYPES,
    "notices": NOTICES, "silences": SILENCES, "hosts": HOSTS,
    "secrets": SECRETS, "pools": POOLS, "requests": REQUESTS, "calendars": CALENDARS,
}

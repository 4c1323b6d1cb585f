# Made by tools/generate; do not edit.
"""The messages and unary methods of proto/carillon/v1."""

from google.protobuf import any_pb2 as _any
from google.protobuf import duration_pb2 as _duration
from google.protobuf import empty_pb2 as _empty
from google.protobuf import field_mask_pb2 as _field_mask
from google.protobuf import timestamp_pb2 as _timestamp
from .._method import Method as _Method
import datetime as _datetime
import typing as _t
import carillon.api as _api
JobKeywords = _t.TypedDict("JobKeywords", {
    "module": "str | None",
    "handler": "str | None",
    "enabled": "bool | None",
    "description": "str | None",
    "queue": "str | None",
    "priority": "int | None",
    "config": "_t.Any | None",
    "retry": "_api.RetryPolicy | RetryPolicyFields | None",
    "timeouts": "_api.Timeouts | TimeoutsFields | None",
    "concurrency": "_api.Concurrency | int | ConcurrencyFields | None",
    "schedule": "str | None",
    "zone": "str | None",
    "labels": "_t.Mapping[str, str] | None",
    "rate": "_api.RateLimit | RateLimitFields | None",
    "deduplication": "_api.Deduplication | DeduplicationFields | None",
    "placement": "_api.Placement | PlacementFields | None",
    "target": "_api.Target | TargetFields | None",
    "resources": "_api.ResourceLimits | ResourceLimitsFields | None",
    "payload_schema": "_t.Any | None",
    "approval": "_api.Approval | ApprovalFields | None",
    "retention": "_api.Retention | RetentionFields | None",
    "secrets": "_t.Iterable[_api.SecretReference | str | SecretReferenceFields] | None",
    "pools": "_t.Iterable[_api.PoolClaim | PoolClaimFields] | None",
    "fairness_pointer": "str | None",
    "fairness_weight": "int | None",
    "logs": "_api.LogPolicy | LogPolicyFields | None",
    "child_policy": "int | str | None",
    "indexed_labels": "_t.Iterable[_api.IndexedLabel | IndexedLabelFields] | None",
    "command": "str | None",
    "shell": "str | None",
    "input": "str | None",
    "environment": "_t.Mapping[str, str] | None",
    "directory": "str | None",
    "user": "str | None",
    "wait_for_background": "bool | None",
    "at_boot": "bool | None",
    "isolation": "int | str | None",
    "writable_paths": "_t.Iterable[str] | None",
    "masking": "_api.MaskingPolicy | MaskingPolicyFields | None",
    "notify": "_api.NotifyPolicy | NotifyPolicyFields | None",
    "steps": "_t.Iterable[_api.FlowStep | FlowStepFields] | None",
    "keep_background": "bool | None",
    "success_exit_codes": "_t.Iterable[int] | None",
    "import_record": "str | None",
    "launcher": "str | None",
    "launcher_options": "_t.Mapping[str, str] | None",
    "reuse": "bool | None",
    "workspace": "bool | None",
}, total=False)
ScheduleKeywords = _t.TypedDict("ScheduleKeywords", {
    "cron": "str | None",
    "interval": "_api.Interval | IntervalFields | None",
    "at_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "zone": "str | None",
    "enabled": "bool | None",
    "overlap": "int | str | None",
    "catch_up": "int | str | None",
    "payload": "_t.Any | None",
    "content_type": "str | None",
    "description": "str | None",
    "labels": "_t.Mapping[str, str] | None",
    "start_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "end_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "max_runs": "int | None",
    "exclusions": "_t.Iterable[_api.ExclusionWindow | ExclusionWindowFields] | None",
    "calendars": "_t.Iterable[str] | None",
    "jitter": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "spread": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "buffer_limit": "int | None",
    "catch_up_window": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "catch_up_limit": "int | None",
    "lateness": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "pause_on_failure": "bool | None",
    "queue": "str | None",
    "priority": "int | None",
}, total=False)
ConsumerKeywords = _t.TypedDict("ConsumerKeywords", {
    "mode": "int | str | None",
    "filter": "_api.EventFilter | str | EventFilterFields | None",
    "max_in_flight": "int | None",
    "max_deliveries": "int | None",
    "acknowledge_timeout": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "backoff": "_api.RetryPolicy | RetryPolicyFields | None",
    "description": "str | None",
    "job": "str | None",
    "coalesce": "bool | None",
    "reenter": "int | None",
    "lagging_after": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "labels": "_t.Mapping[str, str] | None",
    "start_offset": "int | None",
    "start_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
}, total=False)
EnqueueRequestKeywords = _t.TypedDict("EnqueueRequestKeywords", {
    "content_type": "str | None",
    "queue": "str | None",
    "priority": "int | None",
    "dedup_key": "str | None",
    "concurrency_key": "str | None",
    "fairness_key": "str | None",
    "not_before_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "delay": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "labels": "_t.Mapping[str, str] | None",
    "start_by_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "finish_by_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "deduplication": "_api.Deduplication | DeduplicationFields | None",
    "retry": "_api.RetryPolicy | RetryPolicyFields | None",
    "timeouts": "_api.Timeouts | TimeoutsFields | None",
    "placement": "_api.Placement | PlacementFields | None",
    "pools": "_t.Iterable[_api.PoolClaim | PoolClaimFields] | None",
    "parent": "str | None",
    "children": "_t.Iterable[_api.EnqueueRequest | EnqueueRequestFields] | None",
    "child_policy": "int | str | None",
    "causation": "str | None",
    "correlation": "str | None",
    "target": "_api.Target | TargetFields | None",
    "fairness_weight": "int | None",
    "validate_only": "bool | None",
}, total=False)
EventDraftKeywords = _t.TypedDict("EventDraftKeywords", {
    "content_type": "str | None",
    "source": "str | None",
    "headers": "_t.Mapping[str, str] | None",
    "not_before_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "causation": "str | None",
    "correlation": "str | None",
}, total=False)
ListExecutionsRequestKeywords = _t.TypedDict("ListExecutionsRequestKeywords", {
    "page_size": "int | None",
    "page_token": "str | None",
    "order_by": "str | None",
    "job": "str | None",
    "state": "int | str | None",
    "include_payloads": "bool | None",
    "dead_letters_only": "bool | None",
    "queue": "str | None",
    "schedule": "str | None",
    "omit_parts": "bool | None",
}, total=False)
RetryPolicyFields = _t.TypedDict("RetryPolicyFields", {
    "retries": "int | None",
    "backoff": "int | str | None",
    "delay": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "max_delay": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "jitter_percent": "int | None",
    "multiplier_permille": "int | None",
    "lost_limit": "int | None",
    "final_exit_codes": "_t.Iterable[int] | None",
    "on_lost": "int | str | None",
}, total=False)
TimeoutsFields = _t.TypedDict("TimeoutsFields", {
    "attempt": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "total": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "progress": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "start_within": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "finish_within": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "kill_grace": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "without_contact": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
}, total=False)
ConcurrencyFields = _t.TypedDict("ConcurrencyFields", {
    "limit": "int | None",
    "limit_per_key": "int | None",
    "key_pointer": "str | None",
}, total=False)
RateLimitFields = _t.TypedDict("RateLimitFields", {
    "permits": "int | None",
    "period": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "burst": "int | None",
    "key_pointer": "str | None",
}, total=False)
DeduplicationFields = _t.TypedDict("DeduplicationFields", {
    "conflict": "int | str | None",
    "key_pointer": "str | None",
    "window": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
}, total=False)
PlacementFields = _t.TypedDict("PlacementFields", {
    "required": "str | None",
    "preferred": "str | None",
}, total=False)
TargetFields = _t.TypedDict("TargetFields", {
    "mode": "int | str | None",
    "count": "int | None",
    "wave": "int | None",
    "wave_pause": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "stop_after": "int | None",
    "wait_for_host": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "seen_within": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "wave_percent": "int | None",
    "canary": "int | None",
}, total=False)
ResourceLimitsFields = _t.TypedDict("ResourceLimitsFields", {
    "memory_bytes": "int | None",
    "cpu_time": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "processes": "int | None",
    "open_files": "int | None",
    "file_bytes": "int | None",
    "scratch_bytes": "int | None",
    "cpu_permille": "int | None",
    "network": "bool | None",
    "strict": "bool | None",
}, total=False)
ApprovalFields = _t.TypedDict("ApprovalFields", {
    "by": "int | str | None",
    "not_self": "bool | None",
    "expires_after": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
}, total=False)
RetentionFields = _t.TypedDict("RetentionFields", {
    "completed": "_api.Retention.Rule | RetentionRuleFields | None",
    "failed": "_api.Retention.Rule | RetentionRuleFields | None",
    "cancelled": "_api.Retention.Rule | RetentionRuleFields | None",
    "keep_last": "int | None",
}, total=False)
SecretReferenceFields = _t.TypedDict("SecretReferenceFields", {
    "name": "str | None",
    "environment": "str | None",
    "descriptor": "int | None",
    "file": "str | None",
}, total=False)
PoolClaimFields = _t.TypedDict("PoolClaimFields", {
    "pool": "str | None",
    "units": "int | None",
}, total=False)
LogPolicyFields = _t.TypedDict("LogPolicyFields", {
    "limit_bytes": "int | None",
    "overflow": "int | str | None",
}, total=False)
IndexedLabelFields = _t.TypedDict("IndexedLabelFields", {
    "key": "str | None",
    "pointer": "str | None",
}, total=False)
MaskingPolicyFields = _t.TypedDict("MaskingPolicyFields", {
    "defaults": "bool | None",
    "rules": "_t.Iterable[str] | None",
}, total=False)
NotifyPolicyFields = _t.TypedDict("NotifyPolicyFields", {
    "to": "_t.Iterable[str] | None",
    "on": "_t.Iterable[int | str] | None",
    "longer_than": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "start_within": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "success_within": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "stopped_for": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "ignore_disabled": "bool | None",
    "remind_every": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "after_failures": "int | None",
    "once": "bool | None",
}, total=False)
FlowStepFields = _t.TypedDict("FlowStepFields", {
    "name": "str | None",
    "job": "str | None",
    "needs": "_t.Iterable[str] | None",
    "payload": "_t.Any | None",
    "command": "str | None",
    "when": "int | str | None",
    "allow_failure": "bool | None",
    "for_each": "str | None",
    "on": "str | None",
    "timeout": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "retries": "int | None",
    "parallel": "int | None",
    "undoes": "_t.Iterable[str] | None",
    "undoes_nothing": "bool | None",
    "condition": "str | None",
    "secrets": "_t.Iterable[_api.SecretReference | str | SecretReferenceFields] | None",
    "user": "str | None",
    "environment": "_t.Mapping[str, str] | None",
    "launcher": "str | None",
    "launcher_options": "_t.Mapping[str, str] | None",
    "retry_delay": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
}, total=False)
IntervalFields = _t.TypedDict("IntervalFields", {
    "every": "int | None",
    "unit": "int | str | None",
    "anchor_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
}, total=False)
ExclusionWindowFields = _t.TypedDict("ExclusionWindowFields", {
    "cron": "str | None",
    "span": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "zone": "str | None",
    "note": "str | None",
}, total=False)
EventFilterFields = _t.TypedDict("EventFilterFields", {
    "names": "_t.Iterable[str] | None",
    "source": "str | None",
    "key": "str | None",
    "predicate": "str | None",
    "include_system": "bool | None",
}, total=False)
EnqueueRequestFields = _t.TypedDict("EnqueueRequestFields", {
    "job": "str | None",
    "payload": "_t.Any | None",
    "content_type": "str | None",
    "queue": "str | None",
    "priority": "int | None",
    "dedup_key": "str | None",
    "concurrency_key": "str | None",
    "fairness_key": "str | None",
    "not_before_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "delay": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "labels": "_t.Mapping[str, str] | None",
    "start_by_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "finish_by_time": "_timestamp.Timestamp | _datetime.datetime | dict[str, int] | None",
    "deduplication": "_api.Deduplication | DeduplicationFields | None",
    "retry": "_api.RetryPolicy | RetryPolicyFields | None",
    "timeouts": "_api.Timeouts | TimeoutsFields | None",
    "placement": "_api.Placement | PlacementFields | None",
    "pools": "_t.Iterable[_api.PoolClaim | PoolClaimFields] | None",
    "parent": "str | None",
    "children": "_t.Iterable[_api.EnqueueRequest | EnqueueRequestFields] | None",
    "child_policy": "int | str | None",
    "causation": "str | None",
    "correlation": "str | None",
    "target": "_api.Target | TargetFields | None",
    "fairness_weight": "int | None",
    "validate_only": "bool | None",
}, total=False)
RetentionRuleFields = _t.TypedDict("RetentionRuleFields", {
    "age": "_duration.Duration | float | _datetime.timedelta | dict[str, int] | None",
    "count": "int | None",
    "bytes": "int | None",
}, total=False)

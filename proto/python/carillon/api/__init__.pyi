# Made by tools/generate; do not edit.
"""The messages and unary methods of proto/carillon/v1."""

from google.protobuf import any_pb2 as _any
from google.protobuf import duration_pb2 as _duration
from google.protobuf import empty_pb2 as _empty
from google.protobuf import field_mask_pb2 as _field_mask
from google.protobuf import timestamp_pb2 as _timestamp
from .._method import Method as _Method
import builtins as _b
import typing as _t
import carillon.api as _api
from google.protobuf.internal import containers as _containers
from google.protobuf.message import Message as _Message

class _Enum:
    def Name(self, number: int) -> str: ...
    def Value(self, name: str) -> int: ...
    def __getattr__(self, name: str) -> int: ...

# carillon/v1/options.proto
class Access(_Message):
    Role: _Enum
    ROLE_UNSPECIFIED: _b.int
    VIEWER: _b.int
    OPERATOR: _b.int
    PUBLISHER: _b.int
    WORKER: _b.int
    ADMIN: _b.int
    ANYONE: _b.int
    RUNNER: _b.int
    BACKUP: _b.int
    SYNCER: _b.int
    APPROVER: _b.int
    REPORTER: _b.int
    def __init__(_self
    ) -> None: ...

# carillon/v1/types.proto
class Selection(_Message):
    filter: _b.str
    ids: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        filter: _b.str | None = ...,
        ids: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class Count(_Message):
    name: _b.str
    count: _b.int
    def __init__(_self, *,
        name: _b.str | None = ...,
        count: _b.int | None = ...,
    ) -> None: ...
class Warning(_Message):
    Code: _Enum
    CODE_UNSPECIFIED: _b.int
    FIELD_WITHOUT_EFFECT: _b.int
    SECRET_UNAVAILABLE: _b.int
    HANDLER_NOT_IN_BUNDLE: _b.int
    HANDLER_INVALID: _b.int
    HANDLER_NOT_CHECKED: _b.int
    NO_MAIL_DOMAIN: _b.int
    NOTIFICATIONS_BLOCKED: _b.int
    NO_WORKER: _b.int
    MODULE_DISABLED: _b.int
    JOB_DELETED: _b.int
    MODULE_OUT_OF_SYNC: _b.int
    SCHEDULE_DELETED_BY_OMISSION: _b.int
    PLACEMENT_CHANGED: _b.int
    OWNER_CHANGED: _b.int
    MORE_WARNINGS: _b.int
    SCHEDULES_NOT_RESTORED: _b.int
    CLOCK_JUMPED: _b.int
    CLUSTER_TIME_AHEAD: _b.int
    WORKER_FAILED: _b.int
    MEMBER_NOT_REPORTING: _b.int
    MEMBER_SILENT: _b.int
    MEMBER_UNREACHABLE: _b.int
    CLUSTER_HELD: _b.int
    UPGRADE_INCOMPLETE: _b.int
    STATE_DISPUTED: _b.int
    CERTIFICATE_VALIDITY: _b.int
    CERTIFICATE_FILES: _b.int
    PLAINTEXT_ALLOWED: _b.int
    SECRET_KEY_UNAVAILABLE: _b.int
    NODE_WORKER_FAILED: _b.int
    ADMIN_TOKEN_EXPIRING: _b.int
    HEARTBEAT_FAILING: _b.int
    WORKER_IDLE: _b.int
    WORKERS_SILENT: _b.int
    WORKERS_ON_ABSENT_HOSTS: _b.int
    WORKERS_DRAINING: _b.int
    IDEMPOTENCY_KEYS_HIGH: _b.int
    STEP_JOB_MISSING: _b.int
    OVERLOADED: _b.int
    NO_PROGRESS: _b.int
    MEMBER_IMPAIRED: _b.int
    SLOW_SYNCS: _b.int
    UNDONE_BY_SYNC: _b.int
    HOSTS_OMITTED: _b.int
    HOSTS_DIFFER: _b.int
    TEAM_SYNC_FAILED: _b.int
    STOP_UNDONE: _b.int
    MEMBER_MOVED: _b.int
    WORK_ORPHANED: _b.int
    RUN_IN_PROGRESS: _b.int
    RUN_OVERLAPS: _b.int
    FAILURE_OPEN: _b.int
    LATER_SUCCESS: _b.int
    SCHEDULE_VALUES_DIFFER: _b.int
    OTHER_SUCCESS: _b.int
    OUTCOME_UNKNOWN: _b.int
    CHANGED_BY_UPGRADE: _b.int
    STEPS_START_AT_ONCE: _b.int
    code: _b.int
    subjects: _containers.RepeatedScalarFieldContainer[_b.str]
    message: _b.str
    def __init__(_self, *,
        code: _b.int | _b.str | None = ...,
        subjects: _t.Iterable[_b.str] | None = ...,
        message: _b.str | None = ...,
    ) -> None: ...
class ListNote(_Message):
    stopped_early: _b.bool
    scanned: _b.int
    def __init__(_self, *,
        stopped_early: _b.bool | None = ...,
        scanned: _b.int | None = ...,
    ) -> None: ...
class TimeRange(_Message):
    start_time: _timestamp.Timestamp
    end_time: _timestamp.Timestamp
    def __init__(_self, *,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class RetryPolicy(_Message):
    Backoff: _Enum
    BACKOFF_UNSPECIFIED: _b.int
    FIXED: _b.int
    EXPONENTIAL: _b.int
    OnLost: _Enum
    ON_LOST_UNSPECIFIED: _b.int
    REPEAT: _b.int
    FAIL: _b.int
    retries: _b.int
    backoff: _b.int
    delay: _duration.Duration
    max_delay: _duration.Duration
    jitter_percent: _b.int
    multiplier_permille: _b.int
    lost_limit: _b.int
    final_exit_codes: _containers.RepeatedScalarFieldContainer[_b.int]
    on_lost: _b.int
    def __init__(_self, *,
        retries: _b.int | None = ...,
        backoff: _b.int | _b.str | None = ...,
        delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        max_delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        jitter_percent: _b.int | None = ...,
        multiplier_permille: _b.int | None = ...,
        lost_limit: _b.int | None = ...,
        final_exit_codes: _t.Iterable[_b.int] | None = ...,
        on_lost: _b.int | _b.str | None = ...,
    ) -> None: ...
class Timeouts(_Message):
    attempt: _duration.Duration
    total: _duration.Duration
    progress: _duration.Duration
    start_within: _duration.Duration
    finish_within: _duration.Duration
    kill_grace: _duration.Duration
    without_contact: _duration.Duration
    max_overrun: _duration.Duration
    def __init__(_self, *,
        attempt: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        total: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        progress: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        start_within: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        finish_within: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        kill_grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        without_contact: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        max_overrun: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Concurrency(_Message):
    limit: _b.int
    limit_per_key: _b.int
    key_pointer: _b.str
    def __init__(_self, *,
        limit: _b.int | None = ...,
        limit_per_key: _b.int | None = ...,
        key_pointer: _b.str | None = ...,
    ) -> None: ...
class RateLimit(_Message):
    permits: _b.int
    period: _duration.Duration
    burst: _b.int
    key_pointer: _b.str
    def __init__(_self, *,
        permits: _b.int | None = ...,
        period: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        burst: _b.int | None = ...,
        key_pointer: _b.str | None = ...,
    ) -> None: ...
class Deduplication(_Message):
    Conflict: _Enum
    CONFLICT_UNSPECIFIED: _b.int
    KEEP: _b.int
    REPLACE: _b.int
    AFTER: _b.int
    REFUSE: _b.int
    THROTTLE: _b.int
    DEBOUNCE: _b.int
    conflict: _b.int
    key_pointer: _b.str
    window: _duration.Duration
    key: _b.str
    def __init__(_self, *,
        conflict: _b.int | _b.str | None = ...,
        key_pointer: _b.str | None = ...,
        window: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        key: _b.str | None = ...,
    ) -> None: ...
class Placement(_Message):
    required: _b.str
    preferred: _b.str
    def __init__(_self, *,
        required: _b.str | None = ...,
        preferred: _b.str | None = ...,
    ) -> None: ...
class Target(_Message):
    Mode: _Enum
    MODE_UNSPECIFIED: _b.int
    ONE: _b.int
    COUNT: _b.int
    ALL: _b.int
    mode: _b.int
    count: _b.int
    wave: _b.int
    wave_pause: _duration.Duration
    stop_after: _b.int
    wait_for_host: _duration.Duration
    seen_within: _duration.Duration
    wave_percent: _b.int
    canary: _b.int
    def __init__(_self, *,
        mode: _b.int | _b.str | None = ...,
        count: _b.int | None = ...,
        wave: _b.int | None = ...,
        wave_pause: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        stop_after: _b.int | None = ...,
        wait_for_host: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        seen_within: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        wave_percent: _b.int | None = ...,
        canary: _b.int | None = ...,
    ) -> None: ...
class PoolClaim(_Message):
    pool: _b.str
    units: _b.int
    def __init__(_self, *,
        pool: _b.str | None = ...,
        units: _b.int | None = ...,
    ) -> None: ...
class ResourceLimits(_Message):
    memory_bytes: _b.int
    cpu_time: _duration.Duration
    processes: _b.int
    open_files: _b.int
    file_bytes: _b.int
    scratch_bytes: _b.int
    cpu_permille: _b.int
    network: _b.bool
    strict: _b.bool
    def __init__(_self, *,
        memory_bytes: _b.int | None = ...,
        cpu_time: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        processes: _b.int | None = ...,
        open_files: _b.int | None = ...,
        file_bytes: _b.int | None = ...,
        scratch_bytes: _b.int | None = ...,
        cpu_permille: _b.int | None = ...,
        network: _b.bool | None = ...,
        strict: _b.bool | None = ...,
    ) -> None: ...
class Approval(_Message):
    by: _b.int
    not_self: _b.bool
    expires_after: _duration.Duration
    approvers: _containers.RepeatedScalarFieldContainer[_b.str]
    not_editor: _b.bool
    def __init__(_self, *,
        by: _b.int | _b.str | None = ...,
        not_self: _b.bool | None = ...,
        expires_after: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        approvers: _t.Iterable[_b.str] | None = ...,
        not_editor: _b.bool | None = ...,
    ) -> None: ...
class Retention(_Message):
    class Rule(_Message):
        age: _duration.Duration
        count: _b.int
        bytes: _b.int
        def __init__(_self, *,
            age: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            count: _b.int | None = ...,
            bytes: _b.int | None = ...,
        ) -> None: ...
    completed: _api.Retention.Rule
    failed: _api.Retention.Rule
    cancelled: _api.Retention.Rule
    keep_last: _b.int
    def __init__(_self, *,
        completed: _api.Retention.Rule | _b.dict[_b.str, _t.Any] | None = ...,
        failed: _api.Retention.Rule | _b.dict[_b.str, _t.Any] | None = ...,
        cancelled: _api.Retention.Rule | _b.dict[_b.str, _t.Any] | None = ...,
        keep_last: _b.int | None = ...,
    ) -> None: ...
class SecretReference(_Message):
    name: _b.str
    environment: _b.str
    descriptor: _b.int
    file: _b.str
    def __init__(_self, *,
        name: _b.str | None = ...,
        environment: _b.str | None = ...,
        descriptor: _b.int | None = ...,
        file: _b.str | None = ...,
    ) -> None: ...
class Isolation(_Message):
    Mode: _Enum
    MODE_UNSPECIFIED: _b.int
    HOST: _b.int
    SANDBOX: _b.int
    def __init__(_self
    ) -> None: ...
class MaskingPolicy(_Message):
    defaults: _b.bool
    rules: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        defaults: _b.bool | None = ...,
        rules: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class NotifyPolicy(_Message):
    Kind: _Enum
    KIND_UNSPECIFIED: _b.int
    FAILED: _b.int
    RECOVERED: _b.int
    RAN_TOO_LONG: _b.int
    DID_NOT_START: _b.int
    NO_SUCCESS: _b.int
    APPROVAL_WANTED: _b.int
    OUTPUT: _b.int
    WORKER_LOST: _b.int
    CLUSTER: _b.int
    SUMMARY: _b.int
    to: _containers.RepeatedScalarFieldContainer[_b.str]
    on: _containers.RepeatedScalarFieldContainer[_b.int]
    longer_than: _duration.Duration
    start_within: _duration.Duration
    success_within: _duration.Duration
    stopped_for: _duration.Duration
    ignore_disabled: _b.bool
    remind_every: _duration.Duration
    after_failures: _b.int
    once: _b.bool
    def __init__(_self, *,
        to: _t.Iterable[_b.str] | None = ...,
        on: _t.Iterable[_b.int | _b.str] | None = ...,
        longer_than: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        start_within: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        success_within: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        stopped_for: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        ignore_disabled: _b.bool | None = ...,
        remind_every: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        after_failures: _b.int | None = ...,
        once: _b.bool | None = ...,
    ) -> None: ...
class JobHealth(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    HEALTHY: _b.int
    FAILING: _b.int
    OVERDUE: _b.int
    STUCK: _b.int
    STALE: _b.int
    Reason: _Enum
    REASON_UNSPECIFIED: _b.int
    LAST_RUN_FAILED: _b.int
    RUNNING_TOO_LONG: _b.int
    RUNS_SKIPPED: _b.int
    WORKER_LOST: _b.int
    NO_WORKER: _b.int
    WAITING_TOO_LONG: _b.int
    PAUSED: _b.int
    NO_RECENT_SUCCESS: _b.int
    STOP_FAILED: _b.int
    SUCCESS_MISSING: _b.int
    STOPPED: _b.int
    PAUSE_IMPOSED: _b.int
    HOST_LEFT_OUT: _b.int
    WORK_SKIPPED: _b.int
    RUNS_TWICE: _b.int
    TIMES_OWED: _b.int
    state: _b.int
    reason: _b.int
    message: _b.str
    next_step: _b.str
    since_time: _timestamp.Timestamp
    execution: _b.str
    host: _b.str
    count: _b.int
    limit: _duration.Duration
    usual_duration: _duration.Duration
    detail: _b.str
    step: _b.str
    cause: _b.str
    subject: _b.str
    watched: _b.bool
    rerun: _b.str
    next_command: _b.str
    def __init__(_self, *,
        state: _b.int | _b.str | None = ...,
        reason: _b.int | _b.str | None = ...,
        message: _b.str | None = ...,
        next_step: _b.str | None = ...,
        since_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        execution: _b.str | None = ...,
        host: _b.str | None = ...,
        count: _b.int | None = ...,
        limit: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        usual_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        detail: _b.str | None = ...,
        step: _b.str | None = ...,
        cause: _b.str | None = ...,
        subject: _b.str | None = ...,
        watched: _b.bool | None = ...,
        rerun: _b.str | None = ...,
        next_command: _b.str | None = ...,
    ) -> None: ...
class LogPolicy(_Message):
    Overflow: _Enum
    OVERFLOW_UNSPECIFIED: _b.int
    TRUNCATE: _b.int
    FAIL: _b.int
    limit_bytes: _b.int
    overflow: _b.int
    def __init__(_self, *,
        limit_bytes: _b.int | None = ...,
        overflow: _b.int | _b.str | None = ...,
    ) -> None: ...
class ExclusionWindow(_Message):
    cron: _b.str
    span: _duration.Duration
    zone: _b.str
    note: _b.str
    def __init__(_self, *,
        cron: _b.str | None = ...,
        span: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        zone: _b.str | None = ...,
        note: _b.str | None = ...,
    ) -> None: ...
class TraceContext(_Message):
    traceparent: _b.str
    def __init__(_self, *,
        traceparent: _b.str | None = ...,
    ) -> None: ...
class EventDraft(_Message):
    name: _b.str
    payload: _b.bytes
    content_type: _b.str
    source: _b.str
    key: _b.str
    headers: _t.MutableMapping[_b.str, _b.str]
    not_before_time: _timestamp.Timestamp
    causation: _b.str
    correlation: _b.str
    def __init__(_self, *,
        name: _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        source: _b.str | None = ...,
        key: _b.str | None = ...,
        headers: _t.Mapping[_b.str, _b.str] | None = ...,
        not_before_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        causation: _b.str | None = ...,
        correlation: _b.str | None = ...,
    ) -> None: ...
class ItemError(_Message):
    code: _b.int
    reason: _b.str
    message: _b.str
    field: _b.str
    retry_after: _duration.Duration
    def __init__(_self, *,
        code: _b.int | None = ...,
        reason: _b.str | None = ...,
        message: _b.str | None = ...,
        field: _b.str | None = ...,
        retry_after: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class FieldChange(_Message):
    field: _b.str
    before: _b.str
    after: _b.str
    def __init__(_self, *,
        field: _b.str | None = ...,
        before: _b.str | None = ...,
        after: _b.str | None = ...,
    ) -> None: ...

# carillon/v1/access.proto
class Token(_Message):
    id: _b.str
    principal: _b.str
    expire_time: _timestamp.Timestamp
    subject: _b.str
    previous_expire_time: _timestamp.Timestamp
    parent: _b.str
    fixed_expiry: _b.bool
    renewable: _b.bool
    renew_time: _timestamp.Timestamp
    display_name: _b.str
    create_time: _timestamp.Timestamp
    creator: _b.str
    machine: _api.Machine
    def __init__(_self, *,
        id: _b.str | None = ...,
        principal: _b.str | None = ...,
        expire_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        subject: _b.str | None = ...,
        previous_expire_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        parent: _b.str | None = ...,
        fixed_expiry: _b.bool | None = ...,
        renewable: _b.bool | None = ...,
        renew_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        display_name: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        creator: _b.str | None = ...,
        machine: _api.Machine | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Machine(_Message):
    Kind: _Enum
    KIND_UNSPECIFIED: _b.int
    NODE: _b.int
    WORKER: _b.int
    POOL: _b.int
    kind: _b.int
    name: _b.str
    labels: _t.MutableMapping[_b.str, _b.str]
    host: _b.str
    ticket: _b.bool
    replaces_live_member: _b.bool
    def __init__(_self, *,
        kind: _b.int | _b.str | None = ...,
        name: _b.str | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        host: _b.str | None = ...,
        ticket: _b.bool | None = ...,
        replaces_live_member: _b.bool | None = ...,
    ) -> None: ...
class EnrolRequest(_Message):
    ticket: _b.str
    public_key: _b.bytes
    hosts: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        ticket: _b.str | None = ...,
        public_key: _b.bytes | None = ...,
        hosts: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class EnrolResponse(_Message):
    certificate: _b.str
    machine: _api.Machine
    authority: _b.str
    def __init__(_self, *,
        certificate: _b.str | None = ...,
        machine: _api.Machine | _b.dict[_b.str, _t.Any] | None = ...,
        authority: _b.str | None = ...,
    ) -> None: ...
class ReplaceAuthorityRequest(_Message):
    private_key: _b.str
    def __init__(_self, *,
        private_key: _b.str | None = ...,
    ) -> None: ...
class ReplaceAuthorityResponse(_Message):
    authority: _b.str
    pending_nodes: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        authority: _b.str | None = ...,
        pending_nodes: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class CreateTokenRequest(_Message):
    token: _api.Token
    lifetime: _duration.Duration
    secret_hash: _b.bytes
    binding: _api.Binding
    def __init__(_self, *,
        token: _api.Token | _b.dict[_b.str, _t.Any] | None = ...,
        lifetime: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        secret_hash: _b.bytes | None = ...,
        binding: _api.Binding | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CreateTokenResponse(_Message):
    token: _api.Token
    secret: _b.str
    binding: _api.Binding
    def __init__(_self, *,
        token: _api.Token | _b.dict[_b.str, _t.Any] | None = ...,
        secret: _b.str | None = ...,
        binding: _api.Binding | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ListTokensRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListTokensResponse(_Message):
    tokens: _containers.RepeatedCompositeFieldContainer[_api.Token]
    next_page_token: _b.str
    def __init__(_self, *,
        tokens: _t.Iterable[_api.Token | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class RotateTokenRequest(_Message):
    token: _b.str
    overlap: _duration.Duration
    lifetime: _duration.Duration
    secret_hash: _b.bytes
    def __init__(_self, *,
        token: _b.str | None = ...,
        overlap: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        lifetime: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        secret_hash: _b.bytes | None = ...,
    ) -> None: ...
class RevokeTokenRequest(_Message):
    token: _b.str
    principal: _b.str
    def __init__(_self, *,
        token: _b.str | None = ...,
        principal: _b.str | None = ...,
    ) -> None: ...
class Binding(_Message):
    class Quota(_Message):
        calls_per_second: _b.int
        streams: _b.int
        bytes_per_second: _b.int
        def __init__(_self, *,
            calls_per_second: _b.int | None = ...,
            streams: _b.int | None = ...,
            bytes_per_second: _b.int | None = ...,
        ) -> None: ...
    name: _b.str
    id: _b.str
    version: _b.int
    principal: _b.str
    role: _b.int
    modules: _containers.RepeatedScalarFieldContainer[_b.str]
    names: _containers.RepeatedScalarFieldContainer[_b.str]
    queues: _containers.RepeatedScalarFieldContainer[_b.str]
    quota: _api.Binding.Quota
    owner: _b.str
    team: _b.str
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    creator: _b.str
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        principal: _b.str | None = ...,
        role: _b.int | _b.str | None = ...,
        modules: _t.Iterable[_b.str] | None = ...,
        names: _t.Iterable[_b.str] | None = ...,
        queues: _t.Iterable[_b.str] | None = ...,
        quota: _api.Binding.Quota | _b.dict[_b.str, _t.Any] | None = ...,
        owner: _b.str | None = ...,
        team: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        creator: _b.str | None = ...,
    ) -> None: ...
class CreateBindingRequest(_Message):
    binding: _api.Binding
    def __init__(_self, *,
        binding: _api.Binding | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ListBindingsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListBindingsResponse(_Message):
    bindings: _containers.RepeatedCompositeFieldContainer[_api.Binding]
    next_page_token: _b.str
    def __init__(_self, *,
        bindings: _t.Iterable[_api.Binding | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class DeleteBindingRequest(_Message):
    binding: _b.str
    expected_version: _b.int
    def __init__(_self, *,
        binding: _b.str | None = ...,
        expected_version: _b.int | None = ...,
    ) -> None: ...
class SignInRequest(_Message):
    secret_hash: _b.bytes
    ticket: _b.bool
    login: _b.str
    login_code: _b.str
    def __init__(_self, *,
        secret_hash: _b.bytes | None = ...,
        ticket: _b.bool | None = ...,
        login: _b.str | None = ...,
        login_code: _b.str | None = ...,
    ) -> None: ...
class SignOutRequest(_Message):
    def __init__(_self
    ) -> None: ...
class Issuer(_Message):
    name: _b.str
    id: _b.str
    version: _b.int
    url: _b.str
    client_id: _b.str
    client_secret_name: _b.str
    audience: _b.str
    bound_claims: _t.MutableMapping[_b.str, _b.str]
    groups_claim: _b.str
    scopes: _containers.RepeatedScalarFieldContainer[_b.str]
    sign_in_lifetime: _duration.Duration
    trusted_certificates: _b.str
    proxy: _b.str
    description: _b.str
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        url: _b.str | None = ...,
        client_id: _b.str | None = ...,
        client_secret_name: _b.str | None = ...,
        audience: _b.str | None = ...,
        bound_claims: _t.Mapping[_b.str, _b.str] | None = ...,
        groups_claim: _b.str | None = ...,
        scopes: _t.Iterable[_b.str] | None = ...,
        sign_in_lifetime: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        trusted_certificates: _b.str | None = ...,
        proxy: _b.str | None = ...,
        description: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
    ) -> None: ...
class CreateIssuerRequest(_Message):
    issuer: _api.Issuer
    validate_only: _b.bool
    def __init__(_self, *,
        issuer: _api.Issuer | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetIssuerRequest(_Message):
    issuer: _b.str
    def __init__(_self, *,
        issuer: _b.str | None = ...,
    ) -> None: ...
class ListIssuersRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListIssuersResponse(_Message):
    issuers: _containers.RepeatedCompositeFieldContainer[_api.Issuer]
    next_page_token: _b.str
    def __init__(_self, *,
        issuers: _t.Iterable[_api.Issuer | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateIssuerRequest(_Message):
    issuer: _api.Issuer
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        issuer: _api.Issuer | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteIssuerRequest(_Message):
    issuer: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        issuer: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetSignInOptionsRequest(_Message):
    issuer: _b.str
    browser_login: _b.bool
    def __init__(_self, *,
        issuer: _b.str | None = ...,
        browser_login: _b.bool | None = ...,
    ) -> None: ...
class SignInOptions(_Message):
    issuers: _containers.RepeatedScalarFieldContainer[_b.str]
    authorization_url: _b.str
    login: _api.BrowserLogin
    def __init__(_self, *,
        issuers: _t.Iterable[_b.str] | None = ...,
        authorization_url: _b.str | None = ...,
        login: _api.BrowserLogin | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class BrowserLogin(_Message):
    id: _b.str
    code: _b.str
    console_url: _b.str
    confirmed: _b.bool
    def __init__(_self, *,
        id: _b.str | None = ...,
        code: _b.str | None = ...,
        console_url: _b.str | None = ...,
        confirmed: _b.bool | None = ...,
    ) -> None: ...
class Person(_Message):
    principal: _b.str
    display_name: _b.str
    groups: _containers.RepeatedScalarFieldContainer[_b.str]
    bindings: _containers.RepeatedCompositeFieldContainer[_api.Binding]
    sign_in_time: _timestamp.Timestamp
    locked: _b.bool
    left_behind: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        principal: _b.str | None = ...,
        display_name: _b.str | None = ...,
        groups: _t.Iterable[_b.str] | None = ...,
        bindings: _t.Iterable[_api.Binding | _b.dict[_b.str, _t.Any]] | None = ...,
        sign_in_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        locked: _b.bool | None = ...,
        left_behind: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class SetLockOutRequest(_Message):
    principal: _b.str
    locked: _b.bool
    def __init__(_self, *,
        principal: _b.str | None = ...,
        locked: _b.bool | None = ...,
    ) -> None: ...
class ListPeopleRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListPeopleResponse(_Message):
    people: _containers.RepeatedCompositeFieldContainer[_api.Person]
    next_page_token: _b.str
    def __init__(_self, *,
        people: _t.Iterable[_api.Person | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class GetDisplayNamesRequest(_Message):
    principals: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        principals: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class DisplayNames(_Message):
    names: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        names: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ExchangeTokenRequest(_Message):
    secret_hash: _b.bytes
    issuer: _b.str
    jwt: _b.str
    code: _b.str
    code_verifier: _b.str
    redirect_uri: _b.str
    nonce: _b.str
    def __init__(_self, *,
        secret_hash: _b.bytes | None = ...,
        issuer: _b.str | None = ...,
        jwt: _b.str | None = ...,
        code: _b.str | None = ...,
        code_verifier: _b.str | None = ...,
        redirect_uri: _b.str | None = ...,
        nonce: _b.str | None = ...,
    ) -> None: ...
class WhoAmIRequest(_Message):
    def __init__(_self
    ) -> None: ...
class WhoAmIResponse(_Message):
    principal: _b.str
    means: _b.str
    role: _b.int
    bindings: _containers.RepeatedCompositeFieldContainer[_api.Binding]
    expire_time: _timestamp.Timestamp
    access_enabled: _b.bool
    display_name: _b.str
    enrols_machines: _b.bool
    def __init__(_self, *,
        principal: _b.str | None = ...,
        means: _b.str | None = ...,
        role: _b.int | _b.str | None = ...,
        bindings: _t.Iterable[_api.Binding | _b.dict[_b.str, _t.Any]] | None = ...,
        expire_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        access_enabled: _b.bool | None = ...,
        display_name: _b.str | None = ...,
        enrols_machines: _b.bool | None = ...,
    ) -> None: ...
class EnableAccessRequest(_Message):
    principal: _b.str
    secret_hash: _b.bytes
    lifetime: _duration.Duration
    def __init__(_self, *,
        principal: _b.str | None = ...,
        secret_hash: _b.bytes | None = ...,
        lifetime: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class DisableAccessRequest(_Message):
    def __init__(_self
    ) -> None: ...
class AccessStatus(_Message):
    enabled: _b.bool
    token: _api.Token
    def __init__(_self, *,
        enabled: _b.bool | None = ...,
        token: _api.Token | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CheckAccessRequest(_Message):
    method: _b.str
    resource: _b.str
    principal: _b.str
    def __init__(_self, *,
        method: _b.str | None = ...,
        resource: _b.str | None = ...,
        principal: _b.str | None = ...,
    ) -> None: ...
class CheckAccessResponse(_Message):
    allowed: _b.bool
    binding: _b.str
    reason: _b.str
    access_enabled: _b.bool
    def __init__(_self, *,
        allowed: _b.bool | None = ...,
        binding: _b.str | None = ...,
        reason: _b.str | None = ...,
        access_enabled: _b.bool | None = ...,
    ) -> None: ...
class GetAccessReportRequest(_Message):
    def __init__(_self
    ) -> None: ...
class AccessReport(_Message):
    class Caller(_Message):
        principal: _b.str
        peer: _b.str
        methods: _containers.RepeatedScalarFieldContainer[_b.str]
        calls: _b.int
        open_streams: _b.int
        def __init__(_self, *,
            principal: _b.str | None = ...,
            peer: _b.str | None = ...,
            methods: _t.Iterable[_b.str] | None = ...,
            calls: _b.int | None = ...,
            open_streams: _b.int | None = ...,
        ) -> None: ...
    class Session(_Message):
        worker: _b.str
        principal: _b.str
        host: _b.str
        def __init__(_self, *,
            worker: _b.str | None = ...,
            principal: _b.str | None = ...,
            host: _b.str | None = ...,
        ) -> None: ...
    enabled: _b.bool
    callers: _containers.RepeatedCompositeFieldContainer[_api.AccessReport.Caller]
    workers: _containers.RepeatedCompositeFieldContainer[_api.AccessReport.Session]
    silent_nodes: _containers.RepeatedScalarFieldContainer[_b.str]
    obstacles: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        enabled: _b.bool | None = ...,
        callers: _t.Iterable[_api.AccessReport.Caller | _b.dict[_b.str, _t.Any]] | None = ...,
        workers: _t.Iterable[_api.AccessReport.Session | _b.dict[_b.str, _t.Any]] | None = ...,
        silent_nodes: _t.Iterable[_b.str] | None = ...,
        obstacles: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class AuditEvent(_Message):
    id: _b.str
    time: _timestamp.Timestamp
    principal: _b.str
    method: _b.str
    subject: _b.str
    code: _b.int
    reason: _b.str
    peer: _b.str
    note: _b.str
    count: _b.int
    display_name: _b.str
    changes: _containers.RepeatedCompositeFieldContainer[_api.FieldChange]
    execution: _b.str
    truncated: _b.bool
    def __init__(_self, *,
        id: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        principal: _b.str | None = ...,
        method: _b.str | None = ...,
        subject: _b.str | None = ...,
        code: _b.int | None = ...,
        reason: _b.str | None = ...,
        peer: _b.str | None = ...,
        note: _b.str | None = ...,
        count: _b.int | None = ...,
        display_name: _b.str | None = ...,
        changes: _t.Iterable[_api.FieldChange | _b.dict[_b.str, _t.Any]] | None = ...,
        execution: _b.str | None = ...,
        truncated: _b.bool | None = ...,
    ) -> None: ...
class ListAuditEventsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListAuditEventsResponse(_Message):
    events: _containers.RepeatedCompositeFieldContainer[_api.AuditEvent]
    next_page_token: _b.str
    note: _api.ListNote
    def __init__(_self, *,
        events: _t.Iterable[_api.AuditEvent | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Team(_Message):
    class Sync(_Message):
        time: _timestamp.Timestamp
        commit: _b.str
        error: _b.str
        def __init__(_self, *,
            time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            commit: _b.str | None = ...,
            error: _b.str | None = ...,
        ) -> None: ...
    class Reach(_Message):
        modules: _containers.RepeatedScalarFieldContainer[_b.str]
        queues: _containers.RepeatedScalarFieldContainer[_b.str]
        pools: _containers.RepeatedScalarFieldContainer[_b.str]
        secrets: _containers.RepeatedScalarFieldContainer[_b.str]
        shared_hosts: _containers.RepeatedScalarFieldContainer[_b.str]
        workers: _containers.RepeatedScalarFieldContainer[_b.str]
        jobs: _containers.RepeatedScalarFieldContainer[_b.str]
        def __init__(_self, *,
            modules: _t.Iterable[_b.str] | None = ...,
            queues: _t.Iterable[_b.str] | None = ...,
            pools: _t.Iterable[_b.str] | None = ...,
            secrets: _t.Iterable[_b.str] | None = ...,
            shared_hosts: _t.Iterable[_b.str] | None = ...,
            workers: _t.Iterable[_b.str] | None = ...,
            jobs: _t.Iterable[_b.str] | None = ...,
        ) -> None: ...
    name: _b.str
    id: _b.str
    version: _b.int
    description: _b.str
    operators: _containers.RepeatedScalarFieldContainer[_b.str]
    approvers: _containers.RepeatedScalarFieldContainer[_b.str]
    viewers: _containers.RepeatedScalarFieldContainer[_b.str]
    syncers: _containers.RepeatedScalarFieldContainer[_b.str]
    hosts: _containers.RepeatedScalarFieldContainer[_b.str]
    queues: _containers.RepeatedScalarFieldContainer[_b.str]
    pools: _containers.RepeatedScalarFieldContainer[_b.str]
    listens: _containers.RepeatedScalarFieldContainer[_b.str]
    emits: _containers.RepeatedScalarFieldContainer[_b.str]
    secrets: _containers.RepeatedScalarFieldContainer[_b.str]
    jobs: _containers.RepeatedScalarFieldContainer[_b.str]
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    last_sync: _api.Team.Sync
    reach: _api.Team.Reach
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    lost_approver: _b.bool
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        operators: _t.Iterable[_b.str] | None = ...,
        approvers: _t.Iterable[_b.str] | None = ...,
        viewers: _t.Iterable[_b.str] | None = ...,
        syncers: _t.Iterable[_b.str] | None = ...,
        hosts: _t.Iterable[_b.str] | None = ...,
        queues: _t.Iterable[_b.str] | None = ...,
        pools: _t.Iterable[_b.str] | None = ...,
        listens: _t.Iterable[_b.str] | None = ...,
        emits: _t.Iterable[_b.str] | None = ...,
        secrets: _t.Iterable[_b.str] | None = ...,
        jobs: _t.Iterable[_b.str] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        last_sync: _api.Team.Sync | _b.dict[_b.str, _t.Any] | None = ...,
        reach: _api.Team.Reach | _b.dict[_b.str, _t.Any] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        lost_approver: _b.bool | None = ...,
    ) -> None: ...
class CreateTeamRequest(_Message):
    team: _api.Team
    validate_only: _b.bool
    def __init__(_self, *,
        team: _api.Team | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetTeamRequest(_Message):
    team: _b.str
    def __init__(_self, *,
        team: _b.str | None = ...,
    ) -> None: ...
class ListTeamsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListTeamsResponse(_Message):
    teams: _containers.RepeatedCompositeFieldContainer[_api.Team]
    next_page_token: _b.str
    def __init__(_self, *,
        teams: _t.Iterable[_api.Team | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateTeamRequest(_Message):
    team: _api.Team
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        team: _api.Team | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteTeamRequest(_Message):
    team: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        team: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class RecordSyncRequest(_Message):
    team: _b.str
    sync: _api.Team.Sync
    def __init__(_self, *,
        team: _b.str | None = ...,
        sync: _api.Team.Sync | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...

# carillon/v1/operations.proto
class Operation(_Message):
    Kind: _Enum
    KIND_UNSPECIFIED: _b.int
    REQUEUE: _b.int
    DISCARD: _b.int
    CANCEL: _b.int
    PURGE: _b.int
    REPRIORITIZE: _b.int
    BACKFILL: _b.int
    REPLAY: _b.int
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    RUNNING: _b.int
    SUCCEEDED: _b.int
    FAILED: _b.int
    CANCELLED: _b.int
    DRY_RUN: _b.int
    class FailedRun(_Message):
        due_time: _timestamp.Timestamp
        execution: _b.str
        state: _b.str
        completed_as: _b.str
        def __init__(_self, *,
            due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            execution: _b.str | None = ...,
            state: _b.str | None = ...,
            completed_as: _b.str | None = ...,
        ) -> None: ...
    id: _b.str
    kind: _b.int
    state: _b.int
    total: _b.int
    done: _b.int
    failed: _b.int
    skipped: _b.int
    description: _b.str
    error: _api.ItemError
    item_errors: _containers.RepeatedCompositeFieldContainer[_api.ItemError]
    version: _b.int
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    creator: _b.str
    end_time: _timestamp.Timestamp
    estimate: _duration.Duration
    selection: _api.Selection
    subject: _b.str
    counting: _b.bool
    cancelled_by: _b.str
    range: _api.TimeRange
    priority: _b.int
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    live_runs: _b.int
    failed_runs: _containers.RepeatedCompositeFieldContainer[_api.Operation.FailedRun]
    remaining_range: _api.TimeRange
    again: _b.bool
    owed_only: _b.bool
    def __init__(_self, *,
        id: _b.str | None = ...,
        kind: _b.int | _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        total: _b.int | None = ...,
        done: _b.int | None = ...,
        failed: _b.int | None = ...,
        skipped: _b.int | None = ...,
        description: _b.str | None = ...,
        error: _api.ItemError | _b.dict[_b.str, _t.Any] | None = ...,
        item_errors: _t.Iterable[_api.ItemError | _b.dict[_b.str, _t.Any]] | None = ...,
        version: _b.int | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        creator: _b.str | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        estimate: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        selection: _api.Selection | _b.dict[_b.str, _t.Any] | None = ...,
        subject: _b.str | None = ...,
        counting: _b.bool | None = ...,
        cancelled_by: _b.str | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        priority: _b.int | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        live_runs: _b.int | None = ...,
        failed_runs: _t.Iterable[_api.Operation.FailedRun | _b.dict[_b.str, _t.Any]] | None = ...,
        remaining_range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        again: _b.bool | None = ...,
        owed_only: _b.bool | None = ...,
    ) -> None: ...
class GetOperationRequest(_Message):
    operation: _b.str
    def __init__(_self, *,
        operation: _b.str | None = ...,
    ) -> None: ...
class ListOperationsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListOperationsResponse(_Message):
    operations: _containers.RepeatedCompositeFieldContainer[_api.Operation]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        operations: _t.Iterable[_api.Operation | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CancelOperationRequest(_Message):
    operation: _b.str
    def __init__(_self, *,
        operation: _b.str | None = ...,
    ) -> None: ...
class WaitOperationRequest(_Message):
    operation: _b.str
    def __init__(_self, *,
        operation: _b.str | None = ...,
    ) -> None: ...

# carillon/v1/schedules.proto
class Schedule(_Message):
    Overlap: _Enum
    OVERLAP_UNSPECIFIED: _b.int
    ALLOW: _b.int
    SKIP: _b.int
    BUFFER_ONE: _b.int
    BUFFER_ALL: _b.int
    CANCEL_OTHER: _b.int
    TERMINATE_OTHER: _b.int
    CatchUp: _Enum
    CATCH_UP_UNSPECIFIED: _b.int
    LATEST: _b.int
    EACH: _b.int
    NOTHING: _b.int
    name: _b.str
    id: _b.str
    version: _b.int
    job: _b.str
    cron: _b.str
    interval: _api.Interval
    at_time: _timestamp.Timestamp
    zone: _b.str
    enabled: _b.bool
    overlap: _b.int
    catch_up: _b.int
    payload: _b.bytes
    content_type: _b.str
    description: _b.str
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    start_time: _timestamp.Timestamp
    end_time: _timestamp.Timestamp
    max_runs: _b.int
    exclusions: _containers.RepeatedCompositeFieldContainer[_api.ExclusionWindow]
    calendars: _containers.RepeatedScalarFieldContainer[_b.str]
    jitter: _duration.Duration
    spread: _duration.Duration
    buffer_limit: _b.int
    catch_up_window: _duration.Duration
    catch_up_limit: _b.int
    lateness: _duration.Duration
    pause_on_failure: _b.bool
    queue: _b.str
    priority: _b.int
    pause: _api.Pause
    next_run_time: _timestamp.Timestamp
    last_run_time: _timestamp.Timestamp
    last_execution: _b.str
    runs: _b.int
    skips: _b.int
    missed: _b.int
    buffered: _b.int
    skipped_times: _containers.RepeatedCompositeFieldContainer[_timestamp.Timestamp]
    skip_next: _b.int
    to_be_computed: _b.bool
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    live_executions: _b.int
    next_run_skipped: _b.bool
    authors: _containers.RepeatedScalarFieldContainer[_b.str]
    owed_times: _b.int
    catch_up_by_upgrade: _b.bool
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        job: _b.str | None = ...,
        cron: _b.str | None = ...,
        interval: _api.Interval | _b.dict[_b.str, _t.Any] | None = ...,
        at_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        zone: _b.str | None = ...,
        enabled: _b.bool | None = ...,
        overlap: _b.int | _b.str | None = ...,
        catch_up: _b.int | _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        description: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        max_runs: _b.int | None = ...,
        exclusions: _t.Iterable[_api.ExclusionWindow | _b.dict[_b.str, _t.Any]] | None = ...,
        calendars: _t.Iterable[_b.str] | None = ...,
        jitter: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        spread: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        buffer_limit: _b.int | None = ...,
        catch_up_window: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        catch_up_limit: _b.int | None = ...,
        lateness: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        pause_on_failure: _b.bool | None = ...,
        queue: _b.str | None = ...,
        priority: _b.int | None = ...,
        pause: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        next_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        last_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        last_execution: _b.str | None = ...,
        runs: _b.int | None = ...,
        skips: _b.int | None = ...,
        missed: _b.int | None = ...,
        buffered: _b.int | None = ...,
        skipped_times: _t.Iterable[_timestamp.Timestamp | _b.dict[_b.str, _t.Any]] | None = ...,
        skip_next: _b.int | None = ...,
        to_be_computed: _b.bool | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        live_executions: _b.int | None = ...,
        next_run_skipped: _b.bool | None = ...,
        authors: _t.Iterable[_b.str] | None = ...,
        owed_times: _b.int | None = ...,
        catch_up_by_upgrade: _b.bool | None = ...,
    ) -> None: ...
class Interval(_Message):
    Unit: _Enum
    UNIT_UNSPECIFIED: _b.int
    SECOND: _b.int
    MINUTE: _b.int
    HOUR: _b.int
    DAY: _b.int
    WEEK: _b.int
    MONTH: _b.int
    YEAR: _b.int
    every: _b.int
    unit: _b.int
    anchor_time: _timestamp.Timestamp
    def __init__(_self, *,
        every: _b.int | None = ...,
        unit: _b.int | _b.str | None = ...,
        anchor_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Pause(_Message):
    note: _b.str
    author: _b.str
    start_time: _timestamp.Timestamp
    until_time: _timestamp.Timestamp
    permanent: _b.bool
    def __init__(_self, *,
        note: _b.str | None = ...,
        author: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        permanent: _b.bool | None = ...,
    ) -> None: ...
class CreateScheduleRequest(_Message):
    schedule: _api.Schedule
    validate_only: _b.bool
    def __init__(_self, *,
        schedule: _api.Schedule | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetScheduleRequest(_Message):
    schedule: _b.str
    def __init__(_self, *,
        schedule: _b.str | None = ...,
    ) -> None: ...
class ListSchedulesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    job: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        job: _b.str | None = ...,
    ) -> None: ...
class ListSchedulesResponse(_Message):
    schedules: _containers.RepeatedCompositeFieldContainer[_api.Schedule]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        schedules: _t.Iterable[_api.Schedule | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class UpdateScheduleRequest(_Message):
    schedule: _api.Schedule
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        schedule: _api.Schedule | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteScheduleRequest(_Message):
    schedule: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class PauseScheduleRequest(_Message):
    schedule: _b.str
    note: _b.str
    until_time: _timestamp.Timestamp
    permanent: _b.bool
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        note: _b.str | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        permanent: _b.bool | None = ...,
    ) -> None: ...
class ResumeScheduleRequest(_Message):
    schedule: _b.str
    def __init__(_self, *,
        schedule: _b.str | None = ...,
    ) -> None: ...
class TriggerScheduleRequest(_Message):
    schedule: _b.str
    overlap: _b.int
    payload: _b.bytes
    content_type: _b.str
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        overlap: _b.int | _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
    ) -> None: ...
class TriggerScheduleResponse(_Message):
    execution: _b.str
    skipped: _b.bool
    reason: _b.str
    due_time: _timestamp.Timestamp
    def __init__(_self, *,
        execution: _b.str | None = ...,
        skipped: _b.bool | None = ...,
        reason: _b.str | None = ...,
        due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class SkipDueTimesRequest(_Message):
    schedule: _b.str
    count: _b.int
    due_times: _containers.RepeatedCompositeFieldContainer[_timestamp.Timestamp]
    undo: _b.bool
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        count: _b.int | None = ...,
        due_times: _t.Iterable[_timestamp.Timestamp | _b.dict[_b.str, _t.Any]] | None = ...,
        undo: _b.bool | None = ...,
    ) -> None: ...
class ForecastRequest(_Message):
    range: _api.TimeRange
    filter: _b.str
    page_size: _b.int
    page_token: _b.str
    def __init__(_self, *,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        filter: _b.str | None = ...,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class ForecastResponse(_Message):
    Outlook: _Enum
    OUTLOOK_UNSPECIFIED: _b.int
    EXPECTED: _b.int
    EXCLUDED: _b.int
    SUSPENDED: _b.int
    class Item(_Message):
        schedule: _b.str
        job: _b.str
        due_time: _timestamp.Timestamp
        usual_duration: _duration.Duration
        note: _b.str
        skipped: _b.bool
        zone: _b.str
        outlook: _b.int
        def __init__(_self, *,
            schedule: _b.str | None = ...,
            job: _b.str | None = ...,
            due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            usual_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            note: _b.str | None = ...,
            skipped: _b.bool | None = ...,
            zone: _b.str | None = ...,
            outlook: _b.int | _b.str | None = ...,
        ) -> None: ...
    items: _containers.RepeatedCompositeFieldContainer[_api.ForecastResponse.Item]
    next_page_token: _b.str
    def __init__(_self, *,
        items: _t.Iterable[_api.ForecastResponse.Item | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class BackfillScheduleRequest(_Message):
    schedule: _b.str
    range: _api.TimeRange
    overlap: _b.int
    rate: _api.RateLimit
    validate_only: _b.bool
    skip: _b.str
    stop_on_failure: _b.bool
    again: _b.bool
    owed_only: _b.bool
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        overlap: _b.int | _b.str | None = ...,
        rate: _api.RateLimit | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
        skip: _b.str | None = ...,
        stop_on_failure: _b.bool | None = ...,
        again: _b.bool | None = ...,
        owed_only: _b.bool | None = ...,
    ) -> None: ...
class PreviewScheduleRequest(_Message):
    schedule: _b.str
    definition: _api.Schedule
    after_time: _timestamp.Timestamp
    count: _b.int
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        definition: _api.Schedule | _b.dict[_b.str, _t.Any] | None = ...,
        after_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        count: _b.int | None = ...,
    ) -> None: ...
class PreviewScheduleResponse(_Message):
    class Item(_Message):
        due_time: _timestamp.Timestamp
        local: _b.str
        note: _b.str
        utc_offset: _duration.Duration
        def __init__(_self, *,
            due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            local: _b.str | None = ...,
            note: _b.str | None = ...,
            utc_offset: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    items: _containers.RepeatedCompositeFieldContainer[_api.PreviewScheduleResponse.Item]
    words: _b.str
    ends: _b.bool
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        items: _t.Iterable[_api.PreviewScheduleResponse.Item | _b.dict[_b.str, _t.Any]] | None = ...,
        words: _b.str | None = ...,
        ends: _b.bool | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class Skip(_Message):
    Reason: _Enum
    REASON_UNSPECIFIED: _b.int
    OVERLAP: _b.int
    BUFFER_FULL: _b.int
    PAUSED: _b.int
    MISSED: _b.int
    FROZEN: _b.int
    EXCLUDED: _b.int
    ASKED: _b.int
    DISABLED: _b.int
    HELD: _b.int
    QUEUE_FULL: _b.int
    ALREADY_RAN: _b.int
    id: _b.str
    schedule: _b.str
    range: _api.TimeRange
    count: _b.int
    reason: _b.int
    on: _b.str
    made_up_by: _b.str
    record_time: _timestamp.Timestamp
    def __init__(_self, *,
        id: _b.str | None = ...,
        schedule: _b.str | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        count: _b.int | None = ...,
        reason: _b.int | _b.str | None = ...,
        on: _b.str | None = ...,
        made_up_by: _b.str | None = ...,
        record_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ListSkipsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    schedule: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        schedule: _b.str | None = ...,
    ) -> None: ...
class ListSkipsResponse(_Message):
    skips: _containers.RepeatedCompositeFieldContainer[_api.Skip]
    next_page_token: _b.str
    def __init__(_self, *,
        skips: _t.Iterable[_api.Skip | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class ScheduledTimes(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    OPEN: _b.int
    DONE: _b.int
    FAILED: _b.int
    MISSED: _b.int
    SKIPPED: _b.int
    DISMISSED: _b.int
    first_time: _timestamp.Timestamp
    last_time: _timestamp.Timestamp
    count: _b.int
    state: _b.int
    reason: _b.str
    execution: _b.str
    owed: _b.bool
    queued: _b.bool
    local_first: _b.str
    local_last: _b.str
    def __init__(_self, *,
        first_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        last_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        count: _b.int | None = ...,
        state: _b.int | _b.str | None = ...,
        reason: _b.str | None = ...,
        execution: _b.str | None = ...,
        owed: _b.bool | None = ...,
        queued: _b.bool | None = ...,
        local_first: _b.str | None = ...,
        local_last: _b.str | None = ...,
    ) -> None: ...
class ListScheduledTimesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    schedule: _b.str
    range: _api.TimeRange
    states: _containers.RepeatedScalarFieldContainer[_b.int]
    owed_only: _b.bool
    month: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        schedule: _b.str | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        states: _t.Iterable[_b.int | _b.str] | None = ...,
        owed_only: _b.bool | None = ...,
        month: _b.str | None = ...,
    ) -> None: ...
class ListScheduledTimesResponse(_Message):
    class Day(_Message):
        date: _b.str
        range: _api.TimeRange
        state: _b.int
        count: _b.int
        owed: _b.int
        def __init__(_self, *,
            date: _b.str | None = ...,
            range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
            state: _b.int | _b.str | None = ...,
            count: _b.int | None = ...,
            owed: _b.int | None = ...,
        ) -> None: ...
    times: _containers.RepeatedCompositeFieldContainer[_api.ScheduledTimes]
    next_page_token: _b.str
    days: _containers.RepeatedCompositeFieldContainer[_api.ListScheduledTimesResponse.Day]
    unknown: _containers.RepeatedCompositeFieldContainer[_api.TimeRange]
    def __init__(_self, *,
        times: _t.Iterable[_api.ScheduledTimes | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        days: _t.Iterable[_api.ListScheduledTimesResponse.Day | _b.dict[_b.str, _t.Any]] | None = ...,
        unknown: _t.Iterable[_api.TimeRange | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class DismissScheduledTimesRequest(_Message):
    schedule: _b.str
    range: _api.TimeRange
    validate_only: _b.bool
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DismissScheduledTimesResponse(_Message):
    count: _b.int
    def __init__(_self, *,
        count: _b.int | None = ...,
    ) -> None: ...
class Calendar(_Message):
    name: _b.str
    id: _b.str
    version: _b.int
    description: _b.str
    zone: _b.str
    days: _containers.RepeatedScalarFieldContainer[_b.str]
    windows: _containers.RepeatedCompositeFieldContainer[_api.ExclusionWindow]
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    schedules: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        zone: _b.str | None = ...,
        days: _t.Iterable[_b.str] | None = ...,
        windows: _t.Iterable[_api.ExclusionWindow | _b.dict[_b.str, _t.Any]] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        schedules: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class CreateCalendarRequest(_Message):
    calendar: _api.Calendar
    validate_only: _b.bool
    def __init__(_self, *,
        calendar: _api.Calendar | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetCalendarRequest(_Message):
    calendar: _b.str
    def __init__(_self, *,
        calendar: _b.str | None = ...,
    ) -> None: ...
class ListCalendarsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListCalendarsResponse(_Message):
    calendars: _containers.RepeatedCompositeFieldContainer[_api.Calendar]
    next_page_token: _b.str
    def __init__(_self, *,
        calendars: _t.Iterable[_api.Calendar | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateCalendarRequest(_Message):
    calendar: _api.Calendar
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        calendar: _api.Calendar | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteCalendarRequest(_Message):
    calendar: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        calendar: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...

# carillon/v1/executions.proto
class Execution(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    PENDING: _b.int
    RUNNING: _b.int
    COMPLETED: _b.int
    FAILED: _b.int
    TIMEOUT: _b.int
    CANCELLED: _b.int
    DELAYED: _b.int
    BLOCKED: _b.int
    EXPIRED: _b.int
    ChildPolicy: _Enum
    CHILD_POLICY_UNSPECIFIED: _b.int
    FAIL_PARENT: _b.int
    CONTINUE: _b.int
    IGNORE: _b.int
    Origin: _Enum
    ORIGIN_UNSPECIFIED: _b.int
    CALL: _b.int
    MANUAL: _b.int
    SCHEDULE: _b.int
    EVENT: _b.int
    PARENT: _b.int
    REQUEUE: _b.int
    BACKFILL: _b.int
    HANDLER: _b.int
    BOOT: _b.int
    id: _b.str
    state: _b.int
    job: _b.str
    job_version: _b.int
    queue: _b.str
    priority: _b.int
    attempt: _b.int
    max_attempts: _b.int
    payload: _b.bytes
    content_type: _b.str
    result: _b.bytes
    result_content_type: _b.str
    error: _b.str
    waiting: _api.Waiting
    cancelling: _b.bool
    create_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    due_time: _timestamp.Timestamp
    start_time: _timestamp.Timestamp
    end_time: _timestamp.Timestamp
    duration: _duration.Duration
    attempts: _containers.RepeatedCompositeFieldContainer[_api.Attempt]
    worker: _b.str
    end_reason: _b.str
    dead_letter: _b.bool
    dedup_key: _b.str
    concurrency_key: _b.str
    fairness_key: _b.str
    bundle: _b.str
    handler: _b.str
    module: _b.str
    origin: _b.int
    due: _api.DueTime
    parent: _b.str
    child_policy: _b.int
    children: _b.int
    children_open: _b.int
    requeued_from: _b.str
    requeued_as: _b.str
    causation: _b.str
    correlation: _b.str
    trace: _api.TraceContext
    progress: _api.ExecutionProgress
    start_by_time: _timestamp.Timestamp
    finish_by_time: _timestamp.Timestamp
    not_before_time: _timestamp.Timestamp
    log_bytes: _b.int
    log_dropped_bytes: _b.int
    approval: _api.ApprovalState
    pools: _containers.RepeatedCompositeFieldContainer[_api.PoolClaim]
    placement: _api.Placement
    target: _api.Target
    flow_depth: _b.int
    payload_bytes: _b.int
    result_bytes: _b.int
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    retry: _api.RetryPolicy
    timeouts: _api.Timeouts
    logs: _b.str
    cancel_reason: _b.str
    step: _b.str
    host: _b.str
    disposition: _b.int
    worker_host: _b.str
    worker_lost_time: _timestamp.Timestamp
    item: _b.bytes
    command: _b.str
    failed_part: _api.FailedPart
    run: _b.str
    run_host: _b.str
    lost_hosts: _containers.RepeatedScalarFieldContainer[_b.str]
    omitted_hosts: _containers.RepeatedCompositeFieldContainer[_api.OmittedHosts]
    awaiting_reboot: _b.bool
    stop_error: _b.str
    report_error: _b.str
    parameters: _t.MutableMapping[_b.str, _b.str]
    watched: _b.bool
    dismissed: _b.bool
    def __init__(_self, *,
        id: _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        job: _b.str | None = ...,
        job_version: _b.int | None = ...,
        queue: _b.str | None = ...,
        priority: _b.int | None = ...,
        attempt: _b.int | None = ...,
        max_attempts: _b.int | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        result: _b.bytes | None = ...,
        result_content_type: _b.str | None = ...,
        error: _b.str | None = ...,
        waiting: _api.Waiting | _b.dict[_b.str, _t.Any] | None = ...,
        cancelling: _b.bool | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        attempts: _t.Iterable[_api.Attempt | _b.dict[_b.str, _t.Any]] | None = ...,
        worker: _b.str | None = ...,
        end_reason: _b.str | None = ...,
        dead_letter: _b.bool | None = ...,
        dedup_key: _b.str | None = ...,
        concurrency_key: _b.str | None = ...,
        fairness_key: _b.str | None = ...,
        bundle: _b.str | None = ...,
        handler: _b.str | None = ...,
        module: _b.str | None = ...,
        origin: _b.int | _b.str | None = ...,
        due: _api.DueTime | _b.dict[_b.str, _t.Any] | None = ...,
        parent: _b.str | None = ...,
        child_policy: _b.int | _b.str | None = ...,
        children: _b.int | None = ...,
        children_open: _b.int | None = ...,
        requeued_from: _b.str | None = ...,
        requeued_as: _b.str | None = ...,
        causation: _b.str | None = ...,
        correlation: _b.str | None = ...,
        trace: _api.TraceContext | _b.dict[_b.str, _t.Any] | None = ...,
        progress: _api.ExecutionProgress | _b.dict[_b.str, _t.Any] | None = ...,
        start_by_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        finish_by_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        not_before_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        log_bytes: _b.int | None = ...,
        log_dropped_bytes: _b.int | None = ...,
        approval: _api.ApprovalState | _b.dict[_b.str, _t.Any] | None = ...,
        pools: _t.Iterable[_api.PoolClaim | _b.dict[_b.str, _t.Any]] | None = ...,
        placement: _api.Placement | _b.dict[_b.str, _t.Any] | None = ...,
        target: _api.Target | _b.dict[_b.str, _t.Any] | None = ...,
        flow_depth: _b.int | None = ...,
        payload_bytes: _b.int | None = ...,
        result_bytes: _b.int | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        retry: _api.RetryPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        timeouts: _api.Timeouts | _b.dict[_b.str, _t.Any] | None = ...,
        logs: _b.str | None = ...,
        cancel_reason: _b.str | None = ...,
        step: _b.str | None = ...,
        host: _b.str | None = ...,
        disposition: _b.int | _b.str | None = ...,
        worker_host: _b.str | None = ...,
        worker_lost_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        item: _b.bytes | None = ...,
        command: _b.str | None = ...,
        failed_part: _api.FailedPart | _b.dict[_b.str, _t.Any] | None = ...,
        run: _b.str | None = ...,
        run_host: _b.str | None = ...,
        lost_hosts: _t.Iterable[_b.str] | None = ...,
        omitted_hosts: _t.Iterable[_api.OmittedHosts | _b.dict[_b.str, _t.Any]] | None = ...,
        awaiting_reboot: _b.bool | None = ...,
        stop_error: _b.str | None = ...,
        report_error: _b.str | None = ...,
        parameters: _t.Mapping[_b.str, _b.str] | None = ...,
        watched: _b.bool | None = ...,
        dismissed: _b.bool | None = ...,
    ) -> None: ...
class OmittedHosts(_Message):
    Reason: _Enum
    REASON_UNSPECIFIED: _b.int
    ABSENT: _b.int
    SSH_HOST: _b.int
    UNSUITABLE: _b.int
    reason: _b.int
    hosts: _containers.RepeatedScalarFieldContainer[_b.str]
    host_count: _b.int
    def __init__(_self, *,
        reason: _b.int | _b.str | None = ...,
        hosts: _t.Iterable[_b.str] | None = ...,
        host_count: _b.int | None = ...,
    ) -> None: ...
class FailedPart(_Message):
    path: _b.str
    execution: _b.str
    job: _b.str
    state: _b.int
    end_reason: _b.str
    error: _b.str
    def __init__(_self, *,
        path: _b.str | None = ...,
        execution: _b.str | None = ...,
        job: _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        end_reason: _b.str | None = ...,
        error: _b.str | None = ...,
    ) -> None: ...
class Waiting(_Message):
    Reason: _Enum
    REASON_UNSPECIFIED: _b.int
    NOT_BEFORE: _b.int
    PARENTS: _b.int
    APPROVAL: _b.int
    QUEUE_PAUSED: _b.int
    JOB_DISABLED: _b.int
    JOB_LIMIT: _b.int
    KEY_LIMIT: _b.int
    POOL: _b.int
    RATE: _b.int
    WINDOW: _b.int
    HELD: _b.int
    NO_WORKER: _b.int
    NO_CAPACITY: _b.int
    BEHIND: _b.int
    FROZEN: _b.int
    QUEUE_LIMIT: _b.int
    PREDECESSOR: _b.int
    CHILDREN: _b.int
    REPORT: _b.int
    Subject: _Enum
    SUBJECT_UNSPECIFIED: _b.int
    JOB: _b.int
    MODULE: _b.int
    QUEUE: _b.int
    SHARED_POOL: _b.int
    reason: _b.int
    detail: _b.str
    on: _containers.RepeatedScalarFieldContainer[_b.str]
    behind: _b.int
    until_time: _timestamp.Timestamp
    subject: _b.int
    def __init__(_self, *,
        reason: _b.int | _b.str | None = ...,
        detail: _b.str | None = ...,
        on: _t.Iterable[_b.str] | None = ...,
        behind: _b.int | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        subject: _b.int | _b.str | None = ...,
    ) -> None: ...
class Attempt(_Message):
    Outcome: _Enum
    OUTCOME_UNSPECIFIED: _b.int
    COMPLETED: _b.int
    FAILED: _b.int
    TIMEOUT: _b.int
    CANCELLED: _b.int
    LOST: _b.int
    MEMORY: _b.int
    INTERRUPTED: _b.int
    SNOOZED: _b.int
    number: _b.int
    worker: _b.str
    session: _b.str
    token: _b.int
    start_time: _timestamp.Timestamp
    end_time: _timestamp.Timestamp
    duration: _duration.Duration
    outcome: _b.int
    error: _b.str
    exit_code: _b.int
    signal: _b.int
    log_end: _b.int
    retry_delay: _duration.Duration
    handler_version: _b.str
    peak_memory_bytes: _b.int
    cpu_time: _duration.Duration
    unenforced: _containers.RepeatedScalarFieldContainer[_b.str]
    reason: _b.str
    handler_duration: _duration.Duration
    log_bytes: _b.int
    log_dropped_bytes: _b.int
    host: _b.str
    def __init__(_self, *,
        number: _b.int | None = ...,
        worker: _b.str | None = ...,
        session: _b.str | None = ...,
        token: _b.int | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        outcome: _b.int | _b.str | None = ...,
        error: _b.str | None = ...,
        exit_code: _b.int | None = ...,
        signal: _b.int | None = ...,
        log_end: _b.int | None = ...,
        retry_delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        handler_version: _b.str | None = ...,
        peak_memory_bytes: _b.int | None = ...,
        cpu_time: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        unenforced: _t.Iterable[_b.str] | None = ...,
        reason: _b.str | None = ...,
        handler_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        log_bytes: _b.int | None = ...,
        log_dropped_bytes: _b.int | None = ...,
        host: _b.str | None = ...,
    ) -> None: ...
class DueTime(_Message):
    schedule: _b.str
    due_time: _timestamp.Timestamp
    jittered_time: _timestamp.Timestamp
    fire_time: _timestamp.Timestamp
    grant_time: _timestamp.Timestamp
    stands_for: _b.int
    backfill: _b.str
    utc_offset: _duration.Duration
    def __init__(_self, *,
        schedule: _b.str | None = ...,
        due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        jittered_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        fire_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        grant_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        stands_for: _b.int | None = ...,
        backfill: _b.str | None = ...,
        utc_offset: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ExecutionProgress(_Message):
    percent: _b.int
    message: _b.str
    def __init__(_self, *,
        percent: _b.int | None = ...,
        message: _b.str | None = ...,
    ) -> None: ...
class ApprovalState(_Message):
    Decision: _Enum
    DECISION_UNSPECIFIED: _b.int
    WAITING: _b.int
    APPROVED: _b.int
    REFUSED: _b.int
    EXPIRED: _b.int
    decision: _b.int
    by: _b.str
    note: _b.str
    time: _timestamp.Timestamp
    expire_time: _timestamp.Timestamp
    role: _b.int
    not_self: _b.bool
    requesters: _containers.RepeatedScalarFieldContainer[_b.str]
    revision: _b.int
    approvers: _containers.RepeatedScalarFieldContainer[_b.str]
    not_editor: _b.bool
    editors: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        decision: _b.int | _b.str | None = ...,
        by: _b.str | None = ...,
        note: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        expire_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        role: _b.int | _b.str | None = ...,
        not_self: _b.bool | None = ...,
        requesters: _t.Iterable[_b.str] | None = ...,
        revision: _b.int | None = ...,
        approvers: _t.Iterable[_b.str] | None = ...,
        not_editor: _b.bool | None = ...,
        editors: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class EnqueueRequest(_Message):
    job: _b.str
    payload: _b.bytes
    content_type: _b.str
    queue: _b.str
    priority: _b.int
    dedup_key: _b.str
    concurrency_key: _b.str
    fairness_key: _b.str
    not_before_time: _timestamp.Timestamp
    delay: _duration.Duration
    labels: _t.MutableMapping[_b.str, _b.str]
    start_by_time: _timestamp.Timestamp
    finish_by_time: _timestamp.Timestamp
    deduplication: _api.Deduplication
    retry: _api.RetryPolicy
    timeouts: _api.Timeouts
    placement: _api.Placement
    pools: _containers.RepeatedCompositeFieldContainer[_api.PoolClaim]
    parent: _b.str
    children: _containers.RepeatedCompositeFieldContainer[_api.EnqueueRequest]
    child_policy: _b.int
    causation: _b.str
    correlation: _b.str
    target: _api.Target
    fairness_weight: _b.int
    validate_only: _b.bool
    manual: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        queue: _b.str | None = ...,
        priority: _b.int | None = ...,
        dedup_key: _b.str | None = ...,
        concurrency_key: _b.str | None = ...,
        fairness_key: _b.str | None = ...,
        not_before_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        start_by_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        finish_by_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        deduplication: _api.Deduplication | _b.dict[_b.str, _t.Any] | None = ...,
        retry: _api.RetryPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        timeouts: _api.Timeouts | _b.dict[_b.str, _t.Any] | None = ...,
        placement: _api.Placement | _b.dict[_b.str, _t.Any] | None = ...,
        pools: _t.Iterable[_api.PoolClaim | _b.dict[_b.str, _t.Any]] | None = ...,
        parent: _b.str | None = ...,
        children: _t.Iterable[_api.EnqueueRequest | _b.dict[_b.str, _t.Any]] | None = ...,
        child_policy: _b.int | _b.str | None = ...,
        causation: _b.str | None = ...,
        correlation: _b.str | None = ...,
        target: _api.Target | _b.dict[_b.str, _t.Any] | None = ...,
        fairness_weight: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
        manual: _b.bool | None = ...,
    ) -> None: ...
class EnqueueResponse(_Message):
    Disposition: _Enum
    DISPOSITION_UNSPECIFIED: _b.int
    CREATED: _b.int
    KEPT: _b.int
    REPLACED: _b.int
    AFTER: _b.int
    THROTTLED: _b.int
    DEBOUNCED: _b.int
    execution: _b.str
    disposition: _b.int
    state: _b.int
    children: _containers.RepeatedCompositeFieldContainer[_api.EnqueueResponse]
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        execution: _b.str | None = ...,
        disposition: _b.int | _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        children: _t.Iterable[_api.EnqueueResponse | _b.dict[_b.str, _t.Any]] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class EnqueueBatchRequest(_Message):
    requests: _containers.RepeatedCompositeFieldContainer[_api.EnqueueRequest]
    def __init__(_self, *,
        requests: _t.Iterable[_api.EnqueueRequest | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class EnqueueBatchResponse(_Message):
    responses: _containers.RepeatedCompositeFieldContainer[_api.EnqueueResponse]
    def __init__(_self, *,
        responses: _t.Iterable[_api.EnqueueResponse | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class GetExecutionRequest(_Message):
    execution: _b.str
    omit_payload: _b.bool
    include_logs: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        omit_payload: _b.bool | None = ...,
        include_logs: _b.bool | None = ...,
    ) -> None: ...
class ListExecutionsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    job: _b.str
    state: _b.int
    include_payloads: _b.bool
    dead_letters_only: _b.bool
    queue: _b.str
    schedule: _b.str
    omit_parts: _b.bool
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        job: _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        include_payloads: _b.bool | None = ...,
        dead_letters_only: _b.bool | None = ...,
        queue: _b.str | None = ...,
        schedule: _b.str | None = ...,
        omit_parts: _b.bool | None = ...,
    ) -> None: ...
class ListExecutionsResponse(_Message):
    executions: _containers.RepeatedCompositeFieldContainer[_api.Execution]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        executions: _t.Iterable[_api.Execution | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AwaitExecutionRequest(_Message):
    execution: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
    ) -> None: ...
class CancelExecutionRequest(_Message):
    execution: _b.str
    reason: _b.str
    grace: _duration.Duration
    def __init__(_self, *,
        execution: _b.str | None = ...,
        reason: _b.str | None = ...,
        grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AbandonExecutionRequest(_Message):
    execution: _b.str
    reason: _b.str
    attempt: _b.int
    cancel: _b.bool
    force: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        reason: _b.str | None = ...,
        attempt: _b.int | None = ...,
        cancel: _b.bool | None = ...,
        force: _b.bool | None = ...,
    ) -> None: ...
class DeleteExecutionRequest(_Message):
    execution: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
    ) -> None: ...
class RequeueExecutionsRequest(_Message):
    selection: _api.Selection
    keep_definition: _b.bool
    failed_only: _b.bool
    payload: _b.bytes
    content_type: _b.str
    validate_only: _b.bool
    from_step: _b.str
    fingerprints: _containers.RepeatedScalarFieldContainer[_b.str]
    done_steps: _containers.RepeatedScalarFieldContainer[_b.str]
    note: _b.str
    def __init__(_self, *,
        selection: _api.Selection | _b.dict[_b.str, _t.Any] | None = ...,
        keep_definition: _b.bool | None = ...,
        failed_only: _b.bool | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
        from_step: _b.str | None = ...,
        fingerprints: _t.Iterable[_b.str] | None = ...,
        done_steps: _t.Iterable[_b.str] | None = ...,
        note: _b.str | None = ...,
    ) -> None: ...
class RequeuePlan(_Message):
    Reason: _Enum
    REASON_UNSPECIFIED: _b.int
    KEPT: _b.int
    STILL_SKIPPED: _b.int
    UNFINISHED: _b.int
    NOT_RUN: _b.int
    REQUESTED: _b.int
    FOLLOWS: _b.int
    UNDONE: _b.int
    POSSIBLY_UNDONE: _b.int
    CHANGED: _b.int
    LIST_NEEDED: _b.int
    WORKSPACE_GONE: _b.int
    PAYLOAD_CHANGED: _b.int
    ALL_COMPLETED: _b.int
    TREATED_AS_DONE: _b.int
    INPUTS_MAY_CHANGE: _b.int
    KEPT_WITH_OLD_INPUTS: _b.int
    KEPT_DESPITE_EDIT: _b.int
    HOST_GONE: _b.int
    CLEANS_UP_FIRST: _b.int
    class Part(_Message):
        path: _b.str
        runs: _b.bool
        reason: _b.int
        cause: _b.str
        repeats_work: _b.bool
        runs_on_failure: _b.bool
        condition: _b.str
        def __init__(_self, *,
            path: _b.str | None = ...,
            runs: _b.bool | None = ...,
            reason: _b.int | _b.str | None = ...,
            cause: _b.str | None = ...,
            repeats_work: _b.bool | None = ...,
            runs_on_failure: _b.bool | None = ...,
            condition: _b.str | None = ...,
        ) -> None: ...
    parts: _containers.RepeatedCompositeFieldContainer[_api.RequeuePlan.Part]
    omitted_parts: _b.int
    fingerprint: _b.str
    approvals: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        parts: _t.Iterable[_api.RequeuePlan.Part | _b.dict[_b.str, _t.Any]] | None = ...,
        omitted_parts: _b.int | None = ...,
        fingerprint: _b.str | None = ...,
        approvals: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class RequeueExecutionsResponse(_Message):
    class Item(_Message):
        execution: _b.str
        requeued_as: _b.str
        error: _api.ItemError
        old_job_version: _b.int
        new_job_version: _b.int
        requeued_before: _b.str
        plan: _api.RequeuePlan
        def __init__(_self, *,
            execution: _b.str | None = ...,
            requeued_as: _b.str | None = ...,
            error: _api.ItemError | _b.dict[_b.str, _t.Any] | None = ...,
            old_job_version: _b.int | None = ...,
            new_job_version: _b.int | None = ...,
            requeued_before: _b.str | None = ...,
            plan: _api.RequeuePlan | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    items: _containers.RepeatedCompositeFieldContainer[_api.RequeueExecutionsResponse.Item]
    operation: _api.Operation
    would_touch: _b.int
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        items: _t.Iterable[_api.RequeueExecutionsResponse.Item | _b.dict[_b.str, _t.Any]] | None = ...,
        operation: _api.Operation | _b.dict[_b.str, _t.Any] | None = ...,
        would_touch: _b.int | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class DiscardExecutionsRequest(_Message):
    selection: _api.Selection
    validate_only: _b.bool
    def __init__(_self, *,
        selection: _api.Selection | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class CancelExecutionsRequest(_Message):
    selection: _api.Selection
    reason: _b.str
    grace: _duration.Duration
    validate_only: _b.bool
    def __init__(_self, *,
        selection: _api.Selection | _b.dict[_b.str, _t.Any] | None = ...,
        reason: _b.str | None = ...,
        grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class LogLine(_Message):
    Stream: _Enum
    STREAM_UNSPECIFIED: _b.int
    STDOUT: _b.int
    STDERR: _b.int
    SYSTEM: _b.int
    offset: _b.int
    time: _timestamp.Timestamp
    stream: _b.int
    text: _b.str
    attempt: _b.int
    dropped_bytes: _b.int
    execution: _b.str
    part: _b.str
    def __init__(_self, *,
        offset: _b.int | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        stream: _b.int | _b.str | None = ...,
        text: _b.str | None = ...,
        attempt: _b.int | None = ...,
        dropped_bytes: _b.int | None = ...,
        execution: _b.str | None = ...,
        part: _b.str | None = ...,
    ) -> None: ...
class ListLogsRequest(_Message):
    execution: _b.str
    attempt: _b.int
    stream: _b.int
    page_size: _b.int
    page_token: _b.str
    tail: _b.bool
    parts: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        attempt: _b.int | None = ...,
        stream: _b.int | _b.str | None = ...,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        tail: _b.bool | None = ...,
        parts: _b.bool | None = ...,
    ) -> None: ...
class ListLogsResponse(_Message):
    lines: _containers.RepeatedCompositeFieldContainer[_api.LogLine]
    next_page_token: _b.str
    truncated: _b.bool
    dropped_bytes: _b.int
    open: _b.bool
    follow_position: _b.str
    def __init__(_self, *,
        lines: _t.Iterable[_api.LogLine | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        truncated: _b.bool | None = ...,
        dropped_bytes: _b.int | None = ...,
        open: _b.bool | None = ...,
        follow_position: _b.str | None = ...,
    ) -> None: ...
class SearchLogsRequest(_Message):
    text: _b.str
    execution: _b.str
    job: _b.str
    match_case: _b.bool
    page_size: _b.int
    page_token: _b.str
    def __init__(_self, *,
        text: _b.str | None = ...,
        execution: _b.str | None = ...,
        job: _b.str | None = ...,
        match_case: _b.bool | None = ...,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class SearchLogsResponse(_Message):
    Limit: _Enum
    LIMIT_UNSPECIFIED: _b.int
    MATCHES: _b.int
    BYTES: _b.int
    TIME: _b.int
    class Match(_Message):
        run: _b.str
        line: _api.LogLine
        def __init__(_self, *,
            run: _b.str | None = ...,
            line: _api.LogLine | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    matches: _containers.RepeatedCompositeFieldContainer[_api.SearchLogsResponse.Match]
    next_page_token: _b.str
    limit: _b.int
    last_run: _b.str
    last_run_time: _timestamp.Timestamp
    searched_runs: _b.int
    searched_bytes: _b.int
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        matches: _t.Iterable[_api.SearchLogsResponse.Match | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        limit: _b.int | _b.str | None = ...,
        last_run: _b.str | None = ...,
        last_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        searched_runs: _b.int | None = ...,
        searched_bytes: _b.int | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class FollowExecutionRequest(_Message):
    execution: _b.str
    position: _b.str
    omit_logs: _b.bool
    children: _b.bool
    part_logs: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        position: _b.str | None = ...,
        omit_logs: _b.bool | None = ...,
        children: _b.bool | None = ...,
        part_logs: _b.bool | None = ...,
    ) -> None: ...
class FollowExecutionResponse(_Message):
    position: _b.str
    state: _api.Execution
    progress: _api.ExecutionProgress
    line: _api.LogLine
    execution: _b.str
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        position: _b.str | None = ...,
        state: _api.Execution | _b.dict[_b.str, _t.Any] | None = ...,
        progress: _api.ExecutionProgress | _b.dict[_b.str, _t.Any] | None = ...,
        line: _api.LogLine | _b.dict[_b.str, _t.Any] | None = ...,
        execution: _b.str | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ListOutcomesRequest(_Message):
    job: _b.str
    start_time: _timestamp.Timestamp
    def __init__(_self, *,
        job: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ListOutcomesResponse(_Message):
    class Minute(_Message):
        start_time: _timestamp.Timestamp
        completed: _b.int
        failed: _b.int
        timeout: _b.int
        cancelled: _b.int
        expired: _b.int
        def __init__(_self, *,
            start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            completed: _b.int | None = ...,
            failed: _b.int | None = ...,
            timeout: _b.int | None = ...,
            cancelled: _b.int | None = ...,
            expired: _b.int | None = ...,
        ) -> None: ...
    minutes: _containers.RepeatedCompositeFieldContainer[_api.ListOutcomesResponse.Minute]
    def __init__(_self, *,
        minutes: _t.Iterable[_api.ListOutcomesResponse.Minute | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class GetFlowRequest(_Message):
    execution: _b.str
    depth: _b.int
    page_size: _b.int
    page_token: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        depth: _b.int | None = ...,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class FlowNode(_Message):
    execution: _api.Execution
    parent: _b.str
    depth: _b.int
    more_children: _b.bool
    step: _b.str
    needs: _containers.RepeatedScalarFieldContainer[_b.str]
    host: _b.str
    wave: _b.int
    away: _b.bool
    kept: _b.bool
    skipped: _b.bool
    runs_on_failure: _b.bool
    runs_always: _b.bool
    allow_failure: _b.bool
    item_number: _b.int
    label: _b.str
    canary: _b.bool
    outputs: _t.MutableMapping[_b.str, _b.str]
    treated_as_done: _b.bool
    done_note: _b.str
    def __init__(_self, *,
        execution: _api.Execution | _b.dict[_b.str, _t.Any] | None = ...,
        parent: _b.str | None = ...,
        depth: _b.int | None = ...,
        more_children: _b.bool | None = ...,
        step: _b.str | None = ...,
        needs: _t.Iterable[_b.str] | None = ...,
        host: _b.str | None = ...,
        wave: _b.int | None = ...,
        away: _b.bool | None = ...,
        kept: _b.bool | None = ...,
        skipped: _b.bool | None = ...,
        runs_on_failure: _b.bool | None = ...,
        runs_always: _b.bool | None = ...,
        allow_failure: _b.bool | None = ...,
        item_number: _b.int | None = ...,
        label: _b.str | None = ...,
        canary: _b.bool | None = ...,
        outputs: _t.Mapping[_b.str, _b.str] | None = ...,
        treated_as_done: _b.bool | None = ...,
        done_note: _b.str | None = ...,
    ) -> None: ...
class GetFlowResponse(_Message):
    nodes: _containers.RepeatedCompositeFieldContainer[_api.FlowNode]
    next_page_token: _b.str
    def __init__(_self, *,
        nodes: _t.Iterable[_api.FlowNode | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class ApproveExecutionRequest(_Message):
    execution: _b.str
    note: _b.str
    revision: _b.int
    fingerprint: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        note: _b.str | None = ...,
        revision: _b.int | None = ...,
        fingerprint: _b.str | None = ...,
    ) -> None: ...
class RefuseExecutionRequest(_Message):
    execution: _b.str
    note: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        note: _b.str | None = ...,
    ) -> None: ...
class GetRunPlanRequest(_Message):
    execution: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
    ) -> None: ...
class PreviewRunRequest(_Message):
    request: _api.EnqueueRequest
    command: _api.RunCommandRequest
    schedule: _b.str
    requeue: _b.str
    def __init__(_self, *,
        request: _api.EnqueueRequest | _b.dict[_b.str, _t.Any] | None = ...,
        command: _api.RunCommandRequest | _b.dict[_b.str, _t.Any] | None = ...,
        schedule: _b.str | None = ...,
        requeue: _b.str | None = ...,
    ) -> None: ...
class RunPlan(_Message):
    class Host(_Message):
        name: _b.str
        wave: _b.int
        away: _b.bool
        canary: _b.bool
        def __init__(_self, *,
            name: _b.str | None = ...,
            wave: _b.int | None = ...,
            away: _b.bool | None = ...,
            canary: _b.bool | None = ...,
        ) -> None: ...
    class Part(_Message):
        path: _b.str
        job: _b.str
        job_version: _b.int
        command: _b.str
        handler: _b.str
        module: _b.str
        bundle: _b.str
        user: _b.str
        placement: _containers.RepeatedScalarFieldContainer[_b.str]
        target: _api.Target
        hosts: _containers.RepeatedCompositeFieldContainer[_api.RunPlan.Host]
        host_count: _b.int
        needs: _containers.RepeatedScalarFieldContainer[_b.str]
        runs_on_failure: _b.bool
        runs_always: _b.bool
        allow_failure: _b.bool
        for_each: _b.str
        needs_approval: _b.bool
        job_missing: _b.bool
        condition: _b.str
        omitted_hosts: _containers.RepeatedCompositeFieldContainer[_api.OmittedHosts]
        def __init__(_self, *,
            path: _b.str | None = ...,
            job: _b.str | None = ...,
            job_version: _b.int | None = ...,
            command: _b.str | None = ...,
            handler: _b.str | None = ...,
            module: _b.str | None = ...,
            bundle: _b.str | None = ...,
            user: _b.str | None = ...,
            placement: _t.Iterable[_b.str] | None = ...,
            target: _api.Target | _b.dict[_b.str, _t.Any] | None = ...,
            hosts: _t.Iterable[_api.RunPlan.Host | _b.dict[_b.str, _t.Any]] | None = ...,
            host_count: _b.int | None = ...,
            needs: _t.Iterable[_b.str] | None = ...,
            runs_on_failure: _b.bool | None = ...,
            runs_always: _b.bool | None = ...,
            allow_failure: _b.bool | None = ...,
            for_each: _b.str | None = ...,
            needs_approval: _b.bool | None = ...,
            job_missing: _b.bool | None = ...,
            condition: _b.str | None = ...,
            omitted_hosts: _t.Iterable[_api.OmittedHosts | _b.dict[_b.str, _t.Any]] | None = ...,
        ) -> None: ...
    class Value(_Message):
        Source: _Enum
        SOURCE_UNSPECIFIED: _b.int
        REQUEST: _b.int
        SCHEDULE: _b.int
        EARLIER_RUN: _b.int
        JOB_DEFAULT: _b.int
        name: _b.str
        value: _b.str
        source: _b.int
        def __init__(_self, *,
            name: _b.str | None = ...,
            value: _b.str | None = ...,
            source: _b.int | _b.str | None = ...,
        ) -> None: ...
    parts: _containers.RepeatedCompositeFieldContainer[_api.RunPlan.Part]
    truncated: _b.bool
    overrides: _containers.RepeatedCompositeFieldContainer[_api.FieldChange]
    fingerprint: _b.str
    fixed: _b.bool
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    warning_details: _containers.RepeatedCompositeFieldContainer[_api.Warning]
    values: _containers.RepeatedCompositeFieldContainer[_api.RunPlan.Value]
    def __init__(_self, *,
        parts: _t.Iterable[_api.RunPlan.Part | _b.dict[_b.str, _t.Any]] | None = ...,
        truncated: _b.bool | None = ...,
        overrides: _t.Iterable[_api.FieldChange | _b.dict[_b.str, _t.Any]] | None = ...,
        fingerprint: _b.str | None = ...,
        fixed: _b.bool | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        warning_details: _t.Iterable[_api.Warning | _b.dict[_b.str, _t.Any]] | None = ...,
        values: _t.Iterable[_api.RunPlan.Value | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class RunCommandRequest(_Message):
    command: _b.str
    placement: _api.Placement
    target: _api.Target
    user: _b.str
    directory: _b.str
    environment: _t.MutableMapping[_b.str, _b.str]
    timeout: _duration.Duration
    queue: _b.str
    priority: _b.int
    labels: _t.MutableMapping[_b.str, _b.str]
    validate_only: _b.bool
    edition: _b.int
    expect_reboot: _b.bool
    def __init__(_self, *,
        command: _b.str | None = ...,
        placement: _api.Placement | _b.dict[_b.str, _t.Any] | None = ...,
        target: _api.Target | _b.dict[_b.str, _t.Any] | None = ...,
        user: _b.str | None = ...,
        directory: _b.str | None = ...,
        environment: _t.Mapping[_b.str, _b.str] | None = ...,
        timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        queue: _b.str | None = ...,
        priority: _b.int | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        validate_only: _b.bool | None = ...,
        edition: _b.int | None = ...,
        expect_reboot: _b.bool | None = ...,
    ) -> None: ...
class GetExecutionChangesRequest(_Message):
    execution: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
    ) -> None: ...
class ExecutionChanges(_Message):
    class Change(_Message):
        Kind: _Enum
        KIND_UNSPECIFIED: _b.int
        DEFINITION: _b.int
        BUNDLE: _b.int
        SECRET: _b.int
        HOST: _b.int
        PARAMETER: _b.int
        kind: _b.int
        job: _b.str
        subject: _b.str
        before: _b.str
        after: _b.str
        author: _b.str
        time: _timestamp.Timestamp
        def __init__(_self, *,
            kind: _b.int | _b.str | None = ...,
            job: _b.str | None = ...,
            subject: _b.str | None = ...,
            before: _b.str | None = ...,
            after: _b.str | None = ...,
            author: _b.str | None = ...,
            time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    last_success: _b.str
    last_success_time: _timestamp.Timestamp
    last_success_host: _b.str
    changes: _containers.RepeatedCompositeFieldContainer[_api.ExecutionChanges.Change]
    incomplete: _b.bool
    def __init__(_self, *,
        last_success: _b.str | None = ...,
        last_success_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        last_success_host: _b.str | None = ...,
        changes: _t.Iterable[_api.ExecutionChanges.Change | _b.dict[_b.str, _t.Any]] | None = ...,
        incomplete: _b.bool | None = ...,
    ) -> None: ...

# carillon/v1/workers.proto
class HeldLease(_Message):
    execution: _b.str
    token: _b.int
    ended: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        ended: _b.bool | None = ...,
    ) -> None: ...
class HandlerName(_Message):
    name: _b.str
    version: _b.str
    module: _b.str
    bundle: _b.str
    def __init__(_self, *,
        name: _b.str | None = ...,
        version: _b.str | None = ...,
        module: _b.str | None = ...,
        bundle: _b.str | None = ...,
    ) -> None: ...
class Hello(_Message):
    name: _b.str
    version: _b.str
    queues: _containers.RepeatedScalarFieldContainer[_b.str]
    handlers: _containers.RepeatedCompositeFieldContainer[_api.HandlerName]
    capacity: _b.int
    labels: _t.MutableMapping[_b.str, _b.str]
    session: _b.str
    last_grant: _b.int
    held: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
    unanswered: _containers.RepeatedScalarFieldContainer[_b.int]
    isolation: _containers.RepeatedScalarFieldContainer[_b.str]
    ttl: _duration.Duration
    any_handler: _b.bool
    host: _b.str
    process: _b.int
    capabilities: _api.Capabilities
    def __init__(_self, *,
        name: _b.str | None = ...,
        version: _b.str | None = ...,
        queues: _t.Iterable[_b.str] | None = ...,
        handlers: _t.Iterable[_api.HandlerName | _b.dict[_b.str, _t.Any]] | None = ...,
        capacity: _b.int | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        held: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
        unanswered: _t.Iterable[_b.int] | None = ...,
        isolation: _t.Iterable[_b.str] | None = ...,
        ttl: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        any_handler: _b.bool | None = ...,
        host: _b.str | None = ...,
        process: _b.int | None = ...,
        capabilities: _api.Capabilities | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Capabilities(_Message):
    runtimes: _containers.RepeatedScalarFieldContainer[_b.str]
    features: _containers.RepeatedScalarFieldContainer[_b.str]
    users: _containers.RepeatedScalarFieldContainer[_b.str]
    boot_id: _b.str
    boot_time: _timestamp.Timestamp
    def __init__(_self, *,
        runtimes: _t.Iterable[_b.str] | None = ...,
        features: _t.Iterable[_b.str] | None = ...,
        users: _t.Iterable[_b.str] | None = ...,
        boot_id: _b.str | None = ...,
        boot_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Launch(_Message):
    command: _b.str
    shell: _b.str
    input: _b.str
    environment: _t.MutableMapping[_b.str, _b.str]
    directory: _b.str
    user: _b.str
    wait_for_background: _b.bool
    isolation: _b.int
    writable_paths: _containers.RepeatedScalarFieldContainer[_b.str]
    keep_background: _b.bool
    success_exit_codes: _containers.RepeatedScalarFieldContainer[_b.int]
    launcher: _b.str
    launcher_options: _t.MutableMapping[_b.str, _b.str]
    idempotency_key: _b.str
    reuse: _b.bool
    job_id: _b.str
    parameter_schema: _b.bytes
    flow_parameter_schemas: _containers.RepeatedScalarFieldContainer[_b.str]
    workspace: _b.bool
    shared_workspace: _api.SharedWorkspace
    collect_outputs: _b.bool
    inherited_values: _containers.RepeatedCompositeFieldContainer[_api.InheritedValues]
    outside_workspace: _b.bool
    launch_id: _b.str
    def __init__(_self, *,
        command: _b.str | None = ...,
        shell: _b.str | None = ...,
        input: _b.str | None = ...,
        environment: _t.Mapping[_b.str, _b.str] | None = ...,
        directory: _b.str | None = ...,
        user: _b.str | None = ...,
        wait_for_background: _b.bool | None = ...,
        isolation: _b.int | _b.str | None = ...,
        writable_paths: _t.Iterable[_b.str] | None = ...,
        keep_background: _b.bool | None = ...,
        success_exit_codes: _t.Iterable[_b.int] | None = ...,
        launcher: _b.str | None = ...,
        launcher_options: _t.Mapping[_b.str, _b.str] | None = ...,
        idempotency_key: _b.str | None = ...,
        reuse: _b.bool | None = ...,
        job_id: _b.str | None = ...,
        parameter_schema: _b.bytes | None = ...,
        flow_parameter_schemas: _t.Iterable[_b.str] | None = ...,
        workspace: _b.bool | None = ...,
        shared_workspace: _api.SharedWorkspace | _b.dict[_b.str, _t.Any] | None = ...,
        collect_outputs: _b.bool | None = ...,
        inherited_values: _t.Iterable[_api.InheritedValues | _b.dict[_b.str, _t.Any]] | None = ...,
        outside_workspace: _b.bool | None = ...,
        launch_id: _b.str | None = ...,
    ) -> None: ...
class StopOrder(_Message):
    lease: _api.Lease
    current_options: _t.MutableMapping[_b.str, _b.str]
    takeover: _b.bool
    elsewhere: _b.bool
    def __init__(_self, *,
        lease: _api.Lease | _b.dict[_b.str, _t.Any] | None = ...,
        current_options: _t.Mapping[_b.str, _b.str] | None = ...,
        takeover: _b.bool | None = ...,
        elsewhere: _b.bool | None = ...,
    ) -> None: ...
class SharedWorkspace(_Message):
    id: _b.str
    run: _b.str
    must_exist: _b.bool
    is_cleanup: _b.bool
    def __init__(_self, *,
        id: _b.str | None = ...,
        run: _b.str | None = ...,
        must_exist: _b.bool | None = ...,
        is_cleanup: _b.bool | None = ...,
    ) -> None: ...
class CheckWorkspacesRequest(_Message):
    session: _b.str
    runs: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        session: _b.str | None = ...,
        runs: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class CheckWorkspacesResponse(_Message):
    live_runs: _containers.RepeatedScalarFieldContainer[_b.str]
    completed_runs: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        live_runs: _t.Iterable[_b.str] | None = ...,
        completed_runs: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class Welcome(_Message):
    session: _b.str
    ttl: _duration.Duration
    node: _b.str
    leader: _b.str
    still_held: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
    epoch: _b.int
    kill_grace: _duration.Duration
    draining: _b.bool
    capabilities: _api.Capabilities
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        session: _b.str | None = ...,
        ttl: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        node: _b.str | None = ...,
        leader: _b.str | None = ...,
        still_held: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
        epoch: _b.int | None = ...,
        kill_grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        draining: _b.bool | None = ...,
        capabilities: _api.Capabilities | _b.dict[_b.str, _t.Any] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class Lease(_Message):
    execution: _b.str
    token: _b.int
    grant: _b.int
    job: _b.str
    handler: _b.str
    payload: _b.bytes
    content_type: _b.str
    attempt: _b.int
    max_attempts: _b.int
    timeout: _duration.Duration
    bundle: _b.str
    module: _b.str
    job_version: _b.int
    deadline_time: _timestamp.Timestamp
    due: _api.DueTime
    config: _b.bytes
    secrets: _containers.RepeatedCompositeFieldContainer[_api.SecretReference]
    resources: _api.ResourceLimits
    trace: _api.TraceContext
    queue: _b.str
    labels: _t.MutableMapping[_b.str, _b.str]
    last_outcome: _b.int
    last_error: _b.str
    kill_grace: _duration.Duration
    progress_timeout: _duration.Duration
    origin: _b.int
    requeued_from: _b.str
    logs: _api.LogPolicy
    event: _b.str
    parent: _b.str
    children: _containers.RepeatedCompositeFieldContainer[_api.ChildResult]
    handler_path: _b.str
    schedule: _b.str
    correlation: _b.str
    without_contact: _duration.Duration
    launch: _api.Launch
    masking: _api.MaskingPolicy
    children_page_token: _b.str
    step: _b.str
    host: _b.str
    item: _b.bytes
    run_outcome: _b.int
    run: _b.str
    uncounted_attempts: _b.int
    max_result_bytes: _b.int
    started_by: _b.str
    started_by_name: _b.str
    max_overrun: _duration.Duration
    await_work: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        grant: _b.int | None = ...,
        job: _b.str | None = ...,
        handler: _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        attempt: _b.int | None = ...,
        max_attempts: _b.int | None = ...,
        timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        bundle: _b.str | None = ...,
        module: _b.str | None = ...,
        job_version: _b.int | None = ...,
        deadline_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        due: _api.DueTime | _b.dict[_b.str, _t.Any] | None = ...,
        config: _b.bytes | None = ...,
        secrets: _t.Iterable[_api.SecretReference | _b.dict[_b.str, _t.Any]] | None = ...,
        resources: _api.ResourceLimits | _b.dict[_b.str, _t.Any] | None = ...,
        trace: _api.TraceContext | _b.dict[_b.str, _t.Any] | None = ...,
        queue: _b.str | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        last_outcome: _b.int | _b.str | None = ...,
        last_error: _b.str | None = ...,
        kill_grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        progress_timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        origin: _b.int | _b.str | None = ...,
        requeued_from: _b.str | None = ...,
        logs: _api.LogPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        event: _b.str | None = ...,
        parent: _b.str | None = ...,
        children: _t.Iterable[_api.ChildResult | _b.dict[_b.str, _t.Any]] | None = ...,
        handler_path: _b.str | None = ...,
        schedule: _b.str | None = ...,
        correlation: _b.str | None = ...,
        without_contact: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        launch: _api.Launch | _b.dict[_b.str, _t.Any] | None = ...,
        masking: _api.MaskingPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        children_page_token: _b.str | None = ...,
        step: _b.str | None = ...,
        host: _b.str | None = ...,
        item: _b.bytes | None = ...,
        run_outcome: _b.int | _b.str | None = ...,
        run: _b.str | None = ...,
        uncounted_attempts: _b.int | None = ...,
        max_result_bytes: _b.int | None = ...,
        started_by: _b.str | None = ...,
        started_by_name: _b.str | None = ...,
        max_overrun: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        await_work: _b.bool | None = ...,
    ) -> None: ...
class ChildResult(_Message):
    execution: _b.str
    job: _b.str
    state: _b.int
    result_bytes: _b.int
    error: _b.str
    result: _b.bytes
    content_type: _b.str
    step: _b.str
    host: _b.str
    item_number: _b.int
    exit_code: _b.int
    def __init__(_self, *,
        execution: _b.str | None = ...,
        job: _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        result_bytes: _b.int | None = ...,
        error: _b.str | None = ...,
        result: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        step: _b.str | None = ...,
        host: _b.str | None = ...,
        item_number: _b.int | None = ...,
        exit_code: _b.int | None = ...,
    ) -> None: ...
class ListChildResultsRequest(_Message):
    session: _b.str
    execution: _b.str
    token: _b.int
    page_token: _b.str
    def __init__(_self, *,
        session: _b.str | None = ...,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class ListChildResultsResponse(_Message):
    children: _containers.RepeatedCompositeFieldContainer[_api.ChildResult]
    next_page_token: _b.str
    def __init__(_self, *,
        children: _t.Iterable[_api.ChildResult | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class Complete(_Message):
    execution: _b.str
    token: _b.int
    result: _b.bytes
    content_type: _b.str
    events: _containers.RepeatedCompositeFieldContainer[_api.EventDraft]
    enqueues: _containers.RepeatedCompositeFieldContainer[_api.EnqueueRequest]
    report: _api.AttemptReport
    exit_code: _b.int
    unreadable: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        result: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        events: _t.Iterable[_api.EventDraft | _b.dict[_b.str, _t.Any]] | None = ...,
        enqueues: _t.Iterable[_api.EnqueueRequest | _b.dict[_b.str, _t.Any]] | None = ...,
        report: _api.AttemptReport | _b.dict[_b.str, _t.Any] | None = ...,
        exit_code: _b.int | None = ...,
        unreadable: _b.str | None = ...,
    ) -> None: ...
class Fail(_Message):
    execution: _b.str
    token: _b.int
    error: _b.str
    outcome: _b.int
    exit_code: _b.int
    signal: _b.int
    retry_after: _duration.Duration
    final: _b.bool
    snooze: _duration.Duration
    hold: _api.Hold
    result: _b.bytes
    content_type: _b.str
    events: _containers.RepeatedCompositeFieldContainer[_api.EventDraft]
    report: _api.AttemptReport
    reason: _b.str
    unreadable: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        error: _b.str | None = ...,
        outcome: _b.int | _b.str | None = ...,
        exit_code: _b.int | None = ...,
        signal: _b.int | None = ...,
        retry_after: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        final: _b.bool | None = ...,
        snooze: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        hold: _api.Hold | _b.dict[_b.str, _t.Any] | None = ...,
        result: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        events: _t.Iterable[_api.EventDraft | _b.dict[_b.str, _t.Any]] | None = ...,
        report: _api.AttemptReport | _b.dict[_b.str, _t.Any] | None = ...,
        reason: _b.str | None = ...,
        unreadable: _b.str | None = ...,
    ) -> None: ...
class Hold(_Message):
    Scope: _Enum
    SCOPE_UNSPECIFIED: _b.int
    KEY: _b.int
    QUEUE: _b.int
    POOL: _b.int
    JOB: _b.int
    scope: _b.int
    name: _b.str
    span: _duration.Duration
    def __init__(_self, *,
        scope: _b.int | _b.str | None = ...,
        name: _b.str | None = ...,
        span: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AttemptReport(_Message):
    duration: _duration.Duration
    cpu_time: _duration.Duration
    peak_memory_bytes: _b.int
    unenforced: _containers.RepeatedScalarFieldContainer[_b.str]
    log_bytes: _b.int
    log_dropped_bytes: _b.int
    no_output: _b.bool
    outputs: _t.MutableMapping[_b.str, _b.str]
    def __init__(_self, *,
        duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        cpu_time: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        peak_memory_bytes: _b.int | None = ...,
        unenforced: _t.Iterable[_b.str] | None = ...,
        log_bytes: _b.int | None = ...,
        log_dropped_bytes: _b.int | None = ...,
        no_output: _b.bool | None = ...,
        outputs: _t.Mapping[_b.str, _b.str] | None = ...,
    ) -> None: ...
class LogChunk(_Message):
    Compression: _Enum
    COMPRESSION_UNSPECIFIED: _b.int
    NONE: _b.int
    execution: _b.str
    attempt: _b.int
    offset: _b.int
    data: _b.bytes
    compression: _b.int
    uncompressed_bytes: _b.int
    token: _b.int
    dropped_bytes: _b.int
    last: _b.bool
    text: _b.str
    standard_error: _b.bool
    def __init__(_self, *,
        execution: _b.str | None = ...,
        attempt: _b.int | None = ...,
        offset: _b.int | None = ...,
        data: _b.bytes | None = ...,
        compression: _b.int | _b.str | None = ...,
        uncompressed_bytes: _b.int | None = ...,
        token: _b.int | None = ...,
        dropped_bytes: _b.int | None = ...,
        last: _b.bool | None = ...,
        text: _b.str | None = ...,
        standard_error: _b.bool | None = ...,
    ) -> None: ...
class LogLines(_Message):
    lines: _containers.RepeatedCompositeFieldContainer[_api.LogLine]
    def __init__(_self, *,
        lines: _t.Iterable[_api.LogLine | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class Extend(_Message):
    execution: _b.str
    token: _b.int
    by: _duration.Duration
    def __init__(_self, *,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        by: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ProgressReport(_Message):
    execution: _b.str
    token: _b.int
    percent: _b.int
    message: _b.str
    stop_error: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        percent: _b.int | None = ...,
        message: _b.str | None = ...,
        stop_error: _b.str | None = ...,
    ) -> None: ...
class WorkRequest(_Message):
    class Credit(_Message):
        count: _b.int
        def __init__(_self, *,
            count: _b.int | None = ...,
        ) -> None: ...
    class Beat(_Message):
        held: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
        problem: _b.str
        def __init__(_self, *,
            held: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
            problem: _b.str | None = ...,
        ) -> None: ...
    class Goodbye(_Message):
        reason: _b.str
        returned: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
        def __init__(_self, *,
            reason: _b.str | None = ...,
            returned: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
        ) -> None: ...
    sequence: _b.int
    last_grant: _b.int
    complete: _api.Complete
    fail: _api.Fail
    credit: _api.WorkRequest.Credit
    beat: _api.WorkRequest.Beat
    log: _api.LogChunk
    progress: _api.ProgressReport
    extend: _api.Extend
    hello: _api.Hello
    goodbye: _api.WorkRequest.Goodbye
    capabilities: _api.Capabilities
    def __init__(_self, *,
        sequence: _b.int | None = ...,
        last_grant: _b.int | None = ...,
        complete: _api.Complete | _b.dict[_b.str, _t.Any] | None = ...,
        fail: _api.Fail | _b.dict[_b.str, _t.Any] | None = ...,
        credit: _api.WorkRequest.Credit | _b.dict[_b.str, _t.Any] | None = ...,
        beat: _api.WorkRequest.Beat | _b.dict[_b.str, _t.Any] | None = ...,
        log: _api.LogChunk | _b.dict[_b.str, _t.Any] | None = ...,
        progress: _api.ProgressReport | _b.dict[_b.str, _t.Any] | None = ...,
        extend: _api.Extend | _b.dict[_b.str, _t.Any] | None = ...,
        hello: _api.Hello | _b.dict[_b.str, _t.Any] | None = ...,
        goodbye: _api.WorkRequest.Goodbye | _b.dict[_b.str, _t.Any] | None = ...,
        capabilities: _api.Capabilities | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class WorkResponse(_Message):
    class Cancel(_Message):
        execution: _b.str
        token: _b.int
        reason: _b.str
        grace: _duration.Duration
        void: _b.bool
        def __init__(_self, *,
            execution: _b.str | None = ...,
            token: _b.int | None = ...,
            reason: _b.str | None = ...,
            grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            void: _b.bool | None = ...,
        ) -> None: ...
    class Result(_Message):
        sequence: _b.int
        error: _api.ItemError
        created: _containers.RepeatedScalarFieldContainer[_b.str]
        index: _b.int
        def __init__(_self, *,
            sequence: _b.int | None = ...,
            error: _api.ItemError | _b.dict[_b.str, _t.Any] | None = ...,
            created: _t.Iterable[_b.str] | None = ...,
            index: _b.int | None = ...,
        ) -> None: ...
    class Results(_Message):
        results: _containers.RepeatedCompositeFieldContainer[_api.WorkResponse.Result]
        def __init__(_self, *,
            results: _t.Iterable[_api.WorkResponse.Result | _b.dict[_b.str, _t.Any]] | None = ...,
        ) -> None: ...
    class Beat(_Message):
        confirmed_sequence: _b.int
        capabilities: _api.Capabilities
        machine_version: _b.int
        stops: _containers.RepeatedCompositeFieldContainer[_api.StopOrder]
        def __init__(_self, *,
            confirmed_sequence: _b.int | None = ...,
            capabilities: _api.Capabilities | _b.dict[_b.str, _t.Any] | None = ...,
            machine_version: _b.int | None = ...,
            stops: _t.Iterable[_api.StopOrder | _b.dict[_b.str, _t.Any]] | None = ...,
        ) -> None: ...
    class Drain(_Message):
        deadline_time: _timestamp.Timestamp
        note: _b.str
        def __init__(_self, *,
            deadline_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            note: _b.str | None = ...,
        ) -> None: ...
    lease: _api.Lease
    results: _api.WorkResponse.Results
    beat: _api.WorkResponse.Beat
    cancel: _api.WorkResponse.Cancel
    welcome: _api.Welcome
    drain: _api.WorkResponse.Drain
    def __init__(_self, *,
        lease: _api.Lease | _b.dict[_b.str, _t.Any] | None = ...,
        results: _api.WorkResponse.Results | _b.dict[_b.str, _t.Any] | None = ...,
        beat: _api.WorkResponse.Beat | _b.dict[_b.str, _t.Any] | None = ...,
        cancel: _api.WorkResponse.Cancel | _b.dict[_b.str, _t.Any] | None = ...,
        welcome: _api.Welcome | _b.dict[_b.str, _t.Any] | None = ...,
        drain: _api.WorkResponse.Drain | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class OpenSessionRequest(_Message):
    hello: _api.Hello
    def __init__(_self, *,
        hello: _api.Hello | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class OpenSessionResponse(_Message):
    welcome: _api.Welcome
    def __init__(_self, *,
        welcome: _api.Welcome | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class KeepAliveRequest(_Message):
    session: _b.str
    last_grant: _b.int
    held: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        held: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class KeepAliveResponse(_Message):
    ttl: _duration.Duration
    cancels: _containers.RepeatedCompositeFieldContainer[_api.WorkResponse.Cancel]
    drain: _api.WorkResponse.Drain
    def __init__(_self, *,
        ttl: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        cancels: _t.Iterable[_api.WorkResponse.Cancel | _b.dict[_b.str, _t.Any]] | None = ...,
        drain: _api.WorkResponse.Drain | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class LeaseExecutionsRequest(_Message):
    session: _b.str
    count: _b.int
    last_grant: _b.int
    held: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
    wait: _duration.Duration
    def __init__(_self, *,
        session: _b.str | None = ...,
        count: _b.int | None = ...,
        last_grant: _b.int | None = ...,
        held: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
        wait: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class LeaseExecutionsResponse(_Message):
    leases: _containers.RepeatedCompositeFieldContainer[_api.Lease]
    cancels: _containers.RepeatedCompositeFieldContainer[_api.WorkResponse.Cancel]
    drain: _api.WorkResponse.Drain
    def __init__(_self, *,
        leases: _t.Iterable[_api.Lease | _b.dict[_b.str, _t.Any]] | None = ...,
        cancels: _t.Iterable[_api.WorkResponse.Cancel | _b.dict[_b.str, _t.Any]] | None = ...,
        drain: _api.WorkResponse.Drain | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ExtendLeaseRequest(_Message):
    session: _b.str
    last_grant: _b.int
    extend: _api.Extend
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        extend: _api.Extend | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ExtendLeaseResponse(_Message):
    deadline_time: _timestamp.Timestamp
    def __init__(_self, *,
        deadline_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CompleteExecutionRequest(_Message):
    session: _b.str
    last_grant: _b.int
    complete: _api.Complete
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        complete: _api.Complete | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CompleteExecutionResponse(_Message):
    state: _b.int
    created: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        state: _b.int | _b.str | None = ...,
        created: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class FailExecutionRequest(_Message):
    session: _b.str
    last_grant: _b.int
    fail: _api.Fail
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        fail: _api.Fail | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class FailExecutionResponse(_Message):
    state: _b.int
    next_attempt_time: _timestamp.Timestamp
    def __init__(_self, *,
        state: _b.int | _b.str | None = ...,
        next_attempt_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AppendLogsRequest(_Message):
    session: _b.str
    last_grant: _b.int
    chunk: _api.LogChunk
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        chunk: _api.LogChunk | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AppendLogsResponse(_Message):
    next_offset: _b.int
    full: _b.bool
    def __init__(_self, *,
        next_offset: _b.int | None = ...,
        full: _b.bool | None = ...,
    ) -> None: ...
class ReportProgressRequest(_Message):
    session: _b.str
    last_grant: _b.int
    progress: _api.ProgressReport
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        progress: _api.ProgressReport | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ReportProgressResponse(_Message):
    cancelling: _b.bool
    def __init__(_self, *,
        cancelling: _b.bool | None = ...,
    ) -> None: ...
class CloseSessionRequest(_Message):
    session: _b.str
    last_grant: _b.int
    returned: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
    reason: _b.str
    crash: _api.CrashReport
    def __init__(_self, *,
        session: _b.str | None = ...,
        last_grant: _b.int | None = ...,
        returned: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
        reason: _b.str | None = ...,
        crash: _api.CrashReport | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CrashReport(_Message):
    Evidence: _Enum
    EVIDENCE_UNSPECIFIED: _b.int
    PROCESSES_GONE: _b.int
    REBOOTED: _b.int
    evidence: _b.int
    name: _b.str
    host: _b.str
    process: _b.int
    unstopped_tokens: _containers.RepeatedScalarFieldContainer[_b.int]
    def __init__(_self, *,
        evidence: _b.int | _b.str | None = ...,
        name: _b.str | None = ...,
        host: _b.str | None = ...,
        process: _b.int | None = ...,
        unstopped_tokens: _t.Iterable[_b.int] | None = ...,
    ) -> None: ...
class Worker(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    ACTIVE: _b.int
    DRAINING: _b.int
    DRAINED: _b.int
    name: _b.str
    id: _b.str
    version: _b.int
    state: _b.int
    software_version: _b.str
    queues: _containers.RepeatedScalarFieldContainer[_b.str]
    handlers: _containers.RepeatedCompositeFieldContainer[_api.HandlerName]
    capacity: _b.int
    busy: _b.int
    leases: _containers.RepeatedCompositeFieldContainer[_api.HeldLease]
    seen_time: _timestamp.Timestamp
    isolation: _containers.RepeatedScalarFieldContainer[_b.str]
    drain: _api.WorkResponse.Drain
    create_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    host: _b.str
    process: _b.int
    ttl: _duration.Duration
    capabilities: _api.Capabilities
    problem: _b.str
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        state: _b.int | _b.str | None = ...,
        software_version: _b.str | None = ...,
        queues: _t.Iterable[_b.str] | None = ...,
        handlers: _t.Iterable[_api.HandlerName | _b.dict[_b.str, _t.Any]] | None = ...,
        capacity: _b.int | None = ...,
        busy: _b.int | None = ...,
        leases: _t.Iterable[_api.HeldLease | _b.dict[_b.str, _t.Any]] | None = ...,
        seen_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        isolation: _t.Iterable[_b.str] | None = ...,
        drain: _api.WorkResponse.Drain | _b.dict[_b.str, _t.Any] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        host: _b.str | None = ...,
        process: _b.int | None = ...,
        ttl: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        capabilities: _api.Capabilities | _b.dict[_b.str, _t.Any] | None = ...,
        problem: _b.str | None = ...,
    ) -> None: ...
class ListWorkersRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListWorkersResponse(_Message):
    workers: _containers.RepeatedCompositeFieldContainer[_api.Worker]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        workers: _t.Iterable[_api.Worker | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class GetWorkerRequest(_Message):
    worker: _b.str
    def __init__(_self, *,
        worker: _b.str | None = ...,
    ) -> None: ...
class DrainWorkerRequest(_Message):
    worker: _b.str
    deadline: _duration.Duration
    note: _b.str
    undo: _b.bool
    def __init__(_self, *,
        worker: _b.str | None = ...,
        deadline: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        note: _b.str | None = ...,
        undo: _b.bool | None = ...,
    ) -> None: ...
class InheritedValues(_Message):
    schema: _b.bytes
    values: _b.bytes
    def __init__(_self, *,
        schema: _b.bytes | None = ...,
        values: _b.bytes | None = ...,
    ) -> None: ...
class ReportRunRequest(_Message):
    job: _b.str
    run_id: _b.str
    host: _b.str
    start_time: _timestamp.Timestamp
    duration: _duration.Duration
    exit_code: _b.int
    signal: _b.int
    lost: _b.bool
    error: _b.str
    log: _b.bytes
    log_text: _b.str
    no_output: _b.bool
    validate_only: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        run_id: _b.str | None = ...,
        host: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        exit_code: _b.int | None = ...,
        signal: _b.int | None = ...,
        lost: _b.bool | None = ...,
        error: _b.str | None = ...,
        log: _b.bytes | None = ...,
        log_text: _b.str | None = ...,
        no_output: _b.bool | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ReportRunResponse(_Message):
    execution: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
    ) -> None: ...

# carillon/v1/queues.proto
class Queue(_Message):
    class FairnessWeight(_Message):
        key: _b.str
        weight: _b.int
        def __init__(_self, *,
            key: _b.str | None = ...,
            weight: _b.int | None = ...,
        ) -> None: ...
    class Depth(_Message):
        reason: _b.str
        count: _b.int
        oldest_time: _timestamp.Timestamp
        def __init__(_self, *,
            reason: _b.str | None = ...,
            count: _b.int | None = ...,
            oldest_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    name: _b.str
    version: _b.int
    description: _b.str
    concurrency: _b.int
    rate: _api.RateLimit
    pause: _api.Pause
    weights: _containers.RepeatedCompositeFieldContainer[_api.Queue.FairnessWeight]
    windows: _containers.RepeatedCompositeFieldContainer[_api.ExclusionWindow]
    depth_limit: _b.int
    depth_limit_per_key: _b.int
    concurrency_per_key: _b.int
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    pending: _b.int
    running: _b.int
    delayed: _b.int
    blocked: _b.int
    depths: _containers.RepeatedCompositeFieldContainer[_api.Queue.Depth]
    oldest_pending_time: _timestamp.Timestamp
    workers: _b.int
    next_window: _api.TimeRange
    def __init__(_self, *,
        name: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        concurrency: _b.int | None = ...,
        rate: _api.RateLimit | _b.dict[_b.str, _t.Any] | None = ...,
        pause: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        weights: _t.Iterable[_api.Queue.FairnessWeight | _b.dict[_b.str, _t.Any]] | None = ...,
        windows: _t.Iterable[_api.ExclusionWindow | _b.dict[_b.str, _t.Any]] | None = ...,
        depth_limit: _b.int | None = ...,
        depth_limit_per_key: _b.int | None = ...,
        concurrency_per_key: _b.int | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        pending: _b.int | None = ...,
        running: _b.int | None = ...,
        delayed: _b.int | None = ...,
        blocked: _b.int | None = ...,
        depths: _t.Iterable[_api.Queue.Depth | _b.dict[_b.str, _t.Any]] | None = ...,
        oldest_pending_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        workers: _b.int | None = ...,
        next_window: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class GetQueueRequest(_Message):
    queue: _b.str
    def __init__(_self, *,
        queue: _b.str | None = ...,
    ) -> None: ...
class ListQueuesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListQueuesResponse(_Message):
    queues: _containers.RepeatedCompositeFieldContainer[_api.Queue]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        queues: _t.Iterable[_api.Queue | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class UpdateQueueRequest(_Message):
    queue: _api.Queue
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        queue: _api.Queue | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class PauseQueueRequest(_Message):
    queue: _b.str
    note: _b.str
    until_time: _timestamp.Timestamp
    permanent: _b.bool
    def __init__(_self, *,
        queue: _b.str | None = ...,
        note: _b.str | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        permanent: _b.bool | None = ...,
    ) -> None: ...
class ResumeQueueRequest(_Message):
    queue: _b.str
    def __init__(_self, *,
        queue: _b.str | None = ...,
    ) -> None: ...
class PurgeQueueRequest(_Message):
    queue: _b.str
    filter: _b.str
    validate_only: _b.bool
    def __init__(_self, *,
        queue: _b.str | None = ...,
        filter: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ReprioritizeQueueRequest(_Message):
    queue: _b.str
    filter: _b.str
    priority: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        queue: _b.str | None = ...,
        filter: _b.str | None = ...,
        priority: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class Pool(_Message):
    name: _b.str
    id: _b.str
    version: _b.int
    description: _b.str
    units: _b.int
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    units_in_use: _b.int
    units_reserved: _b.int
    holders: _containers.RepeatedScalarFieldContainer[_b.str]
    waiting: _b.int
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        units: _b.int | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        units_in_use: _b.int | None = ...,
        units_reserved: _b.int | None = ...,
        holders: _t.Iterable[_b.str] | None = ...,
        waiting: _b.int | None = ...,
    ) -> None: ...
class CreatePoolRequest(_Message):
    pool: _api.Pool
    validate_only: _b.bool
    def __init__(_self, *,
        pool: _api.Pool | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetPoolRequest(_Message):
    pool: _b.str
    def __init__(_self, *,
        pool: _b.str | None = ...,
    ) -> None: ...
class ListPoolsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListPoolsResponse(_Message):
    pools: _containers.RepeatedCompositeFieldContainer[_api.Pool]
    next_page_token: _b.str
    def __init__(_self, *,
        pools: _t.Iterable[_api.Pool | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdatePoolRequest(_Message):
    pool: _api.Pool
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        pool: _api.Pool | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeletePoolRequest(_Message):
    pool: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        pool: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class HoldRecord(_Message):
    id: _b.str
    scope: _b.int
    name: _b.str
    execution: _b.str
    job: _b.str
    queue: _b.str
    start_time: _timestamp.Timestamp
    until_time: _timestamp.Timestamp
    def __init__(_self, *,
        id: _b.str | None = ...,
        scope: _b.int | _b.str | None = ...,
        name: _b.str | None = ...,
        execution: _b.str | None = ...,
        job: _b.str | None = ...,
        queue: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ListHoldsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
    ) -> None: ...
class ListHoldsResponse(_Message):
    holds: _containers.RepeatedCompositeFieldContainer[_api.HoldRecord]
    next_page_token: _b.str
    def __init__(_self, *,
        holds: _t.Iterable[_api.HoldRecord | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class ReleaseHoldRequest(_Message):
    hold: _b.str
    def __init__(_self, *,
        hold: _b.str | None = ...,
    ) -> None: ...
class FreezeRequest(_Message):
    Scope: _Enum
    SCOPE_UNSPECIFIED: _b.int
    SCHEDULES: _b.int
    QUEUES: _b.int
    MODULES: _b.int
    EVERYTHING: _b.int
    scope: _b.int
    filter: _b.str
    note: _b.str
    until_time: _timestamp.Timestamp
    validate_only: _b.bool
    permanent: _b.bool
    def __init__(_self, *,
        scope: _b.int | _b.str | None = ...,
        filter: _b.str | None = ...,
        note: _b.str | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
        permanent: _b.bool | None = ...,
    ) -> None: ...
class FreezeRecord(_Message):
    id: _b.str
    scope: _b.int
    filter: _b.str
    pause: _api.Pause
    end_time: _timestamp.Timestamp
    ended_by: _b.str
    left_out: _b.int
    touches: _b.int
    made_up: _b.int
    def __init__(_self, *,
        id: _b.str | None = ...,
        scope: _b.int | _b.str | None = ...,
        filter: _b.str | None = ...,
        pause: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        ended_by: _b.str | None = ...,
        left_out: _b.int | None = ...,
        touches: _b.int | None = ...,
        made_up: _b.int | None = ...,
    ) -> None: ...
class UnfreezeRequest(_Message):
    freeze: _b.str
    make_up: _b.bool
    def __init__(_self, *,
        freeze: _b.str | None = ...,
        make_up: _b.bool | None = ...,
    ) -> None: ...
class ListFreezesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    include_ended: _b.bool
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        include_ended: _b.bool | None = ...,
    ) -> None: ...
class ListFreezesResponse(_Message):
    freezes: _containers.RepeatedCompositeFieldContainer[_api.FreezeRecord]
    next_page_token: _b.str
    def __init__(_self, *,
        freezes: _t.Iterable[_api.FreezeRecord | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...

# carillon/v1/cluster.proto
class ClusterMember(_Message):
    Role: _Enum
    ROLE_UNSPECIFIED: _b.int
    LEADER: _b.int
    FOLLOWER: _b.int
    CANDIDATE: _b.int
    LEARNER: _b.int
    LEAVING: _b.int
    ANNOUNCED: _b.int
    DiskLevel: _Enum
    DISK_LEVEL_UNSPECIFIED: _b.int
    NORMAL: _b.int
    LOW: _b.int
    CRITICAL: _b.int
    Transport: _Enum
    TRANSPORT_UNSPECIFIED: _b.int
    PLAINTEXT: _b.int
    MIXED: _b.int
    TLS: _b.int
    Impairment: _Enum
    IMPAIRMENT_UNSPECIFIED: _b.int
    LOG_SYNC: _b.int
    STATE_WRITE: _b.int
    STATE_READ: _b.int
    EVENT_LOOP: _b.int
    REPLICATION: _b.int
    name: _b.str
    id: _b.int
    role: _b.int
    voter: _b.bool
    address: _b.str
    up: _b.bool
    seen_time: _timestamp.Timestamp
    applied: _b.int
    committed: _b.int
    persisted: _b.int
    lag: _b.int
    log_bytes: _b.int
    state_bytes: _b.int
    version: _b.str
    workers: _b.int
    workers_busy: _b.int
    uptime: _duration.Duration
    incarnation: _b.int
    snapshot_percent: _b.int
    promotes: _b.bool
    replaces: _b.int
    round_trip: _duration.Duration
    term: _b.int
    draining: _b.bool
    match: _b.int
    agreed_index: _b.int
    since_time: _timestamp.Timestamp
    free_bytes: _b.int
    disk: _b.int
    slow_turns: _containers.RepeatedCompositeFieldContainer[_api.Count]
    certificate_end_time: _timestamp.Timestamp
    transport: _b.int
    console_url: _b.str
    certificates: _containers.RepeatedCompositeFieldContainer[_api.CertificateTerm]
    impairment: _b.int
    sync_duration: _duration.Duration
    remaining: _duration.Duration
    insecure: _b.bool
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.int | None = ...,
        role: _b.int | _b.str | None = ...,
        voter: _b.bool | None = ...,
        address: _b.str | None = ...,
        up: _b.bool | None = ...,
        seen_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        applied: _b.int | None = ...,
        committed: _b.int | None = ...,
        persisted: _b.int | None = ...,
        lag: _b.int | None = ...,
        log_bytes: _b.int | None = ...,
        state_bytes: _b.int | None = ...,
        version: _b.str | None = ...,
        workers: _b.int | None = ...,
        workers_busy: _b.int | None = ...,
        uptime: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        incarnation: _b.int | None = ...,
        snapshot_percent: _b.int | None = ...,
        promotes: _b.bool | None = ...,
        replaces: _b.int | None = ...,
        round_trip: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        term: _b.int | None = ...,
        draining: _b.bool | None = ...,
        match: _b.int | None = ...,
        agreed_index: _b.int | None = ...,
        since_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        free_bytes: _b.int | None = ...,
        disk: _b.int | _b.str | None = ...,
        slow_turns: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        certificate_end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        transport: _b.int | _b.str | None = ...,
        console_url: _b.str | None = ...,
        certificates: _t.Iterable[_api.CertificateTerm | _b.dict[_b.str, _t.Any]] | None = ...,
        impairment: _b.int | _b.str | None = ...,
        sync_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        remaining: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        insecure: _b.bool | None = ...,
    ) -> None: ...
class CertificateTerm(_Message):
    Use: _Enum
    USE_UNSPECIFIED: _b.int
    NODE: _b.int
    INTERMEDIATE: _b.int
    AUTHORITY: _b.int
    CONSOLE: _b.int
    CONSOLE_INTERMEDIATE: _b.int
    use: _b.int
    subject: _b.str
    start_time: _timestamp.Timestamp
    end_time: _timestamp.Timestamp
    def __init__(_self, *,
        use: _b.int | _b.str | None = ...,
        subject: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class GetStatusRequest(_Message):
    local: _b.bool
    alerts: _b.bool
    omit_jobs: _b.bool
    def __init__(_self, *,
        local: _b.bool | None = ...,
        alerts: _b.bool | None = ...,
        omit_jobs: _b.bool | None = ...,
    ) -> None: ...
class Alert(_Message):
    Kind: _Enum
    KIND_UNSPECIFIED: _b.int
    UNHEALTHY_JOB: _b.int
    ABSENT_HOST: _b.int
    UNREACHABLE_RECIPIENT: _b.int
    LAGGING_CONSUMER: _b.int
    EXPIRING_TOKEN: _b.int
    NO_PROGRESS: _b.int
    IMPAIRED_NODE: _b.int
    LOCKED_OUT_AUTHOR: _b.int
    FAILING_LOG_BUCKET: _b.int
    DEAD_LETTERS: _b.int
    kind: _b.int
    subject: _b.str
    message: _b.str
    next_step: _b.str
    time: _timestamp.Timestamp
    health: _api.JobHealth
    def __init__(_self, *,
        kind: _b.int | _b.str | None = ...,
        subject: _b.str | None = ...,
        message: _b.str | None = ...,
        next_step: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        health: _api.JobHealth | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ClusterStatus(_Message):
    cluster: _b.str
    leader: _b.str
    term: _b.int
    leader_since_time: _timestamp.Timestamp
    members: _containers.RepeatedCompositeFieldContainer[_api.ClusterMember]
    voters: _b.int
    voters_up: _b.int
    tolerates: _b.int
    queues: _containers.RepeatedCompositeFieldContainer[_api.Queue]
    dead_letters: _b.int
    late_p99: _duration.Duration
    freezes: _containers.RepeatedCompositeFieldContainer[_api.FreezeRecord]
    held: _b.bool
    node: _b.str
    machine_version: _b.int
    zones: _b.str
    time: _timestamp.Timestamp
    committed: _b.int
    executions: _containers.RepeatedCompositeFieldContainer[_api.Count]
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    change_in_progress: _b.bool
    schedules: _b.int
    jobs: _b.int
    workers: _b.int
    events: _b.int
    idempotency_keys: _b.int
    max_idempotency_keys: _b.int
    alerts: _containers.RepeatedCompositeFieldContainer[_api.Alert]
    alert_counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    warning_details: _containers.RepeatedCompositeFieldContainer[_api.Warning]
    stall_duration: _duration.Duration
    last_backup_time: _timestamp.Timestamp
    insecure: _b.bool
    def __init__(_self, *,
        cluster: _b.str | None = ...,
        leader: _b.str | None = ...,
        term: _b.int | None = ...,
        leader_since_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        members: _t.Iterable[_api.ClusterMember | _b.dict[_b.str, _t.Any]] | None = ...,
        voters: _b.int | None = ...,
        voters_up: _b.int | None = ...,
        tolerates: _b.int | None = ...,
        queues: _t.Iterable[_api.Queue | _b.dict[_b.str, _t.Any]] | None = ...,
        dead_letters: _b.int | None = ...,
        late_p99: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        freezes: _t.Iterable[_api.FreezeRecord | _b.dict[_b.str, _t.Any]] | None = ...,
        held: _b.bool | None = ...,
        node: _b.str | None = ...,
        machine_version: _b.int | None = ...,
        zones: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        committed: _b.int | None = ...,
        executions: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        change_in_progress: _b.bool | None = ...,
        schedules: _b.int | None = ...,
        jobs: _b.int | None = ...,
        workers: _b.int | None = ...,
        events: _b.int | None = ...,
        idempotency_keys: _b.int | None = ...,
        max_idempotency_keys: _b.int | None = ...,
        alerts: _t.Iterable[_api.Alert | _b.dict[_b.str, _t.Any]] | None = ...,
        alert_counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        warning_details: _t.Iterable[_api.Warning | _b.dict[_b.str, _t.Any]] | None = ...,
        stall_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        last_backup_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        insecure: _b.bool | None = ...,
    ) -> None: ...
class ListMembersRequest(_Message):
    def __init__(_self
    ) -> None: ...
class ListMembersResponse(_Message):
    members: _containers.RepeatedCompositeFieldContainer[_api.ClusterMember]
    configuration_index: _b.int
    joint: _b.bool
    def __init__(_self, *,
        members: _t.Iterable[_api.ClusterMember | _b.dict[_b.str, _t.Any]] | None = ...,
        configuration_index: _b.int | None = ...,
        joint: _b.bool | None = ...,
    ) -> None: ...
class GetEndpointsRequest(_Message):
    known_tag: _b.str
    include_urls: _b.bool
    def __init__(_self, *,
        known_tag: _b.str | None = ...,
        include_urls: _b.bool | None = ...,
    ) -> None: ...
class Endpoints(_Message):
    cluster: _b.str
    addresses: _containers.RepeatedScalarFieldContainer[_b.str]
    configuration_index: _b.int
    healthy: _b.bool
    tag: _b.str
    url: _b.str
    urls: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        cluster: _b.str | None = ...,
        addresses: _t.Iterable[_b.str] | None = ...,
        configuration_index: _b.int | None = ...,
        healthy: _b.bool | None = ...,
        tag: _b.str | None = ...,
        url: _b.str | None = ...,
        urls: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class AddMemberRequest(_Message):
    address: _b.str
    name: _b.str
    validate_only: _b.bool
    learner: _b.bool
    expected_configuration_index: _b.int
    def __init__(_self, *,
        address: _b.str | None = ...,
        name: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
        learner: _b.bool | None = ...,
        expected_configuration_index: _b.int | None = ...,
    ) -> None: ...
class PromoteMemberRequest(_Message):
    member: _b.str
    validate_only: _b.bool
    expected_configuration_index: _b.int
    def __init__(_self, *,
        member: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
        expected_configuration_index: _b.int | None = ...,
    ) -> None: ...
class MoveMemberRequest(_Message):
    member: _b.str
    address: _b.str
    validate_only: _b.bool
    def __init__(_self, *,
        member: _b.str | None = ...,
        address: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class RemoveMemberRequest(_Message):
    member: _b.str
    validate_only: _b.bool
    expected_configuration_index: _b.int
    def __init__(_self, *,
        member: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
        expected_configuration_index: _b.int | None = ...,
    ) -> None: ...
class ReplaceMemberRequest(_Message):
    member: _b.str
    address: _b.str
    name: _b.str
    validate_only: _b.bool
    expected_configuration_index: _b.int
    def __init__(_self, *,
        member: _b.str | None = ...,
        address: _b.str | None = ...,
        name: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
        expected_configuration_index: _b.int | None = ...,
    ) -> None: ...
class ReplaceMemberResponse(_Message):
    Step: _Enum
    STEP_UNSPECIFIED: _b.int
    EXPECTED: _b.int
    CATCHING_UP: _b.int
    DONE: _b.int
    step: _b.int
    member: _api.ClusterMember
    configuration_index: _b.int
    def __init__(_self, *,
        step: _b.int | _b.str | None = ...,
        member: _api.ClusterMember | _b.dict[_b.str, _t.Any] | None = ...,
        configuration_index: _b.int | None = ...,
    ) -> None: ...
class TransferLeadershipRequest(_Message):
    member: _b.str
    def __init__(_self, *,
        member: _b.str | None = ...,
    ) -> None: ...
class TransferLeadershipResponse(_Message):
    leader: _b.str
    term: _b.int
    took: _duration.Duration
    def __init__(_self, *,
        leader: _b.str | None = ...,
        term: _b.int | None = ...,
        took: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CheckConsistencyRequest(_Message):
    full: _b.bool
    def __init__(_self, *,
        full: _b.bool | None = ...,
    ) -> None: ...
class CheckConsistencyResponse(_Message):
    class NodeDigest(_Message):
        node: _b.str
        digest: _b.bytes
        equal: _b.bool
        note: _b.str
        contents: _b.bytes
        def __init__(_self, *,
            node: _b.str | None = ...,
            digest: _b.bytes | None = ...,
            equal: _b.bool | None = ...,
            note: _b.str | None = ...,
            contents: _b.bytes | None = ...,
        ) -> None: ...
    index: _b.int
    consistent: _b.bool
    digests: _containers.RepeatedCompositeFieldContainer[_api.CheckConsistencyResponse.NodeDigest]
    def __init__(_self, *,
        index: _b.int | None = ...,
        consistent: _b.bool | None = ...,
        digests: _t.Iterable[_api.CheckConsistencyResponse.NodeDigest | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class ConfirmTimeRequest(_Message):
    validate_only: _b.bool
    def __init__(_self, *,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ConfirmTimeResponse(_Message):
    previous_time: _timestamp.Timestamp
    time: _timestamp.Timestamp
    def __init__(_self, *,
        previous_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ReleaseRequest(_Message):
    MakeUp: _Enum
    MAKE_UP_UNSPECIFIED: _b.int
    NOTHING: _b.int
    LATEST: _b.int
    EACH: _b.int
    validate_only: _b.bool
    make_up: _b.int
    rerun_running: _b.bool
    loss_time: _timestamp.Timestamp
    repeat_runs: _b.bool
    def __init__(_self, *,
        validate_only: _b.bool | None = ...,
        make_up: _b.int | _b.str | None = ...,
        rerun_running: _b.bool | None = ...,
        loss_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        repeat_runs: _b.bool | None = ...,
    ) -> None: ...
class ReleaseResponse(_Message):
    class PossibleRuns(_Message):
        job: _b.str
        schedule: _b.str
        count: _b.int
        first_time: _timestamp.Timestamp
        last_time: _timestamp.Timestamp
        def __init__(_self, *,
            job: _b.str | None = ...,
            schedule: _b.str | None = ...,
            count: _b.int | None = ...,
            first_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            last_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    held: _b.bool
    snapshot_time: _timestamp.Timestamp
    running: _containers.RepeatedScalarFieldContainer[_b.str]
    due_times: _b.int
    range: _api.TimeRange
    possible_runs: _containers.RepeatedCompositeFieldContainer[_api.ReleaseResponse.PossibleRuns]
    possible_run_count: _b.int
    def __init__(_self, *,
        held: _b.bool | None = ...,
        snapshot_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        running: _t.Iterable[_b.str] | None = ...,
        due_times: _b.int | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        possible_runs: _t.Iterable[_api.ReleaseResponse.PossibleRuns | _b.dict[_b.str, _t.Any]] | None = ...,
        possible_run_count: _b.int | None = ...,
    ) -> None: ...
class UpdateZonesRequest(_Message):
    bundle: _b.bytes
    force: _b.bool
    validate_only: _b.bool
    def __init__(_self, *,
        bundle: _b.bytes | None = ...,
        force: _b.bool | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class UpdateZonesResponse(_Message):
    class Move(_Message):
        schedule: _b.str
        before_time: _timestamp.Timestamp
        after_time: _timestamp.Timestamp
        def __init__(_self, *,
            schedule: _b.str | None = ...,
            before_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            after_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    zones: _api.ZoneData
    moves: _containers.RepeatedCompositeFieldContainer[_api.UpdateZonesResponse.Move]
    def __init__(_self, *,
        zones: _api.ZoneData | _b.dict[_b.str, _t.Any] | None = ...,
        moves: _t.Iterable[_api.UpdateZonesResponse.Move | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class GetZonesRequest(_Message):
    def __init__(_self
    ) -> None: ...
class ZoneData(_Message):
    hash: _b.str
    release: _b.str
    zones: _b.int
    names: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        hash: _b.str | None = ...,
        release: _b.str | None = ...,
        zones: _b.int | None = ...,
        names: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...

# carillon/v1/events.proto
class Event(_Message):
    id: _b.str
    offset: _b.int
    name: _b.str
    payload: _b.bytes
    content_type: _b.str
    source: _b.str
    key: _b.str
    time: _timestamp.Timestamp
    causation: _b.str
    correlation: _b.str
    system: _b.bool
    replayed: _b.bool
    creator: _b.str
    headers: _t.MutableMapping[_b.str, _b.str]
    executions: _containers.RepeatedScalarFieldContainer[_b.str]
    trace: _api.TraceContext
    redacted: _containers.RepeatedScalarFieldContainer[_b.str]
    not_before_time: _timestamp.Timestamp
    def __init__(_self, *,
        id: _b.str | None = ...,
        offset: _b.int | None = ...,
        name: _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        source: _b.str | None = ...,
        key: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        causation: _b.str | None = ...,
        correlation: _b.str | None = ...,
        system: _b.bool | None = ...,
        replayed: _b.bool | None = ...,
        creator: _b.str | None = ...,
        headers: _t.Mapping[_b.str, _b.str] | None = ...,
        executions: _t.Iterable[_b.str] | None = ...,
        trace: _api.TraceContext | _b.dict[_b.str, _t.Any] | None = ...,
        redacted: _t.Iterable[_b.str] | None = ...,
        not_before_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class PublishEventsRequest(_Message):
    events: _containers.RepeatedCompositeFieldContainer[_api.EventDraft]
    validate_only: _b.bool
    def __init__(_self, *,
        events: _t.Iterable[_api.EventDraft | _b.dict[_b.str, _t.Any]] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class PublishEventsResponse(_Message):
    class Item(_Message):
        id: _b.str
        offset: _b.int
        executions: _containers.RepeatedScalarFieldContainer[_b.str]
        duplicate: _b.bool
        def __init__(_self, *,
            id: _b.str | None = ...,
            offset: _b.int | None = ...,
            executions: _t.Iterable[_b.str] | None = ...,
            duplicate: _b.bool | None = ...,
        ) -> None: ...
    items: _containers.RepeatedCompositeFieldContainer[_api.PublishEventsResponse.Item]
    challenge: _b.str
    def __init__(_self, *,
        items: _t.Iterable[_api.PublishEventsResponse.Item | _b.dict[_b.str, _t.Any]] | None = ...,
        challenge: _b.str | None = ...,
    ) -> None: ...
class GetEventRequest(_Message):
    event: _b.str
    def __init__(_self, *,
        event: _b.str | None = ...,
    ) -> None: ...
class CancelEventRequest(_Message):
    event: _b.str
    def __init__(_self, *,
        event: _b.str | None = ...,
    ) -> None: ...
class EventFilter(_Message):
    names: _containers.RepeatedScalarFieldContainer[_b.str]
    source: _b.str
    key: _b.str
    predicate: _b.str
    include_system: _b.bool
    def __init__(_self, *,
        names: _t.Iterable[_b.str] | None = ...,
        source: _b.str | None = ...,
        key: _b.str | None = ...,
        predicate: _b.str | None = ...,
        include_system: _b.bool | None = ...,
    ) -> None: ...
class ListEventsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    name: _b.str
    omit_payloads: _b.bool
    source: _b.str
    delayed: _b.bool
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        name: _b.str | None = ...,
        omit_payloads: _b.bool | None = ...,
        source: _b.str | None = ...,
        delayed: _b.bool | None = ...,
    ) -> None: ...
class ListEventsResponse(_Message):
    events: _containers.RepeatedCompositeFieldContainer[_api.Event]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    first_offset: _b.int
    last_offset: _b.int
    delayed_count: _b.int
    def __init__(_self, *,
        events: _t.Iterable[_api.Event | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
        first_offset: _b.int | None = ...,
        last_offset: _b.int | None = ...,
        delayed_count: _b.int | None = ...,
    ) -> None: ...
class SubscribeRequest(_Message):
    offset: _b.int
    start_time: _timestamp.Timestamp
    filter: _api.EventFilter
    history_only: _b.bool
    progress_marks: _b.bool
    def __init__(_self, *,
        offset: _b.int | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        filter: _api.EventFilter | _b.dict[_b.str, _t.Any] | None = ...,
        history_only: _b.bool | None = ...,
        progress_marks: _b.bool | None = ...,
    ) -> None: ...
class SubscribeResponse(_Message):
    class Gap(_Message):
        first_offset: _b.int
        last_offset: _b.int
        reason: _b.str
        count: _b.int
        def __init__(_self, *,
            first_offset: _b.int | None = ...,
            last_offset: _b.int | None = ...,
            reason: _b.str | None = ...,
            count: _b.int | None = ...,
        ) -> None: ...
    class Mark(_Message):
        offset: _b.int
        live: _b.bool
        def __init__(_self, *,
            offset: _b.int | None = ...,
            live: _b.bool | None = ...,
        ) -> None: ...
    event: _api.Event
    gap: _api.SubscribeResponse.Gap
    mark: _api.SubscribeResponse.Mark
    def __init__(_self, *,
        event: _api.Event | _b.dict[_b.str, _t.Any] | None = ...,
        gap: _api.SubscribeResponse.Gap | _b.dict[_b.str, _t.Any] | None = ...,
        mark: _api.SubscribeResponse.Mark | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class TraceEventRequest(_Message):
    id: _b.str
    depth: _b.int
    limit: _b.int
    def __init__(_self, *,
        id: _b.str | None = ...,
        depth: _b.int | None = ...,
        limit: _b.int | None = ...,
    ) -> None: ...
class TraceEventResponse(_Message):
    class Node(_Message):
        id: _b.str
        parent: _b.str
        depth: _b.int
        event: _api.TraceEventResponse.TracedEvent
        execution: _api.TraceEventResponse.TracedExecution
        stopped: _b.str
        def __init__(_self, *,
            id: _b.str | None = ...,
            parent: _b.str | None = ...,
            depth: _b.int | None = ...,
            event: _api.TraceEventResponse.TracedEvent | _b.dict[_b.str, _t.Any] | None = ...,
            execution: _api.TraceEventResponse.TracedExecution | _b.dict[_b.str, _t.Any] | None = ...,
            stopped: _b.str | None = ...,
        ) -> None: ...
    class TracedEvent(_Message):
        name: _b.str
        offset: _b.int
        key: _b.str
        time: _timestamp.Timestamp
        def __init__(_self, *,
            name: _b.str | None = ...,
            offset: _b.int | None = ...,
            key: _b.str | None = ...,
            time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    class TracedExecution(_Message):
        job: _b.str
        state: _b.str
        duration: _duration.Duration
        schedule: _b.str
        due_time: _timestamp.Timestamp
        lateness: _duration.Duration
        error: _b.str
        def __init__(_self, *,
            job: _b.str | None = ...,
            state: _b.str | None = ...,
            duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            schedule: _b.str | None = ...,
            due_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            lateness: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            error: _b.str | None = ...,
        ) -> None: ...
    nodes: _containers.RepeatedCompositeFieldContainer[_api.TraceEventResponse.Node]
    more: _b.int
    def __init__(_self, *,
        nodes: _t.Iterable[_api.TraceEventResponse.Node | _b.dict[_b.str, _t.Any]] | None = ...,
        more: _b.int | None = ...,
    ) -> None: ...
class ReplayEventsRequest(_Message):
    first_offset: _b.int
    last_offset: _b.int
    range: _api.TimeRange
    filter: _api.EventFilter
    consumer: _b.str
    job: _b.str
    rate: _api.RateLimit
    validate_only: _b.bool
    def __init__(_self, *,
        first_offset: _b.int | None = ...,
        last_offset: _b.int | None = ...,
        range: _api.TimeRange | _b.dict[_b.str, _t.Any] | None = ...,
        filter: _api.EventFilter | _b.dict[_b.str, _t.Any] | None = ...,
        consumer: _b.str | None = ...,
        job: _b.str | None = ...,
        rate: _api.RateLimit | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class EventType(_Message):
    name: _b.str
    id: _b.str
    version: _b.int
    description: _b.str
    schema: _b.bytes
    retention: _api.Retention.Rule
    hard_cap_bytes: _b.int
    consumers_win: _b.bool
    module: _b.str
    owner: _b.str
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    first_offset: _b.int
    count: _b.int
    bytes: _b.int
    system: _b.bool
    emitters: _containers.RepeatedScalarFieldContainer[_b.str]
    listeners: _containers.RepeatedScalarFieldContainer[_b.str]
    consumers: _containers.RepeatedScalarFieldContainer[_b.str]
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        schema: _b.bytes | None = ...,
        retention: _api.Retention.Rule | _b.dict[_b.str, _t.Any] | None = ...,
        hard_cap_bytes: _b.int | None = ...,
        consumers_win: _b.bool | None = ...,
        module: _b.str | None = ...,
        owner: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        first_offset: _b.int | None = ...,
        count: _b.int | None = ...,
        bytes: _b.int | None = ...,
        system: _b.bool | None = ...,
        emitters: _t.Iterable[_b.str] | None = ...,
        listeners: _t.Iterable[_b.str] | None = ...,
        consumers: _t.Iterable[_b.str] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class CreateEventTypeRequest(_Message):
    event_type: _api.EventType
    validate_only: _b.bool
    def __init__(_self, *,
        event_type: _api.EventType | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetEventTypeRequest(_Message):
    event_type: _b.str
    def __init__(_self, *,
        event_type: _b.str | None = ...,
    ) -> None: ...
class ListEventTypesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListEventTypesResponse(_Message):
    event_types: _containers.RepeatedCompositeFieldContainer[_api.EventType]
    next_page_token: _b.str
    def __init__(_self, *,
        event_types: _t.Iterable[_api.EventType | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateEventTypeRequest(_Message):
    event_type: _api.EventType
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        event_type: _api.EventType | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteEventTypeRequest(_Message):
    event_type: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        event_type: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...

# carillon/v1/consumers.proto
class Consumer(_Message):
    Mode: _Enum
    MODE_UNSPECIFIED: _b.int
    STRICT: _b.int
    KEYED: _b.int
    FREE: _b.int
    name: _b.str
    id: _b.str
    version: _b.int
    mode: _b.int
    filter: _api.EventFilter
    max_in_flight: _b.int
    max_deliveries: _b.int
    acknowledge_timeout: _duration.Duration
    backoff: _api.RetryPolicy
    description: _b.str
    pause: _api.Pause
    job: _b.str
    coalesce: _b.bool
    reenter: _b.int
    lagging_after: _duration.Duration
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    start_offset: _b.int
    start_time: _timestamp.Timestamp
    acknowledged_offset: _b.int
    delivered_offset: _b.int
    lag: _b.int
    in_flight: _b.int
    dead_letters: _b.int
    oldest_pending_time: _timestamp.Timestamp
    cut_time: _timestamp.Timestamp
    redeliveries: _b.int
    lost: _b.int
    counting: _b.bool
    acknowledged: _b.int
    coalesced: _b.int
    waiting: _b.str
    last_delivery_time: _timestamp.Timestamp
    lagging: _b.bool
    author: _b.str
    expired_dead_letters: _b.int
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        mode: _b.int | _b.str | None = ...,
        filter: _api.EventFilter | _b.dict[_b.str, _t.Any] | None = ...,
        max_in_flight: _b.int | None = ...,
        max_deliveries: _b.int | None = ...,
        acknowledge_timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        backoff: _api.RetryPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        description: _b.str | None = ...,
        pause: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        job: _b.str | None = ...,
        coalesce: _b.bool | None = ...,
        reenter: _b.int | None = ...,
        lagging_after: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        start_offset: _b.int | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        acknowledged_offset: _b.int | None = ...,
        delivered_offset: _b.int | None = ...,
        lag: _b.int | None = ...,
        in_flight: _b.int | None = ...,
        dead_letters: _b.int | None = ...,
        oldest_pending_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        cut_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        redeliveries: _b.int | None = ...,
        lost: _b.int | None = ...,
        counting: _b.bool | None = ...,
        acknowledged: _b.int | None = ...,
        coalesced: _b.int | None = ...,
        waiting: _b.str | None = ...,
        last_delivery_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        lagging: _b.bool | None = ...,
        author: _b.str | None = ...,
        expired_dead_letters: _b.int | None = ...,
    ) -> None: ...
class CreateConsumerRequest(_Message):
    consumer: _api.Consumer
    validate_only: _b.bool
    def __init__(_self, *,
        consumer: _api.Consumer | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetConsumerRequest(_Message):
    consumer: _b.str
    def __init__(_self, *,
        consumer: _b.str | None = ...,
    ) -> None: ...
class ListConsumersRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListConsumersResponse(_Message):
    consumers: _containers.RepeatedCompositeFieldContainer[_api.Consumer]
    next_page_token: _b.str
    def __init__(_self, *,
        consumers: _t.Iterable[_api.Consumer | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateConsumerRequest(_Message):
    consumer: _api.Consumer
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        consumer: _api.Consumer | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteConsumerRequest(_Message):
    consumer: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class PauseConsumerRequest(_Message):
    consumer: _b.str
    note: _b.str
    until_time: _timestamp.Timestamp
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        note: _b.str | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ResumeConsumerRequest(_Message):
    consumer: _b.str
    def __init__(_self, *,
        consumer: _b.str | None = ...,
    ) -> None: ...
class SeekConsumerRequest(_Message):
    consumer: _b.str
    offset: _b.int
    time: _timestamp.Timestamp
    expected_version: _b.int
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        offset: _b.int | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
    ) -> None: ...
class Delivery(_Message):
    event: _api.Event
    token: _b.int
    count: _b.int
    deadline_time: _timestamp.Timestamp
    acknowledge_timeout: _duration.Duration
    def __init__(_self, *,
        event: _api.Event | _b.dict[_b.str, _t.Any] | None = ...,
        token: _b.int | None = ...,
        count: _b.int | None = ...,
        deadline_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        acknowledge_timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class FetchRequest(_Message):
    consumer: _b.str
    count: _b.int
    wait: _duration.Duration
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        count: _b.int | None = ...,
        wait: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class FetchResponse(_Message):
    deliveries: _containers.RepeatedCompositeFieldContainer[_api.Delivery]
    gap: _api.SubscribeResponse.Gap
    def __init__(_self, *,
        deliveries: _t.Iterable[_api.Delivery | _b.dict[_b.str, _t.Any]] | None = ...,
        gap: _api.SubscribeResponse.Gap | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class DeliveryMark(_Message):
    offset: _b.int
    token: _b.int
    def __init__(_self, *,
        offset: _b.int | None = ...,
        token: _b.int | None = ...,
    ) -> None: ...
class ConsumeRequest(_Message):
    class Open(_Message):
        consumer: _b.str
        def __init__(_self, *,
            consumer: _b.str | None = ...,
        ) -> None: ...
    class Credit(_Message):
        count: _b.int
        def __init__(_self, *,
            count: _b.int | None = ...,
        ) -> None: ...
    class Marks(_Message):
        marks: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
        def __init__(_self, *,
            marks: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
        ) -> None: ...
    class Rejection(_Message):
        marks: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
        delay: _duration.Duration
        reason: _b.str
        final: _b.bool
        def __init__(_self, *,
            marks: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
            delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            reason: _b.str | None = ...,
            final: _b.bool | None = ...,
        ) -> None: ...
    sequence: _b.int
    open: _api.ConsumeRequest.Open
    credit: _api.ConsumeRequest.Credit
    acknowledge: _api.ConsumeRequest.Marks
    reject: _api.ConsumeRequest.Rejection
    def __init__(_self, *,
        sequence: _b.int | None = ...,
        open: _api.ConsumeRequest.Open | _b.dict[_b.str, _t.Any] | None = ...,
        credit: _api.ConsumeRequest.Credit | _b.dict[_b.str, _t.Any] | None = ...,
        acknowledge: _api.ConsumeRequest.Marks | _b.dict[_b.str, _t.Any] | None = ...,
        reject: _api.ConsumeRequest.Rejection | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ConsumeResponse(_Message):
    class Result(_Message):
        sequence: _b.int
        error: _api.ItemError
        unknown: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
        def __init__(_self, *,
            sequence: _b.int | None = ...,
            error: _api.ItemError | _b.dict[_b.str, _t.Any] | None = ...,
            unknown: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
        ) -> None: ...
    delivery: _api.Delivery
    result: _api.ConsumeResponse.Result
    gap: _api.SubscribeResponse.Gap
    mark: _api.SubscribeResponse.Mark
    def __init__(_self, *,
        delivery: _api.Delivery | _b.dict[_b.str, _t.Any] | None = ...,
        result: _api.ConsumeResponse.Result | _b.dict[_b.str, _t.Any] | None = ...,
        gap: _api.SubscribeResponse.Gap | _b.dict[_b.str, _t.Any] | None = ...,
        mark: _api.SubscribeResponse.Mark | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AcknowledgeRequest(_Message):
    consumer: _b.str
    marks: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    up_to_offset: _b.int
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        marks: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
        up_to_offset: _b.int | None = ...,
    ) -> None: ...
class AcknowledgeResponse(_Message):
    acknowledged_offset: _b.int
    unknown: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    def __init__(_self, *,
        acknowledged_offset: _b.int | None = ...,
        unknown: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class RejectRequest(_Message):
    consumer: _b.str
    marks: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    delay: _duration.Duration
    reason: _b.str
    final: _b.bool
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        marks: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
        delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        reason: _b.str | None = ...,
        final: _b.bool | None = ...,
    ) -> None: ...
class RejectResponse(_Message):
    unknown: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    def __init__(_self, *,
        unknown: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class ReleaseDeliveriesRequest(_Message):
    consumer: _b.str
    marks: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        marks: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class ReleaseDeliveriesResponse(_Message):
    unknown: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    def __init__(_self, *,
        unknown: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class ExtendDeliveriesRequest(_Message):
    consumer: _b.str
    marks: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    duration: _duration.Duration
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        marks: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
        duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ExtendDeliveriesResponse(_Message):
    unknown: _containers.RepeatedCompositeFieldContainer[_api.DeliveryMark]
    deadline_time: _timestamp.Timestamp
    def __init__(_self, *,
        unknown: _t.Iterable[_api.DeliveryMark | _b.dict[_b.str, _t.Any]] | None = ...,
        deadline_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class DeadLetter(_Message):
    event: _api.Event
    deliveries: _b.int
    reason: _b.str
    time: _timestamp.Timestamp
    def __init__(_self, *,
        event: _api.Event | _b.dict[_b.str, _t.Any] | None = ...,
        deliveries: _b.int | None = ...,
        reason: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ListDeadLettersRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    consumer: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        consumer: _b.str | None = ...,
    ) -> None: ...
class ListDeadLettersResponse(_Message):
    dead_letters: _containers.RepeatedCompositeFieldContainer[_api.DeadLetter]
    next_page_token: _b.str
    def __init__(_self, *,
        dead_letters: _t.Iterable[_api.DeadLetter | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class RequeueDeadLettersRequest(_Message):
    consumer: _b.str
    selection: _api.Selection
    validate_only: _b.bool
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        selection: _api.Selection | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DiscardDeadLettersRequest(_Message):
    consumer: _b.str
    selection: _api.Selection
    validate_only: _b.bool
    def __init__(_self, *,
        consumer: _b.str | None = ...,
        selection: _api.Selection | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...

# carillon/v1/hosts.proto
class Host(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    ONLINE: _b.int
    AWAY: _b.int
    AwayReason: _Enum
    AWAY_REASON_UNSPECIFIED: _b.int
    DISCONNECTED: _b.int
    LOST: _b.int
    SILENT: _b.int
    UNREACHABLE: _b.int
    NO_WORKER: _b.int
    class Work(_Message):
        execution: _b.str
        job: _b.str
        start_time: _timestamp.Timestamp
        usual_end_time: _timestamp.Timestamp
        obstacle: _b.str
        def __init__(_self, *,
            execution: _b.str | None = ...,
            job: _b.str | None = ...,
            start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            usual_end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            obstacle: _b.str | None = ...,
        ) -> None: ...
    name: _b.str
    state: _b.int
    away_time: _timestamp.Timestamp
    away_reason: _b.int
    workers: _containers.RepeatedScalarFieldContainer[_b.str]
    capacity: _b.int
    running: _b.int
    software_version: _b.str
    boot_time: _timestamp.Timestamp
    expire_time: _timestamp.Timestamp
    jobs: _containers.RepeatedScalarFieldContainer[_b.str]
    maintenance: _api.Pause
    drained: _b.bool
    work: _containers.RepeatedCompositeFieldContainer[_api.Host.Work]
    create_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    connection: _api.HostConnection
    connection_test: _api.ConnectionTest
    definition: _api.AddHostRequest
    aliases: _containers.RepeatedScalarFieldContainer[_b.str]
    owners: _api.HostOwners
    def __init__(_self, *,
        name: _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        away_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        away_reason: _b.int | _b.str | None = ...,
        workers: _t.Iterable[_b.str] | None = ...,
        capacity: _b.int | None = ...,
        running: _b.int | None = ...,
        software_version: _b.str | None = ...,
        boot_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        expire_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        jobs: _t.Iterable[_b.str] | None = ...,
        maintenance: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        drained: _b.bool | None = ...,
        work: _t.Iterable[_api.Host.Work | _b.dict[_b.str, _t.Any]] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        connection: _api.HostConnection | _b.dict[_b.str, _t.Any] | None = ...,
        connection_test: _api.ConnectionTest | _b.dict[_b.str, _t.Any] | None = ...,
        definition: _api.AddHostRequest | _b.dict[_b.str, _t.Any] | None = ...,
        aliases: _t.Iterable[_b.str] | None = ...,
        owners: _api.HostOwners | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class HostOwners(_Message):
    teams: _containers.RepeatedScalarFieldContainer[_b.str]
    shared: _b.bool
    def __init__(_self, *,
        teams: _t.Iterable[_b.str] | None = ...,
        shared: _b.bool | None = ...,
    ) -> None: ...
class AssignHostRequest(_Message):
    host: _b.str
    owners: _api.HostOwners
    validate_only: _b.bool
    def __init__(_self, *,
        host: _b.str | None = ...,
        owners: _api.HostOwners | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class AssignHostResponse(_Message):
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class HostConnection(_Message):
    launcher: _b.str
    options: _t.MutableMapping[_b.str, _b.str]
    secret: _b.str
    worker_selector: _b.str
    users: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        launcher: _b.str | None = ...,
        options: _t.Mapping[_b.str, _b.str] | None = ...,
        secret: _b.str | None = ...,
        worker_selector: _b.str | None = ...,
        users: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ConnectionTest(_Message):
    execution: _b.str
    end_time: _timestamp.Timestamp
    error: _b.str
    host_key: _b.str
    def __init__(_self, *,
        execution: _b.str | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        error: _b.str | None = ...,
        host_key: _b.str | None = ...,
    ) -> None: ...
class AddHostRequest(_Message):
    host: _b.str
    labels: _t.MutableMapping[_b.str, _b.str]
    connection: _api.HostConnection
    replace: _b.bool
    validate_only: _b.bool
    owners: _api.HostOwners
    def __init__(_self, *,
        host: _b.str | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        connection: _api.HostConnection | _b.dict[_b.str, _t.Any] | None = ...,
        replace: _b.bool | None = ...,
        validate_only: _b.bool | None = ...,
        owners: _api.HostOwners | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class AddHostResponse(_Message):
    test_execution: _b.str
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        test_execution: _b.str | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ListHostsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
    ) -> None: ...
class ListHostsResponse(_Message):
    hosts: _containers.RepeatedCompositeFieldContainer[_api.Host]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        hosts: _t.Iterable[_api.Host | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class GetHostRequest(_Message):
    host: _b.str
    def __init__(_self, *,
        host: _b.str | None = ...,
    ) -> None: ...
class DrainHostRequest(_Message):
    host: _b.str
    note: _b.str
    until_time: _timestamp.Timestamp
    permanent: _b.bool
    hold_steps: _b.bool
    def __init__(_self, *,
        host: _b.str | None = ...,
        note: _b.str | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        permanent: _b.bool | None = ...,
        hold_steps: _b.bool | None = ...,
    ) -> None: ...
class ResumeHostRequest(_Message):
    host: _b.str
    def __init__(_self, *,
        host: _b.str | None = ...,
    ) -> None: ...
class PreviewDrainRequest(_Message):
    host: _b.str
    duration: _duration.Duration
    def __init__(_self, *,
        host: _b.str | None = ...,
        duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class PreviewDrainResponse(_Message):
    host: _api.Host
    runs: _containers.RepeatedCompositeFieldContainer[_api.ForecastResponse.Item]
    run_count: _b.int
    quiet_time: _timestamp.Timestamp
    search_end_time: _timestamp.Timestamp
    def __init__(_self, *,
        host: _api.Host | _b.dict[_b.str, _t.Any] | None = ...,
        runs: _t.Iterable[_api.ForecastResponse.Item | _b.dict[_b.str, _t.Any]] | None = ...,
        run_count: _b.int | None = ...,
        quiet_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        search_end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class ForgetHostRequest(_Message):
    host: _b.str
    def __init__(_self, *,
        host: _b.str | None = ...,
    ) -> None: ...
class ForgetHostResponse(_Message):
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...

# carillon/v1/jobs.proto
class Job(_Message):
    name: _b.str
    id: _b.str
    version: _b.int
    module: _b.str
    handler: _b.str
    enabled: _b.bool
    description: _b.str
    queue: _b.str
    priority: _b.int
    config: _b.bytes
    retry: _api.RetryPolicy
    timeouts: _api.Timeouts
    concurrency: _api.Concurrency
    schedule: _b.str
    zone: _b.str
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    rate: _api.RateLimit
    deduplication: _api.Deduplication
    placement: _api.Placement
    target: _api.Target
    resources: _api.ResourceLimits
    payload_schema: _b.bytes
    approval: _api.Approval
    retention: _api.Retention
    secrets: _containers.RepeatedCompositeFieldContainer[_api.SecretReference]
    pools: _containers.RepeatedCompositeFieldContainer[_api.PoolClaim]
    fairness_pointer: _b.str
    fairness_weight: _b.int
    logs: _api.LogPolicy
    child_policy: _b.int
    indexed_labels: _containers.RepeatedCompositeFieldContainer[_api.IndexedLabel]
    command: _b.str
    shell: _b.str
    input: _b.str
    environment: _t.MutableMapping[_b.str, _b.str]
    directory: _b.str
    user: _b.str
    wait_for_background: _b.bool
    at_boot: _b.bool
    order_group: _b.str
    isolation: _b.int
    writable_paths: _containers.RepeatedScalarFieldContainer[_b.str]
    masking: _api.MaskingPolicy
    notify: _api.NotifyPolicy
    steps: _containers.RepeatedCompositeFieldContainer[_api.FlowStep]
    keep_background: _b.bool
    success_exit_codes: _containers.RepeatedScalarFieldContainer[_b.int]
    import_record: _b.str
    launcher: _b.str
    launcher_options: _t.MutableMapping[_b.str, _b.str]
    reuse: _b.bool
    workspace: _b.bool
    edition: _b.int
    stop_on_error: _b.bool
    may_move: _b.bool
    ssh_hosts: _b.bool
    expect_reboot: _b.bool
    await_work: _b.bool
    event: _b.str
    filter: _b.str
    coalesce: _b.bool
    reenter: _b.int
    include_parts: _b.bool
    watched: _b.bool
    next_run_time: _timestamp.Timestamp
    last_run_time: _timestamp.Timestamp
    last_state: _b.int
    last_execution: _b.str
    bundle: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    usual_duration: _duration.Duration
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    disabled: _api.Pause
    last_success: _api.EndedExecution
    last_failure: _api.EndedExecution
    runtime: _b.str
    next_run_skipped: _b.bool
    owner: _b.str
    health: _api.JobHealth
    warning_details: _containers.RepeatedCompositeFieldContainer[_api.Warning]
    used_by: _containers.RepeatedScalarFieldContainer[_b.str]
    defaults_version: _b.int
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        module: _b.str | None = ...,
        handler: _b.str | None = ...,
        enabled: _b.bool | None = ...,
        description: _b.str | None = ...,
        queue: _b.str | None = ...,
        priority: _b.int | None = ...,
        config: _b.bytes | None = ...,
        retry: _api.RetryPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        timeouts: _api.Timeouts | _b.dict[_b.str, _t.Any] | None = ...,
        concurrency: _api.Concurrency | _b.dict[_b.str, _t.Any] | None = ...,
        schedule: _b.str | None = ...,
        zone: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        rate: _api.RateLimit | _b.dict[_b.str, _t.Any] | None = ...,
        deduplication: _api.Deduplication | _b.dict[_b.str, _t.Any] | None = ...,
        placement: _api.Placement | _b.dict[_b.str, _t.Any] | None = ...,
        target: _api.Target | _b.dict[_b.str, _t.Any] | None = ...,
        resources: _api.ResourceLimits | _b.dict[_b.str, _t.Any] | None = ...,
        payload_schema: _b.bytes | None = ...,
        approval: _api.Approval | _b.dict[_b.str, _t.Any] | None = ...,
        retention: _api.Retention | _b.dict[_b.str, _t.Any] | None = ...,
        secrets: _t.Iterable[_api.SecretReference | _b.dict[_b.str, _t.Any]] | None = ...,
        pools: _t.Iterable[_api.PoolClaim | _b.dict[_b.str, _t.Any]] | None = ...,
        fairness_pointer: _b.str | None = ...,
        fairness_weight: _b.int | None = ...,
        logs: _api.LogPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        child_policy: _b.int | _b.str | None = ...,
        indexed_labels: _t.Iterable[_api.IndexedLabel | _b.dict[_b.str, _t.Any]] | None = ...,
        command: _b.str | None = ...,
        shell: _b.str | None = ...,
        input: _b.str | None = ...,
        environment: _t.Mapping[_b.str, _b.str] | None = ...,
        directory: _b.str | None = ...,
        user: _b.str | None = ...,
        wait_for_background: _b.bool | None = ...,
        at_boot: _b.bool | None = ...,
        order_group: _b.str | None = ...,
        isolation: _b.int | _b.str | None = ...,
        writable_paths: _t.Iterable[_b.str] | None = ...,
        masking: _api.MaskingPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        notify: _api.NotifyPolicy | _b.dict[_b.str, _t.Any] | None = ...,
        steps: _t.Iterable[_api.FlowStep | _b.dict[_b.str, _t.Any]] | None = ...,
        keep_background: _b.bool | None = ...,
        success_exit_codes: _t.Iterable[_b.int] | None = ...,
        import_record: _b.str | None = ...,
        launcher: _b.str | None = ...,
        launcher_options: _t.Mapping[_b.str, _b.str] | None = ...,
        reuse: _b.bool | None = ...,
        workspace: _b.bool | None = ...,
        edition: _b.int | None = ...,
        stop_on_error: _b.bool | None = ...,
        may_move: _b.bool | None = ...,
        ssh_hosts: _b.bool | None = ...,
        expect_reboot: _b.bool | None = ...,
        await_work: _b.bool | None = ...,
        event: _b.str | None = ...,
        filter: _b.str | None = ...,
        coalesce: _b.bool | None = ...,
        reenter: _b.int | None = ...,
        include_parts: _b.bool | None = ...,
        watched: _b.bool | None = ...,
        next_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        last_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        last_state: _b.int | _b.str | None = ...,
        last_execution: _b.str | None = ...,
        bundle: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        usual_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        disabled: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        last_success: _api.EndedExecution | _b.dict[_b.str, _t.Any] | None = ...,
        last_failure: _api.EndedExecution | _b.dict[_b.str, _t.Any] | None = ...,
        runtime: _b.str | None = ...,
        next_run_skipped: _b.bool | None = ...,
        owner: _b.str | None = ...,
        health: _api.JobHealth | _b.dict[_b.str, _t.Any] | None = ...,
        warning_details: _t.Iterable[_api.Warning | _b.dict[_b.str, _t.Any]] | None = ...,
        used_by: _t.Iterable[_b.str] | None = ...,
        defaults_version: _b.int | None = ...,
    ) -> None: ...
class FlowStep(_Message):
    When: _Enum
    WHEN_UNSPECIFIED: _b.int
    SUCCESS: _b.int
    FAILURE: _b.int
    ALWAYS: _b.int
    name: _b.str
    job: _b.str
    needs: _containers.RepeatedScalarFieldContainer[_b.str]
    payload: _b.bytes
    command: _b.str
    when: _b.int
    allow_failure: _b.bool
    for_each: _b.str
    on: _b.str
    timeout: _duration.Duration
    retries: _b.int
    parallel: _b.int
    undoes: _containers.RepeatedScalarFieldContainer[_b.str]
    undoes_nothing: _b.bool
    condition: _b.str
    secrets: _containers.RepeatedCompositeFieldContainer[_api.SecretReference]
    user: _b.str
    environment: _t.MutableMapping[_b.str, _b.str]
    launcher: _b.str
    launcher_options: _t.MutableMapping[_b.str, _b.str]
    retry_delay: _duration.Duration
    spread: _b.bool
    share_workspace: _b.bool
    repeat_on_change: _b.bool
    undoes_all: _b.bool
    inputs: _t.MutableMapping[_b.str, _b.str]
    expect_reboot: _b.bool
    keep_background: _b.bool
    needs_nothing: _b.bool
    stop_on_error: _b.bool
    def __init__(_self, *,
        name: _b.str | None = ...,
        job: _b.str | None = ...,
        needs: _t.Iterable[_b.str] | None = ...,
        payload: _b.bytes | None = ...,
        command: _b.str | None = ...,
        when: _b.int | _b.str | None = ...,
        allow_failure: _b.bool | None = ...,
        for_each: _b.str | None = ...,
        on: _b.str | None = ...,
        timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        retries: _b.int | None = ...,
        parallel: _b.int | None = ...,
        undoes: _t.Iterable[_b.str] | None = ...,
        undoes_nothing: _b.bool | None = ...,
        condition: _b.str | None = ...,
        secrets: _t.Iterable[_api.SecretReference | _b.dict[_b.str, _t.Any]] | None = ...,
        user: _b.str | None = ...,
        environment: _t.Mapping[_b.str, _b.str] | None = ...,
        launcher: _b.str | None = ...,
        launcher_options: _t.Mapping[_b.str, _b.str] | None = ...,
        retry_delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        spread: _b.bool | None = ...,
        share_workspace: _b.bool | None = ...,
        repeat_on_change: _b.bool | None = ...,
        undoes_all: _b.bool | None = ...,
        inputs: _t.Mapping[_b.str, _b.str] | None = ...,
        expect_reboot: _b.bool | None = ...,
        keep_background: _b.bool | None = ...,
        needs_nothing: _b.bool | None = ...,
        stop_on_error: _b.bool | None = ...,
    ) -> None: ...
class JobRevision(_Message):
    Cause: _Enum
    CAUSE_UNSPECIFIED: _b.int
    CREATED: _b.int
    UPDATED: _b.int
    DEPLOYED: _b.int
    ENABLED: _b.int
    DISABLED: _b.int
    SCHEDULE_CHANGED: _b.int
    ROLLED_BACK: _b.int
    UPGRADED: _b.int
    version: _b.int
    create_time: _timestamp.Timestamp
    author: _b.str
    cause: _b.int
    restored_version: _b.int
    changes: _containers.RepeatedCompositeFieldContainer[_api.FieldChange]
    job: _api.Job
    schedules_recorded: _b.bool
    schedules: _containers.RepeatedCompositeFieldContainer[_api.Schedule]
    rollback_changes: _containers.RepeatedCompositeFieldContainer[_api.FieldChange]
    commit: _b.str
    def __init__(_self, *,
        version: _b.int | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        author: _b.str | None = ...,
        cause: _b.int | _b.str | None = ...,
        restored_version: _b.int | None = ...,
        changes: _t.Iterable[_api.FieldChange | _b.dict[_b.str, _t.Any]] | None = ...,
        job: _api.Job | _b.dict[_b.str, _t.Any] | None = ...,
        schedules_recorded: _b.bool | None = ...,
        schedules: _t.Iterable[_api.Schedule | _b.dict[_b.str, _t.Any]] | None = ...,
        rollback_changes: _t.Iterable[_api.FieldChange | _b.dict[_b.str, _t.Any]] | None = ...,
        commit: _b.str | None = ...,
    ) -> None: ...
class ListJobVersionsRequest(_Message):
    job: _b.str
    page_size: _b.int
    page_token: _b.str
    def __init__(_self, *,
        job: _b.str | None = ...,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class ListJobVersionsResponse(_Message):
    versions: _containers.RepeatedCompositeFieldContainer[_api.JobRevision]
    next_page_token: _b.str
    def __init__(_self, *,
        versions: _t.Iterable[_api.JobRevision | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class GetJobVersionRequest(_Message):
    job: _b.str
    version: _b.int
    def __init__(_self, *,
        job: _b.str | None = ...,
        version: _b.int | None = ...,
    ) -> None: ...
class RollbackJobRequest(_Message):
    job: _b.str
    version: _b.int
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        version: _b.int | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class IndexedLabel(_Message):
    key: _b.str
    pointer: _b.str
    def __init__(_self, *,
        key: _b.str | None = ...,
        pointer: _b.str | None = ...,
    ) -> None: ...
class EndedExecution(_Message):
    execution: _b.str
    end_time: _timestamp.Timestamp
    def __init__(_self, *,
        execution: _b.str | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CreateJobRequest(_Message):
    job: _api.Job
    validate_only: _b.bool
    def __init__(_self, *,
        job: _api.Job | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetJobRequest(_Message):
    job: _b.str
    def __init__(_self, *,
        job: _b.str | None = ...,
    ) -> None: ...
class ListJobsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    module: _b.str
    enabled: _b.bool
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        module: _b.str | None = ...,
        enabled: _b.bool | None = ...,
    ) -> None: ...
class ListJobsResponse(_Message):
    jobs: _containers.RepeatedCompositeFieldContainer[_api.Job]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        jobs: _t.Iterable[_api.Job | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class SummarizeJobsRequest(_Message):
    page_size: _b.int
    skip: _b.int
    filter: _b.str
    order_by: _b.str
    module: _b.str
    words: _b.str
    only: _b.str
    compare_durations: _b.bool
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        skip: _b.int | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
        module: _b.str | None = ...,
        words: _b.str | None = ...,
        only: _b.str | None = ...,
        compare_durations: _b.bool | None = ...,
    ) -> None: ...
class SummarizeJobsResponse(_Message):
    jobs: _containers.RepeatedCompositeFieldContainer[_api.JobSummary]
    total: _b.int
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    note: _api.ListNote
    def __init__(_self, *,
        jobs: _t.Iterable[_api.JobSummary | _b.dict[_b.str, _t.Any]] | None = ...,
        total: _b.int | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class JobSummary(_Message):
    class Run(_Message):
        execution: _b.str
        state: _b.int
        end_time: _timestamp.Timestamp
        duration: _duration.Duration
        def __init__(_self, *,
            execution: _b.str | None = ...,
            state: _b.int | _b.str | None = ...,
            end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    name: _b.str
    module: _b.str
    queue: _b.str
    description: _b.str
    disabled: _b.bool
    runs: _containers.RepeatedCompositeFieldContainer[_api.JobSummary.Run]
    failing_since: _timestamp.Timestamp
    failures_in_a_row: _b.int
    last_success: _api.EndedExecution
    last_failure: _api.EndedExecution
    dead_letters: _b.int
    running: _b.int
    waiting: _b.int
    stuck: _api.Execution
    usual_duration: _duration.Duration
    last_run_time: _timestamp.Timestamp
    next_run_time: _timestamp.Timestamp
    next_run_skipped: _b.bool
    schedules: _containers.RepeatedCompositeFieldContainer[_api.Schedule]
    schedule_count: _b.int
    events: _containers.RepeatedScalarFieldContainer[_b.str]
    at_boot: _b.bool
    health: _api.JobHealth
    former_duration: _duration.Duration
    watched: _b.bool
    def __init__(_self, *,
        name: _b.str | None = ...,
        module: _b.str | None = ...,
        queue: _b.str | None = ...,
        description: _b.str | None = ...,
        disabled: _b.bool | None = ...,
        runs: _t.Iterable[_api.JobSummary.Run | _b.dict[_b.str, _t.Any]] | None = ...,
        failing_since: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        failures_in_a_row: _b.int | None = ...,
        last_success: _api.EndedExecution | _b.dict[_b.str, _t.Any] | None = ...,
        last_failure: _api.EndedExecution | _b.dict[_b.str, _t.Any] | None = ...,
        dead_letters: _b.int | None = ...,
        running: _b.int | None = ...,
        waiting: _b.int | None = ...,
        stuck: _api.Execution | _b.dict[_b.str, _t.Any] | None = ...,
        usual_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        last_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        next_run_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        next_run_skipped: _b.bool | None = ...,
        schedules: _t.Iterable[_api.Schedule | _b.dict[_b.str, _t.Any]] | None = ...,
        schedule_count: _b.int | None = ...,
        events: _t.Iterable[_b.str] | None = ...,
        at_boot: _b.bool | None = ...,
        health: _api.JobHealth | _b.dict[_b.str, _t.Any] | None = ...,
        former_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        watched: _b.bool | None = ...,
    ) -> None: ...
class ListJobDaysRequest(_Message):
    job: _b.str
    module: _b.str
    def __init__(_self, *,
        job: _b.str | None = ...,
        module: _b.str | None = ...,
    ) -> None: ...
class ListJobDaysResponse(_Message):
    class Day(_Message):
        start_time: _timestamp.Timestamp
        completed: _b.int
        failed: _b.int
        cancelled: _b.int
        min_duration: _duration.Duration
        mean_duration: _duration.Duration
        max_duration: _duration.Duration
        def __init__(_self, *,
            start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            completed: _b.int | None = ...,
            failed: _b.int | None = ...,
            cancelled: _b.int | None = ...,
            min_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            mean_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            max_duration: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    days: _containers.RepeatedCompositeFieldContainer[_api.ListJobDaysResponse.Day]
    note: _api.ListNote
    def __init__(_self, *,
        days: _t.Iterable[_api.ListJobDaysResponse.Day | _b.dict[_b.str, _t.Any]] | None = ...,
        note: _api.ListNote | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class UpdateJobRequest(_Message):
    job: _api.Job
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        job: _api.Job | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class RenameJobRequest(_Message):
    job: _b.str
    new_name: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        new_name: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteJobRequest(_Message):
    LiveExecutions: _Enum
    LIVE_EXECUTIONS_UNSPECIFIED: _b.int
    REFUSE: _b.int
    CANCEL: _b.int
    ORPHAN: _b.int
    job: _b.str
    live_executions: _b.int
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        live_executions: _b.int | _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class EnableJobRequest(_Message):
    job: _b.str
    expected_version: _b.int
    def __init__(_self, *,
        job: _b.str | None = ...,
        expected_version: _b.int | None = ...,
    ) -> None: ...
class DisableJobRequest(_Message):
    job: _b.str
    expected_version: _b.int
    note: _b.str
    permanent: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        note: _b.str | None = ...,
        permanent: _b.bool | None = ...,
    ) -> None: ...
class ExecuteJobRequest(_Message):
    job: _b.str
    payload: _b.bytes
    content_type: _b.str
    wait: _b.bool
    queue: _b.str
    priority: _b.int
    placement: _api.Placement
    target: _api.Target
    labels: _t.MutableMapping[_b.str, _b.str]
    validate_only: _b.bool
    force: _b.bool
    def __init__(_self, *,
        job: _b.str | None = ...,
        payload: _b.bytes | None = ...,
        content_type: _b.str | None = ...,
        wait: _b.bool | None = ...,
        queue: _b.str | None = ...,
        priority: _b.int | None = ...,
        placement: _api.Placement | _b.dict[_b.str, _t.Any] | None = ...,
        target: _api.Target | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        validate_only: _b.bool | None = ...,
        force: _b.bool | None = ...,
    ) -> None: ...
class ApplyJobsRequest(_Message):
    jobs: _containers.RepeatedCompositeFieldContainer[_api.Job]
    prune: _b.bool
    owner: _b.str
    validate_only: _b.bool
    outdated_schedules: _containers.RepeatedScalarFieldContainer[_b.str]
    with_schedules: _b.bool
    schedules: _containers.RepeatedCompositeFieldContainer[_api.Schedule]
    prune_only: _containers.RepeatedScalarFieldContainer[_b.str]
    commit: _b.str
    compare_only: _b.bool
    expected_versions: _containers.RepeatedScalarFieldContainer[_b.int]
    orphan: _b.bool
    def __init__(_self, *,
        jobs: _t.Iterable[_api.Job | _b.dict[_b.str, _t.Any]] | None = ...,
        prune: _b.bool | None = ...,
        owner: _b.str | None = ...,
        validate_only: _b.bool | None = ...,
        outdated_schedules: _t.Iterable[_b.str] | None = ...,
        with_schedules: _b.bool | None = ...,
        schedules: _t.Iterable[_api.Schedule | _b.dict[_b.str, _t.Any]] | None = ...,
        prune_only: _t.Iterable[_b.str] | None = ...,
        commit: _b.str | None = ...,
        compare_only: _b.bool | None = ...,
        expected_versions: _t.Iterable[_b.int] | None = ...,
        orphan: _b.bool | None = ...,
    ) -> None: ...
class ApplyJobsResponse(_Message):
    class Item(_Message):
        Change: _Enum
        CHANGE_UNSPECIFIED: _b.int
        CREATED: _b.int
        UPDATED: _b.int
        UNCHANGED: _b.int
        DELETED: _b.int
        job: _b.str
        change: _b.int
        changed_fields: _containers.RepeatedScalarFieldContainer[_b.str]
        before: _api.Job
        after: _api.Job
        def __init__(_self, *,
            job: _b.str | None = ...,
            change: _b.int | _b.str | None = ...,
            changed_fields: _t.Iterable[_b.str] | None = ...,
            before: _api.Job | _b.dict[_b.str, _t.Any] | None = ...,
            after: _api.Job | _b.dict[_b.str, _t.Any] | None = ...,
        ) -> None: ...
    items: _containers.RepeatedCompositeFieldContainer[_api.ApplyJobsResponse.Item]
    def __init__(_self, *,
        items: _t.Iterable[_api.ApplyJobsResponse.Item | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...

# carillon/v1/settings.proto
class Settings(_Message):
    version: _b.int
    update_time: _timestamp.Timestamp
    author: _b.str
    payload_bytes: _b.int
    result_bytes: _b.int
    event_bytes: _b.int
    idempotency_keys: _b.int
    idempotency_age: _duration.Duration
    queue_depth: _b.int
    log_bytes_per_attempt: _b.int
    flow_depth: _b.int
    flow_width: _b.int
    chain_depth: _b.int
    chain_budget: _b.int
    sessions: _b.int
    schedules: _b.int
    consumers: _b.int
    session_ttl: _duration.Duration
    kill_grace: _duration.Duration
    lateness: _duration.Duration
    catch_up_window: _duration.Duration
    retention: _api.Retention
    event_retention: _api.Retention.Rule
    jobs: _b.int
    audit_age: _duration.Duration
    redaction_rules: _containers.RepeatedScalarFieldContainer[_b.str]
    events_must_be_declared: _b.bool
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    no_default_masking: _b.bool
    confine_roles: _b.bool
    log_bucket: _api.LogBucket
    backups: _api.BackupSettings
    def __init__(_self, *,
        version: _b.int | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        author: _b.str | None = ...,
        payload_bytes: _b.int | None = ...,
        result_bytes: _b.int | None = ...,
        event_bytes: _b.int | None = ...,
        idempotency_keys: _b.int | None = ...,
        idempotency_age: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        queue_depth: _b.int | None = ...,
        log_bytes_per_attempt: _b.int | None = ...,
        flow_depth: _b.int | None = ...,
        flow_width: _b.int | None = ...,
        chain_depth: _b.int | None = ...,
        chain_budget: _b.int | None = ...,
        sessions: _b.int | None = ...,
        schedules: _b.int | None = ...,
        consumers: _b.int | None = ...,
        session_ttl: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        kill_grace: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        lateness: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        catch_up_window: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        retention: _api.Retention | _b.dict[_b.str, _t.Any] | None = ...,
        event_retention: _api.Retention.Rule | _b.dict[_b.str, _t.Any] | None = ...,
        jobs: _b.int | None = ...,
        audit_age: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        redaction_rules: _t.Iterable[_b.str] | None = ...,
        events_must_be_declared: _b.bool | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        no_default_masking: _b.bool | None = ...,
        confine_roles: _b.bool | None = ...,
        log_bucket: _api.LogBucket | _b.dict[_b.str, _t.Any] | None = ...,
        backups: _api.BackupSettings | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class BackupSettings(_Message):
    destination: _b.str
    region: _b.str
    secret: _b.str
    keep: _b.int
    recovery_public_key: _b.str
    def __init__(_self, *,
        destination: _b.str | None = ...,
        region: _b.str | None = ...,
        secret: _b.str | None = ...,
        keep: _b.int | None = ...,
        recovery_public_key: _b.str | None = ...,
    ) -> None: ...
class LogBucket(_Message):
    url: _b.str
    region: _b.str
    secret: _b.str
    move_after: _duration.Duration
    delete_inherited: _b.bool
    def __init__(_self, *,
        url: _b.str | None = ...,
        region: _b.str | None = ...,
        secret: _b.str | None = ...,
        move_after: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        delete_inherited: _b.bool | None = ...,
    ) -> None: ...
class GetSettingsRequest(_Message):
    def __init__(_self
    ) -> None: ...
class UpdateSettingsRequest(_Message):
    settings: _api.Settings
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        settings: _api.Settings | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ListSettingsHistoryRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class ListSettingsHistoryResponse(_Message):
    settings: _containers.RepeatedCompositeFieldContainer[_api.Settings]
    next_page_token: _b.str
    def __init__(_self, *,
        settings: _t.Iterable[_api.Settings | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...

# carillon/v1/maintenance.proto
class SaveSnapshotRequest(_Message):
    rate: _b.int
    token: _b.str
    offset: _b.int
    def __init__(_self, *,
        rate: _b.int | None = ...,
        token: _b.str | None = ...,
        offset: _b.int | None = ...,
    ) -> None: ...
class SaveSnapshotResponse(_Message):
    class File(_Message):
        name: _b.str
        size: _b.int
        crc32c: _b.int
        def __init__(_self, *,
            name: _b.str | None = ...,
            size: _b.int | None = ...,
            crc32c: _b.int | None = ...,
        ) -> None: ...
    class Header(_Message):
        index: _b.int
        term: _b.int
        cluster: _b.str
        version: _b.str
        time: _timestamp.Timestamp
        digest: _b.bytes
        files: _containers.RepeatedCompositeFieldContainer[_api.SaveSnapshotResponse.File]
        configuration: _b.bytes
        configuration_index: _b.int
        archive: _b.bytes
        size: _b.int
        token: _b.str
        node: _b.str
        def __init__(_self, *,
            index: _b.int | None = ...,
            term: _b.int | None = ...,
            cluster: _b.str | None = ...,
            version: _b.str | None = ...,
            time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            digest: _b.bytes | None = ...,
            files: _t.Iterable[_api.SaveSnapshotResponse.File | _b.dict[_b.str, _t.Any]] | None = ...,
            configuration: _b.bytes | None = ...,
            configuration_index: _b.int | None = ...,
            archive: _b.bytes | None = ...,
            size: _b.int | None = ...,
            token: _b.str | None = ...,
            node: _b.str | None = ...,
        ) -> None: ...
    class Chunk(_Message):
        offset: _b.int
        data: _b.bytes
        crc32c: _b.int
        def __init__(_self, *,
            offset: _b.int | None = ...,
            data: _b.bytes | None = ...,
            crc32c: _b.int | None = ...,
        ) -> None: ...
    header: _api.SaveSnapshotResponse.Header
    chunk: _api.SaveSnapshotResponse.Chunk
    def __init__(_self, *,
        header: _api.SaveSnapshotResponse.Header | _b.dict[_b.str, _t.Any] | None = ...,
        chunk: _api.SaveSnapshotResponse.Chunk | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CreateBackupRequest(_Message):
    settings: _api.BackupSettings
    def __init__(_self, *,
        settings: _api.BackupSettings | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CreateBackupResponse(_Message):
    location: _b.str
    node: _b.str
    size: _b.int
    def __init__(_self, *,
        location: _b.str | None = ...,
        node: _b.str | None = ...,
        size: _b.int | None = ...,
    ) -> None: ...
class DiagnoseRequest(_Message):
    node: _b.str
    local: _b.bool
    def __init__(_self, *,
        node: _b.str | None = ...,
        local: _b.bool | None = ...,
    ) -> None: ...
class DiagnoseResponse(_Message):
    Verdict: _Enum
    VERDICT_UNSPECIFIED: _b.int
    GOOD: _b.int
    WARNING: _b.int
    BAD: _b.int
    node: _b.str
    check: _b.str
    verdict: _b.int
    finding: _b.str
    remedy: _b.str
    measured: _duration.Duration
    advisory: _b.bool
    subject: _b.str
    last_loss_time: _timestamp.Timestamp
    def __init__(_self, *,
        node: _b.str | None = ...,
        check: _b.str | None = ...,
        verdict: _b.int | _b.str | None = ...,
        finding: _b.str | None = ...,
        remedy: _b.str | None = ...,
        measured: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        advisory: _b.bool | None = ...,
        subject: _b.str | None = ...,
        last_loss_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class SetLogLevelRequest(_Message):
    level: _b.str
    label: _b.str
    expires_after: _duration.Duration
    def __init__(_self, *,
        level: _b.str | None = ...,
        label: _b.str | None = ...,
        expires_after: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CompactRequest(_Message):
    node: _b.str
    def __init__(_self, *,
        node: _b.str | None = ...,
    ) -> None: ...
class CompactResponse(_Message):
    bytes_before: _b.int
    bytes_after: _b.int
    def __init__(_self, *,
        bytes_before: _b.int | None = ...,
        bytes_after: _b.int | None = ...,
    ) -> None: ...

# carillon/v1/modules.proto
class Bundle(_Message):
    hash: _b.str
    size: _b.int
    received: _b.int
    complete: _b.bool
    create_time: _timestamp.Timestamp
    def __init__(_self, *,
        hash: _b.str | None = ...,
        size: _b.int | None = ...,
        received: _b.int | None = ...,
        complete: _b.bool | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class UploadBundleRequest(_Message):
    hash: _b.str
    size: _b.int
    offset: _b.int
    data: _b.bytes
    crc32c: _b.int
    def __init__(_self, *,
        hash: _b.str | None = ...,
        size: _b.int | None = ...,
        offset: _b.int | None = ...,
        data: _b.bytes | None = ...,
        crc32c: _b.int | None = ...,
    ) -> None: ...
class UploadBundleResponse(_Message):
    bundle: _api.Bundle
    def __init__(_self, *,
        bundle: _api.Bundle | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class GetBundleRequest(_Message):
    hash: _b.str
    def __init__(_self, *,
        hash: _b.str | None = ...,
    ) -> None: ...
class DownloadBundleRequest(_Message):
    hash: _b.str
    offset: _b.int
    def __init__(_self, *,
        hash: _b.str | None = ...,
        offset: _b.int | None = ...,
    ) -> None: ...
class DownloadBundleResponse(_Message):
    size: _b.int
    offset: _b.int
    data: _b.bytes
    crc32c: _b.int
    def __init__(_self, *,
        size: _b.int | None = ...,
        offset: _b.int | None = ...,
        data: _b.bytes | None = ...,
        crc32c: _b.int | None = ...,
    ) -> None: ...
class Module(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    ENABLED: _b.int
    DISABLED: _b.int
    class Handler(_Message):
        name: _b.str
        path: _b.str
        schedule: _b.str
        timeout: _duration.Duration
        retries: _b.int
        job: _b.str
        def __init__(_self, *,
            name: _b.str | None = ...,
            path: _b.str | None = ...,
            schedule: _b.str | None = ...,
            timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            retries: _b.int | None = ...,
            job: _b.str | None = ...,
        ) -> None: ...
    class Listener(_Message):
        event: _b.str
        handler: _b.str
        predicate: _b.str
        coalesce: _b.bool
        reenter: _b.int
        job: _b.str
        def __init__(_self, *,
            event: _b.str | None = ...,
            handler: _b.str | None = ...,
            predicate: _b.str | None = ...,
            coalesce: _b.bool | None = ...,
            reenter: _b.int | None = ...,
            job: _b.str | None = ...,
        ) -> None: ...
    class Emitter(_Message):
        event: _b.str
        description: _b.str
        schema: _b.bytes
        def __init__(_self, *,
            event: _b.str | None = ...,
            description: _b.str | None = ...,
            schema: _b.bytes | None = ...,
        ) -> None: ...
    class Route(_Message):
        SignatureScheme: _Enum
        SIGNATURE_SCHEME_UNSPECIFIED: _b.int
        HMAC: _b.int
        GITLAB_TOKEN: _b.int
        STANDARD_WEBHOOKS: _b.int
        STRIPE: _b.int
        SLACK: _b.int
        SVIX: _b.int
        route: _b.str
        event: _b.str
        role: _b.int
        description: _b.str
        key_pointer: _b.str
        dedup_pointers: _containers.RepeatedScalarFieldContainer[_b.str]
        dedup_window: _duration.Duration
        secret: _b.str
        signature_header: _b.str
        signature_scheme: _b.int
        timestamp_header: _b.str
        headers: _containers.RepeatedScalarFieldContainer[_b.str]
        def __init__(_self, *,
            route: _b.str | None = ...,
            event: _b.str | None = ...,
            role: _b.int | _b.str | None = ...,
            description: _b.str | None = ...,
            key_pointer: _b.str | None = ...,
            dedup_pointers: _t.Iterable[_b.str] | None = ...,
            dedup_window: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
            secret: _b.str | None = ...,
            signature_header: _b.str | None = ...,
            signature_scheme: _b.int | _b.str | None = ...,
            timestamp_header: _b.str | None = ...,
            headers: _t.Iterable[_b.str] | None = ...,
        ) -> None: ...
    class Version(_Message):
        version: _b.str
        bundle: _b.str
        apply_time: _timestamp.Timestamp
        author: _b.str
        def __init__(_self, *,
            version: _b.str | None = ...,
            bundle: _b.str | None = ...,
            apply_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
            author: _b.str | None = ...,
        ) -> None: ...
    name: _b.str
    id: _b.str
    version: _b.int
    state: _b.int
    module_version: _b.str
    bundle: _b.str
    manifest: _b.bytes
    description: _b.str
    handlers: _containers.RepeatedCompositeFieldContainer[_api.Module.Handler]
    listeners: _containers.RepeatedCompositeFieldContainer[_api.Module.Listener]
    emitters: _containers.RepeatedCompositeFieldContainer[_api.Module.Emitter]
    routes: _containers.RepeatedCompositeFieldContainer[_api.Module.Route]
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    creator: _b.str
    history: _containers.RepeatedCompositeFieldContainer[_api.Module.Version]
    disabled: _api.Pause
    changes: _containers.RepeatedCompositeFieldContainer[_api.ApplyModuleResponse.Change]
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        state: _b.int | _b.str | None = ...,
        module_version: _b.str | None = ...,
        bundle: _b.str | None = ...,
        manifest: _b.bytes | None = ...,
        description: _b.str | None = ...,
        handlers: _t.Iterable[_api.Module.Handler | _b.dict[_b.str, _t.Any]] | None = ...,
        listeners: _t.Iterable[_api.Module.Listener | _b.dict[_b.str, _t.Any]] | None = ...,
        emitters: _t.Iterable[_api.Module.Emitter | _b.dict[_b.str, _t.Any]] | None = ...,
        routes: _t.Iterable[_api.Module.Route | _b.dict[_b.str, _t.Any]] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        creator: _b.str | None = ...,
        history: _t.Iterable[_api.Module.Version | _b.dict[_b.str, _t.Any]] | None = ...,
        disabled: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
        changes: _t.Iterable[_api.ApplyModuleResponse.Change | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class ApplyModuleRequest(_Message):
    manifest: _b.bytes
    bundle: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    enable: _b.bool
    name: _b.str
    functions: _api.BundleFunctions
    def __init__(_self, *,
        manifest: _b.bytes | None = ...,
        bundle: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
        enable: _b.bool | None = ...,
        name: _b.str | None = ...,
        functions: _api.BundleFunctions | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class BundleFunctions(_Message):
    scripts: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        scripts: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ApplyModuleResponse(_Message):
    class Change(_Message):
        kind: _b.str
        name: _b.str
        change: _b.str
        changed_fields: _containers.RepeatedScalarFieldContainer[_b.str]
        kept_fields: _containers.RepeatedScalarFieldContainer[_b.str]
        disabled: _api.Pause
        waiting: _b.int
        running: _b.int
        def __init__(_self, *,
            kind: _b.str | None = ...,
            name: _b.str | None = ...,
            change: _b.str | None = ...,
            changed_fields: _t.Iterable[_b.str] | None = ...,
            kept_fields: _t.Iterable[_b.str] | None = ...,
            disabled: _api.Pause | _b.dict[_b.str, _t.Any] | None = ...,
            waiting: _b.int | None = ...,
            running: _b.int | None = ...,
        ) -> None: ...
    module: _api.Module
    changes: _containers.RepeatedCompositeFieldContainer[_api.ApplyModuleResponse.Change]
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    warning_details: _containers.RepeatedCompositeFieldContainer[_api.Warning]
    def __init__(_self, *,
        module: _api.Module | _b.dict[_b.str, _t.Any] | None = ...,
        changes: _t.Iterable[_api.ApplyModuleResponse.Change | _b.dict[_b.str, _t.Any]] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        warning_details: _t.Iterable[_api.Warning | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class GetModuleRequest(_Message):
    module: _b.str
    def __init__(_self, *,
        module: _b.str | None = ...,
    ) -> None: ...
class ListModulesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListModulesResponse(_Message):
    modules: _containers.RepeatedCompositeFieldContainer[_api.Module]
    next_page_token: _b.str
    counts: _containers.RepeatedCompositeFieldContainer[_api.Count]
    def __init__(_self, *,
        modules: _t.Iterable[_api.Module | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
        counts: _t.Iterable[_api.Count | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class EnableModuleRequest(_Message):
    module: _b.str
    expected_version: _b.int
    def __init__(_self, *,
        module: _b.str | None = ...,
        expected_version: _b.int | None = ...,
    ) -> None: ...
class DisableModuleRequest(_Message):
    module: _b.str
    expected_version: _b.int
    note: _b.str
    permanent: _b.bool
    def __init__(_self, *,
        module: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        note: _b.str | None = ...,
        permanent: _b.bool | None = ...,
    ) -> None: ...
class RollbackModuleRequest(_Message):
    module: _b.str
    module_version: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        module: _b.str | None = ...,
        module_version: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteModuleRequest(_Message):
    module: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        module: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ValidateManifestRequest(_Message):
    manifest: _b.bytes
    name: _b.str
    def __init__(_self, *,
        manifest: _b.bytes | None = ...,
        name: _b.str | None = ...,
    ) -> None: ...
class ValidateManifestResponse(_Message):
    class Problem(_Message):
        path: _b.str
        line: _b.int
        column: _b.int
        reason: _b.str
        message: _b.str
        warning: _b.bool
        def __init__(_self, *,
            path: _b.str | None = ...,
            line: _b.int | None = ...,
            column: _b.int | None = ...,
            reason: _b.str | None = ...,
            message: _b.str | None = ...,
            warning: _b.bool | None = ...,
        ) -> None: ...
    problems: _containers.RepeatedCompositeFieldContainer[_api.ValidateManifestResponse.Problem]
    module: _api.Module
    def __init__(_self, *,
        problems: _t.Iterable[_api.ValidateManifestResponse.Problem | _b.dict[_b.str, _t.Any]] | None = ...,
        module: _api.Module | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CallHookRequest(_Message):
    module: _b.str
    route: _b.str
    payload: _b.bytes
    key: _b.str
    headers: _t.MutableMapping[_b.str, _b.str]
    validate_only: _b.bool
    def __init__(_self, *,
        module: _b.str | None = ...,
        route: _b.str | None = ...,
        payload: _b.bytes | None = ...,
        key: _b.str | None = ...,
        headers: _t.Mapping[_b.str, _b.str] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...

# carillon/v1/notices.proto
class NoticeSettings(_Message):
    version: _b.int
    smtp_url: _b.str
    sender: _b.str
    smtp_user: _b.str
    smtp_password_secret: _b.str
    allowed_hosts: _containers.RepeatedScalarFieldContainer[_b.str]
    console_url: _b.str
    digest_window: _duration.Duration
    allow_plaintext: _b.bool
    trusted_certificates: _b.str
    proxy: _b.str
    timeout: _duration.Duration
    mail_domain: _b.str
    heartbeat_url: _b.str
    heartbeat_url_secret: _b.str
    heartbeat_interval: _duration.Duration
    deleted_channels: _containers.RepeatedScalarFieldContainer[_b.str]
    heartbeat_success_time: _timestamp.Timestamp
    heartbeat_error: _b.str
    heartbeat_withheld_reason: _b.str
    operators: _containers.RepeatedScalarFieldContainer[_b.str]
    weekly_summary: _b.bool
    summary_time: _timestamp.Timestamp
    no_operators: _b.bool
    def __init__(_self, *,
        version: _b.int | None = ...,
        smtp_url: _b.str | None = ...,
        sender: _b.str | None = ...,
        smtp_user: _b.str | None = ...,
        smtp_password_secret: _b.str | None = ...,
        allowed_hosts: _t.Iterable[_b.str] | None = ...,
        console_url: _b.str | None = ...,
        digest_window: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        allow_plaintext: _b.bool | None = ...,
        trusted_certificates: _b.str | None = ...,
        proxy: _b.str | None = ...,
        timeout: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        mail_domain: _b.str | None = ...,
        heartbeat_url: _b.str | None = ...,
        heartbeat_url_secret: _b.str | None = ...,
        heartbeat_interval: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        deleted_channels: _t.Iterable[_b.str] | None = ...,
        heartbeat_success_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        heartbeat_error: _b.str | None = ...,
        heartbeat_withheld_reason: _b.str | None = ...,
        operators: _t.Iterable[_b.str] | None = ...,
        weekly_summary: _b.bool | None = ...,
        summary_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        no_operators: _b.bool | None = ...,
    ) -> None: ...
class NoticeChannel(_Message):
    Format: _Enum
    FORMAT_UNSPECIFIED: _b.int
    JSON: _b.int
    SLACK: _b.int
    name: _b.str
    id: _b.str
    version: _b.int
    description: _b.str
    addresses: _containers.RepeatedScalarFieldContainer[_b.str]
    url: _b.str
    url_secret: _b.str
    format: _b.int
    signing_secret: _b.str
    all_jobs: _b.bool
    modules: _containers.RepeatedScalarFieldContainer[_b.str]
    on: _containers.RepeatedScalarFieldContainer[_b.int]
    headers: _t.MutableMapping[_b.str, _b.str]
    header_secrets: _t.MutableMapping[_b.str, _b.str]
    body_template: _b.str
    separate: _b.bool
    used_by: _containers.RepeatedScalarFieldContainer[_b.str]
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    creator: _b.str
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        addresses: _t.Iterable[_b.str] | None = ...,
        url: _b.str | None = ...,
        url_secret: _b.str | None = ...,
        format: _b.int | _b.str | None = ...,
        signing_secret: _b.str | None = ...,
        all_jobs: _b.bool | None = ...,
        modules: _t.Iterable[_b.str] | None = ...,
        on: _t.Iterable[_b.int | _b.str] | None = ...,
        headers: _t.Mapping[_b.str, _b.str] | None = ...,
        header_secrets: _t.Mapping[_b.str, _b.str] | None = ...,
        body_template: _b.str | None = ...,
        separate: _b.bool | None = ...,
        used_by: _t.Iterable[_b.str] | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        creator: _b.str | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class JobNotice(_Message):
    State: _Enum
    STATE_UNSPECIFIED: _b.int
    WAITING: _b.int
    SENDING: _b.int
    DELIVERED: _b.int
    DISCARDED: _b.int
    REJECTED: _b.int
    SUPERSEDED: _b.int
    id: _b.str
    kind: _b.int
    job: _b.str
    module: _b.str
    time: _timestamp.Timestamp
    count: _b.int
    first_time: _timestamp.Timestamp
    execution: _b.str
    attempt: _b.int
    host: _b.str
    reason: _b.str
    error: _b.str
    exit_code: _b.int
    limit: _duration.Duration
    last_success_time: _timestamp.Timestamp
    health: _api.JobHealth
    reminder: _b.bool
    recipient: _b.str
    state: _b.int
    message_id: _b.str
    tries: _b.int
    last_error: _b.str
    next_try_time: _timestamp.Timestamp
    end_time: _timestamp.Timestamp
    job_id: _b.str
    shortened: _b.bool
    changes: _api.ExecutionChanges
    incident: _api.NoticeIncident
    summary: _b.str
    def __init__(_self, *,
        id: _b.str | None = ...,
        kind: _b.int | _b.str | None = ...,
        job: _b.str | None = ...,
        module: _b.str | None = ...,
        time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        count: _b.int | None = ...,
        first_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        execution: _b.str | None = ...,
        attempt: _b.int | None = ...,
        host: _b.str | None = ...,
        reason: _b.str | None = ...,
        error: _b.str | None = ...,
        exit_code: _b.int | None = ...,
        limit: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
        last_success_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        health: _api.JobHealth | _b.dict[_b.str, _t.Any] | None = ...,
        reminder: _b.bool | None = ...,
        recipient: _b.str | None = ...,
        state: _b.int | _b.str | None = ...,
        message_id: _b.str | None = ...,
        tries: _b.int | None = ...,
        last_error: _b.str | None = ...,
        next_try_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        job_id: _b.str | None = ...,
        shortened: _b.bool | None = ...,
        changes: _api.ExecutionChanges | _b.dict[_b.str, _t.Any] | None = ...,
        incident: _api.NoticeIncident | _b.dict[_b.str, _t.Any] | None = ...,
        summary: _b.str | None = ...,
    ) -> None: ...
class NoticeIncident(_Message):
    id: _b.str
    start_time: _timestamp.Timestamp
    job_count: _b.int
    flapping: _b.bool
    finding: _b.str
    next_step: _b.str
    severe: _b.bool
    after_silence: _b.bool
    paused_schedule: _b.str
    new_output: _b.str
    ended_acknowledgement: _b.bool
    threatened_jobs: _containers.RepeatedScalarFieldContainer[_b.str]
    cluster: _b.str
    def __init__(_self, *,
        id: _b.str | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        job_count: _b.int | None = ...,
        flapping: _b.bool | None = ...,
        finding: _b.str | None = ...,
        next_step: _b.str | None = ...,
        severe: _b.bool | None = ...,
        after_silence: _b.bool | None = ...,
        paused_schedule: _b.str | None = ...,
        new_output: _b.str | None = ...,
        ended_acknowledgement: _b.bool | None = ...,
        threatened_jobs: _t.Iterable[_b.str] | None = ...,
        cluster: _b.str | None = ...,
    ) -> None: ...
class GetNoticeSettingsRequest(_Message):
    def __init__(_self
    ) -> None: ...
class UpdateNoticeSettingsRequest(_Message):
    settings: _api.NoticeSettings
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        settings: _api.NoticeSettings | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class CreateNoticeChannelRequest(_Message):
    channel: _api.NoticeChannel
    validate_only: _b.bool
    def __init__(_self, *,
        channel: _api.NoticeChannel | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetNoticeChannelRequest(_Message):
    channel: _b.str
    def __init__(_self, *,
        channel: _b.str | None = ...,
    ) -> None: ...
class ListNoticeChannelsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
    ) -> None: ...
class ListNoticeChannelsResponse(_Message):
    channels: _containers.RepeatedCompositeFieldContainer[_api.NoticeChannel]
    next_page_token: _b.str
    def __init__(_self, *,
        channels: _t.Iterable[_api.NoticeChannel | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateNoticeChannelRequest(_Message):
    channel: _api.NoticeChannel
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        channel: _api.NoticeChannel | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteNoticeChannelRequest(_Message):
    channel: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        channel: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ListNoticesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    job: _b.str
    recipient: _b.str
    undelivered: _b.bool
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        job: _b.str | None = ...,
        recipient: _b.str | None = ...,
        undelivered: _b.bool | None = ...,
    ) -> None: ...
class ListNoticesResponse(_Message):
    notices: _containers.RepeatedCompositeFieldContainer[_api.JobNotice]
    next_page_token: _b.str
    def __init__(_self, *,
        notices: _t.Iterable[_api.JobNotice | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class DiscardNoticesRequest(_Message):
    recipient: _b.str
    rejected_only: _b.bool
    def __init__(_self, *,
        recipient: _b.str | None = ...,
        rejected_only: _b.bool | None = ...,
    ) -> None: ...
class DiscardNoticesResponse(_Message):
    discarded: _b.int
    def __init__(_self, *,
        discarded: _b.int | None = ...,
    ) -> None: ...
class TestNoticeRequest(_Message):
    recipient: _b.str
    def __init__(_self, *,
        recipient: _b.str | None = ...,
    ) -> None: ...
class TestNoticeResponse(_Message):
    message_id: _b.str
    def __init__(_self, *,
        message_id: _b.str | None = ...,
    ) -> None: ...
class Incident(_Message):
    id: _b.str
    job: _b.str
    host: _b.str
    check: _b.str
    summary: _b.str
    next_step: _b.str
    jobs: _containers.RepeatedScalarFieldContainer[_b.str]
    job_count: _b.int
    start_time: _timestamp.Timestamp
    acknowledge_time: _timestamp.Timestamp
    acknowledged_by: _b.str
    note: _b.str
    silence_end_time: _timestamp.Timestamp
    def __init__(_self, *,
        id: _b.str | None = ...,
        job: _b.str | None = ...,
        host: _b.str | None = ...,
        check: _b.str | None = ...,
        summary: _b.str | None = ...,
        next_step: _b.str | None = ...,
        jobs: _t.Iterable[_b.str] | None = ...,
        job_count: _b.int | None = ...,
        start_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        acknowledge_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        acknowledged_by: _b.str | None = ...,
        note: _b.str | None = ...,
        silence_end_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class Silence(_Message):
    id: _b.str
    job: _b.str
    host: _b.str
    until_time: _timestamp.Timestamp
    note: _b.str
    create_time: _timestamp.Timestamp
    creator: _b.str
    def __init__(_self, *,
        id: _b.str | None = ...,
        job: _b.str | None = ...,
        host: _b.str | None = ...,
        until_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        note: _b.str | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        creator: _b.str | None = ...,
    ) -> None: ...
class ListIncidentsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    job: _b.str
    host: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        job: _b.str | None = ...,
        host: _b.str | None = ...,
    ) -> None: ...
class ListIncidentsResponse(_Message):
    incidents: _containers.RepeatedCompositeFieldContainer[_api.Incident]
    next_page_token: _b.str
    def __init__(_self, *,
        incidents: _t.Iterable[_api.Incident | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class AcknowledgeIncidentRequest(_Message):
    incident: _b.str
    note: _b.str
    undo: _b.bool
    def __init__(_self, *,
        incident: _b.str | None = ...,
        note: _b.str | None = ...,
        undo: _b.bool | None = ...,
    ) -> None: ...
class CreateSilenceRequest(_Message):
    silence: _api.Silence
    validate_only: _b.bool
    def __init__(_self, *,
        silence: _api.Silence | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class ListSilencesRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    job: _b.str
    host: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        job: _b.str | None = ...,
        host: _b.str | None = ...,
    ) -> None: ...
class ListSilencesResponse(_Message):
    silences: _containers.RepeatedCompositeFieldContainer[_api.Silence]
    next_page_token: _b.str
    def __init__(_self, *,
        silences: _t.Iterable[_api.Silence | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class DeleteSilenceRequest(_Message):
    silence: _b.str
    def __init__(_self, *,
        silence: _b.str | None = ...,
    ) -> None: ...

# carillon/v1/secrets.proto
class Secret(_Message):
    name: _b.str
    id: _b.str
    version: _b.int
    description: _b.str
    value: _b.bytes
    modules: _containers.RepeatedScalarFieldContainer[_b.str]
    no_jobs: _b.bool
    key: _b.str
    users: _containers.RepeatedScalarFieldContainer[_b.str]
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    admin_only: _b.bool
    create_time: _timestamp.Timestamp
    update_time: _timestamp.Timestamp
    labels: _t.MutableMapping[_b.str, _b.str]
    creator: _b.str
    resolve_time: _timestamp.Timestamp
    def __init__(_self, *,
        name: _b.str | None = ...,
        id: _b.str | None = ...,
        version: _b.int | None = ...,
        description: _b.str | None = ...,
        value: _b.bytes | None = ...,
        modules: _t.Iterable[_b.str] | None = ...,
        no_jobs: _b.bool | None = ...,
        key: _b.str | None = ...,
        users: _t.Iterable[_b.str] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
        admin_only: _b.bool | None = ...,
        create_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        update_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
        labels: _t.Mapping[_b.str, _b.str] | None = ...,
        creator: _b.str | None = ...,
        resolve_time: _timestamp.Timestamp | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class CreateSecretRequest(_Message):
    secret: _api.Secret
    validate_only: _b.bool
    def __init__(_self, *,
        secret: _api.Secret | _b.dict[_b.str, _t.Any] | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class GetSecretRequest(_Message):
    secret: _b.str
    def __init__(_self, *,
        secret: _b.str | None = ...,
    ) -> None: ...
class ListSecretsRequest(_Message):
    page_size: _b.int
    page_token: _b.str
    filter: _b.str
    order_by: _b.str
    def __init__(_self, *,
        page_size: _b.int | None = ...,
        page_token: _b.str | None = ...,
        filter: _b.str | None = ...,
        order_by: _b.str | None = ...,
    ) -> None: ...
class ListSecretsResponse(_Message):
    secrets: _containers.RepeatedCompositeFieldContainer[_api.Secret]
    next_page_token: _b.str
    def __init__(_self, *,
        secrets: _t.Iterable[_api.Secret | _b.dict[_b.str, _t.Any]] | None = ...,
        next_page_token: _b.str | None = ...,
    ) -> None: ...
class UpdateSecretRequest(_Message):
    secret: _api.Secret
    update_mask: _field_mask.FieldMask
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        secret: _api.Secret | _b.dict[_b.str, _t.Any] | None = ...,
        update_mask: _field_mask.FieldMask | _b.dict[_b.str, _t.Any] | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteSecretRequest(_Message):
    secret: _b.str
    expected_version: _b.int
    validate_only: _b.bool
    def __init__(_self, *,
        secret: _b.str | None = ...,
        expected_version: _b.int | None = ...,
        validate_only: _b.bool | None = ...,
    ) -> None: ...
class DeleteSecretResponse(_Message):
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class GetSecretKeysRequest(_Message):
    local: _b.bool
    def __init__(_self, *,
        local: _b.bool | None = ...,
    ) -> None: ...
class SecretKeys(_Message):
    class Key(_Message):
        id: _b.str
        secrets: _b.int
        active: _b.bool
        def __init__(_self, *,
            id: _b.str | None = ...,
            secrets: _b.int | None = ...,
            active: _b.bool | None = ...,
        ) -> None: ...
    class Holder(_Message):
        node: _b.str
        keys: _containers.RepeatedScalarFieldContainer[_b.str]
        problem: _b.str
        answered: _b.bool
        def __init__(_self, *,
            node: _b.str | None = ...,
            keys: _t.Iterable[_b.str] | None = ...,
            problem: _b.str | None = ...,
            answered: _b.bool | None = ...,
        ) -> None: ...
    keys: _containers.RepeatedCompositeFieldContainer[_api.SecretKeys.Key]
    nodes: _containers.RepeatedCompositeFieldContainer[_api.SecretKeys.Holder]
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        keys: _t.Iterable[_api.SecretKeys.Key | _b.dict[_b.str, _t.Any]] | None = ...,
        nodes: _t.Iterable[_api.SecretKeys.Holder | _b.dict[_b.str, _t.Any]] | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class RotateSecretKeyRequest(_Message):
    key: _b.str
    force: _b.bool
    def __init__(_self, *,
        key: _b.str | None = ...,
        force: _b.bool | None = ...,
    ) -> None: ...
class RotateSecretKeyResponse(_Message):
    key: _b.str
    resealed: _b.int
    warnings: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        key: _b.str | None = ...,
        resealed: _b.int | None = ...,
        warnings: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ResolveSecretsRequest(_Message):
    session: _b.str
    execution: _b.str
    token: _b.int
    names: _containers.RepeatedScalarFieldContainer[_b.str]
    def __init__(_self, *,
        session: _b.str | None = ...,
        execution: _b.str | None = ...,
        token: _b.int | None = ...,
        names: _t.Iterable[_b.str] | None = ...,
    ) -> None: ...
class ResolveSecretsResponse(_Message):
    class Value(_Message):
        name: _b.str
        value: _b.bytes
        version: _b.int
        def __init__(_self, *,
            name: _b.str | None = ...,
            value: _b.bytes | None = ...,
            version: _b.int | None = ...,
        ) -> None: ...
    values: _containers.RepeatedCompositeFieldContainer[_api.ResolveSecretsResponse.Value]
    def __init__(_self, *,
        values: _t.Iterable[_api.ResolveSecretsResponse.Value | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...

# google/rpc/error_details.proto
class ErrorInfo(_Message):
    reason: _b.str
    domain: _b.str
    metadata: _t.MutableMapping[_b.str, _b.str]
    def __init__(_self, *,
        reason: _b.str | None = ...,
        domain: _b.str | None = ...,
        metadata: _t.Mapping[_b.str, _b.str] | None = ...,
    ) -> None: ...
class RetryInfo(_Message):
    retry_delay: _duration.Duration
    def __init__(_self, *,
        retry_delay: _duration.Duration | _b.dict[_b.str, _t.Any] | None = ...,
    ) -> None: ...
class QuotaFailure(_Message):
    class Violation(_Message):
        subject: _b.str
        description: _b.str
        def __init__(_self, *,
            subject: _b.str | None = ...,
            description: _b.str | None = ...,
        ) -> None: ...
    violations: _containers.RepeatedCompositeFieldContainer[_api.QuotaFailure.Violation]
    def __init__(_self, *,
        violations: _t.Iterable[_api.QuotaFailure.Violation | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class PreconditionFailure(_Message):
    class Violation(_Message):
        type: _b.str
        subject: _b.str
        description: _b.str
        def __init__(_self, *,
            type: _b.str | None = ...,
            subject: _b.str | None = ...,
            description: _b.str | None = ...,
        ) -> None: ...
    violations: _containers.RepeatedCompositeFieldContainer[_api.PreconditionFailure.Violation]
    def __init__(_self, *,
        violations: _t.Iterable[_api.PreconditionFailure.Violation | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class BadRequest(_Message):
    class FieldViolation(_Message):
        field: _b.str
        description: _b.str
        def __init__(_self, *,
            field: _b.str | None = ...,
            description: _b.str | None = ...,
        ) -> None: ...
    field_violations: _containers.RepeatedCompositeFieldContainer[_api.BadRequest.FieldViolation]
    def __init__(_self, *,
        field_violations: _t.Iterable[_api.BadRequest.FieldViolation | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...
class ResourceInfo(_Message):
    resource_type: _b.str
    resource_name: _b.str
    owner: _b.str
    description: _b.str
    def __init__(_self, *,
        resource_type: _b.str | None = ...,
        resource_name: _b.str | None = ...,
        owner: _b.str | None = ...,
        description: _b.str | None = ...,
    ) -> None: ...
class Help(_Message):
    class Link(_Message):
        description: _b.str
        url: _b.str
        def __init__(_self, *,
            description: _b.str | None = ...,
            url: _b.str | None = ...,
        ) -> None: ...
    links: _containers.RepeatedCompositeFieldContainer[_api.Help.Link]
    def __init__(_self, *,
        links: _t.Iterable[_api.Help.Link | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...

# google/rpc/status.proto
class Status(_Message):
    code: _b.int
    message: _b.str
    details: _containers.RepeatedCompositeFieldContainer[_any.Any]
    def __init__(_self, *,
        code: _b.int | None = ...,
        message: _b.str | None = ...,
        details: _t.Iterable[_any.Any | _b.dict[_b.str, _t.Any]] | None = ...,
    ) -> None: ...

class AccessService:
    CreateToken: _Method[CreateTokenRequest, CreateTokenResponse]
    Enrol: _Method[EnrolRequest, EnrolResponse]
    ReplaceAuthority: _Method[ReplaceAuthorityRequest, ReplaceAuthorityResponse]
    ListTokens: _Method[ListTokensRequest, ListTokensResponse]
    RotateToken: _Method[RotateTokenRequest, CreateTokenResponse]
    RevokeToken: _Method[RevokeTokenRequest, _empty.Empty]
    CreateBinding: _Method[CreateBindingRequest, Binding]
    ListBindings: _Method[ListBindingsRequest, ListBindingsResponse]
    DeleteBinding: _Method[DeleteBindingRequest, _empty.Empty]
    WhoAmI: _Method[WhoAmIRequest, WhoAmIResponse]
    SignIn: _Method[SignInRequest, Token]
    SignOut: _Method[SignOutRequest, _empty.Empty]
    ListAuditEvents: _Method[ListAuditEventsRequest, ListAuditEventsResponse]
    EnableAccess: _Method[EnableAccessRequest, AccessStatus]
    DisableAccess: _Method[DisableAccessRequest, AccessStatus]
    CheckAccess: _Method[CheckAccessRequest, CheckAccessResponse]
    GetAccessReport: _Method[GetAccessReportRequest, AccessReport]
    CreateIssuer: _Method[CreateIssuerRequest, Issuer]
    GetIssuer: _Method[GetIssuerRequest, Issuer]
    ListIssuers: _Method[ListIssuersRequest, ListIssuersResponse]
    UpdateIssuer: _Method[UpdateIssuerRequest, Issuer]
    DeleteIssuer: _Method[DeleteIssuerRequest, _empty.Empty]
    GetSignInOptions: _Method[GetSignInOptionsRequest, SignInOptions]
    ExchangeToken: _Method[ExchangeTokenRequest, Token]
    SetLockOut: _Method[SetLockOutRequest, Person]
    ListPeople: _Method[ListPeopleRequest, ListPeopleResponse]
    GetDisplayNames: _Method[GetDisplayNamesRequest, DisplayNames]
    CreateTeam: _Method[CreateTeamRequest, Team]
    GetTeam: _Method[GetTeamRequest, Team]
    ListTeams: _Method[ListTeamsRequest, ListTeamsResponse]
    UpdateTeam: _Method[UpdateTeamRequest, Team]
    DeleteTeam: _Method[DeleteTeamRequest, _empty.Empty]
    RecordSync: _Method[RecordSyncRequest, _empty.Empty]

class OperationService:
    GetOperation: _Method[GetOperationRequest, Operation]
    ListOperations: _Method[ListOperationsRequest, ListOperationsResponse]
    CancelOperation: _Method[CancelOperationRequest, Operation]
    WaitOperation: _Method[WaitOperationRequest, Operation]

class ScheduleService:
    CreateSchedule: _Method[CreateScheduleRequest, Schedule]
    GetSchedule: _Method[GetScheduleRequest, Schedule]
    ListSchedules: _Method[ListSchedulesRequest, ListSchedulesResponse]
    UpdateSchedule: _Method[UpdateScheduleRequest, Schedule]
    DeleteSchedule: _Method[DeleteScheduleRequest, _empty.Empty]
    PauseSchedule: _Method[PauseScheduleRequest, Schedule]
    ResumeSchedule: _Method[ResumeScheduleRequest, Schedule]
    TriggerSchedule: _Method[TriggerScheduleRequest, TriggerScheduleResponse]
    SkipDueTimes: _Method[SkipDueTimesRequest, Schedule]
    Forecast: _Method[ForecastRequest, ForecastResponse]
    BackfillSchedule: _Method[BackfillScheduleRequest, Operation]
    PreviewSchedule: _Method[PreviewScheduleRequest, PreviewScheduleResponse]
    ListSkips: _Method[ListSkipsRequest, ListSkipsResponse]
    ListScheduledTimes: _Method[ListScheduledTimesRequest, ListScheduledTimesResponse]
    DismissScheduledTimes: _Method[DismissScheduledTimesRequest, DismissScheduledTimesResponse]
    CreateCalendar: _Method[CreateCalendarRequest, Calendar]
    GetCalendar: _Method[GetCalendarRequest, Calendar]
    ListCalendars: _Method[ListCalendarsRequest, ListCalendarsResponse]
    UpdateCalendar: _Method[UpdateCalendarRequest, Calendar]
    DeleteCalendar: _Method[DeleteCalendarRequest, _empty.Empty]

class ExecutionService:
    Enqueue: _Method[EnqueueRequest, EnqueueResponse]
    EnqueueBatch: _Method[EnqueueBatchRequest, EnqueueBatchResponse]
    GetExecution: _Method[GetExecutionRequest, Execution]
    ListExecutions: _Method[ListExecutionsRequest, ListExecutionsResponse]
    AwaitExecution: _Method[AwaitExecutionRequest, Execution]
    CancelExecution: _Method[CancelExecutionRequest, Execution]
    AbandonExecution: _Method[AbandonExecutionRequest, Execution]
    DeleteExecution: _Method[DeleteExecutionRequest, _empty.Empty]
    RequeueExecutions: _Method[RequeueExecutionsRequest, RequeueExecutionsResponse]
    DiscardExecutions: _Method[DiscardExecutionsRequest, Operation]
    CancelExecutions: _Method[CancelExecutionsRequest, Operation]
    ListLogs: _Method[ListLogsRequest, ListLogsResponse]
    SearchLogs: _Method[SearchLogsRequest, SearchLogsResponse]
    ListOutcomes: _Method[ListOutcomesRequest, ListOutcomesResponse]
    GetFlow: _Method[GetFlowRequest, GetFlowResponse]
    ApproveExecution: _Method[ApproveExecutionRequest, Execution]
    RefuseExecution: _Method[RefuseExecutionRequest, Execution]
    GetRunPlan: _Method[GetRunPlanRequest, RunPlan]
    PreviewRun: _Method[PreviewRunRequest, RunPlan]
    RunCommand: _Method[RunCommandRequest, Execution]
    GetExecutionChanges: _Method[GetExecutionChangesRequest, ExecutionChanges]

class WorkerService:
    OpenSession: _Method[OpenSessionRequest, OpenSessionResponse]
    KeepAlive: _Method[KeepAliveRequest, KeepAliveResponse]
    LeaseExecutions: _Method[LeaseExecutionsRequest, LeaseExecutionsResponse]
    ExtendLease: _Method[ExtendLeaseRequest, ExtendLeaseResponse]
    CompleteExecution: _Method[CompleteExecutionRequest, CompleteExecutionResponse]
    FailExecution: _Method[FailExecutionRequest, FailExecutionResponse]
    AppendLogs: _Method[AppendLogsRequest, AppendLogsResponse]
    ReportProgress: _Method[ReportProgressRequest, ReportProgressResponse]
    ListChildResults: _Method[ListChildResultsRequest, ListChildResultsResponse]
    CheckWorkspaces: _Method[CheckWorkspacesRequest, CheckWorkspacesResponse]
    CloseSession: _Method[CloseSessionRequest, _empty.Empty]
    ReportRun: _Method[ReportRunRequest, ReportRunResponse]
    ListWorkers: _Method[ListWorkersRequest, ListWorkersResponse]
    GetWorker: _Method[GetWorkerRequest, Worker]
    DrainWorker: _Method[DrainWorkerRequest, Worker]

class QueueService:
    GetQueue: _Method[GetQueueRequest, Queue]
    ListQueues: _Method[ListQueuesRequest, ListQueuesResponse]
    UpdateQueue: _Method[UpdateQueueRequest, Queue]
    PauseQueue: _Method[PauseQueueRequest, Queue]
    ResumeQueue: _Method[ResumeQueueRequest, Queue]
    PurgeQueue: _Method[PurgeQueueRequest, Operation]
    ReprioritizeQueue: _Method[ReprioritizeQueueRequest, Operation]
    CreatePool: _Method[CreatePoolRequest, Pool]
    GetPool: _Method[GetPoolRequest, Pool]
    ListPools: _Method[ListPoolsRequest, ListPoolsResponse]
    UpdatePool: _Method[UpdatePoolRequest, Pool]
    DeletePool: _Method[DeletePoolRequest, _empty.Empty]
    ListHolds: _Method[ListHoldsRequest, ListHoldsResponse]
    ReleaseHold: _Method[ReleaseHoldRequest, HoldRecord]
    Freeze: _Method[FreezeRequest, FreezeRecord]
    Unfreeze: _Method[UnfreezeRequest, FreezeRecord]
    ListFreezes: _Method[ListFreezesRequest, ListFreezesResponse]

class ClusterService:
    GetStatus: _Method[GetStatusRequest, ClusterStatus]
    ListMembers: _Method[ListMembersRequest, ListMembersResponse]
    GetEndpoints: _Method[GetEndpointsRequest, Endpoints]
    AddMember: _Method[AddMemberRequest, ClusterMember]
    PromoteMember: _Method[PromoteMemberRequest, ClusterMember]
    MoveMember: _Method[MoveMemberRequest, ClusterMember]
    RemoveMember: _Method[RemoveMemberRequest, _empty.Empty]
    ReplaceMember: _Method[ReplaceMemberRequest, ReplaceMemberResponse]
    TransferLeadership: _Method[TransferLeadershipRequest, TransferLeadershipResponse]
    CheckConsistency: _Method[CheckConsistencyRequest, CheckConsistencyResponse]
    Release: _Method[ReleaseRequest, ReleaseResponse]
    ConfirmTime: _Method[ConfirmTimeRequest, ConfirmTimeResponse]
    UpdateZones: _Method[UpdateZonesRequest, UpdateZonesResponse]
    GetZones: _Method[GetZonesRequest, ZoneData]

class EventService:
    PublishEvents: _Method[PublishEventsRequest, PublishEventsResponse]
    GetEvent: _Method[GetEventRequest, Event]
    ListEvents: _Method[ListEventsRequest, ListEventsResponse]
    CancelEvent: _Method[CancelEventRequest, _empty.Empty]
    TraceEvent: _Method[TraceEventRequest, TraceEventResponse]
    ReplayEvents: _Method[ReplayEventsRequest, Operation]
    CreateEventType: _Method[CreateEventTypeRequest, EventType]
    GetEventType: _Method[GetEventTypeRequest, EventType]
    ListEventTypes: _Method[ListEventTypesRequest, ListEventTypesResponse]
    UpdateEventType: _Method[UpdateEventTypeRequest, EventType]
    DeleteEventType: _Method[DeleteEventTypeRequest, _empty.Empty]

class ConsumerService:
    CreateConsumer: _Method[CreateConsumerRequest, Consumer]
    GetConsumer: _Method[GetConsumerRequest, Consumer]
    ListConsumers: _Method[ListConsumersRequest, ListConsumersResponse]
    UpdateConsumer: _Method[UpdateConsumerRequest, Consumer]
    DeleteConsumer: _Method[DeleteConsumerRequest, _empty.Empty]
    PauseConsumer: _Method[PauseConsumerRequest, Consumer]
    ResumeConsumer: _Method[ResumeConsumerRequest, Consumer]
    SeekConsumer: _Method[SeekConsumerRequest, Consumer]
    Fetch: _Method[FetchRequest, FetchResponse]
    Acknowledge: _Method[AcknowledgeRequest, AcknowledgeResponse]
    Reject: _Method[RejectRequest, RejectResponse]
    ReleaseDeliveries: _Method[ReleaseDeliveriesRequest, ReleaseDeliveriesResponse]
    ExtendDeliveries: _Method[ExtendDeliveriesRequest, ExtendDeliveriesResponse]
    ListDeadLetters: _Method[ListDeadLettersRequest, ListDeadLettersResponse]
    RequeueDeadLetters: _Method[RequeueDeadLettersRequest, Operation]
    DiscardDeadLetters: _Method[DiscardDeadLettersRequest, Operation]

class HostService:
    ListHosts: _Method[ListHostsRequest, ListHostsResponse]
    GetHost: _Method[GetHostRequest, Host]
    DrainHost: _Method[DrainHostRequest, Pause]
    ResumeHost: _Method[ResumeHostRequest, _empty.Empty]
    PreviewDrain: _Method[PreviewDrainRequest, PreviewDrainResponse]
    AddHost: _Method[AddHostRequest, AddHostResponse]
    AssignHost: _Method[AssignHostRequest, AssignHostResponse]
    ForgetHost: _Method[ForgetHostRequest, ForgetHostResponse]

class JobService:
    CreateJob: _Method[CreateJobRequest, Job]
    GetJob: _Method[GetJobRequest, Job]
    ListJobs: _Method[ListJobsRequest, ListJobsResponse]
    SummarizeJobs: _Method[SummarizeJobsRequest, SummarizeJobsResponse]
    ListJobDays: _Method[ListJobDaysRequest, ListJobDaysResponse]
    UpdateJob: _Method[UpdateJobRequest, Job]
    RenameJob: _Method[RenameJobRequest, Job]
    DeleteJob: _Method[DeleteJobRequest, _empty.Empty]
    EnableJob: _Method[EnableJobRequest, Job]
    DisableJob: _Method[DisableJobRequest, Job]
    ExecuteJob: _Method[ExecuteJobRequest, Execution]
    ApplyJobs: _Method[ApplyJobsRequest, ApplyJobsResponse]
    ListJobVersions: _Method[ListJobVersionsRequest, ListJobVersionsResponse]
    GetJobVersion: _Method[GetJobVersionRequest, JobRevision]
    RollbackJob: _Method[RollbackJobRequest, Job]

class SettingsService:
    GetSettings: _Method[GetSettingsRequest, Settings]
    UpdateSettings: _Method[UpdateSettingsRequest, Settings]
    ListSettingsHistory: _Method[ListSettingsHistoryRequest, ListSettingsHistoryResponse]

class MaintenanceService:
    CreateBackup: _Method[CreateBackupRequest, CreateBackupResponse]
    SetLogLevel: _Method[SetLogLevelRequest, _empty.Empty]
    Compact: _Method[CompactRequest, CompactResponse]

class ModuleService:
    GetBundle: _Method[GetBundleRequest, Bundle]
    ApplyModule: _Method[ApplyModuleRequest, ApplyModuleResponse]
    GetModule: _Method[GetModuleRequest, Module]
    ListModules: _Method[ListModulesRequest, ListModulesResponse]
    EnableModule: _Method[EnableModuleRequest, Module]
    DisableModule: _Method[DisableModuleRequest, Module]
    RollbackModule: _Method[RollbackModuleRequest, Module]
    DeleteModule: _Method[DeleteModuleRequest, _empty.Empty]
    CallHook: _Method[CallHookRequest, PublishEventsResponse]
    ValidateManifest: _Method[ValidateManifestRequest, ValidateManifestResponse]

class NoticeService:
    GetNoticeSettings: _Method[GetNoticeSettingsRequest, NoticeSettings]
    UpdateNoticeSettings: _Method[UpdateNoticeSettingsRequest, NoticeSettings]
    CreateNoticeChannel: _Method[CreateNoticeChannelRequest, NoticeChannel]
    GetNoticeChannel: _Method[GetNoticeChannelRequest, NoticeChannel]
    ListNoticeChannels: _Method[ListNoticeChannelsRequest, ListNoticeChannelsResponse]
    UpdateNoticeChannel: _Method[UpdateNoticeChannelRequest, NoticeChannel]
    DeleteNoticeChannel: _Method[DeleteNoticeChannelRequest, _empty.Empty]
    ListNotices: _Method[ListNoticesRequest, ListNoticesResponse]
    DiscardNotices: _Method[DiscardNoticesRequest, DiscardNoticesResponse]
    TestNotice: _Method[TestNoticeRequest, TestNoticeResponse]
    ListIncidents: _Method[ListIncidentsRequest, ListIncidentsResponse]
    AcknowledgeIncident: _Method[AcknowledgeIncidentRequest, Incident]
    CreateSilence: _Method[CreateSilenceRequest, Silence]
    ListSilences: _Method[ListSilencesRequest, ListSilencesResponse]
    DeleteSilence: _Method[DeleteSilenceRequest, _empty.Empty]

class SecretService:
    CreateSecret: _Method[CreateSecretRequest, Secret]
    GetSecret: _Method[GetSecretRequest, Secret]
    ListSecrets: _Method[ListSecretsRequest, ListSecretsResponse]
    UpdateSecret: _Method[UpdateSecretRequest, Secret]
    DeleteSecret: _Method[DeleteSecretRequest, DeleteSecretResponse]
    GetSecretKeys: _Method[GetSecretKeysRequest, SecretKeys]
    RotateSecretKey: _Method[RotateSecretKeyRequest, RotateSecretKeyResponse]
    ResolveSecrets: _Method[ResolveSecretsRequest, ResolveSecretsResponse]

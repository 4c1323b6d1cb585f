// Made by tools/generate; do not edit.
type DurationPart = `${number}${"us" | "ms" | "s" | "m" | "min" | "h" | "d" | "w"}`;
/** A number of seconds, or a text such as "500ms", "10m" or "1h30m". */
export type Duration = number | DurationPart | `${DurationPart}${DurationPart}${string}`;
/** A number of bytes, or a text such as "512MiB". */
export type Size = number | `${number}${"B" | `${"K" | "M" | "G" | "T"}${"" | "iB"}`}`;
type Dashed<T> = T extends `${infer First}_${infer Rest}` ? `${First}-${Dashed<Rest>}` : T;
/** A value of an enum, such as "BUFFER_ONE", "buffer_one" or "buffer-one". */
export type Choice<T extends string> = T | Lowercase<T> | Dashed<Lowercase<T>>;
export type Access_Role = "ROLE_UNSPECIFIED" | "VIEWER" | "OPERATOR" | "PUBLISHER" | "WORKER" | "ADMIN" | "ANYONE" | "RUNNER" | "BACKUP" | "SYNCER" | "APPROVER" | "REPORTER";
export type Warning_Code = "CODE_UNSPECIFIED" | "FIELD_WITHOUT_EFFECT" | "SECRET_UNAVAILABLE" | "HANDLER_NOT_IN_BUNDLE" | "HANDLER_INVALID" | "HANDLER_NOT_CHECKED" | "NO_MAIL_DOMAIN" | "NOTIFICATIONS_BLOCKED" | "NO_WORKER" | "MODULE_DISABLED" | "JOB_DELETED" | "MODULE_OUT_OF_SYNC" | "SCHEDULE_DELETED_BY_OMISSION" | "PLACEMENT_CHANGED" | "OWNER_CHANGED" | "MORE_WARNINGS" | "SCHEDULES_NOT_RESTORED" | "CLOCK_JUMPED" | "CLUSTER_TIME_AHEAD" | "WORKER_FAILED" | "MEMBER_NOT_REPORTING" | "MEMBER_SILENT" | "MEMBER_UNREACHABLE" | "CLUSTER_HELD" | "UPGRADE_INCOMPLETE" | "STATE_DISPUTED" | "CERTIFICATE_VALIDITY" | "CERTIFICATE_FILES" | "PLAINTEXT_ALLOWED" | "SECRET_KEY_UNAVAILABLE" | "NODE_WORKER_FAILED" | "ADMIN_TOKEN_EXPIRING" | "HEARTBEAT_FAILING" | "WORKER_IDLE" | "WORKERS_SILENT" | "WORKERS_ON_ABSENT_HOSTS" | "WORKERS_DRAINING" | "IDEMPOTENCY_KEYS_HIGH" | "STEP_JOB_MISSING" | "OVERLOADED" | "NO_PROGRESS" | "MEMBER_IMPAIRED" | "SLOW_SYNCS" | "UNDONE_BY_SYNC" | "HOSTS_OMITTED" | "HOSTS_DIFFER" | "TEAM_SYNC_FAILED" | "STOP_UNDONE" | "MEMBER_MOVED" | "WORK_ORPHANED" | "RUN_IN_PROGRESS" | "RUN_OVERLAPS" | "FAILURE_OPEN" | "LATER_SUCCESS" | "SCHEDULE_VALUES_DIFFER" | "OTHER_SUCCESS" | "OUTCOME_UNKNOWN" | "CHANGED_BY_UPGRADE" | "STEPS_START_AT_ONCE";
export type RetryPolicy_Backoff = "BACKOFF_UNSPECIFIED" | "FIXED" | "EXPONENTIAL";
export type RetryPolicy_OnLost = "ON_LOST_UNSPECIFIED" | "REPEAT" | "FAIL";
export type Deduplication_Conflict = "CONFLICT_UNSPECIFIED" | "KEEP" | "REPLACE" | "AFTER" | "REFUSE" | "THROTTLE" | "DEBOUNCE";
export type Target_Mode = "MODE_UNSPECIFIED" | "ONE" | "COUNT" | "ALL";
export type Isolation_Mode = "MODE_UNSPECIFIED" | "HOST" | "SANDBOX";
export type NotifyPolicy_Kind = "KIND_UNSPECIFIED" | "FAILED" | "RECOVERED" | "RAN_TOO_LONG" | "DID_NOT_START" | "NO_SUCCESS" | "APPROVAL_WANTED" | "OUTPUT" | "WORKER_LOST" | "CLUSTER" | "SUMMARY";
export type JobHealth_State = "STATE_UNSPECIFIED" | "HEALTHY" | "FAILING" | "OVERDUE" | "STUCK" | "STALE";
export type JobHealth_Reason = "REASON_UNSPECIFIED" | "LAST_RUN_FAILED" | "RUNNING_TOO_LONG" | "RUNS_SKIPPED" | "WORKER_LOST" | "NO_WORKER" | "WAITING_TOO_LONG" | "PAUSED" | "NO_RECENT_SUCCESS" | "STOP_FAILED" | "SUCCESS_MISSING" | "STOPPED" | "PAUSE_IMPOSED" | "HOST_LEFT_OUT" | "WORK_SKIPPED" | "RUNS_TWICE" | "TIMES_OWED";
export type LogPolicy_Overflow = "OVERFLOW_UNSPECIFIED" | "TRUNCATE" | "FAIL";
export type Machine_Kind = "KIND_UNSPECIFIED" | "NODE" | "WORKER" | "POOL";
export type Operation_Kind = "KIND_UNSPECIFIED" | "REQUEUE" | "DISCARD" | "CANCEL" | "PURGE" | "REPRIORITIZE" | "BACKFILL" | "REPLAY";
export type Operation_State = "STATE_UNSPECIFIED" | "RUNNING" | "SUCCEEDED" | "FAILED" | "CANCELLED" | "DRY_RUN";
export type Schedule_Overlap = "OVERLAP_UNSPECIFIED" | "ALLOW" | "SKIP" | "BUFFER_ONE" | "BUFFER_ALL" | "CANCEL_OTHER" | "TERMINATE_OTHER";
export type Schedule_CatchUp = "CATCH_UP_UNSPECIFIED" | "LATEST" | "EACH" | "NOTHING";
export type Interval_Unit = "UNIT_UNSPECIFIED" | "SECOND" | "MINUTE" | "HOUR" | "DAY" | "WEEK" | "MONTH" | "YEAR";
export type ForecastResponse_Outlook = "OUTLOOK_UNSPECIFIED" | "EXPECTED" | "EXCLUDED" | "SUSPENDED";
export type Skip_Reason = "REASON_UNSPECIFIED" | "OVERLAP" | "BUFFER_FULL" | "PAUSED" | "MISSED" | "FROZEN" | "EXCLUDED" | "ASKED" | "DISABLED" | "HELD" | "QUEUE_FULL" | "ALREADY_RAN";
export type ScheduledTimes_State = "STATE_UNSPECIFIED" | "OPEN" | "DONE" | "FAILED" | "MISSED" | "SKIPPED" | "DISMISSED";
export type Execution_State = "STATE_UNSPECIFIED" | "PENDING" | "RUNNING" | "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | "DELAYED" | "BLOCKED" | "EXPIRED";
export type Execution_ChildPolicy = "CHILD_POLICY_UNSPECIFIED" | "FAIL_PARENT" | "CONTINUE" | "IGNORE";
export type Execution_Origin = "ORIGIN_UNSPECIFIED" | "CALL" | "MANUAL" | "SCHEDULE" | "EVENT" | "PARENT" | "REQUEUE" | "BACKFILL" | "HANDLER" | "BOOT";
export type OmittedHosts_Reason = "REASON_UNSPECIFIED" | "ABSENT" | "SSH_HOST" | "UNSUITABLE";
export type Waiting_Reason = "REASON_UNSPECIFIED" | "NOT_BEFORE" | "PARENTS" | "APPROVAL" | "QUEUE_PAUSED" | "JOB_DISABLED" | "JOB_LIMIT" | "KEY_LIMIT" | "POOL" | "RATE" | "WINDOW" | "HELD" | "NO_WORKER" | "NO_CAPACITY" | "BEHIND" | "FROZEN" | "QUEUE_LIMIT" | "PREDECESSOR" | "CHILDREN" | "REPORT";
export type Waiting_Subject = "SUBJECT_UNSPECIFIED" | "JOB" | "MODULE" | "QUEUE" | "SHARED_POOL";
export type Attempt_Outcome = "OUTCOME_UNSPECIFIED" | "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | "LOST" | "MEMORY" | "INTERRUPTED" | "SNOOZED";
export type ApprovalState_Decision = "DECISION_UNSPECIFIED" | "WAITING" | "APPROVED" | "REFUSED" | "EXPIRED";
export type EnqueueResponse_Disposition = "DISPOSITION_UNSPECIFIED" | "CREATED" | "KEPT" | "REPLACED" | "AFTER" | "THROTTLED" | "DEBOUNCED";
export type RequeuePlan_Reason = "REASON_UNSPECIFIED" | "KEPT" | "STILL_SKIPPED" | "UNFINISHED" | "NOT_RUN" | "REQUESTED" | "FOLLOWS" | "UNDONE" | "POSSIBLY_UNDONE" | "CHANGED" | "LIST_NEEDED" | "WORKSPACE_GONE" | "PAYLOAD_CHANGED" | "ALL_COMPLETED" | "TREATED_AS_DONE" | "INPUTS_MAY_CHANGE" | "KEPT_WITH_OLD_INPUTS" | "KEPT_DESPITE_EDIT" | "HOST_GONE" | "CLEANS_UP_FIRST";
export type LogLine_Stream = "STREAM_UNSPECIFIED" | "STDOUT" | "STDERR" | "SYSTEM";
export type SearchLogsResponse_Limit = "LIMIT_UNSPECIFIED" | "MATCHES" | "BYTES" | "TIME";
export type RunPlan_Value_Source = "SOURCE_UNSPECIFIED" | "REQUEST" | "SCHEDULE" | "EARLIER_RUN" | "JOB_DEFAULT";
export type ExecutionChanges_Change_Kind = "KIND_UNSPECIFIED" | "DEFINITION" | "BUNDLE" | "SECRET" | "HOST" | "PARAMETER";
export type Hold_Scope = "SCOPE_UNSPECIFIED" | "KEY" | "QUEUE" | "POOL" | "JOB";
export type LogChunk_Compression = "COMPRESSION_UNSPECIFIED" | "NONE";
export type CrashReport_Evidence = "EVIDENCE_UNSPECIFIED" | "PROCESSES_GONE" | "REBOOTED";
export type Worker_State = "STATE_UNSPECIFIED" | "ACTIVE" | "DRAINING" | "DRAINED";
export type FreezeRequest_Scope = "SCOPE_UNSPECIFIED" | "SCHEDULES" | "QUEUES" | "MODULES" | "EVERYTHING";
export type ClusterMember_Role = "ROLE_UNSPECIFIED" | "LEADER" | "FOLLOWER" | "CANDIDATE" | "LEARNER" | "LEAVING" | "ANNOUNCED";
export type ClusterMember_DiskLevel = "DISK_LEVEL_UNSPECIFIED" | "NORMAL" | "LOW" | "CRITICAL";
export type ClusterMember_Transport = "TRANSPORT_UNSPECIFIED" | "PLAINTEXT" | "MIXED" | "TLS";
export type ClusterMember_Impairment = "IMPAIRMENT_UNSPECIFIED" | "LOG_SYNC" | "STATE_WRITE" | "STATE_READ" | "EVENT_LOOP" | "REPLICATION";
export type CertificateTerm_Use = "USE_UNSPECIFIED" | "NODE" | "INTERMEDIATE" | "AUTHORITY" | "CONSOLE" | "CONSOLE_INTERMEDIATE";
export type Alert_Kind = "KIND_UNSPECIFIED" | "UNHEALTHY_JOB" | "ABSENT_HOST" | "UNREACHABLE_RECIPIENT" | "LAGGING_CONSUMER" | "EXPIRING_TOKEN" | "NO_PROGRESS" | "IMPAIRED_NODE" | "LOCKED_OUT_AUTHOR" | "FAILING_LOG_BUCKET" | "DEAD_LETTERS";
export type ReplaceMemberResponse_Step = "STEP_UNSPECIFIED" | "EXPECTED" | "CATCHING_UP" | "DONE";
export type ReleaseRequest_MakeUp = "MAKE_UP_UNSPECIFIED" | "NOTHING" | "LATEST" | "EACH";
export type Consumer_Mode = "MODE_UNSPECIFIED" | "STRICT" | "KEYED" | "FREE";
export type Host_State = "STATE_UNSPECIFIED" | "ONLINE" | "AWAY";
export type Host_AwayReason = "AWAY_REASON_UNSPECIFIED" | "DISCONNECTED" | "LOST" | "SILENT" | "UNREACHABLE" | "NO_WORKER";
export type FlowStep_When = "WHEN_UNSPECIFIED" | "SUCCESS" | "FAILURE" | "ALWAYS";
export type JobRevision_Cause = "CAUSE_UNSPECIFIED" | "CREATED" | "UPDATED" | "DEPLOYED" | "ENABLED" | "DISABLED" | "SCHEDULE_CHANGED" | "ROLLED_BACK" | "UPGRADED";
export type DeleteJobRequest_LiveExecutions = "LIVE_EXECUTIONS_UNSPECIFIED" | "REFUSE" | "CANCEL" | "ORPHAN";
export type ApplyJobsResponse_Item_Change = "CHANGE_UNSPECIFIED" | "CREATED" | "UPDATED" | "UNCHANGED" | "DELETED";
export type DiagnoseResponse_Verdict = "VERDICT_UNSPECIFIED" | "GOOD" | "WARNING" | "BAD";
export type Module_State = "STATE_UNSPECIFIED" | "ENABLED" | "DISABLED";
export type Module_Route_SignatureScheme = "SIGNATURE_SCHEME_UNSPECIFIED" | "HMAC" | "GITLAB_TOKEN" | "STANDARD_WEBHOOKS" | "STRIPE" | "SLACK" | "SVIX";
export type NoticeChannel_Format = "FORMAT_UNSPECIFIED" | "JSON" | "SLACK";
export type JobNotice_State = "STATE_UNSPECIFIED" | "WAITING" | "SENDING" | "DELIVERED" | "DISCARDED" | "REJECTED" | "SUPERSEDED";
export interface Access {  }
export interface AccessInput {  }
export interface Selection { filter: string; ids: string[]; }
export interface SelectionInput { filter?: string; ids?: ReadonlyArray<string>; }
export interface Count { name: string; count: number; }
export interface CountInput { name?: string; count?: number; }
export interface Warning { code: Warning_Code; subjects: string[]; message: string; }
export interface WarningInput { code?: Choice<Warning_Code>; subjects?: ReadonlyArray<string>; message?: string; }
export interface ListNote { stoppedEarly: boolean; scanned: number; }
export interface ListNoteInput { stoppedEarly?: boolean; scanned?: number; }
export interface TimeRange { startTime?: Date; endTime?: Date; }
export interface TimeRangeInput { startTime?: Date | string; endTime?: Date | string; }
export interface RetryPolicy { retries?: number; backoff: RetryPolicy_Backoff; delay?: number; maxDelay?: number; jitterPercent: number; multiplierPermille: number; lostLimit: number; finalExitCodes: number[]; onLost: RetryPolicy_OnLost; }
export interface RetryPolicyInput {
  /**  */ retries?: number;
  /** Whether the delay between attempts grows or stays fixed. Default: `exponential`. */ backoff?: Choice<RetryPolicy_Backoff>;
  /** The delay before the first retry. Default: 1s. */ delay?: Duration;
  /** The maximum delay between attempts. Default: 5m. */ maxDelay?: Duration;
  /** The random variation of each retry delay, from 0 to 100 percent. Default: 20.  In an API request that sets `backoff`, `delay` or `max_delay`, an absent value means no jitter. */ jitterPercent?: number;
  /** The multiplier for exponential backoff in thousandths, from 1000 to 100000; 2000 doubles each delay. Default: 2000. */ multiplierPermille?: number;
  /** Fail the execution after this many attempts in a row (1 to 100) have lost their worker. Default: 3.  Such attempts end as LOST. The execution then fails with the reason POISONED. Unless the limit is 1, an execution that is lost together with others gets up to two more attempts. */ lostLimit?: number;
  /** Exit codes from 1 to 255 after which the execution is not retried. */ finalExitCodes?: ReadonlyArray<number>;
  /** Whether to start another attempt or fail the execution when an attempt loses its worker or is interrupted. Default: `fail` for a command without retries, and otherwise `repeat`.  Such attempts end as LOST or INTERRUPTED. A cleanup step is repeated unless this field says `fail`. */ onLost?: Choice<RetryPolicy_OnLost>; }
export interface Timeouts { attempt?: number; total?: number; progress?: number; startWithin?: number; finishWithin?: number; killGrace?: number; withoutContact?: number; maxOverrun?: number; }
export interface TimeoutsInput {
  /** The maximum duration of one attempt. Default: 5m for a handler, and no limit for a command. */ attempt?: Duration;
  /** The maximum duration of an execution, including waits and retries.  The time counts from when the execution could first start. An execution that exceeds the limit ends as TIMEOUT. */ total?: Duration;
  /** Stop an attempt that reports no progress and writes no output for this long.  The attempt ends as TIMEOUT. */ progress?: Duration;
  /** Expire an execution that has not started this long after its scheduled time.  The execution ends as EXPIRED. */ startWithin?: Duration;
  /** Report an execution as late if it is still unfinished this long after its earliest allowed start. The execution continues.  The cluster publishes the event `execution.late` and sends a notification. */ finishWithin?: Duration;
  /** The time between SIGTERM and SIGKILL when an attempt is stopped. Default: the cluster's setting.  The default comes from the cluster setting `kill_grace`. */ killGrace?: Duration;
  /** How long an attempt may keep running after its worker has lost contact with the cluster, such as 6h. This is in addition to the worker's session timeout. Default: 1h for a command that starts at most once, and otherwise 0.  The session timeout is the cluster setting `session_ttl`. The execution is not started elsewhere meanwhile. */ withoutContact?: Duration;
  /** How long to wait for a timed-out handler that a library's worker cannot stop. Default: 1h.  The attempt keeps running meanwhile, so it holds its limits and is not retried. If the handler could not notice the timeout, its outcome counts. With 0, the attempt ends after the kill grace period. */ maxOverrun?: Duration; }
export interface Concurrency { limit: number; limitPerKey: number; keyPointer: string; }
export interface ConcurrencyInput {
  /** The maximum number of executions that run at the same time. Default: 0, which means no limit. */ limit?: number;
  /** The maximum number of executions with the same concurrency key that run at the same time. Default: 0, which means no limit. */ limitPerKey?: number;
  /** A JSON pointer to the concurrency key in the payload, such as /host. A key that is given when the job is run takes precedence. */ keyPointer?: string; }
export interface RateLimit { permits: number; period?: number; burst: number; keyPointer: string; }
export interface RateLimitInput { permits?: number; period?: Duration; burst?: number; keyPointer?: string; }
export interface Deduplication { conflict: Deduplication_Conflict; keyPointer: string; window?: number; key: string; }
export interface DeduplicationInput {
  /** What happens to a new execution when an earlier execution still holds the same deduplication key. Default: `keep`. */ conflict?: Choice<Deduplication_Conflict>;
  /** A JSON pointer to the deduplication key in the payload, such as /host. Default: the whole payload.  A `dedup_key` in the request takes precedence. */ keyPointer?: string;
  /** The time window, at most 31 days, for handling duplicates with `throttle` or `debounce`. Both require a window. */ window?: Duration;
  /** A constant deduplication key, such as all. It makes executions duplicates of each other, whatever their payloads are.  It cannot be combined with `key_pointer`. A `dedup_key` in the request takes precedence. */ key?: string; }
export interface Placement { required: string; preferred: string; }
export interface PlacementInput { required?: string; preferred?: string; }
export interface Target { mode: Target_Mode; count: number; wave: number; wavePause?: number; stopAfter: number; waitForHost?: number; seenWithin?: number; wavePercent: number; canary: number; }
export interface TargetInput { mode?: Choice<Target_Mode>; count?: number; wave?: number | `${number}%`; wavePause?: Duration; stopAfter?: number; waitForHost?: Duration; seenWithin?: Duration; wavePercent?: number; canary?: number; }
export interface PoolClaim { pool: string; units: number; }
export interface PoolClaimInput { pool?: string; units?: number; }
export interface ResourceLimits { memoryBytes: number; cpuTime?: number; processes: number; openFiles: number; fileBytes: number; scratchBytes: number; cpuPermille: number; network: boolean; strict: boolean; }
export interface ResourceLimitsInput {
  /** The maximum memory of all processes of an attempt, such as 512MiB. An attempt that exceeds it is killed. */ memoryBytes?: Size;
  /** The maximum CPU time of each process of an attempt, such as 90s. */ cpuTime?: Duration;
  /** The maximum number of processes and threads of an attempt. Default: 256. */ processes?: number;
  /** The maximum number of open files of each process. Default: 1024. */ openFiles?: number;
  /** The maximum size of a file that an attempt writes. Default: 1GiB for a handler, and no limit for a command. */ fileBytes?: Size;
  /** The maximum size of an attempt's scratch directory. */ scratchBytes?: Size;
  /** The maximum CPU use of an attempt, where 1000 is one core and 500 is half a core. */ cpuPermille?: number;
  /** Give a sandboxed job access to the host's network. A job without a sandbox always has access. */ network?: boolean;
  /** Run only on hosts whose control groups enforce the limits on memory, processes and CPU use. Other hosts enforce them by sampling, so an attempt can briefly exceed them. */ strict?: boolean;
  /** The maximum CPU time of each process of an attempt, such as 90s. */ cpuMilliseconds?: Duration; }
export interface Approval { by: Access_Role; notSelf: boolean; expiresAfter?: number; approvers: string[]; notEditor: boolean; }
export interface ApprovalInput { by?: Choice<Access_Role>; notSelf?: boolean; expiresAfter?: Duration; approvers?: ReadonlyArray<string>; notEditor?: boolean; }
export interface Retention { completed?: Retention_Rule; failed?: Retention_Rule; cancelled?: Retention_Rule; keepLast?: number; }
export interface RetentionInput { completed?: Retention_RuleInput; failed?: Retention_RuleInput; cancelled?: Retention_RuleInput; keepLast?: number; }
export interface Retention_Rule { age?: number; count: number; bytes: number; }
export interface Retention_RuleInput { age?: Duration; count?: number; bytes?: Size; }
export interface SecretReference { name: string; environment?: string; descriptor?: number; file?: string; }
export interface SecretReferenceInput { name?: string; environment?: string; descriptor?: number; file?: string; }
export interface Isolation {  }
export interface IsolationInput {  }
export interface MaskingPolicy { defaults?: boolean; rules: string[]; }
export interface MaskingPolicyInput { defaults?: boolean; rules?: ReadonlyArray<string>; }
export interface NotifyPolicy { to: string[]; on: NotifyPolicy_Kind[]; longerThan?: number; startWithin?: number; successWithin?: number; remindEvery?: number; afterFailures: number; once: boolean; stoppedFor?: number; ignoreDisabled: boolean; }
export interface NotifyPolicyInput { to?: ReadonlyArray<string>; on?: ReadonlyArray<Choice<NotifyPolicy_Kind>>; longerThan?: Duration; startWithin?: Duration; successWithin?: Duration; remindEvery?: Duration; afterFailures?: number; once?: boolean; stoppedFor?: Duration; ignoreDisabled?: boolean; }
export interface JobHealth { state: JobHealth_State; reason: JobHealth_Reason; message: string; nextStep: string; sinceTime?: Date; execution: string; host: string; count: number; limit?: number; usualDuration?: number; detail: string; step: string; cause: string; subject: string; watched: boolean; rerun: string; nextCommand: string; }
export interface JobHealthInput { state?: Choice<JobHealth_State>; reason?: Choice<JobHealth_Reason>; message?: string; nextStep?: string; sinceTime?: Date | string; execution?: string; host?: string; count?: number; limit?: Duration; usualDuration?: Duration; detail?: string; step?: string; cause?: string; subject?: string; watched?: boolean; rerun?: string; nextCommand?: string; }
export interface LogPolicy { limitBytes: number; overflow: LogPolicy_Overflow; }
export interface LogPolicyInput { limitBytes?: Size; overflow?: Choice<LogPolicy_Overflow>; }
export interface ExclusionWindow { cron: string; span?: number; zone: string; note: string; }
export interface ExclusionWindowInput {
  /** A cron expression for the times at which the window begins. */ cron?: string;
  /** The duration of the window in elapsed time, from 1 second to 366 days. */ span?: Duration;
  /** The IANA time zone of `cron`. The default is the zone of the calendar or schedule, and UTC for a queue. */ zone?: string;
  /** A note that explains the window. */ note?: string;
  /** The IANA time zone of `cron`. The default is the zone of the calendar or schedule, and UTC for a queue. */ timezone?: string; }
export interface TraceContext { traceparent: string; }
export interface TraceContextInput { traceparent?: string; }
export interface EventDraft { name: string; payload?: any; contentType: string; source: string; key: string; headers: Record<string, string>; notBeforeTime?: Date; causation: string; correlation: string; }
export interface EventDraftInput {
  /** The name of the event, such as `vm.created`. Required. */ name?: string;
  /** The event's data, up to the size in the setting `event_bytes`. */ payload?: unknown;
  /** The media type of `payload`. The default is `application/json`. */ contentType?: string;
  /** The system that the event comes from. */ source?: string;
  /** The entity that the event is about. Ordering and coalescing use this key. */ key?: string;
  /** Additional metadata, which filters can match. */ headers?: Record<string, string>;
  /** Delays the event: it is not published before this time, which may be up to 366 days ahead. */ notBeforeTime?: Date | string;
  /** The ID of the event or execution that caused this event. */ causation?: string;
  /** The ID of the event or execution at the root of the chain of causes. */ correlation?: string;
  /** Delays the event: it is not published before this time, which may be up to 366 days ahead. */ notBefore?: Date | string; }
export interface ItemError { code: number; reason: string; message: string; field: string; retryAfter?: number; }
export interface ItemErrorInput { code?: number; reason?: string; message?: string; field?: string; retryAfter?: Duration; }
export interface FieldChange { field: string; before: string; after: string; }
export interface FieldChangeInput { field?: string; before?: string; after?: string; }
export interface Empty {  }
export interface EmptyInput {  }
export interface FieldMask { paths: string[]; }
export interface FieldMaskInput { paths?: ReadonlyArray<string>; }
export interface Token { id: string; principal: string; expireTime?: Date; subject: string; previousExpireTime?: Date; parent: string; fixedExpiry: boolean; renewable: boolean; renewTime?: Date; displayName: string; createTime?: Date; creator: string; machine?: Machine; }
export interface TokenInput { id?: string; principal?: string; expireTime?: Date | string; subject?: string; previousExpireTime?: Date | string; parent?: string; fixedExpiry?: boolean; renewable?: boolean; renewTime?: Date | string; displayName?: string; createTime?: Date | string; creator?: string; machine?: MachineInput; }
export interface Machine { kind: Machine_Kind; name: string; labels: Record<string, string>; host: string; ticket: boolean; replacesLiveMember: boolean; }
export interface MachineInput { kind?: Choice<Machine_Kind>; name?: string; labels?: Record<string, string>; host?: string; ticket?: boolean; replacesLiveMember?: boolean; }
export interface EnrolRequest { ticket: string; publicKey: Uint8Array; hosts: string[]; }
export interface EnrolRequestInput { ticket?: string; publicKey?: Uint8Array; hosts?: ReadonlyArray<string>; }
export interface EnrolResponse { certificate: string; machine?: Machine; authority: string; }
export interface EnrolResponseInput { certificate?: string; machine?: MachineInput; authority?: string; }
export interface ReplaceAuthorityRequest { privateKey: string; }
export interface ReplaceAuthorityRequestInput { privateKey?: string; }
export interface ReplaceAuthorityResponse { authority: string; pendingNodes: string[]; }
export interface ReplaceAuthorityResponseInput { authority?: string; pendingNodes?: ReadonlyArray<string>; }
export interface CreateTokenRequest { token?: Token; lifetime?: number; secretHash: Uint8Array; binding?: Binding; }
export interface CreateTokenRequestInput { token?: TokenInput; lifetime?: Duration; secretHash?: Uint8Array; binding?: BindingInput; }
export interface CreateTokenResponse { token?: Token; secret: string; binding?: Binding; }
export interface CreateTokenResponseInput { token?: TokenInput; secret?: string; binding?: BindingInput; }
export interface ListTokensRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListTokensRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListTokensResponse { tokens: Token[]; nextPageToken: string; }
export interface ListTokensResponseInput { tokens?: ReadonlyArray<TokenInput>; nextPageToken?: string; }
export interface RotateTokenRequest { token: string; overlap?: number; lifetime?: number; secretHash: Uint8Array; }
export interface RotateTokenRequestInput { token?: string; overlap?: Duration; lifetime?: Duration; secretHash?: Uint8Array; }
export interface RevokeTokenRequest { token: string; principal: string; }
export interface RevokeTokenRequestInput { token?: string; principal?: string; }
export interface Binding { name: string; id: string; version: number; principal: string; role: Access_Role; modules: string[]; names: string[]; queues: string[]; quota?: Binding_Quota; owner: string; team: string; createTime?: Date; updateTime?: Date; creator: string; }
export interface BindingInput { name?: string; id?: string; version?: number; principal?: string; role?: Choice<Access_Role>; modules?: ReadonlyArray<string>; names?: ReadonlyArray<string>; queues?: ReadonlyArray<string>; quota?: Binding_QuotaInput; owner?: string; team?: string; createTime?: Date | string; updateTime?: Date | string; creator?: string; }
export interface Binding_Quota { callsPerSecond: number; streams: number; bytesPerSecond: number; }
export interface Binding_QuotaInput { callsPerSecond?: number; streams?: number; bytesPerSecond?: number; }
export interface CreateBindingRequest { binding?: Binding; }
export interface CreateBindingRequestInput { binding?: BindingInput; }
export interface ListBindingsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListBindingsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListBindingsResponse { bindings: Binding[]; nextPageToken: string; }
export interface ListBindingsResponseInput { bindings?: ReadonlyArray<BindingInput>; nextPageToken?: string; }
export interface DeleteBindingRequest { binding: string; expectedVersion: number; }
export interface DeleteBindingRequestInput { binding?: string; expectedVersion?: number; }
export interface SignInRequest { secretHash: Uint8Array; ticket: boolean; login: string; loginCode: string; }
export interface SignInRequestInput { secretHash?: Uint8Array; ticket?: boolean; login?: string; loginCode?: string; }
export interface SignOutRequest {  }
export interface SignOutRequestInput {  }
export interface Issuer { name: string; id: string; version: number; url: string; clientId: string; clientSecretName: string; audience: string; boundClaims: Record<string, string>; groupsClaim: string; scopes: string[]; signInLifetime?: number; trustedCertificates: string; proxy: string; description: string; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; }
export interface IssuerInput { name?: string; id?: string; version?: number; url?: string; clientId?: string; clientSecretName?: string; audience?: string; boundClaims?: Record<string, string>; groupsClaim?: string; scopes?: ReadonlyArray<string>; signInLifetime?: Duration; trustedCertificates?: string; proxy?: string; description?: string; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; creator?: string; }
export interface CreateIssuerRequest { issuer?: Issuer; validateOnly: boolean; }
export interface CreateIssuerRequestInput { issuer?: IssuerInput; validateOnly?: boolean; }
export interface GetIssuerRequest { issuer: string; }
export interface GetIssuerRequestInput { issuer?: string; }
export interface ListIssuersRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListIssuersRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListIssuersResponse { issuers: Issuer[]; nextPageToken: string; }
export interface ListIssuersResponseInput { issuers?: ReadonlyArray<IssuerInput>; nextPageToken?: string; }
export interface UpdateIssuerRequest { issuer?: Issuer; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateIssuerRequestInput { issuer?: IssuerInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteIssuerRequest { issuer: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteIssuerRequestInput { issuer?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface GetSignInOptionsRequest { issuer: string; browserLogin: boolean; }
export interface GetSignInOptionsRequestInput { issuer?: string; browserLogin?: boolean; }
export interface SignInOptions { issuers: string[]; authorizationUrl: string; login?: BrowserLogin; }
export interface SignInOptionsInput { issuers?: ReadonlyArray<string>; authorizationUrl?: string; login?: BrowserLoginInput; }
export interface BrowserLogin { id: string; code: string; consoleUrl: string; confirmed: boolean; }
export interface BrowserLoginInput { id?: string; code?: string; consoleUrl?: string; confirmed?: boolean; }
export interface Person { principal: string; displayName: string; groups: string[]; bindings: Binding[]; signInTime?: Date; locked: boolean; leftBehind: string[]; }
export interface PersonInput { principal?: string; displayName?: string; groups?: ReadonlyArray<string>; bindings?: ReadonlyArray<BindingInput>; signInTime?: Date | string; locked?: boolean; leftBehind?: ReadonlyArray<string>; }
export interface SetLockOutRequest { principal: string; locked: boolean; }
export interface SetLockOutRequestInput { principal?: string; locked?: boolean; }
export interface ListPeopleRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListPeopleRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListPeopleResponse { people: Person[]; nextPageToken: string; }
export interface ListPeopleResponseInput { people?: ReadonlyArray<PersonInput>; nextPageToken?: string; }
export interface GetDisplayNamesRequest { principals: string[]; }
export interface GetDisplayNamesRequestInput { principals?: ReadonlyArray<string>; }
export interface DisplayNames { names: string[]; }
export interface DisplayNamesInput { names?: ReadonlyArray<string>; }
export interface ExchangeTokenRequest { secretHash: Uint8Array; issuer: string; jwt: string; code: string; codeVerifier: string; redirectUri: string; nonce: string; }
export interface ExchangeTokenRequestInput { secretHash?: Uint8Array; issuer?: string; jwt?: string; code?: string; codeVerifier?: string; redirectUri?: string; nonce?: string; }
export interface WhoAmIRequest {  }
export interface WhoAmIRequestInput {  }
export interface WhoAmIResponse { principal: string; means: string; role: Access_Role; bindings: Binding[]; expireTime?: Date; accessEnabled: boolean; displayName: string; enrolsMachines: boolean; }
export interface WhoAmIResponseInput { principal?: string; means?: string; role?: Choice<Access_Role>; bindings?: ReadonlyArray<BindingInput>; expireTime?: Date | string; accessEnabled?: boolean; displayName?: string; enrolsMachines?: boolean; }
export interface EnableAccessRequest { principal: string; secretHash: Uint8Array; lifetime?: number; }
export interface EnableAccessRequestInput { principal?: string; secretHash?: Uint8Array; lifetime?: Duration; }
export interface DisableAccessRequest {  }
export interface DisableAccessRequestInput {  }
export interface AccessStatus { enabled: boolean; token?: Token; }
export interface AccessStatusInput { enabled?: boolean; token?: TokenInput; }
export interface CheckAccessRequest { method: string; resource: string; principal: string; }
export interface CheckAccessRequestInput { method?: string; resource?: string; principal?: string; }
export interface CheckAccessResponse { allowed: boolean; binding: string; reason: string; accessEnabled: boolean; }
export interface CheckAccessResponseInput { allowed?: boolean; binding?: string; reason?: string; accessEnabled?: boolean; }
export interface GetAccessReportRequest {  }
export interface GetAccessReportRequestInput {  }
export interface AccessReport { enabled: boolean; callers: AccessReport_Caller[]; workers: AccessReport_Session[]; silentNodes: string[]; obstacles: string[]; }
export interface AccessReportInput { enabled?: boolean; callers?: ReadonlyArray<AccessReport_CallerInput>; workers?: ReadonlyArray<AccessReport_SessionInput>; silentNodes?: ReadonlyArray<string>; obstacles?: ReadonlyArray<string>; }
export interface AccessReport_Caller { principal: string; peer: string; methods: string[]; calls: number; openStreams: number; }
export interface AccessReport_CallerInput { principal?: string; peer?: string; methods?: ReadonlyArray<string>; calls?: number; openStreams?: number; }
export interface AccessReport_Session { worker: string; principal: string; host: string; }
export interface AccessReport_SessionInput { worker?: string; principal?: string; host?: string; }
export interface AuditEvent { id: string; time?: Date; principal: string; method: string; subject: string; code: number; reason: string; peer: string; note: string; count: number; displayName: string; changes: FieldChange[]; execution: string; truncated: boolean; }
export interface AuditEventInput { id?: string; time?: Date | string; principal?: string; method?: string; subject?: string; code?: number; reason?: string; peer?: string; note?: string; count?: number; displayName?: string; changes?: ReadonlyArray<FieldChangeInput>; execution?: string; truncated?: boolean; }
export interface ListAuditEventsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListAuditEventsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListAuditEventsResponse { events: AuditEvent[]; nextPageToken: string; note?: ListNote; }
export interface ListAuditEventsResponseInput { events?: ReadonlyArray<AuditEventInput>; nextPageToken?: string; note?: ListNoteInput; }
export interface Team { name: string; id: string; version: number; description: string; operators: string[]; approvers: string[]; viewers: string[]; syncers: string[]; hosts: string[]; queues: string[]; pools: string[]; listens: string[]; emits: string[]; secrets: string[]; jobs: string[]; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; lastSync?: Team_Sync; reach?: Team_Reach; warnings: string[]; lostApprover: boolean; }
export interface TeamInput { name?: string; id?: string; version?: number; description?: string; operators?: ReadonlyArray<string>; approvers?: ReadonlyArray<string>; viewers?: ReadonlyArray<string>; syncers?: ReadonlyArray<string>; hosts?: ReadonlyArray<string>; queues?: ReadonlyArray<string>; pools?: ReadonlyArray<string>; listens?: ReadonlyArray<string>; emits?: ReadonlyArray<string>; secrets?: ReadonlyArray<string>; jobs?: ReadonlyArray<string>; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; creator?: string; lastSync?: Team_SyncInput; reach?: Team_ReachInput; warnings?: ReadonlyArray<string>; lostApprover?: boolean; }
export interface Team_Sync { time?: Date; commit: string; error: string; }
export interface Team_SyncInput { time?: Date | string; commit?: string; error?: string; }
export interface Team_Reach { modules: string[]; queues: string[]; pools: string[]; secrets: string[]; sharedHosts: string[]; workers: string[]; jobs: string[]; }
export interface Team_ReachInput { modules?: ReadonlyArray<string>; queues?: ReadonlyArray<string>; pools?: ReadonlyArray<string>; secrets?: ReadonlyArray<string>; sharedHosts?: ReadonlyArray<string>; workers?: ReadonlyArray<string>; jobs?: ReadonlyArray<string>; }
export interface CreateTeamRequest { team?: Team; validateOnly: boolean; }
export interface CreateTeamRequestInput { team?: TeamInput; validateOnly?: boolean; }
export interface GetTeamRequest { team: string; }
export interface GetTeamRequestInput { team?: string; }
export interface ListTeamsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListTeamsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListTeamsResponse { teams: Team[]; nextPageToken: string; }
export interface ListTeamsResponseInput { teams?: ReadonlyArray<TeamInput>; nextPageToken?: string; }
export interface UpdateTeamRequest { team?: Team; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateTeamRequestInput { team?: TeamInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteTeamRequest { team: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteTeamRequestInput { team?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface RecordSyncRequest { team: string; sync?: Team_Sync; }
export interface RecordSyncRequestInput { team?: string; sync?: Team_SyncInput; }
export interface Operation { id: string; kind: Operation_Kind; state: Operation_State; total: number; done: number; failed: number; skipped: number; description: string; error?: ItemError; itemErrors: ItemError[]; version: number; createTime?: Date; updateTime?: Date; creator: string; endTime?: Date; estimate?: number; selection?: Selection; subject: string; counting: boolean; cancelledBy: string; range?: TimeRange; priority: number; warnings: string[]; liveRuns: number; failedRuns: Operation_FailedRun[]; remainingRange?: TimeRange; again: boolean; owedOnly: boolean; }
export interface OperationInput { id?: string; kind?: Choice<Operation_Kind>; state?: Choice<Operation_State>; total?: number; done?: number; failed?: number; skipped?: number; description?: string; error?: ItemErrorInput; itemErrors?: ReadonlyArray<ItemErrorInput>; version?: number; createTime?: Date | string; updateTime?: Date | string; creator?: string; endTime?: Date | string; estimate?: Duration; selection?: SelectionInput; subject?: string; counting?: boolean; cancelledBy?: string; range?: TimeRangeInput; priority?: number; warnings?: ReadonlyArray<string>; liveRuns?: number; failedRuns?: ReadonlyArray<Operation_FailedRunInput>; remainingRange?: TimeRangeInput; again?: boolean; owedOnly?: boolean; }
export interface Operation_FailedRun { dueTime?: Date; execution: string; state: string; completedAs: string; }
export interface Operation_FailedRunInput { dueTime?: Date | string; execution?: string; state?: string; completedAs?: string; }
export interface GetOperationRequest { operation: string; }
export interface GetOperationRequestInput { operation?: string; }
export interface ListOperationsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListOperationsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListOperationsResponse { operations: Operation[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListOperationsResponseInput { operations?: ReadonlyArray<OperationInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface CancelOperationRequest { operation: string; }
export interface CancelOperationRequestInput { operation?: string; }
export interface WaitOperationRequest { operation: string; }
export interface WaitOperationRequestInput { operation?: string; }
export interface Schedule { name: string; id: string; version: number; job: string; cron?: string; interval?: Interval; atTime?: Date; zone: string; enabled?: boolean; overlap: Schedule_Overlap; catchUp: Schedule_CatchUp; payload?: any; contentType: string; description: string; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; startTime?: Date; endTime?: Date; maxRuns: number; exclusions: ExclusionWindow[]; calendars: string[]; jitter?: number; spread?: number; bufferLimit: number; catchUpWindow?: number; catchUpLimit: number; lateness?: number; pauseOnFailure: boolean; queue: string; priority: number; pause?: Pause; nextRunTime?: Date; lastRunTime?: Date; lastExecution: string; runs: number; skips: number; missed: number; buffered: number; skippedTimes: Date[]; skipNext: number; toBeComputed: boolean; warnings: string[]; liveExecutions: number; nextRunSkipped: boolean; authors: string[]; owedTimes: number; catchUpByUpgrade: boolean; }
export interface ScheduleInput {
  /** The name of the schedule, which is unique within its job. A schedule that is created without a name is named `default` or, if that name is taken, `schedule-2`, `schedule-3` and so on. */ name?: string;
  /** The job that the schedule runs. Required. */ job?: string;
  /** A cron expression with five fields, or six with seconds first. */ cron?: string;
  /** A fixed interval between runs. */ interval?: IntervalInput | Duration | `${number}${"mo" | "y"}`;
  /** The time of a single run. */ atTime?: Date | string;
  /** The IANA time zone, such as `Europe/Berlin`. The default is UTC. */ zone?: string;
  /**  */ enabled?: boolean;
  /** What happens at a scheduled time while an earlier run of the schedule, or another run of the job with the same payload, is in progress. The default is SKIP. */ overlap?: Choice<Schedule_Overlap>;
  /** Which missed or failed times are owed. The default is LATEST. */ catchUp?: Choice<Schedule_CatchUp>;
  /** The input of each execution. */ payload?: unknown;
  /** The media type of `payload`. The default is `application/json`. */ contentType?: string;
  /** A description of the schedule. */ description?: string;
  /** Labels for finding the schedule in lists. */ labels?: Record<string, string>;
  /** No run is scheduled before this time. */ startTime?: Date | string;
  /** No run is scheduled after this time. */ endTime?: Date | string;
  /** The maximum number of runs. 0 means no limit. Triggers, backfills and skipped runs do not count. */ maxRuns?: number;
  /** Runs that are scheduled inside these windows are skipped. There may be at most 16 windows. */ exclusions?: ReadonlyArray<ExclusionWindowInput>;
  /** The names of at most 8 calendars. Runs that are scheduled on their days or inside their windows are skipped. */ calendars?: ReadonlyArray<string>;
  /** The maximum random delay of each execution, at most 24 hours. A new delay is drawn for each run. */ jitter?: Duration;
  /** Shifts every scheduled time by the same offset, which is less than this duration (at most 24 hours). The offset is derived from the schedule's ID, so it never changes. */ spread?: Duration;
  /** The maximum number of times that wait for their turn with the catch-up policy EACH. Further times are owed, but need a backfill. The default is 1,000. */ bufferLimit?: number;
  /** After an outage of the cluster, only a backfill starts the times that are older than this. The default is the cluster's setting, initially 24 hours. */ catchUpWindow?: Duration;
  /** The maximum number of runs that the catch-up policy EACH starts after an outage or a freeze, at most 200. The default is 100. */ catchUpLimit?: number;
  /** How late the cluster may process a scheduled run before the run counts as missed. The default is the cluster's setting, initially 60 seconds. */ lateness?: Duration;
  /** If true, the schedule is paused when a run ends as FAILED, TIMEOUT or EXPIRED. A failed run of a backfill stops the backfill instead. */ pauseOnFailure?: boolean;
  /** The queue for the schedule's executions. The default is the job's queue. */ queue?: string;
  /** The priority, from 1 (highest) to 9 (lowest). The default is the job's priority. */ priority?: number;
  /** The IANA time zone, such as `Europe/Berlin`. The default is UTC. */ timezone?: string;
  /** A fixed interval between runs. */ every?: IntervalInput | Duration | `${number}${"mo" | "y"}`;
  /** The time from which the intervals are counted. The default is the schedule's start time, or else its creation time. */ anchorTime?: Date | string;
  /** The time of a single run. */ at?: Date | string; }
export interface Interval { every: number; unit: Interval_Unit; anchorTime?: Date; }
export interface IntervalInput { every?: number | Duration | `${number}${"mo" | "y"}`; unit?: Choice<Interval_Unit>; anchorTime?: Date | string; }
export interface Pause { note: string; author: string; startTime?: Date; untilTime?: Date; permanent: boolean; }
export interface PauseInput { note?: string; author?: string; startTime?: Date | string; untilTime?: Date | string; permanent?: boolean; }
export interface CreateScheduleRequest { schedule?: Schedule; validateOnly: boolean; }
export interface CreateScheduleRequestInput { schedule?: ScheduleInput; validateOnly?: boolean; }
export interface GetScheduleRequest { schedule: string; }
export interface GetScheduleRequestInput { schedule?: string; }
export interface ListSchedulesRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; job: string; }
export interface ListSchedulesRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; job?: string; }
export interface ListSchedulesResponse { schedules: Schedule[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListSchedulesResponseInput { schedules?: ReadonlyArray<ScheduleInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface UpdateScheduleRequest { schedule?: Schedule; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateScheduleRequestInput { schedule?: ScheduleInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteScheduleRequest { schedule: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteScheduleRequestInput { schedule?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface PauseScheduleRequest { schedule: string; note: string; untilTime?: Date; permanent: boolean; }
export interface PauseScheduleRequestInput { schedule?: string; note?: string; untilTime?: Date | string; permanent?: boolean; }
export interface ResumeScheduleRequest { schedule: string; }
export interface ResumeScheduleRequestInput { schedule?: string; }
export interface TriggerScheduleRequest { schedule: string; overlap: Schedule_Overlap; payload?: any; contentType: string; }
export interface TriggerScheduleRequestInput { schedule?: string; overlap?: Choice<Schedule_Overlap>; payload?: unknown; contentType?: string; }
export interface TriggerScheduleResponse { execution: string; skipped: boolean; reason: string; dueTime?: Date; }
export interface TriggerScheduleResponseInput { execution?: string; skipped?: boolean; reason?: string; dueTime?: Date | string; }
export interface SkipDueTimesRequest { schedule: string; count: number; dueTimes: Date[]; undo: boolean; }
export interface SkipDueTimesRequestInput { schedule?: string; count?: number; dueTimes?: ReadonlyArray<Date | string>; undo?: boolean; }
export interface ForecastRequest { range?: TimeRange; filter: string; pageSize: number; pageToken: string; }
export interface ForecastRequestInput { range?: TimeRangeInput; filter?: string; pageSize?: number; pageToken?: string; }
export interface ForecastResponse { items: ForecastResponse_Item[]; nextPageToken: string; }
export interface ForecastResponseInput { items?: ReadonlyArray<ForecastResponse_ItemInput>; nextPageToken?: string; }
export interface ForecastResponse_Item { schedule: string; job: string; dueTime?: Date; usualDuration?: number; note: string; skipped: boolean; zone: string; outlook: ForecastResponse_Outlook; }
export interface ForecastResponse_ItemInput { schedule?: string; job?: string; dueTime?: Date | string; usualDuration?: Duration; note?: string; skipped?: boolean; zone?: string; outlook?: Choice<ForecastResponse_Outlook>; }
export interface BackfillScheduleRequest { schedule: string; range?: TimeRange; overlap: Schedule_Overlap; rate?: RateLimit; validateOnly: boolean; skip: string; stopOnFailure: boolean; again: boolean; owedOnly: boolean; }
export interface BackfillScheduleRequestInput { schedule?: string; range?: TimeRangeInput; overlap?: Choice<Schedule_Overlap>; rate?: RateLimitInput | `${number}/${string}`; validateOnly?: boolean; skip?: string; stopOnFailure?: boolean; again?: boolean; owedOnly?: boolean; }
export interface PreviewScheduleRequest { schedule: string; definition?: Schedule; afterTime?: Date; count: number; }
export interface PreviewScheduleRequestInput { schedule?: string; definition?: ScheduleInput; afterTime?: Date | string; count?: number; }
export interface PreviewScheduleResponse { items: PreviewScheduleResponse_Item[]; words: string; ends: boolean; warnings: string[]; }
export interface PreviewScheduleResponseInput { items?: ReadonlyArray<PreviewScheduleResponse_ItemInput>; words?: string; ends?: boolean; warnings?: ReadonlyArray<string>; }
export interface PreviewScheduleResponse_Item { dueTime?: Date; local: string; note: string; utcOffset?: number; }
export interface PreviewScheduleResponse_ItemInput { dueTime?: Date | string; local?: string; note?: string; utcOffset?: Duration; }
export interface Skip { id: string; schedule: string; range?: TimeRange; count: number; reason: Skip_Reason; on: string; madeUpBy: string; recordTime?: Date; }
export interface SkipInput { id?: string; schedule?: string; range?: TimeRangeInput; count?: number; reason?: Choice<Skip_Reason>; on?: string; madeUpBy?: string; recordTime?: Date | string; }
export interface ListSkipsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; schedule: string; }
export interface ListSkipsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; schedule?: string; }
export interface ListSkipsResponse { skips: Skip[]; nextPageToken: string; }
export interface ListSkipsResponseInput { skips?: ReadonlyArray<SkipInput>; nextPageToken?: string; }
export interface ScheduledTimes { firstTime?: Date; lastTime?: Date; count: number; state: ScheduledTimes_State; reason: string; execution: string; owed: boolean; queued: boolean; localFirst: string; localLast: string; }
export interface ScheduledTimesInput { firstTime?: Date | string; lastTime?: Date | string; count?: number; state?: Choice<ScheduledTimes_State>; reason?: string; execution?: string; owed?: boolean; queued?: boolean; localFirst?: string; localLast?: string; }
export interface ListScheduledTimesRequest { pageSize: number; pageToken: string; schedule: string; range?: TimeRange; states: ScheduledTimes_State[]; owedOnly: boolean; month: string; }
export interface ListScheduledTimesRequestInput { pageSize?: number; pageToken?: string; schedule?: string; range?: TimeRangeInput; states?: ReadonlyArray<Choice<ScheduledTimes_State>>; owedOnly?: boolean; month?: string; }
export interface ListScheduledTimesResponse { times: ScheduledTimes[]; nextPageToken: string; days: ListScheduledTimesResponse_Day[]; unknown: TimeRange[]; }
export interface ListScheduledTimesResponseInput { times?: ReadonlyArray<ScheduledTimesInput>; nextPageToken?: string; days?: ReadonlyArray<ListScheduledTimesResponse_DayInput>; unknown?: ReadonlyArray<TimeRangeInput>; }
export interface ListScheduledTimesResponse_Day { date: string; range?: TimeRange; state: ScheduledTimes_State; count: number; owed: number; }
export interface ListScheduledTimesResponse_DayInput { date?: string; range?: TimeRangeInput; state?: Choice<ScheduledTimes_State>; count?: number; owed?: number; }
export interface DismissScheduledTimesRequest { schedule: string; range?: TimeRange; validateOnly: boolean; }
export interface DismissScheduledTimesRequestInput { schedule?: string; range?: TimeRangeInput; validateOnly?: boolean; }
export interface DismissScheduledTimesResponse { count: number; }
export interface DismissScheduledTimesResponseInput { count?: number; }
export interface Calendar { name: string; id: string; version: number; description: string; zone: string; days: string[]; windows: ExclusionWindow[]; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; schedules: string[]; }
export interface CalendarInput { name?: string; id?: string; version?: number; description?: string; zone?: string; days?: ReadonlyArray<string>; windows?: ReadonlyArray<ExclusionWindowInput>; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; creator?: string; schedules?: ReadonlyArray<string>; }
export interface CreateCalendarRequest { calendar?: Calendar; validateOnly: boolean; }
export interface CreateCalendarRequestInput { calendar?: CalendarInput; validateOnly?: boolean; }
export interface GetCalendarRequest { calendar: string; }
export interface GetCalendarRequestInput { calendar?: string; }
export interface ListCalendarsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListCalendarsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListCalendarsResponse { calendars: Calendar[]; nextPageToken: string; }
export interface ListCalendarsResponseInput { calendars?: ReadonlyArray<CalendarInput>; nextPageToken?: string; }
export interface UpdateCalendarRequest { calendar?: Calendar; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateCalendarRequestInput { calendar?: CalendarInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteCalendarRequest { calendar: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteCalendarRequestInput { calendar?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface Execution { id: string; state: Execution_State; job: string; jobVersion: number; queue: string; priority: number; attempt: number; maxAttempts: number; payload?: any; contentType: string; result?: any; resultContentType: string; error: string; waiting?: Waiting; cancelling: boolean; createTime?: Date; labels: Record<string, string>; creator: string; dueTime?: Date; startTime?: Date; endTime?: Date; duration?: number; attempts: Attempt[]; worker: string; endReason: string; deadLetter: boolean; dedupKey: string; concurrencyKey: string; fairnessKey: string; bundle: string; handler: string; module: string; origin: Execution_Origin; due?: DueTime; parent: string; childPolicy: Execution_ChildPolicy; children: number; childrenOpen: number; requeuedFrom: string; requeuedAs: string; causation: string; correlation: string; trace?: TraceContext; progress?: ExecutionProgress; startByTime?: Date; finishByTime?: Date; notBeforeTime?: Date; logBytes: number; logDroppedBytes: number; approval?: ApprovalState; pools: PoolClaim[]; placement?: Placement; target?: Target; flowDepth: number; payloadBytes: number; resultBytes: number; warnings: string[]; retry?: RetryPolicy; timeouts?: Timeouts; logs: string; cancelReason: string; step: string; host: string; disposition: EnqueueResponse_Disposition; workerHost: string; workerLostTime?: Date; item?: any; command: string; failedPart?: FailedPart; parameters: Record<string, string>; stopError: string; run: string; runHost: string; lostHosts: string[]; omittedHosts: OmittedHosts[]; awaitingReboot: boolean; reportError: string; watched: boolean; dismissed: boolean; }
export interface ExecutionInput { id?: string; state?: Choice<Execution_State>; job?: string; jobVersion?: number; queue?: string; priority?: number; attempt?: number; maxAttempts?: number; payload?: unknown; contentType?: string; result?: unknown; resultContentType?: string; error?: string; waiting?: WaitingInput; cancelling?: boolean; createTime?: Date | string; labels?: Record<string, string>; creator?: string; dueTime?: Date | string; startTime?: Date | string; endTime?: Date | string; duration?: Duration; attempts?: ReadonlyArray<AttemptInput>; worker?: string; endReason?: string; deadLetter?: boolean; dedupKey?: string; concurrencyKey?: string; fairnessKey?: string; bundle?: string; handler?: string; module?: string; origin?: Choice<Execution_Origin>; due?: DueTimeInput; parent?: string; childPolicy?: Choice<Execution_ChildPolicy>; children?: number; childrenOpen?: number; requeuedFrom?: string; requeuedAs?: string; causation?: string; correlation?: string; trace?: TraceContextInput; progress?: ExecutionProgressInput; startByTime?: Date | string; finishByTime?: Date | string; notBeforeTime?: Date | string; logBytes?: number; logDroppedBytes?: number; approval?: ApprovalStateInput; pools?: ReadonlyArray<PoolClaimInput | string>; placement?: PlacementInput; target?: TargetInput | number | "all" | "one"; flowDepth?: number; payloadBytes?: number; resultBytes?: number; warnings?: ReadonlyArray<string>; retry?: RetryPolicyInput; timeouts?: TimeoutsInput; logs?: string; cancelReason?: string; step?: string; host?: string; disposition?: Choice<EnqueueResponse_Disposition>; workerHost?: string; workerLostTime?: Date | string; item?: unknown; command?: string; failedPart?: FailedPartInput; parameters?: Record<string, string>; stopError?: string; run?: string; runHost?: string; lostHosts?: ReadonlyArray<string>; omittedHosts?: ReadonlyArray<OmittedHostsInput>; awaitingReboot?: boolean; reportError?: string; watched?: boolean; dismissed?: boolean; }
export interface OmittedHosts { reason: OmittedHosts_Reason; hosts: string[]; hostCount: number; }
export interface OmittedHostsInput { reason?: Choice<OmittedHosts_Reason>; hosts?: ReadonlyArray<string>; hostCount?: number; }
export interface FailedPart { path: string; execution: string; job: string; state: Execution_State; endReason: string; error: string; }
export interface FailedPartInput { path?: string; execution?: string; job?: string; state?: Choice<Execution_State>; endReason?: string; error?: string; }
export interface Waiting { reason: Waiting_Reason; detail: string; on: string[]; behind: number; untilTime?: Date; subject: Waiting_Subject; }
export interface WaitingInput { reason?: Choice<Waiting_Reason>; detail?: string; on?: ReadonlyArray<string>; behind?: number; untilTime?: Date | string; subject?: Choice<Waiting_Subject>; }
export interface Attempt { number: number; worker: string; session: string; token: string; startTime?: Date; endTime?: Date; duration?: number; outcome: Attempt_Outcome; error: string; exitCode?: number; signal: number; logEnd: number; retryDelay?: number; handlerVersion: string; peakMemoryBytes: number; cpuTime?: number; unenforced: string[]; reason: string; handlerDuration?: number; logBytes: number; logDroppedBytes: number; host: string; }
export interface AttemptInput { number?: number; worker?: string; session?: string; token?: string; startTime?: Date | string; endTime?: Date | string; duration?: Duration; outcome?: Attempt_Outcome; error?: string; exitCode?: number; signal?: number; logEnd?: number; retryDelay?: Duration; handlerVersion?: string; peakMemoryBytes?: number; cpuTime?: Duration; unenforced?: ReadonlyArray<string>; reason?: string; handlerDuration?: Duration; logBytes?: number; logDroppedBytes?: number; host?: string; }
export interface DueTime { schedule: string; dueTime?: Date; jitteredTime?: Date; fireTime?: Date; grantTime?: Date; standsFor: number; backfill: string; utcOffset?: number; }
export interface DueTimeInput { schedule?: string; dueTime?: Date | string; jitteredTime?: Date | string; fireTime?: Date | string; grantTime?: Date | string; standsFor?: number; backfill?: string; utcOffset?: Duration; }
export interface ExecutionProgress { percent: number; message: string; }
export interface ExecutionProgressInput { percent?: number; message?: string; }
export interface ApprovalState { decision: ApprovalState_Decision; by: string; note: string; time?: Date; expireTime?: Date; role: Access_Role; notSelf: boolean; requesters: string[]; revision: number; approvers: string[]; notEditor: boolean; editors: string[]; }
export interface ApprovalStateInput { decision?: Choice<ApprovalState_Decision>; by?: string; note?: string; time?: Date | string; expireTime?: Date | string; role?: Choice<Access_Role>; notSelf?: boolean; requesters?: ReadonlyArray<string>; revision?: number; approvers?: ReadonlyArray<string>; notEditor?: boolean; editors?: ReadonlyArray<string>; }
export interface EnqueueRequest { job: string; payload?: any; contentType: string; queue: string; priority: number; dedupKey: string; concurrencyKey: string; fairnessKey: string; notBeforeTime?: Date; delay?: number; labels: Record<string, string>; startByTime?: Date; finishByTime?: Date; deduplication?: Deduplication; retry?: RetryPolicy; timeouts?: Timeouts; placement?: Placement; pools: PoolClaim[]; parent: string; children: EnqueueRequest[]; childPolicy: Execution_ChildPolicy; causation: string; correlation: string; target?: Target; fairnessWeight: number; validateOnly: boolean; manual: boolean; }
export interface EnqueueRequestInput {
  /** The name or ID of the job. Required. */ job?: string;
  /** The input of the execution, up to the size in the setting `payload_bytes`. */ payload?: unknown;
  /** The media type of `payload`. The default is `application/json`. */ contentType?: string;
  /** The queue in which the execution waits. The default is the job's queue. */ queue?: string;
  /** The priority, from 1 (highest) to 9 (lowest). The default is the job's priority. */ priority?: number;
  /** The deduplication key. It takes precedence over a key from the payload. */ dedupKey?: string;
  /** The key to which the job's `concurrency.limit_per_key` applies. It takes precedence over a key from the payload. */ concurrencyKey?: string;
  /** The key by which the job's starts are shared fairly. It takes precedence over a key from the payload. */ fairnessKey?: string;
  /** Delays the execution until this time. It cannot be combined with `delay`. */ notBeforeTime?: Date | string;
  /** Delays the execution by this duration. It cannot be combined with `not_before_time`. */ delay?: Duration;
  /** Labels for finding the execution in lists. */ labels?: Record<string, string>;
  /** The execution expires if it has not started by this time. */ startByTime?: Date | string;
  /** The execution is reported as late if it has not ended by this time. It replaces `timeouts.finish_within`. */ finishByTime?: Date | string;
  /** Overrides the job's deduplication rule. Fields that are not set keep the job's values. */ deduplication?: DeduplicationInput | Choice<Deduplication_Conflict>;
  /** Overrides the job's retry policy. Fields that are not set keep the job's values. */ retry?: RetryPolicyInput;
  /** Overrides the job's timeouts. Fields that are not set keep the job's values. */ timeouts?: TimeoutsInput;
  /** The workers that may run the execution. `required` applies in addition to the job's selector, and `preferred` replaces the job's. */ placement?: PlacementInput;
  /** Pool units to claim in addition to the job's, in at most 8 claims. */ pools?: ReadonlyArray<PoolClaimInput | string>;
  /** The ID of a live execution to which this one is added as a child. If the parent is running, it runs again after its children have ended. */ parent?: string;
  /** Executions that run before this one. Either all of them are accepted, or none. There may be at most 1,000, including nested children. */ children?: ReadonlyArray<EnqueueRequestInput>;
  /** What happens when a child does not complete. The default is the job's policy. */ childPolicy?: Choice<Execution_ChildPolicy>;
  /** The ID of the event or execution that caused this execution. */ causation?: string;
  /** The ID of the event or execution at the root of the chain of causes. */ correlation?: string;
  /** On how many hosts the execution runs. The default is the job's target. */ target?: TargetInput | number | "all" | "one";
  /** The share of starts for the fairness key, from 1 to 1,000. It overrides the job's weight, but not a weight that the queue sets for the key. */ fairnessWeight?: number;
  /** If true, the request is checked but nothing is changed. */ validateOnly?: boolean;
  /** If true, the execution's origin is MANUAL, as with `ExecuteJob`. Only `Enqueue` accepts this field, and not for children. */ manual?: boolean;
  /**  */ retries?: number;
  /** The maximum duration of one attempt. Default: 5m for a handler, and no limit for a command. */ timeout?: Duration;
  /** The maximum duration of an execution, including waits and retries.  The time counts from when the execution could first start. An execution that exceeds the limit ends as TIMEOUT. */ totalTimeout?: Duration;
  /** Stop an attempt that reports no progress and writes no output for this long.  The attempt ends as TIMEOUT. */ progressTimeout?: Duration;
  /** Expire an execution that has not started this long after its scheduled time.  The execution ends as EXPIRED. */ startWithin?: Duration;
  /** Report an execution as late if it is still unfinished this long after its earliest allowed start. The execution continues.  The cluster publishes the event `execution.late` and sends a notification. */ finishWithin?: Duration;
  /** The time between SIGTERM and SIGKILL when an attempt is stopped. Default: the cluster's setting.  The default comes from the cluster setting `kill_grace`. */ killGrace?: Duration;
  /** How long an attempt may keep running after its worker has lost contact with the cluster, such as 6h. This is in addition to the worker's session timeout. Default: 1h for a command that starts at most once, and otherwise 0.  The session timeout is the cluster setting `session_ttl`. The execution is not started elsewhere meanwhile. */ withoutContact?: Duration;
  /** How long to wait for a timed-out handler that a library's worker cannot stop. Default: 1h.  The attempt keeps running meanwhile, so it holds its limits and is not retried. If the handler could not notice the timeout, its outcome counts. With 0, the attempt ends after the kill grace period. */ maxOverrun?: Duration;
  /** Run only on workers whose labels match this selector, such as `host = db1 AND rack != b4`. Default: any worker.  Every worker has the label `host`. */ on?: string | string | ReadonlyArray<string>;
  /** Delays the execution until this time. It cannot be combined with `delay`. */ notBefore?: Date | string; }
export interface EnqueueResponse { execution: string; disposition: EnqueueResponse_Disposition; state: Execution_State; children: EnqueueResponse[]; warnings: string[]; }
export interface EnqueueResponseInput { execution?: string; disposition?: Choice<EnqueueResponse_Disposition>; state?: Choice<Execution_State>; children?: ReadonlyArray<EnqueueResponseInput>; warnings?: ReadonlyArray<string>; }
export interface EnqueueBatchRequest { requests: EnqueueRequest[]; }
export interface EnqueueBatchRequestInput { requests?: ReadonlyArray<EnqueueRequestInput>; }
export interface EnqueueBatchResponse { responses: EnqueueResponse[]; }
export interface EnqueueBatchResponseInput { responses?: ReadonlyArray<EnqueueResponseInput>; }
export interface GetExecutionRequest { execution: string; omitPayload: boolean; includeLogs: boolean; }
export interface GetExecutionRequestInput { execution?: string; omitPayload?: boolean; includeLogs?: boolean; }
export interface ListExecutionsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; job: string; state: Execution_State; includePayloads: boolean; deadLettersOnly: boolean; queue: string; schedule: string; omitParts: boolean; }
export interface ListExecutionsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; job?: string; state?: Choice<Execution_State>; includePayloads?: boolean; deadLettersOnly?: boolean; queue?: string; schedule?: string; omitParts?: boolean; }
export interface ListExecutionsResponse { executions: Execution[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListExecutionsResponseInput { executions?: ReadonlyArray<ExecutionInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface AwaitExecutionRequest { execution: string; }
export interface AwaitExecutionRequestInput { execution?: string; }
export interface CancelExecutionRequest { execution: string; reason: string; grace?: number; }
export interface CancelExecutionRequestInput { execution?: string; reason?: string; grace?: Duration; }
export interface AbandonExecutionRequest { execution: string; reason: string; attempt: number; cancel: boolean; force: boolean; }
export interface AbandonExecutionRequestInput { execution?: string; reason?: string; attempt?: number; cancel?: boolean; force?: boolean; }
export interface DeleteExecutionRequest { execution: string; }
export interface DeleteExecutionRequestInput { execution?: string; }
export interface RequeueExecutionsRequest { selection?: Selection; keepDefinition: boolean; failedOnly: boolean; payload?: any; contentType: string; validateOnly: boolean; fromStep: string; fingerprints: string[]; doneSteps: string[]; note: string; }
export interface RequeueExecutionsRequestInput { selection?: SelectionInput; keepDefinition?: boolean; failedOnly?: boolean; payload?: unknown; contentType?: string; validateOnly?: boolean; fromStep?: string; fingerprints?: ReadonlyArray<string>; doneSteps?: ReadonlyArray<string>; note?: string; }
export interface RequeuePlan { parts: RequeuePlan_Part[]; omittedParts: number; fingerprint: string; approvals: string[]; }
export interface RequeuePlanInput { parts?: ReadonlyArray<RequeuePlan_PartInput>; omittedParts?: number; fingerprint?: string; approvals?: ReadonlyArray<string>; }
export interface RequeuePlan_Part { path: string; runs: boolean; reason: RequeuePlan_Reason; cause: string; repeatsWork: boolean; runsOnFailure: boolean; condition: string; }
export interface RequeuePlan_PartInput { path?: string; runs?: boolean; reason?: Choice<RequeuePlan_Reason>; cause?: string; repeatsWork?: boolean; runsOnFailure?: boolean; condition?: string; }
export interface RequeueExecutionsResponse { items: RequeueExecutionsResponse_Item[]; operation?: Operation; wouldTouch: number; warnings: string[]; }
export interface RequeueExecutionsResponseInput { items?: ReadonlyArray<RequeueExecutionsResponse_ItemInput>; operation?: OperationInput; wouldTouch?: number; warnings?: ReadonlyArray<string>; }
export interface RequeueExecutionsResponse_Item { execution: string; requeuedAs: string; error?: ItemError; oldJobVersion: number; newJobVersion: number; requeuedBefore: string; plan?: RequeuePlan; }
export interface RequeueExecutionsResponse_ItemInput { execution?: string; requeuedAs?: string; error?: ItemErrorInput; oldJobVersion?: number; newJobVersion?: number; requeuedBefore?: string; plan?: RequeuePlanInput; }
export interface DiscardExecutionsRequest { selection?: Selection; validateOnly: boolean; }
export interface DiscardExecutionsRequestInput { selection?: SelectionInput; validateOnly?: boolean; }
export interface CancelExecutionsRequest { selection?: Selection; reason: string; grace?: number; validateOnly: boolean; }
export interface CancelExecutionsRequestInput { selection?: SelectionInput; reason?: string; grace?: Duration; validateOnly?: boolean; }
export interface LogLine { offset: number; time?: Date; stream: LogLine_Stream; text: string; attempt: number; droppedBytes: number; execution: string; part: string; }
export interface LogLineInput { offset?: number; time?: Date | string; stream?: Choice<LogLine_Stream>; text?: string; attempt?: number; droppedBytes?: number; execution?: string; part?: string; }
export interface ListLogsRequest { execution: string; attempt: number; stream: LogLine_Stream; pageSize: number; pageToken: string; tail: boolean; parts: boolean; }
export interface ListLogsRequestInput { execution?: string; attempt?: number; stream?: Choice<LogLine_Stream>; pageSize?: number; pageToken?: string; tail?: boolean; parts?: boolean; }
export interface ListLogsResponse { lines: LogLine[]; nextPageToken: string; truncated: boolean; droppedBytes: number; open: boolean; followPosition: string; }
export interface ListLogsResponseInput { lines?: ReadonlyArray<LogLineInput>; nextPageToken?: string; truncated?: boolean; droppedBytes?: number; open?: boolean; followPosition?: string; }
export interface SearchLogsRequest { text: string; execution: string; job: string; matchCase: boolean; pageSize: number; pageToken: string; }
export interface SearchLogsRequestInput { text?: string; execution?: string; job?: string; matchCase?: boolean; pageSize?: number; pageToken?: string; }
export interface SearchLogsResponse { matches: SearchLogsResponse_Match[]; nextPageToken: string; limit: SearchLogsResponse_Limit; lastRun: string; lastRunTime?: Date; searchedRuns: number; searchedBytes: number; warnings: string[]; }
export interface SearchLogsResponseInput { matches?: ReadonlyArray<SearchLogsResponse_MatchInput>; nextPageToken?: string; limit?: Choice<SearchLogsResponse_Limit>; lastRun?: string; lastRunTime?: Date | string; searchedRuns?: number; searchedBytes?: number; warnings?: ReadonlyArray<string>; }
export interface SearchLogsResponse_Match { run: string; line?: LogLine; }
export interface SearchLogsResponse_MatchInput { run?: string; line?: LogLineInput; }
export interface FollowExecutionRequest { execution: string; position: string; omitLogs: boolean; children: boolean; partLogs: boolean; }
export interface FollowExecutionRequestInput { execution?: string; position?: string; omitLogs?: boolean; children?: boolean; partLogs?: boolean; }
export interface FollowExecutionResponse { position: string; state?: Execution; progress?: ExecutionProgress; line?: LogLine; execution: string; warnings: string[]; }
export interface FollowExecutionResponseInput { position?: string; state?: ExecutionInput; progress?: ExecutionProgressInput; line?: LogLineInput; execution?: string; warnings?: ReadonlyArray<string>; }
export interface ListOutcomesRequest { job: string; startTime?: Date; }
export interface ListOutcomesRequestInput { job?: string; startTime?: Date | string; }
export interface ListOutcomesResponse { minutes: ListOutcomesResponse_Minute[]; }
export interface ListOutcomesResponseInput { minutes?: ReadonlyArray<ListOutcomesResponse_MinuteInput>; }
export interface ListOutcomesResponse_Minute { startTime?: Date; completed: number; failed: number; timeout: number; cancelled: number; expired: number; }
export interface ListOutcomesResponse_MinuteInput { startTime?: Date | string; completed?: number; failed?: number; timeout?: number; cancelled?: number; expired?: number; }
export interface GetFlowRequest { execution: string; depth: number; pageSize: number; pageToken: string; }
export interface GetFlowRequestInput { execution?: string; depth?: number; pageSize?: number; pageToken?: string; }
export interface FlowNode { execution?: Execution; parent: string; depth: number; moreChildren: boolean; step: string; needs: string[]; host: string; wave: number; away: boolean; kept: boolean; skipped: boolean; runsOnFailure: boolean; runsAlways: boolean; allowFailure: boolean; itemNumber: number; label: string; canary: boolean; outputs: Record<string, string>; treatedAsDone: boolean; doneNote: string; }
export interface FlowNodeInput { execution?: ExecutionInput; parent?: string; depth?: number; moreChildren?: boolean; step?: string; needs?: ReadonlyArray<string>; host?: string; wave?: number; away?: boolean; kept?: boolean; skipped?: boolean; runsOnFailure?: boolean; runsAlways?: boolean; allowFailure?: boolean; itemNumber?: number; label?: string; canary?: boolean; outputs?: Record<string, string>; treatedAsDone?: boolean; doneNote?: string; }
export interface GetFlowResponse { nodes: FlowNode[]; nextPageToken: string; }
export interface GetFlowResponseInput { nodes?: ReadonlyArray<FlowNodeInput>; nextPageToken?: string; }
export interface ApproveExecutionRequest { execution: string; note: string; revision: number; fingerprint: string; }
export interface ApproveExecutionRequestInput { execution?: string; note?: string; revision?: number; fingerprint?: string; }
export interface RefuseExecutionRequest { execution: string; note: string; }
export interface RefuseExecutionRequestInput { execution?: string; note?: string; }
export interface GetRunPlanRequest { execution: string; }
export interface GetRunPlanRequestInput { execution?: string; }
export interface PreviewRunRequest { request?: EnqueueRequest; command?: RunCommandRequest; schedule: string; requeue: string; }
export interface PreviewRunRequestInput { request?: EnqueueRequestInput; command?: RunCommandRequestInput; schedule?: string; requeue?: string; }
export interface RunPlan { parts: RunPlan_Part[]; truncated: boolean; overrides: FieldChange[]; fingerprint: string; fixed: boolean; warnings: string[]; warningDetails: Warning[]; values: RunPlan_Value[]; }
export interface RunPlanInput { parts?: ReadonlyArray<RunPlan_PartInput>; truncated?: boolean; overrides?: ReadonlyArray<FieldChangeInput>; fingerprint?: string; fixed?: boolean; warnings?: ReadonlyArray<string>; warningDetails?: ReadonlyArray<WarningInput>; values?: ReadonlyArray<RunPlan_ValueInput>; }
export interface RunPlan_Host { name: string; wave: number; away: boolean; canary: boolean; }
export interface RunPlan_HostInput { name?: string; wave?: number; away?: boolean; canary?: boolean; }
export interface RunPlan_Part { path: string; job: string; jobVersion: number; command: string; handler: string; module: string; bundle: string; user: string; placement: string[]; target?: Target; hosts: RunPlan_Host[]; hostCount: number; needs: string[]; runsOnFailure: boolean; runsAlways: boolean; allowFailure: boolean; forEach: string; needsApproval: boolean; jobMissing: boolean; condition: string; omittedHosts: OmittedHosts[]; }
export interface RunPlan_PartInput { path?: string; job?: string; jobVersion?: number; command?: string; handler?: string; module?: string; bundle?: string; user?: string; placement?: ReadonlyArray<string>; target?: TargetInput | number | "all" | "one"; hosts?: ReadonlyArray<RunPlan_HostInput>; hostCount?: number; needs?: ReadonlyArray<string>; runsOnFailure?: boolean; runsAlways?: boolean; allowFailure?: boolean; forEach?: string; needsApproval?: boolean; jobMissing?: boolean; condition?: string; omittedHosts?: ReadonlyArray<OmittedHostsInput>; }
export interface RunPlan_Value { name: string; value: string; source: RunPlan_Value_Source; }
export interface RunPlan_ValueInput { name?: string; value?: string; source?: Choice<RunPlan_Value_Source>; }
export interface RunCommandRequest { command: string; placement?: Placement; target?: Target; user: string; directory: string; environment: Record<string, string>; timeout?: number; queue: string; priority: number; labels: Record<string, string>; validateOnly: boolean; edition: number; expectReboot: boolean; }
export interface RunCommandRequestInput { command?: string; placement?: PlacementInput; target?: TargetInput | number | "all" | "one"; user?: string; directory?: string; environment?: Record<string, string>; timeout?: Duration; queue?: string; priority?: number; labels?: Record<string, string>; validateOnly?: boolean; edition?: number; expectReboot?: boolean; }
export interface GetExecutionChangesRequest { execution: string; }
export interface GetExecutionChangesRequestInput { execution?: string; }
export interface ExecutionChanges { lastSuccess: string; lastSuccessTime?: Date; lastSuccessHost: string; changes: ExecutionChanges_Change[]; incomplete: boolean; }
export interface ExecutionChangesInput { lastSuccess?: string; lastSuccessTime?: Date | string; lastSuccessHost?: string; changes?: ReadonlyArray<ExecutionChanges_ChangeInput>; incomplete?: boolean; }
export interface ExecutionChanges_Change { kind: ExecutionChanges_Change_Kind; job: string; subject: string; before: string; after: string; author: string; time?: Date; }
export interface ExecutionChanges_ChangeInput { kind?: Choice<ExecutionChanges_Change_Kind>; job?: string; subject?: string; before?: string; after?: string; author?: string; time?: Date | string; }
export interface HeldLease { execution: string; token: string; ended: boolean; }
export interface HeldLeaseInput { execution?: string; token?: string; ended?: boolean; }
export interface HandlerName { name: string; version: string; module: string; bundle: string; }
export interface HandlerNameInput { name?: string; version?: string; module?: string; bundle?: string; }
export interface Hello { name: string; version: string; queues: string[]; handlers: HandlerName[]; capacity: number; labels: Record<string, string>; session: string; lastGrant: number; held: HeldLease[]; unanswered: number[]; isolation: string[]; ttl?: number; anyHandler: boolean; host: string; process: number; capabilities?: Capabilities; }
export interface HelloInput { name?: string; version?: string; queues?: ReadonlyArray<string>; handlers?: ReadonlyArray<HandlerNameInput>; capacity?: number; labels?: Record<string, string>; session?: string; lastGrant?: number; held?: ReadonlyArray<HeldLeaseInput>; unanswered?: ReadonlyArray<number>; isolation?: ReadonlyArray<string>; ttl?: Duration; anyHandler?: boolean; host?: string; process?: number; capabilities?: CapabilitiesInput; }
export interface Capabilities { runtimes: string[]; features: string[]; users: string[]; bootId: string; bootTime?: Date; }
export interface CapabilitiesInput { runtimes?: ReadonlyArray<string>; features?: ReadonlyArray<string>; users?: ReadonlyArray<string>; bootId?: string; bootTime?: Date | string; }
export interface Launch { command: string; shell: string; input: string; environment: Record<string, string>; directory: string; user: string; waitForBackground: boolean; isolation: Isolation_Mode; writablePaths: string[]; keepBackground: boolean; successExitCodes: number[]; launcher: string; launcherOptions: Record<string, string>; reuse: boolean; jobId: string; parameterSchema?: any; flowParameterSchemas: string[]; workspace: boolean; sharedWorkspace?: SharedWorkspace; collectOutputs: boolean; inheritedValues: InheritedValues[]; outsideWorkspace: boolean; launchId: string; idempotencyKey: string; }
export interface LaunchInput { command?: string; shell?: string; input?: string; environment?: Record<string, string>; directory?: string; user?: string; waitForBackground?: boolean; isolation?: Choice<Isolation_Mode>; writablePaths?: ReadonlyArray<string>; keepBackground?: boolean; successExitCodes?: ReadonlyArray<number>; launcher?: string; launcherOptions?: Record<string, string>; reuse?: boolean; jobId?: string; parameterSchema?: unknown; flowParameterSchemas?: ReadonlyArray<string>; workspace?: boolean; sharedWorkspace?: SharedWorkspaceInput; collectOutputs?: boolean; inheritedValues?: ReadonlyArray<InheritedValuesInput>; outsideWorkspace?: boolean; launchId?: string; idempotencyKey?: string; }
export interface StopOrder { lease?: Lease; currentOptions: Record<string, string>; takeover: boolean; elsewhere: boolean; }
export interface StopOrderInput { lease?: LeaseInput; currentOptions?: Record<string, string>; takeover?: boolean; elsewhere?: boolean; }
export interface SharedWorkspace { id: string; run: string; mustExist: boolean; isCleanup: boolean; }
export interface SharedWorkspaceInput { id?: string; run?: string; mustExist?: boolean; isCleanup?: boolean; }
export interface CheckWorkspacesRequest { session: string; runs: string[]; }
export interface CheckWorkspacesRequestInput { session?: string; runs?: ReadonlyArray<string>; }
export interface CheckWorkspacesResponse { liveRuns: string[]; completedRuns: string[]; }
export interface CheckWorkspacesResponseInput { liveRuns?: ReadonlyArray<string>; completedRuns?: ReadonlyArray<string>; }
export interface Welcome { session: string; ttl?: number; node: string; leader: string; stillHeld: HeldLease[]; epoch: number; killGrace?: number; draining: boolean; capabilities?: Capabilities; warnings: string[]; }
export interface WelcomeInput { session?: string; ttl?: Duration; node?: string; leader?: string; stillHeld?: ReadonlyArray<HeldLeaseInput>; epoch?: number; killGrace?: Duration; draining?: boolean; capabilities?: CapabilitiesInput; warnings?: ReadonlyArray<string>; }
export interface Lease { execution: string; token: string; grant: number; job: string; handler: string; payload?: any; contentType: string; attempt: number; maxAttempts: number; timeout?: number; bundle: string; module: string; jobVersion: number; deadlineTime?: Date; due?: DueTime; config?: any; secrets: SecretReference[]; resources?: ResourceLimits; trace?: TraceContext; queue: string; labels: Record<string, string>; lastOutcome: Attempt_Outcome; lastError: string; killGrace?: number; progressTimeout?: number; origin: Execution_Origin; requeuedFrom: string; logs?: LogPolicy; event: string; parent: string; children: ChildResult[]; handlerPath: string; schedule: string; correlation: string; withoutContact?: number; launch?: Launch; masking?: MaskingPolicy; childrenPageToken: string; step: string; host: string; item?: any; run: string; runOutcome: Execution_State; uncountedAttempts: number; maxResultBytes: number; startedBy: string; startedByName: string; maxOverrun?: number; awaitWork: boolean; }
export interface LeaseInput { execution?: string; token?: string; grant?: number; job?: string; handler?: string; payload?: unknown; contentType?: string; attempt?: number; maxAttempts?: number; timeout?: Duration; bundle?: string; module?: string; jobVersion?: number; deadlineTime?: Date | string; due?: DueTimeInput; config?: unknown; secrets?: ReadonlyArray<SecretReferenceInput | string>; resources?: ResourceLimitsInput; trace?: TraceContextInput; queue?: string; labels?: Record<string, string>; lastOutcome?: Attempt_Outcome; lastError?: string; killGrace?: Duration; progressTimeout?: Duration; origin?: Choice<Execution_Origin>; requeuedFrom?: string; logs?: LogPolicyInput; event?: string; parent?: string; children?: ReadonlyArray<ChildResultInput>; handlerPath?: string; schedule?: string; correlation?: string; withoutContact?: Duration; launch?: LaunchInput; masking?: MaskingPolicyInput; childrenPageToken?: string; step?: string; host?: string; item?: unknown; run?: string; runOutcome?: Choice<Execution_State>; uncountedAttempts?: number; maxResultBytes?: number; startedBy?: string; startedByName?: string; maxOverrun?: Duration; awaitWork?: boolean; }
export interface ChildResult { execution: string; job: string; state: Execution_State; resultBytes: number; error: string; result?: any; contentType: string; step: string; host: string; itemNumber: number; exitCode: number; }
export interface ChildResultInput { execution?: string; job?: string; state?: Choice<Execution_State>; resultBytes?: number; error?: string; result?: unknown; contentType?: string; step?: string; host?: string; itemNumber?: number; exitCode?: number; }
export interface ListChildResultsRequest { session: string; execution: string; token: string; pageToken: string; }
export interface ListChildResultsRequestInput { session?: string; execution?: string; token?: string; pageToken?: string; }
export interface ListChildResultsResponse { children: ChildResult[]; nextPageToken: string; }
export interface ListChildResultsResponseInput { children?: ReadonlyArray<ChildResultInput>; nextPageToken?: string; }
export interface Complete { execution: string; token: string; result?: any; contentType: string; events: EventDraft[]; enqueues: EnqueueRequest[]; report?: AttemptReport; exitCode: number; unreadable: string; }
export interface CompleteInput { execution?: string; token?: string; result?: unknown; contentType?: string; events?: ReadonlyArray<EventDraftInput>; enqueues?: ReadonlyArray<EnqueueRequestInput>; report?: AttemptReportInput; exitCode?: number; unreadable?: string; }
export interface Fail { execution: string; token: string; error: string; outcome: Attempt_Outcome; exitCode?: number; signal: number; retryAfter?: number; final?: boolean; snooze?: number; hold?: Hold; result?: any; contentType: string; events: EventDraft[]; report?: AttemptReport; reason: string; unreadable: string; }
export interface FailInput { execution?: string; token?: string; error?: string; outcome?: Attempt_Outcome; exitCode?: number; signal?: number; retryAfter?: Duration; final?: boolean; snooze?: Duration; hold?: HoldInput; result?: unknown; contentType?: string; events?: ReadonlyArray<EventDraftInput>; report?: AttemptReportInput; reason?: string; unreadable?: string; }
export interface Hold { scope: Hold_Scope; name: string; span?: number; }
export interface HoldInput { scope?: Choice<Hold_Scope>; name?: string; span?: Duration; }
export interface AttemptReport { duration?: number; cpuTime?: number; peakMemoryBytes: number; unenforced: string[]; logBytes: number; logDroppedBytes: number; noOutput: boolean; outputs: Record<string, string>; }
export interface AttemptReportInput { duration?: Duration; cpuTime?: Duration; peakMemoryBytes?: number; unenforced?: ReadonlyArray<string>; logBytes?: number; logDroppedBytes?: number; noOutput?: boolean; outputs?: Record<string, string>; }
export interface LogChunk { execution: string; attempt: number; offset: number; data: Uint8Array; compression: LogChunk_Compression; uncompressedBytes: number; token: string; droppedBytes: number; last: boolean; text: string; standardError: boolean; }
export interface LogChunkInput { execution?: string; attempt?: number; offset?: number; data?: Uint8Array; compression?: Choice<LogChunk_Compression>; uncompressedBytes?: number; token?: string; droppedBytes?: number; last?: boolean; text?: string; standardError?: boolean; }
export interface LogLines { lines: LogLine[]; }
export interface LogLinesInput { lines?: ReadonlyArray<LogLineInput>; }
export interface Extend { execution: string; token: string; by?: number; }
export interface ExtendInput { execution?: string; token?: string; by?: Duration; }
export interface ProgressReport { execution: string; token: string; percent: number; message: string; stopError: string; }
export interface ProgressReportInput { execution?: string; token?: string; percent?: number; message?: string; stopError?: string; }
export interface WorkRequest { sequence: number; lastGrant: number; complete?: Complete; fail?: Fail; credit?: WorkRequest_Credit; beat?: WorkRequest_Beat; log?: LogChunk; progress?: ProgressReport; extend?: Extend; hello?: Hello; goodbye?: WorkRequest_Goodbye; capabilities?: Capabilities; }
export interface WorkRequestInput { sequence?: number; lastGrant?: number; complete?: CompleteInput; fail?: FailInput; credit?: WorkRequest_CreditInput; beat?: WorkRequest_BeatInput; log?: LogChunkInput; progress?: ProgressReportInput; extend?: ExtendInput; hello?: HelloInput; goodbye?: WorkRequest_GoodbyeInput; capabilities?: CapabilitiesInput; }
export interface WorkRequest_Credit { count: number; }
export interface WorkRequest_CreditInput { count?: number; }
export interface WorkRequest_Beat { held: HeldLease[]; problem: string; }
export interface WorkRequest_BeatInput { held?: ReadonlyArray<HeldLeaseInput>; problem?: string; }
export interface WorkRequest_Goodbye { reason: string; returned: HeldLease[]; }
export interface WorkRequest_GoodbyeInput { reason?: string; returned?: ReadonlyArray<HeldLeaseInput>; }
export interface WorkResponse { lease?: Lease; results?: WorkResponse_Results; beat?: WorkResponse_Beat; cancel?: WorkResponse_Cancel; welcome?: Welcome; drain?: WorkResponse_Drain; }
export interface WorkResponseInput { lease?: LeaseInput; results?: WorkResponse_ResultsInput; beat?: WorkResponse_BeatInput; cancel?: WorkResponse_CancelInput; welcome?: WelcomeInput; drain?: WorkResponse_DrainInput; }
export interface WorkResponse_Cancel { execution: string; token: string; reason: string; grace?: number; void: boolean; }
export interface WorkResponse_CancelInput { execution?: string; token?: string; reason?: string; grace?: Duration; void?: boolean; }
export interface WorkResponse_Result { sequence: number; error?: ItemError; created: string[]; index: number; }
export interface WorkResponse_ResultInput { sequence?: number; error?: ItemErrorInput; created?: ReadonlyArray<string>; index?: number; }
export interface WorkResponse_Results { results: WorkResponse_Result[]; }
export interface WorkResponse_ResultsInput { results?: ReadonlyArray<WorkResponse_ResultInput>; }
export interface WorkResponse_Beat { confirmedSequence: number; capabilities?: Capabilities; machineVersion: number; stops: StopOrder[]; }
export interface WorkResponse_BeatInput { confirmedSequence?: number; capabilities?: CapabilitiesInput; machineVersion?: number; stops?: ReadonlyArray<StopOrderInput>; }
export interface WorkResponse_Drain { deadlineTime?: Date; note: string; }
export interface WorkResponse_DrainInput { deadlineTime?: Date | string; note?: string; }
export interface OpenSessionRequest { hello?: Hello; }
export interface OpenSessionRequestInput { hello?: HelloInput; }
export interface OpenSessionResponse { welcome?: Welcome; }
export interface OpenSessionResponseInput { welcome?: WelcomeInput; }
export interface KeepAliveRequest { session: string; lastGrant: number; held: HeldLease[]; }
export interface KeepAliveRequestInput { session?: string; lastGrant?: number; held?: ReadonlyArray<HeldLeaseInput>; }
export interface KeepAliveResponse { ttl?: number; cancels: WorkResponse_Cancel[]; drain?: WorkResponse_Drain; }
export interface KeepAliveResponseInput { ttl?: Duration; cancels?: ReadonlyArray<WorkResponse_CancelInput>; drain?: WorkResponse_DrainInput; }
export interface LeaseExecutionsRequest { session: string; count: number; lastGrant: number; held: HeldLease[]; wait?: number; }
export interface LeaseExecutionsRequestInput { session?: string; count?: number; lastGrant?: number; held?: ReadonlyArray<HeldLeaseInput>; wait?: Duration; }
export interface LeaseExecutionsResponse { leases: Lease[]; cancels: WorkResponse_Cancel[]; drain?: WorkResponse_Drain; }
export interface LeaseExecutionsResponseInput { leases?: ReadonlyArray<LeaseInput>; cancels?: ReadonlyArray<WorkResponse_CancelInput>; drain?: WorkResponse_DrainInput; }
export interface ExtendLeaseRequest { session: string; lastGrant: number; extend?: Extend; }
export interface ExtendLeaseRequestInput { session?: string; lastGrant?: number; extend?: ExtendInput; }
export interface ExtendLeaseResponse { deadlineTime?: Date; }
export interface ExtendLeaseResponseInput { deadlineTime?: Date | string; }
export interface CompleteExecutionRequest { session: string; lastGrant: number; complete?: Complete; }
export interface CompleteExecutionRequestInput { session?: string; lastGrant?: number; complete?: CompleteInput; }
export interface CompleteExecutionResponse { state: Execution_State; created: string[]; }
export interface CompleteExecutionResponseInput { state?: Choice<Execution_State>; created?: ReadonlyArray<string>; }
export interface FailExecutionRequest { session: string; lastGrant: number; fail?: Fail; }
export interface FailExecutionRequestInput { session?: string; lastGrant?: number; fail?: FailInput; }
export interface FailExecutionResponse { state: Execution_State; nextAttemptTime?: Date; }
export interface FailExecutionResponseInput { state?: Choice<Execution_State>; nextAttemptTime?: Date | string; }
export interface AppendLogsRequest { session: string; lastGrant: number; chunk?: LogChunk; }
export interface AppendLogsRequestInput { session?: string; lastGrant?: number; chunk?: LogChunkInput; }
export interface AppendLogsResponse { nextOffset: number; full: boolean; }
export interface AppendLogsResponseInput { nextOffset?: number; full?: boolean; }
export interface ReportProgressRequest { session: string; lastGrant: number; progress?: ProgressReport; }
export interface ReportProgressRequestInput { session?: string; lastGrant?: number; progress?: ProgressReportInput; }
export interface ReportProgressResponse { cancelling: boolean; }
export interface ReportProgressResponseInput { cancelling?: boolean; }
export interface CloseSessionRequest { session: string; lastGrant: number; returned: HeldLease[]; reason: string; crash?: CrashReport; }
export interface CloseSessionRequestInput { session?: string; lastGrant?: number; returned?: ReadonlyArray<HeldLeaseInput>; reason?: string; crash?: CrashReportInput; }
export interface CrashReport { evidence: CrashReport_Evidence; name: string; host: string; process: number; unstoppedTokens: string[]; }
export interface CrashReportInput { evidence?: Choice<CrashReport_Evidence>; name?: string; host?: string; process?: number; unstoppedTokens?: ReadonlyArray<string>; }
export interface Worker { name: string; id: string; version: number; state: Worker_State; softwareVersion: string; queues: string[]; handlers: HandlerName[]; capacity: number; busy: number; leases: HeldLease[]; seenTime?: Date; isolation: string[]; drain?: WorkResponse_Drain; createTime?: Date; labels: Record<string, string>; creator: string; host: string; process: number; ttl?: number; capabilities?: Capabilities; problem: string; }
export interface WorkerInput { name?: string; id?: string; version?: number; state?: Choice<Worker_State>; softwareVersion?: string; queues?: ReadonlyArray<string>; handlers?: ReadonlyArray<HandlerNameInput>; capacity?: number; busy?: number; leases?: ReadonlyArray<HeldLeaseInput>; seenTime?: Date | string; isolation?: ReadonlyArray<string>; drain?: WorkResponse_DrainInput; createTime?: Date | string; labels?: Record<string, string>; creator?: string; host?: string; process?: number; ttl?: Duration; capabilities?: CapabilitiesInput; problem?: string; }
export interface ListWorkersRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListWorkersRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListWorkersResponse { workers: Worker[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListWorkersResponseInput { workers?: ReadonlyArray<WorkerInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface GetWorkerRequest { worker: string; }
export interface GetWorkerRequestInput { worker?: string; }
export interface DrainWorkerRequest { worker: string; deadline?: number; note: string; undo: boolean; }
export interface DrainWorkerRequestInput { worker?: string; deadline?: Duration; note?: string; undo?: boolean; }
export interface InheritedValues { schema?: any; values?: any; }
export interface InheritedValuesInput { schema?: unknown; values?: unknown; }
export interface ReportRunRequest { job: string; runId: string; host: string; startTime?: Date; duration?: number; exitCode: number; signal: number; lost: boolean; error: string; log: Uint8Array; noOutput: boolean; validateOnly: boolean; logText: string; }
export interface ReportRunRequestInput { job?: string; runId?: string; host?: string; startTime?: Date | string; duration?: Duration; exitCode?: number; signal?: number; lost?: boolean; error?: string; log?: Uint8Array; noOutput?: boolean; validateOnly?: boolean; logText?: string; }
export interface ReportRunResponse { execution: string; }
export interface ReportRunResponseInput { execution?: string; }
export interface Queue { name: string; version: number; description: string; concurrency: number; rate?: RateLimit; pause?: Pause; weights: Queue_FairnessWeight[]; windows: ExclusionWindow[]; depthLimit: number; depthLimitPerKey: number; concurrencyPerKey: number; createTime?: Date; updateTime?: Date; labels: Record<string, string>; pending: number; running: number; delayed: number; blocked: number; depths: Queue_Depth[]; oldestPendingTime?: Date; workers: number; nextWindow?: TimeRange; }
export interface QueueInput { name?: string; version?: number; description?: string; concurrency?: number; rate?: RateLimitInput | `${number}/${string}`; pause?: PauseInput; weights?: ReadonlyArray<Queue_FairnessWeightInput>; windows?: ReadonlyArray<ExclusionWindowInput>; depthLimit?: number; depthLimitPerKey?: number; concurrencyPerKey?: number; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; pending?: number; running?: number; delayed?: number; blocked?: number; depths?: ReadonlyArray<Queue_DepthInput>; oldestPendingTime?: Date | string; workers?: number; nextWindow?: TimeRangeInput; }
export interface Queue_FairnessWeight { key: string; weight: number; }
export interface Queue_FairnessWeightInput { key?: string; weight?: number; }
export interface Queue_Depth { reason: string; count: number; oldestTime?: Date; }
export interface Queue_DepthInput { reason?: string; count?: number; oldestTime?: Date | string; }
export interface GetQueueRequest { queue: string; }
export interface GetQueueRequestInput { queue?: string; }
export interface ListQueuesRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListQueuesRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListQueuesResponse { queues: Queue[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListQueuesResponseInput { queues?: ReadonlyArray<QueueInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface UpdateQueueRequest { queue?: Queue; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateQueueRequestInput { queue?: QueueInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface PauseQueueRequest { queue: string; note: string; untilTime?: Date; permanent: boolean; }
export interface PauseQueueRequestInput { queue?: string; note?: string; untilTime?: Date | string; permanent?: boolean; }
export interface ResumeQueueRequest { queue: string; }
export interface ResumeQueueRequestInput { queue?: string; }
export interface PurgeQueueRequest { queue: string; filter: string; validateOnly: boolean; }
export interface PurgeQueueRequestInput { queue?: string; filter?: string; validateOnly?: boolean; }
export interface ReprioritizeQueueRequest { queue: string; filter: string; priority: number; validateOnly: boolean; }
export interface ReprioritizeQueueRequestInput { queue?: string; filter?: string; priority?: number; validateOnly?: boolean; }
export interface Pool { name: string; id: string; version: number; description: string; units: number; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; unitsInUse: number; unitsReserved: number; holders: string[]; waiting: number; }
export interface PoolInput { name?: string; id?: string; version?: number; description?: string; units?: number; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; creator?: string; unitsInUse?: number; unitsReserved?: number; holders?: ReadonlyArray<string>; waiting?: number; }
export interface CreatePoolRequest { pool?: Pool; validateOnly: boolean; }
export interface CreatePoolRequestInput { pool?: PoolInput; validateOnly?: boolean; }
export interface GetPoolRequest { pool: string; }
export interface GetPoolRequestInput { pool?: string; }
export interface ListPoolsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListPoolsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListPoolsResponse { pools: Pool[]; nextPageToken: string; }
export interface ListPoolsResponseInput { pools?: ReadonlyArray<PoolInput>; nextPageToken?: string; }
export interface UpdatePoolRequest { pool?: Pool; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdatePoolRequestInput { pool?: PoolInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeletePoolRequest { pool: string; expectedVersion: number; validateOnly: boolean; }
export interface DeletePoolRequestInput { pool?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface HoldRecord { id: string; scope: Hold_Scope; name: string; execution: string; job: string; queue: string; startTime?: Date; untilTime?: Date; }
export interface HoldRecordInput { id?: string; scope?: Choice<Hold_Scope>; name?: string; execution?: string; job?: string; queue?: string; startTime?: Date | string; untilTime?: Date | string; }
export interface ListHoldsRequest { pageSize: number; pageToken: string; filter: string; }
export interface ListHoldsRequestInput { pageSize?: number; pageToken?: string; filter?: string; }
export interface ListHoldsResponse { holds: HoldRecord[]; nextPageToken: string; }
export interface ListHoldsResponseInput { holds?: ReadonlyArray<HoldRecordInput>; nextPageToken?: string; }
export interface ReleaseHoldRequest { hold: string; }
export interface ReleaseHoldRequestInput { hold?: string; }
export interface FreezeRequest { scope: FreezeRequest_Scope; filter: string; note: string; untilTime?: Date; validateOnly: boolean; permanent: boolean; }
export interface FreezeRequestInput { scope?: Choice<FreezeRequest_Scope>; filter?: string; note?: string; untilTime?: Date | string; validateOnly?: boolean; permanent?: boolean; }
export interface FreezeRecord { id: string; scope: FreezeRequest_Scope; filter: string; pause?: Pause; endTime?: Date; endedBy: string; leftOut: number; touches: number; madeUp: number; }
export interface FreezeRecordInput { id?: string; scope?: Choice<FreezeRequest_Scope>; filter?: string; pause?: PauseInput; endTime?: Date | string; endedBy?: string; leftOut?: number; touches?: number; madeUp?: number; }
export interface UnfreezeRequest { freeze: string; makeUp: boolean; }
export interface UnfreezeRequestInput { freeze?: string; makeUp?: boolean; }
export interface ListFreezesRequest { pageSize: number; pageToken: string; includeEnded: boolean; }
export interface ListFreezesRequestInput { pageSize?: number; pageToken?: string; includeEnded?: boolean; }
export interface ListFreezesResponse { freezes: FreezeRecord[]; nextPageToken: string; }
export interface ListFreezesResponseInput { freezes?: ReadonlyArray<FreezeRecordInput>; nextPageToken?: string; }
export interface ClusterMember { name: string; id: number; role: ClusterMember_Role; voter: boolean; address: string; up: boolean; seenTime?: Date; applied: number; committed: number; persisted: number; lag: number; logBytes: number; stateBytes: number; version: string; workers: number; workersBusy: number; uptime?: number; incarnation: string; snapshotPercent: number; promotes: boolean; replaces: number; roundTrip?: number; term: number; draining: boolean; match: number; agreedIndex: number; sinceTime?: Date; freeBytes: number; disk: ClusterMember_DiskLevel; slowTurns: Count[]; certificateEndTime?: Date; transport: ClusterMember_Transport; consoleUrl: string; certificates: CertificateTerm[]; impairment: ClusterMember_Impairment; syncDuration?: number; remaining?: number; insecure: boolean; }
export interface ClusterMemberInput { name?: string; id?: number; role?: Choice<ClusterMember_Role>; voter?: boolean; address?: string; up?: boolean; seenTime?: Date | string; applied?: number; committed?: number; persisted?: number; lag?: number; logBytes?: number; stateBytes?: number; version?: string; workers?: number; workersBusy?: number; uptime?: Duration; incarnation?: string; snapshotPercent?: number; promotes?: boolean; replaces?: number; roundTrip?: Duration; term?: number; draining?: boolean; match?: number; agreedIndex?: number; sinceTime?: Date | string; freeBytes?: number; disk?: Choice<ClusterMember_DiskLevel>; slowTurns?: ReadonlyArray<CountInput>; certificateEndTime?: Date | string; transport?: Choice<ClusterMember_Transport>; consoleUrl?: string; certificates?: ReadonlyArray<CertificateTermInput>; impairment?: Choice<ClusterMember_Impairment>; syncDuration?: Duration; remaining?: Duration; insecure?: boolean; }
export interface CertificateTerm { use: CertificateTerm_Use; subject: string; startTime?: Date; endTime?: Date; }
export interface CertificateTermInput { use?: Choice<CertificateTerm_Use>; subject?: string; startTime?: Date | string; endTime?: Date | string; }
export interface GetStatusRequest { local: boolean; alerts: boolean; omitJobs: boolean; }
export interface GetStatusRequestInput { local?: boolean; alerts?: boolean; omitJobs?: boolean; }
export interface Alert { kind: Alert_Kind; subject: string; message: string; nextStep: string; time?: Date; health?: JobHealth; }
export interface AlertInput { kind?: Choice<Alert_Kind>; subject?: string; message?: string; nextStep?: string; time?: Date | string; health?: JobHealthInput; }
export interface ClusterStatus { cluster: string; leader: string; term: number; leaderSinceTime?: Date; members: ClusterMember[]; voters: number; votersUp: number; tolerates: number; queues: Queue[]; deadLetters: number; lateP99?: number; freezes: FreezeRecord[]; held: boolean; node: string; machineVersion: number; zones: string; time?: Date; committed: number; executions: Count[]; warnings: string[]; changeInProgress: boolean; schedules: number; jobs: number; workers: number; events: number; idempotencyKeys: number; maxIdempotencyKeys: number; alerts: Alert[]; alertCounts: Count[]; warningDetails: Warning[]; stallDuration?: number; lastBackupTime?: Date; insecure: boolean; }
export interface ClusterStatusInput { cluster?: string; leader?: string; term?: number; leaderSinceTime?: Date | string; members?: ReadonlyArray<ClusterMemberInput>; voters?: number; votersUp?: number; tolerates?: number; queues?: ReadonlyArray<QueueInput>; deadLetters?: number; lateP99?: Duration; freezes?: ReadonlyArray<FreezeRecordInput>; held?: boolean; node?: string; machineVersion?: number; zones?: string; time?: Date | string; committed?: number; executions?: ReadonlyArray<CountInput>; warnings?: ReadonlyArray<string>; changeInProgress?: boolean; schedules?: number; jobs?: number; workers?: number; events?: number; idempotencyKeys?: number; maxIdempotencyKeys?: number; alerts?: ReadonlyArray<AlertInput>; alertCounts?: ReadonlyArray<CountInput>; warningDetails?: ReadonlyArray<WarningInput>; stallDuration?: Duration; lastBackupTime?: Date | string; insecure?: boolean; }
export interface ListMembersRequest {  }
export interface ListMembersRequestInput {  }
export interface ListMembersResponse { members: ClusterMember[]; configurationIndex: number; joint: boolean; }
export interface ListMembersResponseInput { members?: ReadonlyArray<ClusterMemberInput>; configurationIndex?: number; joint?: boolean; }
export interface GetEndpointsRequest { knownTag: string; includeUrls: boolean; }
export interface GetEndpointsRequestInput { knownTag?: string; includeUrls?: boolean; }
export interface Endpoints { cluster: string; addresses: string[]; configurationIndex: number; healthy: boolean; tag: string; url: string; urls: string[]; }
export interface EndpointsInput { cluster?: string; addresses?: ReadonlyArray<string>; configurationIndex?: number; healthy?: boolean; tag?: string; url?: string; urls?: ReadonlyArray<string>; }
export interface AddMemberRequest { address: string; name: string; validateOnly: boolean; learner: boolean; expectedConfigurationIndex: number; }
export interface AddMemberRequestInput { address?: string; name?: string; validateOnly?: boolean; learner?: boolean; expectedConfigurationIndex?: number; }
export interface PromoteMemberRequest { member: string; validateOnly: boolean; expectedConfigurationIndex: number; }
export interface PromoteMemberRequestInput { member?: string; validateOnly?: boolean; expectedConfigurationIndex?: number; }
export interface MoveMemberRequest { member: string; address: string; validateOnly: boolean; }
export interface MoveMemberRequestInput { member?: string; address?: string; validateOnly?: boolean; }
export interface RemoveMemberRequest { member: string; validateOnly: boolean; expectedConfigurationIndex: number; }
export interface RemoveMemberRequestInput { member?: string; validateOnly?: boolean; expectedConfigurationIndex?: number; }
export interface ReplaceMemberRequest { member: string; address: string; name: string; validateOnly: boolean; expectedConfigurationIndex: number; }
export interface ReplaceMemberRequestInput { member?: string; address?: string; name?: string; validateOnly?: boolean; expectedConfigurationIndex?: number; }
export interface ReplaceMemberResponse { step: ReplaceMemberResponse_Step; member?: ClusterMember; configurationIndex: number; }
export interface ReplaceMemberResponseInput { step?: Choice<ReplaceMemberResponse_Step>; member?: ClusterMemberInput; configurationIndex?: number; }
export interface TransferLeadershipRequest { member: string; }
export interface TransferLeadershipRequestInput { member?: string; }
export interface TransferLeadershipResponse { leader: string; term: number; took?: number; }
export interface TransferLeadershipResponseInput { leader?: string; term?: number; took?: Duration; }
export interface CheckConsistencyRequest { full: boolean; }
export interface CheckConsistencyRequestInput { full?: boolean; }
export interface CheckConsistencyResponse { index: number; consistent: boolean; digests: CheckConsistencyResponse_NodeDigest[]; }
export interface CheckConsistencyResponseInput { index?: number; consistent?: boolean; digests?: ReadonlyArray<CheckConsistencyResponse_NodeDigestInput>; }
export interface CheckConsistencyResponse_NodeDigest { node: string; digest: Uint8Array; equal: boolean; note: string; contents: Uint8Array; }
export interface CheckConsistencyResponse_NodeDigestInput { node?: string; digest?: Uint8Array; equal?: boolean; note?: string; contents?: Uint8Array; }
export interface ConfirmTimeRequest { validateOnly: boolean; }
export interface ConfirmTimeRequestInput { validateOnly?: boolean; }
export interface ConfirmTimeResponse { previousTime?: Date; time?: Date; }
export interface ConfirmTimeResponseInput { previousTime?: Date | string; time?: Date | string; }
export interface ReleaseRequest { validateOnly: boolean; makeUp: ReleaseRequest_MakeUp; rerunRunning: boolean; lossTime?: Date; repeatRuns: boolean; }
export interface ReleaseRequestInput { validateOnly?: boolean; makeUp?: Choice<ReleaseRequest_MakeUp>; rerunRunning?: boolean; lossTime?: Date | string; repeatRuns?: boolean; }
export interface ReleaseResponse { held: boolean; snapshotTime?: Date; running: string[]; dueTimes: number; range?: TimeRange; possibleRuns: ReleaseResponse_PossibleRuns[]; possibleRunCount: number; }
export interface ReleaseResponseInput { held?: boolean; snapshotTime?: Date | string; running?: ReadonlyArray<string>; dueTimes?: number; range?: TimeRangeInput; possibleRuns?: ReadonlyArray<ReleaseResponse_PossibleRunsInput>; possibleRunCount?: number; }
export interface ReleaseResponse_PossibleRuns { job: string; schedule: string; count: number; firstTime?: Date; lastTime?: Date; }
export interface ReleaseResponse_PossibleRunsInput { job?: string; schedule?: string; count?: number; firstTime?: Date | string; lastTime?: Date | string; }
export interface UpdateZonesRequest { bundle: Uint8Array; force: boolean; validateOnly: boolean; }
export interface UpdateZonesRequestInput { bundle?: Uint8Array; force?: boolean; validateOnly?: boolean; }
export interface UpdateZonesResponse { zones?: ZoneData; moves: UpdateZonesResponse_Move[]; }
export interface UpdateZonesResponseInput { zones?: ZoneDataInput; moves?: ReadonlyArray<UpdateZonesResponse_MoveInput>; }
export interface UpdateZonesResponse_Move { schedule: string; beforeTime?: Date; afterTime?: Date; }
export interface UpdateZonesResponse_MoveInput { schedule?: string; beforeTime?: Date | string; afterTime?: Date | string; }
export interface GetZonesRequest {  }
export interface GetZonesRequestInput {  }
export interface ZoneData { hash: string; release: string; zones: number; names: string[]; }
export interface ZoneDataInput { hash?: string; release?: string; zones?: number; names?: ReadonlyArray<string>; }
export interface Event { id: string; offset: number; name: string; payload?: any; contentType: string; source: string; key: string; time?: Date; causation: string; correlation: string; system: boolean; replayed: boolean; creator: string; headers: Record<string, string>; executions: string[]; trace?: TraceContext; redacted: string[]; notBeforeTime?: Date; }
export interface EventInput { id?: string; offset?: number; name?: string; payload?: unknown; contentType?: string; source?: string; key?: string; time?: Date | string; causation?: string; correlation?: string; system?: boolean; replayed?: boolean; creator?: string; headers?: Record<string, string>; executions?: ReadonlyArray<string>; trace?: TraceContextInput; redacted?: ReadonlyArray<string>; notBeforeTime?: Date | string; }
export interface PublishEventsRequest { events: EventDraft[]; validateOnly: boolean; }
export interface PublishEventsRequestInput { events?: ReadonlyArray<EventDraftInput>; validateOnly?: boolean; }
export interface PublishEventsResponse { items: PublishEventsResponse_Item[]; challenge: string; }
export interface PublishEventsResponseInput { items?: ReadonlyArray<PublishEventsResponse_ItemInput>; challenge?: string; }
export interface PublishEventsResponse_Item { id: string; offset: number; executions: string[]; duplicate: boolean; }
export interface PublishEventsResponse_ItemInput { id?: string; offset?: number; executions?: ReadonlyArray<string>; duplicate?: boolean; }
export interface GetEventRequest { event: string; }
export interface GetEventRequestInput { event?: string; }
export interface CancelEventRequest { event: string; }
export interface CancelEventRequestInput { event?: string; }
export interface EventFilter { names: string[]; source: string; key: string; predicate: string; includeSystem: boolean; }
export interface EventFilterInput { names?: ReadonlyArray<string>; source?: string; key?: string; predicate?: string; includeSystem?: boolean; }
export interface ListEventsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; name: string; omitPayloads: boolean; source: string; delayed: boolean; }
export interface ListEventsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; name?: string; omitPayloads?: boolean; source?: string; delayed?: boolean; }
export interface ListEventsResponse { events: Event[]; nextPageToken: string; counts: Count[]; note?: ListNote; firstOffset: number; lastOffset: number; delayedCount: number; }
export interface ListEventsResponseInput { events?: ReadonlyArray<EventInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; firstOffset?: number; lastOffset?: number; delayedCount?: number; }
export interface SubscribeRequest { offset?: number; startTime?: Date; filter?: EventFilter; historyOnly: boolean; progressMarks: boolean; }
export interface SubscribeRequestInput { offset?: number; startTime?: Date | string; filter?: EventFilterInput | string; historyOnly?: boolean; progressMarks?: boolean; }
export interface SubscribeResponse { event?: Event; gap?: SubscribeResponse_Gap; mark?: SubscribeResponse_Mark; }
export interface SubscribeResponseInput { event?: EventInput; gap?: SubscribeResponse_GapInput; mark?: SubscribeResponse_MarkInput; }
export interface SubscribeResponse_Gap { firstOffset: number; lastOffset: number; reason: string; count: number; }
export interface SubscribeResponse_GapInput { firstOffset?: number; lastOffset?: number; reason?: string; count?: number; }
export interface SubscribeResponse_Mark { offset: number; live: boolean; }
export interface SubscribeResponse_MarkInput { offset?: number; live?: boolean; }
export interface TraceEventRequest { id: string; depth: number; limit: number; }
export interface TraceEventRequestInput { id?: string; depth?: number; limit?: number; }
export interface TraceEventResponse { nodes: TraceEventResponse_Node[]; more: number; }
export interface TraceEventResponseInput { nodes?: ReadonlyArray<TraceEventResponse_NodeInput>; more?: number; }
export interface TraceEventResponse_Node { id: string; parent: string; depth: number; event?: TraceEventResponse_TracedEvent; execution?: TraceEventResponse_TracedExecution; stopped?: string; }
export interface TraceEventResponse_NodeInput { id?: string; parent?: string; depth?: number; event?: TraceEventResponse_TracedEventInput; execution?: TraceEventResponse_TracedExecutionInput; stopped?: string; }
export interface TraceEventResponse_TracedEvent { name: string; offset: number; key: string; time?: Date; }
export interface TraceEventResponse_TracedEventInput { name?: string; offset?: number; key?: string; time?: Date | string; }
export interface TraceEventResponse_TracedExecution { job: string; state: string; duration?: number; schedule: string; dueTime?: Date; lateness?: number; error: string; }
export interface TraceEventResponse_TracedExecutionInput { job?: string; state?: string; duration?: Duration; schedule?: string; dueTime?: Date | string; lateness?: Duration; error?: string; }
export interface ReplayEventsRequest { firstOffset: number; lastOffset: number; range?: TimeRange; filter?: EventFilter; consumer?: string; job?: string; rate?: RateLimit; validateOnly: boolean; }
export interface ReplayEventsRequestInput { firstOffset?: number; lastOffset?: number; range?: TimeRangeInput; filter?: EventFilterInput | string; consumer?: string; job?: string; rate?: RateLimitInput | `${number}/${string}`; validateOnly?: boolean; }
export interface EventType { name: string; id: string; version: number; description: string; schema?: any; retention?: Retention_Rule; hardCapBytes: number; consumersWin: boolean; module: string; owner: string; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; firstOffset: number; count: number; bytes: number; system: boolean; emitters: string[]; listeners: string[]; consumers: string[]; warnings: string[]; }
export interface EventTypeInput { name?: string; id?: string; version?: number; description?: string; schema?: unknown; retention?: Retention_RuleInput; hardCapBytes?: Size; consumersWin?: boolean; module?: string; owner?: string; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; creator?: string; firstOffset?: number; count?: number; bytes?: number; system?: boolean; emitters?: ReadonlyArray<string>; listeners?: ReadonlyArray<string>; consumers?: ReadonlyArray<string>; warnings?: ReadonlyArray<string>; }
export interface CreateEventTypeRequest { eventType?: EventType; validateOnly: boolean; }
export interface CreateEventTypeRequestInput { eventType?: EventTypeInput; validateOnly?: boolean; }
export interface GetEventTypeRequest { eventType: string; }
export interface GetEventTypeRequestInput { eventType?: string; }
export interface ListEventTypesRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListEventTypesRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListEventTypesResponse { eventTypes: EventType[]; nextPageToken: string; }
export interface ListEventTypesResponseInput { eventTypes?: ReadonlyArray<EventTypeInput>; nextPageToken?: string; }
export interface UpdateEventTypeRequest { eventType?: EventType; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateEventTypeRequestInput { eventType?: EventTypeInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteEventTypeRequest { eventType: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteEventTypeRequestInput { eventType?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface Consumer { name: string; id: string; version: number; mode: Consumer_Mode; filter?: EventFilter; maxInFlight: number; maxDeliveries: number; acknowledgeTimeout?: number; backoff?: RetryPolicy; description: string; pause?: Pause; job: string; coalesce: boolean; reenter: number; laggingAfter?: number; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; startOffset?: number; startTime?: Date; acknowledgedOffset: number; deliveredOffset: number; lag: number; inFlight: number; deadLetters: number; oldestPendingTime?: Date; cutTime?: Date; redeliveries: number; lost: number; counting: boolean; acknowledged: number; coalesced: number; waiting: string; lastDeliveryTime?: Date; lagging: boolean; author: string; expiredDeadLetters: number; }
export interface ConsumerInput {
  /** The name of the consumer. Required. */ name?: string;
  /** The order in which events are delivered. The default is KEYED. */ mode?: Choice<Consumer_Mode>;
  /** The events that the consumer receives. */ filter?: EventFilterInput | string;
  /** The maximum number of unacknowledged deliveries, at most 10,000. The default is 1,000. */ maxInFlight?: number;
  /** The number of delivery attempts before an event becomes a dead letter. The default is 10, or 1 for a consumer with a job, because the job has its own retries. */ maxDeliveries?: number;
  /** How long a client has to acknowledge a delivery, from 100 milliseconds to 24 hours. The default is 30 seconds. */ acknowledgeTimeout?: Duration;
  /** The delay before a rejected event is delivered again. By default, it starts at 1 second and doubles each time, up to 5 minutes. */ backoff?: RetryPolicyInput;
  /** A description of the consumer. */ description?: string;
  /** A job to enqueue for each event, instead of waiting for a client to fetch it. A completed execution acknowledges its event. */ job?: string;
  /** If true, only the newest of a key's undelivered events is delivered. It requires the mode KEYED. */ coalesce?: boolean;
  /** How many times the consumer's job may run again within one chain of causes. */ reenter?: number;
  /** The consumer is lagging when its oldest pending event is older than this. The default is 10 minutes. */ laggingAfter?: Duration;
  /** Labels for finding the consumer in lists. */ labels?: Record<string, string>;
  /** The offset at which a new consumer starts. 0 means the next event that is published, and 1 means the oldest stored event. */ startOffset?: number;
  /** The time at which a new consumer starts. */ startTime?: Date | string; }
export interface CreateConsumerRequest { consumer?: Consumer; validateOnly: boolean; }
export interface CreateConsumerRequestInput { consumer?: ConsumerInput; validateOnly?: boolean; }
export interface GetConsumerRequest { consumer: string; }
export interface GetConsumerRequestInput { consumer?: string; }
export interface ListConsumersRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListConsumersRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListConsumersResponse { consumers: Consumer[]; nextPageToken: string; }
export interface ListConsumersResponseInput { consumers?: ReadonlyArray<ConsumerInput>; nextPageToken?: string; }
export interface UpdateConsumerRequest { consumer?: Consumer; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateConsumerRequestInput { consumer?: ConsumerInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteConsumerRequest { consumer: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteConsumerRequestInput { consumer?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface PauseConsumerRequest { consumer: string; note: string; untilTime?: Date; }
export interface PauseConsumerRequestInput { consumer?: string; note?: string; untilTime?: Date | string; }
export interface ResumeConsumerRequest { consumer: string; }
export interface ResumeConsumerRequestInput { consumer?: string; }
export interface SeekConsumerRequest { consumer: string; offset?: number; time?: Date; expectedVersion: number; }
export interface SeekConsumerRequestInput { consumer?: string; offset?: number; time?: Date | string; expectedVersion?: number; }
export interface Delivery { event?: Event; token: string; count: number; deadlineTime?: Date; acknowledgeTimeout?: number; }
export interface DeliveryInput { event?: EventInput; token?: string; count?: number; deadlineTime?: Date | string; acknowledgeTimeout?: Duration; }
export interface FetchRequest { consumer: string; count: number; wait?: number; }
export interface FetchRequestInput { consumer?: string; count?: number; wait?: Duration; }
export interface FetchResponse { deliveries: Delivery[]; gap?: SubscribeResponse_Gap; }
export interface FetchResponseInput { deliveries?: ReadonlyArray<DeliveryInput>; gap?: SubscribeResponse_GapInput; }
export interface DeliveryMark { offset: number; token: string; }
export interface DeliveryMarkInput { offset?: number; token?: string; }
export interface ConsumeRequest { sequence: number; open?: ConsumeRequest_Open; credit?: ConsumeRequest_Credit; acknowledge?: ConsumeRequest_Marks; reject?: ConsumeRequest_Rejection; }
export interface ConsumeRequestInput { sequence?: number; open?: ConsumeRequest_OpenInput; credit?: ConsumeRequest_CreditInput; acknowledge?: ConsumeRequest_MarksInput; reject?: ConsumeRequest_RejectionInput; }
export interface ConsumeRequest_Open { consumer: string; }
export interface ConsumeRequest_OpenInput { consumer?: string; }
export interface ConsumeRequest_Credit { count: number; }
export interface ConsumeRequest_CreditInput { count?: number; }
export interface ConsumeRequest_Marks { marks: DeliveryMark[]; }
export interface ConsumeRequest_MarksInput { marks?: ReadonlyArray<DeliveryMarkInput>; }
export interface ConsumeRequest_Rejection { marks: DeliveryMark[]; delay?: number; reason: string; final: boolean; }
export interface ConsumeRequest_RejectionInput { marks?: ReadonlyArray<DeliveryMarkInput>; delay?: Duration; reason?: string; final?: boolean; }
export interface ConsumeResponse { delivery?: Delivery; result?: ConsumeResponse_Result; gap?: SubscribeResponse_Gap; mark?: SubscribeResponse_Mark; }
export interface ConsumeResponseInput { delivery?: DeliveryInput; result?: ConsumeResponse_ResultInput; gap?: SubscribeResponse_GapInput; mark?: SubscribeResponse_MarkInput; }
export interface ConsumeResponse_Result { sequence: number; error?: ItemError; unknown: DeliveryMark[]; }
export interface ConsumeResponse_ResultInput { sequence?: number; error?: ItemErrorInput; unknown?: ReadonlyArray<DeliveryMarkInput>; }
export interface AcknowledgeRequest { consumer: string; marks: DeliveryMark[]; upToOffset: number; }
export interface AcknowledgeRequestInput { consumer?: string; marks?: ReadonlyArray<DeliveryMarkInput>; upToOffset?: number; }
export interface AcknowledgeResponse { acknowledgedOffset: number; unknown: DeliveryMark[]; }
export interface AcknowledgeResponseInput { acknowledgedOffset?: number; unknown?: ReadonlyArray<DeliveryMarkInput>; }
export interface RejectRequest { consumer: string; marks: DeliveryMark[]; delay?: number; reason: string; final: boolean; }
export interface RejectRequestInput { consumer?: string; marks?: ReadonlyArray<DeliveryMarkInput>; delay?: Duration; reason?: string; final?: boolean; }
export interface RejectResponse { unknown: DeliveryMark[]; }
export interface RejectResponseInput { unknown?: ReadonlyArray<DeliveryMarkInput>; }
export interface ReleaseDeliveriesRequest { consumer: string; marks: DeliveryMark[]; }
export interface ReleaseDeliveriesRequestInput { consumer?: string; marks?: ReadonlyArray<DeliveryMarkInput>; }
export interface ReleaseDeliveriesResponse { unknown: DeliveryMark[]; }
export interface ReleaseDeliveriesResponseInput { unknown?: ReadonlyArray<DeliveryMarkInput>; }
export interface ExtendDeliveriesRequest { consumer: string; marks: DeliveryMark[]; duration?: number; }
export interface ExtendDeliveriesRequestInput { consumer?: string; marks?: ReadonlyArray<DeliveryMarkInput>; duration?: Duration; }
export interface ExtendDeliveriesResponse { unknown: DeliveryMark[]; deadlineTime?: Date; }
export interface ExtendDeliveriesResponseInput { unknown?: ReadonlyArray<DeliveryMarkInput>; deadlineTime?: Date | string; }
export interface DeadLetter { event?: Event; deliveries: number; reason: string; time?: Date; }
export interface DeadLetterInput { event?: EventInput; deliveries?: number; reason?: string; time?: Date | string; }
export interface ListDeadLettersRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; consumer: string; }
export interface ListDeadLettersRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; consumer?: string; }
export interface ListDeadLettersResponse { deadLetters: DeadLetter[]; nextPageToken: string; }
export interface ListDeadLettersResponseInput { deadLetters?: ReadonlyArray<DeadLetterInput>; nextPageToken?: string; }
export interface RequeueDeadLettersRequest { consumer: string; selection?: Selection; validateOnly: boolean; }
export interface RequeueDeadLettersRequestInput { consumer?: string; selection?: SelectionInput; validateOnly?: boolean; }
export interface DiscardDeadLettersRequest { consumer: string; selection?: Selection; validateOnly: boolean; }
export interface DiscardDeadLettersRequestInput { consumer?: string; selection?: SelectionInput; validateOnly?: boolean; }
export interface Host { name: string; state: Host_State; awayTime?: Date; awayReason: Host_AwayReason; workers: string[]; capacity: number; running: number; softwareVersion: string; bootTime?: Date; expireTime?: Date; jobs: string[]; createTime?: Date; labels: Record<string, string>; maintenance?: Pause; drained: boolean; work: Host_Work[]; connection?: HostConnection; connectionTest?: ConnectionTest; definition?: AddHostRequest; aliases: string[]; owners?: HostOwners; }
export interface HostInput { name?: string; state?: Choice<Host_State>; awayTime?: Date | string; awayReason?: Choice<Host_AwayReason>; workers?: ReadonlyArray<string>; capacity?: number; running?: number; softwareVersion?: string; bootTime?: Date | string; expireTime?: Date | string; jobs?: ReadonlyArray<string>; createTime?: Date | string; labels?: Record<string, string>; maintenance?: PauseInput; drained?: boolean; work?: ReadonlyArray<Host_WorkInput>; connection?: HostConnectionInput; connectionTest?: ConnectionTestInput; definition?: AddHostRequestInput; aliases?: ReadonlyArray<string>; owners?: HostOwnersInput; }
export interface Host_Work { execution: string; job: string; startTime?: Date; usualEndTime?: Date; obstacle: string; }
export interface Host_WorkInput { execution?: string; job?: string; startTime?: Date | string; usualEndTime?: Date | string; obstacle?: string; }
export interface HostOwners { teams: string[]; shared: boolean; }
export interface HostOwnersInput { teams?: ReadonlyArray<string>; shared?: boolean; }
export interface AssignHostRequest { host: string; owners?: HostOwners; validateOnly: boolean; }
export interface AssignHostRequestInput { host?: string; owners?: HostOwnersInput; validateOnly?: boolean; }
export interface AssignHostResponse { warnings: string[]; }
export interface AssignHostResponseInput { warnings?: ReadonlyArray<string>; }
export interface HostConnection { launcher: string; options: Record<string, string>; secret: string; workerSelector: string; users: string[]; }
export interface HostConnectionInput { launcher?: string; options?: Record<string, string>; secret?: string; workerSelector?: string; users?: ReadonlyArray<string>; }
export interface ConnectionTest { execution: string; endTime?: Date; error: string; hostKey: string; }
export interface ConnectionTestInput { execution?: string; endTime?: Date | string; error?: string; hostKey?: string; }
export interface AddHostRequest { host: string; labels: Record<string, string>; connection?: HostConnection; replace: boolean; validateOnly: boolean; owners?: HostOwners; }
export interface AddHostRequestInput { host?: string; labels?: Record<string, string>; connection?: HostConnectionInput; replace?: boolean; validateOnly?: boolean; owners?: HostOwnersInput; }
export interface AddHostResponse { testExecution: string; warnings: string[]; }
export interface AddHostResponseInput { testExecution?: string; warnings?: ReadonlyArray<string>; }
export interface ListHostsRequest { pageSize: number; pageToken: string; filter: string; }
export interface ListHostsRequestInput { pageSize?: number; pageToken?: string; filter?: string; }
export interface ListHostsResponse { hosts: Host[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListHostsResponseInput { hosts?: ReadonlyArray<HostInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface GetHostRequest { host: string; }
export interface GetHostRequestInput { host?: string; }
export interface DrainHostRequest { host: string; note: string; untilTime?: Date; permanent: boolean; holdSteps: boolean; }
export interface DrainHostRequestInput { host?: string; note?: string; untilTime?: Date | string; permanent?: boolean; holdSteps?: boolean; }
export interface ResumeHostRequest { host: string; }
export interface ResumeHostRequestInput { host?: string; }
export interface PreviewDrainRequest { host: string; duration?: number; }
export interface PreviewDrainRequestInput { host?: string; duration?: Duration; }
export interface PreviewDrainResponse { host?: Host; runs: ForecastResponse_Item[]; runCount: number; quietTime?: Date; searchEndTime?: Date; }
export interface PreviewDrainResponseInput { host?: HostInput; runs?: ReadonlyArray<ForecastResponse_ItemInput>; runCount?: number; quietTime?: Date | string; searchEndTime?: Date | string; }
export interface ForgetHostRequest { host: string; }
export interface ForgetHostRequestInput { host?: string; }
export interface ForgetHostResponse { warnings: string[]; }
export interface ForgetHostResponseInput { warnings?: ReadonlyArray<string>; }
export interface Job { name: string; id: string; version: number; module: string; handler: string; enabled?: boolean; description: string; queue: string; priority: number; config?: any; retry?: RetryPolicy; timeouts?: Timeouts; concurrency?: Concurrency; schedule: string; zone: string; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; rate?: RateLimit; deduplication?: Deduplication; placement?: Placement; target?: Target; resources?: ResourceLimits; payloadSchema?: any; approval?: Approval; retention?: Retention; secrets: SecretReference[]; pools: PoolClaim[]; fairnessPointer: string; fairnessWeight: number; logs?: LogPolicy; childPolicy: Execution_ChildPolicy; indexedLabels: IndexedLabel[]; command: string; shell: string; input: string; environment: Record<string, string>; directory: string; nextRunTime?: Date; lastRunTime?: Date; lastState: Execution_State; lastExecution: string; bundle: string; counts: Count[]; usualDuration?: number; warnings: string[]; disabled?: Pause; lastSuccess?: EndedExecution; lastFailure?: EndedExecution; runtime: string; nextRunSkipped: boolean; owner: string; user: string; waitForBackground: boolean; atBoot: boolean; isolation: Isolation_Mode; writablePaths: string[]; masking?: MaskingPolicy; notify?: NotifyPolicy; steps: FlowStep[]; keepBackground: boolean; successExitCodes: number[]; health?: JobHealth; importRecord: string; warningDetails: Warning[]; usedBy: string[]; launcher: string; launcherOptions: Record<string, string>; reuse: boolean; workspace: boolean; edition?: number; stopOnError?: boolean; mayMove?: boolean; sshHosts?: boolean; expectReboot: boolean; event: string; filter: string; coalesce: boolean; reenter: number; includeParts?: boolean; orderGroup: string; watched: boolean; awaitWork?: boolean; defaultsVersion: number; }
export interface JobInput {
  /** The job's name: letters, digits, dots, dashes and underscores. Required. */ name?: string;
  /** The module whose files the job runs, by name or ID.  The job uses each new version of the module, does not run while the module is disabled, and is deleted when the module is deleted. */ module?: string;
  /** The code to run: a file in the module, a function in a file (`jobs/sync.py#run`), or the name of a handler that workers provide.  A job needs a handler, a command or steps. */ handler?: string;
  /**  */ enabled?: boolean;
  /** A description of what the job does. */ description?: string;
  /** The queue in which the job's executions wait. Default: the queue named `default`. */ queue?: string;
  /** The priority, from 1 (highest) to 9 (lowest). Default: 5. */ priority?: number;
  /** JSON that is passed to every execution.  A handler reads it from the file `$CARILLON_CONFIG`. */ config?: unknown;
  /** When a failed attempt is retried. */ retry?: RetryPolicyInput;
  /** Time limits for attempts and executions. */ timeouts?: TimeoutsInput;
  /** Limits on the number of executions that run at the same time. */ concurrency?: ConcurrencyInput | number;
  /** When the job runs: a cron expression (minute, hour, day, month and weekday), `@every 10m`, `@daily` or `@reboot`.  This field is the job's schedule named `default`. Clearing it deletes that schedule. */ schedule?: string;
  /** The IANA time zone of the schedule, such as Europe/Berlin. Default: UTC. */ zone?: string;
  /** Labels for finding the job in lists. */ labels?: Record<string, string>;
  /** The maximum rate at which attempts start, such as 10/s or 100/5m. Starts are evenly spaced. */ rate?: RateLimitInput | `${number}/${string}`;
  /** What happens to a new execution when another one already holds its deduplication key.  Without `key_pointer`, `key` or a request's `dedup_key`, executions with equal payloads are duplicates. */ deduplication?: DeduplicationInput | Choice<Deduplication_Conflict>;
  /** The workers that may run the job. */ placement?: PlacementInput;
  /** How many of the matching hosts run the job: `all`, a number, or `one` (an ordinary run on a single host). Default: one. */ target?: TargetInput | number | "all" | "one";
  /** Resource limits for each attempt. */ resources?: ResourceLimitsInput;
  /** A JSON Schema (2020-12) that every payload must satisfy.  A top-level property with `"x-variable": true` is a parameter: the job receives its value, or else its `default`, in the environment variable of that name. */ payloadSchema?: unknown;
  /** Make each execution wait until somebody with this role approves it. */ approval?: ApprovalInput | Choice<Access_Role>;
  /** How long the job's finished executions are kept. The cluster's settings apply to whatever is not set here. */ retention?: RetentionInput;
  /** The secrets that the job receives. */ secrets?: ReadonlyArray<SecretReferenceInput | string>;
  /** Up to 8 pools from which each attempt takes units. An attempt starts only when all the units that it needs are free. */ pools?: ReadonlyArray<PoolClaimInput | string>;
  /** A JSON pointer to a key in the payload, such as /tenant. Executions with different keys take turns to start. */ fairnessPointer?: string;
  /** The weight, from 1 to 1000, of a fairness key that has no weight of its own. A key with twice the weight gets twice as many starts. Default: 1. */ fairnessWeight?: number;
  /** How much log output each attempt keeps. */ logs?: LogPolicyInput;
  /** What happens when a step, a child execution or one host's part of a multi-host run does not succeed. Default: `continue` for a job that runs on multiple hosts, otherwise `fail-parent`. */ childPolicy?: Choice<Execution_ChildPolicy>;
  /** Up to four execution labels to index for fast searches. If you add a JSON pointer, the label's value is read from that place in the payload. */ indexedLabels?: ReadonlyArray<IndexedLabelInput | string>;
  /** A shell command line or a script, to run instead of a handler.  It is run by `shell`, unless it begins with `#!`. By default, a command has no timeout, no retries and no limit on the size of files. */ command?: string;
  /** The absolute path of the shell that runs the command. Default: /bin/sh. */ shell?: string;
  /** The standard input of the command. Default: the payload. */ input?: string;
  /** Environment variables for the command or handler. Their values are not expanded. */ environment?: Record<string, string>;
  /** The absolute path of the working directory. Default: the user's home for a command, and a new directory for a handler. */ directory?: string;
  /** The user that the job runs as. Default: the worker's user.  Executions wait for a worker that is allowed to switch to this user. */ user?: string;
  /** Wait for background processes to exit instead of killing them. */ waitForBackground?: boolean;
  /** Run once on each eligible host after the host has booted, like `@reboot` in cron. */ atBoot?: boolean;
  /** The isolation mode, which decides whether the job runs in a sandbox. Default: `host`. */ isolation?: Choice<Isolation_Mode>;
  /** Absolute paths that a sandboxed job may write to, in addition to its own directory. */ writablePaths?: ReadonlyArray<string>;
  /** What is masked in the job's logs, in addition to its secrets. */ masking?: MaskingPolicyInput;
  /** Who is notified when the job is unhealthy, and about what. */ notify?: NotifyPolicyInput | string | ReadonlyArray<string>;
  /** Up to 100 steps to run instead of a command or handler. Each step runs a command or another job, and starts after the steps that it depends on.  If the job also runs on several hosts, all of its steps run on each host. */ steps?: ReadonlyArray<FlowStepInput>;
  /** Leave background processes running after the command has exited, as cron does.  The attempt ends when its command exits. This field cannot be combined with `wait_for_background` or a sandbox. */ keepBackground?: boolean;
  /** Exit codes from 1 to 255 that count as success, in addition to 0. */ successExitCodes?: ReadonlyArray<number>;
  /** Hashes of what `clusterctl import` last imported, which let the next import tell a change in the file from an operator's edit. Other clients pass this field on unchanged.  If a job has this field and was created disabled, you can still run the job manually to try it out. Its scheduled runs are skipped. */ importRecord?: string;
  /** The launcher that runs the command, such as `podman`, `ssh` or `http`. Without a launcher, the command runs on the worker's host.  Executions wait for a worker that has the launcher. Steps with a command also use it. */ launcher?: string;
  /** The launcher's options, such as `image=reports:3` for `podman` or `host=db1` for `ssh`. */ launcherOptions?: Record<string, string>;
  /** Keep the process of a handler function for the job's next attempts, so that they start faster.  A process serves one version of the job with one set of secrets, one attempt at a time. It ends after an attempt that fails or is stopped, and after a minute without an attempt. */ reuse?: boolean;
  /** Give each run a directory that the steps on its host share. The run then never moves.  The directory is named in `$CARILLON_WORKSPACE`. A step that runs another job sees it only if that job also has this setting. It is removed when the run completes, and is otherwise kept for 24 hours. */ workspace?: boolean;
  /**  */ edition?: number | "2027";
  /**  */ stopOnError?: boolean;
  /**  */ mayMove?: boolean;
  /**  */ sshHosts?: boolean;
  /** The command reboots its host. The attempt succeeds when the host is back with a new boot ID.  The attempt fails if the command does, or if the host has not booted within the attempt's timeout, or within 30 minutes if there is none. In a flow, set the field on the step that reboots. */ expectReboot?: boolean;
  /** Run the job for each event with this name, such as `vm.created`. In a pattern, `*` matches one part, and a trailing `**` matches one or more.  Such a job is a listener. If a manifest lists the job under `listeners`, and this field is empty, the manifest's event and options apply. */ event?: string;
  /** A filter that selects the events that start the job, such as `payload.size > 10`. */ filter?: string;
  /** Keep at most one unfinished execution for each event key. When it ends, one more starts with the newest event that arrived in the meantime. */ coalesce?: boolean;
  /** How many more times, up to 1000, the job may run for events that its own execution caused, directly or through other listeners. Default: 0. */ reenter?: number;
  /**  */ includeParts?: boolean;
  /** After an outage, start the late runs of all jobs in this group in their scheduled order.  A late run waits for each earlier run to end, but at most for the time between their scheduled times. A run that is on time waits only for one that started late. Each module has its own groups. */ orderGroup?: string;
  /** Only watch the job: something else starts it, such as cron, and reports each run.  The cluster never starts a watched job, and its schedules say when a run is expected. Settings for starting and stopping runs, such as retries and timeouts, apply once the job is no longer watched. */ watched?: boolean;
  /**  */ awaitWork?: boolean;
  /**  */ retries?: number;
  /** The maximum duration of one attempt. Default: 5m for a handler, and no limit for a command. */ timeout?: Duration;
  /** The maximum duration of an execution, including waits and retries.  The time counts from when the execution could first start. An execution that exceeds the limit ends as TIMEOUT. */ totalTimeout?: Duration;
  /** Stop an attempt that reports no progress and writes no output for this long.  The attempt ends as TIMEOUT. */ progressTimeout?: Duration;
  /** Expire an execution that has not started this long after its scheduled time.  The execution ends as EXPIRED. */ startWithin?: Duration;
  /** Report an execution as late if it is still unfinished this long after its earliest allowed start. The execution continues.  The cluster publishes the event `execution.late` and sends a notification. */ finishWithin?: Duration;
  /** The time between SIGTERM and SIGKILL when an attempt is stopped. Default: the cluster's setting.  The default comes from the cluster setting `kill_grace`. */ killGrace?: Duration;
  /** How long an attempt may keep running after its worker has lost contact with the cluster, such as 6h. This is in addition to the worker's session timeout. Default: 1h for a command that starts at most once, and otherwise 0.  The session timeout is the cluster setting `session_ttl`. The execution is not started elsewhere meanwhile. */ withoutContact?: Duration;
  /** How long to wait for a timed-out handler that a library's worker cannot stop. Default: 1h.  The attempt keeps running meanwhile, so it holds its limits and is not retried. If the handler could not notice the timeout, its outcome counts. With 0, the attempt ends after the kill grace period. */ maxOverrun?: Duration;
  /** Run only on workers whose labels match this selector, such as `host = db1 AND rack != b4`. Default: any worker.  Every worker has the label `host`. */ on?: string | string | ReadonlyArray<string>;
  /** The IANA time zone of the schedule, such as Europe/Berlin. Default: UTC. */ timezone?: string;
  /** The maximum number of executions with the same concurrency key that run at the same time. Default: 0, which means no limit. */ concurrencyPerKey?: number;
  /** A JSON pointer to the concurrency key in the payload, such as /host. A key that is given when the job is run takes precedence. */ concurrencyPointer?: string; }
export interface FlowStep { name: string; job: string; needs: string[]; payload?: any; command: string; when: FlowStep_When; allowFailure: boolean; forEach: string; on: string; timeout?: number; retries?: number; parallel: number; undoes: string[]; undoesNothing: boolean; condition: string; secrets: SecretReference[]; user: string; environment: Record<string, string>; launcher: string; launcherOptions: Record<string, string>; retryDelay?: number; spread?: boolean; shareWorkspace?: boolean; repeatOnChange?: boolean; undoesAll: boolean; inputs: Record<string, string>; expectReboot: boolean; keepBackground: boolean; needsNothing: boolean; stopOnError?: boolean; }
export interface FlowStepInput { name?: string; job?: string; needs?: ReadonlyArray<string>; payload?: unknown; command?: string; when?: Choice<FlowStep_When>; allowFailure?: boolean; forEach?: string; on?: string; timeout?: Duration; retries?: number; parallel?: number; undoes?: ReadonlyArray<string> | "all" | "none"; undoesNothing?: boolean; condition?: string; secrets?: ReadonlyArray<SecretReferenceInput | string>; user?: string; environment?: Record<string, string>; launcher?: string; launcherOptions?: Record<string, string>; retryDelay?: Duration; spread?: boolean; shareWorkspace?: boolean; repeatOnChange?: boolean; undoesAll?: boolean; inputs?: Record<string, string>; expectReboot?: boolean; keepBackground?: boolean; needsNothing?: boolean; stopOnError?: boolean; }
export interface JobRevision { version: number; createTime?: Date; author: string; cause: JobRevision_Cause; restoredVersion: number; changes: FieldChange[]; job?: Job; schedulesRecorded: boolean; schedules: Schedule[]; rollbackChanges: FieldChange[]; commit: string; }
export interface JobRevisionInput { version?: number; createTime?: Date | string; author?: string; cause?: Choice<JobRevision_Cause>; restoredVersion?: number; changes?: ReadonlyArray<FieldChangeInput>; job?: JobInput; schedulesRecorded?: boolean; schedules?: ReadonlyArray<ScheduleInput>; rollbackChanges?: ReadonlyArray<FieldChangeInput>; commit?: string; }
export interface ListJobVersionsRequest { job: string; pageSize: number; pageToken: string; }
export interface ListJobVersionsRequestInput { job?: string; pageSize?: number; pageToken?: string; }
export interface ListJobVersionsResponse { versions: JobRevision[]; nextPageToken: string; }
export interface ListJobVersionsResponseInput { versions?: ReadonlyArray<JobRevisionInput>; nextPageToken?: string; }
export interface GetJobVersionRequest { job: string; version: number; }
export interface GetJobVersionRequestInput { job?: string; version?: number; }
export interface RollbackJobRequest { job: string; version: number; expectedVersion: number; validateOnly: boolean; }
export interface RollbackJobRequestInput { job?: string; version?: number; expectedVersion?: number; validateOnly?: boolean; }
export interface IndexedLabel { key: string; pointer: string; }
export interface IndexedLabelInput { key?: string; pointer?: string; }
export interface EndedExecution { execution: string; endTime?: Date; }
export interface EndedExecutionInput { execution?: string; endTime?: Date | string; }
export interface CreateJobRequest { job?: Job; validateOnly: boolean; }
export interface CreateJobRequestInput { job?: JobInput; validateOnly?: boolean; }
export interface GetJobRequest { job: string; }
export interface GetJobRequestInput { job?: string; }
export interface ListJobsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; module: string; enabled?: boolean; }
export interface ListJobsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; module?: string; enabled?: boolean; }
export interface ListJobsResponse { jobs: Job[]; nextPageToken: string; counts: Count[]; note?: ListNote; }
export interface ListJobsResponseInput { jobs?: ReadonlyArray<JobInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface SummarizeJobsRequest { pageSize: number; skip: number; filter: string; orderBy: string; module: string; words: string; only: string; compareDurations: boolean; }
export interface SummarizeJobsRequestInput { pageSize?: number; skip?: number; filter?: string; orderBy?: string; module?: string; words?: string; only?: string; compareDurations?: boolean; }
export interface SummarizeJobsResponse { jobs: JobSummary[]; total: number; counts: Count[]; note?: ListNote; }
export interface SummarizeJobsResponseInput { jobs?: ReadonlyArray<JobSummaryInput>; total?: number; counts?: ReadonlyArray<CountInput>; note?: ListNoteInput; }
export interface JobSummary { name: string; module: string; queue: string; description: string; disabled: boolean; runs: JobSummary_Run[]; failingSince?: Date; failuresInARow: number; lastSuccess?: EndedExecution; lastFailure?: EndedExecution; deadLetters: number; running: number; waiting: number; stuck?: Execution; usualDuration?: number; lastRunTime?: Date; nextRunTime?: Date; nextRunSkipped: boolean; schedules: Schedule[]; scheduleCount: number; events: string[]; atBoot: boolean; health?: JobHealth; formerDuration?: number; watched: boolean; }
export interface JobSummaryInput { name?: string; module?: string; queue?: string; description?: string; disabled?: boolean; runs?: ReadonlyArray<JobSummary_RunInput>; failingSince?: Date | string; failuresInARow?: number; lastSuccess?: EndedExecutionInput; lastFailure?: EndedExecutionInput; deadLetters?: number; running?: number; waiting?: number; stuck?: ExecutionInput; usualDuration?: Duration; lastRunTime?: Date | string; nextRunTime?: Date | string; nextRunSkipped?: boolean; schedules?: ReadonlyArray<ScheduleInput>; scheduleCount?: number; events?: ReadonlyArray<string>; atBoot?: boolean; health?: JobHealthInput; formerDuration?: Duration; watched?: boolean; }
export interface JobSummary_Run { execution: string; state: Execution_State; endTime?: Date; duration?: number; }
export interface JobSummary_RunInput { execution?: string; state?: Choice<Execution_State>; endTime?: Date | string; duration?: Duration; }
export interface ListJobDaysRequest { job: string; module: string; }
export interface ListJobDaysRequestInput { job?: string; module?: string; }
export interface ListJobDaysResponse { days: ListJobDaysResponse_Day[]; note?: ListNote; }
export interface ListJobDaysResponseInput { days?: ReadonlyArray<ListJobDaysResponse_DayInput>; note?: ListNoteInput; }
export interface ListJobDaysResponse_Day { startTime?: Date; completed: number; failed: number; cancelled: number; minDuration?: number; meanDuration?: number; maxDuration?: number; }
export interface ListJobDaysResponse_DayInput { startTime?: Date | string; completed?: number; failed?: number; cancelled?: number; minDuration?: Duration; meanDuration?: Duration; maxDuration?: Duration; }
export interface UpdateJobRequest { job?: Job; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateJobRequestInput { job?: JobInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface RenameJobRequest { job: string; newName: string; expectedVersion: number; validateOnly: boolean; }
export interface RenameJobRequestInput { job?: string; newName?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteJobRequest { job: string; liveExecutions: DeleteJobRequest_LiveExecutions; expectedVersion: number; validateOnly: boolean; }
export interface DeleteJobRequestInput { job?: string; liveExecutions?: Choice<DeleteJobRequest_LiveExecutions>; expectedVersion?: number; validateOnly?: boolean; }
export interface EnableJobRequest { job: string; expectedVersion: number; }
export interface EnableJobRequestInput { job?: string; expectedVersion?: number; }
export interface DisableJobRequest { job: string; expectedVersion: number; note: string; permanent: boolean; }
export interface DisableJobRequestInput { job?: string; expectedVersion?: number; note?: string; permanent?: boolean; }
export interface ExecuteJobRequest { job: string; payload?: any; contentType: string; wait: boolean; queue: string; priority: number; placement?: Placement; target?: Target; labels: Record<string, string>; validateOnly: boolean; force: boolean; }
export interface ExecuteJobRequestInput { job?: string; payload?: unknown; contentType?: string; wait?: boolean; queue?: string; priority?: number; placement?: PlacementInput; target?: TargetInput | number | "all" | "one"; labels?: Record<string, string>; validateOnly?: boolean; force?: boolean; }
export interface ApplyJobsRequest { jobs: Job[]; prune: boolean; owner: string; validateOnly: boolean; outdatedSchedules: string[]; withSchedules: boolean; schedules: Schedule[]; pruneOnly: string[]; commit: string; compareOnly: boolean; expectedVersions: number[]; orphan: boolean; }
export interface ApplyJobsRequestInput { jobs?: ReadonlyArray<JobInput>; prune?: boolean; owner?: string; validateOnly?: boolean; outdatedSchedules?: ReadonlyArray<string>; withSchedules?: boolean; schedules?: ReadonlyArray<ScheduleInput>; pruneOnly?: ReadonlyArray<string>; commit?: string; compareOnly?: boolean; expectedVersions?: ReadonlyArray<number>; orphan?: boolean; }
export interface ApplyJobsResponse { items: ApplyJobsResponse_Item[]; }
export interface ApplyJobsResponseInput { items?: ReadonlyArray<ApplyJobsResponse_ItemInput>; }
export interface ApplyJobsResponse_Item { job: string; change: ApplyJobsResponse_Item_Change; changedFields: string[]; before?: Job; after?: Job; }
export interface ApplyJobsResponse_ItemInput { job?: string; change?: Choice<ApplyJobsResponse_Item_Change>; changedFields?: ReadonlyArray<string>; before?: JobInput; after?: JobInput; }
export interface Settings { version: number; updateTime?: Date; author: string; payloadBytes: number; resultBytes: number; eventBytes: number; idempotencyKeys: number; idempotencyAge?: number; queueDepth: number; logBytesPerAttempt: number; flowDepth: number; flowWidth: number; chainDepth: number; chainBudget: number; sessions: number; schedules: number; consumers: number; sessionTtl?: number; killGrace?: number; lateness?: number; catchUpWindow?: number; retention?: Retention; eventRetention?: Retention_Rule; jobs: number; auditAge?: number; redactionRules: string[]; eventsMustBeDeclared: boolean; warnings: string[]; noDefaultMasking: boolean; confineRoles: boolean; logBucket?: LogBucket; backups?: BackupSettings; }
export interface SettingsInput { version?: number; updateTime?: Date | string; author?: string; payloadBytes?: Size; resultBytes?: Size; eventBytes?: Size; idempotencyKeys?: number; idempotencyAge?: Duration; queueDepth?: number; logBytesPerAttempt?: Size; flowDepth?: number; flowWidth?: number; chainDepth?: number; chainBudget?: number; sessions?: number; schedules?: number; consumers?: number; sessionTtl?: Duration; killGrace?: Duration; lateness?: Duration; catchUpWindow?: Duration; retention?: RetentionInput; eventRetention?: Retention_RuleInput; jobs?: number; auditAge?: Duration; redactionRules?: ReadonlyArray<string>; eventsMustBeDeclared?: boolean; warnings?: ReadonlyArray<string>; noDefaultMasking?: boolean; confineRoles?: boolean; logBucket?: LogBucketInput; backups?: BackupSettingsInput; }
export interface BackupSettings { destination: string; region: string; secret: string; keep: number; recoveryPublicKey: string; }
export interface BackupSettingsInput { destination?: string; region?: string; secret?: string; keep?: number; recoveryPublicKey?: string; }
export interface LogBucket { url: string; region: string; secret: string; moveAfter?: number; deleteInherited: boolean; }
export interface LogBucketInput { url?: string; region?: string; secret?: string; moveAfter?: Duration; deleteInherited?: boolean; }
export interface GetSettingsRequest {  }
export interface GetSettingsRequestInput {  }
export interface UpdateSettingsRequest { settings?: Settings; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateSettingsRequestInput { settings?: SettingsInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface ListSettingsHistoryRequest { pageSize: number; pageToken: string; }
export interface ListSettingsHistoryRequestInput { pageSize?: number; pageToken?: string; }
export interface ListSettingsHistoryResponse { settings: Settings[]; nextPageToken: string; }
export interface ListSettingsHistoryResponseInput { settings?: ReadonlyArray<SettingsInput>; nextPageToken?: string; }
export interface SaveSnapshotRequest { rate: number; token: string; offset: number; }
export interface SaveSnapshotRequestInput { rate?: number; token?: string; offset?: number; }
export interface SaveSnapshotResponse { header?: SaveSnapshotResponse_Header; chunk?: SaveSnapshotResponse_Chunk; }
export interface SaveSnapshotResponseInput { header?: SaveSnapshotResponse_HeaderInput; chunk?: SaveSnapshotResponse_ChunkInput; }
export interface SaveSnapshotResponse_File { name: string; size: number; crc32c: number; }
export interface SaveSnapshotResponse_FileInput { name?: string; size?: number; crc32c?: number; }
export interface SaveSnapshotResponse_Header { index: number; term: number; cluster: string; version: string; time?: Date; digest: Uint8Array; files: SaveSnapshotResponse_File[]; configuration: Uint8Array; configurationIndex: number; archive: Uint8Array; size: number; token: string; node: string; }
export interface SaveSnapshotResponse_HeaderInput { index?: number; term?: number; cluster?: string; version?: string; time?: Date | string; digest?: Uint8Array; files?: ReadonlyArray<SaveSnapshotResponse_FileInput>; configuration?: Uint8Array; configurationIndex?: number; archive?: Uint8Array; size?: number; token?: string; node?: string; }
export interface SaveSnapshotResponse_Chunk { offset: number; data: Uint8Array; crc32c: number; }
export interface SaveSnapshotResponse_ChunkInput { offset?: number; data?: Uint8Array; crc32c?: number; }
export interface CreateBackupRequest { settings?: BackupSettings; }
export interface CreateBackupRequestInput { settings?: BackupSettingsInput; }
export interface CreateBackupResponse { location: string; node: string; size: number; }
export interface CreateBackupResponseInput { location?: string; node?: string; size?: number; }
export interface DiagnoseRequest { node: string; local: boolean; }
export interface DiagnoseRequestInput { node?: string; local?: boolean; }
export interface DiagnoseResponse { node: string; check: string; verdict: DiagnoseResponse_Verdict; finding: string; remedy: string; measured?: number; advisory: boolean; subject: string; lastLossTime?: Date; }
export interface DiagnoseResponseInput { node?: string; check?: string; verdict?: Choice<DiagnoseResponse_Verdict>; finding?: string; remedy?: string; measured?: Duration; advisory?: boolean; subject?: string; lastLossTime?: Date | string; }
export interface SetLogLevelRequest { level: string; label: string; expiresAfter?: number; }
export interface SetLogLevelRequestInput { level?: string; label?: string; expiresAfter?: Duration; }
export interface CompactRequest { node: string; }
export interface CompactRequestInput { node?: string; }
export interface CompactResponse { bytesBefore: number; bytesAfter: number; }
export interface CompactResponseInput { bytesBefore?: number; bytesAfter?: number; }
export interface Bundle { hash: string; size: number; received: number; complete: boolean; createTime?: Date; }
export interface BundleInput { hash?: string; size?: number; received?: number; complete?: boolean; createTime?: Date | string; }
export interface UploadBundleRequest { hash: string; size: number; offset: number; data: Uint8Array; crc32c: number; }
export interface UploadBundleRequestInput { hash?: string; size?: number; offset?: number; data?: Uint8Array; crc32c?: number; }
export interface UploadBundleResponse { bundle?: Bundle; }
export interface UploadBundleResponseInput { bundle?: BundleInput; }
export interface GetBundleRequest { hash: string; }
export interface GetBundleRequestInput { hash?: string; }
export interface DownloadBundleRequest { hash: string; offset: number; }
export interface DownloadBundleRequestInput { hash?: string; offset?: number; }
export interface DownloadBundleResponse { size: number; offset: number; data: Uint8Array; crc32c: number; }
export interface DownloadBundleResponseInput { size?: number; offset?: number; data?: Uint8Array; crc32c?: number; }
export interface Module { name: string; id: string; version: number; state: Module_State; moduleVersion: string; bundle: string; manifest?: any; description: string; handlers: Module_Handler[]; listeners: Module_Listener[]; emitters: Module_Emitter[]; routes: Module_Route[]; createTime?: Date; updateTime?: Date; creator: string; history: Module_Version[]; disabled?: Pause; changes: ApplyModuleResponse_Change[]; }
export interface ModuleInput { name?: string; id?: string; version?: number; state?: Choice<Module_State>; moduleVersion?: string; bundle?: string; manifest?: unknown; description?: string; handlers?: ReadonlyArray<Module_HandlerInput>; listeners?: ReadonlyArray<Module_ListenerInput>; emitters?: ReadonlyArray<Module_EmitterInput>; routes?: ReadonlyArray<Module_RouteInput>; createTime?: Date | string; updateTime?: Date | string; creator?: string; history?: ReadonlyArray<Module_VersionInput>; disabled?: PauseInput; changes?: ReadonlyArray<ApplyModuleResponse_ChangeInput>; }
export interface Module_Handler { name: string; path: string; schedule: string; timeout?: number; retries?: number; job: string; }
export interface Module_HandlerInput { name?: string; path?: string; schedule?: string; timeout?: Duration; retries?: number; job?: string; }
export interface Module_Listener { event: string; handler: string; predicate: string; coalesce: boolean; reenter: number; job: string; }
export interface Module_ListenerInput { event?: string; handler?: string; predicate?: string; coalesce?: boolean; reenter?: number; job?: string; }
export interface Module_Emitter { event: string; description: string; schema?: any; }
export interface Module_EmitterInput { event?: string; description?: string; schema?: unknown; }
export interface Module_Route { route: string; event: string; role: Access_Role; description: string; keyPointer: string; dedupPointers: string[]; dedupWindow?: number; secret: string; signatureHeader: string; signatureScheme: Module_Route_SignatureScheme; timestampHeader: string; headers: string[]; }
export interface Module_RouteInput { route?: string; event?: string; role?: Choice<Access_Role>; description?: string; keyPointer?: string; dedupPointers?: ReadonlyArray<string>; dedupWindow?: Duration; secret?: string; signatureHeader?: string; signatureScheme?: Choice<Module_Route_SignatureScheme>; timestampHeader?: string; headers?: ReadonlyArray<string>; }
export interface Module_Version { version: string; bundle: string; applyTime?: Date; author: string; }
export interface Module_VersionInput { version?: string; bundle?: string; applyTime?: Date | string; author?: string; }
export interface ApplyModuleRequest { manifest?: any; bundle: string; expectedVersion: number; validateOnly: boolean; enable: boolean; name: string; functions?: BundleFunctions; }
export interface ApplyModuleRequestInput { manifest?: unknown; bundle?: string; expectedVersion?: number; validateOnly?: boolean; enable?: boolean; name?: string; functions?: BundleFunctionsInput; }
export interface BundleFunctions { scripts: string[]; }
export interface BundleFunctionsInput { scripts?: ReadonlyArray<string>; }
export interface ApplyModuleResponse { module?: Module; changes: ApplyModuleResponse_Change[]; warnings: string[]; warningDetails: Warning[]; }
export interface ApplyModuleResponseInput { module?: ModuleInput; changes?: ReadonlyArray<ApplyModuleResponse_ChangeInput>; warnings?: ReadonlyArray<string>; warningDetails?: ReadonlyArray<WarningInput>; }
export interface ApplyModuleResponse_Change { kind: string; name: string; change: string; changedFields: string[]; keptFields: string[]; disabled?: Pause; waiting: number; running: number; }
export interface ApplyModuleResponse_ChangeInput { kind?: string; name?: string; change?: string; changedFields?: ReadonlyArray<string>; keptFields?: ReadonlyArray<string>; disabled?: PauseInput; waiting?: number; running?: number; }
export interface GetModuleRequest { module: string; }
export interface GetModuleRequestInput { module?: string; }
export interface ListModulesRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListModulesRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListModulesResponse { modules: Module[]; nextPageToken: string; counts: Count[]; }
export interface ListModulesResponseInput { modules?: ReadonlyArray<ModuleInput>; nextPageToken?: string; counts?: ReadonlyArray<CountInput>; }
export interface EnableModuleRequest { module: string; expectedVersion: number; }
export interface EnableModuleRequestInput { module?: string; expectedVersion?: number; }
export interface DisableModuleRequest { module: string; expectedVersion: number; note: string; permanent: boolean; }
export interface DisableModuleRequestInput { module?: string; expectedVersion?: number; note?: string; permanent?: boolean; }
export interface RollbackModuleRequest { module: string; moduleVersion: string; expectedVersion: number; validateOnly: boolean; }
export interface RollbackModuleRequestInput { module?: string; moduleVersion?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteModuleRequest { module: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteModuleRequestInput { module?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface ValidateManifestRequest { manifest?: any; name: string; }
export interface ValidateManifestRequestInput { manifest?: unknown; name?: string; }
export interface ValidateManifestResponse { problems: ValidateManifestResponse_Problem[]; module?: Module; }
export interface ValidateManifestResponseInput { problems?: ReadonlyArray<ValidateManifestResponse_ProblemInput>; module?: ModuleInput; }
export interface ValidateManifestResponse_Problem { path: string; line: number; column: number; reason: string; message: string; warning: boolean; }
export interface ValidateManifestResponse_ProblemInput { path?: string; line?: number; column?: number; reason?: string; message?: string; warning?: boolean; }
export interface CallHookRequest { module: string; route: string; payload?: any; key: string; validateOnly: boolean; headers: Record<string, string>; }
export interface CallHookRequestInput { module?: string; route?: string; payload?: unknown; key?: string; validateOnly?: boolean; headers?: Record<string, string>; }
export interface NoticeSettings { version: number; smtpUrl: string; sender: string; smtpUser: string; smtpPasswordSecret: string; allowedHosts: string[]; consoleUrl: string; digestWindow?: number; allowPlaintext: boolean; trustedCertificates: string; proxy: string; timeout?: number; mailDomain: string; heartbeatUrl: string; heartbeatUrlSecret: string; heartbeatInterval?: number; heartbeatSuccessTime?: Date; heartbeatError: string; heartbeatWithheldReason: string; operators: string[]; weeklySummary: boolean; summaryTime?: Date; noOperators: boolean; deletedChannels: string[]; }
export interface NoticeSettingsInput { version?: number; smtpUrl?: string; sender?: string; smtpUser?: string; smtpPasswordSecret?: string; allowedHosts?: ReadonlyArray<string>; consoleUrl?: string; digestWindow?: Duration; allowPlaintext?: boolean; trustedCertificates?: string; proxy?: string; timeout?: Duration; mailDomain?: string; heartbeatUrl?: string; heartbeatUrlSecret?: string; heartbeatInterval?: Duration; heartbeatSuccessTime?: Date | string; heartbeatError?: string; heartbeatWithheldReason?: string; operators?: ReadonlyArray<string>; weeklySummary?: boolean; summaryTime?: Date | string; noOperators?: boolean; deletedChannels?: ReadonlyArray<string>; }
export interface NoticeChannel { name: string; id: string; version: number; description: string; addresses: string[]; url: string; urlSecret: string; format: NoticeChannel_Format; signingSecret: string; allJobs: boolean; modules: string[]; on: NotifyPolicy_Kind[]; headers: Record<string, string>; headerSecrets: Record<string, string>; bodyTemplate: string; createTime?: Date; updateTime?: Date; creator: string; warnings: string[]; separate: boolean; usedBy: string[]; }
export interface NoticeChannelInput { name?: string; id?: string; version?: number; description?: string; addresses?: ReadonlyArray<string>; url?: string; urlSecret?: string; format?: Choice<NoticeChannel_Format>; signingSecret?: string; allJobs?: boolean; modules?: ReadonlyArray<string>; on?: ReadonlyArray<Choice<NotifyPolicy_Kind>>; headers?: Record<string, string>; headerSecrets?: Record<string, string>; bodyTemplate?: string; createTime?: Date | string; updateTime?: Date | string; creator?: string; warnings?: ReadonlyArray<string>; separate?: boolean; usedBy?: ReadonlyArray<string>; }
export interface JobNotice { id: string; kind: NotifyPolicy_Kind; job: string; module: string; time?: Date; count: number; firstTime?: Date; execution: string; attempt: number; host: string; reason: string; error: string; exitCode: number; limit?: number; lastSuccessTime?: Date; health?: JobHealth; reminder: boolean; recipient: string; state: JobNotice_State; messageId: string; tries: number; lastError: string; nextTryTime?: Date; endTime?: Date; jobId: string; shortened: boolean; changes?: ExecutionChanges; incident?: NoticeIncident; summary: string; }
export interface JobNoticeInput { id?: string; kind?: Choice<NotifyPolicy_Kind>; job?: string; module?: string; time?: Date | string; count?: number; firstTime?: Date | string; execution?: string; attempt?: number; host?: string; reason?: string; error?: string; exitCode?: number; limit?: Duration; lastSuccessTime?: Date | string; health?: JobHealthInput; reminder?: boolean; recipient?: string; state?: Choice<JobNotice_State>; messageId?: string; tries?: number; lastError?: string; nextTryTime?: Date | string; endTime?: Date | string; jobId?: string; shortened?: boolean; changes?: ExecutionChangesInput; incident?: NoticeIncidentInput; summary?: string; }
export interface NoticeIncident { id: string; startTime?: Date; jobCount: number; flapping: boolean; finding: string; nextStep: string; severe: boolean; afterSilence: boolean; pausedSchedule: string; newOutput: string; endedAcknowledgement: boolean; threatenedJobs: string[]; cluster: string; }
export interface NoticeIncidentInput { id?: string; startTime?: Date | string; jobCount?: number; flapping?: boolean; finding?: string; nextStep?: string; severe?: boolean; afterSilence?: boolean; pausedSchedule?: string; newOutput?: string; endedAcknowledgement?: boolean; threatenedJobs?: ReadonlyArray<string>; cluster?: string; }
export interface GetNoticeSettingsRequest {  }
export interface GetNoticeSettingsRequestInput {  }
export interface UpdateNoticeSettingsRequest { settings?: NoticeSettings; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateNoticeSettingsRequestInput { settings?: NoticeSettingsInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface CreateNoticeChannelRequest { channel?: NoticeChannel; validateOnly: boolean; }
export interface CreateNoticeChannelRequestInput { channel?: NoticeChannelInput; validateOnly?: boolean; }
export interface GetNoticeChannelRequest { channel: string; }
export interface GetNoticeChannelRequestInput { channel?: string; }
export interface ListNoticeChannelsRequest { pageSize: number; pageToken: string; }
export interface ListNoticeChannelsRequestInput { pageSize?: number; pageToken?: string; }
export interface ListNoticeChannelsResponse { channels: NoticeChannel[]; nextPageToken: string; }
export interface ListNoticeChannelsResponseInput { channels?: ReadonlyArray<NoticeChannelInput>; nextPageToken?: string; }
export interface UpdateNoticeChannelRequest { channel?: NoticeChannel; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateNoticeChannelRequestInput { channel?: NoticeChannelInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteNoticeChannelRequest { channel: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteNoticeChannelRequestInput { channel?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface ListNoticesRequest { pageSize: number; pageToken: string; job: string; recipient: string; undelivered: boolean; }
export interface ListNoticesRequestInput { pageSize?: number; pageToken?: string; job?: string; recipient?: string; undelivered?: boolean; }
export interface ListNoticesResponse { notices: JobNotice[]; nextPageToken: string; }
export interface ListNoticesResponseInput { notices?: ReadonlyArray<JobNoticeInput>; nextPageToken?: string; }
export interface DiscardNoticesRequest { recipient: string; rejectedOnly: boolean; }
export interface DiscardNoticesRequestInput { recipient?: string; rejectedOnly?: boolean; }
export interface DiscardNoticesResponse { discarded: number; }
export interface DiscardNoticesResponseInput { discarded?: number; }
export interface TestNoticeRequest { recipient: string; }
export interface TestNoticeRequestInput { recipient?: string; }
export interface TestNoticeResponse { messageId: string; }
export interface TestNoticeResponseInput { messageId?: string; }
export interface Incident { id: string; job: string; host: string; check: string; summary: string; nextStep: string; jobs: string[]; jobCount: number; startTime?: Date; acknowledgeTime?: Date; acknowledgedBy: string; note: string; silenceEndTime?: Date; }
export interface IncidentInput { id?: string; job?: string; host?: string; check?: string; summary?: string; nextStep?: string; jobs?: ReadonlyArray<string>; jobCount?: number; startTime?: Date | string; acknowledgeTime?: Date | string; acknowledgedBy?: string; note?: string; silenceEndTime?: Date | string; }
export interface Silence { id: string; job: string; host: string; untilTime?: Date; note: string; createTime?: Date; creator: string; }
export interface SilenceInput { id?: string; job?: string; host?: string; untilTime?: Date | string; note?: string; createTime?: Date | string; creator?: string; }
export interface ListIncidentsRequest { pageSize: number; pageToken: string; job: string; host: string; }
export interface ListIncidentsRequestInput { pageSize?: number; pageToken?: string; job?: string; host?: string; }
export interface ListIncidentsResponse { incidents: Incident[]; nextPageToken: string; }
export interface ListIncidentsResponseInput { incidents?: ReadonlyArray<IncidentInput>; nextPageToken?: string; }
export interface AcknowledgeIncidentRequest { incident: string; note: string; undo: boolean; }
export interface AcknowledgeIncidentRequestInput { incident?: string; note?: string; undo?: boolean; }
export interface CreateSilenceRequest { silence?: Silence; validateOnly: boolean; }
export interface CreateSilenceRequestInput { silence?: SilenceInput; validateOnly?: boolean; }
export interface ListSilencesRequest { pageSize: number; pageToken: string; job: string; host: string; }
export interface ListSilencesRequestInput { pageSize?: number; pageToken?: string; job?: string; host?: string; }
export interface ListSilencesResponse { silences: Silence[]; nextPageToken: string; }
export interface ListSilencesResponseInput { silences?: ReadonlyArray<SilenceInput>; nextPageToken?: string; }
export interface DeleteSilenceRequest { silence: string; }
export interface DeleteSilenceRequestInput { silence?: string; }
export interface Secret { name: string; id: string; version: number; description: string; value: Uint8Array; modules: string[]; noJobs: boolean; key: string; users: string[]; warnings: string[]; adminOnly: boolean; createTime?: Date; updateTime?: Date; labels: Record<string, string>; creator: string; resolveTime?: Date; }
export interface SecretInput { name?: string; id?: string; version?: number; description?: string; value?: Uint8Array; modules?: ReadonlyArray<string>; noJobs?: boolean; key?: string; users?: ReadonlyArray<string>; warnings?: ReadonlyArray<string>; adminOnly?: boolean; createTime?: Date | string; updateTime?: Date | string; labels?: Record<string, string>; creator?: string; resolveTime?: Date | string; }
export interface CreateSecretRequest { secret?: Secret; validateOnly: boolean; }
export interface CreateSecretRequestInput { secret?: SecretInput; validateOnly?: boolean; }
export interface GetSecretRequest { secret: string; }
export interface GetSecretRequestInput { secret?: string; }
export interface ListSecretsRequest { pageSize: number; pageToken: string; filter: string; orderBy: string; }
export interface ListSecretsRequestInput { pageSize?: number; pageToken?: string; filter?: string; orderBy?: string; }
export interface ListSecretsResponse { secrets: Secret[]; nextPageToken: string; }
export interface ListSecretsResponseInput { secrets?: ReadonlyArray<SecretInput>; nextPageToken?: string; }
export interface UpdateSecretRequest { secret?: Secret; updateMask?: FieldMask; expectedVersion: number; validateOnly: boolean; }
export interface UpdateSecretRequestInput { secret?: SecretInput; updateMask?: FieldMaskInput; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteSecretRequest { secret: string; expectedVersion: number; validateOnly: boolean; }
export interface DeleteSecretRequestInput { secret?: string; expectedVersion?: number; validateOnly?: boolean; }
export interface DeleteSecretResponse { warnings: string[]; }
export interface DeleteSecretResponseInput { warnings?: ReadonlyArray<string>; }
export interface GetSecretKeysRequest { local: boolean; }
export interface GetSecretKeysRequestInput { local?: boolean; }
export interface SecretKeys { keys: SecretKeys_Key[]; nodes: SecretKeys_Holder[]; warnings: string[]; }
export interface SecretKeysInput { keys?: ReadonlyArray<SecretKeys_KeyInput>; nodes?: ReadonlyArray<SecretKeys_HolderInput>; warnings?: ReadonlyArray<string>; }
export interface SecretKeys_Key { id: string; secrets: number; active: boolean; }
export interface SecretKeys_KeyInput { id?: string; secrets?: number; active?: boolean; }
export interface SecretKeys_Holder { node: string; keys: string[]; problem: string; answered: boolean; }
export interface SecretKeys_HolderInput { node?: string; keys?: ReadonlyArray<string>; problem?: string; answered?: boolean; }
export interface RotateSecretKeyRequest { key: string; force: boolean; }
export interface RotateSecretKeyRequestInput { key?: string; force?: boolean; }
export interface RotateSecretKeyResponse { key: string; resealed: number; warnings: string[]; }
export interface RotateSecretKeyResponseInput { key?: string; resealed?: number; warnings?: ReadonlyArray<string>; }
export interface ResolveSecretsRequest { session: string; execution: string; token: string; names: string[]; }
export interface ResolveSecretsRequestInput { session?: string; execution?: string; token?: string; names?: ReadonlyArray<string>; }
export interface ResolveSecretsResponse { values: ResolveSecretsResponse_Value[]; }
export interface ResolveSecretsResponseInput { values?: ReadonlyArray<ResolveSecretsResponse_ValueInput>; }
export interface ResolveSecretsResponse_Value { name: string; value: Uint8Array; version: number; }
export interface ResolveSecretsResponse_ValueInput { name?: string; value?: Uint8Array; version?: number; }
export interface ErrorInfo { reason: string; domain: string; metadata: Record<string, string>; }
export interface ErrorInfoInput { reason?: string; domain?: string; metadata?: Record<string, string>; }
export interface RetryInfo { retryDelay?: number; }
export interface RetryInfoInput { retryDelay?: Duration; }
export interface QuotaFailure { violations: QuotaFailure_Violation[]; }
export interface QuotaFailureInput { violations?: ReadonlyArray<QuotaFailure_ViolationInput>; }
export interface QuotaFailure_Violation { subject: string; description: string; }
export interface QuotaFailure_ViolationInput { subject?: string; description?: string; }
export interface PreconditionFailure { violations: PreconditionFailure_Violation[]; }
export interface PreconditionFailureInput { violations?: ReadonlyArray<PreconditionFailure_ViolationInput>; }
export interface PreconditionFailure_Violation { type: string; subject: string; description: string; }
export interface PreconditionFailure_ViolationInput { type?: string; subject?: string; description?: string; }
export interface BadRequest { fieldViolations: BadRequest_FieldViolation[]; }
export interface BadRequestInput { fieldViolations?: ReadonlyArray<BadRequest_FieldViolationInput>; }
export interface BadRequest_FieldViolation { field: string; description: string; }
export interface BadRequest_FieldViolationInput { field?: string; description?: string; }
export interface ResourceInfo { resourceType: string; resourceName: string; owner: string; description: string; }
export interface ResourceInfoInput { resourceType?: string; resourceName?: string; owner?: string; description?: string; }
export interface Help { links: Help_Link[]; }
export interface HelpInput { links?: ReadonlyArray<Help_LinkInput>; }
export interface Help_Link { description: string; url: string; }
export interface Help_LinkInput { description?: string; url?: string; }
export interface Any { typeUrl: string; value: Uint8Array; }
export interface AnyInput { typeUrl?: string; value?: Uint8Array; }
export interface Status { code: number; message: string; details: Any[]; }
export interface StatusInput { code?: number; message?: string; details?: ReadonlyArray<AnyInput>; }
/** The request and the response of each unary method. */
export interface Methods {
  CreateToken: [CreateTokenRequestInput, CreateTokenResponse];
  Enrol: [EnrolRequestInput, EnrolResponse];
  ReplaceAuthority: [ReplaceAuthorityRequestInput, ReplaceAuthorityResponse];
  ListTokens: [ListTokensRequestInput, ListTokensResponse];
  RotateToken: [RotateTokenRequestInput, CreateTokenResponse];
  RevokeToken: [RevokeTokenRequestInput, Empty];
  CreateBinding: [CreateBindingRequestInput, Binding];
  ListBindings: [ListBindingsRequestInput, ListBindingsResponse];
  DeleteBinding: [DeleteBindingRequestInput, Empty];
  WhoAmI: [WhoAmIRequestInput, WhoAmIResponse];
  SignIn: [SignInRequestInput, Token];
  SignOut: [SignOutRequestInput, Empty];
  ListAuditEvents: [ListAuditEventsRequestInput, ListAuditEventsResponse];
  EnableAccess: [EnableAccessRequestInput, AccessStatus];
  DisableAccess: [DisableAccessRequestInput, AccessStatus];
  CheckAccess: [CheckAccessRequestInput, CheckAccessResponse];
  GetAccessReport: [GetAccessReportRequestInput, AccessReport];
  CreateIssuer: [CreateIssuerRequestInput, Issuer];
  GetIssuer: [GetIssuerRequestInput, Issuer];
  ListIssuers: [ListIssuersRequestInput, ListIssuersResponse];
  UpdateIssuer: [UpdateIssuerRequestInput, Issuer];
  DeleteIssuer: [DeleteIssuerRequestInput, Empty];
  GetSignInOptions: [GetSignInOptionsRequestInput, SignInOptions];
  ExchangeToken: [ExchangeTokenRequestInput, Token];
  SetLockOut: [SetLockOutRequestInput, Person];
  ListPeople: [ListPeopleRequestInput, ListPeopleResponse];
  GetDisplayNames: [GetDisplayNamesRequestInput, DisplayNames];
  CreateTeam: [CreateTeamRequestInput, Team];
  GetTeam: [GetTeamRequestInput, Team];
  ListTeams: [ListTeamsRequestInput, ListTeamsResponse];
  UpdateTeam: [UpdateTeamRequestInput, Team];
  DeleteTeam: [DeleteTeamRequestInput, Empty];
  RecordSync: [RecordSyncRequestInput, Empty];
  GetOperation: [GetOperationRequestInput, Operation];
  ListOperations: [ListOperationsRequestInput, ListOperationsResponse];
  CancelOperation: [CancelOperationRequestInput, Operation];
  WaitOperation: [WaitOperationRequestInput, Operation];
  CreateSchedule: [CreateScheduleRequestInput, Schedule];
  GetSchedule: [GetScheduleRequestInput, Schedule];
  ListSchedules: [ListSchedulesRequestInput, ListSchedulesResponse];
  UpdateSchedule: [UpdateScheduleRequestInput, Schedule];
  DeleteSchedule: [DeleteScheduleRequestInput, Empty];
  PauseSchedule: [PauseScheduleRequestInput, Schedule];
  ResumeSchedule: [ResumeScheduleRequestInput, Schedule];
  TriggerSchedule: [TriggerScheduleRequestInput, TriggerScheduleResponse];
  SkipDueTimes: [SkipDueTimesRequestInput, Schedule];
  Forecast: [ForecastRequestInput, ForecastResponse];
  BackfillSchedule: [BackfillScheduleRequestInput, Operation];
  PreviewSchedule: [PreviewScheduleRequestInput, PreviewScheduleResponse];
  ListSkips: [ListSkipsRequestInput, ListSkipsResponse];
  ListScheduledTimes: [ListScheduledTimesRequestInput, ListScheduledTimesResponse];
  DismissScheduledTimes: [DismissScheduledTimesRequestInput, DismissScheduledTimesResponse];
  CreateCalendar: [CreateCalendarRequestInput, Calendar];
  GetCalendar: [GetCalendarRequestInput, Calendar];
  ListCalendars: [ListCalendarsRequestInput, ListCalendarsResponse];
  UpdateCalendar: [UpdateCalendarRequestInput, Calendar];
  DeleteCalendar: [DeleteCalendarRequestInput, Empty];
  Enqueue: [EnqueueRequestInput, EnqueueResponse];
  EnqueueBatch: [EnqueueBatchRequestInput, EnqueueBatchResponse];
  GetExecution: [GetExecutionRequestInput, Execution];
  ListExecutions: [ListExecutionsRequestInput, ListExecutionsResponse];
  AwaitExecution: [AwaitExecutionRequestInput, Execution];
  CancelExecution: [CancelExecutionRequestInput, Execution];
  AbandonExecution: [AbandonExecutionRequestInput, Execution];
  DeleteExecution: [DeleteExecutionRequestInput, Empty];
  RequeueExecutions: [RequeueExecutionsRequestInput, RequeueExecutionsResponse];
  DiscardExecutions: [DiscardExecutionsRequestInput, Operation];
  CancelExecutions: [CancelExecutionsRequestInput, Operation];
  ListLogs: [ListLogsRequestInput, ListLogsResponse];
  SearchLogs: [SearchLogsRequestInput, SearchLogsResponse];
  ListOutcomes: [ListOutcomesRequestInput, ListOutcomesResponse];
  GetFlow: [GetFlowRequestInput, GetFlowResponse];
  ApproveExecution: [ApproveExecutionRequestInput, Execution];
  RefuseExecution: [RefuseExecutionRequestInput, Execution];
  GetRunPlan: [GetRunPlanRequestInput, RunPlan];
  PreviewRun: [PreviewRunRequestInput, RunPlan];
  RunCommand: [RunCommandRequestInput, Execution];
  GetExecutionChanges: [GetExecutionChangesRequestInput, ExecutionChanges];
  OpenSession: [OpenSessionRequestInput, OpenSessionResponse];
  KeepAlive: [KeepAliveRequestInput, KeepAliveResponse];
  LeaseExecutions: [LeaseExecutionsRequestInput, LeaseExecutionsResponse];
  ExtendLease: [ExtendLeaseRequestInput, ExtendLeaseResponse];
  CompleteExecution: [CompleteExecutionRequestInput, CompleteExecutionResponse];
  FailExecution: [FailExecutionRequestInput, FailExecutionResponse];
  AppendLogs: [AppendLogsRequestInput, AppendLogsResponse];
  ReportProgress: [ReportProgressRequestInput, ReportProgressResponse];
  ListChildResults: [ListChildResultsRequestInput, ListChildResultsResponse];
  CheckWorkspaces: [CheckWorkspacesRequestInput, CheckWorkspacesResponse];
  CloseSession: [CloseSessionRequestInput, Empty];
  ReportRun: [ReportRunRequestInput, ReportRunResponse];
  ListWorkers: [ListWorkersRequestInput, ListWorkersResponse];
  GetWorker: [GetWorkerRequestInput, Worker];
  DrainWorker: [DrainWorkerRequestInput, Worker];
  GetQueue: [GetQueueRequestInput, Queue];
  ListQueues: [ListQueuesRequestInput, ListQueuesResponse];
  UpdateQueue: [UpdateQueueRequestInput, Queue];
  PauseQueue: [PauseQueueRequestInput, Queue];
  ResumeQueue: [ResumeQueueRequestInput, Queue];
  PurgeQueue: [PurgeQueueRequestInput, Operation];
  ReprioritizeQueue: [ReprioritizeQueueRequestInput, Operation];
  CreatePool: [CreatePoolRequestInput, Pool];
  GetPool: [GetPoolRequestInput, Pool];
  ListPools: [ListPoolsRequestInput, ListPoolsResponse];
  UpdatePool: [UpdatePoolRequestInput, Pool];
  DeletePool: [DeletePoolRequestInput, Empty];
  ListHolds: [ListHoldsRequestInput, ListHoldsResponse];
  ReleaseHold: [ReleaseHoldRequestInput, HoldRecord];
  Freeze: [FreezeRequestInput, FreezeRecord];
  Unfreeze: [UnfreezeRequestInput, FreezeRecord];
  ListFreezes: [ListFreezesRequestInput, ListFreezesResponse];
  GetStatus: [GetStatusRequestInput, ClusterStatus];
  ListMembers: [ListMembersRequestInput, ListMembersResponse];
  GetEndpoints: [GetEndpointsRequestInput, Endpoints];
  AddMember: [AddMemberRequestInput, ClusterMember];
  PromoteMember: [PromoteMemberRequestInput, ClusterMember];
  MoveMember: [MoveMemberRequestInput, ClusterMember];
  RemoveMember: [RemoveMemberRequestInput, Empty];
  ReplaceMember: [ReplaceMemberRequestInput, ReplaceMemberResponse];
  TransferLeadership: [TransferLeadershipRequestInput, TransferLeadershipResponse];
  CheckConsistency: [CheckConsistencyRequestInput, CheckConsistencyResponse];
  Release: [ReleaseRequestInput, ReleaseResponse];
  ConfirmTime: [ConfirmTimeRequestInput, ConfirmTimeResponse];
  UpdateZones: [UpdateZonesRequestInput, UpdateZonesResponse];
  GetZones: [GetZonesRequestInput, ZoneData];
  PublishEvents: [PublishEventsRequestInput, PublishEventsResponse];
  GetEvent: [GetEventRequestInput, Event];
  ListEvents: [ListEventsRequestInput, ListEventsResponse];
  CancelEvent: [CancelEventRequestInput, Empty];
  TraceEvent: [TraceEventRequestInput, TraceEventResponse];
  ReplayEvents: [ReplayEventsRequestInput, Operation];
  CreateEventType: [CreateEventTypeRequestInput, EventType];
  GetEventType: [GetEventTypeRequestInput, EventType];
  ListEventTypes: [ListEventTypesRequestInput, ListEventTypesResponse];
  UpdateEventType: [UpdateEventTypeRequestInput, EventType];
  DeleteEventType: [DeleteEventTypeRequestInput, Empty];
  CreateConsumer: [CreateConsumerRequestInput, Consumer];
  GetConsumer: [GetConsumerRequestInput, Consumer];
  ListConsumers: [ListConsumersRequestInput, ListConsumersResponse];
  UpdateConsumer: [UpdateConsumerRequestInput, Consumer];
  DeleteConsumer: [DeleteConsumerRequestInput, Empty];
  PauseConsumer: [PauseConsumerRequestInput, Consumer];
  ResumeConsumer: [ResumeConsumerRequestInput, Consumer];
  SeekConsumer: [SeekConsumerRequestInput, Consumer];
  Fetch: [FetchRequestInput, FetchResponse];
  Acknowledge: [AcknowledgeRequestInput, AcknowledgeResponse];
  Reject: [RejectRequestInput, RejectResponse];
  ReleaseDeliveries: [ReleaseDeliveriesRequestInput, ReleaseDeliveriesResponse];
  ExtendDeliveries: [ExtendDeliveriesRequestInput, ExtendDeliveriesResponse];
  ListDeadLetters: [ListDeadLettersRequestInput, ListDeadLettersResponse];
  RequeueDeadLetters: [RequeueDeadLettersRequestInput, Operation];
  DiscardDeadLetters: [DiscardDeadLettersRequestInput, Operation];
  ListHosts: [ListHostsRequestInput, ListHostsResponse];
  GetHost: [GetHostRequestInput, Host];
  DrainHost: [DrainHostRequestInput, Pause];
  ResumeHost: [ResumeHostRequestInput, Empty];
  PreviewDrain: [PreviewDrainRequestInput, PreviewDrainResponse];
  AddHost: [AddHostRequestInput, AddHostResponse];
  AssignHost: [AssignHostRequestInput, AssignHostResponse];
  ForgetHost: [ForgetHostRequestInput, ForgetHostResponse];
  CreateJob: [CreateJobRequestInput, Job];
  GetJob: [GetJobRequestInput, Job];
  ListJobs: [ListJobsRequestInput, ListJobsResponse];
  SummarizeJobs: [SummarizeJobsRequestInput, SummarizeJobsResponse];
  ListJobDays: [ListJobDaysRequestInput, ListJobDaysResponse];
  UpdateJob: [UpdateJobRequestInput, Job];
  RenameJob: [RenameJobRequestInput, Job];
  DeleteJob: [DeleteJobRequestInput, Empty];
  EnableJob: [EnableJobRequestInput, Job];
  DisableJob: [DisableJobRequestInput, Job];
  ExecuteJob: [ExecuteJobRequestInput, Execution];
  ApplyJobs: [ApplyJobsRequestInput, ApplyJobsResponse];
  ListJobVersions: [ListJobVersionsRequestInput, ListJobVersionsResponse];
  GetJobVersion: [GetJobVersionRequestInput, JobRevision];
  RollbackJob: [RollbackJobRequestInput, Job];
  GetSettings: [GetSettingsRequestInput, Settings];
  UpdateSettings: [UpdateSettingsRequestInput, Settings];
  ListSettingsHistory: [ListSettingsHistoryRequestInput, ListSettingsHistoryResponse];
  CreateBackup: [CreateBackupRequestInput, CreateBackupResponse];
  SetLogLevel: [SetLogLevelRequestInput, Empty];
  Compact: [CompactRequestInput, CompactResponse];
  GetBundle: [GetBundleRequestInput, Bundle];
  ApplyModule: [ApplyModuleRequestInput, ApplyModuleResponse];
  GetModule: [GetModuleRequestInput, Module];
  ListModules: [ListModulesRequestInput, ListModulesResponse];
  EnableModule: [EnableModuleRequestInput, Module];
  DisableModule: [DisableModuleRequestInput, Module];
  RollbackModule: [RollbackModuleRequestInput, Module];
  DeleteModule: [DeleteModuleRequestInput, Empty];
  CallHook: [CallHookRequestInput, PublishEventsResponse];
  ValidateManifest: [ValidateManifestRequestInput, ValidateManifestResponse];
  GetNoticeSettings: [GetNoticeSettingsRequestInput, NoticeSettings];
  UpdateNoticeSettings: [UpdateNoticeSettingsRequestInput, NoticeSettings];
  CreateNoticeChannel: [CreateNoticeChannelRequestInput, NoticeChannel];
  GetNoticeChannel: [GetNoticeChannelRequestInput, NoticeChannel];
  ListNoticeChannels: [ListNoticeChannelsRequestInput, ListNoticeChannelsResponse];
  UpdateNoticeChannel: [UpdateNoticeChannelRequestInput, NoticeChannel];
  DeleteNoticeChannel: [DeleteNoticeChannelRequestInput, Empty];
  ListNotices: [ListNoticesRequestInput, ListNoticesResponse];
  DiscardNotices: [DiscardNoticesRequestInput, DiscardNoticesResponse];
  TestNotice: [TestNoticeRequestInput, TestNoticeResponse];
  ListIncidents: [ListIncidentsRequestInput, ListIncidentsResponse];
  AcknowledgeIncident: [AcknowledgeIncidentRequestInput, Incident];
  CreateSilence: [CreateSilenceRequestInput, Silence];
  ListSilences: [ListSilencesRequestInput, ListSilencesResponse];
  DeleteSilence: [DeleteSilenceRequestInput, Empty];
  CreateSecret: [CreateSecretRequestInput, Secret];
  GetSecret: [GetSecretRequestInput, Secret];
  ListSecrets: [ListSecretsRequestInput, ListSecretsResponse];
  UpdateSecret: [UpdateSecretRequestInput, Secret];
  DeleteSecret: [DeleteSecretRequestInput, DeleteSecretResponse];
  GetSecretKeys: [GetSecretKeysRequestInput, SecretKeys];
  RotateSecretKey: [RotateSecretKeyRequestInput, RotateSecretKeyResponse];
  ResolveSecrets: [ResolveSecretsRequestInput, ResolveSecretsResponse];
}

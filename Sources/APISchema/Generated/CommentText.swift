// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

extension Comments {
  /// Each line has a full name, a space, and the comment. Tabs separate its paragraphs.
  static let text = ##"""
    carillon.v1.Access Who may do what. A binding gives a role over modules or names.
    carillon.v1.Selection What a bulk action touches: a filter, or ids, not both.
    carillon.v1.Count How many records are in a state (or wait for a reason), from counters, never by scanning.
    carillon.v1.Warning A warning in a form for programs. Match `code` and `subjects`: the wording of `message` may change in any release. Codes below 40 are about jobs and modules, and the others are about the cluster's status.
    carillon.v1.Warning.subjects The names that the warning is about. Each code says what they are.
    carillon.v1.Warning.message The same text as in `warnings`.
    carillon.v1.ListNote What a list says about itself beside its records.
    carillon.v1.ListNote.stopped_early A term of the filter had no index and the bounded scan stopped before the end.
    carillon.v1.TimeRange A time range: from `start_time` (inclusive) to `end_time` (exclusive).
    carillon.v1.RetryPolicy How often an execution is retried, and the backoff between attempts. The defaults given here are a job's.
    carillon.v1.RetryPolicy.retries The maximum number of retries after the first attempt. Default: 3 for a handler, and 0 for a command.	An explicit 0 differs from an absent value.
    carillon.v1.RetryPolicy.backoff Whether the delay between attempts grows or stays fixed. Default: `exponential`.
    carillon.v1.RetryPolicy.delay The delay before the first retry. Default: 1s.
    carillon.v1.RetryPolicy.max_delay The maximum delay between attempts. Default: 5m.
    carillon.v1.RetryPolicy.jitter_percent The random variation of each retry delay, from 0 to 100 percent. Default: 20.	In an API request that sets `backoff`, `delay` or `max_delay`, an absent value means no jitter. The leader draws the random number and records it in the log.
    carillon.v1.RetryPolicy.multiplier_permille The multiplier for exponential backoff in thousandths, from 1000 to 100000; 2000 doubles each delay. Default: 2000.
    carillon.v1.RetryPolicy.lost_limit Fail the execution after this many attempts in a row have lost their worker or run out of memory, from 1 to 100. Default: 3.	These are the attempts that end LOST or MEMORY. The execution fails as POISONED.
    carillon.v1.RetryPolicy.final_exit_codes Exit codes from 1 to 255 after which the execution is not retried.
    carillon.v1.RetryPolicy.on_lost What happens after an attempt is lost or interrupted. Default: `repeat`.	It applies to attempts that end LOST, INTERRUPTED or MEMORY.
    carillon.v1.Timeouts.attempt The maximum duration of one attempt. Default: 5m for a handler, and no limit for a command.
    carillon.v1.Timeouts.total The maximum duration of an execution, including waits and retries.	It counts from when the execution could first start. The execution then ends as TIMEOUT.
    carillon.v1.Timeouts.progress Stop an attempt that reports no progress and writes no output for this long.	The attempt ends as TIMEOUT.
    carillon.v1.Timeouts.start_within Expire an execution that has not started this long after its scheduled time.	The execution ends as EXPIRED.
    carillon.v1.Timeouts.finish_within Report an execution as late if it has not finished this long after it could first start. The execution continues.	The cluster publishes the event `execution.late` and sends a notification.
    carillon.v1.Timeouts.kill_grace The time between SIGTERM and SIGKILL when an attempt is stopped. Default: the cluster's setting.	That setting is also named `kill_grace`.
    carillon.v1.Timeouts.without_contact How much longer an attempt continues while its worker cannot reach the cluster, such as 6h.	This time is added to the setting `session_ttl`. The execution is not started elsewhere meanwhile.
    carillon.v1.Concurrency How many may run at once.
    carillon.v1.Concurrency.limit The maximum number of executions that run at the same time. Default: 0, which means no limit.
    carillon.v1.Concurrency.limit_per_key The maximum number of executions with the same concurrency key that run at the same time. Default: 0, which means no limit.
    carillon.v1.Concurrency.key_pointer A JSON pointer to the concurrency key in the payload, such as /host. A key in the request takes precedence.
    carillon.v1.RateLimit A token bucket.
    carillon.v1.RateLimit.permits The number of starts in each period. A rate limit requires this field.
    carillon.v1.RateLimit.period The period of the rate limit. Default: 1s.
    carillon.v1.RateLimit.burst How many executions may start at once under the rate limit after an idle period. Default: the starts that the rate allows in 100ms, and at least 1.	Only jobs and queues use this field.
    carillon.v1.RateLimit.key_pointer A JSON pointer to a key in the payload, such as /account. The rate limit applies to each key separately.	Only jobs use this field.
    carillon.v1.Deduplication Of the executions of a job with one key, one runs at a time. An empty message is no rule.
    carillon.v1.Deduplication.conflict What happens to a new execution when its key is already held. Default: `keep`.
    carillon.v1.Deduplication.key_pointer A JSON pointer to the deduplication key in the payload, such as /host. Default: one key for the whole job.	A `dedup_key` in the request takes precedence.
    carillon.v1.Deduplication.window The time window for throttling and debouncing, which both require it. At most 31 days.
    carillon.v1.Placement Which workers may run it.
    carillon.v1.Placement.required Run only on workers whose labels match this selector, such as `host = db1 AND rack != b4`. Default: any worker.	Every worker has the label `host`.
    carillon.v1.Placement.preferred Prefer workers whose labels match this selector. Other eligible workers run the job if these have no capacity.
    carillon.v1.Target On how many matching hosts. With COUNT and ALL, the execution is the parent of one for each host.
    carillon.v1.Target.mode Whether the job runs on one, several or all of the matching hosts.	In a manifest, a target without a mode has `count` if it sets a count, and otherwise `all`.
    carillon.v1.Target.count The number of hosts for the mode `count`.
    carillon.v1.Target.wave The number of hosts that run at the same time, as one wave. Default: 0, which means all hosts.
    carillon.v1.Target.wave_pause The pause between the end of one wave and the start of the next.
    carillon.v1.Target.stop_after Start no further wave after this many failures. Default: 0, which means no limit.
    carillon.v1.Target.wait_for_host How long a wave waits for a host that is offline. Default: 5m.
    carillon.v1.Target.seen_within Include an offline host if it had a worker this recently; 0s includes only online hosts. Default: 24h.
    carillon.v1.PoolClaim Units of a pool that one execution takes.
    carillon.v1.PoolClaim.units 0 is 1.
    carillon.v1.ResourceLimits Per attempt; 0 is without limit of its own.
    carillon.v1.ResourceLimits.memory_bytes The maximum memory of all processes of an attempt, such as 512MiB. An attempt that exceeds it is killed.
    carillon.v1.ResourceLimits.cpu_time The maximum CPU time of each process of an attempt, such as 90s.
    carillon.v1.ResourceLimits.processes The maximum number of processes and threads of an attempt. Default: 256.
    carillon.v1.ResourceLimits.open_files The maximum number of open files of each process. Default: 1024.
    carillon.v1.ResourceLimits.file_bytes The maximum size of a file that an attempt writes. Default: 1GiB for a handler, and no limit for a command.
    carillon.v1.ResourceLimits.scratch_bytes The maximum size of an attempt's scratch directory.
    carillon.v1.ResourceLimits.cpu_permille The maximum CPU use of an attempt, where 1000 is one core and 500 is half a core.
    carillon.v1.ResourceLimits.network Give a sandboxed job access to the host's network. A job without a sandbox always has access.
    carillon.v1.ResourceLimits.strict Run only on hosts that can enforce all of the job's resource limits.
    carillon.v1.Approval Each execution is BLOCKED until somebody approves it. An empty message asks for no approval.
    carillon.v1.Approval.by The role that may approve or reject an execution: `operator` or `admin`. Default: `operator`.
    carillon.v1.Approval.not_self Prevent the person who requested an execution from approving it. Without access control, all callers count as one person.
    carillon.v1.Approval.expires_after Expire an execution that is still waiting for approval this long after its scheduled time. Default: never.
    carillon.v1.Retention How long finished executions are kept.
    carillon.v1.Retention.completed Applies to completed executions.
    carillon.v1.Retention.failed Applies to executions that failed, timed out or expired.
    carillon.v1.Retention.cancelled Applies to cancelled executions.
    carillon.v1.Retention.keep_last Always keep this many of a job's newest executions of each outcome, regardless of the other rules. Default: the cluster's setting.	If neither the job nor the cluster sets it, 3 of each outcome are kept, unless the age limit is under one hour or the job's own `count` or `bytes` is exceeded.
    carillon.v1.Retention.Rule The strictest of the three bounds applies.
    carillon.v1.Retention.Rule.age The maximum age to keep, such as 7d.	The age of an execution counts from its end.
    carillon.v1.Retention.Rule.count The maximum number to keep.
    carillon.v1.Retention.Rule.bytes The maximum total size to keep, such as 1GiB.	The size of an execution includes its payload, result and logs.
    carillon.v1.SecretReference A secret by name and where the handler finds it.
    carillon.v1.SecretReference.environment The name of an environment variable.
    carillon.v1.SecretReference.descriptor The number of a file descriptor, 5 to 9.
    carillon.v1.SecretReference.file The name of an environment variable that has the path of a file with the value.
    carillon.v1.Isolation How far a handler is kept from its host.
    carillon.v1.MaskingPolicy What a worker replaces in an attempt's log, beside the values of its secrets.
    carillon.v1.MaskingPolicy.defaults Mask bearer tokens, private keys, and passwords in URLs and assignments in the job's logs. Default: true, unless the cluster's settings turn it off.
    carillon.v1.MaskingPolicy.rules Regular expressions for other text to mask in the job's logs.
    carillon.v1.NotifyPolicy Who is notified when a job becomes unhealthy, and about what.
    carillon.v1.NotifyPolicy.to Email addresses and channels to notify when the job is unhealthy.
    carillon.v1.NotifyPolicy.on The kinds of notification to send. Naming `output` does not turn off the other kinds. Default: all except `output`.
    carillon.v1.NotifyPolicy.longer_than Notify when an attempt runs longer than this. Default: a limit that is derived from recent runs.	The job is then overdue, and RAN_TOO_LONG is sent.
    carillon.v1.NotifyPolicy.start_within Notify when an execution has not started this long after its scheduled time. Default: 15m.	DID_NOT_START is sent.
    carillon.v1.NotifyPolicy.success_within Notify when the last successful run is older than this. Default: never.	The job is then stale, and NO_SUCCESS is sent.
    carillon.v1.NotifyPolicy.remind_every Repeat a notification at this interval while the job stays unhealthy. Default: never.
    carillon.v1.JobHealth Whether a job does its work. If it has several problems, this is the most urgent one.
    carillon.v1.JobHealth.message The reason as a sentence. It is empty for a healthy job.
    carillon.v1.JobHealth.next_step What an operator can do about it, as a sentence.
    carillon.v1.JobHealth.since_time When the failures, the run, the wait or the time without a success began.
    carillon.v1.JobHealth.execution The execution to look at, if there is one.
    carillon.v1.JobHealth.detail A code that narrows the reason down.
    carillon.v1.JobHealth.step The step of a flow that is waiting or has lost its worker.
    carillon.v1.JobHealth.cause The error of the failed run, or why the execution waits.
    carillon.v1.LogPolicy What happens to log lines beyond the limit.
    carillon.v1.LogPolicy.limit_bytes The maximum size of an attempt's log, at least 1KiB. The cluster's limit also applies.	That limit is the setting `log_bytes_per_attempt`.
    carillon.v1.LogPolicy.overflow What happens when an attempt's output exceeds the maximum log size. Default: `truncate`.
    carillon.v1.ExclusionWindow A wall-clock window, in a zone, when nothing starts.
    carillon.v1.ExclusionWindow.cron When it begins.
    carillon.v1.ExclusionWindow.span How long it lasts, in elapsed time: 1 s to 366 days.
    carillon.v1.ExclusionWindow.zone Empty is the zone of its calendar or schedule, and UTC for a queue.
    carillon.v1.TraceContext W3C trace context.
    carillon.v1.TraceContext.tracestate Only `traceparent` is carried.
    carillon.v1.EventDraft One event to publish.
    carillon.v1.EventDraft.not_before_time Not visible before.
    carillon.v1.EventDraft.causation What caused it: an event's or an execution's id.
    carillon.v1.ItemError What went wrong with one item, as a call would have said it.
    carillon.v1.ItemError.code gRPC's code.
    carillon.v1.ItemError.reason The stable upper-case reason.
    carillon.v1.AccessService.SignIn Makes a token for the caller's own principal, so that a browser need not keep the caller's. It ends after twelve hours, and at the latest with the token that made it.
    carillon.v1.AccessService.SignOut Revokes the caller's token, which SignIn must have made.
    carillon.v1.AccessService.EnableAccess Switches access control on, and makes an admin with a token in the same step.
    carillon.v1.AccessService.DisableAccess Tokens, bindings and audit events stay.
    carillon.v1.AccessService.CheckAccess Whether a call is permitted under access control, also while that is off.
    carillon.v1.AccessService.GetAccessReport Who would be refused if access control were switched on.
    carillon.v1.Token What proves a principal: a bearer token, or a client's certificate with `subject`.
    carillon.v1.Token.name A token is known by its `id` and its `principal`.
    carillon.v1.Token.version A token changes only by RotateToken, which sets `expire_time`.
    carillon.v1.Token.role Roles belong to principals: use a binding.
    carillon.v1.Token.expire_time Absent for a subject without a lifetime: its certificate has an end.
    carillon.v1.Token.use_time It would make a write of every read. ListAudit has the changes that a principal made.
    carillon.v1.Token.revoked RevokeToken deletes a token.
    carillon.v1.Token.subject As `clusterctl cert show -o json` prints it.
    carillon.v1.Token.previous_expire_time After a rotation: until when the secret before it serves.
    carillon.v1.Token.parent Of a token that SignIn made: the id of the token that it ends with.
    carillon.v1.Token.fixed_expiry The token expires at `expire_time` even if a connected worker uses it.
    carillon.v1.Token.renewable Whether the cluster extends `expire_time` while a connected worker uses the token. That requires a bearer token without `fixed_expiry`, whose principal has no other role than worker. Only in lists.
    carillon.v1.Token.renew_time When `expire_time` was last extended.
    carillon.v1.Token.update_time A token changes only by RotateToken, which sets `expire_time`.
    carillon.v1.Token.labels Nothing selects it by labels: use the name of its principal.
    carillon.v1.CreateTokenRequest.lifetime 90 days by default, ten years at most.
    carillon.v1.CreateTokenRequest.validate_only Only the caller knows a new token's secret: create it, and undo that with RevokeToken.
    carillon.v1.CreateTokenRequest.secret_hash SHA-256 of a secret with 128 random bits or more, which the caller draws and keeps. A repeat makes no second token. Empty with `token.subject`.
    carillon.v1.CreateTokenRequest.binding Made in the same step, or neither is.
    carillon.v1.CreateTokenResponse.secret Always empty: only the caller knows the secret.
    carillon.v1.RotateTokenRequest.token The id of a token, or a principal that has only one.
    carillon.v1.RotateTokenRequest.overlap How long the old one still serves.
    carillon.v1.RotateTokenRequest.lifetime By default the one that the token had.
    carillon.v1.RotateTokenRequest.secret_hash As in `CreateTokenRequest`.
    carillon.v1.RevokeTokenRequest.token The id of a token.
    carillon.v1.RevokeTokenRequest.principal Instead: all tokens, subjects and bindings of this principal.
    carillon.v1.Binding Gives a principal a role. A record has to match each list that is not empty.
    carillon.v1.Binding.name `PRINCIPAL-ROLE` by default.
    carillon.v1.Binding.names Patterns over the names of jobs and events; for a worker, of handlers. `*` stands for any text.
    carillon.v1.Binding.labels Nothing selects it by labels: use the name of its principal.
    carillon.v1.Binding.Quota Limits at each node; 0 sets none. Of a principal's bindings the lowest limit counts.
    carillon.v1.Binding.Quota.streams Open streams and long polls.
    carillon.v1.Binding.Quota.bytes_per_second Of what the principal sends.
    carillon.v1.CreateBindingRequest.binding Replaces the principal's binding of the same name.
    carillon.v1.CreateBindingRequest.validate_only A binding starts no work: create it, test it with CheckAccess, and undo it with DeleteBinding.
    carillon.v1.SignInRequest.secret_hash As in `CreateTokenRequest`.
    carillon.v1.SignInRequest.ticket Makes a token for a link instead: it serves for two minutes, and for one SignIn only.
    carillon.v1.WhoAmIResponse.means By what: `token`, `certificate`, `loopback`; empty for `anonymous`.
    carillon.v1.EnableAccessRequest.principal Becomes an admin; `admin` by default.
    carillon.v1.EnableAccessRequest.secret_hash Of that admin's token, as in `CreateTokenRequest`.
    carillon.v1.AccessStatus.token What `EnableAccess` made.
    carillon.v1.CheckAccessRequest.method `ExecuteJob`, or `JobService.ExecuteJob`.
    carillon.v1.CheckAccessRequest.resource By the method's service: a job (also for schedules and executions), a queue (also for workers), a module, or the name of an event. Empty asks whether there is any for which the call is permitted.
    carillon.v1.CheckAccessRequest.principal Only admins may ask for others.
    carillon.v1.CheckAccessResponse.binding The binding that permits it.
    carillon.v1.CheckAccessResponse.reason Why it is not permitted.
    carillon.v1.AccessReport.silent_nodes Nodes whose callers are missing.
    carillon.v1.AccessReport.obstacles Why access control cannot be switched on.
    carillon.v1.AccessReport.Caller Calls of the last hour.
    carillon.v1.AccessReport.Caller.principal `anonymous` without valid credentials.
    carillon.v1.AuditEvent.code gRPC's code.
    carillon.v1.AuditEvent.count How many calls it stands for.
    carillon.v1.OperationService.CancelOperation What is done stays done.
    carillon.v1.OperationService.WaitOperation Answers when it is done, or at the deadline with what it is then.
    carillon.v1.Operation.total How many it will touch, as far as is known.
    carillon.v1.Operation.skipped Counted, but changed or gone when their turn came; due times that the overlap policy left out.
    carillon.v1.Operation.description What it was asked to do, in one sentence.
    carillon.v1.Operation.item_errors The first items that failed.
    carillon.v1.Operation.labels No request gives an operation labels: use `kind`, `subject` and `creator`.
    carillon.v1.Operation.subject What it is about: a schedule, a queue, a consumer.
    carillon.v1.Operation.counting The count is not finished, and `total` is what it has found so far. Nothing is touched before its end.
    carillon.v1.Operation.cancelled_by Who stopped it.
    carillon.v1.Operation.range Of a backfill, or of a replay by time.
    carillon.v1.Operation.priority Of REPRIORITIZE.
    carillon.v1.Operation.warnings About the request that started it.
    carillon.v1.ExecutionService.EnqueueBatch All or nothing, up to 10,000.
    carillon.v1.ExecutionService.AwaitExecution Answers when it is terminal, or at the deadline with what it is then.
    carillon.v1.ExecutionService.AbandonExecution Ends the running attempt as LOST without waiting for its worker, and fences its lease. The process may still be running. The execution then continues as after any lost attempt.
    carillon.v1.ExecutionService.DiscardExecutions Takes executions off the list of dead letters.
    carillon.v1.ExecutionService.FollowExecution State changes, progress and log lines from a position, without gap.
    carillon.v1.ExecutionService.ListOutcomes How many executions ended in each minute of the last day, by outcome.
    carillon.v1.ExecutionService.RefuseExecution Ends an execution that waits for approval: CANCELLED, with the reason REFUSED.
    carillon.v1.Execution.attempt Attempts begun.
    carillon.v1.Execution.cancelling RUNNING, and asked to stop.
    carillon.v1.Execution.update_time Use `start_time`, `end_time` and the times of `attempts`.
    carillon.v1.Execution.version Executions have no versions: FollowExecution sends each change.
    carillon.v1.Execution.end_reason Why it ended so, beside `error`: `POISONED`, `RESULT_TOO_LARGE` …
    carillon.v1.Execution.causation The event that a listener answered, or that caused it.
    carillon.v1.Execution.placement As its request had it.
    carillon.v1.Execution.redacted Masking leaves a marker in the text itself.
    carillon.v1.Execution.retry As its request had it.
    carillon.v1.Execution.timeouts As its request had it.
    carillon.v1.Execution.logs With `include_logs`: the newest attempt's log as one text, of a long one the end.
    carillon.v1.Execution.cancel_reason The reason that the request to cancel it gave.
    carillon.v1.Execution.step The step of its parent that it is, or the host of its parent's target that it is for.
    carillon.v1.Execution.disposition Only in the answer of ExecuteJob, if the deduplication of the job has acted.
    carillon.v1.Execution.worker_host The host of `worker`, if the attempt records one: see `Attempt.host`.
    carillon.v1.Execution.worker_lost_time Set while the execution is RUNNING on a worker that has stopped answering: when the cluster noticed that.
    carillon.v1.Waiting Why it waits: computed on read, one reason from a closed list.
    carillon.v1.Waiting.detail One sentence for people.
    carillon.v1.Waiting.on What it waits for: executions, a pool, a queue, a freeze.
    carillon.v1.Waiting.behind How many are before it.
    carillon.v1.Waiting.estimate It would be a guess: use `behind` and `until_time`.
    carillon.v1.Waiting.subject The kind of resource to change in order to end the wait. It is set for JOB_DISABLED, JOB_LIMIT, QUEUE_PAUSED, QUEUE_LIMIT, WINDOW, KEY_LIMIT, RATE and POOL, and for HELD if a handler set the hold.
    carillon.v1.Attempt.token The fencing token of its lease.
    carillon.v1.Attempt.log_start The log of each attempt begins at 0.
    carillon.v1.Attempt.retry_delay The wait before the next attempt, after one that failed or timed out.
    carillon.v1.Attempt.handler_version As its worker named it in `Hello`.
    carillon.v1.Attempt.unenforced What the host could not enforce.
    carillon.v1.Attempt.reason Why it ended so, in its worker's words: the `reason` of `Fail`, or of the session's close.
    carillon.v1.Attempt.handler_duration How long the handler ran by its worker's clock, without the ways to and from the cluster.
    carillon.v1.Attempt.log_bytes The log's size and what it lacks, as the worker counted them.
    carillon.v1.Attempt.host The label `host` of its worker. For a library worker it is set only if the execution has a placement.
    carillon.v1.DueTime The due time of a schedule that an execution stands for.
    carillon.v1.DueTime.schedule_version Earlier versions of a schedule are not kept. The event `schedule.fired` has the number.
    carillon.v1.DueTime.stands_for How many missed due times it stands for, and which.
    carillon.v1.DueTime.range ListSkips has the range, with this execution in `made_up_by`.
    carillon.v1.DueTime.previous_success_time It would cost a write at the end of every run. List the COMPLETED executions of the schedule.
    carillon.v1.DueTime.late Every run is a little late. Compare `fire_time` with `due_time`.
    carillon.v1.ExecutionProgress.percent 0 to 100.
    carillon.v1.ExecutionProgress.time Use `Timeouts.progress` to end an attempt that shows none.
    carillon.v1.ApprovalState.role As the job had them when the execution was created.
    carillon.v1.ApprovalState.requesters Who asked for the execution, and who last replaced its payload.
    carillon.v1.ApprovalState.revision How often deduplication has replaced the payload.
    carillon.v1.EnqueueRequest.job Name or id.
    carillon.v1.EnqueueRequest.content_type Empty is `application/json`.
    carillon.v1.EnqueueRequest.queue Empty is the job's.
    carillon.v1.EnqueueRequest.priority 1 to 9; 0 is the job's.
    carillon.v1.EnqueueRequest.not_before_time Not before; at most one of this and `delay`.
    carillon.v1.EnqueueRequest.finish_by_time Instead of `timeouts.finish_within`.
    carillon.v1.EnqueueRequest.deduplication What it leaves out is the job's.
    carillon.v1.EnqueueRequest.retry What it leaves out is the job's.
    carillon.v1.EnqueueRequest.timeouts What it leaves out is the job's.
    carillon.v1.EnqueueRequest.placement `required` applies beside the job's, `preferred` instead of the job's.
    carillon.v1.EnqueueRequest.parent A live execution that gets this one as a child. If it runs, it runs again after its children.
    carillon.v1.EnqueueRequest.children They run first. All of them are accepted, or none; at most 1,000 with their own children.
    carillon.v1.EnqueueResponse.children Of the flow's children, in the order given.
    carillon.v1.EnqueueBatchResponse.responses One for each request, in order.
    carillon.v1.GetExecutionRequest.include_logs Fills `logs`.
    carillon.v1.CancelExecutionRequest.grace Between SIGTERM and SIGKILL, up to an hour, instead of the job's. A later request can only shorten it.
    carillon.v1.CancelExecutionRequest.expected_version Executions have no versions, and their ids are never used again: leave it out.
    carillon.v1.AbandonExecutionRequest.reason It is stored with the attempt and in the audit log.
    carillon.v1.AbandonExecutionRequest.attempt The number of the attempt to end. The request is refused if another one is running. 0 is any attempt.
    carillon.v1.AbandonExecutionRequest.cancel Also cancels the execution, so that it does not run again.
    carillon.v1.AbandonExecutionRequest.force Ends the attempt even if its worker is in contact with the cluster.
    carillon.v1.DeleteExecutionRequest.expected_version Executions have no versions, and their ids are never used again: leave it out.
    carillon.v1.RequeueExecutionsRequest.keep_definition Keeps the definition and bundle that it was created with, instead of the newest.
    carillon.v1.RequeueExecutionsRequest.failed_only Only what ended FAILED, TIMEOUT or EXPIRED.
    carillon.v1.RequeueExecutionsResponse.items Where ids were given.
    carillon.v1.RequeueExecutionsResponse.operation Where a filter was given.
    carillon.v1.RequeueExecutionsResponse.would_touch With `validate_only`.
    carillon.v1.RequeueExecutionsResponse.Item.error Why it was left out, with `failed_only`.
    carillon.v1.RequeueExecutionsResponse.Item.requeued_before As what it had been requeued before, where it had.
    carillon.v1.CancelExecutionsRequest.grace Between SIGTERM and SIGKILL, up to an hour, instead of the job's. A later request can only shorten it.
    carillon.v1.LogLine.offset Of its first byte, within the attempt.
    carillon.v1.LogLine.dropped_bytes Bytes left out right before this line.
    carillon.v1.ListLogsRequest.attempt 0 is the newest.
    carillon.v1.ListLogsRequest.tail From the end backwards.
    carillon.v1.ListLogsResponse.previous_page_token With `tail`, `next_page_token` leads backwards.
    carillon.v1.ListLogsResponse.open More may come: the attempt is open.
    carillon.v1.ListLogsResponse.follow_position With `tail`, on the first page: the `position` at which FollowExecution goes on after the last line.
    carillon.v1.FollowExecutionRequest.position Of the last item seen; empty is from the beginning.
    carillon.v1.FollowExecutionRequest.children Also sends the states of the executions below it. After a `position`, each is sent once more.
    carillon.v1.FollowExecutionResponse.position Give it back as `position` to go on right after this one.
    carillon.v1.FollowExecutionResponse.warnings About the request; only in the first message.
    carillon.v1.ListOutcomesRequest.job Name or id; empty is the whole cluster.
    carillon.v1.ListOutcomesRequest.start_time Minutes before this one are left out. They are kept for 24 hours.
    carillon.v1.ListOutcomesResponse.minutes Oldest first, without those in which nothing ended.
    carillon.v1.GetFlowRequest.depth Levels below the execution; 0 is all.
    carillon.v1.FlowNode.execution Without payload, result and attempts. A step or host that has not begun has no id, and is BLOCKED.
    carillon.v1.FlowNode.wave From 1; 0 for a host that is kept.
    carillon.v1.FlowNode.away The host has no worker that could run it.
    carillon.v1.FlowNode.kept It completed before the flow was requeued.
    carillon.v1.FlowNode.skipped It was not reached: it has no id, and is CANCELLED.
    carillon.v1.GetFlowResponse.nodes Parents before children.
    carillon.v1.ApproveExecutionRequest.revision `approval.revision` as the approver saw it. Another one is refused.
    carillon.v1.ScheduleService.Forecast What will run when, with usual durations.
    carillon.v1.ScheduleService.ListSkips What was skipped or missed, as ranges, newest first.
    carillon.v1.Schedule.at_time Once.
    carillon.v1.Schedule.zone IANA name; empty is UTC.
    carillon.v1.Schedule.enabled Absent is true.
    carillon.v1.Schedule.max_runs The most runs; 0 means no limit.
    carillon.v1.Schedule.exclusions Due times inside these windows are left out. At most 16.
    carillon.v1.Schedule.calendars Due times on the days and in the windows of these are left out. At most 8 names.
    carillon.v1.Schedule.jitter Drawn anew for each firing.
    carillon.v1.Schedule.spread Each due time is later by less than this. The id decides by how much, so it never changes.
    carillon.v1.Schedule.buffer_limit Of BUFFER_ALL; 0 is 1,000.
    carillon.v1.Schedule.catch_up_window Due times older than this are never made up; 24 h where it is absent.
    carillon.v1.Schedule.catch_up_limit Of EACH; 0 is 100.
    carillon.v1.Schedule.lateness A due time decided within this is late, not missed; 60 s where it is absent.
    carillon.v1.Schedule.pause_on_failure Pauses it when a run ends FAILED, TIMEOUT or EXPIRED.
    carillon.v1.Schedule.queue Empty is the job's.
    carillon.v1.Schedule.priority 1 to 9; 0 is the job's.
    carillon.v1.Schedule.pause Output only.
    carillon.v1.Schedule.last_state It would cost a write at the end of every run. Get `last_execution`.
    carillon.v1.Schedule.skipped_times Due times that will be left out.
    carillon.v1.Schedule.words PreviewSchedule has the expression in plain words.
    carillon.v1.Schedule.to_be_computed Without a next due time until the leader has computed it.
    carillon.v1.Schedule.last_success_time It would cost a write at the end of every run. List the COMPLETED executions of the schedule.
    carillon.v1.Schedule.next_run_skipped The due time in `next_run_time` will be left out: SkipDueTimes.
    carillon.v1.Interval.anchor_time Where it is anchored; the schedule's start or creation where it is absent.
    carillon.v1.Pause Why something stands still, who said so and until when.
    carillon.v1.Pause.until_time Only a freeze and a consumer's pause have an end.
    carillon.v1.GetScheduleRequest.schedule Id, or `name` where it is unique, or `job/name`.
    carillon.v1.PauseScheduleRequest.until_time It resumes by itself then, at most 366 days from now.
    carillon.v1.TriggerScheduleRequest.overlap Instead of the schedule's own.
    carillon.v1.TriggerScheduleResponse.execution Empty where the overlap policy left it out.
    carillon.v1.SkipDueTimesRequest.count The next so many.
    carillon.v1.SkipDueTimesRequest.due_times Or these.
    carillon.v1.SkipDueTimesRequest.undo Takes back these times, or so many of the count; with neither, all.
    carillon.v1.ForecastRequest.range From now, and for 24 hours, where absent.
    carillon.v1.ForecastRequest.filter As for ListSchedules.
    carillon.v1.ForecastResponse.items Soonest first.
    carillon.v1.ForecastResponse.Item.note Why it will not run, or may not, and what a transition of the zone did to it.
    carillon.v1.ForecastResponse.Item.skipped It is left out on request: SkipDueTimes.
    carillon.v1.ForecastResponse.Item.zone The schedule's zone.
    carillon.v1.BackfillScheduleRequest.overlap BUFFER_ALL, the default, runs one after the other; ALLOW does not wait; SKIP leaves out what is due while an execution of the schedule is live.
    carillon.v1.BackfillScheduleRequest.rate At most `permits` due times in each `period`.
    carillon.v1.BackfillScheduleRequest.skip The id of a recorded skip to make up, instead of a range.
    carillon.v1.PreviewScheduleRequest.schedule A stored schedule, or `definition`.
    carillon.v1.PreviewScheduleRequest.count 0 is 10; at most 1,000.
    carillon.v1.PreviewScheduleResponse.words In plain words.
    carillon.v1.PreviewScheduleResponse.ends It never fires again after the last item.
    carillon.v1.PreviewScheduleResponse.warnings What may be meant otherwise than it is read.
    carillon.v1.PreviewScheduleResponse.Item.local Local time with the zone's abbreviation, for people: `Sun 2027-03-28 03:00 CEST`.
    carillon.v1.PreviewScheduleResponse.Item.note What a transition of the zone did to it.
    carillon.v1.Skip.on What stood in the way.
    carillon.v1.Skip.made_up_by The execution that stands for it, or the backfill that made it up.
    carillon.v1.Calendar Days on which schedules that name it do not fire.
    carillon.v1.Calendar.zone IANA name; empty is the zone of each schedule.
    carillon.v1.Calendar.days `2027-12-24`, `12-24` for every year, or a range of either: `12-24..01-02`. A space and a name may follow. At most 2,000.
    carillon.v1.Calendar.schedules The first 100 that name it, as `job/name`. Only in GetCalendar.
    carillon.v1.WorkerService.LeaseExecutions Long poll: answers when there is a lease, or at the deadline without one.
    carillon.v1.WorkerService.ListChildResults The results that a lease had no room for. Only its holder gets them.
    carillon.v1.HeldLease A lease by its execution and fencing token.
    carillon.v1.HeldLease.ended The attempt has ended; its `Complete` or `Fail` is not answered yet.
    carillon.v1.HandlerName.bundle Of its bundle.
    carillon.v1.Hello What a worker is and can.
    carillon.v1.Hello.capacity Attempts at once.
    carillon.v1.Hello.session The session to go on with, empty for a new one.
    carillon.v1.Hello.last_grant Number of the last grant received, 0 for none.
    carillon.v1.Hello.unanswered Sequence numbers of changes that are not answered yet.
    carillon.v1.Hello.isolation What this host enforces: `namespaces`, `cgroups`, `network` …
    carillon.v1.Hello.any_handler Any handler of the modules that it can fetch, not only those named.
    carillon.v1.Capabilities What a worker's host can run. It may change during a session.
    carillon.v1.Capabilities.runtimes As in `Job.runtime`. A job with another runtime goes only to a worker that names its handler.
    carillon.v1.Capabilities.features What else a job may need: `commands`, `launch` (it follows `Lease.launch`), `secrets`, `masking`, `sandbox`, `keep-background` and `success-exit-codes` (it follows those fields of `Launch`), and the limits that it enforces, for strict jobs: `memory`, `processes`, `cpu`, `scratch`.
    carillon.v1.Capabilities.users As whom it can run a handler, its default first; `*` is anybody.
    carillon.v1.Capabilities.boot_id Differs after each boot of its host.
    carillon.v1.Capabilities.boot_time When that was. Of a host that the cluster has not seen, it tells whether a job is older than the boot.
    carillon.v1.Launch How to start the process of an attempt. The fields are those of `Job`.
    carillon.v1.Welcome.still_held Of those that `Hello` named, the ones that are still its own.
    carillon.v1.Welcome.last_answered Send unanswered changes again: none is applied twice.
    carillon.v1.Welcome.log_budget_bytes Pace logs by the results of their chunks.
    carillon.v1.Welcome.capabilities What the cluster knows of the session; absent while it takes none, during an upgrade.
    carillon.v1.Welcome.warnings About the `Hello`.
    carillon.v1.Lease One grant.
    carillon.v1.Lease.grant Increases with each grant of the session, with gaps.
    carillon.v1.Lease.last_outcome Of the last attempt.
    carillon.v1.Lease.progress_timeout `Timeouts.progress`, which the worker enforces.
    carillon.v1.Lease.event The event that a listener answers.
    carillon.v1.Lease.event_name Use the member `event` of a listener's payload.
    carillon.v1.Lease.children Of the steps that it needs, and of its children: the first 100, or 256 KiB.
    carillon.v1.Lease.without_contact How much longer than the session's `ttl` the attempt may go on after the last confirmed renewal. The cluster keeps the session and this lease for as long.
    carillon.v1.Lease.masking The job's, with the cluster's rules.
    carillon.v1.Lease.children_page_token Set if `children` is not all: ListChildResults has the rest.
    carillon.v1.ChildResult How a child or a needed step ended. One with a target or steps is followed by its hosts or steps.
    carillon.v1.ChildResult.step Empty for a child; `outer/inner` for a step of a step.
    carillon.v1.Complete An attempt that ended well. Events and follow-ups are one entry with it.
    carillon.v1.Complete.exit_code The exit code of the process, if it is one of `Launch.success_exit_codes`.
    carillon.v1.Fail An attempt that did not.
    carillon.v1.Fail.retry_after Instead of the backoff.
    carillon.v1.Fail.final Do not retry.
    carillon.v1.Fail.snooze Later, uncounted.
    carillon.v1.Fail.hold Later, uncounted; and nothing else of its key, job, queue or pool starts meanwhile.
    carillon.v1.Fail.result Becomes the execution's result if this attempt is its last.
    carillon.v1.Fail.events Published with the end of the attempt, also if another follows.
    carillon.v1.Hold.name Empty is the execution's own; another's is refused.
    carillon.v1.Hold.span At most 24 hours.
    carillon.v1.AttemptReport What the supervisor saw.
    carillon.v1.AttemptReport.no_output The log has only the worker's own messages, which cause no OUTPUT notification.
    carillon.v1.LogChunk.offset Of the first byte, in uncompressed bytes of the attempt.
    carillon.v1.LogChunk.data Encoded `LogLines`.
    carillon.v1.LogLines What a chunk holds.
    carillon.v1.WorkRequest.sequence Of a message that changes state: names it in `WorkResponse.Result`; grows by one, from 1.
    carillon.v1.WorkRequest.last_grant The last grant received.
    carillon.v1.WorkRequest.capabilities Replaces those of the session. It has no result: the answers to later beats show it.
    carillon.v1.WorkRequest.Credit How many leases it takes beyond `last_grant`; replaces what it said before, so that it cannot drift.
    carillon.v1.WorkRequest.Goodbye.returned Handed back: returned to the queue, and counted as nothing.
    carillon.v1.WorkResponse.redirect Every node passes the stream on to the leader. After UNAVAILABLE, connect again.
    carillon.v1.WorkResponse.Cancel.void Not the worker's any more: kill it at once and report nothing.
    carillon.v1.WorkResponse.Result.error Absent is success.
    carillon.v1.WorkResponse.Result.created Events and executions that a `Complete` made.
    carillon.v1.WorkResponse.Result.index Of the log, where this was decided: the trailer `carillon-index` of other calls. Zero where it was refused before.
    carillon.v1.WorkResponse.Beat.confirmed_sequence The renewal that was sent last and is confirmed by a quorum.
    carillon.v1.WorkResponse.Beat.capabilities As in `Welcome`.
    carillon.v1.KeepAliveResponse.ttl From when this was sent.
    carillon.v1.LeaseExecutionsRequest.count At most; 0 is 1.
    carillon.v1.LeaseExecutionsRequest.held All leases that the worker has. One that is missing is taken back: the answer that brought it may have been lost.
    carillon.v1.LeaseExecutionsRequest.wait How long to wait for the first; the call's deadline where it is absent.
    carillon.v1.AppendLogsResponse.next_offset Where the next chunk begins.
    carillon.v1.CloseSessionRequest.crash Set by the successor of a worker that crashed. The session's attempts end as LOST, also those with `without_contact`.
    carillon.v1.CrashReport States that no process of a session's attempts can still run.
    carillon.v1.CrashReport.name As in the `Hello` that opened the session. If they differ, the call succeeds and changes nothing: the id belongs to another worker, as it may after a restore.
    carillon.v1.Worker.id The session's.
    carillon.v1.Worker.node A session belongs to no node.
    carillon.v1.Worker.seen_time Of one that has room and asks for no work: since when. Only in lists.
    carillon.v1.Worker.completed A session counts nothing: use `Execution.worker` in ListExecutions.
    carillon.v1.Worker.update_time Use `create_time` and the events `worker.*`.
    carillon.v1.Worker.failed A session counts nothing: use `Execution.worker` in ListExecutions.
    carillon.v1.GetWorkerRequest.worker A session id or a worker's name. If several sessions have the name, it means the only one that is connected.
    carillon.v1.QueueService.UpdateQueue Makes it where it is new.
    carillon.v1.QueueService.PurgeQueue Cancels the executions that wait in the queue.
    carillon.v1.QueueService.ListHolds What handlers hold back at present.
    carillon.v1.QueueService.ReleaseHold Ends a hold before its time.
    carillon.v1.QueueService.Freeze Nothing of its scope starts until it ends; what runs goes on.
    carillon.v1.Queue.id A queue is known by its `name`.
    carillon.v1.Queue.concurrency Running at once; 0 is without limit.
    carillon.v1.Queue.depth_limit In all; 0 is 10,000,000.
    carillon.v1.Queue.depth_limit_per_key Waiting of one fairness key; 0 is without limit.
    carillon.v1.Queue.aging Fair shares keep work from starving, and ReprioritizeQueue raises what has waited long.
    carillon.v1.Queue.concurrency_per_key Running at once of one fairness key; 0 is without limit.
    carillon.v1.Queue.creator A queue begins with its first use. ListAudit says who changed it.
    carillon.v1.Queue.pending Output only.
    carillon.v1.Queue.next_window Of its `windows`, the present one or else the next.
    carillon.v1.Queue.Depth What waits, by reason. Only in reads.
    carillon.v1.PauseQueueRequest.until_time Absent: until ResumeQueue.
    carillon.v1.Pool Named units that executions share, whatever their job.
    carillon.v1.Pool.units_in_use Only in reads.
    carillon.v1.Pool.units_reserved Free, but kept for the claim whose turn it is.
    carillon.v1.Pool.holders The first 100 executions that have units.
    carillon.v1.Pool.waiting Executions that wait for its units.
    carillon.v1.HoldRecord A hold in force.
    carillon.v1.HoldRecord.name Of the key, job, queue or pool.
    carillon.v1.HoldRecord.execution The execution whose handler asked for it, with its job and queue.
    carillon.v1.ListHoldsRequest.filter Over scope, name, job and queue.
    carillon.v1.FreezeRequest.filter Which schedules, queues or modules; with EVERYTHING, which jobs. Empty is all.
    carillon.v1.FreezeRequest.until_time Absent: until Unfreeze.
    carillon.v1.FreezeRecord A freeze in force or gone; what it left out is a range with its id.
    carillon.v1.FreezeRecord.end_time Absent while it is in force.
    carillon.v1.FreezeRecord.ended_by Empty if it ended by itself.
    carillon.v1.FreezeRecord.left_out Due times.
    carillon.v1.FreezeRecord.touches How many schedules, and queues or jobs, it stopped when it began.
    carillon.v1.FreezeRecord.made_up Runs that `make_up` has started or buffered so far.
    carillon.v1.UnfreezeRequest.make_up Each schedule makes up what the freeze left out, as its `catch_up` says. Also after its end.
    carillon.v1.ClusterService.AddMember Announces a node: its name and its address are kept for it, and it is let in when it asks.
    carillon.v1.ClusterService.ReplaceMember Another node for one of the voters: a learner first, then in its place by one joint change. The answer comes when this is under way, and goes on by itself; asked again it tells how far it is.
    carillon.v1.ClusterService.Release After a restore.
    carillon.v1.ClusterMember.name `n1`.
    carillon.v1.ClusterMember.client_address Clients use `address` too.
    carillon.v1.ClusterMember.lag Entries behind the leader's last.
    carillon.v1.ClusterMember.snapshot_percent Under way: a snapshot to it, by percent.
    carillon.v1.ClusterMember.replaces The voter that it shall replace.
    carillon.v1.ClusterMember.snapshot_index Use `log_bytes` for the length of the log.
    carillon.v1.ClusterMember.clock_offset Diagnose compares the clocks.
    carillon.v1.ClusterMember.sync_p99 Use the node's metrics.
    carillon.v1.ClusterMember.memory_bytes Use the node's metrics.
    carillon.v1.ClusterMember.connections Use the node's metrics.
    carillon.v1.ClusterMember.first_index Use `log_bytes` for the length of the log.
    carillon.v1.ClusterMember.match As the leader knows it: every entry up to here is on its disk.
    carillon.v1.ClusterMember.agreed_index The newest index at which its state was compared and found to equal a majority's.
    carillon.v1.ClusterMember.since_time Since when it is known to the cluster.
    carillon.v1.ClusterMember.free_bytes On the file system of its data directory.
    carillon.v1.ClusterMember.slow_turns Turns of its event loop that took over 10 ms, since its start, by the method or command that took most of each.
    carillon.v1.ClusterMember.certificate_end_time When the node's certificate ends.
    carillon.v1.ClusterMember.console_url Where a browser finds its console, as `https://HOST:PORT`; empty if it serves none, or does not answer.
    carillon.v1.ClusterMember.certificates The certificates that it serves or trusts, the one that ends first at the front.
    carillon.v1.CertificateTerm When a certificate is valid.
    carillon.v1.GetStatusRequest.local Only what this node knows, without asking the others.
    carillon.v1.GetStatusRequest.alerts Also fill `alerts` and `alert_counts`, from the state of the node that answers.
    carillon.v1.GetStatusRequest.omit_jobs With `alerts`: leave out jobs, which saves a pass over all of them.
    carillon.v1.Alert Something that needs a person. A caller gets only the alerts about records that it may see.
    carillon.v1.Alert.message What is wrong, as a sentence.
    carillon.v1.Alert.next_step What an operator can do about it, as a sentence.
    carillon.v1.Alert.time When the problem began, or when the token expires.
    carillon.v1.ClusterStatus.cluster_name A cluster is known by its id in `cluster`.
    carillon.v1.ClusterStatus.leader Empty where none is known.
    carillon.v1.ClusterStatus.tolerates Voters that may still be lost.
    carillon.v1.ClusterStatus.late_p99 Due to granted.
    carillon.v1.ClusterStatus.held After a restore, until released.
    carillon.v1.ClusterStatus.node The node that answered.
    carillon.v1.ClusterStatus.idempotency_keys How many idempotency keys are remembered, and how many may be.
    carillon.v1.ClusterStatus.alerts At most ten of each kind, if the request asks for them.
    carillon.v1.ClusterStatus.alert_counts The number of alerts of each kind, and of jobs that are FAILING, OVERDUE, STUCK and STALE. It is empty if the request does not ask for alerts, or if the node's release is older than 0.4.0.
    carillon.v1.ClusterStatus.warning_details The entries of `warnings` with their codes, in the same order. Releases before 0.4.0 omit this field.
    carillon.v1.AddMemberRequest.learner It stays without a vote until it is promoted by hand.
    carillon.v1.AddMemberRequest.expected_configuration_index Refused where another configuration is in force; zero asks for none.
    carillon.v1.PromoteMemberRequest.member By name, or `#4`.
    carillon.v1.ReplaceMemberRequest.member Who leaves.
    carillon.v1.ReplaceMemberRequest.address Of the newcomer, where it has not joined yet.
    carillon.v1.ReplaceMemberRequest.name The newcomer's; a wiped node may come back under the name of the one that it replaces.
    carillon.v1.ReplaceMemberResponse.member The newcomer.
    carillon.v1.TransferLeadershipRequest.member Empty is the voter that is furthest.
    carillon.v1.CheckConsistencyRequest.full Compare what the stores hold too, not only the running digests.
    carillon.v1.CheckConsistencyResponse.NodeDigest.equal To a majority of the voters'.
    carillon.v1.CheckConsistencyResponse.NodeDigest.note Why there is no digest.
    carillon.v1.CheckConsistencyResponse.NodeDigest.contents Of everything that the store holds, where `full` was asked.
    carillon.v1.ReleaseRequest.validate_only Only list what would happen.
    carillon.v1.ReleaseRequest.make_up For the due times since the backup, instead of each schedule's `catch_up`.
    carillon.v1.ReleaseRequest.rerun_running Must be true: what ran at the time of the backup becomes LOST and is retried by the rules of its job.
    carillon.v1.ReleaseResponse.running The first 1,000 executions that ran at the time of the backup.
    carillon.v1.ReleaseResponse.due_times How many due times wait for a decision, without those that are excluded.
    carillon.v1.ReleaseResponse.range From the backup until this call.
    carillon.v1.UpdateZonesRequest.bundle A bundle; empty is the leader's system's.
    carillon.v1.ZoneData.release `2026a`.
    carillon.v1.ZoneData.apply_time The event `zones.updated` has the time.
    carillon.v1.EventService.PublishEvents 1 to 1,000, all or nothing.
    carillon.v1.EventService.CancelEvent Removes a delayed event that still waits for its time.
    carillon.v1.EventService.Subscribe From now, an offset or a time, then the live tail, without a gap between.
    carillon.v1.EventService.TraceEvent The chain up and down from an event or an execution.
    carillon.v1.EventService.ReplayEvents Gives stored events to a consumer or a job again. Nobody else sees them a second time.
    carillon.v1.Event.offset Consecutive over all events of the cluster, from 1. A restore leaves one gap.
    carillon.v1.Event.system The runtime's own.
    carillon.v1.Event.replayed In a delivery that a replay has asked for.
    carillon.v1.Event.executions Executions that listeners made of it.
    carillon.v1.Event.stopped_listeners Each stop is an event `listener.stopped`.
    carillon.v1.Event.not_before_time Of a delayed event. While it waits, `offset` is 0 and `time` is when it was accepted.
    carillon.v1.PublishEventsResponse.Item.offset 0 where it is not visible yet.
    carillon.v1.PublishEventsResponse.Item.duplicate The route took the call for a repeat, and this is the event of the first.
    carillon.v1.GetEventRequest.event Id, or `#` and the offset.
    carillon.v1.CancelEventRequest.event Id.
    carillon.v1.EventFilter.names `vm.*`, `vm.**`; empty is all. Any of them.
    carillon.v1.EventFilter.predicate Over the payload: `payload.size > 10`.
    carillon.v1.EventFilter.include_system The runtime's own too.
    carillon.v1.ListEventsRequest.name An event's name, or a pattern.
    carillon.v1.ListEventsRequest.source Only the events of this source.
    carillon.v1.ListEventsRequest.delayed The delayed events that still wait, instead of the published ones.
    carillon.v1.ListEventsResponse.delayed_count How many delayed events wait in the cluster.
    carillon.v1.SubscribeRequest.offset The first to be sent; 0 is the first that is stored. Without a start, only new events are sent.
    carillon.v1.SubscribeRequest.history_only Ends at the newest event that was there when the call came.
    carillon.v1.SubscribeRequest.progress_marks Sends a mark for about every thousand offsets without a match, from which a client can resume.
    carillon.v1.SubscribeResponse.Gap Offsets that are gone: trimmed, or cut by a restore.
    carillon.v1.SubscribeResponse.Gap.count Of a consumer: how many of its events were among them. Of a subscription: how many of them are gone, if not all are.
    carillon.v1.SubscribeResponse.Mark Everything up to here was looked at.
    carillon.v1.SubscribeResponse.Mark.live From here on it is live.
    carillon.v1.TraceEventRequest.id An event's or an execution's id.
    carillon.v1.TraceEventResponse.nodes Parents before children, the root first.
    carillon.v1.TraceEventResponse.more Left out beyond `limit`.
    carillon.v1.TraceEventResponse.Node.stopped A listener that was stopped, and why.
    carillon.v1.ReplayEventsRequest.first_offset Offsets or `range`, not both. A start is required; without an end, up to the newest event.
    carillon.v1.ReplayEventsRequest.filter Narrows what the consumer or the listener selects. A job that is no listener needs `names`.
    carillon.v1.EventType.name A name or a pattern.
    carillon.v1.EventType.hard_cap_bytes Consumers win over retention, up to this cap; then publishing is refused.
    carillon.v1.EventType.module The module whose manifest declares it.
    carillon.v1.EventType.owner Whom to ask about it; by default its module or its creator.
    carillon.v1.EventType.first_offset Output only.
    carillon.v1.EventType.system One of the runtime's own; its schema describes the payload.
    carillon.v1.EventType.emitters Modules that declare it, and routes as `module/route`.
    carillon.v1.EventType.listeners The jobs of listeners.
    carillon.v1.EventType.warnings About the request that this answers.
    carillon.v1.ConsumerService.SeekConsumer Forgets what is pending, and continues at an offset or a time. Dead letters stay.
    carillon.v1.ConsumerService.Fetch Answers as soon as there is something to deliver, or empty after `wait`.
    carillon.v1.ConsumerService.Consume The first message is `open`. Each delivery uses up one credit.
    carillon.v1.Consumer.max_in_flight In flight at once; 0 is 1,000.
    carillon.v1.Consumer.max_deliveries Deliveries before the dead letters; 0 is 10, or 1 with a job, which has retries of its own.
    carillon.v1.Consumer.acknowledge_timeout To acknowledge in; 30 s where it is absent, and at least 100 ms.
    carillon.v1.Consumer.backoff After a rejection: from 1 s, doubled each time, up to 5 min, where it is absent.
    carillon.v1.Consumer.job Enqueue this job for each event, instead of waiting for `Fetch`. A completed execution acknowledges its event.
    carillon.v1.Consumer.coalesce Of the events of a key that wait for their first delivery, only the newest is delivered. KEYED only.
    carillon.v1.Consumer.reenter With a job: how often the same chain may come by here again.
    carillon.v1.Consumer.lagging_after The consumer is lagging when its oldest pending event is older than this. The default is 10 minutes.
    carillon.v1.Consumer.start_offset 0 is from now, 1 from the oldest event that is stored.
    carillon.v1.Consumer.start_time Where a new one begins.
    carillon.v1.Consumer.acknowledged_offset Output only. Nothing up to this offset is pending, apart from what was replayed or requeued.
    carillon.v1.Consumer.lag Its events that are neither acknowledged nor dead letters.
    carillon.v1.Consumer.cut_time When retention will cut what it has not seen.
    carillon.v1.Consumer.lost Its events that retention removed before they were acknowledged.
    carillon.v1.Consumer.counting `lag` is not counted up to the newest event yet, and may be higher.
    carillon.v1.Consumer.coalesced Events that a newer one of their key has replaced.
    carillon.v1.Consumer.waiting Why it does not advance: PAUSED, HELD, JOB_MISSING, QUEUE_FULL, DEAD_LETTERS_FULL, IN_FLIGHT_LIMIT or WINDOW_FULL.
    carillon.v1.Consumer.last_delivery_time When a client last fetched an event, or its job was last enqueued. A fetch that finds nothing does not count.
    carillon.v1.Consumer.lagging It is not paused, and its oldest pending event is older than `lagging_after`. Set by GetConsumer and ListConsumers.
    carillon.v1.SeekConsumerRequest.offset The next to be delivered; 0 and 1 are the oldest that is stored.
    carillon.v1.Delivery An event on its way to a consumer.
    carillon.v1.Delivery.token Names this delivery; grows.
    carillon.v1.Delivery.count 1 for the first.
    carillon.v1.FetchRequest.count At most 1,000; 0 is 100.
    carillon.v1.FetchRequest.wait At most 5 min. Without it the call answers with what there is.
    carillon.v1.FetchResponse.gap Offsets that the consumer lost to retention.
    carillon.v1.ConsumeRequest.sequence Comes back in a result. A message without it gets a result only if something is wrong.
    carillon.v1.ConsumeRequest.Rejection.final To the dead letters at once.
    carillon.v1.ConsumeResponse.Result.error Absent is success.
    carillon.v1.ConsumeResponse.Result.unknown Marks that are not outstanding any more. The others have counted.
    carillon.v1.AcknowledgeRequest.up_to_offset All up to and including this offset; STRICT only.
    carillon.v1.AcknowledgeResponse.unknown Marks that are not outstanding any more.
    carillon.v1.RequeueDeadLettersRequest.selection Its ids are those of events, or their offsets.
    carillon.v1.DiscardDeadLettersRequest.selection Its ids are those of events, or their offsets.
    carillon.v1.HostService.ListHosts Lists the hosts that have a worker, and those that are away, in the order of their names.
    carillon.v1.HostService.ForgetHost Removes a host that has no worker from the list, and from later fleet runs. It is listed again if it returns.
    carillon.v1.Host All workers with the same label `host`.
    carillon.v1.Host.away_time When the host went away. It is absent while the host is online.
    carillon.v1.Host.workers The names of its workers, at most 100. For a host that is away, these are its last workers.
    carillon.v1.Host.capacity How many attempts its workers can run at once.
    carillon.v1.Host.running How many attempts the cluster counts as running there.
    carillon.v1.Host.software_version The version of its newest worker.
    carillon.v1.Host.expire_time When a host that is away leaves the list by itself. It is absent if the host stays until it is forgotten.
    carillon.v1.Host.jobs The jobs whose placement names this host, at most 100. Only GetHost sets it.
    carillon.v1.Host.create_time When the host joined the list.
    carillon.v1.Host.labels The labels of its newest worker.
    carillon.v1.ListHostsRequest.filter Its fields are `name`, `state`, `away_time` and `labels.KEY`, as in `state = AWAY`.
    carillon.v1.ListHostsResponse.counts All hosts are counted as ONLINE or AWAY, whatever the filter selects.
    carillon.v1.ForgetHostResponse.warnings For example, the jobs that still name the host.
    carillon.v1.JobService.SummarizeJobs How jobs are doing, sorted and counted: for overviews.
    carillon.v1.JobService.ListJobDays Outcomes and durations by day. They outlast the retention of executions.
    carillon.v1.JobService.ExecuteJob The manual trigger.
    carillon.v1.JobService.ApplyJobs Many definitions in one entry; `validate_only` makes it a diff.
    carillon.v1.Job A definition. An execution keeps the version that it was created with, except that a waiting one follows a change of the placement. Waiting executions of a module's job follow the newest version.
    carillon.v1.Job.name The job's name: lower-case letters, digits, dots, dashes and underscores. Required.
    carillon.v1.Job.module The module whose files the job runs, by name or ID.	The job follows its module: it runs each new version, stops while the module is disabled, and is deleted with it.
    carillon.v1.Job.handler A file in the module, a function in a file (`jobs/sync.py#run`), or a handler name that workers offer.	A job needs a handler, a command or steps.
    carillon.v1.Job.enabled Allow the job's executions to start. Default: true.	A job that an operator has disabled stays disabled through later deploys of its module.
    carillon.v1.Job.description A description of what the job does.
    carillon.v1.Job.queue The queue in which the job's executions wait. Default: the queue named `default`.
    carillon.v1.Job.priority The priority, from 1 (highest) to 9 (lowest). Default: 5.
    carillon.v1.Job.config JSON that is passed to every execution.	A handler reads it from the file `$CARILLON_CONFIG`.
    carillon.v1.Job.retry When a failed attempt is retried.
    carillon.v1.Job.timeouts Time limits for attempts and executions.
    carillon.v1.Job.concurrency Limits on the number of executions that run at the same time.
    carillon.v1.Job.schedule When the job runs: a cron expression (minute, hour, day, month and weekday), `@every 10m`, `@daily` or `@reboot`.	This field is the job's schedule named `default`. Clearing it deletes that schedule.
    carillon.v1.Job.zone The IANA time zone of the schedule, such as Europe/Berlin. Default: UTC.
    carillon.v1.Job.labels Labels for finding the job in lists.
    carillon.v1.Job.rate The maximum rate at which attempts start, such as 10/s or 100/5m. Starts are evenly spaced.
    carillon.v1.Job.deduplication What happens to a new execution when another one already holds its deduplication key.	Without `key_pointer`, all executions that have no `dedup_key` share one key.
    carillon.v1.Job.placement The workers that may run the job.
    carillon.v1.Job.target On how many of the matching hosts the job runs: all, a number, or one for an ordinary run. Default: one.
    carillon.v1.Job.resources Resource limits for each attempt.
    carillon.v1.Job.payload_schema A JSON Schema (2020-12) that every payload must satisfy.
    carillon.v1.Job.approval Hold each execution until somebody with this role approves it.
    carillon.v1.Job.retention How long the job's finished executions are kept. The cluster's settings apply to whatever is not set here.
    carillon.v1.Job.secrets The secrets that the job receives.
    carillon.v1.Job.pools The pools from which each attempt takes units, at most 8. An attempt takes all of its units or none.
    carillon.v1.Job.fairness_pointer A JSON pointer to a key in the payload, such as /tenant. Executions with different keys take turns to start.
    carillon.v1.Job.fairness_weight The share of starts for a fairness key that has no weight of its own, from 1 to 1000. Default: 1.
    carillon.v1.Job.logs How much log output each attempt keeps.
    carillon.v1.Job.child_policy What happens when a step, a child or the run on one host does not complete. Default: `continue` for a job that runs on multiple hosts, otherwise `fail-parent`.
    carillon.v1.Job.indexed_labels Up to four execution labels to index for fast searches. A JSON pointer takes a label's value from the payload.
    carillon.v1.Job.command A shell command line or a script, to run instead of a handler.	It is run by `shell`, unless it begins with `#!`. By default, a command has no timeout, no retries and no limit on the size of files.
    carillon.v1.Job.shell The absolute path of the shell that runs the command. Default: /bin/sh.
    carillon.v1.Job.input The standard input of the command. Default: the payload.
    carillon.v1.Job.environment Environment variables for the command or handler. Their values are not expanded.
    carillon.v1.Job.directory The absolute path of the working directory. Default: the user's home for a command, and a new directory for a handler.
    carillon.v1.Job.user The user that the job runs as. Default: the worker's user.	Executions wait for a worker that is allowed to switch to this user.
    carillon.v1.Job.wait_for_background Wait for background processes to exit instead of killing them.
    carillon.v1.Job.at_boot Run once on each eligible host after the host has booted, like `@reboot` in cron.
    carillon.v1.Job.isolation The isolation mode, which decides whether the job runs in a sandbox. Default: `host`.
    carillon.v1.Job.writable_paths Absolute paths that a sandboxed job may write to, in addition to its own directory.
    carillon.v1.Job.masking What is masked in the job's logs, in addition to its secrets.
    carillon.v1.Job.notify Who is notified when the job is unhealthy, and about what.
    carillon.v1.Job.steps Other jobs to run instead of a command or handler, at most 100. Each step starts after the steps that it needs.
    carillon.v1.Job.keep_background Leave background processes running after the command has exited, as cron does.	The attempt ends when its command exits. This field cannot be combined with `wait_for_background` or a sandbox.
    carillon.v1.Job.success_exit_codes Exit codes from 1 to 255 that count as success, in addition to 0.
    carillon.v1.Job.import_record Hashes of what `clusterctl import` last imported, which let the next import tell a change in the file from an operator's edit. Other clients pass this field on unchanged.	A job that has this field and was created disabled can be tried out: its scheduled runs are skipped, but a run that somebody requests starts.
    carillon.v1.Job.next_run_time Output only.
    carillon.v1.Job.bundle Of the bundle that the newest executions use.
    carillon.v1.Job.usual_duration The median of the last five attempts that completed.
    carillon.v1.Job.warnings What keeps it from running, such as a disabled module.
    carillon.v1.Job.disabled Who disabled it, and why: absent where its definition says so.
    carillon.v1.Job.last_success The execution that last ended COMPLETED, and the one that last ended FAILED, TIMEOUT or EXPIRED.
    carillon.v1.Job.runtime What a worker needs to call the handler, if that is a function: `typescript`, `javascript` or `python`.
    carillon.v1.Job.next_run_skipped The due time in `next_run_time` will be left out: SkipDueTimes.
    carillon.v1.Job.owner The `owner` of the ApplyJobs that made it.
    carillon.v1.Job.health Set by GetJob and ListJobs.
    carillon.v1.Job.warning_details The entries of `warnings` with their codes, in the same order. Releases before 0.4.0 omit this field.
    carillon.v1.FlowStep.job A job's name; empty is `name`.
    carillon.v1.FlowStep.needs Names of steps. Their results are in its lease.
    carillon.v1.FlowStep.payload JSON; empty is the payload of the flow.
    carillon.v1.IndexedLabel.pointer A JSON pointer (RFC 6901). A string, number or boolean at that place of the payload becomes the label's value, unless the request has the label itself.
    carillon.v1.GetJobRequest.job Name or id.
    carillon.v1.ListJobsRequest.module Only the jobs of this module, by name or id.
    carillon.v1.SummarizeJobsRequest.skip So many jobs are left out before the page.
    carillon.v1.SummarizeJobsRequest.filter As for ListJobs.
    carillon.v1.SummarizeJobsRequest.order_by `name` (the default), `module`, `last_run_time`, `next_run_time`, `usual_duration`, `failing_since` or `urgency`, each also with ` desc`. Jobs without the value come last.
    carillon.v1.SummarizeJobsRequest.module By name.
    carillon.v1.SummarizeJobsRequest.words Each word is in the name, module, description, handler or command, in any case of ASCII letters.
    carillon.v1.SummarizeJobsRequest.only Only the jobs of this count: FAILING, OVERDUE, STUCK, STALE, UNHEALTHY, NEEDS_ATTENTION or DISABLED.
    carillon.v1.SummarizeJobsResponse.total Of all pages.
    carillon.v1.SummarizeJobsResponse.counts These counts ignore `only`. Jobs are counted as JOBS, FAILING, OVERDUE, STUCK, STALE, UNHEALTHY (in any of those four), NEEDS_ATTENTION (unhealthy, or with dead letters) and DISABLED. A job with several problems is counted for each. Executions are counted as RUNNING, WAITING and DEAD_LETTERS.
    carillon.v1.SummarizeJobsResponse.note Set if there were too many jobs to examine. The counts are lower bounds then.
    carillon.v1.JobSummary.runs The last twelve that ended, oldest first. Retention may have removed their executions.
    carillon.v1.JobSummary.failing_since The first failure after the last success; absent unless it is failing.
    carillon.v1.JobSummary.stuck Its next execution, if that has no worker, is paused or disabled, or has waited for five minutes.
    carillon.v1.JobSummary.schedules The first three, with name, timing, zone, `enabled` and pause.
    carillon.v1.JobSummary.events The patterns of the events for which it is a listener.
    carillon.v1.JobSummary.Run.duration Of its last attempt; absent if it never started.
    carillon.v1.ListJobDaysRequest.job Name or id; empty is all jobs that the caller sees.
    carillon.v1.ListJobDaysRequest.module Only the jobs of this module, by name.
    carillon.v1.ListJobDaysResponse.days Of the last 64, oldest first, without those on which nothing ended.
    carillon.v1.ListJobDaysResponse.note Set if only the first 2,000 jobs are in the sums.
    carillon.v1.ListJobDaysResponse.Day.start_time Midnight in UTC.
    carillon.v1.ListJobDaysResponse.Day.failed With those that timed out or expired.
    carillon.v1.ListJobDaysResponse.Day.min_duration Of the attempts that completed.
    carillon.v1.UpdateJobRequest.expected_version ABORTED `VERSION_MISMATCH` where it is set and differs.
    carillon.v1.ExecuteJobRequest.wait Answer when the execution is terminal, or at the deadline with what it is then.
    carillon.v1.ExecuteJobRequest.placement `required` applies beside the job's, `preferred` instead of the job's.
    carillon.v1.ExecuteJobRequest.force The job's deduplication does not apply. Its limits and its approval do.
    carillon.v1.ApplyJobsRequest.prune Jobs of `owner` that are not named are deleted.
    carillon.v1.ApplyJobsRequest.owner Marks what this set owns: a module, or a name of one's own.
    carillon.v1.MaintenanceService.SaveSnapshot A backup of the node's state, with all that was acknowledged before the call: the header's `archive`, the chunks' data in order, and a trailer (docs/operate/backup-and-recovery.md) make the file.
    carillon.v1.MaintenanceService.Compact Rewrites a node's state, which frees the space of deleted records. It goes on if the call ends first.
    carillon.v1.SaveSnapshotRequest.rate Bytes a second at most; 0 is no bound.
    carillon.v1.SaveSnapshotRequest.token Of an earlier call's header, at the same node: goes on with that backup from `offset` on. Where the node has it no more a new one begins, with a header.
    carillon.v1.SaveSnapshotResponse.Header.configuration `Configuration.encoded()`.
    carillon.v1.SaveSnapshotResponse.Header.archive What the file begins with, as it is.
    carillon.v1.SaveSnapshotResponse.Header.size Of the whole file.
    carillon.v1.SaveSnapshotResponse.Header.token To go on after this call broke.
    carillon.v1.SaveSnapshotResponse.Header.node The node that has it.
    carillon.v1.SaveSnapshotResponse.Chunk.offset In the file, from its beginning.
    carillon.v1.SaveSnapshotResponse.Chunk.crc32c Of `data`.
    carillon.v1.DiagnoseRequest.node Empty is the node that answers.
    carillon.v1.DiagnoseResponse.check `clock`, `disk`, `files`, `version`, `certificate`, `lag` …
    carillon.v1.DiagnoseResponse.remedy What to do.
    carillon.v1.SetLogLevelRequest.label A part of the daemon; empty is all.
    carillon.v1.CompactRequest.node Empty is the node that answers.
    carillon.v1.CompactResponse.bytes_before Of the state's files. Changes that were only in memory and in the log count only afterwards.
    carillon.v1.ModuleService.GetBundle How much of an upload is here, to go on after.
    carillon.v1.ModuleService.RollbackModule Applies the manifest and the bundle of an earlier version again.
    carillon.v1.ModuleService.CallHook Publishes the event of a module's route, with the body as its payload.
    carillon.v1.Bundle The files of a module, as a tar or zip archive that is named by its hash.
    carillon.v1.Bundle.hash SHA-256, lower-case hex.
    carillon.v1.UploadBundleRequest.hash In the first message.
    carillon.v1.UploadBundleRequest.offset Of `data`; equals what is here already.
    carillon.v1.Module.module_version As the manifest says: `1.0.0`.
    carillon.v1.Module.manifest JSON, as it was applied.
    carillon.v1.Module.isolation Use `Job.isolation`.
    carillon.v1.Module.labels Use `Job.labels`.
    carillon.v1.Module.history What RollbackModule can go back to, newest first.
    carillon.v1.Module.disabled Who disabled it, and why.
    carillon.v1.Module.changes In the answer to a call that changes it: what became of its jobs, schedules and listeners.
    carillon.v1.Module.Handler.description Use `Job.description`.
    carillon.v1.Module.Listener.predicate The manifest's `filter`.
    carillon.v1.Module.Listener.coalesce At most one live execution for each key of the events.
    carillon.v1.Module.Listener.reenter How often the same chain may come by here again.
    carillon.v1.Module.Route.role What a caller needs.
    carillon.v1.Module.Route.key_pointer Where the payload has the event's key, as a JSON pointer.
    carillon.v1.Module.Route.dedup_pointers Calls with equal values here publish one event in `dedup_window`. Empty is the whole payload.
    carillon.v1.Module.Route.secret The name of the secret with which each call is signed. The signature then stands for `role`.
    carillon.v1.ApplyModuleRequest.manifest JSON; comments and last commas are allowed.
    carillon.v1.ApplyModuleRequest.validate_only The answer says what would change; the bundle need not be there yet.
    carillon.v1.ApplyModuleRequest.enable Enable it in the same entry.
    carillon.v1.ApplyModuleRequest.name The module's name, if the manifest has none.
    carillon.v1.ApplyModuleRequest.functions The leader reads this from the bundle. What a client says counts only in a dry run before the upload.
    carillon.v1.BundleFunctions Present if the bundle has `.ts`, `.mts` or `.mjs` files whose default export is called.
    carillon.v1.BundleFunctions.scripts The files with these endings that run as scripts instead: they are executable and begin with `#!`.
    carillon.v1.ApplyModuleResponse.warning_details The entries of `warnings` with their codes, in the same order. Releases before 0.4.0 omit this field.
    carillon.v1.ApplyModuleResponse.Change.kind `job`, `schedule`, `listener`, `route`, `event_type`.
    carillon.v1.ApplyModuleResponse.Change.change `created`, `updated`, `unchanged`, `deleted`; of a listener `registered`.
    carillon.v1.ApplyModuleResponse.Change.changed_fields Which differ from before.
    carillon.v1.ApplyModuleResponse.Change.kept_fields Which stay as somebody set them, although the manifest says otherwise.
    carillon.v1.ApplyModuleResponse.Change.disabled Who switched it off, where it stays off: a disabled job, a paused schedule.
    carillon.v1.ApplyModuleResponse.Change.waiting Of a job that is deleted: its executions that wait and run, and go on.
    carillon.v1.RollbackModuleRequest.module_version Empty is the one before.
    carillon.v1.ValidateManifestRequest.name The module's name, if the manifest has none.
    carillon.v1.ValidateManifestResponse.module What it would be.
    carillon.v1.ValidateManifestResponse.Problem.path JSON pointer.
    carillon.v1.CallHookRequest.key The event's key, instead of the one that the route takes from the payload.
    carillon.v1.NoticeService.UpdateNoticeSettings Undelivered notifications, including rejected ones, are tried again at once, even if nothing changes.
    carillon.v1.NoticeService.DeleteNoticeChannel Its undelivered notifications wait for a new channel of that name, or for DiscardNotices. If `NoticeSettings.mail_domain` is set, they are mailed to that name instead.
    carillon.v1.NoticeService.ListNotices The undelivered notifications and the last 2,000 others, newest first.
    carillon.v1.NoticeService.DiscardNotices Discards the undelivered notifications of a recipient, such as a mistyped address.
    carillon.v1.NoticeService.TestNotice The leader sends a sample, once, and answers when the receiver has taken it. If it has not, the call fails with FAILED_PRECONDITION and the reason. Nothing is stored.
    carillon.v1.NoticeSettings.smtp_url `smtp://host:port` or `smtps://host:port`. Without it, mail waits.
    carillon.v1.NoticeSettings.sender The address that mail comes from. Required with `smtp_url`.
    carillon.v1.NoticeSettings.smtp_password_secret The name of the secret that has the password.
    carillon.v1.NoticeSettings.allowed_hosts What webhooks may reach: `host`, `host:port`, `*.domain` or `*`. Empty is nothing. The mail server needs no entry.
    carillon.v1.NoticeSettings.console_url Where people reach the console, for links. Empty is the leader's own address.
    carillon.v1.NoticeSettings.digest_window A notice is sent once 3 s have passed without another for its recipient, or after this time. After three messages in a row, a recipient gets one in this time. 1 s to 1 day; absent is 1 minute.
    carillon.v1.NoticeSettings.allow_plaintext `smtp://` demands STARTTLS, except on loopback. This sends without TLS; not with `smtp_user`.
    carillon.v1.NoticeSettings.trusted_certificates PEM. They are trusted beside the system's.
    carillon.v1.NoticeSettings.proxy The URL of a proxy for webhooks.
    carillon.v1.NoticeSettings.timeout For one try. 1 s to 5 minutes; absent is 30 s.
    carillon.v1.NoticeSettings.mail_domain A recipient that has no `@` and is not a channel, such as `root`, is mailed at this domain. Without it, notifications to such a recipient wait.
    carillon.v1.NoticeSettings.heartbeat_url The leader sends a GET request to this URL at every interval in which it can commit, so that an outside monitor notices when the cluster stops. The host needs no entry in `allowed_hosts`.
    carillon.v1.NoticeSettings.heartbeat_url_secret The name of a secret that holds the heartbeat URL, instead of `heartbeat_url`.
    carillon.v1.NoticeSettings.heartbeat_interval From 1 second to 1 day. The default is 1 minute.
    carillon.v1.NoticeSettings.heartbeat_success_time When the heartbeat URL last accepted a request.
    carillon.v1.NoticeSettings.heartbeat_error Why the last heartbeat failed. It is empty if the last heartbeat succeeded.
    carillon.v1.NoticeChannel Recipients under a name. It has one of `addresses`, `url` and `url_secret`.
    carillon.v1.NoticeChannel.addresses At most 16. Each is a recipient of its own, so that one that is refused delays no other.
    carillon.v1.NoticeChannel.url Of a webhook. Only admins see what follows its host.
    carillon.v1.NoticeChannel.url_secret The name of a secret that has the URL.
    carillon.v1.NoticeChannel.signing_secret The name of the secret with which a webhook is signed.
    carillon.v1.NoticeChannel.all_jobs Beside the jobs that name it, it hears of all jobs, or of those of these modules.
    carillon.v1.NoticeChannel.on The kinds that it gets through `all_jobs` and `modules`. If it is empty, it gets all except OUTPUT.
    carillon.v1.NoticeChannel.headers HTTP headers for the webhook. With `header_secrets`, there are at most 16. Only admins see the values.
    carillon.v1.NoticeChannel.header_secrets HTTP headers whose values are secrets: the name of each header, and the name of its secret.
    carillon.v1.NoticeChannel.body_template The body of the webhook, instead of a `format`: JSON of at most 16 KiB, whose strings may contain placeholders such as `{{summary}}`, `{{log:900}}` and `{{secret:NAME}}`. Only admins see it.
    carillon.v1.NoticeChannel.separate The webhook gets one request for each notification, and no digests. A `body_template` that contains `{{action}}` implies this.
    carillon.v1.NoticeChannel.warnings About the request that this answers.
    carillon.v1.JobNotice A change in how a job fares, for one recipient.
    carillon.v1.JobNotice.job Empty if the backlog was full: it then stands for `count` notices of various jobs.
    carillon.v1.JobNotice.count How many changes it stands for. A waiting notice is folded into the next of its job and kind.
    carillon.v1.JobNotice.first_time Of the first of them.
    carillon.v1.JobNotice.reason For FAILED: FAILED, TIMEOUT, ATTEMPT_LOST or POISONED. For DID_NOT_START: WAITING, EXPIRED, MISSED, QUEUE_FULL, OVERLAP or REPLACED. For OUTPUT: as for FAILED if the run failed, and otherwise empty.
    carillon.v1.JobNotice.error What the attempt reported, or why the execution waits.
    carillon.v1.JobNotice.limit The `longer_than`, `start_within` or `success_within` that has passed.
    carillon.v1.JobNotice.health The problem that the notification is about. Absent for RECOVERED, APPROVAL_WANTED and OUTPUT.
    carillon.v1.JobNotice.reminder Whether the recipient has been notified of this problem before: see `NotifyPolicy.remind_every`.
    carillon.v1.JobNotice.recipient A mail address, or the name of a channel.
    carillon.v1.JobNotice.last_error Why its recipient's last message was not delivered, or what is missing to send one.
    carillon.v1.JobNotice.end_time When it was delivered, discarded or superseded.
    carillon.v1.JobNotice.shortened The receiver rejected the full message, so the log, the error and the command were left out.
    carillon.v1.UpdateNoticeSettingsRequest.update_mask Without it, all settings are replaced.
    carillon.v1.ListNoticesRequest.job The name of a job.
    carillon.v1.ListNoticesRequest.undelivered Only WAITING, SENDING and REJECTED.
    carillon.v1.DiscardNoticesRequest.rejected_only Discards only the REJECTED notifications, and keeps those that are still being tried.
    carillon.v1.TestNoticeRequest.recipient A mail address, or the name of a channel.
    carillon.v1.SecretService.GetSecretKeys Which keys the secrets need, and which each node finds in its key file.
    carillon.v1.SecretService.RotateSecretKey Seals all values with another key of the key file. After an interruption, call it again.
    carillon.v1.SecretService.ResolveSecrets The values for a lease that the caller holds. Each call is audited, so it ignores idempotency keys.
    carillon.v1.Secret Never answers its value.
    carillon.v1.Secret.value Input only; 1 byte to 64 KiB.
    carillon.v1.Secret.modules The modules whose jobs and hooks may use it. Empty is all, and also jobs without a module.
    carillon.v1.Secret.no_jobs No job gets it: it is for hooks or notices.
    carillon.v1.Secret.key The id of the key that seals it.
    carillon.v1.Secret.users What names it, such as `job backup`: the first 100. Only `GetSecret` has them.
    carillon.v1.Secret.resolve_time When a worker last got it, to a minute.
    carillon.v1.UpdateSecretRequest.update_mask Empty changes the fields that are set, so that a new value never opens a secret to more jobs.
    carillon.v1.GetSecretKeysRequest.local Only the node that answers, which then needs no leader.
    carillon.v1.SecretKeys.keys Those that every node needs.
    carillon.v1.SecretKeys.Key.secrets How many values it seals.
    carillon.v1.SecretKeys.Key.active Whether it seals new values.
    carillon.v1.SecretKeys.Holder.keys The ids of the keys in its file, in their order.
    carillon.v1.SecretKeys.Holder.problem Why it has none.
    carillon.v1.RotateSecretKeyRequest.key A key's id. Empty is the last one in the leader's file.
    carillon.v1.RotateSecretKeyRequest.force Goes on although a member lacks the key or does not answer, or a value cannot be opened.
    carillon.v1.RotateSecretKeyResponse.resealed How many values this call has sealed again.
    carillon.v1.ResolveSecretsRequest.names Some of `Lease.secrets`; empty is all of them.
    carillon.v1.SettingsService.ListSettingsHistory The settings in force, and up to 100 versions before them.
    carillon.v1.Settings 0 or absent is the default, which `GetSettings` names.
    carillon.v1.Settings.batch_items The size of a batch is fixed, so that clients can rely on it: send several batches.
    carillon.v1.Settings.batch_bytes The size of a batch is fixed, so that clients can rely on it: send several batches.
    carillon.v1.Settings.labels A record has up to 64 labels of 256 bytes: put larger data into the payload.
    carillon.v1.Settings.label_value_bytes A record has up to 64 labels of 256 bytes: put larger data into the payload.
    carillon.v1.Settings.attempt_timeout It would change all jobs at once: use `timeouts.attempt` of a job.
    carillon.v1.Settings.log_budget_bytes_per_second Workers pace their logs by the cluster's answers: use `log_bytes_per_attempt`, or `logs` of a job.
    carillon.v1.Settings.log_budget_percent Workers pace their logs by the cluster's answers: use `log_bytes_per_attempt`, or `logs` of a job.
    carillon.v1.Settings.bundle_bytes The size of a bundle is fixed, since every node and worker stores it: put large files on the hosts.
    carillon.v1.Settings.live_executions Use `queue_depth`, or `depth_limit` of a queue.
    carillon.v1.Settings.listeners_per_event An event starts up to 16 listeners in its own log entry: use consumers for more.
    carillon.v1.Settings.lost_limit It would change all jobs at once: use `retry.lost_limit` of a job.
    carillon.v1.Settings.history_age Use `retention`.
    carillon.v1.Settings.history_count Use `retention`.
    carillon.v1.Settings.redaction_rules Regular expressions for what workers mask in the logs of all jobs.
    carillon.v1.Settings.follow_system_zones Due times would depend on which node leads. Call UpdateZones.
    carillon.v1.Settings.warnings About the request that this answers.
    carillon.v1.Settings.no_default_masking Workers mask the default patterns only for jobs that set `masking.defaults`.
    carillon.v1.Settings.confine_roles Keeps narrowed roles from the events and queues of others.
    carillon.v1.ListSettingsHistoryResponse.settings Newest first.
    """##
}

// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

extension Comments {
  /// Sorted lines, each with a full name, a space and the comment. Tabs separate paragraphs.
  static let text = ##"""
    carillon.v1.AbandonExecutionRequest.attempt The number of the attempt to end. The request is rejected if a different attempt is running. 0 means any attempt.
    carillon.v1.AbandonExecutionRequest.cancel If true, the execution is also cancelled, so that it does not run again.
    carillon.v1.AbandonExecutionRequest.execution The ID of the execution.
    carillon.v1.AbandonExecutionRequest.force If true, the attempt is ended even if its worker is in contact with the cluster.
    carillon.v1.AbandonExecutionRequest.reason The reason for abandoning the attempt, which is stored with the attempt and in the audit log.
    carillon.v1.Access A namespace for the roles of access control.
    carillon.v1.AccessReport The callers and workers that access control would reject.
    carillon.v1.AccessReport.Caller A summary of one caller's calls in the last hour.
    carillon.v1.AccessReport.Caller.calls The number of calls.
    carillon.v1.AccessReport.Caller.methods The methods that were called.
    carillon.v1.AccessReport.Caller.open_streams The number of streams that are still open.
    carillon.v1.AccessReport.Caller.peer The caller's network address.
    carillon.v1.AccessReport.Caller.principal The caller's principal, or `anonymous` if it had no valid credential.
    carillon.v1.AccessReport.Session A worker's session.
    carillon.v1.AccessReport.Session.host The worker's host.
    carillon.v1.AccessReport.Session.principal The principal that opened the session.
    carillon.v1.AccessReport.Session.worker The name of the worker.
    carillon.v1.AccessReport.callers The callers of the last hour that had no valid credential or lacked a role.
    carillon.v1.AccessReport.enabled Whether access control is on.
    carillon.v1.AccessReport.obstacles The reasons why access control cannot be turned on.
    carillon.v1.AccessReport.silent_nodes The nodes that did not respond, and whose callers are therefore missing from the report.
    carillon.v1.AccessReport.workers The workers that lack the worker role.
    carillon.v1.AccessService Manages tokens, role bindings and issuers, turns access control on or off, and reads the audit log.
    carillon.v1.AccessService.CheckAccess Checks whether access control permits a call. It also works while access control is off.
    carillon.v1.AccessService.CreateBinding Grants a role to a principal.
    carillon.v1.AccessService.CreateIssuer Registers an OpenID Connect provider whose tokens the cluster trusts.
    carillon.v1.AccessService.CreateTeam Creates a team with its module, its queue and its members' roles. If the module exists, the team is given the queues, pools, events, secrets and jobs that the module's jobs already use.
    carillon.v1.AccessService.CreateToken Creates a token for a principal, or registers the subject of a client certificate.
    carillon.v1.AccessService.DeleteBinding Deletes a role binding.
    carillon.v1.AccessService.DeleteIssuer Deletes an issuer, together with its sign-ins and the bindings of its users and groups.
    carillon.v1.AccessService.DeleteTeam Deletes a team that has no jobs, together with its bindings. Its hosts no longer belong to it.
    carillon.v1.AccessService.DisableAccess Turns access control off. Tokens, bindings and audit events are kept.
    carillon.v1.AccessService.EnableAccess Turns access control on, and creates an admin with a token in the same atomic change.
    carillon.v1.AccessService.Enrol Redeems a machine's ticket for a certificate, or renews the certificate of an enrolled worker. The call needs no other credentials, because a certificate is useless without its private key.
    carillon.v1.AccessService.ExchangeToken Creates a short-lived token for the user that an issuer's signed token or authorization code identifies. The call needs no other credentials. It fails with PERMISSION_DENIED if no binding names the user or one of the user's groups.
    carillon.v1.AccessService.GetAccessReport Lists the callers and workers that would be rejected if access control were turned on.
    carillon.v1.AccessService.GetDisplayNames Returns the names to show for principals, such as the creators of executions.
    carillon.v1.AccessService.GetIssuer Returns an issuer.
    carillon.v1.AccessService.GetSignInOptions Returns the issuers through which a browser can sign in. The call needs no credentials.
    carillon.v1.AccessService.GetTeam Returns a team, with everything that its jobs can use.
    carillon.v1.AccessService.ListAuditEvents Lists audit events.
    carillon.v1.AccessService.ListBindings Lists role bindings.
    carillon.v1.AccessService.ListIssuers Lists issuers.
    carillon.v1.AccessService.ListPeople Lists the users who have signed in through an issuer, and the principals that are locked out.
    carillon.v1.AccessService.ListTeams Lists the teams that the caller may see.
    carillon.v1.AccessService.ListTokens Lists tokens. Their secrets are never returned.
    carillon.v1.AccessService.RecordSync Records how the sync of a team's job files ended, so that the team can read its errors. The team's syncers may call it too.
    carillon.v1.AccessService.ReplaceAuthority Replaces the cluster's own certificate authority (CA) with a new one, or imports the key of the outside CA that it uses. The nodes then sign all certificates themselves.
    carillon.v1.AccessService.RevokeToken Revokes one token, or all credentials and bindings of a principal.
    carillon.v1.AccessService.RotateToken Replaces a token's secret. The old secret remains valid during an overlap.
    carillon.v1.AccessService.SetLockOut Locks a principal out, or lets it in again. A lock-out revokes the principal's tokens and sign-ins, and suspends its roles.
    carillon.v1.AccessService.SignIn Creates a short-lived token for the caller's own principal, so that a browser does not have to store the caller's token. The new token expires after twelve hours, and no later than the token that created it.
    carillon.v1.AccessService.SignOut Revokes the caller's token, which must have been created by SignIn or ExchangeToken.
    carillon.v1.AccessService.UpdateIssuer Changes an issuer. A change of `url`, `client_id`, `audience`, `bound_claims` or `groups_claim` ends the issuer's sign-ins.
    carillon.v1.AccessService.UpdateTeam Changes a team's members, or what it has been given.
    carillon.v1.AccessService.WhoAmI Returns the caller's principal and roles.
    carillon.v1.AccessStatus Whether access control is on.
    carillon.v1.AccessStatus.enabled Whether access control is on.
    carillon.v1.AccessStatus.token The admin's token that EnableAccess created.
    carillon.v1.AcknowledgeIncidentRequest.incident The ID of the incident. Required.
    carillon.v1.AcknowledgeIncidentRequest.note A note for others who see the incident, at most 1,024 bytes.
    carillon.v1.AcknowledgeIncidentRequest.undo If true, the acknowledgement is withdrawn, so that the reminders resume.
    carillon.v1.AcknowledgeRequest.consumer The name of the consumer.
    carillon.v1.AcknowledgeRequest.marks The deliveries to acknowledge, at most 1,000.
    carillon.v1.AcknowledgeRequest.up_to_offset Acknowledges all events up to and including this offset. It requires the mode STRICT.
    carillon.v1.AcknowledgeResponse.acknowledged_offset The consumer's `acknowledged_offset` after the call.
    carillon.v1.AcknowledgeResponse.unknown The deliveries that were no longer outstanding, and were ignored.
    carillon.v1.AddHostRequest.connection How workers reach the host. Required.
    carillon.v1.AddHostRequest.host The name of the host. Required.
    carillon.v1.AddHostRequest.labels The host's labels, which placements select by.
    carillon.v1.AddHostRequest.owners The teams that can use the host, as in AssignHost. If it is absent, they are unchanged.
    carillon.v1.AddHostRequest.replace If true, a host that has already been added is replaced. Otherwise the call fails with ALREADY_EXISTS, unless it would change nothing.
    carillon.v1.AddHostRequest.validate_only If true, the request is checked but nothing is changed or tested.
    carillon.v1.AddHostResponse.test_execution The ID of the execution that tests the connection.
    carillon.v1.AddHostResponse.warnings Human-readable warnings, such as that jobs can read the host's key.
    carillon.v1.AddMemberRequest.address The address of the new node, as `HOST:PORT`. Required.
    carillon.v1.AddMemberRequest.expected_configuration_index If set, the call fails unless the current membership configuration has this log index.
    carillon.v1.AddMemberRequest.learner If true, the node remains a learner until PromoteMember is called.
    carillon.v1.AddMemberRequest.name The name of the new node.
    carillon.v1.AddMemberRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.Alert A problem that needs an operator's attention. A caller receives only the alerts about records that it may see.
    carillon.v1.Alert.health The job's health, if the kind is UNHEALTHY_JOB.
    carillon.v1.Alert.kind The kind of problem.
    carillon.v1.Alert.message A human-readable description of the problem.
    carillon.v1.Alert.next_step A human-readable suggestion for fixing the problem.
    carillon.v1.Alert.subject The name of the job, node, host, recipient, consumer or principal that has the problem.
    carillon.v1.Alert.time When the problem began, or when the token expires.
    carillon.v1.AppendLogsRequest.chunk The lines to append.
    carillon.v1.AppendLogsRequest.last_grant The `grant` number of the last lease that the worker received. It has no effect in this request.
    carillon.v1.AppendLogsRequest.session The ID of the worker's session.
    carillon.v1.AppendLogsResponse.full Whether the log has reached its size limit, so that further chunks are dropped.
    carillon.v1.AppendLogsResponse.next_offset The offset at which the next chunk must begin.
    carillon.v1.ApplyJobsRequest.commit The commit that the jobs come from, which the new versions record. At most 128 letters, digits and punctuation marks of ASCII.
    carillon.v1.ApplyJobsRequest.compare_only If true, `validate_only` does not check whether the caller may make the changes. This is implied for a viewer of the whole cluster that may not apply any jobs.
    carillon.v1.ApplyJobsRequest.expected_versions If this is not empty, it has one version for each of `jobs`, and the call fails with ABORTED (`VERSION_MISMATCH`) unless each job has its version. 0 means that the job must not exist.
    carillon.v1.ApplyJobsRequest.jobs The jobs to create or update.
    carillon.v1.ApplyJobsRequest.orphan Lets `prune` delete a job whose waiting executions need an application's handler. Otherwise the call fails with FAILED_PRECONDITION (`JOB_HAS_LIVE_EXECUTIONS`). The deleted job has the warning WORK_ORPHANED.
    carillon.v1.ApplyJobsRequest.outdated_schedules The schedules, each as `job/name`, that the caller will delete or give a new payload right after this call. Their stored payloads do not have to match a new `payload_schema`. This call does not change them, so they fire with the stored payloads in the meantime. Unknown names are ignored.
    carillon.v1.ApplyJobsRequest.owner The owner of this set of jobs: the name of a module, or any name that you choose.
    carillon.v1.ApplyJobsRequest.prune If true, the jobs that belong to `owner` and are not in `jobs` are deleted. This requires `owner`.
    carillon.v1.ApplyJobsRequest.prune_only If this is not empty, `prune` deletes only jobs with these names, such as those that a dry run showed.
    carillon.v1.ApplyJobsRequest.schedules The schedules of `jobs`, at most 5,000. Each names its job. This requires `with_schedules`.
    carillon.v1.ApplyJobsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.ApplyJobsRequest.with_schedules If true, each job is applied together with all its schedules, as `clusterctl job apply` does. The job's schedules that are not in `schedules` are deleted, and `Job.schedule` must be empty. What such a request has disabled is enabled again if `enabled` is absent. A job that a manifest defines gets no owner, and live executions do not prevent pruning. Only deleted jobs have `before` in the response.
    carillon.v1.ApplyJobsResponse.Item The result for one job.
    carillon.v1.ApplyJobsResponse.Item.after The job after the change.
    carillon.v1.ApplyJobsResponse.Item.before The job before the change.
    carillon.v1.ApplyJobsResponse.Item.change What happened to the job.
    carillon.v1.ApplyJobsResponse.Item.changed_fields The paths of the fields that changed. With `with_schedules`, they include `schedules.NAME` for a schedule that was created or deleted, and `schedules.NAME.FIELD` for one that was updated.
    carillon.v1.ApplyJobsResponse.Item.job The name of the job.
    carillon.v1.ApplyJobsResponse.items The result for each job.
    carillon.v1.ApplyModuleRequest.bundle The hash of a bundle that has been uploaded.
    carillon.v1.ApplyModuleRequest.enable If true, the module is also enabled, in the same atomic change.
    carillon.v1.ApplyModuleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.ApplyModuleRequest.functions The bundle's function handlers. The leader reads them from the bundle, so a client's value is used only in a dry run before the upload.
    carillon.v1.ApplyModuleRequest.manifest The manifest, as JSON or YAML. JSON may have comments and trailing commas. Over REST, send YAML as a string.
    carillon.v1.ApplyModuleRequest.name The module's name, if the manifest has none.
    carillon.v1.ApplyModuleRequest.validate_only If true, the response lists what would change, but nothing is changed. The bundle does not have to be uploaded yet.
    carillon.v1.ApplyModuleResponse.Change What happened to one resource of the module.
    carillon.v1.ApplyModuleResponse.Change.change The change: `created`, `updated`, `unchanged` or `deleted`, or `registered` for a listener.
    carillon.v1.ApplyModuleResponse.Change.changed_fields The fields that changed.
    carillon.v1.ApplyModuleResponse.Change.disabled Who disabled the job or paused the schedule, if it stays disabled or paused.
    carillon.v1.ApplyModuleResponse.Change.kept_fields The fields that keep the value that an operator set, although the manifest has a different one.
    carillon.v1.ApplyModuleResponse.Change.kind The kind of resource: `job`, `schedule`, `listener`, `route` or `event_type`.
    carillon.v1.ApplyModuleResponse.Change.name The name of the resource.
    carillon.v1.ApplyModuleResponse.Change.running The number of running executions of a deleted job. They are not cancelled.
    carillon.v1.ApplyModuleResponse.Change.waiting The number of waiting executions of a deleted job. They are not cancelled.
    carillon.v1.ApplyModuleResponse.changes What happened to each of the module's resources.
    carillon.v1.ApplyModuleResponse.module The module after the change.
    carillon.v1.ApplyModuleResponse.warning_details The entries of `warnings` with their codes, in the same order.
    carillon.v1.ApplyModuleResponse.warnings Human-readable warnings about the module.
    carillon.v1.Approval An approval rule. Each execution stays BLOCKED until somebody approves it. An empty message means that no approval is required.
    carillon.v1.Approval.approvers Let only these groups and people approve, such as group:company/leads. They also need a role that may approve. Default: everybody with such a role.
    carillon.v1.Approval.by The role that may approve or reject an execution: `operator` or `admin`. Default: `operator`.
    carillon.v1.Approval.expires_after Expire an execution that is still waiting for approval this long after its scheduled time. Default: never.
    carillon.v1.Approval.not_editor Prevent the person who last changed what the job or one of its steps runs from approving it.
    carillon.v1.Approval.not_self Prevent the person who requested an execution from approving it. Without access control, all callers count as one person.
    carillon.v1.ApprovalState The state of an execution's approval.
    carillon.v1.ApprovalState.approvers The only groups and people who may approve, as the job specified them when the execution was created.
    carillon.v1.ApprovalState.by The principal that made the decision.
    carillon.v1.ApprovalState.decision The decision, or WAITING if there is none yet.
    carillon.v1.ApprovalState.editors With `not_editor`, the job's last editor when the execution was created.
    carillon.v1.ApprovalState.expire_time When the execution expires if no decision has been made.
    carillon.v1.ApprovalState.not_editor Whether the last editors of the job and its steps are barred from approving, as the job specified it when the execution was created.
    carillon.v1.ApprovalState.not_self Whether requesters are barred from approving, as the job specified it when the execution was created.
    carillon.v1.ApprovalState.note The note that was given with the decision.
    carillon.v1.ApprovalState.requesters The principals that chose the execution's time or values, directly or through a schedule, a consumer, an event or an earlier execution.
    carillon.v1.ApprovalState.revision The number of times that deduplication has replaced the payload.
    carillon.v1.ApprovalState.role The role that may decide, as the job specified it when the execution was created.
    carillon.v1.ApprovalState.time When the decision was made.
    carillon.v1.ApproveExecutionRequest.execution The ID of the execution.
    carillon.v1.ApproveExecutionRequest.fingerprint The `fingerprint` of the plan that the approver saw. If it is set, the call fails unless the execution still has that plan.
    carillon.v1.ApproveExecutionRequest.note A note that is stored with the decision.
    carillon.v1.ApproveExecutionRequest.revision The `approval.revision` that the approver saw. The call fails if the execution has a different revision.
    carillon.v1.AssignHostRequest.host The name of the host. Required.
    carillon.v1.AssignHostRequest.owners The new owners. If it is absent or empty, no team can use the host.
    carillon.v1.AssignHostRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.AssignHostResponse.warnings Human-readable warnings, such as the jobs that lose their last host.
    carillon.v1.Attempt One try of an execution on a worker.
    carillon.v1.Attempt.cpu_time The CPU time that the attempt used.
    carillon.v1.Attempt.duration The time from `start_time` to `end_time`.
    carillon.v1.Attempt.end_time When the attempt ended.
    carillon.v1.Attempt.error The error message, if the attempt did not complete.
    carillon.v1.Attempt.exit_code The exit code of the process, if one was reported.
    carillon.v1.Attempt.handler_duration How long the handler ran, measured by the worker. It excludes communication with the cluster.
    carillon.v1.Attempt.handler_version The version of the handler, as the worker reported it in `Hello`.
    carillon.v1.Attempt.host The `host` label of the worker. For a worker that uses a client library, it is set only if the execution has a placement.
    carillon.v1.Attempt.log_bytes The size of the log in bytes, as the worker counted it.
    carillon.v1.Attempt.log_dropped_bytes The number of bytes that were dropped from the log, as the worker counted them.
    carillon.v1.Attempt.log_end The offset at which the attempt's log ends, in bytes.
    carillon.v1.Attempt.number The number of the attempt, counting from 1.
    carillon.v1.Attempt.outcome How the attempt ended.
    carillon.v1.Attempt.peak_memory_bytes The peak memory use of the attempt, in bytes.
    carillon.v1.Attempt.reason The worker's reason for the end of the attempt: the `reason` in `Fail`, or the reason for closing the session.
    carillon.v1.Attempt.retry_delay The delay before the next attempt, if this attempt failed or timed out.
    carillon.v1.Attempt.session The ID of the worker's session.
    carillon.v1.Attempt.signal The number of the signal that ended the process, or 0.
    carillon.v1.Attempt.start_time When the attempt started.
    carillon.v1.Attempt.token The fencing token of the attempt's lease.
    carillon.v1.Attempt.unenforced The limits that the host could not enforce.
    carillon.v1.Attempt.worker The name of the worker.
    carillon.v1.AttemptReport The worker's measurements of an attempt.
    carillon.v1.AttemptReport.cpu_time The CPU time that the attempt used.
    carillon.v1.AttemptReport.duration How long the handler ran.
    carillon.v1.AttemptReport.log_bytes The size of the log, in bytes.
    carillon.v1.AttemptReport.log_dropped_bytes The number of bytes that were dropped from the log.
    carillon.v1.AttemptReport.no_output Whether the log contains only the worker's own messages, which do not cause an OUTPUT notification.
    carillon.v1.AttemptReport.outputs The values that a step passes to later steps: at most 64, with 4 KiB of names and values in all. They are ignored unless the lease has `Launch.collect_outputs`.
    carillon.v1.AttemptReport.peak_memory_bytes The peak memory use of the attempt, in bytes.
    carillon.v1.AttemptReport.unenforced The limits that the host could not enforce.
    carillon.v1.AuditEvent A record of a change, or of rejected calls.
    carillon.v1.AuditEvent.changes The settings that the call changed, or the values of the work that it started or approved. Passwords are masked.
    carillon.v1.AuditEvent.code The gRPC status code of the call.
    carillon.v1.AuditEvent.count The number of equal calls that this audit event covers.
    carillon.v1.AuditEvent.display_name For a user of an issuer, the email address or name that the user had at the time.
    carillon.v1.AuditEvent.execution The ID of the execution that the call started or acted on, if there is only one.
    carillon.v1.AuditEvent.id The unique ID of the audit event.
    carillon.v1.AuditEvent.method The method that was called.
    carillon.v1.AuditEvent.note The note or reason that the caller gave, or further details.
    carillon.v1.AuditEvent.peer The caller's network address.
    carillon.v1.AuditEvent.principal The principal that made the call.
    carillon.v1.AuditEvent.reason The machine-readable reason, if the call failed.
    carillon.v1.AuditEvent.subject The resource that the call was about.
    carillon.v1.AuditEvent.time When the audit event was recorded.
    carillon.v1.AuditEvent.truncated Whether some values were too large to record, and are shortened or missing in `changes`.
    carillon.v1.AwaitExecutionRequest.execution The ID of the execution.
    carillon.v1.BackfillScheduleRequest.again If true, every time in the range runs from the beginning, even if it is done, dismissed or skipped on request, or if its state is no longer known.
    carillon.v1.BackfillScheduleRequest.overlap What happens while an execution of the schedule is live. BUFFER_ALL, the default, starts the runs one after the other. ALLOW starts them without waiting, and SKIP skips them.
    carillon.v1.BackfillScheduleRequest.owed_only If true, only the times that the schedule owes are run, and `range` is optional.
    carillon.v1.BackfillScheduleRequest.range The past period whose scheduled times are run. Without an end, it lasts until now.
    carillon.v1.BackfillScheduleRequest.rate Limits the backfill to `permits` runs in each `period`.
    carillon.v1.BackfillScheduleRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.BackfillScheduleRequest.skip The ID of a `Skip` whose runs are started. Use this field instead of `range`.
    carillon.v1.BackfillScheduleRequest.stop_on_failure If true, the backfill starts no more runs after one has ended without completing. A schedule's `pause_on_failure` has the same effect.
    carillon.v1.BackfillScheduleRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.BackupSettings The settings of the cluster's backups. Each node also keeps daily backups on its own disk.
    carillon.v1.BackupSettings.destination A directory that every node has mounted, such as `/mnt/backups`, or the URL of an S3-compatible bucket, such as `https://HOST/BUCKET/PREFIX`. If it is empty, backups stay on the nodes.
    carillon.v1.BackupSettings.keep The number of backups to keep at the destination, at most 1,000. The default is 14.
    carillon.v1.BackupSettings.recovery_public_key The public half of the recovery key: an X25519 key as 64 hexadecimal digits. Backups contain the cluster's private keys, encrypted for this key. If it is empty, they contain none.
    carillon.v1.BackupSettings.region The bucket's region. The default is `us-east-1`.
    carillon.v1.BackupSettings.secret The name of the secret with the bucket's `ACCESS_KEY_ID:SECRET_ACCESS_KEY`.
    carillon.v1.Binding Grants a role to a principal. The role applies to a record only if the record matches each of `team`, `modules`, `names` and `queues` that is not empty.
    carillon.v1.Binding.Quota Limits that each node enforces separately. 0 means no limit. If a principal has several bindings, the lowest limit applies.
    carillon.v1.Binding.Quota.bytes_per_second The maximum number of bytes per second that the principal may send.
    carillon.v1.Binding.Quota.calls_per_second The maximum number of calls per second.
    carillon.v1.Binding.Quota.streams The maximum number of open streams and long polls.
    carillon.v1.Binding.create_time Output only. When the binding was created.
    carillon.v1.Binding.creator Output only. The principal that created the binding.
    carillon.v1.Binding.id Output only. The unique ID of the binding.
    carillon.v1.Binding.modules Limits the role to these modules.
    carillon.v1.Binding.name The name of the binding. The default is `PRINCIPAL-ROLE`.
    carillon.v1.Binding.names Limits the role to jobs and events whose names match one of these patterns, or to matching handlers for a worker. `*` matches any text.
    carillon.v1.Binding.owner The owner whose set of jobs a syncer may apply. The syncer role requires it, and no other role has it.
    carillon.v1.Binding.principal The principal that receives the role: a name, `group:ISSUER/GROUP` or `user:ISSUER/SUBJECT`. Required.
    carillon.v1.Binding.queues Limits the role to these queues.
    carillon.v1.Binding.quota Limits on the principal's use of the API.
    carillon.v1.Binding.role The role. Required.
    carillon.v1.Binding.team Limits the role to what this team owns. The roles admin and backup cannot be limited to a team.
    carillon.v1.Binding.update_time Output only. When the binding was last changed.
    carillon.v1.Binding.version Output only. The version of the binding, which increases with each change.
    carillon.v1.BrowserLogin A request to make a program's token valid, which a user confirms at `CONSOLE_URL/login/ID`. It can be confirmed once, within ten minutes.
    carillon.v1.BrowserLogin.code The code that the user must type.
    carillon.v1.BrowserLogin.confirmed Whether the token is now valid.
    carillon.v1.BrowserLogin.console_url The URL of the console. It is empty if the node knows of no console.
    carillon.v1.BrowserLogin.id The ID of the login.
    carillon.v1.Bundle The files of a module, as a tar or zip archive that is identified by its hash.
    carillon.v1.Bundle.complete Whether the upload is complete.
    carillon.v1.Bundle.create_time When the bundle was uploaded.
    carillon.v1.Bundle.hash The SHA-256 hash of the archive, in lower-case hexadecimal.
    carillon.v1.Bundle.received The number of bytes that the cluster has stored so far.
    carillon.v1.Bundle.size The size of the archive, in bytes.
    carillon.v1.BundleFunctions Describes a bundle that has `.ts`, `.mts` or `.mjs` files whose default export is called as a function.
    carillon.v1.BundleFunctions.scripts The files with those extensions that run as scripts instead, because they are executable and begin with `#!`.
    carillon.v1.Calendar A named set of days and windows, such as holidays, on which the schedules that use it do not run.
    carillon.v1.Calendar.create_time Output only. When the calendar was created.
    carillon.v1.Calendar.creator Output only. The principal that created the calendar.
    carillon.v1.Calendar.days The excluded days, at most 2,000. Each is a date (`2027-12-24`), a day of every year (`12-24`), or a range of either (`12-24..01-02`). A space and a name may follow.
    carillon.v1.Calendar.description A description of the calendar.
    carillon.v1.Calendar.id Output only. The unique ID of the calendar.
    carillon.v1.Calendar.labels Labels for finding the calendar in lists.
    carillon.v1.Calendar.name The name of the calendar. Required.
    carillon.v1.Calendar.schedules Output only. The first 100 schedules that use the calendar, as `job/name`. Only GetCalendar sets this field.
    carillon.v1.Calendar.update_time Output only. When the calendar was last changed.
    carillon.v1.Calendar.version Output only. The version of the calendar, which increases with each change.
    carillon.v1.Calendar.windows The excluded windows, at most 16.
    carillon.v1.Calendar.zone The IANA time zone of the days and windows. The default is the zone of each schedule.
    carillon.v1.CallHookRequest.headers The sender's headers. The event keeps those that the route selects. Over HTTP, the headers of the request are used.
    carillon.v1.CallHookRequest.key The event's key. It overrides the key that the route takes from the payload.
    carillon.v1.CallHookRequest.module The name of the module.
    carillon.v1.CallHookRequest.payload The payload of the event, as JSON.
    carillon.v1.CallHookRequest.route The name of the route.
    carillon.v1.CallHookRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CancelEventRequest.event The ID of the delayed event.
    carillon.v1.CancelExecutionRequest.execution The ID of the execution.
    carillon.v1.CancelExecutionRequest.grace The time between SIGTERM and SIGKILL, at most one hour. It overrides the job's grace period. A later request can only shorten it.
    carillon.v1.CancelExecutionRequest.reason The reason for cancelling, which is stored as `Execution.cancel_reason`.
    carillon.v1.CancelExecutionsRequest.grace The time between SIGTERM and SIGKILL, at most one hour. It overrides the job's grace period. A later request can only shorten it.
    carillon.v1.CancelExecutionsRequest.reason The reason for cancelling, which is stored as `Execution.cancel_reason`.
    carillon.v1.CancelExecutionsRequest.selection The executions to cancel.
    carillon.v1.CancelExecutionsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CancelOperationRequest.operation The ID of the operation.
    carillon.v1.Capabilities The runtimes, features and users that a worker's host supports. They may change during a session.
    carillon.v1.Capabilities.boot_id An identifier that changes each time the host boots.
    carillon.v1.Capabilities.boot_time When the host booted. For a host that is new to the cluster, this time shows whether a job already existed before the boot.
    carillon.v1.Capabilities.features The other features that a job may need: `commands`, `launch` (the worker honours `Lease.launch`), `secrets`, `masking`, `sandbox`, and `keep-background`, `success-exit-codes`, `reuse`, `workspace` and `parameters` (the worker honours those fields of `Launch`). A job that sets a resource limit needs `scratch`, which says that the worker enforces all of `Lease.resources`, at least by sampling. Strict limits also need `memory`, `processes` or `cpu`, which say that the kernel enforces that limit. Each of the worker's launchers is listed as `launcher:NAME`, and what it supports as `NAME/background`, `NAME/stop-anywhere`, `NAME/stop-on-host` and `NAME/ends-SECONDS`. A worker with `launchers-only` accepts only the commands that use one of its launchers. One with `leaving` gets only the remaining steps of its host's runs, and a `Drain` once there are none.
    carillon.v1.Capabilities.runtimes The available runtimes, named as in `Job.runtime`. A job that needs another runtime goes to this worker only if the worker names the job's handler.
    carillon.v1.Capabilities.users The users as which the worker can run a handler, with its default user first. `*` means any user.
    carillon.v1.CertificateTerm The validity period of a certificate.
    carillon.v1.CertificateTerm.end_time When the certificate expires.
    carillon.v1.CertificateTerm.start_time When the certificate becomes valid.
    carillon.v1.CertificateTerm.subject The certificate's subject.
    carillon.v1.CertificateTerm.use What the certificate is used for.
    carillon.v1.CheckAccessRequest.method The name of the method, such as `ExecuteJob` or `JobService.ExecuteJob`. Required.
    carillon.v1.CheckAccessRequest.principal The principal to check. The default is the caller, and only admins may check other principals.
    carillon.v1.CheckAccessRequest.resource The name of the resource. Depending on the method's service, it is a job (also for schedules and executions), a queue (also for workers), a module or an event. If it is empty, the call checks whether the method is permitted for any resource.
    carillon.v1.CheckAccessResponse.access_enabled Whether access control is on.
    carillon.v1.CheckAccessResponse.allowed Whether the call is permitted.
    carillon.v1.CheckAccessResponse.binding The binding that permits the call.
    carillon.v1.CheckAccessResponse.reason The reason why the call is not permitted.
    carillon.v1.CheckConsistencyRequest.full If true, the full contents of the stores are compared, in addition to the running digests.
    carillon.v1.CheckConsistencyResponse.NodeDigest The result for one node.
    carillon.v1.CheckConsistencyResponse.NodeDigest.contents The digest of the full contents of the node's store, if the request has `full`.
    carillon.v1.CheckConsistencyResponse.NodeDigest.digest The running digest of the node's state.
    carillon.v1.CheckConsistencyResponse.NodeDigest.equal Whether the digest equals that of a majority of the voters.
    carillon.v1.CheckConsistencyResponse.NodeDigest.node The name of the node.
    carillon.v1.CheckConsistencyResponse.NodeDigest.note The reason why there is no digest.
    carillon.v1.CheckConsistencyResponse.consistent Whether the states are equal.
    carillon.v1.CheckConsistencyResponse.digests The result for each node.
    carillon.v1.CheckConsistencyResponse.index The log index at which the states were compared.
    carillon.v1.CheckWorkspacesRequest.runs Up to 1,000 values of `SharedWorkspace.run`.
    carillon.v1.CheckWorkspacesRequest.session The ID of the worker's session.
    carillon.v1.CheckWorkspacesResponse.completed_runs The requested runs that have completed, whose workspaces can be removed at once.
    carillon.v1.CheckWorkspacesResponse.live_runs The requested runs that have not ended, or are still cleaning up.
    carillon.v1.ChildResult The outcome of a child or of a needed step. In a list, an entry that has a target or steps is followed by the entries of its hosts or steps.
    carillon.v1.ChildResult.content_type The media type of `result`. If it is empty, the result is JSON.
    carillon.v1.ChildResult.error The error, if the execution did not complete.
    carillon.v1.ChildResult.execution The ID of the execution.
    carillon.v1.ChildResult.exit_code The exit code of the last attempt of an execution that did not complete. It is 0 if there is none.
    carillon.v1.ChildResult.host The name of the host, if the entry is the run on one host.
    carillon.v1.ChildResult.item_number The position of the item in its list, counting from 1, if the entry belongs to a step with `for_each`.
    carillon.v1.ChildResult.job The name of the job.
    carillon.v1.ChildResult.result The output that the handler returned.
    carillon.v1.ChildResult.result_bytes The size of the result, in bytes.
    carillon.v1.ChildResult.state The state in which the execution ended.
    carillon.v1.ChildResult.step The name of the step, or `outer/inner` for a step inside a step. It is empty for a child.
    carillon.v1.CloseSessionRequest.crash Set by the successor of a worker that crashed. The session's attempts end as LOST, including those with `without_contact`.
    carillon.v1.CloseSessionRequest.last_grant The `grant` number of the last lease that the worker received, or 1 if there is none. Later leases count as not started. With 0, and before release 0.6.0, all leases count as started.
    carillon.v1.CloseSessionRequest.reason The reason for closing the session. Text beyond 256 bytes is truncated.
    carillon.v1.CloseSessionRequest.returned The leases that the worker returns. This field has no effect, because all of the session's leases are returned.
    carillon.v1.CloseSessionRequest.session The ID of the worker's session.
    carillon.v1.ClusterMember A node that belongs to the cluster.
    carillon.v1.ClusterMember.address The node's address, as `HOST:PORT`.
    carillon.v1.ClusterMember.agreed_index The newest log index at which the node's state was verified to equal that of a majority.
    carillon.v1.ClusterMember.applied The index of the last log entry that the node has applied.
    carillon.v1.ClusterMember.certificate_end_time When the node's certificate expires.
    carillon.v1.ClusterMember.certificates The certificates that the node presents or trusts, ordered by expiry.
    carillon.v1.ClusterMember.committed The index of the last log entry that the node knows to be committed.
    carillon.v1.ClusterMember.console_url The URL of the node's console, such as `https://HOST:PORT`. It is empty if the node serves no console or does not respond.
    carillon.v1.ClusterMember.disk How full the node's disk is.
    carillon.v1.ClusterMember.draining Whether the node is shutting down.
    carillon.v1.ClusterMember.free_bytes The free space on the file system of the node's data directory, in bytes.
    carillon.v1.ClusterMember.id The node's number within the cluster, which is never reused.
    carillon.v1.ClusterMember.impairment What prevents the node from making progress, according to the node itself or the leader.
    carillon.v1.ClusterMember.incarnation A random number that is chosen when the node's data directory is created.
    carillon.v1.ClusterMember.insecure Whether the node was started with `--insecure`, which allows the cluster to stay open.
    carillon.v1.ClusterMember.lag The number of entries by which the node is behind the leader's log.
    carillon.v1.ClusterMember.log_bytes The size of the node's log, in bytes.
    carillon.v1.ClusterMember.match The highest log index that the leader knows to be on the node's disk.
    carillon.v1.ClusterMember.name The name of the node, such as `n1`.
    carillon.v1.ClusterMember.persisted The index of the last log entry on the node's disk.
    carillon.v1.ClusterMember.promotes Whether the learner is promoted automatically when it has caught up.
    carillon.v1.ClusterMember.remaining The estimated time until the node has received its snapshot or, after that, until it has caught up with the log. It is absent if the node is not catching up, or if there is no estimate.
    carillon.v1.ClusterMember.replaces The ID of the voter that this node will replace.
    carillon.v1.ClusterMember.role The node's current role.
    carillon.v1.ClusterMember.round_trip The network round-trip time between the leader and the node.
    carillon.v1.ClusterMember.seen_time When the leader last heard from the node.
    carillon.v1.ClusterMember.since_time When the node was added to the cluster.
    carillon.v1.ClusterMember.slow_turns The number of event loop iterations since the node started that took more than 10 ms, grouped by the method or command that took the most time.
    carillon.v1.ClusterMember.snapshot_percent The progress of a snapshot that is being sent to the node, in percent.
    carillon.v1.ClusterMember.state_bytes The size of the node's stored state, in bytes.
    carillon.v1.ClusterMember.sync_duration How long the recent syncs of the node's log have taken, if that is more than 250 ms.
    carillon.v1.ClusterMember.term The node's current Raft term.
    carillon.v1.ClusterMember.transport The kinds of connection that the node accepts.
    carillon.v1.ClusterMember.up Whether the node is reachable.
    carillon.v1.ClusterMember.uptime The time since the node started.
    carillon.v1.ClusterMember.version The version of the node's software.
    carillon.v1.ClusterMember.voter Whether the node votes in elections and counts towards the quorum.
    carillon.v1.ClusterMember.workers The number of slots of the node's built-in worker.
    carillon.v1.ClusterMember.workers_busy The number of those slots that are in use.
    carillon.v1.ClusterService Reports the cluster's status, and manages its members and time zone data.
    carillon.v1.ClusterService.AddMember Announces a new node. Its name and address are reserved, and the node is admitted when it asks to join.
    carillon.v1.ClusterService.CheckConsistency Checks that all members have the same state at one log index.
    carillon.v1.ClusterService.ConfirmTime Confirms that the nodes' system clocks are correct, so that the cluster follows them at once. If the cluster's time is ahead of the clocks, it is set back, together with its timers. The call fails with FAILED_PRECONDITION if the leader's clock differs from the median of the voters' clocks.
    carillon.v1.ClusterService.GetEndpoints Returns the addresses at which clients can reach the cluster, and can wait until they change. The receiving node responds from its own knowledge, even without a leader. Quotas do not apply.
    carillon.v1.ClusterService.GetStatus Returns the status of the cluster and its members.
    carillon.v1.ClusterService.GetZones Returns information about the cluster's time zone data.
    carillon.v1.ClusterService.ListMembers Lists the cluster's members.
    carillon.v1.ClusterService.MoveMember Records a member's new address. The member must already be running there: the leader connects to the address, and fails with FAILED_PRECONDITION unless that member responds and advertises it.
    carillon.v1.ClusterService.PromoteMember Promotes a learner to a voter.
    carillon.v1.ClusterService.Release Releases a cluster that is held after a restore, so that work starts again.
    carillon.v1.ClusterService.RemoveMember Removes a member from the cluster.
    carillon.v1.ClusterService.ReplaceMember Replaces a voter with a new node. The new node joins as a learner, and then takes the voter's place in one joint configuration change. The call returns as soon as the replacement has started. Repeat the call to see its progress.
    carillon.v1.ClusterService.TransferLeadership Makes another voter the leader.
    carillon.v1.ClusterService.UpdateZones Replaces the time zone data that the cluster uses to compute scheduled times.
    carillon.v1.ClusterStatus The status of the cluster.
    carillon.v1.ClusterStatus.alert_counts The number of alerts of each kind, and of jobs that are FAILING, OVERDUE, STUCK and STALE. It is empty if the request does not ask for alerts.
    carillon.v1.ClusterStatus.alerts At most ten alerts of each kind, if the request asks for alerts.
    carillon.v1.ClusterStatus.change_in_progress Whether a membership change is in progress.
    carillon.v1.ClusterStatus.cluster The unique ID of the cluster.
    carillon.v1.ClusterStatus.committed The index of the last committed log entry.
    carillon.v1.ClusterStatus.dead_letters The number of executions that are dead letters.
    carillon.v1.ClusterStatus.events The number of events that have been published.
    carillon.v1.ClusterStatus.executions The number of executions in each state.
    carillon.v1.ClusterStatus.freezes The freezes that are in effect.
    carillon.v1.ClusterStatus.held Whether the cluster is held after a restore. No work starts until Release is called.
    carillon.v1.ClusterStatus.idempotency_keys The number of idempotency keys that are stored.
    carillon.v1.ClusterStatus.insecure Whether access control is off, so that anybody who can connect to a node can run commands.
    carillon.v1.ClusterStatus.jobs The number of jobs.
    carillon.v1.ClusterStatus.last_backup_time When the last backup was taken. It is unset if none has been recorded, and for a caller whose role is limited to some jobs or queues.
    carillon.v1.ClusterStatus.late_p99 The 99th percentile of the delay between the scheduled time of recent runs and the grant of their leases.
    carillon.v1.ClusterStatus.leader The name of the leader. It is empty if no leader is known.
    carillon.v1.ClusterStatus.leader_since_time When the current leader took over.
    carillon.v1.ClusterStatus.machine_version The machine version that is in effect. It determines which features the cluster supports, and rises when all members have been upgraded.
    carillon.v1.ClusterStatus.max_idempotency_keys The maximum number of idempotency keys that can be stored.
    carillon.v1.ClusterStatus.members The cluster's members.
    carillon.v1.ClusterStatus.node The name of the node that responded.
    carillon.v1.ClusterStatus.queues The cluster's queues.
    carillon.v1.ClusterStatus.schedules The number of schedules.
    carillon.v1.ClusterStatus.stall_duration How long the leader has had log entries waiting without completing any of them. It is unset while the leader makes progress, and if there is no leader.
    carillon.v1.ClusterStatus.term The current Raft term.
    carillon.v1.ClusterStatus.time The current time on the node that responded.
    carillon.v1.ClusterStatus.tolerates The number of additional voters that can fail before the cluster loses its quorum. Impaired voters count as failed.
    carillon.v1.ClusterStatus.voters The number of voters.
    carillon.v1.ClusterStatus.voters_up The number of voters that are reachable.
    carillon.v1.ClusterStatus.warning_details The entries of `warnings` with their codes, in the same order.
    carillon.v1.ClusterStatus.warnings Human-readable warnings about the cluster.
    carillon.v1.ClusterStatus.workers The number of worker sessions.
    carillon.v1.ClusterStatus.zones The release of the time zone data, such as `2026a`.
    carillon.v1.CompactRequest.node The name of the node to compact. The default is the node that responds.
    carillon.v1.CompactResponse.bytes_after The size of the state's files after the compaction, in bytes. It includes those changes, so it can be larger.
    carillon.v1.CompactResponse.bytes_before The size of the state's files before the compaction, in bytes. It excludes changes that were only in memory and in the log.
    carillon.v1.Complete Reports that an attempt succeeded. The completion, its events and its follow-up executions are committed atomically.
    carillon.v1.Complete.content_type The media type of `result`. The default is `application/json`.
    carillon.v1.Complete.enqueues Follow-up executions to create with the completion.
    carillon.v1.Complete.events Events to publish with the completion.
    carillon.v1.Complete.execution The ID of the execution.
    carillon.v1.Complete.exit_code The exit code of the process, if it is one of `Launch.success_exit_codes`.
    carillon.v1.Complete.report The worker's measurements of the attempt.
    carillon.v1.Complete.result The output of the handler, up to the size in the setting `result_bytes`.
    carillon.v1.Complete.token The fencing token of the lease.
    carillon.v1.Complete.unreadable Set by a gateway to the reason why it could not translate the worker's report. The cluster rejects the report with this message, and so knows that the handler has returned.
    carillon.v1.CompleteExecutionRequest.complete The report on the attempt.
    carillon.v1.CompleteExecutionRequest.last_grant The `grant` number of the last lease that the worker received. It has no effect in this request.
    carillon.v1.CompleteExecutionRequest.session The ID of the worker's session.
    carillon.v1.CompleteExecutionResponse.created The IDs of the events and executions that the report created.
    carillon.v1.CompleteExecutionResponse.state The state of the execution after the report.
    carillon.v1.Concurrency Limits on the number of a job's executions that run at the same time.
    carillon.v1.Concurrency.key_pointer A JSON pointer to the concurrency key in the payload, such as /host. A key that is given when the job is run takes precedence.
    carillon.v1.Concurrency.limit The maximum number of executions that run at the same time. Default: 0, which means no limit.
    carillon.v1.Concurrency.limit_per_key The maximum number of executions with the same concurrency key that run at the same time. Default: 0, which means no limit.
    carillon.v1.ConfirmTimeRequest.validate_only If true, the two times are returned but nothing is changed.
    carillon.v1.ConfirmTimeResponse.previous_time The cluster's time when the call arrived.
    carillon.v1.ConfirmTimeResponse.time The time on the leader's system clock at the same moment.
    carillon.v1.ConnectionTest The test of a host's connection, which runs the command `true` there.
    carillon.v1.ConnectionTest.end_time When the last test ended.
    carillon.v1.ConnectionTest.error Why the host cannot be used. It names the host and the cause, and is empty after a successful test.
    carillon.v1.ConnectionTest.execution The ID of the execution of the test that is in progress, if there is one.
    carillon.v1.ConnectionTest.host_key The public key that the host presented in its last successful test. It identifies the machine when another worker has to confirm that a command has stopped, and is never used to trust a connection.
    carillon.v1.ConsumeRequest A message from the client on the Consume stream.
    carillon.v1.ConsumeRequest.Credit Allows the cluster to send more deliveries.
    carillon.v1.ConsumeRequest.Credit.count The number of deliveries that is added to the stream's credit.
    carillon.v1.ConsumeRequest.Marks A list of deliveries.
    carillon.v1.ConsumeRequest.Open Selects the consumer to read from.
    carillon.v1.ConsumeRequest.Open.consumer The name of the consumer.
    carillon.v1.ConsumeRequest.Rejection Reports that events could not be processed.
    carillon.v1.ConsumeRequest.Rejection.delay The delay before the events are delivered again. The default is the consumer's backoff.
    carillon.v1.ConsumeRequest.Rejection.final If true, the events become dead letters immediately.
    carillon.v1.ConsumeRequest.Rejection.marks The deliveries to reject.
    carillon.v1.ConsumeRequest.Rejection.reason The reason for the rejection, which is stored with a dead letter.
    carillon.v1.ConsumeRequest.acknowledge Acknowledges deliveries.
    carillon.v1.ConsumeRequest.credit Allows more deliveries.
    carillon.v1.ConsumeRequest.open Selects the consumer. It must be the first message.
    carillon.v1.ConsumeRequest.reject Rejects deliveries.
    carillon.v1.ConsumeRequest.sequence An optional number that the matching result repeats. A request without it gets a result only if there is a problem.
    carillon.v1.ConsumeResponse A message from the cluster on the Consume stream.
    carillon.v1.ConsumeResponse.Result The result of one request.
    carillon.v1.ConsumeResponse.Result.error The error. It is absent if the request succeeded.
    carillon.v1.ConsumeResponse.Result.sequence The `sequence` of the request.
    carillon.v1.ConsumeResponse.Result.unknown The deliveries that were no longer outstanding, and were ignored. All other marks took effect.
    carillon.v1.ConsumeResponse.delivery An event to process.
    carillon.v1.ConsumeResponse.gap The offsets that the consumer lost because retention deleted the events.
    carillon.v1.ConsumeResponse.mark Sent once, when the consumer has caught up with the newest event.
    carillon.v1.ConsumeResponse.result The result of an earlier request.
    carillon.v1.Consumer A named position in the event log. It delivers each matching event until the event is acknowledged or becomes a dead letter.
    carillon.v1.Consumer.acknowledge_timeout How long a client has to acknowledge a delivery, from 100 milliseconds to 24 hours. The default is 30 seconds.
    carillon.v1.Consumer.acknowledged Output only. The number of events that have been acknowledged.
    carillon.v1.Consumer.acknowledged_offset Output only. No event up to this offset is pending, except for events that were replayed or requeued.
    carillon.v1.Consumer.author Output only. The principal that last chose the consumer's job or filter, and is therefore a requester of the job's runs. It is recorded only while access control is enabled.
    carillon.v1.Consumer.backoff The delay before a rejected event is delivered again. By default, it starts at 1 second and doubles each time, up to 5 minutes.
    carillon.v1.Consumer.coalesce If true, only the newest of a key's undelivered events is delivered. It requires the mode KEYED.
    carillon.v1.Consumer.coalesced Output only. The number of events that were replaced by a newer event with the same key.
    carillon.v1.Consumer.counting Output only. Whether `lag` has not been counted up to the newest event yet, so that the real lag may be higher.
    carillon.v1.Consumer.create_time Output only. When the consumer was created.
    carillon.v1.Consumer.creator Output only. The principal that created the consumer.
    carillon.v1.Consumer.cut_time Output only. When retention will delete the oldest pending event because of its age.
    carillon.v1.Consumer.dead_letters Output only. The number of dead letters.
    carillon.v1.Consumer.delivered_offset Output only. The highest offset that has been delivered.
    carillon.v1.Consumer.description A description of the consumer.
    carillon.v1.Consumer.expired_dead_letters Output only. The number of dead letters that retention has deleted since the last call of DiscardDeadLetters.
    carillon.v1.Consumer.filter The events that the consumer receives.
    carillon.v1.Consumer.id Output only. The unique ID of the consumer.
    carillon.v1.Consumer.in_flight Output only. The number of deliveries that have not been acknowledged yet.
    carillon.v1.Consumer.job A job to enqueue for each event, instead of waiting for a client to fetch it. A completed execution acknowledges its event.
    carillon.v1.Consumer.labels Labels for finding the consumer in lists.
    carillon.v1.Consumer.lag Output only. The number of the consumer's events that are neither acknowledged nor dead letters.
    carillon.v1.Consumer.lagging Output only. Whether the consumer is not paused and its oldest pending event is older than `lagging_after`. Only GetConsumer and ListConsumers set this field.
    carillon.v1.Consumer.lagging_after The consumer is lagging when its oldest pending event is older than this. The default is 10 minutes.
    carillon.v1.Consumer.last_delivery_time Output only. When a client last fetched an event, or the consumer's job was last enqueued. An empty fetch does not count.
    carillon.v1.Consumer.lost Output only. The number of events that retention deleted before they were acknowledged.
    carillon.v1.Consumer.max_deliveries The number of delivery attempts before an event becomes a dead letter. The default is 10, or 1 for a consumer with a job, because the job has its own retries.
    carillon.v1.Consumer.max_in_flight The maximum number of unacknowledged deliveries, at most 10,000. The default is 1,000.
    carillon.v1.Consumer.mode The order in which events are delivered. The default is KEYED.
    carillon.v1.Consumer.name The name of the consumer. Required.
    carillon.v1.Consumer.oldest_pending_time Output only. When the oldest pending event was published.
    carillon.v1.Consumer.pause Output only. Who paused the consumer, when and why. It is absent unless the consumer is paused.
    carillon.v1.Consumer.redeliveries Output only. The number of deliveries that repeated an earlier delivery.
    carillon.v1.Consumer.reenter How many times the consumer's job may run again within one chain of causes.
    carillon.v1.Consumer.start_offset The offset at which a new consumer starts. 0 means the next event that is published, and 1 means the oldest stored event.
    carillon.v1.Consumer.start_time The time at which a new consumer starts.
    carillon.v1.Consumer.update_time Output only. When the consumer was last changed.
    carillon.v1.Consumer.version Output only. The version of the consumer, which increases with each change.
    carillon.v1.Consumer.waiting Output only. The reason why the consumer does not advance: PAUSED, HELD, JOB_MISSING, QUEUE_FULL, DEAD_LETTERS_FULL, IN_FLIGHT_LIMIT, SUSPECT_IN_FLIGHT or WINDOW_FULL.
    carillon.v1.ConsumerService Manages consumers, and delivers their events at least once.
    carillon.v1.ConsumerService.Acknowledge Confirms that events have been processed, so that they are not delivered again.
    carillon.v1.ConsumerService.Consume Receives and acknowledges deliveries over one bidirectional stream. The first request must be `open`, and each delivery uses one credit.
    carillon.v1.ConsumerService.CreateConsumer Creates a consumer.
    carillon.v1.ConsumerService.DeleteConsumer Deletes a consumer.
    carillon.v1.ConsumerService.DiscardDeadLetters Starts an operation that discards a consumer's dead letters.
    carillon.v1.ConsumerService.ExtendDeliveries Postpones the deadlines of deliveries that the client is still processing.
    carillon.v1.ConsumerService.Fetch Returns deliveries as soon as there are any, or an empty response after `wait`.
    carillon.v1.ConsumerService.GetConsumer Returns a consumer.
    carillon.v1.ConsumerService.ListConsumers Lists consumers.
    carillon.v1.ConsumerService.ListDeadLetters Lists a consumer's dead letters.
    carillon.v1.ConsumerService.PauseConsumer Pauses the deliveries of a consumer.
    carillon.v1.ConsumerService.Reject Reports that events could not be processed. They are delivered again later, or become dead letters.
    carillon.v1.ConsumerService.ReleaseDeliveries Hands back deliveries that the client has not begun to process. They do not count towards `max_deliveries`, and their events can be delivered again at once.
    carillon.v1.ConsumerService.RequeueDeadLetters Starts an operation that delivers a consumer's dead letters again.
    carillon.v1.ConsumerService.ResumeConsumer Resumes the deliveries of a paused consumer.
    carillon.v1.ConsumerService.SeekConsumer Moves a consumer to an offset or a time. Its pending events are dropped, and its dead letters are kept.
    carillon.v1.ConsumerService.UpdateConsumer Updates a consumer. Use SeekConsumer to change its position.
    carillon.v1.Count The number of records that are in a state, or that wait for a reason. Counts come from counters, so they need no scan.
    carillon.v1.Count.count The number of records.
    carillon.v1.Count.name The name of the state, reason or category, such as `RUNNING`.
    carillon.v1.CrashReport States that no process of a session's attempts can still be running.
    carillon.v1.CrashReport.evidence How the caller knows that the processes have ended.
    carillon.v1.CrashReport.host The name of the crashed worker's host.
    carillon.v1.CrashReport.name The worker's name. This field, `host` and `process` must equal those in the `Hello` that opened the session. Otherwise the call succeeds and changes nothing, because the session ID belongs to another worker, which can happen after a restore.
    carillon.v1.CrashReport.process The process ID of the crashed worker.
    carillon.v1.CrashReport.unstopped_tokens The fencing tokens of the attempts that a launcher has yet to stop. These attempts keep their leases until the caller ends them with FailExecution.
    carillon.v1.CreateBackupRequest.settings A destination to use instead of the one in the settings, in order to test it. Its recovery key must be empty.
    carillon.v1.CreateBackupResponse.location The path or the URL of the backup.
    carillon.v1.CreateBackupResponse.node The name of the node that took it.
    carillon.v1.CreateBackupResponse.size Its size in bytes.
    carillon.v1.CreateBindingRequest.binding The binding to create. It replaces the principal's binding of the same name, if there is one.
    carillon.v1.CreateCalendarRequest.calendar The calendar to create.
    carillon.v1.CreateCalendarRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateConsumerRequest.consumer The consumer to create.
    carillon.v1.CreateConsumerRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateEventTypeRequest.event_type The event type to create.
    carillon.v1.CreateEventTypeRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateIssuerRequest.issuer The issuer to create.
    carillon.v1.CreateIssuerRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateJobRequest.job The job to create.
    carillon.v1.CreateJobRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateNoticeChannelRequest.channel The channel to create.
    carillon.v1.CreateNoticeChannelRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreatePoolRequest.pool The pool to create.
    carillon.v1.CreatePoolRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateScheduleRequest.schedule The schedule to create.
    carillon.v1.CreateScheduleRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateSecretRequest.secret The secret to create.
    carillon.v1.CreateSecretRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateSilenceRequest.silence The silence to create.
    carillon.v1.CreateSilenceRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateTeamRequest.team The team to create.
    carillon.v1.CreateTeamRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.CreateTokenRequest.binding A binding to create together with the token. Either both are created, or neither.
    carillon.v1.CreateTokenRequest.lifetime How long the token is valid, at most ten years. The default is 90 days.
    carillon.v1.CreateTokenRequest.secret_hash The SHA-256 hash of a secret with at least 128 random bits, which the caller generates and keeps. Repeating the request does not create a second token. Leave it empty if `token.subject` is set.
    carillon.v1.CreateTokenRequest.token The token to create.
    carillon.v1.CreateTokenResponse.binding The binding that was created with the token, if there is one.
    carillon.v1.CreateTokenResponse.secret The token's secret, in the JSON output of `clusterctl`. A node leaves it empty, because only the caller knows the secret.
    carillon.v1.CreateTokenResponse.token The token.
    carillon.v1.DeadLetter An event that a consumer failed to process. It is not delivered again unless it is requeued.
    carillon.v1.DeadLetter.deliveries The number of times that the event was delivered.
    carillon.v1.DeadLetter.event The event.
    carillon.v1.DeadLetter.reason The reason why the last delivery failed.
    carillon.v1.DeadLetter.time When the event became a dead letter.
    carillon.v1.Deduplication A deduplication rule. Among a job's executions that have the same key, only one runs at a time. An empty message means no rule.
    carillon.v1.Deduplication.conflict What happens to a new execution when an earlier execution still holds the same deduplication key. Default: `keep`.
    carillon.v1.Deduplication.key A constant deduplication key, such as all. It makes executions duplicates of each other, whatever their payloads are.	It cannot be combined with `key_pointer`. A `dedup_key` in the request takes precedence.
    carillon.v1.Deduplication.key_pointer A JSON pointer to the deduplication key in the payload, such as /host. Default: the whole payload.	A `dedup_key` in the request takes precedence.
    carillon.v1.Deduplication.window The time window, at most 31 days, for handling duplicates with `throttle` or `debounce`. Both require a window.
    carillon.v1.DeleteBindingRequest.binding The name of the binding.
    carillon.v1.DeleteBindingRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteCalendarRequest.calendar The name or ID of the calendar.
    carillon.v1.DeleteCalendarRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteCalendarRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteConsumerRequest.consumer The name of the consumer.
    carillon.v1.DeleteConsumerRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteConsumerRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteEventTypeRequest.event_type The name of the event type.
    carillon.v1.DeleteEventTypeRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteEventTypeRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteExecutionRequest.execution The ID of the execution.
    carillon.v1.DeleteIssuerRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteIssuerRequest.issuer The name or ID of the issuer.
    carillon.v1.DeleteIssuerRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteJobRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteJobRequest.job The name or ID of the job.
    carillon.v1.DeleteJobRequest.live_executions What happens to the job's waiting and running executions. The default is REFUSE.
    carillon.v1.DeleteJobRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteModuleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteModuleRequest.module The name or ID of the module.
    carillon.v1.DeleteModuleRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteNoticeChannelRequest.channel The name of the channel.
    carillon.v1.DeleteNoticeChannelRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteNoticeChannelRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeletePoolRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeletePoolRequest.pool The name or ID of the pool.
    carillon.v1.DeletePoolRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteScheduleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteScheduleRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.DeleteScheduleRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteSecretRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteSecretRequest.secret The name of the secret.
    carillon.v1.DeleteSecretRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DeleteSecretResponse.warnings Human-readable warnings, such as the jobs that still use the secret.
    carillon.v1.DeleteSilenceRequest.silence The ID of the silence. Required.
    carillon.v1.DeleteTeamRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DeleteTeamRequest.team The name or ID of the team.
    carillon.v1.DeleteTeamRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.Delivery One delivery of an event to a consumer.
    carillon.v1.Delivery.acknowledge_timeout The consumer's `acknowledge_timeout`. It tells a client when to extend the delivery, even if the client's clock differs from the cluster's.
    carillon.v1.Delivery.count The number of times that the event has been delivered, counting from 1. Released deliveries are not counted.
    carillon.v1.Delivery.deadline_time The event is delivered again unless it is acknowledged by this time.
    carillon.v1.Delivery.event The event.
    carillon.v1.Delivery.token Identifies this delivery. Tokens increase with each delivery.
    carillon.v1.DeliveryMark Identifies a delivery that is acknowledged, rejected, released or extended.
    carillon.v1.DeliveryMark.offset The offset of the event.
    carillon.v1.DeliveryMark.token The token of the delivery.
    carillon.v1.DiagnoseRequest.local If true, the node checks only itself and its host, and not the cluster or the other members.
    carillon.v1.DiagnoseRequest.node The name of the node to check. The default is the node that responds.
    carillon.v1.DiagnoseResponse The finding of one check.
    carillon.v1.DiagnoseResponse.advisory Whether the finding is advice about how the cluster is set up, and not something that has gone wrong. The operators are not notified of advice.
    carillon.v1.DiagnoseResponse.check The name of the check, such as `clock`, `disk`, `files`, `version`, `certificate` or `lag`.
    carillon.v1.DiagnoseResponse.finding A human-readable description of the finding.
    carillon.v1.DiagnoseResponse.last_loss_time When work was last lost, if the finding is about such losses.
    carillon.v1.DiagnoseResponse.measured The duration that the check measured, such as a clock offset.
    carillon.v1.DiagnoseResponse.node The name of the node that was checked.
    carillon.v1.DiagnoseResponse.remedy A human-readable suggestion for fixing the problem.
    carillon.v1.DiagnoseResponse.subject What the finding is about, if that is not the node: for the check `hooks`, the route as `MODULE/ROUTE`.
    carillon.v1.DiagnoseResponse.verdict The severity of the finding.
    carillon.v1.DisableJobRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DisableJobRequest.job The name or ID of the job.
    carillon.v1.DisableJobRequest.note The reason for disabling the job, which is shown in `Job.disabled`.
    carillon.v1.DisableJobRequest.permanent If true, the job is meant to stay disabled, so the watchdog does not report it as forgotten.
    carillon.v1.DisableModuleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.DisableModuleRequest.module The name or ID of the module.
    carillon.v1.DisableModuleRequest.note The reason for disabling the module, which is shown in `Module.disabled`.
    carillon.v1.DisableModuleRequest.permanent If true, the module is meant to stay disabled, so the watchdog does not report it as forgotten.
    carillon.v1.DiscardDeadLettersRequest.consumer The name of the consumer.
    carillon.v1.DiscardDeadLettersRequest.selection The dead letters to discard. `ids` may hold event IDs or offsets.
    carillon.v1.DiscardDeadLettersRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DiscardExecutionsRequest.selection The dead letters to discard.
    carillon.v1.DiscardExecutionsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.DiscardNoticesRequest.recipient An email address, or the name of a channel. Required.
    carillon.v1.DiscardNoticesRequest.rejected_only If true, only REJECTED notifications are discarded, and those that are still being retried are kept.
    carillon.v1.DiscardNoticesResponse.discarded The number of notifications that were discarded.
    carillon.v1.DismissScheduledTimesRequest.range The period whose failed and missed times are dismissed. Its end is required, so that the request does not cover a failure that nobody has seen yet.
    carillon.v1.DismissScheduledTimesRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.DismissScheduledTimesRequest.validate_only If true, the times are counted but nothing is changed.
    carillon.v1.DismissScheduledTimesResponse.count The number of times that were dismissed.
    carillon.v1.DisplayNames The names to show for principals.
    carillon.v1.DisplayNames.names One name for each principal, in the order of the request. It is the user's email address if no other person has that address. Otherwise, it contains the principal.
    carillon.v1.DownloadBundleRequest.hash The SHA-256 hash of the bundle.
    carillon.v1.DownloadBundleRequest.offset The offset in bytes at which the download starts.
    carillon.v1.DownloadBundleResponse.crc32c The CRC-32C checksum of `data`.
    carillon.v1.DownloadBundleResponse.data The next chunk of the archive.
    carillon.v1.DownloadBundleResponse.offset The offset of `data` within the archive.
    carillon.v1.DownloadBundleResponse.size The size of the whole archive, in bytes.
    carillon.v1.DrainHostRequest.hold_steps If true, the flows that have begun on the host start no further steps there. They move to another host if they can, and otherwise wait. By default, they finish first.
    carillon.v1.DrainHostRequest.host The name of the host.
    carillon.v1.DrainHostRequest.note The reason for the maintenance, at most 1,024 bytes.
    carillon.v1.DrainHostRequest.permanent If true, the maintenance is meant to last, so it is not reported as forgotten. It cannot be combined with `until_time`.
    carillon.v1.DrainHostRequest.until_time When the maintenance ends, at most 366 days from now. The host's alerts are silenced until then. A maintenance without an end lasts until ResumeHost, and silences nothing.
    carillon.v1.DrainWorkerRequest.deadline How long the running attempts may continue before they are interrupted, at most 30 days. By default, there is no limit.
    carillon.v1.DrainWorkerRequest.note The reason for the drain.
    carillon.v1.DrainWorkerRequest.undo If true, the drain is cancelled and the worker receives work again.
    carillon.v1.DrainWorkerRequest.worker A session ID or a worker's name, as in `GetWorkerRequest`.
    carillon.v1.DueTime The scheduled run that an execution belongs to.
    carillon.v1.DueTime.backfill The ID of the backfill operation that created the scheduled run, if there is one.
    carillon.v1.DueTime.due_time The scheduled time.
    carillon.v1.DueTime.fire_time When the cluster created the execution.
    carillon.v1.DueTime.grant_time When the cluster granted the lease. It is set only in a lease.
    carillon.v1.DueTime.jittered_time The scheduled time plus the jitter. It is absent if no jitter was added.
    carillon.v1.DueTime.schedule The name of the schedule.
    carillon.v1.DueTime.stands_for The number of missed scheduled runs that this execution replaces.
    carillon.v1.DueTime.utc_offset The offset from UTC of the schedule's time zone at `due_time`, which gives the local date. It is set only in a lease.
    carillon.v1.EnableAccessRequest.lifetime How long the admin's token is valid.
    carillon.v1.EnableAccessRequest.principal The principal that becomes an admin. The default is `admin`.
    carillon.v1.EnableAccessRequest.secret_hash The SHA-256 hash of the secret of that admin's token, as in `CreateTokenRequest`.
    carillon.v1.EnableJobRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.EnableJobRequest.job The name or ID of the job.
    carillon.v1.EnableModuleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.EnableModuleRequest.module The name or ID of the module.
    carillon.v1.EndedExecution A reference to an execution that has ended.
    carillon.v1.EndedExecution.end_time When the execution ended.
    carillon.v1.EndedExecution.execution The ID of the execution.
    carillon.v1.Endpoints The addresses of a cluster, as one of its nodes knows them.
    carillon.v1.Endpoints.addresses The gRPC addresses of the members, as `HOST:PORT`.
    carillon.v1.Endpoints.cluster The ID of the cluster. Compare it before you use a learned address, which may have been reassigned.
    carillon.v1.Endpoints.configuration_index The log index of the membership configuration. Of two lists, the one with the higher index is newer.
    carillon.v1.Endpoints.healthy False if clients should prefer another node, because this one is impaired or has had no leader for several seconds.
    carillon.v1.Endpoints.tag An opaque value that changes whenever another field changes.
    carillon.v1.Endpoints.url The URL of this node's console, below which it serves the REST API. It is empty without a console.
    carillon.v1.Endpoints.urls The `url` of each member that has reported one, if `include_urls` is set.
    carillon.v1.EnqueueBatchRequest.requests The executions to create, at most 10,000.
    carillon.v1.EnqueueBatchResponse.responses The result for each request, in the same order.
    carillon.v1.EnqueueRequest A request to create one execution.
    carillon.v1.EnqueueRequest.causation The ID of the event or execution that caused this execution.
    carillon.v1.EnqueueRequest.child_policy What happens when a child does not complete. The default is the job's policy.
    carillon.v1.EnqueueRequest.children Executions that run before this one. Either all of them are accepted, or none. There may be at most 1,000, including nested children.
    carillon.v1.EnqueueRequest.concurrency_key The key to which the job's `concurrency.limit_per_key` applies. It takes precedence over a key from the payload.
    carillon.v1.EnqueueRequest.content_type The media type of `payload`. The default is `application/json`.
    carillon.v1.EnqueueRequest.correlation The ID of the event or execution at the root of the chain of causes.
    carillon.v1.EnqueueRequest.dedup_key The deduplication key. It takes precedence over a key from the payload.
    carillon.v1.EnqueueRequest.deduplication Overrides the job's deduplication rule. Fields that are not set keep the job's values.
    carillon.v1.EnqueueRequest.delay Delays the execution by this duration. It cannot be combined with `not_before_time`.
    carillon.v1.EnqueueRequest.fairness_key The key by which the job's starts are shared fairly. It takes precedence over a key from the payload.
    carillon.v1.EnqueueRequest.fairness_weight The share of starts for the fairness key, from 1 to 1,000. It overrides the job's weight, but not a weight that the queue sets for the key.
    carillon.v1.EnqueueRequest.finish_by_time The execution is reported as late if it has not ended by this time. It replaces `timeouts.finish_within`.
    carillon.v1.EnqueueRequest.job The name or ID of the job. Required.
    carillon.v1.EnqueueRequest.labels Labels for finding the execution in lists.
    carillon.v1.EnqueueRequest.manual If true, the execution's origin is MANUAL, as with `ExecuteJob`. Only `Enqueue` accepts this field, and not for children.
    carillon.v1.EnqueueRequest.not_before_time Delays the execution until this time. It cannot be combined with `delay`.
    carillon.v1.EnqueueRequest.parent The ID of a live execution to which this one is added as a child. If the parent is running, it runs again after its children have ended.
    carillon.v1.EnqueueRequest.payload The input of the execution, up to the size in the setting `payload_bytes`.
    carillon.v1.EnqueueRequest.placement The workers that may run the execution. `required` applies in addition to the job's selector, and `preferred` replaces the job's.
    carillon.v1.EnqueueRequest.pools Pool units to claim in addition to the job's, in at most 8 claims.
    carillon.v1.EnqueueRequest.priority The priority, from 1 (highest) to 9 (lowest). The default is the job's priority.
    carillon.v1.EnqueueRequest.queue The queue in which the execution waits. The default is the job's queue.
    carillon.v1.EnqueueRequest.retry Overrides the job's retry policy. Fields that are not set keep the job's values.
    carillon.v1.EnqueueRequest.start_by_time The execution expires if it has not started by this time.
    carillon.v1.EnqueueRequest.target On how many hosts the execution runs. The default is the job's target.
    carillon.v1.EnqueueRequest.timeouts Overrides the job's timeouts. Fields that are not set keep the job's values.
    carillon.v1.EnqueueRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.EnqueueResponse The result of a request to create one execution.
    carillon.v1.EnqueueResponse.children The results for the request's `children`, in the same order.
    carillon.v1.EnqueueResponse.disposition Whether an execution was created, or how the request was deduplicated.
    carillon.v1.EnqueueResponse.execution The ID of the new execution, or of the existing execution that holds the deduplication key.
    carillon.v1.EnqueueResponse.state The state of `execution`.
    carillon.v1.EnqueueResponse.warnings Human-readable warnings about the request.
    carillon.v1.EnrolRequest.hosts The host names and IP addresses at which a node serves.
    carillon.v1.EnrolRequest.public_key The machine's P-256 public key, as a DER-encoded SubjectPublicKeyInfo. Required.
    carillon.v1.EnrolRequest.ticket The secret of the ticket. Leave it empty to renew the certificate of `public_key`.
    carillon.v1.EnrolResponse.authority The certificate of the cluster's present CA in PEM format.
    carillon.v1.EnrolResponse.certificate The machine's certificate in PEM format.
    carillon.v1.EnrolResponse.machine The machine that the key now belongs to.
    carillon.v1.Event A named record that a client, a handler or Carillon itself has published.
    carillon.v1.Event.causation The ID of the event or execution that caused this event.
    carillon.v1.Event.content_type The media type of `payload`. If it is empty, the payload is JSON.
    carillon.v1.Event.correlation The ID of the event or execution at the root of the chain of causes.
    carillon.v1.Event.creator The principal that published the event.
    carillon.v1.Event.executions The IDs of the executions that listeners created for the event.
    carillon.v1.Event.headers Additional metadata, which filters can match.
    carillon.v1.Event.id The unique ID of the event. Order events by `offset`, not by ID.
    carillon.v1.Event.key The entity that the event is about. Ordering and coalescing use this key.
    carillon.v1.Event.name The name of the event, such as `vm.created`.
    carillon.v1.Event.not_before_time The time at which a delayed event is published. Until then, `offset` is 0 and `time` is when the event was accepted.
    carillon.v1.Event.offset The event's position in the cluster's event log. Offsets are consecutive and start at 1, except that a restore leaves one gap.
    carillon.v1.Event.payload The event's data.
    carillon.v1.Event.redacted Currently always empty.
    carillon.v1.Event.replayed Whether this delivery is part of a replay.
    carillon.v1.Event.source The system that the event comes from. System events have the source `carillon`.
    carillon.v1.Event.system Whether this is a system event, which Carillon itself has published.
    carillon.v1.Event.time When the event was published.
    carillon.v1.Event.trace The trace that the event belongs to.
    carillon.v1.EventDraft An event to publish.
    carillon.v1.EventDraft.causation The ID of the event or execution that caused this event.
    carillon.v1.EventDraft.content_type The media type of `payload`. The default is `application/json`.
    carillon.v1.EventDraft.correlation The ID of the event or execution at the root of the chain of causes.
    carillon.v1.EventDraft.headers Additional metadata, which filters can match.
    carillon.v1.EventDraft.key The entity that the event is about. Ordering and coalescing use this key.
    carillon.v1.EventDraft.name The name of the event, such as `vm.created`. Required.
    carillon.v1.EventDraft.not_before_time Delays the event: it is not published before this time, which may be up to 366 days ahead.
    carillon.v1.EventDraft.payload The event's data, up to the size in the setting `event_bytes`.
    carillon.v1.EventDraft.source The system that the event comes from.
    carillon.v1.EventFilter Selects events. An event must match every field that is set.
    carillon.v1.EventFilter.include_system If true, system events are included.
    carillon.v1.EventFilter.key Matches only events with this key.
    carillon.v1.EventFilter.names Event names or patterns, of which any one must match. In a pattern, `*` matches one part of a name (`vm.*`), and a final `**` matches one or more parts (`vm.**`). An empty list matches all names.
    carillon.v1.EventFilter.predicate A filter expression over the event and its payload, such as `payload.size > 10`.
    carillon.v1.EventFilter.source Matches only events from this source.
    carillon.v1.EventService Publishes, reads and replays events, and manages event types.
    carillon.v1.EventService.CancelEvent Deletes a delayed event that has not been published yet.
    carillon.v1.EventService.CreateEventType Creates an event type.
    carillon.v1.EventService.DeleteEventType Deletes an event type. The call fails while a module declares the type.
    carillon.v1.EventService.GetEvent Returns an event.
    carillon.v1.EventService.GetEventType Returns an event type.
    carillon.v1.EventService.ListEventTypes Lists event types, including those of Carillon's system events.
    carillon.v1.EventService.ListEvents Lists stored events.
    carillon.v1.EventService.PublishEvents Publishes 1 to 1,000 events. Either all of them are accepted, or none.
    carillon.v1.EventService.ReplayEvents Starts an operation that delivers stored events again to one consumer or job. No other reader receives them again.
    carillon.v1.EventService.Subscribe Streams the stored events from an offset or a time, and then new events, with none missing in between. Without a starting point, it streams only new events.
    carillon.v1.EventService.TraceEvent Returns the chain of causes and effects that an event or an execution belongs to.
    carillon.v1.EventService.UpdateEventType Updates an event type.
    carillon.v1.EventType The schema, owner and retention of the events that match a name or a pattern.
    carillon.v1.EventType.bytes Output only. The total size of the stored events of this type, in bytes.
    carillon.v1.EventType.consumers Output only. The consumers that select the event.
    carillon.v1.EventType.consumers_win If true, retention keeps an event until every consumer has acknowledged it, up to `hard_cap_bytes`.
    carillon.v1.EventType.count Output only. The number of stored events of this type.
    carillon.v1.EventType.create_time Output only. When the event type was created.
    carillon.v1.EventType.creator Output only. The principal that created the event type.
    carillon.v1.EventType.description A description of the events.
    carillon.v1.EventType.emitters Output only. The modules that declare the event, and the hooks that publish it as `module/route`.
    carillon.v1.EventType.first_offset Output only. The offset of the oldest stored event of this type.
    carillon.v1.EventType.hard_cap_bytes The maximum total size of the events that `consumers_win` keeps, in bytes. At this size, publishing is rejected. The default is 1 GiB.
    carillon.v1.EventType.id Output only. The unique ID of the event type.
    carillon.v1.EventType.labels Labels for finding the event type in lists.
    carillon.v1.EventType.listeners Output only. The jobs that listen to the event.
    carillon.v1.EventType.module Output only. The module whose manifest declares the type.
    carillon.v1.EventType.name An event name or a pattern, such as `vm.*`. Required.
    carillon.v1.EventType.owner The person or team to contact about these events. The default is the type's module or creator.
    carillon.v1.EventType.retention How long the events are kept. The default age is that of the setting `event_retention`.
    carillon.v1.EventType.schema A JSON Schema that the payload of each new event must satisfy.
    carillon.v1.EventType.system Output only. Whether the type describes a system event. Its schema documents the payload.
    carillon.v1.EventType.update_time Output only. When the event type was last changed.
    carillon.v1.EventType.version Output only. The version of the event type, which increases with each change.
    carillon.v1.EventType.warnings Output only. Human-readable warnings about the request.
    carillon.v1.ExchangeTokenRequest.code An authorization code, which the cluster redeems at the issuer. Use this field instead of `jwt`.
    carillon.v1.ExchangeTokenRequest.code_verifier The PKCE verifier of the authorization request. Required with `code`.
    carillon.v1.ExchangeTokenRequest.issuer The name of the issuer. It is required with `code`. With `jwt`, the default is the oldest issuer that accepts the token and has a binding for its user.
    carillon.v1.ExchangeTokenRequest.jwt A JSON Web Token that the issuer has signed with RS256 or ES256, at most 32 KiB. It is never stored.
    carillon.v1.ExchangeTokenRequest.nonce The value that the token's `nonce` claim must have. Required with `code`.
    carillon.v1.ExchangeTokenRequest.redirect_uri The redirect URI of the authorization request. Required with `code`.
    carillon.v1.ExchangeTokenRequest.secret_hash The SHA-256 hash of the new token's secret, as in `CreateTokenRequest`.
    carillon.v1.ExclusionWindow A recurring period in which nothing starts.
    carillon.v1.ExclusionWindow.cron A cron expression for the times at which the window begins.
    carillon.v1.ExclusionWindow.note A note that explains the window.
    carillon.v1.ExclusionWindow.span The duration of the window in elapsed time, from 1 second to 366 days.
    carillon.v1.ExclusionWindow.zone The IANA time zone of `cron`. The default is the zone of the calendar or schedule, and UTC for a queue.
    carillon.v1.ExecuteJobRequest.content_type The media type of `payload`. The default is `application/json`.
    carillon.v1.ExecuteJobRequest.force If true, the job's deduplication rule is bypassed. The job's limits and approval rule still apply.
    carillon.v1.ExecuteJobRequest.job The name or ID of the job.
    carillon.v1.ExecuteJobRequest.labels Labels for finding the execution in lists.
    carillon.v1.ExecuteJobRequest.payload The input of the execution.
    carillon.v1.ExecuteJobRequest.placement The workers that may run the execution. `required` applies in addition to the job's selector, and `preferred` replaces the job's.
    carillon.v1.ExecuteJobRequest.priority The priority, from 1 (highest) to 9 (lowest). The default is the job's priority.
    carillon.v1.ExecuteJobRequest.queue The queue in which the execution waits. The default is the job's queue.
    carillon.v1.ExecuteJobRequest.target On how many hosts the execution runs. The default is the job's target.
    carillon.v1.ExecuteJobRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.ExecuteJobRequest.wait If true, the call returns when the execution has ended. At the call's deadline, it returns the execution in its current state.
    carillon.v1.Execution One run of a job, with one payload and all its attempts.
    carillon.v1.Execution.approval The state of the approval, if the job requires one.
    carillon.v1.Execution.attempt The number of attempts that have started.
    carillon.v1.Execution.attempts The execution's attempts.
    carillon.v1.Execution.awaiting_reboot Whether the command has ended, and the attempt is waiting for its host to come back from a reboot.
    carillon.v1.Execution.bundle The hash of the bundle that contains the handler.
    carillon.v1.Execution.cancel_reason The reason that was given when the execution was cancelled.
    carillon.v1.Execution.cancelling Whether the execution has been asked to stop, but is still RUNNING or waits for its cleanup steps.
    carillon.v1.Execution.causation The ID of the event or execution that caused this execution, such as the event that started a listener.
    carillon.v1.Execution.child_policy What happens when one of the execution's children does not complete.
    carillon.v1.Execution.children The number of the execution's children, steps or hosts.
    carillon.v1.Execution.children_open The number of children, steps or hosts that have not ended.
    carillon.v1.Execution.command The command that the execution runs or ran. Only GetExecution sets this field.
    carillon.v1.Execution.concurrency_key The key to which the job's `concurrency.limit_per_key` applies.
    carillon.v1.Execution.content_type The media type of `payload`. If it is empty, the payload is JSON.
    carillon.v1.Execution.correlation The ID of the event or execution at the root of the chain of causes.
    carillon.v1.Execution.create_time When the execution was created.
    carillon.v1.Execution.creator The principal that requested the execution.
    carillon.v1.Execution.dead_letter Whether the execution has failed permanently and has been neither requeued nor discarded.
    carillon.v1.Execution.dedup_key The deduplication key.
    carillon.v1.Execution.dismissed Whether somebody has discarded the execution from the dead letters, and nobody has requeued it since.
    carillon.v1.Execution.disposition What the job's deduplication rule did with the request. Only ExecuteJob sets this field, and only if the rule took effect.
    carillon.v1.Execution.due The scheduled run that the execution belongs to, if it comes from a schedule. If such a run only led to the execution, through events or follow-ups, `schedule` is empty.
    carillon.v1.Execution.due_time When the execution was first eligible to start.
    carillon.v1.Execution.duration The duration of the last attempt, once the execution has ended.
    carillon.v1.Execution.end_reason A machine-readable reason why the execution ended, such as `POISONED` or `RESULT_TOO_LARGE`. It supplements `error`.
    carillon.v1.Execution.end_time When the execution ended.
    carillon.v1.Execution.error The error of the last attempt.
    carillon.v1.Execution.failed_part The step, host or child whose failure made the execution fail. If there are several, it is the first.
    carillon.v1.Execution.fairness_key The key by which the job's starts are shared fairly.
    carillon.v1.Execution.finish_by_time The execution is reported as late if it has not ended by this time.
    carillon.v1.Execution.flow_depth The number of levels between the execution and the top of its flow.
    carillon.v1.Execution.handler The handler that the execution runs.
    carillon.v1.Execution.host The name of the host, if the execution is the run on one host of its parent's target, or a step of such a run.
    carillon.v1.Execution.id The unique ID of the execution, which stays the same across retries.
    carillon.v1.Execution.item The item of the list, as JSON, if the execution belongs to a step with `for_each`.
    carillon.v1.Execution.job The name of the job.
    carillon.v1.Execution.job_version The version of the job that the execution runs.
    carillon.v1.Execution.labels Labels for finding the execution in lists.
    carillon.v1.Execution.log_bytes The size of the last attempt's log, in bytes.
    carillon.v1.Execution.log_dropped_bytes The number of bytes that were dropped from the last attempt's log.
    carillon.v1.Execution.logs The log of the newest attempt as one string, or the last 256 KiB of a longer log. It is set only if the request has `include_logs`.
    carillon.v1.Execution.lost_hosts The first ten hosts that the run has left because they became unavailable, oldest first.
    carillon.v1.Execution.max_attempts The maximum number of attempts: the first attempt plus the retries.
    carillon.v1.Execution.module The name of the job's module, if it has one.
    carillon.v1.Execution.not_before_time The time until which the execution is delayed.
    carillon.v1.Execution.omitted_hosts The known hosts that the selector matched, but that this run on all hosts has left out.
    carillon.v1.Execution.origin What created the execution.
    carillon.v1.Execution.parameters The values of the job's parameters, as the execution receives them in its variables. Only GetExecution sets this field, and not with `omit_payload`.
    carillon.v1.Execution.parent The ID of the parent execution, if this one is a child, a step or the run on one host.
    carillon.v1.Execution.payload The input of the execution.
    carillon.v1.Execution.payload_bytes The size of the payload, in bytes.
    carillon.v1.Execution.placement The placement that the request specified.
    carillon.v1.Execution.pools The pool units that the execution claims.
    carillon.v1.Execution.priority The priority, from 1 (highest) to 9 (lowest).
    carillon.v1.Execution.progress The progress that the handler last reported.
    carillon.v1.Execution.queue The name of the execution's queue.
    carillon.v1.Execution.report_error Why the cluster has not accepted the report of the current attempt, whose handler has ended. The execution stays RUNNING while its worker repeats or corrects the report.
    carillon.v1.Execution.requeued_as The ID of the execution that repeats this one.
    carillon.v1.Execution.requeued_from The ID of the execution that this one repeats.
    carillon.v1.Execution.result The output that the handler returned.
    carillon.v1.Execution.result_bytes The size of the result, in bytes.
    carillon.v1.Execution.result_content_type The media type of `result`. If it is empty, the result is JSON.
    carillon.v1.Execution.retry The retry policy that the request specified.
    carillon.v1.Execution.run The ID of the top-level execution, if the execution is a part of a flow.
    carillon.v1.Execution.run_host The host of the execution's command steps. It is empty until the first of them starts, and while the run is moving.
    carillon.v1.Execution.start_by_time The execution expires if it has not started by this time.
    carillon.v1.Execution.start_time When the current or last attempt started.
    carillon.v1.Execution.state The current state.
    carillon.v1.Execution.step The name of the step, if the execution is a step of its parent.
    carillon.v1.Execution.stop_error Why the current attempt could not be stopped. The execution stays RUNNING until the work ends, a handler's `max_overrun` has passed, or an operator abandons the attempt.
    carillon.v1.Execution.target On how many hosts the execution runs.
    carillon.v1.Execution.timeouts The timeouts that the request specified.
    carillon.v1.Execution.trace The trace that the execution belongs to.
    carillon.v1.Execution.waiting The reason why the execution is not running yet.
    carillon.v1.Execution.warnings Human-readable warnings about the request.
    carillon.v1.Execution.watched Whether the execution records a run of a watched job, which the cluster neither starts nor stops.
    carillon.v1.Execution.worker The name of the worker that runs or ran the last attempt.
    carillon.v1.Execution.worker_host The host of `worker`, if the attempt records one. See `Attempt.host`.
    carillon.v1.Execution.worker_lost_time When the cluster noticed that the worker had stopped responding. It is set only while the execution is RUNNING on such a worker.
    carillon.v1.ExecutionChanges What changed between a job's last success and a later execution.
    carillon.v1.ExecutionChanges.Change One difference between the two executions.
    carillon.v1.ExecutionChanges.Change.after The value in the execution, as text.
    carillon.v1.ExecutionChanges.Change.author The principal that made the change, if it is known.
    carillon.v1.ExecutionChanges.Change.before The value at the last success, as text.
    carillon.v1.ExecutionChanges.Change.job The job that the change belongs to. In a flow, this may be the job of a step.
    carillon.v1.ExecutionChanges.Change.kind The kind of thing that changed.
    carillon.v1.ExecutionChanges.Change.subject The name of the field, module, secret or parameter.
    carillon.v1.ExecutionChanges.Change.time When the change was made, if that is known.
    carillon.v1.ExecutionChanges.changes The differences.
    carillon.v1.ExecutionChanges.incomplete Whether some differences may be missing, because there are too many or a version is no longer kept.
    carillon.v1.ExecutionChanges.last_success The ID of the job's last successful execution before this one. It is empty if there is none.
    carillon.v1.ExecutionChanges.last_success_host The host that ran that execution, if it is known.
    carillon.v1.ExecutionChanges.last_success_time When that execution ended.
    carillon.v1.ExecutionProgress The progress that a handler has reported.
    carillon.v1.ExecutionProgress.message A description of the current activity.
    carillon.v1.ExecutionProgress.percent The percentage of the work that is done, from 0 to 100.
    carillon.v1.ExecutionService Creates, inspects and controls executions.
    carillon.v1.ExecutionService.AbandonExecution Ends the running attempt as LOST without waiting for its worker, and invalidates its lease. The process may still be running. The execution then continues as it would after any lost attempt.
    carillon.v1.ExecutionService.ApproveExecution Approves an execution that is waiting for approval.
    carillon.v1.ExecutionService.AwaitExecution Waits until an execution has ended, and returns it. At the call's deadline, it returns the execution in its current state.
    carillon.v1.ExecutionService.CancelExecution Cancels an execution. A waiting execution ends immediately. A running one receives SIGTERM, and SIGKILL after its grace period. A flow with cleanup steps ends when they have ended.
    carillon.v1.ExecutionService.CancelExecutions Starts an operation that cancels the selected executions.
    carillon.v1.ExecutionService.DeleteExecution Deletes an execution that has ended, and those of its ended parts that the caller may delete.
    carillon.v1.ExecutionService.DiscardExecutions Starts an operation that removes executions from the list of dead letters. The executions remain until retention deletes them.
    carillon.v1.ExecutionService.Enqueue Creates an execution of a job.
    carillon.v1.ExecutionService.EnqueueBatch Creates up to 10,000 executions. Either all of them are accepted, or none.
    carillon.v1.ExecutionService.FollowExecution Streams an execution's state changes, progress and log lines. The stream can resume from a position without a gap.
    carillon.v1.ExecutionService.GetExecution Returns an execution.
    carillon.v1.ExecutionService.GetExecutionChanges Returns what changed between the last success of an execution's job and the execution.
    carillon.v1.ExecutionService.GetFlow Returns the tree of steps, hosts and children below an execution.
    carillon.v1.ExecutionService.GetRunPlan Returns what a live execution will run and where, which is what an approval covers.
    carillon.v1.ExecutionService.ListExecutions Lists executions.
    carillon.v1.ExecutionService.ListLogs Returns the log lines of an attempt.
    carillon.v1.ExecutionService.ListOutcomes Returns the number of executions that ended in each minute of the last 24 hours, by outcome.
    carillon.v1.ExecutionService.PreviewRun Returns what a request would run and where, without creating anything.
    carillon.v1.ExecutionService.RefuseExecution Rejects an execution that is waiting for approval. The execution ends as CANCELLED, with the reason REFUSED.
    carillon.v1.ExecutionService.RequeueExecutions Runs ended executions again, as new executions. With a filter, the work is done by an operation.
    carillon.v1.ExecutionService.RunCommand Runs a one-off command without a job of its own. It requires the right to create command jobs.
    carillon.v1.ExecutionService.SearchLogs Searches the logs of one run, or of a job's recent runs, for a text. A call reads a limited amount, and its response says where it stopped.
    carillon.v1.Extend A request to postpone the deadline of a running attempt.
    carillon.v1.Extend.by The time from now until the new deadline, at most 24 hours. A deadline that is already later does not change.
    carillon.v1.Extend.execution The ID of the execution.
    carillon.v1.Extend.token The fencing token of the lease.
    carillon.v1.ExtendDeliveriesRequest.consumer The name of the consumer.
    carillon.v1.ExtendDeliveriesRequest.duration The time from now until the new deadline, at most 24 hours. The default is the consumer's `acknowledge_timeout`. A deadline never moves to an earlier time.
    carillon.v1.ExtendDeliveriesRequest.marks The deliveries to extend, at most 1,000. Their marks stay valid.
    carillon.v1.ExtendDeliveriesResponse.deadline_time The other deliveries stay in flight at least until this time.
    carillon.v1.ExtendDeliveriesResponse.unknown The deliveries that were no longer in flight, and were ignored.
    carillon.v1.ExtendLeaseRequest.extend The attempt and its extension.
    carillon.v1.ExtendLeaseRequest.last_grant The `grant` number of the last lease that the worker received. It has no effect in this request.
    carillon.v1.ExtendLeaseRequest.session The ID of the worker's session.
    carillon.v1.ExtendLeaseResponse.deadline_time The attempt's new deadline.
    carillon.v1.Fail Reports that an attempt did not succeed.
    carillon.v1.Fail.content_type The media type of `result`. The default is `application/json`.
    carillon.v1.Fail.error A description of the error. Text beyond 8 KiB is truncated.
    carillon.v1.Fail.events Events to publish when the attempt ends, even if it is retried.
    carillon.v1.Fail.execution The ID of the execution.
    carillon.v1.Fail.exit_code The exit code of the process, if it exited.
    carillon.v1.Fail.final If true, the execution is not retried.
    carillon.v1.Fail.hold Like `snooze`, but also prevents other executions of the same key, job, queue or pool from starting meanwhile.
    carillon.v1.Fail.outcome How the attempt ended.
    carillon.v1.Fail.reason A short reason for the end of the attempt. Text beyond 256 bytes is truncated.
    carillon.v1.Fail.report The worker's measurements of the attempt.
    carillon.v1.Fail.result Output that becomes the execution's result if this attempt is its last.
    carillon.v1.Fail.retry_after Retry after this delay, instead of the job's backoff.
    carillon.v1.Fail.signal The number of the signal that ended the process, or 0.
    carillon.v1.Fail.snooze Run the execution again after this delay. The attempt does not count against the retries.
    carillon.v1.Fail.token The fencing token of the lease.
    carillon.v1.Fail.unreadable Set by a gateway, like `Complete.unreadable`.
    carillon.v1.FailExecutionRequest.fail The report on the attempt.
    carillon.v1.FailExecutionRequest.last_grant The `grant` number of the last lease that the worker received. It has no effect in this request.
    carillon.v1.FailExecutionRequest.session The ID of the worker's session.
    carillon.v1.FailExecutionResponse.next_attempt_time The earliest start of the next attempt, if the execution is retried.
    carillon.v1.FailExecutionResponse.state The state of the execution after the report.
    carillon.v1.FailedPart The innermost part of a flow that failed.
    carillon.v1.FailedPart.end_reason The machine-readable reason why the part ended, such as `HOST_AWAY` or `NOT_A_LIST`.
    carillon.v1.FailedPart.error The beginning of the part's error message.
    carillon.v1.FailedPart.execution The ID of the part's execution. It is empty if the part could not be created.
    carillon.v1.FailedPart.job The name of the job that the part runs.
    carillon.v1.FailedPart.path The names of the hosts and steps that lead to the part, joined by slashes, such as `web1/check`.
    carillon.v1.FailedPart.state The state in which the part ended.
    carillon.v1.FetchRequest.consumer The name of the consumer.
    carillon.v1.FetchRequest.count The maximum number of deliveries to return, at most 1,000. The default is 100.
    carillon.v1.FetchRequest.wait How long to wait for the first delivery, at most 5 minutes. By default, the call does not wait.
    carillon.v1.FetchResponse.deliveries The deliveries. Each must be acknowledged or rejected before its deadline.
    carillon.v1.FetchResponse.gap The offsets that the consumer lost because retention deleted the events.
    carillon.v1.FieldChange A field whose value differs between two versions of a definition.
    carillon.v1.FieldChange.after The later value as text. It is empty if the field is no longer set.
    carillon.v1.FieldChange.before The earlier value as text. It is empty if the field was not set.
    carillon.v1.FieldChange.field The path of the field, such as `command` or `retry.retries`.
    carillon.v1.FlowNode One execution, step or host in the tree of a flow.
    carillon.v1.FlowNode.allow_failure Whether the node is a step that is allowed to fail.
    carillon.v1.FlowNode.away Whether the host has no worker that could run the execution.
    carillon.v1.FlowNode.canary Whether the node is a host in the canary wave.
    carillon.v1.FlowNode.depth The level of the node below the requested execution.
    carillon.v1.FlowNode.done_note Who treated the node as done, and the beginning of their note.
    carillon.v1.FlowNode.execution The execution, without its payload, result and attempts. A step or host that has not started has no ID and is BLOCKED.
    carillon.v1.FlowNode.host The name of the host, if the node is the run on one host.
    carillon.v1.FlowNode.item_number The position of the item in its list, counting from 1, if the node is an item of a step with `for_each`.
    carillon.v1.FlowNode.kept Whether the node completed before the flow was requeued, and so does not run again.
    carillon.v1.FlowNode.label A short name for the node: the name of its step, host or job, or the beginning of its item.
    carillon.v1.FlowNode.more_children Whether the node has children that the response omits.
    carillon.v1.FlowNode.needs The names of the steps that this step needs.
    carillon.v1.FlowNode.outputs The values that the step wrote to `$CARILLON_OUTPUT`.
    carillon.v1.FlowNode.parent The ID of the parent execution.
    carillon.v1.FlowNode.runs_always Whether the node is a step that runs whatever the outcome of the steps before it.
    carillon.v1.FlowNode.runs_on_failure Whether the node is a step that runs only after a failure.
    carillon.v1.FlowNode.skipped Whether the node did not run, because the flow ended or its condition was not met. Its execution then has no ID and is CANCELLED. Its end reason is CONDITION_NOT_MET if the step's `condition` was false, and BRANCH_SKIPPED if conditions skipped the steps that it needs.
    carillon.v1.FlowNode.step The name of the step, if the node is one.
    carillon.v1.FlowNode.treated_as_done Whether the node failed, and an operator has treated it as done. Its execution shows the failure.
    carillon.v1.FlowNode.wave The number of the host's wave, counting from 1. It is 0 if `kept` is set.
    carillon.v1.FlowStep One step of a flow, which runs a command or another job.
    carillon.v1.FlowStep.allow_failure If true, a failure of this step counts as a success for the flow and for the steps that need it.
    carillon.v1.FlowStep.command A shell command line or a script, to run instead of another job. It uses the settings of the job that defines the step, such as its user, environment, secrets and placement.
    carillon.v1.FlowStep.condition A filter of at most 1 KiB over `params.NAME`, `payload.PATH`, `results.STEP.PATH`, `outputs.STEP.NAME` and `backfill`. If it does not match when the step is ready, the step is skipped.
    carillon.v1.FlowStep.environment Environment variables for the step's command. They are added to the job's, and take precedence.
    carillon.v1.FlowStep.expect_reboot If true, the step's command reboots its host, and the step succeeds when the host is back with a new boot ID.
    carillon.v1.FlowStep.for_each A JSON pointer to a list, which makes the step run once for each item. It begins with `/payload` for a list in the step's payload, or with `/results/STEP` for a list in the result of an earlier step. `/outputs/STEP/NAME` selects an output that is a JSON list or has one item on each line.
    carillon.v1.FlowStep.inputs Up to 64 values that the step receives under these names, as parameters or else as variables. Each comes from `outputs.STEP.NAME`, `params.NAME`, `payload.PATH`, `item` or `item.PATH`.
    carillon.v1.FlowStep.job The name of the job to run. The default is the name of the step, unless the step has a `command`.
    carillon.v1.FlowStep.keep_background If true, the background processes of the step's command keep running after it has exited.
    carillon.v1.FlowStep.launcher The launcher that runs the step's command. It replaces the job's launcher and all its options.
    carillon.v1.FlowStep.launcher_options The options of the step's launcher. If the step uses the job's launcher, they are added to the job's options, and take precedence.
    carillon.v1.FlowStep.name The name of the step, which must be unique within the job.
    carillon.v1.FlowStep.needs The names of the steps that must complete first. This step receives their results in its lease. If no step of the flow has `needs` or `needs_nothing`, the steps run in the listed order.
    carillon.v1.FlowStep.needs_nothing If true, the step starts at once, like a step with `needs: []` in a job file. The flow's other steps then wait only for their own `needs`.
    carillon.v1.FlowStep.on A label selector for the workers that run this step. It replaces the flow's placement. In a flow that runs host by host, the step then runs on such a worker on behalf of the current host.
    carillon.v1.FlowStep.parallel The maximum number of the items of `for_each` that run at the same time. 0 means no limit.
    carillon.v1.FlowStep.payload The step's payload, as JSON of at most 16 KiB. The default is the payload of the flow.
    carillon.v1.FlowStep.repeat_on_change Whether a requeue repeats this completed step if its inputs then differ. The default is true.
    carillon.v1.FlowStep.retries The number of retries. The default is the number of the job that the step runs.
    carillon.v1.FlowStep.retry_delay The delay before the step's first retry. The default is the delay of the job that the step runs.
    carillon.v1.FlowStep.retry_scope To retry each command of a sub-flow, put `retries` on the sub-flow's own steps.
    carillon.v1.FlowStep.secrets Secrets that only this step's command receives, in addition to those of the job.
    carillon.v1.FlowStep.share_workspace Whether the step's job uses the run's workspace, if both jobs have `workspace`. The step then stays on the run's host. The default is true, unless that job has steps or the step leaves the run's host.
    carillon.v1.FlowStep.spread If true, the step and its items leave the run's host, and run on any host that the flow's placement selects. The default is false, unless the step's job chooses its own workers.
    carillon.v1.FlowStep.stop_on_error Whether the step's command stops at its first failure. The default is the job's setting.
    carillon.v1.FlowStep.timeout The time limit for each attempt of the step. The default is the limit of the job that the step runs.
    carillon.v1.FlowStep.undoes The earlier steps whose work this cleanup step undoes, so that a requeue has to repeat them. A cleanup step must have this field, `undoes_nothing` or `undoes_all`.
    carillon.v1.FlowStep.undoes_all If true, this cleanup step undoes the work of every step that it depends on.
    carillon.v1.FlowStep.undoes_nothing If true, this cleanup step undoes no work, for example because it only sends a message.
    carillon.v1.FlowStep.user The user that the step's command runs as. The default is the job's user.
    carillon.v1.FlowStep.when The outcomes under which the step runs. A step that runs on FAILURE or ALWAYS and has no `needs` waits for the flow's other steps.
    carillon.v1.FollowExecutionRequest.children If true, the stream also includes the states of the executions below this one. When the stream resumes from a `position`, each of these states is sent again.
    carillon.v1.FollowExecutionRequest.execution The ID of the execution.
    carillon.v1.FollowExecutionRequest.omit_logs If true, the stream omits log lines.
    carillon.v1.FollowExecutionRequest.part_logs If true, the stream also includes the log lines of the execution's steps, hosts and children. It then ends after the last part, which may outlive a cancelled execution.
    carillon.v1.FollowExecutionRequest.position The position of the last item that the client received. If it is empty, the stream starts at the beginning.
    carillon.v1.FollowExecutionResponse.execution The ID of the execution that the item belongs to.
    carillon.v1.FollowExecutionResponse.line A log line.
    carillon.v1.FollowExecutionResponse.position The position of this item. Pass it as `position` to resume immediately after the item.
    carillon.v1.FollowExecutionResponse.progress A progress report.
    carillon.v1.FollowExecutionResponse.state The execution after a change of its state.
    carillon.v1.FollowExecutionResponse.warnings Human-readable warnings about the request. Only the first message has them.
    carillon.v1.ForecastRequest.filter A filter expression that selects schedules, as for ListSchedules.
    carillon.v1.ForecastRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ForecastRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ForecastRequest.range The period to forecast. By default, it starts now and lasts 24 hours.
    carillon.v1.ForecastResponse.Item One upcoming scheduled run.
    carillon.v1.ForecastResponse.Item.due_time The scheduled time.
    carillon.v1.ForecastResponse.Item.job The name of the job.
    carillon.v1.ForecastResponse.Item.note A human-readable note on why the run will not or may not start, and on how a clock change affects it.
    carillon.v1.ForecastResponse.Item.outlook Whether the run is expected to be created.
    carillon.v1.ForecastResponse.Item.schedule The name of the schedule.
    carillon.v1.ForecastResponse.Item.skipped Whether the run will be skipped because of SkipDueTimes.
    carillon.v1.ForecastResponse.Item.usual_duration The median duration of the job's last five attempts that completed.
    carillon.v1.ForecastResponse.Item.zone The schedule's time zone.
    carillon.v1.ForecastResponse.items The scheduled runs in this page, soonest first.
    carillon.v1.ForecastResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ForgetHostRequest.host The name of the host.
    carillon.v1.ForgetHostResponse.warnings Human-readable warnings, such as the jobs that still name the host.
    carillon.v1.FreezeRecord A current or past freeze. ListSkips returns the runs that it skipped, as ranges with the freeze's ID.
    carillon.v1.FreezeRecord.end_time When the freeze ended. It is absent while the freeze is in effect.
    carillon.v1.FreezeRecord.ended_by The principal that ended the freeze. It is empty if the freeze ended automatically.
    carillon.v1.FreezeRecord.filter The filter expression that selects what is frozen.
    carillon.v1.FreezeRecord.id The unique ID of the freeze.
    carillon.v1.FreezeRecord.left_out The number of scheduled runs that the freeze skipped.
    carillon.v1.FreezeRecord.made_up The number of skipped runs that `UnfreezeRequest.make_up` has started or buffered so far.
    carillon.v1.FreezeRecord.pause Who started the freeze, when, why and until when.
    carillon.v1.FreezeRecord.scope What the freeze stops.
    carillon.v1.FreezeRecord.touches The number of schedules, and of queues or jobs, that the freeze matched when it began.
    carillon.v1.FreezeRequest.filter A filter expression that selects the schedules, queues or modules of the scope, or the jobs if the scope is EVERYTHING. An empty filter selects all of them.
    carillon.v1.FreezeRequest.note The reason for the freeze, at most 1,024 bytes.
    carillon.v1.FreezeRequest.permanent If true, the freeze is meant to last, so the watchdog does not report it as forgotten. It cannot be combined with `until_time`.
    carillon.v1.FreezeRequest.scope What the freeze stops. The default is EVERYTHING.
    carillon.v1.FreezeRequest.until_time When the freeze ends automatically, at most 366 days from now. If it is absent, the freeze lasts until Unfreeze.
    carillon.v1.FreezeRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.GetBundleRequest.hash The SHA-256 hash of the bundle.
    carillon.v1.GetCalendarRequest.calendar The name or ID of the calendar.
    carillon.v1.GetConsumerRequest.consumer The name of the consumer.
    carillon.v1.GetDisplayNamesRequest.principals The principals, at most 1,000.
    carillon.v1.GetEndpointsRequest.include_urls If true, the response includes `urls`.
    carillon.v1.GetEndpointsRequest.known_tag The `tag` of this node's previous response. If the response would be the same, the node first waits up to 10 seconds for a change.
    carillon.v1.GetEventRequest.event The ID of the event, or `#` followed by its offset.
    carillon.v1.GetEventTypeRequest.event_type The name of the event type.
    carillon.v1.GetExecutionChangesRequest.execution The ID of the execution.
    carillon.v1.GetExecutionRequest.execution The ID of the execution.
    carillon.v1.GetExecutionRequest.include_logs If true, the response includes the log in `logs`.
    carillon.v1.GetExecutionRequest.omit_payload If true, the response omits the payload.
    carillon.v1.GetFlowRequest.depth The number of levels below the execution to return. 0 means all levels.
    carillon.v1.GetFlowRequest.execution The ID of the execution at the top of the tree.
    carillon.v1.GetFlowRequest.page_size The maximum number of nodes in the page, at most 1,000. The default is 1,000.
    carillon.v1.GetFlowRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.GetFlowResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.GetFlowResponse.nodes The nodes in this page. Parents come before their children.
    carillon.v1.GetHostRequest.host The name of the host.
    carillon.v1.GetIssuerRequest.issuer The name or ID of the issuer.
    carillon.v1.GetJobRequest.job The name or ID of the job.
    carillon.v1.GetJobVersionRequest.job The name or ID of the job.
    carillon.v1.GetJobVersionRequest.version The number of the version.
    carillon.v1.GetModuleRequest.module The name or ID of the module.
    carillon.v1.GetNoticeChannelRequest.channel The name of the channel.
    carillon.v1.GetOperationRequest.operation The ID of the operation.
    carillon.v1.GetPoolRequest.pool The name or ID of the pool.
    carillon.v1.GetQueueRequest.queue The name of the queue.
    carillon.v1.GetRunPlanRequest.execution The ID of a live execution.
    carillon.v1.GetScheduleRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.GetSecretKeysRequest.local If true, only the node that responds is examined, which works without a leader.
    carillon.v1.GetSecretRequest.secret The name of the secret.
    carillon.v1.GetSignInOptionsRequest.browser_login If true, the response describes a browser login for the call's bearer token, which the caller has just generated. Repeat the call until the login is confirmed.
    carillon.v1.GetSignInOptionsRequest.issuer The name of an issuer whose `authorization_url` to return. The call then fails if the provider's configuration or keys cannot be read.
    carillon.v1.GetStatusRequest.alerts If true, the response includes `alerts` and `alert_counts`, based on the state of the node that responds.
    carillon.v1.GetStatusRequest.local If true, the node reports only what it knows itself, without contacting the other nodes.
    carillon.v1.GetStatusRequest.omit_jobs If true, alerts about jobs are omitted, which saves a scan of all jobs. It applies only with `alerts`.
    carillon.v1.GetTeamRequest.team The name or ID of the team.
    carillon.v1.GetWorkerRequest.worker A session ID or a worker's name. If several sessions have the name, it refers to the only one that is connected.
    carillon.v1.HandlerName A handler that a worker can run.
    carillon.v1.HandlerName.bundle The hash of the bundle that contains the handler.
    carillon.v1.HandlerName.module The module that the handler belongs to. It is empty for jobs without a module.
    carillon.v1.HandlerName.name The name of the handler. With `module`, `*` means all of the module's handlers.
    carillon.v1.HandlerName.version The version of the handler, which is recorded with each attempt.
    carillon.v1.HeldLease Identifies a lease that a worker holds.
    carillon.v1.HeldLease.ended Whether the attempt has ended, and the worker is still waiting for the response to its `Complete` or `Fail`.
    carillon.v1.HeldLease.execution The ID of the execution.
    carillon.v1.HeldLease.token The fencing token of the lease.
    carillon.v1.Hello Describes a worker and the work that it accepts. It opens or resumes a session.
    carillon.v1.Hello.any_handler If true, the worker receives every job of its queues, and not only those in `handlers`. It is meant for workers that download the bundles of modules.
    carillon.v1.Hello.capabilities The runtimes, features and users that the worker's host supports.
    carillon.v1.Hello.capacity The maximum number of attempts that the worker runs at the same time.
    carillon.v1.Hello.handlers The handlers that the worker can run.
    carillon.v1.Hello.held The leases that the worker still holds, when it resumes a session.
    carillon.v1.Hello.host The name of the worker's host.
    carillon.v1.Hello.isolation The isolation features that the host enforces, such as `namespaces`, `cgroups` and `network`.
    carillon.v1.Hello.labels The worker's labels, which placements select by.
    carillon.v1.Hello.last_grant The `grant` number of the last lease that the worker received, or 0 if there is none.
    carillon.v1.Hello.name The name of the worker. Required.
    carillon.v1.Hello.process The process ID of the worker.
    carillon.v1.Hello.queues The queues from which the worker takes executions.
    carillon.v1.Hello.session The ID of the session to resume. Leave it empty to open a new session.
    carillon.v1.Hello.ttl This field has no effect, because the setting `session_ttl` applies.
    carillon.v1.Hello.unanswered The sequence numbers of the requests that have no result yet. This field has no effect: send those requests again.
    carillon.v1.Hello.version The version of the worker's software.
    carillon.v1.Hold A handler's request that related executions do not start for a while, for example because a service is overloaded.
    carillon.v1.Hold.name The name of the key, job, queue or pool. The default is the execution's own, and any other name is rejected.
    carillon.v1.Hold.scope Which executions are held.
    carillon.v1.Hold.span The duration of the hold, at most 24 hours.
    carillon.v1.HoldRecord A hold that a handler has set, which prevents related executions from starting.
    carillon.v1.HoldRecord.execution The ID of the execution whose handler set the hold.
    carillon.v1.HoldRecord.id The unique ID of the hold.
    carillon.v1.HoldRecord.job The job of that execution.
    carillon.v1.HoldRecord.name The name of the key, job, queue or pool that is held.
    carillon.v1.HoldRecord.queue The queue of that execution.
    carillon.v1.HoldRecord.scope Which executions are held.
    carillon.v1.HoldRecord.start_time When the hold began.
    carillon.v1.HoldRecord.until_time When the hold ends.
    carillon.v1.Host A machine, identified by the `host` label of its workers.
    carillon.v1.Host.Work An attempt that needs the host, or a run of a flow that has begun there and has steps left for it.
    carillon.v1.Host.Work.execution The ID of the execution.
    carillon.v1.Host.Work.job The name of the job.
    carillon.v1.Host.Work.obstacle A human-readable reason why the work cannot end by itself, such as a pending approval.
    carillon.v1.Host.Work.start_time When the attempt or run began.
    carillon.v1.Host.Work.usual_end_time When the work ends if it takes its usual duration. It is absent if that duration is unknown.
    carillon.v1.Host.aliases The other names of the same machine, at most 100. They share its maintenance. Only GetHost and PreviewDrain set this field.
    carillon.v1.Host.away_reason The reason why the host is away.
    carillon.v1.Host.away_time When the host went away. It is absent while the host is online.
    carillon.v1.Host.boot_time When the host last booted.
    carillon.v1.Host.capacity The number of attempts that the host's workers can run at the same time.
    carillon.v1.Host.connection How workers reach the host, if it was added with AddHost. `labels` then has the labels of that call.
    carillon.v1.Host.connection_test The state of the connection's test, if the host has a connection.
    carillon.v1.Host.create_time When the host was added to the list.
    carillon.v1.Host.definition The labels and the connection of the last AddHost call. A host keeps them when it gets a worker: its workers then have these labels besides their own, and `connection` is absent.
    carillon.v1.Host.drained Output only. If true, nothing runs on the host, and nothing starts there until its maintenance ends.
    carillon.v1.Host.expire_time When a host that is away is removed from the list automatically. It is absent if the host stays until ForgetHost is called.
    carillon.v1.Host.jobs The jobs that are placed on this host by name or label, at most 100. Only GetHost sets this field.
    carillon.v1.Host.labels The labels of the host's newest worker.
    carillon.v1.Host.maintenance Output only. The host's maintenance. It is absent while the host is in service.
    carillon.v1.Host.name The name of the host.
    carillon.v1.Host.owners The teams that can use the host. It is absent if none can.
    carillon.v1.Host.running The number of attempts that the cluster considers to be running on the host.
    carillon.v1.Host.software_version The software version of the host's newest worker.
    carillon.v1.Host.state Whether the host is online.
    carillon.v1.Host.work Output only. The work that a drain waits for, oldest first and at most 100. Only GetHost and PreviewDrain set this field.
    carillon.v1.Host.workers The names of the host's workers, at most 100. For a host that is away, these are its last workers.
    carillon.v1.HostConnection How workers run commands on a host that has no worker of its own.
    carillon.v1.HostConnection.launcher The name of the launcher, such as `ssh`. Required.
    carillon.v1.HostConnection.options The launcher's options. For `ssh`, the option `host` defaults to the name of the host.
    carillon.v1.HostConnection.secret The secret with the private key, which the launcher receives and the command does not. If the secret is limited to modules, only their jobs run on the host.
    carillon.v1.HostConnection.users Up to 64 further accounts that a job or a step may choose as its `user`, or `*` for any. The launcher `ssh` switches to them with `sudo`.
    carillon.v1.HostConnection.worker_selector Selects the workers that may connect to the host, like `Placement.required`. By default, every worker that offers the launcher may.
    carillon.v1.HostOwners The teams whose jobs may run on a host. Jobs that only the cluster's operators can change may run on every host.
    carillon.v1.HostOwners.shared If true, every team can use the host. It cannot be combined with `teams`.
    carillon.v1.HostOwners.teams The teams to which the host is given, at most 64.
    carillon.v1.HostService Reports which hosts are online or away.
    carillon.v1.HostService.AddHost Adds a host that workers reach through a launcher, or replaces its labels and connection. The cluster then tests the connection: call GetHost until `connection_test.execution` is empty.
    carillon.v1.HostService.AssignHost Gives a host to teams, shares it with all teams, or takes it away from them. The host need not have joined yet. Attempts that are running there continue.
    carillon.v1.HostService.DrainHost Puts a host into maintenance, in which it gets no new work, even after a restart. For a host that is already in maintenance, it changes only the fields that the request sets.
    carillon.v1.HostService.ForgetHost Removes a host that has no worker from the list, and from future runs on multiple hosts. The host is listed again if it returns. Removing a host that was added with AddHost requires the admin role.
    carillon.v1.HostService.GetHost Returns a host.
    carillon.v1.HostService.ListHosts Lists the hosts that have a worker and those that are away, ordered by name.
    carillon.v1.HostService.PreviewDrain Returns what a maintenance of the host would disturb, and when it would disturb nothing. It considers only the jobs that the caller may see.
    carillon.v1.HostService.ResumeHost Ends a host's maintenance, if it has one.
    carillon.v1.Incident The problems that have one cause and are reported together. An incident is about a job if `job` is set, otherwise about a host if `host` is set, and otherwise about the cluster.
    carillon.v1.Incident.acknowledge_time When the incident was acknowledged. It is absent if the incident is not acknowledged.
    carillon.v1.Incident.acknowledged_by The principal that acknowledged the incident.
    carillon.v1.Incident.check The name of the check that found the problem, such as `disk` or `certificate`. It is empty for the incident of a job.
    carillon.v1.Incident.host The host that the incident is about, or on which the job's problem occurred.
    carillon.v1.Incident.id The ID of the incident.
    carillon.v1.Incident.job The name of the job that the incident is about.
    carillon.v1.Incident.job_count The number of affected jobs.
    carillon.v1.Incident.jobs The names of the affected jobs, at most 100.
    carillon.v1.Incident.next_step A human-readable suggestion for fixing the problem.
    carillon.v1.Incident.note The note of the acknowledgement.
    carillon.v1.Incident.silence_end_time When the silence that covers the incident ends. It is absent if the incident is not silenced.
    carillon.v1.Incident.start_time When the incident began.
    carillon.v1.Incident.summary A human-readable description of the problem.
    carillon.v1.IndexedLabel An execution label that is indexed for fast searches.
    carillon.v1.IndexedLabel.key The label's key.
    carillon.v1.IndexedLabel.pointer A JSON pointer (RFC 6901) into the payload. A string, number or boolean at that location becomes the label's value, unless the request sets the label itself.
    carillon.v1.InheritedValues The values that a step inherits from the parameters of one flow.
    carillon.v1.InheritedValues.schema A JSON Schema for `values`.
    carillon.v1.InheritedValues.values A JSON object with the values.
    carillon.v1.Interval A fixed interval between scheduled runs.
    carillon.v1.Interval.anchor_time The time from which the intervals are counted. The default is the schedule's start time, or else its creation time.
    carillon.v1.Interval.every The length of the interval, as a number of units.
    carillon.v1.Interval.unit The unit of `every`.
    carillon.v1.Isolation A namespace for the isolation modes.
    carillon.v1.Issuer An OpenID Connect provider whose signed tokens the cluster trusts.
    carillon.v1.Issuer.audience A value of the `aud` claim that is accepted besides `client_id` in the tokens of programs and proxies.
    carillon.v1.Issuer.bound_claims The claims that every token must have, at most 16. A key is a claim's name or a JSON pointer. In a value, `*` matches any text.
    carillon.v1.Issuer.client_id The console's client ID at the provider. Without it, the sign-in page does not offer this issuer, and `audience` and `bound_claims` are required.
    carillon.v1.Issuer.client_secret_name The name of the secret that contains the client secret. Leave it empty for a public client.
    carillon.v1.Issuer.create_time Output only. When the issuer was created.
    carillon.v1.Issuer.creator Output only. The principal that created the issuer.
    carillon.v1.Issuer.description A description of the issuer.
    carillon.v1.Issuer.groups_claim The claim that lists a user's groups, as a name or a JSON pointer. The default is `groups`.
    carillon.v1.Issuer.id Output only. The unique ID of the issuer.
    carillon.v1.Issuer.labels Labels for selecting the issuer in filters.
    carillon.v1.Issuer.name The name of the issuer in principals and on the sign-in page, at most 32 characters. Required.
    carillon.v1.Issuer.proxy The proxy for requests to the provider, such as `http://HOST:PORT`.
    carillon.v1.Issuer.scopes The scopes that the console requests besides `openid`, `profile` and `email`, at most 16.
    carillon.v1.Issuer.sign_in_lifetime How long a sign-in lasts, at most twelve hours. The default is twelve hours with `client_id`, and one hour without it.
    carillon.v1.Issuer.trusted_certificates CA certificates in PEM format, which are trusted for the provider in addition to the system's.
    carillon.v1.Issuer.update_time Output only. When the issuer was last changed.
    carillon.v1.Issuer.url The provider's URL, exactly as in the `iss` claim of its tokens. It must use HTTPS unless it is a loopback address. Required.
    carillon.v1.Issuer.version Output only. The version of the issuer, which increases with each change.
    carillon.v1.ItemError The error for one item of a larger request, in the form that a call for that item alone would return.
    carillon.v1.ItemError.code The gRPC status code.
    carillon.v1.ItemError.field The path of the invalid field, if there is one.
    carillon.v1.ItemError.message A human-readable description of the error.
    carillon.v1.ItemError.reason A stable, machine-readable reason in upper case, such as `QUEUE_FULL`.
    carillon.v1.ItemError.retry_after How long to wait before a retry, if a retry can help.
    carillon.v1.Job The definition of a command, handler or flow, with the rules for running it.	An execution keeps the version of the job that it was created with, with two exceptions: waiting executions follow a change of the placement, and waiting executions of a module's job follow the newest version. Neither exception applies once a run is fixed, which happens when it is approved or when its first step, host or child can start.
    carillon.v1.Job.approval Make each execution wait until somebody with this role approves it.
    carillon.v1.Job.at_boot Run once on each eligible host after the host has booted, like `@reboot` in cron.
    carillon.v1.Job.await_work Wait up to ten seconds for work that a handler has not awaited, and fail the attempt if it fails or does not end. Default: true.
    carillon.v1.Job.bundle Output only. The hash of the bundle that new executions use.
    carillon.v1.Job.child_policy What happens when a step, a child execution or one host's part of a multi-host run does not succeed. Default: `continue` for a job that runs on multiple hosts, otherwise `fail-parent`.
    carillon.v1.Job.cleanup_scope Set `undoes: none` on a step that only reports a failure.
    carillon.v1.Job.coalesce Keep at most one unfinished execution for each event key. When it ends, one more starts with the newest event that arrived in the meantime.
    carillon.v1.Job.command A shell command line or a script, to run instead of a handler.	It is run by `shell`, unless it begins with `#!`. By default, a command has no timeout, no retries and no limit on the size of files.
    carillon.v1.Job.concurrency Limits on the number of executions that run at the same time.
    carillon.v1.Job.config JSON that is passed to every execution.	A handler reads it from the file `$CARILLON_CONFIG`.
    carillon.v1.Job.counts Output only. The number of the job's executions that are WAITING, that are RUNNING, and that have ended in each final state. A run with its hosts, items and command steps counts once.
    carillon.v1.Job.create_time Output only. When the job was created.
    carillon.v1.Job.creator Output only. The principal that created the job.
    carillon.v1.Job.deduplication What happens to a new execution when another one already holds its deduplication key.	Without `key_pointer`, `key` or a request's `dedup_key`, executions with equal payloads are duplicates.
    carillon.v1.Job.defaults_version Output only. The machine version whose defaults the definition has, or 0 for those before version 13.
    carillon.v1.Job.description A description of what the job does.
    carillon.v1.Job.directory The absolute path of the working directory. Default: the user's home for a command, and a new directory for a handler.
    carillon.v1.Job.disabled Output only. Who disabled the job, when and why. It is absent if the job is disabled by its own definition.
    carillon.v1.Job.edition Optional, and without effect. The only valid value is 2027.
    carillon.v1.Job.enabled Allow the job's executions to start. Default: true.	A job that an operator has disabled stays disabled through later deploys of its module.
    carillon.v1.Job.environment Environment variables for the command or handler. Their values are not expanded.
    carillon.v1.Job.event Run the job for each event with this name, such as `vm.created`. In a pattern, `*` matches one part, and a trailing `**` matches one or more.	Such a job is a listener. If a manifest lists the job under `listeners`, and this field is empty, the manifest's event and options apply.
    carillon.v1.Job.exact_integers A function receives integers beyond 2^53 as `bigint`; convert them with `Number()` if needed.
    carillon.v1.Job.expect_reboot The command reboots its host. The attempt succeeds when the host is back with a new boot ID.	The attempt fails if the command does, or if the host has not booted within the attempt's timeout, or within 30 minutes if there is none. In a flow, set the field on the step that reboots.
    carillon.v1.Job.fairness_pointer A JSON pointer to a key in the payload, such as /tenant. Executions with different keys take turns to start.
    carillon.v1.Job.fairness_weight The weight, from 1 to 1000, of a fairness key that has no weight of its own. A key with twice the weight gets twice as many starts. Default: 1.
    carillon.v1.Job.filter A filter that selects the events that start the job, such as `payload.size > 10`.
    carillon.v1.Job.handler The code to run: a file in the module, a function in a file (`jobs/sync.py#run`), or the name of a handler that workers provide.	A job needs a handler, a command or steps.
    carillon.v1.Job.health Output only. The job's health. Only GetJob and ListJobs set this field.
    carillon.v1.Job.id Output only. The unique ID of the job.
    carillon.v1.Job.import_record Hashes of what `clusterctl import` last imported, which let the next import tell a change in the file from an operator's edit. Other clients pass this field on unchanged.	If a job has this field and was created disabled, you can still run the job manually to try it out. Its scheduled runs are skipped.
    carillon.v1.Job.include_parts Also start the job for the execution events of each host of a multi-host run, in addition to the event of the whole run. Default: false.
    carillon.v1.Job.indexed_labels Up to four execution labels to index for fast searches. If you add a JSON pointer, the label's value is read from that place in the payload.
    carillon.v1.Job.inherit_values Use a step's `inputs` to choose the values that the step receives.
    carillon.v1.Job.input The standard input of the command. Default: the payload.
    carillon.v1.Job.interruption_uses_retry Set `onLost: fail` if an interrupted attempt must not be repeated.
    carillon.v1.Job.isolation The isolation mode, which decides whether the job runs in a sandbox. Default: `host`.
    carillon.v1.Job.keep_background Leave background processes running after the command has exited, as cron does.	The attempt ends when its command exits. This field cannot be combined with `wait_for_background` or a sandbox.
    carillon.v1.Job.labels Labels for finding the job in lists.
    carillon.v1.Job.last_execution Output only. The ID of the job's last execution.
    carillon.v1.Job.last_failure Output only. The most recent execution that ended as FAILED, TIMEOUT or EXPIRED.
    carillon.v1.Job.last_run_time Output only. When the job last ran.
    carillon.v1.Job.last_state Output only. The state of the execution that ended most recently.
    carillon.v1.Job.last_success Output only. The most recent execution that ended as COMPLETED.
    carillon.v1.Job.launcher The launcher that runs the command, such as `podman`, `ssh` or `http`. Without a launcher, the command runs on the worker's host.	Executions wait for a worker that has the launcher. Steps with a command also use it.
    carillon.v1.Job.launcher_options The launcher's options, such as `image=reports:3` for `podman` or `host=db1` for `ssh`.
    carillon.v1.Job.logs How much log output each attempt keeps.
    carillon.v1.Job.masking What is masked in the job's logs, in addition to its secrets.
    carillon.v1.Job.may_move Let a run continue on another host if its host is away for ten seconds. Otherwise the run waits five minutes, and then fails. Default: false.
    carillon.v1.Job.module The module whose files the job runs, by name or ID.	The job uses each new version of the module, does not run while the module is disabled, and is deleted when the module is deleted.
    carillon.v1.Job.name The job's name: letters, digits, dots, dashes and underscores. Required.
    carillon.v1.Job.next_run_skipped Output only. Whether the run at `next_run_time` will be skipped because of SkipDueTimes.
    carillon.v1.Job.next_run_time Output only. The time of the job's next scheduled run.
    carillon.v1.Job.notify Who is notified when the job is unhealthy, and about what.
    carillon.v1.Job.order_group After an outage, start the late runs of all jobs in this group in their scheduled order.	A late run waits for each earlier run to end, but at most for the time between their scheduled times. A run that is on time waits only for one that started late. Each module has its own groups.
    carillon.v1.Job.owner Output only. The `owner` of the ApplyJobs call that created the job.
    carillon.v1.Job.payload_schema A JSON Schema (2020-12) that every payload must satisfy.	A top-level property with `"x-variable": true` is a parameter: the job receives its value, or else its `default`, in the environment variable of that name.
    carillon.v1.Job.placement The workers that may run the job.
    carillon.v1.Job.pools Up to 8 pools from which each attempt takes units. An attempt starts only when all the units that it needs are free.
    carillon.v1.Job.priority The priority, from 1 (highest) to 9 (lowest). Default: 5.
    carillon.v1.Job.queue The queue in which the job's executions wait. Default: the queue named `default`.
    carillon.v1.Job.rate The maximum rate at which attempts start, such as 10/s or 100/5m. Starts are evenly spaced.
    carillon.v1.Job.reenter How many more times, up to 1000, the job may run for events that its own execution caused, directly or through other listeners. Default: 0.
    carillon.v1.Job.repeat_on_change Set `repeatOnChange` on the steps instead.
    carillon.v1.Job.resources Resource limits for each attempt.
    carillon.v1.Job.retention How long the job's finished executions are kept. The cluster's settings apply to whatever is not set here.
    carillon.v1.Job.retry When a failed attempt is retried.
    carillon.v1.Job.reuse Keep the process of a handler function for the job's next attempts, so that they start faster.	A process serves one version of the job with one set of secrets, one attempt at a time. It ends after an attempt that fails or is stopped, and after a minute without an attempt.
    carillon.v1.Job.runtime Output only. The runtime that a worker needs if the handler is a function: `typescript`, `javascript` or `python`.
    carillon.v1.Job.schedule When the job runs: a cron expression (minute, hour, day, month and weekday), `@every 10m`, `@daily` or `@reboot`.	This field is the job's schedule named `default`. Clearing it deletes that schedule.
    carillon.v1.Job.secrets The secrets that the job receives.
    carillon.v1.Job.shell The absolute path of the shell that runs the command. Default: /bin/sh.
    carillon.v1.Job.ssh_hosts Let a run on many hosts, or a selector that only excludes hosts, reach the SSH hosts that the job may use. Otherwise the selector must name an SSH host or one of its labels. Default: true.
    carillon.v1.Job.steps Up to 100 steps to run instead of a command or handler. Each step runs a command or another job, and starts after the steps that it depends on.	If the job also runs on several hosts, all of its steps run on each host.
    carillon.v1.Job.stop_on_error Stop the command at its first failure, also in a pipeline, like `set -e` and `pipefail`. Default: true.
    carillon.v1.Job.strict_outputs Use a step's `inputs` to say which step each value comes from.
    carillon.v1.Job.success_exit_codes Exit codes from 1 to 255 that count as success, in addition to 0.
    carillon.v1.Job.target How many of the matching hosts run the job: `all`, a number, or `one` (an ordinary run on a single host). Default: one.
    carillon.v1.Job.timeouts Time limits for attempts and executions.
    carillon.v1.Job.update_time Output only. When the job was last changed.
    carillon.v1.Job.used_by Output only. The names of up to 100 jobs that have a step that runs this job. Only GetJob sets this field.
    carillon.v1.Job.user The user that the job runs as. Default: the worker's user.	Executions wait for a worker that is allowed to switch to this user.
    carillon.v1.Job.usual_duration Output only. The median duration of the last five attempts that completed.
    carillon.v1.Job.version Output only. The version of the job, which increases with each change.
    carillon.v1.Job.wait_for_background Wait for background processes to exit instead of killing them.
    carillon.v1.Job.warning_details Output only. The entries of `warnings` with their codes, in the same order.
    carillon.v1.Job.warnings Output only. Human-readable warnings, such as a disabled module that prevents the job from running.
    carillon.v1.Job.watched Only watch the job: something else starts it, such as cron, and reports each run.	The cluster never starts a watched job, and its schedules say when a run is expected. Settings for starting and stopping runs, such as retries and timeouts, apply once the job is no longer watched.
    carillon.v1.Job.workspace Give each run a directory that the steps on its host share. The run then never moves.	The directory is named in `$CARILLON_WORKSPACE`. A step that runs another job sees it only if that job also has this setting. It is removed when the run completes, and is otherwise kept for 24 hours.
    carillon.v1.Job.writable_paths Absolute paths that a sandboxed job may write to, in addition to its own directory.
    carillon.v1.Job.zone The IANA time zone of the schedule, such as Europe/Berlin. Default: UTC.
    carillon.v1.JobHealth The health of a job. If the job has several problems, this message describes the most urgent one.
    carillon.v1.JobHealth.cause The error of the failed run, the reason why the execution is waiting, or who disabled the job and why.
    carillon.v1.JobHealth.count The number of consecutive runs that failed or were skipped.
    carillon.v1.JobHealth.detail A code that gives more detail on the reason.
    carillon.v1.JobHealth.execution The ID of the execution to inspect, if there is one.
    carillon.v1.JobHealth.host The host of that execution, if it is known.
    carillon.v1.JobHealth.limit The time limit that was exceeded.
    carillon.v1.JobHealth.message A human-readable description of the problem. It is empty for a healthy job.
    carillon.v1.JobHealth.next_command The `clusterctl` command that addresses the problem, which is the first one in `next_step`. It is empty if the next step lies outside the cluster.
    carillon.v1.JobHealth.next_step A human-readable suggestion for fixing the problem. GetJob also sets it for a healthy job if an earlier run has left work undone.
    carillon.v1.JobHealth.reason The reason why the job is unhealthy.
    carillon.v1.JobHealth.rerun The ID of the execution that is repeating the failed run now, if there is one.
    carillon.v1.JobHealth.since_time When the problem began: the first failure, the start of the run or wait, or the start of the period without a success.
    carillon.v1.JobHealth.state The job's overall health.
    carillon.v1.JobHealth.step The step of a flow that is waiting or has lost its worker.
    carillon.v1.JobHealth.subject The schedule, queue, module, freeze or job that the reason refers to.
    carillon.v1.JobHealth.usual_duration The usual duration of the job's attempts.
    carillon.v1.JobHealth.watched Whether the job is watched, so that the cluster cannot start, repeat or stop its runs.
    carillon.v1.JobNotice A notification about one job, for one recipient.
    carillon.v1.JobNotice.attempt The number of the attempt.
    carillon.v1.JobNotice.changes What changed since the job's last success. It is set only in the messages about a failure.
    carillon.v1.JobNotice.count The number of changes that the notification covers. A waiting notification is merged into the next one of the same job and kind.
    carillon.v1.JobNotice.end_time When the notification was delivered, discarded or superseded.
    carillon.v1.JobNotice.error The attempt's error, or the reason why the execution is waiting.
    carillon.v1.JobNotice.execution The ID of the execution that the notification is about.
    carillon.v1.JobNotice.exit_code The exit code of the attempt's process.
    carillon.v1.JobNotice.first_time When the first of those changes happened.
    carillon.v1.JobNotice.health The problem that the notification is about. It is absent for RECOVERED, APPROVAL_WANTED and OUTPUT.
    carillon.v1.JobNotice.host The host on which the attempt ran.
    carillon.v1.JobNotice.id The unique ID of the notification.
    carillon.v1.JobNotice.incident The incident that the notification belongs to. It is absent for APPROVAL_WANTED, OUTPUT and SUMMARY.
    carillon.v1.JobNotice.job The name of the job. It is empty if the backlog was full, in which case this record replaces `count` notifications about various jobs. It is also empty for a finding about the cluster.
    carillon.v1.JobNotice.job_id The ID of the job.
    carillon.v1.JobNotice.kind The kind of notification.
    carillon.v1.JobNotice.last_error The reason why the recipient's last message was not delivered, or the setting that is missing to send one.
    carillon.v1.JobNotice.last_success_time When the job last succeeded.
    carillon.v1.JobNotice.limit The `longer_than`, `start_within` or `success_within` limit that was exceeded.
    carillon.v1.JobNotice.message_id The ID of the message that contains the notification.
    carillon.v1.JobNotice.module The name of the job's module, if it has one.
    carillon.v1.JobNotice.next_try_time When the next delivery attempt is made.
    carillon.v1.JobNotice.reason A code for the cause. For FAILED, it is FAILED, TIMEOUT, ATTEMPT_LOST, POISONED, MAY_HAVE_RUN or CLEANUP_FAILED. For DID_NOT_START, it is WAITING, EXPIRED, MISSED, QUEUE_FULL, OVERLAP or REPLACED. For OUTPUT, it is the same as for FAILED if the run failed, and otherwise empty.
    carillon.v1.JobNotice.recipient An email address, or the name of a channel.
    carillon.v1.JobNotice.reminder Whether the recipient has been notified of this problem before. See `NotifyPolicy.remind_every`.
    carillon.v1.JobNotice.shortened Whether the log, the error and the command were omitted because the receiver rejected the full message.
    carillon.v1.JobNotice.state The state of the delivery.
    carillon.v1.JobNotice.summary The text of a SUMMARY. Its first line is the subject.
    carillon.v1.JobNotice.time When the reported change happened.
    carillon.v1.JobNotice.tries The number of delivery attempts.
    carillon.v1.JobRevision One version of a job's definition, and the change that led to it.
    carillon.v1.JobRevision.author The principal that made the change. It is empty if the change predates release 0.4.0.
    carillon.v1.JobRevision.cause The operation that created the version.
    carillon.v1.JobRevision.changes The differences from the previous version.
    carillon.v1.JobRevision.commit The `commit` of the ApplyJobs call that made this version.
    carillon.v1.JobRevision.create_time When the version was created.
    carillon.v1.JobRevision.job The job's definition at this version. Only GetJobVersion sets this field.
    carillon.v1.JobRevision.restored_version The version that was restored, if the cause is ROLLED_BACK.
    carillon.v1.JobRevision.rollback_changes What a rollback to this version would change now. Only GetJobVersion sets this field, and only if `schedules_recorded` is true.
    carillon.v1.JobRevision.schedules The job's schedules at this version. Only GetJobVersion sets this field.
    carillon.v1.JobRevision.schedules_recorded Whether the version includes all of the job's schedules. It does not if release 0.4.0 stored it, or if the job had more than 100 schedules or 256 KiB of them.
    carillon.v1.JobRevision.version The number of the version.
    carillon.v1.JobService Manages job definitions, and runs jobs on demand.
    carillon.v1.JobService.ApplyJobs Creates, updates and deletes several jobs atomically. With `validate_only`, it returns the differences without applying them.
    carillon.v1.JobService.CreateJob Creates a job.
    carillon.v1.JobService.DeleteJob Deletes a job and its schedules. Its finished executions remain until retention deletes them. The operators of the job's team may call it too, unless the job has an approval rule.
    carillon.v1.JobService.DisableJob Disables a job. Its scheduled runs are skipped, its waiting executions keep waiting, and its running attempts continue.
    carillon.v1.JobService.EnableJob Enables a job, so that its executions can start.
    carillon.v1.JobService.ExecuteJob Runs a job now, and optionally waits for the result.
    carillon.v1.JobService.GetJob Returns a job.
    carillon.v1.JobService.GetJobVersion Returns one retained version of a job, with its definition.
    carillon.v1.JobService.ListJobDays Returns daily totals of outcomes and durations. They remain available after retention has deleted the executions.
    carillon.v1.JobService.ListJobVersions Lists the retained versions of a job, newest first, with who changed what.
    carillon.v1.JobService.ListJobs Lists jobs.
    carillon.v1.JobService.RenameJob Renames a job. The job keeps its ID, schedules, versions and executions, and the steps that run it are changed to the new name. The old name becomes free. The call fails with FAILED_PRECONDITION if something that cannot follow the change depends on either name.
    carillon.v1.JobService.RollbackJob Restores the definition and the schedules of an earlier version, as a new version of the job.
    carillon.v1.JobService.SummarizeJobs Returns the health and recent runs of jobs, sorted and counted for an overview.
    carillon.v1.JobService.UpdateJob Updates a job. To change its name, use RenameJob.
    carillon.v1.JobSummary A job's health and recent history.
    carillon.v1.JobSummary.Run A run that has ended.
    carillon.v1.JobSummary.Run.duration The duration of the last attempt. It is absent if the execution never started.
    carillon.v1.JobSummary.Run.end_time When the execution ended.
    carillon.v1.JobSummary.Run.execution The ID of the execution.
    carillon.v1.JobSummary.Run.state The state in which the execution ended.
    carillon.v1.JobSummary.at_boot Whether the job runs when a host boots.
    carillon.v1.JobSummary.dead_letters The number of the job's dead letters.
    carillon.v1.JobSummary.description The job's description.
    carillon.v1.JobSummary.disabled Whether the job is disabled.
    carillon.v1.JobSummary.events The patterns of the events that the job listens to.
    carillon.v1.JobSummary.failing_since The time of the first failure after the last success. It is absent unless the job is failing.
    carillon.v1.JobSummary.failures_in_a_row The number of consecutive runs that have failed.
    carillon.v1.JobSummary.former_duration What the job used to take, up to 30 days or twelve runs ago. It is set only if the job has become much slower: `usual_duration` is at least twice as long, and at least ten seconds longer.
    carillon.v1.JobSummary.health The job's health.
    carillon.v1.JobSummary.last_failure The most recent execution that ended as FAILED, TIMEOUT or EXPIRED.
    carillon.v1.JobSummary.last_run_time When the job last ran.
    carillon.v1.JobSummary.last_success The most recent execution that ended as COMPLETED.
    carillon.v1.JobSummary.module The name of the job's module, if it has one.
    carillon.v1.JobSummary.name The name of the job.
    carillon.v1.JobSummary.next_run_skipped Whether the run at `next_run_time` will be skipped because of SkipDueTimes.
    carillon.v1.JobSummary.next_run_time The time of the job's next scheduled run.
    carillon.v1.JobSummary.queue The name of the job's queue.
    carillon.v1.JobSummary.running The number of running executions.
    carillon.v1.JobSummary.runs The last twelve runs that ended, oldest first. Retention may already have deleted their executions.
    carillon.v1.JobSummary.schedule_count The total number of the job's schedules.
    carillon.v1.JobSummary.schedules The job's first three schedules. Only their name, timing, `zone`, `enabled` and `pause` are set.
    carillon.v1.JobSummary.stuck The job's next execution, if that execution has no worker, is paused or disabled, or has waited for five minutes.
    carillon.v1.JobSummary.usual_duration The median duration of the last five attempts that completed.
    carillon.v1.JobSummary.waiting The number of waiting executions.
    carillon.v1.JobSummary.watched Whether the job is watched, so that the cluster never starts it.
    carillon.v1.KeepAliveRequest.held All leases that the worker holds.
    carillon.v1.KeepAliveRequest.last_grant The `grant` number of the last lease that the worker received.
    carillon.v1.KeepAliveRequest.session The ID of the worker's session.
    carillon.v1.KeepAliveResponse.cancels The attempts that the worker must stop.
    carillon.v1.KeepAliveResponse.drain Set if the worker is being drained.
    carillon.v1.KeepAliveResponse.ttl The session's time to live, counted from when the request was sent.
    carillon.v1.Launch Describes how to start the process of an attempt. Each field has the same meaning as the field of that name in `Job`.
    carillon.v1.Launch.collect_outputs Whether the execution is a step that can report `AttemptReport.outputs`. A worker with the feature `outputs` reads them from the file `$CARILLON_OUTPUT`.
    carillon.v1.Launch.flow_parameter_schemas The payload schemas, as JSON, of the flows with parameters that passed their payload on to this job. The payload must satisfy them too.
    carillon.v1.Launch.idempotency_key The launcher's idempotency key, if the execution belongs to a scheduled run. A restored cluster that repeats the run sends the same key. If it is empty, the worker derives a key from the execution.
    carillon.v1.Launch.inherited_values The parameters of the enclosing flows that the attempt receives in `environment`. The worker fails the attempt unless the values satisfy their schemas.
    carillon.v1.Launch.job_id The ID of the job, if `reuse` is set. A job must not get the process of a deleted job of the same name.
    carillon.v1.Launch.launch_id The name under which the launcher starts and stops the attempt's work: 32 hexadecimal digits. If it is empty, the worker chooses one.
    carillon.v1.Launch.outside_workspace Whether the attempt is a command step that has left its run's workspace. It starts in an empty directory, and has no `$CARILLON_WORKSPACE`.
    carillon.v1.Launch.parameter_schema The job's payload schema, if it has parameters. The worker validates the payload against it, and sets a variable for each top-level property that has `"x-variable": true`.
    carillon.v1.Launch.shared_workspace The workspace of the attempt's run. If it is absent although `workspace` is set, the attempt gets an empty directory of its own.
    carillon.v1.Lease The right to run one attempt of an execution, with everything that the worker needs to run it.
    carillon.v1.Lease.attempt The number of this attempt, counting from 1.
    carillon.v1.Lease.await_work Whether the job has `await_work`, by its own choice or by default.
    carillon.v1.Lease.bundle The hash of the bundle that contains the handler.
    carillon.v1.Lease.children The results of the execution's children and of the steps that it needs. The lease holds at most 100 results or 256 KiB.
    carillon.v1.Lease.children_page_token Set if `children` is incomplete. Pass it to ListChildResults to get the remaining results.
    carillon.v1.Lease.config The job's configuration, as JSON.
    carillon.v1.Lease.content_type The media type of `payload`. If it is empty, the payload is JSON.
    carillon.v1.Lease.correlation The ID of the event or execution at the root of the chain of causes.
    carillon.v1.Lease.deadline_time When the attempt times out.
    carillon.v1.Lease.due The scheduled time of the execution, and when it was created and leased.
    carillon.v1.Lease.event The ID of the event that started the execution, if the job is a listener.
    carillon.v1.Lease.execution The ID of the execution.
    carillon.v1.Lease.grant The sequence number of this lease within the session. It increases with each lease, possibly with gaps.
    carillon.v1.Lease.handler The handler to run.
    carillon.v1.Lease.handler_path The path of the handler within the bundle. It is empty for a job without a module.
    carillon.v1.Lease.host The host that the execution runs for, if it is part of a run on several hosts. A step that runs elsewhere on behalf of a host receives the name of that host.
    carillon.v1.Lease.item The item of the list, as JSON, if the execution belongs to a step with `for_each`.
    carillon.v1.Lease.job The name of the job.
    carillon.v1.Lease.job_version The version of the job.
    carillon.v1.Lease.kill_grace The time between SIGTERM and SIGKILL when the attempt is stopped.
    carillon.v1.Lease.labels The execution's labels.
    carillon.v1.Lease.last_error The error of the previous attempt.
    carillon.v1.Lease.last_outcome The outcome of the previous attempt.
    carillon.v1.Lease.launch How to start the attempt's process.
    carillon.v1.Lease.logs The limit on the size of the attempt's log.
    carillon.v1.Lease.masking The job's masking policy, combined with the cluster's rules.
    carillon.v1.Lease.max_attempts The maximum number of attempts: the first attempt plus the retries.
    carillon.v1.Lease.max_overrun How long the attempt may continue after the worker has sent a `stop_error` for a timed-out handler. If it is absent, the worker must not send one.
    carillon.v1.Lease.max_result_bytes The maximum size of the result, in bytes. If it is 0, the limit is 1 MiB.
    carillon.v1.Lease.module The name of the job's module, if it has one.
    carillon.v1.Lease.origin What created the execution.
    carillon.v1.Lease.parent The ID of the parent execution, if there is one.
    carillon.v1.Lease.payload The input of the execution.
    carillon.v1.Lease.progress_timeout The value of `Timeouts.progress`, which the worker enforces.
    carillon.v1.Lease.queue The name of the execution's queue.
    carillon.v1.Lease.requeued_from The ID of the execution that this one repeats.
    carillon.v1.Lease.resources The resource limits that the worker should enforce.
    carillon.v1.Lease.run The ID of the top-level execution, if the execution belongs to a flow.
    carillon.v1.Lease.run_outcome For a cleanup step and its parts, the outcome of the step's flow so far: COMPLETED, FAILED, TIMEOUT or CANCELLED.
    carillon.v1.Lease.schedule The name of the schedule that created the execution, if there is one.
    carillon.v1.Lease.secrets The secrets that the attempt receives. ResolveSecrets returns their values.
    carillon.v1.Lease.started_by The principal that started or requeued the run. It is empty without access control, and if a schedule, an event, a boot or another job started the run.
    carillon.v1.Lease.started_by_name The email address or name of that principal, if it is a user of an issuer, and otherwise the principal.
    carillon.v1.Lease.step The name of the step, if the execution is a step of a flow.
    carillon.v1.Lease.timeout The maximum duration of the attempt.
    carillon.v1.Lease.token The fencing token, which increases with every lease. Each report on the attempt must include it.
    carillon.v1.Lease.trace The trace that the execution belongs to.
    carillon.v1.Lease.uncounted_attempts The number of earlier attempts that used no retry, such as snoozed and lost ones. This attempt is the last one if `attempt - uncounted_attempts >= max_attempts`.
    carillon.v1.Lease.without_contact How long the attempt may continue after the last confirmed renewal, in addition to the session's `ttl`. The cluster keeps the session and this lease for the same time.
    carillon.v1.LeaseExecutionsRequest.count The maximum number of leases to return. The default is 1.
    carillon.v1.LeaseExecutionsRequest.held All leases that the worker holds. The cluster takes back any lease that is missing here, because the response that granted it may have been lost.
    carillon.v1.LeaseExecutionsRequest.last_grant The `grant` number of the last lease that the worker received.
    carillon.v1.LeaseExecutionsRequest.session The ID of the worker's session.
    carillon.v1.LeaseExecutionsRequest.wait How long to wait for the first lease, at most 60 seconds, which is also the default. The call always returns shortly before its deadline.
    carillon.v1.LeaseExecutionsResponse.cancels The attempts that the worker must stop.
    carillon.v1.LeaseExecutionsResponse.drain Set if the worker is being drained.
    carillon.v1.LeaseExecutionsResponse.leases The attempts to run. The list is empty if no work arrived in time.
    carillon.v1.ListAuditEventsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListAuditEventsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListAuditEventsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListAuditEventsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListAuditEventsResponse.events The audit events in this page.
    carillon.v1.ListAuditEventsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListAuditEventsResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListBindingsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListBindingsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListBindingsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListBindingsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListBindingsResponse.bindings The bindings in this page.
    carillon.v1.ListBindingsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListCalendarsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListCalendarsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListCalendarsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListCalendarsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListCalendarsResponse.calendars The calendars in this page.
    carillon.v1.ListCalendarsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListChildResultsRequest.execution The ID of the execution.
    carillon.v1.ListChildResultsRequest.page_token The `children_page_token` of the lease, or the `next_page_token` of the previous page.
    carillon.v1.ListChildResultsRequest.session The ID of the worker's session.
    carillon.v1.ListChildResultsRequest.token The fencing token of the lease.
    carillon.v1.ListChildResultsResponse.children The results in this page.
    carillon.v1.ListChildResultsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListConsumersRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListConsumersRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListConsumersRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListConsumersRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListConsumersResponse.consumers The consumers in this page.
    carillon.v1.ListConsumersResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListDeadLettersRequest.consumer The name of the consumer.
    carillon.v1.ListDeadLettersRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListDeadLettersRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListDeadLettersRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListDeadLettersRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListDeadLettersResponse.dead_letters The dead letters in this page.
    carillon.v1.ListDeadLettersResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListEventTypesRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListEventTypesRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListEventTypesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListEventTypesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListEventTypesResponse.event_types The event types in this page.
    carillon.v1.ListEventTypesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListEventsRequest.delayed If true, the call lists the delayed events that have not been published yet, instead of the published events.
    carillon.v1.ListEventsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListEventsRequest.name Lists only the events that match this name or pattern.
    carillon.v1.ListEventsRequest.omit_payloads If true, the response omits the payloads.
    carillon.v1.ListEventsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListEventsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListEventsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListEventsRequest.source Lists only the events from this source.
    carillon.v1.ListEventsResponse.counts Currently always empty.
    carillon.v1.ListEventsResponse.delayed_count The number of delayed events in the cluster that have not been published yet.
    carillon.v1.ListEventsResponse.events The events in this page.
    carillon.v1.ListEventsResponse.first_offset The offset of the oldest event that is still stored.
    carillon.v1.ListEventsResponse.last_offset The offset of the newest event.
    carillon.v1.ListEventsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListEventsResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListExecutionsRequest.dead_letters_only If true, only dead letters are listed.
    carillon.v1.ListExecutionsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListExecutionsRequest.include_payloads If true, the response includes the payloads.
    carillon.v1.ListExecutionsRequest.job Lists only the executions of this job, given by name or ID.
    carillon.v1.ListExecutionsRequest.omit_parts If true, each run is listed once, without the executions of its hosts, items and command steps.
    carillon.v1.ListExecutionsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListExecutionsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListExecutionsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListExecutionsRequest.queue Lists only the executions in this queue.
    carillon.v1.ListExecutionsRequest.schedule Lists only the executions of this schedule, given by name, `job/name` or ID.
    carillon.v1.ListExecutionsRequest.state Lists only the executions in this state.
    carillon.v1.ListExecutionsResponse.counts The number of executions that are WAITING, that are RUNNING, and that have ended in each final state. The counts cover the selected job, or else the whole cluster. If the cluster's WAITING includes flows of steps, hosts, items or children that are in progress, RUNNING_FLOWS is their number.
    carillon.v1.ListExecutionsResponse.executions The executions in this page.
    carillon.v1.ListExecutionsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListExecutionsResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListFreezesRequest.include_ended If true, the last 100 freezes that have ended are included.
    carillon.v1.ListFreezesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListFreezesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListFreezesResponse.freezes The freezes in this page.
    carillon.v1.ListFreezesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListHoldsRequest.filter A filter expression over `scope`, `name`, `job` and `queue`.
    carillon.v1.ListHoldsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListHoldsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListHoldsResponse.holds The holds in this page.
    carillon.v1.ListHoldsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListHostsRequest.filter A filter expression over `name`, `state`, `away_time`, `maintenance` and `labels.KEY`, such as `state = AWAY`.
    carillon.v1.ListHostsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListHostsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListHostsResponse.counts The number of hosts that are ONLINE and AWAY, regardless of the filter.
    carillon.v1.ListHostsResponse.hosts The hosts in this page.
    carillon.v1.ListHostsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListHostsResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListIncidentsRequest.host Lists only the incidents that name this host.
    carillon.v1.ListIncidentsRequest.job Lists only the incidents that affect the job with this name.
    carillon.v1.ListIncidentsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListIncidentsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListIncidentsResponse.incidents The incidents in this page.
    carillon.v1.ListIncidentsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListIssuersRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListIssuersRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListIssuersRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListIssuersRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListIssuersResponse.issuers The issuers in this page.
    carillon.v1.ListIssuersResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListJobDaysRequest.job The name or ID of a job. If it is empty, the totals cover all jobs that the caller may see.
    carillon.v1.ListJobDaysRequest.module Includes only the jobs of the module with this name.
    carillon.v1.ListJobDaysResponse.Day The totals for one day.
    carillon.v1.ListJobDaysResponse.Day.cancelled The number of executions that were cancelled.
    carillon.v1.ListJobDaysResponse.Day.completed The number of executions that completed.
    carillon.v1.ListJobDaysResponse.Day.failed The number of executions that failed, timed out or expired.
    carillon.v1.ListJobDaysResponse.Day.max_duration The maximum duration of the attempts that completed.
    carillon.v1.ListJobDaysResponse.Day.mean_duration The mean duration of the attempts that completed.
    carillon.v1.ListJobDaysResponse.Day.min_duration The minimum duration of the attempts that completed.
    carillon.v1.ListJobDaysResponse.Day.start_time The start of the day, which is midnight in UTC.
    carillon.v1.ListJobDaysResponse.days The totals for the last 64 days, oldest first. Days on which no execution ended are omitted.
    carillon.v1.ListJobDaysResponse.note Set if the totals cover only the first 2,000 jobs.
    carillon.v1.ListJobVersionsRequest.job The name or ID of the job.
    carillon.v1.ListJobVersionsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListJobVersionsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListJobVersionsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListJobVersionsResponse.versions The versions in this page, newest first.
    carillon.v1.ListJobsRequest.enabled Lists only the jobs that are enabled, or only those that are disabled. By default, both are listed.
    carillon.v1.ListJobsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListJobsRequest.module Lists only the jobs of this module, given by name or ID.
    carillon.v1.ListJobsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListJobsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListJobsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListJobsResponse.counts The total number of jobs. It is omitted if the caller may see only some jobs.
    carillon.v1.ListJobsResponse.jobs The jobs in this page.
    carillon.v1.ListJobsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListJobsResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListLogsRequest.attempt The number of the attempt. The default is the newest attempt.
    carillon.v1.ListLogsRequest.execution The ID of the execution.
    carillon.v1.ListLogsRequest.page_size The maximum number of log chunks in the page, at most 1,000. The default is 50. A chunk holds the lines that the worker sent together.
    carillon.v1.ListLogsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListLogsRequest.parts If true, the response is the joint log of the execution and all its steps, hosts and children. It contains all attempts, so `attempt` must not be set. `page_size` then counts lines, and any page may be short or empty.
    carillon.v1.ListLogsRequest.stream Returns only the lines of this stream. The default is all streams.
    carillon.v1.ListLogsRequest.tail If true, the first page holds the end of the log, and later pages lead backwards.
    carillon.v1.ListLogsResponse.dropped_bytes The number of bytes that were dropped from the log.
    carillon.v1.ListLogsResponse.follow_position The `position` from which FollowExecution continues after the last line. It is set only on the first page of a request with `tail`.
    carillon.v1.ListLogsResponse.lines The lines in this page.
    carillon.v1.ListLogsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListLogsResponse.open Whether the attempt is still running, so that more lines may follow.
    carillon.v1.ListLogsResponse.truncated Whether part of the log was dropped.
    carillon.v1.ListMembersResponse.configuration_index The log index of the current membership configuration.
    carillon.v1.ListMembersResponse.joint Whether the cluster is in a joint configuration, in which both the old and the new voters must agree.
    carillon.v1.ListMembersResponse.members The cluster's members.
    carillon.v1.ListModulesRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListModulesRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListModulesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListModulesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListModulesResponse.counts Currently always empty.
    carillon.v1.ListModulesResponse.modules The modules in this page.
    carillon.v1.ListModulesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListNote Describes a search that stopped early.
    carillon.v1.ListNote.scanned The number of records that the call examined.
    carillon.v1.ListNote.stopped_early Whether the search reached its limit of examined records before the end of the list, because a term of the filter has no index. Continue with `next_page_token`.
    carillon.v1.ListNoticeChannelsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListNoticeChannelsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListNoticeChannelsResponse.channels The channels in this page.
    carillon.v1.ListNoticeChannelsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListNoticesRequest.job Lists only the notifications about the job with this name.
    carillon.v1.ListNoticesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListNoticesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListNoticesRequest.recipient Lists only the notifications for this recipient.
    carillon.v1.ListNoticesRequest.undelivered If true, only WAITING, SENDING and REJECTED notifications are listed.
    carillon.v1.ListNoticesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListNoticesResponse.notices The notifications in this page.
    carillon.v1.ListOperationsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListOperationsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListOperationsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListOperationsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListOperationsResponse.counts The number of running operations. It is omitted if the caller may see only some of them.
    carillon.v1.ListOperationsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListOperationsResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListOperationsResponse.operations The operations in this page.
    carillon.v1.ListOutcomesRequest.job The name or ID of a job. If it is empty, the counts cover the whole cluster.
    carillon.v1.ListOutcomesRequest.start_time Omits the minutes before this time. Counts are kept for 24 hours.
    carillon.v1.ListOutcomesResponse.Minute The number of executions that ended in each final state during one minute.
    carillon.v1.ListOutcomesResponse.Minute.start_time The start of the minute.
    carillon.v1.ListOutcomesResponse.minutes The counts, oldest first. Minutes in which no execution ended are omitted.
    carillon.v1.ListPeopleRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListPeopleRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`, by the last sign-in.
    carillon.v1.ListPeopleRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListPeopleRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListPeopleResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListPeopleResponse.people The people in this page.
    carillon.v1.ListPoolsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListPoolsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListPoolsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListPoolsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListPoolsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListPoolsResponse.pools The pools in this page.
    carillon.v1.ListQueuesRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListQueuesRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListQueuesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListQueuesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListQueuesResponse.counts Currently always empty.
    carillon.v1.ListQueuesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListQueuesResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListQueuesResponse.queues The queues in this page.
    carillon.v1.ListScheduledTimesRequest.month A month in the schedule's time zone, such as `2027-03`, whose days the response summarizes.
    carillon.v1.ListScheduledTimesRequest.owed_only If true, lists only the times that are owed.
    carillon.v1.ListScheduledTimesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListScheduledTimesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListScheduledTimesRequest.range Lists only the times in this period.
    carillon.v1.ListScheduledTimesRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique. Required.
    carillon.v1.ListScheduledTimesRequest.states Lists only the times that have one of these states.
    carillon.v1.ListScheduledTimesResponse.Day The times of one day in the schedule's time zone.
    carillon.v1.ListScheduledTimesResponse.Day.count The number of the day's times.
    carillon.v1.ListScheduledTimesResponse.Day.date The date, such as `2027-03-28`.
    carillon.v1.ListScheduledTimesResponse.Day.owed The number of those that are owed.
    carillon.v1.ListScheduledTimesResponse.Day.range The period that the day covers.
    carillon.v1.ListScheduledTimesResponse.Day.state The worst state among the day's times. Owed times rank first, and then the order is FAILED, MISSED, OPEN, DISMISSED, SKIPPED and DONE. It is absent if no time is recorded.
    carillon.v1.ListScheduledTimesResponse.days Every day of the request's `month`.
    carillon.v1.ListScheduledTimesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListScheduledTimesResponse.times The ranges in this page.
    carillon.v1.ListScheduledTimesResponse.unknown The periods in which times may have run without being listed, because their states were forgotten or the schedule had other times then. A backfill runs such times only with `again`.
    carillon.v1.ListSchedulesRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListSchedulesRequest.job Lists only the schedules of this job.
    carillon.v1.ListSchedulesRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListSchedulesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListSchedulesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListSchedulesResponse.counts The number of schedules. It is omitted if the caller may see only some of them.
    carillon.v1.ListSchedulesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListSchedulesResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListSchedulesResponse.schedules The schedules in this page.
    carillon.v1.ListSecretsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListSecretsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListSecretsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListSecretsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListSecretsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListSecretsResponse.secrets The secrets in this page.
    carillon.v1.ListSettingsHistoryRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListSettingsHistoryRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListSettingsHistoryResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListSettingsHistoryResponse.settings The versions in this page, newest first.
    carillon.v1.ListSilencesRequest.host Lists only the silence of this host.
    carillon.v1.ListSilencesRequest.job Lists only the silence of the job with this name.
    carillon.v1.ListSilencesRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListSilencesRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListSilencesResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListSilencesResponse.silences The silences in this page.
    carillon.v1.ListSkipsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListSkipsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListSkipsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListSkipsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListSkipsRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique. Required.
    carillon.v1.ListSkipsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListSkipsResponse.skips The ranges in this page.
    carillon.v1.ListTeamsRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListTeamsRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListTeamsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListTeamsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListTeamsResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListTeamsResponse.teams The teams in this page.
    carillon.v1.ListTokensRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListTokensRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListTokensRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListTokensRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListTokensResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListTokensResponse.tokens The tokens in this page.
    carillon.v1.ListWorkersRequest.filter A filter expression in the style of AIP-160. An empty filter matches everything.
    carillon.v1.ListWorkersRequest.order_by The sort order: `create_time desc` (the default) or `create_time asc`.
    carillon.v1.ListWorkersRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.ListWorkersRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.ListWorkersResponse.counts The total number of sessions.
    carillon.v1.ListWorkersResponse.next_page_token The token for the next page. It is empty on the last page.
    carillon.v1.ListWorkersResponse.note Set if the search stopped before it had filled the page.
    carillon.v1.ListWorkersResponse.workers The workers in this page.
    carillon.v1.LogBucket An S3-compatible bucket for logs.
    carillon.v1.LogBucket.delete_inherited If true, a restored cluster also deletes the expired objects of the cluster that it was made from. Set it only if that cluster is gone for good. Every restore resets it.
    carillon.v1.LogBucket.move_after How long a log stays in the cluster after its execution has ended. The default is 1 hour.
    carillon.v1.LogBucket.region The region that requests are signed for. The default is `us-east-1`.
    carillon.v1.LogBucket.secret The name of the secret that holds the credentials, as `ACCESS_KEY_ID:SECRET_ACCESS_KEY`.
    carillon.v1.LogBucket.url The URL of the bucket, optionally followed by a prefix, such as `https://s3.example.com/logs`. If it is changed or cleared, logs that have already moved stay where they are, and can still be read.
    carillon.v1.LogChunk A part of an attempt's log.
    carillon.v1.LogChunk.attempt The number of the attempt. This field has no effect, because the token identifies the attempt.
    carillon.v1.LogChunk.compression The compression of `data`.
    carillon.v1.LogChunk.data The lines, as an encoded `LogLines` message.
    carillon.v1.LogChunk.dropped_bytes The number of bytes that the worker dropped before this chunk.
    carillon.v1.LogChunk.execution The ID of the execution.
    carillon.v1.LogChunk.last Whether this is the attempt's last chunk, which may slightly exceed the log's size limit.
    carillon.v1.LogChunk.offset The offset of the chunk's first byte within the attempt's log, in uncompressed bytes.
    carillon.v1.LogChunk.standard_error If true, the lines of `text` were written to standard error instead of standard output.
    carillon.v1.LogChunk.text The lines as plain text, separated by newlines, for a worker that cannot encode `data`. It cannot be combined with `data`. A chunk may have up to 10,000 lines and 64 KiB, and its end also ends a line. The lines get the time at which the cluster receives them.
    carillon.v1.LogChunk.token The fencing token of the lease.
    carillon.v1.LogChunk.uncompressed_bytes The number of bytes that the chunk adds to the log. If it is 0, the cluster measures the lines.
    carillon.v1.LogLine One line of an attempt's log.
    carillon.v1.LogLine.attempt The number of the attempt.
    carillon.v1.LogLine.dropped_bytes The number of bytes that were dropped immediately before this line.
    carillon.v1.LogLine.execution The ID of the execution that wrote the line. It is set only in the joint log of a flow.
    carillon.v1.LogLine.offset The offset of the line's first byte within the attempt's log.
    carillon.v1.LogLine.part The host, step or item that wrote the line, such as `web1/upgrade`. It is set only in the joint log of a flow.
    carillon.v1.LogLine.stream The stream that the line was written to.
    carillon.v1.LogLine.text The text of the line.
    carillon.v1.LogLine.time When the line was written.
    carillon.v1.LogLines The content of a `LogChunk`.
    carillon.v1.LogPolicy Limits the size of an attempt's log.
    carillon.v1.LogPolicy.limit_bytes The maximum size of an attempt's log, at least 1KiB. The cluster's limit also applies.	The cluster's limit is the setting `log_bytes_per_attempt`.
    carillon.v1.LogPolicy.overflow What happens when an attempt's output exceeds the maximum log size. Default: `truncate`.
    carillon.v1.Machine What a credential says about the node or the workers that hold it.
    carillon.v1.Machine.host The host of a worker that has no label `host`. The default is the worker's name.
    carillon.v1.Machine.kind The kind of machine. Required.
    carillon.v1.Machine.labels The labels of the workers. They cannot have others.
    carillon.v1.Machine.name The name of the node, the worker or the pool. Required.
    carillon.v1.Machine.replaces_live_member If true, a node's ticket can replace a member that is still running.
    carillon.v1.Machine.ticket If true, the secret is a ticket, which only Enrol accepts, and only for one key. It is valid for an hour by default, and for at most a day. Redeeming it revokes the principal's other credentials.
    carillon.v1.MaintenanceService Backs up, diagnoses and maintains individual nodes.
    carillon.v1.MaintenanceService.Compact Rewrites a node's stored state to free the space of deleted records. The compaction continues even if the call ends first.
    carillon.v1.MaintenanceService.CreateBackup Makes the leader take a backup now, read it back, and store it at the cluster's destination. Without a destination, the leader stores it on its own disk.
    carillon.v1.MaintenanceService.Diagnose Runs health checks on a node, and streams the findings.
    carillon.v1.MaintenanceService.SaveSnapshot Streams a backup of the node's state, which includes every change that was acknowledged before the call. The backup file consists of the header's `archive`, the data of the chunks in order, and a trailer that docs/operate/backup-and-recovery.md describes.
    carillon.v1.MaintenanceService.SetLogLevel Temporarily changes the log level of the node that responds.
    carillon.v1.MaskingPolicy The text that a worker masks in an attempt's log, in addition to the values of the job's secrets.
    carillon.v1.MaskingPolicy.defaults Mask common secrets in the job's logs: bearer tokens, private keys, passwords in URLs, and values such as `PASSWORD=hunter2`. Default: true, unless the cluster's settings turn it off.
    carillon.v1.MaskingPolicy.rules Regular expressions for other text to mask in the job's logs.
    carillon.v1.Module A set of jobs, schedules, listeners and hooks that is deployed and rolled back as a whole.
    carillon.v1.Module.Emitter An event that the module publishes.
    carillon.v1.Module.Emitter.description A description of the event.
    carillon.v1.Module.Emitter.event The name of the event.
    carillon.v1.Module.Emitter.schema A JSON Schema that the event's payload must satisfy.
    carillon.v1.Module.Handler A job that the manifest declares.
    carillon.v1.Module.Handler.job The job that was created for this entry.
    carillon.v1.Module.Handler.name The name in the manifest.
    carillon.v1.Module.Handler.path The path of the handler within the bundle.
    carillon.v1.Module.Handler.retries The maximum number of retries, if the manifest sets it.
    carillon.v1.Module.Handler.schedule The job's cron expression, if it has one.
    carillon.v1.Module.Handler.timeout The maximum duration of an attempt.
    carillon.v1.Module.Listener A job that runs for each matching event.
    carillon.v1.Module.Listener.coalesce If true, there is at most one live execution for each event key.
    carillon.v1.Module.Listener.event The name or pattern of the events.
    carillon.v1.Module.Listener.handler The handler that runs.
    carillon.v1.Module.Listener.job The job that was created for this listener.
    carillon.v1.Module.Listener.predicate The filter that the events must match, which is `filter` in the manifest.
    carillon.v1.Module.Listener.reenter How many times the listener may run again within one chain of causes.
    carillon.v1.Module.Route A hook, which turns an HTTP request into an event.
    carillon.v1.Module.Route.dedup_pointers The values that identify a duplicate, as JSON pointers or `headers.NAME`. Calls with equal values publish only one event within `dedup_window`. If the list is empty, the sender's signed message ID is compared, or else the whole payload.
    carillon.v1.Module.Route.dedup_window How long after a call an equal call counts as a duplicate.
    carillon.v1.Module.Route.description A description of the hook.
    carillon.v1.Module.Route.event The name of the event that is published.
    carillon.v1.Module.Route.headers The HTTP headers that the event keeps, in addition to `x-github-event` and `x-gitlab-event`.
    carillon.v1.Module.Route.key_pointer A JSON pointer to the event's key in the payload.
    carillon.v1.Module.Route.role The role that a caller needs.
    carillon.v1.Module.Route.route The name of the route, which is the last segment of the hook's URL.
    carillon.v1.Module.Route.secret The name of the secret with which each call must be signed. The signature then replaces `role`.
    carillon.v1.Module.Route.signature_header The HTTP header that carries the signature. The default is `X-Hub-Signature-256`.
    carillon.v1.Module.Route.signature_scheme How calls are signed. The default is HMAC.
    carillon.v1.Module.Route.timestamp_header The HTTP header with the Unix time that the sender signs before a colon and the body.
    carillon.v1.Module.Version An earlier version of the module.
    carillon.v1.Module.Version.apply_time When the version was applied.
    carillon.v1.Module.Version.author The principal that applied the version.
    carillon.v1.Module.Version.bundle The hash of the version's bundle.
    carillon.v1.Module.Version.version The version in the manifest.
    carillon.v1.Module.bundle The hash of the module's bundle.
    carillon.v1.Module.changes Output only. What happened to the module's jobs, schedules and listeners. It is set only in the response to a call that changes the module.
    carillon.v1.Module.create_time When the module was created.
    carillon.v1.Module.creator The principal that created the module.
    carillon.v1.Module.description A description of the module.
    carillon.v1.Module.disabled Output only. Who disabled the module, when and why.
    carillon.v1.Module.emitters The events that the manifest declares that the module publishes.
    carillon.v1.Module.handlers The jobs that the manifest declares.
    carillon.v1.Module.history The earlier versions that RollbackModule can restore, newest first.
    carillon.v1.Module.id The unique ID of the module.
    carillon.v1.Module.listeners The listeners that the manifest declares.
    carillon.v1.Module.manifest The manifest that was applied, as JSON.
    carillon.v1.Module.module_version The version in the manifest, such as `1.0.0`.
    carillon.v1.Module.name The name of the module.
    carillon.v1.Module.routes The hooks that the manifest declares.
    carillon.v1.Module.state Whether the module's jobs may run.
    carillon.v1.Module.update_time When the module was last changed.
    carillon.v1.Module.version The version of the module, which increases with each change.
    carillon.v1.ModuleService Deploys and manages modules, stores their bundles, and receives the calls of their hooks.
    carillon.v1.ModuleService.ApplyModule Creates or updates a module from a manifest and a bundle, together with its jobs, schedules and listeners.
    carillon.v1.ModuleService.CallHook Publishes the event of one of a module's routes, with the request body as its payload.
    carillon.v1.ModuleService.DeleteModule Deletes a disabled module and its jobs. Waiting executions are cancelled, and running ones finish. The operators of the module's team may call it too, unless one of its jobs has an approval rule.
    carillon.v1.ModuleService.DisableModule Disables a module. Running executions finish, and waiting ones stay until the module is enabled.
    carillon.v1.ModuleService.DownloadBundle Downloads a bundle in chunks.
    carillon.v1.ModuleService.EnableModule Enables a module, so that its jobs can run.
    carillon.v1.ModuleService.GetBundle Returns the status of a bundle, including the offset from which an interrupted upload can resume.
    carillon.v1.ModuleService.GetModule Returns a module.
    carillon.v1.ModuleService.ListModules Lists modules.
    carillon.v1.ModuleService.RollbackModule Applies the manifest and the bundle of an earlier version again.
    carillon.v1.ModuleService.UploadBundle Uploads a bundle in chunks. An interrupted upload can be resumed.
    carillon.v1.ModuleService.ValidateManifest Checks a manifest and lists its problems, without changing anything.
    carillon.v1.MoveMemberRequest.address The member's new address, as `HOST:PORT`. Required.
    carillon.v1.MoveMemberRequest.member The name of the member, or its number, such as `#4`.
    carillon.v1.MoveMemberRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.NoticeChannel A named list of email addresses, or a webhook. Exactly one of `addresses`, `url` and `url_secret` must be set.
    carillon.v1.NoticeChannel.addresses At most 16 email addresses. Each is a separate recipient, so a rejected address does not delay the others.
    carillon.v1.NoticeChannel.all_jobs If true, the channel is subscribed to all jobs, and not only to those that name it.
    carillon.v1.NoticeChannel.body_template A template for the webhook's body, which is used instead of `format`. It is JSON of at most 16 KiB, whose strings may contain placeholders such as `{{summary}}`, `{{log:900}}` and `{{secret:NAME}}`. Only admins see it.
    carillon.v1.NoticeChannel.create_time Output only. When the channel was created.
    carillon.v1.NoticeChannel.creator Output only. The principal that created the channel.
    carillon.v1.NoticeChannel.description A description of the channel.
    carillon.v1.NoticeChannel.format The format of the webhook's body. The default is JSON.
    carillon.v1.NoticeChannel.header_secrets HTTP headers whose values are secrets. It maps the name of each header to the name of its secret.
    carillon.v1.NoticeChannel.headers HTTP headers for the webhook. There may be at most 16, including `header_secrets`. Only admins see the values.
    carillon.v1.NoticeChannel.id Output only. The unique ID of the channel.
    carillon.v1.NoticeChannel.modules The modules to whose jobs the channel is subscribed, in addition to the jobs that name it.
    carillon.v1.NoticeChannel.name The name of the channel. Required.
    carillon.v1.NoticeChannel.on The kinds of notification that the channel receives through `all_jobs` and `modules`. The default is all kinds except OUTPUT.
    carillon.v1.NoticeChannel.separate If true, the webhook gets one request for each notification, instead of digests. A `body_template` that contains `{{action}}` implies this setting.
    carillon.v1.NoticeChannel.signing_secret The name of the secret with which the webhook's requests are signed.
    carillon.v1.NoticeChannel.update_time Output only. When the channel was last changed.
    carillon.v1.NoticeChannel.url The URL of the webhook. Only admins see the part after the host.
    carillon.v1.NoticeChannel.url_secret The name of a secret that holds the URL of the webhook.
    carillon.v1.NoticeChannel.used_by Output only. The first 20 jobs that name the channel as a recipient. Only GetNoticeChannel sets it, and only for admins.
    carillon.v1.NoticeChannel.version Output only. The version of the channel, which increases with each change.
    carillon.v1.NoticeChannel.warnings Output only. Human-readable warnings about the request.
    carillon.v1.NoticeIncident The state of an incident at the time of a notification.
    carillon.v1.NoticeIncident.after_silence Whether the notification is sent because a silence has ended.
    carillon.v1.NoticeIncident.cluster The ID of the cluster, which is part of a pager's key. It is empty for a problem that began before release 0.6.0.
    carillon.v1.NoticeIncident.ended_acknowledgement Whether the notification reports something worse than what was acknowledged, and so has ended the acknowledgement.
    carillon.v1.NoticeIncident.finding The description of a finding about the cluster. The notification then has no job.
    carillon.v1.NoticeIncident.flapping Whether the problem returned within a day of a recovery. The next recovery is then announced only after a day without the problem.
    carillon.v1.NoticeIncident.id The ID of the incident, which names its cause: `job/NAME`, `hosts/NAME`, `queue/NAME`, `freeze/ID`, `workers/QUEUE`, `placement/SELECTOR`, `outage/cluster`, or `CHECK/SUBJECT` for a finding about the cluster.
    carillon.v1.NoticeIncident.job_count The number of jobs that the incident affects and that notify this recipient.
    carillon.v1.NoticeIncident.new_output For FAILED, some lines of output that the incident's earlier failures did not have.
    carillon.v1.NoticeIncident.next_step A suggestion for fixing the finding.
    carillon.v1.NoticeIncident.paused_schedule For FAILED, the name of a schedule of the job that is paused because of a failure.
    carillon.v1.NoticeIncident.severe Whether the finding is an error rather than a warning.
    carillon.v1.NoticeIncident.start_time When the incident began.
    carillon.v1.NoticeIncident.threatened_jobs In the first notification about an absent host, up to 20 of the recipient's other scheduled jobs that cannot run without that host.
    carillon.v1.NoticeService Configures how notifications are sent, and reports on their delivery.
    carillon.v1.NoticeService.AcknowledgeIncident Acknowledges an open incident, which stops its reminders until it gets worse. The end of the incident is still announced. The incident of a host or of the cluster requires the role everywhere.
    carillon.v1.NoticeService.CreateNoticeChannel Creates a notification channel.
    carillon.v1.NoticeService.CreateSilence Suppresses the alerts about a job or a host until a given time, replacing any silence that it already has. Problems that remain when the silence ends are reported then. Silencing a host requires the role everywhere.
    carillon.v1.NoticeService.DeleteNoticeChannel Deletes a notification channel. Its undelivered notifications wait until a channel of that name is created or DiscardNotices is called. So do the later notifications of jobs that still name it.
    carillon.v1.NoticeService.DeleteSilence Ends a silence early. Problems that remain are reported immediately.
    carillon.v1.NoticeService.DiscardNotices Discards the undelivered notifications of a recipient, such as a mistyped address.
    carillon.v1.NoticeService.GetNoticeChannel Returns a notification channel.
    carillon.v1.NoticeService.GetNoticeSettings Returns the notification settings.
    carillon.v1.NoticeService.ListIncidents Lists the open incidents, newest first. A caller whose roles are limited to some jobs sees only the incidents that affect those jobs.
    carillon.v1.NoticeService.ListNoticeChannels Lists notification channels.
    carillon.v1.NoticeService.ListNotices Lists all undelivered notifications and the last 2,000 others, newest first.
    carillon.v1.NoticeService.ListSilences Lists the silences that have not ended, newest first.
    carillon.v1.NoticeService.TestNotice Sends one test notification from the leader, and returns when the receiver has accepted it. If the delivery fails, the call fails with FAILED_PRECONDITION and the reason. Nothing is stored or retried.
    carillon.v1.NoticeService.UpdateNoticeChannel Updates a notification channel.
    carillon.v1.NoticeService.UpdateNoticeSettings Updates the notification settings. Undelivered notifications, including rejected ones, are retried immediately, even if nothing changes.
    carillon.v1.NoticeSettings The cluster's settings for email, webhooks and the heartbeat.
    carillon.v1.NoticeSettings.allow_plaintext If true, email is sent without TLS. It cannot be combined with `smtp_user`. By default, `smtp://` requires STARTTLS, except on a loopback address.
    carillon.v1.NoticeSettings.allowed_hosts The hosts that webhooks may call, each as `host`, `host:port`, `*.domain` or `*`. An empty list allows none. The mail server needs no entry.
    carillon.v1.NoticeSettings.console_url The URL of the console, for links in notifications. The default is the address of the leader's own console.
    carillon.v1.NoticeSettings.deleted_channels Output only. The channels that were deleted while they were in use. `mail_domain` is not appended to these names.
    carillon.v1.NoticeSettings.digest_window The period in which notifications are combined into one message, from 1 second to 1 day. The default is 1 minute. A notification is sent when its recipient has had no new one for 3 seconds, and at the latest after this period. After three messages in a row, a recipient gets one message per period.
    carillon.v1.NoticeSettings.heartbeat_error Output only. The reason why the last heartbeat failed. It is empty if the last heartbeat succeeded.
    carillon.v1.NoticeSettings.heartbeat_interval The interval between heartbeats, from 1 second to 1 day. The default is 1 minute.
    carillon.v1.NoticeSettings.heartbeat_success_time Output only. When the heartbeat URL last accepted a request.
    carillon.v1.NoticeSettings.heartbeat_url A URL to which the leader sends a GET request in every interval in which it can commit, fire schedules and send alerts, so that an external monitor detects when the cluster stops. The host needs no entry in `allowed_hosts`.
    carillon.v1.NoticeSettings.heartbeat_url_secret The name of a secret that holds the heartbeat URL, instead of `heartbeat_url`.
    carillon.v1.NoticeSettings.heartbeat_withheld_reason Output only. The reason why the leader sends no heartbeat, for example because schedules cannot fire. It is empty while heartbeats are sent.
    carillon.v1.NoticeSettings.mail_domain The email domain for a recipient that has no `@` and is not a channel, such as `root`. Without it, a new recipient of that form is rejected.
    carillon.v1.NoticeSettings.no_operators If true, an admin has declared that the cluster has no operators, because its log or its metrics are monitored instead. `clusterctl doctor` fails until there are operators or this field is set. It cannot be combined with `operators`, and an update that names operators clears it.
    carillon.v1.NoticeSettings.operators At most 16 email addresses and channels that are notified of the cluster's own problems, and of the alerts of jobs that have no recipients. The default is the channels that have `all_jobs`.
    carillon.v1.NoticeSettings.proxy The URL of a proxy for webhooks.
    carillon.v1.NoticeSettings.sender The sender's email address. It is required if `smtp_url` is set.
    carillon.v1.NoticeSettings.smtp_password_secret The name of the secret that holds the password for the mail server.
    carillon.v1.NoticeSettings.smtp_url The mail server, as `smtp://host:port` or `smtps://host:port`. Without it, new email recipients are rejected, and emails to the existing ones wait.
    carillon.v1.NoticeSettings.smtp_user The user name for the mail server.
    carillon.v1.NoticeSettings.summary_time Output only. When the last weekly summary was due.
    carillon.v1.NoticeSettings.timeout The timeout of one delivery attempt, from 1 second to 5 minutes. The default is 30 seconds.
    carillon.v1.NoticeSettings.trusted_certificates Certificates in PEM format that are trusted in addition to the system's certificate authorities.
    carillon.v1.NoticeSettings.version Output only. The version of the settings, which increases with each change.
    carillon.v1.NoticeSettings.weekly_summary If true, the operators get a summary of the runs, incidents, silences, stops and expiry dates, at once and then every seven days. Channels that get separate messages, such as pagers, are left out.
    carillon.v1.NotifyPolicy Who is notified when a job becomes unhealthy, and about what.
    carillon.v1.NotifyPolicy.after_failures Notify of a failure only when this many runs in a row have failed. Default: 1.
    carillon.v1.NotifyPolicy.ignore_disabled Never notify that the job or one of its schedules has stayed disabled.	In a job file, this field declares that `enabled: false` is permanent.
    carillon.v1.NotifyPolicy.longer_than Notify when an attempt runs longer than this. Default: a limit that is derived from recent runs.	The job is then overdue, and RAN_TOO_LONG is sent.
    carillon.v1.NotifyPolicy.on The kinds of notification to send. To receive the job's output as well as the default notifications, list only `output`. Default: all except `output`.
    carillon.v1.NotifyPolicy.once Notify once about each problem, without reminders.
    carillon.v1.NotifyPolicy.remind_every Repeat a notification at this interval while the job stays unhealthy. Default: 24h.
    carillon.v1.NotifyPolicy.start_within Notify when an execution has not started this long after its scheduled time. Default: 15m.	DID_NOT_START is sent.
    carillon.v1.NotifyPolicy.stopped_for Notify when the job has been paused, disabled or frozen this long without an end time. Default: 7d.	The job is then stale, and NO_SUCCESS is sent.
    carillon.v1.NotifyPolicy.success_within Notify when the last successful run is older than this. Default: never.	The job is then stale, and NO_SUCCESS is sent.
    carillon.v1.NotifyPolicy.to Email addresses and channels to notify when the job is unhealthy.	A new recipient is rejected unless the cluster can reach it: an address needs a mail server, and a channel must exist.
    carillon.v1.OmittedHosts Hosts that a run on all hosts leaves out for the same reason, although its selector matches them.
    carillon.v1.OmittedHosts.host_count The number of hosts.
    carillon.v1.OmittedHosts.hosts The names of the first 100 hosts, in order.
    carillon.v1.OmittedHosts.reason Why the hosts are left out.
    carillon.v1.OpenSessionRequest.hello The description of the worker.
    carillon.v1.OpenSessionResponse.welcome The session.
    carillon.v1.Operation A bulk action on many executions, scheduled runs or events. It first counts the matching items and then processes them in steps, and it survives a change of leader.
    carillon.v1.Operation.FailedRun A run of a backfill that did not complete.
    carillon.v1.Operation.FailedRun.completed_as The ID of the requeue that has since completed the run, if there is one.
    carillon.v1.Operation.FailedRun.due_time The scheduled time of the run.
    carillon.v1.Operation.FailedRun.execution The ID of the execution.
    carillon.v1.Operation.FailedRun.state The state in which the execution ended: FAILED, TIMEOUT, EXPIRED or CANCELLED.
    carillon.v1.Operation.again Whether a backfill also repeats the times that are done.
    carillon.v1.Operation.cancelled_by The principal that cancelled the operation.
    carillon.v1.Operation.counting Whether the operation is still counting items. No item is processed until the count is finished.
    carillon.v1.Operation.create_time When the operation was created.
    carillon.v1.Operation.creator The principal that started the operation, and with whose permissions it acts.
    carillon.v1.Operation.description A human-readable description of the action, in one sentence.
    carillon.v1.Operation.done The number of items that were processed successfully. For a backfill, it is the number of runs that completed.
    carillon.v1.Operation.end_time When the operation ended.
    carillon.v1.Operation.error The reason why the operation failed or is waiting.
    carillon.v1.Operation.estimate The estimated time until the operation ends.
    carillon.v1.Operation.failed The number of items that could not be processed. For a backfill, it is the number of runs that ended without completing.
    carillon.v1.Operation.failed_runs The first 100 runs of a backfill that did not complete, in the order of their scheduled times.
    carillon.v1.Operation.id The unique ID of the operation.
    carillon.v1.Operation.item_errors The errors of the first ten items that failed.
    carillon.v1.Operation.kind The kind of action.
    carillon.v1.Operation.live_runs The number of a backfill's runs that are waiting or running.
    carillon.v1.Operation.owed_only Whether a backfill runs only the times that are owed.
    carillon.v1.Operation.priority The new priority, if the kind is REPRIORITIZE.
    carillon.v1.Operation.range The time range of a backfill, or of a replay by time.
    carillon.v1.Operation.remaining_range The part of a backfill's range whose runs were not started, because the backfill stopped early. A backfill of this range, with the same `again` and `owed_only`, resumes it.
    carillon.v1.Operation.selection The selection in the request.
    carillon.v1.Operation.skipped The number of items that were counted but had changed or been deleted before they were reached. For a backfill, it is the number of runs that the overlap policy skipped.
    carillon.v1.Operation.state The current state.
    carillon.v1.Operation.subject The schedule, queue or consumer that the operation acts on.
    carillon.v1.Operation.total The number of items that the operation will process. It is a lower bound while `counting` is set.
    carillon.v1.Operation.update_time When the operation last changed.
    carillon.v1.Operation.version The version of this record.
    carillon.v1.Operation.warnings Human-readable warnings about the request that started the operation.
    carillon.v1.OperationService Tracks and cancels operations.
    carillon.v1.OperationService.CancelOperation Stops an operation. The work that it has already done is not undone.
    carillon.v1.OperationService.GetOperation Returns an operation.
    carillon.v1.OperationService.ListOperations Lists the running operations and the last 1,000 that have ended.
    carillon.v1.OperationService.WaitOperation Waits until an operation has ended, and returns it. At the call's deadline, it returns the operation in its current state.
    carillon.v1.Pause Records who paused, disabled or froze something, why, and until when.
    carillon.v1.Pause.author The principal that made the request.
    carillon.v1.Pause.note The reason that was given.
    carillon.v1.Pause.permanent If true, the stop is meant to last, so the watchdog does not report it as forgotten.
    carillon.v1.Pause.start_time When the pause began.
    carillon.v1.Pause.until_time When the pause ends automatically. It is absent if the pause has no end.
    carillon.v1.PauseConsumerRequest.consumer The name of the consumer.
    carillon.v1.PauseConsumerRequest.note The reason for the pause.
    carillon.v1.PauseConsumerRequest.until_time When the consumer resumes automatically. If it is absent, the pause lasts until ResumeConsumer.
    carillon.v1.PauseQueueRequest.note The reason for the pause.
    carillon.v1.PauseQueueRequest.permanent If true, the pause is meant to last, so the watchdog does not report it as forgotten. It cannot be combined with `until_time`.
    carillon.v1.PauseQueueRequest.queue The name of the queue.
    carillon.v1.PauseQueueRequest.until_time When the queue resumes automatically, at most 366 days from now. If it is absent, the pause lasts until ResumeQueue.
    carillon.v1.PauseScheduleRequest.note The reason for the pause.
    carillon.v1.PauseScheduleRequest.permanent If true, the pause is meant to last, so the watchdog does not report it as forgotten. It cannot be combined with `until_time`.
    carillon.v1.PauseScheduleRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.PauseScheduleRequest.until_time When the schedule resumes automatically, at most 366 days from now. If it is absent, the pause lasts until ResumeSchedule.
    carillon.v1.Person A user of an issuer, or another principal that is locked out.
    carillon.v1.Person.bindings The person's bindings, including those of the groups.
    carillon.v1.Person.display_name The email address or name that the issuer last reported.
    carillon.v1.Person.groups The person's groups that had a binding at the last sign-in.
    carillon.v1.Person.left_behind Human-readable descriptions of the schedules and tokens that outlast the person's lock-out. Only SetLockOut sets this field.
    carillon.v1.Person.locked Whether the person is locked out.
    carillon.v1.Person.principal The person's principal.
    carillon.v1.Person.sign_in_time When the person last signed in through the issuer.
    carillon.v1.Placement Selects the workers that may run an execution.
    carillon.v1.Placement.preferred Prefer workers whose labels match this selector. Other eligible workers run the job if these have no capacity.
    carillon.v1.Placement.required Run only on workers whose labels match this selector, such as `host = db1 AND rack != b4`. Default: any worker.	Every worker has the label `host`.
    carillon.v1.Pool A named number of units that the running executions of any jobs share, such as database connections.
    carillon.v1.Pool.create_time Output only. When the pool was created.
    carillon.v1.Pool.creator Output only. The principal that created the pool.
    carillon.v1.Pool.description A description of the pool.
    carillon.v1.Pool.holders Output only. The IDs of the first 100 executions that hold units.
    carillon.v1.Pool.id Output only. The unique ID of the pool.
    carillon.v1.Pool.labels Labels for finding the pool in lists.
    carillon.v1.Pool.name The name of the pool. Required.
    carillon.v1.Pool.units The total number of units, from 1 to 1,000,000. Required.
    carillon.v1.Pool.units_in_use Output only. The number of units that running attempts hold. Only GetPool and ListPools set this field and those after it.
    carillon.v1.Pool.units_reserved Output only. The number of free units that are reserved for the next claim in line.
    carillon.v1.Pool.update_time Output only. When the pool was last changed.
    carillon.v1.Pool.version Output only. The version of the pool, which increases with each change.
    carillon.v1.Pool.waiting Output only. The number of executions that wait for units.
    carillon.v1.PoolClaim The units of a pool that an execution holds while it runs.
    carillon.v1.PoolClaim.pool The name of the pool.
    carillon.v1.PoolClaim.units The number of units. The default is 1.
    carillon.v1.PreviewDrainRequest.duration How long the maintenance would last, at most 366 days. The default is one hour.
    carillon.v1.PreviewDrainRequest.host The name of the host.
    carillon.v1.PreviewDrainResponse.host The host, with the work that is in progress there.
    carillon.v1.PreviewDrainResponse.quiet_time The start of the first period of that duration in which no work needs the host, judged by the usual durations. It is absent if there is no such period before `search_end_time`.
    carillon.v1.PreviewDrainResponse.run_count The number of such runs, counted up to 1,000.
    carillon.v1.PreviewDrainResponse.runs The first 20 scheduled or waiting runs that no other host can serve, if the maintenance began now.
    carillon.v1.PreviewDrainResponse.search_end_time The end of the search, which covers a week beyond the duration, or 1,000 scheduled runs.
    carillon.v1.PreviewRunRequest.command The request to run a one-off command.
    carillon.v1.PreviewRunRequest.request The request to run a job. Set either this field or `command`. With `schedule` or `requeue`, it is optional, and only its payload is used, in place of the stored one.
    carillon.v1.PreviewRunRequest.requeue The ID of the ended execution whose requeue is previewed. The plan then has no parts, because a dry run of RequeueExecutions lists them.
    carillon.v1.PreviewRunRequest.schedule The schedule whose run is previewed, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.PreviewScheduleRequest.after_time The time after which the preview starts. The default is now.
    carillon.v1.PreviewScheduleRequest.count The number of scheduled times to return, at most 1,000. The default is 10.
    carillon.v1.PreviewScheduleRequest.definition A schedule to preview without storing it.
    carillon.v1.PreviewScheduleRequest.schedule A stored schedule to preview, given by ID, by `job/name` or by name. Set either this field or `definition`.
    carillon.v1.PreviewScheduleResponse.Item One scheduled run.
    carillon.v1.PreviewScheduleResponse.Item.due_time The scheduled time.
    carillon.v1.PreviewScheduleResponse.Item.local The local time for display, with the zone's abbreviation, such as `Sun 2027-03-28 03:00 CEST`.
    carillon.v1.PreviewScheduleResponse.Item.note A human-readable note on how a clock change affects the run.
    carillon.v1.PreviewScheduleResponse.Item.utc_offset The offset of the local time from UTC.
    carillon.v1.PreviewScheduleResponse.ends Whether the schedule never runs again after the last item.
    carillon.v1.PreviewScheduleResponse.items The next scheduled runs, soonest first.
    carillon.v1.PreviewScheduleResponse.warnings Human-readable warnings, such as parts of the expression that may not mean what was intended.
    carillon.v1.PreviewScheduleResponse.words A description of the schedule in plain words.
    carillon.v1.ProgressReport A report on the progress of a running attempt.
    carillon.v1.ProgressReport.execution The ID of the execution.
    carillon.v1.ProgressReport.message A description of the current activity.
    carillon.v1.ProgressReport.percent The percentage of the work that is done, from 0 to 100.
    carillon.v1.ProgressReport.stop_error Why the attempt could not be stopped. The job is then unhealthy until the attempt ends. A report with this field does not change the attempt's progress. If the lease has `max_overrun`, the first such report withdraws the timeout and moves the deadline by that much, unless the execution is cancelled.
    carillon.v1.ProgressReport.token The fencing token of the lease.
    carillon.v1.PromoteMemberRequest.expected_configuration_index If set, the call fails unless the current membership configuration has this log index.
    carillon.v1.PromoteMemberRequest.member The name of the member, or its number, such as `#4`.
    carillon.v1.PromoteMemberRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.PublishEventsRequest.events The events to publish, from 1 to 1,000.
    carillon.v1.PublishEventsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.PublishEventsResponse.Item The result for one event.
    carillon.v1.PublishEventsResponse.Item.duplicate Whether the hook recognized the call as a duplicate. The item then describes the event of the first call.
    carillon.v1.PublishEventsResponse.Item.executions The IDs of the executions that listeners created for the event.
    carillon.v1.PublishEventsResponse.Item.id The ID of the event.
    carillon.v1.PublishEventsResponse.Item.offset The offset of the event. It is 0 for a delayed event that has not been published yet.
    carillon.v1.PublishEventsResponse.challenge A hook's answer to Slack's URL verification, which publishes no event.
    carillon.v1.PublishEventsResponse.items The result for each event, in the same order.
    carillon.v1.PurgeQueueRequest.filter A filter expression, as for ListExecutions. An empty filter selects all waiting executions.
    carillon.v1.PurgeQueueRequest.queue The name of the queue.
    carillon.v1.PurgeQueueRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.Queue A named queue in which executions wait. A queue is created automatically when it is first used.
    carillon.v1.Queue.Depth The executions that wait for one reason.
    carillon.v1.Queue.Depth.count The number of executions.
    carillon.v1.Queue.Depth.oldest_time The earliest `due_time` among these executions.
    carillon.v1.Queue.Depth.reason The name of a `Waiting.Reason`, or `UNCLASSIFIED`.
    carillon.v1.Queue.FairnessWeight The weight of one fairness key.
    carillon.v1.Queue.FairnessWeight.key The fairness key.
    carillon.v1.Queue.FairnessWeight.weight The key's share of starts, from 1 to 1,000.
    carillon.v1.Queue.blocked Output only. The number of BLOCKED executions.
    carillon.v1.Queue.concurrency The maximum number of the queue's executions that run at the same time. 0 means no limit.
    carillon.v1.Queue.concurrency_per_key The maximum number of executions with the same fairness key that run at the same time. 0 means no limit.
    carillon.v1.Queue.create_time Output only. When the queue was created.
    carillon.v1.Queue.delayed Output only. The number of DELAYED executions.
    carillon.v1.Queue.depth_limit The maximum number of waiting executions. The default is the setting `queue_depth`, initially 10,000,000.
    carillon.v1.Queue.depth_limit_per_key The maximum number of waiting executions with the same fairness key. 0 means no limit.
    carillon.v1.Queue.depths Output only. The pending and delayed executions, grouped by the reason for their wait. Only GetQueue and ListQueues set this field.
    carillon.v1.Queue.description A description of the queue.
    carillon.v1.Queue.labels Labels for finding the queue in lists.
    carillon.v1.Queue.name The name of the queue.
    carillon.v1.Queue.next_window Output only. The current occurrence of `windows`, or else the next one.
    carillon.v1.Queue.oldest_pending_time Output only. The earliest `due_time` among the pending executions.
    carillon.v1.Queue.pause Output only. Who paused the queue, when and why. It is absent unless the queue is paused.
    carillon.v1.Queue.pending Output only. The number of PENDING executions.
    carillon.v1.Queue.rate The maximum rate at which attempts start, for all of the queue's jobs together.
    carillon.v1.Queue.running Output only. The number of RUNNING executions.
    carillon.v1.Queue.update_time Output only. When the queue was last changed.
    carillon.v1.Queue.version Output only. The version of the queue, which increases with each change.
    carillon.v1.Queue.weights The weights of at most 1,000 fairness keys. They override the weights of jobs and requests.
    carillon.v1.Queue.windows At most 16 recurring windows in which no attempt starts.
    carillon.v1.Queue.workers Output only. The number of workers that serve the queue.
    carillon.v1.QueueService Manages queues, pools, holds and freezes.
    carillon.v1.QueueService.CreatePool Creates a pool.
    carillon.v1.QueueService.DeletePool Deletes a pool. The call fails while a job or a live execution claims the pool.
    carillon.v1.QueueService.Freeze Starts a freeze. Nothing in its scope starts until it ends, but running attempts continue.
    carillon.v1.QueueService.GetPool Returns a pool.
    carillon.v1.QueueService.GetQueue Returns a queue.
    carillon.v1.QueueService.ListFreezes Lists the freezes that are in effect, and optionally those that have ended.
    carillon.v1.QueueService.ListHolds Lists the holds that handlers have set and that are still in effect.
    carillon.v1.QueueService.ListPools Lists pools.
    carillon.v1.QueueService.ListQueues Lists queues.
    carillon.v1.QueueService.PauseQueue Pauses a queue. It still accepts executions, but none of them starts. Running attempts continue.
    carillon.v1.QueueService.PurgeQueue Starts an operation that cancels the executions that wait in a queue. It spares flows that have begun, and their parts.
    carillon.v1.QueueService.ReleaseHold Ends a hold early.
    carillon.v1.QueueService.ReprioritizeQueue Starts an operation that changes the priority of the executions that wait in a queue.
    carillon.v1.QueueService.ResumeQueue Resumes a paused queue.
    carillon.v1.QueueService.Unfreeze Ends a freeze, and optionally starts the scheduled runs that it skipped.
    carillon.v1.QueueService.UpdatePool Updates a pool. A pool cannot shrink below the size of a claim on it.
    carillon.v1.QueueService.UpdateQueue Updates a queue, or creates it if it does not exist.
    carillon.v1.RateLimit A rate limit, implemented as a token bucket.
    carillon.v1.RateLimit.burst How many executions may start at once under the rate limit after an idle period. Default: the number of starts that the rate allows in 100ms, but at least 1.	This field applies only to the rate limits of jobs and queues.
    carillon.v1.RateLimit.key_pointer A JSON pointer to a key in the payload, such as /account. The rate limit applies to each key separately.	This field applies only to the rate limit of a job.
    carillon.v1.RateLimit.period The period of the rate limit. Default: 1s.
    carillon.v1.RateLimit.permits The number of starts in each period. A rate limit requires this field.
    carillon.v1.RecordSyncRequest.sync How the sync ended.
    carillon.v1.RecordSyncRequest.team The name of the team.
    carillon.v1.RefuseExecutionRequest.execution The ID of the execution.
    carillon.v1.RefuseExecutionRequest.note A note that is stored with the decision.
    carillon.v1.RejectRequest.consumer The name of the consumer.
    carillon.v1.RejectRequest.delay The delay before the events are delivered again, at most 24 hours. The default is the consumer's backoff.
    carillon.v1.RejectRequest.final If true, the events become dead letters immediately.
    carillon.v1.RejectRequest.marks The deliveries to reject, at most 1,000.
    carillon.v1.RejectRequest.reason The reason for the rejection, which is stored with a dead letter. Text beyond 512 bytes is truncated.
    carillon.v1.RejectResponse.unknown The deliveries that were no longer outstanding, and were ignored.
    carillon.v1.ReleaseDeliveriesRequest.consumer The name of the consumer.
    carillon.v1.ReleaseDeliveriesRequest.marks The deliveries to hand back, at most 1,000. Their marks are no longer valid afterwards.
    carillon.v1.ReleaseDeliveriesResponse.unknown The deliveries that were no longer in flight, and were ignored.
    carillon.v1.ReleaseHoldRequest.hold The ID of the hold.
    carillon.v1.ReleaseRequest.loss_time When the old cluster stopped. The runs that were scheduled up to this time are skipped as ALREADY_RAN, and `make_up` applies only to later ones. It must be between the backup and now.
    carillon.v1.ReleaseRequest.make_up Which of the scheduled runs since the backup are started. By default, each schedule's `catch_up` policy decides.
    carillon.v1.ReleaseRequest.repeat_runs If true, the runs that the old cluster may have started run again. By default, they become dead letters with the reason MAY_HAVE_RUN, unless their job repeats lost attempts.
    carillon.v1.ReleaseRequest.rerun_running Must be true, except in a dry run. It confirms that the attempts that were running at the time of the backup end as LOST, and are retried according to their jobs' policies.
    carillon.v1.ReleaseRequest.validate_only If true, the response describes what would happen, but the cluster stays held.
    carillon.v1.ReleaseResponse.PossibleRuns The runs of one schedule that the old cluster may have started after the backup.
    carillon.v1.ReleaseResponse.PossibleRuns.count The number of runs.
    carillon.v1.ReleaseResponse.PossibleRuns.first_time The scheduled time of the first run.
    carillon.v1.ReleaseResponse.PossibleRuns.job The name of the job.
    carillon.v1.ReleaseResponse.PossibleRuns.last_time The scheduled time of the last run.
    carillon.v1.ReleaseResponse.PossibleRuns.schedule The name of the schedule.
    carillon.v1.ReleaseResponse.due_times The number of scheduled runs that have not been processed yet, apart from excluded ones.
    carillon.v1.ReleaseResponse.held Whether the cluster is still held.
    carillon.v1.ReleaseResponse.possible_run_count The number of such runs of all schedules. `due_times` includes them.
    carillon.v1.ReleaseResponse.possible_runs The runs that were scheduled up to `loss_time`, or up to now without it, for at most 1,000 schedules.
    carillon.v1.ReleaseResponse.range The period from the backup until this call.
    carillon.v1.ReleaseResponse.running The IDs of the first 1,000 executions that were running at the time of the backup.
    carillon.v1.ReleaseResponse.snapshot_time When the backup was taken.
    carillon.v1.RemoveMemberRequest.expected_configuration_index If set, the call fails unless the current membership configuration has this log index.
    carillon.v1.RemoveMemberRequest.member The name of the member, or its number, such as `#4`.
    carillon.v1.RemoveMemberRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RenameJobRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.RenameJobRequest.job The name or ID of the job.
    carillon.v1.RenameJobRequest.new_name The new name, which no other job may have.
    carillon.v1.RenameJobRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.ReplaceAuthorityRequest.private_key The private key of the CA that the nodes trust, in PEM format. Leave it empty to create a new CA.
    carillon.v1.ReplaceAuthorityResponse.authority The certificate of the cluster's CA in PEM format.
    carillon.v1.ReplaceAuthorityResponse.pending_nodes The members that do not use it yet. They receive it as soon as they reach the leader.
    carillon.v1.ReplaceMemberRequest.address The address of the new node, if it has not joined yet.
    carillon.v1.ReplaceMemberRequest.expected_configuration_index If set, the call fails unless the current membership configuration has this log index.
    carillon.v1.ReplaceMemberRequest.member The voter to replace, given by name or by number, such as `#4`.
    carillon.v1.ReplaceMemberRequest.name The name of the new node. A node whose data was wiped may return under the name of the voter that it replaces.
    carillon.v1.ReplaceMemberRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.ReplaceMemberResponse.configuration_index The log index of the current membership configuration.
    carillon.v1.ReplaceMemberResponse.member The new node.
    carillon.v1.ReplaceMemberResponse.step The progress of the replacement.
    carillon.v1.ReplayEventsRequest.consumer The consumer that receives the events.
    carillon.v1.ReplayEventsRequest.filter Narrows the events that the consumer or listener selects. For a job that is not a listener, `filter.names` is required.
    carillon.v1.ReplayEventsRequest.first_offset The offset of the first event to replay. Give either offsets or `range`. A start is required.
    carillon.v1.ReplayEventsRequest.job The job that runs for each event.
    carillon.v1.ReplayEventsRequest.last_offset The offset of the last event to replay. The default is the newest event.
    carillon.v1.ReplayEventsRequest.range The period whose events are replayed, instead of offsets. Without an end, the replay continues to the newest event.
    carillon.v1.ReplayEventsRequest.rate The maximum rate at which events are replayed.
    carillon.v1.ReplayEventsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.ReportProgressRequest.last_grant The `grant` number of the last lease that the worker received. It has no effect in this request.
    carillon.v1.ReportProgressRequest.progress The attempt and its progress.
    carillon.v1.ReportProgressRequest.session The ID of the worker's session.
    carillon.v1.ReportProgressResponse.cancelling Whether the worker should stop the attempt.
    carillon.v1.ReportRunRequest.duration How long the run took, at most 366 days. If neither this field nor `lost` is set, the run is still in progress.
    carillon.v1.ReportRunRequest.error Why the run has failed. A longer text is truncated to 8 KiB.
    carillon.v1.ReportRunRequest.exit_code The exit code. The run has failed unless it is 0 or one of the job's `success_exit_codes`.
    carillon.v1.ReportRunRequest.host The host of the run, at most 255 bytes.
    carillon.v1.ReportRunRequest.job The job's name or ID.
    carillon.v1.ReportRunRequest.log The whole log of a run that has ended, as an encoded `LogLines` message of at most 1 MiB. The cluster masks it with the job's rules, and keeps its end if it exceeds the job's limit.
    carillon.v1.ReportRunRequest.log_text The log as plain text of up to 10,000 lines, for a caller that cannot encode `log`.
    carillon.v1.ReportRunRequest.lost Whether the run's outcome is unknown, for example because its host has rebooted.
    carillon.v1.ReportRunRequest.no_output Whether the log contains only the reporter's own messages, which do not cause an OUTPUT notification.
    carillon.v1.ReportRunRequest.run_id A unique ID of at most 128 bytes, which the caller chooses and repeats in each report of the run.
    carillon.v1.ReportRunRequest.signal The signal that ended the command, if one did.
    carillon.v1.ReportRunRequest.start_time When the run started, by the host's clock. The run belongs to the last scheduled time up to this one.
    carillon.v1.ReportRunRequest.validate_only If true, only checks that the job is watched and that the caller may report for it.
    carillon.v1.ReportRunResponse.execution The ID of the run's execution. It is empty if the report has changed no execution.
    carillon.v1.ReprioritizeQueueRequest.filter A filter expression, as for ListExecutions. An empty filter selects all waiting executions.
    carillon.v1.ReprioritizeQueueRequest.priority The new priority, from 1 (highest) to 9 (lowest). Required.
    carillon.v1.ReprioritizeQueueRequest.queue The name of the queue.
    carillon.v1.ReprioritizeQueueRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RequeueDeadLettersRequest.consumer The name of the consumer.
    carillon.v1.RequeueDeadLettersRequest.selection The dead letters to deliver again. `ids` may hold event IDs or offsets.
    carillon.v1.RequeueDeadLettersRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RequeueExecutionsRequest.content_type The media type of `payload`. The default is `application/json`.
    carillon.v1.RequeueExecutionsRequest.done_steps Up to 100 failed steps that the new run treats as done, written like `from_step`. `STEP/#2` names one item, and `HOST/STEP` the step of one host. They require `note`, and a selection by ID.
    carillon.v1.RequeueExecutionsRequest.failed_only If true, only executions that ended as FAILED, TIMEOUT or EXPIRED are requeued, and flows that completed although a part failed.
    carillon.v1.RequeueExecutionsRequest.fingerprints The `fingerprint` of each plan that a dry run returned. If any are given, the call fails unless the plan of every selected flow is among them. It also fails if a selected execution has been requeued since the dry run. They require a selection by ID.
    carillon.v1.RequeueExecutionsRequest.from_step A step that runs again even if it completed, together with the steps that follow it. A step of a nested flow is written as `OUTER/INNER`. It requires a selection by ID.
    carillon.v1.RequeueExecutionsRequest.keep_definition If true, each new execution uses the job definition and bundle of the original, instead of the newest ones.
    carillon.v1.RequeueExecutionsRequest.note Why the steps in `done_steps` count as done. The new run and the audit log show it.
    carillon.v1.RequeueExecutionsRequest.payload A payload that replaces the original one.
    carillon.v1.RequeueExecutionsRequest.selection The executions to run again. If both IDs and a filter are given, only the IDs that match the filter are requeued.
    carillon.v1.RequeueExecutionsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RequeueExecutionsResponse.Item The result for one execution.
    carillon.v1.RequeueExecutionsResponse.Item.error The reason why the execution was skipped, because of `failed_only` or the filter.
    carillon.v1.RequeueExecutionsResponse.Item.execution The ID of the original execution.
    carillon.v1.RequeueExecutionsResponse.Item.new_job_version The version of the job that the new execution runs.
    carillon.v1.RequeueExecutionsResponse.Item.old_job_version The version of the job that the original execution ran.
    carillon.v1.RequeueExecutionsResponse.Item.plan The parts that run and the parts that are kept, if the execution is a flow. For other executions, a dry run returns a plan that has only a fingerprint.
    carillon.v1.RequeueExecutionsResponse.Item.requeued_as The ID of the new execution.
    carillon.v1.RequeueExecutionsResponse.Item.requeued_before The ID of the execution that an earlier requeue created, if there was one.
    carillon.v1.RequeueExecutionsResponse.items The result for each execution, if the request selected by ID.
    carillon.v1.RequeueExecutionsResponse.operation The operation that does the work, if the request selected by filter.
    carillon.v1.RequeueExecutionsResponse.warnings Human-readable warnings about the request.
    carillon.v1.RequeueExecutionsResponse.would_touch The number of executions that would be requeued. It is set only with `validate_only`.
    carillon.v1.RequeuePlan The parts of a flow that a requeue runs, and the parts that it keeps.
    carillon.v1.RequeuePlan.Part A step, a host, an item or a child.
    carillon.v1.RequeuePlan.Part.cause The name of the step that `reason` refers to, if there is one.
    carillon.v1.RequeuePlan.Part.condition The condition under which the step runs, if it has one.
    carillon.v1.RequeuePlan.Part.path The names that lead to the part, such as `web1/restart`. Items and children are numbered, as in `resize/#2`. The name `*` stands for hosts that are selected when their turn comes.
    carillon.v1.RequeuePlan.Part.reason Why the part runs or is kept.
    carillon.v1.RequeuePlan.Part.repeats_work Whether running the part repeats work that had completed. It is not set for cleanup steps.
    carillon.v1.RequeuePlan.Part.runs Whether the part runs. A step is still subject to its `when` and its condition.
    carillon.v1.RequeuePlan.Part.runs_on_failure Whether the part is a step that runs only if the new run does not complete.
    carillon.v1.RequeuePlan.approvals The paths of up to 100 kept steps whose approval came before work that is repeated. If there are any, the new run waits for approval under the rules of their jobs.
    carillon.v1.RequeuePlan.fingerprint Identifies the execution, its latest requeue, and the parts that run, including omitted ones.
    carillon.v1.RequeuePlan.omitted_parts The number of parts that are omitted because a response lists at most 1,000. Kept parts are omitted first, and parts that repeat work last.
    carillon.v1.RequeuePlan.parts The parts, each followed by its own parts. Those are omitted if the part is kept, or if it runs from its beginning.
    carillon.v1.ResolveSecretsRequest.execution The ID of the execution.
    carillon.v1.ResolveSecretsRequest.names The names of the secrets to return, from `Lease.secrets`. An empty list means all of them.
    carillon.v1.ResolveSecretsRequest.session The ID of the worker's session.
    carillon.v1.ResolveSecretsRequest.token The fencing token of the lease.
    carillon.v1.ResolveSecretsResponse.Value The value of one secret.
    carillon.v1.ResolveSecretsResponse.Value.name The name of the secret.
    carillon.v1.ResolveSecretsResponse.Value.value The decrypted value.
    carillon.v1.ResolveSecretsResponse.Value.version The version of the secret.
    carillon.v1.ResolveSecretsResponse.values The requested secrets.
    carillon.v1.ResourceLimits Resource limits for each attempt. A value of 0 means that the job sets no limit of its own. A job that sets a limit runs only on the workers that enforce it, and cannot have a launcher.
    carillon.v1.ResourceLimits.cpu_permille The maximum CPU use of an attempt, where 1000 is one core and 500 is half a core.
    carillon.v1.ResourceLimits.cpu_time The maximum CPU time of each process of an attempt, such as 90s.
    carillon.v1.ResourceLimits.file_bytes The maximum size of a file that an attempt writes. Default: 1GiB for a handler, and no limit for a command.
    carillon.v1.ResourceLimits.memory_bytes The maximum memory of all processes of an attempt, such as 512MiB. An attempt that exceeds it is killed.
    carillon.v1.ResourceLimits.network Give a sandboxed job access to the host's network. A job without a sandbox always has access.
    carillon.v1.ResourceLimits.open_files The maximum number of open files of each process. Default: 1024.
    carillon.v1.ResourceLimits.processes The maximum number of processes and threads of an attempt. Default: 256.
    carillon.v1.ResourceLimits.scratch_bytes The maximum size of an attempt's scratch directory.
    carillon.v1.ResourceLimits.strict Run only on hosts whose control groups enforce the limits on memory, processes and CPU use. Other hosts enforce them by sampling, so an attempt can briefly exceed them.
    carillon.v1.ResumeConsumerRequest.consumer The name of the consumer.
    carillon.v1.ResumeHostRequest.host The name of the host.
    carillon.v1.ResumeQueueRequest.queue The name of the queue.
    carillon.v1.ResumeScheduleRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.Retention How long finished executions are kept.
    carillon.v1.Retention.Rule Limits on the age, number and size of the records that are kept. The strictest limit applies.
    carillon.v1.Retention.Rule.age The maximum age to keep, such as 7d.	The age of an execution counts from its end.
    carillon.v1.Retention.Rule.bytes The maximum total size to keep, such as 1GiB.	The size of an execution includes its payload, result and logs.
    carillon.v1.Retention.Rule.count The maximum number to keep.
    carillon.v1.Retention.cancelled Applies to cancelled executions.
    carillon.v1.Retention.completed Applies to completed executions.
    carillon.v1.Retention.failed Applies to executions that failed, timed out or expired.
    carillon.v1.Retention.keep_last For each outcome (completed, failed or cancelled), always keep this many of the job's newest executions, regardless of the other retention limits. Default: the cluster's setting.	If neither the job nor the cluster sets this field, 3 executions of each outcome are kept. Those 3 are not protected if the age limit is under one hour, or if they exceed the job's own `count` or `bytes` limit.
    carillon.v1.RetryPolicy How often an execution is retried, and the backoff between attempts. The defaults given here are those of a job.
    carillon.v1.RetryPolicy.backoff Whether the delay between attempts grows or stays fixed. Default: `exponential`.
    carillon.v1.RetryPolicy.delay The delay before the first retry. Default: 1s.
    carillon.v1.RetryPolicy.final_exit_codes Exit codes from 1 to 255 after which the execution is not retried.
    carillon.v1.RetryPolicy.jitter_percent The random variation of each retry delay, from 0 to 100 percent. Default: 20.	In an API request that sets `backoff`, `delay` or `max_delay`, an absent value means no jitter.
    carillon.v1.RetryPolicy.lost_limit Fail the execution after this many attempts in a row (1 to 100) have lost their worker. Default: 3.	Such attempts end as LOST. The execution then fails with the reason POISONED. Unless the limit is 1, an execution that is lost together with others gets up to two more attempts.
    carillon.v1.RetryPolicy.max_delay The maximum delay between attempts. Default: 5m.
    carillon.v1.RetryPolicy.multiplier_permille The multiplier for exponential backoff in thousandths, from 1000 to 100000; 2000 doubles each delay. Default: 2000.
    carillon.v1.RetryPolicy.on_lost Whether to start another attempt or fail the execution when an attempt loses its worker or is interrupted. Default: `fail` for a command without retries, and otherwise `repeat`.	Such attempts end as LOST or INTERRUPTED. A cleanup step is repeated unless this field says `fail`.
    carillon.v1.RetryPolicy.retries The maximum number of retries after the first attempt. Default: 3 for a handler, and 0 for a command.	Set 0 for no retries. If the field is absent, the default applies.
    carillon.v1.RevokeTokenRequest.principal A principal whose tokens, certificate subjects and bindings are all revoked. Use this field instead of `token`. A user of an issuer may be given by email address, and can no longer sign in with ID tokens that were issued earlier.
    carillon.v1.RevokeTokenRequest.token The ID of the token to revoke.
    carillon.v1.RollbackJobRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.RollbackJobRequest.job The name or ID of the job.
    carillon.v1.RollbackJobRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RollbackJobRequest.version The number of the version to restore.
    carillon.v1.RollbackModuleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.RollbackModuleRequest.module The name or ID of the module.
    carillon.v1.RollbackModuleRequest.module_version The version to restore. The default is the previous version.
    carillon.v1.RollbackModuleRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RotateSecretKeyRequest.force If true, the rotation continues even if a member lacks the key or does not respond, or a value cannot be decrypted.
    carillon.v1.RotateSecretKeyRequest.key The ID of the new key. The default is the last key in the leader's key file.
    carillon.v1.RotateSecretKeyResponse.key The ID of the key that is now active.
    carillon.v1.RotateSecretKeyResponse.resealed The number of values that this call re-encrypted.
    carillon.v1.RotateSecretKeyResponse.warnings Human-readable warnings about the rotation.
    carillon.v1.RotateTokenRequest.lifetime How long the new secret is valid. The default is the token's previous lifetime.
    carillon.v1.RotateTokenRequest.overlap How long the old secret remains valid, at most 30 days. By default, it expires immediately.
    carillon.v1.RotateTokenRequest.secret_hash The SHA-256 hash of the new secret, as in `CreateTokenRequest`.
    carillon.v1.RotateTokenRequest.token The ID of a token, or the name of a principal that has only one token.
    carillon.v1.RunCommandRequest A request to run a one-off command.
    carillon.v1.RunCommandRequest.command The shell command line or script to run. Required.
    carillon.v1.RunCommandRequest.directory The absolute path of the working directory. The default is the user's home.
    carillon.v1.RunCommandRequest.edition Optional, and without effect. The only valid value is 2027.
    carillon.v1.RunCommandRequest.environment Environment variables for the command.
    carillon.v1.RunCommandRequest.expect_reboot If true, the command reboots its host, and succeeds when the host is back with a new boot ID.
    carillon.v1.RunCommandRequest.labels Labels for finding the execution in lists.
    carillon.v1.RunCommandRequest.placement The workers that may run the command.
    carillon.v1.RunCommandRequest.priority The priority, from 1 (highest) to 9 (lowest). The default is 5.
    carillon.v1.RunCommandRequest.queue The queue in which the execution waits. The default is the queue named `default`.
    carillon.v1.RunCommandRequest.target On how many hosts the command runs. The default is one host.
    carillon.v1.RunCommandRequest.timeout The time limit for the command on each host. The default is no limit.
    carillon.v1.RunCommandRequest.user The user that the command runs as. The default is the worker's user.
    carillon.v1.RunCommandRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.RunPlan What a run will execute and where.
    carillon.v1.RunPlan.Host A host that the run will use.
    carillon.v1.RunPlan.Host.away Whether the host has no worker that could run the job now.
    carillon.v1.RunPlan.Host.canary Whether the host is in the canary wave.
    carillon.v1.RunPlan.Host.name The name of the host.
    carillon.v1.RunPlan.Host.wave The number of the host's wave, counting from 1.
    carillon.v1.RunPlan.Part The run itself, or one of its steps or children.
    carillon.v1.RunPlan.Part.allow_failure Whether the part is a step that is allowed to fail.
    carillon.v1.RunPlan.Part.bundle The hash of the bundle that the part runs.
    carillon.v1.RunPlan.Part.command The command that the part runs, if it runs one.
    carillon.v1.RunPlan.Part.condition The condition under which the step runs, if it has one.
    carillon.v1.RunPlan.Part.for_each The pointer to the list that the step fans out over.
    carillon.v1.RunPlan.Part.handler The handler that the part runs, if it runs one.
    carillon.v1.RunPlan.Part.host_count The number of hosts that the part runs on, or that could run a part without a target.
    carillon.v1.RunPlan.Part.hosts The first 1,000 hosts of a part with a target. For a step, these are the hosts that match now.
    carillon.v1.RunPlan.Part.job The name of the job that defines what the part runs.
    carillon.v1.RunPlan.Part.job_missing Whether the part's job does not exist, so that the run cannot begin.
    carillon.v1.RunPlan.Part.job_version The version of that job.
    carillon.v1.RunPlan.Part.module The name of the job's module, if it has one.
    carillon.v1.RunPlan.Part.needs The names of the steps that this step needs.
    carillon.v1.RunPlan.Part.needs_approval Whether the part needs an approval of its own.
    carillon.v1.RunPlan.Part.omitted_hosts The known hosts that the selector matches, but that a part on all hosts would leave out.
    carillon.v1.RunPlan.Part.path The names of the steps that lead to the part, joined by slashes. It is empty for the run itself.
    carillon.v1.RunPlan.Part.placement The label selectors that a worker must all match.
    carillon.v1.RunPlan.Part.runs_always Whether the part is a step that runs whatever the outcome of the steps before it.
    carillon.v1.RunPlan.Part.runs_on_failure Whether the part is a step that runs only after a failure.
    carillon.v1.RunPlan.Part.target On how many hosts the part runs. It is absent for an ordinary run on one host.
    carillon.v1.RunPlan.Part.user The user that the part runs as. It is empty for the worker's own user.
    carillon.v1.RunPlan.Value A value that the run receives.
    carillon.v1.RunPlan.Value.name The name of the parameter, or of a top-level field of the payload.
    carillon.v1.RunPlan.Value.source Where the value comes from.
    carillon.v1.RunPlan.Value.value The beginning of the value, as text. Passwords are masked.
    carillon.v1.RunPlan.fingerprint A hash of the plan, which you can pass to ApproveExecution.
    carillon.v1.RunPlan.fixed Whether the run is fixed, so that edits, deploys and deletions no longer affect it.
    carillon.v1.RunPlan.overrides The settings that the request overrides: `before` is the job's value and `after` is the request's.
    carillon.v1.RunPlan.parts The run itself, followed by its steps and children, depth first.
    carillon.v1.RunPlan.truncated Whether parts were omitted because there are too many.
    carillon.v1.RunPlan.values The first 100 values that the run receives. Only PreviewRun sets this field.
    carillon.v1.RunPlan.warning_details The entries of `warnings` with their codes, in the same order. Only PreviewRun sets this field.
    carillon.v1.RunPlan.warnings Human-readable warnings about the request.
    carillon.v1.SaveSnapshotRequest.offset The offset in the backup file at which to resume.
    carillon.v1.SaveSnapshotRequest.rate The maximum transfer rate in bytes per second. 0 means no limit.
    carillon.v1.SaveSnapshotRequest.token The token from the header of an earlier call to the same node. The call then resumes that backup at `offset`. If the node no longer has the backup, it starts a new one and sends a new header.
    carillon.v1.SaveSnapshotResponse.Chunk A part of the backup file.
    carillon.v1.SaveSnapshotResponse.Chunk.crc32c The CRC-32C checksum of `data`.
    carillon.v1.SaveSnapshotResponse.Chunk.data The bytes of this part.
    carillon.v1.SaveSnapshotResponse.Chunk.offset The offset of `data` from the start of the backup file.
    carillon.v1.SaveSnapshotResponse.File One file of the node's stored state.
    carillon.v1.SaveSnapshotResponse.File.crc32c The CRC-32C checksum of the file.
    carillon.v1.SaveSnapshotResponse.File.name The name of the file.
    carillon.v1.SaveSnapshotResponse.File.size The size of the file, in bytes.
    carillon.v1.SaveSnapshotResponse.Header The description of a backup.
    carillon.v1.SaveSnapshotResponse.Header.archive The bytes with which the backup file begins. Write them unchanged.
    carillon.v1.SaveSnapshotResponse.Header.cluster The ID of the cluster.
    carillon.v1.SaveSnapshotResponse.Header.configuration The cluster's membership configuration, in Carillon's internal encoding.
    carillon.v1.SaveSnapshotResponse.Header.configuration_index The log index of that configuration.
    carillon.v1.SaveSnapshotResponse.Header.digest The digest of the state at `index`.
    carillon.v1.SaveSnapshotResponse.Header.files The files of the state.
    carillon.v1.SaveSnapshotResponse.Header.index The index of the last log entry that the backup includes.
    carillon.v1.SaveSnapshotResponse.Header.node The name of the node that holds the backup.
    carillon.v1.SaveSnapshotResponse.Header.size The size of the whole backup file, in bytes.
    carillon.v1.SaveSnapshotResponse.Header.term The Raft term of that entry.
    carillon.v1.SaveSnapshotResponse.Header.time The time of the backup.
    carillon.v1.SaveSnapshotResponse.Header.token The token with which an interrupted transfer can be resumed.
    carillon.v1.SaveSnapshotResponse.Header.version The version of the node's software.
    carillon.v1.SaveSnapshotResponse.chunk The next part of the backup file.
    carillon.v1.SaveSnapshotResponse.header The description of the backup, which is sent first.
    carillon.v1.Schedule A rule that creates executions of a job at certain times.
    carillon.v1.Schedule.at_time The time of a single run.
    carillon.v1.Schedule.authors Output only. The principals that last chose the schedule's times and its payload. They are the requesters of its runs. Authors are recorded only while access control is enabled.
    carillon.v1.Schedule.buffer_limit The maximum number of times that wait for their turn with the catch-up policy EACH. Further times are owed, but need a backfill. The default is 1,000.
    carillon.v1.Schedule.buffered Output only. The number of runs that the overlap policy has buffered.
    carillon.v1.Schedule.calendars The names of at most 8 calendars. Runs that are scheduled on their days or inside their windows are skipped.
    carillon.v1.Schedule.catch_up Which missed or failed times are owed. The default is LATEST.
    carillon.v1.Schedule.catch_up_by_upgrade Output only. Whether an upgrade has chosen `catch_up`. A definition that omits the field keeps it.
    carillon.v1.Schedule.catch_up_limit The maximum number of runs that the catch-up policy EACH starts after an outage or a freeze, at most 200. The default is 100.
    carillon.v1.Schedule.catch_up_window After an outage of the cluster, only a backfill starts the times that are older than this. The default is the cluster's setting, initially 24 hours.
    carillon.v1.Schedule.content_type The media type of `payload`. The default is `application/json`.
    carillon.v1.Schedule.create_time Output only. When the schedule was created.
    carillon.v1.Schedule.creator Output only. The principal that created the schedule.
    carillon.v1.Schedule.cron A cron expression with five fields, or six with seconds first.
    carillon.v1.Schedule.description A description of the schedule.
    carillon.v1.Schedule.enabled Whether the schedule creates executions. The default is true.
    carillon.v1.Schedule.end_time No run is scheduled after this time.
    carillon.v1.Schedule.exclusions Runs that are scheduled inside these windows are skipped. There may be at most 16 windows.
    carillon.v1.Schedule.id Output only. The unique ID of the schedule.
    carillon.v1.Schedule.interval A fixed interval between runs.
    carillon.v1.Schedule.jitter The maximum random delay of each execution, at most 24 hours. A new delay is drawn for each run.
    carillon.v1.Schedule.job The job that the schedule runs. Required.
    carillon.v1.Schedule.labels Labels for finding the schedule in lists.
    carillon.v1.Schedule.last_execution Output only. The ID of the schedule's last execution.
    carillon.v1.Schedule.last_run_time Output only. When the schedule last ran.
    carillon.v1.Schedule.lateness How late the cluster may process a scheduled run before the run counts as missed. The default is the cluster's setting, initially 60 seconds.
    carillon.v1.Schedule.live_executions Output only. The number of the schedule's executions that have not ended.
    carillon.v1.Schedule.max_runs The maximum number of runs. 0 means no limit. Triggers, backfills and skipped runs do not count.
    carillon.v1.Schedule.missed Output only. The number of scheduled runs that were missed.
    carillon.v1.Schedule.name The name of the schedule, which is unique within its job. A schedule that is created without a name is named `default` or, if that name is taken, `schedule-2`, `schedule-3` and so on.
    carillon.v1.Schedule.next_run_skipped Output only. Whether the run at `next_run_time` will be skipped because of SkipDueTimes.
    carillon.v1.Schedule.next_run_time Output only. The time of the next scheduled run.
    carillon.v1.Schedule.overlap What happens at a scheduled time while an earlier run of the schedule, or another run of the job with the same payload, is in progress. The default is SKIP.
    carillon.v1.Schedule.owed_times Output only. The number of times that the schedule owes. ListScheduledTimes names them.
    carillon.v1.Schedule.pause Output only. Who paused the schedule, when and why. It is absent unless the schedule is paused.
    carillon.v1.Schedule.pause_on_failure If true, the schedule is paused when a run ends as FAILED, TIMEOUT or EXPIRED. A failed run of a backfill stops the backfill instead.
    carillon.v1.Schedule.payload The input of each execution.
    carillon.v1.Schedule.priority The priority, from 1 (highest) to 9 (lowest). The default is the job's priority.
    carillon.v1.Schedule.queue The queue for the schedule's executions. The default is the job's queue.
    carillon.v1.Schedule.runs Output only. The number of runs that the schedule has started.
    carillon.v1.Schedule.skip_next Output only. The number of upcoming runs that SkipDueTimes has marked to be skipped.
    carillon.v1.Schedule.skipped_times Output only. The upcoming scheduled times that SkipDueTimes has marked to be skipped.
    carillon.v1.Schedule.skips Output only. The number of scheduled runs that were skipped.
    carillon.v1.Schedule.spread Shifts every scheduled time by the same offset, which is less than this duration (at most 24 hours). The offset is derived from the schedule's ID, so it never changes.
    carillon.v1.Schedule.start_time No run is scheduled before this time.
    carillon.v1.Schedule.to_be_computed Output only. Whether the leader has yet to compute the next scheduled time.
    carillon.v1.Schedule.update_time Output only. When the schedule was last changed.
    carillon.v1.Schedule.version Output only. The version of the schedule, which increases with each change.
    carillon.v1.Schedule.warnings Output only. Human-readable warnings about the schedule or the request.
    carillon.v1.Schedule.zone The IANA time zone, such as `Europe/Berlin`. The default is UTC.
    carillon.v1.ScheduleService Manages schedules, and the calendars that exclude days from them.
    carillon.v1.ScheduleService.BackfillSchedule Starts an operation that runs the job for each time in a past range that is not done. It continues a failed run like a requeue.
    carillon.v1.ScheduleService.CreateCalendar Creates a calendar.
    carillon.v1.ScheduleService.CreateSchedule Creates a schedule for a job.
    carillon.v1.ScheduleService.DeleteCalendar Deletes a calendar. The call fails while a schedule uses the calendar.
    carillon.v1.ScheduleService.DeleteSchedule Deletes a schedule, with the states of its times.
    carillon.v1.ScheduleService.DismissScheduledTimes Dismisses the failed and missed times in a range, together with their dead letters.
    carillon.v1.ScheduleService.Forecast Lists the upcoming runs of all schedules, with the usual duration of each.
    carillon.v1.ScheduleService.GetCalendar Returns a calendar.
    carillon.v1.ScheduleService.GetSchedule Returns a schedule.
    carillon.v1.ScheduleService.ListCalendars Lists calendars.
    carillon.v1.ScheduleService.ListScheduledTimes Lists the states of a schedule's times as ranges, newest first.
    carillon.v1.ScheduleService.ListSchedules Lists schedules.
    carillon.v1.ScheduleService.ListSkips Lists a schedule's skipped and missed runs as time ranges, newest first.
    carillon.v1.ScheduleService.PauseSchedule Pauses a schedule. It starts no runs until it resumes.
    carillon.v1.ScheduleService.PreviewSchedule Describes a schedule in plain words, and lists its next scheduled times.
    carillon.v1.ScheduleService.ResumeSchedule Resumes a paused schedule. The times during the pause do not run. With the catch-up policy EACH, they are owed.
    carillon.v1.ScheduleService.SkipDueTimes Skips upcoming scheduled runs, or withdraws such a request.
    carillon.v1.ScheduleService.TriggerSchedule Runs a schedule's job now, even during a pause. If the request has no payload and the schedule owes its latest time, the run is for that time, unless it is a failed flow.
    carillon.v1.ScheduleService.UpdateCalendar Updates a calendar. The change applies immediately to the schedules that use it.
    carillon.v1.ScheduleService.UpdateSchedule Updates a schedule. A schedule cannot be renamed or moved to another job.
    carillon.v1.ScheduledTimes Consecutive times of a schedule that have the same state for the same reason.
    carillon.v1.ScheduledTimes.count The number of times.
    carillon.v1.ScheduledTimes.execution The ID of the run of an open or failed time. An open time that waits for its turn has none yet.
    carillon.v1.ScheduledTimes.first_time The oldest of the times.
    carillon.v1.ScheduledTimes.last_time The newest of the times.
    carillon.v1.ScheduledTimes.local_first `first_time` in RFC 3339 with the schedule's offset from UTC, as in `CARILLON_DUE`.
    carillon.v1.ScheduledTimes.local_last `last_time` in the same form.
    carillon.v1.ScheduledTimes.owed Whether the times are still owed.
    carillon.v1.ScheduledTimes.queued Whether the times start by themselves when it is their turn.
    carillon.v1.ScheduledTimes.reason The name of the state in which the run has failed, such as `TIMEOUT`, or the name of the `Skip.Reason` for which there was no run.
    carillon.v1.ScheduledTimes.state The state of the times.
    carillon.v1.SearchLogsRequest The request for SearchLogs.
    carillon.v1.SearchLogsRequest.execution The ID of an execution. The search covers all its attempts, steps, hosts and children. Set either this field or `job`.
    carillon.v1.SearchLogsRequest.job The name or ID of a job. The search covers its stored runs, newest first.
    carillon.v1.SearchLogsRequest.match_case If true, upper and lower case differ.
    carillon.v1.SearchLogsRequest.page_size The maximum number of matches in the page, at most 1,000. The default is 50.
    carillon.v1.SearchLogsRequest.page_token The `next_page_token` of the previous page. Leave it empty for the first page.
    carillon.v1.SearchLogsRequest.text The text to find within a line, at most 1,024 bytes. It is not a pattern. Required.
    carillon.v1.SearchLogsResponse The response of SearchLogs.
    carillon.v1.SearchLogsResponse.Match A line that contains the text.
    carillon.v1.SearchLogsResponse.Match.line The line, without color codes. Its `execution` is always set.
    carillon.v1.SearchLogsResponse.Match.run The ID of the run whose log has the line.
    carillon.v1.SearchLogsResponse.last_run The ID of the run at which the call stopped. Older runs have not been searched.
    carillon.v1.SearchLogsResponse.last_run_time When that run was created.
    carillon.v1.SearchLogsResponse.limit Why the call ended early. It is not set if everything has been searched.
    carillon.v1.SearchLogsResponse.matches The matches, by run from the newest to the oldest, and within a run in the order of its log.
    carillon.v1.SearchLogsResponse.next_page_token The token that continues the search. It is empty if everything has been searched.
    carillon.v1.SearchLogsResponse.searched_bytes The number of bytes of log text that this call searched.
    carillon.v1.SearchLogsResponse.searched_runs The number of runs that this call searched to their end.
    carillon.v1.SearchLogsResponse.warnings Human-readable warnings about logs that could not be searched, or only in part.
    carillon.v1.Secret A named, encrypted value for jobs, hooks or notifications. This message never contains the value in a response.
    carillon.v1.Secret.admin_only If true, the secret is kept from operators. Only admins may change its `modules` and their jobs. The value goes only to workers whose role is limited to those modules. This requires `modules`.
    carillon.v1.Secret.create_time Output only. When the secret was created.
    carillon.v1.Secret.creator Output only. The principal that created the secret.
    carillon.v1.Secret.description A description of the secret.
    carillon.v1.Secret.id Output only. The unique ID of the secret.
    carillon.v1.Secret.key Output only. The ID of the key that encrypts the value.
    carillon.v1.Secret.labels Labels for finding the secret in lists.
    carillon.v1.Secret.modules The modules whose jobs and hooks may use the secret. If the list is empty, all modules and all jobs without a module may use it, apart from those of teams. A new secret named `TEAM/...` is limited to that team by default.
    carillon.v1.Secret.name The name of the secret. Required.
    carillon.v1.Secret.no_jobs If true, no job may use the secret. It is then only for hooks and notifications.
    carillon.v1.Secret.resolve_time Output only. When a worker last received the value, accurate to one minute.
    carillon.v1.Secret.update_time Output only. When the secret was last changed.
    carillon.v1.Secret.users Output only. The first 100 resources that refer to the secret, such as `job backup`. Only GetSecret sets this field.
    carillon.v1.Secret.value Input only. The value, from 1 byte to 64 KiB.
    carillon.v1.Secret.version Output only. The version of the secret, which increases with each change.
    carillon.v1.Secret.warnings Output only. Human-readable warnings about the secret or the request.
    carillon.v1.SecretKeys The encryption keys that the secrets need, and the nodes that have them.
    carillon.v1.SecretKeys.Holder The keys that one node has.
    carillon.v1.SecretKeys.Holder.answered Whether the node responded.
    carillon.v1.SecretKeys.Holder.keys The IDs of the keys in the node's key file, in the order of the file.
    carillon.v1.SecretKeys.Holder.node The name of the node.
    carillon.v1.SecretKeys.Holder.problem The reason why the node has no keys.
    carillon.v1.SecretKeys.Key An encryption key.
    carillon.v1.SecretKeys.Key.active Whether new values are encrypted with this key.
    carillon.v1.SecretKeys.Key.id The ID of the key.
    carillon.v1.SecretKeys.Key.secrets The number of values that the key encrypts.
    carillon.v1.SecretKeys.keys The keys that every node needs.
    carillon.v1.SecretKeys.nodes The keys that each node has.
    carillon.v1.SecretKeys.warnings Human-readable warnings, such as a node that lacks a key.
    carillon.v1.SecretReference Names a secret, and says how its value is passed to the command or handler.
    carillon.v1.SecretReference.descriptor The number of the file descriptor from which the value can be read, from 5 to 9.
    carillon.v1.SecretReference.environment The name of the environment variable that holds the value.
    carillon.v1.SecretReference.file The name of the environment variable that holds the path of a file with the value.
    carillon.v1.SecretReference.name The name of the secret.
    carillon.v1.SecretService Manages secrets and the keys that encrypt them, and passes their values to workers. A team's operators may create, read, update and delete the secrets named `TEAM/...` that are limited to its modules.
    carillon.v1.SecretService.CreateSecret Creates a secret.
    carillon.v1.SecretService.DeleteSecret Deletes a secret. The response warns if the secret is still in use.
    carillon.v1.SecretService.GetSecret Returns a secret, without its value.
    carillon.v1.SecretService.GetSecretKeys Returns the encryption keys that the secrets need, and the keys that each node has in its key file.
    carillon.v1.SecretService.ListSecrets Lists secrets, without their values.
    carillon.v1.SecretService.ResolveSecrets Returns the secret values for a lease that the caller holds. Every call is audited, so idempotency keys are ignored.
    carillon.v1.SecretService.RotateSecretKey Re-encrypts all values with another key from the key file. If the call is interrupted, repeat it.
    carillon.v1.SecretService.UpdateSecret Updates a secret's value or its other fields.
    carillon.v1.SeekConsumerRequest.consumer The name of the consumer.
    carillon.v1.SeekConsumerRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.SeekConsumerRequest.offset The offset of the next event to deliver. Both 0 and 1 mean the oldest stored event.
    carillon.v1.SeekConsumerRequest.time Continues with the first event that was published at or after this time.
    carillon.v1.Selection Selects the records for a bulk action, either by a filter or by ID. Only RequeueExecutions accepts both together.
    carillon.v1.Selection.filter A filter expression in the style of AIP-160.
    carillon.v1.Selection.ids The IDs of the records, at most 1,000.
    carillon.v1.SetLockOutRequest.locked True locks the principal out, and false ends the lock-out.
    carillon.v1.SetLockOutRequest.principal A principal, or an email address. Nobody can sign in with a locked address, even if it is new to the cluster. Required.
    carillon.v1.SetLogLevelRequest.expires_after How long the change lasts, at most 7 days. The default is one hour.
    carillon.v1.SetLogLevelRequest.label The part of the daemon whose level changes: `node`, `worker`, `gateway` or `daemon`. The default is all parts.
    carillon.v1.SetLogLevelRequest.level The log level, such as `debug`, `info` or `error`. Required.
    carillon.v1.Settings The cluster-wide limits and defaults. In a request, a field that is 0 or absent takes its default. GetSettings returns the effective values.
    carillon.v1.Settings.audit_age How long audit events are kept, at least one hour. The default is 90 days.
    carillon.v1.Settings.author Output only. The principal that last changed the settings.
    carillon.v1.Settings.backups Where the cluster sends its daily backups, and who can open the keys in them. An update without a mask keeps these settings if it omits them.
    carillon.v1.Settings.catch_up_window The `catch_up_window` of new schedules that do not set their own. The default is 24 hours.
    carillon.v1.Settings.chain_budget The maximum number of executions in one chain of causes. The default is 10,000.
    carillon.v1.Settings.chain_depth The maximum depth of a chain of causes through listeners and follow-up executions. The default is 32.
    carillon.v1.Settings.confine_roles If true, a role that is limited to certain modules cannot use the events and queues of other modules.
    carillon.v1.Settings.consumers The maximum number of consumers. The default is 10,000.
    carillon.v1.Settings.event_bytes The maximum size of an event's payload in bytes, at most 1 MiB. The default is 256 KiB.
    carillon.v1.Settings.event_retention How long events are kept, unless their type has its own rule. The default is 7 days.
    carillon.v1.Settings.events_must_be_declared If true, only events that have an event type can be published.
    carillon.v1.Settings.flow_depth The maximum number of levels of children in a flow. The default is 8.
    carillon.v1.Settings.flow_width The maximum number of children, steps or hosts of one parent. The default is 10,000.
    carillon.v1.Settings.idempotency_age The maximum time for which an idempotency key is stored, from 2 minutes to 24 hours. The default is 24 hours.
    carillon.v1.Settings.idempotency_keys The maximum number of idempotency keys that are stored. The default is 64,000,000. A cluster that was created before release 0.4.0 keeps its earlier limit until this setting is changed or reset.
    carillon.v1.Settings.jobs The maximum number of jobs. The default is 100,000.
    carillon.v1.Settings.kill_grace The time between SIGTERM and SIGKILL for jobs that do not set their own, at most 10 minutes. The default is 5 seconds.
    carillon.v1.Settings.lateness The `lateness` of new schedules that do not set their own. The default is 60 seconds.
    carillon.v1.Settings.log_bucket The bucket that the logs of finished executions move to. By default, logs stay in the cluster. An update without a mask keeps the setting if this is absent.
    carillon.v1.Settings.log_bytes_per_attempt The maximum size of an attempt's log in bytes, from 1 KiB to 1 GiB. The default is 16 MiB.
    carillon.v1.Settings.no_default_masking If true, workers mask common secrets only for jobs that set `masking.defaults`.
    carillon.v1.Settings.payload_bytes The maximum size of an execution's payload in bytes, at most 3 MiB. The default is 1 MiB.
    carillon.v1.Settings.queue_depth The maximum number of waiting executions in a queue that has no `depth_limit`. The default is 10,000,000.
    carillon.v1.Settings.redaction_rules At most 32 regular expressions for text that workers mask in the logs of all jobs.
    carillon.v1.Settings.result_bytes The maximum size of an execution's result in bytes, at most 3 MiB. The default is 1 MiB.
    carillon.v1.Settings.retention How long finished executions are kept. The limits on count and size apply to all jobs together. By default, completed executions are kept for 7 days, and others for 30 days.
    carillon.v1.Settings.scheduled_dead_letters Set `catchUp: each` on the schedules whose failed times must all be kept.
    carillon.v1.Settings.schedules The maximum number of schedules. The default is 1,000,000.
    carillon.v1.Settings.session_ttl How long a worker may run its attempts without a confirmed renewal of its session, from 1 second to 10 minutes. The default is 10 seconds.
    carillon.v1.Settings.sessions The maximum number of worker sessions. The default is 10,000.
    carillon.v1.Settings.update_time Output only. When the settings were last changed.
    carillon.v1.Settings.version Output only. The version of the settings, which increases with each change.
    carillon.v1.Settings.warnings Output only. Human-readable warnings about the request.
    carillon.v1.SettingsService Reads and changes the cluster's settings.
    carillon.v1.SettingsService.GetSettings Returns the current settings.
    carillon.v1.SettingsService.ListSettingsHistory Lists the current settings and up to 100 earlier versions.
    carillon.v1.SettingsService.UpdateSettings Updates the settings.
    carillon.v1.SharedWorkspace A directory on a worker that the parts of a run share.
    carillon.v1.SharedWorkspace.id The name of the workspace, made of letters, digits and hyphens. A requeued run keeps it.
    carillon.v1.SharedWorkspace.is_cleanup Whether the attempt cleans up. If the workspace is missing, it then gets an empty directory of its own instead of failing.
    carillon.v1.SharedWorkspace.must_exist Whether a step has completed in the workspace. If so, the worker must not replace a missing directory with an empty one.
    carillon.v1.SharedWorkspace.run The ID of the run that uses the workspace now.
    carillon.v1.SignInOptions The ways in which a browser can sign in.
    carillon.v1.SignInOptions.authorization_url The URL that begins the code flow at the requested issuer. The client appends `redirect_uri`, `state`, `nonce`, `code_challenge` and `code_challenge_method` to its query.
    carillon.v1.SignInOptions.issuers The names of the issuers that have a client ID.
    carillon.v1.SignInOptions.login The login that `browser_login` asked for. It is absent until all nodes support browser logins.
    carillon.v1.SignInRequest.login The `id` of a `BrowserLogin` to confirm. Use this field instead of `secret_hash` and `ticket`.
    carillon.v1.SignInRequest.login_code The `code` of that login, as the user typed it.
    carillon.v1.SignInRequest.secret_hash The SHA-256 hash of the new token's secret, as in `CreateTokenRequest`.
    carillon.v1.SignInRequest.ticket If true, the call creates a ticket for a sign-in link instead. A ticket is valid for two minutes and for only one SignIn.
    carillon.v1.Silence A period in which no alerts are sent about a job or a host. Exactly one of `job` and `host` must be set. A silence does not affect which jobs run.
    carillon.v1.Silence.create_time Output only. When the silence was created.
    carillon.v1.Silence.creator Output only. The principal that created the silence.
    carillon.v1.Silence.host The name of the host to silence, including the problems that jobs have on that host. Forgetting the host ends the silence.
    carillon.v1.Silence.id Output only. The unique ID of the silence.
    carillon.v1.Silence.job The name of the job to silence. Deleting the job ends the silence.
    carillon.v1.Silence.note The reason for the silence, at most 1,024 bytes.
    carillon.v1.Silence.until_time When the silence ends, at most 366 days from now. Required.
    carillon.v1.Skip A range of consecutive scheduled runs that were skipped or missed for the same reason.
    carillon.v1.Skip.count The number of runs. It is not set for the reason PAUSED.
    carillon.v1.Skip.id The ID of the range, which BackfillSchedule accepts.
    carillon.v1.Skip.made_up_by The ID of the execution that replaced the runs, or of the backfill that ran them.
    carillon.v1.Skip.on The execution, freeze or calendar that prevented the runs.
    carillon.v1.Skip.range The period that contains the scheduled times.
    carillon.v1.Skip.reason The reason why the runs did not start.
    carillon.v1.Skip.record_time When the range was recorded.
    carillon.v1.Skip.schedule The schedule that the runs belong to.
    carillon.v1.SkipDueTimesRequest.count The number of upcoming runs to skip, at most 1,000. It replaces an earlier count.
    carillon.v1.SkipDueTimesRequest.due_times Specific scheduled times to skip, at most 1,000. Use this field instead of `count`.
    carillon.v1.SkipDueTimesRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.SkipDueTimesRequest.undo If true, the call withdraws the skips of `due_times`, or reduces the count by `count`. If neither is set, it withdraws all skips.
    carillon.v1.StopOrder Asks a worker to call a launcher's `stop`, for an attempt whose worker was lost, or for one of its own whose `stop` has failed. For a lost worker's attempt, the worker uses its own session to call ResolveSecrets, to report a `stop_error`, and to confirm the stop with a `Fail` that has the reason `STOP_CONFIRMED`.
    carillon.v1.StopOrder.current_options The launcher options that a new attempt would get. The worker must use them only if they still refer to the place where the command was started.
    carillon.v1.StopOrder.elsewhere Whether that worker may have been on another machine.
    carillon.v1.StopOrder.lease The attempt, with the settings that it was started with.
    carillon.v1.StopOrder.takeover Whether the attempt belongs to a lost worker.
    carillon.v1.SubscribeRequest.filter The events to send.
    carillon.v1.SubscribeRequest.history_only If true, the stream ends with the event that was the newest when the call arrived.
    carillon.v1.SubscribeRequest.offset The offset of the first event to send. 0 means the oldest stored event. If neither this field nor `start_time` is set, only new events are sent.
    carillon.v1.SubscribeRequest.progress_marks If true, the stream sends a mark after about every thousand offsets without a match, so that a client can resume from there.
    carillon.v1.SubscribeRequest.start_time Starts with the first event that was published at or after this time.
    carillon.v1.SubscribeResponse.Gap A range of offsets that cannot be read, because retention deleted the events or a restore skipped the offsets.
    carillon.v1.SubscribeResponse.Gap.count For a consumer, the number of its events that were in the range. For a subscription, the number of missing offsets, if only a part of the range is missing.
    carillon.v1.SubscribeResponse.Gap.first_offset The first offset of the range.
    carillon.v1.SubscribeResponse.Gap.last_offset The last offset of the range.
    carillon.v1.SubscribeResponse.Gap.reason Whether retention or a restore caused the gap.
    carillon.v1.SubscribeResponse.Mark The position that a stream has reached.
    carillon.v1.SubscribeResponse.Mark.live Whether the stored events have all been sent, so that only new events follow.
    carillon.v1.SubscribeResponse.Mark.offset All events up to and including this offset have been examined.
    carillon.v1.SubscribeResponse.event A matching event.
    carillon.v1.SubscribeResponse.gap A range of events that can no longer be read.
    carillon.v1.SubscribeResponse.mark The stream's current position.
    carillon.v1.SummarizeJobsRequest.compare_durations If true, `former_duration` is set for the jobs that have become much slower. The node then reads the daily statistics of the jobs in the page.
    carillon.v1.SummarizeJobsRequest.filter A filter expression, as for ListJobs.
    carillon.v1.SummarizeJobsRequest.module Includes only the jobs of the module with this name.
    carillon.v1.SummarizeJobsRequest.only Includes only the jobs in this category: FAILING, OVERDUE, STUCK, STALE, UNHEALTHY, NEEDS_ATTENTION or DISABLED.
    carillon.v1.SummarizeJobsRequest.order_by The sort order: `name` (the default), `module`, `last_run_time`, `next_run_time`, `usual_duration`, `failing_since` or `urgency`. Append ` desc` to reverse it. Jobs without the value come last.
    carillon.v1.SummarizeJobsRequest.page_size The maximum number of results in the page, at most 1,000. The default is 50.
    carillon.v1.SummarizeJobsRequest.skip The number of jobs to skip before the start of the page.
    carillon.v1.SummarizeJobsRequest.words Search words. Each word must occur in the job's name, module, description, handler or command. The case of ASCII letters is ignored.
    carillon.v1.SummarizeJobsResponse.counts Counts by category, which ignore `only`. Jobs are counted as JOBS, FAILING, OVERDUE, STUCK, STALE, UNHEALTHY (in any of those four states), NEEDS_ATTENTION (unhealthy, or with dead letters) and DISABLED. A job with several problems is counted for each of them. Executions are counted as RUNNING, WAITING and DEAD_LETTERS.
    carillon.v1.SummarizeJobsResponse.jobs The jobs in this page.
    carillon.v1.SummarizeJobsResponse.note Set if there were too many jobs to examine. In that case, the counts are lower bounds.
    carillon.v1.SummarizeJobsResponse.total The number of matching jobs in all pages.
    carillon.v1.Target Runs a job on several of the matching hosts. With the modes COUNT and ALL, the execution becomes the parent of one execution for each host.
    carillon.v1.Target.canary The number of hosts that run first, in a wave of their own. If the job fails on any of them, no further wave starts. Default: 0, which means no canary.
    carillon.v1.Target.count The number of hosts for the mode `count`.
    carillon.v1.Target.mode Whether the job runs on one, several or all of the matching hosts.	If a manifest omits the mode, the mode is `count` when `target.count` is set, and `all` otherwise.
    carillon.v1.Target.seen_within Also include offline hosts whose worker was connected within this period. With 0s, only online hosts are included. Default: 24h.
    carillon.v1.Target.stop_after Start no further wave after the job has failed on this many hosts. With 10000, the maximum number of hosts, the run continues through all failures. Default: 1.
    carillon.v1.Target.wait_for_host How long a wave waits for a host that is offline. Default: 5m.
    carillon.v1.Target.wave The number of hosts that run the job at the same time. Each such group of hosts is a wave. Default: 0, which means all hosts.
    carillon.v1.Target.wave_pause The pause between the end of one wave and the start of the next.
    carillon.v1.Target.wave_percent The size of a wave as a percentage of the hosts, from 1 to 100. It is rounded up to whole hosts, and cannot be combined with a number of hosts.
    carillon.v1.Team A group of people that shares the cluster with others. It owns every module, queue, pool, event and consumer whose name is the team's name, alone or followed by a dot, and the jobs of those modules. It also manages secrets named `TEAM/...`. Its jobs use nothing else, unless that is given to the team.
    carillon.v1.Team.Reach What a team owns, and the shared hosts. Each list has at most 1,000 names.
    carillon.v1.Team.Reach.jobs The team's jobs.
    carillon.v1.Team.Reach.modules The team's modules.
    carillon.v1.Team.Reach.pools The team's own pools.
    carillon.v1.Team.Reach.queues The team's own queues.
    carillon.v1.Team.Reach.secrets The secrets that are limited to the team's modules.
    carillon.v1.Team.Reach.shared_hosts The hosts that every team can use.
    carillon.v1.Team.Reach.workers The connected workers whose role names the team or one of its modules.
    carillon.v1.Team.Sync How a sync of the team's job files ended.
    carillon.v1.Team.Sync.commit The commit that was applied, at most 128 bytes.
    carillon.v1.Team.Sync.error Why the sync failed, at most 4,096 bytes. It is empty after a successful sync.
    carillon.v1.Team.Sync.time Output only. When the sync ended.
    carillon.v1.Team.approvers The principals that have the approver role for the team. If there are any, the team's operators cannot approve its runs.
    carillon.v1.Team.create_time Output only. When the team was created.
    carillon.v1.Team.creator Output only. The principal that created the team.
    carillon.v1.Team.description A description of the team.
    carillon.v1.Team.emits Patterns of the events outside the team that its jobs and hooks may emit.
    carillon.v1.Team.hosts The hosts that are given to the team.
    carillon.v1.Team.id Output only. The unique ID of the team.
    carillon.v1.Team.jobs The jobs outside the team that its steps and handlers may start.
    carillon.v1.Team.labels Labels for finding the team in lists.
    carillon.v1.Team.last_sync Output only. The last sync of the team's job files.
    carillon.v1.Team.listens Patterns of the events outside the team that its jobs may listen to.
    carillon.v1.Team.lost_approver Output only. Whether an approver's role was revoked since `approvers` was last set. The team's operators then cannot approve, even if no approver is left.
    carillon.v1.Team.name The name of the team: at most 32 lower-case letters, digits, dashes and underscores. Required.
    carillon.v1.Team.operators The principals that have the operator role for the team. If the cluster has only one issuer, `group:NAME` means that issuer's group.
    carillon.v1.Team.pools The pools outside the team that its jobs may claim.
    carillon.v1.Team.queues The queues outside the team that its jobs may use.
    carillon.v1.Team.reach Output only. What the team can use besides what it was given. Only GetTeam sets this field.
    carillon.v1.Team.secrets The secrets without `modules` that the team's jobs and hooks may use.
    carillon.v1.Team.syncers The principals that may sync the team's job files, whose owner is `team/NAME`.
    carillon.v1.Team.update_time Output only. When the team was last changed.
    carillon.v1.Team.version Output only. The version of the team, which increases with each update.
    carillon.v1.Team.viewers The principals that have the viewer role for the team.
    carillon.v1.Team.warnings Output only. Human-readable warnings about the team or the request.
    carillon.v1.TestNoticeRequest.recipient An email address, or the name of a channel. Required.
    carillon.v1.TestNoticeResponse.message_id The ID of the message that was sent.
    carillon.v1.TimeRange A time range from `start_time` (inclusive) to `end_time` (exclusive).
    carillon.v1.TimeRange.end_time The end of the range (exclusive).
    carillon.v1.TimeRange.start_time The start of the range (inclusive).
    carillon.v1.Timeouts Time limits for an execution and its attempts.
    carillon.v1.Timeouts.attempt The maximum duration of one attempt. Default: 5m for a handler, and no limit for a command.
    carillon.v1.Timeouts.finish_within Report an execution as late if it is still unfinished this long after its earliest allowed start. The execution continues.	The cluster publishes the event `execution.late` and sends a notification.
    carillon.v1.Timeouts.kill_grace The time between SIGTERM and SIGKILL when an attempt is stopped. Default: the cluster's setting.	The default comes from the cluster setting `kill_grace`.
    carillon.v1.Timeouts.max_overrun How long to wait for a timed-out handler that a library's worker cannot stop. Default: 1h.	The attempt keeps running meanwhile, so it holds its limits and is not retried. If the handler could not notice the timeout, its outcome counts. With 0, the attempt ends after the kill grace period.
    carillon.v1.Timeouts.progress Stop an attempt that reports no progress and writes no output for this long.	The attempt ends as TIMEOUT.
    carillon.v1.Timeouts.start_within Expire an execution that has not started this long after its scheduled time.	The execution ends as EXPIRED.
    carillon.v1.Timeouts.total The maximum duration of an execution, including waits and retries.	The time counts from when the execution could first start. An execution that exceeds the limit ends as TIMEOUT.
    carillon.v1.Timeouts.without_contact How long an attempt may keep running after its worker has lost contact with the cluster, such as 6h. This is in addition to the worker's session timeout. Default: 1h for a command that starts at most once, and otherwise 0.	The session timeout is the cluster setting `session_ttl`. The execution is not started elsewhere meanwhile.
    carillon.v1.Token A credential that authenticates a principal: either a bearer token, or a client certificate with the given `subject`.
    carillon.v1.Token.create_time Output only. When the token was created.
    carillon.v1.Token.creator Output only. The principal that created the token.
    carillon.v1.Token.display_name Output only. For a user of an issuer, the email address or name that the issuer last reported. Only ListTokens sets this field.
    carillon.v1.Token.expire_time Output only. When the token expires. It is absent for a certificate subject without a lifetime, because the certificate has its own expiry.
    carillon.v1.Token.fixed_expiry If true, the token expires at `expire_time` even if a connected worker uses it.
    carillon.v1.Token.id Output only. The unique ID of the token.
    carillon.v1.Token.machine The machine that the credential belongs to. All workers of the principal then have its name and its labels.
    carillon.v1.Token.parent Output only. For a token that SignIn created, the ID of the token with which it expires at the latest. For a user of an issuer, the ID of the issuer.
    carillon.v1.Token.previous_expire_time Output only. When the previous secret expires, after a rotation.
    carillon.v1.Token.principal The name of the person or program that the token authenticates. Required. To tie the token to a user of an issuer, give `user:ISSUER/SUBJECT`.
    carillon.v1.Token.renew_time Output only. When `expire_time` was last extended.
    carillon.v1.Token.renewable Output only. Whether the cluster extends `expire_time` while a connected worker uses the token. This requires a bearer token without `fixed_expiry`, whose principal has only the worker role. Only ListTokens sets this field.
    carillon.v1.Token.subject The subject of a client certificate, exactly as `clusterctl cert show -o json` prints it.
    carillon.v1.TraceContext A W3C trace context.
    carillon.v1.TraceContext.traceparent The value of the `traceparent` header.
    carillon.v1.TraceEventRequest.depth The maximum number of levels to return. 0 means all levels.
    carillon.v1.TraceEventRequest.id The ID of an event or an execution.
    carillon.v1.TraceEventRequest.limit The maximum number of nodes to return, at most 1,000. The default is 200.
    carillon.v1.TraceEventResponse.Node One node in the tree of causes.
    carillon.v1.TraceEventResponse.Node.depth The level of the node below the root.
    carillon.v1.TraceEventResponse.Node.event Set if the node is an event.
    carillon.v1.TraceEventResponse.Node.execution Set if the node is an execution.
    carillon.v1.TraceEventResponse.Node.id The ID of the event or execution.
    carillon.v1.TraceEventResponse.Node.parent The ID of the node that caused this one.
    carillon.v1.TraceEventResponse.Node.stopped Set if the node is a listener that was not started. It names the listener and the reason.
    carillon.v1.TraceEventResponse.TracedEvent A summary of an event. The fields are those of `Event`.
    carillon.v1.TraceEventResponse.TracedExecution A summary of an execution.
    carillon.v1.TraceEventResponse.TracedExecution.due_time The scheduled time.
    carillon.v1.TraceEventResponse.TracedExecution.duration How long the execution ran.
    carillon.v1.TraceEventResponse.TracedExecution.error The error of the last attempt.
    carillon.v1.TraceEventResponse.TracedExecution.job The name of the job.
    carillon.v1.TraceEventResponse.TracedExecution.lateness How long after the scheduled time the execution was created.
    carillon.v1.TraceEventResponse.TracedExecution.schedule The name of the schedule that created the execution, if there is one.
    carillon.v1.TraceEventResponse.TracedExecution.state The name of the execution's state.
    carillon.v1.TraceEventResponse.more The number of nodes that were omitted because of `limit` or `depth`.
    carillon.v1.TraceEventResponse.nodes The nodes of the tree. The root comes first, and parents come before their children.
    carillon.v1.TransferLeadershipRequest.member The voter that should become the leader. The default is the voter with the most complete log.
    carillon.v1.TransferLeadershipResponse.leader The name of the new leader.
    carillon.v1.TransferLeadershipResponse.term The new leader's Raft term.
    carillon.v1.TransferLeadershipResponse.took How long the transfer took.
    carillon.v1.TriggerScheduleRequest.content_type The media type of `payload`. The default is `application/json`.
    carillon.v1.TriggerScheduleRequest.overlap The overlap policy for this run. The default is the schedule's policy.
    carillon.v1.TriggerScheduleRequest.payload The payload for this run. The default is the schedule's payload.
    carillon.v1.TriggerScheduleRequest.schedule The schedule, given by ID, by `job/name`, or by name alone if that is unique.
    carillon.v1.TriggerScheduleResponse.due_time The owed time for which the execution runs, if there is one.
    carillon.v1.TriggerScheduleResponse.execution The ID of the new execution. It is empty if the overlap policy did not start one.
    carillon.v1.TriggerScheduleResponse.reason The reason why the run was skipped, such as `OVERLAP`.
    carillon.v1.TriggerScheduleResponse.skipped Whether the run was skipped.
    carillon.v1.UnfreezeRequest.freeze The ID of the freeze.
    carillon.v1.UnfreezeRequest.make_up If true, each schedule starts the runs that the freeze skipped, according to its `catch_up` policy. This also works for a freeze that has already ended.
    carillon.v1.UpdateCalendarRequest.calendar The new definition. Its `name` identifies the calendar.
    carillon.v1.UpdateCalendarRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateCalendarRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateCalendarRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateConsumerRequest.consumer The new definition. Its `name` identifies the consumer.
    carillon.v1.UpdateConsumerRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateConsumerRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateConsumerRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateEventTypeRequest.event_type The new definition. Its `name` identifies the event type.
    carillon.v1.UpdateEventTypeRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateEventTypeRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateEventTypeRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateIssuerRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateIssuerRequest.issuer The new definition. Its `name` identifies the issuer.
    carillon.v1.UpdateIssuerRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateIssuerRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateJobRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateJobRequest.job The new definition. Its `name` or `id` identifies the job.
    carillon.v1.UpdateJobRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateJobRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateNoticeChannelRequest.channel The new definition. Its `name` identifies the channel.
    carillon.v1.UpdateNoticeChannelRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateNoticeChannelRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateNoticeChannelRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateNoticeSettingsRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateNoticeSettingsRequest.settings The new settings.
    carillon.v1.UpdateNoticeSettingsRequest.update_mask The fields to update. An empty mask replaces all settings.
    carillon.v1.UpdateNoticeSettingsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdatePoolRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdatePoolRequest.pool The new definition. Its `name` identifies the pool.
    carillon.v1.UpdatePoolRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdatePoolRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateQueueRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateQueueRequest.queue The new definition. Its `name` identifies the queue.
    carillon.v1.UpdateQueueRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateQueueRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateScheduleRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateScheduleRequest.schedule The new definition. Its `id`, or its `job` and `name`, identify the schedule.
    carillon.v1.UpdateScheduleRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateScheduleRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateSecretRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateSecretRequest.secret The new fields. Its `name` identifies the secret.
    carillon.v1.UpdateSecretRequest.update_mask The fields to update. An empty mask updates only the fields that are set, so that setting a new value never makes the secret available to more jobs.
    carillon.v1.UpdateSecretRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateSettingsRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateSettingsRequest.settings The new settings.
    carillon.v1.UpdateSettingsRequest.update_mask The settings to update. An empty mask replaces all settings.
    carillon.v1.UpdateSettingsRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateTeamRequest.expected_version If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
    carillon.v1.UpdateTeamRequest.team The new definition. Its `name` identifies the team.
    carillon.v1.UpdateTeamRequest.update_mask The fields to update. An empty mask replaces the whole resource.
    carillon.v1.UpdateTeamRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateZonesRequest.bundle The encoded time zone data. If it is empty, the leader reads the data from its own system.
    carillon.v1.UpdateZonesRequest.force If true, data of an older release than the current one is accepted.
    carillon.v1.UpdateZonesRequest.validate_only If true, the request is checked but nothing is changed.
    carillon.v1.UpdateZonesResponse.Move A change of a schedule's next run.
    carillon.v1.UpdateZonesResponse.Move.after_time The time of the next run with the new data.
    carillon.v1.UpdateZonesResponse.Move.before_time The time of the next run with the old data.
    carillon.v1.UpdateZonesResponse.Move.schedule The schedule.
    carillon.v1.UpdateZonesResponse.moves The schedules whose next run changes.
    carillon.v1.UpdateZonesResponse.zones The new time zone data.
    carillon.v1.UploadBundleRequest.crc32c The CRC-32C checksum of `data`.
    carillon.v1.UploadBundleRequest.data The next chunk of the archive.
    carillon.v1.UploadBundleRequest.hash The SHA-256 hash of the archive, in lower-case hexadecimal. It is required in the first message.
    carillon.v1.UploadBundleRequest.offset The offset of `data` within the archive. To resume an upload, start at `Bundle.received`.
    carillon.v1.UploadBundleRequest.size The size of the whole archive, in bytes. It is required in the first message.
    carillon.v1.UploadBundleResponse.bundle The status of the bundle after the upload.
    carillon.v1.ValidateManifestRequest.manifest The manifest, as JSON or YAML. JSON may have comments and trailing commas. Over REST, send YAML as a string.
    carillon.v1.ValidateManifestRequest.name The module's name, if the manifest has none.
    carillon.v1.ValidateManifestResponse.Problem An error or a warning about a manifest.
    carillon.v1.ValidateManifestResponse.Problem.column The column number in the manifest.
    carillon.v1.ValidateManifestResponse.Problem.line The line number in the manifest.
    carillon.v1.ValidateManifestResponse.Problem.message A human-readable description of the problem.
    carillon.v1.ValidateManifestResponse.Problem.path A JSON pointer to the value that has the problem.
    carillon.v1.ValidateManifestResponse.Problem.reason A stable, machine-readable reason in upper case.
    carillon.v1.ValidateManifestResponse.Problem.warning Whether the problem is only a warning.
    carillon.v1.ValidateManifestResponse.module The module that the manifest would create.
    carillon.v1.ValidateManifestResponse.problems The errors and warnings that were found.
    carillon.v1.WaitOperationRequest.operation The ID of the operation.
    carillon.v1.Waiting The reason why an execution is not running. It is computed when the execution is read.
    carillon.v1.Waiting.behind The number of executions that are ahead of this one.
    carillon.v1.Waiting.detail A human-readable explanation, in one sentence.
    carillon.v1.Waiting.on The executions, pool, queue or freeze that the execution is waiting for.
    carillon.v1.Waiting.reason The reason for the wait.
    carillon.v1.Waiting.subject The kind of resource to change in order to end the wait. It is set for JOB_DISABLED, JOB_LIMIT, QUEUE_PAUSED, QUEUE_LIMIT, WINDOW, KEY_LIMIT, RATE and POOL, and for HELD if a handler set the hold.
    carillon.v1.Waiting.until_time When the wait ends, if that is known.
    carillon.v1.Warning A machine-readable warning. Match `code` and `subjects`, because the wording of `message` may change in any release. Codes below 40 are about jobs and modules, and the others are about the cluster's status.
    carillon.v1.Warning.code The kind of warning.
    carillon.v1.Warning.message The same text as in `warnings`.
    carillon.v1.Warning.subjects The names that the warning is about. Each code says what they are.
    carillon.v1.Welcome The cluster's response to a `Hello`.
    carillon.v1.Welcome.capabilities The capabilities that the cluster has recorded for the session. It is absent during an upgrade, while the cluster does not record capabilities yet.
    carillon.v1.Welcome.draining Whether the worker is being drained.
    carillon.v1.Welcome.epoch Always 1.
    carillon.v1.Welcome.kill_grace The default time between SIGTERM and SIGKILL.
    carillon.v1.Welcome.leader The address of the leader.
    carillon.v1.Welcome.node The number of the node that responded, such as `#2`.
    carillon.v1.Welcome.session The ID of the session.
    carillon.v1.Welcome.still_held The leases in `Hello.held` that still belong to the worker.
    carillon.v1.Welcome.ttl The session's time to live. The worker must stop its attempts if no renewal is confirmed for this long.
    carillon.v1.Welcome.warnings Human-readable warnings about the `Hello`.
    carillon.v1.WhoAmIResponse.access_enabled Whether access control is on.
    carillon.v1.WhoAmIResponse.bindings The principal's bindings, including those of its groups.
    carillon.v1.WhoAmIResponse.display_name For a user of an issuer, the email address or name that the issuer reported.
    carillon.v1.WhoAmIResponse.enrols_machines Whether the cluster has its own certificate authority, and can therefore enrol machines.
    carillon.v1.WhoAmIResponse.expire_time When the caller's credential expires.
    carillon.v1.WhoAmIResponse.means How the caller was authenticated: `token`, `certificate` or `loopback`. It is empty for the principal `anonymous`.
    carillon.v1.WhoAmIResponse.principal The caller's principal.
    carillon.v1.WhoAmIResponse.role The caller's highest role.
    carillon.v1.WorkRequest A message from the worker on the Work stream.
    carillon.v1.WorkRequest.Beat A heartbeat, which renews the session.
    carillon.v1.WorkRequest.Beat.held All leases that the worker holds.
    carillon.v1.WorkRequest.Beat.problem Why the worker cannot start attempts, or empty if it can. This only informs operators, so also send a credit of 0. Text beyond 512 bytes is truncated. An older cluster ends the stream if this field is set, so wait until the response to a heartbeat has a `machine_version` of at least 11.
    carillon.v1.WorkRequest.Credit Tells the cluster how much work the worker can take. Each credit replaces the previous one, so the two sides cannot drift apart.
    carillon.v1.WorkRequest.Credit.count The number of leases that the worker accepts after `last_grant`.
    carillon.v1.WorkRequest.Goodbye Closes the session. Its leases return to their queues, and the attempts do not count against the retries.
    carillon.v1.WorkRequest.Goodbye.reason The reason for closing the session.
    carillon.v1.WorkRequest.Goodbye.returned The leases that the worker returns. This field has no effect, because all of the session's leases are returned.
    carillon.v1.WorkRequest.beat Renews the session.
    carillon.v1.WorkRequest.capabilities Replaces the session's capabilities. This request has no result, but the responses to later heartbeats show the change.
    carillon.v1.WorkRequest.complete Reports that an attempt succeeded.
    carillon.v1.WorkRequest.credit Requests work.
    carillon.v1.WorkRequest.extend Postpones an attempt's deadline.
    carillon.v1.WorkRequest.fail Reports that an attempt did not succeed.
    carillon.v1.WorkRequest.goodbye Closes the session.
    carillon.v1.WorkRequest.hello Opens or resumes the session. It must be the first message.
    carillon.v1.WorkRequest.last_grant The `grant` number of the last lease that the worker received.
    carillon.v1.WorkRequest.log Appends lines to an attempt's log.
    carillon.v1.WorkRequest.progress Reports an attempt's progress.
    carillon.v1.WorkRequest.sequence The sequence number of a request that changes state. It starts at 1 and increases by one. The matching `WorkResponse.Result` has the same number.
    carillon.v1.WorkResponse A message from the cluster on the Work stream.
    carillon.v1.WorkResponse.Beat The response to a heartbeat.
    carillon.v1.WorkResponse.Beat.capabilities The capabilities that the cluster has recorded for the session, as in `Welcome`.
    carillon.v1.WorkResponse.Beat.confirmed_sequence The sequence number of the newest renewal that a quorum has confirmed.
    carillon.v1.WorkResponse.Beat.machine_version The cluster's machine version.
    carillon.v1.WorkResponse.Beat.stops The attempts that this worker should stop now. Later responses repeat those that are still needed.
    carillon.v1.WorkResponse.Cancel A request to stop an attempt.
    carillon.v1.WorkResponse.Cancel.execution The ID of the execution.
    carillon.v1.WorkResponse.Cancel.grace The time between SIGTERM and SIGKILL.
    carillon.v1.WorkResponse.Cancel.reason The reason for stopping the attempt.
    carillon.v1.WorkResponse.Cancel.token The fencing token of the lease.
    carillon.v1.WorkResponse.Cancel.void If true, the lease no longer belongs to the worker. The worker must kill the attempt immediately and not report on it.
    carillon.v1.WorkResponse.Drain A request to finish the running attempts and take no new ones.
    carillon.v1.WorkResponse.Drain.deadline_time When the worker should interrupt the attempts that are still running. It is absent if there is no deadline.
    carillon.v1.WorkResponse.Drain.note The reason for the drain.
    carillon.v1.WorkResponse.Result The result of one request that changes state.
    carillon.v1.WorkResponse.Result.created The IDs of the events and executions that a `Complete` created.
    carillon.v1.WorkResponse.Result.error The error. It is absent if the request succeeded.
    carillon.v1.WorkResponse.Result.index The log index at which the request was applied, like the trailer `carillon-index` of other calls. It is 0 if the request was rejected before it reached the log.
    carillon.v1.WorkResponse.Result.sequence The sequence number of the request.
    carillon.v1.WorkResponse.Results The results of several requests.
    carillon.v1.WorkResponse.beat Confirms a renewal of the session.
    carillon.v1.WorkResponse.cancel Asks the worker to stop an attempt.
    carillon.v1.WorkResponse.drain Tells the worker that it is being drained.
    carillon.v1.WorkResponse.lease An attempt to run.
    carillon.v1.WorkResponse.results The results of earlier requests.
    carillon.v1.WorkResponse.welcome The response to `Hello`.
    carillon.v1.Worker A worker that has a session with the cluster.
    carillon.v1.Worker.busy The number of attempts that the worker is running.
    carillon.v1.Worker.capabilities The runtimes, features and users that the worker's host supports.
    carillon.v1.Worker.capacity The maximum number of attempts that the worker runs at the same time.
    carillon.v1.Worker.create_time When the session was opened.
    carillon.v1.Worker.creator The principal that opened the session.
    carillon.v1.Worker.drain The deadline and note of the drain, if the worker is being drained.
    carillon.v1.Worker.handlers The handlers that the worker can run.
    carillon.v1.Worker.host The name of the worker's host.
    carillon.v1.Worker.id The ID of the worker's session.
    carillon.v1.Worker.isolation The isolation features that the worker's host enforces.
    carillon.v1.Worker.labels The worker's labels, which placements select by.
    carillon.v1.Worker.leases The leases that the worker holds.
    carillon.v1.Worker.name The name of the worker. Several sessions may have the same name.
    carillon.v1.Worker.problem Why the worker cannot start attempts, according to its latest heartbeat. Only ListWorkers sets this field.
    carillon.v1.Worker.process The process ID of the worker.
    carillon.v1.Worker.queues The queues from which the worker takes executions.
    carillon.v1.Worker.seen_time If the worker has free capacity but is not requesting work, the time when it stopped requesting. Only ListWorkers sets this field.
    carillon.v1.Worker.software_version The version of the worker's software.
    carillon.v1.Worker.state Whether the worker accepts new work.
    carillon.v1.Worker.ttl The session's time to live.
    carillon.v1.Worker.version The version of this record.
    carillon.v1.WorkerService Gives work to workers and receives their reports. A worker uses either the Work stream or the equivalent unary methods. The service also lets operators inspect and drain workers.
    carillon.v1.WorkerService.AppendLogs Appends a chunk of lines to an attempt's log.
    carillon.v1.WorkerService.CheckWorkspaces Returns which runs still need their workspaces, so that a worker can remove the others.
    carillon.v1.WorkerService.CloseSession Closes a session, and returns all its leases to the cluster.
    carillon.v1.WorkerService.CompleteExecution Reports that an attempt succeeded.
    carillon.v1.WorkerService.DrainWorker Drains a worker, so that it finishes its running attempts and receives no new ones. It can also undo a drain.
    carillon.v1.WorkerService.ExtendLease Postpones the deadline of a running attempt.
    carillon.v1.WorkerService.FailExecution Reports that an attempt did not succeed.
    carillon.v1.WorkerService.GetWorker Returns a worker.
    carillon.v1.WorkerService.KeepAlive Renews a session, and returns pending cancellations. Call it at least every third of the session's `ttl`.
    carillon.v1.WorkerService.LeaseExecutions Waits for work. This long poll returns as soon as there is a lease, or without one when the wait is over.
    carillon.v1.WorkerService.ListChildResults Lists the results of children and steps that did not fit into a lease. Only the holder of the lease may call it.
    carillon.v1.WorkerService.ListWorkers Lists the workers that have a session.
    carillon.v1.WorkerService.OpenSession Opens a session for a worker, or resumes an existing one.
    carillon.v1.WorkerService.ReportProgress Reports the progress of a running attempt.
    carillon.v1.WorkerService.ReportRun Reports the start or the end of a run of a watched job. It needs no session, and a repeated report changes nothing. If the job is no longer watched, a run that started since makes it unhealthy.
    carillon.v1.WorkerService.Work Runs a worker's session over one bidirectional stream. The first request is a `Hello`, and the cluster sends each lease as soon as it grants it.
    carillon.v1.ZoneData Information about the cluster's time zone data.
    carillon.v1.ZoneData.hash The hash of the data.
    carillon.v1.ZoneData.names The names of the time zones.
    carillon.v1.ZoneData.release The IANA release, such as `2026a`.
    carillon.v1.ZoneData.zones The number of time zones.
    """##
}

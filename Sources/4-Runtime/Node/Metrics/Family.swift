import Telemetry

/// Every metric of a node. `tools/generate` turns this file into docs/reference/metrics.md, and
/// reads the comments `leader` and `author` as the node that reports a metric.
enum Family {
  private static let short = MetricFamily.Kind.histogram([
    0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
  ])
  private static let long = MetricFamily.Kind.histogram([
    0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3_600,
  ])

  /// The families that are counted through swift-metrics handles. A scrape reads the others from
  /// the node.
  static let counted = [
    calls, callDuration, scheduleLateness, scheduleStartDelay, scheduleMissed, leaderChanges,
    commitDuration, logSyncDuration, stateFlushDuration,
  ]

  // MARK: Calls

  static let calls = MetricFamily(
    "carillon_calls_total", .counter, labels: ["method", "code"],
    "Completed API calls, counted on the node that the client called.")
  static let callDuration = MetricFamily(
    "carillon_call_duration_seconds", short, labels: ["method"],
    "Time from the arrival of a call to its response, excluding streams and long polls.")
  static let waitingCalls = MetricFamily(
    "carillon_waiting_calls", .gauge,
    "API calls that are waiting for a leader to be elected, a write to commit or a read to finish.")
  static let overloadRejections = MetricFamily(
    "carillon_overload_rejections_total", .counter,
    "Calls with new executions or events that this node rejected because of overload.")

  // MARK: Work

  static let executions = MetricFamily(  // author
    "carillon_executions_total", .counter, labels: ["job_name", "outcome"], "Finished executions."
  )
  static let endedExecutions = MetricFamily(  // leader
    "carillon_ended_executions", .gauge, labels: ["outcome"],
    "Executions that have finished since the cluster was founded.")
  static let liveExecutions = MetricFamily(  // leader
    "carillon_live_executions", .gauge, labels: ["state"], "Executions that are waiting or running."
  )
  static let deadLetters = MetricFamily(  // leader
    "carillon_dead_letters", .gauge, "Failed executions waiting to be requeued or discarded.")
  static let retainedExecutions = MetricFamily(  // leader
    "carillon_retained_executions", .gauge, labels: ["outcome"],
    "Finished executions that are still stored, excluding dead letters.")
  static let retainedBytes = MetricFamily(  // leader
    "carillon_retained_bytes", .gauge, labels: ["outcome"],
    "Size of the finished executions that are still stored, including payloads, results and logs.")
  static let idempotencyKeys = MetricFamily(  // leader
    "carillon_idempotency_keys", .gauge, "Number of stored idempotency keys.")
  static let maxIdempotencyKeys = MetricFamily(  // leader
    "carillon_max_idempotency_keys", .gauge,
    "Maximum number of stored idempotency keys (the setting `idempotency_keys`).")
  static let jobs = MetricFamily(  // leader
    "carillon_jobs", .gauge, "Number of jobs.")
  static let queues = MetricFamily(  // leader
    "carillon_queues", .gauge, "Number of queues.")
  static let queueWaitingExecutions = MetricFamily(  // leader
    "carillon_queue_waiting_executions", .gauge, labels: ["queue", "reason"],
    "Executions waiting in a queue.")
  static let queueOldestAge = MetricFamily(  // leader
    "carillon_queue_oldest_age_seconds", .gauge, labels: ["queue", "reason"],
    "Time since the oldest waiting execution in a queue first became due.")
  static let queueRunningExecutions = MetricFamily(  // leader
    "carillon_queue_running_executions", .gauge, labels: ["queue"],
    "Running executions of a queue.")
  static let queueLimitExecutions = MetricFamily(  // leader
    "carillon_queue_limit_executions", .gauge, labels: ["queue"],
    "Maximum number of executions that may wait in a queue.")
  static let poolUnits = MetricFamily(  // leader
    "carillon_pool_units", .gauge, labels: ["pool"], "Capacity of a pool, in units.")
  static let poolUsedUnits = MetricFamily(  // leader
    "carillon_pool_used_units", .gauge, labels: ["pool"],
    "Units of a pool that are in use by running attempts.")
  static let poolWaitingExecutions = MetricFamily(  // leader
    "carillon_pool_waiting_executions", .gauge, labels: ["pool"],
    "Executions waiting for free units in a pool.")
  static let holds = MetricFamily(  // leader
    "carillon_holds", .gauge,
    "Concurrency, rate and fairness keys, jobs, queues and pools that handlers have put on hold.")
  static let workers = MetricFamily(  // leader
    "carillon_workers", .gauge, labels: ["state"], "Workers with an open session.")
  static let workerSlots = MetricFamily(  // leader
    "carillon_worker_slots", .gauge, labels: ["state"],
    "Worker slots, excluding the free slots of draining workers.")
  static let schedules = MetricFamily(  // leader
    "carillon_schedules", .gauge, "Number of schedules.")
  static let scheduleLateness = MetricFamily(  // author
    "carillon_schedule_lateness_seconds", long,
    "Time from a run's scheduled time until the schedule created or skipped that run.")
  static let scheduleStartDelay = MetricFamily(  // author
    "carillon_schedule_start_delay_seconds", long,
    "Time from a run's scheduled time until a worker first received it, including jitter.")
  static let scheduleMissed = MetricFamily(  // author
    "carillon_schedule_missed_total", .counter,
    """
    Scheduled runs that were missed because the cluster processed them too late. The catch-up policy \
    may still start them.
    """)
  static let scheduleOverdue = MetricFamily(  // leader
    "carillon_schedule_overdue_seconds", .gauge,
    "Age of the oldest scheduled run that is due but not yet processed; 0 if there is none.")
  static let held = MetricFamily(  // leader
    "carillon_held", .gauge, "1 while the cluster is on hold after a restore.")
  static let freezes = MetricFamily(  // leader
    "carillon_freezes", .gauge, "Number of active freezes.")

  // MARK: Health

  static let jobsByHealth = MetricFamily(  // leader
    "carillon_jobs_by_health", .gauge, labels: ["state"],
    """
    Jobs in each health state. A job with several problems is counted only in the most urgent state.
    """)
  static let jobUnhealthy = MetricFamily(  // leader
    "carillon_job_unhealthy", .gauge, labels: ["job_name", "state", "reason"],
    "1 while a job is unhealthy; absent while it is healthy.")
  static let absentHosts = MetricFamily(  // leader
    "carillon_absent_hosts", .gauge, "Number of known hosts that are offline.")
  static let hostAway = MetricFamily(  // leader
    "carillon_host_away_seconds", .gauge, labels: ["host"],
    "Time since a host went offline; absent while it is online.")
  static let failingLogBuckets = MetricFamily(  // leader
    "carillon_failing_log_buckets", .gauge, "Log buckets in which uploads or deletions fail.")
  static let expiringTokens = MetricFamily(  // leader
    "carillon_expiring_tokens", .gauge, "Access tokens that expire soon, or have just expired.")
  static let tokenExpiry = MetricFamily(  // leader
    "carillon_token_expiry_timestamp_seconds", .gauge,
    """
    Earliest expiry time among the tokens that `carillon_expiring_tokens` counts; 0 if there are \
    none.
    """)

  // MARK: Events

  static let delayedEvents = MetricFamily(  // leader
    "carillon_delayed_events", .gauge, "Delayed events that are not due yet.")
  static let consumers = MetricFamily(  // leader
    "carillon_consumers", .gauge, "Number of consumers.")
  static let consumerLag = MetricFamily(  // leader
    "carillon_consumer_lag_events", .gauge, labels: ["consumer"],
    "Pending events: those that a consumer has not acknowledged yet, excluding dead letters.")
  static let consumerOldestAge = MetricFamily(  // leader
    "carillon_consumer_oldest_age_seconds", .gauge, labels: ["consumer"],
    "Age of a consumer's oldest pending event; 0 if there is none.")
  static let consumerTimeToCut = MetricFamily(  // leader
    "carillon_consumer_time_to_cut_seconds", .gauge, labels: ["consumer"],
    """
    Time until retention may remove a consumer's pending event because of its age. Absent if no \
    pending event has an age limit.
    """)
  static let consumerInFlight = MetricFamily(  // leader
    "carillon_consumer_in_flight_events", .gauge, labels: ["consumer"],
    "Deliveries waiting to be acknowledged.")
  static let consumerDeadLetters = MetricFamily(  // leader
    "carillon_consumer_dead_letters", .gauge, labels: ["consumer"],
    "Dead-letter events waiting to be requeued or discarded.")
  static let consumerPaused = MetricFamily(  // leader
    "carillon_consumer_paused", .gauge, labels: ["consumer"], "1 while a consumer is paused.")
  static let consumerLagging = MetricFamily(  // leader
    "carillon_consumer_lagging", .gauge, labels: ["consumer"],
    """
    1 while a consumer is not paused and has a pending event older than the consumer's \
    `--lagging-after`.
    """)
  static let consumerAcknowledged = MetricFamily(  // leader
    "carillon_consumer_acknowledged_events", .gauge, labels: ["consumer"],
    "Events acknowledged since the consumer was created.")
  static let consumerRedeliveries = MetricFamily(  // leader
    "carillon_consumer_redeliveries", .gauge, labels: ["consumer"],
    "Repeated deliveries of events since the consumer was created.")
  static let consumerLost = MetricFamily(  // leader
    "carillon_consumer_lost_events", .gauge, labels: ["consumer"],
    "Unacknowledged events that retention has removed since the consumer was created.")

  // MARK: Notifications

  static let lastSuccess = MetricFamily(  // leader
    "carillon_job_last_success_timestamp_seconds", .gauge, labels: ["job_name"],
    "Time of a job's last success; 0 if it has never succeeded.")
  static let undeliveredNotifications = MetricFamily(  // leader
    "carillon_undelivered_notices", .gauge, "Notifications that are waiting or being sent.")
  static let blockedNotificationAge = MetricFamily(  // leader
    "carillon_blocked_notice_age_seconds", .gauge,
    "Age of the oldest notification whose recipient is unreachable; 0 if there is none.")
  static let deliveredNotifications = MetricFamily(  // leader
    "carillon_delivered_notices", .gauge, "Notifications delivered since the cluster was founded.")
  static let failedNotificationTries = MetricFamily(  // leader
    "carillon_failed_notice_tries", .gauge,
    "Failed attempts to send a notification since the cluster was founded.")

  // MARK: The cluster

  static let isLeader = MetricFamily("carillon_is_leader", .gauge, "1 if this node is the leader.")
  static let hasLeader = MetricFamily(
    "carillon_has_leader", .gauge, "1 if this node knows the current leader.")
  static let clockError = MetricFamily(
    "carillon_clock_error_seconds", .gauge,
    "The cluster's time minus the node's system clock after a jump, and otherwise 0.")
  static let ready = MetricFamily("carillon_ready", .gauge, "1 if /readyz returns 200.")
  static let stall = MetricFamily(
    "carillon_stall_seconds", .gauge,
    "Time for which this leader has completed none of its waiting writes; 0 unless it is stalled.")
  static let impaired = MetricFamily(
    "carillon_impaired", .gauge, "1 if this node is running but cannot make progress.")
  static let memberImpaired = MetricFamily(
    "carillon_member_impaired", .gauge, labels: ["member", "cause"],
    "1 if a member is impaired by this cause. Each node reports itself, and the leader reports all."
  )
  static let term = MetricFamily(
    "carillon_term", .gauge, "Current Raft term, which increases with each election.")
  static let leaderChanges = MetricFamily(
    "carillon_leader_changes_total", .counter,
    """
    Leader changes that this node has seen. For the cluster, use the maximum over all nodes, not the \
    sum.
    """)
  static let commitIndex = MetricFamily(
    "carillon_commit_index", .gauge, "Index of the last log entry known to be committed.")
  static let appliedIndex = MetricFamily(
    "carillon_applied_index", .gauge, "Index of the last applied log entry.")
  static let commitDuration = MetricFamily(
    "carillon_commit_duration_seconds", short,
    "Time from writing log entries on the leader until they are committed.")
  static let disputed = MetricFamily(
    "carillon_disputed", .gauge,
    "1 if writes have stopped because the nodes' copies of the state differ and no majority agrees."
  )
  static let machineVersion = MetricFamily(
    "carillon_machine_version", .gauge,
    "Active machine version, which determines the features and data format that the cluster uses.")
  static let voters = MetricFamily(  // leader
    "carillon_voters", .gauge,
    "Number of voters, the members that elect the leader and count toward a majority.")
  static let votersUp = MetricFamily(  // leader
    "carillon_voters_up", .gauge, "Voters that respond to the leader, including the leader itself.")
  static let votersTolerated = MetricFamily(  // leader
    "carillon_voters_tolerated", .gauge,
    "Number of additional voters that can fail without losing the majority of healthy voters.")
  static let memberUp = MetricFamily(  // leader
    "carillon_member_up", .gauge, labels: ["member"], "1 if a member responds to the leader.")
  static let memberLagEntries = MetricFamily(  // leader
    "carillon_member_lag_entries", .gauge, labels: ["member"],
    "Committed log entries that a member has not acknowledged.")
  static let memberClockOffset = MetricFamily(  // leader
    "carillon_member_clock_offset_seconds", .gauge, labels: ["member"],
    "A voter's clock minus the median of the voters' clocks.")

  // MARK: The node

  static let buildInfo = MetricFamily(
    "carillon_build_info", .gauge, labels: ["version", "machine_version"],
    """
    Always 1. The labels give this node's release, and the newest machine version that the release \
    supports.
    """)
  static let nodeInfo = MetricFamily(
    "carillon_node_info", .gauge, labels: ["node", "cluster_id", "role"],
    "Always 1. The labels give this node's name, cluster and role.")
  static let logSize = MetricFamily(
    "carillon_log_size_bytes", .gauge, "Size of the Raft log on this node's disk.")
  static let stateSize = MetricFamily(
    "carillon_state_size_bytes", .gauge, "Size of the replicated state on this node's disk.")
  static let logSyncDuration = MetricFamily(
    "carillon_log_sync_duration_seconds", short, "Time to write and sync a batch of log entries.")
  static let logSyncPending = MetricFamily(
    "carillon_log_sync_pending_seconds", .gauge,
    "Age of the oldest log write that is not synced yet; 0 if there is none.")
  static let stateFlushDuration = MetricFamily(
    "carillon_state_flush_duration_seconds", long, "Time to flush the applied state to disk.")
  static let diskFree = MetricFamily(
    "carillon_disk_free_bytes", .gauge, "Free space on the file system of the data directory.")
  static let diskMark = MetricFamily(
    "carillon_disk_mark_bytes", .gauge, labels: ["mark"],
    "Threshold of free space below which `carillon_disk_level` becomes low or critical.")
  static let diskLevel = MetricFamily(
    "carillon_disk_level", .gauge,
    "Level of free disk space: 0 is normal, 1 is low and 2 is critical.")
  static let turns = MetricFamily("carillon_turns_total", .counter, "Iterations of the event loop.")
  static let slowTurns = MetricFamily(
    "carillon_slow_turns_total", .counter, "Iterations of the event loop that took more than 10 ms."
  )
  static let certificateStart = MetricFamily(
    "carillon_certificate_start_timestamp_seconds", .gauge, labels: ["certificate"],
    "Time at which a certificate in use became valid; absent without TLS.")
  static let certificateEnd = MetricFamily(
    "carillon_certificate_end_timestamp_seconds", .gauge, labels: ["certificate"],
    "Time at which a certificate in use expires; absent without TLS.")
  static let certificateFilesRefused = MetricFamily(
    "carillon_certificate_files_refused", .gauge,
    "1 if the certificate files have changed and cannot be used; absent without TLS.")
}

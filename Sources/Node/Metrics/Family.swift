import Telemetry

/// Every metric of a node. docs/operate/monitoring.md has the same list, and a test compares the two.
enum Family {
  private static let short = MetricFamily.Kind.histogram([
    0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
  ])
  private static let long = MetricFamily.Kind.histogram([
    0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3_600,
  ])

  /// Those that are counted through handles of swift-metrics. A scrape reads the others from the node.
  static let counted = [
    calls, callDuration, scheduleLateness, scheduleStartDelay, scheduleMissed, leaderChanges,
    commitDuration, logSyncDuration, stateFlushDuration,
  ]

  // MARK: Calls

  static let calls = MetricFamily(
    "carillon_calls_total", .counter, labels: ["method", "code"],
    "Calls that ended, at the node that the client called.")
  static let callDuration = MetricFamily(
    "carillon_call_duration_seconds", short, labels: ["method"],
    "From a call's arrival to its answer, without streams and long polls.")
  static let waitingCalls = MetricFamily(
    "carillon_waiting_calls", .gauge, "Calls that wait for a leader, a commit or a read.")

  // MARK: Work

  static let executions = MetricFamily(
    "carillon_executions_total", .counter, labels: ["job_name", "outcome"], "Executions that ended."
  )
  static let endedExecutions = MetricFamily(
    "carillon_ended_executions", .gauge, labels: ["outcome"],
    "Executions that ended since the cluster was founded.")
  static let liveExecutions = MetricFamily(
    "carillon_live_executions", .gauge, labels: ["state"], "Executions that are waiting or running."
  )
  static let deadLetters = MetricFamily(
    "carillon_dead_letters", .gauge, "Failed executions that wait to be requeued or discarded.")
  static let retainedExecutions = MetricFamily(
    "carillon_retained_executions", .gauge, labels: ["outcome"],
    "Ended executions that are stored, without dead letters.")
  static let retainedBytes = MetricFamily(
    "carillon_retained_bytes", .gauge, labels: ["outcome"],
    "The size of those executions, as retention counts it.")
  static let idempotencyKeys = MetricFamily(
    "carillon_idempotency_keys", .gauge, "Idempotency keys that are remembered.")
  static let maxIdempotencyKeys = MetricFamily(
    "carillon_max_idempotency_keys", .gauge, "The setting `idempotency_keys`.")
  static let jobs = MetricFamily("carillon_jobs", .gauge, "Jobs that exist.")
  static let queues = MetricFamily("carillon_queues", .gauge, "Queues that exist.")
  static let queueWaitingExecutions = MetricFamily(
    "carillon_queue_waiting_executions", .gauge, labels: ["queue", "reason"],
    "Executions that wait in a queue.")
  static let queueOldestAge = MetricFamily(
    "carillon_queue_oldest_age_seconds", .gauge, labels: ["queue", "reason"],
    "Time since the oldest waiting execution was first due.")
  static let queueRunningExecutions = MetricFamily(
    "carillon_queue_running_executions", .gauge, labels: ["queue"],
    "Executions of a queue that run.")
  static let queueLimitExecutions = MetricFamily(
    "carillon_queue_limit_executions", .gauge, labels: ["queue"],
    "How many executions may wait in a queue.")
  static let poolUnits = MetricFamily(
    "carillon_pool_units", .gauge, labels: ["pool"], "The units that a pool has.")
  static let poolUsedUnits = MetricFamily(
    "carillon_pool_used_units", .gauge, labels: ["pool"],
    "The units of a pool that running attempts have.")
  static let poolWaitingExecutions = MetricFamily(
    "carillon_pool_waiting_executions", .gauge, labels: ["pool"],
    "Executions that wait for the units of a pool.")
  static let holds = MetricFamily(
    "carillon_holds", .gauge, "Keys, jobs, queues and pools that handlers hold back.")
  static let workers = MetricFamily(
    "carillon_workers", .gauge, labels: ["state"], "Workers that have a session.")
  static let workerSlots = MetricFamily(
    "carillon_worker_slots", .gauge, labels: ["state"],
    "Slots of workers; the unused ones of a draining worker are left out.")
  static let schedules = MetricFamily("carillon_schedules", .gauge, "Schedules that exist.")
  static let scheduleLateness = MetricFamily(
    "carillon_schedule_lateness_seconds", long,
    "From a due time until the schedule fired or skipped it.")
  static let scheduleStartDelay = MetricFamily(
    "carillon_schedule_start_delay_seconds", long,
    "From a due time until a worker first got the execution, jitter included.")
  static let scheduleMissed = MetricFamily(
    "carillon_schedule_missed_total", .counter,
    "Due times that were decided later than their schedule allows, and left to its catch-up.")
  static let scheduleOverdue = MetricFamily(
    "carillon_schedule_overdue_seconds", .gauge,
    "Age of the oldest due time that is not decided yet; 0 if there is none.")
  static let held = MetricFamily(
    "carillon_held", .gauge, "1 while the cluster is held after a restore.")
  static let freezes = MetricFamily("carillon_freezes", .gauge, "Freezes in force.")

  // MARK: Health

  static let jobsByHealth = MetricFamily(
    "carillon_jobs_by_health", .gauge, labels: ["state"],
    "Jobs in a state of health. Each job is counted by its most urgent problem.")
  static let jobUnhealthy = MetricFamily(
    "carillon_job_unhealthy", .gauge, labels: ["job_name", "state", "reason"],
    "1 while a job is unhealthy; absent while it is healthy.")
  static let absentHosts = MetricFamily("carillon_absent_hosts", .gauge, "Hosts that are away.")
  static let hostAway = MetricFamily(
    "carillon_host_away_seconds", .gauge, labels: ["host"],
    "Time since a host went away; absent while it is online.")
  static let expiringTokens = MetricFamily(
    "carillon_expiring_tokens", .gauge, "Access tokens that expire soon, or have just expired.")
  static let tokenExpiry = MetricFamily(
    "carillon_token_expiry_timestamp_seconds", .gauge,
    "When the first of the expiring tokens expires; 0 if there is none.")

  // MARK: Events

  static let delayedEvents = MetricFamily(
    "carillon_delayed_events", .gauge, "Delayed events that wait for their time.")
  static let consumers = MetricFamily(
    "carillon_consumers", .gauge, "Consumers that exist.")
  static let consumerLag = MetricFamily(
    "carillon_consumer_lag_events", .gauge, labels: ["consumer"],
    "Events of a consumer that are neither acknowledged nor dead letters.")
  static let consumerOldestAge = MetricFamily(
    "carillon_consumer_oldest_age_seconds", .gauge, labels: ["consumer"],
    "Age of a consumer's oldest pending event; 0 if there is none.")
  static let consumerTimeToCut = MetricFamily(
    "carillon_consumer_time_to_cut_seconds", .gauge, labels: ["consumer"],
    "Time until retention by age may remove a pending event; absent if it cannot.")
  static let consumerInFlight = MetricFamily(
    "carillon_consumer_in_flight_events", .gauge, labels: ["consumer"],
    "Deliveries that wait for their acknowledgement.")
  static let consumerDeadLetters = MetricFamily(
    "carillon_consumer_dead_letters", .gauge, labels: ["consumer"],
    "Events that wait to be requeued or discarded.")
  static let consumerPaused = MetricFamily(
    "carillon_consumer_paused", .gauge, labels: ["consumer"], "1 while a consumer is paused.")
  static let consumerLagging = MetricFamily(
    "carillon_consumer_lagging", .gauge, labels: ["consumer"],
    "1 while a consumer's oldest pending event is older than its limit, unless it is paused.")
  static let consumerAcknowledged = MetricFamily(
    "carillon_consumer_acknowledged_events", .gauge, labels: ["consumer"],
    "Events acknowledged since the consumer was created.")
  static let consumerRedeliveries = MetricFamily(
    "carillon_consumer_redeliveries", .gauge, labels: ["consumer"],
    "Deliveries after an event's first, since the consumer was created.")
  static let consumerLost = MetricFamily(
    "carillon_consumer_lost_events", .gauge, labels: ["consumer"],
    "Events that retention removed unacknowledged, since the consumer was created.")

  // MARK: Notices

  static let lastSuccess = MetricFamily(
    "carillon_job_last_success_timestamp_seconds", .gauge, labels: ["job_name"],
    "When a job last succeeded; 0 if it never has.")
  static let undeliveredNotices = MetricFamily(
    "carillon_undelivered_notices", .gauge, "Notices that wait or are being sent.")
  static let blockedNoticeAge = MetricFamily(
    "carillon_blocked_notice_age_seconds", .gauge,
    "Age of the oldest notice whose recipient cannot be reached; 0 if there is none.")
  static let deliveredNotices = MetricFamily(
    "carillon_delivered_notices", .gauge, "Notices delivered since the cluster was founded.")
  static let failedNoticeTries = MetricFamily(
    "carillon_failed_notice_tries", .gauge,
    "Failed tries to send a message, since the cluster was founded.")

  // MARK: The cluster

  static let isLeader = MetricFamily("carillon_is_leader", .gauge, "1 if this node leads.")
  static let hasLeader = MetricFamily(
    "carillon_has_leader", .gauge, "1 if this node knows a leader.")
  static let ready = MetricFamily("carillon_ready", .gauge, "1 if /readyz answers 200.")
  static let term = MetricFamily(
    "carillon_term", .gauge, "The term of the consensus, which grows with each election.")
  static let leaderChanges = MetricFamily(
    "carillon_leader_changes_total", .counter,
    "Leaders that this node has seen after its first; take the max over nodes.")
  static let commitIndex = MetricFamily(
    "carillon_commit_index", .gauge, "The last log entry known to be committed.")
  static let appliedIndex = MetricFamily(
    "carillon_applied_index", .gauge, "The last log entry applied.")
  static let commitDuration = MetricFamily(
    "carillon_commit_duration_seconds", short,
    "From writing entries as the leader until they are committed.")
  static let disputed = MetricFamily(
    "carillon_disputed", .gauge, "1 if no majority agrees on the state, so that nothing is written."
  )
  static let machineVersion = MetricFamily(
    "carillon_machine_version", .gauge, "The machine version in force.")
  static let voters = MetricFamily("carillon_voters", .gauge, "Members that vote.")
  static let votersUp = MetricFamily(
    "carillon_voters_up", .gauge, "Voters that answer the leader, itself included.")
  static let votersTolerated = MetricFamily(
    "carillon_voters_tolerated", .gauge,
    "How many more voters may be lost without losing the majority.")
  static let memberUp = MetricFamily(
    "carillon_member_up", .gauge, labels: ["member"], "1 if a member answers the leader.")
  static let memberLagEntries = MetricFamily(
    "carillon_member_lag_entries", .gauge, labels: ["member"],
    "Committed entries that a member is not known to have.")
  static let memberClockOffset = MetricFamily(
    "carillon_member_clock_offset_seconds", .gauge, labels: ["member"],
    "A voter's clock minus the median of the voters' clocks.")

  // MARK: The node

  static let buildInfo = MetricFamily(
    "carillon_build_info", .gauge, labels: ["version", "machine_version"],
    "Always 1: the release, and the newest machine version that it knows.")
  static let nodeInfo = MetricFamily(
    "carillon_node_info", .gauge, labels: ["node", "cluster_id", "role"],
    "Always 1: who this node is.")
  static let logSize = MetricFamily("carillon_log_size_bytes", .gauge, "Size of the log's files.")
  static let stateSize = MetricFamily(
    "carillon_state_size_bytes", .gauge, "Size of the state's files.")
  static let logSyncDuration = MetricFamily(
    "carillon_log_sync_duration_seconds", short, "Time to write and sync a batch of the log.")
  static let logSyncPending = MetricFamily(
    "carillon_log_sync_pending_seconds", .gauge,
    "Age of the oldest write to the log that is not synced yet; 0 if there is none.")
  static let stateFlushDuration = MetricFamily(
    "carillon_state_flush_duration_seconds", long, "Time to make the applied state durable.")
  static let diskFree = MetricFamily(
    "carillon_disk_free_bytes", .gauge, "Free space on the file system of the data directory.")
  static let diskMark = MetricFamily(
    "carillon_disk_mark_bytes", .gauge, labels: ["mark"],
    "The free space below which the disk's level is low or critical.")
  static let diskLevel = MetricFamily("carillon_disk_level", .gauge, "0 normal, 1 low, 2 critical.")
  static let turns = MetricFamily("carillon_turns_total", .counter, "Turns of the event loop.")
  static let slowTurns = MetricFamily(
    "carillon_slow_turns_total", .counter, "Turns of the event loop that took more than 10 ms.")
  static let certificateStart = MetricFamily(
    "carillon_certificate_start_timestamp_seconds", .gauge, labels: ["certificate"],
    "When the term of a certificate in use began; absent without TLS.")
  static let certificateEnd = MetricFamily(
    "carillon_certificate_end_timestamp_seconds", .gauge, labels: ["certificate"],
    "When a certificate in use ends; absent without TLS.")
  static let certificateFilesRefused = MetricFamily(
    "carillon_certificate_files_refused", .gauge,
    "1 if the certificate files have changed and cannot be used; absent without TLS.")
}

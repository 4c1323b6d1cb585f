/// The paths that each machine version added to the update masks of each kind of resource.
enum EarlierMasks {
  static let job: [UInt32: String] = [
    6: "retry.retries timeouts.attempt payload_schema indexed_labels",
    9: """
    retry.backoff retry.delay retry.max_delay retry.jitter_percent retry.on_lost \
    timeouts.start_within timeouts.without_contact concurrency.limit resources.memory_bytes \
    resources.cpu_time resources.processes resources.open_files resources.file_bytes \
    resources.scratch_bytes resources.cpu_permille resources.network resources.strict retention \
    retention.keep_last retention.completed retention.completed.age retention.completed.count \
    retention.completed.bytes retention.failed retention.failed.age retention.failed.count \
    retention.failed.bytes retention.cancelled retention.cancelled.age retention.cancelled.count \
    retention.cancelled.bytes command shell input environment directory user wait_for_background \
    at_boot placement placement.required placement.preferred isolation writable_paths secrets \
    masking masking.defaults masking.rules notify notify.to notify.on notify.longer_than \
    notify.start_within notify.success_within steps child_policy target target.mode target.count \
    target.wave target.wave_pause target.stop_after target.wait_for_host target.seen_within \
    concurrency.limit_per_key concurrency.key_pointer fairness_pointer fairness_weight rate \
    rate.permits rate.period rate.burst rate.key_pointer pools retry.multiplier_permille \
    retry.lost_limit retry.final_exit_codes timeouts.total timeouts.progress \
    timeouts.finish_within timeouts.kill_grace logs logs.limit_bytes logs.overflow deduplication \
    deduplication.conflict deduplication.key_pointer deduplication.window approval approval.by \
    approval.not_self approval.expires_after
    """,
    10: """
    import_record keep_background success_exit_codes launcher launcher_options reuse \
    notify.remind_every target.wave_percent target.canary
    """,
    11: "notify.after_failures notify.once notify.stopped_for notify.ignore_disabled workspace",
    12: """
    expect_reboot watched order_group timeouts.max_overrun approval.approvers approval.not_editor \
    event filter coalesce reenter include_parts edition stop_on_error may_move inherit_values \
    strict_outputs repeat_on_change ssh_hosts await_work exact_integers interruption_uses_retry \
    cleanup_scope
    """,
  ]
  static let schedule: [UInt32: String] = [
    9: "calendars exclusions pause_on_failure queue priority"
  ]
  static let queue: [UInt32: String] = [
    9: """
    rate rate.permits rate.period rate.burst rate.key_pointer weights concurrency_per_key \
    depth_limit_per_key windows
    """
  ]
  static let consumer: [UInt32: String] = [10: "lagging_after"]
  static let secret: [UInt32: String] = [11: "admin_only"]
  static let channel: [UInt32: String] = [10: "headers header_secrets body_template separate"]
  static let notifications: [UInt32: String] = [
    10: "mail_domain heartbeat_url heartbeat_url_secret heartbeat_interval", 11: "operators",
    12: "weekly_summary",
  ]
  static let settings: [UInt32: String] = [
    5: "audit_age",
    9: """
    consumers flow_depth flow_width no_default_masking confine_roles events_must_be_declared \
    redaction_rules retention.keep_last retention.completed.count retention.completed.bytes \
    retention.failed.count retention.failed.bytes retention.cancelled retention.cancelled.age \
    retention.cancelled.count retention.cancelled.bytes event_retention.count event_retention.bytes
    """,
    11: """
    scheduled_dead_letters log_bucket log_bucket.url log_bucket.region log_bucket.secret \
    log_bucket.move_after log_bucket.delete_inherited
    """,
  ]
}

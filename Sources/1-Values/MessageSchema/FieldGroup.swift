/// A heading under which help texts, forms and the reference show the fields of a job, in this order.
/// The raw values are those of the option `field_group`.
package enum FieldGroup: String, CaseIterable, Sendable {
  case common, handler, general, start, notifications, target, steps, rates, requests, process
  case isolation, retries, attempts, resources, retention, data
  /// The default for a field that names no group.
  case other

  /// The paths of the fields in the group `common`, in the order in which a new user needs them.
  static let commonPaths = [
    "name", "command", "schedule", "zone", "placement.required", "notify.to", "secrets",
    "timeouts.attempt",
  ]

  package var title: String {
    switch self {
    case .common: "Common settings"
    case .handler: "A handler instead of a command"
    case .general: "Description, queue and retries"
    case .start: "Start conditions"
    case .notifications: "Notifications"
    case .target: "Multiple hosts"
    case .steps: "Steps and children"
    case .rates: "Rate limits, pools and keys"
    case .requests: "Approval and deduplication"
    case .process: "User and environment"
    case .isolation: "Isolation and masking"
    case .retries: "Backoff and lost attempts"
    case .attempts: "Timeouts, exit codes and logs"
    case .resources: "Resource limits"
    case .retention: "Retention"
    case .data: "Labels, configuration and schema"
    case .other: "Other settings"
    }
  }
}

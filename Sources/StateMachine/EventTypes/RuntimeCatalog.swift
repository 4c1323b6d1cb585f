import Units

/// Describes the runtime's own events for people. Only queries read it, so a build may reword it.
enum RuntimeCatalog {
  struct Entry: Sendable {
    var description: String
    /// The members of the payload. Those that end with `?` may be absent.
    var members: [String]
    var schema: Bytes
  }

  private static let recovery = "from_cluster from_index from_term node name done_time held? note?"
  private static let consumer = "consumer version offset"
  private static let execution = "execution job state attempt parent? reason?"
  private static let decision = "execution job principal? note?"
  private static let freeze = "freeze scope filter? note? until_time? principal?"
  private static let job = "job id version principal?"
  private static let module = "module id version module_version principal?"
  private static let node = "node name address"
  private static let operation = "operation kind state done failed reason? principal?"
  private static let queue = "queue version principal?"
  private static let schedule = "schedule id version"
  private static let worker = "worker session? version? reason? note?"

  private static let rows: [(name: String, description: String, members: String)] = [
    ("cluster.recovered", "The cluster was rebuilt from one node's data", recovery),
    ("cluster.released", "An operator ended the hold after a restore", "snapshot_time"),
    ("cluster.restored", "The cluster was restored from a backup", recovery),
    ("consumer.created", "A consumer was created", consumer),
    ("consumer.deleted", "A consumer was deleted", consumer),
    ("consumer.moved", "A seek moved a consumer", consumer),
    ("consumer.paused", "A consumer was paused", consumer),
    ("consumer.resumed", "A consumer's pause ended", consumer),
    ("consumer.updated", "A consumer's definition changed", consumer),
    ("execution.approval_wanted", "An execution waits for approval", "execution job principal?"),
    ("execution.approved", "An execution was approved", decision),
    ("execution.cancelled", "An execution was cancelled", execution),
    ("execution.completed", "An execution succeeded", execution),
    ("execution.expired", "An execution did not start in time", execution),
    ("execution.failed", "An execution failed and is not retried", execution),
    ("execution.late", "An execution has not ended by its finish_by_time", execution),
    ("execution.refused", "An execution was refused its approval", decision),
    ("execution.timeout", "An execution timed out and is not retried", execution),
    ("freeze.ended", "A freeze ended", "\(freeze) left_out"),
    ("freeze.started", "A freeze began", freeze),
    ("job.created", "A job was created", job),
    ("job.deleted", "A job was deleted", job),
    ("job.disabled", "A job was disabled", job),
    ("job.enabled", "A job was enabled", job),
    ("job.failing", "A job with notices began to fail", "job execution reason"),
    ("job.late", "A job with notices did not start", "job execution? reason"),
    ("job.recovered", "A job with notices succeeded after a trouble", "job execution"),
    ("job.slow", "A job with notices runs for too long", "job execution"),
    ("job.stale", "A job with notices has had no success for too long", "job"),
    ("job.updated", "A job's definition changed", job),
    (
      "listener.stopped", "An event did not start a listener",
      "listener event reason left_out? chain"
    ),
    ("module.applied", "A module's manifest was applied", module),
    ("module.deleted", "A module was deleted", module),
    ("module.disabled", "A module was disabled", module),
    ("module.enabled", "A module was enabled", module),
    ("node.added", "A node became a member", node),
    ("node.announced", "A node is expected to join", node),
    ("node.removed", "A node left the cluster", node),
    ("node.updated", "A member's record changed", node),
    ("operation.ended", "An operation ended", operation),
    ("operation.started", "An operation began", operation),
    ("queue.paused", "A queue was paused", queue),
    ("queue.resumed", "A queue's pause ended", queue),
    ("queue.updated", "A queue's definition changed", queue),
    ("schedule.created", "A schedule was created", "\(schedule) principal?"),
    ("schedule.deleted", "A schedule was deleted", "\(schedule) principal?"),
    ("schedule.fired", "A due time became an execution", "\(schedule) execution due stands_for"),
    (
      "schedule.missed", "Due times were decided too late to run",
      "\(schedule) first last count reason"
    ),
    ("schedule.paused", "A schedule was paused", "\(schedule) principal?"),
    (
      "schedule.resumed", "A schedule's pause ended",
      "\(schedule) principal? paused_from paused_until"
    ),
    ("schedule.skipped", "Due times were left out", "\(schedule) due reason on? first? count?"),
    ("schedule.unreadable", "The next due time cannot be computed", "\(schedule) problem"),
    ("schedule.updated", "A schedule's definition changed", "\(schedule) principal?"),
    ("settings.updated", "The cluster's settings changed", "version principal"),
    ("worker.connected", "A worker opened a session", worker),
    ("worker.disconnected", "A worker closed its session", worker),
    ("worker.draining", "A worker gets no more work", worker),
    ("worker.lost", "A worker crashed or was silent for too long", worker),
    ("worker.resumed", "A drained worker gets work again", worker),
    ("zones.updated", "The time zone data changed", "hash replaces schedules"),
  ]

  static let entries: [String: Entry] = Dictionary(
    uniqueKeysWithValues: rows.map { row in
      let members = row.members.split(separator: " ").map { String($0) }
      let entry = Entry(
        description: row.description, members: members, schema: schema(of: row.name, members))
      return (row.name, entry)
    })

  private static func schema(of event: String, _ members: [String]) -> Bytes {
    var properties = JSONText()
    for name in members.map({ $0.filter { $0 != "?" } }) {
      properties.raw(name, Bytes(schema(ofMember: name, in: event).utf8))
    }
    var text = JSONText()
    text.member("type", "object")
    text.raw("properties", properties.closed())
    text.list("required", members.filter { !$0.hasSuffix("?") })
    return text.closed()
  }

  private static func schema(ofMember name: String, in event: String) -> String {
    switch name {
    case "version" where event.hasPrefix("worker."): #"{"type":"string"}"#
    case "version", "offset", "attempt", "left_out", "done", "failed", "count", "stands_for",
      "schedules", "from_index", "from_term":
      #"{"type":"integer"}"#
    case "due", "first", "last", "paused_from", "paused_until", "until_time", "done_time",
      "snapshot_time":
      #"{"type":"string","format":"date-time"}"#
    case "held": #"{"type":"boolean"}"#
    case "chain": #"{"type":"array","items":{"type":"string"}}"#
    default: #"{"type":"string"}"#
    }
  }
}

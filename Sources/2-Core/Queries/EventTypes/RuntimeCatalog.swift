import StateMachine
import Units

/// The descriptions and schemas of system events. Only queries read the catalog, so the
/// descriptions can be reworded freely.
enum RuntimeCatalog {
  struct Entry: Sendable {
    var description: String
    /// The fields of the payload. Those that end with `?` are optional.
    var members: [String]
    var schema: Bytes
  }

  private static let recovery = "from_cluster from_index from_term node name done_time held? note?"
  private static let consumer = "consumer version offset"
  private static let execution = "execution job state attempt parent? part? reason? due? backfill?"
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
    ("cluster.released", "An operator released the cluster after a restore", "snapshot_time"),
    ("cluster.restored", "The cluster was restored from a backup", recovery),
    ("consumer.created", "A consumer was created", consumer),
    ("consumer.deleted", "A consumer was deleted", consumer),
    ("consumer.moved", "A consumer's position was changed by a seek", consumer),
    ("consumer.paused", "A consumer was paused", consumer),
    ("consumer.resumed", "A consumer was resumed", consumer),
    ("consumer.updated", "A consumer's definition changed", consumer),
    (
      "execution.approval_wanted", "An execution is waiting for approval",
      "execution job principal?"
    ),
    ("execution.approved", "An execution was approved", decision),
    ("execution.cancelled", "An execution was cancelled", execution),
    ("execution.completed", "An execution succeeded", execution),
    ("execution.expired", "An execution did not start in time", execution),
    ("execution.failed", "An execution failed and will not be retried", execution),
    ("execution.late", "An execution did not end by its finish_by_time", execution),
    ("execution.refused", "An approver rejected an execution", decision),
    ("execution.timeout", "An execution timed out and will not be retried", execution),
    ("freeze.ended", "A freeze ended", "\(freeze) left_out"),
    ("freeze.started", "A freeze started", freeze),
    ("job.created", "A job was created", job),
    ("job.deleted", "A job was deleted", job),
    ("job.disabled", "A job was disabled", job),
    ("job.enabled", "A job was enabled", job),
    ("job.failing", "A job with notifications started failing", "job execution reason"),
    ("job.late", "A job with notifications did not start on time", "job execution? reason"),
    ("job.recovered", "A job with notifications succeeded after an alert", "job execution"),
    ("job.slow", "A job with notifications has been running for too long", "job execution"),
    ("job.stale", "A job with notifications has not succeeded for too long", "job"),
    ("job.updated", "A job's definition changed", job),
    (
      "listener.stopped", "A listener was prevented from starting for an event",
      "listener event reason left_out? chain"
    ),
    ("module.applied", "A module's manifest was applied", module),
    ("module.deleted", "A module was deleted", module),
    ("module.disabled", "A module was disabled", module),
    ("module.enabled", "A module was enabled", module),
    ("node.added", "A node joined the cluster", node),
    ("node.announced", "A node is expected to join", node),
    ("node.removed", "A node was removed from the cluster", node),
    ("node.updated", "A node's membership record changed", node),
    ("operation.ended", "An operation ended", operation),
    ("operation.started", "An operation started", operation),
    ("queue.paused", "A queue was paused", queue),
    ("queue.resumed", "A queue was resumed", queue),
    ("queue.updated", "A queue's definition changed", queue),
    ("schedule.created", "A schedule was created", "\(schedule) principal?"),
    ("schedule.deleted", "A schedule was deleted", "\(schedule) principal?"),
    ("schedule.fired", "A schedule created an execution", "\(schedule) execution due stands_for"),
    (
      "schedule.missed", "Scheduled runs were missed",
      "\(schedule) first last count reason"
    ),
    ("schedule.paused", "A schedule was paused", "\(schedule) principal?"),
    (
      "schedule.resumed", "A schedule was resumed",
      "\(schedule) principal? paused_from paused_until"
    ),
    (
      "schedule.skipped", "Scheduled runs were skipped",
      "\(schedule) due reason on? first? count? replaced_by?"
    ),
    ("schedule.unreadable", "A schedule's next run cannot be computed", "\(schedule) problem"),
    ("schedule.updated", "A schedule's definition changed", "\(schedule) principal?"),
    ("settings.updated", "The cluster's settings changed", "version principal"),
    ("worker.connected", "A worker opened a session", worker),
    ("worker.disconnected", "A worker closed its session", worker),
    ("worker.draining", "A worker started draining and receives no new work", worker),
    ("worker.lost", "A worker crashed or was silent for too long", worker),
    ("worker.resumed", "A drained worker receives work again", worker),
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
      "snapshot_time", "replaced_by":
      #"{"type":"string","format":"date-time"}"#
    case "held", "part": #"{"type":"boolean"}"#
    case "chain": #"{"type":"array","items":{"type":"string"}}"#
    default: #"{"type":"string"}"#
    }
  }
}

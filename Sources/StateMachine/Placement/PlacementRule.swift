import Messages
import Units

/// The parsed `Placement` of a job or an execution. It is a class, so that it takes one word of each
/// live execution.
final class PlacementRule: Sendable, Hashable {
  let required: LabelSelector?
  let preferred: LabelSelector?
  /// The placement that the job had when the execution was approved. It replaces the job's.
  let approved: Placement?
  /// Strings that Unicode holds equal select different workers, so rules are compared by these.
  private let bytes: Bytes

  /// Nil if it selects all workers alike.
  init?(_ placement: Placement?, _ field: String = "placement") throws(Refusal) {
    guard let placement else { return nil }
    approved = nil
    required = try LabelSelector(placement.required, "\(field).required")
    preferred = try LabelSelector(placement.preferred, "\(field).preferred")
    var record = RecordWriter()
    record.text(required?.text ?? "")
    record.text(preferred?.text ?? "")
    bytes = record.bytes
    if required == nil && preferred == nil { return nil }
  }

  init(_ own: PlacementRule?, approvedFor placement: Placement) {
    (required, preferred, approved) = (own?.required, own?.preferred, placement)
    bytes = own?.bytes ?? [0, 0]
  }

  /// The rule as the execution's request had it, which is what users see and what children inherit.
  var requested: PlacementRule? { approved == nil ? self : try? PlacementRule(message) }

  static func on(host: String) -> PlacementRule? {
    let escaped = host.utf8.flatMap { "\\\"".utf8.contains($0) ? [UInt8(ascii: "\\"), $0] : [$0] }
    let quoted = "\"\(String(decoding: escaped, as: UTF8.self))\""
    return try? PlacementRule(Placement(required: "\(SessionState.hostKey) = \(quoted)"))
  }

  var message: Placement {
    Placement(required: required?.text ?? "", preferred: preferred?.text ?? "")
  }

  /// Writes only the requested part.
  func write(to record: inout RecordWriter) { record.append(bytes) }

  /// For a record that goes on after the place of the rule.
  static func writeNone(to record: inout RecordWriter) { record.append([0, 0] as Bytes) }

  static func read(from record: inout RecordReader) -> PlacementRule? {
    let placement = Placement(from: &record)
    let rule = try? PlacementRule(placement)
    if rule == nil, placement != Placement() { record.fail() }
    return rule
  }

  static func == (left: PlacementRule, right: PlacementRule) -> Bool {
    guard left.bytes == right.bytes else { return false }
    guard let one = left.approved, let other = right.approved else {
      return left.approved == nil && right.approved == nil
    }
    return one.hasSameBytes(as: other)
  }

  func hash(into hasher: inout Hasher) {
    hasher.combine(bytes)
    hasher.combine(approved?.required)
  }
}

/// The different placements that live executions have of their own. Each is a kind of work that every
/// round of matching visits, so their number has a limit.
struct LivePlacements: Sendable {
  static let maxCount = 10_000

  private var users: [PlacementRule: Int] = [:]

  /// Returns the instance that equal rules share.
  mutating func add(_ rule: PlacementRule) -> PlacementRule {
    users[rule, default: 0] += 1
    return users.index(forKey: rule).map { users[$0].key } ?? rule
  }

  mutating func remove(_ rule: PlacementRule) {
    let left = users[rule, default: 1] - 1
    users[rule] = left == 0 ? nil : left
  }

  func checkRoom(for rules: [PlacementRule]) throws(Refusal) {
    let new = Set(rules).count { users[$0] == nil }
    guard new == 0 || users.count + new <= LivePlacements.maxCount else {
      throw .tooManyPlacements(maximum: LivePlacements.maxCount)
    }
  }
}

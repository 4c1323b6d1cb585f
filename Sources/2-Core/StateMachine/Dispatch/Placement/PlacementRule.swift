package import Definitions
package import Messages
import Units

/// The parsed `Placement` of a job or an execution. It is a class, so that it takes only one word
/// in each live execution.
package final class PlacementRule: Sendable, Hashable {
  package let required: LabelSelector?
  package let preferred: LabelSelector?
  /// The placement that the job had when the execution's run was fixed. It replaces the job's.
  package let fixed: Placement?
  /// The rule without `fixed`, if that is set.
  private let own: PlacementRule?
  /// The encoded selectors. Rules are compared by these bytes, because strings that are equivalent
  /// in Unicode can still select different workers.
  private let bytes: Bytes

  /// Returns nil if the placement neither requires nor prefers any workers.
  init?(_ placement: Placement?, _ field: String = "placement") throws(Refusal) {
    guard let placement else { return nil }
    (fixed, own) = (nil, nil)
    required = try LabelSelector(placement.required, "\(field).required")
    preferred = try LabelSelector(placement.preferred, "\(field).preferred")
    var record = RecordWriter()
    record.text(required?.text ?? "")
    record.text(preferred?.text ?? "")
    bytes = record.bytes
    if required == nil && preferred == nil { return nil }
  }

  init(_ own: PlacementRule?, fixedTo placement: Placement) {
    (required, preferred, fixed) = (own?.required, own?.preferred, placement)
    self.own = own?.requested
    bytes = own?.bytes ?? [0, 0]
  }

  /// The rule as the execution requested it, without the fixed placement. Users see this rule,
  /// and children inherit it.
  package var requested: PlacementRule? { fixed == nil ? self : own }

  package static func on(host: String, worker: String = "") -> PlacementRule? {
    func term(_ key: String, _ value: String) -> String {
      let escaped = value.utf8.flatMap {
        "\\\"".utf8.contains($0) ? [UInt8(ascii: "\\"), $0] : [$0]
      }
      return "\(key) = \"\(String(decoding: escaped, as: UTF8.self))\""
    }
    let named = worker.isEmpty ? "" : " AND " + term(SessionState.nameKey, worker)
    return try? PlacementRule(Placement(required: term(LabelSelector.hostKey, host) + named))
  }

  package var message: Placement {
    Placement(required: required?.text ?? "", preferred: preferred?.text ?? "")
  }

  /// Writes only the requested placement, not the fixed one.
  func write(to record: inout RecordWriter) { record.append(bytes) }

  /// Writes an empty rule, for a record that has further fields after the rule.
  static func writeNone(to record: inout RecordWriter) { record.append([0, 0] as Bytes) }

  static func read(from record: inout RecordReader) -> PlacementRule? {
    let placement = Placement(from: &record)
    let rule = try? PlacementRule(placement)
    if rule == nil, placement != Placement() { record.fail() }
    return rule
  }

  package static func == (left: PlacementRule, right: PlacementRule) -> Bool {
    guard left.bytes == right.bytes else { return false }
    guard let one = left.fixed, let other = right.fixed else {
      return left.fixed == nil && right.fixed == nil
    }
    return one.hasSameBytes(as: other)
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(bytes)
    hasher.combine(fixed?.required)
  }
}

/// The distinct placements that live executions have requested. Their number is limited, because
/// each is a kind of work that every round of dispatch visits.
struct LivePlacements: Sendable {
  static let maxCount = 10_000

  private var users: [PlacementRule: Int] = [:]

  /// Counts one more user of a rule, and returns the instance that all equal rules share.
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

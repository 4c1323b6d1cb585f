import Messages

/// The reason why a limit rejects an execution or a hold.
public struct GateRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    case keyFull = 1
    case tooManyClaimSets = 2
    case notItsOwn = 3
    case tooManyHolds = 4
  }

  public let rule: Rule
  public let name: String
  public let queue: String
  public let limit: UInt64

  package init(_ rule: Rule, name: String = "", queue: String = "", limit: UInt64 = 0) {
    (self.rule, self.name, self.queue, self.limit) = (rule, name, queue, limit)
  }

  init(from record: inout RecordReader) {
    let rule = Rule(rawValue: record.byte()) ?? .keyFull
    self.init(rule, name: record.text(), queue: record.text(), limit: record.number())
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.shortText(name)
    record.text(queue)
    record.number(limit)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .keyFull: (.resourceExhausted, .queueFull)
    case .tooManyClaimSets: (.resourceExhausted, .quotaExceeded)
    case .notItsOwn: (.invalidArgument, .fieldInvalid)
    // The status is not retryable, because the worker must report the attempt's end without the
    // hold instead of trying again.
    case .tooManyHolds: (.invalidArgument, .quotaExceeded)
    }
  }
}

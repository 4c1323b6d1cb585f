import Messages

/// The reason why an earlier version of a job cannot be shown, restored or run again.
public struct RevisionRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// The version is higher than the job's newest.
    case unknown = 1
    case removed = 2
    case bundleRemoved = 3
    /// The principal may run the job, but may not restore the version.
    case notPermitted = 4
  }

  public let rule: Rule
  public let job: String
  public let version: UInt64

  public init(_ rule: Rule, job: String, version: UInt64) {
    (self.rule, self.job, self.version) = (rule, job, version)
  }

  init(from record: inout RecordReader) {
    self.init(record.value(), job: record.text(), version: record.number())
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.shortText(job)
    record.number(version)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .unknown, .removed: (.notFound, .notFound)
    case .bundleRemoved: (.failedPrecondition, .bundleUnknown)
    case .notPermitted: (.permissionDenied, .permissionDenied)
    }
  }
}

/// A resource that prevents a rename, because it depends on the job's name.
public enum RenameObstacle: UInt8, Hashable, Sendable, CaseIterable {
  case manifest = 1
  case binding, step, liveFlow, freeze, listener, consumer, alert, hold, operation
  /// A set of jobs still has the old name.
  case outdatedSet
  case watched = 17
}

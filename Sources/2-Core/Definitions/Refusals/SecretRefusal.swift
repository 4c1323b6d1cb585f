import Messages

/// The reason for which a secret cannot be stored or handed out.
public struct SecretRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// The key was rotated after the value was sealed, but before the command was applied.
    case keyChanged = 1
    case leaseNotHeld = 2
    case notOfJob = 3
    case foreignModule = 4
    case noJobs = 5
    /// The call to a hook was not verified against the secret that its route requires.
    case unsigned = 6
    case sharedWorker = 7
    case foreignFlow = 8
  }

  public let rule: Rule
  public let name: String
  public let module: String

  public init(_ rule: Rule, _ name: String = "", module: String = "") {
    (self.rule, self.name, self.module) = (rule, name, module)
  }

  init(from record: inout RecordReader) {
    let rule = Rule(rawValue: record.byte()) ?? .keyChanged
    self.init(rule, record.text(), module: record.text())
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.text(name)
    record.text(module)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .keyChanged: (.unavailable, .notReady)
    case .leaseNotHeld: (.failedPrecondition, .leaseLost)
    case .notOfJob, .foreignModule, .noJobs, .unsigned, .sharedWorker, .foreignFlow:
      (.permissionDenied, .permissionDenied)
    }
  }
}

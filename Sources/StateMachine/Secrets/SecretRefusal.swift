import Messages
import Units

/// Why a secret is not stored or not given.
public struct SecretRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// A rotation came between the sealing and the log.
    case keyChanged = 1
    case leaseNotHeld = 2
    case notOfJob = 3
    case foreignModule = 4
    case noJobs = 5
    /// The call of a hook was not checked against the secret that its route has.
    case unsigned = 6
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
    case .notOfJob, .foreignModule, .noJobs, .unsigned: (.permissionDenied, .permissionDenied)
    }
  }
}

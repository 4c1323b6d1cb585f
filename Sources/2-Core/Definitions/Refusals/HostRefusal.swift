import Messages
import Units

/// Why a host cannot be added or forgotten, or an attempt cannot be abandoned.
public struct HostRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// The host `name` has a connected worker.
    case hostOnline = 1
    /// The host `name` is not responding, but `number` attempts still count as running there.
    case hostHasAttempts = 2
    /// The execution `name` is waiting rather than running.
    case notRunning = 3
    /// The execution `name` is running attempt `number`, but the request names a different attempt.
    case otherAttempt = 4
    /// The cluster has not lost contact with the worker `name`.
    case workerInContact = 5
    /// The host `name` has been added with other settings.
    case alreadyAdded = 20
    /// Attempts are running on the host `name`, and its new connection leads somewhere else.
    case destinationInUse = 21
    case hasOwnWorker = 22
    /// The secret `name` cannot both be `admin_only` and a host's key.
    case adminOnlyKey = 23
    /// The secret is the key of the host `name`.
    case keyInUse = 24
    /// The run with the id `number` has steps left on the host `name`, whose machine would change.
    case runInProgress = 25
    /// The host `name` allows further accounts, but its launcher cannot switch to them.
    case usersWithoutSSH = 26
    /// No host that a one-off command selects allows its user. `name` is the first of them.
    case userNotAllowed = 27
    /// The run with the id `number` has steps left that select the host `name` by its old labels.
    case labelsInUse = 28
  }

  public let rule: Rule
  public let name: String
  public let number: UInt64

  package init(_ rule: Rule, _ name: String, number: UInt64 = 0) {
    (self.rule, self.name, self.number) = (rule, name, number)
  }

  init(from record: inout RecordReader) {
    rule = record.value()
    name = record.text()
    number = record.number()
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.text(name)
    record.number(number)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .hostOnline, .notRunning, .workerInContact: (.failedPrecondition, .fieldInvalid)
    case .hostHasAttempts: (.failedPrecondition, .executionLive)
    case .alreadyAdded: (.alreadyExists, .alreadyExists)
    case .destinationInUse, .runInProgress, .labelsInUse: (.failedPrecondition, .executionLive)
    case .usersWithoutSSH: (.invalidArgument, .fieldInvalid)
    case .hasOwnWorker, .adminOnlyKey, .keyInUse, .userNotAllowed:
      (.failedPrecondition, .fieldInvalid)
    case .otherAttempt: (.failedPrecondition, .versionMismatch)
    }
  }
}

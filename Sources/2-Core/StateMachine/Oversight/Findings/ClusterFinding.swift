import Definitions
public import Units

/// A problem of the cluster itself, of which the operators are notified.
public struct ClusterFinding: Hashable, Sendable {
  /// The name of the check in `clusterctl doctor`.
  public var check: String
  /// The node, host, channel, consumer or token, or empty for the whole cluster.
  public var subject: String
  public var isSevere: Bool
  public var message: String
  public var nextStep: String
  /// When the newest event or call was lost.
  public var lastLoss: Instant?
  /// Since when the problem has been absent, so that a new leader need not wait again before it
  /// ends the finding.
  package var goneSince: Instant?

  /// Identifies the problem while its wording and severity change.
  public var key: String { subject.isEmpty ? check : "\(check)/\(subject)" }
  /// The absent host, or empty if the finding is about something else.
  public var host: String { check == "hosts" ? subject : "" }

  public init(
    check: String, subject: String = "", isSevere: Bool = false, message: String = "",
    nextStep: String = ""
  ) {
    self.check = check.prefix(bytes: 32)
    self.subject = subject.prefix(bytes: 256)
    self.isSevere = isSevere
    self.message = message.withoutNUL.prefix(bytes: 1_024)
    self.nextStep = nextStep.withoutNUL.prefix(bytes: 1_024)
  }

  init(_ record: inout RecordReader) {
    (check, subject) = (record.text(), record.text())
    let marks = record.byte()
    (isSevere, message, nextStep) = (marks & 1 != 0, record.text(), record.text())
    if marks & 2 != 0 { lastLoss = record.time() }
    if marks & 4 != 0 { goneSince = record.time() }
  }

  func write(to record: inout RecordWriter) {
    record.text(check)
    record.text(subject)
    record.byte((isSevere ? 1 : 0) | (lastLoss == nil ? 0 : 2) | (goneSince == nil ? 0 : 4))
    record.text(message)
    record.text(nextStep)
    for case let time? in [lastLoss, goneSince] { record.time(time) }
  }
}

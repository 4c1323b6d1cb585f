import Units

/// A problem of the cluster itself, of which the operators are notified.
public struct ClusterFinding: Hashable, Sendable {
  /// The name of the check in `clusterctl doctor`.
  public var check: String
  /// The node, host, channel, consumer or token, or empty for the whole cluster.
  public var subject: String
  public var isSevere: Bool
  public var message: String
  public var nextStep: String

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
    (check, subject, isSevere) = (record.text(), record.text(), record.flag())
    (message, nextStep) = (record.text(), record.text())
  }

  func write(to record: inout RecordWriter) {
    record.text(check)
    record.text(subject)
    record.flag(isSevere)
    record.text(message)
    record.text(nextStep)
  }
}

import Definitions
package import Units

/// Opens, updates and ends the cluster's findings. Applying it a second time changes nothing.
package struct RecordFindingsCommand: Sendable {
  package var raised: [ClusterFinding] = []
  /// The keys of the findings that have ended.
  package var ended: [String] = []

  package init() {}

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(raised.count)
    for finding in raised { finding.write(to: &record) }
    record.texts(ended)
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(Bytes(bytes))
    guard record.byte() == 1 else { return nil }
    raised = (0..<record.items()).map { _ in ClusterFinding(&record) }
    ended = record.texts()
    if record.isDamaged { return nil }
  }
}

extension StateMachine {
  mutating func recordFindings(_ command: RecordFindingsCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    for key in command.ended { endFinding(key: key, &output) }
    for finding in command.raised { raise(finding, &output) }
    return .success([])
  }
}

import Units

/// Opens, updates and ends the cluster's findings. Applying it a second time changes nothing.
struct RecordFindingsCommand: Sendable {
  var raised: [ClusterFinding] = []
  /// The keys of the findings that have ended.
  var ended: [String] = []

  init() {}

  func encoded() -> Bytes {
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

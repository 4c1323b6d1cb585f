import Units

/// Where a flow of steps runs.
struct RunSite: Sendable, Hashable {
  /// The run's host. It is empty until a step starts, and again while the run is moving.
  var host = ""
  /// The hosts that the run has lost, oldest first.
  var lostHosts: [String] = []
  /// The workspace that the flow owns. It is named after the first run that used it.
  var workspace = RecordID.none

  func write(to record: inout RecordWriter) {
    record.text(host)
    record.texts(lostHosts)
    record.id(workspace)
  }
}

extension RunSite {
  init(from record: inout RecordReader) {
    self.init(host: record.text(), lostHosts: record.texts(), workspace: record.id())
  }
}

import Definitions
import Units

/// Where a flow of steps runs.
package struct RunSite: Sendable, Hashable {
  static let maxLostHosts = 10

  /// The run's host. It is empty until a step starts, and again while the run is moving.
  package var host = ""
  /// The hosts that the run has lost, oldest first.
  package var lostHosts: [String] = []
  /// The first run that used the flow's workspace, if it has one.
  var workspace = RecordID.none
  /// A part of the workspace's name, because ids repeat among clusters and after a restore.
  var salt: UInt64 = 0
  /// The name of the worker that has the workspace. The workers of one host do not share their files.
  var worker = ""
  /// The depth of the flow, by which a requeue tells its site from those of nested flows.
  var depth = 0
  /// How many levels above the flow the run is whose host it follows.
  var levelsToHost = 0
  /// Until when a requeue can rely on the workspace. A live flow has the time that it inherited.
  var keptUntil = Instant.epoch

  /// The depth of the flow that chooses the host.
  var hostDepth: Int { depth - levelsToHost }
  var withoutWorkspace: RunSite { RunSite(host: host, depth: depth, levelsToHost: levelsToHost) }

  func write(to record: inout RecordWriter) {
    record.text(host)
    record.texts(lostHosts)
    record.id(workspace)
    record.number(salt)
    record.text(worker)
    record.number(depth | levelsToHost << 8)
    record.time(keptUntil)
  }
}

extension RunSite {
  init(from record: inout RecordReader) {
    self.init(
      host: record.text(), lostHosts: record.texts(), workspace: record.id(), salt: record.number(),
      worker: record.text(), depth: record.count(), keptUntil: record.time())
    (depth, levelsToHost) = (depth & 0xFF, depth >> 8)
  }
}

internal import Messages
internal import Node
internal import Units

/// Checks of the node that answers, and of its machine.
extension Findings {
  static let badSync = TimeSpan.milliseconds(250)
  static let doubtfulSync = TimeSpan.milliseconds(20)
  /// 384 files for the node itself, and a thousand connections.
  static let fewFiles = 1_384

  var sync: Finding {
    let look = "look at the kernel's log, and at what else uses the disk (iostat -x 1)"
    guard let host = facts.host else {
      return .bad("the disk does not finish a small write within seconds", look)
    }
    if let error = host.syncError {
      return .bad("a small write to the data directory fails: \(error)", look)
    }
    let sorted = host.syncs.sorted()
    let median = sorted.isEmpty ? .zero : sorted[sorted.count / 2]
    let text =
      "a sync takes \(Findings.text(median)), and the slowest took "
      + Findings.text(sorted.last ?? .zero)
    guard median > Findings.doubtfulSync else { return .good(text, measured: median) }
    return Finding(
      verdict: median > Findings.badSync ? .bad : .warning, text: text,
      remedy:
        "writes wait for syncs: put the data directory on a local SSD that nothing else keeps busy",
      measured: median)
  }

  /// Nil until the node has measured it.
  var space: Finding? {
    let space = facts.space
    let remedy = "free space on the file system of the data directory, or make it larger"
    switch space.level {
    case .critical:
      return .bad("\(space.free) free: it writes only votes and what frees space", remedy)
    case .low: return .bad("\(space.free) free: as the leader it refuses new work", remedy)
    case .normal:
      guard space.free > .zero else { return nil }
      guard space.free.rawValue / 2 < space.lowMark.rawValue else {
        return .good("\(space.free) free")
      }
      return .warning("\(space.free) free, and below \(space.lowMark) it refuses new work", remedy)
    }
  }

  var files: Finding? {
    guard let host = facts.host else { return nil }
    let text =
      host.openFiles.map { "\($0) of \(host.fileLimit) open" } ?? "\(host.fileLimit) may be open"
    let remedy = "raise the hard limit (LimitNOFILE=65536, or ulimit -Hn), and restart the node"
    if let open = host.openFiles, open >= host.fileLimit - host.fileLimit / 10 {
      return .bad(text, remedy)
    }
    guard host.fileLimit < Findings.fewFiles else { return .good(text) }
    return .warning(
      "\(text), which leaves \(max(16, host.fileLimit - 384)) for connections", remedy)
  }

  /// Schedules use the cluster's zone data, and handlers that of their machine.
  var zones: Finding? {
    guard let host = facts.host, !facts.members.isEmpty else { return nil }
    let update = "install the newest tzdata on every node, and run 'clusterctl zones update'"
    guard let cluster = facts.zones else {
      return .warning("the cluster has no zone data: schedules work in UTC only", update)
    }
    guard let own = host.zones else {
      return .warning("its machine has no zone data", "install tzdata there")
    }
    if own == cluster {
      return .good(
        own.isEmpty
          ? "neither its zone data nor the cluster's names a release" : "\(own), as the cluster")
    }
    func named(_ release: String) -> String {
      release.isEmpty ? "data of no named release" : release
    }
    return .warning(
      "its machine has \(named(own)), and schedules use \(named(cluster))",
      own < cluster ? "upgrade tzdata there" : update)
  }
}

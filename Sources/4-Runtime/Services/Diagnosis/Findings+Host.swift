internal import Messages
internal import Node
internal import Units

/// Checks of the responding node and its host.
extension Findings {
  static let doubtfulSync = TimeSpan.milliseconds(20)
  /// Allows 384 files for the node itself and 1,000 for connections.
  static let fewFiles = 1_384

  var sync: Finding {
    let look = "check the kernel log, and what else is using the disk (iostat -x 1)"
    guard let host = facts.host else {
      return .bad("a small test write to the disk did not finish within a few seconds", look)
    }
    if let error = host.syncError {
      return .bad("a small test write to the data directory failed: \(error)", look)
    }
    let sorted = host.syncs.sorted()
    let median = sorted.isEmpty ? .zero : sorted[sorted.count / 2]
    let text =
      "a disk sync typically takes \(Findings.text(median)), and the slowest took "
      + Findings.text(sorted.last ?? .zero)
    guard median > Findings.doubtfulSync else { return .good(text, measured: median) }
    return Finding(
      verdict: .warning, text: text,
      remedy:
        """
        every write waits for a sync: put the data directory on a local SSD that is not busy \
        with other work
        """,
      measured: median, isAdvisory: median <= NodeStatus.slowSync)
  }

  /// Returns nil until the node has measured its free disk space.
  var space: Finding? {
    let space = facts.space
    let remedy = "free up space on the data directory's file system, or enlarge it"
    switch space.level {
    case .critical:
      return .bad(
        """
        only \(space.free) free: the node writes nothing except votes and changes that free up \
        space
        """, remedy)
    case .low:
      return .bad(
        "only \(space.free) free: the node rejects new work while it is the leader", remedy)
    case .normal:
      guard space.free > .zero else { return nil }
      guard space.free.rawValue / 2 < space.lowMark.rawValue else {
        return .good("\(space.free) free")
      }
      return .warning(
        "\(space.free) free; below \(space.lowMark), the node rejects new work", remedy)
    }
  }

  var files: Finding? {
    guard let host = facts.host else { return nil }
    let text =
      host.openFiles.map { "\($0) of \(host.fileLimit) file descriptors in use" }
      ?? "the open file limit is \(host.fileLimit)"
    let remedy = "raise the hard limit (LimitNOFILE=65536, or ulimit -Hn), and restart the node"
    if let open = host.openFiles, open >= host.fileLimit - host.fileLimit / 10 {
      return .bad(text, remedy)
    }
    guard host.fileLimit < Findings.fewFiles else { return .good(text) }
    return .advice(
      "\(text); this limit leaves only \(max(16, host.fileLimit - 384)) for connections", remedy)
  }

  /// Compares the cluster's time zone data, which schedules use, with the host's, which handlers
  /// use.
  var zones: Finding? {
    guard let host = facts.host, !facts.members.isEmpty else { return nil }
    let update = "install the latest tzdata on every node, then run 'clusterctl zones update'"
    guard let cluster = facts.zones else {
      return .advice("the cluster has no time zone data: schedules work in UTC only", update)
    }
    guard let own = host.zones else {
      return .advice("the host has no time zone data", "install tzdata on the host")
    }
    if own == cluster {
      return .good(
        own.isEmpty
          ? "the time zone data of the host and the cluster has no release name"
          : "tzdata \(own), the same as the cluster")
    }
    func named(_ release: String) -> String {
      release.isEmpty ? "of an unknown release" : release
    }
    return .warning(
      "the host has tzdata \(named(own)), but schedules use tzdata \(named(cluster))",
      own < cluster ? "upgrade tzdata on the host" : update)
  }
}

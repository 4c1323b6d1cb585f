internal import Messages

/// Explains why a cluster has fewer voters than a command waited for.
enum MissingVoters {
  static func isSatisfied(_ status: ClusterStatus, wanted: UInt32) -> Bool {
    status.votersUp >= wanted && !status.leader.isEmpty && leaving(status).isEmpty
  }

  /// The voters that are about to leave. Until they have, they still count toward the quorum.
  private static func leaving(_ status: ClusterStatus) -> [String] {
    let replaced = status.members.map(\.replaces).filter { $0 != 0 }
    return status.members.filter { $0.role == .leaving || replaced.contains($0.id) }.map(\.name)
  }

  static func problem(_ status: ClusterStatus, wanted: UInt32, after duration: String) -> Problem {
    let down = status.members.filter { $0.voter && !$0.up }.map(\.name)
    var reasons: [String] = []
    if !down.isEmpty {
      reasons.append("\(down.joined(separator: ", ")) \(down.count == 1 ? "is" : "are") down")
    }
    if status.voters < wanted {
      let others = status.members.filter { !$0.voter }.map(\.name)
      reasons.append(
        others.isEmpty
          ? "the cluster has only \(NumberText.count(UInt64(status.voters), "voter"))"
          : "\(others.joined(separator: ", ")) \(others.count == 1 ? "does" : "do") not vote yet")
    }
    reasons += leaving(status).map { "\($0) is still being replaced or removed" }
    if status.leader.isEmpty { reasons.append("there is no leader") }
    let count = "\(status.votersUp) of \(wanted) voters are up after \(duration)"
    return Problem(
      reasons.isEmpty ? count : "\(count): \(reasons.joined(separator: "; "))",
      // Include what the other nodes report about the voters that are down.
      excerpt: status.codedWarnings.filter {
        [.memberSilent, .memberUnreachable].contains($0.code)
          && $0.subjects.contains(where: down.contains) || $0.code == .memberMoved
      }.map(\.message), status: .tryAgain)
  }
}

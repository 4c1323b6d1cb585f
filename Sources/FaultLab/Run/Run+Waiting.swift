internal import Client
internal import GRPC
internal import Messages
internal import Units

/// What a run waits for.
extension Run {
  /// Waits until every member is a voter and up, and there is a leader.
  func waitUntilWhole(_ client: LabClient, within limit: TimeSpan, atStart: Bool) async throws {
    let last = System.now + limit
    var seen = "no answer"
    // Nodes that are no voters, or not up.
    var absent: [LabNode] = []
    while true {
      if let status = try? await client.status(within: .seconds(1)) {
        let wanted = lab.map { UInt32($0.members.count) } ?? status.voters
        seen = "\(status.votersUp) of \(status.voters) voters up, \(wanted) wanted"
        absent = (lab?.nodes ?? []).filter { node in
          !status.members.contains { $0.name == node.name && $0.voter && $0.up }
        }
        let isSettled = !status.changeInProgress && !status.leader.isEmpty
        if status.votersUp == wanted, status.voters == wanted, isSettled { return }
      }
      if atStart, let (index, end) = lab?.endedNodes().first, let lab {
        throw LabError(
          .unavailable, "\(lab.nodes[index].name) ended with \(end.status):\n\(end.lastLogLines)")
      }
      checkEndedNodes()
      if let lab, !atStart {
        // Restarts nodes that ended after the faults were undone, once per poll.
        for index in lab.members.sorted() where lab.nodes[index].pid == nil { try lab.start(index) }
      }
      guard System.now < last else {
        guard atStart else {
          throw LabError(
            .unavailable,
            "the cluster was not whole again within \(limit): \(seen)"
              + absent.map { "\n\($0.name):\n\($0.lastLogLines)" }.joined())
        }
        let index = addresses.map { $0.description }.joined(separator: ", ")
        throw LabError(.unavailable, "no cluster answers at \(index) within \(limit) (\(seen))")
      }
      try await Task.sleep(for: .milliseconds(20))
    }
  }

  /// Waits for an acknowledged write, so that a write gap that is still open when all nodes are up
  /// counts in full in this try.
  func waitForWrite(within limit: TimeSpan) async throws {
    guard scenario.loads.contains(where: \.writes) else { return }
    let (before, last) = (recorder.acknowledged, System.now + limit)
    while recorder.acknowledged == before {
      guard System.now < last else {
        throw LabError(.unavailable, "no write was acknowledged within \(limit) after all were up")
      }
      try await Task.sleep(for: .milliseconds(2))
    }
  }

  func waitForLeader(within limit: TimeSpan) async throws {
    let last = System.now + limit
    while await watch?.leader == nil {
      guard System.now < last else {
        throw LabError(.unavailable, "nobody led within \(limit)")
      }
      try await Task.sleep(for: .milliseconds(5))
    }
  }
}

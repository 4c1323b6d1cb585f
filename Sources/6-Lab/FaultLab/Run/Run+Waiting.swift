internal import Client
internal import GRPC
internal import Messages
internal import Units

/// The conditions that a run waits for.
extension Run {
  /// Waits until every member is a voter and up, and there is a leader.
  func waitUntilWhole(_ client: LabClient, within limit: TimeSpan, atStart: Bool) async throws {
    let last = System.now + limit
    var seen = "no response"
    // The nodes that are not voters or are not up.
    var absent: [LabNode] = []
    while true {
      if let status = try? await client.status(within: .seconds(1)) {
        let wanted = lab.map { UInt32($0.members.count) } ?? status.voters
        seen = "\(status.votersUp) of \(status.voters) voters are up, expected \(wanted)"
        absent = (lab?.nodes ?? []).filter { node in
          !status.members.contains { $0.name == node.name && $0.voter && $0.up }
        }
        let isSettled = !status.changeInProgress && !status.leader.isEmpty
        if status.votersUp == wanted, status.voters == wanted, isSettled { return }
      }
      if atStart, let (index, end) = lab?.endedNodes().first, let lab {
        throw LabError(
          .unavailable,
          "\(lab.nodes[index].name) exited with status \(end.status):\n\(end.lastLogLines)")
      }
      checkEndedNodes()
      if let lab, !atStart {
        // Restart nodes that exited after the faults were undone, once per poll.
        for index in lab.members.sorted() where lab.nodes[index].pid == nil { try lab.start(index) }
      }
      guard System.now < last else {
        guard atStart else {
          throw LabError(
            .unavailable,
            "the cluster did not recover within \(limit): \(seen)"
              + absent.map { "\n\($0.name):\n\($0.lastLogLines)" }.joined())
        }
        let endpoints = addresses.map { $0.description }.joined(separator: ", ")
        throw LabError(
          .unavailable, "the cluster at \(endpoints) was not ready within \(limit): \(seen)")
      }
      try await Task.sleep(for: .milliseconds(20))
    }
  }

  /// Waits for an acknowledged write, so that a write gap that is still open when all nodes are up
  /// counts fully in this try.
  func waitForWrite(within limit: TimeSpan) async throws {
    guard scenario.loads.contains(where: \.writes) else { return }
    let (before, last) = (recorder.acknowledged, System.now + limit)
    while recorder.acknowledged == before {
      guard System.now < last else {
        throw LabError(
          .unavailable, "no write was acknowledged within \(limit) after all nodes were up")
      }
      try await Task.sleep(for: .milliseconds(2))
    }
  }

  func waitForLeader(within limit: TimeSpan) async throws {
    let last = System.now + limit
    while await watch?.leader == nil {
      guard System.now < last else {
        throw LabError(.unavailable, "no leader was elected within \(limit)")
      }
      try await Task.sleep(for: .milliseconds(5))
    }
  }
}

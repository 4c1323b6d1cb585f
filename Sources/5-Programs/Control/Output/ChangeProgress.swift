internal import Messages
internal import Units

/// Shows the progress of a member change on standard error: one line for each step and, on a
/// terminal, a line about the current step that is updated in place.
struct ChangeProgress {
  private let name: String
  private let asLearner: Bool
  private var shownSteps: [String] = []
  private var hasLine = false

  init(_ name: String, asLearner: Bool = false) {
    self.name = name
    self.asLearner = asLearner
  }

  /// Polls the cluster's status until `isDone`, and ignores transient errors such as a leader
  /// change. Throws after `limit`, although the change continues in the cluster. If `extends`, the limit
  /// counts from the last progress of a snapshot or of the catch-up after it.
  mutating func wait(
    on cluster: Cluster, within limit: TimeSpan, since start: Instant, extends: Bool,
    _ isDone: (ClusterStatus) -> Bool
  ) async throws -> ClusterStatus {
    var deadline = start + limit
    var reached: (percent: UInt32, match: UInt64) = (0, 0)
    while true {
      do {
        let status: ClusterStatus = try await cluster.read(
          Methods.ClusterService.getStatus, GetStatusRequest())
        // Without a leader the other nodes may not know yet what was decided.
        if !status.leader.isEmpty && isDone(status) { return status }
        show(status)
        if extends, let member = status.members.last(where: { $0.name == name }),
          member.remaining != nil, reached != (member.snapshotPercent, member.match)
        {
          (reached, deadline) = ((member.snapshotPercent, member.match), TimeText.now() + limit)
        }
      } catch let problem as Problem where problem.isTransient {}
      guard TimeText.now() < deadline else {
        clear()
        throw Problem(
          "the membership change for \(name) is not complete after \(TimeText.duration(limit)): "
            + (shownSteps.last ?? "no node is responding"),
          hint: "the change continues in the cluster; see 'clusterctl member list'",
          status: .tryAgain)
      }
      try await Task.sleep(for: .milliseconds(100))
    }
  }

  mutating func show(_ status: ClusterStatus) {
    let member = status.members.last { $0.name == name }
    guard let step = ChangeProgress.step(name, member) else { return }
    if step.text != shownSteps.last {
      clear()
      shownSteps.append(step.text)
      Terminal.printError(" \(step.text)")
    }
    guard Terminal.isErrorTerminal, let detail = step.detail else { return }
    hasLine = true
    Terminal.replaceErrorLine("   \(detail)")
  }

  mutating func clear() {
    if hasLine { Terminal.replaceErrorLine("") }
    hasLine = false
  }

  /// Returns a text that changes only with the step, and the progress within that step.
  static func step(_ name: String, _ member: ClusterMember?) -> (text: String, detail: String?)? {
    guard let member else { return nil }
    let displayName = MemberText.displayName(member)
    if member.role == .announced {
      return ("waiting for \(displayName) at \(member.address): start it there with --join", nil)
    }
    if !member.up { return ("\(displayName) is not responding", nil) }
    if member.voter { return ("\(displayName) is a voter", nil) }
    let left = MemberText.remaining(member)
    if member.snapshotPercent > 0 {
      return ("\(displayName) is receiving a snapshot", "\(member.snapshotPercent) %\(left)")
    }
    return (
      "\(displayName) is catching up as a learner",
      "\(NumberText.grouped(member.lag)) behind\(left)"
    )
  }

  /// Prints the result on standard output.
  mutating func end(
    _ status: ClusterStatus, _ format: OutputFormat, _ name: String, since start: Instant
  ) {
    clear()
    guard let member = status.members.last(where: { $0.name == name }) else { return }
    Printer(format: format).object(member, name: name) {
      let text = "\(MemberText.displayName(member)) is a \(asLearner ? "learner" : "voter")"
      return [
        "\(text)   \(MemberText.voters(status))   \(TimeText.duration(TimeText.now() - start))"
      ]
    }
  }
}

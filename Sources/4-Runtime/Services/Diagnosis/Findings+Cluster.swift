internal import Messages
internal import Node
internal import Units

/// Checks that compare the members.
extension Findings {
  /// A leader whose clock is further than this from the voters' median fires no schedules
  /// (docs/guides/schedules.md).
  static let badClock = TimeSpan.milliseconds(500)
  static let doubtfulClock = TimeSpan.milliseconds(100)
  /// By default, a leader keeps 16,384 entries for members that lag behind.
  static let badLag: UInt64 = 16_384
  static let doubtfulLag: UInt64 = 1_000

  var isVoter: Bool { facts.members.contains { $0.name == facts.name && $0.isVoter } }

  var quorum: Finding {
    guard !facts.members.isEmpty else {
      return .bad(
        "\(facts.name) has not joined a cluster yet",
        """
        check the node's log for the reason, the addresses in its 'join' setting, and that the \
        cluster has a leader
        """)
    }
    let voters = facts.members.filter(\.isVoter)
    let missing = voters.filter { $0.report == nil || $0.isSilent }.map(\.name)
    let (up, majority) = (voters.count - missing.count, voters.count / 2 + 1)
    let impaired = voters.filter {
      $0.impairment != .unspecified || $0.isDiskFull || $0.snapshotPercent > 0
    }
    .map(\.name).filter { !missing.contains($0) }
    let healthy = up - impaired.count
    let count =
      "\(up) of \(voters.count) voters up"
      + (impaired.isEmpty ? "" : " (\(Findings.list(impaired)) impaired)")
    let repair =
      impaired.isEmpty ? nil : "see the progress, disk and lag checks of \(Findings.list(impaired))"
    if !isVoter, up < majority || facts.leader == nil {
      return .warning(
        "\(facts.name) has no vote and sees \(count), so it cannot confirm the quorum",
        "see the member checks, and the log of \(facts.name)")
    }
    if up < majority {
      return .bad(
        "\(facts.name) sees \(count), but writes need \(majority)",
        """
        bring \(Findings.list(missing)) back online, or repair the network; if the data is \
        permanently lost, see 'clusterctl recover --help'
        """)
    }
    if facts.isDisputed {
      return .bad(
        "the voters' states differ and no majority agrees, so all writes are blocked",
        "compare the states with 'clusterctl cluster check'")
    }
    guard let leader = facts.leader else {
      return .bad(
        "\(count), but \(facts.name) sees no leader",
        repair
          ?? "wait for the election, which slow disks delay; if this persists, check the voters' logs"
      )
    }
    if healthy < majority || facts.leaderStatus?.stallDuration != nil {
      return .bad(
        "\(leader) is the leader; \(count), but no majority is making progress",
        repair ?? "fix the cluster's failed progress check")
    }
    if healthy > majority {
      return .good("\(leader) is the leader; \(count), safe to lose \(healthy - majority)")
    }
    if voters.count == 1 { return .good("\(leader) is the leader and the only voter") }
    return .warning(
      "\(leader) is the leader; \(count), and losing one more would stop all writes",
      missing.isEmpty
        ? repair ?? "add a third voter" : "bring \(Findings.list(missing)) back online")
  }

  var progress: Finding? { facts.leaderStatus.flatMap { ProgressReport(status: $0).stall } }

  func progress(of member: Facts.Member) -> Finding? {
    // The leader sends entries to a dead member in vain too, which the check of its presence reports.
    if member.report == nil, member.isSilent { return nil }
    if member.impairment != .unspecified { return .impaired(member.name, member.impairment) }
    return member.report == nil ? nil : .good("no impairment is reported")
  }

  func presence(of member: Facts.Member) -> Finding {
    if let move = member.move {
      return Finding(
        verdict: member.report == nil ? .bad : .warning, text: move.problem, remedy: move.remedy)
    }
    guard member.report != nil else {
      let replacement =
        facts.leader == nil
        ? "see the quorum check"
        : "join another machine under its name with 'clusterctl member join-command \(member.name)'"
      return .bad(
        "\(facts.name) gets no response from this node at \(member.address): \(member.failure)",
        """
        start the node, or restart it if it is hung, and check the network; if it is \
        permanently lost, \(replacement)
        """)
    }
    guard member.isSilent else { return .good("responding at \(member.address)") }
    return .bad(
      "the node is running, but the leader receives no messages from it",
      "check the node's log, and that it can connect to the leader")
  }

  /// Only the part of a clock's offset that round-trip times cannot explain counts toward the
  /// verdict.
  func clock(of member: Facts.Member) -> Finding? {
    let voters = facts.members.filter(\.isVoter).compactMap(\.report)
      .sorted { $0.clockOffset < $1.clockOffset }
    guard let report = member.report, facts.members.count(where: { $0.report != nil }) > 1,
      !voters.isEmpty
    else { return nil }
    let (low, high) = (voters[(voters.count - 1) / 2], voters[voters.count / 2])
    let median = TimeSpan.microseconds(
      low.clockOffset.microseconds / 2 + high.clockOffset.microseconds / 2)
    let offset = report.clockOffset - median
    let error = report.clockError + max(low.clockError, high.clockError)
    let certain = max(offset, .zero - offset) - error
    let text =
      "\(Findings.text(offset)) \(offset < .zero ? "behind" : "ahead of") the voters' median "
      + "(± \(Findings.text(error)))"
    guard certain > Findings.doubtfulClock else { return .good(text, measured: offset) }
    return Finding(
      verdict: certain > Findings.badClock ? .bad : .warning, text: text,
      remedy:
        """
        synchronize the node's clock (timedatectl set-ntp true); a leader whose clock is off by \
        500 ms fires no schedules
        """, measured: offset)
  }

  func lag(of member: Facts.Member) -> Finding? {
    guard let report = member.report else { return nil }
    let committed = facts.members.compactMap { $0.report?.committed }.max() ?? 0
    let newest = max(committed, facts.leaderStatus?.members.map(\.persisted).max() ?? 0)
    let lag = newest - min(newest, report.applied)
    let text =
      lag == 0 ? "up to date with the log" : "\(lag) log \(lag == 1 ? "entry" : "entries") behind"
    if member.snapshotPercent > 0 {
      return .warning(
        "\(text), and has received \(member.snapshotPercent)% of a snapshot",
        """
        wait for the transfer to finish; the leader's disk.snapshotRate setting limits its speed
        """)
    }
    guard lag > Findings.doubtfulLag else { return .good(text) }
    return Finding(
      verdict: lag > Findings.badLag ? .bad : .warning, text: text,
      remedy: "if the lag does not shrink, check the node's disk, CPU and network")
  }

  var version: Finding? {
    let releases = Set(facts.members.compactMap { $0.report?.release }).sorted()
    guard let first = releases.first else { return nil }
    let machine = "machine version \(facts.machineVersion)"
    if releases.count > 1 {
      let parts = releases.map { release in
        let names = facts.members.filter { $0.report?.release == release }.map(\.name)
        return "\(release) on \(Findings.list(names))"
      }
      return .warning(
        """
        the nodes run different releases: \(parts.joined(separator: "; ")); the cluster is at \
        \(machine)
        """,
        "finish the upgrade, one node at a time")
    }
    guard facts.machineVersion < facts.knownVersion else {
      return .good("release \(first), \(machine)")
    }
    return .warning(
      """
      the cluster is at \(machine), but \(facts.name) supports version \(facts.knownVersion): \
      newer features are unavailable
      """,
      """
      the version rises automatically once every member is upgraded and responding; remove any \
      members that are permanently lost
      """)
  }

  /// Checks for control groups. Workers that report no isolation at all are custom programs, and
  /// are ignored.
  var groups: Finding? {
    let workers = facts.workers.filter { !$0.isolation.isEmpty }
    guard !workers.isEmpty else { return nil }
    let needed = [
      "memory of the attempt by control group", "processes of the attempt by control group",
    ]
    let without = workers.filter { !needed.allSatisfy($0.isolation.contains) }.map(\.name)
    guard !without.isEmpty else {
      let who = workers.count == 1 ? "the only worker" : "all \(workers.count) workers"
      return .good("control groups limit memory and processes on \(who)")
    }
    return .advice(
      """
      no control groups on \(Findings.list(without.sorted())): memory and process limits are \
      enforced only by sampling, and jobs with strict resource limits wait for another worker
      """,
      """
      check the worker's log for the reason; run the worker in its own systemd unit with \
      Delegate=yes, or give its container a writable /sys/fs/cgroup
      """)
  }
}

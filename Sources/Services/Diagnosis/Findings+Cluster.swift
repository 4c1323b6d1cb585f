internal import Messages
internal import Units

/// Checks that compare the members.
extension Findings {
  /// A leader that is further from the voters' median fires nothing (docs/guides/schedules.md).
  static let badClock = TimeSpan.milliseconds(500)
  static let doubtfulClock = TimeSpan.milliseconds(100)
  /// By default a leader keeps 16,384 entries for members that lag.
  static let badLag: UInt64 = 16_384
  static let doubtfulLag: UInt64 = 1_000

  var quorum: Finding {
    guard !facts.members.isEmpty else {
      return .bad(
        "\(facts.name) belongs to no cluster yet",
        "its log says why it is not let in: check the addresses in 'join', and that their cluster has "
          + "a leader")
    }
    let voters = facts.members.filter(\.isVoter)
    let missing = voters.filter { $0.report == nil || $0.isSilent }.map(\.name)
    let (up, majority) = (voters.count - missing.count, voters.count / 2 + 1)
    let count = "\(up) of \(voters.count) voters up"
    if up < majority {
      return .bad(
        "\(count) as \(facts.name) sees it, and writes need \(majority)",
        "bring back \(Findings.list(missing)), or the network to them; if their data is lost for good, "
          + "see 'clusterctl recover --help'")
    }
    if facts.isDisputed {
      return .bad(
        "the voters' states differ and no majority agrees, so nothing is written",
        "compare them with 'clusterctl cluster check'")
    }
    guard let leader = facts.leader else {
      return .bad(
        "\(count), and \(facts.name) knows no leader",
        "an election takes seconds at most; if this stays, read the voters' logs")
    }
    if up > majority { return .good("\(leader) leads; \(count), safe to lose \(up - majority)") }
    if voters.count == 1 { return .good("\(leader) leads, and is the only voter") }
    return .warning(
      "\(leader) leads; \(count), and the loss of one more stops all writes",
      missing.isEmpty ? "add a third voter" : "bring back \(Findings.list(missing))")
  }

  func presence(of member: Facts.Member) -> Finding {
    guard member.report != nil else {
      return .bad(
        "does not answer \(facts.name) at \(member.address): \(member.failure)",
        "start it, or restart it if it hangs, and check the network; if it is gone for good: "
          + "clusterctl member replace \(member.name) --with ADDRESS")
    }
    guard member.isSilent else { return .good("answers at \(member.address)") }
    return .bad(
      "answers, and the leader hears nothing from it",
      "read its log, and check that it can connect to the leader")
  }

  /// Only the part of a difference that the round trips cannot explain counts against a clock.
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
        "synchronize its clock (timedatectl set-ntp true); a leader that is 500 ms off fires no "
        + "schedule", measured: offset)
  }

  func lag(of member: Facts.Member) -> Finding? {
    guard let report = member.report else { return nil }
    let newest = facts.members.compactMap { $0.report?.committed }.max() ?? 0
    let lag = newest - min(newest, report.applied)
    let text =
      lag == 0 ? "has applied every entry" : "\(lag) \(lag == 1 ? "entry" : "entries") behind"
    if member.snapshotPercent > 0 {
      return .warning(
        "\(text), and has \(member.snapshotPercent) % of a snapshot",
        "wait for it; disk.snapshotRate at the leader limits the speed")
    }
    guard lag > Findings.doubtfulLag else { return .good(text) }
    return Finding(
      verdict: lag > Findings.badLag ? .bad : .warning, text: text,
      remedy: "if this does not shrink, look at its disk, its processor and its network")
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
        "the releases differ: \(parts.joined(separator: "; ")); \(machine) is in force",
        "finish the upgrade, one node at a time")
    }
    guard facts.machineVersion < facts.knownVersion else {
      return .good("release \(first), \(machine)")
    }
    return .warning(
      "\(machine) is in force, and \(facts.name) knows \(facts.knownVersion): newer features are refused",
      "it rises by itself once every member is upgraded and answers; remove those that are gone")
  }

  /// Workers that name no isolation at all are programs of their own, and are left out.
  var groups: Finding? {
    let workers = facts.workers.filter { !$0.isolation.isEmpty }
    guard !workers.isEmpty else { return nil }
    let needed = [
      "memory of the attempt by control group", "processes of the attempt by control group",
    ]
    let without = workers.filter { !needed.allSatisfy($0.isolation.contains) }.map(\.name)
    guard !without.isEmpty else {
      let who = workers.count == 1 ? "the one worker" : "all \(workers.count) workers"
      return .good("control groups limit memory and processes on \(who)")
    }
    return .warning(
      "no control groups on \(Findings.list(without.sorted())): memory and processes are only sampled, "
        + "and jobs with strict resources wait for another worker",
      "the worker's log says why; run it alone in a systemd unit with Delegate=yes, or give its "
        + "container a writable /sys/fs/cgroup")
  }
}

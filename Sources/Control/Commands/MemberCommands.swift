internal import ArgumentParser
internal import Messages
internal import Units

struct MemberCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "member", abstract: "List and change the nodes of the cluster.",
    discussion: """
      Name a node by its name or by its number, as in '#4'. A change is refused if it would cost the
      quorum, and while another change is in progress.
      """,
    subcommands: [
      MemberList.self, MemberAdd.self, MemberReplace.self, MemberPromote.self, MemberRemove.self,
    ],
    defaultSubcommand: MemberList.self, aliases: ["members"])
}

struct MemberList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List all members with number, role, address and progress.",
    discussion: """
      Examples:
        clusterctl member list
        clusterctl member list --wait-voters 3 --timeout 30s
      """)

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(help: "Wait, for at most --timeout, until this many voters are up and one leads.")
  var waitVoters: UInt32?

  /// The nodes' own workers connect a moment after the election, and a script that has waited for the
  /// cluster expects them. The wait is short, because a node votes even if its worker cannot start.
  private static let maxWaitForWorkers = TimeSpan.seconds(5)

  func run(on cluster: Cluster) async throws {
    let end = TimeText.now() + cluster.timeout
    var votersUpSince: Instant?
    while true {
      var status = ClusterStatus()
      var failure: Problem?
      do {
        status = try await cluster.read(Methods.ClusterService.getStatus, GetStatusRequest())
      } catch let problem as Problem where waitVoters != nil && problem.isTransient {
        failure = problem
      }
      guard let wanted = waitVoters else { return show(status, cluster.output) }
      let now = TimeText.now()
      if status.votersUp >= wanted && !status.leader.isEmpty {
        let since = votersUpSince ?? now
        votersUpSince = since
        let hasWorkers = status.workers >= status.members.count { $0.up && $0.workers > 0 }
        if hasWorkers || now >= min(end, since + Self.maxWaitForWorkers) {
          return show(status, cluster.output)
        }
      } else if now >= end {
        throw failure ?? MissingVoters.problem(status, wanted: wanted, after: global.timeoutText)
      }
      try await Task.sleep(for: .milliseconds(20))
    }
  }

  private func show(_ status: ClusterStatus, _ format: OutputFormat) {
    Printer(format: format).list(status.members, names: \.name) { members, _ in
      MemberText.list(members, now: status.time)
    }
  }
}

/// How long to wait for a change, and which configuration it was meant for.
struct ChangeOptions: ParsableArguments {
  @Option(help: ArgumentHelp("How long to wait until the change is complete.", valueName: "span"))
  var wait = "10m"
  @Flag(help: "Return as soon as the change has begun; it continues by itself.")
  var noWait = false
  @Flag(help: "Only check whether it would be refused.")
  var dryRun = false
  @Option(
    help: ArgumentHelp(
      "Refuse unless the configuration in force is that of this log entry.",
      valueName: "index"))
  var expect: UInt64?

  var waitLimit: TimeSpan {
    get throws {
      guard let duration = DurationText.parse(wait) else {
        throw Problem(
          "'\(wait)' is no time span", hint: "write a number and ms, s, m or h: 10m",
          status: .usage)
      }
      return duration
    }
  }
}

struct MemberAdd: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Announce a new node, and wait until it is a member.",
    discussion: """
      Reserves the name and the address. Start the node there, with an empty data directory and
      --join. It joins as a learner, and becomes a voter once it has caught up.

      Examples:
        clusterctl member add n4 127.0.0.1:7604
        clusterctl member add n5 127.0.0.1:7605 --learner --no-wait
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var change: ChangeOptions
  @Argument(help: "The node's name, as in its --name.") var name: String
  @Argument(help: ArgumentHelp("The node's address.", valueName: "host:port")) var address: String
  @Flag(help: "Keep it a learner, without a vote, until it is promoted.") var learner = false

  func run(on cluster: Cluster) async throws {
    let waitLimit = try change.waitLimit
    let start = TimeText.now()
    let answer: ClusterMember = try await cluster.change(
      Methods.ClusterService.addMember,
      AddMemberRequest(
        address: address, name: name, validateOnly: change.dryRun, learner: learner,
        expectedConfigurationIndex: change.expect ?? 0))
    let displayName = MemberText.displayName(answer)
    if change.dryRun { return Terminal.print("\(displayName) would be announced at \(address)") }
    if change.noWait {
      return Printer(format: cluster.output).object(answer, name: answer.name) {
        [
          "\(displayName) is announced at \(address): start it there, with --join and an empty directory"
        ]
      }
    }
    var progress = ChangeProgress(name, asLearner: learner)
    let status = try await progress.wait(on: cluster, within: waitLimit, since: start) { status in
      status.members.contains { member in
        member.name == name && member.up
          && (learner ? member.role == .learner && member.lag < 1_024 : member.voter)
      }
    }
    progress.end(status, cluster.output, name, since: start)
  }
}

struct MemberReplace: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "replace", abstract: "Replace a node that is gone for good with another one.",
    discussion: """
      The new node joins as a learner, catches up, and takes the old one's place in a single change.
      After an interruption, repeat the command to continue. A node that lost its disk can replace
      itself.

      Examples:
        clusterctl member replace n3 n4 --address 127.0.0.1:7604
        clusterctl member replace '#3' n3 --address 127.0.0.1:7603 --no-wait
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var change: ChangeOptions
  @Argument(help: "The node to replace.") var old: String
  @Argument(help: "The new node's name, as in its --name.") var new: String
  @Option(
    help: ArgumentHelp("The new node's address, if it has not joined yet.", valueName: "host:port"))
  var address: String?

  func run(on cluster: Cluster) async throws {
    let waitLimit = try change.waitLimit
    let start = TimeText.now()
    let before: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    let leaving = before.members.first { $0.name == old || MemberText.id($0.id) == old }
    var request = ReplaceMemberRequest()
    // By number, because the new node may have the same name.
    request.member = leaving.map { MemberText.id($0.id) } ?? old
    request.name = new
    request.address = address ?? ""
    request.validateOnly = change.dryRun
    request.expectedConfigurationIndex = change.expect ?? 0
    let answer: ReplaceMemberResponse = try await cluster.change(
      Methods.ClusterService.replaceMember, request)
    let displayName = leaving.map(MemberText.displayName) ?? old
    if change.dryRun { return Terminal.print("\(new) would take the place of \(displayName)") }
    if change.noWait && answer.step != .done {
      return Printer(format: cluster.output).object(answer, name: new) {
        ["\(new) takes the place of \(displayName) as soon as it is there and has caught up"]
      }
    }
    var progress = ChangeProgress(new, replaces: displayName)
    let oldID = leaving?.id ?? 0
    let status = try await progress.wait(on: cluster, within: waitLimit, since: start) { status in
      !status.members.contains { $0.id == oldID && oldID != 0 }
        && status.members.contains { $0.name == new && $0.voter && $0.role != .leaving }
    }
    progress.end(status, cluster.output, new, since: start)
  }
}

struct MemberPromote: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "promote", abstract: "Make a learner a voter, once it has caught up.",
    discussion: """
      Examples:
        clusterctl member promote n4
        clusterctl member promote n4 --wait 60s
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var change: ChangeOptions
  @Argument(help: "The learner.") var member: String

  func run(on cluster: Cluster) async throws {
    let waitLimit = try change.waitLimit
    let start = TimeText.now()
    let request = PromoteMemberRequest(
      member: member, validateOnly: change.dryRun,
      expectedConfigurationIndex: change.expect ?? 0)
    var progress = ChangeProgress(member)
    while true {
      do {
        let answer: ClusterMember = try await cluster.change(
          Methods.ClusterService.promoteMember, request)
        let displayName = MemberText.displayName(answer)
        progress.clear()
        guard !change.dryRun else { return Terminal.print("\(displayName) would become a voter") }
        return Printer(format: cluster.output).object(answer, name: answer.name) {
          ["\(displayName) is a voter   \(TimeText.duration(TimeText.now() - start))"]
        }
      } catch let problem as Problem where problem.code.hasSuffix("QUORUM_AT_RISK") {
        // A learner that answers is catching up; one that does not may be down for good.
        let status: ClusterStatus = try await cluster.read(
          Methods.ClusterService.getStatus, GetStatusRequest())
        let learner = status.members.first {
          $0.name == member || MemberText.id($0.id) == member
        }
        guard learner?.up == true, !change.noWait, !change.dryRun,
          TimeText.now() < start + waitLimit
        else {
          progress.clear()
          throw problem
        }
        progress.show(status)
        try await Task.sleep(for: .milliseconds(200))
      }
    }
  }
}

struct MemberRemove: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove a node from the cluster for good.",
    discussion: """
      Refused unless a majority of the remaining voters answers and has caught up. A leader
      transfers leadership first. The removed node exits by itself, and does not rejoin.

      Examples:
        clusterctl member remove n3 --yes
        clusterctl member remove '#4' --yes --timeout 60s
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Flag(help: "Only check whether it would be refused.") var dryRun = false
  @Option(
    help: ArgumentHelp(
      "Refuse unless the configuration in force is that of this log entry.",
      valueName: "index"))
  var expect: UInt64?
  @Argument(help: "The node.") var member: String

  func run(on cluster: Cluster) async throws {
    if !dryRun { try confirmation.ask("remove member \(member) from the cluster") }
    let _: Empty = try await cluster.change(
      Methods.ClusterService.removeMember,
      RemoveMemberRequest(
        member: member, validateOnly: dryRun, expectedConfigurationIndex: expect ?? 0))
    guard !dryRun else { return Terminal.print("member \(member) could be removed") }
    let left = try await statusWithoutMember(on: cluster)
    Terminal.print("member \(member) removed" + (left.map { "   \(MemberText.voters($0))" } ?? ""))
  }

  /// The status without the member, as soon as the node that answers knows it; nil if that takes
  /// long.
  private func statusWithoutMember(on cluster: Cluster) async throws -> ClusterStatus? {
    for _ in 0..<100 {
      let status: ClusterStatus? = try? await cluster.read(
        Methods.ClusterService.getStatus, GetStatusRequest())
      if let status, !status.leader.isEmpty, !status.changeInProgress,
        !status.members.contains(where: { $0.name == member || MemberText.id($0.id) == member })
      {
        return status
      }
      try await Task.sleep(for: .milliseconds(50))
    }
    return nil
  }
}

struct LeaderCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "leader", abstract: "Transfer leadership.", subcommands: [LeaderTransfer.self])
}

struct LeaderTransfer: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "transfer", abstract: "Transfer leadership to another node.",
    discussion: """
      Examples:
        clusterctl leader transfer
        clusterctl leader transfer n2
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The node that is to lead (default: the most up-to-date one).")
  var member: String?

  func run(on cluster: Cluster) async throws {
    var request = TransferLeadershipRequest()
    request.member = member ?? ""
    let answer: TransferLeadershipResponse = try await cluster.change(
      Methods.ClusterService.transferLeadership, request)
    Printer(format: cluster.output).object(answer, name: answer.leader) {
      let elapsed = answer.took.map { " after \(TimeText.duration($0))" } ?? ""
      return ["\(answer.leader) leads (term \(answer.term))\(elapsed)"]
    }
  }
}

/// Destructive commands ask for confirmation on a terminal and need `--yes` elsewhere.
struct Confirmation: ParsableArguments {
  @Flag(name: [.short, .long], help: "Do not ask for confirmation.")
  var yes = false

  func ask(_ what: String) throws {
    if yes { return }
    guard Terminal.isOutputTerminal, Terminal.isErrorTerminal else {
      throw Problem("this would \(what)", hint: "add --yes to do it", status: .usage)
    }
    Terminal.printError("This will \(what). Go on? [y/N]")
    guard let answer = readLine(), ["y", "yes"].contains(answer.lowercased()) else {
      throw Problem("nothing was changed", status: .failed)
    }
  }
}

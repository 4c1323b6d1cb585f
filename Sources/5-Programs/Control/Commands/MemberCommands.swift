internal import ArgumentParser
internal import Messages
internal import Units

struct MemberCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "member", abstract: "List, add, move, drain and remove the nodes of the cluster.",
    discussion: """
      Refer to a node by its name or by its number, such as '#4'. A change is rejected if it \
      would put the quorum at risk, or if another change is in progress.
      """,
    subcommands: [
      MemberList.self, MemberJoin.self, MemberAdd.self, MemberPromote.self,
      MemberMove.self,
      MemberDrain.self, MemberRemove.self,
    ],
    defaultSubcommand: MemberList.self, aliases: ["members"])
}

struct MemberList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the members of the cluster.",
    discussion: """
      Shows the number, role, address and replication progress of each member.

      Examples:
        clusterctl member list
        clusterctl member list --wait-voters 3 --timeout 30s
      """)

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      """
      Wait until this many voters are up, the cluster has a leader, and no member is being \
      replaced. --timeout limits the wait.
      """,
      valueName: "n"))
  var waitVoters: UInt32?

  /// How long to wait for the nodes' built-in workers, which connect shortly after the election. A
  /// script that has waited for the cluster expects them. The wait is short, because a node votes
  /// even if its worker cannot start.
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
      if MissingVoters.isSatisfied(status, wanted: wanted) {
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

/// The options shared by the commands that change the membership.
struct ChangeOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "How long to wait for the change (default: 10m, or longer while a new node makes progress).",
      valueName: "duration"))
  var wait: String?
  @Flag(help: "Return as soon as the change has started. It continues in the background.")
  var noWait = false
  @Flag(help: "Check whether the change would be accepted, without making it.")
  var dryRun = false
  @Option(
    help: ArgumentHelp(
      """
      Make the change only if the last membership change has this log index. This guards against \
      concurrent changes.
      """,
      valueName: "index"))
  var expect: UInt64?

  var waitLimit: TimeSpan {
    get throws {
      guard let wait else { return .minutes(10) }
      guard let duration = DurationText.parse(wait) else {
        throw Problem(
          "invalid duration '\(wait)' for --wait", hint: "use a number and a unit, such as 10m",
          status: .usage)
      }
      return duration
    }
  }
}

struct MemberAdd: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Announce a node before it joins, for example as a learner.",
    discussion: """
      Reserves the name and the address, and waits until the node has joined with 'member join-command'. Most \
      nodes need only that command. With --learner, the node does not vote until you promote it.

      Examples:
        clusterctl member add n4 127.0.0.1:7604
        clusterctl member add n5 127.0.0.1:7605 --learner --no-wait
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var change: ChangeOptions
  @Argument(help: "The name of the new node, which must match its --name.") var name: String
  @Argument(help: ArgumentHelp("The address of the new node.", valueName: "host:port"))
  var address: String
  @Flag(help: "Keep the node a non-voting learner until you promote it.") var learner = false

  func run(on cluster: Cluster) async throws {
    let waitLimit = try change.waitLimit
    let start = TimeText.now()
    let answer: ClusterMember = try await cluster.change(
      Methods.ClusterService.addMember,
      AddMemberRequest(
        address: address, name: name, validateOnly: change.dryRun, learner: learner,
        expectedConfigurationIndex: change.expect ?? 0))
    let displayName = MemberText.displayName(answer)
    if change.dryRun { return Terminal.print("\(displayName) would be added at \(address)") }
    if change.noWait {
      return Printer(format: cluster.output).object(answer, name: answer.name) {
        [
          """
          \(displayName) is announced at \(address); start the node there with --join and an \
          empty data directory
          """
        ]
      }
    }
    var progress = ChangeProgress(name, asLearner: learner)
    let status = try await progress.wait(
      on: cluster, within: waitLimit, since: start, extends: change.wait == nil
    ) { status in
      status.members.contains { member in
        member.name == name && member.up
          && (learner ? member.role == .learner && member.lag < 1_024 : member.voter)
      }
    }
    progress.end(status, cluster.output, name, since: start)
  }
}

struct MemberPromote: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "promote", abstract: "Promote a learner to a voter.",
    discussion: """
      Waits until the learner has caught up with the leader, and then gives it a vote.

      Examples:
        clusterctl member promote n4
        clusterctl member promote n4 --wait 60s
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var change: ChangeOptions
  @Argument(help: "The name or number of the learner.") var member: String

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
          ["\(displayName) is now a voter   \(TimeText.duration(TimeText.now() - start))"]
        }
      } catch let problem as Problem where problem.code.hasSuffix("QUORUM_AT_RISK") {
        // Keep waiting only if the learner responds. Otherwise it may be down permanently.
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

struct MemberMove: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "move", abstract: "Record the new address of a member.",
    discussion: """
      First restart the node at its new address, with its data directory. The change is rejected \
      unless the leader reaches the node there.

      Examples:
        clusterctl member move n1 10.0.0.1:7600
        clusterctl member move n3 n3.example.com:7600 --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Flag(help: "Check whether the change would be accepted, without making it.") var dryRun = false
  @Argument(help: "The name or number of the node.") var member: String
  @Argument(help: ArgumentHelp("The address that the node advertises.", valueName: "host:port"))
  var address: String

  func run(on cluster: Cluster) async throws {
    let answer: ClusterMember = try await cluster.change(
      Methods.ClusterService.moveMember,
      MoveMemberRequest(member: member, address: address, validateOnly: dryRun))
    let displayName = MemberText.displayName(answer)
    if dryRun { return Terminal.print("\(displayName) would move to \(address)") }
    Printer(format: cluster.output).object(answer, name: answer.name) {
      ["\(displayName) is now at \(answer.address)"]
    }
  }
}

struct MemberRemove: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Permanently remove a node from the cluster.",
    discussion: """
      The removal is rejected unless a majority of the remaining voters is up and has caught \
      up. If the node is the leader, it transfers leadership first. The removed node exits on \
      its own and does not rejoin.

      Examples:
        clusterctl member remove n3 --yes
        clusterctl member remove '#4' --yes --timeout 60s
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Flag(help: "Check whether the node can be removed, without removing it.") var dryRun = false
  @Option(
    help: ArgumentHelp(
      """
      Remove the node only if the last membership change has this log index. This guards against \
      concurrent changes.
      """,
      valueName: "index"))
  var expect: UInt64?
  @Argument(help: "The name or number of the node.") var member: String

  func run(on cluster: Cluster) async throws {
    if !dryRun { try confirmation.ask("remove member \(member) from the cluster") }
    var brief = cluster
    brief.timeout = .seconds(3)
    let plan = try? await RestartPlan(member, on: dryRun ? cluster : brief)
    let _: Empty = try await cluster.change(
      Methods.ClusterService.removeMember,
      RemoveMemberRequest(
        member: member, validateOnly: dryRun, expectedConfigurationIndex: expect ?? 0))
    guard !dryRun else {
      Terminal.print("member \(member) would be removed")
      guard let plan else { return Terminal.warn(["cannot read the work of the node's worker"]) }
      return plan.printInterruptions()
    }
    let left = try await statusWithoutMember(on: cluster)
    Terminal.print("member \(member) removed" + (left.map { "   \(MemberText.voters($0))" } ?? ""))
    guard let host = plan?.ownHost?.name else { return }
    Terminal.printError(
      "note: its host will be reported as away, unless you run 'clusterctl host forget \(host)'")
  }

  /// Waits until the cluster's status no longer lists the member, and returns that status. Returns
  /// nil if this takes too long.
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
    commandName: "leader", abstract: "Manage the leadership of the cluster.",
    subcommands: [LeaderTransfer.self])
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
  @Argument(help: "The node to make the leader (default: the most up-to-date node).")
  var member: String?

  func run(on cluster: Cluster) async throws {
    var request = TransferLeadershipRequest()
    request.member = member ?? ""
    let answer: TransferLeadershipResponse = try await cluster.change(
      Methods.ClusterService.transferLeadership, request)
    Printer(format: cluster.output).object(answer, name: answer.leader) {
      let elapsed = answer.took.map { " after \(TimeText.duration($0))" } ?? ""
      return ["\(answer.leader) is the leader (term \(answer.term))\(elapsed)"]
    }
  }
}

/// Destructive commands ask for confirmation on a terminal and need `--yes` elsewhere.
package struct Confirmation: ParsableArguments {
  @Flag(name: [.short, .long], help: "Do not ask for confirmation.")
  var yes = false

  package init() {}

  package func ask(_ what: String) throws {
    if yes { return }
    guard Terminal.isOutputTerminal, Terminal.isErrorTerminal else {
      throw Problem(
        "confirmation required: this would \(what)", hint: "add --yes to confirm", status: .usage)
    }
    Terminal.printError("This will \(what). Continue? [y/N]")
    guard let answer = readLine(), ["y", "yes"].contains(answer.lowercased()) else {
      throw Problem("cancelled; nothing was changed", status: .failed)
    }
  }
}

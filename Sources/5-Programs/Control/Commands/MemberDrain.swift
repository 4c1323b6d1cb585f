internal import ArgumentParser
internal import Messages
internal import Units

struct MemberDrain: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "drain", abstract: "Prepare a node for a restart, and wait until that is safe.",
    discussion: """
      Waits until the quorum can spare the node and its built-in worker is idle. The restart ends \
      the drain. After --timeout (exit status 75) or an interruption, the drain is cancelled.

      Examples:
        clusterctl member drain n2 --timeout 2h
        clusterctl member drain n2 --undo
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or number of the node.") var member: String
  @Flag(help: "Cancel the drain, if you will not restart the node after all.") var undo = false

  func run(on connection: Cluster) async throws {
    var cluster = connection
    cluster.timeout = .seconds(10)
    var plan = try await RestartPlan(member, on: cluster)
    let (name, printer) = (plan.node.name, Printer(format: cluster.output))
    guard !undo else {
      try await RestartPlan.send(plan.cancellation, to: cluster)
      return printer.object(plan.node, name: name) { ["the drain of node \(name) is cancelled"] }
    }
    let some: ListWorkersResponse = try await cluster.read(
      Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: 2))
    if some.workers.count == 1, !plan.running.isEmpty {
      Terminal.warn([
        "node \(name) has the only worker, so new runs wait until its restart, and a schedule may skip "
          + "runs meanwhile; choose a quiet time, or first start a worker on another host"
      ])
    }
    Interruption.observe()
    do { plan = try await wait(on: cluster) } catch var problem as Problem {
      let undone: Void? = try? await RestartPlan.send(
        RestartPlan(member, on: cluster).cancellation, to: cluster)
      let advice = "the node may still be drained: run 'clusterctl member drain \(name) --undo'"
      problem.hint = undone == nil ? advice : "the drain was cancelled"
      throw problem
    }
    if plan.node.voter, plan.status.voters < 3 { Terminal.warn(["the restart causes an outage"]) }
    printer.object(plan.node, name: name) {
      ["node \(name) is safe to restart within 10 minutes, and takes no work until it restarts"]
    }
  }

  private func wait(on cluster: Cluster) async throws -> RestartPlan {
    let start = TimeText.now()
    var (answered, shown) = (start, "the drain to begin")
    var indexes: [UInt64] = []
    while !Interruption.hasCome {
      do {
        var plan = try await RestartPlan(member, on: cluster)
        indexes = indexes.suffix(5) + [plan.status.members.map(\.match).max() ?? 0]
        if indexes.count > 5 { plan.earlierIndex = indexes[0] }
        switch plan.nextStep {
        case .safe: return plan
        case .write(let write): try await RestartPlan.send([write], to: cluster)
        case .wait(let reason):
          if reason != shown { Terminal.printError("waiting for \(reason)") }
          (answered, shown) = (TimeText.now(), reason)
        }
      } catch let problem as Problem {
        let lostTurn = problem.status == .tryAgain || problem.code.hasPrefix("ALREADY_EXISTS")
        guard problem.isUnanswered || lostTurn else { throw problem }
        if cluster.limit == nil, TimeText.now() - answered >= DrainWatch.patience { throw problem }
        shown = "the cluster (\(problem.message))"
      }
      if let limit = cluster.limit, TimeText.now() - start >= limit {
        throw Problem("the node is not safe to restart: waited for \(shown)", status: .tryAgain)
      }
      try await Task.sleep(for: .milliseconds(200))
    }
    throw Problem("interrupted before the node was safe to restart", status: .failed)
  }
}

/// Derives the next step of a node's drain from the cluster's state alone, so that the command can be
/// repeated. It uses only methods of the previous release, because it prepares upgrades (decision 0075).
struct RestartPlan {
  typealias Write = (method: Messages.Method, request: any WireMessage)
  enum Step { case safe, write(Write), wait(String) }

  /// Marks the drains that belong to this command. The check `restart` of `doctor` looks for it.
  static let note = "node restart"
  /// The labels of this pool say whose turn it is. Its version makes taking the turn atomic.
  static let pool = "carillon.restart"
  /// How long a turn outlasts the command, and when the command renews it.
  static let (lease, renewal) = (TimeSpan.minutes(12), TimeSpan.minutes(2))

  var status: ClusterStatus
  var node: ClusterMember
  var turn: Pool?
  var workers: [Worker] = []
  var host: Host?
  /// The end of the log at least a second ago, or nil if the command has not watched for that long.
  var earlierIndex: UInt64?
  /// The node's host, unless that has other workers.
  var ownHost: Host? { host?.workers == [node.name] ? host : nil }
  var running: [String] { workers.flatMap(\.leases).map(\.execution) }

  var nextStep: Step {
    let (now, since) = (status.time ?? .epoch, Instant(microseconds: Int64(label("time")) ?? 0))
    guard node.uptime != nil else { return .wait("node \(node.name), which does not respond") }
    if status.leader.isEmpty || status.changeInProgress { return .wait("a stable membership") }
    // A turn ends when it expires, or when its node has restarted or has been removed.
    let holder = status.members.first {
      $0.name == label("node") && since > now - min($0.uptime ?? Self.lease, Self.lease)
    }
    if let holder, holder.id != node.id { return .wait("the restart of node \(holder.name)") }
    let others = status.members.filter { $0.voter && $0.id != node.id }
    let unhealthy = others.filter { !isHealthy($0, at: now) }.map(\.name)
    // Fewer than three voters can never spare one, so all the others must then be healthy.
    if node.voter, unhealthy.count > max(0, (Int(status.voters) - 3) / 2) {
      let names = JobFolder.list(unhealthy)
      return .wait("the recovery of \(names), which the quorum needs: see 'clusterctl doctor'")
    }
    if holder == nil || now - since > Self.renewal {
      return .write(setTurn([Label("node", node.name), Label("time", "\(now.microseconds)")]))
    }
    if node.workers > 0, workers.isEmpty { return .wait("the node's worker to connect") }
    guard let active = workers.first(where: { $0.drain == nil }) else {
      // The worker's drain takes over from the maintenance, because it ends with the restart.
      if let resumption { return .write(resumption) }
      guard running.isEmpty else { return .wait("the executions \(JobFolder.list(running))") }
      let isKnown = earlierIndex != nil || others.allSatisfy { $0.lag == 0 }
      return isKnown ? .safe : .wait("the other voters to confirm the latest entries")
    }
    // Only a maintenance lets flows finish, but it would also stop the host's other workers.
    if let host = ownHost, !host.drained {
      if host.maintenance == nil {
        // A maintenance with an end would silence the failures of the host's jobs.
        let request = DrainHostRequest(host: host.name, note: Self.note)
        return .write((Methods.HostService.drainHost, request))
      }
      // A restart does not disturb a flow that is blocked, for example by an approval.
      let moving = host.work.filter(\.obstacle.isEmpty).map { HostText.line($0, now: now) }
      if !moving.isEmpty || host.work.isEmpty { return .wait(moving.first ?? "the host's work") }
    }
    let request = DrainWorkerRequest(worker: active.id, note: Self.note)
    return .write((Methods.WorkerService.drainWorker, request))
  }

  /// Ends the node's drain and its turn, but no drain that has another reason.
  var cancellation: [Write] {
    let undrains: [Write?] = workers.filter { $0.drain?.note == Self.note }.map {
      (Methods.WorkerService.drainWorker, DrainWorkerRequest(worker: $0.id, undo: true))
    }
    return (undrains + [resumption, label("node") == node.name ? setTurn([]) : nil]).compactMap {
      $0
    }
  }

  private var resumption: Write? {
    guard let host, host.maintenance?.note == Self.note else { return nil }
    return (Methods.HostService.resumeHost, ResumeHostRequest(host: host.name))
  }

  private func label(_ key: String) -> String { turn?.labels.first { $0.key == key }?.value ?? "" }

  private func setTurn(_ labels: [Label]) -> Write {
    let pool = Pool(name: Self.pool, description: "Orders node restarts.", units: 1, labels: labels)
    guard let turn else { return (Methods.QueueService.createPool, CreatePoolRequest(pool: pool)) }
    let request = UpdatePoolRequest(pool: pool, expectedVersion: turn.version)
    return (Methods.QueueService.updatePool, request)
  }

  /// Whether a member keeps up with the log and the time, and the leader has heard from it since it
  /// started. The number of missing entries would say little, because a few large ones can take minutes.
  private func isHealthy(_ member: ClusterMember, at now: Instant) -> Bool {
    guard let uptime = member.uptime, member.up, !member.draining else { return false }
    let isLate = status.warningDetails.contains {
      $0.code == .clusterTimeAhead && $0.subjects.contains(member.name)
    }
    return member.impairment == .unspecified && member.disk != .critical && !isLate
      && member.snapshotPercent == 0 && member.match >= earlierIndex ?? 0
      && (member.name == status.leader || member.seenTime ?? .epoch > now - uptime)
  }
}

extension RestartPlan {
  init(_ name: String, on cluster: Cluster) async throws {
    // The turn is read first, so that the status is at least as new.
    let pools: ListPoolsResponse = try await cluster.read(
      Methods.QueueService.listPools, ListPoolsRequest(filter: "name = \"\(Self.pool)\""))
    let status: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    guard
      let node = status.members.first(where: { [$0.name, MemberText.id($0.id)].contains(name) })
    else { throw Problem("node '\(name)' is not a member of the cluster", status: .missing) }
    self.init(status: status, node: node, turn: pools.pools.first)
    let filter = "name = \(JSON.string(node.name).encoded)"
    let page: ListWorkersResponse = try await cluster.read(
      Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: 1_000, filter: filter))
    // A separate worker can have the node's name, but the restart would not end its drain.
    workers = page.workers.filter { $0.creator == "node:\(node.name)" }
    if workers.isEmpty {
      workers = page.workers.filter { $0.capacity == node.workers || node.uptime == nil }
    }
    guard let worker = workers.first else { return }
    let label = worker.labels.first { $0.key == "host" }?.value ?? worker.host
    host = try await cluster.read(Methods.HostService.getHost, GetHostRequest(host: label)) as Host
  }

  /// Prints what the node's departure would interrupt.
  func printInterruptions() {
    for flow in ownHost?.work.filter({ !$0.obstacle.isEmpty }) ?? [] {
      Terminal.print("this still needs the host: \(HostText.line(flow, now: TimeText.now()))")
    }
    guard !running.isEmpty else { return }
    Terminal.print("this would interrupt the executions \(JobFolder.list(running))")
    Terminal.print("to let them finish, run 'clusterctl member drain \(node.name)'")
  }

  static func send(_ writes: [Write], to cluster: Cluster) async throws {
    for (method, request) in writes { let _: Empty = try await cluster.write(method, request) }
  }
}

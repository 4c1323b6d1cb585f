import Leader
import Messages
import Queries
import StateMachine
import Units

/// Failures, a cancellation, a lost host and requeues that do not depend on how a flow is written. Each
/// decision follows from the seed, from the name of a piece of work, or from the number of events so far.
struct GraphScript {
  /// Something that a worker or an operator sees.
  struct Event: Equatable {
    enum Kind { case start, end, interruption, endOfRun }

    var kind: Kind
    var run: Int
    var piece = ""
    /// All the hosts on which the piece could have started.
    var hosts: [String] = []
    /// Shared workspaces are numbered in the order of their first use.
    var workspace = ""
    var values: [String: String] = [:]
    /// The outcome that a cleanup step receives, or the state in which a piece or a run ends.
    var state = Execution.State.unspecified

    var step: String { String(piece.prefix { $0 != " " }) }
    var text: String {
      "\(kind) \(piece) in run \(run): \(hosts) \(workspace) "
        + "\(values.map { "\($0)=\($1)" }.sorted()) \(state)"
    }
  }

  struct Trace {
    var events: [Event] = []
    var history: [String] = []
    var violation: String?
    /// Whether a step may have failed without an attempt.
    var failsEarly = false
    /// The first requeue that repeats work because its workspace or its host is gone.
    var restart: Int?
    /// The jobs as the cluster shows them when the first run starts.
    var jobs: [Job] = []

    func runs(before run: Int?) -> Trace {
      Trace(events: events.filter { $0.run < run ?? .max }, history: history, violation: violation)
    }
  }

  /// When the cluster reaches the newest machine version.
  enum Raise { case never, beforeRun, duringRun }

  let seed: UInt64
  /// The steps that a requeue may begin with.
  let steps: [String]

  var losesHost: Bool { draw(100, "loses") < 30 }

  private func draw(_ bound: Int, _ subject: String) -> Int {
    Int(Hash128(of: Bytes("\(seed) \(subject)".utf8)).low % UInt64(bound))
  }

  /// Runs a graph, and requeues it up to two times.
  func play(
    _ graph: StepGraph, version: UInt32 = StateMachine.newestVersion, raises: Raise = .never,
    _ mutations: StateMutations
  ) -> Trace {
    let cluster = GraphCluster(graph, version: version, mutations)
    if raises == .beforeRun {
      cluster.raise(to: StateMachine.newestVersion)
      cluster.reload()
    }
    var (events, id, trace) = ([Event](), cluster.enqueue(), Trace(failsEarly: losesHost))
    trace.jobs = graph.jobs().compactMap { job in
      cluster.node.answer(.getJob, GetJobRequest(job: job.name)).flatMap { try? Job(decoding: $0) }
    }
    for run in 0..<(raises == .duringRun ? 1 : 3) {
      if run > 0 {
        let from = draw(4, "from \(run)") == 0 ? steps[draw(steps.count, "step \(run)")] : ""
        if from.isEmpty, events.last?.state == .completed { break }
        let (new, plan) = cluster.requeue(
          id, from: graph.path(to: from).map(\.name).joined(separator: "/"))
        let isGone = plan.parts.contains { $0.reason == .workspaceGone || $0.reason == .hostGone }
        (id, trace.restart) = (new, trace.restart ?? (isGone ? run : nil))
      }
      finish(id, run, on: cluster, raises: raises == .duringRun, &events)
      let reasons = cluster.nodes(of: id).compactMap(\.execution?.endReason)
      if reasons.contains(where: { $0.hasPrefix("OUTPUT_") }) { trace.failsEarly = true }
    }
    var numbers = ["": "", GraphWork.ownDirectory: GraphWork.ownDirectory]
    for (index, event) in events.enumerated() {
      events[index].workspace = numbers[event.workspace] ?? "workspace \(numbers.count - 1)"
      numbers[event.workspace] = events[index].workspace
    }
    (trace.events, trace.history, trace.violation) = (events, cluster.history, cluster.violation)
    return trace
  }

  /// Causes one event at a time, and lets the cluster settle after each. Time passes only while idle.
  private func finish(
    _ id: String, _ run: Int, on cluster: GraphCluster, raises: Bool, _ events: inout [Event]
  ) {
    var (count, waits, away) = (0, 0, String?.none)
    var actions = [
      (draw(40, "cancel \(run)"), "cancel"),
      (1 + draw(8, "reload \(run)"), raises ? "raise" : "reload"),
      (losesHost && draw(3, "loss") / 2 == run ? 1 + draw(8, "lose") : -1, "lose"),
    ]
    while cluster.violation == nil {
      // The cancellations that one event causes may reach the workers in any order.
      var interrupted: [String] = []
      cluster.wait(.zero)
      while let work = cluster.running.first(where: cluster.isCancelling), cluster.violation == nil
      {
        interrupted.append(work.piece)
        cluster.end(work, fails: true)
        cluster.wait(.zero)
      }
      events += interrupted.sorted().map { Event(kind: .interruption, run: run, piece: $0) }
      if cluster.running.isEmpty, let number = RecordID(text: id),
        cluster.node.machine.liveExecution(number) == nil
      {
        if let away { cluster.connect(away) }
        let state = cluster.node.execution(number)?.state ?? .unspecified
        cluster.history.append("end \(id): \(state)")
        return events.append(Event(kind: .endOfRun, run: run, state: state))
      }
      if let index = actions.firstIndex(where: { $0.0 == count }) {
        switch actions.remove(at: index).1 {
        case "cancel": cluster.cancel(id, id)
        case "raise": cluster.raise(to: StateMachine.newestVersion)
        case "reload": cluster.reload()
        default:
          guard let host = cluster.running.last?.host else { continue }
          if draw(3, "forgets") > 0 { away = host }
          cluster.lose(host, forgets: away == nil)
        }
      } else if let event = start(run, on: cluster, after: events)
        ?? end(run, on: cluster, after: events)
      {
        events.append(event)
        (count, waits) = (count + 1, 0)
      } else {
        // The first pause covers the delay of a retry, and each later one covers any wait for a host.
        waits += 1
        if waits > 20 { cluster.fail("run \(run) has not ended") }
        if let host = away, waits == 2 + 8 * draw(2, "returns") {
          cluster.connect(host)
          away = nil
        } else {
          cluster.wait(waits == 1 ? .milliseconds(300) : .minutes(10))
        }
      }
    }
  }

  /// Starts the first piece that may start, on any of the hosts that the cluster would accept.
  private func start(_ run: Int, on cluster: GraphCluster, after events: [Event]) -> Event? {
    let offers = GraphCluster.hosts.flatMap { host in
      cluster.readyWork(on: [host], credits: 99).map {
        (piece: cluster.node.machine.liveExecution($0.execution)?.piece ?? "", host: host, pair: $0)
      }
    }
    guard let first = offers.min(by: { $0.piece < $1.piece }) else { return nil }
    let own = offers.filter { $0.pair.execution == first.pair.execution }
    // A choice within one role stays the same if a correction rules out the other role.
    let alike = own.filter { $0.host.dropLast() == first.host.dropLast() }
    guard let work = cluster.grant([alike[draw(alike.count, "host \(events.count)")].pair]).first
    else {
      return nil
    }
    return Event(
      kind: .start, run: run, piece: work.piece, hosts: own.map(\.host), workspace: work.workspace,
      values: work.values, state: work.lease.runOutcome)
  }

  private func end(_ run: Int, on cluster: GraphCluster, after events: [Event]) -> Event? {
    guard !cluster.running.isEmpty else { return nil }
    let work = cluster.running[draw(cluster.running.count, "end \(events.count)")]
    let attempts = events.count { $0.kind == .start && $0.piece == work.piece }
    let fails = draw(100, "fails \(work.piece) \(attempts)") < 15
    cluster.end(work, fails: fails)
    return Event(kind: .end, run: run, piece: work.piece, state: fails ? .failed : .completed)
  }
}

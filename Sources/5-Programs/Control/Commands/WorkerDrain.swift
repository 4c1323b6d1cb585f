internal import ArgumentParser
internal import Messages
internal import Units

struct WorkerDrain: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "drain", abstract: "Drain a worker so that it takes no new executions.",
    discussion: """
      The worker finishes the executions that it is already running. A restart ends the drain, so \
      use 'clusterctl host drain' before a reboot.

      With --wait, the exit status is 0 once the worker is idle, 75 if it is still busy after \
      --timeout, and 1 if it starts accepting work again because of --undo or a restart.

      Examples:
        clusterctl worker drain n2 --wait --timeout 2h --note 'kernel update'
        clusterctl worker drain n2 --undo
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or session ID of the worker.") var worker: String
  @Option(help: ArgumentHelp("The reason for the drain.", valueName: "text")) var note = ""
  @Option(
    help: ArgumentHelp(
      """
      Interrupt executions that are still running after this duration. They are retried, unless \
      their job has --on-lost fail.
      """,
      valueName: "duration"
    ))
  var deadline: String?
  @Flag(help: "Wait until the worker is idle.") var wait = false
  @Flag(help: "Cancel the drain, so that the worker accepts work again.") var undo = false

  func validate() throws {
    if undo, wait || deadline != nil {
      throw ValidationError("--undo cannot be used with --wait or --deadline")
    }
  }

  func run(on cluster: Cluster) async throws {
    var request = DrainWorkerRequest(worker: worker, note: note, undo: undo)
    if let deadline,
      case .duration(let duration) = try FieldValue(deadline, as: .duration, for: "--deadline")
    {
      request.deadline = duration
    }
    let start = TimeText.now()
    let drained: Worker = try await cluster.write(Methods.WorkerService.drainWorker, request)
    guard wait else {
      return Printer(format: cluster.output).object(drained, name: drained.name) {
        let resumed =
          drained.state == .active ? "accepts work again" : "is on a host in maintenance"
        return ["worker \(drained.name) \(undo ? resumed : "is draining")"]
      }
    }
    let end = try await follow(drained, since: start, on: cluster)
    Printer(format: cluster.output).object(end.worker, name: drained.name) { [end.summary] }
  }

  private func follow(_ drained: Worker, since start: Instant, on cluster: Cluster) async throws
    -> DrainWatch
  {
    var watch = DrainWatch(drained, limit: cluster.limit, at: start)
    var line = ProgressLine("draining \(drained.name)")
    defer { line.clear() }
    Interruption.explain("worker \(drained.name) is still draining; use --undo to cancel the drain")
    var (pause, shown) = (TimeSpan.milliseconds(50), "")
    while try !watch.isDone(at: TimeText.now()) {
      line.show("\(TimeText.duration(TimeText.now() - start))  \(watch.progress)")
      if !Terminal.isErrorTerminal, watch.progress != shown {
        shown = watch.progress
        Terminal.printError("worker \(drained.name): \(shown)")
      }
      try await Task.sleep(for: .microseconds(pause.microseconds))
      pause = min(.milliseconds(500), pause * 2)
      do {
        watch.observe(try await observation(of: watch.worker, on: cluster), at: TimeText.now())
      } catch let problem as Problem where problem.isUnanswered {
        watch.observe(.unanswered(problem), at: TimeText.now())
      }
    }
    return watch
  }

  private func observation(of worker: Worker, on cluster: Cluster) async throws
    -> DrainWatch.Observation
  {
    // A node that has stopped answering must not use up the whole of --timeout.
    let timeout = min(cluster.timeout, .seconds(3))
    do {
      return .worker(
        try await cluster.read(
          Methods.WorkerService.getWorker, GetWorkerRequest(worker: worker.id), timeout: timeout))
    } catch let problem as Problem where problem.status == .missing {
      let filter = "name = \(JSON.string(worker.name).encoded)"
      let page: ListWorkersResponse = try await cluster.read(
        Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: 1_000, filter: filter),
        timeout: timeout)
      return .gone(namesakes: page.workers)
    }
  }
}

/// Decides, from the cluster's reports about a draining worker, whether the wait is over.
struct DrainWatch {
  enum Observation {
    case worker(Worker)
    /// The worker's session has ended. `namesakes` are the other sessions with the same name.
    case gone(namesakes: [Worker])
    case unanswered(Problem)
  }

  /// How long to tolerate an unresponsive cluster if `--timeout` is not given.
  static let patience = TimeSpan.seconds(30)

  /// The worker as it was last seen.
  private(set) var worker: Worker
  private let limit: TimeSpan?
  private let start: Instant
  private var answered: Instant
  private var latest: Observation

  init(_ worker: Worker, limit: TimeSpan?, at now: Instant) {
    (self.worker, self.limit, start, answered, latest) = (worker, limit, now, now, .worker(worker))
  }

  mutating func observe(_ observation: Observation, at now: Instant) {
    latest = observation
    if case .unanswered = observation { return }
    answered = now
    if case .worker(let seen) = observation { worker = seen }
  }

  func isDone(at now: Instant) throws(Problem) -> Bool {
    let isLate = limit.map { now - start >= $0 }
    switch latest {
    case .worker where worker.state == .active:
      throw Problem(
        "worker \(worker.name) accepts work again because its drain was cancelled", status: .failed)
    case .worker:
      guard worker.busy > 0, isLate == true else { return worker.busy == 0 }
      throw Problem(
        """
        worker \(worker.name) is still busy after \(TimeText.duration(now - start)): \(progress)
        """,
        hint:
          "the drain continues; run this command again to keep waiting, or cancel the executions",
        status: .tryAgain)
    case .gone(let namesakes):
      guard namesakes.contains(where: isSuccessor) else { return true }
      throw Problem(
        "worker \(worker.name) has restarted and accepts work again",
        hint: "a drain does not survive a restart; use 'clusterctl host drain'", status: .failed)
    case .unanswered(var problem):
      guard isLate ?? (now - answered >= DrainWatch.patience) else { return false }
      problem.hint = "worker \(worker.name) may still be running executions; run this command again"
      throw problem
    }
  }

  private func isSuccessor(_ other: Worker) -> Bool {
    other.state == .active && other.host == worker.host
      && other.createTime ?? .epoch > worker.createTime ?? .epoch
  }

  var progress: String {
    if case .unanswered = latest { return "the cluster is not responding" }
    let ids = worker.leases.prefix(5).map(\.execution) + (worker.leases.count > 5 ? ["…"] : [])
    let count = NumberText.count(UInt64(worker.busy), "execution")
    return "\(count) running" + (ids.isEmpty ? "" : " (\(ids.joined(separator: " ")))")
  }

  var summary: String {
    guard case .gone = latest else { return "worker \(worker.name) is drained and idle" }
    return "worker \(worker.name) has disconnected; last seen with \(progress)"
  }
}

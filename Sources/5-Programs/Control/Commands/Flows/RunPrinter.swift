internal import Messages
internal import Units

/// Prints the log of a run and the progress of its waves, steps or children, in the order in which
/// they happened.
///
/// The log is streamed, but the progress is polled, because hosts that are away or planned have no
/// execution whose state could be streamed. A line of progress is held back until the log has caught
/// up with it.
actor RunPrinter {
  /// In a flow with more nodes than this, the first line of a part does not cause another poll.
  private static let maxNodesToPollEarly = 200

  private let id: String
  /// Nil for a plain execution.
  private let flow: FlowFollower?
  private let log = LogPrinter(text: true)
  private var progress = FlowProgress()
  private var held: ArraySlice<FlowProgress.Line> = []
  private var startTimes: [String: Instant] = [:]
  private var nodeCount = 0
  private var top: Execution?
  private var lastLineTime = Instant.epoch
  private var announcedAttempt: UInt32 = 0
  private var loggedAttempt: UInt32 = 0
  private var isAnnounced = false
  /// The work in progress, which a terminal shows below the last line.
  private var status = ""
  private var isStatusShown = false

  init(id: String, flow: FlowFollower?) { (self.id, self.flow) = (id, flow) }

  func show(_ line: LogLine) async {
    // The output of parts that a requeue kept is not news. Ids sort by age.
    if !line.part.isEmpty, line.execution < id { return }
    if line.part.isEmpty {
      // An attempt of the parent's own handler follows everything that its children did.
      if line.attempt > loggedAttempt { _ = try? await poll() }
      loggedAttempt = line.attempt
      release(until: .distantFuture)
    } else if flow != nil, startTimes[line.execution] == nil {
      if nodeCount <= Self.maxNodesToPollEarly { _ = try? await poll() }
      if startTimes[line.execution] == nil { startTimes[line.execution] = .epoch }
    }
    // Whatever ended before this part started has no further lines. The line's own time comes from
    // a worker's clock, and only keeps a busy log from holding back the progress for long.
    release(until: max(startTimes[line.execution] ?? .epoch, (line.time ?? .epoch) - .seconds(2)))
    hideStatus()
    log.show(line)
    showStatus()
    lastLineTime = TimeText.now()
  }

  /// Prints where an attempt of the execution itself runs.
  func announce(_ state: Execution) async {
    guard state.attempt > announcedAttempt, !state.worker.isEmpty else { return }
    announcedAttempt = state.attempt
    _ = try? await poll()
    // A handler starts after its children have ended, but their last lines may still be on their way.
    guard held.isEmpty else {
      return held.append((state.startTime ?? .distantFuture, Self.announcement(of: state)))
    }
    print(Self.announcement(of: state))
  }

  private static func announcement(of state: Execution) -> String {
    let host = ["", state.worker].contains(state.workerHost) ? "" : ", host \(state.workerHost)"
    return "execution \(state.id) on \(state.worker), attempt \(state.attempt)\(host)"
  }

  /// Prints the progress until the task is cancelled. Errors are left to the follower of the log.
  func pollProgress() async throws {
    guard flow != nil else { return }
    defer { hideStatus() }
    var pause = TimeSpan.milliseconds(50)
    var reportsCleanup = true
    while true {
      let nodes = (try? await poll()) ?? []
      let isCleaningUp =
        top.map { ExecutionEnd.isEnd($0.state) } == true
        && nodes.contains { $0.runsAlways && [.running, .waiting, .planned].contains($0.phase) }
      try await Task.sleep(for: .milliseconds(50))
      if TimeText.now() - lastLineTime >= .milliseconds(50) { release(until: .distantFuture) }
      if isCleaningUp, reportsCleanup {
        print(" the run has ended, but its steps that always run have not")
        reportsCleanup = false
      }
      showStatus()
      pause = min(.milliseconds(Int64(450 + nodeCount / 2)), pause * 2)
      // A plain execution that was only blocked, or a parent whose handler runs, changes rarely.
      let isIdle = top?.state == .running
      try await Task.sleep(for: .microseconds(pause.microseconds * (isIdle ? 10 : 1)))
    }
  }

  /// Prints the remaining progress. Returns the summary, or nil if the execution has its own handler,
  /// which determines the outcome.
  func finish() async throws -> String? {
    let nodes = try await poll()
    status = ""
    release(until: .distantFuture)
    hideStatus()
    log.finish()
    return top?.attempt == 0 ? FlowText.summary(nodes) : nil
  }

  private func poll() async throws -> [FlowNode] {
    guard let nodes = try await flow?.read() else { return [] }
    (nodeCount, top) = (nodes.count, nodes.first?.execution)
    for execution in nodes.lazy.compactMap(\.execution) {
      if let time = execution.startTime { startTimes[execution.id] = time }
    }
    if !isAnnounced, nodes.count > 1 {
      isAnnounced = true
      print("execution \(id)")
    }
    let (lines, current) = progress.update(nodes)
    held += lines
    if current != status { hideStatus() }
    status = current
    return nodes
  }

  /// Prints the held lines about changes up to `time`, and the lasting conditions between them.
  private func release(until time: Instant) {
    while let line = held.first, line.time <= time || line.time == .distantFuture {
      print(held.removeFirst().text)
    }
    if held.isEmpty { held = [] }
  }

  private func print(_ text: String) {
    hideStatus()
    log.finish()
    Terminal.print(text)
  }

  private func showStatus() {
    guard !isStatusShown, !status.isEmpty, !log.isDrawn, Terminal.isOutputTerminal else { return }
    // Truncate the line, because a wrapped line cannot be overwritten.
    Terminal.replaceOutputLine(Table.cut(" " + status, to: (Terminal.width ?? 80) - 1))
    isStatusShown = true
  }

  private func hideStatus() {
    if isStatusShown { Terminal.replaceOutputLine("") }
    isStatusShown = false
  }
}

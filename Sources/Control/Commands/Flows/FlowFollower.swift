internal import Messages
internal import Units

/// Follows an execution until it ends: first its waves, steps or children, and then its own log.
struct FlowFollower: Sendable {
  let cluster: Cluster
  let id: String

  private var isText: Bool { cluster.output == .table || cluster.output == .wide }

  /// Waits for the execution and prints its outcome. Throws unless it completed.
  ///
  /// - Parameter mayBeFlow: Pass false for a plain execution, to avoid the calls that read the
  ///   flow.
  func wait(mayBeFlow: Bool, showsEvents: Bool = false) async throws {
    let showsFlow = mayBeFlow && isText
    let (ended, summary) = try await ExecutionWaiter.wait(
      for: id, on: cluster, except: showsFlow ? .children : .unspecified
    ) {
      let summary = showsFlow ? try await followMembers() : nil
      return (try await LogFollower(cluster, id, showsLog: isText).run(), summary)
    }
    Printer(format: cluster.output).object(ended, name: ended.id) {
      summary.map { [" " + $0] } ?? ExecutionEnd.lines(ended)
    }
    if showsEvents && isText { try await ExecutionEnd.showConsequences(of: ended, on: cluster) }
    guard ended.state != .completed else { return }
    let why = summary == nil || ended.error.isEmpty ? "" : ": \(ended.error)"
    throw Problem(
      "execution \(ended.id) ended in state \(ended.state.protoName ?? "")\(why)", status: .failed)
  }

  /// Returns all nodes of the flow. The cluster limits their number.
  func read(depth: UInt32 = 0) async throws -> [FlowNode] {
    var (request, nodes) = (GetFlowRequest(execution: id, depth: depth), [FlowNode]())
    repeat {
      let page: GetFlowResponse = try await cluster.read(Methods.ExecutionService.getFlow, request)
      nodes += page.nodes
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    return nodes
  }

  /// Prints the progress of the flow's members. It polls because hosts that are away or planned
  /// have no execution whose state could be streamed. Returns the summary, or nil if the execution
  /// has its own handler, which determines the outcome.
  private func followMembers() async throws -> String? {
    var (progress, answered) = (FlowProgress(), TimeText.now())
    var pause = TimeSpan.milliseconds(50)
    var isAnnounced = false
    defer { show(current: "") }
    while true {
      do {
        let nodes = try await read()
        answered = TimeText.now()
        let (lines, current) = progress.update(nodes)
        show(current: "")
        if !isAnnounced, nodes.count > 1 {
          Terminal.print("execution \(id)")
          isAnnounced = true
        }
        for line in lines { Terminal.print(line) }
        guard let top = nodes.first?.execution else { return nil }
        guard top.state == .blocked else {
          return ExecutionEnd.isEnd(top.state) && top.attempt == 0 ? FlowText.summary(nodes) : nil
        }
        show(current: current)
        pause = min(.milliseconds(Int64(500 + nodes.count / 2)), pause * 2)
      } catch let problem as Problem
        where problem.isUnanswered && TimeText.now() - answered < .seconds(30)
      {
        pause = .milliseconds(100)
      }
      try await Task.sleep(for: .microseconds(pause.microseconds))
    }
  }

  private func show(current: String) {
    guard Terminal.isOutputTerminal else { return }
    // Truncate the line, because a wrapped line cannot be overwritten.
    Terminal.replaceOutputLine(
      current.isEmpty ? "" : Table.cut(" " + current, to: (Terminal.width ?? 80) - 1))
  }
}

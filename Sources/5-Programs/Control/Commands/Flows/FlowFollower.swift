internal import Messages
internal import Units

/// Follows an execution until it ends: its log, and the progress of its waves, steps or children.
struct FlowFollower: Sendable {
  let cluster: Cluster
  let id: String
  /// Whether to print the log lines of the steps, hosts and children between the lines of progress.
  var showsPartLogs = true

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
      let printer = isText ? RunPrinter(id: id, flow: showsFlow ? self : nil) : nil
      let follower = LogFollower(cluster: cluster, id: id, printer: printer, parts: showsPartLogs)
      return try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask { try await printer?.pollProgress() }
        defer { group.cancelAll() }
        let ended = try await follower.run()
        group.cancelAll()
        _ = await group.nextResult()
        return (ended, try await printer?.finish())
      }
    }
    if !showsFlow { Terminal.warn(ended.omissions) }
    Printer(format: cluster.output).object(ended, name: ended.id) {
      summary.map { [" " + $0] } ?? ExecutionEnd.lines(ended)
    }
    if showsEvents && isText { try await ExecutionEnd.showConsequences(of: ended, on: cluster) }
    guard ended.state != .completed else { return }
    let why = summary == nil || ended.error.isEmpty ? "" : ": \(ended.error)"
    let hint = "to see the selector and the connected hosts, repeat 'clusterctl run' with --dry-run"
    throw Problem(
      "execution \(ended.id) ended in state \(ended.state.protoName ?? "")\(why)",
      hint: ended.endReason == "NO_HOSTS" ? hint : nil, status: .failed)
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
}

internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `FollowExecution`: streams an execution's state changes, progress and log lines from
/// a given position until it ends, without gaps or duplicates.
///
/// A watch only signals that something changed, and the change is then read. Only one read is in
/// progress at a time, so a slow client costs nothing except its position.
final class ExecutionFollower {
  private let call: NodeCall
  private let node: Node
  private let logs: LogReader
  private let request: FollowExecutionRequest
  private var position: FollowPosition
  private var watch: WatchID?
  private var isReading = false
  private var hasChanges = true
  private var isOver = false
  private var progress: ExecutionProgress?
  private var children = FlowChanges()
  /// Whether the current pass over the children started after the execution had ended.
  private var isLastPass = false
  /// The execution whose joint log is followed, or nil if the stream has only the execution's own log.
  private var run: RecordID?
  /// The execution as it was last read. Rendering a large flow is expensive, so
  /// a new line in a joint log does not cause another read.
  private var knownState: Execution?
  private var hasStateChanged = true
  private var hasChildrenChanged = true
  private var isJointLogOpen = false

  /// The number of log chunks in one page.
  static let pageSize: UInt32 = 100

  static func start(
    _ request: FollowExecutionRequest, _ call: NodeCall, _ context: ServiceContext
  ) {
    do throws(Failure) {
      ExecutionFollower(request, call, context, try FollowPosition(request.position)).begin()
    } catch {
      call.fail(error, at: context.node.appliedPosition)
    }
  }

  private init(
    _ request: FollowExecutionRequest, _ call: NodeCall, _ context: ServiceContext,
    _ position: FollowPosition
  ) {
    self.request = request
    self.call = call
    (node, logs) = (context.node, context.logs)
    self.position = position
  }

  private func begin() {
    call.onCancel { [self] _ in
      close()
      call.release()
    }
    call.onWritable { [self] in readChanges() }
    node.query(getQuery, for: call) { [self] answer in
      guard !isOver else { return }
      switch answer.result {
      case .failure(let failure): fail(failure, answer.position)
      case .success(let bytes):
        guard let state = try? Execution(decoding: bytes), let id = RecordID(text: state.id) else {
          return fail(
            Failure(.internal, .internalError, "cannot decode the execution's record"), .zero)
        }
        do throws(Failure) { try chooseLog(of: id) } catch { return fail(error, .zero) }
        watch = node.watch(execution: id) { [weak self] in self?.note($0) }
        guard watch != nil else {
          return fail(
            Failure(
              .resourceExhausted, .quotaExceeded,
              """
              too many clients are following executions on this node: try again later, or use \
              another node
              """,
              retryAfter: .seconds(1)), .zero)
        }
        // The execution may have changed during this read, which the watch has missed. The next read
        // finds that change, so the state that the call found on arrival must be sent now.
        sendChanges(of: state)
        readChanges()
      }
    }
  }

  /// Decides whether the stream has the joint log. A stream that began without the joint log
  /// continues without it.
  private func chooseLog(of id: RecordID) throws(Failure) {
    guard request.partLogs, !request.omitLogs else { return }
    if request.position.isEmpty { position.logs = JointLogCursor.start.text(in: id) }
    guard JointLogCursor.isCursor(position.logs) else { return }
    _ = try JointLogCursor(position.logs, in: id, field: "position")
    run = id
  }

  private func note(_ change: ExecutionChange) {
    if change != .logAppended(attempt: 0) {
      hasStateChanged = true
    } else if run == nil {
      return
    }
    hasChanges = true
    readChanges()
  }

  /// Identifies a state of the execution. A state is sent only if its key differs from the last one
  /// sent.
  static func key(of state: Execution) -> String {
    "\(state.state.rawValue)-\(state.attempt)-\(state.cancelling ? 1 : 0)"
  }

  private var getQuery: Query {
    Query(
      .getExecution, GetExecutionRequest(execution: request.execution, omitPayload: true).encoded())
  }

  /// Reads what has changed, unless a read is in progress or the client is not ready.
  private func readChanges() {
    guard !isReading, !isOver, hasChanges, watch != nil, call.isWritable else { return }
    isReading = true
    hasChanges = false
    if let run, let knownState, !hasStateChanged { return readJointLog(of: run, knownState) }
    (hasStateChanged, hasChildrenChanged) = (false, true)
    node.query(getQuery, .stale, for: call) { [self] answer in
      guard !isOver else { return }
      switch answer.result {
      case .failure(let failure): fail(failure, answer.position)
      case .success(let bytes):
        guard let state = try? Execution(decoding: bytes) else {
          return fail(
            Failure(.internal, .internalError, "cannot decode the execution's record"), .zero)
        }
        sendChanges(of: state)
        if request.omitLogs { return finishRead(state) }
        guard let run else { return readLogs(state) }
        knownState = state
        readJointLog(of: run, state)
      }
    }
  }

  private func sendChanges(of state: Execution) {
    // The final state is sent after the last log line.
    let key = ExecutionFollower.key(of: state)
    if key != position.lastState && !state.hasEnded {
      position.lastState = key
      send(.state(state))
    }
    if let newProgress = state.progress, newProgress != progress {
      progress = newProgress
      send(.progress(newProgress))
    }
  }

  private func readLogs(_ state: Execution) {
    guard position.attempt <= state.attempt else { return finishRead(state) }
    let list = ListLogsRequest(
      execution: request.execution, attempt: position.attempt, pageSize: ExecutionFollower.pageSize,
      pageToken: position.logs)
    logs.query(Query(.listLogs, list.encoded()), .stale, for: call) { [self] answer in
      guard !isOver else { return }
      switch answer.result {
      case .failure(let failure): fail(failure, answer.position)
      case .success(let bytes):
        guard let page = try? ListLogsResponse(decoding: bytes) else {
          return fail(
            Failure(.internal, .internalError, "cannot decode the execution's log"), .zero)
        }
        let isEnd = page.nextPageToken.isEmpty
        if isEnd && page.open && page.lines.count <= Int(position.skip) {
          // There are no new lines. The next chunk will trigger the watch.
          return finishRead(state)
        }
        for line in page.lines.dropFirst(Int(position.skip)) {
          position.skip += 1
          send(.line(line))
        }
        if isEnd && !page.open {
          position.attempt += 1
          position.logs = ""
          position.skip = 0
        } else if !isEnd {
          position.logs = page.nextPageToken
          // Another node may have used a longer page, and already sent lines that are on this
          // node's next page.
          position.skip -= UInt32(page.lines.count)
        }
        // There may be more lines, which are read once the client has received these.
        isReading = false
        hasChanges = true
        readChanges()
      }
    }
  }

  private func readJointLog(of run: RecordID, _ state: Execution) {
    let list = ListLogsRequest(execution: run.text, pageSize: 1_000, pageToken: position.logs)
    logs.query(Query(.jointLog, list.encoded()), .stale, for: call) { [self] answer in
      guard !isOver else { return }
      let page: JointLogPage
      do throws(Failure) {
        page = try JointLogPage(decoding: answer.result.get())
      } catch {
        return fail(error, answer.position)
      }
      for (line, after) in page.lines {
        position.logs = after.text(in: run)
        send(.line(line), of: line.execution)
      }
      (position.logs, isJointLogOpen) = (page.next.text(in: run), page.isOpen)
      guard page.hasMore else { return finishRead(state) }
      (isReading, hasChanges) = (false, true)
      readChanges()
    }
  }

  /// Whether nothing more can happen. The parts of a cancelled run may write after it has ended.
  private func isFinal(_ state: Execution) -> Bool { state.hasEnded && !isJointLogOpen }

  private func finishRead(_ state: Execution) {
    guard request.children, state.children > 0, hasChildrenChanged || isFinal(state) else {
      return endRead(state)
    }
    if children.pageToken.isEmpty { isLastPass = isFinal(state) }
    let get = GetFlowRequest(execution: request.execution, pageToken: children.pageToken)
    node.query(Query(.getFlow, get.encoded()), .stale, for: call) { [self] answer in
      guard !isOver else { return }
      do throws(Failure) {
        let page = try GetFlowResponse(decoding: answer.result.get())
        for child in children.changed(in: page) { send(.state(child), of: child.id) }
      } catch {
        return fail(error, answer.position)
      }
      if children.pageToken.isEmpty, isLastPass || !isFinal(state) { return endRead(state) }
      (isReading, hasChanges) = (false, true)
      readChanges()
    }
  }

  private func endRead(_ state: Execution) {
    (isReading, hasChildrenChanged) = (false, false)
    if isFinal(state) {
      position.lastState = ExecutionFollower.key(of: state)
      send(.state(state))
      close()
      return call.finish()
    }
    readChanges()
  }

  private func send(_ item: FollowExecutionResponse.Item, of child: String? = nil) {
    call.send(
      FollowExecutionResponse(
        position: position.text, item: item, execution: child ?? request.execution
      )
      .encoded())
  }

  private func fail(_ failure: Failure, _ position: LogPosition) {
    close()
    call.fail(failure, at: position)
  }

  private func close() {
    isOver = true
    if let watch { node.unwatch(watch) }
    watch = nil
  }
}

internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements one `SearchLogs` call. It uses the queries of `ListExecutions` and `ListLogs` with the
/// caller's rights, so it finds only text that the caller could download. The event loop only passes
/// pages on, and another thread decodes and searches them.
final class LogSearch {
  private static let maxSearches = 4
  /// The limits of one call. They are checked between pages, so a call may exceed them by one page.
  private static let (maxBytes, maxTime) = (UInt64(16 << 20), TimeSpan.seconds(2))
  private static let (maxMatchBytes, maxWarnings) = (1 << 20, 20)

  private let (call, context): (NodeCall, ServiceContext)
  private let request: SearchLogsRequest
  private let (start, deadline, firstIndex): (LogSearchCursor, Monotonic, LogIndex)
  private var cursor: LogSearchCursor
  private var freshness: Freshness
  /// The runs after the cursor in the current page of the job's list, and the token of the next page.
  private var listed = (runs: ArraySlice<Execution>(), next: "")
  private var response = SearchLogsResponse()
  private var room: (matches: Int, bytes: Int)

  static func register(_ router: inout Router, _ context: ServiceContext) {
    let (node, method) = (context.node, Methods.ExecutionService.searchLogs)
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        let search = try LogSearch(call, context)
        guard context.logs.searches < maxSearches else {
          let text = "this node is already running \(maxSearches) log searches: try again"
          throw Failure(.resourceExhausted, .quotaExceeded, text, retryAfter: .seconds(1))
        }
        context.logs.searches += 1
        search.step()
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private init(_ call: NodeCall, _ context: ServiceContext) throws(Failure) {
    (self.call, self.context, freshness) = (call, context, try context.freshness(call))
    request = try SearchLogsRequest(decoding: call.request)
    try request.check()
    cursor = try LogSearchCursor(request)
    room = (request.pageSize == 0 ? 50 : Int(request.pageSize), Self.maxMatchBytes)
    // An impatient caller gets a partial result instead of a timeout.
    let now = context.node.turn.now
    let left = min(call.deadline, now + Self.maxTime + Self.maxTime) - now
    (start, deadline) = (cursor, now + .microseconds(left.microseconds / 2))
    firstIndex = context.node.appliedPosition.index
  }

  private var limit: SearchLogsResponse.Limit? {
    // Every call advances the cursor, so that a search ends however slow the node is.
    if cursor == start { return nil }
    if min(room.matches, room.bytes) <= 0 { return .matches }
    if response.warnings.count >= Self.maxWarnings { return .matches }
    if response.searchedBytes >= Self.maxBytes { return .bytes }
    return context.node.turn.now >= deadline ? .time : nil
  }

  private func step() {
    if cursor.list == nil, cursor.log == nil { return respond(stoppedBy: nil) }
    if let limit { return respond(stoppedBy: limit) }
    if cursor.log != nil { return readLog() }
    guard let run = listed.runs.popFirst() else { return listRuns() }
    (cursor.run, cursor.time, cursor.log) = (run.id, run.createTime, "")
    leaveEmptyPage()
    readLog()
  }

  private func leaveEmptyPage() {
    if listed.runs.isEmpty { cursor.list = listed.next.isEmpty ? nil : listed.next }
  }

  private func listRuns() {
    // The first page has one run, because its empty token would lead to newer runs in a later call.
    let list = ListExecutionsRequest(
      pageSize: cursor.list == "" ? 1 : 50, pageToken: cursor.list ?? "", job: request.job,
      omitParts: true)
    let one = GetExecutionRequest(execution: request.execution, omitPayload: true)
    let isJob = request.execution.isEmpty
    read(isJob ? Query(.listExecutions, list.encoded()) : Query(.getExecution, one.encoded())) {
      (bytes) throws(Failure) in
      try isJob
        ? ListExecutionsResponse(decoding: bytes) : .init(executions: [.init(decoding: bytes)])
    } then: { [self] page in
      listed.runs = page.executions.drop { cursor.run != "" && $0.id >= cursor.run }
      listed.next = page.nextPageToken
      leaveEmptyPage()
      step()
    }
  }

  private func readLog(lines: Int = 1_000) {
    let list = ListLogsRequest(
      execution: cursor.run, pageSize: UInt32(lines), pageToken: cursor.log ?? "", parts: true)
    read(Query(.listLogs, list.encoded())) { [request, room] (bytes) throws(Failure) in
      LogSearchPage(try ListLogsResponse(decoding: bytes), request, room: room)
    } then: { [self] page in
      // Only the end of a page has a token, so a shorter page must end at the last match that fits.
      if let fitting = page.fittingLines { return readLog(lines: fitting) }
      response.matches += page.matches.map { .init(run: cursor.run, line: $0) }
      response.searchedBytes += page.bytes
      room = page.room
      for gap in page.gaps { warn(gap) }
      cursor.log = page.nextToken.isEmpty ? nil : page.nextToken
      if cursor.log == nil { response.searchedRuns += 1 }
      step()
    }
  }

  private func read<Value: Sendable>(
    _ query: Query, _ decode: @escaping @Sendable (Bytes) throws(Failure) -> Value,
    then proceed: @escaping (Value) -> Void
  ) {
    guard !call.isEnded else { return end(nil) }
    let (node, began) = (context.node, context.node.turn.now)
    context.logs.query(query, exchange(&freshness, with: .stale), for: call) { [self] answer in
      node.runInBackground { [result = answer.result] in
        Result { () throws(Failure) in try decode(result.get()) }
      } then: { [self] result in
        // While the cluster has other work, all searches together work at most half of the time.
        let rests = node.appliedPosition.index == firstIndex ? 0 : 2 * context.logs.searches - 1
        let (worked, left) = (node.turn.now - began, deadline - node.turn.now)
        let pause = max(0, min(worked.microseconds * Int64(rests), left.microseconds))
        node.turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(pause)) { [self] in
          do throws(Failure) { proceed(try result.get()) } catch { skipRun(after: error) }
        }
      }
    }
  }

  /// Continues with a job's older runs if only the current run is unreadable, and otherwise fails.
  private func skipRun(after failure: Failure) {
    guard request.execution.isEmpty, cursor.log != nil,
      failure.code == .notFound || failure.reason == .logUnavailable
    else { return end(.failure(failure)) }
    warn(failure.message)
    cursor.log = nil
    step()
  }

  private func warn(_ cause: String) {
    let text = "run \(cursor.run) was not searched completely: \(cause)"
    if !response.warnings.contains(text) { response.warnings.append(text) }
  }

  private func respond(stoppedBy limit: SearchLogsResponse.Limit?) {
    if let limit { (response.limit, response.nextPageToken) = (limit, cursor.token(for: request)) }
    (response.lastRun, response.lastRunTime) = (cursor.run, cursor.time)
    end(call.refusal.map { .failure($0) } ?? .success(response.encoded()))
  }

  /// - Parameter result: nil if the caller has gone away.
  private func end(_ result: Result<Bytes, Failure>?) {
    context.logs.searches -= 1
    guard let result else { return call.release() }
    call.finish(NodeAnswer(result, at: context.node.appliedPosition))
  }
}

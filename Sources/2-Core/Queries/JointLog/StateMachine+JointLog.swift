import Messages
import StateMachine
import Units

/// Answers queries for the joint log of an execution and all its steps, hosts, items and children.
extension StateMachine {
  /// Implements `ListLogs` with `parts`.
  func listJointLog(_ request: ListLogsRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    try readJointLog(request, visibility) { reader in
      let page = reader.page
      var response = ListLogsResponse(lines: page.lines.map(\.line))
      if page.hasMore { response.nextPageToken = page.next.text(in: reader.run) }
      (response.open, response.droppedBytes) = (page.isOpen, reader.droppedBytes)
      response.truncated = reader.droppedBytes > 0 || reader.hasGaps
      if request.tail, request.pageToken.isEmpty {
        let end = (reader.newest ?? .start).text(in: reader.run)
        response.followPosition = FollowPosition(attempt: 1, logs: end).text
      }
      return response.encoded()
    }
  }

  func readJointLog(
    _ request: ListLogsRequest, _ visibility: Visibility,
    answer: @escaping @Sendable (JointLogReader) -> Bytes
  ) throws(Failure) -> QueryStep {
    let id = try queriedID(request.execution, "execution", "execution")
    guard request.attempt == 0 else {
      throw .field(
        "attempt", .fieldInvalid,
        "a joint log contains all attempts: omit either 'attempt' or 'parts'")
    }
    let size = try Page(request.pageSize, "", "", "", fields: []).size
    let cursor =
      request.pageToken.isEmpty
      ? request.tail ? .end : .start
      : try JointLogCursor(request.pageToken, in: id, field: "page_token")
    let isLive = executions.slot(of: id) != nil || batches.contains { $0.isUncreated(id) }
    let isLiveFlow = flows[id] != nil
    var reader = JointLogReader(
      run: id, request: request, maxLines: size, visibility: visibility,
      isSettled: isLiveFlow || !isLive, answer: answer, isLiveFlow: isLiveFlow,
      page: JointLogPage(next: cursor, isOpen: isLive || isLiveFlow))
    // Visiting all members takes time, so pages in the middle of the index do without them.
    let needsParts = request.tail ? cursor == .end || cursor <= .indexStart : !cursor.isIndexed
    if needsParts, isLive || isLiveFlow { reader.liveParts = JointLogParts(of: id, in: flows) }
    if isLive, !request.tail, cursor.isIndexed { return reader.begin() }
    return .read(
      [.get(Keys.key(.finished, id)), .get(JointLogIndex.completeKey(of: id))],
      QueryRun { [reader] found throws(Failure) in
        // A deleted log must not look like an empty one.
        if !isLive { _ = try ExecutionReads.finished(id, found) }
        var reader = reader
        reader.isIndexComplete = reader.isSettled && found.last?.isEmpty == false
        return reader.begin()
      })
  }
}

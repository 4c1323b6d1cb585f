internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements one `DeleteExecution` call. Apply does not read the store, so the keys of each execution's
/// records are read first. A run is deleted after its parts, so that a repeated call finds the parts
/// that an interrupted call has left.
struct ExecutionDeletion {
  let context: ServiceContext
  let call: NodeCall
  let run: String
  /// The header of the last command, which has the call's idempotency key and provides the response.
  let header: CommandHeader

  private static let maxConcurrentParts = 16

  /// Looks the idempotency key up first, because apply checks it only after the parts are gone.
  func start() {
    guard let key = header.idempotency else { return deleteAll() }
    context.node.query(Query(.keyedAnswer, key.encoded()), for: call) { known in
      if case .success = known.result { deleteAll() } else { call.finish(known) }
    }
  }

  private func deleteAll() {
    readKeys(of: run) { answer in
      guard case .success(let body) = answer.result,
        context.node.readMachine({ $0.denial(of: Command(header, body: body)) }) == nil
      else { return deleteRun() }
      deletePage("", path: [])
    }
  }

  private func readKeys(of execution: String, then next: @escaping NodeCompletion) {
    let query = Query(.deletion, GetExecutionRequest(execution: execution).encoded())
    context.node.query(query, for: call, completion: next)
  }

  /// Deletes the parts on this page of the flow and on the later pages, and then the run.
  /// - Parameter path: the jobs from the run down to the last node of the previous page.
  private func deletePage(_ token: String, path: [String]) {
    let request = GetFlowRequest(execution: run, pageToken: token)
    context.node.query(Query(.getFlow, request.encoded()), for: call) { answer in
      guard let page = try? GetFlowResponse(decoding: answer.result.get()) else {
        return Self.mayContinue(after: answer) ? deleteRun() : call.finish(answer)
      }
      var path = path
      let parts = page.nodes.compactMap { node -> String? in
        path = Array(path.prefix(Int(node.depth)))
        let parentJob = path.last
        path.append(node.execution?.job ?? "")
        // A kept part belongs to an earlier run.
        guard node.depth > 0, !node.kept, let part = node.execution, part.endTime != nil else {
          return nil
        }
        // `PartSweep` removes the hosts, items and command steps of each deleted flow in bulk.
        let isChild = node.step.isEmpty && node.host.isEmpty && node.itemNumber == 0
        return isChild || part.job != parentJob ? part.id : nil
      }
      delete(parts: parts[...]) {
        if page.nextPageToken.isEmpty { return deleteRun() }
        deletePage(page.nextPageToken, path: path)
      }
    }
  }

  private func delete(parts: ArraySlice<String>, then next: @escaping () -> Void) {
    let batch = parts.prefix(Self.maxConcurrentParts)
    guard !batch.isEmpty else { return next() }
    var answers: [NodeAnswer] = []
    for part in batch {
      delete(part, isRun: false) { answer in
        answers.append(answer)
        guard answers.count == batch.count else { return }
        if let failed = answers.first(where: { !Self.mayContinue(after: $0) }) {
          return call.finish(failed)
        }
        delete(parts: parts.dropFirst(batch.count), then: next)
      }
    }
  }

  /// A part that the caller may not delete stays in the history of its own job.
  private static func mayContinue(after answer: NodeAnswer) -> Bool {
    guard case .failure(let failure) = answer.result else { return true }
    return failure.code == .notFound || failure.code == .permissionDenied
  }

  private func deleteRun() {
    delete(run, isRun: true) { answer in
      guard case .failure(let failure) = answer.result, failure.reason == .notFound,
        header.idempotency != nil
      else { return call.finish(answer) }
      // A retry finds nothing left to delete, so its idempotency key is used to find the original
      // response.
      context.submit(Command(header, body: RetainCommand().encoded()), call)
    }
  }

  /// Deletes one execution, with several commands if it has many records. The run's last command
  /// responds to the call instead of calling `next`.
  private func delete(_ execution: String, isRun: Bool, then next: @escaping NodeCompletion) {
    readKeys(of: execution) { found in
      guard case .success(let body) = found.result else { return next(found) }
      let isLast = RetainCommand(body[...])?.executions.allSatisfy(\.isWhole) == true
      if isLast, isRun { return context.submit(Command(header, body: body), call) }
      let command = Command(context.header(.deleteExecution, of: call), body: body)
      context.node.submit(command, for: nil) { answer in
        guard case .success = answer.result, !isLast else { return next(answer) }
        delete(execution, isRun: isRun, then: next)
      }
    }
  }
}

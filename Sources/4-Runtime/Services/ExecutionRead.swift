internal import GRPC
internal import JSONSchema
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `GetExecution`, and adds the command, the parameters and, on request, the end of the log.
struct ExecutionRead {
  let context: ServiceContext

  private static let maxLogBytes = 256 << 10

  func register(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        let freshness = try context.freshness(call)
        let request = try? GetExecutionRequest(decoding: call.request)
        let wantsLogs = request?.includeLogs == true
        node.query(Query(.getExecution, call.request), freshness, for: call) { answer in
          guard var execution = try? Execution(decoding: answer.result.get()) else {
            return call.finish(answer)
          }
          node.definition(of: execution, for: call) { job in
            execution.command = job?.command ?? ""
            if request?.omitPayload != true { add(job?.parameters, to: &execution) }
            guard wantsLogs else { return call.respond(execution.encoded(), at: answer.position) }
            addLogs(to: execution, call)
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func add(_ parameters: JobParameters?, to execution: inout Execution) {
    guard let parameters else { return }
    let items = context.node.readMachine { [id = execution.id] in $0.itemValues(of: id) }
    guard let values = parameters.values(in: items?.inherited ?? execution.payload) else { return }
    // The values of an event may be invalid, and a message cannot hold NUL.
    execution.parameters = parameters.variables(for: values).map {
      Label($0.key.withoutNUL, $0.value.prefix(bytes: ParameterSchema.maxValueBytes).withoutNUL)
    }.filter { items?.own.contains($0.key) != true }
    guard let items, execution.awaitsApproval, !execution.payload.isEmpty else { return }
    guard var all = JobParameters.members(of: execution.payload) else { return }
    // An approver must not see values that the items do not get. An array may be the list of items.
    let inner = JobParameters.isEvent(all) ? all.value(named: "payload")?.objectMembers : nil
    let shown = (inner ?? all).filter {
      if case .array = $0.value, !parameters.defaults.contains($0) { return true }
      return !parameters.names.contains($0.key)
        || values.contains($0) && !items.own.contains($0.key)
    }
    if inner == nil { all = shown } else { all.set("payload", to: .object(shown)) }
    execution.payload = Bytes(JSON.object(all).encoded.utf8)
  }

  private func addLogs(to execution: Execution, _ call: NodeCall) {
    let request = ListLogsRequest(execution: execution.id, pageSize: 1_000, tail: true)
    // This node has just read the execution, so its state is fresh enough.
    context.logs.query(Query(.listLogs, request.encoded()), .stale, for: call) { answer in
      guard let page = try? ListLogsResponse(decoding: answer.result.get()) else {
        return call.finish(answer)
      }
      var execution = execution
      execution.logs = ExecutionRead.text(of: page)
      call.respond(execution.encoded(), at: answer.position)
    }
  }

  static func text(of page: ListLogsResponse) -> String {
    var room = maxLogBytes
    let kept = page.lines.reversed().prefix {
      room -= $0.text.utf8.count + 1
      return room >= 0
    }
    let isWhole = kept.count == page.lines.count && page.nextPageToken.isEmpty
    return (isWhole ? "" : "[earlier lines omitted]\n")
      + kept.reversed().map { $0.text + "\n" }.joined()
  }
}

extension Node {
  /// Reads the job as an execution runs or ran it, or nil if that version is no longer stored. The caller
  /// has just read the execution on this node, so its state is fresh enough.
  ///
  /// - Parameter call: the call whose permissions apply. A runner gets only the job's payload schema.
  func definition(
    of execution: Execution, for call: NodeCall? = nil, then done: @escaping (Job?) -> Void
  ) {
    var key = Execution(id: execution.id)
    (key.job, key.jobVersion, key.step) = (execution.job, execution.jobVersion, execution.step)
    query(Query(.executionDefinition, key.encoded()), .stale, for: call) { answer in
      guard let bytes = try? answer.result.get(), !bytes.isEmpty else { return done(nil) }
      done(try? Job(decoding: bytes))
    }
  }
}

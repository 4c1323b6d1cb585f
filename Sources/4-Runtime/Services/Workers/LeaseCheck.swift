internal import DequeModule
internal import JSONSchema
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Validates the values that flows pass to a worker without a schema validator, such as a library's.
/// Later messages wait for the result, because `last_grant` relies on the order of leases.
final class LeaseCheck {
  private var isChecking = false
  private var waiting: Deque<() -> Void> = []
  /// The leases up to this token are always checked, because a cancellation may have overtaken them.
  var maxCancelledToken: UInt64 = 0

  func inTurn(_ action: @escaping () -> Void) {
    if isChecking { waiting.append(action) } else { action() }
  }

  /// Returns a sink that fails the invalid or cancelled attempts, and passes the others to `sink`.
  /// - Parameter withheld: called instead of a delivery. After a failure, the worker must attach again.
  func guarding(
    _ sink: SessionSink, of session: RecordID, _ call: NodeCall, _ context: ServiceContext,
    withheld: @escaping (Failure?) -> Void
  ) -> SessionSink {
    // A starting worker declares its features later. One without outputs (0.4.0) validates no items.
    func workerHas(_ wanted: WorkerFeature...) -> Bool {
      let features = context.node.capabilities(of: session).features
      return wanted.allSatisfy { features.contains($0.rawValue) }
    }
    let validatesFromStart = workerHas(.parameters, .outputs, .inheritedValues)
    func needsValidation(_ bytes: Bytes) -> Bool {
      // Field 37 is `launch`, whose fields 20 and 21 hold the schemas, and 36 the inherited values.
      guard !validatesFromStart, let launch = WireView(bytes).last(37)?.content else {
        return false
      }
      return WireView(bytes, launch).contains {
        ($0.number == 20 || $0.number == 21) && !workerHas(.parameters, .outputs)
          || $0.number == 36 && !workerHas(.inheritedValues)
      }
    }
    func resume(after action: () -> Void) {
      action()
      isChecking = false
      while !isChecking, let next = waiting.popFirst() { next() }
    }
    func abandon(_ failure: Failure) {
      (isChecking, waiting) = (false, [])
      withheld(failure)
    }
    func check(_ bytes: Bytes, _ grant: UInt64) {
      if isChecking { return waiting.append { check(bytes, grant) } }
      if grant > maxCancelledToken, !needsValidation(bytes) { return sink.lease(bytes, grant) }
      isChecking = true
      context.checkOffLoop(bytes: bytes.count, refused: abandon) { (invalid: Fail?) in
        let lease = context.node.leases(of: session).first { $0.number == grant }
        guard let lease else { return resume { withheld(nil) } }
        // The worker would start the handler before it reads the cancellation that follows the lease.
        let cancelled = Fail(execution: lease.execution.text, token: grant, reason: "NOT_STARTED")
        let fail = lease.cancelling == nil ? invalid : cancelled
        guard let fail else { return resume { sink.lease(bytes, grant) } }
        let header = context.header(.fail, of: call, session: session)
        let command = Command(header, body: FailExecutionRequest(fail: fail).encoded())
        context.node.submit(command, for: nil) {
          if case .failure(let failure) = $0.result { return abandon(failure) }
          resume { withheld(nil) }
        }
      } work: {
        (try? Lease(decoding: bytes))?.reportOfInvalidValues
      }
    }
    var guarded = sink
    guarded.lease = check
    guarded.cancel = { id, token, why, grace in self.inTurn { sink.cancel(id, token, why, grace) } }
    guarded.leaseEnded = { id, token in self.inTurn { sink.leaseEnded(id, token) } }
    guarded.drain = { deadline in self.inTurn { sink.drain(deadline) } }
    guarded.resume = { self.inTurn(sink.resume) }
    return guarded
  }
}

extension Lease {
  fileprivate var reportOfInvalidValues: Fail? {
    do { _ = try resolveParameters() } catch {
      var fail = Fail(execution: execution, token: token, error: error.description.withoutNUL)
      (fail.reason, fail.next) = ("INVALID_PARAMETERS", .final(true))
      return fail
    }
    return nil
  }
}

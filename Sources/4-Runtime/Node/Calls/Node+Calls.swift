import GRPC
import Messages
import NIOCore
public import Queries
import Replica
public import StateMachine
import Storage
import Units

/// Passes commands and queries from the services to the replica, and returns the results.
extension Node {
  /// Returns the header for a command caused by a call, with the caller's principal and origin.
  public func header(_ kind: CommandKind, for call: NodeCall) -> CommandHeader {
    var header = CommandHeader(kind, principal: call.requester.principal.name)
    if pipeline.directory.table.revision > 0 || kind.has(.changesAccess) {
      header.origin = call.requester.origin
    }
    return header
  }

  /// Proposes a command. All commands of one turn become one log entry.
  ///
  /// - Parameter call: the client's call. If this node turns out not to be the leader, the call is
  ///   forwarded to the leader (or waits for one) and `completion` is not called. Pass nil for a
  ///   stream's commands, and `completion` then receives NO_LEADER or LEADER_CHANGED.
  public func submit(
    _ command: Command, for call: NodeCall?, completion: @escaping NodeCompletion
  ) {
    var completion = completion
    if let traces = pipeline.traces { completion = tracingCommit(of: command, completion, traces) }
    propose(command, call, completion)
  }

  /// Proposes a command and sends its result as the call's response, without allocating a
  /// completion.
  public func submit(_ command: Command, answering call: NodeCall) {
    guard pipeline.traces == nil else { return submit(command, for: call) { call.finish($0) } }
    propose(command, call, nil)
  }

  private func propose(_ command: Command, _ call: NodeCall?, _ completion: NodeCompletion?) {
    let isReport = command.header.kind == .complete || command.header.kind == .fail
    guard let id = reserveCallID(completion, call, isReport ? .completion : .answer) else { return }
    step(.command(id, command))
  }

  /// Reads the replicated state on this node.
  ///
  /// - Parameter call: the call that requested the data, whose principal must still be authorized.
  ///   Pass nil if the node reads for itself or for several calls.
  public func query(
    _ query: Query, _ freshness: Freshness = .linearizable, for call: NodeCall?,
    completion: @escaping NodeCompletion
  ) {
    var (query, completion) = (query, completion)
    var clientRead: CallTable.ClientRead?
    if let call {
      if let refusal = call.refusal {
        return turn.atEnd { [completion] in completion(.failure(refusal)) }
      }
      if pipeline.blocksReads(freshness) {
        let failure = pipeline.impairedFailure(mayRepeat: call.mayRepeat)
        return turn.atEnd { [completion] in completion(.failure(failure)) }
      }
      clientRead = call.mayRepeat ? .repeatable : .unrepeatable
      query.principal = call.requester.principal.name
      // This node may apply a revocation while it catches up for the read.
      completion = { [completion] answer in completion(call.refusal.map { .failure($0) } ?? answer)
      }
    }
    guard let id = reserveCallID(completion, nil, clientRead: clientRead) else { return }
    let consistency: ReadConsistency =
      switch freshness {
      case .linearizable: .linearizable
      case .stale: .stale
      case .atLeast(let index): .atLeast(index)
      }
    step(.query(id, query, consistency))
  }

  /// Reserves an ID for the result. If this node has not joined, has stopped, or has too many open
  /// calls, returns nil and calls the completion at the end of the turn.
  func reserveCallID(
    _ completion: NodeCompletion?, _ call: NodeCall?, _ failpoint: Failpoint? = nil,
    clientRead: CallTable.ClientRead? = nil, joined: ((NodeID) -> Void)? = nil
  ) -> CallID? {
    let refusal: Failure
    if end != nil {
      refusal = .shuttingDown
    } else if replicaBox == nil {
      refusal = .notJoined
    } else if let id = pipeline.unanswered.add(
      CallTable.Pending(
        completion: completion, call: call, failpoint: failpoint, clientRead: clientRead,
        joined: joined))
    {
      return id
    } else {
      refusal = Failure(
        .resourceExhausted, .quotaExceeded,
        "this node is at its limit of \(options.limits.openCalls) open calls: try again later",
        retryAfter: .milliseconds(100))
    }
    turn.atEnd { CallTable.Pending(completion: completion, call: call).complete(.failure(refusal)) }
    return nil
  }

  func answer(_ id: CallID, _ answer: CallAnswer) {
    guard let pending = pipeline.unanswered.remove(id) else { return }
    if let failpoint = pending.failpoint, !passes(failpoint) { return }
    switch answer {
    case .success(let bytes, let index, let term):
      pending.complete(
        NodeAnswer(.success(bytes), at: LogPosition(term: term, index: index)))
    case .failure(let failure, let index, let term):
      if case .overloaded = failure.reason {
        pipeline.intake.noteOverload(at: turn.now)
        countOverloadRejection()
      }
      pending.complete(
        NodeAnswer(.failure(failure), at: LogPosition(term: term, index: index)))
    case .refused(let refusal, let index, let term):
      pending.complete(
        NodeAnswer(.failure(clientFailure(refusal)), at: LogPosition(term: term, index: index)))
    case .notLeader(let leader):
      guard let call = pending.call else {
        return pending.complete(.failure(notLeader(leader)))
      }
      pipeline.route(call)
    case .lost:
      guard let call = pending.call else {
        return pending.complete(.failure(.outcomeUnknown))
      }
      if call.mayRepeat && !call.requester.isForwarded {
        pipeline.route(call)
      } else {
        call.failWithUnknownOutcome()
      }
    }
  }

  /// Fails every open call because the process is exiting. If a write may have taken effect, the
  /// caller receives an error saying that the outcome is unknown.
  func failOpenCalls(_ failure: Failure) {
    for pending in pipeline.unanswered.removeAll() {
      if let call = pending.call {
        call.failWithUnknownOutcome()
      } else {
        pending.complete(.failure(failure))
      }
    }
  }
}

import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A worker's late report on an attempt that has ended. A repeat of the report that ended it gets
/// the first answer again. Any other report is refused, however the attempt ended.
@Suite struct LateReportTests {
  /// What ends the first attempt of an execution that may have two.
  enum End: CaseIterable, CustomTestStringConvertible {
    case complete, tooLarge, completeAfterTimeout, completeAfterCancel
    case fail, failMemory, failInterrupted, failSnoozed, failAfterTimeout, failAfterCancel
    case sessionLost, sessionClosed, silentAfterTimeout, lostAfterTimeout, lostAfterCancel
    case neverReceived

    var testDescription: String { "\(self)" }

    /// The report that ends the attempt, and the execution's state afterwards.
    var report: (CommandKind?, ExecutionState) {
      switch self {
      case .complete, .completeAfterCancel: (.complete, .completed)
      case .tooLarge: (.complete, .failed)
      case .completeAfterTimeout: (.complete, .delayed)
      case .fail, .failMemory, .failSnoozed, .failAfterTimeout, .failInterrupted: (.fail, .delayed)
      case .failAfterCancel: (.fail, .cancelled)
      case .sessionLost, .sessionClosed, .silentAfterTimeout, .lostAfterTimeout: (nil, .delayed)
      case .lostAfterCancel: (nil, .cancelled)
      case .neverReceived: (nil, .delayed)
      }
    }
  }

  static func run(_ end: End, _ grant: Grant, _ node: inout SingleNode) {
    switch end {
    case .completeAfterTimeout, .failAfterTimeout, .silentAfterTimeout, .lostAfterTimeout:
      node.tick(after: grant.timeout + .seconds(1))
    case .completeAfterCancel, .failAfterCancel, .lostAfterCancel:
      node.send(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
    default: break
    }
    switch end {
    case .complete, .completeAfterCancel, .completeAfterTimeout: node.complete(grant)
    case .tooLarge:
      node.complete(grant) {
        $0.result = Bytes(repeating: 0x31, count: Int(MachineSettings().resultLimit) + 1)
      }
    case .fail: node.fail(grant)
    case .failMemory: node.fail(grant, .memory)
    case .failInterrupted: node.fail(grant, .interrupted)
    case .failSnoozed: node.fail(grant, .snoozed)
    case .failAfterTimeout: node.fail(grant, .timeout)
    case .failAfterCancel: node.fail(grant, .cancelled)
    case .sessionLost, .lostAfterTimeout, .lostAfterCancel:
      node.propose(
        .sessionLost, SessionLostCommand(session: grant.session, term: node.term).encoded())
    case .sessionClosed:
      node.send(
        .closeSession, CloseSessionRequest(session: grant.session.text), session: grant.session)
    case .silentAfterTimeout: node.tick(after: .hours(1))
    case .neverReceived:
      node.propose(
        .returnLeases,
        ReturnCommand(leases: [LeaseID(execution: grant.execution, token: grant.token)])
          .encoded())
    }
  }

  @Test(arguments: End.allCases)
  func onlyARepeatOfTheFinalReportIsAnswered(_ end: End) throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    let grant = try #require(node.dispatch([node.session()]).first)
    LateReportTests.run(end, grant, &node)
    let failed = node.output.outcomes.filter { !$0.isSuccess }
    #expect(failed.isEmpty, "\(failed)")
    let digests = (node.machine.counts, node.store)
    let (report, state) = end.report
    for kind in [CommandKind.complete, .fail] {
      let late = kind == .complete ? node.complete(grant) : node.fail(grant)
      guard case .deferred(let deferred) = late else {
        Issue.record("a late \(kind) was accepted: \(late)")
        continue
      }
      let answer = deferred.resolve(deferred.reads.map(node.read))
      guard kind == report else {
        let reason: Reason = end == .neverReceived ? .tokenStale : .leaseLost
        #expect(answer.reason == reason, "a late \(kind): \(answer)")
        continue
      }
      let answered =
        kind == .complete
        ? answer.message(CompleteExecutionResponse.self)?.state
        : answer.message(FailExecutionResponse.self)?.state
      #expect(answered == Rendering.state(state), "the repeated \(kind): \(answer)")
    }
    #expect(node.machine.counts == digests.0)
    // Nothing is written, apart from the answers of idempotent calls.
    #expect(node.store.count == digests.1.count)
  }

  /// Attempts that an older machine version recorded do not say what ended them. A late Complete is
  /// refused if something else can lead to the same end.
  @Test(arguments: End.allCases)
  func lateCompletionUnderVersion1IsRefusedIfAmbiguous(_ end: End) throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    let grant = try #require(node.dispatch([node.session()]).first)
    LateReportTests.run(end, grant, &node)
    // A conversion records the cause, so only the records that version 1 has stored lack it.
    var attempt = node.records(.attempt).first.flatMap { AttemptRecord($0.value) }
    attempt = attempt ?? node.finished(grant.execution)?.last
    #expect(attempt != nil || end == .neverReceived)
    attempt?.end = .unknown
    let isAnswered: Bool =
      switch end {
      case .complete, .completeAfterCancel: true
      case .completeAfterTimeout, .tooLarge: false
      case .fail, .failAfterTimeout, .silentAfterTimeout, .lostAfterTimeout: false
      case .failMemory, .failInterrupted, .failSnoozed, .failAfterCancel: false
      case .sessionLost, .sessionClosed, .lostAfterCancel, .neverReceived: false
      }
    #expect((attempt?.wasEnded(by: .complete) == true) == isAnswered)
  }

  /// Records of both versions are read alike, and the newer ones are not longer.
  @Test func recordOfAnAttemptHoldsWhatEndedIt() throws {
    for outcome in AttemptOutcome.allCases {
      for end in AttemptEnd.allCases {
        var record = AttemptRecord()
        record.number = 3
        record.outcome = outcome
        record.end = end
        #expect(AttemptRecord(record.encoded()) == record)
        var older = record
        older.end = .unknown
        #expect(older.encoded().count == record.encoded().count)
      }
    }
  }
}

import Foundation
import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Fields whose effect the walk over all requests (`InteropTests/fields`) cannot see at its one node.
@Suite struct RareFieldTests {
  @Test(arguments: [false, true]) func lastChunkMayExceedTheLimit(isLast: Bool) throws {
    var node = SingleNode()
    let settings = Settings(logBytesPerAttempt: 1_024)
    node.send(.updateSettings, UpdateSettingsRequest(settings: settings))
    _ = node.job("a")
    _ = node.enqueue("a")
    let session = node.session()
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    let chunk = LogChunk(
      execution: grant.execution.text, uncompressedBytes: 1_100, token: grant.token.rawValue,
      last: isLast)
    let outcome = node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: session)
    #expect(outcome.message(AppendLogsResponse.self)?.nextOffset == (isLast ? 1_100 : 0))
  }

  @Test(arguments: [1, 2] as [UInt32]) func chainEndsAtItsDepth(depth: UInt32) throws {
    var node = SingleNode()
    node.send(.updateSettings, UpdateSettingsRequest(settings: Settings(chainDepth: depth)))
    let listener = #"{"name":"own","event":"vm.made","handler":"a.sh"}"#
    _ = DeployTests.deploy(&node, "1.0.0", listeners: listener)
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm.made")]))
    let session = node.session()
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    let outcome = node.complete(grant) { $0.enqueues = [EnqueueRequest(job: "own")] }
    #expect(outcome.isSuccess == (depth == 2))
  }

  @Test func enablingMakesTheAdminThatItNames() throws {
    var node = SingleNode()
    let hash = SingleNode.hash("secret")
    let request = EnableAccessRequest(principal: "bob", secretHash: hash, lifetime: .hours(48))
    #expect(node.send(.enableAccess, request, principal: "anonymous").isSuccess)
    let token = try #require(node.machine.access.tokens.first)
    #expect(token.principal == "bob" && token.secretHash?.bytes == hash)
    #expect(token.end == node.clock + .hours(48))
  }

  @Test func auditEventHasTheWordsOfItsRequest() {
    var node = SingleNode.withTwoTeams()
    let id = node.enqueue("ours")?.text ?? ""
    node.send(.cancelExecution, CancelExecutionRequest(execution: id, reason: "wrong rack"))
    _ = node.session()
    node.send(.drainWorker, DrainWorkerRequest(worker: "w", note: "new disk"))
    let page = node.query(.listAudit, ListAuditEventsRequest(pageSize: 3))
    let notes = page.message(ListAuditEventsResponse.self)?.events.map(\.note)
    #expect(notes == ["new disk", "", "wrong rack"])
  }

  /// A new event of the runtime has to be in `RuntimeEvents`, or clients can imitate it.
  @Test func runtimeEventsAreListed() throws {
    let sources = URL(filePath: Repository.path("Sources/2-Core/StateMachine"))
    let files = try FileManager.default.subpathsOfDirectory(atPath: sources.path)
    var names = ExecutionState.allCases.filter(\.isTerminal).map(\.eventName)
    for file in files where file.hasSuffix(".swift") {
      let text = try String(contentsOf: sources.appending(path: file), encoding: .utf8)
      for call in text.components(separatedBy: "announce").dropFirst() {
        let parts = call.prefix(60).split(separator: "\"", omittingEmptySubsequences: false)
        guard parts.count > 2, parts[0].contains("("), !parts[0].contains(")"),
          ReportRules.isEventName(String(parts[1])), parts[1].contains(".")
        else { continue }
        names.append(String(parts[1]))
      }
    }
    #expect(names.count > 30)
    #expect(names.filter { !RuntimeEvents.contains($0) } == [])
  }
}

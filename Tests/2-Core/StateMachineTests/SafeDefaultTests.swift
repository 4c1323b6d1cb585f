import Messages
import Testing
import Units

@testable import Queries
@testable import StateMachine

/// The defaults for waves, deduplication and resource limits, before and after machine version 13.
@Suite struct SafeDefaultTests {
  // MARK: Waves

  /// The job's and the request's `stopAfter`, and how many of four failing hosts run under 12 and 13.
  static let waves: [(UInt32, UInt32, [Int])] = [
    (0, 0, [4, 1]), (2, 0, [2, 2]), (10_000, 0, [4, 4]), (0, 10_000, [4, 4]), (10_000, 1, [1, 1]),
  ]

  @Test(arguments: waves, [false, true])
  func wavesStopAfterAFailure(row: (UInt32, UInt32, [Int]), isStep: Bool) throws {
    let (ofJob, ofRequest, expected) = row
    guard !isStep || ofRequest == 0 else { return }
    for (version, count) in zip([UInt32(12), 13], expected) {
      var node = SingleNode(version: version)
      let hosts = (1...4).map { "h\($0)" }
      for host in hosts { node.worker(on: host) }
      node.singleTryJobs("patch") { $0.target = Target(mode: .all, wave: 1, stopAfter: ofJob) }
      node.flowJob("f", ["patch": []])
      let id = node.enqueue(isStep ? "f" : "patch") {
        if ofRequest > 0 { $0.target = Target(stopAfter: ofRequest) }
      }
      let ran = try (1...5).flatMap { _ in try node.runRound(failing: Set(hosts)) }
      #expect(ran == Array(hosts.prefix(count)), "version \(version)")
      #expect(node.flowTop(id).state == .failed)
    }
  }

  // MARK: Deduplication

  private static func deduplicating(at version: UInt32, key: String = "") -> SingleNode {
    var node = SingleNode(version: version)
    node.singleTryJobs("a") { $0.deduplication = Deduplication(conflict: .keep, key: key) }
    return node
  }

  private static let filler = String(repeating: "x", count: 70_000)
  private static let deep =
    String(repeating: "[", count: 5_000) + String(repeating: "]", count: 5_000)
  static let payloads: [(String, String, Bool)] = [
    (#"{"a":1,"b":{"c":[2],"d":3}}"#, #" { "b" : {"d":3,"c":[ 2 ]}, "a":1 }"#, true),
    (#""é/""#, #""\u00e9\/""#, true), ("", "{}", true), ("null", "{ }", true), (deep, deep, true),
    (#"["\#(filler)",1]"#, #"["\#(filler)",1]"#, true),
    (#"["\#(filler)",1]"#, #"["\#(filler)",2]"#, false),
    (#"{"customer":"acme"}"#, #"{"customer":"globex"}"#, false), ("[1,2]", "[2,1]", false),
    ("1", #""1""#, false), ("1.1", "1.10", false), ("[]", "{}", false), ("[1,2]", "[12]", false),
    ("9007199254740993", "9007199254740992", false), (#"{"a":null}"#, "{}", false),
    (#"{"a":1,"a":2}"#, #"{"a":2,"a":1}"#, false), (#"["a","b"]"#, #"["a,\"1:b"]"#, false),
    ("[[1],2]", "[[1,2]]", false), ("[1,", "[2,", false),
  ]

  @Test(arguments: payloads.indices)
  func onlyEqualPayloadsAreDuplicates(row: Int) throws {
    let (first, second, areEqual) = Self.payloads[row]
    for (version, key, isDuplicate) in [
      (UInt32(12), "", true), (13, "", areEqual), (13, "all", true),
    ] {
      var node = Self.deduplicating(at: version, key: key)
      let held = try node.newExecution("a") { $0.payload = Bytes(first.utf8) }
      try node.checkRequests()
      let asked = try node.newExecution("a") { $0.payload = Bytes(second.utf8) }
      #expect((held == asked) == isDuplicate, "version \(version), key '\(key)'")
    }
  }

  @Test func aParameterWithItsDefaultIsTheSameRequest() throws {
    var node = SingleNode()
    node.singleTryJobs("a") {
      ($0.deduplication, $0.payloadSchema) = (
        Deduplication(conflict: .keep), SingleNode.regionSchema
      )
    }
    let ids = try ["", #"{"region":"eu"}"#, #"{"region":"us"}"#].map { payload in
      try node.newExecution("a") { $0.payload = Bytes(payload.utf8) }
    }
    #expect(ids[0] == ids[1] && ids[0] != ids[2])
  }

  @Test func aRequestsOwnRuleHasTheSameDefault() throws {
    var node = SingleNode()
    node.singleTryJobs("a")
    let requests = ["1", "2", "1"].map {
      EnqueueRequest(
        job: "a", payload: Bytes($0.utf8), deduplication: Deduplication(conflict: .after))
    }
    let answer = try node.batch(requests).message(EnqueueBatchResponse.self)
    #expect(answer?.responses.map(\.disposition) == [.created, .created, .replaced])
  }

  @Test func eventsWithEqualContentAreDuplicates() throws {
    var node = SingleNode()
    _ = node.session()
    #expect(node.listen(#""deduplication":{"conflict":"keep"}"#).isSuccess)
    for (value, key) in [("1", "a"), ("2", "a"), ("1", "a"), ("1", "b")] {
      try node.changeVM(#"{"v":"\#(value)"}"#, key: key)
    }
    #expect(try node.runValues() == ["1", "2", "1"])
  }

  @Test func storedKeysOutlastTheRaise() throws {
    var node = Self.deduplicating(at: 12)
    _ = node.session()
    let failed = try node.newExecution("a") { $0.payload = Bytes("1".utf8) }
    node.fail(try #require(node.startAll().first))
    let held = try node.newExecution("a")
    #expect(node.propose(.raiseVersion, RaiseVersionCommand(13).encoded()).isSuccess)
    try node.checkRequests()
    #expect(try node.newExecution("a") == held)
    let requeued = node.repeatFlow(failed).id
    #expect(try node.newExecution("a") { $0.payload = Bytes("1".utf8) } == requeued)
    #expect(node.startAll().count == 2)
  }

  // MARK: Resource limits

  /// A job's limits, a worker's features, and whether the job runs there under 13.
  static let limits: [(ResourceLimits, [String], Bool)] = [
    (ResourceLimits(), ["secrets"], true), (ResourceLimits(network: true), ["secrets"], true),
    (ResourceLimits(memoryBytes: 1 << 30), ["secrets", "masking"], false),
    (ResourceLimits(memoryBytes: 1 << 30), [], false),
    (ResourceLimits(memoryBytes: 1 << 30), ["scratch"], true),
    (ResourceLimits(memoryBytes: 1 << 30), ["memory"], true),
    (ResourceLimits(memoryBytes: 1 << 30, openFiles: 9), ["memory"], false),
    (ResourceLimits(cpuTime: .seconds(1)), ["cpu"], false),
    (ResourceLimits(processes: 9), [], false),
    (ResourceLimits(fileBytes: 9), [], false), (ResourceLimits(scratchBytes: 9), [], false),
    (ResourceLimits(cpuPermille: 9), [], false),
  ]

  @Test(arguments: limits, [UInt32(12), 13])
  func aJobWaitsForAWorkerThatEnforcesItsLimits(
    row: (ResourceLimits, [String], Bool), version: UInt32
  ) throws {
    var node = SingleNode(version: version)
    node.worker(on: "library") { $0.capabilities = Capabilities(features: row.1) }
    node.singleTryJobs("a") { $0.resources = row.0 }
    let id = try node.newExecution("a")
    if row.2 || version == 12 { return #expect(node.placeAll() == ["a@library"]) }
    #expect(node.placeAll() == [])
    let reason = node.storedExecution(id.text).waiting?.detail ?? ""
    #expect(reason.contains("cannot enforce the job's resource limits"), "\(reason)")
    node.worker(on: "host") { $0.capabilities = Capabilities(features: ["scratch"]) }
    #expect(node.placeAll() == ["a@host"])
  }

  @Test func aStoredJobThatWaitsForItsLimitsRaisesAnAlert() throws {
    var node = SingleNode(version: 12)
    node.worker(on: "library")
    node.singleTryJobs("a") { $0.resources = ResourceLimits(memoryBytes: 1 << 30) }
    _ = node.enqueue("a")
    #expect(node.propose(.raiseVersion, RaiseVersionCommand(13).encoded()).isSuccess)
    #expect(node.placeAll() == [])
    node.idle(for: .hours(2))
    let health = node.shownJob("a")?.health
    #expect(health?.state != .healthy && health?.json.contains("resource limits") == true)
  }
}

extension SingleNode {
  static let regionSchema = Bytes(
    #"{"properties":{"region":{"x-variable":true,"type":"string","default":"eu"}}}"#.utf8)
}

import GRPC
import Messages
import Replica
import StateMachine
import Testing
import Units

@testable import Node

/// The parts of `CallPipeline` that decide by values alone.
struct CallStepTests {
  @Test(
    "a role permits its own methods and those of lower roles",
    arguments: [
      (.admin, Access.Role.allCases),
      (
        .operator,
        [.unspecified, .anyone, .viewer, .operator, .publisher, .runner, .approver, .reporter]
      ),
      (.reporter, [.unspecified, .anyone, .reporter]),
      (.approver, [.unspecified, .anyone, .viewer, .approver]),
      (.syncer, [.unspecified, .anyone, .viewer, .syncer]),
      (.runner, [.unspecified, .anyone, .runner]),
      (.backup, [.unspecified, .anyone, .backup]),
      (.viewer, [.unspecified, .anyone, .viewer]),
      (.publisher, [.unspecified, .anyone, .publisher]),
      (.worker, [.unspecified, .anyone, .worker]),
      (.unspecified, [.unspecified]),
    ] as [(Access.Role, [Access.Role])])
  func roles(role: Access.Role, covered: [Access.Role]) {
    for minimum in Access.Role.allCases {
      #expect(role.covers(minimum) == covered.contains(minimum), "\(minimum)")
    }
  }

  private static func quota(calls: UInt64 = 0, bytes: UInt64 = 0) -> Quota {
    var limits = QuotaLimits()
    (limits.callsPerSecond, limits.bytesPerSecond) = (calls, bytes)
    return Quota(limits, of: "ci")
  }

  @Test(
    "a quota lets a second's worth through at once, and says exactly when to call again",
    arguments: [(100, 0, 10, 100), (1, 0, 10, 1), (0, 1_000, 100, 10), (0, 1_024, 4 << 20, 1)])
  func quota(calls: UInt64, bytes: UInt64, size: Int, accepted: Int) throws {
    let start = Monotonic(nanoseconds: 1_000_000_000)
    var quota = CallStepTests.quota(calls: calls, bytes: bytes)
    func call(after duration: TimeSpan) throws {
      try quota.countCall(bytes: size, openStreams: nil, now: start + duration)
    }
    for _ in 0..<accepted { try call(after: .zero) }
    let refusal = try #require(throws: Failure.self) { try call(after: .zero) }
    #expect(
      refusal.code == .resourceExhausted && refusal.metadata.last?.value == "\(calls + bytes)")
    let wait = try #require(refusal.retryAfter)
    #expect(throws: Failure.self) { try call(after: wait - .milliseconds(2)) }
    try call(after: wait)
  }

  @Test("a quota refills while its principal keeps calling")
  func quotaUnderLoad() {
    var quota = CallStepTests.quota(calls: 100)
    let accepted = (0..<10_000 as Range<Int64>).count {
      (try? quota.countCall(bytes: 0, openStreams: nil, now: .zero + .milliseconds($0))) != nil
    }
    #expect((1_099...1_101).contains(accepted), "\(accepted) calls in ten seconds")
  }

  @Test("strangers from ever new hosts get few audit events, hide nobody, and are all counted")
  func refusalSums() {
    var pending = PendingAudit()
    func refuse(_ principal: String, from host: Int64) {
      var record = AuditRecord(principal: principal, origin: "\(host)", method: "GetJob")
      record.code = .unauthenticated
      pending.add(record)
    }
    var written: [AuditRecord] = []
    for second in 0..<2_400 as Range<Int64> {
      for host in 0..<50 as Range<Int64> where second < 600 {
        refuse("anonymous", from: second * 50 + host)
      }
      if second == 300 { refuse("ada", from: 1) }
      written += pending.removeDue(now: .zero + .seconds(second))
      if second == 300 { #expect(written.contains { $0.principal == "ada" }) }
      if second == 600 { #expect(written.count <= PendingAudit.burst + 61) }
    }
    #expect(written.reduce(0) { $0 + $1.count } == 30_001 && pending.isEmpty)
  }

  @Test("callers are remembered for an hour, and only so many")
  func recentCallers() {
    var callers = RecentCallers()
    for host in 0..<1_500 { callers.add(.init(host: "\(host)", proof: .nothing), now: .zero) }
    callers.add(.init(host: "1", proof: .nothing), now: .zero + .minutes(30))
    let counts = callers.counts(now: .zero + .minutes(59))
    #expect(counts.count == RecentCallers.maximum + 1 && counts[RecentCallers.others] == 500)
    #expect(Array(callers.counts(now: .zero + .minutes(66)).values) == [1])
  }

  /// Node 1 decides, with the leader and what it reaches.
  struct Situation: Sendable {
    var leader: NodeID?
    var isReady = false
    var hasJoined = true
    var isReachable = true
  }

  @Test(
    "a write goes to the leader, and waits or fails without one",
    arguments: [
      (Situation(leader: NodeID(1), isReady: true), .here, .here),
      (Situation(leader: NodeID(1)), .wait, .wait),
      (Situation(leader: NodeID(2)), .leader(NodeID(2)), .misdirected),
      (Situation(leader: NodeID(2), isReachable: false), .wait, .misdirected),
      (Situation(leader: nil), .wait, .misdirected),
      (Situation(leader: nil, hasJoined: false), .notJoined, .notJoined),
    ] as [(Situation, CallRoute, CallRoute)])
  func routes(situation: Situation, own: CallRoute, forwarded: CallRoute) {
    let known = KnownLeader(id: situation.leader, isThisNode: situation.isReady, since: .zero)
    func route(_ kind: MethodKind, _ isForwarded: Bool) -> CallRoute {
      CallRoute(
        kind, isForwarded: isForwarded, at: NodeID(1), hasJoined: situation.hasJoined, known
      ) { _ in situation.isReachable }
    }
    for kind in [MethodKind.write, .leader, .handover] {
      #expect(route(kind, false) == own)
      #expect(route(kind, true) == forwarded)
    }
    #expect(route(.read, false) == (situation.hasJoined ? .here : .notJoined))
    #expect(route(.local, false) == .here)
  }

  @Test(
    arguments: [
      (Int64?(1_000), Int64(900)), (Int64?(10), 9), (Int64?(60_000), 5_000), (nil, 5_000),
    ] as [(Int64?, Int64)])
  func callWaitsNineTenthsOfItsTimeAndAtMostFiveSeconds(given: Int64?, waits: Int64) {
    let start = Monotonic(nanoseconds: 1_000_000_000)
    let deadline = given.map { start + .milliseconds($0) } ?? .distantFuture
    let until = WaitingCalls.waitEnd(start, deadline, .seconds(5))
    #expect(until - start == .milliseconds(waits))
  }

  @Test func placeOfACallIsReusedUnderAnotherID() throws {
    var table = CallTable(limit: 2)
    func add() -> CallID? { table.add(CallTable.Pending(completion: { _ in }, call: nil)) }
    let first = try #require(add())
    #expect(add() != nil)
    #expect(add() == nil)
    let taken = table.remove(first) != nil
    let again = table.remove(first) != nil
    #expect(taken && !again)
    let third = try #require(add())
    #expect(third != first)
    let stale = table.remove(first) != nil
    #expect(!stale)
    #expect(table.removeAll().count == 2)
  }
}

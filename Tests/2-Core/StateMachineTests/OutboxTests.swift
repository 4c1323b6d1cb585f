import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct OutboxTests {
  @Test func stormIsOneDigest() {
    var node = SingleNode.notifying()
    node.createChannel(NoticeChannel(name: "all", url: "https://h", allJobs: true))
    for number in 0..<500 {
      node.job("j\(number)", notify: nil)
      node.runOnce("j\(number)", succeeds: false)
      node.idle(for: .milliseconds(50))
      #expect(node.deliverMessages().isEmpty)
    }
    node.idle(for: .seconds(3))
    #expect(node.deliverMessages().map(\.notifications.count) == [500])
  }

  @Test(arguments: [(Int64(1), 4), (5, 7)])
  func steadyStreamOfAlertsIsPaced(period: Int64, expected: Int) {
    var node = SingleNode.notifying()
    var count = 0
    for step in 0..<270 / period {
      node.job("j\(step)", notify: NotifyPolicy(to: [SingleNode.ops]))
      node.runOnce("j\(step)", succeeds: false)
      node.idle(for: .seconds(period))
      count += node.deliverMessages().count
    }
    #expect(count == expected)
  }

  @Test func refusedMessageStaysTheSameAndHoldsUpNoOther() throws {
    var node = SingleNode.notifying { $0.to.append("z@b") }
    node.runOnce(succeeds: false)
    let sealed = node.sealMessage()
    let first = try #require(sealed)
    node.runOnce(succeeds: true)
    node.idle(for: .seconds(3))
    for _ in 0..<2 { node.settleMessage(first, error: "550 no") }
    #expect(node.deliverMessages().map(\.seal.recipient) == ["z@b"])
    #expect(node.listedNotifications().first.map { "\($0.tries) \($0.lastError)" } == "1 550 no")
    #expect(node.machine.notificationStatistics.blocked.map(\.recipient) == [SingleNode.ops])

    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    node.tick(after: .hours(10_000))
    _ = node.clean()
    node.propose(.sealNotices, first.seal.encoded())
    try node.continueReloaded()
    let again = node.deliverMessages()
    #expect(again.map(\.id) == [first.id] && again.first?.notifications == first.notifications)
    #expect(node.deliverMessages().flatMap(\.notifications).map(\.kind) == [.recovered])
  }

  @Test func notificationsWaitForTheirChannelAndForTheRelease() throws {
    var node = SingleNode.notifying { $0.to = ["team", "typo"] }
    let job = node.query(.getJob, GetJobRequest(job: "a")).message(Job.self)
    #expect(job?.warnings.count { $0.contains("there is no channel") } == 2)
    node.runOnce(succeeds: false)
    node.idle(for: .hours(1))
    #expect(node.deliverMessages().isEmpty)
    node.createChannel(NoticeChannel(name: "team", addresses: ["a@b", "c@d"]))
    node.send(.discardNotices, DiscardNoticesRequest(recipient: "typo"))
    node.machine.heldSince = node.clock
    node.idle(for: .hours(1))
    #expect(node.sealMessage(for: "a@b") == nil && node.deliverMessages().isEmpty)
    node.send(.release, ReleaseRequest(rerunRunning: true))
    #expect(node.deliverMessages().map(\.seal.recipient) == ["a@b", "c@d"])
    #expect(node.listedNotifications().map(\.state) == [.discarded, .delivered, .delivered])
    try node.continueReloaded()
  }

  @Test(arguments: [(1, 2_100, 2_001), (2_100, 1, 2_001), (11, 2_000, 20_011)])
  func fullBacklogIsFolded(recipients: Int, jobs: Int, kept: Int) {
    var (table, output) = (OutboxTable(), ApplyOutput())
    for number in 0..<recipients * jobs {
      let notification = JobNotice(kind: .failed, count: 1, jobId: "\(number % jobs)")
      table.add(notification, for: "r\(number / jobs)", at: .epoch, &output)
      output.removeAll()
    }
    #expect(table.undeliveredCount == kept)
    #expect(table.notifications.values.reduce(0) { $0 + Int($1.count) } == recipients * jobs)
    _ = table.discard("r0", at: .epoch, &output)
    #expect(table.notifications.count - table.undeliveredCount == min(jobs, OutboxTable.maxEnded))
  }

  /// Receivers refuse, leaders die between sending and recording, and old results arrive late. A receiver
  /// that drops repeated ids hears of each change once.
  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...8))
  func eachChangeArrivesOnce(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var node = SingleNode.notifying()
    let policy = NotifyPolicy(
      to: [SingleNode.ops], longerThan: .seconds(5), startWithin: .seconds(5),
      successWithin: .seconds(20))
    node.job("b", notify: policy)
    var (isFailing, changes) = (false, 0)
    var (running, received) = ([Grant](), [OutgoingNotifications]())
    func receive(_ message: OutgoingNotifications) {
      guard let known = received.first(where: { $0.id == message.id }) else {
        return received.append(message)
      }
      #expect(known.notifications == message.notifications && known.seal == message.seal)
    }
    for _ in 0..<300 {
      let isHeads = random.below(2) == 0
      switch random.below(9) {
      case 0, 1: _ = node.enqueue(isHeads ? "a" : "b")
      case 2: running += node.startAll()
      case 3, 4:
        guard !running.isEmpty else { continue }
        let grant = running.removeFirst()
        for _ in 0..<2 { if isHeads { node.fail(grant) } else { node.complete(grant) } }
        if grant.jobName == "a", isHeads != isFailing {
          (isFailing, changes) = (isHeads, changes + 1)
        }
      case 5: node.idle(for: .seconds(4))
      case 6: try node.continueReloaded()
      case 7:
        guard let message = node.sealMessage() else { continue }
        if isHeads { receive(message) } else { node.settleMessage(message, error: "no") }
      default:
        if let old = received.suffix(isHeads ? 1 : 2).first { node.settleMessage(old) }
      }
    }
    // The recovery of an alternating job waits for a day.
    for grant in running + node.startAll() {
      if isFailing { node.fail(grant) } else { node.complete(grant) }
    }
    node.tick(after: .hours(25))
    while let message = node.sealMessage() {
      receive(message)
      node.settleMessage(message)
    }
    let all = received.flatMap(\.notifications)
    let plain = all.filter { $0.job == "a" }
    #expect(changes > 3 && plain.last?.kind == (isFailing ? .failed : .recovered))
    #expect(all.reduce(0) { $0 + $1.count } == node.machine.notificationState.outboxes.lastSerial)
    var neverRestarted = SingleNode(wantsAnswers: false)
    for entry in node.log { neverRestarted.apply(entry: entry) }
    #expect(neverRestarted.machine.digest == node.machine.digest)
  }
}

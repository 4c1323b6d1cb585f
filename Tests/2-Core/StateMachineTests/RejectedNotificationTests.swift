import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Messages that a receiver rejects, and notifications that get a message of their own.
@Suite struct RejectedNotificationTests {
  private static let pager = #"{"a": "{{action}}"}"#

  private func reject(_ message: OutgoingNotifications, _ node: inout SingleNode) {
    var command = SettleNotificationsCommand(message)
    (command.error, command.isRejected) = ("554 no", true)
    // The second is a repeat, which must not count as the rejection of the short form.
    for _ in 0..<2 { node.propose(.settleNotices, command.encoded()) }
  }

  private func setAside(_ node: inout SingleNode) throws {
    for isShortened in [false, true] {
      let sealed = node.sealMessage()
      let message = try #require(sealed)
      #expect(message.isShortened == isShortened)
      reject(message, &node)
      try node.continueReloaded()
    }
  }

  private func retry(_ node: inout SingleNode) {
    node.send(
      .updateNoticeSettings, UpdateNoticeSettingsRequest(settings: node.machine.noticeSettings))
  }

  private func states(_ node: SingleNode) -> [JobNotice.State] {
    node.listedNotifications().map(\.state)
  }

  @Test func aRejectedMessageStaysUndeliveredUntilItIsSuperseded() throws {
    var node = SingleNode.notifying()
    node.job("b", notify: NotifyPolicy(to: [SingleNode.ops]))
    node.runOnce(succeeds: false)
    try setAside(&node)
    node.runOnce("b", succeeds: false)
    node.idle(for: .minutes(5))
    #expect(node.deliverMessages().flatMap(\.notifications).map(\.job) == ["b"])
    let undelivered = node.query(.listNotices, ListNoticesRequest(undelivered: true))
      .message(ListNoticesResponse.self)?.notices
    #expect(undelivered?.map(\.lastError) == ["554 no"])
    let statistics = node.machine.notificationStatistics
    #expect(statistics.undelivered == 1 && statistics.blocked.map(\.reason) == ["554 no"])

    // A retry must not send the failure after the recovery that is under way.
    node.runOnce(succeeds: true)
    _ = node.sealMessage()
    retry(&node)
    #expect(node.deliverMessages().flatMap(\.notifications).map(\.kind) == [.recovered])
    #expect(states(node) == [.superseded, .delivered, .delivered])
    #expect(node.machine.notificationStatistics.undelivered == 0)
    try node.continueReloaded()
  }

  @Test(
    arguments: [(1, JobNotice.State.rejected), (24, .waiting), (73, .discarded)],
    ["notices", "disk"])
  func aWarningAboutRejectedOutputRetriesOrDiscardsIt(
    after: (hours: Int, state: JobNotice.State), check: String
  ) throws {
    var (node, output) = (SingleNode.notifying(), ApplyOutput())
    node.createChannel(NoticeChannel(name: "all", url: "https://h", allJobs: true))
    let now = node.clock
    let notification = JobNotice(kind: .output, time: now, count: 1, firstTime: now)
    node.machine.notificationState.outboxes.add(notification, for: SingleNode.ops, at: now, &output)
    for _ in 0..<2 {
      let sealed = node.sealMessage()
      reject(try #require(sealed), &node)
    }
    node.tick(after: .hours(Int64(after.hours)))
    node.machine.raise(ClusterFinding(check: check, subject: "", isSevere: true), &output)
    node.tick(after: .minutes(2))
    let sealed = node.sealMessage(for: "all")
    let warning = try #require(sealed)
    node.settleMessage(warning, error: "timeout")
    #expect(states(node).first == .rejected)
    node.settleMessage(warning)
    let expected = check == "notices" ? after.state : .rejected
    #expect(states(node).first == expected)
    #expect(node.machine.notificationStatistics.blocked.isEmpty == (expected != .rejected))
  }

  @Test func aRetrySendsRejectedNotificationsInFullAndInOrder() throws {
    var node = SingleNode.notifying()
    node.runOnce(succeeds: false)
    try setAside(&node)
    node.runOnce(succeeds: true)
    retry(&node)
    try node.continueReloaded()
    let message = node.sealMessage()
    #expect(
      message?.isShortened == false && message?.notifications.map(\.kind) == [.failed, .recovered])
  }

  @Test func discardingTheRejectedKeepsLaterNotifications() throws {
    var node = SingleNode.notifying()
    node.runOnce(succeeds: false)
    try setAside(&node)
    node.runOnce(succeeds: true)
    node.send(.discardNotices, DiscardNoticesRequest(recipient: SingleNode.ops, rejectedOnly: true))
    #expect(states(node) == [.discarded, .waiting])
    try node.continueReloaded()
  }

  @Test func aDigestIsBrokenUpWhenItsChannelBecomesAPager() throws {
    var node = SingleNode.notifying { $0.to = ["hook"] }
    var channel = NoticeChannel(name: "hook", url: "https://h")
    node.createChannel(channel)
    for succeeds in [false, true] { node.runOnce(succeeds: succeeds) }
    let sealed = node.sealMessage(for: "hook")
    #expect(sealed?.notifications.count == 2)
    channel.bodyTemplate = Self.pager
    node.send(.updateNoticeChannel, UpdateNoticeChannelRequest(channel: channel))
    try node.continueReloaded()
    for kind in [NotifyPolicy.Kind.failed, .recovered] {
      #expect(node.deliverMessages().map { $0.notifications.map(\.kind) } == [[kind]])
    }
  }

  @Test func aNameWithoutAChannelWaitsForTheMailDomain() {
    var node = SingleNode.notifying { $0.to = ["root"] }
    node.runOnce(succeeds: false)
    node.idle(for: .minutes(5))
    #expect(node.deliverMessages().isEmpty)
    #expect(node.listedNotifications().first?.lastError.contains("--mail-domain") == true)
    node.send(
      .updateNoticeSettings,
      UpdateNoticeSettingsRequest(
        settings: NoticeSettings(mailDomain: "example.org"), updateMask: ["mail_domain"]))
    #expect(node.deliverMessages().map(\.seal.recipient) == ["root"])
  }

  @Test func aDeletedChannelDoesNotBecomeAnAddress() throws {
    var node = SingleNode.notifying { $0.to = ["dba"] }
    let domain = NoticeSettings(mailDomain: "example.org")
    node.send(
      .updateNoticeSettings,
      UpdateNoticeSettingsRequest(settings: domain, updateMask: ["mail_domain"]))
    for (name, users) in [("dba", ["a"]), ("unused", [])] {
      node.createChannel(NoticeChannel(name: name, addresses: [SingleNode.ops]))
      let read = node.query(.getNoticeChannel, GetNoticeChannelRequest(channel: name))
      #expect(read.message(NoticeChannel.self)?.usedBy == users)
      node.send(.deleteNoticeChannel, DeleteNoticeChannelRequest(channel: name))
    }
    try node.continueReloaded()
    node.runOnce(succeeds: false)
    node.idle(for: .minutes(5))
    #expect(node.deliverMessages().isEmpty)
    #expect(node.listedNotifications().first?.lastError.contains("was deleted") == true)

    node.createChannel(NoticeChannel(name: "dba", addresses: [SingleNode.ops]))
    node.idle(for: .minutes(5))
    #expect(node.deliverMessages().map(\.seal.recipient) == [SingleNode.ops])
    #expect(node.machine.noticeSettings.deletedChannels.isEmpty)
  }

  @Test func theResultOfAHeartbeatBelongsToItsURL() throws {
    var node = SingleNode()
    func set(_ url: String) {
      node.send(
        .updateNoticeSettings, UpdateNoticeSettingsRequest(settings: .init(heartbeatUrl: url)))
    }
    set("https://a")
    let failure = RecordHeartbeatCommand(settingsVersion: 2, error: "404").encoded()
    node.propose(.recordHeartbeat, failure)
    try node.continueReloaded()
    #expect(node.machine.notificationStatistics.heartbeatError == "404")
    set("https://b")
    node.propose(.recordHeartbeat, failure)
    #expect(node.machine.notificationStatistics.heartbeatError == "")
  }

  /// One job's outputs are folded beyond 100, and those of many jobs leave capacity for alerts.
  @Test(arguments: [(1, 150, 100), (2_100, 2_100, 1_501)])
  func outputIsFoldedOnlyInALongBacklog(jobs: Int, runs: Int, kept: Int) {
    var (table, output) = (OutboxTable(), ApplyOutput())
    for run in 0..<runs {
      let notification = JobNotice(
        kind: .output, count: 1, execution: "\(run)", jobId: "\(run % jobs)")
      table.add(notification, for: "r", at: .epoch, &output)
      output.removeAll()
    }
    #expect(table.undeliveredCount == kept)
    #expect(table.notifications.values.reduce(0) { $0 + Int($1.count) } == runs)
    table.add(JobNotice(kind: .failed, count: 1, jobId: "late"), for: "r", at: .epoch, &output)
    table.seal(
      SealNotificationsCommand(recipient: "r"), id: "m", at: .epoch, window: .minutes(1),
      isSeparate: false, &output)
    #expect(table.notifications.values.filter { $0.state == .sending }.map(\.jobId) == ["late"])
  }

  /// Whatever is rejected, retried or reloaded, no notification is lost, and a pager never gets an older
  /// state after a newer one.
  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...8))
  func rejectionsLoseNothingAndKeepTheOrder(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var node = SingleNode.notifying { $0.to = ["pager"] }
    node.createChannel(NoticeChannel(name: "pager", url: "https://h", bodyTemplate: Self.pager))
    var (changes, received) = (0, [JobNotice]())
    for step in 0..<200 {
      let choice = step < 180 ? random.below(8) : step == 181 ? 2 : 4
      switch choice {
      case 0, 1:
        node.runOnce(succeeds: changes % 2 == 1)
        changes += 1
        // A failure within a day of a recovery would count as flapping, and hold back later changes.
        if changes % 2 == 0 { node.idle(for: .hours(25)) }
      case 2: retry(&node)
      case 3: try node.continueReloaded()
      default:
        guard let message = node.sealMessage(for: "pager") else { continue }
        guard choice == 4 else {
          reject(message, &node)
          continue
        }
        received += message.notifications
        node.settleMessage(message)
      }
    }
    #expect(received.map(\.id) == received.map(\.id).sorted())
    #expect(received.last?.kind == (changes % 2 == 1 ? .failed : .recovered))
    #expect(node.listedNotifications().reduce(0) { $0 + Int($1.count) } == changes)
    #expect(node.machine.notificationStatistics.undelivered == 0)
  }
}

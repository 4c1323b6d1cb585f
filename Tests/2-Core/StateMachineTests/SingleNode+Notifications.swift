import Messages
import Scheduler
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  static let ops = "ops@example.org"

  /// With a mail server, a worker, and the job `a`, which notifies `ops`.
  static func notifying(
    schedule: String = "", version: UInt32 = StateMachine.newestVersion,
    _ change: (inout NotifyPolicy) -> Void = { _ in }
  )
    -> SingleNode
  {
    var node = SingleNode(version: version)
    let settings = NoticeSettings(smtpUrl: "smtp://mail", sender: "cron@example.org")
    node.send(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
    _ = node.session(capacity: 1_000)
    var policy = NotifyPolicy(to: [ops])
    change(&policy)
    #expect(node.job("a", notify: policy, schedule: schedule).isSuccess)
    return node
  }

  @discardableResult
  mutating func job(_ name: String, notify: NotifyPolicy?, schedule: String = "") -> CommandOutcome
  {
    job(name) { ($0.notify, $0.schedule, $0.retry) = (notify, schedule, RetryPolicy(retries: 0)) }
  }

  @discardableResult
  mutating func createChannel(_ channel: NoticeChannel) -> CommandOutcome {
    send(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
  }

  func alertDecisions() -> Command? {
    machine.decideAlerts(cluster: "c1") { query(.listLogs, $0).message(ListLogsResponse.self) }
  }

  mutating func startAll() -> [Grant] { dispatch(machine.allSessions.map(\.id), credits: 1_000) }

  mutating func runOnce(_ job: String = "a", succeeds: Bool) {
    _ = enqueue(job)
    for grant in startAll() { if succeeds { complete(grant) } else { fail(grant) } }
  }

  /// Ticks only when the machine asks for it, as a leader does.
  mutating func idle(for duration: TimeSpan) {
    let end = clock + duration
    while let next = machine.soonestNotificationCheck, next <= end, machine.needsTick(at: next) {
      tick(after: max(next - clock, .microseconds(1)))
    }
    clock = max(clock, end)
    // Only the watchdog can find that `success_within` has run out.
    var watchdog = Watchdog()
    guard
      machine.jobs.order.contains(where: { machine.ownNotifyPolicy(of: $0)?.successWithin != nil }),
      let command = watchdog.examine(machine, at: clock)
    else { return }
    _ = apply([command])
    tick(after: .microseconds(1))
  }

  /// The events about troubles, without their prefix.
  var alerts: [String] {
    records(.event).compactMap(EventReads.event).map { String($0.name.trimmingPrefix("job.")) }
      .filter { ["failing", "recovered", "slow", "late", "stale"].contains($0) }
  }

  /// Oldest first.
  func listedNotifications(by principal: String = "ann") -> [JobNotice] {
    query(.listNotices, ListNoticesRequest(pageSize: 1_000), by: principal)
      .message(ListNoticesResponse.self)?.notices.reversed() ?? []
  }

  mutating func sealMessage(for recipient: String = ops) -> OutgoingNotifications? {
    if let command = machine.planMessage(for: recipient) {
      propose(.sealNotices, command.encoded())
    }
    return machine.outgoingNotifications(for: recipient)
  }

  mutating func settleMessage(_ message: OutgoingNotifications, error: String? = nil) {
    var command = SettleNotificationsCommand(message)
    command.error = error
    propose(.settleNotices, command.encoded())
  }

  /// Delivers the messages that are due.
  mutating func deliverMessages() -> [OutgoingNotifications] {
    let messages = machine.dueRecipients(at: clock).compactMap { sealMessage(for: $0) }
    for message in messages { settleMessage(message) }
    return messages
  }

  /// A job that has had every kind of notice.
  static func withAlerts() -> SingleNode {
    var node = notifying { ($0.longerThan, $0.successWithin) = (.seconds(5), .hours(1)) }
    _ = node.enqueue("a")
    node.idle(for: .hours(5))
    let grants = node.startAll()
    node.idle(for: .seconds(20))
    for grant in grants { node.fail(grant) }
    node.runOnce(succeeds: true)
    return node
  }
}

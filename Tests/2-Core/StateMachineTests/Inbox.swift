import Messages
import Scheduler
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A node whose messages are delivered as soon as they are due.
struct Inbox {
  var node: SingleNode
  var received: [(time: Instant, notifications: [JobNotice])] = []

  init(
    version: UInt32 = StateMachine.newestVersion, _ change: (inout NotifyPolicy) -> Void = { _ in }
  ) {
    node = .notifying(version: version, change)
  }

  var last: JobNotice? { received.last?.notifications.last }

  /// Lets time pass, and returns the kind of the last notification in each message that arrives.
  @discardableResult
  mutating func wait(_ duration: TimeSpan = .minutes(2)) -> [NotifyPolicy.Kind] {
    let (end, before) = (node.clock + duration, received.count)
    while node.clock < end {
      let due = node.machine.notificationState.outboxes.byRecipient.compactMap {
        node.machine.due($1, of: $0)
      }
      let next = min(end, due.min() ?? end, node.machine.soonestNotificationCheck ?? end)
      node.idle(for: max(next - node.clock, .milliseconds(1)))
      for message in node.deliverMessages() { received.append((node.clock, message.notifications)) }
    }
    return received[before...].compactMap { $0.notifications.last?.kind }
  }

  @discardableResult
  mutating func fail(_ error: String = "no", exitCode: Int32 = 1, printing lines: [String] = [])
    -> [NotifyPolicy.Kind]
  {
    _ = node.enqueue("a")
    for grant in node.startAll() {
      let chunk = LogChunk(
        execution: grant.execution.text, attempt: 1,
        data: LogLines(lines: lines.map { LogLine(text: $0) }).encoded(), uncompressedBytes: 1,
        token: grant.token.rawValue)
      if !lines.isEmpty {
        node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session)
      }
      var report = Fail(
        execution: grant.execution.text, token: grant.token.rawValue, error: error, outcome: .failed
      )
      report.exitCode = exitCode
      node.send(.fail, FailExecutionRequest(fail: report), session: grant.session)
    }
    return wait()
  }

  @discardableResult
  mutating func succeed() -> [NotifyPolicy.Kind] {
    node.runOnce(succeeds: true)
    return wait()
  }

  /// Creates a job whose run waits for a host.
  mutating func strand(_ name: String, on host: String, notify: String = SingleNode.ops) {
    _ = node.job(name) {
      ($0.placement, $0.notify) = (
        Placement(required: "host = \(host)"), NotifyPolicy(to: [notify])
      )
    }
    _ = node.enqueue(name)
  }

  /// Changes the machine without a log entry, so the node cannot be reloaded afterwards.
  mutating func change(_ body: (inout StateMachine, inout ApplyOutput) -> Void) -> [NotifyPolicy
    .Kind]
  {
    var output = ApplyOutput()
    node.tick(after: .seconds(1))
    body(&node.machine, &output)
    node.tick(after: .milliseconds(1))
    return wait()
  }

  mutating func acknowledge(_ incident: String = "job/a") {
    #expect(
      node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: incident)).isSuccess)
  }

  func isAcknowledged(_ incident: String = "job/a") -> Bool {
    node.machine.openIncident(incident)?.acknowledgement != nil
  }

  mutating func configure(_ settings: NoticeSettings, _ mask: String...) {
    let request = UpdateNoticeSettingsRequest(settings: settings, updateMask: mask)
    #expect(node.send(.updateNoticeSettings, request).isSuccess)
  }

  mutating func silence(job: String = "", host: String = "") {
    let silence = Silence(job: job, host: host, untilTime: node.clock + .hours(100))
    node.send(.createSilence, CreateSilenceRequest(silence: silence))
  }

  /// Lets the real watchdog examine all jobs, often enough to confirm a missing run.
  mutating func examine(after duration: TimeSpan) -> [NotifyPolicy.Kind] {
    var watchdog = Watchdog()
    for pause in [duration, .minutes(20), .minutes(20)] {
      node.tick(after: pause)
      if let command = watchdog.examine(node.machine, at: node.clock) { _ = node.apply([command]) }
    }
    return wait()
  }
}

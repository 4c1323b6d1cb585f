internal import Cron
internal import GRPC
internal import Leader
internal import Logging
internal import Messages
internal import NIOCore
internal import Node
internal import Notifications
internal import Queries
internal import StateMachine
internal import Units

/// Delivers notifications while this node is the leader: it seals a message, sends it, and records
/// the result. The state machine tracks what is due, so a new leader can continue from any of these
/// steps.
final class NotificationCourier {
  private static let interval = TimeAmount.milliseconds(500)
  /// Limits the reads and log entries of one round.
  private static let maxStartsPerRound = 32
  /// After this many tries (about ten minutes), an unexplained failure is blamed on the message's
  /// content.
  private static let maxUnclearTries: UInt32 = 10

  private let node: Node
  private let transfers: NotificationTransfers
  private let heartbeat: Heartbeat
  private let selfCheck: SelfCheck
  private let alerts: AlertRound
  private let logMover: LogMover
  private var nextForcedRound = Monotonic.zero
  private var nextAuditMasking: Monotonic
  private var timer: Scheduled<Void>?
  /// The recipients for which a step is in progress.
  private var busy: Set<String> = []
  /// Results that may not have reached the log. They are proposed again, so that the message is not
  /// sent twice.
  private var unrecorded: [String: SettleNotificationsCommand] = [:]

  init(_ node: Node, _ transfers: NotificationTransfers, _ selfCheck: SelfCheck) {
    self.node = node
    self.transfers = transfers
    self.selfCheck = selfCheck
    nextAuditMasking = node.turn.now + .minutes(1)
    heartbeat = Heartbeat(node, transfers)
    alerts = AlertRound(node)
    logMover = LogMover(node, selfCheck.diagnosis)
    node.onChange { [weak self] in self?.setTimer() }
    setTimer()
  }

  private var isActive: Bool { node.isLeading && node.isServing }

  private func setTimer() {
    guard isActive else { return transfers.cancelAll() }
    guard timer == nil else { return }
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(in: NotificationCourier.interval) {
      [weak self] in
      guard let self else { return }
      timer = nil
      if isActive { startRound() }
      setTimer()
    }
  }

  private func startRound() {
    alerts.startIfDue()
    heartbeat.startIfDue()
    selfCheck.startIfDue()
    logMover.startIfIdle()
    if node.turn.now >= nextAuditMasking {
      nextAuditMasking = node.turn.now + .minutes(1)
      node.maskStoredAudit()
    }
    for (recipient, result) in unrecorded where !busy.contains(recipient) {
      busy.insert(recipient)
      record(result, for: recipient)
    }
    var now = node.wallClock
    // The cluster's time stands still while it is ahead of the clock, so no message would become due.
    if node.turn.now >= nextForcedRound, node.clockWarning?.code == .clusterTimeAhead {
      (now, nextForcedRound) = (.distantFuture, node.turn.now + .minutes(1))
    }
    let due = node.readMachine { $0.dueRecipients(at: now) } ?? []
    for recipient in due.filter({ !busy.contains($0) }).prefix(
      NotificationCourier.maxStartsPerRound)
    {
      busy.insert(recipient)
      if let command = node.readMachine({ $0.planMessage(for: recipient, at: now) }) {
        seal(command)
      } else {
        // Without this barrier, a deposed or outdated leader could resend what another leader has
        // delivered.
        node.query(Query(.barrier, []), for: nil) { [self] in send(to: recipient, after: $0) }
      }
    }
  }

  private func seal(_ plan: SealNotificationsCommand) {
    NotificationDetails(plan, at: node).gather { [self] command in
      node.submit(Command(CommandHeader(.sealNotices), body: command.encoded()), for: nil) {
        [self] in send(to: command.recipient, after: $0)
      }
    }
  }

  private func send(to recipient: String, after answer: NodeAnswer) {
    guard case .success = answer.result, isActive,
      let outgoing = node.readMachine({ $0.outgoingNotifications(for: recipient) })
    else {
      busy.remove(recipient)
      return
    }
    transfers.send(to: recipient) { [zones = node.zones] in
      NotificationMessage(outgoing, zones: zones)
    } then: { [self] failure in
      var result = SettleNotificationsCommand(outgoing)
      result.error = failure?.message.withoutNUL
      result.retryAfter = failure?.retryAfter ?? .zero
      let isSuspect = !outgoing.isShortened && outgoing.tries >= NotificationCourier.maxUnclearTries
      result.isRejected = failure?.scope == .message || (failure?.scope == .unclear && isSuspect)
      if let failure, outgoing.tries == 0 || result.isRejected, isActive {
        node.logger.warning(
          result.isRejected && outgoing.isShortened
            ? "a notification was rejected and will not be retried automatically"
            : "a notification was not delivered and will be retried",
          metadata: ["recipient": "\(recipient)", "error": "\(failure.message)"])
      }
      record(result, for: recipient)
    }
  }

  private func record(_ result: SettleNotificationsCommand, for recipient: String) {
    unrecorded[recipient] = result
    node.submit(Command(CommandHeader(.settleNotices), body: result.encoded()), for: nil) {
      [self] answer in
      if case .success = answer.result { unrecorded[recipient] = nil }
      busy.remove(recipient)
    }
  }
}

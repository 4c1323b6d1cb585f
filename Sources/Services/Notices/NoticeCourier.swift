internal import GRPC
internal import Logging
internal import Messages
internal import NIOCore
internal import Node
internal import Notices
internal import StateMachine
internal import Units

/// Delivers notices while this node leads: it seals a message, sends it, and records the result. The
/// state machine says what is due, so a new leader continues at any of these steps.
final class NoticeCourier {
  private static let interval = TimeAmount.milliseconds(500)
  /// Bounds the reads and entries of one round.
  private static let maxStartsPerRound = 32

  private let node: Node
  private let transfers: NoticeTransfers
  private var timer: Scheduled<Void>?
  /// The recipients for which a step is under way.
  private var busy: Set<String> = []
  /// Results that may not be in the log. They are proposed again, so that the message is not sent again.
  private var unrecorded: [String: SettleNoticesCommand] = [:]

  init(_ node: Node, _ transfers: NoticeTransfers) {
    self.node = node
    self.transfers = transfers
    node.onChange { [weak self] in self?.setTimer() }
    setTimer()
  }

  private var isActive: Bool { node.isLeading && node.isServing }

  private func setTimer() {
    guard isActive else { return transfers.cancelAll() }
    guard timer == nil else { return }
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(in: NoticeCourier.interval) {
      [weak self] in
      guard let self else { return }
      timer = nil
      if isActive { startRound() }
      setTimer()
    }
  }

  private func startRound() {
    for (recipient, result) in unrecorded where !busy.contains(recipient) {
      busy.insert(recipient)
      record(result, for: recipient)
    }
    let now = node.wallClock
    let due = node.readMachine { $0.dueRecipients(at: now) } ?? []
    for recipient in due.filter({ !busy.contains($0) }).prefix(NoticeCourier.maxStartsPerRound) {
      busy.insert(recipient)
      if let command = node.readMachine({ $0.planMessage(for: recipient) }) {
        seal(command, readingLogAt: 0)
      } else {
        // A leader that is deposed or not up to date would send what another has delivered.
        node.query(Query(.barrier, []), for: nil) { [self] in send(to: recipient, after: $0) }
      }
    }
  }

  /// A log that cannot be read, as after retention, does not hold the notice back.
  private func seal(_ command: SealNoticesCommand, readingLogAt index: Int) {
    var command = command
    guard index < command.details.count else {
      if command.consoleURL.isEmpty { command.consoleURL = node.consoleURL }
      return node.submit(Command(CommandHeader(.sealNotices), body: command.encoded()), for: nil) {
        [self] in send(to: command.recipient, after: $0)
      }
    }
    let detail = command.details[index]
    let request = ListLogsRequest(
      execution: detail.execution, attempt: detail.attempt, pageSize: 20, tail: true)
    node.query(Query(.listLogs, request.encoded()), .stale, for: nil) { [self] answer in
      node.runInBackground {
        NoticeCourier.logEnd(in: answer)
      } then: { [self] logEnd in
        command.details[index].logEnd = logEnd
        seal(command, readingLogAt: index + 1)
      }
    }
  }

  private static func logEnd(in answer: NodeAnswer) -> Bytes {
    let lines = (try? ListLogsResponse(decoding: answer.result.get()))?.lines ?? []
    let text = lines.suffix(50).map(\.text).joined(separator: "\n")
    // A cut may fall within a character.
    return Bytes(text.utf8.suffix(SealNoticesCommand.maxLogBytes).drop { $0 & 0xC0 == 0x80 })
  }

  private func send(to recipient: String, after answer: NodeAnswer) {
    guard case .success = answer.result, isActive,
      let outgoing = node.readMachine({ $0.outgoingNotices(for: recipient) })
    else {
      busy.remove(recipient)
      return
    }
    transfers.send(to: recipient) {
      NoticeMessage(outgoing)
    } then: { [self] failure in
      var result = SettleNoticesCommand(outgoing)
      result.error = failure?.message.withoutNUL
      result.retryAfter = failure?.retryAfter ?? .zero
      if let failure, outgoing.tries == 0, isActive {
        node.logger.warning(
          "a notice was not delivered, and will be tried again",
          metadata: ["recipient": "\(recipient)", "error": "\(failure.message)"])
      }
      record(result, for: recipient)
    }
  }

  private func record(_ result: SettleNoticesCommand, for recipient: String) {
    unrecorded[recipient] = result
    node.submit(Command(CommandHeader(.settleNotices), body: result.encoded()), for: nil) {
      [self] answer in
      if case .success = answer.result { unrecorded[recipient] = nil }
      busy.remove(recipient)
    }
  }
}

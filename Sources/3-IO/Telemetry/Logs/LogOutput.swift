import Glibc
import Logging
import Synchronization
import SystemClock
import Units

/// The destination of a process's log.
public final class LogOutput: Sendable {
  /// Never `auto`.
  let format: LogFormat
  private let identifier: String
  private let descriptor: Int32
  private let isJournalStream: Bool
  private let journal: DatagramSocket?
  /// The number of entries that were dropped because the journal was full, and that have not been
  /// reported yet.
  private let dropped = Atomic(0)

  /// - Parameter identifier: the program's name in the journal.
  /// - Parameter descriptor: the file descriptor that lines are written to.
  /// - Parameter variable: returns the value of an environment variable.
  public init(
    _ format: LogFormat, identifier: String, descriptor: Int32 = 2, variable: (String) -> String?
  ) {
    isJournalStream = LogFormat.isJournal(descriptor, variable: variable("JOURNAL_STREAM"))
    self.format = format != .auto ? format : isJournalStream ? .journal : .text
    self.identifier = identifier
    self.descriptor = descriptor
    let path = variable("CARILLON_JOURNAL_SOCKET") ?? "/run/systemd/journal/socket"
    journal = self.format == .journal ? DatagramSocket(to: path) : nil
  }

  func write(_ record: LogRecord) {
    switch format {
    case .auto, .text: write(record.textLine)
    case .json: write(record.jsonLine)
    case .journal:
      let lost = dropped.exchange(0, ordering: .relaxed)
      if lost > 0 {
        let report = LogRecord(
          time: record.time, level: .warning,
          message: "dropped log entries because the journal could not keep up",
          fields: [("dropped", String(lost))])
        if !offer(report) { dropped.add(lost, ordering: .relaxed) }
      }
      if !offer(record) { dropped.add(1, ordering: .relaxed) }
    }
  }

  /// Writes the reason why the process exits. This never uses the journal's socket, because
  /// journald may not find the unit of a process that has exited.
  public func writeLastLine(_ sentence: String) {
    let record = LogRecord(time: WallClock.now, level: .critical, message: sentence)
    if format == .json { return write(record.jsonLine) }
    write(
      Bytes("\(isJournalStream ? "<\(record.priority)>" : "")\(identifier): \(sentence)\n".utf8))
  }

  /// Uses a single write, so that lines from several threads do not mix. Errors are ignored,
  /// because a closed standard error must not stop a node.
  private func write(_ line: Bytes) {
    _ = unsafe line.withUnsafeBytes { unsafe Glibc.write(descriptor, $0.baseAddress, $0.count) }
  }

  /// Sends to the journal, and falls back to the descriptor. Neither call blocks, because the
  /// descriptor may lead to the same stuck journald.
  private func offer(_ record: LogRecord) -> Bool {
    if journal?.send(record.journalEntry(identifier: identifier)) == true { return true }
    let text =
      isJournalStream
      ? "<\(record.priority)>\(record.summary)"
      : String(decoding: record.textLine.dropLast(), as: UTF8.self)
    // A writable pipe accepts PIPE_BUF bytes without blocking.
    let line = Bytes(text.prefix(bytes: 4_095).utf8) + [10]
    let (sent, error) = unsafe line.withUnsafeBytes { bytes in
      (unsafe send(descriptor, bytes.baseAddress, bytes.count, DatagramSocket.atOnce), errno)
    }
    guard sent < 0, error == ENOTSOCK else { return sent > 0 }
    var wanted = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
    guard unsafe poll(&wanted, 1, 0) == 1, wanted.revents == Int16(POLLOUT) else { return false }
    write(line)
    return true
  }
}

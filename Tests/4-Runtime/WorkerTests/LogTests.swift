import Messages
import Sandbox
import TestKit
import Testing
import Units

@testable import Worker

/// Simulates a worker's logs. The server keeps chunks as the state machine does, and the supervisor
/// reads a handler's output only as far ahead as it may.
struct SimulatedLogs {
  var worker = SimulatedWorker.connected(capacity: 8)
  var random: SeededGenerator
  /// Messages that are on their way to the server, and results that are on their way back.
  var sent: [WorkerMessage] = []
  var results: [WorkerInput.ChangeResult] = []
  var logs: [UInt64: StoredLog] = [:]
  var handlers: [UInt64: Handler] = [:]
  var ended: Set<UInt64> = []

  struct StoredLog {
    var logged: UInt64 = 0
    var lines: [OutputLine] = []

    /// What the handler printed, put together again from the lines.
    var text: Bytes {
      lines.filter { $0.stream != .system }.flatMap { line in
        Bytes(line.text.utf8) + (line.size > line.text.utf8.count ? [10] : [])
      }
    }
  }

  struct Handler {
    var rest: ArraySlice<UInt8>
    let whole: Bytes
    var ahead: UInt64 = 0
    /// Whether the handler has ended. Until then a full pipe holds it back.
    var isOver = false
  }

  static let ahead: UInt64 = 64 << 10

  init(seed: UInt64) { random = SeededGenerator(seed: seed) }

  mutating func step(_ input: WorkerInput) {
    worker.step(input)
    for command in worker.commands {
      if case .outputConsumed(let token, let bytes) = command { handlers[token]?.ahead -= bytes }
    }
    if worker.actions.contains(where: { $0 == .connect }) { sent = [] }
    sent += worker.messages
  }

  mutating func start(_ token: UInt64, printing text: Bytes) {
    handlers[token] = Handler(rest: text[...], whole: text)
    logs[token] = StoredLog()
    step(.lease(Grant(execution: "E\(token)", token: token, number: token)))
  }

  /// Reads some output of a handler, or reports its end together with the rest of its pipe.
  mutating func print(_ token: UInt64) {
    guard var handler = handlers[token], !handler.isOver else { return }
    let isLast = handler.rest.count <= 128 << 10 && random.next() % 4 == 0
    let room =
      isLast
      ? handler.rest.count : Int(SimulatedLogs.ahead - min(SimulatedLogs.ahead, handler.ahead))
    let bytes = handler.rest.prefix(min(room, isLast ? .max : Int(random.next() % 40_000)))
    handler.rest = handler.rest.dropFirst(bytes.count)
    handler.ahead += UInt64(bytes.count)
    handler.isOver = isLast
    handlers[token] = handler
    if !bytes.isEmpty {
      step(
        .report(
          .output(
            attempt: token, stream: .output, offset: 0, at: Instant(microseconds: 5),
            bytes: Bytes(bytes))))
    }
    if isLast {
      step(.report(.ended(HandlerExit(attempt: token, reason: .exited, exitCode: 0, signal: 0))))
    }
  }

  /// The server handles one message. It refuses some logs.
  mutating func serve() {
    guard !sent.isEmpty else { return }
    let message = sent.removeFirst()
    guard case .change(let change) = message.body else {
      if case .hello = message.body {
        step(
          .welcome(
            WorkerInput.Welcome(
              session: "s1", ttl: .seconds(9),
              stillHeld: Set(handlers.keys).subtracting(ended))))
      }
      return
    }
    var refusal: WorkerInput.Refusal?
    switch change {
    case .log(let part) where !ended.contains(part.token):
      if random.next() % 16 == 0 {
        refusal = WorkerInput.Refusal(code: 8, reason: "QUOTA_EXCEEDED", message: "")
      } else {
        refusal = store(part)
      }
    case .end(let endReport):
      #expect(logs[endReport.token]?.text == handlers[endReport.token]?.whole, "\(endReport.token)")
      // Links to a line name its offset.
      let offsets = logs[endReport.token]?.lines.map(\.offset) ?? []
      #expect(zip(offsets, offsets.dropFirst()).allSatisfy { $0 < $1 }, "\(endReport.token)")
      ended.insert(endReport.token)
    case .log, .progress: break
    }
    results.append(WorkerInput.ChangeResult(sequence: message.sequence, refusal: refusal))
  }

  private mutating func store(_ part: LogPart) -> WorkerInput.Refusal? {
    guard var kept = logs[part.token], part.offset + part.size > kept.logged else { return nil }
    guard part.offset == kept.logged else {
      return WorkerInput.Refusal(code: 11, reason: "LOG_GAP", message: "")
    }
    kept.logged += part.size
    kept.lines += part.lines
    logs[part.token] = kept
    return nil
  }
}

@Suite struct LogTests {
  /// Lines of every length, with characters of several bytes, sometimes without a line end at the
  /// end.
  static func text(_ bytes: Int, _ random: inout SeededGenerator) -> Bytes {
    let letters = Bytes("ä€😀".utf8)
    var text: Bytes = []
    while text.count < bytes {
      let length: Int = random.next() % 50 == 0 ? 40_000 : Int(random.next() % 120)
      for index in 0..<length {
        if index % 7 == 3 { text += letters } else { text.append(UInt8(97 + index % 26)) }
      }
      text.append(10)
    }
    if random.next() % 2 == 0 { text.removeLast() }
    return text
  }

  /// Many handlers print far more than the worker can hold, the server refuses for a while, streams
  /// break and answers are lost. At the end of each attempt the server has exactly what the handler
  /// printed.
  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...40))
  func serverKeepsEveryByteOfALog(_ seed: UInt64) {
    var simulation = SimulatedLogs(seed: seed)
    let tokens = 1...(1 + seed % 6)
    for token in tokens {
      let text = LogTests.text(Int(300_000 / (seed % 6 + 1)), &simulation.random)
      simulation.start(token, printing: text)
    }
    for _ in 0..<200_000 where simulation.ended.count < tokens.count {
      switch simulation.random.next() % 64 {
      case 0..<20: simulation.print(1 + simulation.random.next() % UInt64(tokens.count))
      case 20..<44: simulation.serve()
      case 44..<56:
        let results = simulation.results
        simulation.results = []
        if !results.isEmpty { simulation.step(.results(results)) }
      case 56 where simulation.random.next() % 16 == 0:
        simulation.results = []
        simulation.step(.closed(reason: "another node leads", isExpired: false))
      default:
        simulation.worker.now =
          simulation.worker.now + .milliseconds(Int64(simulation.random.next() % 40))
        simulation.step(.tick)
      }
      #expect(simulation.worker.state.logBytesInFlight <= 256 << 10)
      for attempt in simulation.worker.state.attempts {
        // What was read ahead, and what two pipes held at the end.
        #expect(attempt.log.waitingBytes <= (64 + 128) << 10)
      }
    }
    #expect(simulation.ended.count == tokens.count, "not all ended: \(simulation.ended)")
  }

  /// The end is sent after the log, since the server accepts no lines after the end.
  @Test func reportsTheEndAfterTheLogIsStored() {
    var worker = SimulatedWorker.connected(capacity: 1)
    worker.lease(5)
    worker.write(5, .output, "one\ntwo")
    worker.end(5)
    #expect(worker.lines.map(\.text) == ["one", "two"])
    #expect(worker.endReports.isEmpty)
    // The slot is free, since the handler has ended.
    #expect(worker.credit == 1)
    worker.answer(1)
    #expect(worker.endReports.first?.usage.logBytes == 7)
  }

  @Test func blocksTheHandlerWhileTheServerAcceptsNoLogs() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.progressTimeout = .seconds(1) }
    let line = String(repeating: "x", count: 1_023) + "\n"
    for _ in 0..<300 { worker.write(5, .output, line) }
    worker.run(5_000)
    let consumed = worker.commands.count { if case .outputConsumed = $0 { true } else { false } }
    #expect(consumed == 0)
    #expect(worker.state.logBytesInFlight < 256 << 10)
    #expect(worker.state.attempts[0].log.dropped == 0)
    // The handler may be waiting in a write, so it is not stopped for a lack of progress.
    #expect(worker.state.attempts[0].stop == nil)
  }

  /// A handler that prints without end must not hold back the lines of the others.
  @Test func sendsLogsOfAllAttemptsInTurn() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    let line = String(repeating: "x", count: 1_023) + "\n"
    for _ in 0..<1_000 { worker.write(5, .output, line) }
    worker.write(6, .output, "hello\n")
    worker.run(200)
    var sequence: UInt64 = 1
    while !worker.lines.contains(where: { $0.text == "hello" }), sequence < 10 {
      worker.answer(sequence)
      sequence += 1
    }
    #expect(sequence < 4)
  }

  /// A cluster whose disks are nearly full accepts the ends of executions, but no logs.
  @Test func countsBytesThatTheServerRefused() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .output, "lost\n")
    worker.run(100)
    worker.write(5, .output, "kept\n")
    worker.run(100)
    worker.answer(1, WorkerInput.Refusal(code: 8, reason: "DISK_FULL", message: ""))
    worker.answer(2, WorkerInput.Refusal(code: 11, reason: "LOG_GAP", message: ""))
    // The next part takes the place of the refused one.
    let moved = worker.changes.map {
      if case .log(let part) = $0 { part.offset } else { 99 as UInt64 }
    }
    #expect(moved == [0])
    worker.answer(2)
    worker.write(5, .output, "more\n")
    worker.end(5)
    #expect(worker.lines.map(\.dropped) == [5])
    worker.answer(3)
    #expect(worker.endReports.first?.usage.logDropped == 5)
    #expect(worker.endReports.first?.usage.logBytes == 10)
  }

  /// The server may have no room for the note. It is sent in a part of its own, so that the lines
  /// before it are kept.
  @Test func notesOutputOverTheLimitInTheLog() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .output, "last\n")
    worker.step(
      .report(
        .ended(
          HandlerExit(
            attempt: 5, reason: .exited, exitCode: 0, signal: 0, droppedOutput: 99,
            survivorsKilled: 1))))
    let parts = worker.changes.compactMap { if case .log(let part) = $0 { part } else { nil } }
    #expect(parts.map { $0.lines.count } == [1, 2])
    #expect(parts.map(\.isLast) == [false, true])
    #expect(parts.last?.dropped == 99)
    #expect(
      parts.last?.lines.map(\.text) == [
        "99 bytes of output were omitted here because the log is limited to \(ByteCount.mebibytes(16))",
        "killed 1 process that was left running",
      ])
  }

  @Test func splitsLongLinesBetweenCharacters() {
    for shift in 0..<4 {
      var log = AttemptLog()
      let line = String(repeating: "x", count: shift) + String(repeating: "😀", count: 9_000)
      log.append(.output, Bytes((line + "\n").utf8)[...], at: .epoch, now: .zero)
      let lines = log.dequeue(limit: .max).lines
      #expect(lines.count == 3)
      #expect(lines.map(\.text).joined() == line)
      #expect(lines.allSatisfy { $0.text.utf8.count <= AttemptLog.maxLine })
    }
  }

  /// The cluster keeps offsets that ascend from that of their chunk on.
  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...20))
  func offsetsAscendWhateverIsPrintedOrRefused(_ seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    var log = AttemptLog()
    var now = Monotonic.zero
    var offsets: [UInt64] = []
    let texts = ["\n", "\r\n", "\rbar", "ä", "a\n\nb", String(repeating: "x", count: 16 << 10)]
    for _ in 0..<200 {
      now = now + .milliseconds(300)
      let text = Bytes(texts[Int(random.next() % 6)].utf8)
      log.append(random.next() % 2 == 0 ? .output : .error, text[...], at: .epoch, now: now)
      log.showRedrawn(now: now)
      if random.next() % 16 == 0 { log.addSystemLine("", at: .epoch, now: now) }
      let (offset, lines) = log.dequeue(limit: 200)
      #expect(lines.allSatisfy { $0.offset >= offset })
      offsets += lines.map(\.offset)
      guard random.next() % 8 == 0 else { continue }
      log.drop(LogPart(Grant(execution: "E", token: 1, number: 1), offset: offset, lines: lines))
    }
    #expect(offsets.count > 100)
    #expect(zip(offsets, offsets.dropFirst()).allSatisfy { $0 < $1 })
  }

  /// A progress bar on one stream stays above a line that another stream prints later.
  @Test func keepsARedrawnLineInItsOrder() {
    var log = AttemptLog()
    for text in ["\rcopied 50 %", "\rcopied 100 %"] {
      log.append(.error, Bytes(text.utf8)[...], at: .epoch, now: .zero)
    }
    log.append(.output, Bytes("all copied\n".utf8)[...], at: .epoch, now: .zero)
    log.close(now: .zero)
    #expect(
      log.dequeue(limit: .max).lines.map(\.text) == ["\rcopied 50 %\rcopied 100 %", "all copied"])
  }

  /// A long log leaves half of the time to other writes, and a short log waits for one part at most.
  @Test func longLogsPauseBetweenParts() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    let text = String(repeating: String(repeating: "x", count: 99) + "\n", count: 200)
    var inFlight: [(sequence: UInt64, since: Monotonic)] = []
    var busy = [0, 0]
    var short: Monotonic?
    func note() {
      for message in worker.messages {
        guard case .change(.log(let part)) = message.body else { continue }
        if part.token == 5 {
          inFlight.append((message.sequence, worker.now))
        } else {
          short = worker.now
        }
      }
    }
    for millisecond in 0..<2_000 {
      if worker.state.attempts[0].log.waitingWireSize < 64 << 10 {
        worker.write(5, .output, text)
        note()
      }
      worker.advance(1)
      note()
      while let first = inFlight.first, worker.now - first.since >= .milliseconds(4) {
        inFlight.removeFirst()
        worker.answer(first.sequence)
        note()
      }
      let isLong = worker.state.attempts[0].logAccepted >= worker.state.settings.longLog
      if !inFlight.isEmpty { busy[isLong ? 1 : 0] += 1 }
      if millisecond == 1_500 {
        worker.write(6, .output, "short\n")
        worker.end(6)
        note()
      }
      if millisecond == 1_505 { #expect(short != nil) }
    }
    #expect(worker.state.attempts[0].logAccepted > 2 << 20)
    #expect(busy[0] > 20 && (800...1_200).contains(busy[1]), "\(busy)")
  }

  /// A progress bar ends its line only at the very end, but must be visible before.
  @Test func sendsARedrawnLineOnceASecond() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    var lines: [OutputLine] = []
    for percent in stride(from: 20, through: 100, by: 20) {
      worker.write(5, .output, "\rcopied \(percent) %")
      worker.run(1_000)
      lines += worker.lines
    }
    #expect(lines.first?.text == "\rcopied 20 %")
    #expect(lines.count >= 3)
    worker.write(5, .output, "\n")
    worker.end(5)
    lines += worker.lines
    #expect(lines.map(\.size).reduce(0, +) == 62)
    #expect(zip(lines, lines.dropFirst()).allSatisfy { $0.offset + $0.size == $1.offset })
  }

  @Test(arguments: [
    ("\u{1B}[31mdisk full\u{1B}[0m", "disk full"), ("\rcopied 20 %\rcopied 40 %", "copied 40 %"),
    ("done\r", "done"), ("\u{1B}]0;title\u{7}text", "text"),
    ("\u{1B}]8;;x\u{1B}\\a\u{1B}(Bb", "ab"),
    ("tab\tstays, ä too", "tab\tstays, ä too"), ("cut\u{1B}[3", "cut"),
    ("\u{9B}31mred\u{7F}", "red"),
  ])
  func errorsArePlainText(_ line: String, _ text: String) {
    #expect(TerminalText.line(line) == text)
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .error, line + "\n\u{1B}[0m\n")
    worker.end(5, code: 1)
    worker.answer(1)
    #expect(worker.endReports.first?.failure?.error == text)
  }
}

import Masking
import TestKit
import Testing
import Units

@testable import Sandbox
@testable import Worker

/// A log above its limit keeps its beginning and its end.
@Suite struct LongLogTests {
  private typealias Write = (stream: OutputLine.Stream, bytes: Bytes)

  /// Passes the writes through a log as the supervisor would: all up to the limit, then the tails.
  private func stored(_ writes: [Write], limit: Int, secret: String? = nil) -> (
    log: AttemptLog, lines: [OutputLine]
  ) {
    var log = AttemptLog(limit: ByteCount(UInt64(limit)))
    log.masker = Masker(secrets: secret.map { [Bytes($0.utf8)] } ?? [], usesDefaults: secret != nil)
    let capacity =
      Int(AttemptLog.tailBytes(of: ByteCount(UInt64(limit)))) + AttemptLog.maskingContext
    var tails: [OutputLine.Stream: OutputTail] = [:]
    var room = limit
    for (order, write) in writes.enumerated() {
      let head = write.bytes.prefix(room)
      room -= head.count
      log.append(write.stream, head, at: .epoch, now: .zero)
      guard head.count < write.bytes.count else { continue }
      tails[write.stream, default: OutputTail(capacity: capacity)]
        .append(write.bytes[head.count...], order: UInt64(order), at: .epoch)
    }
    let pieces = tails.flatMap { stream, tail in tail.pieces.map { (stream, $0) } }
    for (stream, piece) in pieces.sorted(by: { $0.1.order < $1.1.order }) {
      if let skipped = tails.removeValue(forKey: stream)?.skipped, skipped > 0 {
        log.skip(stream, bytes: skipped, now: .zero)
      }
      log.append(stream, piece.bytes, at: .epoch, now: .zero)
    }
    log.close(now: .zero)
    log.finish(now: .zero)
    var lines: [OutputLine] = []
    while log.oldest != nil { lines += log.dequeue(limit: .max).lines }
    return (log, lines)
  }

  private func text(_ lines: some Sequence<OutputLine>) -> Bytes {
    lines.flatMap { Bytes($0.text.utf8) + ($0.size > $0.text.utf8.count ? [10] : []) }
  }

  @Test(arguments: UInt64(1)...60)
  func beginningGapAndEndAddUpWithinTheLimit(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let limit = [1_024, 5_000, 40_000][Int(seed % 3)]
    let total = [limit - 9, limit, limit + 1, 3 * limit, 135_000][Int(seed % 5)]
    let maxLine = [10, 300, 30_000, 1_000_000][Int(seed % 4)]
    var whole: Bytes = []
    while whole.count < total {
      let count = min(Int(random.next() % UInt64(maxLine)), total) / 3
      whole += Bytes("\(whole.count)\(String(repeating: "€", count: count))\n".utf8)
    }
    whole = Bytes(String(decoding: whole.prefix(total - 3), as: UTF8.self).dropLast().utf8)
    whole += Bytes(repeating: UInt8(ascii: "."), count: total - whole.count)
    let step = 1 + Int(random.next() % 9_000)
    let writes = stride(from: 0, to: total, by: step).map {
      Write(.output, Bytes(whole[$0...].prefix(step)))
    }
    let (log, lines) = stored(writes, limit: limit)
    #expect(log.kept <= limit && log.kept == lines.reduce(0) { $0 + $1.size })
    guard total > limit else {
      #expect(text(lines) == whole && log.dropped == 0)
      return
    }
    let gap = try #require(lines.firstIndex { $0.stream == .system })
    let (beginning, end) = (text(lines[..<gap]), text(lines[(gap + 1)...]))
    #expect(whole.starts(with: beginning) && whole.suffix(end.count).elementsEqual(end))
    #expect(beginning.count > limit / 4 && end.count > limit / 5)
    #expect(log.dropped == total - beginning.count - end.count && lines[gap].dropped == log.dropped)
    #expect(lines[gap].text.hasPrefix("\(log.dropped) bytes of output were omitted"))
  }

  @Test func lastErrorSurvivesAnyAmountOfLaterOutput() {
    let filler = Write(.output, Bytes(String(repeating: "a file\n", count: 20_000).utf8))
    let error = Write(.error, Bytes("tar: No space left on device\n".utf8))
    let (log, _) = stored([filler, error, filler], limit: 1_024)
    #expect(log.lastError == "tar: No space left on device")
  }

  @Test(arguments: [
    ("", "No space left on device"),
    ("failed\n", "failed (the output also says: No space left on device)"),
    ("tar: No space left on device\n", "tar: No space left on device"),
  ])
  func fullDiskOnAnyLineIsPartOfTheError(standardError: String, summary: String) {
    let output = Write(.output, Bytes("cp: No space left on device\ndone\n".utf8))
    let (log, _) = stored([output, Write(.error, Bytes(standardError.utf8))], limit: 1_024)
    #expect(log.errorSummary == summary)
  }

  /// The shifts move both cuts through every part of the secret and of the key.
  @Test(arguments: [0, 7, 19, 31, 60, 110, 170])
  func noCutExposesAPartOfASecret(shift: Int) {
    let body = String(repeating: String(repeating: "K", count: 64) + "\n", count: 2)
    let key = "-----BEGIN PRIVATE KEY-----\n\(body)-----END PRIVATE KEY-----\n"
    let padding = String(repeating: "a", count: shift)
    let all = padding + String(repeating: "XYXYXYXYXYXYXYXY\n" + key, count: 400) + padding
    let (log, lines) = stored(
      [(.output, Bytes(all.utf8))], limit: 1_024, secret: "XYXYXYXYXYXYXYXY")
    let shown = String(decoding: text(lines.filter { $0.stream == .output }), as: UTF8.self)
    #expect(log.dropped > 0 && shown.contains("***"))
    #expect(!shown.contains("X") && !shown.contains("KK"), "\(shown)")
  }

  @Test func tailOfManySmallReadsKeepsItsLastBytes() {
    var tail = OutputTail(capacity: 20_000)
    let all = (0..<70_000).map { UInt8(truncatingIfNeeded: $0 / 3) }
    for index in all.indices { tail.append(all[index...index], order: UInt64(index), at: .epoch) }
    #expect(tail.skipped == 50_000 && tail.pieces.count <= OutputTail.maxReads)
    #expect(tail.pieces.flatMap(\.bytes) == all.suffix(20_000))
  }

  @Test(arguments: [HandlerEndReason.exited, .timedOut, .terminated])
  func followersLearnOfTheLimitAndGetTheEndBeforeTheOutcome(_ reason: HandlerEndReason) {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.logLimit = ByteCount(1_024) }
    worker.write(5, .output, (1...1_000).map { "\($0)\n" }.joined())
    // Lines that are held back must not block the handler.
    let consumed = worker.commands.map {
      if case .outputConsumed(5, let bytes) = $0 { bytes } else { UInt64(0) }
    }
    #expect(consumed.reduce(0, +) > 3_000)
    worker.run(2_500)
    var lines = worker.lines
    #expect(lines.first?.text == "1" && lines.last?.text.contains("close to its limit") == true)
    worker.acceptLogs()
    worker.end(5, reason, code: 1)
    lines += worker.lines
    #expect(lines.last?.text == "1000" && worker.endReports.isEmpty)
    worker.acceptLogs()
    let usage = worker.endReports.first?.usage
    #expect(usage?.logBytes == lines.reduce(0) { $0 + $1.size } && usage?.logBytes ?? .max <= 1_024)
  }

  @Test func logThatFailsItsAttemptStaysWithinItsLimit() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { ($0.logLimit, $0.failsAtLogLimit) = (ByteCount(1_024), true) }
    worker.write(5, .output, String(repeating: "abc\n", count: 256))
    let exit = HandlerExit(attempt: 5, reason: .output, exitCode: -1, signal: 9, droppedOutput: 10)
    worker.step(.report(.ended(exit)))
    #expect(worker.lines.last?.dropped == 266)
    worker.acceptLogs()
    #expect(worker.endReports.first?.failure?.reason == "OUTPUT_LIMIT")
    #expect(worker.endReports.first?.usage.logBytes ?? .max <= 1_024)
  }
}

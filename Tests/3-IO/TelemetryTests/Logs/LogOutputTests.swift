import Foundation
import Glibc
import Logging
import TestKit
import Testing
import Units

@testable import Telemetry

@Suite struct LogOutputTests {
  /// Stands in for standard error: a pipe, or a stream socket as the journal's is.
  private final class Stream {
    private var ends: [Int32] = [-1, -1]
    var descriptor: Int32 { ends[1] }

    init(isSocket: Bool = false) {
      _ = unsafe isSocket ? socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) : pipe(&ends)
      _ = fcntl(ends[0], F_SETFL, O_NONBLOCK)
    }

    deinit { for end in ends { close(end) } }

    /// As in JOURNAL_STREAM.
    func identity() throws -> String {
      let path = "/proc/\(getpid())/fd/\(descriptor)"
      let (process, output) = (Process(), Pipe())
      process.executableURL = URL(filePath: "/usr/bin/stat")
      process.arguments = ["-L", "--printf", "%d:%i", path]
      process.standardOutput = output
      try process.run()
      return String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    }

    func lines() -> [String] {
      var buffer = Bytes(repeating: 0, count: 1 << 20)
      let count = max(0, unsafe read(ends[0], &buffer, 1 << 20))
      return buffer[..<count].split(separator: 10).map { String(decoding: $0, as: UTF8.self) }
    }
  }

  private func output(
    _ format: LogFormat, _ stream: Stream, socket: String, journalStream: String? = nil
  ) -> LogOutput {
    LogOutput(format, identifier: "d", descriptor: stream.descriptor) {
      $0 == "JOURNAL_STREAM" ? journalStream : socket
    }
  }

  private let name = "@carillon-test-\(UUID().uuidString)"
  private let record = LogRecord(time: .epoch, level: .warning, message: "hello")

  @Test func autoMeansTheJournalOnlyIfTheStreamIsItsOwn() throws {
    let (stream, other) = (Stream(isSocket: true), Stream(isSocket: true))
    for (variable, format) in [
      (try stream.identity(), LogFormat.journal), (try other.identity(), .text), ("", .text),
      (nil, .text),
    ] as [(String?, LogFormat)] {
      #expect(output(.auto, stream, socket: name, journalStream: variable).format == format)
    }
  }

  @Test func withoutAJournalLinesGoToTheStream() throws {
    let stream = Stream(isSocket: true)
    output(.journal, stream, socket: name).write(record)
    output(.journal, stream, socket: name, journalStream: try stream.identity()).write(record)
    #expect(
      stream.lines() == [
        "\(Instant.epoch) warning".padding(toLength: 35, withPad: " ", startingAt: 0) + " hello",
        "<4>hello",
      ])
  }

  @Test(.timeLimit(.minutes(5)), arguments: [true, false])
  func stuckJournalHoldsNobodyUpAndEveryEntryIsAccountedFor(_ isSocket: Bool) throws {
    let (journal, stream) = (try MockSocket(name), Stream(isSocket: isSocket))
    let output = output(.journal, stream, socket: name)
    let long = LogRecord(time: .epoch, level: .info, message: String(repeating: "x", count: 500))
    for _ in 0..<2_000 { output.write(long) }
    let written = journal.received().count + stream.lines().count
    output.write(record)
    let after = journal.received().compactMap { MockSocket.fields(of: $0) }
    #expect(after.map { $0["CARILLON_DROPPED"] } == ["\(2_000 - written)", nil])
  }

  @Test func loggersFollowTheLevelOfTheirPart() {
    let (stream, levels) = (Stream(), LogLevels(.info))
    let handler = DaemonLogHandler(levels: levels, output: output(.text, stream, socket: name))
    let logger = Logger(label: "test") { _ in handler }
    var quiet = logger
    quiet.logLevel = .error
    func logged() -> [String] {
      for source in ["Node", "Worker"] { logger.debug("\(source)", source: source) }
      quiet.debug("quiet", source: "Worker")
      return stream.lines().map { String($0.dropFirst(36)) }
    }
    func at(_ seconds: Int64) -> Monotonic { Monotonic.zero + .seconds(seconds) }
    #expect(logged() == [] && levels.nextEnd == nil)
    levels.set(.debug, of: DaemonPart.allCases, until: at(10))
    levels.set(.trace, of: [.worker], until: at(20))
    #expect(logged() == ["Node", "Worker"] && logger.logLevel == .trace)
    #expect(levels.expire(at: at(9)) == [] && levels.nextEnd == at(10))
    #expect(levels.expire(at: at(10)) == [.node, .gateway, .daemon])
    #expect(logged() == ["Worker"] && levels.nextEnd == at(20))
    levels.set(.info, of: [.worker], until: at(30))
    #expect(logged() == [] && logger.logLevel == .info && levels.nextEnd == nil)
  }
}

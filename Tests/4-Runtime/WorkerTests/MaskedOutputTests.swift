import Masking
import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct MaskedOutputTests {
  private func worker(_ policy: MaskingPolicy? = nil) -> SimulatedWorker {
    var worker = SimulatedWorker.connected()
    worker.lease(1)
    worker.step(.masking(token: 1, Masker([Bytes("hunter2-x\n".utf8)], policy)))
    return worker
  }

  private func dots(_ count: Int) -> String { String(repeating: ".", count: count) }

  @Test func valueIsHiddenAcrossTheCutsOfLinesRedrawsAndKills() {
    var worker = worker(MaskingPolicy(defaults: false))
    var lines: [OutputLine] = []
    let long = dots(AttemptLog.maxLine - 4)
    for text in [long + "hunter2-x\n", "\r1% hunt", "er2-x password=kept\n", "hunter"] {
      worker.write(1, .output, text)
      lines += worker.lines
      for _ in 0..<2 {
        worker.advance(510)
        lines += worker.lines
      }
    }
    worker.end(1, .timedOut, signal: 9)
    #expect((lines + worker.lines).map(\.text).joined() == long + "***\r1% *** password=kept***")
  }

  @Test func hiddenBytesDoNotBlockTheHandler() {
    var worker = worker()
    worker.write(1, .output, "password=" + dots(60_003))
    #expect(worker.commands == [.outputConsumed(attempt: 1, bytes: 60_000)])
  }

  @Test(arguments: [HandlerStream.error, .events])
  func errorIsMaskedBeforeItIsShortened(stream: HandlerStream) {
    var worker = worker()
    let text = dots(994) + (stream == .error ? "hun\u{1B}[0mter2-x" : "hunter2-x")
    worker.write(1, stream, stream == .error ? text : #"{"error":"\#(text)"}"#)
    worker.end(1, code: 1)
    if stream == .error { worker.acceptLogs() }
    #expect(worker.endReports.first?.failure?.error == dots(994) + "***")
  }

  @Test func progressIsMaskedAndPatternsLeaveAResultAlone() throws {
    var worker = worker()
    worker.write(1, .events, #"{"progress":5,"message":"at hunter2-x"}"# + "\n")
    #expect(
      worker.changes == [
        .progress(execution: "E1", token: 1, .init(percent: 5, message: "at ***", line: 1))
      ])
    worker.write(1, .result, #"{"password":"kept"}"#)
    worker.end(1)
    #expect(try #require(worker.endReports.first).result == Bytes(#"{"password":"kept"}"#.utf8))
  }

  @Test(
    arguments: [
      (.result, #"{"a":"hunter2-x_logs"}"#), (.result, "hunter2-x"),
      (.events, #"{"name":"hunter2-x!"}"#), (.events, #"{"name":"a","key":"hunter2-x"}"#),
      (.events, #"{"name":"a","payload":["h\u0075nter2-x"]}"#),
      (.events, #"{"hold":{"scope":"key","name":"hunter2-x","seconds":1}}"#),
    ] as [(HandlerStream, String)])
  func aSecretInAReportFailsTheAttemptWithoutARetry(stream: HandlerStream, text: String) throws {
    var worker = worker()
    for character in text { worker.write(1, stream, String(character)) }
    worker.end(1)
    #expect(!worker.lines.contains { $0.text.contains("nter2") })
    worker.acceptLogs()
    let report = try #require(worker.endReports.first)
    let failure = try #require(report.failure)
    #expect(failure.error.contains("one of the job's secrets") && !failure.error.contains("nter2"))
    #expect(failure.retryRequest == .final && report.result.isEmpty && report.events.isEmpty)
  }

  @Test func lostAttemptReportsNoUncheckedResult() {
    var worker = worker()
    worker.write(1, .result, #""hunter2-x""#)
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    #expect(worker.endReports.map(\.result) == [[]])
  }
}

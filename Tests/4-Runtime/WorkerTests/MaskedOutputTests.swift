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

  @Test func resultEventsAndProgress() throws {
    var worker = worker()
    worker.write(1, .events, #"{"progress":5,"message":"at hunter2-x"}"# + "\n")
    #expect(
      worker.changes == [
        .progress(execution: "E1", token: 1, .init(percent: 5, message: "at ***", line: 1))
      ])
    worker.write(1, .events, #"{"name":"a.b","key":"hunter2-x","payload":["hunter2-x"]}"#)
    for part in [#"{"a":"hunt"#, #"er2-x","password":"kept"}"#] { worker.write(1, .result, part) }
    worker.end(1)
    let report = try #require(worker.endReports.first)
    #expect(report.result == Bytes(#"{"a":"***","password":"kept"}"#.utf8))
    #expect(
      report.events == [
        EmittedEvent(name: "a.b", key: "***", payload: Bytes(#"["***"]"#.utf8), line: 2)
      ])
  }

  @Test func lostAttemptReportsNoUncheckedResult() {
    var worker = worker()
    worker.write(1, .result, #""hunter2-x""#)
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    #expect(worker.endReports.map(\.result) == [[]])
  }
}

import Messages
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct LogExcerptTests {
  /// Each line is ten bytes long, including its line break.
  private func page(_ numbers: Range<Int>) -> ListLogsResponse {
    ListLogsResponse(
      lines: numbers.map {
        LogLine(offset: UInt64($0) * 10, stream: .stdout, text: "line \(1_000 + $0)")
      })
  }

  /// The pages may be the same, overlap, touch or leave a gap.
  @Test(arguments: [100, 70, 50, 20], [2_000, 1_000, 200])
  func outputIsWholeOrSaysWhatIsLeftOut(pageLines: Int, maxBytes: Int) {
    let excerpt = LogExcerpt(
      head: page(0..<pageLines), tail: page(100 - pageLines..<100), of: "E", maxBytes: maxBytes)
    let lines = String(decoding: excerpt.text, as: UTF8.self).split(separator: "\n")
    let kept = min(100, 2 * pageLines, maxBytes / 10)
    #expect(lines.first == "line 1000" && lines.last == "line 1099")
    #expect(lines.count { $0.hasPrefix("line") } == kept && Set(lines).count == lines.count)
    let gaps = lines.filter { $0.hasPrefix("[") }.map { $0.prefix { $0 != " " } }
    #expect(gaps == (kept == 100 ? [] : ["[\((100 - kept) * 10)"]))
  }

  @Test func aLogThatLostItsEndIsNotCalledTheEnd() {
    var log = page(0..<3)
    log.lines.append(LogLine(offset: 30, stream: .system, text: "left out", droppedBytes: 9))
    #expect(LogExcerpt(endOf: log).part == .beforeLimit)
    log.lines += page(4..<5).lines
    #expect(LogExcerpt(endOf: log).part == .end)
    log.open = true
    #expect(LogExcerpt(endOf: log).part == .soFar)
  }
}

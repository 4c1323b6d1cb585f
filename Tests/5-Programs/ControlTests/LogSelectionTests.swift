import Messages
import Testing

@testable import Control

struct LogSelectionTests {
  @Test(arguments: [
    ("web1", "web1/stop", true), ("stop", "web1/stop", true), ("web1/stop", "all/web1/stop", true),
    ("web1", "web10/stop", false), ("web1/stop", "web1", false),
    ("web1/stop", "web1/x/stop", false),
    ("resize", "resize#12", true), ("resize#1", "resize#12", false), ("web1", "", false),
    ("/var/log", "clean//var/log", true),
  ])
  func partSelectsWholeConsecutiveNames(wanted: String, part: String, isSelected: Bool) {
    #expect(LogSelection(part: wanted).contains(LogLine(part: part)) == isSelected)
  }

  @Test func redrawnLinesOfDifferentPartsAreNotJoined() {
    let lines = [
      LogLine(offset: 0, text: "1%\r", execution: "A", part: "a"),
      LogLine(offset: 3, text: "9%\r", attempt: 0, execution: "B", part: "b\u{1B}"),
    ]
    #expect(
      LogPrinter(text: true).joined(lines).map(LogText.line) == ["    a | 1%", "    b\\x1b | 9%"])
  }
}

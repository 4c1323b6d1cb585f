internal import Glibc
internal import Messages
internal import Notifications

/// The result of searching one page of a log.
struct LogSearchPage: Sendable {
  private(set) var matches: [LogLine] = []
  private(set) var bytes: UInt64 = 0
  /// The reasons why some of the output could not be searched.
  private(set) var gaps: [String] = []
  /// The capacity that remains in the response after `matches`.
  private(set) var room: (matches: Int, bytes: Int)
  /// If the response became full before the end of the page, the number of lines up to that point.
  private(set) var fittingLines: Int?
  let nextToken: String

  init(_ page: ListLogsResponse, _ request: SearchLogsRequest, room: (matches: Int, bytes: Int)) {
    (self.room, nextToken) = (room, page.nextPageToken)
    // Unlike lower case, upper case has one form for σ and ς, and for ß and ss.
    func fold(_ text: String) -> String { request.matchCase ? text : text.uppercased() }
    let wanted = fold(request.text)
    for (index, var line) in page.lines.enumerated() {
      guard self.room.matches > 0, self.room.bytes > 0 else {
        fittingLines = index
        return
      }
      if line.stream == .system, line.text.hasPrefix(LogReader.unreadable) {
        gaps.append(line.text)
        continue
      }
      bytes += UInt64(line.text.utf8.count)
      // Colors may interrupt the text, and a line that was redrawn has several states.
      let states =
        line.text.hasControlBytes
        ? PlainText.lines(line.text).split(separator: "\n").map(String.init) : [line.text]
      // Swift passes both strings with a terminator, and neither of them contains another NUL.
      let found = states.last { unsafe strstr(fold($0), wanted) != nil }
      guard let found else { continue }
      line.text = found
      matches.append(line)
      self.room = (self.room.matches - 1, self.room.bytes - found.utf8.count)
    }
    if gaps.isEmpty, page.truncated { gaps = ["some of its output was dropped or deleted"] }
  }
}

extension String {
  var hasControlBytes: Bool { utf8.contains { $0 < 0x20 && $0 != 0x09 } }
}

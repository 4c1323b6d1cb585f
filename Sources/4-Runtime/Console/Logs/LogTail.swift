import Messages
import Units

/// The last lines of a log before a given position, and the position from which to read
/// earlier lines.
struct LogTail {
  /// A page of ListLogs, without the lines at or after the offset `below`. Pages consist of whole
  /// chunks, which may have far more lines than the first view should show.
  struct Place: Hashable {
    var token = ""
    var below: UInt64?

    init(token: String = "", below: UInt64? = nil) { (self.token, self.below) = (token, below) }

    init(_ input: Parameters) { self.init(token: input["before"], below: UInt64(input["below"])) }

    func added(to link: Link) -> Link {
      link.with("before", token).with("below", below.map { String($0) } ?? "")
    }
  }

  private(set) var lines: [LogLine] = []
  /// The position of the earlier lines, or nil if the log begins with `lines`.
  private(set) var earlier: Place?
  /// The offset of the next line, if `lines` were read around an offset and more follow.
  private(set) var later: UInt64?
  private(set) var followPosition = ""
  /// Whether a joint log may still grow.
  private(set) var isOpen = false

  /// Reads the end of a joint log, whose pages are measured in lines. It makes at most eight calls.
  init(
    jointBefore place: Place, maximum: Int, bytes: Int,
    list: (_ token: String, _ lines: UInt32) async throws -> ListLogsResponse
  ) async throws {
    var (token, room) = (place.token, bytes)
    for _ in 0..<8 {
      let page = try await list(token, UInt32(min(1_000, maximum - lines.count)))
      if token.isEmpty { (followPosition, isOpen) = (page.followPosition, page.open) }
      lines.insert(contentsOf: page.lines, at: 0)
      room -= page.lines.reduce(0) { $0 + $1.text.utf8.count }
      token = page.nextPageToken
      if token.isEmpty || lines.count >= maximum || room <= 0 { break }
    }
    earlier = token.isEmpty ? nil : Place(token: token)
  }

  /// Reads until it has `maximum` lines or `bytes` of text. It makes at most three calls.
  init(
    before place: Place, maximum: Int, bytes: Int,
    list: (_ token: String, _ chunks: UInt32) async throws -> ListLogsResponse
  ) async throws {
    var (place, room) = (place, bytes)
    // A chunk may have one line or a thousand, so the page size grows.
    for chunks: UInt32 in [2, 16, 200] {
      let page = try await list(place.token, chunks)
      if followPosition.isEmpty { followPosition = page.followPosition }
      let wanted = page.lines.filter { $0.offset < place.below ?? .max }
      var start = wanted.count
      while start > 0, lines.count + wanted.count - start < maximum, room > 0 {
        start -= 1
        room -= wanted[start].text.utf8.count
      }
      // Lines with the same offset stay together, because a position cannot separate them.
      while start > 0, start < wanted.count, wanted[start - 1].offset >= wanted[start].offset {
        start -= 1
      }
      lines.insert(contentsOf: wanted[start...], at: 0)
      if start > 0 {
        earlier = Place(token: place.token, below: lines.first?.offset)
        return
      }
      place.token = page.nextPageToken
      earlier = place.token.isEmpty ? nil : place
      if earlier == nil || lines.count >= maximum || room <= 0 { return }
    }
  }

  /// Reads up to 100 lines on each side of an offset, with at most seven calls in a log of any length.
  init(
    around offset: UInt64,
    list: (_ token: String, _ chunks: UInt32, _ tail: Bool) async throws -> ListLogsResponse
  ) async throws {
    // ListLogs has no field for an offset, but its page tokens begin with one: see `LogPage`.
    func token(tail: Bool) async throws -> String {
      let sample = try await list("", 1, tail).nextPageToken
      return sample.isEmpty ? "" : RecordID(offset &+ 2).text + sample.suffix(13)
    }
    let back = try await token(tail: true)
    self = try await LogTail(
      before: Place(token: back, below: offset &+ 1), maximum: 100, bytes: 16 << 10
    ) {
      try await list($0, $1, true)
    }
    // The chunk with the offset has later lines too.
    let (own, next) = (
      try await list(back, 1, true), try await list(token(tail: false), 101, false)
    )
    var room = 16 << 10
    for (index, line) in (own.lines + next.lines).filter({ $0.offset > offset }).enumerated() {
      guard index < 100, room > 0 else {
        later = line.offset
        return
      }
      lines.append(line)
      room -= line.text.utf8.count
    }
  }
}

internal import Messages
internal import Scheduler
internal import Units

/// The page of a forecast that a request selects.
struct ForecastPage: Hashable, Sendable {
  /// The last position before the page.
  let after: Forecast.Position
  /// The exclusive end of the range. The token carries it, so that a range starting now has the
  /// same end on every page.
  let end: Instant
  let size: Int
  /// A hash of the request's range and filter. A token is valid only for the same selection.
  private let list: UInt64

  static let defaultSize = 50
  static let maxItems = 1_000
  /// The forecast is limited because counting a schedule's runs up to a time takes one step per
  /// day.
  static let furthestDays: Int64 = 1_100

  init(_ request: ForecastRequest, now: Instant) throws(Failure) {
    guard request.pageSize <= ForecastPage.maxItems else {
      throw .field(
        "page_size", .fieldInvalid,
        "page size \(request.pageSize) is too large: the limit is \(ForecastPage.maxItems)")
    }
    size = request.pageSize == 0 ? ForecastPage.defaultSize : Int(request.pageSize)
    let selection = ForecastRequest(range: request.range ?? TimeRange(), filter: request.filter)
    list = Hash128(of: selection.encoded()).low
    if request.pageToken.isEmpty {
      let start = request.range?.startTime ?? now
      after = Forecast.Position(due: start, schedule: .none)
      end = request.range?.endTime ?? max(start, now) + .hours(24)
      guard start <= end else {
        throw .field(
          "range.end_time", .fieldInvalid,
          "the end time must not be before the start time (\(start))")
      }
    } else {
      (after, end) = try ForecastPage.read(request.pageToken, of: list)
    }
    guard end <= now + .hours(24 * ForecastPage.furthestDays) else {
      throw .field(
        "range.end_time", .fieldInvalid,
        "the end time must be within \(ForecastPage.furthestDays) days from now")
    }
  }

  /// Returns the token for the page that follows `last`.
  func token(after last: Forecast.Position) -> String {
    let words = [
      UInt64(bitPattern: last.due.microseconds), last.schedule.rawValue,
      UInt64(bitPattern: end.microseconds),
    ]
    let text = words.map { RecordID($0).text }.joined()
    return text + RecordID(Hash128(of: Bytes(text.utf8), seed: list).low).text
  }

  private static func read(
    _ token: String, of list: UInt64
  ) throws(Failure) -> (Forecast.Position, Instant) {
    let bytes = token.utf8.count == 52 ? Bytes(token.utf8) : []
    let words = stride(from: 0, to: bytes.count, by: 13).compactMap {
      RecordID(text: String(decoding: bytes[$0..<$0 + 13], as: UTF8.self))?.rawValue
    }
    guard words.count == 4, words[3] == Hash128(of: bytes[..<39], seed: list).low,
      let due = Int64(exactly: words[0]), let end = Int64(exactly: words[2]), due <= end
    else {
      throw .field(
        "page_token", .pageTokenInvalid,
        """
        the page token is invalid, or belongs to a forecast with another filter or range: start \
        again from the first page
        """)
    }
    return (
      Forecast.Position(due: Instant(microseconds: due), schedule: RecordID(words[1])),
      Instant(microseconds: end)
    )
  }
}

import Messages
import Units

/// The time range that a list is limited to: `time=1h`, or `time=between` with `from` and `until`.
struct TimeWindow {
  private static let presets = [
    ("", "Any time"), ("15m", "Last 15 minutes"), ("1h", "Last hour"), ("24h", "Last 24 hours"),
    ("7d", "Last 7 days"), ("30d", "Last 30 days"), ("between", "Custom range…"),
  ]
  private static let pinName = "page.start"

  private let input: Parameters
  private(set) var start: Instant?
  private(set) var end: Instant?
  private(set) var problem: Failure?

  init(_ input: Parameters, now: Instant) {
    self.input = input
    do { try read(now) } catch { problem = error }
  }

  private mutating func read(_ now: Instant) throws(Failure) {
    if input["time"] == "between" {
      (start, end) = (try input.moment("from"), try input.moment("until"))
      if let start, let end, end <= start {
        throw .field("until", .fieldInvalid, "the end must be later than the start")
      }
    } else if !input["time"].isEmpty {
      guard let duration = TimeSpan(text: input["time"]), duration > .zero, duration < now - .epoch
      else {
        throw .field("time", .fieldInvalid, "choose a range, or use a duration such as 90m or 2d")
      }
      let pinned = input["page"].isEmpty ? nil : Instant(stamp: input[TimeWindow.pinName])
      // Rounding to whole minutes keeps the page's links stable between refreshes.
      start = pinned ?? Instant(seconds: (now - duration).seconds / 60 * 60)
    }
  }

  func terms(_ field: String) -> [String] {
    [
      FilterText.term(field, start?.stamp ?? "", ">="),
      FilterText.term(field, end?.stamp ?? "", "<"),
    ]
  }

  /// Adds the start time to a link. A page token is valid only with the same filter, so later pages
  /// must keep the start time of the first.
  func pinning(_ link: Link) -> Link { link.with(TimeWindow.pinName, start?.stamp ?? "") }

  var html: HTML {
    func moment(_ name: String, _ label: String) -> HTML {
      let isWrong = problem?.violations.contains { $0.field == name } == true
      let state: HTML = isWrong ? #" aria-invalid="true" aria-describedby="filter-problem""# : ""
      let control = HTML.timeInput(
        name, #"id="by-\#(name)" name="\#(name)"\#(state)"#, input[name].filter { $0 != "Z" },
        offset: input[name + ".offset"])
      return #"<div class="between"><label for="by-\#(name)">\#(label)</label>\#(control)</div>"#
    }
    return SearchBar(input).choice("time", "Time", TimeWindow.presets) + moment("from", "From")
      + moment("until", "Until")
  }
}

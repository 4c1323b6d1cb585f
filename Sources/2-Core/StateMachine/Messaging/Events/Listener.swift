import Messages
public import Units

/// A module's handler that is started by events.
public struct Listener: Sendable, Hashable {
  /// The events to listen to, such as `vm.created`, `vm.*` (one more part) or `vm.**` (one or more
  /// parts).
  public var pattern: String
  /// The job that runs the handler. Its id identifies the listener in chains.
  public var job: RecordID
  var options = ListenerOptions()

  public init(pattern: String, job: RecordID) {
    self.pattern = pattern
    self.job = job
  }

  var reenter: UInt32 {
    get { options.reenter }
    set { options.reenter = newValue }
  }

  func matches(_ event: EventRecord, work: inout Int) -> Bool {
    EventPattern.matches(pattern, event.name) && passesFilter(event, work: &work)
  }

  func passesFilter(_ event: EventRecord, work: inout Int) -> Bool {
    if event.isPing, options.matcher?.asksForPings != true { return false }
    return options.matcher?.matches(event, work: &work) ?? true
  }
}

/// A listener's options in a manifest, apart from its events and its job.
struct ListenerOptions: Sendable, Hashable {
  /// A matcher that has only a predicate, or nil if the listener has no filter.
  private(set) var matcher: EventMatcher?
  var coalesces = false
  /// How many times a chain that has already passed through the listener may start it again.
  var reenter: UInt32 = 0

  static let keys = [
    ManifestKey(
      "filter", .text(maximum: Filter.maxBytes), "all events",
      "A filter that selects the events that start the listener, such as `payload.size > 10`.",
      since: .v9),
    ManifestKey(
      "coalesce", .flag, "`false`",
      """
      Whether to keep at most one unfinished execution for each event key. When that execution ends, \
      one more starts with the newest event that arrived in the meantime.
      """,
      since: .v9),
    ManifestKey(
      "reenter", .number(0...1_000), "0",
      """
      How many more times the listener may run for events that its own execution caused, directly or \
      through other listeners. The default prevents loops.
      """,
      since: .v9),
  ]

  init() {}

  init(_ item: ManifestObject) throws(Refusal) {
    guard setPredicate(try item.text("filter") ?? "") else {
      throw .badFilter(item.field("filter"))
    }
    coalesces = try item.flag("coalesce") ?? false
    reenter = UInt32(try item.number("reenter") ?? 0)
  }

  var predicate: String { matcher?.filter.predicate ?? "" }

  /// Returns the manifest keys whose values differ.
  func differences(from old: ListenerOptions) -> [String] {
    (predicate.utf8.elementsEqual(old.predicate.utf8) ? [] : ["filter"])
      + (coalesces == old.coalesces ? [] : ["coalesce"])
      + (reenter == old.reenter ? [] : ["reenter"])
  }

  /// Returns false if the text is not a valid filter.
  private mutating func setPredicate(_ text: String) -> Bool {
    guard !text.isEmpty else { return true }
    matcher = try? EventMatcher(EventFilter(predicate: text, includeSystem: true), field: "")
    return matcher != nil
  }

  func write(to record: inout RecordWriter) {
    record.text(predicate)
    record.flag(coalesces)
    record.number(UInt64(reenter))
  }

  init(from record: inout RecordReader) {
    if !setPredicate(record.text()) { record.fail() }
    coalesces = record.flag()
    reenter = UInt32(clamping: record.number())
  }
}

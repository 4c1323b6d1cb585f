import Messages
public import Units

/// A job that is started by events.
public struct Listener: Sendable, Hashable {
  /// The events to listen to, such as `vm.created`, `vm.*` (one more part) or `vm.**` (one or more
  /// parts).
  public var pattern: String
  /// The job that runs the handler. Its id identifies the listener in chains.
  public var job: RecordID
  package var options = ListenerOptions()

  public init(pattern: String, job: RecordID) {
    self.pattern = pattern
    self.job = job
  }

  /// Returns the listener that a job defines with `event`, still without the job's id.
  init?(_ job: Job) {
    guard !job.event.isEmpty else { return nil }
    self.init(pattern: job.event, job: .none)
    guard options.setPredicate(job.filter) else { return nil }
    (options.coalesces, options.reenter) = (job.coalesce, job.reenter)
    options.includesParts = job.withEditionDefaults.includeParts ?? true
  }

  /// Validates the fields that make a job a listener.
  /// - Parameter field: returns the path of a field in the request, given its name in the API.
  static func check(_ job: Job, field: (String) -> String) throws(Refusal) {
    guard !job.event.isEmpty else {
      guard let option = FieldTable.listening.first(where: { !$0.isSame(job, Job()) }) else {
        return
      }
      throw .meaningless(field(option.path))
    }
    if let refusal = Names.refuse(pattern: job.event, field("event")) { throw refusal }
    try Bounds.check(text: job.filter, field("filter"), Filter.maxBytes)
    if Listener(job) == nil { throw .badFilter(field("filter")) }
    guard job.reenter <= 1_000 else {
      throw .outOfRange(field("reenter"), value: Int64(job.reenter), minimum: 0, maximum: 1_000)
    }
    if job.coalesce, job.deduplication != nil {
      throw .exclusive(field("deduplication"), other: "coalesce")
    }
    if !job.payloadSchema.isEmpty, job.parameters == nil {
      throw .badLaunch(field("payload_schema"), rule: .listenerSchemaWithoutParameters, text: "")
    }
  }

  package var reenter: UInt32 {
    get { options.reenter }
    set { options.reenter = newValue }
  }
}

/// A listener's options, apart from its events and its job.
package struct ListenerOptions: Sendable, Hashable {
  /// A matcher that has only a predicate, or nil if the listener has no filter.
  package private(set) var matcher: EventMatcher?
  package var coalesces = false
  /// How many times a chain that has already passed through the listener may start it again.
  package var reenter: UInt32 = 0
  /// Whether the events of a run's hosts start the listener too.
  package var includesParts = true

  /// The keys that manifests had before these options became fields of a job.
  static let keys = [
    ManifestKey("filter", .text(maximum: Filter.maxBytes), "", ""),
    ManifestKey("coalesce", .flag, "", ""),
    ManifestKey("reenter", .number(0...1_000), "", ""),
  ]

  package init() {}

  init(_ item: ManifestObject) throws(Refusal) {
    guard setPredicate(try item.text("filter") ?? "") else {
      throw .badFilter(item.field("filter"))
    }
    coalesces = try item.flag("coalesce") ?? false
    reenter = UInt32(try item.number("reenter") ?? 0)
  }

  package var predicate: String { matcher?.filter.predicate ?? "" }

  /// Returns the manifest keys whose values differ.
  package func differences(from old: ListenerOptions) -> [String] {
    (predicate.utf8.elementsEqual(old.predicate.utf8) ? [] : ["filter"])
      + (coalesces == old.coalesces ? [] : ["coalesce"])
      + (reenter == old.reenter ? [] : ["reenter"])
      + (includesParts == old.includesParts ? [] : ["includeParts"])
  }

  /// Returns false if the text is not a valid filter.
  fileprivate mutating func setPredicate(_ text: String) -> Bool {
    guard !text.isEmpty else { return true }
    matcher = try? EventMatcher(EventFilter(predicate: text, includeSystem: true), field: "")
    return matcher != nil
  }

  package func write(to record: inout RecordWriter) {
    record.text(predicate)
    record.byte((coalesces ? 1 : 0) | (includesParts ? 0 : 2))
    record.number(UInt64(reenter))
  }

  package init(from record: inout RecordReader) {
    if !setPredicate(record.text()) { record.fail() }
    let flags = record.byte()
    (coalesces, includesParts) = (flags & 1 != 0, flags & 2 == 0)
    reenter = UInt32(clamping: record.number())
  }
}

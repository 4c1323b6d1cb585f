public import Messages
import Units

/// Selects events for a subscriber, a consumer, a listener or a replay. It compares bytes rather
/// than Unicode characters, so it is safe to use in apply.
public struct EventMatcher: Sendable, Hashable {
  public let filter: EventFilter
  package let predicate: Filter

  /// Limits on the name patterns of one filter. Each segment of a name becomes a node in the
  /// subscriber index, and every stored event is compared with every name.
  private static let maxNames = (count: 256, bytes: 16 << 10)
  /// The maximum length of a source or a key in a filter. No event has a longer one.
  private static let maxOriginBytes = 4 << 10

  /// - Parameter field: the path of the filter in its request.
  public init(_ filter: EventFilter?, field: String) throws(Refusal) {
    let filter = filter ?? EventFilter()
    try EventMatcher.checkSizes(filter, field: field)
    for (index, name) in filter.names.enumerated() {
      if let refusal = Names.refuse(pattern: name, "\(field).names[\(index)]") { throw refusal }
    }
    guard let matcher = try? EventMatcher(parsing: filter, field: field) else {
      throw .badFilter("\(field).predicate")
    }
    self = matcher
  }

  /// Validates only the predicate, and throws a descriptive error. A name that is not a valid
  /// pattern matches nothing.
  public init(parsing filter: EventFilter, field: String) throws(Failure) {
    self.filter = filter
    predicate = try Filter(
      parsing: filter.predicate, fields: EventFields.all, readsShortNames: true,
      at: "\(field).predicate")
  }

  /// Validates the predicate before the request is logged, because a `Refusal` cannot describe a
  /// syntax error.
  public static func check(_ filter: EventFilter?, field: String) throws(Failure) {
    if let filter { _ = try EventMatcher(parsing: filter, field: field) }
  }

  public static func checkSizes(_ filter: EventFilter, field: String) throws(Refusal) {
    guard filter.names.count <= maxNames.count else {
      throw .tooMany("\(field).names", count: filter.names.count, maximum: maxNames.count)
    }
    for (name, bytes, limit) in [
      ("names", filter.names.reduce(0) { $0 + $1.utf8.count }, maxNames.bytes),
      ("source", filter.source.utf8.count, maxOriginBytes),
      ("key", filter.key.utf8.count, maxOriginBytes),
    ] where bytes > limit {
      throw .textTooLong("\(field).\(name)", bytes: bytes, maximum: limit)
    }
  }

  package var asksForPings: Bool { predicate.asksForPings }

  public var hasPredicate: Bool { !predicate.isEmpty }

  /// Whether system events can match. A filter with names matches the system events that it names.
  public var includesSystem: Bool { filter.includeSystem || !filter.names.isEmpty }

  public var matchesAll: Bool {
    (filter.names.isEmpty ? filter.includeSystem : filter.names.contains("**"))
      && filter.source.isEmpty && filter.key.isEmpty && !hasPredicate
  }

  /// Returns whether events with this name can match.
  public func covers(name: String, isSystem: Bool) -> Bool {
    guard !filter.names.isEmpty else { return !isSystem || filter.includeSystem }
    return filter.names.contains { EventPattern.matches($0, name) }
  }

  /// Returns whether the filter may treat two job names differently in the fields that name a job.
  package func separates(_ old: String, _ new: String) -> Bool {
    func onlyName(in text: Bytes, _ op: Filter.Operator = .equal) -> String? {
      // The key of a schedule's event is JOB/SCHEDULE.
      let name = String(decoding: text.prefix { $0 != UInt8(ascii: "/") }, as: UTF8.self)
      let found = [old, new].filter { Glob.matches(op == .has ? "*\(name)*" : name, $0) }
      return found.count == 1 ? found[0] : nil
    }
    let path = [PayloadTerm.Step.key(Bytes("job".utf8))]
    let ofJob = predicate.payloadPaths.nodes.flatMap(\.terms).filter { $0.path == path }
    func holds(_ term: Filter.Term, for name: String) -> Bool? {
      let own: Bytes = ["key", "source"].contains(term.field) ? Bytes(term.text.utf8) : []
      let text = ofJob.first { $0.bit == term.payloadBit }?.text ?? own
      return onlyName(in: text, term.op).map { ($0 == name) != (term.op == .notEqual) }
    }
    let left = [old, new].map { name in predicate.expression.remainder { holds($0, for: name) } }
    let origins = [filter.key, filter.source].compactMap { onlyName(in: Bytes($0.utf8)) }
    return left[0] != left[1] || !origins.isEmpty
  }

  /// Compares bytes, because strings that are equivalent in Unicode can still select different
  /// events.
  public static func == (left: EventMatcher, right: EventMatcher) -> Bool {
    left.filter.encoded() == right.filter.encoded()
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(filter) }
}

/// The fields that an event filter can use.
package enum EventFields {
  package static let all: [Filter.Field] = [
    "name", "source", "key", .init("system", .flag), .init("time", .time), "headers.", "labels.",
    .init("offset", .number), .init("payload", .json),
  ]

  /// Compares a name with a lower-case header name, ignoring the case of ASCII letters.
  package static func isHeader(_ name: some Sequence<UInt8>, _ header: String) -> Bool {
    name.elementsEqual(header.utf8) { (Names.isCapital($0) ? $0 | 0x20 : $0) == $1 }
  }
}

extension Filter {
  /// Whether the filter has the term `headers.x-github-event = ping`.
  var asksForPings: Bool {
    terms.contains {
      !$0.isNegated && ($0.op == .equal || $0.op == .has) && $0.text == "ping"
        && EventFields.isHeader($0.field.utf8, "headers.\(HookHeaders.gitHubEvent)")
    }
  }
}

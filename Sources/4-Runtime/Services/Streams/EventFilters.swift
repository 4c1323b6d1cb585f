internal import Definitions
internal import Messages
internal import StateMachine

/// An index of the subscribers' filters. Filters that do not match an event add nothing to the cost
/// of finding its subscribers.
struct EventFilters: Sendable {
  /// The source and key that a filter requires. Nil matches any value.
  private struct Origin: Hashable {
    var source: String?
    var key: String?

    /// Compares bytes, as `EventMatcher` does.
    static func == (left: Origin, right: Origin) -> Bool {
      (left.source ?? "").utf8.elementsEqual((right.source ?? "").utf8)
        && (left.key ?? "").utf8.elementsEqual((right.key ?? "").utf8)
    }
  }

  private typealias Index = [Origin: PatternIndex<UInt64>]

  /// Filters that include the runtime's own events.
  private var all: Index = [:]
  /// The other filters.
  private var plain: Index = [:]
  private var members: Set<UInt64> = []
  /// The filters with a predicate, which the index alone cannot evaluate.
  private(set) var predicates: [UInt64: EventMatcher] = [:]

  var ids: [UInt64] { members.sorted() }

  mutating func insert(_ id: UInt64, _ matcher: EventMatcher) {
    members.insert(id)
    if matcher.hasPredicate { predicates[id] = matcher }
    change(matcher) { index, pattern in index.insert(id, under: pattern) }
  }

  mutating func remove(_ id: UInt64, _ matcher: EventMatcher) {
    members.remove(id)
    predicates[id] = nil
    change(matcher) { index, pattern in index.remove(id, under: pattern) }
  }

  private mutating func change(
    _ matcher: EventMatcher, _ body: (inout PatternIndex<UInt64>, String) -> Void
  ) {
    let filter = matcher.filter
    let origin = Origin(
      source: filter.source.isEmpty ? nil : filter.source,
      key: filter.key.isEmpty ? nil : filter.key)
    let names = filter.names
    func change(_ index: inout Index) {
      for name in names.isEmpty ? ["**"] : names { body(&index[origin, default: .init()], name) }
      if index[origin]?.isEmpty == true { index[origin] = nil }
    }
    if matcher.includesSystem { change(&all) } else { change(&plain) }
  }

  /// Returns the subscribers whose filters match, ignoring predicates, in the order in which they
  /// were inserted.
  func subscribers(of event: EventRecord) -> [UInt64] {
    var found: Set<UInt64> = []
    for source in event.source.isEmpty ? [nil] : [nil, event.source] {
      for key in event.key.isEmpty ? [nil] : [nil, event.key] {
        let origin = Origin(source: source, key: key)
        found.formUnion(all[origin]?.items(for: event.name) ?? [])
        if !event.isSystem { found.formUnion(plain[origin]?.items(for: event.name) ?? []) }
      }
    }
    return found.sorted()
  }
}

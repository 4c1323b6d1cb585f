internal import Messages
internal import StateMachine

/// An index of subscribers' filters. Finding the subscribers of an event costs no more with more
/// filters that do not match.
struct EventFilters {
  /// The source and key that a filter asks for; nil for any.
  private struct Origin: Hashable {
    var source: String?
    var key: String?
  }

  private typealias Index = [Origin: PatternIndex<UInt64>]

  /// Filters that include the runtime's own events.
  private var all: Index = [:]
  /// The other filters.
  private var plain: Index = [:]

  /// Each part of a name is a node of the index, and stored events are compared with each name.
  private static let mostNames = (count: 256, bytes: 16 << 10)
  /// Of a source or a key, which are hashed for each name. No event has a longer one.
  private static let mostOriginBytes = 4 << 10

  static func check(_ filter: EventFilter?) throws(Failure) {
    guard let filter else { return }
    let count = filter.names.count
    guard count <= mostNames.count else {
      throw Refusal.tooMany("filter.names", count: count, most: mostNames.count).clientFailure
    }
    for (field, bytes, most) in [
      ("filter.names", filter.names.reduce(0) { $0 + $1.utf8.count }, mostNames.bytes),
      ("filter.source", filter.source.utf8.count, mostOriginBytes),
      ("filter.key", filter.key.utf8.count, mostOriginBytes),
    ] where bytes > most {
      throw Refusal.textTooLong(field, bytes: bytes, most: most).clientFailure
    }
  }

  static func matches(_ event: Event, _ filter: EventFilter?) -> Bool {
    guard let filter else { return !event.system }
    if event.system && !includesSystem(filter) { return false }
    if !filter.source.isEmpty && filter.source != event.source { return false }
    if !filter.key.isEmpty && filter.key != event.key { return false }
    return filter.names.isEmpty || filter.names.contains { EventPattern.matches($0, event.name) }
  }

  /// A filter with names gets the runtime's own events if it names them.
  private static func includesSystem(_ filter: EventFilter?) -> Bool {
    filter.map { $0.includeSystem || !$0.names.isEmpty } ?? false
  }

  mutating func insert(_ id: UInt64, _ filter: EventFilter?) {
    change(filter) { index, pattern in index.insert(id, under: pattern) }
  }

  mutating func remove(_ id: UInt64, _ filter: EventFilter?) {
    change(filter) { index, pattern in index.remove(id, under: pattern) }
  }

  private mutating func change(
    _ filter: EventFilter?, _ body: (inout PatternIndex<UInt64>, String) -> Void
  ) {
    let origin = Origin(
      source: filter.flatMap { $0.source.isEmpty ? nil : $0.source },
      key: filter.flatMap { $0.key.isEmpty ? nil : $0.key })
    let names = filter?.names ?? []
    func change(_ index: inout Index) {
      for name in names.isEmpty ? ["**"] : names { body(&index[origin, default: .init()], name) }
      if index[origin]?.isEmpty == true { index[origin] = nil }
    }
    if EventFilters.includesSystem(filter) { change(&all) } else { change(&plain) }
  }

  /// In the order in which they were inserted.
  func subscribers(of event: Event) -> [UInt64] {
    var found: Set<UInt64> = []
    for source in event.source.isEmpty ? [nil] : [nil, event.source] {
      for key in event.key.isEmpty ? [nil] : [nil, event.key] {
        let origin = Origin(source: source, key: key)
        found.formUnion(all[origin]?.items(for: event.name) ?? [])
        if !event.system { found.formUnion(plain[origin]?.items(for: event.name) ?? []) }
      }
    }
    return found.sorted()
  }
}

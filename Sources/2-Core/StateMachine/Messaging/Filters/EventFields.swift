public import Definitions
import Messages

extension EventFields {
  /// - Parameter term: a term of a filter whose field list begins with `all`.
  fileprivate static func value(of term: Filter.Term, in event: EventRecord, work: inout Int)
    -> Filter.Value
  {
    switch all[term.place].name {
    case "name": return .bytes(event.name)
    case "source": return .bytes(event.source)
    case "key": return .bytes(event.key)
    case "system": return .flag(event.isSystem)
    case "time": return .time(event.time)
    case "offset": return .number(event.offset)
    case let prefix:
      // `headers.KEY`, or its older name `labels.KEY`.
      let key = term.field.utf8.dropFirst(prefix.utf8.count)
      work += event.headers.count * (1 + key.count / 16)
      if event.hasHTTPHeaders {
        return event.headers.first { isHeader(key, $0.key) }.map { .bytes($0.value) } ?? .none
      }
      return event.headers.first { $0.key.utf8.elementsEqual(key) }.map { .bytes($0.value) }
        ?? .none
    }
  }
}

extension Filter {
  /// Returns whether the event matches. The payload is read at most once, and only if the result
  /// depends on it.
  ///
  /// - Parameter other: returns the value of any field that is not in `EventFields.all`.
  package func matches(
    _ event: EventRecord, work: inout Int, other: (String) -> Value? = { _ in nil }
  ) -> Bool {
    if isEmpty { return true }
    var holding: UInt64? =
      event.contentType.isEmpty || event.contentType == "application/json" ? nil : 0
    return verdict { term in
      let found: Value
      if term.payloadBit != 0 {
        let bits =
          holding ?? PayloadScan.terms(of: payloadPaths, holdingFor: event.payload, work: &work)
        holding = bits
        found = .decided(bits & term.payloadBit != 0)
      } else if term.place < EventFields.all.count {
        found = EventFields.value(of: term, in: event, work: &work)
      } else {
        found = other(term.field) ?? Value.none
      }
      work += term.work(for: found)
      return found
    } == true
  }

  /// Returns the cost of `matches` if it evaluates every term. This is an upper bound for any
  /// offset and time that the event may get.
  func maxWork(for event: EventRecord) -> Int {
    var work = 0
    if event.isJSON, payloadPaths.termCount > 0 {
      _ = PayloadScan.terms(of: payloadPaths, holdingFor: event.payload, work: &work)
    }
    for term in terms {
      let found = term.payloadBit == 0 ? EventFields.value(of: term, in: event, work: &work) : .none
      work += term.work(for: found)
    }
    return work
  }
}

extension EventMatcher {
  /// Returns whether the event matches, and adds the cost to `work`, in tenths of a microsecond.
  public func matches(_ event: EventRecord, work: inout Int) -> Bool {
    work += 1 + filter.names.count * (1 + event.name.utf8.count / 16)
    guard filter.source.isEmpty || filter.source.utf8.elementsEqual(event.source.utf8),
      filter.key.isEmpty || filter.key.utf8.elementsEqual(event.key.utf8),
      covers(name: event.name, isSystem: event.isSystem)
    else { return false }
    return predicate.matches(event, work: &work)
  }

  func maxPredicateWork(for event: EventRecord) -> Int { predicate.maxWork(for: event) }
}

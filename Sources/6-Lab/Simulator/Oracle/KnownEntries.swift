import Raft
import Units

/// Every entry that any log has ever contained, by position. Nearly every index has one entry, and
/// some have more because leaders were replaced.
struct KnownEntries {
  struct Known {
    var header: EntryHeader
    var previous: Term
  }

  /// The first entry that was seen at each log index, stored at index - 1.
  private var first: [Known?] = []
  private var others: [LogPosition: Known] = [:]

  func find(_ header: EntryHeader) -> Known? {
    let index = Int(header.index.rawValue) - 1
    guard index < first.count, let known = first[index] else { return nil }
    if known.header.term == header.term { return known }
    return others.isEmpty
      ? nil : others[LogPosition(term: header.term, index: header.index)]
  }

  mutating func add(_ header: EntryHeader, after previous: Term) {
    let index = Int(header.index.rawValue) - 1
    while first.count <= index { first.append(nil) }
    let known = Known(header: header, previous: previous)
    if first[index] == nil {
      first[index] = known
    } else {
      others[LogPosition(term: header.term, index: header.index)] = known
    }
  }
}

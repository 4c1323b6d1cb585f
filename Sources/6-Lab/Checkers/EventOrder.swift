internal import Units

/// Checks promise 6: events have one total order without gaps. Every subscriber sees a contiguous
/// part of that order, with the same event at each offset, and timestamps never decrease along it.
/// An acknowledged event appears exactly once, at the acknowledged offset.
///
/// - Complexity: O(n log n) in the history's length.
public struct EventOrder: Sendable {
  public init() {}

  public func check(_ history: History) -> [Violation] {
    var order = Order()
    var found: [Violation] = []
    for subscriber in history.subscribers { found += follow(subscriber, in: &order) }
    return found + checkStamps(order) + checkPublishes(history, order) + checkPrecedence(history)
  }

  /// Checks that timestamps never decrease. The log stamps each entry later than the previous ones,
  /// and all events of an entry share its timestamp.
  private func checkStamps(_ order: Order) -> [Violation] {
    var found: [Violation] = []
    var last: (offset: UInt64, time: Instant)?
    for offset in order.records.keys.sorted() {
      guard let time = order.records[offset]?.details.time else { continue }
      if let last, time < last.time {
        found.append(
          violation("event \(offset) is stamped before event \(last.offset), at \(time)"))
      }
      last = (offset, time)
    }
    return found
  }

  /// The events at each offset, as subscribers saw them.
  private struct Order {
    struct Record: Equatable {
      var id: RecordID
      var marker: UInt64?
      var digest: UInt64
      var details: History.EventDetails
    }
    var records: [UInt64: Record] = [:]
    var offsets: [UInt64: UInt64] = [:]
  }

  private func violation(_ text: String) -> Violation { Violation(.eventOrder, text) }

  private func follow(_ subscriber: History.Subscriber, in order: inout Order) -> [Violation] {
    var found: [Violation] = []
    var next: UInt64?
    var last: (offset: UInt64, id: RecordID)?
    for received in subscriber.records {
      switch received {
      case .resumed(let offset):
        // Going back repeats events, which at-least-once delivery allows. Going forward leaves a
        // gap.
        if let expected = next, offset > expected {
          found.append(
            violation(
              "subscriber \(subscriber.name) resumed at offset \(offset) instead of \(expected)"))
        }
        next = offset
        last = nil
      case .skipped(let first, let through):
        if let expected = next, first != expected {
          found.append(
            violation(
              "subscriber \(subscriber.name) skipped from offset \(first) instead of \(expected)"))
        }
        next = through + 1
      case .end(let offset):
        if let expected = next, expected <= offset {
          found.append(
            violation(
              "subscriber \(subscriber.name) read up to offset \(offset), but missed \(expected)"))
        }
      case .event(let offset, let id, let marker, let digest, let details):
        if let expected = next, offset != expected {
          found.append(
            violation(
              "subscriber \(subscriber.name) received offset \(offset) instead of \(expected)"))
        } else if let last, id <= last.id {
          found.append(violation("event \(offset) is older than event \(last.offset)"))
        }
        next = offset + 1
        last = (offset, id)
        let record = Order.Record(id: id, marker: marker, digest: digest, details: details)
        if let known = order.records[offset], known != record {
          found.append(
            violation("subscriber \(subscriber.name) saw a different event at offset \(offset)"))
        }
        order.records[offset] = record
        if let marker, let other = order.offsets.updateValue(offset, forKey: marker),
          other != offset
        {
          found.append(
            violation("the event with marker \(marker) appears at offsets \(other) and \(offset)"))
        }
      }
    }
    return found
  }

  private func checkPublishes(_ history: History, _ order: Order) -> [Violation] {
    let isSeenWhole = history.subscribers.contains(where: \.isComplete)
    var found: [Violation] = []
    for publish in history.publishes {
      let seen = order.offsets[publish.marker]
      switch publish.outcome {
      case .acknowledged(let offset):
        if let seen, seen != offset {
          found.append(
            violation(
              """
              the event with marker \(publish.marker) is at offset \(seen), but was \
              acknowledged at \(offset)
              """))
        } else if seen == nil, isSeenWhole {
          found.append(violation("the acknowledged event with marker \(publish.marker) is lost"))
        }
      case .refused:
        if let seen {
          found.append(
            violation("the rejected event with marker \(publish.marker) appears at offset \(seen)"))
        }
      case .unknown: break
      }
    }
    return found
  }

  /// Checks that an event that was acknowledged before another was sent has the lower offset.
  private func checkPrecedence(_ history: History) -> [Violation] {
    var found: [Violation] = []
    let byEnd = history.publishes.sorted { $0.ended < $1.ended }
    var index = 0
    var highest: (offset: UInt64, marker: UInt64)?
    for publish in history.publishes.sorted(by: { $0.began < $1.began }) {
      while index < byEnd.count, byEnd[index].ended < publish.began {
        if case .acknowledged(let offset) = byEnd[index].outcome, offset > highest?.offset ?? 0 {
          highest = (offset, byEnd[index].marker)
        }
        index += 1
      }
      if case .acknowledged(let offset) = publish.outcome, let highest, offset < highest.offset {
        found.append(
          violation(
            """
            marker \(publish.marker) at offset \(offset) precedes the earlier marker \
            \(highest.marker) at \(highest.offset)
            """
          ))
      }
    }
    return found
  }
}

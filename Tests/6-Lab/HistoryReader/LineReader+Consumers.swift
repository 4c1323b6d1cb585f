import Checkers
import Units

extension LineReader {
  /// Decodes an observation about a consumer. Returns nil if no such observation has this name.
  func consumerObservation(_ name: String) throws(Problem) -> ConsumerObservation? {
    switch name {
    case "consumer":
      try .created(
        .init(
          mode: mode(), event: text("name"), minMarker: number("min_marker"),
          firstOffset: number("first"), maxDeliveries: number("max_deliveries"),
          timeout: .microseconds(Int64(clamping: number("timeout")))))
    case "fetching": .fetching
    case "delivery":
      try .delivery(
        .init(
          offset: number("offset"), marker: optionalNumber("marker"), token: id("token").rawValue,
          count: number("count"),
          deadline: Instant(microseconds: Int64(clamping: number("deadline"))),
          isReplayed: flag("replayed")))
    case "replying": try .replying(reply(), offset: number("offset"), token: id("token").rawValue)
    case "confirmed": try .confirmed(reply(), offset: number("offset"), token: id("token").rawValue)
    case "gap": try .gap(first: number("first"), last: number("last"), count: number("count"))
    case "replaying": try .replaying(first: number("first"), last: number("last"))
    case "replayed": try .replayed(done: number("done"), skipped: number("skipped"))
    case "dead-letter": try .deadLetter(offset: number("offset"), deliveries: number("deliveries"))
    case "drained":
      try .drained(
        offset: number("offset"), acknowledged: number("acknowledged"), lost: number("lost"))
    default: nil
    }
  }

  private func mode() throws(Problem) -> ConsumerObservation.Mode {
    guard let mode = ConsumerObservation.Mode(rawValue: try text("mode")) else {
      throw Problem(what: "'mode' must be strict, keyed or free")
    }
    return mode
  }

  private func reply() throws(Problem) -> ConsumerObservation.Reply {
    guard let reply = ConsumerObservation.Reply(rawValue: try text("reply")) else {
      throw Problem(what: "'reply' must be acknowledge, reject or final")
    }
    return reply
  }
}

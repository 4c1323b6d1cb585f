internal import Units

/// Encodes observations about consumers as JSON lines. Tokens are written like IDs, since they are
/// just as large.
extension ConsumerObservation {
  var lineName: String {
    switch self {
    case .created: "consumer"
    case .fetching: "fetching"
    case .delivery: "delivery"
    case .replying: "replying"
    case .confirmed: "confirmed"
    case .gap: "gap"
    case .replaying: "replaying"
    case .replayed: "replayed"
    case .deadLetter: "dead-letter"
    case .drained: "drained"
    }
  }

  func write(to line: inout LineWriter) {
    switch self {
    case .created(let definition):
      line.text("mode", definition.mode.rawValue)
      line.text("name", definition.event)
      line.number("min_marker", definition.minMarker)
      line.number("first", definition.firstOffset)
      line.number("max_deliveries", definition.maxDeliveries)
      line.number("timeout", UInt64(clamping: definition.timeout.microseconds))
    case .fetching: break
    case .delivery(let delivery):
      line.number("offset", delivery.offset)
      if let marker = delivery.marker { line.number("marker", marker) }
      line.id("token", RecordID(delivery.token))
      line.number("count", delivery.count)
      line.number("deadline", UInt64(clamping: delivery.deadline.microseconds))
      line.flag("replayed", delivery.isReplayed)
    case .replying(let reply, let offset, let token), .confirmed(let reply, let offset, let token):
      line.text("reply", reply.rawValue)
      line.number("offset", offset)
      line.id("token", RecordID(token))
    case .gap(let first, let last, let count):
      line.number("first", first)
      line.number("last", last)
      line.number("count", count)
    case .replaying(let first, let last):
      line.number("first", first)
      line.number("last", last)
    case .replayed(let done, let skipped):
      line.number("done", done)
      line.number("skipped", skipped)
    case .deadLetter(let offset, let deliveries):
      line.number("offset", offset)
      line.number("deliveries", deliveries)
    case .drained(let offset, let acknowledged, let lost):
      line.number("offset", offset)
      line.number("acknowledged", acknowledged)
      line.number("lost", lost)
    }
  }
}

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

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

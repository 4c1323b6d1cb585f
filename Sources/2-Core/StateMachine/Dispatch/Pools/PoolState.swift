import Messages
import Units

/// The definition of a pool. The gates in `Limits` count its units.
struct PoolState: StoredResource {
  static let keyKind = Keys.Kind.pool
  static let kind = Refusal.ResourceKind.pool
  static let maxCount = 1_000

  var id = RecordID.none
  var definition: Pool

  init(_ definition: Pool) { self.definition = definition }

  init?(_ id: RecordID, _ bytes: Bytes) {
    guard let definition = try? Pool(decoding: bytes) else { return nil }
    (self.id, self.definition) = (id, definition)
  }

  var name: String { definition.name }
  var version: UInt64 { definition.version }

  var message: Pool {
    var message = definition
    message.id = id == .none ? "" : id.text
    return message
  }

  func encoded() -> Bytes { definition.encoded() }
}

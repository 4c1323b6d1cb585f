package import Definitions
package import Messages
package import Units

/// The definition of a pool. The gates in `Limits` count its units.
package struct PoolState: StoredResource {
  package static let keyKind = Keys.Kind.pool
  package static let kind = Refusal.ResourceKind.pool
  static let maxCount = 1_000

  package var id = RecordID.none
  package var definition: Pool

  init(_ definition: Pool) { self.definition = definition }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    guard let definition = try? Pool(decoding: bytes) else { return nil }
    (self.id, self.definition) = (id, definition)
  }

  package var name: String { definition.name }
  package var version: UInt64 { definition.version }

  package var message: Pool {
    var message = definition
    message.id = id == .none ? "" : id.text
    return message
  }

  package func encoded() -> Bytes { definition.encoded() }
}

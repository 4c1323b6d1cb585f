package import Definitions
package import Messages
package import Units

package struct SecretState: StoredResource {
  package static let keyKind = Keys.Kind.secret
  package static let kind = Refusal.ResourceKind.secret

  package var id = RecordID.none
  /// The secret's metadata. It never contains the value, so that no response can leak it.
  package var definition: Secret
  package var value: SealedValue

  init(_ definition: Secret, value: SealedValue) {
    self.definition = definition
    self.value = value
  }

  package var name: String { definition.name }
  package var version: UInt64 { definition.version }

  package var message: Secret {
    var message = definition
    message.id = id == .none ? "" : id.text
    message.key = value.key.description
    return message
  }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.blob(definition.encoded())
    record.blob(value.encoded())
    return record.bytes
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1, let definition = try? Secret(decoding: record.blob()),
      let value = SealedValue(record.blob()), !record.isDamaged
    else { return nil }
    self.init(definition, value: value)
    self.id = id
  }
}

/// The secrets, and the id of the key that seals new values. Apply has no access to the keys, and
/// never decrypts a value.
package struct SecretTable: Sendable {
  static let maxCount = 2_000

  package var resources = ResourceTable<SecretState>()
  /// Nil while there are no secrets. Creating the first secret sets the key.
  package private(set) var activeKey: KeyID?

  package subscript(name: String) -> SecretState? {
    resources.index(named: name).map { resources[$0] }
  }

  mutating func setActiveKey(_ key: KeyID?, _ output: inout ApplyOutput) {
    guard key != activeKey else { return }
    activeKey = key
    guard let key else { return output.delete(Keys.key(.secretKey)) }
    var record = RecordWriter()
    record.byte(1)
    record.number(key.rawValue)
    output.put(Keys.key(.secretKey), record.bytes)
  }

  mutating func loadActiveKey(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    activeKey = KeyID(record.number())
    return !record.isDamaged
  }

  var memoryLines: [String] {
    resources.memoryLines + (activeKey.map { ["secret key \($0)"] } ?? [])
  }
}

import Messages
import Units

struct SecretState: StoredResource {
  static let keyKind = Keys.Kind.secret
  static let kind = Refusal.ResourceKind.secret

  var id = RecordID.none
  /// The secret's metadata. It never contains the value, so that no response can leak it.
  var definition: Secret
  var value: SealedValue

  init(_ definition: Secret, value: SealedValue) {
    self.definition = definition
    self.value = value
  }

  var name: String { definition.name }
  var version: UInt64 { definition.version }

  var message: Secret {
    var message = definition
    message.id = id == .none ? "" : id.text
    message.key = value.key.description
    return message
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.blob(definition.encoded())
    record.blob(value.encoded())
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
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
struct SecretTable: Sendable {
  static let maxCount = 2_000

  var resources = ResourceTable<SecretState>()
  /// Nil while there are no secrets. Creating the first secret sets the key.
  private(set) var activeKey: KeyID?

  subscript(name: String) -> SecretState? { resources.index(named: name).map { resources[$0] } }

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

extension Names {
  /// Returns a refusal unless `name` consists of plain names separated by `/`. No part may be empty
  /// or begin with a dot, so a name that is used as a path cannot leave its directory.
  static func refuse(secret name: String, _ field: String) -> Refusal? {
    let parts = name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    let isValid =
      name.utf8.count <= maximum
      && parts.allSatisfy { refuse(String(decoding: $0, as: UTF8.self), field) == nil }
    return isValid ? nil : .badName(field, kind: .secret, name: name)
  }
}

import Definitions
import Messages
public import Units

/// One step of a key rotation. It makes `key` the active key, and replaces a batch of sealed
/// values.
public struct ResealCommand: Hashable, Sendable {
  public struct Item: Hashable, Sendable {
    let secret: RecordID
    public let name: String
    /// The secret's version when the leader read it. The item is ignored if the secret has changed
    /// since.
    let version: UInt64
    public var value: SealedValue
  }

  static let maxItems = 200
  static let maxBytes = 256 << 10

  /// The active key that the leader saw. If two rotations run at the same time, one of them is
  /// rejected because this key no longer matches.
  let previous: KeyID
  let key: KeyID
  let items: [Item]

  public init(from previous: KeyID, to key: KeyID, _ items: [Item]) {
    (self.previous, self.key, self.items) = (previous, key, items)
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.number(previous.rawValue)
    record.number(key.rawValue)
    record.number(items.count)
    for item in items {
      record.number(item.secret.rawValue)
      record.text(item.name)
      record.number(item.version)
      record.blob(item.value.encoded())
    }
    return record.bytes
  }

  init?(decoding bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    let (previous, key) = (KeyID(record.number()), KeyID(record.number()))
    var items: [Item] = []
    for _ in 0..<record.items() {
      let (secret, name, version) = (RecordID(record.number()), record.text(), record.number())
      guard let value = SealedValue(record.blob()), value.key == key else { return nil }
      items.append(Item(secret: secret, name: name, version: version, value: value))
    }
    guard !record.isDamaged, record.isAtEnd else { return nil }
    self.init(from: previous, to: key, items)
  }
}

extension StateMachine {
  /// Returns the next batch of secrets that are sealed with a key other than `key`.
  public func secretsToReseal(with key: KeyID, except skipped: Set<String>) -> [ResealCommand.Item]
  {
    var (items, bytes) = ([ResealCommand.Item](), 0)
    for secret in secrets.resources.all
    where secret.value.key != key && !skipped.contains(secret.name) {
      items.append(
        .init(secret: secret.id, name: secret.name, version: secret.version, value: secret.value))
      bytes += secret.value.box.count
      if items.count == ResealCommand.maxItems || bytes >= ResealCommand.maxBytes { break }
    }
    return items
  }

  mutating func reseal(_ command: ResealCommand, _ output: inout ApplyOutput) throws(Refusal)
    -> CommandOutcome
  {
    guard secrets.activeKey == command.previous else { throw .secret(SecretRefusal(.keyChanged)) }
    secrets.setActiveKey(command.key, &output)
    var response = RotateSecretKeyResponse(key: command.key.description)
    for item in command.items {
      guard let index = secrets.resources.index(of: item.secret),
        secrets.resources[index].version == item.version
      else { continue }
      secrets.resources[index].value = item.value
      secrets.resources.write(index, &output)
      response.resealed += 1
    }
    return answer(output) { response.encoded() }
  }
}

import Definitions
public import StateMachine
public import Units

/// An idempotency key that was read from the store. Services use it to recognize a retry before they
/// check its request.
public struct KnownKey: Hashable, Sendable {
  var scope: Hash128
  var body: Hash128
  /// The middle of the key's lifetime. Until then, a retry may skip its checks, because the key will
  /// not expire before the command is applied.
  public var trustedUntil: Instant

  /// Whether this is the same key, used for exactly the same request.
  public func matches(_ key: CommandHeader.Idempotency) -> Bool {
    scope == key.scope && body == key.body
  }

  /// Decodes the response to `QueryKind.knownKeys`.
  public static func list(_ bytes: Bytes) -> [KnownKey] {
    var record = RecordReader(bytes)
    var keys: [KnownKey] = []
    while !record.isAtEnd, !record.isDamaged {
      keys.append(KnownKey(scope: record.hash(), body: record.hash(), trustedUntil: record.time()))
    }
    return keys
  }
}

extension StateMachine {
  /// Returns true for the scope of every stored key, and very rarely for another scope.
  public func mayKnowKey(_ scope: Hash128) -> Bool { !idempotency.candidates(for: scope).isEmpty }

  /// Returns the query that reads the keys with these scopes, or nil if none of them can be stored.
  public func knownKeysQuery(for scopes: [Hash128]) -> Query? {
    guard scopes.contains(where: { mayKnowKey($0) }) else { return nil }
    var record = RecordWriter()
    record.number(scopes.count)
    for scope in scopes { record.hash(scope) }
    return Query(.knownKeys, record.bytes)
  }

  func knownKeys(_ body: Bytes) -> QueryStep {
    var request = RecordReader(body)
    let scopes = (0..<request.items()).map { _ in request.hash() }
    let records = scopes.flatMap { idempotency.candidates(for: $0) }
    guard !records.isEmpty else { return .answer([]) }
    let window = keyWindow
    return .read(
      records.map { .get(Keys.key(.idempotency, $0)) },
      QueryRun { found in
        var answer = RecordWriter()
        for record in found.joined() {
          _ = KeyRecords.read(record.value) { key in
            guard scopes.contains(key.scope) else { return }
            answer.hash(key.scope)
            answer.hash(key.body)
            answer.time(key.time + .microseconds(key.lane.life(within: window).microseconds / 2))
          }
        }
        return .answer(answer.bytes)
      })
  }
}

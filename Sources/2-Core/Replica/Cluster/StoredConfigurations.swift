public import Raft
public import Units

/// The configurations in the log, and the one at its base. Each node keeps them in a node-local
/// record of the store, because compaction removes their entries from the log.
///
///     count u32 | count × (index u64, length u32, `Configuration.encoded()`)
///
/// The configurations are in ascending order of index.
public struct StoredConfigurations: Sendable {
  /// The record's key, which sorts before every key of the state machine.
  public static let key: Bytes = [0x00]
  /// The maximum number of configurations in the record. Usually there are two or three.
  public static let limit = 1_024

  public private(set) var list: [PlacedConfiguration]

  public init(_ list: [PlacedConfiguration] = []) { self.list = list }

  public mutating func append(_ more: [PlacedConfiguration]) { list.append(contentsOf: more) }

  public mutating func truncate(from index: LogIndex) { list.removeAll { $0.index >= index } }

  /// Drops the configurations before the newest one at or below `index`, which becomes the base's
  /// configuration.
  public mutating func compact(upTo index: LogIndex) {
    guard let newest = list.last(where: { $0.index <= index }) else { return }
    list.removeAll { $0.index < newest.index }
  }

  /// Returns the configuration that is in effect at `index`.
  public func newest(at index: LogIndex) -> PlacedConfiguration? { list.last { $0.index <= index } }

  public func encoded(upTo index: LogIndex) -> Bytes {
    let kept = list.filter { $0.index <= index }.suffix(StoredConfigurations.limit)
    var bytes: Bytes = []
    bytes.append(littleEndian: UInt32(kept.count))
    for placed in kept {
      let configuration = placed.configuration.encoded()
      bytes.append(littleEndian: placed.index.rawValue)
      bytes.append(littleEndian: UInt32(configuration.count))
      bytes.append(contentsOf: configuration)
    }
    return bytes
  }

  /// Returns nil if the bytes are not a valid record.
  public init?(decoding bytes: Bytes) {
    var reader = ByteReader(bytes)
    list = []
    guard let count = reader.littleEndian(UInt32.self), count <= StoredConfigurations.limit else {
      return nil
    }
    for _ in 0..<count {
      guard let index = reader.littleEndian(UInt64.self),
        let length = reader.littleEndian(UInt32.self), let bytes = reader.take(Int(length)),
        let configuration = Configuration(decoding: Bytes(bytes))
      else { return nil }
      list.append(PlacedConfiguration(index: LogIndex(index), configuration: configuration))
    }
    if reader.remaining > 0 { return nil }
  }
}

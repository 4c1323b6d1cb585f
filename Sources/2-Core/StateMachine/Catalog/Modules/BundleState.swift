import Definitions
public import Units

/// The upload state of a bundle: how much of it has been stored so far.
public struct BundleState: Sendable, Hashable {
  public internal(set) var hash = ContentHash.zero
  public internal(set) var size: UInt64 = 0
  public internal(set) var chunks: UInt32 = 0
  public internal(set) var isComplete = false
  public internal(set) var created = Instant.epoch
  /// The SHA-256 state after the stored chunks.
  var state = SHA256().state

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(size)
    record.number(UInt64(chunks))
    record.flag(isComplete)
    record.time(created)
    record.content(ContentHash(words: state))
    return record.bytes
  }

  init(hash: ContentHash) { self.hash = hash }

  init?(_ hash: ContentHash, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.hash = hash
    size = record.number()
    chunks = UInt32(truncatingIfNeeded: record.number())
    isComplete = record.flag()
    created = record.time()
    state = record.content().words
    if record.isDamaged { return nil }
  }
}

/// Stores one chunk of a bundle. Chunks must arrive in order, and a chunk that is already stored is
/// ignored, so an interrupted upload can resume.
public struct BundleChunkCommand: Hashable, Sendable {
  /// The size of every chunk except the last, which may be shorter.
  public static let chunkBytes = 256 << 10
  /// The largest bundle that is accepted, in bytes.
  public static let bundleSizeLimit: UInt64 = 64 << 20

  /// The hash of the whole bundle.
  public var bundle: ContentHash
  /// The chunk's number, starting at 0.
  public var chunk: UInt32
  /// Whether this is the last chunk. It completes the bundle if the hash matches.
  public var isLast: Bool
  public var bytes: Bytes

  public init(bundle: ContentHash, chunk: UInt32, isLast: Bool, bytes: Bytes) {
    self.bundle = bundle
    self.chunk = chunk
    self.isLast = isLast
    self.bytes = bytes
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: bytes.count + 32)
    record.byte(1)
    record.content(bundle)
    record.number(UInt64(chunk))
    record.flag(isLast)
    record.blob(bytes)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    bundle = record.content()
    let chunk = record.number()
    isLast = record.flag()
    self.bytes = record.blob()
    guard !record.isDamaged, record.isAtEnd, let chunk = UInt32(exactly: chunk) else { return nil }
    self.chunk = chunk
  }
}

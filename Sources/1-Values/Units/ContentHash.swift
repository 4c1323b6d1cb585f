internal import CUnits

/// A SHA-256 digest (FIPS 180-4). A bundle is identified by the digest of its bytes.
public struct ContentHash: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The digest's eight words, in order.
  public var words: Words

  public struct Words: Hashable, Sendable {
    public var a: UInt32 = 0
    public var b: UInt32 = 0
    public var c: UInt32 = 0
    public var d: UInt32 = 0
    public var e: UInt32 = 0
    public var f: UInt32 = 0
    public var g: UInt32 = 0
    public var h: UInt32 = 0

    public init(
      a: UInt32 = 0, b: UInt32 = 0, c: UInt32 = 0, d: UInt32 = 0, e: UInt32 = 0, f: UInt32 = 0,
      g: UInt32 = 0, h: UInt32 = 0
    ) {
      self.a = a
      self.b = b
      self.c = c
      self.d = d
      self.e = e
      self.f = f
      self.g = g
      self.h = h
    }

    public var all: [UInt32] { [a, b, c, d, e, f, g, h] }
  }

  public init(words: Words) { self.words = words }

  public static let zero = ContentHash(words: Words())

  /// Computes the hash of `bytes`.
  public init(of bytes: Bytes) {
    var hash = SHA256()
    hash.update(bytes[...])
    self = hash.finish()
  }

  /// Parses 64 hexadecimal digits in either case. Returns nil for any other text.
  public init?(text: String) {
    guard text.utf8.count == 64 else { return nil }
    var bytes: Bytes = []
    var high: UInt8?
    for digit in text.utf8 {
      guard let value = Character(Unicode.Scalar(digit)).hexDigitValue else { return nil }
      if let first = high {
        bytes.append(first << 4 | UInt8(value))
        high = nil
      } else {
        high = UInt8(value)
      }
    }
    self.init(bytes: bytes[...])
  }

  /// Creates a hash from the 32 bytes of a digest; nil for any other length.
  public init?(bytes: ArraySlice<UInt8>) {
    guard bytes.count == 32 else { return nil }
    var reader = ByteReader(bytes)
    func next() -> UInt32 { reader.bigEndian(UInt32.self) ?? 0 }
    words = Words(
      a: next(), b: next(), c: next(), d: next(), e: next(), f: next(), g: next(), h: next())
  }

  /// The 32 bytes of the digest.
  public var bytes: Bytes {
    var bytes = Bytes()
    bytes.reserveCapacity(32)
    for word in words.all { bytes.append(bigEndian: word) }
    return bytes
  }

  public static func < (left: ContentHash, right: ContentHash) -> Bool {
    left.words.all.lexicographicallyPrecedes(right.words.all)
  }

  /// The hash as 64 lower-case hexadecimal digits.
  public var description: String {
    var text = ""
    for byte in bytes {
      if byte < 16 { text.append("0") }
      text.append(String(byte, radix: 16))
    }
    return text
  }
}

/// Computes SHA-256 incrementally. At a block boundary, its state is only eight words and a count,
/// which a bundle's record stores.
public struct SHA256: Sendable {
  public private(set) var state: ContentHash.Words
  public private(set) var count: UInt64
  private var rest: Bytes = []

  public static let block = 64

  public init() {
    state = ContentHash.Words(
      a: 0x6a09_e667, b: 0xbb67_ae85, c: 0x3c6e_f372, d: 0xa54f_f53a, e: 0x510e_527f,
      f: 0x9b05_688c, g: 0x1f83_d9ab, h: 0x5be0_cd19)
    count = 0
  }

  /// Resumes from a state that was saved at a block boundary.
  public init(state: ContentHash.Words, count: UInt64) {
    precondition(count % 64 == 0, "\(count) bytes are not a whole number of blocks")
    self.state = state
    self.count = count
  }

  public mutating func update(_ bytes: ArraySlice<UInt8>) {
    count += UInt64(bytes.count)
    var bytes = bytes
    if !rest.isEmpty {
      let added = min(SHA256.block - rest.count, bytes.count)
      rest.append(contentsOf: bytes.prefix(added))
      bytes = bytes.dropFirst(added)
      guard rest.count == SHA256.block else { return }
      compress(rest[...])
      rest = []
    }
    let whole = bytes.count / SHA256.block * SHA256.block
    if whole > 0 { compress(bytes.prefix(whole)) }
    rest = Bytes(bytes.dropFirst(whole))
  }

  /// Returns the digest of all bytes; `self` must not be used afterwards.
  public mutating func finish() -> ContentHash {
    let bits = count &* 8
    var padding: Bytes = [0x80]
    let filled = Int(count % 64) + 1
    padding.append(
      contentsOf: repeatElement(0, count: filled <= 56 ? 56 - filled : 120 - filled))
    padding.append(bigEndian: bits)
    update(padding[...])
    return ContentHash(words: state)
  }

  /// Processes `blocks`, which must consist of whole blocks.
  private mutating func compress(_ blocks: ArraySlice<UInt8>) {
    var words = state.all
    unsafe blocks.withUnsafeBytes { buffer in
      unsafe carillon_sha256_blocks(&words, buffer.baseAddress, buffer.count / SHA256.block)
    }
    state = ContentHash.Words(
      a: words[0], b: words[1], c: words[2], d: words[3], e: words[4], f: words[5], g: words[6],
      h: words[7])
  }
}

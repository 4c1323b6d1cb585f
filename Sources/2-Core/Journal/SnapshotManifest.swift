public import Units

/// The description of a snapshot and its files. It is sent before the files, and stored next to
/// them under the name `snapshot`.
///
///     0  magic "CARILSNP"                       8
///     8  format version                      u32
///    12  length of what follows up to the CRC u32
///    16  position: term, index              u64 u64
///    32  configuration's own index           u64
///    40  digest of the state: high, low     u64 u64
///    56  configuration: count                u32, bytes
///        files: count                        u32
///        each: name count u16, name, size u64, CRC32C u32
///        CRC32C of all preceding bytes       u32
///
/// Integers are little-endian.
public struct SnapshotManifest: Hashable, Sendable {
  /// One file of the snapshot.
  public struct File: Hashable, Sendable {
    /// A plain file name within the snapshot's directory, made of letters, digits, `.`, `-` and
    /// `_`.
    public var name: String
    /// The size in bytes.
    public var size: UInt64
    public var checksum: UInt32

    public init(name: String, size: UInt64, checksum: UInt32) {
      self.name = name
      self.size = size
      self.checksum = checksum
    }
  }

  /// The position of the last entry in the state.
  public var position: LogPosition
  /// The index of the configuration's entry in the log.
  public var configurationIndex: LogIndex
  /// The configuration, as returned by `Raft.Configuration.encoded()`.
  public var configuration: Bytes
  /// The digest of the applied state at `position`.
  public var digest: Hash128
  /// The files, in ascending order of their names.
  public var files: [File]

  public static let formatVersion: UInt32 = 1
  /// The maximum number of files in a manifest.
  public static let fileLimit = 65_536
  static let magic = Array("CARILSNP".utf8)

  public init(
    position: LogPosition, configurationIndex: LogIndex, configuration: Bytes,
    digest: Hash128, files: [File]
  ) {
    self.position = position
    self.configurationIndex = configurationIndex
    self.configuration = configuration
    self.digest = digest
    self.files = files
  }

  /// The total size of all files in bytes.
  public var totalSize: UInt64 { files.reduce(0) { $0 + $1.size } }

  public func encoded() -> Bytes {
    var body: Bytes = []
    body.append(littleEndian: position.term.rawValue)
    body.append(littleEndian: position.index.rawValue)
    body.append(littleEndian: configurationIndex.rawValue)
    body.append(littleEndian: digest.high)
    body.append(littleEndian: digest.low)
    body.append(littleEndian: UInt32(configuration.count))
    body.append(contentsOf: configuration)
    body.append(littleEndian: UInt32(files.count))
    for file in files {
      let name = Array(file.name.utf8)
      body.append(littleEndian: UInt16(name.count))
      body.append(contentsOf: name)
      body.append(littleEndian: file.size)
      body.append(littleEndian: file.checksum)
    }
    var bytes = SnapshotManifest.magic
    bytes.append(littleEndian: SnapshotManifest.formatVersion)
    bytes.append(littleEndian: UInt32(body.count))
    bytes.append(contentsOf: body)
    bytes.append(littleEndian: CRC32C(bytes).value)
    return bytes
  }

  /// Decodes a manifest. The bytes may come from a peer, so every count is checked, and a name that
  /// could escape the directory is rejected.
  public init(decoding bytes: Bytes) throws(DecodingFailure) {
    var reader = ByteReader(bytes)
    guard let magic = reader.take(8), magic.elementsEqual(SnapshotManifest.magic),
      let version = reader.littleEndian(UInt32.self),
      let length = reader.littleEndian(UInt32.self)
    else { throw DecodingFailure("the data is not a snapshot manifest") }
    guard version == SnapshotManifest.formatVersion else {
      throw DecodingFailure(
        """
        the snapshot manifest has format \(version), but this release only supports format \
        \(SnapshotManifest.formatVersion)
        """)
    }
    guard reader.remaining == Int(length) + 4 else {
      throw DecodingFailure(
        "the snapshot manifest has \(bytes.count) bytes, but declares \(Int(length) + 20)")
    }
    var checksum = CRC32C()
    checksum.update(bytes[0..<16 + Int(length)])
    var tail = ByteReader(bytes[(16 + Int(length))...])
    guard tail.littleEndian(UInt32.self) == checksum.value else {
      throw DecodingFailure("the snapshot manifest does not match its checksum")
    }
    var body = ByteReader(bytes[16..<16 + Int(length)])
    guard let term = body.littleEndian(UInt64.self), let index = body.littleEndian(UInt64.self),
      let placed = body.littleEndian(UInt64.self), let high = body.littleEndian(UInt64.self),
      let low = body.littleEndian(UInt64.self), let size = body.littleEndian(UInt32.self),
      let configuration = body.take(Int(size)), let count = body.littleEndian(UInt32.self)
    else { throw DecodingFailure("the snapshot manifest is truncated") }
    guard count <= SnapshotManifest.fileLimit else {
      throw DecodingFailure(
        """
        the snapshot manifest lists \(count) files, which exceeds the limit of \
        \(SnapshotManifest.fileLimit)
        """)
    }
    self.init(
      position: LogPosition(term: Term(term), index: LogIndex(index)),
      configurationIndex: LogIndex(placed), configuration: Array(configuration),
      digest: Hash128(high: high, low: low), files: [])
    files = try SnapshotManifest.files(in: &body, count: Int(count))
  }

  private static func files(
    in body: inout ByteReader, count: Int
  ) throws(DecodingFailure) -> [File] {
    var files: [File] = []
    var room = UInt64(Int64.max)
    for _ in 0..<count {
      guard let size = body.littleEndian(UInt16.self), let name = body.take(Int(size)),
        let length = body.littleEndian(UInt64.self), let checksum = body.littleEndian(UInt32.self)
      else { throw DecodingFailure("the file list of the snapshot manifest is truncated") }
      guard isPlain(name) else {
        throw DecodingFailure(
          "file \(files.count + 1) in the snapshot manifest has an invalid name")
      }
      let text = String(decoding: name, as: UTF8.self)
      if let last = files.last, last.name >= text {
        throw DecodingFailure("the files in the snapshot manifest are not sorted by name")
      }
      guard length <= room else {
        throw DecodingFailure(
          "file \(text) in the snapshot manifest has an impossible size of \(length) bytes")
      }
      room -= length
      files.append(File(name: text, size: length, checksum: checksum))
    }
    guard body.remaining == 0 else {
      throw DecodingFailure("the snapshot manifest has unexpected data after the last file")
    }
    return files
  }

  private static func isPlain(_ name: ArraySlice<UInt8>) -> Bool {
    guard let first = name.first, name.count <= 255, first != UInt8(ascii: ".") else {
      return false
    }
    return name.allSatisfy { byte in
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
        UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "-"),
        UInt8(ascii: "_"):
        true
      default: false
      }
    }
  }
}

/// The contents of the file `current`, which names the active state directory. The file is replaced
/// atomically by a rename.
///
///     0  magic "CARILCUR"     8
///     8  number             u64    the directory is `db-<number>`
///    16  incarnation        u64    the owner of the state
///    24  CRC32C of 0..<24   u32
///
/// Integers are little-endian.
public struct CurrentPointer: Hashable, Sendable {
  /// The number of the state directory. It increases by one with every installed snapshot.
  public var number: UInt64
  /// The incarnation of the node that owns the state. State that was copied from another node is
  /// rejected.
  public var incarnation: Incarnation

  static let magic = Array("CARILCUR".utf8)

  public init(number: UInt64, incarnation: Incarnation) {
    self.number = number
    self.incarnation = incarnation
  }

  public func encoded() -> Bytes {
    var bytes = CurrentPointer.magic
    bytes.append(littleEndian: number)
    bytes.append(littleEndian: incarnation.rawValue)
    bytes.append(littleEndian: CRC32C(bytes).value)
    return bytes
  }

  public init(decoding bytes: Bytes) throws(DecodingFailure) {
    var reader = ByteReader(bytes)
    var checksum = CRC32C()
    checksum.update(bytes.prefix(24))
    guard bytes.count == 28, let magic = reader.take(8),
      magic.elementsEqual(CurrentPointer.magic), let number = reader.littleEndian(UInt64.self),
      let incarnation = reader.littleEndian(UInt64.self),
      reader.littleEndian(UInt32.self) == checksum.value
    else { throw DecodingFailure("the file is damaged or was not written by Carillon") }
    self.init(number: number, incarnation: Incarnation(incarnation))
  }
}

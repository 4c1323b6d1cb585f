public import Units

/// A damaged part of a backup.
public struct BackupDamage: Hashable, Sendable, CustomStringConvertible {
  /// The damaged part: `header`, `trailer`, `whole`, or a file such as `file 000012.sst`.
  public var part: String
  /// The byte range in the backup.
  public var range: Range<UInt64>
  public var reason: String

  /// Returns the `part` that stands for a file of the backup.
  public static func part(file name: String) -> String { "file \(name)" }

  public init(part: String, range: Range<UInt64>, reason: String) {
    self.part = part
    self.range = range
    self.reason = reason
  }

  public var description: String {
    "\(part), bytes \(range.lowerBound) to \(range.upperBound): \(reason)"
  }
}

/// Verifies a backup while it is read or written, in pieces of any size. It checks the header, the
/// checksum of each file, the trailer, and the overall checksum. Only the header and one block are
/// kept in memory.
public struct BackupChecker: Sendable {
  public private(set) var header: BackupHeader?
  public private(set) var damages: [BackupDamage] = []
  /// The number of bytes checked so far.
  public private(set) var count: UInt64 = 0
  /// The number of files whose checksum matched.
  public private(set) var intactFiles = 0

  private enum Stage: Sendable {
    case header(Bytes)
    case file(Int, left: UInt64, CRC32C)
    case trailer(Bytes)
    /// The trailer has been read, so no more bytes may follow.
    case end
    /// The header is unreadable, so the bytes after it cannot be interpreted.
    case unreadable
  }

  private var stage = Stage.header([])
  private var hash = BackupHash()

  public init() {}

  public mutating func update(_ bytes: Bytes) {
    var rest = bytes[...]
    while !rest.isEmpty {
      switch stage {
      case .header(let had): readHeader(had, &rest)
      case .file(let index, let left, var checksum):
        let piece = rest.prefix(Int(clamping: left))
        rest = rest.dropFirst(piece.count)
        checksum.update(piece)
        addToHash(piece)
        let missing = left - UInt64(piece.count)
        if missing > 0 {
          stage = .file(index, left: missing, checksum)
        } else {
          finishFile(index, checksum)
          beginFile(index + 1)
        }
      case .trailer(let had):
        let piece = rest.prefix(BackupTrailer.size - had.count)
        rest = rest.dropFirst(piece.count)
        count += UInt64(piece.count)
        stage = .trailer(had + piece)
        if had.count + piece.count == BackupTrailer.size { readTrailer(had + piece) }
      case .end:
        damage("trailer", count, UInt64(rest.count), "unexpected data after the trailer")
        count += UInt64(rest.count)
        stage = .unreadable
        return
      case .unreadable:
        count += UInt64(rest.count)
        return
      }
    }
  }

  /// Ends the check and returns all damage found. The result is empty for an intact backup.
  public mutating func finish() -> [BackupDamage] {
    switch stage {
    case .header(let had):
      damage(
        "header", 0, count, "the backup is truncated inside the header, after \(had.count) bytes")
    case .file(let index, let left, _):
      guard let file = header?.manifest.files[index] else { break }
      damage(
        BackupDamage.part(file: file.name), count - (file.size - left), file.size - left,
        """
        the backup is truncated inside this file: \(left) of its \(file.size) bytes and \
        \((header?.manifest.files.count ?? 0) - index - 1) later files are missing
        """)
    case .trailer(let had):
      damage(
        "trailer", count - UInt64(had.count), UInt64(had.count),
        """
        the backup is truncated inside the trailer, after \(had.count) of \(BackupTrailer.size) \
        bytes
        """)
    case .end, .unreadable: break
    }
    stage = .unreadable
    return damages
  }

  // MARK: Parts

  private mutating func addToHash(_ bytes: ArraySlice<UInt8>) {
    hash.update(bytes)
    count += UInt64(bytes.count)
  }

  private mutating func damage(
    _ part: String, _ start: UInt64, _ length: UInt64, _ reason: String
  ) {
    damages.append(
      BackupDamage(part: part, range: start..<(start + length), reason: reason))
  }

  private mutating func readHeader(_ had: Bytes, _ rest: inout ArraySlice<UInt8>) {
    var have = had
    do throws(DecodingFailure) {
      if have.count < BackupHeader.prefixSize {
        have += removePrefix(BackupHeader.prefixSize - have.count, of: &rest)
        stage = .header(have)
        guard have.count == BackupHeader.prefixSize else { return }
      }
      let length = try BackupHeader.length(of: have.prefix(BackupHeader.prefixSize))
      have += removePrefix(length - have.count, of: &rest)
      stage = .header(have)
      guard have.count == length else { return }
      header = try BackupHeader(decoding: have)
      hash.update(have[...])
      beginFile(0)
    } catch {
      damage("header", 0, UInt64(have.count), error.reason)
      stage = .unreadable
    }
  }

  private mutating func removePrefix(
    _ length: Int, of rest: inout ArraySlice<UInt8>
  ) -> ArraySlice<UInt8> {
    let piece = rest.prefix(length)
    rest = rest.dropFirst(piece.count)
    count += UInt64(piece.count)
    return piece
  }

  /// Begins the file at `index`, or the trailer if no file is left.
  private mutating func beginFile(_ index: Int) {
    let files = header?.manifest.files ?? []
    var index = index
    while index < files.count, files[index].size == 0 {
      finishFile(index, CRC32C())
      index += 1
    }
    stage = index < files.count ? .file(index, left: files[index].size, CRC32C()) : .trailer([])
  }

  private mutating func finishFile(_ index: Int, _ checksum: CRC32C) {
    if let file = header?.manifest.files[index] {
      if checksum.value == file.checksum {
        intactFiles += 1
      } else {
        damage(
          BackupDamage.part(file: file.name), count - file.size, file.size,
          "the contents do not match the file's checksum")
      }
    }
  }

  private mutating func readTrailer(_ bytes: Bytes) {
    stage = .end
    let start = count - UInt64(BackupTrailer.size)
    do throws(DecodingFailure) {
      let trailer = try BackupTrailer(decoding: bytes)
      if trailer.length != start {
        damage(
          "trailer", start, UInt64(BackupTrailer.size),
          "the trailer follows \(start) bytes, but records a length of \(trailer.length)")
      } else if trailer.hash != hash.value && damages.isEmpty {
        damage("whole", 0, start, "the contents do not match the checksum in the trailer")
      }
    } catch {
      damage("trailer", start, UInt64(BackupTrailer.size), error.reason)
    }
  }

  /// The trailer for the bytes so far. Nil unless the last file has just ended.
  public var trailer: BackupTrailer? {
    guard case .trailer(let had) = stage, had.isEmpty else { return nil }
    return BackupTrailer(length: count, hash: hash.value)
  }
}

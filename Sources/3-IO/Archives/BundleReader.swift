internal import CArchive
public import Units

/// Reads a module's bundle: a tar or zip file created by any program, either uncompressed or
/// compressed once.
///
/// Only regular files and directories are accepted. Links, devices, paths outside the bundle and
/// contents beyond `Limits` are not skipped, but rejected with an error that names them.
///
/// The type is `@safe` because a reader exists only within `read`, which owns the archive behind
/// the pointer.
@safe public struct BundleReader: ~Copyable {
  public typealias Failure = BundleFailure
  public typealias Entry = BundleEntry

  /// Calls `body` with each entry of the bundle. This function is a `BundleUnpacker`.
  public static func unpack(
    _ bundle: Bytes, _ body: (Entry, _ piece: () throws -> Bytes) throws -> Void
  ) throws {
    try read(bundle) { reader in
      while let entry = try reader.next() { try body(entry) { try reader.piece() } }
    }
  }

  /// The limits for a bundle's unpacked contents.
  public struct Limits: Sendable {
    public var entries = 10_000
    public var bytes = ByteCount.mebibytes(256)

    public init() {}
  }

  private let archive: OpaquePointer
  private let limits: Limits
  private var entries = 0
  /// The total size of the files read so far.
  private var bytes: UInt64 = 0
  /// Whether each path seen so far, including parents, is a directory.
  private var isFolder: [String: Bool] = [:]
  /// The path of the entry that is being read.
  private var path = ""

  private init(_ archive: OpaquePointer, _ limits: Limits) {
    unsafe self.archive = archive
    self.limits = limits
  }

  /// Calls `body` with a reader of `bytes` that is valid only during the call. This takes as long
  /// as unpacking, so call it on a thread that may block.
  public static func read<Value>(
    _ bytes: Bytes, limits: Limits = Limits(), _ body: (inout BundleReader) throws -> Value
  ) throws -> Value {
    guard let archive = unsafe archive_read_new() else {
      throw Failure("not enough memory to read the archive")
    }
    defer { unsafe archive_read_free(archive) }
    let locale = unsafe carillon_utf8_begin()
    defer { unsafe carillon_utf8_end(locale) }
    unsafe archive_read_support_format_tar(archive)
    unsafe archive_read_support_format_zip(archive)
    // Enable only the linked libraries, because libarchive would otherwise start an external
    // program.
    if unsafe archive_zlib_version() != nil { unsafe archive_read_support_filter_gzip(archive) }
    if unsafe archive_bzlib_version() != nil { unsafe archive_read_support_filter_bzip2(archive) }
    if unsafe archive_liblzma_version() != nil { unsafe archive_read_support_filter_xz(archive) }
    if unsafe archive_libzstd_version() != nil { unsafe archive_read_support_filter_zstd(archive) }
    return try unsafe bytes.withUnsafeBytes { buffer in
      var reader = unsafe BundleReader(archive, limits)
      guard unsafe archive_read_open_memory(archive, buffer.baseAddress, buffer.count) == ARCHIVE_OK
      else { throw reader.failure("the file is not a tar or zip archive") }
      // The count includes the archive itself, so 2 means compressed once. Each further layer could
      // expand a thousandfold.
      guard unsafe archive_filter_count(archive) <= 2 else {
        throw Failure("the archive is compressed more than once")
      }
      return try body(&reader)
    }
  }

  /// Reads the whole bundle and throws the first error.
  public static func check(_ bytes: Bytes, limits: Limits = Limits()) throws(Failure) {
    do {
      try read(bytes, limits: limits) { reader in
        while try reader.next() != nil { while try !reader.piece().isEmpty {} }
      }
    } catch let failure as Failure {
      throw failure
    } catch {
      throw Failure("\(error)")
    }
  }

  /// Returns the next entry, or nil at the end.
  public mutating func next() throws(Failure) -> Entry? {
    while true {
      var found: OpaquePointer?
      let result = unsafe archive_read_next_header(archive, &found)
      if result == ARCHIVE_EOF { return nil }
      guard result == ARCHIVE_OK || result == ARCHIVE_WARN, let header = unsafe found else {
        throw failure(
          entries == 0
            ? "the file is not a tar or zip archive" : "the archive is corrupt after '\(path)'")
      }
      entries += 1
      guard entries <= limits.entries else {
        throw Failure("the archive contains more than \(limits.entries) files and directories")
      }
      if let entry = unsafe try entry(header) { return entry }
    }
  }

  /// Validates an entry's header. Returns nil for the bundle's root directory.
  private mutating func entry(_ header: OpaquePointer) throws(Failure) -> Entry? {
    guard let name = unsafe archive_entry_pathname(header) else {
      throw Failure("entry \(entries) of the archive has no name")
    }
    let full = unsafe String(cString: name)
    guard unsafe String(validatingCString: name) != nil else {
      throw Failure("the file name '\(full)' is not valid UTF-8")
    }
    // Python's tarfile writes this name for a root directory with an empty name.
    if full == "/" { return nil }
    guard !full.hasPrefix("/"), !full.split(separator: "/").contains("..") else {
      throw Failure("the path '\(full)' points outside the bundle")
    }
    if unsafe archive_entry_hardlink(header) != nil || archive_entry_symlink(header) != nil {
      throw Failure(
        """
        '\(full)' is a link: include the file itself instead (tar --dereference \
        --hard-dereference)
        """)
    }
    // A zip file from a system without file types specifies none.
    let kind = unsafe archive_entry_filetype(header)
    let isDirectory = kind == 0o040000 || kind == 0 && full.hasSuffix("/")
    guard isDirectory || kind == 0o100000 || kind == 0 else {
      throw Failure("'\(full)' is not a regular file or a directory")
    }
    guard unsafe archive_entry_is_encrypted(header) == 0 else {
      throw Failure("'\(full)' is encrypted")
    }
    path = full.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
    if path.isEmpty {
      guard isDirectory else { throw Failure("entry \(entries) of the archive has no name") }
      return nil
    }
    let replacesOther = try recordPath(isDirectory: isDirectory)
    let size = unsafe archive_entry_size(header)
    if !isDirectory, size > 0 { try countBytes(UInt64(size), isDeclaredSize: true) }
    return Entry(
      path: path, isDirectory: isDirectory,
      isExecutable: unsafe archive_entry_perm(header) & 0o100 != 0, replacesOther: replacesOther)
  }

  /// Records the entry's path, and returns whether an earlier file had the same path. A path that
  /// is both a file and a directory is rejected.
  private mutating func recordPath(isDirectory: Bool) throws(Failure) -> Bool {
    var above = path[...]
    while let slash = above.lastIndex(of: "/") {
      above = above[..<slash]
      guard isFolder.updateValue(true, forKey: String(above)) != false else {
        throw Failure("'\(above)' is a file, so it cannot contain '\(path)'")
      }
    }
    guard let before = isFolder.updateValue(isDirectory, forKey: path) else { return false }
    guard before == isDirectory else { throw Failure("'\(path)' is both a file and a directory") }
    return !isDirectory
  }

  /// Returns the next piece of the current entry's contents, which is empty at the end.
  public mutating func piece() throws(Failure) -> Bytes {
    var count = 0
    let piece = unsafe Bytes(unsafeUninitializedCapacity: 1 << 18) { buffer, filled in
      count = unsafe archive_read_data(archive, buffer.baseAddress, buffer.count)
      filled = max(0, count)
    }
    guard count >= 0 else { throw failure("'\(path)' is corrupt") }
    try countBytes(UInt64(count))
    return piece
  }

  private mutating func countBytes(_ more: UInt64, isDeclaredSize: Bool = false) throws(Failure) {
    guard more <= limits.bytes.rawValue, bytes + more <= limits.bytes.rawValue else {
      throw Failure("the unpacked size exceeds the limit of \(limits.bytes) at '\(path)'")
    }
    if !isDeclaredSize { bytes += more }
  }

  private func failure(_ what: String) -> Failure {
    guard let text = unsafe archive_error_string(archive) else { return Failure(what) }
    return Failure("\(what) (\(unsafe String(cString: text)))")
  }
}

import CLinux
import Glibc
import Units

/// A path as the kernel stores it: bytes that need not be valid text, because a handler may leave
/// files with any name.
struct RawPath {
  /// Ends with a zero.
  fileprivate var bytes: [CChar]

  init(_ text: String) { bytes = Array(text.utf8CString) }

  fileprivate init(bytes: [CChar]) { self.bytes = bytes }

  func appending(_ name: RawPath) -> RawPath {
    RawPath(bytes: bytes.dropLast() + [CChar(UInt8(ascii: "/"))] + name.bytes)
  }

  /// For people.
  var text: String {
    String(decoding: bytes.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}

/// An open directory whose contents a handler may change at any time. The calls take names in it
/// instead of paths, and follow no links, so they reach nothing outside of it.
final class OpenDirectory {
  private let descriptor: Int32

  /// Follows links. Nil if there is no such directory; `errno` has the reason.
  init?(_ path: String) {
    descriptor = unsafe carillon_open_directory(AT_FDCWD, path + "/.")
    if descriptor < 0 { return nil }
  }

  /// Opens a directory in `parent`, and first gives this user all rights to it if they are missing.
  /// Nil if there is none, or only a link with that name.
  init?(_ name: RawPath, in parent: OpenDirectory) {
    descriptor = unsafe carillon_open_directory(parent.descriptor, name.bytes)
    if descriptor < 0 { return nil }
  }

  deinit { Kernel.close(descriptor) }

  /// The names in it, in no order; empty if it cannot be read.
  var names: [RawPath] {
    let copy = unsafe carillon_open_directory(descriptor, ".")
    guard copy >= 0 else { return [] }
    guard let stream = unsafe fdopendir(copy) else {
      Kernel.close(copy)
      return []
    }
    // This closes the descriptor too.
    defer { _ = unsafe closedir(stream) }
    var names: [RawPath] = []
    while let entry = unsafe readdir(stream) {
      let name = unsafe withUnsafeBytes(of: &entry.pointee.d_name) { buffer in
        // The kernel ends it with a zero within the array.
        unsafe buffer.prefix { $0 != 0 }.map { CChar(bitPattern: $0) } + [0]
      }
      let isDots = name == [46, 0] || name == [46, 46, 0]
      if !isDots { names.append(RawPath(bytes: name)) }
    }
    return names
  }

  /// These return 0, or an errno.
  func removeFile(_ name: RawPath) -> Int32 {
    unsafe unlinkat(descriptor, name.bytes, 0) == 0 ? 0 : errno
  }
  func removeDirectory(_ name: RawPath) -> Int32 {
    unsafe unlinkat(descriptor, name.bytes, AT_REMOVEDIR) == 0 ? 0 : errno
  }
  func move(_ name: RawPath, to folder: OpenDirectory, as new: String) -> Int32 {
    unsafe renameat(descriptor, name.bytes, folder.descriptor, new) == 0 ? 0 : errno
  }
}

/// Calls for files whose names a handler chose, and calls that make files durable.
extension Kernel {
  static func removeFile(_ path: RawPath) -> Int32 { unsafe unlink(path.bytes) == 0 ? 0 : errno }

  /// Detaches the file system that is mounted there, even if it is in use. 0, or an errno.
  static func unmount(_ path: RawPath) -> Int32 { unsafe carillon_unmount(path.bytes) }

  /// The path without links, or nil if it leads nowhere. The top directory is the empty path.
  static func resolved(_ path: RawPath) -> Bytes? {
    guard let resolved = unsafe realpath(path.bytes, nil) else { return nil }
    defer { unsafe free(resolved) }
    let bytes = unsafe UnsafeBufferPointer(start: resolved, count: strlen(resolved))
      .map { UInt8(bitPattern: $0) }
    return bytes == [UInt8(ascii: "/")] ? [] : bytes
  }

  /// 0, or an errno.
  static func makeLink(_ path: String, to target: String) -> Int32 {
    unsafe symlink(target, path) == 0 ? 0 : errno
  }

  /// Gives a tree that only this user has written to another one. Each directory follows its
  /// contents, so that the new owner cannot exchange anything on the way.
  static func give(_ path: String, to user: HostUser) throws(Failure) {
    if (status(path)?.st_mode ?? 0) & S_IFMT == S_IFDIR {
      for name in names(in: path) { try give("\(path)/\(name)", to: user) }
    }
    guard unsafe lchown(path, user.id, user.group) == 0 else {
      throw Failure(what: "cannot give \(path) to \(user.name)", number: errno)
    }
  }

  /// Where a link leads; nil if it is none.
  static func target(ofLink path: String) -> String? {
    var bytes = [CChar](repeating: 0, count: Int(PATH_MAX))
    let count = unsafe readlink(path, &bytes, bytes.count)
    return count < 0 ? nil : RawPath(bytes: bytes[..<count] + [0]).text
  }

  static func hasAttribute(_ name: String, at path: String) -> Bool {
    unsafe carillon_has_attribute(path, name)
  }

  /// Whether a file's name matches a shell pattern.
  static func name(_ name: String, matches pattern: String) -> Bool {
    unsafe fnmatch(pattern, name, FNM_PERIOD) == 0
  }

  /// The mount points at `path` or below it, deepest first.
  static func mounts(in path: RawPath) -> [RawPath] {
    guard let top = resolved(path) else { return [] }
    return MountTable.current.places(in: top).reversed().map { place in
      RawPath(bytes: place.map { CChar(bitPattern: $0) } + [0])
    }
  }

  // MARK: Durability

  /// Makes a file durable, or the names in a directory. 0, or an errno.
  static func sync(_ path: String) -> Int32 {
    let descriptor = unsafe Glibc.open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return errno }
    defer { close(descriptor) }
    return fsync(descriptor) == 0 ? 0 : errno
  }

  /// The status of a file or directory, without following links; nil if there is none.
  static func status(_ path: String) -> stat? {
    var status = stat()
    return unsafe lstat(path, &status) == 0 ? status : nil
  }

  /// A hash of a file's bytes and their number; nil if it cannot be read.
  static func hash(ofFile path: String) -> Hash128? {
    let descriptor = unsafe Glibc.open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    var hash = Hash128.zero
    while true {
      // Blocks have a fixed size, however many bytes a call returns. The hash of each block is
      // seeded with that of the block before.
      var block: Bytes = []
      while block.count < 1 << 20 {
        switch read(descriptor, limit: (1 << 20) - block.count, into: &block) {
        case .bytes: continue
        case .end: return block.isEmpty ? hash : Hash128(of: block, seed: hash.high ^ hash.low)
        case .wouldBlock, .failed: return nil
        }
      }
      hash = Hash128(of: block, seed: hash.high ^ hash.low)
    }
  }
}

import CLinux
import Glibc
import Units

/// A path as the kernel stores it. The bytes need not be valid UTF-8, because a handler may leave
/// files with any name.
struct RawPath {
  /// The path, terminated by a zero byte.
  fileprivate var bytes: [CChar]

  init(_ text: String) { bytes = Array(text.utf8CString) }

  fileprivate init(bytes: [CChar]) { self.bytes = bytes }

  func appending(_ name: RawPath) -> RawPath {
    RawPath(bytes: bytes.dropLast() + [CChar(UInt8(ascii: "/"))] + name.bytes)
  }

  /// The path as text for messages.
  var text: String {
    String(decoding: bytes.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}

/// An open directory whose contents a handler may change at any time. The methods take entry names
/// instead of paths and follow no symbolic links, so they cannot reach anything outside the
/// directory.
final class OpenDirectory {
  private let descriptor: Int32

  /// Opens a directory, following symbolic links. Returns nil and sets `errno` if there is no such
  /// directory.
  init?(_ path: String) {
    descriptor = unsafe carillon_open_directory(AT_FDCWD, path + "/.")
    if descriptor < 0 { return nil }
  }

  /// Opens a directory in `parent`, after giving this user full permissions on it if necessary.
  /// Returns nil if `name` does not exist or is a symbolic link.
  init?(_ name: RawPath, in parent: OpenDirectory) {
    descriptor = unsafe carillon_open_directory(parent.descriptor, name.bytes)
    if descriptor < 0 { return nil }
  }

  deinit { Kernel.close(descriptor) }

  /// The names of the entries in no particular order, or empty if the directory cannot be read.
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
        // The kernel terminates the name with a zero byte within the array.
        unsafe buffer.prefix { $0 != 0 }.map { CChar(bitPattern: $0) } + [0]
      }
      let isDots = name == [46, 0] || name == [46, 46, 0]
      if !isDots { names.append(RawPath(bytes: name)) }
    }
    return names
  }

  /// This method and the next two return 0 or an errno.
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

  /// Detaches the file system mounted at `path`, even if it is in use. Returns 0 or an errno.
  static func unmount(_ path: RawPath) -> Int32 { unsafe carillon_unmount(path.bytes) }

  /// Returns the path with symbolic links resolved, or nil if it does not exist. The root directory
  /// is the empty path.
  static func resolved(_ path: RawPath) -> Bytes? {
    guard let resolved = unsafe realpath(path.bytes, nil) else { return nil }
    defer { unsafe free(resolved) }
    let bytes = unsafe UnsafeBufferPointer(start: resolved, count: strlen(resolved))
      .map { UInt8(bitPattern: $0) }
    return bytes == [UInt8(ascii: "/")] ? [] : bytes
  }

  /// Creates a symbolic link. Returns 0 or an errno.
  static func makeLink(_ path: String, to target: String) -> Int32 {
    unsafe symlink(target, path) == 0 ? 0 : errno
  }

  /// Changes the owner of a tree that only this user has written to. Each directory is changed
  /// after its contents, so that the new owner cannot swap entries during the walk.
  static func give(_ path: String, to user: HostUser) throws(Failure) {
    if (status(path)?.st_mode ?? 0) & S_IFMT == S_IFDIR {
      for name in names(in: path) { try give("\(path)/\(name)", to: user) }
    }
    guard unsafe lchown(path, user.id, user.group) == 0 else {
      throw Failure(what: "cannot change the owner of \(path) to \(user.name)", number: errno)
    }
  }

  /// Returns the target of a symbolic link, or nil if `path` is not a link.
  static func target(ofLink path: String) -> String? {
    var bytes = [CChar](repeating: 0, count: Int(PATH_MAX))
    let count = unsafe readlink(path, &bytes, bytes.count)
    return count < 0 ? nil : RawPath(bytes: bytes[..<count] + [0]).text
  }

  /// Whether this process can determine if `path` exists.
  static func canLookUp(_ path: String) -> Bool {
    var status = stat()
    return unsafe path.withCString {
      unsafe fstatat(AT_FDCWD, $0, &status, 0) == 0 || errno == ENOENT
    }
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
    return MountTable.current.mountPoints(in: top).reversed().map { mountPoint in
      RawPath(bytes: mountPoint.map { CChar(bitPattern: $0) } + [0])
    }
  }

  // MARK: Durability

  /// Returns the status of a file or directory without following links, or nil if it does not
  /// exist.
  static func status(_ path: String) -> stat? {
    var status = stat()
    return unsafe lstat(path, &status) == 0 ? status : nil
  }

  /// Returns a hash of a file's contents and length, or nil if the file cannot be read.
  static func hash(ofFile path: String) -> Hash128? {
    let descriptor = unsafe Glibc.open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    var hash = Hash128.zero
    while true {
      // Blocks have a fixed size, however many bytes each read returns. Each block's hash is seeded
      // with the previous block's hash.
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

import CLinux
import Glibc
import Units

/// The system calls of this module. A call that fails throws an error whose message is written for
/// an operator. Reads and writes are retried after EINTR.
enum System {
  static func describe(_ number: Int32) -> String {
    guard let text = unsafe strerror(number) else { return "error \(number)" }
    return unsafe String(cString: text)
  }

  static func environment(_ name: String) -> String? {
    guard let value = unsafe getenv(name) else { return nil }
    return unsafe String(cString: value)
  }

  /// Ends the process with a line on standard error.
  static func exit(_ status: Int32, _ message: String) -> Never {
    let line = Array((message + "\n").utf8)
    // If standard error is closed, there is nowhere to report the failure.
    _ = unsafe line.withUnsafeBytes { unsafe Glibc.write(2, $0.baseAddress, $0.count) }
    Glibc.exit(status)
  }

  static func failure(_ what: String, _ path: String, _ number: Int32) -> StorageError {
    switch number {
    case ENOSPC, EDQUOT:
      StorageError(
        code: .full, what: what, path: path, errno: number,
        advice: "free up space on this file system, or move the data directory to a larger one")
    case EACCES, EPERM, EROFS:
      StorageError(
        code: .io, what: what, path: path, errno: number,
        advice: "the data directory must be writable by uid \(geteuid())")
    case EMFILE, ENFILE:
      StorageError(
        code: .io, what: what, path: path, errno: number, advice: "raise the limit on open files")
    case EIO:
      StorageError(
        code: .io, what: what, path: path, errno: number,
        advice:
          "the disk may be failing: check the kernel log before you restart this node")
    default: StorageError(code: .io, what: what, path: path, errno: number)
    }
  }

  /// Returns a random number for salts and ids. The kernel's generator cannot fail once it is
  /// seeded.
  static func random() -> UInt64 {
    var generator = SystemRandomNumberGenerator()
    return generator.next()
  }

  static func processID() -> Int32 { getpid() }

  // MARK: Directories

  /// Creates `path` and any missing parents. Existing directories are not an error. Syncs the
  /// parent of each new directory, because everything in a directory is lost if a power loss
  /// removes its name.
  static func makeDirectories(_ path: String) throws(StorageError) {
    var made = ""
    for part in path.split(separator: "/", omittingEmptySubsequences: true) {
      made += (made.isEmpty && !path.hasPrefix("/") ? "" : "/") + part
      if unsafe mkdir(made, 0o750) == 0 {
        try syncDirectory(parent(made))
      } else if errno != EEXIST {
        throw failure("cannot create the directory", made, errno)
      }
    }
  }

  /// Returns the sorted names in `path`, without `.` and `..`. Returns an empty list if there is no
  /// such directory.
  static func list(_ path: String) throws(StorageError) -> [String] {
    guard let directory = unsafe opendir(path) else {
      if errno == ENOENT { return [] }
      throw failure("cannot list the directory", path, errno)
    }
    defer { unsafe closedir(directory) }
    var names: [String] = []
    errno = 0
    while let entry = unsafe readdir(directory) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        unsafe pointer.withMemoryRebound(to: CChar.self, capacity: 256) {
          unsafe String(cString: $0)
        }
      }
      if name != "." && name != ".." { names.append(name) }
      errno = 0
    }
    if errno != 0 { throw failure("cannot list the directory", path, errno) }
    return names.sorted()
  }

  /// Makes the creation, renaming and removal of files in `path` durable.
  static func syncDirectory(_ path: String) throws(StorageError) {
    let descriptor = unsafe open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard descriptor >= 0 else { throw failure("cannot open the directory", path, errno) }
    defer { _ = close(descriptor) }
    guard fsync(descriptor) == 0 else { throw failure("cannot sync the directory", path, errno) }
  }

  /// Renames `source`. An existing `target` is replaced atomically.
  static func rename(_ source: String, to target: String) throws(StorageError) {
    guard unsafe Glibc.rename(source, target) == 0 else {
      throw failure("cannot create \(target) by renaming", source, errno)
    }
  }

  /// Removes a file. A missing file is not an error.
  static func remove(_ path: String) throws(StorageError) {
    if unsafe unlink(path) != 0 && errno != ENOENT {
      throw failure("cannot remove", path, errno)
    }
  }

  /// Removes a directory and everything in it.
  static func removeDirectory(_ path: String) throws(StorageError) {
    for name in try list(path) {
      let child = path + "/" + name
      if unsafe unlink(child) != 0 && errno != ENOENT {
        guard errno == EISDIR || errno == EPERM else {
          throw failure("cannot remove", child, errno)
        }
        try removeDirectory(child)
      }
    }
    if unsafe rmdir(path) != 0 && errno != ENOENT {
      throw failure("cannot remove the directory", path, errno)
    }
  }

  static func parent(_ path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "." }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// Asks the kernel to drop a synced file from the page cache (posix_fadvise(2)).
  static func dropCache(_ descriptor: Int32) -> Int32 {
    posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
  }

  /// Whether `path` is a regular file. Returns false if it does not exist.
  static func isRegularFile(_ path: String) -> Bool {
    var information = stat()
    return unsafe stat(path, &information) == 0 && information.st_mode & S_IFMT == S_IFREG
  }

  static func exists(_ path: String) -> Bool { unsafe access(path, F_OK) == 0 }

  static func space(_ path: String) throws(StorageError) -> (free: ByteCount, total: ByteCount) {
    var result = statvfs()
    guard unsafe statvfs(path, &result) == 0 else {
      throw failure("cannot determine the free space of", path, errno)
    }
    let block = UInt64(result.f_frsize)
    return (
      ByteCount(UInt64(result.f_bavail) * block), ByteCount(UInt64(result.f_blocks) * block)
    )
  }

  // MARK: Whole files

  /// Appends to a file, and creates it if it is missing. Errors are ignored, because only tests
  /// read the file.
  static func append(_ bytes: Bytes, to path: String) {
    let descriptor = unsafe open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o640)
    guard descriptor >= 0 else { return }
    _ = unsafe bytes.withUnsafeBytes { unsafe Glibc.write(descriptor, $0.baseAddress, $0.count) }
    _ = close(descriptor)
  }

  /// Returns the contents of the file, or nil if it does not exist.
  static func contents(_ path: String, limit: Int = 16 << 20) throws(StorageError) -> Bytes? {
    guard exists(path) else { return nil }
    let file = try OpenFile(path, .read)
    let size = try file.size()
    guard size <= limit else {
      throw StorageError(
        code: .tooLarge,
        what: "the size of \(size) bytes exceeds the limit of \(limit) for the file", path: path)
    }
    return try file.read(count: size, at: 0)
  }

  /// Replaces the file at `path` atomically, so that a crash leaves either the old or the new
  /// contents.
  static func replace(
    _ path: String, with bytes: Bytes, written: Failpoint, renamed: Failpoint
  ) throws(StorageError) {
    let temporary = path + ".tmp"
    do {
      let file = try OpenFile(temporary, .truncate)
      try file.write(bytes, at: 0)
      try file.sync()
    }
    try Failpoint.hit(written, path)
    try rename(temporary, to: path)
    try Failpoint.hit(renamed, path)
    try syncDirectory(parent(path))
  }
}

/// Owns the descriptor of a regular file. Every operation takes an explicit offset, so threads may
/// share an instance.
final class OpenFile: Sendable {
  enum Mode { case read, update, create, truncate }

  let descriptor: Int32
  let path: String

  init(_ path: String, _ mode: Mode) throws(StorageError) {
    let flags: Int32 =
      switch mode {
      case .read: O_RDONLY
      case .update: O_RDWR
      case .create: O_RDWR | O_CREAT
      case .truncate: O_RDWR | O_CREAT | O_TRUNC
      }
    var result: Int32
    repeat {
      result = unsafe open(path, flags | O_CLOEXEC, 0o640)
    } while result < 0 && errno == EINTR
    guard result >= 0 else { throw System.failure("cannot open", path, errno) }
    descriptor = result
    self.path = path
  }

  deinit {
    // Linux frees the descriptor even if close fails. Important data has already been synced.
    _ = close(descriptor)
  }

  func size() throws(StorageError) -> Int {
    var result = stat()
    guard unsafe fstat(descriptor, &result) == 0 else {
      throw System.failure("cannot determine the size of", path, errno)
    }
    return Int(result.st_size)
  }

  func resize(_ size: Int) throws(StorageError) {
    guard ftruncate(descriptor, off_t(size)) == 0 else {
      throw System.failure("cannot set the size of", path, errno)
    }
  }

  /// The maximum number of bytes that one system call reads. A kernel with lazy preemption (Linux
  /// 6.13 and later) preempts a thread only when it leaves the kernel or at the next tick. One call
  /// for a whole segment of 64 MiB could therefore keep other threads off the core for up to 10 ms,
  /// including the kernel thread that sends flushes to the disk.
  private static let readBlock = 256 << 10

  /// Reads `count` bytes at `offset`, or fewer if the file ends earlier.
  func read(count: Int, at offset: Int) throws(StorageError) -> Bytes {
    var number: Int32 = 0
    let bytes = unsafe Bytes(unsafeUninitializedCapacity: count) { buffer, filled in
      while filled < count {
        let result = unsafe pread(
          descriptor, buffer.baseAddress.map { unsafe $0 + filled },
          min(count - filled, OpenFile.readBlock), off_t(offset + filled))
        if result > 0 {
          filled += result
        } else if result == 0 {
          return
        } else if errno != EINTR {
          number = errno
          return
        }
      }
    }
    guard number == 0 else { throw System.failure("cannot read", path, number) }
    return bytes
  }

  func write(_ bytes: Bytes, at offset: Int) throws(StorageError) {
    var written = 0
    while written < bytes.count {
      let result = unsafe bytes.withUnsafeBytes { buffer in
        unsafe pwrite(
          descriptor, buffer.baseAddress.map { unsafe $0 + written }, buffer.count - written,
          off_t(offset + written))
      }
      if result >= 0 {
        written += result
      } else if errno != EINTR {
        throw System.failure("cannot write", path, errno)
      }
    }
  }

  /// Syncs the data, and the file's size if it is needed to read the data back.
  func sync() throws(StorageError) {
    // A sync is never retried, not even after EINTR, because a second call may report success for
    // pages that were dropped.
    guard fdatasync(descriptor) == 0 else { throw System.failure("cannot sync", path, errno) }
  }

  /// Starts writing this range to the disk without waiting for it. The next sync then has less to
  /// write and blocks the disk for a shorter time. Errors still reach that sync, since only calls
  /// that wait consume them.
  func beginSync(_ count: Int, at offset: Int) {
    carillon_begin_sync(descriptor, Int64(offset), Int64(count))
  }

  /// Fills the file with zeros up to `size`, so that a later sync of these blocks has no metadata
  /// to write (86 instead of 171 µs). Writes and syncs in pieces, so that others can use the disk
  /// in between. Calls `pause` after each piece, and stops and returns false if `pause` does.
  @discardableResult
  func fillWithZeros(
    _ size: Int, from start: Int = 0, pieces: Int = 1 << 20, pause: () -> Bool = { true }
  ) throws(StorageError) -> Bool {
    let piece = Bytes(repeating: 0, count: min(size - start, pieces))
    var offset = start
    while offset < size {
      let count = min(piece.count, size - offset)
      try write(count == piece.count ? piece : Bytes(piece[..<count]), at: offset)
      offset += count
      try sync()
      guard pause() else { return false }
    }
    return true
  }

  /// Allocates `size` bytes for the file, without writing them if the file system supports that.
  /// Use this for files whose contents are never read.
  func reserve(_ size: Int) throws(StorageError) {
    guard size > (try self.size()) else { return try resize(size) }
    // This call returns the error instead of setting errno. The C library writes the blocks if the
    // file system cannot allocate them.
    let number = posix_fallocate(descriptor, 0, off_t(size))
    guard number == 0 else {
      throw System.failure("cannot reserve \(size) bytes in", path, number)
    }
  }

  /// Takes the file's lock and returns whether that worked. The lock is held until the descriptor
  /// closes.
  ///
  /// Between fork and exec a child holds copies of its parent's descriptors, and with them a lock
  /// that the parent has released. So this retries for up to 200 ms.
  func lock() -> Bool {
    for _ in 0..<20 {
      if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return true }
      _ = usleep(10_000)
    }
    return false
  }
}

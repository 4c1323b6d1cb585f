import Glibc
public import Units

/// A small file that only one process can hold at a time. The kernel releases the lock when that
/// process exits, so the lock distinguishes a live owner from a dead one, even across containers.
/// Calls block on disk I/O.
public final class LockedFile: Sendable {
  public let path: String
  /// The file's inode number, which differs in a copy of the file.
  public let inode: UInt64
  private let descriptor: Int32

  /// Opens a file, or creates a new one, and locks it. Returns nil if another process holds it.
  public init?(_ path: String, creating: Bool) throws(HostFiles.Failure) {
    let flags = O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | (creating ? O_CREAT | O_EXCL : 0)
    let opened = unsafe Glibc.open(path, flags, mode_t(0o600))
    guard opened >= 0 else { throw HostFiles.Failure("open", path, errno) }
    var status = stat()
    guard flock(opened, LOCK_EX | LOCK_NB) == 0, unsafe fstat(opened, &status) == 0 else {
      let number = errno
      Kernel.close(opened)
      if number == EWOULDBLOCK { return nil }
      throw HostFiles.Failure("lock", path, number)
    }
    self.path = path
    inode = UInt64(status.st_ino)
    descriptor = opened
  }

  deinit { Kernel.close(descriptor) }

  /// Reads the first 8 KiB of a file that was just opened.
  public func read() -> Bytes {
    var bytes: Bytes = []
    _ = Kernel.read(descriptor, limit: 8_192, into: &bytes)
    return bytes
  }

  /// Writes the contents of a newly created file, and makes them durable.
  public func write(_ bytes: Bytes) throws(HostFiles.Failure) {
    var rest = bytes[...]
    while !rest.isEmpty {
      guard case .bytes(let count) = Kernel.write(descriptor, rest), count > 0 else {
        throw HostFiles.Failure("write", path, errno)
      }
      rest = rest.dropFirst(count)
    }
    guard fsync(descriptor) == 0 else { throw HostFiles.Failure("sync", path, errno) }
  }
}

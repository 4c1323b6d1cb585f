import Glibc
package import Units

/// Blocking operations on files and directories. Symbolic links are followed unless a function says
/// otherwise, interrupted system calls are retried, and child processes inherit no descriptor.
///
/// `Storage` has its own file layer for the log, and `Sandbox` for directories that a handler controls.
package enum Files {
  /// Reads a whole file, which may be a pipe. Fails with `isTooLarge` beyond `limit` bytes.
  package static func read(_ path: String, limit: Int) throws(FileError) -> Bytes {
    let descriptor = try openForReading(path)
    defer { close(descriptor) }
    return try read(from: descriptor, limit: limit, path: path)
  }

  /// Reads an open file to its end. Fails with `isTooLarge` beyond `limit` bytes.
  package static func read(from descriptor: Int32, limit: Int, path: String = "") throws(FileError)
    -> Bytes
  {
    let bytes = try prefix(from: descriptor, limit: limit == .max ? limit : limit + 1, path: path)
    guard bytes.count <= limit else { throw FileError(.read, path, code: EFBIG) }
    return bytes
  }

  /// Returns the first `limit` bytes of a file, or nil if the file cannot be read.
  package static func prefix(of path: String, limit: Int) -> Bytes? {
    guard let descriptor = try? openForReading(path) else { return nil }
    defer { close(descriptor) }
    return try? prefix(from: descriptor, limit: limit, path: path)
  }

  /// Returns a whole regular file, or nil if it cannot be read or has more than `limit` bytes. Also
  /// returns nil for any other kind of file, without waiting for the writer of a pipe.
  package static func readRegular(_ path: String, limit: Int) -> Bytes? {
    guard let descriptor = try? openForReading(path, flags: O_NONBLOCK) else { return nil }
    defer { close(descriptor) }
    var status = stat()
    guard unsafe fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
      return nil
    }
    return try? read(from: descriptor, limit: limit, path: path)
  }

  /// Returns the next bytes of an open file, at most `limit`, or nil at the end of the file.
  package static func chunk(from descriptor: Int32, limit: Int = 65_536, path: String = "")
    throws(FileError) -> Bytes?
  {
    var chunk = Bytes(repeating: 0, count: limit)
    while true {
      let count = unsafe Glibc.read(descriptor, &chunk, limit)
      if count >= 0 {
        chunk.removeLast(limit - count)
        return count == 0 ? nil : chunk
      }
      guard errno == EINTR else { throw FileError(.read, path) }
    }
  }

  /// Reads until the end of the file instead of trusting its size, which is 0 in /proc.
  private static func prefix(from descriptor: Int32, limit: Int, path: String) throws(FileError)
    -> Bytes
  {
    var bytes = Bytes()
    while bytes.count < limit,
      let chunk = try chunk(from: descriptor, limit: min(16_384, limit - bytes.count), path: path)
    {
      bytes += chunk
    }
    return bytes
  }

  static func openForReading(_ path: String, flags: Int32 = 0) throws(FileError) -> Int32 {
    let descriptor = unsafe open(path, O_RDONLY | O_CLOEXEC | flags)
    guard descriptor >= 0 else { throw FileError(.read, path) }
    return descriptor
  }

  /// Returns whether the path exists. If it returns false, `errno` has the reason.
  package static func exists(_ path: String) -> Bool { unsafe access(path, F_OK) == 0 }

  /// Returns whether users other than the owner and the group may read the file.
  package static func isReadableByOthers(_ path: String) -> Bool {
    var status = stat()
    return unsafe stat(path, &status) == 0 && status.st_mode & 0o004 != 0
  }
}

package import Glibc
package import Units

extension Files {
  /// Writes all bytes to an open file.
  package static func write(_ bytes: Bytes, to descriptor: Int32, path: String = "")
    throws(FileError)
  {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = unsafe rest.withUnsafeBytes {
        unsafe Glibc.write(descriptor, $0.baseAddress, $0.count)
      }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { throw FileError(.written, path, code: count < 0 ? errno : EIO) }
      rest = rest.dropFirst(count)
    }
  }

  /// Replaces a file atomically and durably: after a crash, it has either the old or the new content.
  ///
  /// The new file keeps the mode of the old one and, where permitted, its owner and group, so that a
  /// process that runs as another user can still read it. The caller must prevent concurrent
  /// replacements of the same path, because they would share the temporary file `PATH.part`.
  ///
  /// - Parameters:
  ///   - isSecret: whether a file that does not exist yet gets the mode 0600 instead of 0644.
  ///   - changeOwner: `fchown(2)`, which tests replace.
  package static func replace(
    _ path: String, with content: Bytes, isSecret: Bool,
    changeOwner: (Int32, uid_t, gid_t) -> Int32 = { fchown($0, $1, $2) }
  ) throws(FileError) {
    let part = path + ".part"
    // A crash may have left the temporary file behind.
    _ = unsafe unlink(part)
    let descriptor = unsafe open(part, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw FileError(.written, part) }
    defer { close(descriptor) }
    do throws(FileError) {
      try write(content, to: descriptor, path: path)
      copyPermissions(of: path, to: descriptor, isSecret: isSecret, changeOwner)
      guard fsync(descriptor) == 0 else { throw FileError(.synced, path) }
      guard unsafe rename(part, path) == 0 else { throw FileError(.replaced, path) }
    } catch {
      _ = unsafe unlink(part)
      throw error
    }
    try sync(parent(of: path))
  }

  /// Makes the content of a file, or the names in a directory, durable. Sync a file before renaming it
  /// into place, and its directory afterwards, or a power cut may leave the name without the content.
  package static func sync(_ path: String) throws(FileError) {
    let descriptor = try openForReading(path)
    defer { close(descriptor) }
    guard fsync(descriptor) == 0 else { throw FileError(.synced, path) }
  }

  private static func copyPermissions(
    of path: String, to descriptor: Int32, isSecret: Bool,
    _ changeOwner: (Int32, uid_t, gid_t) -> Int32
  ) {
    var mode: mode_t = isSecret ? 0o600 : 0o644
    var old = stat()
    if unsafe stat(path, &old) == 0 {
      mode = old.st_mode & 0o777
      // Only root can change the owner, but any owner can choose one of their own groups.
      let keepsGroup =
        changeOwner(descriptor, old.st_uid, old.st_gid) == 0
        || changeOwner(descriptor, uid_t.max, old.st_gid) == 0
      // A different group must not inherit the old group's access to a secret.
      if isSecret, !keepsGroup { mode &= ~0o070 }
    }
    _ = fchmod(descriptor, mode)
  }
}

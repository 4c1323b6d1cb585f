import Glibc
package import Units

/// A file to be written whole: a crash leaves its old content or the new one. Writes of one change
/// are a list, so that tests can stop after each.
package struct FileWrite: Sendable {
  var path: String
  var content: Bytes
  /// Only its owner may read it.
  var isSecret: Bool

  package init(path: String, content: Bytes, isSecret: Bool = false) {
    self.path = path
    self.content = content
    self.isSecret = isSecret
  }

  /// Creates the file's directory if it is missing.
  package func run() throws(CertificateProblem) { try run { fchown($0, $1, $2) } }

  /// - Parameter changeOwner: `fchown(2)`.
  func run(changeOwner: (Int32, uid_t, gid_t) -> Int32) throws(CertificateProblem) {
    let directory = FileSystem.parent(of: path)
    try FileSystem.makeDirectory(directory)
    let part = path + ".part"
    // A crash may have left one. The directory's lock keeps others from using it.
    _ = unsafe unlink(part)
    let descriptor = unsafe open(part, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw FileSystem.problem(part, "cannot be written", errno) }
    defer { _ = close(descriptor) }
    do throws(CertificateProblem) {
      try fill(descriptor)
      setRights(descriptor, changeOwner)
      guard fsync(descriptor) == 0 else {
        throw FileSystem.problem(path, "cannot be synced", errno)
      }
      guard unsafe rename(part, path) == 0 else {
        throw FileSystem.problem(path, "cannot be replaced", errno)
      }
    } catch {
      _ = unsafe unlink(part)
      throw error
    }
    try FileSystem.syncDirectory(directory)
  }

  private func fill(_ descriptor: Int32) throws(CertificateProblem) {
    var rest = content[...]
    while !rest.isEmpty {
      let count = unsafe rest.withUnsafeBytes { buffer in
        unsafe Glibc.write(descriptor, buffer.baseAddress, buffer.count)
      }
      if count >= 0 {
        rest = rest.dropFirst(count)
      } else if errno != EINTR {
        throw FileSystem.problem(path, "cannot be written", errno)
      }
    }
  }

  /// A node that reads the old file as another user has to be able to read the new one.
  private func setRights(_ descriptor: Int32, _ changeOwner: (Int32, uid_t, gid_t) -> Int32) {
    var mode: mode_t = isSecret ? 0o600 : 0o644
    var old = stat()
    if unsafe stat(path, &old) == 0 {
      mode = old.st_mode & 0o777
      // Only root gives files away, but an owner may choose among their own groups.
      let keepsGroup =
        changeOwner(descriptor, old.st_uid, old.st_gid) == 0
        || changeOwner(descriptor, uid_t.max, old.st_gid) == 0
      // The old group's rights are not for the group that the file has instead.
      if isSecret, !keepsGroup { mode &= ~0o070 }
    }
    _ = fchmod(descriptor, mode)
  }
}

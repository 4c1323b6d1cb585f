import Files
import Glibc
package import Units

/// An atomic write of a whole file, so that a crash leaves either the old or the new content. A
/// change is a list of these writes, which lets tests stop after each one.
package struct FileWrite: Sendable {
  var path: String
  var content: Bytes
  /// Whether only the file's owner may read it.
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
    try FileSystem.makeDirectory(Files.parent(of: path))
    do {
      try Files.replace(path, with: content, isSecret: isSecret, changeOwner: changeOwner)
    } catch {
      throw FileSystem.problem(error)
    }
  }
}

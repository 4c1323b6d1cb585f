import Files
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
    try FileSystem.makeDirectory(Files.parent(of: path))
    do {
      try Files.replace(path, with: content, isSecret: isSecret, changeOwner: changeOwner)
    } catch {
      throw FileSystem.problem(error)
    }
  }
}

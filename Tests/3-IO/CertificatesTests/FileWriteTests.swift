import Glibc
import TestKit
import Testing
import Units

@testable import Certificates

/// Who may read a file that replaces another one.
@Suite struct FileWriteTests {
  private func mode(_ path: String) -> mode_t {
    var file = stat()
    return unsafe stat(path, &file) == 0 ? file.st_mode & 0o777 : 0
  }

  /// Only root, and members of a group, can give it a file.
  @Test(
    arguments: [(true, false, 0o600), (true, true, 0o640), (false, false, 0o640)]
      as [(Bool, Bool, mode_t)])
  func rightsOfAGroupAreForNoOtherOne(
    _ isSecret: Bool, _ keepsGroup: Bool, _ expected: mode_t
  ) throws {
    let folder = try TemporaryDirectory()
    let write = FileWrite(
      path: folder.path + "/key.pem", content: Bytes("text".utf8), isSecret: isSecret)
    try write.run()
    #expect(mode(write.path) == (isSecret ? 0o600 : 0o644))
    _ = unsafe chmod(write.path, 0o640)
    // The owner cannot be kept, as for all but root.
    try write.run { _, owner, _ in keepsGroup && owner == uid_t.max ? 0 : -1 }
    #expect(mode(write.path) == expected)
  }
}

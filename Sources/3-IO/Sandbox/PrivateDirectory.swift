import Glibc

/// Creates temporary directories in `TMPDIR` that only this user can access.
public enum PrivateDirectory {
  /// Creates a directory whose name begins with `prefix`, and returns its absolute path. Uses
  /// `/tmp` if `TMPDIR` is unset or empty.
  public static func make(prefix: String = "carillon") throws(HostFiles.Failure) -> String {
    let given = HostFiles.variable("TMPDIR").flatMap { $0.isEmpty ? nil : $0 } ?? "/tmp"
    var template = Array("\(HostFiles.resolved(given) ?? given)/\(prefix)-XXXXXX".utf8CString)
    guard unsafe mkdtemp(&template) != nil else {
      throw HostFiles.Failure("create a directory in", given, errno)
    }
    return String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  /// Calls `body` with a new empty directory, and removes the directory afterwards.
  public static func with<Value>(_ body: (String) throws -> Value) throws -> Value {
    let path = try make()
    defer {
      // Creating a scratch space empties its root directory.
      _ = try? ScratchSpace(root: path)
      _ = Kernel.removeDirectory(path)
    }
    return try body(path)
  }
}

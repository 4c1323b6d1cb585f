import Glibc

/// A new directory below `TMPDIR` that only this user can enter.
public enum PrivateDirectory {
  /// Creates one whose name begins with `prefix`, and returns its absolute path. `/tmp` stands in
  /// for a `TMPDIR` that is unset or empty.
  public static func make(prefix: String = "carillon") throws(HostFiles.Failure) -> String {
    let given = HostFiles.variable("TMPDIR").flatMap { $0.isEmpty ? nil : $0 } ?? "/tmp"
    var template = Array("\(HostFiles.resolved(given) ?? given)/\(prefix)-XXXXXX".utf8CString)
    guard unsafe mkdtemp(&template) != nil else {
      throw HostFiles.Failure("create a directory in", given, errno)
    }
    return String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  /// Calls `body` with an empty one, and removes that afterwards.
  public static func with<Value>(_ body: (String) throws -> Value) throws -> Value {
    let path = try make()
    defer {
      // A new scratch space clears its root.
      _ = try? ScratchSpace(root: path)
      _ = Kernel.removeDirectory(path)
    }
    return try body(path)
  }
}

import Glibc

/// A private directory for a program that has no worker's directory.
public enum PrivateDirectory {
  /// Calls `body` with an empty directory below `TMPDIR`, and removes that afterwards.
  public static func with<Value>(_ body: (String) throws -> Value) throws -> Value {
    let parent = HostFiles.variable("TMPDIR").flatMap(HostFiles.resolved) ?? "/tmp"
    var template = Array("\(parent)/carillon-XXXXXX".utf8CString)
    guard unsafe mkdtemp(&template) != nil else {
      throw HostFiles.Failure("create a directory in", parent, errno)
    }
    let path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
    defer {
      // A new scratch space clears its root.
      _ = try? ScratchSpace(root: path)
      _ = Kernel.removeDirectory(path)
    }
    return try body(path)
  }
}

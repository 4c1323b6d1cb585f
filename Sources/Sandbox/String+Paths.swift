/// For absolute paths without `.`, `..` or doubled slashes. They are compared by bytes, like the
/// kernel does.
extension String {
  /// Whether this path is that folder, or leads through it.
  func isWithin(_ folder: String) -> Bool {
    folder == "/" || (self + "/").utf8.starts(with: (folder + "/").utf8)
  }

  /// The directories above it, outer ones first, without `/`.
  var ancestors: [String] {
    let bytes = Array(utf8)
    return bytes.indices.dropFirst().filter { bytes[$0] == UInt8(ascii: "/") }
      .map { String(decoding: bytes[..<$0], as: UTF8.self) }
  }

  var parentPath: String { ancestors.last ?? "/" }

  /// The path itself if it leads nowhere.
  var withoutLinks: String { HostFiles.resolved(self).map { $0.isEmpty ? "/" : $0 } ?? self }
}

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

  /// Whether following this path would enter one of these mount points. It follows links, but
  /// accesses nothing on those mounts.
  func leads(toOneOf mounts: [String]) -> Bool {
    if mounts.isEmpty { return false }
    var (current, rest, links) = ("/", Array(split(separator: "/").reversed()), 0)
    while let name = rest.popLast(), links <= 40 {
      if name == "." { continue }
      let next = name == ".." ? current.parentPath : (current == "/" ? "" : current) + "/" + name
      if mounts.contains(next) { return true }
      guard let target = Kernel.target(ofLink: next) else {
        current = next
        continue
      }
      links += 1
      if target.hasPrefix("/") { current = "/" }
      rest += target.split(separator: "/").reversed()
    }
    return false
  }

  /// The path itself if it leads nowhere.
  var withoutLinks: String { HostFiles.resolved(self).map { $0.isEmpty ? "/" : $0 } ?? self }
}

/// Helpers for absolute paths without `.`, `..` or repeated slashes. Like the kernel, they compare
/// paths byte by byte.
extension String {
  /// Whether this path is `folder` or is inside it.
  func isWithin(_ folder: String) -> Bool {
    if folder == "/" { return true }
    let (bytes, length) = (utf8, folder.utf8.count)
    return (bytes.count == length || bytes.dropFirst(length).first == UInt8(ascii: "/"))
      && bytes.starts(with: folder.utf8)
  }

  /// The directories above this path, outermost first, excluding `/`.
  var ancestors: [String] {
    let bytes = Array(utf8)
    return bytes.indices.dropFirst().filter { bytes[$0] == UInt8(ascii: "/") }
      .map { String(decoding: bytes[..<$0], as: UTF8.self) }
  }

  var parentPath: String { ancestors.last ?? "/" }

  /// Whether resolving this path would enter one of these mount points. This follows symbolic
  /// links, but accesses nothing on those mounts.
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

  /// The path with symbolic links resolved, or the path itself if it does not exist.
  var withoutLinks: String { HostFiles.resolved(self).map { $0.isEmpty ? "/" : $0 } ?? self }
}

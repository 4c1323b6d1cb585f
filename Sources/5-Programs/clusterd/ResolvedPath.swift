import Glibc

/// An absolute path with symbolic links resolved, for testing whether a directory contains a path.
struct ResolvedPath: Hashable, CustomStringConvertible {
  private let parts: [Substring]

  var description: String { "/" + parts.joined(separator: "/") }

  /// Resolves a path. Components that do not exist yet are kept unchanged.
  init(_ path: String) {
    var known = Daemon.absolute(path).split(separator: "/")
    var missing: [Substring] = []
    while !known.isEmpty {
      if let found = unsafe realpath("/" + known.joined(separator: "/"), nil) {
        defer { unsafe free(found) }
        let existing = unsafe String(cString: found)
        known = existing.split(separator: "/")
        break
      }
      missing.append(known.removeLast())
    }
    parts = known + missing.reversed()
  }

  private init(parts: [Substring]) { self.parts = parts }

  private var parent: ResolvedPath { ResolvedPath(parts: parts.dropLast()) }

  /// Returns the directory that contains a file and, if the file is a link, also that of its
  /// target.
  static func directories(of file: String) -> [ResolvedPath] {
    let names = Daemon.absolute(file).split(separator: "/").dropLast()
    let directory = ResolvedPath("/" + names.joined(separator: "/"))
    let target = ResolvedPath(file).parent
    return target == directory ? [directory] : [directory, target]
  }

  /// Whether this path is `directory` or is below it.
  func isInside(_ directory: ResolvedPath) -> Bool { parts.starts(with: directory.parts) }
}
